import {
  type Client,
  createClient,
  defineProject,
  defineSaga,
  fromXState,
  PendingError,
  sagaBuilder,
} from "@sagascope/core";
import { createApiToken } from "@sagascope/core/internal";
import { ownSubject } from "@sagascope/core/internal/share";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPg } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { assign, createMachine } from "xstate";
import type { Actor } from "../access/actor.ts";
import { HTTP_ROUTES } from "../access/http-routes.ts";
import type { Permission } from "../access/permissions.ts";
import { findTokenActor } from "../auth/find-token-actor.ts";
import { saveRole } from "../people/roles.ts";
import { createToken } from "../people/tokens.ts";
import { getInstance } from "../reads/instances/get-instance.ts";
import { listHistory } from "../reads/instances/list-history.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { actorAs } from "../trpc/testing/caller-as.ts";
import { clientOpenApi } from "./openapi-document.ts";

const guest = createMachine({
  id: "guest",
  context: { apiKey: "k-secret" },
  initial: "packing",
  states: { packing: {} },
});
const booking = createMachine({
  id: "booking",
  context: ({ input }) => ({ input }),
  initial: "waiting",
  states: {
    waiting: {
      meta: { defer: ["LEAVE"] },
      invoke: { id: "visitor", src: guest },
      on: {
        APPROVE: { target: "booked", actions: assign({ input: ({ event }) => event }) },
        "sagascope.cancel": { target: "booked", actions: assign({ input: ({ event }) => event }) },
      },
    },
    staying: { on: { LEAVE: "booked", KNOCK: "booked" } },
    booked: { type: "final" },
  },
  output: ({ context }) => context.input,
});

const OUTPUT = {
  password: "hunter2",
  at: new Date(0),
  cents: 2n ** 64n,
  bytes: Buffer.from([0, 255]),
};
const receipt = createMachine({
  id: "receipt",
  context: OUTPUT,
  initial: "issued",
  states: { issued: { type: "final" } },
  output: ({ context }) => context,
});

const payment = sagaBuilder<{ password: string }>("payment", {
  unrecognizedErrors: "assume-no-effect",
})
  .step("reserve", { invoke: async () => null, compensate: async () => null })
  .step("charge", {
    invoke: ({ context }) =>
      Promise.reject(new Error(`${context.input.password} was not accepted`)),
  })
  .machine();

const REDIRECT = {
  url: "https://bank.example/confirm?client_secret=pi_1_secret_2",
  iban: "x",
  voucher: "v-1",
};
/** The keys of the charges that the provider has finished. */
const confirmed = new Set<string>();
const deposit = defineSaga("deposit")
  .step("charge", {
    pendingMs: 3_600_000,
    invoke: (): Promise<{ password: string }> => Promise.reject(new PendingError(REDIRECT)),
    lookup: async ({ idempotencyKey }) =>
      confirmed.has(idempotencyKey)
        ? { found: "applied", result: { password: "hunter2" } }
        : { found: "pending" },
  })
  .machine();
const stay = defineSaga("stay")
  .step("pay", { invoke: deposit, input: () => ({}) })
  .machine();
const review = defineSaga<object, { type: "YES" } | { type: "NO"; password: string }>("review")
  .waitFor("verdict", { event: "YES", rejectEvent: "NO", timeoutMs: 3_600_000 })
  .machine();

let database: WebTestDatabase;
let stop: () => Promise<void>;
let client: Client;
let token: string;

/** Route a request to its handler as Next.js does, with the path parameters decoded. */
async function serve(url: URL | string, init?: RequestInit) {
  const { serveCancel, serveGet, serveResult, serveSend, serveStart, serveStep, serveWake } =
    await import("./serve-client.ts");
  const [machine = "", , subject = "", action = "", step] = new URL(url).pathname
    .split("/")
    .slice(4)
    .map(decodeURIComponent);
  const handler =
    {
      start: serveStart,
      events: serveSend,
      cancel: serveCancel,
      result: serveResult,
      steps: serveStep,
      wake: serveWake,
    }[action] ?? serveGet;
  return handler(new Request(url, init), Promise.resolve({ machine, subject, step }));
}

