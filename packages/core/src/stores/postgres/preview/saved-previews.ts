import { createHash } from "node:crypto";
import { newId } from "../../../kernel/ids.ts";
import type { FoundGroup } from "../../../operations/preview/difference-groups.ts";
import { LONG_STATEMENT } from "../replay-jobs/long-statement.ts";
import type { Sql, SqlPool } from "../sql.ts";

/**
 * The group's description (event and title) is stored in the `filter` column, because an erasure clears that column.
 */
const SAVE = `
  WITH made AS (
    INSERT INTO sagascope.letter_selection
      (id, project, machine_id, purpose, filter, created_by, hash, letters, subjects, cut_off_at, left_out)
    SELECT $1, $2, $3, 'preview', $4::json, $5, $6, count(*), count(*), statement_timestamp(), '{}' FROM unnest($7::text[])
    RETURNING no
  )
  INSERT INTO sagascope.letter_selection_item (selection_no, ordinal, subject, revision, lane, turn)
  SELECT made.no, t.n, t.subject, t.revision, t.n, 1
  FROM made, unnest($7::text[], $8::int[]) WITH ORDINALITY AS t (subject, revision, n)
  WHERE EXISTS (SELECT FROM sagascope.instance i WHERE i.machine_id = $3 AND i.subject = t.subject)`;

const FIND = `
  SELECT machine_id AS "machineId", filter, letters AS instances, created_by AS "createdBy", created_at AS "createdAt"
  FROM sagascope.letter_selection WHERE id = $1 AND purpose = 'preview'`;

/** A group of instances that `project check --save` stored. */
export interface SavedPreview {
  readonly machineId: string;
  /** `event` and `title` are absent after one of the group's subjects was erased. */
  readonly event?: string;
  readonly title?: string;
  readonly instances: number;
  readonly createdBy: string;
  readonly createdAt: Date;
}

/**
 * Store the instances of a group as a selection without an action. Instance lists and bulk actions accept its id as a
 * filter, and it expires like any selection. An instance that was erased since the preview read it is left out.
 *
 * @returns the selection's id
 */
export async function savePreview(
  sql: SqlPool,
  { project, actor }: { readonly project: string; readonly actor: string },
  { group: { machineId, event, title }, members }: FoundGroup,
): Promise<string> {
  const id = newId();
  const subjects = members.map(({ subject }) => subject);
  const hash = createHash("sha256")
    .update(JSON.stringify([machineId, subjects]))
    .digest("hex");
  const description = JSON.stringify({ event, title });
  const values = [
    id,
    project,
    machineId,
    description,
    actor,
    hash,
    subjects,
    members.map(({ revision }) => revision),
  ];
  await sql.transaction("save preview", async (tx) => {
    await tx.query("allow a long statement", LONG_STATEMENT);
    await tx.query("save preview", SAVE, values);
  });
  return id;
}

/** Undefined if there is no such preview or it has expired. */
export async function findSavedPreview(sql: Sql, id: string): Promise<SavedPreview | undefined> {
  type Row = SavedPreview & { readonly filter: Pick<SavedPreview, "event" | "title"> };
  const [row] = await sql.query<Row>("find saved preview", FIND, [id]);
  if (row === undefined) return undefined;
  const { filter, ...saved } = row;
  return { ...saved, event: filter.event, title: filter.title };
}
