import {
  type LetterSearch,
  type LetterSearchPage,
  recordExport,
  searchLetters,
} from "@sagascope/core/internal";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import type pg from "pg";
import { z } from "zod";
import { admitActor } from "../access/admit.ts";
import { narrowDoors } from "../access/narrow-doors.ts";
import { letterFilterSchema, searchOf } from "../reads/dead-letters/letter-filter.ts";
import type { Context } from "../trpc/context.ts";
import { type CsvValue, csvLine } from "./csv.ts";
import { download } from "./download.ts";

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
  const visible = machines === undefined ? pool : narrowDoors(pool, machines).pool;
  const detail = { format, filter, machines };
  await recordExport(fromPgPool(pool), { actor: email, what: "dead letters", detail });
  const pieces = exportLetters(visible, searchOf(filter, new Date()), format);
  return download(pieces, { prefix: "dead-letters-", format, requestId });
}

async function* exportLetters(
  pool: pg.Pool,
  search: LetterSearch,
  format: "csv" | "json",
): AsyncGenerator<string> {
  yield format === "csv" ? csvLine(Object.keys(COLUMNS)) : "[";
  let cursor: string | undefined;
  let count = 0;
  do {
    const page = await searchLetters(fromPg(pool), search, { cursor, limit: PAGE_ROWS });
    const lines = page.rows.map((row, at) =>
      format === "csv"
        ? csvLine(Object.values(COLUMNS).map((cellOf) => cellOf(row)))
        : `${count + at === 0 ? "" : ","}\n${JSON.stringify(row)}`,
    );
    if (lines.length > 0) yield lines.join("");
    count += lines.length;
    cursor = page.nextCursor;
  } while (cursor);
  if (format === "json") yield "\n]\n";
}
