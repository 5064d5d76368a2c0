import type { ErrorRecord } from "../dead-letters/letter.ts";
import type { Backlog, GateState, GateStep } from "../kernel/next-gate.ts";

/** What a gate or a pause applies to: a saga's step with its compensation, or a machine's service. */
export function serviceTarget(machineId: string, name: string): string {
  return `service:${machineId}/${name}`;
}

/** The target of all calls that share a named limit. */
function limitTarget(name: string): string {
  return `limit:${name}`;
}

/** The targets whose pause holds a service's calls: its own, and that of its named limit if it has one. */
export function targetsOfService(
  machineId: string,
  name: string,
  { limitName }: { readonly limitName?: string | undefined } = {},
): readonly [own: string, ...limit: string[]] {
  const own = serviceTarget(machineId, name);
  return limitName === undefined ? [own] : [own, limitTarget(limitName)];
}

export function relayTarget(name: string): string {
  return `relay:${name}`;
}

/** Identifies a gate within its project. */
export interface GateKey {
  readonly target: string;
  /** Distinguishes the gates of one target: by service under a named limit, for a compensation, and by `perKey` key. Otherwise empty. */
  readonly part: string;
}

/** A gate that has a state or waiting calls. */
export interface StoredGate extends GateKey {
  readonly state?: GateState | undefined;
  /** `ready` if a call is parked at the gate, and `delayed` if all of its calls are still in their backoff. */
  readonly backlog: Backlog;
  /** Set if the probe has ended before it passed the gate, as when it was cancelled or its key had expired. */
  readonly isProbeUnused?: true;
}

/** A gate's next step, which is valid only while the gate still has the state `before`. */
export interface GateChange extends GateKey, GateStep {
  readonly before: GateState | undefined;
}

/** An operator's order to send nothing to a target. */
export interface ServicePause {
  readonly target: string;
  readonly reason: string;
  readonly pausedBy: string;
  /** Absent if the pause lasts until it is resumed. */
  readonly endsAtMs?: number | undefined;
}

/** A leased call that is about to be sent, and what may hold it back. */
export interface CallToPark {
  readonly id: string;
  readonly token: string;
  /** Whether the call was already withdrawn when it was claimed. If it has been withdrawn since, it is made due instead. */
  readonly isWithdrawn: boolean;
  /** The gate that holds it while closed; undefined if only a pause does. */
  readonly gate: GateKey | undefined;
  /** The targets whose pause holds it. */
  readonly targets: readonly string[];
  /** How soon it becomes due even if nothing has released it. */
  readonly deadlineInMs: number;
  readonly errors: readonly ErrorRecord[];
}

/** The gates and pauses of one project. */
export interface GateStore {
  /** All gates, and the targets of the pauses in force. */
  read(): Promise<{ readonly gates: readonly StoredGate[]; readonly paused: readonly string[] }>;
  /**
   * Replace each gate's state, and atomically make `releases` of its parked calls due, those parked longest first. A change
   * is skipped if the stored state is no longer its `before`, because another worker has changed the gate.
   *
   * @param changes - at most one for each gate
   * @returns the gates whose change was stored
   */
  update(changes: readonly GateChange[]): Promise<readonly GateKey[]>;
  /**
   * Release a call's lease without using an attempt, if one of its targets is paused, or its gate is closed and it is not the probe.
   * Its step's timeout is paused meanwhile. A probe passes once.
   *
   * @returns false if nothing holds the call back, so that it may be sent
   */
  park(call: CallToPark): Promise<boolean>;
  /** Start a pause, or replace that of its target. */
  pause(pause: ServicePause): Promise<void>;
  resume(target: string): Promise<void>;
}
