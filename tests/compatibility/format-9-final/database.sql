-- A database in format 9, written by the package of commit 0f32a941a, the final 0.9.0, running project.ts. Do not edit or regenerate it.
-- The refund of each invoice timed out and was skipped as kept, and the saga was restarted. Except for 'trusted', that refund was sent while
-- the charge was in doubt, so the run lists it in `doubtedUndos`. 'packing' and 'trusted' wait for their parcel. 'refunding' was cancelled, and
-- awaits the confirmation of its repeated refund. 'asking' has received that confirmation, and a dead letter asks about its charge.
-- The timeouts were brought about by setting `timer.due_at`. The worker was then killed.
-- Dumped with `pg_dump --no-owner --no-privileges --inserts`, without the rows of asyncapi_document, which format 1 covers.
-- Comments, psql's commands and `SET COMPRESSION lz4`, which the embedded server lacks, were removed.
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
CREATE FUNCTION sagascope.keep_incident_alert() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF EXISTS (SELECT FROM sagascope.alert_watch WHERE owner IS DISTINCT FROM incident_owner)
     AND EXISTS (SELECT FROM sagascope.alert_rule WHERE id = OLD.rule_id AND enabled AND signal = 'incident') THEN
    RETURN NULL;
  END IF;
  RETURN NEW;
END $$;
CREATE FUNCTION sagascope.letter_state(resolved_at timestamp with time zone, archived_at timestamp with time zone) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$ SELECT CASE WHEN archived_at IS NOT NULL THEN 'archived' WHEN resolved_at IS NOT NULL THEN 'resolved' ELSE 'open' END $$;
CREATE FUNCTION sagascope.make_command_readable() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
DECLARE
  -- `JSON.stringify` escapes a surrogate only if it is alone.
  unreadable text := E'(?<!\\\\)((?:\\\\\\\\)*)\\\\u(?:0000|d[89a-f][0-9a-f]{2})';
  replacement text := E'\\1\\\\ufffd';
BEGIN
  NEW.result := regexp_replace(NEW.result::text, unreadable, replacement, 'g')::json;
  IF NEW.finished_at IS NOT NULL THEN
    NEW.parameters := regexp_replace(NEW.parameters::text, unreadable, replacement, 'g')::json;
  END IF;
  RETURN NEW;
END $$;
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

  -- Such a worker sends whichever version the dead letter holds.
  IF c.kind IN ('replay', 'put-back') AND EXISTS (
    SELECT FROM sagascope.dead_letter l WHERE l.id = c.target ->> 'letterId' AND l.edit IS NOT NULL
      AND (c.target -> 'original' IS NOT NULL OR c.target -> 'seen' ->> 'state' <> 'message.' || (l.edit -> 'commandIds' ->> -1))
  ) AND EXISTS (SELECT FROM sagascope.worker WHERE id = c.claimed_by AND coalesce(release, '0.5.') ~ '^0\.[1-8]\.') THEN
    RETURN 'worker ' || c.claimed_by || ' runs Sagascope 0.8 or older, which would send the latest edit instead of the chosen version'
      || ': upgrade the project''s workers, and try again';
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
CREATE FUNCTION sagascope.skip_misread_notice() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF EXISTS (SELECT FROM sagascope.alert_channel WHERE id = NEW.channel_id AND kind NOT IN ('webhook', 'slack', 'email'))
    OR EXISTS (SELECT FROM sagascope.alert_notice
               WHERE alert_id = NEW.alert_id AND channel_id = NEW.channel_id AND id < NEW.id AND ended_at IS NULL)
  THEN
    -- To the back of the queue, so that skipped rows cannot fill every claim.
    UPDATE sagascope.alert_notice SET due_at = clock_timestamp() WHERE id = NEW.id;
    RETURN NULL;
  END IF;
  RETURN NEW;
