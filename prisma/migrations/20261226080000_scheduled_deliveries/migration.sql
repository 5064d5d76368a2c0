-- On a live database: blocks publishing while the pending deliveries are scanned for the index. No row is rewritten.
--
-- When a scheduled event became due; NULL for other events. It decides whether the event precedes a timer, however late a worker
-- published it.
ALTER TABLE sagascope.delivery ADD COLUMN scheduled_for timestamptz;

CREATE INDEX delivery_scheduled_idx ON sagascope.delivery (subject, scheduled_for) WHERE scheduled_for IS NOT NULL;
