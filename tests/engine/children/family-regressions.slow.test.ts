// Faults that the simulation's generated operator found, each reduced to its smallest family.

import { describe, expect, it } from "vitest";
import { setup } from "xstate";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import { fromSaga } from "../../../packages/core/src/sagas/child-saga.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { diagnoseInMemory } from "../../../packages/core/src/testing/fixtures/operations/diagnose-in-memory.ts";
import {
  createMemoryEngine,
  type MemoryEngine,
} from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { CHARGE, startIncident } from "../repairs/incident-shop.ts";
import { type DeclareSaga, HOUR_MS } from "../sagas/forward-shop.ts";
import { createBank, type Faults, startFamily } from "./family-shop.ts";

const input = () => ({});
const once = new RetryPolicy({ maxAttempts: 1 });
const DAY_MS = 24 * HOUR_MS;

describe("a step's key", () => {
  it("is kept if the retry after an inconclusive refusal was never made", async () => {
    const retry = new RetryPolicy({ maxAttempts: 2, baseMs: 5 * HOUR_MS, maxMs: 5 * HOUR_MS });
    const order = defineSaga("order")
      .step("charge", {
        invoke: () => Promise.reject(Object.assign(new Error("slow down"), { status: 429 })),
        compensate: async () => undefined,
        retry,
      })
      .machine();
    const { act, ledger } = await startFamily([order]);
    await act({ kind: "compensate" });
    expect(await ledger()).toMatchObject([{ step: "charge", state: "assumed" }]);
  });
});

describe("client.result of a parent", () => {
  it.each([
    ["unknown outcome", { pack: "unconfirmed" }],
    ["failed refund", { send: "refused", "undo pack": "refused" }],
  ] as const)("names the dead letter of its child's %s", async (_what, faults) => {
    const bank = createBank();
    for (const [name, fault] of Object.entries(faults)) bank.faults.set(name, fault);
    const shipment = defineSaga("shipment").step("pack", bank.step("pack")).machine();
    const order = defineSaga("order")
      .step("ship", { invoke: shipment, input })
      .step("send", bank.step("send"))
      .machine();
    const { engine } = await startFamily([order, shipment]);
    const [letter] = await engine.openLetters();
    expect(letter?.consumer).toBe("shipment");
    await expect(engine.client.result("order", "o-1")).rejects.toMatchObject({
      reason: "failed",
      deadLetterId: letter?.id,
    });
  });
});

describe("a saga that is paused after its pivot, at a child that took an irreversible step", () => {
  it("is advised to restart the child, and then completes", async () => {
    const bank = createBank();
    bank.faults.set("post", "refused");
    const notice = defineSaga("notice")
      .step("print", { invoke: bank.step("print").invoke })
      .step("post", { invoke: bank.step("post").invoke })
      .machine();
    const order = defineSaga("order")
      .step("ship", { invoke: bank.step("ship").invoke, pivot: true })
      .step("notify", { invoke: notice, input })
      .machine();
    const { engine, act, summary } = await startFamily([order, notice]);
    bank.faults.clear();
    const [advice] = diagnoseInMemory(engine.database, "o-1").diagnosis?.causes[0]?.actions ?? [];
    const action = { kind: "restart", repeat: ["print"] } as const;
    expect(advice?.request).toMatchObject({ target: { machineId: "notice" }, action });
    await act(action, "notice");
    expect(await summary()).toEqual({
      states: ["notice: completed", "order: completed"],
      letters: [],
    });
    expect(bank.books()).toEqual(["post", "print", "ship"]);
  });
});

