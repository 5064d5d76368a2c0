import { randomBytes } from "node:crypto";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { silentLogger } from "../../../kernel/logger.ts";
import { NonRetryableError } from "../../../kernel/retry-errors.ts";
import { defineProject } from "../../../projects/define-project.ts";
import type { SagaBuilder } from "../../../sagas/builder-types.ts";
import { defineSaga } from "../../../sagas/define-saga.ts";
import { tablesMentioning } from "../../../testing/fixtures/postgres/tables-mentioning.ts";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../../../testing/fixtures/postgres/test-engine.ts";
import { createClient } from "../../create-client.ts";
import { planErasure } from "../erasure/plan-erasure.ts";
import { runErasure } from "../erasure/run-erasure.ts";
import { restoreSnapshots } from "../history/restore-snapshots.ts";
import { findInstance } from "../instances/find-instance.ts";
import { listHistory } from "../instances/list-history.ts";
import { loadWork } from "../lanes/load-work.ts";
import { awaitCommand } from "../operations/find-command.ts";
import { requestCommand } from "../operations/request-command.ts";
import { purgeBefore } from "../retention/purge.ts";
import { indexFields } from "../search/index-fields.ts";
import { writeSetting } from "../settings.ts";
import { fromPgPool } from "../sql.ts";
import { REFERENCES_SETTING } from "./reference-switch.ts";

const WAIT_MS = 60_000;
const STEPS = Array.from({ length: 40 }, (_, at) => `s${at}`);
const GATE = "s30";
const ODD = '\0\t1\t\n😀\ud800"\\';
const inDays = (days: number) => new Date(Date.now() + days * 86_400_000);

/** Large results of every type, and a number that looks like a reference. */
function resultOf(subject: string, step: string): unknown {
  const text = `${randomBytes(1_500).toString("base64")}${ODD}`;
  const special = { s1: text, s2: 1, s3: [text], s4: { buyer: `Buyer of ${subject}`, text } };
  return special[step as "s1"] ?? { text };
}

/** A saga whose call of `GATE` hangs until `open`, on a database with the production threshold. */
async function openShop({ isWhole = false } = {}) {
  const database = await createTestDatabase();
  const sql = fromPgPool(database.pool);
  const rows = async (text: string) => (await database.pool.query(text)).rows;
  const allowReferences = () =>
    rows(`DELETE FROM sagascope.setting WHERE key = '${REFERENCES_SETTING}'`);
  await (isWhole ? writeSetting(sql, REFERENCES_SETTING, 1e9) : allowReferences());
  const returned = new Map<string, unknown>();
  const upTo = (subject: string, count: number) =>
    Object.fromEntries(STEPS.slice(0, count).map((one) => [one, returned.get(subject + one)]));
  const state = { isOpen: false, fails: false, atGate: [] as string[], wrong: [] as string[] };
  const saga = STEPS.reduce<SagaBuilder>(
    (built, step, at) =>
      built.step(step, {
        ...(step === "s20" && { when: () => true }),
        timeoutMs: 600_000,
        async invoke({ subject, context, signal }) {
          if (JSON.stringify(context.results) !== JSON.stringify(upTo(subject, at)))
            state.wrong.push(`${subject} ${step}`);
          if (step === GATE) state.atGate.push(subject);
          if (step === GATE && !state.isOpen)
            await new Promise((_, reject) => signal.addEventListener("abort", reject));
          if (step === "s35" && state.fails) throw new NonRetryableError("declined");
          returned.set(subject + step, resultOf(subject, step));
          return returned.get(subject + step);
        },
        async compensate({ subject, result }) {
          if (JSON.stringify(result) !== JSON.stringify(returned.get(subject + step)))
            state.wrong.push(`${subject} undo ${step}`);
        },
      }),
    defineSaga("order"),
  ).machine();
  const machines = [{ ...saga, searchable: ["results.s4.buyer"] }];
  const project = defineProject({ name: "shop", machines });
  const logger = { ...silentLogger, warn: vi.fn(), error: vi.fn() };
  const startEngine = () => startTestEngine(database, project, { logger, leaseMs: WAIT_MS });
  let engine = await startEngine();
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await Promise.all([client.close(), engine.stop(0)]);
    await database.drop();
    expect(state.wrong).toEqual([]);
  });
  return {
    ...{ database, sql, rows, client, state, upTo, logger, allowReferences },
    async start(subject: string) {
      await client.start("order", subject, {});
      await eventually("the gate", async () => state.atGate.includes(subject), WAIT_MS);
    },
    /** Another worker continues, from what is stored. */
    async open() {
      await engine.stop(0);
      state.isOpen = true;
      engine = await startEngine();
    },
    result: (subject: string) => client.result("order", subject, { timeoutMs: WAIT_MS }),
    history: async (subject: string) =>
      (await listHistory(sql, "order", subject)).map((one) => Object(one.snapshot).context.results),
    async operate(subject: string, action: object, expected: object = { status: "done" }) {
      const by = {
        project: "shop",
        actor: "operator",
        reason: "a test",
        dryRun: false,
      };
      const target = { machineId: "order", subject };
      const id = await requestCommand(sql, { ...by, kind: "instance", target, action } as never);
      expect(await awaitCommand(sql, id, { timeoutMs: WAIT_MS })).toMatchObject(expected);
    },
    async erase(value: string) {
      const target = { field: "results.s4.buyer", value, endRunning: true, actor: "operator" };
      const { id, hash } = await planErasure(sql, target);
      await runErasure(sql, { id, hash, actor: "operator", reason: "a request" });
    },
    /** How many snapshots and calls hold a copy of a large result. */
    copies: async () =>
      (
        await rows(`
          SELECT FROM (SELECT call FROM sagascope.effect UNION ALL SELECT snapshot FROM sagascope.history UNION ALL SELECT snapshot FROM sagascope.instance) stored
          WHERE call::text LIKE '%😀%'`)
      ).length,
  };
}

