import { createHash } from "node:crypto";
import type { Runtime, Session } from "node:inspector";
import { runInThisContext } from "node:vm";

/** Maximum depth of wrappers and objects to inspect. */
const DEPTH_MAX = 4;
const PARTS_MAX = 50;
const HANDOVER = "sagascope.closure";

/**
 * Hash functions so that they can be identified across processes. The hash covers the source text and, for closures
 * from the same wrapper, the captured values that differ between them. Without Node's inspector, such closures get the
 * same hash.
 */
export function identitiesOf(functions: readonly unknown[]): readonly string[] {
  const sources = functions.map(String);
  return distinguish(functions, DEPTH_MAX).map((text, at) =>
    createHash("sha256")
      .update(text || (sources[at] ?? ""))
      .digest("base64url")
      .slice(0, 12),
  );
}

/**
 * Describe each value in just enough detail to distinguish it from the other values. Minimal detail makes it unlikely
 * that a description includes data that differs between processes.
 */
function distinguish(values: readonly unknown[], depth: number): readonly string[] {
  if (new Set(values).size === 1) return values.map(() => "");
  const heads = values.map((value) => (isObject(value) ? "object" : String(value)));
  const texts = [...heads];
  for (const head of depth === 0 ? [] : new Set(heads)) {
    const places = [...heads.keys()].filter((at) => heads[at] === head);
    const count = new Set(places.map((at) => values[at])).size;
    if (count === 1) continue;
    const parts = places.map((at) => partsOf(values[at]));
    for (const name of namesOf(parts)) {
      if (new Set(places.map((at) => texts[at])).size >= count) break;
      const column = parts.map((part) => part.get(name));
      const below = distinguish(column, depth - 1);
      if (new Set(below).size === 1) continue;
      for (const [nth, at] of places.entries()) texts[at] += ` ${below[nth]}`;
    }
  }
  return texts;
}

/**
 * The names of all fields or captured variables in `parts`. Those that hold functions sort first, because functions are
 * the same in every process.
 */
function namesOf(parts: readonly ReadonlyMap<string, unknown>[]): readonly string[] {
  const names = [...new Set(parts.flatMap((part) => [...part.keys()]))].slice(0, PARTS_MAX);
  const rankOf = (name: string) =>
    ["string", "function"].indexOf(typeof parts.find((part) => part.has(name))?.get(name));
  return names.sort((one, other) => rankOf(other) - rankOf(one));
}

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

/** The fields of plain data, or the captured variables that a function references. Getters are not called. */
function partsOf(value: unknown): ReadonlyMap<string, unknown> {
  const fieldsOf = (object: object) =>
    Object.entries(Object.getOwnPropertyDescriptors(object)).map(
      ([name, field]) => [name, field.value] as const,
    );
  if (typeof value !== "function") {
    const isData = Array.isArray(value) || (isObject(value) && value.constructor === Object);
    return new Map(isData ? fieldsOf(value) : []);
  }
  const { "[[Scopes]]": scopes = [], ...bound } = internalsOf(value);
  const mentioned = new Set(String(value).match(/[\w$]+/g));
  const captured = Array.from(scopes)
    .filter(({ description }) => description !== "Global")
    .reverse()
    .flatMap(({ object }) => fieldsOf(object).filter(([name]) => mentioned.has(name)));
  return new Map([...captured, ...Object.entries(bound)]);
}

interface Internals {
  /** The function's scopes, innermost first. */
  readonly "[[Scopes]]"?: ArrayLike<{ readonly description: string; readonly object: object }>;
}

/**
 * Read a function's internal properties, such as its captured scopes, through an inspector session, because JavaScript
 * itself cannot read a closure. The session is in-thread and synchronous, and opens no port.
 */
function internalsOf(run: unknown): Internals {
  const main = runInThisContext("globalThis") as typeof globalThis & Record<symbol, unknown>;
  const key = Symbol.for(HANDOVER);
  const found = {};
  let session: Session | undefined;
  try {
    main[key] = { run, found };
    session = new (main.process.getBuiltinModule("node:inspector").Session)();
    session.connect();
    const [runId, foundId] = ["run", "found"].map((name) => {
      const expression = `globalThis[Symbol.for("${HANDOVER}")].${name}`;
      return post<Runtime.EvaluateReturnType>(session, "evaluate", { expression })?.result.objectId;
    });
    const { internalProperties = [] } =
      post<Runtime.GetPropertiesReturnType>(session, "getProperties", {
        objectId: runId,
        ownProperties: true,
      }) ?? {};
    for (const { name, value } of internalProperties) {
      if (!/Scopes|Target|Bound/.test(name) || value?.objectId === undefined) continue;
      post(session, "callFunctionOn", {
        objectId: foundId,
        functionDeclaration: "function (name, value) { this[name] = value; }",
        arguments: [{ value: name }, { objectId: value.objectId }],
      });
    }
  } catch {
    // The runtime has no inspector, or its permission model forbids it.
  } finally {
    session?.disconnect();
    delete main[key];
  }
  return found;
}

function post<Result>(
  session: Session | undefined,
  method: string,
  params: object,
): Result | undefined {
  let answer: Result | undefined;
  session?.post(`Runtime.${method}`, params, (_error, result) => {
    answer = result as Result | undefined;
  });
  return answer;
}
