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
import type { GateKey, GateStore, StoredGate } from "../../ports/gates.ts";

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

  /** @returns the gate's new state, and whether it released calls */
  const advance = async (gate: StoredGate, report: GateReport | undefined) => {
    const backlog = paused.has(gate.target) && gate.backlog === "ready" ? "delayed" : gate.backlog;
    const decide = (state: GateState | undefined) =>
      nextGate(
        state,
        { ...(report ?? EMPTY_REPORT), isProbeUnused: gate.isProbeUnused },
        backlog,
        nowMs(),
      );
    const predicted = decide(gate.state);
    if (JSON.stringify(predicted.state) === JSON.stringify(gate.state)) return predicted;
    let wasClosed = false;
    const step = await store.update(gate, (state) => {
      wasClosed = isClosed(state);
      return decide(state);
    });
    const fields = { target: gate.target };
    if (!wasClosed && isClosed(step.state))
      logger.warn("a service is unavailable; its calls wait until it answers", fields);
    if (wasClosed && step.state && !isClosed(step.state))
      logger.info("a service is available again", fields);
    return step;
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
      paused = new Set(stored.paused);
      const gates = new Map(stored.gates.map((gate) => [idOf(gate), gate]));
      for (const [id, { target, part, report }] of reports)
        if (report.failedAtMs !== undefined && !gates.has(id) && isEnabled())
          gates.set(id, { target, part, backlog: "none" });
      const next = new Map<string, GateState | undefined>();
      let hasReleased = false;
      for (const [id, gate] of gates) {
        const { state, releases } = await advance(gate, reports.get(id)?.report);
        next.set(id, state);
        hasReleased ||= releases > 0;
      }
      states = next;
      for (const id of newCallsAtMs.keys()) if (!isClosed(states.get(id))) newCallsAtMs.delete(id);
      return hasReleased;
    },
  };
}
