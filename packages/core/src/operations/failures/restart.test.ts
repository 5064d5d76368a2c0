import { describe, expect, it } from "vitest";
import type { ServiceCall } from "../../charts/logic.ts";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { NonRetryableError } from "../../kernel/retry-errors.ts";
import { defineProject } from "../../projects/define-project.ts";
import { RetryPolicy } from "../../sagas/retry-policy.ts";
import { sagaBuilder } from "../../sagas/saga-builder.ts";
import { operate } from "../../testing/fixtures/operations/operation-bench.ts";
import { sagaBench } from "../../testing/fixtures/sagas/saga-bench.ts";
import { createMemoryEngine } from "../../testing/kit/memory-engine.ts";
import type { InstanceReport } from "../instances/instance-report.ts";

const MINUTE_MS = 60_000;
const [FAILED, COMPLETED] = ["xsm.order.transition.failed", "xsm.order.transition.completed"];
const RESTART = { kind: "restart" } as const;
const KEY = { machineId: "order", subject: "o-1" };
const retry = new RetryPolicy({ maxAttempts: 2, baseMs: 100, jitter: "none" });
const withCode = (code: string) =>
  Object.assign(new Error("request failed"), { code, isAxiosError: true });

type Call = Pick<ServiceCall, "idempotencyKey" | "stepIdempotencyKey">;

/**
 * A fake payment provider. Like a real one, it returns the cached response for a known idempotency key, even if that
 * charge has since been refunded.
 */
function fakeProvider() {
  const answered = new Set<string>();
  const provider = {
    held: new Set<string>(),
    /** Faults for the next requests: refused, or executed with the response lost. */
    faults: [] as ("refused" | "lost")[],
    isDown: false,
    async take({ idempotencyKey }: Call) {
      const fault = provider.isDown ? "refused" : provider.faults.shift();
      if (fault === "refused") throw withCode("ECONNREFUSED");
      if (!answered.has(idempotencyKey)) provider.held.add(idempotencyKey);
      answered.add(idempotencyKey);
      if (fault === "lost") throw withCode("ECONNRESET");
      return { id: idempotencyKey };
    },
    async undo({ stepIdempotencyKey = "" }: Call) {
      if (provider.isDown) throw withCode("ECONNREFUSED");
      provider.held.delete(stepIdempotencyKey);
    },
  };
  return provider;
}

function shop(charge: object = {}, ship: object = {}) {
  const [bank, carrier] = [fakeProvider(), fakeProvider()];
  const inputs: unknown[] = [];
  const machine = sagaBuilder("order")
    .step("charge", {
      invoke: (call) => {
        inputs.push(call.context.input);
        return bank.take(call);
      },
      compensate: bank.undo,
      retry,
      ...charge,
    })
    .step("ship", { invoke: carrier.take, retry, ...ship })
    .machine();
  return { bank, carrier, inputs, machine };
}

async function failed(arrange: (world: ReturnType<typeof shop>) => void, world = shop()) {
  const bench = sagaBench(() => world.machine);
  arrange(world);
  await bench.client.start("order", "o-1", { total: 5 });
  await bench.advance(MINUTE_MS);
  const restart = async (action: object = {}, dryRun = false) => {
    const report = (await bench.act({ ...RESTART, ...action }, { dryRun })) as InstanceReport;
    await bench.advance(MINUTE_MS);
    return report;
  };
  const phase = async () => (await bench.inspect.history(KEY)).at(-1)?.phase;
  return { ...world, bench, restart, phase };
}

const carrierDown = ({ carrier }: ReturnType<typeof shop>) => {
  carrier.isDown = true;
};

