-- What this does to a live table: allows 'intake' in `dead_letter.source`. The CHECK is replaced, which scans the table once
-- under an exclusive lock. No row changes.
ALTER TABLE sagascope.dead_letter
  DROP CONSTRAINT dead_letter_source_check,
  ADD CONSTRAINT dead_letter_source_check CHECK (source IN ('envelope', 'effect', 'state', 'relay', 'feed', 'intake'));
