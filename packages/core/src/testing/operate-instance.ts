import type { InstanceAction } from "../operations/instance-action.ts";
import type { InstanceReport } from "../operations/instance-report.ts";
import type { MemoryEngine } from "./memory-engine.ts";

/** Have an operator act on an instance, run the engine until it is quiet, and return the report. */
export async function operate(
  engine: MemoryEngine,
  machineId: string,
  subject: string,
  action: InstanceAction,
  dryRun = false,
): Promise<InstanceReport> {
  const id = engine.request({ machineId, subject, action, dryRun, reason: "test" });
  await engine.runUntilQuiet();
  return engine.database.commands.get(id)?.result as unknown as InstanceReport;
}
