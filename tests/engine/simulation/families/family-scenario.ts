// Random sagas whose steps are spread over children and grandchildren, differently in each version.
import { ownSubject, type Share } from "../../../../packages/core/src/kernel/share.ts";
import { withDefinedCalls } from "../defined-scenario.ts";
import {
  asDefined,
  buildOrder,
  createDice,
  DEFINED_STEP,
  type Dice,
  type Order,
  type Saga,
  type Stage,
  type Step,
  stepsUpTo,
  TICK_MS,
  times,
  withDescendants,
} from "../scenario.ts";

/** The levels of a family, including its root. */
const LEVELS = 3;
const ORDERS_PER_FAMILY = 4;
export const START_TICK_MAX = 8;

/** The same steps in two forms. */
export interface Family {
  /** Has only those children that no flat saga can express: a `forEach` whose items have several steps. */
  readonly flat: Saga;
  readonly nested: Saga;
}

export interface FamilyScenario {
  readonly seed: number;
  readonly families: readonly Family[];
  /** The orders of the nested sagas. */
  readonly orders: readonly Order[];
}

/**
 * @param options.forgetsKeys - whether the bank forgets the keys of every third family, and finishes those of every sixth later
 * @param options.hasRounds - whether calls have `rounds` or `continueOn`, and every second family uses `defineSaga`
 * @param options.share - the share that owns all orders
 */
export function buildFamilyScenario(
  seed: number,
  familyCount: number,
  {
    forgetsKeys = false,
    hasRounds = false,
    mixesBuilders = hasRounds,
    share,
  }: {
    readonly forgetsKeys?: boolean;
    /** Whether half of the families are declared with `defineSaga`. */
    readonly mixesBuilders?: boolean;
    readonly hasRounds?: boolean;
    readonly share?: Share;
  } = {},
): FamilyScenario {
  const dice = createDice(seed, "families");
  const families = times(familyCount, (at) =>
    // Every fifth root is a machine, so that a few scenarios or families suffice to have one.
    buildFamily(dice, `family${at}`, {
      isXState: (seed + at) % 5 === 2,
      pends: forgetsKeys && (seed + at) % 6 === 4,
      keyDice: forgetsKeys && (seed + at) % 3 === 2 ? createDice(seed, at, "keys") : undefined,
      roundDice: hasRounds ? createDice(seed, at, "rounds") : undefined,
      isDefined: mixesBuilders && createDice(seed, at, "defined").chance(0.5),
    }),
  );
  const orders = families.flatMap(({ nested }) =>
    times(ORDERS_PER_FAMILY, (at) =>
      buildFamilyOrder(dice, ownSubject(share, `${nested.name}-${at}`), nested),
    ),
  );
  return { seed, families, orders: hasRounds ? orders.map(withDeclines) : orders };
}

/** Random faults alone seldom end a round. */
function withDeclines(order: Order): Order {
  const dice = createDice(order.subject, order.startTick, order.faultRate);
  const scripts = [
    [],
    ["declines"],
    ["declines"],
    ["declines", "declines"],
    // No engine can learn of a queued request that lands after an operator's answer, and then loses its response.
    [order.queueRate ? "declines" : "losesAnswer", "declines"],
  ] as const;
  const declines = times(5, (at) => [`step${at}`, dice.pick(scripts)]);
  const repeats = new Set(
    withDescendants(order.saga)
      .flatMap((saga) => stepsUpTo(saga))
      .filter((step) => step.rounds ?? step.continueOn)
      .map(({ name }) => name),
  );
  return {
    ...order,
    script: {
      ...order.script,
      ...Object.fromEntries(declines.filter(([name]) => repeats.has(`${name}`))),
    },
  };
}

export function buildFamilyOrder(dice: Dice, subject: string, saga: Saga): Order {
  const startTick = dice.int(0, START_TICK_MAX);
  const cancel = {
    kind: "cancel",
    id: `${subject}-cancel`,
    tick: startTick + dice.int(1, 5),
  } as const;
  const last = dice.int(1, 4);
  return {
    ...buildOrder(dice, subject, saga),
    startTick,
    faultRate: dice.pick([0.15, 0.3, 0.5]),
    // Random faults alone seldom let several steps succeed before one fails.
    script: dice.chance(0.4) ? { [`step${last}`]: ["declines", "declines"] } : {},
    isSlow: false,
    ...(dice.chance(0.5) && { queueRate: 0.6, faultRate: 0.1 }),
    ...(dice.chance(0.3) && { refusalRate: 0.4 }),
    messages: dice.chance(0.2) ? [cancel] : [],
  };
}