describe("a saga with large results", { timeout: 180_000 }, () => {
  it("copies none of them, even on another worker or when it has finished, and every reader gets them whole", async () => {
    const shop = await openShop();
    await shop.start("o-1");
    // The first result alone is below the threshold.
    const early = await shop.copies();
    expect(early).toBeLessThanOrEqual(2);
    const context = { results: shop.upTo("o-1", 30) };
    expect(await shop.client.get("order", "o-1")).toMatchObject({ context });
    expect(await findInstance(shop.sql, "order", "o-1")).toMatchObject({ context });
    expect(
      await shop.rows("SELECT sagascope.whole(snapshot) FROM sagascope.instance"),
    ).toMatchObject([{ whole: { context } }]);

    await shop.open();
    const results = await shop.result("o-1");
    expect(results).toEqual(shop.upTo("o-1", 40));
    expect(await shop.copies()).toBe(early);
    expect(
      await shop.rows("SELECT sagascope.whole(snapshot) FROM sagascope.instance"),
    ).toMatchObject([{ whole: { context: { results } } }]);
    expect(await findInstance(shop.sql, "order", "o-1")).toMatchObject({ context: { results } });
    expect(await shop.history("o-1")).toEqual(
      [...STEPS, "end"].map((_, at) => shop.upTo("o-1", at)),
    );
    expect(await shop.rows("SELECT FROM sagascope.history WHERE patch_depth > 0")).not.toEqual([]);
  });

  it("continues with references if it was stored whole", async () => {
    const shop = await openShop({ isWhole: true });
    await shop.start("o-1");
    expect(await tablesMentioning(shop.database.pool, "referring")).toEqual([]);
    await shop.rows("UPDATE sagascope.effect SET is_result = NULL"); // as a release without references left them
    await shop.allowReferences();
    await shop.open();
    expect(await shop.result("o-1")).toEqual(shop.upTo("o-1", 40));
    expect(await shop.rows("SELECT FROM sagascope.effect WHERE is_result")).toHaveLength(10);
    expect((await shop.history("o-1")).at(-2)).toEqual(shop.upTo("o-1", 39));
  });

  it("keeps its earlier revisions through a rewind, compensations and a restart", async () => {
    const shop = await openShop();
    await shop.start("o-1");
    const before = await shop.history("o-1");
    await shop.operate("o-1", { kind: "rewind", revision: 26 });
    await eventually("the gate", async () => shop.state.atGate.length === 2, WAIT_MS);
    expect(shop.upTo("o-1", 30)).not.toEqual(before.at(-1));
    shop.state.fails = true;
    await shop.open();
    await expect(shop.result("o-1")).rejects.toThrow("declined");
    expect((await shop.history("o-1")).slice(0, before.length)).toEqual(before);

    await shop.start("o-2");
    await expect(shop.result("o-2")).rejects.toThrow("declined");
    const firstRun = await shop.history("o-2");
    shop.state.fails = false;
    await shop.operate("o-2", { kind: "restart" });
    expect(await shop.result("o-2")).toEqual(shop.upTo("o-2", 40));
    expect((await shop.history("o-2")).slice(0, firstRun.length)).toEqual(firstRun);
  });

  it("counts with its whole size against the limit of a load", async () => {
    const shop = await openShop();
    const keys = ["o-1", "none", "o-2", "o-3"].map((subject) => ({ machineId: "order", subject }));
    await Promise.all(["o-1", "o-2", "o-3"].map(shop.start));
    const loaded = await loadWork(shop.sql, keys, [], { bytesMax: 100_000 });
    expect(keys.map((key) => loaded.isLeftOut(key))).toEqual([false, false, false, true]);
    expect(keys.map((key) => loaded.instance(key)?.subject)).toEqual([
      "o-1",
      undefined,
      "o-2",
      undefined,
    ]);
  });

  it("is indexed by a field of a result while it runs, and is erased by it without the index", async () => {
    const shop = await openShop();
    await Promise.all(["o-1", "o-2"].map(shop.start));
    const indexed = async () => {
      await indexFields(shop.sql, "shop");
      return shop.rows("SELECT DISTINCT value FROM sagascope.instance_field ORDER BY 1");
    };
    await expect
      .poll(indexed, { timeout: WAIT_MS })
      .toEqual([{ value: "Buyer of o-1" }, { value: "Buyer of o-2" }]);
    await shop.rows(
      "DELETE FROM sagascope.instance_field_change; DELETE FROM sagascope.instance_field",
    );
    await shop.erase("Buyer of o-1");
    expect(await tablesMentioning(shop.database.pool, "Buyer of o-1")).toEqual([]);
    await shop.open();
    expect(await shop.result("o-2")).toEqual(shop.upTo("o-2", 40));
  });

  it("keeps its history after its instance has expired, until that history expires or is erased", async () => {
    const shop = await openShop();
    await shop.open();
    for (const subject of ["o-1", "o-2"])
      await shop.start(subject).then(() => shop.result(subject));
    const history = await shop.history("o-1");
    await purgeBefore(shop.sql, { instances: inDays(1), receipts: inDays(1), history: inDays(-1) });
    await shop.rows("DELETE FROM sagascope.event");
    expect(await shop.rows("SELECT FROM sagascope.effect")).toEqual([]);
    expect(await shop.history("o-1")).toEqual(history);

    await shop.erase("Buyer of o-2");
    expect(await tablesMentioning(shop.database.pool, "Buyer of o-2")).toEqual([]);

    await shop.start("o-1");
    const again = await shop.result("o-1");
    const own = await shop.history("o-1");
    expect(own).toHaveLength(history.length);
    expect(own).toEqual(expect.arrayContaining([shop.upTo("o-1", 3), again]));
    const stored = await shop.rows(
      "SELECT revision, snapshot FROM sagascope.history ORDER BY at, revision",
    );
    const both = await restoreSnapshots(shop.sql, { machineId: "order", subject: "o-1" }, stored);
    expect(both.map(({ snapshot }) => snapshot.context.results)).toEqual([...history, ...own]);

    const kept = async () => {
      await purgeBefore(shop.sql, { instances: inDays(1), history: inDays(15) });
      return shop.rows(
        "SELECT FROM sagascope.history_result UNION ALL SELECT FROM sagascope.history",
      );
    };
    await expect.poll(kept, { timeout: WAIT_MS }).toEqual([]);
  });

  it("waits with a clear error while a result is missing, stops no other saga, and continues once the row is back", async () => {
    const shop = await openShop();
    await Promise.all(["o-1", "o-2"].map(shop.start));
    await shop.rows(`
      CREATE TABLE backup AS SELECT * FROM sagascope.effect WHERE subject = 'o-1' AND ref = 's7';
      DELETE FROM sagascope.effect WHERE id IN (SELECT id FROM backup)`);
    const [{ id }] = await shop.rows("SELECT id FROM backup");
    const missing = {
      code: "RESULT_MISSING",
      message: expect.stringContaining(`order/o-1 refers to the result of call ${id},`),
    };
    await expect(shop.client.get("order", "o-1")).rejects.toMatchObject(missing);
    await expect(shop.history("o-1")).rejects.toMatchObject(missing);

    await shop.open();
    const failed = { status: "failed", result: { refusals: [missing.message] } };
    await shop.operate("o-1", { kind: "rewind", revision: 2 }, failed);
    await shop.client.cancel("order", "o-1", { waitMs: 0 });
    await shop.result("o-2");
    for (const log of [shop.logger.error, shop.logger.warn])
      await expect
        .poll(() => JSON.stringify(log.mock.calls), { timeout: WAIT_MS })
        .toContain("a result that is missing");
    expect(shop.state.atGate.toSorted()).toEqual(["o-1", "o-2", "o-2"]);
    expect(await shop.rows("SELECT FROM sagascope.dead_letter")).toEqual([]);

    await shop.rows(`
      INSERT INTO sagascope.effect OVERRIDING SYSTEM VALUE TABLE backup;
      UPDATE sagascope.effect SET due_at = now() WHERE status = 'pending'`);
    const running = () => shop.rows("SELECT FROM sagascope.instance WHERE status = 'active'");
    await expect.poll(running, { timeout: WAIT_MS }).toEqual([]);
  });
});
