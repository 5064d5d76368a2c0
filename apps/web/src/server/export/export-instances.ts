import { shownStatusOf } from "@sagascope/core/internal/status";
import type { PrismaClient } from "@sagascope/database";
import { attentionKeys } from "../reads/attention/attention-keys.ts";
import type { InstanceRow } from "../reads/instances/describe-instances.ts";
import type { InstanceFilter } from "../reads/instances/instance-filter.ts";
import { countKeys } from "../reads/instances/instance-source.ts";
import { type InstanceCursor, listInstances } from "../reads/instances/list-instances.ts";
import type { InstanceOrder } from "../reads/instances/matching-instances.ts";
import type { CsvValue } from "./csv.ts";
import { type ExportFormat, exportPages } from "./export-pages.ts";

export interface InstanceExport {
  readonly filter: InstanceFilter;
  readonly order: InstanceOrder;
  readonly format: ExportFormat;
  /** Rows per query. */
  readonly pageRows?: number;
}

const PAGE_ROWS = 500; // also limits how much related data is loaded per page

/**
 * Whether the export is incomplete, because more instances need attention than the instance list's scan limit allows.
 */
export async function isExportTruncated(
  prisma: PrismaClient,
  { attention }: InstanceFilter,
): Promise<boolean> {
  if (attention === undefined) return false;
  return (await countKeys(prisma, await attentionKeys(prisma, attention))).more;
}

const COLUMNS = {
  subject: ({ subject }) => subject,
  machine: ({ machineId }) => machineId,
  version: ({ version }) => version,
  status: ({ status }) => status,
  phase: ({ phase }) => phase,
  states: ({ states }) => states.join(" "),
  revision: ({ revision }) => revision,
  attention: ({ attention }) => attention?.kind,
  open_letters: ({ openLetters }) => openLetters,
  next_due_at: ({ nextDueAt }) => nextDueAt,
  started_at: ({ startedAt }) => startedAt,
  updated_at: ({ updatedAt }) => updatedAt,
  finished_at: ({ finishedAt }) => finishedAt,
  correlation_id: ({ correlationId }) => correlationId,
  display_status: ({ displayStatus }) => displayStatus,
  shown_status: (row) => shownStatusOf(row), // added last, so that the columns of earlier releases keep their positions
} as const satisfies Record<string, (row: InstanceRow) => CsvValue>;

/** Stream every instance that matches a filter, as chunks of a CSV or JSON file. */
export function exportInstances(
  prisma: PrismaClient,
  { filter, order, format, pageRows = PAGE_ROWS }: InstanceExport,
): AsyncGenerator<string> {
  return exportPages(format, COLUMNS, (cursor?: InstanceCursor) =>
    listInstances(prisma, filter, { cursor, limit: pageRows, order, counted: false }),
  );
}
