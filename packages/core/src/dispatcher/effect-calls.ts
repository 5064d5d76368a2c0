import type { EffectOutcome } from "../planner/work/work.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { CallHoldings } from "./batches/instance-cache.ts";

/** The dispatcher's interface to the effect runner. */
export interface EffectCalls {
  /** Run calls whose lease this worker holds. */
  start(effects: readonly EffectRecord[]): void;
  /** Whether so many large calls are waiting that no more should be made. */
  isBehind(): boolean;
  holdings(): CallHoldings;
  /** Report a step that this worker committed, before its calls are started. */
  noteStep(instance: InstanceKey, revision: number): void;
  /** Report that a call's result is no longer queued in its lane, so that the next action of its instance may start. */
  noteSettled(effect: EffectRecord): void;
  /** Abort these calls if they are still running, because a step exited the states that invoked them. */
  cancel(machineId: string, subject: string, refs: readonly string[]): void;
  /** Abort these calls if they are still running, because an operator ended them. */
  abort(effectIds: readonly string[]): void;
  /**
   * Returns a function that runs the next suspected poison call in isolation, and resolves when other work may resume.
   */
  nextSuspect(): (() => Promise<void>) | undefined;
  /** Record the outcome of a call that its instance no longer waits for. */
  recordLate(effect: EffectRecord, outcome: EffectOutcome): void;
}
