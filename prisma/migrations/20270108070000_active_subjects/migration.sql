-- On a live database: reads `instance` once, to build an index of the active instances, and blocks writes to that table
-- meanwhile. If the index was built beforehand with CREATE INDEX CONCURRENTLY, the lock is brief.

-- An interrupted concurrent build leaves an index that is never used.
DO $$
BEGIN
  IF EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass('sagascope.instance_active_subject_idx') AND NOT indisvalid) THEN
    DROP INDEX sagascope.instance_active_subject_idx;
  END IF;
END $$;

-- With `subject`, the search for stuck instances excludes those with a timer or a call without reading their rows.
CREATE INDEX IF NOT EXISTS instance_active_subject_idx ON sagascope.instance (machine_id, phase, started_at, subject)
  WHERE status = 'active';
DROP INDEX sagascope.instance_active_idx;
ALTER INDEX sagascope.instance_active_subject_idx RENAME TO instance_active_idx;
