import {
  type Client,
  createClient,
  defineProject,
  defineSaga,
  type Engine,
  RetryPolicy,
  sagaBuilder,
} from "@sagascope/core";
import { createApiToken, setApprovalRequired } from "@sagascope/core/internal";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPgPool } from "@sagascope/core/postgres";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { runHere } from "../../../../worker/src/cli/testing/run-here.ts";
import { database as processDatabase } from "../database/database.ts";
import { liveHub } from "../live/process-hub.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { callerAs } from "./testing/caller-as.ts";
import { listenTRPC } from "./testing/listen-trpc.ts";

const reason = "the bank is back";
const FAULTS = {
  down: { code: "ECONNREFUSED", isAxiosError: true },
  lost: { code: "ECONNRESET" },
  fatal: { code: "ECONNRESET" },
};
/** The bank does not deduplicate, so its books show every repeated call. */
let bank: { fault?: keyof typeof FAULTS; calls: number; books: string[] };
const call = (name: string) => async () => {
  bank.calls += 1;
  await new Promise((resolve) => setTimeout(resolve, 100));
  if (bank.fault === undefined || bank.fault === "lost") bank.books.push(name);
  if (bank.fault) throw Object.assign(new Error(bank.fault), FAULTS[bank.fault]);
  return null;
};
const step = { invoke: call("charge"), compensate: call("refund") };
async function lookup() {
  if (bank.fault) throw new Error("search is down");
  return { found: "applied", result: null } as const;
}
const once = new RetryPolicy({ maxAttempts: 1 });
const machines = [
  defineSaga("pausing")
    .step("charge", { ...step, retry: once, pauseOn: () => bank.fault !== "fatal" })
    .machine(),
  defineSaga("asking")
    .step("charge", { ...step, lookup, retry: once })
    .machine(),
  sagaBuilder("plain").step("charge", step).machine(),
];
const CASES = {
  replay: ["pausing", "down"],
  resume: ["pausing", "down"],
  restart: ["plain", "down"],
  undo: ["plain", "lost"],
  lookup: ["asking", "lost"],
} as const;
const times = (count: number, name: string) => Array.from({ length: count }, () => name);

let database: WebTestDatabase;
let engine: Engine;
let client: Client;
let web: Awaited<ReturnType<typeof listenTRPC>>;
let modes: Record<"console" | "database", Record<string, string>>;
let incidents = 0;
const api = () => callerAs("responder", database);

beforeAll(async () => {
  database = await openTestDatabase();
  vi.stubEnv("DATABASE_URL", database.url);
  vi.stubEnv("BETTER_AUTH_SECRET", "a secret of a test that is long enough");
  engine = await startTestEngine(database, defineProject({ name: "shop", machines }));
  client = createClient({ databaseUrl: database.url });
  web = await listenTRPC();
  const { token } = await createApiToken(fromPgPool(database.pool), {
    name: "ci",
    scopes: ["operate"],
    createdBy: "test",
  });
  modes = {
    console: { SAGASCOPE_CONSOLE: web.base, SAGASCOPE_TOKEN: token },
    database: { DATABASE_URL: database.url },
  };
}, 120_000);
afterAll(async () => {
  web.server.close();
  await client.close();
  await engine.stop();
  await liveHub().listening.stop();
  await processDatabase().pool.end();
  await database.drop();
});

const stopped = (id: string, states = ["paused", "done"]) =>
  eventually("the job to stop", async () => {
    const job = await api().replayJobs.get({ id });
    return states.includes(job.state) && job.open === 0 ? job : undefined;
  });

/** Six sagas fail, and the books are then cleared. `run` starts jobs on them at once, each with a canary of two. */
async function incident(kind: keyof typeof CASES, fault: keyof typeof FAULTS = CASES[kind][1]) {
  const [machine] = CASES[kind];
  const q = `case${++incidents}-`;
  const where = { subject: { startsWith: q } };
  bank = { fault, calls: 0, books: [] };
  for (let n = 0; n < 6; n += 1) await client.start(machine, q + n, {});
  const { instance, deadLetter } = database.prisma;
  const count = () =>
    kind === "restart"
      ? instance.count({ where: { ...where, status: "done" } })
      : deadLetter.count({ where });
  await eventually("six failures", async () => (await count()) === 6);
  bank = { fault: "down", calls: 0, books: [] };
  const isOfInstances = kind === "resume" || kind === "restart";
  const select = async () =>
    isOfInstances
      ? api().instanceJobs.preview({ machine, q, action: { kind } })
      : api().replayJobs.preview({
          q,
          purpose: kind === "lookup" ? kind : "replay",
          ...(kind === "undo" && { reason: "unknown_outcome" }),
        });
  const start = async ({ id, hash }: { id: string; hash: string }) => {
    const jobs = isOfInstances ? api().instanceJobs : api().replayJobs;
    return stopped((await jobs.start({ selectionId: id, hash, reason, canary: 2 })).id);
  };
  const run = async (jobs: number) =>
    Promise.all((await Promise.all(Array.from({ length: jobs }, select))).map(start));
  return { q, where, run };
}

