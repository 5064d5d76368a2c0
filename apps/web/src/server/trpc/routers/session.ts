import { TRPCError } from "@trpc/server";
import { router, selfProcedure } from "../init.ts";

export const sessionRouter = router({
  /**
   * The signed-in user and their permissions. Use it to show or hide buttons, never for authorization. It bypasses the
   * actor cache, since a page keeps the result while it is open.
   */
  me: selfProcedure.query(async ({ ctx }) => {
    const actor = await ctx.findActorNow();
    if (actor === undefined)
      throw new TRPCError({ code: "UNAUTHORIZED", message: "sign in first" });
    return actor;
  }),
});
