import { expect, expectTypeOf, it } from "vitest";
import { createMachine } from "xstate";
import {
  createClient,
  defineProject,
  defineSaga,
  fromXState,
  type InstanceProgress,
  NonRetryableError,
  PendingError,
} from "../../../packages/core/src/index.ts";
import { sagaBench } from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { TEN_MINUTES } from "../../../packages/core/src/testing/fixtures/ten-minutes.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";

const HOUR_MS = 3_600_000;
const DECLINED = new NonRetryableError("declined");
const OUTAGE = Object.assign(new Error("busy"), { status: 429 });
type Events = { type: "APPROVE" } | { type: "REJECT" } | { type: "NEW_CARD" };

/** An order with each kind of step, whose calls throw what `errors` has for their name. */
function openShop(errors: Record<string, Error | undefined> = {}) {
  const call = (name: string) => async () => {
    if (errors[name]) throw errors[name];
    return name;
  };
  const undoable = (name: string) => ({ invoke: call(name), compensate: call(`undo ${name}`) });
  const delivery = defineSaga("delivery", { defaults: TEN_MINUTES })
    .step("drive", undoable("drive"))
    .machine();
  const order = defineSaga<unknown, Events>("order", { defaults: TEN_MINUTES })
    .step("reserve", undoable("reserve"))
    .step("gift", { ...undoable("gift"), when: () => false })
    .sleep("cooling", { durationMs: HOUR_MS })
    .waitFor("approval", { event: "APPROVE", rejectEvent: "REJECT", timeoutMs: HOUR_MS })
    .step("charge", {
      ...undoable("charge"),
      rounds: 2,
      between: { event: "NEW_CARD", timeoutMs: HOUR_MS },
      pendingMs: HOUR_MS,
      lookup: async () => ({ found: "pending" }),
    })
    .step("coupon", { ...undoable("coupon"), continueOn: "refusal" })
    .parallel("prepare", { pack: undoable("pack"), label: undoable("label") })
    .forEach("book", { ...undoable("book"), items: () => [1, 2] })
    .step("deliver", { invoke: delivery, input: () => ({}) })
    .machine();
  const bench = sagaBench(() => order, undefined, { machines: [delivery] });
  const { client } = bench;
  return {
    ...bench,
    order,
    /** Watch a new order until its text matches, and answer its approval. */
    async watchUntil(wanted: RegExp, verdict: Events["type"] = "APPROVE") {
      await client.start(order, "o-1", {});
      const seen: string[] = [];
      for await (const progress of client.watch(order, "o-1")) {
        seen.push(textOf(progress));
        if (wanted.test(textOf(progress))) break;
        if (progress.step === "approval") await client.send(order, "o-1", { type: verdict });
      }
      return seen;
    },
    async last() {
      let last = "";
      for await (const progress of client.watch(order, "o-1")) last = textOf(progress);
      return last;
    },
  };
}

/** The status, and the steps other than `gift` that have started and not simply succeeded. */
function textOf({ shownStatus, steps }: Pick<InstanceProgress, "shownStatus" | "steps">): string {
  const notable = steps.filter(
    ({ name, status }) => name !== "gift" && !["succeeded", "not_started"].includes(status),
  );
  return `${shownStatus}: ${notable.map(({ name, status }) => `${name} ${status}`).join(", ")}`;
}

it("the test kit's watch runs the engine through each step, and does not let a wait time out", async () => {
  const shop = openShop({ coupon: DECLINED });
  const seen = await shop.watchUntil(/^completed/);
  expect(seen).toEqual(
    expect.arrayContaining([
      "active: cooling waiting",
      "active: approval waiting",
      "active: coupon failed, deliver running",
    ]),
  );
  const { value } = await shop.client.watch(shop.order, "o-1").next();
  expect(value).toEqual({
    status: "done",
    shownStatus: "completed",
    steps: "reserve gift cooling approval charge coupon pack label book deliver"
      .split(" ")
      .map((name) => ({
        name,
        status: { gift: "skipped", coupon: "failed" }[name] ?? "succeeded",
      })),
  });
});

it.each([
  ["retrying: reserve retrying", { reserve: OUTAGE }],
  ["paused: reserve paused", { reserve: OUTAGE }],
  ["active: charge waiting", { charge: DECLINED }],
  ["active: charge pending", { charge: new PendingError({ iban: "secret" }) }],
  ["retrying: label retrying", { label: OUTAGE }],
  ["paused: label paused", { label: OUTAGE }],
  ["retrying: book retrying", { book: OUTAGE }],
  ["paused: deliver paused", { drive: OUTAGE }],
  [
    "retrying: charge compensating, coupon compensated, pack failed, label compensated",
    { pack: DECLINED, "undo charge": OUTAGE },
  ],
  [
    "failed: charge compensation_failed, coupon compensated, pack failed, label compensated",
    { pack: DECLINED, "undo charge": OUTAGE },
  ],
  [
    "compensated: reserve compensated, charge compensated, coupon compensated, pack compensated, label compensated, book compensated, deliver failed",
    { drive: DECLINED },
  ],
])("watch reports '%s'", async (expected, errors) => {
  const seen = await openShop(errors).watchUntil(RegExp(`^${expected}$`));
  expect(seen.at(-1)).toBe(expected);
});

