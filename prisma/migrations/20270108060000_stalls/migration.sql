-- Effect on a live database: adds an empty table, and a column to a table of one row.

-- The receivers and steps at which observed orders have stalled, as a worker last found them. It names orders only by their ids.
CREATE TABLE IF NOT EXISTS sagascope.stall (
  key       text PRIMARY KEY,
  facts     json NOT NULL,
  judged_at timestamptz NOT NULL
);

-- The owner of the alerts lease, if that process knows stalls. An earlier release would end their alerts.
ALTER TABLE sagascope.alert_watch ADD COLUMN IF NOT EXISTS stall_owner text;
