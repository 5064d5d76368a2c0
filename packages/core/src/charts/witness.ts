/**
 * Observes the user logic that runs during an XState step; the rest of the step is determined by the chart. If a step
 * only ever calls `assigned`, a different context or payload could change the assigned values but nothing else. See
 * `instances/step-plan.ts`.
 */
export interface Witness {
  /** Called before an `assign` runs, with its event and static parameters. */
  assigned(action: Assign, params: unknown, event: { readonly type: string }): void;
  /**
   * Called when logic runs that may decide differently in another step: a guard, a delay, `enqueueActions` and so on.
   */
  decided(): void;
}

/** Holds the current step's witness. Steps are synchronous, so there is at most one. */
export interface WitnessSlot {
  current?: Witness | undefined;
}

/** XState's `assign` action. */
export interface Assign {
  readonly type: "xstate.assign";
  readonly assignment: Assignment;
}

/** A function that returns the context update, or an object with one assigner or value per field. */
export type Assignment = Assigner | Readonly<Record<string, unknown>>;
export type Assigner = (args: object, params: unknown) => unknown;

interface Resolvable {
  readonly type: string;
  resolve(...args: unknown[]): unknown;
}

type ResolveArgs = [
  scope: unknown,
  snapshot: unknown,
  args: { readonly event: { readonly type: string } },
  params: unknown,
  action: unknown,
  extra: unknown,
];

/** Wrap a built-in XState action so that it notifies the witness before it resolves. */
export function witnessedAction(action: Resolvable, slot: WitnessSlot): Resolvable {
  const resolve = (...[scope, snapshot, args, params, , extra]: ResolveArgs): unknown => {
    if (isAssign(action)) slot.current?.assigned(action, params, args.event);
    else slot.current?.decided();
    return action.resolve(scope, snapshot, args, params, action, extra);
  };
  return Object.assign(() => undefined, action, { resolve }) as unknown as Resolvable;
}

/** Wrap a function that affects the step's outcome, so that it calls `decided()` on the witness. */
export function witnessed<Args extends unknown[], Result>(
  ask: (...args: Args) => Result,
  slot: WitnessSlot,
): (...args: Args) => Result {
  return (...args) => {
    slot.current?.decided();
    return ask(...args);
  };
}

function isAssign(action: unknown): action is Assign {
  return (action as Resolvable).type === "xstate.assign";
}
