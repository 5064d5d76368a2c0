import type { PrismaClient } from "@sagascope/database";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { KEYS_MAX } from "../reads/attention/attention-keys.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { seedChart, seedLetter } from "../testing/seed-rows.ts";
import { actorAs } from "../trpc/testing/caller-as.ts";
import { serveInstances } from "./serve-instances.ts";

const ROWS = 1_234; // more than two pages

let database: WebTestDatabase;

beforeAll(async () => {
  database = await openTestDatabase();
  const chart = { id: "m", initial: "idle", states: { idle: { on: { GO: "idle" } } } };
  const chartId = await seedChart(database.prisma, { machineId: "m", chart });
  await database.pool.query(
    `INSERT INTO sagascope.instance (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id, started_at)
     SELECT 'm', CASE WHEN n = 7 THEN '=HYPERLINK("http://bad")' ELSE 's-' || n END, 'shop', $1, 1, 'active', 'running', '{idle}', '{}', 'c',
       now() - n * interval '1 second' FROM generate_series(1, $2::int) n`,
    [chartId, ROWS],
  );
});
afterAll(() => database.drop());

function download(query: string, prisma: PrismaClient = database.prisma) {
  const request = new Request(`http://console/api/export/instances?${query}`);
  const { pool } = database;
  return serveInstances(request, { actor: actorAs("viewer"), prisma, pool, requestId: "test" });
}

describe("the export of instances", () => {
  it("exports every row once as CSV, with formulas escaped", async () => {
    const response = await download("format=csv");
    expect(response.headers.get("content-disposition")).toMatch(/filename="instances-\d.*\.csv"/);
    const lines = (await response.text()).trimEnd().split("\r\n");
    expect(lines[0]).toMatch(/^subject,machine,version,status,phase,states,/);
    expect(new Set(lines.slice(1)).size).toBe(ROWS);
    expect(lines.find((line) => line.includes("HYPERLINK"))).toMatch(
      /^"'=HYPERLINK\(""http:\/\/bad""\)",m,1,active/,
    );
  });

  it("exports JSON with the list's order and filters", async () => {
    const rows: { subject: string }[] = await (
      await download("format=json&q=s-1&order=oldest")
    ).json();
    expect(rows.map(({ subject }) => subject).slice(0, 2)).toEqual(["s-1234", "s-1233"]);
    expect(rows.every(({ subject }) => subject.startsWith("s-1"))).toBe(true);
    expect(await (await download("format=json&machine=nobody")).json()).toEqual([]);
  });

  it("adds the shown status and every searchable value, with formulas escaped", async () => {
    await database.pool.query(
      `WITH f AS (
         INSERT INTO sagascope.searchable_field (project, machine_id, field, redaction) VALUES ('shop', 'm', 'sku', '{}') RETURNING id)
       INSERT INTO sagascope.instance_field SELECT id, key, 's-1234', 'm', '=' || key, true FROM f, unnest('{a,b,c,d}'::text[]) key`,
    );
    expect(await (await download("format=csv&q=s-1234")).text()).toMatch(
      /,shown_status,field\.sku,outcome,failed_step,reason,error,accepted_at,duration_ms\r\n.*,"'=a, =b, =c, =d",in_progress,,,,[^,]+,\r\n$/,
    );
    expect(await (await download("format=json&q=s-1234")).json()).toMatchObject([
      { shownStatus: "active", fields: { sku: ["=a", "=b", "=c", "=d"] } },
    ]);
  });

  it("aborts the download when a read fails", async () => {
    let pages = 0;
    const prisma = new Proxy(database.prisma, {
      get(target, name) {
        if (name === "machineVersion" && ++pages > 1) throw new Error("the database went away");
        return Reflect.get(target, name);
      },
    });
    const broken = await download("format=csv", prisma);
    await expect(broken.text()).rejects.toThrow("went away");
  });

  it("adds 'part' to the file name when the 'needs attention' filter matches more instances than can be scanned", async () => {
    const { prisma } = database;
    const named = async () =>
      (await download("format=csv&attention=letters")).headers.get("content-disposition");
    await seedLetter(prisma, { id: "letter", consumer: "m", subject: "s-1", eventType: "x" });
    expect(await named()).toMatch(/filename="instances-\d/);
    const copied =
      "project, consumer, source, reason, machine_id, topic, event_type, attempts, errors, fingerprint, cause_title";
    await database.pool.query(
      `INSERT INTO sagascope.dead_letter (id, work_key, subject, ${copied})
       SELECT 'letter-' || n, 'work-' || n, 's-' || n, ${copied} FROM sagascope.dead_letter, generate_series(0, $1::int - 1) n`,
      [KEYS_MAX],
    );
    expect(await named()).toMatch(/filename="instances-part-\d/);
  });

  it("refuses anonymous callers, unknown formats and invalid filters", async () => {
    const { prisma, pool } = database;
    const request = new Request("http://console/api/export/instances?format=csv");
    const stranger = await serveInstances(request, {
      actor: undefined,
      prisma,
      pool,
      requestId: "test",
    });
    expect(stranger.status).toBe(401);
    expect((await download("format=xls")).status).toBe(400);
    const refused = await download("format=csv&phase=nonsense");
    expect(refused.status).toBe(400);
    expect(await refused.text()).toContain("phase");
  });
});
