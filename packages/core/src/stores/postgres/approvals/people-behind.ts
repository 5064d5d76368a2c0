import { approvalRefused, type ConsoleAccount } from "../../../operations/approval.ts";
import { findTokenOwners } from "../access/find-token-owners.ts";
import type { Sql } from "../sql.ts";

/**
 * The ids of the users that an account counts as.
 *
 * @throws {OperationRefusedError} for a token that descends from no user, because its holder could be on both sides
 */
export async function peopleBehind(
  sql: Sql,
  { id, tokenId }: ConsoleAccount,
): Promise<readonly string[]> {
  const people = tokenId === undefined ? [id] : await findTokenOwners(sql, tokenId);
  if (people.length > 0) return people;
  throw approvalRefused(
    "this token belongs to no user, so it cannot request or give approval; use one that was created in the console",
  );
}
