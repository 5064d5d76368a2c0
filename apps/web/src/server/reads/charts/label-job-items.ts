import type { PrismaClient } from "@sagascope/database";
import { readInstanceLabels } from "./chart-labels.ts";

type Explained = Readonly<Record<"machineId" | "subject" | "why", string | null>> & {
  readonly notes?: string | null;
};

/** A copy of a job's items for display, with steps in place of a saga's generated names. */
export async function labelJobItems<Item extends Explained>(
  prisma: PrismaClient,
  items: readonly Item[],
): Promise<readonly Item[]> {
  const labels = await readInstanceLabels(
    prisma,
    items.filter(({ why, notes }) => why || notes),
  );
  return items.map((item) => {
    const { message, prose } = labels(item);
    const { why, notes } = item;
    return { ...item, why: why && prose(message(why)), notes: notes && prose(message(notes)) };
  });
}
