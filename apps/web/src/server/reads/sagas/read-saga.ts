import type { Redactor } from "@sagascope/core";
import { readLedger, type SagaLedger } from "@sagascope/core/internal";
import { sagaModelOf } from "@sagascope/core/internal/sagas";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { createChartCache } from "../charts/chart-cache.ts";
import { readRedaction } from "../redacted.ts";
import type { RunRecords } from "./run-records.ts";

export interface SagaKey {
  readonly machineId: string;
  readonly subject: string;
}

interface StoredSaga extends SagaLedger, Pick<RunRecords, "startedAt"> {
  readonly chartId: number;
  readonly finishedAt: Date | null;
  readonly redactor: Redactor;
}

export const getSagaModels = createChartCache((chart) => ({ saga: sagaModelOf(chart) }));

/** A saga's model and unmasked ledger; undefined if the instance does not exist or is not a saga. */
export async function readSaga(
  prisma: PrismaClient,
  key: SagaKey,
): Promise<StoredSaga | undefined> {
  const row = await prisma.instance.findUnique({
    where: { machineId_subject: key },
    select: { chartId: true, startedAt: true, finishedAt: true },
  });
  const saga = row && (await getSagaModels(prisma, [row.chartId])).get(row.chartId)?.saga;
  if (!saga) return undefined;
  const [reading, redaction] = await Promise.all([
    readLedger(fromPrisma(prisma), key),
    readRedaction(prisma),
  ]);
  return reading && { ...row, ...reading, saga, redactor: redaction.of(key.machineId) };
}
