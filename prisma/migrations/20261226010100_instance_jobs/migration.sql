-- On a live database: locks the selection and job tables for a moment, and rewrites nothing.

-- A selection of one machine's instances is frozen together with its action. Its items name an instance and the revision that was seen.
ALTER TABLE sagascope.letter_selection
  ADD machine_id text,
  ADD parameters json, -- of the action, as its commands get them
  ADD action json,     -- the same with its kind, masked for display
  DROP CONSTRAINT letter_selection_purpose_check,
  ADD CONSTRAINT letter_selection_purpose_check
    CHECK (purpose IN ('replay', 'resolve', 'archive', 'restore', 'assign', 'send', 'resume', 'cancel', 'migrate'));
ALTER TABLE sagascope.replay_job
  DROP CONSTRAINT replay_job_kind_check,
  ADD CONSTRAINT replay_job_kind_check CHECK (kind IN ('replay', 'resolve', 'send', 'resume', 'cancel', 'migrate'));
ALTER TABLE sagascope.letter_selection_item ALTER letter_id DROP NOT NULL, ADD subject text, ADD revision integer;
ALTER TABLE sagascope.replay_item ALTER letter_id DROP NOT NULL, ADD subject text, ADD revision integer;
