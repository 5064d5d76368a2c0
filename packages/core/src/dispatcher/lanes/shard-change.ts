import type { ShardFence } from "../../ports/step-commit.ts";

/** The difference between two sets of leased shards. */
export interface ShardChange {
  /** Shards no longer leased, or leased under a new token. Another worker may have processed them in the meantime. */
  readonly lost: readonly ShardFence[];
  readonly hasGained: boolean;
}

export function shardChangeOf(
  before: readonly ShardFence[],
  next: readonly ShardFence[],
): ShardChange {
  const nameOf = ({ shard, token }: ShardFence) => `${shard}:${token}`;
  const kept = new Set(next.map(nameOf));
  const lost = before.filter((fence) => !kept.has(nameOf(fence)));
  return { lost, hasGained: next.length > before.length - lost.length };
}
