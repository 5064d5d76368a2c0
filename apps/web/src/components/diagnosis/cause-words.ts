import type { DiagnosedCause, PathLevel, ProblemOf } from "@sagascope/core/internal";
import { joinOr } from "@/lib/event-words.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { PIVOT_LABEL } from "@/lib/step-options.ts";
import type { SagaRun } from "@/server/reads/sagas/saga-run.ts";

type Cause = DiagnosedCause;
type Place = Pick<PathLevel, "step" | "item" | "isCompensation">;
type Ending = NonNullable<Cause["at"]["ending"]>;
type Cancellation = Pick<SagaRun, "cancelReason" | "wasCompleted">;

const HOLD_TEXTS = {
  stands: "a step that it relies on was refused or undone",
  cancelled:
    "a step that it relies on was refused or undone. A retry makes no call, and lets the cancellation go on",
  lifted: "an earlier step was not in effect. That has been settled, so it can be retried",
} as const satisfies Record<NonNullable<ProblemOf<"stopped">["hold"]>, string>;

/** `pay`, or `pay[2]` for an item. */
export function stepName({ step = "", item }: Place): string {
  return item === undefined ? step : `${step}[${item}]`;
}

/** `order › shipment[1] › customs`. An index is that of the item for which the child runs. */
export function pathText(path: readonly PathLevel[]): string {
  return path
    .map(({ machineId }, depth) => stepName({ step: machineId, item: path[depth - 1]?.item }))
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

/** What a limited role cannot see of a family, and who can. */
export function hiddenText(machines: readonly string[]): string {
  const names = machines.join(" and ");
  return `Part of this saga is hidden: your role cannot see the steps of ${names}, which may be in effect. An operator whose role includes ${names} can see and repair them.`;
}

/**
 * A cause in one short sentence, without times, which the step list shows. A problem outside a saga's steps, such as a
 * missing worker or route, has the same words as in the CLI.
 *
 * @param cancellation - of the saga that the page shows
 */
export function headlineOf(cause: Cause, cancellation: Cancellation = {}): string {
  const own = isInSaga(cause) && cause.deadEnd === undefined && sentenceOf(cause, cancellation);
  if (!own) return cause.text;
  const waits = cause.links.flatMap((link) =>
    link.kind === "awaits-event" ? `${nameOf(cause, link.at)} is waiting for ${link.event}.` : [],
  );
  return [...waits, `${own}.`].join(" ");
}

/** A machine, with its subject if that is another of the story's. A child saga is identified by its path instead. */
function nameOf(cause: Cause, at: Cause["at"]): string {
  const { links, isElsewhere } = cause;
  const isOwn = !isElsewhere && at.subject === (links[0]?.at ?? cause.at).subject;
  const isChild = links.some(
    ({ kind }, index) =>
      kind === "child" && (links[index + 1]?.at ?? cause.at).subject === at.subject,
  );
  return isOwn || isChild ? at.machineId : `${at.machineId} (${at.subject})`;
}

/** Why a saga began to compensate, or that it will, if the headline is about something else. */
export function backgroundOf(cause: Cause, cancellation: Cancellation = {}): string | undefined {
  if (!isInSaga(cause) || headlineOf(cause) === cause.text) return undefined;
  const { machineId, ending, cancellation: awaited } = topOf(cause);
  const reason = because(cancellation.cancelReason);
  if (awaited === "compensating") return `${machineId} was cancelled${reason}.`;
  if (awaited !== undefined) {
    const when =
      awaited === "pivot"
        ? `only if its ${PIVOT_LABEL} has no effect`
        : "once its running steps have ended";
    return `Its cancellation was requested${reason}. Compensation starts ${when}.`;
  }
  if (ending === undefined || !addsToProblem(cause, ending)) return undefined;
  return `${endText(machineId, ending, cancellation)}.`;
}

/** The errors that {@link headlineOf} and {@link backgroundOf} show. */
export function statedErrorsOf(cause: Cause): readonly string[] {
  const { ending } = topOf(cause);
  return [cause.problem.error, ending && errorOf(ending)].flatMap((error) => error || []);
}

function errorOf({ failedItem, error }: Ending): string | undefined {
  return failedItem?.error ?? error;
}

/** The top of the family that has the problem. */
function topOf({ links, at }: Cause): Cause["at"] {
  return links[links.findLastIndex(({ kind }) => kind !== "child") + 1]?.at ?? at;
}

function addsToProblem({ problem }: Cause, ending: Ending): boolean {
  const { kind, failedAt } = ending;
  if (problem.kind === "step-failed" || problem.kind === "ended") return false;
  if (kind !== "failed") return kind !== "completed";
  return (
    failedAt.length > 0 && (errorOf(ending) !== problem.error || problem.isCompensation === true)
  );
}

function sentenceOf(cause: Cause, cancellation: Cancellation): string | undefined {
  const { at, problem, status } = cause;
  const name = nameOf(cause, at);
  const what = workName(problem);
  const error = because(problem.error);
  switch (problem.kind) {
    case "step-failed":
    case "ended":
      return at.ending && endText(name, at.ending, cancellation);
    case "compensation-failed":
      if (problem.confirmation !== undefined)
        return `Undoing ${stepName(problem)} was confirmed only after it had failed`;
      if (problem.child === "hidden")
        return `Undoing ${stepName(problem)} failed in a child saga that your role cannot see`;
      return problem.child === "settled"
        ? `Undoing ${stepName(problem)} failed, but its child saga has been settled since`
        : `Undoing ${stepName(problem)} failed${error}`;
    case "unknown-outcome":
      return problem.step && unknownOutcomeText(problem);
    case "stopped":
      return problem.step && stoppedText(name, problem);
    case "retries": {
      const steps = problem.retries.map(({ step, isCompensation }) =>
        workName({ step, isCompensation: isCompensation || undefined }),
      );
      return status === "retrying"
        ? `${name} is retrying ${steps.join(" and ")}${error}`
        : `${name} has no attempts left for ${what}${error}, and fails when the last backoff ends`;
    }
    case "call":
    case "items":
      if (problem.step === undefined || ("limits" in problem && problem.limits)) return undefined;
      if (problem.kind === "call" && problem.isUnsent)
        return `${name} is waiting for a free worker slot to run ${what}${progressText(problem)}`;
      return `${name} is ${problem.error ? "retrying" : "running"} ${what}${error}${progressText(problem)}`;
    case "pending":
      if (problem.lastLookup?.isFailing)
        return `${name} cannot find out whether the provider has finished ${what}${progressText(problem)}`;
      if (problem.isFollowed) return `${name} has ended, but the provider may still finish ${what}`;
      return `${name} is waiting for the provider to finish ${what}${progressText(problem)}`;
    case "awaits-child":
      return (
        problem.stop &&
        `${name} is ${problem.stop} at ${what}, in a child saga that your role cannot see`
      );
    case "sleeping":
      return `${name} is sleeping at step ${at.steps?.[0]}`;
    case "awaits-timer":
      return (
        problem.step &&
        `${name} is waiting at step ${problem.step}${problem.events.length > 0 ? ` for ${joinOr(problem.events)}` : ""}`
      );
    case "awaits-event":
      if (problem.step === undefined || status !== "waiting") return undefined;
      return `${name} is waiting at step ${problem.step} for ${joinOr(at.awaitedEvents ?? [problem.event])}${problem.services.length > 0 ? ` from ${joinOr(problem.services)}` : ""}`;
    case "awaits-reply": {
      const relay =
        problem.relay && `, but relay ${problem.relay} has not delivered the command yet`;
      return `${name} is waiting for a reply to ${problem.command} from ${problem.service}${relay ?? ""}`;
    }
    default:
      return undefined;
  }
}

function unknownOutcomeText(problem: ProblemOf<"unknown-outcome">): string {
  const { compensation, isDuplicate, error, replayError } = problem;
  const step = stepName(problem);
  if (problem.isContradicted)
    return `The service has ${compensation === "confirmed" ? "undone" : "refused or undone"} ${step}, which the saga relies on, so the saga starts no further step`;
  if (compensation === "confirmed")
    return `The service confirmed late that it undid ${step}, after an operator had answered for that step${because(problem.report)}. Correct that in its service if necessary`;
  if (problem.isRefused) return `The service refused ${step} after an operator had settled it`;
  if (problem.isUnused && compensation !== "sent")
    return `${step} was kept for a restart, but the new run went on without it, so its effect may be a duplicate`;
  const replay = replayError === undefined ? "" : `, and undoing it failed${because(replayError)}`;
  return [
    problem.isFound
      ? `${step} took effect, as its lookup has found${replay}`
      : `${step} ${problem.hasSucceeded ? "succeeded after the saga had stopped waiting for it" : `may have taken effect${because(error)}${replay}`}`,
    isDuplicate && "It has also run under another key, so this effect would be a duplicate",
    problem.isFollowed && "Its provider may still finish it, and is still asked",
    compensation === "sent" && "Its compensation was sent, and the service has not replied yet",
  ]
    .filter(Boolean)
    .join(". ");
}

function stoppedText(name: string, problem: ProblemOf<"stopped">): string {
  const { pivot, isInDoubt, isPaused, error, thrownAt = [] } = problem;
  const place = { at: `, its ${PIVOT_LABEL}`, after: `, after its ${PIVOT_LABEL}` };
  const where = [workName(problem), ...thrownAt.map(stepName)].join(" › ");
  if (problem.hold) return `${name} has not started ${where}, because ${HOLD_TEXTS[problem.hold]}`;
  if (problem.afterSuccess)
    return `${name} has stopped: ${where} succeeded, but the ${problem.afterSuccess} after it failed${because(error)}`;
  const doubt = isInDoubt ? ". The step may have taken effect" : "";
  return `${name} ${isPaused ? "is paused" : "has stopped"} at ${where}${because(error)}${pivot ? place[pivot] : ""}${doubt}`;
}

function endText(
  name: string,
  ending: Ending,
  { cancelReason, wasCompleted }: Cancellation,
): string {
  const { kind, failedAt, failedItem, tolerated = [] } = ending;
  if (kind === "terminated") return `${name} was terminated without compensation`;
  if (kind === "cancelled")
    return `${name} ${wasCompleted ? "completed, but was then" : "was"} cancelled${because(cancelReason)}`;
  if (kind !== "completed") {
    const deepest = failedAt.at(-1);
    return deepest
      ? `${deepest.machineId} failed at step ${stepName({ ...deepest, item: failedItem?.item ?? deepest.item })}${because(errorOf(ending))}`
      : `${name} failed`;
  }
  const items = tolerated.map(({ step, failed }) => `${formatPlural(failed, "item")} of ${step}`);
  return `${name} completed${items.length > 0 ? `, and tolerated errors in ${items.join(" and ")}` : ""}`;
}

function workName(place: Place): string {
  return `${place.isCompensation ? "the compensation of " : ""}${stepName(place)}`;
}

function progressText({ progress }: Cause["problem"]): string {
  if (progress?.total === undefined) return "";
  return `: ${formatCount(progress.succeeded ?? 0)} of ${formatPlural(progress.total, "item")} succeeded`;
}

function because(error: string | undefined): string {
  return error ? ` (${error})` : "";
}
