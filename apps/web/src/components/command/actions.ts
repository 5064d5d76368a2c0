import type { RouterInputs } from "@/trpc/react.tsx";
import type { GlyphName } from "@/ui/glyph-shapes.tsx";

/** An action on an instance. Each is named after its procedure in the `operations` router. */
export type ActionKind = keyof typeof ACTIONS;
/** An action that a job can apply to many instances. */
export type BulkActionKind = RouterInputs["instanceJobs"]["preview"]["action"]["kind"];

interface ActionDisplay {
  /** The short name in the action selector. */
  readonly label: string;
  readonly glyph: GlyphName;
  /** The text of the confirm button. */
  readonly verb: string;
  readonly description: string;
  /** What the action does to many instances. The bulk form offers only the actions that have this. */
  readonly bulkDescription?: string;
}

/** The texts and icon of each action, in display order, for the single and the bulk form. */
export const ACTIONS = {
  send: {
    label: "Send event",
    glyph: "send",
    verb: "Send the event",
    description: "The instance handles the event like any external event.",
    bulkDescription: "Sends one event to each active instance.",
  },
  retry: {
    label: "Retry now",
    glyph: "replay",
    verb: "Retry now",
    description:
      "Makes the next attempt now instead of after its backoff. The attempt counts, so fix the cause first.",
    bulkDescription:
      "Makes the next attempt of each retrying instance now. The attempt counts, so fix the cause first.",
  },
  resume: {
    label: "Resume",
    glyph: "replay",
    verb: "Resume the instance",
    description:
      "Retries the failed step with the same idempotency key. The dry run says how old that is.",
    bulkDescription: "Retries the failed step of each active or failed instance.",
  },
  skip: {
    label: "Skip call",
    glyph: "right",
    verb: "Skip the call",
    description: "The chart continues as if the service had returned this result.",
  },
  compensate: {
    label: "Cancel and compensate",
    glyph: "st-compensated",
    verb: "Cancel and compensate",
    description:
      "A saga lets its running calls settle, compensates in reverse and ends as cancelled. Any other machine receives the event sagascope.cancel.",
    bulkDescription:
      "Each active saga lets its running calls settle, then compensates in reverse. Other machines receive the event sagascope.cancel.",
  },
  cancel: {
    label: "Terminate",
    glyph: "x",
    verb: "Terminate the instance",
    description:
      "Stops the instance at once, in its current state. Nothing is compensated, and it accepts no more events.",
    bulkDescription: "Ends each active instance at once, without compensation.",
  },
  restart: {
    label: "Restart",
    glyph: "replay",
    verb: "Restart the saga",
    description:
      "Runs a failed saga again from its first step, with its original input. Undone and refused steps get new idempotency keys.",
    bulkDescription:
      "Runs each failed saga again from its first step. Undone and refused steps get new idempotency keys.",
  },
  rewind: {
    label: "Rewind",
    glyph: "history",
    verb: "Rewind the instance",
    description: "Restores the instance to an earlier revision. Later side effects are not undone.",
  },
  migrate: {
    label: "Migrate",
    glyph: "arrow",
    verb: "Migrate the instance",
    description: "Moves the instance to another version of its chart.",
    bulkDescription: "Moves each active instance to another version of the chart.",
  },
} as const satisfies Record<string, ActionDisplay>;

/** How `skip` is shown for a saga that has stopped at a failed compensation. */
export const SKIP_COMPENSATION: ActionDisplay = {
  label: "Skip compensation",
  glyph: ACTIONS.skip.glyph,
  verb: "Skip the compensation",
  description: "Passes over the failed compensation, and runs the remaining ones.",
};

/** How `retry` is shown for an instance whose calls are only pending. */
export const ASK_NOW: ActionDisplay = {
  label: "Ask now",
  glyph: "search",
  verb: "Ask now",
  description: "Runs the lookup of each pending call now. The call is not sent again.",
};

/** All action kinds, in display order. */
export const ACTION_KINDS = Object.keys(ACTIONS) as readonly ActionKind[];

/** Parse the action kind from a URL parameter; undefined if it is missing or invalid. */
export function readActionKind(text: string | undefined): ActionKind | undefined {
  return ACTION_KINDS.find((kind) => kind === text);
}

export const BULK_ACTION_KINDS = ACTION_KINDS.filter(
  (kind): kind is BulkActionKind => "bulkDescription" in ACTIONS[kind],
);
