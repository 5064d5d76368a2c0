// Adds outages that close a gate, and operators' pauses. `../outages` tests their timing; here they meet every other fault.
import type { Behaviour } from "./behaviours.ts";
import {
  asDefined,
  buildOrder,
  createDice,
  type Order,
  type Pause,
  type Saga,
  type Scenario,
  type Stage,
  type Step,
  stepsOf,
  TICK_MS,
  times,
} from "./scenario.ts";
import type { Run } from "./simulate.ts";

/** The errors of an outage, with and without an effect. */
const OUTAGE_BEHAVIOURS: readonly Behaviour[] = [
  "shedsLoad",
  "losesAnswer",
  "timesOutAtProxy",
  "hangs",
];
const BOOKING = "booking";
const ORDERS_MIN = 6;

/** Add a saga with the default retries of `defineSaga`, whose bank is down for minutes, and pause some steps of any saga. */
export function withProviderOutages(scenario: Scenario, copies: number): Scenario {
  const dice = createDice(scenario.seed, "provider outages");
  const fromTick = dice.int(2, 20);
  const downtime = {
    fromTick,
    untilTick: fromTick + dice.int(20, 45),
    behaviour: dice.pick(OUTAGE_BEHAVIOURS),
  };
  const stageOf = (name: string, options: Partial<Step>): Stage => {
    const step: Step = {
      ...{ name, provider: "bank", timeoutMs: 1.5 * TICK_MS, keyPerAttempt: false },
      ...{ attempts: Infinity, compensationAttempts: Infinity },
      ...{ compensation: "afterSuccess", pauseOn: "retryable-error" },
      ...options,
    };
    return { kind: "step", name, steps: [step] };
  };
  const saga = asDefined({
    name: BOOKING,
    hasDefaultRetries: true,
    stages: [
      stageOf("seat", { provider: "courier" }),
      stageOf("room", { downtime }),
      stageOf("ticket", { provider: "courier" }),
    ],
  });
  const orders = times(Math.max(copies, ORDERS_MIN), (at): Order => {
    const order = buildOrder(dice, `${BOOKING}-${at}`, saga);
    // The first three close the gate. Of the others, some book before the outage and compensate during it.
    const startTick = at < 3 ? fromTick : fromTick + dice.pick([-1, 0, 6, 12, 18]);
    const delayTicks = startTick - order.startTick;
    return {
      ...order,
      startTick,
      // An order whose every request times out cannot be told from an outage, and would wait for ever.
      isSlow: false,
      ...(at < 3 && { faultRate: 0 }),
      ...(startTick < fromTick && { script: { ticket: ["declinesLate"] } }),
      messages: order.messages.map((one) => ({ ...one, tick: one.tick + delayTicks })),
    };
  });
  const pauses = [saga, ...times(3, () => dice.pick(scenario.orders).saga)].flatMap((one) =>
    drawPause(one, scenario.seed),
  );
  return {
    ...scenario,
    sagas: [...scenario.sagas, saga],
    orders: [...scenario.orders, ...orders],
    pauses: [...new Map(pauses.map((pause) => [pause.saga, pause])).values()],
    lastTick: Math.max(
      scenario.lastTick,
      downtime.untilTick,
      ...pauses.map((one) => one.untilTick),
    ),
  };
}

/** The pause lasts longer than any step's timeout. */
function drawPause(saga: Saga, seed: number): readonly Pause[] {
  const dice = createDice(seed, saga.name, "pause");
  const calls = saga.stages
    .flatMap(({ kind, steps }) => (["step", "parallel", "forEach"].includes(kind) ? steps : []))
    .filter(({ child }) => !child);
  if (calls.length === 0) return [];
  const { name, group = name } = dice.pick(calls);
  const fromTick = dice.int(0, 40);
  const untilTick = fromTick + dice.int(10, 30);
  return [{ saga: saga.name, step: group, fromTick, untilTick, hasEnd: dice.chance(0.5) }];
}

/** The pause that applies to a step and its compensation. */
export function pauseOf({ pauses = [] }: Scenario, { saga }: Order, step: Step): Pause | undefined {
  return pauses.find((one) => one.saga === saga.name && one.step === (step.group ?? step.name));
}

/** Workers may learn of a pause only in the next tick. */
export function* pausesHoldCalls({ scenario, requests }: Run): Iterable<string> {
  for (const { order, step, key, tick } of requests) {
    const pause = pauseOf(scenario, order, step);
    if (pause && tick > pause.fromTick && tick < pause.untilTick)
      yield `pausesHoldCalls: ${key} was sent at tick ${tick}`;
  }
}

/** Require an order that has met only the outage to complete before any operator acts. */
export function* outagesHealByThemselves({ beforeOperator }: Run): Iterable<string> {
  for (const { order, result, letters } of beforeOperator) {
    const { saga, subject, faultRate, script, messages } = order;
    if (!stepsOf(saga).some(({ downtime }) => downtime)) continue;
    if (faultRate > 0 || script || messages.length > 0) continue;
    if (result !== "completed" || letters.length > 0)
      yield `outagesHealByThemselves: ${subject} is '${result}', with ${letters.length} dead letters`;
  }
}

export function listOutageSituations({ scenario, requests, healthyTicks }: Run): readonly string[] {
  return requests.flatMap((request, at) => {
    const { order, step, tick, key } = request;
    const pause = pauseOf(scenario, order, step);
    const previous = requests.findLast((one, index) => index < at && one.key === key);
    // The timeout and the longest backoff together take less than six ticks.
    const idleTicks = healthyTicks.filter(
      (one) =>
        one > (previous?.tick ?? Infinity) &&
        one < tick &&
        !(pause && one >= pause.fromTick && one < pause.untilTick),
    );
    const endTick = pause && healthyTicks.find((one) => one >= pause.untilTick);
    return [
      ...(step.downtime && idleTicks.length > 6 ? ["call held by a gate"] : []),
      ...(pause && tick >= pause.untilTick && tick <= Number(endTick) + 1
        ? ["call held by a pause"]
        : []),
    ];
  });
}
