import { siblingsOf } from "@sagascope/core/internal/siblings";
import { z } from "zod";
import { env } from "../../env.ts";
import { PAGES_MAX, search } from "../../reads/search/search.ts";
import { askSibling, type SiblingAnswer } from "../../siblings/ask-sibling.ts";
import { onBehalfOf, siblingUserSchema, viewOfUser } from "../../siblings/sibling-user.ts";
import { protectedProcedure, readProcedure, router } from "../init.ts";

const text = z.string().max(1_024);

export const searchRouter = router({
  /** Search all kinds of data, subjects first: the best matches, or one page of all. */
  all: readProcedure()
    .input(z.object({ text, page: z.int().min(0).lt(PAGES_MAX).optional() }))
    .query(({ ctx, input }) =>
      search(ctx.prisma, input.text, ctx.actor.machines !== undefined, input.page),
    ),

  /** The names of the other consoles that can be searched. */
  siblings: protectedProcedure("view").query(() => siblingsOf(env()).map(({ name }) => name)),

  /** Search one sibling for the signed-in user. The result depends on the user, so it is never shared. */
  sibling: protectedProcedure("view")
    .input(z.object({ name: z.string().max(40), text }))
    .query(
      ({ ctx, input }): Promise<SiblingAnswer> =>
        onBehalfOf(ctx.actor, input.name, (sibling, user) =>
          askSibling(sibling, { text: input.text, ...user }),
        ),
    ),

  /** The search that a sibling console calls on behalf of its user, within that user's limits. */
  forUser: protectedProcedure("view")
    .input(siblingUserSchema.extend({ text }))
    .query(async ({ ctx, input }) => {
      const view = await viewOfUser(ctx.actor, input);
      return view && search(view.prisma, input.text, view.machines !== undefined);
    }),
});
