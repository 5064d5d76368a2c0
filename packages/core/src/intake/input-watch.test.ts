import { afterEach, expect, it, vi } from "vitest";
import { BrokerAddressMissingError, BrokerDeniedError } from "../brokers/errors.ts";
import { PROBE_TIMEOUT_MS, READ_TIMEOUT_MS, watchInput } from "./input-watch.ts";

afterEach(() => vi.useRealTimers());

function scene({ countsImported = false, isPaused = false } = {}) {
  const world = { nowMs: 0, answer: async (): Promise<{ messages?: number }> => ({ messages: 0 }) };
  const watch = watchInput({
    input: { kind: "source", name: "billing", broker: "b", queue: "q", countsImported },
    isPaused,
    inspect: () => world.answer(),
    scrub: (text) => text.replace("hunter2", "***"),
    nowMs: () => world.nowMs,
  });
  const probeAfter = async (ms: number, answer?: Error | { messages?: number }) => {
    world.nowMs += ms;
    if (answer)
      world.answer = async () => (answer instanceof Error ? Promise.reject(answer) : answer);
    await watch.probe();
    return watch.report();
  };
  return { world, watch, probeAfter };
}

it("watchInput keeps reporting a broker input as failing after an empty read if the broker is unresponsive", async () => {
  const { world, watch, probeAfter } = scene();
  watch.worked(0);
  expect(await probeAfter(0)).toMatchObject({ state: "reading", readAgoMs: 0, depth: 0 });
  vi.useFakeTimers();
  world.answer = () => new Promise(() => {});
  const probed = probeAfter(10_000);
  await vi.advanceTimersByTimeAsync(PROBE_TIMEOUT_MS);
  await probed;
  watch.worked(0);
  expect(watch.report()).toMatchObject({
    state: "failing",
    readAgoMs: 10_000,
    caughtUpAgoMs: 10_000,
    depth: undefined,
  });
});

it("watchInput reports no depth from before a read failure, but keeps one that was counted since", async () => {
  const { watch, probeAfter } = scene();
  watch.worked(0);
  expect(await probeAfter(0)).toMatchObject({ state: "reading", depth: 0 });
  watch.failed(new Error("connection closed"));
  expect(watch.report()).toMatchObject({ state: "failing", depth: undefined });
  await probeAfter(1_000, { messages: 7 });
  watch.failed(new Error("connection closed"));
  expect(watch.report()).toMatchObject({ state: "failing", depth: 7 });
});

it("watchInput reports a broker input as failing, with a masked error, while its queue can be inspected but not read", async () => {
  const { watch, probeAfter } = scene();
  expect(await probeAfter(0)).toMatchObject({ state: "unknown", readAgoMs: undefined });
  watch.failed(new Error("refused hunter2\0"));
  expect(await probeAfter(30_000)).toMatchObject({
    state: "failing",
    failingMs: 30_000,
    readAgoMs: undefined,
    error: { message: "refused ***\uFFFD" },
  });
  watch.worked(1);
  expect(watch.report()).toMatchObject({ state: "reading", error: { agoMs: 30_000 } });
});

it("watchInput reports a broker input with a hanging read as failing only if its queue may hold messages", async () => {
  const { probeAfter } = scene();
  expect((await probeAfter(2 * READ_TIMEOUT_MS)).state).toBe("reading");
  expect((await probeAfter(0, { messages: 3 })).state).toBe("failing");
});

it("watchInput reports a broker input as caught up only when its queue has no backlog", async () => {
  const { watch, probeAfter } = scene();
  watch.worked(0);
  expect((await probeAfter(1_000, { messages: 500 })).caughtUpAgoMs).toBeUndefined();
  expect((await probeAfter(1_000, {})).caughtUpAgoMs).toBeUndefined();
  const steady = scene();
  steady.watch.worked(5);
  await steady.probeAfter(0);
  steady.watch.worked(5);
  expect((await steady.probeAfter(1_000)).caughtUpAgoMs).toBe(1_000);
  const keeping = scene({ countsImported: true });
  keeping.watch.worked(0);
  expect((await keeping.probeAfter(1_000, { messages: 500 })).caughtUpAgoMs).toBe(1_500);
});

it("watchInput treats a denied queue inspection as a failure only if inspection was allowed before", async () => {
  const denied = new BrokerDeniedError("b", "no");
  const limited = scene();
  limited.watch.worked(0);
  expect((await limited.probeAfter(0, denied)).state).toBe("reading");
  const rotated = scene();
  rotated.watch.worked(0);
  await rotated.probeAfter(0);
  expect((await rotated.probeAfter(0, denied)).state).toBe("failing");
});

it("watchInput reports a broker input whose queue does not exist as missing, unless the input is paused", async () => {
  const missing = new BrokerAddressMissingError("b", "queue 'q'");
  expect((await scene().probeAfter(0, missing)).state).toBe("missing");
  expect(await scene({ isPaused: true }).probeAfter(0, missing)).toMatchObject({
    state: "paused",
    error: { message: "b: queue 'q' does not exist" },
  });
});

it("watchInput claims no success for a standby, so that it cannot hide the failure of the worker that reads", async () => {
  const { watch, probeAfter } = scene();
  watch.worked(1);
  watch.failed(new Error("down"));
  watch.stoodBy();
  expect(await probeAfter(5_000)).toMatchObject({ state: "unknown", readAgoMs: 5_000 });
  watch.worked(0);
  expect((await probeAfter(0)).state).toBe("reading");
});
