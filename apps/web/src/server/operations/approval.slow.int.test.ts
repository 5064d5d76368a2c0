import { defineProject, defineSaga, type Engine, NonRetryableError } from "@sagascope/core";
import { createApiToken } from "@sagascope/core/internal";
import { eventually, publish, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPg } from "@sagascope/core/postgres";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { tablesMentioning } from "../../../../../packages/core/src/testing/fixtures/postgres/tables-mentioning.ts";
import { runHere } from "../../../../worker/src/cli/testing/run-here.ts";
import type { Actor } from "../access/actor.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { orderShop } from "../testing/order-shop.ts";
import { actorAs, callerAs } from "../trpc/testing/caller-as.ts";

let database: WebTestDatabase;
let engine: Engine;

const as = (name: string, more: Partial<Actor> = {}) =>
  callerAs(undefined, {
    ...database,
    actor: { ...actorAs("admin"), id: name, email: `${name}@example.com`, ...more },
  });

beforeAll(async () => {
  database = await openTestDatabase();
  process.env.DATABASE_URL = database.url;
  process.env.BETTER_AUTH_SECRET = "a secret of a test that is long enough";
  engine = await startTestEngine(database, orderShop({ cardIsDown: true }));
  await as("ada").approvals.setRequired({ required: true });
});
afterAll(async () => {
  await engine.stop();
  await database.drop();
});

async function stuckOrder(subject: string): Promise<void> {
  await publish(database.pool, "commands", "place", subject);
  await eventually(
    "a dead letter",
    async () => (await database.prisma.deadLetter.findFirst({ where: { subject } })) ?? undefined,
  );
}

const finished = ({ id }: { readonly id: string }) =>
  eventually("the job's end", async () => {
    const job = await as("ada").replayJobs.get({ id });
    return job.state === "running" || job.open > 0 ? undefined : job;
  });

async function selected(subject: string, purpose: "replay" | "resolve" = "replay") {
  await stuckOrder(subject);
  const { id, hash } = await as("ada").replayJobs.preview({ q: subject, purpose });
  const run = { selectionId: id, hash, reason: "fixed" };
  if (purpose === "replay") await finished(await as("ada").replayJobs.rehearse(run));
  return run;
}

/** The id of the approval request that `attempt` stores instead of starting a job. */
async function requested(attempt: Promise<unknown>): Promise<string> {
  const error = await attempt.catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ cause: { code: "APPROVAL_REQUESTED" } });
  return /request (\S+)/.exec((error as Error).message)?.[1] ?? "";
}

const approval = (id: string) => ({ id, decision: "approved" as const });

it("an approval starts a job only once, only for its requester, and only with the approved selection and options", async () => {
  const run = await selected("once");
  const id = await requested(as("ada").replayJobs.start(run));
  expect(await requested(as("ada").replayJobs.start(run))).toBe(id);
  await as("bob").approvals.decideReplay(approval(id));

  for (const other of [
    { canary: 0 },
    { pauseShare: 1 },
    { canaryWaitMs: 0 },
    { reason: "other" },
    await selected("another"),
  ]) {
    expect(await requested(as("ada").replayJobs.start({ ...run, ...other }))).not.toBe(id);
  }
  await expect(as("ada").replayJobs.start({ ...run, force: true })).rejects.toThrow(
    "finished dry run",
  );
  await requested(as("bob").replayJobs.start(run));
  await requested(as("ada").replayJobs.start({ ...run, requestOnly: true }));

  // Start the job as the console does, with the options stored in the approval request.
  const listed = (await as("ada").approvals.list()).find((each) => each.id === id);
  const job = await finished(await as("ada").replayJobs.start({ ...run, ...listed?.options }));
  expect(job).toMatchObject({ actor: "ada@example.com", approvedBy: "bob@example.com" });
  await expect(as("bob").approvals.decideReplay(approval(id))).rejects.toThrow("already used");
  await expect(as("ada").replayJobs.start(run)).rejects.toThrow("finished dry run");
  const audit = await database.prisma.auditEntry.findMany({
    where: { target: `approval ${id}` },
    orderBy: { seq: "asc" },
  });
  expect(audit).toMatchObject([
    { actor: "ada@example.com", outcome: "requested" },
    { actor: "bob@example.com", outcome: "approved" },
  ]);
});

