import { describe, expect, it } from "vitest";
import { createMemoryOutbox } from "../stores/memory/outbox/memory-outbox.ts";
import { readGolden } from "../testing/fixtures/golden.ts";
import { relayBench } from "../testing/fixtures/outbox/relay-bench.ts";
import { manualClock } from "../testing/kit/manual-clock.ts";
import type { Receipt } from "./outbox-storage.ts";
import {
  DROP_ON_FAILURE_QUEUE,
  ORDERED_RETRY_RELAY,
  RETRY_THEN_DROP_QUEUE,
  STOP_ON_FAILURE_RELAY,
} from "./presets.ts";
import { queueSettingsOf } from "./queue/queue-settings.ts";
import { relaySettingsOf } from "./relay/relay-settings.ts";

interface TraceStep {
  readonly op: "add" | "claim" | "mark_sent" | "release" | "advance" | "pending";
  readonly result: unknown;
  readonly topic?: string;
  readonly subject?: string;
  readonly limit?: number;
  readonly owner?: string;
  readonly lease_s?: number;
  readonly seqs?: readonly number[];
  readonly seconds?: number;
}

/** Replays trace steps against one table, tracking each message's latest receipt. */
function player() {
  const clock = manualClock();
  const outbox = createMemoryOutbox({ clock });
  const holders = new Map<number, Receipt & { readonly owner: string }>();
  const receiptsOf = (seqs: readonly number[] = [], owner?: string) =>
    seqs.flatMap((seq) => {
      const held = holders.get(seq);
      return held !== undefined && (owner === undefined || held.owner === owner) ? [held] : [];
    });

  return async (step: TraceStep): Promise<unknown> => {
    switch (step.op) {
      case "add":
        outbox.add([{ topic: step.topic ?? "", key: step.subject, payload: new Uint8Array() }]);
        return null;
      case "claim": {
        const { owner = "", limit = 0, lease_s = 0 } = step;
        const rows = await outbox.storage.claim({
          owner,
          limit,
          leaseMs: lease_s * 1_000,
          order: STOP_ON_FAILURE_RELAY.order,
          reclaimsOwn: STOP_ON_FAILURE_RELAY.reclaimsOwn,
        });
        for (const { id, token } of rows) holders.set(Number(id), { id, token, owner });
        return rows.map(({ id }) => Number(id));
      }
      case "mark_sent":
        return await outbox.storage.complete(receiptsOf(step.seqs));
      case "release":
        return await outbox.storage.handBack(receiptsOf(step.seqs, step.owner), 0);
      case "advance":
        clock.advance((step.seconds ?? 0) * 1_000);
        return null;
      case "pending":
        return outbox.rows().filter(({ status }) => status === "pending");
    }
  };
}

describe("an outbox table", () => {
  it("gives the same results as the golden file for a sequence of claims, releases and completions [LEA-01] [LEA-02] [LEA-03] [LEA-04] [OBX-22]", async () => {
    const { steps } = readGolden<{ readonly steps: readonly TraceStep[] }>("outbox_lease_trace");
    const play = player();
    for (const [at, step] of steps.entries()) {
      expect(await play(step), `step ${at}: ${step.op}`).toEqual(step.result);
    }
    expect(steps.length).toBeGreaterThan(20);
  });

  it("delivers each message once when one relay releases its claimed messages to another [EXA-02] [RLY-08]", async () => {
    const { add, outbox, relay, published } = relayBench();
    add(Array.from({ length: 10 }, (_n, at) => at));
    const a = { owner: "A", limit: 4, leaseMs: 30_000, order: "loose" } as const;
    const held = await outbox.storage.claim(a);
    const b = relay({ ...STOP_ON_FAILURE_RELAY, owner: "B" });
    expect((await b.runOnce()).published).toBe(6);
    expect(await outbox.storage.handBack(held, 0)).toBe(4);
    expect((await b.runOnce()).published).toBe(4);
    expect([...published].sort()).toEqual([..."0123456789"]);
  });
});

