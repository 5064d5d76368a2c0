import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import {
  buildScenario,
  createDice,
  type Dice,
  type Saga,
  type Stage,
  type Step,
} from "../simulation/scenario.ts";

/** A saga, or an XState machine with the same steps. */
export interface Source extends Saga {
  readonly xstate?: {
    /** How the fields that store results begin: as `null`, absent, or as `null` in a context function. */
    readonly context: "static" | "optional" | "computed";
    /** The suffix of those fields' names. */
    readonly suffix: string;
    /** Context fields that no code reads. */
    readonly unused: readonly string[];
  };
}

/** Two revisions of one source file. */
export interface Change {
  readonly title: string;
  readonly before: Source;
  readonly after: Source;
  /** Whether the change must pass the check even under the same version. */
  readonly isHarmless: boolean;
}

interface StageEdit {
  /** The kinds of stage that the edit applies to; default all. */
  readonly kinds?: readonly Stage["kind"][];
  /** The options that the stage has before the edit. */
  readonly from?: Partial<Step>;
  /** The stage's new options, or the stages that replace it. */
  readonly to: Partial<Step> | ((stage: Stage) => readonly Stage[]);
  readonly isHarmless?: true;
}

/** Longer than a whole test, so that no parked step times out. */
export const TIMEOUT_MS = 3_600_000;
/** Every source begins by waiting for this payment. */
export const FIRST = "deposit0";
/** Every source ends with this call, which fails to start the compensations. */
export const LAST = "confirm";
const EDITED = "edited";
const CALLS = ["step", "parallel", "forEach"] as const;
/** Options that can be combined with any other. */
const PLAIN = {
  attempts: 1,
  keyPerAttempt: false,
  isConditional: false,
  compensation: "afterSuccess",
  compensationAttempts: 1,
} as const;

/** Stages are also changed into other kinds. The kinds are those that `buildScenario` generates. */
const STAGE_EDITS: Readonly<Record<string, StageEdit>> = {
  rename: { to: (stage) => [renamed(stage, "renamed")] },
  remove: { to: () => [] },
  "insert another before": { to: (stage) => [renamed(stage, "inserted"), stage] },
  "change the timer of": {
    kinds: [...CALLS, "wait", "request"],
    to: { timeoutMs: 2 * TIMEOUT_MS },
    isHarmless: true,
  },
  "add a retry to": { kinds: CALLS, from: { attempts: 1 }, to: { attempts: 3 }, isHarmless: true },
  "add attempts to": {
    kinds: ["step"],
    from: { attempts: 2 },
    to: { attempts: 4 },
    isHarmless: true,
  },
  "remove the retry of": { kinds: CALLS, from: { attempts: 2 }, to: { attempts: 1 } },
  "add a condition to": {
    kinds: ["step", "wait"],
    from: { isConditional: false },
    to: { isConditional: true },
    isHarmless: true,
  },
  "remove the condition of": {
    kinds: ["step"],
    from: { isConditional: true },
    to: { isConditional: false },
  },
  "remove the compensation of": {
    kinds: ["step", "request"],
    from: { compensation: "afterSuccess" },
    to: { compensation: "none" },
  },
  "add compensateOnFailure to": {
    kinds: CALLS,
    from: { compensation: "afterSuccess" },
    to: { compensation: "alsoOnFailure" },
    isHarmless: true,
  },
  "remove compensateOnFailure from": {
    kinds: CALLS,
    from: { compensation: "alsoOnFailure" },
    to: { compensation: "afterSuccess" },
  },
  "add pauseOn to": {
    kinds: ["step", "request"],
    from: PLAIN,
    to: { pauseOn: "retryable-error" },
    isHarmless: true,
  },
  "remove pauseOn from": {
    kinds: ["step"],
    from: { ...PLAIN, attempts: 2, pauseOn: "retryable-error" },
    to: { pauseOn: undefined },
    isHarmless: true,
  },
  "add pendingMs to": {
    kinds: ["step", "forEach"],
    from: { ...PLAIN, keyPerAttempt: false, keys: "lookup" },
    to: { pends: true },
    isHarmless: true,
  },
  "remove pendingMs from": {
    kinds: ["step"],
    from: { ...PLAIN, keyPerAttempt: false, keys: "lookup", pends: true },
    to: { pends: false },
  },
  "retry for a time in": {
    kinds: ["step", "request"],
    to: { attempts: Infinity, retryForMs: TIMEOUT_MS },
    isHarmless: true,
  },
  "add tolerate to": { kinds: ["forEach"], from: PLAIN, to: { tolerate: { count: 1 } } },
  "remove tolerate from": {
    kinds: ["forEach"],
    from: { ...PLAIN, tolerate: { count: 1 } },
    to: { tolerate: undefined },
  },
  "add onTimeout to": { kinds: ["wait"], from: PLAIN, to: { continuesOnTimeout: true } },
  "remove onTimeout from": {
    kinds: ["wait"],
    from: { ...PLAIN, continuesOnTimeout: true },
    to: { continuesOnTimeout: false },
  },
  "run a child in": { kinds: ["step"], from: PLAIN, to: { child: childNamed("child") } },
  "remove the child of": {
    kinds: ["step"],
    from: { ...PLAIN, child: childNamed("child") },
    to: { child: undefined },
  },
  "replace the child of": {
    kinds: ["step"],
    from: { ...PLAIN, child: childNamed("child") },
    to: { child: childNamed("other") },
  },
};