beforeAll(async () => {
  database = await openTestDatabase();
  vi.stubEnv("DATABASE_URL", database.url);
  vi.stubEnv("BETTER_AUTH_SECRET", "a secret of a test that is long enough");
  vi.stubGlobal("fetch", serve);
  ({ stop } = await startTestEngine(
    database,
    defineProject({
      name: "hotel",
      machines: [
        fromXState(booking),
        fromXState(receipt),
        payment,
        { ...deposit, redaction: { extraKeys: ["voucher"] } },
        stay,
        review,
      ],
    }),
  ));
  ({ token } = await createApiToken(fromPg(database.pool), {
    name: "app",
    scopes: ["client"],
    createdBy: "test",
  }));
  client = createClient({ url: "http://console.test", token });
});
afterAll(async () => {
  await stop();
  await (await import("../live/process-hub.ts")).liveHub().listening.stop();
  await (await import("../database/database.ts")).database().pool.end();
  await database.drop();
});

it("a client of several consoles uses one only while it holds the share of its position", async () => {
  const entry = { url: "http://console.test", token };
  const listing = createClient({ databases: [entry, entry] });
  const subject = ownSubject({ index: 1, count: 2 }, "listed");
  const start = () => listing.start("booking", subject, {});
  await client.get("booking", subject); // so that the console caches no share for the other tests
  await expect(start()).rejects.toThrow("databases[0] must hold share 1/2, but holds no share");
  onTestFinished(async () => void (await database.pool.query("DELETE FROM sagascope.share")));
  await database.pool.query("INSERT INTO sagascope.share (name) VALUES ('1/1')");
  await expect(start()).rejects.toThrow("but holds share 1/1");
  await database.pool.query("UPDATE sagascope.share SET name = '1/2'");
  const stored = await database.pool.query("SELECT FROM sagascope.event WHERE subject = $1", [
    subject,
  ]);
  expect(stored.rows).toEqual([]);
  expect(await listing.get("booking", subject)).toBeUndefined();
});

it("a start, an event and a cancellation carry their request's trace", async () => {
  const traceparent = `00-${"1".repeat(32)}-${"2".repeat(16)}-01`;
  const headers = { authorization: `Bearer ${token}`, traceparent };
  const bodies = { start: { input: {} }, events: { event: { type: "LEAVE" } }, cancel: {} };
  for (const [path, body] of Object.entries(bodies)) {
    const url = `http://console.test/api/v1/machines/booking/instances/traced/${path}`;
    await serve(url, { method: "POST", headers, body: JSON.stringify(body) });
  }
  const { rows } = await database.pool.query(
    "SELECT envelope ->> 'traceparent' AS traceparent FROM sagascope.event WHERE subject = 'traced' AND source = 'sagascope/client'",
  );
  expect(rows).toEqual([{ traceparent }, { traceparent }, { traceparent }]);
});

const post = (path: string, body: string) =>
  serve(`http://console.test/api/v1/machines/booking/instances/${path}`, {
    method: "POST",
    body,
    headers: { authorization: `Bearer ${token}` },
  });

it("the HTTP client reads a saga's ledger, with secrets masked in its errors", async () => {
  await client.start(payment, "p-1", { password: "correct-horse" });
  await expect(client.result(payment, "p-1")).rejects.toThrow("was not accepted");
  expect((await client.get(payment, "p-1"))?.shownStatus).toBe("compensated");
  expect((await client.get(payment, "p-1"))?.ledger).toMatchObject([
    { step: "reserve", state: "undone", key: "payment/p-1/reserve/1" },
    { step: "charge", state: "assumed", error: { message: "*** was not accepted" } },
  ]);
});

