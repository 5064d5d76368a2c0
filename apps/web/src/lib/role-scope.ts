/**
 * A role's `machines` list names a dead-letter source as `source:<name>`. No machine's name has a colon, so a role for a machine
 * never covers another project's source of the same name. A console of 0.2.0 reads the entry as an unknown machine, and so keeps
 * the role limited; a column of its own would make the role unlimited there.
 */
const SOURCE_PREFIX = "source:";

/** The entry of a role's `machines` for a dead-letter source. */
export function sourceEntry(name: string): string {
  return `${SOURCE_PREFIX}${name}`;
}

/** The dead-letter sources among a role's `machines`. */
export function sourcesAmong(entries: readonly string[]): readonly string[] {
  return entries
    .filter((entry) => entry.startsWith(SOURCE_PREFIX))
    .map((entry) => entry.slice(SOURCE_PREFIX.length));
}