/** A flat saga whose next version moves each step into a child, under the step's own name. Its calls outlast a deploy. */
export function buildMovingFamily(dice: Dice, name: string): Saga {
  const nesting = { dice, name, children: new Map<string, Saga>() };
  const stages = times(3, (at) =>
    single({
      name: `step${at}`,
      provider: "bank",
      timeoutMs: 6.5 * TICK_MS,
      attempts: 1,
      keyPerAttempt: false,
      compensation: "afterSuccess",
      compensationAttempts: 1,
    }),
  );
  return {
    name,
    stages,
    layouts: [stages, stages.map((stage) => single(wrap(nesting, [stage], 1)))],
  };
}

function single(step: Step): Stage {
  return { kind: step.isRequest ? "request" : "step", name: step.name, steps: [step] };
}

interface KeyOptions {
  readonly keyDice: Dice | undefined;
  readonly pends: boolean;
}

function buildFamily(
  dice: Dice,
  name: string,
  {
    isXState,
    isDefined,
    roundDice,
    ...keys
  }: KeyOptions & {
    readonly isXState: boolean;
    readonly isDefined: boolean;
    readonly roundDice: Dice | undefined;
  },
): Family {
  const distrustsErrors = dice.chance(0.3);
  const declare = (saga: Saga): Saga => (isDefined ? asDefined(saga) : saga);
  const drawn = buildStages(dice, name, keys).map((stage) =>
    isDefined ? withDefinedCalls(stage) : stage,
  );
  const stages = roundDice ? drawn.map((stage) => withRounds(roundDice, stage, isDefined)) : drawn;
  const flat = declare({ name, stages, layouts: [stages], distrustsErrors });
  const nesting = { dice, name, children: new Map<string, Saga>(), declare };
  if (isXState) return { flat, nested: buildInvoker(nesting, stages) };
  const layouts = drawLayouts(nesting, stages, 1);
  return { flat, nested: declare({ name, stages: layouts[0] ?? [], layouts, distrustsErrors }) };
}

/** Give a call in sequence `rounds`, `continueOn` or both. */
function withRounds(dice: Dice, stage: Stage, isDefined: boolean): Stage {
  if (stage.kind === "request" || stage.steps[0].child) return stage;
  const steps = stage.steps.map((step) => (isDefined ? { ...step, ...DEFINED_STEP } : step));
  const [step] = steps as [Step];
  if (stage.kind !== "step") return { ...stage, steps: steps as never };
  const sequels = [
    { rounds: 2 },
    { rounds: 3 },
    { continueOn: "refusal" },
    { rounds: 2, continueOn: "refusal" },
  ] as const;
  const compensation = step.compensation === "none" ? "none" : "afterSuccess";
  return single({
    ...step,
    compensation,
    ...dice.pick(step.isPivot ? sequels.slice(0, 2) : sequels),
  });
}

function buildStages(dice: Dice, family: string, { keyDice, pends }: KeyOptions): readonly Stage[] {
  const count = dice.int(3, 5);
  const pivotAt = dice.chance(0.25) ? dice.int(1, count - 1) : count;
  const irreversibleAt = dice.chance(0.15) ? dice.int(0, count - 1) : count;
  return times(count, (at): Stage => {
    const isFinal = at >= pivotAt || at === irreversibleAt;
    const stepOf = (name: string): Step => ({
      name,
      provider: dice.pick(["bank", "bank", "warehouse"]),
      timeoutMs: (dice.int(1, 2) + 0.5) * TICK_MS,
      attempts: dice.pick([1, 1, 2]),
      keyPerAttempt: false,
      compensation: isFinal ? "none" : dice.pick(["afterSuccess", "afterSuccess", "alsoOnFailure"]),
      compensationAttempts: dice.pick([1, 1, 2]),
      ...(at < pivotAt && dice.chance(0.15) && { pauseOn: "any-error" }),
      ...(keyDice && { keys: keyDice.pick(["lifetime", "lookup", "lookup"]), provider: "bank" }),
      ...(pends && { keys: "lookup", pends, provider: "bank" }),
    });
    // Only the bank applies a request id once, as the protocol demands.
    const sent =
      dice.chance(0.4) &&
      ({ isRequest: true, provider: "bank", keys: undefined, pends: false } as const);
    if (at === pivotAt) return single({ ...stepOf(`step${at}`), ...sent, isPivot: true });
    const kind = dice.pick(["step", "step", "step", "step", "parallel", "parallel", "forEach"]);
    if (kind === "step") return single({ ...stepOf(`step${at}`), ...sent });
    if (kind === "parallel")
      return { kind, name: `both${at}`, steps: [stepOf(`step${at}`), stepOf(`beside${at}`)] };
    const name = `each${at}`;
    const { pauseOn: _, ...item } = stepOf(name);
    const stages = [single(stepOf("pack")), single(stepOf("post"))];
    const child = { name: `${family}_${name}`, stages, layouts: [stages] };
    return listOf(name, dice.chance(0.4) ? { ...item, child } : item);
  });
}

