// How a user of one console is represented on a sibling.
import { type Sibling, type SiblingFailure, siblingsOf } from "@sagascope/core/internal/siblings";
import { TRPCError } from "@trpc/server";
import { z } from "zod";
import { type Actor, mayDo } from "../access/actor.ts";
import { type DatabaseHandles, narrowDatabase } from "../access/narrow-database.ts";
import { findUserActor } from "../auth/find-actor.ts";
import { database } from "../database/database.ts";
import { env } from "../env.ts";

export const siblingUserSchema = z.object({
  email: z.string().max(320),
  machines: z.array(z.string().max(256)).max(1_000).nullish(),
});

/** The user on whose behalf a console asks its sibling. */
export interface SiblingUser {
  /** The user's verified email address, which identifies their account on the console being asked. */
  readonly email: string;
  /** The machines that the user's role on the requesting console is limited to; absent if unrestricted. */
  readonly machines?: readonly string[] | null;
}

/** On the requesting console: ask the named sibling for the signed-in user, if that user may. */
export async function onBehalfOf<Answer>(
  actor: Actor,
  name: string,
  ask: (sibling: Sibling, user: SiblingUser) => Promise<Answer>,
): Promise<Answer | SiblingFailure> {
  const sibling = siblingsOf(env()).find((one) => one.name === name);
  if (sibling === undefined) return { failed: "it is not listed in SAGASCOPE_SIBLINGS" };
  if (actor.tokenId !== undefined) return { failed: "API tokens cannot search siblings" };
  // Require a verified email address. Self-registration accepts any address, so a user could otherwise impersonate
  // a user of the sibling console.
  const user = await database().prisma.user.findUnique({ where: { id: actor.id } });
  if (!user?.emailVerified) return { failed: "your email address is not verified" };
  return ask(sibling, { email: user.email, machines: actor.machines });
}

/** This console's database as a sibling's user may see it. */
interface UserView extends DatabaseHandles {
  /** The machines that it is limited to; undefined if it is not. */
  readonly machines?: readonly string[];
}

/**
 * On the console being asked: limit the database to the machines allowed by all of the token, the user's role here, and
 * their role on the requesting console. Naming a user can therefore only narrow what the token could read anyway.
 *
 * @returns null if the user has no account here or may not view anything, without revealing which
 * @throws {TRPCError} unless the caller has an API token
 */
export async function viewOfUser(
  token: Actor,
  { email, machines }: SiblingUser,
): Promise<UserView | null> {
  if (token.tokenId === undefined)
    throw new TRPCError({ code: "FORBIDDEN", message: "this needs an API token" });
  const { prisma, pool } = database();
  const account = await prisma.user.findUnique({ where: { email: email.toLowerCase() } });
  const user = account === null ? undefined : await findUserActor(prisma, account);
  if (!mayDo(user, "view")) return null;
  const [first, ...others] = [token.machines, user?.machines, machines ?? undefined].filter(
    (limit) => limit !== undefined,
  );
  if (first === undefined) return { prisma, pool };
  const common = first.filter((machine) => others.every((limit) => limit.includes(machine)));
  return common.length === 0 ? null : { ...narrowDatabase(pool, common), machines: common };
}
