// What a seed decides: the sagas, the order of the faults, and the orders that run into each fault.
import { withDefinedSagas } from "../engine/simulation/defined-scenario.ts";
import {
  buildFamilyOrder,
  buildFamilyScenario,
  buildMovingFamily,
} from "../engine/simulation/families/family-scenario.ts";
import { withForwardSagas } from "../engine/simulation/forward-scenario.ts";
import { withPriority } from "../engine/simulation/priorities.ts";
import { withRoundSagas } from "../engine/simulation/round-scenario.ts";
import {
  buildScenario,
  createDice,
  type Order,
  type Saga,
  TICK_MS,
  times,
} from "../engine/simulation/scenario.ts";
import { withUntimelyMessages } from "../engine/simulation/untimely-messages.ts";

/** The real duration of a scenario's tick. */
export const REAL_TICK_MS = 700;
export const SCHEDULE_SECONDS = 10;
export const STOCKTAKE_SECONDS = 2;
export const FAULTS = [
  "kill",
  "freeze",
  "deploy",
  "databaseRestart",
  "destinationOutage",
  "starvation",
] as const;
const ORDERS_PER_WAVE = 4;
/** A wave's orders start within this many ticks. */
const WAVE_TICKS = 8;
const PROBES_PER_WAVE = 4;
const RANDOM_FAMILIES = 2;
/** The moving family gets an order in every second tick of a deploy's wave, so that some start on each version. */
const MOVING_ORDERS = 12;

export type Fault = (typeof FAULTS)[number];

/** One fault and its traffic. The orders' ticks count from the start of the wave. */
export interface Wave {
  readonly fault: Fault;
  readonly orders: readonly Order[];
  /** The orders of the families, which have operators and rules of their own. */
  readonly familyOrders: readonly Order[];
}

/**
 * The bank applies a probe's charge, and withholds the answer until the fault has struck. It declines every other
 * probe's repeated request, so only the engine's record of the interrupted call accounts for the money.
 */
export const PROBE: Saga = {
  name: "probe",
  omitsStepEvents: true,
  stages: [
    {
      kind: "step",
      name: "charge",
      steps: [
        {
          name: "charge",
          provider: "bank",
          timeoutMs: 5_000 * TICK_MS,
          attempts: 1,
          keyPerAttempt: false,
          compensation: "afterSuccess",
          compensationAttempts: 1,
        },
      ],
    },
  ],
};

export interface Plan {
  readonly sagas: readonly Saga[];
  /** The roots of the families, whose steps move into and out of children in the first deploy. */
  readonly families: readonly Saga[];
  readonly waves: readonly Wave[];
}

/** Plan one wave for each of `faults`, in a random order. */
export function planFaults(seed: number, faults: readonly Fault[]): Plan {
  const dice = createDice(seed, "faults");
  const forward = withForwardSagas(
    buildScenario(seed, ORDERS_PER_WAVE * faults.length),
    Math.ceil(faults.length / 2),
  );
  const { sagas, orders } = withRoundSagas(withDefinedSagas(forward), Math.ceil(faults.length / 2));
  const shuffled: Fault[] = [];
  for (const fault of faults) shuffled.splice(dice.int(0, shuffled.length), 0, fault);
  const random = buildFamilyScenario(seed, RANDOM_FAMILIES, { mixesBuilders: true }).families.map(
    ({ nested }) => nested,
  );
  const moving = buildMovingFamily(dice, "moving");
  const families = [moving, ...random];
  const familyOrdersOf = (fault: Fault, wave: number): readonly Order[] => [
    ...families.map((saga) => buildFamilyOrder(dice, `${saga.name}-${wave}`, saga)),
    ...times(fault === "deploy" ? MOVING_ORDERS : 0, (at) => ({
      ...buildFamilyOrder(dice, `deployed-${wave}-${at}`, moving),
      startTick: 2 * at,
      isSlow: true,
      messages: [],
    })),
  ];
  return {
    families,
    sagas: [
      ...sagas.map((saga, at) => ({
        ...(at % 4 === 3 ? saga : withPatientCalls(saga)),
        pausesOnBugs: at % 2 === 0,
      })),
      PROBE,
    ],
    waves: shuffled
      .map((fault, wave) => ({
        fault,
        familyOrders: familyOrdersOf(fault, wave),
        orders: [
          ...Array.from({ length: PROBES_PER_WAVE }, (_, at) => buildProbe(wave, at)),
          ...orders
            .filter((_, at) => at % faults.length === wave)
            .map((order) => withUntimelyMessages(withinWave(order))),
        ],
      }))
      .map(withSomePriorities),
  };
}

/** Workers use different claim statements while any call has a priority. Some waves have no priorities, to test both kinds. */
function withSomePriorities(wave: Wave, at: number): Wave {
  if (at % 2 === 0 && wave.fault !== "deploy") return wave;
  const { fault, orders, familyOrders } = wave;
  return { fault, orders: orders.map(withPriority), familyOrders: familyOrders.map(withPriority) };
}

/** With the scenario's own timeouts, a fault would end most sagas at their first step. */
function withPatientCalls(saga: Saga): Saga {
  const stages = saga.stages.map((stage) =>
    stage.kind === "wait" || stage.kind === "sleep"
      ? stage
      : {
          ...stage,
          steps: stage.steps.map((step) => ({ ...step, timeoutMs: 6.5 * TICK_MS })) as never,
        },
  );
  return { ...saga, stages };
}

function withinWave(order: Order): Order {
  const startTick = order.startTick % WAVE_TICKS;
  const messages = order.messages.map((message) => ({
    ...message,
    tick: message.tick - order.startTick + startTick,
  }));
  return { ...order, startTick, messages };
}

/** The orders before the first fault. A declined card is part of a healthy day. */
export const HEALTHY_ORDERS: readonly Order[] = times(
  6,
  (at): Order => ({
    ...buildProbe(0, at),
    subject: `healthy-${at}`,
    script: { charge: [at === 0 ? "declines" : "succeeds"] },
  }),
);

function buildProbe(wave: number, at: number): Order {
  return {
    subject: `probe-${wave}-${at}`,
    saga: PROBE,
    startTick: 0,
    faultRate: 0,
    script: { charge: ["succeeds", at % 2 === 0 ? "declines" : "succeeds"] },
    operator: "repairs",
    isSlow: false,
    isWatched: false,
    skips: [],
    messages: [],
  };
}
