-- Effect on a live database: takes a brief exclusive lock on the selection and job tables, and reads each of them once.

-- Selections and jobs can undo completed sagas. No such row is written while the database allows workers of an earlier release.
ALTER TABLE sagascope.letter_selection
  DROP CONSTRAINT letter_selection_purpose_check,
  ADD CONSTRAINT letter_selection_purpose_check
    CHECK (purpose IN ('replay', 'resolve', 'archive', 'restore', 'assign', 'send', 'resume', 'cancel', 'migrate', 'compensate',
                       'preview', 'restart', 'retry', 'lookup', 'undo'));
ALTER TABLE sagascope.replay_job
  DROP CONSTRAINT replay_job_kind_check,
  ADD CONSTRAINT replay_job_kind_check
    CHECK (kind IN ('replay', 'resolve', 'send', 'resume', 'cancel', 'migrate', 'compensate', 'restart', 'retry', 'lookup', 'undo'));
