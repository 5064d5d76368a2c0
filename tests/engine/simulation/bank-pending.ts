// The requests that the bank accepts at once and decides later, and the webhooks with which it reports on them.
import type { Behaviour } from "./behaviours.ts";
import { createDice, DELAY_TICKS_MAX } from "./scenario.ts";

/** By how many ticks the webhooks of a decision miss it: they are lost, on time, doubled, early or late. */
const WEBHOOKS = [[], [0], [0], [0, 0, 1], [-1], [-7, 0], [2]];

interface Keyed {
  readonly key: string;
  behaviour: Behaviour;
}

export interface PendingBank<Request extends Keyed> {
  /**
   * How the bank treats a request of a step that `pends`.
   *
   * @param earlier - the earlier requests with its key
   * @returns undefined if it is treated like any other
   */
  treat(key: string, drawn: Behaviour, earlier: readonly Request[]): Behaviour | undefined;
  /** Begin to process a request whose behaviour is `pends`. */
  accept(request: Request, apply: () => void): void;
  /** Refuse the undecided request with this key, unless it is one that cannot be stopped. */
  abort(key: string): void;
  /** The requests whose webhooks have arrived since the last call. */
  takeWebhooks(): readonly Request[];
}

/** @param unapplied - the requests that have yet to take effect */
export function createPendingBank<Request extends Keyed>(
  seed: number,
  unapplied: Set<Request>,
  after: (ticks: number, run: () => void) => void,
): PendingBank<Request> {
  const accepted = new Map<string, Request>();
  const webhooks: Request[] = [];
  const refuse = (request: Request | undefined): void => {
    if (request && unapplied.delete(request)) request.behaviour = "pendsThenRefuses";
  };
  return {
    treat(key, drawn, earlier) {
      const first = accepted.get(key);
      // A repeat gets the stored answer, and has no effect of its own.
      if (first !== undefined) return "pendsThenRefuses";
      const isFresh = earlier.length === 0 && drawn === "succeeds";
      return isFresh && createDice(seed, key, "pends").chance(0.7) ? "pends" : undefined;
    },
    accept(request, apply) {
      const dice = createDice(seed, request.key, "decision");
      const ticks = dice.int(1, DELAY_TICKS_MAX);
      accepted.set(request.key, request);
      after(ticks, dice.chance(0.15) ? () => refuse(request) : apply);
      for (const offset of dice.pick(WEBHOOKS))
        after(Math.max(0, ticks + offset), () => webhooks.push(request));
    },
    abort(key) {
      if (createDice(seed, key, "abort").chance(0.6)) refuse(accepted.get(key));
    },
    takeWebhooks: () => webhooks.splice(0),
  };
}