it("the HTTP client starts an instance, reads it, sends it an event and awaits its result, with secrets masked", async () => {
  const subject = "заказ/50%25 #1";
  expect(await client.get(booking, subject)).toBeUndefined();
  for (const alreadyKnown of [false, true]) {
    expect(await client.start(booking, subject, { password: "hunter2", nights: 2 })).toEqual({
      alreadyKnown,
    });
  }
  expect(await eventually("the instance", () => client.get(booking, subject))).toEqual({
    status: "active",
    shownStatus: "active",
    value: "waiting",
    output: undefined,
    context: { input: { nights: 2 } },
  });
  await expect(client.result(booking, subject, { timeoutMs: 0 })).rejects.toMatchObject({
    reason: "timeout",
    states: ["waiting"],
  });

  const result = client.result(booking, subject);
  const data = { stars: "***", to: "ada@example.com", street: "1 Elm Road" };
  await client.send(booking, subject, { type: "APPROVE", token: "t-secret", ...data });
  const output = Object(await result);
  expect(JSON.parse(JSON.stringify(output))).toEqual({ type: "APPROVE", ...data });
  expect(() => output.token).toThrow(
    "/output/token is masked; to read it, use a token with the scope 'unmasked'",
  );
});

it("the HTTP client throws for a second start with another input", async () => {
  await client.start(booking, "twice", { nights: 2 });
  await expect(client.start(booking, "twice", { nights: 3 })).rejects.toMatchObject({
    code: "START_CONFLICT",
  });
});

it("the HTTP client cancels an instance and passes the reason to it", async () => {
  await client.start(booking, "called-off");
  await client.cancel(booking, "called-off", { reason: "ill", id: "c-1", correlationId: "trip" });
  expect(await client.result(booking, "called-off")).toEqual({
    type: "sagascope.cancel",
    reason: "ill",
  });
});

it("the HTTP client awaits a pending step and wakes it, with secrets masked by the rules of a child saga too", async () => {
  await client.start("stay", "s-1");
  const pending = await client.step("stay", "s-1", "pay");
  for (const field of ["url", "iban", "voucher"])
    expect(() => Object(pending).data[field]).toThrow(`/step/data/${field} is masked`);
  expect(pending).toEqual({
    status: "pending",
    data: {},
    since: expect.any(String),
    until: expect.any(String),
  });

  expect(await client.get("stay", "s-1")).toMatchObject({ step: expect.any(String) });
  const key = (await client.get("stay", "s-1"))?.ledger?.[0]?.child?.ledger[0]?.key ?? "";
  await client.wake("stay", "unknown");
  await client.wake("stay", "s-1", { key: "unknown" });
  const woken = () => database.prisma.effect.count({ where: { wokenAt: { not: null } } });
  expect(await woken()).toBe(0);
  confirmed.add(key);
  await client.wake("stay", "s-1", { key });
  await client.result("stay", "s-1");
  expect(await client.step("stay", "s-1", "pay")).toEqual({
    status: "succeeded",
    result: { charge: {} },
  });
});

it("the HTTP client reports a step's timeout and its failure, with secrets masked", async () => {
  await client.start(review, "v-1", {});
  await expect(client.step(review, "v-1", "verdict", { timeoutMs: 0 })).rejects.toMatchObject({
    reason: "timeout",
  });
  await client.send(review, "v-1", { type: "NO", password: "hunter2" });
  const step = await client.step(review, "v-1", "verdict");
  const error = await client.result(review, "v-1").catch((thrown: unknown) => thrown);
  expect(step.status).toBe("failed");
  for (const { failure } of [Object(step), Object(error)]) {
    expect(failure.reason).toBe("rejected");
    expect(() => failure.data.password).toThrow("/failure/data/password is masked");
  }

  await client.start(payment, "p-2", { password: "correct-horse" });
  expect(await client.step(payment, "p-2", "charge")).toMatchObject({
    failure: { message: "*** was not accepted" },
  });
});

it("the HTTP client is told the steps of a saga if it names an unknown one", async () => {
  await expect(client.step("payment", "p-1", "chrage")).rejects.toMatchObject({
    status: 400,
    message: expect.stringContaining("(reserve, charge), got 'chrage'"),
  });
});

