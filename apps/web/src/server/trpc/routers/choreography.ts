import {
  indexOrders,
  listQuietOrders,
  type QuietOrders,
  resolveOvertakenOrders,
} from "@sagascope/core/internal";
import { fromPgPool, type SqlPool } from "@sagascope/core/postgres";
import { z } from "zod";
import { NotByMachineError } from "../../access/errors.ts";
import { getChoreography } from "../../reads/choreography/get-choreography.ts";
import { getProcess, getProcessState } from "../../reads/choreography/get-process.ts";
import { getSubjectPath } from "../../reads/choreography/get-subject-path.ts";
import { listInProgress } from "../../reads/choreography/list-in-progress.ts";
import { protectedProcedure, readProcedure, router } from "../init.ts";
import { reason } from "../input-schemas.ts";

/** A request indexes new events for at most this long, and leaves the rest to the workers. */
const INDEXING_MS = 10_000;

/** Indexing first makes the list current. */
async function readQuietOrders(sql: SqlPool): Promise<QuietOrders> {
  const untilMs = performance.now() + INDEXING_MS;
  while ((await indexOrders(sql, { waits: true })) && performance.now() < untilMs);
  return listQuietOrders(sql);
}

/** A full sample takes a few tenths of a second. A few orders are read again for each request. */
const PROCESS_REUSE_MS = 30_000;
const PROCESS_FEW_ORDERS = 300;

export const choreographyRouter = router({
  /** The graph of producers and consumers, from charts, routes and the last day's traffic. */
  get: readProcedure().query(({ ctx }) => getChoreography(ctx.prisma)),

  /** What follows what among the observed orders, and the state of their receivers. */
  process: readProcedure().query(async ({ ctx }) => {
    if (ctx.actor.machines !== undefined) throw new NotByMachineError("the map");
    const [process, state] = await Promise.all([
      ctx.reads.share("process", () => getProcess(ctx), {
        reuseMs: PROCESS_REUSE_MS,
        isKept: ({ sampled }) => sampled > PROCESS_FEW_ORDERS,
      }),
      getProcessState(ctx),
    ]);
    return { ...process, ...state };
  }),

  /** The observed orders that have gone quiet, by their last event. */
  quiet: readProcedure().query(({ ctx }) => {
    if (ctx.actor.machines !== undefined) throw new NotByMachineError("the map");
    return ctx.reads.share("quiet orders", () => readQuietOrders(fromPgPool(ctx.pool)));
  }),

  /** Resolve the incident of overtaken orders that a subject belongs to, if it still has `count` orders. */
  resolveOrders: protectedProcedure("resolve")
    .input(z.object({ subject: z.string().min(1).max(2_048), count: z.number().int(), reason }))
    .mutation(async ({ ctx, input }) => {
      const request = { ...input, actor: ctx.actor.email };
      const resolved = await resolveOvertakenOrders(fromPgPool(ctx.pool), request);
      ctx.reads.clear();
      return resolved;
    }),

  /** A few orders in progress, whose paths the page offers. */
  inProgress: readProcedure().query(({ ctx }) => {
    if (ctx.actor.machines !== undefined) throw new NotByMachineError("the map");
    return listInProgress(ctx.prisma);
  }),

  /** The envelopes of a subject's story with their consumers, and where it waits or has failed. */
  path: readProcedure()
    .input(
      z.object({
        subject: z.string().min(1).max(2_048),
        machineId: z.string().min(1).max(2_048).optional(),
      }),
    )
    .query(({ ctx, input }) => {
      if (ctx.actor.machines !== undefined) throw new NotByMachineError("the map");
      return getSubjectPath(ctx, input.subject, input.machineId);
    }),
});
