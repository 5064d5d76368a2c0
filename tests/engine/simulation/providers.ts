import type { LookupResult, ServiceCall } from "../../../packages/core/src/charts/logic.ts";
import type { Timers } from "../../../packages/core/src/kernel/clock.ts";
import { createBankKeys } from "./bank-keys.ts";
import { createPendingBank, type PendingBank } from "./bank-pending.ts";
import { BEHAVIOURS, type Behaviour, DRAWN_BEHAVIOURS, errorMessageOf } from "./behaviours.ts";
import { placeOf, rootOf } from "./children.ts";
import {
  createDice,
  DELAY_TICKS_MAX,
  type Order,
  type Provider,
  type Step,
  TICK_MS,
} from "./scenario.ts";

const FAULTS = DRAWN_BEHAVIOURS.filter((name) => name !== "succeeds");
const LATE_SUCCESS = {
  behaviour: "succeeds",
  timing: "lateEffect",
  delayTicks: 6,
  obeysSignal: false,
} as const;
/** Timed so that the reply crosses the second copy of a request. */
const LATE_REFUSAL = { ...LATE_SUCCESS, behaviour: "declines", delayTicks: 3 } as const;
const QUEUED = { ...LATE_SUCCESS, timing: "queued", delayTicks: 0 } as const;

/** A worker, as seen by the providers. */
export interface Caller {
  /** Set if the bank decides all of its calls at once. */
  readonly neverPends?: boolean;
  /** The tick in which the worker crashed or stopped. */
  endTick?: number;
  /** Whether it stored the late successes of that tick before it crashed. */
  hasStoredLateSuccesses?: boolean | undefined;
  /** Whether it is another process, so that the providers cannot tell which answers it recorded. */
  readonly isRemote?: boolean;
  readonly lacksLookups?: boolean | undefined;
}

export interface Request {
  readonly order: Order;
  readonly step: Step;
  readonly place: string;
  readonly isCompensation: boolean;
  readonly key: string;
  /** For a compensation, the key that it undoes; otherwise `key`. */
  readonly stepKey: string;
  readonly attempt: number;
  /** For a step with rounds: its round, and the id of the event that brought its card. */
  readonly round?: number | undefined;
  readonly card?: string | undefined;
  readonly tick: number;
  readonly caller: Caller;
  /** The bank changes it when it refuses a pending request. */
  behaviour: Behaviour;
  readonly timing: "prompt" | "lateAnswer" | "lateEffect" | "queued";
  /**
   * The response; absent if none reached the caller. `isLate` means that the call's signal had already been aborted.
   */
  answer?: { readonly tick: number; readonly error?: string; readonly isLate: boolean };
  /** Set if it was sent after the bank had forgotten that its key took effect. A real bank would apply it again. */
  isForgotten?: boolean;
  /** Set once a lookup has asked about its key. */
  isLookedUp?: boolean;
}

/** An entry in a provider's books: a charge, reservation, shipment or incoming payment. */
export interface Entry {
  /** The request's idempotency key, or the id of the payment's event. */
  readonly id: string;
  readonly order: Order;
  readonly step: Step;
  readonly request?: Request;
  /** Whether the request took effect only after its compensation had run. */
  readonly followsCompensation: boolean;
  /** The ids of the entries for the same step that were in effect when this one was made. */
  readonly doubles: readonly string[];
  isUndone: boolean;
  /** What has undone it: one request per compensation key, and operators. */
  undoneBy: readonly (Request | "hand")[];
}

