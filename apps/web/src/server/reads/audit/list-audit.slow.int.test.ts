import { appendAudit } from "@sagascope/core/internal";
import { fromPgPool } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { callerAs } from "../../trpc/testing/caller-as.ts";
import { verifyAudit } from "./verify-audit.ts";

let database: WebTestDatabase;

beforeAll(async () => {
  database = await openTestDatabase();
  const entry = (number: number) => ({
    actor: number % 2 === 0 ? "mara@shop.example" : "jonas@shop.example",
    action: number === 5 ? "resolve" : "replay",
    target: `dead letter l-${number}`,
    reason: `because of "${number}"`,
    outcome: "processed",
    detail: { subject: `order-${number}`, token: "hunter2" },
  });
  await fromPgPool(database.pool).transaction("seed audit", (sql) =>
    appendAudit(sql, [1, 2, 3, 4, 5].map(entry)),
  );
});
afterAll(() => database.drop());

const audit = () => callerAs("viewer", database).audit;
const seqsOf = async (input: { filter?: object; cursor?: string; limit?: number }) => {
  const { rows, nextCursor, count } = await audit().list({ filter: {}, ...input });
  return { seqs: rows.map(({ seq }) => seq), nextCursor, count };
};

describe("audit.list", () => {
  it("paginates, newest first", async () => {
    expect(await seqsOf({ limit: 3 })).toEqual({
      seqs: ["5", "4", "3"],
      nextCursor: "3",
      count: 5,
    });
    expect(await seqsOf({ limit: 3, cursor: "3" })).toEqual({
      seqs: ["2", "1"],
      nextCursor: undefined,
      count: 5,
    });
  });

  it.each([
    [{ actor: "mara@shop.example" }, ["4", "2"]],
    [{ action: "resolve" }, ["5"]],
    [{ q: "L-3" }, ["3"]],
    [{ q: 'of "2"' }, ["2"]],
    [{ q: "ORDER-4" }, ["4"]],
    [{ q: "never" }, []],
    [{ q: "l_3" }, []],
    [{ q: "%" }, []],
  ])("filters by %j", async (filter, seqs) => {
    expect((await seqsOf({ filter })).seqs).toEqual(seqs);
  });

  it("filters by time range, in the list and the export", async () => {
    const { rows } = await audit().list({ filter: {}, limit: 5 });
    const third = rows.find(({ seq }) => seq === "3")?.at ?? new Date(0);
    const shift = (sign: "+" | "-") =>
      database.pool.query(`
        ALTER TABLE sagascope.audit DISABLE TRIGGER audit_append_only;
        UPDATE sagascope.audit SET at = at ${sign} (6 - seq) * interval '1 day';
        ALTER TABLE sagascope.audit ENABLE TRIGGER audit_append_only`);
    await shift("-");
    const day = (days: number) => new Date(third.getTime() - days * 86_400_000);
    const span = { from: day(3.5), before: day(1.5) }; // covers rows 3 and 4
    expect(await seqsOf({ filter: span })).toMatchObject({ seqs: ["4", "3"], count: 2 });
    expect((await seqsOf({ filter: { before: day(3.5) } })).seqs).toEqual(["2", "1"]);
    const { lines } = await audit().export({ filter: span, format: "json" });
    expect(lines.map((line) => JSON.parse(line).seq)).toEqual(["4", "3"]);
    await shift("+");
  });

  it("masks secrets in the details", async () => {
    const { rows } = await audit().list({ filter: {} });
    expect(JSON.stringify(rows)).not.toContain("hunter2");
  });

  it("lists the distinct actors and actions for the filter menus", async () => {
    expect(await audit().facets()).toEqual({
      actors: ["ada@example.com", "jonas@shop.example", "mara@shop.example"],
      moreActors: false,
      actions: ["export", "replay", "resolve"],
      moreActions: false,
    });
  });
});

describe("audit.verification", () => {
  it("verifies an intact hash chain page by page", async () => {
    expect(await verifyAudit(database.prisma, 100, 2)).toMatchObject({
      checked: 6, // includes the entry for the export above
      isPartial: false,
      brokenSeq: undefined,
    });
  });

  it("reports a partial check when there are more rows than the limit", async () => {
    expect(await verifyAudit(database.prisma, 3, 2)).toMatchObject({
      checked: 3,
      isPartial: true,
      brokenSeq: undefined,
    });
  });

  it("reports the first row that was tampered with", async () => {
    await database.pool.query("ALTER TABLE sagascope.audit DISABLE TRIGGER audit_append_only");
    await database.pool.query("UPDATE sagascope.audit SET reason = 'another' WHERE seq = 3");

    expect(await audit().verification()).toMatchObject({ brokenSeq: "3", isPartial: false });
    expect(await verifyAudit(database.prisma, 2, 2)).toMatchObject({ brokenSeq: undefined });
  });
});

describe("a secret in an audit entry's free text", () => {
  it("is masked both in the audit list and in an export", async () => {
    const secret = `Bearer ${"a1B2".repeat(10)}`;
    await fromPgPool(database.pool).transaction("seed audit", (sql) =>
      appendAudit(sql, [
        {
          actor: "mara@shop.example",
          action: "replay",
          target: "dead letter l-6",
          reason: `called it by hand with ${secret}`,
          outcome: "masked",
          detail: {},
        },
      ]),
    );
    const { rows } = await audit().list({ filter: { q: "masked" }, limit: 1 });
    expect(rows[0]?.reason).toMatch(/^called it by hand/);
    expect(JSON.stringify(rows)).not.toContain(secret);
    const { lines } = await audit().export({ filter: { q: "masked" }, format: "json" });
    expect(lines.join()).not.toContain(secret);
  });
});

it("finds by its subject the entries of a dead letter that do not name the subject", async () => {
  const entry = { actor: "mara@shop.example", target: "dead letter l-4", outcome: "done" };
  await fromPgPool(database.pool).transaction("seed audit", (sql) =>
    appendAudit(sql, [{ ...entry, action: "archive", detail: { note: "a\u0000b" } }]),
  );
  const filter = { q: "order-4" };
  for (const rows of [(await audit().list({ filter })).rows, await audit().rows({ filter })])
    expect(rows.map(({ action }) => action)).toEqual(["archive", "replay"]);
});
