import { describe, expect, it } from "vitest";
import { assign } from "xstate";
import type { BatchResult } from "../../../packages/core/src/dispatcher/batches/batch-result.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { JsonValue } from "../../../packages/core/src/kernel/json.ts";
import type { ReplayReport } from "../../../packages/core/src/operations/letters/replay-report.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import {
  createMemoryEngine,
  type MemoryEngine,
  type MemoryEngineOptions,
} from "../../../packages/core/src/testing/kit/memory-engine.ts";

/**
 * Failure switches: `stampIsLost` makes the stamp action throw, and `courierIsAway` makes the relay fail. The signing
 * service always fails.
 */
const desk = { stampIsLost: false, courierIsAway: true };

const PROJECT = defineProject({
  name: "office",
  topics: ["in", { name: "events", onUnknown: "ignore" }],
  routes: ["STAMP", "SIGN", "CLOSE"].map((event) => ({
    topic: "in",
    machine: "desk",
    event,
    type: `paper.${event.toLowerCase()}`,
  })),
  relays: [
    {
      name: "courier",
      topic: "events",
      attemptsMax: 2,
      publish: async () => {
        if (desk.courierIsAway) throw new Error("the courier is away");
      },
    },
  ],
  machines: [
    {
      chart: {
        id: "desk",
        version: "3",
        initial: "open",
        context: { stamps: 0, pin: "" },
        states: {
          open: {
            on: {
              STAMP: {
                actions: ["stamp"],
                meta: { publish: { type: "paper.stamped", data: ["stamps"] } },
              },
              SIGN: { target: "signing", actions: ["keepPin"] },
              CLOSE: "closed",
            },
          },
          signing: { invoke: { id: "sign", src: "sign", onDone: "open", onError: "lost" } },
          lost: { tags: ["dead-letter"] },
          closed: { type: "final" },
        },
      },
      attemptsMax: 2,
      services: { sign: { attemptsMax: 2, backoffMs: 10 } },
      logic: {
        actions: {
          stamp: assign({
            stamps: ({ context }) => {
              if (desk.stampIsLost) throw new Error("the stamp is lost");
              return context.stamps + 1;
            },
          }),
          keepPin: assign({ pin: ({ event }) => event.payload.pin }),
        },
        services: {
          sign: async () => {
            throw new Error("nobody signs with pin 7788");
          },
        },
      },
    },
  ],
});

const paper = (
  what: string,
  data: JsonValue = {},
  fields: { id?: string; subject?: string } = {},
) => createEnvelope({ type: `paper.${what}`, source: "/clerk", subject: "p-1", data, ...fields });

const HOUR_MS = 3_600_000;

function office(options: MemoryEngineOptions = {}): MemoryEngine {
  desk.stampIsLost = false;
  desk.courierIsAway = true;
  return createMemoryEngine(PROJECT, options);
}

async function createDeadLetter(engine: MemoryEngine, id = "e-1"): Promise<string> {
  desk.stampIsLost = true;
  await engine.publish("in", paper("stamp", { n: 1 }, { id }));
  await engine.advance(HOUR_MS);
  desk.stampIsLost = false;
  const letter = (await engine.openLetters()).find(({ envelopeId }) => envelopeId === id);
  return letter?.id ?? "";
}

async function requestReplay(
  engine: MemoryEngine,
  letterId: string,
  dryRun: boolean,
  reason?: string,
): Promise<ReplayReport> {
  const id = engine.request({ kind: "replay", letterId, dryRun, ...(reason ? { reason } : {}) });
  await engine.runUntilQuiet();
  return (await engine.inspect.findCommand(id))?.result as unknown as ReplayReport;
}

