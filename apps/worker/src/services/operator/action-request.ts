import { type JsonValue, OperationRefusedError } from "@sagascope/core";
import { type SuggestedAction, type SuggestedRequest, withAnswer } from "@sagascope/core/internal";
import type { ActionOptions, RepairAction } from "./operator.ts";

/** An expired key's request already contains its answer. The caller has to give it too, as in the CLI. */
export function toRepairAction(action: SuggestedAction): RepairAction {
  return action.isKeyExpired ? { ...action, answers: ["no-effect"] } : action;
}

/**
 * An action's request, with the operator's answer and result.
 *
 * @throws {OperationRefusedError} if either is missing, or the action would ignore it
 */
export function requestOf(
  given: RepairAction,
  { answer, result }: ActionOptions,
): SuggestedRequest {
  if (typeof Object(given?.request).target !== "object")
    throw new OperationRefusedError("action: must be one of the actions of a diagnosis");
  const action = given as SuggestedAction;
  const { kind, answers, needsResult } = action;
  const refused = (problem: string) => new OperationRefusedError(`${kind}: ${problem}`);
  if (answers === undefined && answer !== undefined) throw refused("this action takes no answer");
  if (answers !== undefined && !answers.some((one) => one === answer))
    throw refused(`answer must be one of '${answers.join("', '")}'`);
  const request = answer === undefined ? action.request : withAnswer(action, answer);
  const json = result as JsonValue; // `requestCommand` validates it
  if (request.kind === "instance" && request.action.kind === "skip") {
    if (needsResult && result === undefined)
      throw refused("result is required; pass null if the step has none");
    return { ...request, action: { ...request.action, output: json } };
  }
  if (request.kind === "instance" && request.action.kind === "send")
    return { ...request, action: { ...request.action, payload: json } };
  if (result !== undefined) throw refused("this action takes no result");
  return request;
}
