import type { AnyStateMachine } from "xstate";

const INSTANCE_OF = /\binstanceof\s+(?:[\w$]+\.)*([\w$]+)/g;

/** The names that follow `instanceof` in a machine's guards, actions and mappers. Functions that they call are not searched. */
export function testedClassesOf(machine: AnyStateMachine): readonly string[] {
  return functionsOf(machine).flatMap((code) =>
    [...Function.prototype.toString.call(code).matchAll(INSTANCE_OF)].map(([, name = ""]) => name),
  );
}

/**
 * Whether a machine has a `raise` or `sendTo` with a delay. Actions created inside `enqueueActions` are not detected.
 */
export function hasDelayedAction(machine: AnyStateMachine): boolean {
  return functionsOf(machine).some((code) => "delay" in code && code.delay !== undefined);
}

function functionsOf({ config, implementations }: AnyStateMachine): readonly object[] {
  const { actions, guards, delays } = implementations;
  const parts = new Set<unknown>([config, actions, guards, delays]);
  for (const part of parts) {
    if (Object(part) !== part || ArrayBuffer.isView(part)) continue;
    // Search the properties too, because built-in actions and guards hold the user's functions as properties.
    for (const [key, { value }] of Object.entries(Object.getOwnPropertyDescriptors(part))) {
      if (!["src", "prototype", "meta", "schemas", "types"].includes(key)) parts.add(value);
    }
  }
  return [...parts].filter((part) => typeof part === "function");
}
