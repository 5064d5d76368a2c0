import { seededDraw } from "../../../packages/core/src/sagas/retry-logic.ts";
import type { Death } from "../delivery/mortal-engine.ts";
import type { Behaviour } from "./behaviours.ts";

/**
 * The length of a simulation tick. Every simulated action happens on a tick, and deadlines fall halfway between ticks,
 * so that no action coincides with a deadline.
 */
export const TICK_MS = 10_000;
/** Upper bound on provider delays and timeouts. */
export const DELAY_TICKS_MAX = 7;
/** How long the bank keeps the keys of a step with `keys`. It exceeds the lag of a lookup and the wait for its answer together. */
export const KEY_LIFETIME_TICKS = 4.2;
/** The deadline of a pending call. The bank takes longer for some. */
export const PENDING_TICKS = 5.5;
/** The concurrency of every `forEach`. Every generated `forEach` has more items than this. */
export const ITEM_CONCURRENCY = 2;
/** The rate of the limit that all sagas share. */
export const LIMITED_CALLS_PER_TICK = 4;
const START_TICK_MAX = 70;
const SAGAS = 8;
/** Compensation modes for request steps. Each entry adds one saga that has requests, a sleep and conditions. */
const REQUEST_COMPENSATIONS = ["afterSuccess", "alsoOnFailure", "none"] as const;
const COMPENSATIONS = [
  "afterSuccess",
  "alsoOnFailure",
  "afterSuccess",
  "alsoOnFailure",
  "afterSuccess",
  "none",
  "afterSuccess",
];

export type Provider = "bank" | "warehouse" | "courier";

/** A call or request to a provider, a wait for a payment, or a sleep of `timeoutMs`. */
export interface Step {
  readonly name: string;
  readonly provider: Provider;
  readonly timeoutMs: number | undefined;
  readonly attempts: number;
  readonly keyPerAttempt: boolean;
  readonly compensation: "none" | "afterSuccess" | "alsoOnFailure";
  readonly compensationAttempts: number;
  /** Whether the step has a `when` condition. */
  readonly isConditional?: boolean;
  readonly isReadOnly?: boolean;
  readonly isRequest?: boolean;
  /** For an item, the name of its `forEach`. */
  readonly group?: string;
  readonly isPivot?: boolean;
  readonly pauseOn?: "retryable-error" | "any-error";
  /** The `maxElapsedMs` of a step whose `attempts` are infinite. */
  readonly retryForMs?: number;
  readonly tolerate?: { readonly count?: number; readonly share?: number };
  /** Whether a wait accepts several events, computes its timeout, and continues after it. */
  readonly continuesOnTimeout?: boolean;
  /** Whether the step and its compensation count towards the limit that all sagas share. */
  readonly isLimited?: boolean;
  /** The saga that the step runs instead of calling its provider. */
  readonly child?: Saga;
  /** Whether the step is left out of an effect's place, because it exists only where steps are wrapped in a child. */
  readonly isWrapping?: boolean;
  /** For a child of an XState machine: whether its failure leads to a dead-letter state. */
  readonly stopsMachine?: boolean;
  /** Set if the bank forgets the keys of this step and its compensation, with what the step declares for that. */
  readonly keys?: "lifetime" | "lookup";
  /** Whether the bank may finish the step and its compensation later. Needs `keys: "lookup"`. */
  readonly pends?: boolean;
  readonly continueOn?: "refusal" | "any-error";
  readonly rounds?: number;
  /** The call that runs between two rounds. It is in no stage. */
  readonly notify?: Step;
  /** For a call with rounds: how long it waits for another card after a refusal. */
  readonly cardWaitMs?: number;
  /** Whether the end of `cardWaitMs` starts the next round, instead of failing the saga. */
  readonly goesOnWithoutCard?: boolean;
  /** For a call with rounds that takes no card: how long it waits after a refusal. */
  readonly pauseMs?: number;
  /** The `continueOn` step that must have been refused for this one to run. */
  readonly fallbackOf?: string;
  /** For a sleep: replaces the function that computes its end. */
  readonly until?: () => number;
  /** The ticks in which every request for this step or its compensation meets the same fault. */
  readonly downtime?: Ticks & { readonly behaviour: Behaviour };
}

