import {
  isLateWork,
  listAncestors,
  listEngineProblems,
  listUndelivered,
  readEngineFacts,
  readIncidentCoverage,
} from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { z } from "zod";
import { listJobs } from "../../operations/replay-job.ts";
import { listHiddenProblems } from "../../reads/attention/list-hidden-problems.ts";
import { withStateLabels } from "../../reads/charts/chart-labels.ts";
import { listIncidents } from "../../reads/incidents/list-incidents.ts";
import { shareDueWork } from "../../reads/overview/list-late-work.ts";
import { measureQueue } from "../../reads/overview/measure-queue.ts";
import { overviewRangeSchema } from "../../reads/overview/overview-range.ts";
import { shareTotals } from "../../reads/overview/share-totals.ts";
import { askForIncidents, summarizeIncidents } from "../../siblings/sibling-incidents.ts";
import { onBehalfOf, siblingUserSchema, viewOfUser } from "../../siblings/sibling-user.ts";
import { protectedProcedure, readProcedure, router } from "../init.ts";
import { filterText } from "../input-schemas.ts";

const JOBS_MAX = 100;
const SUMMARY_REUSE_MS = 5_000; // every open incident list of every sibling asks

export const incidentsRouter = router({
  /** Everything that may need a person: the incidents, their unfinished jobs, and the state of the engine itself. */
  list: readProcedure()
    .input(z.object({ ended: overviewRangeSchema.or(z.literal("all")).default("7d") }))
    .query(async ({ ctx, input: { ended } }) => {
      const { prisma, pool } = ctx;
      const at = new Date();
      const sql = fromPg(pool);
      const isLimitedRole = ctx.actor.machines !== undefined;
      const { share } = await shareTotals(ctx);
      // In turn, because every page asks for this, and must leave connections for its own reads.
      const dueWork = await shareDueWork(ctx);
      const facts = await readEngineFacts(sql, { share, isPartial: isLimitedRole, dueWork });
      const stuckGroups = await withStateLabels(prisma, facts.stuckGroups);
      const { stalled, held, inputs, overdueByMachine } = facts;
      return {
        ...{ at, stalled, held, inputs, overdueByMachine, stuckGroups },
        problems: listEngineProblems({ ...facts, stuckGroups }).filter((one) => !one.explainedBy),
        ...(await listIncidents(ctx, ended === "all" ? undefined : ended, at, share)),
        jobs: await listJobs(pool, { only: "unfinished", limit: JOBS_MAX }),
        workersAlive: facts.projects.reduce((total, { alive }) => total + alive, 0),
        queue: await share("queue", () => measureQueue(prisma)),
        ...(!isLimitedRole && { alertCoverage: await readIncidentCoverage(sql) }),
        isLimitedRole,
        hiddenProblems: await share("hidden", () => listHiddenProblems(prisma, ctx.actor.machines)),
        undelivered: isLimitedRole ? [] : await listUndelivered(sql),
        lateWork: dueWork.filter(isLateWork),
        // The alert of an incident would only repeat its row.
        activeAlertCount: isLimitedRole
          ? 0
          : await prisma.alert.count({ where: { recoveredAt: null, signal: { not: "incident" } } }),
        isExample: process.env.SAGASCOPE_EXAMPLE === "1",
      };
    }),

  /** The sagas above each of some instances, from the top down. */
  ancestors: readProcedure()
    .input(z.object({ machineId: filterText, subjects: z.array(filterText).max(100) }))
    .query(({ ctx, input: { machineId, subjects } }) =>
      listAncestors(
        fromPg(ctx.pool),
        subjects.map((subject) => ({ machineId, subject })),
      ),
    ),

  /** Whether one sibling console needs a person, as far as the signed-in user may know. */
  sibling: protectedProcedure("view")
    .input(z.object({ name: z.string().max(40) }))
    .query(({ ctx, input }) => onBehalfOf(ctx.actor, input.name, askForIncidents)),

  /** The summary that a sibling console requests on behalf of its user. */
  forUser: protectedProcedure("view")
    .input(siblingUserSchema)
    .query(async ({ ctx, input }) => {
      const view = await viewOfUser(ctx.actor, input);
      if (view === null) return null;
      return ctx.reads.share(
        `${JSON.stringify(view.machines ?? "all")} incident summary`,
        () => summarizeIncidents(view, view.machines),
        { reuseMs: SUMMARY_REUSE_MS },
      );
    }),
});
