import type { AddedField } from "../charts/added-fields.ts";
import { ROOT_MACHINE } from "../charts/xstate/loaded-machine.ts";
import { cloneJson, isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import type { Revival } from "../kernel/stored-value.ts";
import type { StoredActor } from "./actors/tree-snapshot.ts";

/** Fill in the initial values of added context fields wherever the root or a child machine lacks them. */
export function withAddedContext(
  snapshot: JsonValue,
  fields: readonly AddedField[] = [],
): JsonValue {
  if (fields.length === 0) return snapshot;
  return fillActor(
    snapshot as unknown as StoredActor,
    ROOT_MACHINE,
    fields,
  ) as unknown as JsonValue;
}

function fillActor(
  actor: StoredActor,
  name: string | undefined,
  fields: readonly AddedField[],
): StoredActor {
  if (name === undefined || actor.status !== "active") return actor;
  const filled = fields.filter(({ machine }) => machine === name).reduce(fillField, actor);
  if (actor.children === undefined) return filled;
  const children = Object.entries(actor.children).map(([id, child]) => [
    id,
    { ...child, snapshot: fillActor(child.snapshot, child.machine, fields) },
  ]);
  return { ...filled, children: Object.fromEntries(children) };
}

function fillField(actor: StoredActor, { path, json, revive }: AddedField): StoredActor {
  const { revive: before = [] } = actor;
  // Check `revive` too, because a field that holds `undefined` appears only there and not in the JSON context.
  const isSet = before.some(([at]) => at.join() === ["context", ...path].join());
  const context = isSet ? undefined : withField(actor.context, path, json);
  if (context === undefined) return actor;
  const added = revive.map((revival): Revival => {
    const [at, kind, facts] = revival;
    if (kind !== "object" || typeof facts.class !== "number") return revival;
    return [at, kind, { ...facts, class: facts.class + before.length }];
  });
  return { ...actor, context, ...(added.length === 0 ? {} : { revive: [...before, ...added] }) };
}

/**
 * A copy of `holder` with the field at this path added from `source`. Undefined if the field already exists, or if its
 * parent object does not.
 */
function withField(
  holder: JsonValue | undefined,
  [key = "", ...rest]: readonly string[],
  source: JsonValue | undefined,
): JsonObject | undefined {
  if (!isJsonObject(holder) || !isJsonObject(source)) return undefined;
  if (rest.length === 0)
    return Object.hasOwn(holder, key) ? undefined : { ...holder, ...cloneJson(source) };
  const inner = withField(holder[key], rest, source[key]);
  return inner && { ...holder, [key]: inner };
}
