-- On a live database: changes the catalog under brief locks on six tables, and at most one row per searchable field.

-- These triggers guarded against releases before 0.10.0, which `migrate` now refuses. They and their functions cannot be dropped
-- yet, because a console of 0.10.0 reports a missing one as an outage. `RETIRED` in `check-schema.ts` lists them.
ALTER TABLE sagascope.api_token DISABLE TRIGGER api_token_creator;
ALTER TABLE sagascope.alert DISABLE TRIGGER alert_incident_kept;
ALTER TABLE sagascope.alert_notice DISABLE TRIGGER alert_notice_misread;
ALTER TABLE sagascope.operator_command DISABLE TRIGGER operator_command_misread, DISABLE TRIGGER operator_command_release;
ALTER TABLE sagascope.timer DISABLE TRIGGER timer_release;
ALTER TABLE sagascope.effect DISABLE TRIGGER effect_release;

-- Workers before 0.6.0 do not check `oldest_release`, so the trigger `worker_release` refuses their registration and heartbeats.
-- They treat this SQLSTATE as an outage, and so count it against no message.
CREATE OR REPLACE FUNCTION sagascope.refuse_old_worker() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  RAISE EXCEPTION 'the database requires a newer Sagascope, but this worker runs 0.5 or older: upgrade it'
    USING ERRCODE = 'object_not_in_prerequisite_state';
END $$;

-- As before, except that it calls `expect_rows` instead of the retired `expect`.
CREATE OR REPLACE FUNCTION sagascope.skip_erased_letter() RETURNS trigger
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
      PERFORM sagascope.expect_rows('instance', 1, 0);
    END IF;
  END IF;
  RETURN NEW;
END
$$;

-- A worker before 0.10.0 deleted the searchable values from a saga's input, and wrote no address digests. If one ran after a
-- field was indexed, as in a rollback, the field is indexed again.
UPDATE sagascope.searchable_field f SET indexed_since = NULL
WHERE EXISTS (
  SELECT FROM sagascope.worker w
  WHERE w.project = f.project AND coalesce(w.release, '0.5.') ~ '^0\.[0-9]\.' AND greatest(w.heartbeat_at, w.stopped_at) > f.indexed_since);
