// Routed events that reach a machine before its start, or without one, while workers crash and are replaced.

import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { Envelope } from "../../../packages/core/src/envelope/envelope.ts";
import type { MachineDefinition, Route } from "../../../packages/core/src/projects/project.ts";
import { TICK_MS } from "./scenario.ts";
import type { Access } from "./world.ts";

export const CLAIM: MachineDefinition = {
  logic: {},
  chart: {
    id: "claim",
    initial: "new",
    states: {
      new: { on: { OPEN: "open" }, meta: { defer: ["APPROVE"] } },
      open: { on: { APPROVE: "approved", WITHDRAW: "withdrawn" } },
      approved: { type: "final" },
      withdrawn: { type: "final" },
    },
  },
};

export const CLAIM_ROUTES: readonly Route[] = ["OPEN", "APPROVE", "WITHDRAW"].map((type) => ({
  topic: "desk",
  type,
  machine: "claim",
}));

/** For how many ticks an event without an instance is kept. */
const KEPT_TICKS = (15 * 60_000) / TICK_MS;

/** The events of a claim, and its state afterwards. An event that is listed twice is redelivered. */
const HISTORIES = [
  { events: ["WITHDRAW", "WITHDRAW", "OPEN"], state: "withdrawn" },
  { events: ["WITHDRAW", "OPEN"], state: "withdrawn" },
  { events: ["APPROVE", "OPEN"], state: "approved" },
  { events: ["OPEN", "WITHDRAW"], state: "withdrawn" },
] as const;
/** Only the first claim never starts, because the expiries of later ones would prolong the run. */
const NEVER_OPENED = { events: ["WITHDRAW", "WITHDRAW"], state: undefined } as const;

const historyOf = (tick: number) =>
  tick === 0 ? NEVER_OPENED : (HISTORIES[tick % HISTORIES.length] ?? HISTORIES[0]);

/** Send the events of this tick's claim. */
export async function sendClaim(
  { publish }: { publish(topic: string, envelopes: readonly Envelope[]): Promise<unknown> },
  tick: number,
): Promise<void> {
  const subject = `claim-${tick}`;
  const envelopes = historyOf(tick).events.map((event) =>
    createEnvelope({
      id: `${subject}-${event}`,
      type: event,
      source: "/desk",
      subject,
    }),
  );
  await publish("desk", envelopes);
}

/** Judge the claims of all ticks up to `lastTick`. */
export async function findClaimViolations(
  backend: Access,
  lastTick: number,
  tickNow: number,
): Promise<string[]> {
  const open = await backend.openLetters();
  const violations: string[] = [];
  for (let tick = 0; tick <= lastTick; tick += 1) {
    const subject = `claim-${tick}`;
    const { state } = historyOf(tick);
    const letters = state === undefined && tickNow > KEPT_TICKS ? ["no_instance"] : [];
    const expected = JSON.stringify([state, letters]);
    const actual = JSON.stringify([
      (await backend.client.get("claim", subject))?.value,
      open.flatMap((one) => (one.subject === subject ? one.reason : [])),
    ]);
    if (actual !== expected)
      violations.push(`onlyStartsCreateInstances: ${subject} has ${actual}, not ${expected}`);
  }
  return violations;
}
