import { describe, expect, it } from "vitest";
import {
  createBank,
  failFor,
  type PayrollOptions,
  payees,
  payroll,
} from "../../../../../tests/engine/large-sagas/payroll.ts";
import { parseChart } from "../../charts/parse-chart.ts";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { NonRetryableError } from "../../kernel/retry-errors.ts";
import { summarizeLedger } from "../../ledger/entries/ledger-summary.ts";
import { defineSaga } from "../../sagas/define-saga.ts";
import { RetryPolicy } from "../../sagas/retry-policy.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import { sagaBench } from "../../testing/fixtures/sagas/saga-bench.ts";
import { createMemoryEngine, type MemoryEngine } from "../../testing/kit/memory-engine.ts";
import { compensationText } from "../diagnosis/failure-text.ts";
import type { InstanceAction } from "../instances/instance-action.ts";

const MINUTE_MS = 60_000;
const lostAnswer = Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });

/** What a diagnosis says about the compensation of an instance. */
async function textOf(engine: MemoryEngine, chart: unknown, machineId: string, subject: string) {
  const { ledger } = (await engine.client.get(machineId, subject)) ?? {};
  const saga = sagaModelOf(parseChart(chart));
  if (saga === undefined || ledger === undefined) throw new Error("there is no such saga");
  return compensationText(summarizeLedger(ledger));
}

async function settle(engine: MemoryEngine, kind: "replay" | "resolve", letterId = "") {
  const id = engine.request({ kind, letterId, dryRun: false, force: true, reason: "test" });
  await engine.advance(0);
  return engine.database.commands.get(id)?.result;
}

describe("the summary of a failed forEach", () => {
  async function start(names: Iterable<string>, options: PayrollOptions = { concurrency: 1 }) {
    const bank = createBank();
    const { machine, project } = payroll(bank, options);
    const engine = createMemoryEngine(project);
    await engine.client.start(machine, "may", payees(names));
    const text = async () => {
      await engine.advance(MINUTE_MS);
      return textOf(engine, machine.chart, "payroll", "may");
    };
    const act = async (action: InstanceAction) => {
      const key = { machineId: "payroll", subject: "may" };
      const id = engine.request({ ...key, action, dryRun: false, reason: "test" });
      await engine.advance(MINUTE_MS);
      return engine.database.commands.get(id)?.result;
    };
    const published = () => engine.database.events.rows().map(({ type }) => type);
    return { bank, engine, text, act, published };
  }

  it("lists the whole step as compensated if no item remains", async () => {
    const { bank, text, published } = await start("abc");
    bank.beforePay = failFor(["c"]);
    expect([await text(), bank.paid()]).toEqual(["Compensated: pay.", []]);
    expect(published()).toContain("payroll.pay.compensated");
  });

  it("lists nothing as compensated if no item succeeded", async () => {
    const { bank, text } = await start("abc");
    bank.beforePay = failFor(["a"]);
    expect(await text()).toBe("No step needed compensation.");
  });

  it("neither lists nor publishes the step as compensated while an item's outcome is unknown", async () => {
    const { bank, engine, text, published } = await start("ab", { concurrency: 2 });
    bank.afterPay = failFor(["a", "b"], lostAnswer);
    expect(await text()).toBe("May have taken effect, and not compensated: pay[0, 1].");
    expect(bank.paid()).toEqual(["a", "b"]);
    expect(published()).not.toContain("payroll.pay.compensated");
    expect((await engine.findInstance("payroll", "may"))?.context.compensated).toEqual([]);
  });

  it("names the compensated and the unknown items, until a replay has compensated the rest", async () => {
    const { bank, engine, text, act, published } = await start("abc");
    bank.afterPay = failFor(["c"], lostAnswer);
    expect([await text(), bank.paid()]).toEqual([
      "Compensated: pay[0, 1]. May have taken effect, and not compensated: pay[2].",
      ["c"],
    ]);
    expect(published()).not.toContain("payroll.pay.compensated");
    expect(JSON.stringify(await act({ kind: "restart" }))).toContain("compensated 'pay[0, 1]'");

    await settle(engine, "replay", (await engine.openLetters())[0]?.id);
    expect([await text(), bank.paid()]).toEqual(["Compensated: pay.", []]);
  });

  it("names the items whose compensation failed, until the saga is resumed", async () => {
    const { bank, text, act } = await start("abcd");
    bank.beforePay = failFor(["d"]);
    bank.beforeReverse = failFor(["a"]);
    expect([await text(), bank.paid()]).toEqual([
      "Compensated: pay[1, 2]. Not compensated: pay[0].",
      ["a"],
    ]);

    bank.beforeReverse = failFor([]);
    await act({ kind: "resume" });
    expect([await text(), bank.paid()]).toEqual(["Compensated: pay.", []]);
  });

  it("does not take an item that never started for an unknown outcome, so the saga can be restarted", async () => {
    const services = { pay: { concurrency: 1 } };
    const retry = new RetryPolicy({ maxAttempts: 1 });
    const { bank, text, act } = await start("abcd", { concurrency: 4, services, retry });
    bank.beforePay = failFor(["b"]);
    expect([await text(), bank.requests.includes("pay d")]).toEqual(["Compensated: pay.", false]);

    bank.beforePay = failFor([]);
    expect(await act({ kind: "restart" })).toMatchObject({ refusals: [] });
    expect(bank.paid()).toEqual([..."abcd"]);
  });

  it("names at most ten items", async () => {
    const { bank, text } = await start("abcdefghijklm");
    bank.afterPay = failFor(["m"], lostAnswer);
    expect(await text()).toMatch(/^Compensated: pay\[0, 1, 2, 3, 4, 5, 6, 7, 8, 9 and 2 more\]\. /);
  });

  it("warns that resolving a failed compensation does not finish it", async () => {
    const { bank, engine, text } = await start("ab");
    bank.beforePay = failFor(["b"]);
    bank.beforeReverse = failFor(["a"]);
    expect(await text()).toBe("Not compensated: pay.");
    expect(await settle(engine, "resolve", (await engine.openLetters())[0]?.id)).toMatchObject({
      warnings: [expect.stringContaining("remaining compensations do not run")],
    });
  });
});

