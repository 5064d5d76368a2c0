import { EventEmitter } from "node:events";
import { describe, expect, it } from "vitest";
import { InvalidConfigError, StoreUnavailableError } from "../../kernel/errors.ts";
import { readGolden } from "../../testing/fixtures/golden.ts";
import { until } from "../../testing/fixtures/outbox/queue-bench.ts";
import { relayBench } from "../../testing/fixtures/outbox/relay-bench.ts";
import { ORDERED_RETRY_RELAY } from "../presets.ts";
import { stopOnSignals } from "../stop-on-signals.ts";
import type { RelayRound } from "./relay-hooks.ts";
import type { PublishMessage } from "./relay-round.ts";
import { type RelaySettings, relaySettingsOf, worstCaseRoundMs } from "./relay-settings.ts";

const POLL = { minMs: 50, maxMs: 200, factor: 2 };

/** A relay on a manual clock, with a record of its rounds. */
function running(options: Partial<Parameters<ReturnType<typeof relayBench>["relay"]>[0]> = {}) {
  const bench = relayBench();
  const rounds: RelayRound[] = [];
  const relay = bench.relay({
    poll: POLL,
    batchSize: 3,
    hooks: { onRound: (round) => void rounds.push(round) },
    ...options,
  });
  let claims = 0;
  const { claim } = bench.outbox.storage;
  bench.outbox.storage.claim = (request) => {
    claims += 1;
    return claim(request);
  };
  return { ...bench, one: relay, rounds, claims: () => claims };
}

