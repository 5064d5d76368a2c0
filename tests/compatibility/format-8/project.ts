// A project written for the release that produced this folder's database dump. It must keep working unchanged.
import { appendFileSync, readFileSync } from "node:fs";
import {
  defineProject,
  type LookupResult,
  NonRetryableError,
  PendingError,
  RetryPolicy,
  sagaBuilder,
} from "@sagascope/core";

/** Whether the release is writing the fixture database. Otherwise every service succeeds. */
const isRelease: boolean = process.env.SHOP_RELEASE !== undefined;
const BOOKS: string = process.env.SHOP_BOOKS ?? "";

/** How the calls end while the database is written, by order and service. */
const FAULTS: Readonly<Record<string, "accept" | "refuse" | "hang">> = {
  "blind charge": "accept",
  "overdue charge": "accept",
  "unknown charge": "accept",
  "repaid ship": "refuse",
  "repaid refund": "accept",
  "running ship": "hang",
  "undoing ship": "refuse",
  "undoing refund": "hang",
};

interface Call {
  readonly subject: string;
  readonly idempotencyKey: string;
  readonly stepIdempotencyKey?: string | undefined;
}

/** A service that appends each call that it accepts to the books. */
function service(name: string): (call: Call) => Promise<string> {
  return async ({ subject, idempotencyKey, stepIdempotencyKey }) => {
    const fault = isRelease ? FAULTS[`${subject} ${name}`] : undefined;
    if (fault === "refuse") throw new NonRetryableError("declined");
    const undoes = stepIdempotencyKey === undefined ? "" : ` undoes ${stepIdempotencyKey}`;
    appendFileSync(BOOKS, `${subject} ${name} ${idempotencyKey}${undoes}\n`);
    if (fault === "hang") return new Promise(() => {});
    if (fault === "accept") throw new PendingError();
    return isRelease ? "before" : "after";
  };
}

/** An accepted call is pending until the books have a line such as `bank ORDER applied`. Until then, the lookups of `blind` fail. */
async function lookup({ subject, idempotencyKey }: Call): Promise<LookupResult<string>> {
  const books = readFileSync(BOOKS, "utf8");
  if (!books.includes(idempotencyKey)) return { found: "nothing" };
  if (books.includes(`bank ${subject} applied`)) return { found: "applied", result: "found" };
  if (books.includes(`bank ${subject} refused`)) return { found: "refused" };
  if (subject === "blind") throw new Error("access was revoked");
  return { found: "pending" };
}

/** The deadline of a call that must outlast the fixture. */
const DECADES_MS: number = 30 * 365 * 86_400_000;
/** The fixture is older than this, so a timer that was running when it was written is due. */
const MINUTE_MS: number = 60_000;

const orderWith = (name: string, pendingMs: number) =>
  sagaBuilder(name)
    .step("reserve", {
      invoke: service("reserve"),
      compensate: service("release"),
      timeoutMs: MINUTE_MS,
    })
    .step("charge", {
      invoke: service("charge"),
      lookup,
      pendingMs,
      compensate: service("refund"),
      compensateLookup: lookup,
      compensatePendingMs: DECADES_MS,
      retry: new RetryPolicy({ maxAttempts: 1 }),
    })
    .step("ship", { invoke: service("ship") })
    .machine();

/** A machine per customer, which serves one order at a time. */
const loyalty = {
  chart: {
    id: "loyalty",
    initial: "idle",
    meta: { defer: ["PAID"] },
    states: {
      idle: { on: { PAID: "holding", CLOSE: "closed" } },
      holding: { after: { hold: { target: "idle", meta: { publish: "points.released" } } } },
      closed: { type: "final" },
    },
  },
  logic: { delays: { hold: (): number => (isRelease ? MINUTE_MS : 1) } },
};

export default defineProject({
  name: "shop",
  machines: [orderWith("order", DECADES_MS), orderWith("hasty", 1_000), loyalty],
});
