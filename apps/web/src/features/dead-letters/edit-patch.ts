import { parseTagged, stringifyTagged, taggedDigits } from "@sagascope/core/internal/json-text";
import { findMasks } from "@sagascope/core/internal/masks";
import type { RouterInputs } from "@/trpc/react.tsx";

/** A JSON Patch (RFC 6902) operation. */
export interface EditStep {
  readonly op: "add" | "replace" | "remove";
  readonly path: string;
  readonly value?: unknown;
  /** For each mask in `value`, the path of the original value that it stands for. */
  readonly masks?: readonly { readonly at: string; readonly from: string }[];
}

/** The patch as the server's input type. */
export type Edit = RouterInputs["deadLetters"]["editAndReplay"]["edit"];

/** The editor's parsed content, or its parse error. */
export type EditedData =
  | { readonly kind: "data"; readonly value: unknown }
  | { readonly kind: "problem"; readonly problem: string };

/** The versions of an edited dead letter's message. */
export const VERSIONS = [
  { value: "edited", label: "Edited" },
  { value: "original", label: "Original" },
] as const;

export type Version = (typeof VERSIONS)[number]["value"];

/** The editable parts of a dead letter. */
export interface Editable {
  readonly path: "/data" | "/body";
  /** Undefined for a message whose body is not shown as JSON. */
  readonly data: unknown;
  /** The headers that can be removed. */
  readonly headers: readonly string[];
}

/** An envelope's data, or an imported message's JSON body and headers. */
export function editableOf(letter: {
  readonly source: string;
  readonly envelope: unknown;
}): Editable {
  const { data, body, headers } = (letter.envelope ?? {}) as Fields;
  if (letter.source !== "external") return { path: "/data", data: data ?? {}, headers: [] };
  return {
    path: "/body",
    data: isObject(body) || Array.isArray(body) ? body : undefined,
    headers: isObject(headers) ? Object.keys(headers) : [],
  };
}

/** The step that removes a header from an imported message. */
export function headerRemoval(name: string): EditStep {
  return { op: "remove", path: `/headers/${escapePointer(name)}` };
}

export function parseData(text: string): EditedData {
  try {
    return { kind: "data", value: parseTagged(text) };
  } catch (error) {
    return { kind: "problem", problem: error instanceof Error ? error.message : "invalid JSON" };
  }
}

/**
 * Computes a JSON Patch whose paths all refer to `before`. Masks must have labels (see `labelData`): two bare masks are
 * equal whatever they hide.
 *
 * @param path - the JSON Pointer of the compared values
 */
export function patchOf(before: unknown, after: unknown, path = "/data"): readonly EditStep[] {
  if (isObject(before) && isObject(after)) return objectPatch(before, after, path);
  if (Array.isArray(before) && Array.isArray(after))
    return (findMasks(before).length > 0 ? alignedPatch : listPatch)(before, after, path);
  return isSame(before, after) ? [] : [{ op: "replace", path, value: after }];
}

type Fields = Readonly<Record<string, unknown>>;

function objectPatch(before: Fields, after: Fields, path: string): readonly EditStep[] {
  const at = (name: string) => `${path}/${escapePointer(name)}`;
  return [
    ...Object.keys(before)
      .filter((name) => !Object.hasOwn(after, name))
      .map((name) => ({ op: "remove" as const, path: at(name) })),
    ...Object.entries(after).flatMap(([name, value]) =>
      Object.hasOwn(before, name)
        ? patchOf(before[name], value, at(name))
        : [{ op: "add" as const, path: at(name), value }],
    ),
  ];
}

function listPatch(
  before: readonly unknown[],
  after: readonly unknown[],
  path: string,
): readonly EditStep[] {
  const shared = Math.min(before.length, after.length);
  return [
    ...after.slice(0, shared).flatMap((value, at) => patchOf(before[at], value, `${path}/${at}`)),
    ...after.slice(shared).map((value) => ({ op: "add" as const, path: `${path}/-`, value })),
    // Remove from the end, so that earlier removals do not shift the remaining indexes.
    ...before
      .slice(shared)
      .map((_value, at) => ({ op: "remove" as const, path: `${path}/${shared + at}` }))
      .reverse(),
  ];
}

/** Pairs items by their first mask, so that removing or inserting one leaves the others untouched. */
function alignedPatch(
  before: readonly unknown[],
  after: readonly unknown[],
  path: string,
): readonly EditStep[] {
  const identityOf = (item: unknown) => findMasks(item)[0]?.text ?? stringifyTagged(item);
  const [olds, news] = [before.map(identityOf), after.map(identityOf)];
  const distance = (identities: readonly string[], start: number, wanted = "") => {
    const found = identities.indexOf(wanted, start);
    return found < 0 ? Number.POSITIVE_INFINITY : found - start;
  };
  const perItem: (readonly EditStep[])[] = [];
  for (let from = 0, to = 0; from < olds.length || to < news.length; ) {
    const at = `${path}/${from}`;
    const insertions = distance(news, to, olds[from]);
    const removals = distance(olds, from, news[to]);
    const isPair = insertions === 0 || !Number.isFinite(Math.min(insertions, removals));
    if (from < olds.length && to < news.length && isPair) {
      perItem.push(patchOf(before[from++], after[to++], at));
    } else if (from < olds.length && removals <= insertions) {
      perItem.push([{ op: "remove", path: at }]);
      from += 1;
    } else {
      perItem.push([{ op: "add", path: at, value: after[to++] }]);
    }
  }
  // Last item first, so that no step shifts the index of a later one.
  return perItem.reverse().flat();
}

function isObject(value: unknown): value is Fields {
  return (
    typeof value === "object" &&
    value !== null &&
    !Array.isArray(value) &&
    taggedDigits(value) === undefined
  );
}

function isSame(one: unknown, other: unknown): boolean {
  return stringifyTagged(one) === stringifyTagged(other);
}

/** Escapes `~` and `/`, which are special in a JSON Pointer (RFC 6901). */
export function escapePointer(name: string): string {
  return name.replaceAll("~", "~0").replaceAll("/", "~1");
}
