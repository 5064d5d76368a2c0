// A project written for the release that produced this folder's database dump. It must keep working unchanged.
import { appendFileSync } from "node:fs";
import { defineProject, NonRetryableError, sagaBuilder } from "@sagascope/core";

/** Whether the release is writing the fixture database. Otherwise every service succeeds. */
const isRelease: boolean = process.env.TRAVEL_RELEASE !== undefined;

const failure = (fields: object) => Object.assign(new Error("failed"), fields);
const FAILURES = {
  refuse: { hasEffect: false, error: () => new NonRetryableError("declined") },
  bug: { hasEffect: false, error: () => new TypeError("total is undefined") },
  hang: { hasEffect: true, error: undefined },
  loseResponse: { hasEffect: true, error: () => failure({ code: "ECONNRESET" }) },
  // The client lost the response, sent the request again, and was rate limited.
  limitResend: {
    hasEffect: true,
    error: () => failure({ cause: new Response("", { status: 429 }) }),
  },
} as const;

/** The calls that do not succeed while the database is written, by order, service and item. */
const FAULTS: Readonly<Record<string, keyof typeof FAILURES>> = {
  "running charge": "hang",
  "paused charge": "bug",
  "stuck confirm": "refuse",
  "stuck refund": "refuse",
  "stuck-inside receipt": "refuse",
  "stuck-inside refund": "refuse",
  "lost charge": "loseResponse",
  "skipped confirm": "refuse",
  "skipped refund": "refuse",
  "limited-child charge": "limitResend",
  "pivot ship": "loseResponse",
  "flat-skipped ship": "refuse",
  "flat-skipped refund": "refuse",
  "resolved charge": "loseResponse",
  "limited charge": "limitResend",
  "declined charge": "refuse",
  "tolerant pay:b": "refuse",
  "tolerant pay:d": "hang",
  "tolerated pay:b": "refuse",
};

interface Call {
  readonly subject: string;
  readonly idempotencyKey: string;
  readonly stepIdempotencyKey?: string | undefined;
  readonly item?: unknown;
}

/** A service that appends each call that takes effect to the books. */
function service(name: string) {
  return async ({ subject, item, idempotencyKey, stepIdempotencyKey }: Call): Promise<string> => {
    const order = /trip\/([^/]+)/.exec(subject)?.[1] ?? subject;
    const call = `${order} ${name}${item === undefined ? "" : `:${item}`}`;
    const kind = isRelease ? FAULTS[call] : undefined;
    const fault = kind && FAILURES[kind];
    const undoes = stepIdempotencyKey === undefined ? "" : ` undoes ${stepIdempotencyKey}`;
    if (fault?.hasEffect !== false)
      appendFileSync(process.env.TRAVEL_BOOKS ?? "", `${call} ${idempotencyKey}${undoes}\n`);
    if (fault === undefined) return isRelease ? "before" : "after";
    return fault.error ? Promise.reject(fault.error()) : new Promise(() => {});
  };
}

const payment = sagaBuilder("payment", { pauseOn: "programming-error" })
  .step("charge", { invoke: service("charge"), compensate: service("refund") })
  .step("receipt", { invoke: service("receipt"), compensate: service("void") })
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

const order = sagaBuilder("order", { unrecognizedErrors: "unknown" })
  .step("charge", { invoke: service("charge"), compensate: service("refund") })
  .step("ship", { invoke: service("ship"), pivot: true })
  .step("notify", { invoke: service("notify") })
  .machine();

const payroll = sagaBuilder("payroll")
  .forEach("pay", {
    items: () => ["a", "b", "c", "d"],
    concurrency: 1,
    tolerate: { share: 0.25 },
    invoke: service("pay"),
    compensate: service("recall"),
  })
  .machine();

export default defineProject({
  name: "travel",
  machines: [trip, booking, payment, order, payroll],
});
