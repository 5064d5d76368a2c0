// The hand-over in the simulation, whose workers run rounds and so have no dispatcher to take a start.
import type { Client } from "../../../packages/core/src/client/client.ts";
import { runBatch } from "../../../packages/core/src/dispatcher/batches/batch.ts";
import { createInstanceCache } from "../../../packages/core/src/dispatcher/batches/instance-cache.ts";
import { settleResult } from "../../../packages/core/src/dispatcher/batches/settle-result.ts";
import { sortWork } from "../../../packages/core/src/dispatcher/batches/sort-work.ts";
import { createHandedStarts } from "../../../packages/core/src/dispatcher/handed-starts.ts";
import { createRedeliveryWatch } from "../../../packages/core/src/dispatcher/lanes/redelivery-watch.ts";
import type { HandedStart, TakeStart } from "../../../packages/core/src/ports/hand-over.ts";
import type { ShardFence } from "../../../packages/core/src/ports/step-commit.ts";
import type { RoundContext } from "../../../packages/core/src/runtime/single-runs/round.ts";

const LOST_ANSWER = new Error("the answer to the commit was lost");

/** Commit each start between two rounds, as a batch of its own. */
export function takeStartsBetweenRounds(
  { lanes, effects, parts, stores, nowMs }: RoundContext,
  findFence: (subject: string) => ShardFence | undefined,
): TakeStart {
  return async (key, envelope) => {
    // Rounds do not update a cache, so none may outlive its start.
    const caching = { cache: createInstanceCache(), redeliveries: createRedeliveryWatch(nowMs) };
    const starts = createHandedStarts({ ...caching, lanes, findFence, onAdded: () => undefined });
    const answer = starts.add(key, envelope);
    const { batch } = sortWork(starts.take(1));
    if (batch.length === 0) return answer;
    const deps = { ...parts, ...caching, store: stores.lanes };
    const outcome = await runBatch(deps, batch, async () => undefined);
    for (const result of outcome.results)
      if (!starts.settle(result))
        settleResult({ lanes, effects, nowMs: nowMs(), holdMs: 0 }, result);
    effects.start(outcome.effects);
    return answer;
  };
}

/**
 * A client that hands over every second start. Every third hand-over loses its answer, and the caller repeats the start
 * if it then fails.
 *
 * @param outcomes - receives the outcome of each hand-over
 */
export function withSomeHandOvers(
  plain: Client,
  clientWith: (takeStart: TakeStart) => Client,
  takeStart: TakeStart,
  outcomes: HandedStart["kind"][],
): Client {
  const local = clientWith(async (key, envelope) => {
    const actual = await takeStart(key, envelope);
    const outcome: HandedStart =
      outcomes.length % 3 === 2 ? { kind: "unknown", error: LOST_ANSWER } : actual;
    outcomes.push(outcome.kind);
    return outcome;
  });
  let startCount = 0;
  return {
    ...plain,
    start(...request) {
      startCount += 1;
      if (startCount % 2 === 0) return plain.start(...request);
      return local.start(...request).catch((error: unknown) => {
        if (error !== LOST_ANSWER) throw error;
        return local.start(...request);
      });
    },
  };
}
