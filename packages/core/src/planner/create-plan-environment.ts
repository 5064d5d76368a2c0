import { createLetterCapture } from "../dead-letters/redacting-capture.ts";
import { type Clock, systemClock } from "../kernel/clock.ts";
import { newId } from "../kernel/ids.ts";
import type { Logger } from "../kernel/logger.ts";
import { createLossLog } from "../kernel/lost-values.ts";
import type { SealKeyRing } from "../kernel/seal/seal-key-ring.ts";
import type { Share } from "../kernel/share.ts";
import type { ChartStore } from "../ports/engine-store.ts";
import type { ChartRecord } from "../ports/records.ts";
import type { RetentionPolicy } from "../ports/retention.ts";
import { dataChecksOf, dataParsersOf, declaredChecksOf } from "../projects/data-schemas.ts";
import type { Project } from "../projects/define-project.ts";
import { ownRoutesOf } from "../projects/own-routes.ts";
import { ignoresEarlyOf, mayStartOf, routePriorityOf } from "../projects/subscriptions.ts";
import { DEFAULT_CAUSATION_DEPTH_MAX } from "./causation-depth.ts";
import { backoffMs } from "./failures/settle-failure.ts";
import { createMachineCatalog, type LazyMachineCatalog } from "./machines/machine-catalog.ts";
import { createNewerRoutes } from "./newer-routes.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import { relayAttemptsMax } from "./plan-relay-result.ts";

interface EnvironmentOptions {
  readonly project: Project;
  /** The current versions of the project's charts. */
  readonly charts: readonly ChartRecord[];
  readonly keys: SealKeyRing | undefined;
  readonly retention?: { readonly policy: RetentionPolicy };
  readonly share?: Share | undefined;
  readonly logger?: Logger;
  readonly clock?: Clock;
  readonly newId?: () => string;
  readonly onMissingVersion?: (chartId: number, why: string) => void;
  readonly random?: () => number;
}

/**
 * Compile a project's machines for planning. Workers and the deploy preview share this, so that they make the same
 * decisions.
 *
 * @throws {InvalidChartError} if a chart does not match its logic
 */
export function createPlanEnvironment(
  options: EnvironmentOptions,
  store: Pick<ChartStore, "findChart" | "listSubscriptions">,
): PlanEnvironment & { readonly machines: LazyMachineCatalog } {
  const { project, keys, random } = options;
  const capture = createLetterCapture(project, keys);
  const relays = new Map((project.relays ?? []).map((relay) => [relay.name, relay]));
  return {
    project: project.name,
    share: options.share,
    machines: createMachineCatalog(
      project.machines,
      options.charts,
      store,
      (machineId) => (value) => capture.redact(value, machineId).value,
      options.onMissingVersion,
      (risk) => options.logger?.warn(risk),
    ),
    markNewerRoutes: createNewerRoutes(project, store),
    capture,
    lossLog: options.logger && createLossLog(options.logger),
    clock: options.clock ?? systemClock,
    newId: options.newId ?? (() => newId()),
    dataCheck: dataChecksOf(project),
    dataParser: dataParsersOf(project),
    mayStart: mayStartOf(project.routes),
    ignoresEarly: ignoresEarlyOf(project.routes),
    routePriority: routePriorityOf(project.routes),
    ownRoutes: ownRoutesOf(project),
    declaredCheck: declaredChecksOf(project),
    causationDepthMax: project.causationDepthMax ?? DEFAULT_CAUSATION_DEPTH_MAX,
    receiptTtlMs: options.retention?.policy.receipts,
    relayAttemptsMax: (relay) => relayAttemptsMax(relays.get(relay)),
    retryDelayMs: (attempts) => backoffMs(attempts, random),
  };
}