/** From `fromTick`, and until before `untilTick`. */
interface Ticks {
  readonly fromTick: number;
  readonly untilTick: number;
}

export interface Stage {
  readonly name: string;
  readonly kind: "step" | "parallel" | "wait" | "forEach" | "request" | "sleep";
  /** The stage's steps; for a `forEach`, its items. */
  readonly steps: readonly [Step, ...Step[]];
}

export interface Saga {
  readonly name: string;
  readonly stages: readonly Stage[];
  /** The stages of each version, starting with `stages`, if deploys move steps into and out of children. */
  readonly layouts?: readonly (readonly Stage[])[];
  readonly pausesOnBugs?: boolean;
  /** Whether the saga has `unrecognizedErrors: "unknown"`. */
  readonly distrustsErrors?: boolean;
  /** Whether the saga has `stepEvents: false`. The timing rules need those events to judge a wait or a sleep. */
  readonly omitsStepEvents?: boolean;
  /** Whether it is declared with `defineSaga`, and leaves `pauseOn` and the error policies to that. See {@link asDefined}. */
  readonly isDefined?: boolean;
  /** Its `cancelAfterMs` passes during the tick before this many have passed since its start. */
  readonly cancelAfterTicks?: number;
  /** Whether its calls keep the retries of `defineSaga`, so that they wait out an outage. */
  readonly hasDefaultRetries?: boolean;
  /** Whether it is an XState machine that invokes the children of its steps. */
  readonly isXState?: boolean;
}

/** A message from a customer. A redelivery has the same id. */
export type Message = {
  readonly tick: number;
  readonly id: string;
  /** Whether an equal event without an id follows at once. */
  readonly isClickedTwice?: boolean;
} & (
  | { readonly kind: "paid" | "declined" | "card"; readonly wait: string }
  | { readonly kind: "cancel"; readonly wait?: undefined }
);

export interface Order {
  readonly subject: string;
  readonly saga: Saga;
  /** Set for a child saga. */
  readonly parent?: { readonly order: Order; readonly step: Step };
  readonly startTick: number;
  readonly priority?: "high" | "low" | undefined;
  /** The fraction of the order's requests that do not get a prompt, successful response. */
  readonly faultRate: number;
  /** The fraction of the order's requests that wait in their provider's queue until it is released. */
  readonly queueRate?: number;
  /** The fraction of the order's steps and compensations that their provider refuses for good. */
  readonly refusalRate?: number;
  /** By step name, the behaviours of its first requests, instead of random ones. */
  readonly script?: Readonly<
    Record<string, readonly (Behaviour | "succeedsLate" | "declinesLate")[]>
  >;
  /** Whether every step request takes effect late, so that compensations overtake the requests. */
  readonly isSlow: boolean;
  /** Whether an operator acts on the order's dead letters at once, while requests may still be in flight. */
  readonly isWatched: boolean;
  /**
   * Whether the operator follows the guide, `dismisses` problems by resolving and skipping without asking the provider,
   * or `neglects` unknown outcomes and leaves them open.
   */
  readonly operator: "repairs" | "dismisses" | "neglects";
  /** The steps whose `when` condition is false for this order. */
  readonly skips: readonly string[];
  /** The customer's messages, in the order in which they are sent. */
  readonly messages: readonly Message[];
}

/**
 * An outage terminates the worker. After `deploy` or `hold`, the next worker runs a new version; after `hold`, that
 * worker also lacks the code of earlier versions.
 */
export interface Outage {
  readonly kind: "crash" | "stop" | "deploy" | "hold";
  readonly tick: number;
  readonly restartTick: number;
  /**
   * The store call at which a crash happens. If the worker makes fewer store calls in that tick, it crashes after its
   * last call.
   */
  readonly death: Death;
  /** Whether a crash also falls between the write of each late answer of its tick and the report of that answer. */
  readonly cutsReports?: boolean;
}

