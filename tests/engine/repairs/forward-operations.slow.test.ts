import { describe, expect, it } from "vitest";
import type { InstanceAction } from "../../../packages/core/src/operations/instances/instance-action.ts";
import {
  type BulkAction,
  parseBulkAction,
} from "../../../packages/core/src/operations/jobs/bulk-action.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { SagaBuilder } from "../../../packages/core/src/sagas/builder-types.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { operate as operateOn } from "../../../packages/core/src/testing/fixtures/operations/operate-instance.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import {
  createProviders,
  type DeclareSaga,
  lostAnswer,
  outage,
  refusal,
  startOrder,
} from "../sagas/forward-shop.ts";

const including = (text: string) => expect.arrayContaining([expect.stringContaining(text)]);
const refused = (text: string) => ({ status: "refused", result: { refusals: including(text) } });
const warned = (text: string) => ({ status: "done", result: { warnings: including(text) } });
const once = new RetryPolicy({ maxAttempts: 1 });
const CHILD = ["shipment", "order/o-1/ship/1"] as const;

describe("an operator of a saga with a pivot", () => {
  async function start(step: string, error: Error) {
    const shop = createProviders();
    shop.errors.set(step, error);
    const order = defineSaga("order")
      .step("charge", shop.undoable("charge"))
      .step("ship", { ...shop.final("ship"), pivot: true, retry: once })
      .step("email", { ...shop.final("email"), retry: once })
      .step("invoice", shop.final("invoice"));
    const run = await startOrder([order.machine()]);
    await run.after();
    return run;
  }

  it("can go back only to a revision after the pivot", async () => {
    const { operate } = await start("invoice", refusal);
    for (const kind of ["rewind", "resume"] as const)
      expect(await operate({ kind, revision: 2 })).toMatchObject(refused("passed its pivot"));
    expect(await operate({ kind: "rewind", revision: 3 })).toMatchObject({ status: "done" });
  });

  it("is not asked again about a pivot that was abandoned with an answer", async () => {
    const { operate, after, engine } = await start("ship", lostAnswer);
    const abandon = { kind: "compensate", abandonPivot: true } as const;
    expect(await operate({ ...abandon, answer: "kept" })).toMatchObject(refused("skip its call"));
    await operate({ ...abandon, answer: "no-effect" });
    expect(await after()).toMatchObject({ state: "failed", letters: [] });
    expect((await engine.client.get("order", "o-1"))?.ledger).toMatchObject([
      { step: "charge", state: "undone" },
      { step: "ship", state: "declared", answer: "no-effect" },
    ]);
  });

  it("is told the error of a resume that fails again", async () => {
    const { operate } = await start("ship", lostAnswer);
    expect(await operate({ kind: "resume" })).toMatchObject({
      result: { outcome: "dead_lettered", error: { message: lostAnswer.message } },
    });
  });

  it("is not promised a compensation while the pivot is in doubt", async () => {
    const { operate } = await start("ship", lostAnswer);
    expect(await operate({ kind: "rewind", revision: 1 })).toMatchObject(
      refused("may have taken effect"),
    );
    expect(await operate({ kind: "compensate" })).toMatchObject(
      warned("too late if that succeeds"),
    );
    expect(await operate({ kind: "compensate" })).toMatchObject(refused("--abandon-pivot"));
    expect(await operate({ kind: "resume" })).toMatchObject({
      result: { warnings: including("stays paused") },
    });
    expect(await operate({ kind: "skip" })).toMatchObject(warned("only goes forward"));
  });

  it.each([
    [
      "email",
      "ship",
      { refusals: [], warnings: [expect.stringContaining("'invoice' has not run")] },
    ],
    ["email", "email", { refusals: including("passed its pivot") }],
    ["email", "none", { refusals: [], warnings: including("will compensate") }],
    ["ship", "ship", { refusals: [] }],
    ["ship", "none", { refusals: including("may have taken effect") }],
  ])(
    "migrates a saga that is paused at %s to a version whose pivot is %s",
    async (step, pivot, report) => {
      const { database, clock } = (await start(step, lostAnswer)).engine;
      const shop = createProviders();
      const next = defineSaga("order")
        .step("charge", shop.undoable("charge"))
        .step("ship", { ...shop.final("ship"), pivot: pivot === "ship" })
        .step("email", { ...shop.final("email"), pivot: pivot === "email" });
      const engine = createMemoryEngine(
        defineProject({ name: "shop", machines: [next.machine()] }),
        { database, clock },
      );
      expect(await operateOn(engine, "order", "o-1", { kind: "migrate" }, true)).toMatchObject(
        report,
      );
    },
  );

  it("cannot abandon pivots in bulk", () => {
    expect(() => parseBulkAction({ kind: "compensate", abandonPivot: true } as BulkAction)).toThrow(
      "single instance",
    );
  });
});

