import {
  DEAD_INPUT_KEYS,
  FAILING_LOOKUPS,
  findRetryGroup,
  HAS_PENDING_CALL,
  HAS_PENDING_IN_FAMILY,
  lateInstancesSql,
  MISSING_CHARTS,
  PENDING_FAMILY_KEYS,
  PENDING_KEYS,
  RETRYING_KEYS,
  stopKeysSql,
  stuckInstancesSql,
  UNDECIDED_KEYS,
  UNKNOWN_OUTCOME_KEYS,
} from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { FAMILY_STATUSES, selectsChildren } from "../../../lib/child-filter.ts";
import { attentionKeys, KEYS_MAX } from "../attention/attention-keys.ts";
import { getChartGraphs } from "../charts/chart-graphs.ts";
import { listUnknownOutcomes } from "../machines/list-step-stops.ts";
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
import { type InstanceSource, isAmong, keysQuery } from "./matching-instances.ts";
import { readOutcomeConditions } from "./outcome-condition.ts";
import { isTopmost, readRootCondition } from "./root-condition.ts";
import { fieldKeys } from "./searchable-fields.ts";
import { type ListStatuses, readListStatuses, withTraits } from "./status-sql.ts";

/**
 * Above this many matches, a condition counts as common rather than rare. Matches of a common condition are found
 * quickly by scanning the instance list's index.
 */
export const RARE_MAX = 20_000;

/** A chart version and the maximum duration of its instances. */
export interface NamedChart extends ChartName {
  readonly timeBudgetMs: number | null;
}

export async function listChartNames(prisma: PrismaClient): Promise<NamedChart[]> {
  const rows = await prisma.machineVersion.findMany({
    select: { id: true, machineId: true, version: true, timeBudgetMs: true },
    orderBy: { id: "asc" },
  });
  return rows.map(({ id, ...name }) => ({ chartId: id, ...name }));
}

/**
 * Choose the query strategy for a filter.
 *
 * @param known.machine - the machine whose charts resolve the filter's state to its nested states
 * @param known.statuses - spares reading them again
 */
export async function chooseSource(
  prisma: PrismaClient,
  filter: InstanceFilter,
  charts: readonly ChartName[],
  known: { readonly machine?: string | undefined; readonly statuses?: ListStatuses } = {},
): Promise<InstanceSource> {
  const { machine = filter.machine } = known;
  const ofFamilies = filter.children !== undefined;
  const statuses =
    filter.is && filter.is !== "pending"
      ? (known.statuses ?? (await readListStatuses(prisma)))
      : undefined;
  const patterns = filter.q ? await readSubjectPatterns(prisma, filter.q) : undefined;
  const place = placeOf(
    filter,
    filter.is === "held" ? await missingCharts(prisma, charts) : charts,
  );
  const states = await statesOf(prisma, { machine, state: filter.state }, charts);
  const retrying = await retryingKeys(prisma, filter);
  const isRoot = await readRootCondition(prisma, filter, charts);
  const pending =
    filter.is === "pending"
      ? Prisma.raw(ofFamilies ? PENDING_FAMILY_KEYS : PENDING_KEYS)
      : undefined;
  const plain = Prisma.join(
    [
      conditionOf(filter, patterns, states),
      ...(filter.unknownAt ? [await unknownOutcomeCondition(prisma, filter, charts)] : []),
      ...(await readOutcomeConditions(prisma, { ...filter, machine }, statuses ?? known.statuses)),
      ...(isRoot ? [isRoot] : []),
      ...(await pendingConditions(prisma, filter, charts)),
    ],
    " AND ",
  );
  const hasOtherKeys = filter.attention || filter.preview;
  const others = retrying && hasOtherKeys ? Prisma.sql`${plain} AND ${isAmong(retrying)}` : plain;
  const condition = Prisma.join(
    [others, ...(statuses ? statusConditions(filter, statuses) : [])],
    " AND ",
  );
  const source = { place, states, condition };
  if (filter.attention) {
    return { ...source, by: "keys", keys: await attentionKeys(prisma, filter.attention) };
  }
  if (filter.preview) return { ...source, by: "field", fieldKeys: previewKeys(filter.preview) };
  if (retrying) return { ...source, by: "field", fieldKeys: retrying };
  const candidates = await candidateKeys(prisma, filter, statuses);
  if (candidates) return { ...source, by: "field", fieldKeys: candidates };
  for (const keys of [
    filter.failure && failureKeys(filter.failure, filter.ended),
    filter.value && fieldKeys(filter.field, filter.value),
    pending,
    filter.is === "effect_remains" && statuses?.effectRemains,
  ]) {
    if (!keys) continue;
    const count = await countUpTo(prisma, Prisma.sql`${keys} LIMIT ${RARE_MAX + 1}`);
    if (count <= RARE_MAX) return { ...source, by: "field", fieldKeys: keys };
  }
  if (patterns && (await countUpTo(prisma, ofSubjects(patterns))) <= RARE_MAX) {
    return { ...source, by: "subject" };
  }
  // Even a large group of failures may be a small or an old part of all instances.
  if (filter.failure) {
    return { ...source, by: "group", fieldKeys: failureKeys(filter.failure, filter.ended) };
  }
  if (pending) return { ...source, by: "group", fieldKeys: pending };
  if (filter.ended && (await countUpTo(prisma, endedSince(filter.ended))) <= RARE_MAX) {
    return { ...source, by: "ended" };
  }
  if (states && (await countUpTo(prisma, endedIn(states))) <= RARE_MAX) {
    return { ...source, by: "state" };
  }
  return { ...source, by: place ? "place" : "order" };
}

