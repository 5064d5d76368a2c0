import type { LetterAction, ReplayJobView } from "@sagascope/core/internal";
import { evidenceTexts } from "@sagascope/core/internal/reasons";
import { actionName, parameterFields } from "@sagascope/core/internal/words";
import type { ListedApproval } from "./client/operator-client.ts";
import { dryRunFields } from "./replay-job-text.ts";
import { fieldsText, timeText } from "./table-text.ts";

type Field = readonly [name: string, value: string];

/** A request for approval, with its members and the warnings of its dry run. */
export function approvalText(request: ListedApproval, dryRun: ReplayJobView | undefined): string {
  const { id, state, decidedBy, permission, action } = request;
  const fields: readonly Field[] = [
    ["request", id],
    ["state", decidedBy === null ? state : `${state} by ${decidedBy}`],
    ["action", actionName(String(action?.kind ?? permission))],
    ...["answer", "event", "version"].map((name): Field => [name, String(action?.[name] ?? "")]),
    ...parameterFields(action),
    ...targetFields(request),
    ["options", optionsText(request.options)],
    ...(dryRun === undefined ? [] : dryRunFields(dryRun)),
    ["by", request.requestedBy],
    ["reason", request.reason],
    ["expires", timeText(request.expiresAt)],
  ];
  return fieldsText(fields.filter(([, value]) => value !== ""));
}

function targetFields(request: ListedApproval): readonly Field[] {
  const { count, machineId, members = [] } = request;
  if (count === null) return [["erasure", request.targetId]];
  const { work, evidence } = (request.action ?? {}) as LetterAction;
  const more =
    members.length > 0 && count > members.length ? ` and ${count - members.length} more` : "";
  return [
    machineId === null
      ? ["dead letters", String(count)]
      : ["instances", `${count} (machine ${machineId})`],
    ["members", `${members.join(", ")}${more}`],
    ["failed at", [work?.consumer, work?.name].filter(Boolean).join(", ")],
    ["cause", String(work?.cause?.error ?? request.filter?.failedWith ?? "")],
    ["evidence", evidenceTexts(evidence).join(", ")],
  ];
}

function optionsText(options: ListedApproval["options"]): string {
  const { force, includeOldKeys, canary, canaryWaitMs, ratePerSecond, parallel, pauseShare } =
    options;
  return [
    force && "forced",
    includeOldKeys && "answers that calls with expired keys had no effect",
    canary !== undefined && `canary size ${canary}`,
    canaryWaitMs !== undefined && `canary wait ${canaryWaitMs / 1_000} s`,
    ratePerSecond && `${ratePerSecond} per second`,
    parallel && `concurrency ${parallel}`,
    pauseShare !== undefined && `failure limit ${Math.round(pauseShare * 100)} %`,
  ]
    .filter(Boolean)
    .join(", ");
}
