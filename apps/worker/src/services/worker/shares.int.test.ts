import {
  createClient,
  createEnvelope,
  defineProject,
  defineSaga,
  NonRetryableError,
  PendingError,
  type Project,
  readEnvelope,
  silentLogger,
} from "@sagascope/core";
import { actOnSchedule, listLimits, listSchedules } from "@sagascope/core/internal";
import { shareOf } from "@sagascope/core/internal/share";
import { createTestDatabase } from "@sagascope/core/internal/testing";
import { fromPgPool, publishEvents, registerProject } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { runHere } from "../../cli/testing/run-here.ts";
import { createOperator, startWorker, type Worker } from "../../index.ts";

type Database = Awaited<ReturnType<typeof createTestDatabase>>;

const WAIT = { timeout: 60_000 };
const subjectsOf = (share: number, prefix: string) =>
  Array.from({ length: 20 }, (_, at) => `${prefix}-${at}`).filter(
    (one) => shareOf(one, 2) === share,
  );

const start = (project: Project, { url }: Database, share?: string) =>
  startWorker(project, { databaseUrl: url, share, logger: silentLogger, env: {} });
const rowsOf = async ({ pool }: Database, text: string) => (await pool.query(text)).rows;

describe("two shares", () => {
  const reports: string[] = [];
  const payment = defineSaga<{ isDeclined?: boolean }>("payment")
    .request("charge", {
      service: "bank",
      command: "bank.charge",
      success: "bank.charged",
      failure: "bank.declined",
      timeoutMs: 60_000,
      compensate: { command: "bank.refund", success: "bank.refunded" },
    })
    .machine();
  const order = defineSaga<{ isOutOfStock?: boolean }>("order")
    .step("pay", { invoke: payment, input: () => ({}) })
    .step("ship", {
      limit: { concurrency: 5 },
      async invoke({ context }) {
        if (context.input.isOutOfStock) throw new NonRetryableError("out of stock");
      },
    })
    .machine();
  const report = defineSaga("report")
    .step("write", { invoke: async ({ subject }) => void reports.push(subject) })
    .machine();
  const paid = new Set<string>();
  const debit = defineSaga("debit")
    .step("charge", {
      pendingMs: 86_400_000,
      invoke: ({ subject }): Promise<string> => Promise.reject(new PendingError({ subject })),
      lookup: async ({ subject }) =>
        paid.has(subject) ? { found: "applied", result: subject } : { found: "pending" },
    })
    .machine();
  /** Copies only the documented attributes, and sends the reply to the share of its subject. */
  const bank = async ({ envelope }: { readonly envelope: string }) => {
    const { type, subject = "", extensions } = readEnvelope(envelope);
    const reply = createEnvelope({
      source: "bank",
      type: type === "bank.charge" ? "bank.charged" : "bank.refunded",
      subject,
      extensions: { requestid: extensions.requestid },
    });
    await publish(shareOf(subject, 2), reply);
  };
  const project = defineProject({
    name: "shop",
    topics: ["events", "shop.commands"],
    machines: [order, payment, report, debit],
    relays: [
      { name: "bank", topic: "events", types: ["bank.charge", "bank.refund"], publish: bank },
    ],
    schedules: [{ name: "report", cron: "* * * * * *", machine: "report" }],
  });
  let databases: readonly [Database, Database];
  let workers: Worker[];
  let both: ReturnType<typeof createClient>;
  const publish = (share: number, envelope: ReturnType<typeof createEnvelope>) =>
    publishEvents(fromPgPool((databases[share - 1] as Database).pool), {
      topic: "shop.commands",
      envelopes: [envelope],
      direction: "received",
    });

  beforeAll(async () => {
    databases = [await createTestDatabase(), await createTestDatabase()];
    workers = await Promise.all(databases.map((one, at) => start(project, one, `${at + 1}/2`)));
    both = createClient({ databases: [databases[0].url, { worker: workers[1] as Worker }] });
  });
  afterAll(async () => {
    await both.close();
    await Promise.all(workers.map((worker) => worker.stop()));
    await Promise.all(databases.map((database) => database.drop()));
  });

  it("a family runs and compensates in its root's database, and a client of both finds each member", async () => {
    const subjects = [1, 2].flatMap((share) =>
      subjectsOf(share, "заказ").slice(0, 2).concat(subjectsOf(share, "o").slice(0, 4)),
    );
    const outcomes = await Promise.all(
      subjects.map(async (subject, at) => {
        await both.start(order, subject, { isOutOfStock: at % 2 === 1 });
        await both.result(order, subject).catch(() => undefined);
        const entry = (await both.get(order, subject))?.ledger?.[0];
        const child = entry?.child?.subject ?? "";
        expect(shareOf(child, 2)).toBe(shareOf(subject, 2));
        return [entry?.state, (await both.get(payment, child))?.status];
      }),
    );
    expect(outcomes).toEqual(
      subjects.map((_, at) => (at % 2 ? ["undone", "cancelled"] : ["applied", "done"])),
    );
    for (const database of databases)
      expect(await rowsOf(database, "SELECT reason FROM sagascope.dead_letter")).toEqual([]);
  });

  it("a client of both reports and wakes a pending call in its owner's database", async () => {
    for (const [at, database] of databases.entries()) {
      const [subject = ""] = subjectsOf(at + 1, "debit");
      const step = () => both.step(debit, subject, "charge");
      await both.start(debit, subject, {});
      expect(await step()).toMatchObject({ status: "pending", data: { subject } });
      paid.add(subject);
      await both.wake(debit, subject);
      expect(await step()).toEqual({ status: "succeeded", result: subject });
      const debits = "SELECT subject FROM sagascope.instance WHERE machine_id = 'debit'";
      expect(await rowsOf(database, debits)).toEqual([{ subject }]);
    }
  });

  it("a client of one database refuses every call for another share's subject, and names the owner", async () => {
    const client = createClient({ worker: workers[0] as Worker });
    onTestFinished(() => client.close());
    const [subject = ""] = subjectsOf(2, "refused");
    for (const call of [
      () => client.start(order, subject, {}),
      () => client.send("order", subject, { type: "PING" }),
      () => client.cancel(order, subject),
      () => client.get(order, subject),
      () => client.result(order, subject),
      () => client.wake(debit, subject),
      () => client.step(debit, subject, "charge"),
    ])
      await expect(call()).rejects.toMatchObject({ code: "FOREIGN_SUBJECT", owner: "2/2" });
  });

  it("the CLI names the owner of another share's subject", async () => {
    const [subject = ""] = subjectsOf(2, "asked");
    for (const argv of [
      ["instances", "send", `order/${subject}`, "PING", "--reason", "test"],
      ["instances", "show", "order", subject],
      ["diagnose", subject],
    ]) {
      const { stderr } = await runHere({ DATABASE_URL: databases[0].url }, argv);
      expect(stderr).toContain("the subject belongs to share 2/2");
    }
  });

  it("a client of both reports a list in the wrong order", async () => {
    const client = createClient({ databases: [databases[1].url, databases[0].url] });
    onTestFinished(() => client.close());
    await expect(client.start(order, subjectsOf(1, "swapped")[0] ?? "", {})).rejects.toThrow(
      "databases[0] must hold share 1/2, but holds share 2/2",
    );
  });

  it("a client of four refuses a database of two, although that owns the subject", async () => {
    const client = createClient({ databases: [...databases, ...databases].map(({ url }) => url) });
    onTestFinished(() => client.close());
    await expect(client.start(order, "regrown", {})).rejects.toThrow(
      /share .\/4, but holds share .\/2/,
    );
  });

  it("a start joins only a transaction on the owner's database", async () => {
    const [subject = ""] = subjectsOf(2, "joined");
    const startIn = async ({ pool }: Database) => {
      const transaction = await pool.connect();
      try {
        await transaction.query("BEGIN");
        return await both.start(order, subject, {}, { transaction });
      } finally {
        await transaction.query("COMMIT");
        transaction.release();
      }
    };
    await expect(startIn(databases[0])).rejects.toThrow("must be on the database of share 2/2");
    expect(await startIn(databases[1])).toEqual({ alreadyKnown: false });
    await both.result(order, subject);
  });

  it("an event that is stored for another share's subject starts nothing, and its dead letter names the owner", async () => {
    const [subject] = subjectsOf(2, "stray");
    await publish(1, createEnvelope({ source: "bank", type: "bank.charged", subject }));
    const text =
      "SELECT subject, reason, errors -> 0 ->> 'message' AS message FROM sagascope.dead_letter";
    const message = "the subject belongs to share 2/2, but this database holds share 1/2";
    await expect
      .poll(() => rowsOf(databases[0], text), WAIT)
      .toEqual([{ subject, reason: "foreign_subject", message }]);
    const operator = createOperator({ databaseUrl: databases[0].url });
    onTestFinished(() => operator.close());
    expect(await operator.diagnose(subject ?? "")).toMatchObject({
      summary: expect.stringContaining("Kafka key is probably not the subject"),
      causes: [{ actions: [{ kind: "replay" }, { kind: "resolve" }] }],
    });
  });

  it("each database applies its part of a limit", async () => {
    const limits = await Promise.all(databases.map(({ pool }) => listLimits(fromPgPool(pool))));
    expect(limits.flat().map(({ declared }) => declared?.concurrency)).toEqual([3, 2]);
  });

  it("only the first share runs a schedule, under subjects that it owns", async () => {
    const [first, second] = [fromPgPool(databases[0].pool), fromPgPool(databases[1].pool)];
    const action = { project: "shop", name: "report", actor: "test", reason: "test" };
    const { subject = "" } = await actOnSchedule(first, { ...action, action: "run" });
    await both.result(report, subject);
    await expect.poll(() => reports.length, WAIT).toBeGreaterThan(2);
    expect(new Set(reports.map((one) => one.split("~")[0])).size).toBe(reports.length);
    expect(reports.filter((one) => shareOf(one, 2) !== 1)).toEqual([]);
    expect(await listSchedules(second)).toEqual([]);
  });

  it.each([
    ["2/2", "the worker has share 2/2"],
    ["1/4", "the worker has share 1/4"],
    [undefined, "the worker has none"],
  ])("a worker with the share %s is refused", async (share, text) => {
    await expect(start(project, databases[0], share)).rejects.toMatchObject({
      code: "SHARE_MISMATCH",
      message: expect.stringContaining(`this database holds share 1/2, but ${text}`),
    });
  });

  it("a worker of a release without shares cannot register", async () => {
    const register = `INSERT INTO sagascope.worker (id, project, host, pid, version, machines)
                      VALUES ('old', 'shop', 'host', 1, '0.5.0', '[]')`;
    await expect(rowsOf(databases[0], register)).rejects.toThrow("needs Sagascope 0.6 or later");
  });
});

