import type { InstanceRecord } from "../ports/records.ts";

/** An instance's status as a sentence for a report. */
export function statusText(status: InstanceRecord["status"]): string {
  return status === "done" ? "the instance has finished" : `the instance is ${status}`;
}
