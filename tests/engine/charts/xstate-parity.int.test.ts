import { expect, it, onTestFinished, vi } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import { createClient } from "../../../packages/core/src/stores/create-client.ts";
import { XSTATE_SAMPLES } from "../../../packages/core/src/testing/fixtures/inputs/xstate-samples.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";

/** The samples that depend on how a worker orders its lanes, or on how the database stores an envelope. */
const SAMPLES = [
  "a send that leaves the promise's state before its result",
  "a send that restarts the promise before its result",
  "dates, bigints, long numbers and errors through sendBack",
  "one object in two places of an input and a result",
];

it("an XState machine reaches the same state on a PostgreSQL worker as under plain XState", async () => {
  const machines = SAMPLES.map((name, at) =>
    fromXState(XSTATE_SAMPLES[name]?.machine ?? expect.unreachable(name), { id: `m${at}` }),
  );
  const database = await createTestDatabase();
  const engine = await startTestEngine(database, defineProject({ name: "p", machines }));
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await client.close();
    await engine.stop(0);
    await database.drop();
  });

  for (const machine of machines) await client.start(machine, "s-1");

  const values = () =>
    Promise.all(machines.map(async (one) => (await client.get(one, "s-1"))?.value));
  await vi.waitFor(async () => expect(await values()).toEqual(SAMPLES.map(() => "right")), 20_000);
});
