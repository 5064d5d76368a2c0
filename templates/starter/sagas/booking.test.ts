import assert from "node:assert/strict";
import { test } from "node:test";
import { assertVerified, createMemoryEngine } from "sagascope/testing";
import project from "../sagascope.config.js";
import { booking } from "./booking.js";

// Time is simulated, so retries do not slow the tests down.

test("reserves the room and charges the card", async () => {
  const { client } = createMemoryEngine(project);
  await client.start(booking, "booking-1", { room: "12", amount: 180, currency: "EUR" });
  const { charge } = await client.result(booking, "booking-1");
  assert.equal(charge.charged, "180 EUR");
});

test("releases the room when the card is declined", async () => {
  const { client } = createMemoryEngine(project);
  await client.start(booking, "booking-1", { room: "12", amount: 5000, currency: "EUR" });
  await assert.rejects(client.result(booking, "booking-1"), /card declined/);
  assert.deepEqual((await client.get(booking, "booking-1"))?.context.compensated, ["reserve"]);
});

// Explores every failure, timeout and cancellation. `npx sagascope verify --all` lists all findings.
test("no sequence of failures leaves a booking in a wrong state without a dead letter", () => {
  assertVerified(project);
});