describe("a dead letter", () => {
  it("has the same fields whether an envelope failed or an instance entered a state tagged dead-letter [DLQ-01] [DLQ-04]", async () => {
    const engine = office();
    await createDeadLetter(engine);
    await engine.publish("in", paper("sign", { pin: "7788" }, { subject: "p-2" }));
    await engine.advance(HOUR_MS);
    const [ofEnvelope, ofState] = (await engine.openLetters()).filter(
      ({ source }) => source !== "relay",
    );
    expect(ofEnvelope).toMatchObject({
      source: "envelope",
      reason: "max_attempts",
      consumer: "desk",
      machineId: "desk",
      machineVersion: "3",
      structureHash: expect.any(String),
      topic: "in",
      eventType: "paper.stamp",
      envelopeId: "e-1",
      attempts: 2,
      envelope: { id: "e-1" },
    });
    expect(ofEnvelope?.errors.map(({ message }) => message)).toEqual([
      "the stamp is lost",
      "the stamp is lost",
    ]);
    // The transition into the dead-letter state is committed first. The dead letter shows the redacted snapshot at that
    // point, and the errors that led there.
    expect(ofState).toMatchObject({
      source: "state",
      reason: "dead_letter_state",
      states: ["lost"],
      snapshot: { context: { pin: "***" } },
    });
    expect(ofState?.errors.map(({ message }) => message)).toEqual([
      "nobody signs with pin ***",
      "nobody signs with pin ***",
    ]);
    expect(await engine.findInstance("desk", "p-2")).toMatchObject({
      states: ["lost"],
      context: { pin: "7788" },
    });
  });

  it("keeps the newest twenty errors, each at most 1,000 characters [DLQ-05]", async () => {
    const stamp = assign(() => {
      throw new Error("the stamp is lost ".repeat(300));
    });
    const machines = PROJECT.machines.map((machine) => ({
      ...machine,
      attemptsMax: 30,
      logic: { ...machine.logic, actions: { ...machine.logic.actions, stamp } },
    }));
    const patient = createMemoryEngine({ ...PROJECT, machines });
    await patient.publish("in", paper("stamp"));
    await patient.advance(100 * HOUR_MS);
    const [letter] = await patient.openLetters();
    expect(letter?.attempts).toBe(30);
    expect(letter?.errors.map(({ attempt }) => attempt)).toEqual(
      Array.from({ length: 20 }, (_e, at) => at + 11),
    );
    expect(letter?.errors.map(({ message }) => message.length)).toEqual(Array(20).fill(1_000));
  });

  it("has one of a fixed set of reasons [DLQ-02] [DLQ-17] [SEC-02]", async () => {
    const engine = office();
    const validData = { n: 1 };
    await engine.handle(paper("stamp", validData, { id: "twice", subject: "p-3" }));
    await engine.handle(paper("close", {}, { subject: "p-4" }));
    const outcomes = [
      await engine.handle(paper("stamp", { n: 2 }, { id: "twice", subject: "p-3" })),
      await engine.handle(paper("eat"), "in"),
      await engine.handle('{"specversion":"1.0","id":""}', "in"),
      await engine.handle(paper("stamp", {}, { subject: "p-4" })),
    ];
    await createDeadLetter(engine);
    expect(outcomes).toEqual([
      "dead_lettered:idempotency_mismatch",
      "dead_lettered:unknown_event",
      "dead_lettered:corrupt",
      "dead_lettered:unused_event",
    ]);
    const reasons = (await engine.openLetters())
      .filter(({ source }) => source === "envelope")
      .map(({ reason }) => reason);
    expect(reasons.sort()).toEqual([
      "corrupt",
      "idempotency_mismatch",
      "max_attempts",
      "unknown_event",
      "unused_event",
    ]);
  });

  it("counts another occurrence, instead of being duplicated, when the same envelope fails again for the same consumer [DLQ-03]", async () => {
    const engine = office();
    const id = await createDeadLetter(engine);
    desk.stampIsLost = true;
    expect(await requestReplay(engine, id, false, "try")).toMatchObject({
      outcome: "dead_lettered",
    });
    const letters = (await engine.openLetters()).filter(({ consumer }) => consumer === "desk");
    expect(letters).toMatchObject([{ id, envelopeId: "e-1", occurrences: 2 }]);
  });

  it("is written in the same transaction that removes the failed delivery, so a write failure neither loses nor duplicates the event [DLQ-16]", async () => {
    // Make the first database write fail, then the second, and so on, until a run finishes without reaching the failing
    // write.
    for (let failing = 1, hasFailed = true; hasFailed; failing += 1) {
      let writes = Number.NEGATIVE_INFINITY;
      const onWrite = () => {
        writes += 1;
        if (writes === failing) throw new Error("the disk is full");
      };
      const engine = office({ onWrite });
      await engine.publish("in", paper("eat", {}, { id: "e-9" }));
      writes = 0;
      await engine.runOnce().catch(() => undefined);
      hasFailed = writes >= failing;
      writes = Number.NEGATIVE_INFINITY;
      const [letters, waiting] = [
        await engine.inspect.letters(),
        await engine.inspect.deliveries(),
      ];
      expect(letters.length + waiting.length, `write ${failing}`).toBe(1);
      if (!hasFailed) expect(letters).toHaveLength(1);
    }
  });

  it("is reported to the onResult hook when it is written [DLQ-15]", async () => {
    const reported: string[] = [];
    const onResult = (result: BatchResult) => {
      const letters = result.kind === "committed" ? (result.plan.commit?.deadLetters ?? []) : [];
      reported.push(...letters.map(({ reason, envelopeId }) => `${reason} ${envelopeId}`));
    };
    const engine = office({ onResult });
    await createDeadLetter(engine);
    expect(reported).toEqual(["max_attempts e-1"]);
  });

  it("is never retried automatically if it comes from a relay [DLQ-18]", async () => {
    const engine = office();
    await engine.handle(paper("stamp"));
    await engine.advance(HOUR_MS);
    desk.courierIsAway = false;
    await engine.advance(24 * HOUR_MS);
    const letters = await engine.openLetters();
    expect(letters).toMatchObject([
      { source: "relay", consumer: "courier", attempts: 2, eventType: "paper.stamped" },
    ]);
    expect(letters[0]?.errors.at(-1)).toMatchObject({ message: "the courier is away" });
    expect(await engine.inspect.deliveries()).toEqual([]);
  });
});

