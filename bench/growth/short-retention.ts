/**
 * A retention period of a few minutes. The product requires at least a day and partitions by week, so with its settings
 * a short benchmark would delete nothing.
 */
import type { EngineOptions } from "@sagascope/core";
import { postgresRetentionStore, type SqlPool } from "@sagascope/core/postgres";
import { purgeBefore } from "../../packages/core/src/stores/postgres/retention/purge.ts";

export const KEEP_MS = 180_000;
export const PURGE_MS = 30_000;

/** Replaces the weekly partitions with one per minute, created two minutes ahead. */
export const PARTITION_BY_MINUTE = `
  CREATE OR REPLACE FUNCTION sagascope.ensure_partitions(days_ahead integer) RETURNS void LANGUAGE plpgsql
    SET lock_timeout = '1s' AS $$
  DECLARE parent text; starts timestamptz; name text;
  BEGIN
    FOREACH parent IN ARRAY ARRAY['event', 'history'] LOOP
      FOR ahead IN 0..2 LOOP
        starts := date_trunc('minute', clock_timestamp()) + ahead * interval '1 minute';
        name := parent || '_p' || to_char(starts, 'YYYYMMDDHH24MI');
        CONTINUE WHEN to_regclass('sagascope.' || name) IS NOT NULL;
        EXECUTE format('CREATE TABLE sagascope.%I (LIKE sagascope.%I INCLUDING ALL)', name, parent);
        EXECUTE format('ALTER TABLE sagascope.%I ATTACH PARTITION sagascope.%I FOR VALUES FROM (%L) TO (%L)',
          parent, name, starts, starts + interval '1 minute');
      END LOOP;
    END LOOP;
  END $$;
  DO $$
  DECLARE weekly text;
  BEGIN
    FOR weekly IN SELECT name FROM sagascope.partitions_of('event') UNION SELECT name FROM sagascope.partitions_of('history') LOOP
      EXECUTE format('DROP TABLE sagascope.%I', weekly);
    END LOOP;
  END $$;
  SELECT sagascope.ensure_partitions(0)`;

/** The product's purge, of everything older than {@link KEEP_MS}. */
export function shortRetention(pool: SqlPool): EngineOptions["retention"] {
  return {
    policy: { events: KEEP_MS, history: KEEP_MS, instances: KEEP_MS },
    store: {
      ...postgresRetentionStore(pool),
      async purge(_policy, signal) {
        const at = new Date(Date.now() - KEEP_MS);
        const cutoffs = { events: at, history: at, instances: at };
        return { purged: await purgeBefore(pool, cutoffs, signal) };
      },
    },
  };
}