/** The only versions whose instances can be held. */
async function missingCharts(
  prisma: PrismaClient,
  charts: readonly ChartName[],
): Promise<ChartName[]> {
  const rows = await prisma.$queryRaw<{ id: number }[]>`
    SELECT id FROM (${Prisma.raw(MISSING_CHARTS)}) AS missing (id)`;
  return charts.filter(({ chartId }) => rows.some(({ id }) => id === chartId));
}

function statusConditions(filter: InstanceFilter, { sql, inDoubt }: ListStatuses): Prisma.Sql[] {
  const { is = "" } = filter;
  // The columns of `Place` then determine the status, so it can be counted from the index alone.
  if (is === "completed" && inDoubt.length === 0) return [];
  const hasStatus = Prisma.sql`${sql} = ${is}`;
  return listsFamilies(filter) ? [hasStatus, isTopmost(hasStatus)] : [hasStatus];
}

/** The SQL conditions of the filter `is=pending`. If `children` is set, a child saga's pending call also selects its parent. */
async function pendingConditions(
  prisma: PrismaClient,
  filter: InstanceFilter,
  charts: readonly ChartName[],
): Promise<Prisma.Sql[]> {
  const { is, children } = filter;
  if (is !== "pending") return [];
  const isRoot = await readRootCondition(prisma, { ...filter, is: undefined }, charts);
  return [
    Prisma.raw(children ? HAS_PENDING_IN_FAMILY : HAS_PENDING_CALL),
    ...(isRoot ? [isRoot] : []),
  ];
}

/** Selects the sagas that the machine's page counts in a step's row of unknown outcomes. */
async function unknownOutcomeCondition(
  prisma: PrismaClient,
  { machine = "", unknownAt }: InstanceFilter,
  charts: readonly ChartName[],
): Promise<Prisma.Sql> {
  const chartIds = charts.flatMap(({ chartId, machineId }) =>
    machineId === machine ? chartId : [],
  );
  const outcomes = await listUnknownOutcomes(prisma, machine, chartIds);
  const subjects = outcomes.flatMap(({ subject, step }) => (step === unknownAt ? subject : []));
  return Prisma.sql`i.subject = ANY (${subjects}::text[])`;
}

function listsFamilies(filter: InstanceFilter): boolean {
  const { is, children } = filter;
  return (
    children === "hide" &&
    FAMILY_STATUSES.some((status) => status === is) &&
    !selectsChildren({ ...filter, is: undefined })
  );
}

/** A query for the keys of the instances that retry a call or a lookup, if the filter asks for those. */
async function retryingKeys(
  prisma: PrismaClient,
  { is, retrying, lookups, machine }: InstanceFilter,
): Promise<Prisma.Sql | undefined> {
  if (lookups !== undefined)
    return Prisma.sql`SELECT DISTINCT machine_id, subject FROM (${Prisma.raw(FAILING_LOOKUPS)}) AS failing WHERE name = ${lookups}`;
  if (retrying === undefined) return is === "retrying" ? Prisma.raw(RETRYING_KEYS) : undefined;
  const { machineId = "", subjects = [] } =
    (await findRetryGroup(fromPrisma(prisma), retrying, machine)) ?? {};
  return Prisma.sql`SELECT ${machineId}::text AS machine_id, subject FROM unnest(${[...subjects]}::text[]) AS subject`;
}

/**
 * A query for the keys of all instances that may have the filter's status. Returned only for statuses that are
 * rare among the rows that `Place` selects.
 */
async function candidateKeys(
  prisma: PrismaClient,
  { is }: InstanceFilter,
  { inDoubt = [] }: Partial<ListStatuses> = {},
): Promise<Prisma.Sql | undefined> {
  if (is === "in_doubt") return keysQuery(inDoubt);
  if (is === "overdue") return withTraits(prisma, lateInstancesSql);
  if (is === "outcome_unknown") return Prisma.raw(UNKNOWN_OUTCOME_KEYS);
  if (is === "needs_decision") return Prisma.raw(UNDECIDED_KEYS);
  if (is === "paused") return withTraits(prisma, stopKeysSql);
  if (is !== "stuck") return undefined;
  return withTraits(
    prisma,
    (traits) =>
      `SELECT i.machine_id, i.subject FROM (${stuckInstancesSql(traits)}) AS i UNION ${stopKeysSql(traits)} UNION ${DEAD_INPUT_KEYS}`,
  );
}

/**
 * The filter's state and all states nested in it. The nested states are needed because an instance stores only its
 * innermost states.
 */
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

/**
 * A bounded query for the subjects that match the patterns. It sorts in index order, so that the scan stops early even
 * for a prefix or suffix that all subjects share.
 */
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

/** Count the rows of a bounded query. */
export async function countUpTo(prisma: PrismaClient, query: Prisma.Sql): Promise<number> {
  const rows = await prisma.$queryRaw<{ count: number }[]>`
    SELECT count(*)::int AS count FROM (${query}) AS looked_at`;
  return rows[0]?.count ?? 0;
}

/** Count the keys, and report whether the scan was truncated. */
export async function countKeys(
  prisma: PrismaClient,
  keys: Prisma.Sql,
): Promise<{ readonly count: number; readonly more: boolean }> {
  const rows = await prisma.$queryRaw<{ count: number; more: boolean }[]>`
    SELECT count(*)::int AS count, coalesce(max(looked_at), 0) > ${KEYS_MAX} AS more FROM (${keys}) AS k`;
  return rows[0] ?? { count: 0, more: false };
}
