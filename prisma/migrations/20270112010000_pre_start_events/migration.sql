-- On a live database: changes only the catalog, under a brief lock on `timer`.

-- An event that has arrived before its instance. Its timer reports the event unless the instance starts in time.
ALTER TABLE sagascope.timer ADD COLUMN IF NOT EXISTS pre_start_event json;
