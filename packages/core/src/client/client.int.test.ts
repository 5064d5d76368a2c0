import { afterAll, beforeAll, describe, expect, expectTypeOf, it, vi } from "vitest";
import { assign, createMachine, fromCallback, fromPromise, sendTo, setup } from "xstate";
import { defineProject } from "../projects/define-project.ts";
import { fromXState } from "../projects/from-xstate.ts";
import type { MonitoredEngine } from "../runtime/engine.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { createClient } from "../stores/create-client.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../testing/fixtures/postgres/test-engine.ts";
import type { Client } from "./client.ts";

const booking = setup({
  types: {} as {
    input: { nights: number };
    context: { nights: number; by: string };
    events: { type: "APPROVE"; by: string };
    output: { total: number; by: string };
  },
  actors: {
    charge: fromPromise(async ({ input }: { input: number }) =>
      input < 0 ? Promise.reject(new Error("no refunds")) : input,
    ),
  },
}).createMachine({
  id: "booking",
  context: ({ input }) => ({ nights: input.nights, by: "" }),
  initial: "waiting",
  states: {
    waiting: {
      on: { APPROVE: { target: "charging", actions: assign({ by: ({ event }) => event.by }) } },
    },
    charging: {
      invoke: { src: "charge", input: ({ context }) => context.nights, onDone: "booked" },
    },
    booked: { type: "final" },
  },
  output: ({ context }) => ({ total: context.nights * 90, by: context.by }),
});

const echo = createMachine({
  id: "echo",
  context: { heard: 0 },
  invoke: {
    id: "line",
    src: fromCallback(({ receive, sendBack }) => receive(() => sendBack({ type: "HEARD" }))),
  },
  on: {
    SAY: { actions: sendTo("line", { type: "X" }) },
    HEARD: { actions: assign({ heard: ({ context }) => context.heard + 1 }) },
  },
});

const LIMIT = 3;
const gate = { running: 0, most: 0, waiting: [] as (() => void)[] };
const limited = defineSaga("limited")
  .step("call", {
    async invoke() {
      gate.most = Math.max(gate.most, ++gate.running);
      await new Promise<void>((resolve) => gate.waiting.push(resolve));
      gate.running--;
    },
  })
  .machine();

const project = defineProject({
  name: "hotel",
  machines: [
    fromXState(booking, { services: { charge: { attemptsMax: 1 } }, attemptsMax: 1 }),
    fromXState(echo),
    { ...limited, services: { call: { concurrency: LIMIT } } },
  ],
});

let database: TestDatabase;
let client: Client;
const engines: MonitoredEngine[] = [];

beforeAll(async () => {
  database = await createTestDatabase();
  engines.push(await startTestEngine(database, project));
  client = createClient({ databaseUrl: database.url });
});
afterAll(async () => {
  await client.close();
  await Promise.all(engines.map((engine) => engine.stop(0)));
  await database.drop();
});

const found = (machine: string, subject: string) =>
  eventually("the instance", () => client.get(machine, subject));

