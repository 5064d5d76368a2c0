import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { assign, createMachine, fromPromise } from "xstate";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { NonRetryableError } from "../../kernel/retry-errors.ts";
import { defineProject } from "../../projects/define-project.ts";
import { fromXState } from "../../projects/from-xstate.ts";
import { listHistory } from "../../stores/postgres/instances/list-history.ts";
import { publishEvents } from "../../stores/postgres/outbox/publish-events.ts";
import { registerProject } from "../../stores/postgres/projects/register-project.ts";
import { fromPg, fromPgPool } from "../../stores/postgres/sql.ts";
import { startCuttingProxy } from "../../testing/fixtures/network/cutting-proxy.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../../testing/fixtures/postgres/test-engine.ts";

const ENTRIES = 30;
const CHILDREN = 60;
const upTo = (count: number) => Array.from({ length: count }, (_, n) => n + 1);

const ledger = {
  chart: {
    id: "ledger",
    initial: "open",
    context: { entries: [], padding: "x".repeat(3_000) },
    on: { ENTRY: { actions: ["book"] } },
    states: {
      open: { on: { ASK: "asking" } },
      asking: { invoke: { src: "ask" }, after: { 600000: "open" }, on: { DROP: "open" } },
    },
  },
  attemptsMax: 1,
  logic: {
    services: { ask: () => new Promise<never>(() => undefined) },
    actions: {
      book: assign(({ context, event }) => {
        if (event.payload.fails) throw new NonRetryableError("refused");
        return { entries: [...context.entries, event.payload.n] };
      }),
    },
  },
};

const batch = createMachine(
  {
    id: "batch",
    context: ({ spawn }) => {
      for (const n of upTo(CHILDREN)) spawn("item", { id: `item-${n}`, input: n });
      return { entries: [] as number[] };
    },
    on: {
      ENTRY: {},
      "xstate.done.actor.*": {
        actions: assign(({ context, event }) => {
          if (event.output === 50) throw new Error("refused");
          return { entries: [...context.entries, event.output] };
        }),
      },
    },
  },
  { actors: { item: fromPromise(async ({ input }) => input) } },
);

const project = defineProject({
  name: "runs",
  topics: ["commands", "events"],
  routes: [
    ...["ENTRY", "ASK", "DROP"].map((type) => ({ type, machine: "ledger", event: type })),
    { type: "batch", machine: "batch", event: "ENTRY" },
  ].map((route) => ({ topic: "commands", ...route })),
  machines: [ledger, fromXState(batch)],
});

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
  await registerProject(fromPgPool(database.pool), project);
});
afterAll(() => database.drop());

const count = async (from: string, subject: string, what = "*"): Promise<number> => {
  const text = `SELECT count(${what})::int AS n FROM sagascope.${from} AND subject = $1`;
  return (await database.pool.query(text, [subject])).rows[0].n;
};

interface Sent {
  readonly type?: string;
  readonly n: number;
  readonly fails?: true;
}

/** Store the events, then start a worker and wait until it has handled them. */
async function drain(subject: string, events: readonly Sent[], url = database.url): Promise<void> {
  const envelopes = events.map(({ type = "ENTRY", ...data }) =>
    createEnvelope({ id: `${subject}-${data.n}`, type, subject, source: "/test", data }),
  );
  for (const envelope of envelopes) {
    const publication = { topic: "commands", envelopes: [envelope] };
    await publishEvents(fromPg(database.pool), { ...publication, direction: "received" });
  }
  const engine = await startTestEngine({ pool: database.pool, url }, project);
  onTestFinished(() => engine.stop(0));
  await eventually(
    "the deliveries",
    async () => (await count("delivery WHERE true", subject)) === 0,
  );
}

/** The ledger's entries after each step. Also checks that the stored instance matches the last step. */
async function entriesByStep(machineId: string, subject: string): Promise<number[][]> {
  const steps = await listHistory(fromPgPool(database.pool), machineId, subject, {});
  const { rows } = await database.pool.query(
    "SELECT revision, snapshot FROM sagascope.instance WHERE subject = $1",
    [subject],
  );
  expect(steps.map(({ revision }) => revision)).toEqual(upTo(steps.length));
  expect(rows).toEqual([{ revision: steps.length, snapshot: steps.at(-1)?.snapshot }]);
  return steps.map(({ snapshot }) => (snapshot as { context: { entries: [] } }).context.entries);
}

const prefixesOf = (entries: readonly number[]) => entries.map((_, at) => entries.slice(0, at + 1));
const entries = upTo(ENTRIES).map((n) => ({ n }));
const without20 = upTo(ENTRIES).filter((n) => n !== 20);

