import { describe, expect, it } from "vitest";
import {
  consumerKindLabel,
  describeBlockingTransaction,
  describeMissingSamples,
  type Feed,
  feedPartitionLag,
  feedPipeStatus,
  formatFencingTokens,
  longRunningBlockers,
  mayHoldLeases,
  type OutboxLine,
  outboxPipeStatus,
  type Pipes,
  summarizePipes,
  trendOf,
  type Worker,
  workerName,
  workerPipeStatus,
} from "./pipes.ts";

const NOW = new Date("2026-03-01T12:00:00Z");
const ago = (ms: number) => new Date(NOW.getTime() - ms);

const TREND: Pipes["trend"] = {
  sinceMs: 0,
  bucketMs: 60_000,
  missing: 0,
  lines: [],
  now: { waiting: 0, ageMs: 0 },
  all: { waiting: [], ageMs: [] },
};

const line = (fields: Partial<OutboxLine>): OutboxLine => ({
  kind: "relay",
  project: "shop",
  name: "kafka",
  topic: "events",
  waiting: 0,
  retrying: 0,
  oldestAt: null,
  dead: 0,
  ...fields,
});
const feed = (fields: Partial<Feed>): Feed => ({
  project: "shop",
  name: "search",
  topic: "events",
  sink: "function",
  target: null,
  declared: true,
  partitions: 1,
  partition: 0,
  registeredAt: ago(3_600_000),
  streamState: "open",
  lastPosition: "9",
  position: "9",
  behind: "0",
  notNumbered: "0",
  oldestAt: null,
  now: NOW,
  leader: "host:1:x",
  leasedUntil: NOW,
  token: "7",
  failures: 0,
  failingSince: null,
  lastError: null,
  advancedAt: ago(1_000),
  ...fields,
});
const worker = (fields: Partial<Worker>): Worker => ({
  id: "host:17:ab",
  project: "shop",
  host: "host",
  pid: 17,
  version: "1",
  startedAt: ago(60_000),
  heartbeatAt: ago(500),
  stoppedAt: null,
  shards: 64,
  shardsInAll: 64,
  now: NOW,
  ...fields,
});

describe("the status of an outbox row", () => {
  it.each([
    [{}, "done", "all delivered"],
    [{ dead: 2 }, "dead", "2 dead letters"],
    [{ waiting: 3 }, "waiting", "running"],
    [{ waiting: 3, retrying: 1 }, "overdue", "1 awaiting retry"],
  ])("for the row %j is %s, with the text '%s'", (fields, state, text) => {
    expect(outboxPipeStatus(line(fields))).toEqual({ state, text });
  });
});

describe("the consumer kind of an outbox row", () => {
  it.each([
    [{}, "relay"],
    [{ kind: "queue", name: "order" } as const, "machine"],
    [{ kind: "queue", name: "shop" } as const, "unrouted"],
  ])("for the row %j is %s", (fields, text) => {
    expect(consumerKindLabel(line(fields))).toBe(text);
  });
});

describe("the status of a feed", () => {
  const error = { name: "Error", message: "no", at: "2026-03-01T12:00:00Z", attempt: 1 };
  it.each<[Partial<Feed>, string, string]>([
    [{}, "done", "all delivered"],
    [{ oldestAt: ago(1_000) }, "waiting", "moving"],
    [{ oldestAt: ago(300_000) }, "waiting", "moving"],
    [{ oldestAt: ago(300_000), advancedAt: ago(200_000) }, "stuck", "stalled"],
    [{ oldestAt: ago(300_000), advancedAt: null }, "stuck", "stalled"],
    [{ leader: null }, "stuck", "no leader"],
    [{ streamState: "waiting", leader: null }, "waiting", "its topic is being sequenced"],
    [{ lastError: error, leader: null }, "failed", "no"],
    [{ declared: false, leader: null }, "unreachable", "no longer declared"],
  ])("for the feed %j is %s, with the text '%s'", (fields, state, text) => {
    expect(feedPipeStatus(feed(fields))).toEqual({ state, text });
  });

  it("includes events that have no position yet in the lag", () => {
    expect(feedPartitionLag({ behind: "3", notNumbered: "2", oldestAt: NOW })).toBe(5);
    expect(feedPartitionLag({ behind: "3", notNumbered: "2", oldestAt: null })).toBe(0); // no lag: without an oldest event, all of the pending events belong to other partitions
  });
});

