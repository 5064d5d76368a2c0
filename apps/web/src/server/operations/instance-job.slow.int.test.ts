import type { Engine } from "@sagascope/core";
import { eventually, publish, startTestEngine } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runHere } from "../../../../worker/src/cli/testing/run-here.ts";
import type { Actor } from "../access/actor.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { orderShop } from "../testing/order-shop.ts";
import { createCallerFactory } from "../trpc/init.ts";
import { appRouter } from "../trpc/router.ts";
import { actorAs, callerAs, contextAs } from "../trpc/testing/caller-as.ts";

const shop = { cardIsDown: true };
let database: WebTestDatabase;
let engine: Engine;

beforeAll(async () => {
  database = await openTestDatabase();
  engine = await startTestEngine(database, orderShop(shop));
});
afterAll(async () => {
  await engine.stop();
  await database.drop();
});

const api = () => callerAs("responder", database);
const apiWith = (actor: Partial<Actor>) =>
  createCallerFactory(appRouter)({
    ...contextAs(undefined, database),
    actor: { ...actorAs("responder"), ...actor },
  });

/** Place orders whose payment fails. */
async function stuckOrders(prefix: string, count: number): Promise<string[]> {
  shop.cardIsDown = true;
  const subjects = Array.from({ length: count }, (_, n) => `${prefix}-${n + 1}`);
  for (const subject of subjects) await publish(database.pool, "commands", "place", subject);
  await eventually("dead letters", async () =>
    (await database.prisma.deadLetter.count({ where: { subject: { in: subjects } } })) === count
      ? true
      : undefined,
  );
  return subjects;
}

const settled = ({ id }: { readonly id: string }) =>
  eventually("the job's end", async () => {
    const job = await api().replayJobs.get({ id });
    return job.state === "running" || job.open > 0 ? undefined : job;
  });

const instancesOf = (machineId: string, subjects: string[]) =>
  database.prisma.instance.findMany({
    where: { machineId, subject: { in: subjects } },
    orderBy: { subject: "asc" },
  });

const named = ({ id, hash }: { readonly id: string; readonly hash: string }) => ({
  selectionId: id,
  hash,
});

