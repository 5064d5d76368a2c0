import { isCauseOfStep } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";
import { withStateLabels } from "../charts/chart-labels.ts";

/** A step that an envelope caused. */
export interface ConsumptionView {
  readonly eventId: string;
  readonly machineId: string;
  readonly subject: string;
  readonly revision: number;
  readonly at: Date;
  readonly event: string;
  readonly chartId: number;
  readonly states: readonly string[];
  readonly stateLabels: readonly string[];
  readonly phase: string;
}

const ROWS_MAX = 4_000;

const LIST_STEPS = `
  SELECT e.id AS "eventId", h.machine_id AS "machineId", h.subject, h.revision, h.at, h.event, h.states, h.phase,
    h.chart_id AS "chartId"
  FROM sagascope.event e JOIN sagascope.history h ON ${isCauseOfStep("e", "h")}
  WHERE e.seq = $1::bigint ORDER BY h.at LIMIT ${ROWS_MAX}`;

/** The steps that the event at this position caused. */
export async function listConsumptions(
  prisma: PrismaClient,
  seq: bigint,
): Promise<ConsumptionView[]> {
  const steps = await prisma.$queryRawUnsafe<Omit<ConsumptionView, "stateLabels">[]>(
    LIST_STEPS,
    seq,
  );
  return withStateLabels(prisma, steps);
}
