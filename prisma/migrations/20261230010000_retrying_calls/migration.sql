-- On a live database: reads `effect` once, to build a small index, and locks that table meanwhile. If the index was built
-- beforehand with CREATE INDEX CONCURRENTLY, the lock is brief.

-- The old condition searched the whole context of every new call. `brief_call` is the same call without a large context.
DROP INDEX sagascope.effect_retry_idx;

-- An interrupted concurrent build leaves an index that is never used.
DO $$
BEGIN
  IF EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass('sagascope.effect_retrying_idx') AND NOT indisvalid) THEN
    DROP INDEX sagascope.effect_retrying_idx;
  END IF;
END $$;

CREATE INDEX IF NOT EXISTS effect_retrying_idx ON sagascope.effect (machine_id, subject)
  WHERE status = 'pending' AND (errors::text <> '[]' OR coalesce(brief_call, call::text) LIKE '%"earlierAttempts":%');
