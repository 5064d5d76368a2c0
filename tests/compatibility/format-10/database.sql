-- A database in format 10, written by the package of commit b973e110b (0.10.0), running project.ts. Do not edit or regenerate it.
-- The invoice 'pausing' is in the pause after its first round. The orders 'silent' and 'answering' wait for a card or a timeout.
-- 'retrying' and 'paused' got a 402 that was not marked as a refusal. The worker was killed during the second round of 'second', and
-- during the last round of 'third', which had received a card before. Timeouts began both rounds, brought about by setting `timer.due_at`.
-- The numbers 42 and 43 each had two customers. order/42 was erased by its address, and order/43 has such a dry run.
-- The carts eu1-7 and eu1-8 are only observed. The empty project 'reports' ran twice with `runOnce`.
-- Dumped with `pg_dump --no-owner --no-privileges --inserts`, without the rows of asyncapi_document, which format 1 covers.
-- Comments, local paths, psql's commands and `SET COMPRESSION lz4`, which the embedded server lacks, were removed.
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
CREATE FUNCTION sagascope.address_digest(salt uuid, address text) RETURNS bytea
    LANGUAGE sql STABLE STRICT PARALLEL SAFE
    AS $$ SELECT sha256(uuid_send(salt) || convert_to(address, 'UTF8')) $$;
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
    failed_consumer text,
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
    sent_at timestamp(6) with time zone,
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
    sent_at timestamp(6) with time zone,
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
    sent_at timestamp(6) with time zone,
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
    sent_at timestamp(6) with time zone,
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
    sent_at timestamp(6) with time zone,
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
    sent_at timestamp(6) with time zone,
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
    sent_at timestamp(6) with time zone,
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
    sent_at timestamp(6) with time zone,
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
    sent_at timestamp(6) with time zone,
    CONSTRAINT event_direction_check CHECK ((direction = ANY (ARRAY['received'::text, 'published'::text])))
);
CREATE TABLE sagascope.event_p20270112 (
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
    sent_at timestamp(6) with time zone,
    CONSTRAINT event_direction_check CHECK ((direction = ANY (ARRAY['received'::text, 'published'::text])))
);
CREATE TABLE sagascope.event_p20270113 (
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
    sent_at timestamp(6) with time zone,
    CONSTRAINT event_direction_check CHECK ((direction = ANY (ARRAY['received'::text, 'published'::text])))
);
CREATE TABLE sagascope.event_p20270118 (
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
    sent_at timestamp(6) with time zone,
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
CREATE TABLE sagascope.history_p20270112 (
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
CREATE TABLE sagascope.history_p20270113 (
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
CREATE TABLE sagascope.history_p20270118 (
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
CREATE TABLE sagascope.instance_address (
    field_id integer NOT NULL,
    digest bytea NOT NULL,
    subject text NOT NULL,
    machine_id text NOT NULL
);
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
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    final_types text[] DEFAULT '{}'::text[] NOT NULL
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
    is_current boolean DEFAULT false NOT NULL,
    receivers json,
    subject_prefixes text[] DEFAULT '{}'::text[] NOT NULL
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
    retired boolean DEFAULT false NOT NULL,
    salt uuid DEFAULT gen_random_uuid() NOT NULL,
    indexed_since timestamp with time zone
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
    share text,
    is_single_run boolean DEFAULT false NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.1', autovacuum_vacuum_threshold='500');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_default DEFAULT;
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270105 FOR VALUES FROM ('2027-01-05 00:00:00+00') TO ('2027-01-06 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270106 FOR VALUES FROM ('2027-01-06 00:00:00+00') TO ('2027-01-07 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270107 FOR VALUES FROM ('2027-01-07 00:00:00+00') TO ('2027-01-08 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270108 FOR VALUES FROM ('2027-01-08 00:00:00+00') TO ('2027-01-09 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270109 FOR VALUES FROM ('2027-01-09 00:00:00+00') TO ('2027-01-10 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270110 FOR VALUES FROM ('2027-01-10 00:00:00+00') TO ('2027-01-11 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270111 FOR VALUES FROM ('2027-01-11 00:00:00+00') TO ('2027-01-12 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270112 FOR VALUES FROM ('2027-01-12 00:00:00+00') TO ('2027-01-13 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270113 FOR VALUES FROM ('2027-01-13 00:00:00+00') TO ('2027-01-18 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270118 FOR VALUES FROM ('2027-01-18 00:00:00+00') TO ('2027-01-25 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_default DEFAULT;
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270105 FOR VALUES FROM ('2027-01-05 00:00:00+00') TO ('2027-01-06 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270106 FOR VALUES FROM ('2027-01-06 00:00:00+00') TO ('2027-01-07 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270107 FOR VALUES FROM ('2027-01-07 00:00:00+00') TO ('2027-01-08 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270108 FOR VALUES FROM ('2027-01-08 00:00:00+00') TO ('2027-01-09 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270109 FOR VALUES FROM ('2027-01-09 00:00:00+00') TO ('2027-01-10 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270110 FOR VALUES FROM ('2027-01-10 00:00:00+00') TO ('2027-01-11 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270111 FOR VALUES FROM ('2027-01-11 00:00:00+00') TO ('2027-01-12 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270112 FOR VALUES FROM ('2027-01-12 00:00:00+00') TO ('2027-01-13 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270113 FOR VALUES FROM ('2027-01-13 00:00:00+00') TO ('2027-01-18 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270118 FOR VALUES FROM ('2027-01-18 00:00:00+00') TO ('2027-01-25 00:00:00+00');
INSERT INTO sagascope._prisma_migrations VALUES ('2a622e2f-ffbb-4e10-99ef-30edd7fb5bdd', 'e0f0745d7a57457557d490549110e94739b0c76ed552b1f82a62a6c4f6cb0ec0', '2027-01-05 03:42:31.992664+00', '20261129220000_first_tables', NULL, NULL, '2027-01-05 03:42:31.142788+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('3394d64b-b608-46ad-8130-4d6d51a1dbda', '5ecd1c1c7ea54e25dd1d88d479dd91af7f8c8abebfba2ccf77a0ff9973d92705', '2027-01-05 03:42:32.023887+00', '20261130000000_checked_changes', NULL, NULL, '2027-01-05 03:42:32.009385+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c14b13bc-dba3-4899-9272-5aa8b12f7325', '0cd8d7cfd7f2a1b29a8c83777b3bd9adb621f70fd144445b426b9152afe4bdec', '2027-01-05 03:42:32.043455+00', '20261130010000_operator_actions', NULL, NULL, '2027-01-05 03:42:32.031928+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ecf044dc-e9c6-4862-b44a-135d8943fa1a', 'bc302d181ef99b2b1b8d72105646b6de977a631574df218670fd2ae30dd8f016', '2027-01-05 03:42:32.119166+00', '20261130020000_feeds', NULL, NULL, '2027-01-05 03:42:32.048377+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cd676fd9-2802-42fd-9b97-8ca63966f53d', '3c3978b54427f1ebb92e1e81a0052b5e18ca8c372bc0cc9fccc013176842397c', '2027-01-05 03:42:32.15729+00', '20261130030000_observers', NULL, NULL, '2027-01-05 03:42:32.129424+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('627dcf24-5283-4411-ba77-f95af69117da', '7388c322cd6c5afca04362f5a1ebca5e19c63b8131e1724de22e2193068216d1', '2027-01-05 03:42:32.198357+00', '20261201000000_lost_sessions', NULL, NULL, '2027-01-05 03:42:32.168596+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('944a2059-54ce-47b7-ba86-2a480bf19da0', 'ce0973de962f9cb85dc61a0612aa615023e2af8132fe58fa3574d7e8c24ed403', '2027-01-05 03:42:32.291259+00', '20261201100000_outbox_table', NULL, NULL, '2027-01-05 03:42:32.212562+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('733f8c4e-3024-41d9-a7df-2dee4fff2a49', '996a7f49e3292697e9110fe4c99b3bc2daddc7ee7930256712d00b1d66bda9f3', '2027-01-05 03:42:32.306693+00', '20261201110000_scheduled_events', NULL, NULL, '2027-01-05 03:42:32.295792+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7c7f25f7-ce7b-4d66-b3d8-4e0ae176d270', '596af120af7eb087bc848d7bae10bf73525a794a09e067ea94c4726cbbbc38ba', '2027-01-05 03:42:32.351614+00', '20261201110100_retention', NULL, NULL, '2027-01-05 03:42:32.310801+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('580478db-70bf-4ac5-a481-9302463ceff9', 'd12b13aec0bde91581e368f236612108667b765b645bc31435a2755eec09fe8a', '2027-01-05 03:42:32.374268+00', '20261201110200_feed_suspects', NULL, NULL, '2027-01-05 03:42:32.359868+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('948a5a50-68d1-420a-b610-2e3a5fee96d1', '212339b615ceee1b7abd68afc02ef072883fe068589d468d82fa80149c011b43', '2027-01-05 03:42:32.508988+00', '20261201120000_replay_jobs', NULL, NULL, '2027-01-05 03:42:32.39341+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('deedab6d-e1b0-4b9e-9b26-19ca503fb226', 'c6c34693941581edaf4214f0a67f7fc26c9e07bdc389ae0586530913bd8639f9', '2027-01-05 03:42:32.578756+00', '20261201120100_letter_care', NULL, NULL, '2027-01-05 03:42:32.516378+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('bfc9e41c-ded1-4330-b2b9-8aef98cac4d1', '87a88434dc61af98bbf30ec3cba36a9824ad25c678b43c9a0eee40f4ab2898eb', '2027-01-05 03:42:32.626267+00', '20261201130000_asyncapi_documents', NULL, NULL, '2027-01-05 03:42:32.590481+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1a6794aa-a800-4e7c-ac1f-b82008d381f7', '4bebcabbc17fad1eda8866815bb540695e90dbea8d967fa3d112663f12feed4c', '2027-01-05 03:42:32.762993+00', '20261202000000_instance_lists', NULL, NULL, '2027-01-05 03:42:32.637676+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7029ab02-aea5-4b4e-9bf9-29068098b690', 'fa679ad0e81369999439933f6b421bebe32dc166b31cad335ebb98eaaa93557d', '2027-01-05 03:42:32.87033+00', '20261202030000_letter_tallies', NULL, NULL, '2027-01-05 03:42:32.792055+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8c525625-4cdf-453f-846d-39f8da43faa4', 'd9a6ae39fb0f09b42e438dcd37ec54aced3bb7c6e1e35215b6d56118b69558e6', '2027-01-05 03:42:32.948811+00', '20261202030100_bulk_work', NULL, NULL, '2027-01-05 03:42:32.889742+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('968b0bb9-9842-4c71-b49c-5f9158187042', '51b45c581426f9c408be4ce325fa1d044b366093ccf9eaee1c845eba954ed0d6', '2027-01-05 03:42:32.975782+00', '20261202040000_work_counts', NULL, NULL, '2027-01-05 03:42:32.95592+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('57dfc8f3-bf9a-4687-991d-c6ed1621570c', '45220481b6ff2dd455db24f7b218f317a9b8850f79450f508e1449f0b0c291ba', '2027-01-05 03:42:33.058369+00', '20261202040100_alerts', NULL, NULL, '2027-01-05 03:42:32.984092+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4df64351-623f-43de-92f4-edb176a4696b', '5e5c1c44e469097f9f0bc385bbff2bed48a1a0e99c02ac0c84b4f176ed67adb2', '2027-01-05 03:42:33.129641+00', '20261202050000_access', NULL, NULL, '2027-01-05 03:42:33.071498+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b0aa7d7b-1a02-42c6-85a1-f3e1ec4da833', '8a532d002ea2956f530fa7a7a71a44f60b3af4ea20e62f84dd592b0d2cfb685e', '2027-01-05 03:42:33.14682+00', '20261202070000_outbox_vacuum', NULL, NULL, '2027-01-05 03:42:33.135729+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c1c7538d-c5e4-4184-8b89-902b02d6e77a', 'df2bb7164f43e9c368009aa6b60698699a344b69d63e55e6d192adec6f96a7ca', '2027-01-05 03:42:33.182605+00', '20261202080000_pipe_samples', NULL, NULL, '2027-01-05 03:42:33.154654+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9a5386c4-f2a0-41f1-a561-f64079ce57ca', 'aece57ba37422e64a2de33cf07fe8a3828b7848d869e770ec94aeb6d62e4a81f', '2027-01-05 03:42:33.221695+00', '20261202081500_letters_by_project', NULL, NULL, '2027-01-05 03:42:33.190085+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('82ea8de2-9189-4d59-8c2f-ecd257be3ae3', '50fc821c393698e5ebf7ee310e75fa2eeebd8e7e5d0f90e40153a7aca0a349de', '2027-01-05 03:42:33.253629+00', '20261202081600_deliveries_by_event', NULL, NULL, '2027-01-05 03:42:33.239442+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a5889dfd-14d4-4131-be94-bd58294187a7', 'af0642d75fd503cfa24b7d6ea293da48da5bee736f2a3ad7b081259200666f3a', '2027-01-05 03:42:33.274103+00', '20261202082000_pipe_hours', NULL, NULL, '2027-01-05 03:42:33.259103+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('589fa610-220c-4cec-a475-cb736860aaad', 'ed72b9e115d3352906d367dbfc8beb2134b8315a9237afdb9292893fe9eecf10', '2027-01-05 03:42:33.310104+00', '20261202083000_letter_tally_topics', NULL, NULL, '2027-01-05 03:42:33.285786+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('bf660e19-7592-48c7-9cc0-57985eb48886', '7b4e1d46987015972fc92024db253be59f5ffc5571c3e870b750106146d4aebc', '2027-01-05 03:42:33.342567+00', '20261202090000_redaction_rules', NULL, NULL, '2027-01-05 03:42:33.317658+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('457b419c-a7cb-4255-b55e-e61a01c3f4f6', '82ddb3f895eb47844d4a726d0d3a20701eeb6451806e619ffbea9b5dab48f8d7', '2027-01-05 03:42:33.386796+00', '20261203000000_operations_retention', NULL, NULL, '2027-01-05 03:42:33.367918+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9a1fe028-9355-42c0-b0e2-858d068635c8', '6f151a71453c79b26c6c7571f34bfab1877f377277b902ef9b2b7c995ced3384', '2027-01-05 03:42:33.423548+00', '20261203100000_calls_alone', NULL, NULL, '2027-01-05 03:42:33.401092+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c51ea1f9-a125-4a53-913b-f650a63739ea', 'cf0ba9c2f9169d9efcea45a01dedcc2279870ebd24e9988fa9d5a6fbce4dce20', '2027-01-05 03:42:33.44595+00', '20261203110000_outbox_timers', NULL, NULL, '2027-01-05 03:42:33.431607+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('80d2b521-b449-4b88-b838-3c7991080ef1', '8466661bb4b2626a106805446e878a3f1bd96701d30bf0dceb132e5b61a95a47', '2027-01-05 03:42:33.471666+00', '20261203120000_time_budgets', NULL, NULL, '2027-01-05 03:42:33.451358+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ca109908-2bb7-445d-b909-5a4e937791ad', '6ae63e1c519a5f23df27bd763b9ada9b4428f1d2510535c8e0821d9e5ec5d826', '2027-01-05 03:42:33.495991+00', '20261203120100_timer_traces', NULL, NULL, '2027-01-05 03:42:33.485288+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1231d237-7882-49d9-9a4f-003bfd108042', 'ef79f455062325baae4074462ad423206ed22d5a92603f2889323043a9db84c1', '2027-01-05 03:42:33.510478+00', '20261203140000_proved_addresses', NULL, NULL, '2027-01-05 03:42:33.501479+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b45ea00e-9aa5-4bc8-bbde-c6b57e29b51c', '676eec13cc30d96968e404bb7c1ec1c845350c5bc00a5cb38f07544e4292b172', '2027-01-05 03:42:33.545188+00', '20261203150000_machine_topics', NULL, NULL, '2027-01-05 03:42:33.524532+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2c0e668c-ec75-458c-9386-3023b1b4525e', '053c513d9e0ecfc66c55a8a18ef32f21e2ef61992588fbd9f6ef4f14a9d78505', '2027-01-05 03:42:33.616537+00', '20261205100000_steps_in_place', NULL, NULL, '2027-01-05 03:42:33.553031+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('dfcb03b9-b8f1-4205-92b9-d724d4955fe3', '48c9cc6fda3df47e348b07dd01b4424fcfc7398a5f47e29636305161eac5259d', '2027-01-05 03:42:33.710507+00', '20261205100100_subject_endings', NULL, NULL, '2027-01-05 03:42:33.634531+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9c598b43-ebcc-4c55-8114-fc12a0989d91', '0e3f94be8e26561884cfe32e2a9968b1af6ed83dd10b31126ad029f871eaca5b', '2027-01-05 03:42:33.733574+00', '20261224230000_plain_claims', NULL, NULL, '2027-01-05 03:42:33.720989+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('06f87f24-d812-4bb3-89ce-4f883e75a5ed', '465b7d1c4fee003d3554f487c6f726d94c94f7f8dee410faecc3e1f4cf719de7', '2027-01-05 03:42:33.74536+00', '20261225010000_selection_exclusions', NULL, NULL, '2027-01-05 03:42:33.740422+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6c367228-5cee-459b-8d23-a412789086a6', '0c22e65f430577bf74c85a66a2c32edb5ba1a4f17464ddc3e42fbca334c3cd2c', '2027-01-05 03:42:33.764487+00', '20261225020000_project_revisions', NULL, NULL, '2027-01-05 03:42:33.751432+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2d477b8c-7ef5-4132-8cf2-67c4c6c60d67', 'dff941939ef7fa6ba7dd7a54f46f16940ea5d3e4cb5fe12997cb2d57ba6e262e', '2027-01-05 03:42:33.817249+00', '20261225100000_replica_identity', NULL, NULL, '2027-01-05 03:42:33.773467+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('148f5ece-8ee2-42be-aead-7669defd6a07', '7ef3253f2258bca0a06fbad26000a2c565dd6b0a62e6ff9812bc8b268b52f791', '2027-01-05 03:42:33.845536+00', '20261225100100_deliveries_by_subject', NULL, NULL, '2027-01-05 03:42:33.837532+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('710e41ae-85cc-46e9-a26c-7378dd9279d8', '5a864b6bec643049d78fb044711b97be7bad1c7df5aba6af902127d1bee0a01c', '2027-01-05 03:42:33.85795+00', '20261225100200_worker_progress', NULL, NULL, '2027-01-05 03:42:33.850955+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ba30dd47-0ea5-42ed-bbd3-e1f80405a5d6', 'd0806bc5780e44cefdf445c81e38b4652dd3c6fef0a236e6e2184f3d854c2110', '2027-01-05 03:42:33.870403+00', '20261225200000_intake_letters', NULL, NULL, '2027-01-05 03:42:33.8653+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('168d5d15-8c92-42f3-a458-5d08780597cc', '29bc9a923bfaccc30d4b2b547149980ce2963bc6ed29a74742130112347cd55b', '2027-01-05 03:42:33.882941+00', '20261225230000_instance_keys', NULL, NULL, '2027-01-05 03:42:33.877133+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d0515ebc-1a4c-4207-bf79-22147c40eb71', '376e9123f7c1bfb2b13534a84895d28017666320c2ffe86f09b5f336f8318b70', '2027-01-05 03:42:33.92803+00', '20261226000000_service_limits', NULL, NULL, '2027-01-05 03:42:33.891524+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a2a3513f-702b-4998-af54-a7c4d20c06f8', '530d6e9658bd9036b396ca063c87512533bff63a4d8f00ab88b657f823501467', '2027-01-05 03:42:33.971196+00', '20261226000100_missing_versions', NULL, NULL, '2027-01-05 03:42:33.947477+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('df5c980c-b13e-4b61-bf90-404bd38dfa18', '85cf9a4ece320970a6e95dd666f550790443bd05bffc0d3984594260f5729055', '2027-01-05 03:42:34.125194+00', '20261226010000_search', NULL, NULL, '2027-01-05 03:42:33.985014+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7d1b19c3-788d-4835-ac52-f8e2fde80baa', 'a5407e4f4dad4511ab3559aaf373f386bc08042fedc8bba92ada97d6515425f3', '2027-01-05 03:42:34.164553+00', '20261226010100_instance_jobs', NULL, NULL, '2027-01-05 03:42:34.144343+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('083aaa7d-26a6-4d1a-b411-64766089682a', '21467fd03e80a7065ea1b13ee5d29cab6dd7a3e5fdabe95d16dedd51f3ff1eeb', '2027-01-05 03:42:34.184423+00', '20261226030000_dead_letter_sources', NULL, NULL, '2027-01-05 03:42:34.177994+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('86c7212c-fb68-4421-aa84-007d4b84f4d1', '4d62ad1206fcc97b94a475fdeaf0602cce7a5edb62218c89b8a79071e470b24c', '2027-01-05 03:42:34.216799+00', '20261226050000_history_patches', NULL, NULL, '2027-01-05 03:42:34.200057+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0745fd0a-19ba-4564-8912-4cad7e88d33d', '60b1bcd18af756fd19baa1ca2ec6aba01ee5f1f9ec7225a54f62dbcf231e5cb0', '2027-01-05 03:42:34.255234+00', '20261226060000_letter_source_names', NULL, NULL, '2027-01-05 03:42:34.223753+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('da3dec4a-cabc-4947-a0bc-29336df55546', '3d5471bc054ec9fa647cc5529679c6042fb69764416c8368b0b0ccee7c3cb413', '2027-01-05 03:42:34.29191+00', '20261226080000_scheduled_deliveries', NULL, NULL, '2027-01-05 03:42:34.270686+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f9cab9b0-55a2-4028-aa7e-cb205b3c7a97', '8a59d4fdfecec71fa4a50023eda409a35824839f8367ac17bc85d10ed9511bbf', '2027-01-05 03:42:34.342582+00', '20261226090000_bulk_compensate', NULL, NULL, '2027-01-05 03:42:34.308029+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('3fe02f8b-60e2-4daf-b57d-ea5f671e5dc8', '12ff773636ac20cf9e7fb93d68ca4148ecae3829281f1ded3506ace7691cc3b5', '2027-01-05 03:42:34.37816+00', '20261226095000_input_status', NULL, NULL, '2027-01-05 03:42:34.360438+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f63699dd-e930-4774-b013-f6555f7bd243', 'dd5ca803e8669a10768c2b1a49d0ddcc9f0ec79172fadb4efea2df50224c1a36', '2027-01-05 03:42:34.402727+00', '20261226100000_message_keys', NULL, NULL, '2027-01-05 03:42:34.387066+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('422ea037-b348-426c-a5f5-cb400a6fcc82', '4800e2a5c14b372d8a78430f752af84252e947aa70ae218617a918c5c90ea316', '2027-01-05 03:42:34.422763+00', '20261226110000_seal_key_checks', NULL, NULL, '2027-01-05 03:42:34.410042+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5a453d19-f0c7-4803-a56b-6df4f35184d7', '77730cbf477364ba320b76a9515e2d52e853320f8ecb1d13ad29cb07e618ad03', '2027-01-05 03:42:34.482834+00', '20261226110100_sent_replays', NULL, NULL, '2027-01-05 03:42:34.43372+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0c32aa1a-d5e4-477d-9a5c-c8a0a757fde6', 'da66e295abd70314a47e4fea06f43deaccaaace14dd30a880517b81cd5eb83fc', '2027-01-05 03:42:34.541258+00', '20261226120000_erasable_audit', NULL, NULL, '2027-01-05 03:42:34.506337+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ff1edf44-f6cc-4742-a6fb-c9665d3b81de', '45fa9f2fa8c6d1864fc1851d18aa42b1d746a0899fdd12336982f3d16134dd14', '2027-01-05 03:42:34.591846+00', '20261226120100_erasure', NULL, NULL, '2027-01-05 03:42:34.555202+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('16a0454f-b395-4f0b-88c6-ae6bd9f15322', '2e277d110f395c443d5f800f4adb84afa62cfa66d86ce003c7b78e8a38d5cb5b', '2027-01-05 03:42:34.644272+00', '20261226130000_sign_in_controls', NULL, NULL, '2027-01-05 03:42:34.625106+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2b28ca34-1e6f-4a65-8654-9a0f54addaa9', '83691668e1179233783b76075dd6f821d90e8532911698fd60ecbd3981bd3ad0', '2027-01-05 03:42:34.664299+00', '20261226140000_token_ancestry', NULL, NULL, '2027-01-05 03:42:34.653345+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('badeddb2-d920-4145-804a-655dd6595a9e', '88f87b27fd23c6a76cb975b34fdcdd7050faa0b280e8c5a120e1ca7944f0dbfe', '2027-01-05 03:42:34.683128+00', '20261226140100_step_cause', NULL, NULL, '2027-01-05 03:42:34.673988+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('62ab86a6-e0f7-4d5f-be82-84f0888cdc15', '77ef47a20ef262ebd1e5e85d2775176702652448505f9490c2be14a54dabf5fa', '2027-01-05 03:42:34.730614+00', '20261226140200_token_limits', NULL, NULL, '2027-01-05 03:42:34.706285+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b8aa972c-bbc1-4f2c-a29a-80911e7336a6', 'd87d24ffcb77de812b1ce62ce0482d3b0c732d706f8b45c26bd5318caa1200b4', '2027-01-05 03:42:34.757771+00', '20261226150000_approval', NULL, NULL, '2027-01-05 03:42:34.739902+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('db0b3273-084f-4c85-99e1-57f3e87a5fe6', '996161f593ba8f10675069b6fd68b15d9baf7e6c80cda3eeac2387f67879fb68', '2027-01-05 03:42:34.797386+00', '20261226160000_version_code', NULL, NULL, '2027-01-05 03:42:34.777848+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cf10d228-0291-4b7d-bc3e-31552073872b', '98f8b9533573a818262390dc1412de3173018cdb9e994da7129e25521910c79d', '2027-01-05 03:42:34.856368+00', '20261226180000_saved_previews', NULL, NULL, '2027-01-05 03:42:34.813879+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('57f95b94-b8b7-4599-8b80-0ae83b53cc4d', 'f22cb7d9d7ea1ceb4c8f6942c3e5cfdce05b68e1a3f2ecf802f14170b4896cd4', '2027-01-05 03:42:34.878568+00', '20261226210000_step_time', NULL, NULL, '2027-01-05 03:42:34.863555+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('45d9bd98-ffb9-4155-8f6f-338e23f7b0ae', '49833ac3cf218b70b2fcac38dd1bab1166ebab739b020e338bf8635c9f94f5d9', '2027-01-05 03:42:34.944136+00', '20261226220000_item_groups', NULL, NULL, '2027-01-05 03:42:34.89812+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b89bdb06-f4ad-4e21-b652-b527ab4e6f4a', 'c2cce03aaa5b8b2d1db7fe1fcd188c9c7e6225f976f96ba5e4053f4cd5a6f00d', '2027-01-05 03:42:35.065739+00', '20261226230000_call_limits', NULL, NULL, '2027-01-05 03:42:34.960175+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cab58b7a-b53d-44f6-a8dc-50368b032605', '8cc10f0f72218ee99525a98da1cdf84e19c20844c87b09ff5eb923c0565eebf5', '2027-01-05 03:42:35.151515+00', '20261227000000_recurring_schedules', NULL, NULL, '2027-01-05 03:42:35.101642+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e319608c-52ae-489e-b1ce-181d7b61ccf3', 'dd3fc2c05866928ab289411c0a1e1806119b19cf72ecc502291c7adec995d987', '2027-01-05 03:42:35.258872+00', '20261227020100_saga_failures', NULL, NULL, '2027-01-05 03:42:35.17196+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a27cd303-a91c-4f0e-b6fe-c7fda2651d77', '5a60287b080f2bd5b6810abb5a7bc2d9191012e5748fc45a88641de2860a3353', '2027-01-05 03:42:35.31846+00', '20261227040000_machine_starts', NULL, NULL, '2027-01-05 03:42:35.280534+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1f65f14a-7b66-40c8-884e-c616a2096b3a', '71f10d3a05e0da87f886e00df6798941b397a0417c68eca4f66628df5aeb6d94', '2027-01-05 03:42:35.339708+00', '20261227050000_instance_resumed_at', NULL, NULL, '2027-01-05 03:42:35.330193+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9cec1699-b43e-4303-89cd-8d69774faf97', '08bf5fdf97a1c09183cc049e29130ecf6e05e1def2c0d03f7f5c4ec269d816a7', '2027-01-05 03:42:35.349567+00', '20261228000000_stalled_workers', NULL, NULL, '2027-01-05 03:42:35.343415+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d050ba9b-5c0a-4715-aec2-8d88013b707a', 'bb7a14c7dbccaff578424bc6d68a3bb540cb469dde8708c02fde431de208b45c', '2027-01-05 03:42:35.408814+00', '20261228040000_retries', NULL, NULL, '2027-01-05 03:42:35.356777+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cb02d10a-a9bf-428e-b775-4ae6af012707', '2b883805d70d97f481bc810fa164075cc2024a6da76bee8f92d3ee5fde6121cc', '2027-01-05 03:42:35.49852+00', '20261229010000_skipped_runs', NULL, NULL, '2027-01-05 03:42:35.435836+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cbdd87e9-88da-48df-a348-d62fd54fab53', '021aabc8e34fcc5d663a26deaf00bb245753a1f950c324a8288cf316b3efaab9', '2027-01-05 03:42:35.561639+00', '20261230000000_lz4', NULL, NULL, '2027-01-05 03:42:35.51398+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4113e3e9-d548-46cd-b12d-55855e2187c4', '19cffad80812be72aa5c265c15865aa8ed40b1477152d647f46dc73e8c950a57', '2027-01-05 03:42:35.666231+00', '20261230010000_retrying_calls', NULL, NULL, '2027-01-05 03:42:35.600164+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e629981c-eea1-4688-829b-9089fd6826b1', '81fb8c0449c0091dbc6a7d3837b2464be7a2e63687416fd4338a2ea7fc4228a3', '2027-01-05 03:42:35.768589+00', '20261230020000_key_lookups', NULL, NULL, '2027-01-05 03:42:35.703388+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('fa917f9e-d4d6-4f70-9eb2-dd4ae4242bf6', '843f0dcfa74d2d5b2c09df1df91d4dea470de86e3029dc79c7486728c80cd1cc', '2027-01-05 03:42:35.836747+00', '20261230030000_oldest_release', NULL, NULL, '2027-01-05 03:42:35.791985+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6626f766-bd21-4766-ba24-d918ca2e0a07', '9d872669f49feb3a247de17bdefc004777325cc222d066cc499f4efe770feabb', '2027-01-05 03:42:35.885624+00', '20261230040000_shares', NULL, NULL, '2027-01-05 03:42:35.856503+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('91c8aee7-89b9-4f93-9602-9be2889b395d', 'f65306735dab1b3b89a3a088c62d67d5292a087a92d19c4f15758dbaef70b6c9', '2027-01-05 03:42:35.93927+00', '20261230050000_misread_commands', NULL, NULL, '2027-01-05 03:42:35.907735+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('766b602f-b164-4d6a-a086-fd86aeb5bcb5', 'dd9e0bff0db70a7cfa125c9cafb30dda32543e03c5f683beeb4e55b963ae89f7', '2027-01-05 03:42:35.95993+00', '20261231000000_key_history', NULL, NULL, '2027-01-05 03:42:35.94579+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b531f235-d7f6-4662-8d52-d26ab6423050', '9e9655091ab9104b76d5c0b739d6915d1efd355996833aa464c4efd291acc8f3', '2027-01-05 03:42:35.987664+00', '20261231010000_pending_calls', NULL, NULL, '2027-01-05 03:42:35.972715+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('12c4b9f1-0db4-4354-8fc0-53d7b56f7a0e', 'c7c2a74f8982e6fc134fe205cb92efe8691a010f1443eaf82903ed9a2b68cd4c', '2027-01-05 03:42:36.034847+00', '20261231020000_result_references', NULL, NULL, '2027-01-05 03:42:36.002163+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1384754e-361f-41d5-8887-bb964c7bc206', 'cab6f0211e4f87609cbfef6b827a2eeb0d3aa9a555aebc1fa3f063b9e8a37720', '2027-01-05 03:42:36.098718+00', '20270103010000_incident_alerts', NULL, NULL, '2027-01-05 03:42:36.081326+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9e753832-296f-469e-9c96-8d8017b2d330', '36be10b4546e293e1237c96250900974995643747dc47d9d1861dbcbebb793ca', '2027-01-05 03:42:36.128359+00', '20270103020000_alert_delivery', NULL, NULL, '2027-01-05 03:42:36.110395+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('19b10631-b60b-4e85-a748-31aebff45294', 'e1ce21d2c75a9d8b0f929cad33d414d295933c3c9d32a657bb835bb9436e2af2', '2027-01-05 03:42:36.148461+00', '20270103020100_selected_evidence', NULL, NULL, '2027-01-05 03:42:36.135929+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9b0dadae-fb94-40eb-ba8e-745c31fe13b9', 'ff2fed55faa57737889ddd49c23cfaac91254780c5f0a145ab91596e55fb88a8', '2027-01-05 03:42:36.170151+00', '20270103030000_last_lookup', NULL, NULL, '2027-01-05 03:42:36.160901+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('83427676-7fb9-41f0-a64c-d4ccbc9c6f46', '7312e84baf328f50aa78fb5a6804040585b3344c6442e3f5405c7a18b55e6fd9', '2027-01-05 03:42:36.189754+00', '20270103040000_timer_correlation', NULL, NULL, '2027-01-05 03:42:36.176966+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('06925a02-9933-4857-a80f-514f247172db', '69371dab0c818acb8e901d81e6a86044f89f1bcd801cf8294844bde5ba7ac64a', '2027-01-05 03:42:36.204993+00', '20270103060000_readable_reports', NULL, NULL, '2027-01-05 03:42:36.195547+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('dbee6f0c-e6f6-484c-8213-37a09f33fb96', 'c1b9c55cd69a2591f668fbc2be00eeffc5ee1caa21c42b9dba77d2fd09150114', '2027-01-05 03:42:36.224494+00', '20270103060100_stored_reports', NULL, NULL, '2027-01-05 03:42:36.214751+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b383608d-0412-4ad6-b05f-04ca662dc325', '97fe987854c87777de822a007152972457e979ac171ab7003c9063a0bea3d4ab', '2027-01-05 03:42:36.257577+00', '20270104010000_stored_edits', NULL, NULL, '2027-01-05 03:42:36.233833+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e7ae431a-749d-4e22-b391-cd1d45a40c01', '8dbb3262ad2b39dd008618950afdc18f50a6e46d4379aa56197a2c767e3c09da', '2027-01-05 03:42:36.319248+00', '20270104020000_alert_places', NULL, NULL, '2027-01-05 03:42:36.275071+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('634698fa-b72f-4fc3-bcea-67dcba3f99d3', '793bbc9e735dfa989211b069ccc56d28ed406d9f4be6112e7de8b82d8889b775', '2027-01-05 03:42:36.362477+00', '20270105000000_call_turns', NULL, NULL, '2027-01-05 03:42:36.333658+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('38065892-c963-415c-9a7a-969c9a6a5818', 'db79032c2537083c1e62a0b0125235d78b454f731520862cd043e47be3912687', '2027-01-05 03:42:36.419911+00', '20270105010000_receivers', NULL, NULL, '2027-01-05 03:42:36.380135+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('3fab03c9-0dce-4ab4-9c25-205bb6fa53f4', 'bdfa7af375485e0460000f2a2aaff603037c2eb2bf3baf739b5be32b024dfe7e', '2027-01-05 03:42:36.448845+00', '20270105030000_event_sent_at', NULL, NULL, '2027-01-05 03:42:36.434727+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('21af4046-7282-4d97-aa36-eddeccf4e330', 'b2f86a48114539866f056b7692ad186f12b044caca956565573a3ed1ecc63a19', '2027-01-05 03:42:36.482701+00', '20270105040000_failed_consumer', NULL, NULL, '2027-01-05 03:42:36.455448+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('775148f4-9c28-4cb2-88d2-67900d1cc3d6', '3ebdaf3df47127d4b06f55d5067baf2362442fd25399d2cd0ea6dcf8f97a9889', '2027-01-05 03:42:36.513691+00', '20270105040100_subject_prefixes', NULL, NULL, '2027-01-05 03:42:36.49853+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8e784da1-3105-49ae-9f0f-ab09b2feb376', '3c45a7f266e51fae5a0f78df6a21e0dfb75a8c31990ed53c0fb6827d7dba4d66', '2027-01-05 03:42:36.549124+00', '20270105060000_single_runs', NULL, NULL, '2027-01-05 03:42:36.523873+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d6310166-18ec-4a84-a695-623bc324dc92', '2154378044b6fe55ab428e1ad38e14c9cabee23b28b037aae05edf1d71a52d08', '2027-01-05 03:42:36.63652+00', '20270106010000_searchable_addresses', NULL, NULL, '2027-01-05 03:42:36.569526+00', 1);
INSERT INTO sagascope.alert_watch VALUES (true, 'vm:13355:84932f8c', '2027-01-05 03:43:06.970697+00', '2027-01-05 03:42:51.970698+00', 'vm:13355:84932f8c', 'vm:13355:84932f8c', '2027-01-05 03:42:46.911423+00');
INSERT INTO sagascope.audit VALUES (1, '2027-01-05 03:42:49.253209+00', 'cli:root', 'erase', 'erasure 01a2e3f1-37a1-7dd1-96f0-9a40316a727b', '[erasable]', 'erased', '{"field":null,"subjects":1,"counts":{"instances":1,"history":3,"events":4,"deliveries":0,"scheduledEvents":0,"timers":0,"calls":2,"receipts":1,"deadLetters":0,"outboxMessages":0,"commands":0,"bulkJobs":0,"searchFields":3,"notes":0,"auditEntries":0},"abandoned":{"runningInstances":0,"openDeadLetters":0,"pendingCalls":0,"pendingMessages":0},"auditEntries":[],"$erasable":"44f3143523d8e8b59baea89ec258a1bdd443ff0232a9998dbd75468124698d21"}', '0000000000000000000000000000000000000000000000000000000000000000', '36cdadd1db5fd8133277c370575ea6837b282e665ce74aef910bbb0f37e2e471');
INSERT INTO sagascope.audit_value VALUES (1, '4b5542ea76f0a629b1e15350daaf2580', 'erasure 01a2e3f1-37a1-7dd1-96f0-9a40316a727b', 'before the upgrade', '{"field":null,"subjects":1,"counts":{"instances":1,"history":3,"events":4,"deliveries":0,"scheduledEvents":0,"timers":0,"calls":2,"receipts":1,"deadLetters":0,"outboxMessages":0,"commands":0,"bulkJobs":0,"searchFields":3,"notes":0,"auditEntries":0},"abandoned":{"runningInstances":0,"openDeadLetters":0,"pendingCalls":0,"pendingMessages":0},"auditEntries":[]}', NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e3f1-2754-79e8-86aa-9c4d9c2c7777', 'shop', 'shared', 'import:a461b472cb41a9ec3dee5c90.98d5c8b00dccc6d0b95bd94b.7c906d4fe920249f459b5687', 'external', 'imported', NULL, 'eu1-7', NULL, NULL, NULL, NULL, '{}', NULL, 'cart.paid', NULL, NULL, NULL, 1, '[{"name":"StockError","message":"out of stock","at":"2027-01-05T03:42:42.004Z","attempt":1,"source":"carts"}]', '1cb174fddd9a98e2db26f2dca7527b31.913eb418', 'StockError: out of stock', '{"broker":"custom","from":"carts.dlq","failedIn":"carts","bytes":31,"body":{"type":"cart.paid","cart":"7"},"headers":{},"properties":{}}', '[]', NULL, '\x01026b31533accda3e6b8ff842b8c15ba69ae3c2f599838d4f1a7f1178f3b4691e5fa8b1696844e317ab3d1e40ed7fc29f642df1e8d33c0b6d05d82b7821b6a37e9fba2f505d2a7ba5b709236718869867252785bf044941781a88806c141b773dc56608ad89553f35778b9837274284dc623ab6fd5448f37aca06b3913f1fdfb19ee233d506b0083c1672161aa2582d3a234c50ce611d068ab67938ed944bc01ab59a1651aae3eac5cf02068a3363246a54dde55440145562f7d079fc4683af64e8c8d552d68a51519f5175', 'k1', '2027-01-05 03:42:42.040238+00', '2027-01-05 03:42:42.040238+00', 1, NULL, NULL, NULL, '{a461b472cb41a9ec3dee5c90}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'Warehouse');
INSERT INTO sagascope.dead_letter VALUES ('01a2e3f1-4e47-76aa-967a-269294647f3e', 'shop', 'order', 'effect:15', 'effect', 'paused', 'order', 'paused', 2, '0.0.0', 'sha256:45be5190559920813d70128d22180ca0a8c9ed713ad5199f5136ef661dbd038c', 2, '{steps.ship}', NULL, 'invoke.ship', '01a2e3f1-4d3d-7f51-819d-176bb77dc086', 'order/paused', 15, 1, '[{"name":"Error","message":"payment required","at":"2027-01-05T03:42:51.975Z","attempt":1,"source":"ship","stack":"at call (project.mjs:29:25)\nat project.mjs:36:40","fields":{"status":402},"refused":true,"refusal":"definite","isUnmarkedRefusal":true}]', '11a633c319db4af44972092c053ea9c3.21ca1d1e', 'Error: payment required', '{"specversion":"1.0","id":"01a2e3f1-4d3d-7f51-819d-176bb77dc086","type":"sagascope.start","source":"sagascope/client","subject":"paused","time":"2027-01-05T03:42:51.710Z","datacontenttype":"application/json","data":{},"correlationid":"order/paused"}', '[]', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"ship":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', '\x01026b31db7f8d2da71d1461341662d937ac769e174f11a335a2e5912322aed9a07428be6f136ccc8a4f1f388f413f4e653d019b3196a1f513509b91eb22f7bce7df72a64e443dfd4f3f596b4318c8404d0f5cbe8e907256f52b0d90f847686e478df3e3d8e32830a21668e23ce3bf633ef7ffafbe2e1e9fd6884d2fe837183b57f745e1937254c879b1bdf77d916f80dae536e6a43252c17b576fce3092ecfccda6c760bae3897caf419f5aeedd811b9691b4ccdd715f16c74273f44765e4811939ac171c79e4cf40e06d54f752d706696bb32618390f9079a2c907f5376da353c1ad9b7544baa41e095c1ac51505438da1a155308a862ebe1923b36d5b9b5adb0cbc1f1998da7c1f090e0d0dc29945b9c6f9a78560a03ac3', 'k1', '2027-01-05 03:42:51.987138+00', '2027-01-05 03:42:51.987138+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e3f1-2754-79e8-86aa-9c4d9c2c7777', 1, '2027-01-05 03:42:42.050463+00', 'imported', 1, '[{"name":"StockError","message":"out of stock","at":"2027-01-05T03:42:42.004Z","attempt":1,"source":"carts"}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e3f1-4e47-76aa-967a-269294647f3e', 1, '2027-01-05 03:42:51.987687+00', 'paused', 1, '[{"name":"Error","message":"payment required","at":"2027-01-05T03:42:51.975Z","attempt":1,"source":"ship","stack":"at call (project.mjs:29:25)\nat project.mjs:36:40","fields":{"status":402},"refused":true,"refusal":"definite","isUnmarkedRefusal":true}]');
INSERT INTO sagascope.delivery_claim VALUES ('vm:13355:84932f8c', 'shop', '{12}', false, '2027-01-05 03:42:52.547749+00');
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (3, 'shop', 62, 'invoice', '42', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"customer":"Omar Teviot","email":"omar@example.org"}},"context":{"results":{},"compensated":[],"error":null,"input":{"customer":"Omar Teviot","email":"omar@example.org"}}}', 'invoice/42/charge/1', '01a2e3f1-27bd-7252-bd10-66868f8432cf', 0, 'done', 1, '2027-01-05 03:42:42.120958+00', NULL, 1, NULL, '2027-01-05 03:42:42.120958+00', '2027-01-05 03:42:42.120941+00', '2027-01-05 03:42:42.129171+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (4, 'shop', 22, 'order', '43', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"customer":"Pia Lund","email":"pia@example.org"}},"context":{"results":{},"compensated":[],"error":null,"input":{"customer":"Pia Lund","email":"pia@example.org"}}}', 'order/43/charge/1', '01a2e3f1-27e8-7f07-aee6-68858de0a534', 0, 'done', 1, '2027-01-05 03:42:42.164796+00', NULL, 1, NULL, '2027-01-05 03:42:42.164796+00', '2027-01-05 03:42:42.164792+00', '2027-01-05 03:42:42.174582+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (5, 'shop', 22, 'order', '43', 2, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{"customer":"Pia Lund","email":"pia@example.org"}}}', 'order/43/ship/1', '01a2e3f1-27e8-7f07-aee6-68858de0a534', 0, 'done', 1, '2027-01-05 03:42:42.17637+00', NULL, 1, NULL, '2027-01-05 03:42:42.17637+00', '2027-01-05 03:42:42.176366+00', '2027-01-05 03:42:42.180017+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (6, 'shop', 22, 'invoice', '43', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"customer":"Ravi Sole","email":"ravi@example.org"}},"context":{"results":{},"compensated":[],"error":null,"input":{"customer":"Ravi Sole","email":"ravi@example.org"}}}', 'invoice/43/charge/1', '01a2e3f1-2819-7bad-a2a0-6920e4ef8ab1', 0, 'done', 1, '2027-01-05 03:42:42.211663+00', NULL, 1, NULL, '2027-01-05 03:42:42.211663+00', '2027-01-05 03:42:42.211659+00', '2027-01-05 03:42:42.225204+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (7, 'shop', 22, 'invoice', 'pausing', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'invoice/pausing/charge/1', '01a2e3f1-4cb2-7aec-a421-7feda49503cf', 0, 'failed', 1, '2027-01-05 03:42:51.595785+00', NULL, 1, NULL, '2027-01-05 03:42:51.595786+00', '2027-01-05 03:42:51.595762+00', '2027-01-05 03:42:51.675861+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-05T03:42:51.669Z","attempt":1,"source":"charge","stack":"at call (project.mjs:27:35)\nat project.mjs:36:40","refused":true,"refusal":"definite","isKeyRefused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (8, 'shop', 22, 'invoice', 'pausing', 2, 'charge_notify', 'invoke', 'charge_notify', '{"input":null,"event":{"type":"error.platform.charge","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true,"isKeyRefused":true}},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}}}', 'invoice/pausing/charge_notify/1', '01a2e3f1-4cb2-7aec-a421-7feda49503cf', 0, 'done', 1, '2027-01-05 03:42:51.683742+00', NULL, 1, NULL, '2027-01-05 03:42:51.683742+00', '2027-01-05 03:42:51.683738+00', '2027-01-05 03:42:51.701648+00', 'null', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (9, 'shop', 57, 'invoice', 'second', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'invoice/second/charge/1', '01a2e3f1-4cb9-7491-88f3-6ccb5e76ca4f', 0, 'failed', 1, '2027-01-05 03:42:51.715281+00', NULL, 1, NULL, '2027-01-05 03:42:51.715281+00', '2027-01-05 03:42:51.715277+00', '2027-01-05 03:42:51.810491+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-05T03:42:51.790Z","attempt":1,"source":"charge","stack":"at call (project.mjs:27:35)\nat project.mjs:36:40","refused":true,"refusal":"definite","isKeyRefused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (10, 'shop', 17, 'order', 'silent', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"customer":"Una Brack","email":"una@example.org"}},"context":{"results":{},"compensated":[],"error":null,"input":{"customer":"Una Brack","email":"una@example.org"}}}', 'order/silent/charge/1', '01a2e3f1-4cd5-7ecb-86b4-4f42790376ab', 0, 'failed', 1, '2027-01-05 03:42:51.715339+00', NULL, 1, NULL, '2027-01-05 03:42:51.715339+00', '2027-01-05 03:42:51.715339+00', '2027-01-05 03:42:51.81062+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-05T03:42:51.793Z","attempt":1,"source":"charge","stack":"at call (project.mjs:27:35)\nat invoke (project.mjs:45:24)","refused":true,"refusal":"definite","isKeyRefused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (11, 'shop', 48, 'order', 'answering', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/answering/charge/1', '01a2e3f1-4d29-7f75-aae2-b54e5a5626ae', 0, 'failed', 1, '2027-01-05 03:42:51.727193+00', NULL, 1, NULL, '2027-01-05 03:42:51.727193+00', '2027-01-05 03:42:51.727189+00', '2027-01-05 03:42:51.910746+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-05T03:42:51.889Z","attempt":1,"source":"charge","stack":"at call (project.mjs:27:35)\nat invoke (project.mjs:45:24)","refused":true,"refusal":"definite","isKeyRefused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (12, 'shop', 22, 'order', 'third', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/third/charge/1', '01a2e3f1-4d31-72ed-a4fd-08c9a34bd11f', 0, 'failed', 1, '2027-01-05 03:42:51.727257+00', NULL, 1, NULL, '2027-01-05 03:42:51.727257+00', '2027-01-05 03:42:51.727257+00', '2027-01-05 03:42:51.910825+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-05T03:42:51.901Z","attempt":1,"source":"charge","stack":"at call (project.mjs:27:35)\nat invoke (project.mjs:45:24)","refused":true,"refusal":"definite","isKeyRefused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (16, 'shop', 22, 'order', 'third', 3, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"NEW_CARD","payload":{"card":"spare"}},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":2,"received":{"card":"spare"}}},"failures":{}}}', 'order/third/charge/2', '01a2e3f1-4e93-7c92-acbd-476f57ef5642', 0, 'failed', 1, '2027-01-05 03:42:52.082105+00', NULL, 1, NULL, '2027-01-05 03:42:52.082105+00', '2027-01-05 03:42:52.082101+00', '2027-01-05 03:42:52.098588+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-05T03:42:52.092Z","attempt":1,"source":"charge","stack":"at call (project.mjs:27:35)\nat invoke (project.mjs:45:24)","refused":true,"refusal":"definite","isKeyRefused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (13, 'shop', 57, 'invoice', 'second', 2, 'charge_notify', 'invoke', 'charge_notify', '{"input":null,"event":{"type":"error.platform.charge","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true,"isKeyRefused":true}},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}}}', 'invoice/second/charge_notify/1', '01a2e3f1-4cb9-7491-88f3-6ccb5e76ca4f', 0, 'done', 1, '2027-01-05 03:42:51.826987+00', NULL, 1, NULL, '2027-01-05 03:42:51.826988+00', '2027-01-05 03:42:51.826944+00', '2027-01-05 03:42:51.925388+00', 'null', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (14, 'shop', 26, 'order', 'paused', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/paused/charge/1', '01a2e3f1-4d3d-7f51-819d-176bb77dc086', 0, 'done', 1, '2027-01-05 03:42:51.913858+00', NULL, 1, NULL, '2027-01-05 03:42:51.913858+00', '2027-01-05 03:42:51.913853+00', '2027-01-05 03:42:51.9434+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (15, 'shop', 26, 'order', 'paused', 2, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}}}', 'order/paused/ship/1', '01a2e3f1-4d3d-7f51-819d-176bb77dc086', 0, 'dead', 1, '2027-01-05 03:42:51.944092+00', NULL, 1, NULL, '2027-01-05 03:42:51.944092+00', '2027-01-05 03:42:51.944088+00', '2027-01-05 03:42:51.984889+00', NULL, '[{"name":"Error","message":"payment required","at":"2027-01-05T03:42:51.975Z","attempt":1,"source":"ship","stack":"at call (project.mjs:29:25)\nat project.mjs:36:40","fields":{"status":402},"refused":true,"refusal":"definite","isUnmarkedRefusal":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (17, 'shop', 57, 'invoice', 'second', 4, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"after.946080000000"},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":2}},"failures":{}}}', 'invoice/second/charge/2', '01a2e3f1-4cb9-7491-88f3-6ccb5e76ca4f', 0, 'pending', 1, '2027-01-05 03:42:52.444182+00', 'vm:13355:84932f8c', 1, '2027-01-05 03:43:07.444176+00', '2027-01-05 03:42:52.444182+00', '2027-01-05 03:42:52.444177+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (18, 'shop', 22, 'order', 'third', 5, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"after.946080000000"},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":3,"received":{"card":"spare"}}},"failures":{}}}', 'order/third/charge/3', '01a2e3f1-4e93-7c92-acbd-476f57ef5642', 0, 'pending', 1, '2027-01-05 03:42:52.444294+00', 'vm:13355:84932f8c', 1, '2027-01-05 03:43:07.444294+00', '2027-01-05 03:42:52.444294+00', '2027-01-05 03:42:52.444294+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (19, 'shop', 23, 'order', 'retrying', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/retrying/charge/1', '01a2e3f1-507e-7885-bb8e-381c043da7f1', 0, 'pending', 2, '2027-01-05 03:42:52.912922+00', NULL, 2, NULL, '2027-01-05 03:42:52.550437+00', '2027-01-05 03:42:52.718831+00', NULL, NULL, '[{"name":"Error","message":"payment required","at":"2027-01-05T03:42:52.559Z","attempt":1,"source":"charge","stack":"at call (project.mjs:29:25)\nat invoke (project.mjs:45:24)","fields":{"status":402},"refused":true,"refusal":"definite","isUnmarkedRefusal":true},{"name":"Error","message":"payment required","at":"2027-01-05T03:42:52.722Z","attempt":2,"source":"charge","stack":"at call (project.mjs:29:25)\nat invoke (project.mjs:45:24)","fields":{"status":402},"refused":true,"refusal":"definite","isUnmarkedRefusal":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.erased_message VALUES ('\x357c214981902f34bba08fd84f24b589c0d6f98322c18aea2ec0d746a0a1a1d5', '2027-01-05 04:42:49.212648+00');
INSERT INTO sagascope.erased_message VALUES ('\x4efab3491ff3f3c19433da7acdd727a769935d2ebdca425ae740351d53472bef', '2027-01-12 03:42:49.154714+00');
INSERT INTO sagascope.erased_message VALUES ('\x030b621d5323acc75a6d1d5c254179865fcfb9004b6792516619a7f3f6446767', '2027-01-12 03:42:49.154714+00');
INSERT INTO sagascope.erased_message VALUES ('\x25ce3005f654085f252b286f650005e5843d1fb43185b5fa03c4ca40375d0373', '2027-01-12 03:42:49.154714+00');
INSERT INTO sagascope.erased_message VALUES ('\xff3d5cd1cd280a85519c724b3b2335d8427b7186d5018c4e897468dde3166e1c', '2027-01-12 03:42:49.154714+00');
INSERT INTO sagascope.erased_message VALUES ('\x3c079120e5ee05022abf34e07e057188b4a30f330fd99fa1195f045b592f59ef', '2027-01-12 03:42:49.154714+00');
INSERT INTO sagascope.erased_message VALUES ('\x1ee27c4718ccb9d52fb6c47b154ffb0db1de25c5ed35ef1e9ef54590932aa7ad', '2027-01-12 03:42:49.154714+00');
INSERT INTO sagascope.erased_message VALUES ('\xc9456e38938ad66b294d345c299355f675f5094696e033ae7b491fbdc1f9f732', '2027-01-12 03:42:49.154714+00');
INSERT INTO sagascope.erased_message VALUES ('\x22d63d4414fce60d30fc133b74000a57df2aa07538cb7ee59053b21233c753b1', '2027-01-12 03:42:49.154714+00');
INSERT INTO sagascope.erased_message VALUES ('\x1c8110906e441ecdca26b03a0a103c5f720fe9d7b0f5fed267292e87a80e0827', '2027-01-12 03:42:42.006939+00');
INSERT INTO sagascope.erasure VALUES ('01a2e3f1-37a1-7dd1-96f0-9a40316a727b', '1f588a329876dea919cffb6c51fd35eef4b1ab2f0fc227961f5e9e713bbe8efb', NULL, '{"instances":1,"history":3,"events":4,"deliveries":0,"scheduledEvents":0,"timers":0,"calls":2,"receipts":1,"deadLetters":0,"outboxMessages":0,"commands":0,"bulkJobs":0,"searchFields":3,"notes":0,"auditEntries":0}', 'cli:root', '2027-01-05 03:42:46.179948+00', '2027-01-06 03:42:46.179948+00', 'cli:root', '2027-01-05 03:42:49.252456+00');
INSERT INTO sagascope.erasure VALUES ('01a2e3f1-4c8b-76d6-8102-807937dd4eb7', 'd2ca9c57815f4ad8ac85b54ba3a41f8d0b911868b1e7d2c25bd137a05bf047ce', '{"salt":"7e750e819a89c3bdb2ff517e95a69869","found":{"target":{"subjects":[],"address":"pia@example.org","includeMentions":false,"endRunning":false},"subjects":["43"],"narrowed":["43"],"kept":[{"machineId":"invoice","subject":"43","reason":"otherValue"}],"keptLetters":[],"sharedNumbers":[],"searched":["pia@example.org","Pia Lund"],"instances":[{"machineId":"order","subject":"43","isRunning":false,"isBySubjectOnly":false}],"unfinished":{"runningInstances":0,"openDeadLetters":0,"pendingCalls":0,"pendingMessages":0},"remaining":{"mentions":[],"related":[],"auditEntries":0,"unsearchedMessages":0,"runningParents":0}},"sealedIds":[]}', '{"instances":1,"history":3,"events":4,"deliveries":0,"scheduledEvents":0,"timers":0,"calls":2,"receipts":1,"deadLetters":0,"outboxMessages":0,"commands":0,"bulkJobs":0,"searchFields":3,"notes":0,"auditEntries":0}', 'cli:root', '2027-01-05 03:42:51.532893+00', '2027-01-06 03:42:51.532893+00', NULL, NULL);
INSERT INTO sagascope.event_p20270105 VALUES (1, '2027-01-05 03:42:41.911081+00', '01a2e3f1-26e4-7c1f-a8a2-ceb3f8dea30b', '/external', 'cart.paid', 'eu1-7', 'bus', '01a2e3f1-26e4-7c1f-a8a2-ceb3f8dea30b', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e3f1-26e4-7c1f-a8a2-ceb3f8dea30b","type":"cart.paid","source":"/external","subject":"eu1-7","datacontenttype":"application/json","data":{"type":"cart.paid","cart":"7"}}', '2026-01-01 00:02:00+00');
INSERT INTO sagascope.event_p20270105 VALUES (2, '2027-01-05 03:42:41.911688+00', '01a2e3f1-26e5-783c-ac99-cbc77ea307bc', '/external', 'cart.opened', 'eu1-7', 'bus', '01a2e3f1-26e5-783c-ac99-cbc77ea307bc', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e3f1-26e5-783c-ac99-cbc77ea307bc","type":"cart.opened","source":"/external","subject":"eu1-7","datacontenttype":"application/json","data":{"type":"cart.opened","cart":"7"}}', '2026-01-01 00:01:00+00');
INSERT INTO sagascope.event_p20270105 VALUES (3, '2027-01-05 03:42:41.911718+00', '01a2e3f1-26eb-746d-98b5-2c96cd8adce2', '/external', 'cart.delivered', 'eu1-8', 'bus', '01a2e3f1-26eb-746d-98b5-2c96cd8adce2', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e3f1-26eb-746d-98b5-2c96cd8adce2","type":"cart.delivered","source":"/external","subject":"eu1-8","datacontenttype":"application/json","data":{"type":"cart.delivered","cart":"8"}}', '2026-01-01 00:04:00+00');
INSERT INTO sagascope.event_p20270105 VALUES (4, '2027-01-05 03:42:41.911729+00', '01a2e3f1-26eb-746d-98b5-2c96cd8adce3', '/external', 'cart.opened', 'eu1-8', 'bus', '01a2e3f1-26eb-746d-98b5-2c96cd8adce3', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e3f1-26eb-746d-98b5-2c96cd8adce3","type":"cart.opened","source":"/external","subject":"eu1-8","datacontenttype":"application/json","data":{"type":"cart.opened","cart":"8"}}', '2026-01-01 00:03:00+00');
INSERT INTO sagascope.event_p20270105 VALUES (9, '2027-01-05 03:42:42.110275+00', '01a2e3f1-27bd-7252-bd10-66868f8432cf', 'sagascope/client', 'sagascope.start', '42', '@invoice', 'invoice/42', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e3f1-27bd-7252-bd10-66868f8432cf","type":"sagascope.start","source":"sagascope/client","subject":"42","time":"2027-01-05T03:42:42.109Z","datacontenttype":"application/json","data":{"customer":"Omar Teviot","email":"omar@example.org"},"correlationid":"invoice/42"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (10, '2027-01-05 03:42:42.140929+00', '01a2e3f1-27cc-7208-81cf-036e35eb3c62', 'xsm/invoice', 'invoice.charge.completed', '42', 'events', 'invoice/42', '01a2e3f1-27bd-7252-bd10-66868f8432cf', 'invoice', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e3f1-27cc-7208-81cf-036e35eb3c62","type":"invoice.charge.completed","source":"xsm/invoice","subject":"42","time":"2027-01-05T03:42:42.124Z","datacontenttype":"application/json","correlationid":"invoice/42","causationid":"01a2e3f1-27bd-7252-bd10-66868f8432cf","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (11, '2027-01-05 03:42:42.141008+00', '01a2e3f1-27cc-7208-81cf-036e35eb3c63', 'xsm/invoice', 'xsm.invoice.transition.completed', '42', 'events', 'invoice/42', '01a2e3f1-27bd-7252-bd10-66868f8432cf', 'invoice', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e3f1-27cc-7208-81cf-036e35eb3c63","type":"xsm.invoice.transition.completed","source":"xsm/invoice","subject":"42","time":"2027-01-05T03:42:42.124Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":null,"input":{"customer":"Omar Teviot","email":"***"}},"correlationid":"invoice/42","causationid":"01a2e3f1-27bd-7252-bd10-66868f8432cf","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (12, '2027-01-05 03:42:42.153668+00', '01a2e3f1-27e8-7f07-aee6-68858de0a534', 'sagascope/client', 'sagascope.start', '43', '@order', 'order/43', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e3f1-27e8-7f07-aee6-68858de0a534","type":"sagascope.start","source":"sagascope/client","subject":"43","time":"2027-01-05T03:42:42.152Z","datacontenttype":"application/json","data":{"customer":"Pia Lund","email":"pia@example.org"},"correlationid":"order/43"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (13, '2027-01-05 03:42:42.176201+00', '01a2e3f1-27f9-74e2-874c-699203b13fab', 'xsm/order', 'order.charge.completed', '43', 'events', 'order/43', '01a2e3f1-27e8-7f07-aee6-68858de0a534', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e3f1-27f9-74e2-874c-699203b13fab","type":"order.charge.completed","source":"xsm/order","subject":"43","time":"2027-01-05T03:42:42.169Z","datacontenttype":"application/json","correlationid":"order/43","causationid":"01a2e3f1-27e8-7f07-aee6-68858de0a534","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (14, '2027-01-05 03:42:42.180479+00', '01a2e3f1-2802-727f-b031-4efc3056d9a6', 'xsm/order', 'order.ship.completed', '43', 'events', 'order/43', '01a2e3f1-27e8-7f07-aee6-68858de0a534', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e3f1-2802-727f-b031-4efc3056d9a6","type":"order.ship.completed","source":"xsm/order","subject":"43","time":"2027-01-05T03:42:42.178Z","datacontenttype":"application/json","correlationid":"order/43","causationid":"01a2e3f1-27e8-7f07-aee6-68858de0a534","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (15, '2027-01-05 03:42:42.180541+00', '01a2e3f1-2803-72b0-ac9e-6eade7e23067', 'xsm/order', 'xsm.order.transition.completed', '43', 'events', 'order/43', '01a2e3f1-27e8-7f07-aee6-68858de0a534', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e3f1-2803-72b0-ac9e-6eade7e23067","type":"xsm.order.transition.completed","source":"xsm/order","subject":"43","time":"2027-01-05T03:42:42.179Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":null,"input":{"customer":"Pia Lund","email":"***"}},"correlationid":"order/43","causationid":"01a2e3f1-27e8-7f07-aee6-68858de0a534","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (16, '2027-01-05 03:42:42.202367+00', '01a2e3f1-2819-7bad-a2a0-6920e4ef8ab1', 'sagascope/client', 'sagascope.start', '43', '@invoice', 'invoice/43', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e3f1-2819-7bad-a2a0-6920e4ef8ab1","type":"sagascope.start","source":"sagascope/client","subject":"43","time":"2027-01-05T03:42:42.201Z","datacontenttype":"application/json","data":{"customer":"Ravi Sole","email":"ravi@example.org"},"correlationid":"invoice/43"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (19, '2027-01-05 03:42:51.571883+00', '01a2e3f1-4cb2-7aec-a421-7feda49503cf', 'sagascope/client', 'sagascope.start', 'pausing', '@invoice', 'invoice/pausing', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e3f1-4cb2-7aec-a421-7feda49503cf","type":"sagascope.start","source":"sagascope/client","subject":"pausing","time":"2027-01-05T03:42:51.570Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/pausing"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (20, '2027-01-05 03:42:51.58042+00', '01a2e3f1-4cb9-7491-88f3-6ccb5e76ca4f', 'sagascope/client', 'sagascope.start', 'second', '@invoice', 'invoice/second', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e3f1-4cb9-7491-88f3-6ccb5e76ca4f","type":"sagascope.start","source":"sagascope/client","subject":"second","time":"2027-01-05T03:42:51.577Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/second"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (23, '2027-01-05 03:42:51.693509+00', '01a2e3f1-4d29-7f75-aae2-b54e5a5626ae', 'sagascope/client', 'sagascope.start', 'answering', '@order', 'order/answering', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e3f1-4d29-7f75-aae2-b54e5a5626ae","type":"sagascope.start","source":"sagascope/client","subject":"answering","time":"2027-01-05T03:42:51.689Z","datacontenttype":"application/json","data":{},"correlationid":"order/answering"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (26, '2027-01-05 03:42:51.711339+00', '01a2e3f1-4d3d-7f51-819d-176bb77dc086', 'sagascope/client', 'sagascope.start', 'paused', '@order', 'order/paused', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e3f1-4d3d-7f51-819d-176bb77dc086","type":"sagascope.start","source":"sagascope/client","subject":"paused","time":"2027-01-05T03:42:51.710Z","datacontenttype":"application/json","data":{},"correlationid":"order/paused"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (33, '2027-01-05 03:42:52.054113+00', '01a2e3f1-4e93-7c92-acbd-476f57ef5642', 'sagascope/client', 'NEW_CARD', 'third', '@order', 'order/third', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e3f1-4e93-7c92-acbd-476f57ef5642","type":"NEW_CARD","source":"sagascope/client","subject":"third","time":"2027-01-05T03:42:52.052Z","datacontenttype":"application/json","data":{"card":"spare"},"correlationid":"order/third"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (38, '2027-01-05 03:42:52.543255+00', '01a2e3f1-507e-7885-bb8e-381c043da7f1', 'sagascope/client', 'sagascope.start', 'retrying', '@order', 'order/retrying', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e3f1-507e-7885-bb8e-381c043da7f1","type":"sagascope.start","source":"sagascope/client","subject":"retrying","time":"2027-01-05T03:42:52.542Z","datacontenttype":"application/json","data":{},"correlationid":"order/retrying"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (17, '2027-01-05 03:42:42.225768+00', '01a2e3f1-282e-7cd5-81f0-d6d8edb47b3e', 'xsm/invoice', 'invoice.charge.completed', '43', 'events', 'invoice/43', '01a2e3f1-2819-7bad-a2a0-6920e4ef8ab1', 'invoice', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e3f1-282e-7cd5-81f0-d6d8edb47b3e","type":"invoice.charge.completed","source":"xsm/invoice","subject":"43","time":"2027-01-05T03:42:42.222Z","datacontenttype":"application/json","correlationid":"invoice/43","causationid":"01a2e3f1-2819-7bad-a2a0-6920e4ef8ab1","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (18, '2027-01-05 03:42:42.225906+00', '01a2e3f1-282e-7cd5-81f0-d6d8edb47b3f', 'xsm/invoice', 'xsm.invoice.transition.completed', '43', 'events', 'invoice/43', '01a2e3f1-2819-7bad-a2a0-6920e4ef8ab1', 'invoice', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e3f1-282e-7cd5-81f0-d6d8edb47b3f","type":"xsm.invoice.transition.completed","source":"xsm/invoice","subject":"43","time":"2027-01-05T03:42:42.222Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":null,"input":{"customer":"Ravi Sole","email":"***"}},"correlationid":"invoice/43","causationid":"01a2e3f1-2819-7bad-a2a0-6920e4ef8ab1","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (21, '2027-01-05 03:42:51.674929+00', '01a2e3f1-4cd5-7ecb-86b4-4f42790376ab', 'sagascope/client', 'sagascope.start', 'silent', '@order', 'order/silent', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e3f1-4cd5-7ecb-86b4-4f42790376ab","type":"sagascope.start","source":"sagascope/client","subject":"silent","time":"2027-01-05T03:42:51.605Z","datacontenttype":"application/json","data":{"customer":"Una Brack","email":"una@example.org"},"correlationid":"order/silent"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (22, '2027-01-05 03:42:51.683466+00', '01a2e3f1-4d17-74ad-aa11-a1fbf805ebe9', 'xsm/invoice', 'invoice.charge.failed', 'pausing', 'events', 'invoice/pausing', '01a2e3f1-4cb2-7aec-a421-7feda49503cf', 'invoice', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e3f1-4d17-74ad-aa11-a1fbf805ebe9","type":"invoice.charge.failed","source":"xsm/invoice","subject":"pausing","time":"2027-01-05T03:42:51.671Z","datacontenttype":"application/json","data":{"willRetry":true},"correlationid":"invoice/pausing","causationid":"01a2e3f1-4cb2-7aec-a421-7feda49503cf","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (24, '2027-01-05 03:42:51.7022+00', '01a2e3f1-4d33-73e6-a90f-ca7698593708', 'xsm/invoice', 'invoice.charge_notify.completed', 'pausing', 'events', 'invoice/pausing', '01a2e3f1-4cb2-7aec-a421-7feda49503cf', 'invoice', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e3f1-4d33-73e6-a90f-ca7698593708","type":"invoice.charge_notify.completed","source":"xsm/invoice","subject":"pausing","time":"2027-01-05T03:42:51.699Z","datacontenttype":"application/json","correlationid":"invoice/pausing","causationid":"01a2e3f1-4cb2-7aec-a421-7feda49503cf","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (25, '2027-01-05 03:42:51.703776+00', '01a2e3f1-4d31-72ed-a4fd-08c9a34bd11f', 'sagascope/client', 'sagascope.start', 'third', '@order', 'order/third', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e3f1-4d31-72ed-a4fd-08c9a34bd11f","type":"sagascope.start","source":"sagascope/client","subject":"third","time":"2027-01-05T03:42:51.697Z","datacontenttype":"application/json","data":{},"correlationid":"order/third"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (27, '2027-01-05 03:42:51.82646+00', '01a2e3f1-4d91-755c-b2cb-d6ab820fe3b3', 'xsm/invoice', 'invoice.charge.failed', 'second', 'events', 'invoice/second', '01a2e3f1-4cb9-7491-88f3-6ccb5e76ca4f', 'invoice', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e3f1-4d91-755c-b2cb-d6ab820fe3b3","type":"invoice.charge.failed","source":"xsm/invoice","subject":"second","time":"2027-01-05T03:42:51.793Z","datacontenttype":"application/json","data":{"willRetry":true},"correlationid":"invoice/second","causationid":"01a2e3f1-4cb9-7491-88f3-6ccb5e76ca4f","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (28, '2027-01-05 03:42:51.826606+00', '01a2e3f1-4d92-757e-9a63-f7b81ea9fa48', 'xsm/order', 'order.charge.failed', 'silent', 'events', 'order/silent', '01a2e3f1-4cd5-7ecb-86b4-4f42790376ab', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e3f1-4d92-757e-9a63-f7b81ea9fa48","type":"order.charge.failed","source":"xsm/order","subject":"silent","time":"2027-01-05T03:42:51.794Z","datacontenttype":"application/json","data":{"willRetry":true},"correlationid":"order/silent","causationid":"01a2e3f1-4cd5-7ecb-86b4-4f42790376ab","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (29, '2027-01-05 03:42:51.913725+00', '01a2e3f1-4dfd-7055-9495-c87b69e5c395', 'xsm/order', 'order.charge.failed', 'answering', 'events', 'order/answering', '01a2e3f1-4d29-7f75-aae2-b54e5a5626ae', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e3f1-4dfd-7055-9495-c87b69e5c395","type":"order.charge.failed","source":"xsm/order","subject":"answering","time":"2027-01-05T03:42:51.901Z","datacontenttype":"application/json","data":{"willRetry":true},"correlationid":"order/answering","causationid":"01a2e3f1-4d29-7f75-aae2-b54e5a5626ae","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (30, '2027-01-05 03:42:51.913778+00', '01a2e3f1-4dff-7e49-97ea-f5fe746353f3', 'xsm/order', 'order.charge.failed', 'third', 'events', 'order/third', '01a2e3f1-4d31-72ed-a4fd-08c9a34bd11f', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e3f1-4dff-7e49-97ea-f5fe746353f3","type":"order.charge.failed","source":"xsm/order","subject":"third","time":"2027-01-05T03:42:51.903Z","datacontenttype":"application/json","data":{"willRetry":true},"correlationid":"order/third","causationid":"01a2e3f1-4d31-72ed-a4fd-08c9a34bd11f","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (31, '2027-01-05 03:42:51.929025+00', '01a2e3f1-4e13-7ce2-babc-10db74282d9e', 'xsm/invoice', 'invoice.charge_notify.completed', 'second', 'events', 'invoice/second', '01a2e3f1-4cb9-7491-88f3-6ccb5e76ca4f', 'invoice', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e3f1-4e13-7ce2-babc-10db74282d9e","type":"invoice.charge_notify.completed","source":"xsm/invoice","subject":"second","time":"2027-01-05T03:42:51.923Z","datacontenttype":"application/json","correlationid":"invoice/second","causationid":"01a2e3f1-4cb9-7491-88f3-6ccb5e76ca4f","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (32, '2027-01-05 03:42:51.943961+00', '01a2e3f1-4e20-7154-8c56-b4d83f044b50', 'xsm/order', 'order.charge.completed', 'paused', 'events', 'order/paused', '01a2e3f1-4d3d-7f51-819d-176bb77dc086', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e3f1-4e20-7154-8c56-b4d83f044b50","type":"order.charge.completed","source":"xsm/order","subject":"paused","time":"2027-01-05T03:42:51.936Z","datacontenttype":"application/json","correlationid":"order/paused","causationid":"01a2e3f1-4d3d-7f51-819d-176bb77dc086","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (34, '2027-01-05 03:42:52.081978+00', '01a2e3f1-4eb0-7d45-9eb1-309d4ce070de', 'xsm/order', 'order.charge_wait.completed', 'third', 'events', 'order/third', '01a2e3f1-4e93-7c92-acbd-476f57ef5642', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e3f1-4eb0-7d45-9eb1-309d4ce070de","type":"order.charge_wait.completed","source":"xsm/order","subject":"third","time":"2027-01-05T03:42:52.080Z","datacontenttype":"application/json","correlationid":"order/third","causationid":"01a2e3f1-4e93-7c92-acbd-476f57ef5642","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (35, '2027-01-05 03:42:52.099008+00', '01a2e3f1-4ec1-771c-8c47-b15bd1d9f02a', 'xsm/order', 'order.charge.failed', 'third', 'events', 'order/third', '01a2e3f1-4e93-7c92-acbd-476f57ef5642', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e3f1-4ec1-771c-8c47-b15bd1d9f02a","type":"order.charge.failed","source":"xsm/order","subject":"third","time":"2027-01-05T03:42:52.097Z","datacontenttype":"application/json","data":{"willRetry":true},"correlationid":"order/third","causationid":"01a2e3f1-4e93-7c92-acbd-476f57ef5642","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (36, '2027-01-05 03:42:52.443795+00', '01a2e3f1-500f-7b75-b3cd-3c5015bab009', 'xsm/invoice', 'invoice.charge_wait.completed', 'second', 'events', 'invoice/second', '01a2e3f1-4cb9-7491-88f3-6ccb5e76ca4f', 'invoice', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e3f1-500f-7b75-b3cd-3c5015bab009","type":"invoice.charge_wait.completed","source":"xsm/invoice","subject":"second","time":"2027-01-05T03:42:52.431Z","datacontenttype":"application/json","correlationid":"invoice/second","causationid":"01a2e3f1-4cb9-7491-88f3-6ccb5e76ca4f","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (37, '2027-01-05 03:42:52.443903+00', '01a2e3f1-5010-732b-be67-f254504ea65e', 'xsm/order', 'order.charge_wait.completed', 'third', 'events', 'order/third', '01a2e3f1-4e93-7c92-acbd-476f57ef5642', 'order', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2e3f1-5010-732b-be67-f254504ea65e","type":"order.charge_wait.completed","source":"xsm/order","subject":"third","time":"2027-01-05T03:42:52.432Z","datacontenttype":"application/json","correlationid":"order/third","causationid":"01a2e3f1-4e93-7c92-acbd-476f57ef5642","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.history_p20270105 VALUES ('invoice', '42', 1, '2027-01-05 03:42:42.12062+00', 1, 'event', '01a2e3f1-27bd-7252-bd10-66868f8432cf', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"customer":"Omar Teviot","email":"omar@example.org"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13355:84932f8c', NULL, NULL, NULL, 9, 1799120562114);
INSERT INTO sagascope.history_p20270105 VALUES ('invoice', '42', 2, '2027-01-05 03:42:42.139603+00', 1, 'effect', '3', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"status":"done","value":"completed","context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{"customer":"Omar Teviot","email":"omar@example.org"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'vm:13355:84932f8c', NULL, NULL, NULL, NULL, 1799120562123);
INSERT INTO sagascope.history_p20270105 VALUES ('order', '43', 1, '2027-01-05 03:42:42.164736+00', 2, 'event', '01a2e3f1-27e8-7f07-aee6-68858de0a534', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"customer":"Pia Lund","email":"pia@example.org"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13355:84932f8c', NULL, NULL, NULL, 12, 1799120562161);
INSERT INTO sagascope.history_p20270105 VALUES ('order', '43', 2, '2027-01-05 03:42:42.174881+00', 2, 'effect', '4', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{"customer":"Pia Lund","email":"pia@example.org"}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"ship":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:13355:84932f8c', NULL, NULL, NULL, NULL, 1799120562168);
INSERT INTO sagascope.history_p20270105 VALUES ('order', '43', 3, '2027-01-05 03:42:42.180314+00', 2, 'effect', '5', 'done.invoke.ship', '[{"id":"steps.ship|done.invoke.ship|0","event":"done.invoke.ship","from":"steps.ship","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"status":"done","value":"completed","context":{"results":{"charge":"before","ship":"before"},"compensated":[],"error":null,"input":{"customer":"Pia Lund","email":"pia@example.org"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"ship":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3}}', 'vm:13355:84932f8c', NULL, NULL, NULL, NULL, 1799120562178);
INSERT INTO sagascope.history_p20270105 VALUES ('invoice', '43', 1, '2027-01-05 03:42:42.211604+00', 1, 'event', '01a2e3f1-2819-7bad-a2a0-6920e4ef8ab1', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"customer":"Ravi Sole","email":"ravi@example.org"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13355:84932f8c', NULL, NULL, NULL, 16, 1799120562209);
INSERT INTO sagascope.history_p20270105 VALUES ('invoice', '43', 2, '2027-01-05 03:42:42.225607+00', 1, 'effect', '6', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"status":"done","value":"completed","context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{"customer":"Ravi Sole","email":"ravi@example.org"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'vm:13355:84932f8c', NULL, NULL, NULL, NULL, 1799120562217);
INSERT INTO sagascope.history_p20270105 VALUES ('invoice', 'pausing', 1, '2027-01-05 03:42:51.593727+00', 1, 'event', '01a2e3f1-4cb2-7aec-a421-7feda49503cf', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13355:84932f8c', NULL, NULL, NULL, 19, 1799120571584);
INSERT INTO sagascope.history_p20270105 VALUES ('invoice', 'pausing', 2, '2027-01-05 03:42:51.677185+00', 1, 'effect', '7', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["steps.charge_notify"],"guard":"sagaIsRefusedWithRoundLeft","actions":["sagaEndRound"]}]', '{steps.charge_notify}', '{steps.charge_notify}', 'running', '{"status":"active","value":{"steps":"charge_notify"},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{"charge_notify":{"src":"charge_notify","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"charge_notify":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:13355:84932f8c', NULL, NULL, NULL, NULL, 1799120571668);
INSERT INTO sagascope.history_p20270105 VALUES ('invoice', 'pausing', 3, '2027-01-05 03:42:51.701907+00', 1, 'effect', '8', 'done.invoke.charge_notify', '[{"id":"steps.charge_notify|done.invoke.charge_notify|0","event":"done.invoke.charge_notify","from":"steps.charge_notify","to":["steps.charge_wait"],"actions":["sagaRecord"]}]', '{steps.charge_wait}', '{steps.charge_wait}', 'running', '{"status":"active","value":{"steps":"charge_wait"},"context":{"results":{"charge_notify":null},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"charge_notify":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3}}', 'vm:13355:84932f8c', NULL, NULL, NULL, NULL, 1799120571699);
INSERT INTO sagascope.history_p20270105 VALUES ('invoice', 'second', 1, '2027-01-05 03:42:51.714999+00', 1, 'event', '01a2e3f1-4cb9-7491-88f3-6ccb5e76ca4f', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13355:84932f8c', NULL, NULL, NULL, 20, 1799120571712);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'silent', 1, '2027-01-05 03:42:51.715025+00', 2, 'event', '01a2e3f1-4cd5-7ecb-86b4-4f42790376ab', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"customer":"Una Brack","email":"una@example.org"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13355:84932f8c', NULL, NULL, NULL, 21, 1799120571712);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'answering', 1, '2027-01-05 03:42:51.72711+00', 2, 'event', '01a2e3f1-4d29-7f75-aae2-b54e5a5626ae', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13355:84932f8c', NULL, NULL, NULL, 23, 1799120571724);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'third', 1, '2027-01-05 03:42:51.727137+00', 2, 'event', '01a2e3f1-4d31-72ed-a4fd-08c9a34bd11f', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13355:84932f8c', NULL, NULL, NULL, 25, 1799120571725);
INSERT INTO sagascope.history_p20270105 VALUES ('invoice', 'second', 2, '2027-01-05 03:42:51.824082+00', 1, 'effect', '9', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["steps.charge_notify"],"guard":"sagaIsRefusedWithRoundLeft","actions":["sagaEndRound"]}]', '{steps.charge_notify}', '{steps.charge_notify}', 'running', '{"status":"active","value":{"steps":"charge_notify"},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{"charge_notify":{"src":"charge_notify","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"charge_notify":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:13355:84932f8c', NULL, NULL, NULL, NULL, 1799120571790);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'silent', 2, '2027-01-05 03:42:51.824141+00', 2, 'effect', '10', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["steps.charge_wait"],"guard":"sagaIsRefusedWithRoundLeft","actions":["sagaEndRound"]}]', '{steps.charge_wait}', '{steps.charge_wait}', 'running', '{"status":"active","value":{"steps":"charge_wait"},"context":{"results":{},"compensated":[],"error":null,"input":{"customer":"Una Brack","email":"una@example.org"},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'vm:13355:84932f8c', NULL, NULL, NULL, NULL, 1799120571793);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'answering', 2, '2027-01-05 03:42:51.913555+00', 2, 'effect', '11', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["steps.charge_wait"],"guard":"sagaIsRefusedWithRoundLeft","actions":["sagaEndRound"]}]', '{steps.charge_wait}', '{steps.charge_wait}', 'running', '{"status":"active","value":{"steps":"charge_wait"},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'vm:13355:84932f8c', NULL, NULL, NULL, NULL, 1799120571889);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'third', 2, '2027-01-05 03:42:51.913584+00', 2, 'effect', '12', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["steps.charge_wait"],"guard":"sagaIsRefusedWithRoundLeft","actions":["sagaEndRound"]}]', '{steps.charge_wait}', '{steps.charge_wait}', 'running', '{"status":"active","value":{"steps":"charge_wait"},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'vm:13355:84932f8c', NULL, NULL, NULL, NULL, 1799120571901);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'paused', 1, '2027-01-05 03:42:51.91359+00', 2, 'event', '01a2e3f1-4d3d-7f51-819d-176bb77dc086', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13355:84932f8c', NULL, NULL, NULL, 26, 1799120571903);
INSERT INTO sagascope.history_p20270105 VALUES ('invoice', 'second', 3, '2027-01-05 03:42:51.928217+00', 1, 'effect', '13', 'done.invoke.charge_notify', '[{"id":"steps.charge_notify|done.invoke.charge_notify|0","event":"done.invoke.charge_notify","from":"steps.charge_notify","to":["steps.charge_wait"],"actions":["sagaRecord"]}]', '{steps.charge_wait}', '{steps.charge_wait}', 'running', '{"status":"active","value":{"steps":"charge_wait"},"context":{"results":{"charge_notify":null},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"charge_notify":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3}}', 'vm:13355:84932f8c', NULL, NULL, NULL, NULL, 1799120571923);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'paused', 2, '2027-01-05 03:42:51.943743+00', 2, 'effect', '14', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"ship":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:13355:84932f8c', NULL, NULL, NULL, NULL, 1799120571936);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'third', 3, '2027-01-05 03:42:52.081824+00', 2, 'event', '01a2e3f1-4e93-7c92-acbd-476f57ef5642', 'NEW_CARD', '[{"id":"steps.charge_wait|NEW_CARD|0","event":"NEW_CARD","from":"steps.charge_wait","to":["steps.chargeAgain"],"actions":["sagaReceive"]},{"id":"steps.chargeAgain||0","event":"","from":"steps.chargeAgain","to":["steps.charge"],"actions":["sagaStartRound"]}]', '{steps.chargeAgain,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":2,"received":{"card":"spare"}}},"failures":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":2,"firstRevision":3}},"run":{"number":1,"revision":3}}', 'vm:13355:84932f8c', NULL, NULL, NULL, 33, 1799120572075);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'third', 4, '2027-01-05 03:42:52.098873+00', 2, 'effect', '16', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["steps.charge_wait"],"guard":"sagaIsRefusedWithRoundLeft","actions":["sagaEndRound"]}]', '{steps.charge_wait}', '{steps.charge_wait}', 'running', '{"status":"active","value":{"steps":"charge_wait"},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":2,"received":{"card":"spare"},"left":1}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":2,"firstRevision":3}},"run":{"number":1,"revision":4}}', 'vm:13355:84932f8c', NULL, NULL, NULL, NULL, 1799120572092);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'retrying', 1, '2027-01-05 03:42:52.55034+00', 2, 'event', '01a2e3f1-507e-7885-bb8e-381c043da7f1', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:13355:84932f8c', NULL, NULL, NULL, 38, 1799120572548);
INSERT INTO sagascope.history_p20270105 VALUES ('invoice', 'second', 4, '2027-01-05 03:42:52.44249+00', 1, 'timer', 'xstate.after.946080000000.invoice.steps.charge_wait', 'after.946080000000', '[{"id":"steps.charge_wait|after.946080000000|0","event":"after.946080000000","from":"steps.charge_wait","to":["steps.chargeAgain"],"actions":["sagaKeepReceived"]},{"id":"steps.chargeAgain||0","event":"","from":"steps.chargeAgain","to":["steps.charge"],"actions":["sagaStartRound"]}]', '{steps.chargeAgain,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":2}},"failures":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":2,"firstRevision":4},"charge_notify":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}', 'vm:13355:84932f8c', NULL, NULL, NULL, NULL, 1799120572428);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'third', 5, '2027-01-05 03:42:52.442588+00', 2, 'timer', 'xstate.after.946080000000.order.steps.charge_wait', 'after.946080000000', '[{"id":"steps.charge_wait|after.946080000000|0","event":"after.946080000000","from":"steps.charge_wait","to":["steps.chargeAgain"],"actions":["sagaKeepReceived"]},{"id":"steps.chargeAgain||0","event":"","from":"steps.chargeAgain","to":["steps.charge"],"actions":["sagaStartRound"]}]', '{steps.chargeAgain,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":3,"received":{"card":"spare"}}},"failures":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":3,"firstRevision":5}},"run":{"number":1,"revision":5}}', 'vm:13355:84932f8c', NULL, NULL, NULL, NULL, 1799120572431);
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/invoice/42', '01a2e3f1-27bd-7252-bd10-66868f8432cf', 'ee840d5d3671a21ba94b3978957237cd91939dda37037c58dd947f06f570ebdd', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 03:42:42.119523+00', '2027-01-12 03:42:42.119522+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/43', '01a2e3f1-27e8-7f07-aee6-68858de0a534', 'd6689527520e4c1bf85b9ae2e7008de3ca493b7c3bd14bbb7307c033035044a0', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 03:42:42.164443+00', '2027-01-12 03:42:42.164442+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/invoice/43', '01a2e3f1-2819-7bad-a2a0-6920e4ef8ab1', '8e7c1d5b95e65f516d7e0647c3bb338edaa221c77425fd9b3ed4ca1b0b46176b', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 03:42:42.211363+00', '2027-01-12 03:42:42.211362+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/invoice/pausing', '01a2e3f1-4cb2-7aec-a421-7feda49503cf', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 03:42:51.586461+00', '2027-01-12 03:42:51.586459+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/invoice/second', '01a2e3f1-4cb9-7491-88f3-6ccb5e76ca4f', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 03:42:51.714462+00', '2027-01-12 03:42:51.714461+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/silent', '01a2e3f1-4cd5-7ecb-86b4-4f42790376ab', 'ec1d9fa23845adafdc7fec42bfaa30c0a2124b6aea5f8aae88c2c2dc23c91c02', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 03:42:51.714495+00', '2027-01-12 03:42:51.714495+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/answering', '01a2e3f1-4d29-7f75-aae2-b54e5a5626ae', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 03:42:51.726792+00', '2027-01-12 03:42:51.72679+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/third', '01a2e3f1-4d31-72ed-a4fd-08c9a34bd11f', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 03:42:51.726832+00', '2027-01-12 03:42:51.726832+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/paused', '01a2e3f1-4d3d-7f51-819d-176bb77dc086', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 03:42:51.912376+00', '2027-01-12 03:42:51.912375+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/third', '01a2e3f1-4e93-7c92-acbd-476f57ef5642', 'be3327f53d9989f779f8f20e75860ad20172dea7ebc0982ede26d857d03d90d2', '{"revision":3,"states":["steps.charge"]}', '2027-01-05 03:42:52.081569+00', '2027-01-12 03:42:52.081567+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/retrying', '01a2e3f1-507e-7885-bb8e-381c043da7f1', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 03:42:52.549962+00', '2027-01-12 03:42:52.549961+00');
INSERT INTO sagascope.instance VALUES ('invoice', '42', 'shop', 1, 2, 'done', 'completed', '{completed}', '{"status":"done","value":"completed","context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{"customer":"Omar Teviot","email":"omar@example.org"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'invoice/42', '2027-01-05 03:42:42.119845+00', '2027-01-05 03:42:42.138999+00', '2027-01-05 03:42:42.138999+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', '43', 'shop', 2, 3, 'done', 'completed', '{completed}', '{"status":"done","value":"completed","context":{"results":{"charge":"before","ship":"before"},"compensated":[],"error":null,"input":{"customer":"Pia Lund","email":"pia@example.org"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"ship":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3}}', 'order/43', '2027-01-05 03:42:42.164558+00', '2027-01-05 03:42:42.180162+00', '2027-01-05 03:42:42.180162+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('invoice', '43', 'shop', 1, 2, 'done', 'completed', '{completed}', '{"status":"done","value":"completed","context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{"customer":"Ravi Sole","email":"ravi@example.org"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'invoice/43', '2027-01-05 03:42:42.211441+00', '2027-01-05 03:42:42.225377+00', '2027-01-05 03:42:42.225377+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('invoice', 'pausing', 'shop', 1, 3, 'active', 'running', '{steps.charge_wait}', '{"status":"active","value":{"steps":"charge_wait"},"context":{"results":{"charge_notify":null},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"charge_notify":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3}}', 'invoice/pausing', '2027-01-05 03:42:51.586708+00', '2027-01-05 03:42:51.701793+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'silent', 'shop', 2, 2, 'active', 'running', '{steps.charge_wait}', '{"status":"active","value":{"steps":"charge_wait"},"context":{"results":{},"compensated":[],"error":null,"input":{"customer":"Una Brack","email":"una@example.org"},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'order/silent', '2027-01-05 03:42:51.714736+00', '2027-01-05 03:42:51.811137+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'answering', 'shop', 2, 2, 'active', 'running', '{steps.charge_wait}', '{"status":"active","value":{"steps":"charge_wait"},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'order/answering', '2027-01-05 03:42:51.726891+00', '2027-01-05 03:42:51.913318+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('invoice', 'second', 'shop', 1, 4, 'active', 'running', '{steps.charge}', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":2}},"failures":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":2,"firstRevision":4},"charge_notify":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}', 'invoice/second', '2027-01-05 03:42:51.714669+00', '2027-01-05 03:42:52.442301+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'third', 'shop', 2, 5, 'active', 'running', '{steps.charge}', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":3,"received":{"card":"spare"}}},"failures":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":3,"firstRevision":5}},"run":{"number":1,"revision":5}}', 'order/third', '2027-01-05 03:42:51.726966+00', '2027-01-05 03:42:52.442359+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'paused', 'shop', 2, 2, 'active', 'running', '{steps.ship}', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"ship":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'order/paused', '2027-01-05 03:42:51.912744+00', '2027-01-05 03:42:51.943573+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'retrying', 'shop', 2, 1, 'active', 'running', '{steps.charge}', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'order/retrying', '2027-01-05 03:42:52.550072+00', '2027-01-05 03:42:52.550072+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance_address VALUES (2, '\x7078a8a0ae63493d86fe5f99c6bb2a4eb30fc2df7b2fb948e5ce86a8967089c7', '42', 'invoice');
INSERT INTO sagascope.instance_address VALUES (2, '\x5ca8fbfa0f0be376470f2308a6db1817ebd4cc4c58ba3e6ec8d36dfa135a0deb', '43', 'invoice');
INSERT INTO sagascope.instance_address VALUES (4, '\x1d58ec03be99212b8b3965eccb842d7254d08d398bb3f82ae4d449f41adca8dc', '43', 'order');
INSERT INTO sagascope.instance_address VALUES (4, '\x47c38cd427da4b398719334d019a1598de4865b9e2d5df92f563866848852c89', 'silent', 'order');
INSERT INTO sagascope.instance_field VALUES (1, 'sole', '43', 'invoice', 'Ravi Sole', false);
INSERT INTO sagascope.instance_field VALUES (1, 'teviot', '42', 'invoice', 'Omar Teviot', false);
INSERT INTO sagascope.instance_field VALUES (1, 'ravisole', '43', 'invoice', 'Ravi Sole', true);
INSERT INTO sagascope.instance_field VALUES (1, 'omarteviot', '42', 'invoice', 'Omar Teviot', true);
INSERT INTO sagascope.instance_field VALUES (3, 'pialund', '43', 'order', 'Pia Lund', true);
INSERT INTO sagascope.instance_field VALUES (3, 'lund', '43', 'order', 'Pia Lund', false);
INSERT INTO sagascope.instance_field VALUES (3, 'unabrack', 'silent', 'order', 'Una Brack', true);
INSERT INTO sagascope.instance_field VALUES (3, 'brack', 'silent', 'order', 'Una Brack', false);
INSERT INTO sagascope.instance_field_change OVERRIDING SYSTEM VALUE VALUES (27, 'invoice', 'second');
INSERT INTO sagascope.instance_field_change OVERRIDING SYSTEM VALUE VALUES (28, 'order', 'third');
INSERT INTO sagascope.instance_field_change OVERRIDING SYSTEM VALUE VALUES (29, 'order', 'retrying');
INSERT INTO sagascope.lane_shard VALUES ('reports', 0, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 1, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 2, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 3, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 4, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 5, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 6, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 7, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 8, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 9, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 10, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 11, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 12, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 13, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 14, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 15, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 16, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 17, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 18, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 19, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 20, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 21, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 22, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 23, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 24, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 25, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 26, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 27, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 28, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 29, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 30, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 31, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 32, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 33, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 34, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 35, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 36, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 37, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 38, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 39, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 40, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 63, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 41, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 42, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 43, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 44, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 45, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 46, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 47, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 48, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 49, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 50, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 51, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 52, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 53, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 54, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 55, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 56, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 57, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 58, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 59, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 60, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 61, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('reports', 62, NULL, 2, NULL);
INSERT INTO sagascope.lane_shard VALUES ('shop', 0, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778148+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 1, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778159+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 2, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778162+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 3, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778163+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 4, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778164+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 5, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778165+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 6, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778166+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 7, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778167+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 8, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778168+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 9, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778169+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 10, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.77817+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 11, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778171+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 12, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778172+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 13, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778173+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 14, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778174+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 15, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778175+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 16, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778176+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 17, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778177+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 18, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778178+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 19, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778179+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 20, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.77818+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 21, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778181+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 22, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778182+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 23, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778183+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 24, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778184+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 25, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778185+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 26, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778186+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 27, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778187+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 28, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778188+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 29, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778189+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 30, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.77819+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 31, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778191+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 32, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778192+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 33, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778192+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 34, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778193+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 35, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778194+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 36, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778195+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 37, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778196+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 38, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778197+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 39, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778198+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 40, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778204+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 41, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778205+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 42, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778206+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 43, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778207+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 44, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778208+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 45, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778209+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 46, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.77821+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 47, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778211+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 48, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778212+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 49, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778213+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 50, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778214+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 51, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778215+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 52, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778216+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 53, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778217+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 54, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778218+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 55, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778219+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 56, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.77822+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 57, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778221+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 58, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778222+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 59, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778223+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 60, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778224+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 61, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778225+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 62, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778226+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 63, 'vm:13355:84932f8c', 1, '2027-01-05 03:43:02.778227+00');
INSERT INTO sagascope.letter_source VALUES ('shop', 'shared', '2027-01-05 03:42:52.185622+00', '2027-01-05 03:42:52.120622+00');
INSERT INTO sagascope.letter_tally_change OVERRIDING SYSTEM VALUE VALUES (1, 'shop', '1cb174fddd9a98e2db26f2dca7527b31.913eb418', 'shared', 'imported', 'cart.paid', 'external', 'open', '2027-01-05 03:00:00+00', 1, 0, '');
INSERT INTO sagascope.letter_tally_change OVERRIDING SYSTEM VALUE VALUES (2, 'shop', '11a633c319db4af44972092c053ea9c3.21ca1d1e', 'order', 'paused', 'invoke.ship', 'effect', 'open', '2027-01-05 03:00:00+00', 1, 0, '');
INSERT INTO sagascope.machine VALUES ('invoice', 'shop', 1, '2027-01-05 03:42:41.40523+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.invoice.sagascope.start"}}]', 'null');
INSERT INTO sagascope.machine VALUES ('order', 'shop', 2, '2027-01-05 03:42:41.427225+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.order.sagascope.start"}}]', 'null');
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (1, 'shop', 'invoice', '0.0.0', 'sha256:b3567a01d13e0f4f60065b2238d114838ce2d6e86427ea6f24f18d4a54516f67', '1fe12a484b3de0cc31760ac132bf35917b3fc5a721db9e4b92f79b989dc40c1c', '{"id":"invoice","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"charge","states":{"charge_notify":{"invoke":[{"id":"charge_notify","src":"charge_notify","onDone":[{"target":["#invoice.steps.charge_wait"],"actions":[{"type":"sagaRecord","params":{"step":"charge_notify"}}],"meta":{"publish":{"type":"invoice.charge_notify.completed"}}}],"onError":[{"target":["#invoice.steps.charge_wait"],"actions":[{"type":"sagaContinue","params":{"step":"charge_notify"}}],"meta":{"publish":{"type":"invoice.charge_notify.failed"}}}]}],"meta":{"readOnly":true,"sagaStep":{"continueOn":"any-error","betweenRoundsOf":"charge","isRetried":true}}},"charge_wait":{"after":{"946080000000":[{"target":["#invoice.steps.chargeAgain"],"actions":[{"type":"sagaKeepReceived","params":{"step":"charge"}}],"meta":{"publish":{"type":"invoice.charge_wait.completed"}}}]},"meta":{"sagaStep":{"betweenRoundsOf":"charge"}}},"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#invoice.completed"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}}],"meta":{"publish":{"type":"invoice.charge.completed"}}}],"onError":[{"target":["#invoice.steps.charge_notify"],"guard":{"type":"sagaIsRefusedWithRoundLeft","params":{"step":"charge","rounds":3}},"actions":[{"type":"sagaEndRound","params":{"step":"charge","rounds":3}}],"meta":{"publish":{"type":"invoice.charge.failed"}}},{"target":["#invoice.failed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"invoice.charge.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"rounds":3,"isRetried":true}}},"chargeAgain":{"always":[{"target":["charge"],"actions":[{"type":"sagaStartRound","params":{"step":"charge"}}]}]}}},"compensating":{"initial":"charge","states":{"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#invoice.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}}],"meta":{"publish":{"type":"invoice.charge.compensated"}}}],"onError":[{"target":["#invoice.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":[]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":[]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":[]}}}}', '{}', '2027-01-05 03:42:41.392603+00', NULL, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (2, 'shop', 'order', '0.0.0', 'sha256:45be5190559920813d70128d22180ca0a8c9ed713ad5199f5136ef661dbd038c', '76b6d53643085e87a0b1bfd8ee589245f9c653b678ae093a4de5ec0a73096d85', '{"id":"order","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","meta":{"defer":["NEW_CARD"]},"states":{"steps":{"initial":"charge","states":{"charge_wait":{"on":{"NEW_CARD":[{"target":["#order.steps.chargeAgain"],"actions":[{"type":"sagaReceive","params":{"step":"charge_wait"}}],"meta":{"publish":{"type":"order.charge_wait.completed"}}}]},"after":{"946080000000":[{"target":["#order.steps.chargeAgain"],"actions":[{"type":"sagaKeepReceived","params":{"step":"charge"}}],"meta":{"publish":{"type":"order.charge_wait.completed"}}}]},"meta":{"sagaStep":{"betweenRoundsOf":"charge"}}},"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#order.steps.ship"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}}],"meta":{"publish":{"type":"order.charge.completed"}}}],"onError":[{"target":["#order.steps.charge_wait"],"guard":{"type":"sagaIsRefusedWithRoundLeft","params":{"step":"charge","rounds":3}},"actions":[{"type":"sagaEndRound","params":{"step":"charge","rounds":3}}],"meta":{"publish":{"type":"order.charge.failed"}}},{"target":["#order.failed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"order.charge.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"rounds":3,"isRetried":true}}},"chargeAgain":{"always":[{"target":["charge"],"actions":[{"type":"sagaStartRound","params":{"step":"charge"}}]}]},"ship":{"invoke":[{"id":"ship","src":"ship","onDone":[{"target":["#order.completed"],"actions":[{"type":"sagaRecord","params":{"step":"ship"}}],"meta":{"publish":{"type":"order.ship.completed"}}}],"onError":[{"target":["#order.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"ship","reason":"error"}}],"meta":{"publish":{"type":"order.ship.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}}}},"compensating":{"initial":"ship","states":{"ship":{"invoke":[{"id":"compensate_ship","src":"compensate_ship","onDone":[{"target":["#order.compensating.charge"],"actions":[{"type":"sagaCompensated","params":{"step":"ship"}}],"meta":{"publish":{"type":"order.ship.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"ship","reason":"compensation"}}]}]}]},"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#order.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}}],"meta":{"publish":{"type":"order.charge.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":[]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":[]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":[]}}}}', '{}', '2027-01-05 03:42:41.423538+00', NULL, NULL, NULL);
INSERT INTO sagascope.observer VALUES ('shop', 'checkout', 'bus', NULL, '{cart.opened,cart.paid}', '2027-01-05 03:42:41.441175+00', '{}');
INSERT INTO sagascope.observer VALUES ('shop', 'carrier', 'bus', NULL, '{cart.delivered}', '2027-01-05 03:42:41.441278+00', '{cart.delivered}');
INSERT INTO sagascope.pipe_sample VALUES ('2027-01-05 03:00:00+00', 'all', '', '', 0, 0, 'hour');
INSERT INTO sagascope.pipe_sample VALUES ('2027-01-05 03:42:00+00', 'all', '', '', 0, 0, 'minute');
INSERT INTO sagascope.project_revision VALUES ('reports', '0fb8f0e9fe3f16747eefef3c669a8ce762ce6a1b9caffe3f0e832a39873a5c95', 1, true, NULL, '{}');
INSERT INTO sagascope.project_revision VALUES ('shop', '28fe56d5802b97349e813b0b3068f05abfc65ef80d20c700d366be754a793c80', 1, true, '[{"name":"warehouse","topic":"bus","types":["cart.paid"]}]', '{eu1-}');
INSERT INTO sagascope.redaction_rule VALUES ('reports', '', '{}', '2027-01-05 03:42:37.093057+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', '', '{}', '2027-01-05 03:42:41.444203+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'invoice', '{}', '2027-01-05 03:42:41.44423+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'order', '{}', '2027-01-05 03:42:41.444234+00');
INSERT INTO sagascope.revision_lease VALUES ('01a2e3f1-24a0-7d04-b84b-6a674637a048', 'shop', 1, '2027-01-05 03:42:51.602467+00');
INSERT INTO sagascope.searchable_field OVERRIDING SYSTEM VALUE VALUES (1, 'shop', 'invoice', 'customer', '{}', '2027-01-05 03:42:41.446312+00', NULL, false, '53ae082d-15ee-433e-9fdc-d35377dc79f4', '2027-01-05 03:42:41.446286+00');
INSERT INTO sagascope.searchable_field OVERRIDING SYSTEM VALUE VALUES (2, 'shop', 'invoice', 'email', '{}', '2027-01-05 03:42:41.446467+00', NULL, false, '70d28d55-2305-463f-8113-bc024a8f28e5', '2027-01-05 03:42:41.446466+00');
INSERT INTO sagascope.searchable_field OVERRIDING SYSTEM VALUE VALUES (3, 'shop', 'order', 'customer', '{}', '2027-01-05 03:42:41.446472+00', NULL, false, 'fca4812a-ac19-4190-aa3d-6e21cdbce46e', '2027-01-05 03:42:41.446472+00');
INSERT INTO sagascope.searchable_field OVERRIDING SYSTEM VALUE VALUES (4, 'shop', 'order', 'email', '{}', '2027-01-05 03:42:41.446476+00', NULL, false, '2cd231ad-3501-4653-9241-73196c387242', '2027-01-05 03:42:41.446475+00');
INSERT INTO sagascope.setting VALUES ('size.2027-01-05', '13000039', '2027-01-05 03:42:37.426052+00');
INSERT INTO sagascope.setting VALUES ('retention.reports', '{"policy":{},"letters":{}}', '2027-01-05 03:42:37.893118+00');
INSERT INTO sagascope.setting VALUES ('retention.shop', '{"policy":{},"letters":{}}', '2027-01-05 03:42:41.576741+00');
INSERT INTO sagascope.setting VALUES ('intake.shop bus log carts', '{"sinceMs":1799120561904,"hasReceived":true,"keys":[]}', '2027-01-05 03:42:41.914256+00');
INSERT INTO sagascope.setting VALUES ('erasure.salt', '"d1a36cc6-a928-41eb-843e-7acf020006a5"', '2027-01-05 03:42:49.146852+00');
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.invoice.sagascope.start', 'invoice', 'queue', 'shop', 'sagascope.start', '2027-01-05 03:42:41.437665+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.order.sagascope.start', 'order', 'queue', 'shop', 'sagascope.start', '2027-01-05 03:42:41.437807+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.order.NEW_CARD', 'order', 'queue', 'shop', 'NEW_CARD', '2027-01-05 03:42:41.437814+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', '*', 'shop', 'queue', 'shop', NULL, '2027-01-05 03:42:41.437818+00', NULL);
INSERT INTO sagascope.timer VALUES ('invoice', 'pausing', 'xstate.after.946080000000.invoice.steps.charge_wait', 'shop', 22, 3, 'xstate.after.946080000000.invoice.steps.charge_wait', 'after.946080000000', 'steps.charge_wait', '01a2e3f1-4cb2-7aec-a421-7feda49503cf', 0, '2027-01-05 03:42:51.702721+00', '2056-12-28 03:42:51.70272+00', 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.timer VALUES ('order', 'silent', 'xstate.after.946080000000.order.steps.charge_wait', 'shop', 17, 2, 'xstate.after.946080000000.order.steps.charge_wait', 'after.946080000000', 'steps.charge_wait', '01a2e3f1-4cd5-7ecb-86b4-4f42790376ab', 0, '2027-01-05 03:42:51.827409+00', '2056-12-28 03:42:51.827408+00', 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.timer VALUES ('order', 'answering', 'xstate.after.946080000000.order.steps.charge_wait', 'shop', 48, 2, 'xstate.after.946080000000.order.steps.charge_wait', 'after.946080000000', 'steps.charge_wait', '01a2e3f1-4d29-7f75-aae2-b54e5a5626ae', 0, '2027-01-05 03:42:51.913977+00', '2056-12-28 03:42:51.913977+00', 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.topic VALUES ('shop.commands', 'shop', '2027-01-05 03:42:41.430345+00', NULL);
INSERT INTO sagascope.topic VALUES ('events', 'shop', '2027-01-05 03:42:41.430498+00', NULL);
INSERT INTO sagascope.topic VALUES ('bus', 'shop', '2027-01-05 03:42:41.430504+00', NULL);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-05 03:00:00+00', 'shop', 'shared', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-05 03:42:00+00', 'shop', 'shared', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'shared', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-05 03:00:00+00', 'shop', 'invoice', 4, 2, 0, 0, 0, 0, 9, 7, 4, 0, 0, 6, 0, 2);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-05 03:00:00+00', 'shop', 'order', 5, 2, 0, 0, 0, 0, 10, 7, 5, 0, 0, 7, 0, 1);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-05 03:42:00+00', 'shop', 'invoice', 4, 2, 0, 0, 0, 0, 9, 7, 4, 0, 0, 6, 0, 2);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-05 03:42:00+00', 'shop', 'order', 5, 2, 0, 0, 0, 0, 10, 7, 5, 0, 0, 7, 0, 1);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'invoice', 4, 2, 0, 0, 0, 0, 9, 7, 4, 0, 0, 6, 0, 2);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'order', 5, 2, 0, 0, 0, 0, 10, 7, 5, 0, 0, 7, 0, 1);
INSERT INTO sagascope.work_entry VALUES ('2027-01-05 03:42:51.914142+00', 'shop', 'order', 1, 0, 0, 0, 0, 0, 3, 2, 1, 0, 0, 1, 0, 2);
INSERT INTO sagascope.work_entry VALUES ('2027-01-05 03:42:51.929228+00', 'shop', 'invoice', 0, 0, 0, 0, 0, 0, 1, 1, 0, 0, 0, 0, 0, 0);
INSERT INTO sagascope.work_entry VALUES ('2027-01-05 03:42:51.944168+00', 'shop', 'order', 0, 0, 0, 0, 0, 0, 1, 1, 0, 0, 0, 1, 0, 0);
INSERT INTO sagascope.work_entry VALUES ('2027-01-05 03:42:51.988065+00', 'shop', 'order', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 1);
INSERT INTO sagascope.work_entry VALUES ('2027-01-05 03:42:52.082485+00', 'shop', 'order', 0, 0, 0, 0, 0, 0, 1, 1, 1, 0, 0, 1, 0, 0);
INSERT INTO sagascope.work_entry VALUES ('2027-01-05 03:42:52.099274+00', 'shop', 'order', 0, 0, 0, 0, 0, 0, 1, 1, 0, 0, 0, 0, 0, 1);
INSERT INTO sagascope.work_entry VALUES ('2027-01-05 03:42:52.444501+00', 'shop', 'invoice', 0, 0, 0, 0, 0, 0, 1, 1, 0, 0, 0, 1, 0, 0);
INSERT INTO sagascope.work_entry VALUES ('2027-01-05 03:42:52.444506+00', 'shop', 'order', 0, 0, 0, 0, 0, 0, 1, 1, 0, 0, 0, 1, 0, 0);
INSERT INTO sagascope.work_entry VALUES ('2027-01-05 03:42:52.550554+00', 'shop', 'order', 1, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 1, 0, 0);
INSERT INTO sagascope.work_entry VALUES ('2027-01-05 03:42:52.562085+00', 'shop', 'order', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0);
INSERT INTO sagascope.work_entry VALUES ('2027-01-05 03:42:52.726005+00', 'shop', 'order', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0);
INSERT INTO sagascope.worker VALUES ('vm:13234:09076b8f', 'reports', 'vm', 13234, '0.10.0', '[]', NULL, NULL, '2027-01-05 03:42:37.154076+00', '2027-01-05 03:42:37.391552+00', '2027-01-05 03:42:37.490483+00', NULL, NULL, '{}', NULL, NULL, '[{"keyId":"k1","fingerprint":"2c3767eca986"}]', NULL, '0.10.0', NULL, true);
INSERT INTO sagascope.worker VALUES ('vm:13234:c2eade38', 'reports', 'vm', 13234, '0.10.0', '[]', NULL, NULL, '2027-01-05 03:42:37.901612+00', '2027-01-05 03:42:38.170876+00', '2027-01-05 03:42:38.206961+00', NULL, NULL, '{}', NULL, NULL, '[{"keyId":"k1","fingerprint":"2c3767eca986"}]', NULL, '0.10.0', NULL, true);
INSERT INTO sagascope.worker VALUES ('vm:13355:84932f8c', 'shop', 'vm', 13355, '0.10.0', '[{"machineId":"invoice","version":"0.0.0"},{"machineId":"order","version":"0.0.0"}]', 13400, '2027-01-05 03:42:41.816495+00', '2027-01-05 03:42:41.691815+00', '2027-01-05 03:42:52.776392+00', NULL, NULL, '2027-01-05 03:42:52.776392+00', '{}', '[{"kind":"intake","name":"log carts","broker":"log","queue":"carts","state":"reading","readAgoMs":404,"caughtUpAgoMs":1207,"hasFoundSubject":true},{"kind":"source","name":"shared","broker":"custom","queue":"carts.dlq","isOptional":false,"state":"reading","readAgoMs":404,"caughtUpAgoMs":469,"depth":0}]', '2027-01-05 03:42:52.589622+00', '[{"keyId":"k1","fingerprint":"2c3767eca986"}]', NULL, '0.10.0', NULL, false);
SELECT pg_catalog.setval('sagascope.alert_notice_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.asyncapi_document_id_seq', 5, true);
SELECT pg_catalog.setval('sagascope.call_permit_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.delivery_id_seq', 12, true);
SELECT pg_catalog.setval('sagascope.effect_id_seq', 19, true);
SELECT pg_catalog.setval('sagascope.event_seq', 38, true);
SELECT pg_catalog.setval('sagascope.feed_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.feed_stream_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.instance_field_change_no_seq', 29, true);
SELECT pg_catalog.setval('sagascope.letter_selection_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_tally_change_no_seq', 2, true);
SELECT pg_catalog.setval('sagascope.machine_version_id_seq', 2, true);
SELECT pg_catalog.setval('sagascope.outbox_message_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.replay_job_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.scheduled_event_seq', 1, false);
SELECT pg_catalog.setval('sagascope.searchable_field_id_seq', 4, true);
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
ALTER TABLE ONLY sagascope.event_p20270112
    ADD CONSTRAINT event_p20270112_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270113
    ADD CONSTRAINT event_p20270113_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270118
    ADD CONSTRAINT event_p20270118_pkey PRIMARY KEY (seq, recorded_at);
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
ALTER TABLE ONLY sagascope.history_p20270112
    ADD CONSTRAINT history_p20270112_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270113
    ADD CONSTRAINT history_p20270113_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270118
    ADD CONSTRAINT history_p20270118_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_result
    ADD CONSTRAINT history_result_pkey PRIMARY KEY (effect_id);
ALTER TABLE ONLY sagascope.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (scope, key);
ALTER TABLE ONLY sagascope.instance_address
    ADD CONSTRAINT instance_address_pkey PRIMARY KEY (field_id, digest, subject);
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
CREATE INDEX effect_turn_idx ON sagascope.effect USING btree (project, machine_id, ((queue ||
CASE
    WHEN ((leased_by IS NULL) AND (accepted_at IS NULL) AND ((attempts > 0) OR (COALESCE(brief_call, (call)::text) ~~ '%"earlierAttempts":%'::text))) THEN ('/'::text || src)
    ELSE ''::text
END)), due_at) WHERE (
CASE
    WHEN (status = 'pending'::text) THEN queue
    ELSE NULL::text
END = ANY (ARRAY[''::text, 'large'::text]));
CREATE INDEX event_causation_idx ON ONLY sagascope.event USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_correlation_idx ON ONLY sagascope.event USING btree (correlation_id, seq);
CREATE INDEX event_default_causation_id_idx ON sagascope.event_default USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_default_correlation_id_seq_idx ON sagascope.event_default USING btree (correlation_id, seq);
CREATE INDEX event_id_idx ON ONLY sagascope.event USING btree (id);
CREATE INDEX event_default_id_idx ON sagascope.event_default USING btree (id);
CREATE INDEX event_subject_idx ON ONLY sagascope.event USING btree (subject, seq);
CREATE INDEX event_default_subject_seq_idx ON sagascope.event_default USING btree (subject, seq);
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
CREATE INDEX event_p20270112_causation_id_idx ON sagascope.event_p20270112 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270112_correlation_id_seq_idx ON sagascope.event_p20270112 USING btree (correlation_id, seq);
CREATE INDEX event_p20270112_id_idx ON sagascope.event_p20270112 USING btree (id);
CREATE INDEX event_p20270112_subject_seq_idx ON sagascope.event_p20270112 USING btree (subject, seq);
CREATE INDEX event_p20270113_causation_id_idx ON sagascope.event_p20270113 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270113_correlation_id_seq_idx ON sagascope.event_p20270113 USING btree (correlation_id, seq);
CREATE INDEX event_p20270113_id_idx ON sagascope.event_p20270113 USING btree (id);
CREATE INDEX event_p20270113_subject_seq_idx ON sagascope.event_p20270113 USING btree (subject, seq);
CREATE INDEX event_p20270118_causation_id_idx ON sagascope.event_p20270118 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270118_correlation_id_seq_idx ON sagascope.event_p20270118 USING btree (correlation_id, seq);
CREATE INDEX event_p20270118_id_idx ON sagascope.event_p20270118 USING btree (id);
CREATE INDEX event_p20270118_subject_seq_idx ON sagascope.event_p20270118 USING btree (subject, seq);
CREATE INDEX feed_stream_idx ON sagascope.feed USING btree (stream_id);
CREATE INDEX history_cause_idx ON ONLY sagascope.history USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_default_cause_id_idx ON sagascope.history_default USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270105_cause_id_idx ON sagascope.history_p20270105 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270106_cause_id_idx ON sagascope.history_p20270106 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270107_cause_id_idx ON sagascope.history_p20270107 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270108_cause_id_idx ON sagascope.history_p20270108 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270109_cause_id_idx ON sagascope.history_p20270109 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270110_cause_id_idx ON sagascope.history_p20270110 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270111_cause_id_idx ON sagascope.history_p20270111 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270112_cause_id_idx ON sagascope.history_p20270112 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270113_cause_id_idx ON sagascope.history_p20270113 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270118_cause_id_idx ON sagascope.history_p20270118 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_result_expiry_idx ON sagascope.history_result USING btree (last_step_at);
CREATE INDEX history_result_subject_idx ON sagascope.history_result USING btree (subject);
CREATE INDEX inbox_expiry_idx ON sagascope.inbox USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX inbox_recorded_idx ON sagascope.inbox USING brin (recorded_at);
CREATE INDEX instance_active_idx ON sagascope.instance USING btree (machine_id, phase, started_at) WHERE (status = 'active'::text);
CREATE INDEX instance_address_instance_idx ON sagascope.instance_address USING btree (machine_id, subject);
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
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270112_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270112_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270112_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270112_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270112_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270113_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270113_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270113_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270113_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270113_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270118_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270118_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270118_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270118_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270118_subject_seq_idx;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_default_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_default_pkey;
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
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270112_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270112_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270113_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270113_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270118_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270118_pkey;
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
ALTER TABLE ONLY sagascope.instance_address
    ADD CONSTRAINT instance_address_field_id_fkey FOREIGN KEY (field_id) REFERENCES sagascope.searchable_field(id) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.instance_address
    ADD CONSTRAINT instance_address_machine_id_subject_fkey FOREIGN KEY (machine_id, subject) REFERENCES sagascope.instance(machine_id, subject) ON DELETE CASCADE;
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
