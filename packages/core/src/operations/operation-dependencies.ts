import type { DeadLetterQueue } from "../brokers/dead-letter-queue.ts";
import type { SealKeyRing } from "../kernel/seal/seal-key-ring.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import type { ChartStore, CommandStore, LaneStore } from "../ports/engine-store.ts";
import type { DeadLetterSourceDefinition } from "../projects/dead-letter-source.ts";
import type { Project } from "../projects/define-project.ts";
import type { Route } from "../projects/project.ts";
import type { RepairFacts } from "./commands/repair-facts.ts";
import type { ReplayDestinations } from "./letters/replay-destination.ts";

/** The dependencies for executing operator commands. */
export interface OperationDependencies {
  readonly env: PlanEnvironment;
  readonly lanes: LaneStore;
  readonly commands: CommandStore;
  readonly charts: ChartStore;
  readonly routes: readonly Route[];
  /** The project definition. Needed only by the `verify` command, and to find a replay's routing key. */
  readonly project?: Project;
  /** Replay destinations for dead letters of relays and feeds. */
  readonly replayDestinations: ReplayDestinations;
  /** Looks up the source of an imported dead letter. */
  readonly findSource?: (name: string) => OpenSource | undefined;
  readonly keys: SealKeyRing | undefined;
  /** Load chart versions into the catalog before planning. */
  readonly prepareCharts: (chartIds: readonly number[]) => Promise<void>;
}

/**
 * What a command is planned with. Beside its facts, a planner can read only what no longer changes: charts, history, the
 * arguments and results of calls and the audit log. The replay of an event also loads its receipt and instance, which its step checks.
 */
export interface Planning extends Omit<OperationDependencies, "lanes" | "commands"> {
  readonly facts: RepairFacts;
  readonly lanes: Pick<
    LaneStore,
    | "findRecentReceipts"
    | "load"
    | "findEnvelope"
    | "findLedger"
    | "findPastLetters"
    | "findKeyCalls"
    | "findFirstStart"
  >;
  readonly commands: Omit<CommandStore, "findWork">;
}

/** A project's dead-letter source and its queue. */
export interface OpenSource {
  readonly source: DeadLetterSourceDefinition;
  readonly queue: DeadLetterQueue;
}
