-- A database in format 2, written by commit 0418c3e9 running project.ts with TRAVEL_DEPLOY=1, then 2. Do not edit or regenerate it.
-- The second worker was killed during its service calls; ledger.txt lists the calls that it had made, by subject.
-- Dumped with `pg_dump --no-owner --no-privileges --inserts`, without the rows of asyncapi_document, which format 1 covers.
-- Comments and the folder in three stack traces were removed.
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
CREATE FUNCTION sagascope.letter_state(resolved_at timestamp with time zone, archived_at timestamp with time zone) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$ SELECT CASE WHEN archived_at IS NOT NULL THEN 'archived' WHEN resolved_at IS NOT NULL THEN 'resolved' ELSE 'open' END $$;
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
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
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
    revoked_at timestamp with time zone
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
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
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
    CONSTRAINT effect_kind_check CHECK ((kind = ANY (ARRAY['invoke'::text, 'action'::text]))),
    CONSTRAINT effect_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'done'::text, 'failed'::text, 'cancelled'::text, 'dead'::text])))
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
CREATE TABLE sagascope.event_p20261226 (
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
CREATE TABLE sagascope.event_p20261227 (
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
    CONSTRAINT history_cause_kind_check CHECK ((cause_kind = ANY (ARRAY['event'::text, 'effect'::text, 'timer'::text, 'command'::text])))
);
CREATE TABLE sagascope.history_p20261226 (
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
    CONSTRAINT history_cause_kind_check CHECK ((cause_kind = ANY (ARRAY['event'::text, 'effect'::text, 'timer'::text, 'command'::text])))
);
CREATE TABLE sagascope.history_p20261227 (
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
    CONSTRAINT letter_selection_purpose_check CHECK ((purpose = ANY (ARRAY['replay'::text, 'resolve'::text, 'archive'::text, 'restore'::text, 'assign'::text, 'send'::text, 'resume'::text, 'cancel'::text, 'migrate'::text])))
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
    name text NOT NULL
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
    topic text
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
    time_budget_ms double precision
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
    CONSTRAINT replay_job_kind_check CHECK ((kind = ANY (ARRAY['replay'::text, 'resolve'::text, 'send'::text, 'resume'::text, 'cancel'::text, 'migrate'::text]))),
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
    effect_ids bigint[] DEFAULT '{}'::bigint[] NOT NULL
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
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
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
    traceparent text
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
    two_factor_enabled boolean DEFAULT false NOT NULL
);
CREATE TABLE sagascope.verification (
    id text NOT NULL,
    identifier text NOT NULL,
    value text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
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
    missing_versions json DEFAULT '{}'::json NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.1', autovacuum_vacuum_threshold='500');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_default DEFAULT;
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261226 FOR VALUES FROM ('2026-12-26 00:00:00+00') TO ('2026-12-27 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261227 FOR VALUES FROM ('2026-12-27 00:00:00+00') TO ('2026-12-28 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261228 FOR VALUES FROM ('2026-12-28 00:00:00+00') TO ('2026-12-29 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261229 FOR VALUES FROM ('2026-12-29 00:00:00+00') TO ('2026-12-30 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261230 FOR VALUES FROM ('2026-12-30 00:00:00+00') TO ('2026-12-31 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261231 FOR VALUES FROM ('2026-12-31 00:00:00+00') TO ('2027-01-01 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270101 FOR VALUES FROM ('2027-01-01 00:00:00+00') TO ('2027-01-02 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270102 FOR VALUES FROM ('2027-01-02 00:00:00+00') TO ('2027-01-03 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_default DEFAULT;
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261226 FOR VALUES FROM ('2026-12-26 00:00:00+00') TO ('2026-12-27 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261227 FOR VALUES FROM ('2026-12-27 00:00:00+00') TO ('2026-12-28 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261228 FOR VALUES FROM ('2026-12-28 00:00:00+00') TO ('2026-12-29 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261229 FOR VALUES FROM ('2026-12-29 00:00:00+00') TO ('2026-12-30 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261230 FOR VALUES FROM ('2026-12-30 00:00:00+00') TO ('2026-12-31 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261231 FOR VALUES FROM ('2026-12-31 00:00:00+00') TO ('2027-01-01 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270101 FOR VALUES FROM ('2027-01-01 00:00:00+00') TO ('2027-01-02 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270102 FOR VALUES FROM ('2027-01-02 00:00:00+00') TO ('2027-01-03 00:00:00+00');
INSERT INTO sagascope._prisma_migrations VALUES
	('bafcf84a-ca9e-4fd9-971e-2db513557a81', 'e0f0745d7a57457557d490549110e94739b0c76ed552b1f82a62a6c4f6cb0ec0', '2026-12-26 08:31:14.826709+00', '20261129220000_first_tables', NULL, NULL, '2026-12-26 08:31:13.07484+00', 1),
	('b17c1e17-468c-49dc-b760-c7a41e0978dc', '5ecd1c1c7ea54e25dd1d88d479dd91af7f8c8abebfba2ccf77a0ff9973d92705', '2026-12-26 08:31:14.90801+00', '20261130000000_checked_changes', NULL, NULL, '2026-12-26 08:31:14.88599+00', 1),
	('136d5f51-539e-4161-8f49-894856cdd36e', '0cd8d7cfd7f2a1b29a8c83777b3bd9adb621f70fd144445b426b9152afe4bdec', '2026-12-26 08:31:14.930432+00', '20261130010000_operator_actions', NULL, NULL, '2026-12-26 08:31:14.914043+00', 1),
	('24374e05-bbf5-47bb-9ff0-1509cf5539f8', 'bc302d181ef99b2b1b8d72105646b6de977a631574df218670fd2ae30dd8f016', '2026-12-26 08:31:15.080996+00', '20261130020000_feeds', NULL, NULL, '2026-12-26 08:31:14.932326+00', 1),
	('2c8b93ce-d1c2-4e62-a241-c82e5ecbdb10', '3c3978b54427f1ebb92e1e81a0052b5e18ca8c372bc0cc9fccc013176842397c', '2026-12-26 08:31:15.130301+00', '20261130030000_observers', NULL, NULL, '2026-12-26 08:31:15.099558+00', 1),
	('47b9f49c-1122-4a3a-bf6c-3611a5534395', '7388c322cd6c5afca04362f5a1ebca5e19c63b8131e1724de22e2193068216d1', '2026-12-26 08:31:15.148887+00', '20261201000000_lost_sessions', NULL, NULL, '2026-12-26 08:31:15.134786+00', 1),
	('94b04792-63e5-4fba-aa54-fbb892504d1c', 'ce0973de962f9cb85dc61a0612aa615023e2af8132fe58fa3574d7e8c24ed403', '2026-12-26 08:31:15.272412+00', '20261201100000_outbox_table', NULL, NULL, '2026-12-26 08:31:15.150901+00', 1),
	('9c1686ef-eff3-4bb1-a931-3bc0014e28d6', '996a7f49e3292697e9110fe4c99b3bc2daddc7ee7930256712d00b1d66bda9f3', '2026-12-26 08:31:15.336624+00', '20261201110000_scheduled_events', NULL, NULL, '2026-12-26 08:31:15.285934+00', 1),
	('eaa3e9c1-4052-4aa9-b785-9ae78325d61b', '596af120af7eb087bc848d7bae10bf73525a794a09e067ea94c4726cbbbc38ba', '2026-12-26 08:31:15.39113+00', '20261201110100_retention', NULL, NULL, '2026-12-26 08:31:15.34923+00', 1),
	('0df2d487-a13f-492c-83a0-009ece54ca03', 'd12b13aec0bde91581e368f236612108667b765b645bc31435a2755eec09fe8a', '2026-12-26 08:31:15.425024+00', '20261201110200_feed_suspects', NULL, NULL, '2026-12-26 08:31:15.409263+00', 1),
	('8deeebad-7a86-4d67-8f6a-9223dfdeccfb', '212339b615ceee1b7abd68afc02ef072883fe068589d468d82fa80149c011b43', '2026-12-26 08:31:15.652646+00', '20261201120000_replay_jobs', NULL, NULL, '2026-12-26 08:31:15.442654+00', 1),
	('47354024-07f2-4cef-91e5-76885b850549', 'c6c34693941581edaf4214f0a67f7fc26c9e07bdc389ae0586530913bd8639f9', '2026-12-26 08:31:15.726455+00', '20261201120100_letter_care', NULL, NULL, '2026-12-26 08:31:15.663948+00', 1),
	('76c64fef-ebe3-4902-ae0f-7b045e5084a4', '87a88434dc61af98bbf30ec3cba36a9824ad25c678b43c9a0eee40f4ab2898eb', '2026-12-26 08:31:15.78421+00', '20261201130000_asyncapi_documents', NULL, NULL, '2026-12-26 08:31:15.73178+00', 1),
	('c1362d85-f375-4095-ab13-eec5cedd8326', '4bebcabbc17fad1eda8866815bb540695e90dbea8d967fa3d112663f12feed4c', '2026-12-26 08:31:15.899201+00', '20261202000000_instance_lists', NULL, NULL, '2026-12-26 08:31:15.796889+00', 1),
	('aa2ba1e7-6681-4fc5-9bee-8eb158a7f3c4', 'fa679ad0e81369999439933f6b421bebe32dc166b31cad335ebb98eaaa93557d', '2026-12-26 08:31:16.123082+00', '20261202030000_letter_tallies', NULL, NULL, '2026-12-26 08:31:15.907563+00', 1),
	('ef94f754-c2fa-4e89-974c-efd9e905aeae', 'd9a6ae39fb0f09b42e438dcd37ec54aced3bb7c6e1e35215b6d56118b69558e6', '2026-12-26 08:31:16.168062+00', '20261202030100_bulk_work', NULL, NULL, '2026-12-26 08:31:16.132844+00', 1),
	('3fb12629-c8d6-4ca2-bd06-8861890dc1dd', '51b45c581426f9c408be4ce325fa1d044b366093ccf9eaee1c845eba954ed0d6', '2026-12-26 08:31:16.240519+00', '20261202040000_work_counts', NULL, NULL, '2026-12-26 08:31:16.181162+00', 1),
	('55a2d93a-e005-49a8-b6fb-c2df0ed5edb5', '45220481b6ff2dd455db24f7b218f317a9b8850f79450f508e1449f0b0c291ba', '2026-12-26 08:31:16.395468+00', '20261202040100_alerts', NULL, NULL, '2026-12-26 08:31:16.245553+00', 1),
	('4a460ecc-2b2c-4a9b-a811-94041c29219e', '5e5c1c44e469097f9f0bc385bbff2bed48a1a0e99c02ac0c84b4f176ed67adb2', '2026-12-26 08:31:16.434397+00', '20261202050000_access', NULL, NULL, '2026-12-26 08:31:16.397355+00', 1),
	('8dc3c140-d9c2-4192-afec-de3eced4d44d', '8a532d002ea2956f530fa7a7a71a44f60b3af4ea20e62f84dd592b0d2cfb685e', '2026-12-26 08:31:16.441871+00', '20261202070000_outbox_vacuum', NULL, NULL, '2026-12-26 08:31:16.436065+00', 1),
	('791802b8-7c8b-4f4f-84cc-2de9d21e3a35', 'df2bb7164f43e9c368009aa6b60698699a344b69d63e55e6d192adec6f96a7ca', '2026-12-26 08:31:16.453662+00', '20261202080000_pipe_samples', NULL, NULL, '2026-12-26 08:31:16.443289+00', 1),
	('23ca3fbf-815a-4746-9b99-abacb351ff36', 'aece57ba37422e64a2de33cf07fe8a3828b7848d869e770ec94aeb6d62e4a81f', '2026-12-26 08:31:16.470741+00', '20261202081500_letters_by_project', NULL, NULL, '2026-12-26 08:31:16.454938+00', 1),
	('65994069-8331-4985-9064-85263c9577b0', '50fc821c393698e5ebf7ee310e75fa2eeebd8e7e5d0f90e40153a7aca0a349de', '2026-12-26 08:31:16.480336+00', '20261202081600_deliveries_by_event', NULL, NULL, '2026-12-26 08:31:16.473623+00', 1),
	('fa3b8706-d59c-4489-9d47-bac3aebe94b4', 'af0642d75fd503cfa24b7d6ea293da48da5bee736f2a3ad7b081259200666f3a', '2026-12-26 08:31:16.500889+00', '20261202082000_pipe_hours', NULL, NULL, '2026-12-26 08:31:16.490057+00', 1),
	('66b0feae-4ea1-4bca-ad9e-eca169c6fc95', 'ed72b9e115d3352906d367dbfc8beb2134b8315a9237afdb9292893fe9eecf10', '2026-12-26 08:31:16.523552+00', '20261202083000_letter_tally_topics', NULL, NULL, '2026-12-26 08:31:16.504563+00', 1),
	('6c27bd62-3ffb-446a-84ee-06931f8719c9', '7b4e1d46987015972fc92024db253be59f5ffc5571c3e870b750106146d4aebc', '2026-12-26 08:31:16.542945+00', '20261202090000_redaction_rules', NULL, NULL, '2026-12-26 08:31:16.527903+00', 1),
	('99a05823-2264-4d78-a6a7-c705d70c12c5', '82ddb3f895eb47844d4a726d0d3a20701eeb6451806e619ffbea9b5dab48f8d7', '2026-12-26 08:31:16.55609+00', '20261203000000_operations_retention', NULL, NULL, '2026-12-26 08:31:16.547749+00', 1),
	('9ef8f65f-c8e5-4725-b45d-873988935240', '6f151a71453c79b26c6c7571f34bfab1877f377277b902ef9b2b7c995ced3384', '2026-12-26 08:31:16.569394+00', '20261203100000_calls_alone', NULL, NULL, '2026-12-26 08:31:16.559505+00', 1),
	('09623f29-e6c4-4d83-a58d-85036442f575', 'cf0ba9c2f9169d9efcea45a01dedcc2279870ebd24e9988fa9d5a6fbce4dce20', '2026-12-26 08:31:16.584105+00', '20261203110000_outbox_timers', NULL, NULL, '2026-12-26 08:31:16.572966+00', 1),
	('72131818-5845-4b0d-9a07-8be907318bd1', '8466661bb4b2626a106805446e878a3f1bd96701d30bf0dceb132e5b61a95a47', '2026-12-26 08:31:16.611983+00', '20261203120000_time_budgets', NULL, NULL, '2026-12-26 08:31:16.594711+00', 1),
	('21436e45-454c-40d4-a8b8-1b76ed0ae8c3', '6ae63e1c519a5f23df27bd763b9ada9b4428f1d2510535c8e0821d9e5ec5d826', '2026-12-26 08:31:16.64696+00', '20261203120100_timer_traces', NULL, NULL, '2026-12-26 08:31:16.624674+00', 1),
	('dc83c750-93d8-4492-a1f3-cea9fc7cfbdf', 'ef79f455062325baae4074462ad423206ed22d5a92603f2889323043a9db84c1', '2026-12-26 08:31:16.660938+00', '20261203140000_proved_addresses', NULL, NULL, '2026-12-26 08:31:16.651552+00', 1),
	('b6f3e33a-5dc5-48e5-afc7-2af077a0646a', '676eec13cc30d96968e404bb7c1ec1c845350c5bc00a5cb38f07544e4292b172', '2026-12-26 08:31:16.673111+00', '20261203150000_machine_topics', NULL, NULL, '2026-12-26 08:31:16.662426+00', 1),
	('48e5deac-d3d1-4fac-96d4-67c1df5f5340', '053c513d9e0ecfc66c55a8a18ef32f21e2ef61992588fbd9f6ef4f14a9d78505', '2026-12-26 08:31:16.744577+00', '20261205100000_steps_in_place', NULL, NULL, '2026-12-26 08:31:16.675912+00', 1),
	('067cfb2c-dff5-4f99-a8ca-31b6279db739', '48c9cc6fda3df47e348b07dd01b4424fcfc7398a5f47e29636305161eac5259d', '2026-12-26 08:31:16.784023+00', '20261205100100_subject_endings', NULL, NULL, '2026-12-26 08:31:16.772978+00', 1),
	('cbb2ffd5-fb87-4e5b-9cdd-78fca8817c3d', '0e3f94be8e26561884cfe32e2a9968b1af6ed83dd10b31126ad029f871eaca5b', '2026-12-26 08:31:16.807413+00', '20261224230000_plain_claims', NULL, NULL, '2026-12-26 08:31:16.799787+00', 1),
	('a4fa0e75-b933-4765-b23f-29f0657e59ed', '465b7d1c4fee003d3554f487c6f726d94c94f7f8dee410faecc3e1f4cf719de7', '2026-12-26 08:31:16.840532+00', '20261225010000_selection_exclusions', NULL, NULL, '2026-12-26 08:31:16.811623+00', 1),
	('7b953f45-736b-481d-b050-92810d7255ad', '0c22e65f430577bf74c85a66a2c32edb5ba1a4f17464ddc3e42fbca334c3cd2c', '2026-12-26 08:31:16.888936+00', '20261225020000_project_revisions', NULL, NULL, '2026-12-26 08:31:16.84474+00', 1),
	('7df457ad-30d1-4977-a1a8-9ffb917b1251', 'dff941939ef7fa6ba7dd7a54f46f16940ea5d3e4cb5fe12997cb2d57ba6e262e', '2026-12-26 08:31:16.911488+00', '20261225100000_replica_identity', NULL, NULL, '2026-12-26 08:31:16.893922+00', 1),
	('cbdd9818-3a57-466d-9e38-7c0550385698', '7ef3253f2258bca0a06fbad26000a2c565dd6b0a62e6ff9812bc8b268b52f791', '2026-12-26 08:31:16.940484+00', '20261225100100_deliveries_by_subject', NULL, NULL, '2026-12-26 08:31:16.915513+00', 1),
	('f4c235b2-9a45-4b75-bfa3-da10a609669d', '5a864b6bec643049d78fb044711b97be7bad1c7df5aba6af902127d1bee0a01c', '2026-12-26 08:31:16.952141+00', '20261225100200_worker_progress', NULL, NULL, '2026-12-26 08:31:16.946723+00', 1),
	('c8688842-e628-45a7-b09b-bc6aab9bd85b', 'd0806bc5780e44cefdf445c81e38b4652dd3c6fef0a236e6e2184f3d854c2110', '2026-12-26 08:31:16.97489+00', '20261225200000_intake_letters', NULL, NULL, '2026-12-26 08:31:16.963982+00', 1),
	('2101429f-7e82-48be-a43c-b6a8856c22f4', '29bc9a923bfaccc30d4b2b547149980ce2963bc6ed29a74742130112347cd55b', '2026-12-26 08:31:16.988296+00', '20261225230000_instance_keys', NULL, NULL, '2026-12-26 08:31:16.979111+00', 1),
	('2ec2aaab-4de9-4ea6-b8c4-6036f6f85b5b', '376e9123f7c1bfb2b13534a84895d28017666320c2ffe86f09b5f336f8318b70', '2026-12-26 08:31:17.021988+00', '20261226000000_service_limits', NULL, NULL, '2026-12-26 08:31:16.994832+00', 1),
	('eb3f9faf-0c67-48c0-871c-b1b9e8112ba1', '530d6e9658bd9036b396ca063c87512533bff63a4d8f00ab88b657f823501467', '2026-12-26 08:31:17.041098+00', '20261226000100_missing_versions', NULL, NULL, '2026-12-26 08:31:17.026236+00', 1),
	('9fe61b95-8526-45a7-932f-f276509f0a46', '85cf9a4ece320970a6e95dd666f550790443bd05bffc0d3984594260f5729055', '2026-12-26 08:31:17.152532+00', '20261226010000_search', NULL, NULL, '2026-12-26 08:31:17.048231+00', 1),
	('f4f12aac-9040-4685-b809-0ecd96a32e5e', 'a5407e4f4dad4511ab3559aaf373f386bc08042fedc8bba92ada97d6515425f3', '2026-12-26 08:31:17.179274+00', '20261226010100_instance_jobs', NULL, NULL, '2026-12-26 08:31:17.164284+00', 1),
	('6334bd0d-d965-4cad-86db-7753dc86a0b1', '21467fd03e80a7065ea1b13ee5d29cab6dd7a3e5fdabe95d16dedd51f3ff1eeb', '2026-12-26 08:31:17.196031+00', '20261226030000_dead_letter_sources', NULL, NULL, '2026-12-26 08:31:17.183428+00', 1),
	('0513949f-126e-47cd-a8f7-ad6fea153f46', '4d62ad1206fcc97b94a475fdeaf0602cce7a5edb62218c89b8a79071e470b24c', '2026-12-26 08:31:17.223223+00', '20261226050000_history_patches', NULL, NULL, '2026-12-26 08:31:17.200179+00', 1),
	('7687a3f6-c3b9-4290-ae51-b476a6e77c4f', '60b1bcd18af756fd19baa1ca2ec6aba01ee5f1f9ec7225a54f62dbcf231e5cb0', '2026-12-26 08:31:17.301106+00', '20261226060000_letter_source_names', NULL, NULL, '2026-12-26 08:31:17.257366+00', 1);
INSERT INTO sagascope.alert_watch VALUES
	(true, 'vm:25795:3b942fa0', '2026-12-26 08:32:07.065304+00', '2026-12-26 08:31:52.065306+00');
INSERT INTO sagascope.dead_letter VALUES
	('01a2b17a-39d3-7409-a1da-0533a3659695', 'travel', 'billing', 'import:a461b472cb41a9ec3dee5c90.af9ceddc9d8b08ac09e1994b.0c95c7ece1ce1a9750275ef1', 'external', 'imported', NULL, '', NULL, NULL, NULL, NULL, '{}', NULL, '', NULL, NULL, NULL, 1, '[{"name":"CardError","message":"card expired","at":"2026-12-26T08:31:47.155Z","attempt":1,"source":"billing"}]', '70b6996ef4b67cd945bb580abcbd293e.055539df', 'CardError: card expired', '{"broker":"custom","from":"billing.dlq","failedIn":"billing","bytes":3,"body":"***","headers":{"tenant":"acme","sequence":{"$sagascope.number":"1152921504606846976"}},"properties":{"messageId":"m-1"}}', '["/body"]', NULL, '\x01026b315842aa89634d7df43a12c25861c3c31c140556ba2b80d92fc2e6d95f7e16eb0f87635271ff6cc2c618ff4cfeb18e16435d991e8b7c30f462fe629832e39fb7f9db3c5054461456ee42505f31cb6e602ba6aa60355c9f40fb824bcaa8002d836d73b1b83b252fcb76fc35db92d4f1a8e8c306c6d66007e37f67fca027d6439d42a32fb81bd6572d6018537b4d57764c5c9eb95257d39539268b6d05c4fb5e195e459f4e47edc32af4fa41f403af1bffa25b1f58d3294c18c003121215dace4a4000bcd4ddbd631d79f3a27cd3c7b0a217745b3130cc85c2c5d5eefba10d4c30d364034922b024bbd7bb709c38e3bbef7acc4702fda33c4945633e9b69f3f1dea79e073bf3ab9b198cb8c0220d', 'k1', '2026-12-26 08:31:47.234435+00', '2026-12-26 08:31:47.234435+00', 1, NULL, NULL, NULL, '{a461b472cb41a9ec3dee5c90}');
INSERT INTO sagascope.dead_letter_occurrence VALUES
	('01a2b17a-39d3-7409-a1da-0533a3659695', 1, '2026-12-26 08:31:47.2609+00', 'imported', 1, '[{"name":"CardError","message":"card expired","at":"2026-12-26T08:31:47.155Z","attempt":1,"source":"billing"}]');
INSERT INTO sagascope.delivery OVERRIDING SYSTEM VALUE VALUES
	(2, 'travel', 46, 'rental', 'queue', 'held', '@rental', 2, '2026-12-26 08:31:47.247829+00', '2026-12-26 08:31:47.248394+00', 0, 0, '[]', '2026-12-26 08:31:47.248394+00');
INSERT INTO sagascope.delivery_claim VALUES
	('vm:25795:3b942fa0', 'travel', '{2}', false, '2026-12-26 08:31:52.631325+00');
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES
	(1, 'travel', 28, 'order', 'calling', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0}}', 'order/calling/reserve/1', '01a2b17a-3a43-7ddd-90b3-556a748aedeb', 0, 'done', 1, '2026-12-26 08:31:47.550445+00', NULL, 1, NULL, '2026-12-26 08:31:47.550445+00', '2026-12-26 08:31:47.55038+00', '2026-12-26 08:31:47.743269+00', '"reserve before the upgrade"', '[]', NULL, NULL, NULL, 0, false, NULL),
	(2, 'travel', 23, 'order', 'retrying', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0}}', 'order/retrying/reserve/1', '01a2b17a-3a68-72ee-9de1-0e002a7b765f', 0, 'done', 1, '2026-12-26 08:31:47.564618+00', NULL, 1, NULL, '2026-12-26 08:31:47.564618+00', '2026-12-26 08:31:47.564605+00', '2026-12-26 08:31:47.743375+00', '"reserve before the upgrade"', '[]', NULL, NULL, NULL, 0, false, NULL),
	(3, 'travel', 53, 'order', 'policy-retrying', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0}}', 'order/policy-retrying/reserve/1', '01a2b17a-3ae2-7e78-8398-55842eff6a30', 0, 'done', 1, '2026-12-26 08:31:47.621501+00', NULL, 1, NULL, '2026-12-26 08:31:47.621501+00', '2026-12-26 08:31:47.621492+00', '2026-12-26 08:31:47.913654+00', '"reserve before the upgrade"', '[]', NULL, NULL, NULL, 0, false, NULL),
	(6, 'travel', 23, 'order', 'compensating', 1, 'reserve', 'invoke', 'reserve', '{"input":null,"event":{"type":"xstate.init","payload":{}},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0}}', 'order/compensating/reserve/1', '01a2b17a-3b07-7db2-abf0-70429068e409', 0, 'done', 1, '2026-12-26 08:31:47.792121+00', NULL, 1, NULL, '2026-12-26 08:31:47.792121+00', '2026-12-26 08:31:47.79212+00', '2026-12-26 08:31:48.145629+00', '"reserve before the upgrade"', '[]', NULL, NULL, NULL, 0, false, NULL),
	(5, 'travel', 23, 'order', 'retrying', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"reserve before the upgrade"},"context":{"results":{"reserve":"reserve before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0}}', 'order/retrying/charge/2', '01a2b17a-3a68-72ee-9de1-0e002a7b765f', 0, 'failed', 1, '2026-12-26 08:31:47.792111+00', NULL, 1, NULL, '2026-12-26 08:31:47.792111+00', '2026-12-26 08:31:47.79211+00', '2026-12-26 08:31:48.145693+00', NULL, '[{"name":"Error","message":"charge failed","at":"2026-12-26T08:31:48.035Z","attempt":1,"source":"charge","stack":"at <anonymous> (project.ts:43:27)"}]', NULL, NULL, NULL, 0, false, NULL),
	(7, 'travel', 53, 'order', 'policy-retrying', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"reserve before the upgrade"},"context":{"results":{"reserve":"reserve before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0}}', 'order/policy-retrying/charge/2', '01a2b17a-3ae2-7e78-8398-55842eff6a30', 0, 'done', 1, '2026-12-26 08:31:47.952787+00', NULL, 1, NULL, '2026-12-26 08:31:47.952787+00', '2026-12-26 08:31:47.952782+00', '2026-12-26 08:31:48.262823+00', '"charge before the upgrade"', '[]', NULL, NULL, NULL, 0, false, NULL),
	(12, 'travel', 53, 'order', 'policy-retrying', 3, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"charge before the upgrade"},"context":{"results":{"reserve":"reserve before the upgrade","charge":"charge before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0}}', 'order/policy-retrying/ship/3', '01a2b17a-3ae2-7e78-8398-55842eff6a30', 0, 'pending', 1, '2026-12-26 08:33:18.294904+00', NULL, 1, NULL, '2026-12-26 08:31:48.273466+00', '2026-12-26 08:31:48.273459+00', NULL, NULL, '[{"name":"Error","message":"ship failed","at":"2026-12-26T08:31:48.292Z","attempt":1,"source":"ship","stack":"at <anonymous> (project.ts:43:27)"}]', NULL, NULL, NULL, 0, false, NULL),
	(9, 'travel', 23, 'order', 'compensating', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"reserve before the upgrade"},"context":{"results":{"reserve":"reserve before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0}}', 'order/compensating/charge/2', '01a2b17a-3b07-7db2-abf0-70429068e409', 0, 'done', 1, '2026-12-26 08:31:48.180602+00', NULL, 1, NULL, '2026-12-26 08:31:48.180602+00', '2026-12-26 08:31:48.180583+00', '2026-12-26 08:31:48.314656+00', '"charge before the upgrade"', '[]', NULL, NULL, NULL, 0, false, NULL),
	(10, 'travel', 38, 'trip', 'parallel', 3, 'flight', 'invoke', 'flight', '{"input":null,"event":{"type":"PAY","payload":{"by":"bob"}},"context":{"results":{"approval":{"by":"ann"},"payment":{"by":"bob"}},"compensated":[],"error":null,"input":{},"attempt_hotel":0}}', 'trip/parallel/flight/3', '01a2b17a-3b88-7b85-9379-ffced324aaff', 0, 'done', 1, '2026-12-26 08:31:48.180682+00', NULL, 1, NULL, '2026-12-26 08:31:48.180682+00', '2026-12-26 08:31:48.180681+00', '2026-12-26 08:31:48.314718+00', '"flight before the upgrade"', '[]', NULL, NULL, NULL, 0, false, NULL),
	(4, 'travel', 28, 'order', 'calling', 2, 'charge', 'invoke', 'charge', '{"input":null,"event":{"type":"done.invoke.reserve","payload":"reserve before the upgrade"},"context":{"results":{"reserve":"reserve before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0}}', 'order/calling/charge/2', '01a2b17a-3a43-7ddd-90b3-556a748aedeb', 0, 'pending', 1, '2026-12-26 08:31:47.792057+00', 'vm:25795:3b942fa0', 1, '2026-12-26 08:32:07.055761+00', '2026-12-26 08:31:47.792057+00', '2026-12-26 08:31:47.79205+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL),
	(8, 'travel', 43, 'kitchen', 'kitchen-1', 1, 'oven/0.oven.baking', 'invoke', 'oven/bake', '{"input":null,"event":{"type":"xstate.init"},"context":{"openedAt":"1970-01-01T00:00:00.000Z","tips":"18446744073709551616"},"actor":{"kind":"promise","serial":4,"id":"0.oven.baking","parent":3,"hasNoInput":true}}', 'kitchen/kitchen-1/oven/0.oven.baking/1', '01a2b17a-3ba5-7509-8f9c-aa709583d34a', 0, 'pending', 1, '2026-12-26 08:31:47.952835+00', 'vm:25795:3b942fa0', 1, '2026-12-26 08:32:07.05583+00', '2026-12-26 08:31:47.952835+00', '2026-12-26 08:31:47.952834+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL),
	(11, 'travel', 38, 'trip', 'parallel', 3, 'hotel', 'invoke', 'hotel', '{"input":null,"event":{"type":"PAY","payload":{"by":"bob"}},"context":{"results":{"approval":{"by":"ann"},"payment":{"by":"bob"}},"compensated":[],"error":null,"input":{},"attempt_hotel":0}}', 'trip/parallel/hotel/3', '01a2b17a-3b88-7b85-9379-ffced324aaff', 0, 'pending', 1, '2026-12-26 08:31:48.180692+00', 'vm:25795:3b942fa0', 1, '2026-12-26 08:32:07.055839+00', '2026-12-26 08:31:48.180692+00', '2026-12-26 08:31:48.180691+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL),
	(13, 'travel', 23, 'order', 'compensating', 3, 'ship', 'invoke', 'ship', '{"input":null,"event":{"type":"done.invoke.charge","payload":"charge before the upgrade"},"context":{"results":{"reserve":"reserve before the upgrade","charge":"charge before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0}}', 'order/compensating/ship/3', '01a2b17a-3b07-7db2-abf0-70429068e409', 0, 'failed', 1, '2026-12-26 08:31:48.315872+00', NULL, 1, NULL, '2026-12-26 08:31:48.315872+00', '2026-12-26 08:31:48.31584+00', '2026-12-26 08:31:48.393151+00', NULL, '[{"name":"Error","message":"ship failed","at":"2026-12-26T08:31:48.379Z","attempt":1,"source":"ship","stack":"at <anonymous> (project.ts:43:27)"}]', NULL, NULL, NULL, 0, false, NULL),
	(14, 'travel', 23, 'order', 'compensating', 4, 'compensate_charge', 'invoke', 'compensate_charge', '{"input":null,"event":{"type":"error.platform.ship","payload":{"name":"Error","message":"ship failed","nonRetryable":true}},"context":{"results":{"reserve":"reserve before the upgrade","charge":"charge before the upgrade"},"compensated":[],"error":{"step":"ship","reason":"error","type":"Error","message":"ship failed"},"input":{},"attempt_charge":0,"attempt_notify":0}}', 'order/compensating/compensate_charge/4', '01a2b17a-3b07-7db2-abf0-70429068e409', 0, 'pending', 1, '2026-12-26 08:31:48.39463+00', 'vm:25795:3b942fa0', 1, '2026-12-26 08:32:07.055847+00', '2026-12-26 08:31:48.39463+00', '2026-12-26 08:31:48.394624+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false, NULL);
INSERT INTO sagascope.event_p20261226 VALUES
	(1, '2026-12-26 08:31:31.644055+00', '01a2b179-fd12-73b5-8730-afd1530ada03', 'sagascope/client', 'sagascope.start', 'held', '@rental', 'rental/held', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b179-fd12-73b5-8730-afd1530ada03","type":"sagascope.start","source":"sagascope/client","subject":"held","time":"2026-12-26T08:31:31.611Z","datacontenttype":"application/json","data":{},"correlationid":"rental/held"}'),
	(2, '2026-12-26 08:31:47.247829+00', '01a2b17a-39da-725b-b4b6-dc8aca8ec8f6', 'sagascope/client', 'RETURN', 'held', '@rental', 'rental/held', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-39da-725b-b4b6-dc8aca8ec8f6","type":"RETURN","source":"sagascope/client","subject":"held","time":"2026-12-26T08:31:47.162Z","datacontenttype":"application/json","data":{},"correlationid":"rental/held"}'),
	(3, '2026-12-26 08:31:47.279008+00', '01a2b17a-3a43-7ddd-90b3-556a748aedeb', 'sagascope/client', 'sagascope.start', 'calling', '@order', 'order/calling', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3a43-7ddd-90b3-556a748aedeb","type":"sagascope.start","source":"sagascope/client","subject":"calling","time":"2026-12-26T08:31:47.267Z","datacontenttype":"application/json","data":{},"correlationid":"order/calling"}'),
	(4, '2026-12-26 08:31:47.415928+00', '01a2b17a-3a68-72ee-9de1-0e002a7b765f', 'sagascope/client', 'sagascope.start', 'retrying', '@order', 'order/retrying', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3a68-72ee-9de1-0e002a7b765f","type":"sagascope.start","source":"sagascope/client","subject":"retrying","time":"2026-12-26T08:31:47.304Z","datacontenttype":"application/json","data":{},"correlationid":"order/retrying"}'),
	(5, '2026-12-26 08:31:47.443893+00', '01a2b17a-3ae2-7e78-8398-55842eff6a30', 'sagascope/client', 'sagascope.start', 'policy-retrying', '@order', 'order/policy-retrying', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3ae2-7e78-8398-55842eff6a30","type":"sagascope.start","source":"sagascope/client","subject":"policy-retrying","time":"2026-12-26T08:31:47.426Z","datacontenttype":"application/json","data":{},"correlationid":"order/policy-retrying"}'),
	(6, '2026-12-26 08:31:47.468195+00', '01a2b17a-3b07-7db2-abf0-70429068e409', 'sagascope/client', 'sagascope.start', 'compensating', '@order', 'order/compensating', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3b07-7db2-abf0-70429068e409","type":"sagascope.start","source":"sagascope/client","subject":"compensating","time":"2026-12-26T08:31:47.463Z","datacontenttype":"application/json","data":{},"correlationid":"order/compensating"}'),
	(7, '2026-12-26 08:31:47.502589+00', '01a2b17a-3b2a-7900-8fa7-4c36db09de11', 'sagascope/client', 'sagascope.start', 'waiting', '@trip', 'trip/waiting', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3b2a-7900-8fa7-4c36db09de11","type":"sagascope.start","source":"sagascope/client","subject":"waiting","time":"2026-12-26T08:31:47.498Z","datacontenttype":"application/json","data":{},"correlationid":"trip/waiting"}'),
	(8, '2026-12-26 08:31:47.538495+00', '01a2b17a-3b4f-77d9-80b2-274b7ea2ab5a', 'sagascope/client', 'PAY', 'waiting', '@trip', 'trip/waiting', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3b4f-77d9-80b2-274b7ea2ab5a","type":"PAY","source":"sagascope/client","subject":"waiting","time":"2026-12-26T08:31:47.536Z","datacontenttype":"application/json","data":{"by":"early"},"correlationid":"trip/waiting"}'),
	(9, '2026-12-26 08:31:47.556553+00', '01a2b17a-3b60-7ce7-ae95-26c80283ec44', 'sagascope/client', 'sagascope.start', 'parallel', '@trip', 'trip/parallel', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3b60-7ce7-ae95-26c80283ec44","type":"sagascope.start","source":"sagascope/client","subject":"parallel","time":"2026-12-26T08:31:47.552Z","datacontenttype":"application/json","data":{},"correlationid":"trip/parallel"}'),
	(10, '2026-12-26 08:31:47.571526+00', '01a2b17a-3b6b-7412-a49b-f5adcf3724e1', 'sagascope/client', 'APPROVE', 'parallel', '@trip', 'trip/parallel', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3b6b-7412-a49b-f5adcf3724e1","type":"APPROVE","source":"sagascope/client","subject":"parallel","time":"2026-12-26T08:31:47.563Z","datacontenttype":"application/json","data":{"by":"ann"},"correlationid":"trip/parallel"}'),
	(11, '2026-12-26 08:31:47.595079+00', '01a2b17a-3b88-7b85-9379-ffced324aaff', 'sagascope/client', 'PAY', 'parallel', '@trip', 'trip/parallel', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3b88-7b85-9379-ffced324aaff","type":"PAY","source":"sagascope/client","subject":"parallel","time":"2026-12-26T08:31:47.592Z","datacontenttype":"application/json","data":{"by":"bob"},"correlationid":"trip/parallel"}'),
	(12, '2026-12-26 08:31:47.628087+00', '01a2b17a-3ba5-7509-8f9c-aa709583d34a', 'sagascope/client', 'sagascope.start', 'kitchen-1', '@kitchen', 'kitchen/kitchen-1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3ba5-7509-8f9c-aa709583d34a","type":"sagascope.start","source":"sagascope/client","subject":"kitchen-1","time":"2026-12-26T08:31:47.621Z","datacontenttype":"application/json","correlationid":"kitchen/kitchen-1"}'),
	(13, '2026-12-26 08:31:47.664951+00', '01a2b17a-3bc2-7e84-9084-cfe80358d375', 'sagascope/client', 'ORDER', 'kitchen-1', '@kitchen', 'kitchen/kitchen-1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3bc2-7e84-9084-cfe80358d375","type":"ORDER","source":"sagascope/client","subject":"kitchen-1","time":"2026-12-26T08:31:47.650Z","datacontenttype":"application/json","data":{},"correlationid":"kitchen/kitchen-1"}'),
	(14, '2026-12-26 08:31:47.680246+00', '01a2b17a-3bdd-7f45-b48c-3675c7ab143e', 'sagascope/client', 'ORDER', 'kitchen-1', '@kitchen', 'kitchen/kitchen-1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3bdd-7f45-b48c-3675c7ab143e","type":"ORDER","source":"sagascope/client","subject":"kitchen-1","time":"2026-12-26T08:31:47.677Z","datacontenttype":"application/json","data":{},"correlationid":"kitchen/kitchen-1"}'),
	(15, '2026-12-26 08:31:47.706154+00', '01a2b17a-3bf6-7538-8d51-6ce3f1bd676e', 'sagascope/client', 'sagascope.start', 'cart-1', '@cart', 'cart/cart-1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3bf6-7538-8d51-6ce3f1bd676e","type":"sagascope.start","source":"sagascope/client","subject":"cart-1","time":"2026-12-26T08:31:47.702Z","datacontenttype":"application/json","correlationid":"cart/cart-1"}'),
	(16, '2026-12-26 08:31:47.713512+00', '01a2b17a-3c00-72bf-9e19-4426d163b4be', 'sagascope/client', 'add', 'cart-1', '@cart', 'cart/cart-1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3c00-72bf-9e19-4426d163b4be","type":"add","source":"sagascope/client","subject":"cart-1","time":"2026-12-26T08:31:47.712Z","datacontenttype":"application/json","data":{"item":"a"},"correlationid":"cart/cart-1"}'),
	(17, '2026-12-26 08:31:47.729297+00', '01a2b17a-3c0f-7f54-a08c-d8378ce6cff2', 'sagascope/client', 'add', 'cart-1', '@cart', 'cart/cart-1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3c0f-7f54-a08c-d8378ce6cff2","type":"add","source":"sagascope/client","subject":"cart-1","time":"2026-12-26T08:31:47.727Z","datacontenttype":"application/json","data":{"item":"b"},"correlationid":"cart/cart-1"}'),
	(18, '2026-12-26 08:31:47.736466+00', '01a2b17a-3c17-713f-a759-ed85a80622c5', 'sagascope/client', 'lock', 'cart-1', '@cart', 'cart/cart-1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3c17-713f-a759-ed85a80622c5","type":"lock","source":"sagascope/client","subject":"cart-1","time":"2026-12-26T08:31:47.735Z","datacontenttype":"application/json","data":{},"correlationid":"cart/cart-1"}'),
	(19, '2026-12-26 08:31:47.756765+00', '01a2b17a-3c2b-706a-a94a-813a07e022ae', 'sagascope/client', 'add', 'cart-1', '@cart', 'cart/cart-1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3c2b-706a-a94a-813a07e022ae","type":"add","source":"sagascope/client","subject":"cart-1","time":"2026-12-26T08:31:47.755Z","datacontenttype":"application/json","data":{"item":"c"},"correlationid":"cart/cart-1"}'),
	(21, '2026-12-26 08:31:47.781154+00', '01a2b17a-3bff-7791-9374-d9cd0c376a1a', 'xsm/order', 'order.reserve.completed', 'calling', 'events', 'order/calling', '01a2b17a-3a43-7ddd-90b3-556a748aedeb', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2b17a-3bff-7791-9374-d9cd0c376a1a","type":"order.reserve.completed","source":"xsm/order","subject":"calling","time":"2026-12-26T08:31:47.711Z","datacontenttype":"application/json","correlationid":"order/calling","causationid":"01a2b17a-3a43-7ddd-90b3-556a748aedeb","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(22, '2026-12-26 08:31:47.791815+00', '01a2b17a-3c00-7c18-a5cc-9868c7462f52', 'xsm/order', 'order.reserve.completed', 'retrying', 'events', 'order/retrying', '01a2b17a-3a68-72ee-9de1-0e002a7b765f', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2b17a-3c00-7c18-a5cc-9868c7462f52","type":"order.reserve.completed","source":"xsm/order","subject":"retrying","time":"2026-12-26T08:31:47.712Z","datacontenttype":"application/json","correlationid":"order/retrying","causationid":"01a2b17a-3a68-72ee-9de1-0e002a7b765f","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(23, '2026-12-26 08:31:47.952596+00', '01a2b17a-3c8c-7e97-9ffc-ca2c3e24627b', 'xsm/order', 'order.reserve.completed', 'policy-retrying', 'events', 'order/policy-retrying', '01a2b17a-3ae2-7e78-8398-55842eff6a30', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2b17a-3c8c-7e97-9ffc-ca2c3e24627b","type":"order.reserve.completed","source":"xsm/order","subject":"policy-retrying","time":"2026-12-26T08:31:47.852Z","datacontenttype":"application/json","correlationid":"order/policy-retrying","causationid":"01a2b17a-3ae2-7e78-8398-55842eff6a30","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(24, '2026-12-26 08:31:47.952673+00', '01a2b17a-3cae-7789-b6d5-6a6d1455377b', 'xsm/trip', 'trip.approval.completed', 'parallel', 'events', 'trip/parallel', '01a2b17a-3b6b-7412-a49b-f5adcf3724e1', 'trip', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2b17a-3cae-7789-b6d5-6a6d1455377b","type":"trip.approval.completed","source":"xsm/trip","subject":"parallel","time":"2026-12-26T08:31:47.893Z","datacontenttype":"application/json","correlationid":"trip/parallel","causationid":"01a2b17a-3b6b-7412-a49b-f5adcf3724e1","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(25, '2026-12-26 08:31:48.174367+00', '01a2b17a-3d6b-73a1-aa43-ec5b94c3e4e8', 'xsm/order', 'order.charge.failed', 'retrying', 'events', 'order/retrying', '01a2b17a-3a68-72ee-9de1-0e002a7b765f', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2b17a-3d6b-73a1-aa43-ec5b94c3e4e8","type":"order.charge.failed","source":"xsm/order","subject":"retrying","time":"2026-12-26T08:31:48.075Z","datacontenttype":"application/json","correlationid":"order/retrying","causationid":"01a2b17a-3a68-72ee-9de1-0e002a7b765f","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(26, '2026-12-26 08:31:48.174443+00', '01a2b17a-3d6c-7eff-850f-87dd2eb5ea48', 'xsm/order', 'order.reserve.completed', 'compensating', 'events', 'order/compensating', '01a2b17a-3b07-7db2-abf0-70429068e409', 'order', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2b17a-3d6c-7eff-850f-87dd2eb5ea48","type":"order.reserve.completed","source":"xsm/order","subject":"compensating","time":"2026-12-26T08:31:48.076Z","datacontenttype":"application/json","correlationid":"order/compensating","causationid":"01a2b17a-3b07-7db2-abf0-70429068e409","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(27, '2026-12-26 08:31:48.174458+00', '01a2b17a-3d88-7a9e-b231-a73444797970', 'xsm/trip', 'trip.payment.completed', 'parallel', 'events', 'trip/parallel', '01a2b17a-3b88-7b85-9379-ffced324aaff', 'trip', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2b17a-3d88-7a9e-b231-a73444797970","type":"trip.payment.completed","source":"xsm/trip","subject":"parallel","time":"2026-12-26T08:31:48.104Z","datacontenttype":"application/json","correlationid":"trip/parallel","causationid":"01a2b17a-3b88-7b85-9379-ffced324aaff","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(28, '2026-12-26 08:31:48.27312+00', '01a2b17a-3e06-70ea-be13-0047f2f03655', 'xsm/order', 'order.charge.completed', 'policy-retrying', 'events', 'order/policy-retrying', '01a2b17a-3ae2-7e78-8398-55842eff6a30', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2b17a-3e06-70ea-be13-0047f2f03655","type":"order.charge.completed","source":"xsm/order","subject":"policy-retrying","time":"2026-12-26T08:31:48.230Z","datacontenttype":"application/json","correlationid":"order/policy-retrying","causationid":"01a2b17a-3ae2-7e78-8398-55842eff6a30","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(29, '2026-12-26 08:31:48.315689+00', '01a2b17a-3e49-7854-b860-05f606500e4d', 'xsm/order', 'order.charge.completed', 'compensating', 'events', 'order/compensating', '01a2b17a-3b07-7db2-abf0-70429068e409', 'order', '0.0.0', 3, 'published', '{"specversion":"1.0","id":"01a2b17a-3e49-7854-b860-05f606500e4d","type":"order.charge.completed","source":"xsm/order","subject":"compensating","time":"2026-12-26T08:31:48.297Z","datacontenttype":"application/json","correlationid":"order/compensating","causationid":"01a2b17a-3b07-7db2-abf0-70429068e409","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(30, '2026-12-26 08:31:48.315764+00', '01a2b17a-3e54-7d7d-b0af-f39bbf7d8de0', 'xsm/trip', 'trip.flight.completed', 'parallel', 'events', 'trip/parallel', '01a2b17a-3b88-7b85-9379-ffced324aaff', 'trip', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2b17a-3e54-7d7d-b0af-f39bbf7d8de0","type":"trip.flight.completed","source":"xsm/trip","subject":"parallel","time":"2026-12-26T08:31:48.308Z","datacontenttype":"application/json","correlationid":"trip/parallel","causationid":"01a2b17a-3b88-7b85-9379-ffced324aaff","machineid":"trip","machineversion":"0.0.0","causationdepth":1}'),
	(31, '2026-12-26 08:31:48.394494+00', '01a2b17a-3e9d-7a4d-84b3-53f7840da0c5', 'xsm/order', 'order.ship.failed', 'compensating', 'events', 'order/compensating', '01a2b17a-3b07-7db2-abf0-70429068e409', 'order', '0.0.0', 4, 'published', '{"specversion":"1.0","id":"01a2b17a-3e9d-7a4d-84b3-53f7840da0c5","type":"order.ship.failed","source":"xsm/order","subject":"compensating","time":"2026-12-26T08:31:48.381Z","datacontenttype":"application/json","correlationid":"order/compensating","causationid":"01a2b17a-3b07-7db2-abf0-70429068e409","machineid":"order","machineversion":"0.0.0","causationdepth":1}'),
	(20, '2026-12-26 08:31:47.770116+00', '01a2b17a-3c38-7a4b-aa0e-47d10bf64a13', 'sagascope/client', 'add', 'cart-1', '@cart', 'cart/cart-1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"01a2b17a-3c38-7a4b-aa0e-47d10bf64a13","type":"add","source":"sagascope/client","subject":"cart-1","time":"2026-12-26T08:31:47.768Z","datacontenttype":"application/json","data":{"item":"d"},"correlationid":"cart/cart-1"}');
INSERT INTO sagascope.history_p20261226 VALUES
	('rental', 'held', 1, '2026-12-26 08:31:31.766202+00', 3, 'event', '01a2b179-fd12-73b5-8730-afd1530ada03', 'sagascope.start', '[]', '{steps,steps.returned}', '{steps.returned}', 'running', '{"status":"active","value":{"steps":"returned"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{},"historyValue":{}}', 'vm:25652:5a82cdcf', NULL, NULL, NULL),
	('order', 'calling', 1, '2026-12-26 08:31:47.549142+00', 1, 'event', '01a2b17a-3a43-7ddd-90b3-556a748aedeb', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('order', 'retrying', 1, '2026-12-26 08:31:47.549394+00', 1, 'event', '01a2b17a-3a68-72ee-9de1-0e002a7b765f', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('order', 'policy-retrying', 1, '2026-12-26 08:31:47.619589+00', 1, 'event', '01a2b17a-3ae2-7e78-8398-55842eff6a30', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('order', 'calling', 2, '2026-12-26 08:31:47.758003+00', 1, 'effect', '1', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"reserve before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('order', 'retrying', 2, '2026-12-26 08:31:47.758067+00', 1, 'effect', '2', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"reserve before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('order', 'compensating', 1, '2026-12-26 08:31:47.758076+00', 1, 'event', '01a2b17a-3b07-7db2-abf0-70429068e409', 'sagascope.start', '[]', '{steps,steps.reserve}', '{steps.reserve}', 'running', '{"status":"active","value":{"steps":"reserve"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0},"children":{"reserve":{"src":"reserve","snapshot":{"status":"active"}}},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('trip', 'waiting', 1, '2026-12-26 08:31:47.758098+00', 2, 'event', '01a2b17a-3b2a-7900-8fa7-4c36db09de11', 'sagascope.start', '[]', '{steps,steps.approval}', '{steps.approval}', 'running', '{"status":"active","value":{"steps":"approval"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_hotel":0},"children":{},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('trip', 'parallel', 1, '2026-12-26 08:31:47.758105+00', 2, 'event', '01a2b17a-3b60-7ce7-ae95-26c80283ec44', 'sagascope.start', '[]', '{steps,steps.approval}', '{steps.approval}', 'running', '{"status":"active","value":{"steps":"approval"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_hotel":0},"children":{},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('order', 'policy-retrying', 2, '2026-12-26 08:31:47.920006+00', 1, 'effect', '3', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"reserve before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('kitchen', 'kitchen-1', 1, '2026-12-26 08:31:47.920087+00', 4, 'event', '01a2b17a-3ba5-7509-8f9c-aa709583d34a', 'sagascope.start', '[]', '{cooking}', '{cooking}', 'running', '{"status":"active","value":"cooking","context":{"openedAt":"1970-01-01T00:00:00.000Z","tips":"18446744073709551616"},"children":{"tally":{"src":"tally","snapshot":{"status":"active","serial":1,"context":0}},"anna":{"src":"waiter","machine":"waiter","snapshot":{"status":"active","serial":2,"value":{},"context":{"table":7},"children":{},"historyValue":{}}},"oven":{"src":"oven","machine":"oven","snapshot":{"status":"active","serial":3,"value":"baking","context":{},"children":{"0.oven.baking":{"src":"bake","snapshot":{"status":"active","serial":4}}},"historyValue":{}}}},"historyValue":{},"revive":[[["context","openedAt"],"date"],[["context","tips"],"bigint"]],"actors":5}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('trip', 'waiting', 2, '2026-12-26 08:31:47.920101+00', 2, 'event', '01a2b17a-3b4f-77d9-80b2-274b7ea2ab5a', 'PAY', '[]', '{}', '{steps.approval}', 'running', '{"status":"active","value":{"steps":"approval"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_hotel":0},"children":{},"historyValue":{},"deferred":[{"type":"PAY","payload":{"by":"early"}}]}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('trip', 'parallel', 2, '2026-12-26 08:31:47.92011+00', 2, 'event', '01a2b17a-3b6b-7412-a49b-f5adcf3724e1', 'APPROVE', '[{"id":"steps.approval|APPROVE|0","event":"APPROVE","from":"steps.approval","to":["steps.payment"],"actions":["sagaReceive"]}]', '{steps.payment}', '{steps.payment}', 'running', '{"status":"active","value":{"steps":"payment"},"context":{"results":{"approval":{"by":"ann"}},"compensated":[],"error":null,"input":{},"attempt_hotel":0},"children":{},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('cart', 'cart-1', 1, '2026-12-26 08:31:47.95221+00', 5, 'event', '01a2b17a-3bf6-7538-8d51-6ce3f1bd676e', 'sagascope.start', '[]', '{open}', '{open}', 'running', '{"status":"active","value":"open","context":{"terms":"terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms ","items":[]},"children":{},"historyValue":{}}', 'vm:25795:3b942fa0', 'l6mF9I1KBAsDKxmT', NULL, NULL),
	('order', 'retrying', 3, '2026-12-26 08:31:48.159918+00', 1, 'effect', '5', 'error.platform.charge', '[{"id":"steps.charge|error.platform.charge|0","event":"error.platform.charge","from":"steps.charge","to":["steps.chargeRetrying"],"actions":["chargeRetryBump","sagaFail"]}]', '{steps.chargeRetrying}', '{steps.chargeRetrying}', 'running', '{"status":"active","value":{"steps":"chargeRetrying"},"context":{"results":{"reserve":"reserve before the upgrade"},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"charge failed"},"input":{},"attempt_charge":1,"attempt_notify":0},"children":{},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('order', 'compensating', 2, '2026-12-26 08:31:48.159998+00', 1, 'effect', '6', 'done.invoke.reserve', '[{"id":"steps.reserve|done.invoke.reserve|0","event":"done.invoke.reserve","from":"steps.reserve","to":["steps.charge"],"actions":["sagaRecord"]}]', '{steps.charge}', '{steps.charge}', 'running', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"reserve before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('kitchen', 'kitchen-1', 2, '2026-12-26 08:31:48.161332+00', 4, 'event', '01a2b17a-3bc2-7e84-9084-cfe80358d375', 'ORDER', '[{"id":"|ORDER|0","event":"ORDER","from":"","to":[],"actions":["sendTo(ADD)"]}]', '{}', '{cooking}', 'running', '{"status":"active","value":"cooking","context":{"openedAt":"1970-01-01T00:00:00.000Z","tips":"18446744073709551616"},"children":{"tally":{"src":"tally","snapshot":{"status":"active","serial":1,"context":1}},"anna":{"src":"waiter","machine":"waiter","snapshot":{"status":"active","serial":2,"value":{},"context":{"table":7},"children":{},"historyValue":{}}},"oven":{"src":"oven","machine":"oven","snapshot":{"status":"active","serial":3,"value":"baking","context":{},"children":{"0.oven.baking":{"src":"bake","snapshot":{"status":"active","serial":4}}},"historyValue":{}}}},"historyValue":{},"revive":[[["context","openedAt"],"date"],[["context","tips"],"bigint"]],"actors":5}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('trip', 'parallel', 3, '2026-12-26 08:31:48.16135+00', 2, 'event', '01a2b17a-3b88-7b85-9379-ffced324aaff', 'PAY', '[{"id":"steps.payment|PAY|0","event":"PAY","from":"steps.payment","to":["steps.book"],"actions":["sagaReceive"]}]', '{steps.book,steps.book.flight,steps.book.flight.running,steps.book.hotel,steps.book.hotel.running}', '{steps.book.flight.running,steps.book.hotel.running}', 'running', '{"status":"active","value":{"steps":{"book":{"flight":"running","hotel":"running"}}},"context":{"results":{"approval":{"by":"ann"},"payment":{"by":"bob"}},"compensated":[],"error":null,"input":{},"attempt_hotel":0},"children":{"flight":{"src":"flight","snapshot":{"status":"active"}},"hotel":{"src":"hotel","snapshot":{"status":"active"}}},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('cart', 'cart-1', 2, '2026-12-26 08:31:48.173111+00', 5, 'event', '01a2b17a-3c00-72bf-9e19-4426d163b4be', 'add', '[{"id":"open|add|0","event":"add","from":"open","to":[],"actions":["add"]}]', '{}', '{open}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)","base":"l6mF9I1KBAsDKxmT","hash":"WSODfhxEqmpV0EGa","patch":[[0,2465],"\"a\"",[2465,35]]}', 'vm:25795:3b942fa0', 'WSODfhxEqmpV0EGa', 1, 142),
	('order', 'policy-retrying', 3, '2026-12-26 08:31:48.263306+00', 1, 'effect', '7', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord","chargeRetryReset"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"reserve before the upgrade","charge":"charge before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('kitchen', 'kitchen-1', 3, '2026-12-26 08:31:48.263345+00', 4, 'event', '01a2b17a-3bdd-7f45-b48c-3675c7ab143e', 'ORDER', '[{"id":"|ORDER|0","event":"ORDER","from":"","to":[],"actions":["sendTo(ADD)"]}]', '{}', '{cooking}', 'running', '{"status":"active","value":"cooking","context":{"openedAt":"1970-01-01T00:00:00.000Z","tips":"18446744073709551616"},"children":{"tally":{"src":"tally","snapshot":{"status":"active","serial":1,"context":2}},"anna":{"src":"waiter","machine":"waiter","snapshot":{"status":"active","serial":2,"value":{},"context":{"table":7},"children":{},"historyValue":{}}},"oven":{"src":"oven","machine":"oven","snapshot":{"status":"active","serial":3,"value":"baking","context":{},"children":{"0.oven.baking":{"src":"bake","snapshot":{"status":"active","serial":4}}},"historyValue":{}}}},"historyValue":{},"revive":[[["context","openedAt"],"date"],[["context","tips"],"bigint"]],"actors":5}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('cart', 'cart-1', 3, '2026-12-26 08:31:48.263524+00', 5, 'event', '01a2b17a-3c0f-7f54-a08c-d8378ce6cff2', 'add', '[{"id":"open|add|0","event":"add","from":"open","to":[],"actions":["add"]}]', '{}', '{open}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)","base":"WSODfhxEqmpV0EGa","hash":"ymwHqCiJe4O34bWh","patch":[[0,2468],",\"b",[2467,36]]}', 'vm:25795:3b942fa0', 'ymwHqCiJe4O34bWh', 2, 283),
	('order', 'compensating', 3, '2026-12-26 08:31:48.31525+00', 1, 'effect', '9', 'done.invoke.charge', '[{"id":"steps.charge|done.invoke.charge|0","event":"done.invoke.charge","from":"steps.charge","to":["steps.ship"],"actions":["sagaRecord","chargeRetryReset"]}]', '{steps.ship}', '{steps.ship}', 'running', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"reserve before the upgrade","charge":"charge before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('trip', 'parallel', 4, '2026-12-26 08:31:48.315287+00', 2, 'effect', '10', 'done.invoke.flight', '[{"id":"steps.book.flight.running|done.invoke.flight|0","event":"done.invoke.flight","from":"steps.book.flight.running","to":["steps.book.flight.succeeded"],"actions":["sagaRecord"]}]', '{steps.book.flight.succeeded}', '{steps.book.flight.succeeded,steps.book.hotel.running}', 'running', '{"status":"active","value":{"steps":{"book":{"flight":"succeeded","hotel":"running"}}},"context":{"results":{"approval":{"by":"ann"},"payment":{"by":"bob"},"flight":"flight before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_hotel":0},"children":{"hotel":{"src":"hotel","snapshot":{"status":"active"}}},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('cart', 'cart-1', 4, '2026-12-26 08:31:48.315475+00', 5, 'event', '01a2b17a-3c17-713f-a759-ed85a80622c5', 'lock', '[{"id":"open|lock|0","event":"lock","from":"open","to":["locked"],"actions":[]}]', '{locked}', '{locked}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)","base":"ymwHqCiJe4O34bWh","hash":"-am14g8eaIHCMG0v","patch":[[0,28],"locked",[32,2475]]}', 'vm:25795:3b942fa0', '-am14g8eaIHCMG0v', 3, 424),
	('cart', 'cart-1', 5, '2026-12-26 08:31:48.344105+00', 5, 'event', '01a2b17a-3c2b-706a-a94a-813a07e022ae', 'add', '[]', '{}', '{locked}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)","base":"-am14g8eaIHCMG0v","hash":"2MxOzKlNJLVkp8dY","patch":[[0,2508],",\"deferred\":[{\"type\":\"add\",\"payload\":{\"item\":\"c\"}}]",[2508,1]]}', 'vm:25795:3b942fa0', '2MxOzKlNJLVkp8dY', 4, 623),
	('order', 'compensating', 4, '2026-12-26 08:31:48.393881+00', 1, 'effect', '13', 'error.platform.ship', '[{"id":"steps.ship|error.platform.ship|0","event":"error.platform.ship","from":"steps.ship","to":["compensating.charge"],"actions":["sagaFail"]}]', '{compensating,compensating.charge}', '{compensating.charge}', 'compensating', '{"status":"active","value":{"compensating":"charge"},"context":{"results":{"reserve":"reserve before the upgrade","charge":"charge before the upgrade"},"compensated":[],"error":{"step":"ship","reason":"error","type":"Error","message":"ship failed"},"input":{},"attempt_charge":0,"attempt_notify":0},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{}}', 'vm:25795:3b942fa0', NULL, NULL, NULL),
	('cart', 'cart-1', 6, '2026-12-26 08:31:48.394143+00', 5, 'event', '01a2b17a-3c38-7a4b-aa0e-47d10bf64a13', 'add', '[]', '{}', '{locked}', 'running', '{"value":"(upgrade Sagascope to read this snapshot)","base":"2MxOzKlNJLVkp8dY","hash":"Y3CNHckW9A-DclSv","patch":[[0,2558],",{\"type\":\"add\",\"payload\":{\"item\":\"d",[2555,5]]}', 'vm:25795:3b942fa0', 'Y3CNHckW9A-DclSv', 5, 803);
INSERT INTO sagascope.inbox VALUES
	('sagascope%2Fclient/rental/held', '01a2b179-fd12-73b5-8730-afd1530ada03', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.returned"]}', '2026-12-26 08:31:31.749687+00', '2027-01-02 08:31:31.749686+00'),
	('sagascope%2Fclient/order/calling', '01a2b17a-3a43-7ddd-90b3-556a748aedeb', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2026-12-26 08:31:47.530556+00', '2027-01-02 08:31:47.530555+00'),
	('sagascope%2Fclient/order/retrying', '01a2b17a-3a68-72ee-9de1-0e002a7b765f', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2026-12-26 08:31:47.530628+00', '2027-01-02 08:31:47.530628+00'),
	('sagascope%2Fclient/order/policy-retrying', '01a2b17a-3ae2-7e78-8398-55842eff6a30', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2026-12-26 08:31:47.618925+00', '2027-01-02 08:31:47.618923+00'),
	('sagascope%2Fclient/order/compensating', '01a2b17a-3b07-7db2-abf0-70429068e409', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.reserve"]}', '2026-12-26 08:31:47.743457+00', '2027-01-02 08:31:47.743456+00'),
	('sagascope%2Fclient/trip/waiting', '01a2b17a-3b2a-7900-8fa7-4c36db09de11', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.approval"]}', '2026-12-26 08:31:47.743493+00', '2027-01-02 08:31:47.743493+00'),
	('sagascope%2Fclient/trip/parallel', '01a2b17a-3b60-7ce7-ae95-26c80283ec44', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["steps.approval"]}', '2026-12-26 08:31:47.743499+00', '2027-01-02 08:31:47.743499+00'),
	('sagascope%2Fclient/kitchen/kitchen-1', '01a2b17a-3ba5-7509-8f9c-aa709583d34a', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["cooking"]}', '2026-12-26 08:31:47.913825+00', '2027-01-02 08:31:47.913824+00'),
	('sagascope%2Fclient/cart/cart-1', '01a2b17a-3bf6-7538-8d51-6ce3f1bd676e', '62d9a89fb5dbc86a10d847bb398397b658c4bd7a94d4f734adbcc2ac475e0bd8', '{"revision":1,"states":["open"]}', '2026-12-26 08:31:47.913902+00', '2027-01-02 08:31:47.913901+00'),
	('sagascope%2Fclient/trip/waiting', '01a2b17a-3b4f-77d9-80b2-274b7ea2ab5a', '33a672dad6b75d65a5f88e6e5033a6af7eb9c183029f78074bbd989278fbbb06', '{"revision":2,"states":["steps.approval"]}', '2026-12-26 08:31:47.913911+00', '2027-01-02 08:31:47.913911+00'),
	('sagascope%2Fclient/trip/parallel', '01a2b17a-3b6b-7412-a49b-f5adcf3724e1', '4ae0198007988579ce7f3fe7e85c667dc1bdc801c7b1c8c7cdc6d54c8cb8f147', '{"revision":2,"states":["steps.payment"]}', '2026-12-26 08:31:47.913916+00', '2027-01-02 08:31:47.913916+00'),
	('sagascope%2Fclient/kitchen/kitchen-1', '01a2b17a-3bc2-7e84-9084-cfe80358d375', '72527acbc612307b3ac0e153e54c01bcadc08f44f8a785df2841956985f1d577', '{"revision":2,"states":["cooking"]}', '2026-12-26 08:31:48.145913+00', '2027-01-02 08:31:48.145911+00'),
	('sagascope%2Fclient/cart/cart-1', '01a2b17a-3c00-72bf-9e19-4426d163b4be', '97c7275e12bb47307024d4567b424de648310921cfe9a3b487589c52ba4305a5', '{"revision":2,"states":["open"]}', '2026-12-26 08:31:48.145952+00', '2027-01-02 08:31:48.145951+00'),
	('sagascope%2Fclient/trip/parallel', '01a2b17a-3b88-7b85-9379-ffced324aaff', '737b3605be37c90c72bb2e12e599b67ede3fe8a3d76d045ab1649de9f74585d0', '{"revision":3,"states":["steps.book.flight.running","steps.book.hotel.running"]}', '2026-12-26 08:31:48.145959+00', '2027-01-02 08:31:48.145959+00'),
	('sagascope%2Fclient/kitchen/kitchen-1', '01a2b17a-3bdd-7f45-b48c-3675c7ab143e', '72527acbc612307b3ac0e153e54c01bcadc08f44f8a785df2841956985f1d577', '{"revision":3,"states":["cooking"]}', '2026-12-26 08:31:48.262956+00', '2027-01-02 08:31:48.262955+00'),
	('sagascope%2Fclient/cart/cart-1', '01a2b17a-3c0f-7f54-a08c-d8378ce6cff2', '825ef569a0583c12c5b45314d185d19f2a2fbc900b46f704484334e7ce571b38', '{"revision":3,"states":["open"]}', '2026-12-26 08:31:48.262993+00', '2027-01-02 08:31:48.262993+00'),
	('sagascope%2Fclient/cart/cart-1', '01a2b17a-3c17-713f-a759-ed85a80622c5', 'df6c1b39e1202d9a6c417faf2101978aa72c2dbb91115cfc55a9e8d99c69f2c3', '{"revision":4,"states":["locked"]}', '2026-12-26 08:31:48.314905+00', '2027-01-02 08:31:48.314904+00'),
	('sagascope%2Fclient/cart/cart-1', '01a2b17a-3c2b-706a-a94a-813a07e022ae', 'd1dee0ed7a407a64337789d7246c16fa7536e28cc752376b06f82334b1111ae8', '{"revision":5,"states":["locked"]}', '2026-12-26 08:31:48.343104+00', '2027-01-02 08:31:48.343102+00'),
	('sagascope%2Fclient/cart/cart-1', '01a2b17a-3c38-7a4b-aa0e-47d10bf64a13', '16fbacf13ad737b35216caca7d35720d35a298b99ff36dc07ee034e5a41e92d2', '{"revision":6,"states":["locked"]}', '2026-12-26 08:31:48.393261+00', '2027-01-02 08:31:48.39326+00');
INSERT INTO sagascope.instance VALUES
	('rental', 'held', 'travel', 3, 1, 'active', 'running', '{steps.returned}', '{"status":"active","value":{"steps":"returned"},"context":{"results":{},"compensated":[],"error":null,"input":{}},"children":{},"historyValue":{}}', 'rental/held', '2026-12-26 08:31:31.750476+00', '2026-12-26 08:31:31.750476+00', NULL, DEFAULT),
	('order', 'calling', 'travel', 1, 2, 'active', 'running', '{steps.charge}', '{"status":"active","value":{"steps":"charge"},"context":{"results":{"reserve":"reserve before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0},"children":{"charge":{"src":"charge","snapshot":{"status":"active"}}},"historyValue":{}}', 'order/calling', '2026-12-26 08:31:47.540812+00', '2026-12-26 08:31:47.752708+00', NULL, DEFAULT),
	('order', 'policy-retrying', 'travel', 1, 3, 'active', 'running', '{steps.ship}', '{"status":"active","value":{"steps":"ship"},"context":{"results":{"reserve":"reserve before the upgrade","charge":"charge before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_charge":0,"attempt_notify":0},"children":{"ship":{"src":"ship","snapshot":{"status":"active"}}},"historyValue":{}}', 'order/policy-retrying', '2026-12-26 08:31:47.619186+00', '2026-12-26 08:31:48.263092+00', NULL, DEFAULT),
	('order', 'compensating', 'travel', 1, 4, 'active', 'compensating', '{compensating.charge}', '{"status":"active","value":{"compensating":"charge"},"context":{"results":{"reserve":"reserve before the upgrade","charge":"charge before the upgrade"},"compensated":[],"error":{"step":"ship","reason":"error","type":"Error","message":"ship failed"},"input":{},"attempt_charge":0,"attempt_notify":0},"children":{"compensate_charge":{"src":"compensate_charge","snapshot":{"status":"active"}}},"historyValue":{}}', 'order/compensating', '2026-12-26 08:31:47.743565+00', '2026-12-26 08:31:48.393421+00', NULL, DEFAULT),
	('trip', 'waiting', 'travel', 2, 2, 'active', 'running', '{steps.approval}', '{"status":"active","value":{"steps":"approval"},"context":{"results":{},"compensated":[],"error":null,"input":{},"attempt_hotel":0},"children":{},"historyValue":{},"deferred":[{"type":"PAY","payload":{"by":"early"}}]}', 'trip/waiting', '2026-12-26 08:31:47.743665+00', '2026-12-26 08:31:47.914512+00', NULL, DEFAULT),
	('kitchen', 'kitchen-1', 'travel', 4, 3, 'active', 'running', '{cooking}', '{"status":"active","value":"cooking","context":{"openedAt":"1970-01-01T00:00:00.000Z","tips":"18446744073709551616"},"children":{"tally":{"src":"tally","snapshot":{"status":"active","serial":1,"context":2}},"anna":{"src":"waiter","machine":"waiter","snapshot":{"status":"active","serial":2,"value":{},"context":{"table":7},"children":{},"historyValue":{}}},"oven":{"src":"oven","machine":"oven","snapshot":{"status":"active","serial":3,"value":"baking","context":{},"children":{"0.oven.baking":{"src":"bake","snapshot":{"status":"active","serial":4}}},"historyValue":{}}}},"historyValue":{},"revive":[[["context","openedAt"],"date"],[["context","tips"],"bigint"]],"actors":5}', 'kitchen/kitchen-1', '2026-12-26 08:31:47.914004+00', '2026-12-26 08:31:48.263156+00', NULL, DEFAULT),
	('order', 'retrying', 'travel', 1, 3, 'active', 'running', '{steps.chargeRetrying}', '{"status":"active","value":{"steps":"chargeRetrying"},"context":{"results":{"reserve":"reserve before the upgrade"},"compensated":[],"error":{"step":"charge","reason":"error","type":"Error","message":"charge failed"},"input":{},"attempt_charge":1,"attempt_notify":0},"children":{},"historyValue":{}}', 'order/retrying', '2026-12-26 08:31:47.541064+00', '2026-12-26 08:31:48.146332+00', NULL, DEFAULT),
	('cart', 'cart-1', 'travel', 5, 6, 'active', 'running', '{locked}', '{"status":"active","value":"locked","context":{"terms":"terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms ","items":["a","b"]},"children":{},"historyValue":{},"deferred":[{"type":"add","payload":{"item":"c"}},{"type":"add","payload":{"item":"d"}}]}', 'cart/cart-1', '2026-12-26 08:31:47.914121+00', '2026-12-26 08:31:48.393571+00', NULL, DEFAULT),
	('trip', 'parallel', 'travel', 2, 4, 'active', 'running', '{steps.book.flight.succeeded,steps.book.hotel.running}', '{"status":"active","value":{"steps":{"book":{"flight":"succeeded","hotel":"running"}}},"context":{"results":{"approval":{"by":"ann"},"payment":{"by":"bob"},"flight":"flight before the upgrade"},"compensated":[],"error":null,"input":{},"attempt_hotel":0},"children":{"hotel":{"src":"hotel","snapshot":{"status":"active"}}},"historyValue":{}}', 'trip/parallel', '2026-12-26 08:31:47.743684+00', '2026-12-26 08:31:48.315095+00', NULL, DEFAULT);
INSERT INTO sagascope.lane_shard VALUES
	('travel', 0, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129464+00'),
	('travel', 1, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129489+00'),
	('travel', 2, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129493+00'),
	('travel', 3, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129496+00'),
	('travel', 4, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.1295+00'),
	('travel', 5, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129503+00'),
	('travel', 6, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129506+00'),
	('travel', 7, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129509+00'),
	('travel', 8, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129513+00'),
	('travel', 9, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129516+00'),
	('travel', 10, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129519+00'),
	('travel', 11, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129522+00'),
	('travel', 12, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129525+00'),
	('travel', 13, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129528+00'),
	('travel', 14, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129531+00'),
	('travel', 15, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129535+00'),
	('travel', 16, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129538+00'),
	('travel', 17, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129541+00'),
	('travel', 18, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129544+00'),
	('travel', 20, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129547+00'),
	('travel', 21, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.12955+00'),
	('travel', 22, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129552+00'),
	('travel', 23, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129556+00'),
	('travel', 24, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129559+00'),
	('travel', 25, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129562+00'),
	('travel', 26, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129565+00'),
	('travel', 27, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129568+00'),
	('travel', 28, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129571+00'),
	('travel', 29, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129574+00'),
	('travel', 30, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129577+00'),
	('travel', 31, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.12958+00'),
	('travel', 32, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129583+00'),
	('travel', 33, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129586+00'),
	('travel', 34, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129589+00'),
	('travel', 35, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129592+00'),
	('travel', 36, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129596+00'),
	('travel', 37, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129599+00'),
	('travel', 38, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129602+00'),
	('travel', 39, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129605+00'),
	('travel', 40, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129608+00'),
	('travel', 41, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129611+00'),
	('travel', 42, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129614+00'),
	('travel', 43, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129617+00'),
	('travel', 44, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.12962+00'),
	('travel', 19, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129629+00'),
	('travel', 61, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129633+00'),
	('travel', 62, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129636+00'),
	('travel', 63, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129639+00'),
	('travel', 45, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129642+00'),
	('travel', 46, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129677+00'),
	('travel', 47, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.12968+00'),
	('travel', 48, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129684+00'),
	('travel', 49, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129692+00'),
	('travel', 50, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129696+00'),
	('travel', 51, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129699+00'),
	('travel', 52, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129703+00'),
	('travel', 53, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129706+00'),
	('travel', 54, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129708+00'),
	('travel', 55, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129711+00'),
	('travel', 56, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129714+00'),
	('travel', 57, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129717+00'),
	('travel', 58, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.12972+00'),
	('travel', 59, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129723+00'),
	('travel', 60, 'vm:25795:3b942fa0', 2, '2026-12-26 08:32:05.129726+00');
INSERT INTO sagascope.letter_source VALUES
	('travel', 'billing');
INSERT INTO sagascope.letter_tally_change OVERRIDING SYSTEM VALUE VALUES
	(1, 'travel', '70b6996ef4b67cd945bb580abcbd293e.055539df', 'billing', 'imported', '', 'external', 'open', '2026-12-26 08:00:00+00', 1, 0, '');
INSERT INTO sagascope.machine VALUES
	('order', 'travel', 1, '2026-12-26 08:31:46.218627+00', 'events'),
	('trip', 'travel', 2, '2026-12-26 08:31:46.296482+00', 'events'),
	('rental', 'travel', 8, '2026-12-26 08:31:46.338488+00', 'events'),
	('kitchen', 'travel', 4, '2026-12-26 08:31:46.366742+00', 'events'),
	('cart', 'travel', 5, '2026-12-26 08:31:46.37786+00', 'events');
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES
	(1, 'travel', 'order', '0.0.0', 'sha256:c3f253f2b27989133e46b08529af3e618d4e4e2ace1ff1c3b526ee3e366c8655', '41c85a5c29814df7547dcea4dc932cfe16c4dce0f411bcc4271b5c21ffb67c5b', '{"id":"order","context":{"results":{},"compensated":[],"error":null,"input":null,"attempt_charge":0,"attempt_notify":0},"initial":"steps","states":{"steps":{"initial":"reserve","states":{"reserve":{"invoke":[{"id":"reserve","src":"reserve","onDone":[{"target":["#order.steps.charge"],"actions":[{"type":"sagaRecord","params":{"step":"reserve"}}],"meta":{"publish":{"type":"order.reserve.completed"}}}],"onError":[{"target":["#order.failed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"error"}}],"meta":{"publish":{"type":"order.reserve.failed"}}}]}]},"charge":{"invoke":[{"id":"charge","src":"charge","onDone":[{"target":["#order.steps.ship"],"actions":[{"type":"sagaRecord","params":{"step":"charge"}},{"type":"chargeRetryReset"}],"meta":{"publish":{"type":"order.charge.completed"}}}],"onError":[{"target":["#order.steps.chargeRetrying"],"actions":[{"type":"chargeRetryBump"},{"type":"sagaFail","params":{"step":"charge","reason":"error"}}],"meta":{"publish":{"type":"order.charge.failed"}}}]}]},"chargeRetrying":{"after":{"chargeRetryDelay":[{"target":["charge"],"guard":{"type":"chargeRetryCanRetry"}},{"target":["#order.compensating.reserve"]}]}},"ship":{"invoke":[{"id":"ship","src":"ship","onDone":[{"target":["#order.steps.notify"],"actions":[{"type":"sagaRecord","params":{"step":"ship"}}],"meta":{"publish":{"type":"order.ship.completed"}}}],"onError":[{"target":["#order.compensating.charge"],"actions":[{"type":"sagaFail","params":{"step":"ship","reason":"error"}}],"meta":{"publish":{"type":"order.ship.failed"}}}]}]},"notify":{"after":{"60000":[{"target":["#order.steps.notifyRetrying"],"actions":[{"type":"notifyRetryBump"},{"type":"sagaFail","params":{"step":"notify","reason":"timeout"}}],"meta":{"publish":{"type":"order.notify.failed"}}}]},"invoke":[{"id":"notify","src":"notify","onDone":[{"target":["#order.completed"],"actions":[{"type":"sagaRecord","params":{"step":"notify"}},{"type":"notifyRetryReset"}],"meta":{"publish":{"type":"order.notify.completed"}}}],"onError":[{"target":["#order.steps.notifyRetrying"],"actions":[{"type":"notifyRetryBump"},{"type":"sagaFail","params":{"step":"notify","reason":"error"}}],"meta":{"publish":{"type":"order.notify.failed"}}}]}]},"notifyRetrying":{"after":{"notifyRetryDelay":[{"target":["notify"],"guard":{"type":"notifyRetryCanRetry"}},{"target":["#order.compensating.charge"]}]}}}},"compensating":{"initial":"charge","states":{"charge":{"invoke":[{"id":"compensate_charge","src":"compensate_charge","onDone":[{"target":["#order.compensating.reserve"],"actions":[{"type":"sagaCompensated","params":{"step":"charge"}}],"meta":{"publish":{"type":"order.charge.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"charge","reason":"compensation"}}]}]}]},"reserve":{"invoke":[{"id":"compensate_reserve","src":"compensate_reserve","onDone":[{"target":["#order.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"reserve"}}],"meta":{"publish":{"type":"order.reserve.compensated"}}}],"onError":[{"target":["#order.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"reserve","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-26 08:31:30.301952+00', 1110000),
	(2, 'travel', 'trip', '0.0.0', 'sha256:35d89664f0782c434d80d3cce13908d8b5bf91db0b707a6b971fa5972520c7f5', '824ceb6e2aa31f2d2c6b81d1bf24edb60fa1acfbf2e25eac038a6181ce186b2b', '{"id":"trip","context":{"results":{},"compensated":[],"error":null,"input":null,"attempt_hotel":0},"initial":"steps","meta":{"defer":["APPROVE","REJECT","PAY"]},"states":{"steps":{"initial":"approval","states":{"approval":{"on":{"APPROVE":[{"target":["#trip.steps.payment"],"actions":[{"type":"sagaReceive","params":{"step":"approval"}}],"meta":{"publish":{"type":"trip.approval.completed"}}}],"REJECT":[{"target":["#trip.failed"],"actions":[{"type":"sagaFail","params":{"step":"approval","reason":"rejected"}}],"meta":{"publish":{"type":"trip.approval.failed"}}}]},"after":{"3153600000000":[{"target":["#trip.failed"],"actions":[{"type":"sagaFail","params":{"step":"approval","reason":"timeout"}}],"meta":{"publish":{"type":"trip.approval.failed"}}}]}},"payment":{"on":{"PAY":[{"target":["#trip.steps.book"],"actions":[{"type":"sagaReceive","params":{"step":"payment"}}],"meta":{"publish":{"type":"trip.payment.completed"}}}]}},"book":{"type":"parallel","onDone":[{"target":["#trip.compensating.flight"],"guard":{"type":"sagaAnyFailed","params":{"steps":["flight","hotel"]}},"actions":[{"type":"sagaFailJoin","params":{"steps":["flight","hotel"]}}]},{"target":["#trip.completed"]}],"states":{"flight":{"initial":"running","states":{"running":{"after":{"60000":[{"target":["#trip.steps.book.flight.failed"],"actions":[{"type":"sagaFailBranch","params":{"step":"flight","reason":"timeout"}}],"meta":{"publish":{"type":"trip.flight.failed"}}}]},"invoke":[{"id":"flight","src":"flight","onDone":[{"target":["#trip.steps.book.flight.succeeded"],"actions":[{"type":"sagaRecord","params":{"step":"flight"}}],"meta":{"publish":{"type":"trip.flight.completed"}}}],"onError":[{"target":["#trip.steps.book.flight.failed"],"actions":[{"type":"sagaFailBranch","params":{"step":"flight","reason":"error"}}],"meta":{"publish":{"type":"trip.flight.failed"}}}]}]},"succeeded":{"type":"final"},"failed":{"type":"final"}}},"hotel":{"initial":"running","states":{"running":{"invoke":[{"id":"hotel","src":"hotel","onDone":[{"target":["#trip.steps.book.hotel.succeeded"],"actions":[{"type":"sagaRecord","params":{"step":"hotel"}},{"type":"hotelRetryReset"}],"meta":{"publish":{"type":"trip.hotel.completed"}}}],"onError":[{"target":["#trip.steps.book.hotel.retrying"],"actions":[{"type":"hotelRetryBump"},{"type":"sagaFailBranch","params":{"step":"hotel","reason":"error"}}],"meta":{"publish":{"type":"trip.hotel.failed"}}}]}]},"retrying":{"after":{"hotelRetryDelay":[{"target":["running"],"guard":{"type":"hotelRetryCanRetry"}},{"target":["#trip.steps.book.hotel.failed"]}]}},"succeeded":{"type":"final"},"failed":{"type":"final"}}}}}}},"compensating":{"initial":"flight","states":{"flight":{"always":[{"target":["#trip.failed"],"guard":{"type":"sagaAnyFailed","params":{"steps":["flight"]}}}],"invoke":[{"id":"compensate_flight","src":"compensate_flight","onDone":[{"target":["#trip.failed"],"actions":[{"type":"sagaCompensated","params":{"step":"flight"}}],"meta":{"publish":{"type":"trip.flight.compensated"}}}],"onError":[{"target":["#trip.compensationFailed"],"actions":[{"type":"sagaFail","params":{"step":"flight","reason":"compensation"}}]}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-26 08:31:30.36548+00', NULL),
	(3, 'travel', 'rental', '1', 'sha256:84ed00cc15c57553c4be6514f4143c4704c238e0bb44cbef8c5155de491bb577', '07919c77ce03781460d51dd4b2f2caceb3bb790fb0b311d8d7484161d49acb37', '{"id":"rental","version":"1","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","meta":{"defer":["RETURN"]},"states":{"steps":{"initial":"returned","states":{"returned":{"on":{"RETURN":[{"target":["#rental.steps.inspect"],"actions":[{"type":"sagaReceive","params":{"step":"returned"}}],"meta":{"publish":{"type":"rental.returned.completed"}}}]}},"inspect":{"invoke":[{"id":"inspect","src":"inspect","onDone":[{"target":["#rental.completed"],"actions":[{"type":"sagaRecord","params":{"step":"inspect"}}],"meta":{"publish":{"type":"rental.inspect.completed"}}}],"onError":[{"target":["#rental.failed"],"actions":[{"type":"sagaFail","params":{"step":"inspect","reason":"error"}}],"meta":{"publish":{"type":"rental.inspect.failed"}}}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-26 08:31:30.448294+00', 30000),
	(4, 'travel', 'kitchen', '0.0.0', 'sha256:f8f5d533faa1d2c397964256bb8ace76629c7c1721282ad11b32c1e334bc1a4b', '2b1a32def6992dbfad1248c2e48c94af2cdf0a41e7faaeb174bdc23a69345e9e', '{"id":"kitchen","context":{"openedAt":"1970-01-01T00:00:00.000Z","tips":"18446744073709551616"},"initial":"cooking","on":{"ORDER":[{"actions":[{"type":"sendTo(ADD)"}]}]},"invoke":[{"id":"tally","src":"tally"}],"meta":{"xstate":{"hasInlineCode":true,"emits":[],"children":{"oven":{"id":"oven","context":{},"initial":"baking","meta":{"xstate":{"hasInlineCode":false,"emits":[]}},"states":{"baking":{"invoke":[{"id":"0.oven.baking","src":"bake","onDone":[{"target":["#oven.done"]}]}]},"done":{"type":"final"}}},"waiter":{"id":"waiter","context":{},"on":{"SERVE":[{"actions":[{"type":"sendTo"}]}]},"meta":{"xstate":{"hasInlineCode":true,"emits":[]}}}},"actors":["oven","oven/bake","tally","waiter"]}},"states":{"cooking":{"invoke":[{"id":"oven","src":"oven","onDone":[{"target":["#kitchen.serving"]}]}],"entry":[{"type":"assign"}]},"serving":{"on":{"SERVED":[{"target":["#kitchen.served"],"actions":[{"type":"assign"}]}]},"entry":[{"type":"sendTo(SERVE)"}]},"served":{"on":{"ORDER":[{"target":["#kitchen.closed"]}]}},"closed":{"type":"final"}}}', '{}', '2026-12-26 08:31:30.493334+00', 472500),
	(5, 'travel', 'cart', '0.0.0', 'sha256:3ba807c69703c8398190ffd6aee23ee873bf3972d30668538f03ad9633c33ca6', 'e7420969fbdafcf98feed6bf4d991a05ebb3a6fe72d5d18e36064c60c8996ce7', '{"id":"cart","context":{"terms":"terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms terms ","items":[]},"initial":"open","states":{"open":{"on":{"add":[{"actions":[{"type":"add"}]}],"lock":[{"target":["locked"]}]}},"locked":{"on":{"unlock":[{"target":["open"]}]},"meta":{"defer":["add"]}}}}', '{}', '2026-12-26 08:31:30.534726+00', NULL),
	(8, 'travel', 'rental', '2', 'sha256:4ac6cfa3b0fb64c0eaf07e7e4a57efed900ebb2d2bcee178770cdfae0306a8d3', 'd94a6f5cef04bd8129dd4bd6baef86a474383ada27a2f3465d6241b0b8bd5347', '{"id":"rental","version":"2","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"steps","meta":{"defer":["RETURN"]},"states":{"steps":{"initial":"returned","states":{"returned":{"on":{"RETURN":[{"target":["#rental.steps.audit"],"actions":[{"type":"sagaReceive","params":{"step":"returned"}}],"meta":{"publish":{"type":"rental.returned.completed"}}}]}},"audit":{"invoke":[{"id":"audit","src":"audit","onDone":[{"target":["#rental.completed"],"actions":[{"type":"sagaRecord","params":{"step":"audit"}}],"meta":{"publish":{"type":"rental.audit.completed"}}}],"onError":[{"target":["#rental.failed"],"actions":[{"type":"sagaFail","params":{"step":"audit","reason":"error"}}],"meta":{"publish":{"type":"rental.audit.failed"}}}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-26 08:31:46.31514+00', 30000);
INSERT INTO sagascope.project_revision VALUES
	('travel', 'b3f93ba47d347875a3ee9d17799ae9d63d5cbac283b25fe2dfbfe51000b8c195', 1, false),
	('travel', '28fee0a1f732922ff0d978ad981776bc125679e34eeea722ef2a47f41406af4d', 2, true);
INSERT INTO sagascope.redaction_rule VALUES
	('travel', '', '{}', '2026-12-26 08:31:30.588163+00'),
	('travel', 'order', '{}', '2026-12-26 08:31:30.588445+00'),
	('travel', 'trip', '{}', '2026-12-26 08:31:30.58846+00'),
	('travel', 'rental', '{}', '2026-12-26 08:31:30.588468+00'),
	('travel', 'kitchen', '{}', '2026-12-26 08:31:30.588477+00'),
	('travel', 'cart', '{}', '2026-12-26 08:31:30.588485+00');
INSERT INTO sagascope.revision_lease VALUES
	('01a2b17a-340e-7486-a816-39593abc2084', 'travel', 2, '2026-12-26 08:31:54.155745+00');
INSERT INTO sagascope.setting VALUES
	('retention.travel', '{"policy":{},"letters":{}}', '2026-12-26 08:31:46.628329+00');
INSERT INTO sagascope.subscription VALUES
	('travel.commands', 'xsm.order.sagascope.start', 'order', 'queue', 'travel', 'sagascope.start', '2026-12-26 08:31:46.394569+00', NULL),
	('travel.commands', 'xsm.trip.sagascope.start', 'trip', 'queue', 'travel', 'sagascope.start', '2026-12-26 08:31:46.394654+00', NULL),
	('travel.commands', 'xsm.trip.APPROVE', 'trip', 'queue', 'travel', 'APPROVE', '2026-12-26 08:31:46.394677+00', NULL),
	('travel.commands', 'xsm.trip.PAY', 'trip', 'queue', 'travel', 'PAY', '2026-12-26 08:31:46.394685+00', NULL),
	('travel.commands', 'xsm.trip.REJECT', 'trip', 'queue', 'travel', 'REJECT', '2026-12-26 08:31:46.394691+00', NULL),
	('travel.commands', 'xsm.rental.sagascope.start', 'rental', 'queue', 'travel', 'sagascope.start', '2026-12-26 08:31:46.394698+00', NULL),
	('travel.commands', 'xsm.rental.RETURN', 'rental', 'queue', 'travel', 'RETURN', '2026-12-26 08:31:46.394705+00', NULL),
	('travel.commands', 'xsm.kitchen.sagascope.start', 'kitchen', 'queue', 'travel', 'sagascope.start', '2026-12-26 08:31:46.394712+00', NULL),
	('travel.commands', 'xsm.kitchen.ORDER', 'kitchen', 'queue', 'travel', 'ORDER', '2026-12-26 08:31:46.394718+00', NULL),
	('travel.commands', 'xsm.kitchen.SERVED', 'kitchen', 'queue', 'travel', 'SERVED', '2026-12-26 08:31:46.394726+00', NULL),
	('travel.commands', 'xsm.cart.sagascope.start', 'cart', 'queue', 'travel', 'sagascope.start', '2026-12-26 08:31:46.394732+00', NULL),
	('travel.commands', 'xsm.cart.add', 'cart', 'queue', 'travel', 'add', '2026-12-26 08:31:46.394739+00', NULL),
	('travel.commands', 'xsm.cart.lock', 'cart', 'queue', 'travel', 'lock', '2026-12-26 08:31:46.394745+00', NULL),
	('travel.commands', 'xsm.cart.unlock', 'cart', 'queue', 'travel', 'unlock', '2026-12-26 08:31:46.394752+00', NULL),
	('travel.commands', '*', 'travel', 'queue', 'travel', NULL, '2026-12-26 08:31:46.394778+00', NULL);
INSERT INTO sagascope.timer VALUES
	('trip', 'waiting', 'xstate.after.3153600000000.trip.steps.approval', 'travel', 15, 1, 'xstate.after.3153600000000.trip.steps.approval', 'after.3153600000000', 'steps.approval', '01a2b17a-3b2a-7900-8fa7-4c36db09de11', 0, '2026-12-26 08:31:47.792771+00', '2126-12-02 08:31:47.79277+00', 0, 0, NULL, NULL),
	('order', 'retrying', 'xstate.after.chargeRetryDelay.order.steps.chargeRetrying', 'travel', 23, 3, 'xstate.after.chargeRetryDelay.order.steps.chargeRetrying', 'after.chargeRetryDelay', 'steps.chargeRetrying', '01a2b17a-3a68-72ee-9de1-0e002a7b765f', 0, '2026-12-26 08:31:48.18105+00', '2026-12-26 08:33:18.181049+00', 0, 0, NULL, NULL);
INSERT INTO sagascope.topic VALUES
	('travel.commands', 'travel', '2026-12-26 08:31:30.549779+00', NULL),
	('events', 'travel', '2026-12-26 08:31:30.549993+00', NULL);
INSERT INTO sagascope.work_count VALUES
	('hour', '2026-12-26 08:00:00+00', 'travel', 'billing', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0),
	('hour', '2026-12-26 08:00:00+00', 'travel', 'cart', 1, 0, 0, 0, 0, 0, 6, 0, 6, 0, 0, 0, 0, 0),
	('hour', '2026-12-26 08:00:00+00', 'travel', 'kitchen', 1, 0, 0, 0, 0, 0, 3, 0, 3, 0, 0, 1, 0, 0),
	('hour', '2026-12-26 08:00:00+00', 'travel', 'order', 4, 0, 0, 0, 0, 0, 12, 8, 4, 0, 0, 11, 1, 2),
	('hour', '2026-12-26 08:00:00+00', 'travel', 'rental', 1, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 0, 0, 0),
	('hour', '2026-12-26 08:00:00+00', 'travel', 'trip', 2, 0, 0, 0, 0, 0, 6, 3, 5, 0, 0, 2, 0, 0),
	('minute', '2026-12-26 08:31:00+00', 'travel', 'billing', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0),
	('minute', '2026-12-26 08:31:00+00', 'travel', 'cart', 1, 0, 0, 0, 0, 0, 6, 0, 6, 0, 0, 0, 0, 0),
	('minute', '2026-12-26 08:31:00+00', 'travel', 'kitchen', 1, 0, 0, 0, 0, 0, 3, 0, 3, 0, 0, 1, 0, 0),
	('minute', '2026-12-26 08:31:00+00', 'travel', 'order', 4, 0, 0, 0, 0, 0, 12, 8, 4, 0, 0, 11, 1, 2),
	('minute', '2026-12-26 08:31:00+00', 'travel', 'rental', 1, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 0, 0, 0),
	('minute', '2026-12-26 08:31:00+00', 'travel', 'trip', 2, 0, 0, 0, 0, 0, 6, 3, 5, 0, 0, 2, 0, 0),
	('total', '1970-01-01 00:00:00+00', 'travel', 'billing', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0),
	('total', '1970-01-01 00:00:00+00', 'travel', 'cart', 1, 0, 0, 0, 0, 0, 6, 0, 6, 0, 0, 0, 0, 0),
	('total', '1970-01-01 00:00:00+00', 'travel', 'kitchen', 1, 0, 0, 0, 0, 0, 3, 0, 3, 0, 0, 1, 0, 0),
	('total', '1970-01-01 00:00:00+00', 'travel', 'order', 4, 0, 0, 0, 0, 0, 12, 8, 4, 0, 0, 11, 1, 2),
	('total', '1970-01-01 00:00:00+00', 'travel', 'rental', 1, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 0, 0, 0),
	('total', '1970-01-01 00:00:00+00', 'travel', 'trip', 2, 0, 0, 0, 0, 0, 6, 3, 5, 0, 0, 2, 0, 0);
INSERT INTO sagascope.worker VALUES
	('vm:25652:5a82cdcf', 'travel', 'vm', 25652, '0.1.0', '[{"machineId":"order","version":"0.0.0"},{"machineId":"trip","version":"0.0.0"},{"machineId":"rental","version":"1"},{"machineId":"kitchen","version":"0.0.0"},{"machineId":"cart","version":"0.0.0"}]', 25780, '2026-12-26 08:31:31.298808+00', '2026-12-26 08:31:31.261907+00', '2026-12-26 08:31:31.369428+00', '2026-12-26 08:31:31.933146+00', NULL, NULL, '{}'),
	('vm:25795:3b942fa0', 'travel', 'vm', 25795, '0.1.0', '[{"machineId":"order","version":"0.0.0"},{"machineId":"trip","version":"0.0.0"},{"machineId":"rental","version":"2"},{"machineId":"kitchen","version":"0.0.0"},{"machineId":"cart","version":"0.0.0"}]', 25967, '2026-12-26 08:31:46.874241+00', '2026-12-26 08:31:46.865451+00', '2026-12-26 08:31:55.127467+00', NULL, NULL, '2026-12-26 08:31:50.045957+00', '{"3":"machine ''rental'' version 1 needs logic that is missing or has changed in this deployment (states.steps.states.inspect.invoke[0].src: ''inspect'' is not in logic.services): start a worker with the code of that version, list that version under ''previous'', or move the instance with ''sagascope instances migrate''"}');
SELECT pg_catalog.setval('sagascope.alert_notice_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.asyncapi_document_id_seq', 12, true);
SELECT pg_catalog.setval('sagascope.delivery_id_seq', 20, true);
SELECT pg_catalog.setval('sagascope.effect_id_seq', 14, true);
SELECT pg_catalog.setval('sagascope.event_seq', 31, true);
SELECT pg_catalog.setval('sagascope.feed_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.feed_stream_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.instance_field_change_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_selection_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.letter_tally_change_no_seq', 1, true);
SELECT pg_catalog.setval('sagascope.machine_version_id_seq', 10, true);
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
ALTER TABLE ONLY sagascope.asyncapi_document
    ADD CONSTRAINT asyncapi_document_kind_name_content_hash_key UNIQUE (kind, name, content_hash);
ALTER TABLE ONLY sagascope.asyncapi_document
    ADD CONSTRAINT asyncapi_document_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (seq);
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
ALTER TABLE ONLY sagascope.event
    ADD CONSTRAINT event_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_default
    ADD CONSTRAINT event_default_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20261226
    ADD CONSTRAINT event_p20261226_pkey PRIMARY KEY (seq, recorded_at);
ALTER TABLE ONLY sagascope.event_p20261227
    ADD CONSTRAINT event_p20261227_pkey PRIMARY KEY (seq, recorded_at);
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
ALTER TABLE ONLY sagascope.history_p20261226
    ADD CONSTRAINT history_p20261226_pkey PRIMARY KEY (machine_id, subject, revision, at);
ALTER TABLE ONLY sagascope.history_p20261227
    ADD CONSTRAINT history_p20261227_pkey PRIMARY KEY (machine_id, subject, revision, at);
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
ALTER TABLE ONLY sagascope.saved_view
    ADD CONSTRAINT saved_view_pkey PRIMARY KEY (id);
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
CREATE INDEX dead_letter_archived_idx ON sagascope.dead_letter USING btree (captured_at DESC, id) WHERE (archived_at IS NOT NULL);
CREATE INDEX dead_letter_captured_idx ON sagascope.dead_letter USING btree (captured_at DESC, id);
CREATE INDEX dead_letter_cause_idx ON sagascope.dead_letter USING btree (fingerprint, last_seen_at DESC);
CREATE INDEX dead_letter_cause_open_idx ON sagascope.dead_letter USING btree (fingerprint, captured_at DESC, id) WHERE (resolved_at IS NULL);
CREATE INDEX dead_letter_cause_seen_open_idx ON sagascope.dead_letter USING btree (fingerprint, last_seen_at DESC) WHERE (resolved_at IS NULL);
CREATE INDEX dead_letter_closed_idx ON sagascope.dead_letter USING btree (captured_at DESC, id) WHERE ((resolved_at IS NOT NULL) AND (archived_at IS NULL));
CREATE INDEX dead_letter_consumer_open_idx ON sagascope.dead_letter USING btree (consumer, captured_at DESC, id) WHERE (resolved_at IS NULL);
CREATE INDEX dead_letter_correlation_idx ON sagascope.dead_letter USING btree (correlation_id);
CREATE INDEX dead_letter_envelope_idx ON sagascope.dead_letter USING btree (envelope_id);
CREATE INDEX dead_letter_instance_idx ON sagascope.dead_letter USING btree (machine_id, subject) WHERE ((resolved_at IS NULL) AND (machine_id IS NOT NULL));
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
CREATE INDEX delivery_subject_idx ON sagascope.delivery USING btree (hashtext(subject), ((- id)));
CREATE INDEX effect_dead_idx ON sagascope.effect USING btree (machine_id, subject) WHERE (status = 'dead'::text);
CREATE INDEX effect_open_idx ON sagascope.effect USING btree (project, due_at) WHERE (status = 'pending'::text);
CREATE INDEX event_causation_idx ON ONLY sagascope.event USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_correlation_idx ON ONLY sagascope.event USING btree (correlation_id, seq);
CREATE INDEX event_default_causation_id_idx ON sagascope.event_default USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_default_correlation_id_seq_idx ON sagascope.event_default USING btree (correlation_id, seq);
CREATE INDEX event_id_idx ON ONLY sagascope.event USING btree (id);
CREATE INDEX event_default_id_idx ON sagascope.event_default USING btree (id);
CREATE INDEX event_subject_idx ON ONLY sagascope.event USING btree (subject, seq);
CREATE INDEX event_default_subject_seq_idx ON sagascope.event_default USING btree (subject, seq);
CREATE INDEX event_p20261226_causation_id_idx ON sagascope.event_p20261226 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20261226_correlation_id_seq_idx ON sagascope.event_p20261226 USING btree (correlation_id, seq);
CREATE INDEX event_p20261226_id_idx ON sagascope.event_p20261226 USING btree (id);
CREATE INDEX event_p20261226_subject_seq_idx ON sagascope.event_p20261226 USING btree (subject, seq);
CREATE INDEX event_p20261227_causation_id_idx ON sagascope.event_p20261227 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20261227_correlation_id_seq_idx ON sagascope.event_p20261227 USING btree (correlation_id, seq);
CREATE INDEX event_p20261227_id_idx ON sagascope.event_p20261227 USING btree (id);
CREATE INDEX event_p20261227_subject_seq_idx ON sagascope.event_p20261227 USING btree (subject, seq);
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
CREATE INDEX feed_stream_idx ON sagascope.feed USING btree (stream_id);
CREATE INDEX history_cause_idx ON ONLY sagascope.history USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_default_cause_id_idx ON sagascope.history_default USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261226_cause_id_idx ON sagascope.history_p20261226 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261227_cause_id_idx ON sagascope.history_p20261227 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261228_cause_id_idx ON sagascope.history_p20261228 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261229_cause_id_idx ON sagascope.history_p20261229 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261230_cause_id_idx ON sagascope.history_p20261230 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261231_cause_id_idx ON sagascope.history_p20261231 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270101_cause_id_idx ON sagascope.history_p20270101 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270102_cause_id_idx ON sagascope.history_p20270102 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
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
CREATE INDEX operator_command_open_idx ON sagascope.operator_command USING btree (project, requested_at) WHERE (status = ANY (ARRAY['waiting'::text, 'running'::text]));
CREATE INDEX operator_command_requested_idx ON sagascope.operator_command USING btree (requested_at DESC);
CREATE INDEX outbox_message_dead_idx ON sagascope.outbox_message USING btree (topic) WHERE (status = 'dead'::text);
CREATE INDEX outbox_message_pending_due_idx ON sagascope.outbox_message USING btree (topic, available_at, id) WHERE (status = 'pending'::text);
CREATE INDEX outbox_message_pending_idx ON sagascope.outbox_message USING btree (id) WHERE (status = 'pending'::text);
CREATE INDEX outbox_message_pending_key_idx ON sagascope.outbox_message USING btree (key, id) WHERE ((status = 'pending'::text) AND (key IS NOT NULL));
CREATE UNIQUE INDEX outbox_message_pending_timer_idx ON sagascope.outbox_message USING btree (topic, timer_id) WHERE ((status = 'pending'::text) AND (timer_id IS NOT NULL));
CREATE INDEX outbox_message_pending_topic_idx ON sagascope.outbox_message USING btree (topic, id) WHERE (status = 'pending'::text);
CREATE INDEX rate_limit_resets_idx ON sagascope.rate_limit USING btree (resets_at);
CREATE INDEX replay_item_failed_idx ON sagascope.replay_item USING btree (job_no, ordinal) WHERE (state = ANY (ARRAY['failed'::text, 'held'::text, 'skipped'::text]));
CREATE INDEX replay_item_open_idx ON sagascope.replay_item USING btree (job_no, ordinal) WHERE (state = 'open'::text);
CREATE INDEX replay_item_ready_idx ON sagascope.replay_item USING btree (job_no, ordinal) WHERE (state = 'ready'::text);
CREATE INDEX replay_item_succeeded_idx ON sagascope.replay_item USING btree (job_no, ordinal) WHERE (state = 'succeeded'::text);
CREATE UNIQUE INDEX replay_item_turn_idx ON sagascope.replay_item USING btree (job_no, lane, turn);
CREATE INDEX replay_job_created_idx ON sagascope.replay_job USING btree (created_at DESC, id);
CREATE INDEX replay_job_open_idx ON sagascope.replay_job USING btree (project, looked_at) WHERE ((state = 'running'::text) OR (open > 0));
CREATE UNIQUE INDEX replay_job_real_idx ON sagascope.replay_job USING btree (selection_no) WHERE ((state = ANY (ARRAY['running'::text, 'paused'::text])) AND (NOT dry_run));
CREATE INDEX replay_job_selection_idx ON sagascope.replay_job USING btree (selection_no, created_at DESC);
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
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20261226_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20261226_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20261226_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20261226_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20261226_subject_seq_idx;
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20261227_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20261227_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20261227_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20261227_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20261227_subject_seq_idx;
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
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_default_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_default_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20261226_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20261226_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20261227_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20261227_pkey;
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
CREATE TRIGGER audit_append_only BEFORE DELETE OR UPDATE ON sagascope.audit FOR EACH ROW EXECUTE FUNCTION sagascope.refuse_audit_change();
CREATE TRIGGER audit_no_truncate BEFORE TRUNCATE ON sagascope.audit FOR EACH STATEMENT EXECUTE FUNCTION sagascope.refuse_audit_change();
CREATE TRIGGER dead_letter_added AFTER INSERT ON sagascope.dead_letter REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION sagascope.tally_letters();
CREATE TRIGGER dead_letter_changed AFTER UPDATE ON sagascope.dead_letter REFERENCING OLD TABLE AS gone NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION sagascope.tally_letters();
CREATE TRIGGER dead_letter_emptied AFTER TRUNCATE ON sagascope.dead_letter FOR EACH STATEMENT EXECUTE FUNCTION sagascope.forget_letter_tallies();
CREATE TRIGGER dead_letter_gone AFTER DELETE ON sagascope.dead_letter REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION sagascope.tally_letters();
CREATE TRIGGER instance_added AFTER INSERT ON sagascope.instance REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION sagascope.note_field_changes();
CREATE TRIGGER instance_changed AFTER UPDATE ON sagascope.instance REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION sagascope.note_field_changes();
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
ALTER TABLE ONLY sagascope.session
    ADD CONSTRAINT session_user_id_fkey FOREIGN KEY (user_id) REFERENCES sagascope."user"(id) ON DELETE CASCADE;
ALTER TABLE ONLY sagascope.two_factor
    ADD CONSTRAINT two_factor_user_id_fkey FOREIGN KEY (user_id) REFERENCES sagascope."user"(id) ON DELETE CASCADE;
