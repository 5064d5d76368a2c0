/**
 * Within a conversation an event is referred to by its id. If an earlier, different event of that conversation has the same id, the
 * reference also has the position at which the event was first recorded.
 */
export function disambiguatedEventRef(id: string, seq: string): string {
  return `${id}#${seq}`;
}

/** The parts of a {@link disambiguatedEventRef}; undefined for other text. */
export function parseDisambiguatedEventRef(
  ref: string,
): { readonly id: string; readonly seq: string } | undefined {
  const [, id, seq] = /^(.+)#(\d{1,18})$/s.exec(ref) ?? [];
  return id === undefined || seq === undefined ? undefined : { id, seq };
}
