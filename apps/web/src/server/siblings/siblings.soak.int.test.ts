import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { freePort } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import type { Actor } from "../access/actor.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { seedChart, seedInstance, seedLetter } from "../testing/seed-rows.ts";
import { serveTRPC } from "../trpc/serve-trpc.ts";
import { actorAs, callerAs } from "../trpc/testing/caller-as.ts";
import { askSibling, type SiblingAnswer } from "./ask-sibling.ts";

// One process acts as both consoles. The caller's actor is the user on the requesting console; the stored user is their
// account on the sibling.
const MACHINES = ["credit", "parcel", "refund"];
const SEARCH = { text: "order-42", email: "ada@example.com" };

let database: WebTestDatabase;
let origin: string;
let token: string;
let requests: IncomingMessage[];
let respond: (request: IncomingMessage, response: ServerResponse) => unknown;

const server = createServer((request, response) => {
  requests.push(request);
  respond(request, response);
});

async function asConsole(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const headers = { authorization: request.headers.authorization ?? "" };
  const reply = await serveTRPC(new Request(origin + request.url, { headers }));
  response.writeHead(reply.status).end(await reply.text());
}

beforeAll(async () => {
  database = await openTestDatabase();
  const { pool, prisma } = database;
  for (const machineId of MACHINES) {
    const chart = { id: machineId, initial: "idle", states: { idle: {} } };
    const chartId = await seedChart(prisma, { machineId, chart });
    await seedInstance(prisma, { machineId, subject: "order-42", chartId });
  }
  await prisma.user.create({
    data: { id: "user-ada", name: "Ada", email: SEARCH.email, role: "admin" },
  });
  await prisma.role.createMany({
    data: [
      { name: "finance", permissions: ["view"], machines: ["credit", "refund"], createdBy: "test" },
      { name: "auditor", permissions: ["readAudit"], machines: [], createdBy: "test" },
    ],
  });
  const { tokens } = callerAs("admin", { pool, prisma });
  ({ token } = await tokens.create({ name: "all", scopes: ["read"] }));
  const limited = await tokens.create({
    name: "some",
    scopes: ["read"],
    machines: ["parcel", "refund"],
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  vi.stubEnv("DATABASE_URL", database.url);
  vi.stubEnv("BETTER_AUTH_SECRET", "a secret of a test that is long enough");
  vi.stubEnv("SAGASCOPE_PUBLIC_URL", "https://us.test");
  vi.stubEnv(
    "SAGASCOPE_SIBLINGS",
    `us=https://us.test,eu=${origin},limited=${origin},old=${origin}`,
  );
  vi.stubEnv("SAGASCOPE_SIBLING_TOKENS", `eu=${token},limited=${limited.token},old=sgs_revoked`);
});
beforeEach(async () => {
  requests = [];
  respond = asConsole;
  await setAccount({ role: "viewer", banned: false, emailVerified: true });
});
afterAll(async () => {
  server.close().closeAllConnections();
  await (await import("../live/process-hub.ts")).liveHub().listening.stop();
  await (await import("../database/database.ts")).database().pool.end();
  await database.drop();
});

const setAccount = (data: { role?: string; banned?: boolean; emailVerified?: boolean }) =>
  database.prisma.user.update({ where: { id: "user-ada" }, data });

const searchAs = (actor: Partial<Actor>, name = "eu") =>
  callerAs("viewer", {
    pool: database.pool,
    actor: { ...actorAs("viewer"), ...actor },
  }).search.sibling({
    name,
    text: SEARCH.text,
  });

/** The machines that an answer mentions anywhere, including in the subject's summary. */
const machinesIn = (answer: SiblingAnswer): string[] =>
  MACHINES.filter((machine) => JSON.stringify(answer).includes(machine));

describe("searching a sibling console", () => {
  it("lists the names of the other configured consoles, excluding this one", async () => {
    expect(await callerAs("viewer").search.siblings()).toEqual(["eu", "limited", "old"]);
  });

  it("returns links to the sibling's pages from a single request, without exposing the token", async () => {
    const answer = await searchAs({});
    expect(answer).toMatchObject({
      groups: [{ hits: [{ href: `${origin}/subjects/order-42` }] }, { kind: "instance" }],
    });
    expect(machinesIn(answer)).toEqual(MACHINES);
    expect(requests).toHaveLength(1);
    expect(JSON.stringify([answer, requests[0]?.url])).not.toContain(token);
  });

  it("shows only machines allowed by the token and by the user's roles on both consoles", async () => {
    expect(machinesIn(await searchAs({ machines: ["parcel"] }))).toEqual(["parcel"]);
    expect(machinesIn(await searchAs({}, "limited"))).toEqual(["parcel", "refund"]);
    await setAccount({ role: "finance" });
    expect(machinesIn(await searchAs({}))).toEqual(["credit", "refund"]);
    expect(machinesIn(await searchAs({}, "limited"))).toEqual(["refund"]);
    expect(await searchAs({ machines: ["parcel"] })).toHaveProperty("failed");
  });

  it("shows nothing to a user who could not search the sibling directly", async () => {
    const denied = { failed: "your account has no access there" };
    for (const account of [
      { role: "auditor" },
      { role: "gone" },
      { role: "admin", banned: true },
    ]) {
      await setAccount(account);
      expect(await searchAs({})).toEqual(denied);
    }
    const stranger = { ...SEARCH, email: "bob@example.com" };
    expect(await askSibling({ name: "eu", origin, token }, stranger)).toEqual(denied);
  });

  it("sends no request if the user's email is unverified, the caller uses an API token, or the sibling is not configured", async () => {
    expect(await searchAs({ tokenId: "t" })).toEqual({
      failed: expect.stringContaining("API tokens"),
    });
    expect(await searchAs({}, origin)).toEqual({ failed: expect.stringContaining("not listed") });
    await setAccount({ emailVerified: false });
    expect(await searchAs({})).toEqual({ failed: "your email address is not verified" });
    expect(requests).toEqual([]);
  });

  it("does not let a signed-in user search as another user", async () => {
    await expect(callerAs("admin").search.forUser(SEARCH)).rejects.toMatchObject({
      code: "FORBIDDEN",
    });
  });

  it("reports a rejected token", async () => {
    expect(await searchAs({}, "old")).toEqual({
      failed: expect.stringContaining("rejected the token"),
    });
  });

  const foreignLink = {
    kind: "subject",
    id: "s",
    title: "s",
    subtitle: "",
    exact: true,
    href: ".other.test/",
  };
  const groups = [{ kind: "subject", more: false, hits: [foreignLink] }];

  it.each([
    ["a redirect", 302, "", "redirect"],
    ["an older version", 404, "", "upgrade"],
    ["an error", 503, "its own words", "it answered HTTP 503"],
    ["a page that is not JSON", 200, "<html>", "could not be read"],
    [
      "more than 1 MiB",
      200,
      JSON.stringify({ result: { data: { json: { groups: [] } } } }).padEnd(1_048_577),
      "could not be read",
    ],
    [
      "a link to another host",
      200,
      JSON.stringify({ result: { data: { json: { groups } } } }),
      "could not be read",
    ],
  ])(
    "reports a failure, not an empty result, when the sibling's response indicates %s",
    async (_what, status, body, reason) => {
      respond = (_request, response) =>
        response.writeHead(status, { location: "/moved" }).end(body);
      expect(await searchAs({})).toEqual({ failed: expect.stringContaining(reason) });
      expect(requests).toHaveLength(1);
    },
  );

  it("reports a sibling that times out or is down", async () => {
    respond = () => undefined;
    expect(await askSibling({ name: "eu", origin, token }, SEARCH, 50)).toEqual({
      failed: "it did not answer within 0.05 s",
    });
    const down = { name: "eu", origin: `http://127.0.0.1:${await freePort()}`, token };
    expect(await askSibling(down, SEARCH)).toEqual({ failed: "it could not be reached" });
  });
});

describe("a sibling console's incidents", () => {
  const askAs = (actor: Partial<Actor>, name = "eu") =>
    callerAs("viewer", {
      pool: database.pool,
      actor: { ...actorAs("viewer"), ...actor },
    }).incidents.sibling({ name });

  beforeAll(async () => {
    for (const machineId of ["credit", "parcel"])
      await seedLetter(database.prisma, {
        id: machineId,
        consumer: machineId,
        machineId,
        subject: "other",
        eventType: "paid",
        fingerprint: machineId,
      });
  });

  it("are counted for the machines that both roles and the token allow", async () => {
    expect(await askAs({})).toEqual({
      incidents: 2,
      failingInputs: 0,
      isStalled: false,
      hasWorker: false,
      href: `${origin}/`,
    });
    expect(await askAs({ machines: ["credit"] })).toMatchObject({ incidents: 1 });
    await setAccount({ role: "finance" });
    expect(await askAs({})).toMatchObject({ incidents: 1 });
    expect(await askAs({}, "limited")).toMatchObject({ incidents: 0 });
  });

  it("are not revealed to a user without access there", async () => {
    await setAccount({ role: "auditor" });
    expect(await askAs({})).toEqual({ failed: "your account has no access there" });
  });
});

it("a console reports its share to a limited token, as doctor asks for it", async () => {
  await database.pool.query("INSERT INTO sagascope.share (name) VALUES ('2/4')");
  await setAccount({ role: "admin" });
  const { tokens } = callerAs("admin", database);
  const limited = await tokens.create({ name: "doctor", scopes: ["read"], machines: ["parcel"] });
  const headers = { authorization: `Bearer ${limited.token}` };
  expect(await (await fetch(`${origin}/api/trpc/shares.own`, { headers })).json()).toMatchObject({
    result: { data: { json: { share: "2/4", databaseId: expect.any(String) } } },
  });
});
