import { appendFileSync } from "node:fs";
import { env } from "node:process";
import { setTimeout as delay } from "node:timers/promises";
import { assign, defineProject } from "@sagascope/core";

const release = Number(env.TEST_RELEASE ?? 1);
const call = (target: string) => ({ invoke: { src: "work", onDone: { target } } });

/**
 * A project whose machines record every event they receive, so that a test can detect any loss, duplicate or
 * reordering. Each release routes one more event type.
 */
export default defineProject({
  name: "ledger",
  topics: ["entries", "jobs", "events"],
  routes: [
    ...Array.from({ length: release }, (_route, at) => ({
      topic: "entries",
      type: `entry.v${at + 1}`,
      machine: "account",
      event: "ENTRY",
    })),
    { topic: "jobs", type: "start", machine: "job" },
  ],
  machines: [
    {
      chart: {
        id: "account",
        version: String(release),
        initial: "open",
        context: { entries: [] },
        states: { open: { on: { ENTRY: { actions: ["append"] } } } },
      },
      compatibleWith: Array.from({ length: release - 1 }, (_version, at) => String(at + 1)),
      logic: {
        actions: {
          append: assign(({ context, event }) => ({
            entries: [...context.entries, event.payload.id],
          })),
        },
      },
    },
    {
      chart: {
        id: "job",
        initial: "idle",
        states: {
          idle: { on: { start: "first" } },
          first: call("pause"),
          pause: { after: { 200: "second" } },
          second: call("done"),
          done: { type: "final" },
        },
      },
      logic: { services: { work: () => delay(50, {}) } },
    },
  ],
  feeds: [
    {
      name: "copy",
      startAt: "earliest",
      topic: "entries",
      leaseMs: 3_000,
      sink: async (batch) =>
        appendFileSync(env.TEST_FEED_FILE ?? "", batch.map(({ id }) => `${id}\n`).join("")),
    },
  ],
});
