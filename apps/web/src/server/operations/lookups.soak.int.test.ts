import {
  type Client,
  createClient,
  defineProject,
  defineSaga,
  type Engine,
  RetryPolicy,
  sagaBuilder,
} from "@sagascope/core";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { runHere } from "../../../../worker/src/cli/testing/run-here.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { actorAs, callerAs } from "../trpc/testing/caller-as.ts";

const reason = "the bank is back";
const bank = { isDown: true, sent: [] as string[], pending: [] as string[] };

/** During the outage, it applies each call and loses the response. */
async function invoke({ subject }: { subject: string }): Promise<null> {
  bank.sent.push(subject);
  if (bank.isDown) throw Object.assign(new Error("hang up"), { code: "ECONNRESET" });
  return null;
}

async function lookup({ subject }: { subject: string }) {
  if (bank.isDown) throw new Error("search is down");
  if (bank.pending.includes(subject)) return { found: "pending" } as const;
  return subject.startsWith("unseen")
    ? ({ found: "nothing" } as const)
    : ({ found: "applied", result: null } as const);
}

const retry = new RetryPolicy({ maxAttempts: 1 });
const machines = [
  sagaBuilder("asking")
    .step("charge", { invoke, lookup, compensate: async () => null })
    .machine(),
  defineSaga("plain").step("charge", { invoke, retry }).machine(),
  defineSaga("expiring").step("charge", { invoke, retry, keyLifetimeMs: 3_600_000 }).machine(),
];
const SUBJECTS = {
  asking: ["one", "many", "unseen"],
  plain: ["old", "new"],
  expiring: ["expired"],
};

let database: WebTestDatabase;
let engine: Engine;
let client: Client;
const api = () => callerAs("responder", database);
const limitedTo = (machine: string) =>
  callerAs("responder", { ...database, actor: { ...actorAs("responder"), machines: [machine] } });
const letterOf = async (subject: string) => ({
  id: (await database.prisma.deadLetter.findFirstOrThrow({ where: { subject } })).id,
});
const sendsOf = (subject: string) => bank.sent.filter((one) => one === subject).length;

async function runJob(machine: string, purpose: "replay" | "lookup", includeOldKeys = false) {
  const { id: selectionId, hash } = await api().replayJobs.preview({ machine, purpose });
  const { id } = await limitedTo(machine).replayJobs.start({
    selectionId,
    hash,
    reason,
    includeOldKeys,
  });
  return finished(machine, id);
}

function finished(machine: string, id: string) {
  return eventually("the job's end", async () => {
    const job = await limitedTo(machine).replayJobs.get({ id });
    return job.state === "done" ? job : undefined;
  });
}

async function partsOf(machine: string) {
  const { incidents } = await api().incidents.list({});
  return incidents.filter(({ consumer }) => consumer === machine).flatMap(({ parts }) => parts);
}

beforeAll(async () => {
  database = await openTestDatabase();
  engine = await startTestEngine(database, defineProject({ name: "shop", machines }));
  client = createClient({ databaseUrl: database.url });
  for (const [machine, subjects] of Object.entries(SUBJECTS))
    for (const subject of subjects) await client.start(machine, subject, {});
  await eventually(
    "six dead letters",
    async () => (await database.prisma.deadLetter.count()) === 6,
  );
  await database.pool.query(
    "UPDATE sagascope.effect SET created_at = created_at - interval '3 days' WHERE subject IN ('old', 'expired')",
  );
  bank.isDown = false;
}, 120_000);
afterAll(async () => {
  await client.close();
  await engine.stop();
  await database.drop();
});

it("asks the provider about one saga and about a group, and then no longer asks whether they took effect", async () => {
  expect(await partsOf("asking")).toMatchObject([{ count: 3, lookup: "open" }]);
  const one = { ...(await letterOf("one")), reason };
  await expect(limitedTo("plain").deadLetters.lookup(one)).rejects.toThrow();
  await expect(callerAs("viewer", database).deadLetters.lookup(one)).rejects.toThrow();
  expect((await api().deadLetters.dryRunLookup(one)).report?.outcome).toBe("retrying");

  const { commandId: id } = await limitedTo("asking").deadLetters.lookup(one);
  await eventually("the finding", async () => {
    return (await api().deadLetters.command({ id })).report?.outcome === "found_applied";
  });
  const job = await runJob("asking", "lookup");

  await expect(limitedTo("plain").replayJobs.get({ id: job.id })).rejects.toThrow();
  expect(job.outcomes).toMatchObject({ found_applied: 1, found_nothing: 1 });
  expect(await partsOf("asking")).toEqual([
    expect.objectContaining({ count: 2, hasSucceeded: true, lookup: undefined }),
    expect.objectContaining({ count: 1, hasSucceeded: undefined, lookup: "found-nothing" }),
  ]);
  expect(SUBJECTS.asking.map(sendsOf)).toEqual([1, 1, 1]);
});

