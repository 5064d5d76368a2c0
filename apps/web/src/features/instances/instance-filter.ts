import {
  FILTER_STATUSES,
  OUTCOME_TEXTS,
  OUTCOMES,
  SHOWN_STATUS_TEXTS,
} from "@sagascope/core/internal/status";
import { exactRangeOf, exactRangeWords } from "@/lib/time-range.ts";
import type { UrlParams } from "@/lib/use-url-params.ts";
import type { RouterInputs } from "@/trpc/react.tsx";

type ListInput = RouterInputs["instances"]["list"];

export type InstanceFilter = ListInput["filter"];

/** A pagination cursor: the page starts after this instance. */
export type Cursor = NonNullable<ListInput["cursor"]>;

/** Sort order by start time. */
export type Order = NonNullable<ListInput["order"]>;

type Choice<Value extends string> = readonly { readonly value: Value; readonly label: string }[];

/** The options of the `is` filter. */
export const STATUS_CHOICES = FILTER_STATUSES.map((value) => ({
  value,
  label: SHOWN_STATUS_TEXTS[value].label,
}));

/**
 * The options of the `phase` filter, which are the stored phases. Links and saved views from earlier releases filter by
 * them.
 */
export const PHASES = [
  { value: "running", label: "Phase: running" },
  { value: "compensating", label: "Phase: compensating" },
  { value: "completed", label: "Phase: completed" },
  { value: "compensated", label: "Phase: compensated" },
  { value: "failed", label: "Phase: failed" },
  { value: "cancelled", label: "Phase: cancelled" },
] as const satisfies Choice<NonNullable<InstanceFilter["phase"]>>;

/**
 * The options of the `status` filter, which are the values of the stored `status` column. Each covers several display
 * statuses.
 */
export const STATUSES = [
  { value: "active", label: "In flight" },
  { value: "done", label: "Reached a final state" },
  { value: "cancelled", label: "Cancelled or terminated" },
] as const satisfies Choice<NonNullable<InstanceFilter["status"]>>;

/** The options for filtering by start time. */
export const AGES = [
  { value: "under-15m", label: "Started in the last 15 minutes" },
  { value: "under-1h", label: "Started in the last hour" },
  { value: "under-1d", label: "Started in the last day" },
  { value: "under-7d", label: "Started in the last 7 days" },
  { value: "over-1h", label: "Older than an hour" },
  { value: "over-1d", label: "Older than a day" },
  { value: "over-7d", label: "Older than 7 days" },
] as const satisfies Choice<NonNullable<InstanceFilter["age"]>>;

/** The options for filtering by end time. */
export const ENDED = [
  { value: "15m", label: "Ended in the last 15 minutes" },
  { value: "1h", label: "Ended in the last hour" },
  { value: "24h", label: "Ended in the last 24 hours" },
  { value: "7d", label: "Ended in the last 7 days" },
] as const satisfies Choice<NonNullable<InstanceFilter["ended"]>>;

/** The options of the `attention` filter. The list offers only `letters`; links and saved views may use the others. */
export const ATTENTIONS = [
  { value: "stuck", label: "Stuck" },
  { value: "overdue", label: "With late work" },
  { value: "letters", label: "With dead letters" },
] as const satisfies Choice<NonNullable<InstanceFilter["attention"]>>;

const OUTCOME_CHOICES = OUTCOMES.map((value) => ({ value, label: OUTCOME_TEXTS[value].label }));

/** The filters that only the links of a machine's report set. */
export const REPORT_PARAMS = ["outcome", "reached", "stoppedAt", "reason"] as const;

/** The URL parameters that filter the list. */
export const FILTER_PARAMS = [
  "q",
  "field",
  "value",
  "machine",
  "version",
  "state",
  "is",
  "status",
  "phase",
  "age",
  "from",
  "before",
  "ended",
  "endedBy",
  "unknownAt",
  ...REPORT_PARAMS,
  "attention",
  "preview",
  "failure",
  "retrying",
  "lookups",
] as const satisfies readonly (keyof InstanceFilter)[];

