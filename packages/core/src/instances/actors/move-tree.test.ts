import { describe, expect, it } from "vitest";
import { createMachine, fromPromise, fromTransition, raise, setup } from "xstate";
import { fromXState } from "../../projects/from-xstate.ts";
import { operate } from "../../testing/fixtures/operations/operate-instance.ts";
import { deploy, started } from "../../testing/fixtures/sagas/deploy-machine.ts";
import type { MemoryEngine } from "../../testing/kit/memory-engine.ts";

const DAY_MS = 86_400_000;
const NEVER = fromPromise(() => Promise.reject(new Error("down")));

function around(src: unknown, config: object = {}) {
  return setup({ actors: { kid: src as never } }).createMachine({
    id: "m",
    initial: "open",
    ...config,
    states: {
      open: { invoke: { id: "kid", src: "kid", onDone: "closed" } },
      closed: { type: "final" },
    },
  } as never);
}

/**
 * A three-level machine: the root invokes a child, which invokes a machine whose initial state has the config
 * `waiting`.
 */
function order(version: string, waiting: object, work: unknown = NEVER, initial = "waiting") {
  const reminder = setup({ actors: { work: work as never } }).createMachine({
    id: "reminder",
    initial,
    states: { [initial]: waiting, due: { type: "final" } },
  } as never);
  return fromXState(around(around(reminder), { version }));
}

const days = (count: number) => ({ after: { [count * DAY_MS]: "due" } });
const migrate = (engine: MemoryEngine) => operate(engine, "m", "s", { kind: "migrate" });
const stateOf = async ({ client }: MemoryEngine) => (await client.get("m", "s"))?.value;

describe("migrating the timers of a child machine", () => {
  const delayed = { entry: raise({ type: "GO" }, { delay: DAY_MS }), on: { GO: "due" } };

  it.each([
    ["restarts a changed one", days(1), days(2), 2],
    ["starts an added one", {}, days(2), 2],
    ["keeps an unchanged one", days(1), days(1), 0.5],
    ["keeps a delayed event", delayed, delayed, 0.5],
  ])(
    "%s, so that the instance finishes at the expected time",
    async (_title, before, after, daysLeft) => {
      const first = await started(order("1", before));
      await first.advance(DAY_MS / 2);
      const next = deploy(order("2", after), first);
      expect(await migrate(next)).toMatchObject({ outcome: "processed" });
      expect(await next.inspect.timers()).toHaveLength(1);
      await next.advance(daysLeft * DAY_MS - 1);
      expect(await stateOf(next)).toBe("open");
      await next.advance(1);
      expect(await stateOf(next)).toBe("closed");
    },
  );

  it("cancels a removed timer, and reports it", async () => {
    const next = deploy(order("2", {}), await started(order("1", days(1))));
    expect((await migrate(next)).ended?.timers).toEqual([{ label: `kid/kid/after.${DAY_MS}` }]);
    expect(await next.inspect.timers()).toEqual([]);
  });

  it("does not restart a timer that has fired", async () => {
    const once = { after: { 1000: {} } };
    const first = await started(order("1", once));
    await first.advance(1000);
    const next = deploy(order("2", once), first);
    expect(await migrate(next)).toMatchObject({ outcome: "processed", timers: [] });
  });
});

describe("migrating the calls and states of a child machine", () => {
  const calling = { invoke: { id: "work", src: "work", onDone: "due" } };

  it("keeps a call that both versions make", async () => {
    const fixed = fromPromise(async () => 1);
    const next = deploy(order("2", calling, fixed), await started(order("1", calling)));
    expect((await migrate(next)).kept?.calls).toMatchObject([{ ref: "kid/kid/work" }]);
    await next.advance(60_000);
    expect(await stateOf(next)).toBe("closed");
  });

  it.each([
    ["invokes 'kid/kid/work' in this state", days(1), order("2", calling)],
    ["'kid/kid/work' is running, and that version does not invoke it", calling, order("2", {})],
    ["has no such logic 'work'", calling, order("2", calling, fromTransition(Number, 0))],
    ["final in that version", days(1), order("2", { type: "final" })],
    ["'kid/kid' does not fit that version", days(1), order("2", days(1), NEVER, "renamed")],
  ])("is refused with the message: %s", async (why, before, after) => {
    const next = deploy(after, await started(order("1", before)));
    expect((await migrate(next)).refusals).toEqual([expect.stringContaining(why)]);
  });

  it("enters the substates that a state has gained", async () => {
    const nested = { initial: "inner", states: { inner: { after: { 1000: "#reminder.due" } } } };
    const next = deploy(order("2", nested), await started(order("1", {})));
    await migrate(next);
    await next.advance(1000);
    expect(await stateOf(next)).toBe("closed");
  });

  it("migrates a child machine that has no states", async () => {
    const flat = (version: string) => fromXState(around(createMachine({}), { version }));
    const next = deploy(flat("2"), await started(flat("1")));
    expect(await migrate(next)).toMatchObject({ outcome: "processed" });
  });
});
