import { describe, expect, it } from "vitest";
import { parseChart } from "../../../packages/core/src/charts/parse-chart.ts";
import { PendingError } from "../../../packages/core/src/index.ts";
import type { InstanceAction } from "../../../packages/core/src/operations/instances/instance-action.ts";
import type { InstanceReport } from "../../../packages/core/src/operations/instances/instance-report.ts";
import type { EngineStores } from "../../../packages/core/src/ports/engine-stores.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaModelOf } from "../../../packages/core/src/sagas/saga-model.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { HOUR_MS, lostAnswer, refusal } from "../sagas/forward-shop.ts";

type Call = { readonly idempotencyKey: string; readonly stepIdempotencyKey?: string };
type Faults = Readonly<Record<string, Error>>;

const PENDING = new PendingError();
const retry = new RetryPolicy({ maxAttempts: 3, baseMs: HOUR_MS, maxMs: HOUR_MS, jitter: "none" });
const TARGET = { machineId: "order", subject: "o-1", reason: "test" };

/**
 * Start an order whose steps are given as a layout, such as `hold charge+ship`. A `+` joins parallel steps, a digit renames
 * a step without changing its service, and a suffix such as `:child` sets its kind.
 */
async function startOrder(layout: string, initial: Faults) {
  const books = new Map<string, { readonly service: string; readonly undoes?: string }>();
  let faults = initial;
  const perform = (service: string) => async (call: Call) => {
    if (faults[service] !== refusal)
      books.set(call.idempotencyKey, { service, undoes: call.stepIdempotencyKey });
    if (faults[service]) throw faults[service];
    return null;
  };
  const lookup = (service: string) => async (call: Call) => {
    if (faults[service] === PENDING) return { found: "pending" } as const;
    if (faults[service] || !books.has(call.idempotencyKey)) return { found: "nothing" } as const;
    return { found: "applied", result: null } as const;
  };
  const stepOf = (name: string) => {
    const service = name.replace(/\d/, "");
    return {
      invoke: perform(service),
      lookup: lookup(service),
      compensate: perform(`undo ${service}`),
      compensateLookup: lookup(`undo ${service}`),
      pendingMs: 100 * HOUR_MS,
      compensatePendingMs: 100 * HOUR_MS,
      retry,
    };
  };
  const payment = defineSaga("payment").step("charge", stepOf("charge")).machine();
  function build(stages: string, version: string): MachineDefinition {
    const empty = defineSaga("order", { version });
    const add = (saga: typeof empty, stage: string): unknown => {
      const [name = "", kind] = stage.split(":");
      const branches = name.split("+").map((one) => [one, stepOf(one)]);
      if (branches.length > 1) return saga.parallel("both", Object.fromEntries(branches));
      if (kind === "child") return saga.step(name, { invoke: payment, input: () => ({}) });
      if (kind === "list") return saga.forEach(name, { ...stepOf(name), items: () => [1] });
      if (kind === "request")
        return saga.request(name, {
          service: "bank",
          command: "debit",
          success: "debited",
          timeoutMs: HOUR_MS,
        });
      if (kind === "read") return saga.step(name, { invoke: perform(name), retry, readOnly: true });
      if (kind === "final") return saga.step(name, { invoke: stepOf(name).invoke });
      return saga.step(name, {
        ...stepOf(name),
        ...(kind === "pause" && { pauseOn: "any-error" }),
      });
    };
    return stages
      .split(" ")
      .reduce((saga, stage) => add(saga, stage) as typeof empty, empty)
      .waitFor("delivery", { event: "DELIVERED" })
      .machine();
  }
  const projectOf = (order: MachineDefinition) =>
    defineProject({ name: "shop", machines: [order, payment] });
  const first = build(layout, "1");
  let engine = createMemoryEngine(projectOf(first));
  await engine.client.start("order", "o-1", {});
  await engine.advance(1_000);
  let beforeCommit: (() => Promise<unknown>) | undefined;
  const wrapStores = (stores: EngineStores): EngineStores => ({
    ...stores,
    lanes: {
      ...stores.lanes,
      async commit(...args) {
        const cross = beforeCommit;
        beforeCommit = undefined;
        await cross?.();
        return stores.lanes.commit(...args);
      },
    },
  });
  const older = engine;
  return {
    books,
    /** Between the next command's plan and its commit, the provider recovers, and the old worker continues the order. */
    crossNextCommit(): void {
      beforeCommit = async () => {
        faults = {};
        await older.client.wake("order", "o-1");
        await older.advance(1_000);
      };
    },
    states: async () => (await engine.findInstance("order", "o-1"))?.states ?? [],
    /** @returns the states that the new version's steps and compensations have */
    deploy(next: string, previous = [first]): readonly string[] {
      const order = { ...build(next, "2"), previous };
      const { clock, database } = engine;
      engine = createMemoryEngine(projectOf(order), { clock, database, wrapStores });
      const { steps = [], compensations = [] } = sagaModelOf(parseChart(order.chart)) ?? {};
      return [...steps, ...compensations].map(({ state }) => state);
    },
    async operate(action: InstanceAction, dryRun = false): Promise<InstanceReport> {
      const id = engine.request({ ...TARGET, action, dryRun });
      await engine.advance(0);
      return (await engine.inspect.findCommand(id))?.result as unknown as InstanceReport;
    },
    async proceed(next: Faults = {}): Promise<void> {
      faults = next;
      await engine.advance(4 * HOUR_MS);
    },
  };
}

