import { expect, it } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { createEngine } from "../../../packages/core/src/runtime/engine.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { createMemoryDatabase } from "../../../packages/core/src/stores/memory/memory-database.ts";
import { memoryEngineStores } from "../../../packages/core/src/stores/memory/memory-engine-stores.ts";
import { insertEvents } from "../../../packages/core/src/stores/memory/outbox/publish-events.ts";
import { registerProject } from "../../../packages/core/src/stores/memory/projects/register-project.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";

const shop = (invoke: () => Promise<unknown>) =>
  defineProject({
    name: "shop",
    machines: [
      defineSaga("order")
        .step("charge", { invoke, compensate: async () => null })
        .machine(),
    ],
  });

it.each(["stops", "crashes"])(
  "a saga reports an unknown outcome if a worker %s during a call and the service then refuses the repeated call",
  async (how) => {
    const clock = simulatedClock();
    const database = createMemoryDatabase({ clock });
    let onCall: () => void = () => undefined;
    const called = new Promise<void>((resolve) => {
      onCall = resolve;
    });
    const project = shop(() => new Promise(onCall));
    const worker = { project: "shop", workerId: "first", leaseMs: 10_000, effectLeaseMs: 15_000 };
    const stores = memoryEngineStores(database, worker);
    // After a crash, the call's lease is not released and has to expire.
    const abandoned = { ...stores.effects, releaseEffects: async () => undefined };
    const first = createEngine({
      project,
      charts: registerProject(database, project),
      stores: how === "stops" ? stores : { ...stores, effects: abandoned },
      keys: undefined,
      logger: silentLogger,
      host: "h",
      pid: 1,
      version: "1",
    });
    const start = createEnvelope({ type: "sagascope.start", source: "/test", subject: "o-1" });
    insertEvents(database, [{ topic: "@order", envelope: start }], "received");
    await first.start();
    await called;
    await first.stop(0);

    const next = createMemoryEngine(
      shop(() => Promise.reject(new NonRetryableError("declined"))),
      { clock, database },
    );
    await next.advance(60_000);

    expect((await next.client.get("order", "o-1"))?.value).toBe("failed");
    expect(await next.openLetters()).toMatchObject([{ reason: "unknown_outcome" }]);
  },
);
