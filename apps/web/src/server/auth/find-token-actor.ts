import { findTokenGrant } from "@sagascope/core/internal";
import type { Sql } from "@sagascope/core/postgres";
import { type Actor, actorInRole } from "../access/actor.ts";
import type { Role } from "../access/permissions.ts";

/** The console role that each token scope grants, most privileged first. Other scopes grant no role. */
export const ROLE_BY_SCOPE: readonly (readonly [scope: string, role: Role])[] = [
  ["administer", "admin"],
  ["operate", "responder"],
  ["read", "viewer"],
];

/**
 * The actor for a valid API token, which the audit log identifies by the token's name. Undefined if its scopes grant no
 * console role.
 */
export async function findTokenActor(sql: Sql, token: string): Promise<Actor | undefined> {
  const found = await findTokenGrant(sql, token);
  const [, role] = ROLE_BY_SCOPE.find(([scope]) => found?.scopes.includes(scope)) ?? [];
  if (found === undefined || role === undefined) return undefined;
  const { id, name, limits } = found;
  if (limits !== undefined && role === "admin") return undefined; // administration cannot be limited to machines, so a limited admin token is refused
  return {
    ...actorInRole({ id, name, email: `token:${name}` }, role),
    tokenId: id,
    ...(limits && { machines: limits.machines }),
  };
}
