import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:net";
import os from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import {
  type Broker,
  BrokerDeniedError,
  BrokerUnavailableError,
  memoryBroker,
  redisStreamsBroker,
} from "@sagascope/core";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { checkBroker, checkBrokers, judgeBrokerError } from "./check-brokers.ts";

const PASSWORD = "hunter2";
const LIMITS = { loadMs: 20_000, answerMs: 20_000 };
const NO_TIME = { loadMs: 1, answerMs: 1 };

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-brokers-"));
});
afterAll(() => rmSync(folder, { recursive: true }));

let files = 0;
function projectFile(code: string): string {
  files += 1;
  const file = path.join(folder, `project-${files}.mjs`);
  writeFileSync(file, code);
  return file;
}

/** A fake broker with the given `ping` and a spy on `close`. */
function fakeBroker(ping: () => Promise<void>) {
  const close = vi.fn(async () => undefined);
  const broker: Broker = { ...memoryBroker(), name: "fake", ping, close };
  return { use: { broker, by: ["relay 'mail'"] }, close };
}

/** A server that accepts connections and never responds. */
async function startSilentServer(): Promise<{ readonly server: Server; readonly port: number }> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const address = server.address();
  if (address === null || typeof address === "string") throw new Error("no port");
  return { server, port: address.port };
}

it("judgeBrokerError names the setting that caused an error, without quoting the error", () => {
  const cause = Object.assign(new Error("rejects the password"), {
    code: "SETTING_PROBLEM",
    advice: "correct it",
  });
  for (const error of [
    new BrokerUnavailableError("kafka", PASSWORD, { cause: new Error(PASSWORD, { cause }) }),
    new BrokerDeniedError("kafka", PASSWORD, { cause }),
  ]) {
    expect(judgeBrokerError("broker", error)).toMatchObject({
      found: "rejects the password",
      mend: "correct it",
    });
  }
});

describe("checkBroker", () => {
  it("passes a broker that responds, and closes it", async () => {
    const { use, close } = fakeBroker(async () => undefined);
    expect(await checkBroker(use, LIMITS)).toEqual({
      what: "broker fake (relay 'mail')",
      state: "ok",
      found: "is reachable and accepts the project's credentials",
    });
    expect(close).toHaveBeenCalledWith({ drainMs: 0 });
  });

  it("times out on a broker that does not respond, and closes it", async () => {
    const { use, close } = fakeBroker(() => new Promise(() => undefined));
    expect(await checkBroker(use, NO_TIME)).toMatchObject({
      state: "problem",
      found: "does not answer within 0.001 s",
      mend: expect.stringContaining("firewall"),
    });
    expect(close).toHaveBeenCalled();
  });

  it.each([
    ["times out", () => new Promise<void>(() => undefined)],
    ["loses its connection", () => Promise.reject(new BrokerUnavailableError("fake", "reset"))],
  ])(
    "passes a broker if only the first ping %s, as can happen while the client library loads",
    async (_how, first) => {
      const { use } = fakeBroker(
        vi.fn(async (): Promise<void> => undefined).mockImplementationOnce(first),
      );
      expect(await checkBroker(use, NO_TIME)).toMatchObject({ state: "ok" });
    },
  );

  it("does not retry after access is denied", async () => {
    const ping = vi.fn(() => Promise.reject(new BrokerDeniedError("fake", "no")));
    expect(await checkBroker(fakeBroker(ping).use, LIMITS)).toMatchObject({ state: "problem" });
    expect(ping).toHaveBeenCalledOnce();
  });

  it("ignores errors thrown while closing the broker", async () => {
    const { use, close } = fakeBroker(async () => undefined);
    close.mockRejectedValue(new Error("gone"));
    expect(await checkBroker(use, LIMITS)).toMatchObject({ state: "ok" });
  });

  it("falls back to health() for a broker that has no ping", async () => {
    const { ping: _none, ...broker } = memoryBroker();
    const by = ["intake 'orders'"];
    expect(await checkBroker({ broker, by }, LIMITS)).toMatchObject({ state: "ok" });
    const ill = { ...broker, health: () => ({ healthy: false, inFlight: 0, problem: "gone" }) };
    expect(await checkBroker({ broker: ill, by }, LIMITS)).toMatchObject({ state: "problem" });
  });
});

describe("judgeBrokerError", () => {
  const refused = Object.assign(new Error(`redis://me:${PASSWORD}@x`), { code: "ECONNREFUSED" });
  it.each([
    [new BrokerDeniedError("r", PASSWORD), "denies the project access", "permissions"],
    [
      new BrokerUnavailableError("r", PASSWORD, { cause: refused }),
      "cannot be reached (ECONNREFUSED)",
      "address",
    ],
    [new BrokerUnavailableError("r", PASSWORD), "cannot be reached", "address"],
    [new TypeError(PASSWORD), "rejected the request (TypeError)", "log"],
  ])(
    "reports a broker error with advice and without the password (case %#)",
    (error, found, mend) => {
      const finding = judgeBrokerError("broker r", error);
      expect(finding).toMatchObject({
        state: "problem",
        found,
        mend: expect.stringContaining(mend),
      });
      expect(JSON.stringify(finding)).not.toContain(PASSWORD);
    },
  );
});

