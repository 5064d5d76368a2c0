import {
  type Client,
  createClient,
  defineProject,
  type Engine,
  sagaBuilder,
} from "@sagascope/core";
import { eventually, startTestEngine } from "@sagascope/core/testing";
import { afterAll, beforeAll, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { actorAs, callerAs } from "../trpc/testing/caller-as.ts";

const reason = "the bank is back";
const bank = { isDown: true, sent: [] as string[] };

/** During the outage, it applies each call and loses the response. */
async function invoke({ subject }: { subject: string }): Promise<null> {
  bank.sent.push(subject);
  if (bank.isDown) throw Object.assign(new Error("hang up"), { code: "ECONNRESET" });
  return null;
}

async function lookup({ subject }: { subject: string }) {
  if (bank.isDown) throw new Error("search is down");
  return subject === "unseen"
    ? ({ found: "nothing" } as const)
    : ({ found: "applied", result: null } as const);
}

const pauseOn = "retryable-error";
const machines = [
  sagaBuilder("asking")
    .step("charge", { invoke, lookup, compensate: async () => null })
    .machine(),
  sagaBuilder("plain").step("charge", { invoke, pauseOn }).machine(),
  sagaBuilder("expiring").step("charge", { invoke, pauseOn, keyLifetimeMs: 3_600_000 }).machine(),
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
