import { createHash } from "node:crypto";
import type pg from "pg";
import { unseal } from "../../../packages/core/src/kernel/seal/seal.ts";
import { TEST_SEAL_KEYS } from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { CUSTOMERS } from "./customers.ts";

const TABLES = `
  SELECT relname AS name FROM pg_class
  WHERE relnamespace = 'sagascope'::regnamespace AND relkind IN ('r', 'p') AND NOT relispartition`;

/** A row of any table. */
export interface StoredRow {
  readonly table: string;
  readonly columns: Readonly<Record<string, unknown>>;
  /** Every column, with sealed copies opened, and each digest of an address replaced by that address. */
  readonly text: string;
}

/** Read the whole schema, as the catalogue lists it. */
export async function readAllRows(pool: pg.Pool): Promise<StoredRow[]> {
  const fields = await pool.query("SELECT salt FROM sagascope.searchable_field");
  const addresses = new Map(
    fields.rows.flatMap(({ salt }) =>
      CUSTOMERS.map(({ email }) => {
        const hash = createHash("sha256").update(salt.replaceAll("-", ""), "hex").update(email);
        return [hash.digest("hex"), email] as const;
      }),
    ),
  );
  const rows: StoredRow[] = [];
  for (const { name: table } of (await pool.query(TABLES)).rows) {
    for (const columns of (await pool.query(`SELECT * FROM sagascope."${table}"`)).rows) {
      const values = Object.entries(columns).map(([name, value]) => {
        if (name === "key" && addresses.has(String(value).slice(1)))
          return addresses.get(String(value).slice(1));
        if (!Buffer.isBuffer(value)) return value;
        if (name.endsWith("sealed"))
          return Buffer.from(unseal(TEST_SEAL_KEYS, value, columns.id)).toString();
        return addresses.get(value.toString("hex")) ?? value.toString();
      });
      rows.push({ table, columns, text: JSON.stringify(values) });
    }
  }
  return rows;
}
