import { findOpeningKey } from "../../kernel/seal/seal.ts";
import type { SealKeyRing } from "../../kernel/seal/seal-key-ring.ts";
import type { Sql } from "./sql.ts";

/** The `sealed` column of a table with a text `id`. */
export interface SealedColumn {
  readonly table: string;
  /** The name under which reports count this column's values. */
  readonly kind: SealedKind;
  /** The additional authenticated data that binds a sealed value to its row. */
  readonly aadOf: (id: string) => string;
  /** An SQL expression for the id of the key that sealed a row. */
  readonly keyId: string;
  /** An SQL condition: whether an operator has accepted the loss of a row's key. */
  readonly isLost: string;
  /** Additional SQL assignments to make when resealing. */
  readonly onReseal: string;
  /** Another column of the row that is written with the same key and associated data, and resealed with it. */
  readonly companion?: string;
}

/** The kinds of sealed data. */
export type SealedKind = "letters" | "channels";

/** A number of sealed values of each kind. */
export type SealedCounts = Readonly<Record<SealedKind, number>>;

/** SQL for the id of the key that sealed a value. */
export const keyIdIn = (bytes: string): string =>
  `encode(substring(${bytes} FROM 3 FOR get_byte(${bytes} || '\\x0000'::bytea, 1)), 'escape')`;

/** The originals of dead letters. */
export const SEALED_LETTERS: SealedColumn = {
  table: "dead_letter",
  kind: "letters",
  aadOf: (id) => id,
  keyId: "seal_key_id",
  isLost: "seal_key_lost IS NOT NULL",
  onReseal: `, seal_key_id = ${keyIdIn("s.sealed")}, seal_key_lost = NULL`,
  companion: "original_sealed",
};

/** The secrets of alert channels. Their loss cannot be accepted: they must be entered again. */
export const SEALED_CHANNELS: SealedColumn = {
  table: "alert_channel",
  kind: "channels",
  aadOf: (id) => `alert channel ${id}`,
  keyId: keyIdIn("sealed"),
  isLost: "false",
  onReseal: "",
};

/** Everything that the seal keys encrypt. Rotation, listing and key checks all work from this list. */
export const SEALED_COLUMNS: readonly SealedColumn[] = [SEALED_LETTERS, SEALED_CHANNELS];

/** The counts of an unused key. */
export const NOTHING_SEALED: SealedCounts = { letters: 0, channels: 0 };

/** The number of a column's values by key id, without decrypting them. */
function countSealed(
  sql: Sql,
  { table, keyId }: SealedColumn,
): Promise<readonly { readonly keyId: string; readonly count: number }[]> {
  return sql.query(
    "list seal key counts",
    `SELECT ${keyId} AS "keyId", count(*)::int AS count FROM sagascope.${table} WHERE sealed IS NOT NULL GROUP BY 1 ORDER BY 1`,
  );
}

/** The number of sealed values of each kind, by key id. */
export async function countAllSealed(sql: Sql): Promise<ReadonlyMap<string, SealedCounts>> {
  const counts = new Map<string, SealedCounts>();
  for (const column of SEALED_COLUMNS)
    for (const { keyId, count } of await countSealed(sql, column))
      counts.set(keyId, { ...NOTHING_SEALED, ...counts.get(keyId), [column.kind]: count });
  return counts;
}

/** A key in use that is missing from the ring or has a different secret there. */
export interface UnusableKey {
  readonly keyId: string;
  readonly kind: SealedKind;
}

/**
 * Find unusable keys by decrypting a sample. Two values are tried per column and key id, because different secrets may
 * have been used under one id. Rows whose key loss was accepted are ignored.
 */
export async function sampleSealed(
  sql: Sql,
  ring: SealKeyRing,
  columns: readonly SealedColumn[] = SEALED_COLUMNS,
): Promise<readonly UnusableKey[]> {
  const unusable: UnusableKey[] = [];
  for (const { table, kind, keyId, isLost, aadOf } of columns) {
    const samples = await sql.query<{ keyId: string; id: string; sealed: Uint8Array }>(
      "list seal key samples",
      `SELECT k.key_id AS "keyId", t.id, t.sealed
       FROM (SELECT ${keyId} AS key_id, min(id) AS first, max(id) AS last FROM sagascope.${table}
             WHERE sealed IS NOT NULL AND NOT (${isLost}) GROUP BY 1) k
       JOIN sagascope.${table} t ON t.id IN (k.first, k.last) ORDER BY 1`,
    );
    const failing = samples.filter(
      ({ id, sealed }) => findOpeningKey(ring, sealed, aadOf(id)) === undefined,
    );
    for (const id of new Set(failing.map((sample) => sample.keyId)))
      unusable.push({ keyId: id, kind });
  }
  return unusable;
}
