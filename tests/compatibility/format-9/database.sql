-- A database in format 9, written by the package of commit 5cd8c703 running project.ts with SHOP_RELEASE set. Do not edit or regenerate it.
-- The worker was killed during the calls of 'running' (its coupon was refused), 'second' (in its second round), 'restarted' (which kept its
-- charge and its coupon's refusal) and 'cancelled' (cancelled while paused in doubt), and while 'retrying' waited for an attempt. 'paused' and
-- 'cancelling' are paused, and the latter's cancellation is unprocessed. 'third' waits for a card. The refund of 'reopened' timed out and was
-- skipped; its charge then succeeded, was answered kept, and the saga was restarted. The edited replays of 'edited' and 'reverted' failed.
-- The parcel 'late' is overdue, 'held' has missed a deadline, 'arrived' has ended, and 'cart-42' has only observed events.
-- Four places share one open alert, which has paged under two keys.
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
INSERT INTO sagascope._prisma_migrations VALUES ('410d0b21-f948-4e97-a843-cf18d207adc2', 'e0f0745d7a57457557d490549110e94739b0c76ed552b1f82a62a6c4f6cb0ec0', '2027-01-04 16:58:15.515266+00', '20261129220000_first_tables', NULL, NULL, '2027-01-04 16:58:14.886946+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('02001210-eb98-4857-99e6-c720ee31b859', '5ecd1c1c7ea54e25dd1d88d479dd91af7f8c8abebfba2ccf77a0ff9973d92705', '2027-01-04 16:58:15.560887+00', '20261130000000_checked_changes', NULL, NULL, '2027-01-04 16:58:15.537719+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0322df87-9570-4512-a2f5-1fde638ae1e4', '0cd8d7cfd7f2a1b29a8c83777b3bd9adb621f70fd144445b426b9152afe4bdec', '2027-01-04 16:58:15.585804+00', '20261130010000_operator_actions', NULL, NULL, '2027-01-04 16:58:15.576872+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7d8eb3a5-2d49-454c-a09d-b7bfdb4d7808', 'bc302d181ef99b2b1b8d72105646b6de977a631574df218670fd2ae30dd8f016', '2027-01-04 16:58:15.658093+00', '20261130020000_feeds', NULL, NULL, '2027-01-04 16:58:15.597013+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('045606f7-0c0b-4f87-b0b2-7cd3616c0109', '3c3978b54427f1ebb92e1e81a0052b5e18ca8c372bc0cc9fccc013176842397c', '2027-01-04 16:58:15.684989+00', '20261130030000_observers', NULL, NULL, '2027-01-04 16:58:15.666226+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('75357e52-bc0e-4447-b46d-73c822a903b0', '7388c322cd6c5afca04362f5a1ebca5e19c63b8131e1724de22e2193068216d1', '2027-01-04 16:58:15.697577+00', '20261201000000_lost_sessions', NULL, NULL, '2027-01-04 16:58:15.688788+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c35ba3e6-8d8c-48f2-b834-18ca3b134220', 'ce0973de962f9cb85dc61a0612aa615023e2af8132fe58fa3574d7e8c24ed403', '2027-01-04 16:58:15.745487+00', '20261201100000_outbox_table', NULL, NULL, '2027-01-04 16:58:15.702227+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7284c5b2-87c4-45af-a1d1-b6e609f1c2ac', '996a7f49e3292697e9110fe4c99b3bc2daddc7ee7930256712d00b1d66bda9f3', '2027-01-04 16:58:15.778115+00', '20261201110000_scheduled_events', NULL, NULL, '2027-01-04 16:58:15.75105+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ac1b6bca-75ff-4871-8408-4bb2e62927cf', '596af120af7eb087bc848d7bae10bf73525a794a09e067ea94c4726cbbbc38ba', '2027-01-04 16:58:15.811676+00', '20261201110100_retention', NULL, NULL, '2027-01-04 16:58:15.793908+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9b80c021-b7bb-4e4b-baa7-7dc564900ade', 'd12b13aec0bde91581e368f236612108667b765b645bc31435a2755eec09fe8a', '2027-01-04 16:58:15.828381+00', '20261201110200_feed_suspects', NULL, NULL, '2027-01-04 16:58:15.820881+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('81c8da9f-a980-4e7f-9277-75b00259a3dd', '212339b615ceee1b7abd68afc02ef072883fe068589d468d82fa80149c011b43', '2027-01-04 16:58:15.906424+00', '20261201120000_replay_jobs', NULL, NULL, '2027-01-04 16:58:15.833901+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9d9f87dc-d3e5-4226-beea-8322f02b3022', 'c6c34693941581edaf4214f0a67f7fc26c9e07bdc389ae0586530913bd8639f9', '2027-01-04 16:58:15.957595+00', '20261201120100_letter_care', NULL, NULL, '2027-01-04 16:58:15.916774+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4725861e-151f-48e0-879f-5c1bfa3cda09', '87a88434dc61af98bbf30ec3cba36a9824ad25c678b43c9a0eee40f4ab2898eb', '2027-01-04 16:58:16.034182+00', '20261201130000_asyncapi_documents', NULL, NULL, '2027-01-04 16:58:15.965227+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('21ff81c8-69c6-496f-9045-05cd8111e243', '4bebcabbc17fad1eda8866815bb540695e90dbea8d967fa3d112663f12feed4c', '2027-01-04 16:58:16.076823+00', '20261202000000_instance_lists', NULL, NULL, '2027-01-04 16:58:16.042377+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('183070dd-be98-4aa7-b345-9461c4f36f70', 'fa679ad0e81369999439933f6b421bebe32dc166b31cad335ebb98eaaa93557d', '2027-01-04 16:58:16.178341+00', '20261202030000_letter_tallies', NULL, NULL, '2027-01-04 16:58:16.11419+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('806e4eb9-e165-4e94-94e3-f37c562bcb5d', 'd9a6ae39fb0f09b42e438dcd37ec54aced3bb7c6e1e35215b6d56118b69558e6', '2027-01-04 16:58:16.204767+00', '20261202030100_bulk_work', NULL, NULL, '2027-01-04 16:58:16.185204+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('dafe1996-9631-4393-9e7e-bbff382bdcf4', '51b45c581426f9c408be4ce325fa1d044b366093ccf9eaee1c845eba954ed0d6', '2027-01-04 16:58:16.24004+00', '20261202040000_work_counts', NULL, NULL, '2027-01-04 16:58:16.210503+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6e2a748f-b866-485a-a205-62fcf06296a6', '45220481b6ff2dd455db24f7b218f317a9b8850f79450f508e1449f0b0c291ba', '2027-01-04 16:58:16.356781+00', '20261202040100_alerts', NULL, NULL, '2027-01-04 16:58:16.248297+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('eb17c5b7-bb60-4958-a298-c5709fb43f98', '5e5c1c44e469097f9f0bc385bbff2bed48a1a0e99c02ac0c84b4f176ed67adb2', '2027-01-04 16:58:16.416385+00', '20261202050000_access', NULL, NULL, '2027-01-04 16:58:16.37009+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2a0f5735-ae21-4b84-b7b8-492c0b334d20', '8a532d002ea2956f530fa7a7a71a44f60b3af4ea20e62f84dd592b0d2cfb685e', '2027-01-04 16:58:16.451741+00', '20261202070000_outbox_vacuum', NULL, NULL, '2027-01-04 16:58:16.433999+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('81545d62-5046-46d3-b141-79bc5b2cd345', 'df2bb7164f43e9c368009aa6b60698699a344b69d63e55e6d192adec6f96a7ca', '2027-01-04 16:58:16.498705+00', '20261202080000_pipe_samples', NULL, NULL, '2027-01-04 16:58:16.459511+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('786b2d63-7c4a-4931-bf0e-8598fe42f683', 'aece57ba37422e64a2de33cf07fe8a3828b7848d869e770ec94aeb6d62e4a81f', '2027-01-04 16:58:16.541554+00', '20261202081500_letters_by_project', NULL, NULL, '2027-01-04 16:58:16.517567+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4abd9be5-ab36-4929-9dbd-008cdde33e8d', '50fc821c393698e5ebf7ee310e75fa2eeebd8e7e5d0f90e40153a7aca0a349de', '2027-01-04 16:58:16.570048+00', '20261202081600_deliveries_by_event', NULL, NULL, '2027-01-04 16:58:16.555465+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8e861c07-0d2d-4da5-9977-7e478515ae97', 'af0642d75fd503cfa24b7d6ea293da48da5bee736f2a3ad7b081259200666f3a', '2027-01-04 16:58:16.586509+00', '20261202082000_pipe_hours', NULL, NULL, '2027-01-04 16:58:16.574934+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c63e7ddc-0515-4f4d-8c53-591bd2675d4e', 'ed72b9e115d3352906d367dbfc8beb2134b8315a9237afdb9292893fe9eecf10', '2027-01-04 16:58:16.618964+00', '20261202083000_letter_tally_topics', NULL, NULL, '2027-01-04 16:58:16.594694+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9a4efe90-6cdd-48ca-8a83-6bd0f749448a', '7b4e1d46987015972fc92024db253be59f5ffc5571c3e870b750106146d4aebc', '2027-01-04 16:58:16.646522+00', '20261202090000_redaction_rules', NULL, NULL, '2027-01-04 16:58:16.627755+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ca69eeb1-0f42-43a6-b7ad-799e6b5a9735', '82ddb3f895eb47844d4a726d0d3a20701eeb6451806e619ffbea9b5dab48f8d7', '2027-01-04 16:58:16.674062+00', '20261203000000_operations_retention', NULL, NULL, '2027-01-04 16:58:16.661903+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1eff0d28-b69f-48d3-838c-17813ee653ea', '6f151a71453c79b26c6c7571f34bfab1877f377277b902ef9b2b7c995ced3384', '2027-01-04 16:58:16.686873+00', '20261203100000_calls_alone', NULL, NULL, '2027-01-04 16:58:16.678257+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('57ffa81d-747e-4e77-8990-c2dd6ffb7dcb', 'cf0ba9c2f9169d9efcea45a01dedcc2279870ebd24e9988fa9d5a6fbce4dce20', '2027-01-04 16:58:16.702085+00', '20261203110000_outbox_timers', NULL, NULL, '2027-01-04 16:58:16.693882+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('660849ed-7ccd-42d2-a402-b17c5b98b5ca', '8466661bb4b2626a106805446e878a3f1bd96701d30bf0dceb132e5b61a95a47', '2027-01-04 16:58:16.718606+00', '20261203120000_time_budgets', NULL, NULL, '2027-01-04 16:58:16.710116+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a0d66c80-94ca-40ab-bee7-5978c1144858', '6ae63e1c519a5f23df27bd763b9ada9b4428f1d2510535c8e0821d9e5ec5d826', '2027-01-04 16:58:16.734586+00', '20261203120100_timer_traces', NULL, NULL, '2027-01-04 16:58:16.725876+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('33dc256d-4ba4-4fbc-8c8a-871d4f26bd60', 'ef79f455062325baae4074462ad423206ed22d5a92603f2889323043a9db84c1', '2027-01-04 16:58:16.759727+00', '20261203140000_proved_addresses', NULL, NULL, '2027-01-04 16:58:16.741882+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ebb7d152-3403-454b-87fd-e1d1749e3d22', '676eec13cc30d96968e404bb7c1ec1c845350c5bc00a5cb38f07544e4292b172', '2027-01-04 16:58:16.783206+00', '20261203150000_machine_topics', NULL, NULL, '2027-01-04 16:58:16.770935+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7058f6fe-969a-4ad1-9629-54ac5686140b', '053c513d9e0ecfc66c55a8a18ef32f21e2ef61992588fbd9f6ef4f14a9d78505', '2027-01-04 16:58:16.847361+00', '20261205100000_steps_in_place', NULL, NULL, '2027-01-04 16:58:16.792277+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('535c6b81-06a7-4713-ba09-074274e51fa7', '48c9cc6fda3df47e348b07dd01b4424fcfc7398a5f47e29636305161eac5259d', '2027-01-04 16:58:16.884165+00', '20261205100100_subject_endings', NULL, NULL, '2027-01-04 16:58:16.86629+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('269a734e-b125-42eb-8852-5e0c1577fcc6', '0e3f94be8e26561884cfe32e2a9968b1af6ed83dd10b31126ad029f871eaca5b', '2027-01-04 16:58:16.906823+00', '20261224230000_plain_claims', NULL, NULL, '2027-01-04 16:58:16.892196+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c879aa14-a317-4bd3-a674-f88cf8987b6f', '465b7d1c4fee003d3554f487c6f726d94c94f7f8dee410faecc3e1f4cf719de7', '2027-01-04 16:58:16.930557+00', '20261225010000_selection_exclusions', NULL, NULL, '2027-01-04 16:58:16.923163+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e24d4412-f373-409e-8061-b4f61478fb3e', '0c22e65f430577bf74c85a66a2c32edb5ba1a4f17464ddc3e42fbca334c3cd2c', '2027-01-04 16:58:16.975759+00', '20261225020000_project_revisions', NULL, NULL, '2027-01-04 16:58:16.953888+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9f592b43-ee74-4316-b131-8f0035632477', 'dff941939ef7fa6ba7dd7a54f46f16940ea5d3e4cb5fe12997cb2d57ba6e262e', '2027-01-04 16:58:16.999175+00', '20261225100000_replica_identity', NULL, NULL, '2027-01-04 16:58:16.990089+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('efe9ac6a-e802-4c93-88aa-0cb724782150', '7ef3253f2258bca0a06fbad26000a2c565dd6b0a62e6ff9812bc8b268b52f791', '2027-01-04 16:58:17.013912+00', '20261225100100_deliveries_by_subject', NULL, NULL, '2027-01-04 16:58:17.004186+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e6e37bb7-1022-4d98-a7ee-f4b5fc47ea07', '5a864b6bec643049d78fb044711b97be7bad1c7df5aba6af902127d1bee0a01c', '2027-01-04 16:58:17.034688+00', '20261225100200_worker_progress', NULL, NULL, '2027-01-04 16:58:17.021274+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9245b40f-61e7-46e0-889c-d39d8224de4f', 'd0806bc5780e44cefdf445c81e38b4652dd3c6fef0a236e6e2184f3d854c2110', '2027-01-04 16:58:17.050056+00', '20261225200000_intake_letters', NULL, NULL, '2027-01-04 16:58:17.03866+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4576f35a-76e9-4726-bc94-91349b7e107a', '29bc9a923bfaccc30d4b2b547149980ce2963bc6ed29a74742130112347cd55b', '2027-01-04 16:58:17.067512+00', '20261225230000_instance_keys', NULL, NULL, '2027-01-04 16:58:17.058456+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('76604b99-20ab-4b20-9e39-4c55edb09e2c', '376e9123f7c1bfb2b13534a84895d28017666320c2ffe86f09b5f336f8318b70', '2027-01-04 16:58:17.102059+00', '20261226000000_service_limits', NULL, NULL, '2027-01-04 16:58:17.081616+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8e375062-6364-4b1b-9afe-5902d343aa0e', '530d6e9658bd9036b396ca063c87512533bff63a4d8f00ab88b657f823501467', '2027-01-04 16:58:17.129313+00', '20261226000100_missing_versions', NULL, NULL, '2027-01-04 16:58:17.114263+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('96be265c-36f7-41d5-b9d9-2f6ea3edc8fd', '85cf9a4ece320970a6e95dd666f550790443bd05bffc0d3984594260f5729055', '2027-01-04 16:58:17.216859+00', '20261226010000_search', NULL, NULL, '2027-01-04 16:58:17.141893+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9619926a-19fb-4810-9659-215ca4118e83', 'a5407e4f4dad4511ab3559aaf373f386bc08042fedc8bba92ada97d6515425f3', '2027-01-04 16:58:17.23921+00', '20261226010100_instance_jobs', NULL, NULL, '2027-01-04 16:58:17.228903+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6b515086-4f9c-4858-b739-ea1c78745238', '21467fd03e80a7065ea1b13ee5d29cab6dd7a3e5fdabe95d16dedd51f3ff1eeb', '2027-01-04 16:58:17.251338+00', '20261226030000_dead_letter_sources', NULL, NULL, '2027-01-04 16:58:17.245887+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('496fcf9b-a2f0-434e-92da-31826765e637', '4d62ad1206fcc97b94a475fdeaf0602cce7a5edb62218c89b8a79071e470b24c', '2027-01-04 16:58:17.268661+00', '20261226050000_history_patches', NULL, NULL, '2027-01-04 16:58:17.261877+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6f618ffe-53fc-495f-86f7-0bd0dacf5da1', '60b1bcd18af756fd19baa1ca2ec6aba01ee5f1f9ec7225a54f62dbcf231e5cb0', '2027-01-04 16:58:17.298039+00', '20261226060000_letter_source_names', NULL, NULL, '2027-01-04 16:58:17.277902+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('18af925b-e1d5-444c-875f-4945313f7a78', '3d5471bc054ec9fa647cc5529679c6042fb69764416c8368b0b0ccee7c3cb413', '2027-01-04 16:58:17.322031+00', '20261226080000_scheduled_deliveries', NULL, NULL, '2027-01-04 16:58:17.304607+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('eb586d56-2661-4bd7-a077-9a6340949009', '8a59d4fdfecec71fa4a50023eda409a35824839f8367ac17bc85d10ed9511bbf', '2027-01-04 16:58:17.342069+00', '20261226090000_bulk_compensate', NULL, NULL, '2027-01-04 16:58:17.332391+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('49446114-6bd7-49d9-84f4-67711242f533', '12ff773636ac20cf9e7fb93d68ca4148ecae3829281f1ded3506ace7691cc3b5', '2027-01-04 16:58:17.355315+00', '20261226095000_input_status', NULL, NULL, '2027-01-04 16:58:17.346817+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('ffd80edc-d0c2-4693-afd0-5709feb6b7e0', 'dd5ca803e8669a10768c2b1a49d0ddcc9f0ec79172fadb4efea2df50224c1a36', '2027-01-04 16:58:17.386062+00', '20261226100000_message_keys', NULL, NULL, '2027-01-04 16:58:17.365481+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('476bf34c-6436-460a-b70b-4a37e5f347e9', '4800e2a5c14b372d8a78430f752af84252e947aa70ae218617a918c5c90ea316', '2027-01-04 16:58:17.400458+00', '20261226110000_seal_key_checks', NULL, NULL, '2027-01-04 16:58:17.392969+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('fbd0aad9-2bb6-47ee-8ccf-64ceaa8a39aa', '77730cbf477364ba320b76a9515e2d52e853320f8ecb1d13ad29cb07e618ad03', '2027-01-04 16:58:17.435869+00', '20261226110100_sent_replays', NULL, NULL, '2027-01-04 16:58:17.406454+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6a9f990b-8a54-414a-b470-c177902e072b', 'da66e295abd70314a47e4fea06f43deaccaaace14dd30a880517b81cd5eb83fc', '2027-01-04 16:58:17.477792+00', '20261226120000_erasable_audit', NULL, NULL, '2027-01-04 16:58:17.448854+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8b27afe1-80a9-46aa-9700-902651bfecb6', '45fa9f2fa8c6d1864fc1851d18aa42b1d746a0899fdd12336982f3d16134dd14', '2027-01-04 16:58:17.5105+00', '20261226120100_erasure', NULL, NULL, '2027-01-04 16:58:17.485881+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7ad8991b-47e3-4737-826a-3d8c4a132e30', '2e277d110f395c443d5f800f4adb84afa62cfa66d86ce003c7b78e8a38d5cb5b', '2027-01-04 16:58:17.535218+00', '20261226130000_sign_in_controls', NULL, NULL, '2027-01-04 16:58:17.519562+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('afa53300-4c91-45b8-96e7-1ce31ab37e2c', '83691668e1179233783b76075dd6f821d90e8532911698fd60ecbd3981bd3ad0', '2027-01-04 16:58:17.553599+00', '20261226140000_token_ancestry', NULL, NULL, '2027-01-04 16:58:17.542839+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2eb89764-b8c2-421c-9b60-03da3f17fcf7', '88f87b27fd23c6a76cb975b34fdcdd7050faa0b280e8c5a120e1ca7944f0dbfe', '2027-01-04 16:58:17.571393+00', '20261226140100_step_cause', NULL, NULL, '2027-01-04 16:58:17.559608+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b92f0f94-0eb1-47d3-bc62-2eb6ec25a25b', '77ef47a20ef262ebd1e5e85d2775176702652448505f9490c2be14a54dabf5fa', '2027-01-04 16:58:17.589664+00', '20261226140200_token_limits', NULL, NULL, '2027-01-04 16:58:17.57955+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6536bb47-882c-45ac-9b9d-fff5f1d7313f', 'd87d24ffcb77de812b1ce62ce0482d3b0c732d706f8b45c26bd5318caa1200b4', '2027-01-04 16:58:17.607233+00', '20261226150000_approval', NULL, NULL, '2027-01-04 16:58:17.594444+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cac614d9-4c9e-440e-b25f-99f92a53015a', '996161f593ba8f10675069b6fd68b15d9baf7e6c80cda3eeac2387f67879fb68', '2027-01-04 16:58:17.624558+00', '20261226160000_version_code', NULL, NULL, '2027-01-04 16:58:17.615285+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0bf4d1bd-23f7-4ce5-8735-7f10f9236fd6', '98f8b9533573a818262390dc1412de3173018cdb9e994da7129e25521910c79d', '2027-01-04 16:58:17.639234+00', '20261226180000_saved_previews', NULL, NULL, '2027-01-04 16:58:17.63162+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8325e26b-9ba1-48ea-874b-5d4719cf4064', 'f22cb7d9d7ea1ceb4c8f6942c3e5cfdce05b68e1a3f2ecf802f14170b4896cd4', '2027-01-04 16:58:17.651656+00', '20261226210000_step_time', NULL, NULL, '2027-01-04 16:58:17.645871+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('46d82675-6fb9-4bd7-b0dd-201f060bc475', '49833ac3cf218b70b2fcac38dd1bab1166ebab739b020e338bf8635c9f94f5d9', '2027-01-04 16:58:17.667882+00', '20261226220000_item_groups', NULL, NULL, '2027-01-04 16:58:17.661917+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e4e091af-1e22-4b77-adbd-d7da92ea8dc1', 'c2cce03aaa5b8b2d1db7fe1fcd188c9c7e6225f976f96ba5e4053f4cd5a6f00d', '2027-01-04 16:58:17.698682+00', '20261226230000_call_limits', NULL, NULL, '2027-01-04 16:58:17.672887+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('84443abc-eb62-49d4-ace1-5a43646b336a', '8cc10f0f72218ee99525a98da1cdf84e19c20844c87b09ff5eb923c0565eebf5', '2027-01-04 16:58:17.724364+00', '20261227000000_recurring_schedules', NULL, NULL, '2027-01-04 16:58:17.709614+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('141a198a-798c-4635-a206-65dd061fc366', 'dd3fc2c05866928ab289411c0a1e1806119b19cf72ecc502291c7adec995d987', '2027-01-04 16:58:17.758774+00', '20261227020100_saga_failures', NULL, NULL, '2027-01-04 16:58:17.728708+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1072431d-ea72-47fb-bf76-d779d672b2ee', '5a60287b080f2bd5b6810abb5a7bc2d9191012e5748fc45a88641de2860a3353', '2027-01-04 16:58:17.774738+00', '20261227040000_machine_starts', NULL, NULL, '2027-01-04 16:58:17.765975+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('221d4605-ddf7-4d96-a1d4-1beb319e017e', '71f10d3a05e0da87f886e00df6798941b397a0417c68eca4f66628df5aeb6d94', '2027-01-04 16:58:17.792628+00', '20261227050000_instance_resumed_at', NULL, NULL, '2027-01-04 16:58:17.783319+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('50255371-09de-4775-ae64-86ab789b8b80', '08bf5fdf97a1c09183cc049e29130ecf6e05e1def2c0d03f7f5c4ec269d816a7', '2027-01-04 16:58:17.806282+00', '20261228000000_stalled_workers', NULL, NULL, '2027-01-04 16:58:17.797512+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e9b81f65-65c1-4eca-b0a3-0e9240cc9004', 'bb7a14c7dbccaff578424bc6d68a3bb540cb469dde8708c02fde431de208b45c', '2027-01-04 16:58:17.830634+00', '20261228040000_retries', NULL, NULL, '2027-01-04 16:58:17.817875+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('09c3accd-d251-48a8-9d12-fb40c1563512', '2b883805d70d97f481bc810fa164075cc2024a6da76bee8f92d3ee5fde6121cc', '2027-01-04 16:58:17.847248+00', '20261229010000_skipped_runs', NULL, NULL, '2027-01-04 16:58:17.841876+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4fc7349d-bbf8-4336-b471-c14ea0a37273', '021aabc8e34fcc5d663a26deaf00bb245753a1f950c324a8288cf316b3efaab9', '2027-01-04 16:58:17.867356+00', '20261230000000_lz4', NULL, NULL, '2027-01-04 16:58:17.854553+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c932d17e-b0af-4ba3-8366-c2b2f9095d57', '19cffad80812be72aa5c265c15865aa8ed40b1477152d647f46dc73e8c950a57', '2027-01-04 16:58:17.890067+00', '20261230010000_retrying_calls', NULL, NULL, '2027-01-04 16:58:17.878209+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('bd739274-86f4-4f19-983f-d4a72d2d771d', '81fb8c0449c0091dbc6a7d3837b2464be7a2e63687416fd4338a2ea7fc4228a3', '2027-01-04 16:58:17.905786+00', '20261230020000_key_lookups', NULL, NULL, '2027-01-04 16:58:17.895181+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('446394c6-d740-47f0-a1e6-9c5e0228d0cd', '843f0dcfa74d2d5b2c09df1df91d4dea470de86e3029dc79c7486728c80cd1cc', '2027-01-04 16:58:17.921794+00', '20261230030000_oldest_release', NULL, NULL, '2027-01-04 16:58:17.911275+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('72ff5ad2-391b-43a3-9196-5457a496ae4d', '9d872669f49feb3a247de17bdefc004777325cc222d066cc499f4efe770feabb', '2027-01-04 16:58:17.950517+00', '20261230040000_shares', NULL, NULL, '2027-01-04 16:58:17.925677+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('12487ee8-27aa-440a-bb7a-0b2d53afafe1', 'f65306735dab1b3b89a3a088c62d67d5292a087a92d19c4f15758dbaef70b6c9', '2027-01-04 16:58:17.963824+00', '20261230050000_misread_commands', NULL, NULL, '2027-01-04 16:58:17.957954+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9eefe90d-14cf-4e83-bed8-5cee044d1850', 'dd9e0bff0db70a7cfa125c9cafb30dda32543e03c5f683beeb4e55b963ae89f7', '2027-01-04 16:58:17.985962+00', '20261231000000_key_history', NULL, NULL, '2027-01-04 16:58:17.97197+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('dd534e78-cbc7-4cbf-bc32-419ca0d7fa45', '9e9655091ab9104b76d5c0b739d6915d1efd355996833aa464c4efd291acc8f3', '2027-01-04 16:58:18.023717+00', '20261231010000_pending_calls', NULL, NULL, '2027-01-04 16:58:18.013902+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7aa6836c-2057-4b04-bd42-ac53af41c4f7', 'c7c2a74f8982e6fc134fe205cb92efe8691a010f1443eaf82903ed9a2b68cd4c', '2027-01-04 16:58:18.059047+00', '20261231020000_result_references', NULL, NULL, '2027-01-04 16:58:18.033636+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('85cce2a1-8cac-443b-8701-cd5e59031ca6', 'cab6f0211e4f87609cbfef6b827a2eeb0d3aa9a555aebc1fa3f063b9e8a37720', '2027-01-04 16:58:18.07379+00', '20270103010000_incident_alerts', NULL, NULL, '2027-01-04 16:58:18.065877+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('4f045e87-0101-43fd-8ebb-8334a9993f0b', '36be10b4546e293e1237c96250900974995643747dc47d9d1861dbcbebb793ca', '2027-01-04 16:58:18.088375+00', '20270103020000_alert_delivery', NULL, NULL, '2027-01-04 16:58:18.081876+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('280106de-c8bd-4b2c-9f7d-ab779daeaa87', 'e1ce21d2c75a9d8b0f929cad33d414d295933c3c9d32a657bb835bb9436e2af2', '2027-01-04 16:58:18.104014+00', '20270103020100_selected_evidence', NULL, NULL, '2027-01-04 16:58:18.097869+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('679e9c2a-2272-47e8-9e46-609c483c76d2', 'ff2fed55faa57737889ddd49c23cfaac91254780c5f0a145ab91596e55fb88a8', '2027-01-04 16:58:18.119442+00', '20270103030000_last_lookup', NULL, NULL, '2027-01-04 16:58:18.11149+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('efbd12c6-3faa-41b9-bf72-89b74de28f2c', '7312e84baf328f50aa78fb5a6804040585b3344c6442e3f5405c7a18b55e6fd9', '2027-01-04 16:58:18.137452+00', '20270103040000_timer_correlation', NULL, NULL, '2027-01-04 16:58:18.12987+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('05db504e-eca3-4422-90eb-c729909fd06c', '69371dab0c818acb8e901d81e6a86044f89f1bcd801cf8294844bde5ba7ac64a', '2027-01-04 16:58:18.159285+00', '20270103060000_readable_reports', NULL, NULL, '2027-01-04 16:58:18.148624+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c895be50-2f6e-4669-bf58-fa9ce36d0621', 'c1b9c55cd69a2591f668fbc2be00eeffc5ee1caa21c42b9dba77d2fd09150114', '2027-01-04 16:58:18.171753+00', '20270103060100_stored_reports', NULL, NULL, '2027-01-04 16:58:18.165902+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f3fa736f-e6f5-47b8-9694-8e8c34a56bf9', '97fe987854c87777de822a007152972457e979ac171ab7003c9063a0bea3d4ab', '2027-01-04 16:58:18.189949+00', '20270104010000_stored_edits', NULL, NULL, '2027-01-04 16:58:18.181872+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('46c584b6-4c84-42f7-a624-3d18962f0f07', '8dbb3262ad2b39dd008618950afdc18f50a6e46d4379aa56197a2c767e3c09da', '2027-01-04 16:58:18.211511+00', '20270104020000_alert_places', NULL, NULL, '2027-01-04 16:58:18.201366+00', 1);
INSERT INTO sagascope.alert VALUES ('01a2e1a3-cc2f-7405-8874-ddb83beda2c6', '01a2e1a3-b982-7a8a-b006-638aa531204a', 'Incidents', 'incident', 'order/d0f7d87f-576097f29aed', 7, 'order › ship: 1 unknown outcome, 2 paused: ECONNRESET; ECONNREFUSED (and 3 more places: payout › xsm.payout.sagascope.start, parcel › customs.late, parcel › travelling.late)', '2027-01-04 16:58:57.968276+00', NULL, NULL, '{"id":"d0f7d87f-71df4159c9e3","harm":"unknown-outcome","severity":"critical","saga":"order","parents":[],"step":"ship","isCompensation":false,"action":"Ask the provider whether each call took effect, then undo it or record the answer.","cause":"ECONNRESET; ECONNREFUSED","count":1,"impact":"1 unknown outcome, 2 paused","path":"/?incident=d0f7d87f-71df4159c9e3","otherCount":4,"otherPlaces":["payout › xsm.payout.sagascope.start","parcel › customs.late","parcel › travelling.late"]}', '{"harms":["unknown-outcome","dead-letter","overdue"],"atMs":1799081942990,"count":1,"rows":[{"place":"order › ship","harms":["unknown-outcome","stopped"],"levels":{"critical":{"count":1,"activeAtMs":1799081942990},"error":{"count":2,"activeAtMs":1799081937785}},"partIds":[],"isFold":true,"lastAtMs":9007199254740991},{"place":"payout › xsm.payout.sagascope.start","harms":["dead-letter"],"levels":{"error":{"count":2,"activeAtMs":1799081937785}},"partIds":[],"isFold":true,"lastAtMs":9007199254740991},{"place":"parcel › customs.late","harms":["dead-letter"],"levels":{"error":{"count":1,"activeAtMs":1799081937785}},"partIds":[],"isFold":true,"lastAtMs":9007199254740991},{"place":"parcel › travelling.late","harms":["overdue"],"levels":{"error":{"count":1,"activeAtMs":1799081937785}},"partIds":[],"isFold":true,"lastAtMs":9007199254740991}],"pagedAtMs":1799081942990,"isShared":true}');
INSERT INTO sagascope.alert_channel VALUES ('01a2e1a3-b958-7455-9e32-23575fecd8bb', 'pager', 'pagerduty', '{"kind":"pagerduty","url":"http://127.0.0.1:21000/pager","minSeverity":"error"}', '\x01026b31d15303d5b8a757c1864a3a4961578442a687255a941d7bccaabc51e9a4c90780f7b08033fdbbb1c94759d99d4c52f5fb6840c970bd7f4aa63a6c8eb665c3a3c69f187039fb1f49e50a95aecb45', 'on-call', '2027-01-04 16:58:53.151935+00', '2027-01-04 16:58:53.151936+00');
INSERT INTO sagascope.alert_channel VALUES ('01a2e1a3-b976-7b76-8437-6050acf905af', 'chat', 'webhook', '{"kind":"webhook","url":"http://127.0.0.1:21000/chat","minSeverity":"critical","omitsErrors":true}', '\x01026b31392f60d9e24fa0c48fc162854b1a3f9566c0c98dbb29f686cdb1b20417c1bae207b32a97276cfa75ea6b18d1229bcd0dfc53a8155e0a433305b2c6834d10f1220943e05a52700c9207', 'on-call', '2027-01-04 16:58:53.175542+00', '2027-01-04 16:58:53.175542+00');
INSERT INTO sagascope.alert_notice OVERRIDING SYSTEM VALUE VALUES (1, '01a2e1a3-b958-7455-9e32-23575fecd8bb', 'pager', '01a2e1a3-cc2f-7405-8874-ddb83beda2c6', 'raised', '{"kind":"raised","alertId":"01a2e1a3-cc2f-7405-8874-ddb83beda2c6","rule":"Incidents","signal":"incident","subject":"order/d0f7d87f-576097f29aed","value":6,"summary":"order › ship: 2 paused: ECONNREFUSED (and 3 more places: payout › xsm.payout.sagascope.start, parcel › customs.late, parcel › travelling.late)","raisedAt":"2027-01-04T16:58:57.968Z","incident":{"id":"d0f7d87f-576097f29aed","harm":"stopped","severity":"error","saga":"order","parents":[],"step":"ship","isCompensation":false,"action":"Fix the cause, then retry the step.","cause":"ECONNREFUSED","count":2,"impact":"2 paused","path":"/?incident=d0f7d87f-576097f29aed","otherCount":3,"otherPlaces":["payout › xsm.payout.sagascope.start","parcel › customs.late","parcel › travelling.late"]}}', '2027-01-04 16:59:57.974576+00', 1, '2027-01-04 16:58:57.970823+00', '2027-01-04 16:58:58.00122+00', 'sent', NULL, 1479502212988916, '2027-01-04 16:58:57.974577+00');
INSERT INTO sagascope.alert_notice OVERRIDING SYSTEM VALUE VALUES (2, '01a2e1a3-b976-7b76-8437-6050acf905af', 'chat', '01a2e1a3-cc2f-7405-8874-ddb83beda2c6', 'raised', '{"kind":"raised","alertId":"01a2e1a3-cc2f-7405-8874-ddb83beda2c6","rule":"Incidents","signal":"incident","subject":"order/d0f7d87f-576097f29aed","value":7,"summary":"order › ship: 1 unknown outcome, 2 paused (and 3 more places: payout › xsm.payout.sagascope.start, parcel › customs.late, parcel › travelling.late)","raisedAt":"2027-01-04T16:58:57.968Z","incident":{"id":"d0f7d87f-71df4159c9e3","harm":"unknown-outcome","severity":"critical","saga":"order","parents":[],"step":"ship","isCompensation":false,"action":"Ask the provider whether each call took effect, then undo it or record the answer.","cause":"","count":1,"impact":"1 unknown outcome, 2 paused","path":"/?incident=d0f7d87f-71df4159c9e3","otherCount":4,"otherPlaces":["payout › xsm.payout.sagascope.start","parcel › customs.late","parcel › travelling.late"]}}', '2027-01-04 17:00:03.183971+00', 1, '2027-01-04 16:59:03.17625+00', '2027-01-04 16:59:03.203415+00', 'sent', NULL, 1008135744950741, '2027-01-04 16:59:03.183971+00');
INSERT INTO sagascope.alert_notice OVERRIDING SYSTEM VALUE VALUES (3, '01a2e1a3-b958-7455-9e32-23575fecd8bb', 'pager', '01a2e1a3-cc2f-7405-8874-ddb83beda2c6', 'raised', '{"kind":"raised","alertId":"01a2e1a3-cc2f-7405-8874-ddb83beda2c6/2","rule":"Incidents","signal":"incident","subject":"order/d0f7d87f-576097f29aed","value":7,"summary":"order › ship: 1 unknown outcome, 2 paused: ECONNRESET; ECONNREFUSED (and 3 more places: payout › xsm.payout.sagascope.start, parcel › customs.late, parcel › travelling.late)","raisedAt":"2027-01-04T16:58:57.968Z","incident":{"id":"d0f7d87f-71df4159c9e3","harm":"unknown-outcome","severity":"critical","saga":"order","parents":[],"step":"ship","isCompensation":false,"action":"Ask the provider whether each call took effect, then undo it or record the answer.","cause":"ECONNRESET; ECONNREFUSED","count":1,"impact":"1 unknown outcome, 2 paused","path":"/?incident=d0f7d87f-71df4159c9e3","otherCount":4,"otherPlaces":["payout › xsm.payout.sagascope.start","parcel › customs.late","parcel › travelling.late"]}}', '2027-01-04 17:00:03.184022+00', 1, '2027-01-04 16:59:03.179342+00', '2027-01-04 16:59:03.213417+00', 'sent', NULL, 6371670673867435, '2027-01-04 16:59:03.184022+00');
INSERT INTO sagascope.alert_rule VALUES ('01a2e1a3-b982-7a8a-b006-638aa531204a', 'Incidents', 'incident', 1, NULL, '{01a2e1a3-b958-7455-9e32-23575fecd8bb,01a2e1a3-b976-7b76-8437-6050acf905af}', NULL, true, 'on-call', '2027-01-04 16:58:53.192102+00', '2027-01-04 16:58:53.192102+00');
INSERT INTO sagascope.alert_watch VALUES (true, 'vm:30295:a9304b04', '2027-01-04 16:59:17.990884+00', '2027-01-04 16:59:02.990885+00', 'vm:30295:a9304b04', 'vm:30295:a9304b04', '2027-01-04 16:58:27.62154+00');
INSERT INTO sagascope.audit VALUES (1, '2027-01-04 16:58:31.311559+00', 'cli:root', 'skip', 'instance invoice/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2e1a3-6402-75b1-909d-d771fee2e861","$erasable":"e7b2d4dee9cb48a0d22a0d8bd6304fcab2395b0f899a84fda08443a0fbbe3a01"}', '0000000000000000000000000000000000000000000000000000000000000000', '5b0115cfc4fe5a807747fc6dc8df9ee12cbb4bbc5db33d93f6063a986af7d1e1');
INSERT INTO sagascope.audit VALUES (2, '2027-01-04 16:58:31.416516+00', 'cli:root', 'skip', 'instance invoice/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2e1a3-6402-75b1-909d-d771fee2e861","$erasable":"ffee47159add61e5fdcefc742177ad6883ef0aee7ba6eee46c14e98b9cb1ccc1"}', '5b0115cfc4fe5a807747fc6dc8df9ee12cbb4bbc5db33d93f6063a986af7d1e1', '64a3cdfe3768b1545effff8379ff53f1543eecddbe16ba588c228d58e1359090');
INSERT INTO sagascope.audit VALUES (3, '2027-01-04 16:58:31.416516+00', 'cli:root', 'skip', 'dead letter 01a2e1a3-5aa4-755f-af01-eb098ae97d1f', '[erasable]', 'resolved', '{"commandId":"01a2e1a3-6402-75b1-909d-d771fee2e861","$erasable":"8d80a5772195b5ef7f0169a9b7dd701f845bd0b5e9a6a6c87315dd0242b1164b"}', '64a3cdfe3768b1545effff8379ff53f1543eecddbe16ba588c228d58e1359090', '01470535b3515e494ccd81f6582cea00da8f319a9a3f1ee319ed9192748cb32d');
INSERT INTO sagascope.audit VALUES (4, '2027-01-04 16:58:33.942751+00', 'cli:root', 'resolve', 'dead letter 01a2e1a3-6521-7102-bfaa-4e02fb000e92', '[erasable]', 'requested', '{"commandId":"01a2e1a3-6e53-7eee-9ae4-fed30e27dc30","force":false,"$erasable":"ec8bbea52773b4d01769c9282c8fcae0d61c0a00e256dccbe20351021b778742"}', '01470535b3515e494ccd81f6582cea00da8f319a9a3f1ee319ed9192748cb32d', '50ca74919e4e37abee0947fec790545537e3a2354ccc4838a29827331f7123e0');
INSERT INTO sagascope.audit VALUES (5, '2027-01-04 16:58:34.036922+00', 'cli:root', 'resolve', 'dead letter 01a2e1a3-6521-7102-bfaa-4e02fb000e92', '[erasable]', 'resolved', '{"commandId":"01a2e1a3-6e53-7eee-9ae4-fed30e27dc30","$erasable":"ebabd65a92c1067f5e3ad0bf7a6a9b87bd757e4775670ed26b51b4cf595086f8"}', '50ca74919e4e37abee0947fec790545537e3a2354ccc4838a29827331f7123e0', 'ea13abd3596b39ad09e8f185ffa23c3082e87fb8777e1bfe692bf7e336caa4c1');
INSERT INTO sagascope.audit VALUES (6, '2027-01-04 16:58:36.795073+00', 'cli:root', 'restart', 'instance invoice/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2e1a3-7976-78f7-8701-8bf265f37010","$erasable":"1ef99714485010a1395c9390833700c8fe90cab326e1afd7d836454e0fa14fe1"}', 'ea13abd3596b39ad09e8f185ffa23c3082e87fb8777e1bfe692bf7e336caa4c1', '9f82a8686ec0aeb038c9c289fca1b852a20d10ea656a14f618c2ddbbe5afa4ca');
INSERT INTO sagascope.audit VALUES (7, '2027-01-04 16:58:36.879563+00', 'cli:root', 'restart', 'instance invoice/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2e1a3-7976-78f7-8701-8bf265f37010","$erasable":"4afab18ad2d3ef565feaa0d79bda1192cbe2c0e8afc2d66260049596bd10f7f4"}', '9f82a8686ec0aeb038c9c289fca1b852a20d10ea656a14f618c2ddbbe5afa4ca', 'ff40310af6167f8f66b09b26c334d323bbd2cf31e6fc73977e011102b7b074eb');
INSERT INTO sagascope.audit VALUES (8, '2027-01-04 16:58:40.50289+00', 'cli:root', 'replay', 'dead letter 01a2e1a3-7b93-70d1-85e1-8e9ca45b15da', '[erasable]', 'requested', '{"commandId":"01a2e1a3-87ed-77d6-bbed-bdcdc825cac0","force":false,"$erasable":"36bcb2d63f5fbbaa31a7397911eb2b2b6d812d8e9a170b9f466d2c4c57ca24ba"}', 'ff40310af6167f8f66b09b26c334d323bbd2cf31e6fc73977e011102b7b074eb', '401ff5e601e32c25ef290576570947e3192dd10a0bb2f852a6bf3a95668a8acb');
INSERT INTO sagascope.audit VALUES (9, '2027-01-04 16:58:40.754575+00', 'cli:root', 'replay', 'dead letter 01a2e1a3-7b93-70d1-85e1-8e9ca45b15da', '[erasable]', 'dead_lettered', '{"commandId":"01a2e1a3-87ed-77d6-bbed-bdcdc825cac0","forced":false,"isEditStored":true,"$erasable":"b3e4c8c65e9b7fcbee70ed4021ea968ab7771eca65af5c8a9358329f25839dd7"}', '401ff5e601e32c25ef290576570947e3192dd10a0bb2f852a6bf3a95668a8acb', '62d1b27477c8ca308835faa5e200662b711f0b573570492067d6727fce841194');
INSERT INTO sagascope.audit VALUES (10, '2027-01-04 16:58:43.938156+00', 'cli:root', 'replay', 'dead letter 01a2e1a3-8a2b-7863-990d-456f6f43d126', '[erasable]', 'requested', '{"commandId":"01a2e1a3-9552-7548-8671-6066406125ae","force":false,"$erasable":"d9323afae0286e5822d86d8d1e3599641ccd401df45c86c1a9a6cd87e40f3709"}', '62d1b27477c8ca308835faa5e200662b711f0b573570492067d6727fce841194', '3ef0f3d3a60fd3fb472e2ad5b8161e2bf466491368ffb16cab2c3bca25514dca');
INSERT INTO sagascope.audit VALUES (11, '2027-01-04 16:58:44.051064+00', 'cli:root', 'replay', 'dead letter 01a2e1a3-8a2b-7863-990d-456f6f43d126', '[erasable]', 'dead_lettered', '{"commandId":"01a2e1a3-9552-7548-8671-6066406125ae","forced":false,"isEditStored":true,"$erasable":"56eb5644cf3c0233a907f41d6ceb88bb319ba03f52d57230e04aecc94e24de75"}', '3ef0f3d3a60fd3fb472e2ad5b8161e2bf466491368ffb16cab2c3bca25514dca', '45d97233e767fe0afa7e6a425ccb051dc3da03b668f56c9d2fd300d3102bc520');
INSERT INTO sagascope.audit VALUES (12, '2027-01-04 16:58:49.622929+00', 'cli:root', 'skip', 'instance order/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2e1a3-ab7c-778a-9e1a-19a3f93222e8","$erasable":"b5a55f88f1f4567cdd8c8781320ef5b5834a63f51f1c0f66a68dd2d854fb915c"}', '45d97233e767fe0afa7e6a425ccb051dc3da03b668f56c9d2fd300d3102bc520', 'e2cdcac0f52dddaea5ddc8f2db55bf4845e9ea060a9e4eb553ccc6c94e0d14d4');
INSERT INTO sagascope.audit VALUES (13, '2027-01-04 16:58:49.735537+00', 'cli:root', 'skip', 'instance order/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2e1a3-ab7c-778a-9e1a-19a3f93222e8","$erasable":"79034c4b51753cbefaa38ab74fe3f8b338cf3146d27be954b6a1323899a16064"}', 'e2cdcac0f52dddaea5ddc8f2db55bf4845e9ea060a9e4eb553ccc6c94e0d14d4', 'f195557fcbc911df440c1b536d6a9c915f54f680485b4455f0cbccce061b396a');
INSERT INTO sagascope.audit VALUES (14, '2027-01-04 16:58:49.735537+00', 'cli:root', 'skip', 'dead letter 01a2e1a3-7b01-71b0-b397-535186991770', '[erasable]', 'resolved', '{"commandId":"01a2e1a3-ab7c-778a-9e1a-19a3f93222e8","$erasable":"61b7f44af10e3d4e79e1d1520251d3854e3fee0cf3418a71b495a40e18326900"}', 'f195557fcbc911df440c1b536d6a9c915f54f680485b4455f0cbccce061b396a', '87f48a7bac7c2099a44bf46ecb58c9166fc27067c58d146391945ab08fb9f2c2');
INSERT INTO sagascope.audit VALUES (15, '2027-01-04 16:58:52.902111+00', 'cli:root', 'restart', 'instance order/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2e1a3-b860-7148-935e-4a8665f8d843","$erasable":"a10a2a577ba261c35892daef56a49f414b0664f2247f6255e299e3f7d5fcaddd"}', '87f48a7bac7c2099a44bf46ecb58c9166fc27067c58d146391945ab08fb9f2c2', 'd3320a34658e972c6f84d578b2016ebb01377f3558a09bdb5f68e8c9a764d71b');
INSERT INTO sagascope.audit VALUES (16, '2027-01-04 16:58:52.971749+00', 'cli:root', 'restart', 'instance order/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2e1a3-b860-7148-935e-4a8665f8d843","$erasable":"95ddf5eb5b5bc4ec4b9bbcdd394d207f2dcc6b3ce7185bc6bc3138fa151f4c74"}', 'd3320a34658e972c6f84d578b2016ebb01377f3558a09bdb5f68e8c9a764d71b', 'a199a0e952a78185eb7e505f326db60e1e280fa83cd9f821ffe1ee966f1dfb94');
INSERT INTO sagascope.audit VALUES (17, '2027-01-04 16:58:53.159422+00', 'on-call', 'alerts.channel', '[erasable]', NULL, 'created', '{"$erasable":"d6d4775a4bc86e26243cda8a67bfd60608a503c260f132bdf963973e7c9b927c"}', 'a199a0e952a78185eb7e505f326db60e1e280fa83cd9f821ffe1ee966f1dfb94', '204739b44148ff5abc657882b34952933a48c018fc00c9e3c75c5228f1830d61');
INSERT INTO sagascope.audit VALUES (18, '2027-01-04 16:58:53.17863+00', 'on-call', 'alerts.channel', '[erasable]', NULL, 'created', '{"$erasable":"e8a7e0b5b33008e6f2e6aeba9d851a3f5ce21f6022460974c7f4791875901e67"}', '204739b44148ff5abc657882b34952933a48c018fc00c9e3c75c5228f1830d61', '44d6e465f72b57fe80b69734451b6f77afab5020eb413d605ddc9716572b5eed');
INSERT INTO sagascope.audit VALUES (19, '2027-01-04 16:58:53.193083+00', 'on-call', 'alerts.rule', '[erasable]', NULL, 'created', '{"enabled":true,"$erasable":"7688d42b0665796e8ed453e578f68e12f43a0b13daa7bed8f9291d4ac719c5f0"}', '44d6e465f72b57fe80b69734451b6f77afab5020eb413d605ddc9716572b5eed', '6301c0d37b6d36f792d5234833363b5773cf64a50b7cd59d38986bd0fe6ca966');
INSERT INTO sagascope.audit_value VALUES (1, 'bdc740c4dacffffc3a8a2ba8f6bd7d12', 'instance invoice/reopened', 'before the upgrade', '{"commandId":"01a2e1a3-6402-75b1-909d-d771fee2e861","machineId":"invoice","subject":"reopened"}', NULL);
INSERT INTO sagascope.audit_value VALUES (2, 'fbd1f1714db0897d38499f4de55ca08a', 'instance invoice/reopened', 'before the upgrade', '{"commandId":"01a2e1a3-6402-75b1-909d-d771fee2e861","machineId":"invoice","subject":"reopened","revision":3,"from":["compensationFailed"],"to":["failed"],"call":"compensate_charge","output":null,"answer":"no-effect"}', NULL);
INSERT INTO sagascope.audit_value VALUES (3, 'e4c4f44792c24cfc9993bb6f0c0289e8', 'dead letter 01a2e1a3-5aa4-755f-af01-eb098ae97d1f', 'before the upgrade', '{"commandId":"01a2e1a3-6402-75b1-909d-d771fee2e861","machineId":"invoice","subject":"reopened","revision":3,"from":["compensationFailed"],"to":["failed"]}', NULL);
INSERT INTO sagascope.audit_value VALUES (4, '6acc697dd02ac8fd6f419c3bef2c198e', 'dead letter 01a2e1a3-6521-7102-bfaa-4e02fb000e92', 'before the upgrade', '{"commandId":"01a2e1a3-6e53-7eee-9ae4-fed30e27dc30","force":false}', NULL);
INSERT INTO sagascope.audit_value VALUES (5, '4e3bc6f68204c7a9a910ed1b52fd5a42', 'dead letter 01a2e1a3-6521-7102-bfaa-4e02fb000e92', 'before the upgrade', '{"commandId":"01a2e1a3-6e53-7eee-9ae4-fed30e27dc30","subject":"reopened","envelopeId":"01a2e1a3-64e1-7666-9e72-e86af65b8082","answer":"kept"}', NULL);
INSERT INTO sagascope.audit_value VALUES (6, 'd550787e741dc40d5dc72b335cc675fe', 'instance invoice/reopened', 'before the upgrade', '{"commandId":"01a2e1a3-7976-78f7-8701-8bf265f37010","machineId":"invoice","subject":"reopened"}', NULL);
INSERT INTO sagascope.audit_value VALUES (7, '07fa4f7c5186255caa48228a34204401', 'instance invoice/reopened', 'before the upgrade', '{"commandId":"01a2e1a3-7976-78f7-8701-8bf265f37010","machineId":"invoice","subject":"reopened","revision":4,"from":["failed"],"to":["steps.charge.waiting"]}', NULL);
INSERT INTO sagascope.audit_value VALUES (8, 'f878b6d6df238d10d492389104334ab3', 'dead letter 01a2e1a3-7b93-70d1-85e1-8e9ca45b15da', 'before the upgrade', '{"commandId":"01a2e1a3-87ed-77d6-bbed-bdcdc825cac0","force":false}', NULL);
INSERT INTO sagascope.audit_value VALUES (9, '3961528415039728a164206089b23565', 'dead letter 01a2e1a3-7b93-70d1-85e1-8e9ca45b15da', 'before the upgrade', '{"commandId":"01a2e1a3-87ed-77d6-bbed-bdcdc825cac0","subject":"edited","envelopeId":"01a2e1a3-7b75-719c-9d08-bcb72253c26b","forced":false,"warnings":[],"edit":{"envelopeId":"01a2e1a3-87ed-77d6-bbed-bdcdc825cac0","changes":[{"op":"replace","path":"/data/iban","before":"***","after":"***"},{"op":"replace","path":"/data/cents","before":5000,"after":50}]},"isEditStored":true}', NULL);
INSERT INTO sagascope.audit_value VALUES (10, '0510451fc0f0528d9e4bd70f1b5da5cb', 'dead letter 01a2e1a3-8a2b-7863-990d-456f6f43d126', 'before the upgrade', '{"commandId":"01a2e1a3-9552-7548-8671-6066406125ae","force":false}', NULL);
INSERT INTO sagascope.audit_value VALUES (11, 'bf484eb7d020053766781d3026c929ac', 'dead letter 01a2e1a3-8a2b-7863-990d-456f6f43d126', 'before the upgrade', '{"commandId":"01a2e1a3-9552-7548-8671-6066406125ae","subject":"reverted","envelopeId":"01a2e1a3-8a1a-7d88-a819-904fcbcc286b","forced":false,"warnings":[],"edit":{"envelopeId":"01a2e1a3-9552-7548-8671-6066406125ae","changes":[{"op":"replace","path":"/data/iban","before":"***","after":"***"},{"op":"replace","path":"/data/cents","before":5000,"after":50}]},"isEditStored":true}', NULL);
INSERT INTO sagascope.audit_value VALUES (12, '08c85da77a607d964796ae1eb72662b4', 'instance order/restarted', 'before the upgrade', '{"commandId":"01a2e1a3-ab7c-778a-9e1a-19a3f93222e8","machineId":"order","subject":"restarted"}', NULL);
INSERT INTO sagascope.audit_value VALUES (13, 'ece12aeb9f6d7ae65941b64cee1b167f', 'instance order/restarted', 'before the upgrade', '{"commandId":"01a2e1a3-ab7c-778a-9e1a-19a3f93222e8","machineId":"order","subject":"restarted","revision":6,"from":["compensationFailed"],"to":["compensating.reserve"],"call":"compensate_charge","output":null,"answer":"kept"}', NULL);
INSERT INTO sagascope.audit_value VALUES (14, 'daca06d1c429c67aad458bea957ec38a', 'dead letter 01a2e1a3-7b01-71b0-b397-535186991770', 'before the upgrade', '{"commandId":"01a2e1a3-ab7c-778a-9e1a-19a3f93222e8","machineId":"order","subject":"restarted","revision":6,"from":["compensationFailed"],"to":["compensating.reserve"]}', NULL);
INSERT INTO sagascope.audit_value VALUES (15, '93d658f4bf4438aef540df699a872b69', 'instance order/restarted', 'before the upgrade', '{"commandId":"01a2e1a3-b860-7148-935e-4a8665f8d843","machineId":"order","subject":"restarted"}', NULL);
INSERT INTO sagascope.audit_value VALUES (16, '014761195431601651cdcf8a15bcdb52', 'instance order/restarted', 'before the upgrade', '{"commandId":"01a2e1a3-b860-7148-935e-4a8665f8d843","machineId":"order","subject":"restarted","revision":8,"from":["failed"],"to":["steps.reserve"]}', NULL);
INSERT INTO sagascope.audit_value VALUES (17, '23e6e312a6daec984243506d25e0f970', 'pager', NULL, '{"kind":"pagerduty"}', NULL);
INSERT INTO sagascope.audit_value VALUES (18, 'bd84fd563c1dbd394d97fabe5c891237', 'chat', NULL, '{"kind":"webhook"}', NULL);
INSERT INTO sagascope.audit_value VALUES (19, '2fd16c2d009e5ae8e997c9d935737b88', 'Incidents', NULL, '{"signal":"incident","threshold":1,"enabled":true,"channels":2}', NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e1a3-5aa4-755f-af01-eb098ae97d1f', 'shop', 'invoice', 'state:invoice/reopened/3', 'state', 'dead_letter_state', 'invoice', 'reopened', 2, '0.0.0', 'sha256:b2d983d1039936ad115cd3e5f83be717b7fee7215c80b5ce8a43cd3c3f0c4dd3', 3, '{compensationFailed}', NULL, 'after.1000', '01a2e1a3-4265-76a7-a851-eaaddfa15205', 'invoice/reopened', NULL, 1, '[{"name":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time","outcomeUnknown":true,"at":"2027-01-04T16:58:28.900Z","attempt":1,"source":"bank.refund"}]', 'baa4f357dc7897736af267a6066a88c2.72c65f2f', 'TimeoutError: bank did not reply to ''bank.refund'' in time', NULL, '[]', '{"status":"done","value":"compensationFailed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"}},"run":{"number":1,"revision":3,"origin":"01a2e1a3-4265-76a7-a851-eaaddfa15205"}}', NULL, NULL, '2027-01-04 16:58:28.941575+00', '2027-01-04 16:58:28.941575+00', 1, '2027-01-04 16:58:31.412723+00', 'skipped', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e1a3-6521-7102-bfaa-4e02fb000e92', 'shop', 'invoice', 'effect:invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2:undo-late', 'effect', 'unknown_outcome', 'invoice', 'reopened', 2, '0.0.0', 'sha256:b2d983d1039936ad115cd3e5f83be717b7fee7215c80b5ce8a43cd3c3f0c4dd3', 4, '{failed}', NULL, 'bank.charge', '01a2e1a3-64e1-7666-9e72-e86af65b8082', 'invoice/reopened', NULL, 1, '[{"name":"LateSuccess","message":"step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since","at":"2027-01-04T16:58:31.585Z","attempt":1,"source":"bank.charge","report":"late","isLateAnswer":true}]', '97aa109e5bb4baacde455adfec6053e0.310fc1ce', 'LateSuccess: step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since', '{"specversion":"1.0","id":"01a2e1a3-64e1-7666-9e72-e86af65b8082","type":"bank.charged","source":"bank","subject":"reopened","time":"2027-01-04T16:58:31.521Z","datacontenttype":"application/json","data":{"receipt":"r-1"},"requestid":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"}', '[]', '{"status":"done","value":"failed","context":{"results":{},"compensated":["charge"],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2","compensationReply":"operator"}},"run":{"number":1,"revision":4,"origin":"01a2e1a3-4265-76a7-a851-eaaddfa15205"},"answers":{"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2":{"answer":"no-effect","revision":4}}}', '\x01026b31509f797e25edc2992ce58617290dda3a2def861081b71421567ed99218570045256300b8b13620ea1beda7b6e5c8f733ca67cbc16ec68ddddce3dad61f63502955514069f94c6bbe833c02937a13e4c737fc12e5b2c3edc18070f330979bd90e84ab710ee7cbf535df985d10f9ef32f32d746a710dfaf7e5f3113793cd7379e4089723ac5e9791bc7b671fc3776b05a243d72f0f3b593924591cfcae030f4d20cd97d739d0ca47fc53ea921afbd91e2675d2510d54ea1b3dca8a45cd36c036904a81c615b2db6933f9b34cd3c94db7c8da5df1e0c7e6c4ebdb3789987bee94efd1be069444ddbc47a40ac6684daf74ea93a846d49010aec5531b96fb53a0514bf9358cd019d84bbf6435b6538472937004bf33b2b3da3bd928ed54a168d6739a9b16cdb4ec32f8f4ad5d5544e6a68c43ce8d9f01b5781990c473', 'k1', '2027-01-04 16:58:31.58944+00', '2027-01-04 16:58:31.58944+00', 1, '2027-01-04 16:58:34.029106+00', 'resolved as kept', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e1a3-7b93-70d1-85e1-8e9ca45b15da', 'shop', 'payout', 'envelope:01a2e1a3-7b75-719c-9d08-bcb72253c26b@5cc3f82838ba7260', 'envelope', 'corrupt', 'payout', 'edited', 3, '0.0.0', 'sha256:0000305755b6ba36b600a2bbb597edb64ccfe9f545a79b51482d31d35c3fdfd0', NULL, '{}', 'shop.commands', 'xsm.payout.sagascope.start', '01a2e1a3-7b75-719c-9d08-bcb72253c26b', '01a2e1a3-7b75-719c-9d08-bcb72253c26b', NULL, 1, '[{"name":"DataMismatchError","message":"data of ''payout'' does not fit its schema: input is invalid: is not payable","code":"DATA_MISMATCH","at":"2027-01-04T16:58:40.741Z","attempt":1}]', '4a79ccae427c730f1b0a7bb676c116de.0160a3fb', 'DataMismatchError: data of ''payout'' does not fit its schema: input is invalid: is not payable', '{"specversion":"1.0","id":"01a2e1a3-87ed-77d6-bbed-bdcdc825cac0","type":"xsm.payout.sagascope.start","source":"office","subject":"edited","time":"2027-01-04T16:58:37.302Z","datacontenttype":"application/json","data":{"iban":"***","cents":50},"correlationid":"01a2e1a3-7b75-719c-9d08-bcb72253c26b","causationid":"01a2e1a3-7b75-719c-9d08-bcb72253c26b"}', '["/data/iban"]', NULL, '\x01026b31d3cfd13c241e391568a6f75c5389e3cb3586569837002dbd1f68168e0dd5b99709f653022d361d8ae547aee7fafc6cf00e4070d01e40c28a3f1313fdafde0917ed5e63bbabb228e5a7eb249858196c1a2ea4ea897c75763687b472366b90dbdf1f553b47414414226d0cd2b9322907356de17b75c4540517e9f5ab8ed1d14effe2d01208990b854b9b1d1bf4e760a58ce9d26940cac515ada323a37fa78c0e6d439ce8e038e091c476d99659c6b951d26d37bf6e8447cdc85f90f845f8a856c1714ff05bc8c4a236c956b89bc0ddd6d70cc1e25fef8c1651f1418de9ec64506d26319be3aafebab9fabc5d08b67e71a7f2b239a22213d10495a7097e3e62171c520b4a8fe5ba558200c4bca1bce229bb33780a39dfb47a3efa1b510c169c6ef51415c3e49a2e6106ebbf45a5305ab551d240705bef240f7e8800fdbd15a7923b92261810419ed63caf893333bf4d67e3d40c9c3f3effae3191121630069cc9136542173f90edcc2361386dc8cbb0d35ba1e0e1fa697a1edafa5dc03b40d9538c9b184e6b311076dfa37e5c5e26', 'k1', '2027-01-04 16:58:37.333839+00', '2027-01-04 16:58:40.754186+00', 2, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"commandIds":["01a2e1a3-87ed-77d6-bbed-bdcdc825cac0"],"actor":"cli:root"}', '{"envelope":{"specversion":"1.0","id":"01a2e1a3-7b75-719c-9d08-bcb72253c26b","type":"xsm.payout.sagascope.start","source":"office","subject":"edited","time":"2027-01-04T16:58:37.302Z","datacontenttype":"application/json","data":{"iban":"***","cents":5000}},"redactedPaths":["/data/iban"]}', '\x01026b315eaba5369042cf98218267354c4905208b8d0ecae5808962e5d1c1ea2fe6658e3500faba10a8de4e2b77bc1b800a40e6806f544dcaadded2435149a60960ef83da687afa80a4a1dc392c042ee96d96694367cd3300a599b7c5c46514f3a5dd1893048aac618bc05662f4275849d448d5fb2b0f6e3d1911614ca09213f47a09a15a50a5b69c67dc557d92f9a42395dfaefac123de2774b28855da8c9a17b1ea872987f8b32caa0ddbaeda439a78e881e63d3ff16bba0cc88810ef4857ce8d5afa5e9f4245f2b081fa4eb4eff9f3936db509cf3958cb050296f5ac43a3618383a8dc7af42f48246d143aa452a5e72542a59b7b9a46e7da5a6a51e5971c2d97180b803c9aec8bb5ed1473d87aec94e50c9618c7ca362f8d555f7755439ea69effa4a9d9a6', '2027-01-04 16:58:40.753441+00');
INSERT INTO sagascope.dead_letter VALUES ('01a2e1a3-9ab1-7e07-8619-87dc40f1189e', 'shop', 'parcel', 'state:parcel/held/2', 'state', 'dead_letter_state', 'parcel', 'held', 4, '0.0.0', 'sha256:d975c649c5c151452b246408fd76feb3aed1363fb5d85a41ad41527f319677ba', 2, '{customs.late}', NULL, 'after.1000', '01a2e1a3-9665-7bc4-9000-d62bd83ed901', '01a2e1a3-9665-7bc4-9000-d62bd83ed901', NULL, 0, '[]', '5839768ecb75f750845f782996d833d2.s40ebbd26', 'entered the dead-letter state customs.late', NULL, '[]', '{"status":"active","value":{"customs":"late"},"context":{},"children":{},"historyValue":{}}', NULL, NULL, '2027-01-04 16:58:45.314005+00', '2027-01-04 16:58:45.314005+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e1a3-8a2b-7863-990d-456f6f43d126', 'shop', 'payout', 'envelope:01a2e1a3-8a1a-7d88-a819-904fcbcc286b@5cc3f82838ba7260', 'envelope', 'corrupt', 'payout', 'reverted', 3, '0.0.0', 'sha256:0000305755b6ba36b600a2bbb597edb64ccfe9f545a79b51482d31d35c3fdfd0', NULL, '{}', 'shop.commands', 'xsm.payout.sagascope.start', '01a2e1a3-8a1a-7d88-a819-904fcbcc286b', '01a2e1a3-8a1a-7d88-a819-904fcbcc286b', NULL, 1, '[{"name":"DataMismatchError","message":"data of ''payout'' does not fit its schema: input is invalid: is not payable","code":"DATA_MISMATCH","at":"2027-01-04T16:58:44.041Z","attempt":1}]', '4a79ccae427c730f1b0a7bb676c116de.0160a3fb', 'DataMismatchError: data of ''payout'' does not fit its schema: input is invalid: is not payable', '{"specversion":"1.0","id":"01a2e1a3-9552-7548-8671-6066406125ae","type":"xsm.payout.sagascope.start","source":"office","subject":"reverted","time":"2027-01-04T16:58:41.050Z","datacontenttype":"application/json","data":{"iban":"***","cents":50},"correlationid":"01a2e1a3-8a1a-7d88-a819-904fcbcc286b","causationid":"01a2e1a3-8a1a-7d88-a819-904fcbcc286b"}', '["/data/iban"]', NULL, '\x01026b3175f15bbc5057343f7b522f1d1dbd6397eb615a6f5a02c675ae1dd324eb9fea020a33996eb0c569778d58b56fd02b7cb556839706e3261a12fe38d8b27fe1e57feaeb252b77f1fcee8f3c52f94512454608590de72e89705beff1da4da6ffebcd5dd2059e4b7500c1fc5fcfd2123550eb0526fa952472909bb72c910d892a8fb9db32a98780abf814e5a54464991674e2b0b6f7fee854c6be54a7bf09c42589ce2aeb9d5e491c046275c719e520d9252fd8414227d6defc3c026acf50f55aa3d7560dcb7d3de00391a41e07de9d728b22c7fe249f2a64afcf9d5d4ce453830a5e7c15d754561c1e05223f4e71dd5997a97c650dd7a34bac735ea1042c8283383daf08cfab3d6680178693c4100f1b0da16987e259d542aff8d9fddd1a3fac9a1b6e54324603a5d27d30f96f22d242672697ef8fb0bf0b741c58367037e29ca15322f3b075ef95cbde478c51acaa65f8fed29b7ea736fa9777ea039cf6b7f17d6bd69c63ef0bae981f1d2412b38042347eb5a4d9e040ae1b3667e615706a1f5215176423761551749d49039de0b071de', 'k1', '2027-01-04 16:58:41.068698+00', '2027-01-04 16:58:44.050672+00', 2, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"commandIds":["01a2e1a3-9552-7548-8671-6066406125ae"],"actor":"cli:root"}', '{"envelope":{"specversion":"1.0","id":"01a2e1a3-8a1a-7d88-a819-904fcbcc286b","type":"xsm.payout.sagascope.start","source":"office","subject":"reverted","time":"2027-01-04T16:58:41.050Z","datacontenttype":"application/json","data":{"iban":"***","cents":5000}},"redactedPaths":["/data/iban"]}', '\x01026b3189a45b466c46090fd6682cf0561f7913875d385032327d64ce6c8826cc04da7d69ce984580b745b9e247e53638c1ec93c1f7d311700f9af4d08d7b06436e65188203c3169a9ef43d0380f2c53215cd2686674c34d290a080ff5de3a1cfdc54e69094469efdb4b9c757714883b1cd2deb5ddffa874c0d3d86021f1364d0eaaa9b31f8dae2ad9603d2d5c197aa35d4bea76799db0beddeb4f56079ba9b9aa0fc4ee12469343859e4cfb1814022c869c8d880cae0173accff5e2c9e1cd94c946a00a9f225cc3dfbea1368645e018e2a1ef1471c709d9dea18cdae1946750a0efd28f00b9e5b10eff09f1b76680a034e04ecae95bc8b7359a79a2d4aed8773a108bc59734b35b5bfe1e91dcfb7804b7e11ae3114ab43246ecec9dcd71598970aec2f62f5d5c471', '2027-01-04 16:58:44.049905+00');
INSERT INTO sagascope.dead_letter VALUES ('01a2e1a3-9c08-7a40-96ed-dc1ae183b79a', 'shop', 'order', 'effect:11', 'effect', 'paused', 'order', 'paused', 1, '0.0.0', 'sha256:9a57a39dbab2e162d3639386416f835fc10f535fe2e6093918faacebc1696030', 4, '{steps.ship}', NULL, 'invoke.ship', '01a2e1a3-9b23-7346-ad57-b31d90c38e36', 'order/paused', 11, 1, '[{"name":"Error","message":"ECONNREFUSED","code":"ECONNREFUSED","at":"2027-01-04T16:58:45.635Z","attempt":1,"source":"ship","stack":"at networkError (project.ts:36:61)\nat call (project.ts:44:40)\nat <anonymous> (project.ts:52:54)","refusal":"inconclusive"}]', '209107cc3f7012e1a7c36ac3bf21c7ce.21ca1d1e', 'Error: ECONNREFUSED', '{"specversion":"1.0","id":"01a2e1a3-9b23-7346-ad57-b31d90c38e36","type":"sagascope.start","source":"sagascope/client","subject":"paused","time":"2027-01-04T16:58:45.411Z","datacontenttype":"application/json","data":{},"correlationid":"order/paused"}', '[]', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":4}}', '\x01026b313c69544224ad5e543ac69511b30a5632f44a90ad3273aec5a9984a06c7ceb03bdebbb4784e4fe23ec25306f241d6dbf6ab16098f62fd042cc534bd62b0df17a5260068587e4d18b83bdc5008fcaed0d679bd93b5b27a6de059275e188807df0e16b1d31875d279b891abea43a5dcd2a6c3197a38ce32b0a144cb3044646430450c3ca0a6a6a50c4c78c201b6faa9a0303ac42597592443cf83822b53695c2102e7bb8f48b61c236f3f15f0193696c1860b19159e68cbd5f03dbdbe92b820b9868d78e7e75247b7bdafafe48d433e6459313a8de4716ad5a059f5ee054dc3a406f0dc6a6cfe893cfe605078019cb2b599f42f23fba35bcda3c45593af8cc67f3e7280a110e6c738ee20ad50e1ca62db3716f6dffb9d', 'k1', '2027-01-04 16:58:45.647702+00', '2027-01-04 16:58:45.647702+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e1a3-9c6a-7527-8004-738f873b80a1', 'shop', 'order', 'effect:15', 'effect', 'paused', 'order', 'cancelling', 1, '0.0.0', 'sha256:9a57a39dbab2e162d3639386416f835fc10f535fe2e6093918faacebc1696030', 4, '{steps.ship}', NULL, 'invoke.ship', '01a2e1a3-9b45-7914-abf7-f0cf9866c8ec', 'order/cancelling', 15, 1, '[{"name":"Error","message":"ECONNREFUSED","code":"ECONNREFUSED","at":"2027-01-04T16:58:45.738Z","attempt":1,"source":"ship","stack":"at networkError (project.ts:36:61)\nat call (project.ts:44:40)\nat <anonymous> (project.ts:52:54)","refusal":"inconclusive"}]', '209107cc3f7012e1a7c36ac3bf21c7ce.21ca1d1e', 'Error: ECONNREFUSED', '{"specversion":"1.0","id":"01a2e1a3-9b45-7914-abf7-f0cf9866c8ec","type":"sagascope.start","source":"sagascope/client","subject":"cancelling","time":"2027-01-04T16:58:45.445Z","datacontenttype":"application/json","data":{},"correlationid":"order/cancelling"}', '[]', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":4}}', '\x01026b318df714fdbd416e23ba5783ea61fc440049ff1f0b6589b3553b4e75022fa9d2be69c303cb59439638a4ea08d198bd0712ceac8f1e09999f055f99bbedbd8532fa0032eb13f6d4218e60e4acb75821c47b3eb32b2059a351bedf71fbb2670c71ef6aee903138b1716e9f85dffa4f2d6da960a5574b71107f949e2b40616f5d1fe07b068d5100966188e92ab2a7645ddbaba3e8e60590c01cbc525ce6f9f8ebc9ec0061c67ae06ae9e6dd467bb16460222d741cf029292c79e61fabe22532c73aca381af9fa25c3d197ac23eb343e3921352cdf6a05189e3de0929759eef2684cfd78475bcbfd3fea93f7741a497e05b89b47aacb72f6461b6ba6683f4b14dd47e43762d71acfb4ee04feed1cb901fde4b9506a4d4dcf07353fc02a9cd7ef', 'k1', '2027-01-04 16:58:45.757348+00', '2027-01-04 16:58:45.757348+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e1a3-7b01-71b0-b397-535186991770', 'shop', 'order', 'state:order/restarted/6', 'state', 'dead_letter_state', 'order', 'restarted', 1, '0.0.0', 'sha256:9a57a39dbab2e162d3639386416f835fc10f535fe2e6093918faacebc1696030', 6, '{compensationFailed}', NULL, 'error.platform.compensate_charge', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 'order/restarted', NULL, 1, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-04T16:58:37.126Z","attempt":1,"source":"coupon","stack":"at call (project.ts:43:35)\nat <anonymous> (project.ts:52:54)","refused":true,"refusal":"definite","isKeyRefused":true}, {"name":"NonRetryableError","message":"declined","at":"2027-01-04T16:58:37.152Z","attempt":1,"source":"ship","stack":"at call (project.ts:43:35)\nat <anonymous> (project.ts:52:54)","refused":true,"refusal":"definite"}, {"name":"NonRetryableError","message":"declined","at":"2027-01-04T16:58:37.182Z","attempt":1,"source":"compensate_charge","stack":"at call (project.ts:43:35)\nat <anonymous> (project.ts:52:54)","refused":true,"refusal":"definite"}]', 'bee8951230c407f8a1e4df6b68a32859.403c64c6', 'NonRetryableError: declined', NULL, '[]', '{"status":"done","value":"compensationFailed","context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":6}}', NULL, NULL, '2027-01-04 16:58:37.199048+00', '2027-01-04 16:58:37.199048+00', 1, '2027-01-04 16:58:49.734212+00', 'skipped', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e1a3-cca1-7b75-9017-b69a32b387a8', 'shop', 'order', 'effect:29', 'effect', 'paused', 'order', 'cancelled', 1, '0.0.0', 'sha256:9a57a39dbab2e162d3639386416f835fc10f535fe2e6093918faacebc1696030', 4, '{steps.ship}', NULL, 'invoke.ship', '01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c', 'order/cancelled', 29, 1, '[{"name":"Error","message":"ECONNRESET","code":"ECONNRESET","at":"2027-01-04T16:58:58.077Z","attempt":1,"source":"ship","stack":"at networkError (project.ts:36:61)\nat call (project.ts:48:42)\nat <anonymous> (project.ts:52:54)","outcomeUnknown":true}]', '33382723a71d0b231bd3675b5d622b57.21ca1d1e', 'Error: ECONNRESET', '{"specversion":"1.0","id":"01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c","type":"sagascope.start","source":"sagascope/client","subject":"cancelled","time":"2027-01-04T16:58:58.034Z","datacontenttype":"application/json","data":{},"correlationid":"order/cancelled"}', '[]', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":4}}', '\x01026b31e6af35b35304079613c486d58f4682d782111b1616fdd0d6b98b35259489880b275d686b571e90e0bd5bc6bda0d48023f4c8bb262d113a8cbb8654b37da27f10ab22746b87db1ec6969e8d0bcac40b6c59034829828a68c6f5a9831e8d233dd5cb997719a54a3811303e76f6c58739a618c403c75da24e985a47db5eec9555e124380813e953ca80acd0c2753200ebb1fa5ec49a9f80698ad25ed3756d18b8094df5a49f625f78243d075eb7aebc7f4949d2128d530e404ac8e6f5d7303aae07eaf15978a42c7287894b0ea6a4d594bbdedafe9c2b9f9308a3c99064628b7fe5e9f4537cd88c0a18b7295f16e64b8006dcc12fcd110823f07a97bd155f160b9e4b230f4b2721878a30c0bb0dcfe6a74c3d3b2a27737623940cdda3', 'k1', '2027-01-04 16:58:58.087351+00', '2027-01-04 16:58:58.087351+00', 1, '2027-01-04 16:58:58.193159+00', 'cancelled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2e1a3-cd0f-756e-a98b-49ecf6b2d582', 'shop', 'order', 'call:order/cancelled/ship/4', 'effect', 'unknown_outcome', 'order', 'cancelled', 1, '0.0.0', 'sha256:9a57a39dbab2e162d3639386416f835fc10f535fe2e6093918faacebc1696030', 6, '{compensating.charge}', NULL, 'invoke.ship', '01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c', 'order/cancelled', NULL, 1, '[{"name":"UnknownOutcome","message":"step ''ship'' may have taken effect and was not compensated: ECONNRESET","at":"2027-01-04T16:58:58.191Z","attempt":1,"source":"ship","report":"unconfirmed"}]', '74e39338291deeacdfe80966fa394956.21ca1d1e', 'UnknownOutcome: step ''ship'' may have taken effect and was not compensated: ECONNRESET', NULL, '[]', '{"status":"active","value":{"compensating":"charge"},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled"},"input":{},"cancellation":{"step":"ship"}},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"cancellationId":"01a2e1a3-ccde-7e06-8e58-79b42a4fa2c2","number":1,"revision":6}}', NULL, NULL, '2027-01-04 16:58:58.194061+00', '2027-01-04 16:58:58.194061+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e1a3-5aa4-755f-af01-eb098ae97d1f', 1, '2027-01-04 16:58:28.946877+00', 'dead_letter_state', 1, '[{"name":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time","outcomeUnknown":true,"at":"2027-01-04T16:58:28.900Z","attempt":1,"source":"bank.refund"}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e1a3-6521-7102-bfaa-4e02fb000e92', 1, '2027-01-04 16:58:31.593085+00', 'unknown_outcome', 1, '[{"name":"LateSuccess","message":"step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since","at":"2027-01-04T16:58:31.585Z","attempt":1,"source":"bank.charge","report":"late","isLateAnswer":true}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e1a3-7b01-71b0-b397-535186991770', 1, '2027-01-04 16:58:37.199311+00', 'dead_letter_state', 1, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-04T16:58:37.126Z","attempt":1,"source":"coupon","stack":"at call (project.ts:43:35)\nat <anonymous> (project.ts:52:54)","refused":true,"refusal":"definite","isKeyRefused":true}, {"name":"NonRetryableError","message":"declined","at":"2027-01-04T16:58:37.152Z","attempt":1,"source":"ship","stack":"at call (project.ts:43:35)\nat <anonymous> (project.ts:52:54)","refused":true,"refusal":"definite"}, {"name":"NonRetryableError","message":"declined","at":"2027-01-04T16:58:37.182Z","attempt":1,"source":"compensate_charge","stack":"at call (project.ts:43:35)\nat <anonymous> (project.ts:52:54)","refused":true,"refusal":"definite"}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e1a3-7b93-70d1-85e1-8e9ca45b15da', 1, '2027-01-04 16:58:37.335908+00', 'corrupt', 1, '[{"name":"DataMismatchError","message":"data of ''payout'' does not fit its schema: input is invalid: is not payable","code":"DATA_MISMATCH","at":"2027-01-04T16:58:37.331Z","attempt":1}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e1a3-7b93-70d1-85e1-8e9ca45b15da', 2, '2027-01-04 16:58:40.754394+00', 'corrupt', 1, '[{"name":"DataMismatchError","message":"data of ''payout'' does not fit its schema: input is invalid: is not payable","code":"DATA_MISMATCH","at":"2027-01-04T16:58:40.741Z","attempt":1}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e1a3-8a2b-7863-990d-456f6f43d126', 1, '2027-01-04 16:58:41.069037+00', 'corrupt', 1, '[{"name":"DataMismatchError","message":"data of ''payout'' does not fit its schema: input is invalid: is not payable","code":"DATA_MISMATCH","at":"2027-01-04T16:58:41.067Z","attempt":1}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e1a3-8a2b-7863-990d-456f6f43d126', 2, '2027-01-04 16:58:44.050891+00', 'corrupt', 1, '[{"name":"DataMismatchError","message":"data of ''payout'' does not fit its schema: input is invalid: is not payable","code":"DATA_MISMATCH","at":"2027-01-04T16:58:44.041Z","attempt":1}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e1a3-9ab1-7e07-8619-87dc40f1189e', 1, '2027-01-04 16:58:45.314456+00', 'dead_letter_state', 0, '[]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e1a3-9c08-7a40-96ed-dc1ae183b79a', 1, '2027-01-04 16:58:45.648224+00', 'paused', 1, '[{"name":"Error","message":"ECONNREFUSED","code":"ECONNREFUSED","at":"2027-01-04T16:58:45.635Z","attempt":1,"source":"ship","stack":"at networkError (project.ts:36:61)\nat call (project.ts:44:40)\nat <anonymous> (project.ts:52:54)","refusal":"inconclusive"}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e1a3-9c6a-7527-8004-738f873b80a1', 1, '2027-01-04 16:58:45.767213+00', 'paused', 1, '[{"name":"Error","message":"ECONNREFUSED","code":"ECONNREFUSED","at":"2027-01-04T16:58:45.738Z","attempt":1,"source":"ship","stack":"at networkError (project.ts:36:61)\nat call (project.ts:44:40)\nat <anonymous> (project.ts:52:54)","refusal":"inconclusive"}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e1a3-cca1-7b75-9017-b69a32b387a8', 1, '2027-01-04 16:58:58.087868+00', 'paused', 1, '[{"name":"Error","message":"ECONNRESET","code":"ECONNRESET","at":"2027-01-04T16:58:58.077Z","attempt":1,"source":"ship","stack":"at networkError (project.ts:36:61)\nat call (project.ts:48:42)\nat <anonymous> (project.ts:52:54)","outcomeUnknown":true}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2e1a3-cd0f-756e-a98b-49ecf6b2d582', 1, '2027-01-04 16:58:58.194294+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''ship'' may have taken effect and was not compensated: ECONNRESET","at":"2027-01-04T16:58:58.191Z","attempt":1,"source":"ship","report":"unconfirmed"}]');
INSERT INTO sagascope.delivery OVERRIDING SYSTEM VALUE VALUES (21, 'shop', 11, 'order', 'queue', 'cancelling', '@order', 65, '2027-01-04 16:59:04.890808+00', '2027-01-04 16:59:04.890964+00', 0, 0, '[]', '2027-01-04 16:59:04.890964+00', NULL);
INSERT INTO sagascope.delivery_claim VALUES ('vm:30295:a9304b04', 'shop', '{20}', false, '2027-01-04 16:59:03.336804+00');
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (1, 'shop', 28, 'order', 'restarted', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/restarted/reserve/1', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 0, 'done', 1, '2027-01-04 16:58:37.06309+00', NULL, 1, NULL, '2027-01-04 16:58:37.06309+00', '2027-01-04 16:58:37.063038+00', '2027-01-04 16:58:37.091023+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (2, 'shop', 28, 'order', 'restarted', 2, 'coupon', 'invoke', 'coupon', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{}}}', 'order/restarted/coupon/1', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 0, 'failed', 1, '2027-01-04 16:58:37.091565+00', NULL, 1, NULL, '2027-01-04 16:58:37.091565+00', '2027-01-04 16:58:37.09156+00', '2027-01-04 16:58:37.136191+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-04T16:58:37.126Z","attempt":1,"source":"coupon","stack":"at call (project.ts:43:35)\nat <anonymous> (project.ts:52:54)","refused":true,"refusal":"definite","isKeyRefused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (3, 'shop', 28, 'order', 'restarted', 3, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"error.platform.coupon","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true,"isKeyRefused":true}},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]}}', 'order/restarted/charge/1', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 0, 'done', 1, '2027-01-04 16:58:37.136871+00', NULL, 1, NULL, '2027-01-04 16:58:37.136871+00', '2027-01-04 16:58:37.136867+00', '2027-01-04 16:58:37.148744+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (4, 'shop', 28, 'order', 'restarted', 4, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]}}', 'order/restarted/ship/1', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 0, 'failed', 1, '2027-01-04 16:58:37.149344+00', NULL, 1, NULL, '2027-01-04 16:58:37.149344+00', '2027-01-04 16:58:37.149341+00', '2027-01-04 16:58:37.165437+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-04T16:58:37.152Z","attempt":1,"source":"ship","stack":"at call (project.ts:43:35)\nat <anonymous> (project.ts:52:54)","refused":true,"refusal":"definite"}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (5, 'shop', 28, 'order', 'restarted', 5, 'compensate_charge', 'invoke', 'compensate_charge', '{"input":null,"event":{"type":"error.platform.ship","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true}},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]},"stepIdempotencyKey":"order/restarted/charge/1"}', 'order/restarted/compensate_charge/1', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 0, 'failed', 1, '2027-01-04 16:58:37.165985+00', NULL, 1, NULL, '2027-01-04 16:58:37.165985+00', '2027-01-04 16:58:37.165981+00', '2027-01-04 16:58:37.198238+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-04T16:58:37.182Z","attempt":1,"source":"compensate_charge","stack":"at call (project.ts:43:35)\nat <anonymous> (project.ts:52:54)","refused":true,"refusal":"definite"}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (6, 'shop', 26, 'order', 'paused', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/paused/reserve/1', '01a2e1a3-9b23-7346-ad57-b31d90c38e36', 0, 'done', 1, '2027-01-04 16:58:45.465907+00', NULL, 1, NULL, '2027-01-04 16:58:45.465907+00', '2027-01-04 16:58:45.465879+00', '2027-01-04 16:58:45.479103+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (7, 'shop', 26, 'order', 'paused', 2, 'coupon', 'invoke', 'coupon', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{}}}', 'order/paused/coupon/1', '01a2e1a3-9b23-7346-ad57-b31d90c38e36', 0, 'done', 1, '2027-01-04 16:58:45.488566+00', NULL, 1, NULL, '2027-01-04 16:58:45.488566+00', '2027-01-04 16:58:45.488562+00', '2027-01-04 16:58:45.515965+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (8, 'shop', 11, 'order', 'cancelling', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/cancelling/reserve/1', '01a2e1a3-9b45-7914-abf7-f0cf9866c8ec', 0, 'done', 1, '2027-01-04 16:58:45.506414+00', NULL, 1, NULL, '2027-01-04 16:58:45.506414+00', '2027-01-04 16:58:45.50641+00', '2027-01-04 16:58:45.535152+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (9, 'shop', 26, 'order', 'paused', 3, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.coupon","payload":"before"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{}}}', 'order/paused/charge/1', '01a2e1a3-9b23-7346-ad57-b31d90c38e36', 0, 'done', 1, '2027-01-04 16:58:45.516428+00', NULL, 1, NULL, '2027-01-04 16:58:45.516428+00', '2027-01-04 16:58:45.516425+00', '2027-01-04 16:58:45.553844+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (10, 'shop', 11, 'order', 'cancelling', 2, 'coupon', 'invoke', 'coupon', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{}}}', 'order/cancelling/coupon/1', '01a2e1a3-9b45-7914-abf7-f0cf9866c8ec', 0, 'done', 1, '2027-01-04 16:58:45.535682+00', NULL, 1, NULL, '2027-01-04 16:58:45.535682+00', '2027-01-04 16:58:45.535678+00', '2027-01-04 16:58:45.580633+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (11, 'shop', 26, 'order', 'paused', 4, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":null,"input":{}}}', 'order/paused/ship/1', '01a2e1a3-9b23-7346-ad57-b31d90c38e36', 0, 'dead', 1, '2027-01-04 16:58:45.554363+00', NULL, 1, NULL, '2027-01-04 16:58:45.554363+00', '2027-01-04 16:58:45.55436+00', '2027-01-04 16:58:45.641319+00', NULL, '[{"name":"Error","message":"ECONNREFUSED","code":"ECONNREFUSED","at":"2027-01-04T16:58:45.635Z","attempt":1,"source":"ship","stack":"at networkError (project.ts:36:61)\nat call (project.ts:44:40)\nat <anonymous> (project.ts:52:54)","refusal":"inconclusive"}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (12, 'shop', 11, 'order', 'cancelling', 3, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.coupon","payload":"before"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{}}}', 'order/cancelling/charge/1', '01a2e1a3-9b45-7914-abf7-f0cf9866c8ec', 0, 'done', 1, '2027-01-04 16:58:45.58256+00', NULL, 1, NULL, '2027-01-04 16:58:45.58256+00', '2027-01-04 16:58:45.582555+00', '2027-01-04 16:58:45.672941+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (20, 'shop', 22, 'order', 'third', 4, 'charge_notify', 'invoke', 'charge_notify', '{"input":null,"event":{"type":"error.platform.charge","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true,"isKeyRefused":true}},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}}}', 'order/third/charge_notify/1', '01a2e1a3-9b55-76c5-bcf7-dc0c509f1676', 0, 'done', 1, '2027-01-04 16:58:45.801168+00', NULL, 1, NULL, '2027-01-04 16:58:45.801168+00', '2027-01-04 16:58:45.801163+00', '2027-01-04 16:58:45.808848+00', 'null', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (13, 'shop', 22, 'order', 'third', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/third/reserve/1', '01a2e1a3-9b55-76c5-bcf7-dc0c509f1676', 0, 'done', 1, '2027-01-04 16:58:45.582613+00', NULL, 1, NULL, '2027-01-04 16:58:45.582613+00', '2027-01-04 16:58:45.582612+00', '2027-01-04 16:58:45.673013+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (14, 'shop', 57, 'order', 'second', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/second/reserve/1', '01a2e1a3-9b9e-7b12-9f42-6fc030fda79d', 0, 'done', 1, '2027-01-04 16:58:45.582806+00', NULL, 1, NULL, '2027-01-04 16:58:45.582806+00', '2027-01-04 16:58:45.582805+00', '2027-01-04 16:58:45.673028+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (16, 'shop', 22, 'order', 'third', 2, 'coupon', 'invoke', 'coupon', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{}}}', 'order/third/coupon/1', '01a2e1a3-9b55-76c5-bcf7-dc0c509f1676', 0, 'done', 1, '2027-01-04 16:58:45.675316+00', NULL, 1, NULL, '2027-01-04 16:58:45.675316+00', '2027-01-04 16:58:45.675315+00', '2027-01-04 16:58:45.754703+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (17, 'shop', 57, 'order', 'second', 2, 'coupon', 'invoke', 'coupon', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{}}}', 'order/second/coupon/1', '01a2e1a3-9b9e-7b12-9f42-6fc030fda79d', 0, 'done', 1, '2027-01-04 16:58:45.675328+00', NULL, 1, NULL, '2027-01-04 16:58:45.675328+00', '2027-01-04 16:58:45.675327+00', '2027-01-04 16:58:45.754809+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (15, 'shop', 11, 'order', 'cancelling', 4, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":null,"input":{}}}', 'order/cancelling/ship/1', '01a2e1a3-9b45-7914-abf7-f0cf9866c8ec', 0, 'dead', 1, '2027-01-04 16:58:45.675269+00', NULL, 1, NULL, '2027-01-04 16:58:45.675269+00', '2027-01-04 16:58:45.675264+00', '2027-01-04 16:58:45.754826+00', NULL, '[{"name":"Error","message":"ECONNREFUSED","code":"ECONNREFUSED","at":"2027-01-04T16:58:45.738Z","attempt":1,"source":"ship","stack":"at networkError (project.ts:36:61)\nat call (project.ts:44:40)\nat <anonymous> (project.ts:52:54)","refusal":"inconclusive"}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (18, 'shop', 22, 'order', 'third', 3, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.coupon","payload":"before"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{}}}', 'order/third/charge/1', '01a2e1a3-9b55-76c5-bcf7-dc0c509f1676', 0, 'failed', 1, '2027-01-04 16:58:45.75568+00', NULL, 1, NULL, '2027-01-04 16:58:45.75568+00', '2027-01-04 16:58:45.755675+00', '2027-01-04 16:58:45.794279+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-04T16:58:45.787Z","attempt":1,"source":"charge","stack":"at call (project.ts:43:35)\nat invoke (project.ts:67:26)","refused":true,"refusal":"definite","isKeyRefused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (19, 'shop', 57, 'order', 'second', 3, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.coupon","payload":"before"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{}}}', 'order/second/charge/1', '01a2e1a3-9b9e-7b12-9f42-6fc030fda79d', 0, 'failed', 1, '2027-01-04 16:58:45.755726+00', NULL, 1, NULL, '2027-01-04 16:58:45.755726+00', '2027-01-04 16:58:45.755725+00', '2027-01-04 16:58:45.794359+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-04T16:58:45.791Z","attempt":1,"source":"charge","stack":"at call (project.ts:43:35)\nat invoke (project.ts:67:26)","refused":true,"refusal":"definite","isKeyRefused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (24, 'shop', 28, 'order', 'restarted', 7, 'compensate_reserve', 'invoke', 'compensate_reserve', '{"input":null,"event":{"type":"done.invoke.compensate_charge"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":["charge"],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]},"stepIdempotencyKey":"order/restarted/reserve/1"}', 'order/restarted/compensate_reserve/1', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 0, 'done', 1, '2027-01-04 16:58:49.735332+00', NULL, 1, NULL, '2027-01-04 16:58:49.735332+00', '2027-01-04 16:58:49.735327+00', '2027-01-04 16:58:49.755643+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (25, 'shop', 28, 'order', 'restarted', 9, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}},"reliesOnOperator":true}', 'order/restarted/reserve/9', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 0, 'pending', 1, '2027-01-04 16:58:52.971637+00', 'vm:30295:a9304b04', 1, '2027-01-04 16:59:17.646227+00', '2027-01-04 16:58:52.971637+00', '2027-01-04 16:58:52.971631+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (21, 'shop', 57, 'order', 'second', 4, 'charge_notify', 'invoke', 'charge_notify', '{"input":null,"event":{"type":"error.platform.charge","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true,"isKeyRefused":true}},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}}}', 'order/second/charge_notify/1', '01a2e1a3-9b9e-7b12-9f42-6fc030fda79d', 0, 'done', 1, '2027-01-04 16:58:45.80122+00', NULL, 1, NULL, '2027-01-04 16:58:45.80122+00', '2027-01-04 16:58:45.801219+00', '2027-01-04 16:58:45.808913+00', 'null', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (22, 'shop', 22, 'order', 'third', 6, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"NEW_CARD","payload":{"card":"spare"}},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":2,"received":{"card":"spare"}}},"failures":{}}}', 'order/third/charge/2', '01a2e1a3-9ce9-7866-a96e-65ffdf6b16bf', 0, 'failed', 1, '2027-01-04 16:58:45.881762+00', NULL, 1, NULL, '2027-01-04 16:58:45.881762+00', '2027-01-04 16:58:45.881755+00', '2027-01-04 16:58:45.888409+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-04T16:58:45.886Z","attempt":1,"source":"charge","stack":"at call (project.ts:43:35)\nat invoke (project.ts:67:26)","refused":true,"refusal":"definite","isKeyRefused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (23, 'shop', 22, 'order', 'third', 7, 'charge_notify', 'invoke', 'charge_notify', '{"input":null,"event":{"type":"error.platform.charge","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true,"isKeyRefused":true}},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":2,"received":{"card":"spare"},"left":1}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}}}', 'order/third/charge_notify/2', '01a2e1a3-9ce9-7866-a96e-65ffdf6b16bf', 0, 'done', 1, '2027-01-04 16:58:45.88885+00', NULL, 1, NULL, '2027-01-04 16:58:45.88885+00', '2027-01-04 16:58:45.888847+00', '2027-01-04 16:58:45.899119+00', 'null', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (26, 'shop', 34, 'order', 'cancelled', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/cancelled/reserve/1', '01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c', 0, 'done', 1, '2027-01-04 16:58:58.040458+00', NULL, 1, NULL, '2027-01-04 16:58:58.040458+00', '2027-01-04 16:58:58.040428+00', '2027-01-04 16:58:58.047271+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (27, 'shop', 34, 'order', 'cancelled', 2, 'coupon', 'invoke', 'coupon', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{}}}', 'order/cancelled/coupon/1', '01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c', 0, 'done', 1, '2027-01-04 16:58:58.048846+00', NULL, 1, NULL, '2027-01-04 16:58:58.048846+00', '2027-01-04 16:58:58.048842+00', '2027-01-04 16:58:58.051621+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (28, 'shop', 34, 'order', 'cancelled', 3, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.coupon","payload":"before"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{}}}', 'order/cancelled/charge/1', '01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c', 0, 'done', 1, '2027-01-04 16:58:58.052033+00', NULL, 1, NULL, '2027-01-04 16:58:58.052033+00', '2027-01-04 16:58:58.05203+00', '2027-01-04 16:58:58.057935+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (29, 'shop', 34, 'order', 'cancelled', 4, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":null,"input":{}}}', 'order/cancelled/ship/1', '01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c', 0, 'failed', 1, '2027-01-04 16:58:58.173464+00', NULL, 2, NULL, '2027-01-04 16:58:58.058313+00', '2027-01-04 16:58:58.176891+00', '2027-01-04 16:58:58.192843+00', NULL, '[{"name":"Error","message":"ECONNRESET","code":"ECONNRESET","at":"2027-01-04T16:58:58.077Z","attempt":1,"source":"ship","stack":"at networkError (project.ts:36:61)\nat call (project.ts:48:42)\nat <anonymous> (project.ts:52:54)","outcomeUnknown":true}]', NULL, NULL, '{"actor":"engine","isEnding":true}', 0, false, NULL, NULL, 'withdrawn', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (33, 'shop', 49, 'order', 'running', 2, 'coupon', 'invoke', 'coupon', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{}}}', 'order/running/coupon/1', '01a2e1a3-cdb4-7c6e-b127-282ea230c3ac', 0, 'failed', 1, '2027-01-04 16:58:58.650355+00', NULL, 1, NULL, '2027-01-04 16:58:58.650355+00', '2027-01-04 16:58:58.65035+00', '2027-01-04 16:58:58.677623+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2027-01-04T16:58:58.673Z","attempt":1,"source":"coupon","stack":"at call (project.ts:43:35)\nat <anonymous> (project.ts:52:54)","refused":true,"refusal":"definite","isKeyRefused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (32, 'shop', 49, 'order', 'running', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/running/reserve/1', '01a2e1a3-cdb4-7c6e-b127-282ea230c3ac', 0, 'done', 2, '2027-01-04 16:58:58.628539+00', NULL, 2, NULL, '2027-01-04 16:58:58.368384+00', '2027-01-04 16:58:58.646243+00', '2027-01-04 16:58:58.649826+00', '"before"', '[{"name":"Error","message":"ECONNREFUSED","code":"ECONNREFUSED","at":"2027-01-04T16:58:58.378Z","attempt":1,"source":"reserve","stack":"at networkError (project.ts:36:61)\nat call (project.ts:44:40)\nat <anonymous> (project.ts:52:54)","refusal":"inconclusive"}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (34, 'shop', 49, 'order', 'running', 3, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"error.platform.coupon","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true,"isKeyRefused":true}},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]}}', 'order/running/charge/1', '01a2e1a3-cdb4-7c6e-b127-282ea230c3ac', 0, 'done', 1, '2027-01-04 16:58:58.678149+00', NULL, 1, NULL, '2027-01-04 16:58:58.678149+00', '2027-01-04 16:58:58.678144+00', '2027-01-04 16:58:58.698222+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (30, 'shop', 34, 'order', 'cancelled', 6, 'compensate_charge', 'invoke', 'compensate_charge', '{"input":null,"event":{"type":"error.platform.ship","payload":{"name":"Error","message":"ECONNRESET","code":"ECONNRESET","nonRetryable":true}},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled"},"input":{},"cancellation":{"step":"ship"}},"stepIdempotencyKey":"order/cancelled/charge/1"}', 'order/cancelled/compensate_charge/1', '01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c', 0, 'pending', 1, '2027-01-04 16:58:58.193831+00', 'vm:30295:a9304b04', 1, '2027-01-04 16:59:17.646267+00', '2027-01-04 16:58:58.193831+00', '2027-01-04 16:58:58.193826+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (31, 'shop', 57, 'order', 'second', 6, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"NEW_CARD","payload":{"card":"spare"}},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":2,"received":{"card":"spare"}}},"failures":{}}}', 'order/second/charge/2', '01a2e1a3-cd4b-73fb-a36e-6a20e17f52e7', 0, 'pending', 1, '2027-01-04 16:58:58.264287+00', 'vm:30295:a9304b04', 1, '2027-01-04 16:59:17.646275+00', '2027-01-04 16:58:58.264287+00', '2027-01-04 16:58:58.264283+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (35, 'shop', 49, 'order', 'running', 4, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]}}', 'order/running/ship/1', '01a2e1a3-cdb4-7c6e-b127-282ea230c3ac', 0, 'pending', 1, '2027-01-04 16:58:58.698888+00', 'vm:30295:a9304b04', 1, '2027-01-04 16:59:17.646309+00', '2027-01-04 16:58:58.698888+00', '2027-01-04 16:58:58.698882+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (36, 'shop', 23, 'order', 'retrying', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/retrying/reserve/1', '01a2e1a3-e119-7981-99fe-31aa65966137', 0, 'pending', 2, '2027-01-04 16:59:05.311423+00', NULL, 2, NULL, '2027-01-04 16:59:03.338661+00', '2027-01-04 16:59:04.670025+00', NULL, NULL, '[{"name":"Error","message":"ECONNREFUSED","code":"ECONNREFUSED","at":"2027-01-04T16:59:03.346Z","attempt":1,"source":"reserve","stack":"at networkError (project.ts:36:61)\nat call (project.ts:44:40)\nat <anonymous> (project.ts:52:54)","refusal":"inconclusive"},{"name":"Error","message":"ECONNREFUSED","code":"ECONNREFUSED","at":"2027-01-04T16:59:04.672Z","attempt":2,"source":"reserve","stack":"at networkError (project.ts:36:61)\nat call (project.ts:44:40)\nat <anonymous> (project.ts:52:54)","refusal":"inconclusive"}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.event_p20270104 VALUES (1, '2027-01-04 16:58:22.739306+00', '01a2e1a3-4265-76a7-a851-eaaddfa15205', 'sagascope/client', 'sagascope.start', 'reopened', '@invoice', 'invoice/reopened', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-4265-76a7-a851-eaaddfa15205","type":"sagascope.start","source":"sagascope/client","subject":"reopened","time":"2027-01-04T16:58:22.700Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/reopened"}');
INSERT INTO sagascope.event_p20270104 VALUES (2, '2027-01-04 16:58:22.832192+00', '01a2e1a3-42d6-7322-9d8a-c6a056cfbeb5', 'xsm/invoice', 'bank.charge', 'reopened', 'events', 'invoice/reopened', '01a2e1a3-4265-76a7-a851-eaaddfa15205', 'invoice', '0.0.0', 1, 'published', '{"specversion":"1.0","id":"01a2e1a3-42d6-7322-9d8a-c6a056cfbeb5","type":"bank.charge","source":"xsm/invoice","subject":"reopened","time":"2027-01-04T16:58:22.806Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/reopened","causationid":"01a2e1a3-4265-76a7-a851-eaaddfa15205","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2","deadline":"2027-01-04T16:58:27.769Z","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (3, '2027-01-04 16:58:27.874362+00', '01a2e1a3-5692-709c-a1dc-3cca18634caa', 'xsm/invoice', 'invoice.charge.failed', 'reopened', 'events', 'invoice/reopened', '01a2e1a3-4265-76a7-a851-eaaddfa15205', 'invoice', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e1a3-5692-709c-a1dc-3cca18634caa","type":"invoice.charge.failed","source":"xsm/invoice","subject":"reopened","time":"2027-01-04T16:58:27.858Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"invoice/reopened","causationid":"01a2e1a3-4265-76a7-a851-eaaddfa15205","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (4, '2027-01-04 16:58:27.874431+00', '01a2e1a3-5692-709c-a1dc-3cca18634cab', 'xsm/invoice', 'bank.refund', 'reopened', 'events', 'invoice/reopened', '01a2e1a3-4265-76a7-a851-eaaddfa15205', 'invoice', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e1a3-5692-709c-a1dc-3cca18634cab","type":"bank.refund","source":"xsm/invoice","subject":"reopened","time":"2027-01-04T16:58:27.858Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/reopened","causationid":"01a2e1a3-4265-76a7-a851-eaaddfa15205","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2:undo","compensates":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (5, '2027-01-04 16:58:28.938279+00', '01a2e1a3-5a9e-7d74-bd73-15a3fdb74b10', 'xsm/invoice', 'xsm.invoice.transition.compensationFailed', 'reopened', 'events', 'invoice/reopened', '01a2e1a3-4265-76a7-a851-eaaddfa15205', 'invoice', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e1a3-5a9e-7d74-bd73-15a3fdb74b10","type":"xsm.invoice.transition.compensationFailed","source":"xsm/invoice","subject":"reopened","time":"2027-01-04T16:58:28.894Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{}},"correlationid":"invoice/reopened","causationid":"01a2e1a3-4265-76a7-a851-eaaddfa15205","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (6, '2027-01-04 16:58:31.416063+00', '01a2e1a3-645c-79eb-9370-f9e5bd63479a', 'xsm/invoice', 'xsm.invoice.transition.failed', 'reopened', 'events', 'invoice/reopened', '01a2e1a3-4265-76a7-a851-eaaddfa15205', 'invoice', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e1a3-645c-79eb-9370-f9e5bd63479a","type":"xsm.invoice.transition.failed","source":"xsm/invoice","subject":"reopened","time":"2027-01-04T16:58:31.388Z","datacontenttype":"application/json","data":{"results":{},"compensated":["charge"],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{}},"correlationid":"invoice/reopened","causationid":"01a2e1a3-4265-76a7-a851-eaaddfa15205","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (7, '2027-01-04 16:58:31.530141+00', '01a2e1a3-64e1-7666-9e72-e86af65b8082', 'bank', 'bank.charged', 'reopened', 'shop.commands', '01a2e1a3-64e1-7666-9e72-e86af65b8082', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-64e1-7666-9e72-e86af65b8082","type":"bank.charged","source":"bank","subject":"reopened","time":"2027-01-04T16:58:31.521Z","datacontenttype":"application/json","data":{"receipt":"r-1"},"requestid":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"}');
INSERT INTO sagascope.event_p20270104 VALUES (8, '2027-01-04 16:58:36.876575+00', '01a2e1a3-79c3-7871-9eee-875d80ab482e', 'xsm/invoice', 'bank.charge', 'reopened', 'events', 'invoice/reopened', '01a2e1a3-4265-76a7-a851-eaaddfa15205', 'invoice', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2e1a3-79c3-7871-9eee-875d80ab482e","type":"bank.charge","source":"xsm/invoice","subject":"reopened","time":"2027-01-04T16:58:36.867Z","datacontenttype":"application/json","data":{},"correlationid":"invoice/reopened","causationid":"01a2e1a3-4265-76a7-a851-eaaddfa15205","machineid":"invoice","machineversion":"0.0.0","requestid":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2","deadline":"2027-01-04T16:58:41.858Z","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (9, '2027-01-04 16:58:36.96312+00', '01a2e1a3-7a1d-7a3e-98a8-fa3ad8a3d7ba', 'bank', 'bank.charged', 'reopened', 'shop.commands', '01a2e1a3-7a1d-7a3e-98a8-fa3ad8a3d7ba', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-7a1d-7a3e-98a8-fa3ad8a3d7ba","type":"bank.charged","source":"bank","subject":"reopened","time":"2027-01-04T16:58:36.957Z","datacontenttype":"application/json","data":{"receipt":"r-1"},"requestid":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"}');
INSERT INTO sagascope.event_p20270104 VALUES (10, '2027-01-04 16:58:36.997707+00', '01a2e1a3-7a3f-7117-9cb3-24cfc0fb5dd9', 'xsm/invoice', 'invoice.charge.completed', 'reopened', 'events', 'invoice/reopened', '01a2e1a3-7a1d-7a3e-98a8-fa3ad8a3d7ba', 'invoice', '0.0.0', 6, 'published', '{"specversion":"1.0","id":"01a2e1a3-7a3f-7117-9cb3-24cfc0fb5dd9","type":"invoice.charge.completed","source":"xsm/invoice","subject":"reopened","time":"2027-01-04T16:58:36.991Z","datacontenttype":"application/json","correlationid":"invoice/reopened","causationid":"01a2e1a3-7a1d-7a3e-98a8-fa3ad8a3d7ba","machineid":"invoice","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (11, '2027-01-04 16:58:37.04047+00', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 'sagascope/client', 'sagascope.start', 'restarted', '@order', 'order/restarted', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a","type":"sagascope.start","source":"sagascope/client","subject":"restarted","time":"2027-01-04T16:58:37.037Z","datacontenttype":"application/json","data":{},"correlationid":"order/restarted"}');
INSERT INTO sagascope.event_p20270104 VALUES (12, '2027-01-04 16:58:37.091436+00', '01a2e1a3-7aa1-73f0-9e61-15356a177938', 'xsm/order', 'order.reserve.completed', 'restarted', 'events', 'order/restarted', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e1a3-7aa1-73f0-9e61-15356a177938","type":"order.reserve.completed","source":"xsm/order","subject":"restarted","time":"2027-01-04T16:58:37.089Z","datacontenttype":"application/json","correlationid":"order/restarted","causationid":"01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (13, '2027-01-04 16:58:37.136729+00', '01a2e1a3-7acf-7205-86dd-e977a85869d2', 'xsm/order', 'order.coupon.failed', 'restarted', 'events', 'order/restarted', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e1a3-7acf-7205-86dd-e977a85869d2","type":"order.coupon.failed","source":"xsm/order","subject":"restarted","time":"2027-01-04T16:58:37.135Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"order/restarted","causationid":"01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (14, '2027-01-04 16:58:37.14909+00', '01a2e1a3-7ad8-7528-b1f2-0fb4e80dc434', 'xsm/order', 'order.charge.completed', 'restarted', 'events', 'order/restarted', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e1a3-7ad8-7528-b1f2-0fb4e80dc434","type":"order.charge.completed","source":"xsm/order","subject":"restarted","time":"2027-01-04T16:58:37.144Z","datacontenttype":"application/json","correlationid":"order/restarted","causationid":"01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (15, '2027-01-04 16:58:37.165869+00', '01a2e1a3-7aec-7818-9c36-b4233064258a', 'xsm/order', 'order.ship.failed', 'restarted', 'events', 'order/restarted', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 'order', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2e1a3-7aec-7818-9c36-b4233064258a","type":"order.ship.failed","source":"xsm/order","subject":"restarted","time":"2027-01-04T16:58:37.164Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"order/restarted","causationid":"01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (16, '2027-01-04 16:58:37.198711+00', '01a2e1a3-7b01-71b0-b397-53518699176f', 'xsm/order', 'xsm.order.transition.compensationFailed', 'restarted', 'events', 'order/restarted', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 'order', '0.0.0', 6, 'published', '{"specversion":"1.0","id":"01a2e1a3-7b01-71b0-b397-53518699176f","type":"xsm.order.transition.compensationFailed","source":"xsm/order","subject":"restarted","time":"2027-01-04T16:58:37.185Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{}},"correlationid":"order/restarted","causationid":"01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (20, '2027-01-04 16:58:44.050325+00', '01a2e1a3-9552-7548-8671-6066406125ae', 'office', 'xsm.payout.sagascope.start', 'reverted', 'shop.commands.edited', '01a2e1a3-8a1a-7d88-a819-904fcbcc286b', '01a2e1a3-8a1a-7d88-a819-904fcbcc286b', NULL, NULL, 1, 'published', '{"specversion":"1.0","id":"01a2e1a3-9552-7548-8671-6066406125ae","type":"xsm.payout.sagascope.start","source":"office","subject":"reverted","time":"2027-01-04T16:58:41.050Z","datacontenttype":"application/json","data":{"iban":"DE89370400440532013000","cents":50},"correlationid":"01a2e1a3-8a1a-7d88-a819-904fcbcc286b","causationid":"01a2e1a3-8a1a-7d88-a819-904fcbcc286b"}');
INSERT INTO sagascope.event_p20270104 VALUES (42, '2027-01-04 16:58:45.800652+00', '01a2e1a3-9c9f-7dc4-829f-aaeca80976d3', 'xsm/order', 'order.charge.failed', 'third', 'events', 'order/third', '01a2e1a3-9b55-76c5-bcf7-dc0c509f1676', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e1a3-9c9f-7dc4-829f-aaeca80976d3","type":"order.charge.failed","source":"xsm/order","subject":"third","time":"2027-01-04T16:58:45.791Z","datacontenttype":"application/json","data":{"willRetry":true},"correlationid":"order/third","causationid":"01a2e1a3-9b55-76c5-bcf7-dc0c509f1676","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (43, '2027-01-04 16:58:45.800717+00', '01a2e1a3-9c9f-7dc4-829f-aaeca80976d4', 'xsm/order', 'order.charge.failed', 'second', 'events', 'order/second', '01a2e1a3-9b9e-7b12-9f42-6fc030fda79d', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e1a3-9c9f-7dc4-829f-aaeca80976d4","type":"order.charge.failed","source":"xsm/order","subject":"second","time":"2027-01-04T16:58:45.791Z","datacontenttype":"application/json","data":{"willRetry":true},"correlationid":"order/second","causationid":"01a2e1a3-9b9e-7b12-9f42-6fc030fda79d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (44, '2027-01-04 16:58:45.809285+00', '01a2e1a3-9cae-76b3-b730-80fe3d966ced', 'xsm/order', 'order.charge_notify.completed', 'third', 'events', 'order/third', '01a2e1a3-9b55-76c5-bcf7-dc0c509f1676', 'order', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2e1a3-9cae-76b3-b730-80fe3d966ced","type":"order.charge_notify.completed","source":"xsm/order","subject":"third","time":"2027-01-04T16:58:45.806Z","datacontenttype":"application/json","correlationid":"order/third","causationid":"01a2e1a3-9b55-76c5-bcf7-dc0c509f1676","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (45, '2027-01-04 16:58:45.809336+00', '01a2e1a3-9cae-76b3-b730-80fe3d966cee', 'xsm/order', 'order.charge_notify.completed', 'second', 'events', 'order/second', '01a2e1a3-9b9e-7b12-9f42-6fc030fda79d', 'order', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2e1a3-9cae-76b3-b730-80fe3d966cee","type":"order.charge_notify.completed","source":"xsm/order","subject":"second","time":"2027-01-04T16:58:45.806Z","datacontenttype":"application/json","correlationid":"order/second","causationid":"01a2e1a3-9b9e-7b12-9f42-6fc030fda79d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (47, '2027-01-04 16:58:45.878789+00', '01a2e1a3-9cf3-71c0-9ab9-ab897e1fa3ff', 'xsm/order', 'order.charge_wait.completed', 'third', 'events', 'order/third', '01a2e1a3-9ce9-7866-a96e-65ffdf6b16bf', 'order', '0.0.0', 6, 'published', '{"specversion":"1.0","id":"01a2e1a3-9cf3-71c0-9ab9-ab897e1fa3ff","type":"order.charge_wait.completed","source":"xsm/order","subject":"third","time":"2027-01-04T16:58:45.875Z","datacontenttype":"application/json","correlationid":"order/third","causationid":"01a2e1a3-9ce9-7866-a96e-65ffdf6b16bf","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (48, '2027-01-04 16:58:45.888729+00', '01a2e1a3-9cff-77a1-b25e-37c0c3f0f473', 'xsm/order', 'order.charge.failed', 'third', 'events', 'order/third', '01a2e1a3-9ce9-7866-a96e-65ffdf6b16bf', 'order', '0.0.0', 7, 'published', '{"specversion":"1.0","id":"01a2e1a3-9cff-77a1-b25e-37c0c3f0f473","type":"order.charge.failed","source":"xsm/order","subject":"third","time":"2027-01-04T16:58:45.887Z","datacontenttype":"application/json","data":{"willRetry":true},"correlationid":"order/third","causationid":"01a2e1a3-9ce9-7866-a96e-65ffdf6b16bf","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (49, '2027-01-04 16:58:45.899426+00', '01a2e1a3-9d0a-7869-9140-61a375eb9a23', 'xsm/order', 'order.charge_notify.completed', 'third', 'events', 'order/third', '01a2e1a3-9ce9-7866-a96e-65ffdf6b16bf', 'order', '0.0.0', 8, 'published', '{"specversion":"1.0","id":"01a2e1a3-9d0a-7869-9140-61a375eb9a23","type":"order.charge_notify.completed","source":"xsm/order","subject":"third","time":"2027-01-04T16:58:45.898Z","datacontenttype":"application/json","correlationid":"order/third","causationid":"01a2e1a3-9ce9-7866-a96e-65ffdf6b16bf","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (17, '2027-01-04 16:58:37.303729+00', '01a2e1a3-7b75-719c-9d08-bcb72253c26b', 'office', 'xsm.payout.sagascope.start', 'edited', 'shop.commands', '01a2e1a3-7b75-719c-9d08-bcb72253c26b', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-7b75-719c-9d08-bcb72253c26b","type":"xsm.payout.sagascope.start","source":"office","subject":"edited","time":"2027-01-04T16:58:37.302Z","datacontenttype":"application/json","data":{"iban":"DE02120300000000202051","cents":5000}}');
INSERT INTO sagascope.event_p20270104 VALUES (19, '2027-01-04 16:58:41.054748+00', '01a2e1a3-8a1a-7d88-a819-904fcbcc286b', 'office', 'xsm.payout.sagascope.start', 'reverted', 'shop.commands', '01a2e1a3-8a1a-7d88-a819-904fcbcc286b', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-8a1a-7d88-a819-904fcbcc286b","type":"xsm.payout.sagascope.start","source":"office","subject":"reverted","time":"2027-01-04T16:58:41.050Z","datacontenttype":"application/json","data":{"iban":"DE02120300000000202051","cents":5000}}');
INSERT INTO sagascope.event_p20270104 VALUES (21, '2027-01-04 16:58:44.124892+00', '01a2e1a3-961b-7fcf-8528-613d1c375b4d', 'checkout', 'cart.opened', 'cart-42', 'bus', '01a2e1a3-961b-7fcf-8528-613d1c375b4d', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-961b-7fcf-8528-613d1c375b4d","type":"cart.opened","source":"checkout","subject":"cart-42","time":"2027-01-04T16:58:44.123Z","datacontenttype":"application/json"}');
INSERT INTO sagascope.event_p20270104 VALUES (22, '2027-01-04 16:58:44.132972+00', '01a2e1a3-9622-7220-bce5-4a09a466b465', 'payments', 'cart.paid', 'cart-42', 'bus', '01a2e1a3-9622-7220-bce5-4a09a466b465', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-9622-7220-bce5-4a09a466b465","type":"cart.paid","source":"payments","subject":"cart-42","time":"2027-01-04T16:58:44.130Z","datacontenttype":"application/json"}');
INSERT INTO sagascope.event_p20270104 VALUES (24, '2027-01-04 16:58:44.173825+00', '01a2e1a3-964a-735a-9f7b-9633c4e31a68', 'carrier', 'parcel.sent', 'late', 'bus', '01a2e1a3-964a-735a-9f7b-9633c4e31a68', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-964a-735a-9f7b-9633c4e31a68","type":"parcel.sent","source":"carrier","subject":"late","time":"2027-01-04T16:58:44.170Z","datacontenttype":"application/json"}');
INSERT INTO sagascope.event_p20270104 VALUES (26, '2027-01-04 16:58:44.190654+00', '01a2e1a3-965c-79af-bc59-379ed9d1a4a3', 'carrier', 'parcel.sent', 'arrived', 'bus', '01a2e1a3-965c-79af-bc59-379ed9d1a4a3', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-965c-79af-bc59-379ed9d1a4a3","type":"parcel.sent","source":"carrier","subject":"arrived","time":"2027-01-04T16:58:44.188Z","datacontenttype":"application/json"}');
INSERT INTO sagascope.event_p20270104 VALUES (18, '2027-01-04 16:58:40.75373+00', '01a2e1a3-87ed-77d6-bbed-bdcdc825cac0', 'office', 'xsm.payout.sagascope.start', 'edited', 'shop.commands.edited', '01a2e1a3-7b75-719c-9d08-bcb72253c26b', '01a2e1a3-7b75-719c-9d08-bcb72253c26b', NULL, NULL, 1, 'published', '{"specversion":"1.0","id":"01a2e1a3-87ed-77d6-bbed-bdcdc825cac0","type":"xsm.payout.sagascope.start","source":"office","subject":"edited","time":"2027-01-04T16:58:37.302Z","datacontenttype":"application/json","data":{"iban":"DE89370400440532013000","cents":50},"correlationid":"01a2e1a3-7b75-719c-9d08-bcb72253c26b","causationid":"01a2e1a3-7b75-719c-9d08-bcb72253c26b"}');
INSERT INTO sagascope.event_p20270104 VALUES (23, '2027-01-04 16:58:44.160973+00', '01a2e1a3-962e-77a6-a46d-84ada8d7919a', 'checkout', 'prices.changed', '', 'bus', '01a2e1a3-962e-77a6-a46d-84ada8d7919a', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-962e-77a6-a46d-84ada8d7919a","type":"prices.changed","source":"checkout","time":"2027-01-04T16:58:44.142Z","datacontenttype":"application/json"}');
INSERT INTO sagascope.event_p20270104 VALUES (25, '2027-01-04 16:58:44.182196+00', '01a2e1a3-9654-7904-9f2c-cf376ffeb8b2', 'carrier', 'parcel.delivered', 'arrived', 'bus', '01a2e1a3-9654-7904-9f2c-cf376ffeb8b2', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-9654-7904-9f2c-cf376ffeb8b2","type":"parcel.delivered","source":"carrier","subject":"arrived","time":"2027-01-04T16:58:44.180Z","datacontenttype":"application/json"}');
INSERT INTO sagascope.event_p20270104 VALUES (27, '2027-01-04 16:58:44.19978+00', '01a2e1a3-9665-7bc4-9000-d62bd83ed901', 'carrier', 'parcel.held', 'held', 'bus', '01a2e1a3-9665-7bc4-9000-d62bd83ed901', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-9665-7bc4-9000-d62bd83ed901","type":"parcel.held","source":"carrier","subject":"held","time":"2027-01-04T16:58:44.197Z","datacontenttype":"application/json"}');
INSERT INTO sagascope.event_p20270104 VALUES (53, '2027-01-04 16:58:58.04867+00', '01a2e1a3-cc7e-7d39-ae0d-21874d929380', 'xsm/order', 'order.reserve.completed', 'cancelled', 'events', 'order/cancelled', '01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e1a3-cc7e-7d39-ae0d-21874d929380","type":"order.reserve.completed","source":"xsm/order","subject":"cancelled","time":"2027-01-04T16:58:58.046Z","datacontenttype":"application/json","correlationid":"order/cancelled","causationid":"01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (54, '2027-01-04 16:58:58.051933+00', '01a2e1a3-cc83-7944-9f92-4aa209328741', 'xsm/order', 'order.coupon.completed', 'cancelled', 'events', 'order/cancelled', '01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e1a3-cc83-7944-9f92-4aa209328741","type":"order.coupon.completed","source":"xsm/order","subject":"cancelled","time":"2027-01-04T16:58:58.051Z","datacontenttype":"application/json","correlationid":"order/cancelled","causationid":"01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (55, '2027-01-04 16:58:58.058219+00', '01a2e1a3-cc87-7098-95fb-3fba94c18504', 'xsm/order', 'order.charge.completed', 'cancelled', 'events', 'order/cancelled', '01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e1a3-cc87-7098-95fb-3fba94c18504","type":"order.charge.completed","source":"xsm/order","subject":"cancelled","time":"2027-01-04T16:58:58.055Z","datacontenttype":"application/json","correlationid":"order/cancelled","causationid":"01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (57, '2027-01-04 16:58:58.193658+00', '01a2e1a3-cd0f-756e-a98b-49ecf6b2d581', 'xsm/order', 'order.ship.failed', 'cancelled', 'events', 'order/cancelled', '01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c', 'order', '0.0.0', 6, 'published', '{"specversion":"1.0","id":"01a2e1a3-cd0f-756e-a98b-49ecf6b2d581","type":"order.ship.failed","source":"xsm/order","subject":"cancelled","time":"2027-01-04T16:58:58.191Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"order/cancelled","causationid":"01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (59, '2027-01-04 16:58:58.264154+00', '01a2e1a3-cd51-70b7-9932-24c717a87c59', 'xsm/order', 'order.charge_wait.completed', 'second', 'events', 'order/second', '01a2e1a3-cd4b-73fb-a36e-6a20e17f52e7', 'order', '0.0.0', 6, 'published', '{"specversion":"1.0","id":"01a2e1a3-cd51-70b7-9932-24c717a87c59","type":"order.charge_wait.completed","source":"xsm/order","subject":"second","time":"2027-01-04T16:58:58.257Z","datacontenttype":"application/json","correlationid":"order/second","causationid":"01a2e1a3-cd4b-73fb-a36e-6a20e17f52e7","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (61, '2027-01-04 16:58:58.650226+00', '01a2e1a3-ced9-72fb-bf27-0c21e7829cba', 'xsm/order', 'order.reserve.completed', 'running', 'events', 'order/running', '01a2e1a3-cdb4-7c6e-b127-282ea230c3ac', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e1a3-ced9-72fb-bf27-0c21e7829cba","type":"order.reserve.completed","source":"xsm/order","subject":"running","time":"2027-01-04T16:58:58.649Z","datacontenttype":"application/json","correlationid":"order/running","causationid":"01a2e1a3-cdb4-7c6e-b127-282ea230c3ac","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (62, '2027-01-04 16:58:58.678024+00', '01a2e1a3-cef2-748a-8936-74727b0e93dc', 'xsm/order', 'order.coupon.failed', 'running', 'events', 'order/running', '01a2e1a3-cdb4-7c6e-b127-282ea230c3ac', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e1a3-cef2-748a-8936-74727b0e93dc","type":"order.coupon.failed","source":"xsm/order","subject":"running","time":"2027-01-04T16:58:58.674Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"order/running","causationid":"01a2e1a3-cdb4-7c6e-b127-282ea230c3ac","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (63, '2027-01-04 16:58:58.698737+00', '01a2e1a3-cefa-75c7-b95a-04ade9527ec9', 'xsm/order', 'order.charge.completed', 'running', 'events', 'order/running', '01a2e1a3-cdb4-7c6e-b127-282ea230c3ac', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e1a3-cefa-75c7-b95a-04ade9527ec9","type":"order.charge.completed","source":"xsm/order","subject":"running","time":"2027-01-04T16:58:58.682Z","datacontenttype":"application/json","correlationid":"order/running","causationid":"01a2e1a3-cdb4-7c6e-b127-282ea230c3ac","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (28, '2027-01-04 16:58:45.419032+00', '01a2e1a3-9b23-7346-ad57-b31d90c38e36', 'sagascope/client', 'sagascope.start', 'paused', '@order', 'order/paused', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-9b23-7346-ad57-b31d90c38e36","type":"sagascope.start","source":"sagascope/client","subject":"paused","time":"2027-01-04T16:58:45.411Z","datacontenttype":"application/json","data":{},"correlationid":"order/paused"}');
INSERT INTO sagascope.event_p20270104 VALUES (29, '2027-01-04 16:58:45.452173+00', '01a2e1a3-9b45-7914-abf7-f0cf9866c8ec', 'sagascope/client', 'sagascope.start', 'cancelling', '@order', 'order/cancelling', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-9b45-7914-abf7-f0cf9866c8ec","type":"sagascope.start","source":"sagascope/client","subject":"cancelling","time":"2027-01-04T16:58:45.445Z","datacontenttype":"application/json","data":{},"correlationid":"order/cancelling"}');
INSERT INTO sagascope.event_p20270104 VALUES (30, '2027-01-04 16:58:45.488245+00', '01a2e1a3-9b65-7e47-9786-165144891133', 'xsm/order', 'order.reserve.completed', 'paused', 'events', 'order/paused', '01a2e1a3-9b23-7346-ad57-b31d90c38e36', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e1a3-9b65-7e47-9786-165144891133","type":"order.reserve.completed","source":"xsm/order","subject":"paused","time":"2027-01-04T16:58:45.477Z","datacontenttype":"application/json","correlationid":"order/paused","causationid":"01a2e1a3-9b23-7346-ad57-b31d90c38e36","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (32, '2027-01-04 16:58:45.516313+00', '01a2e1a3-9b8b-7d89-96d3-497638b40d50', 'xsm/order', 'order.coupon.completed', 'paused', 'events', 'order/paused', '01a2e1a3-9b23-7346-ad57-b31d90c38e36', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e1a3-9b8b-7d89-96d3-497638b40d50","type":"order.coupon.completed","source":"xsm/order","subject":"paused","time":"2027-01-04T16:58:45.515Z","datacontenttype":"application/json","correlationid":"order/paused","causationid":"01a2e1a3-9b23-7346-ad57-b31d90c38e36","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (31, '2027-01-04 16:58:45.51354+00', '01a2e1a3-9b55-76c5-bcf7-dc0c509f1676', 'sagascope/client', 'sagascope.start', 'third', '@order', 'order/third', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-9b55-76c5-bcf7-dc0c509f1676","type":"sagascope.start","source":"sagascope/client","subject":"third","time":"2027-01-04T16:58:45.461Z","datacontenttype":"application/json","data":{},"correlationid":"order/third"}');
INSERT INTO sagascope.event_p20270104 VALUES (33, '2027-01-04 16:58:45.535562+00', '01a2e1a3-9b9d-7468-9dc7-0a04d3c74a32', 'xsm/order', 'order.reserve.completed', 'cancelling', 'events', 'order/cancelling', '01a2e1a3-9b45-7914-abf7-f0cf9866c8ec', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e1a3-9b9d-7468-9dc7-0a04d3c74a32","type":"order.reserve.completed","source":"xsm/order","subject":"cancelling","time":"2027-01-04T16:58:45.533Z","datacontenttype":"application/json","correlationid":"order/cancelling","causationid":"01a2e1a3-9b45-7914-abf7-f0cf9866c8ec","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (34, '2027-01-04 16:58:45.539061+00', '01a2e1a3-9b9e-7b12-9f42-6fc030fda79d', 'sagascope/client', 'sagascope.start', 'second', '@order', 'order/second', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-9b9e-7b12-9f42-6fc030fda79d","type":"sagascope.start","source":"sagascope/client","subject":"second","time":"2027-01-04T16:58:45.534Z","datacontenttype":"application/json","data":{},"correlationid":"order/second"}');
INSERT INTO sagascope.event_p20270104 VALUES (35, '2027-01-04 16:58:45.554232+00', '01a2e1a3-9ba6-7f69-9700-e0da12d5a581', 'xsm/order', 'order.charge.completed', 'paused', 'events', 'order/paused', '01a2e1a3-9b23-7346-ad57-b31d90c38e36', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e1a3-9ba6-7f69-9700-e0da12d5a581","type":"order.charge.completed","source":"xsm/order","subject":"paused","time":"2027-01-04T16:58:45.542Z","datacontenttype":"application/json","correlationid":"order/paused","causationid":"01a2e1a3-9b23-7346-ad57-b31d90c38e36","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (36, '2027-01-04 16:58:45.582125+00', '01a2e1a3-9bc2-7e73-a7b3-ca60c4194715', 'xsm/order', 'order.coupon.completed', 'cancelling', 'events', 'order/cancelling', '01a2e1a3-9b45-7914-abf7-f0cf9866c8ec', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e1a3-9bc2-7e73-a7b3-ca60c4194715","type":"order.coupon.completed","source":"xsm/order","subject":"cancelling","time":"2027-01-04T16:58:45.570Z","datacontenttype":"application/json","correlationid":"order/cancelling","causationid":"01a2e1a3-9b45-7914-abf7-f0cf9866c8ec","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (37, '2027-01-04 16:58:45.674844+00', '01a2e1a3-9c20-763c-8b6d-d92a7e0db4fe', 'xsm/order', 'order.charge.completed', 'cancelling', 'events', 'order/cancelling', '01a2e1a3-9b45-7914-abf7-f0cf9866c8ec', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2e1a3-9c20-763c-8b6d-d92a7e0db4fe","type":"order.charge.completed","source":"xsm/order","subject":"cancelling","time":"2027-01-04T16:58:45.664Z","datacontenttype":"application/json","correlationid":"order/cancelling","causationid":"01a2e1a3-9b45-7914-abf7-f0cf9866c8ec","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (38, '2027-01-04 16:58:45.674908+00', '01a2e1a3-9c21-7b01-a607-23ae3d8ce4a8', 'xsm/order', 'order.reserve.completed', 'third', 'events', 'order/third', '01a2e1a3-9b55-76c5-bcf7-dc0c509f1676', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e1a3-9c21-7b01-a607-23ae3d8ce4a8","type":"order.reserve.completed","source":"xsm/order","subject":"third","time":"2027-01-04T16:58:45.665Z","datacontenttype":"application/json","correlationid":"order/third","causationid":"01a2e1a3-9b55-76c5-bcf7-dc0c509f1676","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (39, '2027-01-04 16:58:45.674921+00', '01a2e1a3-9c21-7b01-a607-23ae3d8ce4a9', 'xsm/order', 'order.reserve.completed', 'second', 'events', 'order/second', '01a2e1a3-9b9e-7b12-9f42-6fc030fda79d', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2e1a3-9c21-7b01-a607-23ae3d8ce4a9","type":"order.reserve.completed","source":"xsm/order","subject":"second","time":"2027-01-04T16:58:45.665Z","datacontenttype":"application/json","correlationid":"order/second","causationid":"01a2e1a3-9b9e-7b12-9f42-6fc030fda79d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (40, '2027-01-04 16:58:45.755515+00', '01a2e1a3-9c4f-74f8-99fd-f4367633ea9b', 'xsm/order', 'order.coupon.completed', 'third', 'events', 'order/third', '01a2e1a3-9b55-76c5-bcf7-dc0c509f1676', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e1a3-9c4f-74f8-99fd-f4367633ea9b","type":"order.coupon.completed","source":"xsm/order","subject":"third","time":"2027-01-04T16:58:45.711Z","datacontenttype":"application/json","correlationid":"order/third","causationid":"01a2e1a3-9b55-76c5-bcf7-dc0c509f1676","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (41, '2027-01-04 16:58:45.755576+00', '01a2e1a3-9c4f-74f8-99fd-f4367633ea9c', 'xsm/order', 'order.coupon.completed', 'second', 'events', 'order/second', '01a2e1a3-9b9e-7b12-9f42-6fc030fda79d', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2e1a3-9c4f-74f8-99fd-f4367633ea9c","type":"order.coupon.completed","source":"xsm/order","subject":"second","time":"2027-01-04T16:58:45.711Z","datacontenttype":"application/json","correlationid":"order/second","causationid":"01a2e1a3-9b9e-7b12-9f42-6fc030fda79d","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (46, '2027-01-04 16:58:45.867016+00', '01a2e1a3-9ce9-7866-a96e-65ffdf6b16bf', 'sagascope/client', 'NEW_CARD', 'third', '@order', 'order/third', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-9ce9-7866-a96e-65ffdf6b16bf","type":"NEW_CARD","source":"sagascope/client","subject":"third","time":"2027-01-04T16:58:45.865Z","datacontenttype":"application/json","data":{"card":"spare"},"correlationid":"order/third"}');
INSERT INTO sagascope.event_p20270104 VALUES (50, '2027-01-04 16:58:49.756271+00', '01a2e1a3-ac1a-767c-a3b9-969d48a999b0', 'xsm/order', 'order.reserve.compensated', 'restarted', 'events', 'order/restarted', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 'order', '0.0.0', 8, 'published', '{"specversion":"1.0","id":"01a2e1a3-ac1a-767c-a3b9-969d48a999b0","type":"order.reserve.compensated","source":"xsm/order","subject":"restarted","time":"2027-01-04T16:58:49.754Z","datacontenttype":"application/json","correlationid":"order/restarted","causationid":"01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (51, '2027-01-04 16:58:49.756381+00', '01a2e1a3-ac1a-767c-a3b9-969d48a999b1', 'xsm/order', 'xsm.order.transition.failed', 'restarted', 'events', 'order/restarted', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 'order', '0.0.0', 8, 'published', '{"specversion":"1.0","id":"01a2e1a3-ac1a-767c-a3b9-969d48a999b1","type":"xsm.order.transition.failed","source":"xsm/order","subject":"restarted","time":"2027-01-04T16:58:49.755Z","datacontenttype":"application/json","data":{"results":{},"compensated":["charge","reserve"],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"correlationid":"order/restarted","causationid":"01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.event_p20270104 VALUES (52, '2027-01-04 16:58:58.035052+00', '01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c', 'sagascope/client', 'sagascope.start', 'cancelled', '@order', 'order/cancelled', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c","type":"sagascope.start","source":"sagascope/client","subject":"cancelled","time":"2027-01-04T16:58:58.034Z","datacontenttype":"application/json","data":{},"correlationid":"order/cancelled"}');
INSERT INTO sagascope.event_p20270104 VALUES (56, '2027-01-04 16:58:58.143352+00', '01a2e1a3-ccde-7e06-8e58-79b42a4fa2c2', 'sagascope/client', 'sagascope.cancel', 'cancelled', '@order', 'order/cancelled', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-ccde-7e06-8e58-79b42a4fa2c2","type":"sagascope.cancel","source":"sagascope/client","subject":"cancelled","time":"2027-01-04T16:58:58.142Z","datacontenttype":"application/json","data":{},"correlationid":"order/cancelled"}');
INSERT INTO sagascope.event_p20270104 VALUES (58, '2027-01-04 16:58:58.252873+00', '01a2e1a3-cd4b-73fb-a36e-6a20e17f52e7', 'sagascope/client', 'NEW_CARD', 'second', '@order', 'order/second', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-cd4b-73fb-a36e-6a20e17f52e7","type":"NEW_CARD","source":"sagascope/client","subject":"second","time":"2027-01-04T16:58:58.251Z","datacontenttype":"application/json","data":{"card":"spare"},"correlationid":"order/second"}');
INSERT INTO sagascope.event_p20270104 VALUES (60, '2027-01-04 16:58:58.361135+00', '01a2e1a3-cdb4-7c6e-b127-282ea230c3ac', 'sagascope/client', 'sagascope.start', 'running', '@order', 'order/running', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-cdb4-7c6e-b127-282ea230c3ac","type":"sagascope.start","source":"sagascope/client","subject":"running","time":"2027-01-04T16:58:58.356Z","datacontenttype":"application/json","data":{},"correlationid":"order/running"}');
INSERT INTO sagascope.event_p20270104 VALUES (64, '2027-01-04 16:59:03.324992+00', '01a2e1a3-e119-7981-99fe-31aa65966137', 'sagascope/client', 'sagascope.start', 'retrying', '@order', 'order/retrying', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-e119-7981-99fe-31aa65966137","type":"sagascope.start","source":"sagascope/client","subject":"retrying","time":"2027-01-04T16:59:03.321Z","datacontenttype":"application/json","data":{},"correlationid":"order/retrying"}');
INSERT INTO sagascope.event_p20270104 VALUES (65, '2027-01-04 16:59:04.890808+00', '01a2e1a3-e739-75f5-977c-540a8db83278', 'sagascope/client', 'sagascope.cancel', 'cancelling', '@order', 'order/cancelling', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2e1a3-e739-75f5-977c-540a8db83278","type":"sagascope.cancel","source":"sagascope/client","subject":"cancelling","time":"2027-01-04T16:59:04.889Z","datacontenttype":"application/json","data":{},"correlationid":"order/cancelling"}');
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'reopened', 1, '2027-01-04 16:58:22.820549+00', 2, 'event', '01a2e1a3-4265-76a7-a851-eaaddfa15205', 'sagascope.start', '[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}]', '{steps,steps.charge,steps.charge.sending,steps.charge.waiting}', '{steps.charge.waiting}', 'running', '{"status":"active","value":{"steps":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"}},"run":{"number":1,"revision":1,"origin":"01a2e1a3-4265-76a7-a851-eaaddfa15205"}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 1, 1799081902769);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'reopened', 2, '2027-01-04 16:58:27.863537+00', 2, 'timer', 'xstate.after.5000.invoice.steps.charge.waiting', 'after.5000', '[{"id":"steps.charge.waiting|after.5000|0","event":"after.5000","from":"steps.charge.waiting","to":["compensating.charge"],"actions":["sagaFailRequest"]},{"id":"compensating.charge.sending||0","event":"","from":"compensating.charge.sending","to":["compensating.charge.waiting"],"actions":["compensation_charge"]}]', '{compensating,compensating.charge,compensating.charge.sending,compensating.charge.waiting}', '{compensating.charge.waiting}', 'compensating', '{"status":"active","value":{"compensating":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"}},"run":{"number":1,"revision":2,"origin":"01a2e1a3-4265-76a7-a851-eaaddfa15205"}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081907847);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'reopened', 3, '2027-01-04 16:58:28.932224+00', 2, 'timer', 'xstate.after.1000.invoice.compensating.charge.waiting', 'after.1000', '[{"id":"compensating.charge.waiting|after.1000|0","event":"after.1000","from":"compensating.charge.waiting","to":["compensationFailed"],"actions":["sagaFailRequest"]}]', '{compensationFailed}', '{compensationFailed}', 'failed', '{"status":"done","value":"compensationFailed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"TimeoutError","message":"bank did not reply to ''bank.refund'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"}},"run":{"number":1,"revision":3,"origin":"01a2e1a3-4265-76a7-a851-eaaddfa15205"}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081908892);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'reopened', 4, '2027-01-04 16:58:31.415934+00', 2, 'command', '01a2e1a3-6402-75b1-909d-d771fee2e861', 'bank.refunded', '[{"id":"compensating.charge.waiting|bank.refunded|0","event":"bank.refunded","from":"compensating.charge.waiting","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{},"compensated":["charge"],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{},"command_charge":{},"compensation_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1,"requestId":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2","compensationReply":"operator"}},"run":{"number":1,"revision":4,"origin":"01a2e1a3-4265-76a7-a851-eaaddfa15205"},"answers":{"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2":{"answer":"no-effect","revision":4}}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081911384);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'reopened', 5, '2027-01-04 16:58:36.876436+00', 2, 'command', '01a2e1a3-7976-78f7-8701-8bf265f37010', 'operator.restart', '[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}]', '{steps,steps.charge,steps.charge.sending,steps.charge.waiting}', '{steps.charge.waiting}', 'running', '{"status":"active","value":{"steps":{"charge":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"}},"run":{"number":5,"revision":5,"origin":"01a2e1a3-4265-76a7-a851-eaaddfa15205","spentUndos":["invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"],"openUndos":["invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2":{"answer":"no-effect","revision":4}}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081916858);
INSERT INTO sagascope.history_p20270104 VALUES ('invoice', 'reopened', 6, '2027-01-04 16:58:36.993555+00', 2, 'event', '01a2e1a3-7a1d-7a3e-98a8-fa3ad8a3d7ba', 'bank.charged', '[{"id":"steps.charge.waiting|bank.charged|0","event":"bank.charged","from":"steps.charge.waiting","to":["steps.packing"],"actions":["sagaReceive"]}]', '{steps.packing}', '{steps.packing}', 'running', '{"status":"active","value":{"steps":"packing"},"context":{"results":{"charge":{"receipt":"r-1"}},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"}},"run":{"number":5,"revision":6,"origin":"01a2e1a3-4265-76a7-a851-eaaddfa15205","spentUndos":["invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"],"openUndos":["invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2":{"answer":"no-effect","revision":4}}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 9, 1799081916990);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'restarted', 1, '2027-01-04 16:58:37.062037+00', 1, 'event', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 11, 1799081917049);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'restarted', 2, '2027-01-04 16:58:37.091292+00', 1, 'effect', '1', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.coupon"],"actions":["sagaRecord"]}]', '{steps.coupon}', '{steps.coupon}', 'running', '{"status":"active","value":{"steps":"coupon"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{}},"children":{"coupon":{"src":"coupon","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081917080);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'paused', 3, '2027-01-04 16:58:45.516183+00', 1, 'effect', '7', 'done.invoke.coupon', '[{"id":"steps.coupon|done.invoke.coupon|0","event":"done.invoke.coupon","from":"steps.coupon","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925514);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'restarted', 3, '2027-01-04 16:58:37.136434+00', 1, 'effect', '2', 'error.platform.coupon', '[{"id":"steps.coupon|error.platform.coupon|0","event":"error.platform.coupon","from":"steps.coupon","to":["steps.charge"],"guard":"sagaIsRefused","actions":["sagaContinue"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081917125);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'restarted', 4, '2027-01-04 16:58:37.14898+00', 1, 'effect', '3', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":4}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081917143);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'restarted', 5, '2027-01-04 16:58:37.165736+00', 1, 'effect', '4', 'error.platform.ship', '[{"id":"steps.ship|error.platform.ship|0","event":"error.platform.ship","from":"steps.ship","to":["compensating.charge"],"actions":["sagaFail"]}]', '{compensating,compensating.charge}', '{compensating.charge}', 'compensating', '{"status":"active","value":{"compensating":"charge"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":5}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081917152);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'restarted', 6, '2027-01-04 16:58:37.198589+00', 1, 'effect', '5', 'error.platform.compensate_charge', '[{"id":"compensating.charge|error.platform.compensate_charge|0","event":"error.platform.compensate_charge","from":"compensating.charge","to":["compensationFailed"],"actions":["sagaFail"]}]', '{compensationFailed}', '{compensationFailed}', 'failed', '{"status":"done","value":"compensationFailed","context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":6}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081917182);
INSERT INTO sagascope.history_p20270104 VALUES ('parcel', 'late', 1, '2027-01-04 16:58:44.20637+00', 4, 'event', '01a2e1a3-964a-735a-9f7b-9633c4e31a68', 'parcel.sent', '[{"id":"new|parcel.sent|0","event":"parcel.sent","from":"new","to":["travelling"],"actions":[]}]', '{new,travelling,travelling.onTime}', '{travelling.onTime}', 'running', '{"status":"active","value":{"travelling":"onTime"},"context":{},"children":{},"historyValue":{}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 24, 1799081924194);
INSERT INTO sagascope.history_p20270104 VALUES ('parcel', 'arrived', 1, '2027-01-04 16:58:44.206405+00', 4, 'event', '01a2e1a3-9654-7904-9f2c-cf376ffeb8b2', 'parcel.delivered', '[{"id":"new|parcel.delivered|0","event":"parcel.delivered","from":"new","to":["delivered"],"actions":[]}]', '{new,delivered}', '{delivered}', 'completed', '{"status":"done","value":"delivered","context":{},"children":{},"historyValue":{}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 25, 1799081924195);
INSERT INTO sagascope.history_p20270104 VALUES ('parcel', 'held', 1, '2027-01-04 16:58:44.222377+00', 4, 'event', '01a2e1a3-9665-7bc4-9000-d62bd83ed901', 'parcel.held', '[{"id":"new|parcel.held|0","event":"parcel.held","from":"new","to":["customs"],"actions":[]}]', '{new,customs,customs.onTime}', '{customs.onTime}', 'running', '{"status":"active","value":{"customs":"onTime"},"context":{},"children":{},"historyValue":{}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 27, 1799081924216);
INSERT INTO sagascope.history_p20270104 VALUES ('parcel', 'late', 2, '2027-01-04 16:58:45.214408+00', 4, 'timer', 'xstate.after.1000.parcel.travelling.onTime', 'after.1000', '[{"id":"travelling.onTime|after.1000|0","event":"after.1000","from":"travelling.onTime","to":["travelling.late"],"actions":[]}]', '{travelling.late}', '{travelling.late}', 'running', '{"status":"active","value":{"travelling":"late"},"context":{},"children":{},"historyValue":{}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925213);
INSERT INTO sagascope.history_p20270104 VALUES ('parcel', 'held', 2, '2027-01-04 16:58:45.309076+00', 4, 'timer', 'xstate.after.1000.parcel.customs.onTime', 'after.1000', '[{"id":"customs.onTime|after.1000|0","event":"after.1000","from":"customs.onTime","to":["customs.late"],"actions":[]}]', '{customs.late}', '{customs.late}', 'failed', '{"status":"active","value":{"customs":"late"},"context":{},"children":{},"historyValue":{}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925296);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'paused', 1, '2027-01-04 16:58:45.459009+00', 1, 'event', '01a2e1a3-9b23-7346-ad57-b31d90c38e36', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 28, 1799081925455);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'paused', 2, '2027-01-04 16:58:45.479711+00', 1, 'effect', '6', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.coupon"],"actions":["sagaRecord"]}]', '{steps.coupon}', '{steps.coupon}', 'running', '{"status":"active","value":{"steps":"coupon"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{}},"children":{"coupon":{"src":"coupon","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925477);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'cancelling', 1, '2027-01-04 16:58:45.50635+00', 1, 'event', '01a2e1a3-9b45-7914-abf7-f0cf9866c8ec', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 29, 1799081925498);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'cancelling', 2, '2027-01-04 16:58:45.535381+00', 1, 'effect', '8', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.coupon"],"actions":["sagaRecord"]}]', '{steps.coupon}', '{steps.coupon}', 'running', '{"status":"active","value":{"steps":"coupon"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{}},"children":{"coupon":{"src":"coupon","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925532);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'paused', 4, '2027-01-04 16:58:45.554088+00', 1, 'effect', '9', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":4}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925542);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'cancelling', 3, '2027-01-04 16:58:45.581959+00', 1, 'effect', '10', 'done.invoke.coupon', '[{"id":"steps.coupon|done.invoke.coupon|0","event":"done.invoke.coupon","from":"steps.coupon","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925570);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'third', 1, '2027-01-04 16:58:45.581992+00', 1, 'event', '01a2e1a3-9b55-76c5-bcf7-dc0c509f1676', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 31, 1799081925570);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'second', 1, '2027-01-04 16:58:45.582002+00', 1, 'event', '01a2e1a3-9b9e-7b12-9f42-6fc030fda79d', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 34, 1799081925571);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'cancelling', 4, '2027-01-04 16:58:45.673846+00', 1, 'effect', '12', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":4}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925664);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'third', 2, '2027-01-04 16:58:45.673882+00', 1, 'effect', '13', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.coupon"],"actions":["sagaRecord"]}]', '{steps.coupon}', '{steps.coupon}', 'running', '{"status":"active","value":{"steps":"coupon"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{}},"children":{"coupon":{"src":"coupon","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925665);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'second', 2, '2027-01-04 16:58:45.673889+00', 1, 'effect', '14', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.coupon"],"actions":["sagaRecord"]}]', '{steps.coupon}', '{steps.coupon}', 'running', '{"status":"active","value":{"steps":"coupon"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{}},"children":{"coupon":{"src":"coupon","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925665);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'third', 3, '2027-01-04 16:58:45.75534+00', 1, 'effect', '16', 'done.invoke.coupon', '[{"id":"steps.coupon|done.invoke.coupon|0","event":"done.invoke.coupon","from":"steps.coupon","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925710);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'second', 3, '2027-01-04 16:58:45.755375+00', 1, 'effect', '17', 'done.invoke.coupon', '[{"id":"steps.coupon|done.invoke.coupon|0","event":"done.invoke.coupon","from":"steps.coupon","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925711);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'cancelled', 1, '2027-01-04 16:58:58.040099+00', 1, 'event', '01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 52, 1799081938037);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'third', 4, '2027-01-04 16:58:45.795015+00', 1, 'effect', '18', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["steps.charge_notify"],"guard":"sagaIsRefusedWithRoundLeft","actions":["sagaEndRound"]}]', '{steps.charge_notify}', '{steps.charge_notify}', 'running', '{"status":"active","value":{"steps":"charge_notify"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{"charge_notify":{"src":"charge_notify","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"charge_notify":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":4}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925787);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'second', 4, '2027-01-04 16:58:45.795089+00', 1, 'effect', '19', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["steps.charge_notify"],"guard":"sagaIsRefusedWithRoundLeft","actions":["sagaEndRound"]}]', '{steps.charge_notify}', '{steps.charge_notify}', 'running', '{"status":"active","value":{"steps":"charge_notify"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{"charge_notify":{"src":"charge_notify","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"charge_notify":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":4}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925791);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'third', 5, '2027-01-04 16:58:45.809155+00', 1, 'effect', '20', 'done.invoke.charge_notify', '[{"id":"steps.charge_notify|done.invoke.charge_notify|0","event":"done.invoke.charge_notify","from":"steps.charge_notify","to":["steps.charge_wait"],"actions":["sagaRecord"]}]', '{steps.charge_wait}', '{steps.charge_wait}', 'running', '{"status":"active","value":{"steps":"charge_wait"},"context":{"results":{"reserve":"before","coupon":"before","charge_notify":null},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"charge_notify":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":5}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925804);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'second', 5, '2027-01-04 16:58:45.809182+00', 1, 'effect', '21', 'done.invoke.charge_notify', '[{"id":"steps.charge_notify|done.invoke.charge_notify|0","event":"done.invoke.charge_notify","from":"steps.charge_notify","to":["steps.charge_wait"],"actions":["sagaRecord"]}]', '{steps.charge_wait}', '{steps.charge_wait}', 'running', '{"status":"active","value":{"steps":"charge_wait"},"context":{"results":{"reserve":"before","coupon":"before","charge_notify":null},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":1,"left":2}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"charge_notify":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":5}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925806);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'third', 6, '2027-01-04 16:58:45.877915+00', 1, 'event', '01a2e1a3-9ce9-7866-a96e-65ffdf6b16bf', 'NEW_CARD', '[{"id":"steps.charge_wait|NEW_CARD|0","event":"NEW_CARD","from":"steps.charge_wait","to":["steps.chargeAgain"],"actions":["sagaReceive"]},{"id":"steps.chargeAgain||0","event":"","from":"steps.chargeAgain","to":["steps.charge"],"actions":["sagaStartRound"]}]', '{steps.chargeAgain,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":2,"received":{"card":"spare"}}},"failures":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":2,"firstRevision":6},"charge_notify":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":6}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 46, 1799081925874);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'third', 7, '2027-01-04 16:58:45.888628+00', 1, 'effect', '22', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["steps.charge_notify"],"guard":"sagaIsRefusedWithRoundLeft","actions":["sagaEndRound"]}]', '{steps.charge_notify}', '{steps.charge_notify}', 'running', '{"status":"active","value":{"steps":"charge_notify"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":2,"received":{"card":"spare"},"left":1}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{"charge_notify":{"src":"charge_notify","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":2,"firstRevision":6},"charge_notify":{"revision":2,"firstRevision":7}},"run":{"number":1,"revision":7}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925886);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'third', 8, '2027-01-04 16:58:45.89933+00', 1, 'effect', '23', 'done.invoke.charge_notify', '[{"id":"steps.charge_notify|done.invoke.charge_notify|0","event":"done.invoke.charge_notify","from":"steps.charge_notify","to":["steps.charge_wait"],"actions":["sagaRecord"]}]', '{steps.charge_wait}', '{steps.charge_wait}', 'running', '{"status":"active","value":{"steps":"charge_wait"},"context":{"results":{"reserve":"before","coupon":"before","charge_notify":null},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":2,"received":{"card":"spare"},"left":1}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":2,"firstRevision":6},"charge_notify":{"revision":2,"firstRevision":7}},"run":{"number":1,"revision":8}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081925898);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'restarted', 7, '2027-01-04 16:58:49.735008+00', 1, 'command', '01a2e1a3-ab7c-778a-9e1a-19a3f93222e8', 'done.invoke.compensate_charge', '[{"id":"compensating.charge|done.invoke.compensate_charge|0","event":"done.invoke.compensate_charge","from":"compensating.charge","to":["compensating.coupon"],"actions":["sagaCompensated"]},{"id":"compensating.coupon||0","event":"","from":"compensating.coupon","to":["compensating.reserve"],"guard":"sagaHasNoResult","actions":[]}]', '{compensating.coupon,compensating.reserve}', '{compensating.reserve}', 'compensating', '{"status":"active","value":{"compensating":"reserve"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":["charge"],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]},"children":{"compensate_reserve":{"src":"compensate_reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":7},"answers":{"order/restarted/charge/1":{"answer":"kept","revision":7}}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081929704);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'restarted', 8, '2027-01-04 16:58:49.756131+00', 1, 'effect', '24', 'done.invoke.compensate_reserve', '[{"id":"compensating.reserve|done.invoke.compensate_reserve|0","event":"done.invoke.compensate_reserve","from":"compensating.reserve","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"reserve":"before","charge":"before"},"compensated":["charge","reserve"],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":8},"answers":{"order/restarted/charge/1":{"answer":"kept","revision":7}}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081929754);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'restarted', 9, '2027-01-04 16:58:52.971565+00', 1, 'command', '01a2e1a3-b860-7148-935e-4a8665f8d843', 'operator.restart', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":9}},"run":{"number":9,"revision":9,"refusedKeys":["order/restarted/coupon/1"],"reliesOnOperator":true,"isRestarted":true,"kept":[{"step":"charge","key":"order/restarted/charge/1","ref":"charge","src":"charge","revision":3,"attempts":1}],"reused":{"charge":["order/restarted/charge/1"],"coupon":["order/restarted/coupon/1"]}},"answers":{"order/restarted/charge/1":{"answer":"kept","revision":7}}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081932931);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'cancelled', 2, '2027-01-04 16:58:58.047772+00', 1, 'effect', '26', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.coupon"],"actions":["sagaRecord"]}]', '{steps.coupon}', '{steps.coupon}', 'running', '{"status":"active","value":{"steps":"coupon"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{}},"children":{"coupon":{"src":"coupon","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081938046);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'cancelled', 3, '2027-01-04 16:58:58.051843+00', 1, 'effect', '27', 'done.invoke.coupon', '[{"id":"steps.coupon|done.invoke.coupon|0","event":"done.invoke.coupon","from":"steps.coupon","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081938051);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'cancelled', 4, '2027-01-04 16:58:58.05813+00', 1, 'effect', '28', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":4}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081938055);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'cancelled', 5, '2027-01-04 16:58:58.172675+00', 1, 'event', '01a2e1a3-ccde-7e06-8e58-79b42a4fa2c2', 'sagascope.cancel', '[{"id":"|sagascope.cancel|0","event":"sagascope.cancel","from":"","to":[],"actions":["sagaCancel"]}]', '{}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":null,"input":{},"cancellation":{"step":"ship"}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"cancellationId":"01a2e1a3-ccde-7e06-8e58-79b42a4fa2c2","number":1,"revision":5}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 56, 1799081938150);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'cancelled', 6, '2027-01-04 16:58:58.193523+00', 1, 'effect', '29', 'error.platform.ship', '[{"id":"steps.ship|error.platform.ship|0|cancel","event":"error.platform.ship","from":"steps.ship","to":["compensating.charge"],"actions":["sagaFail"]}]', '{compensating,compensating.charge}', '{compensating.charge}', 'compensating', '{"status":"active","value":{"compensating":"charge"},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled"},"input":{},"cancellation":{"step":"ship"}},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"cancellationId":"01a2e1a3-ccde-7e06-8e58-79b42a4fa2c2","number":1,"revision":6}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081938188);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'second', 6, '2027-01-04 16:58:58.264009+00', 1, 'event', '01a2e1a3-cd4b-73fb-a36e-6a20e17f52e7', 'NEW_CARD', '[{"id":"steps.charge_wait|NEW_CARD|0","event":"NEW_CARD","from":"steps.charge_wait","to":["steps.chargeAgain"],"actions":["sagaReceive"]},{"id":"steps.chargeAgain||0","event":"","from":"steps.chargeAgain","to":["steps.charge"],"actions":["sagaStartRound"]}]', '{steps.chargeAgain,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":2,"received":{"card":"spare"}}},"failures":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":2,"firstRevision":6},"charge_notify":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":6}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 58, 1799081938256);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'running', 1, '2027-01-04 16:58:58.368312+00', 1, 'event', '01a2e1a3-cdb4-7c6e-b127-282ea230c3ac', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 60, 1799081938367);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'running', 2, '2027-01-04 16:58:58.650085+00', 1, 'effect', '32', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.coupon"],"actions":["sagaRecord"]}]', '{steps.coupon}', '{steps.coupon}', 'running', '{"status":"active","value":{"steps":"coupon"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{}},"children":{"coupon":{"src":"coupon","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2,"wasRetried":true}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081938648);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'running', 3, '2027-01-04 16:58:58.6779+00', 1, 'effect', '33', 'error.platform.coupon', '[{"id":"steps.coupon|error.platform.coupon|0","event":"error.platform.coupon","from":"steps.coupon","to":["steps.charge"],"guard":"sagaIsRefused","actions":["sagaContinue"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3,"wasRetried":true}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081938673);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'running', 4, '2027-01-04 16:58:58.698506+00', 1, 'effect', '34', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":4,"wasRetried":true}}', 'vm:30295:a9304b04', NULL, NULL, NULL, NULL, 1799081938682);
INSERT INTO sagascope.history_p20270104 VALUES ('order', 'retrying', 1, '2027-01-04 16:59:03.338572+00', 1, 'event', '01a2e1a3-e119-7981-99fe-31aa65966137', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:30295:a9304b04', NULL, NULL, NULL, 64, 1799081943337);
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/invoice/reopened', '01a2e1a3-4265-76a7-a851-eaaddfa15205', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge.waiting"]}', '2027-01-04 16:58:22.818886+00', '2027-01-11 16:58:22.818885+00');
INSERT INTO sagascope.inbox VALUES ('bank/invoice/reopened', '01a2e1a3-7a1d-7a3e-98a8-fa3ad8a3d7ba', 'eca6dcc754f9407f1ce5e783d8155fbef27c8e4b5e3fa812735766b34e37f221', '{"revision":6,"states":["steps.packing"]}', '2027-01-04 16:58:36.993228+00', '2027-01-11 16:58:36.993227+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/restarted', '01a2e1a3-7a6d-7bf1-9b23-b19683fa3d7a', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 16:58:37.061356+00', '2027-01-11 16:58:37.061355+00');
INSERT INTO sagascope.inbox VALUES ('carrier/parcel/late', '01a2e1a3-964a-735a-9f7b-9633c4e31a68', 'e19089713b8e641887469fd1b87ebeedd17248421c9a37205b33e6dacefe875c', '{"revision":1,"states":["travelling.onTime"]}', '2027-01-04 16:58:44.205534+00', '2027-01-11 16:58:44.205533+00');
INSERT INTO sagascope.inbox VALUES ('carrier/parcel/arrived', '01a2e1a3-9654-7904-9f2c-cf376ffeb8b2', 'aea097b8506866660777451c86da25524ee4a1ccd0ce0a27b84b12b0881ab2cd', '{"revision":1,"states":["delivered"]}', '2027-01-04 16:58:44.205565+00', '2027-01-11 16:58:44.205564+00');
INSERT INTO sagascope.inbox VALUES ('carrier/parcel/held', '01a2e1a3-9665-7bc4-9000-d62bd83ed901', 'c669828cf0c61fedf60e8b499f358e90c0319f872131e0fef22598ef9ef72800', '{"revision":1,"states":["customs.onTime"]}', '2027-01-04 16:58:44.222018+00', '2027-01-11 16:58:44.222017+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/paused', '01a2e1a3-9b23-7346-ad57-b31d90c38e36', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 16:58:45.458274+00', '2027-01-11 16:58:45.458273+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/cancelling', '01a2e1a3-9b45-7914-abf7-f0cf9866c8ec', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 16:58:45.506075+00', '2027-01-11 16:58:45.506074+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/third', '01a2e1a3-9b55-76c5-bcf7-dc0c509f1676', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 16:58:45.58103+00', '2027-01-11 16:58:45.581029+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/second', '01a2e1a3-9b9e-7b12-9f42-6fc030fda79d', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 16:58:45.581061+00', '2027-01-11 16:58:45.581061+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/third', '01a2e1a3-9ce9-7866-a96e-65ffdf6b16bf', 'be3327f53d9989f779f8f20e75860ad20172dea7ebc0982ede26d857d03d90d2', '{"revision":6,"states":["steps.charge"]}', '2027-01-04 16:58:45.877665+00', '2027-01-11 16:58:45.877664+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/cancelled', '01a2e1a3-cc72-73bf-a35e-dfc0d8c9333c', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 16:58:58.039537+00', '2027-01-11 16:58:58.039536+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/cancelled', '01a2e1a3-ccde-7e06-8e58-79b42a4fa2c2', 'ca383cc51898c301796005e9204b793707c60cf01e7e6a8762e0b5c2e81a1f03', '{"revision":5,"states":["steps.ship"]}', '2027-01-04 16:58:58.172443+00', '2027-01-11 16:58:58.172442+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/second', '01a2e1a3-cd4b-73fb-a36e-6a20e17f52e7', 'be3327f53d9989f779f8f20e75860ad20172dea7ebc0982ede26d857d03d90d2', '{"revision":6,"states":["steps.charge"]}', '2027-01-04 16:58:58.263796+00', '2027-01-11 16:58:58.263796+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/running', '01a2e1a3-cdb4-7c6e-b127-282ea230c3ac', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 16:58:58.367999+00', '2027-01-11 16:58:58.367998+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/retrying', '01a2e1a3-e119-7981-99fe-31aa65966137', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2027-01-04 16:59:03.338332+00', '2027-01-11 16:59:03.338331+00');
INSERT INTO sagascope.instance VALUES ('invoice', 'reopened', 'shop', 2, 6, 'active', 'running', '{steps.packing}', '{"status":"active","value":{"steps":"packing"},"context":{"results":{"charge":{"receipt":"r-1"}},"compensated":[],"error":null,"input":{},"command_charge":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":5,"requestId":"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"}},"run":{"number":5,"revision":6,"origin":"01a2e1a3-4265-76a7-a851-eaaddfa15205","spentUndos":["invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"],"openUndos":["invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2"],"reliesOnOperator":true,"isRestarted":true},"answers":{"invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2":{"answer":"no-effect","revision":4}}}', 'invoice/reopened', '2027-01-04 16:58:22.819347+00', '2027-01-04 16:58:36.993438+00', NULL, DEFAULT, '2027-01-04 16:58:36.876265+00');
INSERT INTO sagascope.instance VALUES ('order', 'restarted', 'shop', 1, 9, 'active', 'running', '{steps.reserve}', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":9}},"run":{"number":9,"revision":9,"refusedKeys":["order/restarted/coupon/1"],"reliesOnOperator":true,"isRestarted":true,"kept":[{"step":"charge","key":"order/restarted/charge/1","ref":"charge","src":"charge","revision":3,"attempts":1}],"reused":{"charge":["order/restarted/charge/1"],"coupon":["order/restarted/coupon/1"]}},"answers":{"order/restarted/charge/1":{"answer":"kept","revision":7}}}', 'order/restarted', '2027-01-04 16:58:37.061603+00', '2027-01-04 16:58:52.970894+00', NULL, DEFAULT, '2027-01-04 16:58:52.971377+00');
INSERT INTO sagascope.instance VALUES ('order', 'cancelled', 'shop', 1, 6, 'active', 'compensating', '{compensating.charge}', '{"status":"active","value":{"compensating":"charge"},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled"},"input":{},"cancellation":{"step":"ship"}},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"cancellationId":"01a2e1a3-ccde-7e06-8e58-79b42a4fa2c2","number":1,"revision":6}}', 'order/cancelled', '2027-01-04 16:58:58.0397+00', '2027-01-04 16:58:58.193386+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('parcel', 'arrived', 'shop', 4, 1, 'done', 'completed', '{delivered}', '{"status":"done","value":"delivered","context":{},"children":{},"historyValue":{}}', '01a2e1a3-9654-7904-9f2c-cf376ffeb8b2', '2027-01-04 16:58:44.206062+00', '2027-01-04 16:58:44.206062+00', '2027-01-04 16:58:44.206062+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('parcel', 'late', 'shop', 4, 2, 'active', 'running', '{travelling.late}', '{"status":"active","value":{"travelling":"late"},"context":{},"children":{},"historyValue":{}}', '01a2e1a3-964a-735a-9f7b-9633c4e31a68', '2027-01-04 16:58:44.205814+00', '2027-01-04 16:58:45.214281+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('parcel', 'held', 'shop', 4, 2, 'active', 'failed', '{customs.late}', '{"status":"active","value":{"customs":"late"},"context":{},"children":{},"historyValue":{}}', '01a2e1a3-9665-7bc4-9000-d62bd83ed901', '2027-01-04 16:58:44.222075+00', '2027-01-04 16:58:45.30869+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'cancelling', 'shop', 1, 4, 'active', 'running', '{steps.ship}', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":4}}', 'order/cancelling', '2027-01-04 16:58:45.506203+00', '2027-01-04 16:58:45.673409+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'paused', 'shop', 1, 4, 'active', 'running', '{steps.ship}', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","coupon":"before","charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":4}}', 'order/paused', '2027-01-04 16:58:45.458461+00', '2027-01-04 16:58:45.553979+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'third', 'shop', 1, 8, 'active', 'running', '{steps.charge_wait}', '{"status":"active","value":{"steps":"charge_wait"},"context":{"results":{"reserve":"before","coupon":"before","charge_notify":null},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":2,"received":{"card":"spare"},"left":1}},"failures":{"charge":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"}}},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":2,"firstRevision":6},"charge_notify":{"revision":2,"firstRevision":7}},"run":{"number":1,"revision":8}}', 'order/third', '2027-01-04 16:58:45.581287+00', '2027-01-04 16:58:45.899233+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'second', 'shop', 1, 6, 'active', 'running', '{steps.charge}', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before","coupon":"before"},"compensated":[],"error":null,"input":{},"rounds":{"charge":{"round":2,"received":{"card":"spare"}}},"failures":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":2,"firstRevision":6},"charge_notify":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":6}}', 'order/second', '2027-01-04 16:58:45.581361+00', '2027-01-04 16:58:58.263885+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'running', 'shop', 1, 4, 'active', 'running', '{steps.ship}', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"failures":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}},"continued":["coupon"]},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"coupon":{"revision":1,"firstRevision":2},"charge":{"revision":1,"firstRevision":3},"ship":{"revision":1,"firstRevision":4}},"run":{"number":1,"revision":4,"wasRetried":true}}', 'order/running', '2027-01-04 16:58:58.368071+00', '2027-01-04 16:58:58.698382+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'retrying', 'shop', 1, 1, 'active', 'running', '{steps.reserve}', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}},"run":{"number":1,"revision":1}}', 'order/retrying', '2027-01-04 16:59:03.338407+00', '2027-01-04 16:59:03.338407+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.lane_shard VALUES ('shop', 0, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990524+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 1, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990536+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 2, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990539+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 3, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.99054+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 4, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990542+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 5, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990543+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 6, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990545+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 7, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990546+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 8, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990547+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 9, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990549+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 10, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.99055+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 11, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990551+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 12, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990553+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 13, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990554+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 14, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990555+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 15, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990557+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 16, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990559+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 17, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.99056+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 18, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990561+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 19, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990563+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 20, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990564+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 21, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990566+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 22, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990567+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 23, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990568+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 24, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.99057+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 25, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990571+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 26, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990572+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 27, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990574+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 28, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990575+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 29, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990576+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 30, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990578+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 31, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990579+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 32, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.99058+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 33, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990582+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 34, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990583+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 35, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990584+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 36, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990586+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 37, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990587+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 38, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990588+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 39, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.99059+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 40, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990595+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 41, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990596+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 42, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990598+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 43, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990599+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 44, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.9906+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 45, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990602+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 46, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990603+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 47, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990604+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 48, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990605+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 49, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990607+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 50, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990608+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 51, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990609+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 52, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.99061+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 53, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990624+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 54, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990626+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 55, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990627+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 56, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990628+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 57, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.99063+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 58, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990631+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 59, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990632+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 60, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990633+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 61, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990635+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 62, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990636+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 63, 'vm:30295:a9304b04', 1, '2027-01-04 16:59:12.990637+00');
INSERT INTO sagascope.letter_tally VALUES ('shop', 'baa4f357dc7897736af267a6066a88c2.72c65f2f', 'invoice', 'dead_letter_state', 'after.1000', 'state', 'resolved', '2027-01-04 16:00:00+00', 1, 0, '');
INSERT INTO sagascope.letter_tally VALUES ('shop', '97aa109e5bb4baacde455adfec6053e0.310fc1ce', 'invoice', 'unknown_outcome', 'bank.charge', 'effect', 'resolved', '2027-01-04 16:00:00+00', 1, 0, '');
INSERT INTO sagascope.letter_tally VALUES ('shop', 'bee8951230c407f8a1e4df6b68a32859.403c64c6', 'order', 'dead_letter_state', 'error.platform.compensate_charge', 'state', 'resolved', '2027-01-04 16:00:00+00', 1, 0, '');
INSERT INTO sagascope.letter_tally VALUES ('shop', '209107cc3f7012e1a7c36ac3bf21c7ce.21ca1d1e', 'order', 'paused', 'invoke.ship', 'effect', 'open', '2027-01-04 16:00:00+00', 2, 0, '');
INSERT INTO sagascope.letter_tally VALUES ('shop', '5839768ecb75f750845f782996d833d2.s40ebbd26', 'parcel', 'dead_letter_state', 'after.1000', 'state', 'open', '2027-01-04 16:00:00+00', 1, 0, '');
INSERT INTO sagascope.letter_tally VALUES ('shop', '4a79ccae427c730f1b0a7bb676c116de.0160a3fb', 'payout', 'corrupt', 'xsm.payout.sagascope.start', 'envelope', 'open', '2027-01-04 16:00:00+00', 2, 2, 'shop.commands');
INSERT INTO sagascope.letter_tally_change OVERRIDING SYSTEM VALUE VALUES (17, 'shop', '33382723a71d0b231bd3675b5d622b57.21ca1d1e', 'order', 'paused', 'invoke.ship', 'effect', 'open', '2027-01-04 16:00:00+00', 1, 0, '');
INSERT INTO sagascope.letter_tally_change OVERRIDING SYSTEM VALUE VALUES (18, 'shop', '33382723a71d0b231bd3675b5d622b57.21ca1d1e', 'order', 'paused', 'invoke.ship', 'effect', 'open', '2027-01-04 16:00:00+00', -1, 0, '');
INSERT INTO sagascope.letter_tally_change OVERRIDING SYSTEM VALUE VALUES (19, 'shop', '33382723a71d0b231bd3675b5d622b57.21ca1d1e', 'order', 'paused', 'invoke.ship', 'effect', 'resolved', '2027-01-04 16:00:00+00', 1, 0, '');
INSERT INTO sagascope.letter_tally_change OVERRIDING SYSTEM VALUE VALUES (20, 'shop', '74e39338291deeacdfe80966fa394956.21ca1d1e', 'order', 'unknown_outcome', 'invoke.ship', 'effect', 'open', '2027-01-04 16:00:00+00', 1, 0, '');
INSERT INTO sagascope.machine VALUES ('order', 'shop', 1, '2027-01-04 16:58:22.008071+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.order.sagascope.start"}}]', 'null');
INSERT INTO sagascope.machine VALUES ('invoice', 'shop', 2, '2027-01-04 16:58:22.037727+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.invoice.sagascope.start"}}]', 'null');
INSERT INTO sagascope.machine VALUES ('payout', 'shop', 3, '2027-01-04 16:58:22.068474+00', 'events', '[{"takes":"input","schema":{"$schema":"http://json-schema.org/draft-07/schema#","type":"object","properties":{"iban":{"type":"string"},"cents":{"type":"integer","minimum":-9007199254740991,"maximum":9007199254740991}},"required":["iban","cents"]},"route":{"topic":"shop.commands","type":"xsm.payout.sagascope.start"}}]', 'null');
INSERT INTO sagascope.machine VALUES ('parcel', 'shop', 4, '2027-01-04 16:58:22.084088+00', 'events', '[{"takes":"event","event":"parcel.sent","route":{"topic":"bus","type":"parcel.sent"}},{"takes":"event","event":"parcel.held","route":{"topic":"bus","type":"parcel.held"}},{"takes":"event","event":"parcel.delivered","route":{"topic":"bus","type":"parcel.delivered"}},{"takes":"nothing"}]', 'null');
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (1, 'shop', 'order', '0.0.0', 'sha256:9a57a39dbab2e162d3639386416f835fc10f535fe2e6093918faacebc1696030', '2462eef703b8251cfa0639db6ccecc810c9e527b07dd5c869e09038469be318e', '{"id":"order","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","meta":{"defer":["NEW_CARD"]},"states":{"steps":{"initial":"reserve","states":{"reserve":{"invoke":[{"id":"reserve","src":"reserve","onDone":[{"target":["#order.steps.coupon"],"actions":[{"type":"sagaRecord","params":{"step":"reserve"}}],"meta":{"publish":{"type":"order.reserve.completed"}}}],"onError":[{"target":["#order.failed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"error"}}],"meta":{"publish":{"type":"order.reserve.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}},"coupon":{"invoke":[{"id":"coupon","src":"coupon","onDone":[{"target":["#order.steps.charge"],"actions":[{"type":"sagaRecord","params":{"step":"coupon"}}],"meta":{"publish":{"type":"order.coupon.completed"}}}],"onError":[{"target":["#order.steps.charge"],"guard":{"type":"sagaIsRefused"},"actions":[{"type":"sagaContinue","params":{"step":"coupon"}}],"meta":{"publish":{"type":"order.coupon.failed"}}},{"target":["#order.compensating.reserve"],"actions":[{"type":"sagaFail","params":{"step":"coupon","reason":"error"}}],"meta":{"publish":{"type":"order.coupon.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"continueOn":"refusal","isRetried":true}}},"charge_notify":{"invoke":[{"id":"charge_notify","src":"charge_notify","onDone":[{"target":["#order.steps.charge_wait"],"actions":[{"type":"sagaRecord","params":{"step":"charge_notify"}}],"meta":{"publish":{"type":"order.charge_notify.completed"}}}],"onError":[{"target":["#order.steps.charge_wait"],"actions":[{"type":"sagaContinue","params":{"step":"charge_notify"}}],"meta":{"publish":{"type":"order.charge_notify.failed"}}}]}],"meta":{"readOnly":true,"sagaStep":{"continueOn":"any-error","betweenRoundsOf":"charge","isRetried":true}}},"charge_wait":{"on":{"NEW_CARD":[{"target":["#order.steps.chargeAgain"],"actions":[{"type":"sagaReceive","params":{"step":"charge_wait"}}],"meta":{"publish":{"type":"order.charge_wait.completed"}}}]},"after":{"946080000000":[{"target":["#order.compensating.coupon"],"actions":[{"type":"sagaFail","params":{"step":"charge_wait","reason":"timeout"}}],"meta":{"publish":{"type":"order.charge_wait.failed"}}}]},"meta":{"sagaStep":{"betweenRoundsOf":"charge"}}},"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#order.steps.ship"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}}],"meta":{"publish":{"type":"order.charge.completed"}}}],"onError":[{"target":["#order.steps.charge_notify"],"guard":{"type":"sagaIsRefusedWithRoundLeft","params":{"step":"charge","rounds":3}},"actions":[{"type":"sagaEndRound","params":{"step":"charge","rounds":3}}],"meta":{"publish":{"type":"order.charge.failed"}}},{"target":["#order.compensating.coupon"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"order.charge.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"rounds":3,"isRetried":true}}},"chargeAgain":{"always":[{"target":["charge"],"actions":[{"type":"sagaStartRound","params":{"step":"charge"}}]}]},"ship":{"invoke":[{"id":"ship","src":"ship","onDone":[{"target":["#order.completed"],"actions":[{"type":"sagaRecord","params":{"step":"ship"}}],"meta":{"publish":{"type":"order.ship.completed"}}}],"onError":[{"target":["#order.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"ship","reason":"error"}}],"meta":{"publish":{"type":"order.ship.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}}}},"compensating":{"initial":"ship","states":{"ship":{"invoke":[{"id":"compensate_ship","src":"compensate_ship","onDone":[{"target":["#order.compensating.charge"],"actions":[{"type":"sagaCompensated","params":{"step":"ship"}}],"meta":{"publish":{"type":"order.ship.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"ship","reason":"compensation"}}]}]}]},"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#order.compensating.coupon"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}}],"meta":{"publish":{"type":"order.charge.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]},"coupon":{"always":[{"target":["#order.compensating.reserve"],"guard":{"type":"sagaHasNoResult","params":{"step":"coupon"}}}],"invoke":[{"id":"compensate_coupon","src":"compensate_coupon","onDone":[{"target":["#order.compensating.reserve"],"actions":[{"type":"sagaCompensated","params":{"step":"coupon"}}],"meta":{"publish":{"type":"order.coupon.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"coupon","reason":"compensation"}}]}]}]},"reserve":{"invoke":[{"id":"compensate_reserve","src":"compensate_reserve","onDone":[{"target":["#order.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"reserve"}}],"meta":{"publish":{"type":"order.reserve.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":["ship"]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":["ship"]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":["ship"]}}}}', '{}', '2027-01-04 16:58:21.932946+00', NULL, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (2, 'shop', 'invoice', '0.0.0', 'sha256:b2d983d1039936ad115cd3e5f83be717b7fee7215c80b5ce8a43cd3c3f0c4dd3', '6030a44735aa5fbe32cc58a1a4d852a7724a75860f102bbc94e7fd0576f9fc9d', '{"id":"invoice","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","meta":{"defer":["PACKED"]},"states":{"steps":{"initial":"charge","states":{"charge":{"initial":"sending","meta":{"sagaRequest":{"service":"bank","command":"bank.charge","success":"bank.charged","failure":"bank.declined"}},"states":{"sending":{"always":[{"target":["waiting"],"actions":[{"type":"command_charge"}],"meta":{"publish":{"type":"bank.charge","dataFrom":"command_charge"}}}]},"waiting":{"on":{"bank.charged":[{"target":["#invoice.steps.packing"],"actions":[{"type":"sagaReceive","params":{"step":"charge"}}],"meta":{"publish":{"type":"invoice.charge.completed"}}}],"bank.declined":[{"target":["#invoice.compensating.charge"],"actions":[{"type":"sagaFailRequest","params":{"step":"charge","reason":"rejected","service":"bank","command":"bank.charge"}}],"meta":{"publish":{"type":"invoice.charge.failed"}}}]},"after":{"5000":[{"target":["#invoice.compensating.charge"],"actions":[{"type":"sagaFailRequest","params":{"step":"charge","reason":"timeout","service":"bank","command":"bank.charge"}}],"meta":{"publish":{"type":"invoice.charge.failed"}}}]}}}},"packing":{"on":{"PACKED":[{"target":["#invoice.steps.ship"],"actions":[{"type":"sagaReceive","params":{"step":"packing"}}],"meta":{"publish":{"type":"invoice.packing.completed"}}}]}},"ship":{"invoke":[{"id":"ship","src":"ship","onDone":[{"target":["#invoice.completed"],"actions":[{"type":"sagaRecord","params":{"step":"ship"}}],"meta":{"publish":{"type":"invoice.ship.completed"}}}],"onError":[{"target":["#invoice.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"ship","reason":"error"}}],"meta":{"publish":{"type":"invoice.ship.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}}}},"compensating":{"initial":"charge","states":{"charge":{"initial":"sending","meta":{"sagaRequest":{"service":"bank","command":"bank.refund","success":"bank.refunded"},"compensateOnFailure":true},"states":{"sending":{"always":[{"target":["waiting"],"actions":[{"type":"compensation_charge"}],"meta":{"publish":{"type":"bank.refund","dataFrom":"compensation_charge"}}}]},"waiting":{"on":{"bank.refunded":[{"target":["#invoice.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}}],"meta":{"publish":{"type":"invoice.charge.compensated"}}}]},"after":{"1000":[{"target":["#invoice.compensationFailed"],"actions":[{"type":"sagaFailRequest","params":{"step":"charge","reason":"compensation","service":"bank","command":"bank.refund"}}]}]}}}}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":[]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":[]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":[]}}}}', '{}', '2027-01-04 16:58:22.033639+00', NULL, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (3, 'shop', 'payout', '0.0.0', 'sha256:0000305755b6ba36b600a2bbb597edb64ccfe9f545a79b51482d31d35c3fdfd0', 'b4883ce2181b88f881de22ed386a79a1ac4c7c2bd008b47bf2fc064b0b59b82b', '{"id":"payout","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","meta":{"schemas":{"sagascope.start":{"$schema":"http://json-schema.org/draft-07/schema#","type":"object","properties":{"iban":{"type":"string"},"cents":{"type":"integer","minimum":-9007199254740991,"maximum":9007199254740991}},"required":["iban","cents"]}}},"states":{"steps":{"initial":"pay","states":{"pay":{"invoke":[{"id":"pay","src":"pay","onDone":[{"target":["#payout.completed"],"actions":[{"type":"sagaRecord","params":{"step":"pay"}}],"meta":{"publish":{"type":"payout.pay.completed"}}}],"onError":[{"target":["#payout.failed"],"actions":[{"type":"sagaFail","params":{"step":"pay","reason":"error"}}],"meta":{"publish":{"type":"payout.pay.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":[]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":[]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":[]}}}}', '{}', '2027-01-04 16:58:22.057771+00', 660000, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (4, 'shop', 'parcel', '0.0.0', 'sha256:d975c649c5c151452b246408fd76feb3aed1363fb5d85a41ad41527f319677ba', 'e953869c7f72396f1a04d2d0806e24d01638ca842b96aee24e830a80f50e3c7d', '{"id":"parcel","context":{},"initial":"new","states":{"new":{"on":{"parcel.sent":[{"target":["travelling"]}],"parcel.held":[{"target":["customs"]}],"parcel.delivered":[{"target":["delivered"]}]}},"travelling":{"initial":"onTime","on":{"parcel.delivered":[{"target":["delivered"]}]},"states":{"onTime":{"after":{"1000":[{"target":["late"]}]}},"late":{"tags":["sagascope.overdue"]}}},"customs":{"initial":"onTime","on":{"parcel.delivered":[{"target":["delivered"]}]},"states":{"onTime":{"after":{"1000":[{"target":["late"]}]}},"late":{"tags":["dead-letter"]}}},"delivered":{"type":"final"}}}', '{}', '2027-01-04 16:58:22.080262+00', NULL, NULL, NULL);
INSERT INTO sagascope.observer VALUES ('shop', 'carrier', 'bus', NULL, '{parcel.sent,parcel.held,parcel.delivered}', '2027-01-04 16:58:22.093342+00');
INSERT INTO sagascope.observer VALUES ('shop', 'checkout', 'bus', NULL, '{cart.opened,prices.changed}', '2027-01-04 16:58:22.093452+00');
INSERT INTO sagascope.observer VALUES ('shop', 'payments', 'bus', NULL, '{cart.paid}', '2027-01-04 16:58:22.093457+00');
INSERT INTO sagascope.operator_command VALUES ('01a2e1a3-6402-75b1-909d-d771fee2e861', 'shop', 'skip', '{"machineId":"invoice","subject":"reopened"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 16:58:31.304364+00', 'vm:30295:a9304b04', NULL, '2027-01-04 16:58:31.405446+00', '{"kind":"skip","machineId":"invoice","dryRun":false,"at":"2027-01-04T16:58:31.387Z","outcome":"processed","refusals":[],"warnings":["bank has not replied to ''bank.charge'', which may still be delivered and would then override this answer: first check that it is in no queue","bank has not replied to ''bank.refund'', which may still be delivered and would then override this answer: first check that it is in no queue"],"checks":[{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"},{"code":"service_call","name":"Service call","ok":true,"detail":"''undo charge'' has failed"},{"code":"answer","name":"Answer","ok":true,"detail":"this records that step ''charge'' had no effect, so a restart runs it with a new key"},{"code":"original_call","name":"Original call","ok":true,"detail":"the answer is for ''invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2''"},{"code":"open_request","name":"Open request","ok":false,"detail":"bank has not replied to ''bank.charge'', which may still be delivered and would then override this answer: first check that it is in no queue"},{"code":"open_request","name":"Open request","ok":false,"detail":"bank has not replied to ''bank.refund'', which may still be delivered and would then override this answer: first check that it is in no queue"}],"subject":"reopened","transitions":[{"id":"compensating.charge.waiting|bank.refunded|0","event":"bank.refunded","from":"compensating.charge.waiting","to":["failed"],"actions":["sagaCompensated"]}],"effects":[],"publications":[{"type":"xsm.invoice.transition.failed","data":{"results":{},"compensated":["charge"],"error":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"input":{}}}],"timers":[],"contextChanges":[{"path":"compensated[0]","kind":"added","after":"charge"},{"path":"error.reason","kind":"changed","before":"compensation","after":"timeout"},{"path":"error.message","kind":"changed","before":"bank did not reply to ''bank.refund'' in time","after":"bank did not reply to ''bank.charge'' in time"}],"branches":[],"moved":[],"ended":{"calls":[{"src":"bank.refund","ref":"compensate_charge"}],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":["01a2e1a3-5aa4-755f-af01-eb098ae97d1f"],"machineVersion":"0.0.0","before":{"revision":3,"states":["compensationFailed"]},"after":{"states":["failed"],"status":"done"}}', '{"call":"compensate_charge","answer":"no-effect"}', 23, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e1a3-6e53-7eee-9ae4-fed30e27dc30', 'shop', 'resolve', '{"letterId":"01a2e1a3-6521-7102-bfaa-4e02fb000e92"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 16:58:33.941459+00', 'vm:30295:a9304b04', NULL, '2027-01-04 16:58:34.027687+00', '{"letterId":"01a2e1a3-6521-7102-bfaa-4e02fb000e92","dryRun":false,"at":"2027-01-04T16:58:34.019Z","outcome":"processed","refusals":[],"warnings":["this closes a late report: step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since"],"checks":[{"code":"evidence","name":"Evidence","ok":false,"detail":"this closes a late report: step ''charge'' succeeded after the saga had stopped waiting for it, and has not been compensated since"},{"code":"answer","name":"Answer","ok":true,"detail":"this records that step ''charge'' took effect and stays, so a restart repeats its key"},{"code":"original_call","name":"Original call","ok":true,"detail":"the answer is for ''invoice:charge:c84860c8-ffd6-8241-8a7d-a06f022810b2''"}],"subject":"reopened","transitions":[],"effects":[],"publications":[],"timers":[],"contextChanges":[],"branches":[]}', '{"answer":"kept"}', 23, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e1a3-7976-78f7-8701-8bf265f37010', 'shop', 'restart', '{"machineId":"invoice","subject":"reopened"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 16:58:36.792093+00', 'vm:30295:a9304b04', NULL, '2027-01-04 16:58:36.875658+00', '{"kind":"restart","machineId":"invoice","dryRun":false,"at":"2027-01-04T16:58:36.862Z","outcome":"processed","refusals":[],"warnings":["step ''charge'' took effect, and an operator kept it: it keeps its key, which its provider applies once while it remembers it","the events and onFailure actions of the failed run are not undone: consumers also receive those of the new run"],"checks":[{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"},{"code":"compensation","name":"Compensation","ok":true,"detail":"the failed run compensated no step"},{"code":"not_compensated","name":"Not compensated","ok":false,"detail":"step ''charge'' took effect, and an operator kept it: it keeps its key, which its provider applies once while it remembers it"},{"code":"published_events","name":"Published events","ok":false,"detail":"the events and onFailure actions of the failed run are not undone: consumers also receive those of the new run"}],"subject":"reopened","transitions":[{"id":"steps.charge.sending||0","event":"","from":"steps.charge.sending","to":["steps.charge.waiting"],"actions":["command_charge"]}],"effects":[],"publications":[{"type":"bank.charge","data":{}}],"timers":[{"label":"after.5000","delayMs":5000}],"contextChanges":[{"path":"compensated[0]","kind":"removed","before":"charge"},{"path":"error","kind":"changed","before":{"step":"charge","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''bank.charge'' in time"},"after":null},{"path":"compensation_charge","kind":"removed","before":{}}],"branches":[],"moved":[],"ended":{"calls":[],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":[],"machineVersion":"0.0.0","before":{"revision":4,"states":["failed"]},"after":{"states":["steps.charge.waiting"],"status":"active"},"failedStep":"charge"}', '{}', 23, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e1a3-87ed-77d6-bbed-bdcdc825cac0', 'shop', 'replay', '{"letterId":"01a2e1a3-7b93-70d1-85e1-8e9ca45b15da"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 16:58:40.498595+00', 'vm:30295:a9304b04', NULL, '2027-01-04 16:58:40.753166+00', '{"letterId":"01a2e1a3-7b93-70d1-85e1-8e9ca45b15da","dryRun":false,"at":"2027-01-04T16:58:40.741Z","outcome":"dead_lettered","refusals":[],"warnings":[],"checks":[{"code":"original","name":"Original","ok":true,"detail":"the original can be decrypted"},{"code":"route","name":"Route","ok":true,"detail":"goes to machine ''payout''"},{"code":"structure","name":"Structure","ok":true,"detail":"same chart structure"},{"code":"version","name":"Version","ok":true,"detail":"same version 0.0.0"},{"code":"inbox","name":"Inbox","ok":true,"detail":"not processed before"},{"code":"instance","name":"Instance","ok":true,"detail":"''edited'' would be started"}],"subject":"edited","transitions":[],"effects":[],"publications":[],"timers":[],"contextChanges":[],"branches":[],"machineId":"payout","edit":{"envelopeId":"01a2e1a3-87ed-77d6-bbed-bdcdc825cac0","changes":[{"op":"replace","path":"/data/iban","before":"***","after":"***"},{"op":"replace","path":"/data/cents","before":5000,"after":50}]},"machineVersion":"0.0.0","error":{"name":"DataMismatchError","message":"data of ''payout'' does not fit its schema: input is invalid: is not payable"}}', '{}', 48, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e1a3-9552-7548-8671-6066406125ae', 'shop', 'replay', '{"letterId":"01a2e1a3-8a2b-7863-990d-456f6f43d126"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 16:58:43.935067+00', 'vm:30295:a9304b04', NULL, '2027-01-04 16:58:44.049387+00', '{"letterId":"01a2e1a3-8a2b-7863-990d-456f6f43d126","dryRun":false,"at":"2027-01-04T16:58:44.036Z","outcome":"dead_lettered","refusals":[],"warnings":[],"checks":[{"code":"original","name":"Original","ok":true,"detail":"the original can be decrypted"},{"code":"route","name":"Route","ok":true,"detail":"goes to machine ''payout''"},{"code":"structure","name":"Structure","ok":true,"detail":"same chart structure"},{"code":"version","name":"Version","ok":true,"detail":"same version 0.0.0"},{"code":"inbox","name":"Inbox","ok":true,"detail":"not processed before"},{"code":"instance","name":"Instance","ok":true,"detail":"''reverted'' would be started"}],"subject":"reverted","transitions":[],"effects":[],"publications":[],"timers":[],"contextChanges":[],"branches":[],"machineId":"payout","edit":{"envelopeId":"01a2e1a3-9552-7548-8671-6066406125ae","changes":[{"op":"replace","path":"/data/iban","before":"***","after":"***"},{"op":"replace","path":"/data/cents","before":5000,"after":50}]},"machineVersion":"0.0.0","error":{"name":"DataMismatchError","message":"data of ''payout'' does not fit its schema: input is invalid: is not payable"}}', '{}', 43, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e1a3-ab7c-778a-9e1a-19a3f93222e8', 'shop', 'skip', '{"machineId":"order","subject":"restarted"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 16:58:49.615991+00', 'vm:30295:a9304b04', NULL, '2027-01-04 16:58:49.732932+00', '{"kind":"skip","machineId":"order","dryRun":false,"at":"2027-01-04T16:58:49.704Z","outcome":"processed","refusals":[],"warnings":["whatever ''undo charge'' has failed to undo stays in effect"],"checks":[{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"},{"code":"service_call","name":"Service call","ok":false,"detail":"whatever ''undo charge'' has failed to undo stays in effect"},{"code":"answer","name":"Answer","ok":true,"detail":"this records that step ''charge'' took effect and stays, so a restart repeats its key"},{"code":"original_call","name":"Original call","ok":true,"detail":"the answer is for ''order/restarted/charge/1''"}],"subject":"restarted","transitions":[{"id":"compensating.charge|done.invoke.compensate_charge|0","event":"done.invoke.compensate_charge","from":"compensating.charge","to":["compensating.coupon"],"actions":["sagaCompensated"]},{"id":"compensating.coupon||0","event":"","from":"compensating.coupon","to":["compensating.reserve"],"guard":"sagaHasNoResult","actions":[]}],"effects":[{"kind":"invoke","src":"compensate_reserve","ref":"compensate_reserve"}],"publications":[],"timers":[],"contextChanges":[{"path":"compensated[0]","kind":"added","after":"charge"},{"path":"error.step","kind":"changed","before":"charge","after":"ship"},{"path":"error.reason","kind":"changed","before":"compensation","after":"error"}],"branches":[],"moved":[],"ended":{"calls":[{"src":"compensate_charge","ref":"compensate_charge"}],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":["01a2e1a3-7b01-71b0-b397-535186991770"],"machineVersion":"0.0.0","before":{"revision":6,"states":["compensationFailed"]},"after":{"states":["compensating.reserve"],"status":"active"}}', '{"call":"compensate_charge","answer":"kept"}', 28, NULL);
INSERT INTO sagascope.operator_command VALUES ('01a2e1a3-b860-7148-935e-4a8665f8d843', 'shop', 'restart', '{"machineId":"order","subject":"restarted"}', false, false, 'before the upgrade', 'cli:root', 'done', '2027-01-04 16:58:52.89785+00', 'vm:30295:a9304b04', NULL, '2027-01-04 16:58:52.970623+00', '{"kind":"restart","machineId":"order","dryRun":false,"at":"2027-01-04T16:58:52.946Z","outcome":"processed","refusals":[],"warnings":["step ''charge'' took effect, and an operator kept it: it keeps its key, which its provider applies once while it remembers it","step ''coupon'' stays refused and is not sent again, because the later step ''charge'' keeps its key","the events and onFailure actions of the failed run are not undone: consumers also receive those of the new run"],"checks":[{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"},{"code":"compensation","name":"Compensation","ok":true,"detail":"the failed run compensated ''reserve''"},{"code":"not_compensated","name":"Not compensated","ok":false,"detail":"step ''charge'' took effect, and an operator kept it: it keeps its key, which its provider applies once while it remembers it"},{"code":"saga","name":"Saga","ok":false,"detail":"step ''coupon'' stays refused and is not sent again, because the later step ''charge'' keeps its key"},{"code":"published_events","name":"Published events","ok":false,"detail":"the events and onFailure actions of the failed run are not undone: consumers also receive those of the new run"},{"code":"key_age","name":"Key age","ok":true,"detail":"''charge'' repeats an idempotency key that was first sent 15 seconds ago, at 2027-01-04T16:58:37Z"}],"subject":"restarted","transitions":[],"effects":[{"kind":"invoke","src":"reserve","ref":"reserve","idempotencyKey":"order/restarted/reserve/9"}],"publications":[],"timers":[],"contextChanges":[{"path":"results.reserve","kind":"removed","before":"before"},{"path":"results.charge","kind":"removed","before":"before"},{"path":"compensated[0]","kind":"removed","before":"charge"},{"path":"compensated[1]","kind":"removed","before":"reserve"},{"path":"error","kind":"changed","before":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"after":null},{"path":"failures","kind":"removed","before":{"coupon":{"step":"coupon","reason":"error","type":"NonRetryableError","message":"declined"}}},{"path":"continued","kind":"removed","before":["coupon"]}],"branches":[],"moved":[],"ended":{"calls":[],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":[],"machineVersion":"0.0.0","before":{"revision":8,"states":["failed"]},"after":{"states":["steps.reserve"],"status":"active"},"failedStep":"ship"}', '{}', 28, NULL);
INSERT INTO sagascope.pipe_sample VALUES ('2027-01-04 16:58:00+00', 'all', '', '', 0, 0, 'minute');
INSERT INTO sagascope.pipe_sample VALUES ('2027-01-04 16:00:00+00', 'all', '', '', 0, 0, 'hour');
INSERT INTO sagascope.pipe_sample VALUES ('2027-01-04 16:59:00+00', 'all', '', '', 0, 0, 'minute');
INSERT INTO sagascope.project_revision VALUES ('shop', '986b39b22dda775815a74de35c7f39d9bf729ecd1e040a0acb7d1eb59bbcbc44', 1, true);
INSERT INTO sagascope.redaction_rule VALUES ('shop', '', '{}', '2027-01-04 16:58:22.095082+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'order', '{}', '2027-01-04 16:58:22.095197+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'invoice', '{}', '2027-01-04 16:58:22.095205+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'payout', '{}', '2027-01-04 16:58:22.095209+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'parcel', '{}', '2027-01-04 16:58:22.095213+00');
INSERT INTO sagascope.revision_lease VALUES ('01a2e1a3-3ec4-7727-83f7-995cb9fdde58', 'shop', 1, '2027-01-04 16:59:02.492404+00');
INSERT INTO sagascope.setting VALUES ('retention.shop', '{"policy":{},"letters":{}}', '2027-01-04 16:58:22.315142+00');
INSERT INTO sagascope.subscription VALUES ('bus', 'parcel.sent', 'parcel', 'queue', 'shop', NULL, '2027-01-04 16:58:22.086334+00', NULL);
INSERT INTO sagascope.subscription VALUES ('bus', 'parcel.held', 'parcel', 'queue', 'shop', NULL, '2027-01-04 16:58:22.086444+00', NULL);
INSERT INTO sagascope.subscription VALUES ('bus', 'parcel.delivered', 'parcel', 'queue', 'shop', NULL, '2027-01-04 16:58:22.086452+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.order.sagascope.start', 'order', 'queue', 'shop', 'sagascope.start', '2027-01-04 16:58:22.086457+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.order.NEW_CARD', 'order', 'queue', 'shop', 'NEW_CARD', '2027-01-04 16:58:22.086462+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.invoice.sagascope.start', 'invoice', 'queue', 'shop', 'sagascope.start', '2027-01-04 16:58:22.086466+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.invoice.PACKED', 'invoice', 'queue', 'shop', 'PACKED', '2027-01-04 16:58:22.08647+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'bank.charged', 'invoice', 'queue', 'shop', 'bank.charged', '2027-01-04 16:58:22.086474+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'bank.declined', 'invoice', 'queue', 'shop', 'bank.declined', '2027-01-04 16:58:22.086477+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'bank.refunded', 'invoice', 'queue', 'shop', 'bank.refunded', '2027-01-04 16:58:22.086481+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.payout.sagascope.start', 'payout', 'queue', 'shop', 'sagascope.start', '2027-01-04 16:58:22.086485+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.parcel.sagascope.start', 'parcel', 'queue', 'shop', 'sagascope.start', '2027-01-04 16:58:22.086493+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', '*', 'shop', 'queue', 'shop', NULL, '2027-01-04 16:58:22.086497+00', NULL);
INSERT INTO sagascope.timer VALUES ('order', 'third', 'xstate.after.946080000000.order.steps.charge_wait', 'shop', 22, 8, 'xstate.after.946080000000.order.steps.charge_wait', 'after.946080000000', 'steps.charge_wait', '01a2e1a3-9ce9-7866-a96e-65ffdf6b16bf', 0, '2027-01-04 16:58:45.899552+00', '2056-12-27 16:58:45.899551+00', 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.topic VALUES ('bus', 'shop', '2027-01-04 16:58:22.085168+00', NULL);
INSERT INTO sagascope.topic VALUES ('shop.commands', 'shop', '2027-01-04 16:58:22.085317+00', NULL);
INSERT INTO sagascope.topic VALUES ('events', 'shop', '2027-01-04 16:58:22.085325+00', NULL);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-04 16:00:00+00', 'shop', 'invoice', 1, 0, 1, 1, 0, 0, 6, 7, 3, 0, 2, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-04 16:58:00+00', 'shop', 'invoice', 1, 0, 1, 1, 0, 0, 6, 7, 3, 0, 2, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'invoice', 1, 0, 1, 1, 0, 0, 6, 7, 3, 0, 2, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-04 16:00:00+00', 'shop', 'parcel', 3, 1, 0, 0, 0, 0, 5, 0, 4, 0, 1, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-04 16:00:00+00', 'shop', 'payout', 0, 0, 0, 0, 0, 0, 0, 2, 2, 0, 4, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-04 16:58:00+00', 'shop', 'parcel', 3, 1, 0, 0, 0, 0, 5, 0, 4, 0, 1, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-04 16:58:00+00', 'shop', 'payout', 0, 0, 0, 0, 0, 0, 0, 2, 2, 0, 4, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'parcel', 3, 1, 0, 0, 0, 0, 5, 0, 4, 0, 1, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'payout', 0, 0, 0, 0, 0, 0, 0, 2, 2, 0, 4, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-04 16:00:00+00', 'shop', 'order', 7, 0, 1, 1, 0, 0, 41, 32, 10, 0, 5, 35, 1, 11);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-04 16:58:00+00', 'shop', 'order', 7, 0, 1, 1, 0, 0, 41, 32, 10, 0, 5, 35, 1, 11);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'order', 7, 0, 1, 1, 0, 0, 41, 32, 10, 0, 5, 35, 1, 11);
INSERT INTO sagascope.work_entry VALUES ('2027-01-04 16:59:03.338737+00', 'shop', 'order', 1, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 1, 0, 0);
INSERT INTO sagascope.work_entry VALUES ('2027-01-04 16:59:03.347278+00', 'shop', 'order', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0);
INSERT INTO sagascope.work_entry VALUES ('2027-01-04 16:59:04.68151+00', 'shop', 'order', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0);
INSERT INTO sagascope.worker VALUES ('vm:30295:a9304b04', 'shop', 'vm', 30295, '0.9.0', '[{"machineId":"order","version":"0.0.0"},{"machineId":"invoice","version":"0.0.0"},{"machineId":"payout","version":"0.0.0"},{"machineId":"parcel","version":"0.0.0"}]', 30347, '2027-01-04 16:58:22.547856+00', '2027-01-04 16:58:22.509596+00', '2027-01-04 16:59:02.989646+00', NULL, NULL, '2027-01-04 16:59:00.475525+00', '{}', NULL, NULL, '[{"keyId":"k1","fingerprint":"2c3767eca986"}]', NULL, '0.9.0', NULL);
SELECT pg_catalog.setval('sagascope.alert_notice_id_seq', 3, true);
SELECT pg_catalog.setval('sagascope.asyncapi_document_id_seq', 5, true);
SELECT pg_catalog.setval('sagascope.call_permit_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.delivery_id_seq', 21, true);
SELECT pg_catalog.setval('sagascope.effect_id_seq', 36, true);
SELECT pg_catalog.setval('sagascope.event_seq', 65, true);
SELECT pg_catalog.setval('sagascope.feed_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.feed_stream_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.instance_field_change_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_selection_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_tally_change_no_seq', 20, true);
SELECT pg_catalog.setval('sagascope.machine_version_id_seq', 4, true);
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
