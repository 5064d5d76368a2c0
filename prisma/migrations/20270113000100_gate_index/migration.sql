-- On a live database: reads `effect` once, to build an empty index, and blocks writes to that table meanwhile. If the index
-- was built beforehand with CREATE INDEX CONCURRENTLY, the lock is brief.

-- An interrupted concurrent build leaves an index that is never used.
DO $$
BEGIN
  IF EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass('sagascope.effect_gate_idx') AND NOT indisvalid) THEN
    DROP INDEX sagascope.effect_gate_idx;
  END IF;
END $$;

-- Finds the calls that wait for a service, those parked longest first.
CREATE INDEX IF NOT EXISTS effect_gate_idx ON sagascope.effect (project, gate, gate_part, parked_at)
  WHERE gate IS NOT NULL AND status = 'pending';
