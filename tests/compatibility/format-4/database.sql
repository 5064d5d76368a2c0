-- A database in format 4, written by commit a43e38e6 running project.ts with TRAVEL_RELEASE=1. Do not edit or regenerate it.
-- An operator skipped the refunds of 'skipped' and 'flat-skipped', resumed the parents of the first, and resolved the dead letter of 'resolved'.
-- The worker was then killed during its service calls; books.txt lists the calls that had taken effect.
-- Dumped with `pg_dump --no-owner --no-privileges --inserts`, without the rows of asyncapi_document, which format 1 covers.
-- Comments and the folders in stack traces were removed.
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
CREATE FUNCTION sagascope.letter_state(resolved_at timestamp with time zone, archived_at timestamp with time zone) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$ SELECT CASE WHEN archived_at IS NOT NULL THEN 'archived' WHEN resolved_at IS NOT NULL THEN 'resolved' ELSE 'open' END $$;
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
CREATE FUNCTION sagascope.refuse_unapproved_job() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF EXISTS (SELECT FROM sagascope.setting WHERE key = 'approval.required' AND value::text = 'true') THEN
    RAISE EXCEPTION 'a real bulk job needs approval by a second person; request it with the current version of Sagascope';
  END IF;
  RETURN NEW;
END $$;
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
SET default_tablespace = '';
SET default_table_access_method = heap;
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
CREATE TABLE sagascope.event_p20261229 (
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
CREATE TABLE sagascope.event_p20261230 (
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
CREATE TABLE sagascope.event_p20261231 (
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
CREATE TABLE sagascope.event_p20270101 (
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
CREATE TABLE sagascope.history_p20261229 (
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
CREATE TABLE sagascope.history_p20261230 (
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
CREATE TABLE sagascope.history_p20261231 (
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
CREATE TABLE sagascope.history_p20270101 (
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
    CONSTRAINT letter_selection_purpose_check CHECK ((purpose = ANY (ARRAY['replay'::text, 'resolve'::text, 'archive'::text, 'restore'::text, 'assign'::text, 'send'::text, 'resume'::text, 'cancel'::text, 'migrate'::text, 'compensate'::text, 'preview'::text, 'restart'::text, 'retry'::text])))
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
    starts json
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
    CONSTRAINT replay_job_kind_check CHECK ((kind = ANY (ARRAY['replay'::text, 'resolve'::text, 'send'::text, 'resume'::text, 'cancel'::text, 'migrate'::text, 'compensate'::text, 'restart'::text, 'retry'::text]))),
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
    stalled_on text
)
WITH (autovacuum_vacuum_scale_factor='0.1', autovacuum_vacuum_threshold='500');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_default DEFAULT;
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261229 FOR VALUES FROM ('2026-12-29 00:00:00+00') TO ('2026-12-30 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261230 FOR VALUES FROM ('2026-12-30 00:00:00+00') TO ('2026-12-31 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261231 FOR VALUES FROM ('2026-12-31 00:00:00+00') TO ('2027-01-01 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270101 FOR VALUES FROM ('2027-01-01 00:00:00+00') TO ('2027-01-02 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270102 FOR VALUES FROM ('2027-01-02 00:00:00+00') TO ('2027-01-03 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270103 FOR VALUES FROM ('2027-01-03 00:00:00+00') TO ('2027-01-04 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270104 FOR VALUES FROM ('2027-01-04 00:00:00+00') TO ('2027-01-05 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270105 FOR VALUES FROM ('2027-01-05 00:00:00+00') TO ('2027-01-06 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_default DEFAULT;
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261229 FOR VALUES FROM ('2026-12-29 00:00:00+00') TO ('2026-12-30 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261230 FOR VALUES FROM ('2026-12-30 00:00:00+00') TO ('2026-12-31 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261231 FOR VALUES FROM ('2026-12-31 00:00:00+00') TO ('2027-01-01 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270101 FOR VALUES FROM ('2027-01-01 00:00:00+00') TO ('2027-01-02 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270102 FOR VALUES FROM ('2027-01-02 00:00:00+00') TO ('2027-01-03 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270103 FOR VALUES FROM ('2027-01-03 00:00:00+00') TO ('2027-01-04 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270104 FOR VALUES FROM ('2027-01-04 00:00:00+00') TO ('2027-01-05 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270105 FOR VALUES FROM ('2027-01-05 00:00:00+00') TO ('2027-01-06 00:00:00+00');
INSERT INTO sagascope._prisma_migrations VALUES
	('287bbbf7-7fb1-422a-9872-3899a63b3254', 'e0f0745d7a57457557d490549110e94739b0c76ed552b1f82a62a6c4f6cb0ec0', '2026-12-29 03:52:07.258697+00', '20261129220000_first_tables', NULL, NULL, '2026-12-29 03:52:07.030339+00', 1),
	('e10fbcff-11a5-4c0b-95b1-2d7ae7b26c43', '5ecd1c1c7ea54e25dd1d88d479dd91af7f8c8abebfba2ccf77a0ff9973d92705', '2026-12-29 03:52:07.272136+00', '20261130000000_checked_changes', NULL, NULL, '2026-12-29 03:52:07.262295+00', 1),
	('4301c841-80a6-4c89-a7d8-447883b94d20', '0cd8d7cfd7f2a1b29a8c83777b3bd9adb621f70fd144445b426b9152afe4bdec', '2026-12-29 03:52:07.279631+00', '20261130010000_operator_actions', NULL, NULL, '2026-12-29 03:52:07.273071+00', 1),
	('0eb4bc42-076b-449b-b53f-f6ef8c17fdce', 'bc302d181ef99b2b1b8d72105646b6de977a631574df218670fd2ae30dd8f016', '2026-12-29 03:52:07.303057+00', '20261130020000_feeds', NULL, NULL, '2026-12-29 03:52:07.280804+00', 1),
	('5a21b06b-adb3-4d41-9982-243feae78f63', '3c3978b54427f1ebb92e1e81a0052b5e18ca8c372bc0cc9fccc013176842397c', '2026-12-29 03:52:07.310838+00', '20261130030000_observers', NULL, NULL, '2026-12-29 03:52:07.304028+00', 1),
	('d1fdcaa6-b159-4844-8cb7-157e3e69a6ed', '7388c322cd6c5afca04362f5a1ebca5e19c63b8131e1724de22e2193068216d1', '2026-12-29 03:52:07.316983+00', '20261201000000_lost_sessions', NULL, NULL, '2026-12-29 03:52:07.312251+00', 1),
	('7b8c32f1-c62f-40ce-ab06-f53e8ab192ae', 'ce0973de962f9cb85dc61a0612aa615023e2af8132fe58fa3574d7e8c24ed403', '2026-12-29 03:52:07.335108+00', '20261201100000_outbox_table', NULL, NULL, '2026-12-29 03:52:07.317673+00', 1),
	('d7153463-0d87-4dd4-add7-0169f1ba9b51', '996a7f49e3292697e9110fe4c99b3bc2daddc7ee7930256712d00b1d66bda9f3', '2026-12-29 03:52:07.345453+00', '20261201110000_scheduled_events', NULL, NULL, '2026-12-29 03:52:07.337417+00', 1),
	('f77de0f6-7917-4b22-aff9-8e883eff91ea', '596af120af7eb087bc848d7bae10bf73525a794a09e067ea94c4726cbbbc38ba', '2026-12-29 03:52:07.354438+00', '20261201110100_retention', NULL, NULL, '2026-12-29 03:52:07.34619+00', 1),
	('1f410a49-b42b-47b7-b563-ab181e2585e8', 'd12b13aec0bde91581e368f236612108667b765b645bc31435a2755eec09fe8a', '2026-12-29 03:52:07.360231+00', '20261201110200_feed_suspects', NULL, NULL, '2026-12-29 03:52:07.356446+00', 1),
	('91e01d7a-b10f-4b42-9a59-7595315039bd', '212339b615ceee1b7abd68afc02ef072883fe068589d468d82fa80149c011b43', '2026-12-29 03:52:07.382736+00', '20261201120000_replay_jobs', NULL, NULL, '2026-12-29 03:52:07.36337+00', 1),
	('bd05ec40-c92c-428b-be41-3da87bf88d01', 'c6c34693941581edaf4214f0a67f7fc26c9e07bdc389ae0586530913bd8639f9', '2026-12-29 03:52:07.392075+00', '20261201120100_letter_care', NULL, NULL, '2026-12-29 03:52:07.383965+00', 1),
	('ecb3b85f-512c-4d89-857f-70224d4e1d52', '87a88434dc61af98bbf30ec3cba36a9824ad25c678b43c9a0eee40f4ab2898eb', '2026-12-29 03:52:07.399952+00', '20261201130000_asyncapi_documents', NULL, NULL, '2026-12-29 03:52:07.392822+00', 1),
	('497903d9-57b6-410b-91c5-ca9872a813ae', '4bebcabbc17fad1eda8866815bb540695e90dbea8d967fa3d112663f12feed4c', '2026-12-29 03:52:07.413272+00', '20261202000000_instance_lists', NULL, NULL, '2026-12-29 03:52:07.400626+00', 1),
	('6a7124c0-c62b-444e-b688-d13c0ac04807', 'fa679ad0e81369999439933f6b421bebe32dc166b31cad335ebb98eaaa93557d', '2026-12-29 03:52:07.437684+00', '20261202030000_letter_tallies', NULL, NULL, '2026-12-29 03:52:07.414209+00', 1),
	('8f0b7ffe-6573-44c6-ab12-698fa647b2a5', 'd9a6ae39fb0f09b42e438dcd37ec54aced3bb7c6e1e35215b6d56118b69558e6', '2026-12-29 03:52:07.446765+00', '20261202030100_bulk_work', NULL, NULL, '2026-12-29 03:52:07.438912+00', 1),
	('5a3911dc-033b-4aaf-a56f-52039f1b7542', '51b45c581426f9c408be4ce325fa1d044b366093ccf9eaee1c845eba954ed0d6', '2026-12-29 03:52:07.459421+00', '20261202040000_work_counts', NULL, NULL, '2026-12-29 03:52:07.44866+00', 1),
	('0e667d7f-02a9-4c3d-99a2-667a910c14e3', '45220481b6ff2dd455db24f7b218f317a9b8850f79450f508e1449f0b0c291ba', '2026-12-29 03:52:07.504324+00', '20261202040100_alerts', NULL, NULL, '2026-12-29 03:52:07.463501+00', 1),
	('eb1439a6-d767-4012-9d8f-bc2c7f98c676', '5e5c1c44e469097f9f0bc385bbff2bed48a1a0e99c02ac0c84b4f176ed67adb2', '2026-12-29 03:52:07.520819+00', '20261202050000_access', NULL, NULL, '2026-12-29 03:52:07.505706+00', 1),
	('7396624e-909a-438c-b407-cfc4e4a7c3e3', '8a532d002ea2956f530fa7a7a71a44f60b3af4ea20e62f84dd592b0d2cfb685e', '2026-12-29 03:52:07.52661+00', '20261202070000_outbox_vacuum', NULL, NULL, '2026-12-29 03:52:07.52225+00', 1),
	('92cc9dee-eef2-4639-98de-13a1d34ac8f3', 'df2bb7164f43e9c368009aa6b60698699a344b69d63e55e6d192adec6f96a7ca', '2026-12-29 03:52:07.533785+00', '20261202080000_pipe_samples', NULL, NULL, '2026-12-29 03:52:07.527396+00', 1),
	('a0f0f643-8537-4009-9792-d4293ce036f2', 'aece57ba37422e64a2de33cf07fe8a3828b7848d869e770ec94aeb6d62e4a81f', '2026-12-29 03:52:07.541168+00', '20261202081500_letters_by_project', NULL, NULL, '2026-12-29 03:52:07.534902+00', 1),
	('2ecdc44d-2ec1-484c-9021-7e072da9d41b', '50fc821c393698e5ebf7ee310e75fa2eeebd8e7e5d0f90e40153a7aca0a349de', '2026-12-29 03:52:07.545234+00', '20261202081600_deliveries_by_event', NULL, NULL, '2026-12-29 03:52:07.542502+00', 1),
	('e791d2ad-73f0-42bf-88f1-e6ae7be87096', 'af0642d75fd503cfa24b7d6ea293da48da5bee736f2a3ad7b081259200666f3a', '2026-12-29 03:52:07.550572+00', '20261202082000_pipe_hours', NULL, NULL, '2026-12-29 03:52:07.545804+00', 1),
	('43c487e1-c562-452b-a01d-c97b72a54b3e', 'ed72b9e115d3352906d367dbfc8beb2134b8315a9237afdb9292893fe9eecf10', '2026-12-29 03:52:07.557117+00', '20261202083000_letter_tally_topics', NULL, NULL, '2026-12-29 03:52:07.551627+00', 1),
	('eff340ee-d18b-449f-8f70-73e733cd56e5', '7b4e1d46987015972fc92024db253be59f5ffc5571c3e870b750106146d4aebc', '2026-12-29 03:52:07.565353+00', '20261202090000_redaction_rules', NULL, NULL, '2026-12-29 03:52:07.558206+00', 1),
	('2ec786d6-5982-4f7f-83fb-9d528600e25f', '82ddb3f895eb47844d4a726d0d3a20701eeb6451806e619ffbea9b5dab48f8d7', '2026-12-29 03:52:07.568687+00', '20261203000000_operations_retention', NULL, NULL, '2026-12-29 03:52:07.565988+00', 1),
	('7714298e-e00b-42c4-9b9f-ae09ed1fb65d', '6f151a71453c79b26c6c7571f34bfab1877f377277b902ef9b2b7c995ced3384', '2026-12-29 03:52:07.573733+00', '20261203100000_calls_alone', NULL, NULL, '2026-12-29 03:52:07.569276+00', 1),
	('d4be5a13-123b-4549-af54-b8661a23fc3d', 'cf0ba9c2f9169d9efcea45a01dedcc2279870ebd24e9988fa9d5a6fbce4dce20', '2026-12-29 03:52:07.578183+00', '20261203110000_outbox_timers', NULL, NULL, '2026-12-29 03:52:07.57441+00', 1),
	('444726c0-f7f4-40b7-8ff0-af89866906a0', '8466661bb4b2626a106805446e878a3f1bd96701d30bf0dceb132e5b61a95a47', '2026-12-29 03:52:07.581932+00', '20261203120000_time_budgets', NULL, NULL, '2026-12-29 03:52:07.578804+00', 1),
	('776cde6e-19f5-4797-b766-51d533c64f68', '6ae63e1c519a5f23df27bd763b9ada9b4428f1d2510535c8e0821d9e5ec5d826', '2026-12-29 03:52:07.592002+00', '20261203120100_timer_traces', NULL, NULL, '2026-12-29 03:52:07.582525+00', 1),
	('5b5dce4a-6605-4614-9106-fa9a887ec90d', 'ef79f455062325baae4074462ad423206ed22d5a92603f2889323043a9db84c1', '2026-12-29 03:52:07.596572+00', '20261203140000_proved_addresses', NULL, NULL, '2026-12-29 03:52:07.592862+00', 1),
	('d09f23c1-5003-4319-9a56-2885ab4de634', '676eec13cc30d96968e404bb7c1ec1c845350c5bc00a5cb38f07544e4292b172', '2026-12-29 03:52:07.603126+00', '20261203150000_machine_topics', NULL, NULL, '2026-12-29 03:52:07.599421+00', 1),
	('00df5577-a7b4-4441-a7d6-42dcda5ebb4b', '053c513d9e0ecfc66c55a8a18ef32f21e2ef61992588fbd9f6ef4f14a9d78505', '2026-12-29 03:52:07.618942+00', '20261205100000_steps_in_place', NULL, NULL, '2026-12-29 03:52:07.60552+00', 1),
	('4fc0409c-cfe1-4b23-ad5d-bb6b9dbe6400', '48c9cc6fda3df47e348b07dd01b4424fcfc7398a5f47e29636305161eac5259d', '2026-12-29 03:52:07.624309+00', '20261205100100_subject_endings', NULL, NULL, '2026-12-29 03:52:07.621521+00', 1),
	('18fa744b-c585-43ec-9146-68491e237870', '0e3f94be8e26561884cfe32e2a9968b1af6ed83dd10b31126ad029f871eaca5b', '2026-12-29 03:52:07.626625+00', '20261224230000_plain_claims', NULL, NULL, '2026-12-29 03:52:07.624835+00', 1),
	('76b95ffb-bbea-47b5-8752-9889bd3673bb', '465b7d1c4fee003d3554f487c6f726d94c94f7f8dee410faecc3e1f4cf719de7', '2026-12-29 03:52:07.631771+00', '20261225010000_selection_exclusions', NULL, NULL, '2026-12-29 03:52:07.628367+00', 1),
	('8b3c1e56-4330-4b09-905e-8ad290e72aa2', '0c22e65f430577bf74c85a66a2c32edb5ba1a4f17464ddc3e42fbca334c3cd2c', '2026-12-29 03:52:07.641313+00', '20261225020000_project_revisions', NULL, NULL, '2026-12-29 03:52:07.634029+00', 1),
	('d8a9bca0-baf6-449a-87ff-faa2372c424e', 'dff941939ef7fa6ba7dd7a54f46f16940ea5d3e4cb5fe12997cb2d57ba6e262e', '2026-12-29 03:52:07.643988+00', '20261225100000_replica_identity', NULL, NULL, '2026-12-29 03:52:07.642119+00', 1),
	('19653990-7078-430d-945c-5495e367283d', '7ef3253f2258bca0a06fbad26000a2c565dd6b0a62e6ff9812bc8b268b52f791', '2026-12-29 03:52:07.647067+00', '20261225100100_deliveries_by_subject', NULL, NULL, '2026-12-29 03:52:07.644494+00', 1),
	('c9930ba3-a06c-4d83-a370-6cb03aa60818', '5a864b6bec643049d78fb044711b97be7bad1c7df5aba6af902127d1bee0a01c', '2026-12-29 03:52:07.649514+00', '20261225100200_worker_progress', NULL, NULL, '2026-12-29 03:52:07.647668+00', 1),
	('ff93352f-2247-42c3-bda5-368b47c124cd', 'd0806bc5780e44cefdf445c81e38b4652dd3c6fef0a236e6e2184f3d854c2110', '2026-12-29 03:52:07.652127+00', '20261225200000_intake_letters', NULL, NULL, '2026-12-29 03:52:07.650066+00', 1),
	('121de278-3e60-4f91-bf04-6b8db8e3c7a1', '29bc9a923bfaccc30d4b2b547149980ce2963bc6ed29a74742130112347cd55b', '2026-12-29 03:52:07.654702+00', '20261225230000_instance_keys', NULL, NULL, '2026-12-29 03:52:07.652675+00', 1),
	('f2bd75ff-73f4-41c5-b47a-e44b1774fc64', '376e9123f7c1bfb2b13534a84895d28017666320c2ffe86f09b5f336f8318b70', '2026-12-29 03:52:07.659035+00', '20261226000000_service_limits', NULL, NULL, '2026-12-29 03:52:07.65524+00', 1),
	('25ca9a83-30b0-4685-818e-5416fbba5686', '530d6e9658bd9036b396ca063c87512533bff63a4d8f00ab88b657f823501467', '2026-12-29 03:52:07.663125+00', '20261226000100_missing_versions', NULL, NULL, '2026-12-29 03:52:07.65984+00', 1),
	('eab4e6b2-f77b-4705-85d2-e224ee66511c', '85cf9a4ece320970a6e95dd666f550790443bd05bffc0d3984594260f5729055', '2026-12-29 03:52:07.680259+00', '20261226010000_search', NULL, NULL, '2026-12-29 03:52:07.663943+00', 1),
	('82d35573-23b1-4207-9cb7-40ebeceee6af', 'a5407e4f4dad4511ab3559aaf373f386bc08042fedc8bba92ada97d6515425f3', '2026-12-29 03:52:07.687386+00', '20261226010100_instance_jobs', NULL, NULL, '2026-12-29 03:52:07.681193+00', 1),
	('9a3b2390-f700-4c1f-b3fd-4c1c151fe635', '21467fd03e80a7065ea1b13ee5d29cab6dd7a3e5fdabe95d16dedd51f3ff1eeb', '2026-12-29 03:52:07.691968+00', '20261226030000_dead_letter_sources', NULL, NULL, '2026-12-29 03:52:07.689374+00', 1),
	('2748b13b-634d-4cf1-bd39-50d4ac77dbb7', '4d62ad1206fcc97b94a475fdeaf0602cce7a5edb62218c89b8a79071e470b24c', '2026-12-29 03:52:07.696108+00', '20261226050000_history_patches', NULL, NULL, '2026-12-29 03:52:07.692574+00', 1),
	('2a0099df-3f55-49e1-b61c-c4df83016538', '60b1bcd18af756fd19baa1ca2ec6aba01ee5f1f9ec7225a54f62dbcf231e5cb0', '2026-12-29 03:52:07.700677+00', '20261226060000_letter_source_names', NULL, NULL, '2026-12-29 03:52:07.696825+00', 1),
	('2f9c1b83-9395-42ac-95a9-80464f456697', '3d5471bc054ec9fa647cc5529679c6042fb69764416c8368b0b0ccee7c3cb413', '2026-12-29 03:52:07.703919+00', '20261226080000_scheduled_deliveries', NULL, NULL, '2026-12-29 03:52:07.70128+00', 1),
	('2b2aa789-41db-4b0c-b0fa-de56c3ed1398', '8a59d4fdfecec71fa4a50023eda409a35824839f8367ac17bc85d10ed9511bbf', '2026-12-29 03:52:07.707414+00', '20261226090000_bulk_compensate', NULL, NULL, '2026-12-29 03:52:07.704502+00', 1),
	('df714f00-1486-447f-9928-82f33b20aa81', '12ff773636ac20cf9e7fb93d68ca4148ecae3829281f1ded3506ace7691cc3b5', '2026-12-29 03:52:07.711857+00', '20261226095000_input_status', NULL, NULL, '2026-12-29 03:52:07.708008+00', 1),
	('c7c56a3c-8c64-47f5-8131-e9c985d75041', 'dd5ca803e8669a10768c2b1a49d0ddcc9f0ec79172fadb4efea2df50224c1a36', '2026-12-29 03:52:07.717391+00', '20261226100000_message_keys', NULL, NULL, '2026-12-29 03:52:07.712499+00', 1),
	('4e5dbc51-b3c9-40c8-b727-80d197b28332', '4800e2a5c14b372d8a78430f752af84252e947aa70ae218617a918c5c90ea316', '2026-12-29 03:52:07.719963+00', '20261226110000_seal_key_checks', NULL, NULL, '2026-12-29 03:52:07.717967+00', 1),
	('a203f454-5a98-4aa6-afbe-4ab21c22b82b', '77730cbf477364ba320b76a9515e2d52e853320f8ecb1d13ad29cb07e618ad03', '2026-12-29 03:52:07.730683+00', '20261226110100_sent_replays', NULL, NULL, '2026-12-29 03:52:07.720474+00', 1),
	('47af6c00-3fcc-43c3-84c6-317774ebea48', 'da66e295abd70314a47e4fea06f43deaccaaace14dd30a880517b81cd5eb83fc', '2026-12-29 03:52:07.740936+00', '20261226120000_erasable_audit', NULL, NULL, '2026-12-29 03:52:07.731355+00', 1),
	('cee6e347-8a88-4daf-84fd-1dbb59c10595', '45fa9f2fa8c6d1864fc1851d18aa42b1d746a0899fdd12336982f3d16134dd14', '2026-12-29 03:52:07.750969+00', '20261226120100_erasure', NULL, NULL, '2026-12-29 03:52:07.74233+00', 1),
	('3ed3ccc0-2285-4489-81e0-8f00a8e8d25d', '2e277d110f395c443d5f800f4adb84afa62cfa66d86ce003c7b78e8a38d5cb5b', '2026-12-29 03:52:07.756024+00', '20261226130000_sign_in_controls', NULL, NULL, '2026-12-29 03:52:07.751772+00', 1),
	('7c8f0e4e-c26f-4ec2-8227-4c02f34fef49', '83691668e1179233783b76075dd6f821d90e8532911698fd60ecbd3981bd3ad0', '2026-12-29 03:52:07.762609+00', '20261226140000_token_ancestry', NULL, NULL, '2026-12-29 03:52:07.756803+00', 1),
	('4be87435-1bd8-4787-95ab-d7269d21ba1d', '88f87b27fd23c6a76cb975b34fdcdd7050faa0b280e8c5a120e1ca7944f0dbfe', '2026-12-29 03:52:07.767576+00', '20261226140100_step_cause', NULL, NULL, '2026-12-29 03:52:07.763436+00', 1),
	('fa7401f5-2e97-4993-a329-c66da7107dce', '77ef47a20ef262ebd1e5e85d2775176702652448505f9490c2be14a54dabf5fa', '2026-12-29 03:52:07.771292+00', '20261226140200_token_limits', NULL, NULL, '2026-12-29 03:52:07.76856+00', 1),
	('8b71ddb9-da40-470b-94ad-e8adfae9eceb', 'd87d24ffcb77de812b1ce62ce0482d3b0c732d706f8b45c26bd5318caa1200b4', '2026-12-29 03:52:07.776301+00', '20261226150000_approval', NULL, NULL, '2026-12-29 03:52:07.77195+00', 1),
	('2b1f8648-0072-47cf-98ec-498321364c6a', '996161f593ba8f10675069b6fd68b15d9baf7e6c80cda3eeac2387f67879fb68', '2026-12-29 03:52:07.781044+00', '20261226160000_version_code', NULL, NULL, '2026-12-29 03:52:07.776918+00', 1),
	('da14529e-3433-43ec-b10d-55e5c0d7e41d', '98f8b9533573a818262390dc1412de3173018cdb9e994da7129e25521910c79d', '2026-12-29 03:52:07.783829+00', '20261226180000_saved_previews', NULL, NULL, '2026-12-29 03:52:07.781622+00', 1),
	('c747a538-9c24-4d76-aeb6-9dd5b06391d3', 'f22cb7d9d7ea1ceb4c8f6942c3e5cfdce05b68e1a3f2ecf802f14170b4896cd4', '2026-12-29 03:52:07.78806+00', '20261226210000_step_time', NULL, NULL, '2026-12-29 03:52:07.784439+00', 1),
	('073b2433-efee-4015-8a6a-b45c8931ad9c', '49833ac3cf218b70b2fcac38dd1bab1166ebab739b020e338bf8635c9f94f5d9', '2026-12-29 03:52:07.790822+00', '20261226220000_item_groups', NULL, NULL, '2026-12-29 03:52:07.788683+00', 1),
	('613cdf78-c758-409c-9509-bb8bb5b684db', 'c2cce03aaa5b8b2d1db7fe1fcd188c9c7e6225f976f96ba5e4053f4cd5a6f00d', '2026-12-29 03:52:07.799799+00', '20261226230000_call_limits', NULL, NULL, '2026-12-29 03:52:07.791344+00', 1),
	('de8e7d77-3a2b-48c1-ab4c-849a53834d53', '8cc10f0f72218ee99525a98da1cdf84e19c20844c87b09ff5eb923c0565eebf5', '2026-12-29 03:52:07.81484+00', '20261227000000_recurring_schedules', NULL, NULL, '2026-12-29 03:52:07.801221+00', 1),
	('e1caf1e2-ad1a-49da-b5a6-96901d8d74c1', 'dd3fc2c05866928ab289411c0a1e1806119b19cf72ecc502291c7adec995d987', '2026-12-29 03:52:07.828431+00', '20261227020100_saga_failures', NULL, NULL, '2026-12-29 03:52:07.815646+00', 1),
	('c698ba7b-e433-48c6-8473-03c41df9e346', '5a60287b080f2bd5b6810abb5a7bc2d9191012e5748fc45a88641de2860a3353', '2026-12-29 03:52:07.834286+00', '20261227040000_machine_starts', NULL, NULL, '2026-12-29 03:52:07.829519+00', 1),
	('98c1ac33-3053-41ed-bce2-8dfcd027b2c0', '71f10d3a05e0da87f886e00df6798941b397a0417c68eca4f66628df5aeb6d94', '2026-12-29 03:52:07.842153+00', '20261227050000_instance_resumed_at', NULL, NULL, '2026-12-29 03:52:07.836161+00', 1),
	('e0cab8b6-5bb0-49d2-8d5d-6bd06b03ce05', '08bf5fdf97a1c09183cc049e29130ecf6e05e1def2c0d03f7f5c4ec269d816a7', '2026-12-29 03:52:07.847797+00', '20261228000000_stalled_workers', NULL, NULL, '2026-12-29 03:52:07.844132+00', 1),
	('780c6ec7-962b-47e0-8b4d-43c4fcb363fa', 'bb7a14c7dbccaff578424bc6d68a3bb540cb469dde8708c02fde431de208b45c', '2026-12-29 03:52:07.854932+00', '20261228040000_retries', NULL, NULL, '2026-12-29 03:52:07.848505+00', 1),
	('fc29e564-eb2d-4644-bd82-c95d706010f5', '2b883805d70d97f481bc810fa164075cc2024a6da76bee8f92d3ee5fde6121cc', '2026-12-29 03:52:07.859971+00', '20261229010000_skipped_runs', NULL, NULL, '2026-12-29 03:52:07.855604+00', 1);
INSERT INTO sagascope.alert_watch VALUES
	(true, 'vm:23850:6b062efc', '2026-12-29 03:55:30.315602+00', '2026-12-29 03:55:15.315603+00');
INSERT INTO sagascope.audit VALUES
	(1, '2026-12-29 03:55:06.344475+00', 'cli:root', 'skip', 'instance payment/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2bfef-fed1-79f7-821e-2ee3a1243195","$erasable":"8aa814f2c0dd6bda2dc92d56d27c40744a7954cc02c2d32bdc0209b064b0f574"}', '0000000000000000000000000000000000000000000000000000000000000000', '489ddc4d46ae397d241604b69d7cc2d2a4b4895a487d6b1594264c48850a4f09'),
	(2, '2026-12-29 03:55:06.40933+00', 'cli:root', 'skip', 'instance payment/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2bfef-fed1-79f7-821e-2ee3a1243195","$erasable":"75522e2a4c24a81e5c5443332d8d9cbee8f04876283b142fe7bd66c26922fb08"}', '489ddc4d46ae397d241604b69d7cc2d2a4b4895a487d6b1594264c48850a4f09', '35476d33703ced4db40db76e12c84c89a3c88bb17f5f026850faf827da63fe0f'),
	(3, '2026-12-29 03:55:06.40933+00', 'cli:root', 'skip', 'dead letter 01a2bfef-dfa4-7a1c-af3e-152456ecb259', '[erasable]', 'resolved', '{"commandId":"01a2bfef-fed1-79f7-821e-2ee3a1243195","$erasable":"40ee2209a1df20a21e5fdfef1f6fb513e2ea4e38a9bb8abbac4e041dd2ae2b3e"}', '35476d33703ced4db40db76e12c84c89a3c88bb17f5f026850faf827da63fe0f', 'faf2498ae364cfdc917089e26d35b26c023e369c171d3e6de5c2ce3fa1f75cb0'),
	(4, '2026-12-29 03:55:09.105082+00', 'cli:root', 'resume', 'instance booking/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2bff0-098e-7dcc-a9eb-4ba7c7f592ba","$erasable":"7e4a56f158e553426ba50072c079af2477627e6e7fe8e3507b788c65b7bccd33"}', 'faf2498ae364cfdc917089e26d35b26c023e369c171d3e6de5c2ce3fa1f75cb0', 'b9de3aa6bbfae7d0ee89f81643cca97847a11e20b5e1dbcfa6ded147a63ef4d1'),
	(5, '2026-12-29 03:55:09.184906+00', 'cli:root', 'resume', 'instance booking/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2bff0-098e-7dcc-a9eb-4ba7c7f592ba","$erasable":"a252b20ef535ee60c0377d0a253f43fce1fce861c5caa970419a910600bb1cad"}', 'b9de3aa6bbfae7d0ee89f81643cca97847a11e20b5e1dbcfa6ded147a63ef4d1', 'e2d9979471c90d519411edaf17362e8378704d2cc0c3ee2f04c6094dd0aaf55f'),
	(6, '2026-12-29 03:55:09.184906+00', 'cli:root', 'resume', 'dead letter 01a2bfef-dffc-7110-8906-c160923adbb7', '[erasable]', 'resolved', '{"commandId":"01a2bff0-098e-7dcc-a9eb-4ba7c7f592ba","$erasable":"ea685992bba165a48f79b2b7b7ce35dbc4ef85b2c96167f9f718b11598db4256"}', 'e2d9979471c90d519411edaf17362e8378704d2cc0c3ee2f04c6094dd0aaf55f', '144028e7e240f0f8fe7580b8f5c159e1045eb7a88cf9b90958a1bfba2507e6e9'),
	(7, '2026-12-29 03:55:11.332509+00', 'cli:root', 'resume', 'instance trip/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2bff0-1251-74b1-b5ff-acf11bccb789","$erasable":"50153fff240155762171f45549fe1c55fd092e3e6724570be59a9e2d80091de6"}', '144028e7e240f0f8fe7580b8f5c159e1045eb7a88cf9b90958a1bfba2507e6e9', '5d72e70a9abc58777b9c5b11397820091e6f185959d344aedca50f4530f9eef0'),
	(8, '2026-12-29 03:55:11.365994+00', 'cli:root', 'resume', 'instance trip/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2bff0-1251-74b1-b5ff-acf11bccb789","$erasable":"393907c2e14c0c52c82f360c676f3385b6c9b87e690a333df45c6d7de2a3dbda"}', '5d72e70a9abc58777b9c5b11397820091e6f185959d344aedca50f4530f9eef0', 'f9d79f044e5469cd5a9ce2b4e9116eccfeb60d554bda7b8dc69392811959460b'),
	(9, '2026-12-29 03:55:11.365994+00', 'cli:root', 'resume', 'dead letter 01a2bfef-e02b-70cf-bfb9-300378bf7a7b', '[erasable]', 'resolved', '{"commandId":"01a2bff0-1251-74b1-b5ff-acf11bccb789","$erasable":"0071b524656d62a864cbfdfb6203077d3e6ebdc08e73038aafdb78f9fff4c2f1"}', 'f9d79f044e5469cd5a9ce2b4e9116eccfeb60d554bda7b8dc69392811959460b', '91f186c51361956473ff13c8044ecc3d7e5fca683b0778acb6fa88f8d9fe2b35'),
	(10, '2026-12-29 03:55:13.483674+00', 'cli:root', 'skip', 'instance order/[erasable]', '[erasable]', 'requested', '{"commandId":"01a2bff0-1ac3-723e-b3ce-9d7196eba285","$erasable":"fa2967c875ade49d7ce40bd9dfe2afb3fa74bd3e0855884a3e3997bc76d2176c"}', '91f186c51361956473ff13c8044ecc3d7e5fca683b0778acb6fa88f8d9fe2b35', '65f6e07833423e2b8c8a8887cc8f22e62cb8ad0312715e5b73f56ae3b559b242'),
	(11, '2026-12-29 03:55:13.515366+00', 'cli:root', 'skip', 'instance order/[erasable]', '[erasable]', 'processed', '{"commandId":"01a2bff0-1ac3-723e-b3ce-9d7196eba285","$erasable":"89dbd254597b3eefa7f158f306ae8be0bcc3a61eb2f55fd851bcaf17f98d1baf"}', '65f6e07833423e2b8c8a8887cc8f22e62cb8ad0312715e5b73f56ae3b559b242', '72f855c9e08ad93905802e8abf8b4a02e60458bd87ef85b79a55481bd63294b8'),
	(12, '2026-12-29 03:55:13.515366+00', 'cli:root', 'skip', 'dead letter 01a2bfef-dd7a-7199-81ca-48d508eb99e0', '[erasable]', 'resolved', '{"commandId":"01a2bff0-1ac3-723e-b3ce-9d7196eba285","$erasable":"40971a62709ed138bcd2ffad92782445207a9b9941aa1f1e2ddd96dac3440647"}', '72f855c9e08ad93905802e8abf8b4a02e60458bd87ef85b79a55481bd63294b8', '9d34bbbc93596a0ebcc0012a9d057085e4b4855a73ba41a3ec4ead21fff86f6f'),
	(13, '2026-12-29 03:55:15.888671+00', 'cli:root', 'resolve', 'dead letter 01a2bfef-dca9-7b98-893a-800f5c73e0f2', '[erasable]', 'requested', '{"commandId":"01a2bff0-2411-7989-a582-cfef79647814","force":false,"$erasable":"4525e1112eb00a054d5293fae375964f7a8bfd30058aac3814d5f867395df05f"}', '9d34bbbc93596a0ebcc0012a9d057085e4b4855a73ba41a3ec4ead21fff86f6f', '204bae2650a08241eabe01ad65333a799a2076bddbaf66551521ff105bbca90b'),
	(14, '2026-12-29 03:55:15.921639+00', 'cli:root', 'resolve', 'dead letter 01a2bfef-dca9-7b98-893a-800f5c73e0f2', '[erasable]', 'resolved', '{"commandId":"01a2bff0-2411-7989-a582-cfef79647814","$erasable":"31e78f9011f9cedfd02cf75042a481775eb037e9627acdba81838e189241e5d6"}', '204bae2650a08241eabe01ad65333a799a2076bddbaf66551521ff105bbca90b', '3af09ae9cb481d5ef1322b85f9638718da7faff8dd2e4e3d129a042491e8fc18');
INSERT INTO sagascope.audit_value VALUES
	(1, '77eb8972de98df4a6dd479e8780586ea', 'instance payment/booking/trip/skipped/book/1/pay/1', 'before the upgrade', '{"commandId":"01a2bfef-fed1-79f7-821e-2ee3a1243195","machineId":"payment","subject":"booking/trip/skipped/book/1/pay/1"}', NULL),
	(2, 'e7c3c708c6ee9eb06c45e11b3800edc7', 'instance payment/booking/trip/skipped/book/1/pay/1', 'before the upgrade', '{"commandId":"01a2bfef-fed1-79f7-821e-2ee3a1243195","machineId":"payment","subject":"booking/trip/skipped/book/1/pay/1","revision":6,"from":["compensationFailed"],"to":["failed"],"call":"compensate_charge","output":null}', NULL),
	(3, '1eeae5554e200c17add8fb2eafcfca40', 'dead letter 01a2bfef-dfa4-7a1c-af3e-152456ecb259', 'before the upgrade', '{"commandId":"01a2bfef-fed1-79f7-821e-2ee3a1243195","machineId":"payment","subject":"booking/trip/skipped/book/1/pay/1","revision":6,"from":["compensationFailed"],"to":["failed"]}', NULL),
	(4, '35881f66ad2af46159ee521c2c4033c3', 'instance booking/trip/skipped/book/1', 'before the upgrade', '{"commandId":"01a2bff0-098e-7dcc-a9eb-4ba7c7f592ba","machineId":"booking","subject":"trip/skipped/book/1"}', NULL),
	(5, 'bb0f9c51c8b67f2770224f02a6cd3cd0', 'instance booking/trip/skipped/book/1', 'before the upgrade', '{"commandId":"01a2bff0-098e-7dcc-a9eb-4ba7c7f592ba","machineId":"booking","subject":"trip/skipped/book/1","revision":5,"from":["compensationFailed"],"to":["compensating.pay"],"fromRevision":4}', NULL),
	(6, '663f84c347f2a2667fed5bba9b962d8a', 'dead letter 01a2bfef-dffc-7110-8906-c160923adbb7', 'before the upgrade', '{"commandId":"01a2bff0-098e-7dcc-a9eb-4ba7c7f592ba","machineId":"booking","subject":"trip/skipped/book/1","revision":5,"from":["compensationFailed"],"to":["compensating.pay"]}', NULL),
	(7, '40f16c14ba84199e54ddef9fae930bb0', 'instance trip/skipped', 'before the upgrade', '{"commandId":"01a2bff0-1251-74b1-b5ff-acf11bccb789","machineId":"trip","subject":"skipped"}', NULL),
	(8, 'c69890ff25e1425feb566d6297cbb8f7', 'instance trip/skipped', 'before the upgrade', '{"commandId":"01a2bff0-1251-74b1-b5ff-acf11bccb789","machineId":"trip","subject":"skipped","revision":5,"from":["compensationFailed"],"to":["compensating.book"],"fromRevision":4}', NULL),
	(9, 'bd96a54b6811e8e017537d60dbaed7d5', 'dead letter 01a2bfef-e02b-70cf-bfb9-300378bf7a7b', 'before the upgrade', '{"commandId":"01a2bff0-1251-74b1-b5ff-acf11bccb789","machineId":"trip","subject":"skipped","revision":5,"from":["compensationFailed"],"to":["compensating.book"]}', NULL),
	(10, '1738c0a3cd4fd6b0669632a894447f19', 'instance order/flat-skipped', 'before the upgrade', '{"commandId":"01a2bff0-1ac3-723e-b3ce-9d7196eba285","machineId":"order","subject":"flat-skipped"}', NULL),
	(11, 'a6f622e9b94167d65a351ea10bbbc648', 'instance order/flat-skipped', 'before the upgrade', '{"commandId":"01a2bff0-1ac3-723e-b3ce-9d7196eba285","machineId":"order","subject":"flat-skipped","revision":4,"from":["compensationFailed"],"to":["failed"],"call":"compensate_charge","output":null}', NULL),
	(12, '91c38c3c9a1aa1c188678a24950fb0e5', 'dead letter 01a2bfef-dd7a-7199-81ca-48d508eb99e0', 'before the upgrade', '{"commandId":"01a2bff0-1ac3-723e-b3ce-9d7196eba285","machineId":"order","subject":"flat-skipped","revision":4,"from":["compensationFailed"],"to":["failed"]}', NULL),
	(13, '3bd1e454861dcb3549fb72a120f36c91', 'dead letter 01a2bfef-dca9-7b98-893a-800f5c73e0f2', 'before the upgrade', '{"commandId":"01a2bff0-2411-7989-a582-cfef79647814","force":false}', NULL),
	(14, 'b8ddfd87a16f79da4a2cb5426d7e5b79', 'dead letter 01a2bfef-dca9-7b98-893a-800f5c73e0f2', 'before the upgrade', '{"commandId":"01a2bff0-2411-7989-a582-cfef79647814","subject":"resolved","envelopeId":"01a2bfef-db90-7993-94bf-4bf3bb314fef"}', NULL);
INSERT INTO sagascope.dead_letter VALUES
	('01a2bfef-dd14-77d3-b089-c8430ba4a127', 'travel', 'order', 'effect:21', 'effect', 'paused', 'order', 'pivot', 4, '0.0.0', 'sha256:94c39d7ba241dadb1d35a5c180acf211c9fb66289643e258d53a3edd3849a098', 2, '{steps.ship}', NULL, 'invoke.ship', '01a2bfef-db83-7d24-b23c-e6ecf959f055', 'order/pivot', 21, 1, '[{"name":"Error","message":"failed","code":"ECONNRESET","at":"2026-12-29T03:54:57.684Z","attempt":1,"source":"ship","stack":"at failure (project.ts:8:51)\nat Object.error (project.ts:13:49)\nat <anonymous> (project.ts:62:47)","outcomeUnknown":true}]', 'b2525f3e9b9ad79f7d9f5a153393bf17.21ca1d1e', 'Error: failed', '{"specversion":"1.0","id":"01a2bfef-db83-7d24-b23c-e6ecf959f055","type":"sagascope.start","source":"sagascope/client","subject":"pivot","time":"2026-12-29T03:54:57.283Z","datacontenttype":"application/json","data":{},"correlationid":"order/pivot"}', '[]', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"ship":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', '\x01026b314549902716742049936b91d33849d82ac44975d7bff6bfaa0cdd150013073c87a045805f1dc15b79bcc9c4ee48a8e132d3750fee2b9e438f5a7fb6c63a9cf6189a0b33a852676d961d617bcd989829f8a53fee9af233dc48994396c9aa946f248471db73c1534db5c633dbbc4078680be95395e201aa504a00dadab71c0a67edd4d9398f0b107d56f0174a48c53d1eddb8b24c82728e7ac4450f022654aff0260a2295f2875246931612d8f8ee9b284004c2f022d2f3823c057621dabb7783103196ecf29e4d88bfbb0f07e3e65d27b124634ad24af3c958a412d80b2e26d3f2c1b5e1c42d07d81f5fb1a28e1a877ece8e92ff0bef80f5f1d9a57a96b7e1ef2ac6be40212215a36e823c9ea77cbaab673bfda1', 'k1', '2026-12-29 03:54:57.70697+00', '2026-12-29 03:54:57.70697+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2bfef-ddd8-7df4-8f42-2559a8a23c04', 'travel', 'payment', 'effect:48', 'effect', 'paused', 'payment', 'booking/trip/paused/book/1/pay/1', 3, '0.0.0', 'sha256:142fbb6e57d75a5f8cc5a41948d5d3b2a084633d726888979883e18201ac783f', 1, '{steps.charge}', NULL, 'invoke.charge', '01a2bfef-dd67-73be-94bf-9373acead114', 'trip/paused', 48, 1, '[{"name":"TypeError","message":"total is undefined","at":"2026-12-29T03:54:57.880Z","attempt":1,"source":"charge","stack":"at Object.error (project.ts:11:41)\nat <anonymous> (project.ts:62:47)","outcomeUnknown":true}]', '7e0ed6c5ce2f7a175a3e08db7fee4741.9d299bd7', 'TypeError: total is undefined', '{"specversion":"1.0","id":"01a2bfef-dd67-73be-94bf-9373acead114","type":"sagascope.start","source":"xsm/booking","subject":"booking/trip/paused/book/1/pay/1","time":"2026-12-29T03:54:57.767Z","datacontenttype":"application/json","data":{},"correlationid":"trip/paused","causationid":"01a2bfef-dc35-7adc-979c-1d79996d83bb","parentsubject":"trip/paused/book/1","sagascopeparent":"{\"action\":\"start\",\"ref\":\"pay\",\"effectIds\":[\"41\"]}","causationdepth":2}', '[]', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"booking","subject":"trip/paused/book/1","ref":"pay","effectIds":["41"]}}', '\x01026b3109df64917298f098f7ee158588cb590400f8b939edd5ed4d06592309c16c885d21204916cf72b03f90e4220b795d09437f91da181d671af063f900cef1b0e4e02d1c4f188d781c2994dcd36035a18997be331ba0aca3d89221194156016981472f424b316ec7b10fe4330296a9c8fa5dc36f1d6ce81bf315cd87944b43c37a1f24b6a0363722834734464d1fc428830ec0c3a6b6d008324b843a6b63e6b0331652839ea9ca23bc1fdfbb2fbc3e0d9531b11682025cab74db230d9b21986cdb74053adcf8abd826ec25ae51f0247845aeb810d06a14158b026fb6383712c18c3d4fe26df3729a6f50b83e50440bfad79a4c03f4e8759688fc266cb77ce52099e473f0e934e678a65d70df54af574e6eec96d38f19604eb60c46c3a689f51eb697a7af0bd1af2b958f808ee25f82076fa6548e83cb9aa29dd4eecaa3c96ad9ed6e431f7e72431a80b17076916fbcf5378b164f4e3ddbc86b423c0707220113893ee87f5825743b178b13f4ed09110a1f1ddc1ee65534d3376286371b4f2c2fa396bf2e1de9b199a40231388513d2fadceabbdd2382f8c4b317d2dacc8e4e6e78ddba58e840cd3fb4d4e7fd238c8380814477947644aed7127200a7fa5c5a13c2f023657123debd27369c494f455184f814862c7094a0a1b4b73101a7b750a59eb57df6c72a2ec7c84e', 'k1', '2026-12-29 03:54:57.897443+00', '2026-12-29 03:54:57.897443+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2bfef-ddce-766b-a967-045f56160696', 'travel', 'payment', 'call:payment/booking/trip/lost/book/1/pay/1/charge/1', 'effect', 'unknown_outcome', 'payment', 'booking/trip/lost/book/1/pay/1', 3, '0.0.0', 'sha256:142fbb6e57d75a5f8cc5a41948d5d3b2a084633d726888979883e18201ac783f', 2, '{failed}', NULL, 'invoke.charge', '01a2bfef-dd84-7833-a150-064b12e12273', 'trip/lost', NULL, 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: failed","at":"2026-12-29T03:54:57.870Z","attempt":1,"source":"charge"}]', '31607b37f1b26539ff23a6cefe17e89c.9d299bd7', 'UnknownOutcome: step ''charge'' may have taken effect and was not compensated: failed', NULL, '[]', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2},"parent":{"machineId":"booking","subject":"trip/lost/book/1","ref":"pay","effectIds":["43"]}}', NULL, NULL, '2026-12-29 03:54:57.904707+00', '2026-12-29 03:54:57.904707+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2bfef-dd7a-7199-81ca-48d508eb99e0', 'travel', 'order', 'state:order/flat-skipped/4', 'state', 'dead_letter_state', 'order', 'flat-skipped', 4, '0.0.0', 'sha256:94c39d7ba241dadb1d35a5c180acf211c9fb66289643e258d53a3edd3849a098', 4, '{compensationFailed}', NULL, 'error.platform.compensate_charge', '01a2bfef-db86-7a74-bac1-879ae26d1563', 'order/flat-skipped', NULL, 1, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:57.673Z","attempt":1,"source":"ship","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}, {"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:57.785Z","attempt":1,"source":"compensate_charge","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]', 'bee8951230c407f8a1e4df6b68a32859.403c64c6', 'NonRetryableError: declined', NULL, '[]', '{"status":"done","value":"compensationFailed","context":{"results":{"charge":"before"},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"ship":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}', NULL, NULL, '2026-12-29 03:54:57.817336+00', '2026-12-29 03:54:57.817336+00', 1, '2026-12-29 03:55:13.513406+00', 'skipped', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2bfef-dca9-7b98-893a-800f5c73e0f2', 'travel', 'order', 'call:order/resolved/charge/1', 'effect', 'unknown_outcome', 'order', 'resolved', 4, '0.0.0', 'sha256:94c39d7ba241dadb1d35a5c180acf211c9fb66289643e258d53a3edd3849a098', 2, '{failed}', NULL, 'invoke.charge', '01a2bfef-db90-7993-94bf-4bf3bb314fef', 'order/resolved', NULL, 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: failed","at":"2026-12-29T03:54:57.577Z","attempt":1,"source":"charge"}]', 'b08b2c579e23c1f2a42596e81e794e40.9d299bd7', 'UnknownOutcome: step ''charge'' may have taken effect and was not compensated: failed', NULL, '[]', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', NULL, NULL, '2026-12-29 03:54:57.624705+00', '2026-12-29 03:54:57.624705+00', 1, '2026-12-29 03:55:15.921248+00', 'resolved', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2bfef-de1f-7133-80af-9613f5bbddf4', 'travel', 'payment', 'state:payment/booking/trip/stuck-inside/book/1/pay/1/4', 'state', 'dead_letter_state', 'payment', 'booking/trip/stuck-inside/book/1/pay/1', 3, '0.0.0', 'sha256:142fbb6e57d75a5f8cc5a41948d5d3b2a084633d726888979883e18201ac783f', 4, '{compensationFailed}', NULL, 'error.platform.compensate_charge', '01a2bfef-dd83-709c-8e0f-57af88d760fd', 'trip/stuck-inside', NULL, 1, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:57.920Z","attempt":1,"source":"receipt","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}, {"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:57.950Z","attempt":1,"source":"compensate_charge","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]', 'dc74f32bb74b758d0e03d1b8e96a8efa.403c64c6', 'NonRetryableError: declined', NULL, '[]', '{"status":"done","value":"compensationFailed","context":{"results":{"charge":"before"},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4},"parent":{"machineId":"booking","subject":"trip/stuck-inside/book/1","ref":"pay","effectIds":["42"]}}', NULL, NULL, '2026-12-29 03:54:57.953955+00', '2026-12-29 03:54:57.953955+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2bfef-de3a-7bfb-9fcb-e420febd9fdd', 'travel', 'booking', 'call:booking/trip/lost/book/1/pay/2', 'effect', 'unknown_outcome', 'booking', 'trip/lost/book/1', 2, '0.0.0', 'sha256:e79cf0203aac2f2bfb86c65a08af8a23ef74c323d9db0942d4825165d8ae844a', 3, '{compensating.hold}', NULL, 'invoke.pay', '01a2bfef-dc36-71bf-a96f-3a5c33ee3b30', 'trip/lost', NULL, 1, '[{"name":"UnknownOutcome","message":"step ''pay'' may have taken effect and was not compensated: child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect","at":"2026-12-29T03:54:57.978Z","attempt":1,"source":"pay"}]', '4e9999216be28e5868a5abd1aa2b54e0.e2ce37b0', 'UnknownOutcome: step ''pay'' may have taken effect and was not compensated: child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect', NULL, '[]', '{"status":"active","value":{"compensating":"hold"},"context":{"results":{"hold":"before"},"compensated":[],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{"compensate_hold":{"src":"compensate_hold","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"parent":{"machineId":"trip","subject":"lost","ref":"book","effectIds":["14"]}}', NULL, NULL, '2026-12-29 03:54:57.997602+00', '2026-12-29 03:54:57.997603+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2bfef-de60-7209-8e47-aae74d74593a', 'travel', 'booking', 'call:booking/trip/stuck-inside/book/1/pay/2', 'effect', 'unknown_outcome', 'booking', 'trip/stuck-inside/book/1', 2, '0.0.0', 'sha256:e79cf0203aac2f2bfb86c65a08af8a23ef74c323d9db0942d4825165d8ae844a', 3, '{compensating.hold}', NULL, 'invoke.pay', '01a2bfef-dc34-74fe-b38e-3cc3c932fd8b', 'trip/stuck-inside', NULL, 1, '[{"name":"UnknownOutcome","message":"step ''pay'' may have taken effect and was not compensated: child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","at":"2026-12-29T03:54:58.016Z","attempt":1,"source":"pay"}]', '3803cdf57ce6d08f2d9b7927e63e2ad8.e2ce37b0', 'UnknownOutcome: step ''pay'' may have taken effect and was not compensated: child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' m', NULL, '[]', '{"status":"active","value":{"compensating":"hold"},"context":{"results":{"hold":"before"},"compensated":[],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{"compensate_hold":{"src":"compensate_hold","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"parent":{"machineId":"trip","subject":"stuck-inside","ref":"book","effectIds":["13"]}}', NULL, NULL, '2026-12-29 03:54:58.025163+00', '2026-12-29 03:54:58.025163+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2bfef-deb5-7e1c-a9c4-2155dc799f41', 'travel', 'trip', 'call:trip/lost/book/2', 'effect', 'unknown_outcome', 'trip', 'lost', 1, '0.0.0', 'sha256:9706596c7548089e610c1a5f0da032f2a88b82a0a5f5a54b71a74669e52027f3', 3, '{compensating.open}', NULL, 'invoke.book', '01a2bfef-db60-73c4-bdf5-d6b01cb3c96e', 'trip/lost', NULL, 1, '[{"name":"UnknownOutcome","message":"step ''book'' may have taken effect and was not compensated: child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect; ''pay'' may still be in effect","at":"2026-12-29T03:54:58.101Z","attempt":1,"source":"book"}]', 'c16b9731431f0c680e04ae267cd94521.761f0dd6', 'UnknownOutcome: step ''book'' may have taken effect and was not compensated: child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charg', NULL, '[]', '{"status":"active","value":{"compensating":"open"},"context":{"results":{"open":"before"},"compensated":[],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{"compensate_open":{"src":"compensate_open","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3}}', NULL, NULL, '2026-12-29 03:54:58.113284+00', '2026-12-29 03:54:58.113284+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2bfef-ded2-7e3f-ab87-bb4a236dd50c', 'travel', 'trip', 'call:trip/stuck-inside/book/2', 'effect', 'unknown_outcome', 'trip', 'stuck-inside', 1, '0.0.0', 'sha256:9706596c7548089e610c1a5f0da032f2a88b82a0a5f5a54b71a74669e52027f3', 3, '{compensating.open}', NULL, 'invoke.book', '01a2bfef-db5c-7480-8287-b60ffb4f0552', 'trip/stuck-inside', NULL, 1, '[{"name":"UnknownOutcome","message":"step ''book'' may have taken effect and was not compensated: child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''pay'' may still be in effect","at":"2026-12-29T03:54:58.130Z","attempt":1,"source":"book"}]', '46a93cdd49a26cbb560ad81420fb6768.761f0dd6', 'UnknownOutcome: step ''book'' may have taken effect and was not compensated: child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at the compens', NULL, '[]', '{"status":"active","value":{"compensating":"open"},"context":{"results":{"open":"before"},"compensated":[],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{"compensate_open":{"src":"compensate_open","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3}}', NULL, NULL, '2026-12-29 03:54:58.133249+00', '2026-12-29 03:54:58.133249+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2bfef-dfa6-7415-ab6e-c188fc26aefe', 'travel', 'payment', 'state:payment/booking/trip/stuck/book/1/pay/1/6', 'state', 'dead_letter_state', 'payment', 'booking/trip/stuck/book/1/pay/1', 3, '0.0.0', 'sha256:142fbb6e57d75a5f8cc5a41948d5d3b2a084633d726888979883e18201ac783f', 6, '{compensationFailed}', NULL, 'error.platform.compensate_charge', '01a2bfef-df4c-79e0-ba16-7346d26a9fb5', 'trip/stuck', NULL, 1, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:58.341Z","attempt":1,"source":"compensate_charge","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]', 'dc74f32bb74b758d0e03d1b8e96a8efa.403c64c6', 'NonRetryableError: declined', NULL, '[]', '{"status":"done","value":"compensationFailed","context":{"results":{"charge":"before","receipt":"before"},"compensated":["receipt"],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-df4c-79e0-ba16-7346d26a9fb5","number":1,"revision":6},"parent":{"machineId":"booking","subject":"trip/stuck/book/1","ref":"pay","effectIds":["40","69"]}}', NULL, NULL, '2026-12-29 03:54:58.363341+00', '2026-12-29 03:54:58.363341+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2bfef-dffe-7cb8-9a74-9e1941ed050b', 'travel', 'booking', 'state:booking/trip/stuck/book/1/5', 'state', 'dead_letter_state', 'booking', 'trip/stuck/book/1', 2, '0.0.0', 'sha256:e79cf0203aac2f2bfb86c65a08af8a23ef74c323d9db0942d4825165d8ae844a', 5, '{compensationFailed}', NULL, 'error.platform.compensate_pay', '01a2bfef-ded6-798b-9b5a-a9c389280cdd', 'trip/stuck', NULL, 1, '[{"name":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.429Z","attempt":1,"source":"compensate_pay","outcomeUnknown":true}]', '1eff16a0b112976273ca9713fe078158.cf8f791d', 'ChildSagaError: child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect', NULL, '[]', '{"status":"done","value":"compensationFailed","context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":{"step":"pay","reason":"compensation","type":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"children":{},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-ded6-798b-9b5a-a9c389280cdd","number":1,"revision":5},"parent":{"machineId":"trip","subject":"stuck","ref":"book","effectIds":["12","64"]}}', NULL, NULL, '2026-12-29 03:54:58.448325+00', '2026-12-29 03:54:58.448325+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2bfef-dffc-7110-8906-c160923adbb7', 'travel', 'booking', 'state:booking/trip/skipped/book/1/5', 'state', 'dead_letter_state', 'booking', 'trip/skipped/book/1', 2, '0.0.0', 'sha256:e79cf0203aac2f2bfb86c65a08af8a23ef74c323d9db0942d4825165d8ae844a', 5, '{compensationFailed}', NULL, 'error.platform.compensate_pay', '01a2bfef-decd-7d35-87e0-ea4ec8231240', 'trip/skipped', NULL, 1, '[{"name":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.420Z","attempt":1,"source":"compensate_pay","outcomeUnknown":true}]', '1eff16a0b112976273ca9713fe078158.cf8f791d', 'ChildSagaError: child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect', NULL, '[]', '{"status":"done","value":"compensationFailed","context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":{"step":"pay","reason":"compensation","type":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"children":{},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-decd-7d35-87e0-ea4ec8231240","number":1,"revision":5},"parent":{"machineId":"trip","subject":"skipped","ref":"book","effectIds":["15","63"]}}', NULL, NULL, '2026-12-29 03:54:58.44618+00', '2026-12-29 03:54:58.44618+00', 1, '2026-12-29 03:55:09.176761+00', 'resumed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2bfef-e039-7336-b321-9816e6208538', 'travel', 'trip', 'state:trip/stuck/5', 'state', 'dead_letter_state', 'trip', 'stuck', 1, '0.0.0', 'sha256:9706596c7548089e610c1a5f0da032f2a88b82a0a5f5a54b71a74669e52027f3', 5, '{compensationFailed}', NULL, 'error.platform.compensate_book', '01a2bfef-db24-7855-9ec0-4e687a7c7a5a', 'trip/stuck', NULL, 1, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:58.098Z","attempt":1,"source":"confirm","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}, {"name":"ChildSagaError","message":"child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''hold'', ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.488Z","attempt":1,"source":"compensate_book","outcomeUnknown":true}]', 'f07d7c4808aef25c9643036c855b48ef.bb08a01b', 'ChildSagaError: child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''char', NULL, '[]', '{"status":"done","value":"compensationFailed","context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":{"step":"book","reason":"compensation","type":"ChildSagaError","message":"child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''hold'', ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2},"confirm":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":5}}', NULL, NULL, '2026-12-29 03:54:58.492305+00', '2026-12-29 03:54:58.492305+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2bfef-dfa4-7a1c-af3e-152456ecb259', 'travel', 'payment', 'state:payment/booking/trip/skipped/book/1/pay/1/6', 'state', 'dead_letter_state', 'payment', 'booking/trip/skipped/book/1/pay/1', 3, '0.0.0', 'sha256:142fbb6e57d75a5f8cc5a41948d5d3b2a084633d726888979883e18201ac783f', 6, '{compensationFailed}', NULL, 'error.platform.compensate_charge', '01a2bfef-df25-7fd7-ad5e-a4b876571eb4', 'trip/skipped', NULL, 1, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:58.338Z","attempt":1,"source":"compensate_charge","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]', 'dc74f32bb74b758d0e03d1b8e96a8efa.403c64c6', 'NonRetryableError: declined', NULL, '[]', '{"status":"done","value":"compensationFailed","context":{"results":{"charge":"before","receipt":"before"},"compensated":["receipt"],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-df25-7fd7-ad5e-a4b876571eb4","number":1,"revision":6},"parent":{"machineId":"booking","subject":"trip/skipped/book/1","ref":"pay","effectIds":["44","68"]}}', NULL, NULL, '2026-12-29 03:54:58.355972+00', '2026-12-29 03:54:58.355972+00', 1, '2026-12-29 03:55:06.4058+00', 'skipped', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2bfef-e02b-70cf-bfb9-300378bf7a7b', 'travel', 'trip', 'state:trip/skipped/5', 'state', 'dead_letter_state', 'trip', 'skipped', 1, '0.0.0', 'sha256:9706596c7548089e610c1a5f0da032f2a88b82a0a5f5a54b71a74669e52027f3', 5, '{compensationFailed}', NULL, 'error.platform.compensate_book', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 'trip/skipped', NULL, 1, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:58.097Z","attempt":1,"source":"confirm","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}, {"name":"ChildSagaError","message":"child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''hold'', ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.473Z","attempt":1,"source":"compensate_book","outcomeUnknown":true}]', 'f07d7c4808aef25c9643036c855b48ef.bb08a01b', 'ChildSagaError: child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''char', NULL, '[]', '{"status":"done","value":"compensationFailed","context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":{"step":"book","reason":"compensation","type":"ChildSagaError","message":"child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''hold'', ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2},"confirm":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":5}}', NULL, NULL, '2026-12-29 03:54:58.484651+00', '2026-12-29 03:54:58.484651+00', 1, '2026-12-29 03:55:11.364338+00', 'resumed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter_occurrence VALUES
	('01a2bfef-dca9-7b98-893a-800f5c73e0f2', 1, '2026-12-29 03:54:57.626438+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: failed","at":"2026-12-29T03:54:57.577Z","attempt":1,"source":"charge"}]'),
	('01a2bfef-dd14-77d3-b089-c8430ba4a127', 1, '2026-12-29 03:54:57.708058+00', 'paused', 1, '[{"name":"Error","message":"failed","code":"ECONNRESET","at":"2026-12-29T03:54:57.684Z","attempt":1,"source":"ship","stack":"at failure (project.ts:8:51)\nat Object.error (project.ts:13:49)\nat <anonymous> (project.ts:62:47)","outcomeUnknown":true}]'),
	('01a2bfef-dd7a-7199-81ca-48d508eb99e0', 1, '2026-12-29 03:54:57.818493+00', 'dead_letter_state', 1, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:57.673Z","attempt":1,"source":"ship","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}, {"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:57.785Z","attempt":1,"source":"compensate_charge","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]'),
	('01a2bfef-ddd8-7df4-8f42-2559a8a23c04', 1, '2026-12-29 03:54:57.898849+00', 'paused', 1, '[{"name":"TypeError","message":"total is undefined","at":"2026-12-29T03:54:57.880Z","attempt":1,"source":"charge","stack":"at Object.error (project.ts:11:41)\nat <anonymous> (project.ts:62:47)","outcomeUnknown":true}]'),
	('01a2bfef-ddce-766b-a967-045f56160696', 1, '2026-12-29 03:54:57.905029+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: failed","at":"2026-12-29T03:54:57.870Z","attempt":1,"source":"charge"}]'),
	('01a2bfef-de1f-7133-80af-9613f5bbddf4', 1, '2026-12-29 03:54:57.954456+00', 'dead_letter_state', 1, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:57.920Z","attempt":1,"source":"receipt","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}, {"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:57.950Z","attempt":1,"source":"compensate_charge","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]'),
	('01a2bfef-de3a-7bfb-9fcb-e420febd9fdd', 1, '2026-12-29 03:54:57.998737+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''pay'' may have taken effect and was not compensated: child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect","at":"2026-12-29T03:54:57.978Z","attempt":1,"source":"pay"}]'),
	('01a2bfef-de60-7209-8e47-aae74d74593a', 1, '2026-12-29 03:54:58.025777+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''pay'' may have taken effect and was not compensated: child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","at":"2026-12-29T03:54:58.016Z","attempt":1,"source":"pay"}]'),
	('01a2bfef-deb5-7e1c-a9c4-2155dc799f41', 1, '2026-12-29 03:54:58.114029+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''book'' may have taken effect and was not compensated: child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect; ''pay'' may still be in effect","at":"2026-12-29T03:54:58.101Z","attempt":1,"source":"book"}]'),
	('01a2bfef-ded2-7e3f-ab87-bb4a236dd50c', 1, '2026-12-29 03:54:58.1337+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''book'' may have taken effect and was not compensated: child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''pay'' may still be in effect","at":"2026-12-29T03:54:58.130Z","attempt":1,"source":"book"}]'),
	('01a2bfef-dfa4-7a1c-af3e-152456ecb259', 1, '2026-12-29 03:54:58.356944+00', 'dead_letter_state', 1, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:58.338Z","attempt":1,"source":"compensate_charge","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]'),
	('01a2bfef-dfa6-7415-ab6e-c188fc26aefe', 1, '2026-12-29 03:54:58.36376+00', 'dead_letter_state', 1, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:58.341Z","attempt":1,"source":"compensate_charge","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]'),
	('01a2bfef-dffc-7110-8906-c160923adbb7', 1, '2026-12-29 03:54:58.446913+00', 'dead_letter_state', 1, '[{"name":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.420Z","attempt":1,"source":"compensate_pay","outcomeUnknown":true}]'),
	('01a2bfef-dffe-7cb8-9a74-9e1941ed050b', 1, '2026-12-29 03:54:58.44868+00', 'dead_letter_state', 1, '[{"name":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.429Z","attempt":1,"source":"compensate_pay","outcomeUnknown":true}]'),
	('01a2bfef-e02b-70cf-bfb9-300378bf7a7b', 1, '2026-12-29 03:54:58.485232+00', 'dead_letter_state', 1, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:58.097Z","attempt":1,"source":"confirm","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}, {"name":"ChildSagaError","message":"child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''hold'', ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.473Z","attempt":1,"source":"compensate_book","outcomeUnknown":true}]'),
	('01a2bfef-e039-7336-b321-9816e6208538', 1, '2026-12-29 03:54:58.492863+00', 'dead_letter_state', 1, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:58.098Z","attempt":1,"source":"confirm","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}, {"name":"ChildSagaError","message":"child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''hold'', ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.488Z","attempt":1,"source":"compensate_book","outcomeUnknown":true}]');
INSERT INTO sagascope.delivery_claim VALUES
	('vm:23850:6b062efc', 'travel', '{31,32}', false, '2026-12-29 03:54:58.30255+00');
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES
	(1, 'travel', 49, 'trip', 'running', 1, 'open', 'invoke', 'open', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'trip/running/open/1', '01a2bfef-daec-7c63-bf65-640b0551a9c9', 0, 'done', 1, '2026-12-29 03:54:57.225244+00', NULL, 1, NULL, '2026-12-29 03:54:57.225244+00', '2026-12-29 03:54:57.225208+00', '2026-12-29 03:54:57.259308+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(2, 'travel', 49, 'trip', 'running', 2, 'book', 'invoke', 'book', '{"input":null,"event":{"type":"done.invoke.open","payload":"before"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}}}', 'trip/running/book/1', '01a2bfef-daec-7c63-bf65-640b0551a9c9', 0, 'pending', 0, '9999-01-01 00:00:00+00', NULL, 2, NULL, '2026-12-29 03:54:57.273812+00', '2026-12-29 03:54:57.273807+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"booking","subject":"trip/running/book/1"}}'),
	(3, 'travel', 26, 'trip', 'paused', 1, 'open', 'invoke', 'open', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'trip/paused/open/1', '01a2bfef-db10-7807-a4b7-71abef190571', 0, 'done', 1, '2026-12-29 03:54:57.328106+00', NULL, 1, NULL, '2026-12-29 03:54:57.328106+00', '2026-12-29 03:54:57.328097+00', '2026-12-29 03:54:57.386879+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(4, 'travel', 6, 'trip', 'stuck', 1, 'open', 'invoke', 'open', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'trip/stuck/open/1', '01a2bfef-db24-7855-9ec0-4e687a7c7a5a', 0, 'done', 1, '2026-12-29 03:54:57.328197+00', NULL, 1, NULL, '2026-12-29 03:54:57.328197+00', '2026-12-29 03:54:57.328195+00', '2026-12-29 03:54:57.387047+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(5, 'travel', 4, 'trip', 'stuck-inside', 1, 'open', 'invoke', 'open', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'trip/stuck-inside/open/1', '01a2bfef-db5c-7480-8287-b60ffb4f0552', 0, 'done', 1, '2026-12-29 03:54:57.328208+00', NULL, 1, NULL, '2026-12-29 03:54:57.328208+00', '2026-12-29 03:54:57.328208+00', '2026-12-29 03:54:57.387073+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(6, 'travel', 29, 'trip', 'lost', 1, 'open', 'invoke', 'open', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'trip/lost/open/1', '01a2bfef-db60-73c4-bdf5-d6b01cb3c96e', 0, 'done', 1, '2026-12-29 03:54:57.328217+00', NULL, 1, NULL, '2026-12-29 03:54:57.328217+00', '2026-12-29 03:54:57.328216+00', '2026-12-29 03:54:57.387091+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(7, 'travel', 46, 'trip', 'skipped', 1, 'open', 'invoke', 'open', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'trip/skipped/open/1', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 0, 'done', 1, '2026-12-29 03:54:57.328224+00', NULL, 1, NULL, '2026-12-29 03:54:57.328224+00', '2026-12-29 03:54:57.328224+00', '2026-12-29 03:54:57.387107+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(11, 'travel', 26, 'trip', 'paused', 2, 'book', 'invoke', 'book', '{"input":null,"event":{"type":"done.invoke.open","payload":"before"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}}}', 'trip/paused/book/1', '01a2bfef-db10-7807-a4b7-71abef190571', 0, 'pending', 0, '9999-01-01 00:00:00+00', NULL, 2, NULL, '2026-12-29 03:54:57.399531+00', '2026-12-29 03:54:57.399524+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"booking","subject":"trip/paused/book/1"}}'),
	(8, 'travel', 0, 'trip', 'limited-child', 1, 'open', 'invoke', 'open', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'trip/limited-child/open/1', '01a2bfef-db6f-784b-98f6-a8e3ce4299ca', 0, 'done', 1, '2026-12-29 03:54:57.361091+00', NULL, 1, NULL, '2026-12-29 03:54:57.361091+00', '2026-12-29 03:54:57.361052+00', '2026-12-29 03:54:57.497993+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(9, 'travel', 18, 'order', 'pivot', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/pivot/charge/1', '01a2bfef-db83-7d24-b23c-e6ecf959f055', 0, 'done', 1, '2026-12-29 03:54:57.361251+00', NULL, 1, NULL, '2026-12-29 03:54:57.361251+00', '2026-12-29 03:54:57.361249+00', '2026-12-29 03:54:57.498107+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(14, 'travel', 29, 'trip', 'lost', 2, 'book', 'invoke', 'book', '{"input":null,"event":{"type":"done.invoke.open","payload":"before"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}}}', 'trip/lost/book/1', '01a2bfef-db60-73c4-bdf5-d6b01cb3c96e', 0, 'failed', 1, '2026-12-29 03:54:58.06093+00', NULL, 3, NULL, '2026-12-29 03:54:57.399665+00', '2026-12-29 03:54:58.076537+00', '2026-12-29 03:54:58.103985+00', NULL, '[{"name":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.100Z","attempt":1,"source":"book","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"booking","subject":"trip/lost/book/1"}}'),
	(12, 'travel', 6, 'trip', 'stuck', 2, 'book', 'invoke', 'book', '{"input":null,"event":{"type":"done.invoke.open","payload":"before"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}}}', 'trip/stuck/book/1', '01a2bfef-db24-7855-9ec0-4e687a7c7a5a', 0, 'done', 1, '2026-12-29 03:54:57.983957+00', NULL, 3, NULL, '2026-12-29 03:54:57.399631+00', '2026-12-29 03:54:58.015036+00', '2026-12-29 03:54:58.060738+00', '{"hold":"before","pay":{"charge":"before","receipt":"before"}}', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"booking","subject":"trip/stuck/book/1"}}'),
	(13, 'travel', 4, 'trip', 'stuck-inside', 2, 'book', 'invoke', 'book', '{"input":null,"event":{"type":"done.invoke.open","payload":"before"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}}}', 'trip/stuck-inside/book/1', '01a2bfef-db5c-7480-8287-b60ffb4f0552', 0, 'failed', 1, '2026-12-29 03:54:58.075914+00', NULL, 3, NULL, '2026-12-29 03:54:57.39965+00', '2026-12-29 03:54:58.088708+00', '2026-12-29 03:54:58.132088+00', NULL, '[{"name":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.130Z","attempt":1,"source":"book","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"booking","subject":"trip/stuck-inside/book/1"}}'),
	(73, 'travel', 48, 'payment', 'booking/trip/stuck/book/1/pay/1', 5, 'compensate_charge', 'invoke', 'compensate_charge', '{"input":null,"event":{"type":"done.invoke.compensate_receipt","payload":"before"},"context":{"results":{"charge":"before","receipt":"before"},"compensated":["receipt"],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''booking''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"stepIdempotencyKey":"payment/booking/trip/stuck/book/1/pay/1/charge/1"}', 'payment/booking/trip/stuck/book/1/pay/1/compensate_charge/1', '01a2bfef-df4c-79e0-ba16-7346d26a9fb5', 2, 'failed', 1, '2026-12-29 03:54:58.333153+00', NULL, 1, NULL, '2026-12-29 03:54:58.333153+00', '2026-12-29 03:54:58.333151+00', '2026-12-29 03:54:58.35195+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:58.341Z","attempt":1,"source":"compensate_charge","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(10, 'travel', 7, 'order', 'flat-skipped', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/flat-skipped/charge/1', '01a2bfef-db86-7a74-bac1-879ae26d1563', 0, 'done', 1, '2026-12-29 03:54:57.361269+00', NULL, 1, NULL, '2026-12-29 03:54:57.361269+00', '2026-12-29 03:54:57.361268+00', '2026-12-29 03:54:57.498123+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(25, 'travel', 8, 'payroll', 'tolerated', 1, 'pay[0]', 'invoke', 'pay', '{"input":"a","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"24","index":0,"failuresMax":1}}', 'payroll/tolerated/pay/1/0', '01a2bfef-dbc1-7b47-875f-f5ad2da2b599', 0, 'done', 1, '2026-12-29 03:54:57.549898+00', NULL, 2, NULL, '2026-12-29 03:54:57.549898+00', '2026-12-29 03:54:57.62726+00', '2026-12-29 03:54:57.688602+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "isItem": true}', '', NULL),
	(17, 'travel', 17, 'booking', 'trip/running/book/1', 1, 'hold', 'invoke', 'hold', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'booking/trip/running/book/1/hold/1', '01a2bfef-db94-7251-9082-eaf056f15f25', 1, 'done', 1, '2026-12-29 03:54:57.399861+00', NULL, 1, NULL, '2026-12-29 03:54:57.399861+00', '2026-12-29 03:54:57.39986+00', '2026-12-29 03:54:57.607997+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(16, 'travel', 62, 'order', 'resolved', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/resolved/charge/1', '01a2bfef-db90-7993-94bf-4bf3bb314fef', 0, 'failed', 1, '2026-12-29 03:54:57.399843+00', NULL, 1, NULL, '2026-12-29 03:54:57.399843+00', '2026-12-29 03:54:57.39984+00', '2026-12-29 03:54:57.608069+00', NULL, '[{"name":"Error","message":"failed","code":"ECONNRESET","at":"2026-12-29T03:54:57.575Z","attempt":1,"source":"charge","stack":"at failure (project.ts:8:51)\nat Object.error (project.ts:13:49)\nat <anonymous> (project.ts:62:47)","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(19, 'travel', 14, 'order', 'declined', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/declined/charge/1', '01a2bfef-dba5-7a45-9b60-593a7d9c896f', 0, 'failed', 1, '2026-12-29 03:54:57.399886+00', NULL, 1, NULL, '2026-12-29 03:54:57.399886+00', '2026-12-29 03:54:57.399885+00', '2026-12-29 03:54:57.608117+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:57.598Z","attempt":1,"source":"charge","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(22, 'travel', 7, 'order', 'flat-skipped', 2, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}}}', 'order/flat-skipped/ship/1', '01a2bfef-db86-7a74-bac1-879ae26d1563', 0, 'failed', 1, '2026-12-29 03:54:57.527375+00', NULL, 1, NULL, '2026-12-29 03:54:57.527375+00', '2026-12-29 03:54:57.527374+00', '2026-12-29 03:54:57.688714+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:57.673Z","attempt":1,"source":"ship","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(21, 'travel', 18, 'order', 'pivot', 2, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}}}', 'order/pivot/ship/1', '01a2bfef-db83-7d24-b23c-e6ecf959f055', 0, 'dead', 1, '2026-12-29 03:54:57.527361+00', NULL, 1, NULL, '2026-12-29 03:54:57.527361+00', '2026-12-29 03:54:57.52736+00', '2026-12-29 03:54:57.688737+00', NULL, '[{"name":"Error","message":"failed","code":"ECONNRESET","at":"2026-12-29T03:54:57.684Z","attempt":1,"source":"ship","stack":"at failure (project.ts:8:51)\nat Object.error (project.ts:13:49)\nat <anonymous> (project.ts:62:47)","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(48, 'travel', 51, 'payment', 'booking/trip/paused/book/1/pay/1', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'payment/booking/trip/paused/book/1/pay/1/charge/1', '01a2bfef-dd67-73be-94bf-9373acead114', 2, 'dead', 1, '2026-12-29 03:54:57.833134+00', NULL, 1, NULL, '2026-12-29 03:54:57.833134+00', '2026-12-29 03:54:57.833133+00', '2026-12-29 03:54:57.883317+00', NULL, '[{"name":"TypeError","message":"total is undefined","at":"2026-12-29T03:54:57.880Z","attempt":1,"source":"charge","stack":"at Object.error (project.ts:11:41)\nat <anonymous> (project.ts:62:47)","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(27, 'travel', 8, 'payroll', 'tolerated', 1, 'pay[2]', 'invoke', 'pay', '{"input":"c","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"24","index":2,"failuresMax":1}}', 'payroll/tolerated/pay/1/2', '01a2bfef-dbc1-7b47-875f-f5ad2da2b599', 0, 'done', 1, '2026-12-29 03:54:57.812813+00', NULL, 2, NULL, '2026-12-29 03:54:57.549988+00', '2026-12-29 03:54:57.831477+00', '2026-12-29 03:54:57.843317+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": "pay[3]", "isItem": true}', '', NULL),
	(32, 'travel', 44, 'payroll', 'tolerant', 1, 'pay[3]', 'invoke', 'pay', '{"input":"d","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"23","index":3,"failuresMax":1}}', 'payroll/tolerant/pay/1/3', '01a2bfef-dbb4-71e9-af90-905173d57b8e', 0, 'pending', 1, '2026-12-29 03:54:57.844329+00', 'vm:23850:6b062efc', 2, '2026-12-29 03:55:30.304727+00', '2026-12-29 03:54:57.556047+00', '2026-12-29 03:54:57.855924+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "isItem": true}', '', NULL),
	(53, 'travel', 11, 'payment', 'booking/trip/skipped/book/1/pay/1', 2, 'receipt', 'invoke', 'receipt', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}}}', 'payment/booking/trip/skipped/book/1/pay/1/receipt/1', '01a2bfef-dd6a-77dc-8386-50c3938836c2', 2, 'done', 1, '2026-12-29 03:54:57.894426+00', NULL, 1, NULL, '2026-12-29 03:54:57.894426+00', '2026-12-29 03:54:57.894419+00', '2026-12-29 03:54:57.923097+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(28, 'travel', 8, 'payroll', 'tolerated', 1, 'pay[3]', 'invoke', 'pay', '{"input":"d","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"24","index":3,"failuresMax":1}}', 'payroll/tolerated/pay/1/3', '01a2bfef-dbc1-7b47-875f-f5ad2da2b599', 0, 'done', 1, '2026-12-29 03:54:57.844977+00', NULL, 2, NULL, '2026-12-29 03:54:57.549997+00', '2026-12-29 03:54:57.856024+00', '2026-12-29 03:54:57.914707+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "isItem": true}', '', NULL),
	(40, 'travel', 2, 'booking', 'trip/stuck/book/1', 2, 'pay', 'invoke', 'pay', '{"input":null,"event":{"type":"done.invoke.hold","payload":"before"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}}}', 'booking/trip/stuck/book/1/pay/1', '01a2bfef-dc33-70c7-96db-ec16aa57047a', 1, 'done', 1, '2026-12-29 03:54:57.923375+00', NULL, 3, NULL, '2026-12-29 03:54:57.745061+00', '2026-12-29 03:54:57.945789+00', '2026-12-29 03:54:57.983487+00', '{"charge":"before","receipt":"before"}', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"payment","subject":"booking/trip/stuck/book/1/pay/1"}}'),
	(20, 'travel', 0, 'trip', 'limited-child', 2, 'book', 'invoke', 'book', '{"input":null,"event":{"type":"done.invoke.open","payload":"before"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}}}', 'trip/limited-child/book/1', '01a2bfef-db6f-784b-98f6-a8e3ce4299ca', 0, 'failed', 1, '2026-12-29 03:54:58.104237+00', NULL, 3, NULL, '2026-12-29 03:54:57.527265+00', '2026-12-29 03:54:58.124109+00', '2026-12-29 03:54:58.183327+00', NULL, '[{"name":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.161Z","attempt":1,"source":"book","refused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"booking","subject":"trip/limited-child/book/1"}}'),
	(18, 'travel', 22, 'order', 'limited', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'order/limited/charge/1', '01a2bfef-db9b-728b-8499-bd87d1501a99', 0, 'failed', 1, '2026-12-29 03:54:57.399874+00', NULL, 1, NULL, '2026-12-29 03:54:57.399874+00', '2026-12-29 03:54:57.399874+00', '2026-12-29 03:54:57.608086+00', NULL, '[{"name":"Error","message":"failed","at":"2026-12-29T03:54:57.597Z","attempt":1,"source":"charge","stack":"at failure (project.ts:8:51)\nat Object.error (project.ts:17:18)\nat <anonymous> (project.ts:62:47)","refused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(33, 'travel', 17, 'booking', 'trip/running/book/1', 2, 'pay', 'invoke', 'pay', '{"input":null,"event":{"type":"done.invoke.hold","payload":"before"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}}}', 'booking/trip/running/book/1/pay/1', '01a2bfef-db94-7251-9082-eaf056f15f25', 1, 'pending', 0, '9999-01-01 00:00:00+00', NULL, 2, NULL, '2026-12-29 03:54:57.618045+00', '2026-12-29 03:54:57.618004+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"payment","subject":"booking/trip/running/book/1/pay/1"}}'),
	(29, 'travel', 44, 'payroll', 'tolerant', 1, 'pay[0]', 'invoke', 'pay', '{"input":"a","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"23","index":0,"failuresMax":1}}', 'payroll/tolerant/pay/1/0', '01a2bfef-dbb4-71e9-af90-905173d57b8e', 0, 'done', 1, '2026-12-29 03:54:57.555882+00', NULL, 2, NULL, '2026-12-29 03:54:57.555882+00', '2026-12-29 03:54:57.627423+00', '2026-12-29 03:54:57.688694+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "isItem": true}', '', NULL),
	(34, 'travel', 2, 'booking', 'trip/stuck/book/1', 1, 'hold', 'invoke', 'hold', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'booking/trip/stuck/book/1/hold/1', '01a2bfef-dc33-70c7-96db-ec16aa57047a', 1, 'done', 1, '2026-12-29 03:54:57.6181+00', NULL, 1, NULL, '2026-12-29 03:54:57.6181+00', '2026-12-29 03:54:57.618099+00', '2026-12-29 03:54:57.735354+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(35, 'travel', 9, 'booking', 'trip/paused/book/1', 1, 'hold', 'invoke', 'hold', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'booking/trip/paused/book/1/hold/1', '01a2bfef-dc35-7adc-979c-1d79996d83bb', 1, 'done', 1, '2026-12-29 03:54:57.618112+00', NULL, 1, NULL, '2026-12-29 03:54:57.618112+00', '2026-12-29 03:54:57.618111+00', '2026-12-29 03:54:57.735427+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(36, 'travel', 55, 'booking', 'trip/stuck-inside/book/1', 1, 'hold', 'invoke', 'hold', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'booking/trip/stuck-inside/book/1/hold/1', '01a2bfef-dc34-74fe-b38e-3cc3c932fd8b', 1, 'done', 1, '2026-12-29 03:54:57.618127+00', NULL, 1, NULL, '2026-12-29 03:54:57.618127+00', '2026-12-29 03:54:57.618126+00', '2026-12-29 03:54:57.735442+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(37, 'travel', 18, 'booking', 'trip/lost/book/1', 1, 'hold', 'invoke', 'hold', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'booking/trip/lost/book/1/hold/1', '01a2bfef-dc36-71bf-a96f-3a5c33ee3b30', 1, 'done', 1, '2026-12-29 03:54:57.618135+00', NULL, 1, NULL, '2026-12-29 03:54:57.618135+00', '2026-12-29 03:54:57.618135+00', '2026-12-29 03:54:57.735455+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(38, 'travel', 14, 'booking', 'trip/skipped/book/1', 1, 'hold', 'invoke', 'hold', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'booking/trip/skipped/book/1/hold/1', '01a2bfef-dc4f-7b2c-9a1d-5ae7592c58e3', 1, 'done', 1, '2026-12-29 03:54:57.618143+00', NULL, 1, NULL, '2026-12-29 03:54:57.618143+00', '2026-12-29 03:54:57.618142+00', '2026-12-29 03:54:57.735465+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(39, 'travel', 7, 'order', 'flat-skipped', 3, 'compensate_charge', 'invoke', 'compensate_charge', '{"input":null,"event":{"type":"error.platform.ship","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true}},"context":{"results":{"charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"stepIdempotencyKey":"order/flat-skipped/charge/1"}', 'order/flat-skipped/compensate_charge/1', '01a2bfef-db86-7a74-bac1-879ae26d1563', 0, 'failed', 1, '2026-12-29 03:54:57.696503+00', NULL, 1, NULL, '2026-12-29 03:54:57.696503+00', '2026-12-29 03:54:57.69648+00', '2026-12-29 03:54:57.794376+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:57.785Z","attempt":1,"source":"compensate_charge","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(30, 'travel', 44, 'payroll', 'tolerant', 1, 'pay[1]', 'invoke', 'pay', '{"input":"b","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"23","index":1,"failuresMax":1}}', 'payroll/tolerant/pay/1/1', '01a2bfef-dbb4-71e9-af90-905173d57b8e', 0, 'failed', 1, '2026-12-29 03:54:57.703396+00', NULL, 2, NULL, '2026-12-29 03:54:57.556026+00', '2026-12-29 03:54:57.739446+00', '2026-12-29 03:54:57.794446+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:57.791Z","attempt":1,"source":"pay","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]', NULL, NULL, NULL, 0, false, NULL, '{"next": "pay[2]", "isItem": true}', '', NULL),
	(31, 'travel', 44, 'payroll', 'tolerant', 1, 'pay[2]', 'invoke', 'pay', '{"input":"c","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"23","index":2,"failuresMax":1}}', 'payroll/tolerant/pay/1/2', '01a2bfef-dbb4-71e9-af90-905173d57b8e', 0, 'done', 1, '2026-12-29 03:54:57.810936+00', NULL, 2, NULL, '2026-12-29 03:54:57.556038+00', '2026-12-29 03:54:57.831553+00', '2026-12-29 03:54:57.843433+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": "pay[3]", "isItem": true}', '', NULL),
	(49, 'travel', 11, 'payment', 'booking/trip/skipped/book/1/pay/1', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'payment/booking/trip/skipped/book/1/pay/1/charge/1', '01a2bfef-dd6a-77dc-8386-50c3938836c2', 2, 'done', 1, '2026-12-29 03:54:57.833146+00', NULL, 1, NULL, '2026-12-29 03:54:57.833147+00', '2026-12-29 03:54:57.833146+00', '2026-12-29 03:54:57.883152+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(47, 'travel', 52, 'booking', 'trip/limited-child/book/1', 2, 'pay', 'invoke', 'pay', '{"input":null,"event":{"type":"done.invoke.hold","payload":"before"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}}}', 'booking/trip/limited-child/book/1/pay/1', '01a2bfef-dca2-786c-a677-857dad24e7d1', 1, 'failed', 1, '2026-12-29 03:54:57.984153+00', NULL, 3, NULL, '2026-12-29 03:54:57.833073+00', '2026-12-29 03:54:58.015123+00', '2026-12-29 03:54:58.060755+00', NULL, '[{"name":"ChildSagaError","message":"child saga ''payment'' failed at step ''charge'': failed","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.052Z","attempt":1,"source":"pay","refused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"payment","subject":"booking/trip/limited-child/book/1/pay/1"}}'),
	(46, 'travel', 14, 'payment', 'booking/trip/running/book/1/pay/1', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'payment/booking/trip/running/book/1/pay/1/charge/1', '01a2bfef-dcef-7832-9fe2-b6e26395c4f4', 2, 'pending', 1, '2026-12-29 03:54:57.809525+00', 'vm:23850:6b062efc', 1, '2026-12-29 03:55:30.304773+00', '2026-12-29 03:54:57.809525+00', '2026-12-29 03:54:57.80952+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(45, 'travel', 52, 'booking', 'trip/limited-child/book/1', 1, 'hold', 'invoke', 'hold', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'booking/trip/limited-child/book/1/hold/1', '01a2bfef-dca2-786c-a677-857dad24e7d1', 1, 'done', 1, '2026-12-29 03:54:57.745161+00', NULL, 1, NULL, '2026-12-29 03:54:57.745161+00', '2026-12-29 03:54:57.74516+00', '2026-12-29 03:54:57.831522+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(23, 'travel', 44, 'payroll', 'tolerant', 1, 'pay', 'invoke', 'forEach_pay', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'payroll/tolerant/pay/1', '01a2bfef-dbb4-71e9-af90-905173d57b8e', 0, 'pending', 0, '9999-01-01 00:00:00+00', NULL, 2, NULL, '2026-12-29 03:54:57.527384+00', '2026-12-29 03:54:57.527384+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "open": 1, "total": 4, "failed": 1, "succeeded": 2}', '', NULL),
	(41, 'travel', 9, 'booking', 'trip/paused/book/1', 2, 'pay', 'invoke', 'pay', '{"input":null,"event":{"type":"done.invoke.hold","payload":"before"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}}}', 'booking/trip/paused/book/1/pay/1', '01a2bfef-dc35-7adc-979c-1d79996d83bb', 1, 'pending', 0, '9999-01-01 00:00:00+00', NULL, 2, NULL, '2026-12-29 03:54:57.745121+00', '2026-12-29 03:54:57.745121+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"payment","subject":"booking/trip/paused/book/1/pay/1"}}'),
	(26, 'travel', 8, 'payroll', 'tolerated', 1, 'pay[1]', 'invoke', 'pay', '{"input":"b","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"24","index":1,"failuresMax":1}}', 'payroll/tolerated/pay/1/1', '01a2bfef-dbc1-7b47-875f-f5ad2da2b599', 0, 'failed', 1, '2026-12-29 03:54:57.70419+00', NULL, 2, NULL, '2026-12-29 03:54:57.549977+00', '2026-12-29 03:54:57.739506+00', '2026-12-29 03:54:57.794487+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:57.791Z","attempt":1,"source":"pay","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]', NULL, NULL, NULL, 0, false, NULL, '{"next": "pay[2]", "isItem": true}', '', NULL),
	(44, 'travel', 14, 'booking', 'trip/skipped/book/1', 2, 'pay', 'invoke', 'pay', '{"input":null,"event":{"type":"done.invoke.hold","payload":"before"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}}}', 'booking/trip/skipped/book/1/pay/1', '01a2bfef-dc4f-7b2c-9a1d-5ae7592c58e3', 1, 'done', 1, '2026-12-29 03:54:57.923324+00', NULL, 3, NULL, '2026-12-29 03:54:57.745152+00', '2026-12-29 03:54:57.945776+00', '2026-12-29 03:54:57.983379+00', '{"charge":"before","receipt":"before"}', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"payment","subject":"booking/trip/skipped/book/1/pay/1"}}'),
	(24, 'travel', 8, 'payroll', 'tolerated', 1, 'pay', 'invoke', 'forEach_pay', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'payroll/tolerated/pay/1', '01a2bfef-dbc1-7b47-875f-f5ad2da2b599', 0, 'done', 1, '2026-12-29 03:54:57.915895+00', NULL, 3, NULL, '2026-12-29 03:54:57.527392+00', '2026-12-29 03:54:57.945702+00', '2026-12-29 03:54:57.983507+00', '[{"status":"succeeded","result":"before"},{"status":"failed","error":{"name":"NonRetryableError","message":"declined"}},{"status":"succeeded","result":"before"},{"status":"succeeded","result":"before"}]', '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "open": 0, "total": 4, "failed": 1, "succeeded": 3}', '', NULL),
	(43, 'travel', 18, 'booking', 'trip/lost/book/1', 2, 'pay', 'invoke', 'pay', '{"input":null,"event":{"type":"done.invoke.hold","payload":"before"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}}}', 'booking/trip/lost/book/1/pay/1', '01a2bfef-dc36-71bf-a96f-3a5c33ee3b30', 1, 'failed', 1, '2026-12-29 03:54:57.883558+00', NULL, 3, NULL, '2026-12-29 03:54:57.745144+00', '2026-12-29 03:54:57.917161+00', '2026-12-29 03:54:57.983539+00', NULL, '[{"name":"ChildSagaError","message":"child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:57.977Z","attempt":1,"source":"pay","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"payment","subject":"booking/trip/lost/book/1/pay/1"}}'),
	(42, 'travel', 55, 'booking', 'trip/stuck-inside/book/1', 2, 'pay', 'invoke', 'pay', '{"input":null,"event":{"type":"done.invoke.hold","payload":"before"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}}}', 'booking/trip/stuck-inside/book/1/pay/1', '01a2bfef-dc34-74fe-b38e-3cc3c932fd8b', 1, 'failed', 1, '2026-12-29 03:54:57.952736+00', NULL, 3, NULL, '2026-12-29 03:54:57.745134+00', '2026-12-29 03:54:57.983685+00', '2026-12-29 03:54:58.019044+00', NULL, '[{"name":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.015Z","attempt":1,"source":"pay","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"payment","subject":"booking/trip/stuck-inside/book/1/pay/1"}}'),
	(50, 'travel', 48, 'payment', 'booking/trip/stuck/book/1/pay/1', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'payment/booking/trip/stuck/book/1/pay/1/charge/1', '01a2bfef-dd77-7251-bc69-f5e9bd2e59e6', 2, 'done', 1, '2026-12-29 03:54:57.833155+00', NULL, 1, NULL, '2026-12-29 03:54:57.833156+00', '2026-12-29 03:54:57.833155+00', '2026-12-29 03:54:57.88327+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(51, 'travel', 39, 'payment', 'booking/trip/stuck-inside/book/1/pay/1', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'payment/booking/trip/stuck-inside/book/1/pay/1/charge/1', '01a2bfef-dd83-709c-8e0f-57af88d760fd', 2, 'done', 1, '2026-12-29 03:54:57.833211+00', NULL, 1, NULL, '2026-12-29 03:54:57.833211+00', '2026-12-29 03:54:57.83321+00', '2026-12-29 03:54:57.883286+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(52, 'travel', 48, 'payment', 'booking/trip/lost/book/1/pay/1', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'payment/booking/trip/lost/book/1/pay/1/charge/1', '01a2bfef-dd84-7833-a150-064b12e12273', 2, 'failed', 1, '2026-12-29 03:54:57.833219+00', NULL, 1, NULL, '2026-12-29 03:54:57.833219+00', '2026-12-29 03:54:57.833219+00', '2026-12-29 03:54:57.883303+00', NULL, '[{"name":"Error","message":"failed","code":"ECONNRESET","at":"2026-12-29T03:54:57.869Z","attempt":1,"source":"charge","stack":"at failure (project.ts:8:51)\nat Object.error (project.ts:13:49)\nat <anonymous> (project.ts:62:47)","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(66, 'travel', 4, 'trip', 'stuck-inside', 3, 'compensate_open', 'invoke', 'compensate_open', '{"input":null,"event":{"type":"error.platform.book","payload":{"name":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED","nonRetryable":true}},"context":{"results":{"open":"before"},"compensated":[],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"stepIdempotencyKey":"trip/stuck-inside/open/1"}', 'trip/stuck-inside/compensate_open/1', '01a2bfef-db5c-7480-8287-b60ffb4f0552', 0, 'done', 1, '2026-12-29 03:54:58.133041+00', NULL, 1, NULL, '2026-12-29 03:54:58.133041+00', '2026-12-29 03:54:58.133036+00', '2026-12-29 03:54:58.180808+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(67, 'travel', 0, 'trip', 'limited-child', 3, 'compensate_open', 'invoke', 'compensate_open', '{"input":null,"event":{"type":"error.platform.book","payload":{"name":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed","code":"CHILD_SAGA_FAILED","nonRetryable":true}},"context":{"results":{"open":"before"},"compensated":[],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed","code":"CHILD_SAGA_FAILED"},"input":{}},"stepIdempotencyKey":"trip/limited-child/open/1"}', 'trip/limited-child/compensate_open/1', '01a2bfef-db6f-784b-98f6-a8e3ce4299ca', 0, 'done', 1, '2026-12-29 03:54:58.188256+00', NULL, 1, NULL, '2026-12-29 03:54:58.188256+00', '2026-12-29 03:54:58.188249+00', '2026-12-29 03:54:58.23938+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(72, 'travel', 11, 'payment', 'booking/trip/skipped/book/1/pay/1', 5, 'compensate_charge', 'invoke', 'compensate_charge', '{"input":null,"event":{"type":"done.invoke.compensate_receipt","payload":"before"},"context":{"results":{"charge":"before","receipt":"before"},"compensated":["receipt"],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''booking''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"stepIdempotencyKey":"payment/booking/trip/skipped/book/1/pay/1/charge/1"}', 'payment/booking/trip/skipped/book/1/pay/1/compensate_charge/1', '01a2bfef-df25-7fd7-ad5e-a4b876571eb4', 2, 'failed', 1, '2026-12-29 03:54:58.333092+00', NULL, 1, NULL, '2026-12-29 03:54:58.333092+00', '2026-12-29 03:54:58.333086+00', '2026-12-29 03:54:58.351851+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:58.338Z","attempt":1,"source":"compensate_charge","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(68, 'travel', 14, 'booking', 'trip/skipped/book/1', 4, 'compensate_pay', 'invoke', 'compensate_pay', '{"input":null,"event":{"type":"sagascope.cancel","payload":{"step":"completed","reason":"requested by its parent ''trip''"}},"context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''trip''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"stepIdempotencyKey":"booking/trip/skipped/book/1/pay/1"}', 'booking/trip/skipped/book/1/compensate_pay/1', '01a2bfef-decd-7d35-87e0-ea4ec8231240', 1, 'failed', 1, '2026-12-29 03:54:58.352195+00', NULL, 3, NULL, '2026-12-29 03:54:58.188331+00', '2026-12-29 03:54:58.372802+00', '2026-12-29 03:54:58.432682+00', NULL, '[{"name":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.420Z","attempt":1,"source":"compensate_pay","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"payment","subject":"booking/trip/skipped/book/1/pay/1"}}'),
	(54, 'travel', 48, 'payment', 'booking/trip/stuck/book/1/pay/1', 2, 'receipt', 'invoke', 'receipt', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}}}', 'payment/booking/trip/stuck/book/1/pay/1/receipt/1', '01a2bfef-dd77-7251-bc69-f5e9bd2e59e6', 2, 'done', 1, '2026-12-29 03:54:57.894496+00', NULL, 1, NULL, '2026-12-29 03:54:57.894496+00', '2026-12-29 03:54:57.894495+00', '2026-12-29 03:54:57.923217+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(55, 'travel', 39, 'payment', 'booking/trip/stuck-inside/book/1/pay/1', 2, 'receipt', 'invoke', 'receipt', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}}}', 'payment/booking/trip/stuck-inside/book/1/pay/1/receipt/1', '01a2bfef-dd83-709c-8e0f-57af88d760fd', 2, 'failed', 1, '2026-12-29 03:54:57.894619+00', NULL, 1, NULL, '2026-12-29 03:54:57.894619+00', '2026-12-29 03:54:57.894618+00', '2026-12-29 03:54:57.92324+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:57.920Z","attempt":1,"source":"receipt","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(56, 'travel', 39, 'payment', 'booking/trip/stuck-inside/book/1/pay/1', 3, 'compensate_charge', 'invoke', 'compensate_charge', '{"input":null,"event":{"type":"error.platform.receipt","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true}},"context":{"results":{"charge":"before"},"compensated":[],"error":{"step":"receipt","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"stepIdempotencyKey":"payment/booking/trip/stuck-inside/book/1/pay/1/charge/1"}', 'payment/booking/trip/stuck-inside/book/1/pay/1/compensate_charge/1', '01a2bfef-dd83-709c-8e0f-57af88d760fd', 2, 'failed', 1, '2026-12-29 03:54:57.924566+00', NULL, 1, NULL, '2026-12-29 03:54:57.924566+00', '2026-12-29 03:54:57.924561+00', '2026-12-29 03:54:57.952535+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:57.950Z","attempt":1,"source":"compensate_charge","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(57, 'travel', 15, 'payment', 'booking/trip/limited-child/book/1/pay/1', 1, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'payment/booking/trip/limited-child/book/1/pay/1/charge/1', '01a2bfef-ddb8-72ca-9e74-3e744dd44a5c', 2, 'failed', 1, '2026-12-29 03:54:57.939124+00', NULL, 1, NULL, '2026-12-29 03:54:57.939124+00', '2026-12-29 03:54:57.939118+00', '2026-12-29 03:54:57.983526+00', NULL, '[{"name":"Error","message":"failed","at":"2026-12-29T03:54:57.975Z","attempt":1,"source":"charge","stack":"at failure (project.ts:8:51)\nat Object.error (project.ts:17:18)\nat <anonymous> (project.ts:62:47)","refused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(60, 'travel', 46, 'trip', 'skipped', 3, 'confirm', 'invoke', 'confirm', '{"input":null,"event":{"type":"done.invoke.book","payload":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":null,"input":{}}}', 'trip/skipped/confirm/1', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 0, 'failed', 1, '2026-12-29 03:54:58.07052+00', NULL, 1, NULL, '2026-12-29 03:54:58.07052+00', '2026-12-29 03:54:58.070514+00', '2026-12-29 03:54:58.103935+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:58.097Z","attempt":1,"source":"confirm","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(62, 'travel', 6, 'trip', 'stuck', 3, 'confirm', 'invoke', 'confirm', '{"input":null,"event":{"type":"done.invoke.book","payload":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":null,"input":{}}}', 'trip/stuck/confirm/1', '01a2bfef-db24-7855-9ec0-4e687a7c7a5a', 0, 'failed', 1, '2026-12-29 03:54:58.070623+00', NULL, 1, NULL, '2026-12-29 03:54:58.070623+00', '2026-12-29 03:54:58.070622+00', '2026-12-29 03:54:58.103963+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-29T03:54:58.098Z","attempt":1,"source":"confirm","stack":"at Object.error (project.ts:10:44)\nat <anonymous> (project.ts:62:47)","refused":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(63, 'travel', 46, 'trip', 'skipped', 4, 'compensate_book', 'invoke', 'compensate_book', '{"input":null,"event":{"type":"error.platform.confirm","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true}},"context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":{"step":"confirm","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"stepIdempotencyKey":"trip/skipped/book/1"}', 'trip/skipped/compensate_book/1', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 0, 'failed', 1, '2026-12-29 03:54:58.433231+00', NULL, 3, NULL, '2026-12-29 03:54:58.112116+00', '2026-12-29 03:54:58.456301+00', '2026-12-29 03:54:58.477386+00', NULL, '[{"name":"ChildSagaError","message":"child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''hold'', ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.473Z","attempt":1,"source":"compensate_book","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"booking","subject":"trip/skipped/book/1"}}'),
	(58, 'travel', 18, 'booking', 'trip/lost/book/1', 3, 'compensate_hold', 'invoke', 'compensate_hold', '{"input":null,"event":{"type":"error.platform.pay","payload":{"name":"ChildSagaError","message":"child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED","nonRetryable":true}},"context":{"results":{"hold":"before"},"compensated":[],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"stepIdempotencyKey":"booking/trip/lost/book/1/hold/1"}', 'booking/trip/lost/book/1/compensate_hold/1', '01a2bfef-dc36-71bf-a96f-3a5c33ee3b30', 1, 'done', 1, '2026-12-29 03:54:57.986679+00', NULL, 1, NULL, '2026-12-29 03:54:57.986679+00', '2026-12-29 03:54:57.986674+00', '2026-12-29 03:54:58.060624+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(15, 'travel', 46, 'trip', 'skipped', 2, 'book', 'invoke', 'book', '{"input":null,"event":{"type":"done.invoke.open","payload":"before"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}}}', 'trip/skipped/book/1', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 0, 'done', 1, '2026-12-29 03:54:57.984069+00', NULL, 3, NULL, '2026-12-29 03:54:57.399679+00', '2026-12-29 03:54:58.01514+00', '2026-12-29 03:54:58.060716+00', '{"hold":"before","pay":{"charge":"before","receipt":"before"}}', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"booking","subject":"trip/skipped/book/1"}}'),
	(59, 'travel', 55, 'booking', 'trip/stuck-inside/book/1', 3, 'compensate_hold', 'invoke', 'compensate_hold', '{"input":null,"event":{"type":"error.platform.pay","payload":{"name":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED","nonRetryable":true}},"context":{"results":{"hold":"before"},"compensated":[],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"stepIdempotencyKey":"booking/trip/stuck-inside/book/1/hold/1"}', 'booking/trip/stuck-inside/book/1/compensate_hold/1', '01a2bfef-dc34-74fe-b38e-3cc3c932fd8b', 1, 'done', 1, '2026-12-29 03:54:58.024291+00', NULL, 1, NULL, '2026-12-29 03:54:58.024291+00', '2026-12-29 03:54:58.024286+00', '2026-12-29 03:54:58.075731+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(61, 'travel', 52, 'booking', 'trip/limited-child/book/1', 3, 'compensate_hold', 'invoke', 'compensate_hold', '{"input":null,"event":{"type":"error.platform.pay","payload":{"name":"ChildSagaError","message":"child saga ''payment'' failed at step ''charge'': failed","code":"CHILD_SAGA_FAILED","nonRetryable":true}},"context":{"results":{"hold":"before"},"compensated":[],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at step ''charge'': failed","code":"CHILD_SAGA_FAILED"},"input":{}},"stepIdempotencyKey":"booking/trip/limited-child/book/1/hold/1"}', 'booking/trip/limited-child/book/1/compensate_hold/1', '01a2bfef-dca2-786c-a677-857dad24e7d1', 1, 'done', 1, '2026-12-29 03:54:58.070607+00', NULL, 1, NULL, '2026-12-29 03:54:58.070607+00', '2026-12-29 03:54:58.070606+00', '2026-12-29 03:54:58.103822+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(70, 'travel', 11, 'payment', 'booking/trip/skipped/book/1/pay/1', 4, 'compensate_receipt', 'invoke', 'compensate_receipt', '{"input":null,"event":{"type":"sagascope.cancel","payload":{"step":"completed","reason":"requested by its parent ''booking''"}},"context":{"results":{"charge":"before","receipt":"before"},"compensated":[],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''booking''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"stepIdempotencyKey":"payment/booking/trip/skipped/book/1/pay/1/receipt/1"}', 'payment/booking/trip/skipped/book/1/pay/1/compensate_receipt/1', '01a2bfef-df25-7fd7-ad5e-a4b876571eb4', 2, 'done', 1, '2026-12-29 03:54:58.316955+00', NULL, 1, NULL, '2026-12-29 03:54:58.316956+00', '2026-12-29 03:54:58.31695+00', '2026-12-29 03:54:58.332116+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(71, 'travel', 48, 'payment', 'booking/trip/stuck/book/1/pay/1', 4, 'compensate_receipt', 'invoke', 'compensate_receipt', '{"input":null,"event":{"type":"sagascope.cancel","payload":{"step":"completed","reason":"requested by its parent ''booking''"}},"context":{"results":{"charge":"before","receipt":"before"},"compensated":[],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''booking''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"stepIdempotencyKey":"payment/booking/trip/stuck/book/1/pay/1/receipt/1"}', 'payment/booking/trip/stuck/book/1/pay/1/compensate_receipt/1', '01a2bfef-df4c-79e0-ba16-7346d26a9fb5', 2, 'done', 1, '2026-12-29 03:54:58.317012+00', NULL, 1, NULL, '2026-12-29 03:54:58.317012+00', '2026-12-29 03:54:58.317011+00', '2026-12-29 03:54:58.332244+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(69, 'travel', 2, 'booking', 'trip/stuck/book/1', 4, 'compensate_pay', 'invoke', 'compensate_pay', '{"input":null,"event":{"type":"sagascope.cancel","payload":{"step":"completed","reason":"requested by its parent ''trip''"}},"context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''trip''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"stepIdempotencyKey":"booking/trip/stuck/book/1/pay/1"}', 'booking/trip/stuck/book/1/compensate_pay/1', '01a2bfef-ded6-798b-9b5a-a9c389280cdd', 1, 'failed', 1, '2026-12-29 03:54:58.35225+00', NULL, 3, NULL, '2026-12-29 03:54:58.206996+00', '2026-12-29 03:54:58.372869+00', '2026-12-29 03:54:58.432821+00', NULL, '[{"name":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.429Z","attempt":1,"source":"compensate_pay","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"payment","subject":"booking/trip/stuck/book/1/pay/1"}}'),
	(65, 'travel', 29, 'trip', 'lost', 3, 'compensate_open', 'invoke', 'compensate_open', '{"input":null,"event":{"type":"error.platform.book","payload":{"name":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED","nonRetryable":true}},"context":{"results":{"open":"before"},"compensated":[],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"stepIdempotencyKey":"trip/lost/open/1"}', 'trip/lost/compensate_open/1', '01a2bfef-db60-73c4-bdf5-d6b01cb3c96e', 0, 'done', 1, '2026-12-29 03:54:58.112203+00', NULL, 1, NULL, '2026-12-29 03:54:58.112203+00', '2026-12-29 03:54:58.112203+00', '2026-12-29 03:54:58.143604+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(64, 'travel', 6, 'trip', 'stuck', 4, 'compensate_book', 'invoke', 'compensate_book', '{"input":null,"event":{"type":"error.platform.confirm","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true}},"context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":{"step":"confirm","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"stepIdempotencyKey":"trip/stuck/book/1"}', 'trip/stuck/compensate_book/1', '01a2bfef-db24-7855-9ec0-4e687a7c7a5a', 0, 'failed', 1, '2026-12-29 03:54:58.43329+00', NULL, 3, NULL, '2026-12-29 03:54:58.112184+00', '2026-12-29 03:54:58.456391+00', '2026-12-29 03:54:58.491067+00', NULL, '[{"name":"ChildSagaError","message":"child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''hold'', ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED","at":"2026-12-29T03:54:58.488Z","attempt":1,"source":"compensate_book","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', '{"sagascopeChild":{"machineId":"booking","subject":"trip/stuck/book/1"}}'),
	(76, 'travel', 46, 'trip', 'skipped', 6, 'compensate_book', 'invoke', 'compensate_book', '{"input":null,"event":{"type":"error.platform.confirm","payload":{"name":"NonRetryableError","message":"declined","nonRetryable":true}},"context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":{"step":"confirm","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"stepIdempotencyKey":"trip/skipped/book/1"}', 'trip/skipped/compensate_book/1', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 0, 'done', 1, '2026-12-29 03:55:11.365871+00', NULL, 1, NULL, '2026-12-29 03:55:11.365871+00', '2026-12-29 03:55:11.365864+00', '2026-12-29 03:55:11.379281+00', 'null', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(77, 'travel', 46, 'trip', 'skipped', 7, 'compensate_open', 'invoke', 'compensate_open', '{"input":null,"event":{"type":"done.invoke.compensate_book"},"context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":["book"],"error":{"step":"confirm","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"stepIdempotencyKey":"trip/skipped/open/1"}', 'trip/skipped/compensate_open/6', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 0, 'done', 1, '2026-12-29 03:55:11.380082+00', NULL, 1, NULL, '2026-12-29 03:55:11.380082+00', '2026-12-29 03:55:11.380076+00', '2026-12-29 03:55:11.3897+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(74, 'travel', 14, 'booking', 'trip/skipped/book/1', 6, 'compensate_pay', 'invoke', 'compensate_pay', '{"input":null,"event":{"type":"sagascope.cancel","payload":{"step":"completed","reason":"requested by its parent ''trip''"}},"context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''trip''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"stepIdempotencyKey":"booking/trip/skipped/book/1/pay/1"}', 'booking/trip/skipped/book/1/compensate_pay/1', '01a2bfef-decd-7d35-87e0-ea4ec8231240', 1, 'done', 1, '2026-12-29 03:55:09.184081+00', NULL, 1, NULL, '2026-12-29 03:55:09.184081+00', '2026-12-29 03:55:09.184069+00', '2026-12-29 03:55:09.210408+00', 'null', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(75, 'travel', 14, 'booking', 'trip/skipped/book/1', 7, 'compensate_hold', 'invoke', 'compensate_hold', '{"input":null,"event":{"type":"done.invoke.compensate_pay"},"context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":["pay"],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''trip''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"stepIdempotencyKey":"booking/trip/skipped/book/1/hold/1"}', 'booking/trip/skipped/book/1/compensate_hold/6', '01a2bfef-decd-7d35-87e0-ea4ec8231240', 1, 'done', 1, '2026-12-29 03:55:09.219713+00', NULL, 1, NULL, '2026-12-29 03:55:09.219713+00', '2026-12-29 03:55:09.219706+00', '2026-12-29 03:55:09.230817+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL);
INSERT INTO sagascope.event_p20261229 VALUES
	(1, '2026-12-29 03:54:57.156054+00', '01a2bfef-daec-7c63-bf65-640b0551a9c9', 'sagascope/client', 'sagascope.start', 'running', '@trip', 'trip/running', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2bfef-daec-7c63-bf65-640b0551a9c9","type":"sagascope.start","source":"sagascope/client","subject":"running","time":"2026-12-29T03:54:57.132Z","datacontenttype":"application/json","data":{},"correlationid":"trip/running"}'),
	(2, '2026-12-29 03:54:57.178645+00', '01a2bfef-db10-7807-a4b7-71abef190571', 'sagascope/client', 'sagascope.start', 'paused', '@trip', 'trip/paused', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2bfef-db10-7807-a4b7-71abef190571","type":"sagascope.start","source":"sagascope/client","subject":"paused","time":"2026-12-29T03:54:57.168Z","datacontenttype":"application/json","data":{},"correlationid":"trip/paused"}'),
	(3, '2026-12-29 03:54:57.229987+00', '01a2bfef-db24-7855-9ec0-4e687a7c7a5a', 'sagascope/client', 'sagascope.start', 'stuck', '@trip', 'trip/stuck', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2bfef-db24-7855-9ec0-4e687a7c7a5a","type":"sagascope.start","source":"sagascope/client","subject":"stuck","time":"2026-12-29T03:54:57.188Z","datacontenttype":"application/json","data":{},"correlationid":"trip/stuck"}'),
	(4, '2026-12-29 03:54:57.245725+00', '01a2bfef-db5c-7480-8287-b60ffb4f0552', 'sagascope/client', 'sagascope.start', 'stuck-inside', '@trip', 'trip/stuck-inside', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2bfef-db5c-7480-8287-b60ffb4f0552","type":"sagascope.start","source":"sagascope/client","subject":"stuck-inside","time":"2026-12-29T03:54:57.244Z","datacontenttype":"application/json","data":{},"correlationid":"trip/stuck-inside"}'),
	(5, '2026-12-29 03:54:57.249904+00', '01a2bfef-db60-73c4-bdf5-d6b01cb3c96e', 'sagascope/client', 'sagascope.start', 'lost', '@trip', 'trip/lost', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2bfef-db60-73c4-bdf5-d6b01cb3c96e","type":"sagascope.start","source":"sagascope/client","subject":"lost","time":"2026-12-29T03:54:57.248Z","datacontenttype":"application/json","data":{},"correlationid":"trip/lost"}'),
	(6, '2026-12-29 03:54:57.257649+00', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 'sagascope/client', 'sagascope.start', 'skipped', '@trip', 'trip/skipped', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2bfef-db68-79a5-8182-4c9cf5ac776b","type":"sagascope.start","source":"sagascope/client","subject":"skipped","time":"2026-12-29T03:54:57.256Z","datacontenttype":"application/json","data":{},"correlationid":"trip/skipped"}'),
	(7, '2026-12-29 03:54:57.265349+00', '01a2bfef-db6f-784b-98f6-a8e3ce4299ca', 'sagascope/client', 'sagascope.start', 'limited-child', '@trip', 'trip/limited-child', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2bfef-db6f-784b-98f6-a8e3ce4299ca","type":"sagascope.start","source":"sagascope/client","subject":"limited-child","time":"2026-12-29T03:54:57.263Z","datacontenttype":"application/json","data":{},"correlationid":"trip/limited-child"}'),
	(8, '2026-12-29 03:54:57.273261+00', '01a2bfef-db62-7bb2-a2b4-61388f5803bc', 'xsm/trip', 'trip.open.completed', 'running', 'events', 'trip/running', '01a2bfef-daec-7c63-bf65-640b0551a9c9', 'trip', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-db62-7bb2-a2b4-61388f5803bc","type":"trip.open.completed","source":"xsm/trip","subject":"running","time":"2026-12-29T03:54:57.250Z","datacontenttype":"application/json","correlationid":"trip/running","causationid":"01a2bfef-daec-7c63-bf65-640b0551a9c9","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(9, '2026-12-29 03:54:57.284339+00', '01a2bfef-db83-7d24-b23c-e6ecf959f055', 'sagascope/client', 'sagascope.start', 'pivot', '@order', 'order/pivot', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2bfef-db83-7d24-b23c-e6ecf959f055","type":"sagascope.start","source":"sagascope/client","subject":"pivot","time":"2026-12-29T03:54:57.283Z","datacontenttype":"application/json","data":{},"correlationid":"order/pivot"}'),
	(10, '2026-12-29 03:54:57.291346+00', '01a2bfef-db86-7a74-bac1-879ae26d1563', 'sagascope/client', 'sagascope.start', 'flat-skipped', '@order', 'order/flat-skipped', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2bfef-db86-7a74-bac1-879ae26d1563","type":"sagascope.start","source":"sagascope/client","subject":"flat-skipped","time":"2026-12-29T03:54:57.286Z","datacontenttype":"application/json","data":{},"correlationid":"order/flat-skipped"}'),
	(11, '2026-12-29 03:54:57.297751+00', '01a2bfef-db90-7993-94bf-4bf3bb314fef', 'sagascope/client', 'sagascope.start', 'resolved', '@order', 'order/resolved', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2bfef-db90-7993-94bf-4bf3bb314fef","type":"sagascope.start","source":"sagascope/client","subject":"resolved","time":"2026-12-29T03:54:57.296Z","datacontenttype":"application/json","data":{},"correlationid":"order/resolved"}'),
	(12, '2026-12-29 03:54:57.304173+00', '01a2bfef-db94-7251-9082-eaf056f15f25', 'xsm/trip', 'sagascope.start', 'trip/running/book/1', '@booking', 'trip/running', '01a2bfef-daec-7c63-bf65-640b0551a9c9', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-db94-7251-9082-eaf056f15f25","type":"sagascope.start","source":"xsm/trip","subject":"trip/running/book/1","time":"2026-12-29T03:54:57.300Z","datacontenttype":"application/json","data":{},"correlationid":"trip/running","causationid":"01a2bfef-daec-7c63-bf65-640b0551a9c9","parentsubject":"running","sagascopeparent":"{\"action\":\"start\",\"ref\":\"book\",\"effectIds\":[\"2\"]}","causationdepth":1}'),
	(13, '2026-12-29 03:54:57.308927+00', '01a2bfef-db9b-728b-8499-bd87d1501a99', 'sagascope/client', 'sagascope.start', 'limited', '@order', 'order/limited', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2bfef-db9b-728b-8499-bd87d1501a99","type":"sagascope.start","source":"sagascope/client","subject":"limited","time":"2026-12-29T03:54:57.307Z","datacontenttype":"application/json","data":{},"correlationid":"order/limited"}'),
	(14, '2026-12-29 03:54:57.318165+00', '01a2bfef-dba5-7a45-9b60-593a7d9c896f', 'sagascope/client', 'sagascope.start', 'declined', '@order', 'order/declined', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2bfef-dba5-7a45-9b60-593a7d9c896f","type":"sagascope.start","source":"sagascope/client","subject":"declined","time":"2026-12-29T03:54:57.317Z","datacontenttype":"application/json","data":{},"correlationid":"order/declined"}'),
	(15, '2026-12-29 03:54:57.333387+00', '01a2bfef-dbb4-71e9-af90-905173d57b8e', 'sagascope/client', 'sagascope.start', 'tolerant', '@payroll', 'payroll/tolerant', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2bfef-dbb4-71e9-af90-905173d57b8e","type":"sagascope.start","source":"sagascope/client","subject":"tolerant","time":"2026-12-29T03:54:57.332Z","datacontenttype":"application/json","data":{},"correlationid":"payroll/tolerant"}'),
	(16, '2026-12-29 03:54:57.34646+00', '01a2bfef-dbc1-7b47-875f-f5ad2da2b599', 'sagascope/client', 'sagascope.start', 'tolerated', '@payroll', 'payroll/tolerated', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2bfef-dbc1-7b47-875f-f5ad2da2b599","type":"sagascope.start","source":"sagascope/client","subject":"tolerated","time":"2026-12-29T03:54:57.345Z","datacontenttype":"application/json","data":{},"correlationid":"payroll/tolerated"}'),
	(17, '2026-12-29 03:54:57.398459+00', '01a2bfef-dbe1-7591-80db-2c92f585136a', 'xsm/trip', 'trip.open.completed', 'paused', 'events', 'trip/paused', '01a2bfef-db10-7807-a4b7-71abef190571', 'trip', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dbe1-7591-80db-2c92f585136a","type":"trip.open.completed","source":"xsm/trip","subject":"paused","time":"2026-12-29T03:54:57.377Z","datacontenttype":"application/json","correlationid":"trip/paused","causationid":"01a2bfef-db10-7807-a4b7-71abef190571","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(18, '2026-12-29 03:54:57.39897+00', '01a2bfef-dbe1-7591-80db-2c92f585136b', 'xsm/trip', 'trip.open.completed', 'stuck', 'events', 'trip/stuck', '01a2bfef-db24-7855-9ec0-4e687a7c7a5a', 'trip', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dbe1-7591-80db-2c92f585136b","type":"trip.open.completed","source":"xsm/trip","subject":"stuck","time":"2026-12-29T03:54:57.377Z","datacontenttype":"application/json","correlationid":"trip/stuck","causationid":"01a2bfef-db24-7855-9ec0-4e687a7c7a5a","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(19, '2026-12-29 03:54:57.399287+00', '01a2bfef-dbe1-7591-80db-2c92f585136c', 'xsm/trip', 'trip.open.completed', 'stuck-inside', 'events', 'trip/stuck-inside', '01a2bfef-db5c-7480-8287-b60ffb4f0552', 'trip', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dbe1-7591-80db-2c92f585136c","type":"trip.open.completed","source":"xsm/trip","subject":"stuck-inside","time":"2026-12-29T03:54:57.377Z","datacontenttype":"application/json","correlationid":"trip/stuck-inside","causationid":"01a2bfef-db5c-7480-8287-b60ffb4f0552","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(20, '2026-12-29 03:54:57.399312+00', '01a2bfef-dbe2-7880-a199-ab5e3356fe71', 'xsm/trip', 'trip.open.completed', 'lost', 'events', 'trip/lost', '01a2bfef-db60-73c4-bdf5-d6b01cb3c96e', 'trip', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dbe2-7880-a199-ab5e3356fe71","type":"trip.open.completed","source":"xsm/trip","subject":"lost","time":"2026-12-29T03:54:57.378Z","datacontenttype":"application/json","correlationid":"trip/lost","causationid":"01a2bfef-db60-73c4-bdf5-d6b01cb3c96e","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(21, '2026-12-29 03:54:57.399331+00', '01a2bfef-dbe2-7880-a199-ab5e3356fe72', 'xsm/trip', 'trip.open.completed', 'skipped', 'events', 'trip/skipped', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 'trip', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dbe2-7880-a199-ab5e3356fe72","type":"trip.open.completed","source":"xsm/trip","subject":"skipped","time":"2026-12-29T03:54:57.378Z","datacontenttype":"application/json","correlationid":"trip/skipped","causationid":"01a2bfef-db68-79a5-8182-4c9cf5ac776b","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(23, '2026-12-29 03:54:57.465563+00', '01a2bfef-dc35-7adc-979c-1d79996d83bb', 'xsm/trip', 'sagascope.start', 'trip/paused/book/1', '@booking', 'trip/paused', '01a2bfef-db10-7807-a4b7-71abef190571', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-dc35-7adc-979c-1d79996d83bb","type":"sagascope.start","source":"xsm/trip","subject":"trip/paused/book/1","time":"2026-12-29T03:54:57.461Z","datacontenttype":"application/json","data":{},"correlationid":"trip/paused","causationid":"01a2bfef-db10-7807-a4b7-71abef190571","parentsubject":"paused","sagascopeparent":"{\"action\":\"start\",\"ref\":\"book\",\"effectIds\":[\"11\"]}","causationdepth":1}'),
	(46, '2026-12-29 03:54:57.771423+00', '01a2bfef-dd6a-77dc-8386-50c3938836c2', 'xsm/booking', 'sagascope.start', 'booking/trip/skipped/book/1/pay/1', '@payment', 'trip/skipped', '01a2bfef-dc4f-7b2c-9a1d-5ae7592c58e3', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-dd6a-77dc-8386-50c3938836c2","type":"sagascope.start","source":"xsm/booking","subject":"booking/trip/skipped/book/1/pay/1","time":"2026-12-29T03:54:57.770Z","datacontenttype":"application/json","data":{},"correlationid":"trip/skipped","causationid":"01a2bfef-dc4f-7b2c-9a1d-5ae7592c58e3","parentsubject":"trip/skipped/book/1","sagascopeparent":"{\"action\":\"start\",\"ref\":\"pay\",\"effectIds\":[\"44\"]}","causationdepth":2}'),
	(22, '2026-12-29 03:54:57.464188+00', '01a2bfef-dc33-70c7-96db-ec16aa57047a', 'xsm/trip', 'sagascope.start', 'trip/stuck/book/1', '@booking', 'trip/stuck', '01a2bfef-db24-7855-9ec0-4e687a7c7a5a', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-dc33-70c7-96db-ec16aa57047a","type":"sagascope.start","source":"xsm/trip","subject":"trip/stuck/book/1","time":"2026-12-29T03:54:57.459Z","datacontenttype":"application/json","data":{},"correlationid":"trip/stuck","causationid":"01a2bfef-db24-7855-9ec0-4e687a7c7a5a","parentsubject":"stuck","sagascopeparent":"{\"action\":\"start\",\"ref\":\"book\",\"effectIds\":[\"12\"]}","causationdepth":1}'),
	(24, '2026-12-29 03:54:57.474715+00', '01a2bfef-dc34-74fe-b38e-3cc3c932fd8b', 'xsm/trip', 'sagascope.start', 'trip/stuck-inside/book/1', '@booking', 'trip/stuck-inside', '01a2bfef-db5c-7480-8287-b60ffb4f0552', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-dc34-74fe-b38e-3cc3c932fd8b","type":"sagascope.start","source":"xsm/trip","subject":"trip/stuck-inside/book/1","time":"2026-12-29T03:54:57.460Z","datacontenttype":"application/json","data":{},"correlationid":"trip/stuck-inside","causationid":"01a2bfef-db5c-7480-8287-b60ffb4f0552","parentsubject":"stuck-inside","sagascopeparent":"{\"action\":\"start\",\"ref\":\"book\",\"effectIds\":[\"13\"]}","causationdepth":1}'),
	(25, '2026-12-29 03:54:57.492826+00', '01a2bfef-dc36-71bf-a96f-3a5c33ee3b30', 'xsm/trip', 'sagascope.start', 'trip/lost/book/1', '@booking', 'trip/lost', '01a2bfef-db60-73c4-bdf5-d6b01cb3c96e', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-dc36-71bf-a96f-3a5c33ee3b30","type":"sagascope.start","source":"xsm/trip","subject":"trip/lost/book/1","time":"2026-12-29T03:54:57.462Z","datacontenttype":"application/json","data":{},"correlationid":"trip/lost","causationid":"01a2bfef-db60-73c4-bdf5-d6b01cb3c96e","parentsubject":"lost","sagascopeparent":"{\"action\":\"start\",\"ref\":\"book\",\"effectIds\":[\"14\"]}","causationdepth":1}'),
	(26, '2026-12-29 03:54:57.497946+00', '01a2bfef-dc4f-7b2c-9a1d-5ae7592c58e3', 'xsm/trip', 'sagascope.start', 'trip/skipped/book/1', '@booking', 'trip/skipped', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-dc4f-7b2c-9a1d-5ae7592c58e3","type":"sagascope.start","source":"xsm/trip","subject":"trip/skipped/book/1","time":"2026-12-29T03:54:57.488Z","datacontenttype":"application/json","data":{},"correlationid":"trip/skipped","causationid":"01a2bfef-db68-79a5-8182-4c9cf5ac776b","parentsubject":"skipped","sagascopeparent":"{\"action\":\"start\",\"ref\":\"book\",\"effectIds\":[\"15\"]}","causationdepth":1}'),
	(27, '2026-12-29 03:54:57.521634+00', '01a2bfef-dc22-7a2f-bc37-10f938731e1f', 'xsm/trip', 'trip.open.completed', 'limited-child', 'events', 'trip/limited-child', '01a2bfef-db6f-784b-98f6-a8e3ce4299ca', 'trip', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dc22-7a2f-bc37-10f938731e1f","type":"trip.open.completed","source":"xsm/trip","subject":"limited-child","time":"2026-12-29T03:54:57.442Z","datacontenttype":"application/json","correlationid":"trip/limited-child","causationid":"01a2bfef-db6f-784b-98f6-a8e3ce4299ca","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(28, '2026-12-29 03:54:57.521992+00', '01a2bfef-dc28-7e6e-91a8-6b8c54f82fab', 'xsm/order', 'order.charge.completed', 'pivot', 'events', 'order/pivot', '01a2bfef-db83-7d24-b23c-e6ecf959f055', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dc28-7e6e-91a8-6b8c54f82fab","type":"order.charge.completed","source":"xsm/order","subject":"pivot","time":"2026-12-29T03:54:57.448Z","datacontenttype":"application/json","correlationid":"order/pivot","causationid":"01a2bfef-db83-7d24-b23c-e6ecf959f055","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(29, '2026-12-29 03:54:57.522011+00', '01a2bfef-dc28-7e6e-91a8-6b8c54f82fac', 'xsm/order', 'order.charge.completed', 'flat-skipped', 'events', 'order/flat-skipped', '01a2bfef-db86-7a74-bac1-879ae26d1563', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dc28-7e6e-91a8-6b8c54f82fac","type":"order.charge.completed","source":"xsm/order","subject":"flat-skipped","time":"2026-12-29T03:54:57.448Z","datacontenttype":"application/json","correlationid":"order/flat-skipped","causationid":"01a2bfef-db86-7a74-bac1-879ae26d1563","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(30, '2026-12-29 03:54:57.576036+00', '01a2bfef-dca2-786c-a677-857dad24e7d1', 'xsm/trip', 'sagascope.start', 'trip/limited-child/book/1', '@booking', 'trip/limited-child', '01a2bfef-db6f-784b-98f6-a8e3ce4299ca', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-dca2-786c-a677-857dad24e7d1","type":"sagascope.start","source":"xsm/trip","subject":"trip/limited-child/book/1","time":"2026-12-29T03:54:57.570Z","datacontenttype":"application/json","data":{},"correlationid":"trip/limited-child","causationid":"01a2bfef-db6f-784b-98f6-a8e3ce4299ca","parentsubject":"limited-child","sagascopeparent":"{\"action\":\"start\",\"ref\":\"book\",\"effectIds\":[\"20\"]}","causationdepth":1}'),
	(31, '2026-12-29 03:54:57.617415+00', '01a2bfef-dca6-7d6e-9645-3371f3cb0160', 'xsm/booking', 'booking.hold.completed', 'trip/running/book/1', 'events', 'trip/running', '01a2bfef-db94-7251-9082-eaf056f15f25', 'booking', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dca6-7d6e-9645-3371f3cb0160","type":"booking.hold.completed","source":"xsm/booking","subject":"trip/running/book/1","time":"2026-12-29T03:54:57.574Z","datacontenttype":"application/json","correlationid":"trip/running","causationid":"01a2bfef-db94-7251-9082-eaf056f15f25","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(32, '2026-12-29 03:54:57.61749+00', '01a2bfef-dca9-7b98-893a-800f5c73e0f0', 'xsm/order', 'order.charge.failed', 'resolved', 'events', 'order/resolved', '01a2bfef-db90-7993-94bf-4bf3bb314fef', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dca9-7b98-893a-800f5c73e0f0","type":"order.charge.failed","source":"xsm/order","subject":"resolved","time":"2026-12-29T03:54:57.577Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"order/resolved","causationid":"01a2bfef-db90-7993-94bf-4bf3bb314fef","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(33, '2026-12-29 03:54:57.617505+00', '01a2bfef-dca9-7b98-893a-800f5c73e0f1', 'xsm/order', 'xsm.order.transition.failed', 'resolved', 'events', 'order/resolved', '01a2bfef-db90-7993-94bf-4bf3bb314fef', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dca9-7b98-893a-800f5c73e0f1","type":"xsm.order.transition.failed","source":"xsm/order","subject":"resolved","time":"2026-12-29T03:54:57.577Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{}},"correlationid":"order/resolved","causationid":"01a2bfef-db90-7993-94bf-4bf3bb314fef","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(34, '2026-12-29 03:54:57.617518+00', '01a2bfef-dcbd-78f0-a3ea-9119c0404eb9', 'xsm/order', 'order.charge.failed', 'limited', 'events', 'order/limited', '01a2bfef-db9b-728b-8499-bd87d1501a99', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dcbd-78f0-a3ea-9119c0404eb9","type":"order.charge.failed","source":"xsm/order","subject":"limited","time":"2026-12-29T03:54:57.598Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"order/limited","causationid":"01a2bfef-db9b-728b-8499-bd87d1501a99","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(74, '2026-12-29 03:54:58.069881+00', '01a2bfef-de83-7bf1-aa3e-a0d38acf9a3c', 'xsm/booking', 'booking.hold.compensated', 'trip/lost/book/1', 'events', 'trip/lost', '01a2bfef-dc36-71bf-a96f-3a5c33ee3b30', 'booking', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-de83-7bf1-aa3e-a0d38acf9a3c","type":"booking.hold.compensated","source":"xsm/booking","subject":"trip/lost/book/1","time":"2026-12-29T03:54:58.051Z","datacontenttype":"application/json","correlationid":"trip/lost","causationid":"01a2bfef-dc36-71bf-a96f-3a5c33ee3b30","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(35, '2026-12-29 03:54:57.617529+00', '01a2bfef-dcbe-7086-8c1b-c34eb110d22d', 'xsm/order', 'xsm.order.transition.failed', 'limited', 'events', 'order/limited', '01a2bfef-db9b-728b-8499-bd87d1501a99', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dcbe-7086-8c1b-c34eb110d22d","type":"xsm.order.transition.failed","source":"xsm/order","subject":"limited","time":"2026-12-29T03:54:57.598Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed"},"input":{}},"correlationid":"order/limited","causationid":"01a2bfef-db9b-728b-8499-bd87d1501a99","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(36, '2026-12-29 03:54:57.617616+00', '01a2bfef-dcc3-74a9-98eb-69c1f825b33d', 'xsm/order', 'order.charge.failed', 'declined', 'events', 'order/declined', '01a2bfef-dba5-7a45-9b60-593a7d9c896f', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dcc3-74a9-98eb-69c1f825b33d","type":"order.charge.failed","source":"xsm/order","subject":"declined","time":"2026-12-29T03:54:57.603Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"order/declined","causationid":"01a2bfef-dba5-7a45-9b60-593a7d9c896f","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(37, '2026-12-29 03:54:57.617628+00', '01a2bfef-dcc3-74a9-98eb-69c1f825b33e', 'xsm/order', 'xsm.order.transition.failed', 'declined', 'events', 'order/declined', '01a2bfef-dba5-7a45-9b60-593a7d9c896f', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dcc3-74a9-98eb-69c1f825b33e","type":"xsm.order.transition.failed","source":"xsm/order","subject":"declined","time":"2026-12-29T03:54:57.603Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"correlationid":"order/declined","causationid":"01a2bfef-dba5-7a45-9b60-593a7d9c896f","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(38, '2026-12-29 03:54:57.649498+00', '01a2bfef-dcef-7832-9fe2-b6e26395c4f4', 'xsm/booking', 'sagascope.start', 'booking/trip/running/book/1/pay/1', '@payment', 'trip/running', '01a2bfef-db94-7251-9082-eaf056f15f25', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-dcef-7832-9fe2-b6e26395c4f4","type":"sagascope.start","source":"xsm/booking","subject":"booking/trip/running/book/1/pay/1","time":"2026-12-29T03:54:57.647Z","datacontenttype":"application/json","data":{},"correlationid":"trip/running","causationid":"01a2bfef-db94-7251-9082-eaf056f15f25","parentsubject":"trip/running/book/1","sagascopeparent":"{\"action\":\"start\",\"ref\":\"pay\",\"effectIds\":[\"33\"]}","causationdepth":2}'),
	(39, '2026-12-29 03:54:57.695998+00', '01a2bfef-dd0a-763b-a982-af08c3e33aa0', 'xsm/order', 'order.ship.failed', 'flat-skipped', 'events', 'order/flat-skipped', '01a2bfef-db86-7a74-bac1-879ae26d1563', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-dd0a-763b-a982-af08c3e33aa0","type":"order.ship.failed","source":"xsm/order","subject":"flat-skipped","time":"2026-12-29T03:54:57.674Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"order/flat-skipped","causationid":"01a2bfef-db86-7a74-bac1-879ae26d1563","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(40, '2026-12-29 03:54:57.739126+00', '01a2bfef-dd3d-74ec-a49b-079dddc5431a', 'xsm/booking', 'booking.hold.completed', 'trip/stuck/book/1', 'events', 'trip/stuck', '01a2bfef-dc33-70c7-96db-ec16aa57047a', 'booking', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dd3d-74ec-a49b-079dddc5431a","type":"booking.hold.completed","source":"xsm/booking","subject":"trip/stuck/book/1","time":"2026-12-29T03:54:57.725Z","datacontenttype":"application/json","correlationid":"trip/stuck","causationid":"01a2bfef-dc33-70c7-96db-ec16aa57047a","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(41, '2026-12-29 03:54:57.744389+00', '01a2bfef-dd3e-792f-a5d0-eae039d50a8b', 'xsm/booking', 'booking.hold.completed', 'trip/paused/book/1', 'events', 'trip/paused', '01a2bfef-dc35-7adc-979c-1d79996d83bb', 'booking', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dd3e-792f-a5d0-eae039d50a8b","type":"booking.hold.completed","source":"xsm/booking","subject":"trip/paused/book/1","time":"2026-12-29T03:54:57.726Z","datacontenttype":"application/json","correlationid":"trip/paused","causationid":"01a2bfef-dc35-7adc-979c-1d79996d83bb","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(42, '2026-12-29 03:54:57.744412+00', '01a2bfef-dd3e-792f-a5d0-eae039d50a8c', 'xsm/booking', 'booking.hold.completed', 'trip/stuck-inside/book/1', 'events', 'trip/stuck-inside', '01a2bfef-dc34-74fe-b38e-3cc3c932fd8b', 'booking', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dd3e-792f-a5d0-eae039d50a8c","type":"booking.hold.completed","source":"xsm/booking","subject":"trip/stuck-inside/book/1","time":"2026-12-29T03:54:57.726Z","datacontenttype":"application/json","correlationid":"trip/stuck-inside","causationid":"01a2bfef-dc34-74fe-b38e-3cc3c932fd8b","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(43, '2026-12-29 03:54:57.744425+00', '01a2bfef-dd3e-792f-a5d0-eae039d50a8d', 'xsm/booking', 'booking.hold.completed', 'trip/lost/book/1', 'events', 'trip/lost', '01a2bfef-dc36-71bf-a96f-3a5c33ee3b30', 'booking', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dd3e-792f-a5d0-eae039d50a8d","type":"booking.hold.completed","source":"xsm/booking","subject":"trip/lost/book/1","time":"2026-12-29T03:54:57.726Z","datacontenttype":"application/json","correlationid":"trip/lost","causationid":"01a2bfef-dc36-71bf-a96f-3a5c33ee3b30","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(44, '2026-12-29 03:54:57.744436+00', '01a2bfef-dd3e-792f-a5d0-eae039d50a8e', 'xsm/booking', 'booking.hold.completed', 'trip/skipped/book/1', 'events', 'trip/skipped', '01a2bfef-dc4f-7b2c-9a1d-5ae7592c58e3', 'booking', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dd3e-792f-a5d0-eae039d50a8e","type":"booking.hold.completed","source":"xsm/booking","subject":"trip/skipped/book/1","time":"2026-12-29T03:54:57.726Z","datacontenttype":"application/json","correlationid":"trip/skipped","causationid":"01a2bfef-dc4f-7b2c-9a1d-5ae7592c58e3","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(47, '2026-12-29 03:54:57.785248+00', '01a2bfef-dd77-7251-bc69-f5e9bd2e59e6', 'xsm/booking', 'sagascope.start', 'booking/trip/stuck/book/1/pay/1', '@payment', 'trip/stuck', '01a2bfef-dc33-70c7-96db-ec16aa57047a', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-dd77-7251-bc69-f5e9bd2e59e6","type":"sagascope.start","source":"xsm/booking","subject":"booking/trip/stuck/book/1/pay/1","time":"2026-12-29T03:54:57.783Z","datacontenttype":"application/json","data":{},"correlationid":"trip/stuck","causationid":"01a2bfef-dc33-70c7-96db-ec16aa57047a","parentsubject":"trip/stuck/book/1","sagascopeparent":"{\"action\":\"start\",\"ref\":\"pay\",\"effectIds\":[\"40\"]}","causationdepth":2}'),
	(48, '2026-12-29 03:54:57.796701+00', '01a2bfef-dd83-709c-8e0f-57af88d760fd', 'xsm/booking', 'sagascope.start', 'booking/trip/stuck-inside/book/1/pay/1', '@payment', 'trip/stuck-inside', '01a2bfef-dc34-74fe-b38e-3cc3c932fd8b', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-dd83-709c-8e0f-57af88d760fd","type":"sagascope.start","source":"xsm/booking","subject":"booking/trip/stuck-inside/book/1/pay/1","time":"2026-12-29T03:54:57.795Z","datacontenttype":"application/json","data":{},"correlationid":"trip/stuck-inside","causationid":"01a2bfef-dc34-74fe-b38e-3cc3c932fd8b","parentsubject":"trip/stuck-inside/book/1","sagascopeparent":"{\"action\":\"start\",\"ref\":\"pay\",\"effectIds\":[\"42\"]}","causationdepth":2}'),
	(45, '2026-12-29 03:54:57.768724+00', '01a2bfef-dd67-73be-94bf-9373acead114', 'xsm/booking', 'sagascope.start', 'booking/trip/paused/book/1/pay/1', '@payment', 'trip/paused', '01a2bfef-dc35-7adc-979c-1d79996d83bb', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-dd67-73be-94bf-9373acead114","type":"sagascope.start","source":"xsm/booking","subject":"booking/trip/paused/book/1/pay/1","time":"2026-12-29T03:54:57.767Z","datacontenttype":"application/json","data":{},"correlationid":"trip/paused","causationid":"01a2bfef-dc35-7adc-979c-1d79996d83bb","parentsubject":"trip/paused/book/1","sagascopeparent":"{\"action\":\"start\",\"ref\":\"pay\",\"effectIds\":[\"41\"]}","causationdepth":2}'),
	(64, '2026-12-29 03:54:57.986107+00', '01a2bfef-de38-7b79-97e1-415e8ce69abe', 'xsm/payment', 'payment.charge.failed', 'booking/trip/limited-child/book/1/pay/1', 'events', 'trip/limited-child', '01a2bfef-ddb8-72ca-9e74-3e744dd44a5c', 'payment', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-de38-7b79-97e1-415e8ce69abe","type":"payment.charge.failed","source":"xsm/payment","subject":"booking/trip/limited-child/book/1/pay/1","time":"2026-12-29T03:54:57.976Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"trip/limited-child","causationid":"01a2bfef-ddb8-72ca-9e74-3e744dd44a5c","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(65, '2026-12-29 03:54:57.986183+00', '01a2bfef-de38-7b79-97e1-415e8ce69abf', 'xsm/payment', 'xsm.payment.transition.failed', 'booking/trip/limited-child/book/1/pay/1', 'events', 'trip/limited-child', '01a2bfef-ddb8-72ca-9e74-3e744dd44a5c', 'payment', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-de38-7b79-97e1-415e8ce69abf","type":"xsm.payment.transition.failed","source":"xsm/payment","subject":"booking/trip/limited-child/book/1/pay/1","time":"2026-12-29T03:54:57.976Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed"},"input":{}},"correlationid":"trip/limited-child","causationid":"01a2bfef-ddb8-72ca-9e74-3e744dd44a5c","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(66, '2026-12-29 03:54:57.986199+00', '01a2bfef-de39-7f37-8171-3c95c26648ae', 'xsm/booking', 'booking.pay.completed', 'trip/skipped/book/1', 'events', 'trip/skipped', '01a2bfef-dc4f-7b2c-9a1d-5ae7592c58e3', 'booking', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-de39-7f37-8171-3c95c26648ae","type":"booking.pay.completed","source":"xsm/booking","subject":"trip/skipped/book/1","time":"2026-12-29T03:54:57.977Z","datacontenttype":"application/json","correlationid":"trip/skipped","causationid":"01a2bfef-dc4f-7b2c-9a1d-5ae7592c58e3","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(67, '2026-12-29 03:54:57.986214+00', '01a2bfef-de39-7f37-8171-3c95c26648af', 'xsm/booking', 'xsm.booking.transition.completed', 'trip/skipped/book/1', 'events', 'trip/skipped', '01a2bfef-dc4f-7b2c-9a1d-5ae7592c58e3', 'booking', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-de39-7f37-8171-3c95c26648af","type":"xsm.booking.transition.completed","source":"xsm/booking","subject":"trip/skipped/book/1","time":"2026-12-29T03:54:57.977Z","datacontenttype":"application/json","data":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":null,"input":{}},"correlationid":"trip/skipped","causationid":"01a2bfef-dc4f-7b2c-9a1d-5ae7592c58e3","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(68, '2026-12-29 03:54:57.986227+00', '01a2bfef-de39-7f37-8171-3c95c26648b0', 'xsm/booking', 'booking.pay.completed', 'trip/stuck/book/1', 'events', 'trip/stuck', '01a2bfef-dc33-70c7-96db-ec16aa57047a', 'booking', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-de39-7f37-8171-3c95c26648b0","type":"booking.pay.completed","source":"xsm/booking","subject":"trip/stuck/book/1","time":"2026-12-29T03:54:57.977Z","datacontenttype":"application/json","correlationid":"trip/stuck","causationid":"01a2bfef-dc33-70c7-96db-ec16aa57047a","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(69, '2026-12-29 03:54:57.98624+00', '01a2bfef-de39-7f37-8171-3c95c26648b1', 'xsm/booking', 'xsm.booking.transition.completed', 'trip/stuck/book/1', 'events', 'trip/stuck', '01a2bfef-dc33-70c7-96db-ec16aa57047a', 'booking', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-de39-7f37-8171-3c95c26648b1","type":"xsm.booking.transition.completed","source":"xsm/booking","subject":"trip/stuck/book/1","time":"2026-12-29T03:54:57.977Z","datacontenttype":"application/json","data":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":null,"input":{}},"correlationid":"trip/stuck","causationid":"01a2bfef-dc33-70c7-96db-ec16aa57047a","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(70, '2026-12-29 03:54:57.986258+00', '01a2bfef-de3a-7bfb-9fcb-e420febd9fdc', 'xsm/booking', 'booking.pay.failed', 'trip/lost/book/1', 'events', 'trip/lost', '01a2bfef-dc36-71bf-a96f-3a5c33ee3b30', 'booking', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-de3a-7bfb-9fcb-e420febd9fdc","type":"booking.pay.failed","source":"xsm/booking","subject":"trip/lost/book/1","time":"2026-12-29T03:54:57.978Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"trip/lost","causationid":"01a2bfef-dc36-71bf-a96f-3a5c33ee3b30","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(71, '2026-12-29 03:54:57.98627+00', '01a2bfef-de3c-78e2-9f69-9d6d6d9345c9', 'xsm/payroll', 'payroll.pay.completed', 'tolerated', 'events', 'payroll/tolerated', '01a2bfef-dbc1-7b47-875f-f5ad2da2b599', 'payroll', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-de3c-78e2-9f69-9d6d6d9345c9","type":"payroll.pay.completed","source":"xsm/payroll","subject":"tolerated","time":"2026-12-29T03:54:57.980Z","datacontenttype":"application/json","correlationid":"payroll/tolerated","causationid":"01a2bfef-dbc1-7b47-875f-f5ad2da2b599","machineid":"payroll","machineversion":"0.0.0","causationdepth":1}'),
	(72, '2026-12-29 03:54:57.986283+00', '01a2bfef-de3c-78e2-9f69-9d6d6d9345ca', 'xsm/payroll', 'xsm.payroll.transition.completed', 'tolerated', 'events', 'payroll/tolerated', '01a2bfef-dbc1-7b47-875f-f5ad2da2b599', 'payroll', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-de3c-78e2-9f69-9d6d6d9345ca","type":"xsm.payroll.transition.completed","source":"xsm/payroll","subject":"tolerated","time":"2026-12-29T03:54:57.980Z","datacontenttype":"application/json","data":{"results":{"pay":[{"status":"succeeded","result":"before"},{"status":"failed","error":{"name":"NonRetryableError","message":"declined"}},{"status":"succeeded","result":"before"},{"status":"succeeded","result":"before"}]},"compensated":[],"error":null,"input":{}},"correlationid":"payroll/tolerated","causationid":"01a2bfef-dbc1-7b47-875f-f5ad2da2b599","machineid":"payroll","machineversion":"0.0.0","causationdepth":1}'),
	(73, '2026-12-29 03:54:58.023973+00', '01a2bfef-de60-7209-8e47-aae74d745939', 'xsm/booking', 'booking.pay.failed', 'trip/stuck-inside/book/1', 'events', 'trip/stuck-inside', '01a2bfef-dc34-74fe-b38e-3cc3c932fd8b', 'booking', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-de60-7209-8e47-aae74d745939","type":"booking.pay.failed","source":"xsm/booking","subject":"trip/stuck-inside/book/1","time":"2026-12-29T03:54:58.016Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"trip/stuck-inside","causationid":"01a2bfef-dc34-74fe-b38e-3cc3c932fd8b","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(49, '2026-12-29 03:54:57.79738+00', '01a2bfef-dd84-7833-a150-064b12e12273', 'xsm/booking', 'sagascope.start', 'booking/trip/lost/book/1/pay/1', '@payment', 'trip/lost', '01a2bfef-dc36-71bf-a96f-3a5c33ee3b30', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-dd84-7833-a150-064b12e12273","type":"sagascope.start","source":"xsm/booking","subject":"booking/trip/lost/book/1/pay/1","time":"2026-12-29T03:54:57.796Z","datacontenttype":"application/json","data":{},"correlationid":"trip/lost","causationid":"01a2bfef-dc36-71bf-a96f-3a5c33ee3b30","parentsubject":"trip/lost/book/1","sagascopeparent":"{\"action\":\"start\",\"ref\":\"pay\",\"effectIds\":[\"43\"]}","causationdepth":2}'),
	(95, '2026-12-29 03:54:58.242077+00', '01a2bfef-df38-73ae-bcfb-0f71bc68de74', 'xsm/trip', 'trip.open.compensated', 'limited-child', 'events', 'trip/limited-child', '01a2bfef-db6f-784b-98f6-a8e3ce4299ca', 'trip', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-df38-73ae-bcfb-0f71bc68de74","type":"trip.open.compensated","source":"xsm/trip","subject":"limited-child","time":"2026-12-29T03:54:58.232Z","datacontenttype":"application/json","correlationid":"trip/limited-child","causationid":"01a2bfef-db6f-784b-98f6-a8e3ce4299ca","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(96, '2026-12-29 03:54:58.242156+00', '01a2bfef-df38-73ae-bcfb-0f71bc68de75', 'xsm/trip', 'xsm.trip.transition.failed', 'limited-child', 'events', 'trip/limited-child', '01a2bfef-db6f-784b-98f6-a8e3ce4299ca', 'trip', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-df38-73ae-bcfb-0f71bc68de75","type":"xsm.trip.transition.failed","source":"xsm/trip","subject":"limited-child","time":"2026-12-29T03:54:58.232Z","datacontenttype":"application/json","data":{"results":{"open":"before"},"compensated":["open"],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed","code":"CHILD_SAGA_FAILED"},"input":{}},"correlationid":"trip/limited-child","causationid":"01a2bfef-db6f-784b-98f6-a8e3ce4299ca","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(100, '2026-12-29 03:54:58.354523+00', '01a2bfef-dfa3-74b1-a57e-07776214fe17', 'xsm/payment', 'xsm.payment.transition.compensationFailed', 'booking/trip/skipped/book/1/pay/1', 'events', 'trip/skipped', '01a2bfef-df25-7fd7-ad5e-a4b876571eb4', 'payment', '0.0.0', 6, 'published', '{"specversion":"1.0","id":"01a2bfef-dfa3-74b1-a57e-07776214fe17","type":"xsm.payment.transition.compensationFailed","source":"xsm/payment","subject":"booking/trip/skipped/book/1/pay/1","time":"2026-12-29T03:54:58.339Z","datacontenttype":"application/json","data":{"results":{"charge":"before","receipt":"before"},"compensated":["receipt"],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"correlationid":"trip/skipped","causationid":"01a2bfef-df25-7fd7-ad5e-a4b876571eb4","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(101, '2026-12-29 03:54:58.354628+00', '01a2bfef-dfa6-7415-ab6e-c188fc26aefd', 'xsm/payment', 'xsm.payment.transition.compensationFailed', 'booking/trip/stuck/book/1/pay/1', 'events', 'trip/stuck', '01a2bfef-df4c-79e0-ba16-7346d26a9fb5', 'payment', '0.0.0', 6, 'published', '{"specversion":"1.0","id":"01a2bfef-dfa6-7415-ab6e-c188fc26aefd","type":"xsm.payment.transition.compensationFailed","source":"xsm/payment","subject":"booking/trip/stuck/book/1/pay/1","time":"2026-12-29T03:54:58.342Z","datacontenttype":"application/json","data":{"results":{"charge":"before","receipt":"before"},"compensated":["receipt"],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"correlationid":"trip/stuck","causationid":"01a2bfef-df4c-79e0-ba16-7346d26a9fb5","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(50, '2026-12-29 03:54:57.809106+00', '01a2bfef-dd7a-7199-81ca-48d508eb99df', 'xsm/order', 'xsm.order.transition.compensationFailed', 'flat-skipped', 'events', 'order/flat-skipped', '01a2bfef-db86-7a74-bac1-879ae26d1563', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-dd7a-7199-81ca-48d508eb99df","type":"xsm.order.transition.compensationFailed","source":"xsm/order","subject":"flat-skipped","time":"2026-12-29T03:54:57.786Z","datacontenttype":"application/json","data":{"results":{"charge":"before"},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{}},"correlationid":"order/flat-skipped","causationid":"01a2bfef-db86-7a74-bac1-879ae26d1563","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(51, '2026-12-29 03:54:57.832899+00', '01a2bfef-dda5-7ba3-afd7-a85756af8c8a', 'xsm/booking', 'booking.hold.completed', 'trip/limited-child/book/1', 'events', 'trip/limited-child', '01a2bfef-dca2-786c-a677-857dad24e7d1', 'booking', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-dda5-7ba3-afd7-a85756af8c8a","type":"booking.hold.completed","source":"xsm/booking","subject":"trip/limited-child/book/1","time":"2026-12-29T03:54:57.829Z","datacontenttype":"application/json","correlationid":"trip/limited-child","causationid":"01a2bfef-dca2-786c-a677-857dad24e7d1","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(52, '2026-12-29 03:54:57.849456+00', '01a2bfef-ddb8-72ca-9e74-3e744dd44a5c', 'xsm/booking', 'sagascope.start', 'booking/trip/limited-child/book/1/pay/1', '@payment', 'trip/limited-child', '01a2bfef-dca2-786c-a677-857dad24e7d1', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-ddb8-72ca-9e74-3e744dd44a5c","type":"sagascope.start","source":"xsm/booking","subject":"booking/trip/limited-child/book/1/pay/1","time":"2026-12-29T03:54:57.848Z","datacontenttype":"application/json","data":{},"correlationid":"trip/limited-child","causationid":"01a2bfef-dca2-786c-a677-857dad24e7d1","parentsubject":"trip/limited-child/book/1","sagascopeparent":"{\"action\":\"start\",\"ref\":\"pay\",\"effectIds\":[\"47\"]}","causationdepth":2}'),
	(87, '2026-12-29 03:54:58.132902+00', '01a2bfef-ded2-7e3f-ab87-bb4a236dd50b', 'xsm/trip', 'trip.book.failed', 'stuck-inside', 'events', 'trip/stuck-inside', '01a2bfef-db5c-7480-8287-b60ffb4f0552', 'trip', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-ded2-7e3f-ab87-bb4a236dd50b","type":"trip.book.failed","source":"xsm/trip","subject":"stuck-inside","time":"2026-12-29T03:54:58.130Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"trip/stuck-inside","causationid":"01a2bfef-db5c-7480-8287-b60ffb4f0552","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(89, '2026-12-29 03:54:58.146122+00', '01a2bfef-dedd-7894-8ad3-fd45130ff887', 'xsm/trip', 'trip.open.compensated', 'lost', 'events', 'trip/lost', '01a2bfef-db60-73c4-bdf5-d6b01cb3c96e', 'trip', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-dedd-7894-8ad3-fd45130ff887","type":"trip.open.compensated","source":"xsm/trip","subject":"lost","time":"2026-12-29T03:54:58.141Z","datacontenttype":"application/json","correlationid":"trip/lost","causationid":"01a2bfef-db60-73c4-bdf5-d6b01cb3c96e","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(90, '2026-12-29 03:54:58.146227+00', '01a2bfef-dedd-7894-8ad3-fd45130ff888', 'xsm/trip', 'xsm.trip.transition.failed', 'lost', 'events', 'trip/lost', '01a2bfef-db60-73c4-bdf5-d6b01cb3c96e', 'trip', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-dedd-7894-8ad3-fd45130ff888","type":"xsm.trip.transition.failed","source":"xsm/trip","subject":"lost","time":"2026-12-29T03:54:58.141Z","datacontenttype":"application/json","data":{"results":{"open":"before"},"compensated":["open"],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"correlationid":"trip/lost","causationid":"01a2bfef-db60-73c4-bdf5-d6b01cb3c96e","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(91, '2026-12-29 03:54:58.188025+00', '01a2bfef-def1-766f-9cc0-4a478e384f74', 'xsm/trip', 'trip.open.compensated', 'stuck-inside', 'events', 'trip/stuck-inside', '01a2bfef-db5c-7480-8287-b60ffb4f0552', 'trip', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-def1-766f-9cc0-4a478e384f74","type":"trip.open.compensated","source":"xsm/trip","subject":"stuck-inside","time":"2026-12-29T03:54:58.161Z","datacontenttype":"application/json","correlationid":"trip/stuck-inside","causationid":"01a2bfef-db5c-7480-8287-b60ffb4f0552","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(92, '2026-12-29 03:54:58.188106+00', '01a2bfef-def1-766f-9cc0-4a478e384f75', 'xsm/trip', 'xsm.trip.transition.failed', 'stuck-inside', 'events', 'trip/stuck-inside', '01a2bfef-db5c-7480-8287-b60ffb4f0552', 'trip', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-def1-766f-9cc0-4a478e384f75","type":"xsm.trip.transition.failed","source":"xsm/trip","subject":"stuck-inside","time":"2026-12-29T03:54:58.161Z","datacontenttype":"application/json","data":{"results":{"open":"before"},"compensated":["open"],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"correlationid":"trip/stuck-inside","causationid":"01a2bfef-db5c-7480-8287-b60ffb4f0552","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(93, '2026-12-29 03:54:58.188127+00', '01a2bfef-def1-766f-9cc0-4a478e384f76', 'xsm/trip', 'trip.book.failed', 'limited-child', 'events', 'trip/limited-child', '01a2bfef-db6f-784b-98f6-a8e3ce4299ca', 'trip', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-def1-766f-9cc0-4a478e384f76","type":"trip.book.failed","source":"xsm/trip","subject":"limited-child","time":"2026-12-29T03:54:58.161Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"trip/limited-child","causationid":"01a2bfef-db6f-784b-98f6-a8e3ce4299ca","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(94, '2026-12-29 03:54:58.214276+00', '01a2bfef-df25-7fd7-ad5e-a4b876571eb4', 'xsm/booking', 'sagascope.cancel', 'booking/trip/skipped/book/1/pay/1', '@payment', 'trip/skipped', '01a2bfef-decd-7d35-87e0-ea4ec8231240', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-df25-7fd7-ad5e-a4b876571eb4","type":"sagascope.cancel","source":"xsm/booking","subject":"booking/trip/skipped/book/1/pay/1","time":"2026-12-29T03:54:58.213Z","datacontenttype":"application/json","data":{"reason":"requested by its parent ''booking''"},"correlationid":"trip/skipped","causationid":"01a2bfef-decd-7d35-87e0-ea4ec8231240","parentsubject":"trip/skipped/book/1","sagascopeparent":"{\"action\":\"undo\",\"ref\":\"compensate_pay\",\"effectIds\":[\"68\"]}","causationdepth":2}'),
	(98, '2026-12-29 03:54:58.332836+00', '01a2bfef-df96-74b3-bda7-87d098661a49', 'xsm/payment', 'payment.receipt.compensated', 'booking/trip/skipped/book/1/pay/1', 'events', 'trip/skipped', '01a2bfef-df25-7fd7-ad5e-a4b876571eb4', 'payment', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2bfef-df96-74b3-bda7-87d098661a49","type":"payment.receipt.compensated","source":"xsm/payment","subject":"booking/trip/skipped/book/1/pay/1","time":"2026-12-29T03:54:58.326Z","datacontenttype":"application/json","correlationid":"trip/skipped","causationid":"01a2bfef-df25-7fd7-ad5e-a4b876571eb4","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(53, '2026-12-29 03:54:57.887018+00', '01a2bfef-ddcb-776e-b731-9fa070f73242', 'xsm/payment', 'payment.charge.completed', 'booking/trip/skipped/book/1/pay/1', 'events', 'trip/skipped', '01a2bfef-dd6a-77dc-8386-50c3938836c2', 'payment', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-ddcb-776e-b731-9fa070f73242","type":"payment.charge.completed","source":"xsm/payment","subject":"booking/trip/skipped/book/1/pay/1","time":"2026-12-29T03:54:57.867Z","datacontenttype":"application/json","correlationid":"trip/skipped","causationid":"01a2bfef-dd6a-77dc-8386-50c3938836c2","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(54, '2026-12-29 03:54:57.887136+00', '01a2bfef-ddcb-776e-b731-9fa070f73243', 'xsm/payment', 'payment.charge.completed', 'booking/trip/stuck/book/1/pay/1', 'events', 'trip/stuck', '01a2bfef-dd77-7251-bc69-f5e9bd2e59e6', 'payment', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-ddcb-776e-b731-9fa070f73243","type":"payment.charge.completed","source":"xsm/payment","subject":"booking/trip/stuck/book/1/pay/1","time":"2026-12-29T03:54:57.867Z","datacontenttype":"application/json","correlationid":"trip/stuck","causationid":"01a2bfef-dd77-7251-bc69-f5e9bd2e59e6","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(55, '2026-12-29 03:54:57.887152+00', '01a2bfef-ddcb-776e-b731-9fa070f73244', 'xsm/payment', 'payment.charge.completed', 'booking/trip/stuck-inside/book/1/pay/1', 'events', 'trip/stuck-inside', '01a2bfef-dd83-709c-8e0f-57af88d760fd', 'payment', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-ddcb-776e-b731-9fa070f73244","type":"payment.charge.completed","source":"xsm/payment","subject":"booking/trip/stuck-inside/book/1/pay/1","time":"2026-12-29T03:54:57.867Z","datacontenttype":"application/json","correlationid":"trip/stuck-inside","causationid":"01a2bfef-dd83-709c-8e0f-57af88d760fd","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(56, '2026-12-29 03:54:57.894201+00', '01a2bfef-ddce-766b-a967-045f56160694', 'xsm/payment', 'payment.charge.failed', 'booking/trip/lost/book/1/pay/1', 'events', 'trip/lost', '01a2bfef-dd84-7833-a150-064b12e12273', 'payment', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-ddce-766b-a967-045f56160694","type":"payment.charge.failed","source":"xsm/payment","subject":"booking/trip/lost/book/1/pay/1","time":"2026-12-29T03:54:57.870Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"trip/lost","causationid":"01a2bfef-dd84-7833-a150-064b12e12273","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(57, '2026-12-29 03:54:57.894232+00', '01a2bfef-ddce-766b-a967-045f56160695', 'xsm/payment', 'xsm.payment.transition.failed', 'booking/trip/lost/book/1/pay/1', 'events', 'trip/lost', '01a2bfef-dd84-7833-a150-064b12e12273', 'payment', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2bfef-ddce-766b-a967-045f56160695","type":"xsm.payment.transition.failed","source":"xsm/payment","subject":"booking/trip/lost/book/1/pay/1","time":"2026-12-29T03:54:57.870Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{}},"correlationid":"trip/lost","causationid":"01a2bfef-dd84-7833-a150-064b12e12273","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(58, '2026-12-29 03:54:57.924032+00', '01a2bfef-de00-7e04-8d51-24b868ab4ad1', 'xsm/payment', 'payment.receipt.completed', 'booking/trip/skipped/book/1/pay/1', 'events', 'trip/skipped', '01a2bfef-dd6a-77dc-8386-50c3938836c2', 'payment', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-de00-7e04-8d51-24b868ab4ad1","type":"payment.receipt.completed","source":"xsm/payment","subject":"booking/trip/skipped/book/1/pay/1","time":"2026-12-29T03:54:57.920Z","datacontenttype":"application/json","correlationid":"trip/skipped","causationid":"01a2bfef-dd6a-77dc-8386-50c3938836c2","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(59, '2026-12-29 03:54:57.924113+00', '01a2bfef-de00-7e04-8d51-24b868ab4ad2', 'xsm/payment', 'xsm.payment.transition.completed', 'booking/trip/skipped/book/1/pay/1', 'events', 'trip/skipped', '01a2bfef-dd6a-77dc-8386-50c3938836c2', 'payment', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-de00-7e04-8d51-24b868ab4ad2","type":"xsm.payment.transition.completed","source":"xsm/payment","subject":"booking/trip/skipped/book/1/pay/1","time":"2026-12-29T03:54:57.920Z","datacontenttype":"application/json","data":{"results":{"charge":"before","receipt":"before"},"compensated":[],"error":null,"input":{}},"correlationid":"trip/skipped","causationid":"01a2bfef-dd6a-77dc-8386-50c3938836c2","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(60, '2026-12-29 03:54:57.924131+00', '01a2bfef-de00-7e04-8d51-24b868ab4ad3', 'xsm/payment', 'payment.receipt.completed', 'booking/trip/stuck/book/1/pay/1', 'events', 'trip/stuck', '01a2bfef-dd77-7251-bc69-f5e9bd2e59e6', 'payment', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-de00-7e04-8d51-24b868ab4ad3","type":"payment.receipt.completed","source":"xsm/payment","subject":"booking/trip/stuck/book/1/pay/1","time":"2026-12-29T03:54:57.920Z","datacontenttype":"application/json","correlationid":"trip/stuck","causationid":"01a2bfef-dd77-7251-bc69-f5e9bd2e59e6","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(61, '2026-12-29 03:54:57.924144+00', '01a2bfef-de00-7e04-8d51-24b868ab4ad4', 'xsm/payment', 'xsm.payment.transition.completed', 'booking/trip/stuck/book/1/pay/1', 'events', 'trip/stuck', '01a2bfef-dd77-7251-bc69-f5e9bd2e59e6', 'payment', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-de00-7e04-8d51-24b868ab4ad4","type":"xsm.payment.transition.completed","source":"xsm/payment","subject":"booking/trip/stuck/book/1/pay/1","time":"2026-12-29T03:54:57.920Z","datacontenttype":"application/json","data":{"results":{"charge":"before","receipt":"before"},"compensated":[],"error":null,"input":{}},"correlationid":"trip/stuck","causationid":"01a2bfef-dd77-7251-bc69-f5e9bd2e59e6","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(62, '2026-12-29 03:54:57.924156+00', '01a2bfef-de01-7793-8505-1f6597e44b36', 'xsm/payment', 'payment.receipt.failed', 'booking/trip/stuck-inside/book/1/pay/1', 'events', 'trip/stuck-inside', '01a2bfef-dd83-709c-8e0f-57af88d760fd', 'payment', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-de01-7793-8505-1f6597e44b36","type":"payment.receipt.failed","source":"xsm/payment","subject":"booking/trip/stuck-inside/book/1/pay/1","time":"2026-12-29T03:54:57.922Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"trip/stuck-inside","causationid":"01a2bfef-dd83-709c-8e0f-57af88d760fd","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(63, '2026-12-29 03:54:57.953672+00', '01a2bfef-de1f-7133-80af-9613f5bbddf3', 'xsm/payment', 'xsm.payment.transition.compensationFailed', 'booking/trip/stuck-inside/book/1/pay/1', 'events', 'trip/stuck-inside', '01a2bfef-dd83-709c-8e0f-57af88d760fd', 'payment', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-de1f-7133-80af-9613f5bbddf3","type":"xsm.payment.transition.compensationFailed","source":"xsm/payment","subject":"booking/trip/stuck-inside/book/1/pay/1","time":"2026-12-29T03:54:57.951Z","datacontenttype":"application/json","data":{"results":{"charge":"before"},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{}},"correlationid":"trip/stuck-inside","causationid":"01a2bfef-dd83-709c-8e0f-57af88d760fd","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(75, '2026-12-29 03:54:58.069994+00', '01a2bfef-de83-7bf1-aa3e-a0d38acf9a3d', 'xsm/booking', 'xsm.booking.transition.failed', 'trip/lost/book/1', 'events', 'trip/lost', '01a2bfef-dc36-71bf-a96f-3a5c33ee3b30', 'booking', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-de83-7bf1-aa3e-a0d38acf9a3d","type":"xsm.booking.transition.failed","source":"xsm/booking","subject":"trip/lost/book/1","time":"2026-12-29T03:54:58.051Z","datacontenttype":"application/json","data":{"results":{"hold":"before"},"compensated":["hold"],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"correlationid":"trip/lost","causationid":"01a2bfef-dc36-71bf-a96f-3a5c33ee3b30","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(76, '2026-12-29 03:54:58.070065+00', '01a2bfef-de84-754d-9a05-9326c43958c2', 'xsm/trip', 'trip.book.completed', 'skipped', 'events', 'trip/skipped', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 'trip', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-de84-754d-9a05-9326c43958c2","type":"trip.book.completed","source":"xsm/trip","subject":"skipped","time":"2026-12-29T03:54:58.052Z","datacontenttype":"application/json","correlationid":"trip/skipped","causationid":"01a2bfef-db68-79a5-8182-4c9cf5ac776b","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(77, '2026-12-29 03:54:58.07008+00', '01a2bfef-de85-7ba4-9598-21b629c97a5f', 'xsm/booking', 'booking.pay.failed', 'trip/limited-child/book/1', 'events', 'trip/limited-child', '01a2bfef-dca2-786c-a677-857dad24e7d1', 'booking', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-de85-7ba4-9598-21b629c97a5f","type":"booking.pay.failed","source":"xsm/booking","subject":"trip/limited-child/book/1","time":"2026-12-29T03:54:58.053Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"trip/limited-child","causationid":"01a2bfef-dca2-786c-a677-857dad24e7d1","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(78, '2026-12-29 03:54:58.070092+00', '01a2bfef-de85-7ba4-9598-21b629c97a60', 'xsm/trip', 'trip.book.completed', 'stuck', 'events', 'trip/stuck', '01a2bfef-db24-7855-9ec0-4e687a7c7a5a', 'trip', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-de85-7ba4-9598-21b629c97a60","type":"trip.book.completed","source":"xsm/trip","subject":"stuck","time":"2026-12-29T03:54:58.053Z","datacontenttype":"application/json","correlationid":"trip/stuck","causationid":"01a2bfef-db24-7855-9ec0-4e687a7c7a5a","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(79, '2026-12-29 03:54:58.076529+00', '01a2bfef-de9a-7b95-8e3e-c09555449707', 'xsm/booking', 'booking.hold.compensated', 'trip/stuck-inside/book/1', 'events', 'trip/stuck-inside', '01a2bfef-dc34-74fe-b38e-3cc3c932fd8b', 'booking', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-de9a-7b95-8e3e-c09555449707","type":"booking.hold.compensated","source":"xsm/booking","subject":"trip/stuck-inside/book/1","time":"2026-12-29T03:54:58.074Z","datacontenttype":"application/json","correlationid":"trip/stuck-inside","causationid":"01a2bfef-dc34-74fe-b38e-3cc3c932fd8b","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(80, '2026-12-29 03:54:58.076631+00', '01a2bfef-de9a-7b95-8e3e-c09555449708', 'xsm/booking', 'xsm.booking.transition.failed', 'trip/stuck-inside/book/1', 'events', 'trip/stuck-inside', '01a2bfef-dc34-74fe-b38e-3cc3c932fd8b', 'booking', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-de9a-7b95-8e3e-c09555449708","type":"xsm.booking.transition.failed","source":"xsm/booking","subject":"trip/stuck-inside/book/1","time":"2026-12-29T03:54:58.074Z","datacontenttype":"application/json","data":{"results":{"hold":"before"},"compensated":["hold"],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"correlationid":"trip/stuck-inside","causationid":"01a2bfef-dc34-74fe-b38e-3cc3c932fd8b","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(88, '2026-12-29 03:54:58.135853+00', '01a2bfef-ded6-798b-9b5a-a9c389280cdd', 'xsm/trip', 'sagascope.cancel', 'trip/stuck/book/1', '@booking', 'trip/stuck', '01a2bfef-db24-7855-9ec0-4e687a7c7a5a', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-ded6-798b-9b5a-a9c389280cdd","type":"sagascope.cancel","source":"xsm/trip","subject":"trip/stuck/book/1","time":"2026-12-29T03:54:58.134Z","datacontenttype":"application/json","data":{"reason":"requested by its parent ''trip''"},"correlationid":"trip/stuck","causationid":"01a2bfef-db24-7855-9ec0-4e687a7c7a5a","parentsubject":"stuck","sagascopeparent":"{\"action\":\"undo\",\"ref\":\"compensate_book\",\"effectIds\":[\"64\"]}","causationdepth":1}'),
	(97, '2026-12-29 03:54:58.253777+00', '01a2bfef-df4c-79e0-ba16-7346d26a9fb5', 'xsm/booking', 'sagascope.cancel', 'booking/trip/stuck/book/1/pay/1', '@payment', 'trip/stuck', '01a2bfef-ded6-798b-9b5a-a9c389280cdd', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-df4c-79e0-ba16-7346d26a9fb5","type":"sagascope.cancel","source":"xsm/booking","subject":"booking/trip/stuck/book/1/pay/1","time":"2026-12-29T03:54:58.252Z","datacontenttype":"application/json","data":{"reason":"requested by its parent ''booking''"},"correlationid":"trip/stuck","causationid":"01a2bfef-ded6-798b-9b5a-a9c389280cdd","parentsubject":"trip/stuck/book/1","sagascopeparent":"{\"action\":\"undo\",\"ref\":\"compensate_pay\",\"effectIds\":[\"69\"]}","causationdepth":2}'),
	(81, '2026-12-29 03:54:58.111379+00', '01a2bfef-deb1-790c-825f-6c40a61fca8a', 'xsm/booking', 'booking.hold.compensated', 'trip/limited-child/book/1', 'events', 'trip/limited-child', '01a2bfef-dca2-786c-a677-857dad24e7d1', 'booking', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-deb1-790c-825f-6c40a61fca8a","type":"booking.hold.compensated","source":"xsm/booking","subject":"trip/limited-child/book/1","time":"2026-12-29T03:54:58.097Z","datacontenttype":"application/json","correlationid":"trip/limited-child","causationid":"01a2bfef-dca2-786c-a677-857dad24e7d1","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(82, '2026-12-29 03:54:58.111545+00', '01a2bfef-deb1-790c-825f-6c40a61fca8b', 'xsm/booking', 'xsm.booking.transition.failed', 'trip/limited-child/book/1', 'events', 'trip/limited-child', '01a2bfef-dca2-786c-a677-857dad24e7d1', 'booking', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-deb1-790c-825f-6c40a61fca8b","type":"xsm.booking.transition.failed","source":"xsm/booking","subject":"trip/limited-child/book/1","time":"2026-12-29T03:54:58.097Z","datacontenttype":"application/json","data":{"results":{"hold":"before"},"compensated":["hold"],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at step ''charge'': failed","code":"CHILD_SAGA_FAILED"},"input":{}},"correlationid":"trip/limited-child","causationid":"01a2bfef-dca2-786c-a677-857dad24e7d1","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(83, '2026-12-29 03:54:58.111601+00', '01a2bfef-deb2-7b9d-9eef-204e943fea50', 'xsm/trip', 'trip.confirm.failed', 'skipped', 'events', 'trip/skipped', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 'trip', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-deb2-7b9d-9eef-204e943fea50","type":"trip.confirm.failed","source":"xsm/trip","subject":"skipped","time":"2026-12-29T03:54:58.098Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"trip/skipped","causationid":"01a2bfef-db68-79a5-8182-4c9cf5ac776b","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(84, '2026-12-29 03:54:58.111622+00', '01a2bfef-deb3-799e-b3fc-d756654cdaec', 'xsm/trip', 'trip.confirm.failed', 'stuck', 'events', 'trip/stuck', '01a2bfef-db24-7855-9ec0-4e687a7c7a5a', 'trip', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2bfef-deb3-799e-b3fc-d756654cdaec","type":"trip.confirm.failed","source":"xsm/trip","subject":"stuck","time":"2026-12-29T03:54:58.100Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"trip/stuck","causationid":"01a2bfef-db24-7855-9ec0-4e687a7c7a5a","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(85, '2026-12-29 03:54:58.111651+00', '01a2bfef-deb5-7e1c-a9c4-2155dc799f40', 'xsm/trip', 'trip.book.failed', 'lost', 'events', 'trip/lost', '01a2bfef-db60-73c4-bdf5-d6b01cb3c96e', 'trip', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2bfef-deb5-7e1c-a9c4-2155dc799f40","type":"trip.book.failed","source":"xsm/trip","subject":"lost","time":"2026-12-29T03:54:58.101Z","datacontenttype":"application/json","data":{"willRetry":false},"correlationid":"trip/lost","causationid":"01a2bfef-db60-73c4-bdf5-d6b01cb3c96e","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(86, '2026-12-29 03:54:58.127953+00', '01a2bfef-decd-7d35-87e0-ea4ec8231240', 'xsm/trip', 'sagascope.cancel', 'trip/skipped/book/1', '@booking', 'trip/skipped', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', NULL, NULL, NULL, 'published', '{"specversion":"1.0","id":"01a2bfef-decd-7d35-87e0-ea4ec8231240","type":"sagascope.cancel","source":"xsm/trip","subject":"trip/skipped/book/1","time":"2026-12-29T03:54:58.125Z","datacontenttype":"application/json","data":{"reason":"requested by its parent ''trip''"},"correlationid":"trip/skipped","causationid":"01a2bfef-db68-79a5-8182-4c9cf5ac776b","parentsubject":"skipped","sagascopeparent":"{\"action\":\"undo\",\"ref\":\"compensate_book\",\"effectIds\":[\"63\"]}","causationdepth":1}'),
	(99, '2026-12-29 03:54:58.33291+00', '01a2bfef-df96-74b3-bda7-87d098661a4a', 'xsm/payment', 'payment.receipt.compensated', 'booking/trip/stuck/book/1/pay/1', 'events', 'trip/stuck', '01a2bfef-df4c-79e0-ba16-7346d26a9fb5', 'payment', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2bfef-df96-74b3-bda7-87d098661a4a","type":"payment.receipt.compensated","source":"xsm/payment","subject":"booking/trip/stuck/book/1/pay/1","time":"2026-12-29T03:54:58.326Z","datacontenttype":"application/json","correlationid":"trip/stuck","causationid":"01a2bfef-df4c-79e0-ba16-7346d26a9fb5","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(102, '2026-12-29 03:54:58.444839+00', '01a2bfef-dffc-7110-8906-c160923adbb6', 'xsm/booking', 'xsm.booking.transition.compensationFailed', 'trip/skipped/book/1', 'events', 'trip/skipped', '01a2bfef-decd-7d35-87e0-ea4ec8231240', 'booking', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2bfef-dffc-7110-8906-c160923adbb6","type":"xsm.booking.transition.compensationFailed","source":"xsm/booking","subject":"trip/skipped/book/1","time":"2026-12-29T03:54:58.428Z","datacontenttype":"application/json","data":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":{"step":"pay","reason":"compensation","type":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"correlationid":"trip/skipped","causationid":"01a2bfef-decd-7d35-87e0-ea4ec8231240","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(103, '2026-12-29 03:54:58.445+00', '01a2bfef-dffe-7cb8-9a74-9e1941ed050a', 'xsm/booking', 'xsm.booking.transition.compensationFailed', 'trip/stuck/book/1', 'events', 'trip/stuck', '01a2bfef-ded6-798b-9b5a-a9c389280cdd', 'booking', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2bfef-dffe-7cb8-9a74-9e1941ed050a","type":"xsm.booking.transition.compensationFailed","source":"xsm/booking","subject":"trip/stuck/book/1","time":"2026-12-29T03:54:58.430Z","datacontenttype":"application/json","data":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":{"step":"pay","reason":"compensation","type":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"correlationid":"trip/stuck","causationid":"01a2bfef-ded6-798b-9b5a-a9c389280cdd","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(104, '2026-12-29 03:54:58.484234+00', '01a2bfef-e02b-70cf-bfb9-300378bf7a7a', 'xsm/trip', 'xsm.trip.transition.compensationFailed', 'skipped', 'events', 'trip/skipped', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 'trip', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2bfef-e02b-70cf-bfb9-300378bf7a7a","type":"xsm.trip.transition.compensationFailed","source":"xsm/trip","subject":"skipped","time":"2026-12-29T03:54:58.475Z","datacontenttype":"application/json","data":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":{"step":"book","reason":"compensation","type":"ChildSagaError","message":"child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''hold'', ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"correlationid":"trip/skipped","causationid":"01a2bfef-db68-79a5-8182-4c9cf5ac776b","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(105, '2026-12-29 03:54:58.492009+00', '01a2bfef-e039-7336-b321-9816e6208537', 'xsm/trip', 'xsm.trip.transition.compensationFailed', 'stuck', 'events', 'trip/stuck', '01a2bfef-db24-7855-9ec0-4e687a7c7a5a', 'trip', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2bfef-e039-7336-b321-9816e6208537","type":"xsm.trip.transition.compensationFailed","source":"xsm/trip","subject":"stuck","time":"2026-12-29T03:54:58.489Z","datacontenttype":"application/json","data":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":{"step":"book","reason":"compensation","type":"ChildSagaError","message":"child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''hold'', ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"correlationid":"trip/stuck","causationid":"01a2bfef-db24-7855-9ec0-4e687a7c7a5a","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(106, '2026-12-29 03:55:06.4068+00', '01a2bfef-ff1c-7b42-9eb4-08688921085b', 'xsm/payment', 'xsm.payment.transition.failed', 'booking/trip/skipped/book/1/pay/1', 'events', 'trip/skipped', '01a2bfef-df25-7fd7-ad5e-a4b876571eb4', 'payment', '0.0.0', 7, 'published', '{"specversion":"1.0","id":"01a2bfef-ff1c-7b42-9eb4-08688921085b","type":"xsm.payment.transition.failed","source":"xsm/payment","subject":"booking/trip/skipped/book/1/pay/1","time":"2026-12-29T03:55:06.396Z","datacontenttype":"application/json","data":{"results":{"charge":"before","receipt":"before"},"compensated":["receipt","charge"],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''booking''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"correlationid":"trip/skipped","causationid":"01a2bfef-df25-7fd7-ad5e-a4b876571eb4","machineid":"payment","machineversion":"0.0.0","causationdepth":3}'),
	(110, '2026-12-29 03:55:11.379881+00', '01a2bff0-1292-71fe-ae1e-d3e87d9c1ab7', 'xsm/trip', 'trip.book.compensated', 'skipped', 'events', 'trip/skipped', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 'trip', '0.0.0', 7, 'published', '{"specversion":"1.0","id":"01a2bff0-1292-71fe-ae1e-d3e87d9c1ab7","type":"trip.book.compensated","source":"xsm/trip","subject":"skipped","time":"2026-12-29T03:55:11.378Z","datacontenttype":"application/json","correlationid":"trip/skipped","causationid":"01a2bfef-db68-79a5-8182-4c9cf5ac776b","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(111, '2026-12-29 03:55:11.390665+00', '01a2bff0-129c-7cb3-9caf-22ed1131574d', 'xsm/trip', 'trip.open.compensated', 'skipped', 'events', 'trip/skipped', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 'trip', '0.0.0', 8, 'published', '{"specversion":"1.0","id":"01a2bff0-129c-7cb3-9caf-22ed1131574d","type":"trip.open.compensated","source":"xsm/trip","subject":"skipped","time":"2026-12-29T03:55:11.388Z","datacontenttype":"application/json","correlationid":"trip/skipped","causationid":"01a2bfef-db68-79a5-8182-4c9cf5ac776b","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(112, '2026-12-29 03:55:11.390757+00', '01a2bff0-129c-7cb3-9caf-22ed1131574e', 'xsm/trip', 'xsm.trip.transition.failed', 'skipped', 'events', 'trip/skipped', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 'trip', '0.0.0', 8, 'published', '{"specversion":"1.0","id":"01a2bff0-129c-7cb3-9caf-22ed1131574e","type":"xsm.trip.transition.failed","source":"xsm/trip","subject":"skipped","time":"2026-12-29T03:55:11.388Z","datacontenttype":"application/json","data":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":["book","open"],"error":{"step":"confirm","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"correlationid":"trip/skipped","causationid":"01a2bfef-db68-79a5-8182-4c9cf5ac776b","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(107, '2026-12-29 03:55:09.219033+00', '01a2bff0-0a18-7069-bb9b-63378cc5e3d8', 'xsm/booking', 'booking.pay.compensated', 'trip/skipped/book/1', 'events', 'trip/skipped', '01a2bfef-decd-7d35-87e0-ea4ec8231240', 'booking', '0.0.0', 7, 'published', '{"specversion":"1.0","id":"01a2bff0-0a18-7069-bb9b-63378cc5e3d8","type":"booking.pay.compensated","source":"xsm/booking","subject":"trip/skipped/book/1","time":"2026-12-29T03:55:09.208Z","datacontenttype":"application/json","correlationid":"trip/skipped","causationid":"01a2bfef-decd-7d35-87e0-ea4ec8231240","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(108, '2026-12-29 03:55:09.233518+00', '01a2bff0-0a2d-73ff-91f5-ce30884846fc', 'xsm/booking', 'booking.hold.compensated', 'trip/skipped/book/1', 'events', 'trip/skipped', '01a2bfef-decd-7d35-87e0-ea4ec8231240', 'booking', '0.0.0', 8, 'published', '{"specversion":"1.0","id":"01a2bff0-0a2d-73ff-91f5-ce30884846fc","type":"booking.hold.compensated","source":"xsm/booking","subject":"trip/skipped/book/1","time":"2026-12-29T03:55:09.229Z","datacontenttype":"application/json","correlationid":"trip/skipped","causationid":"01a2bfef-decd-7d35-87e0-ea4ec8231240","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(109, '2026-12-29 03:55:09.233637+00', '01a2bff0-0a2d-73ff-91f5-ce30884846fd', 'xsm/booking', 'xsm.booking.transition.failed', 'trip/skipped/book/1', 'events', 'trip/skipped', '01a2bfef-decd-7d35-87e0-ea4ec8231240', 'booking', '0.0.0', 8, 'published', '{"specversion":"1.0","id":"01a2bff0-0a2d-73ff-91f5-ce30884846fd","type":"xsm.booking.transition.failed","source":"xsm/booking","subject":"trip/skipped/book/1","time":"2026-12-29T03:55:09.229Z","datacontenttype":"application/json","data":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":["pay","hold"],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''trip''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"correlationid":"trip/skipped","causationid":"01a2bfef-decd-7d35-87e0-ea4ec8231240","machineid":"booking","machineversion":"0.0.0","causationdepth":2}'),
	(113, '2026-12-29 03:55:13.514977+00', '01a2bff0-1ae2-7b24-be65-c270870b3b71', 'xsm/order', 'xsm.order.transition.failed', 'flat-skipped', 'events', 'order/flat-skipped', '01a2bfef-db86-7a74-bac1-879ae26d1563', 'order', '0.0.0', 5, 'published', '{"specversion":"1.0","id":"01a2bff0-1ae2-7b24-be65-c270870b3b71","type":"xsm.order.transition.failed","source":"xsm/order","subject":"flat-skipped","time":"2026-12-29T03:55:13.506Z","datacontenttype":"application/json","data":{"results":{"charge":"before"},"compensated":["charge"],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"correlationid":"order/flat-skipped","causationid":"01a2bfef-db86-7a74-bac1-879ae26d1563","machineid":"order","machineversion":"0.0.0","causationdepth":1}');
INSERT INTO sagascope.history_p20261229 VALUES
	('trip', 'running', 1, '2026-12-29 03:54:57.224168+00', 1, 'event', '01a2bfef-daec-7c63-bf65-640b0551a9c9', 'sagascope.start', '[]', '{steps,steps.open}', '{steps.open}', 'running', '{"status":"active","value":{"steps":"open"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"open":{"src":"open","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 1, 1798516497178),
	('trip', 'running', 2, '2026-12-29 03:54:57.261729+00', 1, 'effect', '1', 'done.invoke.open', '[{"id":"steps.open|done.invoke.open|0","event":"done.invoke.open","from":"steps.open","to":["steps.book"],"actions":["sagaRecord"]}]', '{steps.book}', '{steps.book}', 'running', '{"status":"active","value":{"steps":"book"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}},"children":{"book":{"src":"book","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497240),
	('trip', 'paused', 1, '2026-12-29 03:54:57.327531+00', 1, 'event', '01a2bfef-db10-7807-a4b7-71abef190571', 'sagascope.start', '[]', '{steps,steps.open}', '{steps.open}', 'running', '{"status":"active","value":{"steps":"open"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"open":{"src":"open","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 2, 1798516497318),
	('trip', 'stuck', 1, '2026-12-29 03:54:57.327567+00', 1, 'event', '01a2bfef-db24-7855-9ec0-4e687a7c7a5a', 'sagascope.start', '[]', '{steps,steps.open}', '{steps.open}', 'running', '{"status":"active","value":{"steps":"open"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"open":{"src":"open","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 3, 1798516497319),
	('trip', 'stuck-inside', 1, '2026-12-29 03:54:57.327575+00', 1, 'event', '01a2bfef-db5c-7480-8287-b60ffb4f0552', 'sagascope.start', '[]', '{steps,steps.open}', '{steps.open}', 'running', '{"status":"active","value":{"steps":"open"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"open":{"src":"open","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 4, 1798516497319),
	('trip', 'lost', 1, '2026-12-29 03:54:57.327582+00', 1, 'event', '01a2bfef-db60-73c4-bdf5-d6b01cb3c96e', 'sagascope.start', '[]', '{steps,steps.open}', '{steps.open}', 'running', '{"status":"active","value":{"steps":"open"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"open":{"src":"open","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 5, 1798516497319),
	('trip', 'skipped', 1, '2026-12-29 03:54:57.327618+00', 1, 'event', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', 'sagascope.start', '[]', '{steps,steps.open}', '{steps.open}', 'running', '{"status":"active","value":{"steps":"open"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"open":{"src":"open","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 6, 1798516497319),
	('trip', 'limited-child', 1, '2026-12-29 03:54:57.360053+00', 1, 'event', '01a2bfef-db6f-784b-98f6-a8e3ce4299ca', 'sagascope.start', '[]', '{steps,steps.open}', '{steps.open}', 'running', '{"status":"active","value":{"steps":"open"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"open":{"src":"open","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 7, 1798516497346),
	('order', 'pivot', 1, '2026-12-29 03:54:57.360241+00', 4, 'event', '01a2bfef-db83-7d24-b23c-e6ecf959f055', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 9, 1798516497346),
	('order', 'flat-skipped', 1, '2026-12-29 03:54:57.360275+00', 4, 'event', '01a2bfef-db86-7a74-bac1-879ae26d1563', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 10, 1798516497347),
	('trip', 'paused', 2, '2026-12-29 03:54:57.392236+00', 1, 'effect', '3', 'done.invoke.open', '[{"id":"steps.open|done.invoke.open|0","event":"done.invoke.open","from":"steps.open","to":["steps.book"],"actions":["sagaRecord"]}]', '{steps.book}', '{steps.book}', 'running', '{"status":"active","value":{"steps":"book"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}},"children":{"book":{"src":"book","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497376),
	('trip', 'stuck', 2, '2026-12-29 03:54:57.392301+00', 1, 'effect', '4', 'done.invoke.open', '[{"id":"steps.open|done.invoke.open|0","event":"done.invoke.open","from":"steps.open","to":["steps.book"],"actions":["sagaRecord"]}]', '{steps.book}', '{steps.book}', 'running', '{"status":"active","value":{"steps":"book"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}},"children":{"book":{"src":"book","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497377),
	('trip', 'stuck-inside', 2, '2026-12-29 03:54:57.392321+00', 1, 'effect', '5', 'done.invoke.open', '[{"id":"steps.open|done.invoke.open|0","event":"done.invoke.open","from":"steps.open","to":["steps.book"],"actions":["sagaRecord"]}]', '{steps.book}', '{steps.book}', 'running', '{"status":"active","value":{"steps":"book"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}},"children":{"book":{"src":"book","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497377),
	('trip', 'lost', 2, '2026-12-29 03:54:57.392332+00', 1, 'effect', '6', 'done.invoke.open', '[{"id":"steps.open|done.invoke.open|0","event":"done.invoke.open","from":"steps.open","to":["steps.book"],"actions":["sagaRecord"]}]', '{steps.book}', '{steps.book}', 'running', '{"status":"active","value":{"steps":"book"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}},"children":{"book":{"src":"book","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497377),
	('trip', 'skipped', 2, '2026-12-29 03:54:57.392342+00', 1, 'effect', '7', 'done.invoke.open', '[{"id":"steps.open|done.invoke.open|0","event":"done.invoke.open","from":"steps.open","to":["steps.book"],"actions":["sagaRecord"]}]', '{steps.book}', '{steps.book}', 'running', '{"status":"active","value":{"steps":"book"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}},"children":{"book":{"src":"book","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497378),
	('order', 'resolved', 1, '2026-12-29 03:54:57.392526+00', 4, 'event', '01a2bfef-db90-7993-94bf-4bf3bb314fef', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 11, 1798516497378),
	('booking', 'trip/running/book/1', 1, '2026-12-29 03:54:57.392543+00', 2, 'event', '01a2bfef-db94-7251-9082-eaf056f15f25', 'sagascope.start', '[]', '{steps,steps.hold}', '{steps.hold}', 'running', '{"status":"active","value":{"steps":"hold"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"hold":{"src":"hold","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"trip","subject":"running","ref":"book","effectIds":["2"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 12, 1798516497378),
	('order', 'limited', 1, '2026-12-29 03:54:57.392553+00', 4, 'event', '01a2bfef-db9b-728b-8499-bd87d1501a99', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 13, 1798516497383),
	('order', 'declined', 1, '2026-12-29 03:54:57.392562+00', 4, 'event', '01a2bfef-dba5-7a45-9b60-593a7d9c896f', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 14, 1798516497383),
	('trip', 'limited-child', 2, '2026-12-29 03:54:57.510302+00', 1, 'effect', '8', 'done.invoke.open', '[{"id":"steps.open|done.invoke.open|0","event":"done.invoke.open","from":"steps.open","to":["steps.book"],"actions":["sagaRecord"]}]', '{steps.book}', '{steps.book}', 'running', '{"status":"active","value":{"steps":"book"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}},"children":{"book":{"src":"book","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497442),
	('order', 'pivot', 2, '2026-12-29 03:54:57.510456+00', 4, 'effect', '9', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"ship":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497442),
	('order', 'flat-skipped', 2, '2026-12-29 03:54:57.510465+00', 4, 'effect', '10', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"ship":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497448),
	('payroll', 'tolerant', 1, '2026-12-29 03:54:57.510472+00', 5, 'event', '01a2bfef-dbb4-71e9-af90-905173d57b8e', 'sagascope.start', '[]', '{steps,steps.pay}', '{steps.pay}', 'running', '{"status":"active","value":{"steps":"pay"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"forEach_pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"pay":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 15, 1798516497448),
	('payroll', 'tolerated', 1, '2026-12-29 03:54:57.510486+00', 5, 'event', '01a2bfef-dbc1-7b47-875f-f5ad2da2b599', 'sagascope.start', '[]', '{steps,steps.pay}', '{steps.pay}', 'running', '{"status":"active","value":{"steps":"pay"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"forEach_pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"pay":{"revision":1}},"run":{"number":1,"revision":1}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 16, 1798516497449),
	('booking', 'trip/running/book/1', 2, '2026-12-29 03:54:57.616071+00', 2, 'effect', '17', 'done.invoke.hold', '[{"id":"steps.hold|done.invoke.hold|0","event":"done.invoke.hold","from":"steps.hold","to":["steps.pay"],"actions":["sagaRecord"]}]', '{steps.pay}', '{steps.pay}', 'running', '{"status":"active","value":{"steps":"pay"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"trip","subject":"running","ref":"book","effectIds":["2"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497573),
	('order', 'resolved', 2, '2026-12-29 03:54:57.616152+00', 4, 'effect', '16', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["failed"],"actions":["sagaFail"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497574),
	('order', 'limited', 2, '2026-12-29 03:54:57.61616+00', 4, 'effect', '18', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["failed"],"actions":["sagaFail"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497597),
	('order', 'declined', 2, '2026-12-29 03:54:57.616167+00', 4, 'effect', '19', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["failed"],"actions":["sagaFail"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497598),
	('booking', 'trip/stuck/book/1', 1, '2026-12-29 03:54:57.616218+00', 2, 'event', '01a2bfef-dc33-70c7-96db-ec16aa57047a', 'sagascope.start', '[]', '{steps,steps.hold}', '{steps.hold}', 'running', '{"status":"active","value":{"steps":"hold"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"hold":{"src":"hold","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"trip","subject":"stuck","ref":"book","effectIds":["12"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 22, 1798516497603),
	('booking', 'trip/paused/book/1', 1, '2026-12-29 03:54:57.616228+00', 2, 'event', '01a2bfef-dc35-7adc-979c-1d79996d83bb', 'sagascope.start', '[]', '{steps,steps.hold}', '{steps.hold}', 'running', '{"status":"active","value":{"steps":"hold"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"hold":{"src":"hold","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"trip","subject":"paused","ref":"book","effectIds":["11"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 23, 1798516497604),
	('booking', 'trip/stuck-inside/book/1', 1, '2026-12-29 03:54:57.616235+00', 2, 'event', '01a2bfef-dc34-74fe-b38e-3cc3c932fd8b', 'sagascope.start', '[]', '{steps,steps.hold}', '{steps.hold}', 'running', '{"status":"active","value":{"steps":"hold"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"hold":{"src":"hold","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"trip","subject":"stuck-inside","ref":"book","effectIds":["13"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 24, 1798516497604),
	('booking', 'trip/lost/book/1', 1, '2026-12-29 03:54:57.616241+00', 2, 'event', '01a2bfef-dc36-71bf-a96f-3a5c33ee3b30', 'sagascope.start', '[]', '{steps,steps.hold}', '{steps.hold}', 'running', '{"status":"active","value":{"steps":"hold"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"hold":{"src":"hold","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"trip","subject":"lost","ref":"book","effectIds":["14"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 25, 1798516497604),
	('booking', 'trip/skipped/book/1', 1, '2026-12-29 03:54:57.616247+00', 2, 'event', '01a2bfef-dc4f-7b2c-9a1d-5ae7592c58e3', 'sagascope.start', '[]', '{steps,steps.hold}', '{steps.hold}', 'running', '{"status":"active","value":{"steps":"hold"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"hold":{"src":"hold","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"trip","subject":"skipped","ref":"book","effectIds":["15"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 26, 1798516497604),
	('order', 'flat-skipped', 3, '2026-12-29 03:54:57.68996+00', 4, 'effect', '22', 'error.platform.ship', '[{"id":"steps.ship|error.platform.ship|0","event":"error.platform.ship","from":"steps.ship","to":["compensating.charge"],"actions":["sagaFail"]}]', '{compensating,compensating.charge}', '{compensating.charge}', 'compensating', '{"status":"active","value":{"compensating":"charge"},"context":{"results":{"charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"ship":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497673),
	('booking', 'trip/stuck/book/1', 2, '2026-12-29 03:54:57.73742+00', 2, 'effect', '34', 'done.invoke.hold', '[{"id":"steps.hold|done.invoke.hold|0","event":"done.invoke.hold","from":"steps.hold","to":["steps.pay"],"actions":["sagaRecord"]}]', '{steps.pay}', '{steps.pay}', 'running', '{"status":"active","value":{"steps":"pay"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"trip","subject":"stuck","ref":"book","effectIds":["12"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497725),
	('booking', 'trip/paused/book/1', 2, '2026-12-29 03:54:57.737455+00', 2, 'effect', '35', 'done.invoke.hold', '[{"id":"steps.hold|done.invoke.hold|0","event":"done.invoke.hold","from":"steps.hold","to":["steps.pay"],"actions":["sagaRecord"]}]', '{steps.pay}', '{steps.pay}', 'running', '{"status":"active","value":{"steps":"pay"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"trip","subject":"paused","ref":"book","effectIds":["11"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497725),
	('booking', 'trip/stuck-inside/book/1', 2, '2026-12-29 03:54:57.737464+00', 2, 'effect', '36', 'done.invoke.hold', '[{"id":"steps.hold|done.invoke.hold|0","event":"done.invoke.hold","from":"steps.hold","to":["steps.pay"],"actions":["sagaRecord"]}]', '{steps.pay}', '{steps.pay}', 'running', '{"status":"active","value":{"steps":"pay"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"trip","subject":"stuck-inside","ref":"book","effectIds":["13"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497726),
	('booking', 'trip/lost/book/1', 2, '2026-12-29 03:54:57.737471+00', 2, 'effect', '37', 'done.invoke.hold', '[{"id":"steps.hold|done.invoke.hold|0","event":"done.invoke.hold","from":"steps.hold","to":["steps.pay"],"actions":["sagaRecord"]}]', '{steps.pay}', '{steps.pay}', 'running', '{"status":"active","value":{"steps":"pay"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"trip","subject":"lost","ref":"book","effectIds":["14"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497726),
	('booking', 'trip/skipped/book/1', 2, '2026-12-29 03:54:57.737478+00', 2, 'effect', '38', 'done.invoke.hold', '[{"id":"steps.hold|done.invoke.hold|0","event":"done.invoke.hold","from":"steps.hold","to":["steps.pay"],"actions":["sagaRecord"]}]', '{steps.pay}', '{steps.pay}', 'running', '{"status":"active","value":{"steps":"pay"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"trip","subject":"skipped","ref":"book","effectIds":["15"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497726),
	('booking', 'trip/limited-child/book/1', 1, '2026-12-29 03:54:57.737523+00', 2, 'event', '01a2bfef-dca2-786c-a677-857dad24e7d1', 'sagascope.start', '[]', '{steps,steps.hold}', '{steps.hold}', 'running', '{"status":"active","value":{"steps":"hold"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"hold":{"src":"hold","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"trip","subject":"limited-child","ref":"book","effectIds":["20"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 30, 1798516497726),
	('order', 'flat-skipped', 4, '2026-12-29 03:54:57.808876+00', 4, 'effect', '39', 'error.platform.compensate_charge', '[{"id":"compensating.charge|error.platform.compensate_charge|0","event":"error.platform.compensate_charge","from":"compensating.charge","to":["compensationFailed"],"actions":["sagaFail"]}]', '{compensationFailed}', '{compensationFailed}', 'failed', '{"status":"done","value":"compensationFailed","context":{"results":{"charge":"before"},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"ship":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497784),
	('payment', 'booking/trip/running/book/1/pay/1', 1, '2026-12-29 03:54:57.808934+00', 3, 'event', '01a2bfef-dcef-7832-9fe2-b6e26395c4f4', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"booking","subject":"trip/running/book/1","ref":"pay","effectIds":["33"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 38, 1798516497787),
	('booking', 'trip/limited-child/book/1', 2, '2026-12-29 03:54:57.832695+00', 2, 'effect', '45', 'done.invoke.hold', '[{"id":"steps.hold|done.invoke.hold|0","event":"done.invoke.hold","from":"steps.hold","to":["steps.pay"],"actions":["sagaRecord"]}]', '{steps.pay}', '{steps.pay}', 'running', '{"status":"active","value":{"steps":"pay"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"trip","subject":"limited-child","ref":"book","effectIds":["20"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497828),
	('payment', 'booking/trip/paused/book/1/pay/1', 1, '2026-12-29 03:54:57.83273+00', 3, 'event', '01a2bfef-dd67-73be-94bf-9373acead114', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"booking","subject":"trip/paused/book/1","ref":"pay","effectIds":["41"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 45, 1798516497829),
	('payment', 'booking/trip/skipped/book/1/pay/1', 1, '2026-12-29 03:54:57.832741+00', 3, 'event', '01a2bfef-dd6a-77dc-8386-50c3938836c2', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"booking","subject":"trip/skipped/book/1","ref":"pay","effectIds":["44"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 46, 1798516497829),
	('payment', 'booking/trip/stuck/book/1/pay/1', 1, '2026-12-29 03:54:57.832748+00', 3, 'event', '01a2bfef-dd77-7251-bc69-f5e9bd2e59e6', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"booking","subject":"trip/stuck/book/1","ref":"pay","effectIds":["40"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 47, 1798516497829),
	('payment', 'booking/trip/stuck-inside/book/1/pay/1', 1, '2026-12-29 03:54:57.832755+00', 3, 'event', '01a2bfef-dd83-709c-8e0f-57af88d760fd', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"booking","subject":"trip/stuck-inside/book/1","ref":"pay","effectIds":["42"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 48, 1798516497829),
	('payment', 'booking/trip/lost/book/1/pay/1', 1, '2026-12-29 03:54:57.832762+00', 3, 'event', '01a2bfef-dd84-7833-a150-064b12e12273', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"booking","subject":"trip/lost/book/1","ref":"pay","effectIds":["43"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 49, 1798516497829),
	('payment', 'booking/trip/skipped/book/1/pay/1', 2, '2026-12-29 03:54:57.885768+00', 3, 'effect', '49', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.receipt"],"actions":["sagaRecord"]}]', '{steps.receipt}', '{steps.receipt}', 'running', '{"status":"active","value":{"steps":"receipt"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"receipt":{"src":"receipt","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"booking","subject":"trip/skipped/book/1","ref":"pay","effectIds":["44"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497866),
	('payment', 'booking/trip/stuck/book/1/pay/1', 2, '2026-12-29 03:54:57.885819+00', 3, 'effect', '50', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.receipt"],"actions":["sagaRecord"]}]', '{steps.receipt}', '{steps.receipt}', 'running', '{"status":"active","value":{"steps":"receipt"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"receipt":{"src":"receipt","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"booking","subject":"trip/stuck/book/1","ref":"pay","effectIds":["40"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497867),
	('payment', 'booking/trip/stuck-inside/book/1/pay/1', 2, '2026-12-29 03:54:57.885879+00', 3, 'effect', '51', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.receipt"],"actions":["sagaRecord"]}]', '{steps.receipt}', '{steps.receipt}', 'running', '{"status":"active","value":{"steps":"receipt"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"receipt":{"src":"receipt","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"booking","subject":"trip/stuck-inside/book/1","ref":"pay","effectIds":["42"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497867),
	('payment', 'booking/trip/lost/book/1/pay/1', 2, '2026-12-29 03:54:57.885887+00', 3, 'effect', '52', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["failed"],"actions":["sagaFail"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2},"parent":{"machineId":"booking","subject":"trip/lost/book/1","ref":"pay","effectIds":["43"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497869),
	('payment', 'booking/trip/skipped/book/1/pay/1', 3, '2026-12-29 03:54:57.923823+00', 3, 'effect', '53', 'done.invoke.receipt', '[{"id":"steps.receipt|done.invoke.receipt|0","event":"done.invoke.receipt","from":"steps.receipt","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"status":"done","value":"completed","context":{"results":{"charge":"before","receipt":"before"},"compensated":[],"error":null,"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"parent":{"machineId":"booking","subject":"trip/skipped/book/1","ref":"pay","effectIds":["44"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497919),
	('payment', 'booking/trip/stuck/book/1/pay/1', 3, '2026-12-29 03:54:57.923857+00', 3, 'effect', '54', 'done.invoke.receipt', '[{"id":"steps.receipt|done.invoke.receipt|0","event":"done.invoke.receipt","from":"steps.receipt","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"status":"done","value":"completed","context":{"results":{"charge":"before","receipt":"before"},"compensated":[],"error":null,"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"parent":{"machineId":"booking","subject":"trip/stuck/book/1","ref":"pay","effectIds":["40"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497920),
	('payment', 'booking/trip/stuck-inside/book/1/pay/1', 3, '2026-12-29 03:54:57.923867+00', 3, 'effect', '55', 'error.platform.receipt', '[{"id":"steps.receipt|error.platform.receipt|0","event":"error.platform.receipt","from":"steps.receipt","to":["compensating.charge"],"actions":["sagaFail"]}]', '{compensating,compensating.charge}', '{compensating.charge}', 'compensating', '{"status":"active","value":{"compensating":"charge"},"context":{"results":{"charge":"before"},"compensated":[],"error":{"step":"receipt","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"parent":{"machineId":"booking","subject":"trip/stuck-inside/book/1","ref":"pay","effectIds":["42"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497920),
	('payment', 'booking/trip/limited-child/book/1/pay/1', 1, '2026-12-29 03:54:57.939036+00', 3, 'event', '01a2bfef-ddb8-72ca-9e74-3e744dd44a5c', 'sagascope.start', '[]', '{steps,steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"booking","subject":"trip/limited-child/book/1","ref":"pay","effectIds":["47"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 52, 1798516497936),
	('payment', 'booking/trip/stuck-inside/book/1/pay/1', 4, '2026-12-29 03:54:57.95348+00', 3, 'effect', '56', 'error.platform.compensate_charge', '[{"id":"compensating.charge|error.platform.compensate_charge|0","event":"error.platform.compensate_charge","from":"compensating.charge","to":["compensationFailed"],"actions":["sagaFail"]}]', '{compensationFailed}', '{compensationFailed}', 'failed', '{"status":"done","value":"compensationFailed","context":{"results":{"charge":"before"},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4},"parent":{"machineId":"booking","subject":"trip/stuck-inside/book/1","ref":"pay","effectIds":["42"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497950),
	('booking', 'trip/limited-child/book/1', 4, '2026-12-29 03:54:58.105878+00', 2, 'effect', '61', 'done.invoke.compensate_hold', '[{"id":"compensating.hold|done.invoke.compensate_hold|0","event":"done.invoke.compensate_hold","from":"compensating.hold","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"hold":"before"},"compensated":["hold"],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at step ''charge'': failed","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4},"parent":{"machineId":"trip","subject":"limited-child","ref":"book","effectIds":["20"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498096),
	('payment', 'booking/trip/limited-child/book/1/pay/1', 2, '2026-12-29 03:54:57.985754+00', 3, 'effect', '57', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["failed"],"actions":["sagaFail"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2},"parent":{"machineId":"booking","subject":"trip/limited-child/book/1","ref":"pay","effectIds":["47"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497975),
	('booking', 'trip/skipped/book/1', 3, '2026-12-29 03:54:57.985832+00', 2, 'effect', '44', 'done.invoke.pay', '[{"id":"steps.pay|done.invoke.pay|0","event":"done.invoke.pay","from":"steps.pay","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"status":"done","value":"completed","context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":null,"input":{}},"children":{},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"parent":{"machineId":"trip","subject":"skipped","ref":"book","effectIds":["15"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497976),
	('booking', 'trip/stuck/book/1', 3, '2026-12-29 03:54:57.985843+00', 2, 'effect', '40', 'done.invoke.pay', '[{"id":"steps.pay|done.invoke.pay|0","event":"done.invoke.pay","from":"steps.pay","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"status":"done","value":"completed","context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":null,"input":{}},"children":{},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"parent":{"machineId":"trip","subject":"stuck","ref":"book","effectIds":["12"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497977),
	('booking', 'trip/lost/book/1', 3, '2026-12-29 03:54:57.985852+00', 2, 'effect', '43', 'error.platform.pay', '[{"id":"steps.pay|error.platform.pay|0","event":"error.platform.pay","from":"steps.pay","to":["compensating.hold"],"actions":["sagaFail"]}]', '{compensating,compensating.hold}', '{compensating.hold}', 'compensating', '{"status":"active","value":{"compensating":"hold"},"context":{"results":{"hold":"before"},"compensated":[],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{"compensate_hold":{"src":"compensate_hold","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"parent":{"machineId":"trip","subject":"lost","ref":"book","effectIds":["14"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497977),
	('payroll', 'tolerated', 2, '2026-12-29 03:54:57.98586+00', 5, 'effect', '24', 'done.invoke.pay', '[{"id":"steps.pay|done.invoke.pay|0","event":"done.invoke.pay","from":"steps.pay","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"status":"done","value":"completed","context":{"results":{"pay":[{"status":"succeeded","result":"before"},{"status":"failed","error":{"name":"NonRetryableError","message":"declined"}},{"status":"succeeded","result":"before"},{"status":"succeeded","result":"before"}]},"compensated":[],"error":null,"input":{}},"children":{},"historyValue":{},"stepCalls":{"pay":{"revision":1}},"run":{"number":1,"revision":2}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516497979),
	('booking', 'trip/stuck-inside/book/1', 3, '2026-12-29 03:54:58.019938+00', 2, 'effect', '42', 'error.platform.pay', '[{"id":"steps.pay|error.platform.pay|0","event":"error.platform.pay","from":"steps.pay","to":["compensating.hold"],"actions":["sagaFail"]}]', '{compensating,compensating.hold}', '{compensating.hold}', 'compensating', '{"status":"active","value":{"compensating":"hold"},"context":{"results":{"hold":"before"},"compensated":[],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{"compensate_hold":{"src":"compensate_hold","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"parent":{"machineId":"trip","subject":"stuck-inside","ref":"book","effectIds":["13"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498015),
	('booking', 'trip/lost/book/1', 4, '2026-12-29 03:54:58.062111+00', 2, 'effect', '58', 'done.invoke.compensate_hold', '[{"id":"compensating.hold|done.invoke.compensate_hold|0","event":"done.invoke.compensate_hold","from":"compensating.hold","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"hold":"before"},"compensated":["hold"],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4},"parent":{"machineId":"trip","subject":"lost","ref":"book","effectIds":["14"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498050),
	('trip', 'skipped', 3, '2026-12-29 03:54:58.062151+00', 1, 'effect', '15', 'done.invoke.book', '[{"id":"steps.book|done.invoke.book|0","event":"done.invoke.book","from":"steps.book","to":["steps.confirm"],"actions":["sagaRecord"]}]', '{steps.confirm}', '{steps.confirm}', 'running', '{"status":"active","value":{"steps":"confirm"},"context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":null,"input":{}},"children":{"confirm":{"src":"confirm","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2},"confirm":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498051),
	('booking', 'trip/limited-child/book/1', 3, '2026-12-29 03:54:58.062162+00', 2, 'effect', '47', 'error.platform.pay', '[{"id":"steps.pay|error.platform.pay|0","event":"error.platform.pay","from":"steps.pay","to":["compensating.hold"],"actions":["sagaFail"]}]', '{compensating,compensating.hold}', '{compensating.hold}', 'compensating', '{"status":"active","value":{"compensating":"hold"},"context":{"results":{"hold":"before"},"compensated":[],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at step ''charge'': failed","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{"compensate_hold":{"src":"compensate_hold","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3},"parent":{"machineId":"trip","subject":"limited-child","ref":"book","effectIds":["20"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498052),
	('trip', 'stuck', 3, '2026-12-29 03:54:58.06217+00', 1, 'effect', '12', 'done.invoke.book', '[{"id":"steps.book|done.invoke.book|0","event":"done.invoke.book","from":"steps.book","to":["steps.confirm"],"actions":["sagaRecord"]}]', '{steps.confirm}', '{steps.confirm}', 'running', '{"status":"active","value":{"steps":"confirm"},"context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":null,"input":{}},"children":{"confirm":{"src":"confirm","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2},"confirm":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":3}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498053),
	('booking', 'trip/stuck-inside/book/1', 4, '2026-12-29 03:54:58.076355+00', 2, 'effect', '59', 'done.invoke.compensate_hold', '[{"id":"compensating.hold|done.invoke.compensate_hold|0","event":"done.invoke.compensate_hold","from":"compensating.hold","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"hold":"before"},"compensated":["hold"],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4},"parent":{"machineId":"trip","subject":"stuck-inside","ref":"book","effectIds":["13"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498074),
	('booking', 'trip/stuck/book/1', 4, '2026-12-29 03:54:58.206893+00', 2, 'event', '01a2bfef-ded6-798b-9b5a-a9c389280cdd', 'sagascope.cancel', '[{"id":"|sagascope.cancel|0","event":"sagascope.cancel","from":"","to":[],"actions":["sagaCancel"]},{"id":"completed||0","event":"","from":"completed","to":["compensating.pay"],"guard":"sagaHasResult","actions":[]}]', '{compensating,compensating.pay}', '{compensating.pay}', 'compensating', '{"status":"active","value":{"compensating":"pay"},"context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''trip''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"children":{"compensate_pay":{"src":"compensate_pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-ded6-798b-9b5a-a9c389280cdd","number":1,"revision":4},"parent":{"machineId":"trip","subject":"stuck","ref":"book","effectIds":["12","64"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 88, 1798516498203),
	('payment', 'booking/trip/skipped/book/1/pay/1', 4, '2026-12-29 03:54:58.316826+00', 3, 'event', '01a2bfef-df25-7fd7-ad5e-a4b876571eb4', 'sagascope.cancel', '[{"id":"|sagascope.cancel|0","event":"sagascope.cancel","from":"","to":[],"actions":["sagaCancel"]},{"id":"completed||0","event":"","from":"completed","to":["compensating.receipt"],"guard":"sagaHasResult","actions":[]}]', '{compensating,compensating.receipt}', '{compensating.receipt}', 'compensating', '{"status":"active","value":{"compensating":"receipt"},"context":{"results":{"charge":"before","receipt":"before"},"compensated":[],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''booking''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"children":{"compensate_receipt":{"src":"compensate_receipt","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-df25-7fd7-ad5e-a4b876571eb4","number":1,"revision":4},"parent":{"machineId":"booking","subject":"trip/skipped/book/1","ref":"pay","effectIds":["44","68"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 94, 1798516498303),
	('payment', 'booking/trip/stuck/book/1/pay/1', 4, '2026-12-29 03:54:58.316868+00', 3, 'event', '01a2bfef-df4c-79e0-ba16-7346d26a9fb5', 'sagascope.cancel', '[{"id":"|sagascope.cancel|0","event":"sagascope.cancel","from":"","to":[],"actions":["sagaCancel"]},{"id":"completed||0","event":"","from":"completed","to":["compensating.receipt"],"guard":"sagaHasResult","actions":[]}]', '{compensating,compensating.receipt}', '{compensating.receipt}', 'compensating', '{"status":"active","value":{"compensating":"receipt"},"context":{"results":{"charge":"before","receipt":"before"},"compensated":[],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''booking''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"children":{"compensate_receipt":{"src":"compensate_receipt","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-df4c-79e0-ba16-7346d26a9fb5","number":1,"revision":4},"parent":{"machineId":"booking","subject":"trip/stuck/book/1","ref":"pay","effectIds":["40","69"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 97, 1798516498312),
	('trip', 'skipped', 4, '2026-12-29 03:54:58.105928+00', 1, 'effect', '60', 'error.platform.confirm', '[{"id":"steps.confirm|error.platform.confirm|0","event":"error.platform.confirm","from":"steps.confirm","to":["compensating.book"],"actions":["sagaFail"]}]', '{compensating,compensating.book}', '{compensating.book}', 'compensating', '{"status":"active","value":{"compensating":"book"},"context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":{"step":"confirm","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"children":{"compensate_book":{"src":"compensate_book","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2},"confirm":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":4}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498097),
	('trip', 'stuck', 4, '2026-12-29 03:54:58.106003+00', 1, 'effect', '62', 'error.platform.confirm', '[{"id":"steps.confirm|error.platform.confirm|0","event":"error.platform.confirm","from":"steps.confirm","to":["compensating.book"],"actions":["sagaFail"]}]', '{compensating,compensating.book}', '{compensating.book}', 'compensating', '{"status":"active","value":{"compensating":"book"},"context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":{"step":"confirm","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"children":{"compensate_book":{"src":"compensate_book","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2},"confirm":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":4}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498098),
	('trip', 'lost', 3, '2026-12-29 03:54:58.106015+00', 1, 'effect', '14', 'error.platform.book', '[{"id":"steps.book|error.platform.book|0","event":"error.platform.book","from":"steps.book","to":["compensating.open"],"actions":["sagaFail"]}]', '{compensating,compensating.open}', '{compensating.open}', 'compensating', '{"status":"active","value":{"compensating":"open"},"context":{"results":{"open":"before"},"compensated":[],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{"compensate_open":{"src":"compensate_open","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498100),
	('trip', 'stuck-inside', 3, '2026-12-29 03:54:58.13269+00', 1, 'effect', '13', 'error.platform.book', '[{"id":"steps.book|error.platform.book|0","event":"error.platform.book","from":"steps.book","to":["compensating.open"],"actions":["sagaFail"]}]', '{compensating,compensating.open}', '{compensating.open}', 'compensating', '{"status":"active","value":{"compensating":"open"},"context":{"results":{"open":"before"},"compensated":[],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{"compensate_open":{"src":"compensate_open","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498130),
	('trip', 'lost', 4, '2026-12-29 03:54:58.144244+00', 1, 'effect', '65', 'done.invoke.compensate_open', '[{"id":"compensating.open|done.invoke.compensate_open|0","event":"done.invoke.compensate_open","from":"compensating.open","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"open":"before"},"compensated":["open"],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498140),
	('trip', 'stuck-inside', 4, '2026-12-29 03:54:58.187748+00', 1, 'effect', '66', 'done.invoke.compensate_open', '[{"id":"compensating.open|done.invoke.compensate_open|0","event":"done.invoke.compensate_open","from":"compensating.open","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"open":"before"},"compensated":["open"],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498160),
	('trip', 'limited-child', 3, '2026-12-29 03:54:58.187795+00', 1, 'effect', '20', 'error.platform.book', '[{"id":"steps.book|error.platform.book|0","event":"error.platform.book","from":"steps.book","to":["compensating.open"],"actions":["sagaFail"]}]', '{compensating,compensating.open}', '{compensating.open}', 'compensating', '{"status":"active","value":{"compensating":"open"},"context":{"results":{"open":"before"},"compensated":[],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{"compensate_open":{"src":"compensate_open","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":3}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498161),
	('booking', 'trip/skipped/book/1', 4, '2026-12-29 03:54:58.18781+00', 2, 'event', '01a2bfef-decd-7d35-87e0-ea4ec8231240', 'sagascope.cancel', '[{"id":"|sagascope.cancel|0","event":"sagascope.cancel","from":"","to":[],"actions":["sagaCancel"]},{"id":"completed||0","event":"","from":"completed","to":["compensating.pay"],"guard":"sagaHasResult","actions":[]}]', '{compensating,compensating.pay}', '{compensating.pay}', 'compensating', '{"status":"active","value":{"compensating":"pay"},"context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''trip''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"children":{"compensate_pay":{"src":"compensate_pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-decd-7d35-87e0-ea4ec8231240","number":1,"revision":4},"parent":{"machineId":"trip","subject":"skipped","ref":"book","effectIds":["15","63"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, 86, 1798516498161),
	('payment', 'booking/trip/skipped/book/1/pay/1', 5, '2026-12-29 03:54:58.332621+00', 3, 'effect', '70', 'done.invoke.compensate_receipt', '[{"id":"compensating.receipt|done.invoke.compensate_receipt|0","event":"done.invoke.compensate_receipt","from":"compensating.receipt","to":["compensating.charge"],"actions":["sagaCompensated"]}]', '{compensating.charge}', '{compensating.charge}', 'compensating', '{"status":"active","value":{"compensating":"charge"},"context":{"results":{"charge":"before","receipt":"before"},"compensated":["receipt"],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''booking''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-df25-7fd7-ad5e-a4b876571eb4","number":1,"revision":5},"parent":{"machineId":"booking","subject":"trip/skipped/book/1","ref":"pay","effectIds":["44","68"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498325),
	('payment', 'booking/trip/stuck/book/1/pay/1', 5, '2026-12-29 03:54:58.332661+00', 3, 'effect', '71', 'done.invoke.compensate_receipt', '[{"id":"compensating.receipt|done.invoke.compensate_receipt|0","event":"done.invoke.compensate_receipt","from":"compensating.receipt","to":["compensating.charge"],"actions":["sagaCompensated"]}]', '{compensating.charge}', '{compensating.charge}', 'compensating', '{"status":"active","value":{"compensating":"charge"},"context":{"results":{"charge":"before","receipt":"before"},"compensated":["receipt"],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''booking''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-df4c-79e0-ba16-7346d26a9fb5","number":1,"revision":5},"parent":{"machineId":"booking","subject":"trip/stuck/book/1","ref":"pay","effectIds":["40","69"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498326),
	('trip', 'limited-child', 4, '2026-12-29 03:54:58.240738+00', 1, 'effect', '67', 'done.invoke.compensate_open', '[{"id":"compensating.open|done.invoke.compensate_open|0","event":"done.invoke.compensate_open","from":"compensating.open","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"open":"before"},"compensated":["open"],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498226),
	('payment', 'booking/trip/skipped/book/1/pay/1', 6, '2026-12-29 03:54:58.353539+00', 3, 'effect', '72', 'error.platform.compensate_charge', '[{"id":"compensating.charge|error.platform.compensate_charge|0","event":"error.platform.compensate_charge","from":"compensating.charge","to":["compensationFailed"],"actions":["sagaFail"]}]', '{compensationFailed}', '{compensationFailed}', 'failed', '{"status":"done","value":"compensationFailed","context":{"results":{"charge":"before","receipt":"before"},"compensated":["receipt"],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-df25-7fd7-ad5e-a4b876571eb4","number":1,"revision":6},"parent":{"machineId":"booking","subject":"trip/skipped/book/1","ref":"pay","effectIds":["44","68"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498338),
	('payment', 'booking/trip/stuck/book/1/pay/1', 6, '2026-12-29 03:54:58.353612+00', 3, 'effect', '73', 'error.platform.compensate_charge', '[{"id":"compensating.charge|error.platform.compensate_charge|0","event":"error.platform.compensate_charge","from":"compensating.charge","to":["compensationFailed"],"actions":["sagaFail"]}]', '{compensationFailed}', '{compensationFailed}', 'failed', '{"status":"done","value":"compensationFailed","context":{"results":{"charge":"before","receipt":"before"},"compensated":["receipt"],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-df4c-79e0-ba16-7346d26a9fb5","number":1,"revision":6},"parent":{"machineId":"booking","subject":"trip/stuck/book/1","ref":"pay","effectIds":["40","69"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498341),
	('booking', 'trip/skipped/book/1', 5, '2026-12-29 03:54:58.434951+00', 2, 'effect', '68', 'error.platform.compensate_pay', '[{"id":"compensating.pay|error.platform.compensate_pay|0","event":"error.platform.compensate_pay","from":"compensating.pay","to":["compensationFailed"],"actions":["sagaFail"]}]', '{compensationFailed}', '{compensationFailed}', 'failed', '{"status":"done","value":"compensationFailed","context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":{"step":"pay","reason":"compensation","type":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"children":{},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-decd-7d35-87e0-ea4ec8231240","number":1,"revision":5},"parent":{"machineId":"trip","subject":"skipped","ref":"book","effectIds":["15","63"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498420),
	('booking', 'trip/stuck/book/1', 5, '2026-12-29 03:54:58.435056+00', 2, 'effect', '69', 'error.platform.compensate_pay', '[{"id":"compensating.pay|error.platform.compensate_pay|0","event":"error.platform.compensate_pay","from":"compensating.pay","to":["compensationFailed"],"actions":["sagaFail"]}]', '{compensationFailed}', '{compensationFailed}', 'failed', '{"status":"done","value":"compensationFailed","context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":{"step":"pay","reason":"compensation","type":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"children":{},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-ded6-798b-9b5a-a9c389280cdd","number":1,"revision":5},"parent":{"machineId":"trip","subject":"stuck","ref":"book","effectIds":["12","64"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498429),
	('trip', 'skipped', 5, '2026-12-29 03:54:58.47827+00', 1, 'effect', '63', 'error.platform.compensate_book', '[{"id":"compensating.book|error.platform.compensate_book|0","event":"error.platform.compensate_book","from":"compensating.book","to":["compensationFailed"],"actions":["sagaFail"]}]', '{compensationFailed}', '{compensationFailed}', 'failed', '{"status":"done","value":"compensationFailed","context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":{"step":"book","reason":"compensation","type":"ChildSagaError","message":"child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''hold'', ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2},"confirm":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":5}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498473),
	('trip', 'stuck', 5, '2026-12-29 03:54:58.491805+00', 1, 'effect', '64', 'error.platform.compensate_book', '[{"id":"compensating.book|error.platform.compensate_book|0","event":"error.platform.compensate_book","from":"compensating.book","to":["compensationFailed"],"actions":["sagaFail"]}]', '{compensationFailed}', '{compensationFailed}', 'failed', '{"status":"done","value":"compensationFailed","context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":{"step":"book","reason":"compensation","type":"ChildSagaError","message":"child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''hold'', ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2},"confirm":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":5}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516498488),
	('payment', 'booking/trip/skipped/book/1/pay/1', 7, '2026-12-29 03:55:06.406634+00', 3, 'command', '01a2bfef-fed1-79f7-821e-2ee3a1243195', 'done.invoke.compensate_charge', '[{"id":"compensating.charge|done.invoke.compensate_charge|0","event":"done.invoke.compensate_charge","from":"compensating.charge","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'cancelled', '{"status":"done","value":"failed","context":{"results":{"charge":"before","receipt":"before"},"compensated":["receipt","charge"],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''booking''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-df25-7fd7-ad5e-a4b876571eb4","number":1,"revision":7},"parent":{"machineId":"booking","subject":"trip/skipped/book/1","ref":"pay","effectIds":["44","68"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516506392),
	('trip', 'skipped', 6, '2026-12-29 03:55:11.365572+00', 1, 'command', '01a2bff0-1251-74b1-b5ff-acf11bccb789', 'operator.resume', '[]', '{}', '{compensating.book}', 'compensating', '{"status":"active","value":{"compensating":"book"},"context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":{"step":"confirm","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"children":{"compensate_book":{"src":"compensate_book","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2},"confirm":{"revision":1,"firstRevision":3}},"run":{"number":6,"revision":6}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516511358),
	('trip', 'skipped', 7, '2026-12-29 03:55:11.379689+00', 1, 'effect', '76', 'done.invoke.compensate_book', '[{"id":"compensating.book|done.invoke.compensate_book|0","event":"done.invoke.compensate_book","from":"compensating.book","to":["compensating.open"],"actions":["sagaCompensated"]}]', '{compensating.open}', '{compensating.open}', 'compensating', '{"status":"active","value":{"compensating":"open"},"context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":["book"],"error":{"step":"confirm","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"children":{"compensate_open":{"src":"compensate_open","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2},"confirm":{"revision":1,"firstRevision":3}},"run":{"number":6,"revision":7}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516511377),
	('booking', 'trip/skipped/book/1', 6, '2026-12-29 03:55:09.178895+00', 2, 'command', '01a2bff0-098e-7dcc-a9eb-4ba7c7f592ba', 'operator.resume', '[]', '{}', '{compensating.pay}', 'compensating', '{"status":"active","value":{"compensating":"pay"},"context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''trip''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"children":{"compensate_pay":{"src":"compensate_pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-decd-7d35-87e0-ea4ec8231240","number":6,"revision":6},"parent":{"machineId":"trip","subject":"skipped","ref":"book","effectIds":["15","63"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516509147),
	('booking', 'trip/skipped/book/1', 7, '2026-12-29 03:55:09.213779+00', 2, 'effect', '74', 'done.invoke.compensate_pay', '[{"id":"compensating.pay|done.invoke.compensate_pay|0","event":"done.invoke.compensate_pay","from":"compensating.pay","to":["compensating.hold"],"actions":["sagaCompensated"]}]', '{compensating.hold}', '{compensating.hold}', 'compensating', '{"status":"active","value":{"compensating":"hold"},"context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":["pay"],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''trip''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"children":{"compensate_hold":{"src":"compensate_hold","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-decd-7d35-87e0-ea4ec8231240","number":6,"revision":7},"parent":{"machineId":"trip","subject":"skipped","ref":"book","effectIds":["15","63"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516509207),
	('booking', 'trip/skipped/book/1', 8, '2026-12-29 03:55:09.231857+00', 2, 'effect', '75', 'done.invoke.compensate_hold', '[{"id":"compensating.hold|done.invoke.compensate_hold|0","event":"done.invoke.compensate_hold","from":"compensating.hold","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'cancelled', '{"status":"done","value":"failed","context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":["pay","hold"],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''trip''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"children":{},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-decd-7d35-87e0-ea4ec8231240","number":6,"revision":8},"parent":{"machineId":"trip","subject":"skipped","ref":"book","effectIds":["15","63"]}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516509228),
	('order', 'flat-skipped', 5, '2026-12-29 03:55:13.514798+00', 4, 'command', '01a2bff0-1ac3-723e-b3ce-9d7196eba285', 'done.invoke.compensate_charge', '[{"id":"compensating.charge|done.invoke.compensate_charge|0","event":"done.invoke.compensate_charge","from":"compensating.charge","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"charge":"before"},"compensated":["charge"],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"ship":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":5}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516513505),
	('trip', 'skipped', 8, '2026-12-29 03:55:11.39027+00', 1, 'effect', '77', 'done.invoke.compensate_open', '[{"id":"compensating.open|done.invoke.compensate_open|0","event":"done.invoke.compensate_open","from":"compensating.open","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":["book","open"],"error":{"step":"confirm","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2},"confirm":{"revision":1,"firstRevision":3}},"run":{"number":6,"revision":8}}', 'vm:23850:6b062efc', NULL, NULL, NULL, NULL, 1798516511388);
INSERT INTO sagascope.inbox VALUES
	('sagascope%2Fclient/trip/running', '01a2bfef-daec-7c63-bf65-640b0551a9c9', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.open"]}', '2026-12-29 03:54:57.214143+00', '2027-01-05 03:54:57.214142+00'),
	('sagascope%2Fclient/trip/paused', '01a2bfef-db10-7807-a4b7-71abef190571', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.open"]}', '2026-12-29 03:54:57.32663+00', '2027-01-05 03:54:57.326629+00'),
	('sagascope%2Fclient/trip/stuck', '01a2bfef-db24-7855-9ec0-4e687a7c7a5a', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.open"]}', '2026-12-29 03:54:57.326696+00', '2027-01-05 03:54:57.326696+00'),
	('sagascope%2Fclient/trip/stuck-inside', '01a2bfef-db5c-7480-8287-b60ffb4f0552', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.open"]}', '2026-12-29 03:54:57.326703+00', '2027-01-05 03:54:57.326702+00'),
	('sagascope%2Fclient/trip/lost', '01a2bfef-db60-73c4-bdf5-d6b01cb3c96e', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.open"]}', '2026-12-29 03:54:57.326707+00', '2027-01-05 03:54:57.326707+00'),
	('sagascope%2Fclient/trip/skipped', '01a2bfef-db68-79a5-8182-4c9cf5ac776b', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.open"]}', '2026-12-29 03:54:57.326711+00', '2027-01-05 03:54:57.326711+00'),
	('sagascope%2Fclient/trip/limited-child', '01a2bfef-db6f-784b-98f6-a8e3ce4299ca', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.open"]}', '2026-12-29 03:54:57.354411+00', '2027-01-05 03:54:57.35441+00'),
	('sagascope%2Fclient/order/pivot', '01a2bfef-db83-7d24-b23c-e6ecf959f055', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2026-12-29 03:54:57.354615+00', '2027-01-05 03:54:57.354614+00'),
	('sagascope%2Fclient/order/flat-skipped', '01a2bfef-db86-7a74-bac1-879ae26d1563', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2026-12-29 03:54:57.354623+00', '2027-01-05 03:54:57.354622+00'),
	('sagascope%2Fclient/order/resolved', '01a2bfef-db90-7993-94bf-4bf3bb314fef', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2026-12-29 03:54:57.387272+00', '2027-01-05 03:54:57.387271+00'),
	('xsm%2Ftrip/booking/trip%2Frunning%2Fbook%2F1', '01a2bfef-db94-7251-9082-eaf056f15f25', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.hold"]}', '2026-12-29 03:54:57.387305+00', '2027-01-05 03:54:57.387305+00'),
	('sagascope%2Fclient/order/limited', '01a2bfef-db9b-728b-8499-bd87d1501a99', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2026-12-29 03:54:57.387311+00', '2027-01-05 03:54:57.387311+00'),
	('sagascope%2Fclient/order/declined', '01a2bfef-dba5-7a45-9b60-593a7d9c896f', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2026-12-29 03:54:57.387316+00', '2027-01-05 03:54:57.387316+00'),
	('sagascope%2Fclient/payroll/tolerant', '01a2bfef-dbb4-71e9-af90-905173d57b8e', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.pay"]}', '2026-12-29 03:54:57.506002+00', '2027-01-05 03:54:57.506+00'),
	('sagascope%2Fclient/payroll/tolerated', '01a2bfef-dbc1-7b47-875f-f5ad2da2b599', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.pay"]}', '2026-12-29 03:54:57.506343+00', '2027-01-05 03:54:57.506343+00'),
	('xsm%2Ftrip/booking/trip%2Fstuck%2Fbook%2F1', '01a2bfef-dc33-70c7-96db-ec16aa57047a', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.hold"]}', '2026-12-29 03:54:57.608392+00', '2027-01-05 03:54:57.608391+00'),
	('xsm%2Ftrip/booking/trip%2Fpaused%2Fbook%2F1', '01a2bfef-dc35-7adc-979c-1d79996d83bb', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.hold"]}', '2026-12-29 03:54:57.608569+00', '2027-01-05 03:54:57.608569+00'),
	('xsm%2Ftrip/booking/trip%2Fstuck-inside%2Fbook%2F1', '01a2bfef-dc34-74fe-b38e-3cc3c932fd8b', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.hold"]}', '2026-12-29 03:54:57.608577+00', '2027-01-05 03:54:57.608576+00'),
	('xsm%2Ftrip/booking/trip%2Flost%2Fbook%2F1', '01a2bfef-dc36-71bf-a96f-3a5c33ee3b30', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.hold"]}', '2026-12-29 03:54:57.608607+00', '2027-01-05 03:54:57.608607+00'),
	('xsm%2Ftrip/booking/trip%2Fskipped%2Fbook%2F1', '01a2bfef-dc4f-7b2c-9a1d-5ae7592c58e3', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.hold"]}', '2026-12-29 03:54:57.608612+00', '2027-01-05 03:54:57.608612+00'),
	('xsm%2Ftrip/booking/trip%2Flimited-child%2Fbook%2F1', '01a2bfef-dca2-786c-a677-857dad24e7d1', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.hold"]}', '2026-12-29 03:54:57.735672+00', '2027-01-05 03:54:57.735671+00'),
	('xsm%2Fbooking/payment/booking%2Ftrip%2Frunning%2Fbook%2F1%2Fpay%2F1', '01a2bfef-dcef-7832-9fe2-b6e26395c4f4', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2026-12-29 03:54:57.794704+00', '2027-01-05 03:54:57.794703+00'),
	('xsm%2Fbooking/payment/booking%2Ftrip%2Fpaused%2Fbook%2F1%2Fpay%2F1', '01a2bfef-dd67-73be-94bf-9373acead114', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2026-12-29 03:54:57.831911+00', '2027-01-05 03:54:57.83191+00'),
	('xsm%2Fbooking/payment/booking%2Ftrip%2Fskipped%2Fbook%2F1%2Fpay%2F1', '01a2bfef-dd6a-77dc-8386-50c3938836c2', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2026-12-29 03:54:57.831947+00', '2027-01-05 03:54:57.831947+00'),
	('xsm%2Fbooking/payment/booking%2Ftrip%2Fstuck%2Fbook%2F1%2Fpay%2F1', '01a2bfef-dd77-7251-bc69-f5e9bd2e59e6', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2026-12-29 03:54:57.831954+00', '2027-01-05 03:54:57.831954+00'),
	('xsm%2Fbooking/payment/booking%2Ftrip%2Fstuck-inside%2Fbook%2F1%2Fpay%2F1', '01a2bfef-dd83-709c-8e0f-57af88d760fd', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2026-12-29 03:54:57.831959+00', '2027-01-05 03:54:57.831959+00'),
	('xsm%2Fbooking/payment/booking%2Ftrip%2Flost%2Fbook%2F1%2Fpay%2F1', '01a2bfef-dd84-7833-a150-064b12e12273', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2026-12-29 03:54:57.831964+00', '2027-01-05 03:54:57.831964+00'),
	('xsm%2Fbooking/payment/booking%2Ftrip%2Flimited-child%2Fbook%2F1%2Fpay%2F1', '01a2bfef-ddb8-72ca-9e74-3e744dd44a5c', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.charge"]}', '2026-12-29 03:54:57.937909+00', '2027-01-05 03:54:57.937908+00'),
	('xsm%2Ftrip/booking/trip%2Fskipped%2Fbook%2F1', '01a2bfef-decd-7d35-87e0-ea4ec8231240', '8fe2ab6728e9ec3bbca464704bfbf4d3b13854b07b0d5e442bb37b613f6cc8e2', '{"revision":4,"states":["compensating.pay"]}', '2026-12-29 03:54:58.183428+00', '2027-01-05 03:54:58.183426+00'),
	('xsm%2Ftrip/booking/trip%2Fstuck%2Fbook%2F1', '01a2bfef-ded6-798b-9b5a-a9c389280cdd', '8fe2ab6728e9ec3bbca464704bfbf4d3b13854b07b0d5e442bb37b613f6cc8e2', '{"revision":4,"states":["compensating.pay"]}', '2026-12-29 03:54:58.206458+00', '2027-01-05 03:54:58.206456+00'),
	('xsm%2Fbooking/payment/booking%2Ftrip%2Fskipped%2Fbook%2F1%2Fpay%2F1', '01a2bfef-df25-7fd7-ad5e-a4b876571eb4', '039cbd9b00c2711dc4c452fe2192bf72ad90184d9bb245d56e4612b3ad235376', '{"revision":4,"states":["compensating.receipt"]}', '2026-12-29 03:54:58.316333+00', '2027-01-05 03:54:58.316332+00'),
	('xsm%2Fbooking/payment/booking%2Ftrip%2Fstuck%2Fbook%2F1%2Fpay%2F1', '01a2bfef-df4c-79e0-ba16-7346d26a9fb5', '039cbd9b00c2711dc4c452fe2192bf72ad90184d9bb245d56e4612b3ad235376', '{"revision":4,"states":["compensating.receipt"]}', '2026-12-29 03:54:58.316376+00', '2027-01-05 03:54:58.316375+00');
INSERT INTO sagascope.instance VALUES
	('trip', 'running', 'travel', 1, 2, 'active', 'running', '{steps.book}', '{"status":"active","value":{"steps":"book"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}},"children":{"book":{"src":"book","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'trip/running', '2026-12-29 03:54:57.214776+00', '2026-12-29 03:54:57.259895+00', NULL, DEFAULT, NULL),
	('trip', 'paused', 'travel', 1, 2, 'active', 'running', '{steps.book}', '{"status":"active","value":{"steps":"book"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{}},"children":{"book":{"src":"book","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'trip/paused', '2026-12-29 03:54:57.326981+00', '2026-12-29 03:54:57.391456+00', NULL, DEFAULT, NULL),
	('trip', 'lost', 'travel', 1, 4, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"open":"before"},"compensated":["open"],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}', 'trip/lost', '2026-12-29 03:54:57.327111+00', '2026-12-29 03:54:58.143881+00', '2026-12-29 03:54:58.143882+00', DEFAULT, NULL),
	('trip', 'limited-child', 'travel', 1, 4, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"open":"before"},"compensated":["open"],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}', 'trip/limited-child', '2026-12-29 03:54:57.354963+00', '2026-12-29 03:54:58.239606+00', '2026-12-29 03:54:58.239606+00', DEFAULT, NULL),
	('order', 'pivot', 'travel', 4, 2, 'active', 'running', '{steps.ship}', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"charge":"before"},"compensated":[],"error":null,"input":{}},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1},"ship":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2}}', 'order/pivot', '2026-12-29 03:54:57.355133+00', '2026-12-29 03:54:57.50951+00', NULL, DEFAULT, NULL),
	('order', 'resolved', 'travel', 4, 2, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'order/resolved', '2026-12-29 03:54:57.387373+00', '2026-12-29 03:54:57.609977+00', '2026-12-29 03:54:57.609978+00', DEFAULT, NULL),
	('trip', 'stuck-inside', 'travel', 1, 4, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"open":"before"},"compensated":["open"],"error":{"step":"book","reason":"error","type":"ChildSagaError","message":"child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4}}', 'trip/stuck-inside', '2026-12-29 03:54:57.327094+00', '2026-12-29 03:54:58.184188+00', '2026-12-29 03:54:58.184188+00', DEFAULT, NULL),
	('trip', 'stuck', 'travel', 1, 5, 'done', 'failed', '{compensationFailed}', '{"status":"done","value":"compensationFailed","context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":[],"error":{"step":"book","reason":"compensation","type":"ChildSagaError","message":"child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''hold'', ''pay'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2},"confirm":{"revision":1,"firstRevision":3}},"run":{"number":1,"revision":5}}', 'trip/stuck', '2026-12-29 03:54:57.327078+00', '2026-12-29 03:54:58.491399+00', '2026-12-29 03:54:58.491399+00', DEFAULT, NULL),
	('order', 'flat-skipped', 'travel', 4, 5, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"charge":"before"},"compensated":["charge"],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"ship":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":5}}', 'order/flat-skipped', '2026-12-29 03:54:57.358271+00', '2026-12-29 03:55:13.514217+00', '2026-12-29 03:55:13.514217+00', DEFAULT, NULL),
	('trip', 'skipped', 'travel', 1, 8, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"open":"before","book":{"hold":"before","pay":{"charge":"before","receipt":"before"}}},"compensated":["book","open"],"error":{"step":"confirm","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1},"book":{"revision":1,"firstRevision":2},"confirm":{"revision":1,"firstRevision":3}},"run":{"number":6,"revision":8}}', 'trip/skipped', '2026-12-29 03:54:57.327124+00', '2026-12-29 03:55:11.389938+00', '2026-12-29 03:55:11.389938+00', DEFAULT, '2026-12-29 03:55:11.365324+00'),
	('payroll', 'tolerant', 'travel', 5, 1, 'active', 'running', '{steps.pay}', '{"status":"active","value":{"steps":"pay"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"forEach_pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"pay":{"revision":1}},"run":{"number":1,"revision":1}}', 'payroll/tolerant', '2026-12-29 03:54:57.506842+00', '2026-12-29 03:54:57.506842+00', NULL, DEFAULT, NULL),
	('booking', 'trip/running/book/1', 'travel', 2, 2, 'active', 'running', '{steps.pay}', '{"status":"active","value":{"steps":"pay"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"trip","subject":"running","ref":"book","effectIds":["2"]}}', 'trip/running', '2026-12-29 03:54:57.387495+00', '2026-12-29 03:54:57.6099+00', NULL, DEFAULT, NULL),
	('order', 'limited', 'travel', 4, 2, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'order/limited', '2026-12-29 03:54:57.387758+00', '2026-12-29 03:54:57.610128+00', '2026-12-29 03:54:57.610129+00', DEFAULT, NULL),
	('order', 'declined', 'travel', 4, 2, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2}}', 'order/declined', '2026-12-29 03:54:57.387776+00', '2026-12-29 03:54:57.610158+00', '2026-12-29 03:54:57.610158+00', DEFAULT, NULL),
	('booking', 'trip/paused/book/1', 'travel', 2, 2, 'active', 'running', '{steps.pay}', '{"status":"active","value":{"steps":"pay"},"context":{"results":{"hold":"before"},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":2},"parent":{"machineId":"trip","subject":"paused","ref":"book","effectIds":["11"]}}', 'trip/paused', '2026-12-29 03:54:57.608956+00', '2026-12-29 03:54:57.737076+00', NULL, DEFAULT, NULL),
	('booking', 'trip/lost/book/1', 'travel', 2, 4, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"hold":"before"},"compensated":["hold"],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4},"parent":{"machineId":"trip","subject":"lost","ref":"book","effectIds":["14"]}}', 'trip/lost', '2026-12-29 03:54:57.608996+00', '2026-12-29 03:54:58.061341+00', '2026-12-29 03:54:58.061342+00', DEFAULT, NULL),
	('booking', 'trip/stuck-inside/book/1', 'travel', 2, 4, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"hold":"before"},"compensated":["hold"],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4},"parent":{"machineId":"trip","subject":"stuck-inside","ref":"book","effectIds":["13"]}}', 'trip/stuck-inside', '2026-12-29 03:54:57.608977+00', '2026-12-29 03:54:58.07605+00', '2026-12-29 03:54:58.07605+00', DEFAULT, NULL),
	('payroll', 'tolerated', 'travel', 5, 2, 'done', 'completed', '{completed}', '{"status":"done","value":"completed","context":{"results":{"pay":[{"status":"succeeded","result":"before"},{"status":"failed","error":{"name":"NonRetryableError","message":"declined"}},{"status":"succeeded","result":"before"},{"status":"succeeded","result":"before"}]},"compensated":[],"error":null,"input":{}},"children":{},"historyValue":{},"stepCalls":{"pay":{"revision":1}},"run":{"number":1,"revision":2}}', 'payroll/tolerated', '2026-12-29 03:54:57.50757+00', '2026-12-29 03:54:57.984522+00', '2026-12-29 03:54:57.984522+00', DEFAULT, NULL),
	('booking', 'trip/skipped/book/1', 'travel', 2, 8, 'cancelled', 'cancelled', '{failed}', '{"status":"done","value":"failed","context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":["pay","hold"],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''trip''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"children":{},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-decd-7d35-87e0-ea4ec8231240","number":6,"revision":8},"parent":{"machineId":"trip","subject":"skipped","ref":"book","effectIds":["15","63"]}}', 'trip/skipped', '2026-12-29 03:54:57.609012+00', '2026-12-29 03:55:09.231572+00', '2026-12-29 03:55:09.231572+00', DEFAULT, '2026-12-29 03:55:09.178551+00'),
	('payment', 'booking/trip/running/book/1/pay/1', 'travel', 3, 1, 'active', 'running', '{steps.charge}', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"booking","subject":"trip/running/book/1","ref":"pay","effectIds":["33"]}}', 'trip/running', '2026-12-29 03:54:57.795023+00', '2026-12-29 03:54:57.795023+00', NULL, DEFAULT, NULL),
	('payment', 'booking/trip/paused/book/1/pay/1', 'travel', 3, 1, 'active', 'running', '{steps.charge}', '{"status":"active","value":{"steps":"charge"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":1},"parent":{"machineId":"booking","subject":"trip/paused/book/1","ref":"pay","effectIds":["41"]}}', 'trip/paused', '2026-12-29 03:54:57.832191+00', '2026-12-29 03:54:57.832191+00', NULL, DEFAULT, NULL),
	('booking', 'trip/limited-child/book/1', 'travel', 2, 4, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"hold":"before"},"compensated":["hold"],"error":{"step":"pay","reason":"error","type":"ChildSagaError","message":"child saga ''payment'' failed at step ''charge'': failed","code":"CHILD_SAGA_FAILED"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4},"parent":{"machineId":"trip","subject":"limited-child","ref":"book","effectIds":["20"]}}', 'trip/limited-child', '2026-12-29 03:54:57.735968+00', '2026-12-29 03:54:58.104754+00', '2026-12-29 03:54:58.104755+00', DEFAULT, NULL),
	('payment', 'booking/trip/stuck-inside/book/1/pay/1', 'travel', 3, 4, 'done', 'failed', '{compensationFailed}', '{"status":"done","value":"compensationFailed","context":{"results":{"charge":"before"},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"number":1,"revision":4},"parent":{"machineId":"booking","subject":"trip/stuck-inside/book/1","ref":"pay","effectIds":["42"]}}', 'trip/stuck-inside', '2026-12-29 03:54:57.832332+00', '2026-12-29 03:54:57.953208+00', '2026-12-29 03:54:57.953208+00', DEFAULT, NULL),
	('payment', 'booking/trip/limited-child/book/1/pay/1', 'travel', 3, 2, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2},"parent":{"machineId":"booking","subject":"trip/limited-child/book/1","ref":"pay","effectIds":["47"]}}', 'trip/limited-child', '2026-12-29 03:54:57.938264+00', '2026-12-29 03:54:57.98428+00', '2026-12-29 03:54:57.98428+00', DEFAULT, NULL),
	('payment', 'booking/trip/lost/book/1/pay/1', 'travel', 3, 2, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1}},"run":{"number":1,"revision":2},"parent":{"machineId":"booking","subject":"trip/lost/book/1","ref":"pay","effectIds":["43"]}}', 'trip/lost', '2026-12-29 03:54:57.832356+00', '2026-12-29 03:54:57.884245+00', '2026-12-29 03:54:57.884245+00', DEFAULT, NULL),
	('payment', 'booking/trip/skipped/book/1/pay/1', 'travel', 3, 7, 'cancelled', 'cancelled', '{failed}', '{"status":"done","value":"failed","context":{"results":{"charge":"before","receipt":"before"},"compensated":["receipt","charge"],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''booking''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-df25-7fd7-ad5e-a4b876571eb4","number":1,"revision":7},"parent":{"machineId":"booking","subject":"trip/skipped/book/1","ref":"pay","effectIds":["44","68"]}}', 'trip/skipped', '2026-12-29 03:54:57.832284+00', '2026-12-29 03:55:06.406254+00', '2026-12-29 03:55:06.406254+00', DEFAULT, NULL),
	('payment', 'booking/trip/stuck/book/1/pay/1', 'travel', 3, 6, 'done', 'failed', '{compensationFailed}', '{"status":"done","value":"compensationFailed","context":{"results":{"charge":"before","receipt":"before"},"compensated":["receipt"],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}},"children":{},"historyValue":{},"stepCalls":{"charge":{"revision":1},"receipt":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-df4c-79e0-ba16-7346d26a9fb5","number":1,"revision":6},"parent":{"machineId":"booking","subject":"trip/stuck/book/1","ref":"pay","effectIds":["40","69"]}}', 'trip/stuck', '2026-12-29 03:54:57.83231+00', '2026-12-29 03:54:58.35281+00', '2026-12-29 03:54:58.35281+00', DEFAULT, NULL),
	('booking', 'trip/stuck/book/1', 'travel', 2, 5, 'done', 'failed', '{compensationFailed}', '{"status":"done","value":"compensationFailed","context":{"results":{"hold":"before","pay":{"charge":"before","receipt":"before"}},"compensated":[],"error":{"step":"pay","reason":"compensation","type":"ChildSagaError","message":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","code":"CHILD_SAGA_FAILED"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''trip''"}},"children":{},"historyValue":{},"stepCalls":{"hold":{"revision":1},"pay":{"revision":1,"firstRevision":2}},"run":{"cancellationId":"01a2bfef-ded6-798b-9b5a-a9c389280cdd","number":1,"revision":5},"parent":{"machineId":"trip","subject":"stuck","ref":"book","effectIds":["12","64"]}}', 'trip/stuck', '2026-12-29 03:54:57.608853+00', '2026-12-29 03:54:58.434032+00', '2026-12-29 03:54:58.434032+00', DEFAULT, NULL);
INSERT INTO sagascope.lane_shard VALUES
	('travel', 0, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.43538+00'),
	('travel', 1, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.43539+00'),
	('travel', 2, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435393+00'),
	('travel', 3, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435395+00'),
	('travel', 4, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435396+00'),
	('travel', 5, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435398+00'),
	('travel', 6, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435399+00'),
	('travel', 7, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435401+00'),
	('travel', 8, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435402+00'),
	('travel', 9, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435404+00'),
	('travel', 10, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435405+00'),
	('travel', 11, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435407+00'),
	('travel', 12, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435409+00'),
	('travel', 13, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.43541+00'),
	('travel', 14, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435411+00'),
	('travel', 15, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435413+00'),
	('travel', 16, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435414+00'),
	('travel', 17, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435416+00'),
	('travel', 18, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435417+00'),
	('travel', 19, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435419+00'),
	('travel', 20, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.43542+00'),
	('travel', 21, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435422+00'),
	('travel', 22, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435423+00'),
	('travel', 23, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435424+00'),
	('travel', 24, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435426+00'),
	('travel', 25, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435427+00'),
	('travel', 26, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435429+00'),
	('travel', 27, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.43543+00'),
	('travel', 28, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435432+00'),
	('travel', 29, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435433+00'),
	('travel', 30, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435434+00'),
	('travel', 31, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435436+00'),
	('travel', 32, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435437+00'),
	('travel', 33, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435439+00'),
	('travel', 34, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.43544+00'),
	('travel', 35, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435442+00'),
	('travel', 36, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435443+00'),
	('travel', 37, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435445+00'),
	('travel', 38, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435446+00'),
	('travel', 39, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435447+00'),
	('travel', 40, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435449+00'),
	('travel', 63, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435455+00'),
	('travel', 41, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435457+00'),
	('travel', 42, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435458+00'),
	('travel', 43, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.43546+00'),
	('travel', 44, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435461+00'),
	('travel', 45, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435463+00'),
	('travel', 46, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435464+00'),
	('travel', 47, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435466+00'),
	('travel', 48, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435467+00'),
	('travel', 49, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435469+00'),
	('travel', 50, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.43547+00'),
	('travel', 51, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435472+00'),
	('travel', 52, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435473+00'),
	('travel', 53, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435475+00'),
	('travel', 54, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435476+00'),
	('travel', 55, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435477+00'),
	('travel', 56, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435479+00'),
	('travel', 57, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.43548+00'),
	('travel', 58, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435482+00'),
	('travel', 59, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435483+00'),
	('travel', 60, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435484+00'),
	('travel', 61, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435486+00'),
	('travel', 62, 'vm:23850:6b062efc', 1, '2026-12-29 03:55:25.435487+00');
INSERT INTO sagascope.letter_tally VALUES
	('travel', 'b08b2c579e23c1f2a42596e81e794e40.9d299bd7', 'order', 'unknown_outcome', 'invoke.charge', 'effect', 'open', '2026-12-29 03:00:00+00', 1, 0, ''),
	('travel', '46a93cdd49a26cbb560ad81420fb6768.761f0dd6', 'trip', 'unknown_outcome', 'invoke.book', 'effect', 'open', '2026-12-29 03:00:00+00', 1, 0, ''),
	('travel', '4e9999216be28e5868a5abd1aa2b54e0.e2ce37b0', 'booking', 'unknown_outcome', 'invoke.pay', 'effect', 'open', '2026-12-29 03:00:00+00', 1, 0, ''),
	('travel', '1eff16a0b112976273ca9713fe078158.cf8f791d', 'booking', 'dead_letter_state', 'error.platform.compensate_pay', 'state', 'open', '2026-12-29 03:00:00+00', 1, 0, ''),
	('travel', 'dc74f32bb74b758d0e03d1b8e96a8efa.403c64c6', 'payment', 'dead_letter_state', 'error.platform.compensate_charge', 'state', 'open', '2026-12-29 03:00:00+00', 2, 0, ''),
	('travel', 'b2525f3e9b9ad79f7d9f5a153393bf17.21ca1d1e', 'order', 'paused', 'invoke.ship', 'effect', 'open', '2026-12-29 03:00:00+00', 1, 0, ''),
	('travel', 'c16b9731431f0c680e04ae267cd94521.761f0dd6', 'trip', 'unknown_outcome', 'invoke.book', 'effect', 'open', '2026-12-29 03:00:00+00', 1, 0, ''),
	('travel', '7e0ed6c5ce2f7a175a3e08db7fee4741.9d299bd7', 'payment', 'paused', 'invoke.charge', 'effect', 'open', '2026-12-29 03:00:00+00', 1, 0, ''),
	('travel', '1eff16a0b112976273ca9713fe078158.cf8f791d', 'booking', 'dead_letter_state', 'error.platform.compensate_pay', 'state', 'resolved', '2026-12-29 03:00:00+00', 1, 0, ''),
	('travel', 'bee8951230c407f8a1e4df6b68a32859.403c64c6', 'order', 'dead_letter_state', 'error.platform.compensate_charge', 'state', 'open', '2026-12-29 03:00:00+00', 1, 0, ''),
	('travel', 'f07d7c4808aef25c9643036c855b48ef.bb08a01b', 'trip', 'dead_letter_state', 'error.platform.compensate_book', 'state', 'open', '2026-12-29 03:00:00+00', 2, 0, ''),
	('travel', 'dc74f32bb74b758d0e03d1b8e96a8efa.403c64c6', 'payment', 'dead_letter_state', 'error.platform.compensate_charge', 'state', 'resolved', '2026-12-29 03:00:00+00', 1, 0, ''),
	('travel', '31607b37f1b26539ff23a6cefe17e89c.9d299bd7', 'payment', 'unknown_outcome', 'invoke.charge', 'effect', 'open', '2026-12-29 03:00:00+00', 1, 0, ''),
	('travel', '3803cdf57ce6d08f2d9b7927e63e2ad8.e2ce37b0', 'booking', 'unknown_outcome', 'invoke.pay', 'effect', 'open', '2026-12-29 03:00:00+00', 1, 0, '');
INSERT INTO sagascope.letter_tally_change OVERRIDING SYSTEM VALUE VALUES
	(21, 'travel', 'f07d7c4808aef25c9643036c855b48ef.bb08a01b', 'trip', 'dead_letter_state', 'error.platform.compensate_book', 'state', 'open', '2026-12-29 03:00:00+00', -1, 0, ''),
	(22, 'travel', 'f07d7c4808aef25c9643036c855b48ef.bb08a01b', 'trip', 'dead_letter_state', 'error.platform.compensate_book', 'state', 'resolved', '2026-12-29 03:00:00+00', 1, 0, ''),
	(23, 'travel', 'bee8951230c407f8a1e4df6b68a32859.403c64c6', 'order', 'dead_letter_state', 'error.platform.compensate_charge', 'state', 'resolved', '2026-12-29 03:00:00+00', 1, 0, ''),
	(24, 'travel', 'bee8951230c407f8a1e4df6b68a32859.403c64c6', 'order', 'dead_letter_state', 'error.platform.compensate_charge', 'state', 'open', '2026-12-29 03:00:00+00', -1, 0, ''),
	(25, 'travel', 'b08b2c579e23c1f2a42596e81e794e40.9d299bd7', 'order', 'unknown_outcome', 'invoke.charge', 'effect', 'resolved', '2026-12-29 03:00:00+00', 1, 0, ''),
	(26, 'travel', 'b08b2c579e23c1f2a42596e81e794e40.9d299bd7', 'order', 'unknown_outcome', 'invoke.charge', 'effect', 'open', '2026-12-29 03:00:00+00', -1, 0, '');
INSERT INTO sagascope.machine VALUES
	('trip', 'travel', 1, '2026-12-29 03:54:54.985348+00', 'events', '[{"takes":"input","route":{"topic":"travel.commands","type":"xsm.trip.sagascope.start"}}]'),
	('booking', 'travel', 2, '2026-12-29 03:54:54.99173+00', 'events', '[{"takes":"input","route":{"topic":"travel.commands","type":"xsm.booking.sagascope.start"}}]'),
	('payment', 'travel', 3, '2026-12-29 03:54:55.001795+00', 'events', '[{"takes":"input","route":{"topic":"travel.commands","type":"xsm.payment.sagascope.start"}}]'),
	('order', 'travel', 4, '2026-12-29 03:54:55.007939+00', 'events', '[{"takes":"input","route":{"topic":"travel.commands","type":"xsm.order.sagascope.start"}}]'),
	('payroll', 'travel', 5, '2026-12-29 03:54:55.021107+00', 'events', '[{"takes":"input","route":{"topic":"travel.commands","type":"xsm.payroll.sagascope.start"}}]');
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES
	(1, 'travel', 'trip', '0.0.0', 'sha256:9706596c7548089e610c1a5f0da032f2a88b82a0a5f5a54b71a74669e52027f3', 'eec669bc731cc8d63218993c140f109d4d9238f25f8f732a85d06b032b1a3c62', '{"id":"trip","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"open","states":{"open":{"invoke":[{"id":"open","src":"open","onDone":[{"target":["#trip.steps.book"],"actions":[{"type":"sagaRecord","params":{"step":"open"}}],"meta":{"publish":{"type":"trip.open.completed"}}}],"onError":[{"target":["#trip.failed"],"actions":[{"type":"sagaFail","params":{"step":"open","reason":"error"}}],"meta":{"publish":{"type":"trip.open.failed"}}}]}]},"book":{"invoke":[{"id":"book","src":"book","onDone":[{"target":["#trip.steps.confirm"],"actions":[{"type":"sagaRecord","params":{"step":"book"}}],"meta":{"publish":{"type":"trip.book.completed"}}}],"onError":[{"target":["#trip.compensating.open"],"actions":[{"type":"sagaFail","params":{"step":"book","reason":"error"}}],"meta":{"publish":{"type":"trip.book.failed"}}}]}],"meta":{"sagaStep":{"child":"booking"}}},"confirm":{"invoke":[{"id":"confirm","src":"confirm","onDone":[{"target":["#trip.completed"],"actions":[{"type":"sagaRecord","params":{"step":"confirm"}}],"meta":{"publish":{"type":"trip.confirm.completed"}}}],"onError":[{"target":["#trip.compensating.book"],"actions":[{"type":"sagaFail","params":{"step":"confirm","reason":"error"}}],"meta":{"publish":{"type":"trip.confirm.failed"}}}]}]}}},"compensating":{"initial":"book","states":{"book":{"invoke":[{"id":"compensate_book","src":"compensate_book","onDone":[{"target":["#trip.compensating.open"],"actions":[{"type":"sagaCompensated","params":{"step":"book"}}],"meta":{"publish":{"type":"trip.book.compensated"}}}],"onError":[{"target":["#trip.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"book","reason":"compensation"}}]}]}]},"open":{"invoke":[{"id":"compensate_open","src":"compensate_open","onDone":[{"target":["#trip.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"open"}}],"meta":{"publish":{"type":"trip.open.compensated"}}}],"onError":[{"target":["#trip.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"open","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-29 03:54:54.977992+00', NULL, NULL, NULL),
	(2, 'travel', 'booking', '0.0.0', 'sha256:e79cf0203aac2f2bfb86c65a08af8a23ef74c323d9db0942d4825165d8ae844a', 'c16df039f4dd2a942ddbd80d4f8538a7b3b224445d532a023122e4387c57ba64', '{"id":"booking","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"hold","states":{"hold":{"invoke":[{"id":"hold","src":"hold","onDone":[{"target":["#booking.steps.pay"],"actions":[{"type":"sagaRecord","params":{"step":"hold"}}],"meta":{"publish":{"type":"booking.hold.completed"}}}],"onError":[{"target":["#booking.failed"],"actions":[{"type":"sagaFail","params":{"step":"hold","reason":"error"}}],"meta":{"publish":{"type":"booking.hold.failed"}}}]}]},"pay":{"invoke":[{"id":"pay","src":"pay","onDone":[{"target":["#booking.completed"],"actions":[{"type":"sagaRecord","params":{"step":"pay"}}],"meta":{"publish":{"type":"booking.pay.completed"}}}],"onError":[{"target":["#booking.compensating.hold"],"actions":[{"type":"sagaFail","params":{"step":"pay","reason":"error"}}],"meta":{"publish":{"type":"booking.pay.failed"}}}]}],"meta":{"sagaStep":{"child":"payment"}}}}},"compensating":{"initial":"pay","states":{"pay":{"invoke":[{"id":"compensate_pay","src":"compensate_pay","onDone":[{"target":["#booking.compensating.hold"],"actions":[{"type":"sagaCompensated","params":{"step":"pay"}}],"meta":{"publish":{"type":"booking.pay.compensated"}}}],"onError":[{"target":["#booking.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"pay","reason":"compensation"}}]}]}]},"hold":{"invoke":[{"id":"compensate_hold","src":"compensate_hold","onDone":[{"target":["#booking.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"hold"}}],"meta":{"publish":{"type":"booking.hold.compensated"}}}],"onError":[{"target":["#booking.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"hold","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-29 03:54:54.990092+00', NULL, NULL, NULL),
	(3, 'travel', 'payment', '0.0.0', 'sha256:142fbb6e57d75a5f8cc5a41948d5d3b2a084633d726888979883e18201ac783f', '9f2928245a654a1ba84766be08dccfe002d4b8d6328f22d5f600fd1c87298c35', '{"id":"payment","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"charge","states":{"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#payment.steps.receipt"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}}],"meta":{"publish":{"type":"payment.charge.completed"}}}],"onError":[{"target":["#payment.failed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"payment.charge.failed"}}}]}]},"receipt":{"invoke":[{"id":"receipt","src":"receipt","onDone":[{"target":["#payment.completed"],"actions":[{"type":"sagaRecord","params":{"step":"receipt"}}],"meta":{"publish":{"type":"payment.receipt.completed"}}}],"onError":[{"target":["#payment.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"receipt","reason":"error"}}],"meta":{"publish":{"type":"payment.receipt.failed"}}}]}]}}},"compensating":{"initial":"receipt","states":{"receipt":{"invoke":[{"id":"compensate_receipt","src":"compensate_receipt","onDone":[{"target":["#payment.compensating.charge"],"actions":[{"type":"sagaCompensated","params":{"step":"receipt"}}],"meta":{"publish":{"type":"payment.receipt.compensated"}}}],"onError":[{"target":["#payment.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"receipt","reason":"compensation"}}]}]}]},"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#payment.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}}],"meta":{"publish":{"type":"payment.charge.compensated"}}}],"onError":[{"target":["#payment.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-29 03:54:55.000157+00', 60000, NULL, NULL),
	(4, 'travel', 'order', '0.0.0', 'sha256:94c39d7ba241dadb1d35a5c180acf211c9fb66289643e258d53a3edd3849a098', '8b1c54c23bbbf8524c3b4c5d9f5eae3f759b023b7798ab22311c7a74008d6419', '{"id":"order","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"charge","states":{"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#order.steps.ship"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}}],"meta":{"publish":{"type":"order.charge.completed"}}}],"onError":[{"target":["#order.failed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"order.charge.failed"}}}]}]},"ship":{"invoke":[{"id":"ship","src":"ship","onDone":[{"target":["#order.steps.notify"],"actions":[{"type":"sagaRecord","params":{"step":"ship"}}],"meta":{"publish":{"type":"order.ship.completed"}}}],"onError":[{"target":["#order.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"ship","reason":"error"}}],"meta":{"publish":{"type":"order.ship.failed"}}}]}],"meta":{"sagaStep":{"isPivot":true,"canPause":true}}},"notify":{"invoke":[{"id":"notify","src":"notify","onDone":[{"target":["#order.completed"],"actions":[{"type":"sagaRecord","params":{"step":"notify"}}],"meta":{"publish":{"type":"order.notify.completed"}}}]}],"meta":{"sagaStep":{"canPause":true}}}}},"compensating":{"initial":"charge","states":{"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#order.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}}],"meta":{"publish":{"type":"order.charge.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-29 03:54:55.005139+00', 217500, NULL, NULL),
	(5, 'travel', 'payroll', '0.0.0', 'sha256:536d61d80bd160d691fd2bb1f9b674628a13946c311b585e79d8efcf82d5547c', 'b9b0452f9ba9cd50397569969cd374680d03335b42a0c2cba2b075c2376ac598', '{"id":"payroll","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"pay","states":{"pay":{"invoke":[{"id":"pay","src":"forEach_pay","onDone":[{"target":["#payroll.completed"],"actions":[{"type":"sagaRecord","params":{"step":"pay"}}],"meta":{"publish":{"type":"payroll.pay.completed"}}}],"onError":[{"target":["#payroll.compensating.pay"],"actions":[{"type":"sagaFail","params":{"step":"pay","reason":"error"}}],"meta":{"publish":{"type":"payroll.pay.failed"}}}]}],"meta":{"sagaStep":{"tolerate":{"share":0.25}}}}}},"compensating":{"initial":"pay","states":{"pay":{"invoke":[{"id":"compensate_pay","src":"forEach_compensate_pay","onDone":[{"target":["#payroll.failed"],"guard":{"type":"sagaHasUnconfirmedItems"}},{"target":["#payroll.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"pay"}}],"meta":{"publish":{"type":"payroll.pay.compensated"}}}],"onError":[{"target":["#payroll.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"pay","reason":"compensation"}}]}]}],"meta":{"compensateOnFailure":true}}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-29 03:54:55.019494+00', NULL, NULL, NULL);
INSERT INTO sagascope.operator_command VALUES
	('01a2bfef-fed1-79f7-821e-2ee3a1243195', 'travel', 'skip', '{"machineId":"payment","subject":"booking/trip/skipped/book/1/pay/1"}', false, false, 'before the upgrade', 'cli:root', 'done', '2026-12-29 03:55:06.336946+00', 'vm:23850:6b062efc', NULL, '2026-12-29 03:55:06.404379+00', '{"kind":"skip","machineId":"payment","subject":"booking/trip/skipped/book/1/pay/1","dryRun":false,"at":"2026-12-29T03:55:06.392Z","outcome":"processed","refusals":[],"warnings":["whatever ''compensate_charge'' has failed to undo stays in effect"],"checks":[{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"},{"code":"service_call","name":"Service call","ok":false,"detail":"whatever ''compensate_charge'' has failed to undo stays in effect"}],"transitions":[{"id":"compensating.charge|done.invoke.compensate_charge|0","event":"done.invoke.compensate_charge","from":"compensating.charge","to":["failed"],"actions":["sagaCompensated"]}],"effects":[],"publications":[{"type":"xsm.payment.transition.failed","data":{"results":{"charge":"before","receipt":"before"},"compensated":["receipt","charge"],"error":{"step":"completed","reason":"cancelled","type":"Cancelled","message":"the saga was cancelled: requested by its parent ''booking''"},"input":{},"cancellation":{"step":"completed","reason":"requested by its parent ''booking''"}}}],"timers":[],"contextChanges":[{"path":"compensated[1]","kind":"added","after":"charge"},{"path":"error.step","kind":"changed","before":"charge","after":"completed"},{"path":"error.reason","kind":"changed","before":"compensation","after":"cancelled"},{"path":"error.type","kind":"changed","before":"NonRetryableError","after":"Cancelled"},{"path":"error.message","kind":"changed","before":"declined","after":"the saga was cancelled: requested by its parent ''booking''"}],"branches":[],"moved":[],"ended":{"calls":[{"src":"compensate_charge","ref":"compensate_charge"}],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":["01a2bfef-dfa4-7a1c-af3e-152456ecb259"],"machineVersion":"0.0.0","before":{"revision":6,"states":["compensationFailed"]},"after":{"states":["failed"],"status":"cancelled"}}', '{}', 11, NULL),
	('01a2bff0-098e-7dcc-a9eb-4ba7c7f592ba', 'travel', 'resume', '{"machineId":"booking","subject":"trip/skipped/book/1"}', false, false, 'before the upgrade', 'cli:root', 'done', '2026-12-29 03:55:09.097295+00', 'vm:23850:6b062efc', NULL, '2026-12-29 03:55:09.172183+00', '{"kind":"resume","machineId":"booking","subject":"trip/skipped/book/1","dryRun":false,"at":"2026-12-29T03:55:09.148Z","outcome":"processed","refusals":[],"warnings":[],"checks":[{"code":"step","name":"Step","ok":true,"detail":"back to revision 4, in ''compensating.pay''"},{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"}],"transitions":[],"effects":[{"kind":"invoke","src":"compensate_pay","ref":"compensate_pay","idempotencyKey":"booking/trip/skipped/book/1/compensate_pay/1"}],"publications":[],"timers":[],"contextChanges":[{"path":"error.step","kind":"changed","before":"pay","after":"completed"},{"path":"error.reason","kind":"changed","before":"compensation","after":"cancelled"},{"path":"error.type","kind":"changed","before":"ChildSagaError","after":"Cancelled"},{"path":"error.message","kind":"changed","before":"child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect","after":"the saga was cancelled: requested by its parent ''trip''"},{"path":"error.code","kind":"removed","before":"CHILD_SAGA_FAILED"}],"branches":[{"when":"answers","states":["compensating.hold"],"status":"active","transitions":[{"id":"compensating.pay|done.invoke.compensate_pay|0","event":"done.invoke.compensate_pay","from":"compensating.pay","to":["compensating.hold"],"actions":["sagaCompensated"]}],"publications":[{"type":"booking.pay.compensated"}],"effects":[{"kind":"invoke","src":"compensate_hold","ref":"compensate_hold"}]},{"when":"fails","states":["compensationFailed"],"status":"done","transitions":[{"id":"compensating.pay|error.platform.compensate_pay|0","event":"error.platform.compensate_pay","from":"compensating.pay","to":["compensationFailed"],"actions":["sagaFail"]}],"publications":[],"effects":[]}],"moved":[],"ended":{"calls":[],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":["01a2bfef-dffc-7110-8906-c160923adbb7"],"machineVersion":"0.0.0","before":{"revision":5,"states":["compensationFailed"]},"fromRevision":4,"after":{"states":["compensating.pay"],"status":"active"}}', '{}', 14, NULL),
	('01a2bff0-1251-74b1-b5ff-acf11bccb789', 'travel', 'resume', '{"machineId":"trip","subject":"skipped"}', false, false, 'before the upgrade', 'cli:root', 'done', '2026-12-29 03:55:11.324893+00', 'vm:23850:6b062efc', NULL, '2026-12-29 03:55:11.363996+00', '{"kind":"resume","machineId":"trip","subject":"skipped","dryRun":false,"at":"2026-12-29T03:55:11.358Z","outcome":"processed","refusals":[],"warnings":[],"checks":[{"code":"step","name":"Step","ok":true,"detail":"back to revision 4, in ''compensating.book''"},{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"}],"transitions":[],"effects":[{"kind":"invoke","src":"compensate_book","ref":"compensate_book","idempotencyKey":"trip/skipped/compensate_book/1"}],"publications":[],"timers":[],"contextChanges":[{"path":"error.step","kind":"changed","before":"book","after":"confirm"},{"path":"error.reason","kind":"changed","before":"compensation","after":"error"},{"path":"error.type","kind":"changed","before":"ChildSagaError","after":"NonRetryableError"},{"path":"error.message","kind":"changed","before":"child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''hold'', ''pay'' may still be in effect","after":"declined"},{"path":"error.code","kind":"removed","before":"CHILD_SAGA_FAILED"}],"branches":[{"when":"answers","states":["compensating.open"],"status":"active","transitions":[{"id":"compensating.book|done.invoke.compensate_book|0","event":"done.invoke.compensate_book","from":"compensating.book","to":["compensating.open"],"actions":["sagaCompensated"]}],"publications":[{"type":"trip.book.compensated"}],"effects":[{"kind":"invoke","src":"compensate_open","ref":"compensate_open"}]},{"when":"fails","states":["compensationFailed"],"status":"done","transitions":[{"id":"compensating.book|error.platform.compensate_book|0","event":"error.platform.compensate_book","from":"compensating.book","to":["compensationFailed"],"actions":["sagaFail"]}],"publications":[],"effects":[]}],"moved":[],"ended":{"calls":[],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":["01a2bfef-e02b-70cf-bfb9-300378bf7a7b"],"machineVersion":"0.0.0","before":{"revision":5,"states":["compensationFailed"]},"fromRevision":4,"after":{"states":["compensating.book"],"status":"active"}}', '{}', 46, NULL),
	('01a2bff0-1ac3-723e-b3ce-9d7196eba285', 'travel', 'skip', '{"machineId":"order","subject":"flat-skipped"}', false, false, 'before the upgrade', 'cli:root', 'done', '2026-12-29 03:55:13.481791+00', 'vm:23850:6b062efc', NULL, '2026-12-29 03:55:13.512275+00', '{"kind":"skip","machineId":"order","subject":"flat-skipped","dryRun":false,"at":"2026-12-29T03:55:13.505Z","outcome":"processed","refusals":[],"warnings":["whatever ''compensate_charge'' has failed to undo stays in effect"],"checks":[{"code":"version","name":"Version","ok":true,"detail":"on version 0.0.0"},{"code":"service_call","name":"Service call","ok":false,"detail":"whatever ''compensate_charge'' has failed to undo stays in effect"}],"transitions":[{"id":"compensating.charge|done.invoke.compensate_charge|0","event":"done.invoke.compensate_charge","from":"compensating.charge","to":["failed"],"actions":["sagaCompensated"]}],"effects":[],"publications":[{"type":"xsm.order.transition.failed","data":{"results":{"charge":"before"},"compensated":["charge"],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{}}}],"timers":[],"contextChanges":[{"path":"compensated[0]","kind":"added","after":"charge"},{"path":"error.step","kind":"changed","before":"charge","after":"ship"},{"path":"error.reason","kind":"changed","before":"compensation","after":"error"}],"branches":[],"moved":[],"ended":{"calls":[{"src":"compensate_charge","ref":"compensate_charge"}],"timers":[]},"kept":{"calls":[],"timers":[]},"resolves":["01a2bfef-dd7a-7199-81ca-48d508eb99e0"],"machineVersion":"0.0.0","before":{"revision":4,"states":["compensationFailed"]},"after":{"states":["failed"],"status":"done"}}', '{}', 7, NULL),
	('01a2bff0-2411-7989-a582-cfef79647814', 'travel', 'resolve', '{"letterId":"01a2bfef-dca9-7b98-893a-800f5c73e0f2"}', false, false, 'before the upgrade', 'cli:root', 'done', '2026-12-29 03:55:15.876118+00', 'vm:23850:6b062efc', NULL, '2026-12-29 03:55:15.920993+00', '{"letterId":"01a2bfef-dca9-7b98-893a-800f5c73e0f2","dryRun":false,"at":"2026-12-29T03:55:15.918Z","outcome":"processed","refusals":[],"warnings":["this does not run the step''s compensation, if it has one, but the saga stops showing an unknown outcome: resolve only if the call had no effect, or you have dealt with its effect"],"checks":[],"subject":"resolved","transitions":[],"effects":[],"publications":[],"timers":[],"contextChanges":[],"branches":[]}', '{}', 62, NULL);
INSERT INTO sagascope.pipe_sample VALUES
	('2026-12-29 03:00:00+00', 'all', '', '', 0, 0, 'hour'),
	('2026-12-29 03:55:00+00', 'all', '', '', 0, 0, 'minute');
INSERT INTO sagascope.project_revision VALUES
	('travel', '4e72ef5a2008aadf4f17618d4a150fbfdda2071fa039169423a33d5f61d704f9', 1, true);
INSERT INTO sagascope.redaction_rule VALUES
	('travel', '', '{}', '2026-12-29 03:54:55.028255+00'),
	('travel', 'trip', '{}', '2026-12-29 03:54:55.028381+00'),
	('travel', 'booking', '{}', '2026-12-29 03:54:55.028388+00'),
	('travel', 'payment', '{}', '2026-12-29 03:54:55.028393+00'),
	('travel', 'order', '{}', '2026-12-29 03:54:55.028397+00'),
	('travel', 'payroll', '{}', '2026-12-29 03:54:55.028401+00');
INSERT INTO sagascope.revision_lease VALUES
	('01a2bfef-d24b-7a47-9541-f69d4da00875', 'travel', 1, '2026-12-29 03:55:15.205035+00');
INSERT INTO sagascope.saga_failure VALUES
	('trip', 'stuck', 5, '2026-12-29 03:54:58.491399+00', '17d20de9a9280374ccd4667424a9b804.948215e2', 'book', 'compensation', 'child saga ''booking'' failed at the compensation of step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''hold'', ''pay'' may still be in effect'),
	('booking', 'trip/stuck/book/1', 5, '2026-12-29 03:54:58.434032+00', '94f6f8fb6bd00d16ce14971589bafb7e.b6a1291f', 'pay', 'compensation', 'child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect'),
	('payment', 'booking/trip/stuck/book/1/pay/1', 6, '2026-12-29 03:54:58.35281+00', '921c677e5d36135e76e89dc52a8188ae.2045a30e', 'charge', 'compensation', 'declined'),
	('trip', 'limited-child', 4, '2026-12-29 03:54:58.239606+00', '839b1833750a2ca7e3c3c3baba4bdf73.948215e2', 'book', 'error', 'child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed'),
	('trip', 'stuck-inside', 4, '2026-12-29 03:54:58.184188+00', 'ba8fc8100f6e711a14d86c68f6f4c091.948215e2', 'book', 'error', 'child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect; ''pay'' may still be in effect'),
	('trip', 'lost', 4, '2026-12-29 03:54:58.143882+00', 'd1e3e7d0fe0cd2f424d24e5c5d820999.948215e2', 'book', 'error', 'child saga ''booking'' failed at step ''pay'': child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect; ''pay'' may still be in effect'),
	('booking', 'trip/limited-child/book/1', 4, '2026-12-29 03:54:58.104755+00', 'c19a3237521e156b829dd08733aafd8a.b6a1291f', 'pay', 'error', 'child saga ''payment'' failed at step ''charge'': failed'),
	('booking', 'trip/stuck-inside/book/1', 4, '2026-12-29 03:54:58.07605+00', '8eaee467448f00a9b038ad426b26ae4a.b6a1291f', 'pay', 'error', 'child saga ''payment'' failed at the compensation of step ''charge'': declined; ''charge'' may still be in effect'),
	('booking', 'trip/lost/book/1', 4, '2026-12-29 03:54:58.061342+00', '2fd2829fb1fec07f022c414f5a563981.b6a1291f', 'pay', 'error', 'child saga ''payment'' failed at step ''charge'': failed; ''charge'' may still be in effect'),
	('payment', 'booking/trip/limited-child/book/1/pay/1', 2, '2026-12-29 03:54:57.98428+00', '288b452eeeb9ed4b4de21fb255ca5184.2045a30e', 'charge', 'error', 'failed'),
	('payment', 'booking/trip/stuck-inside/book/1/pay/1', 4, '2026-12-29 03:54:57.953208+00', '921c677e5d36135e76e89dc52a8188ae.2045a30e', 'charge', 'compensation', 'declined'),
	('payment', 'booking/trip/lost/book/1/pay/1', 2, '2026-12-29 03:54:57.884245+00', '288b452eeeb9ed4b4de21fb255ca5184.2045a30e', 'charge', 'error', 'failed'),
	('order', 'declined', 2, '2026-12-29 03:54:57.610158+00', 'e17e2f25cb610877d7bf06c2a5f85671.2045a30e', 'charge', 'error', 'declined'),
	('order', 'limited', 2, '2026-12-29 03:54:57.610129+00', '81a339755627ea74c0ccaa91075b6b8f.2045a30e', 'charge', 'error', 'failed'),
	('order', 'resolved', 2, '2026-12-29 03:54:57.609978+00', '81a339755627ea74c0ccaa91075b6b8f.2045a30e', 'charge', 'error', 'failed'),
	('trip', 'skipped', 8, '2026-12-29 03:55:11.389938+00', '2912e45c21cc7f5bd5dc262029cdd41e.e8090f30', 'confirm', 'error', 'declined'),
	('order', 'flat-skipped', 5, '2026-12-29 03:55:13.514217+00', 'e17e2f25cb610877d7bf06c2a5f85671.8be4a7e4', 'ship', 'error', 'declined');
INSERT INTO sagascope.setting VALUES
	('retention.travel', '{"policy":{},"letters":{}}', '2026-12-29 03:54:55.137374+00');
INSERT INTO sagascope.subscription VALUES
	('travel.commands', 'xsm.trip.sagascope.start', 'trip', 'queue', 'travel', 'sagascope.start', '2026-12-29 03:54:55.026268+00', NULL),
	('travel.commands', 'xsm.booking.sagascope.start', 'booking', 'queue', 'travel', 'sagascope.start', '2026-12-29 03:54:55.026406+00', NULL),
	('travel.commands', 'xsm.payment.sagascope.start', 'payment', 'queue', 'travel', 'sagascope.start', '2026-12-29 03:54:55.026416+00', NULL),
	('travel.commands', 'xsm.order.sagascope.start', 'order', 'queue', 'travel', 'sagascope.start', '2026-12-29 03:54:55.026422+00', NULL),
	('travel.commands', 'xsm.payroll.sagascope.start', 'payroll', 'queue', 'travel', 'sagascope.start', '2026-12-29 03:54:55.026427+00', NULL),
	('travel.commands', '*', 'travel', 'queue', 'travel', NULL, '2026-12-29 03:54:55.026435+00', NULL);
INSERT INTO sagascope.topic VALUES
	('travel.commands', 'travel', '2026-12-29 03:54:55.022104+00', NULL),
	('events', 'travel', '2026-12-29 03:54:55.022287+00', NULL);
INSERT INTO sagascope.work_count VALUES
	('hour', '2026-12-29 03:00:00+00', 'travel', 'payroll', 2, 1, 0, 0, 0, 0, 3, 2, 2, 0, 0, 10, 0, 2),
	('minute', '2026-12-29 03:54:00+00', 'travel', 'booking', 7, 2, 3, 2, 0, 0, 26, 31, 9, 0, 4, 19, 0, 5),
	('minute', '2026-12-29 03:54:00+00', 'travel', 'order', 5, 0, 3, 1, 0, 0, 12, 10, 5, 0, 3, 8, 0, 6),
	('minute', '2026-12-29 03:54:00+00', 'travel', 'payment', 7, 2, 2, 3, 0, 0, 22, 17, 9, 0, 5, 15, 0, 7),
	('minute', '2026-12-29 03:54:00+00', 'travel', 'payroll', 2, 1, 0, 0, 0, 0, 3, 2, 2, 0, 0, 10, 0, 2),
	('minute', '2026-12-29 03:54:00+00', 'travel', 'trip', 7, 0, 3, 2, 0, 0, 26, 31, 7, 0, 4, 21, 0, 7),
	('total', '1970-01-01 00:00:00+00', 'travel', 'payroll', 2, 1, 0, 0, 0, 0, 3, 2, 2, 0, 0, 10, 0, 2),
	('hour', '2026-12-29 03:00:00+00', 'travel', 'booking', 7, 2, 3, 2, 1, 0, 29, 34, 9, 0, 4, 21, 0, 5),
	('hour', '2026-12-29 03:00:00+00', 'travel', 'payment', 7, 2, 2, 3, 1, 0, 23, 18, 9, 0, 5, 15, 0, 7),
	('minute', '2026-12-29 03:55:00+00', 'travel', 'booking', 0, 0, 0, 0, 1, 0, 3, 3, 0, 0, 0, 2, 0, 0),
	('minute', '2026-12-29 03:55:00+00', 'travel', 'payment', 0, 0, 0, 0, 1, 0, 1, 1, 0, 0, 0, 0, 0, 0),
	('total', '1970-01-01 00:00:00+00', 'travel', 'booking', 7, 2, 3, 2, 1, 0, 29, 34, 9, 0, 4, 21, 0, 5),
	('total', '1970-01-01 00:00:00+00', 'travel', 'payment', 7, 2, 2, 3, 1, 0, 23, 18, 9, 0, 5, 15, 0, 7),
	('hour', '2026-12-29 03:00:00+00', 'travel', 'order', 5, 0, 4, 1, 0, 0, 13, 11, 5, 0, 3, 8, 0, 6),
	('hour', '2026-12-29 03:00:00+00', 'travel', 'trip', 7, 0, 4, 2, 0, 0, 29, 34, 7, 0, 4, 23, 0, 7),
	('minute', '2026-12-29 03:55:00+00', 'travel', 'order', 0, 0, 1, 0, 0, 0, 1, 1, 0, 0, 0, 0, 0, 0),
	('minute', '2026-12-29 03:55:00+00', 'travel', 'trip', 0, 0, 1, 0, 0, 0, 3, 3, 0, 0, 0, 2, 0, 0),
	('total', '1970-01-01 00:00:00+00', 'travel', 'order', 5, 0, 4, 1, 0, 0, 13, 11, 5, 0, 3, 8, 0, 6),
	('total', '1970-01-01 00:00:00+00', 'travel', 'trip', 7, 0, 4, 2, 0, 0, 29, 34, 7, 0, 4, 23, 0, 7);
INSERT INTO sagascope.worker VALUES
	('vm:23850:6b062efc', 'travel', 'vm', 23850, '0.4.0', '[{"machineId":"trip","version":"0.0.0"},{"machineId":"booking","version":"0.0.0"},{"machineId":"payment","version":"0.0.0"},{"machineId":"order","version":"0.0.0"},{"machineId":"payroll","version":"0.0.0"}]', 23967, '2026-12-29 03:54:55.231515+00', '2026-12-29 03:54:55.207279+00', '2026-12-29 03:55:15.43485+00', NULL, NULL, '2026-12-29 03:55:15.434851+00', '{}', NULL, NULL, '[{"keyId":"k1","fingerprint":"2c3767eca986"}]', NULL);
SELECT pg_catalog.setval('sagascope.alert_notice_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.asyncapi_document_id_seq', 6, true);
SELECT pg_catalog.setval('sagascope.call_permit_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.delivery_id_seq', 32, true);
SELECT pg_catalog.setval('sagascope.effect_id_seq', 77, true);
SELECT pg_catalog.setval('sagascope.event_seq', 113, true);
SELECT pg_catalog.setval('sagascope.feed_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.feed_stream_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.instance_field_change_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_selection_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_tally_change_no_seq', 26, true);
SELECT pg_catalog.setval('sagascope.machine_version_id_seq', 5, true);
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
ALTER TABLE ONLY sagascope.event_p20261229
    ADD CONSTRAINT event_p20261229_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20261230
    ADD CONSTRAINT event_p20261230_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20261231
    ADD CONSTRAINT event_p20261231_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270101
    ADD CONSTRAINT event_p20270101_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270102
    ADD CONSTRAINT event_p20270102_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270103
    ADD CONSTRAINT event_p20270103_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270104
    ADD CONSTRAINT event_p20270104_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20270105
    ADD CONSTRAINT event_p20270105_pkey PRIMARY KEY (seq, recorded_at);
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
ALTER TABLE ONLY sagascope.history_p20261229
    ADD CONSTRAINT history_p20261229_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20261230
    ADD CONSTRAINT history_p20261230_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20261231
    ADD CONSTRAINT history_p20261231_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270101
    ADD CONSTRAINT history_p20270101_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270102
    ADD CONSTRAINT history_p20270102_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270103
    ADD CONSTRAINT history_p20270103_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270104
    ADD CONSTRAINT history_p20270104_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20270105
    ADD CONSTRAINT history_p20270105_pkey PRIMARY KEY (machine_id, subject, revision, at);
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
CREATE INDEX effect_retry_idx ON sagascope.effect USING btree (machine_id, subject) WHERE ((status = 'pending'::text) AND (((errors)::text <> '[]'::text) OR ((call)::text ~~ '%"earlierAttempts":%'::text)));
CREATE INDEX event_causation_idx ON ONLY sagascope.event USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_correlation_idx ON ONLY sagascope.event USING btree (correlation_id, seq);
CREATE INDEX event_default_causation_id_idx ON sagascope.event_default USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_default_correlation_id_seq_idx ON sagascope.event_default USING btree (correlation_id, seq);
CREATE INDEX event_id_idx ON ONLY sagascope.event USING btree (id);
CREATE INDEX event_default_id_idx ON sagascope.event_default USING btree (id);
CREATE INDEX event_subject_idx ON ONLY sagascope.event USING btree (subject, seq);
CREATE INDEX event_default_subject_seq_idx ON sagascope.event_default USING btree (subject, seq);
CREATE INDEX event_p20261229_causation_id_idx ON sagascope.event_p20261229 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20261229_correlation_id_seq_idx ON sagascope.event_p20261229 USING btree (correlation_id, seq);
CREATE INDEX event_p20261229_id_idx ON sagascope.event_p20261229 USING btree (id);
CREATE INDEX event_p20261229_subject_seq_idx ON sagascope.event_p20261229 USING btree (subject, seq);
CREATE INDEX event_p20261230_causation_id_idx ON sagascope.event_p20261230 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20261230_correlation_id_seq_idx ON sagascope.event_p20261230 USING btree (correlation_id, seq);
CREATE INDEX event_p20261230_id_idx ON sagascope.event_p20261230 USING btree (id);
CREATE INDEX event_p20261230_subject_seq_idx ON sagascope.event_p20261230 USING btree (subject, seq);
CREATE INDEX event_p20261231_causation_id_idx ON sagascope.event_p20261231 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20261231_correlation_id_seq_idx ON sagascope.event_p20261231 USING btree (correlation_id, seq);
CREATE INDEX event_p20261231_id_idx ON sagascope.event_p20261231 USING btree (id);
CREATE INDEX event_p20261231_subject_seq_idx ON sagascope.event_p20261231 USING btree (subject, seq);
CREATE INDEX event_p20270101_causation_id_idx ON sagascope.event_p20270101 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20270101_correlation_id_seq_idx ON sagascope.event_p20270101 USING btree (correlation_id, seq);
CREATE INDEX event_p20270101_id_idx ON sagascope.event_p20270101 USING btree (id);
CREATE INDEX event_p20270101_subject_seq_idx ON sagascope.event_p20270101 USING btree (subject, seq);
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
CREATE INDEX feed_stream_idx ON sagascope.feed USING btree (stream_id);
CREATE INDEX history_cause_idx ON ONLY sagascope.history USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_default_cause_id_idx ON sagascope.history_default USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261229_cause_id_idx ON sagascope.history_p20261229 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261230_cause_id_idx ON sagascope.history_p20261230 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261231_cause_id_idx ON sagascope.history_p20261231 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270101_cause_id_idx ON sagascope.history_p20270101 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270102_cause_id_idx ON sagascope.history_p20270102 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270103_cause_id_idx ON sagascope.history_p20270103 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270104_cause_id_idx ON sagascope.history_p20270104 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270105_cause_id_idx ON sagascope.history_p20270105 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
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
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20261229_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20261229_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20261229_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20261229_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20261229_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20261230_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20261230_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20261230_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20261230_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20261230_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20261231_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20261231_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20261231_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20261231_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20261231_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20270101_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20270101_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20270101_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20270101_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20270101_subject_seq_idx;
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
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_default_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_default_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20261229_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20261229_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20261230_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20261230_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20261231_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20261231_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270101_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270101_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270102_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270102_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270103_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270103_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270104_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270104_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20270105_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20270105_pkey;
CREATE TRIGGER api_token_creator BEFORE INSERT ON sagascope.api_token FOR EACH ROW WHEN (((new.user_id IS NULL) AND (new.parent_ids = '{}'::text[]))) EXECUTE FUNCTION sagascope.resolve_token_creator();
CREATE TRIGGER audit_append_only BEFORE DELETE OR UPDATE ON sagascope.audit FOR EACH ROW EXECUTE FUNCTION sagascope.refuse_audit_change();
CREATE TRIGGER audit_no_truncate BEFORE TRUNCATE ON sagascope.audit FOR EACH STATEMENT EXECUTE FUNCTION sagascope.refuse_audit_change();
CREATE TRIGGER audit_value_erase_only BEFORE UPDATE ON sagascope.audit_value FOR EACH ROW WHEN (((old.erasure_id IS NOT NULL) OR (new.erasure_id IS NULL) OR (new.seq <> old.seq))) EXECUTE FUNCTION sagascope.refuse_audit_change();
CREATE TRIGGER audit_value_no_delete BEFORE DELETE OR TRUNCATE ON sagascope.audit_value FOR EACH STATEMENT EXECUTE FUNCTION sagascope.refuse_audit_change();
CREATE TRIGGER dead_letter_added AFTER INSERT ON sagascope.dead_letter REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION sagascope.tally_letters();
CREATE TRIGGER dead_letter_changed AFTER UPDATE ON sagascope.dead_letter REFERENCING OLD TABLE AS gone NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION sagascope.tally_letters();
CREATE TRIGGER dead_letter_emptied AFTER TRUNCATE ON sagascope.dead_letter FOR EACH STATEMENT EXECUTE FUNCTION sagascope.forget_letter_tallies();
CREATE TRIGGER dead_letter_erased BEFORE INSERT ON sagascope.dead_letter FOR EACH ROW EXECUTE FUNCTION sagascope.skip_erased_letter();
CREATE TRIGGER dead_letter_gone AFTER DELETE ON sagascope.dead_letter REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION sagascope.tally_letters();
CREATE TRIGGER effect_lease_changed AFTER UPDATE OF leased_by ON sagascope.effect FOR EACH ROW WHEN (((new.queue <> ''::text) AND (new.status = 'pending'::text) AND ((old.leased_by IS NULL) <> (new.leased_by IS NULL)))) EXECUTE FUNCTION sagascope.move_call_timeout();
CREATE TRIGGER event_erased BEFORE INSERT ON sagascope.event FOR EACH ROW WHEN ((new.revision IS NULL)) EXECUTE FUNCTION sagascope.skip_erased_event();
CREATE TRIGGER instance_added AFTER INSERT ON sagascope.instance REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION sagascope.note_field_changes();
CREATE TRIGGER instance_added_failed AFTER INSERT ON sagascope.instance FOR EACH ROW WHEN ((new.phase = ANY (ARRAY['compensated'::text, 'failed'::text]))) EXECUTE FUNCTION sagascope.note_saga_failure();
CREATE TRIGGER instance_changed AFTER UPDATE ON sagascope.instance REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION sagascope.note_field_changes();
CREATE TRIGGER instance_failure_changed AFTER UPDATE ON sagascope.instance FOR EACH ROW WHEN (((new.phase = ANY (ARRAY['compensated'::text, 'failed'::text])) OR (old.phase = ANY (ARRAY['compensated'::text, 'failed'::text])))) EXECUTE FUNCTION sagascope.note_saga_failure();
CREATE TRIGGER replay_job_approved BEFORE INSERT ON sagascope.replay_job FOR EACH ROW WHEN (((NOT new.dry_run) AND (new.approved_by IS NULL))) EXECUTE FUNCTION sagascope.refuse_unapproved_job();
CREATE TRIGGER scheduled_event_erased BEFORE INSERT ON sagascope.scheduled_event FOR EACH ROW EXECUTE FUNCTION sagascope.skip_erased_event();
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