/** A bank, a warehouse and a courier. Each applies an idempotency key once, but the warehouse forgets a key that it has undone. */
export interface Providers extends Pick<PendingBank<Request>, "abort" | "takeWebhooks"> {
  /** Resolves when the provider answers, with the behaviour to pass to `readAnswer`. */
  call(
    caller: Caller,
    order: Order,
    step: Step,
    isCompensation: boolean,
    call: ServiceCall,
  ): Promise<Behaviour>;
  /** Answer a lookup. Unless the providers have recovered, the answer may be late, outdated or an error. */
  lookUp(
    order: Order,
    key: string,
    isCompensation: boolean,
  ): Promise<LookupResult<{ readonly id: string }>>;
  /** Whether a request has left its queue, if it was in one, and has reached its provider. */
  hasReceived(request: Request): boolean;
  /** What the lookups have been answered. */
  readonly lookups: readonly { readonly order: Order; readonly found: string }[];
  receivePayment(order: Order, step: Step, id: string): void;
  undoByHand(entry: Entry): void;
  /** Put an effect that was undone into the books again. */
  repeatByHand(entry: Entry): void;
  /** Whether a request of this order's family has yet to take effect, not counting those in a queue. */
  isBusyWith(order: Order): boolean;
  /** The requests that wait in a queue, oldest first. */
  queued(): readonly Request[];
  /** Perform a queued request and answer it. A call whose worker has gone is dropped with its connection. */
  release(request: Request): void;
  /** Whether every request for this step or compensation is declined, even after `recover`. */
  refusesForGood(order: Order, step: Step, isCompensation: boolean): boolean;
  /** Stop injecting faults: every later request is answered promptly. */
  recover(): void;
  hangNextRequest(order: Order): void;
  /** Whether a request with this key has taken effect, or is about to. */
  hasAccepted(key: string): boolean;
  readonly requests: readonly Request[];
  /** A copy of all ledgers. */
  entries(): readonly Entry[];
}

