import {
  createEnvelope,
  defineProject,
  defineSaga,
  fromXState,
  NonRetryableError,
} from "@sagascope/core";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPg, publishEvents } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createMachine, fromPromise } from "xstate";
import { readEnvelopes } from "@/features/conversation-graph/layout/envelope-facts.ts";
import { narrowDatabase } from "@/server/access/narrow-database.ts";
import { getConversation } from "@/server/reads/conversations/get-conversation.ts";
import { getSkeleton } from "@/server/reads/conversations/get-skeleton.ts";
import { listEnvelopeActivity } from "@/server/reads/conversations/list-envelope-activity.ts";
import { getEnvelope } from "@/server/reads/envelopes/get-envelope.ts";
import { listHistory } from "@/server/reads/instances/list-history.ts";
import { listTimeline } from "@/server/reads/subjects/list-timeline.ts";
import { openTestDatabase, type WebTestDatabase } from "@/server/testing/open-test-database.ts";

const SUBJECT = "order-1042";
const credit = defineSaga("credit", { startEvent: "START" })
  .step("score", { invoke: async () => ({}) })
  .machine();
const parcel = createMachine({
  id: "parcel",
  initial: "idle",
  states: { idle: { on: { START: "packed" } }, packed: { type: "final" } },
});
const label = createMachine(
  {
    id: "label",
    initial: "idle",
    states: { idle: { on: { START: "printing" } }, printing: { invoke: { src: "print" } } },
  },
  { actors: { print: fromPromise(() => Promise.reject(new NonRetryableError("no paper"))) } },
);

let database: WebTestDatabase;

beforeAll(async () => {
  database = await openTestDatabase();
  const route = (topic: string, type: string, machine: string) => ({
    topic,
    type,
    machine,
    event: "START",
  });
  const { stop } = await startTestEngine(
    database,
    defineProject({
      name: "shop",
      topics: ["finance", "warehouse", "events"],
      machines: [credit, fromXState(parcel), fromXState(label)],
      routes: [
        route("finance", "credit.scored", "credit"),
        route("warehouse", "parcel.packed", "parcel"),
        route("warehouse", "label.ordered", "label"),
      ],
    }),
  );
  for (const [topic, type, source] of [
    ["finance", "credit.scored", "/finance"],
    ["warehouse", "parcel.packed", "/warehouse"],
    ["warehouse", "label.ordered", "/printer"],
  ] as const) {
    const envelope = createEnvelope({
      id: "1042",
      source,
      type,
      subject: SUBJECT,
      data: { source },
    });
    await publishEvents(fromPg(database.pool), {
      topic,
      envelopes: [envelope],
      direction: "received",
    });
  }
  const { instance, deadLetter } = database.prisma;
  await eventually(
    "all three to be handled",
    async () =>
      (await instance.count({ where: { status: "done" } })) === 2 &&
      (await deadLetter.count()) === 1,
  );
  await stop();
});
afterAll(() => database.drop());

const seenBy = (machine: string) => narrowDatabase(database.pool, [machine]).prisma;

describe("events from three sources that share an id and a subject", () => {
  it("a role limited to one machine sees only that machine's event", async () => {
    expect(await getEnvelope(seenBy("parcel"), "1042")).toMatchObject({ source: "/warehouse" });
    expect(await getEnvelope(seenBy("label"), "1042")).toMatchObject({ source: "/printer" });
    const timeline = JSON.stringify(await listTimeline(seenBy("parcel"), SUBJECT));
    expect(timeline).toContain("parcel.packed");
    expect(timeline).not.toMatch(/credit|label/);
  });

  it("the dead letter of a failed service call holds the event that led to the call, not another event with that id", async () => {
    const { envelope } = await database.prisma.deadLetter.findFirstOrThrow();
    expect(envelope).toMatchObject({ source: "/printer" });
  });

  it("the conversation view shows them as separate events, each with its own steps and dead letters", async () => {
    const { prisma } = database;
    const correlationId = "1042";
    const marks = await getConversation(prisma, correlationId);
    const pages = [await getSkeleton(database, { correlationId, after: "0" })];
    const boxes = readEnvelopes({ pages, marks }).filter(({ machineId }) => !machineId);
    expect(boxes.map(({ status }) => status)).toEqual(["recorded", "recorded", "recorded"]);
    expect(boxes.map(({ laterFailure }) => laterFailure?.[0])).toEqual([
      undefined,
      undefined,
      "label: a later call failed",
    ]);
    const shown = await Promise.all(
      boxes.map(({ id }) => getEnvelope(prisma, id, { correlationId })),
    );
    const takers = [["credit"], ["parcel"], ["label"]];
    expect(shown.map(({ consumptions }) => consumptions.map(({ machineId }) => machineId))).toEqual(
      takers,
    );
    expect(shown.map(({ letters }) => letters.length)).toEqual([0, 0, 1]);
    const activity = await listEnvelopeActivity(prisma, {
      correlationId,
      seqs: boxes.map(({ seq }) => seq),
    });
    expect(activity.map(({ taken }) => taken.map(({ machineId }) => machineId))).toEqual(takers);
    expect(activity.map(({ calls }) => calls.map(({ src }) => src))).toEqual([
      ["score"],
      [],
      ["print"],
    ]);
    const { steps } = await listHistory(prisma, "parcel", SUBJECT);
    expect(steps[0]).toMatchObject({ causeType: "parcel.packed", causeRef: boxes[1]?.id });
  });

  it("a role limited to one machine sees none of the events if an older Sagascope version wrote the history with only the event id", async () => {
    await database.pool.query(
      "UPDATE sagascope.history SET cause_seq = NULL, at = clock_timestamp()",
    );
    await expect(getEnvelope(seenBy("parcel"), "1042")).rejects.toThrow("1042");
    await database.prisma.event.deleteMany({ where: { source: { not: "/warehouse" } } });
    expect(await getEnvelope(seenBy("parcel"), "1042")).toMatchObject({ source: "/warehouse" });
  });
});