/** Every change, each applied to a random saga or machine. */
export function buildChanges(seed: number): readonly Change[] {
  const dice = createDice(seed, "changes");
  const stages = buildScenario(seed, 0)
    .sagas.flatMap((saga) => saga.stages)
    .filter(({ steps }) => !steps[0].isReadOnly)
    .map((one) => (one.kind === "sleep" ? one : withOptions(one, { timeoutMs: TIMEOUT_MS })));
  return [...sagaChanges(dice, stages), ...machineChanges(dice), ...pivotChanges()];
}

function sagaChanges(dice: Dice, stages: readonly Stage[]): readonly Change[] {
  const kinds = [...new Set(stages.map(({ kind }) => kind))];
  const pick = (kind: Stage["kind"]) =>
    renamed(dice.pick(stages.filter((one) => one.kind === kind)), EDITED);
  const change = (
    title: string,
    was: readonly Stage[],
    now: readonly Stage[],
    isHarmless = false,
  ): Change => {
    const others = dice.chance(sized(0.3, 1)) ? [renamed(dice.pick(stages), "other")] : [];
    const isEarlier = dice.chance(0.5);
    const around = (own: readonly Stage[]) =>
      sourceOf(isEarlier ? [...others, ...own] : [...own, ...others]);
    return { title, before: around(was), after: around(now), isHarmless };
  };
  const edits = Object.entries(STAGE_EDITS).flatMap(([verb, { from, to, ...edit }]) =>
    kinds
      .filter((kind) => edit.kinds?.includes(kind) ?? true)
      .map((kind) => {
        const stage = withOptions(pick(kind), from);
        const edited = typeof to === "function" ? to(stage) : [withOptions(stage, to)];
        return change(`${verb} a ${kind}`, [stage], edited, edit.isHarmless);
      }),
  );
  const conversions = kinds.flatMap((was) =>
    kinds
      .filter((now) => now !== was && (was === "step" || dice.chance(sized(0.15, 1))))
      .map((now) => {
        // Without these options, fewer conversions are held merely because a name is missing.
        const plain = { attempts: 1, isConditional: false, compensation: "afterSuccess" } as const;
        return change(
          `turn a ${was} into a ${now}`,
          [withOptions(pick(was), plain)],
          [withOptions(pick(now), plain)],
        );
      }),
  );
  const pair = [pick("step"), renamed(dice.pick(stages), "second")];
  const before = sourceOf(kinds.map((kind) => renamed(pick(kind), `a_${kind}`)));
  const after = { ...before, stages: [...before.stages, pick(dice.pick(kinds))] };
  return [
    ...edits,
    ...conversions,
    change("swap two stages", pair, pair.toReversed()),
    { title: "append a stage to one of each kind", before, after, isHarmless: true },
  ];
}

/** A pivot restricts the steps after it, so it is not put into a random saga. */
function pivotChanges(): readonly Change[] {
  const withPivot = (pivot?: string): Source => ({
    name: "order",
    stages: [
      plainStage("wait", FIRST),
      ...[LAST, "ship", "mail"].map((name) =>
        withOptions(plainStage("step", name), {
          attempts: name === LAST ? 1 : 2,
          compensation: "none",
          isPivot: name === pivot,
        }),
      ),
    ],
  });
  return [
    { title: "add a pivot", before: withPivot(), after: withPivot("ship"), isHarmless: true },
    { title: "remove the pivot", before: withPivot("ship"), after: withPivot(), isHarmless: false },
    {
      title: "move the pivot",
      before: withPivot("ship"),
      after: withPivot("mail"),
      isHarmless: false,
    },
  ];
}

/** A child whose only step has the name of its parent's step, and so makes that step's entries in the books. */
function childNamed(name: string): Saga {
  return { name, stages: [plainStage("step", EDITED)] };
}

function machineChanges(dice: Dice): readonly Change[] {
  return (["static", "optional", "computed"] as const).flatMap((context) => {
    const stages = [plainStage("step", "charge"), plainStage("wait", "balance")];
    if (dice.chance(0.5)) stages.reverse();
    const xstate = { context, suffix: "Id", unused: ["note"] };
    const before = { ...sourceOf(stages), xstate };
    const change = (verb: string, edit: Partial<Source>, isHarmless = false): Change => ({
      title: `${verb} in a machine with ${context} fields`,
      before,
      after: { ...before, ...edit },
      isHarmless,
    });
    return [
      change("rename the fields", { xstate: { ...xstate, suffix: "Ref" } }),
      change(
        "add a field",
        { xstate: { ...xstate, unused: ["note", "tag"] } },
        context !== "computed",
      ),
      change("remove a field", { xstate: { ...xstate, unused: [] } }, true),
      change(
        "rename the states and events",
        sourceOf(stages.map((one) => renamed(one, `${one.name}2`))),
      ),
    ];
  });
}

function sourceOf(stages: readonly Stage[]): Source {
  return {
    name: "order",
    stages: [plainStage("wait", FIRST), ...stages, plainStage("step", LAST)],
  };
}

function plainStage(kind: Stage["kind"], name: string): Stage {
  const step: Step = {
    name,
    provider: "bank",
    timeoutMs: TIMEOUT_MS,
    attempts: 1,
    keyPerAttempt: false,
    compensation: "afterSuccess",
    compensationAttempts: 1,
  };
  return { kind, name, steps: [step] };
}

function withOptions(stage: Stage, options: Partial<Step> = {}): Stage {
  return { ...stage, steps: stage.steps.map((step) => ({ ...step, ...options })) as never };
}

function renamed(stage: Stage, name: string): Stage {
  const steps = stage.steps.map((step) => ({
    ...step,
    name: step.name.startsWith(stage.name)
      ? step.name.replace(stage.name, name)
      : `${name}_${step.name}`,
    ...(step.group !== undefined && { group: name }),
  }));
  return { ...stage, name, steps: steps as never };
}
