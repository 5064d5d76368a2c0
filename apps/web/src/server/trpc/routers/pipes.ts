import { actOnSchedule, moveFeedCursor, releaseWorkerLeases } from "@sagascope/core/internal";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import { z } from "zod";
import { overviewRangeSchema } from "../../reads/overview/overview-range.ts";
import { getPipes } from "../../reads/pipes/get-pipes.ts";
import { protectedProcedure, readProcedure, router } from "../init.ts";
import { optionalReason } from "../input-schemas.ts";

const name = z.string().min(1).max(200);

const startSchema = z.union([
  z.enum(["earliest", "latest"]),
  z.object({ position: z.string().regex(/^\d{1,19}$/, "a position is a number") }),
  z.object({ time: z.date() }),
]);

export const pipesRouter = router({
  /** The state of the outbox, relays, feeds, timers and workers, and the transactions that block feeds. */
  get: readProcedure()
    .input(z.object({ range: overviewRangeSchema.default("1h") }).default({ range: "1h" }))
    .query(({ ctx, input }) => getPipes(fromPg(ctx.pool), input.range)),

  /** Release a dead worker's leases. A dry run only lists the leases. */
  handBack: protectedProcedure("operate")
    .input(z.object({ workerId: name, dryRun: z.boolean().default(true), reason: optionalReason }))
    .mutation(async ({ ctx, input }) => {
      const held = await releaseWorkerLeases(fromPgPool(ctx.pool), {
        ...input,
        actor: ctx.actor.email,
      });
      ctx.reads.clear();
      return held;
    }),

  /** Pause or resume a recurring schedule, or run it now. */
  actOnSchedule: protectedProcedure("operate")
    .input(
      z.object({
        project: name,
        name,
        action: z.enum(["pause", "resume", "run"]),
        reason: optionalReason,
      }),
    )
    .mutation(async ({ ctx, input }) => {
      const action = { ...input, reason: input.reason, actor: ctx.actor.email };
      const done = await actOnSchedule(fromPgPool(ctx.pool), action);
      ctx.reads.clear();
      return done;
    }),

  /** Move a feed's cursors. A dry run reports the old and new positions. */
  moveFeed: protectedProcedure("operate")
    .input(
      z.object({
        project: name,
        feed: name,
        to: startSchema,
        dryRun: z.boolean().default(true),
        reason: optionalReason,
      }),
    )
    .mutation(async ({ ctx, input }) => {
      const operation = { ...input, reason: input.reason ?? "", actor: ctx.actor.email };
      const moved = await moveFeedCursor(fromPgPool(ctx.pool), operation);
      ctx.reads.clear();
      return moved;
    }),
});
