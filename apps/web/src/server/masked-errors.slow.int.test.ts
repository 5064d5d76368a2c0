import {
  defineProject,
  defineSaga,
  fromXState,
  jsonLogger,
  NonRetryableError,
} from "@sagascope/core";
import { createApiToken } from "@sagascope/core/internal";
import { eventually, publish, sized, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPg } from "@sagascope/core/postgres";
import fc from "fast-check";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { assign, fromPromise, setup } from "xstate";
import { openTestDatabase, type WebTestDatabase } from "./testing/open-test-database.ts";
import { callerAs } from "./trpc/testing/caller-as.ts";

type Data = { readonly [key: string]: unknown; readonly secrets?: object };

/** An error that quotes secret values without their field names, so that no redaction pattern can find them. */
function quoting(data: unknown): Error {
  const values = Object.values((data as Data).secrets ?? {});
  const text = `rejected ${values.join(" and ")} in ${JSON.stringify(values)}`;
  return new Error(text, { cause: new Error(`at /${values.map(encodeURIComponent).join("/")}`) });
}

function reject(data: unknown): never {
  throw quoting(data);
}

function refuse(data: unknown): never {
  const { message, cause } = quoting(data);
  throw new NonRetryableError(message, { cause });
}

const payout = setup({
  types: {} as { context: Data; input: Data },
  actors: {
    fail: fromPromise(async ({ input }) => reject(input)),
    answer: fromPromise(async () => ({ secrets: { pin: result } })),
    hang: fromPromise(({ signal }) => new Promise((end) => signal.addEventListener("abort", end))),
  },
}).createMachine({
  id: "payout",
  context: ({ input }) => input,
  initial: "open",
  on: {
    EVENT: { actions: assign(({ event }) => reject(event)) },
    CONTEXT: { actions: assign(({ context }) => reject(context)) },
  },
  states: {
    open: { on: { CALL: "calling", ASK: "asking", WAIT: "waiting" } },
    calling: {
      invoke: {
        src: "fail",
        input: ({ event }) => event,
        onError: {
          target: "review",
          actions: assign(({ event }) => ({
            kept: event.error,
            note: `failed: ${(event.error as Error).message}`,
          })),
        },
      },
    },
    asking: {
      invoke: { src: "answer", onDone: { actions: assign(({ event }) => reject(event.output)) } },
    },
    waiting: {
      invoke: { src: "hang", onDone: { actions: assign(({ event }) => reject(event.output)) } },
    },
    review: { on: { CLOSE: { target: "closed", actions: assign({ secrets: {} }) } } },
    closed: { type: "final" },
  },
  output: ({ context }) => context.note,
});

const project = defineProject({
  name: "bank",
  topics: [{ name: "audited" }, { name: "events" }, { name: "commands" }],
  machines: [
    { ...fromXState(payout), searchable: ["note"] },
    defineSaga("order")
      .step("charge", { invoke: async ({ context }) => refuse(context.input) })
      .machine(),
  ],
  feeds: [
    {
      name: "ledger",
      topic: "audited",
      sink: async ([record]) => reject(JSON.parse(record?.envelope ?? "{}").data),
      retryMinMs: 10,
      retryMaxMs: 10,
      onPoison: { kind: "dead_letter", afterFailures: 2 },
    },
  ],
});

const log: string[] = [];
let result: string;
let database: WebTestDatabase;
let stop: () => Promise<void>;
let token: string;
let runs = 0;

beforeAll(async () => {
  database = await openTestDatabase();
  vi.stubEnv("DATABASE_URL", database.url);
  vi.stubEnv("BETTER_AUTH_SECRET", "a secret of a test that is long enough");
  const logger = jsonLogger((line) => log.push(line));
  ({ stop } = await startTestEngine(database, project, { logger }));
  const request = { name: "app", scopes: ["client"], createdBy: "test" } as const;
  ({ token } = await createApiToken(fromPg(database.pool), request));
});

afterAll(async () => {
  await stop();
  await (await import("./live/process-hub.ts")).liveHub().listening.stop();
  await (await import("./database/database.ts")).database().pool.end();
  await database.drop();
});

async function client(machine: string, subject: string, action: string, body?: object) {
  const serve = await import("./client-api/serve-client.ts");
  const handler =
    { start: serve.serveStart, events: serve.serveSend, result: serve.serveResult }[action] ??
    serve.serveGet;
  const request = new Request("http://console.test/?timeoutMs=1", {
    headers: { authorization: `Bearer ${token}` },
    ...(body && { method: "POST", body: JSON.stringify(body) }),
  });
  const response = await handler(request, Promise.resolve({ machine, subject }));
  expect(response.ok, await response.clone().text()).toBe(true);
  return response.json();
}

const admin = () => callerAs("admin", database);

const reach = (subject: string, state: string) =>
  eventually(`${subject} in ${state}`, async () => {
    const where = { subject, states: { has: state } };
    return (await database.prisma.instance.findFirst({ where })) ?? undefined;
  });

const letterOf = (subject: string) =>
  eventually(
    `a dead letter of ${subject}`,
    async () => (await database.prisma.deadLetter.findFirst({ where: { subject } })) ?? undefined,
  );

/**
 * Give each kind of input its own secret, and make the machine's code quote it in an error. Returns the responses that
 * operators received.
 */
