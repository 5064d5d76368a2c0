import type { Timers } from "../kernel/clock.ts";
import type { JsonObject } from "../kernel/json.ts";
import { type MachineCatalog, versionOf } from "../planner/machines/machine-runtime.ts";
import { limitOfCall, timerRefOf } from "../planner/queue-call.ts";
import type { PermitReport, QueuedCall } from "../ports/call-limits.ts";
import type { EffectStore } from "../ports/engine-store.ts";
import type { EffectRecord } from "../ports/records.ts";
import { queueOf, queueRangeOf, type ServiceLimit } from "../projects/service-limits.ts";
import { endsWithoutAttempt } from "./cancelled-while-queued.ts";

/** How long a service must have run before its request is assumed to have reached the destination. */
const SENT_AFTER_MS = 1_000;

/** Lets a call to a limited service run only with a permit, and reports each permit's state to the store. */
export interface CallAdmission {
  /**
   * Whether a leased call may run. If not, for example because it was stored before its limit was declared, the next
   * report queues it.
   */
  admits(effect: EffectRecord): boolean;
  /**
   * Mark the call as started; call this just before invoking the service. A service that ignores its abort signal keeps
   * the permit after its timeout, for at most one more timeout.
   *
   * @returns a function to call when the service has returned or thrown
   */
  begin(effect: EffectRecord, timeoutMs: number): (() => void) | undefined;
  /** The ids of calls that were not admitted. This worker keeps their leases until the next report queues them. */
  heldIds(): readonly string[];
  /** Write pending changes. With `renew`, also extend the permits in use. */
  report(options?: { readonly renew?: boolean }): Promise<void>;
}

export interface CallAdmissionDependencies {
  readonly store: Pick<EffectStore, "queueCalls" | "reportPermits" | "findGroupContext">;
  readonly machines: MachineCatalog;
  readonly timers: Timers;
  /** The ids of the calls that the effect runner still holds. */
  readonly runnerIds: () => readonly string[];
  /** Called when there is something to report. */
  readonly onChange: () => void;
}

interface Unqueued {
  readonly effect: EffectRecord;
  readonly limit: ServiceLimit;
}

interface Permit {
  readonly effectId: string;
  hasBegun: boolean;
  state: PermitReport["state"];
  reported: PermitReport["state"];
}

export function createCallAdmission(deps: CallAdmissionDependencies): CallAdmission {
  const { store, machines, timers, onChange } = deps;
  const permits = new Map<string, Permit>();
  const unqueued = new Map<string, Unqueued>();
  let lastReport: Promise<unknown> = Promise.resolve();

  const queue = async (): Promise<void> => {
    const waiting = [...unqueued.values()];
    if (waiting.length === 0) return;
    await store.queueCalls(await toQueuedCalls(deps, waiting));
    for (const one of waiting)
      if (unqueued.get(one.effect.id) === one) unqueued.delete(one.effect.id);
  };

  const reportPermits = async (renew: boolean): Promise<void> => {
    if (permits.size === 0) return;
    const held = new Set(deps.runnerIds());
    const reports: PermitReport[] = [];
    for (const [id, permit] of permits) {
      if (!permit.hasBegun && !held.has(permit.effectId)) permit.state = "ended";
      const isUnused = !permit.hasBegun && permit.state === "ended";
      if (renew || permit.state !== permit.reported)
        reports.push({ id, state: permit.state, ...(isUnused && { isUnused }) });
    }
    if (reports.length > 0) await store.reportPermits(reports);
    for (const { id, state } of reports) {
      const permit = permits.get(id);
      if (state === "ended") permits.delete(id);
      else if (permit !== undefined) permit.reported = state;
    }
  };

  return {
    admits(effect) {
      const { id, permitId } = effect;
      if (permitId !== undefined) {
        permits.set(permitId, { effectId: id, hasBegun: false, state: "held", reported: "held" });
      }
      const limit = findLimit(machines, effect);
      if (limit === undefined || endsWithoutAttempt(effect)) return true;
      if (permitId !== undefined && !hasGainedKey(limit, effect)) return true;
      unqueued.set(id, { effect, limit });
      onChange();
      return false;
    },

    begin(effect, timeoutMs) {
      const permit = effect.permitId === undefined ? undefined : permits.get(effect.permitId);
      if (permit === undefined) return undefined;
      permit.hasBegun = true;
      const moveTo = (state: Permit["state"]) => () => {
        if (permit.state === "ended") return;
        permit.state = state;
        onChange();
      };
      const limit = findLimit(machines, effect);
      const hasRate = (limit?.rate ?? limit?.perKey?.rate) !== undefined;
      const cancelSent = hasRate ? timers.after(SENT_AFTER_MS, moveTo("sent")) : undefined;
      const cancelEnd = timers.after(2 * timeoutMs, moveTo("ended"));
      return () => {
        cancelSent?.();
        cancelEnd();
        moveTo("ended")();
      };
    },

    heldIds: () => [...unqueued.keys()],

    report({ renew = false } = {}) {
      // Reports are serialised, so that a renewal cannot race with the release of its permit.
      const report = lastReport.then(() => reportPermits(renew)).then(queue);
      lastReport = report.catch(() => undefined);
      return report;
    },
  };
}

/** The limits of a call's service, as this worker declares them for the call's version. */
export function findLimit(
  machines: MachineCatalog,
  effect: EffectRecord,
): ServiceLimit | undefined {
  const lookup = versionOf(machines, effect);
  return lookup.kind === "found" ? limitOfCall(lookup.runtime, effect) : undefined;
}

async function toQueuedCalls(
  { store, machines }: CallAdmissionDependencies,
  waiting: readonly Unqueued[],
): Promise<readonly QueuedCall[]> {
  const groupContexts = new Map<string, JsonObject | undefined>();
  const calls: QueuedCall[] = [];
  for (const { effect, limit } of waiting) {
    const { id, token, subject, ref, call } = effect;
    // Load the group's context, because a `forEach` item is stored without the context that its limit key may be
    // derived from.
    const groupId = limit.perKey && call.forEach?.groupId;
    if (groupId !== undefined && !groupContexts.has(groupId))
      groupContexts.set(groupId, await store.findGroupContext(groupId));
    const context =
      groupId === undefined ? call.context : (groupContexts.get(groupId) ?? call.context);
    const lookup = versionOf(machines, effect);
    const timerRef = lookup.kind === "found" ? timerRefOf(lookup.runtime, ref) : undefined;
    calls.push({ id, token, queue: queueOf(limit, subject, { ...call, context }), timerRef });
  }
  return calls;
}

/**
 * Whether the call was queued without a limit key because its key function failed, and that function now returns a key.
 */
function hasGainedKey(limit: ServiceLimit, { queue, subject, call }: EffectRecord): boolean {
  return queue === queueRangeOf(limit).first && queueOf(limit, subject, call) !== queue;
}
