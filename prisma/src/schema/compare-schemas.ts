/** The definition of every object in a schema, keyed by a name such as `column delivery.id`. */
export type SchemaDescription = Readonly<Record<string, string>>;

/** One difference between a database and the schema that the migrations create. */
export interface SchemaDifference {
  /** `extra` means that the object was added outside the migrations, which is harmless by itself. */
  readonly kind: "missing" | "different" | "extra";
  /** The object's name: `table …`, `column …`, `constraint …`, `index …`, `function …`, `trigger …` or `sequence …`. */
  readonly what: string;
  /** The definition that the migrations create; absent for an extra object. */
  readonly expected?: string;
  /** The actual definition; absent for a missing object. */
  readonly found?: string;
}

/**
 * List every difference between two schemas. A missing or extra table is reported once, without its columns, indexes
 * and other parts.
 */
export function compareSchemas(
  expected: SchemaDescription,
  found: SchemaDescription,
): readonly SchemaDifference[] {
  const differences: SchemaDifference[] = [];
  for (const [what, definition] of Object.entries(expected)) {
    const actual = found[what];
    if (actual === undefined) {
      if (!isPartOf(what, expected, found)) {
        differences.push({ kind: "missing", what, expected: definition });
      }
    } else if (actual !== definition) {
      differences.push({ kind: "different", what, expected: definition, found: actual });
    }
  }
  for (const [what, definition] of Object.entries(found)) {
    if (what in expected || isPartOf(what, found, expected)) continue;
    differences.push({ kind: "extra", what, found: definition });
  }
  return differences;
}

/** Whether the object belongs to a table that exists in only one of the schemas. */
function isPartOf(what: string, there: SchemaDescription, absent: SchemaDescription): boolean {
  const [, table] = /^(?:column|constraint|index|trigger) ([^.]+)\./.exec(what) ?? [];
  if (table === undefined) return false;
  const name = `table ${table}`;
  return name in there && !(name in absent);
}
