import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { LiveFilter, LiveNotification } from "@/server/live/live-filter.ts";
import { createLiveConnection } from "./live-connection.ts";

interface Stream {
  readonly filter: LiveFilter;
  readonly lastEventId: string | undefined;
  readonly say: (id: string, notification: Partial<LiveNotification>) => void;
  readonly lose: () => void;
  readonly refuse: () => void;
  open: boolean;
}

const NOTHING: LiveNotification = {
  everything: false,
  again: false,
  resync: false,
  instances: [],
  anyInstance: false,
  correlations: [],
  anyCorrelation: false,
  commands: [],
  deadLetters: false,
  audit: false,
  workers: false,
};

/** A fake tRPC client whose subscriptions the test controls. */
function fakeClient() {
  const streams: Stream[] = [];
  const subscribe = (
    input: { filter: LiveFilter; lastEventId?: string },
    on: {
      onData: (event: { id: string; data: LiveNotification }) => void;
      onConnectionStateChange: (event: { state: string; error: Error | null }) => void;
      onError: (error: Error) => void;
    },
  ) => {
    const stream: Stream = {
      ...input,
      lastEventId: input.lastEventId,
      say: (id, notification) => on.onData({ id, data: { ...NOTHING, ...notification } }),
      lose: () => on.onConnectionStateChange({ state: "connecting", error: new Error("lost") }),
      refuse: () => on.onError(new Error("refused")),
      open: true,
    };
    streams.push(stream);
    return {
      unsubscribe: () => {
        stream.open = false;
      },
    };
  };
  const client = { live: { changes: { subscribe } } } as never;
  return { streams, connection: createLiveConnection(client) };
}

function last(streams: readonly Stream[]): Stream {
  const stream = streams.at(-1);
  if (!stream) throw new Error("no stream was opened");
  return stream;
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());
const settle = () => vi.advanceTimersByTime(100);

