import type { InputReport } from "./input-report.ts";

/** How long a loss stays among the engine's problems after a worker has last found one. */
export const LOSS_LISTED_MS = 86_400_000;

/** The status of an input (a dead-letter source or an intake), combined across all workers. */
export interface InputStatus extends Pick<InputReport, "kind" | "name" | "isOptional"> {
  readonly project: string;
  /** The kind of broker; null until a worker has reported on the input. */
  readonly broker: string | null;
  readonly queue: string | null;
  /**
   * `reading` if any live worker reads the input. `unknown` while its workers are starting, or run a version too old to
   * report.
   */
  readonly state: InputReport["state"] | "no-worker";
  readonly lastSuccessAt: Date | null;
  /** The last read error. It is kept after the input recovers. */
  readonly lastError: { readonly message: string; readonly at: Date } | null;
  /** Set if a live worker fails because it has no seal key with which to keep a message as a dead letter. */
  readonly needsSealKey?: boolean;
  /**
   * How long no worker has been able to read the input. Null unless the state is `failing` or `missing`; also null for
   * an optional queue that has never existed.
   */
  readonly failingMs: number | null;
  /** Messages in the queue; null if currently unknown. */
  readonly depth: number | null;
  /** The number of messages still to be imported. Null if `depth` is unknown or also counts imported messages. */
  readonly backlog: number | null;
  /** Messages that the broker deleted unread, as found by live and recently stopped workers. Absent if there are none. */
  readonly expired?: number;
  /** Time since a worker last found such messages. Absent if that worker runs 0.8.0 or older. */
  readonly expiredAgoMs?: number;
  /** Set if messages may have been lost at that time, because the input's exchange had been deleted. */
  readonly mayHaveLost?: boolean;
  /** Messages that an intake has stored without a subject. Set only if none of the workers that read it has found one. */
  readonly withoutSubject?: number;
  /** Set if every live worker reports that an intake has never received a message. See `InputReport`. */
  readonly silentSinceMs?: number;
  /** For how long timers have been waiting for an intake that is behind. */
  readonly timersHeldMs?: number;
  /** Set if timers wait, and the intake has made no progress for a minute. */
  readonly isStalled?: boolean;
  /** Time since a live or recently stopped worker fired a timer that had stopped waiting for the intake. */
  readonly timersFiredAgoMs?: number;
  /** The numbers of live workers that can and cannot read the input. */
  readonly workers: { readonly reading: number; readonly failing: number };
}

/** A worker's last report. */
export interface WorkerInputs {
  readonly project: string;
  readonly isAlive: boolean;
  /** The worker's report on each input; null if the worker has not reported. */
  readonly inputs: readonly InputReport[] | null;
  readonly at: Date;
  /** The database's time. */
  readonly now: Date;
}

/** A dead-letter source that a project's current revision declares. */
export interface DeclaredSource {
  readonly project: string;
  readonly name: string;
  readonly readAt: Date | null;
}

type Identity = Pick<InputStatus, "project" | "kind" | "name">;
type Seen = InputReport & Omit<WorkerInputs, "inputs">;

/**
 * When workers report different states, the earliest in this list wins: one reading worker is enough, and a worker that
 * should be reading outranks a paused one.
 */
const PRECEDENCE = ["reading", "missing", "failing", "unknown", "paused"] as const;

/**
 * The statuses of the declared sources, the inputs that live workers report, and the intakes of a stopped project's
 * last worker.
 *
 * @param workers - newest report first
 */
export function inputStatusesOf(
  declared: readonly DeclaredSource[],
  workers: readonly WorkerInputs[],
): readonly InputStatus[] {
  const keyOf = ({ project, kind, name }: Identity) => JSON.stringify([project, kind, name]);
  const listed = new Map<string, Identity & { readonly readAt?: Date | null }>();
  const seen = new Map<string, Seen[]>();
  for (const { inputs, ...worker } of workers) {
    const ofProject = workers.filter(({ project }) => project === worker.project);
    const isLast = !ofProject.some(({ isAlive }) => isAlive) && ofProject[0]?.inputs === inputs;
    for (const input of inputs ?? []) {
      const report = { ...input, ...worker };
      seen.set(keyOf(report), [...(seen.get(keyOf(report)) ?? []), report]);
      if (worker.isAlive || (isLast && input.kind === "intake")) listed.set(keyOf(report), report);
    }
  }
  for (const source of declared) {
    const identity = { ...source, kind: "source" } as const;
    listed.set(keyOf(identity), identity);
  }
  const hasSilentWorker = (project: string) =>
    workers.some((one) => one.project === project && one.isAlive && one.inputs === null);
  return [...listed]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([key, input]) => statusOf(input, seen.get(key) ?? [], hasSilentWorker(input.project)));
}

