import { describe, expect, expectTypeOf, it } from "vitest";
import { asyncapiDocument } from "../../../packages/core/src/asyncapi/asyncapi-document.ts";
import { asyncapiSystemDocument } from "../../../packages/core/src/asyncapi/asyncapi-system-document.ts";
import { parseChart } from "../../../packages/core/src/charts/parse-chart.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { Envelope } from "../../../packages/core/src/envelope/envelope.ts";
import { readEnvelope } from "../../../packages/core/src/envelope/read-envelope.ts";
import type { JsonObject } from "../../../packages/core/src/kernel/json.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { projectWarningsOf } from "../../../packages/core/src/projects/project-warnings.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { letterKey } from "../../../packages/core/src/stores/memory/commit/write-letters.ts";
import { keyOf } from "../../../packages/core/src/stores/memory/table.ts";
import {
  publishedBy,
  sagaBench,
} from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";

const TIMEOUT_MS = 60_000;
type Input = { readonly cents: number; readonly ships?: boolean };
type Charged = { type: "charged"; chargeId: string };

const CHARGE = {
  service: "payments",
  command: "charge",
  success: "charged",
  failure: "declined",
  timeoutMs: TIMEOUT_MS,
} as const;
const REFUND = { command: "refund", success: "refunded", failure: "notRefunded" };

function saga(options: object = {}, name = "order") {
  return defineSaga<Input, Charged>(name)
    .request("charge", {
      ...CHARGE,
      data: ({ context }) => ({ cents: context.input.cents }),
      compensate: {
        ...REFUND,
        data: ({ context }) => ({ chargeId: context.results.charge?.chargeId }),
      },
      ...options,
    })
    .step("ship", {
      invoke: async ({ context }) =>
        context.input.ships ?? Promise.reject(new NonRetryableError("out of stock")),
    });
}

/** Start the saga for subject `o-1`, and return helpers with which the test acts as the payment service. */
async function start(
  machine = saga().machine(),
  input: Input = { cents: 500 },
  others: readonly (typeof machine)[] = [],
) {
  const commands: Envelope[] = [];
  const publish = async ({ envelope }: { envelope: string }) =>
    void commands.push(readEnvelope(envelope));
  const relays = [{ name: "payments", topic: "events", types: ["charge", "refund"], publish }];
  const bench = sagaBench(() => machine, undefined, { machines: others, relays });
  await bench.client.start("order", "o-1", input);
  await bench.advance(0);
  return {
    bench,
    commands,
    /**
     * Publish the payment service's reply to a command.
     *
     * @param at - the index of the command to answer; defaults to the last
     */
    async reply(type: string, data: JsonObject = {}, at = -1, changes: object = {}) {
      const { subject, extensions } = commands.at(at) as Envelope;
      const requestid = String(extensions.requestid);
      await bench.publish(
        "shop.commands",
        createEnvelope({
          type,
          source: "payments",
          subject,
          data,
          extensions: { requestid },
          ...changes,
        }),
      );
      await bench.advance(0);
    },
    state: async () => (await bench.findInstance("order", "o-1"))?.states.join(),
    error: async () => (await bench.findInstance("order", "o-1"))?.context.error,
  };
}

const CH_1 = { chargeId: "ch_1" };

