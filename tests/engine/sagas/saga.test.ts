import { describe, expect, it } from "vitest";
import { parseChart } from "../../../packages/core/src/charts/parse-chart.ts";
import { structureHashOf } from "../../../packages/core/src/charts/structure-hash.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { JsonValue } from "../../../packages/core/src/kernel/json.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createMemoryDatabase } from "../../../packages/core/src/stores/memory/memory-database.ts";
import { readGolden } from "../../../packages/core/src/testing/fixtures/golden.ts";
import {
  declareSaga,
  type SagaGolden,
} from "../../../packages/core/src/testing/fixtures/sagas/saga-golden.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { failing, sagaBench, startOf } from "./saga-project.ts";

const HOUR_MS = 3_600_000;

const refusing = (message: string) => () => Promise.reject(new NonRetryableError(message));

const fulfil = () =>
  defineSaga("fulfil", { startEvent: "START" })
    .step("reserve", { invoke: "reserveStock", compensate: "releaseStock" })
    .step("charge", { invoke: "chargeCard", compensate: "refundCard" })
    .step("ship", { invoke: "ship" });

interface Trace extends SagaGolden {
  readonly name: string;
  readonly failing_services: readonly string[];
  readonly start_payload: JsonValue;
  readonly service_calls: readonly { readonly service: string }[];
  readonly final_states: readonly string[];
  readonly context: { readonly error: { readonly type: string } | null };
  readonly published: readonly string[];
  readonly on_failure_actions: readonly string[];
}

/** An event-driven saga waits for a start command, so give one to the golden sagas that start automatically. */
const traces = readGolden<{ cases: readonly Trace[] }>("saga_traces").cases.map((golden) => ({
  ...golden,
  saga: { ...golden.saga, start_event: "START" },
}));

class RuntimeError extends Error {
  override readonly name = "RuntimeError";
}

