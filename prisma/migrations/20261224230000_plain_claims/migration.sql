-- On a live database: locks `delivery_claim` for a moment, and rewrites nothing.
--
-- A claim lives for milliseconds. Compressing its thousand ids was a tenth of the server's work in a drain.
ALTER TABLE sagascope.delivery_claim ALTER COLUMN delivery_ids SET STORAGE EXTERNAL;
