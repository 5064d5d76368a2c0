import type { DeclaredSchemas } from "../asyncapi/declared-schemas.ts";
import { START_EVENT } from "../envelope/event-names.ts";
import { localTime } from "../kernel/local-time.ts";
import { errorMessage } from "../kernel/thrown.ts";
import { toJsonValue } from "../kernel/to-json-value.ts";
import { parseWith } from "../schemas/standard-schema.ts";
import { dataParsersOf, inputSchemaOf } from "./data-schemas.ts";
import { directTopicOf } from "./names.ts";
import type { ProjectDefinition, Route } from "./project.ts";
import { cronOf, type ScheduleDefinition, scheduleOf } from "./schedule.ts";

/** Describe each saga whose input schema would refuse a schedule's next run. */
export function refusedScheduleInputsOf(
  { routes, machines, schemas }: ProjectDefinition,
  definition: ScheduleDefinition,
): readonly string[] {
  const schedule = scheduleOf(definition);
  const { name, target, timeZone } = schedule;
  const starts: readonly Route[] =
    "machine" in target
      ? [{ ...target, topic: directTopicOf(target.machine), type: START_EVENT, event: START_EVENT }]
      : routes.filter(({ topic, type }) => topic === target.topic && type === target.type);
  return starts.flatMap((route) => {
    const schema = inputSchemaOf(route, machines);
    if (schema === undefined) return [];
    const { machine, topic, type } = route;
    const scheduledFor = localTime(cronOf(schedule).nextRun()?.getTime() ?? 0, timeZone);
    const data = { ...schedule.input, scheduledFor };
    const parse = dataParsersOf({ routes, machines, schemas: schemas as DeclaredSchemas })(
      machine,
      topic,
      type,
    );
    try {
      parseWith(
        schema,
        parse ? parse(data) : data,
        "input",
        (field, problem) => new Error(`${field} ${problem}`),
        (output) => toJsonValue(output),
      );
      return [];
    } catch (error) {
      return `each run of schedule '${name}' would become a dead letter, because saga '${machine}' refuses its input, to which the schedule adds 'scheduledFor': ${errorMessage(error)}`;
    }
  });
}
