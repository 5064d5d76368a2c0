import type { InstanceAction } from "@sagascope/core";
import type { SuggestedAction } from "@sagascope/core/internal";
import { HOW_TO_APPLY } from "./ask-worker.ts";

const CONDITIONS = {
  "took-effect": "if it took effect",
  "no-effect": "if it had no effect",
} as const;

const KEY_EXPIRED = "only if the provider has no record of the expired key that this sends again";

const ASK_NOW = "optional: asks the provider now, and sends nothing again";

/** The note printed after a list of suggested commands. */
export const DRY_RUN_NOTE = `each command is a dry run; ${HOW_TO_APPLY}`;

/** The command that performs a suggested action, as a dry run. */
export function suggestionText(suggested: SuggestedAction): string {
  const { request, answers, onlyIf, needsResult, isKeyExpired } = suggested;
  const words =
    request.kind === "instance"
      ? [
          "instances",
          request.action.kind,
          shellWord(`${request.target.machineId}/${request.target.subject}`),
          ...actionWords(request.action, needsResult),
        ]
      : ["dlq", request.kind, request.target.letterId];
  const offered = isKeyExpired ? ["no-effect"] : answers;
  const answer = offered === undefined ? [] : ["--answer", offered.join("|")];
  const repeats =
    "action" in request && "repeat" in request.action && request.action.repeat?.length;
  const condition = isKeyExpired ? KEY_EXPIRED : onlyIf && CONDITIONS[onlyIf];
  const note = repeats ? "if those steps are safe to run twice" : condition;
  const ofAnswer = suggested.isRepeatedByHand ? "if you have repeated the step by hand" : note;
  const remark =
    suggested.kind === "ask-now"
      ? ASK_NOW
      : [ofAnswer, suggested.warning].filter(Boolean).join("; ");
  const comment = remark ? [` # ${remark}`] : [];
  return ["sagascope", ...words, ...answer, ...guardWords(request), ...comment].join(" ");
}

function guardWords(request: SuggestedAction["request"]): readonly string[] {
  const { entry, state } = request.target.seen ?? {};
  const revision = request.kind === "instance" ? request.action.ifRevision : undefined;
  return [
    ...(entry === undefined ? [] : ["--if-entry", shellWord(entry)]),
    ...(state === undefined ? [] : ["--if-state", state]),
    ...(revision === undefined ? [] : ["--if-revision", String(revision)]),
  ];
}

function actionWords(action: InstanceAction, needsResult = false): readonly string[] {
  const call =
    "call" in action && action.call !== undefined ? ["--call", shellWord(action.call)] : [];
  switch (action.kind) {
    case "resume":
      return action.letterId === undefined ? call : ["--letter", action.letterId];
    case "skip":
      return needsResult ? [...call, "--output", "JSON"] : call;
    case "record":
      return ["--entry", shellWord(action.entry), "--answer", action.answer];
    case "send":
      return [shellWord(action.event), ...(needsResult ? ["--payload", "JSON"] : [])];
    case "compensate":
      return [
        ...(action.abandonPivot ? ["--abandon-pivot"] : []),
        ...(action.answer ? ["--answer", action.answer] : []),
      ];
    case "restart":
      return action.repeat?.length ? ["--repeat", shellWord(action.repeat.join(","))] : [];
    default:
      return [];
  }
}

/** Quote a word for a shell, if it needs that. */
export function shellWord(text: string): string {
  return /^[\w./:@-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
