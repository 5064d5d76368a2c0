import { describe, expect, it } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { ServicePolicy } from "../../../packages/core/src/projects/project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import {
  createMemoryEngine,
  type MemoryEngine,
} from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import type { DeclareSaga } from "../sagas/forward-shop.ts";

const key: NonNullable<ServicePolicy["perKey"]>["key"] = ({ context }) => context.input.tenant;

/**
 * A one-step saga, and a fake provider that records each request. `answer` returns a request's duration in
 * milliseconds, or throws to fail it.
 */
function billing(
  answer: (subject: string, attempt: number) => number = () => 0,
  step = {},
  declare: DeclareSaga = defineSaga,
) {
  const clock = simulatedClock();
  const startMs = clock.now().getTime();
  const requests: string[] = [];
  const seen = { inFlight: 0, most: 0 };
  const saga = declare("bill")
    .step("charge", {
      async invoke({ subject, attempt }) {
        requests.push(`${subject} at ${clock.now().getTime() - startMs}`);
        const takesMs = answer(subject, attempt);
        seen.most = Math.max(seen.most, ++seen.inFlight);
        await clock.sleep(takesMs); // deliberately ignores the call's abort signal
        seen.inFlight -= 1;
      },
      compensate: async () => undefined,
      ...step,
    })
    .machine();
  let engine: MemoryEngine | undefined;
  return {
    requests,
    seen,
    /** Replace the worker with one that declares this policy. */
    deploy(charge: ServicePolicy): MemoryEngine {
      const project = defineProject({
        name: "shop",
        machines: [{ ...saga, services: { charge } }],
      });
      engine = createMemoryEngine(project, { clock, database: engine?.database });
      return engine;
    },
  };
}

async function start(engine: MemoryEngine, ...subjects: string[]): Promise<void> {
  for (const subject of subjects)
    await engine.client.start("bill", subject, { tenant: subject[0] });
  await engine.runUntilQuiet();
}

async function outcomes(engine: MemoryEngine): Promise<string[]> {
  const phases = engine.database.instances.rows().map(({ phase }) => phase);
  return [...new Set([...phases, ...(await engine.openLetters()).map(({ reason }) => reason)])];
}

describe("a rate limit", () => {
  it("counts retries as well as first attempts", async () => {
    const retry = new RetryPolicy({ maxAttempts: 2, baseMs: 1, jitter: "none" });
    const { deploy, requests } = billing(
      (subject, attempt) => {
        if (subject === "a1" && attempt === 1) throw new Error("declined");
        return 0;
      },
      { retry },
    );
    const engine = deploy({ rate: { limit: 2, perMs: 1_000 } });
    await start(engine, "a1", "a2", "a3", "a4");
    await engine.advance(5_000);
    expect(requests).toEqual(["a1 at 0", "a2 at 0", "a3 at 1000", "a4 at 1000", "a1 at 2000"]);
    expect(await outcomes(engine)).toEqual(["completed"]);
  });

  it("starts its time window at most one second after a call begins, even if the call is still running", async () => {
    const { deploy, requests } = billing(() => 20_000);
    const engine = deploy({ rate: { limit: 1, perMs: 5_000 } });
    await start(engine, "a1", "a2");
    await engine.advance(10_000);
    expect(requests).toEqual(["a1 at 0", "a2 at 6000"]);
  });
});

describe("a step's timeout", () => {
  it("does not count the time that the call waits for a rate limit", async () => {
    const { deploy } = billing(() => 500, { timeoutMs: 1_000 });
    const engine = deploy({ rate: { limit: 1, perMs: 60_000 } });
    await start(engine, "a1", "a2", "a3");
    await engine.client.result("bill", "a3", { timeoutMs: 600_000 });
    expect(await outcomes(engine)).toEqual(["completed"]);
  });

  it("is measured from the start of the call, and a timed-out call keeps its concurrency slot until it returns", async () => {
    const { deploy, requests, seen } = billing(() => 5_000, { timeoutMs: 1_000 }, sagaBuilder);
    const engine = deploy({ concurrency: 1 });
    await start(engine, "a1", "a2");
    await engine.advance(5_999);
    expect((await engine.findInstance("bill", "a2"))?.phase).toBe("running");
    await engine.advance(1);
    expect(
      (await engine.openLetters()).map(({ subject, reason }) => `${subject} ${reason}`).sort(),
    ).toEqual(["a1 unknown_outcome", "a2 unknown_outcome"]);
    expect([requests, seen.most]).toEqual([["a1 at 0", "a2 at 5000"], 1]);
  });

  it("eventually frees the concurrency slot of a call that never returns", async () => {
    const { deploy, requests } = billing((subject) => (subject === "a1" ? 1e9 : 0), {
      retry: new RetryPolicy({ maxAttempts: 1 }),
    });
    const engine = deploy({ concurrency: 1, timeoutMs: 2_000 });
    await start(engine, "a1", "a2");
    await engine.advance(10_000);
    expect(requests).toEqual(["a1 at 0", "a2 at 4000"]);
  });
});

