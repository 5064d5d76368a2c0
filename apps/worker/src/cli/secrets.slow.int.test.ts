import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { type Engine, jsonLogger } from "@sagascope/core";
import {
  CARELESS_REASON,
  createTestDatabase,
  eventually,
  type Leaky,
  leaksIn,
  leakyProject,
  publish,
  SECRET_DATA,
  SEEDED_SECRETS,
  startTestEngine,
  type TestDatabase,
} from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runHere } from "./testing/run-here.ts";

const leaky: Leaky = { isBroken: true };
const logged: string[] = [];
let database: TestDatabase;
let engine: Engine;
let dir: string;
let letterIds: readonly string[];

const cli = async (...argv: string[]) => {
  const { code, stdout, stderr } = await runHere({ DATABASE_URL: database.url }, argv, dir);
  return { code, text: `${stdout}\n${stderr}` };
};
const REAL = ["--no-dry-run", "--yes", "--reason", CARELESS_REASON];

/**
 * A trigger that records every version of a dead letter's row, so that the test also finds a secret that only a later
 * update masks.
 */
const RECORD_WRITES = `
  CREATE TABLE public.written (letter jsonb, sealed bytea);
  CREATE FUNCTION public.record_write() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN INSERT INTO public.written VALUES (to_jsonb(NEW) - 'sealed', NEW.sealed); RETURN NULL; END $$;
  CREATE TRIGGER record_write AFTER INSERT OR UPDATE ON sagascope.dead_letter FOR EACH ROW EXECUTE FUNCTION public.record_write()`;

beforeAll(async () => {
  database = await createTestDatabase();
  dir = mkdtempSync(path.join(os.tmpdir(), "sagascope-secrets-"));
  await database.pool.query(RECORD_WRITES);
  const logger = jsonLogger((line) => void logged.push(line));
  engine = await startTestEngine(database, leakyProject(leaky), { logger });
  await publish(database.pool, "commands", "tell", "hero-1", SECRET_DATA);
  await publish(database.pool, "commands", "call", "hero-2", SECRET_DATA);
  await publish(database.pool, "commands", "no.such.type", "hero-3", SECRET_DATA);
  letterIds = await eventually("the letters", async () => {
    const { rows } = await database.pool.query(
      "SELECT id FROM sagascope.dead_letter ORDER BY subject",
    );
    return rows.length === 3 && rows.map(({ id }) => String(id));
  });
});
afterAll(async () => {
  await engine.stop();
  await database.drop();
  rmSync(dir, { recursive: true });
});

/** Run every command that shows dead letters, instances or the audit log, and return their output. */
async function collectAllOutput(): Promise<string> {
  const [first = "", second = ""] = letterIds;
  const runs = [
    ["dlq", "list", "--all"],
    ["dlq", "groups", "--all"],
    ...letterIds.map((id) => ["dlq", "show", id]),
    ...letterIds.map((id) => ["dlq", "replay", id]),
    ["instances", "list"],
    ["instances", "show", "gossip", "hero-2"],
    ["instances", "send", "gossip/hero-2", "TELL", "--data", JSON.stringify(SECRET_DATA)],
    ["dlq", "replay", first, ...REAL],
    ["dlq", "replay", second, ...REAL],
    ["audit", "list", "--limit", "500"],
    ["audit", "export", "audit.csv"],
  ];
  const texts: string[] = [];
  for (const argv of runs) {
    const shown = [await cli(...argv), await cli(...argv, "--json")];
    // Check the output, not the exit code: a replay that fails again exits with 1, and one whose event no machine
    // handles exits with 2. Both still print a reason.
    expect(shown[0]?.text.length, argv.join(" ")).toBeGreaterThan(10);
    texts.push(...shown.map(({ text }) => text));
  }
  return [...texts, readFileSync(path.join(dir, "audit.csv"), "utf8")].join("\n");
}

/** The stored data that users can see: everything except the sealed original and the inputs of machines and replays. */
const SHOWN_COLUMNS = [
  "SELECT to_jsonb(l) - 'sealed' AS row FROM sagascope.dead_letter l",
  "SELECT to_jsonb(o) AS row FROM sagascope.dead_letter_occurrence o",
  "SELECT to_jsonb(a) AS row FROM sagascope.audit_entry a",
  "SELECT to_jsonb(c) - 'parameters' AS row FROM sagascope.operator_command c",
  "SELECT e.errors AS row FROM sagascope.effect e",
  "SELECT to_jsonb(n) AS row FROM sagascope.letter_note n",
];

describe("secrets of every kind planted in event data, errors and audit reasons", () => {
  it("include at least 60 distinct values, and every resulting dead letter keeps its encrypted original payload", async () => {
    expect(SEEDED_SECRETS.length).toBeGreaterThanOrEqual(60);
    // Control: the scan detects the secrets in unmasked event data. The remaining seeded secrets appear only in errors
    // and reasons.
    expect(leaksIn(JSON.stringify(SECRET_DATA)).length).toBeGreaterThanOrEqual(54);
    expect(new Set(SEEDED_SECRETS.map(({ value }) => value)).size).toBe(SEEDED_SECRETS.length);
    const { rows } = await database.pool.query(
      "SELECT 1 FROM sagascope.dead_letter WHERE sealed IS NULL",
    );
    expect(rows).toEqual([]);
  });

  it("never appear in the CLI's output, its exports or its audit entries [RED-07] [RED-08]", async () => {
    const seen = await collectAllOutput();
    expect(seen).toContain("'***' was refused, sent Bearer ***");
    expect(seen.match(/"byKey":\{"password":"\*\*\*"/g)?.length).toBeGreaterThanOrEqual(5);
    expect(leaksIn(seen)).toEqual([]);
  });

  it("are never stored in plain text in a dead letter, not even briefly [DLQ-13]", async () => {
    const { rows } = await database.pool.query<{ letter: Record<string, unknown>; sealed: Buffer }>(
      "SELECT letter, sealed FROM public.written",
    );
    const firstOf = (subject: string) =>
      rows.find(({ letter }) => letter.subject === subject)?.letter;
    const masked = { byKey: { password: "***" }, amount: 5 };
    const errors = [{ message: "'***' was refused, sent Bearer ***" }];
    expect(firstOf("hero-1")).toMatchObject({ envelope: { data: masked }, errors });
    expect(firstOf("hero-2")).toMatchObject({ snapshot: { context: masked }, errors });
    expect(firstOf("hero-3")).toMatchObject({ envelope: { data: masked } });
    for (const { letter, sealed } of rows) {
      expect(leaksIn(JSON.stringify(letter))).toEqual([]);
      expect(leaksIn(sealed.toString("latin1"))).toEqual([]);
    }
  });

  it("never appear in the database columns that are shown to users [RED-06]", async () => {
    for (const query of SHOWN_COLUMNS) {
      const { rows } = await database.pool.query<{ row: unknown }>(query);
      expect(leaksIn(JSON.stringify(rows)), query).toEqual([]);
    }
  });

  it("never appear in the log", () => {
    expect(leaksIn(logged.join("\n"))).toEqual([]);
  });
});
