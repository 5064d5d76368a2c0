import { OUTCOMES, type Outcome } from "@sagascope/core/internal/status";
import { fromPgPool } from "@sagascope/core/postgres";
import { expect } from "vitest";
import { tallyOutcomes } from "../../../../../../../packages/core/src/stores/postgres/outcomes/tally-outcomes.ts";
import { type CountFilter, filterOfCount } from "../../../../features/machine/report.ts";
import { exportInstances } from "../../../export/export-instances.ts";
import type { WebTestDatabase } from "../../../testing/open-test-database.ts";
import { callerAs } from "../../../trpc/testing/caller-as.ts";
import type { MachineReport } from "../get-report.ts";

/** The expected facts about an instance, derived without the report's code. */
export interface Known {
  readonly subject: string;
  readonly outcome: Outcome;
  readonly reached: readonly string[];
  readonly stoppedAt?: string | undefined;
  readonly isPrevious?: boolean;
}

/** Bring the tallies up to date, including the instances that have only just finished. */
export async function tallyAll({ pool }: WebTestDatabase): Promise<void> {
  while (await tallyOutcomes(fromPgPool(pool), 0));
}

export async function readExport(
  { prisma }: WebTestDatabase,
  machine: string,
): Promise<Record<string, unknown>[]> {
  const pieces = exportInstances(prisma, { filter: { machine }, order: "oldest", format: "json" });
  let text = "";
  for await (const piece of pieces) text += piece;
  return JSON.parse(text);
}

/**
 * Compare a machine's report with what is known of its instances.
 *
 * @param isThorough - also compare the list behind each count, the export and the view, which do not read the tallies
 */
export async function expectReport(
  database: WebTestDatabase,
  machine: string,
  known: readonly Known[],
  isThorough: boolean,
): Promise<MachineReport> {
  const api = callerAs("viewer", database);
  const report = await api.machines.report({ machineId: machine });
  const list = async (period: "current" | "previous", filter: CountFilter): Promise<string[]> => {
    const own = filterOfCount({ report, machine, version: undefined }, period, filter);
    return (await api.instances.list({ filter: own })).rows.map(({ subject }) => subject).sort();
  };
  const names = new Set([
    ...known.flatMap(({ reached }) => reached),
    ...report.steps.map(({ name }) => name),
  ]);
  const stepOf = (name: string) => report.steps.find((step) => step.name === name);
  const figures = [
    { filter: {}, counts: report.started, isMeant: (_: Known) => true },
    ...OUTCOMES.map((outcome) => ({
      filter: { outcome },
      counts: report.outcomes[outcome],
      isMeant: (one: Known) => one.outcome === outcome,
    })),
    ...[...names].flatMap((name) => [
      {
        filter: { reached: name },
        counts: stepOf(name)?.reached,
        isMeant: (one: Known) => one.reached.includes(name),
      },
      {
        filter: { stoppedAt: name },
        counts: stepOf(name)?.stopped,
        isMeant: (one: Known) => one.stoppedAt === name,
      },
    ]),
  ];
  if (isThorough) await expectRows(database, machine, known);
  for (const period of ["current", "previous"] as const) {
    const own = known.filter(({ isPrevious = false }) => isPrevious === (period === "previous"));
    for (const { filter, counts, isMeant } of figures) {
      const subjects = own.filter(isMeant).map(({ subject }) => subject);
      const label = `${machine} ${period} ${JSON.stringify(filter)}`;
      expect(counts?.[period] ?? 0, label).toBe(subjects.length);
      if (isThorough && subjects.length > 0)
        expect(await list(period, filter), label).toEqual(subjects.sort());
    }
    for (const { name, reasons } of isThorough ? report.steps : [])
      for (const { key, ...counts } of reasons)
        expect(await list(period, { stoppedAt: name, reason: key })).toHaveLength(counts[period]);
  }
  for (const outcome of OUTCOMES)
    expect(report.plot[outcome].reduce((sum, count) => sum + count)).toBe(
      report.outcomes[outcome].current,
    );
  return report;
}

const VIEW = `
  SELECT subject, shown_status AS "shownStatus", outcome, failed_step AS "failedStep", reason, error, duration_ms AS "durationMs"
  FROM sagascope.instance_report WHERE machine = $1 ORDER BY started_at, subject`;

async function expectRows(
  database: WebTestDatabase,
  machine: string,
  known: readonly Known[],
): Promise<void> {
  const exported = await readExport(database, machine);
  expect(
    exported
      .map(({ subject, outcome, failedStep }) => `${subject} ${outcome} ${failedStep}`)
      .sort(),
    machine,
  ).toEqual(
    known
      .map(({ subject, outcome, stoppedAt }) => `${subject} ${outcome} ${stoppedAt ?? null}`)
      .sort(),
  );
  expect(exported).toMatchObject((await database.pool.query(VIEW, [machine])).rows);
}