export function createProviders(seed: number, timers: Timers, tickNow: () => number): Providers {
  const ledgers: Record<Provider, Map<string, Entry>> = {
    bank: new Map(),
    warehouse: new Map(),
    courier: new Map(),
  };
  const compensationKeys = new Set<string>();
  const compensatedIds = new Set<string>();
  const requests: Request[] = [];
  const hanging = new Set<Order>();
  const unapplied = new Set<Request>();
  const queue = new Map<Request, () => void>();
  const keys = createBankKeys<Request>(tickNow, (request) => unapplied.has(request));
  const lookups: { readonly order: Order; readonly key: string; readonly found: string }[] = [];
  const received = new Set<Request>();
  let hasRecovered = false;

  const book = (order: Order, step: Step, id: string, request?: Request): void => {
    const ledger = ledgers[step.provider];
    const followsCompensation = compensatedIds.has(id);
    if (ledger.has(id) && !(step.provider === "warehouse" && ledger.get(id)?.isUndone)) return;
    const doubles = [...ledger.values()]
      .filter((one) => request && !one.isUndone && one.request?.place === request.place)
      .map((one) => one.id);
    const entry = { id, order, step, request, followsCompensation, doubles };
    ledger.set(id, { ...entry, isUndone: false, undoneBy: [] });
  };

  const reverse = ({ provider }: Step, id: string, by: Request | "hand"): void => {
    const entry = ledgers[provider].get(id);
    if (entry === undefined) return;
    entry.isUndone = true;
    entry.undoneBy = [...entry.undoneBy, by];
  };

  const undo = (request: Request, { context }: ServiceCall): void => {
    const { step, key, stepKey } = request;
    if (compensationKeys.has(key)) return;
    compensationKeys.add(key);
    const results = context.results as Record<
      string,
      { id?: string; data?: { id: string } } | null
    >;
    const id = (results[step.name]?.data ?? results[step.name])?.id ?? stepKey;
    compensatedIds.add(id);
    reverse(step, id, request);
  };

  const refusesForGood = (order: Order, step: Step, isCompensation: boolean): boolean => {
    // A step that merely fails its saga needs no repair, so the refusals go to those that stop it.
    const canStop = isCompensation || step.compensation === "none" || step.pauseOn !== undefined;
    const dice = createDice(seed, placeOf(order, step), isCompensation, "for good");
    return canStop && order.refusalRate !== undefined && dice.chance(order.refusalRate);
  };

  /**
   * Pick a request's behaviour from the seed, independently of the order in which different steps are called. Half of
   * the faults persist for three requests.
   */
  const drawBehaviour = (order: Order, step: Step, isCompensation: boolean, canQueue: boolean) => {
    const place = placeOf(order, step);
    const seeds = [seed, place, isCompensation];
    const earlier = requests.filter(
      (one) => one.place === place && one.isCompensation === isCompensation,
    ).length;
    const dice = createDice(
      ...seeds,
      createDice(...seeds).chance(0.5) ? Math.floor(earlier / 3) : earlier,
    );
    // Lower the fault rate for `forEach` items, because otherwise few lists would succeed completely.
    const isItem = place.endsWith("]");
    const faultRate = order.faultRate / (isItem && !isCompensation ? 3 : 1);
    const isFaulty = !hasRecovered && dice.chance(faultRate);
    const isSlow = !hasRecovered && order.isSlow && !isCompensation;
    const drawn = isFaulty ? dice.pick(["prompt", "prompt", "lateAnswer", "lateEffect"]) : "prompt";
    const timing = isSlow ? "lateEffect" : drawn;
    const fails = isFaulty && (drawn === "prompt" || dice.chance(0.5));
    const scripted =
      hasRecovered || isCompensation ? undefined : order.script?.[step.name]?.[earlier];
    if (scripted === "succeedsLate") return LATE_SUCCESS;
    if (scripted === "declinesLate") return LATE_REFUSAL;
    const isRefused = refusesForGood(order, step, isCompensation);
    const { fromTick = 0, untilTick = 0, behaviour: ofOutage } = step.downtime ?? {};
    const planned = tickNow() >= fromTick && tickNow() < untilTick ? ofOutage : scripted;
    const forced = hanging.delete(order) ? "hangs" : isRefused ? "declines" : planned;
    const behaviour = forced ?? (fails ? dice.pick(FAULTS) : "succeeds");
    const delayTicks = timing === "prompt" ? 0 : dice.int(isSlow ? 4 : 1, DELAY_TICKS_MAX);
    const obeysSignal = dice.chance(0.25);
    const queueRate = canQueue && !hasRecovered ? (order.queueRate ?? 0) : 0;
    // Few sagas would reach a compensation if as many steps were queued.
    if (!dice.chance(isCompensation ? queueRate : queueRate / 3))
      return { behaviour, timing, delayTicks, obeysSignal } as const;
    return { ...QUEUED, behaviour: forced ?? QUEUED.behaviour } as const;
  };

  const after = (ticks: number, run: () => void) =>
    ticks === 0 ? run() : void timers.after(ticks * TICK_MS, run);

  const pending = createPendingBank(seed, unapplied, after);

  return {
    abort: pending.abort,
    takeWebhooks: pending.takeWebhooks,
    call: (caller, order, step, isCompensation, call) =>
      new Promise((resolve, reject) => {
        if (caller.endTick !== undefined) return;
        const { idempotencyKey: key, stepIdempotencyKey: stepKey = key, attempt, signal } = call;
        const { timing, delayTicks, obeysSignal, ...drawn } = drawBehaviour(
          order,
          step,
          isCompensation,
          // The warehouse does not honour a key that it has undone, and a real worker does not wait that long.
          !caller.isRemote && step.provider === "bank",
        );
        // A provider decides once per key. An unseen request has made that decision, so a decline would contradict it.
        const isDecided = requests.some(
          (one) => one.key === key && one.behaviour === "resendsUnseen",
        );
        const usual = isDecided && drawn.behaviour === "declines" ? "succeeds" : drawn.behaviour;
        const isRefund = isCompensation && step.keys === "lookup" && !caller.isRemote;
        const sameKey = step.pends ? requests.filter((one) => one.key === key) : [];
        const mayPend = step.pends && timing !== "queued" && !hasRecovered && !caller.neverPends;
        const later = step.pends
          ? pending.treat(key, mayPend ? usual : "fails", sameKey)
          : undefined;
        const behaviour = later ?? (isRefund ? keys.treatRefund(key, usual) : usual);
        const { round, received: card } = call as { round?: number; received?: { id: string } };
        const request: Request = {
          round,
          card: card?.id,
          order,
          step,
          place: placeOf(order, step),
          isCompensation,
          key,
          stepKey,
          attempt,
          caller,
          behaviour,
          timing: behaviour === "pends" ? "lateEffect" : timing,
          tick: tickNow(),
        };
        requests.push(request);
        const does = BEHAVIOURS[behaviour];
        // An abort only rejects the caller's promise; the provider still applies the request.
        if (obeysSignal) signal.addEventListener("abort", () => reject(signal.reason));
        const perform = (): void => {
          received.add(request);
          request.isForgotten =
            keys.receive(request) && step.keys !== undefined && timing !== "queued";
          if (does.takesEffect) unapplied.add(request);
          const apply = (): void => {
            if (!unapplied.delete(request)) return;
            if (isCompensation) undo(request, call);
            else book(order, step, key, request);
          };
          if (behaviour === "pends") pending.accept(request, apply);
          else after(timing === "lateEffect" ? delayTicks : 0, apply);
          after(delayTicks, () => {
            const hasLeft = caller.endTick !== undefined || (obeysSignal && signal.aborted);
            if (does.answer === "none" || hasLeft) return;
            request.answer = {
              tick: tickNow(),
              error: errorMessageOf(behaviour),
              isLate: signal.aborted,
            };
            resolve(behaviour);
          });
        };
        if (timing === "queued") queue.set(request, perform);
        else perform();
      }),
    lookUp: (order, key, isCompensation) =>
      new Promise((resolve, reject) => {
        const dice = createDice(seed, key, lookups.filter((one) => one.key === key).length);
        const fault = hasRecovered
          ? "none"
          : dice.pick(["none", "none", "late", "lags", "fails", "fails"]);
        // A refusal is final, so the bank reports none while a request with the key may still take effect.
        const isQueued = [...queue.keys()].some((one) => one.key === key);
        const found = keys.find(key, fault === "lags");
        const answer =
          found.found === "refused" && isQueued ? ({ found: "nothing" } as const) : found;
        for (const one of requests) if (one.key === key) one.isLookedUp = true;
        lookups.push({ order, key, found: fault === "fails" ? "failure" : answer.found });
        if (answer.found === "refused" && fault === "none") keys.noteRefusalShown(key);
        if (fault === "fails") return reject(new Error("the bank's search is down"));
        after(fault === "late" ? dice.int(1, isCompensation ? 1 : 2) : 0, () => resolve(answer));
      }),
    lookups,
    hasReceived: (request) => received.has(request),
    hasAccepted: (key) =>
      requests.some((one) => one.key === key && BEHAVIOURS[one.behaviour].takesEffect),
    receivePayment: book,
    undoByHand: ({ step, id }) => reverse(step, id, "hand"),
    repeatByHand: ({ step, id }) =>
      void Object.assign(ledgers[step.provider].get(id) ?? {}, { isUndone: false, undoneBy: [] }),
    queued: () => [...queue.keys()],
    release(request) {
      if (request.caller.endTick === undefined) queue.get(request)?.();
      queue.delete(request);
    },
    refusesForGood,
    isBusyWith: (order) => [...unapplied].some((one) => rootOf(one.order) === rootOf(order)),
    hangNextRequest: (order) => void hanging.add(order),
    recover() {
      hasRecovered = true;
    },
    requests,
    entries: () =>
      Object.values(ledgers).flatMap((ledger) => [...ledger.values()].map((one) => ({ ...one }))),
  };
}
