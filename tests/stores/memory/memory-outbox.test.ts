import { describe, expect, it } from "vitest";
import { createMemoryOutbox } from "../../../packages/core/src/stores/memory/outbox/memory-outbox.ts";
import { outboxStorageContract } from "../../../packages/core/src/testing/contracts/outbox/outbox-storage.contract.ts";
import { makeMemoryOutbox } from "../../../packages/core/src/testing/fixtures/outbox/memory-outbox-contract.ts";
import { outboxCrashesContract } from "../contracts/outbox-crashes.contract.ts";
import { outboxLaterContract } from "../contracts/outbox-later.contract.ts";

describe("an in-memory outbox [OBX-26] [OBX-45]", () => {
  outboxStorageContract({ makeStorage: makeMemoryOutbox });
  outboxCrashesContract({ makeStorage: makeMemoryOutbox });
  outboxLaterContract(makeMemoryOutbox);
});

describe("an in-memory outbox that deletes delivered messages", () => {
  outboxStorageContract({ makeStorage: () => makeMemoryOutbox({ onDelivered: "delete" }) });

  it("keeps no rows after delivery [OBX-31] [OBX-42]", async () => {
    const outbox = createMemoryOutbox({ onDelivered: "delete" });
    outbox.add([{ topic: "t", payload: Buffer.from("x") }]);
    const claim = { owner: "a", limit: 1, leaseMs: 1_000, order: "strict" } as const;
    await outbox.storage.complete(await outbox.storage.claim(claim));
    expect(outbox.rows()).toEqual([]);
    expect(await outbox.storage.purge(0)).toBe(0);
  });
});
