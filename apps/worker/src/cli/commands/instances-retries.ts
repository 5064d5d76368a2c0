import type { RetryGroups } from "@sagascope/core/internal";
import { attemptText } from "@sagascope/core/internal/status";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { defineCommand } from "../command.ts";
import { text } from "../options.ts";
import { tableText, timeText } from "../table-text.ts";

export const instancesRetries = defineCommand({
  summary: "List retrying instances grouped by step and error.",
  usage: "[--machine ID]",
  options: { ...CLIENT_OPTIONS, machine: text("filter by machine") },
  run: async (invocation) => {
    const { options, output } = invocation;
    const found = await withClient(invocation, (client) => client.listRetryGroups(options.machine));
    output.result(found, groupsText(found));
  },
});

function groupsText({ groups, groupCount, isTruncated }: RetryGroups): string {
  const table = tableText(
    ["FINGERPRINT", "INSTANCES", "MACHINE", "STEP", "ERROR", "LONGEST WAIT"],
    groups.map((group) => [
      group.fingerprint,
      String(group.count),
      group.machineId,
      group.isCompensation ? `${group.step} (compensation)` : group.step,
      group.error,
      attemptText(group, (time) => `at ${timeText(time)}`),
    ]),
    "no instance is retrying",
  );
  return [
    table,
    ...(groupCount > groups.length ? [`other groups: ${groupCount - groups.length}`] : []),
    ...(isTruncated ? ["more calls are retrying than were counted"] : []),
    ...(groups.length > 0
      ? [
          "retry a group now: sagascope instances select retry --machine MACHINE --retrying FINGERPRINT",
        ]
      : []),
  ].join("\n");
}
