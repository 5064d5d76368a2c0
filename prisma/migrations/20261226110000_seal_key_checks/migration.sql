-- On a live database: locks the worker and dead-letter tables for a moment, and rewrites nothing.

-- The ids and fingerprints of a worker's seal keys, the current one first.
ALTER TABLE sagascope.worker ADD COLUMN seal_keys json;

-- True once an operator has accepted that the key of this original is lost; otherwise null.
ALTER TABLE sagascope.dead_letter ADD COLUMN seal_key_lost boolean;
