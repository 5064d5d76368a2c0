import { expect, it } from "vitest";
import { encodeSkeleton } from "../../../lib/conversation-skeleton.ts";
import { drawConversation } from "./draw-conversation.ts";
import { readEnvelopes } from "./envelope-facts.ts";
import { DEFAULT_FOLDING } from "./fold-envelopes.ts";
import { readCausation } from "./read-causation.ts";

const REPLY = {
  seq: "1",
  id: "e1",
  type: "lien.registered",
  source: "/registry",
  topic: "events",
  machineId: null,
  machineVersion: null,
  service: null,
  causationId: null,
  atMs: 0,
};

it.each([
  ["envelope", "dead-letter", "loan: dead letter, 1 attempt"],
  ["relay", "dead-letter", "loan: dead letter, 1 attempt"],
  ["effect", "recorded", "loan: a later call failed"],
  ["state", "recorded", "loan: a later step failed"],
])("draws the envelope of a dead letter with source %s as %s", (source, status, caption) => {
  const letters = [{ envelopeId: "e1", consumer: "loan", source, causeTitle: "403", attempts: 1 }];
  const envelopes = readEnvelopes({
    pages: [encodeSkeleton([REPLY], false)],
    marks: { waiting: [], letters },
  });
  const options = { view: "graph", folding: DEFAULT_FOLDING, activity: [], expected: [] } as const;
  expect(drawConversation(readCausation(envelopes), options).layout).toMatchObject({
    items: [{ item: { status }, captions: [caption, "403"] }],
  });
});
