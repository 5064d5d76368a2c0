import {
  countArrivedSince,
  countLeftToRetry,
  countWouldSucceed,
  freezeAnswer,
  freezeFailedLetters,
  JOB_ITEM_FILTERS,
  type JobItemFilter,
  SELECTION_PURPOSES,
  summarizeDryRun,
} from "@sagascope/core/internal";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import { z } from "zod";
import {
  getJob,
  getSelection,
  listJobItems,
  listJobs,
  previewSelection,
  startJob,
  startResolution,
} from "../../operations/replay-job.ts";
import { letterFilterSchema } from "../../reads/dead-letters/letter-filter.ts";
import { protectedProcedure, readProcedure, router } from "../init.ts";
import { filterText, id, optionalAnswer, optionalReason, reason } from "../input-schemas.ts";
import { jobControls } from "./job-controls.ts";

const PAGE_MAX = 500;

/**
 * The filter for a selection of dead letters. The core package does the remaining validation, so that it applies to
 * every client.
 */
const selectionInput = z.object({
  purpose: z.enum(SELECTION_PURPOSES).default("replay"),
  /** Only dead letters captured within this period before now. */
  since: letterFilterSchema.shape.since,
  project: filterText.optional(),
  machine: filterText.optional(),
  reason: filterText.optional(),
  cause: filterText.optional(),
  evidence: letterFilterSchema.shape.evidence,
  type: filterText.optional(),
  q: z.string().trim().max(1_024).optional(),
  /** A part of the subject. Unlike `q`, which it overrides, it is not trimmed. */
  subject: filterText.optional(),
  capturedFrom: z.date().optional(),
  capturedBefore: z.date().optional(),
  ids: z.array(filterText).max(10_000).optional(),
  exceptIds: z.array(filterText).max(10_000).optional(),
  /** The id of a bulk dry run; selects only the dead letters that it predicts will succeed. */
  succeededIn: id.optional(),
});

const startInput = z.object({
  selectionId: id,
  /** The preview's hash, which ensures that the job runs on the selection that the user saw. */
  hash: z.string().length(64),
  force: z.boolean().default(false),
  /** Answer that the calls whose keys are past the default lifetime had no effect. */
  includeOldKeys: z.boolean().optional(),
  parallel: z.int().optional(),
  ratePerSecond: z.number().optional(),
});

/** Replaying many dead letters at once. */
export const replayJobsRouter = router({
  list: readProcedure()
    .input(
      z.object({
        limit: z.int().min(1).max(PAGE_MAX).default(50),
        afterId: id.optional(),
        selectionId: id.optional(),
        /** Both values leave out dry runs. */
        only: z.enum(["real", "unfinished"]).optional(),
      }),
    )
    .query(({ ctx, input }) => listJobs(ctx.pool, input)),

  get: readProcedure()
    .input(z.object({ id }))
    .query(({ ctx, input }) => getJob(ctx.pool, input.id)),

  /** A job's dead letters; by default only those that did not succeed. */
  items: readProcedure()
    .input(
      z.object({
        id,
        which: z
          .enum(JOB_ITEM_FILTERS as [JobItemFilter, ...JobItemFilter[]])
          .default("notThrough"),
        afterOrdinal: z.int().min(0).default(0),
        limit: z.int().min(1).max(PAGE_MAX).default(100),
      }),
    )
    .query(({ ctx, input: { id: jobId, ...page } }) => listJobItems(ctx.pool, { jobId, ...page })),

  /** A frozen selection and a summary of its contents. */
  selection: readProcedure()
    .input(z.object({ id }))
    .query(({ ctx, input }) => getSelection(ctx.pool, input.id)),

  /** Create a frozen selection of the dead letters that match a filter, and summarize it. Changes no dead letter. */
  preview: protectedProcedure("dryRun")
    .input(selectionInput)
    .mutation(({ ctx, input }) => previewSelection(ctx.pool, ctx.actor, input)),

  /** Start a bulk dry run, which reports the outcome for each dead letter and changes nothing. */
  rehearse: protectedProcedure("dryRun")
    .input(startInput.extend({ reason: optionalReason }))
    .mutation(({ ctx, input }) => startJob(ctx.pool, ctx.actor, { ...input, dryRun: true })),

  /** What a finished dry run would call, and its warnings. */
  summary: readProcedure()
    .input(z.object({ id }))
    .query(({ ctx, input }) => summarizeDryRun(fromPg(ctx.pool), input.id)),

  /** Copy a selection that was frozen for a resolution, with the answer that `resolve` then records. */
  withAnswer: protectedProcedure("resolve")
    .input(z.object({ selectionId: id, answer: optionalAnswer }))
    .mutation(async ({ ctx, input }) => ({
      id: await freezeAnswer(fromPgPool(ctx.pool), { ...input, actor: ctx.actor.email }),
    })),

  /** How many open dead letters a dry run predicts will succeed. */
  wouldSucceed: readProcedure()
    .input(z.object({ id }))
    .query(({ ctx, input }) => countWouldSucceed(fromPg(ctx.pool), input.id)),

  /**
   * Create a frozen selection, for a replay, of the dead letters that a dry run predicts will succeed. Changes no dead
   * letter.
   */
  selectSucceeded: protectedProcedure("dryRun")
    .input(z.object({ id }))
    .mutation(({ ctx, input }) => previewSelection(ctx.pool, ctx.actor, { succeededIn: input.id })),

  /** How many more have failed for a job's cause since its selection was frozen. */
  arrivedSince: readProcedure()
    .input(z.object({ id }))
    .query(async ({ ctx, input }) =>
      countArrivedSince(fromPg(ctx.pool), await getJob(ctx.pool, input.id)),
    ),

  /** How many of a job's failures a retry would still select. */
  leftToRetry: readProcedure()
    .input(z.object({ id }))
    .query(({ ctx, input }) => countLeftToRetry(fromPg(ctx.pool), input.id)),

  /**
   * Create a frozen selection, for another replay, of the open dead letters that failed or were held back in a job.
   * Changes no dead letter.
   */
  selectFailed: protectedProcedure("dryRun")
    .input(z.object({ id }))
    .mutation(({ ctx, input }) =>
      freezeFailedLetters(fromPgPool(ctx.pool), { jobId: input.id, actor: ctx.actor.email }),
    ),

  /** Replay a selection, or look it up if it was frozen for that. */
  start: protectedProcedure("replay")
    .input(
      startInput.extend({
        reason,
        canary: z.int().optional(),
        /** How long to wait after the canary to see whether imported messages fail again; 0 means no wait. */
        canaryWaitMs: z.int().optional(),
        pauseShare: z.number().optional(),
        requestOnly: z.boolean().optional(),
      }),
    )
    .mutation(({ ctx, input }) => startJob(ctx.pool, ctx.actor, { ...input, dryRun: false })),

  /** Close a selection's dead letters without a replay. */
  resolve: protectedProcedure("resolve")
    .input(
      startInput.pick({ selectionId: true, hash: true }).extend({
        reason,
        requestOnly: z.boolean().optional(),
      }),
    )
    .mutation(({ ctx, input }) => startResolution(ctx.pool, ctx.actor, input)),

  ...jobControls("replay", "dead letters"),
});
