import type { Clock } from "../../kernel/clock.ts";
import type { LaneStore } from "../../ports/engine-store.ts";
import type { MemoryDatabase } from "../../stores/memory/memory-database.ts";

/** The parts of an in-memory engine that its client uses. */
export interface DrivenEngine {
  readonly database: MemoryDatabase;
  readonly clock: Clock;
  readonly lanes: Pick<LaneStore, "load">;
  /** Advance simulated time, stopping as soon as `isOver` returns true. */
  advance(ms: number, isOver: () => Promise<boolean>): Promise<unknown>;
  /** Process what is due now, once, and return whether there was any work. */
  runPass(): Promise<boolean>;
  /** Like `runPass`, but without waiting for service calls. It does nothing while another run waits for one. */
  runEnvelopes(): Promise<boolean>;
  /** Advance simulated time to the next work, unless there is none until then. */
  skipToNextWork(untilMs: number): void;
  hasCallbacks(): boolean;
  heldBecause(chartId: number): string | undefined;
}