it("an approver must be a different person who has the action's permission for the affected machines", async () => {
  const id = await requested(as("ada").replayJobs.start(await selected("who")));
  const withToken = async (creator: { userId?: string; parentId?: string }) => {
    const token = await createApiToken(fromPg(database.pool), {
      name: "ci",
      scopes: ["administer"],
      createdBy: "test",
      ...creator,
    });
    return { id: token.id, tokenId: token.id };
  };
  const grandchild = await withToken({ parentId: (await withToken({ userId: "ada" })).id });
  const refusals = [
    [as("ada"), "another person"],
    [as("ci", grandchild), "another person"],
    [as("ci", await withToken({})), "belongs to no user"],
    [as("bob", { permissions: ["view", "resolve"] }), "may not"],
    [as("bob", { machines: ["order"] }), "order only"],
  ] as const;
  for (const [api, problem] of refusals) {
    await expect(api.approvals.decideReplay(approval(id))).rejects.toThrow(problem);
  }
  await expect(as("bob").approvals.decideResolve(approval(id))).rejects.toThrow("no request");
  expect(await as("bob", { machines: ["order"] }).approvals.list()).toEqual([]);
  const limited = as("bob", { machines: ["payment"] });
  expect(await limited.approvals.required()).toBe(true);
  expect(await limited.approvals.list()).toContainEqual(expect.objectContaining({ id, count: 1 }));
  await limited.approvals.decideReplay(approval(id));
});

it.each([{ banned: true }, { role: "viewer" }])(
  "an approved request needs a new approval if the approver is then disabled or demoted (%j)",
  async (change) => {
    const name = `cleo-${Object.keys(change)}`;
    const user = { id: name, name, email: `${name}@example.com`, role: "responder" };
    await database.prisma.user.create({ data: user });
    const run = await selected(name, "resolve");
    const id = await requested(as("ada").replayJobs.resolve(run));
    await as(name).approvals.decideResolve(approval(id));
    await database.prisma.user.update({ where: { id: name }, data: change });

    expect(await requested(as("ada").replayJobs.resolve(run))).toBe(id);
    await database.prisma.user.update({ where: { id: name }, data: { ...user, banned: false } });
    await expect(
      as(name, { machines: ["order"] }).approvals.decideResolve(approval(id)),
    ).rejects.toThrow("order only");
    await as(name, { machines: ["payment"] }).approvals.decideResolve(approval(id));
    const job = await finished(await as("ada").replayJobs.resolve(run));
    expect(job).toMatchObject({ approvedBy: user.email });
  },
);

it("a withdrawn or expired approval does not start a job", async () => {
  const run = await selected("late", "resolve");
  const approved = async () => {
    const id = await requested(as("ada").replayJobs.resolve(run));
    await as("bob").approvals.decideResolve(approval(id));
    return id;
  };
  await as("bob").approvals.decideResolve({ id: await approved(), decision: "rejected" });
  await database.prisma.approval.update({
    where: { id: await approved() },
    data: { expiresAt: new Date(0) },
  });
  await approved();
  await finished(await as("ada").replayJobs.resolve(run));
  await requested(as("ada").replayJobs.resolve(run));
});

it("a bulk job needs approval even when started by the CLI with direct database access or by an older Sagascope version", async () => {
  await stuckOrder("direct");
  const { id, hash } = await as("ada").instanceJobs.preview({
    machine: "order",
    subjects: ["direct"],
    action: { kind: "cancel" },
  });
  const start = () =>
    runHere({ DATABASE_URL: database.url }, [
      "replay-job",
      "start",
      id,
      "--hash",
      hash,
      "--no-dry-run",
      "--yes",
      "--reason",
      "abandoned",
    ]);
  expect(await start()).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("finished dry run"),
  });
  const dryRun = await finished(await as("ada").instanceJobs.dryRun({ selectionId: id, hash }));
  expect(await start()).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("nothing was started"),
  });
  await expect(
    database.pool.query(
      `INSERT INTO sagascope.replay_job (id, selection_no, project, state, dry_run, force, actor, canary, canary_passed, parallel, pause_share, letters)
       SELECT 'old', selection_no, project, 'running', false, false, actor, 0, true, 1, 1, 1 FROM sagascope.replay_job WHERE id = $1`,
      [dryRun.id],
    ),
  ).rejects.toThrow("needs approval");
  const request = await database.prisma.approval.findFirstOrThrow({ where: { targetId: id } });
  await as("bob").approvals.decideOperate(approval(request.id));
  const started = await start();
  expect(started).toMatchObject({ code: 0, stdout: expect.stringMatching(/approved by\s+bob@/) });
});

