import assert from "node:assert/strict";
import { test } from "node:test";
import { createEnvelope } from "sagascope";
import { createMemoryEngine } from "sagascope/testing";
import project from "../sagascope.config.js";
import type { Booking } from "./booking.js";

async function book(data: Booking) {
  const engine = createMemoryEngine(project);
  await engine.publish(
    "commands",
    createEnvelope({ type: "booking.requested", source: "/test", subject: "booking-1", data }),
  );
  await engine.advance(60_000); // simulated time, so retries do not slow the test down
  return engine.findInstance("booking", "booking-1");
}

test("reserves the room and charges the card", async () => {
  const instance = await book({ room: "12", amount: 180, currency: "EUR" });
  assert.deepEqual(instance?.states, ["completed"]);
});

test("releases the room when the card is declined", async () => {
  const instance = await book({ room: "12", amount: 5000, currency: "EUR" });
  assert.deepEqual(instance?.states, ["failed"]);
  assert.deepEqual(instance?.context.compensated, ["reserve"]);
});
