import type { ShardFence } from "../../ports/step-commit.ts";

/**
 * Tokens indexed by shard, null where none is held. SQL reads index `shard + 1`, because PostgreSQL arrays start at 1.
 * If a shard was lost and reacquired, the newer token wins: its remaining work belongs to this worker again.
 */
export function tokensByShard(fences: readonly ShardFence[]): readonly (string | null)[] {
  const tokens: (string | null)[] = [];
  for (const { shard, token } of fences) {
    while (tokens.length <= shard) tokens.push(null);
    const known = tokens[shard] ?? null;
    if (known === token) continue;
    if (known === null || BigInt(token) > BigInt(known)) tokens[shard] = token;
  }
  return tokens;
}
