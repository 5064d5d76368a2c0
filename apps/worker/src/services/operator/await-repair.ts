import { setTimeout as sleep } from "node:timers/promises";
import { isSuccess, readRepairResult } from "@sagascope/core/internal";
import { isLookupOutcome, LOOKUP_TEXTS } from "@sagascope/core/internal/reasons";
import { awaitCommand, type CommandView, type Sql } from "@sagascope/core/postgres";
import type { RepairOutcome } from "./operator.ts";

const POLL_INTERVAL_MS = 250;

/** Wait for a stored command, and for the work that it starts. A dry run that would work has `succeeded`. */
export async function awaitRepair(sql: Sql, id: string, timeoutMs: number): Promise<RepairOutcome> {
  const deadline = performance.now() + timeoutMs;
  const command = await awaitCommand(sql, id, { timeoutMs });
  if (command === undefined) return { status: "failed", detail: "the command was deleted" };
  const reported = outcomeOfReport(command);
  if (reported.status === "pending" || reported.status === "refused") return reported;
  const { report } = reported;
  for (;;) {
    const first = await readRepairResult(sql, command);
    // A diagnosis is not read atomically, so its text can be older than the status that shows the failure.
    const result = first?.status === "failed" ? await readRepairResult(sql, command) : first;
    if (result === undefined) return reported;
    const { status, detail, error, isDeferred } = result;
    if (status !== "running" && !isDeferred) return { status, detail, error, report };
    if (isDeferred || performance.now() >= deadline) return { status: "pending", detail, report };
    await sleep(POLL_INTERVAL_MS);
  }
}

function outcomeOfReport(command: CommandView): RepairOutcome {
  const { status, project, result: report } = command;
  if (report === null) {
    return status === "waiting" || status === "running"
      ? { status: "pending", detail: `no worker of project '${project}' has answered yet` }
      : { status: "failed" };
  }
  if (status === "waiting" || status === "running")
    return { status: "pending", detail: "the service has not answered yet", report };
  const { outcome, refusals } = report;
  if (outcome === "refused") return { status: "refused", detail: refusals.join("; "), report };
  const found = isLookupOutcome(outcome) ? LOOKUP_TEXTS[outcome] : undefined;
  if (isSuccess(command, { status, outcome }))
    return { status: "succeeded", detail: found, report };
  const detail = found ?? (refusals.join("; ") || `the command ended as ${outcome}`);
  return { status: "failed", detail, error: report.error?.message, report };
}
