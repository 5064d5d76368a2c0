import { expect, expectTypeOf, it } from "vitest";
import type { SendResult } from "../../../packages/core/src/client/client.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import {
  createMemoryEngine,
  type MemoryEngine,
} from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { answersProject, DAY_MS, describeAnswers, WAIT } from "./answers.contract.ts";

const shared = createMemoryEngine(answersProject);

describeAnswers("the test kit", () => ({
  client: shared.client,
  letters: async (subject) =>
    (await shared.inspect.letters())
      .filter((letter) => letter.subject === subject)
      .map(({ resolution = "open" }) => resolution),
}));

it("the test kit waits for an answer without advancing time", async () => {
  const { client, clock } = createMemoryEngine(answersProject);
  const before = clock.now();
  await client.start("booking", "b-1", {});
  const cancelled = client.cancel("booking", "b-1");
  expectTypeOf(cancelled).toExtend<Promise<void>>();
  expectTypeOf(cancelled).toExtend<Promise<SendResult>>();
  expect(await cancelled).toEqual({ status: "taken" });
  expect(clock.now()).toEqual(before);
});

it("a payment after its wait has timed out is too late, also when it is repeated, and needs an operator", async () => {
  const engine = createMemoryEngine(answersProject);
  const { client } = engine;
  await client.start("booking", "b-1", {});
  await client.send("booking", "b-1", { type: "APPROVE" });
  await engine.advance(2 * DAY_MS);
  for (const _ of [1, 2])
    await expect(client.send("booking", "b-1", { type: "PAID" }, WAIT)).rejects.toMatchObject({
      reason: "too_late",
    });
  expect(await engine.openLetters()).toMatchObject([{ reason: "unknown_outcome" }]);
});

it("the repeat of a start event gets the answer of the first", async () => {
  const saga = defineSaga("order", { startEvent: "PLACED" }).waitFor("pay", { event: "PAID" });
  const { client } = createMemoryEngine(
    defineProject({ name: "shop", machines: [saga.machine()] }),
  );
  for (const id of ["first", "first", "second", "second"])
    expect(await client.send("order", "o-1", { type: "PLACED" }, { ...WAIT, id })).toEqual({
      status: "taken",
    });
});

it("the test kit does not wait for the answer to a cancellation that a service call sends", async () => {
  const saga = defineSaga("order")
    .step("check", {
      invoke: async () => (await engine.client.cancel("order", "o-1", { waitMs: Infinity })).status,
      compensate: async () => undefined,
    })
    .waitFor("approval", { event: "APPROVE", timeoutMs: 1_000 })
    .machine();
  const engine: MemoryEngine = createMemoryEngine(
    defineProject({ name: "shop", machines: [saga] }),
  );
  await engine.client.start(saga, "o-1");
  await engine.runUntilQuiet();
  expect(await engine.client.get(saga, "o-1")).toMatchObject({
    status: "cancelled",
    context: { results: { check: "pending" } },
  });
});
