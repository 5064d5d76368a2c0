import { TRPCError } from "@trpc/server";
import { z } from "zod";
import { database } from "../../database/database.ts";
import { env } from "../../env.ts";
import { search } from "../../reads/search/search.ts";
import { askSibling, type SiblingAnswer } from "../../siblings/ask-sibling.ts";
import { searchForUser } from "../../siblings/search-for-user.ts";
import { siblingsOf } from "../../siblings/sibling-settings.ts";
import { protectedProcedure, readProcedure, router } from "../init.ts";

const text = z.string().max(1_024);

export const searchRouter = router({
  /** Search all kinds of data, subjects first. */
  all: readProcedure()
    .input(z.object({ text }))
    .query(({ ctx, input }) => search(ctx.prisma, input.text)),

  /** The names of the other consoles that can be searched. */
  siblings: protectedProcedure("view").query(() => siblingsOf(env()).map(({ name }) => name)),

  /** Search one sibling for the signed-in user. The result depends on the user, so it is never shared. */
  sibling: protectedProcedure("view")
    .input(z.object({ name: z.string().max(40), text }))
    .query(async ({ ctx: { actor }, input }): Promise<SiblingAnswer> => {
      const sibling = siblingsOf(env()).find(({ name }) => name === input.name);
      if (sibling === undefined) return { failed: "it is not listed in SAGASCOPE_SIBLINGS" };
      if (actor.tokenId !== undefined) return { failed: "API tokens cannot search siblings" };
      // Require a verified email address. Self-registration accepts any address, so a user could otherwise impersonate
      // a user of the sibling console.
      const user = await database().prisma.user.findUnique({ where: { id: actor.id } });
      if (!user?.emailVerified) return { failed: "your email address is not verified" };
      return askSibling(sibling, { text: input.text, email: user.email, machines: actor.machines });
    }),

  /**
   * The search that a sibling console calls on behalf of its user. A separate procedure rather than an option of `all`,
   * because an older console would ignore the option and return results without the user's limits.
   */
  forUser: protectedProcedure("view")
    .input(
      z.object({
        text,
        email: z.string().max(320),
        machines: z.array(z.string().max(256)).max(1_000).nullish(),
      }),
    )
    .query(({ ctx: { actor }, input }) => {
      if (actor.tokenId === undefined)
        throw new TRPCError({ code: "FORBIDDEN", message: "this needs an API token" });
      return searchForUser(database(), actor, { ...input, machines: input.machines ?? undefined });
    }),
});
