/**
 * The prefix that marks a dead-letter source in a role's `machines` list: `source:<name>`. Machine names have no colon,
 * so a role limited to a machine never covers another project's source of the same name.
 *
 * Sources share the `machines` list for compatibility: a 0.2.0 console reads the entry as an unknown machine and keeps
 * the role limited. If sources had their own column, that console would treat the role as unlimited.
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
