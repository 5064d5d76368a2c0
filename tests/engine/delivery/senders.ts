// A project relay, a feed and an outbox relay behind one interface, each on a simulated clock.

import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { createFeedWorker } from "../../../packages/core/src/feeds/feed-worker.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import { RELAY_DEFAULTS } from "../../../packages/core/src/outbox/relay/relay-settings.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { feedSettingsOf } from "../../../packages/core/src/projects/feed-settings.ts";
import { relayBench } from "../../../packages/core/src/testing/fixtures/outbox/relay-bench.ts";
import { partitionOf } from "../../../packages/core/src/testing/fixtures/stores/feed-contract-stores.ts";
import { feedScene } from "../../../packages/core/src/testing/fixtures/stores/feed-scene.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";

const TICK_MS = 1_000;

/** A message. They are numbered from 1, in the order in which they were added. */
export interface Sent {
  readonly n: number;
  readonly subject: string;
}

type Destination = (message: Sent, now: Date) => unknown;

export interface Sender {
  add(...subjects: readonly string[]): Promise<void>;
  advance(ms: number): Promise<void>;
  deadLetters(): Promise<number>;
}

function projectRelay(destination: Destination): Sender {
  const publish = async ({ envelope }: { readonly envelope: string }): Promise<void> => {
    await destination(JSON.parse(envelope).data, engine.clock.now());
  };
  const relays = [{ name: "crm", topic: "events", publish }];
  const engine = createMemoryEngine(defineProject({ name: "shop", topics: ["events"], relays }));
  let n = 0;
  return {
    async add(...subjects) {
      for (const subject of subjects)
        await engine.publish(
          "events",
          createEnvelope({ type: "t", subject, data: { n: ++n, subject } }),
        );
    },
    advance: async (ms) => void (await engine.advance(ms)),
    deadLetters: async () => (await engine.openLetters()).length,
  };
}

/** A feed with `onPoison`, whose sink does not say which event of a batch has failed. */
function feed(destination: Destination): Sender {
  let sending: Promise<unknown> = Promise.resolve();
  const deliver = async (batch: readonly Sent[]): Promise<void> => {
    for (const message of batch) await destination(message, clock.now());
  };
  const fields = { onPoison: { kind: "dead_letter", afterFailures: 5 } } as const;
  const scene = feedScene({
    ...fields,
    onBatch(numbers, batch) {
      sending = deliver(batch.map(({ subject }, at) => ({ n: numbers[at] ?? 0, subject })));
      return sending;
    },
  });
  const { clock, cycle, sink } = scene;
  const definition = { name: "test", topic: "events", sink: async () => undefined, ...fields };
  const worker = createFeedWorker({
    ...{ cycle, sink, clock, timers: clock, logger: silentLogger },
    partition: partitionOf("test"),
    settings: feedSettingsOf(definition, "feed"),
  });
  const settle = async (): Promise<void> => {
    for (let last: unknown; last !== sending; await new Promise(setImmediate)) {
      last = sending;
      await sending.catch(() => undefined);
    }
  };
  return {
    async add(...subjects) {
      for (const subject of subjects) scene.publish(1, subject);
    },
    async advance(ms) {
      worker.start();
      await settle();
      for (let leftMs = ms; leftMs > 0; leftMs -= TICK_MS) {
        clock.advance(TICK_MS);
        await settle();
      }
    },
    deadLetters: async () => (await scene.inspect.letters()).length,
  };
}

function outboxRelay(destination: Destination): Sender {
  const { add, clock, outbox, relay } = relayBench();
  const one = relay({
    retry: RELAY_DEFAULTS.retry,
    logger: silentLogger,
    // An outbox relay compares a date in `Retry-After` with the system's time.
    publish: ({ body }) => destination(body as Sent, new Date()),
  });
  let n = 0;
  return {
    async add(...subjects) {
      for (const subject of subjects) add([{ n: ++n, subject }], { key: subject });
    },
    async advance(ms) {
      await one.drain();
      for (let leftMs = ms; leftMs > 0; leftMs -= TICK_MS) {
        clock.advance(TICK_MS);
        await one.drain();
      }
    },
    deadLetters: async () => outbox.letters().length,
  };
}

export const SENDERS = Object.entries({
  "a project relay": projectRelay,
  "a feed": feed,
  "an outbox relay": outboxRelay,
});
