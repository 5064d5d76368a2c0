/** The kinds of step. A branch of a `parallel` is a `step`. */
export type StepKind = "step" | "forEach" | "waitFor" | "request" | "sleep";

const CALLS = ["step", "forEach"] as const;
const UNDONE_BY_CALL = [...CALLS, "waitFor"] as const;
const WITH_EFFECT = [...CALLS, "request"] as const;

/** Every option of a step, with the kinds of step that take it. */
const STEP_OPTIONS = {
  invoke: CALLS,
  items: ["forEach"],
  concurrency: ["forEach"],
  tolerate: ["forEach"],
  event: ["waitFor"],
  rejectEvent: ["waitFor"],
  onTimeout: ["waitFor"],
  service: ["request"],
  command: ["request"],
  data: ["request"],
  success: ["request"],
  failure: ["request"],
  durationMs: ["sleep"],
  until: ["sleep"],
  timeoutMs: [...WITH_EFFECT, "waitFor"],
  retry: WITH_EFFECT,
  keyPerAttempt: ["step"],
  compensate: [...UNDONE_BY_CALL, "request"],
  compensateRetry: UNDONE_BY_CALL,
  compensateTimeoutMs: UNDONE_BY_CALL,
  compensateOnFailure: WITH_EFFECT,
  when: [...WITH_EFFECT, "waitFor", "sleep"],
  readOnly: WITH_EFFECT,
  pivot: ["step", "request"],
  pauseOn: WITH_EFFECT,
  limit: CALLS,
  compensateLimit: UNDONE_BY_CALL,
} as const satisfies Record<string, readonly StepKind[]>;

/** The options that a kind of step takes. */
export function optionsOf(kind: StepKind): readonly string[] {
  return Object.entries<readonly StepKind[]>(STEP_OPTIONS).flatMap(([option, kinds]) =>
    kinds.includes(kind) ? option : [],
  );
}
