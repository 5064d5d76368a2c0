import { appendAudit } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { Prisma, PrismaClient } from "@sagascope/database";
import type { Actor } from "../access/actor.ts";

/** What was done to whom, for the audit. */
export interface Deed {
  readonly action: string;
  readonly target: string;
  /** `done` by default. */
  readonly outcome?: string;
  readonly reason?: string;
  readonly detail?: Readonly<Record<string, string | number | boolean | null | readonly string[]>>;
}

/** Do something and note it in the audit, both or neither. What `run` answers first is returned. */
export function audited<Result>(
  prisma: PrismaClient,
  actor: Pick<Actor, "email">,
  run: (tx: Prisma.TransactionClient) => Promise<readonly [Result, Deed]>,
): Promise<Result> {
  return prisma.$transaction(async (tx) => {
    const [result, deed] = await run(tx);
    await appendDeeds(tx, actor.email, [deed]);
    return result;
  });
}

/** Audit changes in their transaction. Call it last: it locks the audit chain. */
export function appendDeeds(
  tx: Prisma.TransactionClient,
  actor: string,
  deeds: readonly Deed[],
): Promise<void> {
  const entries = deeds.map((deed) => ({ actor, outcome: "done", detail: {}, ...deed }));
  return appendAudit(fromPrisma(tx), entries);
}
