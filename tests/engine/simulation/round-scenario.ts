// The sagas with `rounds` and `continueOn`.
import {
  asDefined,
  buildOrder,
  createDice,
  DEFINED_STEP,
  type Dice,
  type Message,
  type Order,
  type Saga,
  type Scenario,
  type Stage,
  type Step,
  stepsOf,
  TICK_MS,
  times,
} from "./scenario.ts";

const FINAL = { compensation: "none" } as const;
const MAIL = {
  ...FINAL,
  provider: "courier",
  isReadOnly: true,
  continueOn: "any-error",
  pauseOn: undefined,
} as const;

/** How a step with a sequel begins. Random faults alone seldom end a round. */
const SCRIPTS = [
  [],
  ["declines"],
  ["declines"],
  ["declines", "declines"],
  ["declines", "declines", "declines"],
  ["shedsLoad", "declines"],
  ["losesAnswer", "declines"],
  ["declines", "losesAnswer", "declines"],
  ["declines", "succeedsLate"],
  ["declinesLate"],
] as const;

/** Add these sagas to a scenario, with `copies` orders for each. */
export function withRoundSagas(scenario: Scenario, copies: number): Scenario {
  const dice = createDice(scenario.seed, "rounds");
  const sagas = buildSagas(dice);
  const orders = sagas.flatMap((saga) => times(copies, (at) => buildRoundOrder(dice, saga, at)));
  const ticks = orders.flatMap(({ messages }) => messages.map(({ tick }) => tick));
  return {
    ...scenario,
    sagas: [...scenario.sagas, ...sagas],
    orders: [...scenario.orders, ...orders],
    lastTick: Math.max(scenario.lastTick, ...ticks),
  };
}

/** Whether a step runs between the rounds of another, and so once per round. */
export function isNotification(saga: Saga, step: Step): boolean {
  return stepsOf(saga).some(({ notify }) => notify === step);
}

function buildRoundOrder(dice: Dice, saga: Saga, at: number): Order {
  const order = buildOrder(dice, `${saga.name}-${at}`, saga);
  const steps = stepsOf(saga);
  const cards = steps.flatMap(({ name, rounds = 0, cardWaitMs }) =>
    times(cardWaitMs ? dice.int(rounds - 2, rounds) : 0, (count): Message => {
      const id = `${order.subject}-${name}-card${count}`;
      return { kind: "card", wait: name, id, tick: order.startTick + dice.int(0, 8) };
    }),
  );
  const scripted = steps.filter(({ rounds, continueOn }) => rounds ?? continueOn);
  // One order of each saga meets no fault but one decline at each of these steps.
  if (at === 0) {
    const script = Object.fromEntries(scripted.map(({ name }) => [name, ["declines"] as const]));
    const early = cards.map((card) => ({ ...card, tick: order.startTick }));
    return { ...order, faultRate: 0, isSlow: false, script, messages: early };
  }
  // Another is cancelled after its charge has used all attempts, which pauses a `defineSaga`.
  if (at === 1 && saga.name.startsWith("checkout")) {
    const fault = dice.pick(["losesAnswer", "shedsLoad"]);
    const cancel = {
      kind: "cancel",
      id: `${order.subject}-cancel`,
      tick: order.startTick + 8,
    } as const;
    const script = { charge: [fault, fault] };
    return { ...order, faultRate: 0, isSlow: false, isWatched: false, script, messages: [cancel] };
  }
  // A timer starts the third round of another, after its only card was declined. The next is cancelled while it waits.
  if ((at === 2 || at === 3) && steps.some(({ goesOnWithoutCard }) => goesOnWithoutCard)) {
    const tick = order.startTick;
    const card = { kind: "card", wait: "charge", id: `${order.subject}-card`, tick } as const;
    const cancel = { kind: "cancel", id: `${order.subject}-cancel`, tick: tick + 3 } as const;
    const script = { charge: ["declines", "declines"] } as const;
    const messages = at === 2 ? [card] : [card, cancel];
    return { ...order, faultRate: 0, isSlow: false, script, messages };
  }
  return {
    ...order,
    faultRate: order.faultRate / 2,
    script: Object.fromEntries(scripted.map(({ name }) => [name, dice.pick(SCRIPTS)])),
    messages: [...order.messages, ...cards].sort((first, second) => first.tick - second.tick),
  };
}

function buildSagas(dice: Dice): readonly Saga[] {
  type Declared = readonly [
    name: string,
    options?: Partial<Step> & { readonly isWait?: true; readonly notifies?: true },
  ];
  const saga = (name: string, isDefined: boolean, ...declared: readonly Declared[]): Saga => {
    const stepOf = (step: string, options?: Partial<Step>): Step => ({
      name: step,
      provider: "bank",
      timeoutMs: (dice.int(1, 2) + 0.5) * TICK_MS,
      attempts: dice.int(1, 2),
      keyPerAttempt: false,
      compensation: "afterSuccess",
      compensationAttempts: dice.int(1, 2),
      ...(isDefined && DEFINED_STEP),
      ...options,
    });
    const stages = declared.map(([step, { isWait, notifies, ...options } = {}]): Stage => {
      const attempts = isDefined ? DEFINED_STEP.attempts : 1;
      const notify = notifies && {
        notify: stepOf(`${step}_notify`, { ...MAIL, attempts, timeoutMs: undefined }),
      };
      return {
        kind: isWait ? "wait" : "step",
        name: step,
        steps: [stepOf(step, { ...options, ...notify })],
      };
    });
    return isDefined
      ? asDefined({ name, stages })
      : { name, stages, distrustsErrors: dice.chance(0.5) };
  };
  const cards = { rounds: 3, notifies: true, cardWaitMs: 4.5 * TICK_MS } as const;
  const reminders = { ...FINAL, isWait: true, rounds: 3, timeoutMs: 1.5 * TICK_MS } as const;
  const pauseMs = 2.5 * TICK_MS;
  const checkout = (goesOnWithoutCard: boolean): readonly Declared[] => [
    ["reserve", { provider: "warehouse" }],
    ["charge", { ...cards, goesOnWithoutCard }],
    ["ship", { provider: "courier" }],
    ["confirm", MAIL],
  ];
  return [
    saga("checkout", true, ...checkout(false)),
    saga("checkoutByBuilder", false, ...checkout(true)),
    saga(
      "approval",
      dice.chance(0.5),
      ["hold"],
      ["boss", { ...reminders, notifies: true }],
      ["charge", { rounds: 2, pauseMs }],
    ),
    saga(
      "fallback",
      dice.chance(0.5),
      ["firstCard", { continueOn: "refusal" }],
      ["secondCard", { fallbackOf: "firstCard" }],
      ["deposit", reminders],
      ["ship", { provider: "courier" }],
    ),
    saga(
      "booking",
      dice.chance(0.5),
      ["coupon", { rounds: 2, continueOn: "refusal" }],
      ["charge", { ...FINAL, ...cards, isPivot: true }],
      ["seat", { ...FINAL, rounds: 2, notifies: true, pauseMs }],
      ["upgrade", { ...FINAL, continueOn: "refusal" }],
      ["confirm", MAIL],
    ),
  ];
}
