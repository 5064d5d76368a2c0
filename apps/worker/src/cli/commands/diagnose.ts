import type { Diagnosis, SubjectReport } from "@sagascope/core/internal";
import { type DisplayStatus, type Retry, shownStatusOf } from "@sagascope/core/internal/status";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { defineCommand } from "../command.ts";
import { NotFoundError } from "../errors.ts";
import { tableText, timeText } from "../table-text.ts";

export const diagnose = defineCommand({
  summary: "Show where a subject is in every machine, and the root cause if it is not moving.",
  usage: "SUBJECT",
  arguments: ["SUBJECT"],
  options: CLIENT_OPTIONS,
  run: async (invocation) => {
    const { SUBJECT: subject } = invocation.args;
    const found = await withClient(invocation, (client) => client.diagnoseSubject(subject));
    if (found.diagnosis === undefined) {
      throw new NotFoundError(`subject '${subject}' has no instance and no open dead letter`);
    }
    const { displayStatus } = found;
    const retries = found.instances.flatMap((one) => one.retries ?? []);
    const status = displayStatus ? `${shownStatusOf({ displayStatus, retries })}: ` : "";
    invocation.output.result(
      found,
      `${status}${diagnosisText(found.diagnosis)}\n\n${positionsText(found)}`,
    );
  },
});

/** An instance's display status, or its phase if an older console sent no status. */
export function statusText({
  displayStatus,
  retries,
  phase,
}: {
  readonly retries?: readonly Retry[] | undefined;
  readonly displayStatus?: DisplayStatus | undefined;
  readonly phase: string;
}): string {
  return displayStatus ? shownStatusOf({ displayStatus, retries }) : phase;
}

/** Format a diagnosis, followed by a `dlq show` command for each dead letter that it names. */
export function diagnosisText({ summary, causes }: Diagnosis): string {
  const commands = causes.flatMap(({ letterId }) =>
    letterId === undefined ? [] : `dead letter: sagascope dlq show ${letterId}`,
  );
  return [summary, ...commands].join("\n");
}

function positionsText({ instances }: SubjectReport): string {
  return tableText(
    ["MACHINE", "VERSION", "STATE", "STATUS", "LAST ACTIVITY"],
    instances.map((instance) => [
      instance.machineId,
      instance.version,
      instance.states.join(", "),
      statusText(instance),
      timeText(instance.updatedAt),
    ]),
    "no instances",
  );
}
