import type { InputStatus } from "../dead-letters/input-status.ts";
import type { StoredWait } from "../kernel/service-wait.ts";
import type { Stall } from "../operations/incidents/find-stalls.ts";
import type { DueWork } from "./due-work.ts";

/** What the engine's problems are derived from. */
export interface EngineFacts {
  /** The projects that have had a worker. */
  readonly projects: readonly ProjectWorkers[];
  readonly dueWork: readonly DueWork[];
  /** The late feeds whose sinks fail. A relay's outage leaves no such record. */
  readonly failingOutputs: readonly Omit<DueWork, "oldestSeconds">[];
  /** Without the work of held instances. */
  readonly stalled: readonly StalledWork[];
  /** The projects in which only the work of held instances is stalled. */
  readonly stalledByHeld: readonly StalledWork[];
  readonly held: readonly HeldInstances[];
  readonly inputs: readonly InputStatus[];
  readonly stuckGroups: readonly StuckGroup[];
  readonly overdueByMachine: readonly OverdueCount[];
  readonly refusedSteps: readonly RefusedStep[];
  readonly uncompensatedSteps: readonly UncompensatedStep[];
  readonly awaitedServices?: readonly AwaitedService[];
  /** Unset for a limited role, which sees no observed orders. */
  readonly stalls?: readonly ListedStall[];
  /** For how long alerts have been evaluated without a gap. After an outage of the database, heartbeats are old through no fault of the workers. */
  readonly watchedSeconds?: number;
}

export interface ProjectWorkers {
  readonly project: string;
  readonly alive: number;
  /** Since the last heartbeat or stop of any of its workers. */
  readonly silentSeconds: number;
  /** Since it last got a worker after having none. */
  readonly servedSeconds: number;
  /** Set if it runs from a cron job: the pauses between its latest runs. */
  readonly runPausesSeconds?: readonly number[] | null;
}

/** A service, named limit or relay that is paused, or that calls wait for. */
export interface AwaitedService extends StoredWait {
  readonly project: string;
  /** The calls that wait for it, or a relay's pending events. */
  readonly count: number;
  /** How long it has been paused, or unavailable since its last pause. Otherwise, how long its calls have waited. */
  readonly seconds: number;
  /** Where those calls come from. `name` is a saga's step or compensation. */
  readonly steps: readonly Record<"machineId" | "name" | "src", string>[];
  /** The masked error of the latest attempt. */
  readonly error?: string | undefined;
}

/** A stall of observed orders, as the incident list shows it. */
export interface ListedStall extends Omit<Stall, "steps"> {
  readonly count: number;
  readonly ageMs: number;
  /** The projects that observe its topic. */
  readonly projects: readonly string[];
  /** The orders that have waited longest. */
  readonly subjects: readonly string[];
}

/** A step that has neither `compensate` nor `readOnly`, and took effect in sagas that then failed or were cancelled. */
export interface UncompensatedStep {
  readonly machineId: string;
  readonly step: string;
  readonly count: number;
  /** Whether the current code has given the step a compensation, or has removed it. */
  readonly isOfOlderChart: boolean;
}

/** A step that used to succeed, and now fails for nearly every saga without ending it. */
export interface RefusedStep {
  readonly machineId: string;
  readonly step: string;
  /** The masked error of a recent saga. */
  readonly error: string | undefined;
  /** What its sagas do: succeed in a further round, continue without it, or wait in `state` for their next round. */
  readonly sequel:
    | { readonly kind: "round" | "continue" }
    | {
        readonly kind: "wait";
        readonly state: string;
        /** Undefined if only a pause precedes that round. */
        readonly event: string | undefined;
        readonly count: number;
      };
}

/** A project's due work that is making no progress. */
export interface StalledWork {
  readonly project: string;
  /** Subjects affected; a lower bound when the backlog is very large. */
  readonly subjects: number;
  readonly oldestSeconds: number;
}

/** The instances of one chart version that their worker cannot run. */
export interface HeldInstances {
  readonly project?: string;
  readonly machineId: string;
  readonly chartId: number;
  /** The worker's explanation, a clause that follows "because". */
  readonly why: string;
  /** The subject of one of the held instances. */
  readonly example: string;
  readonly count: number;
  /** Whether counting stopped at the limit, so that there may be more instances than `count`. */
  readonly isLowerBound: boolean;
}

/** Stuck instances in the same states of the same chart. */
export interface StuckGroup {
  readonly machineId: string;
  readonly chartId: number;
  readonly states: readonly string[];
  /** The names of `states` in the console. */
  readonly stateLabels?: readonly string[];
  /** Whether a service call of these instances was dead-lettered. */
  readonly gaveUp: boolean;
  readonly count: number;
  /** How many of them have no open dead letter, and so are in no incident. */
  readonly unreported?: number;
  readonly oldestAt: Date;
}

/** A machine's active instances that should already have progressed. */
export interface OverdueCount {
  readonly machineId: string;
  readonly count: number;
  /** How late the most overdue instance is. */
  readonly byMs: number;
  /** Set for those in a state that their chart tags as overdue. The others have late work, or have exceeded their time budget. */
  readonly state?: string | undefined;
  /** With `state`: the subjects that have waited longest. */
  readonly subjects?: readonly string[] | undefined;
}

/** A project has lost its workers once it has had none for this long, which a restart rarely takes. */
export const NO_WORKER_SECONDS = 20;
