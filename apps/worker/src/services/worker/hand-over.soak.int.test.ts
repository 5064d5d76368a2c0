import { AsyncLocalStorage } from "node:async_hooks";
import { inspect } from "node:util";
import {
  createClient,
  defineProject,
  defineSaga,
  fromXState,
  NonRetryableError,
  silentLogger,
} from "@sagascope/core";
import { HAND_OVER } from "@sagascope/core/internal";
import { createTestDatabase } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { createMachine } from "xstate";
import { startWorker } from "../../index.ts";

const WAIT = { timeout: 60_000 };
const request = new AsyncLocalStorage<string>();

async function setUp() {
  const database = await createTestDatabase();
  const charges: { subject: string; request: string | undefined }[] = [];
  const order = defineSaga<{ isDeclined?: boolean; note?: string }>("order")
    .step("charge", {
      invoke: async ({ subject, context }) => {
        charges.push({ subject, request: request.getStore() });
        if (context.input.isDeclined) throw new NonRetryableError("declined");
        return { cents: 100, note: context.input.note ?? null };
      },
    })
    .machine();
  const instant = createMachine({
    id: "instant",
    context: ({ input }) => ({ at: new Date((input as { time: { ms: number } }).time.ms) }),
    initial: "done",
    states: { done: { type: "final" } },
    output: ({ context }) => context,
  });
  const project = defineProject({
    name: "shop",
    machines: [order, { ...fromXState(instant), attemptsMax: 1 }],
  });
  const worker = await startWorker(project, {
    databaseUrl: database.url,
    logger: silentLogger,
    env: {},
  });
  const client = createClient({ worker });
  const remote = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await Promise.all([client.close(), remote.close(), worker.stop()]);
    await database.drop();
  });
  const rows = async (text: string) => (await database.pool.query(text)).rows;
  const handedOver = async () =>
    (
      await rows(`SELECT h.subject FROM sagascope.history h
                  JOIN sagascope.event e ON e.seq = h.cause_seq AND e.xmin = h.xmin ORDER BY 1`)
    ).map(({ subject }) => subject);
  return { database, worker, client, remote, charges, rows, handedOver };
}

it.each([10, 5_000])(
  "stores the same rows for a start that is handed over as for a published one (input of %i characters)",
  async (length) => {
    const { client, remote, rows, handedOver } = await setUp();
    const note = "x".repeat(length);
    for (const [subject, one] of [
      ["o-1", client],
      ["o-2", remote],
    ] as const) {
      expect(await one.start("order", subject, { note })).toEqual({ alreadyKnown: false });
      expect(await one.result("order", subject)).toEqual({ charge: { cents: 100, note } });
    }
    const stored = async (subject: string) =>
      JSON.stringify([
        await rows(`SELECT source, type, topic, correlation_id, machine_id, revision, direction, envelope -> 'data' AS data
                  FROM sagascope.event WHERE subject = '${subject}' ORDER BY seq`),
        await rows(`SELECT h.revision, cause_kind, event, transitions, entered, states, phase, patch_depth, worker_id,
                         snapshot_hash IS NULL AS unhashed, e.id = h.cause_id AND e.recorded_at <= h.at AS linked
                  FROM sagascope.history h LEFT JOIN sagascope.event e ON e.seq = h.cause_seq
                  WHERE h.subject = '${subject}' ORDER BY 1`),
        await rows(`SELECT e.recorded_at <= i.started_at AND i.started_at <= h.at AS ordered
                  FROM sagascope.history h JOIN sagascope.instance i USING (subject)
                  JOIN sagascope.event e ON e.seq = h.cause_seq WHERE h.subject = '${subject}'`),
        await rows(`SELECT fingerprint, receipt FROM sagascope.inbox
                  WHERE key IN (SELECT id FROM sagascope.event WHERE subject = '${subject}')`),
        await rows(
          `SELECT idempotency_key, status FROM sagascope.effect WHERE subject = '${subject}'`,
        ),
      ]).replaceAll(subject, "");

    expect(await handedOver()).toEqual(["o-1"]);
    expect(await stored("o-1")).toBe(await stored("o-2"));
  },
);

it("starts each instance once when its starts race", async () => {
  const { client, remote, charges } = await setUp();
  const subjects = Array.from({ length: 30 }, (_, at) => `o-${at + 10}`);
  await Promise.all(
    subjects.flatMap((subject) =>
      [client, remote, client].map((one) => one.start("order", subject, {})),
    ),
  );
  await Promise.all(subjects.map((subject) => client.result("order", subject)));

  expect(await client.start("order", "o-10", {})).toEqual({ alreadyKnown: true });
  expect(charges.map(({ subject }) => subject).sort()).toEqual(subjects);
});

