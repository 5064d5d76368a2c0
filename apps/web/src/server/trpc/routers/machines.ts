import { findVerification, requestVerification } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { z } from "zod";
import { getMachine } from "../../reads/machines/get-machine.ts";
import { getReport } from "../../reads/machines/get-report.ts";
import { listStarts } from "../../reads/machines/list-starts.ts";
import { periodsOf, reportRangeSchema } from "../../reads/machines/report-periods.ts";
import { protectedProcedure, readProcedure, router } from "../init.ts";

/** Selects a machine and optionally a version. Without a version, counts are summed over all versions. */
const machineInput = z.object({
  machineId: z.string().min(1).max(200),
  version: z.string().max(200).optional(),
});

/** Queries about one machine, aggregated over its instances. */
export const machinesRouter = router({
  /** Active instances and open dead letters per state and per version; null if there is no such machine. */
  get: readProcedure()
    .input(machineInput)
    .query(({ ctx, input }) => getMachine(ctx.prisma, input.machineId, input.version)),

  /** What became of the instances that started in a period, and in the period before it. */
  report: readProcedure()
    .input(machineInput.extend(reportRangeSchema.shape))
    .query(({ ctx, input }) =>
      getReport(ctx.prisma, input.machineId, input.version, periodsOf(input, new Date())),
    ),

  /** The ways to start an instance, each with its schema's fields and an example. */
  starts: readProcedure()
    .input(machineInput.pick({ machineId: true }))
    .query(({ ctx, input }) => listStarts(ctx.prisma, input.machineId)),

  /** The findings of `sagascope verify` that the running workers have reported so far. */
  verification: readProcedure()
    .input(machineInput.pick({ machineId: true }))
    .query(({ ctx, input }) => findVerification(fromPg(ctx.pool), input.machineId)),

  /**
   * Ask a worker to run `sagascope verify`. Any viewer may call this, because it changes no instance and runs only once
   * per machine and set of workers.
   */
  verify: protectedProcedure("view")
    .input(machineInput.pick({ machineId: true }))
    .mutation(({ ctx, input }) =>
      requestVerification(fromPg(ctx.pool), input.machineId, ctx.actor.email),
    ),
});
