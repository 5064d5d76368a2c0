import {
  defineProject,
  defineSaga,
  type Engine,
  NonRetryableError,
  RetryPolicy,
  sagaBuilder,
} from "@sagascope/core";

import { eventually, publish, startTestEngine } from "@sagascope/core/internal/testing";

import { fromPgPool, registerProject } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type {
  Incident,
  Part,
} from "../../../../../../packages/core/src/operations/incidents/incident.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { createCallerFactory } from "../../trpc/init.ts";
import { appRouter } from "../../trpc/router.ts";
import { actorAs, callerAs, contextAs } from "../../trpc/testing/caller-as.ts";

const OUTAGE = ["out-1", "out-2", "out-3"];

/** The bank's books, by idempotency key. */
const bank = {
  isDown: true,
  isLocked: true,
  charges: new Set<string>(),
  duties: new Set<string>(),
};
const failure = (message: string, fields: object): Error =>
  Object.assign(new Error(message), fields);

const customs = defineSaga("customs")
  .step("payDuties", {
    invoke: async ({ idempotencyKey }) => void bank.duties.add(idempotencyKey),
    async compensate({ stepIdempotencyKey = "", subject }) {
      if (bank.isLocked && subject.includes("locked"))
        throw new NonRetryableError("the account is locked");
      bank.duties.delete(stepIdempotencyKey);
    },
  })
  .machine();

const order = sagaBuilder("order", { startEvent: "START" })
  .step("charge", {
    pauseOn: "retryable-error",

    async invoke({ idempotencyKey, subject }) {
      if (subject === "declined") throw new NonRetryableError("card declined");
      if (bank.isDown && /^(out|cancel)/.test(subject))
        throw failure(`bank answered 503 for ${subject}`, { status: 503 });
      bank.charges.add(idempotencyKey);
    },
    compensate: async ({ stepIdempotencyKey = "" }) => void bank.charges.delete(stepIdempotencyKey),
  })
  .step("clear", { invoke: customs, input: () => ({}) })
  .step("ship", {
    retry: new RetryPolicy({ maxAttempts: 2, baseMs: 1 }),
    async invoke({ subject }) {
      if (subject === "locked") throw new NonRetryableError("no pickup slot");
      if (subject.startsWith("lost")) throw failure("socket hang up", { code: "ECONNRESET" });
    },
  })
  .machine();

let database: WebTestDatabase;
let engine: Engine;
const api = () => callerAs("admin", database);
const limitedTo = (machine: string) =>
  createCallerFactory(appRouter)({
    ...contextAs(undefined, database),
    actor: { ...actorAs("admin"), machines: [machine] },
  });
const summarize = (incidents: readonly Incident[]): string[] =>
  incidents
    .map(
      ({ consumer, name, parts }) =>
        `${consumer} ${name}: ${parts.map((part) => `${part.count} ${part.kind === "letters" ? part.work.reason : part.kind}`)}`,
    )
    .sort();
const listed = (expected: readonly string[]) =>
  expect
    .poll(async () => summarize((await api().incidents.list({})).incidents), { timeout: 60_000 })
    .toEqual(expected);
const ended = ({ id }: { readonly id: string }) =>
  eventually("the job's end", async () => {
    const job = await api().replayJobs.get({ id });
    return job.state === "running" || job.open > 0 ? undefined : job;
  });

async function lettersAt(name: string): Promise<Extract<Part, { kind: "letters" }>["filter"]> {
  const part = (await api().incidents.list({})).incidents.find((one) => one.name === name)
    ?.parts[0];
  if (part?.kind !== "letters") throw new Error(`no incident has dead letters of ${name}`);
  return part.filter;
}

