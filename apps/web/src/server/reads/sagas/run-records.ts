import type { ErrorRecord, LedgerEntry } from "@sagascope/core";
import { itemIndexOf, type SagaPosition, type SagaRecords } from "@sagascope/core/internal";
import type { ModelStep, SagaModel } from "@sagascope/core/internal/sagas";
import type { Stop } from "@sagascope/core/internal/status";
import type { ItemCounts, PendingSpan } from "./saga-run.ts";

export interface CallRecord {
  readonly step: string;
  readonly isCompensation: boolean;
  readonly ref: string;
  readonly revision: number;
  readonly status: string;
  readonly attempts: number;
  readonly createdAt: Date;
  /** The start of the latest attempt. */
  readonly startedAt: Date | null;
  readonly finishedAt: Date | null;
  readonly dueAt: Date;
  readonly isInFlight: boolean;
  /** The unavailable or paused service that it waits for. `dueAt` is then only a deadline. */
  readonly awaitedService?: string | undefined;
  /** When its provider accepted it, to finish it later. From then on, `startedAt` is that of its latest lookup. */
  /** Set if the child saga that it waits for has stopped. */
  readonly childStop?: Stop | undefined;
  readonly acceptedAt?: Date | null;
  readonly pending?: PendingSpan | undefined;
  readonly errors: readonly ErrorRecord[];
  readonly items: ItemCounts | undefined;
}

/** What is stored about a saga's latest run, oldest first and not masked. */
export interface RunRecords {
  /** What a step that has stopped retrying is called, so that it agrees with the status of its saga. */
  readonly stop: Stop;
  readonly saga: SagaModel;
  readonly instance: SagaPosition & { readonly phase: string };
  readonly ledger: readonly LedgerEntry[];
  /** What the ledger derives from. Like the ledger, it covers all runs. */
  readonly records: SagaRecords;
  readonly history: readonly {
    readonly revision: number;
    readonly at: Date;
    readonly event: string;
    readonly states: readonly string[];
  }[];
  readonly calls: readonly CallRecord[];
  readonly timers: readonly { readonly state: string; readonly dueAt: Date }[];
  /** The steps in the backoff that follows their last attempt. */
  readonly exhausted: readonly string[];
  readonly startedAt: Date;
  /** When the saga finished, or else the time of the read. */
  readonly until: Date;
}

/** Whether one of `states` is, or is inside, one of `paths`. */
export function isIn(states: readonly string[], ...paths: (string | undefined)[]): boolean {
  return paths.some(
    (path) => path !== undefined && states.some((state) => `${state}.`.startsWith(`${path}.`)),
  );
}

/** Whether a call reaches a service. The call that groups the items of a `forEach` does not. */
export function reachesService({ kind }: ModelStep, { ref }: CallRecord): boolean {
  return kind !== "forEach" || itemIndexOf(ref) !== undefined;
}

/** The child saga that a step ran for this ledger entry. Until it has started, it is expected under the entry's key. */
export function childKeyOf(
  step: ModelStep | undefined,
  { key, child }: Pick<LedgerEntry, "key" | "child">,
): { readonly machineId: string; readonly subject: string } | undefined {
  return step?.child === undefined || key === undefined
    ? undefined
    : { machineId: step.child, subject: child?.subject ?? key };
}
