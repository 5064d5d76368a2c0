import http from "node:http";
import { Readable } from "node:stream";
import axios from "axios";
import * as undici from "undici";
import { describe, expect, it, vi } from "vitest";
import { createMachine, fromPromise } from "xstate";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import {
  LOOPBACK,
  listenForTest,
} from "../../../packages/core/src/testing/fixtures/postgres/lost-replies.ts";
import { lostAnswer, refusal, startOrder } from "../sagas/forward-shop.ts";

type Code = () => Promise<unknown>;

const succeed: Code = async () => "ok";
const refuse: Code = () => Promise.reject(refusal);
const failedResponse = () => new Response("{}", { status: 500 });
const charging = (invoke: Code, options = {}) =>
  defineSaga("order")
    .step("charge", { invoke, compensate: succeed, ...options })
    .machine();
const refunding = (compensate: Code) =>
  defineSaga("order")
    .step("charge", { invoke: succeed, compensate })
    .step("ship", { invoke: refuse })
    .machine();
const chart = (state: object) => ({
  id: "order",
  initial: "charging",
  states: { charging: state, paid: { type: "final" } },
});
const actors = (state: object) => fromXState(createMachine(chart(state) as never));

/** A machine for each kind of call. */
const CALLS: Record<string, (code: Code) => Parameters<typeof startOrder>[0][number]> = {
  step: charging,
  compensation: refunding,
  item: (invoke) =>
    defineSaga("order")
      .forEach("charge", { items: () => [1], invoke, compensate: succeed })
      .machine(),
  onFailure: (code) =>
    defineSaga("order").step("ship", { invoke: refuse }).onFailure(code).machine(),
  "chart's service": (charge) => ({
    chart: chart({ invoke: { src: "charge", onDone: "paid" } }),
    logic: { services: { charge: charge as never } },
  }),
  "XState promise": (code) => actors({ invoke: { src: fromPromise(code), onDone: "paid" } }),
  "XState action": (code) => actors({ entry: code }),
};

async function run(kind: string, code: Code) {
  const counted = vi.fn(code);
  const { engine, after } = await startOrder([CALLS[kind]?.(() => counted()) as never]);
  const order = await after();
  const errors = (await engine.openLetters()).map(({ errors }) => errors.at(-1));
  return { order, errors, attempts: counted.mock.calls.length };
}

describe.each(Object.keys(CALLS))("a call of the kind %s", (kind) => {
  it.each<[string, Code]>([
    ["status 500;", async () => failedResponse()],
    ["500 as result.all[1]", async () => ({ all: [new Response(), failedResponse()] })],
    ["a promise as result[0]", async () => [Promise.reject(refusal), new Promise(() => {})]],
    ["a list with an error (declined)", async () => ["ch_1", refusal]],
    ["a list with an error (no)", async () => [{ data: null, error: { message: "no" } }]],
    ["a list with an error (declined);", () => Promise.allSettled([succeed(), refuse()])],
    ["a list with an error (undefined)", () => Promise.allSettled([Promise.reject()])],
  ])("is unknown, and not retried, if it returns %s", async (problem, code) => {
    expect(await run(kind, code)).toMatchObject({
      attempts: 1,
      errors: [{ message: expect.stringContaining(problem), outcomeUnknown: true }],
    });
  });

  it.each([refusal, lostAnswer, { statusCode: 503, name: "application_error", message: "later" }])(
    "ends as if it had thrown the error that it returns: $message",
    async (error) => {
      const summary = async (code: Code) => {
        const { order, errors } = await run(kind, code);
        const verdicts = errors.map((one) => [one?.message, one?.outcomeUnknown, one?.refusal]);
        return { state: order.state, letters: order.letters, verdicts };
      };
      const thrown = await summary(() => Promise.reject(error));
      expect(thrown).not.toEqual(await summary(succeed));
      expect(await summary(async () => ({ data: null, error, headers: {} }))).toEqual(thrown);
      if (error instanceof Error) expect(await summary(async () => error)).toEqual(thrown);
    },
  );
});