describe("a bulk action on instances", () => {
  it("resumes the selected instances after a dry run, and pauses if the first trial batch (canary) fails", async () => {
    const subjects = await stuckOrders("resume", 4);
    const selection = await api().instanceJobs.preview({
      machine: "payment",
      attention: "letters",
      q: "resume",
      action: { kind: "resume" },
    });
    expect(selection).toMatchObject({ instances: 4, purpose: "resume" });
    const before = await instancesOf("payment", subjects);
    expect(await settled(await api().instanceJobs.dryRun(named(selection)))).toMatchObject({
      state: "done",
      succeeded: 4,
    });
    expect(await instancesOf("payment", subjects)).toEqual(before);

    const job = await api().instanceJobs.start({
      ...named(selection),
      canary: 1,
      ratePerSecond: 500,
      reason: "the card service is back",
    });
    expect(await settled(job)).toMatchObject({
      state: "paused",
      failed: 1,
      waiting: 3,
      ratePerSecond: 500,
    });
    const withNewBudget = await database.prisma.instance.count({
      where: { subject: { in: [...subjects] }, resumedAt: { not: null } },
    });
    expect(withNewBudget).toBe(1);
    expect(await api().replayJobs.items({ id: job.id })).toMatchObject([
      { why: expect.stringContaining("503") },
    ]);
    shop.cardIsDown = false;
    await api().instanceJobs.change({ id: job.id, change: "resume", reason: "now it is" });
    expect(await settled(job)).toMatchObject({ state: "done", succeeded: 3, failed: 1 });
    const audit = await database.prisma.auditEntry.findMany({
      where: { reason: "the card service is back" },
      orderBy: { seq: "asc" },
    });
    expect(audit[0]).toMatchObject({
      outcome: "started",
      detail: { purpose: "resume", machineId: "payment", letters: 4 },
    });
    expect(new Set(audit.map(({ target }) => target))).toSatisfy((targets: Set<string>) =>
      subjects.every((subject) => targets.has(`instance payment/${subject}`)),
    );

    const failed = await api().instanceJobs.selectFailed({ id: job.id });
    expect(failed).toMatchObject({
      instances: 1,
      purpose: "resume",
      sample: selection.sample.slice(0, 1),
    });
    expect(await apiWith({ machines: ["payment"] }).replayJobs.leftToRetry(job)).toBe(1);
    expect(await apiWith({ machines: ["order"] }).replayJobs.leftToRetry(job)).toBe(0);
    const retry = await api().instanceJobs.start({ ...named(failed), reason: "retry" });
    expect(await settled(retry)).toMatchObject({ state: "done", succeeded: 1 });
    expect(await api().replayJobs.leftToRetry(job)).toBe(0);
    expect(await api().instanceJobs.selectFailed(job)).toMatchObject({ instances: 0 });
    await expect(api().replayJobs.selectFailed({ id: job.id })).rejects.toThrow(
      "not a real replay",
    );
  });

  it("sends an event with its payload, and shows the payload masked", async () => {
    const subjects = await stuckOrders("send", 2);
    const payload = { note: "late", password: "hunter22" };
    const selection = await api().instanceJobs.preview({
      machine: "order",
      subjects,
      action: { kind: "send", event: "amend", payload },
    });
    const job = await settled(
      await api().instanceJobs.start({ ...named(selection), reason: "inform" }),
    );
    expect(job).toMatchObject({
      succeeded: 2,
      action: { event: "amend", payload: { note: "late", password: "***" } },
    });
    expect(await instancesOf("order", subjects)).toMatchObject([
      { snapshot: { context: payload } },
      { snapshot: { context: payload } },
    ]);
  });

  it("cancels only the selected instances, skipping any that changed after being selected", async () => {
    const subjects = await stuckOrders("cancel", 2);
    const selection = await api().instanceJobs.preview({
      machine: "order",
      state: "open",
      q: "cancel",
      action: { kind: "cancel" },
    });
    await stuckOrders("cancel-later", 1);
    await api().operations.send({
      machineId: "order",
      subject: "cancel-2",
      event: "amend",
      payload: {},
      dryRun: false,
      reason: "moves",
    });
    await eventually("the step", async () =>
      (await instancesOf("order", ["cancel-2"])).find(({ revision }) => revision === 2),
    );
    const job = await settled(
      await api().instanceJobs.start({ ...named(selection), reason: "give up" }),
    );
    expect(job).toMatchObject({ state: "done", succeeded: 1, skipped: 1 });
    expect((await instancesOf("order", subjects)).map(({ status }) => status)).toEqual([
      "cancelled",
      "active",
    ]);
    expect(await api().replayJobs.items({ id: job.id })).toMatchObject([
      {
        machineId: "order",
        subject: "cancel-2",
        state: "skipped",
        why: expect.stringContaining("changed"),
      },
    ]);
  });

  it("requires the operate permission, and a role that covers the instances' machine", async () => {
    const subjects = await stuckOrders("role", 1);
    const request = { machine: "order", subjects, action: { kind: "cancel" as const } };
    const own = apiWith({ machines: ["order"] });
    const selection = await own.instanceJobs.preview(request);
    const job = await settled(await own.instanceJobs.dryRun(named(selection)));
    expect(await own.replayJobs.items({ id: job.id, which: "all" })).toMatchObject([
      { subject: "role-1" },
    ]);

    const other = apiWith({ machines: ["payment"] });
    const real = { ...named(selection), reason: "r" };
    await expect(other.instanceJobs.preview(request)).rejects.toMatchObject({ code: "FORBIDDEN" });
    await expect(other.instanceJobs.start(real)).rejects.toMatchObject({ code: "FORBIDDEN" });
    await expect(other.replayJobs.get({ id: job.id })).rejects.toMatchObject({ code: "NOT_FOUND" });
    expect(await other.instanceJobs.selection({ id: selection.id })).toBeNull();

    const replayer = apiWith({ permissions: ["view", "dryRun", "replay"] });
    await expect(replayer.replayJobs.start(real)).rejects.toThrow("the selection is of instances");
    await expect(replayer.replayJobs.change({ id: job.id, change: "resume" })).rejects.toThrow(
      "not a job on dead letters",
    );
    const letters = await api().replayJobs.preview({});
    await expect(
      api().instanceJobs.start({ ...named(letters), reason: "r" }),
    ).rejects.toMatchObject({ code: "NOT_FOUND" });
  });

  it("refuses an unknown machine and a mistyped filter", async () => {
    const action = { kind: "cancel" as const };
    await expect(api().instanceJobs.preview({ machine: "nobody", action })).rejects.toThrow(
      "no machine 'nobody'",
    );
    await expect(
      api().instanceJobs.preview({ machine: "order", sate: "open", action } as never),
    ).rejects.toThrow("sate");
  });

  it("migrates instances from the command line", async () => {
    const subjects = await stuckOrders("migrate", 2);
    await engine.stop();
    engine = await startTestEngine(database, orderShop(shop, {}, "2"));
    const cli = (...argv: string[]) => runHere({ DATABASE_URL: database.url }, argv);
    const select = [
      "instances",
      "select",
      "migrate",
      "--machine",
      "order",
      "--chart-version",
      "1",
      "--state",
      "open",
    ];
    expect((await cli(...select, "--event", "x")).stderr).toContain(
      "--event does not apply to migrate",
    );
    const { id, hash, instances } = JSON.parse(
      (await cli(...select, "--subjects", subjects.join(), "--to", "2", "--json")).stdout,
    );
    expect(instances).toBe(2);
    const run = await cli(
      "replay-job",
      "start",
      id,
      "--hash",
      hash,
      "--no-dry-run",
      "--yes",
      "--reason",
      "v2",
      "--wait",
      "1m",
    );
    expect(run).toMatchObject({ code: 0, stdout: expect.stringContaining("2 (machine order)") });
    const { rows } = await api().instances.list({ filter: { machine: "order", version: "2" } });
    expect(rows.map(({ subject }) => subject).sort()).toEqual(subjects);
  });
});

