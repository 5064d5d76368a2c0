import { InvalidConfigError } from "../kernel/errors.ts";

/** @throws {InvalidConfigError} unless `value` is an integer of at least 1 */
export function requireCount(setting: string, value: number): void {
  if (Number.isInteger(value) && value >= 1) return;
  throw new InvalidConfigError(setting, `must be an integer of at least 1, got ${String(value)}`);
}

/** @throws {InvalidConfigError} unless `value` is an integer of at least 1, or `Infinity` for no limit */
export function requireLimit(setting: string, value: number): void {
  if (value !== Number.POSITIVE_INFINITY) requireCount(setting, value);
}

/** @throws {InvalidConfigError} unless `value` is a positive number of milliseconds, or 0 with `mayBeZero` */
export function requireDuration(setting: string, value: number, mayBeZero = false): void {
  if (Number.isFinite(value) && (mayBeZero ? value >= 0 : value > 0)) return;
  const bound = mayBeZero ? "at least 0" : "more than 0";
  throw new InvalidConfigError(setting, `must be ${bound} milliseconds, got ${String(value)}`);
}

/** @throws {InvalidConfigError} unless `value` is one of `allowed` */
export function requireOneOf(setting: string, value: string, allowed: readonly string[]): void {
  if (allowed.includes(value)) return;
  throw new InvalidConfigError(
    setting,
    `must be one of ${allowed.join(", ")}, got '${String(value)}'`,
  );
}
