-- On a live database: locks the history table for a moment, and rewrites nothing.

-- What `engineNow()` returned during the step, in milliseconds since 1970. `at` is later: it is the time of the commit.
-- Null for steps that an earlier release wrote, and for terminations, which run no machine code.
ALTER TABLE sagascope.history ADD COLUMN time_ms bigint;
