import { type InstanceOutcome, shownFieldValue, withOutcomes } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { attentionKeys } from "../reads/attention/attention-keys.ts";
import type { InstanceRow } from "../reads/instances/describe-instances.ts";
import { readFieldValues } from "../reads/instances/field-values.ts";
import type { InstanceFilter } from "../reads/instances/instance-filter.ts";
import { countKeys } from "../reads/instances/instance-source.ts";
import { type InstanceCursor, listInstances } from "../reads/instances/list-instances.ts";
import type { InstanceOrder } from "../reads/instances/matching-instances.ts";
import { listSearchableFields } from "../reads/instances/searchable-fields.ts";
import { readRedaction } from "../reads/redacted.ts";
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

interface ExportedRow extends Omit<InstanceRow, "acceptedAt">, InstanceOutcome {
  /** The values of each searchable field, masked. */
  readonly fields: Readonly<Record<string, readonly string[]>>;
}

/** As many as are indexed. */
const VALUES_MAX = 100;

/** New columns are added last, so that those of earlier releases keep their positions. */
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
  shown_status: ({ shownStatus }) => shownStatus,
} as const satisfies Record<string, (row: ExportedRow) => CsvValue>;

/** These come after the columns of the searchable fields, so that the columns of earlier releases keep their positions. */
const OUTCOME_COLUMNS = {
  outcome: ({ outcome }) => outcome,
  failed_step: ({ failedStep }) => failedStep ?? undefined,
  reason: ({ reason }) => reason ?? undefined,
  error: ({ error }) => error ?? undefined,
  accepted_at: ({ acceptedAt }) => acceptedAt,
  duration_ms: ({ durationMs }) => durationMs ?? undefined,
} as const satisfies Record<string, (row: ExportedRow) => CsvValue>;

/** Stream every instance that matches a filter, as chunks of a CSV or JSON file. */
export async function* exportInstances(
  prisma: PrismaClient,
  { filter, order, format, pageRows = PAGE_ROWS }: InstanceExport,
): AsyncGenerator<string> {
  const columns = { ...COLUMNS, ...(await fieldColumns(prisma, filter)), ...OUTCOME_COLUMNS };
  yield* exportPages(format, columns, async (cursor?: InstanceCursor) => {
    const page = await listInstances(prisma, filter, {
      cursor,
      limit: pageRows,
      order,
      counted: false,
    });
    const valuesOf = await readFieldValues(prisma, page.rows, VALUES_MAX);
    const rows = (await withOutcomes(fromPrisma(prisma), page.rows)).map((row) => ({
      ...row,
      fields: Object.fromEntries(valuesOf(row).map(({ field, values }) => [field, values])),
    }));
    return { ...page, rows };
  });
}

/** A column for each searchable field of the filter's machines, except one such as `email`, which no page shows. */
async function fieldColumns(
  prisma: PrismaClient,
  { machine }: InstanceFilter,
): Promise<Record<string, (row: ExportedRow) => CsvValue>> {
  const [fields, redaction] = await Promise.all([
    listSearchableFields(prisma),
    readRedaction(prisma),
  ]);
  const shown = fields.filter(
    ({ machineId, field }) =>
      machineId !== "" &&
      machineId === (machine ?? machineId) &&
      shownFieldValue(field, "sample", redaction.stored.of(machineId)) === "sample",
  );
  return Object.fromEntries(
    shown.map(({ field }) => [
      `field.${field}`,
      (row: ExportedRow) =>
        Object.hasOwn(row.fields, field) ? row.fields[field]?.join(", ") : undefined,
    ]),
  );
}