async function cli(mode: keyof typeof modes, ...argv: string[]) {
  const { code, stdout, stderr } = await runHere(modes[mode], ["replay-job", ...argv, "--json"]);
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout);
}

async function retry(id: string, mode: keyof typeof modes = "console") {
  await cli(mode, "resume", id, "--retry-failed", "--reason", reason);
  return stopped(id);
}

it.each(["replay", "resume", "restart", "undo", "lookup"] as const)(
  "two simultaneous jobs %s each saga once, and neither fails",
  async (kind) => {
    const { run } = await incident(kind);
    bank.fault = undefined;
    for (const { outcomes, ...job } of await run(2))
      expect(job).toMatchObject({
        state: "done",
        failed: 0,
        skipped: outcomes.repaired_elsewhere ?? 0,
      });
    expect(bank.books).toEqual(
      times(kind === "lookup" ? 0 : 6, kind === "undo" ? "refund" : "charge"),
    );
  },
);

it.each(["replay", "resume", "restart"] as const)(
  "two jobs that %s during an outage stop after their canaries, and one closes when the other has retried",
  async (kind) => {
    const { run } = await incident(kind);
    const jobs = await run(2);
    const paused = { state: "paused", why: expect.stringContaining("of the first") };
    expect(jobs).toMatchObject([paused, paused]);
    expect(bank.calls).toBeLessThanOrEqual(4);
    const [first = "", second = ""] = jobs.map(({ id }) => id);
    bank.calls = 0;
    expect(await retry(first, "database")).toMatchObject({ ...paused, failed: 2 });
    expect(bank.calls).toBe(2);
    const audit =
      "SELECT detail FROM sagascope.audit_entry WHERE target = $1 AND outcome = 'running'";
    const { rows } = await database.pool.query(audit, [`replay job ${first}`]);
    expect(rows).toMatchObject([{ detail: { retryFailed: true, retried: 2 } }]);

    bank.fault = undefined;
    expect(await retry(first)).toMatchObject({ state: "done", failed: 0 });
    // The first job has skipped the sagas that the second one restarted.
    if (kind === "restart") await run(1);
    expect((await stopped(second, ["done"])).outcomes).toEqual({ repaired_elsewhere: 6 });
    expect(bank.books).toEqual(times(6, "charge"));
  },
);

it.each([
  ["replay", "down", "fatal"],
  ["restart", "down", "lost"],
] as const)(
  "a %s that becomes an unknown outcome stops the canary, and is never retried",
  async (kind, before, then) => {
    const { run } = await incident(kind, before);
    bank.fault = then;
    const [job] = await run(1);
    expect(job).toMatchObject({ state: "paused", outcomes: { became_unknown: 2 } });
    bank = { calls: 0, books: [] };
    await setApprovalRequired(fromPgPool(database.pool), true, "admin");
    await expect(retry(job?.id ?? "")).rejects.toThrow("before approval was required");
    await setApprovalRequired(fromPgPool(database.pool), false, "admin");
    expect(await retry(job?.id ?? "")).toMatchObject({ state: "done", succeeded: 4, failed: 2 });
    expect(bank.books).toEqual(times(4, "charge"));
  },
);

it.each(["database", "console"] as const)(
  "the CLI gives a bulk answer through the %s, which a simultaneous one does not replace",
  async (mode) => {
    const { q, where } = await incident("undo");
    const starts: string[][] = [];
    for (const answer of ["kept", "undone"]) {
      const { id, hash } = await cli(mode, "preview", "--subject", q, "--answer", answer);
      const start = ["start", id, "--hash", hash, "--wait", "1m"];
      expect(await cli(mode, ...start)).toMatchObject({
        dryRun: true,
        succeeded: 6,
        action: { answer },
      });
      starts.push([...start, "--no-dry-run", "--yes", "--reason", reason]);
    }
    const [kept, undone] = await Promise.all(starts.map((start) => cli(mode, ...start)));
    expect(kept.succeeded + undone.succeeded).toBe(6);
    const letters = await database.prisma.deadLetter.findMany({ where });
    expect(letters.filter(({ resolution }) => resolution?.includes("kept"))).toHaveLength(
      kept.succeeded,
    );
    expect(bank.calls).toBe(0);
  },
);
