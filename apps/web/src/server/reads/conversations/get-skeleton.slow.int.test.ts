import { afterAll, beforeAll, expect, it } from "vitest";
import { decodeWithCauses } from "../../../lib/conversation-skeleton.ts";
import { narrowDatabase } from "../../access/narrow-database.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { seedChart, seedEvent, seedHistory, seedInstance } from "../../testing/seed-rows.ts";
import { getEnvelope } from "../envelopes/get-envelope.ts";
import { getSkeleton } from "./get-skeleton.ts";
import { listEnvelopeActivity } from "./list-envelope-activity.ts";

let database: WebTestDatabase;
let chartId: number;

beforeAll(async () => {
  database = await openTestDatabase();
  const chart = { id: "survey", initial: "idle", states: { idle: {} } };
  chartId = await seedChart(database.prisma, { machineId: "survey", chart });
});
afterAll(() => database.drop());

const REQUEST = { requestid: "survey:assess:1" };

// The cases share their event ids, so an event of the wrong subject would be noticed.
it.each([
  ["a reply without a correlation id", "s-1", "answer", REQUEST, "command"],
  ["a reply with the correlation id", "s-2", "c-s-2", REQUEST, "command"],
  ["an approval from another conversation", "s-3", "desk", {}, null],
])("draws %s as the cause of what followed", async (_, subject, own, attributes, cause) => {
  const { prisma } = database;
  const correlationId = `c-${subject}`;
  const saga = { machineId: "survey", subject };
  const published = { ...saga, type: "sent", direction: "published" };
  await seedInstance(prisma, { ...saga, chartId, correlationId });
  await seedEvent(prisma, { ...published, id: "command", revision: 1, envelope: REQUEST });
  const answer = { id: "answer", type: "done", subject };
  const causeSeq = await seedEvent(prisma, {
    ...answer,
    correlationId: own,
    envelope: { ...answer, ...attributes },
  });
  await seedHistory(prisma, { ...saga, chartId, revision: 2, causeId: "answer", causeSeq });
  await seedEvent(prisma, { ...published, id: "next", revision: 3, causationId: "answer" });

  const limited = narrowDatabase(database.pool, ["survey"]);
  const drawn = decodeWithCauses(await getSkeleton(limited, { correlationId, after: "0" }));

  expect(Object.fromEntries(drawn.map(({ id, causationId }) => [id, causationId]))).toEqual({
    command: null,
    answer: cause,
    next: "answer",
  });
  const seqs = drawn.filter(({ id }) => id === "answer").map(({ seq }) => seq);
  expect(seqs).toEqual([String(causeSeq)]);
  expect(await listEnvelopeActivity(prisma, { correlationId, seqs })).toMatchObject([
    { taken: [saga] },
  ]);
  expect(await getEnvelope(prisma, "answer", { correlationId })).toMatchObject({ subject });
});
