import { Ajv } from "ajv";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { referencesOf } from "../schemas/data-schema.ts";
import { followPointer, partOf } from "../schemas/resolve-schema.ts";
import { type Path, pathOf, pointerOf, startsWith } from "./document-path.ts";
import type { AsyncapiProblem } from "./validate-asyncapi.ts";

interface Located {
  readonly path: Path;
  readonly problem: string;
}

const PROBLEMS_MAX = 20;
const STEPS_MAX = 200;
const UNKNOWN_KEY = /is not expected to be here$/;
const MESSAGE = /\/(?:message|oneOf\/\d+|messages\/[^/]+)$/;
/** The fields of a 2.x message, by their JSON type. */
const MESSAGE_FIELDS = new Map(
  Object.entries({
    string: "schemaFormat contentType messageId summary name title description",
    array: "tags examples traits",
    object: "headers correlationId externalDocs bindings",
    boolean: "deprecated",
    any: "payload",
  }).flatMap(([type, names]) => names.split(" ").map((name) => [name, type] as const)),
);
const SCHEMA =
  /^#\/components\/schemas\/[^/]+|^.*?\/messages?\/(?:.*?\/)??(?:payload|headers)(?=\/|$)/;

/**
 * Pick the most specific of the validator's problems, and locate it where the author wrote it. The validator's own
 * paths lead through references, and often stop at the root of a schema.
 */
export function locateProblem(document: JsonObject, problems: readonly AsyncapiProblem[]): Located {
  const ajv = new Ajv({ strict: false, logger: false });
  const all = problems
    .slice(0, PROBLEMS_MAX)
    .map(({ field, problem }) => ({ path: writtenPath(document, field), problem }));
  const located = String(document.asyncapi).startsWith("2.")
    ? all.map((each) => correctMessageProblem(document, each))
    : all;
  // A misspelt or misplaced key comes first: if it is `schemaFormat`, a valid payload was judged in the wrong format.
  const unknownKey = located.find(
    ({ path, problem }) =>
      UNKNOWN_KEY.test(problem) &&
      !SCHEMA.test(pointerOf(path)) &&
      !located.some((other) => other.path.length > path.length && startsWith(other.path, path)),
  );
  if (unknownKey) return unknownKey;
  return located
    .map(({ path, problem }) => {
      const schema = SCHEMA.exec(pointerOf(path))?.[0];
      return (schema && schemaProblem(document, schema, ajv)) || { path, problem };
    })
    .reduce((best, each) => (each.path.length > best.path.length ? each : best));
}

/**
 * The validator also judges an invalid 2.x message as a `oneOf` of messages, and so calls its valid fields unexpected.
 * Replace such a problem with a field that has the wrong type, or else blame the whole message.
 */
function correctMessageProblem(document: JsonObject, found: Located): Located {
  const path = found.path.slice(0, -1);
  const isField = MESSAGE.test(pointerOf(path)) && MESSAGE_FIELDS.has(found.path.at(-1) ?? "");
  if (!isField || !UNKNOWN_KEY.test(found.problem)) return found;
  for (const [name, value] of Object.entries(partOf(followPointer(document, pointerOf(path))))) {
    const type = MESSAGE_FIELDS.get(name) ?? "any";
    if (type !== "any" && type !== (Array.isArray(value) ? "array" : typeof value))
      return { path: [...path, name], problem: `must be of type ${type}` };
  }
  return { path, problem: "is not a valid message" };
}

/**
 * Convert the validator's dotted `field` to the path at which the author wrote it. Keys may contain dots, so the field
 * is matched against the keys that exist.
 */
export function writtenPath(document: JsonObject, field: string): Path {
  let path: Path = [];
  let rest = `${field}.`;
  for (let step = 0; step < STEPS_MAX; step += 1) {
    const value: JsonValue = followPointer(document, pointerOf(path)) ?? {};
    const { $ref } = partOf(value);
    const [key] = Object.keys(value)
      .filter((each) => rest.startsWith(`${each}.`))
      .sort((a, b) => b.length - a.length);
    if (key !== undefined) {
      path = [...path, key];
      rest = rest.slice(key.length + 1);
    } else if (typeof $ref === "string" && rest !== "") path = pathOf($ref);
    else break;
  }
  return path;
}

function schemaProblem(document: JsonObject, start: string, ajv: Ajv): Located | undefined {
  const pointers = new Set([start]);
  for (const pointer of pointers) {
    const { $schema: _draft, ...schema } = partOf(followPointer(document, pointer));
    if ("schemaFormat" in schema) pointers.add(`${pointer}/schema`);
    const [error] = ajv.validateSchema(schema) ? [] : (ajv.errors ?? []);
    if (error) {
      const allowed: string[] | undefined = error.params.allowedValues;
      const problem = allowed ? `must be one of ${allowed.join(", ")}` : String(error.message);
      return { path: pathOf(pointer + error.instancePath), problem };
    }
    for (const { ref } of referencesOf(schema)) pointers.add(ref);
  }
  return undefined;
}
