-- On a live database: locks the history table for a moment, and rewrites nothing.

-- The `seq` of the event that caused a step. `cause_id` does not identify it, because each sender chooses its own ids.
-- Null for other causes, for replays, and for steps that an earlier release wrote.
ALTER TABLE sagascope.history ADD COLUMN cause_seq bigint;
