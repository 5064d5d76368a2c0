import { choreographyOfProject } from "../choreography/choreography-of-project.ts";
import { type GatedRelay, withGate } from "../dispatcher/relays/relay-runner.ts";
import { createGateKeeper, type GateKeeper } from "../effects/gates/gate-keeper.ts";
import type { FeedStores } from "../feeds/feed-stores.ts";
import { type Clock, systemTimers, type Timers } from "../kernel/clock.ts";
import type { Logger } from "../kernel/logger.ts";
import type { SealKeyRing } from "../kernel/seal/seal-key-ring.ts";
import type { Share } from "../kernel/share.ts";
import type { OperationDependencies } from "../operations/operation-dependencies.ts";
import { createPlanEnvironment } from "../planner/create-plan-environment.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import type { EngineStores } from "../ports/engine-stores.ts";
import { relayTarget } from "../ports/gates.ts";
import type { ChartRecord } from "../ports/records.ts";
import type { RetentionPolicy } from "../ports/retention.ts";
import type { Project } from "../projects/define-project.ts";
import { projectWarningsOf } from "../projects/project-warnings.ts";
import { createProjectSources, type ProjectSources } from "./inputs/project-sources.ts";
import { createReplayDestinations } from "./replays/replay-destinations.ts";
import { logSchedules, runSchedules } from "./time/run-schedules.ts";

/** Options shared by the worker's engine and the single-run runner. */
export interface EnginePartsOptions {
  readonly project: Project;
  /** The registered current versions of the project's charts. */
  readonly charts: readonly ChartRecord[];
  readonly stores: EngineStores;
  /** The database's share of the subjects; undefined if it owns all of them. */
  readonly share?: Share | undefined;
  /** Needed to replay the dead letters of feeds. */
  readonly feeds?: FeedStores;
  /** Used for the timeouts of calls to replay destinations. */
  readonly timers?: Timers;
  /** The keys that seal the originals of dead letters. If undefined, originals are not kept. */
  readonly keys: SealKeyRing | undefined;
  /** Receives warnings about the charts, such as machines that trigger each other in an endless cycle. */
  readonly logger: Logger;
  /** `policy.receipts` is the deduplication window of machines without `receiptTtlMs`. */
  readonly retention?: { readonly policy: RetentionPolicy };
  readonly clock?: Clock;
  readonly newId?: () => string;
  /** Called once for each stored chart version that has pending work but no code in this project. */
  readonly onMissingVersion?: (chartId: number, why: string) => void;
  /** Returns a number in [0, 1), for backoff jitter. */
  readonly random?: () => number;
}

/** The planning environment and work sources, shared by the worker's loop and single runs. */
export interface EngineParts {
  readonly env: PlanEnvironment;
  readonly prepareCharts: (chartIds: readonly number[]) => Promise<void>;
  readonly operations: OperationDependencies;
  readonly gates: GateKeeper;
  readonly relays: ReadonlyMap<string, GatedRelay>;
  /** The project's dead-letter sources, which the caller must close. */
  readonly sources: ProjectSources;
  /** Start the due occurrences of recurring schedules. @returns how long until the next one, if that is known */
  readonly runSchedules: () => Promise<number | undefined>;
}

/**
 * Compile a project's machines and assemble its {@link EngineParts}.
 *
 * @throws {InvalidChartError} if a chart does not match its logic
 */
export function createEngineParts(options: EnginePartsOptions): EngineParts {
  const { project, stores, keys, logger } = options;
  const excludesOlderWorkers = (): boolean => stores.excludesOlderWorkers();
  const env = {
    ...createPlanEnvironment(options, stores.charts),
    canKeepEvents: excludesOlderWorkers,
  };
  const nowMs = (): number => env.clock.now().getTime();
  const gates = createGateKeeper({
    store: stores.gates,
    isEnabled: excludesOlderWorkers,
    nowMs,
    logger,
  });
  const isRelayPaused = (name: string): boolean => gates.isPaused(relayTarget(name));
  const relays = new Map(
    project.relays?.map((relay) => [
      relay.name,
      withGate(relay, { clock: env.clock, logger, isPaused: isRelayPaused }),
    ]),
  );
  warnOfCycles(project, logger);
  for (const problem of projectWarningsOf(project)) {
    logger.warn("the project may be misconfigured", { problem });
  }
  logSchedules(project, options.clock?.now() ?? new Date(), logger);
  const prepareCharts = (ids: readonly number[]) => env.machines.prepare(ids);
  const { lanes, commands, charts } = stores;
  const { feeds, timers = systemTimers } = options;
  const replayDestinations = createReplayDestinations({
    project,
    lanes,
    feeds,
    isRelayPaused,
    keys,
    timers,
    intake: stores.intake,
    schedule: stores.schedule,
    share: options.share,
  });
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
      replayDestinations,
      keys,
      prepareCharts,
      project,
      routes: project.routes,
      findSource: sources.find,
    },
    gates,
    relays,
    runSchedules: () => runSchedules(stores.schedule, project, env, logger),
  };
}

/**
 * Log endless cycles between machines. A cycle is not an error, because guards may break it, and otherwise the
 * causation depth limit stops it.
 */
function warnOfCycles(project: Project, logger: Logger): void {
  for (const { links } of choreographyOfProject(project).cycles.filter(
    (cycle) => cycle.isEndless,
  )) {
    const types = links.map(({ from, type }) => `${from} publishes ${type}`);
    logger.warn("machines trigger each other in a cycle", { circle: types });
  }
}