it("does not overtake a pending event that the worker has not read", async () => {
  const { database, client, rows, handedOver } = await setUp();
  const transaction = await database.pool.connect();
  await transaction.query("BEGIN");
  await client.start("order", "o-1", { note: "first" }, { transaction });
  await transaction.query("UPDATE sagascope.delivery SET project = 'unread'; COMMIT");
  transaction.release();

  expect(await client.start("order", "o-1", { note: "first" })).toEqual({ alreadyKnown: true });
  expect(await handedOver()).toEqual([]);
  expect(await rows("SELECT FROM sagascope.event WHERE direction = 'received'")).toHaveLength(1);
});

it.each([
  [
    "has lost the shard",
    "UPDATE sagascope.lane_shard SET token = token + 1, owner = 'other', leased_until = now() + interval '1 hour'",
  ],
  ["no longer has the machine", "UPDATE sagascope.machine SET project = 'other'"],
])("publishes the start if the worker %s and has not noticed", async (_, change) => {
  const { client, rows, handedOver } = await setUp();
  await rows(change);

  expect(await client.start("order", "o-1", {})).toEqual({ alreadyKnown: false });
  expect(await handedOver()).toEqual([]);
  expect(await rows("SELECT FROM sagascope.event WHERE direction = 'received'")).toHaveLength(1);
});

it("publishes the start once the worker has stopped", async () => {
  const { worker, client, rows } = await setUp();
  await worker.stop();
  await client.start("order", "o-1", {});
  expect(await rows("SELECT subject FROM sagascope.delivery")).toEqual([{ subject: "o-1" }]);
});

it("publishes a start whose commit is in doubt, and fails rather than guess whether it was known", async () => {
  const { worker, client, charges } = await setUp();
  const handOver = Reflect.get(worker, HAND_OVER);
  const { takeStart } = handOver;
  const lost = { kind: "unknown", error: new Error("connection lost") };
  handOver.takeStart = async () => lost;
  expect(await client.start("order", "o-1", {})).toEqual({ alreadyKnown: false });
  await client.result("order", "o-1");

  handOver.takeStart = (...start: unknown[]) => takeStart(...start).then(() => lost);
  await expect(client.start("order", "o-2", {})).rejects.toThrow("connection lost");
  await client.result("order", "o-2");
  expect(charges).toHaveLength(2);
});

it("dead-letters a start that fails, and reports every outcome as another client does", async () => {
  const { client, remote, rows } = await setUp();
  for (const [machine, subject, input, outcome] of [
    ["order", "declined", { isDeclined: true }, "failed"],
    ["instant", "broken", {}, "stuck"],
    ["instant", "dated", { time: { ms: 5 } }, { at: new Date(5) }],
  ] as const) {
    const results = [client, remote].map((one) =>
      one.result(machine, subject).catch(({ reason }) => reason),
    );
    await client.start(machine, subject, input);
    expect(await Promise.all(results)).toEqual([outcome, outcome]);
  }
  expect(await rows("SELECT FROM sagascope.dead_letter WHERE subject = 'broken'")).toHaveLength(1);
});

it("reports a failing start that was sent twice as stuck, with or without the hand-over", async () => {
  const { client, remote, rows } = await setUp();
  for (const [subject, one] of Object.entries({ client, remote })) {
    for (let sent = 0; sent < 2; sent += 1) {
      await one.start("instant", subject, {});
      await expect(one.result("instant", subject)).rejects.toMatchObject({ reason: "stuck" });
    }
    expect(
      await rows(`SELECT FROM sagascope.dead_letter WHERE subject = '${subject}'`),
    ).toHaveLength(2);
  }
});

it("returns a completed instance's result without reading it", async () => {
  const { database, client } = await setUp();
  await client.start("order", "warm-up", {});
  await client.result("order", "warm-up");
  const lock = await database.pool.connect();
  await lock.query("BEGIN; LOCK sagascope.dead_letter"); // blocks the client's read, and no commit
  try {
    const result = client.result("order", "o-1");
    await client.start("order", "o-1", {});
    expect(await result).toEqual({ charge: { cents: 100, note: null } });
  } finally {
    lock.release(true);
  }
});

it("does not run a service in the asynchronous context of the request that started it", async () => {
  const { client, charges } = await setUp();
  await request.run("tenant-a", () => client.start("order", "o-1", {}));
  await expect.poll(() => charges, WAIT).toEqual([{ subject: "o-1", request: undefined }]);
});

it("hands nothing over for another database URL or after the client is closed, and refuses what is not a worker", async () => {
  const { database, worker, client, handedOver } = await setUp();
  const other = createClient({ databaseUrl: `${database.url}?application_name=other`, worker });
  await other.start("order", "o-1", {}).finally(other.close);
  await client.result("order", "o-1");
  await client.close();

  await expect(client.start("order", "o-2", {})).rejects.toThrow(/closed/);
  expect(await handedOver()).toEqual([]);
  expect(inspect(worker)).not.toContain("postgres");
  expect(() => createClient({ worker: Promise.resolve(worker) as never })).toThrow(
    "await startWorker",
  );
});
