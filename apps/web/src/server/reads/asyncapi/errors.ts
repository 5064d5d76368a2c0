import { SagascopeError } from "@sagascope/core/errors";
import type { DocumentKind } from "@sagascope/core/internal";

/** What each kind of document describes. */
const WHAT = {
  machine: "machine",
  system: "project",
  import: "imported service",
} as const satisfies Record<DocumentKind, string>;

/** No document is registered or imported under this name, or the version does not exist. */
export class DocumentNotFoundError extends SagascopeError {
  readonly code = "DOCUMENT_NOT_FOUND";
  readonly fault = "caller";

  constructor(kind: DocumentKind, name: string, documentId?: number) {
    super(
      documentId === undefined
        ? `no ${WHAT[kind]} '${name}' has a document`
        : `${WHAT[kind]} '${name}' has no document with the id ${documentId}`,
    );
  }
}
