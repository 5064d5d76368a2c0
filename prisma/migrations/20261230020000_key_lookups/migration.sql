-- On a live database: changes the catalog under a brief exclusive lock on each table, and reads the selection and job tables once.

ALTER TABLE sagascope.effect
  ADD IF NOT EXISTS first_started_at timestamptz, -- the first lease of a call that was queued; NULL for any other, which started when it was created
  ADD IF NOT EXISTS found text; -- what the latest recorded lookup found

-- The key lifetimes and lookups that the machine's code declares, for diagnoses.
ALTER TABLE sagascope.machine ADD IF NOT EXISTS keys json;

-- Selections and jobs can ask providers about dead letters, and a job can include old idempotency keys.
ALTER TABLE sagascope.letter_selection
  DROP CONSTRAINT letter_selection_purpose_check,
  ADD CONSTRAINT letter_selection_purpose_check
    CHECK (purpose IN ('replay', 'resolve', 'archive', 'restore', 'assign', 'send', 'resume', 'cancel', 'migrate', 'compensate',
                       'preview', 'restart', 'retry', 'lookup'));
ALTER TABLE sagascope.replay_job
  ADD IF NOT EXISTS include_old_keys boolean NOT NULL DEFAULT false,
  DROP CONSTRAINT replay_job_kind_check,
  ADD CONSTRAINT replay_job_kind_check
    CHECK (kind IN ('replay', 'resolve', 'send', 'resume', 'cancel', 'migrate', 'compensate', 'restart', 'retry', 'lookup'));