function listOf(name: string, options: Step): Stage {
  const item = (at: number): Step => ({ ...options, group: name, name: `${name}[${at}]` });
  return { kind: "forEach", name, steps: [item(0), item(1), item(2)] };
}

interface Nesting {
  readonly dice: Dice;
  readonly name: string;
  /** By name. Versions that wrap the same steps share the child, whose own layout changes too. */
  readonly children: Map<string, Saga>;
  readonly declare?: (child: Saga) => Saga;
}

/** An XState machine that invokes the stages as two sagas, and may leave each before it has ended. */
function buildInvoker(nesting: Nesting, stages: readonly Stage[]): Saga {
  const cut = nesting.dice.int(1, stages.length - 1);
  const invoked = [stages.slice(0, cut), stages.slice(cut)].map((run): Stage => {
    const timeoutMs = nesting.dice.pick([1.5, 3.5, 12.5, 12.5]) * TICK_MS;
    return single({ ...wrap(nesting, run, 1), timeoutMs, stopsMachine: nesting.dice.chance(0.7) });
  });
  return { name: nesting.name, stages: invoked, layouts: [invoked], isXState: true };
}

/** The layouts before and after the deploy. A saga without children in either keeps its version. */
function drawLayouts(
  nesting: Nesting,
  stages: readonly Stage[],
  level: number,
): readonly (readonly Stage[])[] {
  const layouts = times(2, () => arrange(nesting, stages, level));
  const hasChild = layouts.flat().some(({ steps }) => steps.some(({ child }) => child));
  return hasChild ? layouts : [stages];
}

/** Wrap random runs of stages, branches and items in children. */
function arrange(nesting: Nesting, stages: readonly Stage[], level: number): readonly Stage[] {
  const { dice } = nesting;
  if (level === LEVELS || stages.length === 0) return stages;
  const length = dice.chance(0.4) ? dice.int(1, stages.length) : 0;
  const rest = () => arrange(nesting, stages.slice(length || 1), level);
  const run = stages.slice(0, length);
  if (run.length === 0 || level + levelsBelow(run) >= LEVELS)
    return [...(length ? run : [wrapParts(nesting, stages[0] as Stage, level)]), ...rest()];
  return [single(wrap(nesting, run, level)), ...rest()];
}

function levelsBelow(stages: readonly Stage[]): number {
  return stages.some(({ steps }) => steps[0].child) ? 1 : 0;
}

function wrapParts(nesting: Nesting, stage: Stage, level: number): Stage {
  const { kind, name, steps } = stage;
  const alone = (step: Step) => wrap(nesting, [single(step)], level);
  if (kind === "parallel")
    return {
      ...stage,
      steps: steps.map((step) => (nesting.dice.chance(0.5) ? alone(step) : step)) as never,
    };
  if (kind !== "forEach" || steps[0].child || nesting.dice.chance(0.5)) return stage;
  const { group: _, ...item } = steps[0];
  const { child } = alone({ ...item, name: `${name}Item`, isWrapping: true });
  return listOf(name, { ...item, child });
}

/** A step that runs these stages as a child. It takes the name of one of them, which a migration may mistake for that stage. */
function wrap(nesting: Nesting, run: readonly Stage[], level: number): Step {
  const { dice, children, declare = (child) => child } = nesting;
  const name = [nesting.name, level, ...run.map((stage) => stage.name)].join("_");
  if (!children.has(name)) {
    const layouts = drawLayouts(nesting, run, level + 1);
    children.set(name, declare({ name, stages: layouts[0] ?? [], layouts }));
  }
  const {
    pauseOn: _,
    group: _group,
    rounds: _rounds,
    continueOn: _continueOn,
    ...step
  } = dice.pick(run).steps[0];
  return {
    ...step,
    name: dice.pick(run).name,
    child: children.get(name),
    isRequest: false,
    isWrapping: true,
    isPivot: run.some(({ steps }) => steps[0].isPivot),
  };
}
