// The dead letter of a parent's command to its child saga. While it is open, the parent's call stays parked.

import { CANCEL_EVENT, START_EVENT } from "../../envelope/event-names.ts";
import type { SealKeyRing } from "../../kernel/seal/seal-key-ring.ts";
import { keyOfChild } from "../../kernel/share.ts";
import { type ParentCommand, parentCommandOf } from "../../planner/saga/child-commands.ts";
import { decodeForPlan } from "../../planner/work/delivery-work.ts";
import type { ChildSettlement } from "../../ports/child-calls.ts";
import type { LetterRecord } from "../../ports/records.ts";
import type { MemberKey } from "../../ports/step-commit.ts";
import { keyOfOwner } from "../commands/repair-facts.ts";
import { type Finding, finding } from "../findings.ts";
import type { Planning } from "../operation-dependencies.ts";
import { openOriginal } from "./open-original.ts";

export interface UndeliveredCommand extends ParentCommand {
  readonly hasChild: boolean;
  /** The status of the parent's call that sent the command, if that call is open. */
  readonly callStatus: string | undefined;
}

/** The parent's command that a dead letter holds, if any. The type is checked first, so that a bulk job decrypts no other original. */
export function parentCommandIn(
  letter: LetterRecord,
  keys: SealKeyRing | undefined,
): (ParentCommand & { readonly parentKey: MemberKey }) | undefined {
  const { eventType, topic = "", subject } = letter;
  if (eventType !== START_EVENT && eventType !== CANCEL_EVENT) return undefined;
  const original = openOriginal(letter, keys);
  const decoded = original.kind === "none" ? undefined : decodeForPlan(original.text);
  const command =
    decoded?.kind === "decoded" ? parentCommandOf(decoded.envelope, topic) : undefined;
  return command && { ...command, parentKey: { ...command.parent, callKey: keyOfChild(subject) } };
}

/** {@link parentCommandIn}, with what has become of the child and of the parent's call. */
export function findUndeliveredCommand(
  { facts, keys }: Planning,
  letter: LetterRecord,
): UndeliveredCommand | undefined {
  const command = parentCommandIn(letter, keys);
  const effectId = command?.parent.effectIds[0];
  if (command === undefined || effectId === undefined) return undefined;
  return {
    ...command,
    hasChild: facts.member(keyOfOwner(letter))?.instance !== undefined,
    callStatus: facts.member(command.parent)?.work.calls.find(({ id }) => id === effectId)?.status,
  };
}

/** What resolving the dead letter does to a waiting parent, which nothing else would wake. */
export function releaseParent(command: UndeliveredCommand | undefined): {
  readonly findings: readonly Finding[];
  readonly settlements: readonly ChildSettlement[];
} {
  if (command?.callStatus !== "pending") return { findings: [], settlements: [] };
  const { parent, hasChild } = command;
  const consequence = hasChild
    ? "checks it again, and repeats the command if it is still running"
    : "will treat this as a failed call with an unknown outcome";
  const detail = `the parent '${parent.machineId}' waits for this child saga, and ${consequence}`;
  return {
    findings: [finding("Parent", "warning", detail)],
    settlements: parent.effectIds.map((effectId) => ({
      kind: "child-ended",
      effectId,
      isGone: !hasChild,
    })),
  };
}

/** Refuse to start a child whose parent has moved on. The parent may have refunded what the child would deliver. */
export function lateStartFindings(command: UndeliveredCommand | undefined): readonly Finding[] {
  if (command?.action !== "start" || command.hasChild || command.callStatus) return [];
  const detail = `the parent '${command.parent.machineId}' no longer waits for this child saga, and would not undo its effects`;
  return [finding("Parent", "forcible", detail)];
}