describe("a request step", () => {
  it("publishes its command, and takes the reply's data as its result", async () => {
    const { bench, commands, reply } = await start(undefined, { cents: 500, ships: true });
    expect(commands).toMatchObject([{ type: "charge", subject: "o-1", data: { cents: 500 } }]);
    await reply("charged", CH_1);
    expect(await bench.client.result("order", "o-1")).toEqual({ charge: CH_1, ship: true });
    await assertReplayConsistent(bench, "order", "o-1");
    const machine = saga().machine();
    type Output = NonNullable<(typeof machine)["~types"]>["output"];
    expectTypeOf<Output["charge"]>().toEqualTypeOf<{ readonly chargeId: string }>();
  });

  it("fails when a failure reply arrives, and sends no compensation command", async () => {
    const { bench, commands, reply, state, error } = await start();
    await reply("declined", { code: "NO_FUNDS", message: "insufficient funds" });
    await reply("declined");
    expect([await state(), commands.length, await bench.reported()]).toEqual(["failed", 1, []]);
    expect(await error()).toMatchObject({
      reason: "rejected",
      code: "NO_FUNDS",
      message: "payments replied 'declined' to 'charge': insufficient funds",
    });
  });

  it("is compensated by a command that refers to the original request, and waits for the confirmation", async () => {
    const { bench, commands, reply, state } = await start();
    await reply("charged", CH_1);
    expect(commands[1]).toMatchObject({
      type: "refund",
      data: CH_1,
      extensions: { compensates: commands[0]?.extensions.requestid },
    });
    expect(commands[1]?.correlationid).toBe(commands[0]?.correlationid);
    expect(await state()).toBe("compensating.charge.waiting");
    await reply("refunded");
    await reply("refunded");
    await reply("charged", CH_1, 0);
    expect([await state(), await bench.reported()]).toEqual(["failed", []]);
  });

  it("treats its compensation as complete once the command is published, if no reply type is declared for it", async () => {
    const { commands, reply, state } = await start(
      saga({ compensate: { command: "refund" } }).machine(),
    );
    await reply("charged", CH_1);
    expect([await state(), commands[1]?.data]).toEqual(["failed", {}]);
  });

  it.each(["is refused", "times out"])(
    "resends its compensation command with the same request id when the saga is resumed after the compensation %s",
    async (how) => {
      const { bench, commands, reply, state } = await start();
      await reply("charged", CH_1);
      await (how === "is refused" ? reply("notRefunded") : bench.advance(TIMEOUT_MS));
      expect(await state()).toBe("compensationFailed");
      const error =
        how === "is refused"
          ? "replied 'notRefunded' to 'refund'"
          : "did not reply to 'refund' in time";
      expect(await bench.reported()).toEqual([`dead_letter_state: payments ${error}`]);
      expect(await bench.act({ kind: "resume" }, { dryRun: true })).toMatchObject({
        publications: [{ type: "refund", data: CH_1 }],
      });
      await bench.act({ kind: "resume" });
      expect(commands[2]).toMatchObject({
        type: "refund",
        data: CH_1,
        extensions: { requestid: commands[1]?.extensions.requestid },
      });
      await reply("refunded");
      expect([await state(), await bench.reported()]).toEqual(["failed", []]);
    },
  );

  it("is neither sent nor compensated when it is skipped", async () => {
    const { commands, state } = await start(saga({ when: () => false }).machine());
    expect([await state(), commands]).toEqual(["failed", []]);
  });
});

describe("a reply to a request step", () => {
  it("does not answer a later request that uses the same command and reply types", async () => {
    const twice = defineSaga("order").request("deposit", CHARGE).request("rest", CHARGE).machine();
    const { bench, reply, state } = await start(twice as never);
    await reply("charged", CH_1);
    await reply("charged", CH_1, 0);
    expect([await state(), await bench.reported()]).toEqual(["steps.rest.waiting", []]);
    await reply("declined", {}, 0);
    await reply("charged", { chargeId: "ch_2" }, 0);
    expect(await state()).toBe("steps.rest.waiting");
    const conflict = expect.stringMatching(/^idempotency_mismatch: .* applied twice, or reversed/);
    expect(await bench.reported()).toEqual([conflict, conflict]);
  });

  it.each([
    ["charged", { extensions: {} }, "must repeat the attribute 'requestid'"],
    ["charged", { subject: "o-2" }, "must repeat the subject"],
    [
      "charged",
      { extensions: { requestid: "order:charge:other" } },
      "a request of another instance",
    ],
    ["refunded", {}, "does not answer the command"],
  ])(
    "is dead-lettered if it does not match the pending request (type %s, overridden fields %o)",
    async (type, changes, problem) => {
      const { bench, reply, state } = await start();
      await reply(type, CH_1, 0, changes);
      expect(await bench.reported()).toEqual([expect.stringContaining(problem)]);
      expect(await state()).toBe("steps.charge.waiting");
    },
  );

  it("affects only the saga that sent the request, even if another saga uses the same service", async () => {
    const { bench, reply, state } = await start(undefined, undefined, [
      saga({}, "renewal").machine(),
    ]);
    await reply("declined");
    expect([await state(), await bench.reported()]).toEqual(["failed", []]);
  });

  it("does not answer the new request sent after a rewind if it belongs to the original request", async () => {
    const { bench, commands, reply, state } = await start();
    await reply("declined");
    await bench.act({ kind: "rewind", revision: 1 });
    expect(commands[1]?.extensions.requestid).not.toBe(commands[0]?.extensions.requestid);
    await reply("declined", {}, 0);
    expect(await state()).toBe("steps.charge.waiting");
  });
});

