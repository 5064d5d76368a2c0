import { findTokenOwners } from "@sagascope/core/internal";
import type { Sql } from "@sagascope/core/postgres";
import { isAllowed } from "./permissions.ts";

const FIND_ROLES = `
  SELECT u.role, r.permissions FROM sagascope."user" u LEFT JOIN sagascope.role r ON r.name = u.role
  WHERE u.id = ANY ($1::text[]) AND u.banned IS NOT TRUE`;

interface Owner {
  readonly role: string | null;
  /** The permissions of a custom role; null for a built-in role. */
  readonly permissions: readonly string[] | null;
}

/**
 * Whether every owner of a token (see `findTokenOwners`) currently has the `unseal` permission. True for a token
 * created with the CLI, which has no owner: its creator could read the database anyway.
 */
export async function ownersMayUnseal(sql: Sql, tokenId: string): Promise<boolean> {
  const ids = await findTokenOwners(sql, tokenId);
  if (ids.length === 0) return true;
  const owners = await sql.query<Owner>("find roles of token owners", FIND_ROLES, [ids]);
  const allowed = owners.filter(
    ({ role, permissions }) => isAllowed(role, "unseal") || permissions?.includes("unseal"),
  );
  return allowed.length === ids.length;
}
