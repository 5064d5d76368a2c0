import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { purgeLetters } from "../../../packages/core/src/stores/memory/dead-letters/purge-letters.ts";
import { sagaBench } from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { startKeyShop } from "../keys/key-shop.ts";
import { CHARGE } from "../repairs/incident-shop.ts";
import type { DeclareSaga } from "./forward-shop.ts";

const HOUR_MS = 3_600_000;
const slowRetry = new RetryPolicy({
  maxAttempts: 2,
  baseMs: HOUR_MS,
  maxMs: HOUR_MS,
  jitter: "none",
});
const succeed = async (): Promise<null> => null;
const refuse = (): Promise<null> => Promise.reject(new NonRetryableError("declined"));
const lose = (): Promise<null> =>
  Promise.reject(Object.assign(new Error("socket hang up"), { code: "ECONNRESET" }));

async function start(machine: MachineDefinition) {
  const relays = [{ name: "bank", topic: "events", publish: async () => undefined }];
  const bench = sagaBench(() => machine, undefined, { relays });
  await bench.client.start("order", "o-1");
  await bench.advance(0);
  return {
    ...bench,
    async ledger(): Promise<readonly string[]> {
      await bench.advance(0);
      const { ledger = [] } = (await bench.client.get("order", "o-1")) ?? {};
      return ledger.map(({ step, item = "", state, declared, isPending, isSuperseded }) =>
        [step + item, state, declared, isPending && "pending", isSuperseded && "earlier"]
          .filter(Boolean)
          .join(" "),
      );
    },
    async reply(command: string, type: string): Promise<void> {
      const sent = bench.database.events.rows().findLast((one) => one.type === command);
      const extensions = { requestid: JSON.parse(sent?.envelope ?? "{}").requestid };
      await bench.publish(
        "shop.commands",
        createEnvelope({ type, source: "bank", subject: "o-1", extensions }),
      );
      await bench.advance(0);
    },
    restart: () => bench.act({ kind: "restart" }),
  };
}

describe("a saga's ledger", () => {
  it.each([
    ["defineSaga", defineSaga],
    ["sagaBuilder", sagaBuilder],
  ] as [string, DeclareSaga][])(
    "follows a running saga from %s, whose cancellation warns of an attempt that may have worked",
    async (_name, declare) => {
      const saga = await start(
        declare("order")
          .waitFor("deposit", { event: "PAID", compensate: succeed })
          .step("charge", { invoke: lose, compensate: succeed, retry: slowRetry })
          .machine(),
      );
      expect(await saga.ledger()).toEqual([]);
      await saga.client.send("order", "o-1", { type: "PAID" });
      expect(await saga.ledger()).toEqual(["deposit applied", "charge unknown pending"]);
      const report = JSON.stringify(await saga.act({ kind: "compensate" }));
      expect(report).toContain("an attempt of step 'charge' may have taken effect");
      expect(report).not.toContain("if it succeeds");
      expect(await saga.ledger()).toEqual(["deposit undone", "charge unknown"]);
    },
  );

  it("lets a restart repeat read-only steps, whatever their outcome", async () => {
    const saga = await start(
      sagaBuilder("order")
        .step("quote", { invoke: succeed, readOnly: true })
        .step("check", { invoke: lose, readOnly: true })
        .machine(),
    );
    expect(await saga.restart()).toMatchObject({ outcome: "processed" });
  });

  it("tells an item whose compensation was skipped from one that was undone", async () => {
    const saga = await start(
      defineSaga("order")
        .forEach("pay", {
          items: () => [0, 1],
          invoke: succeed,
          compensate: ({ index }) => (index === 0 ? lose() : succeed()),
          compensateRetry: slowRetry,
        })
        .step("ship", { invoke: refuse })
        .machine(),
    );
    await saga.act({ kind: "skip", call: "compensate_pay[0]" });
    expect(await saga.ledger()).toEqual(["pay0 declared undone", "pay1 undone", "ship refused"]);
    expect(await saga.restart()).toMatchObject({
      refusals: [expect.stringContaining("skipped its compensation")],
    });
  });

  it("lets the result of a cancelled saga name a skipped compensation", async () => {
    const saga = await start(
      defineSaga("order")
        .step("charge", { invoke: succeed, compensate: lose, compensateRetry: slowRetry })
        .waitFor("approval", { event: "YES" })
        .machine(),
    );
    await saga.act({ kind: "compensate" });
    await saga.act({ kind: "skip" });
    await expect(saga.client.result("order", "o-1")).rejects.toThrow(
      "but an operator skipped the compensation of 'charge'",
    );
  });

  it("keeps the charge that a rewind left behind", async () => {
    const saga = await start(
      defineSaga("order")
        .step("charge", { invoke: succeed, compensate: succeed })
        .waitFor("approval", { event: "YES", timeoutMs: 1_000 })
        .machine(),
    );
    await saga.act({ kind: "rewind", revision: 1 });
    await saga.advance(HOUR_MS);
    expect(await saga.ledger()).toEqual(["charge applied earlier", "charge undone"]);
    expect(await saga.restart()).toMatchObject({
      refusals: [
        "step 'charge' was not compensated: undo it in its service, and start a new saga under another subject",
      ],
    });
  });
});

