import { expect, it, onTestFinished } from "vitest";
import { defineProject } from "../projects/define-project.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { RetryPolicy } from "../sagas/retry-policy.ts";
import { sagaBuilder } from "../sagas/saga-builder.ts";
import { createClient } from "../stores/create-client.ts";
import { createTestDatabase } from "../testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../testing/fixtures/postgres/test-engine.ts";

const pay = {
  invoke: () => Promise.reject(Object.assign(new Error("busy"), { status: 429 })),
  compensate: async () => undefined,
  retry: new RetryPolicy({ maxAttempts: 1 }),
  pauseOn: "any-error",
} as const;

it("a wait after the cancellation of a paused saga reports what the cancellation did", async () => {
  const machines = [
    defineSaga("ends").step("pay", pay).machine(),
    sagaBuilder("stays").step("pay", pay).machine(),
  ];
  const database = await createTestDatabase();
  const engine = await startTestEngine(database, defineProject({ name: "p", machines }));
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await client.close();
    await engine.stop(0);
    await database.drop();
  });
  // The test would time out before such a wait.
  const options = { timeoutMs: 600_000 };
  const result = (machine: string, subject: string) =>
    client.result(machine, subject, options).catch(({ reason }) => reason);
  const pause = async (machine: string, subject: string) => {
    await client.start(machine, subject, {});
    expect(await result(machine, subject)).toBe("stuck");
  };

  for (const subject of ["o-1", "o-2", "o-3"]) {
    await pause("ends", subject);
    await client.cancel("ends", subject, { waitMs: 0 });
    expect(
      await Promise.all([result("ends", subject), client.step("ends", subject, "pay", options)]),
    ).toMatchObject(["cancelled", { status: "failed", mayHaveTakenEffect: false }]);
  }

  await pause("stays", "o-4");
  await client.cancel("stays", "o-4", { waitMs: 0 });
  expect(await result("stays", "o-4")).toBe("stuck");

  await pause("ends", "o-5");
  await engine.stop(0);
  await client.cancel("ends", "o-5");
  expect(await result("ends", "o-5")).toBe("stuck");
});