it.each([
  ["a pivot in doubt", { ship: { pivot: true } }, lostAnswer, "even a refusal", true],
  ["a step after the pivot", { charge: { pivot: true } }, refusal, "compensates nothing", true],
  [
    "a step that pauses on any error",
    { ship: { pauseOn: "any-error" } },
    outage,
    "compensates nothing",
    true,
  ],
  ["a pivot that was never reached", { ship: { pivot: true } }, outage, "another error", false],
  ["a saga that pauses on bugs", {}, new TypeError("bug"), "another error", false],
] as const)(
  "the dry runs for %s predict what a refusal does",
  async (_name, given, error, text, staysPaused) => {
    const options = { charge: {}, ship: {}, ...given };
    const shop = createProviders();
    shop.errors.set("ship", error);
    const order = defineSaga("order")
      .step("charge", { ...shop.final("charge"), ...options.charge })
      .step("ship", { ...shop.final("ship"), retry: once, ...options.ship });
    const { engine, after, replay } = await startOrder([order.machine()]);
    await after();
    const letterId = (await engine.openLetters())[0]?.id ?? "";
    const id = engine.request({ kind: "replay", letterId, dryRun: true });
    const resumed = await operateOn(engine, "order", "o-1", { kind: "resume" }, true);
    const { branches, checks } = resumed;
    const pause = checks.find(({ code }) => code === "pause");
    expect(pause?.detail).toContain(text);
    expect(branches.map(({ when }) => when)).toEqual(
      staysPaused ? ["answers"] : ["answers", "fails"],
    );
    expect((await engine.inspect.findCommand(id))?.result).toMatchObject({
      branches,
      checks: expect.arrayContaining([pause]),
    });
    shop.errors.set("ship", refusal);
    await replay();
    expect((await after()).state).toBe(staysPaused ? "steps.ship" : "failed");
  },
);

it("a paused request is reported as stuck, and can be resumed or answered", async () => {
  const retry = new RetryPolicy({ maxAttempts: 3 });
  const order = defineSaga("order").request("ship", {
    service: "carrier",
    command: "send",
    success: "sent",
    timeoutMs: 1_000,
    pivot: true,
    retry,
  });
  const { engine, after, operate } = await startOrder([order.machine()]);
  await after();
  const deadLetterId = (await engine.openLetters())[0]?.id;
  await expect(engine.client.result("order", "o-1")).rejects.toMatchObject({
    reason: "stuck",
    deadLetterId,
  });
  expect((await engine.client.get("order", "o-1"))?.ledger).toMatchObject([
    { state: "unknown", attempts: 3, deadLetterId },
  ]);
  expect(await operate({ kind: "retry" })).toMatchObject(refused("resume the instance"));
  expect(await operate({ kind: "skip" })).toMatchObject(refused("its reply 'sent'"));
  await operate({ kind: "resume" });
  expect(await after(0)).toMatchObject({ state: "steps.ship.waiting", letters: [] });
  expect(await after()).toMatchObject({ letters: ["paused"] });
  await operate({ kind: "send", event: "sent" });
  expect(await after()).toMatchObject({ state: "completed", letters: [] });
});

describe("an operator of a parent and its child", () => {
  async function start(error?: Error, options: { pauseOn?: "any-error"; pivot?: true } = {}) {
    const shop = createProviders();
    if (error) shop.errors.set("label", error);
    const isAssumed = error !== undefined && error !== refusal;
    const declare: DeclareSaga = isAssumed ? sagaBuilder : defineSaga;
    const begun: SagaBuilder = isAssumed
      ? sagaBuilder("shipment", { unrecognizedErrors: "assume-no-effect" })
      : defineSaga("shipment");
    const shipment = begun
      .sleep("collect", { durationMs: 1_000 })
      .step("label", shop.undoable("label"))
      .machine();
    const order = declare("order")
      .step("charge", shop.undoable("charge"))
      .step("ship", { invoke: shipment, input: () => null, ...options });
    const run = await startOrder([order.machine(), shipment]);
    await run.after(error ? undefined : 1);
    shop.errors.clear();
    return { shop, ...run };
  }

  it.each(["cancel", "skip"] as const)(
    "is warned that '%s' leaves the child running",
    async (kind) => {
      const { operate } = await start();
      expect(await operate({ kind })).toMatchObject(warned("'shipment' keeps running"));
    },
  );

  it("cannot rewind the parent away from a running child", async () => {
    const { operate } = await start();
    expect(await operate({ kind: "rewind", revision: 1 })).toMatchObject(
      refused("without a parent"),
    );
  });

  it.each<InstanceAction>([
    { kind: "restart" },
    { kind: "rewind", revision: 1 },
    { kind: "resume", revision: 1 },
  ])("cannot $kind the child of a refunded order", async (action) => {
    const { shop, operate, after } = await start(refusal);
    expect(await operate(action, ...CHILD)).toMatchObject(refused("no longer waits"));
    await after();
    expect(shop.books()).toEqual([]);
  });

  it("restarts the child of a paused parent, which then cannot be abandoned", async () => {
    const { shop, operate, after } = await start(refusal, { pauseOn: "any-error", pivot: true });
    const abandon = () => operate({ kind: "compensate", abandonPivot: true });
    expect(await operate({ kind: "restart" }, ...CHILD)).toMatchObject({ status: "done" });
    expect(await abandon()).toMatchObject({ status: "refused" });
    expect(await after()).toMatchObject({ state: "completed", letters: [] });
    expect(shop.books()).toEqual(["charge", "label"]);
  });

  it("restarts a parent with the same child, after an assumed failure", async () => {
    const { shop, engine, operate, after } = await start(new Error("plain"));
    await operate({ kind: "restart", repeat: ["ship"] });
    await after();
    expect(await engine.inspect.instances()).toHaveLength(2);
    expect(await after()).toMatchObject({ state: "completed", letters: [] });
    expect(shop.books()).toEqual(["charge", "label"]);
  });
});
