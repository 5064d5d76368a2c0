import type { Engine } from "@sagascope/core";
import { eventually, publish, startTestEngine } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runHere } from "../../../../../worker/src/cli/testing/run-here.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { orderShop } from "../../testing/order-shop.ts";
import { createCallerFactory } from "../../trpc/init.ts";
import { appRouter } from "../../trpc/router.ts";
import { actorAs, callerAs, contextAs } from "../../trpc/testing/caller-as.ts";

const shop = { cardIsDown: false };
let database: WebTestDatabase;
let engine: Engine;

beforeAll(async () => {
  database = await openTestDatabase();
  const { prisma, pool } = database;
  engine = await startTestEngine(database, orderShop(shop, { searchable: ["customer"] }));
  await publish(pool, "commands", "place", "order-41");
  await eventually(
    "a paid order",
    async () =>
      (await prisma.instance.findFirst({ where: { states: { has: "paid" } } })) ?? undefined,
  );
  shop.cardIsDown = true;
  await publish(pool, "commands", "place", "order-42", { customer: "Mara Lindqvist" });
  await eventually("a dead letter", async () => (await prisma.deadLetter.findFirst()) ?? undefined);
});
afterAll(async () => {
  await engine.stop();
  await database.drop();
});

const viewer = () => callerAs("viewer", database);
const subject = "order-42";

describe("a subject that is stuck in a running engine", () => {
  it("is diagnosed across machines, with secrets masked", async () => {
    const { diagnosis, letters } = await viewer().subjects.diagnosis({ subject });
    expect(diagnosis?.summary).toBe(
      "payment has stopped in capturing: capturePayment failed 2 times (card answered 503, password=***). order is waiting for payment.captured from payment.",
    );
    expect(diagnosis?.causes).toMatchObject([{ letterId: letters[0]?.id }]);
    expect((await viewer().subjects.diagnosis({ subject: "order-41" })).diagnosis?.status).toBe(
      "finished",
    );
  });

  it("gets the same diagnosis from the command line", async () => {
    const { diagnosis, instances } = await viewer().subjects.diagnosis({ subject });
    const cli = (...argv: string[]) => runHere({ DATABASE_URL: database.url }, argv);
    expect((await cli("diagnose", subject)).stdout).toContain(
      `stuck: ${diagnosis?.lead}\n${diagnosis?.summary}`,
    );
    const shown = JSON.parse((await cli("instances", "show", "payment", subject, "--json")).stdout);
    expect(shown.diagnosis).toEqual(instances[1]?.diagnosis);
    expect((await cli("diagnose", "order-0")).stderr).toContain(
      "nothing is recorded for subject 'order-0'",
    );
  });

  it("is shown to a role limited to one machine without any details of the other machine", async () => {
    const actor = { ...actorAs("viewer"), machines: ["order"] };
    const { subjects } = createCallerFactory(appRouter)({
      ...contextAs(undefined, database),
      actor,
    });
    const seen = [await subjects.diagnosis({ subject }), await subjects.timeline({ subject })];
    expect(JSON.stringify(seen)).toContain("No machine that your role can see publishes it");
    // The status code must stand alone, because a random id or a time's milliseconds can contain its digits.
    expect(JSON.stringify(seen)).not.toMatch(/capturePayment|(?<![\w.])503\b/);
  });

  it("has one timeline for all machines", async () => {
    const { entries } = await viewer().subjects.timeline({ subject });
    const lines = entries.map(({ actor, title }) => `${actor} ${title}`);
    expect(lines[0]).toBe("/test place");
    expect(lines.slice(1, 3).sort()).toEqual(["order order.placed", "order → open.paying"]);
    expect(lines.slice(3).sort()).toEqual([
      "payment Dead-lettered capturePayment",
      "payment capturePayment failed",
      "payment capturePayment failed",
      "payment → capturing",
    ]);
    expect(JSON.stringify(entries)).not.toContain("hunter22");
  });

  it("is found by a searchable field once the worker has indexed it", async () => {
    const hit = await eventually(
      "the field",
      async () => (await viewer().search.all({ text: "lindqvist" })).groups[0]?.hits[0],
    );
    expect(hit).toMatchObject({
      kind: "subject",
      href: "/subjects/order-42",
      attention: "letters",
    });
  });

  it("is included in the instance count of its current states, and each count matches the filtered instance list", async () => {
    const order = await viewer().machines.get({ machineId: "order" });
    const longestWaitMs = expect.any(Number);
    expect(order?.states.toSorted((a, b) => a.path.localeCompare(b.path))).toEqual([
      { path: "open", active: 1, letters: 0, longestWaitMs },
      { path: "open.paying", active: 1, letters: 0, longestWaitMs },
    ]);
    const payment = await viewer().machines.get({ machineId: "payment", version: "1" });
    expect(payment?.states).toContainEqual({
      path: "capturing",
      active: 1,
      letters: 1,
      longestWaitMs,
    });
    expect(payment?.versions).toEqual([{ version: "1", isCurrent: true, active: 1, letters: 1 }]);
    expect(await viewer().machines.get({ machineId: "order", version: "9" })).toMatchObject({
      chartId: undefined,
      states: [],
    });
    expect(await viewer().machines.get({ machineId: "nobody" })).toBeNull();
    const filter = { machine: "order", state: "open" };
    expect((await viewer().instances.list({ filter })).rows).toMatchObject([{ subject }]);
    expect((await viewer().instances.facets({ filter })).machines).toContainEqual({
      value: "order",
      count: 1,
      atLeast: false,
    });
    const report = await viewer().machines.report({ machineId: "order" });
    expect(report.steps.find(({ name }) => name === "paid")?.reached.current).toBe(1);
    const { sampled, steps } = report.durations.current;
    expect([sampled, steps.map(({ path, stays }) => [path, stays])]).toEqual([
      2,
      [
        ["open", 1],
        ["open.paying", 1],
      ],
    ]);
  });
});
