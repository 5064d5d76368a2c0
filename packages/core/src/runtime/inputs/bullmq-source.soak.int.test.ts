import { FlowProducer, type Job, type JobsOptions, Queue, Worker } from "bullmq";
import { afterAll, beforeAll, describe, expect, it, type TestContext } from "vitest";
import { bullMqDeadLetters } from "../../brokers/bullmq/bullmq-dead-letters.ts";
import type { DeadLetterAdapter } from "../../brokers/dead-letter-queue.ts";
import { unsealLetter } from "../../stores/postgres/dead-letters/unseal-letter.ts";
import { uniqueName } from "../../testing/fixtures/failing-services/bodies.ts";
import { opsProject } from "../../testing/fixtures/failing-services/ops-project.ts";
import {
  auditOf,
  failOnce,
  removeMessageKeys,
  replayAll,
} from "../../testing/fixtures/failing-services/related-letters.ts";
import {
  isServerMissing,
  TEST_REDIS_URL as url,
} from "../../testing/fixtures/network/test-servers.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { eventually, TEST_SEAL_KEYS } from "../../testing/fixtures/postgres/test-engine.ts";

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

const connection = { url };

/** A queue whose worker fails every job until `isBroken` is cleared, and a project that imports from it. */
function startService(context: TestContext, before: (job: Job) => Promise<void> = async () => {}) {
  const queue = new Queue(uniqueName(), { connection });
  const state = { isBroken: true, runs: 0, handled: [] as string[] };
  const handle = async (job: Job) => {
    state.runs += 1;
    await before(job);
    if (state.isBroken) throw new Error("storage timed out");
    state.handled.push(job.name);
  };
  const worker = new Worker(queue.name, handle, { connection });
  context.onTestFinished(async () => {
    await worker.close();
    await queue.obliterate({ force: true });
    await queue.close();
  });
  const untilFailed = (count: number) =>
    eventually(`${count} failed jobs`, async () => (await queue.getFailedCount()) === count);
  return {
    queue,
    state,
    untilFailed,
    ops: opsProject(database, context),
    source: { url, queue: queue.name },
    async fail(name: string, options?: JobsOptions) {
      const failed = await queue.getFailedCount();
      const job = await queue.add(name, { page: 0, password: "hunter22" }, options);
      await untilFailed(failed + 1);
      return job;
    },
    /** Create a failed flow of three jobs, in which `notify` depends on `ship`, which depends on `charge`. */
    async failFlow() {
      const flows = new FlowProducer({ connection });
      const child = { queueName: queue.name, opts: { failParentOnFailure: true } };
      const children = [{ ...child, name: "ship", children: [{ ...child, name: "charge" }] }];
      const flow = await flows.add({ name: "notify", queueName: queue.name, children });
      await flows.close();
      await untilFailed(3);
      return flow;
    },
  };
}

