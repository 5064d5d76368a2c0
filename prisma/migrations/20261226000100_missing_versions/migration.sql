-- On a live database: locks `worker` for a moment, and rewrites nothing.
--
-- The chart versions that a worker was asked to run and has no code for: the reason, by the id of the version.
ALTER TABLE sagascope.worker ADD missing_versions json NOT NULL DEFAULT '{}';
