import { describe, expect, it } from "vitest";
import { NO_CHANGE } from "./change.ts";
import { createInstanceWatch } from "./instance-watch.ts";
import { createLiveHub } from "./live-hub.ts";
import { watchChanges } from "./watch-changes.ts";

const moved = (...instancePages: string[]) => ({ ...NO_CHANGE, instancePages });
const instanceWatch = createInstanceWatch({
  readDigests: async (names) => names,
  onChecked() {},
  pauseMs: 0,
});

function watch(hub: ReturnType<typeof createLiveHub>, instances: string[], lastId?: string) {
  const controller = new AbortController();
  const { signal } = controller;
  const hints = watchChanges(hub, {
    filter: { instances },
    instanceWatch,
    lastId,
    signal,
    gatherMs: 0,
  });
  return { hints, stop: () => controller.abort() };
}

async function nextOf<T>(hints: AsyncGenerator<T>): Promise<T> {
  const { value, done } = await hints.next();
  if (done) throw new Error("the stream ended");
  return value;
}

describe("watchChanges", () => {
  it("tells a newly connected browser to refetch, then sends only changes to the instances that it watches", async () => {
    const hub = createLiveHub();
    const { hints } = watch(hub, ["fulfil/order-42"]);
    expect((await nextOf(hints)).hint).toMatchObject({ again: true, everything: false });

    hub.publish(moved("fulfil/order-1"));
    hub.publish(moved("fulfil/order-42", "fulfil/order-43"));
    expect((await nextOf(hints)).hint).toMatchObject({
      everything: false,
      instances: ["fulfil/order-42"],
    });
  });

  it("resumes after the browser's last event id without missing or repeating a change", async () => {
    const hub = createLiveHub();
    const first = watch(hub, ["a/1", "a/2", "a/3"]);
    await nextOf(first.hints);
    hub.publish(moved("a/1"));
    const { id } = await nextOf(first.hints);
    first.stop();
    hub.publish(moved("a/2"));

    const second = watch(hub, ["a/1", "a/2", "a/3"], id);
    expect((await nextOf(second.hints)).hint).toMatchObject({
      everything: false,
      instances: ["a/2"],
    });
    hub.publish(moved("a/3"));
    expect((await nextOf(second.hints)).hint.instances).toEqual(["a/3"]);
  });

  it("reports everything as changed when the browser's last event id came from another server process", async () => {
    const { hints } = watch(createLiveHub("new"), ["a/1"], "old.7");
    expect((await nextOf(hints)).hint.everything).toBe(true);
  });

  it("reports everything as changed when the missed changes are no longer buffered", async () => {
    const hub = createLiveHub("e");
    for (let each = 0; each < 1_200; each += 1) hub.publish(moved(`a/${each}`));
    const { hints } = watch(hub, ["a/1"], "e.7");
    expect((await nextOf(hints)).hint.everything).toBe(true);
  });

  it("tells a connecting browser to reload an instance only if changes to it may have been missed", async () => {
    const hub = createLiveHub("e");
    const resyncs = async (lastId?: string) =>
      (await nextOf(watch(hub, ["a/resync"], lastId).hints)).hint.resync;
    expect(await resyncs("e.0")).toBe(true); // the instance has no digest yet
    expect(await resyncs("e.0")).toBe(false);
    expect(await resyncs(undefined)).toBe(true);
    expect(await resyncs("old.7")).toBe(true);
  });

  it("merges a burst of changes into one notification", async () => {
    const hub = createLiveHub("e");
    const { hints } = watch(hub, ["a/1", "a/2"], "e.0");
    await nextOf(hints);
    hub.publish(moved("a/1"));
    hub.publish(moved("a/2"));
    hub.publish(moved("a/1"));
    expect((await nextOf(hints)).hint.instances).toEqual(["a/1", "a/2"]);
  });

  it("forwards the periodic request to refetch, but does not repeat it after the browser reconnects", async () => {
    const hub = createLiveHub("e");
    const { hints, stop } = watch(hub, ["a/1"], "e.0");
    await nextOf(hints);
    hub.askAgain();
    const { id, hint } = await nextOf(hints);
    expect(hint).toMatchObject({ again: true, everything: false, instances: [] });
    stop();
    const back = watch(hub, ["a/1"], id);
    expect((await nextOf(back.hints)).hint).toMatchObject({ again: false, everything: false });
  });

  it("ends when the browser disconnects", async () => {
    const { hints, stop } = watch(createLiveHub("e"), [], "e.0");
    await nextOf(hints);
    const end = hints.next();
    stop();
    expect(await end).toEqual({ done: true, value: undefined });
  });
});
