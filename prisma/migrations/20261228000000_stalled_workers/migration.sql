-- On a live database: locks `worker` for a moment, and rewrites nothing.
--
-- What a worker is waiting for, while it has released its shards for lack of progress.
ALTER TABLE sagascope.worker ADD stalled_on text;
