-- What this does to a live table: allows 'external' in `dead_letter.source`, and adds a column without a default. The CHECK is
-- replaced, which scans the table once under an exclusive lock. No row changes.
ALTER TABLE sagascope.dead_letter
  DROP CONSTRAINT dead_letter_source_check,
  ADD CONSTRAINT dead_letter_source_check
    CHECK (source IN ('envelope', 'effect', 'state', 'relay', 'feed', 'intake', 'external')),
  ADD COLUMN delivery_ids text[]; -- of an imported dead letter: its latest failures, to recognise a redelivery
