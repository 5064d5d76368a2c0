import { defineProject, sagaBuilder } from "@sagascope/core";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { createCallerFactory } from "../init.ts";
import { appRouter } from "../router.ts";
import { actorAs, callerAs, contextAs } from "../testing/caller-as.ts";

let database: WebTestDatabase;
beforeAll(async () => {
  database = await openTestDatabase();
});
afterAll(() => database.drop());

const invoke = async () => null;
const order = { machineId: "order" };

/**
 * Start an engine with this number of compensation attempts. Every deploy has the same chart, so only the running
 * workers reveal that the code has changed.
 */
function deploy(attemptsMax: number) {
  const saga = sagaBuilder("order")
    .step("charge", { invoke, compensate: invoke })
    .step("ship", { invoke })
    .machine();
  const machines = [{ ...saga, services: { compensate_charge: { attemptsMax } } }];
  return startTestEngine(database, defineProject({ name: "shop", machines }));
}

function limitedTo(machine: string) {
  const actor = { ...actorAs("viewer"), machines: [machine] };
  return createCallerFactory(appRouter)({ ...contextAs(undefined, database), actor }).machines;
}

async function findingIds(machines = callerAs("viewer", database).machines) {
  await Promise.all([machines.verify(order), machines.verify(order)]);
  return eventually("the findings", async () => {
    const answer = await machines.verification(order);
    return answer.status === "done" ? answer.result.findings.map(({ id }) => id) : undefined;
  });
}

describe("a machine's verification findings", () => {
  it("are computed by the running workers once per deploy, and shown only to roles that may see the machine", async () => {
    const status = async () =>
      (await callerAs("viewer", database).machines.verification(order)).status;
    const first = await deploy(1);
    try {
      expect(await status()).toBe("not_requested");
      expect(await findingIds()).toContain("compensation_without_retry:compensate_charge");
      expect(await database.prisma.operatorCommand.count()).toBe(1);
      await expect(limitedTo("other").verify(order)).rejects.toThrow("may do this to other only");
      expect(await limitedTo("other").verification(order)).not.toHaveProperty("result");
    } finally {
      await first.stop();
    }
    expect(await status()).toBe("no_worker");

    const second = await deploy(3);
    try {
      expect(await findingIds(limitedTo("order"))).toEqual([
        "effect_left:charge",
        "effect_left:ship",
      ]);
    } finally {
      await second.stop();
    }
  });
});
