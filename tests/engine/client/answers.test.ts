import { expect, expectTypeOf, it } from "vitest";
import type { SendResult } from "../../../packages/core/src/client/client.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import {
  createMemoryEngine,
  type MemoryEngine,
} from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { answersProject, describeAnswers } from "./answers.contract.ts";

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
