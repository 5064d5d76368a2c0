import {
  type BulkAction,
  findInstanceSelection,
  freezeFailedInstances,
  freezeSucceededInstances,
} from "@sagascope/core/internal";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import { z } from "zod";
import { previewInstances, startInstanceJob } from "../../operations/instance-job.ts";
import { instanceFilterSchema } from "../../reads/instances/instance-filter.ts";
import { protectedProcedure, readProcedure, router } from "../init.ts";
import { filterText, id, name, optionalReason, reason } from "../input-schemas.ts";
import { jobControls } from "./job-controls.ts";

const STEPS_MAX = 1_000;
const SUBJECTS_MAX = 10_000;

const action = z.discriminatedUnion("kind", [
  z.strictObject({ kind: z.literal("send"), event: name, payload: z.unknown().optional() }),
  z.strictObject({ kind: z.literal("resume"), call: name.optional() }),
  z.strictObject({ kind: z.literal("compensate") }),
  z.strictObject({ kind: z.literal("undo"), force: z.boolean().optional() }),
  z.strictObject({ kind: z.literal("cancel") }),
  z.strictObject({ kind: z.literal("retry") }),
  z.strictObject({
    kind: z.literal("restart"),
    repeat: z.array(name).max(STEPS_MAX).optional(),
    force: z.boolean().optional(),
  }),
  z.strictObject({
    kind: z.literal("migrate"),
    version: name.optional(),
    states: z.record(name, name).optional(),
    force: z.boolean().optional(),
  }),
]);

/** Unknown fields are rejected, so that a mistyped filter cannot select more instances than intended. */
const previewInput = z.strictObject({
  ...instanceFilterSchema.shape,
  machine: id,
  subjects: z.array(filterText).max(SUBJECTS_MAX).optional(),
  /** Only instances with an open dead letter of this cause. */
  cause: filterText.min(1).optional(),
  action,
});

const startInput = z.object({
  selectionId: id,
  hash: z.string().length(64),
  /** Answer that the calls whose keys are past the default lifetime had no effect. */
  includeOldKeys: z.boolean().optional(),
  parallel: z.int().optional(),
  ratePerSecond: z.number().optional(),
});

/**
 * Bulk actions on instances: send an event, retry, resume, compensate, undo, terminate, restart or migrate. These jobs are read
 * through `replayJobs.get`, `replayJobs.list` and `replayJobs.items`.
 */
export const instanceJobsRouter = router({
  /**
   * Create a frozen selection of the instances that match a filter, together with the action to apply. Changes no
   * instance.
   */
  preview: protectedProcedure("operate")
    .input(previewInput)
    // The cast is safe, because the core package validates the action's payload.
    .mutation(({ ctx, input }) =>
      previewInstances(ctx, ctx.actor, { ...input, action: input.action as BulkAction }),
    ),

  /** Create a frozen selection of the instances for which a job failed, with the same action. Changes no instance. */
  selectFailed: protectedProcedure("operate")
    .input(z.object({ id }))
    .mutation(({ ctx, input }) =>
      freezeFailedInstances(fromPgPool(ctx.pool), { jobId: input.id, actor: ctx.actor.email }),
    ),

  /** Create a frozen selection of the instances that passed a dry run, with the same action. Changes no instance. */
  selectSucceeded: protectedProcedure("operate")
    .input(z.object({ id }))
    .mutation(({ ctx, input }) =>
      freezeSucceededInstances(fromPgPool(ctx.pool), { jobId: input.id, actor: ctx.actor.email }),
    ),

  /** A frozen selection of instances; null for an unknown id. */
  selection: readProcedure()
    .input(z.object({ id }))
    .query(
      async ({ ctx, input }) => (await findInstanceSelection(fromPg(ctx.pool), input.id)) ?? null,
    ),

  /** Report what the action would do to each instance. */
  dryRun: protectedProcedure("operate")
    .input(startInput.extend({ reason: optionalReason }))
    .mutation(({ ctx, input }) =>
      startInstanceJob(ctx.pool, ctx.actor, { ...input, dryRun: true }),
    ),

  /** Start a job that applies the selection's action to its instances. */
  start: protectedProcedure("operate")
    .input(
      startInput.extend({
        reason,
        canary: z.int().optional(),
        pauseShare: z.number().optional(),
        requestOnly: z.boolean().optional(),
      }),
    )
    .mutation(({ ctx, input }) =>
      startInstanceJob(ctx.pool, ctx.actor, { ...input, dryRun: false }),
    ),

  ...jobControls("operate", "instances"),
});
