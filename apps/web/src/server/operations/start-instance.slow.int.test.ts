import { defineProject, defineSaga } from "@sagascope/core";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { actorAs, callerAs } from "../trpc/testing/caller-as.ts";

const booking = defineSaga("booking", { startEvent: "booked" })
  .step("reserve", { invoke: async () => null })
  .machine();
const door = {
  chart: { id: "door", initial: "shut", states: { shut: { on: { OPEN: "open" } }, open: {} } },
  logic: {},
};
const amount = { type: "object", required: ["amount"], properties: { amount: { type: "number" } } };
const project = defineProject({
  name: "hotel",
  machines: [booking, door],
  routes: [
    { topic: "in", type: "booked", machine: "booking", validate: true },
    { topic: "in", type: "opened", machine: "door", event: "OPEN" },
  ],
  schemas: { booked: amount },
});

let database: WebTestDatabase;
let engine: Awaited<ReturnType<typeof startTestEngine>>;
beforeAll(async () => {
  database = await openTestDatabase();
  engine = await startTestEngine(database, project);
});
afterAll(async () => {
  await engine.stop();
  await database.drop();
});

const BOOKING = {
  machineId: "booking",
  takes: "input",
  event: "booked",
  reason: "a test",
} as const;
const start = (subject: string, data = '{"amount":5}', caller = callerAs("responder", database)) =>
  caller.operations.start({ ...BOOKING, subject, data });
const auditOf = (subject: string) =>
  database.prisma.auditEntry.findMany({ where: { target: { endsWith: subject } } });
const reaches = (subject: string, state: string) =>
  eventually(
    `${subject} in ${state}`,
    async () =>
      (await database.prisma.instance.findFirst({ where: { subject, states: { has: state } } })) ??
      undefined,
  );

it("operations.start starts a saga with the example input that the console suggests, and audits the user and the reason", async () => {
  const [offered] = await callerAs("viewer", database).machines.starts({ machineId: "booking" });
  expect(offered).toMatchObject({ takes: "input", event: "booked", route: { topic: "in" } });
  await start("b-1", JSON.stringify(offered?.example.value));
  await reaches("b-1", "completed");
  expect(await auditOf("b-1")).toMatchObject([
    { actor: "ada@example.com", action: "start", reason: "a test" },
  ]);
});

it("operations.start starts a chart that takes no input by sending its first event", async () => {
  const order = { machineId: "door", subject: "d-1", data: "{}", reason: "a test" };
  const { operations } = callerAs("responder", database);
  await operations.start({ ...order, takes: "event", event: "OPEN" });
  expect(await reaches("d-1", "open")).toMatchObject({ machineId: "door" });
  await expect(operations.start({ ...order, takes: "event", event: "SHUT" })).rejects.toThrow(
    "does not start door",
  );
});

it("operations.start names the invalid field and stores nothing when the input is invalid", async () => {
  expect(await start("b-2", '{"amount":"5"}')).toEqual({
    outcome: "invalid",
    field: "data",
    problem: "amount must be number",
  });
  expect(await start("b-2", '{"amount":5,"iban":"***"}')).toMatchObject({
    problem: expect.stringContaining("'data/iban' holds a mask"),
  });
  expect(await start("b-2", "{")).toMatchObject({
    problem: expect.stringMatching(/^not valid JSON/),
  });
  expect(await database.prisma.event.count({ where: { subject: "b-2" } })).toBe(0);
  expect(await auditOf("b-2")).toEqual([]);
});

it("operations.start accepts only one of several concurrent starts for the same subject", async () => {
  const answers = await Promise.all([start("b-3"), start("b-3"), start("b-3")]);
  const refused = answers.filter((answer) => "field" in answer && answer.field === "subject");
  expect(refused).toHaveLength(2);
  expect(await auditOf("b-3")).toHaveLength(1);
});

it("operations.start requires a reason, the operate permission, and a role that covers the machine", async () => {
  const scoped = (machine: string) =>
    callerAs(undefined, { ...database, actor: { ...actorAs("responder"), machines: [machine] } });
  await expect(start("b-4", "{}", callerAs("viewer", database))).rejects.toThrow("may not do this");
  await expect(start("b-4", "{}", scoped("door"))).rejects.toThrow("may do this to door only");
  await expect(scoped("door").machines.starts({ machineId: "booking" })).rejects.toThrow("booking");
  await expect(
    scoped("booking").operations.start({ ...BOOKING, subject: "b-4", data: "{}", reason: " " }),
  ).rejects.toThrow("reason");
  expect(await auditOf("b-4")).toEqual([]);
  await start("b-4", undefined, scoped("booking"));
  await reaches("b-4", "completed");
});
