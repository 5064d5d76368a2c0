import type { InstanceAction } from "@sagascope/core";
import type { SuggestedAction } from "@sagascope/core/internal";

const CONDITIONS = {
  "took-effect": "if it took effect",
  "no-effect": "if it had no effect",
} as const;

/** The command that performs a suggested action, as a dry run. */
export function suggestionText({ request, answers, onlyIf, needsResult }: SuggestedAction): string {
  const words =
    request.kind === "instance"
      ? [
          "instances",
          request.action.kind,
          shellWord(`${request.target.machineId}/${request.target.subject}`),
          ...actionWords(request.action, needsResult),
        ]
      : ["dlq", request.kind, request.target.letterId];
  const answer = answers === undefined ? [] : ["--answer", answers.join("|")];
  return ["sagascope", ...words, ...answer, ...(onlyIf ? [` # ${CONDITIONS[onlyIf]}`] : [])].join(
    " ",
  );
}

function actionWords(action: InstanceAction, needsResult = false): readonly string[] {
  const call =
    "call" in action && action.call !== undefined ? ["--call", shellWord(action.call)] : [];
  switch (action.kind) {
    case "resume":
      return action.letterId === undefined ? call : ["--letter", action.letterId];
    case "skip":
      return needsResult ? [...call, "--output", "JSON"] : call;
    case "send":
      return [shellWord(action.event), ...(needsResult ? ["--payload", "JSON"] : [])];
    case "compensate":
      return [
        ...(action.abandonPivot ? ["--abandon-pivot"] : []),
        ...(action.answer ? ["--answer", action.answer] : []),
      ];
    case "restart":
      return action.repeat?.length
        ? [
            "--repeat",
            shellWord(action.repeat.join(",")),
            " # if those steps are safe to run twice",
          ]
        : [];
    default:
      return [];
  }
}

/** Quote a word for a shell, if it needs that. */
export function shellWord(text: string): string {
  return /^[\w./:@-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
