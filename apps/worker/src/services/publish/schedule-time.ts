import type { ScheduleTime } from "@sagascope/core";
import { parseDurationOption, parseInstantOption } from "../../cli/arguments.ts";
import { UsageError } from "../../cli/errors.ts";

/** An absolute time must include its zone, because local time differs between machines. */
const INSTANT = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)$/;

/**
 * The publication time given by `--delay` or `--at`; undefined means immediately.
 *
 * @throws {UsageError} if both are given, or one is invalid
 */
export function scheduleTimeOf({
  delay,
  at,
}: {
  readonly delay?: string;
  readonly at?: string;
}): ScheduleTime | undefined {
  if (delay !== undefined && at !== undefined) {
    throw new UsageError("--delay and --at cannot be used together");
  }
  if (delay !== undefined) return { delayMs: parseDurationOption("--delay", delay) };
  if (at === undefined) return undefined;
  if (INSTANT.test(at)) return { deliverAt: parseInstantOption("--at", at) };
  throw new UsageError(`--at must be a time with its zone, 2026-03-01T10:00:00Z, got '${at}'`);
}
