import { describe, expect, it } from "vitest";
import { WITHDRAWN_QUEUE } from "../../../packages/core/src/ports/call-limits.ts";
import { ENDING } from "../../../packages/core/src/ports/ending-calls.ts";
import type { EffectRecord } from "../../../packages/core/src/ports/records.ts";
import type { Settlement } from "../../../packages/core/src/ports/step-commit.ts";
import {
  commitOf,
  effectWrite,
} from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  contractBench,
  type EngineContractOptions,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

const failure = { name: "Error", message: "503", at: "2026-01-01T00:00:00.000Z", attempt: 1 };

/** The contract for ending dead-lettered calls. Only `defineSaga` needs it, so it is not part of `engineStoresContract`. */
export function revivedCallsContract(options: EngineContractOptions): void {
  describe("the calls of a saga that has stopped", () => {
    const bench = contractBench(options);
    const create = async (ref = "charge", kind: "invoke" | "action" = "invoke") => {
      const {
        effects: [effect],
      } = await bench().stores.lanes.commit([
        commitOf("o-1", [], { effects: [effectWrite(ref, { kind })] }),
      ]);
      return effect as EffectRecord;
    };
    const end = (...settlements: Settlement[]) =>
      bench().stores.lanes.commit([commitOf("o-1", settlements)]);
    const claim = (limit = 10) => bench().stores.effects.claimEffects(bench().shards, limit);
    const kill = ({ id, token }: EffectRecord, ...further: Settlement[]) =>
      end({ kind: "effect-dead", effectId: id, token, errors: [failure] }, ...further);

    it("are revived once if they are dead-lettered, with their errors and without a further attempt", async () => {
      const [running, dead, other] = [await create("a"), await create("b"), await create("c")];
      await kill(dead);
      await kill(other);
      await end({ kind: "effect-revived", ref: running.ref }, { kind: "effect-revived", ref: "b" });

      const revived = await claim();

      const fields = { attempts: 1, errors: [failure], queue: WITHDRAWN_QUEUE, replay: ENDING };
      expect(revived).toMatchObject([{ id: dead.id, ...fields }]);
      await kill(revived[0] as EffectRecord, { kind: "effect-revived", ref: "b" });
      expect(await claim()).toEqual([]);
    });

    const [refusal, doubt] = [{ refusal: "definite", message: "a\0b" }, { outcomeUnknown: true }];
    const unsent = { refusal: "inconclusive", isUnsent: true };
    it.each<[boolean, object[]]>([
      [true, [{ refusal: "inconclusive" }, refusal]],
      [true, [doubt, { ...refusal, found: "refused" }]],
      [true, [doubt, { ...refusal, child: { isReported: false } }]],
      [true, [unsent, unsent]],
      [false, [{ refusal: "inconclusive" }, unsent]],
      [false, [doubt, refusal]],
      [false, [refusal, { refusal: "inconclusive" }]],
      [false, [{}]],
    ])("count as refused for a revival: %s, after %j", async (isRevived, fields) => {
      const { id: effectId, token, ref } = await create();
      const errors = fields.map((own) => ({ ...failure, ...own }));
      await end({ kind: "effect-dead", effectId, token, errors });
      await end({ kind: "effect-revived", ref, onlyIfRefused: true });
      expect(await claim()).toHaveLength(Number(isRevived));
    });

    it.each(["before", "after"])(
      "are revived as items only if their group has stopped, %s their dead letter",
      async (when) => {
        const { id: groupId, token, revision } = await create("pay");
        const group = { machineId: "order", subject: "o-1", ref: "pay" };
        const progress = { total: 1, succeeded: 0, failed: 0, open: 1 };
        const started = { ...group, revision, groupId, token, progress, waiting: [] };
        const effects = [effectWrite("pay[0]", { isQueued: true })];
        await bench().stores.lanes.commit([
          commitOf("o-1", [{ kind: "items-started", ...started }], { effects }),
        ]);
        const [item] = (await claim()) as [EffectRecord];
        const revival: Settlement = { kind: "items-revived", ...group };
        const stop = () => end({ kind: "items-stopped", ...group }, revival);
        if (when === "before") await stop();
        await kill(item, revival);
        if (when === "after") {
          expect(await claim()).toEqual([]);
          await stop();
        }
        expect(await claim()).toMatchObject([{ id: item.id, replay: ENDING }]);
      },
    );
  });
}
