import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import { StoreUnavailableError } from "../kernel/errors.ts";
import { outsideTrace } from "../kernel/tracing.ts";
import { laneOf, type Work } from "../planner/work/work.ts";
import type { HandedStart, TakeStart } from "../ports/hand-over.ts";
import type { DeliveryRecord } from "../ports/records.ts";
import type { ShardFence } from "../ports/step-commit.ts";
import { directTopicOf } from "../projects/names.ts";
import type { BatchResult } from "./batches/batch-result.ts";
import type { InstanceCache } from "./batches/instance-cache.ts";
import type { Lanes } from "./lanes/lanes.ts";
import type { RedeliveryWatch } from "./lanes/redelivery-watch.ts";

/** How long a start waits for a batch. The caller is waiting too, and can publish the start instead. */
const WAIT_MS = 200;
const DECLINED: HandedStart = { kind: "declined" };

/**
 * The starts that clients in this process have handed over. Each joins an ordinary batch as a delivery that has no row.
 * It is never retried or dead-lettered here: unless it creates its instance, it goes back to the client.
 */
export interface HandedStarts {
  readonly add: TakeStart;
  waitingCount(): number;
  /** Take waiting starts, whose lanes are then busy. A start whose lane has other work is declined. */
  take(limit: number): readonly Work[];
  /** If the result belongs to a start, answer its client. @returns whether the start went back, and its lane is free */
  settle(result: BatchResult): boolean;
  /** Give back a start whose batch failed. @returns false for any other work */
  fail(work: Work, error: unknown): boolean;
  declineWaiting(): void;
}

type Answer = (outcome: HandedStart) => void;

export function createHandedStarts(deps: {
  readonly lanes: Pick<Lanes, "reserve" | "finish">;
  readonly cache: Pick<InstanceCache, "learn" | "drop">;
  readonly redeliveries: Pick<RedeliveryWatch, "areExpected">;
  /** A larger start is declined, so that it waits for memory in the store. */
  readonly envelopeBytesMax?: number | undefined;
  /** The lease of the subject's shard, or undefined if this worker cannot take its start now. */
  readonly findFence: (subject: string) => ShardFence | undefined;
  readonly onAdded: () => void;
}): HandedStarts {
  const { lanes, cache } = deps;
  const waiting: { readonly work: Work; readonly answer: Answer }[] = [];
  const taken = new Map<Work, Answer>();
  let timer: NodeJS.Timeout | undefined;

  const declineWaiting = (): void => {
    clearTimeout(timer);
    for (const { answer } of waiting.splice(0)) answer(DECLINED);
  };

  const conclude = (work: Work, outcome: HandedStart): boolean => {
    taken.get(work)?.(outcome);
    if (!taken.delete(work) || outcome.kind === "started") return false;
    cache.drop(laneOf(work));
    lanes.finish(work);
    return true;
  };

  return {
    async add({ machineId, subject }, envelope) {
      const fence = deps.findFence(subject);
      if (fence === undefined) return DECLINED;
      const delivery: DeliveryRecord = {
        id: `unstored:${envelope.id}`,
        unstored: envelope,
        fence,
        kind: "queue",
        sink: machineId,
        subject,
        topic: directTopicOf(machineId),
        envelope: encodeEnvelope(envelope),
        deliveries: 0,
        attempts: 0,
        errors: [],
        dueInMs: 0,
      };
      if (delivery.envelope.length > (deps.envelopeBytesMax ?? Infinity)) return DECLINED;
      if (waiting.length === 0) timer = setTimeout(declineWaiting, WAIT_MS);
      return new Promise((answer) => {
        waiting.push({ work: { kind: "delivery", delivery }, answer });
        // This may begin a batch, whose other work does not belong to the client's trace.
        if (envelope.extensions.traceparent === undefined) deps.onAdded();
        else outsideTrace(deps.onAdded);
      });
    },

    waitingCount: () => waiting.length,

    take(limit) {
      const works: Work[] = [];
      for (const { work, answer } of waiting.splice(0, limit)) {
        if (!lanes.reserve(work)) {
          answer(DECLINED);
          continue;
        }
        // Assume that the instance is new, unless a commit failed recently. Its primary key checks the assumption.
        if (!deps.redeliveries.areExpected()) cache.learn(laneOf(work), "none");
        taken.set(work, answer);
        works.push(work);
      }
      if (waiting.length === 0) clearTimeout(timer);
      return works;
    },

    settle: (result) => taken.has(result.work) && conclude(result.work, outcomeOf(result)),
    fail: (work, error) => conclude(work, { kind: "unknown", error }),
    declineWaiting,
  };
}

function outcomeOf(result: BatchResult): HandedStart {
  if (result.kind === "held")
    return { kind: "unknown", error: new StoreUnavailableError("start an instance") };
  const isWritten = result.kind === "committed" && result.plan.commit !== undefined;
  return isWritten ? { kind: "started" } : DECLINED;
}
