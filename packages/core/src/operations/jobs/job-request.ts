import type { JsonObject } from "../../kernel/json.ts";
import { isDate } from "../../kernel/realm.ts";
import { redactErrorText } from "../../kernel/redaction/redactor.ts";
import {
  isBulkAction,
  type JobKind,
  type JobSettings,
  type JobState,
  type LetterFilter,
  type SelectionPurpose,
} from "../../ports/replay-jobs.ts";
import type { AuditEntry } from "../../ports/step-commit.ts";
import { ReplayRefusedError } from "../errors.ts";

const REASON_CHARACTERS_MAX = 1_000;
const IDS_MAX = 10_000;
const TEXT_CHARACTERS_MAX = 1_024;
const PARALLEL_MAX = 1_000;
const RATE_MIN = 0.01;
const RATE_MAX = 100_000;
const DEFAULT_PARALLEL = 32;
const DEFAULT_CANARY = 5;
const CANARY_WAIT_MS_MAX = 86_400_000;
const DEFAULT_PAUSE_SHARE = 0.2;

/** A request to start a job. */
export interface JobRequest extends Partial<Omit<JobSettings, "actor">> {
  readonly selectionId: string;
  /** The selection's hash, which ensures that exactly the previewed selection is replayed. */
  readonly hash: string;
  /** The intended action. If given, a selection frozen for a different action is refused. */
  readonly kind?: JobKind;
  readonly actor: string;
}

/**
 * A job's settings with defaults applied: a dry run, a canary of 5, a concurrency of 32, and a pause when more than 20%
 * fail.
 *
 * @throws {ReplayRefusedError} naming the invalid setting, or if a real job has no reason
 */
export function jobSettingsOf(request: JobRequest): JobSettings {
  const { dryRun = true, force = false, actor, ratePerSecond } = request;
  const { parallel = DEFAULT_PARALLEL } = request;
  // A dry run changes nothing, so it needs no canary, and it should report every failure instead of pausing.
  const canary = dryRun ? 0 : (request.canary ?? DEFAULT_CANARY);
  const pauseShare = dryRun ? 1 : (request.pauseShare ?? DEFAULT_PAUSE_SHARE);
  const reason = checkedReason("replay-job", request.reason, !dryRun);
  requireWithin("canary", canary, 0, Number.MAX_SAFE_INTEGER);
  const { canaryWaitMs } = request;
  if (canaryWaitMs !== undefined)
    requireWithin("canaryWaitMs", canaryWaitMs, 0, CANARY_WAIT_MS_MAX);
  requirePace({ parallel, ratePerSecond });
  if (!(pauseShare >= 0 && pauseShare <= 1)) {
    throw refused(`pauseShare must be between 0 and 1, got ${pauseShare}`);
  }
  const rate = ratePerSecond === undefined ? {} : { ratePerSecond };
  const wait = canaryWaitMs === undefined ? {} : { canaryWaitMs };
  const old = request.includeOldKeys ? { includeOldKeys: true } : {};
  const settings = { dryRun, force, actor, canary, parallel, pauseShare };
  return { ...settings, ...rate, ...wait, ...old, ...reason };
}

/** A job's concurrency and rate limit. */
export interface JobPace {
  /** Dead letters in flight at once; undefined leaves it unchanged. */
  readonly parallel?: number;
  /** Dead letters per second; null removes the limit, undefined leaves it unchanged. */
  readonly ratePerSecond?: number | null;
}

/** @throws {ReplayRefusedError} naming the setting that is out of range */
export function requirePace({ parallel, ratePerSecond }: JobPace): void {
  if (parallel !== undefined) requireWithin("parallel", parallel, 1, PARALLEL_MAX);
  if (ratePerSecond === undefined || ratePerSecond === null) return;
  if (ratePerSecond >= RATE_MIN && ratePerSecond <= RATE_MAX) return;
  throw refused(`ratePerSecond must be between ${RATE_MIN} and ${RATE_MAX}, got ${ratePerSecond}`);
}

/**
 * The kind of job that a selection was frozen for.
 *
 * @throws {ReplayRefusedError} if the selection was frozen for a different purpose
 */
