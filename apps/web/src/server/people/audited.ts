import { appendAudit } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { Prisma, PrismaClient } from "@sagascope/database";
import type { Actor } from "../access/actor.ts";

/** A change to record in the audit log. */
export interface AuditedChange {
  readonly action: string;
  readonly target: string;
  /** The outcome to record. Defaults to `done`. */
  readonly outcome?: string;
  readonly reason?: string;
  readonly detail?: Readonly<Record<string, string | number | boolean | null | readonly string[]>>;
}

/** Run a change and audit it in one transaction. `run` returns the result and the audit entry. */
export function audited<Result>(
  prisma: PrismaClient,
  actor: Pick<Actor, "email">,
  run: (tx: Prisma.TransactionClient) => Promise<readonly [Result, AuditedChange]>,
): Promise<Result> {
  return prisma.$transaction(async (tx) => {
    const [result, change] = await run(tx);
    await appendAuditedChanges(tx, actor.email, [change]);
    return result;
  });
}

/**
 * Append audit entries in the transaction that made the changes. Call this last in the transaction, because it locks
 * the audit log's hash chain.
 */
export function appendAuditedChanges(
  tx: Prisma.TransactionClient,
  actor: string,
  changes: readonly AuditedChange[],
): Promise<void> {
  const entries = changes.map((change) => ({ actor, outcome: "done", detail: {}, ...change }));
  return appendAudit(fromPrisma(tx), entries);
}
