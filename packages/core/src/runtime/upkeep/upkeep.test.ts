import { expect, it } from "vitest";
import { silentLogger } from "../../kernel/logger.ts";
import type { UpkeepStore } from "../../ports/engine-stores.ts";
import { emptyMemoryStores } from "../../testing/fixtures/stores/memory-contract-stores.ts";
import { doUpkeep } from "./upkeep.ts";

it("a failing maintenance task is logged, and the other tasks still run", async () => {
  const done: string[] = [];
  const warnings: unknown[] = [];
  const note = (what: string, count: number) => async () => {
    done.push(what);
    return count;
  };
  const store: UpkeepStore = {
    ...emptyMemoryStores().upkeep,
    ensurePartitions: async () => {
      throw new Error("permission denied for schema sagascope");
    },
    forgetExpiredReceipts: note("receipts", 7),
    forgetOldCounts: note("counts", 0),
    rollUpTallies: async () => void done.push("tallies"),
    purgeLetters: note("letters", 1),
  };
  const warn = (_message: string, fields?: object) => void warnings.push(fields);

  await doUpkeep(store, { resolvedMs: 1 }, { ...silentLogger, warn });

  expect(done).toEqual(["counts", "tallies", "receipts", "letters"]);
  expect(warnings).toMatchObject([{ task: "create partitions" }]);
});
