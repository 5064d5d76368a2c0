import { isCallback } from "../instances/actors/actor-call.ts";
import { laneKey } from "../planner/work/work.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import type { EffectRecord, OpenCall } from "../ports/records.ts";
import { isFirstLease } from "./first-lease.ts";
import { isSuspectCall } from "./suspect-calls.ts";

/**
 * Delivers the messages to each `fromCallback` actor in the order in which they were sent. Each message is a stored
 * call, so after a deploy or a crash a worker may get a later one first, or get one before its callback has restarted.
 * Such a message waits here, under its lease. A suspected poison message runs from a separate queue, so it is passed on
 * only when the earlier messages have started, and the later ones wait for it.
 */
export interface CallbackMailboxes {
  /** Keep a message that must wait for its turn. Every leased call must be passed. @returns whether it was kept */
  keeps(effect: EffectRecord): boolean;
  /** Report that this worker committed a step, before the step's calls are passed to `keeps`. */
  noteStep(instance: InstanceKey, revision: number): void;
  /** Report that a call has returned: a callback is running or has failed to start, or a message no longer holds up later ones. */
  noteReturn(effect: EffectRecord): void;
  /** Ask the store which waiting messages are next, and pass them to `deliver`. @returns their number */
  deliverNext(deliver: (messages: readonly EffectRecord[]) => void): Promise<number>;
  waiting(): readonly EffectRecord[];
  remove(matches: (message: EffectRecord) => boolean): readonly EffectRecord[];
  /** Delete the empty mailboxes of callbacks that are not among these calls. */
  prune(heldIds: readonly string[]): void;
}

export interface MailboxDependencies {
  /** Whether the callback that a message is addressed to runs in this worker. */
  readonly isRunning: (message: EffectRecord) => boolean;
  /** An instance's open calls, in creation order. */
  readonly findOpenCalls: (instance: InstanceKey) => Promise<readonly OpenCall[]>;
  /** The calls that have been passed on and have not started yet. */
  readonly queued: () => readonly EffectRecord[];
  /** Called when `deliverNext` may find messages. */
  readonly onWaiting: () => void;
}

interface Mailbox {
  readonly waiting: Map<string, EffectRecord>;
  /** The callback's call, if this worker has leased it. */
  callbackId?: string;
  /** Whether the callback is new and about to start, ahead of any message that is passed on now. */
  isStarting: boolean;
  /** The latest message passed on since the callback started. One up to this id is retried because `receive` threw. */
  lastId: bigint;
  /** The consecutive revisions that this worker committed last. It has seen all of their messages, in order. */
  ownSteps?: { readonly first: number; readonly last: number };
  /** The revision up to which no message is missing; undefined until the store has been asked. */
  completeRevision?: number | undefined;
}

