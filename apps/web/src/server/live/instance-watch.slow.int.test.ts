import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { getInstance } from "../reads/instances/get-instance.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import {
  seedChart,
  seedDelivery,
  seedEffect,
  seedEvent,
  seedHistory,
  seedInstance,
  seedLetter,
  seedTimer,
  seedWorker,
} from "../testing/seed-rows.ts";
import { readInstanceDigests } from "./instance-digests.ts";
import { createInstanceWatch } from "./instance-watch.ts";

const CHART = { id: "m", initial: "idle", states: { idle: { on: { GO: "idle" } } } };
const later = (ms: number) => new Date(Date.now() + ms);

let database: WebTestDatabase;
let chartId: number;
let otherChartId: number;
let made = 0;

beforeAll(async () => {
  database = await openTestDatabase();
  chartId = await seedChart(database.prisma, { machineId: "m", chart: CHART });
  otherChartId = await seedChart(database.prisma, { machineId: "other", chart: CHART });
});
afterAll(() => database.drop());

async function newInstance() {
  made += 1;
  const key = { machineId: "m", subject: `eu/order-${made}` };
  await seedInstance(database.prisma, { ...key, chartId });
  return { key, name: `m/${key.subject}`, subject: key.subject };
}

/**
 * Watch some instances. The returned `changed` runs a digest check, optionally with the clock moved ahead, and returns
 * the pages that are out of date.
 */
async function watching(names: readonly string[]) {
  let aheadMs = 0;
  const reported: string[] = [];
  const watch = createInstanceWatch({
    readDigests: (watched) => readInstanceDigests(database.pool, watched, later(aheadMs)),
    onChecked: (changed) => void reported.push(...changed),
    pauseMs: 0,
  });
  const streams = names.map((name) => watch.watch([name]));
  await Promise.all(streams.map(({ wereKnown }) => wereKnown));
  const changed = async (atMs = aheadMs) => {
    aheadMs = atMs;
    await watch.check();
    return reported.splice(0);
  };
  return { watch, streams, changed };
}

const run = (text: string, ...values: unknown[]) => database.pool.query(text, values);

describe("watching instances for changes", () => {
  it("costs one SQL statement per poll for 200 open instance pages, and none once they have closed", async () => {
    const names = await Promise.all(
      Array.from({ length: 200 }, async () => (await newInstance()).name),
    );
    const { watch, streams, changed } = await watching(names);
    const query = vi.spyOn(database.pool, "query");
    expect(await changed()).toEqual([]);
    expect(query).toHaveBeenCalledTimes(1);

    await Promise.all(Array.from({ length: 50 }, () => watch.check()));
    expect(query).toHaveBeenCalledTimes(2);

    for (const stream of streams) stream.end();
    await watch.check();
    expect(query).toHaveBeenCalledTimes(2);
    query.mockRestore();
  });
});

type Instance = Awaited<ReturnType<typeof newInstance>>;
const LETTER = { consumer: "m", eventType: "go" };

/** Kinds of change to an instance's data, each as a list of writes. Every write must refresh the instance's page. */
const CHANGES: Record<string, (one: Instance) => (() => Promise<unknown>)[]> = {
  "a step": ({ subject }) => [
    () => run("UPDATE sagascope.instance SET revision = 2 WHERE subject = $1", subject),
    () => run("DELETE FROM sagascope.instance WHERE subject = $1", subject),
  ],
  "a service call": ({ key, subject }) => [
    () => seedEffect(database.prisma, { ...key, src: "charge", dueAt: later(60_000) }),
    () => run("UPDATE sagascope.effect SET attempts = 2 WHERE subject = $1", subject),
    () => run("UPDATE sagascope.effect SET status = 'dead' WHERE subject = $1", subject),
  ],
  "a timer": ({ key, subject }) => [
    () => seedTimer(database.prisma, { ...key, label: "t", state: "idle", dueAt: later(60_000) }),
    () => run("DELETE FROM sagascope.timer WHERE subject = $1", subject),
  ],
  "history retention": ({ key, subject }) => [
    () => seedHistory(database.prisma, { ...key, chartId, revision: 1 }),
    () => run("DELETE FROM sagascope.history WHERE subject = $1", subject),
  ],
  "its notes": ({ key, subject }) => [
    () =>
      database.prisma.instanceNote.create({
        data: { ...key, id: subject, author: "ada", note: "rang" },
      }),
    () => run("DELETE FROM sagascope.instance_note WHERE subject = $1", subject),
  ],
  "its dead letter": ({ subject }) => [
    () => seedLetter(database.prisma, { ...LETTER, id: subject, subject }),
    () => run("UPDATE sagascope.dead_letter SET attempts = 9 WHERE id = $1", subject),
    () => run("DELETE FROM sagascope.dead_letter WHERE id = $1", subject),
  ],
  "its conversation": ({ subject }) => {
    const elsewhere = { id: subject, subject: "elsewhere", correlationId: `c-${subject}` };
    return [
      () => seedEvent(database.prisma, { ...elsewhere, type: "go" }),
      () => seedLetter(database.prisma, { ...LETTER, ...elsewhere }),
    ];
  },
  "a delivery": ({ subject }) => {
    let eventSeq = 0n;
    return [
      async () => {
        eventSeq = await seedEvent(database.prisma, {
          id: subject,
          type: "go",
          subject,
          correlationId: "x",
        });
      },
      () => seedDelivery(database.prisma, { sink: "relay", kind: "relay", subject, eventSeq }),
      () => run("UPDATE sagascope.delivery SET attempts = 1 WHERE subject = $1", subject),
      () => run("DELETE FROM sagascope.delivery WHERE subject = $1", subject),
    ];
  },
  "another machine that its diagnosis follows": ({ subject }) => [
    () => seedInstance(database.prisma, { machineId: "other", subject, chartId: otherChartId }),
    () => seedEffect(database.prisma, { machineId: "other", subject, src: "ship" }),
  ],
};

