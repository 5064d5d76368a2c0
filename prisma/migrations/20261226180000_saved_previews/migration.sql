-- On a live database: locks the selection table for a moment, and rewrites nothing.

-- `project check --save` stores the instances that a deploy would affect as a selection without an action.
ALTER TABLE sagascope.letter_selection
  DROP CONSTRAINT letter_selection_purpose_check,
  ADD CONSTRAINT letter_selection_purpose_check
    CHECK (purpose IN ('replay', 'resolve', 'archive', 'restore', 'assign', 'send', 'resume', 'cancel', 'migrate', 'compensate',
                       'preview'));
