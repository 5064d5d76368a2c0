import { expect, it, onTestFinished } from "vitest";
import { NonRetryableError } from "../../../kernel/retry-errors.ts";
import { defineProject } from "../../../projects/define-project.ts";
import { defineSaga } from "../../../sagas/define-saga.ts";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../../testing/fixtures/postgres/test-engine.ts";
import { fromPgPool } from "../sql.ts";
import { retireWorker } from "./retire-worker.ts";

it("a charge that was in flight when its worker was retired gets a dead letter if its repeat is refused", async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const rows = async (text: string) => (await database.pool.query(text)).rows;
  const projectWith = (invoke: () => Promise<null>) =>
    defineProject({
      name: "shop",
      topics: ["in", { name: "events", onUnknown: "ignore" }],
      routes: [{ topic: "in", type: "START", machine: "order" }],
      machines: [
        defineSaga("order", { startEvent: "START" })
          .step("charge", { timeoutMs: 3_600_000, invoke, compensate: async () => null })
          .machine(),
      ],
    });
  let isCharged = false;
  const unanswered = projectWith(() => {
    isCharged = true;
    return new Promise(() => undefined);
  });
  const first = await startTestEngine(database, unanswered, { timings: { claimMs: 3_600_000 } });
  await publish(database.pool, "in", "START", "o-1");
  await eventually("the charge", async () => isCharged);

  const [{ id }] = await rows("SELECT id FROM sagascope.worker");
  await retireWorker(fromPgPool(database.pool), "shop", id);
  await first.stop(0);
  const refusing = projectWith(() => Promise.reject(new NonRetryableError("closed")));
  const second = await startTestEngine(database, refusing);
  onTestFinished(() => second.stop(0));

  await eventually(
    "the end",
    async () => (await rows("TABLE sagascope.instance"))[0].status === "done",
  );
  expect(await rows("SELECT reason FROM sagascope.dead_letter")).toEqual([
    { reason: "unknown_outcome" },
  ]);
  expect(await rows("SELECT attempts, deaths FROM sagascope.effect")).toEqual([
    { attempts: 1, deaths: 0 },
  ]);
});
