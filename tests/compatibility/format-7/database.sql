-- A database in format 7, written by the built commit abd9075b running project.ts with SHOP_RELEASE set. Do not edit or regenerate it.
-- The charge of 'late' timed out, an operator answered no-effect, and the bank then accepted it, which left a follow-up. The worker was
-- killed during the calls of 'running' and 'undoing'. books.txt lists the calls that had been accepted. The tabs in the JSON mark result references.
-- Dumped with `pg_dump --no-owner --no-privileges --inserts`, without the rows of asyncapi_document, which format 1 covers.
-- Comments, the folders in stack traces and `SET COMPRESSION lz4`, which the embedded server lacks, were removed.
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA sagascope;
CREATE FUNCTION sagascope.ensure_partitions(days_ahead integer) RETURNS void
    LANGUAGE plpgsql
    SET lock_timeout TO '1s'
    AS $$
DECLARE
  parent text;
  starts timestamptz;
  ends timestamptz;
  name text;
BEGIN
  PERFORM pg_advisory_xact_lock(727073, 1);
  FOREACH parent IN ARRAY ARRAY['event', 'history'] LOOP
    SELECT greatest(max(p.ends_at), date_trunc('week', clock_timestamp(), 'UTC'))
    INTO starts FROM sagascope.partitions_of(parent) p;
    WHILE starts <= clock_timestamp() + days_ahead * interval '1 day' LOOP
      ends := date_trunc('week', starts, 'UTC') + interval '7 days';
      name := parent || '_p' || to_char(starts AT TIME ZONE 'UTC', 'YYYYMMDD');
      BEGIN
        EXECUTE format('CREATE TABLE sagascope.%I (LIKE sagascope.%I INCLUDING ALL)', name, parent);
        EXECUTE format('ALTER TABLE sagascope.%I ATTACH PARTITION sagascope.%I FOR VALUES FROM (%L) TO (%L)',
          parent, name, starts, ends);
      EXCEPTION WHEN check_violation THEN
        NULL; -- the default partition already holds rows of that week: they stay there
      END;
      starts := ends;
    END LOOP;
  END LOOP;
  PERFORM sagascope.transfer_partitions();
END $$;
CREATE FUNCTION sagascope.erased_digest(VARIADIC parts text[]) RETURNS bytea
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
  RETURN (SELECT sha256(convert_to(value::text || parts::text, 'UTF8')) FROM sagascope.setting WHERE key = 'erasure.salt');
END
$$;
CREATE FUNCTION sagascope.error_words(title text, errors json) RETURNS tsvector
    LANGUAGE plpgsql IMMUTABLE COST 10000 PARALLEL SAFE
    SET standard_conforming_strings TO 'on'
    AS $$
DECLARE
  messages text;
BEGIN
  SELECT string_agg(DISTINCT left(m[1], 2000), ' ') INTO messages
  FROM regexp_matches(errors::text, '"(?:name|message)": ?"((?:[^"\\]|\\.)*)"', 'g') m;
  messages := regexp_replace(left(coalesce(messages, ''), 20000), '\\u[0-9a-fA-F]{4}|\\.', ' ', 'g');
  RETURN array_to_tsvector(ARRAY(
    SELECT left(word, 60)
    FROM regexp_split_to_table(
      lower((title || ' ' || messages) COLLATE "C"), '[\u0001-/:-@[-`{-\u00BF\u2000-\u206F\u3000-\u303F]+') word
    WHERE word <> ''));
END
$$;
CREATE FUNCTION sagascope.event_identity(topic text, source text, subject text, id text, type text, envelope json) RETURNS text[]
    LANGUAGE sql IMMUTABLE
    AS $$ SELECT ARRAY['event', CASE WHEN starts_with(topic, '@') THEN topic END, source, subject,
    CASE WHEN starts_with(topic, '@') AND type = 'sagascope.start' THEN (replace(envelope::text, E'\\u', E'\\tu')::json -> 'data')::text ELSE id END] $$;
CREATE FUNCTION sagascope.event_key(envelope json, key_from text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE
    SET standard_conforming_strings TO 'on'
    AS $_$
DECLARE
  part json := envelope;
  segment text;
  result text;
BEGIN
  -- JSON operators fail on a NUL or a lone surrogate anywhere in the document. Replace them with a character that no key may hold.
  IF envelope::text ~* '\\u(0000|d[89a-f])' THEN
    part := regexp_replace(
      replace(envelope::text, '\\', '\u005c'),
      '\\u0000|\\ud[89ab]..(?!\\ud[c-f])|(?<!\\ud[89ab]..)\\ud[c-f]..', '\\u0001', 'gi')::json;
  END IF;
  FOREACH segment IN ARRAY string_to_array(ltrim(key_from, '/'), '/') LOOP
    IF json_typeof(part) = 'array' AND segment !~ '^(0|[1-9][0-9]*)$' THEN
      RETURN NULL;
    END IF;
    part := part #> ARRAY[replace(replace(segment, '~1', '/'), '~0', '~')];
  END LOOP;
  result := part #>> '{}';
  IF json_typeof(part) IN ('string', 'number') AND length(result) <= 1024 AND octet_length(result) <= 2048
    -- blank, control characters, noncharacters
    AND result !~ '^ *$|[\u0001-\u001F\u007F-\u009F\uFDD0-\uFDEF\uFFFE\uFFFF]'
    AND result !~ '[\U0001FFFE\U0001FFFF\U0002FFFE\U0002FFFF\U0003FFFE\U0003FFFF\U0004FFFE\U0004FFFF\U0005FFFE\U0005FFFF\U0006FFFE\U0006FFFF\U0007FFFE\U0007FFFF\U0008FFFE\U0008FFFF\U0009FFFE\U0009FFFF\U000AFFFE\U000AFFFF\U000BFFFE\U000BFFFF\U000CFFFE\U000CFFFF\U000DFFFE\U000DFFFF\U000EFFFE\U000EFFFF\U000FFFFE\U000FFFFF\U0010FFFE\U0010FFFF]'
  THEN
    RETURN result;
  END IF;
  RETURN NULL;
END
$_$;
CREATE FUNCTION sagascope.expect(what text, expected integer, changed integer) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
BEGIN
  PERFORM sagascope.expect_rows(what, expected, changed);
  PERFORM sagascope.refuse_release_before('0.7.0');
  RETURN true;
END $$;
CREATE FUNCTION sagascope.expect_rows(what text, expected integer, changed integer) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF changed IS DISTINCT FROM expected THEN
    RAISE EXCEPTION '% no longer fits', what
      USING ERRCODE = 'SG409', DETAIL = what || ' of ' || expected || ' of ' || changed;
  END IF;
  RETURN true;
END $$;
CREATE FUNCTION sagascope.fold_letter_tallies(changes_max integer) RETURNS integer
    LANGUAGE plpgsql
    AS $$
DECLARE
  today timestamptz := date_trunc('day', clock_timestamp(), 'UTC');
  folded integer;
BEGIN
  IF NOT pg_try_advisory_xact_lock(727073, 7) THEN
    RETURN 0;
  END IF;
  WITH gone AS (
    DELETE FROM sagascope.letter_tally_change
    WHERE no IN (SELECT no FROM sagascope.letter_tally_change ORDER BY no LIMIT changes_max) RETURNING *
  ), summed AS (
    INSERT INTO sagascope.letter_tally AS t
      (project, fingerprint, consumer, reason, event_type, source, state, hour, topic, letters, came_back)
    SELECT project, fingerprint, consumer, reason, event_type, source, state, sagascope.tally_hour(hour, today), topic,
           sum(letters), sum(came_back)
    FROM gone GROUP BY 1, 2, 3, 4, 5, 6, 7, 8, 9
    ON CONFLICT (project, fingerprint, consumer, reason, event_type, source, state, hour, topic) DO UPDATE
      SET letters = t.letters + excluded.letters, came_back = t.came_back + excluded.came_back
    RETURNING 1
  )
  SELECT count(*) INTO folded FROM gone;
  DELETE FROM sagascope.letter_tally WHERE letters = 0 AND came_back = 0;
  RETURN folded;
END $$;
CREATE FUNCTION sagascope.forget_letter_tallies() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  DELETE FROM sagascope.letter_tally;
  DELETE FROM sagascope.letter_tally_change;
  RETURN NULL;
END $$;
CREATE FUNCTION sagascope.is_erased(VARIADIC parts text[]) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  wanted bytea := sagascope.erased_digest(VARIADIC parts);
BEGIN
  RETURN EXISTS (SELECT FROM sagascope.erased_message WHERE digest = wanted AND expires_at > statement_timestamp());
END
$$;
CREATE FUNCTION sagascope.keep_answer() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  NEW.earlier_answers := OLD.earlier_answers || OLD.resolution;
  RETURN NEW;
END
$$;
CREATE FUNCTION sagascope.letter_state(resolved_at timestamp with time zone, archived_at timestamp with time zone) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$ SELECT CASE WHEN archived_at IS NOT NULL THEN 'archived' WHEN resolved_at IS NOT NULL THEN 'resolved' ELSE 'open' END $$;


SET default_tablespace = '';

SET default_table_access_method = heap;
CREATE TABLE sagascope.operator_command (
    id text NOT NULL,
    project text NOT NULL,
    kind text NOT NULL,
    target json NOT NULL,
    dry_run boolean NOT NULL,
    force boolean DEFAULT false NOT NULL,
    reason text,
    actor text NOT NULL,
    status text DEFAULT 'waiting'::text NOT NULL,
    requested_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    claimed_by text,
    claimed_until timestamp with time zone,
    finished_at timestamp with time zone,
    result json,
    parameters json DEFAULT '{}'::json NOT NULL,
    shard smallint,
    message_key text,
    CONSTRAINT operator_command_status_check CHECK ((status = ANY (ARRAY['waiting'::text, 'running'::text, 'done'::text, 'refused'::text, 'failed'::text])))
);
CREATE FUNCTION sagascope.misreading_of(c sagascope.operator_command) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $_$
DECLARE
  claimant record;
  repaired record;
  harm text;
BEGIN
  IF c.kind = 'resolve' AND c.parameters -> 'answer' IS NULL AND EXISTS (
    SELECT FROM sagascope.replay_job j JOIN sagascope.letter_selection s ON s.no = j.selection_no
    WHERE j.id = c.parameters ->> 'jobId' AND s.parameters -> 'answer' IS NOT NULL
  ) THEN
    RETURN 'a worker of Sagascope 0.5 or older left out the job''s answer: upgrade the project''s workers, and try again';
  END IF;

  -- Before 0.6.0, a worker records no release, and a self-assembled engine may report any version.
  SELECT id, substring(version FROM '^0\.([1-5])\.\d+$')::int AS minor INTO claimant
  FROM sagascope.worker WHERE id = c.claimed_by AND release IS NULL;
  IF NOT FOUND THEN RETURN NULL; END IF;

  -- The instance that the command repairs. Both fields are NULL for the dead letter of an event or a message.
  SELECT coalesce(c.target ->> 'machineId', l.consumer) AS machine_id, coalesce(c.target ->> 'subject', l.subject) AS subject
  INTO repaired
  FROM (SELECT) one LEFT JOIN sagascope.dead_letter l ON l.id = c.target ->> 'letterId' AND l.source IN ('effect', 'state');

  harm := CASE
    WHEN c.kind = 'lookup' THEN 'replay the dead letter instead of asking the provider'
    WHEN c.kind = 'put-back' AND coalesce(claimant.minor, 1) < 2 THEN 'replay the dead letter instead of putting it back'
    WHEN c.parameters -> 'answer' IS NOT NULL AND (c.kind = 'replay' OR c.kind = 'resolve' AND coalesce(claimant.minor, 1) < 5)
      THEN 'ignore the answer'
    WHEN repaired.subject IS NULL THEN NULL
    WHEN c.target -> 'seen' IS NOT NULL THEN 'not check that the saga is unchanged'
    WHEN c.target -> 'machines' IS NOT NULL THEN 'not check that your role includes any child sagas'
    WHEN c.kind IN ('replay', 'resume', 'restart', 'retry') AND EXISTS (
      SELECT FROM sagascope.replay_job j, sagascope.effect e
      WHERE j.id = c.parameters ->> 'jobId' AND NOT j.include_old_keys
        AND e.machine_id = repaired.machine_id AND e.subject = repaired.subject AND e.created_at < now() - interval '24 hours'
    ) THEN 'not leave out idempotency keys that are more than 24 hours old'
  END;
  RETURN 'worker ' || claimant.id || ' runs Sagascope ' || coalesce('0.' || claimant.minor, '0.5 or older') || ', which would ' || harm
    || ': upgrade the project''s workers, and try again';
END $_$;
CREATE FUNCTION sagascope.move_call_timeout() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  UPDATE sagascope.timer
  SET scheduled_at = clock_timestamp(),
      due_at = CASE WHEN NEW.leased_by IS NULL THEN '9999-01-01T00:00:00Z'
                    ELSE clock_timestamp() + timeout_ms * interval '1 millisecond' END
  WHERE machine_id = NEW.machine_id AND subject = NEW.subject AND call_ref = NEW.ref
    AND due_at > clock_timestamp(); -- a worker may already be firing one that is due
  RETURN NULL;
END $$;
CREATE FUNCTION sagascope.note_field_changes() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  INSERT INTO sagascope.instance_field_change (machine_id, subject)
  SELECT c.machine_id, c.subject FROM changed c
  WHERE c.machine_id IN (SELECT machine_id FROM sagascope.searchable_field WHERE NOT retired);
  RETURN NULL;
END
$$;
CREATE FUNCTION sagascope.note_saga_failure() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF TG_OP = 'UPDATE' AND OLD.status = 'done' THEN
    DELETE FROM sagascope.saga_failure WHERE machine_id = NEW.machine_id AND subject = NEW.subject;
  END IF;
  IF NEW.status = 'done' AND NEW.states IN ('{failed}', '{compensationFailed}') THEN
    INSERT INTO sagascope.saga_failure (machine_id, subject, revision, failed_at)
    VALUES (NEW.machine_id, NEW.subject, NEW.revision, coalesce(NEW.finished_at, NEW.updated_at))
    ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END
$$;
CREATE FUNCTION sagascope.partitions_of(parent text) RETURNS TABLE(name text, starts_at timestamp with time zone, ends_at timestamp with time zone)
    LANGUAGE sql STABLE
    AS $$
    SELECT c.relname::text, (regexp_match(b.bound, 'FROM \(''([^'']+)''\)'))[1]::timestamptz,
           (regexp_match(b.bound, 'TO \(''([^'']+)''\)'))[1]::timestamptz
    FROM pg_inherits i
    JOIN pg_class c ON c.oid = i.inhrelid
    CROSS JOIN LATERAL pg_get_expr(c.relpartbound, c.oid) AS b (bound)
    WHERE i.inhparent = ('sagascope.' || quote_ident(parent))::regclass AND b.bound <> 'DEFAULT'
    ORDER BY 3
  $$;
CREATE FUNCTION sagascope.refuse_audit_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  RAISE EXCEPTION 'sagascope.audit is append-only' USING ERRCODE = 'insufficient_privilege';
END $$;
CREATE FUNCTION sagascope.refuse_misread_command() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
DECLARE
  why text := sagascope.misreading_of(NEW);
BEGIN
  IF why IS NULL THEN RETURN NEW; END IF;
  NEW.status := 'refused';
  NEW.finished_at := clock_timestamp();
  NEW.claimed_until := NULL;
  IF NEW.parameters -> 'edit' IS NOT NULL THEN NEW.parameters := '{}'; END IF; -- an edit may contain secrets
  NEW.result := jsonb_strip_nulls(jsonb_build_object(
      'outcome', 'refused', 'refusals', jsonb_build_array(why), 'dryRun', NEW.dry_run,
      'at', to_char(NEW.finished_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'),
      'letterId', NEW.target ->> 'letterId', 'machineId', NEW.target ->> 'machineId',
      'subject', coalesce(NEW.target ->> 'subject', (SELECT subject FROM sagascope.dead_letter WHERE id = NEW.target ->> 'letterId'), '')))
    || '{"warnings": [], "checks": [], "transitions": [], "effects": [], "publications": [], "timers": [], "contextChanges": [], "branches": []}'
    || CASE WHEN NEW.target -> 'machineId' IS NULL THEN '{}' ELSE jsonb_build_object('kind', NEW.kind)
         || '{"moved": [], "resolves": [], "ended": {"calls": [], "timers": []}, "kept": {"calls": [], "timers": []}}' END;
  PERFORM pg_notify('sagascope_change', json_build_object('c', json_build_array(NEW.id))::text);
  IF TG_OP = 'INSERT' THEN RETURN NEW; END IF;
  UPDATE sagascope.operator_command
  SET status = NEW.status, finished_at = NEW.finished_at, claimed_until = NULL, parameters = NEW.parameters, result = NEW.result
  WHERE id = NEW.id;
  RETURN NULL;
END $$;
CREATE FUNCTION sagascope.refuse_old_worker() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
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
CREATE FUNCTION sagascope.refuse_release_before(newer text) RETURNS void
    LANGUAGE plpgsql STABLE SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
  oldest text := (SELECT release FROM sagascope.oldest_release);
BEGIN
  IF string_to_array(oldest, '.')::int[] >= string_to_array(newer, '.')::int[] THEN
    RAISE EXCEPTION 'the database requires Sagascope % or newer, but this worker runs a release before %: upgrade it', oldest, newer
      USING ERRCODE = 'object_not_in_prerequisite_state';
  END IF;
END $$;
CREATE FUNCTION sagascope.refuse_unapproved_job() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF EXISTS (SELECT FROM sagascope.setting WHERE key = 'approval.required' AND value::text = 'true') THEN
    RAISE EXCEPTION 'a real bulk job needs approval by a second person; request it with the current version of Sagascope';
  END IF;
  RETURN NEW;
END $$;
CREATE FUNCTION sagascope.require_release(running text) RETURNS void
    LANGUAGE plpgsql STABLE SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
  oldest text := (SELECT release FROM sagascope.oldest_release);
BEGIN
  IF string_to_array(split_part(running, '-', 1), '.')::int[] < string_to_array(oldest, '.')::int[] THEN
    RAISE EXCEPTION 'the database requires Sagascope % or newer, but this process runs %: upgrade it', oldest, running
      USING ERRCODE = 'SG426';
  END IF;
END $$;
CREATE FUNCTION sagascope.require_stated_release() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF current_setting('sagascope.release', true) <> '' THEN
    PERFORM sagascope.require_release(current_setting('sagascope.release'));
  END IF;
  RETURN NULL;
END $$;
CREATE FUNCTION sagascope.require_worker_share() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
DECLARE
  stored text := (SELECT name FROM sagascope.share);
BEGIN
  IF stored IS DISTINCT FROM NEW.share THEN
    RAISE EXCEPTION 'this database holds share %, but the worker has share %; it needs Sagascope 0.6 or later, and the same SAGASCOPE_SHARE',
      coalesce(stored, 'none'), coalesce(NEW.share, 'none');
  END IF;
  RETURN NEW;
END
$$;
CREATE FUNCTION sagascope.resolve_token_creator() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  NEW.user_id := (SELECT u.id FROM sagascope."user" u WHERE u.email = NEW.created_by);
  NEW.parent_ids := sagascope.token_parents(NEW.id, NEW.created_by, NEW.created_at);
  RETURN NEW;
END $$;
CREATE FUNCTION sagascope.roll_up_letter_tallies() RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
  today timestamptz := date_trunc('day', clock_timestamp(), 'UTC');
BEGIN
  PERFORM pg_advisory_xact_lock(727073, 7);
  WITH gone AS (
    DELETE FROM sagascope.letter_tally
    WHERE hour < today - interval '4 days' AND hour <> date_trunc('day', hour, 'UTC') RETURNING *
  )
  INSERT INTO sagascope.letter_tally_change
    (project, fingerprint, consumer, reason, event_type, source, state, hour, topic, letters, came_back)
  SELECT project, fingerprint, consumer, reason, event_type, source, state, date_trunc('day', hour, 'UTC'), topic,
         sum(letters), sum(came_back)
  FROM gone GROUP BY 1, 2, 3, 4, 5, 6, 7, 8, 9;
END $$;
CREATE FUNCTION sagascope.search_key(subject text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $_$ SELECT translate(lower(subject COLLATE "C"), E' !"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~', '') $_$;
CREATE FUNCTION sagascope.shard_of(subject text) RETURNS smallint
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT (hashtextextended(subject, 0) & 63)::smallint $$;
CREATE FUNCTION sagascope.skip_erased_event() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM sagascope.erased_message) THEN
    RETURN NEW;
  END IF;
  IF sagascope.is_erased(VARIADIC sagascope.event_identity(NEW.topic, NEW.source, NEW.subject, NEW.id, NEW.type, NEW.envelope)) THEN
    RETURN NULL;
  END IF;
  RETURN NEW;
END
$$;
CREATE FUNCTION sagascope.skip_erased_letter() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
  IF NEW.source = 'external' THEN
    IF sagascope.is_erased('import', NEW.consumer, NEW.work_key) OR sagascope.is_erased('copy', NEW.subject, NEW.envelope_id) THEN
      RETURN NULL;
    END IF;
  ELSIF NEW.source = 'feed' THEN
    IF sagascope.is_erased('copy', NEW.subject, NEW.envelope_id) THEN
      RETURN NULL;
    END IF;
  ELSIF NEW.revision > 0 THEN
    -- A failed step does not write its instance, so nothing else notices that the snapshot which it copies was erased meanwhile.
    PERFORM FROM sagascope.instance WHERE machine_id = NEW.machine_id AND subject = NEW.subject FOR KEY SHARE;
    IF NOT FOUND AND sagascope.is_erased('instance', NEW.machine_id, NEW.subject, NEW.revision::text) THEN
      PERFORM sagascope.expect('instance', 1, 0);
    END IF;
  END IF;
  RETURN NEW;
END
$$;
CREATE FUNCTION sagascope.tally_hour(hour timestamp with time zone, today timestamp with time zone) RETURNS timestamp with time zone
    LANGUAGE sql IMMUTABLE
    AS $$ SELECT CASE WHEN hour < today - interval '4 days' THEN date_trunc('day', hour, 'UTC') ELSE hour END $$;
CREATE FUNCTION sagascope.tally_letters() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF TG_OP = 'INSERT' THEN
    INSERT INTO sagascope.letter_tally_change
      (project, fingerprint, consumer, reason, event_type, source, state, hour, topic, letters, came_back)
    SELECT project, fingerprint, consumer, reason, event_type, source, sagascope.letter_state(resolved_at, archived_at),
           date_trunc('hour', captured_at, 'UTC'), coalesce(topic, ''), count(*), count(*) FILTER (WHERE occurrences > 1)
    FROM added GROUP BY 1, 2, 3, 4, 5, 6, 7, 8, 9;
  ELSIF TG_OP = 'DELETE' THEN
    INSERT INTO sagascope.letter_tally_change
      (project, fingerprint, consumer, reason, event_type, source, state, hour, topic, letters, came_back)
    SELECT project, fingerprint, consumer, reason, event_type, source, sagascope.letter_state(resolved_at, archived_at),
           date_trunc('hour', captured_at, 'UTC'), coalesce(topic, ''), -count(*), -count(*) FILTER (WHERE occurrences > 1)
    FROM gone GROUP BY 1, 2, 3, 4, 5, 6, 7, 8, 9;
  ELSE
    INSERT INTO sagascope.letter_tally_change
      (project, fingerprint, consumer, reason, event_type, source, state, hour, topic, letters, came_back)
    SELECT project, fingerprint, consumer, reason, event_type, source, sagascope.letter_state(resolved_at, archived_at),
           date_trunc('hour', captured_at, 'UTC'), coalesce(topic, ''), sum(n),
           coalesce(sum(n) FILTER (WHERE occurrences > 1), 0)
    FROM (SELECT *, 1 AS n FROM added UNION ALL SELECT *, -1 AS n FROM gone) both_of_them
    GROUP BY 1, 2, 3, 4, 5, 6, 7, 8, 9
    HAVING sum(n) <> 0 OR coalesce(sum(n) FILTER (WHERE occurrences > 1), 0) <> 0;
  END IF;
  RETURN NULL;
END $$;
CREATE FUNCTION sagascope.token_parents(child_id text, creator text, created timestamp with time zone) RETURNS text[]
    LANGUAGE sql STABLE
    AS $$
  SELECT coalesce(array_agg(id ORDER BY id), '{}') FROM (
    SELECT p.id, rank() OVER (ORDER BY
      coalesce(least(p.revoked_at, p.expires_at) > created - interval '1 minute', true) DESC,
      coalesce(p.last_used_at > created - interval '2 minutes', false) DESC) AS place
    FROM sagascope.api_token p
    WHERE 'token:' || p.name = creator AND 'administer' = ANY (p.scopes) AND p.created_at <= created AND p.id <> child_id
  ) candidates WHERE place = 1
$$;
CREATE FUNCTION sagascope.transfer_partitions() RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
  target record;
BEGIN
  FOR target IN
    SELECT c.oid::regclass AS leaf, p.relowner::regrole AS owner
    FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid JOIN pg_class p ON p.oid = i.inhparent
    WHERE p.oid IN ('sagascope.event'::regclass, 'sagascope.history'::regclass) AND c.relowner <> p.relowner
      AND pg_has_role(c.relowner, 'USAGE') AND pg_has_role(c.relowner, p.relowner, 'USAGE')
  LOOP
    BEGIN
      -- A partition in use is left for the next call, so that no statement queues behind this one.
      EXECUTE format('LOCK TABLE ONLY %s IN ACCESS EXCLUSIVE MODE NOWAIT', target.leaf);
      EXECUTE format('ALTER TABLE %s OWNER TO %s', target.leaf, target.owner);
    EXCEPTION WHEN lock_not_available OR insufficient_privilege THEN NULL;
    END;
  END LOOP;
END $$;
CREATE FUNCTION sagascope.whole(stored json, missing_ok boolean DEFAULT false) RETURNS json
    LANGUAGE plpgsql STABLE STRICT PARALLEL SAFE
    SET enable_seqscan TO 'off'
    AS $$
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
CREATE TABLE sagascope._prisma_migrations (
    id character varying(36) NOT NULL,
    checksum character varying(64) NOT NULL,
    finished_at timestamp with time zone,
    migration_name character varying(255) NOT NULL,
    logs text,
    rolled_back_at timestamp with time zone,
    started_at timestamp with time zone DEFAULT now() NOT NULL,
    applied_steps_count integer DEFAULT 0 NOT NULL
);
CREATE TABLE sagascope.account (
    id text NOT NULL,
    account_id text NOT NULL,
    provider_id text NOT NULL,
    user_id text NOT NULL,
    access_token text,
    refresh_token text,
    id_token text,
    access_token_expires_at timestamp with time zone,
    refresh_token_expires_at timestamp with time zone,
    scope text,
    password text,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    address_verified boolean
);
CREATE TABLE sagascope.alert (
    id text NOT NULL,
    rule_id text NOT NULL,
    rule_name text NOT NULL,
    signal text NOT NULL,
    subject text NOT NULL,
    value double precision NOT NULL,
    summary text NOT NULL,
    raised_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    silent_since timestamp with time zone,
    recovered_at timestamp with time zone
);
CREATE TABLE sagascope.alert_channel (
    id text NOT NULL,
    name text NOT NULL,
    kind text NOT NULL,
    settings json NOT NULL,
    sealed bytea NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT alert_channel_kind_check CHECK ((kind = ANY (ARRAY['webhook'::text, 'slack'::text, 'email'::text])))
);
CREATE TABLE sagascope.alert_notice (
    id bigint NOT NULL,
    channel_id text NOT NULL,
    channel_name text NOT NULL,
    alert_id text,
    kind text NOT NULL,
    message json NOT NULL,
    due_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    ended_at timestamp with time zone,
    outcome text,
    last_error text,
    CONSTRAINT alert_notice_kind_check CHECK ((kind = ANY (ARRAY['raised'::text, 'recovered'::text, 'test'::text]))),
    CONSTRAINT alert_notice_outcome_check CHECK ((outcome = ANY (ARRAY['sent'::text, 'gave up'::text, 'needless'::text])))
);
ALTER TABLE sagascope.alert_notice ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sagascope.alert_notice_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sagascope.alert_rule (
    id text NOT NULL,
    name text NOT NULL,
    signal text NOT NULL,
    threshold double precision NOT NULL,
    machine_id text,
    channels text[] DEFAULT '{}'::text[] NOT NULL,
    quiet json,
    enabled boolean DEFAULT true NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE sagascope.alert_watch (
    one boolean DEFAULT true NOT NULL,
    owner text,
    leased_until timestamp with time zone,
    evaluated_at timestamp with time zone,
    CONSTRAINT alert_watch_one_check CHECK (one)
);
CREATE TABLE sagascope.api_token (
    id text NOT NULL,
    name text NOT NULL,
    hash text NOT NULL,
    scopes text[] NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    expires_at timestamp with time zone,
    last_used_at timestamp with time zone,
    revoked_at timestamp with time zone,
    user_id text,
    parent_ids text[] DEFAULT '{}'::text[] NOT NULL,
    machines text[] DEFAULT '{}'::text[] NOT NULL,
    topics text[] DEFAULT '{}'::text[] NOT NULL,
    CONSTRAINT api_token_limited_hash CHECK ((starts_with(hash, 'limited:'::text) = ((machines <> '{}'::text[]) OR (topics <> '{}'::text[]))))
);
CREATE TABLE sagascope.approval (
    id text NOT NULL,
    permission text NOT NULL,
    target_id text NOT NULL,
    hash text NOT NULL,
    dry_run_id text,
    options jsonb NOT NULL,
    reason text NOT NULL,
    requested_by text NOT NULL,
    requester_ids text[] NOT NULL,
    state text DEFAULT 'pending'::text NOT NULL,
    decided_by text,
    decider_id text,
    decider_grant text,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    CONSTRAINT approval_state_check CHECK ((state = ANY (ARRAY['pending'::text, 'approved'::text, 'rejected'::text, 'used'::text])))
);
CREATE TABLE sagascope.asyncapi_document (
    id integer NOT NULL,
    kind text NOT NULL,
    name text NOT NULL,
    project text,
    chart_id integer,
    version text NOT NULL,
    content_hash text NOT NULL,
    document json NOT NULL,
    passages json DEFAULT '[]'::json NOT NULL,
    hidden boolean DEFAULT false NOT NULL,
    actor text,
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    current_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT asyncapi_document_kind_check CHECK ((kind = ANY (ARRAY['machine'::text, 'system'::text, 'import'::text])))
);
ALTER TABLE sagascope.asyncapi_document ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sagascope.asyncapi_document_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sagascope.audit (
    seq bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    actor text NOT NULL,
    action text NOT NULL,
    target text NOT NULL,
    reason text,
    outcome text NOT NULL,
    detail json NOT NULL,
    prev_hash text NOT NULL,
    hash text NOT NULL
);
CREATE TABLE sagascope.audit_value (
    seq bigint NOT NULL,
    salt text,
    target text,
    reason text,
    detail json,
    erasure_id text,
    CONSTRAINT audit_value_check CHECK (
CASE
    WHEN (erasure_id IS NULL) THEN (num_nulls(salt, target, detail) = 0)
    ELSE (num_nonnulls(salt, target, reason, detail) = 0)
END)
);
CREATE VIEW sagascope.audit_entry AS
 SELECT a.seq,
    a.at,
    a.actor,
    a.action,
        CASE
            WHEN (v.erasure_id IS NULL) THEN COALESCE(v.target, a.target)
            ELSE replace(a.target, '[erasable]'::text, '[erased]'::text)
        END AS target,
        CASE
            WHEN (v.erasure_id IS NULL) THEN COALESCE(v.reason, a.reason)
            ELSE replace(a.reason, '[erasable]'::text, '[erased]'::text)
        END AS reason,
    a.outcome,
        CASE
            WHEN (v.erasure_id IS NULL) THEN COALESCE(v.detail, a.detail)
            ELSE (regexp_replace((a.detail)::text, '"\$erasable":"[0-9a-f]+"'::text, '"erased":true'::text))::json
        END AS detail,
    a.prev_hash,
    a.hash,
    a.target AS chain_target,
    v.erasure_id
   FROM (sagascope.audit a
     LEFT JOIN sagascope.audit_value v ON ((v.seq = a.seq)));
CREATE TABLE sagascope.call_permit (
    id bigint NOT NULL,
    machine_id text NOT NULL,
    src text NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    effect_id bigint NOT NULL,
    worker_id text NOT NULL,
    held_until timestamp with time zone,
    sent_at timestamp with time zone NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='5000');
ALTER TABLE sagascope.call_permit ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sagascope.call_permit_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sagascope.dead_letter (
    id text NOT NULL,
    project text NOT NULL,
    consumer text NOT NULL,
    work_key text NOT NULL,
    source text NOT NULL,
    reason text NOT NULL,
    machine_id text,
    subject text NOT NULL,
    chart_id integer,
    machine_version text,
    structure_hash text,
    revision integer,
    states text[] DEFAULT '{}'::text[] NOT NULL,
    topic text,
    event_type text NOT NULL,
    envelope_id text,
    correlation_id text,
    effect_id bigint,
    attempts integer NOT NULL,
    errors json NOT NULL,
    fingerprint text NOT NULL,
    cause_title text NOT NULL,
    envelope json,
    redacted_paths json DEFAULT '[]'::json NOT NULL,
    snapshot json,
    sealed bytea,
    seal_key_id text,
    captured_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    last_seen_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    occurrences integer DEFAULT 1 NOT NULL,
    resolved_at timestamp with time zone,
    resolution text,
    archived_at timestamp with time zone,
    delivery_ids text[],
    message_key text,
    seal_key_lost boolean,
    sent_at timestamp with time zone,
    sent_occurrence integer,
    sent_command_id text,
    sent_job_id text,
    earlier_answers text[],
    CONSTRAINT dead_letter_source_check CHECK ((source = ANY (ARRAY['envelope'::text, 'effect'::text, 'state'::text, 'relay'::text, 'feed'::text, 'intake'::text, 'external'::text])))
);
CREATE TABLE sagascope.dead_letter_occurrence (
    letter_id text NOT NULL,
    number integer NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    reason text NOT NULL,
    attempts integer NOT NULL,
    errors json NOT NULL
);
CREATE TABLE sagascope.delivery (
    id bigint NOT NULL,
    project text NOT NULL,
    shard smallint NOT NULL,
    sink text NOT NULL,
    kind text NOT NULL,
    subject text NOT NULL,
    topic text NOT NULL,
    event_seq bigint NOT NULL,
    event_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    deliveries integer DEFAULT 0 NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    errors json DEFAULT '[]'::json NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    scheduled_for timestamp with time zone
)
WITH (fillfactor='90', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='2000');
CREATE TABLE sagascope.delivery_claim (
    worker_id text NOT NULL,
    project text NOT NULL,
    delivery_ids bigint[] NOT NULL,
    alone boolean DEFAULT false NOT NULL,
    claimed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500');
ALTER TABLE ONLY sagascope.delivery_claim ALTER COLUMN delivery_ids SET STORAGE EXTERNAL;
ALTER TABLE sagascope.delivery ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sagascope.delivery_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sagascope.effect (
    id bigint NOT NULL,
    project text NOT NULL,
    shard smallint NOT NULL,
    machine_id text NOT NULL,
    subject text NOT NULL,
    revision integer NOT NULL,
    ref text NOT NULL,
    kind text NOT NULL,
    src text NOT NULL,
    call json NOT NULL,
    idempotency_key text NOT NULL,
    cause_event_id text NOT NULL,
    cause_depth integer NOT NULL,
    status text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    due_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    leased_by text,
    token bigint DEFAULT 0 NOT NULL,
    leased_until timestamp with time zone,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    started_at timestamp with time zone,
    finished_at timestamp with time zone,
    output json,
    errors json DEFAULT '[]'::json NOT NULL,
    late json,
    command_id text,
    replay json,
    deaths integer DEFAULT 0 NOT NULL,
    alone boolean DEFAULT false NOT NULL,
    brief_call text,
    items jsonb,
    queue text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    progress json,
    first_started_at timestamp with time zone,
    found text,
    notes jsonb,
    accepted_at timestamp with time zone,
    pending_until timestamp with time zone,
    woken_at timestamp with time zone,
    is_result boolean,
    CONSTRAINT effect_kind_check CHECK ((kind = ANY (ARRAY['invoke'::text, 'action'::text])))
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
ALTER TABLE sagascope.effect ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sagascope.effect_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sagascope.erased_message (
    digest bytea NOT NULL,
    expires_at timestamp with time zone NOT NULL
);
CREATE TABLE sagascope.erasure (
    id text NOT NULL,
    hash text NOT NULL,
    plan json,
    counts json NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    erased_by text,
    finished_at timestamp with time zone
);
CREATE SEQUENCE sagascope.event_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE sagascope.event (
    seq bigint DEFAULT nextval('sagascope.event_seq'::regclass) NOT NULL,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    id text NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject text NOT NULL,
    topic text NOT NULL,
    correlation_id text NOT NULL,
    causation_id text,
    machine_id text,
    machine_version text,
    revision integer,
    direction text NOT NULL,
    envelope json NOT NULL,
    CONSTRAINT event_direction_check CHECK ((direction = ANY (ARRAY['received'::text, 'published'::text])))
)
PARTITION BY RANGE (recorded_at);
CREATE TABLE sagascope.event_default (
    seq bigint DEFAULT nextval('sagascope.event_seq'::regclass) NOT NULL,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    id text NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject text NOT NULL,
    topic text NOT NULL,
    correlation_id text NOT NULL,
    causation_id text,
    machine_id text,
    machine_version text,
    revision integer,
    direction text NOT NULL,
    envelope json NOT NULL,
    CONSTRAINT event_direction_check CHECK ((direction = ANY (ARRAY['received'::text, 'published'::text])))
);
CREATE TABLE sagascope.event_p20270102 (
    seq bigint DEFAULT nextval('sagascope.event_seq'::regclass) NOT NULL,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    id text NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject text NOT NULL,
    topic text NOT NULL,
    correlation_id text NOT NULL,
    causation_id text,
    machine_id text,
    machine_version text,
    revision integer,
    direction text NOT NULL,
    envelope json NOT NULL,
    CONSTRAINT event_direction_check CHECK ((direction = ANY (ARRAY['received'::text, 'published'::text])))
);
CREATE TABLE sagascope.event_p20270103 (
    seq bigint DEFAULT nextval('sagascope.event_seq'::regclass) NOT NULL,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    id text NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject text NOT NULL,
    topic text NOT NULL,
    correlation_id text NOT NULL,
    causation_id text,
    machine_id text,
    machine_version text,
    revision integer,
    direction text NOT NULL,
    envelope json NOT NULL,
    CONSTRAINT event_direction_check CHECK ((direction = ANY (ARRAY['received'::text, 'published'::text])))
);
CREATE TABLE sagascope.event_p20270104 (
    seq bigint DEFAULT nextval('sagascope.event_seq'::regclass) NOT NULL,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    id text NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject text NOT NULL,
    topic text NOT NULL,
    correlation_id text NOT NULL,
    causation_id text,
    machine_id text,
    machine_version text,
    revision integer,
    direction text NOT NULL,
    envelope json NOT NULL,
    CONSTRAINT event_direction_check CHECK ((direction = ANY (ARRAY['received'::text, 'published'::text])))
);
CREATE TABLE sagascope.event_p20270105 (
    seq bigint DEFAULT nextval('sagascope.event_seq'::regclass) NOT NULL,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    id text NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject text NOT NULL,
    topic text NOT NULL,
    correlation_id text NOT NULL,
    causation_id text,
    machine_id text,
    machine_version text,
    revision integer,
    direction text NOT NULL,
    envelope json NOT NULL,
    CONSTRAINT event_direction_check CHECK ((direction = ANY (ARRAY['received'::text, 'published'::text])))
);
CREATE TABLE sagascope.event_p20270106 (
    seq bigint DEFAULT nextval('sagascope.event_seq'::regclass) NOT NULL,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    id text NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject text NOT NULL,
    topic text NOT NULL,
    correlation_id text NOT NULL,
    causation_id text,
    machine_id text,
    machine_version text,
    revision integer,
    direction text NOT NULL,
    envelope json NOT NULL,
    CONSTRAINT event_direction_check CHECK ((direction = ANY (ARRAY['received'::text, 'published'::text])))
);
CREATE TABLE sagascope.event_p20270107 (
    seq bigint DEFAULT nextval('sagascope.event_seq'::regclass) NOT NULL,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    id text NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject text NOT NULL,
    topic text NOT NULL,
    correlation_id text NOT NULL,
    causation_id text,
    machine_id text,
    machine_version text,
    revision integer,
    direction text NOT NULL,
    envelope json NOT NULL,
    CONSTRAINT event_direction_check CHECK ((direction = ANY (ARRAY['received'::text, 'published'::text])))
);
CREATE TABLE sagascope.event_p20270108 (
    seq bigint DEFAULT nextval('sagascope.event_seq'::regclass) NOT NULL,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    id text NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject text NOT NULL,
    topic text NOT NULL,
    correlation_id text NOT NULL,
    causation_id text,
    machine_id text,
    machine_version text,
    revision integer,
    direction text NOT NULL,
    envelope json NOT NULL,
    CONSTRAINT event_direction_check CHECK ((direction = ANY (ARRAY['received'::text, 'published'::text])))
);
CREATE TABLE sagascope.event_p20270109 (
    seq bigint DEFAULT nextval('sagascope.event_seq'::regclass) NOT NULL,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    id text NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject text NOT NULL,
    topic text NOT NULL,
    correlation_id text NOT NULL,
    causation_id text,
    machine_id text,
    machine_version text,
    revision integer,
    direction text NOT NULL,
    envelope json NOT NULL,
    CONSTRAINT event_direction_check CHECK ((direction = ANY (ARRAY['received'::text, 'published'::text])))
);
CREATE TABLE sagascope.feed (
    id integer NOT NULL,
    project text NOT NULL,
    name text NOT NULL,
    topic text NOT NULL,
    stream_id integer NOT NULL,
    sink text NOT NULL,
    target text,
    partitions smallint NOT NULL,
    start_at json NOT NULL,
    declared boolean DEFAULT true NOT NULL,
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    type_filter text
);
CREATE TABLE sagascope.feed_cursor (
    feed_id integer NOT NULL,
    partition smallint NOT NULL,
    lineage text NOT NULL,
    "position" bigint,
    placed boolean NOT NULL,
    owner text,
    token bigint DEFAULT 0 NOT NULL,
    leased_until timestamp with time zone,
    failed_at bigint,
    failures integer DEFAULT 0 NOT NULL,
    failing_since timestamp with time zone,
    last_error json,
    advanced_at timestamp with time zone,
    suspected_at bigint,
    tries integer DEFAULT 0 NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500');
ALTER TABLE sagascope.feed ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sagascope.feed_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sagascope.feed_pending (
    stream_id integer NOT NULL,
    event_seq bigint NOT NULL,
    event_at timestamp with time zone NOT NULL,
    subject_hash bigint NOT NULL,
    writer xid8 DEFAULT pg_current_xact_id() NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='2000');
CREATE TABLE sagascope.feed_position (
    stream_id integer NOT NULL,
    "position" bigint NOT NULL,
    event_seq bigint NOT NULL,
    event_at timestamp with time zone NOT NULL,
    subject_hash bigint NOT NULL
);
CREATE TABLE sagascope.feed_stream (
    id integer NOT NULL,
    topic text NOT NULL,
    lineage text DEFAULT (gen_random_uuid())::text NOT NULL,
    state text DEFAULT 'new'::text NOT NULL,
    last_position bigint DEFAULT 0 NOT NULL,
    waits_for text[] DEFAULT '{}'::text[] NOT NULL,
    swept_seq bigint DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT feed_stream_state_check CHECK ((state = ANY (ARRAY['new'::text, 'waiting'::text, 'sweeping'::text, 'open'::text])))
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500');
ALTER TABLE sagascope.feed_stream ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sagascope.feed_stream_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sagascope.history (
    machine_id text NOT NULL,
    subject text NOT NULL,
    revision integer NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    chart_id integer NOT NULL,
    cause_kind text NOT NULL,
    cause_id text NOT NULL,
    event text NOT NULL,
    transitions json NOT NULL,
    entered text[] NOT NULL,
    states text[] NOT NULL,
    phase text NOT NULL,
    snapshot json NOT NULL,
    worker_id text NOT NULL,
    snapshot_hash text,
    patch_depth integer,
    patch_bytes integer,
    cause_seq bigint,
    time_ms bigint,
    CONSTRAINT history_cause_kind_check CHECK ((cause_kind = ANY (ARRAY['event'::text, 'effect'::text, 'timer'::text, 'command'::text])))
)
PARTITION BY RANGE (at);
CREATE TABLE sagascope.history_default (
    machine_id text NOT NULL,
    subject text NOT NULL,
    revision integer NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    chart_id integer NOT NULL,
    cause_kind text NOT NULL,
    cause_id text NOT NULL,
    event text NOT NULL,
    transitions json NOT NULL,
    entered text[] NOT NULL,
    states text[] NOT NULL,
    phase text NOT NULL,
    snapshot json NOT NULL,
    worker_id text NOT NULL,
    snapshot_hash text,
    patch_depth integer,
    patch_bytes integer,
    cause_seq bigint,
    time_ms bigint,
    CONSTRAINT history_cause_kind_check CHECK ((cause_kind = ANY (ARRAY['event'::text, 'effect'::text, 'timer'::text, 'command'::text])))
);
CREATE TABLE sagascope.history_p20270102 (
    machine_id text NOT NULL,
    subject text NOT NULL,
    revision integer NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    chart_id integer NOT NULL,
    cause_kind text NOT NULL,
    cause_id text NOT NULL,
    event text NOT NULL,
    transitions json NOT NULL,
    entered text[] NOT NULL,
    states text[] NOT NULL,
    phase text NOT NULL,
    snapshot json NOT NULL,
    worker_id text NOT NULL,
    snapshot_hash text,
    patch_depth integer,
    patch_bytes integer,
    cause_seq bigint,
    time_ms bigint,
    CONSTRAINT history_cause_kind_check CHECK ((cause_kind = ANY (ARRAY['event'::text, 'effect'::text, 'timer'::text, 'command'::text])))
);
CREATE TABLE sagascope.history_p20270103 (
    machine_id text NOT NULL,
    subject text NOT NULL,
    revision integer NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    chart_id integer NOT NULL,
    cause_kind text NOT NULL,
    cause_id text NOT NULL,
    event text NOT NULL,
    transitions json NOT NULL,
    entered text[] NOT NULL,
    states text[] NOT NULL,
    phase text NOT NULL,
    snapshot json NOT NULL,
    worker_id text NOT NULL,
    snapshot_hash text,
    patch_depth integer,
    patch_bytes integer,
    cause_seq bigint,
    time_ms bigint,
    CONSTRAINT history_cause_kind_check CHECK ((cause_kind = ANY (ARRAY['event'::text, 'effect'::text, 'timer'::text, 'command'::text])))
);
CREATE TABLE sagascope.history_p20270104 (
    machine_id text NOT NULL,
    subject text NOT NULL,
    revision integer NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    chart_id integer NOT NULL,
    cause_kind text NOT NULL,
    cause_id text NOT NULL,
    event text NOT NULL,
    transitions json NOT NULL,
    entered text[] NOT NULL,
    states text[] NOT NULL,
    phase text NOT NULL,
    snapshot json NOT NULL,
    worker_id text NOT NULL,
    snapshot_hash text,
    patch_depth integer,
    patch_bytes integer,
    cause_seq bigint,
    time_ms bigint,
    CONSTRAINT history_cause_kind_check CHECK ((cause_kind = ANY (ARRAY['event'::text, 'effect'::text, 'timer'::text, 'command'::text])))
);
CREATE TABLE sagascope.history_p20270105 (
    machine_id text NOT NULL,
    subject text NOT NULL,
    revision integer NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    chart_id integer NOT NULL,
    cause_kind text NOT NULL,
    cause_id text NOT NULL,
    event text NOT NULL,
    transitions json NOT NULL,
    entered text[] NOT NULL,
    states text[] NOT NULL,
    phase text NOT NULL,
    snapshot json NOT NULL,
    worker_id text NOT NULL,
    snapshot_hash text,
    patch_depth integer,
    patch_bytes integer,
    cause_seq bigint,
    time_ms bigint,
    CONSTRAINT history_cause_kind_check CHECK ((cause_kind = ANY (ARRAY['event'::text, 'effect'::text, 'timer'::text, 'command'::text])))
);
CREATE TABLE sagascope.history_p20270106 (
    machine_id text NOT NULL,
    subject text NOT NULL,
    revision integer NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    chart_id integer NOT NULL,
    cause_kind text NOT NULL,
    cause_id text NOT NULL,
    event text NOT NULL,
    transitions json NOT NULL,
    entered text[] NOT NULL,
    states text[] NOT NULL,
    phase text NOT NULL,
    snapshot json NOT NULL,
    worker_id text NOT NULL,
    snapshot_hash text,
    patch_depth integer,
    patch_bytes integer,
    cause_seq bigint,
    time_ms bigint,
    CONSTRAINT history_cause_kind_check CHECK ((cause_kind = ANY (ARRAY['event'::text, 'effect'::text, 'timer'::text, 'command'::text])))
);
CREATE TABLE sagascope.history_p20270107 (
    machine_id text NOT NULL,
    subject text NOT NULL,
    revision integer NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    chart_id integer NOT NULL,
    cause_kind text NOT NULL,
    cause_id text NOT NULL,
    event text NOT NULL,
    transitions json NOT NULL,
    entered text[] NOT NULL,
    states text[] NOT NULL,
    phase text NOT NULL,
    snapshot json NOT NULL,
    worker_id text NOT NULL,
    snapshot_hash text,
    patch_depth integer,
    patch_bytes integer,
    cause_seq bigint,
    time_ms bigint,
    CONSTRAINT history_cause_kind_check CHECK ((cause_kind = ANY (ARRAY['event'::text, 'effect'::text, 'timer'::text, 'command'::text])))
);
CREATE TABLE sagascope.history_p20270108 (
    machine_id text NOT NULL,
    subject text NOT NULL,
    revision integer NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    chart_id integer NOT NULL,
    cause_kind text NOT NULL,
    cause_id text NOT NULL,
    event text NOT NULL,
    transitions json NOT NULL,
    entered text[] NOT NULL,
    states text[] NOT NULL,
    phase text NOT NULL,
    snapshot json NOT NULL,
    worker_id text NOT NULL,
    snapshot_hash text,
    patch_depth integer,
    patch_bytes integer,
    cause_seq bigint,
    time_ms bigint,
    CONSTRAINT history_cause_kind_check CHECK ((cause_kind = ANY (ARRAY['event'::text, 'effect'::text, 'timer'::text, 'command'::text])))
);
CREATE TABLE sagascope.history_p20270109 (
    machine_id text NOT NULL,
    subject text NOT NULL,
    revision integer NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    chart_id integer NOT NULL,
    cause_kind text NOT NULL,
    cause_id text NOT NULL,
    event text NOT NULL,
    transitions json NOT NULL,
    entered text[] NOT NULL,
    states text[] NOT NULL,
    phase text NOT NULL,
    snapshot json NOT NULL,
    worker_id text NOT NULL,
    snapshot_hash text,
    patch_depth integer,
    patch_bytes integer,
    cause_seq bigint,
    time_ms bigint,
    CONSTRAINT history_cause_kind_check CHECK ((cause_kind = ANY (ARRAY['event'::text, 'effect'::text, 'timer'::text, 'command'::text])))
);
CREATE TABLE sagascope.history_result (
    effect_id bigint NOT NULL,
    machine_id text NOT NULL,
    subject text NOT NULL,
    step text NOT NULL,
    output json NOT NULL,
    last_step_at timestamp with time zone NOT NULL
);
CREATE TABLE sagascope.inbox (
    scope text NOT NULL,
    key text NOT NULL,
    fingerprint text NOT NULL,
    receipt json NOT NULL,
    recorded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    expires_at timestamp with time zone
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='5000');
CREATE TABLE sagascope.instance (
    machine_id text NOT NULL,
    subject text NOT NULL,
    project text NOT NULL,
    chart_id integer NOT NULL,
    revision integer NOT NULL,
    status text NOT NULL,
    phase text NOT NULL,
    states text[] NOT NULL,
    snapshot json NOT NULL,
    correlation_id text NOT NULL,
    started_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    finished_at timestamp with time zone,
    ended_states text[] GENERATED ALWAYS AS (
CASE
    WHEN (status <> 'active'::text) THEN states
    ELSE NULL::text[]
END) STORED,
    resumed_at timestamp with time zone,
    CONSTRAINT instance_phase_check CHECK ((phase = ANY (ARRAY['running'::text, 'compensating'::text, 'completed'::text, 'compensated'::text, 'failed'::text, 'cancelled'::text]))),
    CONSTRAINT instance_status_check CHECK ((status = ANY (ARRAY['active'::text, 'done'::text, 'cancelled'::text])))
)
WITH (fillfactor='60', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE sagascope.instance_field (
    field_id integer NOT NULL,
    key text NOT NULL COLLATE pg_catalog."C",
    subject text NOT NULL,
    machine_id text NOT NULL,
    value text NOT NULL,
    whole boolean NOT NULL
);
CREATE TABLE sagascope.instance_field_change (
    no bigint NOT NULL,
    machine_id text NOT NULL,
    subject text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='10000');
ALTER TABLE sagascope.instance_field_change ALTER COLUMN no ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sagascope.instance_field_change_no_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sagascope.lane_shard (
    project text NOT NULL,
    shard smallint NOT NULL,
    owner text,
    token bigint DEFAULT 0 NOT NULL,
    leased_until timestamp with time zone
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500');
CREATE TABLE sagascope.letter_group (
    fingerprint text NOT NULL,
    assignee text,
    assigned_by text NOT NULL,
    assigned_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE sagascope.letter_note (
    id text NOT NULL,
    fingerprint text NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    author text NOT NULL,
    note text NOT NULL
);
CREATE TABLE sagascope.letter_selection (
    no integer NOT NULL,
    id text NOT NULL,
    project text NOT NULL,
    filter json NOT NULL,
    cut_off_at timestamp with time zone NOT NULL,
    letters integer NOT NULL,
    subjects integer NOT NULL,
    hash text NOT NULL,
    left_out json NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    purpose text DEFAULT 'replay'::text NOT NULL,
    excluded_ids text[],
    machine_id text,
    parameters json,
    action json,
    CONSTRAINT letter_selection_purpose_check CHECK ((purpose = ANY (ARRAY['replay'::text, 'resolve'::text, 'archive'::text, 'restore'::text, 'assign'::text, 'send'::text, 'resume'::text, 'cancel'::text, 'migrate'::text, 'compensate'::text, 'preview'::text, 'restart'::text, 'retry'::text, 'lookup'::text])))
);
CREATE TABLE sagascope.letter_selection_item (
    selection_no integer NOT NULL,
    ordinal integer NOT NULL,
    letter_id text,
    lane integer NOT NULL,
    turn integer NOT NULL,
    subject text,
    revision integer
);
ALTER TABLE sagascope.letter_selection ALTER COLUMN no ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sagascope.letter_selection_no_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sagascope.letter_source (
    project text NOT NULL,
    name text NOT NULL,
    read_at timestamp with time zone,
    caught_up_at timestamp with time zone
);
CREATE TABLE sagascope.letter_tally (
    project text NOT NULL,
    fingerprint text NOT NULL,
    consumer text NOT NULL,
    reason text NOT NULL,
    event_type text NOT NULL,
    source text NOT NULL,
    state text NOT NULL,
    hour timestamp with time zone NOT NULL,
    letters integer NOT NULL,
    came_back integer NOT NULL,
    topic text NOT NULL
);
CREATE TABLE sagascope.letter_tally_change (
    no bigint NOT NULL,
    project text NOT NULL,
    fingerprint text NOT NULL,
    consumer text NOT NULL,
    reason text NOT NULL,
    event_type text NOT NULL,
    source text NOT NULL,
    state text NOT NULL,
    hour timestamp with time zone NOT NULL,
    letters integer NOT NULL,
    came_back integer NOT NULL,
    topic text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000');
ALTER TABLE sagascope.letter_tally_change ALTER COLUMN no ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sagascope.letter_tally_change_no_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sagascope.machine (
    machine_id text NOT NULL,
    project text NOT NULL,
    chart_id integer NOT NULL,
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    topic text,
    starts json,
    keys json
);
CREATE TABLE sagascope.machine_version (
    id integer NOT NULL,
    project text NOT NULL,
    machine_id text NOT NULL,
    version text NOT NULL,
    structure_hash text NOT NULL,
    content_hash text NOT NULL,
    chart json NOT NULL,
    logic_names json DEFAULT '{}'::json NOT NULL,
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    time_budget_ms double precision,
    fingerprints json,
    upgrade_chart_id integer
);
ALTER TABLE sagascope.machine_version ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sagascope.machine_version_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sagascope.observer (
    project text NOT NULL,
    name text NOT NULL,
    topic text NOT NULL,
    source text,
    types text[] DEFAULT '{}'::text[] NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE VIEW sagascope.oldest_release AS
 SELECT '0.7.0'::text AS release;
CREATE TABLE sagascope.outbox_dead_letter (
    id bigint NOT NULL,
    topic text NOT NULL,
    key text,
    payload bytea NOT NULL,
    headers jsonb NOT NULL,
    attempts integer NOT NULL,
    deliveries integer NOT NULL,
    last_error text,
    created_at timestamp with time zone NOT NULL,
    reason text NOT NULL,
    died_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    resolved_at timestamp with time zone
);
CREATE TABLE sagascope.outbox_message (
    id bigint NOT NULL,
    topic text NOT NULL,
    key text,
    payload bytea NOT NULL,
    headers jsonb DEFAULT '{}'::jsonb NOT NULL,
    status text DEFAULT 'pending'::text NOT NULL,
    available_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    token uuid,
    owner text,
    attempts integer DEFAULT 0 NOT NULL,
    deliveries integer DEFAULT 0 NOT NULL,
    first_failed_at timestamp with time zone,
    last_error text,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    settled_at timestamp with time zone,
    timer_id text,
    CONSTRAINT outbox_message_check CHECK (((token IS NULL) = (owner IS NULL))),
    CONSTRAINT outbox_message_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'delivered'::text, 'dead'::text])))
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='2000');
ALTER TABLE sagascope.outbox_message ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME sagascope.outbox_message_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sagascope.pipe_sample (
    at timestamp with time zone NOT NULL,
    kind text NOT NULL,
    project text NOT NULL,
    name text NOT NULL,
    waiting bigint NOT NULL,
    age_ms bigint NOT NULL,
    grain text NOT NULL,
    CONSTRAINT pipe_sample_grain_check CHECK ((grain = ANY (ARRAY['minute'::text, 'hour'::text]))),
    CONSTRAINT pipe_sample_kind_check CHECK ((kind = ANY (ARRAY['all'::text, 'feed'::text, 'relay'::text, 'queue'::text])))
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='1000');
CREATE TABLE sagascope.project_revision (
    project text NOT NULL,
    hash text NOT NULL,
    no integer NOT NULL,
    is_current boolean DEFAULT false NOT NULL
);
CREATE UNLOGGED TABLE sagascope.rate_limit (
    key text NOT NULL,
    used integer NOT NULL,
    resets_at timestamp with time zone NOT NULL
);
CREATE TABLE sagascope.redaction_rule (
    project text NOT NULL,
    machine_id text DEFAULT ''::text NOT NULL,
    settings json NOT NULL,
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE sagascope.remembered_place (
    user_id text NOT NULL,
    kind text NOT NULL,
    place text NOT NULL,
    pinned boolean DEFAULT false NOT NULL,
    visited_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT remembered_place_kind_check CHECK ((kind = ANY (ARRAY['instance'::text, 'conversation'::text, 'letter'::text])))
);
CREATE TABLE sagascope.replay_item (
    job_no integer NOT NULL,
    ordinal integer NOT NULL,
    letter_id text,
    lane integer NOT NULL,
    turn integer NOT NULL,
    state text NOT NULL,
    command_id text,
    outcome text,
    subject text,
    revision integer,
    sent_at timestamp with time zone,
    failed_again_at timestamp with time zone,
    CONSTRAINT replay_item_state_check CHECK ((state = ANY (ARRAY['blocked'::text, 'ready'::text, 'open'::text, 'succeeded'::text, 'failed'::text, 'held'::text, 'skipped'::text])))
)
WITH (fillfactor='80');
CREATE TABLE sagascope.replay_job (
    no integer NOT NULL,
    id text NOT NULL,
    selection_no integer NOT NULL,
    project text NOT NULL,
    state text NOT NULL,
    why text,
    dry_run boolean NOT NULL,
    force boolean NOT NULL,
    reason text,
    actor text NOT NULL,
    canary integer NOT NULL,
    canary_passed boolean NOT NULL,
    rate double precision,
    parallel integer NOT NULL,
    pause_share double precision NOT NULL,
    letters integer NOT NULL,
    handed_out integer DEFAULT 0 NOT NULL,
    open integer DEFAULT 0 NOT NULL,
    succeeded integer DEFAULT 0 NOT NULL,
    failed integer DEFAULT 0 NOT NULL,
    held integer DEFAULT 0 NOT NULL,
    skipped integer DEFAULT 0 NOT NULL,
    outcomes json DEFAULT '{}'::json NOT NULL,
    base_ended integer DEFAULT 0 NOT NULL,
    base_failed integer DEFAULT 0 NOT NULL,
    rate_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    looked_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    finished_at timestamp with time zone,
    kind text DEFAULT 'replay'::text NOT NULL,
    canary_wait_ms integer DEFAULT 0 NOT NULL,
    sent integer DEFAULT 0 NOT NULL,
    failed_again integer DEFAULT 0 NOT NULL,
    sent_sources text[],
    last_sent_at timestamp with time zone,
    resumed_at timestamp with time zone,
    approved_by text,
    include_old_keys boolean DEFAULT false NOT NULL,
    CONSTRAINT replay_job_kind_check CHECK ((kind = ANY (ARRAY['replay'::text, 'resolve'::text, 'send'::text, 'resume'::text, 'cancel'::text, 'migrate'::text, 'compensate'::text, 'restart'::text, 'retry'::text, 'lookup'::text]))),
    CONSTRAINT replay_job_state_check CHECK ((state = ANY (ARRAY['running'::text, 'paused'::text, 'cancelled'::text, 'done'::text])))
);
ALTER TABLE sagascope.replay_job ALTER COLUMN no ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sagascope.replay_job_no_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sagascope.revision_lease (
    holder text NOT NULL,
    project text NOT NULL,
    revision_no integer NOT NULL,
    renewed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE sagascope.role (
    name text NOT NULL,
    description text DEFAULT ''::text NOT NULL,
    permissions text[] NOT NULL,
    machines text[] DEFAULT '{}'::text[] NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT role_name_check CHECK ((name ~ '^[a-z][a-z0-9-]{0,39}$'::text))
);
CREATE TABLE sagascope.saga_failure (
    machine_id text NOT NULL,
    subject text NOT NULL,
    revision integer NOT NULL,
    failed_at timestamp with time zone NOT NULL,
    fingerprint text,
    step text,
    reason text,
    error text
);
CREATE TABLE sagascope.saved_view (
    id text NOT NULL,
    page text NOT NULL,
    name text NOT NULL,
    query text NOT NULL,
    shared boolean NOT NULL,
    owner_id text NOT NULL,
    owner_name text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT saved_view_name_check CHECK (((length(name) >= 1) AND (length(name) <= 80))),
    CONSTRAINT saved_view_query_check CHECK ((length(query) <= 4000))
);
CREATE TABLE sagascope.schedule (
    project text NOT NULL,
    name text NOT NULL,
    definition json NOT NULL,
    next_at timestamp with time zone,
    floor_at timestamp with time zone NOT NULL,
    is_paused boolean NOT NULL,
    last_subject text,
    runs json NOT NULL,
    skipped json DEFAULT '{}'::json NOT NULL
);
CREATE SEQUENCE sagascope.scheduled_event_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE sagascope.scheduled_event (
    topic text NOT NULL,
    key text NOT NULL,
    seq bigint DEFAULT nextval('sagascope.scheduled_event_seq'::regclass) NOT NULL,
    due_at timestamp with time zone NOT NULL,
    set_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    id text NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject text NOT NULL,
    correlation_id text NOT NULL,
    causation_id text,
    machine_id text,
    machine_version text,
    direction text NOT NULL,
    envelope json NOT NULL,
    CONSTRAINT scheduled_event_direction_check CHECK ((direction = ANY (ARRAY['received'::text, 'published'::text])))
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000');
CREATE TABLE sagascope.searchable_field (
    id integer NOT NULL,
    project text NOT NULL,
    machine_id text NOT NULL,
    field text NOT NULL,
    redaction json NOT NULL,
    declared_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    backfill_from text DEFAULT ''::text,
    retired boolean DEFAULT false NOT NULL
);
ALTER TABLE sagascope.searchable_field ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sagascope.searchable_field_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sagascope.service_limit (
    machine_id text NOT NULL,
    src text NOT NULL,
    effect_ids bigint[] DEFAULT '{}'::bigint[] NOT NULL,
    declared json,
    last_queue text DEFAULT ''::text NOT NULL
);
CREATE TABLE sagascope.session (
    id text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    token text NOT NULL,
    ip_address text,
    user_agent text,
    user_id text NOT NULL,
    impersonated_by text,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    method text
);
CREATE TABLE sagascope.setting (
    key text NOT NULL,
    value json NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE sagascope.share (
    is_only boolean DEFAULT true NOT NULL,
    name text NOT NULL,
    CONSTRAINT share_is_only_check CHECK (is_only)
);
CREATE TABLE sagascope.share_topic (
    project text NOT NULL,
    topic text NOT NULL,
    partitions integer NOT NULL
);
CREATE TABLE sagascope.subscription (
    topic text NOT NULL,
    type text NOT NULL,
    sink text NOT NULL,
    kind text NOT NULL,
    project text NOT NULL,
    event text,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    key_from text,
    CONSTRAINT subscription_kind_check CHECK ((kind = ANY (ARRAY['queue'::text, 'relay'::text])))
);
CREATE TABLE sagascope.timer (
    machine_id text NOT NULL,
    subject text NOT NULL,
    ref text NOT NULL,
    project text NOT NULL,
    shard smallint NOT NULL,
    revision integer NOT NULL,
    event text NOT NULL,
    label text NOT NULL,
    state text NOT NULL,
    cause_event_id text NOT NULL,
    cause_depth integer NOT NULL,
    scheduled_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    due_at timestamp with time zone NOT NULL,
    deliveries integer DEFAULT 0 NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    taken_by text,
    traceparent text,
    call_ref text,
    timeout_ms double precision
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000');
CREATE TABLE sagascope.topic (
    name text NOT NULL,
    project text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    key_from text
);
CREATE TABLE sagascope.two_factor (
    id text NOT NULL,
    user_id text NOT NULL,
    secret text NOT NULL,
    backup_codes text NOT NULL,
    verified boolean DEFAULT true NOT NULL,
    failed_verification_count integer DEFAULT 0 NOT NULL,
    locked_until timestamp with time zone
);
CREATE TABLE sagascope."user" (
    id text NOT NULL,
    name text NOT NULL,
    email text NOT NULL,
    email_verified boolean DEFAULT false NOT NULL,
    image text,
    role text,
    banned boolean DEFAULT false,
    ban_reason text,
    ban_expires timestamp with time zone,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    two_factor_enabled boolean DEFAULT false NOT NULL,
    needs_review boolean DEFAULT false NOT NULL
);
CREATE TABLE sagascope.verification (
    id text NOT NULL,
    identifier text NOT NULL,
    value text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    created_by text
);
CREATE TABLE sagascope.work_count (
    grain text NOT NULL,
    at timestamp with time zone NOT NULL,
    project text NOT NULL,
    machine_id text NOT NULL,
    started bigint DEFAULT 0 NOT NULL,
    completed bigint DEFAULT 0 NOT NULL,
    compensated bigint DEFAULT 0 NOT NULL,
    failed bigint DEFAULT 0 NOT NULL,
    cancelled bigint DEFAULT 0 NOT NULL,
    retried_runs bigint DEFAULT 0 NOT NULL,
    steps bigint DEFAULT 0 NOT NULL,
    published bigint DEFAULT 0 NOT NULL,
    consumed bigint DEFAULT 0 NOT NULL,
    retried bigint DEFAULT 0 NOT NULL,
    dead_lettered bigint DEFAULT 0 NOT NULL,
    calls bigint DEFAULT 0 NOT NULL,
    calls_retried bigint DEFAULT 0 NOT NULL,
    calls_failed bigint DEFAULT 0 NOT NULL,
    CONSTRAINT work_count_grain_check CHECK ((grain = ANY (ARRAY['minute'::text, 'hour'::text, 'total'::text])))
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000');
CREATE TABLE sagascope.work_entry (
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    project text NOT NULL,
    machine_id text NOT NULL,
    started integer DEFAULT 0 NOT NULL,
    completed integer DEFAULT 0 NOT NULL,
    compensated integer DEFAULT 0 NOT NULL,
    failed integer DEFAULT 0 NOT NULL,
    cancelled integer DEFAULT 0 NOT NULL,
    retried_runs integer DEFAULT 0 NOT NULL,
    steps integer DEFAULT 0 NOT NULL,
    published integer DEFAULT 0 NOT NULL,
    consumed integer DEFAULT 0 NOT NULL,
    retried integer DEFAULT 0 NOT NULL,
    dead_lettered integer DEFAULT 0 NOT NULL,
    calls integer DEFAULT 0 NOT NULL,
    calls_retried integer DEFAULT 0 NOT NULL,
    calls_failed integer DEFAULT 0 NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='2000');

ALTER TABLE ONLY sagascope.work_entry REPLICA IDENTITY FULL;
CREATE TABLE sagascope.worker (
    id text NOT NULL,
    project text NOT NULL,
    host text NOT NULL,
    pid integer NOT NULL,
    version text NOT NULL,
    machines json NOT NULL,
    backend_pid integer,
    backend_start timestamp with time zone,
    started_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    heartbeat_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    stopped_at timestamp with time zone,
    session_lost_at timestamp with time zone,
    progressed_at timestamp with time zone,
    missing_versions json DEFAULT '{}'::json NOT NULL,
    inputs json,
    inputs_at timestamp with time zone,
    seal_keys json,
    stalled_on text,
    release text,
    share text
)
WITH (autovacuum_vacuum_scale_factor='0.1', autovacuum_vacuum_threshold='500');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_default DEFAULT;
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270102 FOR VALUES FROM ('2027-01-02 00:00:00+00') TO ('2027-01-03 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270103 FOR VALUES FROM ('2027-01-03 00:00:00+00') TO ('2027-01-04 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270104 FOR VALUES FROM ('2027-01-04 00:00:00+00') TO ('2027-01-05 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270105 FOR VALUES FROM ('2027-01-05 00:00:00+00') TO ('2027-01-06 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270106 FOR VALUES FROM ('2027-01-06 00:00:00+00') TO ('2027-01-07 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270107 FOR VALUES FROM ('2027-01-07 00:00:00+00') TO ('2027-01-08 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270108 FOR VALUES FROM ('2027-01-08 00:00:00+00') TO ('2027-01-09 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270109 FOR VALUES FROM ('2027-01-09 00:00:00+00') TO ('2027-01-10 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_default DEFAULT;
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270102 FOR VALUES FROM ('2027-01-02 00:00:00+00') TO ('2027-01-03 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270103 FOR VALUES FROM ('2027-01-03 00:00:00+00') TO ('2027-01-04 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270104 FOR VALUES FROM ('2027-01-04 00:00:00+00') TO ('2027-01-05 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270105 FOR VALUES FROM ('2027-01-05 00:00:00+00') TO ('2027-01-06 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270106 FOR VALUES FROM ('2027-01-06 00:00:00+00') TO ('2027-01-07 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270107 FOR VALUES FROM ('2027-01-07 00:00:00+00') TO ('2027-01-08 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270108 FOR VALUES FROM ('2027-01-08 00:00:00+00') TO ('2027-01-09 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270109 FOR VALUES FROM ('2027-01-09 00:00:00+00') TO ('2027-01-10 00:00:00+00');
INSERT INTO sagascope._prisma_migrations VALUES ('ba546619-e1bd-4023-aed6-aa076f10bc7f', 'e0f0745d7a57457557d490549110e94739b0c76ed552b1f82a62a6c4f6cb0ec0', '2027-01-02 22:49:30.417796+00', '20261129220000_first_tables', NULL, NULL, '2027-01-02 22:49:29.713381+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7c9819f6-7b75-41e3-b9dc-8beac2d09f6a', '5ecd1c1c7ea54e25dd1d88d479dd91af7f8c8abebfba2ccf77a0ff9973d92705', '2027-01-02 22:49:30.461777+00', '20261130000000_checked_changes', NULL, NULL, '2027-01-02 22:49:30.433971+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('17c4de3f-18d2-400f-af65-4040dfd50714', '0cd8d7cfd7f2a1b29a8c83777b3bd9adb621f70fd144445b426b9152afe4bdec', '2027-01-02 22:49:30.490647+00', '20261130010000_operator_actions', NULL, NULL, '2027-01-02 22:49:30.473226+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7bf517b7-ad4b-4c6d-8995-4d662fe4320f', 'bc302d181ef99b2b1b8d72105646b6de977a631574df218670fd2ae30dd8f016', '2027-01-02 22:49:30.569295+00', '20261130020000_feeds', NULL, NULL, '2027-01-02 22:49:30.501009+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d3394854-2878-4cf5-8fdc-cfcde2b8cedc', '3c3978b54427f1ebb92e1e81a0052b5e18ca8c372bc0cc9fccc013176842397c', '2027-01-02 22:49:30.620538+00', '20261130030000_observers', NULL, NULL, '2027-01-02 22:49:30.585168+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('404c39d2-6c3c-40be-bd0f-38a1cfe7cb75', '7388c322cd6c5afca04362f5a1ebca5e19c63b8131e1724de22e2193068216d1', '2027-01-02 22:49:30.646591+00', '20261201000000_lost_sessions', NULL, NULL, '2027-01-02 22:49:30.636988+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('15dd81f8-168e-4e3c-b9be-cd6c0a145ac7', 'ce0973de962f9cb85dc61a0612aa615023e2af8132fe58fa3574d7e8c24ed403', '2027-01-02 22:49:30.713465+00', '20261201100000_outbox_table', NULL, NULL, '2027-01-02 22:49:30.656911+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1fc4d28d-3f70-4643-8640-f9b31b44f0e5', '996a7f49e3292697e9110fe4c99b3bc2daddc7ee7930256712d00b1d66bda9f3', '2027-01-02 22:49:30.743249+00', '20261201110000_scheduled_events', NULL, NULL, '2027-01-02 22:49:30.720955+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('08efa973-30e7-43ac-b930-dd5d2cc5779e', '596af120af7eb087bc848d7bae10bf73525a794a09e067ea94c4726cbbbc38ba', '2027-01-02 22:49:30.782544+00', '20261201110100_retention', NULL, NULL, '2027-01-02 22:49:30.756917+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7fb4550c-4465-4775-9299-16d107a0d271', 'd12b13aec0bde91581e368f236612108667b765b645bc31435a2755eec09fe8a', '2027-01-02 22:49:30.80706+00', '20261201110200_feed_suspects', NULL, NULL, '2027-01-02 22:49:30.796979+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('042517eb-7316-4840-8c4e-ee6f1ed076a2', '212339b615ceee1b7abd68afc02ef072883fe068589d468d82fa80149c011b43', '2027-01-02 22:49:30.909715+00', '20261201120000_replay_jobs', NULL, NULL, '2027-01-02 22:49:30.816942+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('fa05fc7f-a137-4f8e-b770-560691cec41b', 'c6c34693941581edaf4214f0a67f7fc26c9e07bdc389ae0586530913bd8639f9', '2027-01-02 22:49:30.959673+00', '20261201120100_letter_care', NULL, NULL, '2027-01-02 22:49:30.933095+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9c3a95c3-8b32-463f-b477-4057d931177b', '87a88434dc61af98bbf30ec3cba36a9824ad25c678b43c9a0eee40f4ab2898eb', '2027-01-02 22:49:31.009665+00', '20261201130000_asyncapi_documents', NULL, NULL, '2027-01-02 22:49:30.972944+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a9630c90-d167-41ee-8f58-cbbe2b758464', '4bebcabbc17fad1eda8866815bb540695e90dbea8d967fa3d112663f12feed4c', '2027-01-02 22:49:31.070259+00', '20261202000000_instance_lists', NULL, NULL, '2027-01-02 22:49:31.019349+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6b76e154-ce6d-410d-a69e-6b69a1f45054', 'fa679ad0e81369999439933f6b421bebe32dc166b31cad335ebb98eaaa93557d', '2027-01-02 22:49:31.152178+00', '20261202030000_letter_tallies', NULL, NULL, '2027-01-02 22:49:31.076296+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1e1e0717-11b2-4ee7-82bf-6642ae09caaf', 'd9a6ae39fb0f09b42e438dcd37ec54aced3bb7c6e1e35215b6d56118b69558e6', '2027-01-02 22:49:31.201428+00', '20261202030100_bulk_work', NULL, NULL, '2027-01-02 22:49:31.169119+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('497daa81-8308-45ee-ac79-67a77cab6ac2', '51b45c581426f9c408be4ce325fa1d044b366093ccf9eaee1c845eba954ed0d6', '2027-01-02 22:49:31.257712+00', '20261202040000_work_counts', NULL, NULL, '2027-01-02 22:49:31.212919+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e8ed04c0-3f7b-437a-a950-637a0b904650', '45220481b6ff2dd455db24f7b218f317a9b8850f79450f508e1449f0b0c291ba', '2027-01-02 22:49:31.365403+00', '20261202040100_alerts', NULL, NULL, '2027-01-02 22:49:31.272991+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('10f4225f-bd21-4712-bdd1-56cf146b1711', '5e5c1c44e469097f9f0bc385bbff2bed48a1a0e99c02ac0c84b4f176ed67adb2', '2027-01-02 22:49:31.445361+00', '20261202050000_access', NULL, NULL, '2027-01-02 22:49:31.384894+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5af10f44-0a68-4fe6-b619-b339646105d4', '8a532d002ea2956f530fa7a7a71a44f60b3af4ea20e62f84dd592b0d2cfb685e', '2027-01-02 22:49:31.480185+00', '20261202070000_outbox_vacuum', NULL, NULL, '2027-01-02 22:49:31.454614+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('55b96d0c-5c57-4add-ab36-e3035c01a918', 'df2bb7164f43e9c368009aa6b60698699a344b69d63e55e6d192adec6f96a7ca', '2027-01-02 22:49:31.525845+00', '20261202080000_pipe_samples', NULL, NULL, '2027-01-02 22:49:31.492932+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b72f492a-e029-4cae-9c52-c2d3618e143e', 'aece57ba37422e64a2de33cf07fe8a3828b7848d869e770ec94aeb6d62e4a81f', '2027-01-02 22:49:31.552679+00', '20261202081500_letters_by_project', NULL, NULL, '2027-01-02 22:49:31.536954+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7b4d9166-1422-4cf9-b25a-2315222c781d', '50fc821c393698e5ebf7ee310e75fa2eeebd8e7e5d0f90e40153a7aca0a349de', '2027-01-02 22:49:31.589388+00', '20261202081600_deliveries_by_event', NULL, NULL, '2027-01-02 22:49:31.568856+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5efab4b8-f21d-4afd-9009-efe47a749c8f', 'af0642d75fd503cfa24b7d6ea293da48da5bee736f2a3ad7b081259200666f3a', '2027-01-02 22:49:31.615295+00', '20261202082000_pipe_hours', NULL, NULL, '2027-01-02 22:49:31.600917+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('39a14bbd-c501-41dc-9db7-b81194d07134', 'ed72b9e115d3352906d367dbfc8beb2134b8315a9237afdb9292893fe9eecf10', '2027-01-02 22:49:31.659853+00', '20261202083000_letter_tally_topics', NULL, NULL, '2027-01-02 22:49:31.626644+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c2f688a2-2e4a-4ecf-a39e-b58fbfc71deb', '7b4e1d46987015972fc92024db253be59f5ffc5571c3e870b750106146d4aebc', '2027-01-02 22:49:31.693241+00', '20261202090000_redaction_rules', NULL, NULL, '2027-01-02 22:49:31.670163+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e942d50e-2444-4868-aecc-ead9dd66f808', '82ddb3f895eb47844d4a726d0d3a20701eeb6451806e619ffbea9b5dab48f8d7', '2027-01-02 22:49:31.717106+00', '20261203000000_operations_retention', NULL, NULL, '2027-01-02 22:49:31.700816+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ae70020f-a924-475e-9f8b-8609f4b6bf59', '6f151a71453c79b26c6c7571f34bfab1877f377277b902ef9b2b7c995ced3384', '2027-01-02 22:49:31.740678+00', '20261203100000_calls_alone', NULL, NULL, '2027-01-02 22:49:31.724881+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('14008ea9-a117-4f46-8e2a-14e60ff25dab', 'cf0ba9c2f9169d9efcea45a01dedcc2279870ebd24e9988fa9d5a6fbce4dce20', '2027-01-02 22:49:31.765094+00', '20261203110000_outbox_timers', NULL, NULL, '2027-01-02 22:49:31.748869+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('df501c9f-38a8-4899-a6a2-5607575a3ff4', '8466661bb4b2626a106805446e878a3f1bd96701d30bf0dceb132e5b61a95a47', '2027-01-02 22:49:31.798463+00', '20261203120000_time_budgets', NULL, NULL, '2027-01-02 22:49:31.784943+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d9710d81-eab0-4eaa-a0b6-8beb1e8a100d', '6ae63e1c519a5f23df27bd763b9ada9b4428f1d2510535c8e0821d9e5ec5d826', '2027-01-02 22:49:31.817913+00', '20261203120100_timer_traces', NULL, NULL, '2027-01-02 22:49:31.804854+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c4b2289f-bd70-4fbf-8ae8-47738dcdae77', 'ef79f455062325baae4074462ad423206ed22d5a92603f2889323043a9db84c1', '2027-01-02 22:49:31.844734+00', '20261203140000_proved_addresses', NULL, NULL, '2027-01-02 22:49:31.828799+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7c065f74-06a7-4b0f-887a-ff40090f2d23', '676eec13cc30d96968e404bb7c1ec1c845350c5bc00a5cb38f07544e4292b172', '2027-01-02 22:49:31.861202+00', '20261203150000_machine_topics', NULL, NULL, '2027-01-02 22:49:31.852854+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1832eaa9-5fd6-40db-864a-9bda0b4458bd', '053c513d9e0ecfc66c55a8a18ef32f21e2ef61992588fbd9f6ef4f14a9d78505', '2027-01-02 22:49:31.927849+00', '20261205100000_steps_in_place', NULL, NULL, '2027-01-02 22:49:31.871272+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('47e8bc64-5a3c-4bf2-bfb2-fd1dbf7a180f', '48c9cc6fda3df47e348b07dd01b4424fcfc7398a5f47e29636305161eac5259d', '2027-01-02 22:49:31.969092+00', '20261205100100_subject_endings', NULL, NULL, '2027-01-02 22:49:31.954853+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5c5f4f0f-fc92-448d-8a21-b828cb110929', '0e3f94be8e26561884cfe32e2a9968b1af6ed83dd10b31126ad029f871eaca5b', '2027-01-02 22:49:31.990222+00', '20261224230000_plain_claims', NULL, NULL, '2027-01-02 22:49:31.977382+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('18fca61d-c95f-4523-8639-b1e126a4e134', '465b7d1c4fee003d3554f487c6f726d94c94f7f8dee410faecc3e1f4cf719de7', '2027-01-02 22:49:32.012904+00', '20261225010000_selection_exclusions', NULL, NULL, '2027-01-02 22:49:31.998589+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('180cb2fb-5ab7-47d8-820b-7d656e53fd99', '0c22e65f430577bf74c85a66a2c32edb5ba1a4f17464ddc3e42fbca334c3cd2c', '2027-01-02 22:49:32.047736+00', '20261225020000_project_revisions', NULL, NULL, '2027-01-02 22:49:32.021853+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('bb66dbc8-ebd5-441c-8c8b-37efd7448788', 'dff941939ef7fa6ba7dd7a54f46f16940ea5d3e4cb5fe12997cb2d57ba6e262e', '2027-01-02 22:49:32.072476+00', '20261225100000_replica_identity', NULL, NULL, '2027-01-02 22:49:32.057053+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b5a5abde-ded0-4cd5-85c7-06f48dc431b9', '7ef3253f2258bca0a06fbad26000a2c565dd6b0a62e6ff9812bc8b268b52f791', '2027-01-02 22:49:32.099034+00', '20261225100100_deliveries_by_subject', NULL, NULL, '2027-01-02 22:49:32.081209+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('da61423c-8d9c-44c5-b175-c9352b5affe6', '5a864b6bec643049d78fb044711b97be7bad1c7df5aba6af902127d1bee0a01c', '2027-01-02 22:49:32.122465+00', '20261225100200_worker_progress', NULL, NULL, '2027-01-02 22:49:32.10769+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2fea5cc9-d058-41fd-a361-8f0c9faf2836', 'd0806bc5780e44cefdf445c81e38b4652dd3c6fef0a236e6e2184f3d854c2110', '2027-01-02 22:49:32.145744+00', '20261225200000_intake_letters', NULL, NULL, '2027-01-02 22:49:32.131141+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c84b962d-acc3-4fa4-859b-5d0e3ebe2478', '29bc9a923bfaccc30d4b2b547149980ce2963bc6ed29a74742130112347cd55b', '2027-01-02 22:49:32.169524+00', '20261225230000_instance_keys', NULL, NULL, '2027-01-02 22:49:32.154189+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e726ba47-2ba2-484e-8e45-860c0e464fa0', '376e9123f7c1bfb2b13534a84895d28017666320c2ffe86f09b5f336f8318b70', '2027-01-02 22:49:32.196685+00', '20261226000000_service_limits', NULL, NULL, '2027-01-02 22:49:32.178495+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a5a1835d-8441-4dbb-9c12-4b39661cb0df', '530d6e9658bd9036b396ca063c87512533bff63a4d8f00ab88b657f823501467', '2027-01-02 22:49:32.220846+00', '20261226000100_missing_versions', NULL, NULL, '2027-01-02 22:49:32.205851+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('af523b84-0f63-4939-9945-721a29478a82', '85cf9a4ece320970a6e95dd666f550790443bd05bffc0d3984594260f5729055', '2027-01-02 22:49:32.264079+00', '20261226010000_search', NULL, NULL, '2027-01-02 22:49:32.22982+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('897eb4fa-48c2-4208-9cc6-3dac6fc28ddf', 'a5407e4f4dad4511ab3559aaf373f386bc08042fedc8bba92ada97d6515425f3', '2027-01-02 22:49:32.292205+00', '20261226010100_instance_jobs', NULL, NULL, '2027-01-02 22:49:32.274042+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('26425398-2fe3-4a84-828d-8c18b5d398da', '21467fd03e80a7065ea1b13ee5d29cab6dd7a3e5fdabe95d16dedd51f3ff1eeb', '2027-01-02 22:49:32.316897+00', '20261226030000_dead_letter_sources', NULL, NULL, '2027-01-02 22:49:32.301277+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('3bcde6fa-e161-43dd-a301-432d0159dcc5', '4d62ad1206fcc97b94a475fdeaf0602cce7a5edb62218c89b8a79071e470b24c', '2027-01-02 22:49:32.345723+00', '20261226050000_history_patches', NULL, NULL, '2027-01-02 22:49:32.325996+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('528f1191-aa56-41cc-8600-b7e98021ade6', '60b1bcd18af756fd19baa1ca2ec6aba01ee5f1f9ec7225a54f62dbcf231e5cb0', '2027-01-02 22:49:32.372879+00', '20261226060000_letter_source_names', NULL, NULL, '2027-01-02 22:49:32.355171+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5d0a12a2-2fc2-47dc-b193-f15eca23d2f9', '3d5471bc054ec9fa647cc5529679c6042fb69764416c8368b0b0ccee7c3cb413', '2027-01-02 22:49:32.398306+00', '20261226080000_scheduled_deliveries', NULL, NULL, '2027-01-02 22:49:32.38208+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ada420a5-f8f3-406e-ae53-8aee44612c11', '8a59d4fdfecec71fa4a50023eda409a35824839f8367ac17bc85d10ed9511bbf', '2027-01-02 22:49:32.42365+00', '20261226090000_bulk_compensate', NULL, NULL, '2027-01-02 22:49:32.407424+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9f798500-9176-43f1-9570-67cde446013b', '12ff773636ac20cf9e7fb93d68ca4148ecae3829281f1ded3506ace7691cc3b5', '2027-01-02 22:49:32.454807+00', '20261226095000_input_status', NULL, NULL, '2027-01-02 22:49:32.432799+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9713d850-4b5d-4754-a0cd-569aafda0e71', 'dd5ca803e8669a10768c2b1a49d0ddcc9f0ec79172fadb4efea2df50224c1a36', '2027-01-02 22:49:32.482961+00', '20261226100000_message_keys', NULL, NULL, '2027-01-02 22:49:32.464165+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e9b5f892-11c6-49e0-b376-b14f3e5d14b6', '4800e2a5c14b372d8a78430f752af84252e947aa70ae218617a918c5c90ea316', '2027-01-02 22:49:32.507244+00', '20261226110000_seal_key_checks', NULL, NULL, '2027-01-02 22:49:32.491975+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9660a9a4-a404-453d-a6bd-c4a8d656dfb9', '77730cbf477364ba320b76a9515e2d52e853320f8ecb1d13ad29cb07e618ad03', '2027-01-02 22:49:32.549305+00', '20261226110100_sent_replays', NULL, NULL, '2027-01-02 22:49:32.516572+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1cb03fe0-9742-4827-b96d-0b0bc68a5824', 'da66e295abd70314a47e4fea06f43deaccaaace14dd30a880517b81cd5eb83fc', '2027-01-02 22:49:32.594074+00', '20261226120000_erasable_audit', NULL, NULL, '2027-01-02 22:49:32.573374+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('355eb2cc-ad92-4443-b867-c0bf7cebf3c4', '45fa9f2fa8c6d1864fc1851d18aa42b1d746a0899fdd12336982f3d16134dd14', '2027-01-02 22:49:32.632085+00', '20261226120100_erasure', NULL, NULL, '2027-01-02 22:49:32.603351+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('442e2157-8059-48b0-a859-15ed0c5101b5', '2e277d110f395c443d5f800f4adb84afa62cfa66d86ce003c7b78e8a38d5cb5b', '2027-01-02 22:49:32.664882+00', '20261226130000_sign_in_controls', NULL, NULL, '2027-01-02 22:49:32.64315+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b9be2468-f5ac-4bb7-82d2-456bc6e68bc4', '83691668e1179233783b76075dd6f821d90e8532911698fd60ecbd3981bd3ad0', '2027-01-02 22:49:32.696998+00', '20261226140000_token_ancestry', NULL, NULL, '2027-01-02 22:49:32.674433+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('95e720f3-8524-43c0-9d25-994d276c7664', '88f87b27fd23c6a76cb975b34fdcdd7050faa0b280e8c5a120e1ca7944f0dbfe', '2027-01-02 22:49:32.727581+00', '20261226140100_step_cause', NULL, NULL, '2027-01-02 22:49:32.708077+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('350dda1f-3e2b-40d8-923f-61bc22b4ee25', '77ef47a20ef262ebd1e5e85d2775176702652448505f9490c2be14a54dabf5fa', '2027-01-02 22:49:32.752859+00', '20261226140200_token_limits', NULL, NULL, '2027-01-02 22:49:32.738052+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d3290de9-3917-4865-baff-b0b00c380a39', 'd87d24ffcb77de812b1ce62ce0482d3b0c732d706f8b45c26bd5318caa1200b4', '2027-01-02 22:49:32.783123+00', '20261226150000_approval', NULL, NULL, '2027-01-02 22:49:32.762318+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a6be3f0c-f093-4cbc-95b6-a4b7045db0f3', '996161f593ba8f10675069b6fd68b15d9baf7e6c80cda3eeac2387f67879fb68', '2027-01-02 22:49:32.81456+00', '20261226160000_version_code', NULL, NULL, '2027-01-02 22:49:32.793405+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('dedbd67f-e953-48a9-b724-80d66c7336e9', '98f8b9533573a818262390dc1412de3173018cdb9e994da7129e25521910c79d', '2027-01-02 22:49:32.844591+00', '20261226180000_saved_previews', NULL, NULL, '2027-01-02 22:49:32.829033+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0609062e-311f-4939-9e31-d7ca470624e4', 'f22cb7d9d7ea1ceb4c8f6942c3e5cfdce05b68e1a3f2ecf802f14170b4896cd4', '2027-01-02 22:49:32.869962+00', '20261226210000_step_time', NULL, NULL, '2027-01-02 22:49:32.853468+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8883c87e-efa2-44ed-8d02-54bc833d972a', '49833ac3cf218b70b2fcac38dd1bab1166ebab739b020e338bf8635c9f94f5d9', '2027-01-02 22:49:32.896208+00', '20261226220000_item_groups', NULL, NULL, '2027-01-02 22:49:32.879692+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('85d138bd-c2dd-4bcf-982b-455370d3867c', 'c2cce03aaa5b8b2d1db7fe1fcd188c9c7e6225f976f96ba5e4053f4cd5a6f00d', '2027-01-02 22:49:32.953929+00', '20261226230000_call_limits', NULL, NULL, '2027-01-02 22:49:32.907989+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4b4206fe-3501-4047-b916-25e42cc231db', '8cc10f0f72218ee99525a98da1cdf84e19c20844c87b09ff5eb923c0565eebf5', '2027-01-02 22:49:32.984133+00', '20261227000000_recurring_schedules', NULL, NULL, '2027-01-02 22:49:32.965345+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('46aa6207-1fcb-4790-b59f-9d57d122a30c', 'dd3fc2c05866928ab289411c0a1e1806119b19cf72ecc502291c7adec995d987', '2027-01-02 22:49:33.038264+00', '20261227020100_saga_failures', NULL, NULL, '2027-01-02 22:49:32.994219+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('774791c4-60b8-42f5-ad15-7024dfbf2506', '5a60287b080f2bd5b6810abb5a7bc2d9191012e5748fc45a88641de2860a3353', '2027-01-02 22:49:33.089843+00', '20261227040000_machine_starts', NULL, NULL, '2027-01-02 22:49:33.058985+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('80760b3e-6f87-4a69-bb12-af7e85774894', '71f10d3a05e0da87f886e00df6798941b397a0417c68eca4f66628df5aeb6d94', '2027-01-02 22:49:33.137247+00', '20261227050000_instance_resumed_at', NULL, NULL, '2027-01-02 22:49:33.108957+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('de6d85db-9777-4d18-810c-190b9a30626a', '08bf5fdf97a1c09183cc049e29130ecf6e05e1def2c0d03f7f5c4ec269d816a7', '2027-01-02 22:49:33.187434+00', '20261228000000_stalled_workers', NULL, NULL, '2027-01-02 22:49:33.157001+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a32e7c6c-3be4-4215-9f04-01ed2ff64a7c', 'bb7a14c7dbccaff578424bc6d68a3bb540cb469dde8708c02fde431de208b45c', '2027-01-02 22:49:33.247546+00', '20261228040000_retries', NULL, NULL, '2027-01-02 22:49:33.205026+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8433f4a8-ada2-4156-8e6f-e1fbece1f283', '2b883805d70d97f481bc810fa164075cc2024a6da76bee8f92d3ee5fde6121cc', '2027-01-02 22:49:33.288618+00', '20261229010000_skipped_runs', NULL, NULL, '2027-01-02 22:49:33.269747+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ac8a9364-988b-43be-8260-1b6b174a03fd', '021aabc8e34fcc5d663a26deaf00bb245753a1f950c324a8288cf316b3efaab9', '2027-01-02 22:49:33.3631+00', '20261230000000_lz4', NULL, NULL, '2027-01-02 22:49:33.301328+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c71fb03e-2081-46bc-bb34-2c16013bdab6', '19cffad80812be72aa5c265c15865aa8ed40b1477152d647f46dc73e8c950a57', '2027-01-02 22:49:33.42569+00', '20261230010000_retrying_calls', NULL, NULL, '2027-01-02 22:49:33.387552+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('3911a6db-8b65-4cb3-a1be-6a4a7eb1a01d', '81fb8c0449c0091dbc6a7d3837b2464be7a2e63687416fd4338a2ea7fc4228a3', '2027-01-02 22:49:33.485881+00', '20261230020000_key_lookups', NULL, NULL, '2027-01-02 22:49:33.449708+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0138db83-d95d-4b0d-8416-0c417703b9b4', '843f0dcfa74d2d5b2c09df1df91d4dea470de86e3029dc79c7486728c80cd1cc', '2027-01-02 22:49:33.532864+00', '20261230030000_oldest_release', NULL, NULL, '2027-01-02 22:49:33.500643+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('bf570ac1-ad80-41db-af59-463dbb370de8', '9d872669f49feb3a247de17bdefc004777325cc222d066cc499f4efe770feabb', '2027-01-02 22:49:33.602416+00', '20261230040000_shares', NULL, NULL, '2027-01-02 22:49:33.548361+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('84a614c9-7f8e-4d74-9002-29b341ce1ee6', 'f65306735dab1b3b89a3a088c62d67d5292a087a92d19c4f15758dbaef70b6c9', '2027-01-02 22:49:33.659237+00', '20261230050000_misread_commands', NULL, NULL, '2027-01-02 22:49:33.625546+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a5f298a8-ea1b-43a2-966c-2a401cf14c43', 'dd9e0bff0db70a7cfa125c9cafb30dda32543e03c5f683beeb4e55b963ae89f7', '2027-01-02 22:49:33.710944+00', '20261231000000_key_history', NULL, NULL, '2027-01-02 22:49:33.676394+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('bf579b77-3ef8-4070-b0ff-4302426b8277', '9e9655091ab9104b76d5c0b739d6915d1efd355996833aa464c4efd291acc8f3', '2027-01-02 22:49:33.77245+00', '20261231010000_pending_calls', NULL, NULL, '2027-01-02 22:49:33.733046+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('317dbf76-5bde-4ec2-9a11-7b1d5dc5e2f8', 'c7c2a74f8982e6fc134fe205cb92efe8691a010f1443eaf82903ed9a2b68cd4c', '2027-01-02 22:49:33.8384+00', '20261231020000_result_references', NULL, NULL, '2027-01-02 22:49:33.794168+00', 1);





INSERT INTO sagascope.alert_watch VALUES (true, 'vm:15928:def9800a', '2027-01-02 22:50:14.707484+00', '2027-01-02 22:49:59.707485+00');


INSERT INTO sagascope.audit VALUES (1, '2027-01-02 22:49:43.589131+00', 'cli:root', 'resolve', 'dead letter 01a2d898-298b-7dbb-92b6-1fdecd5960a2', '[erasable]', 'requested', '{"commandId":"01a2d898-359b-79c7-9e21-45158567dc65","force":false,"$erasable":"734fa7e3ee52652e0c9b3cb94cc5e50cbaf971eb051547a3201f4c745cbee041"}', '0000000000000000000000000000000000000000000000000000000000000000', '7877738d174d192f785f0ebbc99e47de29a9d79cf343713f1725259a0c3d251d');
INSERT INTO sagascope.audit VALUES (2, '2027-01-02 22:49:43.687658+00', 'cli:root', 'resolve', 'dead letter 01a2d898-298b-7dbb-92b6-1fdecd5960a2', '[erasable]', 'resolved', '{"commandId":"01a2d898-359b-79c7-9e21-45158567dc65","$erasable":"2d3e73d903aa0c370170e8af06124ed154cba8d29d7d5f1d4384934c1284b8b0"}', '7877738d174d192f785f0ebbc99e47de29a9d79cf343713f1725259a0c3d251d', 'e1a537b64dd5894d9354a2153d914e064590de805d376cd9d2fe4506b018a1bf');
INSERT INTO sagascope.audit_value VALUES (1, '1b6b8ac1c4533b2868ae1515e34c1780', 'dead letter 01a2d898-298b-7dbb-92b6-1fdecd5960a2', 'the bank has no such charge', '{"commandId":"01a2d898-359b-79c7-9e21-45158567dc65","force":false}', NULL);
INSERT INTO sagascope.audit_value VALUES (2, '439939cc37bc6ddbe28d92a62811efc6', 'dead letter 01a2d898-298b-7dbb-92b6-1fdecd5960a2', 'the bank has no such charge', '{"commandId":"01a2d898-359b-79c7-9e21-45158567dc65","subject":"late","envelopeId":"01a2d898-1539-7510-9c6e-a4891a9a2721","answer":"no-effect"}', NULL);

INSERT INTO sagascope.dead_letter VALUES ('01a2d898-298b-7dbb-92b6-1fdecd5960a2', 'shop', 'hasty', 'call:hasty/late/charge/2', 'effect', 'unknown_outcome', 'hasty', 'late', 2, '0.0.0', 'sha256:c584453ad8f5d4751a1bb50b9a53597ed13ecc3b3072b9c9990a6145934717c6', 4, '{compensating.reserve}', NULL, 'invoke.charge', '01a2d898-1539-7510-9c6e-a4891a9a2721', 'hasty/late', NULL, 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: service ''charge'' did not answer within 5000 ms","at":"2027-01-02T22:49:40.491Z","attempt":1,"source":"charge"}]', '10e4068cba8d9652ceb81fff63829e63.9d299bd7', 'UnknownOutcome: step ''charge'' may have taken effect and was not compensated: service ''charge'' did not answer within 5000 ms', NULL, '[]', '{"status":"active","value":{"compensating":"reserve"},"context":{"results":{"reserve":"c92fihaYMheKhlZXOsLHa9qf3HkLWGxATyUe1T1dflK0D3QnjhtnyKcFaLfKc+X2IxUHVbiS9lADjG5LF8lL7w==NYl6ana+krEhhsTP7TrR5VVrD+dPccxyJLKf7QMfvdCpJvRraEIX2XczLfqcGodol28p5rrKM/Scuu605mxrJw==agdQS0SvbSdWrH5FjE4jw4nIYiaW+x/vbMz41LEEwVICzU/9lEe8b/XC6Ux9+r4YdKIAv44WElpjb3GoVjQC0g==KQTmMbMvWhoDwUe1y+Qwc8D5teIYS71LGv8DmQGVRY76Lqv+5YiZbNoDXsa0W9e0IHFuXzh1+SNZs8TZgYl4rQ==QU/7VDOY4NmMgdKsxPqiBo/l3dumbMC9zihgh6hb0KDs6IGQ1M3zvAT9Nk5NN8MEH8jkh0njWc0TnSx55oGX9w==AImFj697Pz01hp/p55pGnCq5tjtBUF4lEoee2MP5OSomnIDf61/RAUL6Ny12dyqpjTkFu8T26zBMys2etc4FQg==0EPcq3RHsSvjZZp9TrwXSn48yq4kfQv2hKHnNVvQzp7uZLmMob5e0uNxPtpIp3m5Kye/jV6o7UOU4F8cG/tsHA==hHyPkPuiBqNPurVpR2r7c8GFWVYrl4NgYqoTXMJJDESoF/xOGK5+ER9C42KlfCN680fl0zAd2FoBMwgudtxAQg==Q5J+sWVJaeT/70AEF/74nWT6LfM1v/SuVODueXCG2iBLHYLa0rRxykQ6s4grXnTsSNVdZLMowvWCJk8jme9qbA==eohIkh/kwdAqdClEOpRCnGvCqVoNYMKw+C60ZluZpfBpDCY60Bm3MkXKMte0BFvD601yGrIKG5baCIgx9dQZsg==B0d8kYKKGVUVeBDPL5IZLli6kLmxX2NZbEhacPm9cu4J2QRiakQwbeg7BG5pOpRHq3vI/NRCpq3Xvpa9cxD/tQ==+WEctz42Uz54bq8kBRaJKamG+wiCi0ZUGdv5S5wZi3WpVr6iRu2b305hGpAkV6+hZBG58OtW3hAfYj5VBIQosA==0kuAZK2GrAaMJgIYELfgkREb7brRBujnQJ26c6g90mjFLnPES1JO7LT2q8+aKsqVdN4OupAmYxl2dr9Htrlmrw==fAOf8f84YCH7nGfJylGO9QxlQTmAnR1mlWGH/oGpQE4xsXU6rU7lOBxYvFcN5C0WaERdlf0us594ixunyelltQ==flJiHwPEDz3/qnV6Th8E1V2bMzQ4WS/ISP4S/rNXh6qTTiCcZJWp0K545yq4/mwtnApRqSHmB/VGyfOHxvT+Bg==AtNm3gf4uvZ6nPigpR32oHfRMzUDqDL8seKFOr0zH4vmLzA4vh3eEpoh+uKA+xHrWc8aS5LJp1v1fr1pslD43w==0gxk9+sPsZNK7Ov3W2JVd31iFe6CJbWve7i2wvjQ9VRxfMcfn2h+ciCEbbtCtXTfqWzkXGqXpZTG4mUK0+An+g==o1fUvq1OkBaQ41H8H1hva//2Ehsj0zKmp/F9rVid1eSX60zzxuvHb8gGfDWa16AsN7uKRI3M0veHWuqUW1oQHQ==tyYLzoLuCezkXUBIFMwrn0QplCDC5nvTr1eIjBu4rHtqfjQY6aZ5gvWbqhOBjfgTrLZq+s6x60aOL17VKaYnRw==NrZhiGHzBLVVt63+6jWVfcElOqISUaSJ86q7wWHI3dzvl8AYWP3+TiICLQZeG3d1oOo7RIbK4I0K0aNaW6umhQ==NfYO7wQArqih2OZhsBzZXob8a3xArzdoJNQGe2YlcvN1bR+eAgRYpWcr4BVEPeJdrw6sNdwVWw+qPhVq5WYGpQ==+KjxGnOBIJJpywzBb4OULMJnFygS+9IUi/KTKaMHZsnhErBYlvHOcmCp1HufrxoXAZLU2p/mAQeFaUMNGLkiTA==m4R+CnUWG1G2ZJC87DCsDAd8jxJVL8owdBvkaaWi1u4ZAkS96WkduimdsXt9MOMJ4IheGUyUWTMYRepleBomPw==1kt5zT8TqavlvxrV3ufkwxEfWVWS0tsD+8Q2yOy6MxlV5G7ZWfpluttHnxfSAusKZEHfsv1JmxjqHz2uCBSljA==mvFWR4UgYBF2rGuYCdl2k7DMlV3kne7B8D8TZwI5T2f3Q4rjGKcrwdkL7OaeHK8VOb/Pp/vuDFs89xBBuZI0Sw==hWOg4zAnGP+Pt6LBSto12BkiQVNscGdStaCNT96R/k1QEIBAYOrRmdFjCY9K0J0zHsNxsvNyG9yvpsaQhwclAw==iboPiCRnyWrotnhPHMZdmoy53M4R61AC5+sewDQ8dq6BZlR0K9bM4i2On66NOX8idrNdJ86DCFPRUOPYufyh6Q==/83vTvcuB1ctaysdqLE9Jad1nO7ySNz13XeAsyBtqAHyLQOfAvsHF8b133ZTWjE7XBw30Rf3YgctvM8gUCqz3g==HUJkpIUgLWeA/95yD8jQ7q8RxhI5fF8EJywL6L4uLzgv6Fpd01711rrPnSK0UeY12nyuGOb3D2eLqybEUJxVbA==nYFMvOSeP1oVe6iCNWF62fbE7ARbQ0hP8idYUB1Cqh/OlacT8lcyLrVEcV2KrE+8I4qVdB1fTdSaJTGFlHg0oQ==nT4ZlScOeo8ioA1AnNDHRw4vzO+ZuCuLZYIm2iWY6yFghTU7n5XhcmyVG+4CfZM84wLa2xAHKF4u0o3yIQuGWA==xAXyNFfa34HwvBAzS8Mbw+D00loybKAoI/D/H9KoYRYFzbE+53ipGL5a6p1rsAl4JIpnPGxAPLRRizQi0oiyhA==Kh6pd6ibEvVNzMa5HAxBDUboMZhEjR74BKwhRPpN8qNct9RaEVXee0I9IXngPo/HBYCvOE3nRfNwfj4qq/qDgw==yG3LdN46Xduh8hUTgXL11WfMr51Zl7cu6fH9ymzS54Zb+YYKy2Uc6Uzdzt4qWyw+XurCTEDsigf7UCZhlRANDQ==jtuz/PtBkxtT6/rGKhv1gyx/DlkIf3x+iM6oNZ+RVf7Y5N/0LF/OYW3fl7yr0qig2AgbLwch/KurNnNaA61yQA=="},"compensated":[],"error":{"step":"charge","reason":"error","type":"CallTimeoutError","message":"service ''charge'' did not answer within 5000 ms","code":"CALL_TIMEOUT"},"input":{},"attempt_charge":1},"children":{"compensate_reserve":{"src":"compensate_reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}', NULL, NULL, '2027-01-02 22:49:40.573197+00', '2027-01-02 22:49:40.573197+00', 1, '2027-01-02 22:49:43.684221+00', 'resolved as no effect', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2d898-298b-7dbb-92b6-1fdecd5960a2', 1, '2027-01-02 22:49:40.575751+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: service ''charge'' did not answer within 5000 ms","at":"2027-01-02T22:49:40.491Z","attempt":1,"source":"charge"}]');

INSERT INTO sagascope.delivery_claim VALUES ('vm:15928:def9800a', 'shop', '{10}', false, '2027-01-02 22:49:57.822635+00');
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (1, 'shop', 28, 'hasty', 'late', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'hasty/late/reserve/1', '01a2d898-1539-7510-9c6e-a4891a9a2721', 0, 'done', 1, '2027-01-02 22:49:35.374306+00', NULL, 1, NULL, '2027-01-02 22:49:35.374306+00', '2027-01-02 22:49:35.374255+00', '2027-01-02 22:49:35.40052+00', '"c92fihaYMheKhlZXOsLHa9qf3HkLWGxATyUe1T1dflK0D3QnjhtnyKcFaLfKc+X2IxUHVbiS9lADjG5LF8lL7w==NYl6ana+krEhhsTP7TrR5VVrD+dPccxyJLKf7QMfvdCpJvRraEIX2XczLfqcGodol28p5rrKM/Scuu605mxrJw==agdQS0SvbSdWrH5FjE4jw4nIYiaW+x/vbMz41LEEwVICzU/9lEe8b/XC6Ux9+r4YdKIAv44WElpjb3GoVjQC0g==KQTmMbMvWhoDwUe1y+Qwc8D5teIYS71LGv8DmQGVRY76Lqv+5YiZbNoDXsa0W9e0IHFuXzh1+SNZs8TZgYl4rQ==QU/7VDOY4NmMgdKsxPqiBo/l3dumbMC9zihgh6hb0KDs6IGQ1M3zvAT9Nk5NN8MEH8jkh0njWc0TnSx55oGX9w==AImFj697Pz01hp/p55pGnCq5tjtBUF4lEoee2MP5OSomnIDf61/RAUL6Ny12dyqpjTkFu8T26zBMys2etc4FQg==0EPcq3RHsSvjZZp9TrwXSn48yq4kfQv2hKHnNVvQzp7uZLmMob5e0uNxPtpIp3m5Kye/jV6o7UOU4F8cG/tsHA==hHyPkPuiBqNPurVpR2r7c8GFWVYrl4NgYqoTXMJJDESoF/xOGK5+ER9C42KlfCN680fl0zAd2FoBMwgudtxAQg==Q5J+sWVJaeT/70AEF/74nWT6LfM1v/SuVODueXCG2iBLHYLa0rRxykQ6s4grXnTsSNVdZLMowvWCJk8jme9qbA==eohIkh/kwdAqdClEOpRCnGvCqVoNYMKw+C60ZluZpfBpDCY60Bm3MkXKMte0BFvD601yGrIKG5baCIgx9dQZsg==B0d8kYKKGVUVeBDPL5IZLli6kLmxX2NZbEhacPm9cu4J2QRiakQwbeg7BG5pOpRHq3vI/NRCpq3Xvpa9cxD/tQ==+WEctz42Uz54bq8kBRaJKamG+wiCi0ZUGdv5S5wZi3WpVr6iRu2b305hGpAkV6+hZBG58OtW3hAfYj5VBIQosA==0kuAZK2GrAaMJgIYELfgkREb7brRBujnQJ26c6g90mjFLnPES1JO7LT2q8+aKsqVdN4OupAmYxl2dr9Htrlmrw==fAOf8f84YCH7nGfJylGO9QxlQTmAnR1mlWGH/oGpQE4xsXU6rU7lOBxYvFcN5C0WaERdlf0us594ixunyelltQ==flJiHwPEDz3/qnV6Th8E1V2bMzQ4WS/ISP4S/rNXh6qTTiCcZJWp0K545yq4/mwtnApRqSHmB/VGyfOHxvT+Bg==AtNm3gf4uvZ6nPigpR32oHfRMzUDqDL8seKFOr0zH4vmLzA4vh3eEpoh+uKA+xHrWc8aS5LJp1v1fr1pslD43w==0gxk9+sPsZNK7Ov3W2JVd31iFe6CJbWve7i2wvjQ9VRxfMcfn2h+ciCEbbtCtXTfqWzkXGqXpZTG4mUK0+An+g==o1fUvq1OkBaQ41H8H1hva//2Ehsj0zKmp/F9rVid1eSX60zzxuvHb8gGfDWa16AsN7uKRI3M0veHWuqUW1oQHQ==tyYLzoLuCezkXUBIFMwrn0QplCDC5nvTr1eIjBu4rHtqfjQY6aZ5gvWbqhOBjfgTrLZq+s6x60aOL17VKaYnRw==NrZhiGHzBLVVt63+6jWVfcElOqISUaSJ86q7wWHI3dzvl8AYWP3+TiICLQZeG3d1oOo7RIbK4I0K0aNaW6umhQ==NfYO7wQArqih2OZhsBzZXob8a3xArzdoJNQGe2YlcvN1bR+eAgRYpWcr4BVEPeJdrw6sNdwVWw+qPhVq5WYGpQ==+KjxGnOBIJJpywzBb4OULMJnFygS+9IUi/KTKaMHZsnhErBYlvHOcmCp1HufrxoXAZLU2p/mAQeFaUMNGLkiTA==m4R+CnUWG1G2ZJC87DCsDAd8jxJVL8owdBvkaaWi1u4ZAkS96WkduimdsXt9MOMJ4IheGUyUWTMYRepleBomPw==1kt5zT8TqavlvxrV3ufkwxEfWVWS0tsD+8Q2yOy6MxlV5G7ZWfpluttHnxfSAusKZEHfsv1JmxjqHz2uCBSljA==mvFWR4UgYBF2rGuYCdl2k7DMlV3kne7B8D8TZwI5T2f3Q4rjGKcrwdkL7OaeHK8VOb/Pp/vuDFs89xBBuZI0Sw==hWOg4zAnGP+Pt6LBSto12BkiQVNscGdStaCNT96R/k1QEIBAYOrRmdFjCY9K0J0zHsNxsvNyG9yvpsaQhwclAw==iboPiCRnyWrotnhPHMZdmoy53M4R61AC5+sewDQ8dq6BZlR0K9bM4i2On66NOX8idrNdJ86DCFPRUOPYufyh6Q==/83vTvcuB1ctaysdqLE9Jad1nO7ySNz13XeAsyBtqAHyLQOfAvsHF8b133ZTWjE7XBw30Rf3YgctvM8gUCqz3g==HUJkpIUgLWeA/95yD8jQ7q8RxhI5fF8EJywL6L4uLzgv6Fpd01711rrPnSK0UeY12nyuGOb3D2eLqybEUJxVbA==nYFMvOSeP1oVe6iCNWF62fbE7ARbQ0hP8idYUB1Cqh/OlacT8lcyLrVEcV2KrE+8I4qVdB1fTdSaJTGFlHg0oQ==nT4ZlScOeo8ioA1AnNDHRw4vzO+ZuCuLZYIm2iWY6yFghTU7n5XhcmyVG+4CfZM84wLa2xAHKF4u0o3yIQuGWA==xAXyNFfa34HwvBAzS8Mbw+D00loybKAoI/D/H9KoYRYFzbE+53ipGL5a6p1rsAl4JIpnPGxAPLRRizQi0oiyhA==Kh6pd6ibEvVNzMa5HAxBDUboMZhEjR74BKwhRPpN8qNct9RaEVXee0I9IXngPo/HBYCvOE3nRfNwfj4qq/qDgw==yG3LdN46Xduh8hUTgXL11WfMr51Zl7cu6fH9ymzS54Zb+YYKy2Uc6Uzdzt4qWyw+XurCTEDsigf7UCZhlRANDQ==jtuz/PtBkxtT6/rGKhv1gyx/DlkIf3x+iM6oNZ+RVf7Y5N/0LF/OYW3fl7yr0qig2AgbLwch/KurNnNaA61yQA=="', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, true);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (3, 'shop', 58, 'trip', 'family', 1, 'book', 'invoke', 'book', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}},"child":{"machineId":"order"}}', 'trip/family/book/1', '01a2d898-1559-7e00-8273-eed44d29e733', 0, 'pending', 0, '9999-01-01 00:00:00+00', NULL, 2, NULL, '2027-01-02 22:49:35.422955+00', '2027-01-02 22:49:35.422948+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"order","subject":"trip/family/book/1"}}', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (4, 'shop', 40, 'order', 'done', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/done/reserve/1', '01a2d898-15a9-743e-ac53-f758cfa81c88', 0, 'done', 1, '2027-01-02 22:49:35.485459+00', NULL, 1, NULL, '2027-01-02 22:49:35.485459+00', '2027-01-02 22:49:35.485451+00', '2027-01-02 22:49:35.540124+00', '"PFuJ+CIWsLXkJyjKhj5llxaOjxjJhFQrQ0WY8GXbVM2xgcXUzySYIkld5rB/lSLqArcJMG6CNP8PMd/YVAj7ew==J4oK365LhasMjma4UhLfjUmZ26z1OmN/8eh0cmyF6FJYKXYdXDoetDFO2FglblK/2xQnfAdfoXVdMeejWqdYEA==VcE9sYklndSLpY1Vq09ZO++6mBIoIjlJJx8LeoFttjOWrFoKnHphPl6uke3ohUTW9NE5KT2dNj5T+PAI2hUvxw==HWGPRV44Q6gt8W3u15juCYSfKkC/8FMnbk3svZPOsDnHOI3Pr1ecXKytAJdSFLhqmNmEE7YqZ8Lgtss4JE4DyQ==JbIkpfTiKKPkmXtx/CuWYFSNYelwGMP0qEe55be4aaEGPwCJ0jzFTyUE1cQQH3VlcfiKmt2K17ZqDsD9CXx4Zg==02pH+y/u2NYcDlfpkiwVNn/1bq3cSL8J6oLVDMODw/D3U7mMvDNfKn3J5/pHpYA3Q82sVKarPY7Pt9jdHQRuiQ==DjMwaOoftX3xCtJRLBbWY9QY1qXq3a2fgbbmEzuiQSYWtFhsMrmkyIBpttY91VwL2H+BUWU5XluNjv2H75MN5Q==vVpcaYOyzGpArwpZj9U/vN32U3AAoheXoT13KWCNGKAr/Htw+ITqVF46x3ObO+OJbZ5x3KJXFE5dlUqf8edp+g==rmYmXcACv0B8vT2t8x6Hr2D3TfHqIstLKZUCHTZzc15zeDE5n+xhigjA4RaVMGd8CJNXp89DoieDNwrAOt5rFg==vTa720Zk7UZciUX5ulhe9YYqIW66+ipe/EBbKcRyvTSwxYbW40tk8yubj6vteWyKYJFZQVnFkjdojGV63/B1pQ==Djx1s4zi61ztAoyC16dxyieXYfW5XhMpkDJj/15dAbwwAZKsOZZRA/N2uS3OTZSpIEayA8Ns7oLVysFcwYXr5w==UQb9f64OkVew612vCGEKUk+gidfB3L2KbTVP0P1HGIJ+X50gtD3PfYoqDWlBJyXcSWRpN1r5oCLj64qOrb0vBQ==vsmjfYs9m+7b3LNuSHnG/Rt13aO4tY+89V9GN+KUPVrIzGLfhBqtvjOlkUCOfaIKvlXvMdb1wDYVUerNdJKq2w==ZkAJpVRwLT5jwUyc7GwknVhwRAsXnTTqBG3oMP4KpV6IuE2Ers3nfwNu7Qf5ZCvkc5EvKFjC5yxyi7ku1cG0Cw==qTWl+64tm+vZJ+xlLWc8LEtggFCKd00467jFogdKBX2ILX9jHPkl2yg1BLyLg1cqrcxAb62LYtcKH6q84zSydw==Jm3ev1KK3mOOTodbA5+exH0VxTz9v1LFOr0W7bwEoK4QFxky6i/e9a3pRgYuQirXt1F+llLyY1bahezhlw67pA==/vejE31NakrU9xd3v2q1kivTmacC4vJTNYO59FCQkaWop0H2YXQuUaSD9Y881hkeh34l7oQ/bPdzTMrTilrRsQ==7x4j7kaQ2D74e+WsBIhN+cdi18J7pkzym0J3nHEe+N3SIrJxRmMt+vIyoEIou2VEelbQ+SLUxbvKIis1bAbZAA==oEvyxl04WwDLVuRSjMDmKTCqEtSK7hnpzrSJQtIEZLXEdpPf+kGaPm5K8lNe/LSR6Jh8SbzvpNNQJZ0iiojrlw==NuhlPSOjRhZcZj72DTLnXcsnI6hygm/LI6HU85JivWsnfEpslfsSbfIc5digf6eeHDURsoHr3EItQecaFoA2gA==jOlaSfBFnbvCvPhLINLNKSpo1pP+/xN+Eb5s/dtfnNuMWGYrlCoNmkdDIdLPUcDR6Q1MZIabrZhSCUop8NAroA==PotGaQfyiMlBL9lkYGFJgAR898gDU+p5Tq6lcdZ68kEvhyYfbUxtyfL5aFOgrVGK5ijry6ZkORh3x+8qfXXsyQ==KkmjlTJyddde3GQyLnYWrsjiwqJFZpYYC3YoNW3ImejkdjoIZoD4Oy0y5TzYEWCaOcZu6+Th0knOBc3gRsLEwQ==haSnGn4INHGlg9CHMeemrVEq88cGSVErjJB1A4zjWA+WKEf8NjGnO+3LCQ2khXv9HOfBH6Q5auG8JkxxvHj4Xg==MmSqgsRCfvJkrxsSVSG1NFfnOgJch4nlKVVKozhKveEaexITX8YDYWL0UvTpia61Ne8r+egZbh6h43U6BFwO0A==wWItCMXB5S/khlfv04o/K70YSfNPmZyLOOvGt1AWJcPiHKhUdWUpwlZa7+usWLHZPQDD14k2+W2xCkKSjosfCw==dTqkRB95Z9v1ee02JMYDOAibKj65r9lv7kPZV8dknr4UlUdIuEozsXRjq9/UbdpFP+qC7DkBlVMN5PZ7L2PEHg==drUVVUVrcr1zRaOwY90hc5HSASzy/DglPiJIjCj6ff7pdLba8yNUzyyI5L7RjFGR39LvI0WbLj9Wgq0+yndOGA==Szi2NHixG/DCLcMtYIE3bvl9TAzV03jZGMfi24QtLm9qKpSsXNzGHnwFGi5OxcKhwS1Hs4xtg54b0ENWLD/tQQ==foA/cXndLimiLztThApj1YFG9bdz4VEfqMIJLkmf7GhRxjYFuqbJDsmiqKmRdqXdN+6Vnxc4rQdix32VSHZ1cQ==JfHOmf10ch82OXvRO4JDDJXValQ840TaNEpOVV4ff+8UK8nODfsjSxp+CRM9KSWbtaY4z+kUMUxqr79Punf85Q==wGppkfl4/u2BLEu3hNHckarB3wso7Jnom2hUnxe7YINfLQLd7AhYh5lFT+dt9Bk1o0DyLFsMknY6BCY5PxGDTA==LHvrPDWIZodAvXB2VO5Hb10FEL8HaUDRZzrEczBU5RBwuA4OS6EqZGVhra7f6tu0WMF7lqiriZ0RWTTfVyys5g==s8Kc7Ze2dyqfpM1CMA1cq9bhSiX2qOwnWl53fMZrVXLdSqXYT1LYeVRjmLgDbf5lxcxqv6fSjVERYkHi/d4/Dg==mGkHFegXfiI/A6LosKwKEmGEkkYJb+1j6lMuxyJ2f/0mVGcPeSlyT2yNeZfUtyQoepJeB5m9OwU1RM0oDI51OA=="', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, true);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (5, 'shop', 35, 'order', 'trip/family/book/1', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/trip/family/book/1/reserve/1', '01a2d898-15cb-7a62-bc6d-9375e1c92cbc', 1, 'done', 1, '2027-01-02 22:49:35.485538+00', NULL, 1, NULL, '2027-01-02 22:49:35.485538+00', '2027-01-02 22:49:35.485537+00', '2027-01-02 22:49:35.540318+00', '"Y8iG1jTTQFlxEG4CC1Y6ds2FNM87aebfE9ermFbmowUdlj2R9w02+T77Mgh+awcTJAW0qfHiMqJSC8zORBDVyw==PCXF92g6pRLMxSBrqnGt/qXRwWyj3ctbll3LNZsB6AT0g76viDPLEXVxB4sdsfm1opF04CSthAbSJ3Y/R5AMDg==l+4fBH2hVuK7MHicdhMHL4vrg1wQkRSiaqyoL2kjfb8LfJHKHneczXhqhjzD1T0L6rQY+6oBYciugCMDMYgmQQ==Q8oBOjw17aYhawNBAXUcQKwdbx5eQNlqG0zmZYa3v1x1w2FyU2fKtbw5antLq4hW9VCTbY02YFuFDKaX5GUrYg==69mk/7FoI3SZGVwS6MjFP3ohSoLV7Adv37mnQv/HVdZG/kyK6Qmj3qa1niqSSIm3CVuRYClN9PmA48krIUnDMQ==O/EIPJFmJX/ScWMcVkeoAek4K162SmWXuMXbcqlXe+xNpFLNnZCDEDOFfUeOYOnATa+0JJC+GfExgzZi8XG40A==zC0z8DURiLaTpYXvxpDheqy4Wuw5vCXpYHr6DpJvO74smtto8TGA4ICsa4aUQoqXAcfadqZSxTlK/aQ7WNTzVg==J+E2ZRe/kKRI4wwA5jwZiOYIhr5yc2vvRsGJ4wZKPhJYdckvqwiFLdDR+ePGwWaL0Ut9F/g5umqiQRrR2tp6fg==soIEFjdg7/yFHg/DSEnZHMDknVSfWdVu84yIWdbYJe+SBb0yOAVYWHvpA09QohhEFtx0poxVCDAUxCW9kGg9hA==kvCklBd85NcFHVHTdoW4UxPwngePqdQqZwZDFhdr0BzaiOhUfwqL/qT14LCPrBlInTd/lJ/jVQMC0JD5LzWHdg==hIKcLEfEKqqGD7c8oXOlfr0U/3ESY9d7Kc/IgEEThHjeVaBZPb9VB+X90Pz9AkLlDOao0GQh+kaN3nybLNFNVA==GOy+4meQgdByklj/tbt9o5ZFcokSOtqB5e4glCYcB/D9UJutVPrBxtA3Sta82QIKXLDhi7lpOT2R/+xuDqb1dQ==NG49zWbUreAUicd+7UFDJ2li0AFKrPiKvxDdqL0L4UBGXady7Y+SYOT/2tRj8ws5Tm81fDNEe0TRWVPPdCizJA==gt5BR65mCvrx0EP92J4qXa8eehqQEGlgscpbaTQboSHmM5jleqCKZFf/JBFsguFtFFG25e2stnVsiS2x9KivYw==rSw/m5Zj6E7aWy5WMVfTsQ2iMGxkozopxp+BT30s7OGB+oM2lWUvtwzFbW67fhfuX6hb6yWqPNJBokq4Apdk4w==2qNbTDT8xXY574pTPJRDHo6bm7iuX6Z2EsnTtLALqJGlsNg546jCyffI7vWs0tp5X+IbZbqkZlK5Jug3PY+dnA==h9Cr0+XpHDfz2c9gkvO4MU/WUrmkHVVII9yvIYTUggCntBirPIvU2DnoAoVdRjiIVxHQz/lHzh4gtDbu/nT5eg==KTt0FEUJS9oGR5acm5YDLzsDG5zVr8vRfem/KfE9tHuWyO08cDpq4T9DTA7B7/nuWLqfBCnBwWnct6dv3kbZdQ==xr/KeSpqtkUk1NPWlV5vFja+eer2XoZ8tq7pERZe0GbNqmja0+/nzm+AoOaM3Pm9WmrYKjPjwmb2Y5BdiP4trg==I3VTNrgPnOCx2Ht4vxZeU3T9xfPrUKuAZ21/PfjzFuGFYVrQY2yjxEWOKa6fgi6LEAkdktWYjE/msG7rPAaVEg==/C02iU4Bmz6mSi9RhH++0USuGBmMr4NAn24DYeD/q8F3jikjYZ2Nk76AWL1xadTAU1QwH5gnyseFxc1LWBP14A==azQcQ7vLAAy3MppaPgmugjCyzmDRKDRwYrSMxyM/SXFlbObD2UpU4DhfrtBfGU367ZDeF7DBGV1CyYq4y9JWQQ==dtyoni7p06NTIuYnNsGfrCIsQNhOwEz0SXSNZVs2cPWHm4xnIloQ7YuWltZMDTOX6kOWDmj3yiAtFhnIsQ/s7g==7PjgSy4l4t5viZ/2HkBd9CUQS6RZXyqHqIjTefcYUOaatV08g0nBWyWA0tVNNAwdNyc0qvwHx/c/jrsV1WmgIQ==fSRrUX+J2k3d/OCjbxDUZg6JXYHIZL3QuuqNTk/ior5a9+Oo0nzoL3sJ9pE6GQmsnafECFfkzlcjO6fLz4tARw==joN8eeCTkOSeZRFCgs1SgCIZ8F5czX417v6VCfShCHDhMgRxTNnsv6MclTGwb9rqqU1ytaxB3iwHfoJLaMB1sA==7tnkR7LUqd2Io2JO3oBgbBPPmxWqEUNAB659F6+JWP1A0h4Vi6QsCltDJcLVzFKuZU01E1+0P0xcnf2a1vYCwQ==lbmKrT+GsNSQI2ogidjJXABC405fA2Pp+ZBrgY53y9iDo7LL/Fm04lc+jE9BdZabhjL58niD1G1Y6qFVsC8j4w==fcB8Me/gj3rOS9ZLoX+KEfFDf4avD7bGKd3xOPDLyuOjbTzLF5nUaubbv+H2b8gd1bcXm00SMCswelIwvCEO6g==ztauPYukmTvsPdy1ZRpvPQXPbTPL2qCm/kV5sREsvou3mhIZkXOBUWXwZukyHNrJWxydY0FBL6yqSjKdUBkjQg==yMN3rcgbqlyOjh8k7tQR9x4dFOw+Mkg2Xd5Y0JRXKQrQN1geWKnsjI3UW8nPMytYaoasjJ+/HwKqxppIElNdBw==1o59F64ZGRHB9fMVbphtxxpCTOzU7+CkP7QKHcS5gzF3P3PeHmb08m0TP9R2HcMNYJ3XWr3fpCbypS0kD1X4DQ==GzOTn1r+BCuX8Y7EzZi8Xmy30xESrG4O90S2ViL9WN/+jE5tyrRDmguoki7RJdVnWLU7OOPrMblob6Y4Wqc3Bw==SN+tgLbmWW3t4z+t4D70OTZYL3IdYsSfiCfByu2mgJQJ+nvPwDvMq+YKs8xUO4PdeObCzyw/O/422ASe/urflQ==Ll+10LnKDD5f23qHU3hPoeu7xn6D9WGii+TbXtwpvhy7MC2nmGQPExg9wOkn+I+ZSQjwzP6Sx/vznl/MN8H6CQ=="', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, true);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (6, 'shop', 40, 'order', 'done', 2, 'charge', 'invoke', 'charge', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.reserve","payload":	4	},"context":{},"hasLookup":true}}', 'order/done/charge/1', '01a2d898-15a9-743e-ac53-f758cfa81c88', 0, 'done', 1, '2027-01-02 22:49:35.548151+00', NULL, 1, NULL, '2027-01-02 22:49:35.548151+00', '2027-01-02 22:49:35.548146+00', '2027-01-02 22:49:35.574297+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (8, 'shop', 40, 'order', 'done', 3, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{}}', 'order/done/ship/1', '01a2d898-15a9-743e-ac53-f758cfa81c88', 0, 'done', 1, '2027-01-02 22:49:35.587413+00', NULL, 1, NULL, '2027-01-02 22:49:35.587413+00', '2027-01-02 22:49:35.587384+00', '2027-01-02 22:49:35.64926+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (9, 'shop', 0, 'order', 'pending', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/pending/reserve/1', '01a2d898-15dd-764b-83ed-8f7023dd96f9', 0, 'done', 1, '2027-01-02 22:49:35.608343+00', NULL, 1, NULL, '2027-01-02 22:49:35.608343+00', '2027-01-02 22:49:35.608335+00', '2027-01-02 22:49:35.676735+00', '"0OXw3JdSB+dLgUsXexMHp7Hv64t4jP4MTC2FXl8eMKKWh/Flr9D2APaYdpQEVOJpFO9tFOy32jwvm4QjUsrlFg==3wb6vahJHYb8Zzlg06wmjdPL5DUlujXL5fMct9LvRI9R3cq97jitze1fCSSo/ctJLoaQGgZDXxnIl3YmeFGO5Q==r+KsrG9ZNW7Dl+e0s0lwiqXiijhM25VofI8EHr2lnLdYWN0ns3KVh51BXj84BqST3jj+QVKQaQorV7LYXcc/Jw==Q1EGGfCqbdbpOwqTIKAgGuqD0v20KT6skV8ceyS4R77nmEx+mxB5Jwm4JNG6B4XZ4/vWpoj/Pe7q/5yzjOTXOw==k4gXVKT0C3CsqhRQBf3wFSCUDzBsoM92eOTHfwKfpK+bVEeoq56FsiVEAbMEB1mU21oQHNPvUCvkTTbaS2f6Hw==3/C3jrzqae2JLV13eAUDbl+rpdFOaW+kpQ0rNaDABbkiIx+W8e1/hSdGwcVpDBfDkyt/16Q6nzsrp/XeEZ4oOg==yJjFBALPmHS6diIPSh0LEPzPfAN2DFyGhFUlAPbnYzczK9N3CtOV6qmAeT9mlGVyBzfI3sO1OIcl/FXZJ87qrA==udqd0kYaeZuIE+RRmcg5WNuNjT0niasMg1a8UVmqclrgqLbiotUiJy2cnhhkHaw/ndFh8Zm+eFEbajIJxebvBA==rOD84I6k6FoeDUx4gzAeM+CFraS5DfdbPB8f6HO/dgqaNp8E4oBGNfYjI8AB91iFgACHE2z3GDl9LQLV/OtIwQ==cVmwnnl6eOYhPETFpk6BXibH7uIRg2QZ/Vkexfv29Q/PZQpMI/N1b9z9K22XJ0rQ5iLu2vKqupMW7Y84v0l3ag==ZJOF7rFDuyYGsa/Emeq7ATaBWAYrkoVRtf4mpetGCsgRWw8vGYjbqqVS3vNdbasFD8AOl9e264qb7eewkC9+Ww==hskVBmhHtILge8W6+VbXPI6PojA9oDwK8vMPdBmlWVLujF3kbkvOYOD7heIaHLh5B/23cBefH/XhvEdfUmV2qQ==HDa1EHyFuQ78SkxubUAM6/e+sM6MnwRg5njkG2uU2Yfag87w6VhlMVbdFE9F2yjWhtFKtONY8QB6ei90g7SWEw==br6nq7NyzyDm1s6qm/UrIdppibeYgBniRO5SwHGmoPHN+zuY0t2WhsV21W4gsC40XlFR6HRdxsqNuarDCRPIGw==/yJtlCc2NaAWs6bML/CNcgB0hArwkwpALhm3X+OB5fzPZLO2CvdWC1nqgbc/aziAgWYQmGQk/18yZELlKMhPxw==U4l5fGtmMnzNM/zlRXWIk3SAkD1dPXNXNeRc2YS6FbO+/OSBJHZMBAvZSLJGeN6DEKh+fTPyvdiaDJ7PFVWikw==GvuLcDhS+ZJVsY6UoEsjG3whxfRLzFZI4V+QPWYRBEsWWFlSKbzqmbmyPJQD4EBhF3Mt9RSdUdGOs4CTtWqvpA==7eoR0ByaXiFuQUddh+tDRoxsnkKAksCZWso47llyYpx6bbD09PvIBanBcfjKY5zVpKvYhnFQLuB1/xIWLwCkPA==c4j5ms715k6NOWEMF1Ci2kyKNDer72VHWMcfyMJwhGITnaw++ErfOz8fF3cHjul39v/lTbtiUtcNwrffbhpv3g==V5O4sNA0Qn5PFScQPzkgbpCCnlJAWmTtov8ycU+/4br5O3qMMxPosqCz0n5ckAsSWIYfbGKtHnNjZQmpRKG/RQ==vsL1DEIi6gNh3zTRrTI7M5g3fYOfN/2TBkPrkRAXg1854yrcMN8FYA79aZGQXXpEnBYA9PCFp39I8afUy2IuPQ==Ks4UEYdJeShVH7WSrOj7dFcxzSA7ogJAkZ7C4j8OaBMP/IPhZO5sMeHhzIuxXV185vH84V2h5648JTy3Eul6RQ==QGzgFlwiYyQzvUsohUlK4Y5DJ76tt5fhcMKeZfRBeES0PnOVHKZyEJGLDtxIKPzl4mpRCOSdlZv1cPuK5KTl4A==LcMXgWu8LA7yiiI/wj3TQxj6FIbXKsHfT8IxbsWnpqwFt+dEm8V5i/bJUedb5F0Y5VnaAv1+TJ8vwo+hZTzylw==IsQMv8ZG/nUiMTsyOoSVxkBn06LxPVSeJWMNz1j/NSrpvceTlnKFXi7HA05OnGHOuK7aGOb5fqNTs4cT7/g6fA==vo9nJy0sOdYjJiKMqfleU8c24cb6js6z+NlXBc2b8NT8KQgN6iMlWwJQ6Dv9GpImcMwm/OO5Cs1h2g1/br5iDA==VrwNTHEJ9Ju5wmKdBkvzzBpAnB5YfXE2y/IF61mWMLk/m5z+qqn7h5zzDZGxij/yE6rXkmW1svUnt5ey7Dj/oQ==wa3zl6iWwINtl+yLZDyKJuweOwWNgFEEI7zeDHVko8gvz9ovRtQB9/RPzjSfGCix7EvZzzNXSHwPphQ0PADUAw==et41fHqm3diTnEAVOP5pjPsQ1yX6d/kxyBV+pubsXcuuE2dKM9fot7JUN+WokV0/85YEmVVgUIpHje3pZWKxSg==RkRrl223E07a5NRj3uOYi2kEEldocnZcmAD3q0CK8Ptxia1LLUL1yBTJGC8AoWjzHb6uVvC1AVxl/0h17x8c5Q==T2b59KqfGnyQVAmnemMDx5dILJCunZ/2WLV5WBrF3uS3wWnshdk0gz4+8KI0v+Rb0b+VLgp0mRK36EWULCh8yw==WdaMaAvXJ+skF8Vz7WxeUHX6h71s2laO3w0RQg3YT+EJU2JJRcGCdOhAqCm4bLx15z3VkbYmvesDtzdua/r+yQ==vKp8/4hJjEYy5EYSEZnM19+S4Ct6Cr95S3rD7eVJ/HJ9padU60p17ujYAsXtIIUg3ZjdtmO7IWjbep0825WSuA==AMGSO/orzCVT/fXxFDKuKO9YXD7j1pEoapczc1MigCsfIPhW5zA+06EdZbG+IC0omFtz3/++dGnLSibhx+p9Nw==sUrWdLJjd9HMC7QjJj4DDjcskTq5GKZ0boRRRczUEFxbgNghBCJzbC9tgbwMlGjnaTfpW6OSyDmmoqMSnSUBzw=="', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, true);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (10, 'shop', 14, 'order', 'declined', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/declined/reserve/1', '01a2d898-15f0-75ce-b1e3-1bb942df029f', 0, 'done', 1, '2027-01-02 22:49:35.608428+00', NULL, 1, NULL, '2027-01-02 22:49:35.608429+00', '2027-01-02 22:49:35.608427+00', '2027-01-02 22:49:35.677006+00', '"qkgZJIYKA9rElHgTo4a3WI1j0/VZz8aQ1sc4KcLW5tVXSsuLt7krFLEFYsRN2gbQMFZM+G86x7dc1ivmS2wJMw==3MKYlThiIVODksXyQu9mZwN+pQQRi9iZIg4IB/59W3j+ppRsHHIXmD/ysSdOP7utMEEUbDc/XNJ/IjmBR/YoXw==cozk0xOTQb0WAVaIsTwXVE8bOwx1Qd1bYneiLpHB6kI8fEusxHE5tlZMs6Q48zAmjYUVD4ktEfRko8VtDWF6sg==INxo/HAUDG2hzKDXMYGiTYpjtKpLVpVoSDr3gNIVrsTTawvt6amCVgehIIdg/SOrgXVSi5z5vcB4vOTWESUdyA==pyK6EkK95eK0UGVMEAfqHt4SCXwFBUBC5kCaKikV+G0rlM710drmiMVVHIs7QRVqd4nnVvJmqu1Gb7it6RHaCg==v/J1n31sICNxbruxWrsC4Q7us2jkn0uvgXjYEB76xpQ3zAgu48//+ZzojNlqj8m3fo2WqDEFkFSgi/J4aKhlHA==sB+LFCLQKpk0SWQ+/el2pYbRYNnCL/RgjsD03n9bXz7KzKQS7tXzbTvDDqjQtbP2hSaeXTrtCTw+Rp0YNusPHw==exR1H1hfy+rVq/EWpdgtZysrvvI4968UJmWRUVKLTZP0nMPLDou4kEDV6mWY1Pz0ChEC8gUkNtD09k8ErQ/iMA==nYWfYfjbpUTXkgWxFwXrDj999ANZP8gKSgpxP4tWbu04WWyQZRr8jMOrLK2ACAh/m6AOQQRfp5wx8dpr7loBNQ==3PAbQdmfXnbAWDfS+C/amVrKRfOnXZ4sj3HxLVrWnEKtzXbaCzS4ExuUaC4FAJqHkIi6S5d5E4bkZdLfrFTvxg==RCyXGayflYfn8ccYUaIhFzz8XSfSoLo+VqhxEiL1xYLO17ye/wnuTk7g2v8wIuFPrFZn1dV+K31XXB1m95xlRw==zbgo0Mm4NCpZwYZqu+xWNAddugBtP38LBaPapwu5CiMzUhxmf1OVMgF5h/Wg5z96zY2EP9hXOXHxtOXa1f+/EA==eAnZoBXo+hEBBWjNLkLea+z5ERnKmDa5X9nIuF1t9FoCZReOr0ZCxnZwoP1bkyTWywgYOMgne0f60PHlJjgJgw==3qor8DE/HhocE0bcblEGLGgQUYFjcNIszQp1Ha6g5dUsYznreBOw58F1hipuyXHIYYxvCYvV2rdrsx8bSjDI4A==Ud88Yk3+A1ThfVfFHS1YSdkFhVfHgzkG5Y1HPkRoL9Dae2drow/o69b81k4NChFarOBCsG7YRQbj7OiV0KxbTg==ZSTqCA2Hhr7ZH583VSrss9CsnYovikm8SjzNK7s3jTB/3T315RUIpSUy05h+cAB3m+gdYHiLV4yqe8Q+zhfPmQ==gsU86MOuNE+ReZt6Dn4odz3EJmnKWYsWInUdIoDtUDGcfA28zLy2a6EdUfH9RiClsZIrvFZ+QEgJIiEVnmh3Vg==s8fRjAIAAdgu0fVaPD+4coLRgTwYccMlXF8A/LmgWPnAkJWbIbSDG1DX/s5EYcGzmg8oAUXhMniJxbptOoXAag==EC6bdj4ZXRg8zzEM2tMI7S2VYjJKE38jThqdxMb5iPTYDUbQsGEvXEL2rAHvJ1Tk0qJiVN5ZFuvwtTHEguOdpg==BoVENo6r1o/tL6CgJn0uSwHlBK1gxQMhhEXTCOJqKzCcTK9eS+ON73gtQ5NkFUoKBEf2M9SVNsxacrV6oJDlNQ==rqKz/YiD/yIc6rKXPF5qbkCANC+0Aie6IHp61UkZ80SgtnFKrJJV3A5CdYuY3zGKrBHKt42w3uyKOhmz4xhi7Q==AiVlyS6qtG3O26wcoYl+2gQkdj/8STctFHlRC76aVXyY/bHF5H5fMqnYJnDpb0paVQPiphlXZooFLgtDH/Cl8g==aV6Q7gG4XED3blhlKSD8GXceM2GOAf6InDPvSqjYf+I878cXweer6c4vym1kjibSfLbSYMAo1mHDAR7o83H/fQ==s64TbXiZ3H+KDL+HRuN2PccAtNxGAAYgJjd/EdSzOwUBSwnmqyl4RQplma8zPRhdZ9FWOEho+ZOwcCsSyu68Cg==sdxHha/F+F4hJK0rFC+MKlqj2nuNiheiUocwXNHOSkmvnaQsStdvEv+ENYJmnI+AO/It+oChSY/81/NTCurPdA==oq1+qWul02sDw3Ypd1qOhycc61LWO0nbr/RB+aUb8751v3JcCRg0hSPeslP7qUOljz9n45/my0xrS0JfQHa/yw==arWEVrQwll2HX40eD9R7UR04D3eBi0X7K5MbFN7i3WRGj/IJzub1RL8d8oyfDdhczQ7LuI3lgvqtxJtd1DvkGw==wQxtEqTtuBk1/uQ7bDhjseSq4W1nqdTEiApy0bascNQVT6Nnn76nU1Q997spUPGXWJt8fRoV1DT/P7vTWOJ2iw==42qN0S/cIjBYaWc33NCLqBESsIB5tgzlsM4kmg2HENrbSsLHii3xMfZljnIF6Ilmb7ixPOorHz9leEFTGh/J8A==/jkafZZkY2Q6ZWieBN0hndV6UgiTtzy/ZITf1DYn/e2e0osx902OwKbnNXBARdjRISj3q5lghorbCuZ0iiAYgw==Q5+uZBp+4/0ENee+NHRx4K5pA5d8piSHhx4BrxqEClYupKA8d4h/TlfTCl11lYsK05kr7NWAK9XD+UsfPPmbrg==o4TRh5EVujz5rAp85RbpdSMEFCSOtFzvfqHyq4RfvXwHf0LwfSBDgQJ9bYeeMgzLGygn8kRrUDZCQyztY2vdrQ==9jom3lSjpVrP9yxLEhkC5Eosa7f50XJk2YLxyU9dk6sGaxh/uwHFEaWrAtyVI6k9yeqvZEoO56SurXli3+ZY6Q==GRd91YlL4WP77z2Tz4b+mTbACDfZP2+XChVN0arEShGj1b2oThCzWo8Znlk4gVeJoleUUuECZ8Scewusfr8Fqg==d5ob+89626HInKKKnMEBTDS1+imycHQAaVP+kEDhu4YFAXFIXvLINQv++y0gAsG4nvT1+wsqtyOXd5gF9p70mA=="', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, true);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (2, 'shop', 28, 'hasty', 'late', 2, 'charge', 'invoke', 'charge', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.reserve","payload":	1	},"context":{"results":{"reserve":	1	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"hasLookup":true}}', 'hasty/late/charge/1', '01a2d898-1539-7510-9c6e-a4891a9a2721', 0, 'failed', 1, '2027-01-02 22:49:35.412866+00', NULL, 1, NULL, '2027-01-02 22:49:35.412866+00', '2027-01-02 22:49:35.412857+00', '2027-01-02 22:49:40.465543+00', NULL, '[{"name":"CallTimeoutError","message":"service ''charge'' did not answer within 5000 ms","code":"CALL_TIMEOUT","at":"2027-01-02T22:49:40.449Z","attempt":1,"source":"charge","outcomeUnknown":true,"hasLookup":true}]', NULL, NULL, NULL, 0, false, '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.reserve","payload":	1	},"context":{},"hasLookup":true}}', NULL, '', NULL, NULL, 'nothing', '[{"at": "2027-01-02T22:49:40.418Z", "kind": "lookup", "after": 1, "found": "nothing"}, {"at": "2027-01-02T22:49:50.415Z", "kind": "accepted", "after": 1}]', NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (20, 'shop', 28, 'hasty', 'late', 2, 'lookup#01a2d898-5050-7d92-b4ec-f2e5761baff2', 'action', 'charge', '{"event":{"type":"done.invoke.reserve","payload":"c92fihaYMheKhlZXOsLHa9qf3HkLWGxATyUe1T1dflK0D3QnjhtnyKcFaLfKc+X2IxUHVbiS9lADjG5LF8lL7w==NYl6ana+krEhhsTP7TrR5VVrD+dPccxyJLKf7QMfvdCpJvRraEIX2XczLfqcGodol28p5rrKM/Scuu605mxrJw==agdQS0SvbSdWrH5FjE4jw4nIYiaW+x/vbMz41LEEwVICzU/9lEe8b/XC6Ux9+r4YdKIAv44WElpjb3GoVjQC0g==KQTmMbMvWhoDwUe1y+Qwc8D5teIYS71LGv8DmQGVRY76Lqv+5YiZbNoDXsa0W9e0IHFuXzh1+SNZs8TZgYl4rQ==QU/7VDOY4NmMgdKsxPqiBo/l3dumbMC9zihgh6hb0KDs6IGQ1M3zvAT9Nk5NN8MEH8jkh0njWc0TnSx55oGX9w==AImFj697Pz01hp/p55pGnCq5tjtBUF4lEoee2MP5OSomnIDf61/RAUL6Ny12dyqpjTkFu8T26zBMys2etc4FQg==0EPcq3RHsSvjZZp9TrwXSn48yq4kfQv2hKHnNVvQzp7uZLmMob5e0uNxPtpIp3m5Kye/jV6o7UOU4F8cG/tsHA==hHyPkPuiBqNPurVpR2r7c8GFWVYrl4NgYqoTXMJJDESoF/xOGK5+ER9C42KlfCN680fl0zAd2FoBMwgudtxAQg==Q5J+sWVJaeT/70AEF/74nWT6LfM1v/SuVODueXCG2iBLHYLa0rRxykQ6s4grXnTsSNVdZLMowvWCJk8jme9qbA==eohIkh/kwdAqdClEOpRCnGvCqVoNYMKw+C60ZluZpfBpDCY60Bm3MkXKMte0BFvD601yGrIKG5baCIgx9dQZsg==B0d8kYKKGVUVeBDPL5IZLli6kLmxX2NZbEhacPm9cu4J2QRiakQwbeg7BG5pOpRHq3vI/NRCpq3Xvpa9cxD/tQ==+WEctz42Uz54bq8kBRaJKamG+wiCi0ZUGdv5S5wZi3WpVr6iRu2b305hGpAkV6+hZBG58OtW3hAfYj5VBIQosA==0kuAZK2GrAaMJgIYELfgkREb7brRBujnQJ26c6g90mjFLnPES1JO7LT2q8+aKsqVdN4OupAmYxl2dr9Htrlmrw==fAOf8f84YCH7nGfJylGO9QxlQTmAnR1mlWGH/oGpQE4xsXU6rU7lOBxYvFcN5C0WaERdlf0us594ixunyelltQ==flJiHwPEDz3/qnV6Th8E1V2bMzQ4WS/ISP4S/rNXh6qTTiCcZJWp0K545yq4/mwtnApRqSHmB/VGyfOHxvT+Bg==AtNm3gf4uvZ6nPigpR32oHfRMzUDqDL8seKFOr0zH4vmLzA4vh3eEpoh+uKA+xHrWc8aS5LJp1v1fr1pslD43w==0gxk9+sPsZNK7Ov3W2JVd31iFe6CJbWve7i2wvjQ9VRxfMcfn2h+ciCEbbtCtXTfqWzkXGqXpZTG4mUK0+An+g==o1fUvq1OkBaQ41H8H1hva//2Ehsj0zKmp/F9rVid1eSX60zzxuvHb8gGfDWa16AsN7uKRI3M0veHWuqUW1oQHQ==tyYLzoLuCezkXUBIFMwrn0QplCDC5nvTr1eIjBu4rHtqfjQY6aZ5gvWbqhOBjfgTrLZq+s6x60aOL17VKaYnRw==NrZhiGHzBLVVt63+6jWVfcElOqISUaSJ86q7wWHI3dzvl8AYWP3+TiICLQZeG3d1oOo7RIbK4I0K0aNaW6umhQ==NfYO7wQArqih2OZhsBzZXob8a3xArzdoJNQGe2YlcvN1bR+eAgRYpWcr4BVEPeJdrw6sNdwVWw+qPhVq5WYGpQ==+KjxGnOBIJJpywzBb4OULMJnFygS+9IUi/KTKaMHZsnhErBYlvHOcmCp1HufrxoXAZLU2p/mAQeFaUMNGLkiTA==m4R+CnUWG1G2ZJC87DCsDAd8jxJVL8owdBvkaaWi1u4ZAkS96WkduimdsXt9MOMJ4IheGUyUWTMYRepleBomPw==1kt5zT8TqavlvxrV3ufkwxEfWVWS0tsD+8Q2yOy6MxlV5G7ZWfpluttHnxfSAusKZEHfsv1JmxjqHz2uCBSljA==mvFWR4UgYBF2rGuYCdl2k7DMlV3kne7B8D8TZwI5T2f3Q4rjGKcrwdkL7OaeHK8VOb/Pp/vuDFs89xBBuZI0Sw==hWOg4zAnGP+Pt6LBSto12BkiQVNscGdStaCNT96R/k1QEIBAYOrRmdFjCY9K0J0zHsNxsvNyG9yvpsaQhwclAw==iboPiCRnyWrotnhPHMZdmoy53M4R61AC5+sewDQ8dq6BZlR0K9bM4i2On66NOX8idrNdJ86DCFPRUOPYufyh6Q==/83vTvcuB1ctaysdqLE9Jad1nO7ySNz13XeAsyBtqAHyLQOfAvsHF8b133ZTWjE7XBw30Rf3YgctvM8gUCqz3g==HUJkpIUgLWeA/95yD8jQ7q8RxhI5fF8EJywL6L4uLzgv6Fpd01711rrPnSK0UeY12nyuGOb3D2eLqybEUJxVbA==nYFMvOSeP1oVe6iCNWF62fbE7ARbQ0hP8idYUB1Cqh/OlacT8lcyLrVEcV2KrE+8I4qVdB1fTdSaJTGFlHg0oQ==nT4ZlScOeo8ioA1AnNDHRw4vzO+ZuCuLZYIm2iWY6yFghTU7n5XhcmyVG+4CfZM84wLa2xAHKF4u0o3yIQuGWA==xAXyNFfa34HwvBAzS8Mbw+D00loybKAoI/D/H9KoYRYFzbE+53ipGL5a6p1rsAl4JIpnPGxAPLRRizQi0oiyhA==Kh6pd6ibEvVNzMa5HAxBDUboMZhEjR74BKwhRPpN8qNct9RaEVXee0I9IXngPo/HBYCvOE3nRfNwfj4qq/qDgw==yG3LdN46Xduh8hUTgXL11WfMr51Zl7cu6fH9ymzS54Zb+YYKy2Uc6Uzdzt4qWyw+XurCTEDsigf7UCZhlRANDQ==jtuz/PtBkxtT6/rGKhv1gyx/DlkIf3x+iM6oNZ+RVf7Y5N/0LF/OYW3fl7yr0qig2AgbLwch/KurNnNaA61yQA=="},"input":null,"context":{"results":{"reserve":"c92fihaYMheKhlZXOsLHa9qf3HkLWGxATyUe1T1dflK0D3QnjhtnyKcFaLfKc+X2IxUHVbiS9lADjG5LF8lL7w==NYl6ana+krEhhsTP7TrR5VVrD+dPccxyJLKf7QMfvdCpJvRraEIX2XczLfqcGodol28p5rrKM/Scuu605mxrJw==agdQS0SvbSdWrH5FjE4jw4nIYiaW+x/vbMz41LEEwVICzU/9lEe8b/XC6Ux9+r4YdKIAv44WElpjb3GoVjQC0g==KQTmMbMvWhoDwUe1y+Qwc8D5teIYS71LGv8DmQGVRY76Lqv+5YiZbNoDXsa0W9e0IHFuXzh1+SNZs8TZgYl4rQ==QU/7VDOY4NmMgdKsxPqiBo/l3dumbMC9zihgh6hb0KDs6IGQ1M3zvAT9Nk5NN8MEH8jkh0njWc0TnSx55oGX9w==AImFj697Pz01hp/p55pGnCq5tjtBUF4lEoee2MP5OSomnIDf61/RAUL6Ny12dyqpjTkFu8T26zBMys2etc4FQg==0EPcq3RHsSvjZZp9TrwXSn48yq4kfQv2hKHnNVvQzp7uZLmMob5e0uNxPtpIp3m5Kye/jV6o7UOU4F8cG/tsHA==hHyPkPuiBqNPurVpR2r7c8GFWVYrl4NgYqoTXMJJDESoF/xOGK5+ER9C42KlfCN680fl0zAd2FoBMwgudtxAQg==Q5J+sWVJaeT/70AEF/74nWT6LfM1v/SuVODueXCG2iBLHYLa0rRxykQ6s4grXnTsSNVdZLMowvWCJk8jme9qbA==eohIkh/kwdAqdClEOpRCnGvCqVoNYMKw+C60ZluZpfBpDCY60Bm3MkXKMte0BFvD601yGrIKG5baCIgx9dQZsg==B0d8kYKKGVUVeBDPL5IZLli6kLmxX2NZbEhacPm9cu4J2QRiakQwbeg7BG5pOpRHq3vI/NRCpq3Xvpa9cxD/tQ==+WEctz42Uz54bq8kBRaJKamG+wiCi0ZUGdv5S5wZi3WpVr6iRu2b305hGpAkV6+hZBG58OtW3hAfYj5VBIQosA==0kuAZK2GrAaMJgIYELfgkREb7brRBujnQJ26c6g90mjFLnPES1JO7LT2q8+aKsqVdN4OupAmYxl2dr9Htrlmrw==fAOf8f84YCH7nGfJylGO9QxlQTmAnR1mlWGH/oGpQE4xsXU6rU7lOBxYvFcN5C0WaERdlf0us594ixunyelltQ==flJiHwPEDz3/qnV6Th8E1V2bMzQ4WS/ISP4S/rNXh6qTTiCcZJWp0K545yq4/mwtnApRqSHmB/VGyfOHxvT+Bg==AtNm3gf4uvZ6nPigpR32oHfRMzUDqDL8seKFOr0zH4vmLzA4vh3eEpoh+uKA+xHrWc8aS5LJp1v1fr1pslD43w==0gxk9+sPsZNK7Ov3W2JVd31iFe6CJbWve7i2wvjQ9VRxfMcfn2h+ciCEbbtCtXTfqWzkXGqXpZTG4mUK0+An+g==o1fUvq1OkBaQ41H8H1hva//2Ehsj0zKmp/F9rVid1eSX60zzxuvHb8gGfDWa16AsN7uKRI3M0veHWuqUW1oQHQ==tyYLzoLuCezkXUBIFMwrn0QplCDC5nvTr1eIjBu4rHtqfjQY6aZ5gvWbqhOBjfgTrLZq+s6x60aOL17VKaYnRw==NrZhiGHzBLVVt63+6jWVfcElOqISUaSJ86q7wWHI3dzvl8AYWP3+TiICLQZeG3d1oOo7RIbK4I0K0aNaW6umhQ==NfYO7wQArqih2OZhsBzZXob8a3xArzdoJNQGe2YlcvN1bR+eAgRYpWcr4BVEPeJdrw6sNdwVWw+qPhVq5WYGpQ==+KjxGnOBIJJpywzBb4OULMJnFygS+9IUi/KTKaMHZsnhErBYlvHOcmCp1HufrxoXAZLU2p/mAQeFaUMNGLkiTA==m4R+CnUWG1G2ZJC87DCsDAd8jxJVL8owdBvkaaWi1u4ZAkS96WkduimdsXt9MOMJ4IheGUyUWTMYRepleBomPw==1kt5zT8TqavlvxrV3ufkwxEfWVWS0tsD+8Q2yOy6MxlV5G7ZWfpluttHnxfSAusKZEHfsv1JmxjqHz2uCBSljA==mvFWR4UgYBF2rGuYCdl2k7DMlV3kne7B8D8TZwI5T2f3Q4rjGKcrwdkL7OaeHK8VOb/Pp/vuDFs89xBBuZI0Sw==hWOg4zAnGP+Pt6LBSto12BkiQVNscGdStaCNT96R/k1QEIBAYOrRmdFjCY9K0J0zHsNxsvNyG9yvpsaQhwclAw==iboPiCRnyWrotnhPHMZdmoy53M4R61AC5+sewDQ8dq6BZlR0K9bM4i2On66NOX8idrNdJ86DCFPRUOPYufyh6Q==/83vTvcuB1ctaysdqLE9Jad1nO7ySNz13XeAsyBtqAHyLQOfAvsHF8b133ZTWjE7XBw30Rf3YgctvM8gUCqz3g==HUJkpIUgLWeA/95yD8jQ7q8RxhI5fF8EJywL6L4uLzgv6Fpd01711rrPnSK0UeY12nyuGOb3D2eLqybEUJxVbA==nYFMvOSeP1oVe6iCNWF62fbE7ARbQ0hP8idYUB1Cqh/OlacT8lcyLrVEcV2KrE+8I4qVdB1fTdSaJTGFlHg0oQ==nT4ZlScOeo8ioA1AnNDHRw4vzO+ZuCuLZYIm2iWY6yFghTU7n5XhcmyVG+4CfZM84wLa2xAHKF4u0o3yIQuGWA==xAXyNFfa34HwvBAzS8Mbw+D00loybKAoI/D/H9KoYRYFzbE+53ipGL5a6p1rsAl4JIpnPGxAPLRRizQi0oiyhA==Kh6pd6ibEvVNzMa5HAxBDUboMZhEjR74BKwhRPpN8qNct9RaEVXee0I9IXngPo/HBYCvOE3nRfNwfj4qq/qDgw==yG3LdN46Xduh8hUTgXL11WfMr51Zl7cu6fH9ymzS54Zb+YYKy2Uc6Uzdzt4qWyw+XurCTEDsigf7UCZhlRANDQ==jtuz/PtBkxtT6/rGKhv1gyx/DlkIf3x+iM6oNZ+RVf7Y5N/0LF/OYW3fl7yr0qig2AgbLwch/KurNnNaA61yQA=="},"compensated":[],"error":null,"input":{},"attempt_charge":0},"progress":{"payment":"late"},"asks":{"effectId":"2","attempts":1,"errorCount":1,"occurrences":0,"isPaused":false,"followUp":{"kind":"invoke"},"ref":"charge","revision":2}}', 'hasty/late/charge/1', '01a2d898-1539-7510-9c6e-a4891a9a2721', 0, 'pending', 0, '2027-01-02 22:50:01.029763+00', NULL, 5, NULL, '2027-01-02 22:49:50.463003+00', '2027-01-02 22:49:56.024891+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, '{"event":{"type":"done.invoke.reserve","payload":"c92fihaYMheKhlZXOsLHa9qf3HkLWGxATyUe1T1dflK0D3QnjhtnyKcFaLfKc+X2IxUHVbiS9lADjG5LF8lL7w==NYl6ana+krEhhsTP7TrR5VVrD+dPccxyJLKf7QMfvdCpJvRraEIX2XczLfqcGodol28p5rrKM/Scuu605mxrJw==agdQS0SvbSdWrH5FjE4jw4nIYiaW+x/vbMz41LEEwVICzU/9lEe8b/XC6Ux9+r4YdKIAv44WElpjb3GoVjQC0g==KQTmMbMvWhoDwUe1y+Qwc8D5teIYS71LGv8DmQGVRY76Lqv+5YiZbNoDXsa0W9e0IHFuXzh1+SNZs8TZgYl4rQ==QU/7VDOY4NmMgdKsxPqiBo/l3dumbMC9zihgh6hb0KDs6IGQ1M3zvAT9Nk5NN8MEH8jkh0njWc0TnSx55oGX9w==AImFj697Pz01hp/p55pGnCq5tjtBUF4lEoee2MP5OSomnIDf61/RAUL6Ny12dyqpjTkFu8T26zBMys2etc4FQg==0EPcq3RHsSvjZZp9TrwXSn48yq4kfQv2hKHnNVvQzp7uZLmMob5e0uNxPtpIp3m5Kye/jV6o7UOU4F8cG/tsHA==hHyPkPuiBqNPurVpR2r7c8GFWVYrl4NgYqoTXMJJDESoF/xOGK5+ER9C42KlfCN680fl0zAd2FoBMwgudtxAQg==Q5J+sWVJaeT/70AEF/74nWT6LfM1v/SuVODueXCG2iBLHYLa0rRxykQ6s4grXnTsSNVdZLMowvWCJk8jme9qbA==eohIkh/kwdAqdClEOpRCnGvCqVoNYMKw+C60ZluZpfBpDCY60Bm3MkXKMte0BFvD601yGrIKG5baCIgx9dQZsg==B0d8kYKKGVUVeBDPL5IZLli6kLmxX2NZbEhacPm9cu4J2QRiakQwbeg7BG5pOpRHq3vI/NRCpq3Xvpa9cxD/tQ==+WEctz42Uz54bq8kBRaJKamG+wiCi0ZUGdv5S5wZi3WpVr6iRu2b305hGpAkV6+hZBG58OtW3hAfYj5VBIQosA==0kuAZK2GrAaMJgIYELfgkREb7brRBujnQJ26c6g90mjFLnPES1JO7LT2q8+aKsqVdN4OupAmYxl2dr9Htrlmrw==fAOf8f84YCH7nGfJylGO9QxlQTmAnR1mlWGH/oGpQE4xsXU6rU7lOBxYvFcN5C0WaERdlf0us594ixunyelltQ==flJiHwPEDz3/qnV6Th8E1V2bMzQ4WS/ISP4S/rNXh6qTTiCcZJWp0K545yq4/mwtnApRqSHmB/VGyfOHxvT+Bg==AtNm3gf4uvZ6nPigpR32oHfRMzUDqDL8seKFOr0zH4vmLzA4vh3eEpoh+uKA+xHrWc8aS5LJp1v1fr1pslD43w==0gxk9+sPsZNK7Ov3W2JVd31iFe6CJbWve7i2wvjQ9VRxfMcfn2h+ciCEbbtCtXTfqWzkXGqXpZTG4mUK0+An+g==o1fUvq1OkBaQ41H8H1hva//2Ehsj0zKmp/F9rVid1eSX60zzxuvHb8gGfDWa16AsN7uKRI3M0veHWuqUW1oQHQ==tyYLzoLuCezkXUBIFMwrn0QplCDC5nvTr1eIjBu4rHtqfjQY6aZ5gvWbqhOBjfgTrLZq+s6x60aOL17VKaYnRw==NrZhiGHzBLVVt63+6jWVfcElOqISUaSJ86q7wWHI3dzvl8AYWP3+TiICLQZeG3d1oOo7RIbK4I0K0aNaW6umhQ==NfYO7wQArqih2OZhsBzZXob8a3xArzdoJNQGe2YlcvN1bR+eAgRYpWcr4BVEPeJdrw6sNdwVWw+qPhVq5WYGpQ==+KjxGnOBIJJpywzBb4OULMJnFygS+9IUi/KTKaMHZsnhErBYlvHOcmCp1HufrxoXAZLU2p/mAQeFaUMNGLkiTA==m4R+CnUWG1G2ZJC87DCsDAd8jxJVL8owdBvkaaWi1u4ZAkS96WkduimdsXt9MOMJ4IheGUyUWTMYRepleBomPw==1kt5zT8TqavlvxrV3ufkwxEfWVWS0tsD+8Q2yOy6MxlV5G7ZWfpluttHnxfSAusKZEHfsv1JmxjqHz2uCBSljA==mvFWR4UgYBF2rGuYCdl2k7DMlV3kne7B8D8TZwI5T2f3Q4rjGKcrwdkL7OaeHK8VOb/Pp/vuDFs89xBBuZI0Sw==hWOg4zAnGP+Pt6LBSto12BkiQVNscGdStaCNT96R/k1QEIBAYOrRmdFjCY9K0J0zHsNxsvNyG9yvpsaQhwclAw==iboPiCRnyWrotnhPHMZdmoy53M4R61AC5+sewDQ8dq6BZlR0K9bM4i2On66NOX8idrNdJ86DCFPRUOPYufyh6Q==/83vTvcuB1ctaysdqLE9Jad1nO7ySNz13XeAsyBtqAHyLQOfAvsHF8b133ZTWjE7XBw30Rf3YgctvM8gUCqz3g==HUJkpIUgLWeA/95yD8jQ7q8RxhI5fF8EJywL6L4uLzgv6Fpd01711rrPnSK0UeY12nyuGOb3D2eLqybEUJxVbA==nYFMvOSeP1oVe6iCNWF62fbE7ARbQ0hP8idYUB1Cqh/OlacT8lcyLrVEcV2KrE+8I4qVdB1fTdSaJTGFlHg0oQ==nT4ZlScOeo8ioA1AnNDHRw4vzO+ZuCuLZYIm2iWY6yFghTU7n5XhcmyVG+4CfZM84wLa2xAHKF4u0o3yIQuGWA==xAXyNFfa34HwvBAzS8Mbw+D00loybKAoI/D/H9KoYRYFzbE+53ipGL5a6p1rsAl4JIpnPGxAPLRRizQi0oiyhA==Kh6pd6ibEvVNzMa5HAxBDUboMZhEjR74BKwhRPpN8qNct9RaEVXee0I9IXngPo/HBYCvOE3nRfNwfj4qq/qDgw==yG3LdN46Xduh8hUTgXL11WfMr51Zl7cu6fH9ymzS54Zb+YYKy2Uc6Uzdzt4qWyw+XurCTEDsigf7UCZhlRANDQ==jtuz/PtBkxtT6/rGKhv1gyx/DlkIf3x+iM6oNZ+RVf7Y5N/0LF/OYW3fl7yr0qig2AgbLwch/KurNnNaA61yQA=="},"input":null,"context":{},"progress":{"payment":"late"},"asks":{"effectId":"2","attempts":1,"errorCount":1,"occurrences":0,"isPaused":false,"followUp":{"kind":"invoke"},"ref":"charge","revision":2}}', NULL, '', NULL, '2027-01-02 22:49:50.466563+00', NULL, '[{"at": "2027-01-02T22:49:50.480Z", "kind": "accepted", "after": 0}]', '2027-01-02 22:49:50.48136+00', '2056-12-25 22:49:50.48136+00', NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (7, 'shop', 35, 'order', 'trip/family/book/1', 2, 'charge', 'invoke', 'charge', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.reserve","payload":	5	},"context":{"results":{"reserve":	5	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"hasLookup":true}}', 'order/trip/family/book/1/charge/1', '01a2d898-15cb-7a62-bc6d-9375e1c92cbc', 1, 'pending', 0, '2027-01-02 22:50:02.403884+00', NULL, 10, NULL, '2027-01-02 22:49:35.548223+00', '2027-01-02 22:49:57.030437+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.reserve","payload":	5	},"context":{},"hasLookup":true}}', NULL, '', '{"payment":"family"}', NULL, NULL, '[{"at": "2027-01-02T22:49:35.560Z", "kind": "accepted", "after": 0}]', '2027-01-02 22:49:35.562167+00', '2056-12-25 22:49:35.562167+00', NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (11, 'shop', 34, 'order', 'cancelled', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/cancelled/reserve/1', '01a2d898-1608-7b58-b04e-1358c59ad127', 0, 'done', 1, '2027-01-02 22:49:35.608447+00', NULL, 1, NULL, '2027-01-02 22:49:35.608447+00', '2027-01-02 22:49:35.608446+00', '2027-01-02 22:49:35.677119+00', '"ewl58Xe5ZBiUtnBMZbTNjNJHbkmOeRvw98Lj1e9+0nFL5erkvsuiM3CbXDNTQ+OjQ+iQ6eWbYW1vTC2SN2YGUQ==v9cJtOiVYus8NDwryq4vLHu+d42TYD2lpaLSx8B1enMqtlmpwHNqx7pdWFcOpIc8JzRpKnM806NWw7diQr9j2Q==ofI1mqe/DYdLlZCA3ivf3xX+6ufkk3cqc7CI7VBDxTT9ng2YzPEVa9Rdp15raThjYMr2ifgd5OAle+MYb5NGSA==D7NcH/IzZg5xYsT6uq6SCuc1SGJPqYKYYv4eMqj4zD8Vx8+dwUlxTY3V/RzChw3Xn7s4dmW5qpLxFVmFebUvNg==ePt0XLMzKA6XkxUC5gwyGNNmTyNPSHS0hdlhWTgKPSzUxKHseBk8DR5yXfz5SGcH+8A7/HDcet2+6JxHyFLU1g==HW1e/w04QIYJJVMDUSxIZ44GbYlp7RcFboWy1DvfV9CM3lYhOqYWtzgqeuvk7BYt2boA5gSUFeYCOoBG9IINtw==oz+YLKUb2Ef5C5G2U6+HQRrb6hE0ZchFff9TC7C+drtsotqxsiJyt95McYgt8vcQUIRkHzVHRYDR5ZIqkeULeg==FLof2hmVtAGjtClhnJBGpYdKNBkF7oW2PiQPqfTBqR16hh8oCbxggI5yVp9g8L4XYSgfoW2pwSjaIYzwjpZ5BQ==Bzx+nHRIh8UAMQHJG3BchCuZeUVPOZshMv3SmIAU6OmZrYSBPobublNpiAkzmrzJzX1gcQD1A0C8ZetK3xlc4A==hKw+r0d7U0LC0DjNHB+Bfp19Cs4FPXVPn2xp+yU0db7J/4DhG82xSsOa83YH0dK8hnUaqZvO1Ox7afQkwnyg/g==XhKJdfdoCC3AFZrxbMnOGaMn9AeX/UuReAakh3ytguePXa17jM+avKgdymGj/aQravNNUieB+0FtbFKo+Id4uA==BHDICKFgfEGHEhtYlvNA/uVl9rbn2oElv05eIAFzUULnKrkhk9gFckAX6ArKsUlOpmL2Nsg5C1E5ZF0LmbsC2w==wAfwS+QyGQtXoRE1Wbrb/7B+u19B8toESz7GuoHAcytxCESyTCL0W9TwMazY1T1RslJwhhZosbO6tL8/elXDGA==3FLl182f3CEkdEROx9oyE4Z1Nk8BHQby/6Ss7Isr8YgLHShKd4ccPFbYdDNhZ25kQqSX9L1zS6VzjrOSHpuDjw==qmsfhvX22T2o1QASUyHj4uk/aKTD9w1vyrRY8VBmtfGZi5Z/2QgDf+IP0IuGfp0BW2nNdmGB3EXcReCbunn6mg==oK5CEpeP6DUDmW6zuEtXduhbd821tpOk9VWbEUdqY10EulEgaYszZTtKJBzonXBcR85qwivTY37T2VRTL71C5Q==Yh8iyOuL0c9Okh+aE0nUBimwepQf4NyjWhs2P/qXwFKaCHRt/6ZGnVYHO8qWgv8EHHurNkDw73TRQjVSagC81g==1RiRJM3o/w7rayU21lq76MMUU78hZy96Zy2ndsfpaYjahRt5cM0nx46JLjJZpyZXxI/lvllxKYjQKdju9Ol2/A==CHOMFmpni591Pr1yrcDg/Min6uOHDZhwrn2ZlW6iKfbn+HCCHD6WJaQHW9RRqkuNaTPogV8Yt9G8s5smILI4Wg==kbuz0nU91149a7FNnmw7QZlOTRMe0bUHyWODOoTLl99XgTWfslV0U6AeVGozUvoY4nSXOZ8WClJzCgcUExGVNQ==5BdPYD/yQBXOpoHTgXyGSUMsMG7mlbGT/YKK7Cs9d/jCP7E5FfQara5s0DT6yNxY/otLUFtkQnm8Bo86QGdBHw==GxNkA9DrA2gRJHmgqRk86b1247RCswzt716CIauzBcD0Wj0273Ju0kMtNZdE7h9egJqUZuPBpp4zmsD3RCPOIA==fzyRwZ6/IDzA/KD8Kk/lI8b/KNt48LXX84x2PentKw59gde1t+XpryfN1Q7aC/PtA6mP3diarrat2HTL1bj4uQ==TAdJ2gHk+P31txgx53oJTkR9J5zri31V+CA8+vkIT0Hy1uIfc4+hFNmhA4xEl/FQjU+TG0ycFJ6OrOE8XiMgcA==S1s+FhCRqICmyG62boKbeAlnRJs46sNRPn4oap24a8h3IfrMwJoSb4Jo9qeI9fK/2Dgh6F93tI0jBrkaEiVN8A==CBnSUWr0kGNbCJH+a752MRwpGPLO52Dqvzqkga2L7VQpkAep5WBfE1WB4sQ4tGEpXOYtbWBH1eS7e+qxxP1KkQ==s+QxfK30cP7y+sZ8qDyjoJHl7jCMrxGn+HAxzBbXtkouvgiOXstDMZoWlFN42pXbGMHincxilmcvLp11voCWEQ==7UgvRZ2T4DeRrPeiXPIVRWRRTCLb7S97weyoEJczVHbpIaJR+0s7DuaW1baSsXQU/sNjUzJ8n5f9Epgz8uGOmw==vPK/4wd089L5bRMmtSJ6sd1iwKs4oZHjkDTCrYZgafpb+N7hIjUfyeU/9lcaJhuBERlO0WyqFbUT3nxpX0jkJg==czjqG1h65z62KApGf6FJ8eSJ9PUKgJxvXLJEkyhZMjSzRsch4ssYdGKgXZ2GonFWeP1QovukX4xyCYWIx/9ekQ==B6XKZHCyyXFLnJTWz8fe8KqAlhN4ctXoKf90u7hzQM+brf26qy13pepb6SSmFl+guMaBaq6E/Y1qU5V15HFpWQ==gUpfqnAiazLrio2itmRFoqVWh73MYZylQ7L7dogFA5NVM1YvHaYH5yhMkQM46VH7PX4dveq+w1CGkHhyVLHaIw==ZZXk5s2j1HdnNW70cX92ZnjdO6FRwNtylPc2AT70MwaH2z60sBNpOlA0LqRYZeUVpF1dKrNZ8cVbCuviyWSw9A==mG252WxUwn+YraDtYtk7oWo5oahxTLR5paWA9FFL2+TOBVCyG423Uy6XjsgYBtcdkzG4Kl88EidU6fIOnPP1mQ==N4mlJk4HTmuGJbfc98l/2xKrDUyLafnx1cJ5voRkkStqtA3mKwrAfqKHFfrgzvNUIOd5l87Cxk33VbHfCX4VJA=="', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, true);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (12, 'shop', 52, 'order', 'refunding', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/refunding/reserve/1', '01a2d898-163d-74af-81e2-02a63b9f791d', 0, 'done', 1, '2027-01-02 22:49:35.662235+00', NULL, 1, NULL, '2027-01-02 22:49:35.662235+00', '2027-01-02 22:49:35.662229+00', '2027-01-02 22:49:35.699667+00', '"hDQVA2fkUA8z2DXCYBNmI1XkvzB3A7EBwzEoStTYkHJ8b/AVVKcwMAYY8nH0kdja5tD7F1A93CEldMj1YPvFaw==iwA5tjnAeU99LPUuo9gjXVnNhUgdT3HuKpmrIJbvbFVjZk6afTQAoahErBlRVlhbKKLFQcGdiEkINrBuzmHDjg==GBsfdQ6Gfgs71GUvHX1+aMN+qoXlXyiD/RxmY+u/EOntTei8FZT13baRihHdMxVwr+hQvfLWXpYSbx9Y+zVOjg==spYG7hazSL1I9mOrMSOVxBTOsJ/Gh5/M5HUGg7hHEMV1xkQOFqR+JUGOsnCXg1thW97jhNu/LsNrGsyECdjTXQ==W/KOC5sKwswGUoHLZYmfUZ26zPLKyb9Q163MnyhDIEntpeCtt80vwPWINLwnsYUaAHW5cmjo4vK1TWFrxKsEBw==CLh7gHfpzZtZ0MX3lHYH9zwyUGVwUclXoeZ4Fz8mMrrTQR0wtYbPAEXd9kuAHvJROUei5Q/mi2994i4yoXoBUQ==T6b1tI0T5n8e9At0n6/r7QFx/7zKJysxKUR2/3qRda1BVQtck9goKekOE+MhRzxe7cjwQbGHwmEOfN/bv0kofw==cAerfMN5Pd4djaAcoJPaykiJqvH3or2w5i/ALvQXNUfrByCx9CtAS4JeUrOEjLFbiei7NfpZ9QMpbLx60FtFcA==Hf4u7/W4Sy2pRk7kvt9OtlSD2uTuhck/sThWw+5WE9WKDtuhaiMSrVqjzDH5Gk2/V8WwfiZBdhTvn+bxPsBl+A==lmuUYBbfVtR7RYvGJysZTJetqHJzfZUoalCQq2mYOvVioib2tIS8zcqdGSvpVFKCQCmBMIVNfb6s9Ma94Xf5tA==JG28WjPha/GpLo6+GruDNqdEJlHDheBZrbyJvIQ4YIPXq7zVKp2tcQN7SMaBhJ48BmDwc3XFR25FhYXRcoLWvg==WyqtPWqM5TzNQRuIjLEHwJHCvDdA504H/NEhqJIUMK9qiO7OAGrcgpcRTsGxQli6MgIgn4af+Vxbl51leSST2Q==5gcGp5OtzlOyvVlF3wTrTgiwcXBcFgLY/Lk7S4YB9QiNXAT36EI5KH9vUqxJ8m6C1OK7sSk8I0sZu3oSK2JJPA==EcBTFTdXMJBCDrYYCKDXcZD7nltP36x+ad0GoQn0zoC/+WiJBHUDwF+XW4YzB/bku5RoSX3qN2aaobFLhhETWw==29B7zCBeOlEcHqKuS1qnslgEeFhAR99mlslD1hUHEYYHvfSVSkO5AA7R3Wg/r4J+z3vV17FszoPkX3ANf8oKqA==7ssTWK23U00V7GHtRHJaCiDCHYImKfW634hZXmwp3VR4SL11TyTYl/dwAJwUwAK8Dt8W/X6hLpqWD1rI6sMcZA==knzVkl3AO5LRpKn0Lr8+wIRPCnjiZR9AipywjewhCAmQz39046a3JBkPxZrzrCRYTxmFD/EhRkwujHQcr1lidQ==f2p6IITudZJrnEH/lmWm+237rv70P5hQk2GbSTKxpklCCjt+p1+WKOwd7NEvngGHq/LAw1HqmhJqKvwg2o8Kbg==7pEeTuRlo16fqfY+hHzjCSbRUCI8FxXCwWp4EGly4n9gm9J85iHYoScIK99DADJfKqfWB80ItfkPhdRVBrCJ/g==WRrfocM/pY1hKol7jGNFDcCGSEIZDWRO3bSYbm56AuDOn4CH58TK0TOuETsBlg4+32McCNZj247gvDXSxpCB1A==XxOB7wDVPHLWcUR0KSbesPS/5EBvkBgocWdu2VoD8too/b4uEEwPSsG+2mFrSoZc7ksgWX3B4T46PWSSgUA8ng==yE9tBgFGiumANINZlVNKxSYreu3PFnT63/wwXJE6OqsLZdZkgC2fR58HBKCbnfJfo9zgHB2vCRURR6uEKc1BSw==p9jvNDkKv2e05RfAmIRodBW0RkNStV0K1SZQWW7/5jTD2vYw6KCvYS0N8J6180hxKVVU/fVj7qiphafG7XDHbg==r2mvj1rDhSGEMFZkL8nTnQBQGO9ltV4mQHp4IAXcVEpEgjK4OoZ1l0ICxOHa87i8x2i3HqybMWWUhRAKOpUVAQ==jtrM1zhvcVO5daqAmUHo7TXE5if1xDfckSFECVdwoOwMVl9FCIesQZyo0krorr86Jd6QpEz96j0EbkZ0A0sdgg==PDS/qAzlSlb8hrNVIQpvnNqPo7OZNRoeK3BBmlAOrlu9zKYTrJHonfNFtIdguHSy65vtWDEYI1Vu+miMRVZxWA==H2l0vQ7OZO88jpNG+b9B3atty2WaZpfVvOu5gMVkEdur18lFG8qFNhKJYAZzXxkL/NuXaMme4bzpOFzbfMH+pw==43wl3l8busI9psjz7zlgOT1T9iCtq678MYGpe1jj3bp9x7JYSyXL9Crzr0CJyF3mrjOJxmNf3d8OhLXwb492Hw==t/x5Rm8QoxYaUltDxznacxOXErySbDHJJG4XMnbFySv7s6km5tX1tdHYWHmwCQU+wE5lZT66EA4kR9abgMQr9A==fNMqT7CGchhbrAdGn8W62JDSy3NO5txDbBWa87YTkGjMpPU8RX1HnWnVe7y8g9gxAmJHUysvQo3wESkX9zC+Tw==VtkYUNXa5V8JYXkYqo2srMQg20QxoTjmucMCvkf+oyoVQW8y1LgjtWFg2nUeEQWdRXCU4XEYfshbu7O5dhjxZQ==njgwb7vOn535tUo4m0vxdVn2hZ0vpFDUt0artJkyB0q2e9VSw1oyAR6m1RZDHDcNuf1G3XqZZgHGZSM4SxHk1w==O08Oncaz3YJTyrI0Ncg4OhyZxDMaVKzkDlBDv20pi54qJTPvqLh3hOsDOIvg+jwGawSlDZzhIaSOLhA3RXasfg==MxLLXMVNiddlFkj3VF810U9EV/PjERSjR+N4qmbbQ8abvwNXz9OZUzk1yMNCX3PW1uwYAD0e6a8QxCLC/ku+4Q==T0R/ooVxzzziiXuBVUhjIiPL72yHzgI72iKF82C/a9KLu2s/J65ucyQqVoBfMDTWS/DPL6JqXlDwSTlQWt9Kcg=="', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, true);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (16, 'shop', 52, 'order', 'refunding', 2, 'charge', 'invoke', 'charge', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.reserve","payload":	12	},"context":{},"hasLookup":true}}', 'order/refunding/charge/1', '01a2d898-163d-74af-81e2-02a63b9f791d', 0, 'done', 1, '2027-01-02 22:49:35.700564+00', NULL, 1, NULL, '2027-01-02 22:49:35.700564+00', '2027-01-02 22:49:35.700559+00', '2027-01-02 22:49:35.719921+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (17, 'shop', 52, 'order', 'refunding', 3, 'ship', 'invoke', 'ship', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"reserve":	12	,"charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0}}}', 'order/refunding/ship/1', '01a2d898-163d-74af-81e2-02a63b9f791d', 0, 'failed', 1, '2027-01-02 22:49:35.720756+00', NULL, 1, NULL, '2027-01-02 22:49:35.720756+00', '2027-01-02 22:49:35.72075+00', '2027-01-02 22:49:35.756741+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-02T22:49:35.750Z","attempt":1,"source":"ship","stack":"at project-0.mjs:35:35","refused":true,"refusal":"definite"}]', NULL, NULL, NULL, 0, false, '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{}}', NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (13, 'shop', 0, 'order', 'pending', 2, 'charge', 'invoke', 'charge', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.reserve","payload":	9	},"context":{"results":{"reserve":	9	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"hasLookup":true}}', 'order/pending/charge/1', '01a2d898-15dd-764b-83ed-8f7023dd96f9', 0, 'pending', 0, '2027-01-02 22:50:02.370456+00', NULL, 10, NULL, '2027-01-02 22:49:35.67873+00', '2027-01-02 22:49:57.0307+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.reserve","payload":	9	},"context":{},"hasLookup":true}}', NULL, '', '{"payment":"pending"}', NULL, NULL, '[{"at": "2027-01-02T22:49:35.686Z", "kind": "accepted", "after": 0}]', '2027-01-02 22:49:35.701494+00', '2056-12-25 22:49:35.701494+00', NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (14, 'shop', 14, 'order', 'declined', 2, 'charge', 'invoke', 'charge', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.reserve","payload":	10	},"context":{"results":{"reserve":	10	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"hasLookup":true}}', 'order/declined/charge/1', '01a2d898-15f0-75ce-b1e3-1bb942df029f', 0, 'pending', 0, '2027-01-02 22:50:03.327216+00', NULL, 10, NULL, '2027-01-02 22:49:35.678807+00', '2027-01-02 22:49:57.809066+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.reserve","payload":	10	},"context":{},"hasLookup":true}}', NULL, '', '{"payment":"declined"}', NULL, NULL, '[{"at": "2027-01-02T22:49:35.686Z", "kind": "accepted", "after": 0}]', '2027-01-02 22:49:35.77672+00', '2056-12-25 22:49:35.77672+00', NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (19, 'shop', 28, 'hasty', 'late', 4, 'compensate_reserve', 'invoke', 'compensate_reserve', '{"input":null,"event":{"type":"after.chargeRetryDelay"},"context":{},"stepIdempotencyKey":"hasty/late/reserve/1"}', 'hasty/late/compensate_reserve/1', '01a2d898-1539-7510-9c6e-a4891a9a2721', 0, 'done', 1, '2027-01-02 22:49:40.562704+00', NULL, 1, NULL, '2027-01-02 22:49:40.562704+00', '2027-01-02 22:49:40.562664+00', '2027-01-02 22:49:40.60878+00', 'null', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (22, 'shop', 49, 'order', 'running', 2, 'charge', 'invoke', 'charge', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.reserve","payload":	21	},"context":{},"hasLookup":true}}', 'order/running/charge/1', '01a2d898-6d0c-784b-acf4-3962056120ad', 0, 'done', 1, '2027-01-02 22:49:57.833308+00', NULL, 1, NULL, '2027-01-02 22:49:57.833308+00', '2027-01-02 22:49:57.83328+00', '2027-01-02 22:49:57.842602+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (18, 'shop', 52, 'order', 'refunding', 4, 'compensate_charge', 'invoke', 'compensate_charge', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"error.platform.ship","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true}},"context":{"results":{"reserve":	12	,"charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"stepIdempotencyKey":"order/refunding/charge/1","hasLookup":true}}', 'order/refunding/compensate_charge/1', '01a2d898-163d-74af-81e2-02a63b9f791d', 0, 'pending', 0, '2027-01-02 22:50:03.330729+00', NULL, 10, NULL, '2027-01-02 22:49:35.757543+00', '2027-01-02 22:49:57.809468+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, '{"input":null,"event":{"type":"error.platform.ship","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true}},"context":{},"stepIdempotencyKey":"order/refunding/charge/1","hasLookup":true}', NULL, '', '{"payment":"refunding"}', NULL, NULL, '[{"at": "2027-01-02T22:49:35.765Z", "kind": "accepted", "after": 0}]', '2027-01-02 22:49:35.769056+00', '2056-12-25 22:49:35.769056+00', NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (15, 'shop', 34, 'order', 'cancelled', 2, 'charge', 'invoke', 'charge', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.reserve","payload":	11	},"context":{"results":{"reserve":	11	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"hasLookup":true}}', 'order/cancelled/charge/1', '01a2d898-1608-7b58-b04e-1358c59ad127', 0, 'pending', 0, '2027-01-02 22:50:03.341318+00', NULL, 10, NULL, '2027-01-02 22:49:35.678826+00', '2027-01-02 22:49:57.809322+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.reserve","payload":	11	},"context":{},"hasLookup":true}}', NULL, '', '{"payment":"cancelled"}', NULL, NULL, '[{"at": "2027-01-02T22:49:35.687Z", "kind": "accepted", "after": 0}]', '2027-01-02 22:49:35.743979+00', '2056-12-25 22:49:35.743979+00', NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (21, 'shop', 49, 'order', 'running', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/running/reserve/1', '01a2d898-6d0c-784b-acf4-3962056120ad', 0, 'done', 1, '2027-01-02 22:49:57.813752+00', NULL, 1, NULL, '2027-01-02 22:49:57.813752+00', '2027-01-02 22:49:57.813745+00', '2027-01-02 22:49:57.825274+00', '"NcvtyEMjp4NTgkWEDzpyrwUFsHp2/O1eMLaUIEk3I4Zmrw+yz7b2FHD86QRX8bd9Kubb0mrfhOy3feV6AWCjKg==0lO+5Zn99ztQZsIZCHz0g8sSdAmkS0H4iBHCtbCU3Md1bEBuxZkv41DJK6G03u7OcN2kyZbk8jxYllZ/+EE/+A==kOSWkcetL/aKnUE0pguJfrEn8TcSVKyYurv9lA3CK6RfKAlh8fq5eXKEqkwNHUIW1nM4IZEpLjXAymx27S9j+g==P6jSypT4HL1wvj+NbAerZpYkNdiouW2UopgB9bMKSjfirX9vOH2rhWopaePSHPg5oBuyu6ICE/pNouBJ0v4dKA==8qtERcIYYfEBLETREW2Tff8PFcCOrzUggzWTKrFZYdrDVq7K6neqGV87H/AswkWGhYigz4AzxpZa6cmB2tIXyQ==RDq934a10qbjTHAqc4DPwCAYufvBhNrbDCdgebHq3VNOgHagRGPVDBxh5ReWsAK3qZLZ+iyvvfq7ClPm3eCgCQ==eDknZPkahBw3TTuEwQfv9cvnq+eF1GUlTkUV+FKbCIgUyQO71ts9QOzWUkdazteC8ICt4DyH7sKSyxNnbYmzxA==/MR9u5T50rgAXE6YKugpe2vxt2HMjajNxN+pge5+ndEIoT62YcsdDbSGWUxRaTZwUYslR0WwLVVLh0KY+Bco8A==ziGvOMYHdKPzKlGlMEHLKU7jPcuOOra2y9JDZrKf9bbieOuF0bf0jeiPWBMDCGrlKP26v8pfZkQR94IvxWG6vQ==1ZgR0mFOXfmQ6SNZCqUnkqDkuAs+BNHRTqzBFBnsnLtxfhVIw3yUDsyGgmp4PMPgs5pJUkICXSEO1jgn6mw+Rg==ohIIuxMHl6Krq1vOJRH9YVG0K6GpTieAPibgGjZs/hXEM9QYGQH/1xaNVcg2gDUWVnE4/Rs8d7uQwn5UvoViZg==6BGc+i0Sktm2SHdvQW0IuLXr4ONAzgU95aWcgqJCJK22B6zjvANtvNxGcpnDuloup4X8Sfm3jVABxUn79HEbig==blBhTaZBezRL8+efHezJT0X9Y6qAZapLoFiKVEZaQqEZgsy82Ajw2BzGRLAuSRiYECsGdGpojJIYe/Q9dL5qVA==S1TeTKMKdTBnKv7JDRcOBFnOTAw+tdDo3tp2TtYEX2iJC4hgqaEsxP+n7RYsZAngHjxWP2NGK7vPqoUbsMRQMw==vkCZT8aQ1yQyL0439VCJ24/CHmiI27rQnE2we9TWAwbULDPGzAqZiKSjwhYg8mGWHg1W8DMEpxHN3vz6Z2Zl+g==ks+Xk5ettptaX1mtlhmaR+Yqi09XB4dNqmVYq85/EHsVipBa3lRICDIe3Lpy3QSWllbU2rFUVyLLPHd+6hnb7g==L9yQowx4ui5SqqhRvQ8qxMwt7lF8wwpMIZIq31N7LMIk9OylLd6o5DaAOvs+uSBPm77D6Vl6kw2UlKJtzCFsjA==Pay7qzl/jHHW1kexGLjdZL/j5CWzzyX8b16wWgmZS7dkqYizxXVoSFI/49g/ycy0X8Nuh9Rfm44S0ls2P2PGng==W5ij+NTdHHf8Rkt4d6t+Vx/5B0X1Fqg3x8Qth7owKx8fEYWtIWHSlMizWhbsQ2g+bid5BEZAeO0gMz4qStof/Q==aMd0QcUJvSTi7Zd5L557PPeKiMCtM4RfNiXl7HDRRqetR1af7dixUms2Y1+zKIHPyXFdIxAHaDicylhAg0CQEQ==xgeW8B4DnB2KTnoEA/4IXgGaGI3qRbDrLLo7JnjIgxJ7INPHbWDan8r1Cjm/EBrIb1+Pvr3n32O+DQOzi0orZQ==0llxwgZIjSUqi4pObza8RfKs+h0u17oiczM2gNQVISxdfTdtlkRetS95JMpC+YyvoNIGv+GlYqqRRQU93mWUDg==UUuwhogY6EGeMKaGLeQJ2fDQh5sOlDJdf2q3fV8SbFrefp7waJUNxyafSr+ynPptEA5JgIZZU9Z++HhkslkDLg==JzD8C/TCr+/eIkOv2qXsZ/O9EDMNCRiYTFxDNhJw5diZ2iD+NoXGAylUCB1lvV7+L0s4Mcl5OxTZ87xeYuS9Hg==9/+VlSOPl2LhRnWZpjEUqUPK6cLTEWAukR82h5/gqJjZWGTxUzONj6aHT2t8tXcjYD/EalgQt/6I1sDYUslnYA==OGWV8maWQLRF9Ir/JmtokzABrW+OtCf0slubAYeRRm0frYY9pmvUaix0QyEyJA0C5nXP32+2vA8pS4EV9Zg9Dg==16YHkJw98mPkAiSA6BUFLgwlcl8gwGREeZchxJLd2AnaVhF4STkFfdN6T1WQEFKUxG9kOx3zFdQnlDahJRighw==mdpxvwfGtTOMvWxhvtsDSiskY0ZmFHdoz0jfxFw3xUdieTa8YTHe/W2j3qBqS8Vc+NXwsMYNHcFhh3R7TezFYA==BXNKFnfiv/wPktXWAdGfzMNcIg8KKmGaWkPdTaViiNGayyYRyrw3qDXyIBmFQh5CrAMuRXR6xqNwSCRe7TiSwA==S87BgyojzI0O1ULb8SmTkmJsiOUgZVSyevygaNJuqwW0RAdCSYoVUdc1cfhaTt+YNhuW+2pa5itBzWG+B+loug==l/iy0ASYKtr5EB4PGKcSbI4y/aay0EMWNbh6soCPycxCiU7kgq5XHW6rQjj2B1+fxrEeMEZh64oMAe2uoxblRg==cy50uQyuVVqkbrmW5KanL9va/gEzTWpDKJ6CQrLdqoqX/6BwQWN0FcRDnmQbjfTYJ1OLZ8jGsO1JQFRhL9OB1w==cbbmdci3xqIxgof7JXy1uowpf6YPFp8G/S3JnmDLLKey5pgsd5ueWDVymFiFpwwbHmmfwIf9/gELJSAoGFf6hA==LceMHjnijLnSxg1RUu+PqNsmjs3vlWRSl/+FGsgGY54wRmbMeFHyHdT4yNj/CBbFAsu3c4MDPcYAcZDgpUEqmw==ll4NRRyPkE5wjhTQ7o+PtV6ok7F5jjwpQYb4rjpABfJ+F2qZ+jCYQFoEuCcwJRzN6sSBk9qlP3YqDKSceVmDGg=="', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, true);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (23, 'shop', 25, 'order', 'undoing', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/undoing/reserve/1', '01a2d898-6d29-74c2-9ff6-054c3bb45215', 0, 'done', 1, '2027-01-02 22:49:57.839488+00', NULL, 1, NULL, '2027-01-02 22:49:57.839488+00', '2027-01-02 22:49:57.839481+00', '2027-01-02 22:49:57.848225+00', '"Mv+C87ovdUIMzFXCuJBYMv9ffj/ed3t6uJXuo7M2ecEokh3Fcj5JZOHOAUBOVaoJETKWaW3Wzp+i/YyI+xrWRA==BwYCekIrCJsj4Qyth5F2A8A4bB6Sejd4rFuXQLpo9yWCxeytBW8HIKPbzF9dmUlgiQksuXmNFjioMF9wtbNgcA==jm4eiPNd7x8i+VCPoVLRdRtUxmjEI5qvO3IOaeYKtdNDyCZrVJBx8sd/5slUyX/Gx6aU/9tpWdFMXLTXwyl4Mw==7AkrXAHAQHlE8yw1jUWdwB1+9DMDbiUopIOFMhbEIDrCE+rdvDUp+0ZI+3vAYsgfjl2DaJQzbEA0fYUaCHe8BA==VFTrkggXJ8S4ggLS4yQTNc6dcTu9Q7TSpWT1AXWgWMdTO1recKu+86yfivyAvoNB7TpYl/5Fqn8Bk16BW6pmzA==WTCBehDs2RFSZ0n/uztTeQmH4Ny9DJdq/pUGGRnL5NEPmLLkgx6Hw2xkdFgTnjvz1iNhHNZqoS9OEioahb5YLQ==PE/u1aStrwWwez8wtrFRZNzbUy08sUhfR+NcWrxX0o2eLpRT02Ol/0UdSuqV2u9ykDpfUQ+qv3EiO8AjBsmNOQ==VFNE1m0VWG/A3rusRkrGOR0UWIN+x0TNpLZIR4AGUd9/efpmmJJObVbRDtYxQBsUR2B5fTX3DbXnffblfvrPEg==m7EsR/0s7xfHEB7OI9+190Ek40Zxk5mjn0giQOTdRISawQQ8ilHGiwkCX6JwIVz3FGWq8N+06EFZo1biewUSwA==nWhAQZQvirlRk1yckCFIO5iNWKL3s5FyKG8Z3fAhx15LYbscLVER7wDl0jxmeKuJbn905oUVbZcdXceYEWbvMA==82px0SIAB75AED3I8Q0h7hBGKDn23009enyG2QAxRXNoxlqkHMed+iSGV92psQK4aTVpc0OP3PiXfk95a0mFSA==7qGCH1Vdxu7WdH4pzBTW7DuWdiQx5a9Q9QyvYbdraeOseq/3Nyy+PDe3kXQvDFQGr6VBzwf8DLQNJXja9viy+A==Q5gcx/57MpjFCBXtQoZgfDole/0kli/IGxc7Qb/w7hApjqXjTuhikcpv7OM/fFui7SWNcOBCuG6A5hY/Udr0fQ==pgacV3VFPrqPQHgonkfNol/DlD4pZzNytlTD1qFdzEEjPi71uVXwZmMS1pzx7p5s4BHEwj2NNVsjCBlH2+zKHQ==65UWgntaXaMmluWvmWdijqpPd1VJq7s3eCMB4FhwDVe/HMJORfI5BUHi8ZYB92QHgP2w3ciiJyamCytPDAYEDw==/5xxVdK+Frxrj/JXL84CAbb60vtoFF7GVyhbaUOzsB5qlpq44Sr2gikTes/ZzrFW7X6C7dcufGe4LNLTP627Ug==b+EK3Eb5hsEhqHhITdn4hvZb+MGYXyLbKELxucBbsl8yS/UtD0z98x7XbAFgCNU1Ph9yLLUpO4Q52XEkaadG8Q==xFiG/sGt3lu8K1reMKyjanQR7K6zj5hkLleYr9lthYmfOUANHHx9IMqPob3qaRE4gfHJoGh3vLLfr7TIU7JzwA==/JiQpl7f6eaUu/0uB/fvRZsF8zX9fisrGeFWh+ukbAjj2M4eTwT1ogKz4cj5dEnH1WEN7LZ27FE8jrmBYNwDjA==NDQmU63DxQXvmBVVJiUIlYcMZYNSB5w/upAtZHHJ6LfnF69+xsvYZbgte1jG7yG+syZLK+qFenQdMpr6QRuNNw==XlGPsZO6mdLDDmsEAmh85erJSB1VRr2dx9TEqYqH2j23IqWlSw4TMsm3X4TQriEH1xSRerTZmlUounsK/nY9fA==GKM7Swx1wqL9d5LgF/IwZ2ZEVW6Gsdec+m1bBWm8nJSycPRX83PiXYCyVbLTU/zLpPwvS2MwGUnJjzoF9ByOTw==oGl2b/qklgRtqbV8qAF+4C5P59+ZbwUi0vevZjcr4tXk2Efx11WwQFMiCLZRVl3u/zEET0HX5Fs+yLiu4hY/Ug==sU56BKtL1PvQAHHpG8V3NjYzgjXl/deDnTkdcpmIlKO3VhAGzhZnJ6PtlTys1x9NtmxuD6kYoyshiEHB7yhaDg==qHJxHsApX0cIJ99hXPIG8Qa5+iCPEEkEoc+AU0mfdINzA8ccqle8ZcafUtJMfZSRTPkjbDuVM+/JKmnXwHpGsQ==JYY2F8+/oFiEI/2z4KOlzfS8Mkl0kJcX4otJLZa7K+AvZe4faq0DbrCKmzP11WwfHyHOKG6wTwO0BQmPj7NafQ==bV9OS4fJW5GifsijkW6GqFQivHffRRKyiCblwHizDBEWBCeM9RNuj+k/7AaA3mFE5lZuMVvzDci+FXqf5zpzGg==p33C7hblA0wx5G/61Hfdkv9bemUhL5mnvboKeM1FAysnH2xZSdH8UqDHBK8dNTi60lP/cp9PcLk6Bf0Bnw083Q==6bxVV4z+82Gjh75a1HakXHomrzoF0c9AA3Nv4AyNz8OiHCDhoeNySEHn7QSRSg9LJ1C0hs4QZNn+yaImcDjvow==i44tbuwepPm4njP2EzuvA1qarnfn0kElz+FNxCDy9dH/EYLj9QU7vgn0vv7wirACgOILv14aNYeNFmelZdqy6A==KD8zjHDld3YF1WlFJb+CFojRhwb1QLtmQsASA+FwB+aBqnFlozNiaAtyvK2V0BB28XQCmN+celVeXf2ua7TAYw==9+olsJuYcCwCX3bPPUXs/GOej91LTffdNruRl4SRGQRdG8bn8GsR/+jKs3PytA6Ywi9yDoi6sJjPFiwKkrVNnQ==O31Hqk18DpB8CN+LfUEYBYVTWTS8nOtLpi9Za9tGr28sWH4gpZp6UiGX8V0hka3GyuhLZMJdZivsvuB67alEbw==JqKERcv7XThuNsNdK2JA24pUNu1KOPW0I8Wp47QBH9NwvtveDCBvfO364Dr8u8LwjtBw5b+YJAi8KjKFKqH+2g==IoCgLRSxii2Wl/HiMQmgd6lTFgcZIGwytoSiYm10JxTyCG7acv8GqJtRM5PbUA+4jLAThrt2lpIdY9qnHqVu1Q=="', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, true);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (25, 'shop', 25, 'order', 'undoing', 2, 'charge', 'invoke', 'charge', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.reserve","payload":	23	},"context":{},"hasLookup":true}}', 'order/undoing/charge/1', '01a2d898-6d29-74c2-9ff6-054c3bb45215', 0, 'done', 1, '2027-01-02 22:49:57.849035+00', NULL, 1, NULL, '2027-01-02 22:49:57.849035+00', '2027-01-02 22:49:57.84903+00', '2027-01-02 22:49:57.852045+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (26, 'shop', 25, 'order', 'undoing', 3, 'ship', 'invoke', 'ship', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"reserve":	23	,"charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0}}}', 'order/undoing/ship/1', '01a2d898-6d29-74c2-9ff6-054c3bb45215', 0, 'failed', 1, '2027-01-02 22:49:57.852726+00', NULL, 1, NULL, '2027-01-02 22:49:57.852726+00', '2027-01-02 22:49:57.852721+00', '2027-01-02 22:49:57.868552+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-02T22:49:57.866Z","attempt":1,"source":"ship","stack":"at project-0.mjs:35:35","refused":true,"refusal":"definite"}]', NULL, NULL, NULL, 0, false, '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{}}', NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (24, 'shop', 49, 'order', 'running', 3, 'ship', 'invoke', 'ship', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"reserve":	21	,"charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0}}}', 'order/running/ship/1', '01a2d898-6d0c-784b-acf4-3962056120ad', 0, 'pending', 1, '2027-01-02 22:49:57.843408+00', 'vm:15928:def9800a', 1, '2027-01-02 22:50:14.635294+00', '2027-01-02 22:49:57.843408+00', '2027-01-02 22:49:57.843403+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{}}', NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (27, 'shop', 25, 'order', 'undoing', 4, 'compensate_charge', 'invoke', 'compensate_charge', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"error.platform.ship","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true}},"context":{"results":{"reserve":	23	,"charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"stepIdempotencyKey":"order/undoing/charge/1","hasLookup":true}}', 'order/undoing/compensate_charge/1', '01a2d898-6d29-74c2-9ff6-054c3bb45215', 0, 'pending', 1, '2027-01-02 22:49:57.869335+00', 'vm:15928:def9800a', 1, '2027-01-02 22:50:14.63535+00', '2027-01-02 22:49:57.869335+00', '2027-01-02 22:49:57.86933+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, '{"input":null,"event":{"type":"error.platform.ship","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true}},"context":{},"stepIdempotencyKey":"order/undoing/charge/1","hasLookup":true}', NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);



INSERT INTO sagascope.event_p20270102 VALUES (1, '2027-01-02 22:49:35.305061+00', '01a2d898-1539-7510-9c6e-a4891a9a2721', 'sagascope/client', 'sagascope.start', 'late', '@hasty', 'hasty/late', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2d898-1539-7510-9c6e-a4891a9a2721","type":"sagascope.start","source":"sagascope/client","subject":"late","time":"2027-01-02T22:49:35.289Z","datacontenttype":"application/json","data":{},"correlationid":"hasty/late"}');
INSERT INTO sagascope.event_p20270102 VALUES (2, '2027-01-02 22:49:35.332825+00', '01a2d898-1559-7e00-8273-eed44d29e733', 'sagascope/client', 'sagascope.start', 'family', '@trip', 'trip/family', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2d898-1559-7e00-8273-eed44d29e733","type":"sagascope.start","source":"sagascope/client","subject":"family","time":"2027-01-02T22:49:35.321Z","datacontenttype":"application/json","data":{},"correlationid":"trip/family"}');
INSERT INTO sagascope.event_p20270102 VALUES (3, '2027-01-02 22:49:35.408671+00', '01a2d898-15a0-7bbe-93ab-a8ed94e5fd7e', 'xsm/hasty', 'hasty.reserve.completed', 'late', 'events', 'hasty/late', '01a2d898-1539-7510-9c6e-a4891a9a2721', 'hasty', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2d898-15a0-7bbe-93ab-a8ed94e5fd7e","type":"hasty.reserve.completed","source":"xsm/hasty","subject":"late","time":"2027-01-02T22:49:35.392Z","datacontenttype":"application/json","correlationid":"hasty/late","causationid":"01a2d898-1539-7510-9c6e-a4891a9a2721","machineid":"hasty","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (4, '2027-01-02 22:49:35.44142+00', '01a2d898-15a9-743e-ac53-f758cfa81c88', 'sagascope/client', 'sagascope.start', 'done', '@order', 'order/done', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2d898-15a9-743e-ac53-f758cfa81c88","type":"sagascope.start","source":"sagascope/client","subject":"done","time":"2027-01-02T22:49:35.401Z","datacontenttype":"application/json","data":{},"correlationid":"order/done"}');
INSERT INTO sagascope.event_p20270102 VALUES (5, '2027-01-02 22:49:35.446767+00', '01a2d898-15cb-7a62-bc6d-9375e1c92cbc', 'xsm/trip', 'sagascope.start', 'trip/family/book/1', '@order', 'trip/family', '01a2d898-1559-7e00-8273-eed44d29e733', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2d898-15cb-7a62-bc6d-9375e1c92cbc","type":"sagascope.start","source":"xsm/trip","subject":"trip/family/book/1","time":"2027-01-02T22:49:35.435Z","datacontenttype":"application/json","data":{},"correlationid":"trip/family","causationid":"01a2d898-1559-7e00-8273-eed44d29e733","parentsubject":"family","sagascopeparent":"{\"action\":\"start\",\"ref\":\"book\",\"effectIds\":[\"3\"]}","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (6, '2027-01-02 22:49:35.457268+00', '01a2d898-15dd-764b-83ed-8f7023dd96f9', 'sagascope/client', 'sagascope.start', 'pending', '@order', 'order/pending', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2d898-15dd-764b-83ed-8f7023dd96f9","type":"sagascope.start","source":"sagascope/client","subject":"pending","time":"2027-01-02T22:49:35.453Z","datacontenttype":"application/json","data":{},"correlationid":"order/pending"}');
INSERT INTO sagascope.event_p20270102 VALUES (7, '2027-01-02 22:49:35.473845+00', '01a2d898-15f0-75ce-b1e3-1bb942df029f', 'sagascope/client', 'sagascope.start', 'declined', '@order', 'order/declined', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2d898-15f0-75ce-b1e3-1bb942df029f","type":"sagascope.start","source":"sagascope/client","subject":"declined","time":"2027-01-02T22:49:35.472Z","datacontenttype":"application/json","data":{},"correlationid":"order/declined"}');
INSERT INTO sagascope.event_p20270102 VALUES (8, '2027-01-02 22:49:35.516658+00', '01a2d898-1608-7b58-b04e-1358c59ad127', 'sagascope/client', 'sagascope.start', 'cancelled', '@order', 'order/cancelled', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2d898-1608-7b58-b04e-1358c59ad127","type":"sagascope.start","source":"sagascope/client","subject":"cancelled","time":"2027-01-02T22:49:35.496Z","datacontenttype":"application/json","data":{},"correlationid":"order/cancelled"}');
INSERT INTO sagascope.event_p20270102 VALUES (9, '2027-01-02 22:49:35.547906+00', '01a2d898-1628-7e12-a6c9-45e08648e320', 'xsm/order', 'order.reserve.completed', 'done', 'events', 'order/done', '01a2d898-15a9-743e-ac53-f758cfa81c88', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2d898-1628-7e12-a6c9-45e08648e320","type":"order.reserve.completed","source":"xsm/order","subject":"done","time":"2027-01-02T22:49:35.528Z","datacontenttype":"application/json","correlationid":"order/done","causationid":"01a2d898-15a9-743e-ac53-f758cfa81c88","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (10, '2027-01-02 22:49:35.547994+00', '01a2d898-1631-70a0-8048-efb72dbd5bb3', 'xsm/order', 'order.reserve.completed', 'trip/family/book/1', 'events', 'trip/family', '01a2d898-15cb-7a62-bc6d-9375e1c92cbc', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2d898-1631-70a0-8048-efb72dbd5bb3","type":"order.reserve.completed","source":"xsm/order","subject":"trip/family/book/1","time":"2027-01-02T22:49:35.537Z","datacontenttype":"application/json","correlationid":"trip/family","causationid":"01a2d898-15cb-7a62-bc6d-9375e1c92cbc","machineid":"order","machineversion":"0.0.0","causationdepth":2}');
INSERT INTO sagascope.event_p20270102 VALUES (11, '2027-01-02 22:49:35.550977+00', '01a2d898-163d-74af-81e2-02a63b9f791d', 'sagascope/client', 'sagascope.start', 'refunding', '@order', 'order/refunding', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2d898-163d-74af-81e2-02a63b9f791d","type":"sagascope.start","source":"sagascope/client","subject":"refunding","time":"2027-01-02T22:49:35.549Z","datacontenttype":"application/json","data":{},"correlationid":"order/refunding"}');
INSERT INTO sagascope.event_p20270102 VALUES (12, '2027-01-02 22:49:35.586456+00', '01a2d898-164b-72d4-999f-c6935b0dfff5', 'xsm/order', 'order.charge.completed', 'done', 'events', 'order/done', '01a2d898-15a9-743e-ac53-f758cfa81c88', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2d898-164b-72d4-999f-c6935b0dfff5","type":"order.charge.completed","source":"xsm/order","subject":"done","time":"2027-01-02T22:49:35.563Z","datacontenttype":"application/json","correlationid":"order/done","causationid":"01a2d898-15a9-743e-ac53-f758cfa81c88","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (13, '2027-01-02 22:49:35.661677+00', '01a2d898-1699-7cc3-8faf-484bc9a1702a', 'xsm/order', 'order.ship.completed', 'done', 'events', 'order/done', '01a2d898-15a9-743e-ac53-f758cfa81c88', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2d898-1699-7cc3-8faf-484bc9a1702a","type":"order.ship.completed","source":"xsm/order","subject":"done","time":"2027-01-02T22:49:35.641Z","datacontenttype":"application/json","correlationid":"order/done","causationid":"01a2d898-15a9-743e-ac53-f758cfa81c88","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (14, '2027-01-02 22:49:35.661802+00', '01a2d898-169a-79fc-bf6f-6f7121812237', 'xsm/order', 'xsm.order.transition.completed', 'done', 'events', 'order/done', '01a2d898-15a9-743e-ac53-f758cfa81c88', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2d898-169a-79fc-bf6f-6f7121812237","type":"xsm.order.transition.completed","source":"xsm/order","subject":"done","time":"2027-01-02T22:49:35.642Z","datacontenttype":"application/json","data":{"results":{"reserve":"PFuJ+CIWsLXkJyjKhj5llxaOjxjJhFQrQ0WY8GXbVM2xgcXUzySYIkld5rB/lSLqArcJMG6CNP8PMd/YVAj7ew==J4oK365LhasMjma4UhLfjUmZ26z1OmN/8eh0cmyF6FJYKXYdXDoetDFO2FglblK/2xQnfAdfoXVdMeejWqdYEA==VcE9sYklndSLpY1Vq09ZO++6mBIoIjlJJx8LeoFttjOWrFoKnHphPl6uke3ohUTW9NE5KT2dNj5T+PAI2hUvxw==HWGPRV44Q6gt8W3u15juCYSfKkC/8FMnbk3svZPOsDnHOI3Pr1ecXKytAJdSFLhqmNmEE7YqZ8Lgtss4JE4DyQ==JbIkpfTiKKPkmXtx/CuWYFSNYelwGMP0qEe55be4aaEGPwCJ0jzFTyUE1cQQH3VlcfiKmt2K17ZqDsD9CXx4Zg==02pH+y/u2NYcDlfpkiwVNn/1bq3cSL8J6oLVDMODw/D3U7mMvDNfKn3J5/pHpYA3Q82sVKarPY7Pt9jdHQRuiQ==DjMwaOoftX3xCtJRLBbWY9QY1qXq3a2fgbbmEzuiQSYWtFhsMrmkyIBpttY91VwL2H+BUWU5XluNjv2H75MN5Q==vVpcaYOyzGpArwpZj9U/vN32U3AAoheXoT13KWCNGKAr/Htw+ITqVF46x3ObO+OJbZ5x3KJXFE5dlUqf8edp+g==rmYmXcACv0B8vT2t8x6Hr2D3TfHqIstLKZUCHTZzc15zeDE5n+xhigjA4RaVMGd8CJNXp89DoieDNwrAOt5rFg==vTa720Zk7UZciUX5ulhe9YYqIW66+ipe/EBbKcRyvTSwxYbW40tk8yubj6vteWyKYJFZQVnFkjdojGV63/B1pQ==Djx1s4zi61ztAoyC16dxyieXYfW5XhMpkDJj/15dAbwwAZKsOZZRA/N2uS3OTZSpIEayA8Ns7oLVysFcwYXr5w==UQb9f64OkVew612vCGEKUk+gidfB3L2KbTVP0P1HGIJ+X50gtD3PfYoqDWlBJyXcSWRpN1r5oCLj64qOrb0vBQ==vsmjfYs9m+7b3LNuSHnG/Rt13aO4tY+89V9GN+KUPVrIzGLfhBqtvjOlkUCOfaIKvlXvMdb1wDYVUerNdJKq2w==ZkAJpVRwLT5jwUyc7GwknVhwRAsXnTTqBG3oMP4KpV6IuE2Ers3nfwNu7Qf5ZCvkc5EvKFjC5yxyi7ku1cG0Cw==qTWl+64tm+vZJ+xlLWc8LEtggFCKd00467jFogdKBX2ILX9jHPkl2yg1BLyLg1cqrcxAb62LYtcKH6q84zSydw==Jm3ev1KK3mOOTodbA5+exH0VxTz9v1LFOr0W7bwEoK4QFxky6i/e9a3pRgYuQirXt1F+llLyY1bahezhlw67pA==/vejE31NakrU9xd3v2q1kivTmacC4vJTNYO59FCQkaWop0H2YXQuUaSD9Y881hkeh34l7oQ/bPdzTMrTilrRsQ==7x4j7kaQ2D74e+WsBIhN+cdi18J7pkzym0J3nHEe+N3SIrJxRmMt+vIyoEIou2VEelbQ+SLUxbvKIis1bAbZAA==oEvyxl04WwDLVuRSjMDmKTCqEtSK7hnpzrSJQtIEZLXEdpPf+kGaPm5K8lNe/LSR6Jh8SbzvpNNQJZ0iiojrlw==NuhlPSOjRhZcZj72DTLnXcsnI6hygm/LI6HU85JivWsnfEpslfsSbfIc5digf6eeHDURsoHr3EItQecaFoA2gA==jOlaSfBFnbvCvPhLINLNKSpo1pP+/xN+Eb5s/dtfnNuMWGYrlCoNmkdDIdLPUcDR6Q1MZIabrZhSCUop8NAroA==PotGaQfyiMlBL9lkYGFJgAR898gDU+p5Tq6lcdZ68kEvhyYfbUxtyfL5aFOgrVGK5ijry6ZkORh3x+8qfXXsyQ==KkmjlTJyddde3GQyLnYWrsjiwqJFZpYYC3YoNW3ImejkdjoIZoD4Oy0y5TzYEWCaOcZu6+Th0knOBc3gRsLEwQ==haSnGn4INHGlg9CHMeemrVEq88cGSVErjJB1A4zjWA+WKEf8NjGnO+3LCQ2khXv9HOfBH6Q5auG8JkxxvHj4Xg==MmSqgsRCfvJkrxsSVSG1NFfnOgJch4nlKVVKozhKveEaexITX8YDYWL0UvTpia61Ne8r+egZbh6h43U6BFwO0A==wWItCMXB5S/khlfv04o/K70YSfNPmZyLOOvGt1AWJcPiHKhUdWUpwlZa7+usWLHZPQDD14k2+W2xCkKSjosfCw==dTqkRB95Z9v1ee02JMYDOAibKj65r9lv7kPZV8dknr4UlUdIuEozsXRjq9/UbdpFP+qC7DkBlVMN5PZ7L2PEHg==drUVVUVrcr1zRaOwY90hc5HSASzy/DglPiJIjCj6ff7pdLba8yNUzyyI5L7RjFGR39LvI0WbLj9Wgq0+yndOGA==Szi2NHixG/DCLcMtYIE3bvl9TAzV03jZGMfi24QtLm9qKpSsXNzGHnwFGi5OxcKhwS1Hs4xtg54b0ENWLD/tQQ==foA/cXndLimiLztThApj1YFG9bdz4VEfqMIJLkmf7GhRxjYFuqbJDsmiqKmRdqXdN+6Vnxc4rQdix32VSHZ1cQ==JfHOmf10ch82OXvRO4JDDJXValQ840TaNEpOVV4ff+8UK8nODfsjSxp+CRM9KSWbtaY4z+kUMUxqr79Punf85Q==wGppkfl4/u2BLEu3hNHckarB3wso7Jnom2hUnxe7YINfLQLd7AhYh5lFT+dt9Bk1o0DyLFsMknY6BCY5PxGDTA==LHvrPDWIZodAvXB2VO5Hb10FEL8HaUDRZzrEczBU5RBwuA4OS6EqZGVhra7f6tu0WMF7lqiriZ0RWTTfVyys5g==s8Kc7Ze2dyqfpM1CMA1cq9bhSiX2qOwnWl53fMZrVXLdSqXYT1LYeVRjmLgDbf5lxcxqv6fSjVERYkHi/d4/Dg==mGkHFegXfiI/A6LosKwKEmGEkkYJb+1j6lMuxyJ2f/0mVGcPeSlyT2yNeZfUtyQoepJeB5m9OwU1RM0oDI51OA==","charge":"before","ship":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"correlationid":"order/done","causationid":"01a2d898-15a9-743e-ac53-f758cfa81c88","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (15, '2027-01-02 22:49:35.67825+00', '01a2d898-16b5-77ff-9d42-b5dbe617ccb3', 'xsm/order', 'order.reserve.completed', 'pending', 'events', 'order/pending', '01a2d898-15dd-764b-83ed-8f7023dd96f9', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2d898-16b5-77ff-9d42-b5dbe617ccb3","type":"order.reserve.completed","source":"xsm/order","subject":"pending","time":"2027-01-02T22:49:35.669Z","datacontenttype":"application/json","correlationid":"order/pending","causationid":"01a2d898-15dd-764b-83ed-8f7023dd96f9","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (16, '2027-01-02 22:49:35.678327+00', '01a2d898-16b6-7780-868b-14c521dc30b2', 'xsm/order', 'order.reserve.completed', 'declined', 'events', 'order/declined', '01a2d898-15f0-75ce-b1e3-1bb942df029f', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2d898-16b6-7780-868b-14c521dc30b2","type":"order.reserve.completed","source":"xsm/order","subject":"declined","time":"2027-01-02T22:49:35.670Z","datacontenttype":"application/json","correlationid":"order/declined","causationid":"01a2d898-15f0-75ce-b1e3-1bb942df029f","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (17, '2027-01-02 22:49:35.678346+00', '01a2d898-16b6-7780-868b-14c521dc30b3', 'xsm/order', 'order.reserve.completed', 'cancelled', 'events', 'order/cancelled', '01a2d898-1608-7b58-b04e-1358c59ad127', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2d898-16b6-7780-868b-14c521dc30b3","type":"order.reserve.completed","source":"xsm/order","subject":"cancelled","time":"2027-01-02T22:49:35.670Z","datacontenttype":"application/json","correlationid":"order/cancelled","causationid":"01a2d898-1608-7b58-b04e-1358c59ad127","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (18, '2027-01-02 22:49:35.700344+00', '01a2d898-16c5-78d7-866d-9643b07e9afa', 'xsm/order', 'order.reserve.completed', 'refunding', 'events', 'order/refunding', '01a2d898-163d-74af-81e2-02a63b9f791d', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2d898-16c5-78d7-866d-9643b07e9afa","type":"order.reserve.completed","source":"xsm/order","subject":"refunding","time":"2027-01-02T22:49:35.685Z","datacontenttype":"application/json","correlationid":"order/refunding","causationid":"01a2d898-163d-74af-81e2-02a63b9f791d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (19, '2027-01-02 22:49:35.720463+00', '01a2d898-16e2-7ff6-aff4-8de93a878656', 'xsm/order', 'order.charge.completed', 'refunding', 'events', 'order/refunding', '01a2d898-163d-74af-81e2-02a63b9f791d', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2d898-16e2-7ff6-aff4-8de93a878656","type":"order.charge.completed","source":"xsm/order","subject":"refunding","time":"2027-01-02T22:49:35.714Z","datacontenttype":"application/json","correlationid":"order/refunding","causationid":"01a2d898-163d-74af-81e2-02a63b9f791d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (20, '2027-01-02 22:49:35.757356+00', '01a2d898-170a-736e-a67b-6b889e861d02', 'xsm/order', 'order.ship.failed', 'refunding', 'events', 'order/refunding', '01a2d898-163d-74af-81e2-02a63b9f791d', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2d898-170a-736e-a67b-6b889e861d02","type":"order.ship.failed","source":"xsm/order","subject":"refunding","time":"2027-01-02T22:49:35.754Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"order/refunding","causationid":"01a2d898-163d-74af-81e2-02a63b9f791d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (21, '2027-01-02 22:49:40.473673+00', '01a2d898-2963-70c5-ad1e-f2a2e3412e94', 'xsm/hasty', 'hasty.charge.failed', 'late', 'events', 'hasty/late', '01a2d898-1539-7510-9c6e-a4891a9a2721', 'hasty', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2d898-2963-70c5-ad1e-f2a2e3412e94","type":"hasty.charge.failed","source":"xsm/hasty","subject":"late","time":"2027-01-02T22:49:40.451Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"hasty/late","causationid":"01a2d898-1539-7510-9c6e-a4891a9a2721","machineid":"hasty","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (22, '2027-01-02 22:49:40.617259+00', '01a2d898-29fc-7787-a8af-ce071dfc4f38', 'xsm/hasty', 'hasty.reserve.compensated', 'late', 'events', 'hasty/late', '01a2d898-1539-7510-9c6e-a4891a9a2721', 'hasty', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2d898-29fc-7787-a8af-ce071dfc4f38","type":"hasty.reserve.compensated","source":"xsm/hasty","subject":"late","time":"2027-01-02T22:49:40.604Z","datacontenttype":"application/json","correlationid":"hasty/late","causationid":"01a2d898-1539-7510-9c6e-a4891a9a2721","machineid":"hasty","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (23, '2027-01-02 22:49:40.617374+00', '01a2d898-29fd-7ec8-bd38-d9ee454ca156', 'xsm/hasty', 'xsm.hasty.transition.failed', 'late', 'events', 'hasty/late', '01a2d898-1539-7510-9c6e-a4891a9a2721', 'hasty', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2d898-29fd-7ec8-bd38-d9ee454ca156","type":"xsm.hasty.transition.failed","source":"xsm/hasty","subject":"late","time":"2027-01-02T22:49:40.605Z","datacontenttype":"application/json","data":{"results":{"reserve":"c92fihaYMheKhlZXOsLHa9qf3HkLWGxATyUe1T1dflK0D3QnjhtnyKcFaLfKc+X2IxUHVbiS9lADjG5LF8lL7w==NYl6ana+krEhhsTP7TrR5VVrD+dPccxyJLKf7QMfvdCpJvRraEIX2XczLfqcGodol28p5rrKM/Scuu605mxrJw==agdQS0SvbSdWrH5FjE4jw4nIYiaW+x/vbMz41LEEwVICzU/9lEe8b/XC6Ux9+r4YdKIAv44WElpjb3GoVjQC0g==KQTmMbMvWhoDwUe1y+Qwc8D5teIYS71LGv8DmQGVRY76Lqv+5YiZbNoDXsa0W9e0IHFuXzh1+SNZs8TZgYl4rQ==QU/7VDOY4NmMgdKsxPqiBo/l3dumbMC9zihgh6hb0KDs6IGQ1M3zvAT9Nk5NN8MEH8jkh0njWc0TnSx55oGX9w==AImFj697Pz01hp/p55pGnCq5tjtBUF4lEoee2MP5OSomnIDf61/RAUL6Ny12dyqpjTkFu8T26zBMys2etc4FQg==0EPcq3RHsSvjZZp9TrwXSn48yq4kfQv2hKHnNVvQzp7uZLmMob5e0uNxPtpIp3m5Kye/jV6o7UOU4F8cG/tsHA==hHyPkPuiBqNPurVpR2r7c8GFWVYrl4NgYqoTXMJJDESoF/xOGK5+ER9C42KlfCN680fl0zAd2FoBMwgudtxAQg==Q5J+sWVJaeT/70AEF/74nWT6LfM1v/SuVODueXCG2iBLHYLa0rRxykQ6s4grXnTsSNVdZLMowvWCJk8jme9qbA==eohIkh/kwdAqdClEOpRCnGvCqVoNYMKw+C60ZluZpfBpDCY60Bm3MkXKMte0BFvD601yGrIKG5baCIgx9dQZsg==B0d8kYKKGVUVeBDPL5IZLli6kLmxX2NZbEhacPm9cu4J2QRiakQwbeg7BG5pOpRHq3vI/NRCpq3Xvpa9cxD/tQ==+WEctz42Uz54bq8kBRaJKamG+wiCi0ZUGdv5S5wZi3WpVr6iRu2b305hGpAkV6+hZBG58OtW3hAfYj5VBIQosA==0kuAZK2GrAaMJgIYELfgkREb7brRBujnQJ26c6g90mjFLnPES1JO7LT2q8+aKsqVdN4OupAmYxl2dr9Htrlmrw==fAOf8f84YCH7nGfJylGO9QxlQTmAnR1mlWGH/oGpQE4xsXU6rU7lOBxYvFcN5C0WaERdlf0us594ixunyelltQ==flJiHwPEDz3/qnV6Th8E1V2bMzQ4WS/ISP4S/rNXh6qTTiCcZJWp0K545yq4/mwtnApRqSHmB/VGyfOHxvT+Bg==AtNm3gf4uvZ6nPigpR32oHfRMzUDqDL8seKFOr0zH4vmLzA4vh3eEpoh+uKA+xHrWc8aS5LJp1v1fr1pslD43w==0gxk9+sPsZNK7Ov3W2JVd31iFe6CJbWve7i2wvjQ9VRxfMcfn2h+ciCEbbtCtXTfqWzkXGqXpZTG4mUK0+An+g==o1fUvq1OkBaQ41H8H1hva//2Ehsj0zKmp/F9rVid1eSX60zzxuvHb8gGfDWa16AsN7uKRI3M0veHWuqUW1oQHQ==tyYLzoLuCezkXUBIFMwrn0QplCDC5nvTr1eIjBu4rHtqfjQY6aZ5gvWbqhOBjfgTrLZq+s6x60aOL17VKaYnRw==NrZhiGHzBLVVt63+6jWVfcElOqISUaSJ86q7wWHI3dzvl8AYWP3+TiICLQZeG3d1oOo7RIbK4I0K0aNaW6umhQ==NfYO7wQArqih2OZhsBzZXob8a3xArzdoJNQGe2YlcvN1bR+eAgRYpWcr4BVEPeJdrw6sNdwVWw+qPhVq5WYGpQ==+KjxGnOBIJJpywzBb4OULMJnFygS+9IUi/KTKaMHZsnhErBYlvHOcmCp1HufrxoXAZLU2p/mAQeFaUMNGLkiTA==m4R+CnUWG1G2ZJC87DCsDAd8jxJVL8owdBvkaaWi1u4ZAkS96WkduimdsXt9MOMJ4IheGUyUWTMYRepleBomPw==1kt5zT8TqavlvxrV3ufkwxEfWVWS0tsD+8Q2yOy6MxlV5G7ZWfpluttHnxfSAusKZEHfsv1JmxjqHz2uCBSljA==mvFWR4UgYBF2rGuYCdl2k7DMlV3kne7B8D8TZwI5T2f3Q4rjGKcrwdkL7OaeHK8VOb/Pp/vuDFs89xBBuZI0Sw==hWOg4zAnGP+Pt6LBSto12BkiQVNscGdStaCNT96R/k1QEIBAYOrRmdFjCY9K0J0zHsNxsvNyG9yvpsaQhwclAw==iboPiCRnyWrotnhPHMZdmoy53M4R61AC5+sewDQ8dq6BZlR0K9bM4i2On66NOX8idrNdJ86DCFPRUOPYufyh6Q==/83vTvcuB1ctaysdqLE9Jad1nO7ySNz13XeAsyBtqAHyLQOfAvsHF8b133ZTWjE7XBw30Rf3YgctvM8gUCqz3g==HUJkpIUgLWeA/95yD8jQ7q8RxhI5fF8EJywL6L4uLzgv6Fpd01711rrPnSK0UeY12nyuGOb3D2eLqybEUJxVbA==nYFMvOSeP1oVe6iCNWF62fbE7ARbQ0hP8idYUB1Cqh/OlacT8lcyLrVEcV2KrE+8I4qVdB1fTdSaJTGFlHg0oQ==nT4ZlScOeo8ioA1AnNDHRw4vzO+ZuCuLZYIm2iWY6yFghTU7n5XhcmyVG+4CfZM84wLa2xAHKF4u0o3yIQuGWA==xAXyNFfa34HwvBAzS8Mbw+D00loybKAoI/D/H9KoYRYFzbE+53ipGL5a6p1rsAl4JIpnPGxAPLRRizQi0oiyhA==Kh6pd6ibEvVNzMa5HAxBDUboMZhEjR74BKwhRPpN8qNct9RaEVXee0I9IXngPo/HBYCvOE3nRfNwfj4qq/qDgw==yG3LdN46Xduh8hUTgXL11WfMr51Zl7cu6fH9ymzS54Zb+YYKy2Uc6Uzdzt4qWyw+XurCTEDsigf7UCZhlRANDQ==jtuz/PtBkxtT6/rGKhv1gyx/DlkIf3x+iM6oNZ+RVf7Y5N/0LF/OYW3fl7yr0qig2AgbLwch/KurNnNaA61yQA=="},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"CallTimeoutError","message":"service ''charge'' did not answer within 5000 ms","code":"CALL_TIMEOUT"},"input":{},"attempt_charge":1},"correlationid":"hasty/late","causationid":"01a2d898-1539-7510-9c6e-a4891a9a2721","machineid":"hasty","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (24, '2027-01-02 22:49:57.79918+00', '01a2d898-6d0c-784b-acf4-3962056120ad', 'sagascope/client', 'sagascope.start', 'running', '@order', 'order/running', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2d898-6d0c-784b-acf4-3962056120ad","type":"sagascope.start","source":"sagascope/client","subject":"running","time":"2027-01-02T22:49:57.773Z","datacontenttype":"application/json","data":{},"correlationid":"order/running"}');
INSERT INTO sagascope.event_p20270102 VALUES (25, '2027-01-02 22:49:57.807441+00', '01a2d898-6d29-74c2-9ff6-054c3bb45215', 'sagascope/client', 'sagascope.start', 'undoing', '@order', 'order/undoing', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2d898-6d29-74c2-9ff6-054c3bb45215","type":"sagascope.start","source":"sagascope/client","subject":"undoing","time":"2027-01-02T22:49:57.801Z","datacontenttype":"application/json","data":{},"correlationid":"order/undoing"}');
INSERT INTO sagascope.event_p20270102 VALUES (26, '2027-01-02 22:49:57.832356+00', '01a2d898-6d3f-7bee-b192-710d33311e51', 'xsm/order', 'order.reserve.completed', 'running', 'events', 'order/running', '01a2d898-6d0c-784b-acf4-3962056120ad', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2d898-6d3f-7bee-b192-710d33311e51","type":"order.reserve.completed","source":"xsm/order","subject":"running","time":"2027-01-02T22:49:57.823Z","datacontenttype":"application/json","correlationid":"order/running","causationid":"01a2d898-6d0c-784b-acf4-3962056120ad","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (27, '2027-01-02 22:49:57.843201+00', '01a2d898-6d51-7c85-8a04-023c37eb25db', 'xsm/order', 'order.charge.completed', 'running', 'events', 'order/running', '01a2d898-6d0c-784b-acf4-3962056120ad', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2d898-6d51-7c85-8a04-023c37eb25db","type":"order.charge.completed","source":"xsm/order","subject":"running","time":"2027-01-02T22:49:57.841Z","datacontenttype":"application/json","correlationid":"order/running","causationid":"01a2d898-6d0c-784b-acf4-3962056120ad","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (28, '2027-01-02 22:49:57.848822+00', '01a2d898-6d56-7c74-b27e-880418bdf41f', 'xsm/order', 'order.reserve.completed', 'undoing', 'events', 'order/undoing', '01a2d898-6d29-74c2-9ff6-054c3bb45215', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2d898-6d56-7c74-b27e-880418bdf41f","type":"order.reserve.completed","source":"xsm/order","subject":"undoing","time":"2027-01-02T22:49:57.846Z","datacontenttype":"application/json","correlationid":"order/undoing","causationid":"01a2d898-6d29-74c2-9ff6-054c3bb45215","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (29, '2027-01-02 22:49:57.852562+00', '01a2d898-6d5b-7253-8272-6e2b0c58b7dd', 'xsm/order', 'order.charge.completed', 'undoing', 'events', 'order/undoing', '01a2d898-6d29-74c2-9ff6-054c3bb45215', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2d898-6d5b-7253-8272-6e2b0c58b7dd","type":"order.charge.completed","source":"xsm/order","subject":"undoing","time":"2027-01-02T22:49:57.851Z","datacontenttype":"application/json","correlationid":"order/undoing","causationid":"01a2d898-6d29-74c2-9ff6-054c3bb45215","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270102 VALUES (30, '2027-01-02 22:49:57.86916+00', '01a2d898-6d6b-7f5f-bbf5-99681a6259ad', 'xsm/order', 'order.ship.failed', 'undoing', 'events', 'order/undoing', '01a2d898-6d29-74c2-9ff6-054c3bb45215', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2d898-6d6b-7f5f-bbf5-99681a6259ad","type":"order.ship.failed","source":"xsm/order","subject":"undoing","time":"2027-01-02T22:49:57.867Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"order/undoing","causationid":"01a2d898-6d29-74c2-9ff6-054c3bb45215","machineid":"order","machineversion":"0.0.0","causationdepth":1}');













INSERT INTO sagascope.history_p20270102 VALUES ('hasty', 'late', 1, '2027-01-02 22:49:35.372199+00', 2, 'event', '01a2d898-1539-7510-9c6e-a4891a9a2721', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:15928:def9800a', NULL, NULL, NULL, 1, 1798930175322);
INSERT INTO sagascope.history_p20270102 VALUES ('hasty', 'late', 2, '2027-01-02 22:49:35.403771+00', 2, 'effect', '1', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":	1	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930175387);
INSERT INTO sagascope.history_p20270102 VALUES ('trip', 'family', 1, '2027-01-02 22:49:35.422866+00', 3, 'event', '01a2d898-1559-7e00-8273-eed44d29e733', 'sagascope.start', '[]', '{steps,steps.book}', '{steps.book}', 'running', '{"status":"active","value":{"steps":"book"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"book":{"src":"book","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"book":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:15928:def9800a', NULL, NULL, NULL, 2, 1798930175415);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'done', 1, '2027-01-02 22:49:35.484864+00', 1, 'event', '01a2d898-15a9-743e-ac53-f758cfa81c88', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:15928:def9800a', NULL, NULL, NULL, 4, 1798930175470);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'trip/family/book/1', 1, '2027-01-02 22:49:35.484911+00', 1, 'event', '01a2d898-15cb-7a62-bc6d-9375e1c92cbc', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"trip","subject":"family","ref":"book","effectIds":["3"]}}', 'vm:15928:def9800a', NULL, NULL, NULL, 5, 1798930175480);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'done', 2, '2027-01-02 22:49:35.545768+00', 1, 'effect', '4', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":	4	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930175520);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'trip/family/book/1', 2, '2027-01-02 22:49:35.545815+00', 1, 'effect', '5', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":	5	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"trip","subject":"family","ref":"book","effectIds":["3"]}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930175528);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'done', 3, '2027-01-02 22:49:35.583099+00', 1, 'effect', '6', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord","chargeRetryReset","sagaPending_charge"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":	4	,"charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930175562);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'pending', 1, '2027-01-02 22:49:35.607575+00', 1, 'event', '01a2d898-15dd-764b-83ed-8f7023dd96f9', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:15928:def9800a', NULL, NULL, NULL, 6, 1798930175601);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'declined', 1, '2027-01-02 22:49:35.607646+00', 1, 'event', '01a2d898-15f0-75ce-b1e3-1bb942df029f', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:15928:def9800a', NULL, NULL, NULL, 7, 1798930175602);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'cancelled', 1, '2027-01-02 22:49:35.607658+00', 1, 'event', '01a2d898-1608-7b58-b04e-1358c59ad127', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:15928:def9800a', NULL, NULL, NULL, 8, 1798930175602);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'done', 4, '2027-01-02 22:49:35.650947+00', 1, 'effect', '8', 'done.invoke.ship', '[{"id":"steps.ship|done.invoke.ship|0","event":"done.invoke.ship","from":"steps.ship","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"done","value":"completed","context":{"results":{"reserve":	4	,"charge":"before","ship":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":4}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930175627);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'refunding', 1, '2027-01-02 22:49:35.65099+00', 1, 'event', '01a2d898-163d-74af-81e2-02a63b9f791d', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:15928:def9800a', NULL, NULL, NULL, 11, 1798930175642);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'pending', 2, '2027-01-02 22:49:35.677989+00', 1, 'effect', '9', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":	9	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930175669);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'declined', 2, '2027-01-02 22:49:35.678033+00', 1, 'effect', '10', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":	10	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930175669);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'cancelled', 2, '2027-01-02 22:49:35.678053+00', 1, 'effect', '11', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":	11	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930175670);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'refunding', 2, '2027-01-02 22:49:35.70015+00', 1, 'effect', '12', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":	12	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930175685);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'refunding', 3, '2027-01-02 22:49:35.720271+00', 1, 'effect', '16', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord","chargeRetryReset","sagaPending_charge"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":	12	,"charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930175713);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'refunding', 4, '2027-01-02 22:49:35.757158+00', 1, 'effect', '17', 'error.platform.ship', '[{"id":"steps.ship|error.platform.ship|0","event":"error.platform.ship","from":"steps.ship","to":["compensating.charge"],"actions":["sagaFail"]}]', '{compensating,compensating.charge}', '{compensating.charge}', 'compensating', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"compensating":"charge"},"context":{"results":{"reserve":	12	,"charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":4}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930175750);
INSERT INTO sagascope.history_p20270102 VALUES ('hasty', 'late', 3, '2027-01-02 22:49:40.467053+00', 2, 'effect', '2', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["steps.chargeRetrying"],"actions":["chargeRetryBump","sagaFail"]}]', '{steps.chargeRetrying}', '{steps.chargeRetrying}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"chargeRetrying"},"context":{"results":{"reserve":	1	},"compensated":[],"error":{"step":"charge","reason":"error","type":"CallTimeoutError","message":"service ''charge'' did not answer within 5000 ms","code":"CALL_TIMEOUT"},"input":{},"attempt_charge":1},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2,"unconfirmed":"service ''charge'' did not answer within 5000 ms"}},"run":{"number":1,"revision":3}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930180449);
INSERT INTO sagascope.history_p20270102 VALUES ('hasty', 'late', 4, '2027-01-02 22:49:40.562161+00', 2, 'timer', 'xstate.after.chargeRetryDelay.hasty.steps.chargeRetrying', 'after.chargeRetryDelay', '[{"id":"steps.chargeRetrying|after.chargeRetryDelay|1","event":"after.chargeRetryDelay","from":"steps.chargeRetrying","to":["compensating.reserve"],"actions":[]}]', '{compensating,compensating.reserve}', '{compensating.reserve}', 'compensating', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"compensating":"reserve"},"context":{"results":{"reserve":	1	},"compensated":[],"error":{"step":"charge","reason":"error","type":"CallTimeoutError","message":"service ''charge'' did not answer within 5000 ms","code":"CALL_TIMEOUT"},"input":{},"attempt_charge":1},"children":{"compensate_reserve":{"src":"compensate_reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930180489);
INSERT INTO sagascope.history_p20270102 VALUES ('hasty', 'late', 5, '2027-01-02 22:49:40.610593+00', 2, 'effect', '19', 'done.invoke.compensate_reserve', '[{"id":"compensating.reserve|done.invoke.compensate_reserve|0","event":"done.invoke.compensate_reserve","from":"compensating.reserve","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"done","value":"failed","context":{"results":{"reserve":	1	},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"CallTimeoutError","message":"service ''charge'' did not answer within 5000 ms","code":"CALL_TIMEOUT"},"input":{},"attempt_charge":1},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":5}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930180590);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'running', 1, '2027-01-02 22:49:57.813645+00', 1, 'event', '01a2d898-6d0c-784b-acf4-3962056120ad', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:15928:def9800a', NULL, NULL, NULL, 24, 1798930197806);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'running', 2, '2027-01-02 22:49:57.827145+00', 1, 'effect', '21', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":	21	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930197823);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'undoing', 1, '2027-01-02 22:49:57.839205+00', 1, 'event', '01a2d898-6d29-74c2-9ff6-054c3bb45215', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:15928:def9800a', NULL, NULL, NULL, 25, 1798930197835);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'running', 3, '2027-01-02 22:49:57.842977+00', 1, 'effect', '22', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord","chargeRetryReset","sagaPending_charge"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":	21	,"charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930197841);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'undoing', 2, '2027-01-02 22:49:57.84863+00', 1, 'effect', '23', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":	23	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930197845);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'undoing', 3, '2027-01-02 22:49:57.852368+00', 1, 'effect', '25', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord","chargeRetryReset","sagaPending_charge"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":	23	,"charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930197850);
INSERT INTO sagascope.history_p20270102 VALUES ('order', 'undoing', 4, '2027-01-02 22:49:57.868988+00', 1, 'effect', '26', 'error.platform.ship', '[{"id":"steps.ship|error.platform.ship|0","event":"error.platform.ship","from":"steps.ship","to":["compensating.charge"],"actions":["sagaFail"]}]', '{compensating,compensating.charge}', '{compensating.charge}', 'compensating', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"compensating":"charge"},"context":{"results":{"reserve":	23	,"charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":4}}}', 'vm:15928:def9800a', NULL, NULL, NULL, NULL, 1798930197866);








INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/hasty/late', '01a2d898-1539-7510-9c6e-a4891a9a2721', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-02 22:49:35.361963+00', '2027-01-09 22:49:35.361961+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/trip/family', '01a2d898-1559-7e00-8273-eed44d29e733', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.book"]}', '2027-01-02 22:49:35.422544+00', '2027-01-09 22:49:35.422543+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/done', '01a2d898-15a9-743e-ac53-f758cfa81c88', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-02 22:49:35.483903+00', '2027-01-09 22:49:35.483902+00');
INSERT INTO sagascope.inbox VALUES ('xsm%2Ftrip/order/trip%2Ffamily%2Fbook%2F1', '01a2d898-15cb-7a62-bc6d-9375e1c92cbc', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-02 22:49:35.483942+00', '2027-01-09 22:49:35.483942+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/pending', '01a2d898-15dd-764b-83ed-8f7023dd96f9', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-02 22:49:35.605782+00', '2027-01-09 22:49:35.60578+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/declined', '01a2d898-15f0-75ce-b1e3-1bb942df029f', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-02 22:49:35.605949+00', '2027-01-09 22:49:35.605949+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/cancelled', '01a2d898-1608-7b58-b04e-1358c59ad127', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-02 22:49:35.605959+00', '2027-01-09 22:49:35.605958+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/refunding', '01a2d898-163d-74af-81e2-02a63b9f791d', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-02 22:49:35.649635+00', '2027-01-09 22:49:35.649634+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/running', '01a2d898-6d0c-784b-acf4-3962056120ad', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-02 22:49:57.810613+00', '2027-01-09 22:49:57.810612+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/undoing', '01a2d898-6d29-74c2-9ff6-054c3bb45215', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-02 22:49:57.837739+00', '2027-01-09 22:49:57.837737+00');
INSERT INTO sagascope.instance VALUES ('trip', 'family', 'shop', 3, 1, 'active', 'running', '{steps.book}', '{"status":"active","value":{"steps":"book"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"book":{"src":"book","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"book":{"revision":1}},"run":{"number":1,"revision":1}}', 'trip/family', '2027-01-02 22:49:35.422674+00', '2027-01-02 22:49:35.422674+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'trip/family/book/1', 'shop', 1, 2, 'active', 'running', '{steps.charge}', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":	5	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"trip","subject":"family","ref":"book","effectIds":["3"]}}}', 'trip/family', '2027-01-02 22:49:35.484352+00', '2027-01-02 22:49:35.545614+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'done', 'shop', 1, 4, 'done', 'completed', '{completed}', '{"status":"done","value":"completed","context":{"results":{"reserve":"PFuJ+CIWsLXkJyjKhj5llxaOjxjJhFQrQ0WY8GXbVM2xgcXUzySYIkld5rB/lSLqArcJMG6CNP8PMd/YVAj7ew==J4oK365LhasMjma4UhLfjUmZ26z1OmN/8eh0cmyF6FJYKXYdXDoetDFO2FglblK/2xQnfAdfoXVdMeejWqdYEA==VcE9sYklndSLpY1Vq09ZO++6mBIoIjlJJx8LeoFttjOWrFoKnHphPl6uke3ohUTW9NE5KT2dNj5T+PAI2hUvxw==HWGPRV44Q6gt8W3u15juCYSfKkC/8FMnbk3svZPOsDnHOI3Pr1ecXKytAJdSFLhqmNmEE7YqZ8Lgtss4JE4DyQ==JbIkpfTiKKPkmXtx/CuWYFSNYelwGMP0qEe55be4aaEGPwCJ0jzFTyUE1cQQH3VlcfiKmt2K17ZqDsD9CXx4Zg==02pH+y/u2NYcDlfpkiwVNn/1bq3cSL8J6oLVDMODw/D3U7mMvDNfKn3J5/pHpYA3Q82sVKarPY7Pt9jdHQRuiQ==DjMwaOoftX3xCtJRLBbWY9QY1qXq3a2fgbbmEzuiQSYWtFhsMrmkyIBpttY91VwL2H+BUWU5XluNjv2H75MN5Q==vVpcaYOyzGpArwpZj9U/vN32U3AAoheXoT13KWCNGKAr/Htw+ITqVF46x3ObO+OJbZ5x3KJXFE5dlUqf8edp+g==rmYmXcACv0B8vT2t8x6Hr2D3TfHqIstLKZUCHTZzc15zeDE5n+xhigjA4RaVMGd8CJNXp89DoieDNwrAOt5rFg==vTa720Zk7UZciUX5ulhe9YYqIW66+ipe/EBbKcRyvTSwxYbW40tk8yubj6vteWyKYJFZQVnFkjdojGV63/B1pQ==Djx1s4zi61ztAoyC16dxyieXYfW5XhMpkDJj/15dAbwwAZKsOZZRA/N2uS3OTZSpIEayA8Ns7oLVysFcwYXr5w==UQb9f64OkVew612vCGEKUk+gidfB3L2KbTVP0P1HGIJ+X50gtD3PfYoqDWlBJyXcSWRpN1r5oCLj64qOrb0vBQ==vsmjfYs9m+7b3LNuSHnG/Rt13aO4tY+89V9GN+KUPVrIzGLfhBqtvjOlkUCOfaIKvlXvMdb1wDYVUerNdJKq2w==ZkAJpVRwLT5jwUyc7GwknVhwRAsXnTTqBG3oMP4KpV6IuE2Ers3nfwNu7Qf5ZCvkc5EvKFjC5yxyi7ku1cG0Cw==qTWl+64tm+vZJ+xlLWc8LEtggFCKd00467jFogdKBX2ILX9jHPkl2yg1BLyLg1cqrcxAb62LYtcKH6q84zSydw==Jm3ev1KK3mOOTodbA5+exH0VxTz9v1LFOr0W7bwEoK4QFxky6i/e9a3pRgYuQirXt1F+llLyY1bahezhlw67pA==/vejE31NakrU9xd3v2q1kivTmacC4vJTNYO59FCQkaWop0H2YXQuUaSD9Y881hkeh34l7oQ/bPdzTMrTilrRsQ==7x4j7kaQ2D74e+WsBIhN+cdi18J7pkzym0J3nHEe+N3SIrJxRmMt+vIyoEIou2VEelbQ+SLUxbvKIis1bAbZAA==oEvyxl04WwDLVuRSjMDmKTCqEtSK7hnpzrSJQtIEZLXEdpPf+kGaPm5K8lNe/LSR6Jh8SbzvpNNQJZ0iiojrlw==NuhlPSOjRhZcZj72DTLnXcsnI6hygm/LI6HU85JivWsnfEpslfsSbfIc5digf6eeHDURsoHr3EItQecaFoA2gA==jOlaSfBFnbvCvPhLINLNKSpo1pP+/xN+Eb5s/dtfnNuMWGYrlCoNmkdDIdLPUcDR6Q1MZIabrZhSCUop8NAroA==PotGaQfyiMlBL9lkYGFJgAR898gDU+p5Tq6lcdZ68kEvhyYfbUxtyfL5aFOgrVGK5ijry6ZkORh3x+8qfXXsyQ==KkmjlTJyddde3GQyLnYWrsjiwqJFZpYYC3YoNW3ImejkdjoIZoD4Oy0y5TzYEWCaOcZu6+Th0knOBc3gRsLEwQ==haSnGn4INHGlg9CHMeemrVEq88cGSVErjJB1A4zjWA+WKEf8NjGnO+3LCQ2khXv9HOfBH6Q5auG8JkxxvHj4Xg==MmSqgsRCfvJkrxsSVSG1NFfnOgJch4nlKVVKozhKveEaexITX8YDYWL0UvTpia61Ne8r+egZbh6h43U6BFwO0A==wWItCMXB5S/khlfv04o/K70YSfNPmZyLOOvGt1AWJcPiHKhUdWUpwlZa7+usWLHZPQDD14k2+W2xCkKSjosfCw==dTqkRB95Z9v1ee02JMYDOAibKj65r9lv7kPZV8dknr4UlUdIuEozsXRjq9/UbdpFP+qC7DkBlVMN5PZ7L2PEHg==drUVVUVrcr1zRaOwY90hc5HSASzy/DglPiJIjCj6ff7pdLba8yNUzyyI5L7RjFGR39LvI0WbLj9Wgq0+yndOGA==Szi2NHixG/DCLcMtYIE3bvl9TAzV03jZGMfi24QtLm9qKpSsXNzGHnwFGi5OxcKhwS1Hs4xtg54b0ENWLD/tQQ==foA/cXndLimiLztThApj1YFG9bdz4VEfqMIJLkmf7GhRxjYFuqbJDsmiqKmRdqXdN+6Vnxc4rQdix32VSHZ1cQ==JfHOmf10ch82OXvRO4JDDJXValQ840TaNEpOVV4ff+8UK8nODfsjSxp+CRM9KSWbtaY4z+kUMUxqr79Punf85Q==wGppkfl4/u2BLEu3hNHckarB3wso7Jnom2hUnxe7YINfLQLd7AhYh5lFT+dt9Bk1o0DyLFsMknY6BCY5PxGDTA==LHvrPDWIZodAvXB2VO5Hb10FEL8HaUDRZzrEczBU5RBwuA4OS6EqZGVhra7f6tu0WMF7lqiriZ0RWTTfVyys5g==s8Kc7Ze2dyqfpM1CMA1cq9bhSiX2qOwnWl53fMZrVXLdSqXYT1LYeVRjmLgDbf5lxcxqv6fSjVERYkHi/d4/Dg==mGkHFegXfiI/A6LosKwKEmGEkkYJb+1j6lMuxyJ2f/0mVGcPeSlyT2yNeZfUtyQoepJeB5m9OwU1RM0oDI51OA==","charge":"before","ship":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":4}}', 'order/done', '2027-01-02 22:49:35.484253+00', '2027-01-02 22:49:35.650156+00', '2027-01-02 22:49:35.650156+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'pending', 'shop', 1, 2, 'active', 'running', '{steps.charge}', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":	9	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}}', 'order/pending', '2027-01-02 22:49:35.606298+00', '2027-01-02 22:49:35.677745+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('hasty', 'late', 'shop', 2, 5, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"reserve":"c92fihaYMheKhlZXOsLHa9qf3HkLWGxATyUe1T1dflK0D3QnjhtnyKcFaLfKc+X2IxUHVbiS9lADjG5LF8lL7w==NYl6ana+krEhhsTP7TrR5VVrD+dPccxyJLKf7QMfvdCpJvRraEIX2XczLfqcGodol28p5rrKM/Scuu605mxrJw==agdQS0SvbSdWrH5FjE4jw4nIYiaW+x/vbMz41LEEwVICzU/9lEe8b/XC6Ux9+r4YdKIAv44WElpjb3GoVjQC0g==KQTmMbMvWhoDwUe1y+Qwc8D5teIYS71LGv8DmQGVRY76Lqv+5YiZbNoDXsa0W9e0IHFuXzh1+SNZs8TZgYl4rQ==QU/7VDOY4NmMgdKsxPqiBo/l3dumbMC9zihgh6hb0KDs6IGQ1M3zvAT9Nk5NN8MEH8jkh0njWc0TnSx55oGX9w==AImFj697Pz01hp/p55pGnCq5tjtBUF4lEoee2MP5OSomnIDf61/RAUL6Ny12dyqpjTkFu8T26zBMys2etc4FQg==0EPcq3RHsSvjZZp9TrwXSn48yq4kfQv2hKHnNVvQzp7uZLmMob5e0uNxPtpIp3m5Kye/jV6o7UOU4F8cG/tsHA==hHyPkPuiBqNPurVpR2r7c8GFWVYrl4NgYqoTXMJJDESoF/xOGK5+ER9C42KlfCN680fl0zAd2FoBMwgudtxAQg==Q5J+sWVJaeT/70AEF/74nWT6LfM1v/SuVODueXCG2iBLHYLa0rRxykQ6s4grXnTsSNVdZLMowvWCJk8jme9qbA==eohIkh/kwdAqdClEOpRCnGvCqVoNYMKw+C60ZluZpfBpDCY60Bm3MkXKMte0BFvD601yGrIKG5baCIgx9dQZsg==B0d8kYKKGVUVeBDPL5IZLli6kLmxX2NZbEhacPm9cu4J2QRiakQwbeg7BG5pOpRHq3vI/NRCpq3Xvpa9cxD/tQ==+WEctz42Uz54bq8kBRaJKamG+wiCi0ZUGdv5S5wZi3WpVr6iRu2b305hGpAkV6+hZBG58OtW3hAfYj5VBIQosA==0kuAZK2GrAaMJgIYELfgkREb7brRBujnQJ26c6g90mjFLnPES1JO7LT2q8+aKsqVdN4OupAmYxl2dr9Htrlmrw==fAOf8f84YCH7nGfJylGO9QxlQTmAnR1mlWGH/oGpQE4xsXU6rU7lOBxYvFcN5C0WaERdlf0us594ixunyelltQ==flJiHwPEDz3/qnV6Th8E1V2bMzQ4WS/ISP4S/rNXh6qTTiCcZJWp0K545yq4/mwtnApRqSHmB/VGyfOHxvT+Bg==AtNm3gf4uvZ6nPigpR32oHfRMzUDqDL8seKFOr0zH4vmLzA4vh3eEpoh+uKA+xHrWc8aS5LJp1v1fr1pslD43w==0gxk9+sPsZNK7Ov3W2JVd31iFe6CJbWve7i2wvjQ9VRxfMcfn2h+ciCEbbtCtXTfqWzkXGqXpZTG4mUK0+An+g==o1fUvq1OkBaQ41H8H1hva//2Ehsj0zKmp/F9rVid1eSX60zzxuvHb8gGfDWa16AsN7uKRI3M0veHWuqUW1oQHQ==tyYLzoLuCezkXUBIFMwrn0QplCDC5nvTr1eIjBu4rHtqfjQY6aZ5gvWbqhOBjfgTrLZq+s6x60aOL17VKaYnRw==NrZhiGHzBLVVt63+6jWVfcElOqISUaSJ86q7wWHI3dzvl8AYWP3+TiICLQZeG3d1oOo7RIbK4I0K0aNaW6umhQ==NfYO7wQArqih2OZhsBzZXob8a3xArzdoJNQGe2YlcvN1bR+eAgRYpWcr4BVEPeJdrw6sNdwVWw+qPhVq5WYGpQ==+KjxGnOBIJJpywzBb4OULMJnFygS+9IUi/KTKaMHZsnhErBYlvHOcmCp1HufrxoXAZLU2p/mAQeFaUMNGLkiTA==m4R+CnUWG1G2ZJC87DCsDAd8jxJVL8owdBvkaaWi1u4ZAkS96WkduimdsXt9MOMJ4IheGUyUWTMYRepleBomPw==1kt5zT8TqavlvxrV3ufkwxEfWVWS0tsD+8Q2yOy6MxlV5G7ZWfpluttHnxfSAusKZEHfsv1JmxjqHz2uCBSljA==mvFWR4UgYBF2rGuYCdl2k7DMlV3kne7B8D8TZwI5T2f3Q4rjGKcrwdkL7OaeHK8VOb/Pp/vuDFs89xBBuZI0Sw==hWOg4zAnGP+Pt6LBSto12BkiQVNscGdStaCNT96R/k1QEIBAYOrRmdFjCY9K0J0zHsNxsvNyG9yvpsaQhwclAw==iboPiCRnyWrotnhPHMZdmoy53M4R61AC5+sewDQ8dq6BZlR0K9bM4i2On66NOX8idrNdJ86DCFPRUOPYufyh6Q==/83vTvcuB1ctaysdqLE9Jad1nO7ySNz13XeAsyBtqAHyLQOfAvsHF8b133ZTWjE7XBw30Rf3YgctvM8gUCqz3g==HUJkpIUgLWeA/95yD8jQ7q8RxhI5fF8EJywL6L4uLzgv6Fpd01711rrPnSK0UeY12nyuGOb3D2eLqybEUJxVbA==nYFMvOSeP1oVe6iCNWF62fbE7ARbQ0hP8idYUB1Cqh/OlacT8lcyLrVEcV2KrE+8I4qVdB1fTdSaJTGFlHg0oQ==nT4ZlScOeo8ioA1AnNDHRw4vzO+ZuCuLZYIm2iWY6yFghTU7n5XhcmyVG+4CfZM84wLa2xAHKF4u0o3yIQuGWA==xAXyNFfa34HwvBAzS8Mbw+D00loybKAoI/D/H9KoYRYFzbE+53ipGL5a6p1rsAl4JIpnPGxAPLRRizQi0oiyhA==Kh6pd6ibEvVNzMa5HAxBDUboMZhEjR74BKwhRPpN8qNct9RaEVXee0I9IXngPo/HBYCvOE3nRfNwfj4qq/qDgw==yG3LdN46Xduh8hUTgXL11WfMr51Zl7cu6fH9ymzS54Zb+YYKy2Uc6Uzdzt4qWyw+XurCTEDsigf7UCZhlRANDQ==jtuz/PtBkxtT6/rGKhv1gyx/DlkIf3x+iM6oNZ+RVf7Y5N/0LF/OYW3fl7yr0qig2AgbLwch/KurNnNaA61yQA=="},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"CallTimeoutError","message":"service ''charge'' did not answer within 5000 ms","code":"CALL_TIMEOUT"},"input":{},"attempt_charge":1},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":5}}', 'hasty/late', '2027-01-02 22:49:35.362589+00', '2027-01-02 22:49:40.609003+00', '2027-01-02 22:49:40.609003+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'declined', 'shop', 1, 2, 'active', 'running', '{steps.charge}', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":	10	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}}', 'order/declined', '2027-01-02 22:49:35.606424+00', '2027-01-02 22:49:35.677826+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'cancelled', 'shop', 1, 2, 'active', 'running', '{steps.charge}', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":	11	},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}}', 'order/cancelled', '2027-01-02 22:49:35.60667+00', '2027-01-02 22:49:35.677843+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'refunding', 'shop', 1, 4, 'active', 'compensating', '{compensating.charge}', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"compensating":"charge"},"context":{"results":{"reserve":	12	,"charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":4}}}', 'order/refunding', '2027-01-02 22:49:35.649867+00', '2027-01-02 22:49:35.756954+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'running', 'shop', 1, 3, 'active', 'running', '{steps.ship}', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":	21	,"charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}}', 'order/running', '2027-01-02 22:49:57.811022+00', '2027-01-02 22:49:57.842804+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'undoing', 'shop', 1, 4, 'active', 'compensating', '{compensating.charge}', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"compensating":"charge"},"context":{"results":{"reserve":	23	,"charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":4}}}', 'order/undoing', '2027-01-02 22:49:57.838127+00', '2027-01-02 22:49:57.868745+00', NULL, DEFAULT, NULL);


INSERT INTO sagascope.lane_shard VALUES ('shop', 0, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768112+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 1, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768128+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 2, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768131+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 3, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768134+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 4, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768136+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 5, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768138+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 6, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.76814+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 7, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768143+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 8, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768145+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 9, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768147+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 10, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768149+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 11, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768151+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 12, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768153+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 13, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768155+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 14, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768157+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 15, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768159+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 16, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768161+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 17, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768163+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 18, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768165+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 19, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768167+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 20, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768169+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 21, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768179+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 22, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768181+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 23, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768183+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 24, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768185+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 25, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768187+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 26, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768189+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 27, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768191+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 28, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768193+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 29, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768195+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 30, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768197+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 31, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768199+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 32, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768201+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 33, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768204+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 34, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768206+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 35, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768208+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 36, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.76821+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 37, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768212+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 38, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768214+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 39, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768216+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 40, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768224+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 41, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768226+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 42, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768228+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 43, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.76823+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 44, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768232+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 45, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768234+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 46, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768236+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 47, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768238+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 48, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.76824+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 49, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768242+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 50, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768244+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 51, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768246+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 52, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768248+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 53, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.76825+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 54, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768252+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 55, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768254+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 56, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768256+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 57, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768257+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 58, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768259+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 59, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768261+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 60, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768263+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 61, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768265+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 62, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768267+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 63, 'vm:15928:def9800a', 1, '2027-01-02 22:50:09.768269+00');





INSERT INTO sagascope.letter_tally VALUES ('shop', '10e4068cba8d9652ceb81fff63829e63.9d299bd7', 'hasty', 'unknown_outcome', 'invoke.charge', 'effect', 'resolved', '2027-01-02 22:00:00+00', 1, 0, '');

INSERT INTO sagascope.machine VALUES ('order', 'shop', 1, '2027-01-02 22:49:34.284281+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.order.sagascope.start"}}]', '{"current":{"charge":{"hasLookup":true},"compensate_charge":{"hasLookup":true}},"previous":{}}');
INSERT INTO sagascope.machine VALUES ('hasty', 'shop', 2, '2027-01-02 22:49:34.310454+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.hasty.sagascope.start"}}]', '{"current":{"charge":{"hasLookup":true},"compensate_charge":{"hasLookup":true}},"previous":{}}');
INSERT INTO sagascope.machine VALUES ('trip', 'shop', 3, '2027-01-02 22:49:34.322489+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.trip.sagascope.start"}}]', 'null');
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (1, 'shop', 'order', '0.0.0', 'sha256:b277dc16c56228055eaae9319b9fec9e6dc75722c268fcf7630cbf2406994135', '986c7848578e5a14771ea5c4d87effec65c1ebbdcaff7ae150c2c5eba7f6466e', '{"id":"order","context":{"results":{},"compensated":[],"error":null,"input":null,"attempt_charge":0},"initial":"steps","states":{"steps":{"initial":"reserve","states":{"reserve":{"invoke":[{"id":"reserve","src":"reserve","onDone":[{"target":["#order.steps.charge"],"actions":[{"type":"sagaRecord","params":{"step":"reserve"}}],"meta":{"publish":{"type":"order.reserve.completed"}}}],"onError":[{"target":["#order.failed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"error"}}],"meta":{"publish":{"type":"order.reserve.failed"}}}]}]},"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#order.steps.ship"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}},{"type":"chargeRetryReset"},{"type":"sagaPending_charge"}],"meta":{"publish":{"type":"order.charge.completed"}}}],"onError":[{"target":["#order.steps.chargeRetrying"],"actions":[{"type":"chargeRetryBump"},{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"order.charge.failed"}}}]}]},"chargeRetrying":{"after":{"chargeRetryDelay":[{"target":["charge"],"guard":{"type":"chargeRetryCanRetry"}},{"target":["#order.compensating.reserve"]}]}},"ship":{"invoke":[{"id":"ship","src":"ship","onDone":[{"target":["#order.completed"],"actions":[{"type":"sagaRecord","params":{"step":"ship"}}],"meta":{"publish":{"type":"order.ship.completed"}}}],"onError":[{"target":["#order.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"ship","reason":"error"}}],"meta":{"publish":{"type":"order.ship.failed"}}}]}]}}},"compensating":{"initial":"charge","states":{"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#order.compensating.reserve"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}},{"type":"sagaPending_compensate_charge"}],"meta":{"publish":{"type":"order.charge.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]},"reserve":{"invoke":[{"id":"compensate_reserve","src":"compensate_reserve","onDone":[{"target":["#order.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"reserve"}}],"meta":{"publish":{"type":"order.reserve.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2027-01-02 22:49:34.278824+00', 946080180200, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (2, 'shop', 'hasty', '0.0.0', 'sha256:c584453ad8f5d4751a1bb50b9a53597ed13ecc3b3072b9c9990a6145934717c6', '9e6b23829093e0baf7d5fe9044bfc186cb530e7afd72274df8e69c10ccdb25d2', '{"id":"hasty","context":{"results":{},"compensated":[],"error":null,"input":null,"attempt_charge":0},"initial":"steps","states":{"steps":{"initial":"reserve","states":{"reserve":{"invoke":[{"id":"reserve","src":"reserve","onDone":[{"target":["#hasty.steps.charge"],"actions":[{"type":"sagaRecord","params":{"step":"reserve"}}],"meta":{"publish":{"type":"hasty.reserve.completed"}}}],"onError":[{"target":["#hasty.failed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"error"}}],"meta":{"publish":{"type":"hasty.reserve.failed"}}}]}]},"charge":{"after":{"5000":[{"target":["#hasty.steps.chargeRetrying"],"actions":[{"type":"chargeRetryBump"},{"type":"sagaFail","params":{"step":"charge","reason":"timeout"}}],"meta":{"publish":{"type":"hasty.charge.failed"}}}]},"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#hasty.steps.ship"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}},{"type":"chargeRetryReset"},{"type":"sagaPending_charge"}],"meta":{"publish":{"type":"hasty.charge.completed"}}}],"onError":[{"target":["#hasty.steps.chargeRetrying"],"actions":[{"type":"chargeRetryBump"},{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"hasty.charge.failed"}}}]}]},"chargeRetrying":{"after":{"chargeRetryDelay":[{"target":["charge"],"guard":{"type":"chargeRetryCanRetry"}},{"target":["#hasty.compensating.reserve"]}]}},"ship":{"invoke":[{"id":"ship","src":"ship","onDone":[{"target":["#hasty.completed"],"actions":[{"type":"sagaRecord","params":{"step":"ship"}}],"meta":{"publish":{"type":"hasty.ship.completed"}}}],"onError":[{"target":["#hasty.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"ship","reason":"error"}}],"meta":{"publish":{"type":"hasty.ship.failed"}}}]}]}}},"compensating":{"initial":"charge","states":{"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#hasty.compensating.reserve"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}},{"type":"sagaPending_compensate_charge"}],"meta":{"publish":{"type":"hasty.charge.compensated"}}}],"onError":[{"target":["#hasty.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]},"reserve":{"invoke":[{"id":"compensate_reserve","src":"compensate_reserve","onDone":[{"target":["#hasty.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"reserve"}}],"meta":{"publish":{"type":"hasty.reserve.compensated"}}}],"onError":[{"target":["#hasty.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2027-01-02 22:49:34.305331+00', 946080065200, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (3, 'shop', 'trip', '0.0.0', 'sha256:c03c1ea7b8f2553a92307fc260a762f39945031c580427312f2ceec3dbdb8610', '22c012f4b5fd34f4fdfe8a418bbdb0a9f067b722b393d2caa74e16a92e06ba8e', '{"id":"trip","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"book","states":{"book":{"invoke":[{"id":"book","src":"book","onDone":[{"target":["#trip.completed"],"actions":[{"type":"sagaRecord","params":{"step":"book"}}],"meta":{"publish":{"type":"trip.book.completed"}}}],"onError":[{"target":["#trip.failed"],"actions":[{"type":"sagaFail","params":{"step":"book","reason":"error"}}],"meta":{"publish":{"type":"trip.book.failed"}}}]}],"meta":{"sagaStep":{"child":"order"}}}}},"compensating":{"initial":"book","states":{"book":{"invoke":[{"id":"compensate_book","src":"compensate_book","onDone":[{"target":["#trip.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"book"}}],"meta":{"publish":{"type":"trip.book.compensated"}}}],"onError":[{"target":["#trip.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"book","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2027-01-02 22:49:34.320655+00', NULL, NULL, NULL);

INSERT INTO sagascope.operator_command VALUES ('01a2d898-359b-79c7-9e21-45158567dc65', 'shop', 'resolve', '{"letterId":"01a2d898-298b-7dbb-92b6-1fdecd5960a2"}', false, false, 'the bank has no such charge', 'cli:root', 'done', '2027-01-02 22:49:43.586432+00', 'vm:15928:def9800a', NULL, '2027-01-02 22:49:43.682033+00', '{"letterId":"01a2d898-298b-7dbb-92b6-1fdecd5960a2","dryRun":false,"at":"2027-01-02T22:49:43.669Z","outcome":"processed","refusals":[],"warnings":[],"checks":[{"code":"answer","name":"Answer","ok":true,"detail":"this records that step ''charge'' had no effect, so a restart runs it with a new key"},{"code":"original_call","name":"Original call","ok":true,"detail":"the answer is for ''hasty/late/charge/1''"}],"subject":"late","transitions":[],"effects":[],"publications":[],"timers":[],"contextChanges":[],"branches":[]}', '{"answer":"no-effect"}', 28, NULL);


INSERT INTO sagascope.pipe_sample VALUES ('2027-01-02 22:00:00+00', 'all', '', '', 0, 0, 'hour');
INSERT INTO sagascope.pipe_sample VALUES ('2027-01-02 22:49:00+00', 'all', '', '', 0, 0, 'minute');
INSERT INTO sagascope.project_revision VALUES ('shop', '115ec9af09d55867ae666598cd1968555755b33f2827f96f19909f2d48b02d90', 1, true);

INSERT INTO sagascope.redaction_rule VALUES ('shop', '', '{}', '2027-01-02 22:49:34.33839+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'order', '{}', '2027-01-02 22:49:34.338542+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'hasty', '{}', '2027-01-02 22:49:34.338553+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'trip', '{}', '2027-01-02 22:49:34.33856+00');



INSERT INTO sagascope.revision_lease VALUES ('01a2d898-10dd-7a7e-b607-77ab15f8490b', 'shop', 1, '2027-01-02 22:49:59.605397+00');

INSERT INTO sagascope.saga_failure VALUES ('hasty', 'late', 5, '2027-01-02 22:49:40.609003+00', '2e8fd42bd88b14487d45f0d6afb8f652.2045a30e', 'charge', 'error', 'service ''charge'' did not answer within 5000 ms');






INSERT INTO sagascope.setting VALUES ('retention.shop', '{"policy":{},"letters":{}}', '2027-01-02 22:49:34.442053+00');


INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.order.sagascope.start', 'order', 'queue', 'shop', 'sagascope.start', '2027-01-02 22:49:34.335875+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.hasty.sagascope.start', 'hasty', 'queue', 'shop', 'sagascope.start', '2027-01-02 22:49:34.336055+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.trip.sagascope.start', 'trip', 'queue', 'shop', 'sagascope.start', '2027-01-02 22:49:34.336069+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', '*', 'shop', 'queue', 'shop', NULL, '2027-01-02 22:49:34.336076+00', NULL);

INSERT INTO sagascope.topic VALUES ('shop.commands', 'shop', '2027-01-02 22:49:34.325462+00', NULL);
INSERT INTO sagascope.topic VALUES ('events', 'shop', '2027-01-02 22:49:34.325714+00', NULL);



INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-02 22:00:00+00', 'shop', 'trip', 1, 0, 0, 0, 0, 0, 1, 1, 1, 0, 0, 1, 0, 0);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-02 22:49:00+00', 'shop', 'trip', 1, 0, 0, 0, 0, 0, 1, 1, 1, 0, 0, 1, 0, 0);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'trip', 1, 0, 0, 0, 0, 0, 1, 1, 1, 0, 0, 1, 0, 0);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-02 22:00:00+00', 'shop', 'hasty', 1, 0, 1, 0, 0, 0, 5, 4, 1, 0, 1, 4, 0, 1);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-02 22:49:00+00', 'shop', 'hasty', 1, 0, 1, 0, 0, 0, 5, 4, 1, 0, 1, 4, 0, 1);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'hasty', 1, 0, 1, 0, 0, 0, 5, 4, 1, 0, 1, 4, 0, 1);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-02 22:00:00+00', 'shop', 'order', 8, 1, 0, 0, 0, 0, 23, 16, 8, 0, 0, 22, 0, 2);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-02 22:49:00+00', 'shop', 'order', 8, 1, 0, 0, 0, 0, 23, 16, 8, 0, 0, 22, 0, 2);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'order', 8, 1, 0, 0, 0, 0, 23, 16, 8, 0, 0, 22, 0, 2);

INSERT INTO sagascope.worker VALUES ('vm:15928:def9800a', 'shop', 'vm', 15928, '0.7.0', '[{"machineId":"order","version":"0.0.0"},{"machineId":"hasty","version":"0.0.0"},{"machineId":"trip","version":"0.0.0"}]', 16046, '2027-01-02 22:49:34.536266+00', '2027-01-02 22:49:34.507401+00', '2027-01-02 22:49:59.767628+00', NULL, NULL, '2027-01-02 22:49:59.767628+00', '{}', NULL, NULL, '[{"keyId":"k1","fingerprint":"2c3767eca986"}]', NULL, '0.7.0', NULL);
SELECT pg_catalog.setval('sagascope.alert_notice_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.asyncapi_document_id_seq', 4, true);
SELECT pg_catalog.setval('sagascope.call_permit_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.delivery_id_seq', 10, true);
SELECT pg_catalog.setval('sagascope.effect_id_seq', 27, true);
SELECT pg_catalog.setval('sagascope.event_seq', 30, true);
SELECT pg_catalog.setval('sagascope.feed_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.feed_stream_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.instance_field_change_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_selection_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_tally_change_no_seq', 3, true);
SELECT pg_catalog.setval('sagascope.machine_version_id_seq', 3, true);
SELECT pg_catalog.setval('sagascope.outbox_message_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.replay_job_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.scheduled_event_seq', 1, false);
SELECT pg_catalog.setval('sagascope.searchable_field_id_seq', 1, false);
ALTER TABLE ONLY sagascope._prisma_migrations
    ADD CONSTRAINT _prisma_migrations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.account
    ADD CONSTRAINT account_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.alert_channel
    ADD CONSTRAINT alert_channel_name_key UNIQUE (name);
ALTER TABLE ONLY sagascope.alert_channel
    ADD CONSTRAINT alert_channel_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.alert_notice
    ADD CONSTRAINT alert_notice_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.alert
    ADD CONSTRAINT alert_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.alert_rule
    ADD CONSTRAINT alert_rule_name_key UNIQUE (name);
ALTER TABLE ONLY sagascope.alert_rule
    ADD CONSTRAINT alert_rule_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.alert_watch
    ADD CONSTRAINT alert_watch_pkey PRIMARY KEY (one);
ALTER TABLE ONLY sagascope.api_token
    ADD CONSTRAINT api_token_hash_key UNIQUE (hash);
ALTER TABLE ONLY sagascope.api_token
    ADD CONSTRAINT api_token_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.approval
    ADD CONSTRAINT approval_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.asyncapi_document
    ADD CONSTRAINT asyncapi_document_kind_name_content_hash_key UNIQUE (kind, name, content_hash);
ALTER TABLE ONLY sagascope.asyncapi_document
    ADD CONSTRAINT asyncapi_document_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (seq);
ALTER TABLE ONLY sagascope.audit_value
    ADD CONSTRAINT audit_value_pkey PRIMARY KEY (seq);
ALTER TABLE ONLY sagascope.call_permit
    ADD CONSTRAINT call_permit_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.dead_letter_occurrence
    ADD CONSTRAINT dead_letter_occurrence_pkey PRIMARY KEY (letter_id, number);
ALTER TABLE ONLY sagascope.dead_letter
    ADD CONSTRAINT dead_letter_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.dead_letter
    ADD CONSTRAINT dead_letter_work_key_project_consumer_key UNIQUE (work_key, project, consumer);
ALTER TABLE ONLY sagascope.delivery_claim
    ADD CONSTRAINT delivery_claim_pkey PRIMARY KEY (worker_id);
ALTER TABLE ONLY sagascope.delivery
    ADD CONSTRAINT delivery_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.effect
    ADD CONSTRAINT effect_machine_id_subject_revision_ref_key UNIQUE (machine_id, subject, revision, ref);
ALTER TABLE ONLY sagascope.effect
    ADD CONSTRAINT effect_pkey PRIMARY KEY (id);
ALTER TABLE sagascope.effect
    ADD CONSTRAINT effect_status_check CHECK ((status = ANY (ARRAY['waiting'::text, 'pending'::text, 'done'::text, 'failed'::text, 'cancelled'::text, 'dead'::text]))) NOT VALID;
ALTER TABLE ONLY sagascope.erased_message
    ADD CONSTRAINT erased_message_pkey PRIMARY KEY (digest);
ALTER TABLE ONLY sagascope.erasure
    ADD CONSTRAINT erasure_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.event
    ADD CONSTRAINT event_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_default
    ADD CONSTRAINT event_default_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270102
    ADD CONSTRAINT event_p20270102_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270103
    ADD CONSTRAINT event_p20270103_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270104
    ADD CONSTRAINT event_p20270104_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270105
    ADD CONSTRAINT event_p20270105_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270106
    ADD CONSTRAINT event_p20270106_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270107
    ADD CONSTRAINT event_p20270107_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270108
    ADD CONSTRAINT event_p20270108_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270109
    ADD CONSTRAINT event_p20270109_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.feed_cursor
    ADD CONSTRAINT feed_cursor_pkey PRIMARY KEY (feed_id, partition);
ALTER TABLE ONLY sagascope.feed_pending
    ADD CONSTRAINT feed_pending_pkey PRIMARY KEY (stream_id, event_seq);
ALTER TABLE ONLY sagascope.feed
    ADD CONSTRAINT feed_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.feed_position
    ADD CONSTRAINT feed_position_pkey PRIMARY KEY (stream_id, "position");
ALTER TABLE ONLY sagascope.feed
    ADD CONSTRAINT feed_project_name_key UNIQUE (project, name);
ALTER TABLE ONLY sagascope.feed_stream
    ADD CONSTRAINT feed_stream_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.feed_stream
    ADD CONSTRAINT feed_stream_topic_key UNIQUE (topic);
ALTER TABLE ONLY sagascope.history
    ADD CONSTRAINT history_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_default
    ADD CONSTRAINT history_default_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270102
    ADD CONSTRAINT history_p20270102_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270103
    ADD CONSTRAINT history_p20270103_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270104
    ADD CONSTRAINT history_p20270104_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270105
    ADD CONSTRAINT history_p20270105_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270106
    ADD CONSTRAINT history_p20270106_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270107
    ADD CONSTRAINT history_p20270107_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270108
    ADD CONSTRAINT history_p20270108_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270109
    ADD CONSTRAINT history_p20270109_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_result
    ADD CONSTRAINT history_result_pkey PRIMARY KEY (effect_id);
ALTER TABLE ONLY sagascope.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (scope, key);
ALTER TABLE ONLY sagascope.instance_field_change
    ADD CONSTRAINT instance_field_change_pkey PRIMARY KEY (machine_id, no);
ALTER TABLE ONLY sagascope.instance_field
    ADD CONSTRAINT instance_field_pkey PRIMARY KEY (field_id, key, subject);
ALTER TABLE ONLY sagascope.instance
    ADD CONSTRAINT instance_pkey PRIMARY KEY (machine_id, subject);
ALTER TABLE ONLY sagascope.lane_shard
    ADD CONSTRAINT lane_shard_pkey PRIMARY KEY (project, shard);
ALTER TABLE ONLY sagascope.letter_group
    ADD CONSTRAINT letter_group_pkey PRIMARY KEY (fingerprint);
ALTER TABLE ONLY sagascope.letter_note
    ADD CONSTRAINT letter_note_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.letter_selection_item
    ADD CONSTRAINT letter_selection_item_pkey PRIMARY KEY (selection_no, ordinal);
ALTER TABLE ONLY sagascope.letter_selection
    ADD CONSTRAINT letter_selection_no_key UNIQUE (no);
ALTER TABLE ONLY sagascope.letter_selection
    ADD CONSTRAINT letter_selection_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.letter_source
    ADD CONSTRAINT letter_source_pkey PRIMARY KEY (project, name);
ALTER TABLE ONLY sagascope.letter_tally_change
    ADD CONSTRAINT letter_tally_change_pkey PRIMARY KEY (no);
ALTER TABLE ONLY sagascope.letter_tally
    ADD CONSTRAINT letter_tally_pkey PRIMARY KEY (project, fingerprint, consumer, reason, event_type, source, state, hour, topic);
ALTER TABLE ONLY sagascope.machine
    ADD CONSTRAINT machine_pkey PRIMARY KEY (machine_id);
ALTER TABLE ONLY sagascope.machine_version
    ADD CONSTRAINT machine_version_machine_id_content_hash_key UNIQUE (machine_id, content_hash);
ALTER TABLE ONLY sagascope.machine_version
    ADD CONSTRAINT machine_version_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.observer
    ADD CONSTRAINT observer_pkey PRIMARY KEY (project, name, topic);
ALTER TABLE ONLY sagascope.operator_command
    ADD CONSTRAINT operator_command_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.outbox_dead_letter
    ADD CONSTRAINT outbox_dead_letter_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.outbox_message
    ADD CONSTRAINT outbox_message_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.pipe_sample
    ADD CONSTRAINT pipe_sample_pkey PRIMARY KEY (grain, at, kind, project, name);
ALTER TABLE ONLY sagascope.project_revision
    ADD CONSTRAINT project_revision_pkey PRIMARY KEY (project, hash);
ALTER TABLE ONLY sagascope.rate_limit
    ADD CONSTRAINT rate_limit_pkey PRIMARY KEY (key);
ALTER TABLE ONLY sagascope.redaction_rule
    ADD CONSTRAINT redaction_rule_pkey PRIMARY KEY (project, machine_id);
ALTER TABLE ONLY sagascope.remembered_place
    ADD CONSTRAINT remembered_place_pkey PRIMARY KEY (user_id, kind, place);
ALTER TABLE ONLY sagascope.replay_item
    ADD CONSTRAINT replay_item_pkey PRIMARY KEY (job_no, ordinal);
ALTER TABLE ONLY sagascope.replay_job
    ADD CONSTRAINT replay_job_no_key UNIQUE (no);
ALTER TABLE ONLY sagascope.replay_job
    ADD CONSTRAINT replay_job_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.revision_lease
    ADD CONSTRAINT revision_lease_pkey PRIMARY KEY (holder);
ALTER TABLE ONLY sagascope.role
    ADD CONSTRAINT role_pkey PRIMARY KEY (name);
ALTER TABLE ONLY sagascope.saga_failure
    ADD CONSTRAINT saga_failure_pkey PRIMARY KEY (machine_id, subject);
ALTER TABLE ONLY sagascope.saved_view
    ADD CONSTRAINT saved_view_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.schedule
    ADD CONSTRAINT schedule_pkey PRIMARY KEY (project, name);
ALTER TABLE ONLY sagascope.scheduled_event
    ADD CONSTRAINT scheduled_event_pkey PRIMARY KEY (topic, key);
ALTER TABLE ONLY sagascope.searchable_field
    ADD CONSTRAINT searchable_field_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.service_limit
    ADD CONSTRAINT service_limit_pkey PRIMARY KEY (machine_id, src);
ALTER TABLE ONLY sagascope.session
    ADD CONSTRAINT session_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.session
    ADD CONSTRAINT session_token_key UNIQUE (token);
ALTER TABLE ONLY sagascope.setting
    ADD CONSTRAINT setting_pkey PRIMARY KEY (key);
ALTER TABLE ONLY sagascope.share
    ADD CONSTRAINT share_pkey PRIMARY KEY (is_only);
ALTER TABLE ONLY sagascope.share_topic
    ADD CONSTRAINT share_topic_pkey PRIMARY KEY (project, topic);
ALTER TABLE ONLY sagascope.subscription
    ADD CONSTRAINT subscription_pkey PRIMARY KEY (topic, type, sink);
ALTER TABLE ONLY sagascope.timer
    ADD CONSTRAINT timer_pkey PRIMARY KEY (machine_id, subject, ref);
ALTER TABLE ONLY sagascope.topic
    ADD CONSTRAINT topic_pkey PRIMARY KEY (name);
ALTER TABLE ONLY sagascope.two_factor
    ADD CONSTRAINT two_factor_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.two_factor
    ADD CONSTRAINT two_factor_user_id_key UNIQUE (user_id);
ALTER TABLE ONLY sagascope."user"
    ADD CONSTRAINT user_email_key UNIQUE (email);
ALTER TABLE ONLY sagascope."user"
    ADD CONSTRAINT user_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.verification
    ADD CONSTRAINT verification_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.work_count
    ADD CONSTRAINT work_count_pkey PRIMARY KEY (grain, at, project, machine_id);
ALTER TABLE ONLY sagascope.worker
    ADD CONSTRAINT worker_pkey PRIMARY KEY (id);
CREATE INDEX account_user_idx ON sagascope.account USING btree (user_id);
CREATE INDEX alert_notice_alert_idx ON sagascope.alert_notice USING btree (alert_id);
CREATE INDEX alert_notice_created_idx ON sagascope.alert_notice USING btree (created_at DESC, id);
CREATE INDEX alert_notice_due_idx ON sagascope.alert_notice USING btree (due_at) WHERE (ended_at IS NULL);
CREATE UNIQUE INDEX alert_open_idx ON sagascope.alert USING btree (rule_id, subject) WHERE (recovered_at IS NULL);
CREATE INDEX alert_raised_idx ON sagascope.alert USING btree (raised_at DESC, id);
CREATE INDEX asyncapi_document_chart_idx ON sagascope.asyncapi_document USING btree (chart_id);
CREATE INDEX asyncapi_document_current_idx ON sagascope.asyncapi_document USING btree (kind, name, current_at DESC);
CREATE INDEX audit_target_idx ON sagascope.audit USING btree (target, seq DESC);
CREATE INDEX call_permit_held_idx ON sagascope.call_permit USING btree (machine_id, src) WHERE (held_until IS NOT NULL);
CREATE INDEX call_permit_queue_idx ON sagascope.call_permit USING btree (queue, sent_at);
CREATE INDEX call_permit_service_idx ON sagascope.call_permit USING btree (machine_id, src, sent_at);
CREATE INDEX dead_letter_archived_idx ON sagascope.dead_letter USING btree (captured_at DESC, id) WHERE (archived_at IS NOT NULL);
CREATE INDEX dead_letter_captured_idx ON sagascope.dead_letter USING btree (captured_at DESC, id);
CREATE INDEX dead_letter_cause_idx ON sagascope.dead_letter USING btree (fingerprint, last_seen_at DESC);
CREATE INDEX dead_letter_cause_open_idx ON sagascope.dead_letter USING btree (fingerprint, captured_at DESC, id) WHERE (resolved_at IS NULL);
CREATE INDEX dead_letter_cause_seen_open_idx ON sagascope.dead_letter USING btree (fingerprint, last_seen_at DESC) WHERE (resolved_at IS NULL);
CREATE INDEX dead_letter_closed_idx ON sagascope.dead_letter USING btree (captured_at DESC, id) WHERE ((resolved_at IS NOT NULL) AND (archived_at IS NULL));
CREATE INDEX dead_letter_consumer_open_idx ON sagascope.dead_letter USING btree (consumer, captured_at DESC, id) WHERE (resolved_at IS NULL);
CREATE INDEX dead_letter_correlation_idx ON sagascope.dead_letter USING btree (correlation_id);
CREATE INDEX dead_letter_envelope_idx ON sagascope.dead_letter USING btree (envelope_id);
CREATE INDEX dead_letter_failed_again_idx ON sagascope.dead_letter USING btree (sent_job_id) WHERE ((sent_job_id IS NOT NULL) AND (occurrences > sent_occurrence));
CREATE INDEX dead_letter_instance_idx ON sagascope.dead_letter USING btree (machine_id, subject) WHERE ((resolved_at IS NULL) AND (machine_id IS NOT NULL));
CREATE INDEX dead_letter_message_idx ON sagascope.dead_letter USING btree (message_key, consumer, id) WHERE (source = 'external'::text);
CREATE INDEX dead_letter_open_idx ON sagascope.dead_letter USING btree (captured_at DESC, id) WHERE (resolved_at IS NULL);
CREATE INDEX dead_letter_reason_open_idx ON sagascope.dead_letter USING btree (reason, captured_at DESC, id) WHERE (resolved_at IS NULL);
CREATE INDEX dead_letter_resolved_idx ON sagascope.dead_letter USING btree (resolved_at) WHERE (resolved_at IS NOT NULL);
CREATE INDEX dead_letter_search_key_idx ON sagascope.dead_letter USING btree (reverse(sagascope.search_key(subject)) text_pattern_ops) WHERE (resolved_at IS NULL);
CREATE INDEX dead_letter_seen_idx ON sagascope.dead_letter USING btree (last_seen_at) WHERE (resolved_at IS NULL);
CREATE INDEX dead_letter_subject_idx ON sagascope.dead_letter USING btree (subject);
CREATE INDEX dead_letter_type_open_idx ON sagascope.dead_letter USING btree (event_type, captured_at DESC, id) WHERE (resolved_at IS NULL);
CREATE INDEX dead_letter_words_idx ON sagascope.dead_letter USING gin (sagascope.error_words(cause_title, errors)) WHERE (resolved_at IS NULL);
CREATE INDEX delivery_event_idx ON sagascope.delivery USING btree (event_seq);
CREATE INDEX delivery_lane_idx ON sagascope.delivery USING btree (project, shard, id);
CREATE INDEX delivery_scheduled_idx ON sagascope.delivery USING btree (subject, scheduled_for) WHERE (scheduled_for IS NOT NULL);
CREATE INDEX delivery_subject_idx ON sagascope.delivery USING btree (hashtext(subject), ((- id)));
CREATE INDEX effect_dead_idx ON sagascope.effect USING btree (machine_id, subject) WHERE (status = 'dead'::text);
CREATE INDEX effect_open_idx ON sagascope.effect USING btree (project, queue, due_at) WHERE (status = 'pending'::text);
CREATE INDEX effect_retrying_idx ON sagascope.effect USING btree (machine_id, subject) WHERE ((status = 'pending'::text) AND (((errors)::text <> '[]'::text) OR (COALESCE(brief_call, (call)::text) ~~ '%"earlierAttempts":%'::text)));
CREATE INDEX event_causation_idx ON ONLY sagascope.event USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_correlation_idx ON ONLY sagascope.event USING btree (correlation_id, seq);
CREATE INDEX event_default_causation_id_idx ON sagascope.event_default USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_default_correlation_id_seq_idx ON sagascope.event_default USING btree (correlation_id, seq);
CREATE INDEX event_id_idx ON ONLY sagascope.event USING btree (id);
CREATE INDEX event_default_id_idx ON sagascope.event_default USING btree (id);
CREATE INDEX event_subject_idx ON ONLY sagascope.event USING btree (subject, seq);
CREATE INDEX event_default_subject_seq_idx ON sagascope.event_default USING btree (subject, seq);
CREATE INDEX event_p20270102_causation_id_idx ON sagascope.event_p20270102 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270102_correlation_id_seq_idx ON sagascope.event_p20270102 USING btree (correlation_id, seq);
CREATE INDEX event_p20270102_id_idx ON sagascope.event_p20270102 USING btree (id);
CREATE INDEX event_p20270102_subject_seq_idx ON sagascope.event_p20270102 USING btree (subject, seq);
CREATE INDEX event_p20270103_causation_id_idx ON sagascope.event_p20270103 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270103_correlation_id_seq_idx ON sagascope.event_p20270103 USING btree (correlation_id, seq);
CREATE INDEX event_p20270103_id_idx ON sagascope.event_p20270103 USING btree (id);
CREATE INDEX event_p20270103_subject_seq_idx ON sagascope.event_p20270103 USING btree (subject, seq);
CREATE INDEX event_p20270104_causation_id_idx ON sagascope.event_p20270104 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270104_correlation_id_seq_idx ON sagascope.event_p20270104 USING btree (correlation_id, seq);
CREATE INDEX event_p20270104_id_idx ON sagascope.event_p20270104 USING btree (id);
CREATE INDEX event_p20270104_subject_seq_idx ON sagascope.event_p20270104 USING btree (subject, seq);
CREATE INDEX event_p20270105_causation_id_idx ON sagascope.event_p20270105 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270105_correlation_id_seq_idx ON sagascope.event_p20270105 USING btree (correlation_id, seq);
CREATE INDEX event_p20270105_id_idx ON sagascope.event_p20270105 USING btree (id);
CREATE INDEX event_p20270105_subject_seq_idx ON sagascope.event_p20270105 USING btree (subject, seq);
CREATE INDEX event_p20270106_causation_id_idx ON sagascope.event_p20270106 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270106_correlation_id_seq_idx ON sagascope.event_p20270106 USING btree (correlation_id, seq);
CREATE INDEX event_p20270106_id_idx ON sagascope.event_p20270106 USING btree (id);
CREATE INDEX event_p20270106_subject_seq_idx ON sagascope.event_p20270106 USING btree (subject, seq);
CREATE INDEX event_p20270107_causation_id_idx ON sagascope.event_p20270107 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270107_correlation_id_seq_idx ON sagascope.event_p20270107 USING btree (correlation_id, seq);
CREATE INDEX event_p20270107_id_idx ON sagascope.event_p20270107 USING btree (id);
CREATE INDEX event_p20270107_subject_seq_idx ON sagascope.event_p20270107 USING btree (subject, seq);
CREATE INDEX event_p20270108_causation_id_idx ON sagascope.event_p20270108 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270108_correlation_id_seq_idx ON sagascope.event_p20270108 USING btree (correlation_id, seq);
CREATE INDEX event_p20270108_id_idx ON sagascope.event_p20270108 USING btree (id);
CREATE INDEX event_p20270108_subject_seq_idx ON sagascope.event_p20270108 USING btree (subject, seq);
CREATE INDEX event_p20270109_causation_id_idx ON sagascope.event_p20270109 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270109_correlation_id_seq_idx ON sagascope.event_p20270109 USING btree (correlation_id, seq);
CREATE INDEX event_p20270109_id_idx ON sagascope.event_p20270109 USING btree (id);
CREATE INDEX event_p20270109_subject_seq_idx ON sagascope.event_p20270109 USING btree (subject, seq);
CREATE INDEX feed_stream_idx ON sagascope.feed USING btree (stream_id);
CREATE INDEX history_cause_idx ON ONLY sagascope.history USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_default_cause_id_idx ON sagascope.history_default USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270102_cause_id_idx ON sagascope.history_p20270102 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270103_cause_id_idx ON sagascope.history_p20270103 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270104_cause_id_idx ON sagascope.history_p20270104 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270105_cause_id_idx ON sagascope.history_p20270105 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270106_cause_id_idx ON sagascope.history_p20270106 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270107_cause_id_idx ON sagascope.history_p20270107 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270108_cause_id_idx ON sagascope.history_p20270108 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270109_cause_id_idx ON sagascope.history_p20270109 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_result_expiry_idx ON sagascope.history_result USING btree (last_step_at);
CREATE INDEX history_result_subject_idx ON sagascope.history_result USING btree (subject);
CREATE INDEX inbox_expiry_idx ON sagascope.inbox USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX inbox_recorded_idx ON sagascope.inbox USING brin (recorded_at);
CREATE INDEX instance_active_idx ON sagascope.instance USING btree (machine_id, phase, started_at) WHERE (status = 'active'::text);
CREATE INDEX instance_correlation_idx ON sagascope.instance USING btree (correlation_id);
CREATE INDEX instance_ended_states_idx ON sagascope.instance USING gin (ended_states) WITH (fastupdate=off) WHERE (ended_states IS NOT NULL);
CREATE INDEX instance_ending_idx ON sagascope.instance USING btree (reverse(subject) text_pattern_ops);
CREATE INDEX instance_field_instance_idx ON sagascope.instance_field USING btree (machine_id, subject);
CREATE INDEX instance_finished_idx ON sagascope.instance USING btree (finished_at) WHERE (finished_at IS NOT NULL);
CREATE INDEX instance_list_idx ON sagascope.instance USING btree (chart_id, status, phase, started_at);
CREATE INDEX instance_search_key_idx ON sagascope.instance USING btree (reverse(sagascope.search_key(subject)) text_pattern_ops);
CREATE INDEX instance_started_idx ON sagascope.instance USING btree (started_at DESC, machine_id, subject);
CREATE INDEX instance_subject_idx ON sagascope.instance USING btree (subject text_pattern_ops);
CREATE INDEX letter_note_cause_idx ON sagascope.letter_note USING btree (fingerprint, at);
CREATE INDEX letter_selection_created_idx ON sagascope.letter_selection USING btree (created_at DESC, id);
CREATE INDEX operator_command_finished_idx ON sagascope.operator_command USING btree (finished_at) WHERE ((finished_at IS NOT NULL) AND ((parameters ->> 'jobId'::text) IS NULL));
CREATE INDEX operator_command_letter_idx ON sagascope.operator_command USING btree (((target ->> 'letterId'::text)), requested_at DESC);
CREATE UNIQUE INDEX operator_command_message_idx ON sagascope.operator_command USING btree (project, message_key) WHERE ((message_key IS NOT NULL) AND (status = ANY (ARRAY['waiting'::text, 'running'::text])));
CREATE INDEX operator_command_open_idx ON sagascope.operator_command USING btree (project, requested_at) WHERE (status = ANY (ARRAY['waiting'::text, 'running'::text]));
CREATE INDEX operator_command_requested_idx ON sagascope.operator_command USING btree (requested_at DESC);
CREATE INDEX outbox_message_dead_idx ON sagascope.outbox_message USING btree (topic) WHERE (status = 'dead'::text);
CREATE INDEX outbox_message_pending_due_idx ON sagascope.outbox_message USING btree (topic, available_at, id) WHERE (status = 'pending'::text);
CREATE INDEX outbox_message_pending_idx ON sagascope.outbox_message USING btree (id) WHERE (status = 'pending'::text);
CREATE INDEX outbox_message_pending_key_idx ON sagascope.outbox_message USING btree (key, id) WHERE ((status = 'pending'::text) AND (key IS NOT NULL));
CREATE UNIQUE INDEX outbox_message_pending_timer_idx ON sagascope.outbox_message USING btree (topic, timer_id) WHERE ((status = 'pending'::text) AND (timer_id IS NOT NULL));
CREATE INDEX outbox_message_pending_topic_idx ON sagascope.outbox_message USING btree (topic, id) WHERE (status = 'pending'::text);
CREATE INDEX rate_limit_resets_idx ON sagascope.rate_limit USING btree (resets_at);
CREATE INDEX replay_item_failed_again_idx ON sagascope.replay_item USING btree (job_no, ordinal) WHERE (failed_again_at IS NOT NULL);
CREATE INDEX replay_item_failed_idx ON sagascope.replay_item USING btree (job_no, ordinal) WHERE (state = ANY (ARRAY['failed'::text, 'held'::text, 'skipped'::text]));
CREATE INDEX replay_item_open_idx ON sagascope.replay_item USING btree (job_no, ordinal) WHERE (state = 'open'::text);
CREATE INDEX replay_item_ready_idx ON sagascope.replay_item USING btree (job_no, ordinal) WHERE (state = 'ready'::text);
CREATE INDEX replay_item_sent_idx ON sagascope.replay_item USING btree (command_id) WHERE (sent_at IS NOT NULL);
CREATE INDEX replay_item_succeeded_idx ON sagascope.replay_item USING btree (job_no, ordinal) WHERE (state = 'succeeded'::text);
CREATE UNIQUE INDEX replay_item_turn_idx ON sagascope.replay_item USING btree (job_no, lane, turn);
CREATE INDEX replay_job_created_idx ON sagascope.replay_job USING btree (created_at DESC, id);
CREATE INDEX replay_job_open_idx ON sagascope.replay_job USING btree (project, looked_at) WHERE ((state = 'running'::text) OR (open > 0));
CREATE UNIQUE INDEX replay_job_real_idx ON sagascope.replay_job USING btree (selection_no) WHERE ((state = ANY (ARRAY['running'::text, 'paused'::text])) AND (NOT dry_run));
CREATE INDEX replay_job_selection_idx ON sagascope.replay_job USING btree (selection_no, created_at DESC);
CREATE INDEX saga_failure_group_idx ON sagascope.saga_failure USING btree (fingerprint, failed_at);
CREATE INDEX saga_failure_time_idx ON sagascope.saga_failure USING btree (failed_at);
CREATE INDEX saga_failure_words_idx ON sagascope.saga_failure USING gin (sagascope.error_words(error, '[]'::json)) WHERE (error IS NOT NULL);
CREATE UNIQUE INDEX saved_view_own_idx ON sagascope.saved_view USING btree (page, owner_id, name) WHERE (NOT shared);
CREATE UNIQUE INDEX saved_view_shared_idx ON sagascope.saved_view USING btree (page, name) WHERE shared;
CREATE INDEX scheduled_event_due_idx ON sagascope.scheduled_event USING btree (due_at, seq);
CREATE INDEX session_user_idx ON sagascope.session USING btree (user_id);
CREATE INDEX timer_due_idx ON sagascope.timer USING btree (project, due_at);
CREATE INDEX timer_retry_idx ON sagascope.timer USING btree (machine_id, subject) WHERE (label ~~ 'after.%RetryDelay'::text);
CREATE INDEX verification_identifier_idx ON sagascope.verification USING btree (identifier);
CREATE INDEX worker_alive_idx ON sagascope.worker USING btree (project, heartbeat_at) WHERE (stopped_at IS NULL);
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_default_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_default_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_default_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_default_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_default_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270102_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270102_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270102_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270102_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270102_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270103_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270103_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270103_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270103_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270103_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270104_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270104_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270104_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270104_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270104_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270105_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270105_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270105_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270105_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270105_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270106_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270106_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270106_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270106_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270106_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270107_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270107_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270107_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270107_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270107_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270108_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270108_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270108_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270108_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270108_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270109_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270109_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270109_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270109_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270109_subject_seq_idx;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_default_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_default_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270102_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270102_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270103_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270103_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270104_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270104_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270105_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270105_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270106_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270106_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270107_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270107_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270108_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270108_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270109_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270109_pkey;
CREATE TRIGGER api_token_creator BEFORE INSERT ON sagascope.api_token FOR EACH ROW WHEN (((new.user_id IS NULL) AND (new.parent_ids = '{}'::text[]))) EXECUTE FUNCTION sagascope.resolve_token_creator();
CREATE TRIGGER audit_append_only BEFORE DELETE OR UPDATE ON sagascope.audit FOR EACH ROW EXECUTE FUNCTION sagascope.refuse_audit_change();
CREATE TRIGGER audit_no_truncate BEFORE TRUNCATE ON sagascope.audit FOR EACH STATEMENT EXECUTE FUNCTION sagascope.refuse_audit_change();
CREATE TRIGGER audit_value_erase_only BEFORE UPDATE ON sagascope.audit_value FOR EACH ROW WHEN (((old.erasure_id IS NOT NULL) OR (new.erasure_id IS NULL) OR (new.seq <> old.seq))) EXECUTE FUNCTION sagascope.refuse_audit_change();
CREATE TRIGGER audit_value_no_delete BEFORE DELETE OR TRUNCATE ON sagascope.audit_value FOR EACH STATEMENT EXECUTE FUNCTION sagascope.refuse_audit_change();
CREATE TRIGGER dead_letter_added AFTER INSERT ON sagascope.dead_letter REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION sagascope.tally_letters();
CREATE TRIGGER dead_letter_answer_replaced BEFORE UPDATE OF resolution ON sagascope.dead_letter FOR EACH ROW WHEN ((starts_with(old.resolution, 'resolved as '::text) AND (old.resolution IS DISTINCT FROM new.resolution))) EXECUTE FUNCTION sagascope.keep_answer();
CREATE TRIGGER dead_letter_changed AFTER UPDATE ON sagascope.dead_letter REFERENCING OLD TABLE AS gone NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION sagascope.tally_letters();
CREATE TRIGGER dead_letter_emptied AFTER TRUNCATE ON sagascope.dead_letter FOR EACH STATEMENT EXECUTE FUNCTION sagascope.forget_letter_tallies();
CREATE TRIGGER dead_letter_erased BEFORE INSERT ON sagascope.dead_letter FOR EACH ROW EXECUTE FUNCTION sagascope.skip_erased_letter();
CREATE TRIGGER dead_letter_gone AFTER DELETE ON sagascope.dead_letter REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION sagascope.tally_letters();
CREATE TRIGGER effect_lease_changed AFTER UPDATE OF leased_by ON sagascope.effect FOR EACH ROW WHEN (((new.queue <> ''::text) AND (new.status = 'pending'::text) AND ((old.leased_by IS NULL) <> (new.leased_by IS NULL)))) EXECUTE FUNCTION sagascope.move_call_timeout();
CREATE TRIGGER effect_release AFTER UPDATE OF started_at ON sagascope.effect FOR EACH ROW EXECUTE FUNCTION sagascope.refuse_old_worker();
CREATE TRIGGER event_erased BEFORE INSERT ON sagascope.event FOR EACH ROW WHEN ((new.revision IS NULL)) EXECUTE FUNCTION sagascope.skip_erased_event();
CREATE TRIGGER event_release AFTER INSERT ON sagascope.event FOR EACH STATEMENT EXECUTE FUNCTION sagascope.require_stated_release();
CREATE TRIGGER instance_added AFTER INSERT ON sagascope.instance REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION sagascope.note_field_changes();
CREATE TRIGGER instance_added_failed AFTER INSERT ON sagascope.instance FOR EACH ROW WHEN ((new.phase = ANY (ARRAY['compensated'::text, 'failed'::text]))) EXECUTE FUNCTION sagascope.note_saga_failure();
CREATE TRIGGER instance_changed AFTER UPDATE ON sagascope.instance REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION sagascope.note_field_changes();
CREATE TRIGGER instance_failure_changed AFTER UPDATE ON sagascope.instance FOR EACH ROW WHEN (((new.phase = ANY (ARRAY['compensated'::text, 'failed'::text])) OR (old.phase = ANY (ARRAY['compensated'::text, 'failed'::text])))) EXECUTE FUNCTION sagascope.note_saga_failure();
CREATE TRIGGER operator_command_misread BEFORE INSERT OR UPDATE OF claimed_by ON sagascope.operator_command FOR EACH ROW WHEN ((new.status = 'running'::text)) EXECUTE FUNCTION sagascope.refuse_misread_command();
CREATE TRIGGER operator_command_release AFTER INSERT OR UPDATE OF claimed_by ON sagascope.operator_command FOR EACH ROW WHEN ((new.claimed_by IS NOT NULL)) EXECUTE FUNCTION sagascope.refuse_old_worker();
CREATE TRIGGER replay_job_approved BEFORE INSERT ON sagascope.replay_job FOR EACH ROW WHEN (((NOT new.dry_run) AND (new.approved_by IS NULL))) EXECUTE FUNCTION sagascope.refuse_unapproved_job();
CREATE TRIGGER scheduled_event_erased BEFORE INSERT ON sagascope.scheduled_event FOR EACH ROW EXECUTE FUNCTION sagascope.skip_erased_event();
CREATE TRIGGER scheduled_event_release AFTER INSERT OR DELETE ON sagascope.scheduled_event FOR EACH STATEMENT EXECUTE FUNCTION sagascope.require_stated_release();
CREATE TRIGGER timer_release AFTER UPDATE OF taken_by ON sagascope.timer FOR EACH ROW EXECUTE FUNCTION sagascope.refuse_old_worker();
CREATE TRIGGER worker_release AFTER INSERT OR UPDATE OF heartbeat_at ON sagascope.worker FOR EACH ROW WHEN (((new.release IS NULL) AND (new.stopped_at IS NULL))) EXECUTE FUNCTION sagascope.refuse_old_worker();
CREATE TRIGGER worker_share BEFORE INSERT ON sagascope.worker FOR EACH ROW EXECUTE FUNCTION sagascope.require_worker_share();
ALTER TABLE ONLY sagascope.account
    ADD CONSTRAINT account_user_id_fkey FOREIGN KEY (user_id) REFERENCES sagascope."user"(id) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.asyncapi_document
    ADD CONSTRAINT asyncapi_document_chart_id_fkey FOREIGN KEY (chart_id) REFERENCES sagascope.machine_version(id);
ALTER TABLE ONLY sagascope.dead_letter_occurrence
    ADD CONSTRAINT dead_letter_occurrence_letter_id_fkey FOREIGN KEY (letter_id) REFERENCES sagascope.dead_letter(id) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.feed_cursor
    ADD CONSTRAINT feed_cursor_feed_id_fkey FOREIGN KEY (feed_id) REFERENCES sagascope.feed(id) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.feed
    ADD CONSTRAINT feed_stream_id_fkey FOREIGN KEY (stream_id) REFERENCES sagascope.feed_stream(id);
ALTER TABLE ONLY sagascope.instance
    ADD CONSTRAINT instance_chart_id_fkey FOREIGN KEY (chart_id) REFERENCES sagascope.machine_version(id);
ALTER TABLE ONLY sagascope.instance_field
    ADD CONSTRAINT instance_field_machine_id_subject_fkey FOREIGN KEY (machine_id, subject) REFERENCES sagascope.instance(machine_id, subject) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.letter_selection_item
    ADD CONSTRAINT letter_selection_item_selection_no_fkey FOREIGN KEY (selection_no) REFERENCES sagascope.letter_selection(no) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.machine
    ADD CONSTRAINT machine_chart_id_fkey FOREIGN KEY (chart_id) REFERENCES sagascope.machine_version(id);
ALTER TABLE ONLY sagascope.remembered_place
    ADD CONSTRAINT remembered_place_user_id_fkey FOREIGN KEY (user_id) REFERENCES sagascope."user"(id) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.replay_item
    ADD CONSTRAINT replay_item_job_no_fkey FOREIGN KEY (job_no) REFERENCES sagascope.replay_job(no) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.replay_job
    ADD CONSTRAINT replay_job_selection_no_fkey FOREIGN KEY (selection_no) REFERENCES sagascope.letter_selection(no);
ALTER TABLE ONLY sagascope.saga_failure
    ADD CONSTRAINT saga_failure_machine_id_subject_fkey FOREIGN KEY (machine_id, subject) REFERENCES sagascope.instance(machine_id, subject) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.session
    ADD CONSTRAINT session_user_id_fkey FOREIGN KEY (user_id) REFERENCES sagascope."user"(id) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.two_factor
    ADD CONSTRAINT two_factor_user_id_fkey FOREIGN KEY (user_id) REFERENCES sagascope."user"(id) ON DELETE CASCADE;
