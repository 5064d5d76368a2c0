import { z } from "zod";
import { endSessions, getAccount, listSessions } from "../../people/account.ts";
import { router, selfProcedure } from "../init.ts";
import { id } from "../input-schemas.ts";

/** A user's own account. better-auth handles passwords and second factors, under `/api/auth`. */
export const accountRouter = router({
  get: selfProcedure.query(({ ctx }) => getAccount(ctx.prisma, ctx.actor)),

  sessions: selfProcedure.query(({ ctx }) => listSessions(ctx.prisma, ctx.actor)),

  endSession: selfProcedure
    .input(z.object({ id }))
    .mutation(({ ctx, input }) => endSessions(ctx.prisma, ctx.actor, input)),

  endOtherSessions: selfProcedure.mutation(({ ctx }) =>
    endSessions(ctx.prisma, ctx.actor, "others"),
  ),
});
