import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { commitOf, instanceWrite } from "../../../testing/fixtures/stores/commit-makers.ts";
import { createAnnouncer } from "./announcer.ts";

const QUIET_MS = 20;
const stepOf = (subject: string) => commitOf(subject, [], { instance: instanceWrite(1, 1) });

function listen() {
  const said: { woken: unknown; changed: unknown }[] = [];
  const { announce } = createAnnouncer({
    async query(_operation, _text, [woken, payload] = []) {
      said.push({ woken, changed: JSON.parse(String(payload)).i });
      return [];
    },
  });
  return { said, announce };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe("createAnnouncer", () => {
  it("batches consecutive steps into one change notification", async () => {
    const { said, announce } = listen();
    announce([stepOf("o-1")], [], []);
    await vi.advanceTimersByTimeAsync(QUIET_MS - 1);
    announce([stepOf("o-2")], [], []);
    await vi.advanceTimersByTimeAsync(1);
    expect(said).toEqual([{ woken: [], changed: ["order/o-1", "order/o-2"] }]);
  });

  it("notifies workers immediately the first time, then batches further notifications until the quiet period ends", async () => {
    const { said, announce } = listen();
    announce([stepOf("o-1")], [], []);
    announce([stepOf("o-2")], ["shop"], []);
    announce([stepOf("o-3")], ["mail"], []);
    await vi.advanceTimersByTimeAsync(QUIET_MS - 1);
    announce([stepOf("o-4")], ["till"], []);
    expect(said.map(({ woken }) => woken)).toEqual([["shop"]]);
    await vi.advanceTimersByTimeAsync(1);
    expect(said.map(({ woken }) => woken)).toEqual([["shop"], ["mail", "till"]]);
  });

  it("reports a finished instance early, 2 ms after the previous notification, together with any queued steps", async () => {
    const { said, announce } = listen();
    const endOf = (subject: string) =>
      commitOf(subject, [], { instance: { ...instanceWrite(1, 1), status: "done" } });
    announce([endOf("o-1")], [], []);
    announce([stepOf("o-2")], [], []);
    await vi.advanceTimersByTimeAsync(1);
    announce([endOf("o-3")], [], []);
    expect(said.map(({ changed }) => changed)).toEqual([["order/o-1"]]);
    await vi.advanceTimersByTimeAsync(1);
    announce([stepOf("o-4")], [], []);
    await vi.advanceTimersByTimeAsync(QUIET_MS - 1);
    expect(said.map(({ changed }) => changed)).toEqual([["order/o-1"], ["order/o-2", "order/o-3"]]);
    await vi.advanceTimersByTimeAsync(1);
    expect(said).toHaveLength(3);
  });
});
