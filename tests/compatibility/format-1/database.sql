-- A database in format 1, written by commit c039412 running project.ts with LOANS_BROKEN=1. Do not edit or regenerate it.
-- The worker was killed during a service call, and one more event was published after that.
-- Dumped with `pg_dump --no-owner --no-privileges --inserts`; comments and the folder in one stack trace were removed.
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
    CONSTRAINT dead_letter_source_check CHECK ((source = ANY (ARRAY['envelope'::text, 'effect'::text, 'state'::text, 'relay'::text, 'feed'::text])))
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
CREATE TABLE sagascope.event_p20261225 (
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
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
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
    CONSTRAINT history_cause_kind_check CHECK ((cause_kind = ANY (ARRAY['event'::text, 'effect'::text, 'timer'::text, 'command'::text])))
);
CREATE TABLE sagascope.history_p20261225 (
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
    CONSTRAINT letter_selection_purpose_check CHECK ((purpose = ANY (ARRAY['replay'::text, 'resolve'::text, 'archive'::text, 'restore'::text, 'assign'::text])))
);
CREATE TABLE sagascope.letter_selection_item (
    selection_no integer NOT NULL,
    ordinal integer NOT NULL,
    letter_id text NOT NULL,
    lane integer NOT NULL,
    turn integer NOT NULL
);
ALTER TABLE sagascope.letter_selection ALTER COLUMN no ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sagascope.letter_selection_no_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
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
    letter_id text NOT NULL,
    lane integer NOT NULL,
    turn integer NOT NULL,
    state text NOT NULL,
    command_id text,
    outcome text,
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
    CONSTRAINT replay_job_kind_check CHECK ((kind = ANY (ARRAY['replay'::text, 'resolve'::text]))),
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
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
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
    session_lost_at timestamp with time zone
)
WITH (autovacuum_vacuum_scale_factor='0.1', autovacuum_vacuum_threshold='500');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_default DEFAULT;
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261225 FOR VALUES FROM ('2026-12-25 00:00:00+00') TO ('2026-12-26 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261226 FOR VALUES FROM ('2026-12-26 00:00:00+00') TO ('2026-12-27 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261227 FOR VALUES FROM ('2026-12-27 00:00:00+00') TO ('2026-12-28 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261228 FOR VALUES FROM ('2026-12-28 00:00:00+00') TO ('2026-12-29 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261229 FOR VALUES FROM ('2026-12-29 00:00:00+00') TO ('2026-12-30 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261230 FOR VALUES FROM ('2026-12-30 00:00:00+00') TO ('2026-12-31 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20261231 FOR VALUES FROM ('2026-12-31 00:00:00+00') TO ('2027-01-01 00:00:00+00');
ALTER TABLE ONLY sagascope.event ATTACH PARTITION sagascope.event_p20270101 FOR VALUES FROM ('2027-01-01 00:00:00+00') TO ('2027-01-02 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_default DEFAULT;
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261225 FOR VALUES FROM ('2026-12-25 00:00:00+00') TO ('2026-12-26 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261226 FOR VALUES FROM ('2026-12-26 00:00:00+00') TO ('2026-12-27 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261227 FOR VALUES FROM ('2026-12-27 00:00:00+00') TO ('2026-12-28 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261228 FOR VALUES FROM ('2026-12-28 00:00:00+00') TO ('2026-12-29 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261229 FOR VALUES FROM ('2026-12-29 00:00:00+00') TO ('2026-12-30 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261230 FOR VALUES FROM ('2026-12-30 00:00:00+00') TO ('2026-12-31 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20261231 FOR VALUES FROM ('2026-12-31 00:00:00+00') TO ('2027-01-01 00:00:00+00');
ALTER TABLE ONLY sagascope.history ATTACH PARTITION sagascope.history_p20270101 FOR VALUES FROM ('2027-01-01 00:00:00+00') TO ('2027-01-02 00:00:00+00');
INSERT INTO sagascope._prisma_migrations VALUES
	('42eee3b0-19ee-4f75-b49f-3a03a9ec43b8', 'e0f0745d7a57457557d490549110e94739b0c76ed552b1f82a62a6c4f6cb0ec0', '2026-12-25 11:41:19.049564+00', '20261129220000_first_tables', NULL, NULL, '2026-12-25 11:41:18.346644+00', 1),
	('57d0d04c-b7fd-409f-8613-281393d109d1', '5ecd1c1c7ea54e25dd1d88d479dd91af7f8c8abebfba2ccf77a0ff9973d92705', '2026-12-25 11:41:19.09705+00', '20261130000000_checked_changes', NULL, NULL, '2026-12-25 11:41:19.063198+00', 1),
	('432c5d7e-c85f-4a6d-96f6-e8c294388d2f', '0cd8d7cfd7f2a1b29a8c83777b3bd9adb621f70fd144445b426b9152afe4bdec', '2026-12-25 11:41:19.110611+00', '20261130010000_operator_actions', NULL, NULL, '2026-12-25 11:41:19.101286+00', 1),
	('5cd38679-31c0-48b7-b9c3-fca900b3a602', 'bc302d181ef99b2b1b8d72105646b6de977a631574df218670fd2ae30dd8f016', '2026-12-25 11:41:19.178144+00', '20261130020000_feeds', NULL, NULL, '2026-12-25 11:41:19.114396+00', 1),
	('364e29f6-997e-4730-9d2a-ba68074000d2', '3c3978b54427f1ebb92e1e81a0052b5e18ca8c372bc0cc9fccc013176842397c', '2026-12-25 11:41:19.202645+00', '20261130030000_observers', NULL, NULL, '2026-12-25 11:41:19.181729+00', 1),
	('9e9bd077-3d31-4e65-aa72-b0104d49f272', '7388c322cd6c5afca04362f5a1ebca5e19c63b8131e1724de22e2193068216d1', '2026-12-25 11:41:19.205076+00', '20261201000000_lost_sessions', NULL, NULL, '2026-12-25 11:41:19.203961+00', 1),
	('d5fb70dd-6053-4d5d-bd25-6854557bfe42', 'ce0973de962f9cb85dc61a0612aa615023e2af8132fe58fa3574d7e8c24ed403', '2026-12-25 11:41:19.26694+00', '20261201100000_outbox_table', NULL, NULL, '2026-12-25 11:41:19.206702+00', 1),
	('90f32159-df61-4d3a-a1ff-e5bef7f6f899', '996a7f49e3292697e9110fe4c99b3bc2daddc7ee7930256712d00b1d66bda9f3', '2026-12-25 11:41:19.290258+00', '20261201110000_scheduled_events', NULL, NULL, '2026-12-25 11:41:19.272629+00', 1),
	('e59d2745-a262-42fa-a2df-1646a2db4c9f', '596af120af7eb087bc848d7bae10bf73525a794a09e067ea94c4726cbbbc38ba', '2026-12-25 11:41:19.310889+00', '20261201110100_retention', NULL, NULL, '2026-12-25 11:41:19.292027+00', 1),
	('9dcddd63-925c-4a7f-a1c9-10d4451c214e', 'd12b13aec0bde91581e368f236612108667b765b645bc31435a2755eec09fe8a', '2026-12-25 11:41:19.322192+00', '20261201110200_feed_suspects', NULL, NULL, '2026-12-25 11:41:19.320214+00', 1),
	('f2d23106-af07-40af-93e3-45e826087959', '212339b615ceee1b7abd68afc02ef072883fe068589d468d82fa80149c011b43', '2026-12-25 11:41:19.406622+00', '20261201120000_replay_jobs', NULL, NULL, '2026-12-25 11:41:19.328189+00', 1),
	('7f12fb0e-e8ca-4ef8-8c44-ce6d6f666ae7', 'c6c34693941581edaf4214f0a67f7fc26c9e07bdc389ae0586530913bd8639f9', '2026-12-25 11:41:19.429584+00', '20261201120100_letter_care', NULL, NULL, '2026-12-25 11:41:19.408297+00', 1),
	('50ea17f3-d4f7-4e6a-82a5-ffe4dba4bf9e', '87a88434dc61af98bbf30ec3cba36a9824ad25c678b43c9a0eee40f4ab2898eb', '2026-12-25 11:41:19.455864+00', '20261201130000_asyncapi_documents', NULL, NULL, '2026-12-25 11:41:19.435098+00', 1),
	('642aad5f-2ea3-43cb-89cd-ef874aacbc91', '4bebcabbc17fad1eda8866815bb540695e90dbea8d967fa3d112663f12feed4c', '2026-12-25 11:41:19.503358+00', '20261202000000_instance_lists', NULL, NULL, '2026-12-25 11:41:19.460256+00', 1),
	('cee69230-08a6-45b7-8da6-b9b123b9b40e', 'fa679ad0e81369999439933f6b421bebe32dc166b31cad335ebb98eaaa93557d', '2026-12-25 11:41:19.584189+00', '20261202030000_letter_tallies', NULL, NULL, '2026-12-25 11:41:19.512152+00', 1),
	('d2e2c24a-a5e3-4f44-b620-2f14007b4ed3', 'd9a6ae39fb0f09b42e438dcd37ec54aced3bb7c6e1e35215b6d56118b69558e6', '2026-12-25 11:41:19.596612+00', '20261202030100_bulk_work', NULL, NULL, '2026-12-25 11:41:19.589236+00', 1),
	('17707f7b-94e9-44bc-821d-c7f0a13c9dbb', '51b45c581426f9c408be4ce325fa1d044b366093ccf9eaee1c845eba954ed0d6', '2026-12-25 11:41:19.622263+00', '20261202040000_work_counts', NULL, NULL, '2026-12-25 11:41:19.602034+00', 1),
	('2981e588-d694-419a-981e-23f839d497a4', '45220481b6ff2dd455db24f7b218f317a9b8850f79450f508e1449f0b0c291ba', '2026-12-25 11:41:19.751662+00', '20261202040100_alerts', NULL, NULL, '2026-12-25 11:41:19.624586+00', 1),
	('8d33bc8e-7fef-4ae4-bf64-6bb1441c0cce', '5e5c1c44e469097f9f0bc385bbff2bed48a1a0e99c02ac0c84b4f176ed67adb2', '2026-12-25 11:41:19.824775+00', '20261202050000_access', NULL, NULL, '2026-12-25 11:41:19.760212+00', 1),
	('c0787c73-7c26-4411-ba43-0ba48b7fb3f2', '8a532d002ea2956f530fa7a7a71a44f60b3af4ea20e62f84dd592b0d2cfb685e', '2026-12-25 11:41:19.827709+00', '20261202070000_outbox_vacuum', NULL, NULL, '2026-12-25 11:41:19.826448+00', 1),
	('71fda42c-3fe3-4031-aa1b-5dbeb42f0b95', 'df2bb7164f43e9c368009aa6b60698699a344b69d63e55e6d192adec6f96a7ca', '2026-12-25 11:41:19.847228+00', '20261202080000_pipe_samples', NULL, NULL, '2026-12-25 11:41:19.828898+00', 1),
	('b7225b22-eda5-417e-820b-b7aee31146f5', 'aece57ba37422e64a2de33cf07fe8a3828b7848d869e770ec94aeb6d62e4a81f', '2026-12-25 11:41:19.86894+00', '20261202081500_letters_by_project', NULL, NULL, '2026-12-25 11:41:19.856238+00', 1),
	('537c2612-9794-4ef6-9b40-10874298ed8d', '50fc821c393698e5ebf7ee310e75fa2eeebd8e7e5d0f90e40153a7aca0a349de', '2026-12-25 11:41:19.879578+00', '20261202081600_deliveries_by_event', NULL, NULL, '2026-12-25 11:41:19.87379+00', 1),
	('5b8a6d44-f5dc-439b-89df-b739fb65d21f', 'af0642d75fd503cfa24b7d6ea293da48da5bee736f2a3ad7b081259200666f3a', '2026-12-25 11:41:19.894972+00', '20261202082000_pipe_hours', NULL, NULL, '2026-12-25 11:41:19.881298+00', 1),
	('219e5571-ca67-44c8-818e-7085b97d71be', 'ed72b9e115d3352906d367dbfc8beb2134b8315a9237afdb9292893fe9eecf10', '2026-12-25 11:41:19.92365+00', '20261202083000_letter_tally_topics', NULL, NULL, '2026-12-25 11:41:19.908203+00', 1),
	('bda40dc0-3675-4e88-a933-1e19ec16b38b', '7b4e1d46987015972fc92024db253be59f5ffc5571c3e870b750106146d4aebc', '2026-12-25 11:41:19.940587+00', '20261202090000_redaction_rules', NULL, NULL, '2026-12-25 11:41:19.926878+00', 1),
	('3a1c8d64-5055-4a75-96ff-16f0ed683615', '82ddb3f895eb47844d4a726d0d3a20701eeb6451806e619ffbea9b5dab48f8d7', '2026-12-25 11:41:19.950816+00', '20261203000000_operations_retention', NULL, NULL, '2026-12-25 11:41:19.947289+00', 1),
	('ef9bc7be-113b-41c0-92c6-69a663c7d122', '6f151a71453c79b26c6c7571f34bfab1877f377277b902ef9b2b7c995ced3384', '2026-12-25 11:41:19.959568+00', '20261203100000_calls_alone', NULL, NULL, '2026-12-25 11:41:19.957519+00', 1),
	('2db943fc-bc76-4430-932d-9e9288052609', 'cf0ba9c2f9169d9efcea45a01dedcc2279870ebd24e9988fa9d5a6fbce4dce20', '2026-12-25 11:41:19.97242+00', '20261203110000_outbox_timers', NULL, NULL, '2026-12-25 11:41:19.963149+00', 1),
	('0951a0f0-34a3-4dde-95d1-a5d99156f0ee', '8466661bb4b2626a106805446e878a3f1bd96701d30bf0dceb132e5b61a95a47', '2026-12-25 11:41:19.974703+00', '20261203120000_time_budgets', NULL, NULL, '2026-12-25 11:41:19.97365+00', 1),
	('d682f1d9-9765-42c8-9ea4-f9a4b9573217', '6ae63e1c519a5f23df27bd763b9ada9b4428f1d2510535c8e0821d9e5ec5d826', '2026-12-25 11:41:19.984421+00', '20261203120100_timer_traces', NULL, NULL, '2026-12-25 11:41:19.979507+00', 1),
	('ba118160-856d-44aa-8e5d-b6a1342c19ca', 'ef79f455062325baae4074462ad423206ed22d5a92603f2889323043a9db84c1', '2026-12-25 11:41:19.992783+00', '20261203140000_proved_addresses', NULL, NULL, '2026-12-25 11:41:19.9895+00', 1),
	('9d65324b-c898-4662-b472-bc0d315b304c', '676eec13cc30d96968e404bb7c1ec1c845350c5bc00a5cb38f07544e4292b172', '2026-12-25 11:41:20.004032+00', '20261203150000_machine_topics', NULL, NULL, '2026-12-25 11:41:19.999712+00', 1),
	('9c46ca5f-a02c-4051-b199-bdd88f923792', '053c513d9e0ecfc66c55a8a18ef32f21e2ef61992588fbd9f6ef4f14a9d78505', '2026-12-25 11:41:20.047186+00', '20261205100000_steps_in_place', NULL, NULL, '2026-12-25 11:41:20.007267+00', 1),
	('bd18f4ed-9f6e-4223-8319-947a0ce23ee9', '48c9cc6fda3df47e348b07dd01b4424fcfc7398a5f47e29636305161eac5259d', '2026-12-25 11:41:20.084779+00', '20261205100100_subject_endings', NULL, NULL, '2026-12-25 11:41:20.076335+00', 1),
	('de9aad4d-b908-4e4a-99ec-97123a0b0bdd', '0e3f94be8e26561884cfe32e2a9968b1af6ed83dd10b31126ad029f871eaca5b', '2026-12-25 11:41:20.093465+00', '20261224230000_plain_claims', NULL, NULL, '2026-12-25 11:41:20.092174+00', 1);
INSERT INTO sagascope.account VALUES
	('8a156868-0d31-4a7a-88d9-150d8ebb8617', '37b62fc2-c617-4695-8e61-a336e4b61bf1', 'credential', '37b62fc2-c617-4695-8e61-a336e4b61bf1', NULL, NULL, NULL, NULL, NULL, NULL, 'a627211759e6802eb64a077b25e4b48e:d454f7a97ecd8d4b1ea270d6897885ee0d53d1ebaeb3d8c9b668a253193ee08d3b2ab39701ca8ef4f655772e6889f98e0058b0edfebfcb86a56aa6aeea394af3', '2026-12-25 11:41:24.029236+00', '2026-12-25 11:41:24.029236+00');




INSERT INTO sagascope.alert_watch VALUES
	(true, NULL, NULL, NULL);
INSERT INTO sagascope.api_token VALUES
	('01a2ad01-7b31-7798-b2e5-dbc8686151ec', 'read from the command line', 'e67550a279675fa3aeb74fa61c7b782c833116963b3c4694655d30606930a7d4', '{read}', 'cli:root', '2026-12-25 11:41:25.171225+00', NULL, NULL, NULL);
INSERT INTO sagascope.asyncapi_document OVERRIDING SYSTEM VALUE VALUES
	(1, 'machine', 'loan', 'loans', 1, '0.0.0', '64fea109986dc0ae0a37fb73e0289ab43465ce6d645ac390dd809d7cd7a5d887', '{"asyncapi":"3.0.0","info":{"title":"loan events","version":"0.0.0","description":"Generated by Sagascope from machine ''loan''."},"defaultContentType":"application/cloudevents+json","servers":{"queue":{"host":"database","protocol":"postgresql","description":"The outbox of Sagascope in PostgreSQL, which is its own queue."}},"channels":{"inbound":{"address":"commands","description":"Commands consumed by loan.","messages":{"consume.apply":{"$ref":"#/components/messages/consume.apply"}}},"outbound":{"address":"events","description":"Integration events published by loan.","messages":{"publish.loan.score.completed":{"$ref":"#/components/messages/publish.loan.score.completed"},"publish.loan.score.failed":{"$ref":"#/components/messages/publish.loan.score.failed"},"publish.loan.pay.completed":{"$ref":"#/components/messages/publish.loan.pay.completed"},"publish.loan.pay.failed":{"$ref":"#/components/messages/publish.loan.pay.failed"},"publish.xsm.loan.transition.completed":{"$ref":"#/components/messages/publish.xsm.loan.transition.completed"},"publish.xsm.loan.transition.failed":{"$ref":"#/components/messages/publish.xsm.loan.transition.failed"},"publish.xsm.loan.transition.compensationFailed":{"$ref":"#/components/messages/publish.xsm.loan.transition.compensationFailed"}}}},"operations":{"consume_loan":{"action":"receive","channel":{"$ref":"#/channels/inbound"},"messages":[{"$ref":"#/channels/inbound/messages/consume.apply"}]},"publish_loan":{"action":"send","channel":{"$ref":"#/channels/outbound"},"messages":[{"$ref":"#/channels/outbound/messages/publish.loan.score.completed"},{"$ref":"#/channels/outbound/messages/publish.loan.score.failed"},{"$ref":"#/channels/outbound/messages/publish.loan.pay.completed"},{"$ref":"#/channels/outbound/messages/publish.loan.pay.failed"},{"$ref":"#/channels/outbound/messages/publish.xsm.loan.transition.completed"},{"$ref":"#/channels/outbound/messages/publish.xsm.loan.transition.failed"},{"$ref":"#/channels/outbound/messages/publish.xsm.loan.transition.compensationFailed"}]}},"components":{"schemas":{"CloudEvent":{"type":"object","required":["specversion","id","source","type"],"properties":{"specversion":{"type":"string","const":"1.0"},"id":{"type":"string"},"source":{"type":"string"},"type":{"type":"string"},"subject":{"type":"string","description":"Machine instance key (partition key)."},"time":{"type":"string","format":"date-time"},"datacontenttype":{"type":"string"},"data":{},"correlationid":{"type":"string"},"causationid":{"type":"string"},"machineid":{"type":"string"},"machineversion":{"type":"string"},"traceparent":{"type":"string"},"xsmattempt":{"type":"integer","minimum":0}}}},"messages":{"consume.apply":{"name":"apply","title":"apply","summary":"Becomes ''START'' in the chart.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"apply"},"data":{"type":"object"}}}]}},"publish.loan.score.completed":{"name":"loan.score.completed","title":"loan.score.completed","summary":"Published on ''done.invoke.score'' from loan.steps.score.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"loan.score.completed"},"data":{"type":"object"}}}]}},"publish.loan.score.failed":{"name":"loan.score.failed","title":"loan.score.failed","summary":"Published on ''error.platform.score'' from loan.steps.score.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"loan.score.failed"},"data":{"type":"object"}}}]}},"publish.loan.pay.completed":{"name":"loan.pay.completed","title":"loan.pay.completed","summary":"Published on ''done.invoke.pay'' from loan.steps.pay.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"loan.pay.completed"},"data":{"type":"object"}}}]}},"publish.loan.pay.failed":{"name":"loan.pay.failed","title":"loan.pay.failed","summary":"Published on ''error.platform.pay'' from loan.steps.pay.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"loan.pay.failed"},"data":{"type":"object"}}}]}},"publish.xsm.loan.transition.completed":{"name":"xsm.loan.transition.completed","title":"xsm.loan.transition.completed","summary":"Published on entering loan.completed.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"xsm.loan.transition.completed"},"data":{"type":"object"}}}]}},"publish.xsm.loan.transition.failed":{"name":"xsm.loan.transition.failed","title":"xsm.loan.transition.failed","summary":"Published on entering loan.failed.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"xsm.loan.transition.failed"},"data":{"type":"object"}}}]}},"publish.xsm.loan.transition.compensationFailed":{"name":"xsm.loan.transition.compensationFailed","title":"xsm.loan.transition.compensationFailed","summary":"Published on entering loan.compensationFailed.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"xsm.loan.transition.compensationFailed"},"data":{"type":"object"}}}]}}}}}', '[{"topic":"commands","type":"apply","direction":"receives"},{"topic":"events","type":"loan.score.completed","direction":"sends"},{"topic":"events","type":"loan.score.failed","direction":"sends"},{"topic":"events","type":"loan.pay.completed","direction":"sends"},{"topic":"events","type":"loan.pay.failed","direction":"sends"},{"topic":"events","type":"xsm.loan.transition.completed","direction":"sends"},{"topic":"events","type":"xsm.loan.transition.failed","direction":"sends"},{"topic":"events","type":"xsm.loan.transition.compensationFailed","direction":"sends"}]', false, NULL, '2026-12-25 11:41:20.640103+00', '2026-12-25 11:41:20.640103+00'),
	(2, 'machine', 'ledger', 'loans', 2, '0.0.0', 'a7216deb970308893ed0a873e38c93ca77c314fdb89d1d69645489a7aa141761', '{"asyncapi":"3.0.0","info":{"title":"ledger events","version":"0.0.0","description":"Generated by Sagascope from machine ''ledger''."},"defaultContentType":"application/cloudevents+json","servers":{"queue":{"host":"database","protocol":"postgresql","description":"The outbox of Sagascope in PostgreSQL, which is its own queue."}},"channels":{"inbound":{"address":"commands","description":"Commands consumed by ledger.","messages":{"consume.book":{"$ref":"#/components/messages/consume.book"}}}},"operations":{"consume_ledger":{"action":"receive","channel":{"$ref":"#/channels/inbound"},"messages":[{"$ref":"#/channels/inbound/messages/consume.book"}]}},"components":{"schemas":{"CloudEvent":{"type":"object","required":["specversion","id","source","type"],"properties":{"specversion":{"type":"string","const":"1.0"},"id":{"type":"string"},"source":{"type":"string"},"type":{"type":"string"},"subject":{"type":"string","description":"Machine instance key (partition key)."},"time":{"type":"string","format":"date-time"},"datacontenttype":{"type":"string"},"data":{},"correlationid":{"type":"string"},"causationid":{"type":"string"},"machineid":{"type":"string"},"machineversion":{"type":"string"},"traceparent":{"type":"string"},"xsmattempt":{"type":"integer","minimum":0}}}},"messages":{"consume.book":{"name":"book","title":"book","summary":"Becomes ''book'' in the chart.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"book"},"data":{"type":"object"}}}]}}}}}', '[{"topic":"commands","type":"book","direction":"receives"}]', false, NULL, '2026-12-25 11:41:20.649707+00', '2026-12-25 11:41:20.649707+00'),
	(3, 'machine', 'reminder', 'loans', 3, '0.0.0', 'c94b58f38eed1130ca9edec640013619c1f3db84af429be82dfcda020d732cc7', '{"asyncapi":"3.0.0","info":{"title":"reminder events","version":"0.0.0","description":"Generated by Sagascope from machine ''reminder''."},"defaultContentType":"application/cloudevents+json","servers":{"queue":{"host":"database","protocol":"postgresql","description":"The outbox of Sagascope in PostgreSQL, which is its own queue."}},"channels":{"inbound":{"address":"commands","description":"Commands consumed by reminder.","messages":{"consume.late":{"$ref":"#/components/messages/consume.late"},"consume.soon":{"$ref":"#/components/messages/consume.soon"}}}},"operations":{"consume_reminder":{"action":"receive","channel":{"$ref":"#/channels/inbound"},"messages":[{"$ref":"#/channels/inbound/messages/consume.late"},{"$ref":"#/channels/inbound/messages/consume.soon"}]}},"components":{"schemas":{"CloudEvent":{"type":"object","required":["specversion","id","source","type"],"properties":{"specversion":{"type":"string","const":"1.0"},"id":{"type":"string"},"source":{"type":"string"},"type":{"type":"string"},"subject":{"type":"string","description":"Machine instance key (partition key)."},"time":{"type":"string","format":"date-time"},"datacontenttype":{"type":"string"},"data":{},"correlationid":{"type":"string"},"causationid":{"type":"string"},"machineid":{"type":"string"},"machineversion":{"type":"string"},"traceparent":{"type":"string"},"xsmattempt":{"type":"integer","minimum":0}}}},"messages":{"consume.late":{"name":"late","title":"late","summary":"Becomes ''late'' in the chart.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"late"},"data":{"type":"object"}}}]}},"consume.soon":{"name":"soon","title":"soon","summary":"Becomes ''soon'' in the chart.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"soon"},"data":{"type":"object"}}}]}}}}}', '[{"topic":"commands","type":"late","direction":"receives"},{"topic":"commands","type":"soon","direction":"receives"}]', false, NULL, '2026-12-25 11:41:20.679092+00', '2026-12-25 11:41:20.679092+00'),
	(4, 'system', 'loans', 'loans', NULL, '1.0.0', '5e1f7f69b55c6baa0fe89c06843347c9ced187c8c8561c9cc1fe9a8b3aa42214', '{"asyncapi":"3.0.0","info":{"title":"loans system","version":"1.0.0","description":"Generated by Sagascope from the machines of project ''loans''."},"defaultContentType":"application/cloudevents+json","servers":{"queue":{"host":"database","protocol":"postgresql","description":"The outbox of Sagascope in PostgreSQL, which is its own queue."}},"channels":{"commands":{"address":"commands","description":"Published by nobody of the project; taken by loan, ledger, reminder.","messages":{"apply":{"$ref":"#/components/messages/apply"},"book":{"$ref":"#/components/messages/book"},"late":{"$ref":"#/components/messages/late"},"soon":{"$ref":"#/components/messages/soon"}}},"events":{"address":"events","description":"Published by loan; taken by nobody of the project.","messages":{"loan.score.completed":{"$ref":"#/components/messages/loan.score.completed"},"loan.score.failed":{"$ref":"#/components/messages/loan.score.failed"},"loan.pay.completed":{"$ref":"#/components/messages/loan.pay.completed"},"loan.pay.failed":{"$ref":"#/components/messages/loan.pay.failed"},"xsm.loan.transition.completed":{"$ref":"#/components/messages/xsm.loan.transition.completed"},"xsm.loan.transition.failed":{"$ref":"#/components/messages/xsm.loan.transition.failed"},"xsm.loan.transition.compensationFailed":{"$ref":"#/components/messages/xsm.loan.transition.compensationFailed"}}}},"operations":{"loan_receive_commands":{"action":"receive","channel":{"$ref":"#/channels/commands"},"messages":[{"$ref":"#/channels/commands/messages/apply"}],"tags":[{"name":"loan"}]},"loan_send_events":{"action":"send","channel":{"$ref":"#/channels/events"},"messages":[{"$ref":"#/channels/events/messages/loan.score.completed"},{"$ref":"#/channels/events/messages/loan.score.failed"},{"$ref":"#/channels/events/messages/loan.pay.completed"},{"$ref":"#/channels/events/messages/loan.pay.failed"},{"$ref":"#/channels/events/messages/xsm.loan.transition.completed"},{"$ref":"#/channels/events/messages/xsm.loan.transition.failed"},{"$ref":"#/channels/events/messages/xsm.loan.transition.compensationFailed"}],"tags":[{"name":"loan"}]},"ledger_receive_commands":{"action":"receive","channel":{"$ref":"#/channels/commands"},"messages":[{"$ref":"#/channels/commands/messages/book"}],"tags":[{"name":"ledger"}]},"reminder_receive_commands":{"action":"receive","channel":{"$ref":"#/channels/commands"},"messages":[{"$ref":"#/channels/commands/messages/late"},{"$ref":"#/channels/commands/messages/soon"}],"tags":[{"name":"reminder"}]}},"components":{"schemas":{"CloudEvent":{"type":"object","required":["specversion","id","source","type"],"properties":{"specversion":{"type":"string","const":"1.0"},"id":{"type":"string"},"source":{"type":"string"},"type":{"type":"string"},"subject":{"type":"string","description":"Machine instance key (partition key)."},"time":{"type":"string","format":"date-time"},"datacontenttype":{"type":"string"},"data":{},"correlationid":{"type":"string"},"causationid":{"type":"string"},"machineid":{"type":"string"},"machineversion":{"type":"string"},"traceparent":{"type":"string"},"xsmattempt":{"type":"integer","minimum":0}}}},"messages":{"loan.score.completed":{"name":"loan.score.completed","title":"loan.score.completed","summary":"Published on ''done.invoke.score'' from loan.steps.score.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"loan.score.completed"},"data":{"type":"object"}}}]}},"loan.score.failed":{"name":"loan.score.failed","title":"loan.score.failed","summary":"Published on ''error.platform.score'' from loan.steps.score.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"loan.score.failed"},"data":{"type":"object"}}}]}},"loan.pay.completed":{"name":"loan.pay.completed","title":"loan.pay.completed","summary":"Published on ''done.invoke.pay'' from loan.steps.pay.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"loan.pay.completed"},"data":{"type":"object"}}}]}},"loan.pay.failed":{"name":"loan.pay.failed","title":"loan.pay.failed","summary":"Published on ''error.platform.pay'' from loan.steps.pay.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"loan.pay.failed"},"data":{"type":"object"}}}]}},"xsm.loan.transition.completed":{"name":"xsm.loan.transition.completed","title":"xsm.loan.transition.completed","summary":"Published on entering loan.completed.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"xsm.loan.transition.completed"},"data":{"type":"object"}}}]}},"xsm.loan.transition.failed":{"name":"xsm.loan.transition.failed","title":"xsm.loan.transition.failed","summary":"Published on entering loan.failed.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"xsm.loan.transition.failed"},"data":{"type":"object"}}}]}},"xsm.loan.transition.compensationFailed":{"name":"xsm.loan.transition.compensationFailed","title":"xsm.loan.transition.compensationFailed","summary":"Published on entering loan.compensationFailed.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"xsm.loan.transition.compensationFailed"},"data":{"type":"object"}}}]}},"apply":{"name":"apply","title":"apply","summary":"Becomes ''START'' in the chart.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"apply"},"data":{"type":"object"}}}]}},"book":{"name":"book","title":"book","summary":"Becomes ''book'' in the chart.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"book"},"data":{"type":"object"}}}]}},"late":{"name":"late","title":"late","summary":"Becomes ''late'' in the chart.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"late"},"data":{"type":"object"}}}]}},"soon":{"name":"soon","title":"soon","summary":"Becomes ''soon'' in the chart.","contentType":"application/cloudevents+json","payload":{"allOf":[{"$ref":"#/components/schemas/CloudEvent"},{"type":"object","properties":{"type":{"type":"string","const":"soon"},"data":{"type":"object"}}}]}}}}}', '[{"topic":"commands","type":"apply","direction":"receives"},{"topic":"events","type":"loan.score.completed","direction":"sends"},{"topic":"events","type":"loan.score.failed","direction":"sends"},{"topic":"events","type":"loan.pay.completed","direction":"sends"},{"topic":"events","type":"loan.pay.failed","direction":"sends"},{"topic":"events","type":"xsm.loan.transition.completed","direction":"sends"},{"topic":"events","type":"xsm.loan.transition.failed","direction":"sends"},{"topic":"events","type":"xsm.loan.transition.compensationFailed","direction":"sends"},{"topic":"commands","type":"book","direction":"receives"},{"topic":"commands","type":"late","direction":"receives"},{"topic":"commands","type":"soon","direction":"receives"}]', false, NULL, '2026-12-25 11:41:20.711015+00', '2026-12-25 11:41:20.711015+00');
INSERT INTO sagascope.audit VALUES
	(1, '2026-12-25 11:41:24.059449+00', 'admin@example.com', 'user.create_first_admin', 'user:37b62fc2-c617-4695-8e61-a336e4b61bf1', NULL, 'done', '{}', '0000000000000000000000000000000000000000000000000000000000000000', '291b406f2c8f6aa1b184f4f49cc76ff03472e60530c57dabcf561adadb787bfc'),
	(2, '2026-12-25 11:41:25.042023+00', 'cli:root', 'resolve', 'dead letter 01a2ad01-791c-7201-a9df-437c25585b63', 'a typing error', 'requested', '{"commandId":"01a2ad01-7a96-7435-954f-cc634e178fda","force":false}', '291b406f2c8f6aa1b184f4f49cc76ff03472e60530c57dabcf561adadb787bfc', '8deb66daa34567cd6dee2379e65f4b050334d01197bf15e65b5af1b75b0041fc'),
	(3, '2026-12-25 11:41:25.078274+00', 'cli:root', 'resolve', 'dead letter 01a2ad01-791c-7201-a9df-437c25585b63', 'a typing error', 'resolved', '{"commandId":"01a2ad01-7a96-7435-954f-cc634e178fda","subject":"account-2","envelopeId":"e-3"}', '8deb66daa34567cd6dee2379e65f4b050334d01197bf15e65b5af1b75b0041fc', '655c6c48dbd0643ce6107b0776ef1ab9824c27914441508903d784831e9ebef2'),
	(4, '2026-12-25 11:41:25.176742+00', 'cli:root', 'token create', 'token 01a2ad01-7b31-7798-b2e5-dbc8686151ec', NULL, 'created', '{"name":"read from the command line","scopes":["read"],"expiresAt":null}', '655c6c48dbd0643ce6107b0776ef1ab9824c27914441508903d784831e9ebef2', '6dc3b6a3745b216ee9fb9b0945ab8fb23f8dcf1063597250c3f1967461fd2c19');
INSERT INTO sagascope.dead_letter VALUES
	('01a2ad01-78df-7091-ae6f-2d8c5bcb5d0a', 'loans', 'ledger', 'envelope:e-2@b306d9ff847c120d', 'envelope', 'max_attempts', 'ledger', 'account-1', 2, '0.0.0', 'sha256:339e0631cc9592e484973655ea24d8ee6180d5ee9f12d813d38295769071aa64', 1, '{open}', 'commands', 'book', 'e-2', 'e-2', NULL, 1, '[{"name":"Error","message":"the ledger is locked","at":"2026-12-25T11:41:24.574Z","attempt":1,"stack":"at <anonymous> (project.ts:46:59)"}]', '63ddc1c02bf3a41ef0f7e40b5dfe85c5', 'Error: the ledger is locked', '{"specversion":"1.0","id":"e-2","type":"book","source":"/test","subject":"account-1","time":"2026-12-25T11:41:24.127Z","datacontenttype":"application/json","data":{"password":"***"}}', '["/data/password"]', '{"status":"active","value":"open","context":{"entries":[10]},"children":{},"historyValue":{}}', '\x01026b31534006a6b3c718099da1270080b66de670b68c45a4762c87e2e0164cf4335efb3a9d0894827456acb3cc5a1b81e989a84e43c27a102c5ebd7356b4ca179c8bcdcdfc9ff2a52760f61681675ee3ccf61b705bf83ca118ab3fbe454e2d55abd17bb2aa4043d05de5afbc2ad3828e05a246cbd8d45e2294365ca739cfe66f1789558b68b4b00bc55b187c6daab43f72f93afb4974f9cfb5dc3cbaa338e09dbb3e066c8c998d233dc945a2051ef62fe311e39ac0857f80e25a219ff8abc5da523634d6de55073fb7d996a83dd624569cf48b8e81c2cdba04666831c1c2e847cd5294ef035b', 'k1', '2026-12-25 11:41:24.650825+00', '2026-12-25 11:41:24.650825+00', 1, NULL, NULL, NULL),
	('01a2ad01-791c-7201-a9df-437c25585b63', 'loans', 'loans', 'envelope:e-3@b306d9ff847c120d', 'envelope', 'unknown_event', NULL, 'account-2', NULL, NULL, NULL, NULL, '{}', 'commands', 'mistyped', 'e-3', 'e-3', NULL, 1, '[{"name":"Error","message":"no route takes type ''mistyped'' on topic ''commands''","at":"2026-12-25T11:41:24.617Z","attempt":1,"stack":"at Array.map (<anonymous>)"}]', '27f70f7e7c0145f77e8374c20090280e', 'Error: no route takes type "…" on topic "…"', '{"specversion":"1.0","id":"e-3","type":"mistyped","source":"/test","subject":"account-2","time":"2026-12-25T11:41:24.144Z","datacontenttype":"application/json","data":{}}', '[]', NULL, '\x01026b31264f186f63c32eaf00aef20c2773e2d49482f13afc52efa8612df38e7abc5bcfb0a0bcf6bccb6d86680599f955d9e93504cf7cdcdc13ad1f2cd987537e2be0b636f77da37ac37a76846af20982ac8d11a6000f0d87540f454f8b1bf4cfbb824c5060e51127059ff33af2a5c00bb17e7228e3a3d7589e640fecdf0740c493f473ff169c2fda1389c09a6d33b96299e2bbbbef98088b647addf918bca3233c328889f665575c8e8d7e6a276d7a51c1e6177f264d5bbdde6cd764ca06902c3cc23afef43237a3ad', 'k1', '2026-12-25 11:41:24.655637+00', '2026-12-25 11:41:24.655637+00', 1, '2026-12-25 11:41:25.069987+00', 'resolved', NULL);
INSERT INTO sagascope.dead_letter_occurrence VALUES
	('01a2ad01-78df-7091-ae6f-2d8c5bcb5d0a', 1, '2026-12-25 11:41:24.651689+00', 'max_attempts', 1, '[{"name":"Error","message":"the ledger is locked","at":"2026-12-25T11:41:24.574Z","attempt":1,"stack":"at <anonymous> (project.ts:46:59)"}]'),
	('01a2ad01-791c-7201-a9df-437c25585b63', 1, '2026-12-25 11:41:24.655711+00', 'unknown_event', 1, '[{"name":"Error","message":"no route takes type ''mistyped'' on topic ''commands''","at":"2026-12-25T11:41:24.617Z","attempt":1,"stack":"at Array.map (<anonymous>)"}]');
INSERT INTO sagascope.delivery OVERRIDING SYSTEM VALUE VALUES
	(7, 'loans', 20, 'ledger', 'queue', 'account-1', 'commands', 8, '2026-12-25 11:41:25.679916+00', '2026-12-25 11:41:25.680055+00', 0, 0, '[]', '2026-12-25 11:41:25.680055+00');
INSERT INTO sagascope.delivery_claim VALUES
	('worker-1:21545:bce60538', 'loans', '{5,6}', false, '2026-12-25 11:41:25.423415+00');
INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE VALUES
	(1, 'loans', 36, 'loan', 'loan-1', 1, 'score', 'invoke', 'score', '{"input":null,"event":{"type":"START","payload":{"amount":500}},"context":{"results":{},"compensated":[],"error":null,"input":{"amount":500}}}', 'loan/loan-1/score/1', 'e-4', 0, 'done', 1, '2026-12-25 11:41:24.642446+00', NULL, 1, NULL, '2026-12-25 11:41:24.642447+00', '2026-12-25 11:41:24.642411+00', '2026-12-25 11:41:24.68813+00', '"scored by the release"', '[]', NULL, NULL, NULL, 0, false),
	(2, 'loans', 36, 'loan', 'loan-1', 2, 'pay', 'invoke', 'pay', '{"input":null,"event":{"type":"done.invoke.score","payload":"scored by the release"},"context":{"results":{"score":"scored by the release"},"compensated":[],"error":null,"input":{"amount":500}}}', 'loan/loan-1/pay/2', 'e-4', 0, 'pending', 1, '2026-12-25 11:41:24.700454+00', 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:39.700444+00', '2026-12-25 11:41:24.700454+00', '2026-12-25 11:41:24.700445+00', NULL, NULL, '[]', NULL, NULL, NULL, 0, false);

INSERT INTO sagascope.event_p20261225 VALUES
	(1, '2026-12-25 11:41:24.108857+00', 'e-1', '/test', 'book', 'account-1', 'commands', 'e-1', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"e-1","type":"book","source":"/test","subject":"account-1","time":"2026-12-25T11:41:24.087Z","datacontenttype":"application/json","data":{"amount":10}}'),
	(2, '2026-12-25 11:41:24.13214+00', 'e-2', '/test', 'book', 'account-1', 'commands', 'e-2', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"e-2","type":"book","source":"/test","subject":"account-1","time":"2026-12-25T11:41:24.127Z","datacontenttype":"application/json","data":{"password":"kept only under seal"}}'),
	(3, '2026-12-25 11:41:24.191577+00', 'e-3', '/test', 'mistyped', 'account-2', 'commands', 'e-3', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"e-3","type":"mistyped","source":"/test","subject":"account-2","time":"2026-12-25T11:41:24.144Z","datacontenttype":"application/json","data":{}}'),
	(4, '2026-12-25 11:41:24.21207+00', 'e-4', '/test', 'apply', 'loan-1', 'commands', 'e-4', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"e-4","type":"apply","source":"/test","subject":"loan-1","time":"2026-12-25T11:41:24.204Z","datacontenttype":"application/json","data":{"amount":500}}'),
	(5, '2026-12-25 11:41:24.691627+00', '01a2ad01-794c-7299-9b6f-74b3de108234', 'xsm/loan', 'loan.score.completed', 'loan-1', 'events', 'e-4', 'e-4', 'loan', '0.0.0', 2, 'published', '{"specversion":"1.0","id":"01a2ad01-794c-7299-9b6f-74b3de108234","type":"loan.score.completed","source":"xsm/loan","subject":"loan-1","time":"2026-12-25T11:41:24.684Z","datacontenttype":"application/json","correlationid":"e-4","causationid":"e-4","machineid":"loan","machineversion":"0.0.0","causationdepth":1}'),
	(6, '2026-12-25 11:41:25.404846+00', 'e-5', '/test', 'soon', 'reminder-1', 'commands', 'e-5', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"e-5","type":"soon","source":"/test","subject":"reminder-1","time":"2026-12-25T11:41:25.385Z","datacontenttype":"application/json","data":{}}'),
	(7, '2026-12-25 11:41:25.409535+00', 'e-6', '/test', 'late', 'reminder-2', 'commands', 'e-6', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"e-6","type":"late","source":"/test","subject":"reminder-2","time":"2026-12-25T11:41:25.408Z","datacontenttype":"application/json","data":{}}'),
	(8, '2026-12-25 11:41:25.679916+00', 'e-7', '/test', 'book', 'account-1', 'commands', 'e-7', NULL, NULL, NULL, NULL, 'received', '{"specversion":"1.0","id":"e-7","type":"book","source":"/test","subject":"account-1","time":"2026-12-25T11:41:25.672Z","datacontenttype":"application/json","data":{"amount":20}}');







INSERT INTO sagascope.feed OVERRIDING SYSTEM VALUE VALUES
	(1, 'loans', 'archive', 'commands', 1, 'function', NULL, 1, '{"kind":"earliest"}', true, '2026-12-25 11:41:20.572208+00');
INSERT INTO sagascope.feed_cursor VALUES
	(1, 0, '35a192c7-ae0e-4e36-8826-5b0e0a1658b7', 6, true, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:51.065318+00', NULL, 0, NULL, NULL, '2026-12-25 11:41:25.557672+00', NULL, 0);
INSERT INTO sagascope.feed_pending VALUES
	(1, 8, '2026-12-25 11:41:25.679916+00', 7764501052734150484, '976');
INSERT INTO sagascope.feed_position VALUES
	(1, 1, 1, '2026-12-25 11:41:24.108857+00', 7764501052734150484),
	(1, 2, 2, '2026-12-25 11:41:24.13214+00', 7764501052734150484),
	(1, 3, 3, '2026-12-25 11:41:24.191577+00', 4305018995126689490),
	(1, 4, 4, '2026-12-25 11:41:24.21207+00', -4065955415055421212),
	(1, 5, 6, '2026-12-25 11:41:25.404846+00', 444315817335621534),
	(1, 6, 7, '2026-12-25 11:41:25.409535+00', -105634221421862270);
INSERT INTO sagascope.feed_stream OVERRIDING SYSTEM VALUE VALUES
	(1, 'commands', '35a192c7-ae0e-4e36-8826-5b0e0a1658b7', 'open', 6, '{}', 0, '2026-12-25 11:41:20.566022+00');

INSERT INTO sagascope.history_p20261225 VALUES
	('ledger', 'account-1', 1, '2026-12-25 11:41:24.289101+00', 2, 'event', 'e-1', 'book', '[{"id":"open|book|0","event":"book","from":"open","to":[],"actions":["book"]}]', '{open}', '{open}', 'running', '{"status":"active","value":"open","context":{"entries":[10]},"children":{},"historyValue":{}}', 'worker-1:21545:bce60538'),
	('loan', 'loan-1', 1, '2026-12-25 11:41:24.641741+00', 1, 'event', 'e-4', 'START', '[{"id":"idle|START|0","event":"START","from":"idle","to":["steps"],"actions":["sagaStart"]}]', '{idle,steps,steps.score}', '{steps.score}', 'running', '{"status":"active","value":{"steps":"score"},"context":{"results":{},"compensated":[],"error":null,"input":{"amount":500}},"children":{"score":{"src":"score","snapshot":{"status":"active"}}},"historyValue":{}}', 'worker-1:21545:bce60538'),
	('loan', 'loan-1', 2, '2026-12-25 11:41:24.688907+00', 1, 'effect', '1', 'done.invoke.score', '[{"id":"steps.score|done.invoke.score|0","event":"done.invoke.score","from":"steps.score","to":["steps.pay"],"actions":["sagaRecord"]}]', '{steps.pay}', '{steps.pay}', 'running', '{"status":"active","value":{"steps":"pay"},"context":{"results":{"score":"scored by the release"},"compensated":[],"error":null,"input":{"amount":500}},"children":{"pay":{"src":"pay","snapshot":{"status":"active"}}},"historyValue":{}}', 'worker-1:21545:bce60538'),
	('reminder', 'reminder-1', 1, '2026-12-25 11:41:25.480232+00', 3, 'event', 'e-5', 'soon', '[{"id":"idle|soon|0","event":"soon","from":"idle","to":["soon"],"actions":[]}]', '{idle,soon}', '{soon}', 'running', '{"status":"active","value":"soon","context":{},"children":{},"historyValue":{}}', 'worker-1:21545:bce60538'),
	('reminder', 'reminder-2', 1, '2026-12-25 11:41:25.480275+00', 3, 'event', 'e-6', 'late', '[{"id":"idle|late|0","event":"late","from":"idle","to":["late"],"actions":[]}]', '{idle,late}', '{late}', 'running', '{"status":"active","value":"late","context":{},"children":{},"historyValue":{}}', 'worker-1:21545:bce60538');







INSERT INTO sagascope.inbox VALUES
	('%2Ftest/ledger/account-1', 'e-1', '73e3e6b5793dfa08805853cb3c72643d33bbdea8399d6b4efd0082d6f291c8ab', '{"revision":1,"states":["open"]}', '2026-12-25 11:41:24.286706+00', NULL),
	('%2Ftest/loan/loan-1', 'e-4', '5558710d70e62c4c9b4fb5f28a66a6c93369e201f124c13dc715c506207a533c', '{"revision":1,"states":["steps.score"]}', '2026-12-25 11:41:24.641166+00', '2027-01-01 11:41:24.641165+00'),
	('%2Ftest/reminder/reminder-1', 'e-5', 'fa101c57de2b81b92798c6f6990ad9fa2939f5c6c496d6770aa175a252227733', '{"revision":1,"states":["soon"]}', '2026-12-25 11:41:25.477727+00', '2027-01-01 11:41:25.477726+00'),
	('%2Ftest/reminder/reminder-2', 'e-6', '9f25454311fb25053b1a7ad2524c62e32ca6034b91a943341398c34dfa4a4619', '{"revision":1,"states":["late"]}', '2026-12-25 11:41:25.477764+00', '2027-01-01 11:41:25.477764+00');
INSERT INTO sagascope.instance VALUES
	('ledger', 'account-1', 'loans', 2, 1, 'active', 'running', '{open}', '{"status":"active","value":"open","context":{"entries":[10]},"children":{},"historyValue":{}}', 'e-1', '2026-12-25 11:41:24.287584+00', '2026-12-25 11:41:24.287584+00', NULL, DEFAULT),
	('loan', 'loan-1', 'loans', 1, 2, 'active', 'running', '{steps.pay}', '{"status":"active","value":{"steps":"pay"},"context":{"results":{"score":"scored by the release"},"compensated":[],"error":null,"input":{"amount":500}},"children":{"pay":{"src":"pay","snapshot":{"status":"active"}}},"historyValue":{}}', 'e-4', '2026-12-25 11:41:24.641441+00', '2026-12-25 11:41:24.688741+00', NULL, DEFAULT),
	('reminder', 'reminder-1', 'loans', 3, 1, 'active', 'running', '{soon}', '{"status":"active","value":"soon","context":{},"children":{},"historyValue":{}}', 'e-5', '2026-12-25 11:41:25.47846+00', '2026-12-25 11:41:25.47846+00', NULL, DEFAULT),
	('reminder', 'reminder-2', 'loans', 3, 1, 'active', 'running', '{late}', '{"status":"active","value":"late","context":{},"children":{},"historyValue":{}}', 'e-6', '2026-12-25 11:41:25.478534+00', '2026-12-25 11:41:25.478534+00', NULL, DEFAULT);
INSERT INTO sagascope.lane_shard VALUES
	('loans', 0, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516308+00'),
	('loans', 1, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516322+00'),
	('loans', 2, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516326+00'),
	('loans', 3, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.51633+00'),
	('loans', 4, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516333+00'),
	('loans', 5, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516336+00'),
	('loans', 6, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516338+00'),
	('loans', 7, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516347+00'),
	('loans', 8, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.51635+00'),
	('loans', 9, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516353+00'),
	('loans', 10, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516356+00'),
	('loans', 11, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516359+00'),
	('loans', 12, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516362+00'),
	('loans', 13, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516365+00'),
	('loans', 14, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516368+00'),
	('loans', 15, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516371+00'),
	('loans', 16, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516374+00'),
	('loans', 17, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516377+00'),
	('loans', 18, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.51638+00'),
	('loans', 19, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516383+00'),
	('loans', 20, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516386+00'),
	('loans', 21, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516389+00'),
	('loans', 22, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516392+00'),
	('loans', 23, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516395+00'),
	('loans', 24, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516398+00'),
	('loans', 25, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516401+00'),
	('loans', 26, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516404+00'),
	('loans', 27, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516406+00'),
	('loans', 28, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516409+00'),
	('loans', 29, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516412+00'),
	('loans', 30, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516415+00'),
	('loans', 31, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516418+00'),
	('loans', 32, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516421+00'),
	('loans', 33, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516424+00'),
	('loans', 34, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516427+00'),
	('loans', 35, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.51643+00'),
	('loans', 36, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516433+00'),
	('loans', 37, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516436+00'),
	('loans', 38, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516439+00'),
	('loans', 39, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516442+00'),
	('loans', 40, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516445+00'),
	('loans', 41, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516848+00'),
	('loans', 42, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516859+00'),
	('loans', 43, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516867+00'),
	('loans', 44, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516874+00'),
	('loans', 45, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516881+00'),
	('loans', 46, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516894+00'),
	('loans', 47, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516901+00'),
	('loans', 48, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516908+00'),
	('loans', 49, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516915+00'),
	('loans', 50, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516921+00'),
	('loans', 51, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516927+00'),
	('loans', 52, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516934+00'),
	('loans', 53, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516941+00'),
	('loans', 54, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516947+00'),
	('loans', 55, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516953+00'),
	('loans', 56, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.51696+00'),
	('loans', 57, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516966+00'),
	('loans', 58, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516972+00'),
	('loans', 59, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516979+00'),
	('loans', 60, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516985+00'),
	('loans', 61, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516992+00'),
	('loans', 62, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.516998+00'),
	('loans', 63, 'worker-1:21545:bce60538', 1, '2026-12-25 11:41:33.51701+00');


INSERT INTO sagascope.letter_selection OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2ad01-7b7d-7d64-a257-b3a0aba3fa16', 'loans', '{}', '2026-12-25 11:41:25.259289+00', 1, 1, '4bc28af35be3df2fa894c27f2ff95c7d2ff8127066315088374be74c379f6c4c', '{}', 'cli:root', '2026-12-25 11:41:25.264724+00', 'replay');
INSERT INTO sagascope.letter_selection_item VALUES
	(1, 1, '01a2ad01-78df-7091-ae6f-2d8c5bcb5d0a', 1, 1);

INSERT INTO sagascope.letter_tally_change OVERRIDING SYSTEM VALUE VALUES
	(1, 'loans', '63ddc1c02bf3a41ef0f7e40b5dfe85c5', 'ledger', 'max_attempts', 'book', 'envelope', 'open', '2026-12-25 11:00:00+00', 1, 0, 'commands'),
	(2, 'loans', '27f70f7e7c0145f77e8374c20090280e', 'loans', 'unknown_event', 'mistyped', 'envelope', 'open', '2026-12-25 11:00:00+00', 1, 0, 'commands'),
	(3, 'loans', '27f70f7e7c0145f77e8374c20090280e', 'loans', 'unknown_event', 'mistyped', 'envelope', 'resolved', '2026-12-25 11:00:00+00', 1, 0, 'commands'),
	(4, 'loans', '27f70f7e7c0145f77e8374c20090280e', 'loans', 'unknown_event', 'mistyped', 'envelope', 'open', '2026-12-25 11:00:00+00', -1, 0, 'commands');
INSERT INTO sagascope.machine VALUES
	('loan', 'loans', 1, '2026-12-25 11:41:20.471015+00', 'events'),
	('ledger', 'loans', 2, '2026-12-25 11:41:20.494985+00', 'events'),
	('reminder', 'loans', 3, '2026-12-25 11:41:20.531768+00', 'events');
INSERT INTO sagascope.machine_version OVERRIDING SYSTEM VALUE VALUES
	(1, 'loans', 'loan', '0.0.0', 'sha256:bbbb438009c79a6503d22752a5dc382b6a3df8ceb6081aaabef6ddc529daea98', '26dd0fbe67c096900a242025a5e69dd0b47ea56638f9194330acfdf389ef0ad8', '{"id":"loan","context":{"results":{},"compensated":[],"error":null,"input":null},"initial":"idle","states":{"idle":{"on":{"START":[{"target":["steps"],"actions":[{"type":"sagaStart"}]}]}},"steps":{"initial":"score","states":{"score":{"invoke":[{"id":"score","src":"score","onDone":[{"target":["#loan.steps.pay"],"actions":[{"type":"sagaRecord","params":{"step":"score"}}],"meta":{"publish":{"type":"loan.score.completed"}}}],"onError":[{"target":["#loan.failed"],"actions":[{"type":"sagaFail","params":{"step":"score","reason":"error"}}],"meta":{"publish":{"type":"loan.score.failed"}}}]}]},"pay":{"invoke":[{"id":"pay","src":"pay","onDone":[{"target":["#loan.completed"],"actions":[{"type":"sagaRecord","params":{"step":"pay"}}],"meta":{"publish":{"type":"loan.pay.completed"}}}],"onError":[{"target":["#loan.failed"],"actions":[{"type":"sagaFail","params":{"step":"pay","reason":"error"}}],"meta":{"publish":{"type":"loan.pay.failed"}}}]}]}}},"completed":{"type":"final","tags":["publish"]},"failed":{"type":"final","tags":["publish"]},"compensationFailed":{"type":"final","tags":["dead-letter","publish"]}}}', '{}', '2026-12-25 11:41:20.429253+00', 60000),
	(2, 'loans', 'ledger', '0.0.0', 'sha256:339e0631cc9592e484973655ea24d8ee6180d5ee9f12d813d38295769071aa64', '1640cc7c2a738cd9cd0108a1b2cbe05d8e04e0fbf8dbf7874a5a544eb6b58899', '{"id":"ledger","context":{"entries":[]},"initial":"open","states":{"open":{"on":{"book":[{"actions":[{"type":"book"}]}]}}}}', '{}', '2026-12-25 11:41:20.491943+00', NULL),
	(3, 'loans', 'reminder', '0.0.0', 'sha256:cbf4f5a6cc88ec0db0b6853bb715a0caba70b05b2b595d3da2e9fcf7e01c9eeb', '3ae4414a948a6eb6603f87076701b7ea19e61f2f44b13919417de0e05ddd7204', '{"id":"reminder","context":{},"initial":"idle","states":{"idle":{"on":{"soon":[{"target":["soon"]}],"late":[{"target":["late"]}]}},"soon":{"after":{"60000":[{"target":["sent"]}]}},"late":{"after":{"3153600000000":[{"target":["sent"]}]}},"sent":{"type":"final"}}}', '{}', '2026-12-25 11:41:20.520078+00', NULL);

INSERT INTO sagascope.operator_command VALUES
	('01a2ad01-7a96-7435-954f-cc634e178fda', 'loans', 'resolve', '{"letterId":"01a2ad01-791c-7201-a9df-437c25585b63"}', false, false, 'a typing error', 'cli:root', 'done', '2026-12-25 11:41:25.03233+00', 'worker-1:21545:bce60538', NULL, '2026-12-25 11:41:25.069492+00', '{"letterId":"01a2ad01-791c-7201-a9df-437c25585b63","dryRun":false,"at":"2026-12-25T11:41:25.064Z","outcome":"processed","refusals":[],"warnings":[],"checks":[],"subject":"account-2","transitions":[],"effects":[],"publications":[],"timers":[],"contextChanges":[],"branches":[]}', '{}', 18);




INSERT INTO sagascope.redaction_rule VALUES
	('loans', '', '{}', '2026-12-25 11:41:20.552701+00'),
	('loans', 'loan', '{}', '2026-12-25 11:41:20.552927+00'),
	('loans', 'ledger', '{}', '2026-12-25 11:41:20.552942+00'),
	('loans', 'reminder', '{}', '2026-12-25 11:41:20.55295+00');







INSERT INTO sagascope.setting VALUES
	('retention.loans', '{"policy":{},"letters":{}}', '2026-12-25 11:41:20.725796+00');
INSERT INTO sagascope.subscription VALUES
	('commands', 'apply', 'loan', 'queue', 'loans', 'START', '2026-12-25 11:41:20.549609+00'),
	('commands', 'book', 'ledger', 'queue', 'loans', NULL, '2026-12-25 11:41:20.549861+00'),
	('commands', 'soon', 'reminder', 'queue', 'loans', NULL, '2026-12-25 11:41:20.549878+00'),
	('commands', 'late', 'reminder', 'queue', 'loans', NULL, '2026-12-25 11:41:20.549887+00'),
	('commands', '*', 'loans', 'queue', 'loans', NULL, '2026-12-25 11:41:20.549895+00');
INSERT INTO sagascope.timer VALUES
	('reminder', 'reminder-1', 'xstate.after.60000.reminder.soon', 'loans', 30, 1, 'xstate.after.60000.reminder.soon', 'after.60000', 'soon', 'e-5', 0, '2026-12-25 11:41:25.480939+00', '2026-12-25 11:42:25.480937+00', 0, 0, NULL, NULL),
	('reminder', 'reminder-2', 'xstate.after.3153600000000.reminder.late', 'loans', 2, 1, 'xstate.after.3153600000000.reminder.late', 'after.3153600000000', 'late', 'e-6', 0, '2026-12-25 11:41:25.481162+00', '2126-12-01 11:41:25.481162+00', 0, 0, NULL, NULL);
INSERT INTO sagascope.topic VALUES
	('commands', 'loans', '2026-12-25 11:41:20.533251+00'),
	('events', 'loans', '2026-12-25 11:41:20.533488+00');

INSERT INTO sagascope."user" VALUES
	('37b62fc2-c617-4695-8e61-a336e4b61bf1', 'Admin', 'admin@example.com', true, NULL, 'admin', false, NULL, NULL, '2026-12-25 11:41:24.023698+00', '2026-12-25 11:41:24.023698+00', false);


INSERT INTO sagascope.work_entry VALUES
	('2026-12-25 11:41:24.289602+00', 'loans', 'ledger', 1, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 0, 0, 0),
	('2026-12-25 11:41:24.662827+00', 'loans', 'ledger', 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 0),
	('2026-12-25 11:41:24.662837+00', 'loans', 'loans', 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 0),
	('2026-12-25 11:41:24.662839+00', 'loans', 'loan', 1, 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 1, 0, 0),
	('2026-12-25 11:41:24.700694+00', 'loans', 'loan', 0, 0, 0, 0, 0, 0, 1, 1, 0, 0, 0, 1, 0, 0),
	('2026-12-25 11:41:25.481281+00', 'loans', 'reminder', 2, 0, 0, 0, 0, 0, 2, 0, 2, 0, 0, 0, 0, 0);
INSERT INTO sagascope.worker VALUES
	('worker-1:21545:bce60538', 'loans', 'worker-1', 21545, '0.1.0', '[{"machineId":"loan","version":"0.0.0"},{"machineId":"ledger","version":"0.0.0"},{"machineId":"reminder","version":"0.0.0"}]', 21854, '2026-12-25 11:41:20.86799+00', '2026-12-25 11:41:20.84089+00', '2026-12-25 11:41:23.515371+00', NULL, NULL);
SELECT pg_catalog.setval('sagascope.alert_notice_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.asyncapi_document_id_seq', 4, true);
SELECT pg_catalog.setval('sagascope.delivery_id_seq', 7, true);
SELECT pg_catalog.setval('sagascope.effect_id_seq', 2, true);
SELECT pg_catalog.setval('sagascope.event_seq', 8, true);
SELECT pg_catalog.setval('sagascope.feed_id_seq', 1, true);
SELECT pg_catalog.setval('sagascope.feed_stream_id_seq', 1, true);
SELECT pg_catalog.setval('sagascope.letter_selection_no_seq', 1, true);
SELECT pg_catalog.setval('sagascope.letter_tally_change_no_seq', 4, true);
SELECT pg_catalog.setval('sagascope.machine_version_id_seq', 3, true);
SELECT pg_catalog.setval('sagascope.outbox_message_id_seq', 1, false);
SELECT pg_catalog.setval('sagascope.replay_job_no_seq', 1, false);
SELECT pg_catalog.setval('sagascope.scheduled_event_seq', 1, false);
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
ALTER TABLE ONLY sagascope.event_p20261225
    ADD CONSTRAINT event_p20261225_pkey PRIMARY KEY (seq, recorded_at);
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
ALTER TABLE ONLY sagascope.history_p20261225
    ADD CONSTRAINT history_p20261225_pkey PRIMARY KEY (machine_id, subject, revision, at);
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
ALTER TABLE ONLY sagascope.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (scope, key);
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
ALTER TABLE ONLY sagascope.role
    ADD CONSTRAINT role_pkey PRIMARY KEY (name);
ALTER TABLE ONLY sagascope.saved_view
    ADD CONSTRAINT saved_view_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sagascope.scheduled_event
    ADD CONSTRAINT scheduled_event_pkey PRIMARY KEY (topic, key);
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
CREATE INDEX dead_letter_seen_idx ON sagascope.dead_letter USING btree (last_seen_at) WHERE (resolved_at IS NULL);
CREATE INDEX dead_letter_subject_idx ON sagascope.dead_letter USING btree (subject);
CREATE INDEX dead_letter_type_open_idx ON sagascope.dead_letter USING btree (event_type, captured_at DESC, id) WHERE (resolved_at IS NULL);
CREATE INDEX delivery_event_idx ON sagascope.delivery USING btree (event_seq);
CREATE INDEX delivery_lane_idx ON sagascope.delivery USING btree (project, shard, id);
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
CREATE INDEX event_p20261225_causation_id_idx ON sagascope.event_p20261225 USING btree (causation_id) WHERE (causation_id IS NOT NULL);
CREATE INDEX event_p20261225_correlation_id_seq_idx ON sagascope.event_p20261225 USING btree (correlation_id, seq);
CREATE INDEX event_p20261225_id_idx ON sagascope.event_p20261225 USING btree (id);
CREATE INDEX event_p20261225_subject_seq_idx ON sagascope.event_p20261225 USING btree (subject, seq);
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
CREATE INDEX feed_stream_idx ON sagascope.feed USING btree (stream_id);
CREATE INDEX history_cause_idx ON ONLY sagascope.history USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_default_cause_id_idx ON sagascope.history_default USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261225_cause_id_idx ON sagascope.history_p20261225 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261226_cause_id_idx ON sagascope.history_p20261226 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261227_cause_id_idx ON sagascope.history_p20261227 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261228_cause_id_idx ON sagascope.history_p20261228 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261229_cause_id_idx ON sagascope.history_p20261229 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261230_cause_id_idx ON sagascope.history_p20261230 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20261231_cause_id_idx ON sagascope.history_p20261231 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX history_p20270101_cause_id_idx ON sagascope.history_p20270101 USING btree (cause_id) WHERE (cause_kind = 'event'::text);
CREATE INDEX inbox_expiry_idx ON sagascope.inbox USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX inbox_recorded_idx ON sagascope.inbox USING brin (recorded_at);
CREATE INDEX instance_active_idx ON sagascope.instance USING btree (machine_id, phase, started_at) WHERE (status = 'active'::text);
CREATE INDEX instance_correlation_idx ON sagascope.instance USING btree (correlation_id);
CREATE INDEX instance_ended_states_idx ON sagascope.instance USING gin (ended_states) WITH (fastupdate=off) WHERE (ended_states IS NOT NULL);
CREATE INDEX instance_ending_idx ON sagascope.instance USING btree (reverse(subject) text_pattern_ops);
CREATE INDEX instance_finished_idx ON sagascope.instance USING btree (finished_at) WHERE (finished_at IS NOT NULL);
CREATE INDEX instance_list_idx ON sagascope.instance USING btree (chart_id, status, phase, started_at);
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
ALTER INDEX sagascope.event_causation_idx ATTACH PARTITION sagascope.event_p20261225_causation_id_idx;
ALTER INDEX sagascope.event_correlation_idx ATTACH PARTITION sagascope.event_p20261225_correlation_id_seq_idx;
ALTER INDEX sagascope.event_id_idx ATTACH PARTITION sagascope.event_p20261225_id_idx;
ALTER INDEX sagascope.event_pkey ATTACH PARTITION sagascope.event_p20261225_pkey;
ALTER INDEX sagascope.event_subject_idx ATTACH PARTITION sagascope.event_p20261225_subject_seq_idx;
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
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_default_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_default_pkey;
ALTER INDEX sagascope.history_cause_idx ATTACH PARTITION sagascope.history_p20261225_cause_id_idx;
ALTER INDEX sagascope.history_pkey ATTACH PARTITION sagascope.history_p20261225_pkey;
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
CREATE TRIGGER audit_append_only BEFORE DELETE OR UPDATE ON sagascope.audit FOR EACH ROW EXECUTE FUNCTION sagascope.refuse_audit_change();
CREATE TRIGGER audit_no_truncate BEFORE TRUNCATE ON sagascope.audit FOR EACH STATEMENT EXECUTE FUNCTION sagascope.refuse_audit_change();
CREATE TRIGGER dead_letter_added AFTER INSERT ON sagascope.dead_letter REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION sagascope.tally_letters();
CREATE TRIGGER dead_letter_changed AFTER UPDATE ON sagascope.dead_letter REFERENCING OLD TABLE AS gone NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION sagascope.tally_letters();
CREATE TRIGGER dead_letter_emptied AFTER TRUNCATE ON sagascope.dead_letter FOR EACH STATEMENT EXECUTE FUNCTION sagascope.forget_letter_tallies();
CREATE TRIGGER dead_letter_gone AFTER DELETE ON sagascope.dead_letter REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION sagascope.tally_letters();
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
