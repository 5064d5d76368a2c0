import { describe, expect, it } from "vitest";
import type { StepCommit } from "../../../packages/core/src/ports/step-commit.ts";
import {
  commitOf,
  effectWrite,
  historyWrite,
  instanceWrite,
  letterOf,
  timerWrite,
} from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  contractBench,
  type EngineContractOptions,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

const KEY = { machineId: "order", subject: "o-1" };

/** The contract of the `CommandStore` reads that operator actions on an instance use. */
export function instanceWorkContract(options: EngineContractOptions): void {
  describe("the store reads used by operator actions", () => {
    const bench = contractBench(options);
    const commit = (...commits: StepCommit[]) => bench().stores.lanes.commit(commits);
    const step = (revision: number, event: string, extra: Partial<StepCommit> = {}) => {
      const { chartId } = bench();
      const causeKind = event.includes(".") ? ("effect" as const) : ("event" as const);
      return commitOf("o-1", [], {
        instance: instanceWrite(chartId, revision),
        history: { ...historyWrite(chartId, revision), event, causeKind },
        ...extra,
      });
    };

    it("return an instance's open calls, timers and dead letters, and the id of its last event", async () => {
      const { stores } = bench();
      const {
        effects: [a, b, c],
      } = await commit(
        step(1, "GO", {
          effects: [
            effectWrite("a"),
            effectWrite("b"),
            effectWrite("c"),
            effectWrite("mail#0", { kind: "action" }),
          ],
          timers: [timerWrite("later", { delayMs: 60_000 }), timerWrite("soon")],
          deadLetters: [letterOf("l-1", { revision: 1 }), letterOf("l-2")],
        }),
        commitOf("o-2", [], {
          effects: [effectWrite("a")],
          timers: [timerWrite("t")],
          deadLetters: [letterOf("l-3", { subject: "o-2" })],
        }),
      );
      await commit(
        commitOf("o-1", [
          { kind: "effect-done", effectId: a?.id ?? "", token: a?.token ?? "", output: 1 },
          { kind: "effect-dead", effectId: b?.id ?? "", token: b?.token ?? "", errors: [] },
          { kind: "letter-resolved", letterId: "l-2", resolution: "resolved" },
        ]),
        commitOf("o-2"),
      );
      await commit(step(2, "done.invoke.a"));

      const work = await stores.commands.findWork(KEY);

      expect(work.calls.map(({ ref, kind, status }) => [ref, kind, status])).toEqual([
        ["b", "invoke", "dead"],
        ["c", "invoke", "pending"],
        ["mail#0", "action", "pending"],
      ]);
      expect(work.calls[1]).toMatchObject({ id: c?.id, call: effectWrite("c").call });
      expect(work.timers.map(({ ref, label }) => [ref, label])).toEqual([
        ["soon", "after.1000"],
        ["later", "after.1000"],
      ]);
      expect(work.letters.map(({ id, revision }) => [id, revision])).toEqual([["l-1", 1]]);
      expect(work.causeEventId).toBe("e-1");
    });

    it("return no calls, timers or dead letters for an instance that does not exist", async () => {
      expect(await bench().stores.commands.findWork(KEY)).toEqual({
        calls: [],
        timers: [],
        letters: [],
      });
    });

    it("return an instance's state at an earlier revision, if that revision is stored", async () => {
      const { stores, chartId } = bench();
      await commit(step(1, "GO"));
      await commit(step(2, "GO"));
      expect(await stores.commands.findRevision(KEY, 1)).toEqual({
        revision: 1,
        chartId,
        phase: "running",
        states: ["open"],
        snapshot: { context: { revision: 1 } },
      });
      expect(await stores.commands.findRevision(KEY, 3)).toBeUndefined();
      expect(await stores.commands.findRevision({ ...KEY, subject: "o-2" }, 1)).toBeUndefined();
    });

    it("report whether each call had ended by a given revision", async () => {
      const { stores } = bench();
      const calls = async (upTo: number) =>
        (await stores.commands.findCalls(KEY, ["a", "b", "none"], upTo))
          .map(({ ref, revision, wasOver }) => [ref, revision, wasOver])
          .sort();
      await commit(step(1, "GO", { effects: [effectWrite("a"), effectWrite("b")] }));
      await commit(step(2, "done.invoke.a"));
      await commit(step(3, "GO", { effects: [effectWrite("a", { revision: 3 })] }));
      await commit(step(4, "error.platform.b"));
      expect(await calls(1)).toEqual([
        ["a", 1, false],
        ["b", 1, false],
      ]);
      expect(await calls(2)).toEqual([
        ["a", 1, true],
        ["b", 1, false],
      ]);
      expect(await calls(4)).toEqual([
        ["a", 3, false],
        ["b", 1, true],
      ]);
      expect(await stores.commands.findCalls(KEY, [], 4)).toEqual([]);
    });

    it("return a call's late result, even if it came from another attempt with the same idempotency key", async () => {
      const { stores } = bench();
      const attempt = async (revision: number, idempotencyKey: string) => {
        const effects = [effectWrite("a", { revision, idempotencyKey })];
        const written = await stores.lanes.commit([
          step(revision, "GO", { effects, cancelledEffects: ["a"] }),
        ]);
        return written.effects[0]?.id ?? "";
      };
      const [first, second] = [
        await attempt(1, "k"),
        await attempt(2, "k"),
        await attempt(3, "other"),
      ];
      await stores.effects.recordLateResult(first, { error: "AbortError" });
      await stores.effects.recordLateResult(second, { error: "CallTimeoutError" });
      await stores.effects.recordLateAnswer(second, { output: { tx: 9 } });

      expect(await stores.commands.findCalls(KEY, ["a"], 1)).toMatchObject([
        { lateOutput: { tx: 9 } },
      ]);
      expect((await stores.commands.findCalls(KEY, ["a"], 3))[0]).not.toHaveProperty("lateOutput");
    });

    it("find a machine's chart version by name", async () => {
      const { stores, chartId, under } = bench();
      const current = under.charts.find(({ machineId }) => machineId === "order");
      const { version = "" } = current ?? {};
      expect(await stores.charts.findVersion("order", version)).toMatchObject({ id: chartId });
      expect(await stores.charts.findVersion("order", "no such")).toBeUndefined();
      expect(await stores.charts.findVersion("no such", version)).toBeUndefined();
      expect(await stores.charts.listVersions("order")).toEqual([version]);
      expect(await stores.charts.listVersions("no such")).toEqual([]);
    });
  });
}
