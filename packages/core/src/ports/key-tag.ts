/**
 * The tag in all idempotency keys of an instance, which keeps them apart from those of another database, and of a deleted
 * instance with the same subject. The store decides it when the instance is created, and the snapshot keeps it as `keyTag`.
 * Undefined for an instance that started before its database required 0.11.0, and in memory.
 */
export function keyTagOf(snapshot: unknown): string | undefined {
  return (snapshot as { readonly keyTag?: string } | null | undefined)?.keyTag;
}
