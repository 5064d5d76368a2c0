import { describe, expect, it } from "vitest";
import { createOutboxQueue } from "../../../packages/core/src/outbox/queue/outbox-queue.ts";
import { createOutboxRelay } from "../../../packages/core/src/outbox/relay/outbox-relay.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { FeedDefinition } from "../../../packages/core/src/projects/feed.ts";
import type { RelayDefinition } from "../../../packages/core/src/projects/project.ts";
import { createMemoryOutbox } from "../../../packages/core/src/stores/memory/outbox/memory-outbox.ts";

const { storage } = createMemoryOutbox();

describe("event destination configuration", () => {
  it("does not mistake the storage for the broker when the storage object also has a publish method [OBX-12]", async () => {
    const outbox = createMemoryOutbox();
    outbox.add([{ topic: "t", payload: new TextEncoder().encode("x"), headers: {} }]);
    const calls: string[] = [];
    const both = { ...outbox.storage, add: () => [], publish: () => calls.push("store") };
    const publish = () => void calls.push("broker");

    await createOutboxRelay({ storage: both, publish }).runOnce();

    expect(calls).toEqual(["broker"]);
    expect(outbox.rows()).toMatchObject([{ status: "delivered" }]);
  });

  it.each<[string, object]>([
    ["relays[0].publish must be a function", { relays: [{ name: "r", topic: "t" }] }],
    ["feeds[0].sink must be a function, or have", { feeds: [{ name: "f", topic: "t", sink: {} }] }],
    ["feeds[0].sink must be a function, or have", { feeds: [{ name: "f", topic: "t" }] }],
  ])("is rejected by defineProject with the error: %s [OBX-12]", (problem, fields) => {
    const places = fields as { relays?: RelayDefinition[]; feeds?: FeedDefinition[] };
    expect(() =>
      defineProject({ name: "p", topics: ["t"], machines: [], routes: [], ...places }),
    ).toThrow(problem);
  });

  it("is rejected when a relay is created without a publish function [OBX-12]", () => {
    expect(() => createOutboxRelay({ storage, publish: {} as () => void })).toThrow(
      "publish must be a function, got object",
    );
  });
});

describe("a custom outbox store", () => {
  const { claim: _claim, renew: _renew, ...unclaimed } = storage;

  it.each([
    ["relay", () => createOutboxRelay({ storage: unclaimed as typeof storage, publish: () => {} })],
    ["queue", () => createOutboxQueue({ storage: unclaimed as typeof storage })],
  ])(
    "is rejected by an outbox %s if it lacks the claim and renew methods, which prevent duplicate deliveries [LIM-03]",
    (_what, make) => {
      expect(make).toThrow("storage lacks claim, renew");
    },
  );
});