describe("a saga that was migrated during a forEach", () => {
  it("does not call an item again when its failed compensation is resumed", async () => {
    const bank = createBank();
    bank.faults.set("pay", "dropped").set("undo reserve", "refused");
    const retry = new RetryPolicy({
      maxAttempts: 2,
      baseMs: 1.5 * HOUR_MS,
      maxMs: 1.5 * HOUR_MS,
      jitter: "none",
    });
    let calls = 0;
    const build = (version: string) =>
      sagaBuilder("order", { version })
        .step("reserve", bank.step("reserve"))
        .forEach("pay", {
          items: () => [1],
          retry,
          invoke: (call) => {
            calls += 1;
            return bank.perform("pay", call);
          },
        })
        .machine();
    const { deploy, act, summary } = await startFamily([build("1")]);
    deploy([{ ...build("2"), previous: [build("1")] }]);
    expect(await act({ kind: "migrate" })).toMatchObject({ outcome: "processed" });
    expect((await summary()).states).toEqual(["order: compensationFailed"]);
    bank.faults.clear();
    const { effects } = await act({ kind: "resume" });
    expect(effects).toMatchObject([{ ref: "compensate_reserve" }]);
    expect(calls).toBe(2);
  });
});

describe("a late success", () => {
  it.each([
    ["was undone by hand", { outcome: "refused" }],
    [
      "has a skipped compensation that lost its answer",
      { effects: [{ idempotencyKey: "order/o-1/compensate_charge/1" }] },
    ],
  ])("of a step that %s is not compensated under a new key", async (what, expected) => {
    const isByHand = what === "was undone by hand";
    const bank = createBank();
    bank.faults.set("undo charge", "lost");
    const clock = simulatedClock();
    const order = sagaBuilder("order")
      .step("charge", {
        invoke: () => clock.sleep(2.5 * HOUR_MS).then(() => ({})),
        compensate: bank.step("charge").compensate,
        compensateOnFailure: !isByHand as false,
        timeoutMs: 1_000,
      })
      .machine();
    const { engine, act, settle } = await startFamily([order], {}, clock);
    await (isByHand ? settle("resolve", "order", "undone") : act({ kind: "skip" }));
    await engine.advance(HOUR_MS);
    expect(await settle("replay", "order")).toMatchObject(expected);
  });
});

describe("a saga that cannot undo a failed child, whose result an operator supplied", () => {
  it("is advised to skip that compensation, and then finishes", async () => {
    const shipment = defineSaga("shipment")
      .waitFor("packed", { event: "PACKED", timeoutMs: 1.5 * HOUR_MS })
      .machine();
    const order = defineSaga("order")
      .step("ship", { invoke: shipment, input })
      .waitFor("paid", { event: "PAID", timeoutMs: 0.75 * HOUR_MS })
      .machine();
    const { engine, act, summary } = await startFamily([order, shipment]);
    await act({ kind: "skip", call: "ship" });
    const actions = diagnoseInMemory(engine.database, "o-1").diagnosis?.causes[0]?.actions ?? [];
    expect(actions.map(({ kind }) => kind)).toEqual(["skip"]);
    await act({ kind: "skip" });
    expect(await summary()).toEqual({ states: ["order: failed", "shipment: failed"], letters: [] });
  });
});

describe("a saga that is paused at a child, which failed after an irreversible step", () => {
  const noticeOf = (bank: ReturnType<typeof createBank>) =>
    defineSaga("notice")
      .step("print", { invoke: bank.step("print").invoke })
      .step("post", { invoke: bank.step("post").invoke })
      .machine();

  it("can abandon that child as its pivot", async () => {
    const bank = createBank({ post: "refused" });
    const notice = noticeOf(bank);
    const order = defineSaga("order")
      .step("charge", bank.step("charge"))
      .step("notify", { invoke: notice, input, pivot: true })
      .machine();
    const { act } = await startFamily([order, notice]);
    await act({ kind: "compensate", abandonPivot: true });
    expect(bank.books()).toEqual(["print"]);
  });

  it("can repeat that step, although a dead letter between them was resolved without an answer", async () => {
    const bank = createBank({ post: "refused" });
    const notice = noticeOf(bank);
    const mail = defineSaga("mail").step("write", { invoke: notice, input }).machine();
    const order = defineSaga("order")
      .step("notify", { invoke: mail, input, pauseOn: "any-error" })
      .machine();
    const { act, settle } = await startFamily([order, mail, notice]);
    await settle("resolve", "mail");
    bank.faults.clear();
    await act({ kind: "restart", repeat: ["write"] }, "mail");
    expect(bank.books()).toEqual(["post", "print"]);
  });
});

