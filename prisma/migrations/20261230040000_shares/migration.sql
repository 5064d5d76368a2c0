-- On a live database: adds two empty tables, and changes the catalog under a brief exclusive lock on `worker`.

-- The part of all subjects that this database owns, such as '1/4'. Without a row, it owns all of them.
CREATE TABLE IF NOT EXISTS sagascope.share (
  is_only boolean PRIMARY KEY DEFAULT true CHECK (is_only),
  name text NOT NULL
);
-- Clients and workers whose roles were granted the earlier tables must keep working.
GRANT SELECT ON sagascope.share TO PUBLIC;

-- How many partitions each Kafka topic had when this share began to read it.
CREATE TABLE IF NOT EXISTS sagascope.share_topic (
  project text NOT NULL,
  topic text NOT NULL,
  partitions int NOT NULL,
  PRIMARY KEY (project, topic)
);

ALTER TABLE sagascope.worker ADD IF NOT EXISTS share text;

-- A release that knows no shares would run other shares' subjects, and cannot check that itself.
CREATE OR REPLACE FUNCTION sagascope.require_worker_share() RETURNS trigger
  LANGUAGE plpgsql
  AS $$
DECLARE
  stored text := (SELECT name FROM sagascope.share);
BEGIN
  IF stored IS DISTINCT FROM NEW.share THEN
    RAISE EXCEPTION 'this database holds share %, but the worker has share %; it needs Sagascope 0.6 or later, and the same SAGASCOPE_SHARE',
      coalesce(stored, 'none'), coalesce(NEW.share, 'none');
  END IF;
  RETURN NEW;
END
$$;
CREATE OR REPLACE TRIGGER worker_share BEFORE INSERT ON sagascope.worker
  FOR EACH ROW EXECUTE FUNCTION sagascope.require_worker_share();