describe("a running relay", () => {
  it("polls immediately after a full batch, soon after a partial batch, and backs off while idle [RLY-14] [RLY-10]", async () => {
    const { one, add, clock, claims, rounds } = running();
    add([1, 2, 3, 4, 5, 6, 7]);
    one.start();
    await until(() => rounds.length === 3);
    expect(rounds.map(({ claimed }) => claimed)).toEqual([3, 3, 1]);
    const waits: number[] = [];
    for (let look = 0; look < 5; look += 1) {
      await until(() => clock.waitingTimers() === 1);
      const before = claims();
      const from = clock.now().getTime();
      const due = clock.nextDueAt()?.getTime() ?? 0;
      waits.push(due - from);
      clock.advance(due - from);
      await until(() => claims() > before);
    }
    expect(waits).toEqual([50, 50, 100, 200, 200]);
    await one.stop();
  });

  it("polls immediately when `wake` is called, even if the call comes before the relay starts waiting [RLY-14]", async () => {
    const { one, add, clock, claims, published } = running();
    one.start();
    await until(() => clock.waitingTimers() === 1);
    add(["x"]);
    one.wake();
    await until(() => published.length === 1);
    await until(() => clock.waitingTimers() === 1);
    const before = claims();
    one.wake();
    one.wake();
    await until(() => claims() === before + 1 && clock.waitingTimers() === 1);
    await one.stop();
  });

  it("listens for notifications while running, and warns once when it falls back to polling [RLY-12]", async () => {
    const closed: string[] = [];
    let onWake = (): void => undefined;
    const wakeUps = {
      listen: async (wake: () => void) => {
        onWake = wake;
        return { close: async () => void closed.push("closed") };
      },
    };
    const { one, add, clock, published } = running({ wakeUps });
    one.start();
    await until(() => clock.waitingTimers() === 1);
    add(["x"]);
    onWake();
    await until(() => published.length === 1);
    await one.stop();
    expect(closed).toEqual(["closed"]);

    const pollingOnly = running({
      wakeUps: { listen: async () => Promise.reject(new Error("no")) },
    });
    pollingOnly.add(["y"]);
    pollingOnly.one.start();
    await until(
      () => pollingOnly.published.length === 1 && pollingOnly.clock.waitingTimers() === 1,
    );
    expect(pollingOnly.lines.filter(({ level }) => level === "warn")).toHaveLength(1);
    await pollingOnly.one.stop();
  });

  it("ignores `wake` while backing off after a store failure, and then resumes publishing [RLY-19]", async () => {
    const { one, add, clock, outbox, published, lines } = running();
    const { claim } = outbox.storage;
    outbox.storage.claim = async () => {
      outbox.storage.claim = claim;
      throw new StoreUnavailableError("claim messages");
    };
    add(["x"]);
    one.start();
    await until(() => clock.waitingTimers() === 1);
    one.wake();
    expect(published).toEqual([]);
    expect(lines).toContainEqual(expect.objectContaining({ message: "a relay's round failed" }));
    clock.advance(1_000);
    await until(() => published.length === 1);
    await one.stop();
  });

  it("stops immediately when stopped during a backoff after a failure [RLY-19]", async () => {
    const { one, outbox, clock } = running();
    outbox.storage.claim = async () => Promise.reject(new Error("down"));
    one.start();
    await until(() => clock.waitingTimers() === 1);
    await one.stop();
    expect(clock.waitingTimers()).toBe(0);
  });

  it("finishes its current batch on stop and claims no more; stop is idempotent [RLY-15] [RLY-17]", async () => {
    let finish: (() => void) | undefined;
    const published: unknown[] = [];
    const publish: PublishMessage<unknown> = async ({ body }) => {
      if (body === 1)
        await new Promise<void>((resolve) => {
          finish = resolve;
        });
      published.push(body);
    };
    const { one, add, outbox } = running({ publish, concurrency: 1 });
    add([1, 2, 3, 4, 5]);
    one.start();
    await until(() => outbox.rows().some(({ token }) => token !== undefined));
    await until(() => finish !== undefined);
    const stopped = one.stop();
    finish?.();
    await Promise.all([stopped, one.stop()]);
    expect(published).toEqual([1, 2, 3]);
    expect(outbox.rows().filter(({ status }) => status === "pending")).toHaveLength(2);
  });

  it("completes published messages and releases the rest when the stop deadline passes [RLY-16]", async () => {
    const aborted: unknown[] = [];
    const publish: PublishMessage<unknown> = async ({ body }, { signal }) => {
      if (body === 1) return;
      await new Promise(() => signal.addEventListener("abort", () => aborted.push(body)));
    };
    const { one, add, clock, outbox } = running({ publish, concurrency: 1 });
    add([1, 2, 3]);
    one.start();
    await until(() => clock.waitingTimers() === 2 && outbox.rows()[0]?.token !== undefined);
    for (let tick = 0; tick < 20; tick += 1) await Promise.resolve();
    const stopped = one.stop(400);
    clock.advance(400);
    await stopped;
    expect(aborted).toEqual([2]);
    expect(outbox.rows().map(({ status, deliveries }) => [status, deliveries])).toEqual([
      ["delivered", 1],
      ["pending", 0],
      ["pending", 0],
    ]);
  });

  it("stops gracefully on the first termination signal and aborts on the second, without removing other signal listeners [RLY-15] [LIM-25]", async () => {
    const source = new EventEmitter();
    const others: string[] = [];
    source.on("SIGTERM", () => others.push("heard"));
    const publish: PublishMessage<unknown> = () => new Promise(() => undefined);
    const { one, add, clock, outbox } = running({ publish });
    add([1]);
    one.start();
    stopOnSignals(source, one);
    await until(() => clock.waitingTimers() === 2);
    source.emit("SIGTERM");
    for (let tick = 0; tick < 20; tick += 1) await Promise.resolve();
    expect(outbox.rows()[0]?.token).toBeDefined();
    source.emit("SIGINT");
    clock.advance(0);
    await one.stop();

    expect(outbox.rows()[0]).toMatchObject({ status: "pending", token: undefined });
    await until(() => source.listenerCount("SIGINT") === 0);
    expect(source.listenerCount("SIGTERM")).toBe(1);
    expect(others).toEqual(["heard"]);
  });

  it("publishes all due messages when drain() is called [RLY-17]", async () => {
    const { one, add, published } = running();
    add([1, 2, 3, 4, 5, 6, 7]);
    expect(await one.drain()).toBe(7);
    expect(published).toHaveLength(7);
  });

  it("has a unique owner name by default, and is unhealthy when the store fails [RLY-22] [RLY-06]", async () => {
    const { one, relay, outbox } = running();
    expect(one.owner).not.toBe(relay().owner);
    expect(relay({ owner: "pod-1" }).owner).toBe("pod-1");
    expect(await one.isHealthy()).toBe(true);
    outbox.storage.stats = async () => Promise.reject(new Error("down"));
    expect(await one.isHealthy()).toBe(false);
  });

  it.each<[string, Partial<RelaySettings>]>([
    ["batchSize", { batchSize: 0 }],
    ["concurrency", { concurrency: 0 }],
    ["attemptsMax", { attemptsMax: 0 }],
    ["deliveriesMax", { deliveriesMax: 1.5 }],
    ["leaseMs", { leaseMs: 0 }],
    ["publishTimeoutMs", { publishTimeoutMs: 0 }],
    ["storageErrorDelayMs", { storageErrorDelayMs: -1 }],
    ["visibilityDelayMs", { visibilityDelayMs: -1 }],
    ["order", { order: "sometimes" as "loose" }],
    ["onPoison", { onPoison: "panic" as "block" }],
    ["onFailure", { onFailure: "panic" as "stop" }],
    ["poll.minMs", { poll: { minMs: 0, maxMs: 1, factor: 2 } }],
    ["poll.maxMs", { poll: { minMs: 2, maxMs: 1, factor: 2 } }],
    ["poll.factor", { poll: { minMs: 1, maxMs: 1, factor: 0.5 } }],
    ["poll.jitter", { poll: { minMs: 1, maxMs: 1, factor: 1, jitter: 2 } }],
  ])("rejects an invalid %s and names the setting [ERR-04] [RLY-06]", (setting, settings) => {
    expect(() => relaySettingsOf(settings)).toThrow(InvalidConfigError);
    expect(() => relaySettingsOf(settings)).toThrow(setting);
  });

  it.each([
    [{}, 0],
    [{ leaseMs: 31_000 }, 0],
    [{ leaseMs: 29_000 }, 1],
    [{ publishTimeoutMs: 5_001 }, 1],
  ])("warns of its lease only if %j is worse than the defaults [LEA-13]", (settings, warnings) => {
    const { lines, relay } = relayBench();
    relay(settings);
    expect(lines).toHaveLength(warnings);
  });

  it("warns when its settings allow a batch to take longer than the lease [LEA-13] [OPS-03]", () => {
    const { config_warns: warns, config_defaults: fine } = readGolden<{
      readonly config_warns: Readonly<Record<string, number>>;
      readonly config_defaults: Readonly<Record<string, number>>;
    }>("txoutbox_vectors");
    const { lines, relay } = relayBench();
    const settings = {
      batchSize: warns.batch_size ?? 0,
      concurrency: warns.concurrency ?? 0,
      publishTimeoutMs: (warns.publish_timeout_s ?? 0) * 1_000,
      leaseMs: (warns.lease_s ?? 0) * 1_000,
    };
    relay(settings);
    expect(worstCaseRoundMs(settings)).toBe((warns.worst_case_round_s ?? 0) * 1_000);
    expect(lines).toMatchObject([{ level: "warn" }]);

    relay(ORDERED_RETRY_RELAY);
    expect(worstCaseRoundMs(ORDERED_RETRY_RELAY)).toBe((fine.worst_case_round_s ?? 0) * 1_000);
    expect(lines).toHaveLength(1);
  });
});
