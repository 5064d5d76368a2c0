import {
  type Client,
  createClient,
  defineProject,
  defineSaga,
  type Engine,
  NonRetryableError,
} from "@sagascope/core";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runHere } from "../../../../worker/src/cli/testing/run-here.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { actorAs, callerAs } from "./testing/caller-as.ts";

const reason = "the customer cancelled";
const REAL = ["--no-dry-run", "--yes", "--reason", reason];
/** The compensations that have succeeded, as `subject step`. */
const books: string[] = [];

/** The bank refuses to refund a subject that ends in `-closed`. */
const step = (name: string) => ({
  invoke: async () => name,
  async compensate({ context: { input } }: { context: { input: { subject: string } } }) {
    if (input.subject.endsWith("-closed")) throw new NonRetryableError("account closed");
    books.push(`${input.subject} ${name}`);
  },
});
const booking = defineSaga<{ subject: string }>("booking")
  .step("hotel", step("hotel"))
  .step("charge", step("charge"))
  .machine();
const waiting = defineSaga<{ subject: string }>("waiting")
  .waitFor("paid", { event: "PAID", timeoutMs: 3_600_000 })
  .machine();
const deposit = defineSaga<{ subject: string }>("deposit")
  .step("charge", step("charge"))
  .waitFor("signed", { event: "SIGNED", timeoutMs: 3_600_000 })
  .machine();

let database: WebTestDatabase;
let engine: Engine;
let client: Client;
const api = () => callerAs("responder", database);
const cli = (...argv: string[]) => runHere({ DATABASE_URL: database.url }, argv);
const booksOf = (prefix: string) => books.filter((line) => line.startsWith(prefix));

beforeAll(async () => {
  database = await openTestDatabase();
  engine = await startTestEngine(
    database,
    defineProject({ name: "shop", machines: [booking, waiting, deposit] }),
  );
  client = createClient({ databaseUrl: database.url });
});
afterAll(async () => {
  await client.close();
  await engine.stop();
  await database.drop();
});

async function complete(...subjects: string[]): Promise<void> {
  for (const subject of subjects) await client.start("booking", subject, { subject });
  const where = { subject: { in: subjects }, phase: "completed" };
  await eventually(
    "the bookings",
    async () => (await database.prisma.instance.count({ where })) === subjects.length,
  );
}

const age = (subject: string) =>
  database.pool.query(
    "UPDATE sagascope.instance SET finished_at = finished_at - interval '2 days' WHERE subject = $1",
    [subject],
  );

const stopped = (id: string) =>
  eventually("the job to stop", async () => {
    const job = await api().replayJobs.get({ id });
    return job.state !== "running" && job.open === 0 ? job : undefined;
  });

describe("an operator's undo of one saga", () => {
  it("names the compensations in its dry run, runs them, and leaves a page that says who undid it and why", async () => {
    await complete("one");
    const key = { machineId: "booking", subject: "one" };
    const limited = callerAs("responder", {
      ...database,
      actor: { ...actorAs("responder"), machines: ["waiting"] },
    });
    await expect(limited.operations.undo(key)).rejects.toMatchObject({ code: "FORBIDDEN" });
    const { report } = await api().operations.undo(key);
    expect(report?.checks.map(({ detail }) => detail)).toContain(
      "compensates 'charge', then 'hotel'",
    );
    expect(booksOf("one")).toEqual([]);

    const { commandId: id } = await api().operations.undo({ ...key, dryRun: false, reason });
    await eventually(
      "the undo",
      async () => (await api().operations.command({ id })).repair?.status === "succeeded",
    );
    expect(booksOf("one")).toEqual(["one charge", "one hotel"]);
    expect(await api().instances.get(key)).toMatchObject({
      shownStatus: "cancelled",
      undo: { reason },
    });
    expect((await api().instances.history(key)).steps).toContainEqual(
      expect.objectContaining({ event: "sagascope.undo", actor: "ada@example.com" }),
    );
    expect(
      (await api().instances.saga(key))?.steps.map(({ effects }) => effects[0]?.effect),
    ).toEqual(["undone", "undone"]);
    expect((await cli("instances", "show", "one")).stdout).toContain(
      "booking completed, but was then undone",
    );
  });

  it("needs --force after its window, and the CLI exits with the result of the compensations", async () => {
    await complete("late", "late-closed");
    await age("late");
    expect(await cli("instances", "undo", "late", ...REAL)).toMatchObject({ code: 2 });
    const forced = await cli("instances", "undo", "late", "--force", ...REAL);
    expect(forced.stdout).toContain("the undo of booking/late succeeded");
    const failed = await cli("instances", "undo", "late-closed", ...REAL);
    expect(failed).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/was being undone, and the compensation of charge failed/),
    });
    expect(booksOf("late")).toEqual(["late charge", "late hotel"]);
  });
});

describe("the CLI after an undo", () => {
  it("does not call it a failure, and refuses a second undo once, with the cause", async () => {
    await complete("twice");
    const first = await cli("instances", "undo", "twice", ...REAL);
    expect(first.code).toBe(0);
    expect(first.stdout).not.toMatch(/failed|cancellation:/);
    expect((await cli("instances", "list")).stdout).toMatch(/twice +- +cancelled/);
    const { stdout, stderr } = await cli("instances", "undo", "twice", ...REAL);
    expect(`${stdout}${stderr}`.match(/the saga was already undone/g)).toHaveLength(1);
  });
});

