// A parent's call that finds its child saga failed from an earlier attempt restarts that child. These are its checks.

import { ownSubject } from "../../kernel/share.ts";
import { standingOf } from "../../ledger/ledger-standing.ts";
import { awaitedChildOf } from "../../ports/child-calls.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { ChildLedger } from "../../ports/ledger-entry.ts";
import type { EffectRecord, InstanceRecord, SagaPast } from "../../ports/records.ts";
import { hasAcceptedCancellation } from "../../sagas/saga-state.ts";
import type { RepairFacts } from "../commands/repair-facts.ts";
import { type Finding, finding } from "../findings.ts";
import { checkKeys } from "../keys/check-keys.ts";
import { keysOfRestart } from "../keys/repeated-keys.ts";
import type { Planning } from "../operation-dependencies.ts";
import { effectFindings } from "./effect-findings.ts";

/** Whether repeating a call restarts its child. */
export interface ChildRestart {
  readonly findings: readonly Finding[];
  /** The child's revision, if the restart is safe. */
  readonly revision?: number;
}

/** Check the restart of a call's child. Undefined unless the child has ended without completing. */
function checkChildRestart(
  facts: RepairFacts,
  key: InstanceKey | undefined,
): ChildRestart | undefined {
  const member = facts.member(key);
  if (member?.instance === undefined) return undefined;
  const { instance: child, lookup, past, read } = member;
  if (child.status === "active" || child.phase === "completed") return undefined;
  const ledger = read?.ledger ?? [];
  const found =
    child.phase === "failed" || lookup.kind === "missing" || read === undefined
      ? [
          finding(
            "Child",
            "refusal",
            lookup.kind === "missing" ? lookup.why : "its compensation is incomplete",
          ),
        ]
      : [...effectFindings(read.saga, ledger, []), ...childVersionFindings(facts, past)];
  const name = `the child saga '${child.machineId}'`;
  const refusals = found.filter(({ weight }) => weight === "refusal").map(({ detail }) => detail);
  if (refusals.length > 0) {
    const detail = `this only reads the outcome of ${name} again, because it cannot be restarted as it is: ${refusals.join("; ")}`;
    return { findings: [finding("Child", "warning", detail)] };
  }
  const detail = `${name} runs again from its first step, and a step that may have taken effect keeps its key`;
  const ofKeys = checkKeys(facts, keysOfRestart({ ...child, ledger }), { by: "restart" });
  return {
    findings: [finding("Child", "fine", detail), ...found, ...ofKeys],
    revision: child.revision,
  };
}

/** {@link checkChildRestart} for a dead-lettered call. A saga that is being cancelled only reads its child's outcome. */
export function checkRestartOfCall(
  { env, facts }: Planning,
  { snapshot }: InstanceRecord,
  { call, idempotencyKey }: EffectRecord,
): ChildRestart | undefined {
  const isForward = call.stepIdempotencyKey === undefined && !hasAcceptedCancellation(snapshot);
  // A call that only read the outcome of a child that had ended has never waited for it.
  const read = call.child && {
    machineId: call.child.machineId,
    subject: ownSubject(env.share, idempotencyKey),
  };
  return isForward ? checkChildRestart(facts, awaitedChildOf(call.progress) ?? read) : undefined;
}

/** Check that this worker has the version of each child that a restart would run again. */
export function childVersionFindings(
  facts: RepairFacts,
  past: SagaPast | undefined,
): readonly Finding[] {
  const reasons = [...(past?.children?.values() ?? [])].flatMap(restartedIn).flatMap((key) => {
    const lookup = facts.member(key)?.lookup;
    return lookup?.kind === "missing"
      ? `its child saga runs again on its own chart, but ${lookup.why}`
      : [];
  });
  return [...new Set(reasons)].map((why) => finding("Version", "refusal", why));
}

function restartedIn({ machineId, subject, phase, ledger }: ChildLedger): readonly InstanceKey[] {
  const uncleared = ledger.filter((entry) => standingOf(entry) !== "cleared");
  if (phase === "completed" || uncleared.length === 0) return [];
  return [
    { machineId, subject },
    ...uncleared.flatMap(({ child }) => (child ? restartedIn(child) : [])),
  ];
}