it("a call that waits for a rate limit never starts once its saga is cancelled", async () => {
  const { deploy, requests } = billing();
  const engine = deploy({ rate: { limit: 1, perMs: 1_000 } });
  await start(engine, "a1", "a2");
  await engine.client.cancel("bill", "a2");
  await engine.advance(5_000);
  expect([requests, await outcomes(engine)]).toEqual([["a1 at 0"], ["completed", "cancelled"]]);
});

describe("per-key limits on service calls", () => {
  it("let one tenant's call start while another tenant's earlier calls are still queued", async () => {
    const { deploy, requests } = billing(() => 1_000);
    const engine = deploy({ perKey: { key, concurrency: 1 } });
    await start(engine, "a1", "a2", "a3");
    await start(engine, "b1");
    await engine.advance(5_000);
    expect(requests).toEqual(["a1 at 0", "b1 at 0", "a2 at 1000", "a3 at 2000"]);
  });

  it("apply to calls that were queued before the limits were deployed, and stop applying once the limits are removed", async () => {
    const { deploy, requests } = billing(
      (_subject, attempt) => {
        if (attempt === 1) throw new Error("declined");
        return 0;
      },
      { timeoutMs: 30_000 },
    );
    const retries = { attemptsMax: 2, backoffMs: 1_000 };
    await start(deploy(retries), "a1", "a2", "a3", "b1", "b2");
    requests.length = 0;
    const rate = { limit: 1, perMs: 60_000 };
    await deploy({ ...retries, perKey: { key, rate } }).advance(50_000);
    expect(requests.sort()).toEqual(["a1 at 1000", "b1 at 1000"]);
    const engine = deploy(retries);
    await engine.advance(1);
    expect([requests.length, await outcomes(engine)]).toEqual([5, ["completed"]]);
  });

  it("apply to forEach items that were queued before the limits were deployed, using a key from the saga's context", async () => {
    const clock = simulatedClock();
    const paid: string[] = [];
    const saga = defineSaga("bill")
      .forEach("pay", {
        items: () => [1, 2, 3],
        concurrency: 3,
        invoke: async ({ subject }) => void paid.push(subject),
      })
      .machine();
    const project = (pay: ServicePolicy) =>
      defineProject({ name: "shop", machines: [{ ...saga, services: { pay } }] });
    const rate = { limit: 1, perMs: 60_000 };
    const before = createMemoryEngine(project({ rate }), { clock });
    await start(before, "a1", "b1");
    paid.length = 0;
    await createMemoryEngine(project({ perKey: { key, rate } }), {
      clock,
      database: before.database,
    }).advance(1_000);
    expect(paid.sort()).toEqual(["a1", "b1"]);
  });

  it.each([
    [
      "threw: no tenant",
      () => {
        throw new Error("no tenant");
      },
    ],
    ["returned undefined instead of a string or number", () => undefined],
    ["returned a promise instead of a string or number", async () => "a"],
  ])(
    "pause the saga without invoking the service if the key function %s",
    async (problem, broken) => {
      const { deploy, requests } = billing();
      const engine = deploy({ perKey: { key: broken as never, concurrency: 1 } });
      await start(engine, "a1");
      expect(await engine.openLetters()).toMatchObject([
        {
          reason: "paused",
          errors: [
            {
              message: `service 'charge' was not called, because its perKey.key function ${problem}`,
            },
          ],
        },
      ]);
      expect([requests, await outcomes(engine)]).toEqual([[], ["running", "paused"]]);
    },
  );
});

it.each([
  [{ rate: 10 }, "rate must be { limit, perMs }"],
  [{ rate: { limit: 0.5, perMs: 1 } }, "rate.limit must be an integer of at least 1"],
  [{ rate: { limit: 5 } }, "rate.perMs must be an integer of at least 1"],
  [{ perKey: { key: "tenant" } }, "perKey.key must be a function"],
  [{ perKey: { key, limit: 2 } }, "not 'limit'"],
])("defineProject rejects the service policy %j", (policy, message) => {
  expect(() => billing().deploy(policy as never)).toThrow(message);
});
