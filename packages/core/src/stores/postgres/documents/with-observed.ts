import type { SystemObserver } from "../../../asyncapi/asyncapi-system-document.ts";
import { passagesOf } from "../../../asyncapi/document-record.ts";
import { outlineOf } from "../../../asyncapi/outline.ts";
import { withObservers } from "../../../asyncapi/with-observers.ts";
import type { Sql } from "../sql.ts";
import type { StoredDocument } from "./list-documents.ts";

const LIST_OBSERVERS =
  "SELECT name, topic, types FROM sagascope.observer WHERE project = $1 AND types <> '{}' ORDER BY name, topic";

/**
 * A system document with the operations of its project's observed services; any other document is unchanged. The
 * operations are not stored, because they are no promise of the project, and because release 0.9 would describe their
 * messages from unmasked samples.
 */
export async function withObserved(sql: Sql, stored: StoredDocument): Promise<StoredDocument> {
  if (stored.kind !== "system") return stored;
  const observers = await sql.query<SystemObserver>("list observers", LIST_OBSERVERS, [
    stored.name,
  ]);
  if (observers.length === 0) return stored;
  const document = withObservers(stored.document, observers);
  return { ...stored, document, passages: passagesOf(outlineOf(document)) };
}
