const OFFSET_BASIS = 0x811c9dc5;
const PRIME = 0x01000193;

/**
 * A subject's shard: the 32-bit FNV-1a hash of its UTF-8 bytes, modulo the shard count. Publishers and consumers of all
 * versions must agree on this.
 */
export function shardOfSubject(subject: string, shards: number): number {
  let hash = OFFSET_BASIS;
  for (const byte of Buffer.from(subject, "utf8")) {
    hash = Math.imul(hash ^ byte, PRIME);
  }
  return (hash >>> 0) % shards;
}
