import { createHash } from "node:crypto";
import { defineProject, defineSaga } from "@sagascope/core";
import { checkApiToken, searchAudit } from "@sagascope/core/internal";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPg } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { wire } from "@/trpc/wire.ts";
import { findDirectHandler } from "../direct/direct-routes.ts";
import { serveInstances } from "../export/serve-instances.ts";
import { serveMetrics } from "../metrics/serve-metrics.ts";
import { REFUSALS_PER_HOUR } from "../operations/audit-refused-unseal.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { createContext } from "../trpc/context.ts";
import { serveTRPC } from "../trpc/serve-trpc.ts";
import { callerAs } from "../trpc/testing/caller-as.ts";

let database: WebTestDatabase;
let stop: () => Promise<void>;

type NewToken = Parameters<ReturnType<typeof callerAs>["tokens"]["create"]>[0];

async function tokenFor(request: Omit<NewToken, "name">, name = "test"): Promise<string> {
  const { pool, prisma } = database;
  return (await callerAs("admin", { pool, prisma }).tokens.create({ name, ...request })).token;
}

function requestOf(
  token: string,
  path: string,
  body?: unknown,
  type = "application/json",
): Request {
  return new Request(`http://console.test${path}`, {
    method: body === undefined ? "GET" : "POST",
    headers: { authorization: `Bearer ${token}`, "content-type": type },
    body: body === undefined ? null : JSON.stringify(body),
  });
}

async function status(token: string, path: string, body?: object, type?: string) {
  const request = requestOf(token, path, body, type);
  return (await findDirectHandler(request.method, path)?.(request))?.status;
}

const instance = (machine: string, rest = "") =>
  `/api/v1/machines/${machine}/instances/${machine}-1${rest}`;

const publish = (token: string, topic: string) =>
  status(
    token,
    `/api/events/${topic}`,
    { specversion: "1.0", id: "1", source: "/t", type: "seen", subject: "s" },
    "application/cloudevents+json",
  );

const query = (token: string, name: string, input: object) =>
  serveTRPC(
    requestOf(token, `/api/trpc/${name}?input=${encodeURIComponent(wire.stringify(input))}`),
  );

const mutate = (token: string, name: string, input: object) =>
  serveTRPC(requestOf(token, `/api/trpc/${name}`, JSON.parse(wire.stringify(input))));

async function download(token: string): Promise<string> {
  const request = requestOf(token, "/api/export/instances?format=csv");
  return (await serveInstances(request, await createContext(request))).text();
}

const auditOf = async (name: string) =>
  (
    await searchAudit(fromPg(database.pool), { actor: `token:${name}` }, { limit: 100 })
  ).toReversed();

beforeAll(async () => {
  database = await openTestDatabase();
  vi.stubEnv("DATABASE_URL", database.url);
  vi.stubEnv("BETTER_AUTH_SECRET", "a secret of a test that is long enough");
  const saga = (id: string) => defineSaga(id).waitFor("approval", { event: "APPROVE" }).machine();
  const machines = [saga("credit"), saga("parcel")];
  ({ stop } = await startTestEngine(
    database,
    defineProject({ name: "shop", machines, topics: ["finance", "warehouse", "events"] }),
  ));
  const service = await tokenFor({ scopes: ["client"] }, "service");
  for (const machine of ["credit", "parcel"])
    await status(service, instance(machine, "/start"), {});
  await eventually("both instances", async () => (await database.prisma.instance.count()) === 2);
});
afterAll(async () => {
  await stop();
  await (await import("../live/process-hub.ts")).liveHub().listening.stop();
  await (await import("../database/database.ts")).database().pool.end();
  await database.drop();
});

it("refuses the release check of the CLI of 0.11, but answers a Node script", async () => {
  const token = await tokenFor({ scopes: ["read"] });
  const check = await query(token, "subjects.describe", { subject: "-", machineIds: [] });
  expect([check.status, (await check.json()).error.json.message]).toEqual([
    400,
    expect.stringMatching(/older than 0.12.0.*upgrade the CLI/),
  ]);
  const input = encodeURIComponent(wire.stringify({ subject: "credit-1" }));
  const request = requestOf(token, `/api/trpc/subjects.diagnosis?input=${input}`);
  request.headers.set("user-agent", "node");
  expect((await serveTRPC(request)).status).toBe(200);
});

