import { maskLetter } from "../../../dead-letters/letter-display.ts";
import { type StoredEdit, versionNameOf } from "../../../dead-letters/letter-edits.ts";
import type { JsonValue } from "../../../kernel/json.ts";
import type { Redactor } from "../../../kernel/redaction/redactor.ts";
import type { Sql } from "../sql.ts";

/** The `original` column. */
export interface OriginalColumn {
  readonly envelope: JsonValue;
  readonly redactedPaths: readonly string[];
}

/** The audit entry of an edit. */
export interface EditEntry {
  readonly actor: string;
  readonly reason: string | null;
  readonly at: string;
  /** An erasure removes `edit`. */
  readonly detail: { readonly edit?: { readonly changes: readonly { readonly path: string }[] } };
}

/** `detail` is searched as text, because JSON operators fail on NUL. `OFFSET 0` keeps the plan on the index of targets. */
const lastEntrySql = (letter: string, condition: string): string => `(
  SELECT json_build_object('actor', a.actor, 'reason', a.reason, 'at', a.at, 'detail', a.detail)
  FROM (SELECT * FROM sagascope.audit_entry WHERE chain_target = 'dead letter ' || ${letter}.id OFFSET 0) a
  WHERE ${condition} ORDER BY a.seq DESC LIMIT 1)`;

/** SQL for the {@link EditEntry} of a dead letter's last edit, if an earlier release made it and nothing has replaced it. */
export const unstoredEditSql = (letter: string): string =>
  lastEntrySql(
    letter,
    `a.at > coalesce(${letter}.edited_at, '-infinity') AND a.detail::text LIKE '%"edit":%"changes":%'
     AND a.detail::text NOT LIKE '%"isEditStored":true%'`,
  );

const FIND_EDITS = `
  SELECT d.edit, d.original, d.envelope, d.redacted_paths AS "redactedPaths", ${unstoredEditSql("d")} AS unstored,
         (SELECT json_agg(${lastEntrySql("d", "strpos(a.detail::text, c.id) > 0")} ORDER BY c.n)
          FROM json_array_elements_text(d.edit -> 'commandIds') WITH ORDINALITY AS c (id, n)) AS entries
  FROM sagascope.dead_letter d WHERE d.id = $1`;

interface Row extends OriginalColumn {
  readonly edit: Pick<StoredEdit, "commandIds"> | null;
  readonly original: OriginalColumn | null;
  readonly unstored: EditEntry | null;
  readonly entries: readonly (EditEntry | null)[] | null;
}

/** An operator's edit of a dead letter. */
export interface ShownEdit {
  readonly actor: string;
  readonly reason: string | null;
  readonly at: Date;
  /** The JSON Pointers that it changed. */
  readonly paths: readonly string[];
  /** False if only the audit log records it, so that a replay does not send it. */
  readonly isStored: boolean;
}

/** The versions of a dead letter's message. */
export interface LetterVersions {
  /** The name of the version that a replay sends. As the state of `seen`, it binds a command to that version. */
  readonly version?: string;
  /** The edited envelope or message, which a replay sends instead of `envelope`. */
  readonly edited?: OriginalColumn;
  /** Oldest first; absent if there are none. */
  readonly edits?: readonly ShownEdit[];
}

/**
 * A dead letter's edits for display, masked again by the current rules. If it holds an edited message, the result also has
 * the original's `envelope` and `redactedPaths`, which replace those of its row.
 */
export async function findLetterVersions(
  sql: Sql,
  id: string,
  redactor: Redactor,
): Promise<LetterVersions & Partial<OriginalColumn>> {
  const [row] = await sql.query<Row>("find edits of dead letter", FIND_EDITS, [id]);
  if (row === undefined) return {};
  const mask = (version: OriginalColumn): OriginalColumn => {
    const { envelope, redactedPaths } = maskLetter(
      { ...version, snapshot: null, errors: [] },
      redactor,
    );
    return { envelope, redactedPaths };
  };
  const edits = [...(row.entries ?? []), row.unstored].flatMap((entry) => {
    if (entry === null) return [];
    const paths = new Set(entry.detail.edit?.changes.map(({ path }) => redactor.redactText(path)));
    const { actor, at } = entry;
    const reason = entry.reason && redactor.redactText(entry.reason);
    return { actor, reason, at: new Date(at), paths: [...paths], isStored: entry !== row.unstored };
  });
  return {
    version: versionNameOf(row.edit),
    ...(row.original && { ...mask(row.original), edited: mask(row) }),
    ...(edits.length > 0 && { edits }),
  };
}
