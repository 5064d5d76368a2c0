import { Cron } from "croner";
import { findNonJson } from "../kernel/find-non-json.ts";
import type { JsonObject } from "../kernel/json.ts";
import { toStoredJson } from "../kernel/lost-values.ts";
import { findPriorityProblem, type Priority } from "../kernel/priority.ts";
import { findUnknownOption } from "../kernel/unknown-options.ts";
import { InvalidProjectError } from "./errors.ts";
import { requireName } from "./names.ts";

const OVERLAP = ["allow", "skip", "wait"] as const;
const MISSED = ["latest", "all", "skip"] as const;
const OPTIONS = [
  "name",
  "cron",
  "timeZone",
  "input",
  "missed",
  "missedAfterMs",
  "overlap",
  "priority",
];
const DEFAULT_MISSED_AFTER_MS = 60_000;
const AWS_ADVICE =
  "looks like an AWS expression, which ends with the year, but here six fields begin with seconds; remove the year, write * for ?, and write weekdays as names, such as MON";

/** Starts a machine, or publishes an event, at each occurrence of a cron expression. */
export type ScheduleDefinition = {
  readonly name: string;
  /** Five fields, or six with seconds first: `0 3 1 * *`. */
  readonly cron: string;
  /** An IANA name such as `Europe/Berlin`; default `UTC`. */
  readonly timeZone?: string;
  /** The machine's input or the event's data. `scheduledFor` is added: the occurrence in ISO 8601, in the schedule's time zone. */
  readonly input?: JsonObject;
  /**
   * Which missed occurrences run: the `latest`, `all` or none (`skip`). By default the latest runs, and the others become
   * a dead letter, whose replay runs them.
   */
  readonly missed?: (typeof MISSED)[number];
  /** How late an occurrence must be to count as missed; default 60,000. */
  readonly missedAfterMs?: number;
  /** The priority of each run's instance or event. Default: none. */
  readonly priority?: "high" | "low";
} & (
  | {
      /** The id of the machine to start. */
      readonly machine: string;
      /** While the previous run is active: start anyway (`allow`, the default), `skip` the occurrence, or `wait`. */
      readonly overlap?: (typeof OVERLAP)[number];
    }
  | { readonly topic: string; readonly type: string }
);

/** A validated schedule with its defaults filled in, as it is stored. */
export interface Schedule {
  readonly name: string;
  readonly cron: string;
  readonly timeZone: string;
  readonly input: JsonObject;
  readonly missed: (typeof MISSED)[number];
  readonly missedAfterMs: number;
  readonly priority?: Priority;
  readonly overlap: (typeof OVERLAP)[number];
  readonly target: { readonly machine: string } | { readonly topic: string; readonly type: string };
}

export function scheduleOf(definition: ScheduleDefinition): Schedule {
  const { name, cron, timeZone = "UTC", input = {}, missed = "latest" } = definition;
  const { missedAfterMs = DEFAULT_MISSED_AFTER_MS, priority } = definition;
  const common = {
    name,
    cron,
    timeZone,
    input,
    missed,
    missedAfterMs,
    ...(priority && { priority }),
  };
  if ("machine" in definition) {
    const { machine, overlap = "allow" } = definition;
    return { ...common, overlap, target: { machine } };
  }
  const { topic, type } = definition;
  return { ...common, overlap: "allow", target: { topic, type } };
}

/**
 * With `no-wildcard`, each hour in a list such as `30 2,14 * * *` also runs exactly once when daylight saving time
 * starts or ends.
 */
export function cronOf({ cron, timeZone }: Pick<Schedule, "cron" | "timeZone">): Cron {
  return new Cron(cron, { timezone: timeZone, mode: "5-or-6-parts", fixedTimeRule: "no-wildcard" });
}

