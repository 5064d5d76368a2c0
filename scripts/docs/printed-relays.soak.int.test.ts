import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { transformSync } from "esbuild";
import pg from "pg";
import { describe, expect, it, onTestFinished } from "vitest";
import * as postgres from "../../packages/core/src/stores/postgres/index.ts";
import { startFaultProxy } from "../../packages/core/src/testing/fixtures/network/fault-proxy.ts";
import { freePort } from "../../packages/core/src/testing/fixtures/network/free-port.ts";
import { relayBench } from "../../packages/core/src/testing/fixtures/outbox/relay-bench.ts";
import { createTestDatabase } from "../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { sized } from "../../packages/core/src/testing/fixtures/soak.ts";
import { createMemoryEngine } from "../../packages/core/src/testing/kit/memory-engine.ts";
import * as brokers from "../../packages/sagascope/src/brokers.ts";
import * as sagascope from "../../packages/sagascope/src/index.ts";
import * as outbox from "../../packages/sagascope/src/outbox.ts";
import { fromRoot } from "../steps/paths.mjs";
import { findSamples } from "./samples.mjs";

const OUTAGE_MS = 600_000;
/** How a destination can be down: it answers with a status and a `Retry-After`, or it drops the connection. */
const OUTAGES = [[503, "1"], [429, "120"], [502], [504], ["reset"]] as const;

const pages = readdirSync(fromRoot("docs"), { recursive: true, encoding: "utf8" })
  .filter((page) => page.endsWith(".md") && !/reference.api/.test(page))
  .map((page) => `docs/${page.replaceAll("\\", "/")}`);
