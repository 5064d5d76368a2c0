import type { DeadLetterQueue } from "../brokers/dead-letter-queue.ts";
import type { PlanEnvironment } from "../dispatcher/planning/plan-environment.ts";
import type { SealKeyRing } from "../kernel/seal/seal-key-ring.ts";
import type { ChartStore, CommandStore, LaneStore } from "../ports/engine-store.ts";
import type { DeadLetterSourceDefinition } from "../projects/dead-letter-source.ts";
import type { Project } from "../projects/define-project.ts";
import type { Route } from "../projects/project.ts";
import type { FarSides } from "./far-side.ts";

/** What it takes to carry out operators' requests. */
export interface OperationDependencies {
  readonly env: PlanEnvironment;
  readonly lanes: LaneStore;
  readonly commands: CommandStore;
  readonly charts: ChartStore;
  readonly routes: readonly Route[];
  /** For the command that verifies a machine. */
  readonly project?: Project;
  /** For letters of relays and feeds. */
  readonly farSides: FarSides;
  /** For imported dead letters. */
  readonly findSource?: (name: string) => OpenSource | undefined;
  readonly keys: SealKeyRing | undefined;
  /** Make chart versions known to the catalog before planning. */
  readonly prepareCharts: (chartIds: readonly number[]) => Promise<void>;
}

/** A project's dead-letter source and its queue. */
export interface OpenSource {
  readonly source: DeadLetterSourceDefinition;
  readonly queue: DeadLetterQueue;
}