it("a rejected wait stays failed after a compensation has failed, which is not shown as done if an operator skips it", async () => {
  const shop = openShop({ "undo reserve": OUTAGE });
  const seen = await shop.watchUntil(/^failed/, "REJECT");
  expect(seen.at(-1)).toBe("failed: reserve compensation_failed, approval failed");
  await shop.act({ kind: "resume" });
  await shop.act({ kind: "skip" });
  expect(await shop.last()).toBe("effect_remains: approval failed");
});

it.each([
  [/cooling waiting/, {}, "cancelled: reserve compensated, cooling stopped"],
  [/charge waiting/, { charge: DECLINED }, "cancelled: reserve compensated, charge stopped"],
  [
    /label paused/,
    { label: OUTAGE },
    "cancelled: reserve compensated, charge compensated, coupon compensated, pack compensated, label failed",
  ],
])("watch reports a cancellation at %s", async (where, errors, expected) => {
  const shop = openShop(errors);
  await shop.watchUntil(where);
  await shop.client.cancel(shop.order, "o-1");
  expect(await shop.last()).toBe(expected);
});

it.each([
  ["call", [undefined]],
  ["child", [undefined]],
  ["items", ["ship[0]", "ship[1]"]],
] as const)(
  "a %s that an operator passes over is skipped, in the watch and in client.step",
  async (kind, calls) => {
    const refuse = () => Promise.reject(DECLINED);
    const delivery = defineSaga("delivery").step("drive", { invoke: refuse }).machine();
    const paid = defineSaga("order").step("charge", { invoke: async () => 1, pivot: true });
    const order = {
      call: () => paid.step("ship", { invoke: refuse }).machine(),
      child: () => paid.step("ship", { invoke: delivery, input: () => ({}) }).machine(),
      items: () => paid.forEach("ship", { invoke: refuse, items: () => [1, 2] }).machine(),
    }[kind];
    const { client, act, advance } = sagaBench(order, undefined, { machines: [delivery] });
    await client.start("order", "o-1", {});
    await advance(HOUR_MS);
    for (const call of calls) await act({ kind: "skip", call, answer: "no-effect" });
    expect(textOf((await client.watch("order", "o-1").next()).value)).toBe(
      "completed: ship skipped",
    );
    expect(await client.step("order", "o-1", "ship")).toEqual({ status: "skipped" });
    expect(await client.step("order", "o-1", "charge")).toEqual({ status: "succeeded", result: 1 });
  },
);

it("the steps after a rewind have not started, and a cancellation does not stop them", async () => {
  const { client, act, advance } = sagaBench(() =>
    defineSaga("order")
      .sleep("cooling", { durationMs: HOUR_MS })
      .step("reserve", { invoke: async () => 1, compensate: async () => {} })
      .step("charge", { invoke: () => Promise.reject(DECLINED) })
      .machine(),
  );
  const now = async () => textOf((await client.watch("order", "o-1").next()).value);
  await client.start("order", "o-1", {});
  await advance(2 * HOUR_MS);
  await act({ kind: "rewind", revision: 1 });
  expect(await now()).toBe("active: cooling waiting");
  await act({ kind: "compensate" });
  expect(await now()).toBe("cancelled: cooling stopped");
});

it("a watch in the background waits for the test to start and advance a machine, and reports its state but not its context", async () => {
  const gate = createMachine({
    id: "gate",
    context: { pin: "secret" },
    initial: "shut",
    states: {
      shut: { on: { OPEN: "open" }, after: { [HOUR_MS]: "open" } },
      open: { type: "final" },
    },
  });
  const engine = createMemoryEngine(defineProject({ name: "yard", machines: [fromXState(gate)] }));
  const watch = engine.client.watch(gate, "g-1");
  const first = watch.next();
  await engine.client.start(gate, "g-1");
  const shut = { status: "active", shownStatus: "active", steps: [], value: "shut" };
  expect((await first).value).toEqual(shut);
  const second = watch.next();
  await engine.advance(HOUR_MS);
  expect((await second).value).toMatchObject({ status: "done", value: "open" });
});

it("closing the test kit's client ends a watch that waits", async () => {
  const { client, order } = openShop();
  const thrown = client
    .watch(order, "never")
    .next()
    .catch((error) => error);
  await new Promise((resolve) => setImmediate(resolve));
  await client.close();
  expect((await thrown).message).toContain("the client was closed");
});

it.each([
  ["x".repeat(1_025), "at most 1024 characters"],
  ["a\0b", "NUL"],
])("a watch refuses a subject that no instance can have (%#)", async (subject, problem) => {
  const { client, order } = openShop();
  await expect(client.watch(order, subject).next()).rejects.toThrow(problem);
});

it("the names of the steps are typed", () => {
  const { order } = openShop();
  const watch = createClient({ url: "http://console.test", token: "t" }).watch(order, "o-1");
  expectTypeOf(watch).toEqualTypeOf<AsyncIterableIterator<InstanceProgress<typeof order>>>();
  type Name = InstanceProgress<typeof order>["steps"][number]["name"];
  expectTypeOf<"cooling" | "pack">().toExtend<Name>();
  expectTypeOf<"prepare">().not.toExtend<Name>();
});
