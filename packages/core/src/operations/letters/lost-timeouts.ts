import { indexStates } from "../../charts/state-index.ts";
import { activeWorkOf } from "../../instances/active-work.ts";
import { StepFailedError } from "../../instances/errors.ts";
import { waitsForFix } from "../../planner/saga/answered-timeouts.ts";
import { findPausedRequest } from "../../planner/saga/paused-request.ts";
import type { LetterRecord } from "../../ports/records.ts";
import type { TimerWrite } from "../../ports/step-commit.ts";
import { keyOfOwner, type RepairFacts } from "../commands/repair-facts.ts";

/**
 * The timeouts to set again when a dead letter is resolved. A wait or request has none left if a bug has dead-lettered its
 * event or the timeout itself. Without that dead letter, the saga would wait for ever, and look healthy.
 */
export function lostTimeoutsOf(facts: RepairFacts, letter: LetterRecord): readonly TimerWrite[] {
  const owner = facts.member(keyOfOwner(letter));
  if (owner?.instance?.status !== "active" || owner.lookup.kind === "missing") return [];
  const { instance, work } = owner;
  const { runtime } = owner.lookup;
  const open = work.letters.filter(isOfFailedStep);
  const isLast = open.length === 1 && open[0]?.id === letter.id;
  if (!isLast || !waitsForFix(runtime, instance) || findPausedRequest(runtime, instance)) return [];
  const waiting = indexStates(runtime.compiled.chart)
    .all.filter(({ path, state }) => instance.states.includes(path) && state.on && !state.invoke)
    .map(({ path }) => path);
  const cause = { causeEventId: work.causeEventId ?? instance.correlationId, causeDepth: 0 };
  try {
    return activeWorkOf(runtime.compiled, instance.snapshot)
      .timers.filter(({ state }) => waiting.includes(state))
      .filter(({ ref }) => !work.timers.some((one) => one.ref === ref))
      .map((timer) => ({ ...timer, ...cause, revision: instance.revision }));
  } catch (error) {
    if (error instanceof StepFailedError) return []; // a dead letter can be resolved whatever the saga's code does
    throw error;
  }
}

/** Whether a dead letter is that of an event or timer whose transition threw. */
export function isOfFailedStep({ source, reason }: LetterRecord): boolean {
  return ["envelope", "state"].includes(source) && reason === "max_attempts";
}
