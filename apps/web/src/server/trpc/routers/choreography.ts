import { getChoreography } from "../../reads/choreography/get-choreography.ts";
import { readProcedure, router } from "../init.ts";

export const choreographyRouter = router({
  /** The graph of producers and consumers, from charts, routes and the last day's traffic. */
  get: readProcedure().query(({ ctx }) => getChoreography(ctx.prisma)),
});
