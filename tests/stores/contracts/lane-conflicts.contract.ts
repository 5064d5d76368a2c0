import { describe, expect, it } from "vitest";
import { CommitConflictError } from "../../../packages/core/src/ports/errors.ts";
import type { Settlement } from "../../../packages/core/src/ports/step-commit.ts";
import {
  commitOf,
  doneWith,
  effectWrite,
  instanceWrite,
  receiptOf,
  timerWrite,
} from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  CONTRACT_LEASE_MS,
  contractBench,
  type EngineContractOptions,
  joinAs,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";
import { everythingIn, fullCommit } from "./lane-commit.contract.ts";

const STALE = { shard: 0, token: "999999" };

/** The contract that any conflict rolls back the whole commit. */
export function laneConflictsContract(options: EngineContractOptions): void {
  describe("a conflicting lane commit", () => {
    const bench = contractBench(options);

    /**
     * Asserts that a conflict writes nothing of the commit that contains it, nor of another commit in the same batch.
     */
    const expectConflict = async (
      settlements: readonly Settlement[],
      extra: Partial<ReturnType<typeof commitOf>> = {},
    ) => {
      const before = await everythingIn(bench());
      const beside = commitOf("o-9", [], { instance: instanceWrite(bench().chartId, 1) });
      const attempt = bench().stores.lanes.commit([
        beside,
        { ...fullCommit(bench(), settlements), ...extra },
      ]);
      await expect(attempt).rejects.toBeInstanceOf(CommitConflictError);
      expect(await everythingIn(bench())).toEqual(before);
    };

    it("is rejected if its delivery is already settled, and writes nothing [OBX-13] [OBX-14] [OBX-16]", async () => {
      const { stores, deliver } = bench();
      const delivery = await deliver("o-1");
      await stores.lanes.commit([commitOf("o-1", [doneWith(delivery)])]);
      await expectConflict([doneWith(delivery)]);
    });

    it("is rejected if another worker has taken over its delivery's shard [LEA-04] [LEA-08]", async () => {
      const { under, deliver } = bench();
      const delivery = await deliver("o-1");
      await under.passTime(CONTRACT_LEASE_MS + 1);
      await joinAs(under, "second");
      await expectConflict([doneWith(delivery)]);
    });

    it("is rejected if it schedules a delivery's retry with a stale fencing token", async () => {
      const { id } = await bench().deliver("o-1");
      await expectConflict([
        {
          kind: "delivery-retry",
          deliveryId: id,
          fence: STALE,
          attempts: 1,
          delayMs: 0,
          errors: [],
        },
      ]);
    });

    it("is rejected if its revision is stale, or if it starts an instance a second time", async () => {
      const { stores, chartId } = bench();
      await stores.lanes.commit([commitOf("o-1", [], { instance: instanceWrite(chartId, 1) })]);
      await expectConflict([], { instance: instanceWrite(chartId, 1) });
      await expectConflict([], { instance: instanceWrite(chartId, 3) });
    });

    it("is rejected if an instance that it only read has changed or does not exist", async () => {
      const { stores, chartId } = bench();
      const read = (subject: string, revision: number): readonly Settlement[] => [
        { kind: "instance-unchanged", machineId: "order", subject, revision },
      ];
      await stores.lanes.commit([commitOf("o-2", [], { instance: instanceWrite(chartId, 1) })]);
      await stores.lanes.commit([commitOf("o-2", read("o-2", 1))]);
      await stores.lanes.commit([commitOf("o-2", [], { instance: instanceWrite(chartId, 2) })]);
      await expectConflict(read("o-2", 1));
      await expectConflict(read("o-3", 1));
    });

    it("is rejected if a receipt with the same key already exists [INB-09]", async () => {
      const { stores } = bench();
      await stores.lanes.commit([commitOf("o-1", [], { receipt: receiptOf("e-1") })]);
      await expectConflict([], { receipt: receiptOf("e-1", { fingerprint: "other" }) });
    });

    it("is rejected for all but one of many concurrent commits of the same step [INB-09]", async () => {
      const { stores, chartId } = bench();
      const race = Array.from({ length: 20 }, () =>
        stores.lanes.commit([
          commitOf("o-1", [], { receipt: receiptOf("e-1"), instance: instanceWrite(chartId, 1) }),
        ]),
      );
      const outcomes = await Promise.allSettled(race);
      expect(outcomes.filter(({ status }) => status === "fulfilled")).toHaveLength(1);
    });

    it("is rejected if the service call that it settles is no longer pending, or has a different lease token [LEA-08]", async () => {
      const { stores } = bench();
      const {
        effects: [effect],
      } = await stores.lanes.commit([commitOf("o-1", [], { effects: [effectWrite("a")] })]);
      const { id: effectId = "", token = "" } = effect ?? {};
      await expectConflict([{ kind: "effect-done", effectId, token: "77", output: null }]);
      await stores.lanes.commit([
        commitOf("o-1", [{ kind: "effect-done", effectId, token, output: null }]),
      ]);
      await expectConflict([{ kind: "effect-done", effectId, token, output: null }]);
      await expectConflict([{ kind: "effect-failed", effectId, token, errors: [] }]);
      await expectConflict([{ kind: "effect-dead", effectId, token, errors: [] }]);
      await expectConflict([
        {
          kind: "effect-again",
          effectId,
          commandId: "c",
          progress: {},
          replay: { letterId: "l", actor: "mara" },
        },
      ]);
    });

    it("is rejected if the timer that it fires was reset or no longer exists", async () => {
      const { stores } = bench();
      const set = (revision: number) =>
        stores.lanes.commit([commitOf("o-1", [], { timers: [timerWrite("r", { revision })] })]);
      await set(1);
      await set(2);
      await expectConflict([{ kind: "timer-fired", ref: "r", revision: 1 }]);
      await expectConflict([{ kind: "timer-fired", ref: "other", revision: 1 }]);
    });

    it("is rejected if it finishes a command that is not running", async () => {
      await expectConflict([
        { kind: "command-finished", commandId: "none", status: "done", result: {} },
      ]);
    });
  });
}
