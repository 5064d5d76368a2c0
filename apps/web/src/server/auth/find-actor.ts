import type { PrismaClient } from "@sagascope/database";
import type { Actor } from "../access/actor.ts";
import { findRole } from "../access/find-role.ts";
import { database } from "../database/database.ts";
import { env } from "../env.ts";
import { findSession } from "./find-session.ts";
import { mustEnrol } from "./second-factor-rule.ts";

/** The user of the request's session; undefined if the session is invalid or the role does not exist. */
export async function findActor(headers: Headers): Promise<Actor | undefined> {
  const session = await findSession(headers);
  if (!session) return undefined;
  const actor = await findUserActor(database().prisma, session.user);
  return actor && { ...actor, sessionId: session.session.id };
}

interface StoredUser extends Pick<Actor, "id" | "name" | "email"> {
  readonly role?: string | null;
  readonly banned?: boolean | null;
  readonly twoFactorEnabled?: boolean | null;
}

/**
 * The actor for a user, with their current permissions; undefined if the user is disabled or their role does not exist.
 */
export async function findUserActor(
  prisma: PrismaClient,
  { id, name, email, role, banned, twoFactorEnabled }: StoredUser,
): Promise<Actor | undefined> {
  const grant = banned ? undefined : await findRole(prisma, role);
  if (grant === undefined) return undefined;
  const actor: Actor = { id, name, email, ...grant };
  if (env().SAGASCOPE_OIDC_ONLY) return actor; // the issuer checks second factors
  const needsEnrolment = await mustEnrol(prisma, env().SAGASCOPE_REQUIRE_TOTP, {
    ...actor,
    hasSecondFactor: twoFactorEnabled === true,
  });
  return needsEnrolment ? { ...actor, mustEnrol: true } : actor;
}
