import { defineProject, defineSaga, fromXState } from "@sagascope/core";
import { eventually, publish, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPgPool, registerProject } from "@sagascope/core/postgres";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { fromCallback, fromPromise, setup } from "xstate";
import { runHere } from "../../../../../worker/src/cli/testing/run-here.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { seedEffect, seedInstance } from "../../testing/seed-rows.ts";
import { actorAs, callerAs } from "../testing/caller-as.ts";

const invoke = async () => null;
const limit = { name: "stripe", concurrency: 5 };
const booking = (step: string, version: string) =>
  defineSaga("booking", { version })
    .step(step, { invoke, compensate: invoke })
    .sleep("rest", { durationMs: 1 })
    .forEach("seats", { items: () => [1], invoke, compensate: invoke })
    .step("pay", { invoke, limit })
    .machine();
const payroll = defineSaga("payroll").step("pay", { invoke }).machine();
const trip = defineSaga("trip")
  .step("wages", { invoke: payroll, input: () => null })
  .machine();
const relay = (name: string) => ({ name, topic: "events", publish: async () => undefined });
const shop = (first = booking("hotel", "2")) =>
  defineProject({ name: "shop", machines: [first, payroll, trip], relays: [relay("orders")] });

let database: WebTestDatabase;
beforeAll(async () => {
  database = await openTestDatabase();
});
beforeEach(async () => {
  for (const table of ["service_pause", "service_gate", "effect", "instance", "delivery"])
    await database.pool.query(`DELETE FROM sagascope.${table}`);
  await register(shop());
});
afterAll(() => database.drop());

const register = (project: ReturnType<typeof shop>) =>
  registerProject(fromPgPool(database.pool), project);
const as = (role: "viewer" | "responder") => callerAs(role, database).services;
const clerk = () =>
  callerAs(undefined, { ...database, actor: { ...actorAs("responder"), machines: ["booking"] } })
    .services;
const names = async () => (await as("viewer").list()).map(({ name }) => name);
const view = async (name: string) => (await as("viewer").list()).find((one) => one.name === name);
const cli = (line: string, ...more: string[]) =>
  runHere({ DATABASE_URL: database.url }, ["services", ...line.split(" "), ...more]);
const END = "2099-02-01T04:00:00.000Z";

describe("the list of services", () => {
  it("has each step that calls a service, each named limit and each relay", async () => {
    expect(await names()).toEqual([
      "booking/hotel",
      "booking/pay",
      "booking/seats",
      "orders",
      "payroll/pay",
      "stripe",
    ]);
  });

  it("has the promise actors of an XState machine, but not its callbacks, which no pause holds", async () => {
    const actors = { quote: fromPromise(invoke), listen: fromCallback(() => {}) };
    const invokes = [{ src: "quote" }, { src: "listen" }] as const;
    const machine = setup({ actors }).createMachine({ id: "desk", invoke: [...invokes] });
    await register(defineProject({ name: "desks", machines: [fromXState(machine)] }));
    const { stdout } = await cli("list --project desks --json");
    await database.pool.query("DELETE FROM sagascope.machine WHERE project = 'desks'");
    expect(JSON.parse(stdout).services).toMatchObject([{ name: "desk/quote" }]);
  });

  it("has a step of an older version only while that has running instances, or the step is paused", async () => {
    const [old] = await register(shop(booking("motel", "1")));
    await register(shop());
    expect(await names()).not.toContain("booking/motel");
    const instance = { machineId: "booking", subject: "b-1", chartId: old?.id ?? 0 };
    await seedInstance(database.prisma, instance);
    await as("responder").pause({ name: "booking/motel", reason: "closed" });
    await database.pool.query("DELETE FROM sagascope.instance");
    expect(await as("responder").resume({ name: "booking/motel" })).toMatchObject({ pause: null });
    expect(await names()).not.toContain("booking/motel");
  });

  it("shows a closed gate with its waiting calls, also on the steps of a limit", async () => {
    const state = { closedAtMs: 60_000, nextProbeAtMs: 120_000 };
    await database.pool.query(
      "INSERT INTO sagascope.service_gate (project, target, part, state) VALUES ('shop', 'limit:stripe', '', $1), ('shop', 'service:booking/hotel', '', '{}')",
      [state],
    );
    const call = { project: "shop", machineId: "booking", src: "pay" };
    for (const subject of ["b-1", "b-2"]) await seedEffect(database.prisma, { ...call, subject });
    await database.pool.query("UPDATE sagascope.effect SET gate = 'limit:stripe', gate_part = ''");
    const { stdout } = await cli("list");
    expect(stdout).toMatch(
      /stripe +limit +2 +unavailable since 1970-01-01T00:01:00Z, next attempt at 1970-01-01T00:02:00Z/,
    );
    expect(stdout).toMatch(/booking\/pay +service +0 +unavailable with its limit 'stripe'/);
    expect(stdout).toMatch(/booking\/hotel +service +0 +available/);
    expect((await cli("resume stripe")).stderr).toContain("continue by themselves");
  });
});

