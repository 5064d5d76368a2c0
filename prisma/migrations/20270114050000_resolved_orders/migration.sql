-- Effect on a live database: adds a column without rewriting `observed_order`. The previous release does not use it, and
-- opens a resolved order again if it indexes that order's events again.

-- The order's newest event when an operator resolved it.
ALTER TABLE sagascope.observed_order ADD IF NOT EXISTS resolved_seq bigint;
