import {
  type Answer,
  type Client,
  createClient,
  defineProject,
  type Engine,
  NonRetryableError,
  sagaBuilder,
} from "@sagascope/core";
import {
  DISPOSITIONS,
  type Disposition,
  dispositionOf,
  listEffectRemains,
} from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { eventually, startTestEngine } from "@sagascope/core/testing";
import { afterAll, beforeAll, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { callerAs } from "../../trpc/testing/caller-as.ts";

const REAL = { dryRun: false, reason: "checked with the bank" };
const succeed = async (): Promise<void> => {};
const failWith = (error: Error) => (): Promise<void> => Promise.reject(error);
const refuse = failWith(new NonRetryableError("refused"));
const hangUp = failWith(Object.assign(new Error("hang up"), { code: "ECONNRESET" }));

const parcel = sagaBuilder<string>("parcel")
  .step("pack", { invoke: succeed, compensate: succeed })
  .machine();

/** An instance runs the one step that its input names, and then fails. */
const only = (name: string) => ({
  when: ({ context }: { context: { input: string } }) => context.input === name,
});
const order = sagaBuilder<string>("order")
  .step("undoable", { ...only("undoable"), invoke: succeed, compensate: succeed })
  .step("irreversible", { ...only("irreversible"), invoke: succeed })
  .step("reading", { ...only("reading"), invoke: succeed, readOnly: true })
  .step("stuck", { ...only("stuck"), invoke: succeed, compensate: refuse })
  .step("lost", { ...only("lost"), invoke: hangUp, compensate: succeed })
  .step("broken", { ...only("broken"), invoke: failWith(new Error("odd")), compensate: succeed })
  .step("slow", {
    ...only("slow"),
    invoke: failWith(Object.assign(new Error("down"), { status: 503 })),
    pauseOn: "retryable-error",
  })
  .step("child", { ...only("child"), invoke: parcel, input: () => "parcel" })
  .step("last", { invoke: refuse })
  .machine();

let database: WebTestDatabase;
let engine: Engine;
let client: Client;
const api = () => callerAs("responder", database);

type Repair = (subject: string, letterId: string) => Promise<unknown>;

const skip =
  (answer?: Answer): Repair =>
  (subject) =>
    api().operations.skip({ machineId: "order", subject, answer, ...REAL });
const resolve =
  (answer?: Answer): Repair =>
  (_subject, id) =>
    api().deadLetters.resolve({ id, answer, ...REAL });
const eraseChild: Repair = () =>
  database.prisma.instance.deleteMany({ where: { machineId: "parcel" } });

/** The ways to each disposition: a step, and what an operator does about it. */
const WAYS: Record<Disposition, readonly (readonly [string, Repair?])[]> = {
  unknown: [["lost"]],
  "child-missing": [["child", eraseChild]],
  resolved: [["lost", resolve()]],
  "compensation-skipped": [["stuck", skip()]],
  applied: [["irreversible"]],
  "step-skipped": [["slow", skip()]],
  kept: [
    ["lost", resolve("kept")],
    ["stuck", skip("kept")],
  ],
  assumed: [["broken"]],
  "undone-by-hand": [
    ["lost", resolve("undone")],
    ["stuck", skip("undone")],
  ],
  undone: [["undoable"]],
  "no-effect": [["lost", resolve("no-effect")]],
  refused: [["last"]],
  "read-only": [["reading"]],
};

beforeAll(async () => {
  database = await openTestDatabase();
  engine = await startTestEngine(
    database,
    defineProject({ name: "shop", machines: [order, parcel] }),
  );
  client = createClient({ databaseUrl: database.url });
}, 120_000);
afterAll(async () => {
  await client.close();
  await engine.stop();
  await database.drop();
});

it.each(
  (Object.keys(WAYS) as Disposition[]).flatMap((disposition) =>
    WAYS[disposition].map(([step, repair]) => ({ disposition, step, repair })),
  ),
)(
  "the SQL for effect_remains agrees with the table about $disposition, at step $step",
  async ({ disposition, step, repair }) => {
    const subject = `${disposition}-${step}`;
    const hasEnded = async (): Promise<boolean> =>
      (await database.prisma.instance.count({ where: { subject, status: "done" } })) > 0;
    const entry = async () => (await client.get("order", subject))?.ledger?.[0];
    await client.start("order", subject, step);
    await eventually(
      "the saga to stop",
      async () => (await hasEnded()) || (await entry())?.deadLetterId,
    );
    await repair?.(subject, (await entry())?.deadLetterId ?? "");
    await eventually("the saga to end", hasEnded);
    const ended = await entry();
    expect(ended && dispositionOf(ended)).toBe(disposition);
    const listed = await listEffectRemains(fromPg(database.pool));
    expect(listed.some((one) => one.subject === subject)).toBe(
      "isLeftByOperator" in DISPOSITIONS[disposition],
    );
  },
);
