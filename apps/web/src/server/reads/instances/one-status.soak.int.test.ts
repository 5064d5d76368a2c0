import { defineSaga } from "@sagascope/core";
import { listSchedules, PAUSED_DUE_AT } from "@sagascope/core/internal";
import { SHOWN_STATUSES, type ShownStatus } from "@sagascope/core/internal/status";
import { fromPgPool } from "@sagascope/core/postgres";
import type { Prisma } from "@sagascope/database";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runHere } from "../../../../../worker/src/cli/testing/run-here.ts";
import { exportInstances } from "../../export/export-instances.ts";
import { metricsText } from "../../metrics/metrics-text.ts";
import { readMetricFacts } from "../../metrics/read-metric-facts.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import {
  seedChart,
  seedDelivery,
  seedEffect,
  seedEvent,
  seedInstance,
  seedLetter,
  seedTimer,
  seedWorker,
} from "../../testing/seed-rows.ts";
import { createCallerFactory } from "../../trpc/init.ts";
import { appRouter } from "../../trpc/router.ts";
import { actorAs, callerAs, contextAs } from "../../trpc/testing/caller-as.ts";
import { getOverview } from "../overview/get-overview.ts";
import type { InstanceFilter } from "./instance-filter.ts";

type Key = { readonly machineId: string; readonly subject: string };
type Seed = (key: Key) => Promise<unknown>;

interface Situation {
  readonly is: ShownStatus;
  readonly machine?: keyof typeof CHARTS;
  readonly row?: Partial<Prisma.InstanceUncheckedCreateInput>;
  readonly has?: readonly Seed[];
}

const PLAIN = {
  initial: "idle",
  states: {
    idle: { on: { GO: "nested" } },
    nested: { initial: "inner", on: { GO: "end" }, states: { inner: {} } },
    parked: { after: { 100: "end" } },
    failed: {},
    end: { type: "final" },
  },
};
const CHARTS = {
  plain: { id: "plain", ...PLAIN },
  wild: { id: "wild", ...PLAIN, on: { "*": ".end" } },
  removed: { id: "removed", ...PLAIN },
  sale: { id: "sale", ...PLAIN, states: { ...PLAIN.states, declined: { type: "final" } } },
  saga: defineSaga("saga").step("charge", { invoke: "charge", compensate: "refund" }).build(),
};

let database: WebTestDatabase;
const inMinutes = (minutes: number) => new Date(Date.now() + minutes * 60_000);

const call =
  (row: Partial<Prisma.EffectUncheckedCreateInput>): Seed =>
  (key) =>
    seedEffect(database.prisma, { ...key, src: "charge", ...row });
const timer =
  (minutes: number): Seed =>
  (key) =>
    seedTimer(database.prisma, {
      ...key,
      label: "after.1",
      state: "idle",
      dueAt: inMinutes(minutes),
    });
const letter =
  (row: Partial<Prisma.DeadLetterUncheckedCreateInput>): Seed =>
  ({ machineId, subject }) =>
    seedLetter(database.prisma, {
      id: subject,
      consumer: machineId,
      subject,
      eventType: "GO",
      ...row,
    });
const queuedEvent: Seed = async ({ machineId, subject }) => {
  const eventSeq = await seedEvent(database.prisma, { id: subject, type: "GO", subject });
  await seedDelivery(database.prisma, { sink: machineId, subject, eventSeq });
};
const leftEffect: Seed = async ({ machineId, subject }) => {
  await database.pool.query("DELETE FROM sagascope.left_effect_change WHERE subject = $1", [
    subject,
  ]);
  await database.pool.query(
    `INSERT INTO sagascope.left_effect (machine_id, subject, step_machine_id, step, is_kept, ended_at)
     VALUES ($1, $2, $1, 'charge', false, now())`,
    [machineId, subject],
  );
};
const ended = (status: string, phase: string, state: string) => ({
  status,
  phase,
  states: [state],
  finishedAt: new Date(),
});

const PARKED = { states: ["parked"] };
const UNDOING = { phase: "compensating", states: ["compensating.charge"] };
const COMPENSATED = ended("done", "compensated", "failed");
const CANCELLED = ended("cancelled", "cancelled", "failed");
const UNKNOWN = { reason: "unknown_outcome", source: "effect" };
const FAILURE = { name: "Error", message: "down", at: new Date().toISOString() };
const LATER = { dueAt: inMinutes(60) };
const AWAITS_ITEMS = { ref: "pay", dueAt: new Date(PAUSED_DUE_AT) };
const LATE = { dueAt: inMinutes(-1) };