describe("a pause", () => {
  it("is replaced by a second one, ends when it is resumed, and is audited each time", async () => {
    const name = "booking/hotel";
    const first = await as("responder").pause({ name, reason: "maintenance", endsAt: END });
    expect(first).toMatchObject({
      status: "paused",
      pause: { reason: "maintenance", pausedBy: "ada@example.com", endsAt: new Date(END) },
    });
    const second = await as("responder").pause({ name, reason: "it takes longer" });
    expect(second.pause).toMatchObject({ reason: "it takes longer", endsAt: null });
    const resumes = await Promise.allSettled([1, 2].map(() => as("responder").resume({ name })));
    expect(resumes.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected"]);
    expect(await view(name)).toMatchObject({ status: "available", pause: null });
    const { rows } = await database.pool.query(
      "SELECT action, reason FROM sagascope.audit_entry WHERE target = 'service:booking/hotel' ORDER BY seq",
    );
    expect(rows).toEqual([
      { action: "service pause", reason: "maintenance" },
      { action: "service pause", reason: "it takes longer" },
      { action: "service resume", reason: null },
    ]);
  });

  it("is over once its end has passed", async () => {
    await cli("pause orders --reason upgrade --until 2099-02-01T05:00+01:00");
    expect((await view("orders"))?.pause?.endsAt).toEqual(new Date(END));
    await database.pool.query("UPDATE sagascope.service_pause SET ends_at = now()");
    await publish(database.pool, "events", "sold", "o-1", {});
    expect(await view("orders")).toMatchObject({ status: "not-paused", pause: null, waiting: 1 });
    expect((await cli("resume orders")).stderr).toContain("'orders' is not paused");
  });

  it("of a limit holds its steps, which cannot be resumed on their own", async () => {
    await cli("pause stripe --reason upgrade");
    expect((await cli("resume booking/pay")).stderr).toContain("resume its limit 'stripe'");
    await cli("pause booking/pay --reason upgrade");
    expect((await cli("resume booking/pay")).stdout).toBe(
      "'booking/pay' was resumed, but is still paused with its limit 'stripe'",
    );
  });

  it("prints its reason without control characters", async () => {
    await cli("pause orders --reason", "one\n\u001b[2Jtwo");
    expect((await cli("list")).stdout).toMatch(/until it is resumed +one \[2Jtwo$/m);
  });

  it.each([
    ["booking/hotle --reason r", "did you mean 'booking/hotel'?"],
    ["pay --reason r", "did you mean 'booking/pay' or 'payroll/pay'?"],
    ["zzz --reason r", "the registered names are 'booking/hotel', 'booking/pay'"],
    ["orders --reason r --project mall", "in project 'mall'"],
    ["orders", "--reason is required"],
    ["orders --reason r --until 2020-01-01T00:00Z", "must end in the future"],
    ["orders --reason r --until 2099-02-01T04:00", "a time with its zone"],
    ["orders --reason r --until 2099-02-01", "a time with its zone"],
    ["orders --reason r --until 2099-02-30T04:00Z", "no such day"],
  ])("is refused for `%s`", async (line, advice) => {
    const { code, stderr } = await cli(`pause ${line}`);
    expect([code, stderr]).toEqual([2, expect.stringContaining(advice)]);
    expect((await database.pool.query("TABLE sagascope.service_pause")).rows).toEqual([]);
  });

  it("needs the kind of a name that a limit and a relay share", async () => {
    const machines = [booking("hotel", "2")];
    await register(defineProject({ name: "shop", machines, relays: [relay("stripe")] }));
    expect((await cli("pause stripe --reason r")).stderr).toContain(
      "use 'limit:stripe' or 'relay:stripe'",
    );
    const { stdout } = await cli("pause relay:stripe --reason r --json");
    expect(JSON.parse(stdout)).toMatchObject({ kind: "relay", status: "paused" });
  });

  it("is refused while the database allows workers that would ignore it", async () => {
    const upgraded = await openTestDatabase({ upgraded: true });
    try {
      await registerProject(fromPgPool(upgraded.pool), shop());
      await expect(
        callerAs("responder", upgraded).services.pause({ name: "orders", reason: "r" }),
      ).rejects.toThrow("run 'sagascope migrate --require 0.12.0'");
    } finally {
      await upgraded.drop();
    }
  });
});

it("lets a role that is limited to a machine see and pause only that machine's steps", async () => {
  for (const name of ["payroll/pay", "stripe", "orders"]) await cli(`pause ${name} --reason r`);
  expect((await clerk().list()).map(({ name, status }) => `${name} ${status}`)).toEqual([
    "booking/hotel available",
    "booking/pay paused",
    "booking/seats available",
    "stripe paused",
  ]);
  await clerk().pause({ name: "service:booking/hotel", reason: "r" });
  await clerk().resume({ name: "booking/hotel" });
  for (const name of ["payroll/pay", "stripe", "orders", "booking/nothing"])
    await expect(clerk().pause({ name, reason: "r" })).rejects.toMatchObject({ code: "FORBIDDEN" });
});

it("holds a worker's calls under the listed names until they are resumed", async () => {
  const sent: string[] = [];
  const record = (name: string) => async () => void sent.push(name);
  const tour = defineSaga("tour")
    .forEach("seats", { items: () => [1], invoke: record("seats"), compensate: invoke })
    .step("pay", { invoke: record("pay"), limit: { name: "bank", concurrency: 1 } })
    .machine();
  const routes = [{ topic: "commands", type: "book", machine: "tour", event: "sagascope.start" }];
  const topics = ["commands", "events"];
  const project = defineProject({ name: "tours", topics, machines: [tour], routes });
  await register(project);
  for (const name of ["tour/seats", "bank"]) await cli(`pause ${name} --reason r`);
  const engine = await startTestEngine(database, project);
  try {
    await publish(database.pool, "commands", "book", "t-1", {});
    for (const [name, before] of Object.entries({ "tour/seats": [], bank: ["seats"] })) {
      await eventually("a waiting call", async () => (await view(name))?.waiting === 1);
      expect(sent).toEqual(before);
      await cli(`resume ${name}`);
    }
    await eventually("both calls", async () => sent.length === 2);
  } finally {
    await engine.stop();
  }
});
