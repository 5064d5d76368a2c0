import type { MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import { findPausedRequest } from "../../planner/saga/paused-request.ts";
import type { LetterRecord, OpenCall } from "../../ports/records.ts";
import { pausedRequestIdOf } from "../../ports/saga-work-keys.ts";
import type { ChartRequest } from "../../sagas/chart-requests.ts";
import { hasFailedToCompensate } from "../../sagas/saga-state.ts";
import type { ActionContext } from "./action-context.ts";
import type { ResumeAction } from "./instance-action.ts";

/** The failed work that a resume retries. */
export type ResumeTarget =
  /** A dead-lettered service call that the instance is still waiting for. */
  | { readonly kind: "call"; readonly call: OpenCall }
  /** The step after this revision failed, so the instance returns to this revision. */
  | { readonly kind: "revision"; readonly revision: number; readonly letter?: LetterRecord }
  /** A timer whose step threw. It becomes due again immediately. */
  | { readonly kind: "timer"; readonly letter: LetterRecord; readonly ref: string }
  /** A request at which the saga is paused. Its command is sent again. */
  | { readonly kind: "request"; readonly runtime: MachineRuntime; readonly request: ChartRequest }
  | { readonly kind: "none"; readonly why: string };

const none = (why: string): ResumeTarget => ({ kind: "none", why });

/** Resolve a resume request to one of the instance's open failures. */
export function resumeTarget(situation: ActionContext<ResumeAction>): ResumeTarget {
  const { action, work } = situation;
  const { letterId, call: ref, revision } = action;
  const paused = pausedTarget(situation);
  if (paused !== undefined) return paused;
  if ([letterId, ref].every((name) => name === undefined)) {
    return revision === undefined ? onlyFailure(situation) : { kind: "revision", revision };
  }
  if (ref !== undefined) {
    if (letterId !== undefined || revision !== undefined) {
      return none("specify a call, or a dead letter or revision, not both");
    }
    return targetOfCall(work.calls, ref);
  }
  const letter = work.letters.find(({ id }) => id === letterId);
  if (letter === undefined)
    return none(
      `the instance has no open dead letter '${letterId}': diagnose it to see what is still open`,
    );
  return targetOfLetter(situation, letter);
}

/** The paused request, unless the action names something else. */
function pausedTarget({
  action,
  instance,
  lookup,
  work,
}: ActionContext<ResumeAction>): ResumeTarget | undefined {
  if (lookup.kind === "missing" || action.revision !== undefined) return undefined;
  const { runtime } = lookup;
  const request = findPausedRequest(runtime, instance)?.request;
  if (request === undefined || (action.call ?? request.step) !== request.step) return undefined;
  const isOther =
    action.letterId !== undefined && action.letterId !== work.letters.find(pausedRequestIdOf)?.id;
  return isOther ? undefined : { kind: "request", runtime, request };
}

/** The instance's failure, if it has exactly one. */
function onlyFailure(situation: ActionContext<ResumeAction>): ResumeTarget {
  const { calls, letters } = situation.work;
  const dead = calls.filter(({ status }) => status === "dead");
  const stuck = letters.filter(({ source }) => source === "state");
  const names = [
    ...dead.map(({ ref }) => `call '${ref}'`),
    ...stuck.map(({ id }) => `dead letter '${id}'`),
  ];
  // A saga has no dead letter of its own if the compensation of its child failed.
  if (
    names.length === 0 &&
    situation.lookup.kind === "found" &&
    situation.lookup.runtime.saga &&
    hasFailedToCompensate(situation.instance)
  )
    return { kind: "revision", revision: situation.instance.revision - 1 };
  if (names.length === 0)
    return none(
      "the instance has no failure to resume from; to return to an earlier revision, rewind it",
    );
  if (names.length > 1) return none(`there are several failures, choose one: ${names.join(", ")}`);
  const [call] = dead;
  if (call !== undefined) return { kind: "call", call };
  const [letter] = stuck;
  return letter === undefined ? none("nothing has failed") : targetOfLetter(situation, letter);
}

function targetOfCall(calls: readonly OpenCall[], ref: string): ResumeTarget {
  const open = calls.filter((call) => call.ref === ref);
  const dead = open.find(({ status }) => status === "dead");
  if (dead !== undefined) return { kind: "call", call: dead };
  return none(
    open.length > 0
      ? `call '${ref}' has not failed: it is still pending, so wait for it`
      : `the instance has no open call '${ref}': diagnose it to see what is still open`,
  );
}

function targetOfLetter(
  { action, instance, work }: ActionContext<ResumeAction>,
  letter: LetterRecord,
): ResumeTarget {
  const { id, source, revision: captured = 0 } = letter;
  if (letter.reason === "unknown_outcome") {
    return none(`dead letter '${id}' needs the step's compensation: replay it instead`);
  }
  if (source === "effect") {
    const call = work.calls.find((one) => one.id === letter.effectId && one.status === "dead");
    if (call === undefined)
      return none(
        `the call of dead letter '${id}' is no longer open: resolve the dead letter instead`,
      );
    return { kind: "call", call };
  }
  if (source !== "state") return none(`dead letter '${id}' holds an envelope: replay it instead`);
  if (action.revision !== undefined) return { kind: "revision", revision: action.revision, letter };
  const ref = failedTimerOf(letter);
  if (ref !== undefined) return { kind: "timer", letter, ref };
  if (captured !== instance.revision) {
    return none(
      `the instance moved on to revision ${instance.revision} since it failed at ${captured}: resume this instance with 'From revision' on its dead letter, or with --revision`,
    );
  }
  if (captured < 2)
    return none(
      "it failed in its first transition, so there is no earlier revision to resume from: start a new instance under another subject",
    );
  return { kind: "revision", revision: captured - 1, letter };
}

/** The ref of the timer whose step threw, parsed from the work key `timer:<machine>/<subject>/<ref>/<revision>`. */
function failedTimerOf({ workKey, machineId, subject }: LetterRecord): string | undefined {
  const prefix = `timer:${machineId}/${subject}/`;
  if (!workKey.startsWith(prefix)) return undefined;
  return workKey.slice(prefix.length, workKey.lastIndexOf("/"));
}