/** Parse the filter from the URL, ignoring unknown values. */
export function filterOf(url: Pick<UrlParams, "get">): InstanceFilter {
  const machine = url.get("machine");
  return {
    machine,
    version: machine && url.get("version"), // a version is meaningless without a machine
    state: url.get("state"),
    q: url.get("q"),
    field: url.get("field"),
    value: url.get("value"),
    is: choiceOf(STATUS_CHOICES, url.get("is")),
    phase: choiceOf(PHASES, url.get("phase")),
    status: choiceOf(STATUSES, url.get("status")),
    age: choiceOf(AGES, url.get("age")),
    ...exactRangeOf(url),
    ended: choiceOf(ENDED, url.get("ended")),
    endedBy: url.get("endedBy"),
    unknownAt: machine && url.get("unknownAt"),
    outcome: choiceOf(OUTCOME_CHOICES, url.get("outcome")),
    reached: url.get("reached"),
    stoppedAt: url.get("stoppedAt"),
    reason: url.get("reason"),
    attention: choiceOf(ATTENTIONS, url.get("attention")),
    preview: url.get("preview"),
    failure: url.get("failure"),
    retrying: url.get("retrying"),
    lookups: url.get("lookups"),
  };
}

export function orderOf(url: Pick<UrlParams, "get">): Order {
  return url.get("order") === "oldest" ? "oldest" : "newest";
}

/** Whether any filter is set. */
export function isNarrowed(filter: InstanceFilter): boolean {
  return Object.values(filter).some((value) => value !== undefined);
}

/** Describe the filter, such as `machine fulfil, phase completed`, for the message shown when no instances match. */
export function describeInstanceListFilter(filter: InstanceFilter): string {
  return FILTER_PARAMS.flatMap((name) => {
    const value = filter[name];
    if (value === undefined) return [];
    if (name === "q") return [`subject “${value}”`];
    if (name === "field") return [];
    if (name === "failure") return ["one group of step failures"];
    if (name === "endedBy") return ["one failed compensation"];
    if (name === "unknownAt") return [`an unknown outcome of ${value}`];
    if (name === "outcome") return `outcome ${labelsOf(OUTCOME_CHOICES, value)}`;
    if (name === "stoppedAt") return [`stopped at ${value}`];
    if (name === "reason") return ["one reason from the report"];
    if (name === "retrying") return ["one group of retries"];
    if (name === "lookups") return ["one group of failing lookups"];
    if (name === "preview") return ["the saved deploy preview"];
    if (name === "value") return [`${filter.field ?? "any field"} “${value}”`];
    if (name === "age" || name === "ended") return labelsOf([...AGES, ...ENDED], value);
    if (name === "from" || name === "before")
      return `started ${exactRangeWords({ [name]: value })}`;
    if (name === "attention") return labelsOf(ATTENTIONS, value);
    if (name === "status") return labelsOf(STATUSES, value);
    if (name === "is") return `status ${labelsOf(STATUS_CHOICES, value)}`;
    return [`${name} ${value}`];
  }).join(", ");
}

function labelsOf(choices: Choice<string>, chosen: string): string[] {
  return choices.filter(({ value }) => value === chosen).map(({ label }) => label.toLowerCase());
}

/** Serialize a cursor as one URL parameter. */
export function writeCursor({ at, machineId, subject }: Cursor): string {
  return [at, machineId, subject].map(encodeURIComponent).join("/");
}

/** Parse the output of `writeCursor`. Invalid input gives undefined, meaning the first page. */
export function readCursor(text: string | undefined): Cursor | undefined {
  const parts = text?.split("/");
  if (parts?.length !== 3) return undefined;
  try {
    const [at = "", machineId = "", subject = ""] = parts.map(decodeURIComponent);
    return INSTANT.test(at) && machineId && subject ? { at, machineId, subject } : undefined;
  } catch {
    return undefined;
  }
}

const INSTANT = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z$/;

function choiceOf<Value extends string>(
  choices: Choice<Value>,
  text: string | undefined,
): Value | undefined {
  return choices.find(({ value }) => value === text)?.value;
}
