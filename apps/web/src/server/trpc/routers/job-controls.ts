import { JOB_CHANGES } from "@sagascope/core/internal";
import { z } from "zod";
import { requireJobOf } from "../../operations/instance-job.ts";
import { changeJob, setPace } from "../../operations/replay-job.ts";
import { protectedProcedure } from "../init.ts";
import { id, optionalReason } from "../input-schemas.ts";

/** The procedures that control a started job. They refuse a job that has other `targets`. */
export function jobControls(
  permission: "operate" | "replay",
  targets: "instances" | "dead letters",
) {
  return {
    /** Change a job's rate limit or concurrency; a null rate means no limit. */
    setPace: protectedProcedure(permission)
      .input(
        z.object({
          id,
          ratePerSecond: z.number().nullable().optional(),
          parallel: z.int().optional(),
          reason: optionalReason,
        }),
      )
      .mutation(async ({ ctx, input }) => {
        await requireJobOf(ctx.pool, input.id, targets);
        return setPace(ctx.pool, ctx.actor, input);
      }),

    /** Pause, resume or cancel a job. */
    change: protectedProcedure(permission)
      .input(
        z.object({
          id,
          change: z.enum(JOB_CHANGES),
          reason: optionalReason,
          retryFailed: z.boolean().optional(),
        }),
      )
      .mutation(async ({ ctx, input }) => {
        await requireJobOf(ctx.pool, input.id, targets);
        return changeJob(ctx.pool, ctx.actor, input);
      }),
  };
}
