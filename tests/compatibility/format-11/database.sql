-- A database in format 11, written by the package of 0.11.0, running project.ts. Do not edit or regenerate it.
-- The worker was killed during the charge of the ticket 'again', whose subject had been used and purged before, and during the call of
-- the child of the order 'packing'. The order 'waiting' is charged and packed, and was started a second time with another input. The
-- ticket 'done' holds its result by reference. The gift 'kept' was charged without a compensation and then refused. The room 'left'
-- has abandoned its call, 'early' got its payment before its booking, and 'lone' only a payment. The schedule was dated back, so that
-- it missed a run. Of the two observed orders, 'cart-1' is open.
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
CREATE FUNCTION sagascope.count_deleted_instances() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
  INSERT INTO sagascope.deleted_instance AS d (digest, count, expires_on)
  SELECT sagascope.instance_digest(machine_id, subject), 1, current_date + 367 FROM deleted
  ON CONFLICT (digest) DO UPDATE SET count = d.count + 1, expires_on = excluded.expires_on;
  RETURN NULL;
END
$$;
CREATE FUNCTION sagascope.delete_order_fields() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM sagascope.searchable_field WHERE machine_id = '') THEN RETURN NULL; END IF;
  DELETE FROM sagascope.order_field WHERE order_id = ANY (ARRAY(SELECT hashtextextended(subject, 0) FROM gone));
  INSERT INTO sagascope.instance_field_change (machine_id, subject)
  SELECT '@' || f.project, o.id::text
  FROM (SELECT DISTINCT project FROM sagascope.searchable_field WHERE machine_id = '' AND NOT retired) f, sagascope.observed_order o
  WHERE o.id = ANY (ARRAY(SELECT hashtextextended(subject, 0) FROM gone));
  RETURN NULL;
END
$$;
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
CREATE FUNCTION sagascope.instance_digest(machine_id text, subject text) RETURNS bytea
    LANGUAGE sql STABLE
    AS $$ SELECT substr(sagascope.erased_digest('deleted', machine_id, subject), 1, 16) $$;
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
CREATE FUNCTION sagascope.note_late_evidence() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  INSERT INTO sagascope.left_effect_change (machine_id, subject)
  SELECT machine_id, subject FROM sagascope.instance
  WHERE machine_id = NEW.machine_id AND subject = NEW.subject AND status <> 'active' FOR KEY SHARE SKIP LOCKED;
  RETURN NULL;
END
$$;
CREATE FUNCTION sagascope.note_order_changes() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  INSERT INTO sagascope.instance_field_change (machine_id, subject)
  SELECT '@' || f.project, c.id::text
  FROM (SELECT DISTINCT project FROM sagascope.searchable_field WHERE machine_id = '' AND NOT retired) f, changed c;
  RETURN NULL;
