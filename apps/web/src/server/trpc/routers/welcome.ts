import { z } from "zod";
import { PASSWORD_LENGTH_MAX, PASSWORD_LENGTH_MIN } from "@/lib/password-length.ts";
import { AccessRefusedError } from "../../access/errors.ts";
import { auth } from "../../auth/auth.ts";
import { requirePasswords } from "../../auth/passwords-off.ts";
import { env } from "../../env.ts";
import { countRateLimitedAttempt } from "../../limits/limits.ts";
import { acceptLink, findLink } from "../../people/invitations.ts";
import { createFirstAdmin, isInviteOpen } from "../../welcome/create-first-admin.ts";
import { openProcedure, router } from "../init.ts";

const LINKS_PER_MINUTE = 20; // attempts per IP address; far too few to guess a 256-bit secret

const token = z.string().min(1).max(200);
const password = z
  .string()
  .min(PASSWORD_LENGTH_MIN, `at least ${PASSWORD_LENGTH_MIN} characters`)
  .max(PASSWORD_LENGTH_MAX);

const adminInput = z.object({
  token,
  name: z.string().trim().min(1, "enter a name").max(100),
  email: z.email("enter an e-mail address").max(200),
  /** Not used if passwords are turned off. */
  password: password.optional(),
});

export const welcomeRouter = router({
  /** Whether the first admin can still be created. */
  isOpen: openProcedure.query(({ ctx }) => isInviteOpen(ctx.prisma)),

  /** Create the first admin with the one-time secret. */
  createAdmin: openProcedure.input(adminInput).mutation(async ({ ctx, input }) => {
    await countRateLimitedAttempt(ctx.pool, {
      what: "link",
      who: ctx.address,
      perMinute: LINKS_PER_MINUTE,
    });
    const { password: chosen, ...who } = input;
    let passwordHash: string | undefined;
    if (!env().SAGASCOPE_OIDC_ONLY) {
      if (chosen === undefined) throw new AccessRefusedError("enter a password");
      passwordHash = await hashOf(chosen);
    }
    return { userId: await createFirstAdmin(ctx.prisma, { ...who, passwordHash }) };
  }),

  /** The available sign-in methods, for the sign-in page. */
  ways: openProcedure.query(() => {
    const { SAGASCOPE_OIDC_ISSUER, SAGASCOPE_OIDC_NAME, SAGASCOPE_SIGN_UP_ROLE } = env();
    return {
      companyName: SAGASCOPE_OIDC_ISSUER === undefined ? undefined : SAGASCOPE_OIDC_NAME,
      mayRegister: SAGASCOPE_SIGN_UP_ROLE !== undefined,
      isSsoOnly: env().SAGASCOPE_OIDC_ONLY,
      hasGroupRoles: env().SAGASCOPE_OIDC_GROUP_ROLES !== undefined,
    };
  }),

  /** The user that a one-time link is for; null if the link is not valid. */
  link: openProcedure.input(z.object({ token })).mutation(async ({ ctx, input }) => {
    await countRateLimitedAttempt(ctx.pool, {
      what: "link",
      who: ctx.address,
      perMinute: LINKS_PER_MINUTE,
    });
    requirePasswords();
    return (await findLink(ctx.prisma, input.token)) ?? null;
  }),

  /** Set a password through a one-time link. */
  acceptLink: openProcedure
    .input(z.object({ token, password }))
    .mutation(async ({ ctx, input }) => {
      await countRateLimitedAttempt(ctx.pool, {
        what: "link",
        who: ctx.address,
        perMinute: LINKS_PER_MINUTE,
      });
      requirePasswords();
      return acceptLink(ctx.prisma, {
        token: input.token,
        passwordHash: await hashOf(input.password),
      });
    }),
});

async function hashOf(chosen: string): Promise<string> {
  const { password: hasher } = await auth().$context;
  return hasher.hash(chosen);
}
