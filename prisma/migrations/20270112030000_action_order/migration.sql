-- On a live database: reads `effect` once, to build a small index, and blocks writes to that table meanwhile. If the index
-- was built beforehand with CREATE INDEX CONCURRENTLY, the lock is brief.

-- An interrupted concurrent build leaves an index that is never used.
DO $$
BEGIN
  IF EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass('sagascope.effect_action_idx') AND NOT indisvalid) THEN
    DROP INDEX sagascope.effect_action_idx;
  END IF;
END $$;

-- Finds an instance's earliest pending action without reading its finished calls.
CREATE INDEX IF NOT EXISTS effect_action_idx ON sagascope.effect (machine_id, subject, revision, id)
  WHERE CASE WHEN status = 'pending' THEN kind END = 'action';
