import { type DueWork, isLateWork, listDueWork } from "@sagascope/core/internal";
import { fromPrismaClient } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type { Actor } from "../../access/actor.ts";
import type { Context } from "../../trpc/context.ts";

/** The other kinds belong to a project, and a role that is limited to machines may not read them. */
const MACHINE_KINDS: readonly DueWork["kind"][] = ["delivery", "timer", "call", "limited-call"];

/** The work that makes the health check report `degraded`, oldest first. */
async function listLateWork(
  prisma: PrismaClient,
  isLimitedRole: boolean,
): Promise<readonly DueWork[]> {
  const due = await listDueWork(
    fromPrismaClient(prisma),
    isLimitedRole ? MACHINE_KINDS : undefined,
  );
  return due.filter(isLateWork);
}

const REUSE_MS = 15_000; // the query reads the whole backlog, and work takes a minute to become late

/** {@link listLateWork}, reused by callers with the same machines. */
export function shareLateWork({
  reads,
  prisma,
  actor: { machines },
}: Pick<Context, "reads" | "prisma"> & { readonly actor: Actor }): Promise<readonly DueWork[]> {
  return reads.share(
    `${JSON.stringify(machines ?? "all")} late work`,
    () => listLateWork(prisma, machines !== undefined),
    { reuseMs: REUSE_MS },
  );
}
