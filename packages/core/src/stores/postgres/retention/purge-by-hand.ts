import { InvalidConfigError } from "../../../kernel/errors.ts";
import type { JsonObject } from "../../../kernel/json.ts";
import {
  checkRetention,
  type PurgeReport,
  type RetentionPolicy,
} from "../../../ports/retention.ts";
import { appendAudit } from "../audit/append-audit.ts";
import type { SqlPool } from "../sql.ts";
import { purge } from "./purge.ts";

/** An operator's request for a purge. */
export interface PurgeRequest {
  readonly policy: RetentionPolicy;
  readonly actor: string;
  /** Why the operator purges; recorded in the audit log. */
  readonly reason: string;
}

/**
 * Purge data for an operator. Audited before the first row is deleted, and again with the result.
 *
 * @throws {InvalidConfigError} without a reason, or if an age is invalid
 */
export async function purgeByHand(
  pool: SqlPool,
  { policy, actor, reason }: PurgeRequest,
  signal?: AbortSignal,
): Promise<PurgeReport> {
  if (reason.trim() === "") throw new InvalidConfigError("reason", "is required");
  const keepMs = { ...checkRetention(policy) };
  const note = (outcome: string, detail: JsonObject) =>
    pool.transaction("audit purge", (sql) =>
      appendAudit(sql, [
        { actor, action: "purge", target: "outbox", reason: reason.trim(), outcome, detail },
      ]),
    );
  await note("started", { keepMs });
  const purged = await purge(pool, policy, signal);
  await note("done", {
    purged: purged.map(({ name, rows, kept, keptFor, heldBy }) => ({
      name,
      rows,
      kept,
      ...(keptFor && { keptFor }),
      ...(heldBy === undefined ? {} : { heldBy }),
    })),
  });
  return { purged };
}