async function plant(run: number, secretOf: (input: string) => string): Promise<unknown[]> {
  const data = (input: string) => ({ secrets: { passport: secretOf(input) } });
  const start = async (name: string, type: string, event: object = {}) => {
    const subject = `${name}-${run}`;
    await client("payout", subject, "start", { input: data("context") });
    await client("payout", subject, "events", { event: { type, ...event } });
    return subject;
  };
  result = secretOf("result");
  await client("order", `saga-${run}`, "start", { input: data("saga") });
  await publish(database.pool, "audited", "booked", `feed-${run}`, data("feed"));
  const caught = await start("caught", "CALL", data("call"));
  const waiting = await start("waiting", "WAIT");
  const event = await start("event", "EVENT", data("event"));
  const others = [await start("context", "CONTEXT"), await start("result", "ASK"), `feed-${run}`];
  const [{ id }] = await Promise.all([letterOf(event), ...others.map(letterOf)]);
  await reach(`saga-${run}`, "failed");
  await reach(waiting, "waiting");
  const { snapshot } = await reach(caught, "review");
  expect(snapshot).toMatchObject({
    context: { note: expect.stringContaining(secretOf("call")) }, // the machine's context keeps its unmasked copy
  });

  const answers: unknown[] = [];
  for (const dryRun of [true, false]) {
    const order = { machineId: "payout", dryRun, reason: "test" };
    const edit = [{ op: "replace", path: "/data/secrets/passport", value: secretOf("edit") }];
    const { operations, deadLetters } = admin();
    const failures = [
      await operations.send({ ...order, subject: waiting, event: "EVENT", payload: data("send") }),
      await operations.skip({ ...order, subject: waiting, output: data("skip") }),
      await deadLetters.editAndReplay({ id, edit, dryRun, reason: "test" }),
    ];
    for (const { commandId } of failures) {
      const { result: report } = await eventually("a report", async () => {
        const where = { id: commandId, result: { not: {} } };
        return (await database.prisma.operatorCommand.findFirst({ where })) ?? undefined;
      });
      expect(JSON.stringify(report)).toContain("rejected ***");
    }
    answers.push(
      failures,
      await operations.resume({ ...order, subject: `result-${run}` }),
      await operations.send({ ...order, subject: caught, event: "CLOSE" }),
    );
  }
  await reach(caught, "closed");
  const rewind = { machineId: "payout", subject: caught, revision: 3 };
  return [...answers, await admin().operations.rewind(rewind)];
}

/**
 * Everything that is displayed, or stored for display, about the instances and dead letters of one test iteration,
 * keyed by a descriptive name.
 */
async function outputs(run: number): Promise<Record<string, unknown>> {
  const api = admin();
  const where = { subject: { endsWith: `-${run}` } };
  const shown: Record<string, unknown> = {
    log,
    overview: await api.overview.get({}),
    causes: await api.deadLetters.groups({}),
    instances: await api.instances.list({ filter: {} }),
    letters: await api.deadLetters.list({ filter: {} }),
  };
  for (const { machineId, subject, revision } of await database.prisma.instance.findMany({
    where,
  })) {
    const key = { machineId, subject };
    const reads = {
      instance: api.instances.get(key),
      history: api.instances.history(key),
      step: api.instances.step({ ...key, revision }),
      "command line": api.commandLine.instance(key),
      timeline: api.subjects.timeline(key),
      incidents: api.incidents.list({}),
      diagnosis: api.subjects.diagnosis(key),
      envelopes: api.envelopes.list(key),
      search: api.search.all({ text: subject }),
      "client state": client(machineId, subject, ""),
      "client result": client(machineId, subject, "result"),
    };
    for (const [name, read] of Object.entries(reads)) shown[`${name} of ${subject}`] = await read;
  }
  for (const { id, subject } of await database.prisma.deadLetter.findMany({ where })) {
    shown[`dead letter ${id} of ${subject}`] = [
      await api.deadLetters.get({ id }),
      await api.deadLetters.history({ id }),
    ];
  }
  // Exports and alerts are built from these tables.
  for (const table of ["audit", "dead_letter", "feed_cursor", "instance_field"])
    shown[table] = (await database.pool.query(`SELECT t::text FROM sagascope.${table} t`)).rows;
  shown.commands = (
    await database.pool.query("SELECT result FROM sagascope.operator_command")
  ).rows;
  return shown;
}

it("the console never shows a secret from an event, context or call result, even when an error message quotes it", async () => {
  const tails = fc.string({ unit: fc.constantFrom(...'ab9 "\\/@&é'), maxLength: 6 });
  await fc.assert(
    fc.asyncProperty(tails, async (tail) => {
      runs += 1;
      const answers = await plant(runs, (input) => `Zq${input}${runs}${tail}`);
      const leaks = Object.entries({ answers, ...(await outputs(runs)) }).flatMap(
        ([name, value]) => {
          const text = JSON.stringify(value, (_key, part) => (typeof part === "bigint" ? 0 : part));
          return (text.match(/.{0,40}Zq[a-z]+\d/g) ?? []).map((found) => `${name}: ${found}`);
        },
      );
      expect(leaks).toEqual([]);
    }),
    { numRuns: sized(2, 20), endOnFailure: true },
  );
}, 300_000);
