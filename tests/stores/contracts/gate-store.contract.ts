import { describe, expect, it } from "vitest";
import { createGateKeeper } from "../../../packages/core/src/effects/gates/gate-keeper.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import type { CallToPark } from "../../../packages/core/src/ports/gates.ts";
import type { EffectRecord } from "../../../packages/core/src/ports/records.ts";
import {
  commitOf,
  effectWrite,
} from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  contractBench,
  type EngineContractOptions,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

const GATE = { target: "service:order/charge", part: "" };
const CLOSED = { closedAtMs: 1 };
const PAUSE = { target: GATE.target, reason: "maintenance", pausedBy: "operator" };
const HOUR_MS = 3_600_000;

/** The contract of `GateStore`. */
export function gateStoreContract(options: EngineContractOptions): void {
  describe("gates and pauses", () => {
    const bench = contractBench(options);
    const gates = () => bench().stores.gates;
    const create = async (subject: string) => {
      const commit = commitOf(subject, [], { effects: [effectWrite("charge")] });
      return (await bench().stores.lanes.commit([commit])).effects[0] as EffectRecord;
    };
    const park = ({ id, token, errors }: EffectRecord, own: Partial<CallToPark> = {}) =>
      gates().park({
        ...{ id, token, errors, gate: GATE, targets: [GATE.target] },
        ...{ isWithdrawn: false, deadlineInMs: HOUR_MS, ...own },
      });
    const close = (releases = 0) =>
      gates().update([{ ...GATE, before: CLOSED, state: CLOSED, releases }]);
    const claim = () => bench().stores.effects.claimEffects(bench().shards, 10);

    it("park a call only while its gate is closed, without using an attempt", async () => {
      const call = await create("o-1");
      expect(await park(call)).toBe(false);
      await close();
      expect(await park(call, { gate: undefined })).toBe(false);
      expect(await park(call)).toBe(true);
      expect(await claim()).toEqual([]);
      expect((await gates().read()).gates).toEqual([{ ...GATE, state: CLOSED, backlog: "ready" }]);
      await bench().under.passTime(HOUR_MS);
      expect(await claim()).toMatchObject([{ id: call.id, attempts: 1 }]);
      expect((await gates().read()).gates).toMatchObject([{ backlog: "none" }]);
    });

    it("let the parked calls probe in turn", async () => {
      await close();
      for (const subject of ["o-1", "o-2"]) await park(await create(subject));
      const probes = [];
      let previous: EffectRecord | undefined;
      for (let turn = 0; turn < 3; turn += 1) {
        await bench().under.passTime(1);
        if (previous) await bench().stores.effects.releaseEffects([previous.id]);
        await close(1);
        for (const call of await claim()) {
          if (await park(call)) continue;
          probes.push(call.subject);
          previous = call;
        }
      }
      expect(probes).toEqual(["o-1", "o-2", "o-1"]);
    });

    it("let a probe pass only once", async () => {
      await close();
      await park(await create("o-1"));
      await close(1);
      const [probe] = (await claim()) as [EffectRecord];
      expect([await park(probe), await park(probe)]).toEqual([false, true]);
    });

    it("report a probe that has ended without passing", async () => {
      await close();
      await park(await create("o-1"));
      await close(1);
      const [{ id: effectId, token }] = (await claim()) as [EffectRecord];
      expect((await gates().read()).gates[0]).not.toHaveProperty("isProbeUnused");
      const end = { kind: "effect-dead", effectId, token, errors: [] } as const;
      await bench().stores.lanes.commit([commitOf("o-1", [end])]);
      expect((await gates().read()).gates).toMatchObject([{ isProbeUnused: true }]);
    });

    it("make a call due at once if it was cancelled between its claim and its parking", async () => {
      await close();
      const call = await create("o-1");
      const withdrawal = { kind: "effect-withdrawn", ref: call.ref } as const;
      await bench().stores.lanes.commit([commitOf("o-1", [withdrawal])]);
      expect(await park(call)).toBe(true);
      expect(await claim()).toMatchObject([{ id: call.id }]);
    });

    it("hold every call during a pause, and list its calls until they are released", async () => {
      await gates().pause(PAUSE);
      expect(await park(await create("o-1"), { gate: undefined })).toBe(true);
      expect((await gates().read()).paused).toEqual([GATE.target]);
      await gates().resume(GATE.target);
      expect(await gates().read()).toEqual({ gates: [{ ...GATE, backlog: "ready" }], paused: [] });
      await gates().pause({ ...PAUSE, endsAtMs: 1 });
      expect(await park(await create("o-2"))).toBe(false);
    });

    it("never release a call before the delay that its service requested", async () => {
      await bench().stores.effects.rescheduleEffect(await create("o-1"), HOUR_MS, [], GATE);
      await close(1);
      expect(await claim()).toEqual([]);
      expect((await gates().read()).gates).toMatchObject([{ backlog: "delayed" }]);
    });

    it("skip a stale change with its releases, and store the others of its batch", async () => {
      const keys = ["a", "b", "c", "d"].map((part) => ({ ...GATE, part }));
      await gates().update(
        keys.map((key) => ({ ...key, before: undefined, state: CLOSED, releases: 0 })),
      );
      for (const gate of keys) await park(await create(`o-${gate.part}`), { gate });
      const [stale, next] = [{ closedAtMs: 2 }, { closedAtMs: 3 }];
      const stored = await gates().update([
        { ...GATE, part: "a", before: stale, state: next, releases: 1 },
        { ...GATE, part: "b", before: CLOSED, state: next, releases: 1 },
        { ...GATE, part: "c", before: stale, state: undefined, releases: 0 },
        { ...GATE, part: "d", before: CLOSED, state: undefined, releases: 0 },
      ]);
      expect(stored.map(({ part }) => part)).toEqual(["b", "d"]);
      const states = (await gates().read()).gates.map(({ part, state }) => [part, state]);
      expect(Object.fromEntries(states)).toEqual({ a: CLOSED, b: next, c: CLOSED, d: undefined });
      const probes = await claim();
      expect(probes).toMatchObject([{ subject: "o-b" }]);
      expect(await park(probes[0] as EffectRecord, { gate: keys[1] })).toBe(false);
    });

    it("lose no report of concurrent workers on hundreds of gates, and delete them once they are idle", async () => {
      let atMs = 1_000;
      const parts = Array.from({ length: 250 }, (_, at) => `key-${at}`);
      const deps = {
        store: gates(),
        isEnabled: () => true,
        nowMs: () => atMs,
        logger: silentLogger,
      };
      const keepers = ["a", "b", "c"].map((instanceId) => {
        const keeper = createGateKeeper(deps);
        for (const part of parts.reverse())
          keeper.note({ ...GATE, part }, { kind: "outage", instanceId });
        return keeper;
      });
      const syncAll = () => Promise.all(keepers.map((keeper) => keeper.sync()));
      await syncAll();
      const failing = (await gates().read()).gates.map(({ state }) => state?.failing?.instanceIds);
      expect(failing.map((ids) => ids?.toSorted())).toEqual(parts.map(() => ["a", "b", "c"]));
      atMs += HOUR_MS;
      await syncAll();
      expect((await gates().read()).gates).toEqual([]);
    });
  });
}