describe.skipIf(await isServerMissing(url))("a BullMQ source", () => {
  it.for(["notify ship charge", "charge ship notify", "ship charge notify", "in bulk"])(
    "runs a failed flow's child jobs before their parents, whatever the replay order (%s)",
    async (order, context) => {
      const { ops, source, state, failFlow } = startService(context);
      await failFlow();
      await ops.start(source);
      const letters = await ops.letters(3);
      const idOf = (name: string) => letters.find((row) => row.event_type === name).id;
      expect((await ops.act(idOf("ship"), true)).warnings).toEqual(
        expect.arrayContaining([
          expect.stringMatching(
            /only after its failed children complete: replay job '[\w-]+' of queue '[\w-]+' too/,
          ),
          expect.stringMatching(
            /its parent has failed as well: replay job '[\w-]+' of queue '[\w-]+' too/,
          ),
        ]),
      );
      state.isBroken = false;
      if (order === "in bulk") await replayAll(ops);
      else for (const name of order.split(" ")) await ops.act(idOf(name));
      await eventually("the flow", async () => state.handled.length === 3);
      expect(state.handled).toEqual(["charge", "ship", "notify"]);
      expect(await ops.rows()).toMatchObject(Array(3).fill({ resolution: "replayed" }));
    },
  );

  it("reopens the dead letters of parent jobs, without running the jobs, if their child fails again", async (context) => {
    const { ops, source, state, failFlow } = startService(context);
    await failFlow();
    await ops.start(source);
    const letters = await ops.letters(3);
    for (const name of ["notify", "ship", "charge"])
      await ops.act(letters.find((row) => row.event_type === name).id);
    expect(await ops.letters(3, 6)).toMatchObject(Array(3).fill({ resolved_at: null }));
    expect(state.runs).toBe(2);
  });

  it("refuses to replay a parent job whose failed child was removed", async (context) => {
    const { ops, source, queue, failFlow } = startService(context);
    const flow = await failFlow();
    await queue.remove(flow.children?.[0]?.children?.[0]?.job.id ?? "");
    await ops.start(source);
    const ship = (await ops.letters(2)).find(
      (row) => row.envelope_id === flow.children?.[0]?.job.id,
    );
    expect((await ops.act(ship.id)).refusals).toEqual([expect.stringContaining("were removed")]);
  });

  it("resolves a dead letter, once, only if another tool retried or removed its job while no worker was running", async (context) => {
    const { ops, source, queue, state, fail } = startService(context);
    const retried = [await fail("kept"), await fail("deleted", { removeOnComplete: true })];
    const removed = [await fail("removed"), await fail("replaced", { jobId: "order-1" })];
    await fail("failed");
    const importing = await ops.start(source);
    await ops.letters(5);
    await importing.stop();
    state.isBroken = false;
    for (const job of retried) await job.retry();
    for (const job of removed) await job.remove();
    await queue.add("other", {}, { jobId: "order-1" });
    await eventually("the jobs", async () => (await queue.getCompletedCount()) === 2);
    const isClosed = `NEW.resolved_at IS NOT NULL AND NEW.project = '${ops.project}'`;
    const hasFailed = await failOnce(database.pool, "dead_letter", "fail_closing", isClosed);
    await Promise.all([ops.start(source), ops.start(source)]);
    await eventually("the resolutions", async () =>
      (await ops.rows()).some((row) => row.resolution),
    );
    const rows = await ops.rows();
    expect(Object.fromEntries(rows.map((row) => [row.event_type, row.resolution]))).toEqual({
      kept: "retried elsewhere",
      deleted: "retried elsewhere",
      removed: "removed elsewhere",
      replaced: "removed elsewhere",
      failed: null,
    });
    for (const { id, resolution: outcome } of rows)
      expect(await auditOf(ops, id)).toMatchObject(
        outcome ? [{ actor: "sagascope", outcome }] : [],
      );
    expect(await hasFailed()).toBe(true);
  });

  it("reopens the dead letter of a job that was retried elsewhere and fails again", async (context) => {
    const { ops, source, queue, fail } = startService(context);
    const job = await fail("export");
    await ops.start(source);
    const [{ id }] = await ops.letters(1);
    await queue.pause();
    await job.retry();
    await eventually(
      "the resolution",
      async () => (await ops.rows())[0].resolution === "retried elsewhere",
    );
    await queue.resume();
    expect(await ops.letters(1, 2)).toMatchObject([{ id, resolved_at: null }]);
  });

  it("does not mistake its own replay for another tool's retry", async (context) => {
    const { ops, source, state, fail } = startService(context);
    await fail("export");
    let scans = 0;
    const adapter: DeadLetterAdapter = (consumer) => {
      const queue = bullMqDeadLetters(source)(consumer);
      return {
        ...queue,
        async findStates(messages) {
          const states = (await queue.findStates?.(messages)) ?? [];
          if (states[0] === "retried") scans += 1;
          return states;
        },
        async planReplay(...args) {
          const plan = await queue.planReplay(...args);
          const scanned = () => eventually("two scans", async () => scans >= 2);
          return { ...plan, send: async () => void (await plan.send().then(scanned)) };
        },
      };
    };
    await ops.start({ adapter });
    const [{ id }] = await ops.letters(1);
    state.isBroken = false;
    await ops.act(id);
    expect(await ops.rows()).toMatchObject([{ resolution: "replayed" }]);
  });

  it("keeps one dead letter, with the latest data, for a job that calls updateData, even if Sagascope 0.2.0 imported the job", async (context) => {
    const { ops, source, state, fail } = startService(context, (job) =>
      job.updateData({ ...job.data, page: job.data.page + 1 }),
    );
    await fail("export", { attempts: 3 });
    const importing = await ops.start(source);
    const [{ id }] = await ops.letters(1);
    await importing.stop();
    await removeMessageKeys(ops);
    await ops.start(source);
    await ops.act(id);
    expect(await ops.letters(1, 2)).toMatchObject([
      { id, resolved_at: null, envelope: { body: { page: 6, password: "***" } } },
    ]);
    expect(state.runs).toBe(6);
    expect(
      await unsealLetter(ops.sql, TEST_SEAL_KEYS, { id, actor: "test", reason: "look" }),
    ).toEqual([{ path: "/body/password", value: "hunter22" }]);
    expect((await ops.act(id, true)).warnings.join()).not.toContain("has changed");
  });

  it("does not write edited data to the job until the replay is sent", async (context) => {
    const { source, queue, state, fail } = startService(context);
    const { id = "" } = await fail("export");
    const failedSet = bullMqDeadLetters(source)("test");
    context.onTestFinished(() => failedSet.close());
    const [failed] = await (await failedSet.open()).read(context.signal);
    const edit = (text: string) => {
      const message = {
        headers: {},
        rawHeaders: [],
        properties: {},
        ...failed?.message,
        body: Buffer.from(text),
      };
      return failedSet.planReplay(message, queue.name, "marker", { isEdited: true });
    };
    await expect(edit("{")).rejects.toThrow("must be JSON");
    const plan = await edit('{"page":9}');
    expect((await queue.getJob(id))?.data.page).toBe(0);
    state.isBroken = false;
    await plan.send();
    await eventually("the job", async () => state.handled.length === 1);
    expect((await queue.getJob(id))?.data).toEqual({ page: 9 });
  });
});
