import { retriedName } from "@sagascope/core/internal/status";
import { formatPlural } from "./format-number.ts";

interface Failure {
  readonly step: string;
  readonly reason: string;
}

interface Counted {
  readonly machineId: string;
  readonly count: number;
}

/** What failed: `charge`, or `the compensation of charge`. */
export function failedStepName({ step, reason }: Failure): string {
  return retriedName({ step, isCompensation: reason === "compensation" });
}

/** `charge failed in 12 fulfil sagas`. The sagas are not called failed, because Failed is a status that few of them have. */
export function describeFailureGroup(group: Failure & Counted): string {
  return `${failedStepName(group)} failed in ${formatPlural(group.count, `${group.machineId} saga`)}`;
}

/** `12 fulfil instances are retrying charge`. */
export function describeRetryGroup(group: Parameters<typeof retriedName>[0] & Counted): string {
  const { count, machineId } = group;
  return `${formatPlural(count, `${machineId} instance`)} ${count === 1 ? "is" : "are"} retrying ${retriedName(group)}`;
}
