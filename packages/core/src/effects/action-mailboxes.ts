import { estimateBytes } from "../kernel/estimate-bytes.ts";
import { laneKey } from "../planner/work/work.ts";
import type { EffectStore, InstanceKey } from "../ports/engine-store.ts";
import { isOrderedAction } from "../ports/ordered-actions.ts";
import type { EffectRecord } from "../ports/records.ts";
import { WAITING_MAX } from "./call-backlog.ts";
import { isFirstLease } from "./first-lease.ts";

/** The minimum delay before a released action is claimed again, if its predecessor runs on another worker or waits for a limit. */
const RELEASE_MS_MIN = 500;
/**
 * The maximum delay before a released action is claimed again. It is capped because an operator may end the predecessor
 * during its backoff.
 */
const RELEASE_MS_MAX = 60_000;
/** A low estimate of the time that an action takes, including the commit of its result. */
const ACTION_MS = 2;

/**
 * Runs the side-effect actions of each instance one at a time, in order. Only the store knows whether an earlier action
 * is still pending, so it decides which is next. An action waits here, under its lease, only while this worker holds its
 * predecessor. Otherwise it is released, so that an outage holds no memory, leases or permits. If events arrive
 * faster than their actions finish, the newest actions of the fullest mailboxes are released too.
 */
export interface ActionMailboxes {
  /** Queue a call if it is an action that must wait for its turn. Call this for every leased call. @returns whether it was queued */
  keeps(effect: EffectRecord): boolean;
  /** Report that this worker no longer holds a call, because it has ended or waits for a retry. */
  noteEnd(effect: EffectRecord): void;
  /** Check every mailbox again, in case a predecessor has left this worker without an attempt. */
  checkAll(): void;
  /** Whether `deliverNext` has a mailbox to check. */
  hasUnchecked(): boolean;
  /** Ask the store which actions are next, in one query, and pass them to `deliver`. @returns their number */
  deliverNext(deliver: (actions: readonly EffectRecord[]) => void): Promise<number>;
  waiting(): readonly EffectRecord[];
  remove(matches: (action: EffectRecord) => boolean): readonly EffectRecord[];
}

interface ActionMailboxDependencies {
  readonly store: Pick<EffectStore, "findNextActions">;
  /** The limit on the total size of the actions in all mailboxes. */
  readonly bytesMax: number;
  /** The calls that run on this worker, wait for one of its slots, or have an uncommitted result. */
  readonly listHeldIds: () => readonly string[];
  readonly release: (actions: readonly EffectRecord[], delayMs: number) => void;
  /** Called when `deliverNext` may find actions. */
  readonly onWaiting: () => void;
}

export function createActionMailboxes(deps: ActionMailboxDependencies): ActionMailboxes {
  /** The waiting actions by instance, and then by id. No mailbox is empty. */
  const boxes = new Map<string, Map<string, EffectRecord>>();
  const unchecked = new Map<string, InstanceKey>();
  /** The instances whose next action this worker has allowed to start. Their mailboxes need no check until it ends. */
  const started = new Set<string>();
  /** The size of each waiting action, by id. */
  const sizes = new Map<string, number>();
  let totalBytes = 0;

  const isOverfull = (): boolean => sizes.size > WAITING_MAX || totalBytes > deps.bytesMax;

  const check = ({ machineId, subject }: InstanceKey): void => {
    if (unchecked.size === 0) deps.onWaiting();
    unchecked.set(laneKey({ machineId, subject }), { machineId, subject });
  };

  const take = (action: EffectRecord): EffectRecord => {
    const box = boxes.get(laneKey(action));
    if (box?.delete(action.id) && box.size === 0) boxes.delete(laneKey(action));
    totalBytes -= sizes.get(action.id) ?? 0;
    sizes.delete(action.id);
    return action;
  };

  /**
   * Release the newest actions until the mailboxes are within their limits. Remove the actions that are ready to run first,
   * or one of them might be released each time it is claimed, and never run.
   */
  const releaseExcess = (): void => {
    while (isOverfull())
      for (const box of [...boxes.values()].sort((one, other) => other.size - one.size)) {
        if (!isOverfull()) return;
        const inOrder = [...box.values()].sort((one, other) => Number(one.id) - Number(other.id));
        const excess = inOrder.slice(Math.floor(inOrder.length / 2)).map(take);
        deps.release(excess, Math.max(RELEASE_MS_MIN, box.size * ACTION_MS));
      }
  };

  const waiting = () => [...boxes.values()].flatMap((box) => [...box.values()]);

  return {
    keeps(effect) {
      if (!isOrderedAction(effect)) return false;
      const key = laneKey(effect);
      if (effect.isNextAction) {
        started.add(key);
        return false;
      }
      boxes.set(key, (boxes.get(key) ?? new Map<string, EffectRecord>()).set(effect.id, effect));
      const bytes = estimateBytes(effect.call);
      totalBytes += bytes - (sizes.get(effect.id) ?? 0);
      sizes.set(effect.id, bytes);
      // An action that was claimed again may itself be the one that had started.
      if (!started.has(key) || !isFirstLease(effect) || isOverfull()) check(effect);
      return true;
    },

    noteEnd(effect) {
      if (effect.kind !== "action") return;
      started.delete(laneKey(effect));
      if (boxes.has(laneKey(effect))) check(effect);
    },

    checkAll() {
      started.clear();
      waiting().forEach(check);
    },

    hasUnchecked: () => unchecked.size > 0,

    async deliverNext(deliver) {
      if (unchecked.size === 0) return 0;
      const asked = new Map(unchecked);
      unchecked.clear();
      const found = await deps.store.findNextActions([...asked.values()]).catch((error) => {
        for (const [key, instance] of asked) unchecked.set(key, instance);
        throw error;
      });
      const nextByInstance = new Map(found.map((next) => [laneKey(next), next]));
      const held = new Set<string | undefined>(deps.listHeldIds());
      const ready: EffectRecord[] = [];
      for (const key of asked.keys()) {
        const [box, next] = [boxes.get(key), nextByInstance.get(key)];
        const own = next && box?.get(next.id);
        if (own !== undefined && own.token === next?.token) ready.push(take(own));
        // If the mailbox became unchecked again during the query, the result may be outdated, so the next query
        // decides.
        else if (box !== undefined && !unchecked.has(key) && !held.has(next?.id)) {
          const delayMs = Math.min(Math.max(next?.dueInMs ?? 0, RELEASE_MS_MIN), RELEASE_MS_MAX);
          deps.release([...box.values()].map(take), delayMs);
        }
      }
      releaseExcess();
      for (const action of ready) started.add(laneKey(action));
      deliver(ready);
      return ready.length;
    },

    waiting,

    remove: (matches) => (boxes.size === 0 ? [] : waiting().filter(matches).map(take)),
  };
}
