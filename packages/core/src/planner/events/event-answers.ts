import { CANCEL_EVENT } from "../../envelope/event-names.ts";
import type { ReceiptResult } from "../../inbox/receipt.ts";
import { mayOverruleCancellation } from "../../instances/cancel-saga.ts";
import type { EventAnswer } from "../../ports/event-answer.ts";
import { quotedStates } from "../../sagas/saga-labels.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { EventDecision } from "./decide-event.ts";
import type { Position } from "./event-facts.ts";

/** The status reported to an event's sender. `after` is the instance after the event's step. */
export function answerStatusOf(
  { saga }: MachineRuntime,
  decision: Exclude<EventDecision, "repeat" | "report">,
  type: string,
  after: Position | undefined,
): EventAnswer["status"] {
  if (decision === "ignore") return "refused";
  if (decision !== "take") return "pending";
  const isUndecided =
    type === CANCEL_EVENT && saga && after && mayOverruleCancellation(saga, after.states);
  return isUndecided ? "pending" : "taken";
}

/** The answer that a receipt records, or would record. */
export function answerOf(
  { saga }: MachineRuntime,
  type: string,
  { answer, event, states, reportedAs }: Omit<ReceiptResult, "revision">,
): EventAnswer {
  if (reportedAs !== undefined) {
    const message = `'${type}' has already become a dead letter under this id`;
    return { status: "refused", reason: reportedAs, message };
  }
  const status = answer ?? (event === undefined ? "pending" : "taken");
  if (status !== "refused") return { status };
  // A refused event has its type in the receipt only if it has missed its wait.
  if (event !== undefined)
    return { status, reason: "too_late", message: `the saga no longer waits for '${type}'` };
  const message =
    states.length === 0
      ? `the instance has not started, so '${type}' was ignored`
      : `the instance does not take '${type}' in ${quotedStates(states, saga)}`;
  return { status, reason: "ignored", message };
}
