import { createEnvelope } from "@sagascope/core";
import { listFeeds } from "@sagascope/core/internal";
import {
  createTestDatabase,
  eventually,
  type TestDatabase,
} from "@sagascope/core/internal/testing";
import { fromPg, fromPgPool, publishEvents, registerProject } from "@sagascope/core/postgres";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "vitest";
import project from "./testing/shared-feed-project.ts";
import { startServices, type TestServices } from "./testing/start-services.ts";
import { startWorker, type WorkerProcess } from "./testing/start-worker.ts";

const PROJECT = new URL("./testing/shared-feed-project.ts", import.meta.url);
const BATCH = 5;
const SUBJECTS = 12;

let database: TestDatabase;
let services: TestServices;
const workers: WorkerProcess[] = [];

beforeAll(async () => {
  services = await startServices();
});
afterAll(() => services.close());
beforeEach(async () => {
  database = await createTestDatabase();
  await registerProject(fromPgPool(database.pool), project);
});
afterEach(async () => {
  await Promise.all(workers.splice(0).map((worker) => worker.kill()));
  await database.drop();
});

async function startOne(): Promise<WorkerProcess> {
  const worker = startWorker(database.url, services.url, PROJECT);
  workers.push(worker);
  await worker.started;
  return worker;
}

/** Publish `each` events per subject, numbered from `from`. An event's id contains its subject and its number. */
async function publish(from: number, each: number, type = "t"): Promise<void> {
  for (let n = from; n < from + each; n += 1) {
    const envelopes = Array.from({ length: SUBJECTS }, (_subject, s) =>
      createEnvelope({ type, source: "/test", id: `s${s}.${n}`, subject: `s${s}` }),
    );
    const publication = { topic: "events", envelopes, direction: "received" as const };
    await publishEvents(fromPg(database.pool), publication);
  }
}

const arrived = () => services.calls.flatMap(({ subject }) => subject.split("+"));
const firsts = () => [...new Set(arrived())];
/** The number of partitions that each process leads, by pid. */
async function shares(): Promise<Map<number, number>> {
  const byPid = new Map<number, number>();
  for (const { leader } of await listFeeds(fromPgPool(database.pool))) {
    const pid = Number(leader?.split(":")[1]);
    if (leader !== null) byPid.set(pid, (byPid.get(pid) ?? 0) + 1);
  }
  return byPid;
}
/** How many times a partition's lease was acquired. */
async function leaderships(): Promise<number> {
  const { rows } = await database.pool.query(
    "SELECT sum(token)::int AS sum FROM sagascope.feed_cursor",
  );
  return rows[0].sum;
}
/**
 * Whether all four partitions have a leader, and no process leads more than its share, rounded up. With three
 * processes, one may therefore lead none.
 */
const isShared = async (processes: number) => {
  const all = [...(await shares()).values()];
  const isFair = all.every((one) => one <= Math.ceil(4 / processes));
  return isFair && all.reduce((sum, one) => sum + one, 0) === 4;
};

it("a shared feed reassigns a killed worker's partitions to other workers, losing no event and keeping each subject in order [LIM-18] [RLY-25] [LEA-18]", async () => {
  await startOne();
  await eventually("one process to lead all", () => isShared(1));
  await Promise.all([startOne(), startOne()]);
  await eventually("three processes to share them", () => isShared(3));

  let kill: Promise<void> | undefined;
  services.onCall = async ({ service }) => {
    if (kill !== undefined || services.calls.length < 6) return;
    kill = workers.find(({ pid }) => service === `far-${pid}`)?.kill();
    await kill; // the sink has accepted the batch, but the worker dies before it sees the response
  };
  const leadershipsBefore = await leaderships();
  await publish(1, 8);
  await eventually("every event to arrive", async () => firsts().length === SUBJECTS * 8);
  await eventually("two processes to lead all", () => isShared(2));

  expect(kill).toBeDefined();
  for (let s = 0; s < SUBJECTS; s += 1) {
    const own = firsts().filter((id) => id.startsWith(`s${s}.`));
    expect(own).toEqual(Array.from({ length: 8 }, (_event, n) => `s${s}.${n + 1}`));
  }
  expect(arrived().length - firsts().length).toBeGreaterThan(0);
  // A leader repeats at most one batch. A partition gets a new leader after the kill, and after a sink's timeout.
  const takeovers = (await leaderships()) - leadershipsBefore;
  expect(arrived().length - firsts().length).toBeLessThanOrEqual(takeovers * BATCH);
  const used = new Set(services.calls.map(({ service }) => service));
  expect(used.size).toBe(3);
});

it("a shared feed moves to another worker when the worker that runs it is asked to stop [LEA-18]", async () => {
  services.onCall = () => undefined;
  const stopped = await startOne();
  await eventually("one process to lead all", () => isShared(1));
  const next = await startOne();
  stopped.terminate();
  expect(await stopped.ended).toBe(0);
  await publish(100, 1);

  const isLate = (id: string) => id.endsWith(".100");
  await eventually("the events to arrive", async () => firsts().filter(isLate).length === SUBJECTS);
  expect([...(await shares()).keys()]).toEqual([next.pid]);
});

it("a shared feed dead-letters an event that crashes each worker that tries to deliver it, and continues with later events [DLQ-19]", async () => {
  services.onCall = () => undefined;
  const before = services.calls.length;
  const ids = () => services.calls.slice(before).flatMap(({ subject }) => subject.split("+"));
  const envelopes = ["a", "b", "deadly", "c", "d"].map((id) =>
    createEnvelope({ type: id === "deadly" ? id : "t", source: "/test", id, subject: "one" }),
  );
  await publishEvents(fromPg(database.pool), {
    topic: "events",
    envelopes,
    direction: "received",
  });
  let deaths = 0;
  let worker = await startOne();
  const letters = async () =>
    (await database.pool.query("SELECT envelope_id, errors FROM sagascope.dead_letter")).rows;

  while ((await letters()).length === 0) {
    const ended = await Promise.race([
      worker.ended.then(() => true),
      eventually("a letter", async () => (await letters()).length > 0).then(() => false),
    ]);
    if (!ended) break;
    deaths += 1;
    expect(deaths).toBeLessThanOrEqual(6);
    worker = startWorker(database.url, services.url, PROJECT);
    workers.push(worker);
  }
  await eventually("what is behind it to arrive", async () => ids().includes("d"));

  expect([...new Set(ids())]).toEqual(["a", "b", "c", "d"]);
  expect(await letters()).toMatchObject([
    { envelope_id: "deadly", errors: [{ name: "DeadlyEventError" }] },
  ]);
  expect(deaths).toBeGreaterThanOrEqual(3);
});
