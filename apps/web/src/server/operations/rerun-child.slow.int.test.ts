import {
  type Client,
  createClient,
  defineProject,
  defineSaga,
  type Engine,
  NonRetryableError,
  RetryPolicy,
} from "@sagascope/core";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { callerAs } from "../trpc/testing/caller-as.ts";

const reason = "the carrier is back";
let carrier: { fault?: Error; parcels: number };
const shipment = defineSaga("shipment")
  .step("send", {
    retry: new RetryPolicy({ maxAttempts: 1 }),
    async invoke() {
      if (carrier.fault) throw carrier.fault;
      carrier.parcels += 1;
    },
  })
  .machine();
const order = defineSaga("order")
  .step("charge", { invoke: async () => null, pivot: true })
  .step("ship", { invoke: shipment, input: () => ({}) })
  .machine();

let database: WebTestDatabase;
let engine: Engine;
let client: Client;

beforeAll(async () => {
  database = await openTestDatabase();
  engine = await startTestEngine(
    database,
    defineProject({ name: "shop", machines: [order, shipment] }),
  );
  client = createClient({ databaseUrl: database.url });
}, 120_000);
afterAll(async () => {
  await client.close();
  await engine.stop();
  await database.drop();
});

it.each(["resume", "replay"])(
  "a %s that runs a child again ends when that child pauses, and the next repair ships once",
  async (subject) => {
    const { operations, deadLetters } = callerAs("responder", database);
    const { deadLetter } = database.prisma;
    const resume = () => operations.resume({ machineId: "order", subject, dryRun: false, reason });
    carrier = { fault: new NonRetryableError("no pickup slot"), parcels: 0 };
    await client.start("order", subject, {});
    const letter = await eventually(
      "the pause",
      async () => (await deadLetter.findFirst({ where: { subject } })) ?? undefined,
    );

    carrier.fault = Object.assign(new Error("carrier answered 503"), { status: 503 });
    const { commandId: id } = await (subject === "resume"
      ? resume()
      : deadLetters.replay({ id: letter.id, reason }));

    const result = async () =>
      (await (subject === "resume" ? operations : deadLetters).command({ id })).repair;
    await expect
      .poll(result, { timeout: 45_000 })
      .toMatchObject({ status: "failed", error: "carrier answered 503" });
    carrier.fault = undefined;
    await resume();
    await client.result("order", subject);
    expect(carrier.parcels).toBe(1);
    expect(await deadLetter.count({ where: { resolvedAt: null } })).toBe(0);
  },
);
