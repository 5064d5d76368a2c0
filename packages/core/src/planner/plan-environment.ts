import type { LetterCapture } from "../dead-letters/capture.ts";
import type { Clock } from "../kernel/clock.ts";
import type { LossLog } from "../kernel/lost-values.ts";
import type { Share } from "../kernel/share.ts";
import type { DataCheckOf, DataParserOf, DeclaredCheckOf } from "../projects/data-schemas.ts";
import type { OwnRoute } from "../projects/own-routes.ts";
import type { MayStart, RoutePriority, RouteTest } from "../projects/subscriptions.ts";
import type { MachineCatalog } from "./machines/machine-runtime.ts";
import type { MarkNewerRoutes } from "./newer-routes.ts";

/** The dependencies of planning. None of them writes to the store. */
export interface PlanEnvironment {
  readonly project: string;
  /** The database's share of the subjects; undefined if it owns all of them. */
  readonly share?: Share | undefined;
  readonly machines: MachineCatalog;
  /**
   * Marks deliveries that only a newer revision of the project can handle. If absent, this worker plans every delivery.
   */
  readonly markNewerRoutes?: MarkNewerRoutes;
  readonly capture: LetterCapture;
  /** If absent, a value that loses data when it is stored causes no warning. */
  readonly lossLog?: LossLog | undefined;
  readonly clock: Clock;
  readonly newId: () => string;
  /** Schema checks for routes that validate their data. */
  readonly dataCheck: DataCheckOf;
  /** The schemas that routes run on their data. If absent, none does. */
  readonly dataParser?: DataParserOf;
  /** Decides whether a route may start an instance. If absent, every route may. */
  readonly mayStart?: MayStart;
  /** Decides whether a route ignores an early event. If absent, none does. */
  readonly ignoresEarly?: RouteTest;
  /** If absent, no route sets a priority. */
  readonly routePriority?: RoutePriority;
  /** Set for an operator's command if an entry of its family was recorded as undone by hand. */
  readonly hasRecords?: boolean;
  /** See `EngineStores.excludesOlderWorkers`. If absent, an early event becomes a dead letter at once. */
  readonly canKeepEvents?: () => boolean;
  /**
   * If set, an event that no state takes or defers is ignored. `verify` and the history preview set it, because they
   * handle that case themselves.
   */
  readonly ignoresUnusedEvents?: true;
  /** The routes whose machines get a published context unmasked. If absent, there are none. */
  readonly ownRoutes?: readonly OwnRoute[];
  /** Schema checks for data that an operator edited. */
  readonly declaredCheck: DeclaredCheckOf;
  /** Envelopes with a longer causation chain are dead-lettered. */
  readonly causationDepthMax: number;
  /** The deduplication window for machines that do not set their own; default 7 days. */
  readonly receiptTtlMs?: number;
  /** A relay's attempts per envelope before it is dead-lettered. */
  readonly relayAttemptsMax: (relay: string) => number;
  /** The delay before the next attempt, given the attempts so far. */
  readonly retryDelayMs: (attempts: number) => number;
  /** Set for the work of one saga, while a provider contradicts a step that it relies on. */
  readonly contradiction?: Error | undefined;
  /** Those of its request steps that are contradicted, and whose compensation is not sent. */
  readonly requestsNotToUndo?: readonly string[];
}
