import { findTokenGrant } from "@sagascope/core/internal";
import type { Sql } from "@sagascope/core/postgres";
import { type Actor, actorInRole } from "../access/actor.ts";
import { ROLE_BY_SCOPE } from "../access/permissions.ts";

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
