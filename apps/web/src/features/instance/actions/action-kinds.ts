import { hasRolledBack } from "@sagascope/core/internal/sagas";
import type { GlyphName } from "@/ui/glyph-shapes.tsx";
import {
  callNameOf,
  hasUnstorableResult,
  type Instance,
  lastErrorOf,
  type Moment,
} from "../instance.ts";

export type ActionKind =
  | "send"
  | "resume"
  | "skip"
  | "compensate"
  | "cancel"
  | "restart"
  | "rewind"
  | "migrate";

interface ActionDisplay {
  /** The short name in the action selector. */
  readonly label: string;
  readonly glyph: GlyphName;
  /** The text of the confirm button. */
  readonly verb: string;
  readonly description: string;
}

/** The texts and icon of each action, in display order. */
export const ACTIONS = {
  send: {
    label: "Send event",
    glyph: "send",
    verb: "Send the event",
    description: "The instance handles the event like any external event.",
  },
  resume: {
    label: "Resume",
    glyph: "replay",
    verb: "Resume the instance",
    description: "Retries the failed step with the same idempotency key.",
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
  },
  cancel: {
    label: "Terminate",
    glyph: "x",
    verb: "Terminate the instance",
    description:
      "Stops the instance at once, in its current state. Nothing is compensated, and it accepts no more events.",
  },
  restart: {
    label: "Restart",
    glyph: "replay",
    verb: "Restart the saga",
    description:
      "Runs a failed saga again from its first step, with its original input. Undone and refused steps get new idempotency keys.",
  },
  rewind: {
    label: "Rewind",
    glyph: "history",
    verb: "Rewind the instance",
    description: "Restores the instance to an earlier step. Later side effects are not undone.",
  },
  migrate: {
    label: "Migrate",
    glyph: "arrow",
    verb: "Migrate the instance",
    description: "Moves the instance to another version of its chart.",
  },
} as const satisfies Record<ActionKind, ActionDisplay>;

/** All action kinds, in display order. */
export const ACTION_KINDS = Object.keys(ACTIONS) as readonly ActionKind[];

/** Parse the action kind from a URL parameter; undefined if it is missing or invalid. */
export function readActionKind(text: string | undefined): ActionKind | undefined {
  return ACTION_KINDS.find((kind) => kind === text);
}

/** The calls that can be skipped: those that are pending or dead-lettered. */
export function openCalls({ calls }: Pick<Instance, "calls">): Instance["calls"] {
  return calls
    .filter(({ items, status }) => items === undefined || status === "dead")
    .filter(({ kind, status }) => kind === "invoke" && (status === "pending" || status === "dead"));
}

/** A failure that can be resumed: a dead-lettered call, or the dead letter of a step that threw. */
export interface Failure {
  /** The form value: `call:<ref>` or `letter:<id>`. */
  readonly value: string;
  readonly words: string;
}

export function resumableFailures(
  instance: Pick<Instance, "calls" | "letters">,
): readonly Failure[] {
  const calls = instance.calls
    .filter(({ kind, status }) => kind === "invoke" && status === "dead")
    .map((call) => ({
      value: `call:${call.ref}`,
      words: hasUnstorableResult(call)
        ? `${callNameOf(call)} succeeded, but its result was not stored`
        : `${callNameOf(call)} failed: ${lastErrorOf(call) ?? "no error is recorded"}`,
    }));
  const letters = instance.letters
    .filter(
      ({ own, resolvedAt, reason }) => own && resolvedAt === null && reason !== "unknown_outcome",
    )
    .map(({ id, title }) => ({ value: `letter:${id}`, words: `dead letter: ${title}` }));
  return [...calls, ...letters];
}

/** The action to preselect: the one that the user most likely wants, given the instance's state and the viewed step. */
export function defaultActionKind({
  instance,
  isLive,
}: Pick<Moment, "instance" | "isLive">): ActionKind {
  if (!isLive) return "rewind";
  if (instance.phase === "compensated" && hasRolledBack(instance)) return "restart";
  if (openCalls(instance).some(hasUnstorableResult)) return "skip";
  return openCalls(instance).some(({ status }) => status === "dead") ? "resume" : "send";
}
