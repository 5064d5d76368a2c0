import { listRetryGroups } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { z } from "zod";
import { listGroups } from "../../reads/failed-sagas/list-groups.ts";
import { overviewRangeSchema } from "../../reads/overview/overview-range.ts";
import { readProcedure, router } from "../init.ts";

export const failedSagasRouter = router({
  /**
   * Failed sagas, grouped by failed step and error. Pass a group's fingerprint as `failure` to `instances.list` or
   * `instanceJobs.preview`.
   */
  groups: readProcedure()
    .input(
      z.object({ machine: z.string().max(200).optional(), ended: overviewRangeSchema.optional() }),
    )
    .query(({ ctx, input }) => listGroups(ctx.prisma, input)),

  /** Retrying instances, grouped by step and error. Pass a group's fingerprint as `retrying` to the same procedures. */
  retrying: readProcedure()
    .input(z.object({ machine: z.string().max(200).optional() }))
    .query(({ ctx, input }) => listRetryGroups(fromPg(ctx.pool), input.machine)),
});
