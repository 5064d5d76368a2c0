import fc from "fast-check";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type AnyEventObject, fromCallback, sendTo, setup } from "xstate";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { defineProject, fromXState } from "../../index.ts";
import { silentLogger } from "../../kernel/logger.ts";
import { sleep } from "../../kernel/wait.ts";
import { createMemoryDatabase } from "../../stores/memory/memory-database.ts";
import { memoryEngineStores } from "../../stores/memory/memory-engine-stores.ts";
import { insertEvents } from "../../stores/memory/outbox/publish-events.ts";
import { registerProject } from "../../stores/memory/projects/register-project.ts";
import { seededRandom } from "../../testing/fixtures/inputs/error-texts.ts";
import { sized } from "../../testing/fixtures/soak.ts";
import { createEngine } from "../engine.ts";

const SUBJECTS = ["a", "b", "c"];

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** @param suspectShare - the share of claimed messages that have been in flight during two crashes */
function setUp(seed: number, suspectShare = 0) {
  const random = seededRandom(seed);
  const heard = new Map<string, number[]>(SUBJECTS.map((name) => [name, []]));
  const socket = fromCallback<AnyEventObject>(({ receive }) =>
    receive((event) => void heard.get(event.name)?.push(event.n)),
  );
  const saved = new Map<string, number[]>(SUBJECTS.map((name) => [name, []]));
  const failed = new Set<string>();
  /** An action that takes a random time, and sometimes fails once. */
  const save = async ({ event: { name, n } }: { event: AnyEventObject }) => {
    await pause();
    if (random() < 0.1 && !failed.has(`${name} ${n}`)) {
      failed.add(`${name} ${n}`);
      throw new Error("deadlock detected");
    }
    saved.get(name)?.push(n);
  };
  const session = setup({ actors: { socket }, actions: { save } }).createMachine({
    id: "session",
    invoke: { id: "socket", src: "socket" },
    on: { SAY: { actions: [sendTo("socket", ({ event }) => event), "save"] } },
  });
  const project = defineProject({
    name: "chat",
    topics: ["in", "events"],
    machines: [fromXState(session)],
    routes: [{ topic: "in", type: "SAY", machine: "session", starts: true }],
  });
  const db = createMemoryDatabase();
  const charts = registerProject(db, project);
  const calls: string[] = [];
  const pause = () => sleep(Math.floor(random() ** 3 * 60));
  /** Delay each request and each response. */
  const slow = <Store extends object>(store: Store) =>
    Object.fromEntries(
      Object.entries(store).map(([name, method]) => [
        name,
        async (...args: unknown[]) => {
          calls.push(name);
          await pause();
          return method(...args).finally(pause);
        },
      ]),
    ) as Store;
  const sent: number[] = [];
  return {
    db,
    calls,
    async startWorker() {
      const leases = { leaseMs: 10_000, effectLeaseMs: 15_000 };
      const stores = memoryEngineStores(db, {
        project: "chat",
        workerId: `${random()}`,
        ...leases,
      });
      const { lanes, commands } = stores;
      const claimEffects: typeof stores.effects.claimEffects = async (...args) =>
        (await stores.effects.claimEffects(...args)).map((effect) =>
          effect.kind === "action" && suspectShare > 0 && random() < suspectShare
            ? { ...effect, deaths: 2 }
            : effect,
        );
      const effects = { ...stores.effects, claimEffects };
      const engine = createEngine({
        project,
        charts,
        stores: {
          ...stores,
          lanes: { ...slow(lanes), firstKeyTag: lanes.firstKeyTag },
          effects: slow(effects),
          commands: slow(commands),
        },
        keys: undefined,
        logger: silentLogger,
        host: "h",
        pid: 1,
        version: "1",
        timings: { balanceMs: 300 },
      });
      await engine.start();
      return engine;
    },
    async talk(count: number) {
      for (let at = 0; at < count; at += 1) {
        const n = sent.push(sent.length) - 1;
        for (const name of SUBJECTS) {
          const envelope = createEnvelope({
            type: "SAY",
            source: "/t",
            subject: name,
            data: { name, n },
          });
          insertEvents(db, [{ topic: "in", envelope }], "received");
        }
        await vi.advanceTimersByTimeAsync(random() * 300);
      }
    },
    async expectAllHeard() {
      await vi.advanceTimersByTimeAsync(60_000);
      expect([...heard.values()]).toEqual(SUBJECTS.map(() => sent));
      expect([...saved.values()]).toEqual(SUBJECTS.map(() => sent));
      expect(db.openEffects.rows()).toHaveLength(SUBJECTS.length);
    },
  };
}

it.each([
  ["across rolling deploys", 0],
  ["if some are suspected of crashing workers, and so are delivered in isolation", 0.4],
])(
  "messages to a callback, and actions, take effect once and in order %s",
  async (_, suspectShare) => {
    await fc.assert(
      fc.asyncProperty(fc.nat(), async (seed) => {
        vi.clearAllTimers();
        const { startWorker, talk, expectAllHeard } = setUp(seed, suspectShare);
        let worker = await startWorker();
        for (let deploy = 0; deploy < 2; deploy += 1) {
          await talk(6);
          const old = worker;
          worker = await startWorker();
          await talk(seed % 15);
          void old.stop();
        }
        await talk(15);
        await expectAllHeard();
      }),
      { numRuns: sized(6, 150), endOnFailure: true },
    );
  },
);

it("messages to a callback that stays on its worker need no extra query", async () => {
  const { startWorker, talk, expectAllHeard, calls } = setUp(1);
  await startWorker();
  await talk(20);
  await expectAllHeard();
  expect(calls).not.toContain("findWork");
});
