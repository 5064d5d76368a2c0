import { documentRecord } from "../../../asyncapi/document-record.ts";
import { InvalidDocumentError } from "../../../asyncapi/errors.ts";
import { outlineOf } from "../../../asyncapi/outline.ts";
import { InvalidConfigError } from "../../../kernel/errors.ts";
import type { JsonObject } from "../../../kernel/json.ts";
import { appendAudit } from "../audit/append-audit.ts";
import type { SqlPool } from "../sql.ts";
import { writeDocument } from "./write-document.ts";

const FIND_IMPORT =
  "SELECT 1 FROM sagascope.asyncapi_document WHERE kind = 'import' AND name = $1 LIMIT 1";
const DELETE_IMPORT = `
  DELETE FROM sagascope.asyncapi_document WHERE kind = 'import' AND name = $1 RETURNING id`;

/** The pattern for valid service names, which appear in links, lists and the choreography map. */
const NAME = /^[\p{L}\p{N}][\p{L}\p{N} _.-]{0,99}$/u;

/** A request to import a document. */
export interface DocumentImport {
  /** The service's name; default: the document's title. */
  readonly name?: string;
  /** As returned by `readForeignDocument`. */
  readonly document: JsonObject;
  readonly actor: string;
  /** Refuse a name that is taken, instead of storing that service's next version. */
  readonly isNew?: boolean | undefined;
}

/**
 * Store an external service's document. A later import under the same name becomes its next version.
 * Audited in the same transaction.
 *
 * @returns its name and id
 * @throws {InvalidDocumentError} if it has no valid name
 * @throws {InvalidConfigError} if a new service's name is taken
 */
export async function importDocument(
  pool: SqlPool,
  { document, actor, isNew, ...wanted }: DocumentImport,
): Promise<{ readonly name: string; readonly id: number }> {
  const name = wanted.name ?? outlineOf(document).title;
  if (!NAME.test(name)) {
    throw new InvalidDocumentError(
      "info.title",
      "is not a valid service name: use 1 to 100 letters, digits, spaces, '_', '.' or '-'",
    );
  }
  return pool.transaction("import document", async (sql) => {
    if (isNew && (await sql.query("find import", FIND_IMPORT, [name])).length > 0) {
      throw new InvalidConfigError(
        "name",
        `'${name}' is taken: choose another, or import the document as that service's next version`,
      );
    }
    const record = documentRecord("import", name, document);
    const id = await writeDocument(sql, record, { actor, isCurrent: true });
    const { version, passages } = record;
    await appendAudit(sql, [
      {
        actor,
        action: "asyncapi.import",
        target: `service ${name}`,
        outcome: "imported",
        detail: { version, messages: passages.length },
      },
    ]);
    return { name, id };
  });
}

/**
 * Delete every version of an imported document. Audited.
 *
 * @returns the number of versions deleted
 */
export async function deleteImportedDocument(
  pool: SqlPool,
  name: string,
  actor: string,
): Promise<number> {
  return pool.transaction("delete document", async (sql) => {
    const rows = await sql.query("delete document", DELETE_IMPORT, [name]);
    if (rows.length === 0) return 0;
    await appendAudit(sql, [
      {
        actor,
        action: "asyncapi.forget",
        target: `service ${name}`,
        outcome: "forgotten",
        detail: { versions: rows.length },
      },
    ]);
    return rows.length;
  });
}
