-- What this does to a live table: adds nullable columns and a trigger to two small tables, and rewrites nothing.

ALTER TABLE sagascope.alert_watch
  ADD COLUMN IF NOT EXISTS incident_owner text;  -- equals `owner` while the lease holder knows the signal `incident`

ALTER TABLE sagascope.alert
  ADD COLUMN IF NOT EXISTS incident json,        -- the facts that its notifications carry
  ADD COLUMN IF NOT EXISTS announced json;       -- what its channels already know

-- Releases up to 0.7 have no reading for an incident, and would report that it has ended.
CREATE OR REPLACE FUNCTION sagascope.keep_incident_alert() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (SELECT FROM sagascope.alert_watch WHERE owner IS DISTINCT FROM incident_owner)
     AND EXISTS (SELECT FROM sagascope.alert_rule WHERE id = OLD.rule_id AND enabled AND signal = 'incident') THEN
    RETURN NULL;
  END IF;
  RETURN NEW;
END $$;

CREATE OR REPLACE TRIGGER alert_incident_kept BEFORE UPDATE OF silent_since, recovered_at ON sagascope.alert
  FOR EACH ROW WHEN (OLD.signal = 'incident') EXECUTE FUNCTION sagascope.keep_incident_alert();
