// A project written for the release that produced this folder's database dump. It must keep working unchanged.
import { appendFileSync } from "node:fs";
import { defineProject, defineSaga, NonRetryableError, RetryPolicy } from "@sagascope/core";
import { z } from "zod";

/** Whether the release is writing the fixture database. Otherwise every service succeeds. */
const isRelease: boolean = process.env.SHOP_RELEASE !== undefined;
const BOOKS: string = process.env.SHOP_BOOKS ?? "";

type Outcome = "succeed" | "refuse" | "unreachable" | "lose-response" | "hang";

/** How the attempts end while the database is written, by order and service. The last outcome repeats. */
const OUTCOMES: Readonly<Record<string, Outcome[]>> = {
  "retrying reserve": ["unreachable"],
  "paused ship": ["unreachable"],
  "cancelling ship": ["unreachable"],
  "cancelled ship": ["lose-response"],
  "cancelled refund": ["hang"],
  "running reserve": ["unreachable", "succeed"],
  "running coupon": ["refuse"],
  "running ship": ["hang"],
  "second charge": ["refuse", "hang"],
  "third charge": ["refuse"],
  "restarted reserve": ["succeed", "hang"],
  "restarted coupon": ["refuse"],
  "restarted ship": ["refuse"],
  "restarted refund": ["refuse"],
};

interface Call {
  readonly subject: string;
  readonly idempotencyKey: string;
  readonly stepIdempotencyKey?: string | undefined;
}

const networkError = (code: string): Error => Object.assign(new Error(code), { code });

/** Call a service, which appends each call that it accepts to the books. */
async function call(name: string, request: Call, ...details: string[]): Promise<string> {
  const { subject, idempotencyKey, stepIdempotencyKey } = request;
  const outcomes = (isRelease && OUTCOMES[`${subject} ${name}`]) || [];
  const outcome = outcomes.length > 1 ? outcomes.shift() : outcomes[0];
  if (outcome === "refuse") throw new NonRetryableError("declined");
  if (outcome === "unreachable") throw networkError("ECONNREFUSED");
  const undoes = stepIdempotencyKey === undefined ? "" : ` undoes ${stepIdempotencyKey}`;
  appendFileSync(BOOKS, `${subject} ${[name, ...details].join(":")} ${idempotencyKey}${undoes}\n`);
  if (outcome === "hang") return new Promise(() => {});
  if (outcome === "lose-response") throw networkError("ECONNRESET");
  return isRelease ? "before" : "after";
}

const service = (name: string) => (request: Call) => call(name, request);

/** A timeout that must outlast the fixture. */
const DECADES_MS: number = 30 * 365 * 86_400_000;

const order = defineSaga<unknown, { type: "NEW_CARD"; card: string }>("order", {
  publishResults: ["ship"],
})
  .step("reserve", { invoke: service("reserve"), compensate: service("release") })
  .step("coupon", {
    invoke: service("coupon"),
    compensate: service("restore"),
    continueOn: "refusal",
  })
  .step("charge", {
    invoke: (request) => call("charge", request, request.received?.card ?? "first"),
    compensate: service("refund"),
    rounds: 3,
    between: { notify: service("notify"), event: "NEW_CARD", timeoutMs: DECADES_MS },
  })
  .step("ship", {
    invoke: service("ship"),
    compensate: service("recall"),
    retry: new RetryPolicy({ maxAttempts: 1 }),
  })
  .machine();

/** Its bank is outside the project, and answers by events. */
const invoice = defineSaga("invoice")
  .request("charge", {
    service: "bank",
    command: "bank.charge",
    success: "bank.charged",
    failure: "bank.declined",
    timeoutMs: 5_000,
    compensateOnFailure: true,
    compensate: { command: "bank.refund", success: "bank.refunded", timeoutMs: 1_000 },
  })
  .waitFor("packing", { event: "PACKED" })
  .step("ship", { invoke: service("ship") })
  .machine();

/** The release refuses every input, so an edited replay fails too. The field `iban` is masked and sealed. */
const payout = defineSaga("payout", {
  input: z.object({ iban: z.string(), cents: z.int() }).refine(() => !isRelease, "is not payable"),
})
  .step("pay", {
    invoke(request) {
      const { iban, cents } = request.context.input;
      return call("pay", request, iban, String(cents));
    },
  })
  .machine();

const onDelivery = { "parcel.delivered": "delivered" };
const waitUntil = (tag: string) => ({
  on: onDelivery,
  initial: "onTime",
  states: { onTime: { after: { 1000: "late" } }, late: { tags: [tag] } },
});

/** Follows a carrier's events. */
const parcel = {
  chart: {
    id: "parcel",
    initial: "new",
    states: {
      new: { on: { "parcel.sent": "travelling", "parcel.held": "customs", ...onDelivery } },
      travelling: waitUntil("sagascope.overdue"),
      customs: waitUntil("dead-letter"),
      delivered: { type: "final" },
    },
  },
  afterEnd: "ignore" as const,
};
const PARCEL_EVENTS = ["parcel.sent", "parcel.held", "parcel.delivered"];

export default defineProject({
  name: "shop",
  machines: [order, invoice, payout, parcel],
  routes: PARCEL_EVENTS.map((type) => ({ topic: "bus", type, machine: "parcel" })),
  keepDefaultRoutes: true,
  observers: [
    { name: "carrier", topic: "bus", types: PARCEL_EVENTS },
    { name: "checkout", topic: "bus", types: ["cart.opened", "prices.changed"] },
    { name: "payments", topic: "bus", types: ["cart.paid"] },
  ],
});
