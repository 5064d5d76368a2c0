import { kill } from "node:process";
import { setTimeout as delay } from "node:timers/promises";
import type { WorkerProcess } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import type { Dice } from "../engine/simulation/scenario.ts";
import { type Deployment, LEASE_MS } from "./deployment.ts";
import type { Fault } from "./plan.ts";
import { awaitProgress } from "./progress.ts";
import type { Services } from "./services.ts";
import type { Traffic } from "./traffic.ts";

interface Target {
  readonly deployment: Deployment;
  readonly services: Services;
  readonly traffic: Traffic;
  readonly dice: Dice;
  /** A worker with calls and relay deliveries in flight. */
  readonly victim: WorkerProcess;
  /** Send the answers that were withheld. */
  release(): void;
}

/** Each function causes a fault, and returns when the fault is over. The workers may still be recovering. */
export const INJECT: Readonly<Record<Fault, (target: Target) => Promise<void>>> = {
  async kill({ deployment, traffic, victim, release }) {
    deployment.live.delete(victim);
    await victim.kill();
    release();
    await traffic.during(deployment.addWorker());
  },

  /** Outlasts the leases of both shards and calls. */
  async freeze({ traffic, dice, victim, release }) {
    kill(victim.pid, "SIGSTOP");
    release();
    await traffic.during(delay(dice.int(2 * LEASE_MS, 2.5 * LEASE_MS)));
    kill(victim.pid, "SIGCONT");
  },

  /**
   * The first new worker is stopped again, which leaves the old ones alone with the new version's work. The first old
   * worker reaches its shutdown deadline with work in flight; the second may finish its work.
   */
  async deploy({ deployment, traffic, victim, release }) {
    const stop = async (worker: WorkerProcess): Promise<void> => {
      deployment.live.delete(worker);
      worker.terminate();
      await traffic.during(
        awaitProgress(deployment, async () =>
          worker.isRunning() ? [`the exit of worker ${worker.pid}`] : [],
        ),
      );
      const code = await worker.ended;
      if (code !== 0) throw new Error(`worker ${worker.pid} answered SIGTERM with ${code}`);
    };
    const olds = new Set([victim, ...deployment.live]);
    deployment.version += 1;
    await traffic.during(deployment.addWorker());
    await traffic.during(delay(LEASE_MS));
    await stop(deployment.workers.at(-1) as WorkerProcess);
    await traffic.during(delay(LEASE_MS));
    for (const old of olds) {
      await traffic.during(deployment.addWorker());
      await stop(old);
      release();
    }
  },

  async databaseRestart({ deployment: { cluster }, dice, release }) {
    await (dice.chance(0.5) ? cluster.crash() : cluster.stop());
    release();
    await delay(dice.int(500, 2 * LEASE_MS));
    await cluster.start();
  },

  async destinationOutage({ services, traffic, dice, release }) {
    services.isDestinationDown = true;
    release();
    await traffic.during(delay(dice.int(2_000, 4_000)));
    services.isDestinationDown = false;
  },

  /** Each worker runs for about 5% of the time. Signals do this without taking the CPU from other tests. */
  async starvation({ deployment, traffic, dice, release }) {
    const starve = async ({ pid }: WorkerProcess): Promise<void> => {
      for (const pauseMs of Array.from({ length: 8 }, () => dice.int(100, LEASE_MS / 2))) {
        kill(pid, "SIGSTOP");
        await delay(pauseMs);
        kill(pid, "SIGCONT");
        await delay(40);
      }
    };
    release();
    await traffic.during(Promise.all([...deployment.live].map(starve)));
  },
};
