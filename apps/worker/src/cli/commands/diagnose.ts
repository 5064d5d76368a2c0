import type { Diagnosis, SubjectDiagnosis } from "@sagascope/core/internal";
import { argumentsOf } from "../arguments.ts";
import type { Command } from "../command.ts";
import { DOOR_HELP, DOOR_OPTIONS, withDoor } from "../door/with-door.ts";
import { NotFoundError } from "../errors.ts";
import { tableText, timeText } from "../table-text.ts";

/** `sagascope diagnose` */
export const diagnose: Command = {
  summary: "Show where a subject is in every machine, and the root cause if it is not moving.",
  usage: "SUBJECT",
  options: DOOR_OPTIONS,
  help: DOOR_HELP,
  run: async (invocation) => {
    const { SUBJECT: subject } = argumentsOf(invocation.positionals, ["SUBJECT"]);
    const found = await withDoor(invocation, (door) => door.diagnoseSubject(subject));
    if (found.diagnosis === undefined) {
      throw new NotFoundError(`subject '${subject}' has no instance and no open dead letter`);
    }
    invocation.output.result(found, `${diagnosisText(found.diagnosis)}\n\n${positionsText(found)}`);
  },
};

/** A diagnosis, after its status unless it states that itself, and the command that shows each dead letter that it names. */
export function diagnosisText({ status, summary, causes }: Diagnosis): string {
  const commands = causes.flatMap(({ letterId }) =>
    letterId === undefined ? [] : `dead letter: sagascope dlq show ${letterId}`,
  );
  const namesStatus = status === "finished" || summary.includes(` is ${status}`);
  return [namesStatus ? summary : `${status}: ${summary}`, ...commands].join("\n");
}

function positionsText({ instances }: SubjectDiagnosis): string {
  return tableText(
    ["MACHINE", "VERSION", "STATE", "STATUS", "LAST ACTIVITY"],
    instances.map(({ machineId, version, states, diagnosis, updatedAt }) => [
      machineId,
      version,
      states.join(", "),
      diagnosis.status,
      timeText(updatedAt),
    ]),
    "no instances",
  );
}