function statusOf(
  { project, kind, name, readAt }: Identity & { readonly readAt?: Date | null },
  seen: readonly Seen[],
  hasSilentWorker: boolean,
): InputStatus {
  const live = seen.filter(({ isAlive }) => isAlive);
  const inState = (...states: readonly string[]) =>
    live.filter(({ state }) => states.includes(state));
  const [best] = PRECEDENCE.flatMap((state) => inState(state));
  const state = best?.state ?? (hasSilentWorker ? "unknown" : "no-worker");
  const failing = inState("failing", "missing");
  const described = best ?? seen[0];
  const lastSuccessAt = latest([readAt, ...seen.map((one) => timeOf(one, one.readAgoMs))]);
  const [lastError = null] = (failing.length > 0 ? failing : seen)
    .flatMap((one) => (one.error ? [{ ...one.error, at: before(one, one.error.agoMs) }] : []))
    .map(({ message, at }) => ({ message, at }))
    .sort((one, other) => other.at.getTime() - one.at.getTime());
  const failingMs = failing.map((one) => {
    const since = latest([before(one, one.failingMs ?? 0), lastSuccessAt]) ?? one.at;
    return Math.max(0, one.now.getTime() - since.getTime());
  });
  const isAwaited = described?.isOptional === true && lastSuccessAt === null;
  const isBroken = state === "failing" || (state === "missing" && !isAwaited);
  const isSilent = live.length > 0 && live.every((one) => one.silentSinceMs !== undefined);
  const depth = best?.depth ?? null;
  return {
    project,
    kind,
    name,
    broker: described?.broker ?? null,
    queue: described?.queue ?? null,
    isOptional: described?.isOptional,
    state,
    lastSuccessAt,
    lastError,
    ...(failing.some((one) => one.needsSealKey) && { needsSealKey: true }),
    failingMs: isBroken ? Math.max(...failingMs) : null,
    depth,
    backlog: state === "paused" || described?.countsImported ? null : depth,
    ...lossOf(seen),
    ...timersOf(seen),
    ...withoutSubjectOf(inState("reading")),
    ...(isSilent && { silentSinceMs: best?.silentSinceMs }),
    workers: { reading: inState("reading").length, failing: failing.length },
  };
}

function withoutSubjectOf(reading: readonly Seen[]): Pick<InputStatus, "withoutSubject"> {
  const withoutSubject = reading.reduce((sum, one) => sum + (one.withoutSubject ?? 0), 0);
  return withoutSubject === 0 || reading.some((one) => one.hasFoundSubject)
    ? {}
    : { withoutSubject };
}

function lossOf(
  seen: readonly Seen[],
): Pick<InputStatus, "expired" | "expiredAgoMs" | "mayHaveLost"> {
  const counts = seen.map((one) => one.expired ?? 0);
  const expired = seen.some((one) => one.isExpiredFoundByAll)
    ? Math.max(...counts)
    : counts.reduce((sum, count) => sum + count, 0);
  const ages = agesOf(seen, "expiredAgoMs");
  return {
    ...(expired > 0 && { expired }),
    ...(ages.length > 0 && { expiredAgoMs: Math.min(...ages) }),
    ...(seen.some((one) => one.mayHaveLost) && { mayHaveLost: true }),
  };
}

function timersOf(
  seen: readonly Seen[],
): Pick<InputStatus, "timersHeldMs" | "isStalled" | "timersFiredAgoMs"> {
  const held = seen.flatMap(({ isAlive, timersHeldMs }) => (isAlive && timersHeldMs) || []);
  const fired = agesOf(seen, "timersFiredAgoMs");
  return {
    ...(held.length > 0 && { timersHeldMs: Math.max(...held) }),
    ...(seen.some((one) => one.isAlive && one.isStalled) && { isStalled: true }),
    ...(fired.length > 0 && { timersFiredAgoMs: Math.min(...fired) }),
  };
}

/** The current ages of something that workers have reported. */
function agesOf(seen: readonly Seen[], field: "expiredAgoMs" | "timersFiredAgoMs"): number[] {
  return seen.flatMap(({ now, at, [field]: agoMs }) =>
    agoMs === undefined ? [] : now.getTime() - at.getTime() + agoMs,
  );
}

function before({ at }: Seen, agoMs: number): Date {
  return new Date(at.getTime() - agoMs);
}

function timeOf(report: Seen, agoMs: number | undefined): Date | null {
  return agoMs === undefined ? null : before(report, agoMs);
}

function latest(times: readonly (Date | null | undefined)[]): Date | null {
  const known = times.flatMap((time) => (time ? [time.getTime()] : []));
  return known.length === 0 ? null : new Date(Math.max(...known));
}