describe("a step that was undone twice", () => {
  it("stays reported when its service confirms a second copy of the refund", async () => {
    const order = defineSaga("order").request("charge", CHARGE).machine();
    const { work, run, summary } = await startIncident(createBank(), [order]);
    await work();
    await run("replay");
    await run("replay");
    await run("resolve", { answer: "undone" });
    await work();
    expect(await summary()).toMatchObject({ letters: 1 });
  });

  it("is avoided if a restart compensates it again before the skipped refund lands", async () => {
    const bank = createBank();
    const keys: string[] = [];
    const order = defineSaga("order")
      .step("charge", {
        ...bank.step("charge"),
        compensateRetry: once,
        compensateTimeoutMs: 1_000,
        compensate: ({ idempotencyKey }): Promise<unknown> =>
          shop.engine.clock.sleep(keys.push(idempotencyKey) === 1 ? DAY_MS : 0),
      })
      .waitFor("approval", { event: "APPROVED", timeoutMs: 1.5 * HOUR_MS })
      .machine();
    const shop = await startIncident(bank, [order]);
    await shop.engine.advance(HOUR_MS);
    await shop.run("skip", { answer: "kept" });
    await shop.run("restart");
    await shop.engine.advance(DAY_MS);
    expect(keys).toEqual(Array(2).fill("order/o-1/compensate_charge/1"));
    expect(await shop.summary()).toMatchObject({ entries: ["charge: undone"], letters: 0 });
  });
});

describe("the late success of a request whose compensation a replay has sent", () => {
  it("makes the dry run of an answer warn of that command", async () => {
    const order = defineSaga("order").request("charge", CHARGE).machine();
    const { queue, work, run } = await startIncident(createBank(), [order]);
    await run("replay");
    await work(queue.splice(0, 1));
    const warning = (code: string) => ({
      checks: expect.arrayContaining([expect.objectContaining({ code })]),
    });
    const answer = await run("resolve", { answer: "kept", dryRun: true });
    expect(answer).toMatchObject(warning("open_request"));
  });
});

describe("a replayed compensation that succeeds after its timeout", () => {
  it("publishes that the step is compensated", async () => {
    const bank = createBank({ charge: "unconfirmed" });
    const order = defineSaga("order")
      .step("charge", {
        invoke: bank.step("charge").invoke,
        compensateRetry: once,
        compensateTimeoutMs: 1_000,
        compensate: (): Promise<unknown> => shop.engine.clock.sleep(HOUR_MS / 2),
      })
      .machine();
    const shop = await startIncident(bank, [order]);
    await shop.run("replay");
    const types = (await shop.engine.inspect.events()).map(({ type }) => type);
    expect(types).toContain("order.charge.compensated");
  });
});

describe("a late success after a skip with the answer kept", () => {
  it("can be answered as undone, although a later compensation was resumed", async () => {
    const bank = createBank({ "undo reserve": "refused" });
    const order = defineSaga("order")
      .step("reserve", bank.step("reserve"))
      .request("charge", { ...CHARGE, compensateOnFailure: true })
      .machine();
    const { work, run, advice } = await startIncident(bank, [order]);
    await run("skip", { answer: "kept" });
    bank.faults.clear();
    await run("resume");
    await work();
    expect(advice("resolve").answers).toContain("undone");
  });
});

describe("a request with an unknown outcome", () => {
  const order = defineSaga("order").request("charge", CHARGE).machine();

  it("is not refunded after an undo by hand, although its success arrives twice", async () => {
    const { queue, work, run, kinds } = await startIncident(createBank(), [order]);
    await run("resolve", { answer: "undone" });
    await work([...queue, ...queue]);
    expect(kinds()).toEqual(["resolve"]);
  });

  it("takes a new answer if its id was kept after a late success, and then timed out again", async () => {
    const { work, run, summary } = await startIncident(createBank(), [order]);
    await work();
    await run("resolve", { answer: "kept" });
    await run("restart");
    await run("resolve", { answer: "undone" });
    expect((await summary()).entries).toEqual(["charge: undone-by-hand"]);
  });
});