describe("a client connected directly to the database", () => {
  it("gets a separate dead letter per subject when undeliverable events for different subjects share an id", async () => {
    const subjects = Array.from({ length: 12 }, (_, n) => `absent-${10 + n}`);
    await Promise.all(
      subjects.map((by) =>
        client.send(booking, by, { type: "MISSPELT" as "APPROVE", by }, { id: "shared" }),
      ),
    );
    const letters = await eventually("the dead letters", async () => {
      const { rows } = await database.pool.query(
        "SELECT subject, envelope, occurrences FROM sagascope.dead_letter WHERE envelope_id = 'shared' ORDER BY subject",
      );
      return rows.reduce((sum, row) => sum + row.occurrences, 0) >= subjects.length && rows;
    });
    expect(letters.map(({ subject }) => subject)).toEqual(subjects);
    for (const { subject, envelope } of letters) expect(envelope.subject).toBe(subject);
  });

  it("ignores repeated starts and repeated event ids, and returns a typed result", async () => {
    await Promise.all([2, 2].map((nights) => client.start(booking, "b-1", { nights })));
    await client.start("booking", "b-1", { nights: 2 });
    expect(await found("booking", "b-1")).toEqual({
      status: "active",
      shownStatus: "active",
      value: "waiting",
      context: { nights: 2, by: "" },
      output: undefined,
    });

    const result = client.result(booking, "b-1");
    for (let times = 0; times < 2; times++)
      await client.send(booking, "b-1", { type: "APPROVE", by: "desk" }, { id: "once" });

    expect(await result).toEqual({ total: 180, by: "desk" });
    await eventually(
      "every event",
      async () => (await database.pool.query("SELECT FROM sagascope.delivery")).rowCount === 0,
    );
    expect(
      (await database.pool.query("SELECT reason FROM sagascope.dead_letter WHERE subject = 'b-1'"))
        .rows,
    ).toEqual([]);
    expectTypeOf(await result).toEqualTypeOf<{ total: number; by: string }>();
    // @ts-expect-error the input is required
    void (() => client.start(booking, "b-1"));
    // @ts-expect-error the event lacks a field
    void (() => client.send(booking, "b-1", { type: "APPROVE" }));
  });

  it("returns alreadyKnown from start() if the subject already has an instance or a pending start", async () => {
    const start = (subject: string) => client.start(booking, subject, { nights: 1 });
    expect(await start("b-known")).toEqual({ alreadyKnown: false });
    expect(await start("b-known")).toEqual({ alreadyKnown: true });
    await found("booking", "b-known");
    expect(await Promise.all(["b-new", "b-known"].map(start))).toEqual([
      { alreadyKnown: false },
      { alreadyKnown: true },
    ]);
    expectTypeOf(start).returns.toExtend<Promise<void>>();
  });

  it("returns the right alreadyKnown for each start when starts and events are batched into one statement", async () => {
    const start = (subject: string) => client.start(booking, subject, { nights: 1 });
    await Promise.all(["b-old-1", "b-old-2"].map(start));
    const answers = await Promise.all([
      client.send(booking, "b-old-1", { type: "APPROVE", by: "desk" }),
      ...["b-fresh-1", "b-old-2", "b-fresh-2", "b-fresh-1"].map(start),
    ]);
    expect(answers.slice(1)).toEqual(
      [false, true, false, true].map((alreadyKnown) => ({ alreadyKnown })),
    );
  });

  it("delivers an event after the preceding start even if the start was not awaited", async () => {
    await Promise.all([
      client.start<typeof booking>("booking", "b-eager", { nights: 1 }),
      client.send<typeof booking>("booking", "b-eager", { type: "APPROVE", by: "desk" }),
    ]);
    const result = await client.result<typeof booking>("booking", "b-eager");
    expect(result).toEqual({ total: 90, by: "desk" });
    expectTypeOf(result).toEqualTypeOf<{ total: number; by: string }>();
    // @ts-expect-error `nights` must be a number
    void (() => client.start<typeof booking>("booking", "b", { nights: "1" }));
  });

  it("learns of a result from a notification, without polling", async () => {
    const never = vi
      .spyOn(globalThis, "setInterval")
      .mockImplementationOnce(() => undefined as never);
    const result = client.result(booking, "b-woken", { timeoutMs: 3_600_000 });
    await vi.waitFor(() => expect(never).toHaveBeenCalledWith(expect.anything(), 1_000));
    never.mockRestore();
    await client.start(booking, "b-woken", { nights: 1 });
    await client.send(booking, "b-woken", { type: "APPROVE", by: "desk" });
    expect(await result).toMatchObject({ total: 90 });
  });

  it("starts an instance only if the caller's transaction commits", async () => {
    const transaction = await database.pool.connect();
    for (const [subject, end] of [
      ["b-undone", "ROLLBACK"],
      ["b-kept", "COMMIT"],
    ] as const) {
      await transaction.query("BEGIN");
      await client.start(booking, subject, { nights: 1 }, { transaction });
      await transaction.query(end);
    }
    await expect(client.start(booking, "b-undone", { nights: 1 }, { transaction })).rejects.toThrow(
      "is not open",
    );
    transaction.release();
    await found("booking", "b-kept");
    await expect(client.result(booking, "b-undone", { timeoutMs: 0 })).rejects.toThrow(
      "has not started: no start is pending",
    );
  });

  it("explains in its error why an instance has no result", async () => {
    await client.start(booking, "b-stuck", { nights: -1 });
    await found("booking", "b-stuck");
    await expect(client.result(booking, "b-stuck", { timeoutMs: 0 })).rejects.toMatchObject({
      reason: "timeout",
      states: ["waiting"],
      message: "booking 'b-stuck' is still in 'waiting': it is waiting for an event",
    });
    await client.send(booking, "b-stuck", { type: "APPROVE", by: "desk" });
    await expect(client.result(booking, "b-stuck")).rejects.toMatchObject({
      reason: "stuck",
      deadLetterId: expect.any(String),
      message: expect.stringMatching(
        /is stuck in 'charging': dead letter .* is open for 'invoke.charge' \(no refunds\)/,
      ),
    });
    await client.start("booking", "b-no-input");
    await expect(client.result(booking, "b-no-input")).rejects.toThrow("could not start");
  });

  it("rejects invalid requests, such as an unknown machine, a blank subject or input that is not JSON", async () => {
    await expect(client.start("bokking", "b")).rejects.toMatchObject({ code: "UNKNOWN_MACHINE" });
    await expect(client.start("booking", " ")).rejects.toThrow(
      "subject must be a string that is not blank",
    );
    await expect(client.start("booking", "b", { at: new Date() })).rejects.toThrow(
      "input.at is of type date",
    );
    await expect(client.send("booking", "b", {} as never)).rejects.toThrow(
      "must be an object with a type",
    );
    for (const type of ["xstate.stop", "done.invoke.charge", "sagascope.start"]) {
      await expect(client.send("booking", "b", { type })).rejects.toThrow("is reserved");
    }
    await expect(client.start("booking", "b", {}, { transaction: database.pool })).rejects.toThrow(
      "not a pool",
    );
    expect(() => createClient({ databaseUrl: undefined as never })).toThrow("needs either");
  });
});

describe("two workers", () => {
  const subjects = Array.from({ length: 12 }, (_, at) => `s-${at}`);

  it("keep delivering events to XState callback actors after shards are rebalanced between them", async () => {
    for (const subject of subjects) await client.start(echo, subject);
    for (const subject of subjects) await found("echo", subject);
    engines.push(await startTestEngine(database, project));
    await eventually("a fair share", async () =>
      engines.every((engine) => engine.counts().shards === 32),
    );

    for (const subject of subjects) await client.send(echo, subject, { type: "SAY" });

    for (const subject of subjects)
      await eventually(subject, async () => (await client.get(echo, subject))?.context.heard === 1);
  });

  it("together run exactly as many concurrent calls as a service's concurrency limit allows", async () => {
    for (const subject of subjects) await client.start(limited, subject, undefined);
    for (const subject of subjects) await found("limited", subject);
    for (let left = subjects.length; left > 0; left--) {
      await eventually(
        "the limit to be used",
        async () => gate.waiting.length >= Math.min(LIMIT, left),
      );
      gate.waiting.shift()?.();
    }
    await Promise.all(subjects.map((subject) => client.result(limited, subject)));
    expect(gate.most).toBe(LIMIT);
  });
});
