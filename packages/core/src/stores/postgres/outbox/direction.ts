import { InvalidConfigError } from "../../../kernel/errors.ts";

/** `received` from outside, or `published` by a machine or application. */
export type Direction = "received" | "published";

/** @throws {InvalidConfigError} unless the value is a {@link Direction} */
export function requireDirection(direction: unknown): void {
  if (direction === "received" || direction === "published") return;
  throw new InvalidConfigError(
    "direction",
    `must be "published" or "received", got ${JSON.stringify(direction)}`,
  );
}
