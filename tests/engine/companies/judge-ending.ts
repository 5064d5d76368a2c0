// Compares the answer about an order that has ended with the truth. It imports no code of the diagnosis.

import { type Answer, type Diagnosis, shownOf } from "./answer.ts";
import { isSamePlace } from "./company.ts";
import { type EndingTruth, REASON } from "./endings.ts";
import type { Finding } from "./judge.ts";

export function judgeEnding(truth: EndingTruth, answer: Answer): Finding[] {
  const { diagnosis } = answer;
  if (diagnosis === undefined) return [{ rule: "no diagnosis", detail: "" }];
  const { kind, notes, undelivered = [], strays, openingId, callErrors } = truth;
  const mentioned = shownOf(diagnosis).causes.flatMap(({ lateEvents = [] }) => lateEvents);
  const faults = {
    ...(truth.payment
      ? paymentFaults(truth, answer, diagnosis)
      : outcomeFaults(truth, answer, diagnosis)),
    "the notes are not the dead letters that change nothing":
      `${mentioned.map(({ letterId }) => letterId).sort()}` !== `${notes.toSorted()}`,
    "a dead letter that can no longer change anything does not say so":
      kind !== "abandoned" &&
      // A stray event can still be replayed, if its instance starts after all.
      notes.some((id) => !undelivered.includes(id) && id !== strays?.letters[0]?.id) &&
      !/replay would change nothing/.test(diagnosis.summary),
    "a dead letter is not resolved first":
      notes.length > 0 &&
      (diagnosis.status !== "blocked" ||
        diagnosis.causes.some(({ actions }) => actions[0]?.kind !== "resolve")),
    "a stray event has started an instance, or has not exactly one dead letter":
      strays && (strays.instances.length > 0 || strays.letters.length !== 1),
    "an event that was processed is marked as failed": answer.envelopes
      ?.find(({ id }) => id === openingId)
      ?.consumers.some(({ outcome }) => outcome === "failed"),
    "a service that was called is said not to have been": callErrors.some((one) =>
      /not called/.test(one),
    ),
  };
  return Object.entries(faults).flatMap(([rule, isSo]) => (isSo ? { rule, detail: "" } : []));
}

function outcomeFaults(
  { kind, place, isSaga, event, waiting }: EndingTruth,
  { overall }: Answer,
  diagnosis: Diagnosis,
): Record<string, unknown> {
  const { status, lead = "", summary, causes } = shownOf(diagnosis);
  const [first] = causes;
  const hasCompleted = kind === "pestered";
  const statuses = hasCompleted ? ["completed"] : ["compensated", "cancelled", "effect_remains"];
  const timeout = isSaga ? /timed out|cancelled/ : /timer/;
  return {
    "the answer is not the order's outcome":
      status !== "finished" ||
      !first ||
      !isSamePlace(first.at, place) ||
      (first.at.ending?.kind === "completed") !== hasCompleted,
    "the status is not the order's outcome": !statuses.includes(overall?.shownStatus ?? ""),
    "the lead does not say why the order has ended":
      !hasCompleted &&
      (event ? !lead.includes(event) || !(isSaga || lead.includes(REASON)) : !timeout.test(lead)),
    "a machine that still waits is not mentioned": waiting.some(
      ({ machineId }) => !RegExp(`${machineId}\\b[^.]* is still waiting`).test(summary),
    ),
  };
}

function paymentFaults(
  { payment }: EndingTruth,
  { own = [] }: Answer,
  diagnosis: Diagnosis,
): Record<string, unknown> {
  const all = [diagnosis, ...own].map(shownOf);
  return {
    "a payment that nothing has refunded does not lead": all.some(
      ({ status, causes, lead = "" }) =>
        status !== "blocked" ||
        causes[0]?.letterId !== payment ||
        !/not (been )?compensated/.test(lead),
    ),
    "a restart is advised before a payment is settled": all.some(({ causes }) =>
      causes.some(({ actions }) => actions.some(({ kind }) => kind === "restart")),
    ),
  };
}
