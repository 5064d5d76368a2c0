/**
 * The reference to an event whose id is not unique in its conversation. An event is normally referred to by its id. If
 * an earlier, different event has the same id, the reference also includes the sequence number at which this event was
 * first recorded.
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