const PLAIN = "hold charge ship";
const RENAMED = "hold charge2 ship";
const RENAME = { kind: "migrate", states: { "steps.charge": "steps.charge2" } } as const;

describe("whichever state an order is mapped to, an allowed migration performs and undoes each step once", () => {
  it.each<[string, string, Faults]>([
    ["a pending charge", PLAIN, { charge: PENDING }],
    ["a lost response before a retry", PLAIN, { charge: lostAnswer }],
    ["a completed charge", PLAIN, { ship: PENDING }],
    ["a pending refund", PLAIN, { ship: refusal, "undo charge": PENDING }],
    ["a completed refund", PLAIN, { ship: refusal, "undo hold": PENDING }],
    ["a pending branch", "hold charge+ship", { charge: PENDING }],
    ["a completed child", "hold charge:child ship", { ship: PENDING }],
    ["a completed forEach", "hold charge:list ship", { ship: PENDING }],
  ])("with %s", async (_title, layout, faults) => {
    const edits = [layout, RENAMED, "charge hold ship", "hold ship charge2", "hold charge+ship"];
    const allowed: string[] = [];
    for (const edit of new Set([...edits, layout.split(" ").toReversed().join(" ")])) {
      const probe = await startOrder(layout, faults);
      const [state = ""] = await probe.states();
      for (const target of new Set([state, ...probe.deploy(edit)])) {
        const action = { kind: "migrate", states: { [state]: target } } as const;
        if ((await probe.operate(action, true)).outcome === "refused") continue;
        const label = `${edit}: ${target}`;
        allowed.push(label);
        const order = await startOrder(layout, faults);
        order.deploy(edit);
        const { outcome, warnings } = await order.operate(action);
        await order.proceed();
        await order.operate({ kind: "compensate" });
        await order.proceed();
        expect([outcome, await order.states()], label).toEqual(["processed", ["failed"]]);
        for (const name of PLAIN.split(" ")) {
          const entries = [...order.books];
          const keys = entries.filter(([, { service }]) => service === name).map(([key]) => key);
          const undos = entries.filter(([, { service }]) => service === `undo ${name}`);
          expect(keys.length, label).toBeLessThanOrEqual(1);
          if (keys.length === 0 && undos.length > 0)
            expect(String(warnings), label).toContain(`past step '${name}' without its result`);
          else
            expect(
              undos.map(([, { undoes }]) => undoes),
              label,
            ).toEqual(keys);
        }
      }
      expect(allowed).toContain(`${layout}: ${state}`);
    }
  });
});

describe("a migration that renames a step", () => {
  it("is refused for a held order with a pending debit, unless it is forced", async () => {
    const order = await startOrder(PLAIN, { charge: PENDING });
    order.deploy(RENAMED, []);
    const why = expect.stringMatching(/^step 'charge' is pending, .* under 'previous'$/);
    expect(await order.operate(RENAME)).toMatchObject({ outcome: "refused", refusals: [why] });
    expect(order.books.size).toBe(2);
    expect((await order.operate({ ...RENAME, force: true })).warnings).toContainEqual(
      expect.stringMatching(/^step 'charge' is pending, .* settle it at its provider/),
    );
    expect(await order.states()).toEqual(["steps.charge2"]);
  });

  it("is refused while a request awaits its reply", async () => {
    const order = await startOrder("charge:request", {});
    order.deploy("charge2:request");
    expect(String((await order.operate(RENAME)).refusals)).toContain("'charge' may be in effect");
  });

  it("is refused if the step has run between the plan and the commit", async () => {
    const order = await startOrder(PLAIN, { hold: PENDING });
    order.deploy(RENAMED);
    expect(await order.operate({ kind: "migrate" }, true)).toMatchObject({ refusals: [] });
    order.crossNextCommit();
    expect(String((await order.operate({ kind: "migrate" })).refusals)).toContain("is in effect");
  });

  it("is refused if a restart has kept the step's key", async () => {
    const order = await startOrder("hold charge:final ship", { ship: refusal });
    await order.proceed({ hold: PENDING });
    await order.operate({ kind: "restart", repeat: ["charge"] });
    order.deploy("hold charge2:final ship");
    expect(String((await order.operate({ kind: "migrate" })).refusals)).toContain(
      "its restart has kept",
    );
  });

  it("cannot be forced while the step's child saga is running", async () => {
    const order = await startOrder("charge:child", { charge: PENDING });
    order.deploy("charge2:child");
    expect((await order.operate(RENAME)).checks.filter(({ forcible }) => forcible)).toEqual([]);
    expect(await order.operate({ ...RENAME, force: true })).toMatchObject({ outcome: "refused" });
  });

  it.each<[string, string, Faults, string]>([
    ["was refused", "pause", { charge: refusal }, "steps.charge2"],
    ["is read-only", "read", { charge: lostAnswer }, "steps.charge2"],
    ["has completed, and has no compensation", "final", {}, "steps.delivery"],
  ])("is allowed if the step %s", async (_title, kind, faults, target) => {
    const order = await startOrder(`charge:${kind}`, faults);
    order.deploy(`charge2:${kind}`);
    const states = { [String(await order.states())]: target };
    expect(await order.operate({ kind: "migrate", states })).toMatchObject({
      outcome: "processed",
    });
  });
});
