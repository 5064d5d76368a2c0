import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { shareStreams, watchStreamAccess } from "./share-streams.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"] }));
afterEach(() => void vi.useRealTimers());

function openTabs(count: number) {
  const access: string[] = [];
  const channels = Array.from({ length: count }, (_, index) => ({
    onmessage: (_event: unknown) => {},
    postMessage(data: unknown) {
      for (const other of channels.filter((_, at) => at !== index)) other.onmessage({ data });
    },
  }));
  const claims = channels.map((channel, index) =>
    shareStreams(channel, (next) => {
      access[index] = next;
    }),
  );
  const show = (index: number, isVisible = true, afterMs = 1) => {
    vi.advanceTimersByTime(afterMs);
    claims[index]?.(isVisible);
  };
  const streaming = () => access.flatMap((one, index) => (one === "allowed" ? [index] : []));
  return { access, show, streaming };
}

it("gives streams to the four most recently used of twenty visible tabs", () => {
  const { access, show, streaming } = openTabs(20);
  for (let index = 0; index < 20; index++) show(index);
  expect(streaming()).toEqual([16, 17, 18, 19]);
  expect(access[0]).toBe("crowded");
  show(0);
  expect(streaming()).toEqual([0, 17, 18, 19]);
  show(19, false);
  expect(streaming()).toEqual([0, 16, 17, 18]);
  expect(access[19]).toBe("hidden");
});

it("keeps the limit when all tabs are shown in the same millisecond", () => {
  const { show, streaming } = openTabs(8);
  for (let index = 0; index < 8; index++) show(index, true, 0);
  expect(streaming()).toHaveLength(4);
});

it("gives a tab that was opened in the background no stream until it is shown", () => {
  const visibility = vi.spyOn(document, "visibilityState", "get").mockReturnValue("hidden");
  const onAccess = vi.fn();
  const stop = watchStreamAccess(onAccess);
  expect(onAccess.mock.calls).toEqual([["hidden"]]);
  visibility.mockReturnValue("visible");
  document.dispatchEvent(new Event("visibilitychange", { bubbles: true }));
  expect(onAccess).toHaveBeenLastCalledWith("allowed");
  stop();
  visibility.mockRestore();
});