/** An operator's pause of a step and its compensation. */
export interface Pause extends Ticks {
  readonly saga: string;
  readonly step: string;
  /** Whether the pause is stored with its end. Otherwise the operator resumes the step. */
  readonly hasEnd: boolean;
}

export interface Scenario {
  readonly seed: number;
  readonly sagas: readonly Saga[];
  readonly orders: readonly Order[];
  readonly outages: readonly Outage[];
  readonly pauses?: readonly Pause[];
  /** No order, message, pause or outage is scheduled after this tick. */
  readonly lastTick: number;
}

export function stepsOf({ stages }: Saga): readonly Step[] {
  return stages.flatMap(({ steps }) => steps);
}

/** The options that `defineSaga` gives a call, with its retries shortened. */
export const DEFINED_STEP = {
  attempts: 2,
  compensationAttempts: 2,
  pauseOn: "retryable-error",
} as const;

/** A saga that is declared with `defineSaga`, with the policies that the oracle must then expect. */
export function asDefined(saga: Saga): Saga {
  return { ...saga, isDefined: true, distrustsErrors: true, pausesOnBugs: true };
}

/** The steps of the layouts up to this version. */
export function stepsUpTo(saga: Saga, version: number = Infinity): readonly Step[] {
  const layouts = saga.layouts?.slice(0, version + 1) ?? [saga.stages];
  return layouts.flat().flatMap(({ steps }) => steps);
}

/** The saga, and every saga that it may run up to this version. */
export function withDescendants(saga: Saga, version?: number): readonly Saga[] {
  const children = new Set(stepsUpTo(saga, version).flatMap(({ child }) => child ?? []));
  return [...new Set([saga, ...[...children].flatMap((one) => withDescendants(one, version))])];
}

export function isIrreversible({ compensation, isReadOnly }: Step): boolean {
  return compensation === "none" && !isReadOnly;
}

/** Whether a step is declared with `compensate: false`. */
export function mayRemain(step: Step): boolean {
  return isIrreversible(step) && !step.child && step.provider === "warehouse";
}

export interface Dice {
  /** Both bounds are inclusive. */
  int(min: number, max: number): number;
  chance(probability: number): boolean;
  pick<const Item>(items: readonly Item[]): Item;
}

/** Random choices determined only by the seeds. */
export function createDice(...seeds: readonly unknown[]): Dice {
  let throws = 0;
  const next = () => seededDraw(++throws, ...seeds);
  const int = (min: number, max: number) => min + Math.floor(next() * (max - min + 1));
  return {
    int,
    chance: (probability) => next() < probability,
    pick: (items) => items[int(0, items.length - 1)] as never,
  };
}

export function buildScenario(seed: number, orderCount: number): Scenario {
  const dice = createDice(seed);
  const sagas = times(SAGAS, (at) => buildSaga(dice, at));
  const orders = times(orderCount, (at) => buildOrder(dice, `o-${at}`, dice.pick(sagas)));
  const outages = buildOutages(dice);
  for (const compensation of REQUEST_COMPENSATIONS) {
    const saga = buildRequestSaga(dice, sagas.length, compensation);
    sagas.push(saga);
    times(Math.ceil(0.1 * orderCount), () =>
      orders.push(buildOrder(dice, `o-${orders.length}`, saga)),
    );
  }
  const rare = buildRareOrders(dice, Math.ceil(0.03 * orderCount));
  sagas.push(GIFT_CARD);
  orders.push(...rare);
  const lastTick = Math.max(
    START_TICK_MAX,
    ...outages.map(({ restartTick }) => restartTick),
    ...orders.flatMap(({ messages }) => messages.map(({ tick }) => tick)),
  );
  return { seed, sagas, orders, outages, lastTick };
}

/**
 * Build a random saga. Compensation modes and attempt counts are assigned round-robin, because a small random sample
 * could miss one.
 */
