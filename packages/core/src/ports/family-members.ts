/*
 * A repair, and the report of a late answer, depend on calls and dead letters, which change without a new revision. Their
 * plans therefore read the members of a family with a version each, and their commits fail if a version has changed.
 */

import { keyOfChild } from "../kernel/share.ts";
import { parentOf } from "./child-calls.ts";
import type { InstanceKey } from "./engine-store.ts";
import type { InstanceRecord, ReadMember } from "./records.ts";
import type { CommitConditions, MemberKey, Settlement, StepCommit } from "./step-commit.ts";

/** The member that runs an instance as its child, if any. */
export function parentKeyOf({ subject, snapshot }: InstanceRecord): MemberKey | undefined {
  const link = parentOf(snapshot);
  return link && { machineId: link.machineId, subject: link.subject, callKey: keyOfChild(subject) };
}

/**
 * Make a commit fail if one of the members that its plan read has changed.
 *
 * An ordinary step of a running descendant is no such change, unless the commit is for that descendant. The step reads
 * nothing that the commit writes, so it might as well have followed it, and a large family would never stand still.
 *
 * @param members - the ancestors from the root down, the instance that the plan is about, and then any others
 */
export function ifUnchanged(
  commit: StepCommit,
  members: readonly ReadMember[],
  further: Pick<CommitConditions, "fence" | "letter"> = {},
): StepCommit {
  const ownAt = members.findIndex(({ callKey }) => callKey === undefined);
  const held = members.flatMap(({ machineId, subject, instance, version }, at): Settlement[] => {
    const isLane = machineId === commit.machineId && subject === commit.subject;
    const mayStep = at > ownAt && !isLane && instance?.status === "active" && !version;
    if (instance === undefined || mayStep) return [];
    if (isLane && commit.instance?.expectedRevision === instance.revision) return [];
    return [{ kind: "instance-unchanged", machineId, subject, revision: instance.revision }];
  });
  const conditions: CommitConditions = {
    ...further,
    members: members.flatMap(({ machineId, subject, callKey, version }) =>
      version === undefined ? [] : { machineId, subject, callKey, version },
    ),
    root: members[0]?.subject,
  };
  return { ...commit, settlements: [...commit.settlements, ...held], conditions };
}

/**
 * Tells which commits can share a transaction, in their order. A store checks all conditions before it writes, so a commit
 * must not depend on a member that an earlier one may change.
 *
 * @returns a function that admits the next commit, or returns false
 */
export function createCommitGroup(): (commit: StepCommit) => boolean {
  const changed = new Set<string>();
  const nameOf = ({ machineId, subject }: InstanceKey): string => `${machineId}\0${subject}`;
  return (commit) => {
    const read = commit.conditions?.members ?? [];
    if (read.some((member) => changed.has(nameOf(member)))) return false;
    for (const one of [commit, ...read.filter(({ callKey }) => callKey === undefined)])
      changed.add(nameOf(one));
    return true;
  };
}