const printed = ["README.md", ...pages.sort()].flatMap((page) =>
  findSamples(readFileSync(fromRoot(page), "utf8"))
    .filter(({ code }) => /createOutboxRelay(<.*>)?\(|\brelays: \[/.test(code))
    .map(({ code }) => ({ page: page.replace(/^.*\/|\.md$/g, ""), code: code as string })),
);
const samplesOf = (name: string) =>
  printed.filter(({ page }) => page === name).map(({ code }) => code);

/** Run a sample with these modules and globals, and return its default export. */
async function run(source: string, modules: object, globals: object = {}) {
  const { code } = transformSync(source.replace("export default", "result.value ="), {
    loader: "ts",
  });
  const body = code.replace(/^import (\w+|\{[^}]*\}) from (".*");/gm, "const $1 = modules[$2];");
  const all = {
    sagascope,
    "sagascope/brokers": brokers,
    "sagascope/postgres": postgres,
    ...modules,
  };
  const scope = { modules: all, result: { value: undefined as never }, ...globals };
  await new Function(...Object.keys(scope), `return (async () => {${body}})()`)(
    ...Object.values(scope),
  );
  return scope.result.value;
}

/** Run a sample that creates a table relay. Returns the relay's options, so that a test can give it a simulated clock. */
async function printedOptions(source: string, globals: object, modules: object = {}) {
  let options = {};
  const createOutboxRelay = (given: object) => {
    options = given;
    return { start: () => undefined };
  };
  const own = { ...outbox, createOutboxRelay, stopOnSignals: () => undefined };
  await run(source, { "sagascope/outbox": own, ...modules }, globals);
  return options as outbox.OutboxRelayOptions<unknown>;
}

/** Relay "placed" and "paid" through an outage. Returns the number of rounds that it took. */
async function relayThroughOutage(options: outbox.OutboxRelayOptions<unknown>, end: () => void) {
  const { add, clock, outbox: table } = relayBench();
  add([{ what: "placed" }, { what: "paid" }], { key: "order-1" });
  const relay = outbox.createOutboxRelay({ ...options, storage: table.storage, logger: undefined });
  let rounds = 0;
  for (const endMs = clock.now().getTime() + OUTAGE_MS; clock.now().getTime() < endMs; rounds++) {
    await relay.drain();
    expect(await table.storage.stats()).toMatchObject({ pending: 2, dead: 0 });
    clock.set(new Date(Math.ceil(Math.max(...table.rows().map((row) => row.availableAtMs)))));
  }
  end();
  expect(await relay.drain()).toBe(2);
  return rounds;
}

async function startDestination(outage: (typeof OUTAGES)[number]) {
  const [status, retryAfter] = outage;
  const destination = { url: "", isDown: true, received: [] as { what?: string; type?: string }[] };
  const server = createServer(async (request, response) => {
    const body = JSON.parse(await text(request));
    if (!destination.isDown) destination.received.push(body);
    else if (status === "reset") request.socket.destroy();
    else response.writeHead(status, retryAfter ? { "retry-after": retryAfter } : {});
    response.end();
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  destination.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return destination;
}

/** Publish two events of one order in a printed project, and let the outage pass. */
async function publishInOutage(project: sagascope.Project) {
  const engine = createMemoryEngine(project);
  for (const type of ["placed", "paid"])
    await engine.publish("events", sagascope.createEnvelope({ type, subject: "order-1" }));
  await engine.advance(OUTAGE_MS);
  expect(await engine.openLetters()).toEqual([]);
  return engine;
}

it("covers every relay that the docs print", () => {
  expect(printed.map(({ page }) => page)).toEqual([
    "feeds",
    "transactional-outbox",
    "transactional-outbox",
    "use-a-broker",
    "use-a-broker",
  ]);
});

describe("ten minutes of outage lose and reorder nothing", () => {
  const [program = "", toMachine = ""] = samplesOf("transactional-outbox");

  it("in the outbox guide's program, which also obeys Retry-After", async () => {
    const database = await createTestDatabase({ migrated: false });
    onTestFinished(() => database.drop());
    const pool = new pg.Pool({ connectionString: database.url });
    onTestFinished(() => pool.end());
    const modules = { pg: { Pool: new Proxy(pg.Pool, { construct: () => pool }) } };
    for (const outage of OUTAGES) {
      const billing = await startDestination(outage);
      const env = { DATABASE_URL: database.url, BILLING_URL: billing.url };
      const process = { env, argv: outage === OUTAGES[0] ? ["--create"] : [] };
      const rounds = await relayThroughOutage(
        await printedOptions(program, { process }, modules),
        () => Object.assign(billing, { isDown: false }),
      );
      expect(billing.received).toEqual([{ what: "placed" }, { what: "paid" }]);
      expect(rounds).toBeLessThanOrEqual(OUTAGE_MS / (Number(outage[1] ?? 0) * 1_000));
    }
  });

  it("in the relay that starts a machine, while its database is down", async () => {
    const database = await createTestDatabase();
    onTestFinished(() => database.drop());
    const fulfil = sagascope.defineSaga("fulfil").step("ship", { invoke: async () => ({}) });
    // Both messages of the outage have one key, and their bodies differ.
    const machines = [{ ...fulfil.machine(), secondStart: "ignore" as const }];
    const project = sagascope.defineProject({ name: "shop", machines });
    await (await startTestEngine(database, project)).stop(5_000);
    const url = new URL(database.url);
    const proxy = await startFaultProxy({ host: url.hostname, port: Number(url.port) });
    onTestFinished(() => proxy.close());
    url.host = `127.0.0.1:${proxy.port}`;
    const createClient = (given: { databaseUrl: string }) => {
      const client = sagascope.createClient(given);
      onTestFinished(() => client.close());
      return client;
    };
    const globals = { process: { env: { DATABASE_URL: url.href } }, storage: undefined };
    const options = await printedOptions(toMachine, globals, { sagascope: { createClient } });
    proxy.refuse(true);
    await relayThroughOutage(options, () => proxy.refuse(false));
    const { rows } = await database.pool.query("SELECT subject FROM sagascope.delivery");
    // The second start is ignored by the client, which stores nothing for it.
    expect(rows).toEqual([{ subject: "order-1" }]);
  });

  it.each(sized(OUTAGES.slice(0, 1), [...OUTAGES]))(
    "in the project relay, whose destination gives %s",
    async (...outage) => {
      const crm = await startDestination(outage);
      const [source = ""] = samplesOf("feeds");
      const engine = await publishInOutage(
        await run(source.replace("https://crm.example", crm.url), {}),
      );
      crm.isDown = false;
      await engine.advance(OUTAGE_MS);
      expect(crm.received.map(({ type }) => type)).toEqual(["placed", "paid"]);
    },
  );

  // The brokers' contract tests cover their reconnection.
  it.each([0, 1])("in relay %i of the broker guide", async (index) => {
    const source = samplesOf("use-a-broker")[index] ?? "";
    const down = source.replace(/127\.0\.0\.1(:\d+)?/, `127.0.0.1:${await freePort()}`);
    const project: sagascope.Project = await run(down, {});
    onTestFinished(() => project.intakes[0]?.broker.close());
    const engine = await publishInOutage(project);
    expect(await engine.inspect.deliveries()).toHaveLength(2);
  });
});
