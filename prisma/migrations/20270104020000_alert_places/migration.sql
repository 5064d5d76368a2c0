-- Effect on a live database: adds two empty columns to `alert_watch`, which has one row, under a brief lock.

ALTER TABLE sagascope.alert_watch
  ADD COLUMN IF NOT EXISTS place_owner text,          -- equals `owner` while the lease holder keys alerts by place
  ADD COLUMN IF NOT EXISTS resumed_at timestamptz(6); -- when the evaluations last resumed after a gap