export function jobKindOf(
  purpose: SelectionPurpose | JobKind | "preview",
  meant?: JobKind,
): JobKind {
  const isMeant = meant === undefined || meant === purpose;
  if (isBulkAction(purpose)) {
    if (isMeant) return purpose;
    throw refused(`the selection is of instances, and was frozen for the action '${purpose}'`);
  }
  if (purpose === "preview")
    throw refused(
      "the selection is a saved preview, without an action: use it as a filter of 'instances select'",
    );
  if (isMeant && (purpose === "replay" || purpose === "resolve" || purpose === "lookup"))
    return purpose;
  throw refused(
    `the selection was frozen to ${purpose} its dead letters: preview it again for a job`,
  );
}

/** The real (not dry-run) job that is already processing a selection. */
export interface RunningJob {
  readonly id: string;
  readonly actor: string;
}

/** The error message for a second attempt to start a job on the same selection. */
export function selectionInUseMessage(other: RunningJob | undefined): string {
  const by = other === undefined ? "" : ` by ${other.actor}, as job ${other.id}`;
  return `replay-job: this selection is already being processed${by}`;
}

/**
 * Trim, mask and validate a reason for storage.
 *
 * @throws {ReplayRefusedError} if a required reason is missing, or the reason is too long
 */
export function checkedReason(
  what: string,
  given: string | undefined,
  isRequired = true,
  Refusal: new (message: string) => Error = ReplayRefusedError,
): { readonly reason?: string } {
  // An operator may paste a secret by accident, so the reason is masked before it is stored.
  const reason = redactErrorText(given?.trim() ?? "");
  if (isRequired && reason === "") throw new Refusal(`${what}: a reason is required`);
  if (reason.length > REASON_CHARACTERS_MAX) {
    const problem = `the reason must be at most ${REASON_CHARACTERS_MAX} characters`;
    throw new Refusal(`${what}: ${problem}, got ${reason.length}`);
  }
  return reason === "" ? {} : { reason };
}

/** @throws {ReplayRefusedError} if a filter has too many ids, overlong text or an invalid date */
export function requireFilter(filter: LetterFilter): void {
  for (const [name, value] of Object.entries(filter)) {
    if (Array.isArray(value) && value.length > IDS_MAX) {
      throw refused(`${name} must be at most ${IDS_MAX}, got ${value.length}: narrow the filter`);
    }
    if (typeof value === "string" && value.length > TEXT_CHARACTERS_MAX) {
      throw refused(`${name} must be at most ${TEXT_CHARACTERS_MAX} characters`);
    }
    if (isDate(value) && Number.isNaN(value.getTime())) {
      throw refused(`${name} must be a time`);
    }
  }
}

/** A filter in the form stored with its selection. Id lists are reduced to their lengths. */
export function filterJson({
  ids,
  exceptIds,
  capturedFrom,
  capturedBefore,
  ...texts
}: LetterFilter): JsonObject {
  return {
    ...(texts as JsonObject),
    ...(ids === undefined ? {} : { ids: ids.length }),
    ...(exceptIds === undefined ? {} : { exceptIds: exceptIds.length }),
    ...(capturedFrom === undefined ? {} : { capturedFrom: capturedFrom.toISOString() }),
    ...(capturedBefore === undefined ? {} : { capturedBefore: capturedBefore.toISOString() }),
  };
}

/** The changes that an operator can make to an unfinished job. */
export const JOB_CHANGES = ["pause", "resume", "cancel"] as const;
export type JobChange = (typeof JOB_CHANGES)[number];

/** The allowed source states and the target state of each change. */
export const JOB_CHANGE_STATES = {
  pause: { from: ["running"], to: "paused" },
  resume: { from: ["paused"], to: "running" },
  cancel: { from: ["running", "paused"], to: "cancelled" },
} as const satisfies Record<
  JobChange,
  { readonly from: readonly JobState[]; readonly to: JobState }
>;

/** The audit entry for an action on a job. */
export function jobAudit(
  job: { readonly id: string },
  entry: { readonly actor: string; readonly reason?: string; readonly outcome: string },
  detail: JsonObject,
): AuditEntry {
  return { action: "replay-job", target: `replay job ${job.id}`, ...entry, detail };
}

function requireWithin(name: string, value: number, min: number, max: number): void {
  if (Number.isSafeInteger(value) && value >= min && value <= max) return;
  throw refused(`${name} must be a whole number from ${min} to ${max}, got ${value}`);
}

function refused(problem: string): ReplayRefusedError {
  return new ReplayRefusedError(`replay-job: ${problem}`);
}
