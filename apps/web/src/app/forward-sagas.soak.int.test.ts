import { type Client, createClient, defineProject, type Engine } from "@sagascope/core";
import { startTestEngine } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { headlineOf, pathText } from "../components/diagnosis/cause-words.ts";
import { FORWARD_MACHINES } from "../server/testing/forward-sagas.ts";
import { openTestDatabase, type WebTestDatabase } from "../server/testing/open-test-database.ts";
import { createCallerFactory } from "../server/trpc/init.ts";
import { appRouter } from "../server/trpc/router.ts";
import { actorAs, callerAs, contextAs } from "../server/trpc/testing/caller-as.ts";

vi.setConfig({ testTimeout: 90_000 });
const POLL = { timeout: 30_000, interval: 250 };

/** Each row has a sale's fault, one of its steps, what that step shows, and a part of the banner. */
const CASES = [
  ["none", "review", { status: "done", hasTimedOut: true }, "completed."],
  ["review", "review", { status: "waiting" }, "at step review for APPROVE or WAIVE"],
  [
    "child",
    "pack",
    {
      status: "waiting",
      effects: [{ effect: "pending" }],
      children: [{ instance: { machineId: "parcel" } }],
    },
    "sale › parcel: parcel is waiting at step pickup",
  ],
  [
    "children",
    "gifts",
    { status: "waiting", items: { succeeded: 1 } },
    "sale › parcel[1]: parcel is waiting at step pickup",
  ],
  [
    "tolerated",
    "pay",
    { status: "done", tolerated: 1, error: "closed" },
    "Step pay had no result for 1 of",
  ],
  [
    "lostItem",
    "pay",
    { tolerated: 1, effects: [{ effect: "unknown" }, { count: 2 }] },
    "may have taken effect",
  ],
  ["refused", "pack", { effects: [{ effect: "undone" }] }, "failed at step ship (no route)."],
  [
    "doubt",
    "ship",
    { status: "paused" },
    "(hang up), which paused the saga. This step is the point of no return, and this or an earlier attempt may have taken effect",
  ],
  [
    "bounced",
    "mail",
    { status: "paused" },
    "at step mail: mail failed (bounced), which paused the saga. The saga has passed its point of no return",
  ],
  [
    "retrying",
    "mail",
    { status: "retrying", attempts: 1, dueAt: expect.any(Date) },
    "is retrying: mail failed (down)",
  ],
  ["silent", "invoice", { status: "paused", attempts: 3 }, "has stopped at step invoice"],
] as const;

let database: WebTestDatabase;
let engine: Engine;
let client: Client;
const api = () => callerAs("admin", database);
const sale = (subject: string) => ({ machineId: "sale", subject });
const limitedTo = (machine: string) =>
  createCallerFactory(appRouter)({
    ...contextAs(undefined, database),
    actor: { ...actorAs("viewer"), machines: [machine] },
  }).instances;

async function shownOf(key: ReturnType<typeof sale>, name: string) {
  const run = await api().instances.saga(key);
  const cause = (await api().subjects.diagnosis({ subject: key.subject })).diagnosis?.causes[0];
  const banner = run && cause && `${pathText(cause.path)}: ${headlineOf(cause, run)}`;
  return { ...run?.steps.find((step) => step.name === name), banner };
}

beforeAll(async () => {
  database = await openTestDatabase();
  engine = await startTestEngine(
    database,
    defineProject({ name: "sales", machines: FORWARD_MACHINES }),
  );
  client = createClient({ databaseUrl: database.url });
  await client.start("club", "c-1");
  for (const [fault] of CASES) await client.start("sale", fault, { fault });
}, 120_000);
afterAll(async () => {
  await client.close();
  await engine.stop();
  await database.drop();
});

it.each(CASES)("shows a sale whose fault is %s", async (fault, step, shown, banner) => {
  await expect
    .poll(() => shownOf(sale(fault), step), POLL)
    .toMatchObject({ ...shown, banner: expect.stringContaining(banner) });
});

it("names the event that ended a wait", async () => {
  await client.send("sale", "review", { type: "WAIVE" });
  await expect
    .poll(() => shownOf(sale("review"), "review"), POLL)
    .toMatchObject({ endedBy: "WAIVE" });
});

it("links each item to its undone child and back, unless the role cannot see the other machine", async () => {
  const query = { ...sale("refused"), step: "gifts" };
  const entries = (await api().instances.sagaStep(query))?.entries ?? [];
  expect(entries.map(({ childSaga }) => childSaga?.shownStatus)).toEqual([
    "cancelled",
    "cancelled",
  ]);
  const child = { machineId: "parcel", subject: entries[0]?.childSaga?.subject ?? "" };
  expect((await shownOf(child, "label")).banner).toContain("completed, but was then cancelled");
  expect((await api().instances.get(child)).parent).toMatchObject(sale("refused"));
  expect((await limitedTo("parcel").get(child)).parent).toBeNull();
  expect((await limitedTo("sale").sagaStep(query))?.entries[0]?.childSaga).toBeNull();
});

it("shows the child of an XState machine instead of its call's progress", async () => {
  await expect
    .poll(() => api().instances.get({ machineId: "club", subject: "c-1" }), POLL)
    .toMatchObject({
      calls: [{ progress: undefined, child: { machineId: "parcel", isActive: true } }],
    });
});

it("reports doubt only for a step that may have taken effect, and no failed step for a late cancellation", async () => {
  const letterOf = async (subject: string, reason: string) => {
    const { id } = await database.prisma.deadLetter.findFirstOrThrow({
      where: { subject, reason },
    });
    return api().deadLetters.get({ id });
  };
  expect((await letterOf("doubt", "paused")).inDoubt?.key).toContain("sale/doubt/ship/");
  expect((await letterOf("bounced", "paused")).inDoubt).toBeUndefined();
  await client.cancel("sale", "retrying", { waitMs: 0 });
  await expect
    .poll(() => letterOf("retrying", "too_late"), POLL)
    .toMatchObject({ sagaStep: undefined });
});

it("compensates the earlier steps when an operator abandons the pivot", async () => {
  await api().operations.compensate({
    ...sale("doubt"),
    abandonPivot: true,
    dryRun: false,
    reason: "not sent",
  });
  await expect
    .poll(() => shownOf(sale("doubt"), "charge"), POLL)
    .toMatchObject({ effects: [{ effect: "undone" }] });
});
