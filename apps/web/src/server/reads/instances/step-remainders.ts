import { type Remainder, readLedger, remainderOf, remainsInEffect } from "@sagascope/core/internal";
import type { SagaModel } from "@sagascope/core/internal/sagas";
import { fromPrisma } from "@sagascope/core/postgres";
import type { Instance, PrismaClient } from "@sagascope/database";

/** What became of a step's effects. Pages get this instead of the ledger, which has an entry for every item. */
export interface StepRemainders {
  readonly step: string;
  readonly state: string;
  /** The state that compensates the step, if it has one. */
  readonly compensationState?: string | undefined;
  readonly remainders: readonly Remainder[];
  /** Whether any of its keys is, or may be, in effect. */
  readonly isInEffect?: boolean;
}

/** Read a saga's ledger by step. Undefined for a saga that has only run forwards, because no page needs it then. */
export async function readStepRemainders(
  prisma: PrismaClient,
  saga: SagaModel,
  instance: Pick<Instance, "machineId" | "subject" | "phase" | "resumedAt">,
): Promise<readonly StepRemainders[] | undefined> {
  if (["running", "completed"].includes(instance.phase) && instance.resumedAt === null)
    return undefined;
  const { ledger = [] } = (await readLedger(fromPrisma(prisma), instance)) ?? {};
  return saga.steps.map(({ name: step, state, compensation }) => {
    const all = ledger.flatMap((entry) => (entry.step === step && remainderOf(entry)) || []);
    const isInEffect = ledger.some((entry) => entry.step === step && remainsInEffect(entry));
    return {
      step,
      state,
      compensationState: compensation?.state,
      remainders: [...new Set(all)],
      isInEffect,
    };
  });
}
