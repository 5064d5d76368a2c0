import type { JsonObject } from "../kernel/json.ts";
import { NotDurableError, storeValue } from "../kernel/stored-value.ts";

/**
 * The fields of an unmasked response as JSON. `revive` lists the parts that JSON cannot hold, such as dates and
 * bigints.
 */
export function answerJson(fields: Readonly<Record<string, unknown>>): object {
  const present = Object.fromEntries(
    Object.entries(fields).filter(([, value]) => value !== undefined),
  );
  try {
    const { json, revive } = storeValue(present, { owner: "the answer" });
    return revive.length === 0 ? present : { ...(json as JsonObject), revive };
  } catch (error) {
    // A JSON chart's context may be nested more deeply than `storeValue` allows. It is JSON already, so return it
    // unchanged.
    if (error instanceof NotDurableError) return present;
    throw error;
  }
}
