import { durationMsOf, textOf } from "./arguments.ts";
import type { Invocation } from "./command.ts";
import { UsageError } from "./errors.ts";

/** The options with which `project check` tries the code on recorded data. */
export const PREVIEW_OPTIONS = {
  history: { type: "string" },
  save: { type: "boolean" },
  "dead-letters": { type: "boolean" },
} as const;

export const PREVIEW_HELP = {
  history:
    "run the steps of this period (such as 30d) again on this code, and exit with 3 if any differ; includes --dead-letters",
  save: "with --history: store each group of affected instances, for the console and bulk actions",
  "dead-letters": "report which open dead letters would succeed with this code",
};

export interface PreviewRequest {
  /** Undefined for dead letters only. */
  readonly periodMs: number | undefined;
  readonly saves: boolean;
}

/**
 * Undefined if no preview was asked for.
 *
 * @throws {UsageError} if the options cannot be used
 */
export function previewRequestOf(options: Invocation["options"]): PreviewRequest | undefined {
  const saves = options.save === true;
  if (options.history === undefined) {
    if (saves) throw new UsageError("--save needs --history");
    return options["dead-letters"] === true ? { periodMs: undefined, saves } : undefined;
  }
  const periodMs = durationMsOf("--history", textOf(options, "history") ?? "");
  if (periodMs === 0) throw new UsageError("--history must be longer than 0, such as 30d");
  return { periodMs, saves };
}