/** Instance situations and their expected status, keyed by subject. */
const SITUATIONS: Readonly<Record<string, Situation>> = {
  "awaits-an-event": { is: "active" },
  "parent-takes-an-event": { is: "active", row: { states: ["nested.inner"] } },
  "root-takes-any-event": { is: "active", machine: "wild", row: PARKED },
  "awaits-a-timer": { is: "active", row: PARKED, has: [timer(60)] },
  "awaits-a-retry": { is: "active", row: PARKED, has: [call(LATER)] },
  "call-in-flight": { is: "active", has: [call({ ...LATE, leasedUntil: inMinutes(60) })] },
  "call-is-rate-limited": { is: "active", has: [call({ ...LATE, queue: "card" })] },
  "result-is-queued": { is: "active", row: PARKED, has: [queuedEvent] },
  "moved-on-after-a-dead-letter": {
    is: "active",
    row: { revision: 2 },
    has: [letter({ revision: 1 })],
  },
  "no-event-moves-it": { is: "stuck", row: PARKED },
  "call-was-dead-lettered": { is: "stuck", has: [call({ status: "dead" })] },
  "item-was-dead-lettered": {
    is: "stuck",
    has: [call(AWAITS_ITEMS), call({ ref: "pay[0]", status: "dead" })],
  },
  "item-awaits-a-retry": {
    is: "active",
    has: [
      call(AWAITS_ITEMS),
      call({ ref: "pay[0]", status: "dead" }),
      call({ ref: "pay[1]", ...LATER }),
    ],
  },
  "event-was-dead-lettered": { is: "stuck", has: [letter({ revision: 1 })] },
  "awaited-event-came-early": {
    is: "stuck",
    row: { revision: 2, states: ["nested.inner"] },
    has: [timer(60), letter({ reason: "early_event", revision: 1 })],
  },
  "awaited-event-is-invalid": {
    is: "stuck",
    has: [timer(60), letter({ reason: "corrupt", revision: 1 })],
  },
  "early-event-is-not-taken-yet": {
    is: "active",
    has: [letter({ reason: "early_event", revision: 1, eventType: "LATER" })],
  },
  "stuck-beyond-its-budget": { is: "stuck", row: { ...PARKED, startedAt: inMinutes(-120) } },
  "compensation-is-paused": {
    is: "stuck",
    machine: "saga",
    row: UNDOING,
    has: [call({ status: "dead" })],
  },
  "step-is-paused": {
    is: "paused",
    machine: "saga",
    row: { states: ["steps.charge"] },
    has: [call({ status: "dead" }), letter({ reason: "paused", source: "effect" })],
  },
  "call-has-failed": { is: "retrying", has: [call({ ...LATER, errors: [FAILURE] })] },
  "retry-is-late": { is: "overdue", has: [call({ ...LATE, errors: [FAILURE] })] },
  "timer-is-late": { is: "overdue", has: [timer(-1)] },
  "call-is-late": { is: "overdue", has: [call({ ...LATE, leasedUntil: inMinutes(-1) })] },
  "beyond-its-budget": { is: "overdue", row: { startedAt: inMinutes(-120) } },
  "version-is-missing": { is: "held", machine: "removed" },
  "held-with-a-late-timer": { is: "held", machine: "removed", has: [timer(-1)] },
  "held-in-a-dead-end": { is: "held", machine: "removed", row: PARKED },
  "undoes-its-steps": { is: "compensating", machine: "saga", row: UNDOING, has: [call(LATER)] },
  "in-a-dead-letter-state": { is: "failed", row: { ...PARKED, phase: "failed" } },
  "compensation-failed": {
    is: "failed",
    machine: "saga",
    row: ended("done", "failed", "compensationFailed"),
  },
  "step-failed": { is: "compensated", machine: "saga", row: COMPENSATED },
  "outcome-was-settled": {
    is: "compensated",
    machine: "saga",
    row: COMPENSATED,
    has: [letter({ ...UNKNOWN, resolvedAt: new Date(), resolution: "resolved" })],
  },
  "call-timed-out": {
    is: "outcome_unknown",
    machine: "saga",
    row: COMPENSATED,
    has: [letter(UNKNOWN)],
  },
  "cancelled-during-a-call": {
    is: "outcome_unknown",
    machine: "saga",
    row: CANCELLED,
    has: [letter(UNKNOWN)],
  },
  "call-succeeded-late": {
    is: "needs_decision",
    machine: "saga",
    row: COMPENSATED,
    has: [letter({ ...UNKNOWN, errors: [{ ...FAILURE, name: "LateSuccess" }] })],
  },
  "never-refunded": { is: "effect_remains", machine: "saga", row: COMPENSATED, has: [leftEffect] },
  "cancelled-unrefunded": {
    is: "effect_remains",
    machine: "saga",
    row: CANCELLED,
    has: [leftEffect],
  },
  "tolerated-a-timeout": {
    is: "in_doubt",
    machine: "saga",
    row: ended("done", "completed", "completed"),
    has: [letter(UNKNOWN)],
  },
  "customer-cancelled": { is: "cancelled", machine: "saga", row: CANCELLED },
  "operator-terminated": {
    is: "terminated",
    machine: "saga",
    row: { ...CANCELLED, states: ["steps.charge"] },
  },
  "terminated-in-failed": { is: "terminated", row: CANCELLED },
  "all-went-well": { is: "completed", row: ended("done", "completed", "end") },
  "was-declined": { is: "completed", machine: "sale", row: ended("done", "completed", "declined") },
  "event-came-late": {
    is: "completed",
    row: ended("done", "completed", "end"),
    has: [letter({ reason: "instance_done" })],
  },
};

