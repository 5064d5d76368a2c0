import type { RetentionStore } from "../../../ports/retention.ts";
import type { SqlPool } from "../sql.ts";
import { previewPurge } from "./preview-purge.ts";
import { purgeSome } from "./purge.ts";

/** {@link RetentionStore} over Postgres. It drops whole partitions where possible, and otherwise deletes rows in small batches. */
export function postgresRetentionStore(pool: SqlPool): RetentionStore {
  return {
    purge: async (policy, signal) => ({ purged: await purgeSome(pool, policy, signal) }),
    preview: async (policy) => ({ purged: await previewPurge(pool, policy) }),
  };
}
