-- A database in format 10, written by the package of commit e0e9c15ec, the final 0.10.0, running project.ts. Do not edit or regenerate it.
-- The order 'paused' lost the responses of its charge, whose row was then dated back by three days. 'waiting' is charged and packed, and
-- the worker was killed during the call of the child of 'packing'. The gift 'kept' was charged without a compensation and then refused,
-- and 'wrapping' is about to be. The ticket 'lost' has an unknown outcome. The debit 'declined' is between the attempts of a 402
-- that was not marked as a refusal. The invoice 'billed' awaits the reply to its request.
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
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_default DEFAULT;
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270105 FOR VALUES FROM ('2027-01-05 00:00:00+00') TO ('2027-01-06 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270106 FOR VALUES FROM ('2027-01-06 00:00:00+00') TO ('2027-01-07 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270107 FOR VALUES FROM ('2027-01-07 00:00:00+00') TO ('2027-01-08 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270108 FOR VALUES FROM ('2027-01-08 00:00:00+00') TO ('2027-01-09 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270109 FOR VALUES FROM ('2027-01-09 00:00:00+00') TO ('2027-01-10 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270110 FOR VALUES FROM ('2027-01-10 00:00:00+00') TO ('2027-01-11 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270111 FOR VALUES FROM ('2027-01-11 00:00:00+00') TO ('2027-01-12 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270112 FOR VALUES FROM ('2027-01-12 00:00:00+00') TO ('2027-01-13 00:00:00+00');
INSERT INTO sagascope._prisma_migrations VALUES ('2877b69d-e43b-4d4c-bdec-43ed71c9051c', 'e0f0745d7a57457557d490549110e94739b0c76ed552b1f82a62a6c4f6cb0ec0', '2027-01-05 13:30:41.289793+00', '20261129220000_first_tables', NULL, NULL, '2027-01-05 13:30:41.083327+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2cd62c50-02a4-491d-999f-88cb13c84976', '5ecd1c1c7ea54e25dd1d88d479dd91af7f8c8abebfba2ccf77a0ff9973d92705', '2027-01-05 13:30:41.322867+00', '20261130000000_checked_changes', NULL, NULL, '2027-01-05 13:30:41.303462+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('57033ad4-d8dc-4570-a49b-c33a8119b760', '0cd8d7cfd7f2a1b29a8c83777b3bd9adb621f70fd144445b426b9152afe4bdec', '2027-01-05 13:30:41.345514+00', '20261130010000_operator_actions', NULL, NULL, '2027-01-05 13:30:41.331983+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d479d701-a8e2-4352-8e72-f4e638efcfa9', 'bc302d181ef99b2b1b8d72105646b6de977a631574df218670fd2ae30dd8f016', '2027-01-05 13:30:41.381099+00', '20261130020000_feeds', NULL, NULL, '2027-01-05 13:30:41.350918+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0092027a-75c2-4485-8d9b-f1f9aa94d764', '3c3978b54427f1ebb92e1e81a0052b5e18ca8c372bc0cc9fccc013176842397c', '2027-01-05 13:30:41.40164+00', '20261130030000_observers', NULL, NULL, '2027-01-05 13:30:41.391636+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cabb609f-c2fc-4cc5-8859-ff6433f7e541', '7388c322cd6c5afca04362f5a1ebca5e19c63b8131e1724de22e2193068216d1', '2027-01-05 13:30:41.426261+00', '20261201000000_lost_sessions', NULL, NULL, '2027-01-05 13:30:41.409598+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('33222101-8b69-4abb-991a-b2b6d42c2244', 'ce0973de962f9cb85dc61a0612aa615023e2af8132fe58fa3574d7e8c24ed403', '2027-01-05 13:30:41.455253+00', '20261201100000_outbox_table', NULL, NULL, '2027-01-05 13:30:41.434534+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d1a9f018-e80c-4b34-bc8a-6571cc7c8b7d', '996a7f49e3292697e9110fe4c99b3bc2daddc7ee7930256712d00b1d66bda9f3', '2027-01-05 13:30:41.480633+00', '20261201110000_scheduled_events', NULL, NULL, '2027-01-05 13:30:41.460269+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f701fb9e-8a85-4992-8afb-0898da7abdb1', '596af120af7eb087bc848d7bae10bf73525a794a09e067ea94c4726cbbbc38ba', '2027-01-05 13:30:41.504075+00', '20261201110100_retention', NULL, NULL, '2027-01-05 13:30:41.489465+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('32496640-590d-4e60-a379-f5584652ed41', 'd12b13aec0bde91581e368f236612108667b765b645bc31435a2755eec09fe8a', '2027-01-05 13:30:41.52696+00', '20261201110200_feed_suspects', NULL, NULL, '2027-01-05 13:30:41.51163+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('54205249-27c0-43d9-b411-e4353f6ce8f3', '212339b615ceee1b7abd68afc02ef072883fe068589d468d82fa80149c011b43', '2027-01-05 13:30:41.578531+00', '20261201120000_replay_jobs', NULL, NULL, '2027-01-05 13:30:41.533212+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('09d235d6-3089-46d2-87c9-9bb4ab7cf844', 'c6c34693941581edaf4214f0a67f7fc26c9e07bdc389ae0586530913bd8639f9', '2027-01-05 13:30:41.604857+00', '20261201120100_letter_care', NULL, NULL, '2027-01-05 13:30:41.588029+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f1bee376-b24e-4af6-9fbc-96f71ebee635', '87a88434dc61af98bbf30ec3cba36a9824ad25c678b43c9a0eee40f4ab2898eb', '2027-01-05 13:30:41.62295+00', '20261201130000_asyncapi_documents', NULL, NULL, '2027-01-05 13:30:41.608545+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b160fe77-ad43-4eff-a26c-63b091d36b4d', '4bebcabbc17fad1eda8866815bb540695e90dbea8d967fa3d112663f12feed4c', '2027-01-05 13:30:41.651131+00', '20261202000000_instance_lists', NULL, NULL, '2027-01-05 13:30:41.629686+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5fef689d-a3b3-42d2-9844-c1fbb4ac4cd5', 'fa679ad0e81369999439933f6b421bebe32dc166b31cad335ebb98eaaa93557d', '2027-01-05 13:30:41.698325+00', '20261202030000_letter_tallies', NULL, NULL, '2027-01-05 13:30:41.654278+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a7c37950-1294-4823-aec1-6744330cbb0a', 'd9a6ae39fb0f09b42e438dcd37ec54aced3bb7c6e1e35215b6d56118b69558e6', '2027-01-05 13:30:41.72288+00', '20261202030100_bulk_work', NULL, NULL, '2027-01-05 13:30:41.705595+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e224884e-38f0-4c16-bb73-5922f79c4fe2', '51b45c581426f9c408be4ce325fa1d044b366093ccf9eaee1c845eba954ed0d6', '2027-01-05 13:30:41.746244+00', '20261202040000_work_counts', NULL, NULL, '2027-01-05 13:30:41.733344+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0672d038-36af-400f-af58-11914ed862d5', '45220481b6ff2dd455db24f7b218f317a9b8850f79450f508e1449f0b0c291ba', '2027-01-05 13:30:41.790176+00', '20261202040100_alerts', NULL, NULL, '2027-01-05 13:30:41.757358+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1e85e47c-017a-4e07-99cb-61ec67666e5a', '5e5c1c44e469097f9f0bc385bbff2bed48a1a0e99c02ac0c84b4f176ed67adb2', '2027-01-05 13:30:41.832716+00', '20261202050000_access', NULL, NULL, '2027-01-05 13:30:41.805599+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9ae6e094-b22d-4800-b57b-5332141296b7', '8a532d002ea2956f530fa7a7a71a44f60b3af4ea20e62f84dd592b0d2cfb685e', '2027-01-05 13:30:41.860506+00', '20261202070000_outbox_vacuum', NULL, NULL, '2027-01-05 13:30:41.841577+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c1723639-03a7-4e77-97c1-bce865e87085', 'df2bb7164f43e9c368009aa6b60698699a344b69d63e55e6d192adec6f96a7ca', '2027-01-05 13:30:41.900039+00', '20261202080000_pipe_samples', NULL, NULL, '2027-01-05 13:30:41.873211+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('56e8716e-15f3-4756-8d55-11ba0560e86a', 'aece57ba37422e64a2de33cf07fe8a3828b7848d869e770ec94aeb6d62e4a81f', '2027-01-05 13:30:41.933563+00', '20261202081500_letters_by_project', NULL, NULL, '2027-01-05 13:30:41.914856+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7ebbc782-f844-4d26-afa5-e293d7ba0ea2', '50fc821c393698e5ebf7ee310e75fa2eeebd8e7e5d0f90e40153a7aca0a349de', '2027-01-05 13:30:41.957866+00', '20261202081600_deliveries_by_event', NULL, NULL, '2027-01-05 13:30:41.943257+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5938771d-7f00-434b-8189-71f4a70a6608', 'af0642d75fd503cfa24b7d6ea293da48da5bee736f2a3ad7b081259200666f3a', '2027-01-05 13:30:41.985279+00', '20261202082000_pipe_hours', NULL, NULL, '2027-01-05 13:30:41.96971+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1aadbf38-bf02-42b1-b514-0f9f5e903e5d', 'ed72b9e115d3352906d367dbfc8beb2134b8315a9237afdb9292893fe9eecf10', '2027-01-05 13:30:42.043877+00', '20261202083000_letter_tally_topics', NULL, NULL, '2027-01-05 13:30:42.003383+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('35d3c48d-4e1f-4547-a102-8432ad97d6d1', '7b4e1d46987015972fc92024db253be59f5ffc5571c3e870b750106146d4aebc', '2027-01-05 13:30:42.085299+00', '20261202090000_redaction_rules', NULL, NULL, '2027-01-05 13:30:42.057705+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e57e8f09-10a4-45f9-ac8a-1ea110e8207d', '82ddb3f895eb47844d4a726d0d3a20701eeb6451806e619ffbea9b5dab48f8d7', '2027-01-05 13:30:42.133278+00', '20261203000000_operations_retention', NULL, NULL, '2027-01-05 13:30:42.107097+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('23eef56b-b3c6-4b11-8ff4-f624ba781de7', '6f151a71453c79b26c6c7571f34bfab1877f377277b902ef9b2b7c995ced3384', '2027-01-05 13:30:42.155328+00', '20261203100000_calls_alone', NULL, NULL, '2027-01-05 13:30:42.143074+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('fecfb0e2-a6c3-46cb-96b3-8687c94eade0', 'cf0ba9c2f9169d9efcea45a01dedcc2279870ebd24e9988fa9d5a6fbce4dce20', '2027-01-05 13:30:42.193917+00', '20261203110000_outbox_timers', NULL, NULL, '2027-01-05 13:30:42.162691+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4335b810-5673-4db5-bed4-ecf283c1e5a7', '8466661bb4b2626a106805446e878a3f1bd96701d30bf0dceb132e5b61a95a47', '2027-01-05 13:30:42.240468+00', '20261203120000_time_budgets', NULL, NULL, '2027-01-05 13:30:42.21381+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8098090f-719f-4582-ad7d-cb211db8f540', '6ae63e1c519a5f23df27bd763b9ada9b4428f1d2510535c8e0821d9e5ec5d826', '2027-01-05 13:30:42.262937+00', '20261203120100_timer_traces', NULL, NULL, '2027-01-05 13:30:42.244662+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7ee876b4-d883-4de2-96ce-ff83e8c21a8d', 'ef79f455062325baae4074462ad423206ed22d5a92603f2889323043a9db84c1', '2027-01-05 13:30:42.293536+00', '20261203140000_proved_addresses', NULL, NULL, '2027-01-05 13:30:42.270041+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('10f2a9d5-c06d-498e-b92b-f66f7807e594', '676eec13cc30d96968e404bb7c1ec1c845350c5bc00a5cb38f07544e4292b172', '2027-01-05 13:30:42.321001+00', '20261203150000_machine_topics', NULL, NULL, '2027-01-05 13:30:42.305244+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('de3b150b-6d55-4af5-98c5-c4cebab74750', '053c513d9e0ecfc66c55a8a18ef32f21e2ef61992588fbd9f6ef4f14a9d78505', '2027-01-05 13:30:42.361295+00', '20261205100000_steps_in_place', NULL, NULL, '2027-01-05 13:30:42.329246+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('3f11f458-4564-4fb8-9d31-63c6fa7e55bc', '48c9cc6fda3df47e348b07dd01b4424fcfc7398a5f47e29636305161eac5259d', '2027-01-05 13:30:42.393948+00', '20261205100100_subject_endings', NULL, NULL, '2027-01-05 13:30:42.370032+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('25b8535f-314f-4485-8053-371c7b9e774e', '0e3f94be8e26561884cfe32e2a9968b1af6ed83dd10b31126ad029f871eaca5b', '2027-01-05 13:30:42.425319+00', '20261224230000_plain_claims', NULL, NULL, '2027-01-05 13:30:42.398458+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4a81cdd8-eab7-4bc7-bdc8-a4969654ccd2', '465b7d1c4fee003d3554f487c6f726d94c94f7f8dee410faecc3e1f4cf719de7', '2027-01-05 13:30:42.453837+00', '20261225010000_selection_exclusions', NULL, NULL, '2027-01-05 13:30:42.434614+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ccc674dc-e406-40b1-9ca9-3a24da3b1834', '0c22e65f430577bf74c85a66a2c32edb5ba1a4f17464ddc3e42fbca334c3cd2c', '2027-01-05 13:30:42.486875+00', '20261225020000_project_revisions', NULL, NULL, '2027-01-05 13:30:42.463794+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b1241170-5423-4145-babb-5cd7b263f044', 'dff941939ef7fa6ba7dd7a54f46f16940ea5d3e4cb5fe12997cb2d57ba6e262e', '2027-01-05 13:30:42.515605+00', '20261225100000_replica_identity', NULL, NULL, '2027-01-05 13:30:42.502424+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('12683ae2-7fd2-49b5-99ab-d70835a945fc', '7ef3253f2258bca0a06fbad26000a2c565dd6b0a62e6ff9812bc8b268b52f791', '2027-01-05 13:30:42.549277+00', '20261225100100_deliveries_by_subject', NULL, NULL, '2027-01-05 13:30:42.522401+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8c85a62c-6b83-4766-9065-4c444f30da2f', '5a864b6bec643049d78fb044711b97be7bad1c7df5aba6af902127d1bee0a01c', '2027-01-05 13:30:42.578599+00', '20261225100200_worker_progress', NULL, NULL, '2027-01-05 13:30:42.556209+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('69fb4e93-fa74-4b47-aa7a-4c717357be78', 'd0806bc5780e44cefdf445c81e38b4652dd3c6fef0a236e6e2184f3d854c2110', '2027-01-05 13:30:42.61502+00', '20261225200000_intake_letters', NULL, NULL, '2027-01-05 13:30:42.585825+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8d701bb2-0626-4c3d-8123-16f1ff82b3b2', '29bc9a923bfaccc30d4b2b547149980ce2963bc6ed29a74742130112347cd55b', '2027-01-05 13:30:42.635552+00', '20261225230000_instance_keys', NULL, NULL, '2027-01-05 13:30:42.625222+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('aef63d62-ee70-4602-9453-45cd1c505928', '376e9123f7c1bfb2b13534a84895d28017666320c2ffe86f09b5f336f8318b70', '2027-01-05 13:30:42.681454+00', '20261226000000_service_limits', NULL, NULL, '2027-01-05 13:30:42.648305+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('82775a04-aabf-4585-931a-ad1a8088a6d4', '530d6e9658bd9036b396ca063c87512533bff63a4d8f00ab88b657f823501467', '2027-01-05 13:30:42.705742+00', '20261226000100_missing_versions', NULL, NULL, '2027-01-05 13:30:42.689344+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('24340f8e-f7b3-41b1-b9b3-9f4aef7e3c2e', '85cf9a4ece320970a6e95dd666f550790443bd05bffc0d3984594260f5729055', '2027-01-05 13:30:42.735682+00', '20261226010000_search', NULL, NULL, '2027-01-05 13:30:42.709347+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('df0cdba2-81a6-49af-8a93-6cd505a7e02a', 'a5407e4f4dad4511ab3559aaf373f386bc08042fedc8bba92ada97d6515425f3', '2027-01-05 13:30:42.75781+00', '20261226010100_instance_jobs', NULL, NULL, '2027-01-05 13:30:42.744517+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('319c0a78-9061-460b-8355-77ffd42aad08', '21467fd03e80a7065ea1b13ee5d29cab6dd7a3e5fdabe95d16dedd51f3ff1eeb', '2027-01-05 13:30:42.773921+00', '20261226030000_dead_letter_sources', NULL, NULL, '2027-01-05 13:30:42.763854+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8a492f4a-a576-416b-81fe-42f55addc21f', '4d62ad1206fcc97b94a475fdeaf0602cce7a5edb62218c89b8a79071e470b24c', '2027-01-05 13:30:42.823461+00', '20261226050000_history_patches', NULL, NULL, '2027-01-05 13:30:42.805389+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('52df8911-b4dd-4802-9f87-9126f2d5daef', '60b1bcd18af756fd19baa1ca2ec6aba01ee5f1f9ec7225a54f62dbcf231e5cb0', '2027-01-05 13:30:42.8693+00', '20261226060000_letter_source_names', NULL, NULL, '2027-01-05 13:30:42.841942+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f235fc04-fe01-45c1-bcc1-45f0c1a524d2', '3d5471bc054ec9fa647cc5529679c6042fb69764416c8368b0b0ccee7c3cb413', '2027-01-05 13:30:42.90402+00', '20261226080000_scheduled_deliveries', NULL, NULL, '2027-01-05 13:30:42.8764+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f4c2f638-9a3d-49e1-9d90-523b9e746bfc', '8a59d4fdfecec71fa4a50023eda409a35824839f8367ac17bc85d10ed9511bbf', '2027-01-05 13:30:42.928693+00', '20261226090000_bulk_compensate', NULL, NULL, '2027-01-05 13:30:42.91093+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c2df8571-8278-49ea-b949-2192e4e3bfd7', '12ff773636ac20cf9e7fb93d68ca4148ecae3829281f1ded3506ace7691cc3b5', '2027-01-05 13:30:42.950227+00', '20261226095000_input_status', NULL, NULL, '2027-01-05 13:30:42.934049+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ac0b4780-4795-4cf6-bb00-b95fecb1abc7', 'dd5ca803e8669a10768c2b1a49d0ddcc9f0ec79172fadb4efea2df50224c1a36', '2027-01-05 13:30:42.963557+00', '20261226100000_message_keys', NULL, NULL, '2027-01-05 13:30:42.954841+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('02322d98-fbcc-4b33-90c9-c23ab9312c51', '4800e2a5c14b372d8a78430f752af84252e947aa70ae218617a918c5c90ea316', '2027-01-05 13:30:42.98731+00', '20261226110000_seal_key_checks', NULL, NULL, '2027-01-05 13:30:42.969208+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2a949a95-ac55-4375-8ebe-637a8d62f7a8', '77730cbf477364ba320b76a9515e2d52e853320f8ecb1d13ad29cb07e618ad03', '2027-01-05 13:30:43.025287+00', '20261226110100_sent_replays', NULL, NULL, '2027-01-05 13:30:43.001345+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7dbdcc1d-23c7-4b92-8658-bef8f1f46950', 'da66e295abd70314a47e4fea06f43deaccaaace14dd30a880517b81cd5eb83fc', '2027-01-05 13:30:43.069385+00', '20261226120000_erasable_audit', NULL, NULL, '2027-01-05 13:30:43.037833+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('54c03bdd-3f87-477d-9eba-b031faccc972', '45fa9f2fa8c6d1864fc1851d18aa42b1d746a0899fdd12336982f3d16134dd14', '2027-01-05 13:30:43.107853+00', '20261226120100_erasure', NULL, NULL, '2027-01-05 13:30:43.077585+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('dbeb1581-7fad-4da4-988a-c9bd5a1b7877', '2e277d110f395c443d5f800f4adb84afa62cfa66d86ce003c7b78e8a38d5cb5b', '2027-01-05 13:30:43.149746+00', '20261226130000_sign_in_controls', NULL, NULL, '2027-01-05 13:30:43.117437+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d33d297f-f42a-4bdf-8920-3fd149c290b2', '83691668e1179233783b76075dd6f821d90e8532911698fd60ecbd3981bd3ad0', '2027-01-05 13:30:43.18937+00', '20261226140000_token_ancestry', NULL, NULL, '2027-01-05 13:30:43.161221+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5713655d-3d22-4e27-b281-99beb78831d4', '88f87b27fd23c6a76cb975b34fdcdd7050faa0b280e8c5a120e1ca7944f0dbfe', '2027-01-05 13:30:43.21374+00', '20261226140100_step_cause', NULL, NULL, '2027-01-05 13:30:43.201248+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6daf271c-ba1c-4783-aefb-01b3f4d15751', '77ef47a20ef262ebd1e5e85d2775176702652448505f9490c2be14a54dabf5fa', '2027-01-05 13:30:43.244913+00', '20261226140200_token_limits', NULL, NULL, '2027-01-05 13:30:43.222151+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('70b4309e-d735-4782-b015-1d7770e43123', 'd87d24ffcb77de812b1ce62ce0482d3b0c732d706f8b45c26bd5318caa1200b4', '2027-01-05 13:30:43.269289+00', '20261226150000_approval', NULL, NULL, '2027-01-05 13:30:43.250113+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('af47e767-26fa-40c3-9a34-829517be405a', '996161f593ba8f10675069b6fd68b15d9baf7e6c80cda3eeac2387f67879fb68', '2027-01-05 13:30:43.298482+00', '20261226160000_version_code', NULL, NULL, '2027-01-05 13:30:43.276879+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ce8cb7e3-fb5c-4a73-9fb6-7663dca4ed45', '98f8b9533573a818262390dc1412de3173018cdb9e994da7129e25521910c79d', '2027-01-05 13:30:43.321286+00', '20261226180000_saved_previews', NULL, NULL, '2027-01-05 13:30:43.308119+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5d4f9df2-f3fc-4cc0-be6e-1835047853ce', 'f22cb7d9d7ea1ceb4c8f6942c3e5cfdce05b68e1a3f2ecf802f14170b4896cd4', '2027-01-05 13:30:43.349589+00', '20261226210000_step_time', NULL, NULL, '2027-01-05 13:30:43.329565+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('23297eb2-ccd3-4e40-8800-215cb10dbef3', '49833ac3cf218b70b2fcac38dd1bab1166ebab739b020e338bf8635c9f94f5d9', '2027-01-05 13:30:43.376175+00', '20261226220000_item_groups', NULL, NULL, '2027-01-05 13:30:43.35721+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('99b7c6e9-5c7b-4a8e-a923-ce4f120f7332', 'c2cce03aaa5b8b2d1db7fe1fcd188c9c7e6225f976f96ba5e4053f4cd5a6f00d', '2027-01-05 13:30:43.417295+00', '20261226230000_call_limits', NULL, NULL, '2027-01-05 13:30:43.38922+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('bf78333f-433e-4d84-a13d-6123454f9bbc', '8cc10f0f72218ee99525a98da1cdf84e19c20844c87b09ff5eb923c0565eebf5', '2027-01-05 13:30:43.445299+00', '20261227000000_recurring_schedules', NULL, NULL, '2027-01-05 13:30:43.425662+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('70d2dd6a-8a9f-4a2e-98d1-223c8c489f25', 'dd3fc2c05866928ab289411c0a1e1806119b19cf72ecc502291c7adec995d987', '2027-01-05 13:30:43.482617+00', '20261227020100_saga_failures', NULL, NULL, '2027-01-05 13:30:43.456362+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('55c3d4a5-2431-44b9-9f8b-89c7123a705e', '5a60287b080f2bd5b6810abb5a7bc2d9191012e5748fc45a88641de2860a3353', '2027-01-05 13:30:43.51507+00', '20261227040000_machine_starts', NULL, NULL, '2027-01-05 13:30:43.490227+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8ea7c623-fb5e-4e41-9959-232a18f9f53b', '71f10d3a05e0da87f886e00df6798941b397a0417c68eca4f66628df5aeb6d94', '2027-01-05 13:30:43.556336+00', '20261227050000_instance_resumed_at', NULL, NULL, '2027-01-05 13:30:43.530118+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b383a0b1-a91a-4c5c-a11c-846138bd7cb8', '08bf5fdf97a1c09183cc049e29130ecf6e05e1def2c0d03f7f5c4ec269d816a7', '2027-01-05 13:30:43.591541+00', '20261228000000_stalled_workers', NULL, NULL, '2027-01-05 13:30:43.568885+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e78e1bb4-c6d1-48fd-bd65-06fb34ea1f28', 'bb7a14c7dbccaff578424bc6d68a3bb540cb469dde8708c02fde431de208b45c', '2027-01-05 13:30:43.62203+00', '20261228040000_retries', NULL, NULL, '2027-01-05 13:30:43.601223+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cf279cdc-d507-41ff-acfb-732a8f21715a', '2b883805d70d97f481bc810fa164075cc2024a6da76bee8f92d3ee5fde6121cc', '2027-01-05 13:30:43.646898+00', '20261229010000_skipped_runs', NULL, NULL, '2027-01-05 13:30:43.633211+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('3f9724ff-b9e2-49b4-9856-39ba137eb223', '021aabc8e34fcc5d663a26deaf00bb245753a1f950c324a8288cf316b3efaab9', '2027-01-05 13:30:43.709287+00', '20261230000000_lz4', NULL, NULL, '2027-01-05 13:30:43.672837+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('08d80a6f-d341-4bf2-a4b5-c7a32994f6d7', '19cffad80812be72aa5c265c15865aa8ed40b1477152d647f46dc73e8c950a57', '2027-01-05 13:30:43.743424+00', '20261230010000_retrying_calls', NULL, NULL, '2027-01-05 13:30:43.719198+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4540f314-5948-42fd-9a54-65be9e82e24f', '81fb8c0449c0091dbc6a7d3837b2464be7a2e63687416fd4338a2ea7fc4228a3', '2027-01-05 13:30:43.782715+00', '20261230020000_key_lookups', NULL, NULL, '2027-01-05 13:30:43.764536+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('475f5c84-5629-4bd8-bd03-4d306821ca2d', '843f0dcfa74d2d5b2c09df1df91d4dea470de86e3029dc79c7486728c80cd1cc', '2027-01-05 13:30:43.817218+00', '20261230030000_oldest_release', NULL, NULL, '2027-01-05 13:30:43.791544+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ba936e44-5776-44a4-bfd4-40bb1a9ac0c4', '9d872669f49feb3a247de17bdefc004777325cc222d066cc499f4efe770feabb', '2027-01-05 13:30:43.83456+00', '20261230040000_shares', NULL, NULL, '2027-01-05 13:30:43.825225+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c5d6e699-9bc1-4d50-8497-c2279db507dd', 'f65306735dab1b3b89a3a088c62d67d5292a087a92d19c4f15758dbaef70b6c9', '2027-01-05 13:30:43.855562+00', '20261230050000_misread_commands', NULL, NULL, '2027-01-05 13:30:43.840754+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d454b21e-88d8-4e62-8a4e-caa1a052afe4', 'dd9e0bff0db70a7cfa125c9cafb30dda32543e03c5f683beeb4e55b963ae89f7', '2027-01-05 13:30:43.878857+00', '20261231000000_key_history', NULL, NULL, '2027-01-05 13:30:43.863444+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('408df3a1-3d4c-4648-98b5-43b1be46a618', '9e9655091ab9104b76d5c0b739d6915d1efd355996833aa464c4efd291acc8f3', '2027-01-05 13:30:43.899279+00', '20261231010000_pending_calls', NULL, NULL, '2027-01-05 13:30:43.885422+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d49b98e9-3a22-4111-a4f5-b1871b2241e7', 'c7c2a74f8982e6fc134fe205cb92efe8691a010f1443eaf82903ed9a2b68cd4c', '2027-01-05 13:30:43.924688+00', '20261231020000_result_references', NULL, NULL, '2027-01-05 13:30:43.913442+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2af1c5da-b627-4112-97d9-43025a9ef214', 'cab6f0211e4f87609cbfef6b827a2eeb0d3aa9a555aebc1fa3f063b9e8a37720', '2027-01-05 13:30:43.971851+00', '20270103010000_incident_alerts', NULL, NULL, '2027-01-05 13:30:43.936906+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0f6e9dc1-f458-4860-8a9d-f4fb87f91364', '36be10b4546e293e1237c96250900974995643747dc47d9d1861dbcbebb793ca', '2027-01-05 13:30:44.001848+00', '20270103020000_alert_delivery', NULL, NULL, '2027-01-05 13:30:43.979185+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9fadd3a0-fd5b-4e1b-b0ab-3c33d46795ba', 'e1ce21d2c75a9d8b0f929cad33d414d295933c3c9d32a657bb835bb9436e2af2', '2027-01-05 13:30:44.019232+00', '20270103020100_selected_evidence', NULL, NULL, '2027-01-05 13:30:44.005271+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('271c6c39-9834-47e8-b02e-39d3a893acbc', 'ff2fed55faa57737889ddd49c23cfaac91254780c5f0a145ab91596e55fb88a8', '2027-01-05 13:30:44.053239+00', '20270103030000_last_lookup', NULL, NULL, '2027-01-05 13:30:44.025206+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e902b377-e26e-43c6-8a3f-c6325d7441e3', '7312e84baf328f50aa78fb5a6804040585b3344c6442e3f5405c7a18b55e6fd9', '2027-01-05 13:30:44.077896+00', '20270103040000_timer_correlation', NULL, NULL, '2027-01-05 13:30:44.066402+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b8c52b00-26ff-45fe-95df-25d9ee5ac8f4', '69371dab0c818acb8e901d81e6a86044f89f1bcd801cf8294844bde5ba7ac64a', '2027-01-05 13:30:44.101843+00', '20270103060000_readable_reports', NULL, NULL, '2027-01-05 13:30:44.089219+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9f1c5669-9ca7-4ded-8539-e814f24d4219', 'c1b9c55cd69a2591f668fbc2be00eeffc5ee1caa21c42b9dba77d2fd09150114', '2027-01-05 13:30:44.123003+00', '20270103060100_stored_reports', NULL, NULL, '2027-01-05 13:30:44.109927+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f8aa7994-1ebc-49df-9309-e06374b1f4ad', '97fe987854c87777de822a007152972457e979ac171ab7003c9063a0bea3d4ab', '2027-01-05 13:30:44.162395+00', '20270104010000_stored_edits', NULL, NULL, '2027-01-05 13:30:44.130522+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('aa3bd9af-9bfb-4f80-b5c9-d1d1574f4394', '8dbb3262ad2b39dd008618950afdc18f50a6e46d4379aa56197a2c767e3c09da', '2027-01-05 13:30:44.187061+00', '20270104020000_alert_places', NULL, NULL, '2027-01-05 13:30:44.171957+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d5bde3c3-1b77-432f-8811-4aa611f27f02', '793bbc9e735dfa989211b069ccc56d28ed406d9f4be6112e7de8b82d8889b775', '2027-01-05 13:30:44.217283+00', '20270105000000_call_turns', NULL, NULL, '2027-01-05 13:30:44.199032+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cf902d82-4291-448d-85ba-9442a5407a4f', 'db79032c2537083c1e62a0b0125235d78b454f731520862cd043e47be3912687', '2027-01-05 13:30:44.243443+00', '20270105010000_receivers', NULL, NULL, '2027-01-05 13:30:44.229857+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2f57a01c-c4c9-40f9-bf98-0a9a4e66df5c', 'bdfa7af375485e0460000f2a2aaff603037c2eb2bf3baf739b5be32b024dfe7e', '2027-01-05 13:30:44.270453+00', '20270105030000_event_sent_at', NULL, NULL, '2027-01-05 13:30:44.254114+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c0133bba-4064-4311-ba73-b3147a08d9aa', 'b2f86a48114539866f056b7692ad186f12b044caca956565573a3ed1ecc63a19', '2027-01-05 13:30:44.300772+00', '20270105040000_failed_consumer', NULL, NULL, '2027-01-05 13:30:44.28295+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1743a310-a82f-41cd-b5ed-48b5c185a7ee', '3ebdaf3df47127d4b06f55d5067baf2362442fd25399d2cd0ea6dcf8f97a9889', '2027-01-05 13:30:44.328059+00', '20270105040100_subject_prefixes', NULL, NULL, '2027-01-05 13:30:44.310606+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c3d7a63c-b6bd-4c40-86bd-0a27ea6fba98', '3c45a7f266e51fae5a0f78df6a21e0dfb75a8c31990ed53c0fb6827d7dba4d66', '2027-01-05 13:30:44.351535+00', '20270105060000_single_runs', NULL, NULL, '2027-01-05 13:30:44.335045+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a9eea1f2-7bd4-4088-a7c6-446f3ce184a1', '2154378044b6fe55ab428e1ad38e14c9cabee23b28b037aae05edf1d71a52d08', '2027-01-05 13:30:44.382065+00', '20270106010000_searchable_addresses', NULL, NULL, '2027-01-05 13:30:44.358647+00', 1);
INSERT INTO sagascope.alert_watch VALUES (true, 'vm:5678:7c3e9d50', '2027-01-05 13:31:15.688948+00', '2027-01-05 13:31:00.688949+00', 'vm:5678:7c3e9d50', 'vm:5678:7c3e9d50', '2027-01-05 13:30:50.668584+00');
INSERT INTO sagascope.dead_letter VALUES ('01a2e60b-9035-7437-9119-df7438db5c10', 'shop', 'order', 'effect:1', 'effect', 'paused', 'order', 'paused', 1, '0.0.0', 'sha256:27ba6418243d54ffec6f12b4c757b1fa3cae6a2f41a1576b632d95673c6faba8', 1, '{steps.charge}', NULL, 'invoke.charge', '01a2e60b-8e9d-7526-b245-1d6ab69b8d23', 'order/paused', 1, 2, '[{"name":"Error","message":"socket hang up","code":"ECONNRESET","at":"2027-01-05T13:30:47.075Z","attempt":1,"source":"charge","stack":"at file:///project-0.mjs:29:25","outcomeUnknown":true},{"name":"Error","message":"socket hang up","code":"ECONNRESET","at":"2027-01-05T13:30:47.221Z","attempt":2,"source":"charge","stack":"at file:///project-0.mjs:29:25","outcomeUnknown":true}]', '31c6a36aa4c140f25202711472d22d3e.9d299bd7', 'Error: socket hang up', '{"specversion":"1.0","id":"01a2e60b-8e9d-7526-b245-1d6ab69b8d23","type":"sagascope.start","source":"sagascope/client","subject":"paused","time":"2027-01-05T13:30:46.813Z","datacontenttype":"application/json","data":{"order":"paused"},"correlationid":"order/paused"}', '[]', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"paused"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', '\x01026b3183c2320b21ca37bedbf05a9a556e0ba74d093e91377f9bd1f88d82ddb95b628a9786a7ac0553a7617fd1f93670e1d1e46fd4ac3e38f3cb19ee5eddbd7c967b229a0fdd9de8ef828f62e09362d3e723f2e43c8c9fb2616b1db13507a64dc9f36eec6d0f25393306032e8dda72a004189374ba12813df24cb303d3156009502edb509d9547cf3ea4f06971a33886a63eee9209f1a019528b2f31a943ef9f90bc2887d0f1ded1ed8b61df96c54ba74442cf2932c85eaf53666ce017ea709c351c97de4633f8fd0a7a8ddc976adb4f499864876293c48dae97c5e1ee9b7c49468f1a6920e0e99f5599ed2ef09262f77bf516b257dad7b66cb56a4f83477b0213096478aad3f4a33f7db4a0f31bcdbdacc2f1d36c2f241cc3ead9d3261eb1ee1fc6c675a919a68b', 'k1', '2027-01-05 13:30:47.246524+00', '2027-01-05 13:30:47.246524+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e60b-9924-78ea-8991-cc1eb4cc20ac', 'shop', 'ticket', 'call:ticket/lost/charge/1', 'effect', 'unknown_outcome', 'ticket', 'lost', 4, '0.0.0', 'sha256:bce19638e66de51a51ffe403bad06e79e3b65c792bd2de647be87908f6adca32', 2, '{failed}', NULL, 'invoke.charge', '01a2e60b-98cd-7760-aefe-42120adeba81', 'ticket/lost', NULL, 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: socket hang up","at":"2027-01-05T13:30:49.508Z","attempt":1,"source":"charge","report":"unconfirmed"}]', '3d83180ffce6fb310c7c060e38efe7a9.9d299bd7', 'UnknownOutcome: step ''charge'' may have taken effect and was not compensated: socket hang up', NULL, '[]', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"socket hang up","code":"ECONNRESET"},"input":{"order":"lost"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', NULL, NULL, '2027-01-05 13:30:49.554204+00', '2027-01-05 13:30:49.554204+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e60b-9035-7437-9119-df7438db5c10', 1, '2027-01-05 13:30:47.247879+00', 'paused', 2, '[{"name":"Error","message":"socket hang up","code":"ECONNRESET","at":"2027-01-05T13:30:47.075Z","attempt":1,"source":"charge","stack":"at file:///project-0.mjs:29:25","outcomeUnknown":true},{"name":"Error","message":"socket hang up","code":"ECONNRESET","at":"2027-01-05T13:30:47.221Z","attempt":2,"source":"charge","stack":"at file:///project-0.mjs:29:25","outcomeUnknown":true}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e60b-9924-78ea-8991-cc1eb4cc20ac', 1, '2027-01-05 13:30:49.55508+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: socket hang up","at":"2027-01-05T13:30:49.508Z","attempt":1,"source":"charge","report":"unconfirmed"}]');
INSERT INTO sagascope.delivery_claim VALUES ('vm:5678:7c3e9d50', 'shop', '{11}', false, '2027-01-05 13:30:52.952573+00');
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (2, 'shop', 15, 'order', 'waiting', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"waiting"}}}', 'order/waiting/charge/1', '01a2e60b-90cb-78e6-938d-8bc5a1f44065', 0, 'done', 1, '2027-01-05 13:30:47.383642+00', NULL, 1, NULL, '2027-01-05 13:30:47.383642+00', '2027-01-05 13:30:47.383636+00', '2027-01-05 13:30:47.399351+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (4, 'shop', 35, 'parcel', 'order/waiting/pack/1', 1, 'box', 'invoke', 'box', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"waiting"}},"distrustsErrors":true,"pausesOnBugs":true}', 'parcel/order/waiting/pack/1/box/1', '01a2e60b-90f6-70ef-ab8f-f25fd6d67758', 1, 'done', 1, '2027-01-05 13:30:47.464233+00', NULL, 1, NULL, '2027-01-05 13:30:47.464233+00', '2027-01-05 13:30:47.464192+00', '2027-01-05 13:30:47.473676+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (5, 'shop', 35, 'parcel', 'order/waiting/pack/1', 2, 'label', 'invoke', 'label', '{"input":null,"event":{"type":"done.invoke.box","payload":"before"},"context":{"results":{"box":"before"},"compensated":[],"error":null,"input":{"order":"waiting"}},"distrustsErrors":true,"pausesOnBugs":true}', 'parcel/order/waiting/pack/1/label/1', '01a2e60b-90f6-70ef-ab8f-f25fd6d67758', 1, 'done', 1, '2027-01-05 13:30:47.477061+00', NULL, 1, NULL, '2027-01-05 13:30:47.477061+00', '2027-01-05 13:30:47.477057+00', '2027-01-05 13:30:47.491349+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (3, 'shop', 15, 'order', 'waiting', 2, 'pack', 'invoke', 'pack', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{"order":"waiting"}},"child":{"machineId":"parcel"}}', 'order/waiting/pack/1', '01a2e60b-90cb-78e6-938d-8bc5a1f44065', 0, 'done', 1, '2027-01-05 13:30:47.491625+00', NULL, 3, NULL, '2027-01-05 13:30:47.406554+00', '2027-01-05 13:30:47.507366+00', '2027-01-05 13:30:47.523117+00', '{"box":"before","label":"before"}', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"parcel","subject":"order/waiting/pack/1"}}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (6, 'shop', 24, 'order', 'packing', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"packing"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"packing"}}}', 'order/packing/charge/1', '01a2e60b-92c5-7e95-9383-4fde4710bcc5', 0, 'done', 1, '2027-01-05 13:30:47.891005+00', NULL, 1, NULL, '2027-01-05 13:30:47.891005+00', '2027-01-05 13:30:47.890999+00', '2027-01-05 13:30:47.900855+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (7, 'shop', 24, 'order', 'packing', 2, 'pack', 'invoke', 'pack', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{"order":"packing"}},"child":{"machineId":"parcel"}}', 'order/packing/pack/1', '01a2e60b-92c5-7e95-9383-4fde4710bcc5', 0, 'pending', 0, '9999-01-01 00:00:00+00', NULL, 2, NULL, '2027-01-05 13:30:47.901402+00', '2027-01-05 13:30:47.901397+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"parcel","subject":"order/packing/pack/1"}}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (8, 'shop', 26, 'parcel', 'order/packing/pack/1', 1, 'box', 'invoke', 'box', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"packing"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"packing"}},"distrustsErrors":true,"pausesOnBugs":true}', 'parcel/order/packing/pack/1/box/1', '01a2e60b-92f5-74b7-aeb7-e8c62ad50148', 1, 'done', 1, '2027-01-05 13:30:47.963779+00', NULL, 1, NULL, '2027-01-05 13:30:47.963779+00', '2027-01-05 13:30:47.963773+00', '2027-01-05 13:30:47.971221+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (10, 'shop', 27, 'gift', 'kept', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"kept"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"kept"}}}', 'gift/kept/charge/1', '01a2e60b-94c9-7b6e-bfd6-c6e668f574cc', 0, 'done', 1, '2027-01-05 13:30:48.413236+00', NULL, 1, NULL, '2027-01-05 13:30:48.413236+00', '2027-01-05 13:30:48.413175+00', '2027-01-05 13:30:48.435029+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (11, 'shop', 23, 'gift', 'wrapping', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"wrapping"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"wrapping"}}}', 'gift/wrapping/charge/1', '01a2e60b-96cc-7e74-800f-79f22343583c', 0, 'done', 1, '2027-01-05 13:30:48.941715+00', NULL, 1, NULL, '2027-01-05 13:30:48.941715+00', '2027-01-05 13:30:48.94171+00', '2027-01-05 13:30:48.953607+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (12, 'shop', 29, 'ticket', 'lost', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"lost"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"lost"}}}', 'ticket/lost/charge/1', '01a2e60b-98cd-7760-aefe-42120adeba81', 0, 'failed', 1, '2027-01-05 13:30:49.439869+00', NULL, 1, NULL, '2027-01-05 13:30:49.439869+00', '2027-01-05 13:30:49.43983+00', '2027-01-05 13:30:49.528151+00', NULL, '[{"name":"Error","message":"socket hang up","code":"ECONNRESET","at":"2027-01-05T13:30:49.506Z","attempt":1,"source":"charge","stack":"at file:///project-0.mjs:29:25","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (1, 'shop', 26, 'order', 'paused', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"paused"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"paused"}}}', 'order/paused/charge/1', '01a2e60b-8e9d-7526-b245-1d6ab69b8d23', 0, 'dead', 2, '2027-01-05 13:30:47.096105+00', NULL, 2, NULL, '2027-01-02 13:30:47.037049+00', '2027-01-02 13:30:47.114316+00', '2027-01-05 13:30:47.236337+00', NULL, '[{"name":"Error","message":"socket hang up","code":"ECONNRESET","at":"2027-01-05T13:30:47.075Z","attempt":1,"source":"charge","stack":"at file:///project-0.mjs:29:25","outcomeUnknown":true},{"name":"Error","message":"socket hang up","code":"ECONNRESET","at":"2027-01-05T13:30:47.221Z","attempt":2,"source":"charge","stack":"at file:///project-0.mjs:29:25","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (13, 'shop', 14, 'debit', 'declined', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"declined"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"declined"}},"hasLookup":true}', 'debit/declined/charge/1', '01a2e60b-9ac7-7adb-94e8-b31edd4bea48', 0, 'pending', 6, '2027-01-05 13:31:06.557235+00', NULL, 6, NULL, '2027-01-05 13:30:49.940007+00', '2027-01-05 13:31:02.047769+00', NULL, NULL, '[{"name":"Error","message":"insufficient funds","at":"2027-01-05T13:30:49.953Z","attempt":1,"source":"charge","stack":"at file:///project-0.mjs:22:49","fields":{"status":402},"refused":true,"refusal":"definite","isUnmarkedRefusal":true,"hasLookup":true},{"name":"Error","message":"insufficient funds","at":"2027-01-05T13:30:50.431Z","attempt":2,"source":"charge","stack":"at file:///project-0.mjs:22:49","fields":{"status":402},"refused":true,"refusal":"definite","isUnmarkedRefusal":true,"hasLookup":true},{"name":"Error","message":"insufficient funds","at":"2027-01-05T13:30:51.482Z","attempt":3,"source":"charge","stack":"at file:///project-0.mjs:22:49","fields":{"status":402},"refused":true,"refusal":"definite","isUnmarkedRefusal":true,"hasLookup":true},{"name":"Error","message":"insufficient funds","at":"2027-01-05T13:30:53.981Z","attempt":4,"source":"charge","stack":"at file:///project-0.mjs:22:49","fields":{"status":402},"refused":true,"refusal":"definite","isUnmarkedRefusal":true,"hasLookup":true},{"name":"Error","message":"insufficient funds","at":"2027-01-05T13:30:56.002Z","attempt":5,"source":"charge","stack":"at file:///project-0.mjs:22:49","fields":{"status":402},"refused":true,"refusal":"definite","isUnmarkedRefusal":true,"hasLookup":true},{"name":"Error","message":"insufficient funds","at":"2027-01-05T13:31:02.049Z","attempt":6,"source":"charge","stack":"at file:///project-0.mjs:22:49","fields":{"status":402},"refused":true,"refusal":"definite","isUnmarkedRefusal":true,"hasLookup":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (14, 'shop', 27, 'gift', 'kept', 3, 'deliver', 'invoke', 'deliver', '{"input":null,"event":{"type":"WRAPPED","payload":{}},"context":{"results":{"charge":"before","wrapping":{}},"compensated":[],"error":null,"input":{"order":"kept"}}}', 'gift/kept/deliver/1', '01a2e60b-a690-7bb4-aaf4-66642d740af9', 0, 'failed', 1, '2027-01-05 13:30:52.956319+00', NULL, 1, NULL, '2027-01-05 13:30:52.956319+00', '2027-01-05 13:30:52.956313+00', '2027-01-05 13:30:53.002617+00', NULL, '[{"name":"NonRetryableError","message":"no such address","at":"2027-01-05T13:30:52.995Z","attempt":1,"source":"deliver","stack":"at invoke (file:///project-0.mjs:36:189)","refused":true,"refusal":"definite"}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (9, 'shop', 26, 'parcel', 'order/packing/pack/1', 2, 'label', 'invoke', 'label', '{"input":null,"event":{"type":"done.invoke.box","payload":"before"},"context":{"results":{"box":"before"},"compensated":[],"error":null,"input":{"order":"packing"}},"distrustsErrors":true,"pausesOnBugs":true}', 'parcel/order/packing/pack/1/label/1', '01a2e60b-92f5-74b7-aeb7-e8c62ad50148', 1, 'pending', 1, '2027-01-05 13:30:47.971744+00', 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:15.663807+00', '2027-01-05 13:30:47.971744+00', '2027-01-05 13:30:47.971739+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.event_p20270105 VALUES (1, '2027-01-05 13:30:46.843043+00', '01a2e60b-8e9d-7526-b245-1d6ab69b8d23', 'sagascope/client', 'sagascope.start', 'paused', '@order', 'order/paused', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e60b-8e9d-7526-b245-1d6ab69b8d23","type":"sagascope.start","source":"sagascope/client","subject":"paused","time":"2027-01-05T13:30:46.813Z","datacontenttype":"application/json","data":{"order":"paused"},"correlationid":"order/paused"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (2, '2027-01-05 13:30:47.371981+00', '01a2e60b-90cb-78e6-938d-8bc5a1f44065', 'sagascope/client', 'sagascope.start', 'waiting', '@order', 'order/waiting', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e60b-90cb-78e6-938d-8bc5a1f44065","type":"sagascope.start","source":"sagascope/client","subject":"waiting","time":"2027-01-05T13:30:47.371Z","datacontenttype":"application/json","data":{"order":"waiting"},"correlationid":"order/waiting"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (3, '2027-01-05 13:30:47.406182+00', '01a2e60b-90e5-7f89-bde6-3856d46ba18b', 'xsm/order', 'order.charge.completed', 'waiting', 'events', 'order/waiting', '01a2e60b-90cb-78e6-938d-8bc5a1f44065', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e60b-90e5-7f89-bde6-3856d46ba18b","type":"order.charge.completed","source":"xsm/order","subject":"waiting","time":"2027-01-05T13:30:47.397Z","datacontenttype":"application/json","correlationid":"order/waiting","causationid":"01a2e60b-90cb-78e6-938d-8bc5a1f44065","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (4, '2027-01-05 13:30:47.426817+00', '01a2e60b-90f6-70ef-ab8f-f25fd6d67758', 'xsm/order', 'sagascope.start', 'order/waiting/pack/1', '@parcel', 'order/waiting', '01a2e60b-90cb-78e6-938d-8bc5a1f44065', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2e60b-90f6-70ef-ab8f-f25fd6d67758","type":"sagascope.start","source":"xsm/order","subject":"order/waiting/pack/1","time":"2027-01-05T13:30:47.414Z","datacontenttype":"application/json","data":{"order":"waiting"},"correlationid":"order/waiting","causationid":"01a2e60b-90cb-78e6-938d-8bc5a1f44065","parentsubject":"waiting","sagascopeparent":"{\"action\":\"start\",\"ref\":\"pack\",\"effectIds\":[\"3\"],\"distrustsErrors\":true,\"pausesOnBugs\":true}","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (5, '2027-01-05 13:30:47.47667+00', '01a2e60b-912b-7f5e-9fee-ba113ebd4ac8', 'xsm/parcel', 'parcel.box.completed', 'order/waiting/pack/1', 'events', 'order/waiting', '01a2e60b-90f6-70ef-ab8f-f25fd6d67758', 'parcel', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e60b-912b-7f5e-9fee-ba113ebd4ac8","type":"parcel.box.completed","source":"xsm/parcel","subject":"order/waiting/pack/1","time":"2027-01-05T13:30:47.467Z","datacontenttype":"application/json","correlationid":"order/waiting","causationid":"01a2e60b-90f6-70ef-ab8f-f25fd6d67758","machineid":"parcel","machineversion":"0.0.0","causationdepth":2}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (6, '2027-01-05 13:30:47.496638+00', '01a2e60b-913a-7ddf-8a3a-81a608a06263', 'xsm/parcel', 'parcel.label.completed', 'order/waiting/pack/1', 'events', 'order/waiting', '01a2e60b-90f6-70ef-ab8f-f25fd6d67758', 'parcel', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e60b-913a-7ddf-8a3a-81a608a06263","type":"parcel.label.completed","source":"xsm/parcel","subject":"order/waiting/pack/1","time":"2027-01-05T13:30:47.482Z","datacontenttype":"application/json","correlationid":"order/waiting","causationid":"01a2e60b-90f6-70ef-ab8f-f25fd6d67758","machineid":"parcel","machineversion":"0.0.0","causationdepth":2}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (7, '2027-01-05 13:30:47.496699+00', '01a2e60b-913b-7963-9d58-dc92b5bea6e1', 'xsm/parcel', 'xsm.parcel.transition.completed', 'order/waiting/pack/1', 'events', 'order/waiting', '01a2e60b-90f6-70ef-ab8f-f25fd6d67758', 'parcel', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e60b-913b-7963-9d58-dc92b5bea6e1","type":"xsm.parcel.transition.completed","source":"xsm/parcel","subject":"order/waiting/pack/1","time":"2027-01-05T13:30:47.483Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":null,"input":{"order":"waiting"}},"correlationid":"order/waiting","causationid":"01a2e60b-90f6-70ef-ab8f-f25fd6d67758","machineid":"parcel","machineversion":"0.0.0","causationdepth":2}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (8, '2027-01-05 13:30:47.523497+00', '01a2e60b-915c-706e-809e-bf85a3b85abc', 'xsm/order', 'order.pack.completed', 'waiting', 'events', 'order/waiting', '01a2e60b-90cb-78e6-938d-8bc5a1f44065', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e60b-915c-706e-809e-bf85a3b85abc","type":"order.pack.completed","source":"xsm/order","subject":"waiting","time":"2027-01-05T13:30:47.516Z","datacontenttype":"application/json","correlationid":"order/waiting","causationid":"01a2e60b-90cb-78e6-938d-8bc5a1f44065","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (9, '2027-01-05 13:30:47.878728+00', '01a2e60b-92c5-7e95-9383-4fde4710bcc5', 'sagascope/client', 'sagascope.start', 'packing', '@order', 'order/packing', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e60b-92c5-7e95-9383-4fde4710bcc5","type":"sagascope.start","source":"sagascope/client","subject":"packing","time":"2027-01-05T13:30:47.877Z","datacontenttype":"application/json","data":{"order":"packing"},"correlationid":"order/packing"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (10, '2027-01-05 13:30:47.901268+00', '01a2e60b-92dc-748d-86ab-5740ab59dd07', 'xsm/order', 'order.charge.completed', 'packing', 'events', 'order/packing', '01a2e60b-92c5-7e95-9383-4fde4710bcc5', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e60b-92dc-748d-86ab-5740ab59dd07","type":"order.charge.completed","source":"xsm/order","subject":"packing","time":"2027-01-05T13:30:47.900Z","datacontenttype":"application/json","correlationid":"order/packing","causationid":"01a2e60b-92c5-7e95-9383-4fde4710bcc5","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (11, '2027-01-05 13:30:47.926941+00', '01a2e60b-92f5-74b7-aeb7-e8c62ad50148', 'xsm/order', 'sagascope.start', 'order/packing/pack/1', '@parcel', 'order/packing', '01a2e60b-92c5-7e95-9383-4fde4710bcc5', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2e60b-92f5-74b7-aeb7-e8c62ad50148","type":"sagascope.start","source":"xsm/order","subject":"order/packing/pack/1","time":"2027-01-05T13:30:47.925Z","datacontenttype":"application/json","data":{"order":"packing"},"correlationid":"order/packing","causationid":"01a2e60b-92c5-7e95-9383-4fde4710bcc5","parentsubject":"packing","sagascopeparent":"{\"action\":\"start\",\"ref\":\"pack\",\"effectIds\":[\"7\"],\"distrustsErrors\":true,\"pausesOnBugs\":true}","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (12, '2027-01-05 13:30:47.971617+00', '01a2e60b-931e-73ac-904e-1e9b947d0ba2', 'xsm/parcel', 'parcel.box.completed', 'order/packing/pack/1', 'events', 'order/packing', '01a2e60b-92f5-74b7-aeb7-e8c62ad50148', 'parcel', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e60b-931e-73ac-904e-1e9b947d0ba2","type":"parcel.box.completed","source":"xsm/parcel","subject":"order/packing/pack/1","time":"2027-01-05T13:30:47.966Z","datacontenttype":"application/json","correlationid":"order/packing","causationid":"01a2e60b-92f5-74b7-aeb7-e8c62ad50148","machineid":"parcel","machineversion":"0.0.0","causationdepth":2}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (13, '2027-01-05 13:30:48.394281+00', '01a2e60b-94c9-7b6e-bfd6-c6e668f574cc', 'sagascope/client', 'sagascope.start', 'kept', '@gift', 'gift/kept', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e60b-94c9-7b6e-bfd6-c6e668f574cc","type":"sagascope.start","source":"sagascope/client","subject":"kept","time":"2027-01-05T13:30:48.393Z","datacontenttype":"application/json","data":{"order":"kept"},"correlationid":"gift/kept"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (14, '2027-01-05 13:30:48.448917+00', '01a2e60b-94f0-704f-979f-141b6716659d', 'xsm/gift', 'gift.charge.completed', 'kept', 'events', 'gift/kept', '01a2e60b-94c9-7b6e-bfd6-c6e668f574cc', 'gift', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e60b-94f0-704f-979f-141b6716659d","type":"gift.charge.completed","source":"xsm/gift","subject":"kept","time":"2027-01-05T13:30:48.432Z","datacontenttype":"application/json","correlationid":"gift/kept","causationid":"01a2e60b-94c9-7b6e-bfd6-c6e668f574cc","machineid":"gift","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (15, '2027-01-05 13:30:48.909861+00', '01a2e60b-96cc-7e74-800f-79f22343583c', 'sagascope/client', 'sagascope.start', 'wrapping', '@gift', 'gift/wrapping', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e60b-96cc-7e74-800f-79f22343583c","type":"sagascope.start","source":"sagascope/client","subject":"wrapping","time":"2027-01-05T13:30:48.908Z","datacontenttype":"application/json","data":{"order":"wrapping"},"correlationid":"gift/wrapping"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (17, '2027-01-05 13:30:49.422891+00', '01a2e60b-98cd-7760-aefe-42120adeba81', 'sagascope/client', 'sagascope.start', 'lost', '@ticket', 'ticket/lost', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e60b-98cd-7760-aefe-42120adeba81","type":"sagascope.start","source":"sagascope/client","subject":"lost","time":"2027-01-05T13:30:49.421Z","datacontenttype":"application/json","data":{"order":"lost"},"correlationid":"ticket/lost"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (20, '2027-01-05 13:30:49.9287+00', '01a2e60b-9ac7-7adb-94e8-b31edd4bea48', 'sagascope/client', 'sagascope.start', 'declined', '@debit', 'debit/declined', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e60b-9ac7-7adb-94e8-b31edd4bea48","type":"sagascope.start","source":"sagascope/client","subject":"declined","time":"2027-01-05T13:30:49.927Z","datacontenttype":"application/json","data":{"order":"declined"},"correlationid":"debit/declined"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (21, '2027-01-05 13:30:50.442921+00', '01a2e60b-9cc9-7cac-8205-076b8cc77f4d', 'sagascope/client', 'sagascope.start', 'billed', '@invoice', 'invoice/billed', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e60b-9cc9-7cac-8205-076b8cc77f4d","type":"sagascope.start","source":"sagascope/client","subject":"billed","time":"2027-01-05T13:30:50.441Z","datacontenttype":"application/json","data":{"order":"billed"},"correlationid":"invoice/billed"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (16, '2027-01-05 13:30:48.953983+00', '01a2e60b-96f6-7191-946e-d3f9e3a0e026', 'xsm/gift', 'gift.charge.completed', 'wrapping', 'events', 'gift/wrapping', '01a2e60b-96cc-7e74-800f-79f22343583c', 'gift', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e60b-96f6-7191-946e-d3f9e3a0e026","type":"gift.charge.completed","source":"xsm/gift","subject":"wrapping","time":"2027-01-05T13:30:48.950Z","datacontenttype":"application/json","correlationid":"gift/wrapping","causationid":"01a2e60b-96cc-7e74-800f-79f22343583c","machineid":"gift","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (18, '2027-01-05 13:30:49.532337+00', '01a2e60b-9924-78ea-8991-cc1eb4cc20aa', 'xsm/ticket', 'ticket.charge.failed', 'lost', 'events', 'ticket/lost', '01a2e60b-98cd-7760-aefe-42120adeba81', 'ticket', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e60b-9924-78ea-8991-cc1eb4cc20aa","type":"ticket.charge.failed","source":"xsm/ticket","subject":"lost","time":"2027-01-05T13:30:49.508Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"ticket/lost","causationid":"01a2e60b-98cd-7760-aefe-42120adeba81","machineid":"ticket","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (19, '2027-01-05 13:30:49.532493+00', '01a2e60b-9924-78ea-8991-cc1eb4cc20ab', 'xsm/ticket', 'xsm.ticket.transition.failed', 'lost', 'events', 'ticket/lost', '01a2e60b-98cd-7760-aefe-42120adeba81', 'ticket', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e60b-9924-78ea-8991-cc1eb4cc20ab","type":"xsm.ticket.transition.failed","source":"xsm/ticket","subject":"lost","time":"2027-01-05T13:30:49.508Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"socket hang up","code":"ECONNRESET"},"input":{"order":"lost"}},"correlationid":"ticket/lost","causationid":"01a2e60b-98cd-7760-aefe-42120adeba81","machineid":"ticket","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (22, '2027-01-05 13:30:50.463428+00', '01a2e60b-9cda-7bbc-b1c5-56e2f174430e', 'xsm/invoice', 'bank.charge', 'billed', 'events', 'invoice/billed', '01a2e60b-9cc9-7cac-8205-076b8cc77f4d', 'invoice', '0.0.0', 1, 'published', '{"specversion":"1.0","id":"01a2e60b-9cda-7bbc-b1c5-56e2f174430e","type":"bank.charge","source":"xsm/invoice","subject":"billed","time":"2027-01-05T13:30:50.458Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/billed","causationid":"01a2e60b-9cc9-7cac-8205-076b8cc77f4d","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:b2b91b3f-fe95-8319-8fed-45f9dbc206d3","deadline":"2056-12-28T13:30:50.452Z","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (23, '2027-01-05 13:30:52.950847+00', '01a2e60b-a690-7bb4-aaf4-66642d740af9', 'sagascope/client', 'WRAPPED', 'kept', '@gift', 'gift/kept', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e60b-a690-7bb4-aaf4-66642d740af9","type":"WRAPPED","source":"sagascope/client","subject":"kept","time":"2027-01-05T13:30:52.944Z","datacontenttype":"application/json","data":{},"correlationid":"gift/kept"}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (24, '2027-01-05 13:30:52.956166+00', '01a2e60b-a69a-7e80-a069-2b647c63e059', 'xsm/gift', 'gift.wrapping.completed', 'kept', 'events', 'gift/kept', '01a2e60b-a690-7bb4-aaf4-66642d740af9', 'gift', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e60b-a69a-7e80-a069-2b647c63e059","type":"gift.wrapping.completed","source":"xsm/gift","subject":"kept","time":"2027-01-05T13:30:52.954Z","datacontenttype":"application/json","correlationid":"gift/kept","causationid":"01a2e60b-a690-7bb4-aaf4-66642d740af9","machineid":"gift","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (25, '2027-01-05 13:30:53.004413+00', '01a2e60b-a6c4-7b2b-8f58-8a53d0c136e6', 'xsm/gift', 'gift.deliver.failed', 'kept', 'events', 'gift/kept', '01a2e60b-a690-7bb4-aaf4-66642d740af9', 'gift', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e60b-a6c4-7b2b-8f58-8a53d0c136e6","type":"gift.deliver.failed","source":"xsm/gift","subject":"kept","time":"2027-01-05T13:30:52.996Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"gift/kept","causationid":"01a2e60b-a690-7bb4-aaf4-66642d740af9","machineid":"gift","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270105 VALUES (26, '2027-01-05 13:30:53.004476+00', '01a2e60b-a6c4-7b2b-8f58-8a53d0c136e7', 'xsm/gift', 'xsm.gift.transition.failed', 'kept', 'events', 'gift/kept', '01a2e60b-a690-7bb4-aaf4-66642d740af9', 'gift', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e60b-a6c4-7b2b-8f58-8a53d0c136e7","type":"xsm.gift.transition.failed","source":"xsm/gift","subject":"kept","time":"2027-01-05T13:30:52.996Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"deliver","reason":"error","type":"NonRetryableError","message":"no such address"},"input":{"order":"kept"}},"correlationid":"gift/kept","causationid":"01a2e60b-a690-7bb4-aaf4-66642d740af9","machineid":"gift","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'paused', 1, '2027-01-05 13:30:47.036434+00', 1, 'event', '01a2e60b-8e9d-7526-b245-1d6ab69b8d23', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"paused"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, 1, 1799155846863);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'waiting', 1, '2027-01-05 13:30:47.383573+00', 1, 'event', '01a2e60b-90cb-78e6-938d-8bc5a1f44065', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, 2, 1799155847382);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'waiting', 2, '2027-01-05 13:30:47.400037+00', 1, 'effect', '2', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.pack"],"actions":["sagaRecord"]}]', '{steps.pack}', '{steps.pack}', 'running', '{"status":"active","value":{"steps":"pack"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{"pack":{"src":"pack","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"pack":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, NULL, 1799155847392);
INSERT INTO sagascope.history_p20270105 VALUES ('parcel', 'order/waiting/pack/1', 1, '2027-01-05 13:30:47.463721+00', 2, 'event', '01a2e60b-90f6-70ef-ab8f-f25fd6d67758', 'sagascope.start', '[]', '{steps,steps.box}', '{steps.box}', 'running', '{"status":"active","value":{"steps":"box"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{"box":{"src":"box","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"box":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"order","subject":"waiting","ref":"pack","effectIds":["3"],"distrustsErrors":true,"pausesOnBugs":true}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, 4, 1799155847454);
INSERT INTO sagascope.history_p20270105 VALUES ('parcel', 'order/waiting/pack/1', 2, '2027-01-05 13:30:47.474428+00', 2, 'effect', '4', 'done.invoke.box', '[{"id":"steps.box|done.invoke.box|0","event":"done.invoke.box","from":"steps.box","to":["steps.label"],"actions":["sagaRecord"]}]', '{steps.label}', '{steps.label}', 'running', '{"status":"active","value":{"steps":"label"},"context":{"results":{"box":"before"},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{"label":{"src":"label","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"box":{"revision":1},"label":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"order","subject":"waiting","ref":"pack","effectIds":["3"],"distrustsErrors":true,"pausesOnBugs":true}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, NULL, 1799155847466);
INSERT INTO sagascope.history_p20270105 VALUES ('parcel', 'order/waiting/pack/1', 3, '2027-01-05 13:30:47.49197+00', 2, 'effect', '5', 'done.invoke.label', '[{"id":"steps.label|done.invoke.label|0","event":"done.invoke.label","from":"steps.label","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"status":"done","value":"completed","context":{"results":{"box":"before","label":"before"},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{},"historyValue":{},"stepCalls":{"box":{"revision":1},"label":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"parent":{"machineId":"order","subject":"waiting","ref":"pack","effectIds":["3"],"distrustsErrors":true,"pausesOnBugs":true}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, NULL, 1799155847481);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'waiting', 3, '2027-01-05 13:30:47.523361+00', 1, 'effect', '3', 'done.invoke.pack', '[{"id":"steps.pack|done.invoke.pack|0","event":"done.invoke.pack","from":"steps.pack","to":["steps.pickup"],"actions":["sagaRecord"]}]', '{steps.pickup}', '{steps.pickup}', 'running', '{"status":"active","value":{"steps":"pickup"},"context":{"results":{"charge":"before","pack":{"box":"before","label":"before"}},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"pack":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, NULL, 1799155847515);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'packing', 1, '2027-01-05 13:30:47.890934+00', 1, 'event', '01a2e60b-92c5-7e95-9383-4fde4710bcc5', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"packing"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, 9, 1799155847883);
INSERT INTO sagascope.history_p20270105 VALUES ('order', 'packing', 2, '2027-01-05 13:30:47.901097+00', 1, 'effect', '6', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.pack"],"actions":["sagaRecord"]}]', '{steps.pack}', '{steps.pack}', 'running', '{"status":"active","value":{"steps":"pack"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{"order":"packing"}},"children":{"pack":{"src":"pack","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"pack":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, NULL, 1799155847899);
INSERT INTO sagascope.history_p20270105 VALUES ('parcel', 'order/packing/pack/1', 1, '2027-01-05 13:30:47.963709+00', 2, 'event', '01a2e60b-92f5-74b7-aeb7-e8c62ad50148', 'sagascope.start', '[]', '{steps,steps.box}', '{steps.box}', 'running', '{"status":"active","value":{"steps":"box"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"packing"}},"children":{"box":{"src":"box","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"box":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"order","subject":"packing","ref":"pack","effectIds":["7"],"distrustsErrors":true,"pausesOnBugs":true}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, 11, 1799155847958);
INSERT INTO sagascope.history_p20270105 VALUES ('parcel', 'order/packing/pack/1', 2, '2027-01-05 13:30:47.971466+00', 2, 'effect', '8', 'done.invoke.box', '[{"id":"steps.box|done.invoke.box|0","event":"done.invoke.box","from":"steps.box","to":["steps.label"],"actions":["sagaRecord"]}]', '{steps.label}', '{steps.label}', 'running', '{"status":"active","value":{"steps":"label"},"context":{"results":{"box":"before"},"compensated":[],"error":null,"input":{"order":"packing"}},"children":{"label":{"src":"label","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"box":{"revision":1},"label":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"order","subject":"packing","ref":"pack","effectIds":["7"],"distrustsErrors":true,"pausesOnBugs":true}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, NULL, 1799155847966);
INSERT INTO sagascope.history_p20270105 VALUES ('gift', 'kept', 1, '2027-01-05 13:30:48.408776+00', 3, 'event', '01a2e60b-94c9-7b6e-bfd6-c6e668f574cc', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"kept"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, 13, 1799155848403);
INSERT INTO sagascope.history_p20270105 VALUES ('gift', 'kept', 2, '2027-01-05 13:30:48.435876+00', 3, 'effect', '10', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.wrapping"],"actions":["sagaRecord"]}]', '{steps.wrapping}', '{steps.wrapping}', 'running', '{"status":"active","value":{"steps":"wrapping"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{"order":"kept"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, NULL, 1799155848423);
INSERT INTO sagascope.history_p20270105 VALUES ('gift', 'wrapping', 1, '2027-01-05 13:30:48.941646+00', 3, 'event', '01a2e60b-96cc-7e74-800f-79f22343583c', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"wrapping"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, 15, 1799155848940);
INSERT INTO sagascope.history_p20270105 VALUES ('gift', 'wrapping', 2, '2027-01-05 13:30:48.953847+00', 3, 'effect', '11', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.wrapping"],"actions":["sagaRecord"]}]', '{steps.wrapping}', '{steps.wrapping}', 'running', '{"status":"active","value":{"steps":"wrapping"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{"order":"wrapping"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, NULL, 1799155848950);
INSERT INTO sagascope.history_p20270105 VALUES ('ticket', 'lost', 1, '2027-01-05 13:30:49.439336+00', 4, 'event', '01a2e60b-98cd-7760-aefe-42120adeba81', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"lost"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, 17, 1799155849429);
INSERT INTO sagascope.history_p20270105 VALUES ('ticket', 'lost', 2, '2027-01-05 13:30:49.530748+00', 4, 'effect', '12', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["failed"],"actions":["sagaFail"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"socket hang up","code":"ECONNRESET"},"input":{"order":"lost"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, NULL, 1799155849506);
INSERT INTO sagascope.history_p20270105 VALUES ('debit', 'declined', 1, '2027-01-05 13:30:49.939926+00', 5, 'event', '01a2e60b-9ac7-7adb-94e8-b31edd4bea48', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"declined"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, 20, 1799155849936);
INSERT INTO sagascope.history_p20270105 VALUES ('invoice', 'billed', 1, '2027-01-05 13:30:50.462302+00', 6, 'event', '01a2e60b-9cc9-7cac-8205-076b8cc77f4d', 'sagascope.start', '[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}]', '{steps,steps.charge,steps.charge.sending,steps.charge.waiting}', '{steps.charge.waiting}', 'running', '{"status":"active","value":{"steps":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"billed"},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:b2b91b3f-fe95-8319-8fed-45f9dbc206d3"}},"run":{"number":1,"revision":1,"origin":"01a2e60b-9cc9-7cac-8205-076b8cc77f4d"}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, 21, 1799155850452);
INSERT INTO sagascope.history_p20270105 VALUES ('gift', 'kept', 3, '2027-01-05 13:30:52.955992+00', 3, 'event', '01a2e60b-a690-7bb4-aaf4-66642d740af9', 'WRAPPED', '[{"id":"steps.wrapping|WRAPPED|0","event":"WRAPPED","from":"steps.wrapping","to":["steps.deliver"],"actions":["sagaReceive"]}]', '{steps.deliver}', '{steps.deliver}', 'running', '{"status":"active","value":{"steps":"deliver"},"context":{"results":{"charge":"before","wrapping":{}},"compensated":[],"error":null,"input":{"order":"kept"}},"children":{"deliver":{"src":"deliver","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"deliver":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, 23, 1799155852953);
INSERT INTO sagascope.history_p20270105 VALUES ('gift', 'kept', 4, '2027-01-05 13:30:53.003335+00', 3, 'effect', '14', 'error.platform.deliver', '[{"id":"steps.deliver|error.platform.deliver|0","event":"error.platform.deliver","from":"steps.deliver","to":["failed"],"actions":["sagaFail"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"charge":"before","wrapping":{}},"compensated":[],"error":{"step":"deliver","reason":"error","type":"NonRetryableError","message":"no such address"},"input":{"order":"kept"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"deliver":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":4}}', 'vm:5678:7c3e9d50', NULL, NULL, NULL, NULL, 1799155852994);
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/paused', '01a2e60b-8e9d-7526-b245-1d6ab69b8d23', '33a915ad6a3bbb7b9d366831e8a94fb6bf447a1ed85202af590452a6f84de4e3', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 13:30:47.034889+00', '2027-01-12 13:30:47.034888+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/waiting', '01a2e60b-90cb-78e6-938d-8bc5a1f44065', 'ad9a6a918a65ea6b1ad85e42c9536d127410a9b195cbcc223acd6f4933231518', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 13:30:47.383306+00', '2027-01-12 13:30:47.383305+00');
INSERT INTO sagascope.inbox VALUES ('xsm%2Forder/parcel/order%2Fwaiting%2Fpack%2F1', '01a2e60b-90f6-70ef-ab8f-f25fd6d67758', 'ad9a6a918a65ea6b1ad85e42c9536d127410a9b195cbcc223acd6f4933231518', '{"revision":1,"states":["steps.box"]}', '2027-01-05 13:30:47.456751+00', '2027-01-12 13:30:47.45675+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/packing', '01a2e60b-92c5-7e95-9383-4fde4710bcc5', 'ee61c159f6b36799044bee41c6a3111bd1be596b8fe4db22a216abc20ab40fd1', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 13:30:47.890717+00', '2027-01-12 13:30:47.890717+00');
INSERT INTO sagascope.inbox VALUES ('xsm%2Forder/parcel/order%2Fpacking%2Fpack%2F1', '01a2e60b-92f5-74b7-aeb7-e8c62ad50148', 'ee61c159f6b36799044bee41c6a3111bd1be596b8fe4db22a216abc20ab40fd1', '{"revision":1,"states":["steps.box"]}', '2027-01-05 13:30:47.963329+00', '2027-01-12 13:30:47.963329+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/gift/kept', '01a2e60b-94c9-7b6e-bfd6-c6e668f574cc', 'a8fc0d00f788aa10a597f5b8bd2f060394858cf8a03cb368c11680e6b0198b7c', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 13:30:48.407609+00', '2027-01-12 13:30:48.407608+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/gift/wrapping', '01a2e60b-96cc-7e74-800f-79f22343583c', '352a43530c2c055e8b3d9d477656b67e6c37fa70fe1bd0f703a90fdfbd10fc10', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 13:30:48.94141+00', '2027-01-12 13:30:48.941409+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/ticket/lost', '01a2e60b-98cd-7760-aefe-42120adeba81', '11dad96bc984cd8d369f83057b0b63fc11358f121a530ac9d94ffa14a667e9cf', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 13:30:49.432312+00', '2027-01-12 13:30:49.432312+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/debit/declined', '01a2e60b-9ac7-7adb-94e8-b31edd4bea48', 'b8f8e8f9c6636e563f56d75d3edea8f90cd54bc6de78f16f648b8a4e03eee918', '{"revision":1,"states":["steps.charge"]}', '2027-01-05 13:30:49.939691+00', '2027-01-12 13:30:49.93969+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/invoice/billed', '01a2e60b-9cc9-7cac-8205-076b8cc77f4d', 'fe57e213994f2e1c07d1f8f3a89aed1a7b62a1df307abdc34ef89e8b0c708700', '{"revision":1,"states":["steps.charge.waiting"]}', '2027-01-05 13:30:50.462067+00', '2027-01-12 13:30:50.462066+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/gift/kept', '01a2e60b-a690-7bb4-aaf4-66642d740af9', '1b49f8c1babb2beb72821b639f1c97ef2d881e04ba8ed1d4a76593b58fd0b5bc', '{"revision":3,"states":["steps.deliver"]}', '2027-01-05 13:30:52.955749+00', '2027-01-12 13:30:52.955749+00');
INSERT INTO sagascope.instance VALUES ('order', 'paused', 'shop', 1, 1, 'active', 'running', '{steps.charge}', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"paused"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'order/paused', '2027-01-05 13:30:47.035301+00', '2027-01-05 13:30:47.035301+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('parcel', 'order/waiting/pack/1', 'shop', 2, 3, 'done', 'completed', '{completed}', '{"status":"done","value":"completed","context":{"results":{"box":"before","label":"before"},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{},"historyValue":{},"stepCalls":{"box":{"revision":1},"label":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"parent":{"machineId":"order","subject":"waiting","ref":"pack","effectIds":["3"],"distrustsErrors":true,"pausesOnBugs":true}}', 'order/waiting', '2027-01-05 13:30:47.457046+00', '2027-01-05 13:30:47.491734+00', '2027-01-05 13:30:47.491734+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'waiting', 'shop', 1, 3, 'active', 'running', '{steps.pickup}', '{"status":"active","value":{"steps":"pickup"},"context":{"results":{"charge":"before","pack":{"box":"before","label":"before"}},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"pack":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3}}', 'order/waiting', '2027-01-05 13:30:47.3834+00', '2027-01-05 13:30:47.52325+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'packing', 'shop', 1, 2, 'active', 'running', '{steps.pack}', '{"status":"active","value":{"steps":"pack"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{"order":"packing"}},"children":{"pack":{"src":"pack","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"pack":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'order/packing', '2027-01-05 13:30:47.890783+00', '2027-01-05 13:30:47.900988+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('parcel', 'order/packing/pack/1', 'shop', 2, 2, 'active', 'running', '{steps.label}', '{"status":"active","value":{"steps":"label"},"context":{"results":{"box":"before"},"compensated":[],"error":null,"input":{"order":"packing"}},"children":{"label":{"src":"label","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"box":{"revision":1},"label":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"order","subject":"packing","ref":"pack","effectIds":["7"],"distrustsErrors":true,"pausesOnBugs":true}}', 'order/packing', '2027-01-05 13:30:47.963395+00', '2027-01-05 13:30:47.971352+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('gift', 'kept', 'shop', 3, 4, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"charge":"before","wrapping":{}},"compensated":[],"error":{"step":"deliver","reason":"error","type":"NonRetryableError","message":"no such address"},"input":{"order":"kept"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"deliver":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":4}}', 'gift/kept', '2027-01-05 13:30:48.407892+00', '2027-01-05 13:30:53.002747+00', '2027-01-05 13:30:53.002747+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('gift', 'wrapping', 'shop', 3, 2, 'active', 'running', '{steps.wrapping}', '{"status":"active","value":{"steps":"wrapping"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{"order":"wrapping"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'gift/wrapping', '2027-01-05 13:30:48.941475+00', '2027-01-05 13:30:48.953737+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('ticket', 'lost', 'shop', 4, 2, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"socket hang up","code":"ECONNRESET"},"input":{"order":"lost"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'ticket/lost', '2027-01-05 13:30:49.432632+00', '2027-01-05 13:30:49.528545+00', '2027-01-05 13:30:49.528545+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('debit', 'declined', 'shop', 5, 1, 'active', 'running', '{steps.charge}', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"declined"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'debit/declined', '2027-01-05 13:30:49.939765+00', '2027-01-05 13:30:49.939766+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('invoice', 'billed', 'shop', 6, 1, 'active', 'running', '{steps.charge.waiting}', '{"status":"active","value":{"steps":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"billed"},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:b2b91b3f-fe95-8319-8fed-45f9dbc206d3"}},"run":{"number":1,"revision":1,"origin":"01a2e60b-9cc9-7cac-8205-076b8cc77f4d"}}', 'invoice/billed', '2027-01-05 13:30:50.462136+00', '2027-01-05 13:30:50.462136+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.lane_shard VALUES ('shop', 28, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915252+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 29, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915262+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 30, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915265+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 31, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915266+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 32, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915268+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 33, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915269+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 34, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915271+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 35, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915272+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 36, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915273+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 37, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915275+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 38, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915276+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 39, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915277+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 0, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915279+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 1, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.91528+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 2, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915282+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 3, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915283+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 4, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915285+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 5, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915286+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 47, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.91529+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 48, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915292+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 49, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915293+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 50, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915295+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 51, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915296+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 52, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915297+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 53, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915299+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 54, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.9153+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 55, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915301+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 56, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915303+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 57, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915304+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 58, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915306+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 59, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915307+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 60, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915308+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 61, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.91531+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 62, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915311+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 63, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915312+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 24, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915314+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 25, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915315+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 26, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915316+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 27, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915318+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 40, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915323+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 41, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915325+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 6, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915326+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 7, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915327+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 8, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915329+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 9, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.91533+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 10, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915331+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 11, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915333+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 12, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915334+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 13, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915335+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 14, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915337+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 15, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915338+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 16, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.91534+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 17, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915341+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 18, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915342+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 19, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915344+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 20, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915345+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 21, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915346+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 22, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915348+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 23, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915349+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 42, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.91535+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 43, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915352+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 44, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915353+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 45, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915354+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 46, 'vm:5678:7c3e9d50', 1, '2027-01-05 13:31:14.915356+00');
INSERT INTO sagascope.letter_tally VALUES ('shop', '3d83180ffce6fb310c7c060e38efe7a9.9d299bd7', 'ticket', 'unknown_outcome', 'invoke.charge', 'effect', 'open', '2027-01-05 13:00:00+00', 1, 0, '');
INSERT INTO sagascope.letter_tally VALUES ('shop', '31c6a36aa4c140f25202711472d22d3e.9d299bd7', 'order', 'paused', 'invoke.charge', 'effect', 'open', '2027-01-05 13:00:00+00', 1, 0, '');
INSERT INTO sagascope.machine VALUES ('order', 'shop', 1, '2027-01-05 13:30:44.727225+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.order.sagascope.start"}}]', 'null');
INSERT INTO sagascope.machine VALUES ('parcel', 'shop', 2, '2027-01-05 13:30:44.748693+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.parcel.sagascope.start"}}]', 'null');
INSERT INTO sagascope.machine VALUES ('gift', 'shop', 3, '2027-01-05 13:30:44.890492+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.gift.sagascope.start"}}]', 'null');
INSERT INTO sagascope.machine VALUES ('ticket', 'shop', 4, '2027-01-05 13:30:44.902408+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.ticket.sagascope.start"}}]', 'null');
INSERT INTO sagascope.machine VALUES ('debit', 'shop', 5, '2027-01-05 13:30:44.93556+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.debit.sagascope.start"}}]', '{"current":{"charge":{"hasLookup":true}},"previous":{}}');
INSERT INTO sagascope.machine VALUES ('invoice', 'shop', 6, '2027-01-05 13:30:44.958361+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.invoice.sagascope.start"}}]', 'null');
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (1, 'shop', 'order', '0.0.0', 'sha256:27ba6418243d54ffec6f12b4c757b1fa3cae6a2f41a1576b632d95673c6faba8', '15bbe8a734ebe1785d684c91e173f837be7ed8db4375cd094f0e639566b9809c', '{"id":"order","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","meta":{"defer":["PICKED_UP"]},"states":{"steps":{"initial":"charge","states":{"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#order.steps.pack"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}}],"meta":{"publish":{"type":"order.charge.completed"}}}],"onError":[{"target":["#order.failed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"order.charge.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}},"pack":{"invoke":[{"id":"pack","src":"pack","onDone":[{"target":["#order.steps.pickup"],"actions":[{"type":"sagaRecord","params":{"step":"pack"}}],"meta":{"publish":{"type":"order.pack.completed"}}}],"onError":[{"target":["#order.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"pack","reason":"error"}}],"meta":{"publish":{"type":"order.pack.failed"}}}]}],"meta":{"sagaStep":{"child":"parcel"}}},"pickup":{"on":{"PICKED_UP":[{"target":["#order.completed"],"actions":[{"type":"sagaReceive","params":{"step":"pickup"}}],"meta":{"publish":{"type":"order.pickup.completed"}}}]},"after":{"946080000000":[{"target":["#order.compensating.pack"],"actions":[{"type":"sagaFail","params":{"step":"pickup","reason":"timeout"}}],"meta":{"publish":{"type":"order.pickup.failed"}}}]}}}},"compensating":{"initial":"pack","states":{"pack":{"invoke":[{"id":"compensate_pack","src":"compensate_pack","onDone":[{"target":["#order.compensating.charge"],"actions":[{"type":"sagaCompensated","params":{"step":"pack"}}],"meta":{"publish":{"type":"order.pack.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"pack","reason":"compensation"}}]}]}]},"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#order.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}}],"meta":{"publish":{"type":"order.charge.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":[]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":[]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":[]}}}}', '{}', '2027-01-05 13:30:44.722478+00', NULL, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (2, 'shop', 'parcel', '0.0.0', 'sha256:120c62117b9f6bf0b00dc6ebd1303da7bcc5a32cb488a47370cca0f864d0760f', 'cd57c1c6522ba03cbcf6752bc2719d2cb6444f5c0f064ae69027847725691d84', '{"id":"parcel","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"box","states":{"box":{"invoke":[{"id":"box","src":"box","onDone":[{"target":["#parcel.steps.label"],"actions":[{"type":"sagaRecord","params":{"step":"box"}}],"meta":{"publish":{"type":"parcel.box.completed"}}}],"onError":[{"target":["#parcel.failed"],"actions":[{"type":"sagaFail","params":{"step":"box","reason":"error"}}],"meta":{"publish":{"type":"parcel.box.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}},"label":{"invoke":[{"id":"label","src":"label","onDone":[{"target":["#parcel.completed"],"actions":[{"type":"sagaRecord","params":{"step":"label"}}],"meta":{"publish":{"type":"parcel.label.completed"}}}],"onError":[{"target":["#parcel.compensating.box"],"actions":[{"type":"sagaFail","params":{"step":"label","reason":"error"}}],"meta":{"publish":{"type":"parcel.label.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}}}},"compensating":{"initial":"label","states":{"label":{"invoke":[{"id":"compensate_label","src":"compensate_label","onDone":[{"target":["#parcel.compensating.box"],"actions":[{"type":"sagaCompensated","params":{"step":"label"}}],"meta":{"publish":{"type":"parcel.label.compensated"}}}],"onError":[{"target":["#parcel.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"label","reason":"compensation"}}]}]}]},"box":{"invoke":[{"id":"compensate_box","src":"compensate_box","onDone":[{"target":["#parcel.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"box"}}],"meta":{"publish":{"type":"parcel.box.compensated"}}}],"onError":[{"target":["#parcel.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"box","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":[]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":[]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":[]}}}}', '{}', '2027-01-05 13:30:44.739505+00', 1320000, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (3, 'shop', 'gift', '0.0.0', 'sha256:92e407fbc05e33b20e081d7af0528bf5873dbf18b2e18167a39fc608989e7c9c', 'b41f406be235bcbfc2ca464436698fae2e90e0c859127fd0b2ab7862338812a1', '{"id":"gift","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","meta":{"defer":["WRAPPED"]},"states":{"steps":{"initial":"charge","states":{"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#gift.steps.wrapping"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}}],"meta":{"publish":{"type":"gift.charge.completed"}}}],"onError":[{"target":["#gift.failed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"gift.charge.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}},"wrapping":{"on":{"WRAPPED":[{"target":["#gift.steps.deliver"],"actions":[{"type":"sagaReceive","params":{"step":"wrapping"}}],"meta":{"publish":{"type":"gift.wrapping.completed"}}}]},"after":{"946080000000":[{"target":["#gift.failed"],"actions":[{"type":"sagaFail","params":{"step":"wrapping","reason":"timeout"}}],"meta":{"publish":{"type":"gift.wrapping.failed"}}}]}},"deliver":{"invoke":[{"id":"deliver","src":"deliver","onDone":[{"target":["#gift.completed"],"actions":[{"type":"sagaRecord","params":{"step":"deliver"}}],"meta":{"publish":{"type":"gift.deliver.completed"}}}],"onError":[{"target":["#gift.failed"],"actions":[{"type":"sagaFail","params":{"step":"deliver","reason":"error"}}],"meta":{"publish":{"type":"gift.deliver.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":[]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":[]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":[]}}}}', '{}', '2027-01-05 13:30:44.823527+00', 946081320000, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (4, 'shop', 'ticket', '0.0.0', 'sha256:bce19638e66de51a51ffe403bad06e79e3b65c792bd2de647be87908f6adca32', 'bb68063b2eae20be5c046bd412568085652df12fb6c4b9e75fcfe33dfb283476', '{"id":"ticket","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"charge","states":{"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#ticket.completed"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}}],"meta":{"publish":{"type":"ticket.charge.completed"}}}],"onError":[{"target":["#ticket.failed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"ticket.charge.failed"}}}]}]}}},"compensating":{"initial":"charge","states":{"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#ticket.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}}],"meta":{"publish":{"type":"ticket.charge.compensated"}}}],"onError":[{"target":["#ticket.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2027-01-05 13:30:44.898785+00', 30000, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (5, 'shop', 'debit', '0.0.0', 'sha256:a29716d4213cbf2b4d22a2279a365f1a305e62aeadb84ee0eba2f7c234feef2f', 'a646399ec633f93868b91fcbef5357599b9defff75507ff0e85edb7214e7c88d', '{"id":"debit","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"charge","states":{"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#debit.completed"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}}],"meta":{"publish":{"type":"debit.charge.completed"}}}],"onError":[{"target":["#debit.failed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"debit.charge.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}}}},"compensating":{"initial":"charge","states":{"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#debit.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}}],"meta":{"publish":{"type":"debit.charge.compensated"}}}],"onError":[{"target":["#debit.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":[]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":[]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":[]}}}}', '{}', '2027-01-05 13:30:44.920661+00', 2640000, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (6, 'shop', 'invoice', '0.0.0', 'sha256:e2c01d0ff9c677b5760ae48c82da87f8ec177f803b4a66da8bd8bd79f7b2bb2b', '006e3a2131bb1ede5d4e2f525645bdf8f3512315c3b91fc8bbd83df3ffdc8dc5', '{"id":"invoice","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","meta":{"defer":["PAID"]},"states":{"steps":{"initial":"charge","states":{"charge":{"initial":"sending","meta":{"sagaRequest":{"service":"bank","command":"bank.charge","success":"bank.charged","failure":"bank.declined"}},"states":{"sending":{"always":[{"target":["waiting"],"actions":[{"type":"command_charge"}],"meta":{"publish":{"type":"bank.charge","dataFrom":"command_charge"}}}]},"waiting":{"on":{"bank.charged":[{"target":["#invoice.steps.payment"],"actions":[{"type":"sagaReceive","params":{"step":"charge"}}],"meta":{"publish":{"type":"invoice.charge.completed"}}}],"bank.declined":[{"target":["#invoice.failed"],"actions":[{"type":"sagaFailRequest","params":{"step":"charge","reason":"rejected","service":"bank","command":"bank.charge"}}],"meta":{"publish":{"type":"invoice.charge.failed"}}}]},"after":{"946080000000":[{"target":["#invoice.failed"],"actions":[{"type":"sagaFailRequest","params":{"step":"charge","reason":"timeout","service":"bank","command":"bank.charge"}}],"meta":{"publish":{"type":"invoice.charge.failed"}}}]}}}},"payment":{"on":{"PAID":[{"target":["#invoice.completed"],"actions":[{"type":"sagaReceive","params":{"step":"payment"}}],"meta":{"publish":{"type":"invoice.payment.completed"}}}]},"after":{"946080000000":[{"target":["#invoice.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"payment","reason":"timeout"}}],"meta":{"publish":{"type":"invoice.payment.failed"}}}]}}}},"compensating":{"initial":"charge","states":{"charge":{"initial":"sending","meta":{"sagaRequest":{"service":"bank","command":"bank.refund","success":"bank.refunded"}},"states":{"sending":{"always":[{"target":["waiting"],"actions":[{"type":"compensation_charge"}],"meta":{"publish":{"type":"bank.refund","dataFrom":"compensation_charge"}}}]},"waiting":{"on":{"bank.refunded":[{"target":["#invoice.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}}],"meta":{"publish":{"type":"invoice.charge.compensated"}}}]},"after":{"946080000000":[{"target":["#invoice.compensationFailed"],"actions":[{"type":"sagaFailRequest","params":{"step":"charge","reason":"compensation","service":"bank","command":"bank.refund"}}]}]}}}}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":[]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":[]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":[]}}}}', '{}', '2027-01-05 13:30:44.951556+00', NULL, NULL, NULL);
INSERT INTO sagascope.project_revision VALUES ('shop', 'f1b851accc5a4ec7744e42dd300d1b045ce671d5ba31e8c02e612de3380ac231', 1, true, NULL, '{}');
INSERT INTO sagascope.redaction_rule VALUES ('shop', '', '{}', '2027-01-05 13:30:44.973739+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'order', '{}', '2027-01-05 13:30:44.973844+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'parcel', '{}', '2027-01-05 13:30:44.973852+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'gift', '{}', '2027-01-05 13:30:44.973856+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'ticket', '{}', '2027-01-05 13:30:44.97386+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'debit', '{}', '2027-01-05 13:30:44.973863+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'invoice', '{}', '2027-01-05 13:30:44.973867+00');
INSERT INTO sagascope.revision_lease VALUES ('01a2e60b-862d-7244-8525-0703a1caafb2', 'shop', 1, '2027-01-05 13:31:02.763883+00');
INSERT INTO sagascope.saga_failure VALUES ('ticket', 'lost', 2, '2027-01-05 13:30:49.528545+00', 'dd68f4c1a1ea5cb26e35d424273ec0e6.2045a30e', 'charge', 'error', 'socket hang up');
INSERT INTO sagascope.saga_failure VALUES ('gift', 'kept', 4, '2027-01-05 13:30:53.002747+00', '46c6bb21ff0435e77d94bb3e9b87b1d3.3065db38', 'deliver', 'error', 'no such address');
INSERT INTO sagascope.setting VALUES ('retention.shop', '{"policy":{},"letters":{}}', '2027-01-05 13:30:45.237381+00');
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.order.sagascope.start', 'order', 'queue', 'shop', 'sagascope.start', '2027-01-05 13:30:44.966833+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.order.PICKED_UP', 'order', 'queue', 'shop', 'PICKED_UP', '2027-01-05 13:30:44.966939+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.parcel.sagascope.start', 'parcel', 'queue', 'shop', 'sagascope.start', '2027-01-05 13:30:44.966948+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.gift.sagascope.start', 'gift', 'queue', 'shop', 'sagascope.start', '2027-01-05 13:30:44.966953+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.gift.WRAPPED', 'gift', 'queue', 'shop', 'WRAPPED', '2027-01-05 13:30:44.966957+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.ticket.sagascope.start', 'ticket', 'queue', 'shop', 'sagascope.start', '2027-01-05 13:30:44.966965+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.debit.sagascope.start', 'debit', 'queue', 'shop', 'sagascope.start', '2027-01-05 13:30:44.966969+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.invoice.sagascope.start', 'invoice', 'queue', 'shop', 'sagascope.start', '2027-01-05 13:30:44.966973+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.invoice.PAID', 'invoice', 'queue', 'shop', 'PAID', '2027-01-05 13:30:44.966977+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'bank.charged', 'invoice', 'queue', 'shop', 'bank.charged', '2027-01-05 13:30:44.966981+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'bank.declined', 'invoice', 'queue', 'shop', 'bank.declined', '2027-01-05 13:30:44.966985+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'bank.refunded', 'invoice', 'queue', 'shop', 'bank.refunded', '2027-01-05 13:30:44.966989+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', '*', 'shop', 'queue', 'shop', NULL, '2027-01-05 13:30:44.966993+00', NULL);
INSERT INTO sagascope.timer VALUES ('order', 'waiting', 'xstate.after.946080000000.order.steps.pickup', 'shop', 15, 3, 'xstate.after.946080000000.order.steps.pickup', 'after.946080000000', 'steps.pickup', '01a2e60b-90cb-78e6-938d-8bc5a1f44065', 0, '2027-01-05 13:30:47.52408+00', '2056-12-28 13:30:47.524079+00', 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.timer VALUES ('gift', 'wrapping', 'xstate.after.946080000000.gift.steps.wrapping', 'shop', 23, 2, 'xstate.after.946080000000.gift.steps.wrapping', 'after.946080000000', 'steps.wrapping', '01a2e60b-96cc-7e74-800f-79f22343583c', 0, '2027-01-05 13:30:48.954203+00', '2056-12-28 13:30:48.954202+00', 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.timer VALUES ('invoice', 'billed', 'xstate.after.946080000000.invoice.steps.charge.waiting', 'shop', 22, 1, 'xstate.after.946080000000.invoice.steps.charge.waiting', 'after.946080000000', 'steps.charge.waiting', '01a2e60b-9cc9-7cac-8205-076b8cc77f4d', 0, '2027-01-05 13:30:50.463981+00', '2056-12-28 13:30:50.46398+00', 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.topic VALUES ('shop.commands', 'shop', '2027-01-05 13:30:44.962447+00', NULL);
INSERT INTO sagascope.topic VALUES ('events', 'shop', '2027-01-05 13:30:44.962584+00', NULL);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-05 13:00:00+00', 'shop', 'invoice', 1, 0, 0, 0, 0, 0, 1, 1, 1, 0, 0, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-05 13:00:00+00', 'shop', 'order', 3, 0, 0, 0, 0, 0, 6, 5, 3, 0, 1, 5, 1, 1);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-05 13:00:00+00', 'shop', 'parcel', 2, 1, 0, 0, 0, 0, 5, 4, 2, 0, 0, 4, 0, 0);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-05 13:00:00+00', 'shop', 'ticket', 1, 0, 1, 0, 0, 0, 2, 2, 1, 0, 1, 1, 0, 1);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-05 13:30:00+00', 'shop', 'invoice', 1, 0, 0, 0, 0, 0, 1, 1, 1, 0, 0, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-05 13:30:00+00', 'shop', 'order', 3, 0, 0, 0, 0, 0, 6, 5, 3, 0, 1, 5, 1, 1);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-05 13:30:00+00', 'shop', 'parcel', 2, 1, 0, 0, 0, 0, 5, 4, 2, 0, 0, 4, 0, 0);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-05 13:30:00+00', 'shop', 'ticket', 1, 0, 1, 0, 0, 0, 2, 2, 1, 0, 1, 1, 0, 1);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'invoice', 1, 0, 0, 0, 0, 0, 1, 1, 1, 0, 0, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'order', 3, 0, 0, 0, 0, 0, 6, 5, 3, 0, 1, 5, 1, 1);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'parcel', 2, 1, 0, 0, 0, 0, 5, 4, 2, 0, 0, 4, 0, 0);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'ticket', 1, 0, 1, 0, 0, 0, 2, 2, 1, 0, 1, 1, 0, 1);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-05 13:00:00+00', 'shop', 'gift', 2, 0, 1, 0, 0, 0, 6, 5, 3, 0, 0, 3, 0, 1);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-05 13:30:00+00', 'shop', 'gift', 2, 0, 1, 0, 0, 0, 6, 5, 3, 0, 0, 3, 0, 1);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'gift', 2, 0, 1, 0, 0, 0, 6, 5, 3, 0, 0, 3, 0, 1);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-05 13:00:00+00', 'shop', 'debit', 1, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 1, 5, 0);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-05 13:30:00+00', 'shop', 'debit', 1, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 1, 5, 0);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'debit', 1, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 1, 5, 0);
INSERT INTO sagascope.work_entry VALUES ('2027-01-05 13:31:02.050337+00', 'shop', 'debit', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0);
INSERT INTO sagascope.worker VALUES ('vm:5678:7c3e9d50', 'shop', 'vm', 5678, '0.10.0', '[{"machineId":"order","version":"0.0.0"},{"machineId":"parcel","version":"0.0.0"},{"machineId":"gift","version":"0.0.0"},{"machineId":"ticket","version":"0.0.0"},{"machineId":"debit","version":"0.0.0"},{"machineId":"invoice","version":"0.0.0"}]', 5835, '2027-01-05 13:30:45.582751+00', '2027-01-05 13:30:45.538755+00', '2027-01-05 13:31:04.914955+00', NULL, NULL, '2027-01-05 13:30:53.10171+00', '{}', NULL, NULL, '[{"keyId":"k1","fingerprint":"2c3767eca986"}]', NULL, '0.10.0', NULL, false);
SELECT pg_catalog.setval('sagascope.alert_notice_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.asyncapi_document_id_seq', 7, true);
SELECT pg_catalog.setval('sagascope.call_permit_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.delivery_id_seq', 11, true);
SELECT pg_catalog.setval('sagascope.effect_id_seq', 14, true);
SELECT pg_catalog.setval('sagascope.event_seq', 26, true);
SELECT pg_catalog.setval('sagascope.feed_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.feed_stream_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.instance_field_change_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_selection_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_tally_change_no_seq', 2, true);
SELECT pg_catalog.setval('sagascope.machine_version_id_seq', 6, true);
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
