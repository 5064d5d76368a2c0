-- On a live database: reads `effect` once, to build a small index, and blocks writes to that table meanwhile. If the index
-- was built beforehand with CREATE INDEX CONCURRENTLY, the lock is brief.

-- An interrupted concurrent build leaves an index that is never used.
DO $$
BEGIN
  IF EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass('sagascope.effect_turn_idx') AND NOT indisvalid) THEN
    DROP INDEX sagascope.effect_turn_idx;
  END IF;
END $$;

-- Lets a claim take one machine's calls, or one service's retries, without reading the backlog of another.
CREATE INDEX IF NOT EXISTS effect_turn_idx ON sagascope.effect (project, machine_id,
  (queue || CASE WHEN leased_by IS NULL AND accepted_at IS NULL
    AND (attempts > 0 OR coalesce(brief_call, call::text) LIKE '%"earlierAttempts":%') THEN '/' || src ELSE '' END), due_at)
  WHERE CASE WHEN status = 'pending' THEN queue END IN ('', 'large');
