-- On a live database: changes only the catalog, under a brief lock on `worker`, `effect`, `timer` and `operator_command`.
-- Nothing is stored differently until `sagascope.oldest_release` is raised to 0.7.0.

-- Set if `output` became a saga's result, so that snapshots and calls may refer to it.
ALTER TABLE sagascope.effect ADD IF NOT EXISTS is_result boolean;

-- Such outputs of deleted instances, for as long as their history exists.
CREATE TABLE IF NOT EXISTS sagascope.history_result (
  effect_id    bigint PRIMARY KEY,
  machine_id   text NOT NULL,
  subject      text NOT NULL,
  step         text NOT NULL,
  output       json NOT NULL,
  last_step_at timestamptz NOT NULL -- of the instance's last history row
);
CREATE INDEX IF NOT EXISTS history_result_expiry_idx ON sagascope.history_result (last_step_at);
CREATE INDEX IF NOT EXISTS history_result_subject_idx ON sagascope.history_result (subject);

-- A snapshot or a call with each reference replaced by that call's output; any other value is returned unchanged. A missing
-- output is an error, or with `missing_ok` leaves the whole value as stored. It works on text, because JSON operators reject `\u0000`.
CREATE OR REPLACE FUNCTION sagascope.whole(stored json, missing_ok boolean DEFAULT false) RETURNS json
  LANGUAGE plpgsql STABLE STRICT PARALLEL SAFE SET enable_seqscan = off AS $$
DECLARE
  head CONSTANT text := E'{"value":"(upgrade Sagascope to read this snapshot)",\n"referring":';
  body text := stored::text;
  missing text;
  saga text;
BEGIN
  IF NOT starts_with(body, head) THEN RETURN stored; END IF;
  SELECT string_agg(piece, '' ORDER BY n), min(part) FILTER (WHERE piece IS NULL) INTO body, missing
  FROM (
    SELECT n, part, CASE WHEN n % 2 = 1 THEN part ELSE coalesce(
             (SELECT output::text FROM sagascope.effect WHERE id = part::bigint),
             (SELECT output::text FROM sagascope.history_result WHERE effect_id = part::bigint)) END AS piece
    FROM unnest(string_to_array(left(substr(body, length(head) + 1), -1), E'\t')) WITH ORDINALITY AS p (part, n) OFFSET 0) pieces;
  IF missing IS NULL THEN RETURN body::json; END IF;
  IF missing_ok THEN RETURN stored; END IF;
  SELECT 'the saga ' || machine_id || '/' || subject INTO saga FROM sagascope.effect
  WHERE id IN (SELECT (regexp_matches(stored::text, '\t(\d+)\t', 'g'))[1]::bigint) LIMIT 1;
  RAISE EXCEPTION '% refers to the result of call %, which is missing from sagascope.effect: restore that row from a backup',
    coalesce(saga, 'a saga'), missing USING ERRCODE = 'SG410';
END $$;

-- Releases before 0.6.0 do not check `oldest_release`, so the rest of this migration checks it for their workers. They treat this
-- SQLSTATE as an outage, and so count it against no message.
CREATE OR REPLACE FUNCTION sagascope.refuse_release_before(newer text) RETURNS void
  LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
  oldest text := (SELECT release FROM sagascope.oldest_release);
BEGIN
  IF string_to_array(oldest, '.')::int[] >= string_to_array(newer, '.')::int[] THEN
    RAISE EXCEPTION 'the database requires Sagascope % or newer, but this worker runs a release before %: upgrade it', oldest, newer
      USING ERRCODE = 'object_not_in_prerequisite_state';
  END IF;
END $$;

-- Every commit of a release before 0.7.0 calls `expect`. Later releases call `expect_rows`, and so do not pay for the check.
CREATE OR REPLACE FUNCTION sagascope.expect_rows(what text, expected integer, changed integer) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  IF changed IS DISTINCT FROM expected THEN
    RAISE EXCEPTION '% no longer fits', what
      USING ERRCODE = 'SG409', DETAIL = what || ' of ' || expected || ' of ' || changed;
  END IF;
  RETURN true;
END $$;

-- The conflict comes first, because a trigger on `dead_letter` raises one through this function for every release.
CREATE OR REPLACE FUNCTION sagascope.expect(what text, expected integer, changed integer) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  PERFORM sagascope.expect_rows(what, expected, changed);
  PERFORM sagascope.refuse_release_before('0.7.0');
  RETURN true;
END $$;

-- A worker that wakes from a freeze still believes that it holds its shards, so refusing its heartbeat is not enough.
CREATE OR REPLACE FUNCTION sagascope.refuse_old_worker() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  worker_id text;
BEGIN
  CASE TG_TABLE_NAME
    WHEN 'worker' THEN worker_id := NEW.id;
    WHEN 'effect' THEN worker_id := NEW.leased_by;
    WHEN 'timer' THEN worker_id := NEW.taken_by;
    ELSE worker_id := NEW.claimed_by;
  END CASE;
  IF EXISTS (SELECT FROM sagascope.worker WHERE id = worker_id AND release IS NULL) THEN
    PERFORM sagascope.refuse_release_before('0.6.0');
  END IF;
  RETURN NULL;
END $$;

CREATE OR REPLACE TRIGGER worker_release AFTER INSERT OR UPDATE OF heartbeat_at ON sagascope.worker
  FOR EACH ROW WHEN (NEW.release IS NULL AND NEW.stopped_at IS NULL) EXECUTE FUNCTION sagascope.refuse_old_worker();
CREATE OR REPLACE TRIGGER effect_release AFTER UPDATE OF started_at ON sagascope.effect
  FOR EACH ROW EXECUTE FUNCTION sagascope.refuse_old_worker();
CREATE OR REPLACE TRIGGER timer_release AFTER UPDATE OF taken_by ON sagascope.timer
  FOR EACH ROW EXECUTE FUNCTION sagascope.refuse_old_worker();
CREATE OR REPLACE TRIGGER operator_command_release AFTER INSERT OR UPDATE OF claimed_by ON sagascope.operator_command
  FOR EACH ROW WHEN (NEW.claimed_by IS NOT NULL) EXECUTE FUNCTION sagascope.refuse_old_worker();
