import { describe, expect, it } from "vitest";
import type { PermitReport } from "../../../packages/core/src/ports/call-limits.ts";
import { CommitConflictError } from "../../../packages/core/src/ports/errors.ts";
import type { EffectRecord } from "../../../packages/core/src/ports/records.ts";
import { queueOf, type ServiceLimit } from "../../../packages/core/src/projects/service-limits.ts";
import {
  commitOf,
  effectWrite,
  timerWrite,
} from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  CONTRACT_EFFECT_LEASE_MS,
  contractBench,
  type EngineContractOptions,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

const MINUTE_MS = 60_000;
const service = (limits: Partial<ServiceLimit>): ServiceLimit => ({
  machineId: "order",
  src: "charge",
  concurrency: Infinity,
  ...limits,
});
/** The limit key is the subject's first character: `a` for `a-1`. */
const key = ({ subject }: { readonly subject: string }) => subject.charAt(0);
const subjectsOf = (calls: readonly EffectRecord[]) => calls.map(({ subject }) => subject).sort();

/** The contract of an `EffectStore` that supports limits and progress. */
export function callLimitsContract(options: EngineContractOptions): void {
  const setUp = () => {
    const bench = contractBench(options);
    const effects = (worker = "first") => bench().under.storesOf(worker).effects;
    return {
      bench,
      effects,
      async queue(limit: ServiceLimit, ...subjects: string[]) {
        for (const subject of subjects) {
          const write = effectWrite("charge");
          const queued = {
            ...write,
            isQueued: true as const,
            queue: queueOf(limit, subject, write.call),
          };
          await bench().stores.lanes.commit([commitOf(subject, [], { effects: [queued] })]);
        }
      },
      claim: async (limit: ServiceLimit, worker = "first") =>
        await effects(worker).claimLimited(limit, 100),
      report: (calls: readonly EffectRecord[], state: PermitReport["state"]) =>
        effects().reportPermits(calls.map(({ permitId = "" }) => ({ id: permitId, state }))),
      end: (calls: readonly EffectRecord[]) =>
        bench().stores.lanes.commit(
          calls.map(({ id, token, subject }) =>
            commitOf(subject, [{ kind: "effect-done", effectId: id, token, output: null }]),
          ),
        ),
    };
  };

  describe("rate and concurrency limits on service calls", () => {
    const { bench, effects, queue, claim, report, end } = setUp();
    const finish = async (calls: readonly EffectRecord[]) => {
      await report(calls, "ended");
      await end(calls);
    };

    it("do not count a permit that ended unused", async () => {
      const limit = service({ rate: { limit: 1, perMs: MINUTE_MS } });
      await queue(limit, "a-1", "a-2");
      const [held] = await claim(limit);
      await effects().reportPermits([{ id: held?.permitId ?? "", state: "ended", isUnused: true }]);
      expect(subjectsOf(await claim(limit))).toEqual(["a-2"]);
    });

    it("count a call against the rate limit from when it was sent, not from when it was claimed", async () => {
      const limit = service({ rate: { limit: 2, perMs: 10_000 } });
      await queue(limit, "a-1", "a-2", "a-3");
      const first = await claim(limit);
      expect(subjectsOf(first)).toEqual(["a-1", "a-2"]);
      await bench().under.passTime(8_000);
      await finish(first);
      await bench().under.passTime(5_000);

      const waits: number[] = [];
      expect(await effects("second").claimLimited(limit, 9, (ms) => waits.push(ms))).toEqual([]);
      expect(Math.min(...waits)).toBeLessThanOrEqual(5_000);
      await bench().under.passTime(5_000);
      expect(subjectsOf(await claim(limit, "second"))).toEqual(["a-3"]);
    });

    it("count a crashed worker's calls against the rate limit as if they were sent when their lease expired", async () => {
      const limit = service({ rate: { limit: 1, perMs: MINUTE_MS } });
      await queue(limit, "a-1");
      await claim(limit);
      await bench().under.passTime(MINUTE_MS + 1_000);
      expect(await claim(limit, "second")).toEqual([]);
      await bench().under.passTime(CONTRACT_EFFECT_LEASE_MS);
      expect(await claim(limit, "second")).toMatchObject([{ subject: "a-1", deaths: 1 }]);
    });

    it("are enforced per key when several workers claim calls at once", async () => {
      const limit = service({
        perKey: { key, concurrency: 2, rate: { limit: 3, perMs: MINUTE_MS } },
      });
      await queue(limit, "a-1", "a-2", "a-3", "a-4", "b-1");
      const first = (
        await Promise.all(["first", "second", "third"].map((id) => claim(limit, id)))
      ).flat();
      expect(subjectsOf(first)).toEqual(["a-1", "a-2", "b-1"]);
      await finish(first);
      expect(subjectsOf(await claim(limit))).toEqual(["a-3"]);
    });

    it("serve keys round-robin when the keys share the service's concurrency limit", async () => {
      const limit = service({ concurrency: 1, perKey: { key } });
      await queue(limit, "a-1", "a-2", "a-3", "b-1", "b-2", "c-1");
      const served: EffectRecord[] = [];
      for (let turn = 0; turn < 6; turn += 1) {
        const calls = await claim(limit);
        served.push(...calls);
        await finish(calls);
      }
      expect(subjectsOf(served.slice(0, 3))).toEqual(["a-1", "b-1", "c-1"]);
      expect(subjectsOf(served.slice(3))).toEqual(["a-2", "a-3", "b-2"]);
    });

    it("count a cancelled call against the concurrency limit until its worker reports that it ended", async () => {
      const limit = service({ concurrency: 1 });
      await queue(limit, "a-1", "a-2");
      const running = await claim(limit);
      await bench().stores.lanes.commit([commitOf("a-1", [], { cancelledEffects: ["charge"] })]);
      await bench().under.passTime(CONTRACT_EFFECT_LEASE_MS - 5_000);
      await report(running, "sent");
      await bench().under.passTime(CONTRACT_EFFECT_LEASE_MS - 5_000);
      expect(await claim(limit, "second")).toEqual([]);
      await report(running, "ended");
      expect(subjectsOf(await claim(limit, "second"))).toEqual(["a-2"]);
    });

    it("let claimEffects take queued calls once their limit is removed or replaced by a per-key limit", async () => {
      const [limit, other] = [
        service({ concurrency: 1 }),
        service({ src: "ship", concurrency: 1 }),
      ];
      await queue(limit, "a-1");
      const claimExcept = (...limits: ServiceLimit[]) =>
        effects().claimEffects(bench().shards, 9, limits);
      expect(await claimExcept(other, limit)).toEqual([]);
      expect(subjectsOf(await claimExcept(other, service({ perKey: { key } })))).toEqual(["a-1"]);
      await queue(limit, "a-2");
      expect(subjectsOf(await claimExcept())).toEqual(["a-2"]);
    });

    it("keep a call's permit when the call is reclaimed after the claim's response was lost", async () => {
      const limit = service({ concurrency: 1 });
      await queue(limit, "a-1");
      const [lost] = await claim(limit);
      const found = await effects().reclaimEffects({
        lanes: { kind: "except", names: [] },
        exceptIds: [],
      });
      expect(found).toMatchObject([{ permitId: lost?.permitId ?? "none" }]);
    });

    it("pause a call's timeout while the call is queued, even if the call predates the limit", async () => {
      const limit = service({ concurrency: 1 });
      const { stores, under, shards } = bench();
      const dueAfter = async (ms: number) => {
        await under.passTime(ms);
        return (await stores.lanes.dueTimers(shards, 9)).timers.length;
      };
      const timers = [timerWrite("late", { delayMs: MINUTE_MS })];
      const written = await stores.lanes.commit([
        commitOf("a-1", [], { effects: [effectWrite("charge")], timers }),
      ]);
      await effects().queueCalls(
        written.effects.map(({ id, token, call }) => ({
          id,
          token,
          queue: queueOf(limit, "a-1", call),
          timerRef: "late",
        })),
      );
      expect(await dueAfter(2 * MINUTE_MS)).toBe(0);

      const calls = await claim(limit);
      expect(calls).toMatchObject([{ attempts: 1, deaths: 0 }]);
      await report(calls, "ended");
      for (const call of calls) await effects().rescheduleEffect(call, 0, []);
      expect(await dueAfter(2 * MINUTE_MS)).toBe(0);

      await claim(limit);
      expect([await dueAfter(MINUTE_MS / 2), await dueAfter(MINUTE_MS / 2 + 1_000)]).toEqual([
        0, 1,
      ]);
    });
  });

  describe("a call that waits for a worker", () => {
    const { bench, effects } = setUp();
    const create = async (subject = "a-1") => {
      const timers = [timerWrite("late", { delayMs: MINUTE_MS, callRef: "charge" })];
      const commit = commitOf(subject, [], { effects: [effectWrite("charge")], timers });
      return (await bench().stores.lanes.commit([commit])).effects[0] as EffectRecord;
    };
    const dueAfter = async (minutes: number) => {
      await bench().under.passTime(minutes * MINUTE_MS);
      return (await bench().stores.lanes.dueTimers(bench().shards, 9)).timers;
    };
    const claim = (largeLimit?: number) =>
      effects().claimEffects(bench().shards, 9, [], undefined, largeLimit);
    const defer = ({ id, token }: EffectRecord, isLarge = false) =>
      effects().deferCalls([{ id, token, isLarge }]);
    const expectWholeTimeout = async () => {
      expect(await dueAfter(0.6)).toHaveLength(0);
      expect(await dueAfter(0.5)).toHaveLength(1);
    };

    it.for([
      ["deferred", 2],
      ["deferred as large", 2],
      ["released", 0.6],
      ["released", 2],
      ["rescheduled", 0.6],
      ["rescheduled", 2],
    ] as const)(
      "keeps its timeout if it was %s, and waits %d times as long",
      async ([how, minutes]) => {
        const call = await create();
        if (how === "released") await effects().releaseEffects([call.id]);
        else if (how === "rescheduled") await effects().rescheduleEffect(call, 0, []);
        else await defer(call, how !== "deferred");
        expect(await dueAfter(minutes)).toEqual([]);
        expect(await claim()).toMatchObject([
          { attempts: how === "rescheduled" ? 2 : 1, deaths: 0 },
        ]);
        await expectWholeTimeout();
      },
    );

    it("keeps its timeout if the response to its commit was lost", async () => {
      await create();
      await dueAfter(0.6);
      await effects().reclaimEffects({ lanes: { kind: "except", names: [] }, exceptIds: [] });
      await expectWholeTimeout();
    });

    it("times out after an interrupted attempt, or if its retry is due too late", async () => {
      const stopping = { name: "Stopping", message: "", at: "", attempt: 1, source: "charge" };
      await effects().releaseEffects([(await create()).id], 0, stopping);
      await effects().rescheduleEffect(await create("a-2"), 1.5 * MINUTE_MS, []);
      expect(await dueAfter(2)).toHaveLength(2);
    });

    it("is not timed out by a timer that was read before the call was deferred", async () => {
      const call = await create();
      const fired = (await dueAfter(2)).map(
        ({ ref, revision }) => ({ kind: "timer-fired", ref, revision }) as const,
      );
      await defer(call);
      await expect(bench().stores.lanes.commit([commitOf("a-1", fired)])).rejects.toThrow(
        CommitConflictError,
      );
    });

    it("is claimed ahead of large calls for which there is no room", async () => {
      for (const subject of ["a-1", "a-2", "a-3"])
        await defer(await create(subject), subject !== "a-3");
      expect(await claim(0)).toMatchObject([{ subject: "a-3" }]);
      expect(await claim(1)).toMatchObject([{ subject: "a-1" }]);
    });
  });

  describe("the due calls without a limit", () => {
    const { bench, effects, queue } = setUp();
    const create = async (subject: string, src = "charge", earlierAttempts?: number) => {
      const write = effectWrite(src);
      const own = { ...write, src, call: { ...write.call, earlierAttempts } };
      const { effects } = await bench().stores.lanes.commit([
        commitOf(subject, [], { effects: [own] }),
      ]);
      return effects[0] as EffectRecord;
    };
    const defer = ({ id, token }: EffectRecord, isLarge = false) =>
      effects().deferCalls([{ id, token, isLarge }]);
    const list = async (countMax = 9, shards = bench().shards) =>
      await effects().listDueCalls(shards, countMax);
    const due = (count: number, retryOf?: string, isLarge = false) => ({
      machineId: "order",
      retryOf,
      isLarge,
      count,
    });

    it("are counted and claimed apart, as first attempts and as each service's retries", async () => {
      for (const subject of ["a-1", "a-2", "a-3"])
        await effects().rescheduleEffect(await create(subject, "mail"), 0, []);
      await defer(await create("b-1"));
      await defer(await create("b-2", "mail"));
      await defer(await create("c-1", "charge", 1));
      await defer(await create("d-1", "mail", 1), true);
      await effects().rescheduleEffect(await create("later"), MINUTE_MS, []);
      await create("running");
      await queue(service({ concurrency: 1 }), "limited");

      const others = [due(2), due(1, "charge"), due(1, "mail", true)];
      expect(await list()).toEqual([due(3, "mail"), ...others]);
      expect(await list(2)).toEqual([due(2, "mail"), ...others]);
      expect(await list(9, [])).toEqual([]);
      const except = [service({ concurrency: 1 })];
      const only = [due(1, "mail"), due(1, "charge"), due(1, "mail", true)];
      const claimed = await effects().claimEffects(bench().shards, 9, except, undefined, 9, only);
      expect(subjectsOf(claimed)).toEqual(["a-1", "c-1", "d-1"]);
    });

    it("do not count an attempt that a crash or a shutdown interrupted as a retry", async () => {
      await effects().rescheduleEffect(await create("crashed"), 0, []);
      await effects().claimEffects(bench().shards, 1);
      const stopping = { name: "Stopping", message: "", at: "", attempt: 1, source: "charge" };
      await effects().releaseEffects([(await create("stopped")).id], 0, stopping);
      await bench().under.passTime(CONTRACT_EFFECT_LEASE_MS + 1_000);
      expect(await list()).toEqual([due(2)]);
    });

    it("do not count the lookup of a pending call as a retry", async () => {
      await effects().rescheduleEffect(await create("a-1"), 0, []);
      const { id, token } = (await effects().claimEffects(bench().shards, 1))[0] as EffectRecord;
      await bench().stores.lanes.commit([
        commitOf("a-1", [
          {
            kind: "effect-parked",
            effectId: id,
            token,
            delayMs: 0,
            limitMs: MINUTE_MS,
            data: undefined,
            acceptance: { kind: "accepted", at: "", after: 0 },
            isStopping: false,
            isNews: true,
            groupId: undefined,
          },
        ]),
      ]);
      expect(await list()).toEqual([due(1)]);
    });
  });

  describe("the saved progress of a service call", () => {
    const { bench, effects, end } = setUp();
    const create = async (revision: number, earlierAttempts?: number) => {
      const write = effectWrite("charge", { revision });
      const call = { ...write.call, earlierAttempts };
      const written = await bench().stores.lanes.commit([
        commitOf("o-1", [], { effects: [{ ...write, call }] }),
      ]);
      return written.effects[0] as EffectRecord;
    };

    it("is passed to the next attempt after a crash, and the crashed attempt cannot overwrite it", async () => {
      const stale = await create(1);
      expect(await effects().saveProgress(stale, { page: 1 })).toBe(true);
      const takeOver = async () => {
        await bench().under.passTime(CONTRACT_EFFECT_LEASE_MS);
        return (await effects().claimEffects(bench().shards, 1))[0] as EffectRecord;
      };
      const next = await takeOver();
      expect(next.call.progress).toEqual({ page: 1 });
      await effects().saveProgress(next, null);
      expect(await effects().saveProgress(stale, { page: 2 })).toBe(false);
      expect((await takeOver()).call.progress).toBeNull();
    });

    it("is visible to retries of the same saga step, but not to a later execution of that step", async () => {
      const first = await create(1);
      await effects().saveProgress(first, 7);
      await end([first]);
      expect(await effects().saveProgress(first, 8)).toBe(false);
      await create(2, 1);
      expect(await effects().findEarlierProgress(await create(3, 2))).toBe(7);
      await create(4);
      expect(await effects().findEarlierProgress(await create(5, 1))).toBeUndefined();
    });
  });
}
