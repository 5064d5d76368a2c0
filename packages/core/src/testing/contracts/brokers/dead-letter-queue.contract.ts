import { describe, expect, it } from "vitest";
import {
  type DeadLetterAdapter,
  type DeadLetterReader,
  type FailedMessage,
  MARKER_HEADER,
} from "../../../brokers/dead-letter-queue.ts";
import { importWorkKey, markerOf } from "../../../dead-letters/replay-marker.ts";

/** A service with a dead-letter queue, driven through the broker's ordinary client. */
export interface FailingService {
  readonly adapter: DeadLetterAdapter;
  /** An adapter for a queue that does not exist. */
  readonly missing: DeadLetterAdapter;
  /** The queue, topic or subject that the service consumes. */
  readonly origin: string;
  /** Sample message bodies that this broker can carry. */
  readonly bodies: readonly [Buffer, ...Buffer[]];
  /** Publish to the service, with the header `tenant: acme` if the broker supports headers. */
  publish(body: Buffer): Promise<void>;
  /** Wait for the service's next message, and have it succeed or be dead-lettered. */
  consume(
    outcome: "succeed" | "fail",
  ): Promise<{ readonly body: Buffer; readonly tenant: unknown }>;
  close(): Promise<void>;
}

const NEVER = new AbortController().signal;
const LAST = Buffer.from('{"last":true}');

/** The behaviour that every {@link DeadLetterAdapter} must have. `start` gives each test a service of its own. */
export function deadLetterQueueContract(name: string, start: () => Promise<FailingService>): void {
  const test = (title: string, run: (bench: Bench) => Promise<void>) =>
    it.concurrent(title, async ({ onTestFinished }) => {
      const service = await start();
      const bench = benchOf(service);
      onTestFinished(async () => {
        await bench.close();
        await service.close();
      });
      await run(bench);
    });

  describe.concurrent(`dead-letter queue contract: ${name}`, () => {
    test("reads each failed message with the queue or topic it came from, and replays its body byte for byte", async (bench) => {
      const { service, queue } = bench;
      for (const body of service.bodies) await bench.fail(body);
      const failed = await take(await bench.open(), service.bodies.length);
      expect(failed.map(({ message }) => hex(message.body)).sort()).toEqual(
        service.bodies.map(hex).sort(),
      );
      for (const { message, origin, error } of failed) {
        expect(origin).toBe(service.origin);
        expect(error.message).not.toBe("");
        const plan = await queue.planReplay(message, service.origin, "marker");
        expect(hex(plan.message.body)).toBe(hex(message.body));
        await plan.send();
        const { body, tenant } = await service.consume("succeed");
        expect([hex(body), tenant]).toEqual([hex(message.body), "acme"]);
      }
    });

    test("delivers an unacknowledged message again, under the same id", async (bench) => {
      await bench.fail(bench.service.bodies[0]);
      const reader = await bench.open();
      let batch: readonly FailedMessage[] = [];
      while (batch.length === 0) batch = await reader.read(NEVER);
      await reader.close();
      const [again] = await take(await bench.open(), 1);
      expect(again?.id).toEqual(expect.any(String));
      expect(again?.id).toBe(batch[0]?.id);
      expect(again?.isFirstDelivery).not.toBe(true);
    });

    test("links a replayed message that fails again to the original, but gives the new failure its own id", async (bench) => {
      await bench.fail(bench.service.bodies[0]);
      const reader = await bench.open();
      const [first] = (await take(reader, 1)) as [FailedMessage];
      await (await bench.queue.planReplay(first.message, bench.service.origin, "marker")).send();
      await bench.service.consume("fail");
      const [second] = await take(reader, 1);
      expect(second?.id).not.toBe(first.id);
      expect(second?.key ?? second?.message.headers[MARKER_HEADER]).toBe(first.key ?? "marker");
    });

    test("keeps one dead letter for a message that fails repeatedly, and delivers the message exactly once when replayed after a fix", async (bench) => {
      const { service, queue } = bench;
      const [body] = service.bodies;
      await bench.fail(body);
      const reader = await bench.open();
      const [first] = (await take(reader, 1)) as [FailedMessage];
      const workKey = importWorkKey(first, first.origin);
      // Like the engine, send the message as it was first imported on every replay.
      const replay = async (occurrences: number) => {
        const marker = markerOf({ workKey, occurrences });
        await (await queue.planReplay(first.message, service.origin, marker)).send();
      };

      await replay(1);
      await service.consume("fail");
      const again = await take(reader, 1);
      expect(again.map((one) => importWorkKey(one, one.origin))).toEqual([workKey]);

      await replay(2);
      expect(hex((await service.consume("succeed")).body)).toBe(hex(body));
      // Publish a sentinel: a duplicate of the replayed message would reach the consumer or the dead-letter queue
      // before it.
      await service.publish(LAST);
      expect(hex((await service.consume("fail")).body)).toBe(hex(LAST));
      expect((await take(reader, 1)).map(({ message }) => hex(message.body))).toEqual([hex(LAST)]);
    });

    test("reports a missing queue or destination, and creates neither", async (bench) => {
      const missing = bench.service.missing("contract");
      await bench.fail(bench.service.bodies[0]);
      await bench.queue.inspect();
      for (let times = 0; times < 2; times += 1)
        await expect(missing.inspect()).rejects.toThrow("does not exist");
      await missing.close();
      const [failed] = (await take(await bench.open(), 1)) as [FailedMessage];
      // Skip the missing destination check for an outbox, which accepts any topic.
      if (bench.queue.kind === "outbox") return;
      await expect(
        bench.queue.planReplay(failed.message, `${bench.service.origin}-none`, "marker"),
      ).rejects.toMatchObject({ code: "BROKER_ADDRESS_MISSING" });
    });
  });
}

type Bench = ReturnType<typeof benchOf>;

function benchOf(service: FailingService) {
  const queue = service.adapter("contract");
  const readers: DeadLetterReader[] = [];
  return {
    service,
    queue,
    async fail(body: Buffer) {
      await service.publish(body);
      await service.consume("fail");
    },
    async open() {
      const reader = await queue.open();
      let closing: Promise<void> | undefined;
      const once = { ...reader, close: () => (closing ??= reader.close()) };
      readers.push(once);
      return once;
    },
    async close() {
      await Promise.all(readers.map((reader) => reader.close()));
      await queue.close();
    },
  };
}

async function take(reader: DeadLetterReader, count: number): Promise<readonly FailedMessage[]> {
  const taken: FailedMessage[] = [];
  while (taken.length < count) {
    const batch = await reader.read(NEVER);
    taken.push(...batch);
    if (batch.length > 0) await reader.ack();
  }
  return taken;
}

function hex(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("hex");
}
