import { InvalidConfigError } from "../kernel/errors.ts";
import type { OutboxStorage } from "./outbox-storage.ts";

const OPERATIONS = [
  "claim",
  "renew",
  "complete",
  "handBack",
  "retry",
  "deadLetter",
  "stats",
  "purge",
] as const satisfies readonly (keyof OutboxStorage)[];

/**
 * Check that a store implements every operation that relays and queues need. There is no fallback for a store without
 * claims, since it would give the same messages to several relays.
 *
 * @throws {InvalidConfigError} naming the missing operations
 */
export function requireStorage(storage: OutboxStorage): void {
  const missing = OPERATIONS.filter((name) => typeof storage?.[name] !== "function");
  if (missing.length > 0) throw new InvalidConfigError("storage", `lacks ${missing.join(", ")}`);
}

/** @throws {InvalidConfigError} unless `given` is a function */
export function requireFunction(setting: string, given: unknown): void {
  if (typeof given === "function") return;
  throw new InvalidConfigError(setting, `must be a function, got ${typeof given}`);
}
