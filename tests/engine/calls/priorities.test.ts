import { describe, expect, it } from "vitest";
import { createLanes } from "../../../packages/core/src/dispatcher/lanes/lanes.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { START_EVENT } from "../../../packages/core/src/envelope/event-names.ts";
import type { Priority } from "../../../packages/core/src/kernel/priority.ts";
import type { DeliveryRecord } from "../../../packages/core/src/ports/records.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { makeMemoryStores } from "../../../packages/core/src/testing/fixtures/stores/memory-contract-stores.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { findMisorderedCall, SHAPE_COUNT } from "./priority-mixes.ts";
import { machineOf } from "./slot-mixes.ts";

const SEEDS = Array.from({ length: sized(1, 40) * SHAPE_COUNT }, (_, index) => index + 1);

it.each(SEEDS)(
  "free slots go to higher priorities first, and no call starves, in mix %i",
  async (seed) => {
    expect(await findMisorderedCall({ makeStores: makeMemoryStores }, seed)).toBeUndefined();
  },
);

it("a saga's call gets its turn beside the urgent calls that wait in memory", async () => {
  const clock = simulatedClock();
  const started: string[] = [];
  const call = async ({ subject }: { readonly subject: string }): Promise<null> => {
    started.push(subject);
    await clock.sleep(1_000);
    return null;
  };
  const machines = [machineOf("mail", call), machineOf("order", call)];
  const engine = createMemoryEngine(defineProject({ name: "shop", machines }), {
    clock,
    concurrency: 1,
  });
  for (let index = 0; index < 40; index += 1)
    await engine.client.start("mail", `m-${index}`, undefined, { priority: "high" });
  await engine.advance(500);
  await engine.client.start("order", "o-1", {});
  await engine.advance(60_000);
  expect(started.slice(0, 10)).not.toContain("o-1");
  expect(started.slice(10, 21)).toContain("o-1");
});

it("a batch takes the oldest tenth and then higher priorities, and a lane keeps its order", () => {
  const deliveryOf = (id: number, subject: string, priority?: Priority): DeliveryRecord => ({
    ...{ id: String(id), subject, sink: "order", kind: "queue", topic: "in", envelope: "{}" },
    ...{ fence: { shard: 0, token: "1" }, deliveries: 0, attempts: 0, errors: [], dueInMs: 0 },
    ...(priority && { priority }),
  });
  const deliveries = Array.from({ length: 40 }, (_, id) =>
    deliveryOf(id, `o-${id}`, id < 20 ? "low" : undefined),
  );
  deliveries.push(deliveryOf(40, "o-5", "high"), deliveryOf(41, "urgent", "high"));
  const lanes = createLanes();
  lanes.addPage({ deliveries, isCut: false }, 0);
  const ids = lanes
    .takeReady(10, 0)
    .map((work) => work.kind === "delivery" && Number(work.delivery.id));
  expect(ids).toEqual([0, 5, 41, 20, 21, 22, 23, 24, 25, 26]);
});

describe("an instance's priority", () => {
  const invoke = async (): Promise<null> => null;
  const child = defineSaga("child").step("own", { invoke }).machine();
  const booking = defineSaga("booking")
    .step("hotel", { invoke })
    .sleep("rest", { durationMs: 1_000 })
    .forEach("seats", { items: () => [1], invoke })
    .step("nested", { invoke: child, input: () => ({}) })
    .machine();
  const route = { topic: "in", type: "book", machine: "booking", event: START_EVENT };
  const schedule = { name: "minutely", cron: "* * * * *", machine: "booking" };
  const projectWith = (more: object) =>
    defineProject({ name: "travel", machines: [booking, child], ...more });
  const marked = (sagascopepriority: string) =>
    createEnvelope({ type: "book", subject: "b-1", data: {}, extensions: { sagascopepriority } });

  it.each([
    ["its start", "high", {}],
    ["a start that has none", undefined, {}],
    ["its event", "high", { routes: [route] }],
    ["its route, instead of its event", "low", { routes: [{ ...route, priority: "low" }] }],
    ["its schedule", "low", { schedules: [{ ...schedule, priority: "low" }] }],
  ] as const)(
    "comes from %s, and passes to its calls, children and events",
    async (_title, priority, more) => {
      const engine = createMemoryEngine(projectWith(more));
      if ("routes" in more) await engine.publish("in", marked("high"));
      else if (!("schedules" in more)) await engine.client.start(booking, "b-1", {}, { priority });
      await engine.advance(70_000);
      const calls = engine.database.effects.rows();
      const events = engine.database.events
        .rows()
        .filter(({ source }) => source.startsWith("xsm/"));
      expect(calls.map(({ src }) => src)).toEqual(
        expect.arrayContaining(["hotel", "seats", "own"]),
      );
      expect(events.map(({ type }) => type)).toContain("child.own.completed");
      expect(new Set(calls.map((call) => call.priority))).toEqual(new Set([priority]));
      expect(new Set(events.map(({ envelope }) => JSON.parse(envelope).sagascopepriority))).toEqual(
        new Set([priority]),
      );
    },
  );

  it.each(["urgent", "normal", "", 1, null] as never[])("cannot be %j", async (priority) => {
    const problem = /priority.* must be "high" or "low"/;
    const { client } = createMemoryEngine(projectWith({}));
    await expect(client.start(booking, "b-1", {}, { priority })).rejects.toThrow(problem);
    expect(() => projectWith({ routes: [{ ...route, priority }] })).toThrow(problem);
    expect(() => projectWith({ schedules: [{ ...schedule, priority }] })).toThrow(problem);
    expect(() => marked(String(priority))).toThrow(problem);
  });
});
