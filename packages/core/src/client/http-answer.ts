import type { JsonObject } from "../kernel/json.ts";
import { readJson } from "../kernel/read-json.ts";
import { type Revival, reviveValue } from "../kernel/stored-value.ts";
import { MaskedFieldError } from "./errors.ts";

/**
 * Parse a response body, restoring the values that `answerJson` listed. Reading a field that it lists as `omitted`
 * throws. Undefined if it is not JSON.
 */
export function parseAnswer(text: string): JsonObject | undefined {
  try {
    const { revive, omitted = [], ...answer } = readJson<JsonObject>(text);
    for (const pointer of omitted as string[]) refuseReading(answer, pointer);
    return revive ? (reviveValue(answer, revive as unknown as Revival[]) as JsonObject) : answer;
  } catch {
    return undefined;
  }
}

/** The field is not enumerable, so the rest of its object can be copied, logged and serialized. */
function refuseReading(answer: object, pointer: string): void {
  // Not `pointerNames`, whose module would add 500 bytes to the client's bundle.
  const names = pointer
    .split("/")
    .slice(1)
    .map((name) => name.replaceAll("~1", "/").replaceAll("~0", "~"));
  const key = String(names.pop());
  const holder = names.reduce(
    (part, name) => Object.getOwnPropertyDescriptor(part, name)?.value,
    answer,
  );
  Object.defineProperty(holder, key, {
    configurable: true,
    get() {
      throw new MaskedFieldError(pointer);
    },
    set(value) {
      Object.defineProperty(this, key, {
        value,
        writable: true,
        enumerable: true,
      });
    },
  });
}