it.each(["HTTP", "database"])(
  "a large number such as 1e16 reaches the machine as a number when sent through the %s client",
  async (kind) => {
    const sender = kind === "HTTP" ? client : createClient({ databaseUrl: database.url });
    const reader = createClient({ databaseUrl: database.url });
    onTestFinished(() => reader.close());
    if (sender !== client) onTestFinished(() => sender.close());
    const values = {
      n: 1e16,
      list: [-(2 ** 63), 2 ** 53, 1e21, 0.1 + 0.2],
      text: 'a" 10000000000000000',
    };
    await sender.start(booking, kind, values);
    const started = await eventually("the instance", () => reader.get(booking, kind));
    expect(started.context).toEqual({ input: values });
    await sender.send(booking, kind, { type: "APPROVE", ...values });
    expect(await reader.result(booking, kind)).toEqual({ type: "APPROVE", ...values });
  },
);

it.each([
  ["ENVELOPE_TOO_LARGE", 413, "huge", "x".repeat(1_100_000)],
  ["ENVELOPE_CORRUPT", 400, "s".repeat(2_000), ""],
])(
  "the HTTP client's error has the causeCode %s when the database client would throw that code for the same request",
  async (code, status, subject, input) => {
    const direct = createClient({ databaseUrl: database.url });
    onTestFinished(() => direct.close());
    await expect(direct.start("booking", subject, input)).rejects.toMatchObject({ code });
    await expect(client.start("booking", subject, input)).rejects.toMatchObject({
      code: "CLIENT_REQUEST_FAILED",
      status,
      causeCode: code,
    });
  },
);

it("the client API keeps all digits of a 64-bit number in a request", async () => {
  await post("long/start", '{"input":{"id":1234567890123456789}}');
  const { context } = await eventually("the instance", () => client.get("booking", "long"));
  expect(context).toEqual({ input: { id: "1234567890123456789" } });
});

it("the client API explains why a request is invalid", async () => {
  await expect(client.start("bokking", "b")).rejects.toMatchObject({ code: "UNKNOWN_MACHINE" });
  await expect(
    createClient({ url: "http://console.test", token: "sgs_no" }).get(booking, "b"),
  ).rejects.toMatchObject({ status: 401 });
  for (const [path, body, message] of [
    ["b/start", "{", "must be JSON"],
    ["b/start", '{"nights":2}', "nights"],
    ["b/events", '{"event":{}}', "event.type"],
    ["b/cancel", '{"reason":5}', "reason"],
    ["b/wake", '{"key":5}', "key"],
    ["%00/start", "{}", "subject"],
  ] as const) {
    const response = await post(path, body);
    expect([response.status, await response.json()]).toEqual([
      400,
      {
        code: "INVALID_REQUEST",
        message: expect.stringContaining(message),
        ...(path.includes("%00") && { causeCode: "ENVELOPE_CORRUPT" }),
      },
    ]);
  }
});

it("the console shows an instance's child machines, and events that were deferred or had no effect", async () => {
  await client.start(booking, "shown");
  for (const type of ["KNOCK", "LEAVE"]) await client.send(booking, "shown", { type });
  const steps = await eventually("three steps", async () => {
    const found = (await listHistory(database.prisma, "booking", "shown")).steps;
    return found.length === 3 && found;
  });

  expect(steps.map(({ withoutEffect }) => withoutEffect)).toEqual([
    undefined,
    "ignored",
    "deferred",
  ]);
  expect(await getInstance(database.prisma, "booking", "shown")).toMatchObject({
    deferred: ["LEAVE"],
    children: {
      count: 1,
      rows: [{ ref: "visitor", states: ["packing"], context: { value: { apiKey: "***" } } }],
    },
  });
});

it("the OpenAPI document describes exactly the client API routes that are served", () => {
  const { paths } = clientOpenApi() as { paths: Record<string, object> };
  const described = Object.entries(paths).map(([path, item]) => `${Object.keys(item)} ${path}`);
  const served = HTTP_ROUTES.filter(({ path }) => path.startsWith("/api/v1/machines/")).map(
    ({ path, methods }) => `${methods.join().toLowerCase()} ${path.replace(/\[(\w+)\]/g, "{$1}")}`,
  );
  expect(described.sort()).toEqual(served.sort());
});

