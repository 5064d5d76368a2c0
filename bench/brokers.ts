import { parseArgs } from "node:util";
import { createEnvelope } from "@sagascope/core";
import { type OpenedBroker, openBroker } from "./brokering/open-broker.ts";
import { removeBrokerTopic } from "./brokering/remove-broker-topic.ts";

/**
 * Broker throughput and soak test. Publishes envelopes across many subjects, consumes them with several consumers, and
 * checks that none is lost and that each subject stays in order. Exits with 1 otherwise.
 *
 *   node --import tsx bench/brokers.ts URL [--envelopes 10000] [--subjects 1000] [--consumers 4] [--publishers 64]
 *     [--at-once N] [--replace MS] [--patience 30]
 *
 * `--at-once 20000` publishes and consumes in rounds of that size, for a server that cannot retain more. `--replace
 * 500` replaces one consumer every 500 ms, while it has messages in flight.
 */
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    envelopes: { type: "string", default: "10000" },
    subjects: { type: "string", default: "1000" },
    consumers: { type: "string", default: "4" },
    publishers: { type: "string", default: "64" },
    /** Envelopes to publish before consuming them; default all. */
    "at-once": { type: "string" },
    /** In milliseconds; 0 disables replacement. */
    replace: { type: "string", default: "0" },
    /** Seconds without a new envelope, after which the missing ones count as lost. */
    patience: { type: "string", default: "30" },
  },
});
const [url] = positionals;
if (url === undefined) throw new Error("which broker? node --import tsx bench/brokers.ts URL");
const envelopes = positiveIntegerOption("envelopes");
const subjects = positiveIntegerOption("subjects");
const atOnce = values["at-once"] === undefined ? envelopes : positiveIntegerOption("at-once");
const replaceMs = Number(values.replace);
const patienceMs = Number(values.patience) * 1_000;
const topic = `bench-${Date.now()}`;
const POLL_MS = 20;
const TAKE = 256;
/** The in-memory broker has no server to share, so all consumers use one broker instance. */
const shared = new URL(url).protocol === "memory:" ? openBroker(url) : undefined;
const open = (): OpenedBroker => shared ?? openBroker(url);

/** The sequence numbers received for each subject. */
const seen = new Map<string, Set<number>>();
let arrived = 0;
let repeated = 0;
let outOfOrder = 0;
let replaced = 0;
let arrivedAtMs = 0;
/** The total number of envelopes published by the end of this round. */
let goal = 0;

const { broker: sender, close: closeSender } = open();
await sender.createTopics([topic]);
let publishingMs = 0;
let consumingMs = 0;
for (let from = 0; from < envelopes && arrived >= from; from = goal) {
  goal = Math.min(envelopes, from + atOnce);
  publishingMs += await timed(() =>
    inParallel(positiveIntegerOption("publishers"), (lane, lanes) =>
      publishFrom(from, lane, lanes),
    ),
  );
  arrivedAtMs = performance.now();
  consumingMs += await timed(() => inParallel(positiveIntegerOption("consumers"), consumeInTurn));
}
await closeSender();
await removeBrokerTopic(url, topic);

const perSecond = (ms: number) => Math.round((envelopes / ms) * 1_000);
console.log(
  JSON.stringify({
    broker: sender.name,
    envelopes,
    subjects,
    consumers: Number(values.consumers),
    replaced,
    publishedPerSecond: perSecond(publishingMs),
    consumedPerSecond: perSecond(consumingMs),
    lost: envelopes - arrived,
    repeated,
    outOfOrder,
  }),
);
if (arrived !== envelopes || outOfOrder > 0) process.exitCode = 1;

/**
 * Publish one concurrent publisher's (`lane`) share of the current round. Each subject's envelopes are numbered and
 * published in order.
 */
async function publishFrom(from: number, lane: number, lanes: number): Promise<void> {
  for (let at = from; at < goal; at += 1) {
    const s = at % subjects;
    if (s % lanes !== lane) continue;
    const n = Math.floor(at / subjects);
    await sender.publish(topic, createEnvelope({ type: "bench", subject: `s-${s}`, data: { n } }));
  }
}

async function timed(work: () => Promise<void>): Promise<number> {
  const startedMs = performance.now();
  await work();
  return performance.now() - startedMs;
}

function isOver(): boolean {
  return arrived >= goal || performance.now() - arrivedAtMs > patienceMs;
}

/**
 * Run one consumer after another in this slot (`lane`) until everything has arrived. The first consumer's lifetime
 * depends on the slot, so that consumers are replaced one at a time.
 */
async function consumeInTurn(lane: number, lanes: number): Promise<void> {
  for (let turn = 0; !isOver(); turn += 1) {
    const turnMs = replaceMs * (turn === 0 ? lane + 1 : lanes);
    const untilMs = replaceMs === 0 ? Number.POSITIVE_INFINITY : performance.now() + turnMs;
    await consume(open(), () => isOver() || performance.now() >= untilMs);
    if (!isOver()) replaced += 1;
  }
}

async function consume(opened: OpenedBroker, isDone: () => boolean): Promise<void> {
  const { broker } = opened;
  const subscription = broker.subscribe(topic);
  const ended = (async () => {
    while (!isDone()) await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    if (isOver()) await subscription.close();
    else await broker.close({ drainMs: 0 }); // closing without draining abandons the consumer's in-flight messages
  })();
  for (;;) {
    const deliveries = await subscription.take(TAKE);
    if (deliveries.length === 0) break;
    for (const { envelope } of deliveries) recordArrival(envelope.subject ?? "", envelope.data);
    // Some acknowledgements fail when a consumer is closed; those messages are redelivered.
    await Promise.allSettled(deliveries.map((delivery) => delivery.ack()));
  }
  await ended;
  if (opened !== shared) await opened.close();
}

function recordArrival(subject: string, data: unknown): void {
  const { n } = data as { readonly n: number };
  const numbers = seen.get(subject) ?? new Set();
  seen.set(subject, numbers);
  if (numbers.has(n)) {
    repeated += 1;
    return;
  }
  if (n !== numbers.size) outOfOrder += 1; // first deliveries must arrive as 0, 1, 2, …
  numbers.add(n);
  arrived += 1;
  arrivedAtMs = performance.now();
}

async function inParallel(
  lanes: number,
  work: (lane: number, lanes: number) => Promise<void>,
): Promise<void> {
  await Promise.all(Array.from({ length: lanes }, (_, lane) => work(lane, lanes)));
}

function positiveIntegerOption(name: keyof typeof values): number {
  const number = Number(values[name]);
  if (Number.isSafeInteger(number) && number > 0) return number;
  throw new Error(`--${name} must be a whole number of at least 1, got '${values[name]}'`);
}
