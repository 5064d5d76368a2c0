-- Effect on a live database: locks `instance`, `machine`, `machine_version`, `saga_failure` and `left_effect` for a moment, and
-- rewrites or reads none of them. Workers of 0.12.0 or later then count the finished instances, oldest first.

-- When the instance's start was stored or, if it was scheduled, due. NULL means the same as `started_at`.
ALTER TABLE sagascope.instance ADD COLUMN accepted_at timestamptz;

-- What the view `instance_report` needs to know of the chart. `migrate` creates that view from the engine's own SQL.
ALTER TABLE sagascope.machine_version ADD COLUMN traits jsonb;

-- Counts of the instances that finished before `outcome_progress.tallied_before`, by the hour in which they started.
CREATE TABLE sagascope.outcome_tally (
  no          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  machine_id  text NOT NULL,
  chart_id    integer NOT NULL,
  hour        timestamptz NOT NULL,
  outcome     text NOT NULL, -- or 'deleted', for the instances that no longer exist
  failed_step text,
  reason_key  text, -- a fingerprint, a kind of failure or an event's name; never an error's text
  reached     text[],
  has_history boolean, -- NULL if the other columns do not depend on the history
  instances   integer NOT NULL
);
CREATE INDEX outcome_tally_hour_idx ON sagascope.outcome_tally (chart_id, hour);

-- Changes to finished instances. One with a `finished_at` before `tallied_before` outdates the tallies of its chart and hour.
-- Rows are only added and deleted, so that no commit waits for one.
CREATE TABLE sagascope.outcome_change (
  no          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  machine_id  text NOT NULL,
  chart_id    integer NOT NULL,
  hour        timestamptz NOT NULL,
  finished_at timestamptz NOT NULL,
  deleted     integer NOT NULL DEFAULT 0
);

CREATE TABLE sagascope.outcome_progress (
  one             boolean PRIMARY KEY DEFAULT true CHECK (one),
  tallied_before  timestamptz NOT NULL DEFAULT '-infinity',
  deletions_since timestamptz -- set if instances had been deleted before deletions were counted
);
INSERT INTO sagascope.outcome_progress (deletions_since) SELECT (SELECT now() FROM sagascope.deleted_instance LIMIT 1);

CREATE FUNCTION sagascope.note_finished_change() RETURNS trigger
  LANGUAGE plpgsql
  AS $$
BEGIN
  INSERT INTO sagascope.outcome_change (machine_id, chart_id, hour, finished_at)
  SELECT OLD.machine_id, i.chart_id, date_trunc('hour', i.started_at, 'UTC'), i.finished_at
  FROM (SELECT OLD.chart_id, OLD.started_at, OLD.finished_at UNION SELECT NEW.chart_id, NEW.started_at, NEW.finished_at) i
  WHERE i.finished_at IS NOT NULL;
  RETURN NULL;
END
$$;

-- It runs with its owner's rights, like the other trigger on the deletion of instances.
CREATE FUNCTION sagascope.note_deleted_outcomes() RETURNS trigger
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp
  AS $$
BEGIN
  INSERT INTO sagascope.outcome_change (machine_id, chart_id, hour, finished_at, deleted)
  SELECT machine_id, chart_id, date_trunc('hour', started_at, 'UTC'), coalesce(min(finished_at), 'infinity'), count(*)
  FROM deleted GROUP BY 1, 2, 3;
  RETURN NULL;
END
$$;

-- For a row that belongs to an instance, and is part of its outcome.
CREATE FUNCTION sagascope.note_outcome_detail() RETURNS trigger
  LANGUAGE plpgsql
  AS $$
BEGIN
  INSERT INTO sagascope.outcome_change (machine_id, chart_id, hour, finished_at)
  SELECT machine_id, chart_id, date_trunc('hour', started_at, 'UTC'), finished_at FROM sagascope.instance
  WHERE machine_id = coalesce(NEW.machine_id, OLD.machine_id) AND subject = coalesce(NEW.subject, OLD.subject)
    AND status <> 'active' AND finished_at IS NOT NULL;
  RETURN NULL;
END
$$;

-- A deploy that declares other steps as allowed to remain changes which sagas have the status Effect remains.
CREATE FUNCTION sagascope.note_remaining_steps() RETURNS trigger
  LANGUAGE plpgsql
  AS $$
BEGIN
  IF coalesce(OLD.may_remain, '{}') = coalesce(NEW.may_remain, '{}') THEN RETURN NULL; END IF;
  INSERT INTO sagascope.outcome_change (machine_id, chart_id, hour, finished_at)
  SELECT i.machine_id, i.chart_id, date_trunc('hour', i.started_at, 'UTC'), min(i.finished_at)
  FROM sagascope.left_effect e JOIN sagascope.instance i USING (machine_id, subject)
  WHERE e.step_machine_id = coalesce(NEW.machine_id, OLD.machine_id) AND i.finished_at IS NOT NULL GROUP BY 1, 2, 3;
  RETURN NULL;
END
$$;

-- Triggers, so that older workers are covered. An instance that starts, takes a step or finishes calls none of them.
CREATE TRIGGER instance_finished_changed AFTER UPDATE ON sagascope.instance FOR EACH ROW
  WHEN (OLD.finished_at IS NOT NULL) EXECUTE FUNCTION sagascope.note_finished_change();
CREATE TRIGGER instance_outcome_deleted AFTER DELETE ON sagascope.instance REFERENCING OLD TABLE AS deleted
  FOR EACH STATEMENT EXECUTE FUNCTION sagascope.note_deleted_outcomes();
CREATE TRIGGER saga_failure_changed AFTER UPDATE OF fingerprint OR DELETE ON sagascope.saga_failure
  FOR EACH ROW EXECUTE FUNCTION sagascope.note_outcome_detail();
CREATE TRIGGER left_effect_changed AFTER INSERT OR DELETE ON sagascope.left_effect
  FOR EACH ROW EXECUTE FUNCTION sagascope.note_outcome_detail();
CREATE TRIGGER machine_remaining_changed AFTER INSERT OR UPDATE OF may_remain OR DELETE ON sagascope.machine
  FOR EACH ROW EXECUTE FUNCTION sagascope.note_remaining_steps();
