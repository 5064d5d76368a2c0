/*
 * A child saga is run by an ordinary stored call of its parent, whose idempotency key is the child's subject (in a
 * share, through `ownSubject`). The call sends the child a command, and is parked in the same commit. The child makes
 * the call due again when it has ended, or at once if the command changes nothing. The call then reads the child's
 * outcome. No worker is occupied in between.
 */

import { isJsonObject } from "../kernel/json.ts";

/** The writes that park a child's call and wake it. */
export type ChildSettlement =
  | {
      /** Parks the call, which must still be leased with this token. */
      readonly kind: "child-awaited";
      readonly effectId: string;
      readonly token: string;
      readonly progress: ChildProgress;
      /** Whether the command cancels the child. If not, a call that was withdrawn in the meantime stays due. */
      readonly isCancelling: boolean;
      /** For an item: its group, whose stop counts as a withdrawal. */
      readonly groupId: string | undefined;
    }
  | {
      readonly kind: "child-ended";
      readonly effectId: string;
      /** Whether the child does not exist and is not about to start. Stored as the progress's `isErased`. */
      readonly isGone?: boolean;
    };

/** The progress of a call that has sent its child a command. */
type ChildProgress = {
  readonly sagascopeChild: { readonly machineId: string; readonly subject: string };
  /**
   * Set by an erasure of the child, or by resolving its dead-lettered start. Without it, a child that does not exist may
   * be about to start.
   */
  readonly isErased?: true;
};

/** The child that a call with this progress has sent a command to, if any. */
export function awaitedChildOf(progress: unknown): ChildProgress["sagascopeChild"] | undefined {
  return isJsonObject(progress) ? (progress as Partial<ChildProgress>).sagascopeChild : undefined;
}

/** Whether the child of a call with this progress was erased. */
export function isChildErased(progress: unknown): boolean {
  return isJsonObject(progress) && progress.isErased === true;
}

/** The result of a call that has undone as much of its child as the child's own compensations and operator allow. */
export const PARTLY_UNDONE = { isPartlyUndone: true } as const;

/** Whether a call's result says that an effect of its child may remain. */
export function leavesEffects(
  { call }: { readonly call: { readonly stepIdempotencyKey?: string } },
  output: unknown,
): boolean {
  return (
    call.stepIdempotencyKey !== undefined && isJsonObject(output) && output.isPartlyUndone === true
  );
}

/** The parent of a child saga. Stored in the child's snapshot as `parent`. */
export type ParentLink = {
  readonly machineId: string;
  readonly subject: string;
  /** The ref of the call that started the child, such as `ship[2]`. */
  readonly ref: string;
  /** The parent's calls to wake when the child ends. */
  readonly effectIds: readonly string[];
  /** Set if the parent has `unrecognizedErrors: "unknown"`, or inherits it. The child's calls then have it too. */
  readonly distrustsErrors?: true;
  /** Set if the parent pauses on bugs at this step, or inherits that. The child then does too. */
  readonly pausesOnBugs?: true;
};

/** The parent that a snapshot records, if any. */
export function parentOf(snapshot: unknown): ParentLink | undefined {
  return (snapshot as { readonly parent?: ParentLink } | null | undefined)?.parent;
}

/** The writes that wake a parent's calls. A call that is not parked is left alone. */
export function wakeParent(parent: ParentLink | undefined): readonly ChildSettlement[] {
  return parent?.effectIds.map((effectId) => ({ kind: "child-ended", effectId })) ?? [];
}
