import { exponentialDelayMs, sleep } from "@sagascope/core/internal";

/** A running part of the local stack, such as Postgres, the worker or the console. */
export interface RunningPart {
  /** Resolves to how the part exited, such as `exit code 1` or `signal SIGKILL`. Never rejects. */
  readonly ended: Promise<string>;
  /** Ask the part to stop, and wait until it has. */
  stop(): Promise<void>;
}

/** Describes a part that will not be restarted. */
export interface GivenUp {
  /** How the part last exited. */
  readonly how: string;
  /** How many times the part exited within {@link DEATHS_WITHIN_MS}. */
  readonly deaths: number;
}

/** A part that is restarted when it exits unexpectedly. */
export interface SupervisedPart {
  /**
   * Resolves when the part will no longer be restarted, or to undefined if it exited after `signal` was aborted. Never
   * rejects.
   */
  readonly givenUp: Promise<GivenUp | undefined>;
  /** Stop the part, even if it is being restarted. */
  stop(): Promise<void>;
}

export interface KeepOptions {
  readonly name: string;
  readonly start: (signal: AbortSignal) => Promise<RunningPart>;
  /** Abort to prevent further restarts. */
  readonly signal: AbortSignal;
  /** Whether a restart is currently allowed. */
  readonly mayRestart: () => boolean;
  /** Called for each unexpected exit and each restart. */
  readonly note: (text: string) => void;
}

/**
 * A part that exits this many times within `DEATHS_WITHIN_MS` is not restarted, because its failure is not transient.
 */
const DEATHS_MAX = 5;
const DEATHS_WITHIN_MS = 60_000;
/** The first restart is almost immediate. The delay then doubles, so a crash loop stays cheap. */
const RESTART_BACKOFF = { baseMs: 500, factor: 2, maxMs: 8_000 };

/**
 * Restart a part whenever it exits unexpectedly, until it has exited {@link DEATHS_MAX} times within {@link
 * DEATHS_WITHIN_MS}. A failed start counts as an exit.
 */
export function keepRunning(first: RunningPart, options: KeepOptions): SupervisedPart {
  const { name, start, signal, mayRestart, note } = options;
  let part = first;
  let starting: Promise<RunningPart> | undefined;
  let deathsAtMs: number[] = [];

  const restart = async (): Promise<string> => {
    try {
      starting = start(signal);
      part = await starting;
    } catch (error) {
      return error instanceof Error ? error.message : String(error);
    }
    if (!signal.aborted) note(`${name} was restarted`);
    return part.ended;
  };
  const keep = async (): Promise<GivenUp | undefined> => {
    for (let how = await part.ended; !signal.aborted; how = await restart()) {
      const nowMs = performance.now();
      deathsAtMs = [...deathsAtMs.filter((atMs) => nowMs - atMs < DEATHS_WITHIN_MS), nowMs];
      const deaths = deathsAtMs.length;
      if (!mayRestart() || deaths >= DEATHS_MAX) return { how, deaths };
      const waitMs = exponentialDelayMs(RESTART_BACKOFF, deaths);
      note(`${name} exited unexpectedly (${how}) and will restart in ${waitMs / 1_000} s`);
      await sleep(waitMs, { signal });
      if (signal.aborted) break;
    }
    return undefined;
  };
  return {
    givenUp: keep(),
    async stop() {
      await starting?.catch(() => undefined); // wait for a restart in progress, so that the new part is the one stopped
      await part.stop();
    },
  };
}
