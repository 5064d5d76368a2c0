import { createMemoryOutbox } from "@sagascope/core/testing";
import { describe, expect, it } from "vitest";
import { createMessage, createOutboxQueue, createOutboxRelay, RetryPolicy } from "./outbox.ts";

function failingOutbox() {
  const outbox = createMemoryOutbox();
  outbox.add([createMessage({ topic: "orders", body: { id: 1 } })]);
  const calls: unknown[] = [];
  const fail = async (message: unknown) => {
    calls.push(message);
    throw new Error("rejected");
  };
  return { outbox, calls, fail };
}

// 25 is above the default limits on attempts and on deliveries.
describe.each([2, 25])("a RetryPolicy with %i attempts", (maxAttempts) => {
  const retry = new RetryPolicy({ maxAttempts, baseMs: 0 });

  it("makes a relay dead-letter a failing message after exactly that many attempts", async () => {
    const { outbox, calls, fail } = failingOutbox();
    const relay = createOutboxRelay({ storage: outbox.storage, publish: fail, retry });
    for (let round = 0; round <= maxAttempts; round += 1) await relay.runOnce();
    expect(calls).toHaveLength(maxAttempts);
    expect(outbox.letters()).toMatchObject([{ reason: "max_attempts" }]);
  });

  it("makes a queue dead-letter a failing message after exactly that many attempts", async () => {
    const { outbox, calls, fail } = failingOutbox();
    const queue = createOutboxQueue({ storage: outbox.storage });
    queue.subscribe(["orders"], fail, { retry });
    for (let round = 0; round <= maxAttempts; round += 1) await queue.drain();
    expect(calls).toHaveLength(maxAttempts);
    expect(outbox.letters()).toMatchObject([{ reason: "max_attempts" }]);
  });
});

it("createOutboxRelay rejects a plain object in place of a RetryPolicy", () => {
  const { outbox, fail } = failingOutbox();
  const retry = { maxAttempts: 3 } as RetryPolicy;
  expect(() => createOutboxRelay({ storage: outbox.storage, publish: fail, retry })).toThrow(
    "must be a RetryPolicy",
  );
});
