import { createIdMinter } from "../../../packages/core/src/kernel/ids.ts";
import { jsonLogger } from "../../../packages/core/src/kernel/logger.ts";
import {
  generateSealKey,
  parseSealKeys,
} from "../../../packages/core/src/kernel/seal/seal-key-ring.ts";
import type { Project } from "../../../packages/core/src/projects/define-project.ts";
import { runRound } from "../../../packages/core/src/runtime/single-runs/round.ts";
import { createRoundContext } from "../../../packages/core/src/runtime/single-runs/run-once.ts";
import { createTally, isQuiet } from "../../../packages/core/src/runtime/single-runs/run-result.ts";
import { createMortality, type Death } from "../delivery/mortal-engine.ts";
import type { Backend } from "../simulation/worker.ts";

/** So short that a takeover fits between two ticks. */
const LEASE_MS = 100;
const ROUNDS_MAX = 200;
const KEYS = parseSealKeys(`k1:${generateSealKey()}`);

/** One worker at a time. When it crashes, the next takes over. */
export interface Workers {
  /** Run until nothing is due. @returns whether there was any work */
  work(): Promise<boolean>;
  dieAt(death: Death): void;
  /** Kill the worker, and start one with this project. */
  deploy(project: Project): Promise<void>;
  /** The lines that the workers have logged as errors. */
  readonly errors: readonly string[];
}

export async function startWorkers(backend: Backend, first: Project): Promise<Workers> {
  const { clock } = backend;
  const errors: string[] = [];
  const logger = jsonLogger((line) => JSON.parse(line).level === "error" && errors.push(line));
  let count = 0;
  const start = async (project: Project, charts: Awaited<ReturnType<Backend["register"]>>) => {
    const mortality = createMortality();
    const leases = { leaseMs: LEASE_MS, effectLeaseMs: LEASE_MS };
    const own = backend.storesOf({ project: project.name, workerId: `w-${++count}`, ...leases });
    let claimCount = 0;
    const claimEffects: typeof own.effects.claimEffects = async (...args) => {
      const claimed = await own.effects.claimEffects(...args);
      claimCount += claimed.length;
      return claimed;
    };
    const stores = mortality.wrapStores({ ...own, effects: { ...own.effects, claimEffects } });
    await stores.workers.register({ host: "events", pid: 0, version: "0", machines: [] });
    const context = createRoundContext(
      {
        ...{ project, charts, stores, clock, timers: clock, keys: KEYS, logger },
        concurrency: 1_000,
        newId: createIdMinter({ clock }),
        random: () => 1,
        // Report every call as sleeping, so that a round never waits for one.
        sleepers: { count: () => Number.POSITIVE_INFINITY, onSleep: () => undefined },
      },
      () => undefined,
    );
    const round = async (): Promise<"busy" | "quiet" | "dead"> => {
      const [tally, claimsBefore] = [createTally(), claimCount];
      await mortality.idle();
      if (!(await mortality.live(runRound(context, tally)))) return "dead";
      await mortality.idle();
      if (!(await mortality.live(Promise.resolve()))) return "dead";
      return isQuiet(tally.result()) && claimCount === claimsBefore ? "quiet" : "busy";
    };
    return { project, charts, mortality, round };
  };

  let worker = await start(first, await backend.register(first));
  const replace = async (project: Project, charts = worker.charts): Promise<void> => {
    worker.mortality.die();
    await worker.mortality.idle();
    await backend.advance(2 * LEASE_MS);
    worker = await start(project, charts);
  };
  const work = async (): Promise<boolean> => {
    for (let rounds = 0; rounds < ROUNDS_MAX; rounds += 1) {
      const outcome = await worker.round();
      if (outcome === "quiet") return rounds > 0;
      if (outcome === "dead") await replace(worker.project);
    }
    throw new Error(`still busy after ${ROUNDS_MAX} rounds`);
  };

  // Clients that wait at the same time share the next run.
  let last: Promise<boolean> = Promise.resolve(false);
  let next: Promise<boolean> | undefined;
  return {
    work() {
      next ??= last.then(() => {
        next = undefined;
        return work();
      });
      last = next;
      return next;
    },
    dieAt: (death) => worker.mortality.dieAt(death),
    deploy: async (project) => replace(project, await backend.register(project)),
    errors,
  };
}
