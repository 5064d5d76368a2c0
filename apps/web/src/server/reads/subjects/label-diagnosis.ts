import type { diagnoseSubject } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";
import { readInstanceLabels } from "../charts/chart-labels.ts";

type Diagnosed = Awaited<ReturnType<typeof diagnoseSubject>>;

interface Labelled {
  readonly summary: string | undefined;
  readonly instances: readonly { readonly machineId: string; readonly states: readonly string[] }[];
}

/** Add the summary, and a copy of the states for display, with steps in place of a saga's generated names. */
export async function labelDiagnosis(
  prisma: PrismaClient,
  found: Diagnosed,
): Promise<Diagnosed & { readonly labelled: Labelled }> {
  const { diagnosis, instances } = found;
  const labels = await readInstanceLabels(prisma, instances);
  const labelled: Labelled = {
    summary: diagnosis?.summary,
    instances: instances.map((one) => ({
      machineId: one.machineId,
      states: one.states.map(labels(one).state),
    })),
  };
  return { ...found, labelled };
}
