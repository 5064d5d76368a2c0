const OFFSET = 0x811c9dc5;
const PRIME = 0x01000193;

/**
 * A key of at most seven letters and digits, for URLs (32-bit FNV-1a). With a few hundred boxes, about one drawing in
 * 100,000 has a collision, which only makes two boxes expand together.
 */
export function shortHash(text: string): string {
  let hash = OFFSET;
  for (let at = 0; at < text.length; at++) {
    hash = Math.imul(hash ^ text.charCodeAt(at), PRIME) >>> 0;
  }
  return hash.toString(36);
}
