import { describe, expect, it } from "vitest";
import { setup } from "xstate";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { decodeEnvelope } from "../../../packages/core/src/envelope/decode-envelope.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import { directTopicOf } from "../../../packages/core/src/projects/names.ts";
import { fromSaga } from "../../../packages/core/src/sagas/child-saga.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { keyOf } from "../../../packages/core/src/stores/memory/table.ts";
import {
  createMemoryEngine,
  type MemoryEngine,
} from "../../../packages/core/src/testing/kit/memory-engine.ts";

const START_ID = "checkout-7";
const APPROVE = { type: "APPROVE" };
const invoke = async (): Promise<null> => null;

const payment = defineSaga("payment").step("charge", { invoke }).machine();
const order = defineSaga("order")
  .step("reserve", { invoke, compensate: invoke })
  .waitFor("approval", { event: "APPROVE" })
  .sleep("cooling", { durationMs: 100 })
  .step("pay", { invoke: payment, input: () => null })
  .machine();
/** Ends in the transition of the event itself. */
const review = defineSaga("review").waitFor("approval", { event: "APPROVE" }).machine();
const cart = fromXState(
  setup({ actors: { review: fromSaga(review) } }).createMachine({
    id: "cart",
    initial: "open",
    states: {
      open: { invoke: { src: "review", input: {} }, on: { CLOSE: "closing" } },
      closing: { after: { 10: { target: "closed", meta: { publish: "cart.closed" } } } },
      closed: { type: "final" },
    },
  }),
);
const project = defineProject({ name: "shop", machines: [order, payment, review, cart] });

/** Start an instance with `START_ID`, and let it wait. @returns the events that are published after `act` */
async function publishedAfter(
  machine: string,
  act: (engine: MemoryEngine) => Promise<unknown>,
  subject = "o-1",
): Promise<readonly { readonly type: string; readonly correlationid?: string }[]> {
  const engine = createMemoryEngine(project);
  const published = async () =>
    (await engine.inspect.events())
      .filter(({ direction }) => direction === "published")
      .map(({ envelope }) => decodeEnvelope(envelope));
  await engine.client.start(machine, subject, {}, { correlationId: START_ID });
  await engine.runUntilQuiet();
  const before = await published();
  await act(engine);
  await engine.advance(1_000);
  expect((await engine.findInstance(machine, subject))?.status).toMatch(/^(done|cancelled)$/);
  return (await published()).slice(before.length);
}

async function idsAfter(...args: Parameters<typeof publishedAfter>): Promise<readonly unknown[]> {
  return [...new Set((await publishedAfter(...args)).map(({ correlationid }) => correlationid))];
}

describe.each(["order", "review"])("the correlation id of the saga %s", (saga) => {
  it.each([
    [undefined, START_ID],
    ["review-1", "review-1"],
  ])("after a send or cancel with %s, is %s", async (correlationId, expected) => {
    const options = { correlationId };
    const sent = await idsAfter(saga, ({ client }) => client.send(saga, "o-1", APPROVE, options));
    const cancelled = await idsAfter(saga, ({ client }) => client.cancel(saga, "o-1", options));
    expect([sent, cancelled]).toEqual([[expected], [expected]]);
  });

  it("is kept after an operator's event", async () => {
    const ids = await idsAfter(saga, async (engine) => {
      const action = { kind: "send", event: "APPROVE" } as const;
      engine.request({ machineId: saga, subject: "o-1", action, reason: "test", dryRun: false });
    });
    expect(ids).toEqual([START_ID]);
  });
});

describe("a saga keeps its start's correlation id", () => {
  it("if the default id had to be shortened", async () => {
    const subject = "s".repeat(510);
    const send = ({ client }: MemoryEngine) => client.send("review", subject, APPROVE);
    expect(await idsAfter("review", send, subject)).toEqual([START_ID]);
  });

  it("after a scheduled event without an id", async () => {
    const envelope = createEnvelope({ type: "APPROVE", source: "/test", subject: "o-1" });
    const events = await publishedAfter("order", (engine) =>
      engine.schedule({ topic: directTopicOf("order"), envelope, delayMs: 100 }),
    );
    expect(events.at(-1)).toMatchObject({
      type: "xsm.order.transition.completed",
      correlationid: START_ID,
    });
  });

  it("after a timer that 0.8.0 stored with the default id", async () => {
    const ids = await idsAfter("order", async (engine) => {
      await engine.client.send("order", "o-1", APPROVE);
      await engine.runUntilQuiet();
      const { timers } = engine.database;
      expect(timers.rows()).toHaveLength(1);
      for (const timer of timers.rows())
        timers.put(keyOf("order", "o-1", timer.ref), { ...timer, correlationId: "order/o-1" });
    });
    expect(ids).toEqual([START_ID]);
  });

  it.each([
    [undefined, START_ID, "cart/o-1"],
    ["review-1", "review-1", "review-1"],
  ])(
    "unless its parent machine cancels it after a send with an id (%s)",
    async (correlationId, ofSaga, ofMachine) => {
      const events = await publishedAfter("cart", ({ client }) =>
        client.send("cart", "o-1", { type: "CLOSE" }, { correlationId }),
      );
      const idOf = (type: string) => events.find((one) => one.type === type)?.correlationid;
      expect([idOf("xsm.review.transition.failed"), idOf("cart.closed")]).toEqual([
        ofSaga,
        ofMachine,
      ]);
    },
  );
});
