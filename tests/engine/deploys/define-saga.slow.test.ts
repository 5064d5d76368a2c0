import { describe, expect, it } from "vitest";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import type { SagaBuilder } from "../../../packages/core/src/sagas/builder-types.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createMemoryDatabase } from "../../../packages/core/src/stores/memory/memory-database.ts";
import {
  deploy,
  objections,
  verdictsOf,
} from "../../../packages/core/src/testing/fixtures/sagas/deploy-machine.ts";
import { manualClock } from "../../../packages/core/src/testing/kit/manual-clock.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { createMortality } from "../delivery/mortal-engine.ts";

const MINUTE_MS = 60_000;
const BUSY = Object.assign(new Error("busy"), { status: 429 });
const nothing = async () => {};

describe("moving a deployed saga from sagaBuilder to defineSaga", () => {
  const UNDONE = ["reserve", "left", "right", "lines"];
  const CALLS = [...UNDONE, "ship", "mail", ...UNDONE.map((step) => `undo_${step}`)];
  /** A subject names the call that it is parked in, and how. */
  const SUBJECTS = [
    ...CALLS.flatMap((call) => [`${call}-call`, `${call}-backoff`]),
    ...["approval-wait", "cooling-wait"],
  ];

  async function parkOrders() {
    const time = manualClock();
    const database = createMemoryDatabase({ clock: time });
    const books = new Map(SUBJECTS.map((subject) => [subject, new Map<string, string>()]));
    const outside = { isDeployed: false, isDown: true };
    const call =
      (name: string) =>
      async ({ subject, idempotencyKey }: { subject: string; idempotencyKey: string }) => {
        if (subject === `${name}-backoff` && outside.isDown) throw BUSY;
        if (name === "ship" && subject.startsWith("undo_")) throw new NonRetryableError("no");
        books.get(subject)?.set(idempotencyKey, name);
        if (subject === `${name}-call` && !outside.isDeployed)
          await worker.engine.clock.sleep(MINUTE_MS);
      };
    const undone = (name: string) => ({ invoke: call(name), compensate: call(`undo_${name}`) });
    const stepsOf = (saga: SagaBuilder) =>
      saga
        .step("reserve", undone("reserve"))
        .waitFor("approval", { event: "APPROVE" })
        .parallel("both", { left: undone("left"), right: undone("right") })
        .forEach("lines", { items: () => [1], ...undone("lines") })
        .sleep("cooling", { durationMs: MINUTE_MS, when: ({ context }) => context.input === true })
        .step("ship", { invoke: call("ship"), pivot: true })
        .step("mail", { invoke: call("mail") })
        .machine();
    const before = stepsOf(
      sagaBuilder("order", {
        version: "1",
        unrecognizedErrors: "unknown",
        pauseOn: "programming-error",
        defaults: {
          retry: new RetryPolicy({ maxAttempts: 5, baseMs: 500 }),
          compensateRetry: new RetryPolicy({ maxAttempts: 10, baseMs: 1_000 }),
        },
      }),
    );
    const projectOf = (machine: MachineDefinition) =>
      defineProject({ name: "shop", machines: [machine] });
    const startWorker = (machine: MachineDefinition, workerId: string) => {
      const { wrapStores, die } = createMortality();
      const clock = simulatedClock(time);
      const options = { database, wrapStores, clock, workerId, concurrency: 100 };
      return { die, engine: createMemoryEngine(projectOf(machine), options) };
    };
    let worker = startWorker(before, "old");
    for (const subject of SUBJECTS) {
      const { client } = worker.engine;
      await client.start("order", subject, subject === "cooling-wait");
      if (subject !== "approval-wait") await client.send("order", subject, { type: "APPROVE" });
    }
    await worker.engine.runUntilQuiet();
    expect(database.instances.rows().map(({ status }) => status)).toEqual(
      SUBJECTS.map(() => "active"),
    );
    return {
      books,
      outside,
      async deploy(version: string, listing: (old: MachineDefinition) => object) {
        const after = { ...stepsOf(defineSaga("order", { version })), ...listing(before) };
        const verdicts = verdictsOf(projectOf(after), worker.engine);
        worker.die();
        outside.isDeployed = true;
        worker = startWorker(after, "new");
        await worker.engine.client.send("order", "approval-wait", { type: "APPROVE" });
        return { verdicts, engine: worker.engine };
      },
    };
  }

  const WARNING =
    "machine 'order' version 1 keeps its own chart, so its instances run without 'publishResults' (their end events still have every result): if they need that, move them with 'sagascope instances migrate' after the deploy";

  it.each([
    ["the same version", "1", () => ({}), WARNING, 5 * MINUTE_MS],
    ["compatibleWith", "2", () => ({ compatibleWith: ["1"] }), WARNING, 5 * MINUTE_MS],
    ["previous", "2", (old: MachineDefinition) => ({ previous: [old] }), undefined, 0],
  ])(
    "finishes every order with %s",
    async (_, version, listing, warning, outageMs) => {
      const shop = await parkOrders();
      const { verdicts, engine } = await shop.deploy(version, listing);
      expect(verdicts.map((one) => [one.problem, one.risk, one.warning])).toEqual([
        [undefined, undefined, warning],
      ]);
      if (outageMs > 0) await engine.advance(outageMs);
      shop.outside.isDown = false;
      await engine.advance(60 * MINUTE_MS);

      expect(await engine.openLetters()).toEqual([]);
      for (const [subject, book] of shop.books) {
        const isUndone = subject.startsWith("undo_");
        const expected = CALLS.filter((name) =>
          isUndone ? !["ship", "mail"].includes(name) : !name.startsWith("undo_"),
        );
        const state = await engine.client.get("order", subject);
        expect([subject, state?.shownStatus, ...[...book.values()].sort()]).toEqual([
          subject,
          isUndone ? "compensated" : "completed",
          ...expected.sort(),
        ]);
      }
    },
    120_000,
  );

  it("makes no running order compensate because its outage lasts", async () => {
    const shop = await parkOrders();
    const { engine } = await shop.deploy("1", () => ({}));
    await engine.advance(60 * MINUTE_MS);
    for (const step of [...UNDONE, "ship", "mail"])
      expect(await engine.client.get("order", `${step}-backoff`)).toMatchObject({
        // The old chart retries the other steps itself, so they cannot wait at a gate.
        shownStatus: ["lines", "ship", "mail"].includes(step) ? "retrying" : "paused",
        step,
      });
  }, 120_000);
});