it("a bulk restart of failed sagas runs only after approval, and only with the approved size of its trial batch (canary)", async () => {
  let calls = 0;
  const saga = defineSaga("booking", {
    startEvent: "BOOK",
  })
    .step("book", {
      async invoke() {
        if (++calls === 1) throw new NonRetryableError("sold out");
      },
    })
    .machine();
  const project = defineProject({
    name: "travel",
    topics: ["bookings", { name: "events", onUnknown: "ignore" }],
    machines: [{ ...saga, services: { book: { attemptsMax: 1 } } }],
    routes: [{ topic: "bookings", type: "BOOK", machine: "booking" }],
  });
  const travel = await startTestEngine(database, project, { timings: { effectLeaseMs: 120_000 } });
  onTestFinished(() => travel.stop());
  await publish(database.pool, "bookings", "BOOK", "trip");
  await eventually(
    "a failed saga",
    async () => (await database.prisma.sagaFailure.findFirst()) ?? undefined,
  );
  const { id, hash } = await as("ada").instanceJobs.preview({
    machine: "booking",
    action: { kind: "restart", repeat: ["book"] },
  });
  const run = { selectionId: id, hash, reason: "seats are back" };
  await expect(as("ada").instanceJobs.start(run)).rejects.toThrow("finished dry run");
  await finished(await as("ada").instanceJobs.dryRun(run));
  const request = approval(await requested(as("ada").instanceJobs.start(run)));
  await expect(as("ada").approvals.decideOperate(request)).rejects.toThrow("another person");
  await as("bob").approvals.decideOperate(request);
  await requested(as("ada").instanceJobs.start({ ...run, canary: 0 }));
  expect(calls).toBe(1);

  expect(await finished(await as("ada").instanceJobs.start(run))).toMatchObject({
    approvedBy: "bob@example.com",
    succeeded: 1,
    outcomes: { completed: 1 },
  });
  expect(calls).toBe(2);
});

it("erasing a subject's data runs only after approval, and also removes the subject from all approval requests", async () => {
  const name = "zebulon-quist";
  await requested(as("ada").replayJobs.start({ ...(await selected(name)), reason: `for ${name}` }));
  const { id, hash } = await as("ada").erasure.dryRun({ subjects: [name], endRunning: true });
  const run = { id, hash, reason: `${name} asked` };
  const request = await requested(as("ada").erasure.run(run));
  expect(await database.prisma.instance.count({ where: { subject: name } })).toBeGreaterThan(0);
  const shownTo = async (api: ReturnType<typeof as>) =>
    (await api.approvals.list()).find((each) => each.id === request);
  expect(await shownTo(callerAs("responder", database))).toBeUndefined();
  await as("bob").approvals.decideErase({ ...approval(request), reason: `${name} is verified` });
  const reason = (await shownTo(as("ada")))?.reason ?? "";
  expect(await as("ada").erasure.run({ ...run, reason })).toMatchObject({ status: "done" });
  expect(await tablesMentioning(database.pool, name)).toEqual([]);
  expect(await database.prisma.auditEntry.findFirst({ where: { action: "erase" } })).toMatchObject({
    detail: { approvedBy: "bob@example.com" },
  });
});

it("with approvals turned off, a job starts at once and an explicit request for approval is refused", async () => {
  await as("ada").approvals.setRequired({ required: false });
  const run = await selected("off", "resolve");
  await expect(as("ada").replayJobs.resolve({ ...run, requestOnly: true })).rejects.toThrow(
    "not required",
  );
  expect(await as("ada").replayJobs.resolve(run)).toMatchObject({ approvedBy: null });
  const audit = await database.prisma.auditEntry.findMany({
    where: { target: "approval setting" },
    orderBy: { seq: "asc" },
  });
  expect(audit.map(({ outcome }) => outcome)).toEqual(["enabled", "disabled"]);
});
