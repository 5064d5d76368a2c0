import type { diagnoseSubject } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";
import { readInstanceLabels } from "../charts/chart-labels.ts";

type Diagnosed = Awaited<ReturnType<typeof diagnoseSubject>>;

interface Labelled {
  readonly instances: readonly { readonly machineId: string; readonly states: readonly string[] }[];
}

/** Add a copy of the states for display, with steps in place of a saga's generated names. */
export async function labelDiagnosis(
  prisma: PrismaClient,
  found: Diagnosed,
): Promise<Diagnosed & { readonly labelled: Labelled }> {
  const { instances } = found;
  const labels = await readInstanceLabels(prisma, instances);
  const labelled: Labelled = {
    instances: instances.map((one) => ({
      machineId: one.machineId,
      states: one.states.map(labels(one).state),
    })),
  };
  return { ...found, labelled };
}