function buildSaga(dice: Dice, index: number): Saga {
  let turn = index - 1;
  const stages = times(dice.int(2, 4), (at): Stage => {
    const kind = dice.pick(at === 0 ? ["step", "parallel"] : ["step", "parallel", "wait", "wait"]);
    const step = (provider: Provider, stepName = `${provider}${at}`): Step => ({
      name: stepName,
      provider,
      timeoutMs: dice.chance(0.75)
        ? (dice.int(1, kind === "wait" ? 4 : 2) + 0.5) * TICK_MS
        : undefined,
      compensation: COMPENSATIONS[++turn % COMPENSATIONS.length] as Step["compensation"],
      attempts: turn % 5 >= 3 ? dice.int(2, 3) : 1,
      keyPerAttempt: dice.chance(0.25),
      compensationAttempts: dice.int(1, 2),
    });
    if (kind === "parallel") {
      return {
        kind,
        name: `both${at}`,
        steps: [step("bank"), step(dice.pick(["warehouse", "courier"]))],
      };
    }
    const only =
      kind === "wait"
        ? step("bank", `payment${at}`)
        : step(dice.pick(["bank", "warehouse", "courier"]));
    return { kind, name: only.name, steps: [only] };
  });
  if (index % 3 === 0 && index < SAGAS)
    stages.splice(index === 6 ? -1 : 0, 0, buildForEach(dice, index));
  if (index % 4 === 1)
    stages.push(buildUncompensated(dice, "lookup", true), buildUncompensated(dice, "gift", false));
  return { name: `saga${index}`, stages, distrustsErrors: dice.chance(0.5) };
}

function buildUncompensated(dice: Dice, name: string, isReadOnly: boolean): Stage {
  const step: Step = {
    name,
    provider: "courier",
    timeoutMs: (dice.pick([2, 6]) + 0.5) * TICK_MS,
    attempts: dice.int(1, 2),
    keyPerAttempt: false,
    compensation: "none",
    compensationAttempts: 1,
    isReadOnly,
  };
  return { kind: "step", name, steps: [step] };
}

function buildForEach(dice: Dice, index: number): Stage {
  const options = {
    group: "payouts",
    provider: "bank",
    timeoutMs: (dice.int(1, 2) + 0.5) * TICK_MS,
    compensation: index === 3 ? "alsoOnFailure" : "afterSuccess",
    attempts: index === 0 ? 1 : dice.int(2, 3),
    keyPerAttempt: false,
    compensationAttempts: dice.int(1, 2),
  } as const;
  const item = (at: number): Step => ({ ...options, name: `${options.group}[${at}]` });
  const others = times(dice.int(2, 4), (at) => item(at + 1));
  return { kind: "forEach", name: options.group, steps: [item(0), ...others] };
}

/** A random saga with two requests and a sleep after its first stage. All sagas built here use the same reply types. */
function buildRequestSaga(dice: Dice, index: number, compensation: Step["compensation"]): Saga {
  const {
    name,
    stages: [first, ...others],
  } = buildSaga(dice, index);
  const stage = (kind: "request" | "sleep", step: string, undo: Step["compensation"]): Stage => ({
    kind,
    name: step,
    steps: [
      {
        name: step,
        provider: "bank",
        timeoutMs: (dice.int(1, 2) + 0.5) * TICK_MS,
        compensation: undo,
        attempts: 1,
        keyPerAttempt: false,
        compensationAttempts: 1,
        isRequest: kind === "request",
      },
    ],
  });
  const stages = [
    ...[first as Stage, stage("request", "deposit", compensation), stage("sleep", "pause", "none")],
    ...[stage("request", "balance", "afterSuccess"), ...others.slice(-1)],
  ];
  const conditional = (step: Step): Step => ({ ...step, isConditional: true });
  return {
    name,
    stages: stages.map((one) => ({ ...one, steps: one.steps.map(conditional) as never })),
  };
}