describe("retrying a replay job", () => {
  it("selects only the dead letters that failed in that job and are still open", async () => {
    await stuckOrders("retry", 3);
    const all = await api().replayJobs.preview({ q: "retry" });
    const job = await api().replayJobs.start({ ...named(all), canary: 1, reason: "too early" });
    expect(await settled(job)).toMatchObject({ state: "paused", failed: 1, waiting: 2 });
    const failed = await api().replayJobs.selectFailed({ id: job.id });
    const [item] = await api().replayJobs.items({ id: job.id, which: "failed" });
    expect(await api().replayJobs.selection(failed)).toMatchObject({
      letters: 1,
      sample: [{ id: item?.letterId }],
    });
    await expect(
      apiWith({ machines: ["order"] }).replayJobs.selectFailed({ id: job.id }),
    ).rejects.toMatchObject({ code: "FORBIDDEN" });
    expect(await api().replayJobs.leftToRetry({ id: job.id })).toBe(1);
    shop.cardIsDown = false;
    const retry = await api().replayJobs.start({
      ...named(failed),
      reason: "the card service is back",
    });
    expect(await settled(retry)).toMatchObject({ state: "done", succeeded: 1 });
    expect(await api().replayJobs.selectFailed({ id: job.id })).toMatchObject({ letters: 0 });
    expect(await api().replayJobs.leftToRetry({ id: job.id })).toBe(0);
  });
});
