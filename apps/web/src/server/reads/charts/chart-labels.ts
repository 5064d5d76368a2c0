// A read returns the stored names unchanged, and adds their labels in separate fields.

import { type Labels, labelsOf } from "@sagascope/core/internal/sagas";
import type { PrismaClient } from "@sagascope/database";
import { createChartCache } from "./chart-cache.ts";

const getLabels = createChartCache(labelsOf, labelsOf(undefined));

interface OfChart {
  readonly chartId: number | null;
}

interface OfInstance {
  readonly machineId: string | null;
  readonly subject: string | null;
}

/** A lookup of the labels of each row's chart version, read in a fixed number of queries. */
export async function readLabels(
  prisma: PrismaClient,
  rows: readonly OfChart[],
): Promise<(row: OfChart) => Labels> {
  const found: ReadonlyMap<number | null, Labels> = await getLabels(
    prisma,
    rows.flatMap(({ chartId }) => chartId ?? []),
  );
  return ({ chartId }) => found.get(chartId) ?? labelsOf(undefined);
}

/** Like {@link readLabels}, for rows that name only their instance. */
export async function readInstanceLabels(
  prisma: PrismaClient,
  rows: readonly OfInstance[],
): Promise<(row: OfInstance) => Labels> {
  const keyOf = ({ machineId, subject }: OfInstance): string =>
    JSON.stringify([machineId, subject]);
  const keys = [...new Map(rows.map((row) => [keyOf(row), row])).values()].filter(
    ({ machineId, subject }) => machineId !== null && subject !== null,
  );
  if (keys.length === 0) return () => labelsOf(undefined);
  const machines = keys.map(({ machineId }) => machineId);
  const subjects = keys.map(({ subject }) => subject);
  const instances = await prisma.$queryRaw<(OfInstance & OfChart)[]>`
    SELECT machine_id AS "machineId", subject, chart_id AS "chartId"
    FROM unnest(${machines}::text[], ${subjects}::text[]) AS k (machine_id, subject)
    JOIN sagascope.instance USING (machine_id, subject)`;
  const labels = await readLabels(prisma, instances);
  const found = new Map(instances.map((one) => [keyOf(one), labels(one)]));
  return (row) => found.get(keyOf(row)) ?? labelsOf(undefined);
}

export async function withStateLabels<Row extends OfChart & { readonly states: readonly string[] }>(
  prisma: PrismaClient,
  rows: readonly Row[],
): Promise<(Row & { readonly stateLabels: readonly string[] })[]> {
  const labels = await readLabels(prisma, rows);
  return rows.map((row) => ({ ...row, stateLabels: row.states.map(labels(row).state) }));
}
