-- A database in format 3, written by commit f298e646 running project.ts with MARKET_RELEASE=1. Do not edit or regenerate it.
-- The worker was killed during its service calls; ledger.txt lists the calls that it had made, except for the erased subject.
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
CREATE TABLE sagascope.event_p20261228 (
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
CREATE TABLE sagascope.history_p20261228 (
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
    CONSTRAINT letter_selection_purpose_check CHECK ((purpose = ANY (ARRAY['replay'::text, 'resolve'::text, 'archive'::text, 'restore'::text, 'assign'::text, 'send'::text, 'resume'::text, 'cancel'::text, 'migrate'::text, 'compensate'::text, 'preview'::text, 'restart'::text])))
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
    CONSTRAINT replay_job_kind_check CHECK ((kind = ANY (ARRAY['replay'::text, 'resolve'::text, 'send'::text, 'resume'::text, 'cancel'::text, 'migrate'::text, 'compensate'::text, 'restart'::text]))),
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
    runs json NOT NULL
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
    seal_keys json
)
WITH (autovacuum_vacuum_scale_factor='0.1', autovacuum_vacuum_threshold='500');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_default DEFAULT;
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261228 FOR VALUES FROM ('2026-12-28 00:00:00+00') TO ('2026-12-29 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261229 FOR VALUES FROM ('2026-12-29 00:00:00+00') TO ('2026-12-30 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261230 FOR VALUES FROM ('2026-12-30 00:00:00+00') TO ('2026-12-31 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261231 FOR VALUES FROM ('2026-12-31 00:00:00+00') TO ('2027-01-01 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270101 FOR VALUES FROM ('2027-01-01 00:00:00+00') TO ('2027-01-02 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270102 FOR VALUES FROM ('2027-01-02 00:00:00+00') TO ('2027-01-03 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270103 FOR VALUES FROM ('2027-01-03 00:00:00+00') TO ('2027-01-04 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270104 FOR VALUES FROM ('2027-01-04 00:00:00+00') TO ('2027-01-05 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_default DEFAULT;
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261228 FOR VALUES FROM ('2026-12-28 00:00:00+00') TO ('2026-12-29 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261229 FOR VALUES FROM ('2026-12-29 00:00:00+00') TO ('2026-12-30 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261230 FOR VALUES FROM ('2026-12-30 00:00:00+00') TO ('2026-12-31 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261231 FOR VALUES FROM ('2026-12-31 00:00:00+00') TO ('2027-01-01 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270101 FOR VALUES FROM ('2027-01-01 00:00:00+00') TO ('2027-01-02 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270102 FOR VALUES FROM ('2027-01-02 00:00:00+00') TO ('2027-01-03 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270103 FOR VALUES FROM ('2027-01-03 00:00:00+00') TO ('2027-01-04 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270104 FOR VALUES FROM ('2027-01-04 00:00:00+00') TO ('2027-01-05 00:00:00+00');
INSERT INTO sagascope._prisma_migrations VALUES
	('96067fda-236c-41e9-83b3-004cb2b1a6a8', 'e0f0745d7a57457557d490549110e94739b0c76ed552b1f82a62a6c4f6cb0ec0', '2026-12-28 00:29:46.175829+00', '20261129220000_first_tables', NULL, NULL, '2026-12-28 00:29:46.006635+00', 1),
	('9cf2908b-5845-40d0-80a4-945d00229c63', '5ecd1c1c7ea54e25dd1d88d479dd91af7f8c8abebfba2ccf77a0ff9973d92705', '2026-12-28 00:29:46.188614+00', '20261130000000_checked_changes', NULL, NULL, '2026-12-28 00:29:46.179089+00', 1),
	('eec32bf5-bc17-466c-8841-babb3fb7fb74', '0cd8d7cfd7f2a1b29a8c83777b3bd9adb621f70fd144445b426b9152afe4bdec', '2026-12-28 00:29:46.196845+00', '20261130010000_operator_actions', NULL, NULL, '2026-12-28 00:29:46.189566+00', 1),
	('c8acd39d-169a-45de-9a99-3286a4ae61ee', 'bc302d181ef99b2b1b8d72105646b6de977a631574df218670fd2ae30dd8f016', '2026-12-28 00:29:46.226998+00', '20261130020000_feeds', NULL, NULL, '2026-12-28 00:29:46.197714+00', 1),
	('9425bd07-e98e-4326-b45d-f5055388d443', '3c3978b54427f1ebb92e1e81a0052b5e18ca8c372bc0cc9fccc013176842397c', '2026-12-28 00:29:46.237251+00', '20261130030000_observers', NULL, NULL, '2026-12-28 00:29:46.228358+00', 1),
	('083bac9b-b6f4-45a2-92de-81f0b7d80e8a', '7388c322cd6c5afca04362f5a1ebca5e19c63b8131e1724de22e2193068216d1', '2026-12-28 00:29:46.243636+00', '20261201000000_lost_sessions', NULL, NULL, '2026-12-28 00:29:46.238346+00', 1),
	('3af7fc22-9587-461c-b680-dd384d4908f4', 'ce0973de962f9cb85dc61a0612aa615023e2af8132fe58fa3574d7e8c24ed403', '2026-12-28 00:29:46.263404+00', '20261201100000_outbox_table', NULL, NULL, '2026-12-28 00:29:46.244944+00', 1),
	('e8fb2759-326b-4967-8170-f773444a7be4', '996a7f49e3292697e9110fe4c99b3bc2daddc7ee7930256712d00b1d66bda9f3', '2026-12-28 00:29:46.275088+00', '20261201110000_scheduled_events', NULL, NULL, '2026-12-28 00:29:46.264542+00', 1),
	('f5e045cb-627f-4172-ba03-52aab81ed97f', '596af120af7eb087bc848d7bae10bf73525a794a09e067ea94c4726cbbbc38ba', '2026-12-28 00:29:46.288879+00', '20261201110100_retention', NULL, NULL, '2026-12-28 00:29:46.27607+00', 1),
	('c9fb1e66-2ddd-41df-bf26-556290fc8128', 'd12b13aec0bde91581e368f236612108667b765b645bc31435a2755eec09fe8a', '2026-12-28 00:29:46.294599+00', '20261201110200_feed_suspects', NULL, NULL, '2026-12-28 00:29:46.289941+00', 1),
	('53edb7a2-2e95-48c9-a391-278e379ff468', '212339b615ceee1b7abd68afc02ef072883fe068589d468d82fa80149c011b43', '2026-12-28 00:29:46.317788+00', '20261201120000_replay_jobs', NULL, NULL, '2026-12-28 00:29:46.295533+00', 1),
	('a5b1e4f4-ef14-4738-8617-7ae244738088', 'c6c34693941581edaf4214f0a67f7fc26c9e07bdc389ae0586530913bd8639f9', '2026-12-28 00:29:46.325423+00', '20261201120100_letter_care', NULL, NULL, '2026-12-28 00:29:46.31871+00', 1),
	('cea63831-fe07-4d1f-b6cc-63ecd4fd9107', '87a88434dc61af98bbf30ec3cba36a9824ad25c678b43c9a0eee40f4ab2898eb', '2026-12-28 00:29:46.332578+00', '20261201130000_asyncapi_documents', NULL, NULL, '2026-12-28 00:29:46.325922+00', 1),
	('78adf834-3e10-4656-8739-9be357bc46af', '4bebcabbc17fad1eda8866815bb540695e90dbea8d967fa3d112663f12feed4c', '2026-12-28 00:29:46.343498+00', '20261202000000_instance_lists', NULL, NULL, '2026-12-28 00:29:46.333026+00', 1),
	('072b0faa-ce07-4ff1-adca-ca755fc3d7b5', 'fa679ad0e81369999439933f6b421bebe32dc166b31cad335ebb98eaaa93557d', '2026-12-28 00:29:46.358987+00', '20261202030000_letter_tallies', NULL, NULL, '2026-12-28 00:29:46.344025+00', 1),
	('e17b1ad0-3433-45b8-bc34-169ea1ae6dfc', 'd9a6ae39fb0f09b42e438dcd37ec54aced3bb7c6e1e35215b6d56118b69558e6', '2026-12-28 00:29:46.364313+00', '20261202030100_bulk_work', NULL, NULL, '2026-12-28 00:29:46.35954+00', 1),
	('e126fa4b-a5ed-49b2-bae1-dd8a53489aaf', '51b45c581426f9c408be4ce325fa1d044b366093ccf9eaee1c845eba954ed0d6', '2026-12-28 00:29:46.373387+00', '20261202040000_work_counts', NULL, NULL, '2026-12-28 00:29:46.364778+00', 1),
	('cefae4a0-c9a4-4070-96b1-38365c32ec2c', '45220481b6ff2dd455db24f7b218f317a9b8850f79450f508e1449f0b0c291ba', '2026-12-28 00:29:46.389855+00', '20261202040100_alerts', NULL, NULL, '2026-12-28 00:29:46.373935+00', 1),
	('ae1a0b63-fc3d-4651-b850-b6fc669f3409', '5e5c1c44e469097f9f0bc385bbff2bed48a1a0e99c02ac0c84b4f176ed67adb2', '2026-12-28 00:29:46.40011+00', '20261202050000_access', NULL, NULL, '2026-12-28 00:29:46.390749+00', 1),
	('7d8de5f8-2a78-4a4a-9345-09eec506327f', '8a532d002ea2956f530fa7a7a71a44f60b3af4ea20e62f84dd592b0d2cfb685e', '2026-12-28 00:29:46.403338+00', '20261202070000_outbox_vacuum', NULL, NULL, '2026-12-28 00:29:46.400757+00', 1),
	('27ead984-2ff1-4607-9e2a-dea9abfb8c66', 'df2bb7164f43e9c368009aa6b60698699a344b69d63e55e6d192adec6f96a7ca', '2026-12-28 00:29:46.408012+00', '20261202080000_pipe_samples', NULL, NULL, '2026-12-28 00:29:46.40372+00', 1),
	('2483f8ba-67cc-4d61-a2a3-64ee0e31d90b', 'aece57ba37422e64a2de33cf07fe8a3828b7848d869e770ec94aeb6d62e4a81f', '2026-12-28 00:29:46.412928+00', '20261202081500_letters_by_project', NULL, NULL, '2026-12-28 00:29:46.408477+00', 1),
	('a15a1c72-de10-45de-8a0f-ad5fd40e0aff', '50fc821c393698e5ebf7ee310e75fa2eeebd8e7e5d0f90e40153a7aca0a349de', '2026-12-28 00:29:46.416412+00', '20261202081600_deliveries_by_event', NULL, NULL, '2026-12-28 00:29:46.413637+00', 1),
	('09ca0e58-f1c1-410d-b0af-9e743bc0004e', 'af0642d75fd503cfa24b7d6ea293da48da5bee736f2a3ad7b081259200666f3a', '2026-12-28 00:29:46.42113+00', '20261202082000_pipe_hours', NULL, NULL, '2026-12-28 00:29:46.416797+00', 1),
	('111dfd51-dc1b-48cf-ae0d-95f2c5c83ffa', 'ed72b9e115d3352906d367dbfc8beb2134b8315a9237afdb9292893fe9eecf10', '2026-12-28 00:29:46.431756+00', '20261202083000_letter_tally_topics', NULL, NULL, '2026-12-28 00:29:46.421806+00', 1),
	('bef80772-e30e-4bfb-bf75-75290ed37f33', '7b4e1d46987015972fc92024db253be59f5ffc5571c3e870b750106146d4aebc', '2026-12-28 00:29:46.43741+00', '20261202090000_redaction_rules', NULL, NULL, '2026-12-28 00:29:46.432728+00', 1),
	('09812305-3611-42ca-b5c1-34dbb221d26a', '82ddb3f895eb47844d4a726d0d3a20701eeb6451806e619ffbea9b5dab48f8d7', '2026-12-28 00:29:46.440785+00', '20261203000000_operations_retention', NULL, NULL, '2026-12-28 00:29:46.437847+00', 1),
	('685667a5-3dfa-4312-8589-bcdd6f3dc02f', '6f151a71453c79b26c6c7571f34bfab1877f377277b902ef9b2b7c995ced3384', '2026-12-28 00:29:46.444298+00', '20261203100000_calls_alone', NULL, NULL, '2026-12-28 00:29:46.441199+00', 1),
	('9fc1dd87-1f63-413d-8ed9-86c649d645d4', 'cf0ba9c2f9169d9efcea45a01dedcc2279870ebd24e9988fa9d5a6fbce4dce20', '2026-12-28 00:29:46.450646+00', '20261203110000_outbox_timers', NULL, NULL, '2026-12-28 00:29:46.444703+00', 1),
	('9d9c70ac-6732-479a-9d37-dc092fb2a090', '8466661bb4b2626a106805446e878a3f1bd96701d30bf0dceb132e5b61a95a47', '2026-12-28 00:29:46.453451+00', '20261203120000_time_budgets', NULL, NULL, '2026-12-28 00:29:46.451046+00', 1),
	('8fc9f0d7-ef83-45ac-9806-69089caaaed6', '6ae63e1c519a5f23df27bd763b9ada9b4428f1d2510535c8e0821d9e5ec5d826', '2026-12-28 00:29:46.45849+00', '20261203120100_timer_traces', NULL, NULL, '2026-12-28 00:29:46.453871+00', 1),
	('cedda351-96e0-4060-8f5e-de354388805e', 'ef79f455062325baae4074462ad423206ed22d5a92603f2889323043a9db84c1', '2026-12-28 00:29:46.461854+00', '20261203140000_proved_addresses', NULL, NULL, '2026-12-28 00:29:46.458872+00', 1),
	('d9ebf936-a784-4278-82f4-1a8ccffd2a04', '676eec13cc30d96968e404bb7c1ec1c845350c5bc00a5cb38f07544e4292b172', '2026-12-28 00:29:46.465965+00', '20261203150000_machine_topics', NULL, NULL, '2026-12-28 00:29:46.462245+00', 1),
	('19b9cae3-020e-4236-93e5-964d7e278c68', '053c513d9e0ecfc66c55a8a18ef32f21e2ef61992588fbd9f6ef4f14a9d78505', '2026-12-28 00:29:46.474506+00', '20261205100000_steps_in_place', NULL, NULL, '2026-12-28 00:29:46.466369+00', 1),
	('69d751ea-5125-4ca2-b653-06d9b3548194', '48c9cc6fda3df47e348b07dd01b4424fcfc7398a5f47e29636305161eac5259d', '2026-12-28 00:29:46.4786+00', '20261205100100_subject_endings', NULL, NULL, '2026-12-28 00:29:46.475625+00', 1),
	('f653257a-d111-4239-9f19-6b3cba52c60a', '0e3f94be8e26561884cfe32e2a9968b1af6ed83dd10b31126ad029f871eaca5b', '2026-12-28 00:29:46.482957+00', '20261224230000_plain_claims', NULL, NULL, '2026-12-28 00:29:46.478967+00', 1),
	('e1524347-1f24-45f6-94c3-487ee24e888d', '465b7d1c4fee003d3554f487c6f726d94c94f7f8dee410faecc3e1f4cf719de7', '2026-12-28 00:29:46.488552+00', '20261225010000_selection_exclusions', NULL, NULL, '2026-12-28 00:29:46.486154+00', 1),
	('cb8ee3c2-a629-4e1c-a1b6-ea0777ff4a19', '0c22e65f430577bf74c85a66a2c32edb5ba1a4f17464ddc3e42fbca334c3cd2c', '2026-12-28 00:29:46.499287+00', '20261225020000_project_revisions', NULL, NULL, '2026-12-28 00:29:46.4889+00', 1),
	('2656fff3-53c3-4820-9b28-bcd8fa5e11b8', 'dff941939ef7fa6ba7dd7a54f46f16940ea5d3e4cb5fe12997cb2d57ba6e262e', '2026-12-28 00:29:46.502339+00', '20261225100000_replica_identity', NULL, NULL, '2026-12-28 00:29:46.499895+00', 1),
	('1666d95e-1466-4fb4-9cd2-eb8f1a303292', '7ef3253f2258bca0a06fbad26000a2c565dd6b0a62e6ff9812bc8b268b52f791', '2026-12-28 00:29:46.505407+00', '20261225100100_deliveries_by_subject', NULL, NULL, '2026-12-28 00:29:46.50272+00', 1),
	('129f667d-a08d-4a6f-9a9b-6dcefe6a8f4a', '5a864b6bec643049d78fb044711b97be7bad1c7df5aba6af902127d1bee0a01c', '2026-12-28 00:29:46.508037+00', '20261225100200_worker_progress', NULL, NULL, '2026-12-28 00:29:46.505912+00', 1),
	('11dc5618-2e60-448c-aa26-37a9d31c676b', 'd0806bc5780e44cefdf445c81e38b4652dd3c6fef0a236e6e2184f3d854c2110', '2026-12-28 00:29:46.511674+00', '20261225200000_intake_letters', NULL, NULL, '2026-12-28 00:29:46.50842+00', 1),
	('2c1104e0-d07c-4be2-969f-76672b4a5089', '29bc9a923bfaccc30d4b2b547149980ce2963bc6ed29a74742130112347cd55b', '2026-12-28 00:29:46.51466+00', '20261225230000_instance_keys', NULL, NULL, '2026-12-28 00:29:46.512028+00', 1),
	('44fdf18a-a9aa-46e6-be1d-01ed92f67ff2', '376e9123f7c1bfb2b13534a84895d28017666320c2ffe86f09b5f336f8318b70', '2026-12-28 00:29:46.518914+00', '20261226000000_service_limits', NULL, NULL, '2026-12-28 00:29:46.514999+00', 1),
	('6901066e-6124-490f-be38-d85ad84a9856', '530d6e9658bd9036b396ca063c87512533bff63a4d8f00ab88b657f823501467', '2026-12-28 00:29:46.522534+00', '20261226000100_missing_versions', NULL, NULL, '2026-12-28 00:29:46.519577+00', 1),
	('e82aedbd-da36-40dc-bc4e-5aa6f08d1ea7', '85cf9a4ece320970a6e95dd666f550790443bd05bffc0d3984594260f5729055', '2026-12-28 00:29:46.534942+00', '20261226010000_search', NULL, NULL, '2026-12-28 00:29:46.522886+00', 1),
	('b0f6cf40-8fea-482f-a82f-65fa04c810f6', 'a5407e4f4dad4511ab3559aaf373f386bc08042fedc8bba92ada97d6515425f3', '2026-12-28 00:29:46.539861+00', '20261226010100_instance_jobs', NULL, NULL, '2026-12-28 00:29:46.535783+00', 1),
	('4e20a5b3-a574-48f7-89d7-a97214531d84', '21467fd03e80a7065ea1b13ee5d29cab6dd7a3e5fdabe95d16dedd51f3ff1eeb', '2026-12-28 00:29:46.543714+00', '20261226030000_dead_letter_sources', NULL, NULL, '2026-12-28 00:29:46.540282+00', 1),
	('df2e6966-1076-4506-b9dc-e631b153aca4', '4d62ad1206fcc97b94a475fdeaf0602cce7a5edb62218c89b8a79071e470b24c', '2026-12-28 00:29:46.550879+00', '20261226050000_history_patches', NULL, NULL, '2026-12-28 00:29:46.544099+00', 1),
	('a0f50d94-b1cd-4d53-9575-0339a537584f', '60b1bcd18af756fd19baa1ca2ec6aba01ee5f1f9ec7225a54f62dbcf231e5cb0', '2026-12-28 00:29:46.555422+00', '20261226060000_letter_source_names', NULL, NULL, '2026-12-28 00:29:46.551347+00', 1),
	('c29d6770-520c-4d1a-ad65-763cefd359a7', '3d5471bc054ec9fa647cc5529679c6042fb69764416c8368b0b0ccee7c3cb413', '2026-12-28 00:29:46.559056+00', '20261226080000_scheduled_deliveries', NULL, NULL, '2026-12-28 00:29:46.555794+00', 1),
	('07909da2-c256-40e4-806a-a40924442343', '8a59d4fdfecec71fa4a50023eda409a35824839f8367ac17bc85d10ed9511bbf', '2026-12-28 00:29:46.562695+00', '20261226090000_bulk_compensate', NULL, NULL, '2026-12-28 00:29:46.559471+00', 1),
	('12c52322-61e9-4268-b784-61c1308acc28', '12ff773636ac20cf9e7fb93d68ca4148ecae3829281f1ded3506ace7691cc3b5', '2026-12-28 00:29:46.5691+00', '20261226095000_input_status', NULL, NULL, '2026-12-28 00:29:46.563082+00', 1),
	('2cc7c1e1-dd93-46f2-8567-a08045dff127', 'dd5ca803e8669a10768c2b1a49d0ddcc9f0ec79172fadb4efea2df50224c1a36', '2026-12-28 00:29:46.573635+00', '20261226100000_message_keys', NULL, NULL, '2026-12-28 00:29:46.569549+00', 1),
	('8b197eeb-8c6e-48a1-9116-c0a9a2774dc4', '4800e2a5c14b372d8a78430f752af84252e947aa70ae218617a918c5c90ea316', '2026-12-28 00:29:46.576749+00', '20261226110000_seal_key_checks', NULL, NULL, '2026-12-28 00:29:46.574071+00', 1),
	('682a2cb6-da49-4b07-8aee-ff3cd3f5d109', '77730cbf477364ba320b76a9515e2d52e853320f8ecb1d13ad29cb07e618ad03', '2026-12-28 00:29:46.59037+00', '20261226110100_sent_replays', NULL, NULL, '2026-12-28 00:29:46.577111+00', 1),
	('10b56262-c199-46e6-b9c3-df3602844021', 'da66e295abd70314a47e4fea06f43deaccaaace14dd30a880517b81cd5eb83fc', '2026-12-28 00:29:46.595959+00', '20261226120000_erasable_audit', NULL, NULL, '2026-12-28 00:29:46.590767+00', 1),
	('84191dcd-3ce4-4d73-afc9-f2977cfdf490', '45fa9f2fa8c6d1864fc1851d18aa42b1d746a0899fdd12336982f3d16134dd14', '2026-12-28 00:29:46.604087+00', '20261226120100_erasure', NULL, NULL, '2026-12-28 00:29:46.596369+00', 1),
	('88b33248-0c61-4338-aefe-84603a230454', '2e277d110f395c443d5f800f4adb84afa62cfa66d86ce003c7b78e8a38d5cb5b', '2026-12-28 00:29:46.610777+00', '20261226130000_sign_in_controls', NULL, NULL, '2026-12-28 00:29:46.604558+00', 1),
	('453e1c70-4ebe-4782-a40f-cf35c9dc36e0', '83691668e1179233783b76075dd6f821d90e8532911698fd60ecbd3981bd3ad0', '2026-12-28 00:29:46.615715+00', '20261226140000_token_ancestry', NULL, NULL, '2026-12-28 00:29:46.611254+00', 1),
	('bd37701d-3c97-48a0-b7b1-0f703bf64856', '88f87b27fd23c6a76cb975b34fdcdd7050faa0b280e8c5a120e1ca7944f0dbfe', '2026-12-28 00:29:46.619867+00', '20261226140100_step_cause', NULL, NULL, '2026-12-28 00:29:46.616096+00', 1),
	('79f4ae03-05c3-4982-a3cb-7b8b0fac0610', '77ef47a20ef262ebd1e5e85d2775176702652448505f9490c2be14a54dabf5fa', '2026-12-28 00:29:46.624711+00', '20261226140200_token_limits', NULL, NULL, '2026-12-28 00:29:46.620279+00', 1),
	('ab1bab3d-98b7-41f7-b4a7-504444199c85', 'd87d24ffcb77de812b1ce62ce0482d3b0c732d706f8b45c26bd5318caa1200b4', '2026-12-28 00:29:46.63046+00', '20261226150000_approval', NULL, NULL, '2026-12-28 00:29:46.625347+00', 1),
	('e4292ea7-e923-475f-8e55-92d3883a9582', '996161f593ba8f10675069b6fd68b15d9baf7e6c80cda3eeac2387f67879fb68', '2026-12-28 00:29:46.642549+00', '20261226160000_version_code', NULL, NULL, '2026-12-28 00:29:46.630849+00', 1),
	('32669733-29f4-40d2-a699-8b3642d2b20d', '98f8b9533573a818262390dc1412de3173018cdb9e994da7129e25521910c79d', '2026-12-28 00:29:46.64804+00', '20261226180000_saved_previews', NULL, NULL, '2026-12-28 00:29:46.642933+00', 1),
	('5f4d32a2-491d-457d-9e29-92f5f878d5f2', 'f22cb7d9d7ea1ceb4c8f6942c3e5cfdce05b68e1a3f2ecf802f14170b4896cd4', '2026-12-28 00:29:46.652277+00', '20261226210000_step_time', NULL, NULL, '2026-12-28 00:29:46.648481+00', 1),
	('2b43ead3-59c2-4301-84d0-a24a1cd5c68e', '49833ac3cf218b70b2fcac38dd1bab1166ebab739b020e338bf8635c9f94f5d9', '2026-12-28 00:29:46.656791+00', '20261226220000_item_groups', NULL, NULL, '2026-12-28 00:29:46.652639+00', 1),
	('3e45d355-da8e-439f-a8f7-19ca9c191a04', 'c2cce03aaa5b8b2d1db7fe1fcd188c9c7e6225f976f96ba5e4053f4cd5a6f00d', '2026-12-28 00:29:46.666614+00', '20261226230000_call_limits', NULL, NULL, '2026-12-28 00:29:46.657462+00', 1),
	('71812fcd-45f6-4a22-a02a-57e8f1300814', '8cc10f0f72218ee99525a98da1cdf84e19c20844c87b09ff5eb923c0565eebf5', '2026-12-28 00:29:46.676436+00', '20261227000000_recurring_schedules', NULL, NULL, '2026-12-28 00:29:46.667304+00', 1),
	('47dec130-9b9c-4ddc-b207-c8987ce8357e', 'dd3fc2c05866928ab289411c0a1e1806119b19cf72ecc502291c7adec995d987', '2026-12-28 00:29:46.686419+00', '20261227020100_saga_failures', NULL, NULL, '2026-12-28 00:29:46.67684+00', 1),
	('018ebdd5-b09d-4b44-bc3b-b09c77a92ff9', '5a60287b080f2bd5b6810abb5a7bc2d9191012e5748fc45a88641de2860a3353', '2026-12-28 00:29:46.688859+00', '20261227040000_machine_starts', NULL, NULL, '2026-12-28 00:29:46.686813+00', 1),
	('f3a064d4-d9ea-4637-9d78-e0efbac31cb4', '71f10d3a05e0da87f886e00df6798941b397a0417c68eca4f66628df5aeb6d94', '2026-12-28 00:29:46.694489+00', '20261227050000_instance_resumed_at', NULL, NULL, '2026-12-28 00:29:46.689124+00', 1);
INSERT INTO sagascope.alert_watch VALUES
	(true, 'vm:18052:8fdb5bd3', '2026-12-28 00:30:17.256129+00', '2026-12-28 00:30:02.25613+00');
INSERT INTO sagascope.approval VALUES
	('01a2ba0d-ddec-7b6b-9f62-9a72a1ddfcd4', 'replay', '01a2ba0d-ca3e-7ff3-bfc8-bbe89a419a6a', '80ec0b17bd8e7581e5a153bad74a11981896d83aaa5f3a77203ac3b249966922', '01a2ba0d-ca46-789e-90f4-4daed8167c96', '{"force": false, "canary": 5, "parallel": 32, "pauseShare": 0.2, "canaryWaitMs": 30000}', 'refund', 'ada@example.com', '{ada}', 'approved', 'bob@example.com', 'bob', NULL, '2026-12-28 00:30:00.686108+00', '2026-12-29 00:30:00.686108+00');
INSERT INTO sagascope.audit VALUES
	(1, '2026-12-28 00:29:49.571788+00', 'cli:root', 'schedule pause', 'schedule:market/suspended', '[erasable]', 'paused', '{"$erasable":"58cba3bb1745dc7827ba439acf2799faaa91f76ce3995ff6276251c094e88e52"}', '0000000000000000000000000000000000000000000000000000000000000000', '16e6190772713eeaa7ddc02bd8634330774e5e6d11c28f51346dec610feef69d'),
	(2, '2026-12-28 00:29:51.213011+00', 'cli:root', 'schedule run', 'schedule:market/active', '[erasable]', 'started', '{"subject":"active-manual-2026-12-28T00:29:51Z","$erasable":"b6ad8ed892e2da30c9ed7eaeaff139ab61a5b0617d12c24ee9134ea1bb6ff26d"}', '16e6190772713eeaa7ddc02bd8634330774e5e6d11c28f51346dec610feef69d', 'cb391e1e94c9cec1141946431392d062014f341e4a6266ca3bb1520dc377edde'),
	(3, '2026-12-28 00:29:55.629672+00', 'cli:root', 'erase', 'erasure 01a2ba0d-c9ad-7728-bffe-1e84193681ee', '[erasable]', 'erased', '{"field":null,"subjects":1,"counts":{"instances":1,"history":5,"events":6,"deliveries":0,"scheduledEvents":0,"timers":0,"calls":4,"receipts":1,"deadLetters":0,"outboxMessages":0,"commands":0,"bulkJobs":0,"searchFields":0,"notes":0,"auditEntries":0},"abandoned":{"runningInstances":0,"openDeadLetters":0,"pendingCalls":0,"pendingMessages":0},"auditEntries":[],"$erasable":"67f6a57f6810ba544b04eee8b3610bc2019496d0a2cb1def1b8e79c1b978e92b"}', 'cb391e1e94c9cec1141946431392d062014f341e4a6266ca3bb1520dc377edde', 'cbd8148d4175c19bb1752b25de0b52e537e1fc630dacb60f8b042d2237549952'),
	(4, '2026-12-28 00:29:55.643078+00', 'ada@example.com', 'approval', 'approval setting', NULL, 'enabled', '{}', 'cbd8148d4175c19bb1752b25de0b52e537e1fc630dacb60f8b042d2237549952', 'dbdbbd3139479465197a2e280f77ad21e680b7610b3c9b315a10a28c65bd1e36'),
	(5, '2026-12-28 00:30:00.687312+00', 'ada@example.com', 'approval', 'approval 01a2ba0d-ddec-7b6b-9f62-9a72a1ddfcd4', '[erasable]', 'requested', '{"permission":"replay","targetId":"01a2ba0d-ca3e-7ff3-bfc8-bbe89a419a6a","hash":"80ec0b17bd8e7581e5a153bad74a11981896d83aaa5f3a77203ac3b249966922","dryRunId":"01a2ba0d-ca46-789e-90f4-4daed8167c96","options":{"canary":5,"parallel":32,"pauseShare":0.2,"force":false,"canaryWaitMs":30000},"$erasable":"54dcc1842c0efdec5cdffaa01e4ae1822ba7a934db7fea95cbdff3e36ac10512"}', 'dbdbbd3139479465197a2e280f77ad21e680b7610b3c9b315a10a28c65bd1e36', 'dd0de9a263b04a0c086bc660286ad5f164a37f6545bd5b79670a9d2ee64ac6c8'),
	(6, '2026-12-28 00:30:00.710144+00', 'bob@example.com', 'approval', 'approval 01a2ba0d-ddec-7b6b-9f62-9a72a1ddfcd4', NULL, 'approved', '{"requestedBy":"ada@example.com"}', 'dd0de9a263b04a0c086bc660286ad5f164a37f6545bd5b79670a9d2ee64ac6c8', '1986d036eb2b30c19d2af35f27424730d3ddada88f06948d0418fa43005e023d');
INSERT INTO sagascope.audit_value VALUES
	(1, '4e5f6ca06997c32d30acd10e19708e43', 'schedule:market/suspended', 'holiday', '{}', NULL),
	(2, '9965aa60bd7606d99ba6792684cfe521', 'schedule:market/active', 'first report', '{"subject":"active-manual-2026-12-28T00:29:51Z"}', NULL),
	(3, '74302707e605c2ebbbf06b042425cc70', 'erasure 01a2ba0d-c9ad-7728-bffe-1e84193681ee', 'customer request', '{"field":null,"subjects":1,"counts":{"instances":1,"history":5,"events":6,"deliveries":0,"scheduledEvents":0,"timers":0,"calls":4,"receipts":1,"deadLetters":0,"outboxMessages":0,"commands":0,"bulkJobs":0,"searchFields":0,"notes":0,"auditEntries":0},"abandoned":{"runningInstances":0,"openDeadLetters":0,"pendingCalls":0,"pendingMessages":0},"auditEntries":[]}', NULL),
	(5, 'ae1d113d39f5cb8869237f1c0a8ee40c', 'approval 01a2ba0d-ddec-7b6b-9f62-9a72a1ddfcd4', 'refund', '{"permission":"replay","targetId":"01a2ba0d-ca3e-7ff3-bfc8-bbe89a419a6a","hash":"80ec0b17bd8e7581e5a153bad74a11981896d83aaa5f3a77203ac3b249966922","dryRunId":"01a2ba0d-ca46-789e-90f4-4daed8167c96","options":{"canary":5,"parallel":32,"pauseShare":0.2,"force":false,"canaryWaitMs":30000}}', NULL);
INSERT INTO sagascope.dead_letter VALUES
	('01a2ba0d-b998-72da-8df8-f581bec03ec4', 'market', 'order', 'call:order/lost/charge/2', 'effect', 'unknown_outcome', 'order', 'lost', 1, '0.0.0', 'sha256:d9a57a6cfe0138bbcb22b1e764e3ac44bf4adf9f6fb9be182648e8eaaf543f13', 3, '{compensating.reserve}', NULL, 'invoke.charge', '01a2ba0d-b914-769d-8f55-9a1d41ed0fba', 'order/lost', NULL, 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: failed","at":"2026-12-28T00:29:51.384Z","attempt":1,"source":"charge"}]', 'b08b2c579e23c1f2a42596e81e794e40.9d299bd7', 'UnknownOutcome: step ''charge'' may have taken effect and was not compensated: failed', NULL, '[]', '{"status":"active","value":{"compensating":"reserve"},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{},"attempt_ship":0},"children":{"compensate_reserve":{"src":"compensate_reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', NULL, NULL, '2026-12-28 00:29:51.411444+00', '2026-12-28 00:29:51.411444+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ba0d-b9a1-70dc-aaa8-5ef9f38fa2d3', 'market', 'order', 'call:order/approved/charge/2', 'effect', 'unknown_outcome', 'order', 'approved', 1, '0.0.0', 'sha256:d9a57a6cfe0138bbcb22b1e764e3ac44bf4adf9f6fb9be182648e8eaaf543f13', 3, '{compensating.reserve}', NULL, 'invoke.charge', '01a2ba0d-b924-795f-9291-8c5c457c7433', 'order/approved', NULL, 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: failed","at":"2026-12-28T00:29:51.393Z","attempt":1,"source":"charge"}]', 'b08b2c579e23c1f2a42596e81e794e40.9d299bd7', 'UnknownOutcome: step ''charge'' may have taken effect and was not compensated: failed', NULL, '[]', '{"status":"active","value":{"compensating":"reserve"},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{},"attempt_ship":0},"children":{"compensate_reserve":{"src":"compensate_reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', NULL, NULL, '2026-12-28 00:29:51.416003+00', '2026-12-28 00:29:51.416003+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ba0d-b9fc-710a-8d7a-3d1df3835a93', 'market', 'order', 'effect:17', 'effect', 'paused', 'order', 'paused', 1, '0.0.0', 'sha256:d9a57a6cfe0138bbcb22b1e764e3ac44bf4adf9f6fb9be182648e8eaaf543f13', 2, '{steps.charge}', NULL, 'invoke.charge', '01a2ba0d-b95f-7ec4-960f-5ca2858646ab', 'order/paused', 17, 1, '[{"name":"TypeError","message":"total is undefined","at":"2026-12-28T00:29:51.484Z","attempt":1,"source":"charge","stack":"at Object.paused charge (project.ts:25:41)\nat <anonymous> (project.ts:43:37)","outcomeUnknown":true}]', '12352aabf36ea512abdb4aafed5f8566.9d299bd7', 'TypeError: total is undefined', '{"specversion":"1.0","id":"01a2ba0d-b95f-7ec4-960f-5ca2858646ab","type":"sagascope.start","source":"sagascope/client","subject":"paused","time":"2026-12-28T00:29:51.327Z","datacontenttype":"application/json","data":{},"correlationid":"order/paused"}', '[]', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', '\x01026b31abdc6b08cf118f0307529bbf6879cd48da9aa9c14eef03236f8d228bec21a7a0670bd6a213582e7e76b61ba3f3c7d76a9484a506ad48d76069383595ed9642c394f96f9455bb20daf39d9fecc6d2203619d365ee1f004f0fad633505f6b6709419a4f56bbd7f8c21d7efb067d351601fb0cc36e1865724a7b0d61fef20246378b206986f7c9a44750a58974ca6eaa1f9182d3063d3fb75196fd3dd30f1d0e4cbe418061218a0a99eb28030a2b1be786c4a410eab5a1ed1e2531ffeb21c1b849693ecbf0d10c2005fc1bb6cee810896a8bd119c0f3570df2eb6ae7151db5e77cfee8559f2ae6d92485aeb02ac3e6d50678b95241df4861597676666b61593cb0be7fca3e904d3681719c8e7b84ad54f5fc99f6a14fb', 'k1', '2026-12-28 00:29:51.494364+00', '2026-12-28 00:29:51.494364+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ba0d-ba3e-7b63-b201-2defd53b9440', 'market', 'payroll', 'call:payroll/lost-item/pay[1]/1', 'effect', 'unknown_outcome', 'payroll', 'lost-item', 2, '0.0.0', 'sha256:536d61d80bd160d691fd2bb1f9b674628a13946c311b585e79d8efcf82d5547c', 1, '{}', NULL, 'invoke.pay', '01a2ba0d-b973-7dcc-92e6-8c60a863274b', NULL, NULL, 1, '[{"name":"UnknownOutcome","message":"step ''pay[1]'' may have taken effect and was not compensated: failed","at":"2026-12-28T00:29:51.550Z","attempt":1,"source":"pay"}]', '7c68d9288a1c6d3330b19e26fa7f9ab4.e2ce37b0', 'UnknownOutcome: step ''pay[1]'' may have taken effect and was not compensated: failed', NULL, '[]', NULL, NULL, NULL, '2026-12-28 00:29:51.557899+00', '2026-12-28 00:29:51.557899+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ba0d-ba50-7517-afea-8fddb6dabf7a', 'market', 'express', 'effect:express:debit:01a2ba0d-b9d0-78d0-b1ad-04fb70a5c7d7:undo-unconfirmed', 'effect', 'unknown_outcome', 'express', 'unanswered', 4, '0.0.0', 'sha256:7819bae36be7174b7d5313c8c7b73fdf094053ea20ac33f06d12c6387030c750', 2, '{failed}', NULL, 'express.debit', '01a2ba0d-b985-73cb-aac8-317ff17d11e5', 'express/unanswered', NULL, 1, '[{"name":"UnknownOutcome","message":"step ''debit'' may have taken effect and was not compensated: bank did not reply to ''express.debit'' in time","at":"2026-12-28T00:29:51.568Z","attempt":1,"source":"express.debit"}]', 'a30931594442ae1c90bdd3a5c47aa5bb.07029a57', 'UnknownOutcome: step ''debit'' may have taken effect and was not compensated: bank did not reply to ''express.debit'' in time', NULL, '[]', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"debit","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''express.debit'' in time"},"input":{},"command_debit":{}},"children":{},"historyValue":{},"stepCalls":{"debit":{"revision":1,"requestId":"express:debit:01a2ba0d-b9d0-78d0-b1ad-04fb70a5c7d7"}}}', NULL, NULL, '2026-12-28 00:29:51.576451+00', '2026-12-28 00:29:51.576451+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ba0d-ba68-73b4-82c6-fe3a645c09c8', 'market', 'order', 'state:order/stuck/6', 'state', 'dead_letter_state', 'order', 'stuck', 1, '0.0.0', 'sha256:d9a57a6cfe0138bbcb22b1e764e3ac44bf4adf9f6fb9be182648e8eaaf543f13', 6, '{compensationFailed}', NULL, 'error.platform.compensate_charge', '01a2ba0d-b963-725f-910d-93ccf7d6f19d', 'order/stuck', NULL, 1, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-28T00:29:51.536Z","attempt":1,"source":"ship","stack":"at Object.refuse (project.ts:10:37)\nat <anonymous> (project.ts:43:37)"}, {"name":"NonRetryableError","message":"declined","at":"2026-12-28T00:29:51.589Z","attempt":1,"source":"compensate_charge","stack":"at Object.refuse (project.ts:10:37)\nat <anonymous> (project.ts:43:37)"}]', 'bee8951230c407f8a1e4df6b68a32859.403c64c6', 'NonRetryableError: declined', NULL, '[]', '{"status":"done","value":"compensationFailed","context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{},"attempt_ship":1,"attempt_ship_final":true},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2},"ship":{"revision":3}}}', NULL, NULL, '2026-12-28 00:29:51.599604+00', '2026-12-28 00:29:51.599604+00', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.dead_letter_occurrence VALUES
	('01a2ba0d-b998-72da-8df8-f581bec03ec4', 1, '2026-12-28 00:29:51.413146+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: failed","at":"2026-12-28T00:29:51.384Z","attempt":1,"source":"charge"}]'),
	('01a2ba0d-b9a1-70dc-aaa8-5ef9f38fa2d3', 1, '2026-12-28 00:29:51.416279+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''charge'' may have taken effect and was not compensated: failed","at":"2026-12-28T00:29:51.393Z","attempt":1,"source":"charge"}]'),
	('01a2ba0d-b9fc-710a-8d7a-3d1df3835a93', 1, '2026-12-28 00:29:51.495407+00', 'paused', 1, '[{"name":"TypeError","message":"total is undefined","at":"2026-12-28T00:29:51.484Z","attempt":1,"source":"charge","stack":"at Object.paused charge (project.ts:25:41)\nat <anonymous> (project.ts:43:37)","outcomeUnknown":true}]'),
	('01a2ba0d-ba3e-7b63-b201-2defd53b9440', 1, '2026-12-28 00:29:51.558484+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''pay[1]'' may have taken effect and was not compensated: failed","at":"2026-12-28T00:29:51.550Z","attempt":1,"source":"pay"}]'),
	('01a2ba0d-ba50-7517-afea-8fddb6dabf7a', 1, '2026-12-28 00:29:51.576903+00', 'unknown_outcome', 1, '[{"name":"UnknownOutcome","message":"step ''debit'' may have taken effect and was not compensated: bank did not reply to ''express.debit'' in time","at":"2026-12-28T00:29:51.568Z","attempt":1,"source":"express.debit"}]'),
	('01a2ba0d-ba68-73b4-82c6-fe3a645c09c8', 1, '2026-12-28 00:29:51.599973+00', 'dead_letter_state', 1, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-28T00:29:51.536Z","attempt":1,"source":"ship","stack":"at Object.refuse (project.ts:10:37)\nat <anonymous> (project.ts:43:37)"}, {"name":"NonRetryableError","message":"declined","at":"2026-12-28T00:29:51.589Z","attempt":1,"source":"compensate_charge","stack":"at Object.refuse (project.ts:10:37)\nat <anonymous> (project.ts:43:37)"}]');
INSERT INTO sagascope.delivery_claim VALUES
	('vm:18052:8fdb5bd3', 'market', '{18}', false, '2026-12-28 00:30:03.743486+00');
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES
	(1, 'market', 40, 'report', 'active-manual-2026-12-28T00:29:51Z', 1, 'send', 'invoke', 'send', '{"input":null,"event":{"type":"xstate.init","payload":{"scheduledFor":"2026-12-28T00:29:51Z"}},"context":{"results":{},"compensated":[],"error":null,"input":{"scheduledFor":"2026-12-28T00:29:51Z"}}}', 'report/active-manual-2026-12-28T00:29:51Z/send/1', 'market/active-manual-2026-12-28T00:29:51Z', 0, 'done', 1, '2026-12-28 00:29:51.286622+00', NULL, 1, NULL, '2026-12-28 00:29:51.286622+00', '2026-12-28 00:29:51.286583+00', '2026-12-28 00:29:51.303123+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(2, 'market', 29, 'order', 'lost', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/lost/reserve/1', '01a2ba0d-b914-769d-8f55-9a1d41ed0fba', 0, 'done', 1, '2026-12-28 00:29:51.328397+00', NULL, 1, NULL, '2026-12-28 00:29:51.328397+00', '2026-12-28 00:29:51.328388+00', '2026-12-28 00:29:51.335866+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(3, 'market', 41, 'order', 'approved', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/approved/reserve/1', '01a2ba0d-b924-795f-9291-8c5c457c7433', 0, 'done', 1, '2026-12-28 00:29:51.32845+00', NULL, 1, NULL, '2026-12-28 00:29:51.32845+00', '2026-12-28 00:29:51.328449+00', '2026-12-28 00:29:51.335968+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(4, 'market', 29, 'order', 'lost', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/lost/charge/2', '01a2ba0d-b914-769d-8f55-9a1d41ed0fba', 0, 'failed', 1, '2026-12-28 00:29:51.337181+00', NULL, 1, NULL, '2026-12-28 00:29:51.337181+00', '2026-12-28 00:29:51.337175+00', '2026-12-28 00:29:51.402725+00', NULL, '[{"name":"Error","message":"failed","code":"ECONNRESET","at":"2026-12-28T00:29:51.381Z","attempt":1,"source":"charge","stack":"at Object.<anonymous> (project.ts:11:69)\nat <anonymous> (project.ts:43:37)","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(5, 'market', 41, 'order', 'approved', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/approved/charge/2', '01a2ba0d-b924-795f-9291-8c5c457c7433', 0, 'failed', 1, '2026-12-28 00:29:51.337226+00', NULL, 1, NULL, '2026-12-28 00:29:51.337226+00', '2026-12-28 00:29:51.337224+00', '2026-12-28 00:29:51.402802+00', NULL, '[{"name":"Error","message":"failed","code":"ECONNRESET","at":"2026-12-28T00:29:51.392Z","attempt":1,"source":"charge","stack":"at Object.<anonymous> (project.ts:11:69)\nat <anonymous> (project.ts:43:37)","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(6, 'market', 29, 'order', 'lost', 3, 'compensate_reserve', 'invoke', 'compensate_reserve', '{"input":null,"event":{"type":"error.platform.charge","payload":{"name":"Error","message":"failed","code":"ECONNRESET"}},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{},"attempt_ship":0},"stepIdempotencyKey":"order/lost/reserve/1"}', 'order/lost/compensate_reserve/3', '01a2ba0d-b914-769d-8f55-9a1d41ed0fba', 0, 'done', 1, '2026-12-28 00:29:51.40872+00', NULL, 1, NULL, '2026-12-28 00:29:51.40872+00', '2026-12-28 00:29:51.408693+00', '2026-12-28 00:29:51.443604+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(7, 'market', 41, 'order', 'approved', 3, 'compensate_reserve', 'invoke', 'compensate_reserve', '{"input":null,"event":{"type":"error.platform.charge","payload":{"name":"Error","message":"failed","code":"ECONNRESET"}},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{},"attempt_ship":0},"stepIdempotencyKey":"order/approved/reserve/1"}', 'order/approved/compensate_reserve/3', '01a2ba0d-b924-795f-9291-8c5c457c7433', 0, 'done', 1, '2026-12-28 00:29:51.408773+00', NULL, 1, NULL, '2026-12-28 00:29:51.408773+00', '2026-12-28 00:29:51.408772+00', '2026-12-28 00:29:51.443678+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(14, 'market', 8, 'payroll', 'lost-item', 1, 'pay[1]', 'invoke', 'pay', '{"input":"b","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"12","index":1}}', 'payroll/lost-item/pay/1/1', '01a2ba0d-b973-7dcc-92e6-8c60a863274b', 0, 'failed', 1, '2026-12-28 00:29:51.508225+00', NULL, 2, NULL, '2026-12-28 00:29:51.433578+00', '2026-12-28 00:29:51.520425+00', '2026-12-28 00:29:51.552408+00', NULL, '[{"name":"Error","message":"failed","code":"ECONNRESET","at":"2026-12-28T00:29:51.546Z","attempt":1,"source":"pay","stack":"at Object.<anonymous> (project.ts:11:69)\nat <anonymous> (project.ts:43:37)","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, '{"next": "pay[2]", "isItem": true}', '', NULL),
	(10, 'market', 6, 'order', 'stuck', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/stuck/reserve/1', '01a2ba0d-b963-725f-910d-93ccf7d6f19d', 0, 'done', 1, '2026-12-28 00:29:51.427178+00', NULL, 1, NULL, '2026-12-28 00:29:51.427178+00', '2026-12-28 00:29:51.427172+00', '2026-12-28 00:29:51.45577+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(13, 'market', 8, 'payroll', 'lost-item', 1, 'pay[0]', 'invoke', 'pay', '{"input":"a","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"12","index":0}}', 'payroll/lost-item/pay/1/0', '01a2ba0d-b973-7dcc-92e6-8c60a863274b', 0, 'done', 1, '2026-12-28 00:29:51.433524+00', NULL, 2, NULL, '2026-12-28 00:29:51.433524+00', '2026-12-28 00:29:51.45181+00', '2026-12-28 00:29:51.501436+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "isItem": true}', '', NULL),
	(12, 'market', 8, 'payroll', 'lost-item', 1, 'pay', 'invoke', 'forEach_pay', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'payroll/lost-item/pay/1', '01a2ba0d-b973-7dcc-92e6-8c60a863274b', 0, 'failed', 1, '2026-12-28 00:29:51.553613+00', NULL, 3, NULL, '2026-12-28 00:29:51.427225+00', '2026-12-28 00:29:51.582029+00', '2026-12-28 00:29:51.626632+00', NULL, '[{"name":"Error","message":"1 of 3 items failed: pay[1]: failed","code":"ECONNRESET","at":"2026-12-28T00:29:51.610Z","attempt":1,"source":"forEach_pay"}]', NULL, NULL, NULL, 0, false, NULL, '{"next": "pay[2]", "open": 0, "total": 3, "failed": 1, "isStopped": true, "succeeded": 1}', '', NULL),
	(36, 'market', 23, 'order', 'retrying', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/retrying/charge/2', '01a2ba0d-de0e-7f6c-9261-c51e47448d61', 0, 'done', 1, '2026-12-28 00:30:00.777222+00', NULL, 1, NULL, '2026-12-28 00:30:00.777222+00', '2026-12-28 00:30:00.777217+00', '2026-12-28 00:30:00.788618+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(38, 'market', 0, 'trial', 'waking', 1, 'open', 'invoke', 'open', '{"input":null,"event":{"type":"xstate.init","payload":{"until":"2026-12-28T00:30:20.734Z"}},"context":{"results":{},"compensated":[],"error":null,"input":{"until":"2026-12-28T00:30:20.734Z"}}}', 'trial/waking/open/1', '01a2ba0d-de1e-7503-a209-745bc369ae85', 0, 'done', 1, '2026-12-28 00:30:00.785253+00', NULL, 1, NULL, '2026-12-28 00:30:00.785253+00', '2026-12-28 00:30:00.785251+00', '2026-12-28 00:30:00.801365+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(40, 'market', 4, 'payroll', 'recalling', 1, 'pay[0]', 'invoke', 'pay', '{"input":"a","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"37","index":0}}', 'payroll/recalling/pay/1/0', '01a2ba0d-de1c-7381-83e9-0521c277e94b', 0, 'done', 1, '2026-12-28 00:30:00.804044+00', NULL, 2, NULL, '2026-12-28 00:30:00.804045+00', '2026-12-28 00:30:00.810495+00', '2026-12-28 00:30:00.81515+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "isItem": true}', '', NULL),
	(41, 'market', 4, 'payroll', 'recalling', 1, 'pay[1]', 'invoke', 'pay', '{"input":"b","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"37","index":1}}', 'payroll/recalling/pay/1/1', '01a2ba0d-de1c-7381-83e9-0521c277e94b', 0, 'done', 1, '2026-12-28 00:30:00.815965+00', NULL, 2, NULL, '2026-12-28 00:30:00.804101+00', '2026-12-28 00:30:00.816483+00', '2026-12-28 00:30:00.818087+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": "pay[2]", "isItem": true}', '', NULL),
	(42, 'market', 4, 'payroll', 'recalling', 1, 'pay[2]', 'invoke', 'pay', '{"input":"c","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"37","index":2}}', 'payroll/recalling/pay/1/2', '01a2ba0d-de1c-7381-83e9-0521c277e94b', 0, 'failed', 1, '2026-12-28 00:30:00.81829+00', NULL, 2, NULL, '2026-12-28 00:30:00.804112+00', '2026-12-28 00:30:00.818723+00', '2026-12-28 00:30:00.821098+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-28T00:30:00.820Z","attempt":1,"source":"pay","stack":"at Object.refuse (project.ts:10:37)\nat <anonymous> (project.ts:43:37)"}]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "isItem": true}', '', NULL),
	(37, 'market', 4, 'payroll', 'recalling', 1, 'pay', 'invoke', 'forEach_pay', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'payroll/recalling/pay/1', '01a2ba0d-de1c-7381-83e9-0521c277e94b', 0, 'failed', 1, '2026-12-28 00:30:00.821923+00', NULL, 3, NULL, '2026-12-28 00:30:00.785212+00', '2026-12-28 00:30:00.822605+00', '2026-12-28 00:30:00.833386+00', NULL, '[{"name":"NonRetryableError","message":"1 of 3 items failed: pay[2]: declined","at":"2026-12-28T00:30:00.832Z","attempt":1,"source":"forEach_pay"}]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "open": 0, "total": 3, "failed": 1, "isStopped": true, "succeeded": 2}', '', NULL),
	(8, 'market', 0, 'order', 'gateway', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/gateway/reserve/1', '01a2ba0d-b92b-7c18-b6f8-d86dfee05227', 0, 'done', 1, '2026-12-28 00:29:51.40879+00', NULL, 1, NULL, '2026-12-28 00:29:51.40879+00', '2026-12-28 00:29:51.408789+00', '2026-12-28 00:29:51.443693+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(9, 'market', 26, 'order', 'paused', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/paused/reserve/1', '01a2ba0d-b95f-7ec4-960f-5ca2858646ab', 0, 'done', 1, '2026-12-28 00:29:51.408798+00', NULL, 1, NULL, '2026-12-28 00:29:51.408798+00', '2026-12-28 00:29:51.408797+00', '2026-12-28 00:29:51.443789+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(18, 'market', 8, 'trial', 'sleeping', 1, 'open', 'invoke', 'open', '{"input":null,"event":{"type":"xstate.init","payload":{"until":"2126-01-01"}},"context":{"results":{},"compensated":[],"error":null,"input":{"until":"2126-01-01"}}}', 'trial/sleeping/open/1', '01a2ba0d-b98a-72f5-bc11-65a8c6be46c4', 0, 'done', 1, '2026-12-28 00:29:51.448106+00', NULL, 1, NULL, '2026-12-28 00:29:51.448106+00', '2026-12-28 00:29:51.448105+00', '2026-12-28 00:29:51.488642+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(16, 'market', 0, 'order', 'gateway', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/gateway/charge/2', '01a2ba0d-b92b-7c18-b6f8-d86dfee05227', 0, 'failed', 1, '2026-12-28 00:29:51.448025+00', NULL, 1, NULL, '2026-12-28 00:29:51.448025+00', '2026-12-28 00:29:51.448021+00', '2026-12-28 00:29:51.48873+00', NULL, '[{"name":"Error","message":"failed","at":"2026-12-28T00:29:51.473Z","attempt":1,"source":"charge","stack":"at Object.gateway charge (project.ts:11:69)\nat <anonymous> (project.ts:43:37)"}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(17, 'market', 26, 'order', 'paused', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/paused/charge/2', '01a2ba0d-b95f-7ec4-960f-5ca2858646ab', 0, 'dead', 1, '2026-12-28 00:29:51.448095+00', NULL, 1, NULL, '2026-12-28 00:29:51.448095+00', '2026-12-28 00:29:51.448094+00', '2026-12-28 00:29:51.488746+00', NULL, '[{"name":"TypeError","message":"total is undefined","at":"2026-12-28T00:29:51.484Z","attempt":1,"source":"charge","stack":"at Object.paused charge (project.ts:25:41)\nat <anonymous> (project.ts:43:37)","outcomeUnknown":true}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(19, 'market', 6, 'order', 'stuck', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/stuck/charge/2', '01a2ba0d-b963-725f-910d-93ccf7d6f19d', 0, 'done', 1, '2026-12-28 00:29:51.456529+00', NULL, 1, NULL, '2026-12-28 00:29:51.456529+00', '2026-12-28 00:29:51.456524+00', '2026-12-28 00:29:51.501347+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(21, 'market', 0, 'order', 'gateway', 3, 'compensate_reserve', 'invoke', 'compensate_reserve', '{"input":null,"event":{"type":"error.platform.charge","payload":{"name":"Error","message":"failed"}},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed"},"input":{},"attempt_ship":0},"stepIdempotencyKey":"order/gateway/reserve/1"}', 'order/gateway/compensate_reserve/3', '01a2ba0d-b92b-7c18-b6f8-d86dfee05227', 0, 'done', 1, '2026-12-28 00:29:51.492285+00', NULL, 1, NULL, '2026-12-28 00:29:51.492285+00', '2026-12-28 00:29:51.49226+00', '2026-12-28 00:29:51.52383+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(22, 'market', 6, 'order', 'stuck', 3, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/stuck/ship/3', '01a2ba0d-b963-725f-910d-93ccf7d6f19d', 0, 'failed', 1, '2026-12-28 00:29:51.506951+00', NULL, 1, NULL, '2026-12-28 00:29:51.506951+00', '2026-12-28 00:29:51.506944+00', '2026-12-28 00:29:51.541984+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-28T00:29:51.536Z","attempt":1,"source":"ship","stack":"at Object.refuse (project.ts:10:37)\nat <anonymous> (project.ts:43:37)"}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(25, 'market', 6, 'order', 'stuck', 5, 'compensate_charge', 'invoke', 'compensate_charge', '{"input":null,"event":{"type":"after.shipRetryDelay"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_ship":1,"attempt_ship_final":true},"stepIdempotencyKey":"order/stuck/charge/2"}', 'order/stuck/compensate_charge/5', '01a2ba0d-b963-725f-910d-93ccf7d6f19d', 0, 'failed', 1, '2026-12-28 00:29:51.575974+00', NULL, 1, NULL, '2026-12-28 00:29:51.575975+00', '2026-12-28 00:29:51.575967+00', '2026-12-28 00:29:51.593793+00', NULL, '[{"name":"NonRetryableError","message":"declined","at":"2026-12-28T00:29:51.589Z","attempt":1,"source":"compensate_charge","stack":"at Object.refuse (project.ts:10:37)\nat <anonymous> (project.ts:43:37)"}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(39, 'market', 23, 'order', 'retrying', 3, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"before"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/retrying/ship/3', '01a2ba0d-de0e-7f6c-9261-c51e47448d61', 0, 'failed', 1, '2026-12-28 00:30:00.790689+00', NULL, 1, NULL, '2026-12-28 00:30:00.790689+00', '2026-12-28 00:30:00.790684+00', '2026-12-28 00:30:00.809372+00', NULL, '[{"name":"Error","message":"failed","at":"2026-12-28T00:30:00.808Z","attempt":1,"source":"ship","stack":"at Object.retrying ship (project.ts:11:69)\nat <anonymous> (project.ts:43:37)"}]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(27, 'market', 8, 'payroll', 'lost-item', 2, 'compensate_pay[0]', 'invoke', 'compensate_pay', '{"input":"a","event":{"type":"error.platform.pay"},"context":{},"forEach":{"groupId":"26","index":0,"result":"before"},"stepIdempotencyKey":"payroll/lost-item/pay/1/0"}', 'payroll/lost-item/compensate_pay/2/0', '01a2ba0d-b973-7dcc-92e6-8c60a863274b', 0, 'done', 1, '2026-12-28 00:29:51.635695+00', NULL, 2, NULL, '2026-12-28 00:29:51.635695+00', '2026-12-28 00:29:51.639591+00', '2026-12-28 00:29:51.651129+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "isItem": true}', '', NULL),
	(26, 'market', 8, 'payroll', 'lost-item', 2, 'compensate_pay', 'invoke', 'forEach_compensate_pay', '{"input":null,"event":{"type":"error.platform.pay","payload":{"name":"Error","message":"1 of 3 items failed: pay[1]: failed","code":"ECONNRESET"}},"context":{"results":{},"compensated":[],"error":{"step":"pay","reason":"error","type":"Error","message":"1 of 3 items failed: pay[1]: failed","code":"ECONNRESET"},"input":{}},"stepIdempotencyKey":"payroll/lost-item/pay/1"}', 'payroll/lost-item/compensate_pay/2', '01a2ba0d-b973-7dcc-92e6-8c60a863274b', 0, 'done', 1, '2026-12-28 00:29:51.651395+00', NULL, 3, NULL, '2026-12-28 00:29:51.6275+00', '2026-12-28 00:29:51.655384+00', '2026-12-28 00:29:51.660336+00', '{"unconfirmedItems":1}', '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "open": 0, "total": 1, "failed": 0, "succeeded": 1}', '', NULL),
	(28, 'market', 26, 'report', 'active-2026-12-28T00:30:00Z', 1, 'send', 'invoke', 'send', '{"input":null,"event":{"type":"xstate.init","payload":{"scheduledFor":"2026-12-28T00:30:00Z"}},"context":{"results":{},"compensated":[],"error":null,"input":{"scheduledFor":"2026-12-28T00:30:00Z"}}}', 'report/active-2026-12-28T00:30:00Z/send/1', 'market/active-2026-12-28T00:30:00Z', 0, 'done', 1, '2026-12-28 00:30:00.024542+00', NULL, 1, NULL, '2026-12-28 00:30:00.024542+00', '2026-12-28 00:30:00.024497+00', '2026-12-28 00:30:00.027565+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(29, 'market', 11, 'order', 'cancelling', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/cancelling/reserve/1', '01a2ba0d-de07-78b5-9139-3481e572a23e', 0, 'done', 1, '2026-12-28 00:30:00.726439+00', NULL, 1, NULL, '2026-12-28 00:30:00.726439+00', '2026-12-28 00:30:00.726432+00', '2026-12-28 00:30:00.728428+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(31, 'market', 23, 'order', 'retrying', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/retrying/reserve/1', '01a2ba0d-de0e-7f6c-9261-c51e47448d61', 0, 'done', 1, '2026-12-28 00:30:00.750511+00', NULL, 1, NULL, '2026-12-28 00:30:00.750511+00', '2026-12-28 00:30:00.750502+00', '2026-12-28 00:30:00.766876+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, NULL, '', NULL),
	(35, 'market', 59, 'payroll', 'paying', 1, 'pay[2]', 'invoke', 'pay', '{"input":"c","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"32","index":2}}', 'payroll/paying/pay/1/2', '01a2ba0d-de10-7c58-a5ec-5bc26ac9f360', 0, 'waiting', 0, '2026-12-28 00:30:00.775391+00', NULL, 1, NULL, '2026-12-28 00:30:00.775391+00', NULL, NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "isItem": true}', '', NULL),
	(33, 'market', 59, 'payroll', 'paying', 1, 'pay[0]', 'invoke', 'pay', '{"input":"a","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"32","index":0}}', 'payroll/paying/pay/1/0', '01a2ba0d-de10-7c58-a5ec-5bc26ac9f360', 0, 'done', 1, '2026-12-28 00:30:00.775301+00', NULL, 2, NULL, '2026-12-28 00:30:00.775301+00', '2026-12-28 00:30:00.791122+00', '2026-12-28 00:30:00.81266+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "isItem": true}', '', NULL),
	(32, 'market', 59, 'payroll', 'paying', 1, 'pay', 'invoke', 'forEach_pay', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{}}}', 'payroll/paying/pay/1', '01a2ba0d-de10-7c58-a5ec-5bc26ac9f360', 0, 'pending', 0, '9999-01-01 00:00:00+00', NULL, 2, NULL, '2026-12-28 00:30:00.750582+00', '2026-12-28 00:30:00.75058+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": "pay[2]", "open": 1, "total": 3, "failed": 0, "succeeded": 1}', '', NULL),
	(44, 'market', 4, 'payroll', 'recalling', 2, 'compensate_pay[1]', 'invoke', 'compensate_pay', '{"input":"b","event":{"type":"error.platform.pay"},"context":{},"forEach":{"groupId":"43","index":1,"result":"before"},"stepIdempotencyKey":"payroll/recalling/pay/1/1"}', 'payroll/recalling/compensate_pay/2/1', '01a2ba0d-de1c-7381-83e9-0521c277e94b', 0, 'done', 1, '2026-12-28 00:30:00.836167+00', NULL, 2, NULL, '2026-12-28 00:30:00.836167+00', '2026-12-28 00:30:00.841938+00', '2026-12-28 00:30:00.846615+00', '"before"', '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "isItem": true}', '', NULL),
	(34, 'market', 59, 'payroll', 'paying', 1, 'pay[1]', 'invoke', 'pay', '{"input":"b","event":{"type":"xstate.init"},"context":{},"forEach":{"groupId":"32","index":1}}', 'payroll/paying/pay/1/1', '01a2ba0d-de10-7c58-a5ec-5bc26ac9f360', 0, 'pending', 1, '2026-12-28 00:30:00.813769+00', 'vm:18052:8fdb5bd3', 2, '2026-12-28 00:30:17.24919+00', '2026-12-28 00:30:00.775377+00', '2026-12-28 00:30:00.816554+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": "pay[2]", "isItem": true}', '', NULL),
	(45, 'market', 4, 'payroll', 'recalling', 2, 'compensate_pay[0]', 'invoke', 'compensate_pay', '{"input":"a","event":{"type":"error.platform.pay"},"context":{},"forEach":{"groupId":"43","index":0,"result":"before"},"stepIdempotencyKey":"payroll/recalling/pay/1/0"}', 'payroll/recalling/compensate_pay/2/0', '01a2ba0d-de1c-7381-83e9-0521c277e94b', 0, 'pending', 1, '2026-12-28 00:30:00.846864+00', 'vm:18052:8fdb5bd3', 2, '2026-12-28 00:30:17.249235+00', '2026-12-28 00:30:00.836214+00', '2026-12-28 00:30:00.848672+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "isItem": true}', '', NULL),
	(30, 'market', 11, 'order', 'cancelling', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"before"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0}}', 'order/cancelling/charge/2', '01a2ba0d-de07-78b5-9139-3481e572a23e', 0, 'pending', 1, '2026-12-28 00:30:00.730856+00', 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:17.249228+00', '2026-12-28 00:30:00.730856+00', '2026-12-28 00:30:00.730849+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, NULL, 'withdrawn', NULL),
	(43, 'market', 4, 'payroll', 'recalling', 2, 'compensate_pay', 'invoke', 'forEach_compensate_pay', '{"input":null,"event":{"type":"error.platform.pay","payload":{"name":"NonRetryableError","message":"1 of 3 items failed: pay[2]: declined"}},"context":{"results":{},"compensated":[],"error":{"step":"pay","reason":"error","type":"NonRetryableError","message":"1 of 3 items failed: pay[2]: declined"},"input":{}},"stepIdempotencyKey":"payroll/recalling/pay/1"}', 'payroll/recalling/compensate_pay/2', '01a2ba0d-de1c-7381-83e9-0521c277e94b', 0, 'pending', 0, '9999-01-01 00:00:00+00', NULL, 2, NULL, '2026-12-28 00:30:00.834048+00', '2026-12-28 00:30:00.834043+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL, '{"next": null, "open": 1, "total": 2, "failed": 0, "succeeded": 1}', '', NULL);
INSERT INTO sagascope.erased_message VALUES
	('\xd2523107358410f68e1cbcaaa9b938a702b6fdb6802f70a251d6dc229bd69f9c', '2026-12-28 01:29:55.614521+00'),
	('\xfd19847dc3e5679676d8c74e4bcc1df91ed8459a32569b9be47185ad48e5b902', '2027-01-04 00:29:55.585605+00'),
	('\xdb28eab3130d1abe9aa6030ab1dc9cbb141c0907237332597bd112ef67a905b1', '2027-01-04 00:29:55.585605+00'),
	('\xf800496549cb1f1f647032ecfda7c86331aaa7a9f4a54b7a4b94504b2bcfb812', '2027-01-04 00:29:55.585605+00'),
	('\x8066957135e1ea7e5238db51028a8825ac0cd3e0e7d41aa9b0f7046b2a9b46c4', '2027-01-04 00:29:55.585605+00'),
	('\x99e43cd0d61e23fdfdca4f0540e2245a1f4955ef6ffa81c6a868e89b223a8844', '2027-01-04 00:29:55.585605+00'),
	('\x6a527922d75148722b41ae223879f20389855f87c5d6ce155854473f590bde0a', '2027-01-04 00:29:55.585605+00'),
	('\x729dcd4e9cac70b598d686df1ec6d63b12556f2c280ef2d4d9bed347dfae7303', '2027-01-04 00:29:55.585605+00'),
	('\xfc4a1052044ce91a7fd03bd46dae09a2c0cbc29cc025a665c6137d77eef4d783', '2027-01-04 00:29:55.585605+00'),
	('\x22f948147d12efa622ea43178ad030263bae61d6f6d90f99b126dc53730acb9e', '2027-01-04 00:29:55.585605+00'),
	('\xa4b10b7b2003d4bb8faab2c052a519988d7cfbe46ff40f32345f3ab6a513710a', '2027-01-04 00:29:55.585605+00'),
	('\x16d0b5dbc8a7deb9f40d93034c28221c7551157c886525a0e03cf2ef178c65af', '2027-01-04 00:29:55.585605+00'),
	('\x721450b9664886f4a22412d0bf490f9688507808b66cb8b178eee37f7e4700eb', '2027-01-04 00:29:55.585605+00'),
	('\x5cb310acfa1e69c456dd8d19604d3b424c84eba7f344d14070e1adafb41ebeae', '2027-01-04 00:29:51.426518+00');
INSERT INTO sagascope.erasure VALUES
	('01a2ba0d-c9ad-7728-bffe-1e84193681ee', '42f475935af9b6dcfc86b5c92b02bc74d5e81ce6226fea1289252c496bdd9582', NULL, '{"instances":1,"history":5,"events":6,"deliveries":0,"scheduledEvents":0,"timers":0,"calls":4,"receipts":1,"deadLetters":0,"outboxMessages":0,"commands":0,"bulkJobs":0,"searchFields":0,"notes":0,"auditEntries":0}', 'cli:root', '2026-12-28 00:29:55.501781+00', '2026-12-29 00:29:55.501781+00', 'cli:root', '2026-12-28 00:29:55.628833+00');
INSERT INTO sagascope.event_p20261228 VALUES
	(1, '2026-12-28 00:29:51.208164+00', 'market/active-manual-2026-12-28T00:29:51Z', 'sagascope/schedule/active', 'sagascope.start', 'active-manual-2026-12-28T00:29:51Z', '@report', 'market/active-manual-2026-12-28T00:29:51Z', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"market/active-manual-2026-12-28T00:29:51Z","type":"sagascope.start","source":"sagascope/schedule/active","subject":"active-manual-2026-12-28T00:29:51Z","time":"2026-12-28T00:29:51.194Z","datacontenttype":"application/json","data":{"scheduledFor":"2026-12-28T00:29:51Z"}}'),
	(2, '2026-12-28 00:29:51.265601+00', '01a2ba0d-b914-769d-8f55-9a1d41ed0fba', 'sagascope/client', 'sagascope.start', 'lost', '@order', 'order/lost', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2ba0d-b914-769d-8f55-9a1d41ed0fba","type":"sagascope.start","source":"sagascope/client","subject":"lost","time":"2026-12-28T00:29:51.253Z","datacontenttype":"application/json","data":{},"correlationid":"order/lost"}'),
	(3, '2026-12-28 00:29:51.27349+00', '01a2ba0d-b924-795f-9291-8c5c457c7433', 'sagascope/client', 'sagascope.start', 'approved', '@order', 'order/approved', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2ba0d-b924-795f-9291-8c5c457c7433","type":"sagascope.start","source":"sagascope/client","subject":"approved","time":"2026-12-28T00:29:51.268Z","datacontenttype":"application/json","data":{},"correlationid":"order/approved"}'),
	(4, '2026-12-28 00:29:51.312428+00', '01a2ba0d-b943-76d9-acdb-fec68a4c86df', 'xsm/report', 'report.send.completed', 'active-manual-2026-12-28T00:29:51Z', 'events', 'market/active-manual-2026-12-28T00:29:51Z', 'market/active-manual-2026-12-28T00:29:51Z', 'report', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-b943-76d9-acdb-fec68a4c86df","type":"report.send.completed","source":"xsm/report","subject":"active-manual-2026-12-28T00:29:51Z","time":"2026-12-28T00:29:51.299Z","datacontenttype":"application/json","correlationid":"market/active-manual-2026-12-28T00:29:51Z","causationid":"market/active-manual-2026-12-28T00:29:51Z","machineid":"report","machineversion":"0.0.0","causationdepth":1}'),
	(5, '2026-12-28 00:29:51.315976+00', '01a2ba0d-b944-7e22-9aa7-cc9f24f4ccd9', 'xsm/report', 'xsm.report.transition.completed', 'active-manual-2026-12-28T00:29:51Z', 'events', 'market/active-manual-2026-12-28T00:29:51Z', 'market/active-manual-2026-12-28T00:29:51Z', 'report', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-b944-7e22-9aa7-cc9f24f4ccd9","type":"xsm.report.transition.completed","source":"xsm/report","subject":"active-manual-2026-12-28T00:29:51Z","time":"2026-12-28T00:29:51.300Z","datacontenttype":"application/json","data":{"results":{"send":"before"},"compensated":[],"error":null,"input":{"scheduledFor":"2026-12-28T00:29:51Z"}},"correlationid":"market/active-manual-2026-12-28T00:29:51Z","causationid":"market/active-manual-2026-12-28T00:29:51Z","machineid":"report","machineversion":"0.0.0","causationdepth":1}'),
	(6, '2026-12-28 00:29:51.319681+00', '01a2ba0d-b92b-7c18-b6f8-d86dfee05227', 'sagascope/client', 'sagascope.start', 'gateway', '@order', 'order/gateway', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2ba0d-b92b-7c18-b6f8-d86dfee05227","type":"sagascope.start","source":"sagascope/client","subject":"gateway","time":"2026-12-28T00:29:51.275Z","datacontenttype":"application/json","data":{},"correlationid":"order/gateway"}'),
	(7, '2026-12-28 00:29:51.328833+00', '01a2ba0d-b95f-7ec4-960f-5ca2858646ab', 'sagascope/client', 'sagascope.start', 'paused', '@order', 'order/paused', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2ba0d-b95f-7ec4-960f-5ca2858646ab","type":"sagascope.start","source":"sagascope/client","subject":"paused","time":"2026-12-28T00:29:51.327Z","datacontenttype":"application/json","data":{},"correlationid":"order/paused"}'),
	(8, '2026-12-28 00:29:51.332661+00', '01a2ba0d-b963-725f-910d-93ccf7d6f19d', 'sagascope/client', 'sagascope.start', 'stuck', '@order', 'order/stuck', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2ba0d-b963-725f-910d-93ccf7d6f19d","type":"sagascope.start","source":"sagascope/client","subject":"stuck","time":"2026-12-28T00:29:51.331Z","datacontenttype":"application/json","data":{},"correlationid":"order/stuck"}'),
	(9, '2026-12-28 00:29:51.336942+00', '01a2ba0d-b965-7b7e-91b7-0ad29fbc7789', 'xsm/order', 'order.reserve.completed', 'lost', 'events', 'order/lost', '01a2ba0d-b914-769d-8f55-9a1d41ed0fba', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-b965-7b7e-91b7-0ad29fbc7789","type":"order.reserve.completed","source":"xsm/order","subject":"lost","time":"2026-12-28T00:29:51.333Z","datacontenttype":"application/json","correlationid":"order/lost","causationid":"01a2ba0d-b914-769d-8f55-9a1d41ed0fba","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(10, '2026-12-28 00:29:51.337035+00', '01a2ba0d-b966-7f27-940f-60037f7b0859', 'xsm/order', 'order.reserve.completed', 'approved', 'events', 'order/approved', '01a2ba0d-b924-795f-9291-8c5c457c7433', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-b966-7f27-940f-60037f7b0859","type":"order.reserve.completed","source":"xsm/order","subject":"approved","time":"2026-12-28T00:29:51.334Z","datacontenttype":"application/json","correlationid":"order/approved","causationid":"01a2ba0d-b924-795f-9291-8c5c457c7433","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(12, '2026-12-28 00:29:51.348661+00', '01a2ba0d-b973-7dcc-92e6-8c60a863274b', 'sagascope/client', 'sagascope.start', 'lost-item', '@payroll', 'payroll/lost-item', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2ba0d-b973-7dcc-92e6-8c60a863274b","type":"sagascope.start","source":"sagascope/client","subject":"lost-item","time":"2026-12-28T00:29:51.347Z","datacontenttype":"application/json","data":{},"correlationid":"payroll/lost-item"}'),
	(13, '2026-12-28 00:29:51.36401+00', '01a2ba0d-b97e-70d2-8908-3b7176f1cddc', 'sagascope/client', 'sagascope.start', 'requesting', '@transfer', 'transfer/requesting', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2ba0d-b97e-70d2-8908-3b7176f1cddc","type":"sagascope.start","source":"sagascope/client","subject":"requesting","time":"2026-12-28T00:29:51.358Z","datacontenttype":"application/json","data":{},"correlationid":"transfer/requesting"}'),
	(14, '2026-12-28 00:29:51.366409+00', '01a2ba0d-b985-73cb-aac8-317ff17d11e5', 'sagascope/client', 'sagascope.start', 'unanswered', '@express', 'express/unanswered', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2ba0d-b985-73cb-aac8-317ff17d11e5","type":"sagascope.start","source":"sagascope/client","subject":"unanswered","time":"2026-12-28T00:29:51.365Z","datacontenttype":"application/json","data":{},"correlationid":"express/unanswered"}'),
	(15, '2026-12-28 00:29:51.373596+00', '01a2ba0d-b98a-72f5-bc11-65a8c6be46c4', 'sagascope/client', 'sagascope.start', 'sleeping', '@trial', 'trial/sleeping', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2ba0d-b98a-72f5-bc11-65a8c6be46c4","type":"sagascope.start","source":"sagascope/client","subject":"sleeping","time":"2026-12-28T00:29:51.370Z","datacontenttype":"application/json","data":{"until":"2126-01-01"},"correlationid":"trial/sleeping"}'),
	(16, '2026-12-28 00:29:51.407752+00', '01a2ba0d-b998-72da-8df8-f581bec03ec3', 'xsm/order', 'order.charge.failed', 'lost', 'events', 'order/lost', '01a2ba0d-b914-769d-8f55-9a1d41ed0fba', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2ba0d-b998-72da-8df8-f581bec03ec3","type":"order.charge.failed","source":"xsm/order","subject":"lost","time":"2026-12-28T00:29:51.384Z","datacontenttype":"application/json","correlationid":"order/lost","causationid":"01a2ba0d-b914-769d-8f55-9a1d41ed0fba","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(17, '2026-12-28 00:29:51.407903+00', '01a2ba0d-b9a1-70dc-aaa8-5ef9f38fa2d2', 'xsm/order', 'order.charge.failed', 'approved', 'events', 'order/approved', '01a2ba0d-b924-795f-9291-8c5c457c7433', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2ba0d-b9a1-70dc-aaa8-5ef9f38fa2d2","type":"order.charge.failed","source":"xsm/order","subject":"approved","time":"2026-12-28T00:29:51.393Z","datacontenttype":"application/json","correlationid":"order/approved","causationid":"01a2ba0d-b924-795f-9291-8c5c457c7433","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(52, '2026-12-28 00:30:00.776774+00', '01a2ba0d-de37-7acc-9eda-94ae01a291c8', 'xsm/order', 'order.reserve.completed', 'retrying', 'events', 'order/retrying', '01a2ba0d-de0e-7f6c-9261-c51e47448d61', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-de37-7acc-9eda-94ae01a291c8","type":"order.reserve.completed","source":"xsm/order","subject":"retrying","time":"2026-12-28T00:30:00.759Z","datacontenttype":"application/json","correlationid":"order/retrying","causationid":"01a2ba0d-de0e-7f6c-9261-c51e47448d61","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(18, '2026-12-28 00:29:51.447715+00', '01a2ba0d-b9cc-7174-88d6-c8392f3dd676', 'xsm/order', 'order.reserve.compensated', 'lost', 'events', 'order/lost', '01a2ba0d-b914-769d-8f55-9a1d41ed0fba', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2ba0d-b9cc-7174-88d6-c8392f3dd676","type":"order.reserve.compensated","source":"xsm/order","subject":"lost","time":"2026-12-28T00:29:51.436Z","datacontenttype":"application/json","correlationid":"order/lost","causationid":"01a2ba0d-b914-769d-8f55-9a1d41ed0fba","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(19, '2026-12-28 00:29:51.447842+00', '01a2ba0d-b9cc-7174-88d6-c8392f3dd677', 'xsm/order', 'xsm.order.transition.failed', 'lost', 'events', 'order/lost', '01a2ba0d-b914-769d-8f55-9a1d41ed0fba', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2ba0d-b9cc-7174-88d6-c8392f3dd677","type":"xsm.order.transition.failed","source":"xsm/order","subject":"lost","time":"2026-12-28T00:29:51.436Z","datacontenttype":"application/json","data":{"results":{"reserve":"before"},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{},"attempt_ship":0},"correlationid":"order/lost","causationid":"01a2ba0d-b914-769d-8f55-9a1d41ed0fba","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(20, '2026-12-28 00:29:51.447858+00', '01a2ba0d-b9cc-7174-88d6-c8392f3dd678', 'xsm/order', 'order.reserve.compensated', 'approved', 'events', 'order/approved', '01a2ba0d-b924-795f-9291-8c5c457c7433', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2ba0d-b9cc-7174-88d6-c8392f3dd678","type":"order.reserve.compensated","source":"xsm/order","subject":"approved","time":"2026-12-28T00:29:51.436Z","datacontenttype":"application/json","correlationid":"order/approved","causationid":"01a2ba0d-b924-795f-9291-8c5c457c7433","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(21, '2026-12-28 00:29:51.447875+00', '01a2ba0d-b9cc-7174-88d6-c8392f3dd679', 'xsm/order', 'xsm.order.transition.failed', 'approved', 'events', 'order/approved', '01a2ba0d-b924-795f-9291-8c5c457c7433', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2ba0d-b9cc-7174-88d6-c8392f3dd679","type":"xsm.order.transition.failed","source":"xsm/order","subject":"approved","time":"2026-12-28T00:29:51.436Z","datacontenttype":"application/json","data":{"results":{"reserve":"before"},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{},"attempt_ship":0},"correlationid":"order/approved","causationid":"01a2ba0d-b924-795f-9291-8c5c457c7433","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(22, '2026-12-28 00:29:51.447886+00', '01a2ba0d-b9cd-70cc-83c3-01a18e67320a', 'xsm/order', 'order.reserve.completed', 'gateway', 'events', 'order/gateway', '01a2ba0d-b92b-7c18-b6f8-d86dfee05227', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-b9cd-70cc-83c3-01a18e67320a","type":"order.reserve.completed","source":"xsm/order","subject":"gateway","time":"2026-12-28T00:29:51.437Z","datacontenttype":"application/json","correlationid":"order/gateway","causationid":"01a2ba0d-b92b-7c18-b6f8-d86dfee05227","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(23, '2026-12-28 00:29:51.447896+00', '01a2ba0d-b9cd-70cc-83c3-01a18e67320b', 'xsm/order', 'order.reserve.completed', 'paused', 'events', 'order/paused', '01a2ba0d-b95f-7ec4-960f-5ca2858646ab', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-b9cd-70cc-83c3-01a18e67320b","type":"order.reserve.completed","source":"xsm/order","subject":"paused","time":"2026-12-28T00:29:51.437Z","datacontenttype":"application/json","correlationid":"order/paused","causationid":"01a2ba0d-b95f-7ec4-960f-5ca2858646ab","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(24, '2026-12-28 00:29:51.447907+00', '01a2ba0d-b9ce-75a4-af29-0e8ba13cddd5', 'xsm/transfer', 'transfer.debit', 'requesting', 'events', 'transfer/requesting', '01a2ba0d-b97e-70d2-8908-3b7176f1cddc', 'transfer', '0.0.0', 1, 'published', '{"specversion":"1.0","id":"01a2ba0d-b9ce-75a4-af29-0e8ba13cddd5","type":"transfer.debit","source":"xsm/transfer","subject":"requesting","time":"2026-12-28T00:29:51.438Z","datacontenttype":"application/json","data":{},"correlationid":"transfer/requesting","causationid":"01a2ba0d-b97e-70d2-8908-3b7176f1cddc","machineid":"transfer","machineversion":"0.0.0","requestid":"transfer:debit:01a2ba0d-b9ce-75a4-af29-0e8ba13cddd4","causationdepth":1}'),
	(25, '2026-12-28 00:29:51.44792+00', '01a2ba0d-b9d0-78d0-b1ad-04fb70a5c7d8', 'xsm/express', 'express.debit', 'unanswered', 'events', 'express/unanswered', '01a2ba0d-b985-73cb-aac8-317ff17d11e5', 'express', '0.0.0', 1, 'published', '{"specversion":"1.0","id":"01a2ba0d-b9d0-78d0-b1ad-04fb70a5c7d8","type":"express.debit","source":"xsm/express","subject":"unanswered","time":"2026-12-28T00:29:51.440Z","datacontenttype":"application/json","data":{},"correlationid":"express/unanswered","causationid":"01a2ba0d-b985-73cb-aac8-317ff17d11e5","machineid":"express","machineversion":"0.0.0","requestid":"express:debit:01a2ba0d-b9d0-78d0-b1ad-04fb70a5c7d7","causationdepth":1}'),
	(26, '2026-12-28 00:29:51.456335+00', '01a2ba0d-b9dd-7a5b-9a28-c742bc84a2cc', 'xsm/order', 'order.reserve.completed', 'stuck', 'events', 'order/stuck', '01a2ba0d-b963-725f-910d-93ccf7d6f19d', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-b9dd-7a5b-9a28-c742bc84a2cc","type":"order.reserve.completed","source":"xsm/order","subject":"stuck","time":"2026-12-28T00:29:51.453Z","datacontenttype":"application/json","correlationid":"order/stuck","causationid":"01a2ba0d-b963-725f-910d-93ccf7d6f19d","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(28, '2026-12-28 00:29:51.491769+00', '01a2ba0d-b9f1-7fcd-90fa-ca7d969eea0a', 'xsm/order', 'order.charge.failed', 'gateway', 'events', 'order/gateway', '01a2ba0d-b92b-7c18-b6f8-d86dfee05227', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2ba0d-b9f1-7fcd-90fa-ca7d969eea0a","type":"order.charge.failed","source":"xsm/order","subject":"gateway","time":"2026-12-28T00:29:51.473Z","datacontenttype":"application/json","correlationid":"order/gateway","causationid":"01a2ba0d-b92b-7c18-b6f8-d86dfee05227","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(29, '2026-12-28 00:29:51.491929+00', '01a2ba0d-b9f7-7184-800a-868b1ecb753c', 'xsm/trial', 'trial.open.completed', 'sleeping', 'events', 'trial/sleeping', '01a2ba0d-b98a-72f5-bc11-65a8c6be46c4', 'trial', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-b9f7-7184-800a-868b1ecb753c","type":"trial.open.completed","source":"xsm/trial","subject":"sleeping","time":"2026-12-28T00:29:51.479Z","datacontenttype":"application/json","correlationid":"trial/sleeping","causationid":"01a2ba0d-b98a-72f5-bc11-65a8c6be46c4","machineid":"trial","machineversion":"0.0.0","causationdepth":1}'),
	(30, '2026-12-28 00:29:51.506135+00', '01a2ba0d-ba0b-784f-a138-3da634ae82fd', 'xsm/order', 'order.charge.completed', 'stuck', 'events', 'order/stuck', '01a2ba0d-b963-725f-910d-93ccf7d6f19d', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2ba0d-ba0b-784f-a138-3da634ae82fd","type":"order.charge.completed","source":"xsm/order","subject":"stuck","time":"2026-12-28T00:29:51.499Z","datacontenttype":"application/json","correlationid":"order/stuck","causationid":"01a2ba0d-b963-725f-910d-93ccf7d6f19d","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(32, '2026-12-28 00:29:51.525454+00', '01a2ba0d-ba1e-7473-9a14-c350f6a32376', 'xsm/order', 'order.reserve.compensated', 'gateway', 'events', 'order/gateway', '01a2ba0d-b92b-7c18-b6f8-d86dfee05227', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2ba0d-ba1e-7473-9a14-c350f6a32376","type":"order.reserve.compensated","source":"xsm/order","subject":"gateway","time":"2026-12-28T00:29:51.518Z","datacontenttype":"application/json","correlationid":"order/gateway","causationid":"01a2ba0d-b92b-7c18-b6f8-d86dfee05227","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(33, '2026-12-28 00:29:51.525557+00', '01a2ba0d-ba1e-7473-9a14-c350f6a32377', 'xsm/order', 'xsm.order.transition.failed', 'gateway', 'events', 'order/gateway', '01a2ba0d-b92b-7c18-b6f8-d86dfee05227', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2ba0d-ba1e-7473-9a14-c350f6a32377","type":"xsm.order.transition.failed","source":"xsm/order","subject":"gateway","time":"2026-12-28T00:29:51.518Z","datacontenttype":"application/json","data":{"results":{"reserve":"before"},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"Error","message":"failed"},"input":{},"attempt_ship":0},"correlationid":"order/gateway","causationid":"01a2ba0d-b92b-7c18-b6f8-d86dfee05227","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(34, '2026-12-28 00:29:51.542494+00', '01a2ba0d-ba32-72e0-8629-495ad8452936', 'xsm/order', 'order.ship.failed', 'stuck', 'events', 'order/stuck', '01a2ba0d-b963-725f-910d-93ccf7d6f19d', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2ba0d-ba32-72e0-8629-495ad8452936","type":"order.ship.failed","source":"xsm/order","subject":"stuck","time":"2026-12-28T00:29:51.538Z","datacontenttype":"application/json","correlationid":"order/stuck","causationid":"01a2ba0d-b963-725f-910d-93ccf7d6f19d","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(38, '2026-12-28 00:29:51.575831+00', '01a2ba0d-ba50-7517-afea-8fddb6dabf78', 'xsm/express', 'express.debit.failed', 'unanswered', 'events', 'express/unanswered', '01a2ba0d-b985-73cb-aac8-317ff17d11e5', 'express', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-ba50-7517-afea-8fddb6dabf78","type":"express.debit.failed","source":"xsm/express","subject":"unanswered","time":"2026-12-28T00:29:51.568Z","datacontenttype":"application/json","correlationid":"express/unanswered","causationid":"01a2ba0d-b985-73cb-aac8-317ff17d11e5","machineid":"express","machineversion":"0.0.0","causationdepth":1}'),
	(39, '2026-12-28 00:29:51.575853+00', '01a2ba0d-ba50-7517-afea-8fddb6dabf79', 'xsm/express', 'xsm.express.transition.failed', 'unanswered', 'events', 'express/unanswered', '01a2ba0d-b985-73cb-aac8-317ff17d11e5', 'express', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-ba50-7517-afea-8fddb6dabf79","type":"xsm.express.transition.failed","source":"xsm/express","subject":"unanswered","time":"2026-12-28T00:29:51.568Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"debit","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''express.debit'' in time"},"input":{},"command_debit":{}},"correlationid":"express/unanswered","causationid":"01a2ba0d-b985-73cb-aac8-317ff17d11e5","machineid":"express","machineversion":"0.0.0","causationdepth":1}'),
	(40, '2026-12-28 00:29:51.599252+00', '01a2ba0d-ba67-7d57-b63b-d7416f880bee', 'xsm/order', 'xsm.order.transition.compensationFailed', 'stuck', 'events', 'order/stuck', '01a2ba0d-b963-725f-910d-93ccf7d6f19d', 'order', '0.0.0', 6, 'published', '{"specversion":"1.0","id":"01a2ba0d-ba67-7d57-b63b-d7416f880bee","type":"xsm.order.transition.compensationFailed","source":"xsm/order","subject":"stuck","time":"2026-12-28T00:29:51.591Z","datacontenttype":"application/json","data":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{},"attempt_ship":1,"attempt_ship_final":true},"correlationid":"order/stuck","causationid":"01a2ba0d-b963-725f-910d-93ccf7d6f19d","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(41, '2026-12-28 00:29:51.627338+00', '01a2ba0d-ba84-7e77-b6fc-e78a22b9b52d', 'xsm/payroll', 'payroll.pay.failed', 'lost-item', 'events', 'payroll/lost-item', '01a2ba0d-b973-7dcc-92e6-8c60a863274b', 'payroll', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-ba84-7e77-b6fc-e78a22b9b52d","type":"payroll.pay.failed","source":"xsm/payroll","subject":"lost-item","time":"2026-12-28T00:29:51.621Z","datacontenttype":"application/json","correlationid":"payroll/lost-item","causationid":"01a2ba0d-b973-7dcc-92e6-8c60a863274b","machineid":"payroll","machineversion":"0.0.0","causationdepth":1}'),
	(42, '2026-12-28 00:29:51.661017+00', '01a2ba0d-baab-7cdd-88cf-fe45ecbd4d45', 'xsm/payroll', 'xsm.payroll.transition.failed', 'lost-item', 'events', 'payroll/lost-item', '01a2ba0d-b973-7dcc-92e6-8c60a863274b', 'payroll', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2ba0d-baab-7cdd-88cf-fe45ecbd4d45","type":"xsm.payroll.transition.failed","source":"xsm/payroll","subject":"lost-item","time":"2026-12-28T00:29:51.659Z","datacontenttype":"application/json","data":{"results":{},"compensated":[],"error":{"step":"pay","reason":"error","type":"Error","message":"1 of 3 items failed: pay[1]: failed","code":"ECONNRESET"},"input":{}},"correlationid":"payroll/lost-item","causationid":"01a2ba0d-b973-7dcc-92e6-8c60a863274b","machineid":"payroll","machineversion":"0.0.0","causationdepth":1}'),
	(43, '2026-12-28 00:30:00.010838+00', 'market/active-2026-12-28T00:30:00Z', 'sagascope/schedule/active', 'sagascope.start', 'active-2026-12-28T00:30:00Z', '@report', 'market/active-2026-12-28T00:30:00Z', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"market/active-2026-12-28T00:30:00Z","type":"sagascope.start","source":"sagascope/schedule/active","subject":"active-2026-12-28T00:30:00Z","time":"2026-12-28T00:30:00.004Z","datacontenttype":"application/json","data":{"scheduledFor":"2026-12-28T00:30:00Z"}}'),
	(44, '2026-12-28 00:30:00.037185+00', '01a2ba0d-db5a-76db-be9a-9d21a835384f', 'xsm/report', 'report.send.completed', 'active-2026-12-28T00:30:00Z', 'events', 'market/active-2026-12-28T00:30:00Z', 'market/active-2026-12-28T00:30:00Z', 'report', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-db5a-76db-be9a-9d21a835384f","type":"report.send.completed","source":"xsm/report","subject":"active-2026-12-28T00:30:00Z","time":"2026-12-28T00:30:00.026Z","datacontenttype":"application/json","correlationid":"market/active-2026-12-28T00:30:00Z","causationid":"market/active-2026-12-28T00:30:00Z","machineid":"report","machineversion":"0.0.0","causationdepth":1}'),
	(45, '2026-12-28 00:30:00.037516+00', '01a2ba0d-db5a-76db-be9a-9d21a8353850', 'xsm/report', 'xsm.report.transition.completed', 'active-2026-12-28T00:30:00Z', 'events', 'market/active-2026-12-28T00:30:00Z', 'market/active-2026-12-28T00:30:00Z', 'report', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-db5a-76db-be9a-9d21a8353850","type":"xsm.report.transition.completed","source":"xsm/report","subject":"active-2026-12-28T00:30:00Z","time":"2026-12-28T00:30:00.026Z","datacontenttype":"application/json","data":{"results":{"send":"before"},"compensated":[],"error":null,"input":{"scheduledFor":"2026-12-28T00:30:00Z"}},"correlationid":"market/active-2026-12-28T00:30:00Z","causationid":"market/active-2026-12-28T00:30:00Z","machineid":"report","machineversion":"0.0.0","causationdepth":1}'),
	(49, '2026-12-28 00:30:00.730647+00', '01a2ba0d-de17-7e0d-ab28-6749aed6ca0b', 'xsm/order', 'order.reserve.completed', 'cancelling', 'events', 'order/cancelling', '01a2ba0d-de07-78b5-9139-3481e572a23e', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-de17-7e0d-ab28-6749aed6ca0b","type":"order.reserve.completed","source":"xsm/order","subject":"cancelling","time":"2026-12-28T00:30:00.727Z","datacontenttype":"application/json","correlationid":"order/cancelling","causationid":"01a2ba0d-de07-78b5-9139-3481e572a23e","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(53, '2026-12-28 00:30:00.79055+00', '01a2ba0d-de54-7366-a5e2-39881d2c8964', 'xsm/order', 'order.charge.completed', 'retrying', 'events', 'order/retrying', '01a2ba0d-de0e-7f6c-9261-c51e47448d61', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2ba0d-de54-7366-a5e2-39881d2c8964","type":"order.charge.completed","source":"xsm/order","subject":"retrying","time":"2026-12-28T00:30:00.788Z","datacontenttype":"application/json","correlationid":"order/retrying","causationid":"01a2ba0d-de0e-7f6c-9261-c51e47448d61","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(54, '2026-12-28 00:30:00.801886+00', '01a2ba0d-de60-78ed-ae68-67dc81c7ec81', 'xsm/trial', 'trial.open.completed', 'waking', 'events', 'trial/waking', '01a2ba0d-de1e-7503-a209-745bc369ae85', 'trial', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-de60-78ed-ae68-67dc81c7ec81","type":"trial.open.completed","source":"xsm/trial","subject":"waking","time":"2026-12-28T00:30:00.800Z","datacontenttype":"application/json","correlationid":"trial/waking","causationid":"01a2ba0d-de1e-7503-a209-745bc369ae85","machineid":"trial","machineversion":"0.0.0","causationdepth":1}'),
	(55, '2026-12-28 00:30:00.80981+00', '01a2ba0d-de68-70b1-859a-7879dc1db3bf', 'xsm/order', 'order.ship.failed', 'retrying', 'events', 'order/retrying', '01a2ba0d-de0e-7f6c-9261-c51e47448d61', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2ba0d-de68-70b1-859a-7879dc1db3bf","type":"order.ship.failed","source":"xsm/order","subject":"retrying","time":"2026-12-28T00:30:00.808Z","datacontenttype":"application/json","correlationid":"order/retrying","causationid":"01a2ba0d-de0e-7f6c-9261-c51e47448d61","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(56, '2026-12-28 00:30:00.833921+00', '01a2ba0d-de80-7039-bb9a-7c369fb6650e', 'xsm/payroll', 'payroll.pay.failed', 'recalling', 'events', 'payroll/recalling', '01a2ba0d-de1c-7381-83e9-0521c277e94b', 'payroll', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ba0d-de80-7039-bb9a-7c369fb6650e","type":"payroll.pay.failed","source":"xsm/payroll","subject":"recalling","time":"2026-12-28T00:30:00.832Z","datacontenttype":"application/json","correlationid":"payroll/recalling","causationid":"01a2ba0d-de1c-7381-83e9-0521c277e94b","machineid":"payroll","machineversion":"0.0.0","causationdepth":1}'),
	(46, '2026-12-28 00:30:00.712847+00', '01a2ba0d-de07-78b5-9139-3481e572a23e', 'sagascope/client', 'sagascope.start', 'cancelling', '@order', 'order/cancelling', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2ba0d-de07-78b5-9139-3481e572a23e","type":"sagascope.start","source":"sagascope/client","subject":"cancelling","time":"2026-12-28T00:30:00.711Z","datacontenttype":"application/json","data":{},"correlationid":"order/cancelling"}'),
	(47, '2026-12-28 00:30:00.719369+00', '01a2ba0d-de0e-7f6c-9261-c51e47448d61', 'sagascope/client', 'sagascope.start', 'retrying', '@order', 'order/retrying', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2ba0d-de0e-7f6c-9261-c51e47448d61","type":"sagascope.start","source":"sagascope/client","subject":"retrying","time":"2026-12-28T00:30:00.718Z","datacontenttype":"application/json","data":{},"correlationid":"order/retrying"}'),
	(50, '2026-12-28 00:30:00.733599+00', '01a2ba0d-de1c-7381-83e9-0521c277e94b', 'sagascope/client', 'sagascope.start', 'recalling', '@payroll', 'payroll/recalling', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2ba0d-de1c-7381-83e9-0521c277e94b","type":"sagascope.start","source":"sagascope/client","subject":"recalling","time":"2026-12-28T00:30:00.732Z","datacontenttype":"application/json","data":{},"correlationid":"payroll/recalling"}'),
	(51, '2026-12-28 00:30:00.735437+00', '01a2ba0d-de1e-7503-a209-745bc369ae85', 'sagascope/client', 'sagascope.start', 'waking', '@trial', 'trial/waking', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2ba0d-de1e-7503-a209-745bc369ae85","type":"sagascope.start","source":"sagascope/client","subject":"waking","time":"2026-12-28T00:30:00.734Z","datacontenttype":"application/json","data":{"until":"2026-12-28T00:30:20.734Z"},"correlationid":"trial/waking"}'),
	(48, '2026-12-28 00:30:00.722171+00', '01a2ba0d-de10-7c58-a5ec-5bc26ac9f360', 'sagascope/client', 'sagascope.start', 'paying', '@payroll', 'payroll/paying', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2ba0d-de10-7c58-a5ec-5bc26ac9f360","type":"sagascope.start","source":"sagascope/client","subject":"paying","time":"2026-12-28T00:30:00.720Z","datacontenttype":"application/json","data":{},"correlationid":"payroll/paying"}'),
	(57, '2026-12-28 00:30:03.740503+00', '01a2ba0d-e9d8-7c4b-bec6-043e29cc5180', 'sagascope/client', 'sagascope.cancel', 'cancelling', '@order', 'order/cancelling', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2ba0d-e9d8-7c4b-bec6-043e29cc5180","type":"sagascope.cancel","source":"sagascope/client","subject":"cancelling","time":"2026-12-28T00:30:03.736Z","datacontenttype":"application/json","data":{},"correlationid":"order/cancelling"}');
INSERT INTO sagascope.history_p20261228 VALUES
	('report', 'active-manual-2026-12-28T00:29:51Z', 1, '2026-12-28 00:29:51.28576+00', 6, 'event', 'market/active-manual-2026-12-28T00:29:51Z', 'sagascope.start', '[]', '{steps,steps.send}', '{steps.send}', 'running', '{"status":"active","value":{"steps":"send"},"context":{"results":{},"compensated":[],"error":null,"input":{"scheduledFor":"2026-12-28T00:29:51Z"}},"children":{"send":{"src":"send","snapshot":{"status":"active"}}},"historyValue":{}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 1, 1798417791233),
	('report', 'active-manual-2026-12-28T00:29:51Z', 2, '2026-12-28 00:29:51.304345+00', 6, 'effect', '1', 'done.invoke.send', '[{"id":"steps.send|done.invoke.send|0","event":"done.invoke.send","from":"steps.send","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"status":"done","value":"completed","context":{"results":{"send":"before"},"compensated":[],"error":null,"input":{"scheduledFor":"2026-12-28T00:29:51Z"}},"children":{},"historyValue":{}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791292),
	('order', 'lost', 1, '2026-12-28 00:29:51.325044+00', 1, 'event', '01a2ba0d-b914-769d-8f55-9a1d41ed0fba', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 2, 1798417791321),
	('order', 'approved', 1, '2026-12-28 00:29:51.325109+00', 1, 'event', '01a2ba0d-b924-795f-9291-8c5c457c7433', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 3, 1798417791322),
	('order', 'lost', 2, '2026-12-28 00:29:51.336696+00', 1, 'effect', '2', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791330),
	('order', 'approved', 2, '2026-12-28 00:29:51.336731+00', 1, 'effect', '3', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791334),
	('order', 'lost', 3, '2026-12-28 00:29:51.405629+00', 1, 'effect', '4', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["compensating.reserve"],"actions":["sagaFail"]}]', '{compensating,compensating.reserve}', '{compensating.reserve}', 'compensating', '{"status":"active","value":{"compensating":"reserve"},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{},"attempt_ship":0},"children":{"compensate_reserve":{"src":"compensate_reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791381),
	('order', 'approved', 3, '2026-12-28 00:29:51.405676+00', 1, 'effect', '5', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["compensating.reserve"],"actions":["sagaFail"]}]', '{compensating,compensating.reserve}', '{compensating.reserve}', 'compensating', '{"status":"active","value":{"compensating":"reserve"},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{},"attempt_ship":0},"children":{"compensate_reserve":{"src":"compensate_reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791392),
	('order', 'gateway', 1, '2026-12-28 00:29:51.405684+00', 1, 'event', '01a2ba0d-b92b-7c18-b6f8-d86dfee05227', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 6, 1798417791397),
	('order', 'paused', 1, '2026-12-28 00:29:51.405736+00', 1, 'event', '01a2ba0d-b95f-7ec4-960f-5ca2858646ab', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 7, 1798417791397),
	('order', 'stuck', 1, '2026-12-28 00:29:51.427038+00', 1, 'event', '01a2ba0d-b963-725f-910d-93ccf7d6f19d', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 8, 1798417791423),
	('payroll', 'lost-item', 1, '2026-12-28 00:29:51.427105+00', 2, 'event', '01a2ba0d-b973-7dcc-92e6-8c60a863274b', 'sagascope.start', '[]', '{steps,steps.pay}', '{steps.pay}', 'running', '{"status":"active","value":{"steps":"pay"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"forEach_pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"pay":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 12, 1798417791424),
	('order', 'retrying', 2, '2026-12-28 00:30:00.767732+00', 1, 'effect', '31', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417800759),
	('order', 'lost', 4, '2026-12-28 00:29:51.44728+00', 1, 'effect', '6', 'done.invoke.compensate_reserve', '[{"id":"compensating.reserve|done.invoke.compensate_reserve|0","event":"done.invoke.compensate_reserve","from":"compensating.reserve","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"reserve":"before"},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{},"attempt_ship":0},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791435),
	('order', 'approved', 4, '2026-12-28 00:29:51.447484+00', 1, 'effect', '7', 'done.invoke.compensate_reserve', '[{"id":"compensating.reserve|done.invoke.compensate_reserve|0","event":"done.invoke.compensate_reserve","from":"compensating.reserve","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"reserve":"before"},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{},"attempt_ship":0},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791436),
	('order', 'gateway', 2, '2026-12-28 00:29:51.447496+00', 1, 'effect', '8', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791436),
	('order', 'paused', 2, '2026-12-28 00:29:51.447503+00', 1, 'effect', '9', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791437),
	('transfer', 'requesting', 1, '2026-12-28 00:29:51.447511+00', 3, 'event', '01a2ba0d-b97e-70d2-8908-3b7176f1cddc', 'sagascope.start', '[{"id":"steps.debit.sending||0","event":"","from":"steps.debit.sending","to":["steps.debit.waiting"],"actions":["command_debit"]}]', '{steps,steps.debit,steps.debit.sending,steps.debit.waiting}', '{steps.debit.waiting}', 'running', '{"status":"active","value":{"steps":{"debit":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{},"command_debit":{}},"children":{},"historyValue":{},"stepCalls":{"debit":{"revision":1,"requestId":"transfer:debit:01a2ba0d-b9ce-75a4-af29-0e8ba13cddd4"}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 13, 1798417791437),
	('express', 'unanswered', 1, '2026-12-28 00:29:51.44752+00', 4, 'event', '01a2ba0d-b985-73cb-aac8-317ff17d11e5', 'sagascope.start', '[{"id":"steps.debit.sending||0","event":"","from":"steps.debit.sending","to":["steps.debit.waiting"],"actions":["command_debit"]}]', '{steps,steps.debit,steps.debit.sending,steps.debit.waiting}', '{steps.debit.waiting}', 'running', '{"status":"active","value":{"steps":{"debit":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{},"command_debit":{}},"children":{},"historyValue":{},"stepCalls":{"debit":{"revision":1,"requestId":"express:debit:01a2ba0d-b9d0-78d0-b1ad-04fb70a5c7d7"}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 14, 1798417791439),
	('trial', 'sleeping', 1, '2026-12-28 00:29:51.447531+00', 5, 'event', '01a2ba0d-b98a-72f5-bc11-65a8c6be46c4', 'sagascope.start', '[]', '{steps,steps.open}', '{steps.open}', 'running', '{"status":"active","value":{"steps":"open"},"context":{"results":{},"compensated":[],"error":null,"input":{"until":"2126-01-01"}},"children":{"open":{"src":"open","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 15, 1798417791440),
	('order', 'stuck', 2, '2026-12-28 00:29:51.456158+00', 1, 'effect', '10', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791453),
	('order', 'gateway', 3, '2026-12-28 00:29:51.490202+00', 1, 'effect', '16', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["compensating.reserve"],"actions":["sagaFail"]}]', '{compensating,compensating.reserve}', '{compensating.reserve}', 'compensating', '{"status":"active","value":{"compensating":"reserve"},"context":{"results":{"reserve":"before"},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"failed"},"input":{},"attempt_ship":0},"children":{"compensate_reserve":{"src":"compensate_reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791473),
	('trial', 'sleeping', 2, '2026-12-28 00:29:51.490261+00', 5, 'effect', '18', 'done.invoke.open', '[{"id":"steps.open|done.invoke.open|0","event":"done.invoke.open","from":"steps.open","to":["steps.period"],"actions":["sagaRecord"]}]', '{steps.period}', '{steps.period}', 'running', '{"status":"active","value":{"steps":"period"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{"until":"2126-01-01"},"wakeAt":{"period":"2126-01-01T00:00:00.000Z"}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791478),
	('payroll', 'recalling', 1, '2026-12-28 00:30:00.785084+00', 2, 'event', '01a2ba0d-de1c-7381-83e9-0521c277e94b', 'sagascope.start', '[]', '{steps,steps.pay}', '{steps.pay}', 'running', '{"status":"active","value":{"steps":"pay"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"forEach_pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"pay":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 50, 1798417800783),
	('trial', 'waking', 1, '2026-12-28 00:30:00.785138+00', 5, 'event', '01a2ba0d-de1e-7503-a209-745bc369ae85', 'sagascope.start', '[]', '{steps,steps.open}', '{steps.open}', 'running', '{"status":"active","value":{"steps":"open"},"context":{"results":{},"compensated":[],"error":null,"input":{"until":"2026-12-28T00:30:20.734Z"}},"children":{"open":{"src":"open","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"open":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 51, 1798417800783),
	('order', 'stuck', 3, '2026-12-28 00:29:51.505737+00', 1, 'effect', '19', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2},"ship":{"revision":3}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791498),
	('order', 'gateway', 4, '2026-12-28 00:29:51.525224+00', 1, 'effect', '21', 'done.invoke.compensate_reserve', '[{"id":"compensating.reserve|done.invoke.compensate_reserve|0","event":"done.invoke.compensate_reserve","from":"compensating.reserve","to":["failed"],"actions":["sagaCompensated"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{"reserve":"before"},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"Error","message":"failed"},"input":{},"attempt_ship":0},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791517),
	('order', 'stuck', 4, '2026-12-28 00:29:51.542296+00', 1, 'effect', '22', 'error.platform.ship', '[{"id":"steps.ship|error.platform.ship|0","event":"error.platform.ship","from":"steps.ship","to":["steps.shipRetrying"],"actions":["shipRetryBump","sagaFail"]}]', '{steps.shipRetrying}', '{steps.shipRetrying}', 'running', '{"status":"active","value":{"steps":"shipRetrying"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_ship":1,"attempt_ship_final":true},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2},"ship":{"revision":3}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791536),
	('order', 'stuck', 5, '2026-12-28 00:29:51.575459+00', 1, 'timer', 'xstate.after.shipRetryDelay.order.steps.shipRetrying', 'after.shipRetryDelay', '[{"id":"steps.shipRetrying|after.shipRetryDelay|1","event":"after.shipRetryDelay","from":"steps.shipRetrying","to":["compensating.charge"],"actions":[]}]', '{compensating,compensating.charge}', '{compensating.charge}', 'compensating', '{"status":"active","value":{"compensating":"charge"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"NonRetryableError","message":"declined"},"input":{},"attempt_ship":1,"attempt_ship_final":true},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2},"ship":{"revision":3}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791561),
	('express', 'unanswered', 2, '2026-12-28 00:29:51.575481+00', 4, 'timer', 'xstate.after.100.express.steps.debit.waiting', 'after.100', '[{"id":"steps.debit.waiting|after.100|0","event":"after.100","from":"steps.debit.waiting","to":["failed"],"actions":["sagaFailRequest"]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"debit","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''express.debit'' in time"},"input":{},"command_debit":{}},"children":{},"historyValue":{},"stepCalls":{"debit":{"revision":1,"requestId":"express:debit:01a2ba0d-b9d0-78d0-b1ad-04fb70a5c7d7"}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791567),
	('order', 'stuck', 6, '2026-12-28 00:29:51.594477+00', 1, 'effect', '25', 'error.platform.compensate_charge', '[{"id":"compensating.charge|error.platform.compensate_charge|0","event":"error.platform.compensate_charge","from":"compensating.charge","to":["compensationFailed"],"actions":["sagaFail"]}]', '{compensationFailed}', '{compensationFailed}', 'failed', '{"status":"done","value":"compensationFailed","context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{},"attempt_ship":1,"attempt_ship_final":true},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2},"ship":{"revision":3}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791589),
	('payroll', 'lost-item', 2, '2026-12-28 00:29:51.627138+00', 2, 'effect', '12', 'error.platform.pay', '[{"id":"steps.pay|error.platform.pay|0","event":"error.platform.pay","from":"steps.pay","to":["compensating.pay"],"actions":["sagaFail"]}]', '{compensating,compensating.pay}', '{compensating.pay}', 'compensating', '{"status":"active","value":{"compensating":"pay"},"context":{"results":{},"compensated":[],"error":{"step":"pay","reason":"error","type":"Error","message":"1 of 3 items failed: pay[1]: failed","code":"ECONNRESET"},"input":{}},"children":{"compensate_pay":{"src":"forEach_compensate_pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"pay":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791610),
	('payroll', 'lost-item', 3, '2026-12-28 00:29:51.660779+00', 2, 'effect', '26', 'done.invoke.compensate_pay', '[{"id":"compensating.pay|done.invoke.compensate_pay|0","event":"done.invoke.compensate_pay","from":"compensating.pay","to":["failed"],"guard":"sagaHasUnconfirmedItems","actions":[]}]', '{failed}', '{failed}', 'compensated', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"pay","reason":"error","type":"Error","message":"1 of 3 items failed: pay[1]: failed","code":"ECONNRESET"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"pay":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417791658),
	('report', 'active-2026-12-28T00:30:00Z', 1, '2026-12-28 00:30:00.023295+00', 6, 'event', 'market/active-2026-12-28T00:30:00Z', 'sagascope.start', '[]', '{steps,steps.send}', '{steps.send}', 'running', '{"status":"active","value":{"steps":"send"},"context":{"results":{},"compensated":[],"error":null,"input":{"scheduledFor":"2026-12-28T00:30:00Z"}},"children":{"send":{"src":"send","snapshot":{"status":"active"}}},"historyValue":{}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 43, 1798417800017),
	('report', 'active-2026-12-28T00:30:00Z', 2, '2026-12-28 00:30:00.029139+00', 6, 'effect', '28', 'done.invoke.send', '[{"id":"steps.send|done.invoke.send|0","event":"done.invoke.send","from":"steps.send","to":["completed"],"actions":["sagaRecord"]}]', '{completed}', '{completed}', 'completed', '{"status":"done","value":"completed","context":{"results":{"send":"before"},"compensated":[],"error":null,"input":{"scheduledFor":"2026-12-28T00:30:00Z"}},"children":{},"historyValue":{}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417800025),
	('order', 'cancelling', 1, '2026-12-28 00:30:00.726349+00', 1, 'event', '01a2ba0d-de07-78b5-9139-3481e572a23e', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 46, 1798417800720),
	('order', 'cancelling', 2, '2026-12-28 00:30:00.728732+00', 1, 'effect', '29', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417800727),
	('order', 'retrying', 1, '2026-12-28 00:30:00.749904+00', 1, 'event', '01a2ba0d-de0e-7f6c-9261-c51e47448d61', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 47, 1798417800734),
	('payroll', 'paying', 1, '2026-12-28 00:30:00.749982+00', 2, 'event', '01a2ba0d-de10-7c58-a5ec-5bc26ac9f360', 'sagascope.start', '[]', '{steps,steps.pay}', '{steps.pay}', 'running', '{"status":"active","value":{"steps":"pay"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"forEach_pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"pay":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 48, 1798417800737),
	('payroll', 'recalling', 2, '2026-12-28 00:30:00.833735+00', 2, 'effect', '37', 'error.platform.pay', '[{"id":"steps.pay|error.platform.pay|0","event":"error.platform.pay","from":"steps.pay","to":["compensating.pay"],"actions":["sagaFail"]}]', '{compensating,compensating.pay}', '{compensating.pay}', 'compensating', '{"status":"active","value":{"compensating":"pay"},"context":{"results":{},"compensated":[],"error":{"step":"pay","reason":"error","type":"NonRetryableError","message":"1 of 3 items failed: pay[2]: declined"},"input":{}},"children":{"compensate_pay":{"src":"forEach_compensate_pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"pay":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417800832),
	('order', 'cancelling', 3, '2026-12-28 00:30:03.754783+00', 1, 'event', '01a2ba0d-e9d8-7c4b-bec6-043e29cc5180', 'sagascope.cancel', '[{"id":"|sagascope.cancel|0","event":"sagascope.cancel","from":"","to":[],"actions":["sagaCancel"]}]', '{}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0,"cancellation":{"step":"charge"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, 57, 1798417803746),
	('order', 'retrying', 3, '2026-12-28 00:30:00.788942+00', 1, 'effect', '36', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2},"ship":{"revision":3}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417800787),
	('trial', 'waking', 2, '2026-12-28 00:30:00.801649+00', 5, 'effect', '38', 'done.invoke.open', '[{"id":"steps.open|done.invoke.open|0","event":"done.invoke.open","from":"steps.open","to":["steps.period"],"actions":["sagaRecord"]}]', '{steps.period}', '{steps.period}', 'running', '{"status":"active","value":{"steps":"period"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{"until":"2026-12-28T00:30:20.734Z"},"wakeAt":{"period":"2026-12-28T00:30:20.734Z"}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417800800),
	('order', 'retrying', 4, '2026-12-28 00:30:00.80962+00', 1, 'effect', '39', 'error.platform.ship', '[{"id":"steps.ship|error.platform.ship|0","event":"error.platform.ship","from":"steps.ship","to":["steps.shipRetrying"],"actions":["shipRetryBump","sagaFail"]}]', '{steps.shipRetrying}', '{steps.shipRetrying}', 'running', '{"status":"active","value":{"steps":"shipRetrying"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"Error","message":"failed"},"input":{},"attempt_ship":1},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2},"ship":{"revision":3}}}', 'vm:18052:8fdb5bd3', NULL, NULL, NULL, NULL, 1798417800807);
INSERT INTO sagascope.inbox VALUES
	('sagascope%2Fschedule%2Factive/report/active-manual-2026-12-28T00:29:51Z', 'market/active-manual-2026-12-28T00:29:51Z', '683a9b21fb43fca411c0b262d8fe0c47e2a664bc012d813bbd9d64997d92945b', '{"revision":1,"states":["steps.send"]}', '2026-12-28 00:29:51.281894+00', '2027-01-04 00:29:51.281893+00'),
	('sagascope%2Fclient/order/lost', '01a2ba0d-b914-769d-8f55-9a1d41ed0fba', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2026-12-28 00:29:51.324279+00', '2027-01-04 00:29:51.324277+00'),
	('sagascope%2Fclient/order/approved', '01a2ba0d-b924-795f-9291-8c5c457c7433', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2026-12-28 00:29:51.324341+00', '2027-01-04 00:29:51.32434+00'),
	('sagascope%2Fclient/order/gateway', '01a2ba0d-b92b-7c18-b6f8-d86dfee05227', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2026-12-28 00:29:51.403116+00', '2027-01-04 00:29:51.403115+00'),
	('sagascope%2Fclient/order/paused', '01a2ba0d-b95f-7ec4-960f-5ca2858646ab', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2026-12-28 00:29:51.403319+00', '2027-01-04 00:29:51.403318+00'),
	('sagascope%2Fclient/order/stuck', '01a2ba0d-b963-725f-910d-93ccf7d6f19d', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2026-12-28 00:29:51.426472+00', '2027-01-04 00:29:51.42647+00'),
	('sagascope%2Fclient/payroll/lost-item', '01a2ba0d-b973-7dcc-92e6-8c60a863274b', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.pay"]}', '2026-12-28 00:29:51.426529+00', '2027-01-04 00:29:51.426529+00'),
	('sagascope%2Fclient/transfer/requesting', '01a2ba0d-b97e-70d2-8908-3b7176f1cddc', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.debit.waiting"]}', '2026-12-28 00:29:51.443864+00', '2027-01-04 00:29:51.443863+00'),
	('sagascope%2Fclient/express/unanswered', '01a2ba0d-b985-73cb-aac8-317ff17d11e5', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.debit.waiting"]}', '2026-12-28 00:29:51.443895+00', '2027-01-04 00:29:51.443895+00'),
	('sagascope%2Fclient/trial/sleeping', '01a2ba0d-b98a-72f5-bc11-65a8c6be46c4', 'b373a1db4e063ce6f02f1f38b2e4b7f26beb79bede5e2fc55913fe0e4d0cbda2', '{"revision":1,"states":["steps.open"]}', '2026-12-28 00:29:51.443901+00', '2027-01-04 00:29:51.443901+00'),
	('sagascope%2Fschedule%2Factive/report/active-2026-12-28T00:30:00Z', 'market/active-2026-12-28T00:30:00Z', 'd6f95a82b8b9fc04386599bd6543f0d886410e8bdc789dced88f9fd60faf7b99', '{"revision":1,"states":["steps.send"]}', '2026-12-28 00:30:00.020668+00', '2027-01-04 00:30:00.020667+00'),
	('sagascope%2Fclient/order/cancelling', '01a2ba0d-de07-78b5-9139-3481e572a23e', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2026-12-28 00:30:00.726048+00', '2027-01-04 00:30:00.726046+00'),
	('sagascope%2Fclient/order/retrying', '01a2ba0d-de0e-7f6c-9261-c51e47448d61', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2026-12-28 00:30:00.740899+00', '2027-01-04 00:30:00.740898+00'),
	('sagascope%2Fclient/payroll/paying', '01a2ba0d-de10-7c58-a5ec-5bc26ac9f360', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.pay"]}', '2026-12-28 00:30:00.740944+00', '2027-01-04 00:30:00.740944+00'),
	('sagascope%2Fclient/payroll/recalling', '01a2ba0d-de1c-7381-83e9-0521c277e94b', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.pay"]}', '2026-12-28 00:30:00.784713+00', '2027-01-04 00:30:00.784712+00'),
	('sagascope%2Fclient/trial/waking', '01a2ba0d-de1e-7503-a209-745bc369ae85', 'f621404eca7470aff670aef831e32b19331a44ffa53f6626fcc731ccb2ab0f0c', '{"revision":1,"states":["steps.open"]}', '2026-12-28 00:30:00.784751+00', '2027-01-04 00:30:00.784751+00'),
	('sagascope%2Fclient/order/cancelling', '01a2ba0d-e9d8-7c4b-bec6-043e29cc5180', 'ca383cc51898c301796005e9204b793707c60cf01e7e6a8762e0b5c2e81a1f03', '{"revision":3,"states":["steps.charge"]}', '2026-12-28 00:30:03.754493+00', '2027-01-04 00:30:03.754491+00');
INSERT INTO sagascope.instance VALUES
	('report', 'active-manual-2026-12-28T00:29:51Z', 'market', 6, 2, 'done', 'completed', '{completed}', '{"status":"done","value":"completed","context":{"results":{"send":"before"},"compensated":[],"error":null,"input":{"scheduledFor":"2026-12-28T00:29:51Z"}},"children":{},"historyValue":{}}', 'market/active-manual-2026-12-28T00:29:51Z', '2026-12-28 00:29:51.283598+00', '2026-12-28 00:29:51.303664+00', '2026-12-28 00:29:51.303664+00', DEFAULT, NULL),
	('order', 'gateway', 'market', 1, 4, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"reserve":"before"},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"Error","message":"failed"},"input":{},"attempt_ship":0},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'order/gateway', '2026-12-28 00:29:51.403585+00', '2026-12-28 00:29:51.524289+00', '2026-12-28 00:29:51.524289+00', DEFAULT, NULL),
	('order', 'lost', 'market', 1, 4, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"reserve":"before"},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{},"attempt_ship":0},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'order/lost', '2026-12-28 00:29:51.324611+00', '2026-12-28 00:29:51.445287+00', '2026-12-28 00:29:51.445287+00', DEFAULT, NULL),
	('order', 'approved', 'market', 1, 4, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{"reserve":"before"},"compensated":["reserve"],"error":{"step":"charge","reason":"error","type":"Error","message":"failed","code":"ECONNRESET"},"input":{},"attempt_ship":0},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'order/approved', '2026-12-28 00:29:51.324685+00', '2026-12-28 00:29:51.445397+00', '2026-12-28 00:29:51.445397+00', DEFAULT, NULL),
	('order', 'paused', 'market', 1, 2, 'active', 'running', '{steps.charge}', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'order/paused', '2026-12-28 00:29:51.40368+00', '2026-12-28 00:29:51.445437+00', NULL, DEFAULT, NULL),
	('order', 'stuck', 'market', 1, 6, 'done', 'failed', '{compensationFailed}', '{"status":"done","value":"compensationFailed","context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"charge","reason":"compensation","type":"NonRetryableError","message":"declined"},"input":{},"attempt_ship":1,"attempt_ship_final":true},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2},"ship":{"revision":3}}}', 'order/stuck', '2026-12-28 00:29:51.42661+00', '2026-12-28 00:29:51.594094+00', '2026-12-28 00:29:51.594094+00', DEFAULT, NULL),
	('payroll', 'lost-item', 'market', 2, 3, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"pay","reason":"error","type":"Error","message":"1 of 3 items failed: pay[1]: failed","code":"ECONNRESET"},"input":{}},"children":{},"historyValue":{},"stepCalls":{"pay":{"revision":1}}}', 'payroll/lost-item', '2026-12-28 00:29:51.426886+00', '2026-12-28 00:29:51.660503+00', '2026-12-28 00:29:51.660503+00', DEFAULT, NULL),
	('trial', 'waking', 'market', 5, 2, 'active', 'running', '{steps.period}', '{"status":"active","value":{"steps":"period"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{"until":"2026-12-28T00:30:20.734Z"},"wakeAt":{"period":"2026-12-28T00:30:20.734Z"}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1}}}', 'trial/waking', '2026-12-28 00:30:00.784935+00', '2026-12-28 00:30:00.801521+00', NULL, DEFAULT, NULL),
	('payroll', 'recalling', 'market', 2, 2, 'active', 'compensating', '{compensating.pay}', '{"status":"active","value":{"compensating":"pay"},"context":{"results":{},"compensated":[],"error":{"step":"pay","reason":"error","type":"NonRetryableError","message":"1 of 3 items failed: pay[2]: declined"},"input":{}},"children":{"compensate_pay":{"src":"forEach_compensate_pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"pay":{"revision":1}}}', 'payroll/recalling', '2026-12-28 00:30:00.784847+00', '2026-12-28 00:30:00.833542+00', NULL, DEFAULT, NULL),
	('transfer', 'requesting', 'market', 3, 1, 'active', 'running', '{steps.debit.waiting}', '{"status":"active","value":{"steps":{"debit":"waiting"}},"context":{"results":{},"compensated":[],"error":null,"input":{},"command_debit":{}},"children":{},"historyValue":{},"stepCalls":{"debit":{"revision":1,"requestId":"transfer:debit:01a2ba0d-b9ce-75a4-af29-0e8ba13cddd4"}}}', 'transfer/requesting', '2026-12-28 00:29:51.44396+00', '2026-12-28 00:29:51.44396+00', NULL, DEFAULT, NULL),
	('trial', 'sleeping', 'market', 5, 2, 'active', 'running', '{steps.period}', '{"status":"active","value":{"steps":"period"},"context":{"results":{"open":"before"},"compensated":[],"error":null,"input":{"until":"2126-01-01"},"wakeAt":{"period":"2126-01-01T00:00:00.000Z"}},"children":{},"historyValue":{},"stepCalls":{"open":{"revision":1}}}', 'trial/sleeping', '2026-12-28 00:29:51.444138+00', '2026-12-28 00:29:51.489621+00', NULL, DEFAULT, NULL),
	('express', 'unanswered', 'market', 4, 2, 'done', 'compensated', '{failed}', '{"status":"done","value":"failed","context":{"results":{},"compensated":[],"error":{"step":"debit","reason":"timeout","type":"TimeoutError","message":"bank did not reply to ''express.debit'' in time"},"input":{},"command_debit":{}},"children":{},"historyValue":{},"stepCalls":{"debit":{"revision":1,"requestId":"express:debit:01a2ba0d-b9d0-78d0-b1ad-04fb70a5c7d7"}}}', 'express/unanswered', '2026-12-28 00:29:51.444119+00', '2026-12-28 00:29:51.575043+00', '2026-12-28 00:29:51.575043+00', DEFAULT, NULL),
	('report', 'active-2026-12-28T00:30:00Z', 'market', 6, 2, 'done', 'completed', '{completed}', '{"status":"done","value":"completed","context":{"results":{"send":"before"},"compensated":[],"error":null,"input":{"scheduledFor":"2026-12-28T00:30:00Z"}},"children":{},"historyValue":{}}', 'market/active-2026-12-28T00:30:00Z', '2026-12-28 00:30:00.021014+00', '2026-12-28 00:30:00.028207+00', '2026-12-28 00:30:00.028207+00', DEFAULT, NULL),
	('payroll', 'paying', 'market', 2, 1, 'active', 'running', '{steps.pay}', '{"status":"active","value":{"steps":"pay"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{"pay":{"src":"forEach_pay","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"pay":{"revision":1}}}', 'payroll/paying', '2026-12-28 00:30:00.741395+00', '2026-12-28 00:30:00.741395+00', NULL, DEFAULT, NULL),
	('order', 'retrying', 'market', 1, 4, 'active', 'running', '{steps.shipRetrying}', '{"status":"active","value":{"steps":"shipRetrying"},"context":{"results":{"reserve":"before","charge":"before"},"compensated":[],"error":{"step":"ship","reason":"error","type":"Error","message":"failed"},"input":{},"attempt_ship":1},"children":{},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2},"ship":{"revision":3}}}', 'order/retrying', '2026-12-28 00:30:00.741286+00', '2026-12-28 00:30:00.809502+00', NULL, DEFAULT, NULL),
	('order', 'cancelling', 'market', 1, 3, 'active', 'running', '{steps.charge}', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"before"},"compensated":[],"error":null,"input":{},"attempt_ship":0,"cancellation":{"step":"charge"}},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{},"stepCalls":{"reserve":{"revision":1},"charge":{"revision":2}}}', 'order/cancelling', '2026-12-28 00:30:00.726135+00', '2026-12-28 00:30:03.754608+00', NULL, DEFAULT, NULL);
INSERT INTO sagascope.lane_shard VALUES
	('market', 0, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784327+00'),
	('market', 1, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784342+00'),
	('market', 2, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784345+00'),
	('market', 3, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784348+00'),
	('market', 4, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.78435+00'),
	('market', 5, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784352+00'),
	('market', 6, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784354+00'),
	('market', 7, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784357+00'),
	('market', 8, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784359+00'),
	('market', 9, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784362+00'),
	('market', 10, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784364+00'),
	('market', 11, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784367+00'),
	('market', 12, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784369+00'),
	('market', 13, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784371+00'),
	('market', 14, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784373+00'),
	('market', 15, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784376+00'),
	('market', 16, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784378+00'),
	('market', 17, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.78438+00'),
	('market', 18, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784383+00'),
	('market', 19, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784385+00'),
	('market', 20, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784387+00'),
	('market', 21, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784389+00'),
	('market', 22, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784392+00'),
	('market', 23, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784394+00'),
	('market', 24, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784397+00'),
	('market', 25, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784399+00'),
	('market', 26, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784401+00'),
	('market', 27, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784404+00'),
	('market', 28, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784406+00'),
	('market', 29, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784408+00'),
	('market', 30, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784411+00'),
	('market', 31, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784413+00'),
	('market', 32, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784415+00'),
	('market', 33, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784418+00'),
	('market', 34, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.78442+00'),
	('market', 35, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784423+00'),
	('market', 36, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784425+00'),
	('market', 37, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784427+00'),
	('market', 38, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.78443+00'),
	('market', 39, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784432+00'),
	('market', 40, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784435+00'),
	('market', 63, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784444+00'),
	('market', 41, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784446+00'),
	('market', 42, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784449+00'),
	('market', 43, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784451+00'),
	('market', 44, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784454+00'),
	('market', 45, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784456+00'),
	('market', 46, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784459+00'),
	('market', 47, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784461+00'),
	('market', 48, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784463+00'),
	('market', 49, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784466+00'),
	('market', 50, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784468+00'),
	('market', 51, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784471+00'),
	('market', 52, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784473+00'),
	('market', 53, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784475+00'),
	('market', 54, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784478+00'),
	('market', 55, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.78448+00'),
	('market', 56, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784482+00'),
	('market', 57, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784485+00'),
	('market', 58, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784487+00'),
	('market', 59, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.78449+00'),
	('market', 60, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784492+00'),
	('market', 61, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784495+00'),
	('market', 62, 'vm:18052:8fdb5bd3', 1, '2026-12-28 00:30:14.784497+00');
INSERT INTO sagascope.letter_selection OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2ba0d-ca3e-7ff3-bfc8-bbe89a419a6a', 'market', '{"subject":"approved"}', '2026-12-28 00:29:55.650772+00', 1, 1, '80ec0b17bd8e7581e5a153bad74a11981896d83aaa5f3a77203ac3b249966922', '{}', 'ada@example.com', '2026-12-28 00:29:55.651565+00', 'replay', NULL, NULL, NULL, NULL);
INSERT INTO sagascope.letter_selection_item VALUES
	(1, 1, '01a2ba0d-b9a1-70dc-aaa8-5ef9f38fa2d3', 1, 1, NULL, NULL);
INSERT INTO sagascope.letter_tally VALUES
	('market', 'b08b2c579e23c1f2a42596e81e794e40.9d299bd7', 'order', 'unknown_outcome', 'invoke.charge', 'effect', 'open', '2026-12-28 00:00:00+00', 2, 0, ''),
	('market', '7c68d9288a1c6d3330b19e26fa7f9ab4.e2ce37b0', 'payroll', 'unknown_outcome', 'invoke.pay', 'effect', 'open', '2026-12-28 00:00:00+00', 1, 0, ''),
	('market', 'a30931594442ae1c90bdd3a5c47aa5bb.07029a57', 'express', 'unknown_outcome', 'express.debit', 'effect', 'open', '2026-12-28 00:00:00+00', 1, 0, ''),
	('market', 'bee8951230c407f8a1e4df6b68a32859.403c64c6', 'order', 'dead_letter_state', 'error.platform.compensate_charge', 'state', 'open', '2026-12-28 00:00:00+00', 1, 0, ''),
	('market', '12352aabf36ea512abdb4aafed5f8566.9d299bd7', 'order', 'paused', 'invoke.charge', 'effect', 'open', '2026-12-28 00:00:00+00', 1, 0, '');
INSERT INTO sagascope.machine VALUES
	('order', 'market', 1, '2026-12-28 00:29:46.87011+00', 'events', '[{"takes":"input","route":{"topic":"market.commands","type":"xsm.order.sagascope.start"}}]'),
	('payroll', 'market', 2, '2026-12-28 00:29:46.875736+00', 'events', '[{"takes":"input","route":{"topic":"market.commands","type":"xsm.payroll.sagascope.start"}}]'),
	('transfer', 'market', 3, '2026-12-28 00:29:46.883482+00', 'events', '[{"takes":"input","route":{"topic":"market.commands","type":"xsm.transfer.sagascope.start"}}]'),
	('express', 'market', 4, '2026-12-28 00:29:46.889149+00', 'events', '[{"takes":"input","route":{"topic":"market.commands","type":"xsm.express.sagascope.start"}}]'),
	('trial', 'market', 5, '2026-12-28 00:29:46.894053+00', 'events', '[{"takes":"input","route":{"topic":"market.commands","type":"xsm.trial.sagascope.start"}}]'),
	('report', 'market', 6, '2026-12-28 00:29:46.896958+00', 'events', '[{"takes":"input","route":{"topic":"market.commands","type":"xsm.report.sagascope.start"}}]');
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES
	(1, 'market', 'order', '0.0.0', 'sha256:d9a57a6cfe0138bbcb22b1e764e3ac44bf4adf9f6fb9be182648e8eaaf543f13', '3645854224fa808ad8d4f2bf5ab3052756b2a53e7435e7eac1c9f3143554c1bd', '{"id":"order","context":{"results":{},"compensated":[],"error":null,"input":null,"attempt_ship":0},"initial":"steps","states":{"steps":{"initial":"reserve","states":{"reserve":{"invoke":[{"id":"reserve","src":"reserve","onDone":[{"target":["#order.steps.charge"],"actions":[{"type":"sagaRecord","params":{"step":"reserve"}}],"meta":{"publish":{"type":"order.reserve.completed"}}}],"onError":[{"target":["#order.failed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"error"}}],"meta":{"publish":{"type":"order.reserve.failed"}}}]}]},"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#order.steps.ship"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}}],"meta":{"publish":{"type":"order.charge.completed"}}}],"onError":[{"target":["#order.compensating.reserve"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"order.charge.failed"}}}]}]},"ship":{"invoke":[{"id":"ship","src":"ship","onDone":[{"target":["#order.steps.notify"],"actions":[{"type":"sagaRecord","params":{"step":"ship"}},{"type":"shipRetryReset"}],"meta":{"publish":{"type":"order.ship.completed"}}}],"onError":[{"target":["#order.steps.shipRetrying"],"actions":[{"type":"shipRetryBump"},{"type":"sagaFail","params":{"step":"ship","reason":"error"}}],"meta":{"publish":{"type":"order.ship.failed"}}}]}]},"shipRetrying":{"after":{"shipRetryDelay":[{"target":["ship"],"guard":{"type":"shipRetryCanRetry"}},{"target":["#order.compensating.charge"]}]}},"notify":{"invoke":[{"id":"notify","src":"notify","onDone":[{"target":["#order.completed"],"actions":[{"type":"sagaRecord","params":{"step":"notify"}}],"meta":{"publish":{"type":"order.notify.completed"}}}],"onError":[{"target":["#order.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"notify","reason":"error"}}],"meta":{"publish":{"type":"order.notify.failed"}}}]}]}}},"compensating":{"initial":"charge","states":{"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#order.compensating.reserve"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}}],"meta":{"publish":{"type":"order.charge.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]},"reserve":{"invoke":[{"id":"compensate_reserve","src":"compensate_reserve","onDone":[{"target":["#order.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"reserve"}}],"meta":{"publish":{"type":"order.reserve.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-28 00:29:46.846095+00', 270000, NULL, NULL),
	(2, 'market', 'payroll', '0.0.0', 'sha256:536d61d80bd160d691fd2bb1f9b674628a13946c311b585e79d8efcf82d5547c', 'a2c090de0b6cb69abbe2970b15adea63cf2f50dc7a6519c8b403067e4e1cea71', '{"id":"payroll","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"pay","states":{"pay":{"invoke":[{"id":"pay","src":"forEach_pay","onDone":[{"target":["#payroll.completed"],"actions":[{"type":"sagaRecord","params":{"step":"pay"}}],"meta":{"publish":{"type":"payroll.pay.completed"}}}],"onError":[{"target":["#payroll.compensating.pay"],"actions":[{"type":"sagaFail","params":{"step":"pay","reason":"error"}}],"meta":{"publish":{"type":"payroll.pay.failed"}}}]}]}}},"compensating":{"initial":"pay","states":{"pay":{"invoke":[{"id":"compensate_pay","src":"forEach_compensate_pay","onDone":[{"target":["#payroll.failed"],"guard":{"type":"sagaHasUnconfirmedItems"}},{"target":["#payroll.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"pay"}}],"meta":{"publish":{"type":"payroll.pay.compensated"}}}],"onError":[{"target":["#payroll.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"pay","reason":"compensation"}}]}]}],"meta":{"compensateOnFailure":true}}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-28 00:29:46.873438+00', NULL, NULL, NULL),
	(3, 'market', 'transfer', '0.0.0', 'sha256:97bfb4fd2a59b27fd360a565400dae0a0bb3e43e6a83b00842445a05803daf47', '23c1be247428dda9646a692bf4ca08ffeaf9693c0cb37a2bd54645a1971aaf5d', '{"id":"transfer","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"debit","states":{"debit":{"initial":"sending","meta":{"sagaRequest":{"service":"bank","command":"transfer.debit","success":"transfer.debited"}},"states":{"sending":{"always":[{"target":["waiting"],"actions":[{"type":"command_debit"}],"meta":{"publish":{"type":"transfer.debit","dataFrom":"command_debit"}}}]},"waiting":{"on":{"transfer.debited":[{"target":["#transfer.steps.confirm"],"actions":[{"type":"sagaReceive","params":{"step":"debit"}}],"meta":{"publish":{"type":"transfer.debit.completed"}}}]},"after":{"3153600000000":[{"target":["#transfer.failed"],"actions":[{"type":"sagaFailRequest","params":{"step":"debit","reason":"timeout","service":"bank","command":"transfer.debit"}}],"meta":{"publish":{"type":"transfer.debit.failed"}}}]}}}},"confirm":{"invoke":[{"id":"confirm","src":"confirm","onDone":[{"target":["#transfer.completed"],"actions":[{"type":"sagaRecord","params":{"step":"confirm"}}],"meta":{"publish":{"type":"transfer.confirm.completed"}}}],"onError":[{"target":["#transfer.compensating.debit"],"actions":[{"type":"sagaFail","params":{"step":"confirm","reason":"error"}}],"meta":{"publish":{"type":"transfer.confirm.failed"}}}]}]}}},"compensating":{"initial":"debit","states":{"debit":{"initial":"sending","meta":{"sagaRequest":{"service":"bank","command":"transfer.credit","success":"transfer.credited"}},"states":{"sending":{"always":[{"target":["waiting"],"actions":[{"type":"compensation_debit"}],"meta":{"publish":{"type":"transfer.credit","dataFrom":"compensation_debit"}}}]},"waiting":{"on":{"transfer.credited":[{"target":["#transfer.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"debit"}}],"meta":{"publish":{"type":"transfer.debit.compensated"}}}]},"after":{"3153600000000":[{"target":["#transfer.compensationFailed"],"actions":[{"type":"sagaFailRequest","params":{"step":"debit","reason":"compensation","service":"bank","command":"transfer.credit"}}]}]}}}}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-28 00:29:46.879604+00', NULL, NULL, NULL),
	(4, 'market', 'express', '0.0.0', 'sha256:7819bae36be7174b7d5313c8c7b73fdf094053ea20ac33f06d12c6387030c750', '048c501a54fdc4fa06113c4847964a6e9bf12faf73a3dc4554f10210ce985048', '{"id":"express","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"debit","states":{"debit":{"initial":"sending","meta":{"sagaRequest":{"service":"bank","command":"express.debit","success":"express.debited"}},"states":{"sending":{"always":[{"target":["waiting"],"actions":[{"type":"command_debit"}],"meta":{"publish":{"type":"express.debit","dataFrom":"command_debit"}}}]},"waiting":{"on":{"express.debited":[{"target":["#express.steps.confirm"],"actions":[{"type":"sagaReceive","params":{"step":"debit"}}],"meta":{"publish":{"type":"express.debit.completed"}}}]},"after":{"100":[{"target":["#express.failed"],"actions":[{"type":"sagaFailRequest","params":{"step":"debit","reason":"timeout","service":"bank","command":"express.debit"}}],"meta":{"publish":{"type":"express.debit.failed"}}}]}}}},"confirm":{"invoke":[{"id":"confirm","src":"confirm","onDone":[{"target":["#express.completed"],"actions":[{"type":"sagaRecord","params":{"step":"confirm"}}],"meta":{"publish":{"type":"express.confirm.completed"}}}],"onError":[{"target":["#express.compensating.debit"],"actions":[{"type":"sagaFail","params":{"step":"confirm","reason":"error"}}],"meta":{"publish":{"type":"express.confirm.failed"}}}]}]}}},"compensating":{"initial":"debit","states":{"debit":{"initial":"sending","meta":{"sagaRequest":{"service":"bank","command":"express.credit","success":"express.credited"}},"states":{"sending":{"always":[{"target":["waiting"],"actions":[{"type":"compensation_debit"}],"meta":{"publish":{"type":"express.credit","dataFrom":"compensation_debit"}}}]},"waiting":{"on":{"express.credited":[{"target":["#express.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"debit"}}],"meta":{"publish":{"type":"express.debit.compensated"}}}]},"after":{"100":[{"target":["#express.compensationFailed"],"actions":[{"type":"sagaFailRequest","params":{"step":"debit","reason":"compensation","service":"bank","command":"express.credit"}}]}]}}}}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-28 00:29:46.887045+00', 30100, NULL, NULL),
	(5, 'market', 'trial', '0.0.0', 'sha256:ab67c00de2eace524e63561b0ab496202c5aa0d15e2f9cbbc0eecf0d85f3b4cc', '57d174696b3c47caeffb7f88a6044d93ce1e9c1b824541d613c3dbd17ff98708', '{"id":"trial","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"open","states":{"open":{"invoke":[{"id":"open","src":"open","onDone":[{"target":["#trial.steps.period"],"actions":[{"type":"sagaRecord","params":{"step":"open"}}],"meta":{"publish":{"type":"trial.open.completed"}}}],"onError":[{"target":["#trial.failed"],"actions":[{"type":"sagaFail","params":{"step":"open","reason":"error"}}],"meta":{"publish":{"type":"trial.open.failed"}}}]}]},"period":{"always":[{"target":["#trial.compensating.open"],"guard":{"type":"sagaHasNoWakeTime","params":{"step":"period"}},"meta":{"publish":{"type":"trial.period.failed"}}}],"after":{"periodSleep":[{"target":["#trial.steps.bill"],"meta":{"publish":{"type":"trial.period.completed"}}}]},"entry":[{"type":"periodSetWakeTime"}]},"bill":{"invoke":[{"id":"bill","src":"bill","onDone":[{"target":["#trial.completed"],"actions":[{"type":"sagaRecord","params":{"step":"bill"}}],"meta":{"publish":{"type":"trial.bill.completed"}}}],"onError":[{"target":["#trial.compensating.open"],"actions":[{"type":"sagaFail","params":{"step":"bill","reason":"error"}}],"meta":{"publish":{"type":"trial.bill.failed"}}}]}]}}},"compensating":{"initial":"open","states":{"open":{"invoke":[{"id":"compensate_open","src":"compensate_open","onDone":[{"target":["#trial.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"open"}}],"meta":{"publish":{"type":"trial.open.compensated"}}}],"onError":[{"target":["#trial.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"open","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-28 00:29:46.892155+00', NULL, NULL, NULL),
	(6, 'market', 'report', '0.0.0', 'sha256:039c40ae2e521b95c39b1543ee37411c691a9596f7df37ebeb617b9630b56200', '2aead15158b072d9f847e4645c64b9b7f379dc3eb43d2261270cd87fd67803a4', '{"id":"report","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","states":{"steps":{"initial":"send","states":{"send":{"invoke":[{"id":"send","src":"send","onDone":[{"target":["#report.completed"],"actions":[{"type":"sagaRecord","params":{"step":"send"}}],"meta":{"publish":{"type":"report.send.completed"}}}],"onError":[{"target":["#report.failed"],"actions":[{"type":"sagaFail","params":{"step":"send","reason":"error"}}],"meta":{"publish":{"type":"report.send.failed"}}}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-28 00:29:46.895745+00', 30000, NULL, NULL);
INSERT INTO sagascope.operator_command VALUES
	('01a2ba0d-ca50-7fd6-b948-8e2e8da08c54', 'market', 'replay', '{"letterId" : "01a2ba0d-b9a1-70dc-aaa8-5ef9f38fa2d3"}', true, false, NULL, 'ada@example.com', 'done', '2026-12-28 00:29:55.666132+00', 'vm:18052:8fdb5bd3', NULL, '2026-12-28 00:29:55.680408+00', '{"letterId":"01a2ba0d-b9a1-70dc-aaa8-5ef9f38fa2d3","dryRun":true,"at":"2026-12-28T00:29:55.670Z","outcome":"retrying","refusals":[],"warnings":["the call has not returned a result, so ''compensate_charge'' runs without context.results.charge: check first whether the call took effect"],"checks":[{"name":"Original call","ok":true,"detail":"the step was called with idempotency key ''order/approved/charge/2''"},{"name":"Compensation","ok":false,"detail":"the call has not returned a result, so ''compensate_charge'' runs without context.results.charge: check first whether the call took effect"}],"subject":"approved","transitions":[],"effects":[{"kind":"action","src":"compensate_charge","ref":"compensate_charge","idempotencyKey":"order/approved/compensate_charge/unconfirmed/2"}],"publications":[],"timers":[],"contextChanges":[],"branches":[],"machineId":"order","machineVersion":"0.0.0"}', '{"jobId" : "01a2ba0d-ca46-789e-90f4-4daed8167c96"}', 41, NULL);
INSERT INTO sagascope.project_revision VALUES
	('market', '553a9f278ed489cb4966f52dfb1111c4451d76f6931e35fed313d6f4d993bc75', 1, true);
INSERT INTO sagascope.redaction_rule VALUES
	('market', '', '{}', '2026-12-28 00:29:46.902047+00'),
	('market', 'order', '{}', '2026-12-28 00:29:46.902291+00'),
	('market', 'payroll', '{}', '2026-12-28 00:29:46.902303+00'),
	('market', 'transfer', '{}', '2026-12-28 00:29:46.902314+00'),
	('market', 'express', '{}', '2026-12-28 00:29:46.90232+00'),
	('market', 'trial', '{}', '2026-12-28 00:29:46.902327+00'),
	('market', 'report', '{}', '2026-12-28 00:29:46.902333+00');
INSERT INTO sagascope.replay_item VALUES
	(1, 1, '01a2ba0d-b9a1-70dc-aaa8-5ef9f38fa2d3', 1, 1, 'succeeded', '01a2ba0d-ca50-7fd6-b948-8e2e8da08c54', 'retrying', NULL, NULL, NULL, NULL);
INSERT INTO sagascope.replay_job OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2ba0d-ca46-789e-90f4-4daed8167c96', 1, 'market', 'done', NULL, true, false, NULL, 'ada@example.com', 0, true, NULL, 32, 1, 1, 1, 0, 1, 0, 0, 0, '{"retrying":1}', 0, 0, '2026-12-28 00:29:55.657037+00', '2026-12-28 00:29:55.687683+00', '2026-12-28 00:29:55.657081+00', '2026-12-28 00:29:55.687684+00', 'replay', 0, 0, 0, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.revision_lease VALUES
	('01a2ba0d-a7ad-7da6-a4ff-c6f8454108df', 'market', 1, '2026-12-28 00:30:04.506596+00');
INSERT INTO sagascope.saga_failure VALUES
	('payroll', 'lost-item', 3, '2026-12-28 00:29:51.660503+00', 'b22524dc29c897189778c9ae7319f527.b6a1291f', 'pay', 'error', '1 of 3 items failed: pay[1]: failed'),
	('order', 'stuck', 6, '2026-12-28 00:29:51.594094+00', '955c9e60a6fcc907f2270905354a985d.2045a30e', 'charge', 'compensation', 'declined'),
	('express', 'unanswered', 2, '2026-12-28 00:29:51.575043+00', 'ebbfa40467277c27cf5cf8d403a25850.24325d55', 'debit', 'timeout', 'bank did not reply to ''express.debit'' in time'),
	('order', 'gateway', 4, '2026-12-28 00:29:51.524289+00', '81a339755627ea74c0ccaa91075b6b8f.2045a30e', 'charge', 'error', 'failed'),
	('order', 'approved', 4, '2026-12-28 00:29:51.445397+00', '81a339755627ea74c0ccaa91075b6b8f.2045a30e', 'charge', 'error', 'failed'),
	('order', 'lost', 4, '2026-12-28 00:29:51.445287+00', '81a339755627ea74c0ccaa91075b6b8f.2045a30e', 'charge', 'error', 'failed');
INSERT INTO sagascope.schedule VALUES
	('market', 'active', '{"name":"active","cron":"* * * * *","timeZone":"UTC","input":{},"missed":"latest","missedAfterMs":60000,"overlap":"allow","target":{"machine":"report"}}', '2026-12-28 00:31:00+00', '2026-12-28 00:30:00+00', false, 'active-2026-12-28T00:30:00Z', '[{"kind":"scheduled","scheduledFor":"2026-12-28T00:30:00Z","subject":"active-2026-12-28T00:30:00Z","machine":"report"},{"kind":"manual","scheduledFor":"2026-12-28T00:29:51Z","subject":"active-manual-2026-12-28T00:29:51Z","machine":"report"}]'),
	('market', 'suspended', '{"name":"suspended","cron":"* * * * *","timeZone":"Europe/Berlin","input":{},"missed":"latest","missedAfterMs":60000,"overlap":"allow","target":{"machine":"report"}}', '2026-12-28 00:31:00+00', '2026-12-28 00:30:00+00', true, NULL, '[{"kind":"skipped","reason":"paused","scheduledFor":"2026-12-28T01:30:00+01:00","until":"2026-12-28T01:30:00+01:00"}]');
INSERT INTO sagascope.setting VALUES
	('retention.market', '{"policy":{},"letters":{}}', '2026-12-28 00:29:46.99293+00'),
	('erasure.salt', '"f67669fd-2597-4f78-b474-e101ce2f32e6"', '2026-12-28 00:29:55.584452+00'),
	('approval.required', 'true', '2026-12-28 00:29:55.641914+00');
INSERT INTO sagascope.subscription VALUES
	('market.commands', 'xsm.order.sagascope.start', 'order', 'queue', 'market', 'sagascope.start', '2026-12-28 00:29:46.899757+00', NULL),
	('market.commands', 'xsm.payroll.sagascope.start', 'payroll', 'queue', 'market', 'sagascope.start', '2026-12-28 00:29:46.899964+00', NULL),
	('market.commands', 'xsm.transfer.sagascope.start', 'transfer', 'queue', 'market', 'sagascope.start', '2026-12-28 00:29:46.899977+00', NULL),
	('market.commands', 'transfer.credited', 'transfer', 'queue', 'market', 'transfer.credited', '2026-12-28 00:29:46.899984+00', NULL),
	('market.commands', 'transfer.debited', 'transfer', 'queue', 'market', 'transfer.debited', '2026-12-28 00:29:46.899991+00', NULL),
	('market.commands', 'xsm.express.sagascope.start', 'express', 'queue', 'market', 'sagascope.start', '2026-12-28 00:29:46.899999+00', NULL),
	('market.commands', 'express.credited', 'express', 'queue', 'market', 'express.credited', '2026-12-28 00:29:46.900005+00', NULL),
	('market.commands', 'express.debited', 'express', 'queue', 'market', 'express.debited', '2026-12-28 00:29:46.900012+00', NULL),
	('market.commands', 'xsm.trial.sagascope.start', 'trial', 'queue', 'market', 'sagascope.start', '2026-12-28 00:29:46.900019+00', NULL),
	('market.commands', 'xsm.report.sagascope.start', 'report', 'queue', 'market', 'sagascope.start', '2026-12-28 00:29:46.900026+00', NULL),
	('market.commands', '*', 'market', 'queue', 'market', NULL, '2026-12-28 00:29:46.900033+00', NULL);
INSERT INTO sagascope.timer VALUES
	('transfer', 'requesting', 'xstate.after.3153600000000.transfer.steps.debit.waiting', 'market', 29, 1, 'xstate.after.3153600000000.transfer.steps.debit.waiting', 'after.3153600000000', 'steps.debit.waiting', '01a2ba0d-b97e-70d2-8908-3b7176f1cddc', 0, '2026-12-28 00:29:51.448747+00', '2126-12-04 00:29:51.448746+00', 0, 0, NULL, NULL, NULL, NULL),
	('trial', 'sleeping', 'xstate.after.periodSleep.trial.steps.period', 'market', 8, 2, 'xstate.after.periodSleep.trial.steps.period', 'after.periodSleep', 'steps.period', '01a2ba0d-b98a-72f5-bc11-65a8c6be46c4', 0, '2026-12-28 00:29:51.492812+00', '2126-01-01 00:00:00.014811+00', 0, 0, NULL, NULL, NULL, NULL),
	('trial', 'waking', 'xstate.after.periodSleep.trial.steps.period', 'market', 0, 2, 'xstate.after.periodSleep.trial.steps.period', 'after.periodSleep', 'steps.period', '01a2ba0d-de1e-7503-a209-745bc369ae85', 0, '2026-12-28 00:30:00.802056+00', '2026-12-28 00:30:20.736055+00', 0, 0, NULL, NULL, NULL, NULL),
	('order', 'retrying', 'xstate.after.shipRetryDelay.order.steps.shipRetrying', 'market', 23, 4, 'xstate.after.shipRetryDelay.order.steps.shipRetrying', 'after.shipRetryDelay', 'steps.shipRetrying', '01a2ba0d-de0e-7f6c-9261-c51e47448d61', 0, '2026-12-28 00:30:00.809979+00', '2026-12-28 00:30:30.809978+00', 0, 0, NULL, NULL, NULL, NULL);
INSERT INTO sagascope.topic VALUES
	('market.commands', 'market', '2026-12-28 00:29:46.898103+00', NULL),
	('events', 'market', '2026-12-28 00:29:46.898479+00', NULL);
INSERT INTO sagascope.work_count VALUES
	('hour', '2026-12-28 00:00:00+00', 'market', 'express', 1, 0, 1, 0, 0, 0, 2, 3, 1, 0, 1, 0, 0, 0),
	('hour', '2026-12-28 00:00:00+00', 'market', 'transfer', 1, 0, 0, 0, 0, 0, 1, 1, 1, 0, 0, 0, 0, 0),
	('minute', '2026-12-28 00:29:00+00', 'market', 'express', 1, 0, 1, 0, 0, 0, 2, 3, 1, 0, 1, 0, 0, 0),
	('minute', '2026-12-28 00:29:00+00', 'market', 'order', 6, 1, 3, 1, 0, 0, 25, 22, 6, 0, 4, 19, 0, 6),
	('minute', '2026-12-28 00:29:00+00', 'market', 'payroll', 1, 0, 1, 0, 0, 0, 3, 2, 1, 0, 1, 6, 0, 2),
	('minute', '2026-12-28 00:29:00+00', 'market', 'report', 1, 1, 0, 0, 0, 0, 2, 2, 1, 0, 0, 1, 0, 0),
	('minute', '2026-12-28 00:29:00+00', 'market', 'transfer', 1, 0, 0, 0, 0, 0, 1, 1, 1, 0, 0, 0, 0, 0),
	('minute', '2026-12-28 00:29:00+00', 'market', 'trial', 1, 0, 0, 0, 0, 0, 2, 1, 1, 0, 0, 1, 0, 0),
	('total', '1970-01-01 00:00:00+00', 'market', 'express', 1, 0, 1, 0, 0, 0, 2, 3, 1, 0, 1, 0, 0, 0),
	('total', '1970-01-01 00:00:00+00', 'market', 'transfer', 1, 0, 0, 0, 0, 0, 1, 1, 1, 0, 0, 0, 0, 0),
	('hour', '2026-12-28 00:00:00+00', 'market', 'order', 8, 1, 3, 1, 0, 0, 31, 26, 8, 0, 4, 24, 0, 7),
	('hour', '2026-12-28 00:00:00+00', 'market', 'payroll', 3, 0, 1, 0, 0, 0, 6, 3, 3, 0, 1, 17, 0, 4),
	('hour', '2026-12-28 00:00:00+00', 'market', 'report', 2, 2, 0, 0, 0, 0, 4, 4, 2, 0, 0, 2, 0, 0),
	('hour', '2026-12-28 00:00:00+00', 'market', 'trial', 2, 0, 0, 0, 0, 0, 4, 2, 2, 0, 0, 2, 0, 0),
	('minute', '2026-12-28 00:30:00+00', 'market', 'order', 2, 0, 0, 0, 0, 0, 6, 4, 2, 0, 0, 5, 0, 1),
	('minute', '2026-12-28 00:30:00+00', 'market', 'payroll', 2, 0, 0, 0, 0, 0, 3, 1, 2, 0, 0, 11, 0, 2),
	('minute', '2026-12-28 00:30:00+00', 'market', 'report', 1, 1, 0, 0, 0, 0, 2, 2, 1, 0, 0, 1, 0, 0),
	('minute', '2026-12-28 00:30:00+00', 'market', 'trial', 1, 0, 0, 0, 0, 0, 2, 1, 1, 0, 0, 1, 0, 0),
	('total', '1970-01-01 00:00:00+00', 'market', 'order', 8, 1, 3, 1, 0, 0, 31, 26, 8, 0, 4, 24, 0, 7),
	('total', '1970-01-01 00:00:00+00', 'market', 'payroll', 3, 0, 1, 0, 0, 0, 6, 3, 3, 0, 1, 17, 0, 4),
	('total', '1970-01-01 00:00:00+00', 'market', 'report', 2, 2, 0, 0, 0, 0, 4, 4, 2, 0, 0, 2, 0, 0),
	('total', '1970-01-01 00:00:00+00', 'market', 'trial', 2, 0, 0, 0, 0, 0, 4, 2, 2, 0, 0, 2, 0, 0);
INSERT INTO sagascope.work_entry VALUES
	('2026-12-28 00:30:03.755239+00', 'market', 'order', 0, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 0, 0, 0);
INSERT INTO sagascope.worker VALUES
	('vm:18052:8fdb5bd3', 'market', 'vm', 18052, '0.3.0', '[{"machineId":"order","version":"0.0.0"},{"machineId":"payroll","version":"0.0.0"},{"machineId":"transfer","version":"0.0.0"},{"machineId":"express","version":"0.0.0"},{"machineId":"trial","version":"0.0.0"},{"machineId":"report","version":"0.0.0"}]', 18115, '2026-12-28 00:29:47.206081+00', '2026-12-28 00:29:47.173898+00', '2026-12-28 00:30:04.783897+00', NULL, NULL, '2026-12-28 00:30:04.783898+00', '{}', NULL, NULL, '[{"keyId":"k1","fingerprint":"2c3767eca986"}]');
SELECT pg_catalog.setval('sagascope.alert_notice_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.asyncapi_document_id_seq', 7, true);
SELECT pg_catalog.setval('sagascope.call_permit_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.delivery_id_seq', 18, true);
SELECT pg_catalog.setval('sagascope.effect_id_seq', 45, true);
SELECT pg_catalog.setval('sagascope.event_seq', 57, true);
SELECT pg_catalog.setval('sagascope.feed_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.feed_stream_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.instance_field_change_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_selection_no_seq', 1, true);
SELECT pg_catalog.setval('sagascope.letter_tally_change_no_seq', 6, true);
SELECT pg_catalog.setval('sagascope.machine_version_id_seq', 6, true);
SELECT pg_catalog.setval('sagascope.outbox_message_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.replay_job_no_seq', 1, true);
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
ALTER TABLE ONLY sagascope.event_p20261228
    ADD CONSTRAINT event_p20261228_pkey PRIMARY KEY (seq, recorded_at);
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
ALTER TABLE ONLY sagascope.history_p20261228
    ADD CONSTRAINT history_p20261228_pkey PRIMARY KEY (machine_id, subject, revision, at);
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
CREATE INDEX event_causation_idx ON ONLY sagascope.event USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_correlation_idx ON ONLY sagascope.event USING btree (correlation_id, seq);
CREATE INDEX event_default_causation_id_idx ON sagascope.event_default USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_default_correlation_id_seq_idx ON sagascope.event_default USING btree (correlation_id, seq);
CREATE INDEX event_id_idx ON ONLY sagascope.event USING btree (id);
CREATE INDEX event_default_id_idx ON sagascope.event_default USING btree (id);
CREATE INDEX event_subject_idx ON ONLY sagascope.event USING btree (subject, seq);
CREATE INDEX event_default_subject_seq_idx ON sagascope.event_default USING btree (subject, seq);
CREATE INDEX event_p20261228_causation_id_idx ON sagascope.event_p20261228 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20261228_correlation_id_seq_idx ON sagascope.event_p20261228 USING btree (correlation_id, seq);
CREATE INDEX event_p20261228_id_idx ON sagascope.event_p20261228 USING btree (id);
CREATE INDEX event_p20261228_subject_seq_idx ON sagascope.event_p20261228 USING btree (subject, seq);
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
CREATE INDEX feed_stream_idx ON sagascope.feed USING btree (stream_id);
CREATE INDEX history_cause_idx ON ONLY sagascope.history USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_default_cause_id_idx ON sagascope.history_default USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261228_cause_id_idx ON sagascope.history_p20261228 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261229_cause_id_idx ON sagascope.history_p20261229 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261230_cause_id_idx ON sagascope.history_p20261230 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261231_cause_id_idx ON sagascope.history_p20261231 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270101_cause_id_idx ON sagascope.history_p20270101 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270102_cause_id_idx ON sagascope.history_p20270102 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270103_cause_id_idx ON sagascope.history_p20270103 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270104_cause_id_idx ON sagascope.history_p20270104 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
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
CREATE INDEX verification_identifier_idx ON sagascope.verification USING btree (identifier);
CREATE INDEX worker_alive_idx ON sagascope.worker USING btree (project, heartbeat_at) WHERE (stopped_at IS NULL);
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_default_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_default_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_default_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_default_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_default_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20261228_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20261228_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20261228_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20261228_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20261228_subject_seq_idx;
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
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_default_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_default_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20261228_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20261228_pkey;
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
