// The one limit of a safe repair: a request in a queue can land after a truthful answer, and the engine cannot stop it.
import { descendsFrom, keyAt } from "../children.ts";
import type { Entry, Request } from "../providers.ts";
import type { Order } from "../scenario.ts";
import type { Report } from "../world.ts";
import type { Taken } from "./actions.ts";
import type { FamilyRule } from "./desk.ts";
import { entriesOf, membersOf } from "./findings.ts";

/**
 * The position of the first answer about a request's step that was given while the request was queued, or -1. For a
 * command, an answer counts only if its operator ignored the warning of the dry run.
 */
function findOverruled(taken: readonly Taken[], request: Request | "hand" | undefined): number {
  if (request === undefined || request === "hand") return -1;
  const { order, step, stepKey: id } = request;
  return taken.findIndex(
    ({ order: named, about = named, rows = [], queued, wasWarned }) =>
      queued.includes(request) &&
      (wasWarned || !step.isRequest) &&
      (about === order || descendsFrom(order, about)) &&
      rows.some(({ key }) => key === keyAt(about, { id, order })),
  );
}

/** Whether a request stayed in its queue while an operator answered for its step. */
export function outlastedAnswer(taken: readonly Taken[], request: Request | "hand"): boolean {
  return findOverruled(taken, request) >= 0;
}

/** Whether a request that outlasted an answer also stayed in its queue while an operator ran a saga again. Resuming a parent restarts its failed child. */
export function outlastedRestart(
  taken: readonly Taken[],
  request: Request | "hand" | undefined,
): boolean {
  const at = findOverruled(taken, request);
  const isRerun = ({ name, queued }: Taken): boolean =>
    /restart|resume|replay/.test(name) && queued.some((one) => one === request);
  // Actions are listed as they were requested. An answer in another saga's lane commits before the command that it crosses.
  const before = taken[at - 1];
  const isOvertaken = before?.crossedBy === "second operator" && before.order !== taken[at]?.order;
  return at >= 0 && taken.slice(isOvertaken ? at - 1 : at).some(isRerun);
}

/**
 * Require an open dead letter, which every ancestor's diagnosis shows, for each effect that these requests have just
 * doubled, undone a second time, or taken from a saga that has used its key again.
 *
 * @param shown - by parent, the dead letters in its diagnosis
 */
export function harmIsReported(
  landed: readonly Request[],
  shown: ReadonlyMap<Order, readonly unknown[]>,
): FamilyRule {
  return function* harmIsReported(root, taken) {
    const entries = entriesOf(root);
    for (const { order, state, letters, requests, entries: own } of membersOf(root))
      for (const entry of own) {
        const harm = harmOf(entry, landed, entries, requests);
        // A saga may run its own compensation after one that outlasted its restart. That one was reported.
        const [first] = entry.undoneBy;
        const isKnown = !landed.some((one) => one === first) && outlastedRestart(taken, first);
        const row = state?.ledger?.findLast(({ key }) => key === entry.id);
        // Of two effects, the one that the saga was still waiting for is not the duplicate.
        const isWanted = !entry.isUndone && row?.state === "applied" && !row.isSuperseded;
        // A saga that failed at the step never relied on it, and its ledger has the one compensation.
        const isUnused =
          state?.value === "failed" &&
          Object(Object(state.context).error).step === row?.step &&
          row?.state === "undone" &&
          entry.undoneBy.length === 1;
        if (harm === undefined || isKnown || isWanted || isUnused) continue;
        const letterId = row?.deadLetterId;
        if (!letters.some(({ id }) => id === letterId))
          yield `${entry.id} ${harm}, and has no open dead letter`;
        else
          for (const [parent, letterIds] of shown)
            if (descendsFrom(order, parent) && !letterIds.includes(letterId))
              yield `${entry.id} ${harm}, and the diagnosis of ${parent.subject} does not show it`;
      }
  };
}

/**
 * Require that a saga which has received the late refund of a step that it uses again sends no request under a new key, until
 * the step is repeated by hand or the saga has failed.
 *
 * @param before - the families when they were last at rest
 */
export function noStepFollowsARefund(before: readonly Report[]): FamilyRule {
  const earlier = new Map(before.flatMap(membersOf).map((one) => [one.order.subject, one]));
  const keysOf = ({ requests }: Report): readonly string[] =>
    requests.flatMap(({ key, isCompensation }) => (isCompensation ? [] : key));
  return function* noStepFollowsARefund(root) {
    for (const member of membersOf(root)) {
      const was = earlier.get(member.order.subject);
      if (was?.state?.status !== "active" || !Object(was.state.value).steps) continue;
      const refunded = was.entries.find(({ id, undoneBy: [by] }) => {
        if (by === undefined || by === "hand" || by.timing !== "queued" || !by.answer) return false;
        const last = was.requests.findLast(({ stepKey }) => stepKey === id);
        return !last?.isCompensation && member.entries.some((one) => one.id === id && one.isUndone);
      });
      const started = keysOf(member).find((key) => !keysOf(was).includes(key));
      const isRerun = member.state?.ledger?.find(({ key }) => key === refunded?.id)?.isSuperseded;
      if (refunded && started && !isRerun)
        yield `${started} was sent after ${refunded.id} was refunded`;
    }
  };
}

function harmOf(
  { id, request, isUndone, undoneBy }: Entry,
  landed: readonly Request[],
  entries: readonly Entry[],
  requests: readonly Request[],
): string | undefined {
  const hasTwin = entries.some(
    (one) => one.id !== id && !one.isUndone && one.request?.place === request?.place,
  );
  if (request && landed.includes(request) && !isUndone && hasTwin) return "is a duplicate";
  const undo = landed.find((one) => undoneBy.includes(one));
  if (undo === undefined) return undefined;
  if (undoneBy.length > 1) return "was undone twice";
  // A saga that has used the key again relies on the effect, unless it has since asked for its compensation again.
  const last = requests.slice(requests.indexOf(undo)).findLast(({ stepKey }) => stepKey === id);
  return last?.isCompensation ? undefined : "was undone after its key was used again";
}