describe("the ledger entry of a request", () => {
  const wire = {
    service: "bank",
    command: "wire",
    success: "wired",
    failure: "declined",
    timeoutMs: 1_000,
  };
  const machine = defineSaga("order")
    .request("wire", { ...wire, compensate: { command: "recall", success: "recalled" } })
    .step("ship", { invoke: refuse })
    .machine();

  it("is unknown after a timeout, and refused after a late failure reply, also once dead letters expire", async () => {
    const saga = await start(machine);
    expect(await saga.ledger()).toEqual(["wire unknown pending"]);
    await saga.advance(HOUR_MS);
    expect(await saga.ledger()).toEqual(["wire unknown"]);
    await saga.reply("wire", "declined");
    await saga.advance(HOUR_MS);
    expect(purgeLetters(saga.database, "shop", { unresolvedMs: 0 })).toBe(0);
    expect(await saga.ledger()).toEqual(["wire refused"]);
  });

  it("is unknown while its compensation is unanswered, and undone by a late reply", async () => {
    const saga = await start(machine);
    await saga.reply("wire", "wired");
    await saga.advance(HOUR_MS);
    expect(await saga.ledger()).toEqual(["wire unknown", "ship refused"]);
    await saga.reply("recall", "recalled");
    expect(await saga.ledger()).toEqual(["wire undone", "ship refused"]);
  });

  it("is refused if the service declines while a cancellation waits", async () => {
    const saga = await start(machine);
    await saga.act({ kind: "compensate" });
    await saga.reply("wire", "declined");
    expect(await saga.ledger()).toEqual(["wire refused"]);
  });

  it("is declared if an operator sends the compensation's reply", async () => {
    const saga = await start(machine);
    await saga.reply("wire", "wired");
    await saga.act({ kind: "send", event: "recalled" });
    expect(await saga.ledger()).toEqual(["wire declared undone", "ship refused"]);
    expect(saga.database.events.rows().map(({ type }) => type)).not.toContain(
      "order.wire.compensated",
    );
  });

  it("is only assumed to have had no effect if an operator sends the failure reply", async () => {
    const saga = await start(machine);
    await saga.act({ kind: "send", event: "declined" });
    expect(await saga.ledger()).toEqual(["wire assumed"]);
  });

  it("survives a restarted run that does not reach its step", async () => {
    let open = succeed;
    const saga = await start(
      defineSaga("order")
        .step("open", { invoke: () => open(), readOnly: true })
        .request("wire", wire)
        .step("ship", { invoke: refuse })
        .machine(),
    );
    await saga.reply("wire", "wired");
    open = refuse;
    await saga.act({ kind: "restart", repeat: ["wire"] });
    expect(await saga.ledger()).toContain("wire unknown earlier");
    expect(await saga.restart()).toMatchObject({ outcome: "refused" });
  });
});

describe("a kept step after a restart", () => {
  it.each(["call", "item"])("is no longer kept once its %s is skipped", async (kind) => {
    const { run, summary } = await startKeyShop(["lose response"], ({ invoke }) => {
      const charge = { invoke, compensate: refuse, keyLifetimeMs: HOUR_MS };
      const saga = sagaBuilder("order");
      const ship = { invoke: refuse };
      return kind === "call"
        ? saga.step("charge", charge).step("ship", ship).machine()
        : saga
            .forEach("charge", { items: () => ["ada"], ...charge })
            .step("ship", ship)
            .machine();
    });
    await run("resolve", { answer: "kept" });
    await run("restart");
    await run("skip");
    expect(await summary()).toMatchObject({
      state: "compensationFailed",
      entries: ["charge: step-skipped", "ship: refused"],
    });
    await run("skip", { answer: "kept" });
    expect(await summary()).toMatchObject({ entries: ["charge: kept", "ship: refused"] });
  });

  it("is no longer kept if its call and then its compensation fail", async () => {
    let invoke = succeed;
    const saga = await start(
      sagaBuilder("order")
        .step("charge", { invoke: () => invoke(), compensate: refuse, compensateOnFailure: true })
        .step("ship", { invoke: refuse })
        .machine(),
    );
    await saga.act({ kind: "skip", answer: "kept" });
    invoke = () => Promise.reject(new Error("unavailable"));
    await saga.restart();
    expect(await saga.ledger()).toContain("charge applied");
  });

  it("is no longer kept once an operator has sent its request's reply", async () => {
    const saga = await start(
      defineSaga("order")
        .request("charge", CHARGE)
        .waitFor("approval", { event: "YES", timeoutMs: 1_000 })
        .machine(),
    );
    await saga.act({ kind: "send", event: "charged" });
    await saga.advance(HOUR_MS);
    await saga.act({ kind: "skip", answer: "kept" });
    expect(await saga.restart()).toMatchObject({ outcome: "processed" });
    await saga.act({ kind: "send", event: "charged" });
    expect(await saga.ledger()).toEqual(["charge declared applied"]);
  });
});
