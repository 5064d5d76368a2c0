/**
 * A role's `machines` list names a dead-letter source as `source:<name>`. Machine names have no colon, so a role for a
 * machine never covers another project's source of the same name. A 0.2.0 console reads the entry as an unknown machine
 * and keeps the role limited; with a separate column, it would treat the role as unlimited.
 */
const SOURCE_PREFIX = "source:";

export function sourceEntry(name: string): string {
  return `${SOURCE_PREFIX}${name}`;
}

export function sourcesAmong(entries: readonly string[]): readonly string[] {
  return entries
    .filter((entry) => entry.startsWith(SOURCE_PREFIX))
    .map((entry) => entry.slice(SOURCE_PREFIX.length));
}
