// A project written for the release that produced this folder's database dump. It must keep working unchanged.
import { createHash } from "node:crypto";
import { appendFileSync, readFileSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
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
const BOOKS = process.env.SHOP_BOOKS ?? "";

/** How the calls end while the database is written, by order and service. */
const FAULTS: Readonly<Record<string, "accept" | "acceptLate" | "refuse" | "hang">> = {
  "pending charge": "accept",
  "declined charge": "accept",
  "cancelled charge": "accept",
  "family charge": "accept",
  "refunding ship": "refuse",
  "refunding refund": "accept",
  "late charge": "acceptLate",
  "running ship": "hang",
  "undoing ship": "refuse",
  "undoing refund": "hang",
};

interface Call {
  readonly subject: string;
  readonly idempotencyKey: string;
  readonly stepIdempotencyKey?: string | undefined;
}

const orderOf = ({ subject }: Call): string => subject.split("/")[1] ?? subject;

/** About 3 kB that do not compress, so that the saga's results are stored as references. */
export function receiptOf(order: string): string {
  const hashOf = (at: number) => createHash("sha512").update(`${order} ${at}`).digest("base64");
  return Array.from({ length: 35 }, (_, at) => hashOf(at)).join("");
}

/** A service that appends each call that it accepts to the books. */
function service(name: string) {
  return async (call: Call): Promise<string> => {
    const { idempotencyKey, stepIdempotencyKey } = call;
    const fault = isRelease ? FAULTS[`${orderOf(call)} ${name}`] : undefined;
    if (fault === "refuse") throw new NonRetryableError("declined");
    if (fault === "acceptLate") await delay(15_000);
    const undoes = stepIdempotencyKey === undefined ? "" : ` undoes ${stepIdempotencyKey}`;
    appendFileSync(BOOKS, `${orderOf(call)} ${name} ${idempotencyKey}${undoes}\n`);
    if (fault === "hang") return new Promise(() => {});
    if (fault !== undefined) throw new PendingError({ payment: orderOf(call) });
    if (name === "reserve") return receiptOf(orderOf(call));
    return isRelease ? "before" : "after";
  };
}

/** An accepted call is pending until the books have a line such as `bank ORDER applied`. */
async function lookup(call: Call): Promise<LookupResult<string>> {
  const books = readFileSync(BOOKS, "utf8");
  if (!books.includes(call.idempotencyKey)) return { found: "nothing" };
  if (books.includes(`bank ${orderOf(call)} applied`)) return { found: "applied", result: "found" };
  return { found: books.includes(`bank ${orderOf(call)} refused`) ? "refused" : "pending" };
}

// The deadlines must outlast the fixture.
const pendingMs = 30 * 365 * 86_400_000;
const charge = {
  invoke: service("charge"),
  lookup,
  pendingMs,
  abort: async (call: Call) => appendFileSync(BOOKS, `bank ${orderOf(call)} refused\n`),
  compensate: service("refund"),
  compensateLookup: lookup,
  compensatePendingMs: pendingMs,
  retry: new RetryPolicy({ maxAttempts: 1 }),
};

const orderWith = (name: string, limits: { readonly timeoutMs?: number }) =>
  sagaBuilder(name)
    .step("reserve", {
      invoke: service("reserve"),
      async compensate(call) {
        if (call.context.results.reserve !== receiptOf(orderOf(call)))
          throw new NonRetryableError("the receipt has changed");
        await service("release")(call);
      },
    })
    .step("charge", { ...charge, ...limits })
    .step("ship", { invoke: service("ship") })
    .machine();

const order = orderWith("order", {});
const trip = sagaBuilder("trip")
  .step("book", { invoke: order, input: () => ({}) })
  .machine();

export default defineProject({
  name: "shop",
  machines: [order, orderWith("hasty", { timeoutMs: 5_000 }), trip],
});
