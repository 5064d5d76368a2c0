import {
  type Answer,
  type Client,
  createClient,
  defineProject,
  defineSaga,
  type Engine,
  NonRetryableError,
  sagaBuilder,
} from "@sagascope/core";
import { type Disposition, dispositionOf } from "@sagascope/core/internal";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { callerAs } from "../../trpc/testing/caller-as.ts";

const REAL = { dryRun: false, reason: "checked with the bank" };
const succeed = async (): Promise<void> => {};
const failWith = (error: Error) => (): Promise<void> => Promise.reject(error);
const refuse = failWith(new NonRetryableError("refused"));
const hangUp = failWith(Object.assign(new Error("hang up"), { code: "ECONNRESET" }));

const parcel = defineSaga<string>("parcel")
  .step("pack", { invoke: succeed, compensate: succeed })
  .machine();

/** An instance runs the one step that its input names, and then fails. */
const only = (name: string) => ({
  when: ({ context }: { context: { input: string } }) => context.input === name,
});
const order = sagaBuilder<string>("order", { unrecognizedErrors: "assume-no-effect" })
  .step("undoable", { ...only("undoable"), invoke: succeed, compensate: succeed })
  .step("irreversible", { ...only("irreversible"), invoke: succeed })
  .step("lasting", { ...only("lasting"), invoke: succeed, compensate: false })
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

async function listRemaining(): Promise<string[]> {
  const { rows } = await api().instances.list({ filter: { is: "effect_remains" } });
  return rows.map(({ subject }) => subject).toSorted();
}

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
  applied: [["irreversible"], ["lasting"]],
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

const REMAINING = [
  "compensation-skipped-stuck",
  "applied-irreversible",
  "step-skipped-slow",
  "kept-lost",
  "kept-stuck",
];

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
  "the filter and the client agree about $disposition, at step $step",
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
    const { shownStatus } = (await client.get("order", subject)) ?? {};
    expect([shownStatus === "effect_remains", (await listRemaining()).includes(subject)]).toEqual(
      Array(2).fill(REMAINING.includes(subject)),
    );
  },
);

it("the index agrees with the ledgers, and follows an answer that is corrected", async () => {
  const indexed = () =>
    eventually("the index", async () => (await database.prisma.leftEffectChange.count()) === 0);
  await indexed();
  expect(await listRemaining()).toEqual(REMAINING.toSorted());
  const [entry] = (await client.get("order", "kept-lost"))?.ledger ?? [];
  await resolve("undone")("kept-lost", entry?.deadLetterId ?? "");
  const others = REMAINING.filter((subject) => subject !== "kept-lost").toSorted();
  expect(await listRemaining()).toEqual(others);
  await indexed();
  expect(await listRemaining()).toEqual(others);
});
