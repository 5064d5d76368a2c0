import { addressOf } from "../../../projects/searchable-fields.ts";
import type { Sql } from "../sql.ts";

const FIND = `
  SELECT a.machine_id AS "machineId", a.subject, f.field
  FROM sagascope.searchable_field f
  JOIN sagascope.instance_address a ON a.field_id = f.id AND a.digest = sagascope.address_digest(f.salt, $1)
  WHERE NOT f.retired ORDER BY a.subject, a.machine_id, f.field LIMIT $2`;

/** An instance that has an e-mail address in one of its searchable fields. */
export interface AddressMatch {
  readonly machineId: string;
  readonly subject: string;
  readonly field: string;
}

/**
 * The instances that have exactly this e-mail address, masked or not; none if the text is not an address. The index
 * follows a step by about a second, and is incomplete during a backfill.
 */
export async function findInstancesByAddress(
  sql: Sql,
  text: string,
  limit?: number,
): Promise<readonly AddressMatch[]> {
  const address = addressOf(text);
  if (address === undefined) return [];
  return sql.query<AddressMatch>("find instances by address", FIND, [address, limit ?? null]);
}
