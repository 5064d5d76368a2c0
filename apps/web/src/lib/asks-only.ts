import { checkCodeOf } from "@sagascope/core/internal/reasons";

/** Whether the report of a `retry` command is about pending calls alone, so that it only runs their lookups. */
export function asksOnly(checks: readonly Parameters<typeof checkCodeOf>[0][]): boolean {
  return checks.some((check) => checkCodeOf(check) === "pending_call");
}
