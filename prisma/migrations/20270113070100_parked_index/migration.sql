-- On a live database: reads `effect` once, to build an empty index, and blocks writes to that table meanwhile. If the index
-- was built beforehand with CREATE INDEX CONCURRENTLY, the lock is brief.

-- An interrupted concurrent build leaves an index that is never used.
DO $$
BEGIN
  IF EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass('sagascope.effect_parked_idx') AND NOT indisvalid) THEN
    DROP INDEX sagascope.effect_parked_idx;
  END IF;
END $$;

-- Finds the parked calls of one instance, for its status.
CREATE INDEX IF NOT EXISTS effect_parked_idx ON sagascope.effect (machine_id, subject)
  WHERE parked_at IS NOT NULL AND status = 'pending';