beforeAll(async () => {
  database = await openTestDatabase();
  process.env.DATABASE_URL = database.url;
  process.env.BETTER_AUTH_SECRET = "a secret of a test that is long enough";
  const once = { attemptsMax: 1 };
  const project = defineProject({
    name: "shop",
    topics: ["commands", { name: "events", onUnknown: "ignore" }],
    machines: [{ ...order, services: { charge: once, ship: once } }, customs],
    routes: [{ topic: "commands", type: "START", machine: "order" }],
  });
  engine = await startTestEngine(database, project, { timings: { effectLeaseMs: 120_000 } });
  for (const subject of [...OUTAGE, "declined", "locked", "lost-1", "lost-2"])
    await publish(database.pool, "commands", "START", subject);
  await eventually("four grouped failures", async () => {
    const { sagaCount, ungrouped, groups } = await api().failedSagas.groups({});
    return (
      (sagaCount === 4 &&
        ungrouped === 0 &&
        groups.every(({ machineId }) => machineId === "order")) ||
      undefined
    );
  });
});
afterAll(async () => {
  await engine.stop();
  await database.drop();
});

describe("incidents", () => {
  it("have one row for each cause, and each number is the length of its list", async () => {
    await listed([
      "customs payDuties: 1 dead_letter_state",
      "order charge: 3 paused",
      "order ship: 2 unknown_outcome",
    ]);
    const { incidents, quiet, stuckGroups } = await api().incidents.list({});
    expect(summarize(quiet)).toEqual(["order charge: 1 compensated"]);
    expect(incidents.find(({ name }) => name === "ship")?.error).toBe("socket hang up");
    expect(stuckGroups).toMatchObject([{ count: 3, unreported: 0 }]);
    for (const part of [...incidents, ...quiet].flatMap(({ parts }) => parts)) {
      const { rows } = await (part.kind === "letters"
        ? api().deadLetters.list({ filter: part.filter })
        : api().instances.list({ filter: part.filter }));
      expect(rows).toHaveLength(part.count);
    }
  });

  it("show a limited role only its own machines", async () => {
    expect(summarize((await limitedTo("customs").incidents.list({})).incidents)).toEqual([
      "customs payDuties: 1 dead_letter_state",
    ]);
    const { incidents } = await limitedTo("order").incidents.list({});
    expect(summarize(incidents)).toContainEqual(
      expect.stringMatching(/^order (payDuties|clear): 1 /),
    );
    expect(incidents.map(({ consumer }) => consumer)).not.toContain("customs");
  });

  it("keep a paused job in sight, and are repaired by a job that names their cause", async () => {
    const start = async (canary: number) => {
      const { id: selectionId, hash } = await api().replayJobs.preview(await lettersAt("charge"));
      const dryRun = await ended(await api().replayJobs.rehearse({ selectionId, hash }));
      const { calls } = await api().replayJobs.summary(dryRun);
      expect(calls).toEqual([{ name: "charge", count: 3 }]);
      return ended(
        await api().replayJobs.start({ selectionId, hash, canary, reason: "the bank is back" }),
      );
    };
    const paused = await start(1);
    expect((await api().incidents.list({})).jobs).toMatchObject([
      { id: paused.id, state: "paused" },
    ]);
    await api().replayJobs.change({ id: paused.id, change: "cancel", reason: "too early" });
    bank.isDown = false;
    expect(await start(1)).toMatchObject({
      succeeded: 3,
      action: {
        work: {
          name: "charge",
          cause: { error: "bank answered 503 for <id>" },
        },
      },
    });
    expect([...bank.charges].map((key) => key.split("/")[1]).sort()).toEqual(["locked", ...OUTAGE]);
    expect(await api().replayJobs.list({ only: "real" })).toHaveLength(2);
  });

  it("of unknown outcomes are resolved in bulk with an answer, and then need nobody", async () => {
    const all = await api().replayJobs.preview({
      ...(await lettersAt("ship")),
      purpose: "resolve",
    });
    const { id: selectionId } = await api().replayJobs.withAnswer({
      selectionId: all.id,
      answer: "no-effect",
    });
    const frozen = { selectionId, hash: all.hash };
    expect(await ended(await api().replayJobs.rehearse(frozen))).toMatchObject({ succeeded: 2 });
    const resolutions = async () =>
      (await database.prisma.deadLetter.findMany({ where: { reason: "unknown_outcome" } })).map(
        ({ resolution }) => resolution,
      );
    expect(await resolutions()).toEqual([null, null]);
    await ended(await api().replayJobs.resolve({ ...frozen, reason: "the carrier has neither" }));
    expect(await resolutions()).toEqual(["resolved as no effect", "resolved as no effect"]);
    expect(summarize((await api().incidents.list({})).quiet)).toContain(
      "order ship: 2 compensated",
    );
  });

  it("of a child's compensation are retried, and the parent shows each attempt with its own result", async () => {
    const retry = async (reason: string) => {
      const { machine, cause } = await lettersAt("payDuties");
      const { id, hash } = await api().instanceJobs.preview({
        machine,
        cause,
        phase: "failed",
        action: { kind: "resume" },
      });
      return ended(await api().instanceJobs.start({ selectionId: id, hash, reason }));
    };
    expect(await retry("a first try")).toMatchObject({
      failed: 1,
      filter: { failedCompensation: "payDuties", failedWith: "the account is locked" },
    });
    bank.isLocked = false;
    await retry("it is unlocked");
    await listed([]);
    expect([...bank.charges, ...bank.duties].filter((key) => key.includes("locked"))).toEqual([]);
    const action = "Retry the compensation of payDuties in customs";
    expect(await api().subjects.attempts({ subject: "locked" })).toMatchObject([
      { action, reason: "it is unlocked", result: "applied" },
      { action, reason: "a first try", result: "did not succeed (the account is locked)" },
    ]);
    const { rows } = await api().audit.list({ filter: { q: "locked", action: "resume" } });
    expect(rows.filter(({ reason }) => reason === "a first try")).toContainEqual(
      expect.objectContaining({ actionName: "Retry the compensation of payDuties" }),
    );
    const { entries } = await api().subjects.timeline({ subject: "locked" });
    expect(entries.filter(({ kind }) => kind === "action").map(({ detail }) => detail)).toEqual([
      "“a first try”",
      "“it is unlocked”",
    ]);
    expect(await limitedTo("order").subjects.attempts({ subject: "locked" })).toEqual([]);
  });
});

