import type { Logger } from "../../kernel/logger.ts";
import {
  EMPTY_REPORT,
  type GateOutcome,
  type GateReport,
  type GateState,
  isClosed,
  nextGate,
  probeIntervalMs,
  withOutcome,
} from "../../kernel/next-gate.ts";
import type { GateChange, GateKey, GateStore, StoredGate } from "../../ports/gates.ts";

/** A worker's copy of its project's gates and pauses, and the outcomes that it has yet to report. */
export interface GateKeeper extends Pick<GateStore, "park"> {
  /** False while workers of the previous release may run, which would ignore a gate. */
  isEnabled(): boolean;
  isPaused(target: string): boolean;
  isClosed(gate: GateKey): boolean;
  /** When the service last answered any worker, as far as this one knows. */
  answeredAtMs(gate: GateKey): number | undefined;
  /** Try to let a call that has not been attempted pass a closed gate. Succeeds once per probe interval. */
  takeNewCallTurn(gate: GateKey): boolean;
  /** Record an attempt's outcome. An answer is stored only if its service has failed recently. */
  note(gate: GateKey, outcome: GateOutcome): void;
  /** Whether an outcome that may change a gate has yet to be stored. */
  hasUnreportedOutcomes(): boolean;
  /** Read the gates and pauses, report outcomes, and release parked calls that may start. @returns whether any were released */
  sync(): Promise<boolean>;
}

export interface GateKeeperDependencies {
  readonly store: GateStore;
  readonly isEnabled: () => boolean;
  readonly nowMs: () => number;
  readonly logger: Logger;
}

interface Unreported extends GateKey {
  readonly report: GateReport;
}

const idOf = ({ target, part }: GateKey): string => `${target}\0${part}`;

export function createGateKeeper(deps: GateKeeperDependencies): GateKeeper {
  const { store, isEnabled, nowMs, logger } = deps;
  let states = new Map<string, GateState | undefined>();
  let paused: ReadonlySet<string> = new Set();
  let unreported = new Map<string, Unreported>();
  const newCallsAtMs = new Map<string, number>();

  /** Undefined if the gate's state stays as it is. */
  const planChange = (gate: StoredGate, report = EMPTY_REPORT): GateChange | undefined => {
    const { target, part, state: before, isProbeUnused } = gate;
    const backlog = paused.has(target) && gate.backlog === "ready" ? "delayed" : gate.backlog;
    const step = nextGate(before, { ...report, isProbeUnused }, backlog, nowMs());
    const isSame = JSON.stringify(step.state) === JSON.stringify(before);
    return isSame ? undefined : { target, part, before, ...step };
  };

  const logChange = ({ target, before, state }: GateChange): void => {
    if (!isClosed(before) && isClosed(state))
      logger.warn("a service is unavailable; its calls wait until it answers", { target });
    if (isClosed(before) && state && !isClosed(state))
      logger.info("a service is available again", { target });
  };

  /**
   * Store the next state of every gate, and delete the applied reports from `reports`. If another worker has changed a gate
   * first, its report remains for a retry.
   *
   * @returns whether calls were released
   */
  const advance = async (
    stored: Awaited<ReturnType<GateStore["read"]>>,
    reports: Map<string, Unreported>,
  ): Promise<boolean> => {
    paused = new Set(stored.paused);
    const gates = new Map(stored.gates.map((gate) => [idOf(gate), gate]));
    for (const [id, { target, part, report }] of reports)
      if (report.failedAtMs !== undefined && !gates.has(id) && isEnabled())
        gates.set(id, { target, part, backlog: "none" });
    const changes = [...gates].flatMap(
      ([id, gate]) => planChange(gate, reports.get(id)?.report) ?? [],
    );
    const changedIds = new Set(changes.length > 0 ? (await store.update(changes)).map(idOf) : []);
    states = new Map([...gates].map(([id, { state }]) => [id, state]));
    const conflictIds = new Set(changes.map(idOf).filter((id) => !changedIds.has(id)));
    for (const id of reports.keys()) if (!conflictIds.has(id)) reports.delete(id);
    const changed = changes.filter((change) => changedIds.has(idOf(change)));
    for (const change of changed) {
      states.set(idOf(change), change.state);
      logChange(change);
    }
    return changed.some(({ releases }) => releases > 0);
  };

  return {
    isEnabled,
    park: (call) => store.park(call),
    isPaused: (target) => paused.has(target),
    isClosed: (gate) => states.size > 0 && isClosed(states.get(idOf(gate))),
    answeredAtMs: (gate) =>
      unreported.get(idOf(gate))?.report.answeredAtMs ?? states.get(idOf(gate))?.answeredAtMs,

    takeNewCallTurn(gate) {
      const id = idOf(gate);
      if (nowMs() < (newCallsAtMs.get(id) ?? 0)) return false;
      newCallsAtMs.set(id, nowMs() + probeIntervalMs(states.get(id) ?? {}, nowMs()));
      return true;
    },

    note({ target, part }, outcome) {
      const id = idOf({ target, part });
      const report = withOutcome(unreported.get(id)?.report ?? EMPTY_REPORT, outcome, nowMs());
      unreported.set(id, { target, part, report });
    },

    hasUnreportedOutcomes: () =>
      [...unreported].some(([id, { report }]) => report.failedAtMs !== undefined || states.has(id)),

    async sync() {
      const stored = await store.read();
      const reports = unreported;
      unreported = new Map();
      let hasReleased = await advance(stored, reports);
      while (reports.size > 0)
        hasReleased = (await advance(await store.read(), reports)) || hasReleased;
      for (const id of newCallsAtMs.keys()) if (!isClosed(states.get(id))) newCallsAtMs.delete(id);
      return hasReleased;
    },
  };
}
