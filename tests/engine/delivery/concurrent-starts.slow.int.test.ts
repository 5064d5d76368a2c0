// Several callers start each subject at once, on every kind of connection, while a worker runs.

import { setTimeout as sleep } from "node:timers/promises";
import fc from "fast-check";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { z } from "zod";
import { startWorker, type Worker } from "../../../apps/worker/src/index.ts";
import {
  type Client,
  createClient,
  defineProject,
  defineSaga,
  silentLogger,
} from "../../../packages/core/src/index.ts";
import { clientOn } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { purge } from "../../../packages/core/src/stores/postgres/retention/purge.ts";
import { fromPg, fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";

const DAY_MS = 86_400_000;
const LEVELS = ["READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"] as const;
const CLIENTS = ["database", "worker", "shared pool 1", "shared pool 2"] as const;

type Level = (typeof LEVELS)[number];

interface Caller {
  /** A client, or the isolation level of the caller's transaction. */
  readonly via: (typeof CLIENTS)[number] | Level;
  readonly cents: number;
  /** In a transaction, this time passes after its snapshot was taken. */
  readonly delayMs: number;
  /** How long a transaction stays open after the start. */
  readonly holdMs: number;
  readonly rollsBack: boolean;
}

interface Race {
  readonly machine: "payout" | "lenient";
  readonly past: "nothing" | "dead letter" | "deleted instance";
  readonly callers: readonly Caller[];
}

const RACE: fc.Arbitrary<Race> = fc.record({
  machine: fc.constantFrom("payout", "payout", "lenient"),
  past: fc.constantFrom("nothing", "dead letter", "deleted instance"),
  callers: fc.array(
    fc.record({
      via: fc.constantFrom(...CLIENTS, ...LEVELS),
      cents: fc.constantFrom(1, 2, 3),
      delayMs: fc.constantFrom(0, 0, 5, 30, 100),
      holdMs: fc.constantFrom(0, 20, 100),
      rollsBack: fc.constantFrom(false, false, false, true),
    }),
    { minLength: 2, maxLength: 4 },
  ),
});

const payments: { readonly subject: string; readonly cents: number }[] = [];
const payout = (id: string) =>
  defineSaga(id, { input: z.object({ cents: z.number() }) })
    .step("pay", {
      invoke: async ({ subject, context }) => void payments.push({ subject, ...context.input }),
    })
    .machine();

let database: TestDatabase;
let worker: Worker;
let clients: Record<(typeof CLIENTS)[number], Client>;

beforeAll(async () => {
  database = await createTestDatabase();
  const machines = [payout("payout"), { ...payout("lenient"), secondStart: "ignore" as const }];
  const options = { databaseUrl: database.url, logger: silentLogger, env: {} };
  worker = await startWorker(defineProject({ name: "shop", machines }), options);
  const shared = fromPg(database.openPool(2));
  const onSharedPool = () => clientOn(shared, async () => ({ close: async () => {} }));
  clients = {
    database: createClient({ databaseUrl: database.url }),
    worker: createClient({ worker }),
    "shared pool 1": onSharedPool(),
    "shared pool 2": onSharedPool(),
  };
});
afterAll(async () => {
  await Promise.all([...Object.values(clients).map((client) => client.close()), worker.stop()]);
  await database.drop();
});

function start(
  client: Client,
  machine: string,
  subject: string,
  cents: unknown,
  transaction?: object,
): Promise<string> {
  return client.start(machine, subject, { cents }, { transaction }).then(
    ({ alreadyKnown }) => (alreadyKnown ? "known" : "started"),
    (error) => (error.code === "START_CONFLICT" ? "conflict" : Promise.reject(error)),
  );
}

/** @returns the caller's answer, or undefined if it rolled back */
async function call(machine: string, subject: string, caller: Caller): Promise<string | undefined> {
  const { via, cents, delayMs, holdMs, rollsBack } = caller;
  if (via in clients) {
    await sleep(delayMs);
    return start(clients[via as keyof typeof clients], machine, subject, cents);
  }
  const transaction = await database.pool.connect();
  try {
    await transaction.query(`BEGIN ISOLATION LEVEL ${via}; SELECT 1`);
    await sleep(delayMs);
    const answer = await start(clients.database, machine, subject, cents, transaction);
    await sleep(holdMs);
    await transaction.query(rollsBack ? "ROLLBACK" : "COMMIT");
    return rollsBack ? undefined : answer;
  } finally {
    transaction.release();
  }
}

async function begin(level: Level) {
  const transaction = await database.pool.connect();
  onTestFinished(() => transaction.release(true));
  await transaction.query(`BEGIN ISOLATION LEVEL ${level}`);
  return transaction;
}

const count = async (from: string, ...values: string[]): Promise<number | null> =>
  (await database.pool.query(`SELECT FROM sagascope.${from}`, values)).rowCount;
const countEvents = (subject: string) =>
  count("event WHERE subject = $1 AND direction = 'received'", subject);
const idle = () => expect.poll(() => count("delivery"), { timeout: 60_000 }).toBe(0);
const paidFor = (subject: string): number[] =>
  payments.filter((one) => one.subject === subject).map(({ cents }) => cents);

it(
  "of concurrent starts, one is stored and runs, and every other caller gets the answer for its input",
  async () => {
    const races = fc
      .sample(RACE, sized(60, 1_000))
      .map((race, at) => ({ ...race, subject: `s-${at}` }));
    await Promise.all(
      races.map(async ({ machine, subject, past }) => {
        if (past === "nothing") return;
        await start(clients.database, machine, subject, past === "dead letter" ? "invalid" : 9);
        await clients.database
          .result(machine, subject, { timeoutMs: 60_000 })
          .catch(() => undefined);
      }),
    );
    await database.pool.query(
      "UPDATE sagascope.instance SET finished_at = finished_at - interval '100 days'",
    );
    await purge(fromPgPool(database.pool), { instances: DAY_MS });
    expect(await count("instance")).toBe(0);
    payments.length = 0;
    const lettersBefore = await count("dead_letter");

    const runRace = async (race: (typeof races)[number]): Promise<void> => {
      const { machine, subject, past, callers } = race;
      const answers = await Promise.all(callers.map((caller) => call(machine, subject, caller)));
      const first = callers[answers.indexOf("started")];
      const expected = callers.map((caller) => {
        if (caller.rollsBack && !(caller.via in clients)) return undefined;
        if (caller === first) return "started";
        if (first === undefined) return "one caller must start it";
        return caller.cents === first.cents || machine === "lenient" ? "known" : "conflict";
      });
      if (first) await clients.database.result(machine, subject, { timeoutMs: 60_000 });
      expect(
        { answers, paid: paidFor(subject), events: await countEvents(subject) },
        JSON.stringify(race),
      ).toEqual({
        answers: expected,
        paid: first ? [first.cents] : [],
        events: (first ? 1 : 0) + (past === "nothing" ? 0 : 1),
      });
    };
    for (let from = 0; from < races.length; from += 6)
      await Promise.all(races.slice(from, from + 6).map(runRace));
    await idle();
    expect(await count("dead_letter")).toBe(lettersBefore);
    expect(await count("start_lock")).toBe(0);
  },
  sized(120_000, 600_000),
);

it.each(["database", "worker"] as const)(
  "starts of the %s client that wait for a transaction hold up no other start",
  async (via) => {
    const transaction = await begin("READ COMMITTED");
    // More than the client has connections.
    const held = Array.from({ length: 10 }, (_, at) => `${via}-held-${at}`);
    for (const subject of held) await start(clients[via], "payout", subject, 1, transaction);
    const waiting = held.map((subject) => start(clients[via], "payout", subject, 2));
    for (const subject of [`${via}-beside`, `${via}-later`]) {
      expect(await start(clients[via], "payout", subject, 1)).toBe("started");
      await clients[via].result("payout", subject);
    }
    await transaction.query("COMMIT");
    expect(await Promise.all(waiting)).toEqual(held.map(() => "conflict"));
  },
);

it.each(LEVELS)(
  "a %s transaction sees its own start, unless it has rolled that back",
  async (level) => {
    const transaction = await begin(level);
    const startWith = (cents: number) =>
      start(clients.database, "payout", level, cents, transaction);
    await transaction.query("SAVEPOINT attempt");
    expect(await startWith(1)).toBe("started");
    await transaction.query("ROLLBACK TO attempt");
    expect([await startWith(2), await startWith(2), await startWith(1)]).toEqual([
      "started",
      "known",
      "conflict",
    ]);
    await transaction.query("COMMIT");
    await clients.database.result("payout", level);
    expect([paidFor(level), await countEvents(level)]).toEqual([[2], 1]);
  },
);

it("of two transactions that start two subjects in opposite orders, one fails with a deadlock", async () => {
  const transactions = [await begin("READ COMMITTED"), await begin("READ COMMITTED")];
  const startIn = (at: number, subject: string) =>
    start(clients.database, "payout", subject, 1, transactions[at]);
  await Promise.all([startIn(0, "left"), startIn(1, "right")]);
  const answers = [startIn(0, "right"), startIn(1, "left")].map((answer) =>
    answer.catch(({ sqlState }) => sqlState),
  );
  expect((await Promise.all(answers)).sort()).toEqual(["40P01", "started"]);
});
