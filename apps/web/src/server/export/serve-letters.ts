import { type LetterSearchPage, recordExport, searchLetters } from "@sagascope/core/internal";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import { z } from "zod";
import { admitActor } from "../access/admit.ts";
import { narrowDatabase } from "../access/narrow-database.ts";
import { letterFilterSchema, searchOf } from "../reads/dead-letters/letter-filter.ts";
import type { Context } from "../trpc/context.ts";
import type { CsvValue } from "./csv.ts";
import { download } from "./download.ts";
import { exportPages } from "./export-pages.ts";

const PAGE_ROWS = 500;

const querySchema = letterFilterSchema.extend({ format: z.enum(["csv", "json"]) });

const COLUMNS = {
  id: (row) => row.id,
  subject: (row) => row.subject,
  consumer: (row) => row.consumer,
  source: (row) => row.source,
  type: (row) => row.eventType,
  reason: (row) => row.reason,
  error: (row) => row.causeTitle,
  cause: (row) => row.fingerprint,
  attempts: (row) => row.attempts,
  occurrences: (row) => row.occurrences,
  captured_at: (row) => row.capturedAt,
  last_seen_at: (row) => row.lastSeenAt,
  resolved_at: (row) => row.resolvedAt ?? undefined,
  resolution: (row) => row.resolution ?? undefined,
} as const satisfies Record<string, (row: LetterSearchPage["rows"][number]) => CsvValue>;

/** An audited download of every dead letter that matches the URL's filter, as the list shows them: masked, and without payloads. */
export async function serveLetters(
  request: Request,
  { actor, pool, requestId }: Pick<Context, "actor" | "pool" | "requestId">,
): Promise<Response> {
  const entry = admitActor("/api/export/dead-letters", actor);
  if (entry.kind === "refused") {
    return Response.json({ error: entry.message }, { status: entry.status });
  }
  const query = querySchema.safeParse(Object.fromEntries(new URL(request.url).searchParams));
  if (!query.success) {
    return Response.json({ error: z.prettifyError(query.error) }, { status: 400 });
  }
  const { format, ...filter } = query.data;
  const { machines, email } = entry.actor;
  const visible = machines === undefined ? pool : narrowDatabase(pool, machines).pool;
  const detail = { format, filter, machines };
  await recordExport(fromPgPool(pool), { actor: email, what: "dead letters", detail });
  const search = searchOf(filter, new Date());
  const pieces = exportPages(format, COLUMNS, (cursor?: string) =>
    searchLetters(fromPg(visible), search, { cursor, limit: PAGE_ROWS }),
  );
  return download(pieces, { prefix: "dead-letters-", format, requestId });
}
