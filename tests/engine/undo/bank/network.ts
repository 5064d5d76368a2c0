// The unreliable network between the sagas and the bank.
import type { ManualClock } from "../../../../packages/core/src/testing/kit/manual-clock.ts";
import { lostAnswer, refusal } from "../../sagas/forward-shop.ts";
import { createDice } from "../../simulation/scenario.ts";
import type { Books, Request } from "./books.ts";
import type { Order, Scenario } from "./scenario.ts";

/** Longer than a call's default timeout. */
const LATE_MS = 45_000;
const FAULTS = ["lostRequest", "lostResponse", "lateReply", "lateEffect", "slowReply"] as const;

export interface Network {
  send(request: Request, round?: number): Promise<{ readonly id: string }>;
  /** Whether a request of this order, or its reply, is still on its way. */
  isBusyWith(order: string): boolean;
  recover(): void;
}

export function createNetwork(
  { seed, orders }: Scenario,
  books: Books,
  clock: ManualClock,
  nowMs: () => number,
): Network {
  const delayed = new Set<Request>();
  let hasRecovered = false;

  /** Half of the faults last for as many requests as a call has attempts. */
  const drawFault = ({ kind, order, place }: Request, faultRate: number) => {
    const seeds = [seed, order, place, kind];
    const count = books.requests.filter(
      (one) => one.order === order && one.place === place && one.kind === kind,
    ).length;
    const dice = createDice(...seeds, createDice(...seeds).chance(0.5) ? count >> 1 : count);
    if (hasRecovered || kind === "notice") return undefined;
    if (!dice.chance(kind === "refund" ? faultRate : faultRate / 2)) return undefined;
    return kind === "refund" && dice.chance(0.25) ? "refusal" : dice.pick(FAULTS);
  };

  const delay = (request: Request, ms: number, answer: () => string) =>
    new Promise<string>((resolve) => {
      delayed.add(request);
      clock.after(ms, () => {
        delayed.delete(request);
        resolve(answer());
      });
    });

  return {
    async send(request, round) {
      const { kind, order, rank, key } = request;
      const { faultRate, declinedStage } = orders.find(({ subject }) => subject === order) as Order;
      const isDeclined = kind === "charge" && (rank === declinedStage || round === 1);
      const fault = isDeclined ? undefined : drawFault(request, faultRate);
      const hasFailed = (isDeclined && round === undefined) || fault !== undefined;
      books.requests.push({ ...request, atMs: nowMs(), hasFailed });
      if (isDeclined || (fault === "refusal" && !books.remembers(key))) throw refusal;
      if (fault === "lostRequest") throw lostAnswer;
      if (fault === "lateEffect")
        return { id: await delay(request, LATE_MS, () => books.apply(request)) };
      const id = books.apply(request);
      if (fault === "lostResponse") throw lostAnswer;
      if (fault === "lateReply") await delay(request, LATE_MS, () => id);
      if (fault === "slowReply") await delay(request, LATE_MS / 2, () => id);
      return { id };
    },
    isBusyWith: (order) => [...delayed].some((request) => request.order === order),
    recover() {
      hasRecovered = true;
    },
  };
}
