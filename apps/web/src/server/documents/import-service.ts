import { importDocument, readForeignDocument } from "@sagascope/core/internal";
import { fromPgPool } from "@sagascope/core/postgres";
import type pg from "pg";
import type { Actor } from "../access/actor.ts";

export interface ImportAnswer {
  readonly name: string;
  /** External references in the document, which were not fetched. */
  readonly notFetched: readonly string[];
}

/**
 * Import an external service's AsyncAPI document.
 *
 * @throws {InvalidDocumentError} naming the invalid field
 */
export async function importService(
  pool: pg.Pool,
  actor: Actor,
  input: {
    readonly text: string;
    readonly name?: string | undefined;
    readonly isNew?: boolean | undefined;
  },
): Promise<ImportAnswer> {
  const { document, notFetched } = await readForeignDocument(input.text);
  const { name } = await importDocument(fromPgPool(pool), {
    document,
    actor: actor.email,
    isNew: input.isNew,
    ...(input.name === undefined || input.name === "" ? {} : { name: input.name }),
  });
  return { name, notFetched: notFetched.map(({ ref }) => ref) };
}
