import { describe, expect, it, onTestFinished } from "vitest";
import { adviseOn } from "../../../packages/core/src/dead-letters/advise.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { createPostgresClient } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { readIncidents } from "../../../packages/core/src/stores/postgres/incidents/read-incidents.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  startTestEngine,
} from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { openPostgresBackend, type PostgresBackend } from "../simulation/postgres-backend.ts";
import { abandonedCallsContract } from "./abandoned-calls.contract.ts";
import { openBooking } from "./booking.ts";
import { handledErrorsContract } from "./handled-errors.contract.ts";

async function open(): Promise<PostgresBackend> {
  const backend = await openPostgresBackend();
  onTestFinished(backend.close);
  return backend;
}

describe("a machine's abandoned call, on PostgreSQL", () => abandonedCallsContract(open));

describe("a machine that handles its errors, on PostgreSQL", () =>
  handledErrorsContract(open, sized(10, 200)));

it("the incident of a machine's unknown outcome advises no replay", async () => {
  const backend = await open();
  const booking = await openBooking(backend);
  await booking.pass(30_000);
  const sql = fromPgPool(backend.pool);
  const { incidents } = await readIncidents(sql, undefined, backend.clock.now(), (_name, run) =>
    run(),
  );
  const advised = incidents
    .flatMap(({ parts }) => parts)
    .flatMap((part) => (part.kind === "letters" ? adviseOn(part.work).actions : []));
  expect(advised).toMatchObject([{ kind: "resolve" }]);
});

it("the next worker reports a late success that a stopped one could not decide yet", async () => {
  const database = await createTestDatabase();
  const charge = ({ signal }: { readonly signal: AbortSignal }) =>
    new Promise<string>((resolve) => signal.addEventListener("abort", () => resolve("ch_1")));
  const states = {
    charging: { invoke: { src: "charge", onDone: "ended" }, after: { 100: "backoff" } },
    backoff: { after: { 240000: "charging" }, on: { END: "ended" } },
    ended: { type: "final" },
  };
  const chart = { id: "order", initial: "charging", states };
  const machines = [{ chart, logic: { services: { charge } } }];
  const project = defineProject({ name: "shop", machines });
  const engine = await startTestEngine(database, project);
  const client = createPostgresClient({ databaseUrl: database.url });
  onTestFinished(() => client.close().then(database.drop));
  const select = async (from: string) => (await database.pool.query(`SELECT ${from}`)).rows;
  await client.start("order", "o-1");
  await eventually(
    "the late success",
    async () => (await select("FROM sagascope.effect WHERE late IS NOT NULL")).length > 0,
  );
  await engine.stop(5_000);
  expect(await select("reason FROM sagascope.dead_letter")).toEqual([]);
  await client.send("order", "o-1", { type: "END" });
  const next = await startTestEngine(database, project);
  await eventually(
    "its decision",
    async () => (await select("FROM sagascope.abandoned_call")).length === 0,
  );
  await next.stop(5_000);
  expect(await select("reason FROM sagascope.dead_letter")).toEqual([
    { reason: "unknown_outcome" },
  ]);
});