describe("a request that times out", () => {
  it("is dead-lettered, and the dead letter is resolved once a replay's compensation command is confirmed", async () => {
    const { bench, commands, reply } = await start();
    await bench.advance(TIMEOUT_MS);
    const open = [expect.stringMatching(/^unknown_outcome: .*payments did not reply to 'charge'/)];
    expect(await bench.reported()).toEqual(open);
    expect(await bench.replay({ dryRun: true })).toMatchObject({
      outcome: "requested",
      publications: [{ type: "refund" }],
    });
    expect(commands).toHaveLength(1);

    await bench.replay();
    expect(commands[1]?.extensions.compensates).toBe(commands[0]?.extensions.requestid);
    expect(await bench.reported()).toEqual(open);
    await reply("notRefunded");
    expect(await bench.reported()).toEqual([
      expect.stringContaining("payments replied 'notRefunded'"),
    ]);
    await bench.replay();
    await reply("refunded");
    expect(await bench.reported()).toEqual([]);
  });

  it("publishes .compensated once, when the compensation of its latest dead letter is confirmed", async () => {
    const { bench, reply } = await start();
    await bench.advance(TIMEOUT_MS);
    await bench.replay();
    await reply("charged", CH_1, 0);
    await reply("refunded");
    await bench.replay();
    expect(publishedBy(bench, "order.charge.compensated")).toEqual([]);
    await reply("refunded");
    await reply("refunded");
    expect(publishedBy(bench, "order.charge.compensated")).toHaveLength(1);
  });

  it("ignores a late success if the step is read-only", async () => {
    const { bench, reply } = await start(saga({ compensate: null, readOnly: true }).machine());
    await bench.advance(TIMEOUT_MS);
    await reply("charged", CH_1);
    expect(await bench.reported()).toEqual([]);
  });

  it("passes the data of a late success reply to its compensation", async () => {
    const { bench, commands, reply, state } = await start();
    await bench.advance(TIMEOUT_MS);
    await reply("charged", CH_1);
    expect(await bench.reported()).toEqual([
      expect.stringContaining("succeeded after the saga had stopped waiting"),
    ]);
    await bench.replay();
    expect(commands[1]).toMatchObject({ type: "refund", data: CH_1 });
    await reply("refunded");
    expect([await state(), await bench.reported()]).toEqual(["failed", []]);
  });

  const WITH_SECRET = { ...CH_1, password: "hunter2" };
  it.each([
    ["gives it to the compensation", CH_1, false, [CH_1]],
    ["uses the stored reply if it is masked", WITH_SECRET, true, [CH_1]],
    ["refuses the replay if it is masked and the reply is gone", WITH_SECRET, false, []],
  ])(
    "handles a late result when there is no encryption key to preserve the original payload: %s",
    async (_title, result, isStored, refunds) => {
      const { bench, commands, reply } = await start();
      await bench.advance(TIMEOUT_MS);
      await reply("charged", result);
      const { letters, events } = bench.database;
      for (const { seq } of isStored ? [] : events.rows()) events.remove(keyOf(seq));
      for (const row of letters.rows()) letters.put(letterKey(row), { ...row, sealed: undefined });
      const report = await bench.replay();
      expect(commands.slice(1).map(({ data }) => data)).toEqual(refunds);
      expect(JSON.stringify(report).includes("has masked fields")).toBe(refunds.length === 0);
    },
  );

  it("has its dead letter resolved by a late failure reply, but is dead-lettered again if a success reply follows", async () => {
    const { bench, reply } = await start();
    await bench.advance(TIMEOUT_MS);
    await reply("declined");
    expect(bench.database.letters.rows()).toMatchObject([{ resolution: "failure reply" }]);
    await reply("charged", CH_1);
    await reply("declined");
    expect(await bench.reported()).toEqual([expect.stringContaining("succeeded after")]);
  });

  it("is compensated immediately with compensateOnFailure, and again with a new request id if a success reply arrives late", async () => {
    const { bench, commands, reply } = await start(saga({ compensateOnFailure: true }).machine());
    await bench.advance(TIMEOUT_MS);
    await reply("refunded");
    expect(await bench.reported()).toEqual([]);
    await reply("charged", CH_1, 0);
    await bench.replay();
    await reply("refunded", {}, 1);
    expect(await bench.reported()).toHaveLength(1);
    expect(commands[2]?.extensions.requestid).not.toBe(commands[1]?.extensions.requestid);
  });

  it("dead-letters a late success if the step has no compensation", async () => {
    const { bench, reply } = await start(saga({ compensate: null }).machine());
    await bench.advance(TIMEOUT_MS);
    await reply("charged", CH_1);
    expect(await bench.reported()).toEqual([
      expect.stringMatching(/^unknown_outcome: .* succeeded .* has no compensation/),
    ]);
  });
});

