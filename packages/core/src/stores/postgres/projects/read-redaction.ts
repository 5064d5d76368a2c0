import {
  createDisplayRedaction,
  type ShownAndStored,
  type StoredRule,
} from "../../../projects/redaction-rules.ts";
import type { Sql } from "../sql.ts";
import { readDeclaredNames } from "./read-declared-names.ts";

const READ_RULES = `
  SELECT nullif(machine_id, '') AS "machineId", settings FROM sagascope.redaction_rule
  ORDER BY project, machine_id`;

/** The redaction for display, from the rules of every project in this database. */
export async function readDisplayRedaction(sql: Sql): Promise<ShownAndStored> {
  const rows = await sql.query<{ readonly machineId: string | null; readonly settings: unknown }>(
    "read redaction",
    READ_RULES,
  );
  const rules = rows.map(
    ({ machineId, settings }): StoredRule => ({ machineId: machineId ?? undefined, settings }),
  );
  const names = await readDeclaredNames(sql);
  return createDisplayRedaction(rules, () => names);
}
