import type { AnyStateMachine } from "xstate";

/** An arrow function whose whole body is an object literal. */
const RETURNS_LITERAL = /^[^=]*=>\s*\(\s*\{([\s\S]*)\}\s*\)$/;
/** A string, or an innermost pair of brackets. */
const NESTED = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`[^`]*`|[([{][^()[\]{}"'`]*[)\]}]/;
const PROPERTY = /^\s*([\w$]+)\s*(?::|$)/;

/** The context fields that a machine's actions set. Undefined if an action computes which fields it sets. */
export function assignedFieldsOf({
  config,
  implementations,
}: AnyStateMachine): readonly string[] | undefined {
  const lists = functionsIn(
    [{ ...config, context: undefined }, implementations.actions],
    new Set(),
  ).map(fieldsSetBy);
  return lists.includes(undefined) ? undefined : [...new Set(lists.flatMap((list) => list ?? []))];
}

function fieldsSetBy(action: object): readonly string[] | undefined {
  const { type, assignment } = action as { readonly type?: string; readonly assignment?: object };
  if (type === "xstate.enqueueActions") return undefined;
  if (type !== "xstate.assign" || assignment === undefined) return [];
  return typeof assignment === "function"
    ? returnedKeysOf(String(assignment))
    : Object.keys(assignment);
}

function returnedKeysOf(source: string): readonly string[] | undefined {
  let body = RETURNS_LITERAL.exec(source)?.[1];
  if (body === undefined) return undefined;
  while (NESTED.test(body)) body = body.replace(NESTED, "#");
  const properties = body.split(",").filter((one) => one.trim() !== "");
  const keys = properties.flatMap((one) => PROPERTY.exec(one)?.[1] ?? []);
  return keys.length === properties.length ? keys : undefined;
}

/** The functions of a machine's configuration, without those of its child machines. */
function functionsIn(value: unknown, seen: Set<unknown>): readonly object[] {
  if (typeof value === "function") return [value];
  if (typeof value !== "object" || value === null) return [];
  if (seen.has(value) || "__xstatenode" in value) return [];
  seen.add(value);
  return Object.values(value).flatMap((part) => functionsIn(part, seen));
}
