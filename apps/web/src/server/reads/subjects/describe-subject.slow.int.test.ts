import { createClient, defineProject, defineSaga } from "@sagascope/core";
import { REQUEST_TRACE } from "@sagascope/core/internal";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, expect, it } from "vitest";
import { narrowDatabase } from "../../access/narrow-database.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { callerAs } from "../../trpc/testing/caller-as.ts";
import { describeSubject } from "./describe-subject.ts";

const TRACE_ID = "4bf92f3577b34da6a3ce929d0e0e4736";
const TEMPLATE = "https://traces.test/trace/{traceId}?again={traceId}";
const traceparentOf = (flags: string) => `00-${TRACE_ID}-00f067aa0ba902b7-${flags}`;
const traced = (flags: string): object => ({ [REQUEST_TRACE]: traceparentOf(flags) });
const INPUT = { customer: "Ines Okafor", email: "ines@x.org", skus: ["a", "b", "c", "d", "e"] };
const FIELDS = [
  { field: "customer", values: ["Ines Okafor"], more: 0 },
  { field: "skus", values: ["a", "b", "c"], more: 2 },
];

let database: WebTestDatabase;

const describe = (subject: string, machineIds: string[], prisma = database.prisma) =>
  describeSubject(prisma, { subject, machineIds }, TEMPLATE);

beforeAll(async () => {
  database = await openTestDatabase();
  const saga = (id: string) => defineSaga(id).waitFor("approval", { event: "APPROVE" }).machine();
  const machines = [
    { ...saga("order"), searchable: ["customer", "email", "skus"] },
    { ...saga("payment"), searchable: ["customer"] },
  ];
  const engine = await startTestEngine(database, defineProject({ name: "shop", machines }));
  const client = createClient({ databaseUrl: database.url });
  const { prisma } = database;
  await client.start("order", "order-1", INPUT, traced("01"));
  await client.start("order", "order-2", { note: "\u0000", traceparent: traceparentOf("01") });
  await client.start("order", "order-3", undefined, traced("00"));
  await eventually("three orders", async () => (await prisma.instance.count()) === 3);
  await client.start("payment", "order-1", { customer: "Ines Okafor", amount: 12 });
  await eventually("the index", async () => {
    return (await prisma.instanceField.count({ where: { machineId: "payment" } })) > 0;
  });
  await Promise.all([client.close(), engine.stop(0)]);
});
afterAll(() => database.drop());

it("gives each searchable value once, the masked input and the trace", async () => {
  expect(await describe("order-1", ["order", "payment"])).toMatchObject({
    fields: FIELDS,
    input: { machineId: "order", value: { ...INPUT, email: "***" } },
    traceUrl: `https://traces.test/trace/${TRACE_ID}?again=${TRACE_ID}`,
  });
  expect((await describe("order-1", ["payment", "order"])).input?.machineId).toBe("order");
});

it("links to no trace that is only in the data, that was not sampled, or without a template", async () => {
  expect((await describe("order-2", ["order"])).traceUrl).toBeUndefined();
  expect(await describe("order-3", ["order"])).toMatchObject({
    input: undefined,
    traceUrl: undefined,
  });
  const key = { subject: "order-1", machineIds: ["order"] };
  expect((await describeSubject(database.prisma, key, undefined)).traceUrl).toBeUndefined();
});

it("gives a limited role only what its own machines hold", async () => {
  const as = (machine: string) => narrowDatabase(database.pool, [machine]).prisma;
  expect(await describe("order-1", ["order", "payment"], as("payment"))).toMatchObject({
    fields: FIELDS.slice(0, 1),
    input: { machineId: "payment" },
    traceUrl: undefined,
  });
  expect((await describe("order-1", ["order"], as("order"))).traceUrl).toContain(TRACE_ID);
});

it("lists instances with their searchable values", async () => {
  const { rows } = await callerAs("viewer", database).instances.list({
    filter: { machine: "order" },
  });
  expect(Object.fromEntries(rows.map(({ subject, fields }) => [subject, fields]))).toEqual({
    "order-1": FIELDS,
    "order-2": [],
    "order-3": [],
  });
});
