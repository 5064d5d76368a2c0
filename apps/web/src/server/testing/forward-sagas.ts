import { defineSaga, fromSaga, fromXState, NonRetryableError, RetryPolicy } from "@sagascope/core";
import { setup } from "xstate";

const DAY_MS = 86_400_000;
const done = async (): Promise<string> => "ok";
const undoable = { invoke: done, compensate: done };
const once = new RetryPolicy({ maxAttempts: 1 });
const lostAnswer = (): Error => Object.assign(new Error("hang up"), { code: "ECONNRESET" });

const parcel = defineSaga<{ isHeld: boolean }>("parcel")
  .step("label", undoable)
  .waitFor("pickup", { event: "PICKED", when: ({ context }) => context.input.isHeld })
  .machine();

const sale = defineSaga<{ fault: string }>("sale")
  .step("charge", undoable)
  .waitFor("review", {
    event: ["APPROVE", "WAIVE"],
    timeoutMs: ({ context }) => (context.input.fault.startsWith("review") ? DAY_MS : 1),
    onTimeout: "continue",
  })
  .step("pack", {
    invoke: parcel,
    input: ({ context }) => ({ isHeld: context.input.fault === "child" }),
  })
  .forEach("gifts", {
    items: ({ context }) => [false, context.input.fault === "children"],
    invoke: parcel,
    input: ({ item }) => ({ isHeld: item }),
  })
  .forEach("pay", {
    items: () => ["Ada", "Bo", "Cy"],
    tolerate: { count: 1 },
    compensate: done,
    retry: once,
    async invoke({ context: { input }, index }) {
      if (index === 1 && input.fault === "tolerated") throw new NonRetryableError("closed");
      if (index === 1 && input.fault === "lostItem") throw lostAnswer();
    },
  })
  .step("ship", {
    pivot: true,
    retry: once,
    async invoke({ context: { input } }) {
      if (input.fault === "refused") throw new NonRetryableError("no route");
      if (input.fault === "doubt") throw lostAnswer();
    },
  })
  .step("mail", {
    keyLifetimeMs: Infinity,
    retry: new RetryPolicy({
      maxElapsedMs: 9 * DAY_MS,
      baseMs: DAY_MS,
      maxMs: DAY_MS,
      jitter: "none",
    }),
    async invoke({ context: { input } }) {
      if (input.fault === "bounced") throw new NonRetryableError("bounced");
      if (input.fault === "retrying") throw Object.assign(new Error("down"), { status: 503 });
    },
  })
  .request("invoice", {
    when: ({ context }) => context.input.fault === "silent",
    service: "billing",
    command: "invoice.send",
    success: "invoice.sent",
    timeoutMs: 50,
    retry: new RetryPolicy({ maxAttempts: 3, baseMs: 1 }),
  })
  .machine();

const club = setup({ actors: { deliver: fromSaga(parcel) } }).createMachine({
  id: "club",
  initial: "delivering",
  states: {
    delivering: { invoke: { src: "deliver", input: { isHeld: true }, onDone: "ended" } },
    ended: { type: "final" },
  },
});

/** A saga with a pivot, children, a wait and a tolerant batch, whose input names its fault; and an XState parent. */
export const FORWARD_MACHINES = [{ ...sale, topic: "sales" }, parcel, fromXState(club)];
