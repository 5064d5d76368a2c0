import type { Chart } from "../../charts/chart.ts";
import { SHOWN_STATUS_TEXTS, type ShownStatus } from "../../kernel/display-status.ts";
import { groupLabel } from "../../sagas/call-labels.ts";
import { labelsOf, quotedStates } from "../../sagas/saga-labels.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import { hasRolledBack } from "../../sagas/saga-state.ts";

/** The text for each outcome of a call. If a command has several calls, `Aftermath.calls` is the outcome listed first here. */
const OUTCOME_TEXTS = {
  running: "is still running",
  failed: "failed",
  cancelled: "was cancelled",
  retrying: "failed, and will be retried",
  accepted: "was accepted, and its provider decides later",
  succeeded: "succeeded",
} as const;

export type CallOutcome = keyof typeof OUTCOME_TEXTS;

/** What has happened to an instance since a command started its calls. */
export interface Aftermath {
  /** Undefined if none of the command's calls is stored. */
  readonly calls: CallOutcome | undefined;
  /** Each call's outcome, the instance's state and the published events, as sentences. */
  readonly text: string;
}

interface AftermathFacts {
  readonly status: string;
  readonly shownStatus: ShownStatus;
  readonly states: readonly string[];
  readonly calls: readonly { src: string; outcome: CallOutcome; error: string | undefined }[];
  readonly published: readonly string[];
}

export function aftermathOf(facts: AftermathFacts, chart: Chart | undefined): Aftermath {
  const { status, shownStatus, states, calls, published } = facts;
  const labels = labelsOf(chart);
  const ofCalls = calls.map(({ src, outcome, error }) => {
    const why = error && (outcome === "failed" || outcome === "retrying") ? ` (${error})` : "";
    return `The call '${labels.call(groupLabel(src))}' ${OUTCOME_TEXTS[outcome]}${why}.`;
  });
  const saga = chart && sagaModelOf(chart);
  // A saga ends in `failed` after a successful cancellation or undo too.
  const where = saga && hasRolledBack(facts) ? "" : ` in ${quotedStates(states, saga)}`;
  const sentences = [
    ...new Set(ofCalls),
    `The instance ${status === "active" ? "is now" : "has ended"}${where}.`,
    // A state's name does not show that the instance needs a person, or what became of its effects.
    ...(["active", "completed"].includes(shownStatus)
      ? []
      : [`Its status is ${SHOWN_STATUS_TEXTS[shownStatus].label}.`]),
    ...(published.length === 0 ? [] : [`It has published ${published.join(", ")}.`]),
  ];
  const outcomes = Object.keys(OUTCOME_TEXTS) as readonly CallOutcome[];
  return {
    calls: outcomes.find((one) => calls.some(({ outcome }) => outcome === one)),
    text: sentences.join(" "),
  };
}