export function buildOrder(dice: Dice, subject: string, saga: Saga): Order {
  const startTick = dice.int(0, START_TICK_MAX);
  const messages: Message[] = [];
  const header = () => ({ id: `${subject}-m${messages.length}`, tick: startTick + dice.int(0, 8) });
  for (const { name: wait, steps } of saga.stages.filter(({ kind }) => kind === "wait")) {
    const count = dice.pick([steps[0].timeoutMs === undefined ? 1 : 0, 1, 1, 1, 2]);
    times(count, () =>
      messages.push({ ...header(), wait, kind: dice.chance(0.85) ? "paid" : "declined" }),
    );
  }
  if (dice.chance(0.25)) messages.push({ ...header(), kind: "cancel" });
  const redelivered = messages
    .filter(() => dice.chance(0.2))
    .map((message) => ({ ...message, tick: message.tick + dice.int(0, 4) }));
  return {
    subject,
    saga,
    startTick,
    faultRate: dice.pick([0, 0.3, 0.5, 0.7]),
    skips: saga.stages
      .flatMap(({ steps }) => steps)
      .filter(({ isConditional }) => isConditional && dice.chance(0.25))
      .map(({ name }) => name),
    isSlow: dice.chance(0.2),
    isWatched: dice.chance(0.4),
    operator: dice.pick(["repairs", "repairs", "repairs", "dismisses", "dismisses", "neglects"]),
    messages: [...messages, ...redelivered].sort((first, second) => first.tick - second.tick),
  };
}

const PLAIN_STEP = {
  timeoutMs: 1.5 * TICK_MS,
  attempts: 1,
  keyPerAttempt: false,
  compensation: "afterSuccess",
  compensationAttempts: 1,
} as const;
const GIFT_CARD: Saga = {
  name: "giftCard",
  stages: (
    [
      { ...PLAIN_STEP, name: "quote", provider: "courier", compensation: "none", isReadOnly: true },
      { ...PLAIN_STEP, name: "reserve", provider: "warehouse", attempts: 2 },
      { ...PLAIN_STEP, name: "charge", provider: "bank" },
      {
        ...PLAIN_STEP,
        name: "send",
        provider: "courier",
        compensation: "none",
        timeoutMs: 6.5 * TICK_MS,
      },
    ] as const
  ).map((step) => ({ kind: "step", name: step.name, steps: [step] })),
};

/** Orders for the coincidences that random faults seldom produce. */
function buildRareOrders(dice: Dice, copies: number): readonly Order[] {
  const scripts: Readonly<Record<string, Order["script"]>> = {
    "late-attempt": { reserve: ["succeedsLate"], charge: ["declines"] },
    "late-cancel": { send: ["succeedsLate"] },
    "lost-quote": { quote: ["losesAnswer"] },
    "hidden-charge": { charge: ["failsAfterEffect"] },
    "unstorable-charge": { charge: ["returnsUnstorable"] },
  };
  return Object.entries(scripts).flatMap(([name, script]) =>
    times(copies, (at): Order => {
      const order = buildOrder(dice, `${name}-${at}`, GIFT_CARD);
      const cancel = {
        kind: "cancel",
        id: `${order.subject}-m0`,
        tick: order.startTick + 3,
      } as const;
      return {
        ...order,
        script,
        faultRate: 0,
        isSlow: false,
        isWatched: order.isWatched && name !== "unstorable-charge",
        messages: name === "late-cancel" ? [cancel] : [],
      };
    }),
  );
}

/**
 * Build the scenario's outages. A `deploy` follows the `hold` to end it. Two crash loops kill replacement workers while
 * they are taking over.
 */
function buildOutages(dice: Dice): readonly Outage[] {
  const kinds: Outage["kind"][] = ["hold", "deploy"];
  for (const kind of ["crash", "crash", "stop"] as const)
    kinds.splice(dice.int(0, kinds.length), 0, kind);
  let restartTick = 0;
  return kinds.flatMap((kind) =>
    times(kind === "crash" ? 3 : 1, (at) => {
      const tick = restartTick + (at === 0 ? dice.pick([2, 10, 15, 20]) : 0);
      restartTick = tick + (at === 0 ? dice.int(1, 5) : 2);
      return {
        kind,
        tick,
        restartTick,
        death: { atCall: dice.int(1, 30), isCarriedOut: dice.chance(0.5) },
        cutsReports: kind === "crash" && at === 0,
      };
    }),
  );
}

export function times<Item>(count: number, make: (at: number) => Item): Item[] {
  return Array.from({ length: count }, (_, at) => make(at));
}