END $$;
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
    recovered_at timestamp with time zone,
    incident json,
    announced json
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
    CONSTRAINT alert_channel_kind_check CHECK ((kind = ANY (ARRAY['webhook'::text, 'slack'::text, 'email'::text, 'pagerduty'::text])))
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
    public_id bigint DEFAULT ((random() * ('9000000000000000'::numeric)::double precision))::bigint,
    claimed_at timestamp with time zone,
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
    incident_owner text,
    place_owner text,
    resumed_at timestamp(6) with time zone,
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
    edit json,
    original json,
    original_sealed bytea,
    edited_at timestamp(6) with time zone,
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
    last_lookup jsonb,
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
CREATE TABLE sagascope.event_p20270110 (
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
CREATE TABLE sagascope.event_p20270111 (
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
CREATE TABLE sagascope.history_p20270110 (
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
CREATE TABLE sagascope.history_p20270111 (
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
    revision integer,
    evidence text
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
    timeout_ms double precision,
    correlation_id text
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
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270104 FOR VALUES FROM ('2027-01-04 00:00:00+00') TO ('2027-01-05 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270105 FOR VALUES FROM ('2027-01-05 00:00:00+00') TO ('2027-01-06 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270106 FOR VALUES FROM ('2027-01-06 00:00:00+00') TO ('2027-01-07 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270107 FOR VALUES FROM ('2027-01-07 00:00:00+00') TO ('2027-01-08 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270108 FOR VALUES FROM ('2027-01-08 00:00:00+00') TO ('2027-01-09 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270109 FOR VALUES FROM ('2027-01-09 00:00:00+00') TO ('2027-01-10 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270110 FOR VALUES FROM ('2027-01-10 00:00:00+00') TO ('2027-01-11 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270111 FOR VALUES FROM ('2027-01-11 00:00:00+00') TO ('2027-01-12 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_default DEFAULT;
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270104 FOR VALUES FROM ('2027-01-04 00:00:00+00') TO ('2027-01-05 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270105 FOR VALUES FROM ('2027-01-05 00:00:00+00') TO ('2027-01-06 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270106 FOR VALUES FROM ('2027-01-06 00:00:00+00') TO ('2027-01-07 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270107 FOR VALUES FROM ('2027-01-07 00:00:00+00') TO ('2027-01-08 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270108 FOR VALUES FROM ('2027-01-08 00:00:00+00') TO ('2027-01-09 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270109 FOR VALUES FROM ('2027-01-09 00:00:00+00') TO ('2027-01-10 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270110 FOR VALUES FROM ('2027-01-10 00:00:00+00') TO ('2027-01-11 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270111 FOR VALUES FROM ('2027-01-11 00:00:00+00') TO ('2027-01-12 00:00:00+00');
INSERT INTO sagascope._prisma_migrations VALUES ('bdec9299-7b7a-4ed7-a24c-95625f77e227', 'e0f0745d7a57457557d490549110e94739b0c76ed552b1f82a62a6c4f6cb0ec0', '2027-01-04 22:00:14.981243+00', '20261129220000_first_tables', NULL, NULL, '2027-01-04 22:00:13.993076+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4238b35f-e148-4609-892a-7a1dcd751ef0', '5ecd1c1c7ea54e25dd1d88d479dd91af7f8c8abebfba2ccf77a0ff9973d92705', '2027-01-04 22:00:15.010801+00', '20261130000000_checked_changes', NULL, NULL, '2027-01-04 22:00:14.99293+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f67e4f2b-bd1b-44fa-a57c-f00418e51088', '0cd8d7cfd7f2a1b29a8c83777b3bd9adb621f70fd144445b426b9152afe4bdec', '2027-01-04 22:00:15.033972+00', '20261130010000_operator_actions', NULL, NULL, '2027-01-04 22:00:15.021645+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0fbf3a36-5b02-42a0-bed8-3482bc945a06', 'bc302d181ef99b2b1b8d72105646b6de977a631574df218670fd2ae30dd8f016', '2027-01-04 22:00:15.113058+00', '20261130020000_feeds', NULL, NULL, '2027-01-04 22:00:15.048572+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d2981c31-f96a-4141-b43d-38c29f2ba194', '3c3978b54427f1ebb92e1e81a0052b5e18ca8c372bc0cc9fccc013176842397c', '2027-01-04 22:00:15.139562+00', '20261130030000_observers', NULL, NULL, '2027-01-04 22:00:15.118742+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5fee19d2-7a2b-47c0-9759-ec32d310b2ea', '7388c322cd6c5afca04362f5a1ebca5e19c63b8131e1724de22e2193068216d1', '2027-01-04 22:00:15.154391+00', '20261201000000_lost_sessions', NULL, NULL, '2027-01-04 22:00:15.146274+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d1720009-4892-43ee-8d3c-267daee40058', 'ce0973de962f9cb85dc61a0612aa615023e2af8132fe58fa3574d7e8c24ed403', '2027-01-04 22:00:15.207912+00', '20261201100000_outbox_table', NULL, NULL, '2027-01-04 22:00:15.160206+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ca49075f-5d0d-4aa6-aab0-9f1acc32beaa', '996a7f49e3292697e9110fe4c99b3bc2daddc7ee7930256712d00b1d66bda9f3', '2027-01-04 22:00:15.245734+00', '20261201110000_scheduled_events', NULL, NULL, '2027-01-04 22:00:15.214688+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f4e92058-5491-495c-b886-fa031d76b5e5', '596af120af7eb087bc848d7bae10bf73525a794a09e067ea94c4726cbbbc38ba', '2027-01-04 22:00:15.288077+00', '20261201110100_retention', NULL, NULL, '2027-01-04 22:00:15.257596+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('969eafec-59cc-4b1c-9566-4cf4a4fb6169', 'd12b13aec0bde91581e368f236612108667b765b645bc31435a2755eec09fe8a', '2027-01-04 22:00:15.321455+00', '20261201110200_feed_suspects', NULL, NULL, '2027-01-04 22:00:15.30471+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ba52e1d5-9075-49b9-9c4e-760340a64557', '212339b615ceee1b7abd68afc02ef072883fe068589d468d82fa80149c011b43', '2027-01-04 22:00:15.498398+00', '20261201120000_replay_jobs', NULL, NULL, '2027-01-04 22:00:15.334724+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b2e0c506-9bae-4919-a65b-1909897783fb', 'c6c34693941581edaf4214f0a67f7fc26c9e07bdc389ae0586530913bd8639f9', '2027-01-04 22:00:15.550087+00', '20261201120100_letter_care', NULL, NULL, '2027-01-04 22:00:15.515562+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c3d77d45-41a1-4938-89c8-696660f76ee5', '87a88434dc61af98bbf30ec3cba36a9824ad25c678b43c9a0eee40f4ab2898eb', '2027-01-04 22:00:15.603399+00', '20261201130000_asyncapi_documents', NULL, NULL, '2027-01-04 22:00:15.558588+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a3bb92e3-06a2-4998-be02-21993139ca9a', '4bebcabbc17fad1eda8866815bb540695e90dbea8d967fa3d112663f12feed4c', '2027-01-04 22:00:15.67961+00', '20261202000000_instance_lists', NULL, NULL, '2027-01-04 22:00:15.612082+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d48e1699-a25d-4b59-93c6-fc4b6dbab972', 'fa679ad0e81369999439933f6b421bebe32dc166b31cad335ebb98eaaa93557d', '2027-01-04 22:00:15.793115+00', '20261202030000_letter_tallies', NULL, NULL, '2027-01-04 22:00:15.699561+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('57f9bbd1-d100-428d-b414-feeaeb3f3c0b', 'd9a6ae39fb0f09b42e438dcd37ec54aced3bb7c6e1e35215b6d56118b69558e6', '2027-01-04 22:00:15.827576+00', '20261202030100_bulk_work', NULL, NULL, '2027-01-04 22:00:15.804738+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d4486d37-f79b-4783-88bc-35bdc4d0439c', '51b45c581426f9c408be4ce325fa1d044b366093ccf9eaee1c845eba954ed0d6', '2027-01-04 22:00:15.860479+00', '20261202040000_work_counts', NULL, NULL, '2027-01-04 22:00:15.839293+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5010851f-def5-4c73-b436-8b021ccc3559', '45220481b6ff2dd455db24f7b218f317a9b8850f79450f508e1449f0b0c291ba', '2027-01-04 22:00:15.968986+00', '20261202040100_alerts', NULL, NULL, '2027-01-04 22:00:15.866281+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4885f3ae-177a-427b-9e33-d8c53b91331c', '5e5c1c44e469097f9f0bc385bbff2bed48a1a0e99c02ac0c84b4f176ed67adb2', '2027-01-04 22:00:16.064867+00', '20261202050000_access', NULL, NULL, '2027-01-04 22:00:15.97381+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1a232cf3-1a86-4bda-b486-095e3a68f717', '8a532d002ea2956f530fa7a7a71a44f60b3af4ea20e62f84dd592b0d2cfb685e', '2027-01-04 22:00:16.095598+00', '20261202070000_outbox_vacuum', NULL, NULL, '2027-01-04 22:00:16.074554+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('94af480b-7453-41dd-b7cf-df0c51719d49', 'df2bb7164f43e9c368009aa6b60698699a344b69d63e55e6d192adec6f96a7ca', '2027-01-04 22:00:16.14255+00', '20261202080000_pipe_samples', NULL, NULL, '2027-01-04 22:00:16.104959+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('45a27265-ec71-4821-94cd-882d1e6388e3', 'aece57ba37422e64a2de33cf07fe8a3828b7848d869e770ec94aeb6d62e4a81f', '2027-01-04 22:00:16.18609+00', '20261202081500_letters_by_project', NULL, NULL, '2027-01-04 22:00:16.15809+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9469b2bc-10d1-4f9d-8f81-03adaf8ebfcf', '50fc821c393698e5ebf7ee310e75fa2eeebd8e7e5d0f90e40153a7aca0a349de', '2027-01-04 22:00:16.229651+00', '20261202081600_deliveries_by_event', NULL, NULL, '2027-01-04 22:00:16.210954+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b676a38b-c4d4-4c36-a998-6278800b2159', 'af0642d75fd503cfa24b7d6ea293da48da5bee736f2a3ad7b081259200666f3a', '2027-01-04 22:00:16.266696+00', '20261202082000_pipe_hours', NULL, NULL, '2027-01-04 22:00:16.246814+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('bb08b8bf-e9db-423b-9d52-f52ccaf9e6b9', 'ed72b9e115d3352906d367dbfc8beb2134b8315a9237afdb9292893fe9eecf10', '2027-01-04 22:00:16.312045+00', '20261202083000_letter_tally_topics', NULL, NULL, '2027-01-04 22:00:16.285828+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5378f8c5-9c9f-46ae-a90d-8ad7211d0042', '7b4e1d46987015972fc92024db253be59f5ffc5571c3e870b750106146d4aebc', '2027-01-04 22:00:16.351861+00', '20261202090000_redaction_rules', NULL, NULL, '2027-01-04 22:00:16.328135+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('fd9ff0a1-2da4-46fc-8ce2-a2d8cc6a5d9e', '82ddb3f895eb47844d4a726d0d3a20701eeb6451806e619ffbea9b5dab48f8d7', '2027-01-04 22:00:16.37709+00', '20261203000000_operations_retention', NULL, NULL, '2027-01-04 22:00:16.366932+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e434dfc5-4949-40c9-9ad9-00d235595471', '6f151a71453c79b26c6c7571f34bfab1877f377277b902ef9b2b7c995ced3384', '2027-01-04 22:00:16.400377+00', '20261203100000_calls_alone', NULL, NULL, '2027-01-04 22:00:16.39067+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('65851a69-9074-4220-be31-c56b4198a01a', 'cf0ba9c2f9169d9efcea45a01dedcc2279870ebd24e9988fa9d5a6fbce4dce20', '2027-01-04 22:00:16.421409+00', '20261203110000_outbox_timers', NULL, NULL, '2027-01-04 22:00:16.406913+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d453e2d3-8b3e-4575-8d2a-2d715b619fd7', '8466661bb4b2626a106805446e878a3f1bd96701d30bf0dceb132e5b61a95a47', '2027-01-04 22:00:16.439607+00', '20261203120000_time_budgets', NULL, NULL, '2027-01-04 22:00:16.427729+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e148e3ab-ec83-47d5-8620-ee8d4e487da7', '6ae63e1c519a5f23df27bd763b9ada9b4428f1d2510535c8e0821d9e5ec5d826', '2027-01-04 22:00:16.45298+00', '20261203120100_timer_traces', NULL, NULL, '2027-01-04 22:00:16.443597+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5ff735fb-2f85-4996-a72e-74df59c12392', 'ef79f455062325baae4074462ad423206ed22d5a92603f2889323043a9db84c1', '2027-01-04 22:00:16.469059+00', '20261203140000_proved_addresses', NULL, NULL, '2027-01-04 22:00:16.458403+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('258bd1e8-f6c8-4e1f-ad11-f560e07480e8', '676eec13cc30d96968e404bb7c1ec1c845350c5bc00a5cb38f07544e4292b172', '2027-01-04 22:00:16.486647+00', '20261203150000_machine_topics', NULL, NULL, '2027-01-04 22:00:16.474738+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b0742a50-1d15-408a-8de1-4f18902d22dd', '053c513d9e0ecfc66c55a8a18ef32f21e2ef61992588fbd9f6ef4f14a9d78505', '2027-01-04 22:00:16.538339+00', '20261205100000_steps_in_place', NULL, NULL, '2027-01-04 22:00:16.490298+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ae769e8d-cad3-4cdf-be45-34d24b16796a', '48c9cc6fda3df47e348b07dd01b4424fcfc7398a5f47e29636305161eac5259d', '2027-01-04 22:00:16.561137+00', '20261205100100_subject_endings', NULL, NULL, '2027-01-04 22:00:16.549635+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c506c75b-9802-440f-b558-bd45702f43b5', '0e3f94be8e26561884cfe32e2a9968b1af6ed83dd10b31126ad029f871eaca5b', '2027-01-04 22:00:16.589345+00', '20261224230000_plain_claims', NULL, NULL, '2027-01-04 22:00:16.572181+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('fc42c9c5-d8cb-4fd5-87c6-248495cd7409', '465b7d1c4fee003d3554f487c6f726d94c94f7f8dee410faecc3e1f4cf719de7', '2027-01-04 22:00:16.609693+00', '20261225010000_selection_exclusions', NULL, NULL, '2027-01-04 22:00:16.594344+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c590ac67-5d96-474c-874a-113fed5b6b08', '0c22e65f430577bf74c85a66a2c32edb5ba1a4f17464ddc3e42fbca334c3cd2c', '2027-01-04 22:00:16.641242+00', '20261225020000_project_revisions', NULL, NULL, '2027-01-04 22:00:16.619051+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1cf83472-7cdf-4c04-aab2-1710cffa0e7f', 'dff941939ef7fa6ba7dd7a54f46f16940ea5d3e4cb5fe12997cb2d57ba6e262e', '2027-01-04 22:00:16.65796+00', '20261225100000_replica_identity', NULL, NULL, '2027-01-04 22:00:16.650036+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('afd7ac90-1f39-4b91-9ed6-8efd99d0d04b', '7ef3253f2258bca0a06fbad26000a2c565dd6b0a62e6ff9812bc8b268b52f791', '2027-01-04 22:00:16.676118+00', '20261225100100_deliveries_by_subject', NULL, NULL, '2027-01-04 22:00:16.663938+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('130c60e4-128a-435d-a386-f29d20300205', '5a864b6bec643049d78fb044711b97be7bad1c7df5aba6af902127d1bee0a01c', '2027-01-04 22:00:16.695247+00', '20261225100200_worker_progress', NULL, NULL, '2027-01-04 22:00:16.684188+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('aeb2023f-c669-4342-881f-8f0a1528add0', 'd0806bc5780e44cefdf445c81e38b4652dd3c6fef0a236e6e2184f3d854c2110', '2027-01-04 22:00:16.711048+00', '20261225200000_intake_letters', NULL, NULL, '2027-01-04 22:00:16.702575+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4f4c7fbf-56ee-460e-9806-a1dad6b8037e', '29bc9a923bfaccc30d4b2b547149980ce2963bc6ed29a74742130112347cd55b', '2027-01-04 22:00:16.727707+00', '20261225230000_instance_keys', NULL, NULL, '2027-01-04 22:00:16.718346+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('048302f9-94d9-430c-9bee-8c69fcc30801', '376e9123f7c1bfb2b13534a84895d28017666320c2ffe86f09b5f336f8318b70', '2027-01-04 22:00:16.75069+00', '20261226000000_service_limits', NULL, NULL, '2027-01-04 22:00:16.734224+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cb113d52-d29f-478a-99c6-214a560daecd', '530d6e9658bd9036b396ca063c87512533bff63a4d8f00ab88b657f823501467', '2027-01-04 22:00:16.763721+00', '20261226000100_missing_versions', NULL, NULL, '2027-01-04 22:00:16.758516+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('bd714519-8e11-43ec-b11a-454fd0960498', '85cf9a4ece320970a6e95dd666f550790443bd05bffc0d3984594260f5729055', '2027-01-04 22:00:16.815867+00', '20261226010000_search', NULL, NULL, '2027-01-04 22:00:16.769179+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6fd43d3b-d49a-4691-9faa-e7bde38d931c', 'a5407e4f4dad4511ab3559aaf373f386bc08042fedc8bba92ada97d6515425f3', '2027-01-04 22:00:16.829338+00', '20261226010100_instance_jobs', NULL, NULL, '2027-01-04 22:00:16.822857+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a8856cfd-b104-47bb-bca0-8969690b6c92', '21467fd03e80a7065ea1b13ee5d29cab6dd7a3e5fdabe95d16dedd51f3ff1eeb', '2027-01-04 22:00:16.845303+00', '20261226030000_dead_letter_sources', NULL, NULL, '2027-01-04 22:00:16.836065+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('54dd7a84-410f-4dac-8eb4-291b6b1eae1e', '4d62ad1206fcc97b94a475fdeaf0602cce7a5edb62218c89b8a79071e470b24c', '2027-01-04 22:00:16.870777+00', '20261226050000_history_patches', NULL, NULL, '2027-01-04 22:00:16.853148+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('983d5c66-e9e7-4bf0-99ac-4a0ff08eb94e', '60b1bcd18af756fd19baa1ca2ec6aba01ee5f1f9ec7225a54f62dbcf231e5cb0', '2027-01-04 22:00:16.898378+00', '20261226060000_letter_source_names', NULL, NULL, '2027-01-04 22:00:16.885186+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('465c45b6-f05b-4d4a-834c-2ed20256c113', '3d5471bc054ec9fa647cc5529679c6042fb69764416c8368b0b0ccee7c3cb413', '2027-01-04 22:00:16.927005+00', '20261226080000_scheduled_deliveries', NULL, NULL, '2027-01-04 22:00:16.903396+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('da02850d-ecaa-472b-b298-86ca244bfb0d', '8a59d4fdfecec71fa4a50023eda409a35824839f8367ac17bc85d10ed9511bbf', '2027-01-04 22:00:16.939818+00', '20261226090000_bulk_compensate', NULL, NULL, '2027-01-04 22:00:16.932355+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('691c32aa-2342-46a2-8b00-d94f0ea355fb', '12ff773636ac20cf9e7fb93d68ca4148ecae3829281f1ded3506ace7691cc3b5', '2027-01-04 22:00:16.962536+00', '20261226095000_input_status', NULL, NULL, '2027-01-04 22:00:16.943797+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('276ab5ef-c7c3-4289-8701-50847f25a5b3', 'dd5ca803e8669a10768c2b1a49d0ddcc9f0ec79172fadb4efea2df50224c1a36', '2027-01-04 22:00:17.010767+00', '20261226100000_message_keys', NULL, NULL, '2027-01-04 22:00:16.981113+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f540dcea-0352-483f-b5f9-1839f9197a2e', '4800e2a5c14b372d8a78430f752af84252e947aa70ae218617a918c5c90ea316', '2027-01-04 22:00:17.039605+00', '20261226110000_seal_key_checks', NULL, NULL, '2027-01-04 22:00:17.02814+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8794874c-595d-4249-9dfb-6e9930ec5032', '77730cbf477364ba320b76a9515e2d52e853320f8ecb1d13ad29cb07e618ad03', '2027-01-04 22:00:17.084102+00', '20261226110100_sent_replays', NULL, NULL, '2027-01-04 22:00:17.050626+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7d2d091a-d14a-4754-8217-6a003a9616bb', 'da66e295abd70314a47e4fea06f43deaccaaace14dd30a880517b81cd5eb83fc', '2027-01-04 22:00:17.142638+00', '20261226120000_erasable_audit', NULL, NULL, '2027-01-04 22:00:17.112064+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cd4f3811-ae3e-4e1d-bddd-d2ab42c68887', '45fa9f2fa8c6d1864fc1851d18aa42b1d746a0899fdd12336982f3d16134dd14', '2027-01-04 22:00:17.222259+00', '20261226120100_erasure', NULL, NULL, '2027-01-04 22:00:17.155655+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b778299d-eea5-475b-9e08-30c583183035', '2e277d110f395c443d5f800f4adb84afa62cfa66d86ce003c7b78e8a38d5cb5b', '2027-01-04 22:00:17.268984+00', '20261226130000_sign_in_controls', NULL, NULL, '2027-01-04 22:00:17.245982+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('46c93fcf-3c8f-4f6e-8081-2a066f878554', '83691668e1179233783b76075dd6f821d90e8532911698fd60ecbd3981bd3ad0', '2027-01-04 22:00:17.301969+00', '20261226140000_token_ancestry', NULL, NULL, '2027-01-04 22:00:17.281723+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c2b14597-77be-440e-ac6a-ce19616a395c', '88f87b27fd23c6a76cb975b34fdcdd7050faa0b280e8c5a120e1ca7944f0dbfe', '2027-01-04 22:00:17.335466+00', '20261226140100_step_cause', NULL, NULL, '2027-01-04 22:00:17.317221+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('79ab6007-4aa9-4416-84cf-8ae110f31156', '77ef47a20ef262ebd1e5e85d2775176702652448505f9490c2be14a54dabf5fa', '2027-01-04 22:00:17.348582+00', '20261226140200_token_limits', NULL, NULL, '2027-01-04 22:00:17.339599+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9f0055bf-23c0-42d9-938a-86bdfc2cda47', 'd87d24ffcb77de812b1ce62ce0482d3b0c732d706f8b45c26bd5318caa1200b4', '2027-01-04 22:00:17.37254+00', '20261226150000_approval', NULL, NULL, '2027-01-04 22:00:17.354507+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f4fd0143-83de-4133-a457-55a53ff8e214', '996161f593ba8f10675069b6fd68b15d9baf7e6c80cda3eeac2387f67879fb68', '2027-01-04 22:00:17.383896+00', '20261226160000_version_code', NULL, NULL, '2027-01-04 22:00:17.377035+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4a9017e8-e2a6-483c-ad57-33230768d4b7', '98f8b9533573a818262390dc1412de3173018cdb9e994da7129e25521910c79d', '2027-01-04 22:00:17.395311+00', '20261226180000_saved_previews', NULL, NULL, '2027-01-04 22:00:17.388405+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('dce0ca54-623c-48ac-9f06-cca65046a837', 'f22cb7d9d7ea1ceb4c8f6942c3e5cfdce05b68e1a3f2ecf802f14170b4896cd4', '2027-01-04 22:00:17.409836+00', '20261226210000_step_time', NULL, NULL, '2027-01-04 22:00:17.398273+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('941bc92c-04fb-4e1f-8e2e-51c054345511', '49833ac3cf218b70b2fcac38dd1bab1166ebab739b020e338bf8635c9f94f5d9', '2027-01-04 22:00:17.422446+00', '20261226220000_item_groups', NULL, NULL, '2027-01-04 22:00:17.414956+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4ae72385-6645-48f8-945e-b5be0ed0196c', 'c2cce03aaa5b8b2d1db7fe1fcd188c9c7e6225f976f96ba5e4053f4cd5a6f00d', '2027-01-04 22:00:17.457765+00', '20261226230000_call_limits', NULL, NULL, '2027-01-04 22:00:17.425542+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f2835a7e-f03b-4516-a265-a52823235daf', '8cc10f0f72218ee99525a98da1cdf84e19c20844c87b09ff5eb923c0565eebf5', '2027-01-04 22:00:17.484502+00', '20261227000000_recurring_schedules', NULL, NULL, '2027-01-04 22:00:17.466752+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('047774a0-424e-420c-9e74-711c7c6deed6', 'dd3fc2c05866928ab289411c0a1e1806119b19cf72ecc502291c7adec995d987', '2027-01-04 22:00:17.512946+00', '20261227020100_saga_failures', NULL, NULL, '2027-01-04 22:00:17.489855+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0b0bdeea-fa00-42fc-8027-b23dc60646c1', '5a60287b080f2bd5b6810abb5a7bc2d9191012e5748fc45a88641de2860a3353', '2027-01-04 22:00:17.5352+00', '20261227040000_machine_starts', NULL, NULL, '2027-01-04 22:00:17.521806+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9b9214b7-994d-4f2d-8c9f-3bc06fa74632', '71f10d3a05e0da87f886e00df6798941b397a0417c68eca4f66628df5aeb6d94', '2027-01-04 22:00:17.547373+00', '20261227050000_instance_resumed_at', NULL, NULL, '2027-01-04 22:00:17.537338+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b9b621f9-5565-4d94-8a73-1a7be0b527f8', '08bf5fdf97a1c09183cc049e29130ecf6e05e1def2c0d03f7f5c4ec269d816a7', '2027-01-04 22:00:17.566649+00', '20261228000000_stalled_workers', NULL, NULL, '2027-01-04 22:00:17.55342+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('68710f5d-170c-43f2-ac12-4764ef79a69a', 'bb7a14c7dbccaff578424bc6d68a3bb540cb469dde8708c02fde431de208b45c', '2027-01-04 22:00:17.592421+00', '20261228040000_retries', NULL, NULL, '2027-01-04 22:00:17.570389+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8aa3fd1a-1bb0-45f1-b017-5e9e13bc47b5', '2b883805d70d97f481bc810fa164075cc2024a6da76bee8f92d3ee5fde6121cc', '2027-01-04 22:00:17.611359+00', '20261229010000_skipped_runs', NULL, NULL, '2027-01-04 22:00:17.602513+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f8bbe6ca-20a9-400a-926d-2418797cd1ab', '021aabc8e34fcc5d663a26deaf00bb245753a1f950c324a8288cf316b3efaab9', '2027-01-04 22:00:17.633619+00', '20261230000000_lz4', NULL, NULL, '2027-01-04 22:00:17.617849+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7b39ce41-5a69-4dd9-900e-8645af5d7db6', '19cffad80812be72aa5c265c15865aa8ed40b1477152d647f46dc73e8c950a57', '2027-01-04 22:00:17.672251+00', '20261230010000_retrying_calls', NULL, NULL, '2027-01-04 22:00:17.650451+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('3c532441-7bee-4f46-93c7-1f48a85d44d5', '81fb8c0449c0091dbc6a7d3837b2464be7a2e63687416fd4338a2ea7fc4228a3', '2027-01-04 22:00:17.694285+00', '20261230020000_key_lookups', NULL, NULL, '2027-01-04 22:00:17.679313+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('50e86463-6520-495e-8f8f-d4949a3b9425', '843f0dcfa74d2d5b2c09df1df91d4dea470de86e3029dc79c7486728c80cd1cc', '2027-01-04 22:00:17.731745+00', '20261230030000_oldest_release', NULL, NULL, '2027-01-04 22:00:17.701035+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('72e3d297-e347-4bac-b9c7-681c79b0748d', '9d872669f49feb3a247de17bdefc004777325cc222d066cc499f4efe770feabb', '2027-01-04 22:00:17.771166+00', '20261230040000_shares', NULL, NULL, '2027-01-04 22:00:17.742494+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('50c1a799-d001-4bf8-8ef9-796dc5e218e6', 'f65306735dab1b3b89a3a088c62d67d5292a087a92d19c4f15758dbaef70b6c9', '2027-01-04 22:00:17.79268+00', '20261230050000_misread_commands', NULL, NULL, '2027-01-04 22:00:17.780628+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('fab204c4-0a39-4fc1-9ede-ec9bbaf5509f', 'dd9e0bff0db70a7cfa125c9cafb30dda32543e03c5f683beeb4e55b963ae89f7', '2027-01-04 22:00:17.807772+00', '20261231000000_key_history', NULL, NULL, '2027-01-04 22:00:17.800725+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('113dc990-91ea-497b-bd51-44039d87e67d', '9e9655091ab9104b76d5c0b739d6915d1efd355996833aa464c4efd291acc8f3', '2027-01-04 22:00:17.830024+00', '20261231010000_pending_calls', NULL, NULL, '2027-01-04 22:00:17.819751+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1078163f-54b1-4142-bb35-d57230d28544', 'c7c2a74f8982e6fc134fe205cb92efe8691a010f1443eaf82903ed9a2b68cd4c', '2027-01-04 22:00:17.883705+00', '20261231020000_result_references', NULL, NULL, '2027-01-04 22:00:17.845396+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f1026806-fa0a-41a5-8e6f-a5c945a73c40', 'cab6f0211e4f87609cbfef6b827a2eeb0d3aa9a555aebc1fa3f063b9e8a37720', '2027-01-04 22:00:17.929736+00', '20270103010000_incident_alerts', NULL, NULL, '2027-01-04 22:00:17.892852+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8dbab099-60bb-4e20-9436-384830d857a5', '36be10b4546e293e1237c96250900974995643747dc47d9d1861dbcbebb793ca', '2027-01-04 22:00:17.95999+00', '20270103020000_alert_delivery', NULL, NULL, '2027-01-04 22:00:17.939533+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('09814232-d338-49ea-a8f5-ba56c8397e80', 'e1ce21d2c75a9d8b0f929cad33d414d295933c3c9d32a657bb835bb9436e2af2', '2027-01-04 22:00:18.023803+00', '20270103020100_selected_evidence', NULL, NULL, '2027-01-04 22:00:17.97261+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9a01471b-6bc5-4b5a-8a8a-6d5a7b1b4048', 'ff2fed55faa57737889ddd49c23cfaac91254780c5f0a145ab91596e55fb88a8', '2027-01-04 22:00:18.086285+00', '20270103030000_last_lookup', NULL, NULL, '2027-01-04 22:00:18.05437+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('252eb350-1e6a-400e-ab1d-601f5c6409d2', '7312e84baf328f50aa78fb5a6804040585b3344c6442e3f5405c7a18b55e6fd9', '2027-01-04 22:00:18.186249+00', '20270103040000_timer_correlation', NULL, NULL, '2027-01-04 22:00:18.096184+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f04d482c-884c-402f-ae0e-60089edb39f6', '69371dab0c818acb8e901d81e6a86044f89f1bcd801cf8294844bde5ba7ac64a', '2027-01-04 22:00:18.265213+00', '20270103060000_readable_reports', NULL, NULL, '2027-01-04 22:00:18.192807+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('37cec4e1-19e6-46d3-a391-69904377be74', 'c1b9c55cd69a2591f668fbc2be00eeffc5ee1caa21c42b9dba77d2fd09150114', '2027-01-04 22:00:18.325365+00', '20270103060100_stored_reports', NULL, NULL, '2027-01-04 22:00:18.288002+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('bc79f396-e2c0-4075-a7e7-af33665dba03', '97fe987854c87777de822a007152972457e979ac171ab7003c9063a0bea3d4ab', '2027-01-04 22:00:18.402022+00', '20270104010000_stored_edits', NULL, NULL, '2027-01-04 22:00:18.35367+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('62371748-2f43-4cab-870c-24e212d512fc', '8dbb3262ad2b39dd008618950afdc18f50a6e46d4379aa56197a2c767e3c09da', '2027-01-04 22:00:18.481217+00', '20270104020000_alert_places', NULL, NULL, '2027-01-04 22:00:18.436194+00', 1);
INSERT INTO sagascope.alert_watch VALUES (true, 'vm:32724:239ee121', '2027-01-04 22:01:35.759025+00', '2027-01-04 22:01:20.759026+00', 'vm:32724:239ee121', 'vm:32724:239ee121', '2027-01-04 22:00:30.197107+00');
INSERT INTO sagascope.audit VALUES (1, '2027-01-04 22:00:29.271687+00', 'cli:root', 'skip', 'instance invoice/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2e2b7-d940-7b9c-aa7d-f59aeca8d6ba","$erasable":"ddf733005bddef5009c6c40d0f7b9ee013766c7ef8d0d70c011bc71b39952d1b"}', '0000000000000000000000000000000000000000000000000000000000000000', '2bda3d1661236cc461a85dad6df4b06a598c87247db08d55c531dbdc85551b9b');
INSERT INTO sagascope.audit VALUES (2, '2027-01-04 22:00:29.407864+00', 'cli:root', 'skip', 'instance invoice/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2e2b7-d940-7b9c-aa7d-f59aeca8d6ba","$erasable":"ab2569066bd436693354d050995a71d85558c4bcca568adbd2c5067553f18eb9"}', '2bda3d1661236cc461a85dad6df4b06a598c87247db08d55c531dbdc85551b9b', 'bb7dcee6aceee93f59b7193e6f45391c74e6c4062c1501003e32c40dc703a245');
INSERT INTO sagascope.audit VALUES (3, '2027-01-04 22:00:29.407864+00', 'cli:root', 'skip', 'dead letter 01a2e2b7-cb85-7896-ba6d-c4994ef4d6e4', '[erasable]', 'resolved', '{"commandId":"01a2e2b7-d940-7b9c-aa7d-f59aeca8d6ba","$erasable":"105420c35709c5c790d65e25f411c533c92e3f0b5fd3adc6ea374324d8890239"}', 'bb7dcee6aceee93f59b7193e6f45391c74e6c4062c1501003e32c40dc703a245', '147ef3a49adf20b1c79e93fa4bef7c5a2fb06838ad8da99d5466b77143d087e4');
INSERT INTO sagascope.audit VALUES (4, '2027-01-04 22:00:33.334636+00', 'cli:root', 'resolve', 'dead letter 01a2e2b7-cd0f-72d7-ab8f-23784bb8163f', '[erasable]', 'requested', '{"commandId":"01a2e2b7-e923-7438-b580-d8a7290762f4","force":false,"$erasable":"6931eaa080de5668bfaf36847b0843e789eae9a05256592c735ea0b6fb70ba13"}', '147ef3a49adf20b1c79e93fa4bef7c5a2fb06838ad8da99d5466b77143d087e4', 'c5a67157a6ca07e04a091caefd5549d8c46a51d41d1b0b11bbeea33be8c96b90');
INSERT INTO sagascope.audit VALUES (5, '2027-01-04 22:00:33.457556+00', 'cli:root', 'resolve', 'dead letter 01a2e2b7-cd0f-72d7-ab8f-23784bb8163f', '[erasable]', 'resolved', '{"commandId":"01a2e2b7-e923-7438-b580-d8a7290762f4","$erasable":"4188f9fa5b2596fce9e73e76288d98badfb0427370e0eadae5ad4d4553fbb007"}', 'c5a67157a6ca07e04a091caefd5549d8c46a51d41d1b0b11bbeea33be8c96b90', 'a8a66295b63cf2e19a6da2dfadc9f0c85cddf0aea6c98098fa2f3e36547452e8');
INSERT INTO sagascope.audit VALUES (6, '2027-01-04 22:00:37.691285+00', 'cli:root', 'restart', 'instance invoice/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2e2b7-fa29-7293-b573-d7591335dd7f","$erasable":"5974ac7a58d36eb8a6e6b478c065895abb59b62ba7a1d29e5d3892cc4aa2d1de"}', 'a8a66295b63cf2e19a6da2dfadc9f0c85cddf0aea6c98098fa2f3e36547452e8', '11464aabf58af5ab748f405a68e8f783ca21bb1ee05a0ab1b294cf9e677bf2f7');
INSERT INTO sagascope.audit VALUES (7, '2027-01-04 22:00:37.793504+00', 'cli:root', 'restart', 'instance invoice/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2e2b7-fa29-7293-b573-d7591335dd7f","$erasable":"88377d0443f7b4d6f9a9387ee343d2879a17f14c1d8612540b4b96def8050b11"}', '11464aabf58af5ab748f405a68e8f783ca21bb1ee05a0ab1b294cf9e677bf2f7', '098174e7b070eac028c48d771ade874b686d44522cfa57b0905b6aa19c02c23b');
INSERT INTO sagascope.audit VALUES (8, '2027-01-04 22:00:43.533494+00', 'cli:root', 'skip', 'instance invoice/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2e2b8-1101-7321-ba45-7e7388b777e0","$erasable":"b751b49af171e3d0bae242691ab2ef79a251ab724ab27048cd01a4b49b256760"}', '098174e7b070eac028c48d771ade874b686d44522cfa57b0905b6aa19c02c23b', 'd1c817f816459caa3c21e56551a45969d8c550518c4a14adb7a64250c32db546');
INSERT INTO sagascope.audit VALUES (9, '2027-01-04 22:00:43.568105+00', 'cli:root', 'skip', 'instance invoice/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2e2b8-1101-7321-ba45-7e7388b777e0","$erasable":"ea4cbcbc0cbea114f19cc982f455cc8feba3b6a0ab7a2a7a63eba08b8909cd03"}', 'd1c817f816459caa3c21e56551a45969d8c550518c4a14adb7a64250c32db546', '94902b0bb6fa3a9147df58b41dc3603e9a4dbed0f5fd7a31445958f24da1b40c');
INSERT INTO sagascope.audit VALUES (10, '2027-01-04 22:00:43.568105+00', 'cli:root', 'skip', 'dead letter 01a2e2b8-00d9-7da2-915b-5a90bad90bf6', '[erasable]', 'resolved', '{"commandId":"01a2e2b8-1101-7321-ba45-7e7388b777e0","$erasable":"831934bd0622199ad1b52935f88dc73de50f86cfc8c4618cffa6fe3d97612a7b"}', '94902b0bb6fa3a9147df58b41dc3603e9a4dbed0f5fd7a31445958f24da1b40c', '0cce2ba8bba8b75f94d267467cfe7f16a93de927eb953b6f4e4a98bc645772f1');
INSERT INTO sagascope.audit VALUES (11, '2027-01-04 22:00:48.431984+00', 'cli:root', 'resolve', 'dead letter 01a2e2b8-0177-7965-9371-1a112dcd3a00', '[erasable]', 'requested', '{"commandId":"01a2e2b8-2426-706f-bec1-1ea5745894d8","force":false,"$erasable":"55610970198accb51c00e0c4dc65cd93aefe000985783989b4ebac2c311d822f"}', '0cce2ba8bba8b75f94d267467cfe7f16a93de927eb953b6f4e4a98bc645772f1', '4d4f891ca712cdd2f3a609bb23c8cfde5830cce7cbbb0093db5c0507fb381e42');
INSERT INTO sagascope.audit VALUES (12, '2027-01-04 22:00:48.491162+00', 'cli:root', 'resolve', 'dead letter 01a2e2b8-0177-7965-9371-1a112dcd3a00', '[erasable]', 'resolved', '{"commandId":"01a2e2b8-2426-706f-bec1-1ea5745894d8","$erasable":"73f1bdeea8de0202f18e301af0b20ae6194994656dd1c01249dfa9c23367684e"}', '4d4f891ca712cdd2f3a609bb23c8cfde5830cce7cbbb0093db5c0507fb381e42', '1076d7008cda6246f6bb093f32c3027f66d5dc849e53518f083ea9025cb4ed4b');
INSERT INTO sagascope.audit VALUES (13, '2027-01-04 22:00:55.447317+00', 'cli:root', 'restart', 'instance invoice/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2e2b8-3f49-7cdb-b669-7016c85b9360","$erasable":"028a767e9d03fc55240ad1c45f81dab975c7ae7efaa9f34039c8de14a48bb48b"}', '1076d7008cda6246f6bb093f32c3027f66d5dc849e53518f083ea9025cb4ed4b', '694329c6f2e29054c5aeb74a15778c022153dfa5eda8ad724af9a766c5e031c2');
INSERT INTO sagascope.audit VALUES (14, '2027-01-04 22:00:55.687574+00', 'cli:root', 'restart', 'instance invoice/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2e2b8-3f49-7cdb-b669-7016c85b9360","$erasable":"ef5a4aed35cbff42661c65c172e64ab3ceeddd2e04a0f9114650c6d6b1f9cfa3"}', '694329c6f2e29054c5aeb74a15778c022153dfa5eda8ad724af9a766c5e031c2', '6fe0671cc90ae46499d94a3d1bcea208222f3897360cc14475664bff4514e970');
INSERT INTO sagascope.audit VALUES (15, '2027-01-04 22:01:03.597839+00', 'cli:root', 'skip', 'instance invoice/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2e2b8-5f51-70a1-9574-6479e1654d34","$erasable":"8cbe690b035f6bd86544ce6aeacb6c43d997f0ead0dc4def714a8943876d2daa"}', '6fe0671cc90ae46499d94a3d1bcea208222f3897360cc14475664bff4514e970', '9ab11ee8b9abeb79c36e1b326f4ae033e6f442f895755c4eb21890931d092137');
INSERT INTO sagascope.audit VALUES (16, '2027-01-04 22:01:03.669955+00', 'cli:root', 'skip', 'instance invoice/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2e2b8-5f51-70a1-9574-6479e1654d34","$erasable":"4a02fd55490b2fe62344df6ea07d46f6f330a5b7cd6016fe3be85be17d609f11"}', '9ab11ee8b9abeb79c36e1b326f4ae033e6f442f895755c4eb21890931d092137', 'a586b711547a618eb100e15f1578781b46d7a4a231745995b26392395251292d');
INSERT INTO sagascope.audit VALUES (17, '2027-01-04 22:01:03.669955+00', 'cli:root', 'skip', 'dead letter 01a2e2b8-48dc-7d84-99ef-628e737a6a50', '[erasable]', 'resolved', '{"commandId":"01a2e2b8-5f51-70a1-9574-6479e1654d34","$erasable":"94608781a8fe237e3e55976e9f0f4d4ea851f76f2945901a494097e09de4f4ad"}', 'a586b711547a618eb100e15f1578781b46d7a4a231745995b26392395251292d', '44c001c2e7d15337e4d76b2b1067db33fd822993a56b0404fdaa3c152c63f2da');
INSERT INTO sagascope.audit VALUES (18, '2027-01-04 22:01:08.150806+00', 'cli:root', 'resolve', 'dead letter 01a2e2b8-4a52-7564-a080-f44bed12ec2e', '[erasable]', 'requested', '{"commandId":"01a2e2b8-7124-7ed7-bf94-624242cb9d50","force":false,"$erasable":"8526b3f7fc9eb7985d188a85462af90b15edc32cac0f13a14e69219e629130ff"}', '44c001c2e7d15337e4d76b2b1067db33fd822993a56b0404fdaa3c152c63f2da', 'cf7e848a99d19958c1a64eec9644b5dd984cbcbec2f0e054b09a72b530f85670');
INSERT INTO sagascope.audit VALUES (19, '2027-01-04 22:01:08.19981+00', 'cli:root', 'resolve', 'dead letter 01a2e2b8-4a52-7564-a080-f44bed12ec2e', '[erasable]', 'resolved', '{"commandId":"01a2e2b8-7124-7ed7-bf94-624242cb9d50","$erasable":"2adb29a0e4307a2434088ab68b408c3a69926ef42e21b9c524828dc298990eef"}', 'cf7e848a99d19958c1a64eec9644b5dd984cbcbec2f0e054b09a72b530f85670', '414f397af3851f06ed68612c60f8d1600d37336cd4c074580e34e8aae5f711e9');
INSERT INTO sagascope.audit VALUES (20, '2027-01-04 22:01:10.910846+00', 'cli:root', 'restart', 'instance invoice/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2e2b8-7bec-7418-9fef-36e3d33d0d89","$erasable":"8f5ae7265e1b832532f601fae3685f67fb4c43f40d139f4239ca03b4858f898b"}', '414f397af3851f06ed68612c60f8d1600d37336cd4c074580e34e8aae5f711e9', '5814d8a052de948f995148518230172177fd67d9e67a702017763032b7b3b68a');
INSERT INTO sagascope.audit VALUES (21, '2027-01-04 22:01:10.956057+00', 'cli:root', 'restart', 'instance invoice/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2e2b8-7bec-7418-9fef-36e3d33d0d89","$erasable":"0f5c3a09096109ceac4d037367ffec46e5953ce937d2f6d27ffce2566af3c748"}', '5814d8a052de948f995148518230172177fd67d9e67a702017763032b7b3b68a', 'fc04e3a8aa45887fa3fd94169f3cfcc97c02929c5ea0e1b846826a03dc5508d7');
INSERT INTO sagascope.audit VALUES (22, '2027-01-04 22:01:15.537682+00', 'cli:root', 'skip', 'instance invoice/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2e2b8-8e08-7e68-b571-f4238b952610","$erasable":"e18c09efd291897021f0f7a0424c1db578e76bee974e98c64c95d78a217e2552"}', 'fc04e3a8aa45887fa3fd94169f3cfcc97c02929c5ea0e1b846826a03dc5508d7', 'fb75328d0c02ffc5bc170714c860c53c524eb02cf46aa4801cd937fa7dde24af');
INSERT INTO sagascope.audit VALUES (23, '2027-01-04 22:01:15.592186+00', 'cli:root', 'skip', 'instance invoice/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2e2b8-8e08-7e68-b571-f4238b952610","$erasable":"a46c9e8a4f09822fb3cec118c53b658ed75a77bed25e874898eaa9f21c1aa430"}', 'fb75328d0c02ffc5bc170714c860c53c524eb02cf46aa4801cd937fa7dde24af', '23ce45de513b804da81a11fc73e27d4ad8f143c01708a01cd378c1181a2c8bb3');
INSERT INTO sagascope.audit VALUES (24, '2027-01-04 22:01:15.592186+00', 'cli:root', 'skip', 'dead letter 01a2e2b8-8385-7950-8f60-886353213781', '[erasable]', 'resolved', '{"commandId":"01a2e2b8-8e08-7e68-b571-f4238b952610","$erasable":"715aa0988e96e45a288594f3cf31f0ea03d4add28d82a81d4ee6577e36cd8f19"}', '23ce45de513b804da81a11fc73e27d4ad8f143c01708a01cd378c1181a2c8bb3', '0a7d50d7ede721438b78e67eef4dbaef27e1246bd3db9951c4ef142251232e29');
INSERT INTO sagascope.audit VALUES (25, '2027-01-04 22:01:18.69946+00', 'cli:root', 'restart', 'instance invoice/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2e2b8-9a58-77b6-a218-01ce12db472a","$erasable":"460d538ec4ae1daf2f8a7b4c9e09cee618296baefa5e2b2970e4f4a7fcb71a88"}', '0a7d50d7ede721438b78e67eef4dbaef27e1246bd3db9951c4ef142251232e29', '459b385145621fc91d196671dbf51a95cad3f745334c0b14ca22bf82b061f5c1');
INSERT INTO sagascope.audit VALUES (26, '2027-01-04 22:01:18.747681+00', 'cli:root', 'restart', 'instance invoice/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2e2b8-9a58-77b6-a218-01ce12db472a","$erasable":"6906f45bd78a426651086494a7b7416fbf2648ba0de7271e6bd4329f761ef4ca"}', '459b385145621fc91d196671dbf51a95cad3f745334c0b14ca22bf82b061f5c1', 'e21a3a6c1b335e2331882183ff0dc735efe0b877c878d89bdabb5b0a0ffb4d65');
INSERT INTO sagascope.audit_value VALUES (1, '15d390cca41977035e2c3f1878444951', 'instance invoice/packing', 'before the upgrade', '{"commandId":"01a2e2b7-d940-7b9c-aa7d-f59aeca8d6ba","machineId":"invoice","subject":"packing"}', NULL);
INSERT INTO sagascope.audit_value VALUES (2, 'c606237d06595f44943c870e38ac7661', 'instance invoice/packing', 'before the upgrade', '{"commandId":"01a2e2b7-d940-7b9c-aa7d-f59aeca8d6ba","machineId":"invoice","subject":"packing","revision":3,"from":["compensationFailed"],"to":["failed"],"call":"compensate_charge","output":null,"answer":"kept"}', NULL);
INSERT INTO sagascope.audit_value VALUES (3, 'd9ced2b1f586d93fea1be8fb495512e1', 'dead letter 01a2e2b7-cb85-7896-ba6d-c4994ef4d6e4', 'before the upgrade', '{"commandId":"01a2e2b7-d940-7b9c-aa7d-f59aeca8d6ba","machineId":"invoice","subject":"packing","revision":3,"from":["compensationFailed"],"to":["failed"]}', NULL);
INSERT INTO sagascope.audit_value VALUES (4, '708cc2e76303f263a73f8179b43664b7', 'dead letter 01a2e2b7-cd0f-72d7-ab8f-23784bb8163f', 'before the upgrade', '{"commandId":"01a2e2b7-e923-7438-b580-d8a7290762f4","force":false}', NULL);
INSERT INTO sagascope.audit_value VALUES (5, 'b33e2319674a50cec1bece7a2634cf0e', 'dead letter 01a2e2b7-cd0f-72d7-ab8f-23784bb8163f', 'before the upgrade', '{"commandId":"01a2e2b7-e923-7438-b580-d8a7290762f4","subject":"packing","envelopeId":"01a2e2b7-cc86-7daf-ac8f-47a54cbe9cff","answer":"kept"}', NULL);
INSERT INTO sagascope.audit_value VALUES (6, '6f3f428f66c47f2740a97887f104e281', 'instance invoice/packing', 'before the upgrade', '{"commandId":"01a2e2b7-fa29-7293-b573-d7591335dd7f","machineId":"invoice","subject":"packing"}', NULL);
INSERT INTO sagascope.audit_value VALUES (7, '6722352f491042fcc27b15b40e640327', 'instance invoice/packing', 'before the upgrade', '{"commandId":"01a2e2b7-fa29-7293-b573-d7591335dd7f","machineId":"invoice","subject":"packing","revision":4,"from":["failed"],"to":["steps.charge.waiting"]}', NULL);
INSERT INTO sagascope.audit_value VALUES (8, 'e720cb7f36a22e2053bc97b7d3ae7c97', 'instance invoice/refunding', 'before the upgrade', '{"commandId":"01a2e2b8-1101-7321-ba45-7e7388b777e0","machineId":"invoice","subject":"refunding"}', NULL);
INSERT INTO sagascope.audit_value VALUES (9, '9508cdc4bdbf3f250678796820de5ccf', 'instance invoice/refunding', 'before the upgrade', '{"commandId":"01a2e2b8-1101-7321-ba45-7e7388b777e0","machineId":"invoice","subject":"refunding","revision":3,"from":["compensationFailed"],"to":["failed"],"call":"compensate_charge","output":null,"answer":"kept"}', NULL);
INSERT INTO sagascope.audit_value VALUES (10, 'b69893880b507dae75bb3dbe1ac42a16', 'dead letter 01a2e2b8-00d9-7da2-915b-5a90bad90bf6', 'before the upgrade', '{"commandId":"01a2e2b8-1101-7321-ba45-7e7388b777e0","machineId":"invoice","subject":"refunding","revision":3,"from":["compensationFailed"],"to":["failed"]}', NULL);
INSERT INTO sagascope.audit_value VALUES (11, '47c27813fb74fe46faa31bf7091b7142', 'dead letter 01a2e2b8-0177-7965-9371-1a112dcd3a00', 'before the upgrade', '{"commandId":"01a2e2b8-2426-706f-bec1-1ea5745894d8","force":false}', NULL);
INSERT INTO sagascope.audit_value VALUES (12, '1c4f2b87158d0bd17b4cdcf8c7c343e3', 'dead letter 01a2e2b8-0177-7965-9371-1a112dcd3a00', 'before the upgrade', '{"commandId":"01a2e2b8-2426-706f-bec1-1ea5745894d8","subject":"refunding","envelopeId":"01a2e2b8-0143-7d30-816e-f34fdc916ed4","answer":"kept"}', NULL);
INSERT INTO sagascope.audit_value VALUES (13, 'f652cba14db81da508bbad6b0207b0ae', 'instance invoice/refunding', 'before the upgrade', '{"commandId":"01a2e2b8-3f49-7cdb-b669-7016c85b9360","machineId":"invoice","subject":"refunding"}', NULL);
INSERT INTO sagascope.audit_value VALUES (14, 'a5d6ea3a3ed88594e06217fcc3493e70', 'instance invoice/refunding', 'before the upgrade', '{"commandId":"01a2e2b8-3f49-7cdb-b669-7016c85b9360","machineId":"invoice","subject":"refunding","revision":4,"from":["failed"],"to":["steps.charge.waiting"]}', NULL);
INSERT INTO sagascope.audit_value VALUES (15, 'a1bb9e85842b19aad1e52200985d3ae5', 'instance invoice/asking', 'before the upgrade', '{"commandId":"01a2e2b8-5f51-70a1-9574-6479e1654d34","machineId":"invoice","subject":"asking"}', NULL);
INSERT INTO sagascope.audit_value VALUES (16, '50f9582e148648ff8b30188d2f73dc2e', 'instance invoice/asking', 'before the upgrade', '{"commandId":"01a2e2b8-5f51-70a1-9574-6479e1654d34","machineId":"invoice","subject":"asking","revision":3,"from":["compensationFailed"],"to":["failed"],"call":"compensate_charge","output":null,"answer":"kept"}', NULL);
INSERT INTO sagascope.audit_value VALUES (17, '29da5b244f126d951579792bd29da295', 'dead letter 01a2e2b8-48dc-7d84-99ef-628e737a6a50', 'before the upgrade', '{"commandId":"01a2e2b8-5f51-70a1-9574-6479e1654d34","machineId":"invoice","subject":"asking","revision":3,"from":["compensationFailed"],"to":["failed"]}', NULL);
INSERT INTO sagascope.audit_value VALUES (18, '3dc7d22cba3749b58a2fa8d7d7bc0d70', 'dead letter 01a2e2b8-4a52-7564-a080-f44bed12ec2e', 'before the upgrade', '{"commandId":"01a2e2b8-7124-7ed7-bf94-624242cb9d50","force":false}', NULL);
INSERT INTO sagascope.audit_value VALUES (19, '44ebbf61c28b24583c3ce7b78f17b0c2', 'dead letter 01a2e2b8-4a52-7564-a080-f44bed12ec2e', 'before the upgrade', '{"commandId":"01a2e2b8-7124-7ed7-bf94-624242cb9d50","subject":"asking","envelopeId":"01a2e2b8-49b8-728b-b579-824e89f67f09","answer":"kept"}', NULL);
INSERT INTO sagascope.audit_value VALUES (20, '2385a84899933eb3f0100f98512acde0', 'instance invoice/asking', 'before the upgrade', '{"commandId":"01a2e2b8-7bec-7418-9fef-36e3d33d0d89","machineId":"invoice","subject":"asking"}', NULL);
INSERT INTO sagascope.audit_value VALUES (21, 'e01682634fb977ebd1f2dfcd5fd08b31', 'instance invoice/asking', 'before the upgrade', '{"commandId":"01a2e2b8-7bec-7418-9fef-36e3d33d0d89","machineId":"invoice","subject":"asking","revision":4,"from":["failed"],"to":["steps.charge.waiting"]}', NULL);
INSERT INTO sagascope.audit_value VALUES (22, 'b7f5e6bdf96519b9e069bd5d18a717ad', 'instance invoice/trusted', 'before the upgrade', '{"commandId":"01a2e2b8-8e08-7e68-b571-f4238b952610","machineId":"invoice","subject":"trusted"}', NULL);
INSERT INTO sagascope.audit_value VALUES (23, '3b308e52e98cee571c4737fcb8181307', 'instance invoice/trusted', 'before the upgrade', '{"commandId":"01a2e2b8-8e08-7e68-b571-f4238b952610","machineId":"invoice","subject":"trusted","revision":4,"from":["compensationFailed"],"to":["failed"],"call":"compensate_charge","output":null,"answer":"kept"}', NULL);
INSERT INTO sagascope.audit_value VALUES (24, 'd12748bc258faae75777f3c5ed100ddd', 'dead letter 01a2e2b8-8385-7950-8f60-886353213781', 'before the upgrade', '{"commandId":"01a2e2b8-8e08-7e68-b571-f4238b952610","machineId":"invoice","subject":"trusted","revision":4,"from":["compensationFailed"],"to":["failed"]}', NULL);
INSERT INTO sagascope.audit_value VALUES (25, 'd7eba14d15418f0a1d75ecafb910433f', 'instance invoice/trusted', 'before the upgrade', '{"commandId":"01a2e2b8-9a58-77b6-a218-01ce12db472a","machineId":"invoice","subject":"trusted"}', NULL);
INSERT INTO sagascope.audit_value VALUES (26, '8a5262708d2f605bf9f01d5fee23eaf3', 'instance invoice/trusted', 'before the upgrade', '{"commandId":"01a2e2b8-9a58-77b6-a218-01ce12db472a","machineId":"invoice","subject":"trusted","revision":5,"from":["failed"],"to":["steps.charge.waiting"]}', NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e2b7-cb85-7896-ba6d-c4994ef4d6e4', 'shop', 'invoice', 'state:invoice/packing/3', 'state', 'dead_letter_state', 'invoice', 'packing', 1, '0.0.0', 'sha256:c6b0ead8463f157d0a8330b3baa41e1c9983530c8ba371cfa4a45542f754822d', 3, '{compensationFailed}', NULL, 'after.946080000000', '01a2e2b7-c949-743c-a9fb-19f1c563767c', 'invoice/packing', NULL, 1, '[{"name":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time","outcomeUnknown":true,"at":"2027-01-04T22:00:25.732Z","attempt":1,"source":"bank.refund"}]', 'baa4f357dc7897736af267a6066a88c2.ca5ef34c', 'TimeoutError: bank did not reply to ''bank.refund'' in time', NULL, '[]', '{"status":"done","value":"compensationFailed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63"}},"run":{"number":1,"revision":3,"origin":"01a2e2b7-c949-743c-a9fb-19f1c563767c"}}', NULL, NULL, '2027-01-04 22:00:25.811307+00', '2027-01-04 22:00:25.811307+00', 1, '2027-01-04 22:00:29.401487+00', 'skipped', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e2b7-cd0f-72d7-ab8f-23784bb8163f', 'shop', 'invoice', 'effect:invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63:undo-late', 'effect', 'unknown_outcome', 'invoice', 'packing', 1, '0.0.0', 'sha256:c6b0ead8463f157d0a8330b3baa41e1c9983530c8ba371cfa4a45542f754822d', 3, '{compensationFailed}', NULL, 'bank.charge', '01a2e2b7-cc86-7daf-ac8f-47a54cbe9cff', 'invoice/packing', NULL, 1, '[{"name":"LateSuccess","message":"step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since","at":"2027-01-04T22:00:26.127Z","attempt":1,"source":"bank.charge","report":"late","isLateAnswer":true}]', '97aa109e5bb4baacde455adfec6053e0.310fc1ce', 'LateSuccess: step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since', '{"specversion":"1.0","id":"01a2e2b7-cc86-7daf-ac8f-47a54cbe9cff","type":"bank.charged","source":"bank","subject":"packing","time":"2027-01-04T22:00:25.990Z","datacontenttype":"application/json","requestid":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63"}', '[]', '{"status":"done","value":"compensationFailed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63"}},"run":{"number":1,"revision":3,"origin":"01a2e2b7-c949-743c-a9fb-19f1c563767c"}}', '\x01026b31559066d2b36e6e9394f6e3878aad862bd7ad22eaeda5501a88b7341872b49e5dd4a9f5273b2144feb68fc483937ccb2d98bb7717590a3af837c36a63d6408b20b8e288ca5934c6a427ed1f88b877f5b7e693125cc09b8e090714f99539a327e02305d6c338e55ea51d6183b71129fffb89b46449be57c56b8ebcc5096f1481f625c031dccad5844163ea25f0dffb4fff76b7e4a55ad0b9b3453e1cb498b9568500ba1b66485103f8f3eaffb5259059ccec54552fe60eaec43ab6e15f8a824e73c80c977efe5202577af5f1f0ccd813128100c2ef67079fd16865a4f4b8c3f84b1147c57c6e7bb3c3d5547c8d602afe5d3a2ab50f8fd73d41ddae7cff69714a2b301feae50bfea40839fea9c44120a52c1eb7e52457cd6719bf67c375fac4fb82', 'k1', '2027-01-04 22:00:26.1323+00', '2027-01-04 22:00:26.1323+00', 1, '2027-01-04 22:00:33.453635+00', 'resolved as kept', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e2b8-00d9-7da2-915b-5a90bad90bf6', 'shop', 'invoice', 'state:invoice/refunding/3', 'state', 'dead_letter_state', 'invoice', 'refunding', 1, '0.0.0', 'sha256:c6b0ead8463f157d0a8330b3baa41e1c9983530c8ba371cfa4a45542f754822d', 3, '{compensationFailed}', NULL, 'after.946080000000', '01a2e2b7-feac-78ae-a330-3da69764064b', 'invoice/refunding', NULL, 1, '[{"name":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time","outcomeUnknown":true,"at":"2027-01-04T22:00:39.385Z","attempt":1,"source":"bank.refund"}]', 'baa4f357dc7897736af267a6066a88c2.ca5ef34c', 'TimeoutError: bank did not reply to ''bank.refund'' in time', NULL, '[]', '{"status":"done","value":"compensationFailed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401"}},"run":{"number":1,"revision":3,"origin":"01a2e2b7-feac-78ae-a330-3da69764064b"}}', NULL, NULL, '2027-01-04 22:00:39.405249+00', '2027-01-04 22:00:39.405249+00', 1, '2027-01-04 22:00:43.565365+00', 'skipped', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e2b8-0177-7965-9371-1a112dcd3a00', 'shop', 'invoice', 'effect:invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401:undo-late', 'effect', 'unknown_outcome', 'invoice', 'refunding', 1, '0.0.0', 'sha256:c6b0ead8463f157d0a8330b3baa41e1c9983530c8ba371cfa4a45542f754822d', 3, '{compensationFailed}', NULL, 'bank.charge', '01a2e2b8-0143-7d30-816e-f34fdc916ed4', 'invoice/refunding', NULL, 1, '[{"name":"LateSuccess","message":"step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since","at":"2027-01-04T22:00:39.543Z","attempt":1,"source":"bank.charge","report":"late","isLateAnswer":true}]', '97aa109e5bb4baacde455adfec6053e0.310fc1ce', 'LateSuccess: step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since', '{"specversion":"1.0","id":"01a2e2b8-0143-7d30-816e-f34fdc916ed4","type":"bank.charged","source":"bank","subject":"refunding","time":"2027-01-04T22:00:39.491Z","datacontenttype":"application/json","requestid":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401"}', '[]', '{"status":"done","value":"compensationFailed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401"}},"run":{"number":1,"revision":3,"origin":"01a2e2b7-feac-78ae-a330-3da69764064b"}}', '\x01026b317d46eaa88a313e622bf817f193cec0d58790fe2e42022849e06990dbbb10e95b17735980cad44d60af2d406fd652bd9c18c109fd7c6cbf3db2f782efac7a83fa30687eee5759708226de8876cd9c9cd8a15a178476d730467fb7f78df1711f9b95c34a8a3ab9e05eff9b81f4c80530c02c92e740e8c88856af3228278db35c9ba59f0061959722335277eab9be5a0b15555377a8360429306a53774e7c0345d90f0da7ef9d4dcde66c65447db48ebbbbcbdb33592de80178fdc376b44df9090ae692d7f94a5cc5f6fc9ac7f827ba79b34c4b0ba222e07fd1abf732ec1c814e58491062697d23fecf34d7e737f7a109b75ca40bb82be07726b0e1a3963198d43f35b979dcdad566d749c005807569b4093eacd020397229121d30b81694b6ea9db169', 'k1', '2027-01-04 22:00:39.545232+00', '2027-01-04 22:00:39.545232+00', 1, '2027-01-04 22:00:48.49095+00', 'resolved as kept', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e2b8-48dc-7d84-99ef-628e737a6a50', 'shop', 'invoice', 'state:invoice/asking/3', 'state', 'dead_letter_state', 'invoice', 'asking', 1, '0.0.0', 'sha256:c6b0ead8463f157d0a8330b3baa41e1c9983530c8ba371cfa4a45542f754822d', 3, '{compensationFailed}', NULL, 'after.946080000000', '01a2e2b8-478a-7408-adac-236d8a318809', 'invoice/asking', NULL, 1, '[{"name":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time","outcomeUnknown":true,"at":"2027-01-04T22:00:57.820Z","attempt":1,"source":"bank.refund"}]', 'baa4f357dc7897736af267a6066a88c2.ca5ef34c', 'TimeoutError: bank did not reply to ''bank.refund'' in time', NULL, '[]', '{"status":"done","value":"compensationFailed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b"}},"run":{"number":1,"revision":3,"origin":"01a2e2b8-478a-7408-adac-236d8a318809"}}', NULL, NULL, '2027-01-04 22:00:57.873195+00', '2027-01-04 22:00:57.873195+00', 1, '2027-01-04 22:01:03.669126+00', 'skipped', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e2b8-4a52-7564-a080-f44bed12ec2e', 'shop', 'invoice', 'effect:invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b:undo-late', 'effect', 'unknown_outcome', 'invoice', 'asking', 1, '0.0.0', 'sha256:c6b0ead8463f157d0a8330b3baa41e1c9983530c8ba371cfa4a45542f754822d', 8, '{failed}', NULL, 'bank.charge', '01a2e2b8-49b8-728b-b579-824e89f67f09', 'invoice/asking', NULL, 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may still be in effect: the saga compensated it under the key of an earlier compensation, which may have run before the step took effect","at":"2027-01-04T22:01:12.091Z","attempt":1,"source":"bank.refund","report":"undo-spent","isLateAnswer":true}]', 'a4154ff97afc4d6a3811aa1e638694bf.24d74769', 'UnknownOutcome: step ''charge'' may still be in effect: the saga compensated it under the key of an earlier compensation, which may have run before the step took ', '{"specversion":"1.0","id":"01a2e2b8-49b8-728b-b579-824e89f67f09","type":"bank.charged","source":"bank","subject":"asking","time":"2027-01-04T22:00:58.040Z","datacontenttype":"application/json","requestid":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b"}', '[]', '{"status":"done","value":"failed","context":{"results":{"charge":{}},"compensated":["charge"],"error":{"step":"packing","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled"},"input":{},"command_charge":{},"cancellation":{"step":"packing"},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b"}},"run":{"cancellationId":"01a2e2b8-7fcb-74dc-8bfc-d0de3ed10057","number":5,"revision":8,"origin":"01a2e2b8-478a-7408-adac-236d8a318809","doubtedUndos":["invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b:undo"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b":{"answer":"kept","revision":4,"hasSucceeded":true}}}', '\x01026b31d4c3390905d5e7f1897fe761d5898b6043cb943b80802c32a92d6b1ff35ed4e5c6c90004ec81c02093523587419d4d7bee6e514fb1d1c988de2a63b8919dcc84e865480b9efbd63425ce0a7963b14ef5dce38af9d6d88c2f4e861263b4d1f55e0df697ddcdd320f78cc0073ab2fedcbe1c4f4ba8aea443a80ab734eaa49552a14d9c0ed8ab85fa639f5e58ab4a39db253fbb8c81e2a3ea4eefac9f70b94de91c66747bf95f3b8cab8f67d377baca231ab9bf3b584af79828a7bf94953bf217e13211ee2d7b2173aa57b22ee49c001451a989269c97755f021533d77f945cd52e6f690cf31601793593650632fa56edbd6e89fe13d1fdcb5ffb665e83e6e8f0ab05ad58216c59ee016063a9e6f5746fe04588067841a7a095b2146b1775476a', 'k1', '2027-01-04 22:00:58.206062+00', '2027-01-04 22:01:12.123854+00', 2, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"resolved as kept"}', NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e2b8-8385-7950-8f60-886353213781', 'shop', 'invoice', 'state:invoice/trusted/4', 'state', 'dead_letter_state', 'invoice', 'trusted', 1, '0.0.0', 'sha256:c6b0ead8463f157d0a8330b3baa41e1c9983530c8ba371cfa4a45542f754822d', 4, '{compensationFailed}', NULL, 'after.946080000000', '01a2e2b8-81f2-71a8-b0d8-1926df6b712b', 'invoice/trusted', NULL, 1, '[{"name":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time","outcomeUnknown":true,"at":"2027-01-04T22:01:12.837Z","attempt":1,"source":"bank.refund"}]', 'baa4f357dc7897736af267a6066a88c2.ca5ef34c', 'TimeoutError: bank did not reply to ''bank.refund'' in time', NULL, '[]', '{"status":"done","value":"compensationFailed","context":{"results":{"charge":{}},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f"}},"run":{"number":1,"revision":4,"origin":"01a2e2b8-8128-7080-8c17-792859edc3a2"}}', NULL, NULL, '2027-01-04 22:01:12.858846+00', '2027-01-04 22:01:12.858846+00', 1, '2027-01-04 22:01:15.591158+00', 'skipped', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e2b7-cb85-7896-ba6d-c4994ef4d6e4', 1, '2027-01-04 22:00:25.812383+00', 'dead_letter_state', 1, '[{"name":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time","outcomeUnknown":true,"at":"2027-01-04T22:00:25.732Z","attempt":1,"source":"bank.refund"}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e2b7-cd0f-72d7-ab8f-23784bb8163f', 1, '2027-01-04 22:00:26.132511+00', 'unknown_outcome', 1, '[{"name":"LateSuccess","message":"step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since","at":"2027-01-04T22:00:26.127Z","attempt":1,"source":"bank.charge","report":"late","isLateAnswer":true}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e2b8-00d9-7da2-915b-5a90bad90bf6', 1, '2027-01-04 22:00:39.405616+00', 'dead_letter_state', 1, '[{"name":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time","outcomeUnknown":true,"at":"2027-01-04T22:00:39.385Z","attempt":1,"source":"bank.refund"}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e2b8-0177-7965-9371-1a112dcd3a00', 1, '2027-01-04 22:00:39.548693+00', 'unknown_outcome', 1, '[{"name":"LateSuccess","message":"step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since","at":"2027-01-04T22:00:39.543Z","attempt":1,"source":"bank.charge","report":"late","isLateAnswer":true}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e2b8-48dc-7d84-99ef-628e737a6a50', 1, '2027-01-04 22:00:57.873617+00', 'dead_letter_state', 1, '[{"name":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time","outcomeUnknown":true,"at":"2027-01-04T22:00:57.820Z","attempt":1,"source":"bank.refund"}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e2b8-4a52-7564-a080-f44bed12ec2e', 1, '2027-01-04 22:00:58.206332+00', 'unknown_outcome', 1, '[{"name":"LateSuccess","message":"step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since","at":"2027-01-04T22:00:58.194Z","attempt":1,"source":"bank.charge","report":"late","isLateAnswer":true}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e2b8-4a52-7564-a080-f44bed12ec2e', 2, '2027-01-04 22:01:12.131102+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may still be in effect: the saga compensated it under the key of an earlier compensation, which may have run before the step took effect","at":"2027-01-04T22:01:12.091Z","attempt":1,"source":"bank.refund","report":"undo-spent","isLateAnswer":true}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e2b8-8385-7950-8f60-886353213781', 1, '2027-01-04 22:01:12.85948+00', 'dead_letter_state', 1, '[{"name":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time","outcomeUnknown":true,"at":"2027-01-04T22:01:12.837Z","attempt":1,"source":"bank.refund"}]');
INSERT INTO sagascope.delivery_claim VALUES ('vm:32724:239ee121', 'shop', '{15}', false, '2027-01-04 22:01:19.402561+00');
INSERT INTO sagascope.event_p20270104 VALUES (1, '2027-01-04 22:00:25.1958+00', '01a2e2b7-c949-743c-a9fb-19f1c563767c', 'sagascope/client', 'sagascope.start', 'packing', '@invoice', 'invoice/packing', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e2b7-c949-743c-a9fb-19f1c563767c","type":"sagascope.start","source":"sagascope/client","subject":"packing","time":"2027-01-04T22:00:25.161Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/packing"}');
INSERT INTO sagascope.event_p20270104 VALUES (2, '2027-01-04 22:00:25.338879+00', '01a2e2b7-c9dc-7b39-9cf0-7e6752e80b94', 'xsm/invoice', 'bank.charge', 'packing', 'events', 'invoice/packing', '01a2e2b7-c949-743c-a9fb-19f1c563767c', 'invoice', '0.0.0', 1, 'published', '{"specversion":"1.0","id":"01a2e2b7-c9dc-7b39-9cf0-7e6752e80b94","type":"bank.charge","source":"xsm/invoice","subject":"packing","time":"2027-01-04T22:00:25.308Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/packing","causationid":"01a2e2b7-c949-743c-a9fb-19f1c563767c","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63","deadline":"2056-12-27T22:00:25.264Z","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (3, '2027-01-04 22:00:25.551226+00', '01a2e2b7-cac0-7c79-828f-a2bccb8b8e02', 'xsm/invoice', 'invoice.charge.failed', 'packing', 'events', 'invoice/packing', '01a2e2b7-c949-743c-a9fb-19f1c563767c', 'invoice', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e2b7-cac0-7c79-828f-a2bccb8b8e02","type":"invoice.charge.failed","source":"xsm/invoice","subject":"packing","time":"2027-01-04T22:00:25.536Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"invoice/packing","causationid":"01a2e2b7-c949-743c-a9fb-19f1c563767c","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (4, '2027-01-04 22:00:25.551276+00', '01a2e2b7-cac0-7c79-828f-a2bccb8b8e03', 'xsm/invoice', 'bank.refund', 'packing', 'events', 'invoice/packing', '01a2e2b7-c949-743c-a9fb-19f1c563767c', 'invoice', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e2b7-cac0-7c79-828f-a2bccb8b8e03","type":"bank.refund","source":"xsm/invoice","subject":"packing","time":"2027-01-04T22:00:25.536Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/packing","causationid":"01a2e2b7-c949-743c-a9fb-19f1c563767c","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63:undo","compensates":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (5, '2027-01-04 22:00:25.797389+00', '01a2e2b7-cb84-78ce-973d-dc8c2481d9da', 'xsm/invoice', 'xsm.invoice.transition.compensationFailed', 'packing', 'events', 'invoice/packing', '01a2e2b7-c949-743c-a9fb-19f1c563767c', 'invoice', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e2b7-cb84-78ce-973d-dc8c2481d9da","type":"xsm.invoice.transition.compensationFailed","source":"xsm/invoice","subject":"packing","time":"2027-01-04T22:00:25.732Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{}},"correlationid":"invoice/packing","causationid":"01a2e2b7-c949-743c-a9fb-19f1c563767c","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (6, '2027-01-04 22:00:26.003684+00', '01a2e2b7-cc86-7daf-ac8f-47a54cbe9cff', 'bank', 'bank.charged', 'packing', 'shop.commands', '01a2e2b7-cc86-7daf-ac8f-47a54cbe9cff', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e2b7-cc86-7daf-ac8f-47a54cbe9cff","type":"bank.charged","source":"bank","subject":"packing","time":"2027-01-04T22:00:25.990Z","datacontenttype":"application/json","requestid":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63"}');
INSERT INTO sagascope.event_p20270104 VALUES (7, '2027-01-04 22:00:29.40229+00', '01a2e2b7-d9a5-7a1c-aafa-f6122aa4d557', 'xsm/invoice', 'xsm.invoice.transition.failed', 'packing', 'events', 'invoice/packing', '01a2e2b7-c949-743c-a9fb-19f1c563767c', 'invoice', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e2b7-d9a5-7a1c-aafa-f6122aa4d557","type":"xsm.invoice.transition.failed","source":"xsm/invoice","subject":"packing","time":"2027-01-04T22:00:29.350Z","datacontenttype":"application/json","data":{"results":{},"compensated":["charge"],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{}},"correlationid":"invoice/packing","causationid":"01a2e2b7-c949-743c-a9fb-19f1c563767c","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (8, '2027-01-04 22:00:37.792727+00', '01a2e2b7-fa77-784b-8954-d1b2c9aef00f', 'xsm/invoice', 'bank.charge', 'packing', 'events', 'invoice/packing', '01a2e2b7-c949-743c-a9fb-19f1c563767c', 'invoice', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2e2b7-fa77-784b-8954-d1b2c9aef00f","type":"bank.charge","source":"xsm/invoice","subject":"packing","time":"2027-01-04T22:00:37.751Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/packing","causationid":"01a2e2b7-c949-743c-a9fb-19f1c563767c","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63","deadline":"2056-12-27T22:00:37.744Z","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (9, '2027-01-04 22:00:38.66603+00', '01a2e2b7-fe07-7b70-bed5-89af2e65b479', 'bank', 'bank.charged', 'packing', 'shop.commands', '01a2e2b7-fe07-7b70-bed5-89af2e65b479', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e2b7-fe07-7b70-bed5-89af2e65b479","type":"bank.charged","source":"bank","subject":"packing","time":"2027-01-04T22:00:38.664Z","datacontenttype":"application/json","requestid":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63"}');
INSERT INTO sagascope.event_p20270104 VALUES (10, '2027-01-04 22:00:38.719666+00', '01a2e2b7-fe34-7ab3-aff0-5861b8e9cd08', 'xsm/invoice', 'invoice.charge.completed', 'packing', 'events', 'invoice/packing', '01a2e2b7-fe07-7b70-bed5-89af2e65b479', 'invoice', '0.0.0', 6, 'published', '{"specversion":"1.0","id":"01a2e2b7-fe34-7ab3-aff0-5861b8e9cd08","type":"invoice.charge.completed","source":"xsm/invoice","subject":"packing","time":"2027-01-04T22:00:38.708Z","datacontenttype":"application/json","correlationid":"invoice/packing","causationid":"01a2e2b7-fe07-7b70-bed5-89af2e65b479","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (11, '2027-01-04 22:00:38.833744+00', '01a2e2b7-feac-78ae-a330-3da69764064b', 'sagascope/client', 'sagascope.start', 'refunding', '@invoice', 'invoice/refunding', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e2b7-feac-78ae-a330-3da69764064b","type":"sagascope.start","source":"sagascope/client","subject":"refunding","time":"2027-01-04T22:00:38.828Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/refunding"}');
INSERT INTO sagascope.event_p20270104 VALUES (12, '2027-01-04 22:00:38.856965+00', '01a2e2b7-fec7-7c93-bc50-508164f3ad03', 'xsm/invoice', 'bank.charge', 'refunding', 'events', 'invoice/refunding', '01a2e2b7-feac-78ae-a330-3da69764064b', 'invoice', '0.0.0', 1, 'published', '{"specversion":"1.0","id":"01a2e2b7-fec7-7c93-bc50-508164f3ad03","type":"bank.charge","source":"xsm/invoice","subject":"refunding","time":"2027-01-04T22:00:38.855Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/refunding","causationid":"01a2e2b7-feac-78ae-a330-3da69764064b","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401","deadline":"2056-12-27T22:00:38.850Z","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (13, '2027-01-04 22:00:39.195223+00', '01a2e2b8-0012-7bd0-862a-0efc263ccaa1', 'xsm/invoice', 'invoice.charge.failed', 'refunding', 'events', 'invoice/refunding', '01a2e2b7-feac-78ae-a330-3da69764064b', 'invoice', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e2b8-0012-7bd0-862a-0efc263ccaa1","type":"invoice.charge.failed","source":"xsm/invoice","subject":"refunding","time":"2027-01-04T22:00:39.186Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"invoice/refunding","causationid":"01a2e2b7-feac-78ae-a330-3da69764064b","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (14, '2027-01-04 22:00:39.195292+00', '01a2e2b8-0012-7bd0-862a-0efc263ccaa2', 'xsm/invoice', 'bank.refund', 'refunding', 'events', 'invoice/refunding', '01a2e2b7-feac-78ae-a330-3da69764064b', 'invoice', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e2b8-0012-7bd0-862a-0efc263ccaa2","type":"bank.refund","source":"xsm/invoice","subject":"refunding","time":"2027-01-04T22:00:39.186Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/refunding","causationid":"01a2e2b7-feac-78ae-a330-3da69764064b","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401:undo","compensates":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (15, '2027-01-04 22:00:39.402296+00', '01a2e2b8-00d9-7da2-915b-5a90bad90bf5', 'xsm/invoice', 'xsm.invoice.transition.compensationFailed', 'refunding', 'events', 'invoice/refunding', '01a2e2b7-feac-78ae-a330-3da69764064b', 'invoice', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e2b8-00d9-7da2-915b-5a90bad90bf5","type":"xsm.invoice.transition.compensationFailed","source":"xsm/invoice","subject":"refunding","time":"2027-01-04T22:00:39.385Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{}},"correlationid":"invoice/refunding","causationid":"01a2e2b7-feac-78ae-a330-3da69764064b","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (16, '2027-01-04 22:00:39.495168+00', '01a2e2b8-0143-7d30-816e-f34fdc916ed4', 'bank', 'bank.charged', 'refunding', 'shop.commands', '01a2e2b8-0143-7d30-816e-f34fdc916ed4', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e2b8-0143-7d30-816e-f34fdc916ed4","type":"bank.charged","source":"bank","subject":"refunding","time":"2027-01-04T22:00:39.491Z","datacontenttype":"application/json","requestid":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401"}');
INSERT INTO sagascope.event_p20270104 VALUES (17, '2027-01-04 22:00:43.567724+00', '01a2e2b8-1129-7e39-b486-4832574359a6', 'xsm/invoice', 'xsm.invoice.transition.failed', 'refunding', 'events', 'invoice/refunding', '01a2e2b7-feac-78ae-a330-3da69764064b', 'invoice', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e2b8-1129-7e39-b486-4832574359a6","type":"xsm.invoice.transition.failed","source":"xsm/invoice","subject":"refunding","time":"2027-01-04T22:00:43.561Z","datacontenttype":"application/json","data":{"results":{},"compensated":["charge"],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{}},"correlationid":"invoice/refunding","causationid":"01a2e2b7-feac-78ae-a330-3da69764064b","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (18, '2027-01-04 22:00:55.686909+00', '01a2e2b8-4048-7d93-a16f-fad55dcb2328', 'xsm/invoice', 'bank.charge', 'refunding', 'events', 'invoice/refunding', '01a2e2b7-feac-78ae-a330-3da69764064b', 'invoice', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2e2b8-4048-7d93-a16f-fad55dcb2328","type":"bank.charge","source":"xsm/invoice","subject":"refunding","time":"2027-01-04T22:00:55.624Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/refunding","causationid":"01a2e2b7-feac-78ae-a330-3da69764064b","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401","deadline":"2056-12-27T22:00:55.623Z","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (19, '2027-01-04 22:00:56.720466+00', '01a2e2b8-4488-7439-bddc-be2aa1c2ffb6', 'bank', 'bank.charged', 'refunding', 'shop.commands', '01a2e2b8-4488-7439-bddc-be2aa1c2ffb6', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e2b8-4488-7439-bddc-be2aa1c2ffb6","type":"bank.charged","source":"bank","subject":"refunding","time":"2027-01-04T22:00:56.712Z","datacontenttype":"application/json","requestid":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401"}');
INSERT INTO sagascope.event_p20270104 VALUES (20, '2027-01-04 22:00:56.89378+00', '01a2e2b8-4527-7991-aa73-bb58741da41e', 'xsm/invoice', 'invoice.charge.completed', 'refunding', 'events', 'invoice/refunding', '01a2e2b8-4488-7439-bddc-be2aa1c2ffb6', 'invoice', '0.0.0', 6, 'published', '{"specversion":"1.0","id":"01a2e2b8-4527-7991-aa73-bb58741da41e","type":"invoice.charge.completed","source":"xsm/invoice","subject":"refunding","time":"2027-01-04T22:00:56.871Z","datacontenttype":"application/json","correlationid":"invoice/refunding","causationid":"01a2e2b8-4488-7439-bddc-be2aa1c2ffb6","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (21, '2027-01-04 22:00:57.115179+00', '01a2e2b8-4613-7634-98f5-d7c879f00da4', 'sagascope/client', 'sagascope.cancel', 'refunding', '@invoice', 'invoice/refunding', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e2b8-4613-7634-98f5-d7c879f00da4","type":"sagascope.cancel","source":"sagascope/client","subject":"refunding","time":"2027-01-04T22:00:57.107Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/refunding"}');
INSERT INTO sagascope.event_p20270104 VALUES (22, '2027-01-04 22:00:57.397294+00', '01a2e2b8-4705-7dbb-b3b9-8ab6d1831372', 'xsm/invoice', 'bank.refund', 'refunding', 'events', 'invoice/refunding', '01a2e2b8-4613-7634-98f5-d7c879f00da4', 'invoice', '0.0.0', 7, 'published', '{"specversion":"1.0","id":"01a2e2b8-4705-7dbb-b3b9-8ab6d1831372","type":"bank.refund","source":"xsm/invoice","subject":"refunding","time":"2027-01-04T22:00:57.349Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/refunding","causationid":"01a2e2b8-4613-7634-98f5-d7c879f00da4","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401:undo","compensates":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (23, '2027-01-04 22:00:57.504902+00', '01a2e2b8-478a-7408-adac-236d8a318809', 'sagascope/client', 'sagascope.start', 'asking', '@invoice', 'invoice/asking', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e2b8-478a-7408-adac-236d8a318809","type":"sagascope.start","source":"sagascope/client","subject":"asking","time":"2027-01-04T22:00:57.482Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/asking"}');
INSERT INTO sagascope.event_p20270104 VALUES (24, '2027-01-04 22:00:57.547036+00', '01a2e2b8-47c8-7215-a617-04a882951444', 'xsm/invoice', 'bank.charge', 'asking', 'events', 'invoice/asking', '01a2e2b8-478a-7408-adac-236d8a318809', 'invoice', '0.0.0', 1, 'published', '{"specversion":"1.0","id":"01a2e2b8-47c8-7215-a617-04a882951444","type":"bank.charge","source":"xsm/invoice","subject":"asking","time":"2027-01-04T22:00:57.544Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/asking","causationid":"01a2e2b8-478a-7408-adac-236d8a318809","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b","deadline":"2056-12-27T22:00:57.544Z","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (25, '2027-01-04 22:00:57.629471+00', '01a2e2b8-4807-7e76-aae4-0fbc5356b25a', 'xsm/invoice', 'invoice.charge.failed', 'asking', 'events', 'invoice/asking', '01a2e2b8-478a-7408-adac-236d8a318809', 'invoice', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e2b8-4807-7e76-aae4-0fbc5356b25a","type":"invoice.charge.failed","source":"xsm/invoice","subject":"asking","time":"2027-01-04T22:00:57.607Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"invoice/asking","causationid":"01a2e2b8-478a-7408-adac-236d8a318809","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (26, '2027-01-04 22:00:57.629537+00', '01a2e2b8-4807-7e76-aae4-0fbc5356b25b', 'xsm/invoice', 'bank.refund', 'asking', 'events', 'invoice/asking', '01a2e2b8-478a-7408-adac-236d8a318809', 'invoice', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e2b8-4807-7e76-aae4-0fbc5356b25b","type":"bank.refund","source":"xsm/invoice","subject":"asking","time":"2027-01-04T22:00:57.607Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/asking","causationid":"01a2e2b8-478a-7408-adac-236d8a318809","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b:undo","compensates":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (27, '2027-01-04 22:00:57.87078+00', '01a2e2b8-48db-71d7-bd03-844fb8a91cd3', 'xsm/invoice', 'xsm.invoice.transition.compensationFailed', 'asking', 'events', 'invoice/asking', '01a2e2b8-478a-7408-adac-236d8a318809', 'invoice', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e2b8-48db-71d7-bd03-844fb8a91cd3","type":"xsm.invoice.transition.compensationFailed","source":"xsm/invoice","subject":"asking","time":"2027-01-04T22:00:57.819Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{}},"correlationid":"invoice/asking","causationid":"01a2e2b8-478a-7408-adac-236d8a318809","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (28, '2027-01-04 22:00:58.042534+00', '01a2e2b8-49b8-728b-b579-824e89f67f09', 'bank', 'bank.charged', 'asking', 'shop.commands', '01a2e2b8-49b8-728b-b579-824e89f67f09', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e2b8-49b8-728b-b579-824e89f67f09","type":"bank.charged","source":"bank","subject":"asking","time":"2027-01-04T22:00:58.040Z","datacontenttype":"application/json","requestid":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b"}');
INSERT INTO sagascope.event_p20270104 VALUES (29, '2027-01-04 22:01:03.669742+00', '01a2e2b8-5fa3-74e0-804a-2e15f2d54277', 'xsm/invoice', 'xsm.invoice.transition.failed', 'asking', 'events', 'invoice/asking', '01a2e2b8-478a-7408-adac-236d8a318809', 'invoice', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e2b8-5fa3-74e0-804a-2e15f2d54277","type":"xsm.invoice.transition.failed","source":"xsm/invoice","subject":"asking","time":"2027-01-04T22:01:03.651Z","datacontenttype":"application/json","data":{"results":{},"compensated":["charge"],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{}},"correlationid":"invoice/asking","causationid":"01a2e2b8-478a-7408-adac-236d8a318809","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (30, '2027-01-04 22:01:10.955834+00', '01a2e2b8-7c1b-7aa0-ba91-d39ba9d37bd3', 'xsm/invoice', 'bank.charge', 'asking', 'events', 'invoice/asking', '01a2e2b8-478a-7408-adac-236d8a318809', 'invoice', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2e2b8-7c1b-7aa0-ba91-d39ba9d37bd3","type":"bank.charge","source":"xsm/invoice","subject":"asking","time":"2027-01-04T22:01:10.939Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/asking","causationid":"01a2e2b8-478a-7408-adac-236d8a318809","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b","deadline":"2056-12-27T22:01:10.939Z","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (31, '2027-01-04 22:01:11.7105+00', '01a2e2b8-7f1a-7425-bc11-6af3ded7ab72', 'bank', 'bank.charged', 'asking', 'shop.commands', '01a2e2b8-7f1a-7425-bc11-6af3ded7ab72', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e2b8-7f1a-7425-bc11-6af3ded7ab72","type":"bank.charged","source":"bank","subject":"asking","time":"2027-01-04T22:01:11.706Z","datacontenttype":"application/json","requestid":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b"}');
INSERT INTO sagascope.event_p20270104 VALUES (32, '2027-01-04 22:01:11.743176+00', '01a2e2b8-7f3b-75f6-9c3b-42f4549f6c7d', 'xsm/invoice', 'invoice.charge.completed', 'asking', 'events', 'invoice/asking', '01a2e2b8-7f1a-7425-bc11-6af3ded7ab72', 'invoice', '0.0.0', 6, 'published', '{"specversion":"1.0","id":"01a2e2b8-7f3b-75f6-9c3b-42f4549f6c7d","type":"invoice.charge.completed","source":"xsm/invoice","subject":"asking","time":"2027-01-04T22:01:11.739Z","datacontenttype":"application/json","correlationid":"invoice/asking","causationid":"01a2e2b8-7f1a-7425-bc11-6af3ded7ab72","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (33, '2027-01-04 22:01:11.885411+00', '01a2e2b8-7fcb-74dc-8bfc-d0de3ed10057', 'sagascope/client', 'sagascope.cancel', 'asking', '@invoice', 'invoice/asking', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e2b8-7fcb-74dc-8bfc-d0de3ed10057","type":"sagascope.cancel","source":"sagascope/client","subject":"asking","time":"2027-01-04T22:01:11.883Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/asking"}');
INSERT INTO sagascope.event_p20270104 VALUES (34, '2027-01-04 22:01:11.927013+00', '01a2e2b8-7ff5-7a75-aaa7-af443bb2e7f1', 'xsm/invoice', 'bank.refund', 'asking', 'events', 'invoice/asking', '01a2e2b8-7fcb-74dc-8bfc-d0de3ed10057', 'invoice', '0.0.0', 7, 'published', '{"specversion":"1.0","id":"01a2e2b8-7ff5-7a75-aaa7-af443bb2e7f1","type":"bank.refund","source":"xsm/invoice","subject":"asking","time":"2027-01-04T22:01:11.925Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/asking","causationid":"01a2e2b8-7fcb-74dc-8bfc-d0de3ed10057","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b:undo","compensates":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (35, '2027-01-04 22:01:12.057723+00', '01a2e2b8-8077-7e76-9404-4fe7efc0c25e', 'bank', 'bank.refunded', 'asking', 'shop.commands', '01a2e2b8-8077-7e76-9404-4fe7efc0c25e', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e2b8-8077-7e76-9404-4fe7efc0c25e","type":"bank.refunded","source":"bank","subject":"asking","time":"2027-01-04T22:01:12.055Z","datacontenttype":"application/json","requestid":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b:undo"}');
INSERT INTO sagascope.event_p20270104 VALUES (36, '2027-01-04 22:01:12.12241+00', '01a2e2b8-809b-7799-8de4-76281867bedb', 'xsm/invoice', 'invoice.charge.compensated', 'asking', 'events', 'invoice/asking', '01a2e2b8-8077-7e76-9404-4fe7efc0c25e', 'invoice', '0.0.0', 8, 'published', '{"specversion":"1.0","id":"01a2e2b8-809b-7799-8de4-76281867bedb","type":"invoice.charge.compensated","source":"xsm/invoice","subject":"asking","time":"2027-01-04T22:01:12.091Z","datacontenttype":"application/json","correlationid":"invoice/asking","causationid":"01a2e2b8-8077-7e76-9404-4fe7efc0c25e","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (37, '2027-01-04 22:01:12.122481+00', '01a2e2b8-809b-7799-8de4-76281867bedc', 'xsm/invoice', 'xsm.invoice.transition.failed', 'asking', 'events', 'invoice/asking', '01a2e2b8-8077-7e76-9404-4fe7efc0c25e', 'invoice', '0.0.0', 8, 'published', '{"specversion":"1.0","id":"01a2e2b8-809b-7799-8de4-76281867bedc","type":"xsm.invoice.transition.failed","source":"xsm/invoice","subject":"asking","time":"2027-01-04T22:01:12.091Z","datacontenttype":"application/json","data":{"results":{},"compensated":["charge"],"error":{"step":"packing","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled"},"input":{},"cancellation":{"step":"packing"}},"correlationid":"invoice/asking","causationid":"01a2e2b8-8077-7e76-9404-4fe7efc0c25e","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (38, '2027-01-04 22:01:12.259388+00', '01a2e2b8-8128-7080-8c17-792859edc3a2', 'sagascope/client', 'sagascope.start', 'trusted', '@invoice', 'invoice/trusted', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e2b8-8128-7080-8c17-792859edc3a2","type":"sagascope.start","source":"sagascope/client","subject":"trusted","time":"2027-01-04T22:01:12.232Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/trusted"}');
INSERT INTO sagascope.event_p20270104 VALUES (39, '2027-01-04 22:01:12.283856+00', '01a2e2b8-8157-7a9e-bd3c-dcd0a3ef7b07', 'xsm/invoice', 'bank.charge', 'trusted', 'events', 'invoice/trusted', '01a2e2b8-8128-7080-8c17-792859edc3a2', 'invoice', '0.0.0', 1, 'published', '{"specversion":"1.0","id":"01a2e2b8-8157-7a9e-bd3c-dcd0a3ef7b07","type":"bank.charge","source":"xsm/invoice","subject":"trusted","time":"2027-01-04T22:01:12.279Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/trusted","causationid":"01a2e2b8-8128-7080-8c17-792859edc3a2","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f","deadline":"2056-12-27T22:01:12.278Z","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (40, '2027-01-04 22:01:12.435996+00', '01a2e2b8-81f2-71a8-b0d8-1926df6b712b', 'bank', 'bank.charged', 'trusted', 'shop.commands', '01a2e2b8-81f2-71a8-b0d8-1926df6b712b', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e2b8-81f2-71a8-b0d8-1926df6b712b","type":"bank.charged","source":"bank","subject":"trusted","time":"2027-01-04T22:01:12.434Z","datacontenttype":"application/json","requestid":"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f"}');
INSERT INTO sagascope.event_p20270104 VALUES (41, '2027-01-04 22:01:12.452738+00', '01a2e2b8-8203-781e-a42c-229ae9e27dd0', 'xsm/invoice', 'invoice.charge.completed', 'trusted', 'events', 'invoice/trusted', '01a2e2b8-81f2-71a8-b0d8-1926df6b712b', 'invoice', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e2b8-8203-781e-a42c-229ae9e27dd0","type":"invoice.charge.completed","source":"xsm/invoice","subject":"trusted","time":"2027-01-04T22:01:12.451Z","datacontenttype":"application/json","correlationid":"invoice/trusted","causationid":"01a2e2b8-81f2-71a8-b0d8-1926df6b712b","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (47, '2027-01-04 22:01:19.400436+00', '01a2e2b8-9d25-7ec5-b7d9-fc99c8e3e7a9', 'bank', 'bank.charged', 'trusted', 'shop.commands', '01a2e2b8-9d25-7ec5-b7d9-fc99c8e3e7a9', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e2b8-9d25-7ec5-b7d9-fc99c8e3e7a9","type":"bank.charged","source":"bank","subject":"trusted","time":"2027-01-04T22:01:19.397Z","datacontenttype":"application/json","requestid":"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f"}');
INSERT INTO sagascope.event_p20270104 VALUES (42, '2027-01-04 22:01:12.641561+00', '01a2e2b8-82bf-72e7-9c17-90df05e5df95', 'xsm/invoice', 'invoice.packing.failed', 'trusted', 'events', 'invoice/trusted', '01a2e2b8-81f2-71a8-b0d8-1926df6b712b', 'invoice', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e2b8-82bf-72e7-9c17-90df05e5df95","type":"invoice.packing.failed","source":"xsm/invoice","subject":"trusted","time":"2027-01-04T22:01:12.639Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"invoice/trusted","causationid":"01a2e2b8-81f2-71a8-b0d8-1926df6b712b","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (43, '2027-01-04 22:01:12.641678+00', '01a2e2b8-82bf-72e7-9c17-90df05e5df96', 'xsm/invoice', 'bank.refund', 'trusted', 'events', 'invoice/trusted', '01a2e2b8-81f2-71a8-b0d8-1926df6b712b', 'invoice', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e2b8-82bf-72e7-9c17-90df05e5df96","type":"bank.refund","source":"xsm/invoice","subject":"trusted","time":"2027-01-04T22:01:12.639Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/trusted","causationid":"01a2e2b8-81f2-71a8-b0d8-1926df6b712b","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f:undo","compensates":"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (45, '2027-01-04 22:01:15.591948+00', '01a2e2b8-8e43-7977-9136-b0df27532c92', 'xsm/invoice', 'xsm.invoice.transition.failed', 'trusted', 'events', 'invoice/trusted', '01a2e2b8-81f2-71a8-b0d8-1926df6b712b', 'invoice', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2e2b8-8e43-7977-9136-b0df27532c92","type":"xsm.invoice.transition.failed","source":"xsm/invoice","subject":"trusted","time":"2027-01-04T22:01:15.587Z","datacontenttype":"application/json","data":{"results":{},"compensated":["charge"],"error":{"step":"packing","reason":"timeout","type":"TimeoutError","message":"step ''packing'' timed out waiting for its event"},"input":{}},"correlationid":"invoice/trusted","causationid":"01a2e2b8-81f2-71a8-b0d8-1926df6b712b","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (46, '2027-01-04 22:01:18.747497+00', '01a2e2b8-9a90-7d19-b56b-45e5666cd20e', 'xsm/invoice', 'bank.charge', 'trusted', 'events', 'invoice/trusted', '01a2e2b8-81f2-71a8-b0d8-1926df6b712b', 'invoice', '0.0.0', 6, 'published', '{"specversion":"1.0","id":"01a2e2b8-9a90-7d19-b56b-45e5666cd20e","type":"bank.charge","source":"xsm/invoice","subject":"trusted","time":"2027-01-04T22:01:18.736Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/trusted","causationid":"01a2e2b8-81f2-71a8-b0d8-1926df6b712b","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f","deadline":"2056-12-27T22:01:18.736Z","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (48, '2027-01-04 22:01:19.444844+00', '01a2e2b8-9d4f-713f-957c-a7f0f71cb57d', 'xsm/invoice', 'invoice.charge.completed', 'trusted', 'events', 'invoice/trusted', '01a2e2b8-9d25-7ec5-b7d9-fc99c8e3e7a9', 'invoice', '0.0.0', 7, 'published', '{"specversion":"1.0","id":"01a2e2b8-9d4f-713f-957c-a7f0f71cb57d","type":"invoice.charge.completed","source":"xsm/invoice","subject":"trusted","time":"2027-01-04T22:01:19.439Z","datacontenttype":"application/json","correlationid":"invoice/trusted","causationid":"01a2e2b8-9d25-7ec5-b7d9-fc99c8e3e7a9","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (44, '2027-01-04 22:01:12.85538+00', '01a2e2b8-8384-7fa9-9fc8-5fb3015834bf', 'xsm/invoice', 'xsm.invoice.transition.compensationFailed', 'trusted', 'events', 'invoice/trusted', '01a2e2b8-81f2-71a8-b0d8-1926df6b712b', 'invoice', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e2b8-8384-7fa9-9fc8-5fb3015834bf","type":"xsm.invoice.transition.compensationFailed","source":"xsm/invoice","subject":"trusted","time":"2027-01-04T22:01:12.836Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{}},"correlationid":"invoice/trusted","causationid":"01a2e2b8-81f2-71a8-b0d8-1926df6b712b","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'packing', 1, '2027-01-04 22:00:25.325137+00', 1, 'event', '01a2e2b7-c949-743c-a9fb-19f1c563767c', 'sagascope.start', '[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}]', '{steps,steps.charge,steps.charge.sending,steps.charge.waiting}', '{steps.charge.waiting}', 'running', '{"status":"active","value":{"steps":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63"}},"run":{"number":1,"revision":1,"origin":"01a2e2b7-c949-743c-a9fb-19f1c563767c"}}', 'vm:32724:239ee121', NULL, NULL, NULL, 1, 1799100025264);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'packing', 2, '2027-01-04 22:00:25.550277+00', 1, 'timer', 'xstate.after.946080000000.invoice.steps.charge.waiting', 'after.946080000000', '[{"id":"steps.charge.waiting|after.946080000000|0","event":"after.946080000000","from":"steps.charge.waiting","to":["compensating.charge"],"actions":["sagaFailRequest"]},{"id":"compensating.charge.sending||0","event":"","from":"compensating.charge.sending","to":["compensating.charge.waiting"],"actions":["compensation_charge"]}]', '{compensating,compensating.charge,compensating.charge.sending,compensating.charge.waiting}', '{compensating.charge.waiting}', 'compensating', '{"status":"active","value":{"compensating":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63"}},"run":{"number":1,"revision":2,"origin":"01a2e2b7-c949-743c-a9fb-19f1c563767c"}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100025535);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'packing', 3, '2027-01-04 22:00:25.79727+00', 1, 'timer', 'xstate.after.946080000000.invoice.compensating.charge.waiting', 'after.946080000000', '[{"id":"compensating.charge.waiting|after.946080000000|0","event":"after.946080000000","from":"compensating.charge.waiting","to":["compensationFailed"],"actions":["sagaFailRequest"]}]', '{compensationFailed}', '{compensationFailed}', 'failed', '{"status":"done","value":"compensationFailed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63"}},"run":{"number":1,"revision":3,"origin":"01a2e2b7-c949-743c-a9fb-19f1c563767c"}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100025730);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'packing', 4, '2027-01-04 22:00:29.402136+00', 1, 'command', '01a2e2b7-d940-7b9c-aa7d-f59aeca8d6ba', 'bank.refunded', '[{"id":"compensating.charge.waiting|bank.refunded|0","event":"bank.refunded","from":"compensating.charge.waiting","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{},"compensated":["charge"],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63","compensationReply":"operator"}},"run":{"number":1,"revision":4,"origin":"01a2e2b7-c949-743c-a9fb-19f1c563767c"},"answers":{"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63":{"answer":"kept","revision":4,"hasSucceeded":true}}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100029345);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'packing', 5, '2027-01-04 22:00:37.785378+00', 1, 'command', '01a2e2b7-fa29-7293-b573-d7591335dd7f', 'operator.restart', '[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}]', '{steps,steps.charge,steps.charge.sending,steps.charge.waiting}', '{steps.charge.waiting}', 'running', '{"status":"active","value":{"steps":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63"}},"run":{"number":5,"revision":5,"origin":"01a2e2b7-c949-743c-a9fb-19f1c563767c","doubtedUndos":["invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63:undo"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63":{"answer":"kept","revision":4,"hasSucceeded":true}}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100037744);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'packing', 6, '2027-01-04 22:00:38.719553+00', 1, 'event', '01a2e2b7-fe07-7b70-bed5-89af2e65b479', 'bank.charged', '[{"id":"steps.charge.waiting|bank.charged|0","event":"bank.charged","from":"steps.charge.waiting","to":["steps.packing"],"actions":["sagaReceive"]}]', '{steps.packing}', '{steps.packing}', 'running', '{"status":"active","value":{"steps":"packing"},"context":{"results":{"charge":{}},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63"}},"run":{"number":5,"revision":6,"origin":"01a2e2b7-c949-743c-a9fb-19f1c563767c","doubtedUndos":["invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63:undo"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63":{"answer":"kept","revision":4,"hasSucceeded":true}}}', 'vm:32724:239ee121', NULL, NULL, NULL, 9, 1799100038707);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'refunding', 1, '2027-01-04 22:00:38.856847+00', 1, 'event', '01a2e2b7-feac-78ae-a330-3da69764064b', 'sagascope.start', '[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}]', '{steps,steps.charge,steps.charge.sending,steps.charge.waiting}', '{steps.charge.waiting}', 'running', '{"status":"active","value":{"steps":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401"}},"run":{"number":1,"revision":1,"origin":"01a2e2b7-feac-78ae-a330-3da69764064b"}}', 'vm:32724:239ee121', NULL, NULL, NULL, 11, 1799100038850);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'refunding', 2, '2027-01-04 22:00:39.194428+00', 1, 'timer', 'xstate.after.946080000000.invoice.steps.charge.waiting', 'after.946080000000', '[{"id":"steps.charge.waiting|after.946080000000|0","event":"after.946080000000","from":"steps.charge.waiting","to":["compensating.charge"],"actions":["sagaFailRequest"]},{"id":"compensating.charge.sending||0","event":"","from":"compensating.charge.sending","to":["compensating.charge.waiting"],"actions":["compensation_charge"]}]', '{compensating,compensating.charge,compensating.charge.sending,compensating.charge.waiting}', '{compensating.charge.waiting}', 'compensating', '{"status":"active","value":{"compensating":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401"}},"run":{"number":1,"revision":2,"origin":"01a2e2b7-feac-78ae-a330-3da69764064b"}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100039185);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'refunding', 3, '2027-01-04 22:00:39.396124+00', 1, 'timer', 'xstate.after.946080000000.invoice.compensating.charge.waiting', 'after.946080000000', '[{"id":"compensating.charge.waiting|after.946080000000|0","event":"after.946080000000","from":"compensating.charge.waiting","to":["compensationFailed"],"actions":["sagaFailRequest"]}]', '{compensationFailed}', '{compensationFailed}', 'failed', '{"status":"done","value":"compensationFailed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401"}},"run":{"number":1,"revision":3,"origin":"01a2e2b7-feac-78ae-a330-3da69764064b"}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100039383);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'refunding', 4, '2027-01-04 22:00:43.566685+00', 1, 'command', '01a2e2b8-1101-7321-ba45-7e7388b777e0', 'bank.refunded', '[{"id":"compensating.charge.waiting|bank.refunded|0","event":"bank.refunded","from":"compensating.charge.waiting","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{},"compensated":["charge"],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401","compensationReply":"operator"}},"run":{"number":1,"revision":4,"origin":"01a2e2b7-feac-78ae-a330-3da69764064b"},"answers":{"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401":{"answer":"kept","revision":4,"hasSucceeded":true}}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100043560);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'refunding', 5, '2027-01-04 22:00:55.686756+00', 1, 'command', '01a2e2b8-3f49-7cdb-b669-7016c85b9360', 'operator.restart', '[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}]', '{steps,steps.charge,steps.charge.sending,steps.charge.waiting}', '{steps.charge.waiting}', 'running', '{"status":"active","value":{"steps":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401"}},"run":{"number":5,"revision":5,"origin":"01a2e2b7-feac-78ae-a330-3da69764064b","doubtedUndos":["invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401:undo"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401":{"answer":"kept","revision":4,"hasSucceeded":true}}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100055623);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'refunding', 6, '2027-01-04 22:00:56.878086+00', 1, 'event', '01a2e2b8-4488-7439-bddc-be2aa1c2ffb6', 'bank.charged', '[{"id":"steps.charge.waiting|bank.charged|0","event":"bank.charged","from":"steps.charge.waiting","to":["steps.packing"],"actions":["sagaReceive"]}]', '{steps.packing}', '{steps.packing}', 'running', '{"status":"active","value":{"steps":"packing"},"context":{"results":{"charge":{}},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401"}},"run":{"number":5,"revision":6,"origin":"01a2e2b7-feac-78ae-a330-3da69764064b","doubtedUndos":["invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401:undo"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401":{"answer":"kept","revision":4,"hasSucceeded":true}}}', 'vm:32724:239ee121', NULL, NULL, NULL, 19, 1799100056870);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'refunding', 7, '2027-01-04 22:00:57.397166+00', 1, 'event', '01a2e2b8-4613-7634-98f5-d7c879f00da4', 'sagascope.cancel', '[{"id":"|sagascope.cancel|0","event":"sagascope.cancel","from":"","to":[],"actions":["sagaCancel"]},{"id":"steps.packing||0|cancel","event":"","from":"steps.packing","to":["compensating.charge"],"guard":"sagaHasResult","actions":[]},{"id":"compensating.charge.sending||0","event":"","from":"compensating.charge.sending","to":["compensating.charge.waiting"],"actions":["compensation_charge"]}]', '{compensating,compensating.charge,compensating.charge.sending,compensating.charge.waiting}', '{compensating.charge.waiting}', 'compensating', '{"status":"active","value":{"compensating":{"charge":"waiting"}},"context":{"results":{"charge":{}},"compensated":[],"error":{"step":"packing","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled"},"input":{},"command_charge":{},"cancellation":{"step":"packing"},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401"}},"run":{"cancellationId":"01a2e2b8-4613-7634-98f5-d7c879f00da4","number":5,"revision":7,"origin":"01a2e2b7-feac-78ae-a330-3da69764064b","doubtedUndos":["invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401:undo"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401":{"answer":"kept","revision":4,"hasSucceeded":true}}}', 'vm:32724:239ee121', NULL, NULL, NULL, 21, 1799100057252);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'asking', 1, '2027-01-04 22:00:57.546877+00', 1, 'event', '01a2e2b8-478a-7408-adac-236d8a318809', 'sagascope.start', '[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}]', '{steps,steps.charge,steps.charge.sending,steps.charge.waiting}', '{steps.charge.waiting}', 'running', '{"status":"active","value":{"steps":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b"}},"run":{"number":1,"revision":1,"origin":"01a2e2b8-478a-7408-adac-236d8a318809"}}', 'vm:32724:239ee121', NULL, NULL, NULL, 23, 1799100057544);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'asking', 2, '2027-01-04 22:00:57.628597+00', 1, 'timer', 'xstate.after.946080000000.invoice.steps.charge.waiting', 'after.946080000000', '[{"id":"steps.charge.waiting|after.946080000000|0","event":"after.946080000000","from":"steps.charge.waiting","to":["compensating.charge"],"actions":["sagaFailRequest"]},{"id":"compensating.charge.sending||0","event":"","from":"compensating.charge.sending","to":["compensating.charge.waiting"],"actions":["compensation_charge"]}]', '{compensating,compensating.charge,compensating.charge.sending,compensating.charge.waiting}', '{compensating.charge.waiting}', 'compensating', '{"status":"active","value":{"compensating":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b"}},"run":{"number":1,"revision":2,"origin":"01a2e2b8-478a-7408-adac-236d8a318809"}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100057607);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'asking', 3, '2027-01-04 22:00:57.870565+00', 1, 'timer', 'xstate.after.946080000000.invoice.compensating.charge.waiting', 'after.946080000000', '[{"id":"compensating.charge.waiting|after.946080000000|0","event":"after.946080000000","from":"compensating.charge.waiting","to":["compensationFailed"],"actions":["sagaFailRequest"]}]', '{compensationFailed}', '{compensationFailed}', 'failed', '{"status":"done","value":"compensationFailed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b"}},"run":{"number":1,"revision":3,"origin":"01a2e2b8-478a-7408-adac-236d8a318809"}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100057819);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'asking', 4, '2027-01-04 22:01:03.669623+00', 1, 'command', '01a2e2b8-5f51-70a1-9574-6479e1654d34', 'bank.refunded', '[{"id":"compensating.charge.waiting|bank.refunded|0","event":"bank.refunded","from":"compensating.charge.waiting","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{},"compensated":["charge"],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b","compensationReply":"operator"}},"run":{"number":1,"revision":4,"origin":"01a2e2b8-478a-7408-adac-236d8a318809"},"answers":{"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b":{"answer":"kept","revision":4,"hasSucceeded":true}}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100063650);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'asking', 5, '2027-01-04 22:01:10.955699+00', 1, 'command', '01a2e2b8-7bec-7418-9fef-36e3d33d0d89', 'operator.restart', '[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}]', '{steps,steps.charge,steps.charge.sending,steps.charge.waiting}', '{steps.charge.waiting}', 'running', '{"status":"active","value":{"steps":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b"}},"run":{"number":5,"revision":5,"origin":"01a2e2b8-478a-7408-adac-236d8a318809","doubtedUndos":["invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b:undo"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b":{"answer":"kept","revision":4,"hasSucceeded":true}}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100070939);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'asking', 6, '2027-01-04 22:01:11.74259+00', 1, 'event', '01a2e2b8-7f1a-7425-bc11-6af3ded7ab72', 'bank.charged', '[{"id":"steps.charge.waiting|bank.charged|0","event":"bank.charged","from":"steps.charge.waiting","to":["steps.packing"],"actions":["sagaReceive"]}]', '{steps.packing}', '{steps.packing}', 'running', '{"status":"active","value":{"steps":"packing"},"context":{"results":{"charge":{}},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b"}},"run":{"number":5,"revision":6,"origin":"01a2e2b8-478a-7408-adac-236d8a318809","doubtedUndos":["invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b:undo"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b":{"answer":"kept","revision":4,"hasSucceeded":true}}}', 'vm:32724:239ee121', NULL, NULL, NULL, 31, 1799100071738);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'asking', 7, '2027-01-04 22:01:11.92689+00', 1, 'event', '01a2e2b8-7fcb-74dc-8bfc-d0de3ed10057', 'sagascope.cancel', '[{"id":"|sagascope.cancel|0","event":"sagascope.cancel","from":"","to":[],"actions":["sagaCancel"]},{"id":"steps.packing||0|cancel","event":"","from":"steps.packing","to":["compensating.charge"],"guard":"sagaHasResult","actions":[]},{"id":"compensating.charge.sending||0","event":"","from":"compensating.charge.sending","to":["compensating.charge.waiting"],"actions":["compensation_charge"]}]', '{compensating,compensating.charge,compensating.charge.sending,compensating.charge.waiting}', '{compensating.charge.waiting}', 'compensating', '{"status":"active","value":{"compensating":{"charge":"waiting"}},"context":{"results":{"charge":{}},"compensated":[],"error":{"step":"packing","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled"},"input":{},"command_charge":{},"cancellation":{"step":"packing"},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b"}},"run":{"cancellationId":"01a2e2b8-7fcb-74dc-8bfc-d0de3ed10057","number":5,"revision":7,"origin":"01a2e2b8-478a-7408-adac-236d8a318809","doubtedUndos":["invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b:undo"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b":{"answer":"kept","revision":4,"hasSucceeded":true}}}', 'vm:32724:239ee121', NULL, NULL, NULL, 33, 1799100071924);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'asking', 8, '2027-01-04 22:01:12.121566+00', 1, 'event', '01a2e2b8-8077-7e76-9404-4fe7efc0c25e', 'bank.refunded', '[{"id":"compensating.charge.waiting|bank.refunded|0","event":"bank.refunded","from":"compensating.charge.waiting","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'cancelled', '{"status":"done","value":"failed","context":{"results":{"charge":{}},"compensated":["charge"],"error":{"step":"packing","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled"},"input":{},"command_charge":{},"cancellation":{"step":"packing"},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b"}},"run":{"cancellationId":"01a2e2b8-7fcb-74dc-8bfc-d0de3ed10057","number":5,"revision":8,"origin":"01a2e2b8-478a-7408-adac-236d8a318809","doubtedUndos":["invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b:undo"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b":{"answer":"kept","revision":4,"hasSucceeded":true}}}', 'vm:32724:239ee121', NULL, NULL, NULL, 35, 1799100072078);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'trusted', 1, '2027-01-04 22:01:12.283257+00', 1, 'event', '01a2e2b8-8128-7080-8c17-792859edc3a2', 'sagascope.start', '[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}]', '{steps,steps.charge,steps.charge.sending,steps.charge.waiting}', '{steps.charge.waiting}', 'running', '{"status":"active","value":{"steps":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f"}},"run":{"number":1,"revision":1,"origin":"01a2e2b8-8128-7080-8c17-792859edc3a2"}}', 'vm:32724:239ee121', NULL, NULL, NULL, 38, 1799100072278);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'trusted', 2, '2027-01-04 22:01:12.452551+00', 1, 'event', '01a2e2b8-81f2-71a8-b0d8-1926df6b712b', 'bank.charged', '[{"id":"steps.charge.waiting|bank.charged|0","event":"bank.charged","from":"steps.charge.waiting","to":["steps.packing"],"actions":["sagaReceive"]}]', '{steps.packing}', '{steps.packing}', 'running', '{"status":"active","value":{"steps":"packing"},"context":{"results":{"charge":{}},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f"}},"run":{"number":1,"revision":2,"origin":"01a2e2b8-8128-7080-8c17-792859edc3a2"}}', 'vm:32724:239ee121', NULL, NULL, NULL, 40, 1799100072451);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'trusted', 3, '2027-01-04 22:01:12.641345+00', 1, 'timer', 'xstate.after.946080000000.invoice.steps.packing', 'after.946080000000', '[{"id":"steps.packing|after.946080000000|0","event":"after.946080000000","from":"steps.packing","to":["compensating.charge"],"actions":["sagaFail"]},{"id":"compensating.charge.sending||0","event":"","from":"compensating.charge.sending","to":["compensating.charge.waiting"],"actions":["compensation_charge"]}]', '{compensating,compensating.charge,compensating.charge.sending,compensating.charge.waiting}', '{compensating.charge.waiting}', 'compensating', '{"status":"active","value":{"compensating":{"charge":"waiting"}},"context":{"results":{"charge":{}},"compensated":[],"error":{"step":"packing","reason":"timeout","type":"TimeoutError","message":"step ''packing'' timed out waiting for its event"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f"}},"run":{"number":1,"revision":3,"origin":"01a2e2b8-8128-7080-8c17-792859edc3a2"}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100072638);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'trusted', 5, '2027-01-04 22:01:15.591843+00', 1, 'command', '01a2e2b8-8e08-7e68-b571-f4238b952610', 'bank.refunded', '[{"id":"compensating.charge.waiting|bank.refunded|0","event":"bank.refunded","from":"compensating.charge.waiting","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"charge":{}},"compensated":["charge"],"error":{"step":"packing","reason":"timeout","type":"TimeoutError","message":"step ''packing'' timed out waiting for its event"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f","compensationReply":"operator"}},"run":{"number":1,"revision":5,"origin":"01a2e2b8-8128-7080-8c17-792859edc3a2"},"answers":{"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f":{"answer":"kept","revision":5,"hasSucceeded":true}}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100075586);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'trusted', 6, '2027-01-04 22:01:18.747372+00', 1, 'command', '01a2e2b8-9a58-77b6-a218-01ce12db472a', 'operator.restart', '[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}]', '{steps,steps.charge,steps.charge.sending,steps.charge.waiting}', '{steps.charge.waiting}', 'running', '{"status":"active","value":{"steps":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":6,"requestId":"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f"}},"run":{"number":6,"revision":6,"origin":"01a2e2b8-8128-7080-8c17-792859edc3a2","reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f":{"answer":"kept","revision":5,"hasSucceeded":true}}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100078736);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'trusted', 7, '2027-01-04 22:01:19.444268+00', 1, 'event', '01a2e2b8-9d25-7ec5-b7d9-fc99c8e3e7a9', 'bank.charged', '[{"id":"steps.charge.waiting|bank.charged|0","event":"bank.charged","from":"steps.charge.waiting","to":["steps.packing"],"actions":["sagaReceive"]}]', '{steps.packing}', '{steps.packing}', 'running', '{"status":"active","value":{"steps":"packing"},"context":{"results":{"charge":{}},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":6,"requestId":"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f"}},"run":{"number":6,"revision":7,"origin":"01a2e2b8-8128-7080-8c17-792859edc3a2","reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f":{"answer":"kept","revision":5,"hasSucceeded":true}}}', 'vm:32724:239ee121', NULL, NULL, NULL, 47, 1799100079438);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'trusted', 4, '2027-01-04 22:01:12.855218+00', 1, 'timer', 'xstate.after.946080000000.invoice.compensating.charge.waiting', 'after.946080000000', '[{"id":"compensating.charge.waiting|after.946080000000|0","event":"after.946080000000","from":"compensating.charge.waiting","to":["compensationFailed"],"actions":["sagaFailRequest"]}]', '{compensationFailed}', '{compensationFailed}', 'failed', '{"status":"done","value":"compensationFailed","context":{"results":{"charge":{}},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f"}},"run":{"number":1,"revision":4,"origin":"01a2e2b8-8128-7080-8c17-792859edc3a2"}}', 'vm:32724:239ee121', NULL, NULL, NULL, NULL, 1799100072836);
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/invoice/packing', '01a2e2b7-c949-743c-a9fb-19f1c563767c', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge.waiting"]}', '2027-01-04 22:00:25.323914+00', '2027-01-11 22:00:25.323913+00');
INSERT INTO sagascope.inbox VALUES ('bank/invoice/packing', '01a2e2b7-fe07-7b70-bed5-89af2e65b479', '8b16f6f65bab019e8efc53727fa56d7b58522e45a00bc0ba50c1028f82412618', '{"revision":6,"states":["steps.packing"]}', '2027-01-04 22:00:38.719292+00', '2027-01-11 22:00:38.719291+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/invoice/refunding', '01a2e2b7-feac-78ae-a330-3da69764064b', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge.waiting"]}', '2027-01-04 22:00:38.856388+00', '2027-01-11 22:00:38.856387+00');
INSERT INTO sagascope.inbox VALUES ('bank/invoice/refunding', '01a2e2b8-4488-7439-bddc-be2aa1c2ffb6', '8b16f6f65bab019e8efc53727fa56d7b58522e45a00bc0ba50c1028f82412618', '{"revision":6,"states":["steps.packing"]}', '2027-01-04 22:00:56.877167+00', '2027-01-11 22:00:56.877165+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/invoice/refunding', '01a2e2b8-4613-7634-98f5-d7c879f00da4', 'ca383cc51898c301796005e9204b793707c60cf01e7e6a8762e0b5c2e81a1f03', '{"revision":7,"states":["compensating.charge.waiting"]}', '2027-01-04 22:00:57.396886+00', '2027-01-11 22:00:57.396884+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/invoice/asking', '01a2e2b8-478a-7408-adac-236d8a318809', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge.waiting"]}', '2027-01-04 22:00:57.545905+00', '2027-01-11 22:00:57.545904+00');
INSERT INTO sagascope.inbox VALUES ('bank/invoice/asking', '01a2e2b8-7f1a-7425-bc11-6af3ded7ab72', '8b16f6f65bab019e8efc53727fa56d7b58522e45a00bc0ba50c1028f82412618', '{"revision":6,"states":["steps.packing"]}', '2027-01-04 22:01:11.742169+00', '2027-01-11 22:01:11.742169+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/invoice/asking', '01a2e2b8-7fcb-74dc-8bfc-d0de3ed10057', 'ca383cc51898c301796005e9204b793707c60cf01e7e6a8762e0b5c2e81a1f03', '{"revision":7,"states":["compensating.charge.waiting"]}', '2027-01-04 22:01:11.926637+00', '2027-01-11 22:01:11.926636+00');
INSERT INTO sagascope.inbox VALUES ('bank/invoice/asking', '01a2e2b8-8077-7e76-9404-4fe7efc0c25e', '14bac9394a17cc021e6aebf65cc6d7957414d5ae320f6ac6c15e1b8c80c04d1a', '{"revision":8,"states":["failed"]}', '2027-01-04 22:01:12.113988+00', '2027-01-11 22:01:12.113987+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/invoice/trusted', '01a2e2b8-8128-7080-8c17-792859edc3a2', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge.waiting"]}', '2027-01-04 22:01:12.282549+00', '2027-01-11 22:01:12.282548+00');
INSERT INTO sagascope.inbox VALUES ('bank/invoice/trusted', '01a2e2b8-81f2-71a8-b0d8-1926df6b712b', '8b16f6f65bab019e8efc53727fa56d7b58522e45a00bc0ba50c1028f82412618', '{"revision":2,"states":["steps.packing"]}', '2027-01-04 22:01:12.452367+00', '2027-01-11 22:01:12.452366+00');
INSERT INTO sagascope.inbox VALUES ('bank/invoice/trusted', '01a2e2b8-9d25-7ec5-b7d9-fc99c8e3e7a9', '8b16f6f65bab019e8efc53727fa56d7b58522e45a00bc0ba50c1028f82412618', '{"revision":7,"states":["steps.packing"]}', '2027-01-04 22:01:19.443895+00', '2027-01-11 22:01:19.443894+00');
INSERT INTO sagascope.instance VALUES ('invoice', 'packing', 'shop', 1, 6, 'active', 'running', '{steps.packing}', '{"status":"active","value":{"steps":"packing"},"context":{"results":{"charge":{}},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63"}},"run":{"number":5,"revision":6,"origin":"01a2e2b7-c949-743c-a9fb-19f1c563767c","doubtedUndos":["invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63:undo"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63":{"answer":"kept","revision":4,"hasSucceeded":true}}}', 'invoice/packing', '2027-01-04 22:00:25.32429+00', '2027-01-04 22:00:38.719459+00', NULL, DEFAULT, '2027-01-04 22:00:37.785194+00');
INSERT INTO sagascope.instance VALUES ('invoice', 'refunding', 'shop', 1, 7, 'active', 'compensating', '{compensating.charge.waiting}', '{"status":"active","value":{"compensating":{"charge":"waiting"}},"context":{"results":{"charge":{}},"compensated":[],"error":{"step":"packing","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled"},"input":{},"command_charge":{},"cancellation":{"step":"packing"},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401"}},"run":{"cancellationId":"01a2e2b8-4613-7634-98f5-d7c879f00da4","number":5,"revision":7,"origin":"01a2e2b7-feac-78ae-a330-3da69764064b","doubtedUndos":["invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401:undo"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401":{"answer":"kept","revision":4,"hasSucceeded":true}}}', 'invoice/refunding', '2027-01-04 22:00:38.856563+00', '2027-01-04 22:00:57.396971+00', NULL, DEFAULT, '2027-01-04 22:00:55.686446+00');
INSERT INTO sagascope.instance VALUES ('invoice', 'asking', 'shop', 1, 8, 'cancelled', 'cancelled', '{failed}', '{"status":"done","value":"failed","context":{"results":{"charge":{}},"compensated":["charge"],"error":{"step":"packing","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled"},"input":{},"command_charge":{},"cancellation":{"step":"packing"},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b"}},"run":{"cancellationId":"01a2e2b8-7fcb-74dc-8bfc-d0de3ed10057","number":5,"revision":8,"origin":"01a2e2b8-478a-7408-adac-236d8a318809","doubtedUndos":["invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b:undo"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b":{"answer":"kept","revision":4,"hasSucceeded":true}}}', 'invoice/asking', '2027-01-04 22:00:57.546139+00', '2027-01-04 22:01:12.121138+00', '2027-01-04 22:01:12.121138+00', DEFAULT, '2027-01-04 22:01:10.955623+00');
INSERT INTO sagascope.instance VALUES ('invoice', 'trusted', 'shop', 1, 7, 'active', 'running', '{steps.packing}', '{"status":"active","value":{"steps":"packing"},"context":{"results":{"charge":{}},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":6,"requestId":"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f"}},"run":{"number":6,"revision":7,"origin":"01a2e2b8-8128-7080-8c17-792859edc3a2","reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f":{"answer":"kept","revision":5,"hasSucceeded":true}}}', 'invoice/trusted', '2027-01-04 22:01:12.282802+00', '2027-01-04 22:01:19.444056+00', NULL, DEFAULT, '2027-01-04 22:01:18.747297+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 59, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839444+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 60, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839461+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 61, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839462+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 62, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839463+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 63, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839464+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 0, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839465+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 1, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839466+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 2, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839467+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 3, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839468+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 4, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839468+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 5, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839469+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 57, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.83947+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 58, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839471+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 8, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839477+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 9, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839478+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 10, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839479+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 11, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839479+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 12, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.83948+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 13, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839481+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 14, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839482+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 15, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839488+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 16, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839489+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 17, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.83949+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 18, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839491+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 19, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839492+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 20, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839493+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 21, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839493+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 22, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839494+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 23, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839495+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 24, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839496+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 25, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839497+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 26, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839497+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 27, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839498+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 28, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839499+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 29, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.8395+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 30, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.8395+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 31, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839501+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 32, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839509+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 33, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839519+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 34, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839522+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 35, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839525+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 36, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839527+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 37, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839529+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 38, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839531+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 39, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839533+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 40, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839535+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 41, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839538+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 42, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.83954+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 43, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839542+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 44, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839543+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 45, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839545+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 46, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839547+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 47, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839549+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 48, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839551+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 49, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839553+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 50, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839555+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 51, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839557+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 52, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839559+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 53, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839561+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 54, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839563+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 55, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839565+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 56, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839567+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 6, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839572+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 7, 'vm:32724:239ee121', 1, '2027-01-04 22:01:28.839573+00');
INSERT INTO sagascope.letter_tally VALUES ('shop', '97aa109e5bb4baacde455adfec6053e0.310fc1ce', 'invoice', 'unknown_outcome', 'bank.charge', 'effect', 'resolved', '2027-01-04 22:00:00+00', 3, 0, '');
INSERT INTO sagascope.letter_tally VALUES ('shop', 'baa4f357dc7897736af267a6066a88c2.ca5ef34c', 'invoice', 'dead_letter_state', 'after.946080000000', 'state', 'resolved', '2027-01-04 22:00:00+00', 3, 0, '');
INSERT INTO sagascope.letter_tally_change OVERRIDING SYSTEM VALUE VALUES (19, 'shop', '97aa109e5bb4baacde455adfec6053e0.310fc1ce', 'invoice', 'unknown_outcome', 'bank.charge', 'effect', 'resolved', '2027-01-04 22:00:00+00', -1, 0, '');
INSERT INTO sagascope.letter_tally_change OVERRIDING SYSTEM VALUE VALUES (20, 'shop', 'a4154ff97afc4d6a3811aa1e638694bf.24d74769', 'invoice', 'unknown_outcome', 'bank.charge', 'effect', 'open', '2027-01-04 22:00:00+00', 1, 1, '');
INSERT INTO sagascope.letter_tally_change OVERRIDING SYSTEM VALUE VALUES (21, 'shop', 'baa4f357dc7897736af267a6066a88c2.ca5ef34c', 'invoice', 'dead_letter_state', 'after.946080000000', 'state', 'open', '2027-01-04 22:00:00+00', 1, 0, '');
INSERT INTO sagascope.letter_tally_change OVERRIDING SYSTEM VALUE VALUES (22, 'shop', 'baa4f357dc7897736af267a6066a88c2.ca5ef34c', 'invoice', 'dead_letter_state', 'after.946080000000', 'state', 'open', '2027-01-04 22:00:00+00', -1, 0, '');
INSERT INTO sagascope.letter_tally_change OVERRIDING SYSTEM VALUE VALUES (23, 'shop', 'baa4f357dc7897736af267a6066a88c2.ca5ef34c', 'invoice', 'dead_letter_state', 'after.946080000000', 'state', 'resolved', '2027-01-04 22:00:00+00', 1, 0, '');
INSERT INTO sagascope.machine VALUES ('invoice', 'shop', 1, '2027-01-04 22:00:24.694403+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.invoice.sagascope.start"}}]', 'null');
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (1, 'shop', 'invoice', '0.0.0', 'sha256:c6b0ead8463f157d0a8330b3baa41e1c9983530c8ba371cfa4a45542f754822d', '1f1269dde7233fffbb0ffb2556940c652dc7a1b1d603dfaeed82a06575c0bba6', '{"id":"invoice","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","meta":{"defer":["PACKED"]},"states":{"steps":{"initial":"charge","states":{"charge":{"initial":"sending","meta":{"sagaRequest":{"service":"bank","command":"bank.charge","success":"bank.charged","failure":"bank.declined"}},"states":{"sending":{"always":[{"target":["waiting"],"actions":[{"type":"command_charge"}],"meta":{"publish":{"type":"bank.charge","dataFrom":"command_charge"}}}]},"waiting":{"on":{"bank.charged":[{"target":["#invoice.steps.packing"],"actions":[{"type":"sagaReceive","params":{"step":"charge"}}],"meta":{"publish":{"type":"invoice.charge.completed"}}}],"bank.declined":[{"target":["#invoice.compensating.charge"],"actions":[{"type":"sagaFailRequest","params":{"step":"charge","reason":"rejected","service":"bank","command":"bank.charge"}}],"meta":{"publish":{"type":"invoice.charge.failed"}}}]},"after":{"946080000000":[{"target":["#invoice.compensating.charge"],"actions":[{"type":"sagaFailRequest","params":{"step":"charge","reason":"timeout","service":"bank","command":"bank.charge"}}],"meta":{"publish":{"type":"invoice.charge.failed"}}}]}}}},"packing":{"on":{"PACKED":[{"target":["#invoice.steps.ship"],"actions":[{"type":"sagaReceive","params":{"step":"packing"}}],"meta":{"publish":{"type":"invoice.packing.completed"}}}]},"after":{"946080000000":[{"target":["#invoice.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"packing","reason":"timeout"}}],"meta":{"publish":{"type":"invoice.packing.failed"}}}]}},"ship":{"invoke":[{"id":"ship","src":"ship","onDone":[{"target":["#invoice.completed"],"actions":[{"type":"sagaRecord","params":{"step":"ship"}}],"meta":{"publish":{"type":"invoice.ship.completed"}}}],"onError":[{"target":["#invoice.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"ship","reason":"error"}}],"meta":{"publish":{"type":"invoice.ship.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}}}},"compensating":{"initial":"charge","states":{"charge":{"initial":"sending","meta":{"sagaRequest":{"service":"bank","command":"bank.refund","success":"bank.refunded"},"compensateOnFailure":true},"states":{"sending":{"always":[{"target":["waiting"],"actions":[{"type":"compensation_charge"}],"meta":{"publish":{"type":"bank.refund","dataFrom":"compensation_charge"}}}]},"waiting":{"on":{"bank.refunded":[{"target":["#invoice.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}}],"meta":{"publish":{"type":"invoice.charge.compensated"}}}]},"after":{"946080000000":[{"target":["#invoice.compensationFailed"],"actions":[{"type":"sagaFailRequest","params":{"step":"charge","reason":"compensation","service":"bank","command":"bank.refund"}}]}]}}}}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":[]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":[]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":[]}}}}', '{}', '2027-01-04 22:00:24.686906+00', NULL, NULL, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e2b7-d940-7b9c-aa7d-f59aeca8d6ba', 'shop', 'skip', '{"machineId":"invoice","subject":"packing"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 22:00:29.262762+00', 'vm:32724:239ee121', NULL, '2027-01-04 22:00:29.397114+00', '{"kind":"skip","machineId":"invoice","dryRun":false,"at":"2027-01-04T22:00:29.348Z","outcome":"processed","refusals":[],"warnings":["whatever ''undo charge'' has failed to undo stays in effect","bank has not replied to ''bank.refund'', which may still be delivered and would then override this answer: first check that it is in no queue"],"checks":[{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"},{"code":"service_call","name":"Service call","ok":false,"detail":"whatever ''undo charge'' has failed to undo stays in effect"},{"code":"answer","name":"Answer","ok":true,"detail":"this records that step ''charge'' took effect and stays, so a restart repeats its key"},{"code":"original_call","name":"Original call","ok":true,"detail":"the answer is for ''invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63''"},{"code":"open_request","name":"Open request","ok":false,"detail":"bank has not replied to ''bank.refund'', which may still be delivered and would then override this answer: first check that it is in no queue"}],"subject":"packing","transitions":[{"id":"compensating.charge.waiting|bank.refunded|0","event":"bank.refunded","from":"compensating.charge.waiting","to":["failed"],"actions":["sagaCompensated"]}],"effects":[],"publications":[{"type":"xsm.invoice.transition.failed","data":{"results":{},"compensated":["charge"],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{}}}],"timers":[],"contextChanges":[{"path":"compensated[0]","kind":"added","after":"charge"},{"path":"error.reason","kind":"changed","before":"compensation","after":"timeout"},{"path":"error.message","kind":"changed","before":"bank did not reply to ''bank.refund'' in time","after":"bank did not reply to ''bank.charge'' in time"}],"branches":[],"moved":[],"ended":{"calls":[{"src":"bank.refund","ref":"compensate_charge"}],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":["01a2e2b7-cb85-7896-ba6d-c4994ef4d6e4"],"machineVersion":"0.0.0","before":{"revision":3,"states":["compensationFailed"]},"after":{"states":["failed"],"status":"done"}}', '{"call":"compensate_charge","answer":"kept"}', 24, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e2b7-e923-7438-b580-d8a7290762f4', 'shop', 'resolve', '{"letterId":"01a2e2b7-cd0f-72d7-ab8f-23784bb8163f"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 22:00:33.326061+00', 'vm:32724:239ee121', NULL, '2027-01-04 22:00:33.450652+00', '{"letterId":"01a2e2b7-cd0f-72d7-ab8f-23784bb8163f","dryRun":false,"at":"2027-01-04T22:00:33.434Z","outcome":"processed","refusals":[],"warnings":["this closes a late report: step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since"],"checks":[{"code":"evidence","name":"Evidence","ok":false,"detail":"this closes a late report: step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since"},{"code":"answer","name":"Answer","ok":true,"detail":"this records that step ''charge'' took effect and stays, so a restart repeats its key"},{"code":"original_call","name":"Original call","ok":true,"detail":"the answer is for ''invoice:charge:f3f5003c-0c57-8932-81cf-c163c2f3fe63''"}],"subject":"packing","transitions":[],"effects":[],"publications":[],"timers":[],"contextChanges":[],"branches":[]}', '{"answer":"kept"}', 24, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e2b7-fa29-7293-b573-d7591335dd7f', 'shop', 'restart', '{"machineId":"invoice","subject":"packing"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 22:00:37.679208+00', 'vm:32724:239ee121', NULL, '2027-01-04 22:00:37.780007+00', '{"kind":"restart","machineId":"invoice","dryRun":false,"at":"2027-01-04T22:00:37.747Z","outcome":"processed","refusals":[],"warnings":["step ''charge'' took effect, and an operator kept it: it keeps its key, which its provider applies once while it remembers it","the events and onFailure actions of the failed run are not undone: consumers also receive those of the new run"],"checks":[{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"},{"code":"compensation","name":"Compensation","ok":true,"detail":"the failed run compensated no step"},{"code":"not_compensated","name":"Not compensated","ok":false,"detail":"step ''charge'' took effect, and an operator kept it: it keeps its key, which its provider applies once while it remembers it"},{"code":"published_events","name":"Published events","ok":false,"detail":"the events and onFailure actions of the failed run are not undone: consumers also receive those of the new run"}],"subject":"packing","transitions":[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}],"effects":[],"publications":[{"type":"bank.charge","data":{}}],"timers":[{"label":"after.946080000000","delayMs":946080000000}],"contextChanges":[{"path":"compensated[0]","kind":"removed","before":"charge"},{"path":"error","kind":"changed","before":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"after":null},{"path":"compensation_charge","kind":"removed","before":{}}],"branches":[],"moved":[],"ended":{"calls":[],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":[],"machineVersion":"0.0.0","before":{"revision":4,"states":["failed"]},"after":{"states":["steps.charge.waiting"],"status":"active"},"failedStep":"charge"}', '{}', 24, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e2b8-1101-7321-ba45-7e7388b777e0', 'shop', 'skip', '{"machineId":"invoice","subject":"refunding"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 22:00:43.526702+00', 'vm:32724:239ee121', NULL, '2027-01-04 22:00:43.56519+00', '{"kind":"skip","machineId":"invoice","dryRun":false,"at":"2027-01-04T22:00:43.560Z","outcome":"processed","refusals":[],"warnings":["whatever ''undo charge'' has failed to undo stays in effect","bank has not replied to ''bank.refund'', which may still be delivered and would then override this answer: first check that it is in no queue"],"checks":[{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"},{"code":"service_call","name":"Service call","ok":false,"detail":"whatever ''undo charge'' has failed to undo stays in effect"},{"code":"answer","name":"Answer","ok":true,"detail":"this records that step ''charge'' took effect and stays, so a restart repeats its key"},{"code":"original_call","name":"Original call","ok":true,"detail":"the answer is for ''invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401''"},{"code":"open_request","name":"Open request","ok":false,"detail":"bank has not replied to ''bank.refund'', which may still be delivered and would then override this answer: first check that it is in no queue"}],"subject":"refunding","transitions":[{"id":"compensating.charge.waiting|bank.refunded|0","event":"bank.refunded","from":"compensating.charge.waiting","to":["failed"],"actions":["sagaCompensated"]}],"effects":[],"publications":[{"type":"xsm.invoice.transition.failed","data":{"results":{},"compensated":["charge"],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{}}}],"timers":[],"contextChanges":[{"path":"compensated[0]","kind":"added","after":"charge"},{"path":"error.reason","kind":"changed","before":"compensation","after":"timeout"},{"path":"error.message","kind":"changed","before":"bank did not reply to ''bank.refund'' in time","after":"bank did not reply to ''bank.charge'' in time"}],"branches":[],"moved":[],"ended":{"calls":[{"src":"bank.refund","ref":"compensate_charge"}],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":["01a2e2b8-00d9-7da2-915b-5a90bad90bf6"],"machineVersion":"0.0.0","before":{"revision":3,"states":["compensationFailed"]},"after":{"states":["failed"],"status":"done"}}', '{"call":"compensate_charge","answer":"kept"}', 52, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e2b8-2426-706f-bec1-1ea5745894d8', 'shop', 'resolve', '{"letterId":"01a2e2b8-0177-7965-9371-1a112dcd3a00"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 22:00:48.429898+00', 'vm:32724:239ee121', NULL, '2027-01-04 22:00:48.490819+00', '{"letterId":"01a2e2b8-0177-7965-9371-1a112dcd3a00","dryRun":false,"at":"2027-01-04T22:00:48.486Z","outcome":"processed","refusals":[],"warnings":["this closes a late report: step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since"],"checks":[{"code":"evidence","name":"Evidence","ok":false,"detail":"this closes a late report: step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since"},{"code":"answer","name":"Answer","ok":true,"detail":"this records that step ''charge'' took effect and stays, so a restart repeats its key"},{"code":"original_call","name":"Original call","ok":true,"detail":"the answer is for ''invoice:charge:6a3709c4-b471-874f-83a6-9279ae256401''"}],"subject":"refunding","transitions":[],"effects":[],"publications":[],"timers":[],"contextChanges":[],"branches":[]}', '{"answer":"kept"}', 52, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e2b8-3f49-7cdb-b669-7016c85b9360', 'shop', 'restart', '{"machineId":"invoice","subject":"refunding"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 22:00:55.41286+00', 'vm:32724:239ee121', NULL, '2027-01-04 22:00:55.681096+00', '{"kind":"restart","machineId":"invoice","dryRun":false,"at":"2027-01-04T22:00:55.624Z","outcome":"processed","refusals":[],"warnings":["step ''charge'' took effect, and an operator kept it: it keeps its key, which its provider applies once while it remembers it","the events and onFailure actions of the failed run are not undone: consumers also receive those of the new run"],"checks":[{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"},{"code":"compensation","name":"Compensation","ok":true,"detail":"the failed run compensated no step"},{"code":"not_compensated","name":"Not compensated","ok":false,"detail":"step ''charge'' took effect, and an operator kept it: it keeps its key, which its provider applies once while it remembers it"},{"code":"published_events","name":"Published events","ok":false,"detail":"the events and onFailure actions of the failed run are not undone: consumers also receive those of the new run"}],"subject":"refunding","transitions":[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}],"effects":[],"publications":[{"type":"bank.charge","data":{}}],"timers":[{"label":"after.946080000000","delayMs":946080000000}],"contextChanges":[{"path":"compensated[0]","kind":"removed","before":"charge"},{"path":"error","kind":"changed","before":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"after":null},{"path":"compensation_charge","kind":"removed","before":{}}],"branches":[],"moved":[],"ended":{"calls":[],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":[],"machineVersion":"0.0.0","before":{"revision":4,"states":["failed"]},"after":{"states":["steps.charge.waiting"],"status":"active"},"failedStep":"charge"}', '{}', 52, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e2b8-5f51-70a1-9574-6479e1654d34', 'shop', 'skip', '{"machineId":"invoice","subject":"asking"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 22:01:03.584395+00', 'vm:32724:239ee121', NULL, '2027-01-04 22:01:03.668948+00', '{"kind":"skip","machineId":"invoice","dryRun":false,"at":"2027-01-04T22:01:03.650Z","outcome":"processed","refusals":[],"warnings":["whatever ''undo charge'' has failed to undo stays in effect","bank has not replied to ''bank.refund'', which may still be delivered and would then override this answer: first check that it is in no queue"],"checks":[{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"},{"code":"service_call","name":"Service call","ok":false,"detail":"whatever ''undo charge'' has failed to undo stays in effect"},{"code":"answer","name":"Answer","ok":true,"detail":"this records that step ''charge'' took effect and stays, so a restart repeats its key"},{"code":"original_call","name":"Original call","ok":true,"detail":"the answer is for ''invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b''"},{"code":"open_request","name":"Open request","ok":false,"detail":"bank has not replied to ''bank.refund'', which may still be delivered and would then override this answer: first check that it is in no queue"}],"subject":"asking","transitions":[{"id":"compensating.charge.waiting|bank.refunded|0","event":"bank.refunded","from":"compensating.charge.waiting","to":["failed"],"actions":["sagaCompensated"]}],"effects":[],"publications":[{"type":"xsm.invoice.transition.failed","data":{"results":{},"compensated":["charge"],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{}}}],"timers":[],"contextChanges":[{"path":"compensated[0]","kind":"added","after":"charge"},{"path":"error.reason","kind":"changed","before":"compensation","after":"timeout"},{"path":"error.message","kind":"changed","before":"bank did not reply to ''bank.refund'' in time","after":"bank did not reply to ''bank.charge'' in time"}],"branches":[],"moved":[],"ended":{"calls":[{"src":"bank.refund","ref":"compensate_charge"}],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":["01a2e2b8-48dc-7d84-99ef-628e737a6a50"],"machineVersion":"0.0.0","before":{"revision":3,"states":["compensationFailed"]},"after":{"states":["failed"],"status":"done"}}', '{"call":"compensate_charge","answer":"kept"}', 13, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e2b8-7124-7ed7-bf94-624242cb9d50', 'shop', 'resolve', '{"letterId":"01a2e2b8-4a52-7564-a080-f44bed12ec2e"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 22:01:08.145507+00', 'vm:32724:239ee121', NULL, '2027-01-04 22:01:08.192524+00', '{"letterId":"01a2e2b8-4a52-7564-a080-f44bed12ec2e","dryRun":false,"at":"2027-01-04T22:01:08.188Z","outcome":"processed","refusals":[],"warnings":["this closes a late report: step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since"],"checks":[{"code":"evidence","name":"Evidence","ok":false,"detail":"this closes a late report: step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since"},{"code":"answer","name":"Answer","ok":true,"detail":"this records that step ''charge'' took effect and stays, so a restart repeats its key"},{"code":"original_call","name":"Original call","ok":true,"detail":"the answer is for ''invoice:charge:3b323d04-b8c0-8601-8308-34256e576c3b''"}],"subject":"asking","transitions":[],"effects":[],"publications":[],"timers":[],"contextChanges":[],"branches":[]}', '{"answer":"kept"}', 13, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e2b8-7bec-7418-9fef-36e3d33d0d89', 'shop', 'restart', '{"machineId":"invoice","subject":"asking"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 22:01:10.900032+00', 'vm:32724:239ee121', NULL, '2027-01-04 22:01:10.954725+00', '{"kind":"restart","machineId":"invoice","dryRun":false,"at":"2027-01-04T22:01:10.939Z","outcome":"processed","refusals":[],"warnings":["step ''charge'' took effect, and an operator kept it: it keeps its key, which its provider applies once while it remembers it","the events and onFailure actions of the failed run are not undone: consumers also receive those of the new run"],"checks":[{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"},{"code":"compensation","name":"Compensation","ok":true,"detail":"the failed run compensated no step"},{"code":"not_compensated","name":"Not compensated","ok":false,"detail":"step ''charge'' took effect, and an operator kept it: it keeps its key, which its provider applies once while it remembers it"},{"code":"published_events","name":"Published events","ok":false,"detail":"the events and onFailure actions of the failed run are not undone: consumers also receive those of the new run"}],"subject":"asking","transitions":[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}],"effects":[],"publications":[{"type":"bank.charge","data":{}}],"timers":[{"label":"after.946080000000","delayMs":946080000000}],"contextChanges":[{"path":"compensated[0]","kind":"removed","before":"charge"},{"path":"error","kind":"changed","before":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"after":null},{"path":"compensation_charge","kind":"removed","before":{}}],"branches":[],"moved":[],"ended":{"calls":[],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":[],"machineVersion":"0.0.0","before":{"revision":4,"states":["failed"]},"after":{"states":["steps.charge.waiting"],"status":"active"},"failedStep":"charge"}', '{}', 13, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e2b8-8e08-7e68-b571-f4238b952610', 'shop', 'skip', '{"machineId":"invoice","subject":"trusted"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 22:01:15.531502+00', 'vm:32724:239ee121', NULL, '2027-01-04 22:01:15.590178+00', '{"kind":"skip","machineId":"invoice","dryRun":false,"at":"2027-01-04T22:01:15.586Z","outcome":"processed","refusals":[],"warnings":["whatever ''undo charge'' has failed to undo stays in effect","bank has not replied to ''bank.refund'', which may still be delivered and would then override this answer: first check that it is in no queue"],"checks":[{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"},{"code":"service_call","name":"Service call","ok":false,"detail":"whatever ''undo charge'' has failed to undo stays in effect"},{"code":"answer","name":"Answer","ok":true,"detail":"this records that step ''charge'' took effect and stays, so a restart repeats its key"},{"code":"original_call","name":"Original call","ok":true,"detail":"the answer is for ''invoice:charge:f327bb24-38bb-8746-8526-5f56c1207f7f''"},{"code":"open_request","name":"Open request","ok":false,"detail":"bank has not replied to ''bank.refund'', which may still be delivered and would then override this answer: first check that it is in no queue"}],"subject":"trusted","transitions":[{"id":"compensating.charge.waiting|bank.refunded|0","event":"bank.refunded","from":"compensating.charge.waiting","to":["failed"],"actions":["sagaCompensated"]}],"effects":[],"publications":[{"type":"xsm.invoice.transition.failed","data":{"results":{},"compensated":["charge"],"error":{"step":"packing","reason":"timeout","type":"TimeoutError","message":"step ''packing'' timed out waiting for its event"},"input":{}}}],"timers":[],"contextChanges":[{"path":"compensated[0]","kind":"added","after":"charge"},{"path":"error.step","kind":"changed","before":"charge","after":"packing"},{"path":"error.reason","kind":"changed","before":"compensation","after":"timeout"},{"path":"error.message","kind":"changed","before":"bank did not reply to ''bank.refund'' in time","after":"step ''packing'' timed out waiting for its event"}],"branches":[],"moved":[],"ended":{"calls":[{"src":"bank.refund","ref":"compensate_charge"}],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":["01a2e2b8-8385-7950-8f60-886353213781"],"machineVersion":"0.0.0","before":{"revision":4,"states":["compensationFailed"]},"after":{"states":["failed"],"status":"done"}}', '{"call":"compensate_charge","answer":"kept"}', 47, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e2b8-9a58-77b6-a218-01ce12db472a', 'shop', 'restart', '{"machineId":"invoice","subject":"trusted"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 22:01:18.696627+00', 'vm:32724:239ee121', NULL, '2027-01-04 22:01:18.746753+00', '{"kind":"restart","machineId":"invoice","dryRun":false,"at":"2027-01-04T22:01:18.736Z","outcome":"processed","refusals":[],"warnings":["step ''charge'' took effect, and an operator kept it: it keeps its key, which its provider applies once while it remembers it","the events and onFailure actions of the failed run are not undone: consumers also receive those of the new run"],"checks":[{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"},{"code":"compensation","name":"Compensation","ok":true,"detail":"the failed run compensated no step"},{"code":"not_compensated","name":"Not compensated","ok":false,"detail":"step ''charge'' took effect, and an operator kept it: it keeps its key, which its provider applies once while it remembers it"},{"code":"published_events","name":"Published events","ok":false,"detail":"the events and onFailure actions of the failed run are not undone: consumers also receive those of the new run"}],"subject":"trusted","transitions":[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}],"effects":[],"publications":[{"type":"bank.charge","data":{}}],"timers":[{"label":"after.946080000000","delayMs":946080000000}],"contextChanges":[{"path":"results.charge","kind":"removed","before":{}},{"path":"compensated[0]","kind":"removed","before":"charge"},{"path":"error","kind":"changed","before":{"step":"packing","reason":"timeout","type":"TimeoutError","message":"step ''packing'' timed out waiting for its event"},"after":null},{"path":"compensation_charge","kind":"removed","before":{}}],"branches":[],"moved":[],"ended":{"calls":[],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":[],"machineVersion":"0.0.0","before":{"revision":5,"states":["failed"]},"after":{"states":["steps.charge.waiting"],"status":"active"},"failedStep":"packing"}', '{}', 47, NULL);
INSERT INTO sagascope.pipe_sample VALUES ('2027-01-04 22:00:00+00', 'all', '', '', 0, 0, 'minute');
INSERT INTO sagascope.pipe_sample VALUES ('2027-01-04 22:00:00+00', 'all', '', '', 0, 0, 'hour');
INSERT INTO sagascope.pipe_sample VALUES ('2027-01-04 22:01:00+00', 'all', '', '', 0, 0, 'minute');
INSERT INTO sagascope.project_revision VALUES ('shop', '853fbd2d2b2b6ebfd6ac3d024c58546db574f724db501fec46844f31dcfd2457', 1, true);
INSERT INTO sagascope.redaction_rule VALUES ('shop', '', '{}', '2027-01-04 22:00:24.712064+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'invoice', '{}', '2027-01-04 22:00:24.712152+00');
INSERT INTO sagascope.revision_lease VALUES ('01a2e2b7-c6fa-7160-927e-1ea76dfbbfe5', 'shop', 1, '2027-01-04 22:01:20.416783+00');
INSERT INTO sagascope.setting VALUES ('retention.shop', '{"policy":{},"letters":{}}', '2027-01-04 22:00:24.906838+00');
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.invoice.sagascope.start', 'invoice', 'queue', 'shop', 'sagascope.start', '2027-01-04 22:00:24.706536+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.invoice.PACKED', 'invoice', 'queue', 'shop', 'PACKED', '2027-01-04 22:00:24.706623+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'bank.charged', 'invoice', 'queue', 'shop', 'bank.charged', '2027-01-04 22:00:24.706629+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'bank.declined', 'invoice', 'queue', 'shop', 'bank.declined', '2027-01-04 22:00:24.706632+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'bank.refunded', 'invoice', 'queue', 'shop', 'bank.refunded', '2027-01-04 22:00:24.706635+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', '*', 'shop', 'queue', 'shop', NULL, '2027-01-04 22:00:24.706638+00', NULL);
INSERT INTO sagascope.timer VALUES ('invoice', 'packing', 'xstate.after.946080000000.invoice.steps.packing', 'shop', 24, 6, 'xstate.after.946080000000.invoice.steps.packing', 'after.946080000000', 'steps.packing', '01a2e2b7-fe07-7b70-bed5-89af2e65b479', 0, '2027-01-04 22:00:38.719908+00', '2056-12-27 22:00:38.719908+00', 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.timer VALUES ('invoice', 'refunding', 'xstate.after.946080000000.invoice.compensating.charge.waiting', 'shop', 52, 7, 'xstate.after.946080000000.invoice.compensating.charge.waiting', 'after.946080000000', 'compensating.charge.waiting', '01a2e2b8-4613-7634-98f5-d7c879f00da4', 0, '2027-01-04 22:00:57.397467+00', '2056-12-27 22:00:57.397466+00', 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.timer VALUES ('invoice', 'trusted', 'xstate.after.946080000000.invoice.steps.packing', 'shop', 47, 7, 'xstate.after.946080000000.invoice.steps.packing', 'after.946080000000', 'steps.packing', '01a2e2b8-9d25-7ec5-b7d9-fc99c8e3e7a9', 0, '2027-01-04 22:01:19.445266+00', '2056-12-27 22:01:19.445266+00', 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.topic VALUES ('shop.commands', 'shop', '2027-01-04 22:00:24.702464+00', NULL);
INSERT INTO sagascope.topic VALUES ('events', 'shop', '2027-01-04 22:00:24.7026+00', NULL);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-04 22:00:00+00', 'shop', 'invoice', 3, 0, 2, 3, 0, 0, 16, 19, 9, 0, 6, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-04 22:00:00+00', 'shop', 'invoice', 4, 0, 4, 4, 1, 0, 28, 33, 15, 0, 8, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-04 22:01:00+00', 'shop', 'invoice', 1, 0, 2, 1, 1, 0, 12, 14, 6, 0, 2, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'invoice', 4, 0, 4, 4, 1, 0, 28, 33, 15, 0, 8, 0, 0, 0);
INSERT INTO sagascope.worker VALUES ('vm:32724:239ee121', 'shop', 'vm', 32724, '0.9.0', '[{"machineId":"invoice","version":"0.0.0"}]', 464, '2027-01-04 22:00:25.094395+00', '2027-01-04 22:00:25.034804+00', '2027-01-04 22:01:18.836143+00', NULL, NULL, '2027-01-04 22:01:18.836143+00', '{}', NULL, NULL, '[{"keyId":"k1","fingerprint":"2c3767eca986"}]', NULL, '0.9.0', NULL);
SELECT pg_catalog.setval('sagascope.alert_notice_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.asyncapi_document_id_seq', 2, true);
SELECT pg_catalog.setval('sagascope.call_permit_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.delivery_id_seq', 15, true);
SELECT pg_catalog.setval('sagascope.effect_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.event_seq', 48, true);
SELECT pg_catalog.setval('sagascope.feed_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.feed_stream_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.instance_field_change_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_selection_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_tally_change_no_seq', 23, true);
SELECT pg_catalog.setval('sagascope.machine_version_id_seq', 1, true);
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
ALTER TABLE ONLY sagascope.event_p20270110
    ADD CONSTRAINT event_p20270110_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270111
    ADD CONSTRAINT event_p20270111_pkey PRIMARY KEY (seq, recorded_at);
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
ALTER TABLE ONLY sagascope.history_p20270110
    ADD CONSTRAINT history_p20270110_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270111
    ADD CONSTRAINT history_p20270111_pkey PRIMARY KEY (machine_id, subject, revision, at);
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
CREATE INDEX event_p20270110_causation_id_idx ON sagascope.event_p20270110 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270110_correlation_id_seq_idx ON sagascope.event_p20270110 USING btree (correlation_id, seq);
CREATE INDEX event_p20270110_id_idx ON sagascope.event_p20270110 USING btree (id);
CREATE INDEX event_p20270110_subject_seq_idx ON sagascope.event_p20270110 USING btree (subject, seq);
CREATE INDEX event_p20270111_causation_id_idx ON sagascope.event_p20270111 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270111_correlation_id_seq_idx ON sagascope.event_p20270111 USING btree (correlation_id, seq);
CREATE INDEX event_p20270111_id_idx ON sagascope.event_p20270111 USING btree (id);
CREATE INDEX event_p20270111_subject_seq_idx ON sagascope.event_p20270111 USING btree (subject, seq);
CREATE INDEX feed_stream_idx ON sagascope.feed USING btree (stream_id);
CREATE INDEX history_cause_idx ON ONLY sagascope.history USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_default_cause_id_idx ON sagascope.history_default USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270104_cause_id_idx ON sagascope.history_p20270104 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270105_cause_id_idx ON sagascope.history_p20270105 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270106_cause_id_idx ON sagascope.history_p20270106 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270107_cause_id_idx ON sagascope.history_p20270107 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270108_cause_id_idx ON sagascope.history_p20270108 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270109_cause_id_idx ON sagascope.history_p20270109 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270110_cause_id_idx ON sagascope.history_p20270110 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270111_cause_id_idx ON sagascope.history_p20270111 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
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
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270110_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270110_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270110_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270110_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270110_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270111_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270111_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270111_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270111_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270111_subject_seq_idx;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_default_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_default_pkey;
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
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270110_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270110_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270111_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270111_pkey;
CREATE TRIGGER alert_incident_kept BEFORE UPDATE OF silent_since, recovered_at ON sagascope.alert FOR EACH ROW WHEN ((old.signal = 'incident'::text)) EXECUTE FUNCTION sagascope.keep_incident_alert();
CREATE TRIGGER alert_notice_misread BEFORE UPDATE OF attempts ON sagascope.alert_notice FOR EACH ROW WHEN (((new.attempts > old.attempts) AND (NOT (new.claimed_at IS DISTINCT FROM old.claimed_at)))) EXECUTE FUNCTION sagascope.skip_misread_notice();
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
CREATE TRIGGER operator_command_readable BEFORE UPDATE OF result ON sagascope.operator_command FOR EACH ROW WHEN (((strpos((new.result)::text, (chr(92) || 'u'::text)) > 0) OR (strpos((new.parameters)::text, (chr(92) || 'u'::text)) > 0))) EXECUTE FUNCTION sagascope.make_command_readable();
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
