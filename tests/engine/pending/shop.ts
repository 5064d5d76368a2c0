// Runs a project's rounds on a manual clock, in either store.

import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import {
  generateSealKey,
  parseSealKeys,
} from "../../../packages/core/src/kernel/seal/seal-key-ring.ts";
import type { InstanceAction } from "../../../packages/core/src/operations/instances/instance-action.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { runRound } from "../../../packages/core/src/runtime/single-runs/round.ts";
import {
  createRoundContext,
  type OnceRunnerOptions,
} from "../../../packages/core/src/runtime/single-runs/run-once.ts";
import { createTally, isQuiet } from "../../../packages/core/src/runtime/single-runs/run-result.ts";
import { createMortality } from "../delivery/mortal-engine.ts";
import type { Backend } from "../simulation/worker.ts";

const LEASES = { leaseMs: 1e11, effectLeaseMs: 1e11 };
const KEYS = parseSealKeys(`k1:${generateSealKey()}`);
const BY = { project: "shop", actor: "operator", reason: "checked", dryRun: false };

/** The first machine is the order, whose subject is `o-1`. */
export async function openShop(
  backend: Backend & Pick<OnceRunnerOptions, "sleepers">,
  ...first: readonly MachineDefinition[]
) {
  const { client, clock, sleepers } = backend;
  let serial = 0;
  let worker = await startWorker(first);

  async function startWorker(machines: readonly MachineDefinition[]) {
    const project = defineProject({ name: "shop", machines });
    const charts = await backend.register(project);
    const own = backend.storesOf({ project: "shop", workerId: `w-${++serial}`, ...LEASES });
    const mortality = createMortality();
    let claims = 0;
    const count = <Calls extends readonly unknown[]>(calls: Calls): Calls => {
      claims += calls.length;
      return calls;
    };
    const { claimEffects, claimLimited } = own.effects;
    const effects: typeof own.effects = {
      ...own.effects,
      claimEffects: async (...args) => count(await claimEffects(...args)),
      claimLimited: async (...args) => count((await claimLimited?.(...args)) ?? []),
    };
    const stores = mortality.wrapStores({ ...own, effects });
    await stores.workers.register({ host: "test", pid: 0, version: "0", machines: [] });
    const options = { project, charts, stores, clock, timers: clock, logger: silentLogger };
    const context = createRoundContext({ ...options, sleepers, keys: KEYS }, () => undefined);
    return {
      leave: () => own.workers.leave(),
      die: mortality.die,
      async run(): Promise<void> {
        for (let quiet = 0; quiet < 2; ) {
          const [tally, before] = [createTally(), claims];
          await runRound(context, tally);
          await mortality.idle();
          quiet = isQuiet(tally.result()) && claims === before ? quiet + 1 : 0;
        }
      },
    };
  }

  /** Let time pass in one leap, and run what is due then. */
  const pass = (ms = 0): Promise<void> => backend.advance(ms).then(worker.run);
  const command = async (request: object): Promise<Record<string, unknown>> => {
    const id = await backend.request({ ...BY, ...request } as never);
    await pass();
    return Object((await backend.findCommand(id))?.result);
  };
  return {
    client,
    pass,
    start: () => client.start("order", "o-1", {}).then(worker.run),
    cancel: () => client.cancel("order", "o-1").then(worker.run),
    /** Give a hint, and let the gap after the previous lookup pass. */
    wake: () => client.wake("order", "o-1").then(() => pass(1_000)),
    step: (name = "charge") => client.step("order", "o-1", name, { timeoutMs: 0 }),
    state: async () => (await client.get("order", "o-1"))?.value,
    entry: async (name = "charge") =>
      (await client.get("order", "o-1"))?.ledger?.findLast(({ step }) => step === name),
    letters: async () => (await backend.openLetters()).map(({ reason }) => reason),
    operate: (action: InstanceAction) =>
      command({ kind: "instance", target: { machineId: "order", subject: "o-1" }, action }),
    onLetter: async (kind: "replay" | "resolve" | "lookup", answer?: string) =>
      command({ kind, target: { letterId: (await backend.openLetters())[0]?.id }, answer }),
    /** Let the worker vanish with all that it holds in memory, and start another. */
    async crash(): Promise<void> {
      worker.die();
      await worker.leave();
      worker = await startWorker(first);
    },
    /** Let every lease expire. */
    outlastLeases: () => pass(LEASES.effectLeaseMs + 1),
    async deploy(...machines: readonly MachineDefinition[]): Promise<void> {
      await worker.leave();
      worker = await startWorker(machines);
    },
  };
}
