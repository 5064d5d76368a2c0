import { expect, it } from "vitest";
import {
  type AnyActorRef,
  type AnyStateMachine,
  assign,
  createMachine,
  forwardTo,
  sendTo,
  stopChild,
} from "xstate";
import { START_EVENT } from "../../../packages/core/src/envelope/event-names.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import { fromSaga } from "../../../packages/core/src/sagas/child-saga.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";

const HOUR_MS = 3_600_000;
const APPROVAL = { type: "APPROVE", by: "ada" };
const SECOND_APPROVAL = { type: "APPROVE", by: "bob" };
const BOOK = { id: "child", src: "book", input: {} };
const spawnBooking = assign({ child: ({ spawn }) => spawn("book", { id: "child", input: {} }) });
const toStoredChild = sendTo(({ context }) => context.child as AnyActorRef, APPROVAL);

/** @param shape - the machine `trip`, whose actor `book` is a saga that waits a day for `APPROVE` */
async function startTrip(shape: object, childShape: object = {}) {
  const approvers: unknown[] = [];
  const booking = defineSaga("booking")
    .step("hold", { invoke: async () => null, compensate: async () => null })
    .waitFor("approval", { event: "APPROVE", timeoutMs: 24 * HOUR_MS })
    .step("capture", {
      invoke: async ({ context }) => void approvers.push(Object(context.results.approval).by),
    })
    .machine();
  const book = fromSaga(booking);
  const leg = createMachine({ id: "leg", ...childShape }, { actors: { book } });
  const trip: AnyStateMachine = createMachine(
    { id: "trip", context: {}, ...shape },
    { actors: { book, leg } },
  );
  const engine = createMemoryEngine(
    defineProject({ name: "travel", machines: [fromXState(trip), booking] }),
  );
  await engine.client.start("trip", "t-1", {});
  await engine.runUntilQuiet();
  return {
    engine,
    async send(...events: { readonly type: string }[]) {
      for (const event of events) {
        await engine.client.send("trip", "t-1", event);
        await engine.advance(HOUR_MS);
      }
      const letters = await engine.openLetters();
      return { approvers, letters: letters.map((one) => `${one.consumer} ${one.eventType}`) };
    },
  };
}

it.each([
  ["sendTo", { invoke: BOOK, on: { APPROVE: { actions: sendTo("child", APPROVAL) } } }],
  ["forwardTo", { invoke: BOOK, on: { APPROVE: { actions: forwardTo("child") } } }],
  ["a stored reference", { entry: spawnBooking, on: { APPROVE: { actions: toStoredChild } } }],
  [
    "a delayed sendTo",
    { invoke: BOOK, on: { APPROVE: { actions: sendTo("child", APPROVAL, { delay: 1_000 }) } } },
  ],
  [
    "a sendTo in the transition that invokes it",
    {
      initial: "idle",
      states: {
        idle: { on: { APPROVE: "booking" } },
        booking: { invoke: BOOK, entry: sendTo("child", APPROVAL) },
      },
    },
  ],
  [
    "a sendTo in the transition that spawns it",
    { on: { APPROVE: { actions: [spawnBooking, toStoredChild] } } },
  ],
])("a child saga receives an event through %s", async (_, shape) => {
  const { send } = await startTrip(shape);
  expect(await send(APPROVAL)).toEqual({ approvers: ["ada"], letters: [] });
});

it("the saga of a child machine receives an event too", async () => {
  const { send } = await startTrip(
    { invoke: { id: "leg", src: "leg" }, on: { APPROVE: { actions: forwardTo("leg") } } },
    { invoke: BOOK, on: { APPROVE: { actions: forwardTo("child") } } },
  );
  expect(await send(APPROVAL)).toEqual({ approvers: ["ada"], letters: [] });
});

it("a transition that replaces a child saga sends each event to the saga that it names", async () => {
  const booking = {
    invoke: BOOK,
    exit: sendTo("child", APPROVAL),
    on: { AGAIN: { target: "booking", reenter: true } },
  };
  const { engine, send } = await startTrip({ initial: "booking", states: { booking } });
  await send({ type: "AGAIN" });
  const events = await engine.inspect.events();
  const subjectsOf = (type: string) =>
    events.filter((one) => one.type === type && one.subject !== "t-1").map((one) => one.subject);
  const [first, second] = subjectsOf(START_EVENT);
  expect([subjectsOf("APPROVE"), second === undefined]).toEqual([[first], false]);
});

it.each([
  ["has completed", "APPROVE", ["ada"]],
  ["was stopped", "STOP", []],
])("an event for a child saga that %s becomes a dead letter", async (_, type, approvers) => {
  const { send } = await startTrip({
    entry: spawnBooking,
    on: {
      APPROVE: { actions: toStoredChild },
      STOP: { actions: stopChild("child") },
      OTHER: { actions: assign({ hasMoved: true }) },
      LATE: { actions: sendTo(({ context }) => context.child, SECOND_APPROVAL) },
    },
  });
  expect(await send({ type }, { type: "OTHER" }, { type: "LATE" })).toEqual({
    approvers,
    letters: ["booking APPROVE"],
  });
});

it("a machine's snapshot does not keep the ended sagas that it no longer refers to", async () => {
  const booking = {
    invoke: { ...BOOK, onDone: "booked" },
    on: { APPROVE: { actions: forwardTo("child") } },
  };
  const { engine, send } = await startTrip({ initial: "booking", states: { booking, booked: {} } });
  await send(APPROVAL);
  expect(JSON.stringify((await engine.findInstance("trip", "t-1"))?.snapshot)).not.toContain(
    "trip/t-1",
  );
});