describe("restarting a failed saga", () => {
  it("charges the refunded payment again exactly once, even when the restart is requested twice", async () => {
    const { bank, carrier, inputs, restart, phase } = await failed(carrierDown);
    expect([bank.held.size, await phase()]).toEqual([0, "compensated"]);
    carrier.isDown = false;

    expect(await restart({}, true)).toMatchObject({ outcome: "processed", refusals: [] });
    expect([bank.held.size, await phase()]).toEqual([0, "compensated"]);
    await restart();
    expect((await restart()).refusals).toEqual([
      "the saga has completed: to repeat its work, start a new saga under another subject",
    ]);

    expect([bank.held.size, carrier.held.size, await phase()]).toEqual([1, 1, "completed"]);
    expect(inputs).toEqual([{ total: 5 }, { total: 5 }]);
  });

  it("refunds the new charge if the saga fails again, and allows another restart", async () => {
    const { bank, carrier, restart, phase } = await failed(carrierDown);
    await restart();
    expect([bank.held.size, await phase()]).toEqual([0, "compensated"]);
    carrier.faults = ["refused"];
    carrier.isDown = false;
    await restart();
    expect([bank.held.size, carrier.held.size, await phase()]).toEqual([1, 1, "completed"]);
  });

  it("is refused while the restarted saga is running", async () => {
    const { bench } = await failed(carrierDown);
    await bench.act(RESTART);
    expect(await bench.act(RESTART)).toMatchObject({
      refusals: ["the saga is still running: restart it only once it has failed and compensated"],
    });
  });

  it("is refused until a failed compensation has been resumed", async () => {
    const world = shop({}, { invoke: async () => Promise.reject(new NonRetryableError("no van")) });
    const undo = world.bank.held.delete.bind(world.bank.held);
    const { bank, bench, restart } = await failed(({ bank }) => {
      bank.held.delete = () => {
        throw new Error("refunds are closed");
      };
    }, world);
    expect((await restart()).refusals).toEqual(["its compensation is incomplete: resume it first"]);
    bank.held.delete = undo;
    await bench.act({ kind: "resume" });
    expect([(await restart({}, true)).refusals, bank.held.size]).toEqual([[], 0]);
  });

  it("is refused until a charge whose response was lost has been compensated", async () => {
    const { bank, bench, restart } = await failed(({ bank }) => {
      bank.faults = ["lost", "refused"];
    });
    expect((await restart()).refusals).toEqual([
      "step 'charge' may have taken effect and was not compensated",
      "first replay its dead letter to compensate the step, or resolve it with an answer",
    ]);
    expect(bank.held.size).toBe(1);
    await bench.replay();
    expect((await restart()).refusals).toEqual([]);
    expect(bank.held.size).toBe(1);
  });

  it("is still refused after that charge's dead letter was resolved, until a forced replay compensates it", async () => {
    const { bank, bench, restart, phase } = await failed(({ bank }) => {
      bank.faults = ["lost", "refused"];
    });
    const [letter] = await bench.openLetters();
    const command = { letterId: letter?.id ?? "", dryRun: false, reason: "a mistake" };
    bench.request({ ...command, kind: "resolve" });
    await bench.runUntilQuiet();
    expect((await restart()).refusals).toEqual([
      expect.stringMatching(/^step 'charge' .* resolved without compensation: .* force a replay/),
    ]);

    bench.request({ ...command, kind: "replay", force: true });
    await bench.runUntilQuiet();
    expect(bank.held.size).toBe(0);
    await restart();
    expect([bank.held.size, await phase()]).toEqual([1, "completed"]);
  });

  it("is allowed if the saga already compensated the step whose response was lost", async () => {
    const { bank, restart, phase } = await failed(
      ({ bank }) => {
        bank.faults = ["lost", "refused"];
      },
      shop({ compensateOnFailure: true }),
    );
    await restart();
    expect([bank.held.size, await phase()]).toEqual([1, "completed"]);
  });

  it("is refused if an earlier attempt of a step without a compensation may have taken effect", async () => {
    const { carrier, bench, restart } = await failed(({ carrier }) => {
      carrier.faults = ["lost", "refused"];
    });
    expect(await bench.reported()).toEqual([
      expect.stringMatching(/^unknown_outcome: step 'ship'/),
    ]);
    expect((await restart()).refusals).toEqual([
      expect.stringMatching(/^step 'ship' may have taken effect and was not compensated/),
      expect.stringContaining("resolve its dead letter first"),
    ]);
    expect(carrier.held.size).toBe(1);
  });

  it("is refused if a step without a compensation timed out", async () => {
    const bench = sagaBench((clock) =>
      sagaBuilder("order")
        .step("ship", { invoke: () => clock.sleep(100 * MINUTE_MS), timeoutMs: 1_000 })
        .machine(),
    );
    await bench.client.start("order", "o-1");
    await bench.advance(2_000);
    expect(((await bench.act(RESTART)) as InstanceReport).refusals).toEqual([
      expect.stringMatching(/^step 'ship' may have/),
      expect.stringContaining("resolve its dead letter first"),
    ]);
  });

  it("refuses `repeat` for a step that has a compensation, and says to leave it out", async () => {
    const { restart } = await failed(carrierDown);
    expect((await restart({ repeat: ["charge"] })).refusals).toEqual([
      "step 'charge' needs no permission to run again: remove it from the steps to repeat",
    ]);
  });

  it("repeats a completed step that has no compensation only if the step is listed in `repeat`", async () => {
    const { bank, carrier, inputs, restart } = await failed(
      carrierDown,
      shop({ compensate: undefined }),
    );
    carrier.isDown = false;
    expect((await restart()).refusals).toEqual([
      expect.stringMatching(/^step 'charge' took effect and has no compensation/),
    ]);
    expect((await restart({ repeat: ["charge", "chrage"] })).refusals).toEqual([
      "the saga has no step 'chrage': remove it from the steps to repeat, or choose from 'charge', 'ship'",
    ]);
    expect(bank.held.size).toBe(1);
    expect((await restart({ repeat: ["charge"] })).warnings).toContain(
      "step 'charge' took effect and has no compensation, and runs again",
    );
    expect([inputs.length, bank.held.size]).toEqual([2, 1]);
  });

  it("is refused if a cancellation was requested after the saga failed", async () => {
    const { bench, restart } = await failed(carrierDown);
    await bench.client.cancel("order", "o-1");
    await bench.runUntilQuiet();
    expect((await restart()).refusals).toEqual([
      "a cancellation was requested for this subject: start a new saga under another subject",
    ]);
  });

  it("reruns every item of a forEach step, and is refused if any item was left uncompensated", async () => {
    const run = async (faults: ("refused" | "lost")[]) => {
      const stock = fakeProvider();
      const bench = sagaBench(() =>
        sagaBuilder("order")
          .forEach("reserve", {
            items: () => [1, 2, 3],
            invoke: (call) => {
              if (call.index === 2) stock.faults = faults.splice(0);
              return stock.take(call);
            },
            compensate: stock.undo,
            retry: new RetryPolicy({ maxAttempts: 1 }),
          })
          .machine(),
      );
      await bench.client.start("order", "o-1");
      await bench.advance(MINUTE_MS);
      const { outcome } = (await bench.act(RESTART)) as InstanceReport;
      await bench.advance(MINUTE_MS);
      return [outcome, stock.held.size];
    };
    expect(await run(["refused"])).toEqual(["processed", 3]);
    expect(await run(["lost"])).toEqual(["refused", 1]);
  });

  it("resends an unanswered request with the same id, but only if its step is listed in `repeat`", async () => {
    const bench = sagaBench(() =>
      sagaBuilder("order")
        .request("open", {
          service: "accounts",
          command: "account.open",
          success: "account.opened",
          timeoutMs: 1_000,
        })
        .machine(),
    );
    await bench.client.start("order", "o-1");
    await bench.advance(MINUTE_MS);
    await bench.resolve();
    expect(await bench.act(RESTART)).toMatchObject({ outcome: "refused" });
    await bench.act({ ...RESTART, repeat: ["open"] });
    const ids = bench.database.events
      .rows()
      .filter(({ type }) => type === "account.open")
      .map(({ envelope }) => JSON.parse(envelope).requestid);
    expect(ids).toEqual([ids[0], ids[0]]);
  });

  it("accepts the stored reply that a service repeats for the reused request id, once", async () => {
    const carrier = fakeProvider();
    const request = { service: "fx", command: "fx.get", success: "fx.got", timeoutMs: MINUTE_MS };
    const bench = sagaBench(() =>
      sagaBuilder("order")
        .request("rate", request)
        .step("ship", { invoke: carrier.take })
        .machine(),
    );
    carrier.isDown = true;
    await bench.client.start("order", "o-1");
    await bench.runUntilQuiet();
    const command = bench.database.events.rows().find(({ type }) => type === "fx.get");
    const { requestid } = JSON.parse(command?.envelope ?? "");
    const fields = { source: "fx", type: "fx.got", subject: "o-1", data: { rate: 2 } };
    const reply = createEnvelope({ ...fields, extensions: { requestid } });
    await bench.publish("shop.commands", reply);
    await bench.advance(MINUTE_MS);

    carrier.isDown = false;
    expect(await bench.act({ ...RESTART, repeat: ["rate"] })).toMatchObject({ refusals: [] });
    await bench.publish("shop.commands", reply);
    await bench.publish("shop.commands", reply);
    await bench.runUntilQuiet();
    expect(await bench.client.result("order", "o-1")).toMatchObject({ rate: { rate: 2 } });
    expect([carrier.held.size, await bench.openLetters()]).toEqual([1, []]);
  });

  describe.each([{}, { pivot: true }])(
    "after a client's hidden resend (step options: %j)",
    (options) => {
      const limited = Object.assign(new Error("too many requests"), { statusCode: 429 });

      it.each([
        ["a 429", limited, "pivot" in options],
        ["a failure to connect", withCode("ECONNREFUSED"), "pivot" in options],
        ["a NonRetryableError for a 429", new NonRetryableError("stop", { cause: limited }), false],
      ])("keeps the key after %s, which is no unknown outcome", async (_, error, pauses) => {
        const [bank, errors] = [fakeProvider(), [error]];
        const invoke = async (call: Call) => {
          const charge = await bank.take(call);
          return errors.length > 0 ? Promise.reject(errors.pop()) : charge;
        };
        const bench = sagaBench(() =>
          sagaBuilder("order", { unrecognizedErrors: "unknown" })
            .step("charge", { invoke, ...options })
            .machine(),
        );
        await bench.client.start("order", "o-1");
        await bench.advance(MINUTE_MS);
        expect(await bench.openLetters()).toMatchObject(pauses ? [{ reason: "paused" }] : []);
        expect((await bench.client.get("order", "o-1"))?.ledger).toMatchObject([
          { state: "assumed" },
        ]);

        await bench.act(pauses ? { kind: "resume" } : RESTART);
        await bench.client.result("order", "o-1");
        expect(bank.held.size).toBe(1);
      });
    },
  );

  it.each([
    ["cancelled", [expect.stringMatching(/^machine 'checkout' has ended in 'cancelled'/)], 0],
    ["refunding", [expect.stringMatching(/^machine 'checkout' no longer waits/)], 0],
    ["review", [], 1],
  ])(
    "is allowed only if the parent machine still waits for the saga (parent state: %s)",
    async (target, refusals, charges) => {
      const { bank, carrier, machine } = shop();
      const chart = {
        id: "checkout",
        initial: "open",
        states: {
          open: { on: { [FAILED]: target, [COMPLETED]: "done" } },
          review: { on: { [COMPLETED]: "done" } },
          refunding: { on: { [FAILED]: "cancelled" } },
          cancelled: { type: "final" },
          done: { type: "final" },
        },
      };
      const engine = createMemoryEngine(
        defineProject({
          name: "shop",
          topics: [{ name: "events", onUnknown: "ignore" }],
          machines: [machine, { chart, logic: {} }],
          routes: [FAILED, COMPLETED].map((type) => ({
            topic: "events",
            type,
            event: type,
            machine: "checkout",
          })),
        }),
      );
      carrier.isDown = true;
      await engine.client.start("order", "o-1");
      await engine.advance(MINUTE_MS);
      carrier.isDown = false;

      expect((await operate(engine, RESTART)).refusals).toEqual(refusals);
      expect(bank.held.size).toBe(charges);
      const parent = await engine.inspect.history({ machineId: "checkout", subject: "o-1" });
      expect(parent.at(-1)?.states).toEqual([charges === 1 ? "done" : target]);
    },
  );
});
