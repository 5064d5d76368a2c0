import { checkCodeOf } from "@sagascope/core/internal/reasons";

/** Whether the report of a `retry` command is about pending calls alone, so that it only runs their lookups. */
export function asksOnly(
  checks: readonly { readonly name: string; readonly code?: string; readonly detail: string }[],
): boolean {
  return checks.some(
    (check) => checkCodeOf(check) === "retry" && check.detail.includes("asks the provider"),
  );
}
