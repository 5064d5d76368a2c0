import { UNKNOWN_OUTCOME_KEYS } from "@sagascope/core/internal";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { attentionKeys, KEYS_MAX } from "../attention/attention-keys.ts";
import { OVERDUE_INSTANCES } from "../attention/count-overdue.ts";
import { fromStuckInstances } from "../attention/list-stuck-groups.ts";
import { getChartGraphs } from "../charts/chart-graphs.ts";
import { rowsEndingIn } from "../search/subject-endings.ts";
import { readSubjectPatterns, type SubjectPatterns } from "../search/subject-patterns.ts";
import {
  type ChartName,
  conditionOf,
  endedCondition,
  failureKeys,
  type InstanceFilter,
  placeOf,
  previewKeys,
} from "./instance-filter.ts";
import type { InstanceSource } from "./matching-instances.ts";
import { fieldKeys } from "./searchable-fields.ts";
import { readStatusSql } from "./status-sql.ts";

/** More than these are common: walking meets them. */
export const RARE_MAX = 20_000;

/** A chart version, and how long its instances take at most. */
export interface NamedChart extends ChartName {
  readonly timeBudgetMs: number | null;
}

/** Every chart version, by name. */
export async function listChartNames(prisma: PrismaClient): Promise<NamedChart[]> {
  const rows = await prisma.machineVersion.findMany({
    select: { id: true, machineId: true, version: true, timeBudgetMs: true },
    orderBy: { id: "asc" },
  });
  return rows.map(({ id, ...name }) => ({ chartId: id, ...name }));
}

/** Decide how the rows of a filter are found. @param machine - whose charts say which states the filter's state contains */
export async function chooseSource(
  prisma: PrismaClient,
  filter: InstanceFilter,
  charts: readonly ChartName[],
  machine = filter.machine,
): Promise<InstanceSource> {
  const patterns = filter.q ? await readSubjectPatterns(prisma, filter.q) : undefined;
  const place = placeOf(filter, charts);
  const states = await statesOf(prisma, { machine, state: filter.state }, charts);
  const others = conditionOf(filter, patterns, states);
  // The place alone decides `completed`, so that counting it reads only the index.
  const condition =
    filter.is && filter.is !== "completed"
      ? Prisma.sql`${others} AND ${await readStatusSql(prisma)} = ${filter.is}`
      : others;
  const source = { place, states, condition };
  if (filter.attention) {
    return { ...source, by: "keys", keys: await attentionKeys(prisma, filter.attention) };
  }
  if (filter.preview) return { ...source, by: "field", fieldKeys: previewKeys(filter.preview) };
  const candidates = await candidateKeys(prisma, filter);
  if (candidates) return { ...source, by: "field", fieldKeys: candidates };
  for (const keys of [
    filter.failure && failureKeys(filter.failure),
    filter.value && fieldKeys(filter.field, filter.value),
  ]) {
    if (!keys) continue;
    const count = await countUpTo(prisma, Prisma.sql`${keys} LIMIT ${RARE_MAX + 1}`);
    if (count <= RARE_MAX) return { ...source, by: "field", fieldKeys: keys };
  }
  if (patterns && (await countUpTo(prisma, ofSubjects(patterns))) <= RARE_MAX) {
    return { ...source, by: "subject" };
  }
  if (filter.ended && (await countUpTo(prisma, endedSince(filter.ended))) <= RARE_MAX) {
    return { ...source, by: "ended" };
  }
  if (states && (await countUpTo(prisma, endedIn(states))) <= RARE_MAX) {
    return { ...source, by: "state" };
  }
  return { ...source, by: place ? "place" : "order" };
}

/** The keys of all instances that may have a status which is rare among the rows of its place. */
async function candidateKeys(
  prisma: PrismaClient,
  { is }: InstanceFilter,
): Promise<Prisma.Sql | undefined> {
  if (is === "overdue") return OVERDUE_INSTANCES;
  if (is === "outcome_unknown") return Prisma.raw(UNKNOWN_OUTCOME_KEYS);
  if (is === "stuck")
    return Prisma.sql`SELECT i.machine_id, i.subject ${await fromStuckInstances(prisma)}`;
  return undefined;
}

/** An instance stores only its innermost states. */
async function statesOf(
  prisma: PrismaClient,
  { machine, state }: InstanceFilter,
  charts: readonly ChartName[],
): Promise<string[] | undefined> {
  if (!state) return undefined;
  const own = charts.filter(({ machineId }) => machineId === machine).map(({ chartId }) => chartId);
  const graphs = await getChartGraphs(prisma, own);
  const paths = [...graphs.values()].flatMap(({ states }) => states.map(({ path }) => path));
  return [...new Set([state, ...paths.filter((path) => path.startsWith(`${state}.`))])];
}

/** In the order of the index, so that a look at a beginning or an end that all subjects share stops early too. */
function ofSubjects({ prefixes, endings }: SubjectPatterns): Prisma.Sql {
  const each = prefixes.map(
    (
      prefix,
    ) => Prisma.sql`(SELECT i.subject FROM sagascope.instance i WHERE i.subject LIKE ${`${prefix}%`}
      ORDER BY i.subject USING ~<~ LIMIT ${RARE_MAX + 1})`,
  );
  const ending = Prisma.sql`(SELECT e.subject FROM (${rowsEndingIn(endings, RARE_MAX + 1)}) AS e)`;
  return Prisma.join([...each, ending], " UNION ALL ");
}

function endedSince(ended: NonNullable<InstanceFilter["ended"]>): Prisma.Sql {
  return Prisma.sql`SELECT i.finished_at FROM sagascope.instance i WHERE ${endedCondition(ended)}
    ORDER BY i.finished_at DESC LIMIT ${RARE_MAX + 1}`;
}

function endedIn(states: readonly string[]): Prisma.Sql {
  return Prisma.sql`SELECT i.started_at FROM sagascope.instance i
    WHERE i.ended_states && ${[...states]}::text[]
    ORDER BY i.started_at DESC LIMIT ${RARE_MAX + 1}`;
}

/** How many rows a bounded query gives. */
export async function countUpTo(prisma: PrismaClient, query: Prisma.Sql): Promise<number> {
  const rows = await prisma.$queryRaw<{ count: number }[]>`
    SELECT count(*)::int AS count FROM (${query}) AS looked_at`;
  return rows[0]?.count ?? 0;
}

/** How many keys there are, and whether there are more than were looked at. */
export async function countKeys(
  prisma: PrismaClient,
  keys: Prisma.Sql,
): Promise<{ readonly count: number; readonly more: boolean }> {
  const rows = await prisma.$queryRaw<{ count: number; more: boolean }[]>`
    SELECT count(*)::int AS count, coalesce(max(looked_at), 0) > ${KEYS_MAX} AS more FROM (${keys}) AS k`;
  return rows[0] ?? { count: 0, more: false };
}
