import { describe, expect, it } from "vitest";
import { z } from "zod";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { openMemoryBackend } from "../simulation/memory-backend.ts";
import { missedEventsContract } from "./missed-events.contract.ts";
import { createProvider, orderOf, WAIT_MS } from "./payment-shop.ts";

describe("an event that a wait has missed, in memory", () =>
  missedEventsContract(openMemoryBackend));

it("a refund receives the output of its route's schema, also if the seal key is lost", async () => {
  const provider = createProvider();
  const project = defineProject({
    name: "shop",
    machines: [orderOf(provider)],
    schemas: { paid: z.object({ token: z.string(), currency: z.string().default("EUR") }) },
    routes: [{ topic: "bank", type: "paid", machine: "order", event: "PAID", parse: true }],
  });
  const engine = createMemoryEngine(project);
  await engine.client.start("order", "o-1", {});
  await engine.advance(2 * WAIT_MS);
  const data = { token: "secret" };
  await engine.publish(
    "bank",
    createEnvelope({ type: "paid", source: "/bank", subject: "o-1", data }),
  );
  await engine.runUntilQuiet();

  const { clock, database } = engine;
  const withOtherKey = createMemoryEngine(project, { clock, database });
  const letterId = (await engine.openLetters())[0]?.id ?? "";
  withOtherKey.request({ kind: "replay", letterId, reason: "late", dryRun: false });
  await withOtherKey.runUntilQuiet();
  expect(provider.results).toEqual([{ token: "secret", currency: "EUR" }]);
});
