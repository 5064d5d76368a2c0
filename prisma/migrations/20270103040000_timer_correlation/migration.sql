-- Effect on a live database: adds an empty column to `timer`, without rewriting it. Older workers ignore the column.

-- The correlation id of the event that led to the timer; null if the instance's own applies.
ALTER TABLE sagascope.timer ADD COLUMN correlation_id text;