describe("a failed compensation", () => {
  const failing = {
    items: () => [1, 2],
    invoke: () => Promise.reject(new NonRetryableError("out of stock")),
  };
  const refuse = () => Promise.reject(new NonRetryableError("release refused"));

  it.each([
    ["a call", defineSaga("order").step("hold", { invoke: async () => 1, compensate: refuse })],
    [
      "an item",
      defineSaga("order").forEach("hold", {
        items: () => [1],
        invoke: async () => 1,
        compensate: refuse,
      }),
    ],
  ])(
    "of %s is reported as the dead letter's last error when a failed forEach step triggered it",
    async (_what, builder) => {
      const { bench } = await start(
        (builder as ReturnType<typeof defineSaga>).forEach("ship", failing).machine() as never,
      );
      expect(await bench.reported()).toEqual([expect.stringContaining("release refused")]);
    },
  );

  /**
   * Set up a saga with two compensations that use the same event types. The first compensation to run has timed out.
   */
  async function timedOut() {
    const request = { ...CHARGE, compensate: REFUND };
    const twice = defineSaga("order").request("deposit", request).request("rest", request);
    const started = await start(twice.forEach("ship", failing).machine() as never);
    await started.reply("charged");
    await started.reply("charged");
    await started.bench.advance(TIMEOUT_MS);
    return started;
  }

  it("is reported as done if its confirmation arrives after the timeout, and resuming the saga then continues with the next compensation", async () => {
    const { bench, commands, reply, state, error } = await timedOut();
    await reply("refunded");
    await reply("notRefunded");
    const news = "step 'rest' is compensated: payments replied 'refunded' late";
    expect(await bench.reported()).toEqual([expect.stringContaining(news)]);
    await expect(bench.client.result("order", "o-1")).rejects.toThrow(news);

    await bench.act({ kind: "resume" });
    await reply("refunded", {}, 2);
    expect(await state()).toBe("compensating.deposit.waiting");
    const [deposit, rest] = commands.map(({ extensions }) => extensions.requestid);
    expect(commands.slice(2).map(({ extensions }) => extensions.compensates)).toEqual([
      rest,
      deposit,
    ]);
    await reply("refunded");
    expect([await state(), await bench.reported()]).toEqual(["failed", []]);
    expect(await error()).toMatchObject({ step: "ship" });
  });

  it("is not marked as done by a duplicate confirmation of a different compensation", async () => {
    const { bench, commands, reply, state } = await timedOut();
    await reply("refunded");
    await bench.act({ kind: "resume" });
    await bench.advance(TIMEOUT_MS);
    await reply("refunded", {}, 2);
    expect(await bench.reported()).toEqual([expect.stringContaining("did not reply")]);
    await bench.act({ kind: "resume" });
    expect([await state(), commands.length]).toEqual(["compensating.deposit.waiting", 5]);
  });
});