describe("createLiveConnection", () => {
  it("opens one stream for all watchers, and notifies only the affected ones", () => {
    const { streams, connection } = fakeClient();
    const onInstance = vi.fn();
    const onLetters = vi.fn();
    connection.watch({ filter: { instances: ["fulfil/order-42"] }, onChange: onInstance });
    connection.watch({ filter: { deadLetters: true }, onChange: onLetters });
    settle();
    expect(streams).toHaveLength(1);
    expect(streams[0]?.filter).toMatchObject({ instances: ["fulfil/order-42"], deadLetters: true });

    last(streams).say("e.1", { instances: ["fulfil/order-42"] });
    expect(onInstance).toHaveBeenCalledTimes(1);
    expect(onLetters).not.toHaveBeenCalled();
    expect(connection.state()).toBe("live");
  });

  it("resumes from the last event id when the filter changes", () => {
    const { streams, connection } = fakeClient();
    const leave = connection.watch({ filter: { instances: ["a/1"] }, onChange: vi.fn() });
    settle();
    last(streams).say("e.7", {});
    leave();
    connection.watch({ filter: { instances: ["a/2"] }, onChange: vi.fn() });
    settle();
    expect(streams.map(({ open }) => open)).toEqual([false, true]);
    expect(last(streams)).toMatchObject({ lastEventId: "e.7", filter: { instances: ["a/2"] } });
  });

  it("notifies a watcher once when its instance is added to the stream's filter", () => {
    const { streams, connection } = fakeClient();
    connection.watch({ filter: { audit: true }, onChange: vi.fn() });
    settle();
    last(streams).say("e.7", {});
    const onChange = vi.fn();
    connection.watch({ filter: { instances: ["a/2"] }, onChange });
    settle();
    last(streams).say("e.7", {});
    last(streams).say("e.8", { again: true });
    expect(onChange).toHaveBeenCalledTimes(1);
  });

  it("keeps its stream when a page remounts with the same filter", () => {
    const { streams, connection } = fakeClient();
    const leave = connection.watch({ filter: { audit: true }, onChange: vi.fn() });
    settle();
    leave();
    connection.watch({ filter: { audit: true }, onChange: vi.fn() });
    settle();
    expect(streams).toHaveLength(1);
  });

  it("buffers changes while paused, and notifies each watcher once on resume", () => {
    const { streams, connection } = fakeClient();
    const onState = vi.fn();
    const onAudit = vi.fn();
    const onInstance = vi.fn();
    connection.onState(onState);
    connection.watch({ filter: { audit: true }, onChange: onAudit });
    connection.watch({ filter: { instances: ["a/1"] }, onChange: onInstance });
    settle();
    last(streams).say("e.3", {});
    onInstance.mockClear(); // ignore the call caused by the new stream's resync
    connection.pause();
    expect(connection.state()).toBe("paused");
    expect(connection.waiting()).toEqual([]);
    last(streams).say("e.4", { again: true });
    expect(connection.waiting()).toEqual([]); // `again` only asks for a refetch, so no change is listed
    last(streams).say("e.5", { audit: true });
    last(streams).say("e.6", { audit: true, instances: ["a/1"] });
    expect(connection.waiting()).toEqual(["instances", "audit"]);
    expect(connection.waiting()).toBe(connection.waiting());
    expect(onAudit).not.toHaveBeenCalled();

    onState.mockClear();
    connection.resume();
    expect(connection.state()).toBe("live");
    expect(connection.waiting()).toEqual([]);
    expect(onState).toHaveBeenCalledTimes(1);
    expect(onAudit).toHaveBeenCalledTimes(1);
    expect(onInstance).toHaveBeenCalledTimes(1);
    last(streams).say("e.7", { audit: true });
    expect(onAudit).toHaveBeenCalledTimes(2);
  });

  it("misses no change if the stream is lost while paused", () => {
    const { streams, connection } = fakeClient();
    const onAudit = vi.fn();
    connection.watch({ filter: { audit: true }, onChange: onAudit });
    settle();
    last(streams).say("e.3", {});
    connection.pause();
    last(streams).refuse();
    expect(connection.state()).toBe("paused");
    vi.advanceTimersByTime(4_000);
    expect(last(streams)).toMatchObject({ open: true, lastEventId: "e.3" });
    last(streams).say("e.9", { audit: true });
    expect(onAudit).not.toHaveBeenCalled();
    connection.resume();
    expect(onAudit).toHaveBeenCalledTimes(1);
  });

  it.each([
    ["hidden", "connecting"],
    ["crowded", "stale"],
  ] as const)("has no stream and is not live while the tab is %s", (access, state) => {
    const { streams, connection } = fakeClient();
    connection.watch({ filter: { audit: true }, onChange: vi.fn() });
    settle();
    last(streams).say("e.1", {});
    connection.setAccess(access);
    expect(last(streams).open).toBe(false);
    connection.watch({ filter: { workers: true }, onChange: vi.fn() });
    settle();
    expect(streams).toHaveLength(1);
    expect(connection.state()).toBe(state);
    connection.setAccess("allowed");
    settle();
    expect(last(streams)).toMatchObject({ open: true, lastEventId: "e.1" });
  });

  it("reports the state 'stale' while disconnected, and 'live' after reconnecting", () => {
    const { streams, connection } = fakeClient();
    const onState = vi.fn();
    connection.onState(onState);
    connection.watch({ filter: { audit: true }, onChange: vi.fn() });
    settle();
    last(streams).lose();
    expect(connection.state()).toBe("stale");
    last(streams).say("e.1", {});
    expect(connection.state()).toBe("live");
    expect(onState).toHaveBeenCalledTimes(2);
  });

  it("opens its stream again after the server refused it", () => {
    const { streams, connection } = fakeClient();
    connection.watch({ filter: { audit: true }, onChange: vi.fn() });
    settle();
    last(streams).say("e.1", {});
    last(streams).refuse();
    expect(connection.state()).toBe("stale");
    vi.advanceTimersByTime(4_000);
    expect(streams).toHaveLength(2);
    expect(last(streams).lastEventId).toBe("e.1");
  });
});