it("the summary of a restarted saga ignores the items of its earlier run", async () => {
  let isOpen = true;
  const refuse = () => Promise.reject(new NonRetryableError("declined"));
  const machine = defineSaga("order")
    .step("open", { invoke: async () => isOpen || refuse(), compensate: async () => {} })
    .forEach("pay", {
      items: () => [0, 1],
      invoke: async ({ index }) => index === 0 || refuse(),
      compensate: async () => {},
    })
    .machine();
  const bench = sagaBench(() => machine);
  await bench.client.start("order", "o-1");
  await bench.advance(MINUTE_MS);
  expect(await textOf(bench, machine.chart, "order", "o-1")).toBe("Compensated: pay, open.");
  isOpen = false;
  await bench.act({ kind: "restart" });
  await bench.advance(MINUTE_MS);
  expect(await textOf(bench, machine.chart, "order", "o-1")).toBe("No step needed compensation.");
});

describe.each([
  ["with a reply", { command: "recall", success: "recalled" }],
  ["without a reply", { command: "recall" }],
])("the summary of an unanswered request whose compensation is sent %s", (_name, compensate) => {
  async function start() {
    const request = { service: "bank", command: "wire", success: "wired", timeoutMs: 1_000 };
    const machine = defineSaga("order")
      .request("wire", { ...request, compensate })
      .machine();
    const relays = [{ name: "bank", topic: "events", publish: async () => undefined }];
    const bench = sagaBench(() => machine, undefined, { relays });
    await bench.client.start("order", "o-1");
    await bench.advance(MINUTE_MS);
    const [letter] = await bench.openLetters();
    const replay = async () => {
      await settle(bench, "replay", letter?.id);
      if (!("success" in compensate)) return;
      expect(await text()).toBe("May have taken effect, and not compensated: wire.");
      const sent = bench.database.events.rows().findLast(({ type }) => type === "recall");
      const extensions = { requestid: JSON.parse(sent?.envelope ?? "{}").requestid };
      const reply = { type: "recalled", source: "bank", subject: "o-1", extensions };
      await bench.publish("shop.commands", createEnvelope(reply));
      await bench.advance(0);
    };
    const text = () => textOf(bench, machine.chart, "order", "o-1");
    return { bench, text, replay, resolve: () => settle(bench, "resolve", letter?.id) };
  }

  it("lists the step as unknown, and as compensated after a replay", async () => {
    const { text, replay } = await start();
    expect(await text()).toBe("May have taken effect, and not compensated: wire.");
    await replay();
    expect(await text()).toBe("Compensated: wire.");
  });

  it("refuses a restart after the dead letter was resolved, until a forced replay has compensated the step", async () => {
    const { bench, text, replay, resolve } = await start();
    await resolve();
    expect(await text()).toMatch(/^Unknown outcome resolved by an operator.*: wire\.$/);
    expect(await bench.act({ kind: "restart" })).toMatchObject({ outcome: "refused" });
    await replay();
    expect(await text()).toBe("Compensated: wire.");
    expect(await bench.act({ kind: "restart" })).toMatchObject({ refusals: [] });
  });
});
