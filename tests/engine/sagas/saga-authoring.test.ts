import { describe, expect, expectTypeOf, it } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { projectWarningsOf } from "../../../packages/core/src/projects/project-warnings.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createProviders, HOUR_MS, lostAnswer, outage, startOrder } from "./forward-shop.ts";

const invoke = async () => 1;
const warningsOf = (machine: MachineDefinition, options: object = {}) =>
  projectWarningsOf(defineProject({ name: "shop", machines: [machine], ...options }));

describe("a saga's defaults", () => {
  const retry = new RetryPolicy({ maxAttempts: 3 });
  const compensateRetry = new RetryPolicy({ maxAttempts: 7 });
  const ofCall = { retry, timeoutMs: 1_000 };
  const ofUndo = { compensateRetry, compensateTimeoutMs: 2_000 };
  const child = defineSaga("child").step("a", { invoke }).machine();

  it("declare the same saga as options on each call that sets none", () => {
    const declare = (defaults: object, call: object, undo: object) =>
      defineSaga("order", { defaults })
        .step("a", { invoke, compensate: invoke, ...call, ...undo })
        .step("own", { invoke, ...call, timeoutMs: 5 })
        .parallel("p", { b: { invoke, compensate: "undoB", ...call, ...undo } })
        .forEach("c", { items: () => [1], invoke, compensate: invoke, ...call, ...undo })
        .waitFor("d", { event: "PAID", compensate: invoke, ...undo })
        .request("e", { service: "s", command: "do", success: "done", timeoutMs: 9 })
        .step("f", { invoke: child, input: () => null })
        .machine();
    const [short, long] = [declare({ ...ofCall, ...ofUndo }, {}, {}), declare({}, ofCall, ofUndo)];
    expect(short.chart).toEqual(long.chart);
    for (const field of ["retries", "timeouts", "steps"] as const)
      expect(short.logic[field]).toEqual(long.logic[field]);
    expect(short.logic.retries).toMatchObject({ compensate_a: compensateRetry, c: retry });
  });

  it.each([
    [{ retries: retry }, "did you mean 'retry'?"],
    [{ retry: 3 }, "defaults.retry must be a RetryPolicy"],
    [{ timeoutMs: 0 }, "defaults.timeoutMs must be a positive integer"],
  ])("are refused as %j", (defaults, message) => {
    expect(() => defineSaga("order", { defaults: defaults as never })).toThrow(message);
  });
});

describe("an unknown option is refused with the nearest name", () => {
  const saga = (options: object = {}, step: object = {}) =>
    defineSaga("order", options)
      .step("a", { invoke, ...step })
      .machine();
  const withMachine = (settings: object) => warningsOf({ ...saga(), ...settings });
  const withProject = (settings: object) => warningsOf(saga(), settings);
  const route = { topic: "in", type: "go", machine: "order" };
  const timeout = { timeout: 5 };

  it.each<[string, () => unknown]>([
    ["compensate", () => saga({}, { compensat: invoke })],
    ["compensate", () => saga({}, { compensation: invoke })],
    ["timeoutMs", () => defineSaga("order").parallel("all", { a: { invoke, ...timeout } })],
    ["timeoutMs", () => defineSaga("order").waitFor("answer", { event: "YES", ...timeout })],
    ["readOnly", () => saga({}, { readonly: true })],
    ["maxAttempts", () => new RetryPolicy({ attempts: 3 } as object)],
    ["defaults.retry", () => saga({ retry: new RetryPolicy() })],
    ["unrecognizedErrors", () => saga({ unrecognisedErrors: "unknown" })],
    ["version", () => defineSaga("order").branch("other", { versoin: "2" } as object)],
    ["previous", () => withMachine({ previus: [] })],
    ["attemptsMax", () => withMachine({ services: { a: { attempts: 3 } } })],
    ["services", () => withMachine({ previous: [{ ...saga({ version: "0" }), service: {} }] })],
    ["schedules", () => withProject({ schedule: [] })],
    ["validate", () => withProject({ routes: [{ ...route, validated: true }] })],
    ["keyFrom", () => withProject({ topics: [{ name: "in", keyfrom: "data.id" }] })],
    ["types", () => withProject({ relays: [{ name: "out", topic: "events", type: "a" }] })],
    ["resolvedMs", () => withProject({ letterRetention: { resolved: 5 } })],
  ])("%s (%#)", (nearest, declare) => {
    expect(declare).toThrow(`did you mean '${nearest}'?`);
  });

  it("or else with all names", () => {
    expect(() => saga({}, { owner: "me" })).toThrow("'owner'; its options are invoke, ");
  });
});

