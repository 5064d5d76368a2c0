import type { FailureGroups } from "@sagascope/core/internal";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { defineCommand } from "../command.ts";
import { text } from "../options.ts";
import { tableText, timeText } from "../table-text.ts";

export const instancesFailures = defineCommand({
  summary: "List failed sagas grouped by failed step and error.",
  usage: "[--machine ID]",
  options: { ...CLIENT_OPTIONS, machine: text("filter by machine") },
  run: async (invocation) => {
    const { options, output } = invocation;

    const found = await withClient(invocation, (client) =>
      client.listFailureGroups(options.machine),
    );
    output.result(found, groupsText(found));
  },
});

function groupsText({ groups, groupCount, ungrouped }: FailureGroups): string {
  const table = tableText(
    ["FINGERPRINT", "SAGAS", "MACHINE", "STEP", "ERROR", "LAST FAILED"],
    groups.map(({ fingerprint, count, machineId, step, reason, title, lastAt }) => [
      fingerprint,
      String(count),
      machineId,
      reason === "compensation" ? `${step} (compensation)` : step,
      title,
      timeText(lastAt),
    ]),
    ungrouped === 0 ? "no failed sagas" : "no groups",
  );
  return [
    table,
    ...(groupCount > groups.length ? [`older groups: ${groupCount - groups.length}`] : []),
    ...(ungrouped > 0 ? [`waiting for a worker to group them: ${ungrouped}`] : []),
  ].join("\n");
}
