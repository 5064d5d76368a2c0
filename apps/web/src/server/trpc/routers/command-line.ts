import {
  findShownInstance,
  forgetFeed,
  listFeedHolders,
  listFeeds,
  listInstances,
  listInstancesOfSubject,
  moveFeedCursor,
} from "@sagascope/core/internal";
import { SHOWN_STATUSES } from "@sagascope/core/internal/status";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import { z } from "zod";
import { protectedProcedure, readProcedure, router } from "../init.ts";
import { name, reason } from "../input-schemas.ts";

const ROWS_MAX = 10_000;
const PHASES = [
  "running",
  "compensating",
  "completed",
  "compensated",
  "failed",
  "cancelled",
] as const;

const key = z.object({ machineId: name, subject: name });
const feedAct = z.object({
  project: name,
  feed: name,
  reason,
});

/**
 * Serves the CLI commands `sagascope instances` and `sagascope feeds` when they connect to a console. Returns the rows
 * that those commands would otherwise read from the database.
 */
export const commandLineRouter = router({
  instances: readProcedure()
    .input(
      z.object({
        machineId: name.optional(),
        is: z.enum(SHOWN_STATUSES).optional(),
        phase: z.enum(PHASES).optional(),
        limit: z.int().min(1).max(ROWS_MAX),
      }),
    )
    .query(({ ctx, input }) => listInstances(fromPg(ctx.pool), input)),

  instancesOfSubject: readProcedure()
    .input(key.pick({ subject: true }))
    .query(({ ctx, input }) => listInstancesOfSubject(fromPg(ctx.pool), input.subject)),

  /** One instance with its context masked; null if there is none. */
  instance: readProcedure()
    .input(key)
    .query(async ({ ctx, input: { machineId, subject } }) => {
      return (await findShownInstance(fromPg(ctx.pool), machineId, subject)) ?? null;
    }),

  feeds: readProcedure()
    .input(z.object({ project: name.optional() }))
    .query(({ ctx, input }) => listFeeds(fromPg(ctx.pool), input)),

  feedHolders: readProcedure().query(({ ctx }) => listFeedHolders(fromPg(ctx.pool))),

  moveFeed: protectedProcedure("operate")
    .input(
      feedAct.extend({
        to: z.union([
          z.enum(["earliest", "latest"]),
          z.object({ position: z.string().regex(/^\d{1,19}$/) }),
          z.object({ time: z.date() }),
        ]),
      }),
    )
    .mutation(({ ctx, input }) =>
      moveFeedCursor(fromPgPool(ctx.pool), { ...input, actor: ctx.actor.email }),
    ),

  /** Delete a feed that is no longer declared. */
  forgetFeed: protectedProcedure("operate")
    .input(feedAct)
    .mutation(({ ctx, input }) =>
      forgetFeed(fromPgPool(ctx.pool), { ...input, actor: ctx.actor.email }),
    ),
});
