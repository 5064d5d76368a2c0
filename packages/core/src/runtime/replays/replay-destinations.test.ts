import { expect, it } from "vitest";
import type { FeedSource, FeedStores } from "../../feeds/feed-stores.ts";
import { systemTimers } from "../../kernel/clock.ts";
import type { LetterRecord } from "../../ports/records.ts";
import { defineProject } from "../../projects/define-project.ts";
import { emptyMemoryStores } from "../../testing/fixtures/stores/memory-contract-stores.ts";
import { createReplayDestinations } from "./replay-destinations.ts";

const project = defineProject({
  name: "shop",
  topics: ["events"],
  machines: [],
  routes: [],
  feeds: [{ name: "mirror", topic: "events", sink: async () => undefined }],
});

const letter: LetterRecord = {
  id: "l-1",
  consumer: "mirror",
  workKey: "w",
  source: "feed",
  reason: "max_attempts",
  subject: "o-1",
  topic: "events",
  eventType: "t",
  envelopeId: "1",
  occurrences: 1,
  redactedPaths: [],
  redactedEnvelope: { id: "1", source: "/payments" },
};

/** The event identity that replaying a feed's dead letter looks up in the store. */
async function askedFor(given: LetterRecord): Promise<unknown> {
  let asked: unknown;
  const findRecord: FeedSource["findRecord"] = async (_topic, envelope) => {
    asked = envelope;
    return undefined;
  };
  const feeds = { name: "fake", source: { findRecord } } as unknown as FeedStores;
  const lanes = { findEnvelope: async () => undefined, findOvertakingTypes: async () => [] };
  const { intake, schedule } = emptyMemoryStores();
  await createReplayDestinations({
    isRelayPaused: () => false,
    project,
    intake,
    schedule,
    lanes,
    feeds,
    keys: undefined,
    timers: systemTimers,
  }).find(given);
  return asked;
}

it("replaying a feed's dead letter looks up the event by id and source, since another source may use the same id", async () => {
  expect(await askedFor(letter)).toEqual({ id: "1", source: "/payments" });
});

it("replaying a feed's dead letter looks up the event by id alone if its source is masked or unknown", async () => {
  const byId = { id: "1", source: undefined };
  expect(await askedFor({ ...letter, redactedPaths: ["/source"] })).toEqual(byId);
  expect(await askedFor({ ...letter, redactedEnvelope: "no JSON" })).toEqual(byId);
});
