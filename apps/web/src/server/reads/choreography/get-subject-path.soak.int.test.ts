import { defineProject, type Engine } from "@sagascope/core";
import { eventually, publish, startTestEngine } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { callerAs } from "../../trpc/testing/caller-as.ts";

/** A machine that `<id>.open` starts, and that then waits for `<id>.close`. */
const waiting = (id: string) => ({
  chart: {
    id,
    version: "1",
    initial: "new",
    states: {
      new: { on: { [`${id}.open`]: "open" } },
      open: { on: { [`${id}.close`]: "closed" } },
      closed: { type: "final" },
    },
  },
});
const cart = {
  chart: {
    id: "cart",
    version: "1",
    initial: "new",
    context: { orderId: "42" },
    states: {
      new: {
        on: {
          checkout: {
            target: "done",
            meta: { publish: { type: "order.open", data: ["orderId"] } },
          },
        },
      },
      done: { type: "final" },
    },
  },
};

let database: WebTestDatabase;
let engine: Engine;

beforeAll(async () => {
  database = await openTestDatabase();
  const project = defineProject({
    name: "shop",
    topics: ["commands", "events"],
    routes: [
      { topic: "commands", type: "checkout", machine: "cart" },
      { topic: "events", type: "order.open", machine: "order", keyFrom: "/data/orderId" },
      { topic: "commands", type: "order.close", machine: "order" },
      { topic: "commands", type: "ticket.open", machine: "ticket" },
      { topic: "commands", type: "ticket.close", machine: "ticket" },
    ],
    machines: [cart, waiting("order"), waiting("ticket")],
  });
  engine = await startTestEngine(database, project);
  await publish(database.pool, "commands", "ticket.open", "42");
  await publish(database.pool, "commands", "checkout", "cart-1");
  await eventually(
    "three instances",
    async () => (await database.prisma.instance.count()) === 3 || undefined,
  );
});
afterAll(async () => {
  await engine.stop();
  await database.drop();
});

const pathOf = (subject: string, machineId?: string) =>
  callerAs("viewer", database).choreography.path({ subject, machineId });

it("diagnoses the subject that was asked for, and not the one that began its story", async () => {
  const { subject, diagnosis, envelopes, choices } = await pathOf("42", "order");
  expect(subject).toBe("cart-1");
  expect(diagnosis?.causes).toMatchObject([{ at: { machineId: "order" }, links: [] }]);
  expect(envelopes.map(({ type }) => type)).toEqual(["checkout", "order.open"]);
  expect(choices).toBeUndefined();
});

it("has the choices for an ambiguous number, and the path of the first", async () => {
  const { choices = [], ...path } = await pathOf("42");
  expect(choices.map(({ machineId }) => machineId).sort()).toEqual(["order", "ticket"]);
  expect(path).toEqual(await pathOf("42", choices[0]?.machineId));
  expect((await pathOf("42", "ticket")).envelopes).toMatchObject([{ type: "ticket.open" }]);
});