it("a cancellation that waits for a paused step is reported as recorded, without the step's old error", async () => {
  bank.isDown = true;
  await publish(database.pool, "commands", "START", "cancel-1");
  await listed(["order charge: 1 paused"]);
  const { commandId: id } = await api().operations.compensate({
    machineId: "order",
    subject: "cancel-1",
    dryRun: false,
    reason: "by phone",
  });
  const repair = await eventually("the result", async () => {
    const found = (await api().operations.command({ id })).repair;
    return found?.status === "running" ? undefined : found;
  });
  expect(repair).toEqual({
    status: "failed",
    isDeferred: true,
    detail: expect.stringContaining("is recorded"),
  });
});

it("the timeline of a step that was called once shows no retry", async () => {
  const { entries } = await api().subjects.timeline({ subject: "locked" });
  const steps = entries
    .filter(({ kind }) => kind === "step")
    .map(({ title, detail }) => `${title} ${detail}`);
  expect(steps).toContain("→ undo clear on ship failed");
  expect(steps.join()).not.toMatch(/retry ship|backoff/);
});

it("gives the fix for the events of a shared topic, but not for a mistyped event", async () => {
  const routes = [{ topic: "commands", type: "MAIL", machine: "mail", event: "sagascope.start" }];
  const machines = [
    defineSaga("mail")
      .step("send", { invoke: async () => 1 })
      .machine(),
  ];
  await registerProject(
    fromPgPool(database.pool),
    defineProject({ name: "post", machines, routes }),
  );
  for (const type of ["MAIL", "STRAT"]) await publish(database.pool, "commands", type, "shared-1");
  const lines = async () =>
    (await api().incidents.list({})).incidents
      .flatMap(({ parts }) => parts)
      .flatMap((part) =>
        part.kind === "letters" && part.work.reason === "unknown_event"
          ? [[part.work.name, part.sharedTopic?.line]]
          : [],
      )
      .sort();
  await expect.poll(lines, { timeout: 60_000 }).toEqual([
    [
      "MAIL",
      'topics: [{ name: "commands", onUnknown: "ignore" }, { name: "events", onUnknown: "ignore" }],',
    ],
    ["STRAT", undefined],
  ]);
});
