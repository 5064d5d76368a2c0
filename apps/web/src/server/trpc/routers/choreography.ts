import { z } from "zod";
import { NotByMachineError } from "../../access/errors.ts";
import { getChoreography } from "../../reads/choreography/get-choreography.ts";
import { getSubjectPath } from "../../reads/choreography/get-subject-path.ts";
import { readProcedure, router } from "../init.ts";

export const choreographyRouter = router({
  /** The graph of producers and consumers, from charts, routes and the last day's traffic. */
  get: readProcedure().query(({ ctx }) => getChoreography(ctx.prisma)),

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