describe("an API token with the unmasked scope", () => {
  const UNMASKED = { name: "shop", scopes: ["client", "unmasked"] } as const;
  const clientOf = ({ token }: { token: string }) =>
    createClient({ url: "http://console.test", token });
  const setRole = (name: string, permissions: readonly Permission[]) =>
    saveRole(database.prisma, actorAs("admin"), {
      name,
      description: "",
      machines: [],
      permissions: [...permissions],
    });

  async function addUser(
    id: string,
    role: string,
    permissions: readonly Permission[],
  ): Promise<Actor> {
    const user = { id, name: id, email: `${id}@example.com`, role };
    const account = { id, accountId: id, providerId: "credential", password: "a hash" };
    if (role !== "admin") await setRole(role, permissions);
    await database.prisma.user.create({ data: { ...user, accounts: { create: account } } });
    return { ...user, permissions };
  }

  let admin: Actor;
  beforeAll(async () => {
    admin = await addUser("ada", "admin", actorAs("admin").permissions);
    await client.start(receipt, "r-1");
  });

  it("is not needed for addresses, which only a token that equals a viewer lacks", async () => {
    await client.start(booking, "addressed", { to: "ada@example.com" } as never);
    const created = await createToken(database.pool, admin, { name: "view", scopes: ["read"] });
    const contextFor = async (reader: typeof client) =>
      JSON.stringify((await reader.get(booking, "addressed"))?.context);
    expect(await contextFor(client)).toContain("ada@example.com");
    expect(await contextFor(clientOf(created))).not.toMatch(/ada|\*/);
  });

  it("reads the same unmasked values as a database client, but only for its own machines", async () => {
    const created = await createToken(database.pool, admin, { ...UNMASKED, machines: ["receipt"] });
    const unmasked = clientOf(created);
    const direct = createClient({ databaseUrl: database.url });
    onTestFinished(() => direct.close());

    expect(await unmasked.result(receipt, "r-1")).toEqual(OUTPUT);
    expect(await unmasked.get(receipt, "r-1")).toEqual(await direct.get(receipt, "r-1"));
    const masked = Object(await client.result(receipt, "r-1"));
    expect(() => masked.password).toThrow("the scope 'unmasked'");
    await expect(unmasked.get(booking, "long")).rejects.toMatchObject({ status: 403 });
    expect(
      await database.prisma.auditEntry.findMany({ where: { target: `token ${created.id}` } }),
    ).toMatchObject([{ actor: admin.email, detail: UNMASKED }]);
  });

  it("reads the data of a pending step", async () => {
    const unmasked = clientOf(await createToken(database.pool, admin, UNMASKED));
    await unmasked.start("deposit", "d-1");
    expect(await unmasked.step("deposit", "d-1", "charge")).toMatchObject({ data: REDIRECT });
    await unmasked.wake("deposit", "d-1");
    const hinted = { subject: "d-1", wokenAt: { not: null } };
    expect(await database.prisma.effect.count({ where: hinted })).toBe(1);
  });

  it("must also have the client scope", async () => {
    await expect(
      createToken(database.pool, admin, { name: "x", scopes: ["read", "unmasked"] }),
    ).rejects.toThrow("must include 'client'");
  });

  it("cannot be created by a user without the unseal permission, even through that user's admin token", async () => {
    const user = await addUser("kim", "keeper", ["administer"]);
    const own = await createToken(database.pool, user, { name: "own", scopes: ["administer"] });
    for (const actor of [user, await findTokenActor(fromPg(database.pool), own.token)]) {
      await expect(createToken(database.pool, actor as Actor, UNMASKED)).rejects.toThrow(
        "unseal permission",
      );
    }
  });

  it("is refused when its creator loses the unseal permission, and revoked when its creator loses the administer permission", async () => {
    const user = await addUser("lee", "lead", ["administer", "unseal"]);
    const unmasked = clientOf(await createToken(database.pool, user, UNMASKED));
    expect(await unmasked.result(receipt, "r-1")).toEqual(OUTPUT);

    await setRole("lead", ["administer"]);
    await expect(unmasked.result(receipt, "r-1")).rejects.toMatchObject({ status: 403 });
    await expect(unmasked.get(receipt, "r-1")).rejects.toThrow(
      "no longer has the unseal permission",
    );
    await setRole("lead", ["unseal"]);
    await expect(unmasked.get(receipt, "r-1")).rejects.toMatchObject({ status: 401 });
  });
});
