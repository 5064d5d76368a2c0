import { afterAll, beforeAll, expect, it } from "vitest";
import {
  AUDIT_GENESIS_HASH,
  auditHash,
  findBrokenRow,
} from "../../../operations/audit/audit-chain.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import { planErasure } from "../erasure/plan-erasure.ts";
import { runErasure } from "../erasure/run-erasure.ts";
import { fromPg, fromPgPool, type SqlPool } from "../sql.ts";
import { appendAudit } from "./append-audit.ts";
import { listAudit } from "./list-audit.ts";

let database: TestDatabase;
let sql: SqlPool;
let erasureId: string;

const entryOf = (subject: string) => ({
  actor: "ada",
  action: "send",
  target: `instance ship/${subject}`,
  reason: "asked",
  outcome: "done",
  detail: { payload: { note: "a\u0000b" } },
});
const chain = () => listAudit(sql, { limit: 100 });

/** Append an entry in the format of release 0.2.0. */
async function appendOld(subject: string): Promise<void> {
  const last = (await chain()).at(-1);
  const { detail, ...entry } = entryOf(subject);
  const seq = String(Number(last?.seq ?? 0) + 1);
  const prevHash = last?.hash ?? AUDIT_GENESIS_HASH;
  const row = {
    seq,
    at: "2026-01-01T00:00:00.000000Z",
    ...entry,
    detail: JSON.stringify(detail),
    prevHash,
  };
  await database.pool.query(
    "INSERT INTO sagascope.audit VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)",
    [...Object.values(row), auditHash(row)],
  );
}

beforeAll(async () => {
  database = await createTestDatabase();
  sql = fromPgPool(database.pool);
  for (const subject of ["gone-1", "kept-1"]) {
    await appendOld(subject);
    await sql.transaction("audit", (tx) => appendAudit(tx, [entryOf(subject)]));
  }
  const { id, hash, plan } = await planErasure(sql, { subjects: ["gone-1"], actor: "ada" });
  expect(plan?.remaining.auditEntries).toBe(1);
  erasureId = (await runErasure(sql, { id, hash, actor: "ada", reason: "request" })).id;
  await appendOld("kept-1");
});
afterAll(() => database.drop());

it("an audit hash chain that mixes old-format, new-format and erased entries passes verification, even by an older Sagascope version", async () => {
  const rows = await chain();
  expect(rows.map(({ value }) => value && typeof value)).toEqual([
    null,
    "string",
    null,
    "object",
    "object",
    null,
  ]);
  expect(findBrokenRow(rows)).toBeUndefined();
  const stored = rows.map(({ value: _unknown, chained, ...row }) => ({ ...row, ...chained }));
  expect(findBrokenRow(stored)).toBeUndefined();
});

it("an erasable audit entry is read back unchanged, and tampering with its erasable fields fails verification", async () => {
  const rows = await chain();
  const { detail, ...entry } = entryOf("kept-1");
  expect(rows[3]).toMatchObject({ ...entry, detail: JSON.stringify(detail) });
  expect(findBrokenRow(rows.map((row) => (row.seq === "4" ? { ...row, reason: "x" } : row)))).toBe(
    "4",
  );
});

it.each([
  ["a changed reason", "UPDATE sagascope.audit_value SET reason = 'other' WHERE seq = 4", "4"],
  ["a changed payload", "UPDATE sagascope.audit_value SET detail = '{}' WHERE seq = 4", "4"],
  ["a deleted value", "DELETE FROM sagascope.audit_value WHERE seq = 4", "4"],
  [
    "a value added to an old entry",
    "INSERT INTO sagascope.audit_value VALUES (3, 's', 't', 'r', '{}')",
    "3",
  ],
  [
    "an old entry shown as erased",
    "INSERT INTO sagascope.audit_value (seq, erasure_id) VALUES (3, '$ID')",
    "3",
  ],
  [
    "a value that no erasure lists",
    "UPDATE sagascope.audit_value SET (salt, target, reason, detail, erasure_id) = (NULL, NULL, NULL, NULL, '$ID') WHERE seq = 4",
    "4",
  ],
])("audit chain verification detects %s", async (_what, statement, seq) => {
  const connection = await database.pool.connect();
  try {
    await connection.query(
      `BEGIN; SET LOCAL session_replication_role = replica; ${statement.replace("$ID", erasureId)}`,
    );
    expect(findBrokenRow(await listAudit(fromPg(connection), { limit: 100 }))).toBe(seq);
  } finally {
    connection.release(true);
  }
});

it.each([
  "UPDATE sagascope.audit_value SET reason = 'x' WHERE seq = 4",
  "DELETE FROM sagascope.audit_value",
])("the append-only guard on audit values refuses %s", (statement) =>
  expect(database.pool.query(statement)).rejects.toThrow("append-only"),
);
