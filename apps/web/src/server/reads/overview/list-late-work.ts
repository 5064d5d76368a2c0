import { type DueWork, isLateWork, listVisibleWork } from "@sagascope/core/internal";
import { fromPrismaClient } from "@sagascope/core/postgres";
import type { Actor } from "../../access/actor.ts";
import type { Context } from "../../trpc/context.ts";

type Reader = Pick<Context, "reads" | "prisma"> & { readonly actor: Actor };

const REUSE_MS = 15_000; // the query reads the whole backlog, and work takes a minute to become late

/** The due work, oldest first, reused by callers with the same machines. */
export function shareDueWork({
  reads,
  prisma,
  actor: { machines },
}: Reader): Promise<readonly DueWork[]> {
  return reads.share(
    `${JSON.stringify(machines ?? "all")} due work`,
    () => listVisibleWork(fromPrismaClient(prisma), machines !== undefined),
    { reuseMs: REUSE_MS },
  );
}

/** The work that makes the health check report `degraded`, oldest first. */
export async function shareLateWork(reader: Reader): Promise<readonly DueWork[]> {
  return (await shareDueWork(reader)).filter(isLateWork);
}
