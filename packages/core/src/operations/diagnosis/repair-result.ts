import { MANUAL_RESOLUTIONS } from "../../ports/ledger-entry.ts";
import type { CommandReport } from "../instances/instance-report.ts";
import type { Aftermath } from "./aftermath.ts";
import type { PathLevel, Position } from "./place.ts";

/** `running` until the work that an operator's command started has ended, in the whole family. */
export type RepairStatus = "running" | "succeeded" | "failed";

/** How an operator's command really ended. Its report says only what the command started. */
export interface RepairResult {
  readonly status: RepairStatus;
  /** If it failed: the error that the service or the code threw, masked. */
  readonly error?: string | undefined;
  /** Why it failed, or what it waits for, as text. */
  readonly detail?: string | undefined;
  /** Set for a cancellation that is recorded, but compensates nothing until an operator settles the step that has stopped. */
  readonly isDeferred?: true | undefined;
  /** Set if a replayed compensation succeeded, but left its dead letter open because the step may have taken effect after it. */
  readonly isLeftOpen?: true | undefined;
  /** Set if a cancellation has ended its saga, and only steps with an unknown outcome are left to settle. */
  readonly isCancelledInDoubt?: true | undefined;
  /** If the work that followed the command failed: the path to each problem, starting with that of `error`. */
  readonly paths?: readonly (readonly PathLevel[])[] | undefined;
  /** Does not affect `status`: a command has succeeded even if a call of the next state fails. */
  readonly aftermath?: Aftermath | undefined;
}

/** What a command has started, according to its report. */
export interface Repair {
  readonly kind: string;
  /** Whether the command left its instance with further steps to take. If not, only its ancestors can still move. */
  readonly hasStepped: boolean;
  /** The revision that a resume wrote, if the instance has to take a further step from it. */
  readonly resumedAt?: number | undefined;
  /** The state in which a request that was sent again waits for its reply. */
  readonly awaitsReplyIn?: string | undefined;
  readonly isPivotAbandoned?: boolean | undefined;
}

/** The instance that a command acted on, or one of its ancestors. */
export interface RepairedInstance {
  /** Whether its own work has left it stuck or paused, and not merely a child saga. */
  readonly isStuck: boolean;
  readonly isTerminated: boolean;
  /** Whether it ended without success, and a call of its family is still in doubt. */
  readonly isOutcomeUnknown: boolean;
  readonly phase: string;
  readonly states: readonly string[];
  readonly revision: number;
  readonly isSaga: boolean;
  readonly isCancelling?: boolean | undefined;
  /** Set for an ancestor of the command's target. It counts only for what has happened to it since the command. */
  readonly above?: { readonly hasMoved: boolean; readonly hasNewLetter: boolean } | undefined;
  /** Whether a resume of the instance or of a descendant has yet to be applied. */
  readonly isResuming?: boolean | undefined;
  /** The phases of its descendants. */
  readonly phasesBelow?: readonly string[] | undefined;
}

/** The status of a repair, with the reason if the diagnosis does not show it. */
export type RepairVerdict = Pick<RepairResult, "status" | "detail" | "isDeferred">;

const STEPPING: readonly string[] = ["resume", "compensate", "undo", "skip"];

/** Whether an action asks a saga to compensate. */
export function isCancellation(kind: string): boolean {
  return kind === "compensate" || kind === "undo";
}

/** @param parameters - the command's stored parameters, or its action */
export function repairOf(kind: string, report: CommandReport, parameters: object): Repair {
  const { before, after, effects, timers, checks } = report;
  // The replay of a parent's dead letter can be a resume of its descendant.
  const action = "kind" in report ? report.kind : kind;
  const retries = effects.length > 0 || timers.some(({ delayMs }) => delayMs === 0);
  return {
    kind: action,
    // A report without `after` is that of a retried call, whose result the command has waited for.
    hasStepped: after !== undefined && STEPPING.includes(action),
    resumedAt: action === "resume" && retries && before ? before.revision + 1 : undefined,
    awaitsReplyIn: checks.some(({ code }) => code === "request") ? after?.states[0] : undefined,
    isPivotAbandoned: "abandonPivot" in parameters && parameters.abandonPivot === true,
  };
}

/** The instance that a command was for, and the one that it acted on. Undefined if it concerns no machine. */
export function scopeOf(
  target: Partial<Position>,
  report: CommandReport,
): { readonly target: Position; readonly cause: Position } | undefined {
  const { machineId = report.machineId, subject = report.subject } = target;
  if (machineId === undefined) return undefined;
  return { target: { machineId, subject }, cause: report.cause ?? { machineId, subject } };
}

