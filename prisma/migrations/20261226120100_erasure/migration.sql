-- On a live database: locks `event`, `scheduled_event` and `dead_letter` for a moment to add triggers, and rewrites nothing.

-- The dry run of an erasure. `plan` names the customer, and is deleted when the erasure is done or the dry run expires.
CREATE TABLE sagascope.erasure (
  id          text PRIMARY KEY,
  hash        text NOT NULL, -- salted; the salt is in `plan`
  plan        json,
  counts      json NOT NULL,
  created_by  text NOT NULL,
  created_at  timestamptz NOT NULL DEFAULT clock_timestamp(),
  expires_at  timestamptz NOT NULL,
  erased_by   text,
  finished_at timestamptz
);

-- Salted digests of what identifies erased messages, so that a redelivery is not stored again.
CREATE TABLE sagascope.erased_message (
  digest     bytea PRIMARY KEY,
  expires_at timestamptz NOT NULL
);

-- The first erasure generates the salt.
CREATE FUNCTION sagascope.erased_digest(VARIADIC parts text[]) RETURNS bytea
  LANGUAGE plpgsql STABLE -- unlike an SQL function, it keeps its plan between transactions
  AS $$
BEGIN
  RETURN (SELECT sha256(convert_to(value::text || parts::text, 'UTF8')) FROM sagascope.setting WHERE key = 'erasure.salt');
END
$$;

CREATE FUNCTION sagascope.is_erased(VARIADIC parts text[]) RETURNS boolean
  LANGUAGE plpgsql STABLE
  AS $$
DECLARE
  wanted bytea := sagascope.erased_digest(VARIADIC parts);
BEGIN
  RETURN EXISTS (SELECT FROM sagascope.erased_message WHERE digest = wanted AND expires_at > statement_timestamp());
END
$$;

-- What identifies an event. A client's ids are unique only per machine, whose topic begins with '@'. Its start gets a new id each
-- time, so a repeated one is known by its input. Unicode escapes are disarmed, because JSON operators fail on some.
CREATE FUNCTION sagascope.event_identity(topic text, source text, subject text, id text, type text, envelope json) RETURNS text[]
  LANGUAGE sql IMMUTABLE
  AS $$ SELECT ARRAY['event', CASE WHEN starts_with(topic, '@') THEN topic END, source, subject,
    CASE WHEN starts_with(topic, '@') AND type = 'sagascope.start' THEN (replace(envelope::text, E'\\u', E'\\tu')::json -> 'data')::text ELSE id END] $$;

-- Triggers, so that every way in is covered, older processes included. They run as their owner, because an application that
-- publishes may have no right to these tables.
CREATE FUNCTION sagascope.skip_erased_event() RETURNS trigger
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp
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
-- What a step publishes has a revision, and is never a redelivery.
CREATE TRIGGER event_erased BEFORE INSERT ON sagascope.event
  FOR EACH ROW WHEN (NEW.revision IS NULL) EXECUTE FUNCTION sagascope.skip_erased_event();
CREATE TRIGGER scheduled_event_erased BEFORE INSERT ON sagascope.scheduled_event
  FOR EACH ROW EXECUTE FUNCTION sagascope.skip_erased_event();

CREATE FUNCTION sagascope.skip_erased_letter() RETURNS trigger
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp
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
CREATE TRIGGER dead_letter_erased BEFORE INSERT ON sagascope.dead_letter
  FOR EACH ROW EXECUTE FUNCTION sagascope.skip_erased_letter();
