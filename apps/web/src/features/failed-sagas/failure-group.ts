import type { RouterInputs, RouterOutputs } from "@/trpc/react.tsx";

export type FailureGroup = RouterOutputs["failedSagas"]["groups"]["groups"][number];
export type Ended = NonNullable<RouterInputs["failedSagas"]["groups"]["ended"]>;

/** The page's time ranges. `suffix` is appended to text such as "failed at charge". */
export const RANGES = [
  { value: "15m", label: "15 min", suffix: " in the last 15 minutes" },
  { value: "1h", label: "1 h", suffix: " in the last hour" },
  { value: "24h", label: "24 h", suffix: " in the last 24 hours" },
  { value: "7d", label: "7 d", suffix: " in the last 7 days" },
  { value: "all", label: "All", suffix: "" },
] as const;

/** The instance filter that matches exactly the sagas counted in a group. Used to list and to restart those sagas. */
export function filterOfGroup(
  { machineId, fingerprint }: FailureGroup,
  ended: Ended | undefined,
): { readonly machine: string; readonly failure: string; readonly ended: Ended | undefined } {
  return { machine: machineId, failure: fingerprint, ended };
}

export function endedRangeSuffix(ended: Ended | undefined): string {
  return RANGES.find(({ value }) => value === ended)?.suffix ?? "";
}
