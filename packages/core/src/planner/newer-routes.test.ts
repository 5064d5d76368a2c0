import { describe, expect, it, vi } from "vitest";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { defineProject } from "../projects/define-project.ts";
import { directTopicOf } from "../projects/names.ts";
import { createNewerRoutes } from "./newer-routes.ts";
import type { PreparedWork } from "./work/work.ts";

const chart = { id: "order", initial: "open", states: { open: {} } };
const project = defineProject({ name: "shop", machines: [{ chart, logic: {} }] });

function deliveryOn(topic: string): PreparedWork {
  const envelope = createEnvelope({ type: "placed", source: "/test", subject: "o-1" });
  const work = { kind: "delivery", delivery: { topic, sink: "order" } };
  return { work, decoded: { kind: "decoded", envelope } } as PreparedWork;
}

describe("routes added by a newer deployment", () => {
  it("are looked up in the store for a delivery with an unknown route, but not for an event that a client sent directly", async () => {
    const route = {
      topic: "orders",
      type: "placed",
      sink: "order",
      kind: "queue" as const,
      event: null,
    };
    const listSubscriptions = vi.fn(async () => [route]);
    const mark = createNewerRoutes(project, { listSubscriptions });

    const [direct] = await mark([deliveryOn(directTopicOf("order"))]);
    expect(direct?.hasNewerRoute).toBeUndefined();
    expect(listSubscriptions).not.toHaveBeenCalled();

    const [routed] = await mark([deliveryOn("orders")]);
    expect(routed?.hasNewerRoute).toBe(true);
  });
});
