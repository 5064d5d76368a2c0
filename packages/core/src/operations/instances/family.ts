import { awaitedChildOf } from "../../ports/child-calls.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import { parentKeyOf } from "../../ports/family-members.ts";
import type { InstanceRecord, InstanceWork, OpenCall } from "../../ports/records.ts";
import { hasAcceptedCancellation } from "../../sagas/saga-state.ts";
import type { RepairFacts } from "../commands/repair-facts.ts";
import { type Finding, finding } from "../findings.ts";

/** The parent and the child sagas that an action on an instance can affect. */
export interface Family {
  /** Set if the instance is a child saga. */
  readonly parent?: {
    readonly machineId: string;
    /** `gone`: it will not use a result of this child. */
    readonly stance: "waiting" | "paused" | "gone";
  };
  /** The children of the instance's open calls, by the id of the call. */
  readonly children: ReadonlyMap<string, Child>;
}

interface Child extends InstanceKey {
  readonly isRunning: boolean;
  readonly isCompleted: boolean;
}

export function familyOf(facts: RepairFacts, instance: InstanceRecord, work: InstanceWork): Family {
  const children = new Map<string, Child>();
  for (const { id, status, call } of work.calls) {
    const key = awaitedChildOf(call.progress);
    if (key === undefined) continue;
    const child = facts.member(key)?.instance;
    const isRunning = child ? child.status === "active" : status === "pending";
    children.set(id, { ...key, isRunning, isCompleted: child?.phase === "completed" });
  }
  return { parent: parentIn(facts, instance), children };
}

export function parentIn(facts: RepairFacts, child: InstanceRecord): Family["parent"] {
  const link = parentKeyOf(child);
  if (link === undefined) return undefined;
  const { machineId } = link;
  const { instance: parent, work } = facts.member(link) ?? {};
  if (parent?.status !== "active" || hasAcceptedCancellation(parent.snapshot))
    return { machineId, stance: "gone" };
  const call = work?.calls.find(({ idempotencyKey }) => idempotencyKey === link.callKey);
  if (call?.status === "dead") return { machineId, stance: "paused" };
  // The pending call of a child that has ended may already have read its outcome.
  return { machineId, stance: call && child.status === "active" ? "waiting" : "gone" };
}

/** Check that a parent would use the result if its child ran steps again. It may have refunded what the child would deliver. */
export function rerunFindings(family: Family | undefined): readonly Finding[] {
  if (family?.parent === undefined) return [];
  const parent = `its parent '${family.parent.machineId}'`;
  switch (family.parent.stance) {
    case "waiting":
      return [finding("Parent", "fine", `${parent} still waits for it`)];
    case "paused":
      return [finding("Parent", "fine", `${parent} is paused at it, and then waits for it again`)];
    case "gone":
      return [
        finding(
          "Parent",
          "refusal",
          `${parent} no longer waits for its result, and would not undo its effects: restart the parent if it failed, or start a new instance`,
        ),
      ];
  }
}

/** A finding for the children that would keep running if these calls ended. It names no subject, so that a job can group it. */
export function orphanFindings(
  family: Family | undefined,
  ended: readonly OpenCall[],
  weight: "warning" | "refusal",
): readonly Finding[] {
  const running = ended
    .flatMap(({ id }) => family?.children.get(id) ?? [])
    .filter(({ isRunning }) => isRunning);
  const consequence =
    weight === "refusal"
      ? "would keep running without a parent: wait until it has ended, or cancel it first"
      : "keeps running, and its result is not used: to stop it, cancel or terminate it separately";
  return [...new Set(running.map(({ machineId }) => machineId))].map((machineId) =>
    finding("Child", weight, `each unfinished child saga '${machineId}' ${consequence}`),
  );
}

/** A warning that skipping the step of a failed child passes over all of the child's work. */
export function failedChildFindings(
  family: Family | undefined,
  { id, call }: OpenCall,
): readonly Finding[] {
  const child = call.stepIdempotencyKey === undefined ? family?.children.get(id) : undefined;
  if (child === undefined || child.isRunning || child.isCompleted) return [];
  const detail = `the child saga '${child.machineId}' did not complete, and what it compensated stays undone: skip it only if you have done all of its steps by hand`;
  return [finding("Child", "warning", detail)];
}

/** A warning that cancelling or terminating a child fails the call of its parent. */
export function endingFindings(family: Family | undefined): readonly Finding[] {
  if (family?.parent?.stance !== "waiting") return [];
  const detail = `its parent '${family.parent.machineId}' waits for it, and will treat this as a failed call`;
  return [finding("Parent", "warning", detail)];
}

/** A warning for continuing a paused child whose parent was cancelled, was terminated or skipped it. */
export function unawaitedFindings(parent: Family["parent"]): readonly Finding[] {
  if (parent?.stance !== "gone") return [];
  const detail = `its parent '${parent.machineId}' no longer waits for its result: continue only if its steps are still wanted`;
  return [finding("Parent", "warning", detail)];
}
