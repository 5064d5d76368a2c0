-- On a live database: reads `effect` and `timer` once, to build two small indexes. Writes to those tables wait meanwhile, and the
-- selection and job tables are locked for a moment.

-- Only work that follows a failed attempt has an entry, so a healthy saga writes to neither index.
CREATE INDEX effect_retry_idx ON sagascope.effect (machine_id, subject)
  WHERE status = 'pending' AND (errors::text <> '[]' OR call::text LIKE '%"earlierAttempts":%');
CREATE INDEX timer_retry_idx ON sagascope.timer (machine_id, subject) WHERE label LIKE 'after.%RetryDelay';

-- Selections and jobs can retry instances early.
ALTER TABLE sagascope.letter_selection
  DROP CONSTRAINT letter_selection_purpose_check,
  ADD CONSTRAINT letter_selection_purpose_check
    CHECK (purpose IN ('replay', 'resolve', 'archive', 'restore', 'assign', 'send', 'resume', 'cancel', 'migrate', 'compensate',
                       'preview', 'restart', 'retry'));
ALTER TABLE sagascope.replay_job
  DROP CONSTRAINT replay_job_kind_check,
  ADD CONSTRAINT replay_job_kind_check
    CHECK (kind IN ('replay', 'resolve', 'send', 'resume', 'cancel', 'migrate', 'compensate', 'restart', 'retry'));
