import type { DiagnosedCause, Diagnosis, PathLevel } from "@sagascope/core/internal";
import {
  because,
  cancellationNote,
  outlineOf as causeOutline,
  headlineOf as causeText,
  endClause,
  fullNameOf,
  hiddenText,
  type Outline,
  shownCausesOf,
  stepText,
  summaryOf,
  type Wording,
  withFailedItem,
} from "@sagascope/core/internal/words";
import { formatAge, formatDuration } from "@/lib/format-duration.ts";
import { PIVOT_LABEL } from "@/lib/step-options.ts";
import type { SagaRun } from "@/server/reads/sagas/saga-run.ts";

const DAY_MS = 86_400_000;

type Cause = DiagnosedCause;
type Ending = NonNullable<Cause["at"]["ending"]>;
type Cancellation = Pick<SagaRun, "cancelReason" | "wasCompleted">;

/** `order › shipment[1] › customs`. An index is that of the item for which the child runs. */
export function pathText(path: readonly PathLevel[]): string {
  return path
    .map(({ machineId }, depth) => stepText({ step: machineId, item: path[depth - 1]?.item }))
    .join(" › ");
}

/** Whether the instance that has the problem is a saga. */
export function isInSaga({ at }: Cause): boolean {
  return at.steps !== undefined;
}

/** Whether only an operator who can see a child saga can find or repair the cause. */
export function isHidden(
  { problem, status, actions, letterId }: Cause,
  hiddenMachines: readonly string[] = [],
): boolean {
  if (problem.kind === "awaits-child") return hiddenMachines.includes(problem.child.machineId);
  if (problem.kind === "compensation-failed" && problem.child === "hidden") return true;
  const isRefused = status === "blocked" && letterId !== undefined && actions.length === 0;
  return isRefused && hiddenMachines.length > 0;
}

/** A cause in the CLI's words, without what the page shows beside it. */
export function headlineOf(cause: Cause, cancellation: Cancellation = {}): string {
  if (!isOwnCancellation(cause)) return causeText(cause, wordingAt(new Date()));
  const { lead, notes } = outlineOf(cause, cancellation);
  return `${lead} ${notes}`.trim();
}

/**
 * The same, as a lead with the chain below it.
 *
 * @param cancellation - of the saga that the page shows, which the diagnosis does not know
 */
export function outlineOf(
  cause: Cause,
  cancellation: Cancellation | undefined,
  now = new Date(),
): Outline {
  const outline = causeOutline(cause, wordingAt(now));
  return isOwnCancellation(cause)
    ? { ...outline, lead: cancelledText(cause.at, cancellation ?? {}) }
    : outline;
}

/** A diagnosis's `summary`, with times as the console shows them. */
export function summaryText(diagnosis: Diagnosis, now = new Date()): string {
  const summary = summaryOf(shownCausesOf(diagnosis), wordingAt(now));
  return diagnosis.hiddenMachines ? `${summary} ${hiddenText(diagnosis.hiddenMachines)}` : summary;
}

function isOwnCancellation(cause: Cause): boolean {
  const { links, at, problem, isElsewhere } = cause;
  const isOwnEnd = problem.kind === "ended" && links.length === 0 && !isElsewhere;
  return isOwnEnd && isInSaga(cause) && at.ending?.kind === "cancelled";
}

function wordingAt(now: Date): Wording {
  const when = (time: Date): string => {
    const leftMs = time.getTime() - now.getTime();
    if (leftMs < 1_000) return "now";
    // In whole days, a deadline could be off by almost one.
    return `in ${leftMs < DAY_MS ? formatAge(leftMs) : formatDuration(leftMs)}`;
  };
  return { now, when, pivot: PIVOT_LABEL };
}

/** Why a saga began to compensate, or that it will, if the headline is about something else. */
export function backgroundOf(cause: Cause, cancellation: Cancellation = {}): string | undefined {
  if (!isInSaga(cause) || cause.deadEnd !== undefined) return undefined;
  const top = topOf(cause);
  const { machineId, ending } = top;
  const { cancelReason } = cancellation;
  if (top.cancellation === "compensating") return cancelledText(top, { cancelReason });
  if (top.cancellation !== undefined)
    return `${cancellationNote(top, undefined, PIVOT_LABEL)}${cancelReason ? ` Reason: ${cancelReason}` : ""}`;
  if (ending === undefined || !addsToProblem(cause, ending)) return undefined;
  if (ending.kind === "cancelled") return cancelledText(top, cancellation);
  return `${machineId} ${endClause(top, { ...withFailedItem(ending), failedCompensation: undefined })}.`;
}

function cancelledText(
  { machineId, isUndone, ending }: Cause["at"],
  { cancelReason, wasCompleted }: Cancellation,
): string {
  const why = because(cancelReason);
  if (isUndone && ending?.failedCompensation !== undefined)
    return `${machineId} completed, and an undo was requested${why}. The undo has not finished.`;
  if (isUndone)
    return `${machineId} completed, but ${ending ? "was then" : "is being"} undone${why}.`;
  return `${machineId} ${wasCompleted ? "completed, but was then" : "was"} cancelled${why}.`;
}

/** The errors that {@link headlineOf} and {@link backgroundOf} show. */
export function statedErrorsOf(cause: Cause): readonly string[] {
  const { ending } = topOf(cause);
  return [cause.problem.error, ending && errorOf(ending)].flatMap((error) => error || []);
}

function errorOf({ failedItem, error }: Ending): string | undefined {
  return failedItem?.error ?? error;
}

/** ` in payout-8`, to follow "still in effect" if that is about another saga of the story. Otherwise empty. */
export function effectScopeOf({
  causes,
  inEffect,
}: Pick<Diagnosis, "causes" | "inEffect">): string {
  const own = causes.filter((one) => one.status === "blocked" && isInSaga(one));
  if (
    own.every(
      ({ isElsewhere, links }) => !isElsewhere && links.every(({ kind }) => kind === "child"),
    )
  )
    return "";
  const sagas = [...own.map(topOf), ...inEffect.flatMap(({ path }) => path.slice(0, 1))];
  return ` in ${[...new Set(sagas.map(fullNameOf))].join(" and ")}`;
}

/** The top of the family that has the problem. */
function topOf({ links, at }: Cause): Cause["at"] {
  return links[links.findLastIndex(({ kind }) => kind !== "child") + 1]?.at ?? at;
}

function addsToProblem({ problem }: Cause, ending: Ending): boolean {
  const { kind, failedAt } = ending;
  if (["step-failed", "ended", "dead-end"].includes(problem.kind)) return false;
  if (kind !== "failed") return kind !== "completed";
  return (
    failedAt.length > 0 && (errorOf(ending) !== problem.error || problem.isCompensation === true)
  );
}
