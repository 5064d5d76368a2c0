import type { FailureGroups } from "@sagascope/core/internal";
import { argumentsOf, textOf } from "../arguments.ts";
import { CLIENT_HELP, CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import type { Command } from "../command.ts";
import { tableText, timeText } from "../table-text.ts";

/** `sagascope instances failures` */
export const instancesFailures: Command = {
  summary: "List failed sagas grouped by failed step and error.",
  usage: "[--machine ID]",
  options: { ...CLIENT_OPTIONS, machine: { type: "string" } },
  help: { ...CLIENT_HELP, machine: "filter by machine" },
  run: async (invocation) => {
    const { options, positionals, output } = invocation;
    argumentsOf(positionals, []);
    const machine = textOf(options, "machine");
    const found = await withClient(invocation, (client) => client.listFailureGroups(machine));
    output.result(found, groupsText(found));
  },
};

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
