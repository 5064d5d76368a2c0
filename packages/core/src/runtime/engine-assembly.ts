import { claimUnlimited } from "../effects/claim-unlimited.ts";
import { createEffectRunner, type EffectRunner } from "../effects/effect-runner.ts";
import { createLostCalls } from "../effects/lost-calls.ts";
import type { EffectRunnerDependencies } from "../effects/runner-dependencies.ts";
import { readBytesOf } from "../kernel/in-flight-bytes.ts";
import type { Work } from "../planner/work/work.ts";
import type { EngineStores } from "../ports/engine-stores.ts";
import { divideLimit, findIndivisible } from "../projects/divide-limits.ts";
import { type ServiceLimit, serviceLimitsOf } from "../projects/service-limits.ts";
import { createEngineParts, type EngineParts, type EnginePartsOptions } from "./engine-parts.ts";
import { announceLetters } from "./outputs/announce-letters.ts";
import { followStoreClock } from "./time/store-clock.ts";

/**
 * After a connection breaks during a commit, wait this long for the server to commit or roll back before searching for
 * the service calls that the commit leased.
 */
const LOST_CALL_SEARCH_DELAY_MS = 500;

/** What differs between the worker's loop and a single run. */
interface Scheduler
  extends Pick<
    EffectRunnerDependencies,
    | "concurrency"
    | "inFlightBytes"
    | "onParked"
    | "onSuspect"
    | "onBacklog"
    | "onEnded"
    | "onActionsWaiting"
  > {
  /** Whether a clock from the options is corrected to the store's. The system clock always is. */
  readonly followsStoreClock: boolean;
  /** Add a call's result to its lane. */
  add(work: Extract<Work, { readonly kind: "effect-result" }>): void;
  /** Finished service calls whose results are not committed yet. */
  heldEffectIds(): readonly string[];
  /** Call {@link EngineAssembly.claimCalls} after this delay. */
  claimIn(delayMs: number): void;
}

/** An engine without its scheduler. */
export interface EngineAssembly {
  readonly parts: EngineParts;
  /** The wrapped stores, which every commit and claim must go through. */
  readonly stores: EngineStores;
  readonly effects: EffectRunner;
  readonly limits: readonly ServiceLimit[];
  /** Start the calls that were leased to this worker by a write whose response was lost. */
  startLostCalls(): Promise<void>;
  /** Start the due calls of these shards, and the messages and actions whose turn has come. @returns whether there were any */
  claimCalls(shards: readonly number[]): Promise<boolean>;
}

/**
 * Connect the stores, the planner and the call runner, in the same way for both schedulers.
 *
 * @throws {InvalidChartError} if a chart does not match its logic
 */
export function assembleEngine(options: EnginePartsOptions, scheduler: Scheduler): EngineAssembly {
  const { project, share, logger, timers, random } = options;
  const { followsStoreClock, add, heldEffectIds, claimIn, ...calls } = scheduler;
  const lost = createLostCalls(options.stores, () => claimIn(LOST_CALL_SEARCH_DELAY_MS));
  const timed =
    followsStoreClock || options.clock === undefined
      ? followStoreClock(lost.stores, options.clock)
      : { stores: lost.stores, clock: options.clock };
  const stores = announceLetters(project, timed.stores, timed.clock);
  const parts = createEngineParts({ ...options, stores, clock: timed.clock });
  const declared = serviceLimitsOf(project.machines);
  const limits = declared.map((limit) => divideLimit(limit, share));
  for (const problem of declared.flatMap((limit) => (share && findIndivisible(limit, share)) ?? []))
    logger.warn("a limit is smaller than the number of shares", { problem });
  const effects = lost.startThrough(
    createEffectRunner({
      ...calls,
      limits,
      heldEffectIds,
      env: parts.env,
      prepareCharts: parts.prepareCharts,
      store: stores.effects,
      gates: parts.gates,
      lanes: stores.lanes,
      intake: stores.intake,
      findOpenCalls: async (instance) => (await stores.commands.findWork(instance)).calls,
      logger,
      timers,
      random,
      onResult: (effect, outcome) => add({ kind: "effect-result", effect, outcome }),
      onRescheduled: claimIn,
      onLimited: () => claimIn(0),
    }),
  );

  const bytesMax = readBytesOf(calls.inFlightBytes);
  const claimStored = async (shards: readonly number[]): Promise<number> => {
    await effects.backlog.written();
    const noteClaim = effects.backlog.beginClaim();
    if (limits.length > 0) await effects.reportLimited();
    return effects.turns.serve({
      async limited(limit, slots) {
        const claimed = await stores.effects.claimLimited(limit, slots, claimIn, bytesMax);
        effects.start(claimed);
        return claimed.length;
      },
      unlimited: (slots) =>
        claimUnlimited(
          { store: stores.effects, effects, limits, bytesMax, noteClaim },
          shards,
          slots,
        ),
    });
  };

  // Until its lease is given up, a waiting call looks to the store like a running one, whose timeout may fire.
  const dueTimers: typeof stores.lanes.dueTimers = async (...args) => {
    await effects.backlog.written();
    return stores.lanes.dueTimers(...args);
  };

  return {
    parts,
    stores: { ...stores, lanes: { ...stores.lanes, dueTimers } },
    effects,
    limits,
    async startLostCalls() {
      effects.start(await lost.find([...effects.heldIds(), ...heldEffectIds()]));
    },
    claimCalls: async (shards) =>
      (await effects.deliverMessages(shards)) +
        (await claimStored(shards)) +
        (calls.onActionsWaiting ? 0 : await effects.deliverActions()) >
      0,
  };
}