describe("an answer about a whole child", () => {
  /** Abandoning the child as the pivot gives the parent an unknown outcome of its own. */
  async function withSkippedRefund() {
    const bank = createBank({ post: "refused" });
    const payment = defineSaga("payment")
      .request("charge", CHARGE)
      .step("post", bank.step("post"))
      .machine();
    const order = defineSaga("order")
      .step("pay", { invoke: payment, input, pivot: true })
      .machine();
    const shop = await startIncident(bank, [order, payment], new Set(["charge"]));
    await shop.run("skip", { answer: "kept" });
    await shop.run("abandon-pivot");
    await shop.run("resolve", { answer: "undone" });
    return shop;
  }

  it("replaces the answer kept of a skip in that child", async () => {
    const { summary } = await withSkippedRefund();
    expect((await summary()).entries).toEqual(["pay: undone"]);
  });

  it("is contradicted by the late refund of a step in that child", async () => {
    const { work, diagnose } = await withSkippedRefund();
    await work();
    expect(diagnose().summary).toContain("may have been undone twice");
  });

  it("does not cover a success that the child learns of afterwards", async () => {
    const bank = createBank();
    const payment = defineSaga("payment").request("charge", CHARGE).machine();
    const order = defineSaga("order")
      .step("ship", { invoke: bank.step("ship").invoke, pivot: true })
      .step("pay", { invoke: payment, input })
      .machine();
    const { engine, run, work, advice, summary } = await startIncident(bank, [order, payment]);
    await run("resolve", { answer: "no-effect" });
    await run("pass-over", { answer: "no-effect" });
    await work();
    const { request } = advice("resolve");
    await run({ kind: "resolve", request });
    expect(await engine.openLetters()).toEqual([]);
    expect((await summary()).entries).toEqual(["ship: applied", "pay: resolved"]);
  });
});

describe("a retry that is refused again is advised last", () => {
  it("for the refund of a child that its parent undoes", async () => {
    const bank = createBank({ ship: "refused", "undo charge": "refused" });
    const payment = defineSaga("payment").request("charge", CHARGE).machine();
    const order = defineSaga("order")
      .step("pay", { invoke: payment, input })
      .step("ship", bank.step("ship"))
      .machine();
    const shop = await startIncident(bank, [order, payment], new Set(["charge", "refund"]));
    expect(shop.kinds()).toEqual(["resume", "skip"]);
    await shop.run("resume");
    expect(shop.kinds()).toEqual(["skip", "resume"]);
  });

  it("for a paused request, whose first refusal may arrive after its timeout", async () => {
    const bank = createBank({ charge: "refused" });
    const order = defineSaga("order")
      .step("ship", { invoke: bank.step("ship").invoke, pivot: true })
      .request("charge", { ...CHARGE, compensate: null })
      .machine();
    const { work, run, kinds, prompt } = await startIncident(bank, [order]);
    await work();
    expect(kinds()[0]).toBe("resume");
    prompt.add("charge");
    await run("resume");
    expect(kinds()[0]).toBe("pass-over");
  });

  it("for a pivot child in doubt, which a cancelled saga does not restart", async () => {
    const bank = createBank({ post: "resent" });
    const shipment = defineSaga("shipment").step("post", bank.step("post")).machine();
    const order = defineSaga("order")
      .step("ship", { invoke: shipment, input, pivot: true })
      .machine();
    const { engine, kinds } = await startIncident(bank, [order, shipment]);
    await engine.client.cancel("order", "o-1");
    await engine.advance(HOUR_MS);
    expect(kinds()).toContain("abandon-pivot");
    expect(kinds().at(-1)).toBe("resume");
  });

  it("for a pivot child whose compensation fails too", async () => {
    const bank = createBank({ post: "refused", "undo pack": "refused" });
    const shipment = defineSaga("shipment")
      .step("pack", bank.step("pack"))
      .step("post", bank.step("post"))
      .machine();
    const order = defineSaga("order")
      .step("ship", { invoke: shipment, input, pivot: true })
      .machine();
    const { run, kinds } = await startIncident(bank, [order, shipment]);
    await run("skip", { answer: "undone" });
    await run("resume");
    await run("skip", { answer: "undone" });
    expect(kinds().at(-1)).toBe("resume");
  });
});

