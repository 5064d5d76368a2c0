import type { Actor } from "../access/actor.ts";

/**
 * How often a stream's actor is rechecked. A stream outlives a sign-out by at most this interval plus the one second
 * for which actors are cached.
 */
const RECHECK_INTERVAL_MS = 2_000;

/** A request's actor, and a function that looks the actor up again. */
interface ActorSource {
  readonly actor: Actor | undefined;
  readonly findActor: () => Promise<Actor | undefined>;
}

interface Entitlement {
  readonly signal: AbortSignal;
  readonly end: () => void;
}

/**
 * An abort signal for long-lived streams. It aborts with the request, or when the user is signed out or disabled or
 * their rights change. One query checks all streams of a process; see `createKnownActors`. The stream continues while
 * the database is unreachable.
 *
 * @returns the signal, and `end` to stop checking
 */
export function whileEntitled(
  { actor, findActor }: ActorSource,
  request: AbortSignal | undefined,
  everyMs: number = RECHECK_INTERVAL_MS,
): Entitlement {
  const hasChanged = async () => rightsOf(await findActor()) !== rightsOf(actor);
  return untilRevoked(hasChanged, request, everyMs);
}

/** Like {@link whileEntitled}, for any check. All streams run theirs at the same time. */
export function untilRevoked(
  isRevoked: () => Promise<boolean>,
  request: AbortSignal | undefined,
  everyMs: number = RECHECK_INTERVAL_MS,
): Entitlement {
  const revoked = new AbortController();
  let isChecking = false;

  const recheck = async (): Promise<void> => {
    if (isChecking) return;
    isChecking = true;
    try {
      if (await isRevoked()) revoked.abort();
    } catch {
      // ignore the error; the check is retried at the next interval
    } finally {
      isChecking = false;
    }
  };
  let timer: NodeJS.Timeout | undefined;
  const scheduleNext = () => {
    timer = setTimeout(
      () => {
        scheduleNext();
        void recheck();
      },
      untilNext(everyMs, performance.now()),
    );
    timer.unref?.();
  };
  scheduleNext();
  return {
    signal: request === undefined ? revoked.signal : AbortSignal.any([request, revoked.signal]),
    end: () => clearTimeout(timer),
  };
}

/** The time to the next multiple of the interval. This aligns all streams, so that they share one query. */
function untilNext(everyMs: number, nowMs: number): number {
  return Math.ceil(everyMs - (nowMs % everyMs));
}

/** A comparable fingerprint of everything that determines what an actor may see. */
function rightsOf(actor: Actor | undefined): string | undefined {
  if (actor === undefined) return undefined;
  const { id, sessionId, role, permissions, machines, mustEnrol } = actor;
  return JSON.stringify([id, sessionId, role, permissions, machines, mustEnrol]);
}
