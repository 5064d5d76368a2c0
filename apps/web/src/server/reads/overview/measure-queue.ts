import { CALL_AWAITS_LIMIT, CALL_IS_IN_FLIGHT, PAUSED_DUE_AT } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";

/** The current backlog. */
export interface QueueState {
  readonly waiting: number;
  /** The age of the oldest pending envelope; null if there is none. */
  readonly oldestMs: number | null;
  /** Deliveries that failed at least once and are waiting for a retry. */
  readonly retrying: number;
  readonly timersDueSoon: number;
  /** All pending calls, including those that wait for a limit, a retry or a worker. */
  readonly callsUnderWay: number;
  readonly callsInFlight: number;
  readonly callsAwaitingLimit: number;
}

/** Measure the backlog by the database's clock. Parked calls have no lease, so they are only counted, in `effect_open_idx`. */
export async function measureQueue(prisma: PrismaClient): Promise<QueueState> {
  const rows = await prisma.$queryRawUnsafe<QueueState[]>(`
    SELECT d.waiting, d."oldestMs", d.retrying,
      (SELECT count(*)::int FROM sagascope.timer
       WHERE due_at < clock_timestamp() + interval '5 minutes') AS "timersDueSoon",
      (SELECT count(*)::int FROM sagascope.effect WHERE status = 'pending') AS "callsUnderWay",
      c."callsInFlight", c."callsAwaitingLimit"
    FROM (
      SELECT count(*)::int AS waiting,
        (extract(epoch FROM clock_timestamp() - min(event_at)) * 1000)::float8 AS "oldestMs",
        (count(*) FILTER (WHERE attempts > 0))::int AS retrying
      FROM sagascope.delivery) AS d, (
      SELECT (count(*) FILTER (WHERE ${CALL_IS_IN_FLIGHT}))::int AS "callsInFlight",
        (count(*) FILTER (WHERE ${CALL_AWAITS_LIMIT}))::int AS "callsAwaitingLimit"
      FROM sagascope.effect WHERE status = 'pending' AND due_at < '${PAUSED_DUE_AT}') AS c`);
  return (
    rows[0] ?? {
      waiting: 0,
      oldestMs: null,
      retrying: 0,
      timersDueSoon: 0,
      callsUnderWay: 0,
      callsInFlight: 0,
      callsAwaitingLimit: 0,
    }
  );
}
