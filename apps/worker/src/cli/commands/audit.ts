import { createWriteStream } from "node:fs";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import type { AuditFilter, AuditRow, AuditView } from "@sagascope/core/internal";
import { plural } from "@sagascope/core/internal/words";
import type { SqlPool } from "@sagascope/core/postgres";
import { parseInstantOption } from "../arguments.ts";
import type { OperatorClient } from "../client/operator-client.ts";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { defineCommand } from "../command.ts";
import { CommandFailedError, UsageError } from "../errors.ts";
import { withDatabase } from "../open-database.ts";
import { choice, parsed, rowLimit, text } from "../options.ts";
import { tableText } from "../table-text.ts";

const LIST_LIMIT = 50;
const PAGE_ROWS = 1_000;
/** Only the owner may read an exported file. */
const FILE_MODE = 0o600;

const FILTER_OPTIONS = {
  ...CLIENT_OPTIONS,
  actor: text("filter by actor"),
  action: text("filter by action, such as replay, resolve, purge, replay-job"),
  text: text("search subject, target, reason and outcome for this text"),
  from: parsed("at this time or later, such as 2026-11-30T06:00:00Z", parseInstantOption),
  before: parsed("before this time", parseInstantOption),
};
const FILTER_USAGE =
  "[--actor WHO] [--action WHAT] [--text PART] [--from T] [--before T] [--limit N]";

export const auditList = defineCommand({
  summary: "List audit log entries, newest first.",
  usage: FILTER_USAGE,
  options: { ...FILTER_OPTIONS, limit: rowLimit(LIST_LIMIT) },
  run: async (invocation) => {
    const { console: _console, limit, ...filter } = invocation.options;
    const audit = await withClient(invocation, async (client) => {
      const rows: AuditView[] = [];
      for await (const page of pagesOf(client, filter, limit)) rows.push(...page);
      return rows;
    });
    invocation.output.result({ count: audit.length, audit }, rowsText(audit));
  },
});

export const auditExport = defineCommand({
  summary: "Export the audit log as CSV or JSON Lines, newest first.",
  usage: `FILE [--format csv|json] ${FILTER_USAGE}`,
  arguments: ["FILE"],
  options: {
    ...FILTER_OPTIONS,
    limit: rowLimit(Number.MAX_SAFE_INTEGER, "all"),
    format: choice("csv or json (default: from the file extension)", ["csv", "json"]),
  },
  run: async (invocation) => {
    const { options, args, cwd, output } = invocation;
    const { FILE: name } = args;
    const named = name.endsWith(".csv") ? "csv" : "json";
    const { console: _console, format = named, limit, ...filter } = options;
    const rows = await withClient(invocation, (client) =>
      write(path.resolve(cwd, name), format, pagesOf(client, filter, limit, true)),
    );
    output.result({ file: name, format, rows }, `${plural(rows, "row")} written to ${name}`);
  },
});

export const auditVerify = defineCommand({
  summary: "Verify the audit log's hash chain: no row was changed, removed or inserted.",
  run: async (invocation) => {
    const { rows, broken } = await withDatabase(invocation, walkChain);
    if (broken !== undefined) {
      throw new CommandFailedError(`audit row ${broken} breaks the hash chain`);
    }
    invocation.output.result(
      { rows, intact: true },
      `${plural(rows, "row")}, the hash chain is intact`,
    );
  },
});

async function* pagesOf(
  client: OperatorClient,
  filter: AuditFilter,
  limit: number,
  isExport = false,
): AsyncGenerator<readonly AuditView[]> {
  let left = limit;
  let beforeSeq: string | undefined;
  while (left > 0) {
    const page = await client.searchAudit(filter, {
      beforeSeq,
      limit: Math.min(left, PAGE_ROWS),
      isExport,
    });
    if (page.length > 0) yield page;
    if (page.length < Math.min(left, PAGE_ROWS)) return;
    left -= page.length;
    beforeSeq = page.at(-1)?.seq;
  }
}

/** @throws {UsageError} if the file cannot be written */
async function write(
  file: string,
  format: "csv" | "json",
  pages: AsyncIterable<readonly AuditView[]>,
): Promise<number> {
  const { AUDIT_CSV_HEADING, auditCsvLine } = await import("@sagascope/core/internal");
  let rows = 0;
  async function* lines(): AsyncGenerator<string> {
    if (format === "csv") yield `${AUDIT_CSV_HEADING}\n`;
    for await (const page of pages) {
      rows += page.length;
      for (const row of page)
        yield `${format === "csv" ? auditCsvLine(row) : JSON.stringify(row)}\n`;
    }
  }
  const stream = createWriteStream(file, { mode: FILE_MODE });
  try {
    await pipeline(lines, stream);
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (syscall === undefined) throw error;
    throw new UsageError(`cannot write '${file}': ${code}`, { cause: error });
  }
  return rows;
}

async function walkChain(
  sql: SqlPool,
): Promise<{ readonly rows: number; readonly broken: string | undefined }> {
  const { findBrokenRow, listAudit } = await import("@sagascope/core/internal");
  let rows = 0;
  let last: AuditRow | undefined;
  for (;;) {
    const page = await listAudit(sql, { afterSeq: last?.seq, limit: PAGE_ROWS });
    const broken = findBrokenRow(page, last);
    rows += page.length;
    if (broken !== undefined || page.length < PAGE_ROWS) return { rows, broken };
    last = page.at(-1);
  }
}

function rowsText(rows: readonly AuditView[]): string {
  return tableText(
    ["ROW", "AT", "ACTOR", "ACTION", "TARGET", "OUTCOME", "REASON"],
    rows.map((row) => [
      row.seq,
      row.at,
      row.actor,
      row.action,
      row.target,
      row.outcome,
      row.reason ?? "",
    ]),
    "the audit log is empty",
  );
}