describe("a machine that the failure of its saga has stopped", () => {
  async function startStopped(faults: Faults, declare: DeclareSaga = defineSaga) {
    const bank = createBank(faults);
    const renewal = declare("renewal")
      .step("charge", bank.step("charge"))
      .step("extend", bank.step("extend"))
      .machine();
    const machine = setup({ actors: { renew: fromSaga(renewal) } }).createMachine({
      id: "order",
      initial: "billing",
      states: {
        billing: { invoke: { src: "renew", input: {}, onDone: "paid", onError: "broken" } },
        broken: { tags: ["dead-letter"], on: { CLOSE: "closed" } },
        paid: {},
        closed: { type: "final" },
      },
    });
    return { bank, ...(await startIncident(bank, [fromXState(machine), renewal])) };
  }

  it("restarts that saga, although an earlier resume could only read its outcome", async () => {
    const { bank, run, summary } = await startStopped({ charge: "dropped" }, sagaBuilder);
    bank.faults.clear();
    await run("resume");
    await run("resolve", { answer: "no-effect" });
    expect(await run("resume")).toMatchObject({ warnings: [] });
    expect(await summary()).toMatchObject({ state: "paid", letters: 0 });
  });

  it("is advised to resume only until the restarted saga is refused again", async () => {
    const { run, kinds } = await startStopped({ extend: "refused" });
    expect(kinds()).toEqual(["resume"]);
    await run("resume");
    expect(kinds()).toEqual(["resolve", "resume"]);
  });

  it("is not advised to resume once it has moved on", async () => {
    const { engine, kinds } = await startStopped({ extend: "refused" });
    await engine.client.send("order", "o-1", { type: "CLOSE" });
    await engine.advance(HOUR_MS);
    expect(kinds()).toEqual(["resolve"]);
  });
});

describe("a request that a deploy has moved into a child", () => {
  const payment = defineSaga("payment").request("charge", CHARGE).machine();
  const approved = (version: string) =>
    defineSaga("order", { version }).waitFor("approval", { event: "APPROVED" });
  const before = approved("1").request("charge", CHARGE).machine();
  const after = approved("2").step("charge", { invoke: payment, input }).machine();
  const approve = async ({ client, advance }: MemoryEngine): Promise<void> => {
    await client.send("order", "o-1", { type: "APPROVED" });
    await advance(HOUR_MS);
  };

  it("leaves no dead letter in the parent, which still has a route for the reply", async () => {
    const machines = [{ ...after, previous: [before] }, payment];
    const { engine, summary } = await startIncident(createBank(), machines, new Set(["charge"]));
    await approve(engine);
    expect(await summary()).toMatchObject({ state: "completed", letters: 0 });
  });

  it("reopens its unknown outcome if the reply arrives after a migration", async () => {
    const { engine, run, queue } = await startIncident(createBank(), [before]);
    await approve(engine);
    await run("resolve", { answer: "no-effect" });
    await run("restart");
    const machines = [{ ...after, previous: [before] }, payment];
    const { clock, database } = engine;
    const next = createMemoryEngine(defineProject({ name: "shop", machines }), { clock, database });
    const key = { machineId: "order", subject: "o-1" };
    next.request({ ...key, action: { kind: "migrate" }, reason: "deployed", dryRun: false });
    await next.advance(HOUR_MS);
    const extensions = { requestid: String(queue[0]?.extensions.requestid) };
    const reply = { type: "charged", subject: "o-1", source: "payments", extensions };
    await next.publish("shop.commands", createEnvelope(reply));
    await next.advance(HOUR_MS);
    expect(await next.openLetters()).toMatchObject([{ reason: "unknown_outcome" }]);
  });
});
