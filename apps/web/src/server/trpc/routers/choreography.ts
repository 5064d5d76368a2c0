import { listQuietOrders } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { z } from "zod";
import { NotByMachineError } from "../../access/errors.ts";
import { getChoreography } from "../../reads/choreography/get-choreography.ts";
import { getSubjectPath } from "../../reads/choreography/get-subject-path.ts";
import { readProcedure, router } from "../init.ts";

/** Judging many orders takes a second or two, so that result is reused. A few are judged again for each request. */
const QUIET_REUSE_MS = 60_000;
const FEW_ORDERS = 500;

export const choreographyRouter = router({
  /** The graph of producers and consumers, from charts, routes and the last day's traffic. */
  get: readProcedure().query(({ ctx }) => getChoreography(ctx.prisma)),

  /** The observed orders that have gone quiet, by their last event. */
  quiet: readProcedure().query(({ ctx }) => {
    if (ctx.actor.machines !== undefined) throw new NotByMachineError("the map");
    return ctx.reads.share("quiet orders", () => listQuietOrders(fromPg(ctx.pool)), {
      reuseMs: QUIET_REUSE_MS,
      isKept: ({ judged }) => judged > FEW_ORDERS,
    });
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