it("a job leaves an old key out, unless it is asked to repeat it", async () => {
  expect(await runJob("plain", "replay")).toMatchObject({ succeeded: 1, outcomes: { old_key: 1 } });
  expect(["old", "new"].map(sendsOf)).toEqual([1, 2]);
  expect(await runJob("plain", "replay", true)).toMatchObject({ letters: 1, succeeded: 1 });
  expect(sendsOf("old")).toBe(2);
});

it("an expired key is sent only after an answer, and never by a job", async () => {
  expect((await runJob("expiring", "replay", true)).outcomes).toEqual({ old_key: 1 });
  const resume = { machineId: "expiring", subject: "expired", dryRun: false, reason };
  expect((await api().operations.resume(resume)).report?.outcome).toBe("refused");
  expect(sendsOf("expired")).toBe(1);
  await api().operations.resume({ ...resume, answer: "no-effect" });
  await client.result("expiring", "expired");
  expect(sendsOf("expired")).toBe(2);
});

/** Look up two lost charges, and select them with the answer that they had no effect. */
async function prepareNoEffect(prefix: string) {
  bank.isDown = true;
  for (const subject of [`${prefix}-1`, `${prefix}-2`]) {
    await client.start("asking", subject, {});
    await eventually("its dead letter", () => letterOf(subject).catch(() => undefined));
  }
  bank.isDown = false;
  await runJob("asking", "lookup");
  const { id, hash } = await api().replayJobs.preview({ q: prefix, purpose: "resolve" });
  const answered = await api().replayJobs.withAnswer({ selectionId: id, answer: "no-effect" });
  return { selectionId: answered.id, hash, reason };
}

async function openSubjects(prefix: string): Promise<readonly string[]> {
  const where = { subject: { startsWith: prefix }, resolvedAt: null };
  return (await database.prisma.deadLetter.findMany({ where })).map(({ subject }) => subject);
}

it.each(["0.8", "0.7"])(
  "a bulk answer skips a call that a later lookup found pending, but not one that is still not found (selected by %s)",
  async (release) => {
    const prefix = `unseen-${release}`;
    const run = await prepareNoEffect(prefix);
    if (release === "0.7")
      await database.pool.query("UPDATE sagascope.letter_selection_item SET evidence = NULL");
    bank.pending.push(`${prefix}-1`);
    await runJob("asking", "lookup");
    const job = await finished("asking", (await api().replayJobs.resolve(run)).id);
    expect(job).toMatchObject({ succeeded: 1, skipped: 1, outcomes: { evidence_changed: 1 } });
    expect(await openSubjects(prefix)).toEqual([`${prefix}-1`]);
  },
);

it("a bulk answer skips a call whose evidence changes between its plan and its commit", async () => {
  const run = await prepareNoEffect("unseen-race");
  const finder = await database.pool.connect();
  onTestFinished(() => finder.release(true));
  await finder.query(
    "BEGIN; UPDATE sagascope.effect SET found = 'pending' WHERE subject = 'unseen-race-1'",
  );
  const { id } = await api().replayJobs.resolve(run);
  await eventually("the commit to wait for the finding", async () => {
    const blocked =
      "SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))";
    return (await finder.query(blocked)).rowCount !== 0;
  });
  await finder.query("COMMIT");
  expect((await finished("asking", id)).outcomes).toEqual({ processed: 1, evidence_changed: 1 });
  expect(await openSubjects("unseen-race")).toEqual(["unseen-race-1"]);
});

it("the approver of a bulk answer gets its members, its dry run and the warnings", async () => {
  bank.pending.push("unseen-ask-1", "unseen-ask-2");
  const run = await prepareNoEffect("unseen-ask");
  const dryRun = await finished("asking", (await api().replayJobs.rehearse(run)).id);
  await callerAs("admin", database).approvals.setRequired({ required: true });
  await expect(api().replayJobs.resolve(run)).rejects.toThrow("needs approval");
  expect(await limitedTo("asking").approvals.list()).toMatchObject([
    { dryRunId: dryRun.id, members: ["unseen-ask-1", "unseen-ask-2"] },
  ]);
  const { stdout } = await runHere({ DATABASE_URL: database.url }, ["approvals", "list"]);
  expect(stdout).toMatch(
    /no-effect.*unseen-ask-1, unseen-ask-2.*2 still pending.*2 passed.*may still finish/s,
  );
  expect(stdout).not.toContain("{");
});