describe("a builder that several sagas share", () => {
  const prefix = () => defineSaga("sale").step("hold", { invoke });

  it("gives each branch only its own steps", () => {
    const shared = prefix();
    const byCard = shared.branch("byCard").step("card", { invoke });
    const byTransfer = shared.branch("byTransfer", { version: "2" }).step("transfer", { invoke });
    const namesOf = ({ steps }: { steps: readonly { name: string }[] }) =>
      steps.map(({ name }) => name);
    expect([shared, byCard, byTransfer].map(namesOf)).toEqual([
      ["hold"],
      ["hold", "card"],
      ["hold", "transfer"],
    ]);
    expect(byTransfer.build()).toEqual(
      defineSaga("byTransfer", { version: "2" })
        .step("hold", { invoke })
        .step("transfer", { invoke })
        .build(),
    );
    expect(warningsOf(byCard.machine())).toEqual([]);
  });

  it("refuses to be extended after it has built a saga", () => {
    const shared = prefix();
    expect(warningsOf(shared.step("card", { invoke }).machine())).toEqual([]);
    expect(() => shared.step("transfer", { invoke })).toThrow(
      /'transfer' was added after .* up to 'card'; call branch\(\)/,
    );
  });
});

it("a sagaBuilder saga compensates as soon as a step's last attempt has failed", async () => {
  const shop = createProviders();
  shop.errors.set("book", outage);
  const retry = new RetryPolicy({ maxAttempts: 2, baseMs: HOUR_MS, jitter: "none" });
  const order = sagaBuilder("order")
    .step("pay", shop.undoable("pay"))
    .step("book", { ...shop.final("book"), retry });
  const { after } = await startOrder([order.machine()]);
  expect(await after(HOUR_MS)).toMatchObject({ state: "failed", compensated: ["pay"] });
  expect(shop.calls).toEqual(["pay", "book", "book"]);
});

it("a readOnly step or item that loses its response is not unknown", async () => {
  const shop = createProviders();
  shop.errors.set("quote", lostAnswer);
  const quote = { ...shop.final("quote"), readOnly: true };
  const order = sagaBuilder("order")
    .forEach("quotes", { ...quote, items: () => [1], tolerate: { count: 1 } })
    .step("quote", quote);
  const { engine, after } = await startOrder([order.machine()]);
  expect(await after()).toMatchObject({ results: { quotes: [{ status: "failed" }] }, letters: [] });
  const ledger = (await engine.client.get("order", "o-1"))?.ledger;
  expect(ledger?.map(({ state }) => state)).toEqual(["assumed", "assumed"]);
});

it("the error of a rejected wait has the rejection's data", async () => {
  const order = defineSaga("order").waitFor("approval", { event: "YES", rejectEvent: "NO" });
  const { engine } = await startOrder([order.machine()]);
  await engine.client.send("order", "o-1", { type: "NO", why: "too expensive" });
  await expect(engine.client.result("order", "o-1")).rejects.toMatchObject({
    failure: { step: "approval", reason: "rejected", data: { why: "too expensive" } },
  });
});

it("a project can keep the default routes beside its own", () => {
  const order = defineSaga("order")
    .request("pay", { service: "bank", command: "pay", success: "paid", timeoutMs: 9 })
    .machine();
  const routes = [{ topic: "in", type: "ordered", machine: "order", event: "sagascope.start" }];
  const options = { name: "shop", machines: [order], routes };
  expect(projectWarningsOf(defineProject(options)).join()).toMatch(/'paid'.*keepDefaultRoutes/);
  const kept = defineProject({ ...options, keepDefaultRoutes: true });
  expect(kept.routes.map(({ type }) => type)).toEqual(["ordered", "paid"]);
  expect(defineProject(kept).routes).toEqual(kept.routes);
});

it("parallel steps keep their types without annotations", () => {
  const { steps } = defineSaga<{ seats: number }>("show")
    .parallel("both", {
      hold: {
        invoke: async ({ context }) => ({ held: context.input.seats }),
        compensate: async ({ subject }) => subject,
      },
      price: { invoke: async ({ context }) => context.input.seats * 30, readOnly: true },
    })
    .step("sum", {
      async invoke({ context: { results } }) {
        expectTypeOf([results.hold.held, results.price]).toEqualTypeOf<number[]>();
      },
    });
  expect(steps).toHaveLength(3);
});
