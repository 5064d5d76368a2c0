import { CANCEL_EVENT } from "../../envelope/event-names.ts";
import type { ReceiptResult } from "../../inbox/receipt.ts";
import { mayOverruleCancellation } from "../../instances/cancel-saga.ts";
import type { EventAnswer } from "../../ports/event-answer.ts";
import { quotedStates } from "../../sagas/saga-labels.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { EventDecision } from "./decide-event.ts";
import type { Position } from "./event-facts.ts";

/** What the sender of an event is told, with the instance as it is after that event. */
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
  { answer, event, states }: Omit<ReceiptResult, "revision">,
): EventAnswer {
  const status = answer ?? (event === undefined ? "pending" : "taken");
  if (status !== "refused") return { status };
  // Of refused events, only one that has missed its wait has its type in the receipt.
  if (event !== undefined)
    return { status, reason: "too_late", message: `the saga no longer waits for '${type}'` };
  const message =
    states.length === 0
      ? `the instance has not started, so '${type}' was ignored`
      : `the instance does not take '${type}' in ${quotedStates(states, saga)}`;
  return { status, reason: "ignored", message };
}