const ALL = Object.entries(SITUATIONS).map(([subject, situation]) => ({
  ...situation,
  key: { machineId: situation.machine ?? "plain", subject },
}));
const EXPECTED = Object.fromEntries(ALL.map(({ key, is }) => [key.subject, is]));
const subjectsThatAre = (status: ShownStatus) =>
  Object.keys(EXPECTED)
    .filter((subject) => EXPECTED[subject] === status)
    .sort();
const bySubject = (rows: readonly { subject: string; shownStatus?: unknown }[]) =>
  Object.fromEntries(rows.map(({ subject, shownStatus }) => [subject, shownStatus]));

const chartIds: Record<string, number> = {};

beforeAll(async () => {
  database = await openTestDatabase();
  const { prisma, pool } = database;
  for (const [machineId, chart] of Object.entries(CHARTS)) {
    chartIds[machineId] = await seedChart(prisma, {
      machineId,
      chart: chart as Prisma.InputJsonObject,
    });
  }
  await prisma.machineVersion.updateMany({ data: { timeBudgetMs: 3_600_000 } });
  await seedWorker(prisma, {
    missingVersions: { [`${chartIds.removed}`]: "its code was removed" },
  });
  await pool.query(
    `INSERT INTO sagascope.lane_shard (project, shard, owner)
     SELECT DISTINCT 'shop', sagascope.shard_of(subject), 'worker-1' FROM unnest($1::text[]) AS subject`,
    [Object.keys(SITUATIONS)],
  );
  for (const { key, row, has = [] } of ALL) {
    await seedInstance(prisma, { ...key, chartId: chartIds[key.machineId] ?? 0, ...row });
    for (const seed of has) await seed(key);
  }
});
afterAll(() => database.drop());

const api = () => callerAs("viewer", database);
const list = (filter: InstanceFilter) => api().instances.list({ filter });
const cli = async (...argv: string[]) =>
  (await runHere({ DATABASE_URL: database.url }, argv)).stdout;

