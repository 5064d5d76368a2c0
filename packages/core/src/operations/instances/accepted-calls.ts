// What an operator's action does to the keys that providers have accepted, and have yet to decide.

import { findKeyHistory } from "../../ledger/key-history.ts";
import { followUpOf } from "../../planner/saga/follow-up-call.ts";
import type { OpenCall } from "../../ports/records.ts";
import { callLabel } from "../../sagas/call-labels.ts";
import { type Finding, finding } from "../findings.ts";
import type { InstancePlan, Situation } from "./action-context.ts";

type Open = Pick<Situation, "work" | "past">;

export function isFollowUp({ call }: OpenCall): boolean {
  return call.asks?.followUp !== undefined;
}

function isAccepted({ past }: Open, call: OpenCall): boolean {
  if (call.call.asks) return isFollowUp(call);
  return Boolean(call.pending ?? (past && findKeyHistory(past, call.idempotencyKey)?.isAccepted));
}

/** Add a follow-up for each accepted call that a plan ends. */
export function followCutCalls(situation: Situation, plan: InstancePlan): InstancePlan {
  const { env, work } = situation;
  const { commit } = plan;
  const cut = new Set(
    commit?.settlements.flatMap((one) => (one.kind === "effect-cut" ? one.effectId : [])),
  );
  const followed = new Set(work.calls.filter(isFollowUp).map((one) => one.idempotencyKey));
  const followUps = work.calls
    .filter((call) => cut.has(call.id) && isAccepted(situation, call))
    // A follow-up that finds its key pending in a call ends, so one that is running now is not relied on.
    .filter((call) => call.pending !== undefined || !followed.has(call.idempotencyKey))
    .flatMap((call) => followUpOf(env, call, call.errors.length) ?? []);
  if (commit === undefined || followUps.length === 0) return plan;
  return { ...plan, commit: { ...commit, effects: [...commit.effects, ...followUps] } };
}

/**
 * A warning for each of these calls that its provider may still finish.
 *
 * @param consequence - completes the sentence
 */
export function acceptedFindings(
  situation: Open,
  calls: readonly OpenCall[],
  consequence: string,
): readonly Finding[] {
  const names = calls
    .filter((call) => isAccepted(situation, call))
    .map(({ src }) => callLabel(src));
  return [...new Set(names)].map((name) =>
    finding("Open request", "warning", `the provider may still finish '${name}', ${consequence}`),
  );
}
