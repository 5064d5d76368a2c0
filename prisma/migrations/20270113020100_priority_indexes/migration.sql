-- On a live database: reads `delivery` and `effect` once, to build two empty indexes, and blocks writes to those tables
-- meanwhile. If the indexes were built beforehand with CREATE INDEX CONCURRENTLY, the lock is brief.

-- An interrupted concurrent build leaves an index that is never used.
DO $$
BEGIN
  IF EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass('sagascope.effect_priority_idx') AND NOT indisvalid) THEN
    DROP INDEX sagascope.effect_priority_idx;
  END IF;
  IF EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass('sagascope.delivery_priority_idx') AND NOT indisvalid) THEN
    DROP INDEX sagascope.delivery_priority_idx;
  END IF;
END $$;

-- Finds the calls of one priority in a limit's queue, or among one machine's calls as `effect_turn_idx` groups them.
CREATE INDEX IF NOT EXISTS effect_priority_idx ON sagascope.effect (project, priority,
  (CASE WHEN queue IN ('', 'large') THEN machine_id || ' ' || (queue || CASE WHEN leased_by IS NULL AND accepted_at IS NULL
    AND (attempts > 0 OR coalesce(brief_call, call::text) LIKE '%"earlierAttempts":%') THEN '/' || src ELSE '' END) ELSE queue END), due_at)
  WHERE CASE WHEN status = 'pending' THEN priority END IS NOT NULL;

CREATE INDEX IF NOT EXISTS delivery_priority_idx ON sagascope.delivery (project, priority, id) WHERE priority IS NOT NULL;