describe("checkBrokers", () => {
  const core = pathToFileURL(path.resolve("packages/core/src/index.ts")).href;
  const project = (port: number) => `
    import { redisStreamsBroker, toBroker } from ${JSON.stringify(core)};
    const broker = redisStreamsBroker({ url: "redis://me:${PASSWORD}@127.0.0.1:${port}", timeoutMs: 200 });
    export default { name: "shop", machines: [], topics: [], routes: [],
      relays: [{ name: "out", topic: "orders", publish: toBroker(broker) }, { name: "fn", topic: "orders", publish: async () => {} }],
      intakes: [{ broker, from: "payments" }] };`;

  it("checks each broker of a project once, and lists the intakes and relays that use it", async () => {
    const { server, port } = await startSilentServer();
    await new Promise((resolve) => server.close(resolve));
    const findings = await checkBrokers(projectFile(project(port)), LIMITS);
    expect(findings).toEqual([
      expect.objectContaining({
        what: `broker ${redisStreamsBroker({ url: "redis://x" }).name} (intake 'payments', relay 'out')`,
        state: "problem",
        found: expect.stringMatching(/^cannot be reached/),
      }),
    ]);
    expect(JSON.stringify(findings)).not.toContain(PASSWORD);
  });

  it("reports a topic's setup warnings, and still checks its permissions", async () => {
    const code = `
      import { memoryBroker } from ${JSON.stringify(core)};
      const findWarnings = async (topic = "orders") => [{ found: topic + " has one replica", advice: "add two" }];
      const input = { effect: "reads", check: async () => {}, findWarnings, checkPermissions: async () => ["lacks Read"] };
      const broker = { ...memoryBroker(), input: () => input, findWarnings };
      export default { name: "shop", machines: [], routes: [], topics: ["in"], intakes: [{ broker, from: "in" }, { broker, from: { topic: "orders" }, topic: "in" }] };`;
    const [, ...findings] = await checkBrokers(projectFile(code), LIMITS);
    expect(findings.filter(({ state }) => state === "warning").map(({ found }) => found)).toEqual([
      "in has one replica",
      "orders has one replica",
      "lacks Read",
    ]);
  });

  it("warns of each permission that an intake lacks", async () => {
    const code = `
      import { memoryBroker } from ${JSON.stringify(core)};
      const input = { effect: "reads", check: async () => {}, checkPermissions: async () => ["lacks Read on the group"] };
      const broker = { ...memoryBroker(), input: () => input, checkPermissions: async (topic) => ["lacks Read on " + topic] };
      export default { name: "shop", machines: [], routes: [], topics: ["in"], intakes: [{ broker, from: "in" }, { broker, from: { topic: "orders" }, topic: "in" }] };`;
    const [, ...findings] = await checkBrokers(projectFile(code), LIMITS);
    expect(findings).toMatchObject([
      { state: "warning", found: "lacks Read on in" },
      { state: "ok", found: "exists; the intake reads; permissions were checked" },
      { state: "warning", found: "lacks Read on the group" },
    ]);
  });

  it("times out on a server that never responds", async () => {
    const { server, port } = await startSilentServer();
    const findings = await checkBrokers(projectFile(project(port)), { ...LIMITS, answerMs: 200 });
    expect(findings).toMatchObject([{ state: "problem" }]);
    server.close();
  });

  it.each([
    ["throws", `throw new Error("${PASSWORD}")`, "Error"],
    ["is not a project", "export default 1", "USAGE"],
    ["lacks a package", 'import "no-such-package"', "ERR_MODULE_NOT_FOUND"],
  ])("reports a project that %s without quoting its error message", async (_what, code, name) => {
    const findings = await checkBrokers(projectFile(code), LIMITS);
    expect(findings).toMatchObject([{ what: "project", state: "problem" }]);
    expect(findings[0]?.found).toContain("cannot be loaded");
    expect(JSON.stringify(findings)).not.toContain(PASSWORD);
    if (name !== "ERR_MODULE_NOT_FOUND") expect(findings[0]?.found).toContain(name);
  });

  it("names the broker whose URL has a wrong scheme, without quoting the URL", async () => {
    const file = projectFile(project(0).replace("redis://", "http://"));
    expect(await checkBrokers(file, LIMITS)).toMatchObject([
      { what: "project", found: "url of Redis must be a URL with redis:// or rediss://" },
    ]);
  });

  it("does not repeat 'project' before the problem of an invalid project", async () => {
    const file = projectFile(`import { defineProject } from ${JSON.stringify(core)};
      export default defineProject({ name: "" });`);
    expect(await checkBrokers(file, LIMITS)).toMatchObject([
      { what: "project", found: expect.stringMatching(/^name /) },
    ]);
  });

  it("says what is wrong with an invalid saga", async () => {
    const file = projectFile(`import { defineSaga } from ${JSON.stringify(core)};
      defineSaga("order").step("pay", { invoke: "pay" }).step("pay", { invoke: "pay" }).machine();`);
    expect(await checkBrokers(file, LIMITS)).toMatchObject([
      { state: "problem", found: expect.stringContaining("duplicate step 'pay'") },
    ]);
  });

  it("names a password that is not percent-encoded, without quoting it", async () => {
    const code = project(0).replaceAll("redisStreamsBroker", "kafkaBroker");
    const file = projectFile(code.replace(/redis:\/\/[^@]*/, `kafka://me:${PASSWORD}/`));
    const findings = await checkBrokers(file, LIMITS);
    expect(findings).toMatchObject([{ found: expect.stringContaining("percent-encoded") }]);
    expect(JSON.stringify(findings)).not.toContain(PASSWORD);
  });

  it("times out on a project that never loads", async () => {
    const file = projectFile(
      "await new Promise((resolve) => setTimeout(resolve, 5_000)); export default {};",
    );
    const limits = { ...LIMITS, loadMs: 1 };
    expect(await checkBrokers(file, limits)).toMatchObject([
      { found: expect.stringContaining("did not load within") },
    ]);
  });
});
