import type { PrismaClient } from "@sagascope/database";
import { listStepStops, type StepStop } from "./list-step-stops.ts";
import { withParents } from "./state-paths.ts";

const LETTERS_MAX = 10_000;

/** The numbers of active instances and open dead letters in one state or version. */
export interface MachineCounts {
  readonly active: number;
  readonly letters: number;
}

/** The distribution of a machine's active instances and open dead letters over versions and states. */
export interface MachineView {
  readonly machineId: string;
  /** The chart to draw: the selected version's, or the current one. Undefined if there is no such version. */
  readonly chartId: number | undefined;
  /** Counts per version, newest first. Charts that were registered under the same version name are counted together. */
  readonly versions: readonly (MachineCounts & {
    readonly version: string;
    readonly isCurrent: boolean;
  })[];
  /**
   * Counts per state, for the selected version or for all versions. A state's counts include its nested states. A dead
   * letter is counted in its instance's current state.
   */
  readonly states: readonly (MachineCounts & {
    readonly path: string;
    /** The longest time since the last step, among the active instances that are currently in this state. */
    readonly longestWaitMs: number | undefined;
  })[];
  /** For a saga, the part of its endings' counts that belongs to a step. */
  readonly stops: readonly StepStop[];
  /**
   * The number of open dead letters whose instance does not exist. These are not counted under any state or version.
   */
  readonly lettersWithoutInstance: number;
  /** Whether counting stopped at a limit, so that the counts are lower bounds. */
  readonly isLowerBound: { readonly letters: boolean };
}

interface Group {
  readonly chartId: number | null;
  readonly states: readonly string[] | null;
  readonly count: number;
}

/** Count a machine's active instances and open dead letters by state and by version. */
export async function getMachine(
  prisma: PrismaClient,
  machineId: string,
  version: string | undefined,
): Promise<MachineView | null> {
  const [machine, charts] = await Promise.all([
    prisma.machine.findUnique({ where: { machineId }, select: { chartId: true } }),
    prisma.machineVersion.findMany({
      where: { machineId },
      select: { id: true, version: true },
      orderBy: { id: "desc" },
    }),
  ]);
  if (machine === null) return null;
  const idsOf = (name: string | undefined) =>
    charts.filter((chart) => name === undefined || chart.version === name).map(({ id }) => id);
  const [active, letters, stops] = await Promise.all([
    groupActive(prisma, machineId),
    groupLetters(prisma, machineId),
    listStepStops(prisma, machineId, idsOf(version)),
  ]);
  const counts = (isMeant: (group: Group) => boolean): MachineCounts => ({
    active: sum(active.filter(isMeant)),
    letters: sum(letters.filter(isMeant)),
  });
  const selected = idsOf(version);
  const pathsOf = new Map(
    [...active, ...letters]
      .filter(({ chartId }) => selected.includes(chartId ?? 0))
      .map((group): [Group, Set<string>] => [group, withParents(group.states ?? [])]),
  );
  const paths = new Set([...pathsOf.values()].flatMap((each) => [...each]));
  return {
    machineId,
    chartId: selected.includes(machine.chartId) ? machine.chartId : selected[0],
    versions: [...new Set(charts.map((chart) => chart.version))].map((name) => {
      const ids = idsOf(name);
      return {
        version: name,
        isCurrent: ids.includes(machine.chartId),
        ...counts(({ chartId }) => ids.includes(chartId ?? 0)),
      };
    }),
    states: [...paths].map((path) => ({
      path,
      ...counts((group) => pathsOf.get(group)?.has(path) ?? false),
      longestWaitMs: longestWait(active.filter((group) => pathsOf.get(group)?.has(path))),
    })),
    stops,
    lettersWithoutInstance: sum(letters.filter(({ chartId }) => chartId === null)),
    isLowerBound: { letters: sum(letters) >= LETTERS_MAX },
  };
}

function sum(groups: readonly Group[]): number {
  return groups.reduce((total, { count }) => total + count, 0);
}

function longestWait(groups: readonly { readonly waitMs: number }[]): number | undefined {
  return groups.length === 0
    ? undefined
    : groups.reduce((most, { waitMs }) => Math.max(most, waitMs), 0);
}

function groupActive(prisma: PrismaClient, machineId: string) {
  return prisma.$queryRaw<(Group & { waitMs: number })[]>`
    SELECT chart_id AS "chartId", states, count(*)::int AS count,
      (extract(epoch FROM clock_timestamp() - min(updated_at)) * 1000)::float8 AS "waitMs"
    FROM sagascope.instance WHERE machine_id = ${machineId} AND status = 'active' GROUP BY 1, 2`;
}

function groupLetters(prisma: PrismaClient, machineId: string) {
  return prisma.$queryRaw<Group[]>`
    SELECT i.chart_id AS "chartId", i.states, count(*)::int AS count
    FROM (
      SELECT subject FROM sagascope.dead_letter WHERE machine_id = ${machineId} AND resolved_at IS NULL
      ORDER BY subject LIMIT ${LETTERS_MAX}) l
    LEFT JOIN LATERAL (
      SELECT chart_id, states FROM sagascope.instance WHERE machine_id = ${machineId} AND subject = l.subject LIMIT 1) i ON true
    GROUP BY 1, 2`;
}