it("a list names its entry that has not been migrated", async () => {
  const database = await createTestDatabase({ migrated: false });
  onTestFinished(() => database.drop());
  const client = createClient({
    databases: [new URL("/missing", database.url).href, database.url],
  });
  onTestFinished(() => client.close());
  await expect(client.start("order", subjectsOf(2, "o")[0] ?? "", {})).rejects.toThrow(
    "databases[1] must hold share 2/2, but holds no share",
  );
});

it("a database takes a share only if it owns all of its instances, and no worker runs without one", async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const order = defineSaga("order")
    .step("charge", { invoke: async () => null })
    .machine();
  const project = defineProject({ name: "shop", machines: [order] });
  const worker = await start(project, database);
  const client = createClient({ databases: [{ worker }] });
  const [subject = ""] = subjectsOf(1, "o");
  // A list refuses the database until it has its share, and never needs the other one.
  const lists = [database.url, { worker }].map((first) =>
    createClient({ databases: [first, new URL("/missing", database.url).href] }),
  );
  for (const list of lists) {
    onTestFinished(() => list.close());
    await expect(list.start(order, subject, {})).rejects.toThrow(
      "databases[0] must hold share 1/2, but holds no share",
    );
  }
  expect(await client.start(order, subject, {})).toEqual({ alreadyKnown: false });
  await client.result(order, subject);
  await client.close();
  await expect(start(project, database, "1/2")).rejects.toThrow("runs without one; stop it first");
  await worker.stop();
  await expect(start(project, database, "2/2")).rejects.toThrow("belongs to share 1/2");
  await expect(start(project, database, "3/2")).rejects.toThrow("such as 1/4, got '3/2'");
  const env = { SAGASCOPE_SHARE: "1/2" };
  const options = { databaseUrl: database.url, logger: silentLogger, env };
  const workers = await Promise.all([1, 2].map(() => startWorker(project, options)));
  expect(await lists[0]?.start(order, subject, {})).toEqual({ alreadyKnown: true });
  await Promise.all(workers.map((one) => one.stop()));
  expect(await rowsOf(database, "SELECT name FROM sagascope.share")).toEqual([{ name: "1/2" }]);
});

it("a first start that fails does not keep its share", async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const machines = [
    defineSaga("order")
      .step("pack", { invoke: async () => null })
      .machine(),
  ];
  const project = defineProject({ name: "shop", machines });
  await registerProject(fromPgPool(database.pool), project);
  const clashing = defineProject({ name: "other", machines });
  await expect(start(clashing, database, "1/3")).rejects.toThrow("'order'");
  await (await start(project, database, "1/2")).stop();
  expect(await rowsOf(database, "SELECT name FROM sagascope.share")).toEqual([{ name: "1/2" }]);
});