describe("a worker that commits several steps of a large instance in one transaction", () => {
  it("still writes a history row and a receipt for each step", async () => {
    await drain("plain", entries);
    expect(await entriesByStep("ledger", "plain")).toEqual(prefixesOf(upTo(ENTRIES)));
    expect(await count("history WHERE true", "plain", "DISTINCT xmin::text")).toBeLessThan(ENTRIES);
    const { rows } = await database.pool.query("SELECT FROM sagascope.inbox");
    expect(rows).toHaveLength(ENTRIES);
  });

  it("dead-letters only the event whose step fails", async () => {
    await drain("throws", entries.with(19, { n: 20, fails: true } as Sent));
    expect(await entriesByStep("ledger", "throws")).toEqual(prefixesOf(without20));
    expect(await count("dead_letter WHERE envelope_id = 'throws-20'", "throws")).toBe(1);
    expect(await count("dead_letter WHERE true", "throws")).toBe(1);
  });

  it("dead-letters only the event whose step the database rejects", async () => {
    await database.pool.query("ALTER TABLE sagascope.history ADD CHECK (cause_id <> 'refused-20')");
    await drain("refused", entries);
    expect(await entriesByStep("ledger", "refused")).toEqual(prefixesOf(without20));
    expect(await count("dead_letter WHERE envelope_id = 'refused-20'", "refused")).toBe(1);
    expect(await count("dead_letter WHERE true", "refused")).toBe(1);
  });

  it("ignores a redelivered event, whether the original is in the same transaction or an earlier one", async () => {
    await drain("twice", [...entries.slice(0, 10), { n: 10 }, { n: 1 }, ...entries.slice(10)]);
    expect(await entriesByStep("ledger", "twice")).toEqual(prefixesOf(upTo(ENTRIES)));
    expect(await count("dead_letter WHERE true", "twice")).toBe(0);
  });

  it("cancels the service calls and timers of a state that a later step exits", async () => {
    const types = ["ENTRY", "ENTRY", "ASK", "DROP", "ENTRY", "ASK", "ENTRY", "DROP"];
    await drain(
      "left",
      types.map((type, n) => ({ type, n })),
    );
    expect(await entriesByStep("ledger", "left")).toHaveLength(types.length);
    expect(await count("effect WHERE status = 'cancelled'", "left")).toBe(2);
    expect(await count("timer WHERE true", "left")).toBe(0);
  });

  it("handles the result of each spawned child once, and dead-letters only the result whose step fails", async () => {
    await drain("fan", [{ type: "batch", n: 1 }]);
    await eventually(
      "the results",
      async () => (await count("effect WHERE status = 'pending'", "fan")) === 0,
    );
    const [, ...steps] = await entriesByStep("batch", "fan");
    const last = steps.at(-1) ?? [];
    expect(steps).toEqual(prefixesOf(last));
    expect(last.toSorted((a, b) => a - b)).toEqual(upTo(CHILDREN).filter((n) => n !== 50));
    expect(await count("effect WHERE status = 'done'", "fan")).toBe(CHILDREN - 1);
    expect(await count("dead_letter WHERE true", "fan")).toBe(1);
    expect(await count("history WHERE true", "fan", "DISTINCT xmin::text")).toBeLessThan(CHILDREN);
  });

  it("applies each event once if the connection dies in the middle of the transaction", async () => {
    await database.pool.query(`
      CREATE SEQUENCE writes;
      CREATE FUNCTION die_once() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        IF nextval('public.writes') = 1 THEN PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(10); END IF;
        RETURN NEW;
      END $$;
      CREATE TRIGGER die_once AFTER INSERT ON sagascope.history FOR EACH ROW
        WHEN (NEW.cause_id = 'killed-3') EXECUTE FUNCTION die_once()`);
    await drain("killed", entries);
    expect((await database.pool.query("SELECT last_value FROM writes")).rows).toEqual([
      { last_value: "2" },
    ]);
    expect(await entriesByStep("ledger", "killed")).toEqual(prefixesOf(upTo(ENTRIES)));
    expect(await count("dead_letter WHERE true", "killed")).toBe(0);
  });

  it("applies each event once if the response to the COMMIT is lost", async () => {
    const proxy = await startCuttingProxy(database.url);
    onTestFinished(() => proxy.close());
    await drain("lost", entries.slice(0, 1), proxy.url);
    proxy.cutAtCommit(1);
    const envelopes = entries
      .slice(1)
      .map((data) => createEnvelope({ type: "ENTRY", subject: "lost", source: "/test", data }));
    await publishEvents(fromPg(database.pool), {
      topic: "commands",
      envelopes,
      direction: "received",
    });
    await eventually("the cut", async () => proxy.cuts() === 1);
    const last = createEnvelope({
      type: "ENTRY",
      subject: "lost",
      source: "/test",
      data: { n: ENTRIES + 1 },
    });
    await publishEvents(fromPg(database.pool), {
      topic: "commands",
      envelopes: [last],
      direction: "received",
    });
    await eventually(
      "the deliveries",
      async () => (await count("delivery WHERE true", "lost")) === 0,
    );
    expect(await entriesByStep("ledger", "lost")).toEqual(prefixesOf(upTo(ENTRIES + 1)));
    expect(await count("dead_letter WHERE true", "lost")).toBe(0);
  });
});
