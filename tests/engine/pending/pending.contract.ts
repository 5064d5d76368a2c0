import { describe, expect, it } from "vitest";
import { uuidOfKey } from "../../../packages/core/src/kernel/key-uuid.ts";
import { PendingError } from "../../../packages/core/src/kernel/pending-error.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { effectText } from "../../../packages/core/src/operations/words.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import type { DeclareSaga } from "../sagas/forward-shop.ts";
import type { Backend } from "../simulation/worker.ts";
import { endedCallContract } from "./ended-call.contract.ts";
import { followUpContract } from "./follow-up.contract.ts";
import { repairedStepContract } from "./repaired-step.contract.ts";
import { openShop } from "./shop.ts";
import { createSlowBank, DAY_MS, MINUTE_MS } from "./slow-bank.ts";

type Attempt = { readonly attempt: number };

const done = async () => "done";
const declines = async () => Promise.reject(new NonRetryableError("out of stock"));
const lost = async () => Promise.reject(Object.assign(new Error("reset"), { code: "ECONNRESET" }));
const reserved = (version = "1", declare: DeclareSaga = defineSaga) =>
  declare("order", { version }).step("reserve", { invoke: done, compensate: done });

/** Test calls that finish later. Call this function inside a `describe` named after the stores. */
export function pendingContract(openBackend: () => Promise<Backend>): void {
  /** An order that reserves, charges and ships. */
  async function openOrder(
    options: object = {},
    ship: () => Promise<unknown> = done,
    declare?: DeclareSaga,
  ) {
    const { bank, charge, refund } = createSlowBank();
    const build = (own: object, version?: string) =>
      reserved(version, declare)
        .step("charge", { ...charge, ...refund, ...own })
        .step("ship", { invoke: ship })
        .machine();
    const backend = await openBackend();
    return { bank, build, backend, ...(await openShop(backend, build(options))) };
  }

  followUpContract(openBackend);
  endedCallContract(openBackend);
  repairedStepContract(openBackend);

  describe("a pending call", () => {
    it.each<[string, object, DeclareSaga]>([
      ["without retries", {}, sagaBuilder],
      ["with retries in its chart", { retry: new RetryPolicy({ maxAttempts: 2 }) }, sagaBuilder],
      ["that can pause", {}, defineSaga],
      ["with a limit", { limit: { concurrency: 1 } }, defineSaga],
    ])(
      "of a step %s is sent once, is no incident, and ends when its lookup decides",
      async (_, options, declare) => {
        const { bank, backend, ...shop } = await openOrder(options, done, declare);
        await shop.start();
        const since = backend.clock.now();
        for (let day = 0; day < 5; day += 1) await shop.pass(DAY_MS);

        const times = {
          since: since.toISOString(),
          until: new Date(+since + 14 * DAY_MS).toISOString(),
        };
        const data = { url: `https://bank.example/${bank.sent[0]}` };
        expect(await shop.step()).toEqual({ status: "pending", data, ...times });
        expect(await shop.entry()).toMatchObject({ state: "unknown", attempts: 1, pending: times });
        expect(bank.asked.at(-1)).toMatchObject({ attempt: 1, firstSentAt: since, progress: data });
        expect((await backend.diagnose("o-1")).diagnosis).toMatchObject({
          status: "waiting",
          causes: [
            {
              problem: { kind: "pending", step: "charge", ...times },
              actions: [{ kind: "ask-now" }],
            },
          ],
        });
        const order = { saga: { name: "order" }, subject: "o-1" } as never;
        expect((await backend.statuses?.([order]))?.get("o-1") ?? "active").toBe("active");

        bank.finish("applied");
        await shop.pass(60 * MINUTE_MS);
        expect(await shop.step()).toEqual({ status: "succeeded", result: { id: bank.sent[0] } });
        expect([await shop.state(), await shop.letters(), bank.sent.length]).toEqual([
          "completed",
          [],
          1,
        ]);
        expect(await shop.entry()).not.toHaveProperty("pending");
      },
    );

    it("shows its last lookup, and needs a person while its lookups keep missing", async () => {
      const { bank, backend, ...shop } = await openOrder();
      const lastAfter = async (answer: () => Promise<unknown>, ms = 5_000) => {
        bank.onLookup = answer;
        await shop.pass(ms);
        await shop.wake();
        return Object((await backend.diagnose("o-1")).diagnosis?.causes[0]?.problem).lastLookup;
      };
      const nothing = async () => ({ found: "nothing" });
      const revoked = () =>
        Promise.reject(new Error("password=hunter2 was revoked", { cause: new Error("a\0b") }));
      await shop.start();

      await lastAfter(nothing);
      const lagging = await lastAfter(nothing);
      expect([lagging.found, lagging.misses.count, lagging.isFailing]).toEqual([
        "nothing",
        4,
        undefined,
      ]);
      expect(await lastAfter(nothing, MINUTE_MS)).toHaveProperty("isFailing", true);

      const recovered = await lastAfter(async () => undefined);
      expect(recovered).toEqual({ found: "pending", at: backend.clock.now().toISOString() });

      expect(await lastAfter(revoked)).not.toHaveProperty("isFailing");
      const error = expect.stringMatching(/^password=\*{3} was revoked: a.*b$/);
      expect(await lastAfter(revoked)).toMatchObject({ found: "failure", error, isFailing: true });
    });

    it("is told apart from a call that was never sent", async () => {
      const { client, pass } = await openOrder({ limit: { rate: { limit: 1, perMs: DAY_MS } } });
      const effects = [];
      for (const subject of ["o-1", "o-2"]) {
        await client.start("order", subject, {});
        await pass();
        effects.push((await client.get("order", subject))?.ledger?.map(effectText));
      }
      expect(effects).toEqual([
        ["applied", "pending"],
        ["applied", "not sent"],
      ]);
    });

    it("holds no permit", async () => {
      const { bank, client, pass } = await openOrder({ limit: { concurrency: 1 } });
      for (const subject of ["o-1", "o-2", "o-3"]) await client.start("order", subject, {});
      await pass();
      expect(bank.sent).toHaveLength(3);
    });

    it("is not sent again, whatever its lookup says short of a decision", async () => {
      const { bank, ...shop } = await openOrder();
      await shop.start();
      for (const answer of [
        async () => ({ found: "nothing" }),
        lost,
        async () => ({ found: "?" }),
      ]) {
        bank.onLookup = answer;
        await shop.pass(2 * DAY_MS);
      }
      expect([bank.asked.length, bank.sent.length]).toEqual([3, 1]);
      expect(await shop.step()).toMatchObject({ status: "pending" });
    });

    it("is recognised by its lookup if the response is lost, and takes the lookup's data", async () => {
      const { bank, ...shop } = await openOrder();
      bank.onRequest = lost;
      bank.onLookup = async () => ({ found: "pending", data: { url: "found" } });
      await shop.start();
      expect(await shop.step()).toMatchObject({ status: "pending", data: { url: "found" } });
      bank.onLookup = async () => ({ found: "pending", data: { url: null } });
      await shop.wake();
      expect(await shop.step()).toMatchObject({ status: "pending", data: { url: null } });
    });

    it("stays pending if its data cannot be stored", async () => {
      const invoke = async () => Promise.reject(new PendingError("x".repeat(70_000)));
      const shop = await openOrder({ invoke });
      await shop.start();
      expect(await shop.step()).toMatchObject({ status: "pending", data: undefined });
    });

    it("that is refused compensates the earlier steps without a person", async () => {
      const { bank, ...shop } = await openOrder();
      await shop.start();
      bank.finish("refused");
      await shop.wake();
      const failure = { step: "charge", code: "LOOKUP_REFUSED" };
      expect(await shop.step()).toMatchObject({
        status: "failed",
        failure,
        mayHaveTakenEffect: false,
      });
      expect([(await shop.entry("reserve"))?.state, await shop.letters()]).toEqual(["undone", []]);
    });

    it("has an unknown outcome at its deadline, without a retry", async () => {
      const { bank, ...shop } = await openOrder(
        { retry: new RetryPolicy({ maxAttempts: 3 }) },
        done,
        sagaBuilder,
      );
      await shop.start();
      await shop.pass(14 * DAY_MS - 1_000);
      expect(await shop.step()).toMatchObject({ status: "pending" });
      await shop.pass(1_000);
      const failure = { code: "PENDING_EXPIRED" };
      expect(await shop.step()).toMatchObject({
        status: "failed",
        failure,
        mayHaveTakenEffect: true,
      });
      expect([await shop.letters(), bank.sent.length]).toEqual([["unknown_outcome"], 1]);
    });

    it("is an ordinary unknown outcome without pendingMs", async () => {
      const shop = await openOrder({ pendingMs: undefined, abort: undefined }, done, sagaBuilder);
      await shop.start();
      expect(await shop.step()).toMatchObject({
        failure: { code: "CALL_PENDING" },
        mayHaveTakenEffect: true,
      });
    });
  });

  describe("a hint", () => {
    it("that arrives during the call or during a lookup is not lost", async () => {
      const { bank, client, ...shop } = await openOrder();
      bank.onRequest = () => client.wake("order", "o-1");
      bank.onLookup = async () => {
        bank.finish("applied");
        await client.wake("order", "o-1");
      };
      await shop.start();
      await shop.pass(500);
      await shop.pass(500);
      expect([await shop.state(), bank.asked.length]).toEqual(["completed", 2]);
    });

    it("causes at most two lookups a second, however often it is repeated", async () => {
      const { bank, client, ...shop } = await openOrder();
      await shop.start();
      for (let tenth = 0; tenth < 20; tenth += 1) {
        await Promise.all([1, 2, 3].map(() => client.wake("order", "o-1")));
        await shop.pass(100);
      }
      expect(bank.asked).toHaveLength(4);
    });

    it("does nothing for an unknown subject or key, and accepts a key as a UUID", async () => {
      const { bank, client, ...shop } = await openOrder();
      await client.wake("order", "o-1");
      await shop.start();
      await client.wake("order", "o-2");
      await client.wake("order", "o-1", { key: "other" });
      await shop.pass(1_000);
      expect(bank.asked).toHaveLength(0);
      await client.wake("order", "o-1", { key: uuidOfKey(bank.sent[0] ?? "") });
      await shop.pass();
      expect([bank.asked.length, await shop.letters()]).toEqual([1, []]);
    });
  });

  describe("abort", () => {
    it("ends an abandoned check at abortAfterMs, without a person", async () => {
      const { bank, ...shop } = await openOrder({ abortAfterMs: 30 * MINUTE_MS });
      await shop.start();
      await shop.pass(30 * MINUTE_MS - 1_000);
      expect(bank.aborted).toEqual([]);
      await shop.pass(1_000);
      expect([await shop.state(), (await shop.entry())?.state, await shop.letters()]).toEqual([
        "failed",
        "refused",
        [],
      ]);
    });

    it.each([
      ["", {}],
      [" with a limit", { limit: { concurrency: 1 } }],
    ])(
      "of a cancelled saga%s is repeated, and a charge that succeeds anyway is refunded",
      async (_, options) => {
        const { bank, backend, ...shop } = await openOrder(options);
        await shop.start();
        const since = backend.clock.now();
        bank.canAbort = false;
        await shop.pass(MINUTE_MS);
        await shop.cancel();
        expect(bank.aborted).toHaveLength(1);
        await shop.pass(DAY_MS);
        expect([bank.aborted.length, await shop.state()]).toEqual([2, { steps: "charge" }]);
        expect(bank.asked.at(-1)?.firstSentAt).toEqual(since);
        expect(await shop.step()).toMatchObject({ status: "pending", isStopping: true });

        bank.finish("applied");
        await shop.wake();
        expect(await shop.state()).toEqual({ compensating: "charge" });
        expect(await shop.step()).toMatchObject({
          failure: { reason: "cancelled" },
          mayHaveTakenEffect: true,
        });
        bank.finish("applied");
        await shop.wake();
        expect([(await shop.entry())?.state, bank.aborted.length, await shop.letters()]).toEqual([
          "undone",
          3,
          [],
        ]);
      },
    );

    it("runs when a sibling has failed, which remains the cause", async () => {
      const { bank, charge, refund } = createSlowBank();
      const retry = new RetryPolicy({ maxAttempts: 2, baseMs: 1_000, jitter: "none" });
      const pack = {
        invoke: ({ attempt }: Attempt) =>
          attempt === 1
            ? Promise.reject(Object.assign(new Error("jammed"), { status: 429 }))
            : declines(),
        retry,
      };
      const order = reserved().parallel("both", { charge: { ...charge, ...refund }, pack });
      const shop = await openShop(await openBackend(), order.machine());
      await shop.start();
      expect(await shop.step()).toMatchObject({ status: "pending" });
      await shop.pass(1_000);
      expect(await shop.step()).toMatchObject({
        failure: { step: "pack" },
        mayHaveTakenEffect: false,
      });
      expect([bank.aborted, await shop.letters()]).toEqual([bank.sent, []]);
    });

    it("runs for the other items when one is refused, and pending items keep their places", async () => {
      const { bank, charge, refund } = createSlowBank();
      const each = { ...charge, ...refund, items: () => [1, 2, 3, 4], concurrency: 2 };
      const shop = await openShop(
        await openBackend(),
        reserved().forEach("charge", each).machine(),
      );
      await shop.start();
      expect([bank.sent.length, (await shop.step()).status]).toEqual([2, "pending"]);
      bank.finish("applied", bank.sent[0]);
      await shop.wake();
      bank.finish("refused", bank.sent[1]);
      await shop.wake();
      expect(bank.aborted).toEqual([bank.sent[2]]);
      bank.finish("applied", "compensate");
      await shop.wake();
      expect([...bank.statuses.values()]).toEqual(["applied", "refused", "refused", "applied"]);
      expect([await shop.state(), await shop.letters()]).toEqual(["failed", []]);
    });

    it.each(["the saga", "a child"])(
      "that cannot stop a call shows in client.step, once a sibling has failed in %s",
      async (where) => {
        const { bank, charge, refund } = createSlowBank();
        bank.canAbort = false;
        const retry = new RetryPolicy({ maxAttempts: 2, baseMs: 1_000, jitter: "none" });
        const limited = { ...charge, ...refund, limit: { concurrency: 1 } };
        const branches = {
          charge: limited,
          pack: { invoke: ({ attempt }: Attempt) => (attempt === 1 ? lost() : declines()), retry },
        };
        const payment = defineSaga("payment").parallel("both", branches).machine();
        const machines =
          where === "a child"
            ? [
                reserved()
                  .step("charge", { invoke: payment, input: () => ({}) })
                  .machine(),
                payment,
              ]
            : [reserved().parallel("both", branches).machine()];
        const shop = await openShop(await openBackend(), ...machines);
        await shop.start();
        expect(await shop.step()).not.toHaveProperty("isStopping");
        await shop.pass(1_000);
        expect(await shop.step()).toMatchObject({ status: "pending", isStopping: true });
      },
    );

    it("of an item does not hide the failure that caused it", async () => {
      const { bank, charge, refund } = createSlowBank();
      bank.canAbort = false;
      const invoke = (call: Parameters<typeof charge.invoke>[0] & { item: number }) =>
        call.item === 1 ? charge.invoke(call) : declines();
      const each = { ...charge, ...refund, invoke, items: () => [1, 2], concurrency: 2 };
      const shop = await openShop(
        await openBackend(),
        reserved().forEach("charge", each).machine(),
      );
      await shop.start();
      expect(await shop.step()).toMatchObject({ status: "pending", isStopping: true });
      bank.finish("refused");
      await shop.wake();
      expect(await shop.step()).toMatchObject({ failure: { type: "NonRetryableError" } });
    });

    it("loses to a pivot that succeeds", async () => {
      const { bank, charge } = createSlowBank();
      const order = reserved()
        .step("charge", { ...charge, pivot: true })
        .step("ship", { invoke: done });
      const shop = await openShop(await openBackend(), order.machine());
      await shop.start();
      bank.canAbort = false;
      await shop.cancel();
      bank.finish("applied");
      await shop.wake();
      expect([await shop.state(), (await shop.entry("reserve"))?.state]).toEqual([
        "completed",
        "applied",
      ]);
    });
  });

  it("the diagnosis does not call a child cancelled while its failed parent waits for its refund", async () => {
    const { refund } = createSlowBank();
    const payment = defineSaga("payment")
      .step("charge", { invoke: done, ...refund })
      .machine();
    const order = reserved()
      .step("pay", { invoke: payment, input: () => ({}) })
      .step("ship", { invoke: declines })
      .machine();
    const backend = await openBackend();
    await (await openShop(backend, order, payment)).start();
    const { summary } = (await backend.diagnose("o-1")).diagnosis ?? {};
    expect(summary).toContain("the provider accepted the compensation of charge");
    expect(summary).not.toContain("cancelled");
  });

  it("a resume is not advised first for a cancelled child whose irreversible call succeeded anyway", async () => {
    const { bank, charge } = createSlowBank();
    bank.canAbort = false;
    const payment = defineSaga("payment")
      .parallel("both", { charge, pack: { invoke: declines } })
      .machine();
    const order = reserved()
      .step("confirm", { invoke: done, pivot: true })
      .step("pay", { invoke: payment, input: () => ({}) })
      .machine();
    const backend = await openBackend();
    const shop = await openShop(backend, order, payment);
    await shop.start();
    await shop.client.cancel("payment", (await shop.entry("pay"))?.child?.subject ?? "");
    await shop.pass();
    bank.finish("applied");
    await shop.wake();
    const [cause] = (await backend.diagnose("o-1")).diagnosis?.causes ?? [];
    expect(cause?.actions.map(({ kind }) => kind).slice(1)).toContain("resume");
  });

  it("a child's pending call is reported and woken through its parent, and aborted with it", async () => {
    const { bank, charge, refund } = createSlowBank();
    const payment = defineSaga("payment")
      .step("deposit", { ...charge, ...refund })
      .step("balance", charge)
      .machine();
    const order = reserved()
      .step("charge", { invoke: payment, input: () => ({}) })
      .machine();
    const shop = await openShop(await openBackend(), order, payment);
    await shop.start();
    bank.finish("applied");
    await shop.wake();
    expect(await shop.step()).toMatchObject({
      status: "pending",
      data: { url: `https://bank.example/${bank.sent[1]}` },
    });
    await shop.cancel();
    expect(await shop.step()).toMatchObject({
      status: "pending",
      data: undefined,
      isStopping: true,
    });
    bank.finish("applied");
    await shop.wake();
    expect([...bank.statuses.values()]).toEqual(["applied", "refused", "applied"]);
    expect([await shop.state(), await shop.letters()]).toEqual(["failed", []]);
  });

  it.each([
    ["applied", "failed", "undone", []],
    ["refused", "compensationFailed", "applied", ["dead_letter_state"]],
  ] as const)(
    "a pending refund that is then %s leaves the saga in %s",
    async (status, state, ledger, letters) => {
      const { bank, ...shop } = await openOrder({}, declines);
      await shop.start();
      bank.finish("applied");
      await shop.wake();
      await shop.pass(3 * DAY_MS);
      expect([await shop.state(), await shop.letters()]).toEqual([{ compensating: "charge" }, []]);
      bank.finish(status);
      await shop.wake();
      expect([await shop.state(), (await shop.entry())?.state, await shop.letters()]).toEqual([
        state,
        ledger,
        letters,
      ]);
      expect(bank.sent).toHaveLength(2);
    },
  );

  describe("an operator", () => {
    it("asks now", async () => {
      const { bank, ...shop } = await openOrder();
      await shop.start();
      bank.finish("applied");
      expect(await shop.operate({ kind: "retry" })).toMatchObject({ outcome: "processed" });
      expect([await shop.state(), bank.sent.length]).toEqual(["completed", 1]);
    });

    it("is warned before skipping a pending step or refund", async () => {
      const { bank, ...shop } = await openOrder({}, declines);
      await shop.start();
      const { warnings } = await shop.operate({ kind: "skip", output: { id: "by hand" } });
      expect(String(warnings)).toContain("may still finish 'charge'");
      expect([await shop.state(), bank.sent.length]).toEqual([{ compensating: "charge" }, 2]);
      const ofRefund = await shop.operate({ kind: "skip", answer: "kept" });
      expect(String(ofRefund.warnings)).toContain("the provider may still finish");
    });

    it("renews the deadline with a resume, which ends at once and sends nothing", async () => {
      const { bank, ...shop } = await openOrder();
      await shop.start();
      bank.onLookup = async () => ({ found: "nothing" });
      await shop.pass(14 * DAY_MS);
      expect(await shop.letters()).toEqual(["paused"]);

      expect(await shop.operate({ kind: "resume" })).toMatchObject({ outcome: "pending" });
      await shop.pass(13 * DAY_MS);
      expect([await shop.letters(), bank.sent.length]).toEqual([[], 1]);
      await shop.pass(DAY_MS);
      expect(await shop.letters()).toEqual(["paused"]);

      await shop.operate({ kind: "resume", answer: "no-effect" });
      await shop.pass(2 * DAY_MS);
      expect([bank.sent.length, (await shop.step()).status]).toEqual([2, "pending"]);
    });

    it("undoes an expired charge with a refund that is pending, and the dead letter stays until it is paid", async () => {
      const { bank, ...shop } = await openOrder({}, done, sagaBuilder);
      await shop.start();
      await shop.pass(14 * DAY_MS);
      bank.finish("applied");
      await shop.wake();
      expect(await shop.onLetter("replay")).toMatchObject({ outcome: "pending" });
      expect(await shop.onLetter("replay")).toMatchObject({ outcome: "refused" });
      expect(await shop.onLetter("resolve", "kept")).toMatchObject({ outcome: "refused" });
      expect(await shop.letters()).toEqual(["unknown_outcome"]);
      bank.finish("applied");
      await shop.wake();
      expect([await shop.letters(), (await shop.entry())?.state, bank.sent.length]).toEqual([
        [],
        "undone",
        2,
      ]);
    });

    it("restarts after the answer kept, which does not send the key again", async () => {
      const { bank, ...shop } = await openOrder({}, done, sagaBuilder);
      await shop.start();
      await shop.pass(14 * DAY_MS);
      await shop.onLetter("resolve", "kept");
      bank.onLookup = async () => ({ found: "nothing" });
      await shop.operate({ kind: "restart" });
      expect([(await shop.step()).status, bank.sent.length]).toEqual(["pending", 1]);
    });
  });

  describe("a deploy", () => {
    const PLAIN = { pendingMs: undefined, abort: undefined, compensatePendingMs: undefined };

    it("of code without pendingMs holds the saga, and cannot take it over by a migration", async () => {
      const { bank, build, backend, ...shop } = await openOrder();
      await shop.start();
      await shop.deploy(build(PLAIN, "2"));
      bank.finish("applied");
      await shop.pass(2 * DAY_MS);
      expect([bank.sent.length, bank.asked.length, await shop.state()]).toEqual([
        1,
        0,
        { steps: "charge" },
      ]);

      await shop.deploy({ ...build(PLAIN, "2"), previous: [build({})] });
      const { refusals } = await shop.operate({ kind: "migrate" } as never);
      expect(String(refusals)).toContain("step 'charge' may be pending");
      await shop.pass(DAY_MS);
      expect(await shop.state()).toBe("completed");
    });

    it("applies a new duration to calls that are pending", async () => {
      const { bank, build, ...shop } = await openOrder();
      await shop.start();
      await shop.deploy(build({ abortAfterMs: MINUTE_MS }));
      await shop.pass(MINUTE_MS);
      expect([bank.aborted.length, await shop.state()]).toEqual([1, "failed"]);
    });
  });

  describe("client.step", () => {
    it("reports a skipped step, and a step that the saga never reached", async () => {
      const { charge } = createSlowBank();
      const order = reserved()
        .step("gift", { invoke: done, when: () => false })
        .step("check", { invoke: done, readOnly: true })
        .step("charge", charge)
        .step("ship", { invoke: done });
      const shop = await openShop(await openBackend(), order.machine());
      await shop.start();
      expect(await shop.step("gift")).toEqual({ status: "skipped" });
      expect(await shop.step("check")).toEqual({ status: "succeeded", result: "done" });
      await expect(shop.step("ship")).rejects.toThrow("'charge' is pending at its provider");
      await shop.cancel();
      expect(await shop.step("ship")).toMatchObject({
        status: "failed",
        mayHaveTakenEffect: false,
      });
    });

    it("refuses a name that is no step, and throws for a saga that has paused", async () => {
      const shop = await openOrder({ invoke: declines, pauseOn: "any-error" });
      await shop.start();
      await expect(shop.step("chrage")).rejects.toThrow("(reserve, charge, ship), got 'chrage'");
      await expect(shop.step()).rejects.toMatchObject({ reason: "stuck" });
    });
  });
}
