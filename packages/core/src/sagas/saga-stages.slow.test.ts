import fc from "fast-check";
import { describe, expect, expectTypeOf, it } from "vitest";
import { NonRetryableError } from "../kernel/retry-errors.ts";
import { defineProject } from "../projects/define-project.ts";
import type { MachineDefinition } from "../projects/project.ts";
import { sized } from "../testing/fixtures/soak.ts";
import { createMemoryEngine, type MemoryEngine } from "../testing/kit/memory-engine.ts";
import { defineSaga } from "./define-saga.ts";
import { RetryPolicy } from "./retry-policy.ts";
import { sagaBuilder } from "./saga-builder.ts";

const engineOf = (machine: MachineDefinition) =>
  createMemoryEngine(defineProject({ name: "p", machines: [machine] }));

describe("a step that waits for an event", () => {
  type Decision = { type: "APPROVE"; by: string } | { type: "REJECT" };
  const approval = (undone: string[]) =>
    defineSaga<{ room: string }, Decision>("booking", { startEvent: "booking.requested" })
      .step("reserve", {
        invoke: async ({ context }) => ({ held: context.input.room, at: new Date(0) }),
        compensate: async ({ context }) => void undone.push(context.results.reserve.held),
      })
      .waitFor("approval", { event: "APPROVE", rejectEvent: "REJECT", timeoutMs: 5_000 })
      .step("confirm", { invoke: async ({ context }) => context.results.approval.by })
      .machine();

  it("accepts an event that arrived before the step began, and returns its payload as a typed result", async () => {
    const saga = approval([]);
    const { client } = engineOf(saga);
    await client.start(saga, "b", { room: "12" });
    await client.send(saga, "b", { type: "APPROVE", by: "desk" });

    const results = await client.result(saga, "b");

    const at = "1970-01-01T00:00:00.000Z";
    expect(results).toEqual({
      reserve: { held: "12", at },
      approval: { by: "desk" },
      confirm: "desk",
    });
    expectTypeOf(results.reserve.at).toEqualTypeOf<string>();
    // @ts-expect-error the input lacks the required `room` field
    void (() => client.start(saga, "b", {}));
    // @ts-expect-error the saga has no such event
    void (() => client.send(saga, "b", { type: "APROVE", by: "desk" }));
    // @ts-expect-error the saga has no such step
    void results.resrve;
  });

  it.each([
    ["REJECT", "step 'approval' received 'REJECT'"],
    [undefined, "step 'approval' timed out waiting for its event"],
  ] as const)(
    "compensates earlier steps when it is rejected or times out (event: %s)",
    async (type, message) => {
      const undone: string[] = [];
      const saga = approval(undone);
      const { client } = engineOf(saga);
      await client.start(saga, "b", { room: "12" });
      if (type) await client.send(saga, "b", { type });

      await expect(client.result(saga, "b")).rejects.toMatchObject({
        reason: "failed",
        message: expect.stringContaining(message),
      });
      expect(undone).toEqual(["12"]);
    },
  );
});

