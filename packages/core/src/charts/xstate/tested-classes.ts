import type { AnyStateMachine } from "xstate";

const INSTANCE_OF = /\binstanceof\s+(?:[\w$]+\.)*([\w$]+)/g;

/** The names that follow `instanceof` in a machine's guards, actions and mappers. Functions that they call are not searched. */
export function testedClassesOf({ config, implementations }: AnyStateMachine): readonly string[] {
  const { actions, guards, delays } = implementations;
  const parts = new Set<unknown>([config, actions, guards, delays]);
  const names: string[] = [];
  for (const part of parts) {
    if (Object(part) !== part || ArrayBuffer.isView(part)) continue;
    if (typeof part === "function") {
      for (const [, name = ""] of Function.prototype.toString.call(part).matchAll(INSTANCE_OF)) {
        names.push(name);
      }
    }
    // Built-in actions and guards hold the user's functions as properties.
    for (const [key, { value }] of Object.entries(Object.getOwnPropertyDescriptors(part))) {
      if (!["src", "prototype", "meta", "schemas", "types"].includes(key)) parts.add(value);
    }
  }
  return names;
}
