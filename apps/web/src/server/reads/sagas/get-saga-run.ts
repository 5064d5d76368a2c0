import type { LedgerEntry } from "@sagascope/core";
import {
  effectFindings,
  listAncestors,
  ownerOfCall,
  PAUSED_DUE_AT,
  withShownStatus,
} from "@sagascope/core/internal";
import type { SagaModel } from "@sagascope/core/internal/sagas";
import { isStop, serviceLabel } from "@sagascope/core/internal/status";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { RESTART_EVENT } from "../../../lib/event-words.ts";
import { awaitedServiceOf, itemCountsOf, pendingOf } from "../instances/list-calls.ts";
import { getOwnSteps } from "../instances/own-steps.ts";
import { shownCancelReason } from "../redacted.ts";
import { buildSagaRun } from "./build-saga-run.ts";
import { readChildren, readChildStops } from "./read-family.ts";
import { readSaga, type SagaKey } from "./read-saga.ts";
import type { CallRecord } from "./run-records.ts";
import type { FamilyRun } from "./saga-run.ts";

const HISTORY_MAX = 5_000;

/** The latest run of a saga; null if the instance does not exist or is not a saga. */
export async function getSagaRun(prisma: PrismaClient, key: SagaKey): Promise<FamilyRun | null> {
  const stored = await readSaga(prisma, key);
  if (stored === undefined) return null;
  const { saga, instance, redactor } = stored;
  const [newestFirst, rows, timers, [status]] = await Promise.all([
    prisma.history.findMany({
      where: await getOwnSteps(prisma, key),
      select: { revision: true, at: true, event: true, states: true },
      orderBy: { revision: "desc" },
      take: HISTORY_MAX,
    }),
    prisma.effect.findMany({
      where: { ...key, kind: "invoke", status: { not: "waiting" } },
      omit: { call: true, output: true, late: true, replay: true, progress: true },
      orderBy: { id: "asc" },
    }),
    prisma.timer.findMany({
      where: { ...key, dueAt: { lt: PAUSED_DUE_AT } },
      select: { state: true, dueAt: true },
    }),
    withShownStatus(fromPrisma(prisma), instance.status === "active" ? [key] : []),
  ]);
  const childStops = isStop(status?.shownStatus) ? await readChildStops(prisma, key) : undefined;
  const now = new Date();
  const restart = newestFirst.find(({ event }) => event === RESTART_EVENT);
  const isOfRun = ({ revision }: { readonly revision: number }): boolean =>
    revision >= (restart?.revision ?? 0);
  // A call in its backoff is not sent at its due time either, if its service is then unavailable or paused.
  const awaitedInBackoff = (row: (typeof rows)[number]): string | undefined => {
    if (row.status !== "pending" || row.gate === null) return undefined;
    const { step, isCompensation } = ownerOfCall(saga, row);
    const { waitingFor } =
      status?.retries?.find((one) => one.step === step && one.isCompensation === isCompensation) ??
      {};
    return waitingFor && serviceLabel(waitingFor.service);
  };
  const calls = rows.filter(isOfRun).map(
    (row): CallRecord => ({
      ...row,
      ...ownerOfCall(saga, row),
      isInFlight: row.status === "pending" && row.leasedUntil !== null && row.leasedUntil > now,
      errors: row.errors as unknown as CallRecord["errors"],
      awaitedService: awaitedServiceOf(row) ?? awaitedInBackoff(row),
      items: itemCountsOf(row.items),
      pending: pendingOf(row, (text) => redactor.redactErrorText(text, instance.snapshot)),
      childStop: childStops?.get(row.id),
    }),
  );
  const built = buildSagaRun(
    {
      ...stored,
      history: newestFirst.filter(isOfRun).reverse(),
      calls,
      stop: status?.shownStatus === "paused" ? "paused" : "stuck",
      timers,
      exhausted: (status?.retries ?? []).flatMap((one) => (one.isExhausted ? one.step : [])),
      startedAt: restart?.at ?? stored.startedAt,
      until: stored.finishedAt ?? now,
    },
    // An operator can edit the context, so the message of its error need not be text.
    (error) => redactor.redactErrorText(String(error), instance.snapshot),
  );
  const children = await readChildren(prisma, saga, stored.ledger);
  const run = {
    ...built,
    chartId: stored.chartId,
    root: (await listAncestors(fromPrisma(prisma), [key]))[0]?.[0] ?? key,
    mustRepeat: instance.status === "done" ? stepsToRepeat(saga, stored.ledger) : [],
    steps: built.steps.map((step) => ({ ...step, ...children.get(step.name) })),
  };
  const cancelReason = run.isCancelled ? shownCancelReason(instance.snapshot, redactor) : undefined;
  return cancelReason === undefined ? run : { ...run, cancelReason };
}

/** The steps for which a restart is refused unless the operator allows them to run twice. */
function stepsToRepeat(saga: SagaModel, ledger: readonly LedgerEntry[]): string[] {
  return saga.steps.flatMap(({ name }) => {
    const entries = ledger.filter(({ step }) => step === name);
    const refusals = (repeat: readonly string[]): number =>
      effectFindings(saga, entries, repeat).filter(({ weight }) => weight === "refusal").length;
    return refusals([name]) < refusals([]) ? name : [];
  });
}