describe("a token that is limited to machines or topics", () => {
  it("publishes to its topics only", async () => {
    const token = await tokenFor({ scopes: ["ingest"], topics: ["warehouse"] });
    const topics = ["warehouse", "finance", "undeclared", "@credit"];
    expect(await Promise.all(topics.map((topic) => publish(token, topic)))).toEqual([
      202, 403, 403, 403,
    ]);
  });

  it("can access only its own machines, on every route", async () => {
    const token = await tokenFor({ scopes: ["operate"], machines: ["parcel"] });
    expect(await status(token, instance("parcel"))).toBe(200);
    for (const machine of ["credit", "unknown"]) {
      for (const read of ["", "/result?timeoutMs=0", "/steps/pay?timeoutMs=0"])
        expect(await status(token, instance(machine, read))).toBe(403);
      for (const write of ["/start", "/events", "/cancel", "/undo", "/wake"])
        expect(await status(token, instance(machine, write), {})).toBe(403);
    }
    const listed = await (await query(token, "commandLine.instances", { limit: 10 })).text();
    for (const text of [listed, await download(token)]) {
      expect(text).toContain("parcel-1");
      expect(text).not.toContain("credit");
    }
    const other = { machineId: "credit", subject: "credit-1", reason: "test" };
    expect((await mutate(token, "operations.terminate", other)).status).toBe(403);
    expect((await mutate(token, "tokens.create", { name: "wide", scopes: ["read"] })).status).toBe(
      403,
    );
    expect((await query(token, "audit.rows", { filter: {} })).status).toBe(403);
    await database.pool.query(
      "UPDATE sagascope.api_token SET scopes = '{operate,metrics,ingest}' WHERE machines <> '{}'",
    );
    expect((await serveMetrics(database.pool, requestOf(token, "/").headers)).status).toBe(403);
    expect(await publish(token, "finance")).toBe(403);
  });

  it("is unknown to token checks that do not enforce these limits, such as those of Sagascope 0.2.0", async () => {
    const token = await tokenFor({ scopes: ["read"], machines: ["parcel"] });
    const hash = createHash("sha256").update(token).digest("hex");
    expect(await database.prisma.apiToken.count({ where: { hash } })).toBe(0);
    expect(await checkApiToken(fromPg(database.pool), token, "read")).toEqual({ kind: "unknown" });
  });

  it.each<[Omit<NewToken, "name">, string]>([
    [{ scopes: ["administer"], machines: ["parcel"] }, "cannot be limited"],
    [{ scopes: ["metrics", "ingest"], topics: ["finance"] }, "cannot be limited"],
    [{ scopes: ["ingest", "client"], machines: ["parcel"] }, "must be listed"],
    [{ scopes: ["ingest", "read"], topics: ["finance"] }, "must be listed"],
    [{ scopes: ["ingest"], machines: ["parcel"] }, "apply only to"],
    [{ scopes: ["read"], machines: [] }, "at least one name"],
  ])("cannot be created from the invalid request %j", async (request, message) => {
    await expect(tokenFor(request)).rejects.toMatchObject({
      code: "BAD_REQUEST",
      message: expect.stringContaining(message),
    });
  });
});

describe("the audit log", () => {
  it("records client API requests, without payloads, for a token with the operate scope but not for one with the client scope", async () => {
    const token = await tokenFor({ scopes: ["operate"] }, "night");
    const path = "/api/v1/machines/credit/instances/c-2";
    await status(token, `${path}/start`, { input: { name: "Ada Byron" } });
    await status(token, `${path}/events`, {
      event: { type: "APPROVE", by: "Ada Byron" },
      reason: "ticket 7",
    });
    await status(token, `${path}/cancel`, { reason: "a\u0000b" });
    expect(await status(token, instance("unknown", "/start"), {})).toBe(404);
    const target = "instance credit/c-2";
    const rows = await auditOf("night");
    expect(rows).toMatchObject([
      { action: "client.start", target, reason: null },
      { action: "client.send", target, reason: "ticket 7", detail: { event: "APPROVE" } },
      { action: "client.cancel", target, reason: "a\uFFFDb" },
    ]);
    expect(JSON.stringify(rows)).not.toContain("Byron");
    expect(await auditOf("service")).toEqual([]);
    await eventually("the instance", async () => (await status(token, path)) === 200);
  });

  it("records exports of instances and of the audit log", async () => {
    const token = await tokenFor({ scopes: ["read"] }, "reader");
    await download(token);
    await query(token, "audit.export", { filter: {}, format: "csv" });
    await query(token, "audit.rows", { filter: {} });
    await query(token, "audit.rows", { filter: {}, limit: 5, isExport: true });
    await query(token, "audit.rows", { filter: {}, limit: 50 }); // a listing, not an export
    const exports = (await auditOf("reader")).map(({ action, target }) => `${action} ${target}`);
    expect(exports).toEqual(["export instances", ...Array(3).fill("export audit log")]);
  });

  it.each(["operate", "ingest"] as const)(
    "records only a limited number of refused requests for a dead letter's original payload from a token with the %s scope",
    async (scope) => {
      const token = await tokenFor({ scopes: [scope] }, `curious-${scope}`);
      for (let attempt = 0; attempt < REFUSALS_PER_HOUR + 3; attempt += 1)
        await mutate(token, "deadLetters.unseal", { id: "d-1", reason: "look" });
      const rows = await auditOf(`curious-${scope}`);
      expect(rows).toHaveLength(REFUSALS_PER_HOUR + 1);
      expect(rows[0]).toMatchObject({
        action: "unseal",
        target: "dead letter d-1",
        outcome: "refused",
      });
      expect(rows.at(-1)?.detail).toMatchObject({ furtherRefusalsOmitted: true });
    },
  );

  it("is written in the same transaction as a client's event, so no event is stored if the audit entry fails", async () => {
    const token = await tokenFor({ scopes: ["operate"] }, "unlucky");
    await database.pool.query(
      "ALTER TABLE sagascope.audit ADD CHECK (actor <> 'token:unlucky') NOT VALID",
    );
    expect(
      await status(token, "/api/v1/machines/credit/instances/c-3/start", {}),
    ).toBeGreaterThanOrEqual(400);
    expect(await database.prisma.event.count({ where: { subject: "c-3" } })).toBe(0);
  });
});
