-- A database in format 8, written by the built commit 8bb8be8f running project.ts with SHOP_RELEASE set. Do not edit or regenerate it.
-- The keys of three calls are followed: the charges of 'overdue' and 'unknown' passed their deadline, and an operator skipped the refund
-- of 'repaid'. 'overdue' was answered no-effect, and 'unknown' was selected for that answer. It and the failing lookups of 'blind' each have
-- an open alert, which the channel 'pager' accepted and 'chat' answered with 503. The worker was killed while the calls of 'running' and
-- 'undoing' filled its two slots, so those of 'deferred' and 'large' are deferred. public.mail_outbox is an application's outbox table.
-- books.txt lists the calls that had been accepted, and notifications.jsonl the requests that the channels had received.
-- Dumped with `pg_dump --no-owner --no-privileges --inserts`, without the rows of asyncapi_document, which format 1 covers.
-- Comments, psql's commands, the folders in stack traces and `SET COMPRESSION lz4`, which the embedded server lacks, were removed.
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
CREATE TABLE public.mail_outbox (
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
    CONSTRAINT mail_outbox_check CHECK (((token IS NULL) = (owner IS NULL))),
    CONSTRAINT mail_outbox_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'delivered'::text, 'dead'::text])))
);
ALTER TABLE public.mail_outbox ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.mail_outbox_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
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
INSERT INTO public.mail_outbox VALUES (1, 'mail', NULL, '\x72656a65637465642d6d61696c', '{"content-type": "text/plain; charset=utf-8", "correlation_id": "01a2decb-312f-78fb-90b0-c676d3ec4e1f", "sagascope-message-id": "rejected-mail"}', 'dead', '2027-01-04 03:44:08.103346+00', NULL, NULL, 1, 1, NULL, 'MessageRejectedError: message: no such mailbox', '2027-01-04 03:43:08.081975+00', NULL, NULL);
INSERT INTO public.mail_outbox VALUES (2, 'mail', NULL, '\x70656e64696e672d6d61696c', '{"content-type": "text/plain; charset=utf-8", "correlation_id": "01a2decb-316a-7a0f-8095-9c92652f173f", "sagascope-message-id": "pending-mail"}', 'pending', '2027-01-04 03:43:08.141957+00', NULL, NULL, 0, 0, NULL, NULL, '2027-01-04 03:43:08.141957+00', NULL, NULL);
INSERT INTO sagascope._prisma_migrations VALUES ('5ce5f32c-3cf8-4d63-b549-d238bf14786c', 'e0f0745d7a57457557d490549110e94739b0c76ed552b1f82a62a6c4f6cb0ec0', '2027-01-04 03:42:52.057256+00', '20261129220000_first_tables', NULL, NULL, '2027-01-04 03:42:51.717746+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('de60e0ff-53cb-4eeb-bdbb-43c3c743317c', '5ecd1c1c7ea54e25dd1d88d479dd91af7f8c8abebfba2ccf77a0ff9973d92705', '2027-01-04 03:42:52.083077+00', '20261130000000_checked_changes', NULL, NULL, '2027-01-04 03:42:52.06975+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6d3c8225-3f14-42e5-9f67-444dd4cd3aca', '0cd8d7cfd7f2a1b29a8c83777b3bd9adb621f70fd144445b426b9152afe4bdec', '2027-01-04 03:42:52.098229+00', '20261130010000_operator_actions', NULL, NULL, '2027-01-04 03:42:52.088414+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f76498fa-285e-4fe9-970b-23fd1e5b88ba', 'bc302d181ef99b2b1b8d72105646b6de977a631574df218670fd2ae30dd8f016', '2027-01-04 03:42:52.126025+00', '20261130020000_feeds', NULL, NULL, '2027-01-04 03:42:52.103307+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d8e5dd3b-66c6-49a4-adcf-9540bfe4bc2e', '3c3978b54427f1ebb92e1e81a0052b5e18ca8c372bc0cc9fccc013176842397c', '2027-01-04 03:42:52.14576+00', '20261130030000_observers', NULL, NULL, '2027-01-04 03:42:52.131509+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a2406611-3e8f-449b-bfd3-3d580bb08509', '7388c322cd6c5afca04362f5a1ebca5e19c63b8131e1724de22e2193068216d1', '2027-01-04 03:42:52.158918+00', '20261201000000_lost_sessions', NULL, NULL, '2027-01-04 03:42:52.150782+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f1ec4e18-fdc4-4e2e-90a0-643a882e136d', 'ce0973de962f9cb85dc61a0612aa615023e2af8132fe58fa3574d7e8c24ed403', '2027-01-04 03:42:52.18137+00', '20261201100000_outbox_table', NULL, NULL, '2027-01-04 03:42:52.163965+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4a3c781e-18c1-483b-8675-a80f42ee3489', '996a7f49e3292697e9110fe4c99b3bc2daddc7ee7930256712d00b1d66bda9f3', '2027-01-04 03:42:52.19857+00', '20261201110000_scheduled_events', NULL, NULL, '2027-01-04 03:42:52.186563+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2f5a0da6-087d-43d5-bd1c-f0a28a129f31', '596af120af7eb087bc848d7bae10bf73525a794a09e067ea94c4726cbbbc38ba', '2027-01-04 03:42:52.216177+00', '20261201110100_retention', NULL, NULL, '2027-01-04 03:42:52.203733+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9a710419-9781-4b85-a934-0a863092da89', 'd12b13aec0bde91581e368f236612108667b765b645bc31435a2755eec09fe8a', '2027-01-04 03:42:52.229911+00', '20261201110200_feed_suspects', NULL, NULL, '2027-01-04 03:42:52.221201+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0269c34f-deb0-4b0b-85d6-546ab0e0cdd5', '212339b615ceee1b7abd68afc02ef072883fe068589d468d82fa80149c011b43', '2027-01-04 03:42:52.273027+00', '20261201120000_replay_jobs', NULL, NULL, '2027-01-04 03:42:52.234984+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('bbfa1757-0be2-4904-a17f-7fa849b2aa80', 'c6c34693941581edaf4214f0a67f7fc26c9e07bdc389ae0586530913bd8639f9', '2027-01-04 03:42:52.292949+00', '20261201120100_letter_care', NULL, NULL, '2027-01-04 03:42:52.278879+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('da220eac-17e4-463c-9b88-2495c5f12318', '87a88434dc61af98bbf30ec3cba36a9824ad25c678b43c9a0eee40f4ab2898eb', '2027-01-04 03:42:52.312099+00', '20261201130000_asyncapi_documents', NULL, NULL, '2027-01-04 03:42:52.298156+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e2b5815e-90ec-4bb7-8ed5-06383ed97622', '4bebcabbc17fad1eda8866815bb540695e90dbea8d967fa3d112663f12feed4c', '2027-01-04 03:42:52.335113+00', '20261202000000_instance_lists', NULL, NULL, '2027-01-04 03:42:52.317202+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ed77ca4d-4ea9-41c8-b3c0-143e3f10175e', 'fa679ad0e81369999439933f6b421bebe32dc166b31cad335ebb98eaaa93557d', '2027-01-04 03:42:52.36632+00', '20261202030000_letter_tallies', NULL, NULL, '2027-01-04 03:42:52.344109+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('36c45c67-658a-42ad-aedc-5a620fe8454d', 'd9a6ae39fb0f09b42e438dcd37ec54aced3bb7c6e1e35215b6d56118b69558e6', '2027-01-04 03:42:52.395136+00', '20261202030100_bulk_work', NULL, NULL, '2027-01-04 03:42:52.383307+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6ae2f15d-1eaa-4407-a68b-e1301622ada0', '51b45c581426f9c408be4ce325fa1d044b366093ccf9eaee1c845eba954ed0d6', '2027-01-04 03:42:52.413721+00', '20261202040000_work_counts', NULL, NULL, '2027-01-04 03:42:52.400099+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('662ae840-09a9-40f5-afc4-30113dca2a04', '45220481b6ff2dd455db24f7b218f317a9b8850f79450f508e1449f0b0c291ba', '2027-01-04 03:42:52.447758+00', '20261202040100_alerts', NULL, NULL, '2027-01-04 03:42:52.419332+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f2172e94-3038-4ba6-84e3-cb48c385ad36', '5e5c1c44e469097f9f0bc385bbff2bed48a1a0e99c02ac0c84b4f176ed67adb2', '2027-01-04 03:42:52.470735+00', '20261202050000_access', NULL, NULL, '2027-01-04 03:42:52.453566+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('13080316-8239-4535-ac13-c782a357d611', '8a532d002ea2956f530fa7a7a71a44f60b3af4ea20e62f84dd592b0d2cfb685e', '2027-01-04 03:42:52.486453+00', '20261202070000_outbox_vacuum', NULL, NULL, '2027-01-04 03:42:52.478097+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('945946a4-4655-4b99-865f-5009f17027ef', 'df2bb7164f43e9c368009aa6b60698699a344b69d63e55e6d192adec6f96a7ca', '2027-01-04 03:42:52.501873+00', '20261202080000_pipe_samples', NULL, NULL, '2027-01-04 03:42:52.491393+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b3162b0e-ea7e-4956-b6f6-dc16cbc03bb2', 'aece57ba37422e64a2de33cf07fe8a3828b7848d869e770ec94aeb6d62e4a81f', '2027-01-04 03:42:52.51666+00', '20261202081500_letters_by_project', NULL, NULL, '2027-01-04 03:42:52.506622+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2dcc7688-396f-475d-8ec6-c2b05a2118dd', '50fc821c393698e5ebf7ee310e75fa2eeebd8e7e5d0f90e40153a7aca0a349de', '2027-01-04 03:42:52.530841+00', '20261202081600_deliveries_by_event', NULL, NULL, '2027-01-04 03:42:52.521975+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('45d53ad0-c0db-48d9-83d3-9da1e2dfdf28', 'af0642d75fd503cfa24b7d6ea293da48da5bee736f2a3ad7b081259200666f3a', '2027-01-04 03:42:52.547858+00', '20261202082000_pipe_hours', NULL, NULL, '2027-01-04 03:42:52.535564+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('15828ff8-316d-4195-af9f-631bd5fb0189', 'ed72b9e115d3352906d367dbfc8beb2134b8315a9237afdb9292893fe9eecf10', '2027-01-04 03:42:52.569376+00', '20261202083000_letter_tally_topics', NULL, NULL, '2027-01-04 03:42:52.553151+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8c9675ef-41b1-413b-9c1b-cf7c288b0418', '7b4e1d46987015972fc92024db253be59f5ffc5571c3e870b750106146d4aebc', '2027-01-04 03:42:52.596135+00', '20261202090000_redaction_rules', NULL, NULL, '2027-01-04 03:42:52.581237+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('49c02edb-275c-4d64-8658-b082d67b32c5', '82ddb3f895eb47844d4a726d0d3a20701eeb6451806e619ffbea9b5dab48f8d7', '2027-01-04 03:42:52.611313+00', '20261203000000_operations_retention', NULL, NULL, '2027-01-04 03:42:52.601109+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('93f13d47-ce0b-4fda-b409-61f1957601d0', '6f151a71453c79b26c6c7571f34bfab1877f377277b902ef9b2b7c995ced3384', '2027-01-04 03:42:52.625322+00', '20261203100000_calls_alone', NULL, NULL, '2027-01-04 03:42:52.616483+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('615a9747-e115-42e7-b22a-c207aa32aa3b', 'cf0ba9c2f9169d9efcea45a01dedcc2279870ebd24e9988fa9d5a6fbce4dce20', '2027-01-04 03:42:52.640131+00', '20261203110000_outbox_timers', NULL, NULL, '2027-01-04 03:42:52.630506+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('33e4c941-bca2-4212-8fbc-dcd5cf25ef4d', '8466661bb4b2626a106805446e878a3f1bd96701d30bf0dceb132e5b61a95a47', '2027-01-04 03:42:52.653266+00', '20261203120000_time_budgets', NULL, NULL, '2027-01-04 03:42:52.645195+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1635e663-a145-438b-bd0e-a7b71d323214', '6ae63e1c519a5f23df27bd763b9ada9b4428f1d2510535c8e0821d9e5ec5d826', '2027-01-04 03:42:52.66625+00', '20261203120100_timer_traces', NULL, NULL, '2027-01-04 03:42:52.658291+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('56ce05ba-37dd-4dce-8199-3445fc2f071c', 'ef79f455062325baae4074462ad423206ed22d5a92603f2889323043a9db84c1', '2027-01-04 03:42:52.6796+00', '20261203140000_proved_addresses', NULL, NULL, '2027-01-04 03:42:52.671081+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('43fa540d-887a-41a0-8912-517b1a436250', '676eec13cc30d96968e404bb7c1ec1c845350c5bc00a5cb38f07544e4292b172', '2027-01-04 03:42:52.693433+00', '20261203150000_machine_topics', NULL, NULL, '2027-01-04 03:42:52.684504+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('92c164d9-15ac-43c8-a7cb-39831b5878bf', '053c513d9e0ecfc66c55a8a18ef32f21e2ef61992588fbd9f6ef4f14a9d78505', '2027-01-04 03:42:52.715743+00', '20261205100000_steps_in_place', NULL, NULL, '2027-01-04 03:42:52.699485+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4610ce80-65d9-4195-8dde-058f8cc98e3a', '48c9cc6fda3df47e348b07dd01b4424fcfc7398a5f47e29636305161eac5259d', '2027-01-04 03:42:52.732664+00', '20261205100100_subject_endings', NULL, NULL, '2027-01-04 03:42:52.723107+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2f55d5c4-54df-41d8-b235-fc9b20f5708f', '0e3f94be8e26561884cfe32e2a9968b1af6ed83dd10b31126ad029f871eaca5b', '2027-01-04 03:42:52.74602+00', '20261224230000_plain_claims', NULL, NULL, '2027-01-04 03:42:52.737675+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('984a7a64-416e-4e61-989b-ccb6edfbe6db', '465b7d1c4fee003d3554f487c6f726d94c94f7f8dee410faecc3e1f4cf719de7', '2027-01-04 03:42:52.759326+00', '20261225010000_selection_exclusions', NULL, NULL, '2027-01-04 03:42:52.751037+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5ea3a4bb-9fcc-49ea-b930-3f3a67967f75', '0c22e65f430577bf74c85a66a2c32edb5ba1a4f17464ddc3e42fbca334c3cd2c', '2027-01-04 03:42:52.778911+00', '20261225020000_project_revisions', NULL, NULL, '2027-01-04 03:42:52.765359+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('dca09417-a61f-48af-b083-3f08175e4e3d', 'dff941939ef7fa6ba7dd7a54f46f16940ea5d3e4cb5fe12997cb2d57ba6e262e', '2027-01-04 03:42:52.793079+00', '20261225100000_replica_identity', NULL, NULL, '2027-01-04 03:42:52.784422+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a2d72ea3-4d66-48a0-963d-2efc8863995e', '7ef3253f2258bca0a06fbad26000a2c565dd6b0a62e6ff9812bc8b268b52f791', '2027-01-04 03:42:52.809176+00', '20261225100100_deliveries_by_subject', NULL, NULL, '2027-01-04 03:42:52.798322+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('61774fb6-23fa-4185-af53-5ca5af87dd24', '5a864b6bec643049d78fb044711b97be7bad1c7df5aba6af902127d1bee0a01c', '2027-01-04 03:42:52.822303+00', '20261225100200_worker_progress', NULL, NULL, '2027-01-04 03:42:52.814162+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('55976fc7-c252-4a8c-ae60-2aef9a80c4bd', 'd0806bc5780e44cefdf445c81e38b4652dd3c6fef0a236e6e2184f3d854c2110', '2027-01-04 03:42:52.835326+00', '20261225200000_intake_letters', NULL, NULL, '2027-01-04 03:42:52.827144+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('23747dce-3931-423a-a5c9-afb8d8686778', '29bc9a923bfaccc30d4b2b547149980ce2963bc6ed29a74742130112347cd55b', '2027-01-04 03:42:52.848794+00', '20261225230000_instance_keys', NULL, NULL, '2027-01-04 03:42:52.840204+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7c3e2fcc-4614-4dc8-9441-a697d9b3d044', '376e9123f7c1bfb2b13534a84895d28017666320c2ffe86f09b5f336f8318b70', '2027-01-04 03:42:52.864526+00', '20261226000000_service_limits', NULL, NULL, '2027-01-04 03:42:52.853736+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('94e9e5cf-969c-41f4-b329-e2be2f37f0d9', '530d6e9658bd9036b396ca063c87512533bff63a4d8f00ab88b657f823501467', '2027-01-04 03:42:52.878394+00', '20261226000100_missing_versions', NULL, NULL, '2027-01-04 03:42:52.869972+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('dfa8c191-c332-4520-a52e-aae3a38e381c', '85cf9a4ece320970a6e95dd666f550790443bd05bffc0d3984594260f5729055', '2027-01-04 03:42:52.902671+00', '20261226010000_search', NULL, NULL, '2027-01-04 03:42:52.883291+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('04f8da50-6537-4b69-bb65-16a4414bb2f6', 'a5407e4f4dad4511ab3559aaf373f386bc08042fedc8bba92ada97d6515425f3', '2027-01-04 03:42:52.918217+00', '20261226010100_instance_jobs', NULL, NULL, '2027-01-04 03:42:52.908153+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d0ca2cb2-8b69-43b2-8b5e-682cf654240f', '21467fd03e80a7065ea1b13ee5d29cab6dd7a3e5fdabe95d16dedd51f3ff1eeb', '2027-01-04 03:42:52.933722+00', '20261226030000_dead_letter_sources', NULL, NULL, '2027-01-04 03:42:52.923372+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0e56551b-5887-489b-a25e-a3d2fde4fb1f', '4d62ad1206fcc97b94a475fdeaf0602cce7a5edb62218c89b8a79071e470b24c', '2027-01-04 03:42:52.9592+00', '20261226050000_history_patches', NULL, NULL, '2027-01-04 03:42:52.942093+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f04550ef-45e7-4f9d-8297-9f08ea5c42d6', '60b1bcd18af756fd19baa1ca2ec6aba01ee5f1f9ec7225a54f62dbcf231e5cb0', '2027-01-04 03:42:52.983025+00', '20261226060000_letter_source_names', NULL, NULL, '2027-01-04 03:42:52.967461+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('16139533-c200-4bc4-867a-a77679a265e6', '3d5471bc054ec9fa647cc5529679c6042fb69764416c8368b0b0ccee7c3cb413', '2027-01-04 03:42:53.007886+00', '20261226080000_scheduled_deliveries', NULL, NULL, '2027-01-04 03:42:52.99356+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0655c071-92e2-4678-9aee-ed1d94883af6', '8a59d4fdfecec71fa4a50023eda409a35824839f8367ac17bc85d10ed9511bbf', '2027-01-04 03:42:53.030116+00', '20261226090000_bulk_compensate', NULL, NULL, '2027-01-04 03:42:53.015853+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d92be30a-5278-4361-a4f4-588e3b41f8a2', '12ff773636ac20cf9e7fb93d68ca4148ecae3829281f1ded3506ace7691cc3b5', '2027-01-04 03:42:53.052063+00', '20261226095000_input_status', NULL, NULL, '2027-01-04 03:42:53.038283+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('efa71593-c1c0-4775-bf0d-059be5f3160a', 'dd5ca803e8669a10768c2b1a49d0ddcc9f0ec79172fadb4efea2df50224c1a36', '2027-01-04 03:42:53.07781+00', '20261226100000_message_keys', NULL, NULL, '2027-01-04 03:42:53.061166+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2782dd10-2ff3-4ebb-abbe-b21a0529b8e4', '4800e2a5c14b372d8a78430f752af84252e947aa70ae218617a918c5c90ea316', '2027-01-04 03:42:53.095182+00', '20261226110000_seal_key_checks', NULL, NULL, '2027-01-04 03:42:53.086084+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5329b060-9cf3-4c05-aaf1-77d71f23e7c8', '77730cbf477364ba320b76a9515e2d52e853320f8ecb1d13ad29cb07e618ad03', '2027-01-04 03:42:53.118132+00', '20261226110100_sent_replays', NULL, NULL, '2027-01-04 03:42:53.100371+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6c56d4b0-7bc7-44b7-a5fd-4bb28b0d8dd3', 'da66e295abd70314a47e4fea06f43deaccaaace14dd30a880517b81cd5eb83fc', '2027-01-04 03:42:53.145382+00', '20261226120000_erasable_audit', NULL, NULL, '2027-01-04 03:42:53.131703+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a3ba0154-1377-499e-bc51-316368985bb0', '45fa9f2fa8c6d1864fc1851d18aa42b1d746a0899fdd12336982f3d16134dd14', '2027-01-04 03:42:53.166375+00', '20261226120100_erasure', NULL, NULL, '2027-01-04 03:42:53.150903+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4687ffbf-0320-407f-8e2f-f3dd58a68348', '2e277d110f395c443d5f800f4adb84afa62cfa66d86ce003c7b78e8a38d5cb5b', '2027-01-04 03:42:53.182905+00', '20261226130000_sign_in_controls', NULL, NULL, '2027-01-04 03:42:53.171897+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a77f9b01-db31-46f7-85e5-b91af259332f', '83691668e1179233783b76075dd6f821d90e8532911698fd60ecbd3981bd3ad0', '2027-01-04 03:42:53.199705+00', '20261226140000_token_ancestry', NULL, NULL, '2027-01-04 03:42:53.188076+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c8d354ed-d23e-4516-bb26-06ca2335c742', '88f87b27fd23c6a76cb975b34fdcdd7050faa0b280e8c5a120e1ca7944f0dbfe', '2027-01-04 03:42:53.214278+00', '20261226140100_step_cause', NULL, NULL, '2027-01-04 03:42:53.204822+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('251a2830-9c0f-4ed0-801a-b8752130abf3', '77ef47a20ef262ebd1e5e85d2775176702652448505f9490c2be14a54dabf5fa', '2027-01-04 03:42:53.228162+00', '20261226140200_token_limits', NULL, NULL, '2027-01-04 03:42:53.219275+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5af3e1d6-96b1-4d48-bd03-8778584bfd34', 'd87d24ffcb77de812b1ce62ce0482d3b0c732d706f8b45c26bd5318caa1200b4', '2027-01-04 03:42:53.24608+00', '20261226150000_approval', NULL, NULL, '2027-01-04 03:42:53.233205+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('3e0bb791-9c40-48c8-9c75-dac769565e0c', '996161f593ba8f10675069b6fd68b15d9baf7e6c80cda3eeac2387f67879fb68', '2027-01-04 03:42:53.260444+00', '20261226160000_version_code', NULL, NULL, '2027-01-04 03:42:53.251241+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8313c685-6a47-486d-b3c5-7a662e5cd722', '98f8b9533573a818262390dc1412de3173018cdb9e994da7129e25521910c79d', '2027-01-04 03:42:53.274275+00', '20261226180000_saved_previews', NULL, NULL, '2027-01-04 03:42:53.265499+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5faa5da5-f0c0-48e2-b9fb-72d4c48d8df0', 'f22cb7d9d7ea1ceb4c8f6942c3e5cfdce05b68e1a3f2ecf802f14170b4896cd4', '2027-01-04 03:42:53.28891+00', '20261226210000_step_time', NULL, NULL, '2027-01-04 03:42:53.27926+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('603dafbc-60dd-4e68-bb8c-0e0dfd5dbe91', '49833ac3cf218b70b2fcac38dd1bab1166ebab739b020e338bf8635c9f94f5d9', '2027-01-04 03:42:53.30347+00', '20261226220000_item_groups', NULL, NULL, '2027-01-04 03:42:53.294574+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0eb47720-b883-4b45-9add-3455f61e542e', 'c2cce03aaa5b8b2d1db7fe1fcd188c9c7e6225f976f96ba5e4053f4cd5a6f00d', '2027-01-04 03:42:53.332692+00', '20261226230000_call_limits', NULL, NULL, '2027-01-04 03:42:53.309597+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ad67736c-6403-4893-b837-5000f96c6399', '8cc10f0f72218ee99525a98da1cdf84e19c20844c87b09ff5eb923c0565eebf5', '2027-01-04 03:42:53.35198+00', '20261227000000_recurring_schedules', NULL, NULL, '2027-01-04 03:42:53.338656+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6f4d6121-748d-48d3-ab8d-7b65432de5c3', 'dd3fc2c05866928ab289411c0a1e1806119b19cf72ecc502291c7adec995d987', '2027-01-04 03:42:53.372492+00', '20261227020100_saga_failures', NULL, NULL, '2027-01-04 03:42:53.356945+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('23ddf751-0e7b-4e7f-a19e-1334d9511a19', '5a60287b080f2bd5b6810abb5a7bc2d9191012e5748fc45a88641de2860a3353', '2027-01-04 03:42:53.389916+00', '20261227040000_machine_starts', NULL, NULL, '2027-01-04 03:42:53.378034+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6782680f-6598-4ca7-9f07-c3d5f15217c3', '71f10d3a05e0da87f886e00df6798941b397a0417c68eca4f66628df5aeb6d94', '2027-01-04 03:42:53.406329+00', '20261227050000_instance_resumed_at', NULL, NULL, '2027-01-04 03:42:53.397735+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d83b67d4-b905-4faf-b58b-4950f7d7d4f8', '08bf5fdf97a1c09183cc049e29130ecf6e05e1def2c0d03f7f5c4ec269d816a7', '2027-01-04 03:42:53.420505+00', '20261228000000_stalled_workers', NULL, NULL, '2027-01-04 03:42:53.411339+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c14a0c40-3e80-4d5d-9d05-86d6572c7912', 'bb7a14c7dbccaff578424bc6d68a3bb540cb469dde8708c02fde431de208b45c', '2027-01-04 03:42:53.436631+00', '20261228040000_retries', NULL, NULL, '2027-01-04 03:42:53.425394+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('922d9f39-5afc-41a8-a645-6adf6cee29de', '2b883805d70d97f481bc810fa164075cc2024a6da76bee8f92d3ee5fde6121cc', '2027-01-04 03:42:53.450575+00', '20261229010000_skipped_runs', NULL, NULL, '2027-01-04 03:42:53.442093+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e418b611-2f09-4f3c-8d2a-b0db52672aaa', '021aabc8e34fcc5d663a26deaf00bb245753a1f950c324a8288cf316b3efaab9', '2027-01-04 03:42:53.46917+00', '20261230000000_lz4', NULL, NULL, '2027-01-04 03:42:53.455533+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('bd6b81d2-8fb6-4ada-9ba2-ca9c55e575f0', '19cffad80812be72aa5c265c15865aa8ed40b1477152d647f46dc73e8c950a57', '2027-01-04 03:42:53.484091+00', '20261230010000_retrying_calls', NULL, NULL, '2027-01-04 03:42:53.474269+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e6b3da0d-e2cb-4c8d-8dba-09f66239bde5', '81fb8c0449c0091dbc6a7d3837b2464be7a2e63687416fd4338a2ea7fc4228a3', '2027-01-04 03:42:53.512154+00', '20261230020000_key_lookups', NULL, NULL, '2027-01-04 03:42:53.489372+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('297220b6-79d3-419b-8e65-da359b1badce', '843f0dcfa74d2d5b2c09df1df91d4dea470de86e3029dc79c7486728c80cd1cc', '2027-01-04 03:42:53.532259+00', '20261230030000_oldest_release', NULL, NULL, '2027-01-04 03:42:53.522352+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d622f0dd-99bd-408f-b288-c939e3d216c7', '9d872669f49feb3a247de17bdefc004777325cc222d066cc499f4efe770feabb', '2027-01-04 03:42:53.553414+00', '20261230040000_shares', NULL, NULL, '2027-01-04 03:42:53.537585+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b9a1ecb1-21e5-46fd-bcb0-1b6dd9810349', 'f65306735dab1b3b89a3a088c62d67d5292a087a92d19c4f15758dbaef70b6c9', '2027-01-04 03:42:53.625453+00', '20261230050000_misread_commands', NULL, NULL, '2027-01-04 03:42:53.573194+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e6c8e4b1-0598-4695-a5c9-5df05c979ccc', 'dd9e0bff0db70a7cfa125c9cafb30dda32543e03c5f683beeb4e55b963ae89f7', '2027-01-04 03:42:53.651333+00', '20261231000000_key_history', NULL, NULL, '2027-01-04 03:42:53.640935+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a712d0d3-f059-4fbc-b363-e13c73954ee9', '9e9655091ab9104b76d5c0b739d6915d1efd355996833aa464c4efd291acc8f3', '2027-01-04 03:42:53.66919+00', '20261231010000_pending_calls', NULL, NULL, '2027-01-04 03:42:53.656782+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c3d44aa5-8538-425f-a0f5-08f81eee13b2', 'c7c2a74f8982e6fc134fe205cb92efe8691a010f1443eaf82903ed9a2b68cd4c', '2027-01-04 03:42:53.695192+00', '20261231020000_result_references', NULL, NULL, '2027-01-04 03:42:53.68098+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b1dc34af-b217-436b-80ed-7dc2f82717cb', 'cab6f0211e4f87609cbfef6b827a2eeb0d3aa9a555aebc1fa3f063b9e8a37720', '2027-01-04 03:42:53.71027+00', '20270103010000_incident_alerts', NULL, NULL, '2027-01-04 03:42:53.700948+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('efbd961a-de17-4f49-80c4-a441421fbf3e', '36be10b4546e293e1237c96250900974995643747dc47d9d1861dbcbebb793ca', '2027-01-04 03:42:53.725545+00', '20270103020000_alert_delivery', NULL, NULL, '2027-01-04 03:42:53.715606+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('87b15438-35f3-4070-85dc-02916df20e1f', 'e1ce21d2c75a9d8b0f929cad33d414d295933c3c9d32a657bb835bb9436e2af2', '2027-01-04 03:42:53.742724+00', '20270103020100_selected_evidence', NULL, NULL, '2027-01-04 03:42:53.732937+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d6912014-a3d9-4169-b385-1799d2ff4ff9', 'ff2fed55faa57737889ddd49c23cfaac91254780c5f0a145ab91596e55fb88a8', '2027-01-04 03:42:53.757316+00', '20270103030000_last_lookup', NULL, NULL, '2027-01-04 03:42:53.748439+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('94fe52f6-1273-40c2-b7df-f1028991ca68', '7312e84baf328f50aa78fb5a6804040585b3344c6442e3f5405c7a18b55e6fd9', '2027-01-04 03:42:53.77182+00', '20270103040000_timer_correlation', NULL, NULL, '2027-01-04 03:42:53.762853+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('387a35cd-0cd6-4a02-ae65-dbab0194411e', '69371dab0c818acb8e901d81e6a86044f89f1bcd801cf8294844bde5ba7ac64a', '2027-01-04 03:42:53.786398+00', '20270103060000_readable_reports', NULL, NULL, '2027-01-04 03:42:53.777211+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('28b02cb5-4a30-4261-bfc0-0dc6109f5b7e', 'c1b9c55cd69a2591f668fbc2be00eeffc5ee1caa21c42b9dba77d2fd09150114', '2027-01-04 03:42:53.807295+00', '20270103060100_stored_reports', NULL, NULL, '2027-01-04 03:42:53.797608+00', 1);

INSERT INTO sagascope.alert VALUES ('01a2decb-3641-7f0d-bb64-3253323a21b0', '01a2decb-319c-7ac0-adec-e5597c4267ca', 'Incidents', 'incident', 'hasty/c3d01258-2950d907142e', 2, 'hasty › charge: 1 unknown outcome, 1 saga compensated: the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call', '2027-01-04 03:43:09.377886+00', NULL, NULL, '{"id":"c3d01258-2950d907142e","harm":"unknown-outcome","severity":"critical","saga":"hasty","parents":[],"step":"charge","isCompensation":false,"action":"Ask the provider whether each call took effect, then undo it or record the answer.","cause":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","count":1,"impact":"1 unknown outcome, 1 saga compensated","path":"/?incident=c3d01258-2950d907142e","otherCount":0,"otherPlaces":[]}', '{"harms":["unknown-outcome"],"atMs":1799034189255,"count":1,"rows":[{"id":"c3d01258-2950d907142e","harms":["unknown-outcome","compensated"],"place":"hasty › charge","isFold":false,"partIds":["shop hasty f44121a72d13f7ebbad98b9c7af0b2f5.9d299bd7 unknown_outcome effect:invoke.charge not_asked","compensated hasty cfa8d39602f4918e9131ec5f9e0d7773.2045a30e"],"firstAtMs":1799034176201,"lastAtMs":1799034176216}]}');
INSERT INTO sagascope.alert VALUES ('01a2decb-3646-71ec-a3a3-7abaf11e489d', '01a2decb-319c-7ac0-adec-e5597c4267ca', 'Incidents', 'incident', 'order/08e6845c-00ec30945cfa', 1, 'order › charge: 1 pending call: the lookup fails: access was revoked', '2027-01-04 03:43:09.383233+00', NULL, NULL, '{"id":"08e6845c-00ec30945cfa","harm":"lookups","severity":"error","saga":"order","parents":[],"step":"charge","isCompensation":false,"action":"Check the step''s lookup and its credentials. The calls continue once it finds them.","cause":"the lookup fails: access was revoked","count":1,"impact":"1 pending call","path":"/?incident=08e6845c-00ec30945cfa","otherCount":0,"otherPlaces":[]}', '{"harms":["lookups"],"atMs":1799034189255,"count":1,"rows":[{"id":"08e6845c-00ec30945cfa","harms":["lookups"],"place":"order › charge","isFold":false,"partIds":["lookups order charge"],"firstAtMs":1799034179930,"lastAtMs":1799034179930}]}');
INSERT INTO sagascope.alert_channel VALUES ('01a2decb-3171-728b-80f7-b882be3ad54b', 'pager', 'pagerduty', '{"kind":"pagerduty","url":"http://127.0.0.1:37295/pager"}', '\x01026b3167ae060cb894174b02ff78dea756cebdae294051bc67bd62cc970f7b0ddff1c1c5c05318d1872434c2315d91a1b66256f7ec0be8efa8d158073570dc5365310440a80544ee1b52e6aaad9ab21a', 'on-call', '2027-01-04 03:43:08.151906+00', '2027-01-04 03:43:08.151906+00');
INSERT INTO sagascope.alert_channel VALUES ('01a2decb-3191-7f13-98d6-932abae55924', 'chat', 'webhook', '{"kind":"webhook","url":"http://127.0.0.1:37295/chat"}', '\x01026b31b298484a77ffdbeb00bfb538886661a72cdb4ec7f4a5a110373cfc75a5a1575d6338a96be3b1126518cfad70f65b0b7b4115770b4268ebcc8e75cf66144c3546', 'on-call', '2027-01-04 03:43:08.179615+00', '2027-01-04 03:43:08.179616+00');
INSERT INTO sagascope.alert_notice OVERRIDING SYSTEM VALUE VALUES (1, '01a2decb-3191-7f13-98d6-932abae55924', 'chat', '01a2decb-3641-7f0d-bb64-3253323a21b0', 'raised', '{"kind":"raised","alertId":"01a2decb-3641-7f0d-bb64-3253323a21b0","rule":"Incidents","signal":"incident","subject":"hasty/c3d01258-2950d907142e","value":2,"summary":"hasty › charge: 1 unknown outcome, 1 saga compensated: the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","raisedAt":"2027-01-04T03:43:09.377Z","incident":{"id":"c3d01258-2950d907142e","harm":"unknown-outcome","severity":"critical","saga":"hasty","parents":[],"step":"charge","isCompensation":false,"action":"Ask the provider whether each call took effect, then undo it or record the answer.","cause":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","count":1,"impact":"1 unknown outcome, 1 saga compensated","path":"/?incident=c3d01258-2950d907142e","otherCount":0,"otherPlaces":[]}}', '2027-01-04 03:43:14.428999+00', 1, '2027-01-04 03:43:09.379633+00', NULL, NULL, '''127.0.0.1'' answered 503', 890027872821136, '2027-01-04 03:43:09.392327+00');
INSERT INTO sagascope.alert_notice OVERRIDING SYSTEM VALUE VALUES (2, '01a2decb-3171-728b-80f7-b882be3ad54b', 'pager', '01a2decb-3641-7f0d-bb64-3253323a21b0', 'raised', '{"kind":"raised","alertId":"01a2decb-3641-7f0d-bb64-3253323a21b0","rule":"Incidents","signal":"incident","subject":"hasty/c3d01258-2950d907142e","value":2,"summary":"hasty › charge: 1 unknown outcome, 1 saga compensated: the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","raisedAt":"2027-01-04T03:43:09.377Z","incident":{"id":"c3d01258-2950d907142e","harm":"unknown-outcome","severity":"critical","saga":"hasty","parents":[],"step":"charge","isCompensation":false,"action":"Ask the provider whether each call took effect, then undo it or record the answer.","cause":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","count":1,"impact":"1 unknown outcome, 1 saga compensated","path":"/?incident=c3d01258-2950d907142e","otherCount":0,"otherPlaces":[]}}', '2027-01-04 03:44:09.392424+00', 1, '2027-01-04 03:43:09.37994+00', '2027-01-04 03:43:09.432027+00', 'sent', NULL, 2149266025557626, '2027-01-04 03:43:09.392424+00');
INSERT INTO sagascope.alert_notice OVERRIDING SYSTEM VALUE VALUES (3, '01a2decb-3191-7f13-98d6-932abae55924', 'chat', '01a2decb-3646-71ec-a3a3-7abaf11e489d', 'raised', '{"kind":"raised","alertId":"01a2decb-3646-71ec-a3a3-7abaf11e489d","rule":"Incidents","signal":"incident","subject":"order/08e6845c-00ec30945cfa","value":1,"summary":"order › charge: 1 pending call: the lookup fails: access was revoked","raisedAt":"2027-01-04T03:43:09.383Z","incident":{"id":"08e6845c-00ec30945cfa","harm":"lookups","severity":"error","saga":"order","parents":[],"step":"charge","isCompensation":false,"action":"Check the step''s lookup and its credentials. The calls continue once it finds them.","cause":"the lookup fails: access was revoked","count":1,"impact":"1 pending call","path":"/?incident=08e6845c-00ec30945cfa","otherCount":0,"otherPlaces":[]}}', '2027-01-04 03:43:14.437146+00', 1, '2027-01-04 03:43:09.38428+00', NULL, NULL, '''127.0.0.1'' answered 503', 3534962069327420, '2027-01-04 03:43:09.392443+00');
INSERT INTO sagascope.alert_notice OVERRIDING SYSTEM VALUE VALUES (4, '01a2decb-3171-728b-80f7-b882be3ad54b', 'pager', '01a2decb-3646-71ec-a3a3-7abaf11e489d', 'raised', '{"kind":"raised","alertId":"01a2decb-3646-71ec-a3a3-7abaf11e489d","rule":"Incidents","signal":"incident","subject":"order/08e6845c-00ec30945cfa","value":1,"summary":"order › charge: 1 pending call: the lookup fails: access was revoked","raisedAt":"2027-01-04T03:43:09.383Z","incident":{"id":"08e6845c-00ec30945cfa","harm":"lookups","severity":"error","saga":"order","parents":[],"step":"charge","isCompensation":false,"action":"Check the step''s lookup and its credentials. The calls continue once it finds them.","cause":"the lookup fails: access was revoked","count":1,"impact":"1 pending call","path":"/?incident=08e6845c-00ec30945cfa","otherCount":0,"otherPlaces":[]}}', '2027-01-04 03:44:09.392458+00', 1, '2027-01-04 03:43:09.384328+00', '2027-01-04 03:43:09.438266+00', 'sent', NULL, 5288179317496962, '2027-01-04 03:43:09.392458+00');
INSERT INTO sagascope.alert_rule VALUES ('01a2decb-319c-7ac0-adec-e5597c4267ca', 'Incidents', 'incident', 1, NULL, '{01a2decb-3171-728b-80f7-b882be3ad54b,01a2decb-3191-7f13-98d6-932abae55924}', NULL, true, 'on-call', '2027-01-04 03:43:08.189848+00', '2027-01-04 03:43:08.189848+00');
INSERT INTO sagascope.alert_watch VALUES (true, 'vm:13545:c8f2b48a', '2027-01-04 03:43:24.256212+00', '2027-01-04 03:43:09.256213+00', 'vm:13545:c8f2b48a');


INSERT INTO sagascope.audit VALUES (1, '2027-01-04 03:42:58.070729+00', 'cli:root', 'resolve', 'dead letter 01a2decb-0294-7880-bc11-b7e06b888805', '[erasable]', 'requested', '{"commandId":"01a2decb-0a11-741b-a940-b4348f68bfd0","force":false,"$erasable":"9b4c109d7eb2bb118dd092de526612bcb1f50b02e6f46591f7f4a19ade750f6e"}', '0000000000000000000000000000000000000000000000000000000000000000', '1118ae6082ebba973663418fbd5976db7fa370afe957c31c013ee3bd03fc7f84');
INSERT INTO sagascope.audit VALUES (2, '2027-01-04 03:42:58.135569+00', 'cli:root', 'resolve', 'dead letter 01a2decb-0294-7880-bc11-b7e06b888805', '[erasable]', 'resolved', '{"commandId":"01a2decb-0a11-741b-a940-b4348f68bfd0","$erasable":"db323431369f6c7e0598dd1148cd905b088d629370cf13398132ab0dbde54b0c"}', '1118ae6082ebba973663418fbd5976db7fa370afe957c31c013ee3bd03fc7f84', '0d9ab79909dda4263af5844034d3c4b89b5dd6e1d4a8250f9bce5cf8174e362d');
INSERT INTO sagascope.audit VALUES (3, '2027-01-04 03:42:59.893773+00', 'cli:root', 'skip', 'instance order/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2decb-1129-7ede-a352-e60268de085b","$erasable":"72b699eb5b9af125aba8c6088151a25c748f65188e56832ef6521b429351ec76"}', '0d9ab79909dda4263af5844034d3c4b89b5dd6e1d4a8250f9bce5cf8174e362d', '607ffd87f1cb7c3d43252691a0665798ff7564c848772056a8925ecbff27286b');
INSERT INTO sagascope.audit VALUES (4, '2027-01-04 03:42:59.924131+00', 'cli:root', 'skip', 'instance order/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2decb-1129-7ede-a352-e60268de085b","$erasable":"2b7a0990db9bd9d711a777d7b06c082de4c31c2aac2b3b12a4bfef1612200fe8"}', '607ffd87f1cb7c3d43252691a0665798ff7564c848772056a8925ecbff27286b', 'fe02f3865c46fa5b032a13bbaebcca52c10e046d4e2e76a4302a2609991c0ca1');
INSERT INTO sagascope.audit VALUES (5, '2027-01-04 03:43:08.163001+00', 'on-call', 'alerts.channel', '[erasable]', NULL, 'created', '{"$erasable":"6d9af03a5bac1d314882d1655f878484786c8121352a470ad4b6cc77bc5d550d"}', 'fe02f3865c46fa5b032a13bbaebcca52c10e046d4e2e76a4302a2609991c0ca1', '7e21ad1e335f75fcc8adce8fba22ffcca745a8841a868e33d67b41ade2ed730e');
INSERT INTO sagascope.audit VALUES (6, '2027-01-04 03:43:08.183569+00', 'on-call', 'alerts.channel', '[erasable]', NULL, 'created', '{"$erasable":"8599588e06a99be003bf367d69d3dc876769653721d97d9773c91a172443de6d"}', '7e21ad1e335f75fcc8adce8fba22ffcca745a8841a868e33d67b41ade2ed730e', 'cd26dcc166f3eaf43498139457b018b08796ff5659a6860697188fca93a3871f');
INSERT INTO sagascope.audit VALUES (7, '2027-01-04 03:43:08.190972+00', 'on-call', 'alerts.rule', '[erasable]', NULL, 'created', '{"enabled":true,"$erasable":"5fcfad2aac54afb6339bff70e6267b981407c1c153dd22ffc515ba730804943e"}', 'cd26dcc166f3eaf43498139457b018b08796ff5659a6860697188fca93a3871f', '39c473e3ee174496be75632ad2b605f879eb867930556fe5464c29c32d817232');
INSERT INTO sagascope.audit_value VALUES (1, '68fcba732425db9ae0488f760ce63de3', 'dead letter 01a2decb-0294-7880-bc11-b7e06b888805', 'before the upgrade', '{"commandId":"01a2decb-0a11-741b-a940-b4348f68bfd0","force":false}', NULL);
INSERT INTO sagascope.audit_value VALUES (2, 'bc8a0a6ddf72b95d482ee2cea593d57b', 'dead letter 01a2decb-0294-7880-bc11-b7e06b888805', 'before the upgrade', '{"commandId":"01a2decb-0a11-741b-a940-b4348f68bfd0","subject":"overdue","envelopeId":"01a2deca-fbe4-775f-ac17-2f19c2d38fce","answer":"no-effect"}', NULL);
INSERT INTO sagascope.audit_value VALUES (3, '0bf7d307ffb7d3f890a9df6f4b4a0111', 'instance order/repaid', 'before the upgrade', '{"commandId":"01a2decb-1129-7ede-a352-e60268de085b","machineId":"order","subject":"repaid"}', NULL);
INSERT INTO sagascope.audit_value VALUES (4, '826e0d0166ce48f85d7f51c85296eb77', 'instance order/repaid', 'before the upgrade', '{"commandId":"01a2decb-1129-7ede-a352-e60268de085b","machineId":"order","subject":"repaid","revision":4,"from":["compensating.charge"],"to":["compensating.reserve"],"call":"compensate_charge","output":null,"answer":"undone"}', NULL);
INSERT INTO sagascope.audit_value VALUES (5, '52f1ad009d56fbe09060f91893a65858', 'pager', NULL, '{"kind":"pagerduty"}', NULL);
INSERT INTO sagascope.audit_value VALUES (6, '69358c5619c8912150ab78fb6f154eca', 'chat', NULL, '{"kind":"webhook"}', NULL);
INSERT INTO sagascope.audit_value VALUES (7, '753138cdf96907b9792b27b9268c031c', 'Incidents', NULL, '{"signal":"incident","threshold":1,"enabled":true,"channels":2}', NULL);

INSERT INTO sagascope.dead_letter VALUES ('01a2decb-02c0-748b-b290-36e8e0594146', 'shop', 'hasty', 'call:hasty/unknown/charge/2', 'effect', 'unknown_outcome', 'hasty', 'unknown', 2, '0.0.0', 'sha256:2db84d310508ff5eb36dbf5cc3560149a325697eea1d5ad819768052df0c2d52', 4, '{compensating.reserve}', NULL, 'invoke.charge', '01a2deca-fbed-7f80-842f-a2257510f54e', 'hasty/unknown', NULL, 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","at":"2027-01-04T03:42:56.192Z","attempt":1,"source":"charge"}]', 'f44121a72d13f7ebbad98b9c7af0b2f5.9d299bd7', 'UnknownOutcome: step ''charge'' may have taken effect and was not compensated: the provider accepted ''charge'', but had not finished it by its deadline: the lookup', NULL, '[]', '{"status":"active","value":{"compensating":"reserve"},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED"},"input":{},"attempt_charge":1,"attempt_charge_final":true},"children":{"compensate_reserve":{"src":"compensate_reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}', NULL, NULL, '2027-01-04 03:42:56.20168+00', '2027-01-04 03:42:56.20168+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2decb-0294-7880-bc11-b7e06b888805', 'shop', 'hasty', 'call:hasty/overdue/charge/2', 'effect', 'unknown_outcome', 'hasty', 'overdue', 2, '0.0.0', 'sha256:2db84d310508ff5eb36dbf5cc3560149a325697eea1d5ad819768052df0c2d52', 4, '{compensating.reserve}', NULL, 'invoke.charge', '01a2deca-fbe4-775f-ac17-2f19c2d38fce', 'hasty/overdue', NULL, 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","at":"2027-01-04T03:42:56.148Z","attempt":1,"source":"charge"}]', 'f44121a72d13f7ebbad98b9c7af0b2f5.9d299bd7', 'UnknownOutcome: step ''charge'' may have taken effect and was not compensated: the provider accepted ''charge'', but had not finished it by its deadline: the lookup', NULL, '[]', '{"status":"active","value":{"compensating":"reserve"},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED"},"input":{},"attempt_charge":1,"attempt_charge_final":true},"children":{"compensate_reserve":{"src":"compensate_reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}', NULL, NULL, '2027-01-04 03:42:56.181359+00', '2027-01-04 03:42:56.181359+00', 1, '2027-01-04 03:42:58.13432+00', 'resolved as no effect', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2decb-0294-7880-bc11-b7e06b888805', 1, '2027-01-04 03:42:56.183493+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","at":"2027-01-04T03:42:56.148Z","attempt":1,"source":"charge"}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2decb-02c0-748b-b290-36e8e0594146', 1, '2027-01-04 03:42:56.202122+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","at":"2027-01-04T03:42:56.192Z","attempt":1,"source":"charge"}]');

INSERT INTO sagascope.delivery_claim VALUES ('vm:13545:c8f2b48a', 'shop', '{12}', false, '2027-01-04 03:43:12.233193+00');
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (1, 'shop', 40, 'order', 'done', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/done/reserve/1', '01a2deca-fb42-7d28-91ac-e4bf2009185d', 0, 'done', 1, '2027-01-04 03:42:54.344386+00', NULL, 1, NULL, '2027-01-04 03:42:54.344386+00', '2027-01-04 03:42:54.344344+00', '2027-01-04 03:42:54.364066+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (2, 'shop', 40, 'order', 'done', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"hasLookup":true}', 'order/done/charge/1', '01a2deca-fb42-7d28-91ac-e4bf2009185d', 0, 'done', 1, '2027-01-04 03:42:54.37113+00', NULL, 1, NULL, '2027-01-04 03:42:54.371131+00', '2027-01-04 03:42:54.371124+00', '2027-01-04 03:42:54.376749+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (3, 'shop', 40, 'order', 'done', 3, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/done/ship/1', '01a2deca-fb42-7d28-91ac-e4bf2009185d', 0, 'done', 1, '2027-01-04 03:42:54.377483+00', NULL, 1, NULL, '2027-01-04 03:42:54.377483+00', '2027-01-04 03:42:54.377477+00', '2027-01-04 03:42:54.385767+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (4, 'shop', 53, 'order', 'blind', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/blind/reserve/1', '01a2deca-fbb9-799f-825e-0a5ab8c02798', 0, 'done', 1, '2027-01-04 03:42:54.412611+00', NULL, 1, NULL, '2027-01-04 03:42:54.412612+00', '2027-01-04 03:42:54.412605+00', '2027-01-04 03:42:54.420577+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (6, 'shop', 23, 'order', 'repaid', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/repaid/reserve/1', '01a2deca-fbc0-7dfa-baa1-72cc9bb5077d', 0, 'done', 1, '2027-01-04 03:42:54.468349+00', NULL, 1, NULL, '2027-01-04 03:42:54.46835+00', '2027-01-04 03:42:54.468311+00', '2027-01-04 03:42:54.489586+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (7, 'shop', 42, 'hasty', 'overdue', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'hasty/overdue/reserve/1', '01a2deca-fbe4-775f-ac17-2f19c2d38fce', 0, 'done', 1, '2027-01-04 03:42:54.468598+00', NULL, 1, NULL, '2027-01-04 03:42:54.468598+00', '2027-01-04 03:42:54.468596+00', '2027-01-04 03:42:54.489755+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (8, 'shop', 16, 'hasty', 'unknown', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'hasty/unknown/reserve/1', '01a2deca-fbed-7f80-842f-a2257510f54e', 0, 'done', 1, '2027-01-04 03:42:54.482756+00', NULL, 1, NULL, '2027-01-04 03:42:54.482756+00', '2027-01-04 03:42:54.482749+00', '2027-01-04 03:42:54.500799+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (9, 'shop', 23, 'order', 'repaid', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"hasLookup":true}', 'order/repaid/charge/1', '01a2deca-fbc0-7dfa-baa1-72cc9bb5077d', 0, 'done', 1, '2027-01-04 03:42:54.494391+00', NULL, 1, NULL, '2027-01-04 03:42:54.494391+00', '2027-01-04 03:42:54.494385+00', '2027-01-04 03:42:54.517574+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (12, 'shop', 23, 'order', 'repaid', 3, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/repaid/ship/1', '01a2deca-fbc0-7dfa-baa1-72cc9bb5077d', 0, 'failed', 1, '2027-01-04 03:42:54.518631+00', NULL, 1, NULL, '2027-01-04 03:42:54.518631+00', '2027-01-04 03:42:54.518626+00', '2027-01-04 03:42:54.559018+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-04T03:42:54.554Z","attempt":1,"source":"ship","stack":"at project.mjs:25:35","refused":true,"refusal":"definite"}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (11, 'shop', 16, 'hasty', 'unknown', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"hasLookup":true}', 'hasty/unknown/charge/1', '01a2deca-fbed-7f80-842f-a2257510f54e', 0, 'failed', 1, '2027-01-04 03:42:55.516683+00', NULL, 3, NULL, '2027-01-04 03:42:54.503525+00', '2027-01-04 03:42:56.083471+00', '2027-01-04 03:42:56.138678+00', NULL, '[{"name":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED","at":"2027-01-04T03:42:56.136Z","attempt":1,"source":"charge","outcomeUnknown":true,"hasLookup":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, '[{"at": "2027-01-04T03:42:54.515Z", "kind": "accepted", "after": 0}]', '2027-01-04 03:42:54.516687+00', '2027-01-04 03:42:55.516687+00', NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (10, 'shop', 42, 'hasty', 'overdue', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"hasLookup":true}', 'hasty/overdue/charge/1', '01a2deca-fbe4-775f-ac17-2f19c2d38fce', 0, 'failed', 1, '2027-01-04 03:42:55.500034+00', NULL, 3, NULL, '2027-01-04 03:42:54.494467+00', '2027-01-04 03:42:56.083005+00', '2027-01-04 03:42:56.122706+00', NULL, '[{"name":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED","at":"2027-01-04T03:42:56.118Z","attempt":1,"source":"charge","outcomeUnknown":true,"hasLookup":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, '[{"at": "2027-01-04T03:42:54.498Z", "kind": "accepted", "after": 0}]', '2027-01-04 03:42:54.500038+00', '2027-01-04 03:42:55.500038+00', NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (17, 'shop', 16, 'hasty', 'unknown', 4, 'compensate_reserve', 'invoke', 'compensate_reserve', '{"input":null,"event":{"type":"after.chargeRetryDelay"},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED"},"input":{},"attempt_charge":1,"attempt_charge_final":true},"stepIdempotencyKey":"hasty/unknown/reserve/1"}', 'hasty/unknown/compensate_reserve/1', '01a2deca-fbed-7f80-842f-a2257510f54e', 0, 'done', 1, '2027-01-04 03:42:56.20122+00', NULL, 1, NULL, '2027-01-04 03:42:56.20122+00', '2027-01-04 03:42:56.201213+00', '2027-01-04 03:42:56.21608+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (5, 'shop', 53, 'order', 'blind', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"hasLookup":true}', 'order/blind/charge/1', '01a2deca-fbb9-799f-825e-0a5ab8c02798', 0, 'pending', 0, '2027-01-04 03:43:11.580586+00', NULL, 12, NULL, '2027-01-04 03:42:54.421981+00', '2027-01-04 03:43:06.568992+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, '[{"at": "2027-01-04T03:42:54.430Z", "kind": "accepted", "after": 0}]', '2027-01-04 03:42:54.432292+00', '2056-12-27 03:42:54.432292+00', '2027-01-04 03:43:06.555599+00', NULL, '{"at": "2027-01-04T03:43:06.576Z", "error": "access was revoked", "found": "failure", "misses": {"count": 5, "since": "2027-01-04T03:42:59.930Z"}, "isFailing": true}');
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (13, 'shop', 23, 'order', 'repaid', 4, 'compensate_charge', 'invoke', 'compensate_charge', '{"input":null,"event":{"type":"error.platform.ship","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true}},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"stepIdempotencyKey":"order/repaid/charge/1","hasLookup":true}', 'order/repaid/compensate_charge/1', '01a2deca-fbc0-7dfa-baa1-72cc9bb5077d', 0, 'cancelled', 1, '2027-01-04 03:42:59.56347+00', NULL, 3, NULL, '2027-01-04 03:42:54.559863+00', '2027-01-04 03:42:59.907023+00', '2027-01-04 03:42:59.921811+00', NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, '[{"at": "2027-01-04T03:42:54.562Z", "kind": "accepted", "after": 0}]', '2027-01-04 03:42:54.563474+00', '2056-12-27 03:42:54.563474+00', NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (21, 'shop', 49, 'order', 'running', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"hasLookup":true}', 'order/running/charge/1', '01a2decb-31a1-7b2e-a5a4-c35da87ea9b4', 0, 'done', 1, '2027-01-04 03:43:08.222984+00', NULL, 1, NULL, '2027-01-04 03:43:08.222984+00', '2027-01-04 03:43:08.222979+00', '2027-01-04 03:43:08.232051+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (28, 'shop', 16, 'order', 'large', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{"lines":"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"}},"context":{"results":{},"compensated":[],"error":null,"input":{"lines":"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"},"attempt_charge":0}}', 'order/large/reserve/1', '01a2decb-321d-71d0-8ef4-3ba8f1e3da5e', 0, 'pending', 0, '2027-01-04 03:43:08.364578+00', NULL, 1, NULL, '2027-01-04 03:43:08.364578+00', NULL, NULL, NULL, '[]', NULL, NULL, NULL, 0, false, '{"input":null,"event":{"type":"xstate.init","payload":{"lines":"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"}},"context":{}}', NULL, 'large', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (15, 'shop', 16, 'hasty', 'unknown', 2, 'lookup#01a2decb-0289-737c-b34f-b5173767a040', 'action', 'charge', '{"event":{"type":"done.invoke.reserve","payload":"before"},"input":null,"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"asks":{"effectId":"11","attempts":1,"errorCount":1,"occurrences":0,"isPaused":false,"followUp":{"kind":"invoke"},"ref":"charge","revision":2}}', 'hasty/unknown/charge/1', '01a2deca-fbed-7f80-842f-a2257510f54e', 0, 'pending', 0, '2027-01-04 03:43:11.565603+00', NULL, 6, NULL, '2027-01-04 03:42:56.139538+00', '2027-01-04 03:43:06.558077+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, '[{"at": "2027-01-04T03:42:56.176Z", "kind": "accepted", "after": 0}]', '2027-01-04 03:42:56.179139+00', '2027-01-04 03:42:57.179139+00', NULL, NULL, '{"at": "2027-01-04T03:43:06.564Z", "found": "pending"}');
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (14, 'shop', 42, 'hasty', 'overdue', 2, 'lookup#01a2decb-0278-7014-8eab-247805649840', 'action', 'charge', '{"event":{"type":"done.invoke.reserve","payload":"before"},"input":null,"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"asks":{"effectId":"10","attempts":1,"errorCount":1,"occurrences":0,"isPaused":false,"followUp":{"kind":"invoke"},"ref":"charge","revision":2}}', 'hasty/overdue/charge/1', '01a2deca-fbe4-775f-ac17-2f19c2d38fce', 0, 'pending', 0, '2027-01-04 03:43:11.568937+00', NULL, 6, NULL, '2027-01-04 03:42:56.127961+00', '2027-01-04 03:43:06.558256+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, '[{"at": "2027-01-04T03:42:56.140Z", "kind": "accepted", "after": 0}]', '2027-01-04 03:42:56.141697+00', '2027-01-04 03:42:57.141697+00', NULL, NULL, '{"at": "2027-01-04T03:43:06.567Z", "found": "pending"}');
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (20, 'shop', 49, 'order', 'running', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/running/reserve/1', '01a2decb-31a1-7b2e-a5a4-c35da87ea9b4', 0, 'done', 1, '2027-01-04 03:43:08.216804+00', NULL, 1, NULL, '2027-01-04 03:43:08.216804+00', '2027-01-04 03:43:08.216797+00', '2027-01-04 03:43:08.222193+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (16, 'shop', 42, 'hasty', 'overdue', 4, 'compensate_reserve', 'invoke', 'compensate_reserve', '{"input":null,"event":{"type":"after.chargeRetryDelay"},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED"},"input":{},"attempt_charge":1,"attempt_charge_final":true},"stepIdempotencyKey":"hasty/overdue/reserve/1"}', 'hasty/overdue/compensate_reserve/1', '01a2deca-fbe4-775f-ac17-2f19c2d38fce', 0, 'done', 1, '2027-01-04 03:42:56.16894+00', NULL, 1, NULL, '2027-01-04 03:42:56.168941+00', '2027-01-04 03:42:56.168934+00', '2027-01-04 03:42:56.209766+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (19, 'shop', 23, 'order', 'repaid', 4, 'lookup#01a2decb-114e-7c4d-ab97-0a0949f61452', 'action', 'compensate_charge', '{"event":{"type":"error.platform.ship","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true}},"input":null,"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"asks":{"effectId":"13","attempts":0,"errorCount":0,"occurrences":0,"isPaused":false,"followUp":{"kind":"invoke","stepIdempotencyKey":"order/repaid/charge/1"},"ref":"compensate_charge","revision":4}}', 'order/repaid/compensate_charge/1', '01a2deca-fbc0-7dfa-baa1-72cc9bb5077d', 0, 'pending', 0, '2027-01-04 03:43:10.075511+00', NULL, 5, NULL, '2027-01-04 03:42:59.924018+00', '2027-01-04 03:43:05.056382+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, '2027-01-04 03:42:59.947797+00', NULL, '[{"at": "2027-01-04T03:42:59.961Z", "kind": "accepted", "after": 0}]', '2027-01-04 03:42:59.962841+00', '2056-12-27 03:42:59.962841+00', NULL, NULL, '{"at": "2027-01-04T03:43:05.074Z", "found": "pending"}');
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (23, 'shop', 25, 'order', 'undoing', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/undoing/reserve/1', '01a2decb-31a9-706f-a6b9-2353ade34fc2', 0, 'done', 1, '2027-01-04 03:43:08.244523+00', NULL, 1, NULL, '2027-01-04 03:43:08.244523+00', '2027-01-04 03:43:08.244513+00', '2027-01-04 03:43:08.249171+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (18, 'shop', 23, 'order', 'repaid', 5, 'compensate_reserve', 'invoke', 'compensate_reserve', '{"input":null,"event":{"type":"done.invoke.compensate_charge"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":["charge"],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"stepIdempotencyKey":"order/repaid/reserve/1","reliesOnOperator":true}', 'order/repaid/compensate_reserve/1', '01a2deca-fbc0-7dfa-baa1-72cc9bb5077d', 0, 'done', 1, '2027-01-04 03:42:59.923925+00', NULL, 2, NULL, '2027-01-04 03:42:59.923925+00', '2027-01-04 03:42:59.947639+00', '2027-01-04 03:42:59.98466+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, '2027-01-04 03:42:59.947639+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (27, 'shop', 13, 'order', 'deferred', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/deferred/reserve/1', '01a2decb-3219-71f8-869e-35e93a457166', 0, 'pending', 0, '2027-01-04 03:43:08.335461+00', NULL, 1, NULL, '2027-01-04 03:43:08.335461+00', NULL, NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (24, 'shop', 25, 'order', 'undoing', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"hasLookup":true}', 'order/undoing/charge/1', '01a2decb-31a9-706f-a6b9-2353ade34fc2', 0, 'done', 1, '2027-01-04 03:43:08.25061+00', NULL, 1, NULL, '2027-01-04 03:43:08.25061+00', '2027-01-04 03:43:08.250602+00', '2027-01-04 03:43:08.254578+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (25, 'shop', 25, 'order', 'undoing', 3, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/undoing/ship/1', '01a2decb-31a9-706f-a6b9-2353ade34fc2', 0, 'failed', 1, '2027-01-04 03:43:08.255843+00', NULL, 1, NULL, '2027-01-04 03:43:08.255843+00', '2027-01-04 03:43:08.255835+00', '2027-01-04 03:43:08.277796+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-04T03:43:08.273Z","attempt":1,"source":"ship","stack":"at project.mjs:25:35","refused":true,"refusal":"definite"}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (22, 'shop', 49, 'order', 'running', 3, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0}}', 'order/running/ship/1', '01a2decb-31a1-7b2e-a5a4-c35da87ea9b4', 0, 'pending', 1, '2027-01-04 03:43:08.236921+00', 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:24.225049+00', '2027-01-04 03:43:08.236921+00', '2027-01-04 03:43:08.236914+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (26, 'shop', 25, 'order', 'undoing', 4, 'compensate_charge', 'invoke', 'compensate_charge', '{"input":null,"event":{"type":"error.platform.ship","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true}},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"stepIdempotencyKey":"order/undoing/charge/1","hasLookup":true}', 'order/undoing/compensate_charge/1', '01a2decb-31a9-706f-a6b9-2353ade34fc2', 0, 'pending', 1, '2027-01-04 03:43:08.280671+00', 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:24.225108+00', '2027-01-04 03:43:08.280672+00', '2027-01-04 03:43:08.280665+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);



INSERT INTO sagascope.event_p20270104 VALUES (1, '2027-01-04 03:42:54.296453+00', '01a2deca-fb42-7d28-91ac-e4bf2009185d', 'sagascope/client', 'sagascope.start', 'done', '@order', 'order/done', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2deca-fb42-7d28-91ac-e4bf2009185d","type":"sagascope.start","source":"sagascope/client","subject":"done","time":"2027-01-04T03:42:54.274Z","datacontenttype":"application/json","data":{},"correlationid":"order/done"}');
INSERT INTO sagascope.event_p20270104 VALUES (2, '2027-01-04 03:42:54.370108+00', '01a2deca-fb96-7b41-a286-3bef33290f8a', 'xsm/order', 'order.reserve.completed', 'done', 'events', 'order/done', '01a2deca-fb42-7d28-91ac-e4bf2009185d', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2deca-fb96-7b41-a286-3bef33290f8a","type":"order.reserve.completed","source":"xsm/order","subject":"done","time":"2027-01-04T03:42:54.358Z","datacontenttype":"application/json","correlationid":"order/done","causationid":"01a2deca-fb42-7d28-91ac-e4bf2009185d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (3, '2027-01-04 03:42:54.3773+00', '01a2deca-fba7-7e61-b4a6-f009ac0feba8', 'xsm/order', 'order.charge.completed', 'done', 'events', 'order/done', '01a2deca-fb42-7d28-91ac-e4bf2009185d', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2deca-fba7-7e61-b4a6-f009ac0feba8","type":"order.charge.completed","source":"xsm/order","subject":"done","time":"2027-01-04T03:42:54.375Z","datacontenttype":"application/json","correlationid":"order/done","causationid":"01a2deca-fb42-7d28-91ac-e4bf2009185d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (4, '2027-01-04 03:42:54.388472+00', '01a2deca-fbaf-7888-b98a-7077888d04ba', 'xsm/order', 'order.ship.completed', 'done', 'events', 'order/done', '01a2deca-fb42-7d28-91ac-e4bf2009185d', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2deca-fbaf-7888-b98a-7077888d04ba","type":"order.ship.completed","source":"xsm/order","subject":"done","time":"2027-01-04T03:42:54.383Z","datacontenttype":"application/json","correlationid":"order/done","causationid":"01a2deca-fb42-7d28-91ac-e4bf2009185d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (5, '2027-01-04 03:42:54.38858+00', '01a2deca-fbb0-78a4-ad7b-90d847fe5878', 'xsm/order', 'xsm.order.transition.completed', 'done', 'events', 'order/done', '01a2deca-fb42-7d28-91ac-e4bf2009185d', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2deca-fbb0-78a4-ad7b-90d847fe5878","type":"xsm.order.transition.completed","source":"xsm/order","subject":"done","time":"2027-01-04T03:42:54.384Z","datacontenttype":"application/json","data":{"results":{"reserve":"before","charge":"before","ship":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"correlationid":"order/done","causationid":"01a2deca-fb42-7d28-91ac-e4bf2009185d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (6, '2027-01-04 03:42:54.397938+00', '01a2deca-fbb9-799f-825e-0a5ab8c02798', 'sagascope/client', 'sagascope.start', 'blind', '@order', 'order/blind', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2deca-fbb9-799f-825e-0a5ab8c02798","type":"sagascope.start","source":"sagascope/client","subject":"blind","time":"2027-01-04T03:42:54.393Z","datacontenttype":"application/json","data":{},"correlationid":"order/blind"}');
INSERT INTO sagascope.event_p20270104 VALUES (7, '2027-01-04 03:42:54.421805+00', '01a2deca-fbd2-7826-b55a-848a3edf1415', 'xsm/order', 'order.reserve.completed', 'blind', 'events', 'order/blind', '01a2deca-fbb9-799f-825e-0a5ab8c02798', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2deca-fbd2-7826-b55a-848a3edf1415","type":"order.reserve.completed","source":"xsm/order","subject":"blind","time":"2027-01-04T03:42:54.418Z","datacontenttype":"application/json","correlationid":"order/blind","causationid":"01a2deca-fbb9-799f-825e-0a5ab8c02798","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (8, '2027-01-04 03:42:54.426141+00', '01a2deca-fbc0-7dfa-baa1-72cc9bb5077d', 'sagascope/client', 'sagascope.start', 'repaid', '@order', 'order/repaid', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2deca-fbc0-7dfa-baa1-72cc9bb5077d","type":"sagascope.start","source":"sagascope/client","subject":"repaid","time":"2027-01-04T03:42:54.400Z","datacontenttype":"application/json","data":{},"correlationid":"order/repaid"}');
INSERT INTO sagascope.event_p20270104 VALUES (9, '2027-01-04 03:42:54.437914+00', '01a2deca-fbe4-775f-ac17-2f19c2d38fce', 'sagascope/client', 'sagascope.start', 'overdue', '@hasty', 'hasty/overdue', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2deca-fbe4-775f-ac17-2f19c2d38fce","type":"sagascope.start","source":"sagascope/client","subject":"overdue","time":"2027-01-04T03:42:54.436Z","datacontenttype":"application/json","data":{},"correlationid":"hasty/overdue"}');
INSERT INTO sagascope.event_p20270104 VALUES (10, '2027-01-04 03:42:54.447926+00', '01a2deca-fbed-7f80-842f-a2257510f54e', 'sagascope/client', 'sagascope.start', 'unknown', '@hasty', 'hasty/unknown', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2deca-fbed-7f80-842f-a2257510f54e","type":"sagascope.start","source":"sagascope/client","subject":"unknown","time":"2027-01-04T03:42:54.445Z","datacontenttype":"application/json","data":{},"correlationid":"hasty/unknown"}');
INSERT INTO sagascope.event_p20270104 VALUES (11, '2027-01-04 03:42:54.493882+00', '01a2deca-fc15-7539-9f0e-5f40784a3009', 'xsm/order', 'order.reserve.completed', 'repaid', 'events', 'order/repaid', '01a2deca-fbc0-7dfa-baa1-72cc9bb5077d', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2deca-fc15-7539-9f0e-5f40784a3009","type":"order.reserve.completed","source":"xsm/order","subject":"repaid","time":"2027-01-04T03:42:54.485Z","datacontenttype":"application/json","correlationid":"order/repaid","causationid":"01a2deca-fbc0-7dfa-baa1-72cc9bb5077d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (12, '2027-01-04 03:42:54.494082+00', '01a2deca-fc17-7fb4-9ec8-729e46c493f9', 'xsm/hasty', 'hasty.reserve.completed', 'overdue', 'events', 'hasty/overdue', '01a2deca-fbe4-775f-ac17-2f19c2d38fce', 'hasty', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2deca-fc17-7fb4-9ec8-729e46c493f9","type":"hasty.reserve.completed","source":"xsm/hasty","subject":"overdue","time":"2027-01-04T03:42:54.487Z","datacontenttype":"application/json","correlationid":"hasty/overdue","causationid":"01a2deca-fbe4-775f-ac17-2f19c2d38fce","machineid":"hasty","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (13, '2027-01-04 03:42:54.503337+00', '01a2deca-fc21-7b55-a145-8b924e1a47fa', 'xsm/hasty', 'hasty.reserve.completed', 'unknown', 'events', 'hasty/unknown', '01a2deca-fbed-7f80-842f-a2257510f54e', 'hasty', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2deca-fc21-7b55-a145-8b924e1a47fa","type":"hasty.reserve.completed","source":"xsm/hasty","subject":"unknown","time":"2027-01-04T03:42:54.498Z","datacontenttype":"application/json","correlationid":"hasty/unknown","causationid":"01a2deca-fbed-7f80-842f-a2257510f54e","machineid":"hasty","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (14, '2027-01-04 03:42:54.518426+00', '01a2deca-fc32-74fe-a39a-88101a9b9b57', 'xsm/order', 'order.charge.completed', 'repaid', 'events', 'order/repaid', '01a2deca-fbc0-7dfa-baa1-72cc9bb5077d', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2deca-fc32-74fe-a39a-88101a9b9b57","type":"order.charge.completed","source":"xsm/order","subject":"repaid","time":"2027-01-04T03:42:54.514Z","datacontenttype":"application/json","correlationid":"order/repaid","causationid":"01a2deca-fbc0-7dfa-baa1-72cc9bb5077d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (15, '2027-01-04 03:42:54.559673+00', '01a2deca-fc5d-7fd3-9299-c4bc99007eb1', 'xsm/order', 'order.ship.failed', 'repaid', 'events', 'order/repaid', '01a2deca-fbc0-7dfa-baa1-72cc9bb5077d', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2deca-fc5d-7fd3-9299-c4bc99007eb1","type":"order.ship.failed","source":"xsm/order","subject":"repaid","time":"2027-01-04T03:42:54.557Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"order/repaid","causationid":"01a2deca-fbc0-7dfa-baa1-72cc9bb5077d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (16, '2027-01-04 03:42:56.126855+00', '01a2decb-0278-7014-8eab-24780564983f', 'xsm/hasty', 'hasty.charge.failed', 'overdue', 'events', 'hasty/overdue', '01a2deca-fbe4-775f-ac17-2f19c2d38fce', 'hasty', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2decb-0278-7014-8eab-24780564983f","type":"hasty.charge.failed","source":"xsm/hasty","subject":"overdue","time":"2027-01-04T03:42:56.120Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"hasty/overdue","causationid":"01a2deca-fbe4-775f-ac17-2f19c2d38fce","machineid":"hasty","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (26, '2027-01-04 03:43:08.2228+00', '01a2decb-31bb-7714-b530-9a9e16ccd738', 'xsm/order', 'order.reserve.completed', 'running', 'events', 'order/running', '01a2decb-31a1-7b2e-a5a4-c35da87ea9b4', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2decb-31bb-7714-b530-9a9e16ccd738","type":"order.reserve.completed","source":"xsm/order","subject":"running","time":"2027-01-04T03:43:08.220Z","datacontenttype":"application/json","correlationid":"order/running","causationid":"01a2decb-31a1-7b2e-a5a4-c35da87ea9b4","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (17, '2027-01-04 03:42:56.139241+00', '01a2decb-0289-737c-b34f-b5173767a03f', 'xsm/hasty', 'hasty.charge.failed', 'unknown', 'events', 'hasty/unknown', '01a2deca-fbed-7f80-842f-a2257510f54e', 'hasty', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2decb-0289-737c-b34f-b5173767a03f","type":"hasty.charge.failed","source":"xsm/hasty","subject":"unknown","time":"2027-01-04T03:42:56.137Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"hasty/unknown","causationid":"01a2deca-fbed-7f80-842f-a2257510f54e","machineid":"hasty","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (18, '2027-01-04 03:42:56.211812+00', '01a2decb-02d0-7bf6-a0c1-958c228273eb', 'xsm/hasty', 'hasty.reserve.compensated', 'overdue', 'events', 'hasty/overdue', '01a2deca-fbe4-775f-ac17-2f19c2d38fce', 'hasty', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2decb-02d0-7bf6-a0c1-958c228273eb","type":"hasty.reserve.compensated","source":"xsm/hasty","subject":"overdue","time":"2027-01-04T03:42:56.208Z","datacontenttype":"application/json","correlationid":"hasty/overdue","causationid":"01a2deca-fbe4-775f-ac17-2f19c2d38fce","machineid":"hasty","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (19, '2027-01-04 03:42:56.211971+00', '01a2decb-02d0-7bf6-a0c1-958c228273ec', 'xsm/hasty', 'xsm.hasty.transition.failed', 'overdue', 'events', 'hasty/overdue', '01a2deca-fbe4-775f-ac17-2f19c2d38fce', 'hasty', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2decb-02d0-7bf6-a0c1-958c228273ec","type":"xsm.hasty.transition.failed","source":"xsm/hasty","subject":"overdue","time":"2027-01-04T03:42:56.208Z","datacontenttype":"application/json","data":{"results":{"reserve":"before"},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED"},"input":{},"attempt_charge":1,"attempt_charge_final":true},"correlationid":"hasty/overdue","causationid":"01a2deca-fbe4-775f-ac17-2f19c2d38fce","machineid":"hasty","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (20, '2027-01-04 03:42:56.21949+00', '01a2decb-02d6-7f7b-8fe1-3668f7562dd9', 'xsm/hasty', 'hasty.reserve.compensated', 'unknown', 'events', 'hasty/unknown', '01a2deca-fbed-7f80-842f-a2257510f54e', 'hasty', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2decb-02d6-7f7b-8fe1-3668f7562dd9","type":"hasty.reserve.compensated","source":"xsm/hasty","subject":"unknown","time":"2027-01-04T03:42:56.214Z","datacontenttype":"application/json","correlationid":"hasty/unknown","causationid":"01a2deca-fbed-7f80-842f-a2257510f54e","machineid":"hasty","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (21, '2027-01-04 03:42:56.219575+00', '01a2decb-02d6-7f7b-8fe1-3668f7562dda', 'xsm/hasty', 'xsm.hasty.transition.failed', 'unknown', 'events', 'hasty/unknown', '01a2deca-fbed-7f80-842f-a2257510f54e', 'hasty', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2decb-02d6-7f7b-8fe1-3668f7562dda","type":"xsm.hasty.transition.failed","source":"xsm/hasty","subject":"unknown","time":"2027-01-04T03:42:56.214Z","datacontenttype":"application/json","data":{"results":{"reserve":"before"},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED"},"input":{},"attempt_charge":1,"attempt_charge_final":true},"correlationid":"hasty/unknown","causationid":"01a2deca-fbed-7f80-842f-a2257510f54e","machineid":"hasty","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (22, '2027-01-04 03:42:59.985534+00', '01a2decb-118f-7a1c-8395-197fff4b344a', 'xsm/order', 'order.reserve.compensated', 'repaid', 'events', 'order/repaid', '01a2deca-fbc0-7dfa-baa1-72cc9bb5077d', 'order', '0.0.0', 6, 'published', '{"specversion":"1.0","id":"01a2decb-118f-7a1c-8395-197fff4b344a","type":"order.reserve.compensated","source":"xsm/order","subject":"repaid","time":"2027-01-04T03:42:59.983Z","datacontenttype":"application/json","correlationid":"order/repaid","causationid":"01a2deca-fbc0-7dfa-baa1-72cc9bb5077d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (23, '2027-01-04 03:42:59.985621+00', '01a2decb-118f-7a1c-8395-197fff4b344b', 'xsm/order', 'xsm.order.transition.failed', 'repaid', 'events', 'order/repaid', '01a2deca-fbc0-7dfa-baa1-72cc9bb5077d', 'order', '0.0.0', 6, 'published', '{"specversion":"1.0","id":"01a2decb-118f-7a1c-8395-197fff4b344b","type":"xsm.order.transition.failed","source":"xsm/order","subject":"repaid","time":"2027-01-04T03:42:59.983Z","datacontenttype":"application/json","data":{"results":{"reserve":"before","charge":"before"},"compensated":["charge","reserve"],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"correlationid":"order/repaid","causationid":"01a2deca-fbc0-7dfa-baa1-72cc9bb5077d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (27, '2027-01-04 03:43:08.236647+00', '01a2decb-31c3-7fac-b4ae-c772f639fd6c', 'xsm/order', 'order.charge.completed', 'running', 'events', 'order/running', '01a2decb-31a1-7b2e-a5a4-c35da87ea9b4', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2decb-31c3-7fac-b4ae-c772f639fd6c","type":"order.charge.completed","source":"xsm/order","subject":"running","time":"2027-01-04T03:43:08.227Z","datacontenttype":"application/json","correlationid":"order/running","causationid":"01a2decb-31a1-7b2e-a5a4-c35da87ea9b4","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (28, '2027-01-04 03:43:08.250323+00', '01a2decb-31d7-7806-bf6e-893afa956afe', 'xsm/order', 'order.reserve.completed', 'undoing', 'events', 'order/undoing', '01a2decb-31a9-706f-a6b9-2353ade34fc2', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2decb-31d7-7806-bf6e-893afa956afe","type":"order.reserve.completed","source":"xsm/order","subject":"undoing","time":"2027-01-04T03:43:08.247Z","datacontenttype":"application/json","correlationid":"order/undoing","causationid":"01a2decb-31a9-706f-a6b9-2353ade34fc2","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (29, '2027-01-04 03:43:08.25552+00', '01a2decb-31dd-7994-834a-f2474ac1bf1d', 'xsm/order', 'order.charge.completed', 'undoing', 'events', 'order/undoing', '01a2decb-31a9-706f-a6b9-2353ade34fc2', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2decb-31dd-7994-834a-f2474ac1bf1d","type":"order.charge.completed","source":"xsm/order","subject":"undoing","time":"2027-01-04T03:43:08.253Z","datacontenttype":"application/json","correlationid":"order/undoing","causationid":"01a2decb-31a9-706f-a6b9-2353ade34fc2","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (30, '2027-01-04 03:43:08.280036+00', '01a2decb-31f2-7149-abf6-d4946d25f325', 'xsm/order', 'order.ship.failed', 'undoing', 'events', 'order/undoing', '01a2decb-31a9-706f-a6b9-2353ade34fc2', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2decb-31f2-7149-abf6-d4946d25f325","type":"order.ship.failed","source":"xsm/order","subject":"undoing","time":"2027-01-04T03:43:08.274Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"order/undoing","causationid":"01a2decb-31a9-706f-a6b9-2353ade34fc2","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (24, '2027-01-04 03:43:08.198131+00', '01a2decb-31a1-7b2e-a5a4-c35da87ea9b4', 'sagascope/client', 'sagascope.start', 'running', '@order', 'order/running', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2decb-31a1-7b2e-a5a4-c35da87ea9b4","type":"sagascope.start","source":"sagascope/client","subject":"running","time":"2027-01-04T03:43:08.193Z","datacontenttype":"application/json","data":{},"correlationid":"order/running"}');
INSERT INTO sagascope.event_p20270104 VALUES (25, '2027-01-04 03:43:08.202923+00', '01a2decb-31a9-706f-a6b9-2353ade34fc2', 'sagascope/client', 'sagascope.start', 'undoing', '@order', 'order/undoing', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2decb-31a9-706f-a6b9-2353ade34fc2","type":"sagascope.start","source":"sagascope/client","subject":"undoing","time":"2027-01-04T03:43:08.201Z","datacontenttype":"application/json","data":{},"correlationid":"order/undoing"}');
INSERT INTO sagascope.event_p20270104 VALUES (31, '2027-01-04 03:43:08.314573+00', '01a2decb-3219-71f8-869e-35e93a457166', 'sagascope/client', 'sagascope.start', 'deferred', '@order', 'order/deferred', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2decb-3219-71f8-869e-35e93a457166","type":"sagascope.start","source":"sagascope/client","subject":"deferred","time":"2027-01-04T03:43:08.313Z","datacontenttype":"application/json","data":{},"correlationid":"order/deferred"}');
INSERT INTO sagascope.event_p20270104 VALUES (32, '2027-01-04 03:43:08.319384+00', '01a2decb-321d-71d0-8ef4-3ba8f1e3da5e', 'sagascope/client', 'sagascope.start', 'large', '@order', 'order/large', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2decb-321d-71d0-8ef4-3ba8f1e3da5e","type":"sagascope.start","source":"sagascope/client","subject":"large","time":"2027-01-04T03:43:08.317Z","datacontenttype":"application/json","data":{"lines":"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"},"correlationid":"order/large"}');
INSERT INTO sagascope.event_p20270104 VALUES (33, '2027-01-04 03:43:08.640455+00', '01a2decb-335f-7102-a069-3852af26f552', 'sagascope/client', 'sagascope.start', 'customer-1', '@loyalty', 'sign-up', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2decb-335f-7102-a069-3852af26f552","type":"sagascope.start","source":"sagascope/client","subject":"customer-1","time":"2027-01-04T03:43:08.639Z","datacontenttype":"application/json","correlationid":"sign-up"}');
INSERT INTO sagascope.event_p20270104 VALUES (34, '2027-01-04 03:43:08.647008+00', '01a2decb-3363-77cf-ba8d-c2fcb8cadf08', 'sagascope/client', 'PAID', 'customer-1', '@loyalty', 'order-1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2decb-3363-77cf-ba8d-c2fcb8cadf08","type":"PAID","source":"sagascope/client","subject":"customer-1","time":"2027-01-04T03:43:08.643Z","datacontenttype":"application/json","data":{},"correlationid":"order-1"}');
INSERT INTO sagascope.event_p20270104 VALUES (35, '2027-01-04 03:43:08.670982+00', '01a2decb-3368-77fb-a692-9f78464f0560', 'sagascope/client', 'PAID', 'customer-1', '@loyalty', 'order-2', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2decb-3368-77fb-a692-9f78464f0560","type":"PAID","source":"sagascope/client","subject":"customer-1","time":"2027-01-04T03:43:08.648Z","datacontenttype":"application/json","data":{},"correlationid":"order-2"}');













INSERT INTO sagascope.history_p20270104 VALUES ('order', 'done', 1, '2027-01-04 03:42:54.343367+00', 1, 'event', '01a2deca-fb42-7d28-91ac-e4bf2009185d', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, 1, 1799034174323);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'done', 2, '2027-01-04 03:42:54.365393+00', 1, 'effect', '1', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034174354);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'done', 3, '2027-01-04 03:42:54.377118+00', 1, 'effect', '2', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord","chargeRetryReset","sagaPending_charge"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034174373);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'done', 4, '2027-01-04 03:42:54.38632+00', 1, 'effect', '3', 'done.invoke.ship', '[{"id":"steps.ship|done.invoke.ship|0","event":"done.invoke.ship","from":"steps.ship","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"status":"done","value":"completed","context":{"results":{"reserve":"before","charge":"before","ship":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":4}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034174379);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'blind', 1, '2027-01-04 03:42:54.412519+00', 1, 'event', '01a2deca-fbb9-799f-825e-0a5ab8c02798', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, 6, 1799034174410);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'blind', 2, '2027-01-04 03:42:54.421588+00', 1, 'effect', '4', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034174418);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'repaid', 1, '2027-01-04 03:42:54.467358+00', 1, 'event', '01a2deca-fbc0-7dfa-baa1-72cc9bb5077d', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, 8, 1799034174457);
INSERT INTO sagascope.history_p20270104 VALUES ('hasty', 'overdue', 1, '2027-01-04 03:42:54.467516+00', 2, 'event', '01a2deca-fbe4-775f-ac17-2f19c2d38fce', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, 9, 1799034174461);
INSERT INTO sagascope.history_p20270104 VALUES ('hasty', 'unknown', 1, '2027-01-04 03:42:54.482247+00', 2, 'event', '01a2deca-fbed-7f80-842f-a2257510f54e', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, 10, 1799034174479);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'repaid', 2, '2027-01-04 03:42:54.491185+00', 1, 'effect', '6', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034174485);
INSERT INTO sagascope.history_p20270104 VALUES ('hasty', 'overdue', 2, '2027-01-04 03:42:54.491232+00', 2, 'effect', '7', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034174485);
INSERT INTO sagascope.history_p20270104 VALUES ('hasty', 'unknown', 2, '2027-01-04 03:42:54.50142+00', 2, 'effect', '8', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034174497);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'repaid', 3, '2027-01-04 03:42:54.517949+00', 1, 'effect', '9', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord","chargeRetryReset","sagaPending_charge"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034174514);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'repaid', 4, '2027-01-04 03:42:54.559451+00', 1, 'effect', '12', 'error.platform.ship', '[{"id":"steps.ship|error.platform.ship|0","event":"error.platform.ship","from":"steps.ship","to":["compensating.charge"],"actions":["sagaFail"]}]', '{compensating,compensating.charge}', '{compensating.charge}', 'compensating', '{"status":"active","value":{"compensating":"charge"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":4}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034174553);
INSERT INTO sagascope.history_p20270104 VALUES ('hasty', 'overdue', 3, '2027-01-04 03:42:56.12421+00', 2, 'effect', '10', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["steps.chargeRetrying"],"actions":["chargeRetryBump","sagaFail"]}]', '{steps.chargeRetrying}', '{steps.chargeRetrying}', 'running', '{"status":"active","value":{"steps":"chargeRetrying"},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED"},"input":{},"attempt_charge":1,"attempt_charge_final":true},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2,"unconfirmed":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call"}},"run":{"number":1,"revision":3}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034176117);
INSERT INTO sagascope.history_p20270104 VALUES ('hasty', 'unknown', 3, '2027-01-04 03:42:56.139044+00', 2, 'effect', '11', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["steps.chargeRetrying"],"actions":["chargeRetryBump","sagaFail"]}]', '{steps.chargeRetrying}', '{steps.chargeRetrying}', 'running', '{"status":"active","value":{"steps":"chargeRetrying"},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED"},"input":{},"attempt_charge":1,"attempt_charge_final":true},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2,"unconfirmed":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call"}},"run":{"number":1,"revision":3}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034176135);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'running', 1, '2027-01-04 03:43:08.216697+00', 1, 'event', '01a2decb-31a1-7b2e-a5a4-c35da87ea9b4', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, 24, 1799034188212);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'running', 2, '2027-01-04 03:43:08.222588+00', 1, 'effect', '20', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034188219);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'large', 1, '2027-01-04 03:43:08.364103+00', 1, 'event', '01a2decb-321d-71d0-8ef4-3ba8f1e3da5e', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{"lines":"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13545:c8f2b48a', 'miPmCpWPkK4hpOhj', NULL, NULL, 32, 1799034188346);
INSERT INTO sagascope.history_p20270104 VALUES ('loyalty', 'customer-1', 1, '2027-01-04 03:43:09.737173+00', 3, 'event', '01a2decb-335f-7102-a069-3852af26f552', 'sagascope.start', '[]', '{idle}', '{idle}', 'running', '{"status":"active","value":"idle","context":{},"children":{},"historyValue":{}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, 33, 1799034189733);
INSERT INTO sagascope.history_p20270104 VALUES ('hasty', 'overdue', 4, '2027-01-04 03:42:56.168707+00', 2, 'timer', 'xstate.after.chargeRetryDelay.hasty.steps.chargeRetrying', 'after.chargeRetryDelay', '[{"id":"steps.chargeRetrying|after.chargeRetryDelay|1","event":"after.chargeRetryDelay","from":"steps.chargeRetrying","to":["compensating.reserve"],"actions":[]}]', '{compensating,compensating.reserve}', '{compensating.reserve}', 'compensating', '{"status":"active","value":{"compensating":"reserve"},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED"},"input":{},"attempt_charge":1,"attempt_charge_final":true},"children":{"compensate_reserve":{"src":"compensate_reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034176146);
INSERT INTO sagascope.history_p20270104 VALUES ('hasty', 'unknown', 4, '2027-01-04 03:42:56.20112+00', 2, 'timer', 'xstate.after.chargeRetryDelay.hasty.steps.chargeRetrying', 'after.chargeRetryDelay', '[{"id":"steps.chargeRetrying|after.chargeRetryDelay|1","event":"after.chargeRetryDelay","from":"steps.chargeRetrying","to":["compensating.reserve"],"actions":[]}]', '{compensating,compensating.reserve}', '{compensating.reserve}', 'compensating', '{"status":"active","value":{"compensating":"reserve"},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED"},"input":{},"attempt_charge":1,"attempt_charge_final":true},"children":{"compensate_reserve":{"src":"compensate_reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034176191);
INSERT INTO sagascope.history_p20270104 VALUES ('hasty', 'overdue', 5, '2027-01-04 03:42:56.211542+00', 2, 'effect', '16', 'done.invoke.compensate_reserve', '[{"id":"compensating.reserve|done.invoke.compensate_reserve|0","event":"done.invoke.compensate_reserve","from":"compensating.reserve","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"reserve":"before"},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED"},"input":{},"attempt_charge":1,"attempt_charge_final":true},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":5}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034176206);
INSERT INTO sagascope.history_p20270104 VALUES ('hasty', 'unknown', 5, '2027-01-04 03:42:56.216822+00', 2, 'effect', '17', 'done.invoke.compensate_reserve', '[{"id":"compensating.reserve|done.invoke.compensate_reserve|0","event":"done.invoke.compensate_reserve","from":"compensating.reserve","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"reserve":"before"},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED"},"input":{},"attempt_charge":1,"attempt_charge_final":true},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":5}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034176213);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'repaid', 5, '2027-01-04 03:42:59.923274+00', 1, 'command', '01a2decb-1129-7ede-a352-e60268de085b', 'done.invoke.compensate_charge', '[{"id":"compensating.charge|done.invoke.compensate_charge|0","event":"done.invoke.compensate_charge","from":"compensating.charge","to":["compensating.reserve"],"actions":["sagaCompensated","sagaPending_compensate_charge"]}]', '{compensating.reserve}', '{compensating.reserve}', 'compensating', '{"status":"active","value":{"compensating":"reserve"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":["charge"],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"children":{"compensate_reserve":{"src":"compensate_reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":5,"reliesOnOperator":true},"answers":{"order/repaid/charge/1":{"answer":"undone","revision":5}}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034179912);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'repaid', 6, '2027-01-04 03:42:59.985272+00', 1, 'effect', '18', 'done.invoke.compensate_reserve', '[{"id":"compensating.reserve|done.invoke.compensate_reserve|0","event":"done.invoke.compensate_reserve","from":"compensating.reserve","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"reserve":"before","charge":"before"},"compensated":["charge","reserve"],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":6,"reliesOnOperator":true},"answers":{"order/repaid/charge/1":{"answer":"undone","revision":5}}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034179981);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'running', 3, '2027-01-04 03:43:08.236376+00', 1, 'effect', '21', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord","chargeRetryReset","sagaPending_charge"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034188226);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'undoing', 1, '2027-01-04 03:43:08.244364+00', 1, 'event', '01a2decb-31a9-706f-a6b9-2353ade34fc2', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, 25, 1799034188241);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'undoing', 2, '2027-01-04 03:43:08.249875+00', 1, 'effect', '23', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034188246);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'undoing', 3, '2027-01-04 03:43:08.255171+00', 1, 'effect', '24', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord","chargeRetryReset","sagaPending_charge"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034188252);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'undoing', 4, '2027-01-04 03:43:08.278763+00', 1, 'effect', '25', 'error.platform.ship', '[{"id":"steps.ship|error.platform.ship|0","event":"error.platform.ship","from":"steps.ship","to":["compensating.charge"],"actions":["sagaFail"]}]', '{compensating,compensating.charge}', '{compensating.charge}', 'compensating', '{"status":"active","value":{"compensating":"charge"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":4}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, NULL, 1799034188273);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'deferred', 1, '2027-01-04 03:43:08.335352+00', 1, 'event', '01a2decb-3219-71f8-869e-35e93a457166', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, 31, 1799034188330);
INSERT INTO sagascope.history_p20270104 VALUES ('loyalty', 'customer-1', 2, '2027-01-04 03:43:11.007032+00', 3, 'event', '01a2decb-3363-77cf-ba8d-c2fcb8cadf08', 'PAID', '[{"id":"idle|PAID|0","event":"PAID","from":"idle","to":["holding"],"actions":[]}]', '{holding}', '{holding}', 'running', '{"status":"active","value":"holding","context":{},"children":{},"historyValue":{}}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, 34, 1799034190995);
INSERT INTO sagascope.history_p20270104 VALUES ('loyalty', 'customer-1', 3, '2027-01-04 03:43:12.24064+00', 3, 'event', '01a2decb-3368-77fb-a692-9f78464f0560', 'PAID', '[]', '{}', '{holding}', 'running', '{"status":"active","value":"holding","context":{},"children":{},"historyValue":{},"deferred":[{"type":"PAID","payload":{},"envelopeId":"01a2decb-3368-77fb-a692-9f78464f0560","correlationId":"order-2"}]}', 'vm:13545:c8f2b48a', NULL, NULL, NULL, 35, 1799034192233);








INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/done', '01a2deca-fb42-7d28-91ac-e4bf2009185d', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 03:42:54.341117+00', '2027-01-11 03:42:54.341115+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/blind', '01a2deca-fbb9-799f-825e-0a5ab8c02798', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 03:42:54.41221+00', '2027-01-11 03:42:54.412209+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/repaid', '01a2deca-fbc0-7dfa-baa1-72cc9bb5077d', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 03:42:54.465402+00', '2027-01-11 03:42:54.4654+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/hasty/overdue', '01a2deca-fbe4-775f-ac17-2f19c2d38fce', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 03:42:54.465578+00', '2027-01-11 03:42:54.465577+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/hasty/unknown', '01a2deca-fbed-7f80-842f-a2257510f54e', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 03:42:54.481551+00', '2027-01-11 03:42:54.48155+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/running', '01a2decb-31a1-7b2e-a5a4-c35da87ea9b4', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 03:43:08.215664+00', '2027-01-11 03:43:08.215662+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/undoing', '01a2decb-31a9-706f-a6b9-2353ade34fc2', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 03:43:08.243853+00', '2027-01-11 03:43:08.243851+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/deferred', '01a2decb-3219-71f8-869e-35e93a457166', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 03:43:08.33432+00', '2027-01-11 03:43:08.334318+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/large', '01a2decb-321d-71d0-8ef4-3ba8f1e3da5e', '635a36f9ba0a8a945f9353654fa014c2dc04ef8290e53b7dbc9b9d4bdedcd58a', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 03:43:08.357831+00', '2027-01-11 03:43:08.357829+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/loyalty/customer-1', '01a2decb-335f-7102-a069-3852af26f552', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["idle"]}', '2027-01-04 03:43:09.73635+00', '2027-01-11 03:43:09.736348+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/loyalty/customer-1', '01a2decb-3363-77cf-ba8d-c2fcb8cadf08', '62b5e042234d66cf3936a836fc32f3938f00341d752b03fb4beb0dd238cdf165', '{"revision":2,"states":["holding"]}', '2027-01-04 03:43:11.004316+00', '2027-01-11 03:43:11.004314+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/loyalty/customer-1', '01a2decb-3368-77fb-a692-9f78464f0560', '62b5e042234d66cf3936a836fc32f3938f00341d752b03fb4beb0dd238cdf165', '{"revision":3,"states":["holding"]}', '2027-01-04 03:43:12.240331+00', '2027-01-11 03:43:12.240329+00');
INSERT INTO sagascope.instance VALUES ('hasty', 'unknown', 'shop', 2, 5, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"reserve":"before"},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED"},"input":{},"attempt_charge":1,"attempt_charge_final":true},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":5}}', 'hasty/unknown', '2027-01-04 03:42:54.481817+00', '2027-01-04 03:42:56.216362+00', '2027-01-04 03:42:56.216362+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'done', 'shop', 1, 4, 'done', 'completed', '{completed}', '{"status":"done","value":"completed","context":{"results":{"reserve":"before","charge":"before","ship":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":4}}', 'order/done', '2027-01-04 03:42:54.341771+00', '2027-01-04 03:42:54.385966+00', '2027-01-04 03:42:54.385966+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'blind', 'shop', 1, 2, 'active', 'running', '{steps.charge}', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'order/blind', '2027-01-04 03:42:54.412324+00', '2027-01-04 03:42:54.420786+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('hasty', 'overdue', 'shop', 2, 5, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"reserve":"before"},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"PendingExpiredError","message":"the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call","code":"PENDING_EXPIRED"},"input":{},"attempt_charge":1,"attempt_charge_final":true},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":5}}', 'hasty/overdue', '2027-01-04 03:42:54.466358+00', '2027-01-04 03:42:56.210075+00', '2027-01-04 03:42:56.210075+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'running', 'shop', 1, 3, 'active', 'running', '{steps.ship}', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}', 'order/running', '2027-01-04 03:43:08.216098+00', '2027-01-04 03:43:08.232415+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'repaid', 'shop', 1, 6, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"reserve":"before","charge":"before"},"compensated":["charge","reserve"],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":6,"reliesOnOperator":true},"answers":{"order/repaid/charge/1":{"answer":"undone","revision":5}}}', 'order/repaid', '2027-01-04 03:42:54.465927+00', '2027-01-04 03:42:59.984912+00', '2027-01-04 03:42:59.984912+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'undoing', 'shop', 1, 4, 'active', 'compensating', '{compensating.charge}', '{"status":"active","value":{"compensating":"charge"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_charge":0},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":1,"firstRevision":2},"ship":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":4}}', 'order/undoing', '2027-01-04 03:43:08.243996+00', '2027-01-04 03:43:08.278243+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'deferred', 'shop', 1, 1, 'active', 'running', '{steps.reserve}', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'order/deferred', '2027-01-04 03:43:08.334517+00', '2027-01-04 03:43:08.334517+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'large', 'shop', 1, 1, 'active', 'running', '{steps.reserve}', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{"lines":"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"},"attempt_charge":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'order/large', '2027-01-04 03:43:08.358012+00', '2027-01-04 03:43:08.358012+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('loyalty', 'customer-1', 'shop', 3, 3, 'active', 'running', '{holding}', '{"status":"active","value":"holding","context":{},"children":{},"historyValue":{},"deferred":[{"type":"PAID","payload":{},"envelopeId":"01a2decb-3368-77fb-a692-9f78464f0560","correlationId":"order-2"}]}', 'sign-up', '2027-01-04 03:43:09.736537+00', '2027-01-04 03:43:12.240457+00', NULL, DEFAULT, NULL);


INSERT INTO sagascope.lane_shard VALUES ('shop', 0, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822778+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 1, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822794+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 2, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822798+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 3, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.8228+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 4, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822802+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 5, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822804+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 6, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822806+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 7, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822809+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 8, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822811+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 9, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822813+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 10, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822814+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 11, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822816+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 12, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822818+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 13, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.82282+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 14, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822822+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 15, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822824+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 16, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822826+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 17, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822828+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 18, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822829+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 19, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822831+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 20, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822833+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 21, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822835+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 22, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822837+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 23, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822839+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 24, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.82284+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 25, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822842+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 26, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822844+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 27, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822846+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 28, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822848+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 29, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.82285+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 30, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822851+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 31, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822853+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 32, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822855+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 33, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822857+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 34, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822859+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 35, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822861+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 36, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822863+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 37, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822864+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 38, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822866+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 39, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822868+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 40, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822876+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 41, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822878+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 42, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.82288+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 43, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822882+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 44, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822884+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 45, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822886+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 46, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822887+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 47, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822889+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 48, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822891+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 49, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822893+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 50, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822895+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 51, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822897+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 52, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822898+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 53, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822901+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 54, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822902+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 55, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822904+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 56, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822906+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 57, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822908+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 58, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.82291+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 59, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822912+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 60, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822914+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 61, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822916+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 62, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.822918+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 63, 'vm:13545:c8f2b48a', 1, '2027-01-04 03:43:21.82292+00');


INSERT INTO sagascope.letter_selection OVERRIDING SYSTEM VALUE VALUES (1, '01a2decb-1908-7616-a97d-9c2f68b9fe40', 'shop', '{"reason":"unknown_outcome","subject":"unknown"}', '2027-01-04 03:43:01.921735+00', 1, 1, '7d65cd3447c0c05fb4c1abe652a9c76d749de363a48af6aeed2d3d071ffad3b6', '{}', 'cli:root', '2027-01-04 03:43:01.925215+00', 'resolve', NULL, NULL, NULL, '{"evidence":{"not_asked":1},"work":{"consumer":"hasty","source":"effect","reason":"unknown_outcome","step":{"isCompensation":false,"isItem":false,"hasCompensation":true},"name":"charge","cause":{"fingerprint":"f44121a72d13f7ebbad98b9c7af0b2f5.9d299bd7","error":"the provider accepted \"…\", but had not finished it by its deadline: the lookup of \"…\" found that its provider is still working on the call"}}}');
INSERT INTO sagascope.letter_selection OVERRIDING SYSTEM VALUE VALUES (2, '01a2decb-1979-777b-ba81-6abc12fe6362', 'shop', '{"reason":"unknown_outcome","subject":"unknown"}', '2027-01-04 03:43:01.921735+00', 1, 1, '7d65cd3447c0c05fb4c1abe652a9c76d749de363a48af6aeed2d3d071ffad3b6', '{}', 'cli:root', '2027-01-04 03:43:02.01215+00', 'resolve', NULL, NULL, '{"answer":"no-effect"}', '{"work": {"name": "charge", "step": {"isItem": false, "isCompensation": false, "hasCompensation": true}, "cause": {"error": "the provider accepted \"…\", but had not finished it by its deadline: the lookup of \"…\" found that its provider is still working on the call", "fingerprint": "f44121a72d13f7ebbad98b9c7af0b2f5.9d299bd7"}, "reason": "unknown_outcome", "source": "effect", "consumer": "hasty"}, "answer": "no-effect", "evidence": {"not_asked": 1}}');
INSERT INTO sagascope.letter_selection_item VALUES (1, 1, '01a2decb-02c0-748b-b290-36e8e0594146', 1, 1, NULL, NULL, 'not_asked');
INSERT INTO sagascope.letter_selection_item VALUES (2, 1, '01a2decb-02c0-748b-b290-36e8e0594146', 1, 1, NULL, NULL, 'not_asked');

INSERT INTO sagascope.letter_tally VALUES ('shop', 'f44121a72d13f7ebbad98b9c7af0b2f5.9d299bd7', 'hasty', 'unknown_outcome', 'invoke.charge', 'effect', 'resolved', '2027-01-04 03:00:00+00', 1, 0, '');
INSERT INTO sagascope.letter_tally VALUES ('shop', 'f44121a72d13f7ebbad98b9c7af0b2f5.9d299bd7', 'hasty', 'unknown_outcome', 'invoke.charge', 'effect', 'open', '2027-01-04 03:00:00+00', 1, 0, '');

INSERT INTO sagascope.machine VALUES ('order', 'shop', 1, '2027-01-04 03:42:53.979632+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.order.sagascope.start"}}]', '{"current":{"charge":{"hasLookup":true},"compensate_charge":{"hasLookup":true}},"previous":{}}');
INSERT INTO sagascope.machine VALUES ('hasty', 'shop', 2, '2027-01-04 03:42:53.994521+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.hasty.sagascope.start"}}]', '{"current":{"charge":{"hasLookup":true},"compensate_charge":{"hasLookup":true}},"previous":{}}');
INSERT INTO sagascope.machine VALUES ('loyalty', 'shop', 3, '2027-01-04 03:42:53.998355+00', 'events', '[{"takes":"nothing"}]', 'null');
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (1, 'shop', 'order', '0.0.0', 'sha256:48a222aaae5ade0bd6fc925ea70a19c2d7c34bf0e301a6b204e36970b7f0695f', 'b8b8ea3646bf4ce23d2caf249c1a5222c41afe994de3d311c22db2cb8a410a4c', '{"id":"order","context":{"results":{},"compensated":[],"error":null,"input":null,"attempt_charge":0},"initial":"steps","states":{"steps":{"initial":"reserve","states":{"reserve":{"after":{"60000":[{"target":["#order.failed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"timeout"}}],"meta":{"publish":{"type":"order.reserve.failed"}}}]},"invoke":[{"id":"reserve","src":"reserve","onDone":[{"target":["#order.steps.charge"],"actions":[{"type":"sagaRecord","params":{"step":"reserve"}}],"meta":{"publish":{"type":"order.reserve.completed"}}}],"onError":[{"target":["#order.failed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"error"}}],"meta":{"publish":{"type":"order.reserve.failed"}}}]}]},"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#order.steps.ship"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}},{"type":"chargeRetryReset"},{"type":"sagaPending_charge"}],"meta":{"publish":{"type":"order.charge.completed"}}}],"onError":[{"target":["#order.steps.chargeRetrying"],"actions":[{"type":"chargeRetryBump"},{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"order.charge.failed"}}}]}]},"chargeRetrying":{"after":{"chargeRetryDelay":[{"target":["charge"],"guard":{"type":"chargeRetryCanRetry"}},{"target":["#order.compensating.reserve"]}]}},"ship":{"invoke":[{"id":"ship","src":"ship","onDone":[{"target":["#order.completed"],"actions":[{"type":"sagaRecord","params":{"step":"ship"}}],"meta":{"publish":{"type":"order.ship.completed"}}}],"onError":[{"target":["#order.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"ship","reason":"error"}}],"meta":{"publish":{"type":"order.ship.failed"}}}]}]}}},"compensating":{"initial":"charge","states":{"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#order.compensating.reserve"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}},{"type":"sagaPending_compensate_charge"}],"meta":{"publish":{"type":"order.charge.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]},"reserve":{"invoke":[{"id":"compensate_reserve","src":"compensate_reserve","onDone":[{"target":["#order.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"reserve"}}],"meta":{"publish":{"type":"order.reserve.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2027-01-04 03:42:53.973627+00', 946080210200, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (2, 'shop', 'hasty', '0.0.0', 'sha256:2db84d310508ff5eb36dbf5cc3560149a325697eea1d5ad819768052df0c2d52', 'e93c7bcf77fa507dc2909a9ae30e55aeb84cf21d90b2dbcdcdd7be9a486a0a4c', '{"id":"hasty","context":{"results":{},"compensated":[],"error":null,"input":null,"attempt_charge":0},"initial":"steps","states":{"steps":{"initial":"reserve","states":{"reserve":{"after":{"60000":[{"target":["#hasty.failed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"timeout"}}],"meta":{"publish":{"type":"hasty.reserve.failed"}}}]},"invoke":[{"id":"reserve","src":"reserve","onDone":[{"target":["#hasty.steps.charge"],"actions":[{"type":"sagaRecord","params":{"step":"reserve"}}],"meta":{"publish":{"type":"hasty.reserve.completed"}}}],"onError":[{"target":["#hasty.failed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"error"}}],"meta":{"publish":{"type":"hasty.reserve.failed"}}}]}]},"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#hasty.steps.ship"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}},{"type":"chargeRetryReset"},{"type":"sagaPending_charge"}],"meta":{"publish":{"type":"hasty.charge.completed"}}}],"onError":[{"target":["#hasty.steps.chargeRetrying"],"actions":[{"type":"chargeRetryBump"},{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"hasty.charge.failed"}}}]}]},"chargeRetrying":{"after":{"chargeRetryDelay":[{"target":["charge"],"guard":{"type":"chargeRetryCanRetry"}},{"target":["#hasty.compensating.reserve"]}]}},"ship":{"invoke":[{"id":"ship","src":"ship","onDone":[{"target":["#hasty.completed"],"actions":[{"type":"sagaRecord","params":{"step":"ship"}}],"meta":{"publish":{"type":"hasty.ship.completed"}}}],"onError":[{"target":["#hasty.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"ship","reason":"error"}}],"meta":{"publish":{"type":"hasty.ship.failed"}}}]}]}}},"compensating":{"initial":"charge","states":{"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#hasty.compensating.reserve"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}},{"type":"sagaPending_compensate_charge"}],"meta":{"publish":{"type":"hasty.charge.compensated"}}}],"onError":[{"target":["#hasty.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]},"reserve":{"invoke":[{"id":"compensate_reserve","src":"compensate_reserve","onDone":[{"target":["#hasty.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"reserve"}}],"meta":{"publish":{"type":"hasty.reserve.compensated"}}}],"onError":[{"target":["#hasty.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2027-01-04 03:42:53.98902+00', 211200, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (3, 'shop', 'loyalty', '0.0.0', 'sha256:168dea2c4f0f3044843934c094682f59608bf28bb7eba2783a71620456366bf5', '8fd88f36f240793abfb03d3089eeb2db685c9a3fc5952526921093c328d88d9a', '{"id":"loyalty","context":{},"initial":"idle","meta":{"defer":["PAID"]},"states":{"idle":{"on":{"PAID":[{"target":["holding"]}],"CLOSE":[{"target":["closed"]}]}},"holding":{"after":{"hold":[{"target":["idle"],"meta":{"publish":"points.released"}}]}},"closed":{"type":"final"}}}', '{}', '2027-01-04 03:42:53.996791+00', NULL, NULL, NULL);

INSERT INTO sagascope.operator_command VALUES ('01a2decb-0a11-741b-a940-b4348f68bfd0', 'shop', 'resolve', '{"letterId":"01a2decb-0294-7880-bc11-b7e06b888805"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 03:42:58.067915+00', 'vm:13545:c8f2b48a', NULL, '2027-01-04 03:42:58.131864+00', '{"letterId":"01a2decb-0294-7880-bc11-b7e06b888805","dryRun":false,"at":"2027-01-04T03:42:58.125Z","outcome":"processed","refusals":[],"warnings":["the provider has accepted the call, and may still finish it: first ask it again"],"checks":[{"code":"answer","name":"Answer","ok":true,"detail":"this records that step ''charge'' had no effect, so a restart runs it with a new key"},{"code":"original_call","name":"Original call","ok":true,"detail":"the answer is for ''hasty/overdue/charge/1''"},{"code":"open_request","name":"Open request","ok":false,"detail":"the provider has accepted the call, and may still finish it: first ask it again"}],"subject":"overdue","transitions":[],"effects":[],"publications":[],"timers":[],"contextChanges":[],"branches":[]}', '{"answer":"no-effect"}', 42, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2decb-1129-7ede-a352-e60268de085b', 'shop', 'skip', '{"machineId":"order","subject":"repaid"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 03:42:59.890997+00', 'vm:13545:c8f2b48a', NULL, '2027-01-04 03:42:59.922336+00', '{"kind":"skip","machineId":"order","dryRun":false,"at":"2027-01-04T03:42:59.914Z","outcome":"processed","refusals":[],"warnings":["the provider may still finish ''undo charge'', so its lookup goes on, and an outcome that contradicts this skip opens a dead letter"],"checks":[{"code":"instance","name":"Instance","ok":true,"detail":"the instance is in ''undo charge''"},{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"},{"code":"service_call","name":"Service call","ok":true,"detail":"''undo charge'' is open"},{"code":"open_request","name":"Open request","ok":false,"detail":"the provider may still finish ''undo charge'', so its lookup goes on, and an outcome that contradicts this skip opens a dead letter"},{"code":"answer","name":"Answer","ok":true,"detail":"this records that step ''charge'' was undone by hand, so a restart runs it with a new key"},{"code":"original_call","name":"Original call","ok":true,"detail":"the answer is for ''order/repaid/charge/1''"}],"subject":"repaid","transitions":[{"id":"compensating.charge|done.invoke.compensate_charge|0","event":"done.invoke.compensate_charge","from":"compensating.charge","to":["compensating.reserve"],"actions":["sagaCompensated","sagaPending_compensate_charge"]}],"effects":[{"kind":"invoke","src":"compensate_reserve","ref":"compensate_reserve"}],"publications":[],"timers":[],"contextChanges":[{"path":"compensated[0]","kind":"added","after":"charge"}],"branches":[],"moved":[],"ended":{"calls":[{"src":"compensate_charge","ref":"compensate_charge"}],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":[],"machineVersion":"0.0.0","before":{"revision":4,"states":["compensating.charge"]},"after":{"states":["compensating.reserve"],"status":"active"}}', '{"answer":"undone"}', 23, NULL);



INSERT INTO sagascope.project_revision VALUES ('shop', '662bc8a86dcc9407b96baa55ed125b432a3e14d218964d6c7848fb526de0e2fc', 1, true);

INSERT INTO sagascope.redaction_rule VALUES ('shop', '', '{}', '2027-01-04 03:42:54.003529+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'order', '{}', '2027-01-04 03:42:54.003705+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'hasty', '{}', '2027-01-04 03:42:54.003716+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'loyalty', '{}', '2027-01-04 03:42:54.003723+00');



INSERT INTO sagascope.revision_lease VALUES ('01a2deca-f9f3-79ed-b90f-062c7ce1ac9f', 'shop', 1, '2027-01-04 03:43:11.635569+00');

INSERT INTO sagascope.saga_failure VALUES ('hasty', 'unknown', 5, '2027-01-04 03:42:56.216362+00', 'cfa8d39602f4918e9131ec5f9e0d7773.2045a30e', 'charge', 'error', 'the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call');
INSERT INTO sagascope.saga_failure VALUES ('hasty', 'overdue', 5, '2027-01-04 03:42:56.210075+00', 'cfa8d39602f4918e9131ec5f9e0d7773.2045a30e', 'charge', 'error', 'the provider accepted ''charge'', but had not finished it by its deadline: the lookup of ''charge'' found that its provider is still working on the call');
INSERT INTO sagascope.saga_failure VALUES ('order', 'repaid', 6, '2027-01-04 03:42:59.984912+00', 'e17e2f25cb610877d7bf06c2a5f85671.8be4a7e4', 'ship', 'error', 'declined');






INSERT INTO sagascope.setting VALUES ('retention.shop', '{"policy":{},"letters":{}}', '2027-01-04 03:42:54.090966+00');


INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.order.sagascope.start', 'order', 'queue', 'shop', 'sagascope.start', '2027-01-04 03:42:54.00122+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.hasty.sagascope.start', 'hasty', 'queue', 'shop', 'sagascope.start', '2027-01-04 03:42:54.001377+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.loyalty.sagascope.start', 'loyalty', 'queue', 'shop', 'sagascope.start', '2027-01-04 03:42:54.00139+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.loyalty.CLOSE', 'loyalty', 'queue', 'shop', 'CLOSE', '2027-01-04 03:42:54.001397+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.loyalty.PAID', 'loyalty', 'queue', 'shop', 'PAID', '2027-01-04 03:42:54.001403+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', '*', 'shop', 'queue', 'shop', NULL, '2027-01-04 03:42:54.001414+00', NULL);
INSERT INTO sagascope.timer VALUES ('order', 'deferred', 'xstate.after.60000.order.steps.reserve', 'shop', 13, 1, 'xstate.after.60000.order.steps.reserve', 'after.60000', 'steps.reserve', '01a2decb-3219-71f8-869e-35e93a457166', 0, '2027-01-04 03:43:08.355858+00', '9999-01-01 00:00:00+00', 0, 0, NULL, NULL, 'reserve', 60000, NULL);
INSERT INTO sagascope.timer VALUES ('order', 'large', 'xstate.after.60000.order.steps.reserve', 'shop', 16, 1, 'xstate.after.60000.order.steps.reserve', 'after.60000', 'steps.reserve', '01a2decb-321d-71d0-8ef4-3ba8f1e3da5e', 0, '2027-01-04 03:43:08.370463+00', '9999-01-01 00:00:00+00', 0, 0, NULL, NULL, 'reserve', 60000, NULL);
INSERT INTO sagascope.timer VALUES ('loyalty', 'customer-1', 'xstate.after.hold.loyalty.holding', 'shop', 36, 2, 'xstate.after.hold.loyalty.holding', 'after.hold', 'holding', '01a2decb-3363-77cf-ba8d-c2fcb8cadf08', 0, '2027-01-04 03:43:11.011574+00', '2027-01-04 03:44:11.011572+00', 0, 0, NULL, NULL, NULL, NULL, 'order-1');
INSERT INTO sagascope.topic VALUES ('shop.commands', 'shop', '2027-01-04 03:42:53.999789+00', NULL);
INSERT INTO sagascope.topic VALUES ('events', 'shop', '2027-01-04 03:42:53.999995+00', NULL);



INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-04 03:00:00+00', 'shop', 'hasty', 2, 0, 2, 0, 0, 0, 10, 8, 2, 0, 2, 8, 0, 2);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-04 03:42:00+00', 'shop', 'hasty', 2, 0, 2, 0, 0, 0, 10, 8, 2, 0, 2, 8, 0, 2);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'hasty', 2, 0, 2, 0, 0, 0, 10, 8, 2, 0, 2, 8, 0, 2);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-04 03:42:00+00', 'shop', 'order', 3, 1, 1, 0, 0, 0, 12, 10, 3, 0, 0, 11, 0, 1);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-04 03:00:00+00', 'shop', 'order', 7, 1, 1, 0, 0, 0, 21, 15, 7, 0, 0, 20, 0, 2);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-04 03:43:00+00', 'shop', 'order', 4, 0, 0, 0, 0, 0, 9, 5, 4, 0, 0, 9, 0, 1);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'order', 7, 1, 1, 0, 0, 0, 21, 15, 7, 0, 0, 20, 0, 2);
INSERT INTO sagascope.work_entry VALUES ('2027-01-04 03:43:09.737349+00', 'shop', 'loyalty', 1, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 0, 0, 0);
INSERT INTO sagascope.work_entry VALUES ('2027-01-04 03:43:11.012026+00', 'shop', 'loyalty', 0, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 0, 0, 0);
INSERT INTO sagascope.work_entry VALUES ('2027-01-04 03:43:12.240701+00', 'shop', 'loyalty', 0, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 0, 0, 0);
INSERT INTO sagascope.worker VALUES ('vm:13545:c8f2b48a', 'shop', 'vm', 13545, '0.8.0', '[{"machineId":"order","version":"0.0.0"},{"machineId":"hasty","version":"0.0.0"},{"machineId":"loyalty","version":"0.0.0"}]', 13638, '2027-01-04 03:42:54.18458+00', '2027-01-04 03:42:54.171793+00', '2027-01-04 03:43:11.822276+00', NULL, NULL, '2027-01-04 03:43:11.822277+00', '{}', NULL, NULL, '[{"keyId":"k1","fingerprint":"2c3767eca986"}]', NULL, '0.8.0', NULL);
SELECT pg_catalog.setval('public.mail_outbox_id_seq', 2, true);
SELECT pg_catalog.setval('sagascope.alert_notice_id_seq', 4, true);
SELECT pg_catalog.setval('sagascope.asyncapi_document_id_seq', 4, true);
SELECT pg_catalog.setval('sagascope.call_permit_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.delivery_id_seq', 12, true);
SELECT pg_catalog.setval('sagascope.effect_id_seq', 28, true);
SELECT pg_catalog.setval('sagascope.event_seq', 35, true);
SELECT pg_catalog.setval('sagascope.feed_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.feed_stream_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.instance_field_change_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_selection_no_seq', 2, true);
SELECT pg_catalog.setval('sagascope.letter_tally_change_no_seq', 4, true);
SELECT pg_catalog.setval('sagascope.machine_version_id_seq', 3, true);
SELECT pg_catalog.setval('sagascope.outbox_message_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.replay_job_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.scheduled_event_seq', 1, false);
SELECT pg_catalog.setval('sagascope.searchable_field_id_seq', 1, false);
ALTER TABLE ONLY public.mail_outbox
    ADD CONSTRAINT mail_outbox_pkey PRIMARY KEY (id);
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
CREATE INDEX mail_outbox_dead_idx ON public.mail_outbox USING btree (topic) WHERE (status = 'dead'::text);
CREATE INDEX mail_outbox_pending_due_idx ON public.mail_outbox USING btree (topic, available_at, id) WHERE (status = 'pending'::text);
CREATE INDEX mail_outbox_pending_idx ON public.mail_outbox USING btree (id) WHERE (status = 'pending'::text);
CREATE INDEX mail_outbox_pending_key_idx ON public.mail_outbox USING btree (key, id) WHERE ((status = 'pending'::text) AND (key IS NOT NULL));
CREATE UNIQUE INDEX mail_outbox_pending_timer_idx ON public.mail_outbox USING btree (topic, timer_id) WHERE ((status = 'pending'::text) AND (timer_id IS NOT NULL));
CREATE INDEX mail_outbox_pending_topic_idx ON public.mail_outbox USING btree (topic, id) WHERE (status = 'pending'::text);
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
