import {
  defineProject,
  type Engine,
  NonRetryableError,
  PendingError,
  sagaBuilder,
} from "@sagascope/core";
import { fromPgPool } from "@sagascope/core/postgres";
import { eventually, publish, startTestEngine } from "@sagascope/core/testing";
import { afterAll, beforeAll, expect, it } from "vitest";
import { runHere } from "../../../../../worker/src/cli/testing/run-here.ts";
import { metricsText } from "../../metrics/metrics-text.ts";
import { readMetricFacts } from "../../metrics/read-metric-facts.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { callerAs } from "../../trpc/testing/caller-as.ts";
import { listIncidents } from "../incidents/list-incidents.ts";
import { getSagaRun } from "../sagas/get-saga-run.ts";

const HOUR_MS = 3_600_000;
const REAL = ["--no-dry-run", "--yes", "--reason", "the bank is back"];

let isBankDown = false;
const accept = (): Promise<null> =>
  Promise.reject(
    isBankDown ? Object.assign(new Error("down"), { status: 503 }) : new PendingError(),
  );
const lookup = async () => ({ found: "pending" }) as const;
const saga = (name: string) => sagaBuilder(name, { startEvent: name });
const machines = {
  items: saga("items")
    .forEach("pay", {
      items: () => [1, 2],
      concurrency: 2,
      invoke: accept,
      lookup,
      pendingMs: HOUR_MS,
    })
    .machine(),
  undo: saga("undo")
    .step("pay", {
      invoke: async () => 1,
      compensate: accept,
      compensateLookup: lookup,
      compensatePendingMs: HOUR_MS,
    })
    .step("ship", { invoke: () => Promise.reject(new NonRetryableError("sold out")) })
    .machine(),
  paused: saga("paused")
    .step("pay", {
      invoke: accept,
      lookup: async () => ({ found: "nothing" }),
      pendingMs: HOUR_MS,
      pauseOn: "retryable-error",
    })
    .machine(),
  nap: saga("nap").sleep("rest", { durationMs: HOUR_MS }).step("pay", { invoke: accept }).machine(),
};

let database: WebTestDatabase;
let engine: Engine;
const api = () => callerAs("admin", database);
const cli = (...argv: string[]) => runHere({ DATABASE_URL: database.url }, argv);
const start = (machine: string) => publish(database.pool, "commands", machine, `${machine}-1`, {});
const payOf = async (machineId: string) =>
  (await getSagaRun(database.prisma, { machineId, subject: `${machineId}-1` }))?.steps[0];

beforeAll(async () => {
  database = await openTestDatabase();
  const project = defineProject({
    name: "shop",
    topics: ["commands", { name: "events", onUnknown: "ignore" }],
    machines: Object.values(machines),
    routes: Object.keys(machines).map((machine) => ({ topic: "commands", type: machine, machine })),
  });
  engine = await startTestEngine(database, project);
  for (const machine of ["nap", "items", "undo"]) await start(machine);
  await eventually("three pending calls", async () => {
    return (await database.prisma.effect.count({ where: { acceptedAt: { not: null } } })) === 3;
  });
});
afterAll(async () => {
  await engine.stop();
  await database.drop();
});

it("the console and the CLI list the instances with a pending call, each once and with its own status", async () => {
  const { rows } = await api().instances.list({ filter: { is: "pending" } });
  expect(rows.map(({ subject, displayStatus }) => `${subject} ${displayStatus}`).sort()).toEqual([
    "items-1 active",
    "undo-1 compensating",
  ]);
  const deadline = (await payOf("items"))?.pending?.until;
  expect(rows.find(({ subject }) => subject === "items-1")?.nextDueAt).toEqual(deadline);
  const { displayStatuses } = await api().instances.facets({ filter: {} });
  expect(displayStatuses).toContainEqual({ value: "pending", count: 2, atLeast: false });
  const { stdout } = await cli("instances", "list", "--status", "pending");
  expect(stdout.match(/\b[a-z]+-1\b/g)?.sort()).toEqual(["items-1", "undo-1"]);
});

it("pending calls are counted by machine, and are no incident", async () => {
  const text = await metricsText(await readMetricFacts(fromPgPool(database.pool)));
  expect(text).toContain('sagascope_calls_pending{project="shop",machine="items"} 2');
  expect(text).toContain('sagascope_calls_pending{project="shop",machine="undo"} 1');
  expect(await listIncidents(database, undefined, new Date())).toMatchObject({ incidents: [] });
  expect(await api().overview.get({})).toMatchObject({ retrying: { groups: [] } });
});

it("a step and a compensation read as pending, and their lookups as no attempts", async () => {
  const pay = await payOf("items");
  expect(pay).toMatchObject({
    status: "accepted",
    attempts: 1,
    runningMs: 0,
    effects: [{ effect: "accepted", count: 2 }],
  });
  expect(Number(pay?.pending?.until) - Number(pay?.pending?.since)).toBeCloseTo(HOUR_MS, -3);
  expect((await payOf("undo"))?.compensation).toMatchObject({ status: "accepted", attempts: 1 });
  expect((await cli("instances", "show", "undo/undo-1")).stdout).toContain(
    "pending (compensation at its provider until 2",
  );
  expect((await cli("diagnose", "undo-1")).stdout).toMatch(/instances retry .* asks the provider/);
});

it("a resume whose call becomes pending succeeds, and says so", async () => {
  isBankDown = true;
  await start("paused");
  await eventually("the pause", async () => (await payOf("paused"))?.status === "paused");
  isBankDown = false;
  const { code, stdout } = await cli("instances", "resume", "paused/paused-1", ...REAL);
  expect(stdout).toContain("pending: the provider has accepted the call");
  expect(code).toBe(0);
  expect(await api().subjects.attempts({ subject: "paused-1" })).toMatchObject([
    { result: "pending at its provider", hasFailed: false },
  ]);
});