describe("parallel steps", () => {
  const branch = fc.record({
    takesMs: fc.nat(50),
    failures: fc.nat(2),
    retries: fc.boolean(),
    undoes: fc.boolean(),
  });

  it("all finish before a failure triggers compensation, which undoes the successful ones and then the earlier steps", async () => {
    const property = fc.asyncProperty(
      fc.array(branch, { minLength: 1, maxLength: 4 }),
      fc.boolean(),
      async (branches, lastFails) => {
        const log: string[] = [];
        const undo = (name: string) => async () => void log.push(`undo ${name}`);
        const steps = branches.map(({ takesMs, failures, retries, undoes }, at) => {
          let calls = 0;
          const invoke = async () => {
            await engine.clock.sleep(takesMs);
            if (calls++ < failures) throw new Error(`b${at} failed`);
            log.push(`b${at}`);
          };
          return [
            `b${at}`,
            {
              invoke,
              compensate: undoes ? undo(`b${at}`) : null,
              retry: retries ? new RetryPolicy({ maxAttempts: 2, baseMs: 20 }) : undefined,
            },
          ];
        });
        const saga = sagaBuilder("trip")
          .step("first", { invoke: async () => 1, compensate: undo("first") })
          .parallel("book", Object.fromEntries(steps))
          .step("last", {
            invoke: async () => lastFails && Promise.reject(new Error("last failed")),
          })
          .machine();
        const engine = engineOf(saga);
        await engine.client.start(saga, "t", undefined);
        await engine.advance(10_000);

        const all = branches.map((one, at) => ({
          ...one,
          name: `b${at}`,
          succeeds: one.failures < (one.retries ? 2 : 1),
        }));
        const succeeded = all.filter(({ succeeds }) => succeeds);
        const failed =
          all.find(({ succeeds }) => !succeeds)?.name ?? (lastFails ? "last" : undefined);
        const undone = [
          ...succeeded
            .filter(({ undoes }) => undoes)
            .map(({ name }) => name)
            .reverse(),
          "first",
        ];
        expect(log.slice(0, succeeded.length).sort()).toEqual(succeeded.map(({ name }) => name));
        expect(log.slice(succeeded.length)).toEqual(
          failed ? undone.map((name) => `undo ${name}`) : [],
        );
        const { value, context } = (await engine.client.get(saga, "t")) ?? {};
        expect([value, context?.error?.message]).toEqual(
          failed ? ["failed", `${failed} failed`] : ["completed", undefined],
        );
      },
    );
    await fc.assert(property, { numRuns: sized(40, 1_000) });
  });

  it("are rejected if one has the same name as any other step of the saga", () => {
    const saga = () => defineSaga("s").step("a", { invoke: "A" });
    expect(() => saga().parallel("p", { a: { invoke: "A" } })).toThrow("duplicate step 'a'");
    expect(() => saga().waitFor("a", { event: "GO" })).toThrow("duplicate step 'a'");
    expect(() => saga().parallel("p", {})).toThrow("needs at least one step");
    expect(() => saga().waitFor("w", { event: "done.x" })).toThrow("is reserved for the engine");
  });
});

it("a non-retryable error skips a step's retries and backoff", async () => {
  let calls = 0;
  const invoke = () => Promise.reject(new NonRetryableError(`void ${++calls}`));
  const saga = defineSaga("s")
    .step("pay", { invoke, retry: new RetryPolicy({ maxAttempts: 4, baseMs: 9_000 }) })
    .machine();
  const { client } = engineOf(saga);
  await client.start(saga, "s", undefined);
  await expect(client.result(saga, "s", { timeoutMs: 1 })).rejects.toThrow(
    "step 'pay' failed: void 1",
  );
});

it("the error of a saga whose compensation failed describes the compensation's failure, not the original step failure", async () => {
  const saga = defineSaga("s")
    .step("deposit", {
      invoke: async () => 1,
      compensate: () => Promise.reject(new NonRetryableError("503")),
    })
    .step("bill", { invoke: () => Promise.reject(new NonRetryableError("declined")) })
    .machine();
  const { client } = engineOf(saga);
  await client.start(saga, "s", undefined);
  await expect(client.result(saga, "s")).rejects.toThrow(
    "ended in 'compensationFailed': the compensation of step 'deposit' failed: 503",
  );
});

it("a service call that times out after a waitFor step is reported as a call timeout, not as a missing event", async () => {
  const saga = sagaBuilder("s")
    .waitFor("approval", { event: "GO" })
    .step("bill", { invoke: (): Promise<void> => clock.sleep(1_000), timeoutMs: 50 })
    .machine();
  const engine: MemoryEngine = engineOf(saga);
  const { client, clock } = engine;
  await client.start(saga, "s", undefined);
  await client.send(saga, "s", { type: "GO" });
  await expect(client.result(saga, "s")).rejects.toThrow("step 'bill' did not answer in time");
});
