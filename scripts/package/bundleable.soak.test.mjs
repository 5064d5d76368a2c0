// Bundles the compiled package in a folder that has its dependencies, but no broker client.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import os from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import vm from "node:vm";
import { build } from "esbuild";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { fromRoot } from "../steps/paths.mjs";
import { compile } from "./compile.mjs";
import { readManifest } from "./manifest.mjs";

const ENTRY_POINTS = [".", "./client", "./client/postgres", "./brokers", "./outbox", "./postgres"];
const folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-bundle-"));
const elsewhere = mkdtempSync(path.join(os.tmpdir(), "sagascope-deployed-"));

const ANSWERS = {
  start: { accepted: true, alreadyKnown: true },
  result: {
    outcome: "done",
    output: { at: "2026-01-02T00:00:00.000Z" },
    revive: [[["output", "at"], "date"]],
  },
};
const server = createServer((request, response) => {
  const [, subject, action] = /instances\/([^/]+)\/(\w+)/.exec(request.url);
  if (subject === "moved") response.writeHead(307, { location: "/" }).end();
  else if (subject !== "silent") response.end(JSON.stringify(ANSWERS[action]));
});
let host;

beforeAll(async () => {
  const { exports, dependencies } = readManifest(".");
  const installed = path.join(folder, "node_modules/sagascope");
  compile(
    path.join(installed, "dist"),
    ENTRY_POINTS.map((key) => exports[key]),
  );
  cpSync(fromRoot("package.json"), path.join(installed, "package.json"));
  for (const name of Object.keys(dependencies)) {
    const link = path.join(folder, "node_modules", name);
    mkdirSync(path.dirname(link), { recursive: true });
    symlinkSync(fromRoot("node_modules", name), link, "junction");
  }
  await once(server.listen(0, "127.0.0.1"), "listening");
  host = `127.0.0.1:${server.address().port}`;
});
afterAll(() => {
  server.close();
  server.closeAllConnections();
  for (const each of [folder, elsewhere]) rmSync(each, { recursive: true });
});

async function bundle(contents, options) {
  const { outputFiles, warnings } = await build({
    bundle: true,
    minify: true,
    write: false,
    logLevel: "silent",
    ...options,
    stdin: { contents, resolveDir: folder },
  });
  expect(warnings).toEqual([]);
  return outputFiles[0].text;
}

it.each([
  ["esm", "main.mjs"],
  ["cjs", "main.cjs"],
])("the library runs from an esbuild bundle in the format %s", async (format, name) => {
  const program = `
    import { createClient, createEnvelope, sagaBuilder, SagascopeError } from "sagascope";
    import { rabbitMqBroker } from "sagascope/brokers";
    import * as http from "sagascope/client";
    import * as database from "sagascope/client/postgres";
    import "sagascope/outbox";
    import "sagascope/postgres";
    const saga = sagaBuilder("order").step("pay", { invoke: async () => 1 }).machine();
    const codeOf = (error) => error instanceof SagascopeError ? error.code : error.stack;
    Promise.all([
      createClient({ url: "http://${host}", token: "t" }).start(saga, "o-1"),
      database.createClient({ databaseUrl: "postgres://app@${host}/app" }).start(saga, "o-1").catch(codeOf),
      rabbitMqBroker({ url: "amqp://${host}" }).publish("orders", createEnvelope({ type: "placed", source: "/shop" })).catch(codeOf),
      http.SagascopeError === SagascopeError,
    ]).then((results) => console.log(JSON.stringify(results)));`;
  const file = path.join(elsewhere, name);
  writeFileSync(file, await bundle(program, { format, platform: "node" }));

  const { stdout } = await promisify(execFile)(process.execPath, [file], {
    cwd: elsewhere,
    env: {},
  });

  expect(JSON.parse(stdout)).toEqual([
    { alreadyKnown: true },
    "STORE_UNAVAILABLE",
    "MISSING_EXTRA",
    true,
  ]);
});

it("importing sagascope does not load ajv, croner or pg, and croner and pg load synchronously on first use", async () => {
  const program = `
    const { createClient, defineProject, sagaBuilder } = require("sagascope");
    const loaded = () => ["ajv", "croner", "pg"].filter((name) => Object.keys(require.cache).some((file) => file.split(/[\\\\/]/).includes(name)));
    const atImport = loaded();
    const saga = sagaBuilder("order").step("pay", { invoke: async () => 1 }).machine();
    defineProject({ name: "shop", machines: [saga], schedules: [{ name: "nightly", cron: "0 3 * * *", machine: "order" }] });
    createClient({ databaseUrl: "postgres://app@${host}/app" });
    console.log(JSON.stringify([atImport, loaded()]));`;

  const { stdout } = await promisify(execFile)(process.execPath, ["-e", program], { cwd: folder });

  expect(JSON.parse(stdout)).toEqual([[], expect.arrayContaining(["croner", "pg"])]);
});

describe("sagascope/client", () => {
  let code;
  beforeAll(async () => {
    const options = { format: "iife", globalName: "sagascope", platform: "neutral" };
    code = await bundle('export * from "sagascope/client";', options);
  });

  /**
   * Evaluate an expression in an edge-like context, which has only JavaScript built-ins, `fetch` and related globals.
   */
  const onEdge = (expression) =>
    vm.runInNewContext(
      `${code}; const client = sagascope.createClient({ url: "http://${host}", token: "t" }); ${expression}`,
      { fetch, URL, AbortController, setTimeout, clearTimeout },
    );

  it("is under 40 kB minified", () => {
    expect(Buffer.byteLength(code)).toBeLessThan(40_000);
  });

  it("runs without Node's modules and globals", async () => {
    expect(await onEdge('client.start("order", "o-1", { n: 1 })')).toEqual({ alreadyKnown: true });
    expect(await onEdge('client.result("order", "o-1").then(({ at }) => at.getTime())')).toBe(
      Date.UTC(2026, 0, 2),
    );
    await expect(onEdge('client.start("order", "o-1", { at: new Date() })')).rejects.toThrow(
      "input.at is of type date",
    );
  });

  it("stops waiting for a result when its signal aborts or the client is closed", async () => {
    const aborted = `const controller = new AbortController();
      const waiting = client.result("order", "silent", { signal: controller.signal });
      controller.abort("enough"); waiting`;
    await expect(onEdge(aborted)).rejects.toBe("enough");
    await expect(
      onEdge('const waiting = client.result("order", "silent"); client.close(); waiting'),
    ).rejects.toMatchObject({ code: "CLIENT_REQUEST_FAILED" });
  });

  it("does not follow HTTP redirects, so its token is not sent elsewhere", async () => {
    await expect(onEdge('client.start("order", "moved")')).rejects.toMatchObject({ status: 307 });
  });

  it("throws an error that points to sagascope/client/postgres when given a database URL", () => {
    expect(() => onEdge('sagascope.createClient({ databaseUrl: "postgres://db" })')).toThrow(
      "sagascope/client/postgres",
    );
  });
});
