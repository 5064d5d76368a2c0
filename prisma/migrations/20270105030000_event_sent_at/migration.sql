-- Effect on a live database: adds an empty column to `event` and its partitions, under a brief lock. No row is rewritten.

ALTER TABLE sagascope.event
  ADD COLUMN IF NOT EXISTS sent_at timestamptz(6); -- the timestamp of the Kafka record; only shown and compared