END
$$;
CREATE FUNCTION sagascope.note_rollback() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  INSERT INTO sagascope.left_effect_change (machine_id, subject) VALUES (NEW.machine_id, NEW.subject);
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
BEGIN
  RAISE EXCEPTION 'the database requires a newer Sagascope, but this worker runs 0.5 or older: upgrade it'
    USING ERRCODE = 'object_not_in_prerequisite_state';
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
CREATE FUNCTION sagascope.reset_observed_index() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  UPDATE sagascope.observed_index SET settings = '', caught_up_at = NULL;
  RETURN NULL;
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
      PERFORM sagascope.expect_rows('instance', 1, 0);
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
CREATE TABLE sagascope.abandoned_call (
    effect_id bigint NOT NULL,
    project text NOT NULL,
    ending text NOT NULL,
    since timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    due_at timestamp with time zone NOT NULL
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
    stall_owner text,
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
CREATE TABLE sagascope.broker_survey (
    project text NOT NULL,
    broker text NOT NULL,
    claimed_at timestamp with time zone NOT NULL,
    record json
);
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
CREATE TABLE sagascope.deleted_instance (
    digest bytea NOT NULL,
    count integer NOT NULL,
    expires_on date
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
CREATE TABLE sagascope.event_p20270114 (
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
CREATE TABLE sagascope.event_p20270115 (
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
CREATE TABLE sagascope.history_p20270114 (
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
CREATE TABLE sagascope.history_p20270115 (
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
    expires_at timestamp with time zone,
    review_at timestamp with time zone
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
CREATE TABLE sagascope.left_effect (
    machine_id text NOT NULL,
    subject text NOT NULL,
    step_machine_id text NOT NULL,
    step text NOT NULL,
    is_kept boolean NOT NULL,
    ended_at timestamp with time zone NOT NULL
);
CREATE TABLE sagascope.left_effect_change (
    no bigint NOT NULL,
    machine_id text NOT NULL,
    subject text NOT NULL
);
ALTER TABLE sagascope.left_effect_change ALTER COLUMN no ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sagascope.left_effect_change_no_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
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
    keys json,
    may_remain text[]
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
CREATE TABLE sagascope.observed_index (
    is_only boolean DEFAULT true NOT NULL,
    settings text DEFAULT ''::text NOT NULL,
    unread json DEFAULT '[]'::json NOT NULL,
    caught_up_at timestamp with time zone,
    swept_to bigint,
    sweep_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    CONSTRAINT observed_index_is_only_check CHECK (is_only)
);
CREATE TABLE sagascope.observed_order (
    id bigint NOT NULL,
    step_id bigint NOT NULL,
    arrived_at timestamp with time zone NOT NULL,
    is_open boolean NOT NULL,
    times double precision[] NOT NULL,
    live_seqs double precision[] NOT NULL,
    last_seq bigint NOT NULL,
    last_at timestamp with time zone NOT NULL
);
CREATE TABLE sagascope.observed_step (
    id bigint NOT NULL,
    kind text NOT NULL,
    types json NOT NULL,
    summary json,
    sampled integer DEFAULT 0 NOT NULL,
    summarized_at timestamp with time zone,
    renew_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL
);
CREATE TABLE sagascope.observed_visit (
    order_id bigint NOT NULL,
    step_id bigint NOT NULL,
    arrived_at timestamp with time zone NOT NULL
);
CREATE TABLE sagascope.observer (
    project text NOT NULL,
    name text NOT NULL,
    topic text NOT NULL,
    source text,
    types text[] DEFAULT '{}'::text[] NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    final_types text[] DEFAULT '{}'::text[] NOT NULL,
    compare_by text
);
CREATE VIEW sagascope.oldest_release AS
 SELECT '0.11.0'::text AS release;
CREATE TABLE sagascope.order_field (
    field_id integer NOT NULL,
    key text NOT NULL COLLATE pg_catalog."C",
    order_id bigint NOT NULL,
    value text,
    whole boolean NOT NULL
);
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
CREATE TABLE sagascope.receiver_reading (
    project text NOT NULL,
    topic text NOT NULL,
    address text NOT NULL,
    claimed_at timestamp with time zone NOT NULL,
    record json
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
    skipped json DEFAULT '{}'::json NOT NULL,
    catch_up json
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
    indexed_since timestamp with time zone,
    observer text DEFAULT ''::text NOT NULL,
    topic text DEFAULT ''::text NOT NULL,
    orders_from bigint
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
CREATE TABLE sagascope.stall (
    key text NOT NULL,
    facts json NOT NULL,
    judged_at timestamp with time zone NOT NULL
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
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270108 FOR VALUES FROM ('2027-01-08 00:00:00+00') TO ('2027-01-09 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270109 FOR VALUES FROM ('2027-01-09 00:00:00+00') TO ('2027-01-10 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270110 FOR VALUES FROM ('2027-01-10 00:00:00+00') TO ('2027-01-11 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270111 FOR VALUES FROM ('2027-01-11 00:00:00+00') TO ('2027-01-12 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270112 FOR VALUES FROM ('2027-01-12 00:00:00+00') TO ('2027-01-13 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270113 FOR VALUES FROM ('2027-01-13 00:00:00+00') TO ('2027-01-14 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270114 FOR VALUES FROM ('2027-01-14 00:00:00+00') TO ('2027-01-15 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270115 FOR VALUES FROM ('2027-01-15 00:00:00+00') TO ('2027-01-16 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_default DEFAULT;
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270108 FOR VALUES FROM ('2027-01-08 00:00:00+00') TO ('2027-01-09 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270109 FOR VALUES FROM ('2027-01-09 00:00:00+00') TO ('2027-01-10 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270110 FOR VALUES FROM ('2027-01-10 00:00:00+00') TO ('2027-01-11 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270111 FOR VALUES FROM ('2027-01-11 00:00:00+00') TO ('2027-01-12 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270112 FOR VALUES FROM ('2027-01-12 00:00:00+00') TO ('2027-01-13 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270113 FOR VALUES FROM ('2027-01-13 00:00:00+00') TO ('2027-01-14 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270114 FOR VALUES FROM ('2027-01-14 00:00:00+00') TO ('2027-01-15 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270115 FOR VALUES FROM ('2027-01-15 00:00:00+00') TO ('2027-01-16 00:00:00+00');
INSERT INTO sagascope._prisma_migrations VALUES ('c8617519-baf4-4d2d-bbe7-3be13ccf4af8', 'e0f0745d7a57457557d490549110e94739b0c76ed552b1f82a62a6c4f6cb0ec0', '2027-01-08 11:07:12.031563+00', '20261129220000_first_tables', NULL, NULL, '2027-01-08 11:07:11.773248+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('da0493d4-b8d9-4de4-a1d3-d1295217813f', '5ecd1c1c7ea54e25dd1d88d479dd91af7f8c8abebfba2ccf77a0ff9973d92705', '2027-01-08 11:07:12.079112+00', '20261130000000_checked_changes', NULL, NULL, '2027-01-08 11:07:12.059972+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cbf068ef-7c54-4745-8797-241537a9adcc', '0cd8d7cfd7f2a1b29a8c83777b3bd9adb621f70fd144445b426b9152afe4bdec', '2027-01-08 11:07:12.104727+00', '20261130010000_operator_actions', NULL, NULL, '2027-01-08 11:07:12.089752+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9e6b9787-0606-4d58-9781-264f21ff8c25', 'bc302d181ef99b2b1b8d72105646b6de977a631574df218670fd2ae30dd8f016', '2027-01-08 11:07:12.147749+00', '20261130020000_feeds', NULL, NULL, '2027-01-08 11:07:12.117921+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('10a12fc6-0de7-4044-b217-2c9b2ea60a3c', '3c3978b54427f1ebb92e1e81a0052b5e18ca8c372bc0cc9fccc013176842397c', '2027-01-08 11:07:12.184572+00', '20261130030000_observers', NULL, NULL, '2027-01-08 11:07:12.161643+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('67717b98-549a-4edf-a203-6fe29d08a6e7', '7388c322cd6c5afca04362f5a1ebca5e19c63b8131e1724de22e2193068216d1', '2027-01-08 11:07:12.21486+00', '20261201000000_lost_sessions', NULL, NULL, '2027-01-08 11:07:12.19778+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b5c84388-59b4-4c3b-9187-4d4acb42a09e', 'ce0973de962f9cb85dc61a0612aa615023e2af8132fe58fa3574d7e8c24ed403', '2027-01-08 11:07:12.265062+00', '20261201100000_outbox_table', NULL, NULL, '2027-01-08 11:07:12.229425+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9b17b6d4-a884-4f1d-b6b6-814b0cde843b', '996a7f49e3292697e9110fe4c99b3bc2daddc7ee7930256712d00b1d66bda9f3', '2027-01-08 11:07:12.288692+00', '20261201110000_scheduled_events', NULL, NULL, '2027-01-08 11:07:12.274565+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('923b9c0b-cccb-4aaa-892e-31b55e3351e4', '596af120af7eb087bc848d7bae10bf73525a794a09e067ea94c4726cbbbc38ba', '2027-01-08 11:07:12.311655+00', '20261201110100_retention', NULL, NULL, '2027-01-08 11:07:12.297747+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f2957e1a-a6c8-4781-9aeb-da70a64887f5', 'd12b13aec0bde91581e368f236612108667b765b645bc31435a2755eec09fe8a', '2027-01-08 11:07:12.339846+00', '20261201110200_feed_suspects', NULL, NULL, '2027-01-08 11:07:12.3295+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7a2cfe3b-d8c7-46c9-8522-37e8415d4fed', '212339b615ceee1b7abd68afc02ef072883fe068589d468d82fa80149c011b43', '2027-01-08 11:07:12.375623+00', '20261201120000_replay_jobs', NULL, NULL, '2027-01-08 11:07:12.348073+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a8befa37-a80a-43b1-b4de-bb015d68db96', 'c6c34693941581edaf4214f0a67f7fc26c9e07bdc389ae0586530913bd8639f9', '2027-01-08 11:07:12.407006+00', '20261201120100_letter_care', NULL, NULL, '2027-01-08 11:07:12.388501+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8fcbfbfc-3713-4c3c-9295-ffbca8e4d185', '87a88434dc61af98bbf30ec3cba36a9824ad25c678b43c9a0eee40f4ab2898eb', '2027-01-08 11:07:12.433085+00', '20261201130000_asyncapi_documents', NULL, NULL, '2027-01-08 11:07:12.419045+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('35ac8661-fc98-423d-bbbb-7d6fff59acda', '4bebcabbc17fad1eda8866815bb540695e90dbea8d967fa3d112663f12feed4c', '2027-01-08 11:07:12.460361+00', '20261202000000_instance_lists', NULL, NULL, '2027-01-08 11:07:12.442383+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9e962954-db9f-4c3e-a5b6-8640922b3b42', 'fa679ad0e81369999439933f6b421bebe32dc166b31cad335ebb98eaaa93557d', '2027-01-08 11:07:12.494493+00', '20261202030000_letter_tallies', NULL, NULL, '2027-01-08 11:07:12.469919+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b8f10b39-ff0e-4d0a-9aef-a4b93a77dc47', 'd9a6ae39fb0f09b42e438dcd37ec54aced3bb7c6e1e35215b6d56118b69558e6', '2027-01-08 11:07:12.522764+00', '20261202030100_bulk_work', NULL, NULL, '2027-01-08 11:07:12.506637+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('29863347-008b-4f93-a5fd-411548ca1b5f', '51b45c581426f9c408be4ce325fa1d044b366093ccf9eaee1c845eba954ed0d6', '2027-01-08 11:07:12.577115+00', '20261202040000_work_counts', NULL, NULL, '2027-01-08 11:07:12.547142+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c7d53e1f-5a26-4098-b0a7-99b658880f28', '45220481b6ff2dd455db24f7b218f317a9b8850f79450f508e1449f0b0c291ba', '2027-01-08 11:07:12.637822+00', '20261202040100_alerts', NULL, NULL, '2027-01-08 11:07:12.594503+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1f8f8825-7226-4381-8bc3-9c3b63511009', '5e5c1c44e469097f9f0bc385bbff2bed48a1a0e99c02ac0c84b4f176ed67adb2', '2027-01-08 11:07:12.685765+00', '20261202050000_access', NULL, NULL, '2027-01-08 11:07:12.651938+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('20d7bf5c-06ad-4d4c-b84a-6b7590a40173', '8a532d002ea2956f530fa7a7a71a44f60b3af4ea20e62f84dd592b0d2cfb685e', '2027-01-08 11:07:12.729885+00', '20261202070000_outbox_vacuum', NULL, NULL, '2027-01-08 11:07:12.706885+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7208dfa6-9314-4030-b66a-05ceb5eb3b13', 'df2bb7164f43e9c368009aa6b60698699a344b69d63e55e6d192adec6f96a7ca', '2027-01-08 11:07:12.752585+00', '20261202080000_pipe_samples', NULL, NULL, '2027-01-08 11:07:12.740431+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('6a8bf8ce-f31b-4535-91c9-5d0317ca3157', 'aece57ba37422e64a2de33cf07fe8a3828b7848d869e770ec94aeb6d62e4a81f', '2027-01-08 11:07:12.788577+00', '20261202081500_letters_by_project', NULL, NULL, '2027-01-08 11:07:12.768862+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5a6e9148-d8cb-4ecf-ae5e-ea454a9fbecb', '50fc821c393698e5ebf7ee310e75fa2eeebd8e7e5d0f90e40153a7aca0a349de', '2027-01-08 11:07:12.830995+00', '20261202081600_deliveries_by_event', NULL, NULL, '2027-01-08 11:07:12.806709+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('eafbcc67-5098-4d41-ad45-4585239fbf84', 'af0642d75fd503cfa24b7d6ea293da48da5bee736f2a3ad7b081259200666f3a', '2027-01-08 11:07:12.86668+00', '20261202082000_pipe_hours', NULL, NULL, '2027-01-08 11:07:12.846901+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e96c434e-9c2c-4b90-a76d-840de5f7bbba', 'ed72b9e115d3352906d367dbfc8beb2134b8315a9237afdb9292893fe9eecf10', '2027-01-08 11:07:12.929093+00', '20261202083000_letter_tally_topics', NULL, NULL, '2027-01-08 11:07:12.879872+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('37bf29dd-0c9d-4c70-a4e8-3e60bf8b4c1c', '7b4e1d46987015972fc92024db253be59f5ffc5571c3e870b750106146d4aebc', '2027-01-08 11:07:12.979034+00', '20261202090000_redaction_rules', NULL, NULL, '2027-01-08 11:07:12.946371+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('99f13dd0-54f8-47ea-be53-a654194bae7b', '82ddb3f895eb47844d4a726d0d3a20701eeb6451806e619ffbea9b5dab48f8d7', '2027-01-08 11:07:13.024612+00', '20261203000000_operations_retention', NULL, NULL, '2027-01-08 11:07:12.995287+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('527277ee-2a10-45f6-b82a-45ab7ab22600', '6f151a71453c79b26c6c7571f34bfab1877f377277b902ef9b2b7c995ced3384', '2027-01-08 11:07:13.056486+00', '20261203100000_calls_alone', NULL, NULL, '2027-01-08 11:07:13.043716+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8897efb7-7eee-4460-a5a1-0b7a5e1bc4c5', 'cf0ba9c2f9169d9efcea45a01dedcc2279870ebd24e9988fa9d5a6fbce4dce20', '2027-01-08 11:07:13.09399+00', '20261203110000_outbox_timers', NULL, NULL, '2027-01-08 11:07:13.072874+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('fd07e6f9-827e-4bd7-958e-05f2b0ea06f5', '8466661bb4b2626a106805446e878a3f1bd96701d30bf0dceb132e5b61a95a47', '2027-01-08 11:07:13.132573+00', '20261203120000_time_budgets', NULL, NULL, '2027-01-08 11:07:13.113115+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cf6df699-1fd7-4bac-b986-950933b375d4', '6ae63e1c519a5f23df27bd763b9ada9b4428f1d2510535c8e0821d9e5ec5d826', '2027-01-08 11:07:13.171579+00', '20261203120100_timer_traces', NULL, NULL, '2027-01-08 11:07:13.147909+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('292cc047-0dda-434c-a78f-4e371574eab2', 'ef79f455062325baae4074462ad423206ed22d5a92603f2889323043a9db84c1', '2027-01-08 11:07:13.199053+00', '20261203140000_proved_addresses', NULL, NULL, '2027-01-08 11:07:13.180307+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('bd7b1bd2-9df0-41b6-b6f0-9fd68c2d59a3', '676eec13cc30d96968e404bb7c1ec1c845350c5bc00a5cb38f07544e4292b172', '2027-01-08 11:07:13.23802+00', '20261203150000_machine_topics', NULL, NULL, '2027-01-08 11:07:13.208337+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cdeba376-f159-4abd-b106-94c52b4d2bc1', '053c513d9e0ecfc66c55a8a18ef32f21e2ef61992588fbd9f6ef4f14a9d78505', '2027-01-08 11:07:13.299256+00', '20261205100000_steps_in_place', NULL, NULL, '2027-01-08 11:07:13.259543+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e24b5d18-a4c3-49dd-a4e6-8650bd016f19', '48c9cc6fda3df47e348b07dd01b4424fcfc7398a5f47e29636305161eac5259d', '2027-01-08 11:07:13.339164+00', '20261205100100_subject_endings', NULL, NULL, '2027-01-08 11:07:13.319076+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('3454fdae-8574-45f0-b050-a2b51248bc82', '0e3f94be8e26561884cfe32e2a9968b1af6ed83dd10b31126ad029f871eaca5b', '2027-01-08 11:07:13.382536+00', '20261224230000_plain_claims', NULL, NULL, '2027-01-08 11:07:13.361081+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('323305b4-317f-4801-a03e-ccebc87c84fa', '465b7d1c4fee003d3554f487c6f726d94c94f7f8dee410faecc3e1f4cf719de7', '2027-01-08 11:07:13.439813+00', '20261225010000_selection_exclusions', NULL, NULL, '2027-01-08 11:07:13.405248+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('bcd92a96-4ace-40f6-91aa-337f5a7d9e89', '0c22e65f430577bf74c85a66a2c32edb5ba1a4f17464ddc3e42fbca334c3cd2c', '2027-01-08 11:07:13.496616+00', '20261225020000_project_revisions', NULL, NULL, '2027-01-08 11:07:13.459588+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d8928073-6d8e-46af-842f-ea86360259d1', 'dff941939ef7fa6ba7dd7a54f46f16940ea5d3e4cb5fe12997cb2d57ba6e262e', '2027-01-08 11:07:13.540951+00', '20261225100000_replica_identity', NULL, NULL, '2027-01-08 11:07:13.514542+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b23a1638-0ab9-4b60-a0a3-7b430f428639', '7ef3253f2258bca0a06fbad26000a2c565dd6b0a62e6ff9812bc8b268b52f791', '2027-01-08 11:07:13.592431+00', '20261225100100_deliveries_by_subject', NULL, NULL, '2027-01-08 11:07:13.564368+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('586d0949-e972-44ab-a575-76a19c006634', '5a864b6bec643049d78fb044711b97be7bad1c7df5aba6af902127d1bee0a01c', '2027-01-08 11:07:13.638805+00', '20261225100200_worker_progress', NULL, NULL, '2027-01-08 11:07:13.615715+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('65ac3059-4ac5-4229-a4d9-4fec05978b55', 'd0806bc5780e44cefdf445c81e38b4652dd3c6fef0a236e6e2184f3d854c2110', '2027-01-08 11:07:13.659961+00', '20261225200000_intake_letters', NULL, NULL, '2027-01-08 11:07:13.648327+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2147e4f6-03c7-4827-83b4-17ec4fac178f', '29bc9a923bfaccc30d4b2b547149980ce2963bc6ed29a74742130112347cd55b', '2027-01-08 11:07:13.681646+00', '20261225230000_instance_keys', NULL, NULL, '2027-01-08 11:07:13.66981+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('82d564cd-e287-4021-9868-ba8423ee4d42', '376e9123f7c1bfb2b13534a84895d28017666320c2ffe86f09b5f336f8318b70', '2027-01-08 11:07:13.716225+00', '20261226000000_service_limits', NULL, NULL, '2027-01-08 11:07:13.692485+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1bbea12d-77a7-4256-a7e2-9985f0055fb5', '530d6e9658bd9036b396ca063c87512533bff63a4d8f00ab88b657f823501467', '2027-01-08 11:07:13.749492+00', '20261226000100_missing_versions', NULL, NULL, '2027-01-08 11:07:13.72802+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('80a11362-879b-4c2b-87f3-6cd06ba1663e', '85cf9a4ece320970a6e95dd666f550790443bd05bffc0d3984594260f5729055', '2027-01-08 11:07:13.781946+00', '20261226010000_search', NULL, NULL, '2027-01-08 11:07:13.760911+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('20a9ccef-1648-4341-bf28-40481a097e6c', 'a5407e4f4dad4511ab3559aaf373f386bc08042fedc8bba92ada97d6515425f3', '2027-01-08 11:07:13.804412+00', '20261226010100_instance_jobs', NULL, NULL, '2027-01-08 11:07:13.791156+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f1873e8c-75ac-4174-8390-794b730b4d55', '21467fd03e80a7065ea1b13ee5d29cab6dd7a3e5fdabe95d16dedd51f3ff1eeb', '2027-01-08 11:07:13.825013+00', '20261226030000_dead_letter_sources', NULL, NULL, '2027-01-08 11:07:13.813482+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b9a81d5b-a0db-4f04-919c-12e237e99d29', '4d62ad1206fcc97b94a475fdeaf0602cce7a5edb62218c89b8a79071e470b24c', '2027-01-08 11:07:13.845786+00', '20261226050000_history_patches', NULL, NULL, '2027-01-08 11:07:13.833252+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('172a1052-8ec8-4c1b-a67e-1ed5371bba22', '60b1bcd18af756fd19baa1ca2ec6aba01ee5f1f9ec7225a54f62dbcf231e5cb0', '2027-01-08 11:07:13.874646+00', '20261226060000_letter_source_names', NULL, NULL, '2027-01-08 11:07:13.855604+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('eab2a328-d165-431d-ae26-a25504869181', '3d5471bc054ec9fa647cc5529679c6042fb69764416c8368b0b0ccee7c3cb413', '2027-01-08 11:07:13.895378+00', '20261226080000_scheduled_deliveries', NULL, NULL, '2027-01-08 11:07:13.884065+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('69b2aacc-d81d-4d60-87c3-6f001985b730', '8a59d4fdfecec71fa4a50023eda409a35824839f8367ac17bc85d10ed9511bbf', '2027-01-08 11:07:13.915525+00', '20261226090000_bulk_compensate', NULL, NULL, '2027-01-08 11:07:13.90425+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('db311521-037e-49c1-9d1f-6da37c6f32ae', '12ff773636ac20cf9e7fb93d68ca4148ecae3829281f1ded3506ace7691cc3b5', '2027-01-08 11:07:13.935732+00', '20261226095000_input_status', NULL, NULL, '2027-01-08 11:07:13.924414+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cc9f5579-02bb-4f90-b50e-cd2b51632691', 'dd5ca803e8669a10768c2b1a49d0ddcc9f0ec79172fadb4efea2df50224c1a36', '2027-01-08 11:07:13.968622+00', '20261226100000_message_keys', NULL, NULL, '2027-01-08 11:07:13.946259+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('7be427ed-a15c-41e4-aedc-184fd88f3428', '4800e2a5c14b372d8a78430f752af84252e947aa70ae218617a918c5c90ea316', '2027-01-08 11:07:14.003795+00', '20261226110000_seal_key_checks', NULL, NULL, '2027-01-08 11:07:13.987705+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('988aadbc-59a2-40a0-a732-f5a0d1aecd6e', '77730cbf477364ba320b76a9515e2d52e853320f8ecb1d13ad29cb07e618ad03', '2027-01-08 11:07:14.035937+00', '20261226110100_sent_replays', NULL, NULL, '2027-01-08 11:07:14.017264+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('579e49ad-ab15-48d7-a9e6-81dc1d30f930', 'da66e295abd70314a47e4fea06f43deaccaaace14dd30a880517b81cd5eb83fc', '2027-01-08 11:07:14.059966+00', '20261226120000_erasable_audit', NULL, NULL, '2027-01-08 11:07:14.045602+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('421b49e7-ee3f-4f20-b0de-f49ddb23b803', '45fa9f2fa8c6d1864fc1851d18aa42b1d746a0899fdd12336982f3d16134dd14', '2027-01-08 11:07:14.089591+00', '20261226120100_erasure', NULL, NULL, '2027-01-08 11:07:14.069714+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0ddd19cc-e593-44e9-a359-07fc952f296c', '2e277d110f395c443d5f800f4adb84afa62cfa66d86ce003c7b78e8a38d5cb5b', '2027-01-08 11:07:14.116741+00', '20261226130000_sign_in_controls', NULL, NULL, '2027-01-08 11:07:14.099053+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('64599371-e8d8-46c4-ab09-8a35f25d4a02', '83691668e1179233783b76075dd6f821d90e8532911698fd60ecbd3981bd3ad0', '2027-01-08 11:07:14.165083+00', '20261226140000_token_ancestry', NULL, NULL, '2027-01-08 11:07:14.13397+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0ed71aa7-753a-4879-a741-d9c702af7bd9', '88f87b27fd23c6a76cb975b34fdcdd7050faa0b280e8c5a120e1ca7944f0dbfe', '2027-01-08 11:07:14.222681+00', '20261226140100_step_cause', NULL, NULL, '2027-01-08 11:07:14.190806+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d0b480e1-2700-42a8-98f2-4371f8ab6732', '77ef47a20ef262ebd1e5e85d2775176702652448505f9490c2be14a54dabf5fa', '2027-01-08 11:07:14.284539+00', '20261226140200_token_limits', NULL, NULL, '2027-01-08 11:07:14.251374+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5f61593b-08aa-4a89-b944-43789c4fee82', 'd87d24ffcb77de812b1ce62ce0482d3b0c732d706f8b45c26bd5318caa1200b4', '2027-01-08 11:07:14.332753+00', '20261226150000_approval', NULL, NULL, '2027-01-08 11:07:14.303269+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f86dcf4b-4ec1-4d84-9518-786d8a678b21', '996161f593ba8f10675069b6fd68b15d9baf7e6c80cda3eeac2387f67879fb68', '2027-01-08 11:07:14.384654+00', '20261226160000_version_code', NULL, NULL, '2027-01-08 11:07:14.350072+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('268ba025-f684-4b8f-9c63-a6fc75bb08dd', '98f8b9533573a818262390dc1412de3173018cdb9e994da7129e25521910c79d', '2027-01-08 11:07:14.416964+00', '20261226180000_saved_previews', NULL, NULL, '2027-01-08 11:07:14.401861+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('29e37b18-47ec-4f3c-b720-11f55916e862', 'f22cb7d9d7ea1ceb4c8f6942c3e5cfdce05b68e1a3f2ecf802f14170b4896cd4', '2027-01-08 11:07:14.449812+00', '20261226210000_step_time', NULL, NULL, '2027-01-08 11:07:14.430676+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('fd048bc7-bcd0-4e18-baf1-195d2911dfa1', '49833ac3cf218b70b2fcac38dd1bab1166ebab739b020e338bf8635c9f94f5d9', '2027-01-08 11:07:14.483608+00', '20261226220000_item_groups', NULL, NULL, '2027-01-08 11:07:14.464094+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('3d560ba2-7156-499e-8017-2bb175263ebf', 'c2cce03aaa5b8b2d1db7fe1fcd188c9c7e6225f976f96ba5e4053f4cd5a6f00d', '2027-01-08 11:07:14.537481+00', '20261226230000_call_limits', NULL, NULL, '2027-01-08 11:07:14.504334+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a7a411d4-df60-4535-9d3d-80a83dce5a0b', '8cc10f0f72218ee99525a98da1cdf84e19c20844c87b09ff5eb923c0565eebf5', '2027-01-08 11:07:14.585347+00', '20261227000000_recurring_schedules', NULL, NULL, '2027-01-08 11:07:14.556868+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('cb517128-801e-430a-befc-3c079e5cdc9d', 'dd3fc2c05866928ab289411c0a1e1806119b19cf72ecc502291c7adec995d987', '2027-01-08 11:07:14.633599+00', '20261227020100_saga_failures', NULL, NULL, '2027-01-08 11:07:14.605008+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('c5b188e6-043a-4b6c-a6b5-b5a284abebb9', '5a60287b080f2bd5b6810abb5a7bc2d9191012e5748fc45a88641de2860a3353', '2027-01-08 11:07:14.665124+00', '20261227040000_machine_starts', NULL, NULL, '2027-01-08 11:07:14.650162+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b053f399-0730-4787-b44e-0cfc62a4db21', '71f10d3a05e0da87f886e00df6798941b397a0417c68eca4f66628df5aeb6d94', '2027-01-08 11:07:14.696177+00', '20261227050000_instance_resumed_at', NULL, NULL, '2027-01-08 11:07:14.680225+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1bebebd5-4689-4118-9336-a41ad423afe8', '08bf5fdf97a1c09183cc049e29130ecf6e05e1def2c0d03f7f5c4ec269d816a7', '2027-01-08 11:07:14.723389+00', '20261228000000_stalled_workers', NULL, NULL, '2027-01-08 11:07:14.70867+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0da1c781-9890-4bd3-a273-de558d375a64', 'bb7a14c7dbccaff578424bc6d68a3bb540cb469dde8708c02fde431de208b45c', '2027-01-08 11:07:14.746843+00', '20261228040000_retries', NULL, NULL, '2027-01-08 11:07:14.732423+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('9b25d033-f678-40b1-af95-ae91b2ea405c', '2b883805d70d97f481bc810fa164075cc2024a6da76bee8f92d3ee5fde6121cc', '2027-01-08 11:07:14.785037+00', '20261229010000_skipped_runs', NULL, NULL, '2027-01-08 11:07:14.767365+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('104a1423-eb6e-44e2-af36-a7e423945eb6', '021aabc8e34fcc5d663a26deaf00bb245753a1f950c324a8288cf316b3efaab9', '2027-01-08 11:07:14.844599+00', '20261230000000_lz4', NULL, NULL, '2027-01-08 11:07:14.802779+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('95cd97b5-cbfd-44a8-9dc1-d70f6015f3e6', '19cffad80812be72aa5c265c15865aa8ed40b1477152d647f46dc73e8c950a57', '2027-01-08 11:07:14.897652+00', '20261230010000_retrying_calls', NULL, NULL, '2027-01-08 11:07:14.865421+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('96ca705a-17b0-4825-9b36-36278c45611d', '81fb8c0449c0091dbc6a7d3837b2464be7a2e63687416fd4338a2ea7fc4228a3', '2027-01-08 11:07:14.933555+00', '20261230020000_key_lookups', NULL, NULL, '2027-01-08 11:07:14.914979+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('8f030909-ec81-4606-9a2e-0a5840b1be04', '843f0dcfa74d2d5b2c09df1df91d4dea470de86e3029dc79c7486728c80cd1cc', '2027-01-08 11:07:14.973904+00', '20261230030000_oldest_release', NULL, NULL, '2027-01-08 11:07:14.942101+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('63c4110e-ec7d-4ed5-ab1f-58ba180f7691', '9d872669f49feb3a247de17bdefc004777325cc222d066cc499f4efe770feabb', '2027-01-08 11:07:15.121883+00', '20261230040000_shares', NULL, NULL, '2027-01-08 11:07:15.063369+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0e01743e-9b00-4398-83b0-b99905c406e5', 'f65306735dab1b3b89a3a088c62d67d5292a087a92d19c4f15758dbaef70b6c9', '2027-01-08 11:07:15.214916+00', '20261230050000_misread_commands', NULL, NULL, '2027-01-08 11:07:15.161806+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('bb62392a-bf5e-4d47-a56f-9f322976fe3d', 'dd9e0bff0db70a7cfa125c9cafb30dda32543e03c5f683beeb4e55b963ae89f7', '2027-01-08 11:07:15.291151+00', '20261231000000_key_history', NULL, NULL, '2027-01-08 11:07:15.244395+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f43f241d-4159-49ae-92d9-5db8faf6a4f5', '9e9655091ab9104b76d5c0b739d6915d1efd355996833aa464c4efd291acc8f3', '2027-01-08 11:07:15.323621+00', '20261231010000_pending_calls', NULL, NULL, '2027-01-08 11:07:15.303803+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e75960f3-091e-4dcd-829d-f86e253d8331', 'c7c2a74f8982e6fc134fe205cb92efe8691a010f1443eaf82903ed9a2b68cd4c', '2027-01-08 11:07:15.424725+00', '20261231020000_result_references', NULL, NULL, '2027-01-08 11:07:15.349502+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('72430ccc-1d60-454a-a2b4-89edb24c96ed', 'cab6f0211e4f87609cbfef6b827a2eeb0d3aa9a555aebc1fa3f063b9e8a37720', '2027-01-08 11:07:15.493183+00', '20270103010000_incident_alerts', NULL, NULL, '2027-01-08 11:07:15.454815+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('767be550-ca60-4c35-bf35-ef91c38652ad', '36be10b4546e293e1237c96250900974995643747dc47d9d1861dbcbebb793ca', '2027-01-08 11:07:15.53209+00', '20270103020000_alert_delivery', NULL, NULL, '2027-01-08 11:07:15.512421+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('198b7428-ea3e-47f1-89c9-7fe10dced463', 'e1ce21d2c75a9d8b0f929cad33d414d295933c3c9d32a657bb835bb9436e2af2', '2027-01-08 11:07:15.613808+00', '20270103020100_selected_evidence', NULL, NULL, '2027-01-08 11:07:15.576984+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a567364e-ea7b-40b6-b9b9-0aec25d7a792', 'ff2fed55faa57737889ddd49c23cfaac91254780c5f0a145ab91596e55fb88a8', '2027-01-08 11:07:15.698974+00', '20270103030000_last_lookup', NULL, NULL, '2027-01-08 11:07:15.656408+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1b5c7f49-7051-4fd8-b41f-f1bd98f996c1', '7312e84baf328f50aa78fb5a6804040585b3344c6442e3f5405c7a18b55e6fd9', '2027-01-08 11:07:15.765021+00', '20270103040000_timer_correlation', NULL, NULL, '2027-01-08 11:07:15.733292+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('399f590a-d4ed-4f0d-a495-7c85cdf9abc1', '69371dab0c818acb8e901d81e6a86044f89f1bcd801cf8294844bde5ba7ac64a', '2027-01-08 11:07:15.831443+00', '20270103060000_readable_reports', NULL, NULL, '2027-01-08 11:07:15.789507+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('aa85decd-528f-4db2-bfc4-534298fee079', 'c1b9c55cd69a2591f668fbc2be00eeffc5ee1caa21c42b9dba77d2fd09150114', '2027-01-08 11:07:15.885039+00', '20270103060100_stored_reports', NULL, NULL, '2027-01-08 11:07:15.85907+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('b81532a7-8e2f-4a7a-960e-fe1015f6538b', '97fe987854c87777de822a007152972457e979ac171ab7003c9063a0bea3d4ab', '2027-01-08 11:07:15.95689+00', '20270104010000_stored_edits', NULL, NULL, '2027-01-08 11:07:15.915228+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1cfe4116-6ba5-444d-89ec-6cb26cce544c', '8dbb3262ad2b39dd008618950afdc18f50a6e46d4379aa56197a2c767e3c09da', '2027-01-08 11:07:16.014287+00', '20270104020000_alert_places', NULL, NULL, '2027-01-08 11:07:15.983056+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('aa53e5fd-2bfe-4ae1-af1d-ffcb6ad1c8be', '793bbc9e735dfa989211b069ccc56d28ed406d9f4be6112e7de8b82d8889b775', '2027-01-08 11:07:16.100592+00', '20270105000000_call_turns', NULL, NULL, '2027-01-08 11:07:16.042846+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('05d053b3-297e-474e-9e09-ebc562160681', 'db79032c2537083c1e62a0b0125235d78b454f731520862cd043e47be3912687', '2027-01-08 11:07:16.162355+00', '20270105010000_receivers', NULL, NULL, '2027-01-08 11:07:16.122625+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('0ec751c7-c30c-4086-8691-2b80d9be74e7', 'bdfa7af375485e0460000f2a2aaff603037c2eb2bf3baf739b5be32b024dfe7e', '2027-01-08 11:07:16.234646+00', '20270105030000_event_sent_at', NULL, NULL, '2027-01-08 11:07:16.197218+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('a5509296-ed1a-45c3-ba70-b49163f4752f', 'b2f86a48114539866f056b7692ad186f12b044caca956565573a3ed1ecc63a19', '2027-01-08 11:07:16.309339+00', '20270105040000_failed_consumer', NULL, NULL, '2027-01-08 11:07:16.281097+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('d2559752-75e0-4f96-89bc-edd0602c4212', '3ebdaf3df47127d4b06f55d5067baf2362442fd25399d2cd0ea6dcf8f97a9889', '2027-01-08 11:07:16.383396+00', '20270105040100_subject_prefixes', NULL, NULL, '2027-01-08 11:07:16.344377+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('2b83802e-355a-4db6-bd18-e7c58b0e56e0', '3c45a7f266e51fae5a0f78df6a21e0dfb75a8c31990ed53c0fb6827d7dba4d66', '2027-01-08 11:07:16.464607+00', '20270105060000_single_runs', NULL, NULL, '2027-01-08 11:07:16.41642+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('abd22bcd-f14a-4222-94ec-3e76b6273858', '2154378044b6fe55ab428e1ad38e14c9cabee23b28b037aae05edf1d71a52d08', '2027-01-08 11:07:16.54292+00', '20270106010000_searchable_addresses', NULL, NULL, '2027-01-08 11:07:16.490679+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5c09a2a4-325c-4692-9f5e-275c26b2f519', 'e5a249787141368b2409789aec948fcff431d9021dcf9d7a9e61e25521e94cda', '2027-01-08 11:07:16.625495+00', '20270107010000_key_tags', NULL, NULL, '2027-01-08 11:07:16.575509+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1d493ce9-c1bc-47d5-82f3-ecda1467ba9e', 'ec4fe0afd8c2bba41ec2adfaebb86eaaa08235c88e5d3f9207f502cf0b1b4cff', '2027-01-08 11:07:16.716392+00', '20270107020000_left_effects', NULL, NULL, '2027-01-08 11:07:16.663405+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('3506fc28-f81e-4fa4-81ba-44401c3c0cb6', 'b6a37e6ed1bfaeb7596feb9d837022d84fe675cd1a8b3220ce9ce953a44b9754', '2027-01-08 11:07:16.816713+00', '20270107060000_lasting_receipts', NULL, NULL, '2027-01-08 11:07:16.754617+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('1699ac8a-5d1b-4122-bcc4-09fb3b6529f7', '919d0f1a6077d4418af394fa4111bdc76323b069d1808d5d15f45320772561aa', '2027-01-08 11:07:16.898539+00', '20270107060100_schedule_catch_up', NULL, NULL, '2027-01-08 11:07:16.856355+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('5ce1bfbc-e460-4743-825c-89807b35e70a', 'a6851b808a29b1f060962116ae03600781d5a1566535adbf100648cfc426beda', '2027-01-08 11:07:17.004729+00', '20270108000000_abandoned_calls', NULL, NULL, '2027-01-08 11:07:16.942991+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('e145af49-a61c-4056-88b2-2952a2f50df1', '5ccedf1b27ab087abe194d9992937d22032171cf67902b16bc1ede28ccac3de7', '2027-01-08 11:07:17.090943+00', '20270108040000_observed_orders', NULL, NULL, '2027-01-08 11:07:17.042081+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('848438b2-0b63-48eb-894f-9240fa126eeb', '824b765d53bca78a17dc8c3520bb98580f40c40568b2c3978ae3c73abd338e39', '2027-01-08 11:07:17.189356+00', '20270108050000_receiver_readings', NULL, NULL, '2027-01-08 11:07:17.128347+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('335ef6cb-6173-44f4-ab04-8013cc146efd', 'f9bc7d84810d306e1f13a2a2be2e2f99df3785c93232c602487611114c68cd75', '2027-01-08 11:07:17.284878+00', '20270108060000_stalls', NULL, NULL, '2027-01-08 11:07:17.238812+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('69528191-ae06-46e0-909c-51f4995c5d3f', 'e2f1480d96ceed00e3213fdfc13cfc92cad0ed91323106196a30d304941821b9', '2027-01-08 11:07:17.367743+00', '20270108060100_order_fields', NULL, NULL, '2027-01-08 11:07:17.311673+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('822788e7-2efc-442e-b9be-bee367afb48c', '7429bfa3c7c3778735a2f205d37abdbf3d303923349ee817bc25b08a85512d16', '2027-01-08 11:07:17.426348+00', '20270108070000_active_subjects', NULL, NULL, '2027-01-08 11:07:17.394849+00', 1);
INSERT INTO sagascope._prisma_migrations VALUES ('f9c08838-173d-4696-b9ce-00cf3f5d963d', 'dea263b3443fa3e464eac02b866612c271905ee2031ac1fb97e43682eb592fa3', '2027-01-08 11:07:17.528601+00', '20270109000000_retired_guards', NULL, NULL, '2027-01-08 11:07:17.454634+00', 1);
INSERT INTO sagascope.abandoned_call VALUES (8, 'shop', 'running', '2027-01-08 11:07:43.341194+00', '2027-01-08 11:07:56.447579+00');
INSERT INTO sagascope.alert_watch VALUES (true, 'vm:13872:a8358599', '2027-01-08 11:07:56.508783+00', '2027-01-08 11:07:41.508785+00', NULL, 'vm:13872:a8358599', '2027-01-08 11:07:31.432161+00', 'vm:13872:a8358599');
INSERT INTO sagascope.audit VALUES (1, '2027-01-08 11:07:30.244506+00', 'cli:root', 'purge', 'outbox', '[erasable]', 'started', '{"keepMs":{"instances":691200000},"$erasable":"e3704d3d8dded9f8945cfacbd175a83c7c7f53b879f89a964d59c1996c2b28c6"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b40107c52f157b943833dab2a4b36a49b97f689099e3fe8e4e3a25e37651c7d2');
INSERT INTO sagascope.audit VALUES (2, '2027-01-08 11:07:30.324979+00', 'cli:root', 'purge', 'outbox', '[erasable]', 'done', '{"purged":[{"name":"instance","rows":1,"kept":0}],"$erasable":"f01a246eab62284d1f7a64603cb190538b854389dea8880886e9eed656831065"}', 'b40107c52f157b943833dab2a4b36a49b97f689099e3fe8e4e3a25e37651c7d2', 'd8551cd189fc62944fece245adf8c69f76eea5b9bfea687897b34c73cf0d745c');
INSERT INTO sagascope.audit_value VALUES (1, '3164831591cc5de0fe1dac50ea07b17f', 'outbox', 'old orders', '{"keepMs":{"instances":691200000}}', NULL);
INSERT INTO sagascope.audit_value VALUES (2, '0b436cb391e160c6f36d67aedd2dd4d3', 'outbox', 'old orders', '{"purged":[{"name":"instance","rows":1,"kept":0}]}', NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2f4fb-7966-7db0-8e9a-6d42288ad08e', 'shop', 'order', 'envelope:01a2f4fb-78dd-7581-a6af-4e7d210f883c@e5d1a7a6713db82d', 'envelope', 'start_conflict', 'order', 'waiting', 1, '0.0.0', 'sha256:27ba6418243d54ffec6f12b4c757b1fa3cae6a2f41a1576b632d95673c6faba8', 2, '{steps.pack}', '@order', 'sagascope.start', '01a2f4fb-78dd-7581-a6af-4e7d210f883c', 'order/waiting', NULL, 1, '[{"name":"Error","message":"machine ''order'' was already started for this subject with another input, so this start was not run","at":"2027-01-08T11:07:31.038Z","attempt":1}]', '775603158f189c246ff34eb26257f13b.7504063e', 'Error: machine ''order'' was already started for this subject with another input, so this start was not run', '{"specversion":"1.0","id":"01a2f4fb-78dd-7581-a6af-4e7d210f883c","type":"sagascope.start","source":"sagascope/client","subject":"waiting","time":"2027-01-08T11:07:30.909Z","datacontenttype":"application/json","data":{"order":"other"},"correlationid":"order/waiting"}', '[]', '{"status":"active","value":{"steps":"pack"},"context":{"results":{"charge":"before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before "},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{"pack":{"src":"pack","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"pack":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"keyTag":"kjtkkjsbpg"}', '\x01026b31692cc57041fb1028cccc7b289f9c42036d869b2bddb322931df4c22c54129ddc799a3ff97990b5015fe4b208fd5824410b15382da79b54fbc17c7407b7fefb3f443c18d8328b6dcdc77f0b7c304067db4843815d6e11ce7f180cd3df92c083cc60a17f3871db9645032d0cff94ff90c06482de74151ad64753bbe6773e45c1983cc55356f6b18256e8b3fcaca1e0cd92cec9825137a4d08e3df302bfae89d7fb04930a7984d23417fd75008dc56f11ae28ef3487e4927365e9a95bc03b5db935a1aece9593429eac87f5b9bb64fc366a0801131e8ff12cebaeff61dd58a22af591cf1d3557c05bb8e68fe898c7904deb1a5fc92430632e822cd96d34ccdc9d136d388ca29436c2e19d20ef04c875a2154932aa1b99246ccabd13dae87fc5bcc50eff31a11e20', 'k1', '2027-01-08 11:07:31.109517+00', '2027-01-08 11:07:31.109517+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2f4fb-8965-7721-a5d6-2fc1a3a2d86d', 'shop', 'room', 'envelope:p2@26315ce1e9356d67', 'envelope', 'no_instance', 'room', 'lone', 6, '0.0.0', 'sha256:bd5268d8627b4e71189d959d348c4109154213874fad907e502872da3fb36253', NULL, '{}', 'desk', 'PAID', 'p2', 'p2', NULL, 1, '[{"name":"Error","message":"machine ''room'' has no instance for this subject, and ''PAID'' does not start one; start it, then replay","at":"2027-01-08T11:07:35.140Z","attempt":1}]', '6b81e46ea0569ec43d719192a1cfe15f.abd039bc', 'Error: machine ''room'' has no instance for this subject, and ''PAID'' does not start one; start it, then replay', '{"specversion":"1.0","id":"p2","type":"PAID","source":"/shop","subject":"lone","datacontenttype":"application/json"}', '[]', NULL, '\x01026b311730b7787564ed109286c40b23091896ee6909cf266cf077e1bec8f4630b8618c62e9cee5b347c20c9ec00a01dc76c0590464101d53f94f1a7c1824cf60cb418e47a5fb782d37843e5f6918f165928472cd73e0f39a4b86b00866a46bd6362150cf8a10d9ce00027e341b527fe1fe645a953c098b1b4035960a7c36892871c208840b5572d65ac033f99785550de2e8e', 'k1', '2027-01-08 11:07:35.160395+00', '2027-01-08 11:07:35.160395+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2f4fb-89ae-7814-b408-fbd5a0b01fda', 'shop', 'room', 'envelope:p1@26315ce1e9356d67', 'envelope', 'early_event', 'room', 'early', 6, '0.0.0', 'sha256:bd5268d8627b4e71189d959d348c4109154213874fad907e502872da3fb36253', 1, '{open}', 'desk', 'PAID', 'p1', 'p1', NULL, 1, '[{"name":"EarlyEvent","message":"event ''PAID'' arrived in ''open'', and only a later state takes it","at":"2027-01-08T11:07:35.214Z","attempt":1}]', 'ac4d3c24b146ef905e0a88c0c7a74e1b.abd039bc', 'EarlyEvent: event ''PAID'' arrived in ''open'', and only a later state takes it', '{"specversion":"1.0","id":"p1","type":"PAID","source":"/shop","subject":"early","datacontenttype":"application/json"}', '[]', '{"status":"active","value":"open","context":{"guests":1},"children":{},"historyValue":{},"keyTag":"kjtkkjsbpg"}', '\x01026b31e9b719be565e63a36df93b7244c298edc11250d9536a6c93f91b6c55eaa61bffc6fa8e11d1b68bda1fa3be8d4a2f805c841c40ff19b1499c0f520de509c993ddac6a3f2e04caea0d86d3a883b6947b74972b4bf87865e5f9422d0f33b633e5b0d4e24737d1f4d04c7c7c801e45fc963760a01982b0d3e97f5257c4b7db1d40f159114d14574e04a990202a48e95c747d5c', 'k1', '2027-01-08 11:07:35.221345+00', '2027-01-08 11:07:35.221345+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter VALUES ('01a2f4fb-9b11-7488-a6a1-14100b40d5bc', 'shop', 'shop', 'schedule:01a2f4fb-9b11-7488-a6a1-14100b40d5bc', 'envelope', 'missed_runs', NULL, 'leap', NULL, NULL, NULL, NULL, '{}', NULL, 'sagascope.schedule.missed', NULL, NULL, NULL, 1, '[{"name":"MissedRuns","message":"schedule ''leap'' missed 1 of its runs, from 2020-02-29T00:00:00Z to 2020-02-29T00:00:00Z","at":"2027-01-08T11:07:39.665Z","attempt":1}]', '797d56c1891c7d837c8bd544a4cb4284.5a13990e', 'MissedRuns: schedule ''leap'' missed 1 of its runs, from 2020-02-29T00:00:00Z to 2020-02-29T00:00:00Z', '{"specversion":"1.0","id":"01a2f4fb-9b11-7488-a6a1-14100b40d5bc","source":"sagascope/schedule/leap","type":"sagascope.schedule.missed","subject":"leap","data":{"timetables":[{"cron":"0 0 29 2 *","timeZone":"UTC","after":"2020-02-28T23:59:59.999Z","until":"2020-02-29T00:00:00.000Z"}]}}', '[]', NULL, NULL, NULL, '2027-01-08 11:07:39.671024+00', '2027-01-08 11:07:39.671024+00', 1, NULL, NULL, NULL, '{01a2f4fb-9b11-7488-a6a1-14100b40d5bc}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2f4fb-7966-7db0-8e9a-6d42288ad08e', 1, '2027-01-08 11:07:31.11784+00', 'start_conflict', 1, '[{"name":"Error","message":"machine ''order'' was already started for this subject with another input, so this start was not run","at":"2027-01-08T11:07:31.038Z","attempt":1}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2f4fb-8965-7721-a5d6-2fc1a3a2d86d', 1, '2027-01-08 11:07:35.164735+00', 'no_instance', 1, '[{"name":"Error","message":"machine ''room'' has no instance for this subject, and ''PAID'' does not start one; start it, then replay","at":"2027-01-08T11:07:35.140Z","attempt":1}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2f4fb-89ae-7814-b408-fbd5a0b01fda', 1, '2027-01-08 11:07:35.222275+00', 'early_event', 1, '[{"name":"EarlyEvent","message":"event ''PAID'' arrived in ''open'', and only a later state takes it","at":"2027-01-08T11:07:35.214Z","attempt":1}]');
INSERT INTO sagascope.dead_letter_occurrence VALUES ('01a2f4fb-9b11-7488-a6a1-14100b40d5bc', 1, '2027-01-08 11:07:39.67246+00', 'missed_runs', 1, '[{"name":"MissedRuns","message":"schedule ''leap'' missed 1 of its runs, from 2020-02-29T00:00:00Z to 2020-02-29T00:00:00Z","at":"2027-01-08T11:07:39.665Z","attempt":1}]');
INSERT INTO sagascope.deleted_instance VALUES ('\xac2576d9d076502d1551a2a3623cb5f8', 1, NULL);
INSERT INTO sagascope.delivery_claim VALUES ('vm:13872:a8358599', 'shop', '{29}', false, '2027-01-08 11:07:43.320201+00');
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (2, 'shop', 40, 'ticket', 'done', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"done"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"done"}}}', 'ticket/done/kjtkkjsbpg/charge/1', '01a2f4fb-76c4-7c24-b2a7-f3bc09d64040', 0, 'done', 1, '2027-01-08 11:07:30.40745+00', NULL, 1, NULL, '2027-01-08 11:07:30.40745+00', '2027-01-08 11:07:30.407402+00', '2027-01-08 11:07:30.425568+00', '"before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before "', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (3, 'shop', 27, 'gift', 'kept', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"kept"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"kept"}}}', 'gift/kept/kjtkkjsbpg/charge/1', '01a2f4fb-771f-71a8-8710-98cf62a6c3a8', 0, 'done', 1, '2027-01-08 11:07:30.512166+00', NULL, 1, NULL, '2027-01-08 11:07:30.512167+00', '2027-01-08 11:07:30.512158+00', '2027-01-08 11:07:30.556249+00', '"before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before "', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (4, 'shop', 27, 'gift', 'kept', 2, 'deliver', 'invoke', 'deliver', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.charge","payload":	3	},"context":{"results":{"charge":	3	},"compensated":[],"error":null,"input":{"order":"kept"}}}}', 'gift/kept/kjtkkjsbpg/deliver/1', '01a2f4fb-771f-71a8-8710-98cf62a6c3a8', 0, 'failed', 1, '2027-01-08 11:07:30.559674+00', NULL, 1, NULL, '2027-01-08 11:07:30.559674+00', '2027-01-08 11:07:30.559667+00', '2027-01-08 11:07:30.71089+00', NULL, '[{"name":"NonRetryableError","message":"no such address","at":"2027-01-08T11:07:30.693Z","attempt":1,"source":"deliver","stack":"at invoke (project.ts:48:51)","refused":true,"refusal":"definite"}]', NULL, NULL, NULL, 0, false, '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.charge","payload":	3	},"context":{}}}', NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (5, 'shop', 15, 'order', 'waiting', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"waiting"}}}', 'order/waiting/kjtkkjsbpg/charge/1', '01a2f4fb-7735-740e-aa88-5cf628aad5ee', 0, 'done', 1, '2027-01-08 11:07:30.752049+00', NULL, 1, NULL, '2027-01-08 11:07:30.752049+00', '2027-01-08 11:07:30.75204+00', '2027-01-08 11:07:30.797599+00', '"before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before "', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (7, 'shop', 2, 'parcel', 'order/waiting/kjtkkjsbpg/pack/1', 1, 'label', 'invoke', 'label', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"waiting"}},"distrustsErrors":true,"pausesOnBugs":true}', 'parcel/order/waiting/kjtkkjsbpg/pack/1/kjtkkjsbpg/label/1', '01a2f4fb-787f-726e-a6ad-a7c80cde3709', 1, 'done', 1, '2027-01-08 11:07:30.865701+00', NULL, 1, NULL, '2027-01-08 11:07:30.865701+00', '2027-01-08 11:07:30.865692+00', '2027-01-08 11:07:30.902439+00', '"before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before "', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (6, 'shop', 15, 'order', 'waiting', 2, 'pack', 'invoke', 'pack', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.charge","payload":	5	},"context":{},"child":{"machineId":"parcel"}}}', 'order/waiting/kjtkkjsbpg/pack/1', '01a2f4fb-7735-740e-aa88-5cf628aad5ee', 0, 'done', 1, '2027-01-08 11:07:30.903166+00', NULL, 3, NULL, '2027-01-08 11:07:30.798674+00', '2027-01-08 11:07:30.949414+00', '2027-01-08 11:07:31.153855+00', '{"label":"before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before "}', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"parcel","subject":"order/waiting/kjtkkjsbpg/pack/1"}}', NULL, NULL, NULL, NULL, NULL, NULL, true, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (8, 'shop', 15, 'room', 'left', 1, '0.room.reserving', 'invoke', 'reserve', '{"input":null,"event":{"type":"BOOK","payload":{}},"context":{"guests":0}}', 'room/left/kjtkkjsbpg/0.room.reserving/1', 'b1', 0, 'cancelled', 1, '2027-01-08 11:07:35.148637+00', 'vm:13872:a8358599', 1, '2027-01-08 11:07:56.447579+00', '2027-01-08 11:07:35.148637+00', '2027-01-08 11:07:35.148627+00', '2027-01-08 11:07:43.341088+00', NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (9, 'shop', 53, 'closing', 'leap-2024-02-29T00:00:00Z', 1, 'close', 'invoke', 'close', '{"input":null,"event":{"type":"xstate.init","payload":{"scheduledFor":"2024-02-29T00:00:00Z"}},"context":{"results":{},"compensated":[],"error":null,"input":{"scheduledFor":"2024-02-29T00:00:00Z"}}}', 'closing/leap-2024-02-29T00:00:00Z/kjtkkjsbpg/close/1', 'shop/leap-2024-02-29T00:00:00Z', 0, 'done', 1, '2027-01-08 11:07:39.687042+00', NULL, 1, NULL, '2027-01-08 11:07:39.687042+00', '2027-01-08 11:07:39.687033+00', '2027-01-08 11:07:39.693797+00', '"before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before "', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (11, 'shop', 24, 'order', 'packing', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"packing"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"packing"}}}', 'order/packing/kjtkkjsbpg/charge/1', '01a2f4fb-9c31-74e2-9022-c1fad7fbd1c5', 0, 'done', 1, '2027-01-08 11:07:39.972811+00', NULL, 1, NULL, '2027-01-08 11:07:39.972811+00', '2027-01-08 11:07:39.97276+00', '2027-01-08 11:07:39.979741+00', '"before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before "', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (12, 'shop', 24, 'order', 'packing', 2, 'pack', 'invoke', 'pack', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.charge","payload":	11	},"context":{"results":{"charge":	11	},"compensated":[],"error":null,"input":{"order":"packing"}},"child":{"machineId":"parcel"}}}', 'order/packing/kjtkkjsbpg/pack/1', '01a2f4fb-9c31-74e2-9022-c1fad7fbd1c5', 0, 'pending', 0, '9999-01-01 00:00:00+00', NULL, 2, NULL, '2027-01-08 11:07:39.987637+00', '2027-01-08 11:07:39.987626+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"input":null,"event":{"type":"done.invoke.charge","payload":	11	},"context":{},"child":{"machineId":"parcel"}}}', NULL, '', '{"sagascopeChild":{"machineId":"parcel","subject":"order/packing/kjtkkjsbpg/pack/1"}}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (10, 'shop', 19, 'ticket', 'again', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"again"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"again"}}}', 'ticket/again/kjtkkjsbpg-1/charge/1', '01a2f4fb-9bc3-744e-9e03-b7a34822607a', 0, 'pending', 1, '2027-01-08 11:07:39.87423+00', 'vm:13872:a8358599', 1, '2027-01-08 11:07:56.44772+00', '2027-01-08 11:07:39.87423+00', '2027-01-08 11:07:39.874221+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES (13, 'shop', 53, 'parcel', 'order/packing/kjtkkjsbpg/pack/1', 1, 'label', 'invoke', 'label', '{"input":null,"event":{"type":"xstate.init","payload":{"order":"packing"}},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"packing"}},"distrustsErrors":true,"pausesOnBugs":true}', 'parcel/order/packing/kjtkkjsbpg/pack/1/kjtkkjsbpg/label/1', '01a2f4fb-9c65-7fa4-bc25-40d54182370d', 1, 'pending', 1, '2027-01-08 11:07:40.028371+00', 'vm:13872:a8358599', 1, '2027-01-08 11:07:56.447734+00', '2027-01-08 11:07:40.028372+00', '2027-01-08 11:07:40.028362+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.event_p20270108 VALUES (1, '2027-01-08 11:07:26.558743+00', '01a2f4fb-67bf-740c-b4a3-bcdc8a6d2528', 'sagascope/client', 'sagascope.start', 'again', '@ticket', 'ticket/again', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2f4fb-67bf-740c-b4a3-bcdc8a6d2528","type":"sagascope.start","source":"sagascope/client","subject":"again","time":"2027-01-08T11:07:26.527Z","datacontenttype":"application/json","data":{"order":"first"},"correlationid":"ticket/again"}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (2, '2027-01-08 11:07:26.823053+00', '01a2f4fb-68ca-7d7b-a37a-18cad32b98f8', 'xsm/ticket', 'ticket.charge.completed', 'again', 'events', 'ticket/again', '01a2f4fb-67bf-740c-b4a3-bcdc8a6d2528', 'ticket', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2f4fb-68ca-7d7b-a37a-18cad32b98f8","type":"ticket.charge.completed","source":"xsm/ticket","subject":"again","time":"2027-01-08T11:07:26.794Z","datacontenttype":"application/json","correlationid":"ticket/again","causationid":"01a2f4fb-67bf-740c-b4a3-bcdc8a6d2528","machineid":"ticket","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (3, '2027-01-08 11:07:26.823706+00', '01a2f4fb-68cd-7a6f-be9e-fe0ffc78b2df', 'xsm/ticket', 'xsm.ticket.transition.completed', 'again', 'events', 'ticket/again', '01a2f4fb-67bf-740c-b4a3-bcdc8a6d2528', 'ticket', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2f4fb-68cd-7a6f-be9e-fe0ffc78b2df","type":"xsm.ticket.transition.completed","source":"xsm/ticket","subject":"again","time":"2027-01-08T11:07:26.797Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":null,"input":{"order":"first"}},"correlationid":"ticket/again","causationid":"01a2f4fb-67bf-740c-b4a3-bcdc8a6d2528","machineid":"ticket","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (4, '2027-01-08 11:07:30.375364+00', '01a2f4fb-76c4-7c24-b2a7-f3bc09d64040', 'sagascope/client', 'sagascope.start', 'done', '@ticket', 'ticket/done', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2f4fb-76c4-7c24-b2a7-f3bc09d64040","type":"sagascope.start","source":"sagascope/client","subject":"done","time":"2027-01-08T11:07:30.372Z","datacontenttype":"application/json","data":{"order":"done"},"correlationid":"ticket/done"}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (5, '2027-01-08 11:07:30.439306+00', '01a2f4fb-76f1-7cb3-a8a0-01fe7accb67e', 'xsm/ticket', 'ticket.charge.completed', 'done', 'events', 'ticket/done', '01a2f4fb-76c4-7c24-b2a7-f3bc09d64040', 'ticket', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2f4fb-76f1-7cb3-a8a0-01fe7accb67e","type":"ticket.charge.completed","source":"xsm/ticket","subject":"done","time":"2027-01-08T11:07:30.418Z","datacontenttype":"application/json","correlationid":"ticket/done","causationid":"01a2f4fb-76c4-7c24-b2a7-f3bc09d64040","machineid":"ticket","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (6, '2027-01-08 11:07:30.439774+00', '01a2f4fb-76f2-798a-bfaa-eeee5f578d94', 'xsm/ticket', 'xsm.ticket.transition.completed', 'done', 'events', 'ticket/done', '01a2f4fb-76c4-7c24-b2a7-f3bc09d64040', 'ticket', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2f4fb-76f2-798a-bfaa-eeee5f578d94","type":"xsm.ticket.transition.completed","source":"xsm/ticket","subject":"done","time":"2027-01-08T11:07:30.418Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":null,"input":{"order":"done"}},"correlationid":"ticket/done","causationid":"01a2f4fb-76c4-7c24-b2a7-f3bc09d64040","machineid":"ticket","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (7, '2027-01-08 11:07:30.465502+00', '01a2f4fb-771f-71a8-8710-98cf62a6c3a8', 'sagascope/client', 'sagascope.start', 'kept', '@gift', 'gift/kept', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2f4fb-771f-71a8-8710-98cf62a6c3a8","type":"sagascope.start","source":"sagascope/client","subject":"kept","time":"2027-01-08T11:07:30.463Z","datacontenttype":"application/json","data":{"order":"kept"},"correlationid":"gift/kept"}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (8, '2027-01-08 11:07:30.495985+00', '01a2f4fb-7735-740e-aa88-5cf628aad5ee', 'sagascope/client', 'sagascope.start', 'waiting', '@order', 'order/waiting', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2f4fb-7735-740e-aa88-5cf628aad5ee","type":"sagascope.start","source":"sagascope/client","subject":"waiting","time":"2027-01-08T11:07:30.485Z","datacontenttype":"application/json","data":{"order":"waiting"},"correlationid":"order/waiting"}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (9, '2027-01-08 11:07:30.559205+00', '01a2f4fb-7772-7457-9216-2c2c1f02747c', 'xsm/gift', 'gift.charge.completed', 'kept', 'events', 'gift/kept', '01a2f4fb-771f-71a8-8710-98cf62a6c3a8', 'gift', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2f4fb-7772-7457-9216-2c2c1f02747c","type":"gift.charge.completed","source":"xsm/gift","subject":"kept","time":"2027-01-08T11:07:30.546Z","datacontenttype":"application/json","correlationid":"gift/kept","causationid":"01a2f4fb-771f-71a8-8710-98cf62a6c3a8","machineid":"gift","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (10, '2027-01-08 11:07:30.724099+00', '01a2f4fb-7813-7b1b-95bc-8c9ebc898347', 'xsm/gift', 'gift.deliver.failed', 'kept', 'events', 'gift/kept', '01a2f4fb-771f-71a8-8710-98cf62a6c3a8', 'gift', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2f4fb-7813-7b1b-95bc-8c9ebc898347","type":"gift.deliver.failed","source":"xsm/gift","subject":"kept","time":"2027-01-08T11:07:30.707Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"gift/kept","causationid":"01a2f4fb-771f-71a8-8710-98cf62a6c3a8","machineid":"gift","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (11, '2027-01-08 11:07:30.724221+00', '01a2f4fb-7814-7214-ba17-d1e33a1f5e0e', 'xsm/gift', 'xsm.gift.transition.failed', 'kept', 'events', 'gift/kept', '01a2f4fb-771f-71a8-8710-98cf62a6c3a8', 'gift', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2f4fb-7814-7214-ba17-d1e33a1f5e0e","type":"xsm.gift.transition.failed","source":"xsm/gift","subject":"kept","time":"2027-01-08T11:07:30.708Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"deliver","reason":"error","type":"NonRetryableError","message":"no such address"},"input":{"order":"kept"}},"correlationid":"gift/kept","causationid":"01a2f4fb-771f-71a8-8710-98cf62a6c3a8","machineid":"gift","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (12, '2027-01-08 11:07:30.798277+00', '01a2f4fb-785b-7869-bfbf-f60fb39db3ff', 'xsm/order', 'order.charge.completed', 'waiting', 'events', 'order/waiting', '01a2f4fb-7735-740e-aa88-5cf628aad5ee', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2f4fb-785b-7869-bfbf-f60fb39db3ff","type":"order.charge.completed","source":"xsm/order","subject":"waiting","time":"2027-01-08T11:07:30.780Z","datacontenttype":"application/json","correlationid":"order/waiting","causationid":"01a2f4fb-7735-740e-aa88-5cf628aad5ee","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (13, '2027-01-08 11:07:30.829872+00', '01a2f4fb-787f-726e-a6ad-a7c80cde3709', 'xsm/order', 'sagascope.start', 'order/waiting/kjtkkjsbpg/pack/1', '@parcel', 'order/waiting', '01a2f4fb-7735-740e-aa88-5cf628aad5ee', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2f4fb-787f-726e-a6ad-a7c80cde3709","type":"sagascope.start","source":"xsm/order","subject":"order/waiting/kjtkkjsbpg/pack/1","time":"2027-01-08T11:07:30.815Z","datacontenttype":"application/json","data":{"order":"waiting"},"correlationid":"order/waiting","causationid":"01a2f4fb-7735-740e-aa88-5cf628aad5ee","parentsubject":"waiting","sagascopeparent":"{\"action\":\"start\",\"ref\":\"pack\",\"effectIds\":[\"6\"],\"distrustsErrors\":true,\"pausesOnBugs\":true}","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (14, '2027-01-08 11:07:30.904157+00', '01a2f4fb-78cd-7d97-a22c-f4341d83403b', 'xsm/parcel', 'parcel.label.completed', 'order/waiting/kjtkkjsbpg/pack/1', 'events', 'order/waiting', '01a2f4fb-787f-726e-a6ad-a7c80cde3709', 'parcel', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2f4fb-78cd-7d97-a22c-f4341d83403b","type":"parcel.label.completed","source":"xsm/parcel","subject":"order/waiting/kjtkkjsbpg/pack/1","time":"2027-01-08T11:07:30.893Z","datacontenttype":"application/json","correlationid":"order/waiting","causationid":"01a2f4fb-787f-726e-a6ad-a7c80cde3709","machineid":"parcel","machineversion":"0.0.0","causationdepth":2}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (15, '2027-01-08 11:07:30.906809+00', '01a2f4fb-78cd-7d97-a22c-f4341d83403c', 'xsm/parcel', 'xsm.parcel.transition.completed', 'order/waiting/kjtkkjsbpg/pack/1', 'events', 'order/waiting', '01a2f4fb-787f-726e-a6ad-a7c80cde3709', 'parcel', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2f4fb-78cd-7d97-a22c-f4341d83403c","type":"xsm.parcel.transition.completed","source":"xsm/parcel","subject":"order/waiting/kjtkkjsbpg/pack/1","time":"2027-01-08T11:07:30.893Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":null,"input":{"order":"waiting"}},"correlationid":"order/waiting","causationid":"01a2f4fb-787f-726e-a6ad-a7c80cde3709","machineid":"parcel","machineversion":"0.0.0","causationdepth":2}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (16, '2027-01-08 11:07:30.92514+00', '01a2f4fb-78dd-7581-a6af-4e7d210f883c', 'sagascope/client', 'sagascope.start', 'waiting', '@order', 'order/waiting', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2f4fb-78dd-7581-a6af-4e7d210f883c","type":"sagascope.start","source":"sagascope/client","subject":"waiting","time":"2027-01-08T11:07:30.909Z","datacontenttype":"application/json","data":{"order":"other"},"correlationid":"order/waiting"}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (17, '2027-01-08 11:07:31.167816+00', '01a2f4fb-79c5-7fbf-8acd-6e6e709e60e0', 'xsm/order', 'order.pack.completed', 'waiting', 'events', 'order/waiting', '01a2f4fb-7735-740e-aa88-5cf628aad5ee', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2f4fb-79c5-7fbf-8acd-6e6e709e60e0","type":"order.pack.completed","source":"xsm/order","subject":"waiting","time":"2027-01-08T11:07:31.141Z","datacontenttype":"application/json","correlationid":"order/waiting","causationid":"01a2f4fb-7735-740e-aa88-5cf628aad5ee","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (18, '2027-01-08 11:07:35.090248+00', 'g1', '/shop', 'GUEST', 'early', 'desk', 'g1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"g1","type":"GUEST","source":"/shop","subject":"early","datacontenttype":"application/json"}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (19, '2027-01-08 11:07:35.091883+00', 'p1', '/shop', 'PAID', 'early', 'desk', 'p1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"p1","type":"PAID","source":"/shop","subject":"early","datacontenttype":"application/json"}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (20, '2027-01-08 11:07:35.091979+00', 'p2', '/shop', 'PAID', 'lone', 'desk', 'p2', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"p2","type":"PAID","source":"/shop","subject":"lone","datacontenttype":"application/json"}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (21, '2027-01-08 11:07:35.092021+00', 'b1', '/shop', 'BOOK', 'left', 'desk', 'b1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"b1","type":"BOOK","source":"/shop","subject":"left","datacontenttype":"application/json"}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (22, '2027-01-08 11:07:38.681555+00', 'c1', '/shop', 'cart.placed', 'cart-1', 'bus', 'c1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"c1","type":"cart.placed","source":"/shop","subject":"cart-1","datacontenttype":"application/json","data":{"customer":"C-7"}}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (23, '2027-01-08 11:07:38.682962+00', 'c2', '/shop', 'cart.placed', 'cart-2', 'bus', 'c2', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"c2","type":"cart.placed","source":"/shop","subject":"cart-2","datacontenttype":"application/json","data":{"customer":"C-8"}}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (24, '2027-01-08 11:07:38.683038+00', 'c3', '/shop', 'cart.shipped', 'cart-2', 'bus', 'c3', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"c3","type":"cart.shipped","source":"/shop","subject":"cart-2","datacontenttype":"application/json","data":{}}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (25, '2027-01-08 11:07:39.662167+00', 'shop/leap-2024-02-29T00:00:00Z', 'sagascope/schedule/leap', 'sagascope.start', 'leap-2024-02-29T00:00:00Z', '@closing', 'shop/leap-2024-02-29T00:00:00Z', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"shop/leap-2024-02-29T00:00:00Z","type":"sagascope.start","source":"sagascope/schedule/leap","subject":"leap-2024-02-29T00:00:00Z","time":"2027-01-08T11:07:39.645Z","datacontenttype":"application/json","data":{"scheduledFor":"2024-02-29T00:00:00Z"}}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (26, '2027-01-08 11:07:39.699352+00', '01a2f4fb-9b2b-7ffb-9419-363dbdce36fa', 'xsm/closing', 'closing.close.completed', 'leap-2024-02-29T00:00:00Z', 'events', 'shop/leap-2024-02-29T00:00:00Z', 'shop/leap-2024-02-29T00:00:00Z', 'closing', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2f4fb-9b2b-7ffb-9419-363dbdce36fa","type":"closing.close.completed","source":"xsm/closing","subject":"leap-2024-02-29T00:00:00Z","time":"2027-01-08T11:07:39.691Z","datacontenttype":"application/json","correlationid":"shop/leap-2024-02-29T00:00:00Z","causationid":"shop/leap-2024-02-29T00:00:00Z","machineid":"closing","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (27, '2027-01-08 11:07:39.699615+00', '01a2f4fb-9b2b-7ffb-9419-363dbdce36fb', 'xsm/closing', 'xsm.closing.transition.completed', 'leap-2024-02-29T00:00:00Z', 'events', 'shop/leap-2024-02-29T00:00:00Z', 'shop/leap-2024-02-29T00:00:00Z', 'closing', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2f4fb-9b2b-7ffb-9419-363dbdce36fb","type":"xsm.closing.transition.completed","source":"xsm/closing","subject":"leap-2024-02-29T00:00:00Z","time":"2027-01-08T11:07:39.691Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":null,"input":{"scheduledFor":"2024-02-29T00:00:00Z"}},"correlationid":"shop/leap-2024-02-29T00:00:00Z","causationid":"shop/leap-2024-02-29T00:00:00Z","machineid":"closing","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (28, '2027-01-08 11:07:39.847242+00', '01a2f4fb-9bc3-744e-9e03-b7a34822607a', 'sagascope/client', 'sagascope.start', 'again', '@ticket', 'ticket/again', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2f4fb-9bc3-744e-9e03-b7a34822607a","type":"sagascope.start","source":"sagascope/client","subject":"again","time":"2027-01-08T11:07:39.843Z","datacontenttype":"application/json","data":{"order":"again"},"correlationid":"ticket/again"}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (29, '2027-01-08 11:07:39.955444+00', '01a2f4fb-9c31-74e2-9022-c1fad7fbd1c5', 'sagascope/client', 'sagascope.start', 'packing', '@order', 'order/packing', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2f4fb-9c31-74e2-9022-c1fad7fbd1c5","type":"sagascope.start","source":"sagascope/client","subject":"packing","time":"2027-01-08T11:07:39.953Z","datacontenttype":"application/json","data":{"order":"packing"},"correlationid":"order/packing"}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (30, '2027-01-08 11:07:39.987062+00', '01a2f4fb-9c48-717a-aa64-72a6b1843a91', 'xsm/order', 'order.charge.completed', 'packing', 'events', 'order/packing', '01a2f4fb-9c31-74e2-9022-c1fad7fbd1c5', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2f4fb-9c48-717a-aa64-72a6b1843a91","type":"order.charge.completed","source":"xsm/order","subject":"packing","time":"2027-01-08T11:07:39.976Z","datacontenttype":"application/json","correlationid":"order/packing","causationid":"01a2f4fb-9c31-74e2-9022-c1fad7fbd1c5","machineid":"order","machineversion":"0.0.0","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (31, '2027-01-08 11:07:40.009986+00', '01a2f4fb-9c65-7fa4-bc25-40d54182370d', 'xsm/order', 'sagascope.start', 'order/packing/kjtkkjsbpg/pack/1', '@parcel', 'order/packing', '01a2f4fb-9c31-74e2-9022-c1fad7fbd1c5', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2f4fb-9c65-7fa4-bc25-40d54182370d","type":"sagascope.start","source":"xsm/order","subject":"order/packing/kjtkkjsbpg/pack/1","time":"2027-01-08T11:07:40.005Z","datacontenttype":"application/json","data":{"order":"packing"},"correlationid":"order/packing","causationid":"01a2f4fb-9c31-74e2-9022-c1fad7fbd1c5","parentsubject":"packing","sagascopeparent":"{\"action\":\"start\",\"ref\":\"pack\",\"effectIds\":[\"12\"],\"distrustsErrors\":true,\"pausesOnBugs\":true}","causationdepth":1}', NULL);
INSERT INTO sagascope.event_p20270108 VALUES (32, '2027-01-08 11:07:43.31312+00', 'l1', '/shop', 'LEAVE', 'left', 'desk', 'l1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"l1","type":"LEAVE","source":"/shop","subject":"left","datacontenttype":"application/json"}', NULL);
INSERT INTO sagascope.history_p20270108 VALUES ('ticket', 'again', 1, '2027-01-08 11:07:26.711904+00', 3, 'event', '01a2f4fb-67bf-740c-b4a3-bcdc8a6d2528', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"first"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"keyTag":"kjtkkjsbpg"}', 'vm:13872:a8358599', NULL, NULL, NULL, 1, 1799406446631);
INSERT INTO sagascope.history_p20270108 VALUES ('ticket', 'again', 2, '2027-01-08 11:07:26.803661+00', 3, 'effect', '1', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"done","value":"completed","context":{"results":{"charge":	1	},"compensated":[],"error":null,"input":{"order":"first"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2},"keyTag":"kjtkkjsbpg"}}', 'vm:13872:a8358599', NULL, NULL, NULL, NULL, 1799406446747);
INSERT INTO sagascope.history_p20270108 VALUES ('ticket', 'done', 1, '2027-01-08 11:07:30.406283+00', 3, 'event', '01a2f4fb-76c4-7c24-b2a7-f3bc09d64040', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"done"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"keyTag":"kjtkkjsbpg"}', 'vm:13872:a8358599', NULL, NULL, NULL, 4, 1799406450380);
INSERT INTO sagascope.history_p20270108 VALUES ('ticket', 'done', 2, '2027-01-08 11:07:30.429402+00', 3, 'effect', '2', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"done","value":"completed","context":{"results":{"charge":	2	},"compensated":[],"error":null,"input":{"order":"done"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2},"keyTag":"kjtkkjsbpg"}}', 'vm:13872:a8358599', NULL, NULL, NULL, NULL, 1799406450415);
INSERT INTO sagascope.history_p20270108 VALUES ('gift', 'kept', 1, '2027-01-08 11:07:30.511787+00', 4, 'event', '01a2f4fb-771f-71a8-8710-98cf62a6c3a8', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"kept"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"keyTag":"kjtkkjsbpg"}', 'vm:13872:a8358599', NULL, NULL, NULL, 7, 1799406450503);
INSERT INTO sagascope.history_p20270108 VALUES ('gift', 'kept', 2, '2027-01-08 11:07:30.557322+00', 4, 'effect', '3', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.deliver"],"actions":["sagaRecord"]}]', '{steps.deliver}', '{steps.deliver}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"deliver"},"context":{"results":{"charge":	3	},"compensated":[],"error":null,"input":{"order":"kept"}},"children":{"deliver":{"src":"deliver","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"deliver":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"keyTag":"kjtkkjsbpg"}}', 'vm:13872:a8358599', NULL, NULL, NULL, NULL, 1799406450531);
INSERT INTO sagascope.history_p20270108 VALUES ('gift', 'kept', 3, '2027-01-08 11:07:30.722281+00', 4, 'effect', '4', 'error.platform.deliver', '[{"id":"steps.deliver|error.platform.deliver|0","event":"error.platform.deliver","from":"steps.deliver","to":["failed"],"actions":["sagaFail"]}]', '{failed}', '{failed}', 'compensated', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"done","value":"failed","context":{"results":{"charge":	3	},"compensated":[],"error":{"step":"deliver","reason":"error","type":"NonRetryableError","message":"no such address"},"input":{"order":"kept"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"deliver":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"keyTag":"kjtkkjsbpg"}}', 'vm:13872:a8358599', NULL, NULL, NULL, NULL, 1799406450692);
INSERT INTO sagascope.history_p20270108 VALUES ('order', 'waiting', 1, '2027-01-08 11:07:30.751914+00', 1, 'event', '01a2f4fb-7735-740e-aa88-5cf628aad5ee', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"keyTag":"kjtkkjsbpg"}', 'vm:13872:a8358599', NULL, NULL, NULL, 8, 1799406450735);
INSERT INTO sagascope.history_p20270108 VALUES ('order', 'waiting', 2, '2027-01-08 11:07:30.798043+00', 1, 'effect', '5', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.pack"],"actions":["sagaRecord"]}]', '{steps.pack}', '{steps.pack}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"pack"},"context":{"results":{"charge":	5	},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{"pack":{"src":"pack","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"pack":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"keyTag":"kjtkkjsbpg"}}', 'vm:13872:a8358599', NULL, NULL, NULL, NULL, 1799406450777);
INSERT INTO sagascope.history_p20270108 VALUES ('parcel', 'order/waiting/kjtkkjsbpg/pack/1', 1, '2027-01-08 11:07:30.86558+00', 2, 'event', '01a2f4fb-787f-726e-a6ad-a7c80cde3709', 'sagascope.start', '[]', '{steps,steps.label}', '{steps.label}', 'running', '{"status":"active","value":{"steps":"label"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{"label":{"src":"label","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"label":{"revision":1}},"run":{"number":1,"revision":1},"keyTag":"kjtkkjsbpg","parent":{"machineId":"order","subject":"waiting","ref":"pack","effectIds":["6"],"distrustsErrors":true,"pausesOnBugs":true}}', 'vm:13872:a8358599', NULL, NULL, NULL, 13, 1799406450847);
INSERT INTO sagascope.history_p20270108 VALUES ('parcel', 'order/waiting/kjtkkjsbpg/pack/1', 2, '2027-01-08 11:07:30.903836+00', 2, 'effect', '7', 'done.invoke.label', '[{"id":"steps.label|done.invoke.label|0","event":"done.invoke.label","from":"steps.label","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"done","value":"completed","context":{"results":{"label":	7	},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{},"historyValue":{},"stepCalls":{"label":{"revision":1}},"run":{"number":1,"revision":2},"keyTag":"kjtkkjsbpg","parent":{"machineId":"order","subject":"waiting","ref":"pack","effectIds":["6"],"distrustsErrors":true,"pausesOnBugs":true}}}', 'vm:13872:a8358599', NULL, NULL, NULL, NULL, 1799406450890);
INSERT INTO sagascope.history_p20270108 VALUES ('room', 'early', 1, '2027-01-08 11:07:35.14674+00', 6, 'event', 'g1', 'GUEST', '[{"id":"open|GUEST|0","event":"GUEST","from":"open","to":[],"actions":["count"]}]', '{open}', '{open}', 'running', '{"status":"active","value":"open","context":{"guests":1},"children":{},"historyValue":{},"keyTag":"kjtkkjsbpg"}', 'vm:13872:a8358599', NULL, NULL, NULL, 18, 1799406455103);
INSERT INTO sagascope.history_p20270108 VALUES ('order', 'waiting', 3, '2027-01-08 11:07:31.155544+00', 1, 'effect', '6', 'done.invoke.pack', '[{"id":"steps.pack|done.invoke.pack|0","event":"done.invoke.pack","from":"steps.pack","to":["steps.pickup"],"actions":["sagaRecord"]}]', '{steps.pickup}', '{steps.pickup}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"pickup"},"context":{"results":{"charge":	5	,"pack":	6	},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"pack":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"keyTag":"kjtkkjsbpg"}}', 'vm:13872:a8358599', NULL, NULL, NULL, NULL, 1799406451133);
INSERT INTO sagascope.history_p20270108 VALUES ('room', 'left', 1, '2027-01-08 11:07:35.146801+00', 6, 'event', 'b1', 'BOOK', '[{"id":"open|BOOK|0","event":"BOOK","from":"open","to":["reserving"],"actions":[]}]', '{open,reserving}', '{reserving}', 'running', '{"status":"active","value":"reserving","context":{"guests":0},"children":{"0.room.reserving":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"keyTag":"kjtkkjsbpg"}', 'vm:13872:a8358599', NULL, NULL, NULL, 21, 1799406455121);
INSERT INTO sagascope.history_p20270108 VALUES ('closing', 'leap-2024-02-29T00:00:00Z', 1, '2027-01-08 11:07:39.686919+00', 5, 'event', 'shop/leap-2024-02-29T00:00:00Z', 'sagascope.start', '[]', '{steps,steps.close}', '{steps.close}', 'running', '{"status":"active","value":{"steps":"close"},"context":{"results":{},"compensated":[],"error":null,"input":{"scheduledFor":"2024-02-29T00:00:00Z"}},"children":{"close":{"src":"close","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"close":{"revision":1}},"run":{"number":1,"revision":1},"keyTag":"kjtkkjsbpg"}', 'vm:13872:a8358599', NULL, NULL, NULL, 25, 1799406459683);
INSERT INTO sagascope.history_p20270108 VALUES ('closing', 'leap-2024-02-29T00:00:00Z', 2, '2027-01-08 11:07:39.694923+00', 5, 'effect', '9', 'done.invoke.close', '[{"id":"steps.close|done.invoke.close|0","event":"done.invoke.close","from":"steps.close","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"done","value":"completed","context":{"results":{"close":	9	},"compensated":[],"error":null,"input":{"scheduledFor":"2024-02-29T00:00:00Z"}},"children":{},"historyValue":{},"stepCalls":{"close":{"revision":1}},"run":{"number":1,"revision":2},"keyTag":"kjtkkjsbpg"}}', 'vm:13872:a8358599', NULL, NULL, NULL, NULL, 1799406459690);
INSERT INTO sagascope.history_p20270108 VALUES ('ticket', 'again', 1, '2027-01-08 11:07:39.874107+00', 3, 'event', '01a2f4fb-9bc3-744e-9e03-b7a34822607a', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"again"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"keyTag":"kjtkkjsbpg-1"}', 'vm:13872:a8358599', NULL, NULL, NULL, 28, 1799406459870);
INSERT INTO sagascope.history_p20270108 VALUES ('order', 'packing', 1, '2027-01-08 11:07:39.971586+00', 1, 'event', '01a2f4fb-9c31-74e2-9022-c1fad7fbd1c5', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"packing"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"keyTag":"kjtkkjsbpg"}', 'vm:13872:a8358599', NULL, NULL, NULL, 29, 1799406459965);
INSERT INTO sagascope.history_p20270108 VALUES ('order', 'packing', 2, '2027-01-08 11:07:39.98236+00', 1, 'effect', '11', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.pack"],"actions":["sagaRecord"]}]', '{steps.pack}', '{steps.pack}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"pack"},"context":{"results":{"charge":	11	},"compensated":[],"error":null,"input":{"order":"packing"}},"children":{"pack":{"src":"pack","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"pack":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"keyTag":"kjtkkjsbpg"}}', 'vm:13872:a8358599', NULL, NULL, NULL, NULL, 1799406459976);
INSERT INTO sagascope.history_p20270108 VALUES ('parcel', 'order/packing/kjtkkjsbpg/pack/1', 1, '2027-01-08 11:07:40.028195+00', 2, 'event', '01a2f4fb-9c65-7fa4-bc25-40d54182370d', 'sagascope.start', '[]', '{steps,steps.label}', '{steps.label}', 'running', '{"status":"active","value":{"steps":"label"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"packing"}},"children":{"label":{"src":"label","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"label":{"revision":1}},"run":{"number":1,"revision":1},"keyTag":"kjtkkjsbpg","parent":{"machineId":"order","subject":"packing","ref":"pack","effectIds":["12"],"distrustsErrors":true,"pausesOnBugs":true}}', 'vm:13872:a8358599', NULL, NULL, NULL, 31, 1799406460024);
INSERT INTO sagascope.history_p20270108 VALUES ('room', 'left', 2, '2027-01-08 11:07:43.339227+00', 6, 'event', 'l1', 'LEAVE', '[{"id":"reserving|LEAVE|0","event":"LEAVE","from":"reserving","to":["closed"],"actions":[]}]', '{closed}', '{closed}', 'completed', '{"status":"done","value":"closed","context":{"guests":0},"children":{},"historyValue":{},"keyTag":"kjtkkjsbpg"}', 'vm:13872:a8358599', NULL, NULL, NULL, 32, 1799406463335);
INSERT INTO sagascope.history_result VALUES (1, 'ticket', 'again', 'charge', '"before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before before "', '2027-01-08 11:07:26.803661+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/ticket/again', '01a2f4fb-67bf-740c-b4a3-bcdc8a6d2528', 'd3e252e2647c78012951649a4a4642bbaed122dba4382ffeae5e169d83e392dd', '{"revision":1,"states":["steps.charge"]}', '2027-01-08 11:07:26.703688+00', NULL, '2027-01-15 11:07:26.703687+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/ticket/done', '01a2f4fb-76c4-7c24-b2a7-f3bc09d64040', 'a91c1878abb7efc3076b31f41af14c01dea385034dae8ab352034297e80bb4ba', '{"revision":1,"states":["steps.charge"]}', '2027-01-08 11:07:30.394551+00', NULL, '2027-01-15 11:07:30.39455+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/gift/kept', '01a2f4fb-771f-71a8-8710-98cf62a6c3a8', 'a8fc0d00f788aa10a597f5b8bd2f060394858cf8a03cb368c11680e6b0198b7c', '{"revision":1,"states":["steps.charge"]}', '2027-01-08 11:07:30.510074+00', NULL, '2027-01-15 11:07:30.510072+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/waiting', '01a2f4fb-7735-740e-aa88-5cf628aad5ee', 'ad9a6a918a65ea6b1ad85e42c9536d127410a9b195cbcc223acd6f4933231518', '{"revision":1,"states":["steps.charge"]}', '2027-01-08 11:07:30.749929+00', NULL, '2027-01-15 11:07:30.749927+00');
INSERT INTO sagascope.inbox VALUES ('xsm%2Forder/parcel/order%2Fwaiting%2Fkjtkkjsbpg%2Fpack%2F1', '01a2f4fb-787f-726e-a6ad-a7c80cde3709', 'ad9a6a918a65ea6b1ad85e42c9536d127410a9b195cbcc223acd6f4933231518', '{"revision":1,"states":["steps.label"]}', '2027-01-08 11:07:30.864942+00', NULL, '2027-01-15 11:07:30.864941+00');
INSERT INTO sagascope.inbox VALUES ('%2Fshop/room/early', 'g1', '1c50379436c7f40fbf20aa64018a0ebda63bcacc4bf92aaab6a3e8af0aeffc64', '{"revision":1,"states":["open"]}', '2027-01-08 11:07:35.144788+00', NULL, '2027-01-15 11:07:35.144786+00');
INSERT INTO sagascope.inbox VALUES ('%2Fshop/room/left', 'b1', 'a46d7bcb860f5fc64ddc82a0b4949fe5418de8de7a288547c49f243ae744efce', '{"revision":1,"states":["reserving"]}', '2027-01-08 11:07:35.144856+00', NULL, '2027-01-15 11:07:35.144855+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fschedule%2Fleap/closing/leap-2024-02-29T00:00:00Z', 'shop/leap-2024-02-29T00:00:00Z', 'e7f7f5b323234267b91114048a321bc4877a7bd76310da7fb5b8bb1869715618', '{"revision":1,"states":["steps.close"]}', '2027-01-08 11:07:39.686395+00', NULL, '2027-01-15 11:07:39.686393+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/ticket/again', '01a2f4fb-9bc3-744e-9e03-b7a34822607a', 'f8a693a1479109fdc03b1c0becc9add374da193586731696679f3b7e48340082', '{"revision":1,"states":["steps.charge"]}', '2027-01-08 11:07:39.872343+00', NULL, '2027-01-15 11:07:39.872341+00');
INSERT INTO sagascope.inbox VALUES ('sagascope%2Fclient/order/packing', '01a2f4fb-9c31-74e2-9022-c1fad7fbd1c5', 'ee61c159f6b36799044bee41c6a3111bd1be596b8fe4db22a216abc20ab40fd1', '{"revision":1,"states":["steps.charge"]}', '2027-01-08 11:07:39.968769+00', NULL, '2027-01-15 11:07:39.968767+00');
INSERT INTO sagascope.inbox VALUES ('xsm%2Forder/parcel/order%2Fpacking%2Fkjtkkjsbpg%2Fpack%2F1', '01a2f4fb-9c65-7fa4-bc25-40d54182370d', 'ee61c159f6b36799044bee41c6a3111bd1be596b8fe4db22a216abc20ab40fd1', '{"revision":1,"states":["steps.label"]}', '2027-01-08 11:07:40.027538+00', NULL, '2027-01-15 11:07:40.027536+00');
INSERT INTO sagascope.inbox VALUES ('%2Fshop/room/left', 'l1', '6fb3aac635c694d30e2e8dc611b2f3cec624bf6dd6b01be9652d59da2da79dfd', '{"revision":2,"states":["closed"]}', '2027-01-08 11:07:43.338637+00', NULL, '2027-01-15 11:07:43.338635+00');
INSERT INTO sagascope.instance VALUES ('ticket', 'done', 'shop', 3, 2, 'done', 'completed', '{completed}', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"done","value":"completed","context":{"results":{"charge":	2	},"compensated":[],"error":null,"input":{"order":"done"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2},"keyTag":"kjtkkjsbpg"}}', 'ticket/done', '2027-01-08 11:07:30.394961+00', '2027-01-08 11:07:30.426643+00', '2027-01-08 11:07:30.426643+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('gift', 'kept', 'shop', 4, 3, 'done', 'compensated', '{failed}', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"done","value":"failed","context":{"results":{"charge":	3	},"compensated":[],"error":{"step":"deliver","reason":"error","type":"NonRetryableError","message":"no such address"},"input":{"order":"kept"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"deliver":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"keyTag":"kjtkkjsbpg"}}', 'gift/kept', '2027-01-08 11:07:30.510343+00', '2027-01-08 11:07:30.711162+00', '2027-01-08 11:07:30.711162+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('parcel', 'order/waiting/kjtkkjsbpg/pack/1', 'shop', 2, 2, 'done', 'completed', '{completed}', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"done","value":"completed","context":{"results":{"label":	7	},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{},"historyValue":{},"stepCalls":{"label":{"revision":1}},"run":{"number":1,"revision":2},"keyTag":"kjtkkjsbpg","parent":{"machineId":"order","subject":"waiting","ref":"pack","effectIds":["6"],"distrustsErrors":true,"pausesOnBugs":true}}}', 'order/waiting', '2027-01-08 11:07:30.865064+00', '2027-01-08 11:07:30.903448+00', '2027-01-08 11:07:30.903448+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'waiting', 'shop', 1, 3, 'active', 'running', '{steps.pickup}', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"pickup"},"context":{"results":{"charge":	5	,"pack":	6	},"compensated":[],"error":null,"input":{"order":"waiting"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"pack":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"keyTag":"kjtkkjsbpg"}}', 'order/waiting', '2027-01-08 11:07:30.750068+00', '2027-01-08 11:07:31.154513+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('room', 'early', 'shop', 6, 1, 'active', 'running', '{open}', '{"status":"active","value":"open","context":{"guests":1},"children":{},"historyValue":{},"keyTag":"kjtkkjsbpg"}', 'g1', '2027-01-08 11:07:35.145215+00', '2027-01-08 11:07:35.145215+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('closing', 'leap-2024-02-29T00:00:00Z', 'shop', 5, 2, 'done', 'completed', '{completed}', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"done","value":"completed","context":{"results":{"close":	9	},"compensated":[],"error":null,"input":{"scheduledFor":"2024-02-29T00:00:00Z"}},"children":{},"historyValue":{},"stepCalls":{"close":{"revision":1}},"run":{"number":1,"revision":2},"keyTag":"kjtkkjsbpg"}}', 'shop/leap-2024-02-29T00:00:00Z', '2027-01-08 11:07:39.686528+00', '2027-01-08 11:07:39.694396+00', '2027-01-08 11:07:39.694396+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('room', 'left', 'shop', 6, 2, 'done', 'completed', '{closed}', '{"status":"done","value":"closed","context":{"guests":0},"children":{},"historyValue":{},"keyTag":"kjtkkjsbpg"}', 'b1', '2027-01-08 11:07:35.145351+00', '2027-01-08 11:07:43.338843+00', '2027-01-08 11:07:43.338843+00', DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('ticket', 'again', 'shop', 3, 1, 'active', 'running', '{steps.charge}', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"again"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"keyTag":"kjtkkjsbpg-1"}', 'ticket/again', '2027-01-08 11:07:39.872476+00', '2027-01-08 11:07:39.872476+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('order', 'packing', 'shop', 1, 2, 'active', 'running', '{steps.pack}', '{"value":"(upgrade Sagascope to read this snapshot)",
"referring":{"status":"active","value":{"steps":"pack"},"context":{"results":{"charge":	11	},"compensated":[],"error":null,"input":{"order":"packing"}},"children":{"pack":{"src":"pack","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"pack":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"keyTag":"kjtkkjsbpg"}}', 'order/packing', '2027-01-08 11:07:39.969151+00', '2027-01-08 11:07:39.981148+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.instance VALUES ('parcel', 'order/packing/kjtkkjsbpg/pack/1', 'shop', 2, 1, 'active', 'running', '{steps.label}', '{"status":"active","value":{"steps":"label"},"context":{"results":{},"compensated":[],"error":null,"input":{"order":"packing"}},"children":{"label":{"src":"label","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"label":{"revision":1}},"run":{"number":1,"revision":1},"keyTag":"kjtkkjsbpg","parent":{"machineId":"order","subject":"packing","ref":"pack","effectIds":["12"],"distrustsErrors":true,"pausesOnBugs":true}}', 'order/packing', '2027-01-08 11:07:40.027668+00', '2027-01-08 11:07:40.027668+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.lane_shard VALUES ('shop', 0, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537422+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 1, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537445+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 2, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537449+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 3, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537452+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 4, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537455+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 5, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537458+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 6, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.53746+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 7, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537463+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 8, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537465+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 9, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537468+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 10, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537471+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 11, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537473+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 12, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537476+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 13, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537478+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 14, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537534+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 15, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537537+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 16, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.53754+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 17, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537543+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 18, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537546+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 19, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537549+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 20, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537551+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 21, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537554+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 22, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537556+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 23, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537559+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 24, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537562+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 25, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537565+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 26, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537567+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 27, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.53757+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 28, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537573+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 29, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537576+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 30, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537579+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 31, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537582+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 32, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537584+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 33, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537587+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 34, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.53759+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 35, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537592+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 36, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537595+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 37, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537598+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 38, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.5376+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 39, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537603+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 40, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537618+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 41, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537622+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 42, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537625+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 43, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537628+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 44, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537631+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 45, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537634+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 46, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537637+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 47, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.53764+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 48, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537643+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 49, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537646+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 50, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537649+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 51, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537652+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 52, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537655+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 53, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537658+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 54, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.53766+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 55, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537663+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 56, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537666+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 57, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537669+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 58, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537672+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 59, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537675+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 60, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537678+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 61, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537681+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 62, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537684+00');
INSERT INTO sagascope.lane_shard VALUES ('shop', 63, 'vm:13872:a8358599', 1, '2027-01-08 11:07:51.537687+00');
INSERT INTO sagascope.left_effect VALUES ('gift', 'kept', 'gift', 'charge', false, '2027-01-08 11:07:30.711162+00');
INSERT INTO sagascope.letter_tally VALUES ('shop', '775603158f189c246ff34eb26257f13b.7504063e', 'order', 'start_conflict', 'sagascope.start', 'envelope', 'open', '2027-01-08 11:00:00+00', 1, 0, '@order');
INSERT INTO sagascope.letter_tally VALUES ('shop', '797d56c1891c7d837c8bd544a4cb4284.5a13990e', 'shop', 'missed_runs', 'sagascope.schedule.missed', 'envelope', 'open', '2027-01-08 11:00:00+00', 1, 0, '');
INSERT INTO sagascope.letter_tally VALUES ('shop', 'ac4d3c24b146ef905e0a88c0c7a74e1b.abd039bc', 'room', 'early_event', 'PAID', 'envelope', 'open', '2027-01-08 11:00:00+00', 1, 0, 'desk');
INSERT INTO sagascope.letter_tally VALUES ('shop', '6b81e46ea0569ec43d719192a1cfe15f.abd039bc', 'room', 'no_instance', 'PAID', 'envelope', 'open', '2027-01-08 11:00:00+00', 1, 0, 'desk');
INSERT INTO sagascope.machine VALUES ('order', 'shop', 1, '2027-01-08 11:07:25.744875+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.order.sagascope.start"}}]', 'null', '{}');
INSERT INTO sagascope.machine VALUES ('parcel', 'shop', 2, '2027-01-08 11:07:25.763089+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.parcel.sagascope.start"}}]', 'null', '{}');
INSERT INTO sagascope.machine VALUES ('ticket', 'shop', 3, '2027-01-08 11:07:25.777007+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.ticket.sagascope.start"}}]', 'null', '{}');
INSERT INTO sagascope.machine VALUES ('gift', 'shop', 4, '2027-01-08 11:07:25.785394+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.gift.sagascope.start"}}]', 'null', '{}');
INSERT INTO sagascope.machine VALUES ('closing', 'shop', 5, '2027-01-08 11:07:25.800534+00', 'events', '[{"takes":"input","route":{"topic":"shop.commands","type":"xsm.closing.sagascope.start"}}]', 'null', '{}');
INSERT INTO sagascope.machine VALUES ('room', 'shop', 6, '2027-01-08 11:07:25.809544+00', 'events', '[{"takes":"event","event":"GUEST","route":{"topic":"desk","type":"GUEST"}},{"takes":"event","event":"BOOK","route":{"topic":"desk","type":"BOOK"}},{"takes":"nothing"}]', 'null', '{}');
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (1, 'shop', 'order', '0.0.0', 'sha256:27ba6418243d54ffec6f12b4c757b1fa3cae6a2f41a1576b632d95673c6faba8', '15bbe8a734ebe1785d684c91e173f837be7ed8db4375cd094f0e639566b9809c', '{"id":"order","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","meta":{"defer":["PICKED_UP"]},"states":{"steps":{"initial":"charge","states":{"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#order.steps.pack"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}}],"meta":{"publish":{"type":"order.charge.completed"}}}],"onError":[{"target":["#order.failed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"order.charge.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}},"pack":{"invoke":[{"id":"pack","src":"pack","onDone":[{"target":["#order.steps.pickup"],"actions":[{"type":"sagaRecord","params":{"step":"pack"}}],"meta":{"publish":{"type":"order.pack.completed"}}}],"onError":[{"target":["#order.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"pack","reason":"error"}}],"meta":{"publish":{"type":"order.pack.failed"}}}]}],"meta":{"sagaStep":{"child":"parcel"}}},"pickup":{"on":{"PICKED_UP":[{"target":["#order.completed"],"actions":[{"type":"sagaReceive","params":{"step":"pickup"}}],"meta":{"publish":{"type":"order.pickup.completed"}}}]},"after":{"946080000000":[{"target":["#order.compensating.pack"],"actions":[{"type":"sagaFail","params":{"step":"pickup","reason":"timeout"}}],"meta":{"publish":{"type":"order.pickup.failed"}}}]}}}},"compensating":{"initial":"pack","states":{"pack":{"invoke":[{"id":"compensate_pack","src":"compensate_pack","onDone":[{"target":["#order.compensating.charge"],"actions":[{"type":"sagaCompensated","params":{"step":"pack"}}],"meta":{"publish":{"type":"order.pack.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"pack","reason":"compensation"}}]}]}]},"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#order.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}}],"meta":{"publish":{"type":"order.charge.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":[]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":[]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":[]}}}}', '{}', '2027-01-08 11:07:25.728884+00', NULL, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (2, 'shop', 'parcel', '0.0.0', 'sha256:4562f593497e51c17ca2a743c2d6a79a0a70c5ec6d62c1c819876b63de037387', 'b226cd557e78c77457d1bce23140b6a97bfc7d0a11fed85db0e4ee1ab25cbe3c', '{"id":"parcel","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"label","states":{"label":{"invoke":[{"id":"label","src":"label","onDone":[{"target":["#parcel.completed"],"actions":[{"type":"sagaRecord","params":{"step":"label"}}],"meta":{"publish":{"type":"parcel.label.completed"}}}],"onError":[{"target":["#parcel.failed"],"actions":[{"type":"sagaFail","params":{"step":"label","reason":"error"}}],"meta":{"publish":{"type":"parcel.label.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}}}},"compensating":{"initial":"label","states":{"label":{"invoke":[{"id":"compensate_label","src":"compensate_label","onDone":[{"target":["#parcel.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"label"}}],"meta":{"publish":{"type":"parcel.label.compensated"}}}],"onError":[{"target":["#parcel.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"label","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":[]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":[]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":[]}}}}', '{}', '2027-01-08 11:07:25.759299+00', 660000, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (3, 'shop', 'ticket', '0.0.0', 'sha256:d351b4581a962977a01355e098059bd616a6a267c9427f2051e73e2a0a0d0a6d', '0fdb07e40dce58ecafd4adecb1abee2c2e4093b1b155f35150ec7774b4492161', '{"id":"ticket","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"charge","states":{"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#ticket.completed"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}}],"meta":{"publish":{"type":"ticket.charge.completed"}}}],"onError":[{"target":["#ticket.failed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"ticket.charge.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}}}},"compensating":{"initial":"charge","states":{"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#ticket.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}}],"meta":{"publish":{"type":"ticket.charge.compensated"}}}],"onError":[{"target":["#ticket.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":[]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":[]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":[]}}}}', '{}', '2027-01-08 11:07:25.766211+00', 660000, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (4, 'shop', 'gift', '0.0.0', 'sha256:b3f784afb7d64ea25e5e731085349e59c57ca95f9c0690d487306c4c1a25ce3c', 'cd126c72b151a8838254d7b42c8e9de2185c75a1bf74ade36603f617dff4c586', '{"id":"gift","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"charge","states":{"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#gift.steps.deliver"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}}],"meta":{"publish":{"type":"gift.charge.completed"}}}],"onError":[{"target":["#gift.failed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"gift.charge.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}},"deliver":{"invoke":[{"id":"deliver","src":"deliver","onDone":[{"target":["#gift.completed"],"actions":[{"type":"sagaRecord","params":{"step":"deliver"}}],"meta":{"publish":{"type":"gift.deliver.completed"}}}],"onError":[{"target":["#gift.failed"],"actions":[{"type":"sagaFail","params":{"step":"deliver","reason":"error"}}],"meta":{"publish":{"type":"gift.deliver.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":[]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":[]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":[]}}}}', '{}', '2027-01-08 11:07:25.780388+00', 1320000, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (5, 'shop', 'closing', '0.0.0', 'sha256:c1aa3464bd2ed7df18bd0551c21d4dd6774c8dcab9465bf5a80e7155416240e9', '229ee1154d168c670ec8fa599e311c018cba8e6d979f7fcfa56609f742836cd9', '{"id":"closing","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"close","states":{"close":{"invoke":[{"id":"close","src":"close","onDone":[{"target":["#closing.completed"],"actions":[{"type":"sagaRecord","params":{"step":"close"}}],"meta":{"publish":{"type":"closing.close.completed"}}}],"onError":[{"target":["#closing.failed"],"actions":[{"type":"sagaFail","params":{"step":"close","reason":"error"}}],"meta":{"publish":{"type":"closing.close.failed"}}}]}],"meta":{"sagaStep":{"canPause":true,"isRetried":true}}}}},"completed":{"type":"final","entry":[{"type":"sagaNamesResults"}],"tags":["publish"],"meta":{"publishResults":[]}},"failed":{"type":"final","tags":["publish"],"meta":{"publishResults":[]}},"compensationFailed":{"type":"final","tags":["dead-letter","publish"],"meta":{"publishResults":[]}}}}', '{}', '2027-01-08 11:07:25.792719+00', 660000, NULL, NULL);
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES (6, 'shop', 'room', '0.0.0', 'sha256:bd5268d8627b4e71189d959d348c4109154213874fad907e502872da3fb36253', 'c67ce8bfab04d6c9a7b8325e9592030489922befed55822262a4f3ad4c363b69', '{"id":"room","context":{"guests":0},"initial":"open","states":{"open":{"on":{"GUEST":[{"actions":[{"type":"count"}]}],"BOOK":[{"target":["reserving"]}]}},"reserving":{"on":{"LEAVE":[{"target":["closed"]}]},"invoke":[{"id":"0.room.reserving","src":"reserve","onDone":[{"target":["unpaid"]}]}]},"unpaid":{"on":{"PAID":[{"target":["closed"]}]}},"closed":{"type":"final"}}}', '{}', '2027-01-08 11:07:25.807036+00', NULL, NULL, NULL);
INSERT INTO sagascope.observed_index VALUES (true, '0653f1b1d3210f5fceb7b1d2c16286475d1b2bdc0f217cde4cb66438da2d8615', '[{"from":0,"to":0,"noticedMs":1799406448425.581},{"from":32}]', '2027-01-08 11:07:43.053221+00', NULL, '2027-01-08 11:07:48.963042+00');
INSERT INTO sagascope.observed_order VALUES (3364101099847637124, -315354235852350531, '2027-01-08 11:07:38.681555+00', true, '{1799406458681.555}', '{22}', 22, '2027-01-08 11:07:38.681555+00');
INSERT INTO sagascope.observed_order VALUES (7202432855198712212, -6469943209375183749, '2027-01-08 11:07:38.683038+00', false, '{1799406458682.962,1799406458683.038}', '{23,24}', 24, '2027-01-08 11:07:38.683038+00');
INSERT INTO sagascope.observed_step VALUES (-6469943209375183749, '', '[{"event":"cart.placed","service":"checkout","topic":"bus"},{"event":"cart.shipped","service":"courier","topic":"bus"}]', NULL, 0, NULL, '-infinity');
INSERT INTO sagascope.observed_step VALUES (-315354235852350531, '', '[{"event":"cart.placed","service":"checkout","topic":"bus"}]', '{"of":2,"firstMs":1799406458681.555,"next":[{"event":"cart.shipped","service":"courier","topic":"bus","count":1}],"after":{"event":"cart.placed","service":"checkout","topic":"bus"},"trigger":{"event":"cart.placed","service":"checkout","topic":"bus"},"isEnd":false}', 2, '2027-01-08 11:07:38.973785+00', '2027-01-08 11:12:38.973785+00');
INSERT INTO sagascope.observed_visit VALUES (3364101099847637124, -315354235852350531, '2027-01-08 11:07:38.681555+00');
INSERT INTO sagascope.observed_visit VALUES (7202432855198712212, -315354235852350531, '2027-01-08 11:07:38.682962+00');
INSERT INTO sagascope.observed_visit VALUES (7202432855198712212, -6469943209375183749, '2027-01-08 11:07:38.683038+00');
INSERT INTO sagascope.observer VALUES ('shop', 'checkout', 'bus', NULL, '{cart.placed}', '2027-01-08 11:07:25.814902+00', '{}', NULL);
INSERT INTO sagascope.observer VALUES ('shop', 'courier', 'bus', NULL, '{cart.shipped}', '2027-01-08 11:07:25.815027+00', '{cart.shipped}', NULL);
INSERT INTO sagascope.order_field VALUES (1, 'c8', 7202432855198712212, 'C-8', true);
INSERT INTO sagascope.order_field VALUES (1, '8', 7202432855198712212, 'C-8', false);
INSERT INTO sagascope.order_field VALUES (1, '7', 3364101099847637124, 'C-7', false);
INSERT INTO sagascope.order_field VALUES (1, 'c7', 3364101099847637124, 'C-7', true);
INSERT INTO sagascope.project_revision VALUES ('shop', '9a6e056beae6931797b2421047d28268564ad185cb1c5f855360bd40532776f6', 1, true, NULL, '{}');
INSERT INTO sagascope.redaction_rule VALUES ('shop', '', '{}', '2027-01-08 11:07:25.81653+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'order', '{}', '2027-01-08 11:07:25.816704+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'parcel', '{}', '2027-01-08 11:07:25.816713+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'ticket', '{}', '2027-01-08 11:07:25.816719+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'gift', '{}', '2027-01-08 11:07:25.816723+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'closing', '{}', '2027-01-08 11:07:25.816728+00');
INSERT INTO sagascope.redaction_rule VALUES ('shop', 'room', '{}', '2027-01-08 11:07:25.816732+00');
INSERT INTO sagascope.revision_lease VALUES ('01a2f4fb-6458-7697-a971-eceb541632dc', 'shop', 1, '2027-01-08 11:07:41.056325+00');
INSERT INTO sagascope.saga_failure VALUES ('gift', 'kept', 3, '2027-01-08 11:07:30.711162+00', '46c6bb21ff0435e77d94bb3e9b87b1d3.3065db38', 'deliver', 'error', 'no such address');
INSERT INTO sagascope.schedule VALUES ('shop', 'leap', '{"name":"leap","cron":"0 0 29 2 *","timeZone":"UTC","input":{},"missed":"latest","missedAfterMs":60000,"overlap":"allow","target":{"machine":"closing"}}', '2028-02-29 00:00:00+00', '2024-02-29 00:00:00+00', false, 'leap-2024-02-29T00:00:00Z', '[{"kind":"scheduled","scheduledFor":"2024-02-29T00:00:00Z","subject":"leap-2024-02-29T00:00:00Z","machine":"closing"},{"kind":"skipped","reason":"missed","scheduledFor":"2020-02-29T00:00:00Z","until":"2020-02-29T00:00:00Z"}]', '{"missed":1}', NULL);
INSERT INTO sagascope.searchable_field OVERRIDING SYSTEM VALUE VALUES (1, 'shop', '', 'customer', '[{}]', '2027-01-08 11:07:25.818385+00', NULL, false, '87502e87-efb2-4fba-a35b-9571ec62a44a', '2027-01-08 11:07:25.818346+00', 'checkout', 'bus', NULL);
INSERT INTO sagascope.setting VALUES ('keys.installation', '"kjtkkjsbpg"', '2027-01-08 11:07:16.613526+00');
INSERT INTO sagascope.setting VALUES ('erasure.salt', '"fe436878-70f8-4132-8660-08a887dfd188"', '2027-01-08 11:07:16.61396+00');
INSERT INTO sagascope.setting VALUES ('schema.shop', '"public"', '2027-01-08 11:07:25.712581+00');
INSERT INTO sagascope.setting VALUES ('retention.shop', '{"policy":{},"letters":{}}', '2027-01-08 11:07:25.994562+00');
INSERT INTO sagascope.subscription VALUES ('desk', 'GUEST', 'room', 'queue', 'shop', NULL, '2027-01-08 11:07:25.812985+00', NULL);
INSERT INTO sagascope.subscription VALUES ('desk', 'BOOK', 'room', 'queue', 'shop', NULL, '2027-01-08 11:07:25.813206+00', NULL);
INSERT INTO sagascope.subscription VALUES ('desk', 'LEAVE', 'room', 'queue', 'shop', NULL, '2027-01-08 11:07:25.813221+00', NULL);
INSERT INTO sagascope.subscription VALUES ('desk', 'PAID', 'room', 'queue', 'shop', NULL, '2027-01-08 11:07:25.813229+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.order.sagascope.start', 'order', 'queue', 'shop', 'sagascope.start', '2027-01-08 11:07:25.813237+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.order.PICKED_UP', 'order', 'queue', 'shop', 'PICKED_UP', '2027-01-08 11:07:25.813245+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.parcel.sagascope.start', 'parcel', 'queue', 'shop', 'sagascope.start', '2027-01-08 11:07:25.813254+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.ticket.sagascope.start', 'ticket', 'queue', 'shop', 'sagascope.start', '2027-01-08 11:07:25.813268+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.gift.sagascope.start', 'gift', 'queue', 'shop', 'sagascope.start', '2027-01-08 11:07:25.813277+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.closing.sagascope.start', 'closing', 'queue', 'shop', 'sagascope.start', '2027-01-08 11:07:25.813287+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', 'xsm.room.sagascope.start', 'room', 'queue', 'shop', 'sagascope.start', '2027-01-08 11:07:25.813295+00', NULL);
INSERT INTO sagascope.subscription VALUES ('events', '*', 'shop', 'queue', 'shop', NULL, '2027-01-08 11:07:25.813303+00', NULL);
INSERT INTO sagascope.subscription VALUES ('desk', '*', 'shop', 'queue', 'shop', NULL, '2027-01-08 11:07:25.813307+00', NULL);
INSERT INTO sagascope.subscription VALUES ('shop.commands', '*', 'shop', 'queue', 'shop', NULL, '2027-01-08 11:07:25.813313+00', NULL);
INSERT INTO sagascope.timer VALUES ('order', 'waiting', 'xstate.after.946080000000.order.steps.pickup', 'shop', 15, 3, 'xstate.after.946080000000.order.steps.pickup', 'after.946080000000', 'steps.pickup', '01a2f4fb-7735-740e-aa88-5cf628aad5ee', 0, '2027-01-08 11:07:31.169096+00', '2056-12-31 11:07:31.169095+00', 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.topic VALUES ('events', 'shop', '2027-01-08 11:07:25.811184+00', NULL);
INSERT INTO sagascope.topic VALUES ('desk', 'shop', '2027-01-08 11:07:25.811559+00', NULL);
INSERT INTO sagascope.topic VALUES ('shop.commands', 'shop', '2027-01-08 11:07:25.811572+00', NULL);
INSERT INTO sagascope.topic VALUES ('bus', 'shop', '2027-01-08 11:07:25.811577+00', NULL);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-08 11:00:00+00', 'shop', 'gift', 1, 0, 1, 0, 0, 0, 3, 3, 1, 0, 0, 2, 0, 1);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-08 11:07:00+00', 'shop', 'gift', 1, 0, 1, 0, 0, 0, 3, 3, 1, 0, 0, 2, 0, 1);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'gift', 1, 0, 1, 0, 0, 0, 3, 3, 1, 0, 0, 2, 0, 1);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-08 11:00:00+00', 'shop', 'room', 2, 0, 0, 0, 0, 0, 2, 0, 4, 0, 2, 1, 0, 0);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-08 11:07:00+00', 'shop', 'room', 2, 0, 0, 0, 0, 0, 2, 0, 4, 0, 2, 1, 0, 0);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'room', 2, 0, 0, 0, 0, 0, 2, 0, 4, 0, 2, 1, 0, 0);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-08 11:00:00+00', 'shop', 'closing', 1, 1, 0, 0, 0, 0, 2, 2, 1, 0, 0, 1, 0, 0);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-08 11:00:00+00', 'shop', 'order', 2, 0, 0, 0, 0, 0, 5, 5, 3, 0, 1, 4, 0, 0);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-08 11:00:00+00', 'shop', 'parcel', 2, 1, 0, 0, 0, 0, 3, 2, 2, 0, 0, 2, 0, 0);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-08 11:00:00+00', 'shop', 'shop', 0, 0, 0, 0, 0, 0, 0, 0, 14, 0, 1, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('hour', '2027-01-08 11:00:00+00', 'shop', 'ticket', 3, 2, 0, 0, 0, 0, 5, 4, 3, 0, 0, 3, 0, 0);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-08 11:07:00+00', 'shop', 'closing', 1, 1, 0, 0, 0, 0, 2, 2, 1, 0, 0, 1, 0, 0);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-08 11:07:00+00', 'shop', 'order', 2, 0, 0, 0, 0, 0, 5, 5, 3, 0, 1, 4, 0, 0);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-08 11:07:00+00', 'shop', 'parcel', 2, 1, 0, 0, 0, 0, 3, 2, 2, 0, 0, 2, 0, 0);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-08 11:07:00+00', 'shop', 'shop', 0, 0, 0, 0, 0, 0, 0, 0, 14, 0, 1, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('minute', '2027-01-08 11:07:00+00', 'shop', 'ticket', 3, 2, 0, 0, 0, 0, 5, 4, 3, 0, 0, 3, 0, 0);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'closing', 1, 1, 0, 0, 0, 0, 2, 2, 1, 0, 0, 1, 0, 0);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'order', 2, 0, 0, 0, 0, 0, 5, 5, 3, 0, 1, 4, 0, 0);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'parcel', 2, 1, 0, 0, 0, 0, 3, 2, 2, 0, 0, 2, 0, 0);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'shop', 0, 0, 0, 0, 0, 0, 0, 0, 14, 0, 1, 0, 0, 0);
INSERT INTO sagascope.work_count VALUES ('total', '1970-01-01 00:00:00+00', 'shop', 'ticket', 3, 2, 0, 0, 0, 0, 5, 4, 3, 0, 0, 3, 0, 0);
INSERT INTO sagascope.work_entry VALUES ('2027-01-08 11:07:43.341732+00', 'shop', 'room', 0, 1, 0, 0, 0, 0, 1, 0, 1, 0, 0, 0, 0, 0);
INSERT INTO sagascope.worker VALUES ('vm:13872:a8358599', 'shop', 'vm', 13872, '0.11.0', '[{"machineId":"order","version":"0.0.0"},{"machineId":"parcel","version":"0.0.0"},{"machineId":"ticket","version":"0.0.0"},{"machineId":"gift","version":"0.0.0"},{"machineId":"closing","version":"0.0.0"},{"machineId":"room","version":"0.0.0"}]', 14156, '2027-01-08 11:07:26.308743+00', '2027-01-08 11:07:26.26634+00', '2027-01-08 11:07:41.535209+00', NULL, NULL, '2027-01-08 11:07:41.535209+00', '{}', NULL, NULL, '[{"keyId":"k1","fingerprint":"2c3767eca986"}]', NULL, '0.11.0', NULL, false);
SELECT pg_catalog.setval('sagascope.alert_notice_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.asyncapi_document_id_seq', 7, true);
SELECT pg_catalog.setval('sagascope.call_permit_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.delivery_id_seq', 29, true);
SELECT pg_catalog.setval('sagascope.effect_id_seq', 13, true);
SELECT pg_catalog.setval('sagascope.event_seq', 32, true);
SELECT pg_catalog.setval('sagascope.feed_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.feed_stream_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.instance_field_change_no_seq', 2, true);
SELECT pg_catalog.setval('sagascope.left_effect_change_no_seq', 1, true);
SELECT pg_catalog.setval('sagascope.letter_selection_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_tally_change_no_seq', 4, true);
SELECT pg_catalog.setval('sagascope.machine_version_id_seq', 6, true);
SELECT pg_catalog.setval('sagascope.outbox_message_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.replay_job_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.scheduled_event_seq', 1, false);
SELECT pg_catalog.setval('sagascope.searchable_field_id_seq', 1, true);
ALTER TABLE ONLY sagascope._prisma_migrations
    ADD CONSTRAINT _prisma_migrations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.abandoned_call
    ADD CONSTRAINT abandoned_call_pkey PRIMARY KEY (effect_id);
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
ALTER TABLE ONLY sagascope.broker_survey
    ADD CONSTRAINT broker_survey_pkey PRIMARY KEY (project, broker);
ALTER TABLE ONLY sagascope.call_permit
    ADD CONSTRAINT call_permit_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.dead_letter_occurrence
    ADD CONSTRAINT dead_letter_occurrence_pkey PRIMARY KEY (letter_id, number);
ALTER TABLE ONLY sagascope.dead_letter
    ADD CONSTRAINT dead_letter_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.dead_letter
    ADD CONSTRAINT dead_letter_work_key_project_consumer_key UNIQUE (work_key, project, consumer);
ALTER TABLE ONLY sagascope.deleted_instance
    ADD CONSTRAINT deleted_instance_pkey PRIMARY KEY (digest);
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
ALTER TABLE ONLY sagascope.event_p20270114
    ADD CONSTRAINT event_p20270114_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270115
    ADD CONSTRAINT event_p20270115_pkey PRIMARY KEY (seq, recorded_at);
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
ALTER TABLE ONLY sagascope.history_p20270114
    ADD CONSTRAINT history_p20270114_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270115
    ADD CONSTRAINT history_p20270115_pkey PRIMARY KEY (machine_id, subject, revision, at);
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
ALTER TABLE ONLY sagascope.left_effect_change
    ADD CONSTRAINT left_effect_change_pkey PRIMARY KEY (no);
ALTER TABLE ONLY sagascope.left_effect
    ADD CONSTRAINT left_effect_pkey PRIMARY KEY (machine_id, subject, step_machine_id, step);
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
ALTER TABLE ONLY sagascope.observed_index
    ADD CONSTRAINT observed_index_pkey PRIMARY KEY (is_only);
ALTER TABLE ONLY sagascope.observed_order
    ADD CONSTRAINT observed_order_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.observed_step
    ADD CONSTRAINT observed_step_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.observed_visit
    ADD CONSTRAINT observed_visit_pkey PRIMARY KEY (order_id, step_id);
ALTER TABLE ONLY sagascope.observer
    ADD CONSTRAINT observer_pkey PRIMARY KEY (project, name, topic);
ALTER TABLE ONLY sagascope.operator_command
    ADD CONSTRAINT operator_command_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.order_field
    ADD CONSTRAINT order_field_pkey PRIMARY KEY (field_id, key, order_id);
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
ALTER TABLE ONLY sagascope.receiver_reading
    ADD CONSTRAINT receiver_reading_pkey PRIMARY KEY (project, topic, address);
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
ALTER TABLE ONLY sagascope.stall
    ADD CONSTRAINT stall_pkey PRIMARY KEY (key);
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
CREATE INDEX deleted_instance_expiry_idx ON sagascope.deleted_instance USING btree (expires_on);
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
CREATE INDEX event_p20270114_causation_id_idx ON sagascope.event_p20270114 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270114_correlation_id_seq_idx ON sagascope.event_p20270114 USING btree (correlation_id, seq);
CREATE INDEX event_p20270114_id_idx ON sagascope.event_p20270114 USING btree (id);
CREATE INDEX event_p20270114_subject_seq_idx ON sagascope.event_p20270114 USING btree (subject, seq);
CREATE INDEX event_p20270115_causation_id_idx ON sagascope.event_p20270115 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270115_correlation_id_seq_idx ON sagascope.event_p20270115 USING btree (correlation_id, seq);
CREATE INDEX event_p20270115_id_idx ON sagascope.event_p20270115 USING btree (id);
CREATE INDEX event_p20270115_subject_seq_idx ON sagascope.event_p20270115 USING btree (subject, seq);
CREATE INDEX feed_stream_idx ON sagascope.feed USING btree (stream_id);
CREATE INDEX history_cause_idx ON ONLY sagascope.history USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_default_cause_id_idx ON sagascope.history_default USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270108_cause_id_idx ON sagascope.history_p20270108 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270109_cause_id_idx ON sagascope.history_p20270109 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270110_cause_id_idx ON sagascope.history_p20270110 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270111_cause_id_idx ON sagascope.history_p20270111 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270112_cause_id_idx ON sagascope.history_p20270112 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270113_cause_id_idx ON sagascope.history_p20270113 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270114_cause_id_idx ON sagascope.history_p20270114 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270115_cause_id_idx ON sagascope.history_p20270115 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_result_expiry_idx ON sagascope.history_result USING btree (last_step_at);
CREATE INDEX history_result_subject_idx ON sagascope.history_result USING btree (subject);
CREATE INDEX inbox_expiry_idx ON sagascope.inbox USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX inbox_recorded_idx ON sagascope.inbox USING brin (recorded_at);
CREATE INDEX inbox_review_idx ON sagascope.inbox USING btree (review_at) WHERE (review_at IS NOT NULL);
CREATE INDEX instance_active_idx ON sagascope.instance USING btree (machine_id, phase, started_at, subject) WHERE (status = 'active'::text);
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
CREATE INDEX left_effect_change_instance_idx ON sagascope.left_effect_change USING btree (machine_id, subject);
CREATE INDEX left_effect_time_idx ON sagascope.left_effect USING btree (ended_at);
CREATE INDEX letter_note_cause_idx ON sagascope.letter_note USING btree (fingerprint, at);
CREATE INDEX letter_selection_created_idx ON sagascope.letter_selection USING btree (created_at DESC, id);
CREATE INDEX observed_order_step_idx ON sagascope.observed_order USING btree (step_id, is_open, arrived_at);
CREATE INDEX observed_visit_step_idx ON sagascope.observed_visit USING btree (step_id, arrived_at);
CREATE INDEX operator_command_finished_idx ON sagascope.operator_command USING btree (finished_at) WHERE ((finished_at IS NOT NULL) AND ((parameters ->> 'jobId'::text) IS NULL));
CREATE INDEX operator_command_letter_idx ON sagascope.operator_command USING btree (((target ->> 'letterId'::text)), requested_at DESC);
CREATE UNIQUE INDEX operator_command_message_idx ON sagascope.operator_command USING btree (project, message_key) WHERE ((message_key IS NOT NULL) AND (status = ANY (ARRAY['waiting'::text, 'running'::text])));
CREATE INDEX operator_command_open_idx ON sagascope.operator_command USING btree (project, requested_at) WHERE (status = ANY (ARRAY['waiting'::text, 'running'::text]));
CREATE INDEX operator_command_requested_idx ON sagascope.operator_command USING btree (requested_at DESC);
CREATE INDEX order_field_order_idx ON sagascope.order_field USING btree (order_id);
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
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270114_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270114_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270114_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270114_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270114_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270115_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270115_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270115_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270115_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270115_subject_seq_idx;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_default_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_default_pkey;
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
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270114_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270114_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270115_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270115_pkey;
CREATE TRIGGER alert_incident_kept BEFORE UPDATE OF silent_since, recovered_at ON sagascope.alert FOR EACH ROW WHEN ((old.signal = 'incident'::text)) EXECUTE FUNCTION sagascope.keep_incident_alert();
ALTER TABLE sagascope.alert DISABLE TRIGGER alert_incident_kept;
CREATE TRIGGER alert_notice_misread BEFORE UPDATE OF attempts ON sagascope.alert_notice FOR EACH ROW WHEN (((new.attempts > old.attempts) AND (NOT (new.claimed_at IS DISTINCT FROM old.claimed_at)))) EXECUTE FUNCTION sagascope.skip_misread_notice();
ALTER TABLE sagascope.alert_notice DISABLE TRIGGER alert_notice_misread;
CREATE TRIGGER api_token_creator BEFORE INSERT ON sagascope.api_token FOR EACH ROW WHEN (((new.user_id IS NULL) AND (new.parent_ids = '{}'::text[]))) EXECUTE FUNCTION sagascope.resolve_token_creator();
ALTER TABLE sagascope.api_token DISABLE TRIGGER api_token_creator;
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
CREATE TRIGGER dead_letter_outcome_changed AFTER INSERT OR UPDATE OF resolution, resolved_at ON sagascope.dead_letter FOR EACH ROW WHEN ((new.reason = 'unknown_outcome'::text)) EXECUTE FUNCTION sagascope.note_late_evidence();
CREATE TRIGGER effect_lease_changed AFTER UPDATE OF leased_by ON sagascope.effect FOR EACH ROW WHEN (((new.queue <> ''::text) AND (new.status = 'pending'::text) AND ((old.leased_by IS NULL) <> (new.leased_by IS NULL)))) EXECUTE FUNCTION sagascope.move_call_timeout();
CREATE TRIGGER effect_outcome_changed AFTER UPDATE OF late, found ON sagascope.effect FOR EACH ROW WHEN ((old.status <> 'pending'::text)) EXECUTE FUNCTION sagascope.note_late_evidence();
CREATE TRIGGER effect_release AFTER UPDATE OF started_at ON sagascope.effect FOR EACH ROW EXECUTE FUNCTION sagascope.refuse_old_worker();
ALTER TABLE sagascope.effect DISABLE TRIGGER effect_release;
CREATE TRIGGER event_corrected AFTER UPDATE ON sagascope.event FOR EACH STATEMENT EXECUTE FUNCTION sagascope.reset_observed_index();
CREATE TRIGGER event_deleted AFTER DELETE ON sagascope.event REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION sagascope.delete_order_fields();
CREATE TRIGGER event_erased BEFORE INSERT ON sagascope.event FOR EACH ROW WHEN ((new.revision IS NULL)) EXECUTE FUNCTION sagascope.skip_erased_event();
CREATE TRIGGER event_release AFTER INSERT ON sagascope.event FOR EACH STATEMENT EXECUTE FUNCTION sagascope.require_stated_release();
CREATE TRIGGER instance_added AFTER INSERT ON sagascope.instance REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION sagascope.note_field_changes();
CREATE TRIGGER instance_added_failed AFTER INSERT ON sagascope.instance FOR EACH ROW WHEN ((new.phase = ANY (ARRAY['compensated'::text, 'failed'::text]))) EXECUTE FUNCTION sagascope.note_saga_failure();
CREATE TRIGGER instance_added_rolled_back AFTER INSERT ON sagascope.instance FOR EACH ROW WHEN ((new.phase = ANY (ARRAY['compensated'::text, 'cancelled'::text]))) EXECUTE FUNCTION sagascope.note_rollback();
CREATE TRIGGER instance_changed AFTER UPDATE ON sagascope.instance REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION sagascope.note_field_changes();
CREATE TRIGGER instance_deleted AFTER DELETE ON sagascope.instance REFERENCING OLD TABLE AS deleted FOR EACH STATEMENT EXECUTE FUNCTION sagascope.count_deleted_instances();
CREATE TRIGGER instance_failure_changed AFTER UPDATE ON sagascope.instance FOR EACH ROW WHEN (((new.phase = ANY (ARRAY['compensated'::text, 'failed'::text])) OR (old.phase = ANY (ARRAY['compensated'::text, 'failed'::text])))) EXECUTE FUNCTION sagascope.note_saga_failure();
CREATE TRIGGER instance_rollback_changed AFTER UPDATE ON sagascope.instance FOR EACH ROW WHEN (((new.phase = ANY (ARRAY['compensated'::text, 'cancelled'::text])) OR (old.phase = ANY (ARRAY['compensated'::text, 'cancelled'::text])))) EXECUTE FUNCTION sagascope.note_rollback();
CREATE TRIGGER operator_command_misread BEFORE INSERT OR UPDATE OF claimed_by ON sagascope.operator_command FOR EACH ROW WHEN ((new.status = 'running'::text)) EXECUTE FUNCTION sagascope.refuse_misread_command();
ALTER TABLE sagascope.operator_command DISABLE TRIGGER operator_command_misread;
CREATE TRIGGER operator_command_readable BEFORE UPDATE OF result ON sagascope.operator_command FOR EACH ROW WHEN (((strpos((new.result)::text, (chr(92) || 'u'::text)) > 0) OR (strpos((new.parameters)::text, (chr(92) || 'u'::text)) > 0))) EXECUTE FUNCTION sagascope.make_command_readable();
CREATE TRIGGER operator_command_release AFTER INSERT OR UPDATE OF claimed_by ON sagascope.operator_command FOR EACH ROW WHEN ((new.claimed_by IS NOT NULL)) EXECUTE FUNCTION sagascope.refuse_old_worker();
ALTER TABLE sagascope.operator_command DISABLE TRIGGER operator_command_release;
CREATE TRIGGER order_added AFTER INSERT ON sagascope.observed_order REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION sagascope.note_order_changes();
CREATE TRIGGER order_changed AFTER UPDATE ON sagascope.observed_order REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION sagascope.note_order_changes();
CREATE TRIGGER replay_job_approved BEFORE INSERT ON sagascope.replay_job FOR EACH ROW WHEN (((NOT new.dry_run) AND (new.approved_by IS NULL))) EXECUTE FUNCTION sagascope.refuse_unapproved_job();
CREATE TRIGGER scheduled_event_erased BEFORE INSERT ON sagascope.scheduled_event FOR EACH ROW EXECUTE FUNCTION sagascope.skip_erased_event();
CREATE TRIGGER scheduled_event_release AFTER INSERT OR DELETE ON sagascope.scheduled_event FOR EACH STATEMENT EXECUTE FUNCTION sagascope.require_stated_release();
CREATE TRIGGER timer_release AFTER UPDATE OF taken_by ON sagascope.timer FOR EACH ROW EXECUTE FUNCTION sagascope.refuse_old_worker();
ALTER TABLE sagascope.timer DISABLE TRIGGER timer_release;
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
ALTER TABLE ONLY sagascope.left_effect_change
    ADD CONSTRAINT left_effect_change_machine_id_subject_fkey FOREIGN KEY (machine_id, subject) REFERENCES sagascope.instance(machine_id, subject) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.left_effect
    ADD CONSTRAINT left_effect_machine_id_subject_fkey FOREIGN KEY (machine_id, subject) REFERENCES sagascope.instance(machine_id, subject) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.letter_selection_item
    ADD CONSTRAINT letter_selection_item_selection_no_fkey FOREIGN KEY (selection_no) REFERENCES sagascope.letter_selection(no) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.machine
    ADD CONSTRAINT machine_chart_id_fkey FOREIGN KEY (chart_id) REFERENCES sagascope.machine_version(id);
ALTER TABLE ONLY sagascope.observed_visit
    ADD CONSTRAINT observed_visit_order_id_fkey FOREIGN KEY (order_id) REFERENCES sagascope.observed_order(id) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.order_field
    ADD CONSTRAINT order_field_field_id_fkey FOREIGN KEY (field_id) REFERENCES sagascope.searchable_field(id) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.order_field
    ADD CONSTRAINT order_field_order_id_fkey FOREIGN KEY (order_id) REFERENCES sagascope.observed_order(id) ON DELETE CASCADE;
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
