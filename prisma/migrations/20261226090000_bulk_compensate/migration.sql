-- On a live database: locks the selection and job tables for a moment, and rewrites nothing.

-- Selections and jobs can cancel instances with compensation.
ALTER TABLE sagascope.letter_selection
  DROP CONSTRAINT letter_selection_purpose_check,
  ADD CONSTRAINT letter_selection_purpose_check
    CHECK (purpose IN ('replay', 'resolve', 'archive', 'restore', 'assign', 'send', 'resume', 'cancel', 'migrate', 'compensate'));
ALTER TABLE sagascope.replay_job
  DROP CONSTRAINT replay_job_kind_check,
  ADD CONSTRAINT replay_job_kind_check CHECK (kind IN ('replay', 'resolve', 'send', 'resume', 'cancel', 'migrate', 'compensate'));
