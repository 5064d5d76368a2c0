import { createClient, defineProject, defineSaga } from "@sagascope/core";
import { startTestEngine } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { openTestDatabase } from "../../testing/open-test-database.ts";
import { findByKey } from "./find-by-key.ts";

it("finds the step of a key with a tag, also for an item of a child", async () => {
  const keys: string[] = [];
  const invoke = async (call: { idempotencyKey: string }) => void keys.push(call.idempotencyKey);
  const parcel = defineSaga("parcel")
    .forEach("pack", { items: () => [1], invoke })
    .machine();
  const order = defineSaga("order")
    .step("charge", { invoke })
    .step("ship", { invoke: parcel, input: () => ({}) })
    .machine();
  const database = await openTestDatabase({ tagged: true });
  const project = defineProject({ name: "shop", machines: [order, parcel] });
  const engine = await startTestEngine(database, project);
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(() => Promise.all([engine.stop(), client.close()]).then(database.drop));
  await client.start("order", "eu/1001");
  await client.result("order", "eu/1001");

  expect(keys[0]).toMatch(/^order\/eu\/1001\/[a-z]{10}\/charge\/1$/);
  expect(await Promise.all(keys.map((key) => findByKey(database.prisma, key)))).toMatchObject([
    [{ title: "eu/1001", subtitle: "Idempotency key of charge, in order" }],
    [{ title: "eu/1001", subtitle: "Idempotency key of pack[0], in order › parcel" }],
  ]);
});
