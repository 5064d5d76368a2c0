import type { Socket } from "node:net";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { Client } from "../../../packages/core/src/client/client.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { Project } from "../../../packages/core/src/projects/define-project.ts";
import type { MonitoredEngine } from "../../../packages/core/src/runtime/engine.ts";
import { createPostgresClient } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { diagnoseSubject } from "../../../packages/core/src/stores/postgres/subjects/diagnose-subject.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  startTestEngine,
  type TestEngineOptions,
} from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { createBank, failFor, payees, payrollOf } from "./payroll.ts";

const PATIENCE_MS = 300_000;
const RUN_MS_MAX = sized(PATIENCE_MS, 1_800_000);
const PATIENT = { leaseMs: PATIENCE_MS, timings: { effectLeaseMs: PATIENCE_MS } };

let database: TestDatabase;
let client: Client;
const engines: MonitoredEngine[] = [];

beforeEach(async () => {
  database = await createTestDatabase();
  client = createPostgresClient({ databaseUrl: database.url });
});
afterEach(async () => {
  await Promise.all(engines.splice(0).map((engine) => engine.stop(0)));
  await client.close();
  await database.drop();
});

async function startEngine(project: Project, options: TestEngineOptions = PATIENT) {
  const engine = await startTestEngine(database, project, options);
  engines.push(engine);
  return engine;
}

const namesOf = (count: number) => Array.from({ length: count }, (_, n) => `payee-${n}`);
const outcomeOf = (subject: string) =>
  client.result("payroll", subject, { timeoutMs: RUN_MS_MAX }).then(
    () => "completed",
    (error: { reason: string }) => error.reason,
  );

it(
  "a forEach step's database traffic per item does not grow with the length of the list",
  async () => {
    const bank = createBank();
    bank.beforeReport = () => Promise.reject(new NonRetryableError("no printer"));
    const { machine, project } = payrollOf(bank, { concurrency: 20 });
    const sockets = new Set<Socket>();
    await startEngine(project, {
      ...PATIENT,
      wrapPool: (pool) =>
        pool.on("acquire", (one) =>
          sockets.add((one as never as { connection: { stream: Socket } }).connection.stream),
        ),
    });
    const bytes = () =>
      [...sockets].reduce((sum, one) => sum + one.bytesRead + one.bytesWritten, 0);
    const bytesPerItem = async (count: number) => {
      const before = bytes();
      await client.start(machine, `of-${count}`, payees(namesOf(count)));
      expect(await outcomeOf(`of-${count}`)).toBe("failed");
      return (bytes() - before) / count;
    };

    const many = sized(1_000, 10_000);
    const [short, long] = [await bytesPerItem(many / 10), await bytesPerItem(many)];
    expect(long / short).toBeLessThan(1.3);
    expect([bank.paid().length, bank.reversed().length]).toEqual([0, many + many / 10]);
    expect(bank.requests).toHaveLength(2 * (many + many / 10));
    const { rows } = await database.pool.query("SELECT revision FROM sagascope.instance");
    expect(rows).toEqual([{ revision: 4 }, { revision: 4 }]);
  },
  RUN_MS_MAX,
);

it("a forEach step reports its progress, and continues after a worker restart without repeating finished items", async () => {
  const bank = createBank();
  const names = namesOf(30);
  bank.afterPay = (name) => (names.indexOf(name) < 12 ? Promise.resolve() : new Promise(() => {}));
  const { machine, project } = payrollOf(bank, { concurrency: 3 });
  const first = await startEngine(project);
  await client.start(machine, "may", payees(names));
  await eventually("three items to hang", async () => bank.requests.length === 15);

  const { diagnosis } = await diagnoseSubject(fromPgPool(database.pool), "may");
  expect(diagnosis?.summary).toContain(
    "12 of 30 items succeeded, and the call to pay is in flight",
  );

  await first.stop(0);
  bank.afterPay = async () => undefined;
  await startEngine(project);
  const { report } = await client.result(machine, "may", { timeoutMs: PATIENCE_MS });
  expect(report).toEqual(names);
  expect(bank.paid()).toEqual([...names].sort());
  expect(bank.requests).toHaveLength(33);
});

it("a forEach step respects a service's concurrency limit across several workers, and compensates each item once", async () => {
  const bank = createBank();
  bank.beforePay = failFor(["payee-80"]);
  const { machine, project } = payrollOf(bank, {
    concurrency: 20,
    services: { pay: { concurrency: 4 }, compensate_pay: { concurrency: 4 } },
  });
  await startEngine(project);
  await startEngine(project);
  await client.start(machine, "may", payees(namesOf(200)));

  expect(await outcomeOf("may")).toBe("failed");
  expect(bank.inFlightMax).toBeLessThanOrEqual(4);
  expect(bank.paid()).toEqual([]);
  expect(new Set(bank.requests).size).toBe(bank.requests.length);
  expect(bank.requests).toHaveLength(2 * bank.reversed().length + 1);
  expect(bank.reversed().length).toBeLessThan(100);
});
