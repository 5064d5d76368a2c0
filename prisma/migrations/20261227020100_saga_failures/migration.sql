-- On a live database: copies the keys of the sagas that have failed so far. Writes to `instance` wait meanwhile, and the selection and
-- job tables are locked for a moment.

-- One row for each saga that has ended in `failed` or `compensationFailed`. A worker fills in its group, because masking needs the
-- redactor, and deletes the row if the machine is no saga.
CREATE TABLE sagascope.saga_failure (
  machine_id  text NOT NULL,
  subject     text NOT NULL,
  revision    integer NOT NULL,
  failed_at   timestamptz NOT NULL,
  fingerprint text, -- NULL until it is grouped, like the columns below
  step        text,
  reason      text,
  error       text, -- masked, on one line, with its causes
  PRIMARY KEY (machine_id, subject)
);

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
-- Triggers, so that a commit needs no further statement and older workers are covered. Other steps pay only for the conditions.
CREATE TRIGGER instance_added_failed AFTER INSERT ON sagascope.instance FOR EACH ROW
  WHEN (NEW.phase IN ('compensated', 'failed')) EXECUTE FUNCTION sagascope.note_saga_failure();
CREATE TRIGGER instance_failure_changed AFTER UPDATE ON sagascope.instance FOR EACH ROW
  WHEN (NEW.phase IN ('compensated', 'failed') OR OLD.phase IN ('compensated', 'failed'))
  EXECUTE FUNCTION sagascope.note_saga_failure();

INSERT INTO sagascope.saga_failure (machine_id, subject, revision, failed_at)
SELECT machine_id, subject, revision, coalesce(finished_at, updated_at) FROM sagascope.instance
WHERE ended_states && '{failed,compensationFailed}' AND status = 'done' AND states IN ('{failed}', '{compensationFailed}');

ALTER TABLE sagascope.saga_failure
  ADD FOREIGN KEY (machine_id, subject) REFERENCES sagascope.instance (machine_id, subject) ON DELETE CASCADE;
CREATE INDEX saga_failure_group_idx ON sagascope.saga_failure (fingerprint, failed_at);
CREATE INDEX saga_failure_time_idx ON sagascope.saga_failure (failed_at);
CREATE INDEX saga_failure_words_idx ON sagascope.saga_failure USING gin (sagascope.error_words(error, '[]'))
  WHERE error IS NOT NULL;

-- Selections and jobs can restart failed sagas.
ALTER TABLE sagascope.letter_selection
  DROP CONSTRAINT letter_selection_purpose_check,
  ADD CONSTRAINT letter_selection_purpose_check
    CHECK (purpose IN ('replay', 'resolve', 'archive', 'restore', 'assign', 'send', 'resume', 'cancel', 'migrate', 'compensate',
                       'preview', 'restart'));
ALTER TABLE sagascope.replay_job
  DROP CONSTRAINT replay_job_kind_check,
  ADD CONSTRAINT replay_job_kind_check
    CHECK (kind IN ('replay', 'resolve', 'send', 'resume', 'cancel', 'migrate', 'compensate', 'restart'));
