import { describe, expect, it } from "vitest";
import {
  contractBench,
  type EngineContractOptions,
  joinAs,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

/** The contract of what workers share about their intakes. */
export function intakeStoreContract(options: EngineContractOptions): void {
  describe("intakes", () => {
    const bench = contractBench(options);

    it("keep a topic's first number of partitions until one replaces it", async () => {
      const { keepPartitions } = bench().stores.intake;
      expect(await keepPartitions("orders", 4, false)).toBe(4);
      expect(await keepPartitions("orders", 8, false)).toBe(4);
      expect(await keepPartitions("refunds", 2, false)).toBe(2);
      expect(await keepPartitions("orders", 8, true)).toBe(8);
      expect(await keepPartitions("orders", 4, false)).toBe(8);
    });

    it("have one reader at a time, which learns whether its predecessor was lost", async () => {
      const first = bench().stores.intake.readers;
      const { stores } = await joinAs(bench().under, "second");
      const second = stores.intake.readers;
      expect(
        await bench().under.storesOf("unregistered").intake.readers.claim("in"),
      ).toBeUndefined();
      expect(await first.claim("in")).toEqual({ followsLostReader: false });
      await second.release("in", true);
      expect(await second.claim("in")).toBeUndefined();
      expect(await first.claim("in")).toEqual({ followsLostReader: false });

      await first.release("in", true);
      expect(await second.claim("in")).toEqual({ followsLostReader: false });
      await stores.workers.leave();
      expect(await first.claim("in")).toEqual({ followsLostReader: true });
      await first.release("in", false);
      expect(await first.claim("in")).toEqual({ followsLostReader: true });
    });
  });
}