describe("the status of an instance", () => {
  it("is covered by at least one fixture in this suite for each possible status", () => {
    expect(new Set(Object.values(EXPECTED))).toEqual(new Set(SHOWN_STATUSES));
  });

  it.each(ALL)("is $is on every page for $key.subject", async ({ key, is }) => {
    const { subject } = key;
    const diagnosed = await api().subjects.diagnosis({ subject });
    const { groups } = await api().search.all({ text: subject });
    const hits = groups.flatMap(({ hits }) => hits).filter(({ title }) => title === subject);
    const conversation = await api().conversations.get({ correlationId: `c-${subject}` });
    expect({
      instance: (await api().instances.get(key)).shownStatus,
      subject: diagnosed.shownStatus,
      machineOfSubject: diagnosed.instances[0]?.shownStatus,
      hit: hits.find(({ kind }) => kind === "subject")?.shownStatus,
      participant: conversation.participants[0]?.shownStatus,
    }).toEqual({ instance: is, subject: is, machineOfSubject: is, hit: is, participant: is });
  });

  it("is the same in the lists of instances and conversations", async () => {
    expect(bySubject((await list({})).rows)).toEqual(EXPECTED);
    expect(bySubject(await api().conversations.list())).toEqual(EXPECTED);
  });

  it("comes with the final state only if the chart has several untagged ones", async () => {
    const endings = (rows: readonly { endedIn?: string | undefined }[]) =>
      rows.flatMap(({ endedIn }) => endedIn ?? []);
    const key = { machineId: "sale", subject: "was-declined" };
    const { overall, instances, story } = await api().subjects.diagnosis(key);
    const pages = [
      await api().instances.get(key),
      overall ?? {},
      ...instances,
      ...(story?.instances ?? []),
    ];
    expect(endings(pages)).toEqual(Array(4).fill("declined"));
    expect(endings((await list({})).rows)).toEqual(["declined"]);
    expect(endings(await api().conversations.list())).toEqual(["declined"]);
  });

  it("is the same in the CSV and JSON exports", async () => {
    const read = async (format: "csv" | "json") => {
      let text = "";
      for await (const piece of exportInstances(database.prisma, {
        filter: {},
        order: "newest",
        format,
      }))
        text += piece;
      return text;
    };
    expect(bySubject(JSON.parse(await read("json")))).toEqual(EXPECTED);
    const lines = (await read("csv"))
      .trim()
      .split(/\r?\n/)
      .map((line) => line.split(","));
    const column = lines[0]?.indexOf("shown_status") ?? 0;
    expect(Object.fromEntries(lines.map((cells) => [cells[0], cells[column]]))).toEqual({
      ...EXPECTED,
      subject: "shown_status",
    });
  });

  it("is the same in the CLI's table and JSON", async () => {
    expect(bySubject(JSON.parse(await cli("instances", "list", "--json")).instances)).toEqual(
      EXPECTED,
    );
    const lines = (await cli("instances", "list"))
      .trim()
      .split("\n")
      .map((line) => line.split(/ {2,}/));
    expect(Object.fromEntries(lines.map((cells) => [cells[1], cells[3]]))).toEqual({
      ...EXPECTED,
      SUBJECT: "STATUS",
    });
    expect(await cli("instances", "show", "saga", "call-timed-out")).toMatch(
      /^status +outcome_unknown$/m,
    );
    expect(await cli("diagnose", "event-came-late")).toMatch(/^completed: .*open dead letter/);
  });

  it("is the same in a schedule's list of the instances that it started", async () => {
    const runs = ALL.map(({ key }) => ({
      kind: "manual",
      machine: key.machineId,
      subject: key.subject,
    }));
    await database.prisma.schedule.create({
      data: {
        project: "shop",
        name: "daily",
        definition: { name: "daily", timeZone: "UTC" },
        nextAt: inMinutes(60),
        floorAt: new Date(),
        isPaused: false,
        runs,
      },
    });
    const [schedule] = await listSchedules(fromPgPool(database.pool));
    expect(bySubject((schedule?.runs ?? []).filter((run) => run.kind !== "skipped"))).toEqual(
      EXPECTED,
    );
  });

  it("is the same for a role that is limited to one machine", async () => {
    const limited = createCallerFactory(appRouter)(
      contextAs("viewer", { ...database, actor: { ...actorAs("viewer"), machines: ["removed"] } }),
    );
    const { rows } = await limited.instances.list({ filter: { is: "held" } });
    expect(rows.map(({ subject }) => subject).sort()).toEqual(subjectsThatAre("held"));
    const { shownStatuses } = await limited.instances.facets({ filter: {} });
    expect(shownStatuses).toEqual([{ value: "held", count: rows.length, atLeast: false }]);
  });
});

