-- Effect on a live database: adds one empty column to `dead_letter`, under a brief lock and without rewriting it.

-- For an imported message: the queue or consumer group in which it failed, if other consumers may share its dead-letter queue.
ALTER TABLE sagascope.dead_letter ADD COLUMN IF NOT EXISTS failed_consumer text;
