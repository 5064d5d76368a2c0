-- On a live database: changes only the catalog, under a brief lock on `worker`, `event` and `scheduled_event`.

-- The Sagascope release that a worker runs; NULL before 0.6.0. `version` is whatever a self-assembled engine reports.
ALTER TABLE sagascope.worker ADD IF NOT EXISTS release text;

-- The oldest release that may use this database. A later migration raises it by replacing the view, which waits for every
-- transaction that has passed the check. Unlike a row, a view is also current for a transaction with an old snapshot.
CREATE OR REPLACE VIEW sagascope.oldest_release AS SELECT '0.1.0'::text AS release;

-- Released programs call this function and match its SQLSTATE, so neither may change.
CREATE OR REPLACE FUNCTION sagascope.require_release(running text) RETURNS void
  LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
  oldest text := (SELECT release FROM sagascope.oldest_release);
BEGIN
  IF string_to_array(split_part(running, '-', 1), '.')::int[] < string_to_array(oldest, '.')::int[] THEN
    RAISE EXCEPTION 'the database requires Sagascope % or newer, but this process runs %: upgrade it', oldest, running
      USING ERRCODE = 'SG426';
  END IF;
END $$;

-- A statement on an application's connection states its release in a setting, which also works before this migration.
CREATE OR REPLACE FUNCTION sagascope.require_stated_release() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF current_setting('sagascope.release', true) <> '' THEN
    PERFORM sagascope.require_release(current_setting('sagascope.release'));
  END IF;
  RETURN NULL;
END $$;

CREATE OR REPLACE TRIGGER event_release AFTER INSERT ON sagascope.event
  FOR EACH STATEMENT EXECUTE FUNCTION sagascope.require_stated_release();
CREATE OR REPLACE TRIGGER scheduled_event_release AFTER INSERT OR DELETE ON sagascope.scheduled_event
  FOR EACH STATEMENT EXECUTE FUNCTION sagascope.require_stated_release();

-- A new partition belongs to the role that created it, which may be only a member of its table's owner. The owner and its
-- other members could then neither alter nor purge it. This transfers every such partition that the current role may transfer.
CREATE OR REPLACE FUNCTION sagascope.transfer_partitions() RETURNS void LANGUAGE plpgsql AS $$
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

-- As before, except for the last statement.
CREATE OR REPLACE FUNCTION sagascope.ensure_partitions(days_ahead integer) RETURNS void LANGUAGE plpgsql
  SET lock_timeout = '1s' AS $$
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
