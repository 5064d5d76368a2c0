-- Effect on a live database: adds one column each to two small tables, under a brief lock and without rewriting them.

-- The event types after which a subject expects no further event.
ALTER TABLE sagascope.observer ADD COLUMN IF NOT EXISTS final_types text[] NOT NULL DEFAULT '{}';

-- A list of { name, topic, types }; null if there are none. Only the current revision's apply, so a rollback to a release
-- that does not know them leaves none behind.
ALTER TABLE sagascope.project_revision ADD COLUMN IF NOT EXISTS receivers json;
