import { type Actor, mayDo } from "../access/actor.ts";
import { type DatabaseHandles, narrowDatabase } from "../access/narrow-database.ts";
import { findUserActor } from "../auth/find-actor.ts";
import { type SearchAnswer, search } from "../reads/search/search.ts";

/** A search that a sibling console requests on behalf of one of its users. */
export interface UserSearch {
  readonly text: string;
  /** The user's verified email address, which identifies their account on the console being searched. */
  readonly email: string;
  /** The machines that the user's role on the requesting console is limited to; absent if unrestricted. */
  readonly machines?: readonly string[];
}

/**
 * Search this console's database on behalf of a sibling console's user. Results are limited to the machines allowed by
 * all of: the token, the user's role here, and their role on the requesting console. Naming a user can therefore only
 * narrow what the token could read anyway. Never queries this console's own siblings.
 *
 * @param db - not yet limited to any machines
 * @returns null if the user has no account here or may not view anything, without revealing which
 */
export async function searchForUser(
  db: DatabaseHandles,
  token: Actor,
  { text, email, machines }: UserSearch,
): Promise<SearchAnswer | null> {
  const account = await db.prisma.user.findUnique({ where: { email: email.toLowerCase() } });
  const user = account === null ? undefined : await findUserActor(db.prisma, account);
  if (!mayDo(user, "view")) return null;
  const [first, ...others] = [token.machines, user?.machines, machines].filter(
    (limit) => limit !== undefined,
  );
  if (first === undefined) return search(db.prisma, text);
  const common = first.filter((machine) => others.every((limit) => limit.includes(machine)));
  return common.length === 0 ? null : search(narrowDatabase(db.pool, common).prisma, text);
}