describe("replaying a dead letter", () => {
  it("reports the outcome in a dry run, without changing the dead letter or the audit log [RPL-01] [RPL-02] [AUD-04]", async () => {
    const engine = office();
    const id = await createDeadLetter(engine);
    const report = await requestReplay(engine, id, true);
    expect(report).toMatchObject({
      letterId: id,
      dryRun: true,
      outcome: "processed",
      warnings: [],
      refusals: [],
    });
    expect(await engine.inspect.audit()).toEqual([]);
    expect((await engine.openLetters()).map((letter) => letter.id)).toContain(id);
  });

  it("publishes and relays the resulting events just as normal processing does [RPL-09]", async () => {
    const engine = office();
    const id = await createDeadLetter(engine);
    desk.courierIsAway = false;
    const report = await requestReplay(engine, id, false, "the stamp was found");
    expect(report).toMatchObject({
      outcome: "processed",
      publications: [{ type: "paper.stamped" }],
    });
    const events = (await engine.inspect.events()).map(
      ({ type, direction }) => `${direction} ${type}`,
    );
    expect(events).toEqual(["received paper.stamp", "published paper.stamped"]);
    expect(await engine.inspect.deliveries()).toEqual([]);
  });

  it("keeps the envelope's id, so a second replay is a duplicate [RPL-03]", async () => {
    const engine = office();
    const id = await createDeadLetter(engine);
    await requestReplay(engine, id, false, "once");
    expect(await requestReplay(engine, id, false, "twice")).toMatchObject({ outcome: "duplicate" });
    expect((await engine.findInstance("desk", "p-1"))?.context.stamps).toBe(1);
  });

  it("is refused if no reason is given or the dead letter does not exist, and the latter refusal is audited [RPL-04] [AUD-04]", async () => {
    const engine = office();
    const id = await createDeadLetter(engine);
    expect(() =>
      engine.request({ kind: "replay", letterId: id, dryRun: false, reason: " " }),
    ).toThrow("a reason is required");
    expect(await requestReplay(engine, "nothing", false, "r")).toMatchObject({
      outcome: "refused",
      refusals: ["no dead letter with id 'nothing'"],
    });
    expect((await engine.inspect.audit()).at(-1)).toMatchObject({
      outcome: "refused",
      target: "dead letter nothing",
    });
  });
});
