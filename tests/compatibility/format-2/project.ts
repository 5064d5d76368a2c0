// A project written for the release that produced this folder's database dump. It must keep working unchanged.
import { appendFileSync } from "node:fs";
import {
  assign,
  type DeadLetterQueue,
  defineProject,
  durableCall,
  type FailedMessage,
  fromXState,
  RetryPolicy,
  type ServiceCall,
  sagaBuilder,
} from "@sagascope/core";
import { fromPromise, fromTransition, sendParent, sendTo, setup, assign as update } from "xstate";

/** Which deploy, "1" or "2", is writing the fixture database. When unset, every service succeeds. */
const deploy: string | undefined = process.env.TRAVEL_DEPLOY;
const CENTURY_MS = 3_153_600_000_000;

/** The calls that do not succeed while the database is written, by subject and service. */
const FAULTS: Readonly<Record<string, "hangs" | "fails">> = {
  "calling charge": "hangs",
  "retrying charge": "fails",
  "policy-retrying ship": "fails",
  "compensating ship": "fails",
  "compensating refund": "hangs",
  "parallel hotel": "hangs",
  "kitchen-1 bake": "hangs",
};

/** Append to the ledger of externally visible effects. */
function record(line: string): void {
  appendFileSync(process.env.TRAVEL_LEDGER ?? "", `${line}\n`);
}

function service(name: string) {
  return async ({ subject, idempotencyKey }: Pick<ServiceCall, "subject" | "idempotencyKey">) => {
    record(`${subject} ${name} ${idempotencyKey}`);
    const fault = deploy && FAULTS[`${subject} ${name}`];
    if (fault === "hangs") await new Promise(() => {});
    if (fault === "fails") {
      const nonRetryable = subject === "compensating";
      throw Object.assign(new Error(`${name} failed`), { nonRetryable });
    }
    return `${name} ${deploy ? "before" : "after"} the upgrade`;
  };
}

const retry = new RetryPolicy({ maxAttempts: 3, baseMs: 90_000, maxMs: 90_000, jitter: "none" });

const order = sagaBuilder("order")
  .step("reserve", { invoke: service("reserve"), compensate: service("release") })
  .step("charge", {
    invoke: service("charge"),
    retry,
    compensate: service("refund"),
    compensateRetry: retry,
  })
  .step("ship", { invoke: service("ship") })
  .step("notify", { invoke: service("notify"), retry, timeoutMs: 60_000 })
  .machine();

const trip = sagaBuilder<unknown, { type: "APPROVE" | "REJECT" | "PAY"; by: string }>("trip")
  .waitFor("approval", { event: "APPROVE", rejectEvent: "REJECT", timeoutMs: CENTURY_MS })
  .waitFor("payment", { event: "PAY" })
  .parallel("book", {
    flight: { invoke: service("flight"), compensate: service("cancelFlight"), timeoutMs: 60_000 },
    hotel: { invoke: service("hotel"), retry },
  })
  .machine();

const rentalOf = (version: string, step: string) =>
  sagaBuilder<unknown, { type: "RETURN" }>("rental", { version })
    .waitFor("returned", { event: "RETURN" })
    .step(step, { invoke: service(step) })
    .machine();

/** Deploy 2 lacks the code of deploy 1, so the running rental instance is held (it cannot run). */
const rental =
  deploy === "1"
    ? rentalOf("1", "inspect")
    : { ...rentalOf("2", "audit"), previous: deploy ? [] : [rentalOf("1", "inspect")] };

const oven = setup({
  actors: {
    bake: fromPromise(({ self }) =>
      service("bake")(durableCall(self) ?? { subject: "", idempotencyKey: "" }),
    ),
  },
}).createMachine({
  id: "oven",
  initial: "baking",
  states: {
    baking: { invoke: { src: "bake", onDone: "done" } },
    done: { type: "final" },
  },
});

const waiter = setup({ types: {} as { context: { table: number }; input: number } }).createMachine({
  id: "waiter",
  context: ({ input }) => ({ table: input }),
  on: { SERVE: { actions: sendParent(({ context }) => ({ type: "SERVED", ...context })) } },
});

const kitchen = setup({
  types: {} as {
    context: { openedAt: Date; tips: bigint; table?: number };
    events: { type: "ORDER" } | { type: "SERVED"; table: number };
  },
  actors: { oven, waiter, tally: fromTransition((count: number) => count + 1, 0) },
}).createMachine({
  id: "kitchen",
  context: { openedAt: new Date(0), tips: 2n ** 64n },
  invoke: { id: "tally", src: "tally" },
  on: { ORDER: { actions: sendTo("tally", { type: "ADD" }) } },
  initial: "cooking",
  states: {
    cooking: {
      entry: update(({ spawn }) => {
        spawn("waiter", { id: "anna", input: 7 });
        return {};
      }),
      invoke: { id: "oven", src: "oven", onDone: "serving" },
    },
    serving: {
      entry: sendTo("anna", { type: "SERVE" }),
      on: {
        SERVED: {
          target: "served",
          actions: update(({ event }) => ({ table: event.table })),
        },
      },
    },
    served: { on: { ORDER: "closed" } },
    closed: { type: "final" },
  },
  output: ({ context, self }) => ({
    openedIn: context.openedAt.getUTCFullYear(),
    tips: String(context.tips + 1n),
    table: context.table,
    orders: self.getSnapshot().children.tally?.getSnapshot().context,
  }),
});

/**
 * A machine whose context is large enough for its history to be stored as patches. It defers `add` while it is locked.
 */
const cart = {
  chart: {
    id: "cart",
    initial: "open",
    context: { terms: "terms ".repeat(400), items: [] },
    states: {
      open: { on: { add: { actions: ["add"] }, lock: "locked" } },
      locked: { meta: { defer: ["add"] }, on: { unlock: "open" } },
    },
  },
  logic: {
    actions: {
      add: assign(({ context, event }) => ({ items: [...context.items, event.payload.item] })),
    },
  },
};

const failed: FailedMessage = {
  id: "m-1",
  origin: "billing",
  error: { name: "CardError", message: "card expired" },
  message: {
    body: Uint8Array.of(0xff, 0x00, 0xfe),
    headers: { tenant: "acme" },
    rawHeaders: [
      ["tenant", "acme"],
      ["sequence", 2n ** 60n],
    ],
    properties: { messageId: "m-1" },
  },
};

/** Another service's dead-letter queue. It holds one message, until the second deploy imports it. */
function billingQueue(): DeadLetterQueue {
  let backlog = deploy === "2" ? [failed] : [];
  return {
    kind: "custom",
    name: "billing.dlq",
    importEffect: "removes messages from the queue",
    inspect: async () => ({ messages: backlog.length }),
    open: async () => ({
      read: async () => new Promise((resolve) => setTimeout(() => resolve(backlog), 100)),
      ack: async () => {
        backlog = [];
      },
      close: async () => {},
    }),
    planReplay: async (message, destination) => ({
      destination,
      warnings: [],
      message,
      send: async () =>
        record(
          `${destination} replay ${Buffer.from(message.body).toString("hex")} ${message.rawHeaders.join(" ")}`,
        ),
    }),
    close: async () => {},
  };
}

export default defineProject({
  name: "travel",
  machines: [{ ...order, services: { ship: { retry } } }, trip, rental, fromXState(kitchen), cart],
  deadLetterSources: [{ name: "billing", adapter: billingQueue }],
});
