import { textWithResults } from "../../kernel/context-texts.ts";
import type { PiecedText } from "../../kernel/pieced-text.ts";
import type { StoredChild } from "./tree-snapshot.ts";

/** The children of a stored actor, by id. */
export type Children = Readonly<Record<string, StoredChild>>;

/**
 * The cached JSON text of the objects that {@link createChildList} made. Caching is safe because stored children are
 * never mutated.
 */
const texts = new WeakMap<object, string>();

/** A set of children that caches each child's JSON text, since a step replaces only a few of them. */
export interface ChildList {
  /** Replace an existing child. */
  replace(id: string, child: StoredChild): void;
  /** A new object with the current children. */
  toObject(): Children;
}

export function createChildList(initial: Children): ChildList {
  const ids = Object.keys(initial);
  const children = Object.values(initial);
  const members = ids.map((id, at) => memberText(id, JSON.stringify(children[at])));
  const places = new Map(ids.map((id, at) => [id, at]));
  return {
    replace(id, child) {
      const at = places.get(id);
      if (at === undefined) throw new Error(`the snapshot has no child '${id}'`);
      children[at] = child;
      members[at] = memberText(id, JSON.stringify(child));
    },
    toObject() {
      // Start without a prototype, so that the object is a hash table from the start and `__proto__` is an ordinary
      // key. Using a spread takes five times as long.
      const object = Object.create(null);
      for (let at = 0; at < ids.length; at += 1) object[ids[at] as string] = children[at];
      texts.set(object, `{${members.join(",")}}`);
      return Object.setPrototypeOf(object, Object.prototype);
    },
  };
}

/** Like `JSON.stringify`, but reuses the cached text of a snapshot's children, or of a saga's results. */
export function jsonTextOf(value: unknown): PiecedText {
  const { children } = (value ?? {}) as { readonly children?: object };
  const known = children === undefined ? undefined : texts.get(children);
  if (known === undefined) return textWithResults(value);
  const members = Object.entries(value as object)
    .filter(([, part]) => part !== undefined)
    .map(([key, part]) => memberText(key, key === "children" ? known : JSON.stringify(part)));
  return `{${members.join(",")}}`;
}

function memberText(key: string, text: string): string {
  return `${JSON.stringify(key)}:${text}`;
}