describe("outbox settings presets", () => {
  it("pass settings validation unchanged", () => {
    for (const preset of [STOP_ON_FAILURE_RELAY, ORDERED_RETRY_RELAY])
      expect(relaySettingsOf(preset)).toEqual(preset);
    for (const preset of [DROP_ON_FAILURE_QUEUE, RETRY_THEN_DROP_QUEUE])
      expect(queueSettingsOf(preset)).toEqual(preset);
  });

  it("match xstate-statemachine's defaults: batches of 100 messages and a 30-second lease [CFG-02]", () => {
    expect(STOP_ON_FAILURE_RELAY).toMatchObject({
      batchSize: 100,
      leaseMs: 30_000,
      onFailure: "stop",
    });
  });

  it("match the defaults of the txoutbox library [CFG-08] [RTY-11]", () => {
    const { config_defaults: theirs } = readGolden<{
      readonly config_defaults: Readonly<Record<string, number>>;
    }>("txoutbox_vectors");
    expect({
      batch_size: ORDERED_RETRY_RELAY.batchSize,
      lease_s: ORDERED_RETRY_RELAY.leaseMs / 1_000,
      concurrency: ORDERED_RETRY_RELAY.concurrency,
      max_attempts: ORDERED_RETRY_RELAY.attemptsMax,
      publish_timeout_s: ORDERED_RETRY_RELAY.publishTimeoutMs / 1_000,
      poll_min_s: ORDERED_RETRY_RELAY.poll.minMs / 1_000,
      poll_max_s: ORDERED_RETRY_RELAY.poll.maxMs / 1_000,
      poll_factor: ORDERED_RETRY_RELAY.poll.factor,
      storage_error_delay_s: ORDERED_RETRY_RELAY.storageErrorDelayMs / 1_000,
      worst_case_round_s: theirs.worst_case_round_s,
    }).toEqual(theirs);
    const delays = Array.from({ length: 50 }, () =>
      ORDERED_RETRY_RELAY.retry({ attempts: 1, error: undefined, failingForMs: 0 }),
    );
    expect(Math.min(...delays.map(Number))).toBeGreaterThanOrEqual(750);
    expect(Math.max(...delays.map(Number))).toBeLessThanOrEqual(1_250);
  });

  it("match the defaults of faststream-outbox 0.1.0 and of its later versions [CFG-06] [CFG-07] [RTY-09]", () => {
    const { subscriber_defaults_010: theirs } = readGolden<{
      readonly subscriber_defaults_010: Readonly<Record<string, unknown>>;
    }>("faststream_vectors");
    expect({
      max_workers: DROP_ON_FAILURE_QUEUE.concurrency,
      fetch_batch_size: DROP_ON_FAILURE_QUEUE.fetchBatchSize,
      min_fetch_interval_s: DROP_ON_FAILURE_QUEUE.poll.minMs / 1_000,
      max_fetch_interval_s: DROP_ON_FAILURE_QUEUE.poll.maxMs / 1_000,
      release_stuck_timeout_s: DROP_ON_FAILURE_QUEUE.leaseMs / 1_000,
      release_stuck_interval_s: "timeout/2", // no release step is needed, since leases expire on their own
      max_deliveries: Number.isFinite(DROP_ON_FAILURE_QUEUE.deliveriesMax)
        ? DROP_ON_FAILURE_QUEUE.deliveriesMax
        : null,
      retry_strategy:
        DROP_ON_FAILURE_QUEUE.retry({ attempts: 1, error: 0, failingForMs: 0 }) ?? null,
      graceful_timeout_s: DROP_ON_FAILURE_QUEUE.gracefulMs / 1_000,
      ack_policy: DROP_ON_FAILURE_QUEUE.ackPolicy.toUpperCase(),
    }).toEqual(theirs);
    const later = (attempts: number) =>
      RETRY_THEN_DROP_QUEUE.retry({ attempts, error: 0, failingForMs: 0 });
    expect(later(1)).toBeLessThanOrEqual(1_200);
    expect(later(9)).toBeGreaterThanOrEqual(256_000);
    expect(later(10)).toBeUndefined();
  });
});
