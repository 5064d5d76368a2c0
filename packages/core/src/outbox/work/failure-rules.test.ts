import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { BrokerUnavailableError } from "../../brokers/errors.ts";
import { NonRetryableError, RetryAfterError } from "../../kernel/retry-errors.ts";
import { queueBench } from "../../testing/fixtures/outbox/queue-bench.ts";
import { sized } from "../../testing/fixtures/soak.ts";
import { MessageRejectedError } from "../errors.ts";
import { constantRetry } from "../retry/retry-strategies.ts";

const BACKOFF_MS = 10_000;
/** The delay for a message that is kept after its last attempt. */
const KEPT_MS = 60_000;
const ATTEMPTS_MAX = 3;

const header = (seconds: number) => new RetryAfterError("busy", { retryAfter: String(seconds) });
const outage = (cause?: Error) => new BrokerUnavailableError("billing", "is down", { cause });

/** Each error, and what the manual says that it means. */
const FAILURES = {
  plain: { error: new Error("no") },
  nonRetryable: { error: new NonRetryableError("401"), isRefusal: true },
  flagged: { error: Object.assign(new Error("401"), { nonRetryable: true }), isRefusal: true },
  rejected: { error: new MessageRejectedError("400"), isRefusal: true },
  shortHeader: { error: header(1), isHeader: true, atLeastMs: 1_000 },
  longHeader: { error: header(90), isHeader: true, atLeastMs: 90_000 },
  pastDate: {
    error: new RetryAfterError("busy", { retryAfter: "Sun, 06 Nov 1994 08:49:37 GMT" }),
    isHeader: true,
  },
  exact: { error: new RetryAfterError("busy", { retryAfterMs: 5, retryAfter: 90 }), exactMs: 5 },
  ownExact: { error: Object.assign(new Error("busy"), { retryAfterMs: 7 }), exactMs: 7 },
  outage: { error: outage(), isOutage: true },
  outageWithHeader: { error: outage(header(90)), isOutage: true, atLeastMs: 90_000 },
};
type Name = keyof typeof FAILURES;
type Meaning = {
  isRefusal?: boolean;
  isOutage?: boolean;
  isHeader?: boolean;
  atLeastMs?: number;
  exactMs?: number;
};

/** The delays between the attempts of "placed", and its end, as the manual's tables give them. */
function predict(kind: string, script: readonly Name[], onPoison: string) {
  const delays: number[] = [];
  let attempts = 0;
  let outageMs = 0;
  for (const name of script) {
    const { isRefusal, isHeader, atLeastMs = 0, exactMs, ...meaning } = FAILURES[name] as Meaning;
    const isOutage = meaning.isOutage || (kind === "relay" && isHeader);
    const isLast = attempts + 1 >= ATTEMPTS_MAX;
    if (!isOutage && onPoison !== "block") {
      if (isRefusal) return { delays, end: onPoison === "skip" ? "resolved" : "dead" };
      if (isLast) return { delays, end: { skip: "resolved", drop: "deleted" }[onPoison] ?? "dead" };
    }
    // After a minute of outage, a relay's gate closes, and the next probe follows after a fifth of the outage's age.
    const isGated = kind === "relay" && isOutage && outageMs >= 60_000;
    const delayMs = Math.max(
      isLast ? Math.max(KEPT_MS, atLeastMs) : (exactMs ?? Math.max(BACKOFF_MS, atLeastMs)),
      isGated ? Math.min(60_000, Math.round(outageMs / 5)) : 0,
    );
    delays.push(delayMs);
    outageMs = isOutage ? outageMs + delayMs : 0;
    if (!isOutage) attempts += 1;
  }
  return { delays, end: "delivered" };
}

/** Run "placed" and "paid" of one key. The consumer throws the script's errors for "placed", and then accepts it. */
async function observe(kind: string, script: readonly Name[], onPoison: "block" | "drop") {
  const bench = queueBench();
  const [placedId] = bench.add(["placed", "paid"], { key: "order-1" });
  const [times, received]: [number[], unknown[]] = [[], []];
  const handle = ({ body }: { readonly body: unknown }) => {
    const name =
      body === "placed" ? script[times.push(bench.clock.now().getTime()) - 1] : undefined;
    if (name !== undefined) throw FAILURES[name].error;
    received.push(body);
  };
  const settings = {
    onPoison,
    retry: constantRetry({ delayMs: BACKOFF_MS, attemptsMax: ATTEMPTS_MAX }),
    deliveriesMax: ATTEMPTS_MAX + 1,
  };
  const queue = bench.queue();
  queue.subscribe(["orders"], handle, settings);
  const consumer = kind === "queue" ? queue : bench.relay({ publish: handle, ...settings });
  for (let round = 0; round <= script.length; round += 1) {
    await consumer.drain();
    const dueMs = bench.row(placedId)?.availableAtMs ?? 0;
    bench.clock.advance(Math.max(0, dueMs - bench.clock.now().getTime()));
  }
  const [letter] = bench.outbox.letters();
  const undelivered = letter === undefined ? "deleted" : letter.isResolved ? "resolved" : "dead";
  const delays = times.slice(1).map((time, at) => time - (times[at] ?? 0));
  return { delays, end: received.includes("placed") ? "delivered" : undelivered, received };
}

describe.each(["relay", "queue"])("a message that fails in a %s", (kind) => {
  it.each(["dead_letter", "skip", "block", "drop"])(
    "is delayed and ends as documented for any sequence of errors, with onPoison %s",
    async (onPoison) => {
      const scripts = fc.array(fc.constantFrom(...(Object.keys(FAILURES) as Name[])));
      await fc.assert(
        fc.asyncProperty(scripts, async (script) => {
          const expected = predict(kind, script, onPoison);
          const received = expected.end === "delivered" ? ["placed", "paid"] : ["paid"];
          const observed = await observe(kind, script, onPoison as "block");
          expect(observed).toEqual({ ...expected, received });
        }),
        { numRuns: sized(60, 3_000) },
      );
    },
  );
});

it.each([
  ["block", 1],
  ["drop", 0],
] as const)(
  "a handler's own `reject` ends its message with onPoison %s",
  async (onPoison, dead) => {
    const { add, queue: createQueue, outbox } = queueBench();
    add(["placed"]);
    const queue = createQueue();
    queue.subscribe(["orders"], ({ reject }) => reject(), { onPoison, ackPolicy: "manual" });
    await queue.drain();
    expect(await outbox.storage.stats()).toMatchObject({ pending: 0, dead });
  },
);
