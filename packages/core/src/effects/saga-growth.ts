import { laneKey } from "../planner/work/work.ts";
import type { EffectRecord } from "../ports/records.ts";

/** How much of an expected size remains after a smaller one. */
export const DECAY = 0.9;

/** The calls that a saga has made in a row on this worker, each started by the commit of the one before. */
export interface CallChain {
  /** The size of each call, by step. */
  readonly callBytes: Map<string, number>;
  /** The size of the largest call with its result. */
  peakBytes: number;
}

/** Learns how much a saga grows from each step until it ends or waits, so that a call can reserve that memory. */
export interface SagaGrowth {
  expectedOf(effect: EffectRecord): number;
  /** The chain that a new call continues, if the commit that made it also ended one of its saga's calls. */
  chainOf(effect: EffectRecord): CallChain | undefined;
  /** Add a call that has ended to its chain, or begin one. */
  extend(
    chain: CallChain | undefined,
    effect: EffectRecord,
    bytes: number,
    output: number,
  ): CallChain;
  /** Offer a chain to the calls of the commit that stored its latest result. */
  offer(effect: EffectRecord, chain: CallChain): void;
  /** Like {@link SagaGrowth.chainOf}, for a call that starts. Its chain then does not end. */
  take(effect: EffectRecord): CallChain | undefined;
  /** Learn from the offered chains that no call has taken. */
  endOffered(): void;
}

export function createSagaGrowth(): SagaGrowth {
  const expected = new Map<string, number>();
  const offered = new Map<string, { readonly chain: CallChain; isTaken: boolean }>();
  const find = (effect: EffectRecord) =>
    offered.size === 0 ? undefined : offered.get(laneKey(effect));

  return {
    expectedOf: (effect) => (expected.size === 0 ? 0 : (expected.get(stepOf(effect)) ?? 0)),
    chainOf: (effect) => find(effect)?.chain,
    extend(known, effect, bytes, output) {
      const chain = known ?? { callBytes: new Map(), peakBytes: 0 };
      chain.callBytes.set(stepOf(effect), bytes);
      chain.peakBytes = Math.max(chain.peakBytes, bytes + output);
      return chain;
    },
    offer: (effect, chain) => void offered.set(laneKey(effect), { chain, isTaken: false }),
    take(effect) {
      const found = find(effect);
      if (found !== undefined) found.isTaken = true;
      return found?.chain;
    },
    endOffered() {
      if (offered.size === 0) return;
      for (const { chain, isTaken } of offered.values()) {
        if (isTaken) continue;
        for (const [step, bytes] of chain.callBytes) {
          const decayed = Math.floor(DECAY * (expected.get(step) ?? 0));
          expected.set(step, Math.max(chain.peakBytes - bytes, decayed));
        }
      }
      offered.clear();
    },
  };
}

function stepOf({ machineId, ref }: EffectRecord): string {
  return `${machineId}/${ref}`;
}