describe("status counts match the instance list", () => {
  it.each(SHOWN_STATUSES)(
    "in the list's total, the CLI and the metrics for the status %s",
    async (is) => {
      const subjects = subjectsThatAre(is);
      const { rows, count } = await list({ is });
      expect([count, rows.map(({ subject }) => subject).sort()]).toEqual([
        subjects.length,
        subjects,
      ]);
      const { instances } = JSON.parse(await cli("instances", "list", "--status", is, "--json"));
      expect(Object.keys(bySubject(instances)).sort()).toEqual(subjects);
      const text = await metricsText(await readMetricFacts(fromPgPool(database.pool)));
      const series = [
        ...text.matchAll(new RegExp(`^sagascope_instances\\{.*status="${is}"\\} (\\d+)$`, "gm")),
      ];
      const isReported = is !== "completed" && is !== "compensated";
      expect(series.reduce((sum, [, value]) => sum + Number(value), 0)).toBe(
        isReported ? subjects.length : 0,
      );
    },
  );

  it.each<InstanceFilter>([
    {},
    { is: "stuck" },
    { machine: "saga" },
    { attention: "letters" },
    { ended: "1h" },
    { q: "call" },
  ])("in the status facet under the filter %o", async (filter) => {
    const { shownStatuses } = await api().instances.facets({ filter });
    for (const is of SHOWN_STATUSES) {
      const count = shownStatuses.find(({ value }) => value === is)?.count ?? 0;
      expect([is, count]).toEqual([is, (await list({ ...filter, is })).rows.length]);
    }
  });

  it("on the Overview, even though the engine's counters count a resumed instance as ending twice", async () => {
    const counted = { project: "shop", machineId: "saga", compensated: 5, failed: 2, completed: 2 };
    await database.prisma.workCount.create({
      data: { grain: "minute", at: inMinutes(-2), ...counted },
    });
    const overview = await getOverview(database.prisma, "1h", new Date());
    const listed = async (filter: InstanceFilter) => (await list(filter)).rows.length;
    expect({
      inFlight: overview.inFlight.count,
      stuck: overview.stuck.count,
      overdue: overview.overdue.count,
      held: overview.held.reduce((sum, { count }) => sum + count, 0),
      compensatedSagas: overview.machines.find(({ machineId }) => machineId === "saga")
        ?.compensated,
    }).toEqual({
      inFlight: await listed({ status: "active" }),
      stuck: await listed({ attention: "stuck" }),
      overdue: await listed({ is: "overdue" }),
      held: await listed({ is: "held" }),
      compensatedSagas: await listed({ machine: "saga", is: "compensated", ended: "1h" }),
    });
    for (const { status: is, count } of overview.ended)
      expect([is, count]).toEqual([is, await listed({ is, ended: "1h" })]);
    expect(overview.ended.map(({ status }) => status)).toContain("outcome_unknown");
    expect(overview.ended.reduce((sum, { count }) => sum + count, 0)).toBe(
      await listed({ ended: "1h" }),
    );
  });

  it("in the Overview's compensated count, which excludes unknown outcomes even when a million instances have ended", async () => {
    await database.prisma.workCount.updateMany({ data: { completed: 1_000_001 } });
    const { ended } = await getOverview(database.prisma, "1h", new Date());
    expect(ended.slice(-2)).toEqual([
      { status: "compensated", count: subjectsThatAre("compensated").length },
      { status: "completed", count: 1_000_000 },
    ]);
  });
});

it("the machine page shows the longest wait among the instances that are currently in each state", async () => {
  const where = { subject: "parent-takes-an-event" };
  await database.prisma.instance.updateMany({ where, data: { updatedAt: inMinutes(-90) } });
  const machine = await api().machines.get({ machineId: "plain" });
  const waitOf = (state: string) =>
    machine?.states.find(({ path }) => path === state)?.longestWaitMs;
  expect(waitOf("nested")).toBeGreaterThan(89 * 60_000);
  expect(waitOf("idle")).toBeLessThan(60 * 60_000);
  expect(waitOf("end")).toBeUndefined();
});

it("a subject and its conversation show the most urgent status among their instances", async () => {
  const subject = "step-failed";
  const row = { machineId: "plain", chartId: chartIds.plain ?? 0, subject };
  await seedInstance(database.prisma, { ...row, ...ended("done", "completed", "end") });
  expect((await api().subjects.diagnosis({ subject })).shownStatus).toBe("compensated");
  expect(bySubject(await api().conversations.list())[subject]).toBe("compensated");
});