describe("polling for changes that sent no notification", () => {
  it.each(Object.entries(CHANGES))(
    "refreshes only the affected instance's page when the change concerns %s",
    async (_what, stepsOf) => {
      const [one, bystander] = [await newInstance(), await newInstance()];
      const { changed } = await watching([one.name, bystander.name]);
      for (const step of stepsOf(one)) {
        await step();
        expect(await changed()).toEqual([one.name]);
        expect(await changed()).toEqual([]);
      }
    },
  );

  it("refreshes an open instance page once that instance is created", async () => {
    const { changed } = await watching(["m/new", "unknown/new"]);
    await seedInstance(database.prisma, { machineId: "m", subject: "new", chartId });
    expect(await changed()).toEqual(["m/new"]);
  });

  it("refreshes an instance page when its worker starts, lacks the instance's code or dies, but not on a heartbeat", async () => {
    const { key, name, subject } = await newInstance();
    const { changed } = await watching([name]);
    await seedWorker(database.prisma);
    await run(
      "INSERT INTO sagascope.lane_shard (project, shard, owner) VALUES ('shop', sagascope.shard_of($1), 'worker-1')",
      subject,
    );
    expect(await changed()).toEqual([name]);
    await run("UPDATE sagascope.worker SET heartbeat_at = now()");
    expect(await changed()).toEqual([]);

    await run("UPDATE sagascope.worker SET missing_versions = $1", { [chartId]: "no code" });
    expect(await changed()).toEqual([name]);
    const { heldBecause } = await getInstance(database.prisma, key.machineId, subject);
    expect(heldBecause).toBe("no code");

    await run("UPDATE sagascope.worker SET heartbeat_at = now() - interval '1 minute'");
    expect(await changed()).toEqual([name]);
  });

  it("refreshes an instance page when another subject in its conversation changes, provided that a route uses keyFrom", async () => {
    const { name, subject } = await newInstance();
    const related = { machineId: "other", subject: "parcel-1", correlationId: `c-${subject}` };
    await seedInstance(database.prisma, { ...related, chartId: otherChartId });
    const { changed } = await watching([name]);
    await run(
      `INSERT INTO sagascope.subscription (project, topic, type, sink, kind, key_from)
       VALUES ('shop', 'events', 'go', 'other', 'queue', '"data.parcel"')`,
    );
    expect(await changed()).toEqual([name]);
    await seedEffect(database.prisma, { machineId: "other", subject: "parcel-1", src: "ship" });
    expect(await changed()).toEqual([name]);
  });
});

describe("an open instance page", () => {
  it("is refreshed when the instance's timer becomes due, and again when it becomes overdue", async () => {
    const { key, name } = await newInstance();
    await seedTimer(database.prisma, { ...key, label: "t", state: "idle", dueAt: later(60_000) });
    const { changed } = await watching([name]);
    expect(await changed(30_000)).toEqual([]);
    expect(await changed(60_001)).toEqual([name]);
    expect(await changed(66_000)).toEqual([name]);
    expect(await changed(600_000)).toEqual([]);
  });

  it("is refreshed when a service call's lease expires, and again when its retry becomes overdue", async () => {
    const { key, name } = await newInstance();
    const times = { leasedUntil: later(60_000), dueAt: later(120_000) };
    await seedEffect(database.prisma, { ...key, src: "charge", ...times });
    const { changed } = await watching([name]);
    expect(await changed(30_000)).toEqual([]);
    expect(await changed(61_000)).toEqual([name]);
    expect(await changed(126_000)).toEqual([name]);
  });

  it("is refreshed when the instance exceeds its machine's time budget", async () => {
    const { name } = await newInstance();
    await run("UPDATE sagascope.machine_version SET time_budget_ms = 60000 WHERE id = $1", chartId);
    const { changed } = await watching([name]);
    expect(await changed(30_000)).toEqual([]);
    expect(await changed(66_000)).toEqual([name]);
  });
});

describe("a failed poll for instance changes", () => {
  it("refreshes every page, and refreshes them again when the database is back", async () => {
    const { name } = await newInstance();
    const { changed } = await watching([name]);
    const query = vi
      .spyOn(database.pool, "query")
      .mockRejectedValueOnce(new Error("down") as never);
    expect(await changed()).toEqual([name]);
    query.mockRestore();
    expect(await changed()).toEqual([name]);
    expect(await changed()).toEqual([]);
  });
});
