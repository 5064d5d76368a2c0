import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { type ChartProblems, joinPath } from "./chart-problems.ts";
import { isRecord } from "./parse-values.ts";

/** Entering a state with this tag publishes an event with the whole context. */
export const PUBLISH_TAG = "publish";

/** The last part of the type of the event that a saga publishes instead of `failed`, if it is undone after its completion. */
export const UNDONE_ENDING = "undone";

/** The fields of a saga's context that its end event carries, besides the results that it names. */
export const END_EVENT_FIELDS = [
  "input",
  "compensated",
  "skipped",
  "error",
  "cancellation",
] as const;

/** The steps whose results a saga's final state publishes; undefined if a state publishes the whole context. */
export function publishedResultsOf(
  state: { readonly meta?: JsonObject } | undefined,
): readonly string[] | undefined {
  const names = state?.meta?.publishResults;
  return Array.isArray(names) ? names.map(String) : undefined;
}

/** A transition's parsed `meta.publish`, before `true` is resolved to an event type. */
export type PublishDeclaration =
  | { readonly kind: "none" }
  /** `meta.publish` is `true`: the event type is derived from the transition's target. */
  | { readonly kind: "derived" }
  /** The event type is given explicitly. Without `fields` or `dataFrom`, the event has no data. */
  | {
      readonly kind: "typed";
      readonly type: string;
      readonly fields?: readonly string[];
      readonly dataFrom?: string;
    };

const SHAPE = 'must be true, an event type or {"type": …, "data": [fields]}';

/** Read a `meta.publish` that has passed `checkPublish`. */
export function readPublish(publish: JsonValue | undefined): PublishDeclaration {
  if (publish === undefined || publish === null || publish === false) return { kind: "none" };
  if (typeof publish === "string") return { kind: "typed", type: publish };
  if (!isRecord(publish)) return { kind: "derived" };
  const type = String(publish.type);
  if (typeof publish.dataFrom === "string")
    return { kind: "typed", type, dataFrom: publish.dataFrom };
  if (publish.data === undefined || publish.data === null) return { kind: "typed", type };
  return { kind: "typed", type, fields: publish.data as readonly string[] };
}

/** Reject a malformed `meta.publish` at parse time; at run time it would silently publish nothing. */
export function checkPublish(publish: unknown, path: string, problems: ChartProblems): void {
  if (publish === undefined || publish === null || typeof publish === "boolean") return;
  if (typeof publish === "string") {
    if (publish === "") problems.add(path, "must not be an empty event type");
    return;
  }
  if (!isRecord(publish)) {
    problems.add(path, SHAPE);
    return;
  }
  checkPublishObject(publish, path, problems);
}

function checkPublishObject(
  publish: Record<string, unknown>,
  path: string,
  problems: ChartProblems,
): void {
  if (typeof publish.type !== "string") problems.add(path, SHAPE);
  else if (publish.type === "") {
    problems.add(joinPath(path, "type"), "must not be an empty event type");
  }
  const { data, dataFrom } = publish;
  const isFieldList = Array.isArray(data) && data.every((field) => typeof field === "string");
  if (data !== undefined && data !== null && !isFieldList) {
    problems.add(joinPath(path, "data"), "must be a list of context field names");
  }
  if (dataFrom !== undefined && (typeof dataFrom !== "string" || isFieldList)) {
    problems.add(joinPath(path, "dataFrom"), "must be a context field name, without data");
  }
  for (const key of Object.keys(publish)) {
    if (!["type", "data", "dataFrom"].includes(key))
      problems.add(joinPath(path, key), "unknown key");
  }
}
