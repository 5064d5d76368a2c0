import type { Moment, Step } from "./instance.ts";

/** A timer that was running at a past step. */
export interface PastTimer {
  readonly state: string;
  readonly label: string;
  /** The delay's name in the machine's logic, if the chart gives a name instead of a duration. */
  readonly delay: string | undefined;
  /**
   * When the timer started. Undefined if an operator command put the instance in this state and the timer's row has
   * since been deleted, because the restart time is not recorded anywhere else.
   */
  readonly scheduledAt: Date | undefined;
  /**
   * When the timer was due. Undefined if `scheduledAt` is, and also if the delay is named and the timer's row has since
   * been deleted, because the delay's value is not recorded.
   */
  readonly dueAt: Date | undefined;
}

/**
 * The timers that were running right after a step. A timer that is still running is read from its row. The row of a
 * fired or cancelled timer is deleted, so its times are derived from the chart and from when its state was entered.
 */
export function pastTimers({ instance, graph, steps, step, states }: Moment): readonly PastTimer[] {
  if (step === undefined) return [];
  const until = steps.filter(({ revision }) => revision <= step.revision);
  return graph.states
    .filter((state) => state.afters.length > 0 && isActive(state.path, states))
    .flatMap((state) => {
      const scheduledAt = enteredAt(until, state.path);
      // If a call is subject to service limits, its timeout starts with the call, not on state entry, so the due time
      // cannot be derived.
      const isLimited = instance.calls.some(
        (call) => call.isLimited && state.invokes.some(({ id }) => id === call.ref),
      );
      return state.afters.map((label) => {
        const timer = { state: state.path, label, delay: delayName(label) };
        const recorded = instance.timers.find(
          (one) => one.state === state.path && one.label === label && one.revision <= step.revision,
        );
        return recorded
          ? { ...timer, scheduledAt: recorded.scheduledAt, dueAt: recorded.dueAt }
          : { ...timer, scheduledAt, dueAt: isLimited ? undefined : dueAt(scheduledAt, label) };
      });
    });
}

function isActive(path: string, states: readonly string[]): boolean {
  return path === "" || states.some((leaf) => leaf === path || leaf.startsWith(`${path}.`));
}

/** When the state was last entered; undefined if an operator command has moved the instance since. */
function enteredAt(steps: readonly Step[], path: string): Date | undefined {
  const found = steps.findLast(
    ({ entered, causeKind, transitions }) =>
      entered.includes(path) || (causeKind === "command" && transitions.length === 0),
  );
  return found?.entered.includes(path) ? found.at : undefined;
}

function delayName(label: string): string | undefined {
  const delay = label.replace(/^after\./, "");
  return /^\d+$/.test(delay) ? undefined : delay;
}

function dueAt(scheduledAt: Date | undefined, label: string): Date | undefined {
  const delay = /^after\.(\d+)$/.exec(label)?.[1];
  return scheduledAt && delay ? new Date(scheduledAt.getTime() + Number(delay)) : undefined;
}
