import { createHash } from "node:crypto";
import { assign, createEnvelope, defineProject } from "@sagascope/core";
import { findInstance } from "@sagascope/core/internal";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import {
  awaitCommand,
  fromPg,
  fromPgPool,
  publishEvents,
  requestCommand,
} from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { createCallerFactory } from "../../trpc/init.ts";
import { appRouter } from "../../trpc/router.ts";
import { actorAs, contextAs } from "../../trpc/testing/caller-as.ts";
import { compareContexts } from "./compare-contexts.ts";
import { getStep } from "./get-step.ts";

const KEY = { machineId: "ledger", subject: "l-1" };
const TEXT = createHash("shake256", { outputLength: 10_000 }).update("text").digest("hex");
const ROUNDS = 4;

/** The length of `text` that each call was given. The third call fails. */
const given: number[] = [];
const project = defineProject({
  name: "books",
  topics: ["commands", "events"],
  routes: [{ topic: "commands", type: "go", machine: "ledger", event: "GO" }],
  machines: [
    {
      chart: {
        id: "ledger",
        initial: "idle",
        context: { count: 0, password: "hunter2", text: TEXT },
        states: {
          idle: { on: { GO: "booking" } },
          booking: {
            entry: ["count"],
            invoke: { id: "book", src: "book", onDone: "booked", onError: "booked" },
          },
          booked: { always: { guard: "isShort", target: "booking" } },
        },
      },
      logic: {
        actions: { count: assign({ count: ({ context }) => context.count + 1 }) },
        guards: { isShort: ({ context }) => context.count < ROUNDS },
        services: {
          book: async ({ context }) => {
            if (given.push(String(context.text).length) === 3) throw new Error("refused");
            return "booked";
          },
        },
      },
    },
  ],
});

let database: WebTestDatabase;
let engine: Awaited<ReturnType<typeof startTestEngine>>;

const reaches = (revision: number) =>
  eventually(`revision ${revision}`, async () => {
    const found = await findInstance(fromPg(database.pool), KEY.machineId, KEY.subject);
    return found?.revision === revision && found;
  });

beforeAll(async () => {
  database = await openTestDatabase();
  engine = await startTestEngine(database, project);
  const envelopes = [createEnvelope({ type: "go", subject: KEY.subject, source: "/test" })];
  await publishEvents(fromPg(database.pool), {
    topic: "commands",
    envelopes,
    direction: "received",
  });
  await reaches(ROUNDS + 1);
});
afterAll(async () => {
  await engine.stop();
  await database.drop();
});

describe("an instance with a large context", () => {
  it("stores the full context only with its first history step and with a failed service call", async () => {
    const whole = (table: string, column: string) =>
      `ARRAY(SELECT revision FROM sagascope.${table} WHERE length(${column}) > ${TEXT.length})`;
    const { rows } = await database.pool.query(
      `SELECT ${whole("history", "snapshot::text")} AS steps, ${whole("effect", "call::text")} AS calls`,
    );
    expect(rows).toEqual([{ steps: [1], calls: [3] }]);
  });

  it("shows a step's whole context, masked", async () => {
    const { context } = await getStep(database.prisma, { ...KEY, revision: 3 });
    expect(context.value).toEqual({ count: 3, password: "***", text: TEXT });
  });

  it("returns only the changed field when the contexts of two steps are compared", async () => {
    const [first, second] = [2, 4].map((revision) => ({ ...KEY, revision }));
    const { changes } = await compareContexts(database.prisma, first ?? KEY, second ?? KEY);
    expect(changes).toMatchObject([{ path: "count", before: 2, after: 4 }]);
  });

  it("lists what each step changed, for a role limited to its machine", async () => {
    const actor = { ...actorAs("viewer"), role: "clerk", machines: [KEY.machineId] };
    const caller = createCallerFactory(appRouter)({ ...contextAs(undefined, database), actor });
    const { steps } = await caller.instances.history(KEY);
    expect(steps.slice(1, ROUNDS).map(({ changes }) => changes)).toMatchObject(
      [2, 3, 4].map((after) => [{ path: "count", before: after - 1, after }]),
    );
  });

  it("can be rewound to a step that was stored as a patch, and the repeated call gets the whole context", async () => {
    const id = await requestCommand(fromPgPool(database.pool), {
      project: project.name,
      kind: "instance",
      target: KEY,
      action: { kind: "rewind", revision: ROUNDS },
      dryRun: false,
      reason: "a test",
      actor: "mara",
    });
    await awaitCommand(fromPg(database.pool), id, { timeoutMs: 15_000 });
    const { snapshot } = await reaches(ROUNDS + 3);
    expect(snapshot).toMatchObject({ context: { count: ROUNDS, text: TEXT } });
    expect(given).toEqual(Array(ROUNDS + 1).fill(TEXT.length));
  });
});
