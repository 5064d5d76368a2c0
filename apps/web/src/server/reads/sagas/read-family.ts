import type { LedgerEntry } from "@sagascope/core";
import { STOP_OF_CHILD } from "@sagascope/core/internal";
import type { SagaModel } from "@sagascope/core/internal/sagas";
import type { Stop } from "@sagascope/core/internal/status";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { readRelated } from "../instances/related-instances.ts";
import type { SagaKey } from "./read-saga.ts";
import { childKeyOf } from "./run-records.ts";
import type { StepRun } from "./saga-run.ts";
import { problemsFirst, rankOf, SOUND_RANK } from "./step-effects.ts";

/** How many children of one step are listed. */
const CHILDREN_MAX = 25;

/** The children of each declared step that has run one, by the step's name. */
export async function readChildren(
  prisma: PrismaClient,
  saga: SagaModel,
  ledger: readonly LedgerEntry[],
): Promise<ReadonlyMap<string, Pick<StepRun, "children" | "childCount">>> {
  const steps = saga.steps.flatMap((step) => {
    if (step.child === undefined) return [];
    const entries = ledger.filter((one) => one.step === step.name && one.key && !one.isSuperseded);
    const listed = problemsFirst(entries).slice(0, CHILDREN_MAX);
    return entries.length === 0 ? [] : { step, listed, childCount: entries.length };
  });
  const related = await readRelated(
    prisma,
    steps.flatMap(({ step, listed }) => listed.map((entry) => childKeyOf(step, entry))),
  );
  return new Map(
    steps.map(({ step, listed, childCount }) => {
      const children = listed.map((entry) => ({
        key: entry.key ?? "",
        item: entry.item,
        instance: related(childKeyOf(step, entry)) ?? null,
        hasProblem: rankOf(entry) < SOUND_RANK,
      }));
      return [step.name, { children, childCount }];
    }),
  );
}

/** The calls of a saga that wait for a child which has stopped, by their ids. */
export async function readChildStops(
  prisma: PrismaClient,
  { machineId, subject }: SagaKey,
): Promise<ReadonlyMap<bigint, Stop>> {
  const rows = await prisma.$queryRaw<{ id: bigint; stop: Stop | null }[]>`
    SELECT e.id, ${Prisma.raw(STOP_OF_CHILD)} AS stop FROM sagascope.effect e
    WHERE e.machine_id = ${machineId} AND e.subject = ${subject} AND e.finished_at IS NULL`;
  return new Map(rows.flatMap(({ id, stop }) => (stop ? [[id, stop]] : [])));
}
