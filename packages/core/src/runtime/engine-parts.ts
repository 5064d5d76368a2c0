import { choreographyOfProject } from "../choreography/choreography-of-project.ts";
import { createPlanEnvironment } from "../dispatcher/planning/create-plan-environment.ts";
import type { PlanEnvironment } from "../dispatcher/planning/plan-environment.ts";
import type { FeedStores } from "../feeds/feed-stores.ts";
import { type Clock, systemTimers, type Timers } from "../kernel/clock.ts";
import type { Logger } from "../kernel/logger.ts";
import type { SealKeyRing } from "../kernel/seal/seal-key-ring.ts";
import type { OperationDependencies } from "../operations/operation-dependencies.ts";
import type { EngineStores } from "../ports/engine-stores.ts";
import type { ChartRecord } from "../ports/records.ts";
import type { RetentionPolicy } from "../ports/retention.ts";
import type { Project } from "../projects/define-project.ts";
import type { RelayDefinition } from "../projects/project.ts";
import { projectWarningsOf } from "../projects/project-warnings.ts";
import { createFarSides } from "./far-sides.ts";
import { createProjectSources, type ProjectSources } from "./project-sources.ts";
import { runSchedules } from "./run-schedules.ts";

/** What an engine is made of, whoever drives it. */
export interface EnginePartsOptions {
  readonly project: Project;
  /** The registered current versions of the project's charts. */
  readonly charts: readonly ChartRecord[];
  readonly stores: EngineStores;
  /** For letters of feeds. */
  readonly feeds?: FeedStores;
  /** Limits calls of far sides in time. */
  readonly timers?: Timers;
  /** Undefined: originals of dead letters are not kept. */
  readonly keys: SealKeyRing | undefined;
  /** Told of machines that feed each other without end, as their charts stand. */
  readonly logger: Logger;
  /** `policy.receipts` is the deduplication window of machines without `receiptTtlMs`. */
  readonly retention?: { readonly policy: RetentionPolicy };
  readonly clock?: Clock;
  readonly newId?: () => string;
  /** Called once for each stored version that has work and that this project has no code for. */
  readonly onMissingVersion?: (chartId: number, why: string) => void;
  /** Chance within [0, 1), for the waits between tries. */
  readonly random?: () => number;
}

/** How work is planned and where it comes from: the same for the worker's loop and for a run by hand. */
export interface EngineParts {
  readonly env: PlanEnvironment;
  readonly prepareCharts: (chartIds: readonly number[]) => Promise<void>;
  readonly operations: OperationDependencies;
  readonly relays: ReadonlyMap<string, RelayDefinition>;
  /** Whoever drives the engine closes them. */
  readonly sources: ProjectSources;
  /** Start the due occurrences of recurring schedules. @returns how long until the next one, if that is known */
  readonly runSchedules: () => Promise<number | undefined>;
}

/**
 * Compile a project's machines and say how its work is planned.
 *
 * @throws {InvalidChartError} if a chart does not fit its logic
 */
export function createEngineParts(options: EnginePartsOptions): EngineParts {
  const { project, stores, keys, logger } = options;
  const env = createPlanEnvironment(options, stores.charts);
  const relays = new Map((project.relays ?? []).map((relay) => [relay.name, relay]));
  warnOfCircles(project, logger);
  for (const problem of projectWarningsOf(project)) {
    logger.warn("a machine may be misconfigured", { problem });
  }
  const prepareCharts = (ids: readonly number[]) => env.machines.prepare(ids);
  const { lanes, commands, charts } = stores;
  const { feeds, timers = systemTimers } = options;
  const farSides = createFarSides({ project, lanes, feeds, keys, timers, intake: stores.intake });
  const sources = createProjectSources(project);
  return {
    sources,
    env,
    prepareCharts,
    operations: {
      env,
      lanes,
      commands,
      charts,
      farSides,
      keys,
      prepareCharts,
      project,
      routes: project.routes,
      findSource: sources.find,
    },
    relays,
    runSchedules: () => runSchedules(stores.schedule, project, logger),
  };
}

/** A warning only: guards may end what the charts do not, and the limit on causation depth ends the rest. */
function warnOfCircles(project: Project, logger: Logger): void {
  for (const { links } of choreographyOfProject(project).cycles.filter(
    (cycle) => cycle.isEndless,
  )) {
    const types = links.map(({ from, type }) => `${from} publishes ${type}`);
    logger.warn("machines trigger each other in a cycle", { circle: types });
  }
}
