// A project written for the release that produced this folder's database dump. It must keep working unchanged.
import { createHash } from "node:crypto";
import { appendFileSync, readFileSync } from "node:fs";
import {
  defineProject,
  type LookupResult,
  NonRetryableError,
  RetryPolicy,
  sagaBuilder,
  shareOf,
} from "@sagascope/core";

/** Whether the release is writing the fixture database. Otherwise every service succeeds, and lookups read the books. */
const isRelease: boolean = process.env.SHOP_RELEASE !== undefined;
const BOOKS = process.env.SHOP_BOOKS ?? "";

/** An order's subject, which belongs to the database's share, 1/2. */
export function subjectOf(order: string, number = 1): string {
  return shareOf(`${order}.${number}`, 2) === 1
    ? `${order}.${number}`
    : subjectOf(order, number + 1);
}

const reset = () => Promise.reject(Object.assign(new Error("failed"), { code: "ECONNRESET" }));
const FAILURES = {
  refuse: { hasEffect: false, reply: () => Promise.reject(new NonRetryableError("declined")) },
  hang: { hasEffect: true, reply: () => new Promise<string>(() => {}) },
  loseRequest: { hasEffect: false, reply: reset },
  loseResponse: { hasEffect: true, reply: reset },
} as const;

/** How the calls fail while the database is written, by order and service. */
const FAULTS: Readonly<Record<string, keyof typeof FAILURES>> = {
  "running charge": "hang",
  "found charge": "loseResponse",
  "found ship": "hang",
  "refused charge": "loseRequest",
  "refused release": "hang",
  "refunded ship": "refuse",
  "refunded refund": "loseResponse",
  "refunded release": "hang",
  "unknown-applied charge": "loseResponse",
  "unknown-refused charge": "loseRequest",
  "unknown-nothing charge": "loseRequest",
  "unknown-pending charge": "loseResponse",
  "paused-applied charge": "loseResponse",
  "paused-refused charge": "loseRequest",
  "paused-nothing charge": "loseRequest",
  "paused-pending charge": "loseResponse",
  "paused-asked charge": "loseResponse",
  "expired-lost charge": "loseRequest",
  "expired-kept charge": "loseResponse",
  "family charge": "hang",
  "large part10": "hang",
};

/** What the lookups find while the database is written, unless the order is named for its finding. */
const FINDINGS: Readonly<Record<string, LookupResult<string>["found"]>> = {
  found: "applied",
  refunded: "applied",
};

interface Call {
  readonly subject: string;
  readonly idempotencyKey: string;
  readonly stepIdempotencyKey?: string | undefined;
}

const orderOf = ({ subject }: Call): string => /([a-z-]+)\.\d/.exec(subject)?.[1] ?? subject;

/** A service that appends each call that takes effect to the books. */
function service(name: string) {
  return async (call: Call): Promise<string> => {
    const { idempotencyKey, stepIdempotencyKey } = call;
    const kind = isRelease ? FAULTS[`${orderOf(call)} ${name}`] : undefined;
    const fault = kind && FAILURES[kind];
    const undoes = stepIdempotencyKey === undefined ? "" : ` undoes ${stepIdempotencyKey}`;
    if (fault?.hasEffect !== false)
      appendFileSync(BOOKS, `${orderOf(call)} ${name} ${idempotencyKey}${undoes}\n`);
    return fault?.reply() ?? (isRelease ? "before" : "after");
  };
}

async function lookup(call: Call): Promise<LookupResult<string>> {
  if (!isRelease) {
    const keys = readFileSync(BOOKS, "utf8")
      .split(/\r?\n/)
      .map((line) => line.split(" ")[2]);
    return keys.includes(call.idempotencyKey)
      ? { found: "applied", result: "found after" }
      : { found: "nothing" };
  }
  const order = orderOf(call);
  if (process.env.SHOP_RELEASE === "outage" && order.includes("-")) return reset();
  const found = FINDINGS[order] ?? (order.split("-").at(-1) as "applied");
  return found === "applied" ? { found, result: "found before" } : { found };
}

// No call has a `timeoutMs`, because its stored timer would be overdue by the time that a test runs.
const retry = new RetryPolicy({ maxAttempts: 2, baseMs: 1_500, maxMs: 1_500, jitter: "none" });
const options = { defaults: { retry, compensateRetry: retry, compensateTimeoutMs: 600_000 } };
const charge = { invoke: service("charge"), compensate: service("refund") };
const asking = { ...charge, lookup, compensateLookup: lookup, keyLifetimeMs: 3_600_000 };
const pauseOn = "retryable-error" as const;

const orderWith = (name: string, step: typeof charge) =>
  sagaBuilder(name, options)
    .step("reserve", { invoke: service("reserve"), compensate: service("release") })
    .step("charge", step)
    .step("ship", { invoke: service("ship"), pivot: true })
    .machine();

const pausing = { ...asking, pauseOn };
// An operator's answer holds for one lifetime, which must then outlast a test.
const expiring = { ...charge, pauseOn, keyLifetimeMs: isRelease ? 1_000 : 300_000 };

const payment = sagaBuilder("payment", options).step("charge", asking).machine();
const trip = sagaBuilder("trip")
  .step("pay", { invoke: payment, input: () => ({}) })
  .step("confirm", { invoke: service("confirm") })
  .machine();

/** About 8 kB that do not compress. */
export function reportOf(part: string): string {
  const hashOf = (at: number) => createHash("sha512").update(`${part} ${at}`).digest("base64");
  return Array.from({ length: 93 }, (_, at) => hashOf(at)).join("");
}

export const PARTS: readonly string[] = Array.from({ length: 12 }, (_, at) => `part${at + 1}`);
const start = sagaBuilder("report", options);
const report = PARTS.reduce((saga, part) => {
  const invoke = async (call: Call) => `${await service(part)(call)} ${reportOf(part)}`;
  return saga.step(part, { invoke, compensate: service("discard") }) as unknown as typeof start;
}, start).machine();

export default defineProject({
  name: "shop",
  machines: [
    orderWith("order", asking),
    orderWith("patient", pausing),
    orderWith("expiring", expiring),
    trip,
    payment,
    report,
  ],
});