describe("a cancellation during a request", () => {
  async function cancelled() {
    const started = await start(undefined, { cents: 500, ships: true });
    expect(await started.bench.act({ kind: "compensate" })).toMatchObject({
      checks: expect.arrayContaining([
        expect.objectContaining({ detail: "compensates 'charge' (if it succeeds)" }),
      ]),
    });
    return started;
  }

  it("waits for the reply, and compensates the request if it succeeded", async () => {
    const { bench, commands, reply } = await cancelled();
    expect(commands).toHaveLength(1);
    await reply("charged", CH_1);
    await reply("refunded");
    expect(await bench.findInstance("order", "o-1")).toMatchObject({
      status: "cancelled",
      context: { compensated: ["charge"], results: { charge: CH_1 } },
    });
    expect(await bench.inspect.effects()).toEqual([]);
  });

  it("ends in a dead letter if no reply comes", async () => {
    const { bench } = await cancelled();
    await bench.advance(TIMEOUT_MS);
    expect(await bench.reported()).toEqual([expect.stringMatching(/^unknown_outcome/)]);
  });
});

describe("declaring a request step", () => {
  it.each([
    [{ timeoutMs: undefined }, "needs success, the type of its reply, and timeoutMs"],
    [{ failure: "charged" }, "needs different types"],
    [{ retries: 3 }, "unknown option 'retries'"],
    [{ retry: 3 }, "retry must be a RetryPolicy"],
    [{ compensate: async () => null }, "must be a command"],
    [
      { compensate: { command: "refund", failure: "notRefunded" } },
      "needs success to wait for a reply",
    ],
  ])("rejects the invalid options %o", (options, message) => {
    expect(() => saga(options)).toThrow(message);
  });

  it("documents its commands and replies in AsyncAPI, with their attributes", () => {
    const { components } = asyncapiDocument(parseChart(saga().build())) as {
      components?: { messages: object };
    };
    const message = (name: string, summary: string, required: readonly string[]) =>
      expect.objectContaining({
        name,
        summary,
        payload: { allOf: [expect.anything(), expect.objectContaining({ required })] },
      });
    expect(Object.values(components?.messages ?? {})).toEqual(
      expect.arrayContaining([
        message(
          "charge",
          "Command to payments, which performs step 'charge' and replies 'charged' or 'declined'.",
          ["requestid"],
        ),
        message(
          "refund",
          "Command to payments, which compensates step 'charge' and replies 'refunded' or 'notRefunded'.",
          ["requestid", "compensates"],
        ),
        message("declined", "Reply from payments: 'charge' failed.", ["requestid"]),
      ]),
    );
  });

  it("gives each command an AsyncAPI operation that lists its replies, unless the replies use several channels", () => {
    const chart = parseChart(saga().build());
    const routes = ["charged", "declined", "refunded", "notRefunded"].map((event) => ({
      topic: event === "notRefunded" ? "errors" : "replies",
      type: `pay.${event}`,
      event,
    }));
    const machines = [{ chart, routes, outboundTopic: "events" }];
    const names = (...types: string[]) =>
      types.map((type) => ({ $ref: expect.stringMatching(`${type}$`) }));
    for (const { operations } of [
      asyncapiDocument(chart, { routes }),
      asyncapiSystemDocument({ name: "shop", machines, topics: [] }),
    ])
      expect(Object.values(operations as object).filter(({ reply }) => reply)).toMatchObject([
        {
          action: "send",
          messages: names("charge"),
          reply: { channel: names("replies")[0], messages: names("charged", "declined") },
        },
      ]);
  });

  it("makes a later waitFor step invalid if it waits for one of the request's reply types", () => {
    expect(() => saga().waitFor("again", { event: "charged" })).toThrow(
      "is the reply to a request",
    );
  });

  it("warns of commands without a consumer, and of replies without a route", () => {
    const project = defineProject({
      name: "shop",
      machines: [saga({ compensate: null }).machine()],
      routes: [],
    });
    expect(projectWarningsOf(project)).toEqual([
      "no relay, feed or route on topic 'events' delivers the command 'charge' of step 'charge' of saga 'order', so it would time out",
      "no route delivers the reply 'charged' to saga 'order'; add one, or set the project's 'keepDefaultRoutes'",
      "no route delivers the reply 'declined' to saga 'order'; add one, or set the project's 'keepDefaultRoutes'",
    ]);
  });

  it("makes defineProject fail if nothing consumes a compensation command that expects no reply", () => {
    const machines = [saga({ compensate: { command: "refund" } }).machine()];
    expect(() => defineProject({ name: "shop", machines })).toThrow(
      "delivers the command 'refund'",
    );
  });
});
