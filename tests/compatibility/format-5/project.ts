// A project written for the release that produced this folder's database dump. It must keep working unchanged.
import { appendFileSync } from "node:fs";
import { defineProject, NonRetryableError, sagaBuilder } from "@sagascope/core";
import { z } from "zod";

/** Whether the release is writing the fixture database. Otherwise every service succeeds. */
const isRelease: boolean = process.env.SHOP_RELEASE !== undefined;

const reset = () => Promise.reject(Object.assign(new Error("failed"), { code: "ECONNRESET" }));
const FAILURES = {
  refuse: { hasEffect: false, reply: () => Promise.reject(new NonRetryableError("declined")) },
  hang: { hasEffect: true, reply: () => new Promise<string>(() => {}) },
  loseRequest: { hasEffect: false, reply: reset },
  loseResponse: { hasEffect: true, reply: reset },
  // The service accepts the call, and later drops it.
  drop: { hasEffect: false, reply: async () => "before" },
} as const;

/** How the first calls fail while the database is written, by order and service. */
const FAULTS: Readonly<Record<string, (keyof typeof FAILURES)[]>> = {
  "running charge": ["hang"],
  "compensating ship": ["refuse"],
  "compensating refund": ["hang"],
  "lost-no-effect charge": ["loseRequest"],
  "lost-kept charge": ["loseResponse"],
  "lost-undone charge": ["loseResponse"],
  "lost-open charge": ["loseResponse"],
  "skipped-no-effect charge": ["drop"],
  "skipped-no-effect ship": ["refuse"],
  "skipped-no-effect refund": ["refuse"],
  "skipped-kept ship": ["refuse"],
  "skipped-kept refund": ["refuse"],
  "skipped-undone ship": ["refuse"],
  "skipped-undone refund": ["refuse"],
  "abandoned ship": ["loseRequest"],
  "restarted charge": ["loseResponse", "hang"],
  "repaired confirm": ["refuse"],
  "repaired refund": ["refuse"],
  "repairing confirm": ["refuse"],
  "repairing refund": ["refuse", "hang"],
  "stuck confirm": ["refuse"],
  "stuck refund": ["refuse"],
  "family-kept confirm": ["refuse"],
  "family-kept refund": ["refuse"],
  "family-undone charge": ["loseResponse"],
};

interface Call {
  readonly subject: string;
  readonly idempotencyKey: string;
  readonly stepIdempotencyKey?: string | undefined;
}

/** A service that appends each call that takes effect to the books. */
function service(name: string) {
  return async ({ subject, idempotencyKey, stepIdempotencyKey }: Call): Promise<string> => {
    const call = `${/trip\/([^/]+)/.exec(subject)?.[1] ?? subject} ${name}`;
    const kind = isRelease ? FAULTS[call]?.shift() : undefined;
    const fault = kind && FAILURES[kind];
    const undoes = stepIdempotencyKey === undefined ? "" : ` undoes ${stepIdempotencyKey}`;
    if (fault?.hasEffect !== false)
      appendFileSync(process.env.SHOP_BOOKS ?? "", `${call} ${idempotencyKey}${undoes}\n`);
    return fault?.reply() ?? (isRelease ? "before" : "after");
  };
}

const TEN_YEARS_MS = 10 * 365 * 86_400_000;
// No call has a `timeoutMs`, because its stored timer would be overdue by the time that a test runs.
const defaults = { compensateTimeoutMs: 600_000 };
const input = z.object({ cents: z.int().positive(), currency: z.string().default("EUR") });

const order = sagaBuilder("order", { input, defaults })
  .step("reserve", { invoke: service("reserve"), compensate: service("release") })
  .step("charge", { invoke: service("charge"), compensate: service("refund") })
  .step("ship", { invoke: service("ship"), pivot: true })
  .step("total", {
    invoke: async ({ context }) => `${context.input.cents} ${context.input.currency}`,
    readOnly: true,
  })
  .machine();

/** Nothing delivers its commands: the replies are published by whoever runs this project. */
const invoice = sagaBuilder("invoice")
  .request("bill", {
    service: "billing",
    command: "bill.issue",
    success: "bill.issued",
    timeoutMs: 60_000,
    compensate: { command: "bill.void", success: "bill.voided", failure: "bill.locked" },
  })
  .request("post", {
    service: "mail",
    command: "letter.post",
    success: "letter.posted",
    failure: "letter.refused",
    timeoutMs: TEN_YEARS_MS,
  })
  .machine();

const payment = sagaBuilder("payment", { defaults })
  .step("charge", { invoke: service("charge"), compensate: service("refund") })
  .machine();

const booking = sagaBuilder("booking")
  .step("hold", { invoke: service("hold"), compensate: service("release") })
  .step("pay", { invoke: payment, input: () => ({}) })
  .machine();

const trip = sagaBuilder("trip")
  .step("open", { invoke: service("open"), compensate: service("close") })
  .step("book", { invoke: booking, input: () => ({}) })
  .step("confirm", { invoke: service("confirm") })
  .machine();

export default defineProject({ name: "shop", machines: [order, invoice, trip, booking, payment] });