describe("a step's result", () => {
  it.each([
    { status: 500, ok: false, error: "declined", headers: {} },
    { statusCode: 404, headers: {}, body: "not found" },
    { id: 7, data: null, error: { message: "the job failed" } },
    { data: [1], error: { message: "one row was skipped" } },
    { data: null, error: null, count: null, status: 201, statusText: "Created" },
    { last: { data: null, error: { message: "declined" } } },
  ])("is data: %j", async (charge) => {
    const { order } = await run("step", async () => charge);
    expect(order).toMatchObject({ state: "completed", results: { charge }, letters: [] });
  });

  it("is data if it lists fulfilled entries or rejected rows, or is a single rejection", async () => {
    const rejected = { status: "rejected", reason: "fraud" };
    const fulfilled = await Promise.allSettled([succeed()]);
    for (const charge of [fulfilled, [{ id: 7, ...rejected }], [rejected], rejected]) {
      const { order } = await run("step", async () => charge);
      expect(order).toMatchObject({ state: "completed", results: { charge }, letters: [] });
    }
  });

  it("keeps a deeper error, a successful response and an instance without data", async () => {
    const { order } = await run("step", async () => ({
      settled: await Promise.allSettled([Promise.reject(refusal)]),
      response: new Response("", { status: 201 }),
      empty: new (class Empty {})(),
    }));
    expect(order).toHaveProperty("results.charge", {
      settled: [{ status: "rejected", reason: { name: refusal.name, message: "declined" } }],
      response: { ok: true, status: 201 },
      empty: {},
    });
  });

  it.each([
    {
      success: false,
      error: { code: "23514", message: "no" },
      data: null,
      count: null,
      status: 400,
    },
    { data: { user: null, session: null }, error: new Error("no") },
  ])("is an unrecognised error if Supabase fails with %j", async (result) => {
    expect(await run("step", async () => result)).toMatchObject({
      order: { letters: ["paused"] },
      errors: [{ message: "no", outcomeUnknown: true }],
    });
  });

  it("does not start a query that was not awaited", async () => {
    const then = vi.fn();
    const { errors } = await run("step", async () => [{ then }]);
    expect(errors).toMatchObject([{ outcomeUnknown: true }]);
    expect(then).not.toHaveBeenCalled();
  });

  class Receipt {
    readonly #id = "ch_1";
    id = (): string => this.#id;
  }

  it.each<[string, () => unknown]>([
    ["result.body: a stream", () => ({ body: Readable.from([]) })],
    ["ReadableStream has no public fields", () => new ReadableStream()],
    ["ArrayBuffer has no public fields", () => new ArrayBuffer(8)],
    ["Blob has no public fields", () => new Blob(["pdf"])],
    ["result[0]: an instance of Receipt", () => [new Receipt()]],
  ])("cannot be stored, unless nothing reads it: %s", async (problem, make) => {
    expect(await run("step", async () => make())).toMatchObject({
      order: { letters: ["unstorable_result"] },
      errors: [{ message: expect.stringContaining(problem) }],
    });
    expect((await run("compensation", async () => make())).errors).toEqual([]);
  });

  it("is data if it comes from a child saga or an operator", async () => {
    const output = { data: null, error: { message: "no" } };
    const child = defineSaga("child")
      .step("data", { invoke: async () => null, readOnly: true })
      .step("error", { invoke: async () => output.error, readOnly: true })
      .machine();
    const order = defineSaga("order")
      .step("child", { invoke: child, input: () => null })
      .step("charge", { invoke: async () => failedResponse() })
      .machine();
    const { after, operate } = await startOrder([order, child]);
    await after();
    await operate({ kind: "skip", output });
    expect(await after()).toMatchObject({
      state: "completed",
      results: { child: output, charge: output },
    });
  });
});

describe("a compensation's result", () => {
  class Client {
    readonly _connected = Promise.resolve();
  }

  it("is searched past cycles and maps, but not in a library's internals", async () => {
    const cyclic: Record<string, unknown> = { client: new Client() };
    Object.assign(cyclic, { left: cyclic, right: cyclic });
    expect((await run("compensation", async () => cyclic)).errors).toEqual([]);
    cyclic.refunds = new Map([["a", failedResponse()]]);
    expect((await run("compensation", async () => cyclic)).errors).toHaveLength(1);
  });
});

describe.each<[string, (url: string) => Promise<unknown>]>([
  ["undici's fetch", (url) => undici.fetch(url)],
  ["undici's request", (url) => undici.request(url)],
  ["axios", (url) => axios.get(url, { proxy: false, validateStatus: null })],
  ["node:http", (url) => new Promise((resolve) => http.get(url, resolve))],
])("a response of %s", (_client, get) => {
  it.each([
    [200, []],
    [500, [{ message: expect.stringContaining("status 500"), outcomeUnknown: true }]],
  ])("counts as a refund only if it is ok: %i", async (status, expected) => {
    const server = http.createServer((_, response) => response.writeHead(status).end("{}"));
    const response = await get(`http://${LOOPBACK}:${await listenForTest(server)}`);
    expect((await run("compensation", async () => response)).errors).toMatchObject(expected);
  });
});

it("fails a lookup whose result is a failure, and sends nothing again", async () => {
  const invoke = vi.fn(() => Promise.reject(lostAnswer));
  const lookup = async () => ({ found: "applied", result: new NonRetryableError("no access") });
  const { engine, after } = await startOrder([charging(invoke, { lookup })]);
  expect(await after()).toMatchObject({ state: "steps.charge", letters: ["paused"] });
  expect((await engine.openLetters())[0]?.errors.at(-1)).toMatchObject({ code: "LOOKUP_FAILED" });
  expect(invoke).toHaveBeenCalledOnce();
});

it("retries a notify that returns an error", async () => {
  const notify = vi.fn(succeed).mockResolvedValueOnce({ data: null, error: lostAnswer });
  const { after } = await startOrder([charging(refuse, { rounds: 2, between: { notify } })]);
  await after();
  expect(notify).toHaveBeenCalledTimes(2);
});
