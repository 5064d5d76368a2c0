-- Effect on a live database: adds an empty column to `event` and its partitions, under a brief lock. No row is rewritten.

ALTER TABLE sagascope.event
  ADD COLUMN IF NOT EXISTS has_failed boolean; -- true if the message's headers record an earlier failure or delay
