import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { fingerprintOf } from "../../../packages/core/src/inbox/fingerprint.ts";
import { StoreUnavailableError } from "../../../packages/core/src/kernel/errors.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { ANY_WAIT_MS, command, counterEngine, counterProject, seenBy } from "./counter.ts";

const DAY_MS = 24 * 60 * 60 * 1_000;

describe("the inbox", () => {
  it("identifies an envelope by its id and source [INB-04] [SEC-03]", async () => {
    const engine = counterEngine();
    await engine.handle(command("ADD", 1, "k", { id: "e-1", source: "/one" }));
    const other = command("ADD", 1, "k", { id: "e-1", source: "/another" });
    expect(await engine.handle(other)).toBe("processed");
    expect(await engine.handle(other)).toBe("duplicate");
    expect(await seenBy(engine)).toEqual([1, 1]);
  });

  it("still detects duplicates when the source or subject contains special characters [INB-05]", async () => {
    const engine = counterEngine();
    const close = command("CLOSE", 1, "a/b", { source: "https://shop.example/orders/100%" });
    await engine.handle(close);
    expect(await engine.handle(close)).toBe("duplicate");
  });

  it("keeps the original receipt unchanged on a redelivery [INB-01]", async () => {
    const engine = counterEngine();
    const first = command("ADD", 1);
    await engine.handle(first);
    const written = engine.database.receipts.rows();
    await engine.handle(command("ADD", 2));
    await engine.advance(DAY_MS);
    expect(await engine.handle(first)).toBe("duplicate");
    expect(engine.database.receipts.rows()).toEqual(expect.arrayContaining(written));
    expect(written).toMatchObject([
      { key: first.id, result: '{"revision":1,"states":["open"],"event":"ADD"}' },
    ]);
  });

  it("detects a duplicate of any earlier message, not only of the most recent one [INB-22]", async () => {
    const engine = counterEngine();
    const old = command("ADD", 0);
    await engine.publish("in", old, ...[1, 2, 3].map((n) => command("ADD", n)));
    await engine.runUntilQuiet();
    expect(await engine.handle(old)).toBe("duplicate");
    expect(await seenBy(engine)).toEqual([0, 1, 2, 3]);
  });

  it("keeps deduplication receipts for the machine's receiptTtlMs, or forever if that is null [INB-10]", async () => {
    const hour = counterEngine({ receiptTtlMs: DAY_MS / 24 });
    const forEver = counterEngine({ receiptTtlMs: null });
    const envelope = command("ADD", 1);
    for (const engine of [hour, forEver]) {
      await engine.handle(envelope);
      await engine.advance(DAY_MS / 24 - 1);
      expect(await engine.handle(envelope)).toBe("duplicate");
    }
    await hour.advance(1);
    await forEver.advance(4_000 * DAY_MS);
    expect(await hour.handle(envelope)).toBe("processed");
    expect(await forEver.handle(envelope)).toBe("duplicate");
  });

  it.each([0, -1, 1.5, Number.NaN, Number.POSITIVE_INFINITY, true, "7d"])(
    "rejects %s as receiptTtlMs [INB-10]",
    (receiptTtlMs) => {
      expect(() => counterProject({ receiptTtlMs: receiptTtlMs as number })).toThrow(
        "machines[0].receiptTtlMs must be an integer of at least 1",
      );
    },
  );

  it("by default remembers an id for as long as its instance runs [INB-10]", async () => {
    const engine = counterEngine();
    const envelope = command("ADD", 1);
    await engine.handle(envelope);
    await engine.advance(400 * DAY_MS);
    expect(await engine.handle(envelope)).toBe("duplicate");
    expect(await seenBy(engine)).toEqual([1]);
  });

  it("keeps the receipt of a custom dedupKey for seven days by default [INB-10]", async () => {
    const engine = counterEngine({ dedupKey: () => "weekly" });
    const envelope = command("ADD", 1);
    await engine.handle(envelope);
    await engine.advance(7 * DAY_MS - 1);
    expect(await engine.handle(envelope)).toBe("duplicate");
    await engine.advance(1);
    expect(await engine.handle(envelope)).toBe("processed");
    expect(await seenBy(engine)).toEqual([1, 1]);
  });

  it("detects a duplicate even if its receipt's result is corrupt [INB-13]", async () => {
    const engine = counterEngine();
    const envelope = command("ADD", 1);
    await engine.handle(envelope);
    const [row] = engine.database.receipts.rows();
    if (row === undefined) throw new Error("no receipt");
    engine.database.receipts.put(`${row.scope}\0${row.key}`, { ...row, result: "{broken" });
    expect(await engine.handle(envelope)).toBe("duplicate");
  });

  it("still detects duplicates of successful envelopes when another envelope in their batch failed [INB-16] [OBX-16]", async () => {
    const engine = counterEngine();
    const good = ["a", "b", "c"].map((subject) => command("ADD", 1, subject));
    await engine.publish("in", ...good, command("POISON", 1, "bad"));
    await engine.runOnce();
    await engine.publish("in", ...good);
    expect(await engine.runOnce()).toMatchObject({ processed: 0, duplicates: 3 });
  });

  it("processes an envelope once when two workers race for it [DSP-17] [INB-08]", async () => {
    const project = counterProject();
    const first = createMemoryEngine(project, { workerId: "first" });
    const second = createMemoryEngine(project, {
      workerId: "second",
      clock: first.clock,
      database: first.database,
    });
    const envelope = command("ADD", 1);
    await first.publish("in", envelope, envelope);

    const results = await Promise.all([first.runUntilQuiet(), second.runUntilQuiet()]);

    const processed = results.reduce((sum, result) => sum + result.processed, 0);
    expect(processed).toBe(1);
    expect(await seenBy(first)).toEqual([1]);
  });

  it("deduplicates a republished event by its causation id, if the machine opts in [INB-17]", async () => {
    const engine = counterEngine({ dedupKey: "causationid" });
    await engine.handle(command("ADD", 1, "k", { causationid: "payment-9" }));
    const republished = command("ADD", 1, "k", { causationid: "payment-9" });
    expect(await engine.handle(republished)).toBe("duplicate");
    expect(await engine.handle(command("ADD", 1, "k"))).toBe("processed");
  });

  it("does not treat two events with empty causation ids as duplicates when deduplicating by causation id [INB-17]", async () => {
    const engine = counterEngine({ dedupKey: "causationid" });
    await engine.handle(command("ADD", 1, "k", { causationid: "" }));
    expect(await engine.handle(command("ADD", 2, "k", { causationid: "" }))).toBe("processed");
  });

  it.each<[string, unknown]>([
    ["empty", ""],
    ["longer than an id may be", "x".repeat(1_025)],
    ["not printable", "a\u0000b"],
    ["half a character", "\ud83d"],
    ["no text", 17],
  ])(
    "rejects a deduplication key that is %s, without blocking other subjects [INB-06]",
    async (_what, key) => {
      const engine = counterEngine({
        dedupKey: ({ id, subject }) => (subject === "bad" ? (key as string) : id),
      });
      await engine.publish("in", command("ADD", 1, "bad"), command("ADD", 1, "good"));
      await engine.advance(ANY_WAIT_MS);
      expect(await seenBy(engine, "good")).toEqual([1]);
      expect(await seenBy(engine, "bad")).toBeUndefined();
      expect(await engine.openLetters()).toMatchObject([
        {
          subject: "bad",
          reason: "max_attempts",
          errors: Array(3).fill({ name: "InvalidDedupKeyError" }),
        },
      ]);
    },
  );

  it("accepts any deduplication key that would be a valid event id [INB-06]", async () => {
    const longest = "é".repeat(1_024);
    const engine = counterEngine({ dedupKey: () => longest });
    expect(await engine.handle(command("ADD", 1))).toBe("processed");
    expect(await engine.handle(command("ADD", 1))).toBe("duplicate");
  });

  it("does not deduplicate an envelope for which dedupKey returns undefined [DSP-25] [INB-02] [TRB-11]", async () => {
    const engine = counterEngine({ dedupKey: () => undefined });
    const envelope = command("ADD", 1);
    await engine.handle(envelope);
    expect(await engine.handle(envelope)).toBe("processed");
    expect(await seenBy(engine)).toEqual([1, 1]);
  });

  it("fails an envelope for which dedupKey throws, without blocking other subjects [DSP-18] [TRB-06]", async () => {
    const engine = counterEngine({
      attemptsMax: 2,
      dedupKey: ({ id, subject }) => {
        if (subject === "bad") throw new Error("no key for it");
        return id;
      },
    });
    for (const n of [0, 1, 2]) {
      await engine.publish("in", command("ADD", n, "good"), command("ADD", n, "bad"));
    }

    await engine.advance(ANY_WAIT_MS);

    expect(await seenBy(engine, "good")).toEqual([0, 1, 2]);
    const letters = await engine.openLetters();
    expect(letters.map(({ subject, reason, attempts }) => [subject, reason, attempts])).toEqual(
      Array.from({ length: 3 }, () => ["bad", "max_attempts", 2]),
    );
    expect(await engine.inspect.deliveries()).toEqual([]);
  });

  it("commits the receipt and the instance's snapshot together, no matter which write a crash interrupts [INB-12] [INB-18]", async () => {
    for (let crashesAt = 1; crashesAt < 100; crashesAt += 1) {
      let writes = 0;
      let isArmed = false;
      const engine = counterEngine(
        {},
        {
          onWrite: () => {
            writes += isArmed ? 1 : 0;
            if (isArmed && writes >= crashesAt) throw new StoreUnavailableError("write");
          },
        },
      );
      const close = command("CLOSE");
      await engine.publish("in", close);
      isArmed = true;
      await engine.runOnce().catch(() => undefined);
      isArmed = false;

      const isSaved = (await engine.findInstance("counter", "k")) !== undefined;
      expect(engine.database.receipts.rows()).toHaveLength(isSaved ? 1 : 0);
      const published = (await engine.inspect.events()).filter(({ type }) => type !== close.type);
      expect(published).toHaveLength(isSaved ? 1 : 0);
      await engine.advance(ANY_WAIT_MS);
      expect(await engine.handle(close)).toBe("duplicate");
      expect(await engine.findInstance("counter", "k")).toMatchObject({ revision: 1 });
      if (writes < crashesAt) return; // a crash has been simulated at every write
    }
    throw new Error("more writes than expected");
  });

  it("writes the receipt even if receipts were purged while the event was being handled [INB-14]", async () => {
    const engine = counterEngine(
      {},
      {
        wrapStores: (stores) => ({
          ...stores,
          lanes: {
            ...stores.lanes,
            commit: async (commits) => {
              for (const { scope, key } of engine.database.receipts.rows()) {
                engine.database.receipts.remove(`${scope}\0${key}`);
              }
              return stores.lanes.commit(commits);
            },
          },
        }),
      },
    );
    await engine.handle(command("ADD", 1, "k", { id: "e-1" }));
    const again = command("ADD", 2, "k", { id: "e-2" });
    await engine.handle(again);
    const rows = engine.database.receipts.rows();
    expect(rows).toMatchObject([
      { key: "e-2", fingerprint: fingerprintOf({ type: "ADD", payload: { n: 2 } }) },
    ]);
    expect(await engine.handle(again)).toBe("duplicate");
  });

  it("stores an envelope's attempt count, so that the count survives an engine restart", async () => {
    const project = counterProject();
    const first = createMemoryEngine(project);
    await first.handle(command("POISON"));
    for (let restarts = 0; restarts < 2; restarts += 1) {
      first.clock.advance(ANY_WAIT_MS);
      const { clock, database } = first;
      await createMemoryEngine(project, { clock, database }).runOnce();
    }
    expect(await first.openLetters()).toMatchObject([{ reason: "max_attempts", attempts: 3 }]);
  });
});

describe("a timer", () => {
  it("is not reset by an event that leaves the state unchanged, and is set again when its state is re-entered [INB-21]", async () => {
    const engine = createMemoryEngine(
      defineProject({
        name: "reminders",
        topics: ["in", "events"],
        machines: [
          {
            chart: {
              id: "reminder",
              initial: "idle",
              states: {
                idle: { on: { REMIND: "waiting" } },
                waiting: { after: { 60000: "idle" } },
              },
            },
            logic: {},
          },
        ],
        routes: [{ topic: "in", type: "remind", machine: "reminder", event: "REMIND" }],
      }),
    );
    const remind = () => createEnvelope({ type: "remind", source: "/me", subject: "me", data: {} });
    await engine.handle(remind());
    const [set, ...others] = await engine.inspect.timers();
    expect(others).toEqual([]);
    await engine.advance(20_000);
    expect(await engine.handle(remind())).toBe("processed");
    expect(await engine.inspect.timers()).toEqual([set]);

    await engine.advance(40_000);
    expect(await engine.inspect.timers()).toEqual([]);
    await engine.handle(remind());
    expect(await engine.inspect.timers()).toMatchObject([{ ref: set?.ref, revision: 4 }]);
  });
});
