-- On a live database: locks `schedule` briefly.

-- The missed occurrences that a replay has released, until they have started. Release 0.10 leaves them as they are.
ALTER TABLE sagascope.schedule ADD COLUMN catch_up json;