/** @throws {InvalidProjectError} naming the invalid field */
export function requireSchedules(
  schedules: readonly ScheduleDefinition[],
  topics: ReadonlySet<string>,
  machines: ReadonlySet<string>,
): void {
  for (const [index, definition] of schedules.entries()) {
    const refuse = (field: string, problem: string): never => {
      throw new InvalidProjectError(`schedules[${index}].${field}`, problem);
    };
    const schedule = scheduleOf(definition);
    const { name, target, input, missed, missedAfterMs, overlap } = schedule;
    // Reject unknown options: a misspelling such as `timezone` would otherwise silently mean UTC.
    const unknown = findUnknownOption(definition, [...OPTIONS, ...Object.keys(target)]);
    if (unknown !== undefined) refuse(unknown.option, `is not an option; ${unknown.advice}`);
    requireName(`schedules[${index}].name`, name ?? "");
    if (schedules.findIndex((other) => other.name === name) < index)
      refuse("name", `'${name}' appears twice`);
    if ("machine" in target) {
      if (!machines.has(target.machine)) refuse("machine", "must be the id of one of the machines");
    } else {
      if (target.topic === undefined) refuse("machine", "is required, or else topic and type");
      if (!topics.has(target.topic)) refuse("topic", `'${target.topic}' is not among the topics`);
      if (typeof target.type !== "string" || target.type === "") refuse("type", "is required");
      if ("overlap" in definition) refuse("overlap", "needs a machine, whose runs have an end");
    }
    if (!OVERLAP.includes(overlap)) refuse("overlap", `must be one of ${OVERLAP.join(", ")}`);
    const priorityProblem = findPriorityProblem(definition.priority);
    if (priorityProblem) refuse("priority", priorityProblem);
    if (!MISSED.includes(missed)) refuse("missed", `must be one of ${MISSED.join(", ")}`);
    if (!(Number.isSafeInteger(missedAfterMs) && missedAfterMs >= 1_000))
      refuse("missedAfterMs", `must be an integer of at least 1000, got ${missedAfterMs}`);
    if (typeof input !== "object" || input === null || Array.isArray(input))
      refuse("input", "must be an object");
    try {
      toStoredJson(input, "input of a schedule");
    } catch {
      refuse("input", `must be JSON: ${findNonJson(input, "input")}`);
    }
    if ("scheduledFor" in input) refuse("input.scheduledFor", "is set by the schedule");
    requireTimes(schedule, refuse);
  }
}

function requireTimes(schedule: Schedule, refuse: (field: string, problem: string) => never): void {
  const { cron, timeZone } = schedule;
  try {
    new Intl.DateTimeFormat("en", { timeZone });
  } catch {
    refuse("timeZone", `must be an IANA name such as 'Europe/Berlin', got '${timeZone}'`);
  }
  // Reject colons, because croner would parse such a string as a single date.
  if (typeof cron !== "string" || cron.includes(":")) refuse("cron", "must be a cron expression");
  let next: Date | null = null;
  try {
    next = cronOf(schedule).nextRun();
  } catch (error) {
    const advice = isAwsStyle(cron) ? ` (it ${AWS_ADVICE})` : "";
    refuse("cron", `'${cron}' is invalid: ${(error as Error).message}${advice}`);
  }
  if (next === null) refuse("cron", `'${cron}' never occurs`);
}

/** AWS requires `?` in one of its day fields, the third or the fifth. With seconds first, those are the hour and the month. */
function isAwsStyle(cron: string): boolean {
  const fields = cron.trim().split(/\s+/);
  return fields.length === 6 && (fields[2] === "?" || fields[4] === "?");
}

/** Describe an expression that is valid, but runs at other times than its author expects. */
export function awsCronMistakesOf({ name, cron }: ScheduleDefinition): readonly string[] {
  if (!isAwsStyle(cron)) return [];
  const [second, minute, hour] = cron.trim().replaceAll("?", "*").split(/\s+/);
  const hours = hour === "*" ? "every hour" : `hour ${hour}`;
  return [
    `schedule '${name}' would run at second ${second} of minute ${minute} of ${hours}: '${cron}' ${AWS_ADVICE}`,
  ];
}
