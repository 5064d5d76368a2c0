/** The kinds of step. A branch of a `parallel` is a `step`. */
export type StepKind = "step" | "forEach" | "waitFor" | "request" | "sleep";

const CALLS = ["step", "forEach"] as const;
const UNDONE_BY_CALL = [...CALLS, "waitFor"] as const;
const WITH_EFFECT = [...CALLS, "request"] as const;

/** What the rest of the code must do for an option. The type checker asks for the entry that each flag needs. */
interface OptionTraits {
  /** The kinds of step that take the option. For any other kind it is unknown. */
  readonly kinds: readonly StepKind[];
  /** Set if a saga's `defaults` may set the option. They apply to the steps that make this call. */
  readonly defaultFor?: "invoke" | "compensate";
  /** The option's field in `StepFacts`, if the chart's transitions do not show it. Stored charts hold this name. */
  readonly fact?: string;
  /** Instances on a chart without the option do not get it. Needs a rule in `added-options.ts`. */
  readonly isCheckedWhenAdded?: true;
  /** Instances on a chart with the option cannot run code without it. Needs a rule in `changed-steps.ts`. */
  readonly isCheckedWhenRemoved?: true;
  /** Needs a clause in the console's description of a step, in `step-styles.ts`. */
  readonly isDescribed?: true;
}

/** Every option of a step. */
const STEP_OPTIONS = {
  invoke: { kinds: CALLS, fact: "child" },
  items: { kinds: ["forEach"] },
  concurrency: { kinds: ["forEach"] },
  tolerate: { kinds: ["forEach"], fact: "tolerate", isCheckedWhenAdded: true, isDescribed: true },
  event: { kinds: ["waitFor"], isCheckedWhenAdded: true },
  rejectEvent: { kinds: ["waitFor"] },
  onTimeout: { kinds: ["waitFor"], isCheckedWhenAdded: true, isDescribed: true },
  service: { kinds: ["request"] },
  command: { kinds: ["request"] },
  data: { kinds: ["request"] },
  success: { kinds: ["request"] },
  failure: { kinds: ["request"] },
  durationMs: { kinds: ["sleep"] },
  until: { kinds: ["sleep"] },
  retry: { kinds: WITH_EFFECT, defaultFor: "invoke", fact: "isRetried", isCheckedWhenAdded: true },
  timeoutMs: {
    kinds: [...WITH_EFFECT, "waitFor"],
    defaultFor: "invoke",
    fact: "timeoutMs",
    isDescribed: true,
  },
  keyPerAttempt: { kinds: ["step"] },
  compensate: {
    kinds: [...UNDONE_BY_CALL, "request"],
    fact: "mayRemain",
    isCheckedWhenAdded: true,
  },
  compensateRetry: { kinds: UNDONE_BY_CALL, defaultFor: "compensate" },
  compensateTimeoutMs: { kinds: UNDONE_BY_CALL, defaultFor: "compensate" },
  compensateOnFailure: { kinds: WITH_EFFECT, isCheckedWhenAdded: true, isCheckedWhenRemoved: true },
  when: {
    kinds: [...WITH_EFFECT, "waitFor", "sleep"],
    isCheckedWhenAdded: true,
    isDescribed: true,
  },
  readOnly: { kinds: WITH_EFFECT, isCheckedWhenAdded: true, isCheckedWhenRemoved: true },
  pivot: {
    kinds: ["step", "request"],
    fact: "isPivot",
    isCheckedWhenAdded: true,
    isCheckedWhenRemoved: true,
  },
  pauseOn: { kinds: WITH_EFFECT, defaultFor: "invoke", fact: "canPause", isCheckedWhenAdded: true },
  continueOn: {
    kinds: ["step"],
    fact: "continueOn",
    isCheckedWhenAdded: true,
    isCheckedWhenRemoved: true,
    isDescribed: true,
  },
  rounds: {
    kinds: ["step", "waitFor"],
    fact: "rounds",
    isCheckedWhenAdded: true,
    isCheckedWhenRemoved: true,
    isDescribed: true,
  },
  between: { kinds: ["step", "waitFor"], fact: "betweenRoundsOf" },
  keyLifetimeMs: { kinds: CALLS, defaultFor: "invoke" },
  compensateKeyLifetimeMs: { kinds: UNDONE_BY_CALL, defaultFor: "compensate" },
  lookup: { kinds: CALLS },
  compensateLookup: { kinds: UNDONE_BY_CALL },
  pendingMs: { kinds: CALLS, isCheckedWhenAdded: true, isCheckedWhenRemoved: true },
  compensatePendingMs: {
    kinds: UNDONE_BY_CALL,
    isCheckedWhenAdded: true,
    isCheckedWhenRemoved: true,
  },
  abort: { kinds: CALLS },
  abortAfterMs: { kinds: CALLS },
  limit: { kinds: CALLS, defaultFor: "invoke" },
  compensateLimit: { kinds: UNDONE_BY_CALL },
} as const satisfies Record<string, OptionTraits>;

type Table = typeof STEP_OPTIONS;

/** The options that have a trait. */
export type OptionWith<Trait extends keyof OptionTraits> = {
  [Option in keyof Table]: Trait extends keyof Table[Option] ? Option : never;
}[keyof Table];

/** The names under which a chart stores options. */
export type FactName = Table[OptionWith<"fact">]["fact"];

/** The options that a kind of step takes. */
export function optionsOf(kind: StepKind): readonly string[] {
  return optionsWhere(({ kinds }) => kinds.includes(kind));
}

/** The options of a call that a saga's `defaults` may set. */
export function defaultableOptionsOf(
  call: "invoke" | "compensate",
): readonly OptionWith<"defaultFor">[] {
  return optionsWhere(({ defaultFor }) => defaultFor === call) as OptionWith<"defaultFor">[];
}

function optionsWhere(matches: (traits: OptionTraits) => boolean): string[] {
  return Object.entries<OptionTraits>(STEP_OPTIONS).flatMap(([option, traits]) =>
    matches(traits) ? option : [],
  );
}
