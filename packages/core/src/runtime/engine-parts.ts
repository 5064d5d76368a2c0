import { choreographyOfProject } from "../choreography/choreography-of-project.ts";
import { createLetterCapture } from "../dead-letters/redacting-capture.ts";
import { backoffMs } from "../dispatcher/failures/backoff.ts";
import { createMachineCatalog } from "../dispatcher/machine-catalog.ts";
import { DEFAULT_CAUSATION_DEPTH_MAX } from "../dispatcher/planning/causation-depth.ts";
import { createNewerRoutes } from "../dispatcher/planning/newer-routes.ts";
import type { PlanEnvironment } from "../dispatcher/planning/plan-environment.ts";
import { relayAttemptsMax } from "../dispatcher/relays/relay-runner.ts";
import type { FeedStores } from "../feeds/feed-stores.ts";
import { type Clock, systemClock, systemTimers, type Timers } from "../kernel/clock.ts";
import { newId } from "../kernel/ids.ts";
import type { Logger } from "../kernel/logger.ts";
import type { SealKeyRing } from "../kernel/seal/seal-key-ring.ts";
import type { OperationDependencies } from "../operations/operation-dependencies.ts";
import type { EngineStores } from "../ports/engine-stores.ts";
import type { ChartRecord } from "../ports/records.ts";
import type { RetentionPolicy } from "../ports/retention.ts";
import { dataChecksOf, declaredChecksOf } from "../projects/data-schemas.ts";
import type { Project } from "../projects/define-project.ts";
import { mayStartOf } from "../projects/instance-starts.ts";
import type { RelayDefinition } from "../projects/project.ts";
import { projectWarningsOf } from "../projects/project-warnings.ts";
import { createFarSides } from "./far-sides.ts";
import { createProjectSources, type ProjectSources } from "./project-sources.ts";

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
}

/**
 * Compile a project's machines and say how its work is planned.
 *
 * @throws {InvalidChartError} if a chart does not fit its logic
 */
export function createEngineParts(options: EnginePartsOptions): EngineParts {
  const { project, stores, keys, random, logger } = options;
  const capture = createLetterCapture(project, keys);
  const catalog = createMachineCatalog(
    project.machines,
    options.charts,
    stores.charts,
    (machineId) => (value) => capture.redact(value, machineId).value,
    options.onMissingVersion,
  );
  const relays = new Map((project.relays ?? []).map((relay) => [relay.name, relay]));
  const env: PlanEnvironment = {
    project: project.name,
    machines: catalog,
    markNewerRoutes: createNewerRoutes(project, stores.charts),
    capture,
    clock: options.clock ?? systemClock,
    newId: options.newId ?? (() => newId()),
    dataCheck: dataChecksOf(project),
    mayStart: mayStartOf(project.routes),
    declaredCheck: declaredChecksOf(project),
    causationDepthMax: project.causationDepthMax ?? DEFAULT_CAUSATION_DEPTH_MAX,
    receiptTtlMs: options.retention?.policy.receipts,
    relayAttemptsMax: (relay) => relayAttemptsMax(relays.get(relay)),
    retryDelayMs: (attempts) => backoffMs(attempts, random),
  };
  warnOfCircles(project, logger);
  for (const problem of projectWarningsOf(project)) {
    logger.warn("a machine has an option that is ignored", { problem });
  }
  const prepareCharts = (ids: readonly number[]) => catalog.prepare(ids);
  const { lanes, commands, charts } = stores;
  const { feeds, timers = systemTimers } = options;
  const farSides = createFarSides({ project, lanes, feeds, keys, timers, intake: stores.intake });
  const sources = createProjectSources(project);
  return {
    sources,
    env,
    prepareCharts,
    operations: {
      ...{ env, lanes, commands, charts, farSides, keys, prepareCharts },
      routes: project.routes,
      findSource: sources.find,
    },
    relays,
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
