import { z } from "zod";
import { pinPlace, visitPlace } from "../../operations/remembered-place.ts";
import { listPlaces, placeSchema } from "../../reads/places/list-places.ts";
import { protectedProcedure, router } from "../init.ts";

/** A user's private recent and pinned pages. */
export const placesRouter = router({
  list: protectedProcedure("view").query(({ ctx }) => listPlaces(ctx.prisma, ctx.actor)),

  visit: protectedProcedure("view")
    .input(placeSchema)
    .mutation(({ ctx, input }) => visitPlace(ctx.prisma, ctx.actor, input)),

  pin: protectedProcedure("view")
    .input(placeSchema.extend({ pinned: z.boolean() }))
    .mutation(({ ctx, input }) => pinPlace(ctx.prisma, ctx.actor, input)),
});