describe("a step that was recorded as undone by hand", () => {
  const record = async (subject: string, entry: string, why = reason) => {
    const options = ["--entry", entry, "--answer", "undone", ...REAL.slice(0, -1), why];
    expect(await cli("instances", "record", subject, ...options)).toMatchObject({ code: 0 });
  };

  it("is in a completed saga's diagnosis, with the other steps and their undo", async () => {
    await complete("refunded");
    await record("refunded", "charge");
    const { stdout } = await cli("diagnose", "refunded");
    expect(stdout).toContain("Recorded as undone by hand: charge. Still in effect: hotel.");
    expect(stdout).toMatch(/only its other steps.*instances undo/);
    expect(stdout).not.toContain("Nothing needs to be done");
  });

  it("is in a running saga's diagnosis at once", async () => {
    await client.start("deposit", "unsigned", { subject: "unsigned" });
    await eventually("its wait", async () => {
      const row = await database.prisma.instance.findFirst({ where: { subject: "unsigned" } });
      return row?.states.join().includes("signed");
    });
    await record("unsigned", "charge");
    expect((await cli("diagnose", "unsigned")).stdout).toContain(
      "Recorded as undone by hand: charge. The saga will start no further step.",
    );
  });

  it("loses a reason that mentions an erased customer, and keeps the rest", async () => {
    await complete("zelda-17", "neighbour");
    await record("neighbour", "charge", 'mixed up with "zelda-17" \\ sorry');
    await record("neighbour", "hotel", "released by phone \\u0000");
    const plan = JSON.parse((await cli("erase", "dry-run", "zelda-17", "--json")).stdout);
    const erased = await cli("erase", "run", plan.id, "--hash", plan.hash, ...REAL.slice(1));
    expect(erased).toMatchObject({ code: 0 });
    const { stdout } = await cli("instances", "show", "neighbour");
    expect(stdout).not.toContain("zelda");
    expect(stdout).toMatch(/^charge was recorded as undone .*erased/m);
    expect(stdout).toContain("released by phone \\u0000");
  });
});

describe("a bulk undo", () => {
  it("names the given subjects that it leaves out, and fails if it selects none", async () => {
    await complete("named");
    const select = (subjects: string) =>
      cli("instances", "select", "undo", "--machine", "booking", "--subjects", subjects);
    expect(await select("named,nope")).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^left out +nope \(/m),
    });
    const none = await select("nope");
    expect(none.code).not.toBe(0);
    expect(none.stdout).not.toContain("replay-job start");
    const filter = { machine: "booking", subjects: ["named", "nope"] };
    expect(await api().instanceJobs.preview({ ...filter, action: { kind: "undo" } })).toMatchObject(
      {
        unselected: ["nope"],
      },
    );
  });

  it("selects only completed sagas, in the console and the CLI", async () => {
    await client.start("waiting", "running", { subject: "running" });
    await eventually("its start", () =>
      database.prisma.instance.findFirst({ where: { subject: "running" } }),
    );
    await complete("done");
    for (const [machine, subject, instances] of [
      ["waiting", "running", 0],
      ["booking", "done", 1],
    ] as const) {
      const filter = { machine, subjects: [subject] };
      expect(
        await api().instanceJobs.preview({ ...filter, action: { kind: "undo" } }),
      ).toMatchObject({ instances });
      const { stdout } = await cli(
        "instances",
        "select",
        "undo",
        "--machine",
        machine,
        "--subjects",
        subject,
        "--json",
      );
      expect(JSON.parse(stdout)).toMatchObject({ instances });
    }
  });

  it("gives a refused saga no place in its canary, pauses if a compensation fails, and reports both", async () => {
    await complete("bulk-1", "bulk-2-closed", "bulk-3");
    await age("bulk-1");
    const { id: selectionId, hash } = await api().instanceJobs.preview({
      machine: "booking",
      q: "bulk-",
      action: { kind: "undo" },
    });
    const dry = await stopped((await api().instanceJobs.dryRun({ selectionId, hash })).id);
    expect(dry.outcomes).toEqual({ refused: 1, processed: 2 });

    const { id } = await api().instanceJobs.start({ selectionId, hash, reason, canary: 1 });
    expect(await stopped(id)).toMatchObject({
      state: "paused",
      outcomes: { refused: 1, compensation_failed: 1 },
    });
    expect(booksOf("bulk")).toEqual([]);
    await api().instanceJobs.change({ id, change: "resume", reason });
    expect(await stopped(id)).toMatchObject({ state: "done", succeeded: 1, failed: 2 });
    expect(booksOf("bulk")).toEqual(["bulk-3 charge", "bulk-3 hotel"]);
    expect(await api().replayJobs.items({ id, which: "failed" })).toMatchObject([
      { subject: "bulk-1", why: expect.stringContaining("completed more than") },
      { subject: "bulk-2-closed", why: expect.stringContaining("account closed") },
    ]);
  });

  it("is not stored, nor is a single undo, while workers of the previous release may run", async () => {
    await complete("early");
    await database.pool.query(
      "CREATE OR REPLACE VIEW sagascope.oldest_release AS SELECT '0.11.0'::text AS release",
    );
    const advice = "migrate --require 0.12.0";
    await expect(
      api().instanceJobs.preview({ machine: "booking", action: { kind: "undo" } }),
    ).rejects.toThrow(advice);
    await expect(api().operations.undo({ machineId: "booking", subject: "early" })).rejects.toThrow(
      advice,
    );
  });
});