/**
 * The only place that decides whether a resume, a cancellation, an undo or a skip has succeeded.
 *
 * @param line - the instance that the command acted on, followed by its ancestors; empty if it no longer exists
 */
export function judgeRepair(repair: Repair, line: readonly RepairedInstance[]): RepairVerdict {
  const [own, ...ancestors] = line;
  if (own === undefined)
    return repair.hasStepped
      ? { status: "failed", detail: "the instance no longer exists" }
      : { status: "succeeded" };
  const statuses = [
    repair.hasStepped ? statusOfOwn(own, repair) : "succeeded",
    ...ancestors.map((one) => statusOfAncestor(one, repair)),
  ];
  // The ancestors of a paused instance wait for it for ever.
  const isPaused = line.some((one, at) => statuses[at] === "failed" && one.isStuck);
  if (!isPaused && statuses.includes("running")) return { status: "running" };
  if (isPaused && isDeferred(repair, own))
    return { status: "failed", detail: DEFERRED, isDeferred: true };
  if (statuses.includes("failed")) return { status: "failed" };
  // A saga that completes or passes its pivot has kept its effects. Any other machine may handle a cancellation by completing.
  if (!isCancellation(repair.kind) || !own.isSaga || !goesForward(own))
    return { status: "succeeded" };
  const what = own.phase === "completed" ? "completed" : "passed its pivot";
  return { status: "failed", detail: `the saga ${what} before the cancellation could take effect` };
}

const DEFERRED =
  "the cancellation is recorded, and compensation starts once the step that has stopped is retried or settled";

function isDeferred({ kind }: Repair, { isCancelling, phase }: RepairedInstance): boolean {
  return isCancellation(kind) && isCancelling === true && phase === "running";
}

function goesForward({ phase }: RepairedInstance): boolean {
  return phase === "running" || phase === "completed";
}

function hasStopped({ phase, isStuck, isTerminated }: RepairedInstance): boolean {
  return phase === "failed" || isStuck || isTerminated;
}

function statusOfOwn(instance: RepairedInstance, repair: Repair): RepairStatus {
  const { isOutcomeUnknown, phase, isCancelling, revision, states, isResuming } = instance;
  const { kind, resumedAt, awaitsReplyIn, isPivotAbandoned } = repair;
  if (hasStopped(instance)) return isResuming ? "running" : "failed";
  // A resume is not responsible for the unknown outcome of an earlier step.
  // An abandoned pivot keeps its unknown outcome, which the operator has accepted.
  if (isOutcomeUnknown && isCancellation(kind) && !isPivotAbandoned) return "failed";
  if (awaitsReplyIn !== undefined) {
    if (states.includes(awaitsReplyIn)) return "running";
    return goesForward(instance) ? "succeeded" : "failed";
  }
  return phase === "compensating" || isCancelling || revision === resumedAt
    ? "running"
    : "succeeded";
}

function statusOfAncestor(instance: RepairedInstance, { kind, hasStepped }: Repair): RepairStatus {
  const { phase, above, isResuming, phasesBelow = [] } = instance;
  // A parent treats its child's cancellation as a failed call, and a retried call has no follow-up command.
  if (above !== undefined && (isCancellation(kind) || !hasStepped)) return "succeeded";
  if (isResuming) return "running";
  if (above !== undefined) {
    if (!above.hasMoved) return "succeeded";
    if (hasStopped(instance)) return above.hasNewLetter ? "failed" : "succeeded";
    return phase === "compensating" ? "running" : "succeeded";
  }
  if (phase === "compensating" || phasesBelow.includes("compensating")) return "running";
  return hasStopped(instance) || phasesBelow.includes("failed") ? "failed" : "succeeded";
}

/** The dead letter of a request whose compensating command a replay has published. */
export interface RequestedLetter {
  /** Null while it is open. */
  readonly resolution: string | null;
  readonly hasFailedAgain: boolean;
  readonly error: string | undefined;
}

/** Whether the reply to a compensating command has resolved its dead letter. */
export function judgeReply(letter: RequestedLetter | undefined): RepairResult {
  if (letter === undefined) return { status: "failed", detail: "the dead letter was deleted" };
  const { resolution, hasFailedAgain, error } = letter;
  if (MANUAL_RESOLUTIONS.includes(resolution ?? ""))
    return { status: "failed", detail: "an operator resolved the dead letter first" };
  if (resolution !== null) return { status: "succeeded" };
  if (hasFailedAgain) return { status: "failed", error, detail: error };
  return {
    status: "running",
    detail: "its command was published, and the service has not replied",
  };
}
