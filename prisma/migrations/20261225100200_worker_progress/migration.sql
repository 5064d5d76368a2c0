-- On a live database: locks `worker` for a moment, and rewrites nothing.
--
-- The last heartbeat before which the worker had committed work. Distinguishes a stalled backlog from one that is being processed.
ALTER TABLE sagascope.worker ADD progressed_at timestamptz;
