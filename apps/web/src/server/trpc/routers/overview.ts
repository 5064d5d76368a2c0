import { listRetryGroups } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { z } from "zod";
import { listLargeGroups, listRisenGroups } from "../../reads/failed-sagas/list-groups.ts";
import { countUnresolved } from "../../reads/overview/count-unresolved.ts";
import { fittingRange } from "../../reads/overview/fitting-range.ts";
import { getOverview } from "../../reads/overview/get-overview.ts";
import { shareLateWork } from "../../reads/overview/list-late-work.ts";
import { overviewRangeSchema } from "../../reads/overview/overview-range.ts";
import { shareTotals } from "../../reads/overview/share-totals.ts";
import { hasOnlySources } from "../../reads/shell/has-only-sources.ts";
import { readProcedure, router } from "../init.ts";

export const overviewRouter = router({
  get: readProcedure()
    .input(z.object({ range: overviewRangeSchema.optional() }))
    .query(async ({ ctx, input }) => {
      const now = new Date();
      const range = input.range ?? (await fittingRange(ctx.prisma, now));
      const isLimitedRole = ctx.actor.machines !== undefined;
      const totals = await shareTotals(ctx);
      return {
        ...(await getOverview(ctx.prisma, range, now, { isLimitedRole, totals })),
        totalsAgeMaxMs: totals.reuseMs,
        range,
        risenFailures: await listRisenGroups(ctx.prisma, now),
        largeFailures: await listLargeGroups(ctx.prisma, now),
        retrying: await listRetryGroups(fromPg(ctx.pool)),
        unresolved: await totals.share("unresolved", () => countUnresolved(ctx.prisma)),
        lateWork: await shareLateWork(ctx),
        activeAlertCount: isLimitedRole
          ? 0
          : await ctx.prisma.alert.count({ where: { recoveredAt: null } }),
        hasOnlySources: await hasOnlySources(ctx.pool, isLimitedRole),
        hasInstances:
          (await ctx.prisma.instance.findFirst({
            select: { machineId: true },
            orderBy: { machineId: "asc" },
          })) !== null,
      };
    }),
});