export function createCallbackMailboxes(deps: MailboxDependencies): CallbackMailboxes {
  const byInstance = new Map<string, Map<number | undefined, Mailbox>>();
  const nonEmpty = new Set<Mailbox>();

  const mailboxOf = (effect: EffectRecord): Mailbox => {
    const boxes = byInstance.get(laneKey(effect)) ?? new Map<number | undefined, Mailbox>();
    const box = boxes.get(serialOf(effect)) ?? {
      waiting: new Map(),
      isStarting: false,
      lastId: 0n,
    };
    byInstance.set(laneKey(effect), boxes.set(serialOf(effect), box));
    return box;
  };

  const open = (callback: EffectRecord): void => {
    const box = mailboxOf(callback);
    box.callbackId = callback.id;
    box.isStarting = isFirstLease(callback);
    box.lastId = 0n;
    box.completeRevision = isFirstLease(callback) ? callback.revision : undefined;
  };

  const take = (box: Mailbox, message: EffectRecord): EffectRecord => {
    box.waiting.delete(message.id);
    if (box.waiting.size === 0) nonEmpty.delete(box);
    return message;
  };

  const passOn = (box: Mailbox, message: EffectRecord): EffectRecord => {
    if (BigInt(message.id) > box.lastId) box.lastId = BigInt(message.id);
    return take(box, message);
  };

  /** Choose the next messages from the store's pending calls, which were read after `asked` had arrived. */
  const nextOf = (
    box: Mailbox,
    asked: EffectRecord,
    calls: readonly OpenCall[],
  ): readonly EffectRecord[] => {
    const own = calls.filter(
      (one) => one.status === "pending" && serialOf(one) === serialOf(asked),
    );
    if (!own.some(({ id }) => id === asked.id)) take(box, asked); // another worker has delivered it
    // The messages to a callback that has ended are passed on too, so that they fail and are dead-lettered.
    if (!deps.isRunning(asked) && own.some(({ call }) => isCallback(call))) return [];
    const next: EffectRecord[] = [];
    let ahead = deps.queued().findLast((one) => isMessage(one) && mailboxOf(one) === box);
    for (const { id } of own.filter(isMessage)) {
      const message = box.waiting.get(id);
      if (message !== undefined) {
        if (ahead !== undefined && (isSuspectCall(ahead) || isSuspectCall(message))) return next;
        ahead = passOn(box, message);
        next.push(ahead);
      } else if (BigInt(id) > box.lastId) return next;
    }
    if (ahead === undefined || !isSuspectCall(ahead)) box.completeRevision = own.at(-1)?.revision;
    return next;
  };

  return {
    keeps(effect) {
      if (isCallback(effect.call)) open(effect);
      if (!isMessage(effect)) return false;
      const box = mailboxOf(effect);
      if ((box.isStarting || deps.isRunning(effect)) && isKnownToBeNext(box, effect)) {
        passOn(box, effect);
        return false;
      }
      box.completeRevision = undefined;
      box.waiting.set(effect.id, effect);
      nonEmpty.add(box);
      deps.onWaiting();
      return true;
    },

    noteStep(instance, revision) {
      if (byInstance.size === 0) return;
      for (const box of byInstance.get(laneKey(instance))?.values() ?? []) {
        const first = box.ownSteps?.last === revision - 1 ? box.ownSteps.first : revision;
        box.ownSteps = { first, last: revision };
      }
    },

    noteReturn(effect) {
      if (!isCallback(effect.call) && !isMessage(effect)) return;
      const box = mailboxOf(effect);
      if (!isMessage(effect)) box.isStarting = false;
      if (box.waiting.size > 0) deps.onWaiting();
    },

    async deliverNext(deliver) {
      let count = 0;
      for (const box of [...nonEmpty]) {
        const [asked] = box.waiting.values();
        const next = asked === undefined ? [] : nextOf(box, asked, await deps.findOpenCalls(asked));
        deliver(next);
        count += next.length;
      }
      return count;
    },

    waiting: () => [...nonEmpty].flatMap((box) => [...box.waiting.values()]),

    remove: (matches) =>
      [...nonEmpty].flatMap((box) =>
        [...box.waiting.values()].filter(matches).map((message) => {
          box.completeRevision = undefined;
          return take(box, message);
        }),
      ),

    prune(heldIds) {
      const held = new Set<string | undefined>(heldIds);
      for (const [key, boxes] of byInstance) {
        for (const [serial, box] of boxes) {
          if (!nonEmpty.has(box) && !held.has(box.callbackId)) boxes.delete(serial);
        }
        if (boxes.size === 0) byInstance.delete(key);
      }
    },
  };
}

/** The usual case, which needs no query: this worker has committed every step since the mailbox was last complete. */
function isKnownToBeNext(
  { waiting, completeRevision, ownSteps }: Mailbox,
  message: EffectRecord,
): boolean {
  if (waiting.size > 0 || completeRevision === undefined || !isFirstLease(message)) return false;
  const isUnbroken = ownSteps !== undefined && ownSteps.first <= completeRevision + 1;
  return message.revision <= Math.max(completeRevision, isUnbroken ? ownSteps.last : 0) + 1;
}

function isMessage({ call }: EffectRecord): boolean {
  return call.actor?.kind === "message";
}

function serialOf({ call }: EffectRecord): number | undefined {
  return call.actor?.serial;
}