describe("editing a deployed defineSaga", () => {
  const event = { event: "NEW_CARD" };
  const OPTIONS: Readonly<Record<string, object>> = {
    plain: {},
    refusal: { continueOn: "refusal" },
    anyError: { continueOn: "any-error" },
    two: { rounds: 2 },
    three: { rounds: 3 },
    notifies: { rounds: 2, between: { notify: nothing } },
    waits: { rounds: 2, between: event },
    waitsBriefly: { rounds: 2, between: { ...event, timeoutMs: 60 * MINUTE_MS } },
    waitsForOther: { rounds: 2, between: { event: "OTHER" } },
    both: { rounds: 2, between: { ...event, notify: nothing } },
    pauses: { rounds: 2, between: { timeoutMs: 1_000 } },
    goesOn: { rounds: 2, between: { ...event, timeoutMs: 60 * MINUTE_MS, onTimeout: "continue" } },
  };

  /** The edits after which the code still fits the running instances. */
  const HARMLESS: Readonly<Record<string, readonly string[]>> = {
    plain: Object.keys(OPTIONS),
    two: ["three", "notifies", "pauses"],
    three: ["two", "notifies", "pauses"],
    waits: ["waitsBriefly", "both", "goesOn"],
    waitsBriefly: ["waits", "both", "goesOn"],
  };

  /** The first card is declined. Its code reports what its own options rule out. */
  function orderOf(name: string, misuses: string[] = [], publishResults: string[] = []) {
    const { rounds, between, continueOn } = Object(OPTIONS[name]);
    const charge = async ({ idempotencyKey, round, received }: Record<string, unknown>) => {
      const isFirst = `${idempotencyKey}`.endsWith("/1");
      if (rounds && round === undefined) misuses.push("no round");
      if (!rounds && !isFirst) misuses.push("repeated");
      if (!isFirst && Boolean(received) !== Boolean(between?.event)) misuses.push("received");
      if (isFirst) throw new NonRetryableError("declined");
    };
    return defineSaga("order", { publishResults })
      .waitFor("start", { event: "START_NOW" })
      .step("charge", { invoke: charge, ...OPTIONS[name] } as never)
      .step("ship", {
        async invoke({ context }) {
          if (!continueOn && !("charge" in context.results)) misuses.push("shipped unpaid");
        },
      })
      .machine();
  }

  const verdictOf = (before: MachineDefinition, after: MachineDefinition) =>
    objections(after, deploy(before));

  it.each(Object.keys(OPTIONS))(
    "project check passes only the harmless changes from '%s', and an order then finishes",
    async (was) => {
      for (const now of Object.keys(OPTIONS)) {
        const misuses: string[] = [];
        const old = deploy(orderOf(was));
        await old.client.start("order", "o-1");
        await old.runUntilQuiet();
        const { problem, risk, warning } = objections(orderOf(now), old);
        const isHarmless = was === now || HARMLESS[was]?.includes(now) === true;
        expect([now, (problem ?? risk) === undefined]).toEqual([now, isHarmless]);
        if (!isHarmless) continue;
        const { client, advance } = deploy(orderOf(now, misuses), old);
        await client.send("order", "o-1", { type: "START_NOW" });
        await advance(0);
        const awaited = Object(OPTIONS[now]).between?.event;
        if (awaited) await client.send("order", "o-1", { type: awaited });
        await advance(MINUTE_MS);
        const status = (await client.get("order", "o-1"))?.status;
        expect([now, status, ...misuses]).toEqual([now, "done"]);
        const differsInTimeout = [was, now].sort().join() === "waits,waitsBriefly";
        expect([now, warning === undefined]).toEqual([now, was === now || differsInTimeout]);
      }
    },
    120_000,
  );

  it.each([
    ["pauses", "two", "sagaKeepReceived"],
    ["pauses", "goesOn", "has gained or lost 'between.event'"],
    ["goesOn", "waitsBriefly", "sagaKeepReceived"],
    ["waitsBriefly", "goesOn", "without the change to 'between' of step 'charge'"],
  ])("project check explains the change from '%s' to '%s'", (was, now, text) => {
    expect(Object.values(verdictOf(orderOf(was), orderOf(now))).join()).toContain(text);
  });

  it("project check warns of a change to publishResults, but not of its order", () => {
    const publishing = (...names: string[]) => orderOf("plain", [], names);
    expect(verdictOf(publishing(), publishing("ship"))).toEqual({
      warning: expect.stringContaining("without the change to 'publishResults'"),
    });
    expect(verdictOf(publishing("ship", "charge"), publishing("charge", "ship"))).toEqual({});
  });

  it("holds the instances if the saga returns to sagaBuilder, whose end event has every result", () => {
    const [before, after] = [defineSaga("order"), sagaBuilder("order")].map((saga) =>
      saga.step("ship", { invoke: nothing }).machine(),
    );
    expect(verdictOf(before as MachineDefinition, after as MachineDefinition).problem).toContain(
      "under 'previous'",
    );
  });
});
