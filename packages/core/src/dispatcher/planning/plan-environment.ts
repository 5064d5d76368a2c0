import type { LetterCapture } from "../../dead-letters/capture.ts";
import type { Clock } from "../../kernel/clock.ts";
import type { DataCheckOf, DeclaredCheckOf } from "../../projects/data-schemas.ts";
import type { MayStart } from "../../projects/instance-starts.ts";
import type { MachineCatalog } from "../machine-runtime.ts";
import type { MarkNewerRoutes } from "./newer-routes.ts";

/** What planning needs besides the work itself; nothing in it writes. */
export interface PlanEnvironment {
  readonly project: string;
  readonly machines: MachineCatalog;
  /** Absent: every delivery is planned here. */
  readonly markNewerRoutes?: MarkNewerRoutes;
  readonly capture: LetterCapture;
  readonly clock: Clock;
  readonly newId: () => string;
  /** What routes hold data to. */
  readonly dataCheck: DataCheckOf;
  /** Absent: every route may start an instance. */
  readonly mayStart?: MayStart;
  /** For data that a person changed. */
  readonly declaredCheck: DeclaredCheckOf;
  /** Chains of envelopes longer than this are given up. */
  readonly causationDepthMax: number;
  /** Deduplication window of machines that set none; default 7 days. */
  readonly receiptTtlMs?: number;
  /** Tries of an envelope by a relay before it is given up. */
  readonly relayAttemptsMax: (relay: string) => number;
  /** Wait before the next try, given how often it was tried. */
  readonly retryDelayMs: (attempts: number) => number;
}