describe("a worker", () => {
  it.each([
    [{}, "done", "alive"],
    [{ heartbeatAt: ago(41_000) }, "failed", "no heartbeat for 41 s"],
    [{ heartbeatAt: ago(41_000), stoppedAt: ago(30_000) }, "unreachable", "stopped"],
    [
      { stoppedAt: ago(1_000), stalledOn: "the database (commit)" },
      "stuck",
      "stalled, waiting for the database (commit)",
    ],
  ])("with %j has the status %s and the text '%s'", (fields, state, text) => {
    expect(workerPipeStatus(worker(fields))).toEqual({ state, text });
  });

  it.each([
    [{}, false],
    [{ heartbeatAt: ago(41_000) }, true],
    [{ heartbeatAt: ago(41_000), stoppedAt: ago(30_000), shards: 0 }, true],
    [{ heartbeatAt: ago(99_000), stoppedAt: ago(90_000), shards: 0 }, false],
    [{ heartbeatAt: ago(99_000), stoppedAt: ago(90_000) }, true],
  ])(
    "is judged by mayHoldLeases from its heartbeat, stop time and shards (%j gives %j)",
    (fields, may) => {
      expect(mayHoldLeases(worker(fields))).toBe(may);
    },
  );

  it("is named by its host and process id", () => {
    expect(workerName("till-1:4182:9f")).toBe("till-1 4182");
    expect(workerName("memory")).toBe("memory");
  });
});

describe("a consumer's backlog trend", () => {
  it("is looked up by kind, project and name, and is undefined for a consumer without a backlog", () => {
    const of = { kind: "relay", project: "shop", name: "kafka" } as const;
    const trend = { ...TREND, lines: [{ ...of, waiting: [0, 4], ageMs: [0, 9] }] };

    expect(trendOf({ trend }, of)).toEqual([0, 4]);
    expect(trendOf({ trend }, { ...of, kind: "feed" })).toBeUndefined();
  });
});

describe("gaps in the backlog chart's samples", () => {
  const trend = (bucketMs: number, count: number, missing: number): Pipes["trend"] => ({
    ...TREND,
    bucketMs,
    missing,
    all: { waiting: Array.from({ length: count }, () => 0), ageMs: [] },
  });

  it.each([
    [trend(60_000, 60, 0), undefined],
    [trend(60_000, 60, 12), "No sample was recorded in 12 of the 59 minutes before this one."],
    [trend(3_600_000, 24, 1), "No sample was recorded in 1 of the 23 hours before this one."],
    [
      trend(14_400_000, 42, 5),
      "No sample was recorded in 5 of the 41 spans of 4 h before this one.",
    ],
  ])("are counted in the chart's time unit, such as minutes or hours (case %#)", (of, text) => {
    expect(describeMissingSamples(of)).toBe(text);
  });
});

describe("the fencing tokens of leases", () => {
  it("are formatted as one token or a range", () => {
    const lease = { project: "shop", owner: "host:1:x", shards: 2, leasedUntil: NOW };

    expect(formatFencingTokens({ ...lease, lowestToken: "8", highestToken: "8" })).toBe("#8");
    expect(formatFencingTokens({ ...lease, lowestToken: "8", highestToken: "71" })).toBe("#8–71");
  });
});

describe("the summary of the Queues and workers page", () => {
  it("counts pending deliveries, relays, distinct feeds and live workers", () => {
    const pipes = {
      now: NOW,
      isCut: true,
      holders: [],
      database: { bytes: 0, bytesPerDay: null },
      dispatchers: [],
      limits: [],
      scheduled: { waiting: 0, due: 0, isCut: false, nextDueAt: null },
      schedules: [],
      outbox: [line({ waiting: 12 }), line({ name: "order", kind: "queue", waiting: 3 })],
      feeds: [feed({ partition: 0 }), feed({ partition: 1 })],
      workers: [worker({}), worker({ heartbeatAt: ago(99_000) })],
      timers: { late: 0, byMinute: [], nextDueAt: null },
      releases: [],
      leases: [],
      inputs: [],
      trend: TREND,
    } as Pipes;
    expect(summarizePipes(pipes)).toBe("≥ 15 deliveries pending, 1 relay, 1 feed, 1 worker alive");
  });
});

describe("a transaction that blocks a topic", () => {
  const holder = {
    topic: "events",
    pid: 4182,
    database: "shop",
    application: "billing-import",
    user: "app",
    state: "idle in transaction",
    openSince: ago(252_000),
    now: NOW,
    oldestPendingAt: NOW,
  };
  it("is described by its process and age, if they are known", () => {
    expect(describeBlockingTransaction(holder)).toBe(
      "A transaction of billing-import (server process 4182, open for 4 min 12 s) is older than the pending events.",
    );
    expect(
      describeBlockingTransaction({ ...holder, application: null, user: null, openSince: null }),
    ).toBe("A transaction of a session (server process 4182) is older than the pending events.");
    expect(describeBlockingTransaction({ ...holder, pid: null })).toBe(
      "A prepared transaction is open.",
    );
  });

  it("is reported only when it has been open longer than a publish normally takes", () => {
    const brief = { ...holder, openSince: ago(800) };
    const unknown = { ...holder, openSince: null };
    expect(longRunningBlockers([brief, holder, unknown])).toEqual([holder, unknown]);
  });
});