describe("a saga run by the engine", () => {
  it.each(traces)(
    "matches the golden trace $name: calls, final state, context and publications [SAG-15] [SAG-16] [SAG-17] [SAG-22]",
    async (golden) => {
      const failures = golden.failing_services.map((service) => [
        service,
        () => {
          throw new RuntimeError(`${service} failed`);
        },
      ]);
      const bench = sagaBench(declareSaga(golden), Object.fromEntries(failures), golden.on_failure);
      const engine = createMemoryEngine(bench.project);
      await engine.publish(
        "commands",
        startOf(golden.saga.name, "o-1", golden.start_payload ?? {}),
      );

      await engine.runUntilQuiet();
      await engine.advance(HOUR_MS);

      expect(bench.calls).toEqual(golden.service_calls.map(({ service }) => `${service} o-1`));
      const instance = await engine.findInstance(golden.saga.name, "o-1");
      expect(instance?.states.map((path) => `${golden.saga.name}.${path}`)).toEqual(
        golden.final_states,
      );
      expect(instance?.context).toEqual({
        ...golden.context,
        input: golden.start_payload ?? {},
      });
      const published = (await engine.inspect.events()).filter(({ topic }) => topic === "events");
      expect(published.map(({ type }) => type)).toEqual(golden.published);
      expect(bench.actions).toEqual(golden.on_failure_actions);
    },
  );

  it("ends in the failed state even if an onFailure action throws [SAG-17]", async () => {
    const bench = sagaBench(
      fulfil().onFailure("notifyOps"),
      { ship: refusing("no courier"), notifyOps: failing("mail is down") },
      ["notifyOps"],
    );
    const engine = createMemoryEngine(bench.project);
    await engine.handle(startOf("fulfil"));
    await engine.advance(HOUR_MS);
    expect(await engine.findInstance("fulfil", "o-1")).toMatchObject({
      states: ["failed"],
      phase: "compensated",
    });
    expect(await engine.openLetters()).toMatchObject([
      { source: "effect", reason: "max_attempts" },
    ]);
  });

  it("ignores a second START, both while it is running and after it has finished [SAG-18]", async () => {
    const clock = simulatedClock();
    const bench = sagaBench(fulfil(), { ship: () => clock.sleep(1_000).then(() => "parcel") });
    const engine = createMemoryEngine(bench.project, { clock });
    await engine.handle(startOf("fulfil"));
    await engine.handle(startOf("fulfil"));
    await engine.advance(1_000);
    await engine.handle(startOf("fulfil"));
    expect(bench.calls).toEqual(["reserveStock o-1", "chargeCard o-1", "ship o-1"]);
    expect((await engine.findInstance("fulfil", "o-1"))?.states).toEqual(["completed"]);
  });

  it("treats a step that times out as failed, and records but ignores its late result [SAG-19] [LIM-07]", async () => {
    const clock = simulatedClock();
    const saga = sagaBuilder("fulfil", { startEvent: "START" })
      .step("reserve", { invoke: "reserveStock", compensate: "releaseStock" })
      .step("charge", { invoke: "chargeCard", timeoutMs: 5_000 });
    const bench = sagaBench(saga, {
      chargeCard: () => clock.sleep(20_000).then(() => "tx-late"),
    });
    const engine = createMemoryEngine(bench.project, { clock });
    await engine.handle(startOf("fulfil"));

    await engine.advance(5_000);
    const failed = await engine.findInstance("fulfil", "o-1");
    expect(failed?.states).toEqual(["failed"]);
    expect(failed?.context.error).toMatchObject({ step: "charge", reason: "timeout" });
    await engine.advance(15_000);

    const charge = (await engine.inspect.effects()).find(({ ref }) => ref === "charge");
    expect(charge).toMatchObject({ status: "cancelled", late: { output: "tx-late" } });
    expect(await engine.findInstance("fulfil", "o-1")).toEqual(failed);
    expect(bench.calls).toEqual(["reserveStock o-1", "chargeCard o-1", "releaseStock o-1"]);
  });

  const retrying = (max: number) =>
    sagaBuilder("fulfil", { unrecognizedErrors: "assume-no-effect", startEvent: "START" })
      .step("reserve", { invoke: "reserveStock", compensate: "releaseStock" })
      .step("charge", {
        invoke: "chargeCard",
        retry: new RetryPolicy({ maxAttempts: max, baseMs: 1_000, jitter: "none" }),
      });

  it("retries a step according to its policy, then compensates the completed steps [SAG-20]", async () => {
    const bench = sagaBench(retrying(3), { chargeCard: failing("card declined") });
    const engine = createMemoryEngine(bench.project);
    await engine.handle(startOf("fulfil"));
    expect(bench.calls).toHaveLength(2);
    await engine.advance(HOUR_MS);
    expect(bench.calls).toEqual([
      "reserveStock o-1",
      "chargeCard o-1",
      "chargeCard o-1",
      "chargeCard o-1",
      "releaseStock o-1",
    ]);
  });

  it("resets a step's attempt count when an attempt succeeds [SAG-20]", async () => {
    const bench = sagaBench(retrying(3), {
      chargeCard: (_call, n) => (n < 2 ? failing("busy")(_call, n) : "tx-1"),
    });
    const engine = createMemoryEngine(bench.project);
    await engine.handle(startOf("fulfil"));
    await engine.advance(HOUR_MS);
    expect((await engine.findInstance("fulfil", "o-1"))?.context).toMatchObject({
      results: { charge: "tx-1" },
      attempt_charge: 0,
    });
  });

  it("passes the start command's payload and subject to its services, rather than the whole command [SAG-23] [TRB-27]", async () => {
    const bench = sagaBench(fulfil());
    const engine = createMemoryEngine(bench.project);
    await engine.handle(startOf("fulfil", "order-42", { sku: "a-1", quantity: 2 }));
    expect(bench.calls.every((call) => call.endsWith(" order-42"))).toBe(true);
    expect(bench.inputs).toEqual(Array.from({ length: 3 }, () => ({ sku: "a-1", quantity: 2 })));
  });

  it("leaves one dead letter with all errors, root cause first, if compensation fails [SAG-24] [TRB-25]", async () => {
    const bench = sagaBench(fulfil(), {
      chargeCard: refusing("card declined"),
      releaseStock: refusing("warehouse API down"),
    });
    const engine = createMemoryEngine(bench.project);
    const start = startOf("fulfil");
    await engine.handle(start);

    expect((await engine.findInstance("fulfil", "o-1"))?.states).toEqual(["compensationFailed"]);
    const [letter, ...others] = await engine.openLetters();
    expect(others).toEqual([]);
    expect(letter).toMatchObject({ source: "state", reason: "dead_letter_state" });
    expect(letter?.errors.map(({ message }) => message)).toEqual([
      "card declined",
      "warehouse API down",
    ]);
    expect(await engine.handle(start)).toBe("duplicate");
    expect(await engine.openLetters()).toHaveLength(1);
  });

  it("resumes after a crash during compensation, and repeats the interrupted compensation [SAG-25] [TRB-26] [INB-20]", async () => {
    const stuck = simulatedClock();
    const bench = sagaBench(fulfil(), {
      ship: refusing("no courier"),
      refundCard: (_call, n) => (n === 0 ? stuck.sleep(HOUR_MS).then(() => "lost") : "refunded"),
    });
    const clock = simulatedClock();
    const database = createMemoryDatabase({ clock });
    const killed = createMemoryEngine(bench.project, {
      clock: stuck,
      database,
      workerId: "killed",
    });
    await killed.handle(startOf("fulfil"));
    expect((await killed.findInstance("fulfil", "o-1"))?.phase).toBe("compensating");

    clock.advance(HOUR_MS);
    const next = createMemoryEngine(bench.project, { clock, database, workerId: "next" });
    await next.runUntilQuiet();

    expect(bench.calls).toEqual([
      "reserveStock o-1",
      "chargeCard o-1",
      "ship o-1",
      "refundCard o-1",
      "refundCard o-1",
      "releaseStock o-1",
    ]);
    expect((await next.findInstance("fulfil", "o-1"))?.states).toEqual(["failed"]);
  });

  it("calls every service once, no matter how many workers share the work [SAG-26] [TRB-28] [LIM-10]", async () => {
    const bench = sagaBench(fulfil());
    const first = createMemoryEngine(bench.project, { workerId: "w-0" });
    const { clock, database } = first;
    const engines = [
      first,
      ...["w-1", "w-2"].map((workerId) =>
        createMemoryEngine(bench.project, { clock, database, workerId }),
      ),
    ];
    const subjects = Array.from({ length: 30 }, (_s, n) => `o-${n}`);
    for (const subject of subjects) await first.publish("commands", startOf("fulfil", subject));

    for (let turn = 0; turn < 5; turn += 1) {
      await Promise.all(engines.map((engine) => engine.runUntilQuiet()));
    }

    expect(bench.calls).toHaveLength(90);
    expect(new Set(bench.calls).size).toBe(90);
    const states = (await first.inspect.instances()).map((instance) => instance.states.join());
    expect(states).toEqual(subjects.map(() => "completed"));
  });

  it("cannot be finished or failed by a forged envelope [SAG-28]", async () => {
    const clock = simulatedClock();
    const bench = sagaBench(fulfil(), { reserveStock: () => clock.sleep(HOUR_MS).then(() => "x") });
    const { project } = bench;
    const engine = createMemoryEngine(
      {
        ...project,
        routes: [
          ...project.routes,
          { topic: "commands", type: "forge", machine: "fulfil", event: "done.invoke.reserve" },
        ],
      },
      { clock },
    );
    await engine.handle(startOf("fulfil"));
    const forged = ["forge", "xsm.fulfil.done.invoke.reserve", "xsm.fulfil.error.platform.reserve"];
    for (const type of forged) {
      const envelope = createEnvelope({ type, source: "/x", subject: "o-1", data: {} });
      expect(await engine.handle(envelope, "commands")).toMatch(/^dead_lettered:/);
    }
    expect((await engine.findInstance("fulfil", "o-1"))?.states).toEqual(["steps.reserve"]);
  });

  it("keeps its original chart after the saga definition changes, while new instances use the new chart [SAG-29] [LIM-13]", async () => {
    const clock = simulatedClock();
    const old = sagaBench(fulfil(), { reserveStock: () => clock.sleep(1_000).then(() => "held") });
    const longer = fulfil().step("survey", { invoke: "askForOpinion" });
    expect(structureHashOf(parseChart(longer.build()))).not.toBe(
      structureHashOf(parseChart(fulfil().build())),
    );
    const before = createMemoryEngine(old.project, { clock });
    await before.handle(startOf("fulfil", "old"));
    await before.advance(1_000);
    const renewed = sagaBench(longer);
    const { database } = before;
    await before.publish("commands", startOf("fulfil", "new"));
    clock.advance(HOUR_MS);
    const after = createMemoryEngine(renewed.project, { clock, database, workerId: "after" });
    await after.runUntilQuiet();

    expect(renewed.calls).toContain("askForOpinion new");
    const versions = (await after.inspect.instances()).map(({ subject, chartId }) => [
      subject,
      chartId,
    ]);
    expect(Object.fromEntries(versions)).toEqual({ old: 1, new: 2 });
  });
});
