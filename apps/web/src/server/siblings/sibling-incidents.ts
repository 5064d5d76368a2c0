import {
  listAwaitedServices,
  listInputs,
  listStalledWork,
  listStalls,
} from "@sagascope/core/internal";
import type { Sibling, SiblingFailure } from "@sagascope/core/internal/siblings";
import { fromPg } from "@sagascope/core/postgres";
import { z } from "zod";
import type { DatabaseHandles } from "../access/narrow-database.ts";
import { listHiddenProblems } from "../reads/attention/list-hidden-problems.ts";
import { listIncidents } from "../reads/incidents/list-incidents.ts";
import { countWorkersAlive } from "../reads/workers/count-workers-alive.ts";
import { callForUser } from "./call-for-user.ts";
import type { SiblingUser } from "./sibling-user.ts";

const count = z.number().int().nonnegative();
const summary = z.object({
  incidents: count,
  /** Intakes and dead-letter sources that cannot be read. */
  failingInputs: count,
  isStalled: z.boolean(),
  hasWorker: z.boolean(),
});

/** What a console tells its siblings about its first screen. */
export type IncidentSummary = z.infer<typeof summary>;

/** The summary with the address of the sibling's incident list, or why there is none. */
export type SiblingIncidents = (IncidentSummary & { readonly href: string }) | SiblingFailure;

/** Count the open incidents, and what stops work without causing one. */
export async function summarizeIncidents(
  db: DatabaseHandles,
  machines: readonly string[] | undefined,
): Promise<IncidentSummary> {
  const sql = fromPg(db.pool);
  const { incidents, unlisted } = await listIncidents(db, "7d", new Date());
  const inputs = await listInputs(sql, { declaredOnly: machines !== undefined });
  const hidden = await listHiddenProblems(db.prisma, machines);
  const stalls = machines === undefined ? await listStalls(sql) : [];
  const services = await listAwaitedServices(sql);
  return {
    incidents: incidents.length + unlisted + hidden.length + stalls.length + services.length,
    failingInputs: inputs.filter(({ failingMs }) => failingMs !== null).length,
    isStalled: (await listStalledWork(sql)).length > 0,
    hasWorker: (await countWorkersAlive(db.prisma)) > 0,
  };
}

/** Ask a sibling console for its summary on behalf of a user. Never throws. */
export async function askForIncidents(
  sibling: Sibling,
  input: SiblingUser,
): Promise<SiblingIncidents> {
  const problem = "a sibling console's incidents could not be read";
  const found = await callForUser(sibling, {
    path: "incidents.forUser",
    input,
    answer: summary,
    problem,
  });
  return "failed" in found ? found : { ...found, href: `${sibling.origin}/` };
}
