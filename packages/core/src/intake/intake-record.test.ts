import { expect, it } from "vitest";
import type { IntakeRecord } from "../ports/intake-store.ts";
import { createIntakeRecorder, type IntakeRecorder } from "./intake-record.ts";

function openStore() {
  const state = { nowMs: 0, isDown: false, unbound: [] as string[], firstMessages: 0 };
  let record: IntakeRecord | undefined;
  const start = (...keys: string[]) =>
    createIntakeRecorder({
      name: "bus",
      keys,
      store: {
        async updateRecord(_, change) {
          if (state.isDown) throw new Error("the database is down");
          record = change(record, ++state.nowMs);
          return record;
        },
      },
      unbind: async (key) => void state.unbound.push(key),
      onFirstMessage: () => void ++state.firstMessages,
    });
  return { state, start };
}

async function inspect(times: number, ...workers: IntakeRecorder[]): Promise<void> {
  for (let turn = 0; turn < times; turn += 1) for (const worker of workers) await worker.sync();
}

it("reports an intake as silent until any worker receives a message, also after a restart", async () => {
  const { state, start } = openStore();
  const [one, standby] = [start(), start()];
  await inspect(1, one, standby);
  expect([one.report(), standby.report()]).toEqual([{ silentSinceMs: 1 }, { silentSinceMs: 1 }]);
  one.arrived();
  one.arrived();
  expect([one.report(), state.firstMessages]).toEqual([{}, 1]);
  await one.settled();
  const restarted = start();
  await inspect(1, standby, restarted);
  expect([standby.report(), restarted.report()]).toEqual([{}, {}]);
});

it("stores a first message that arrived during an outage of the store", async () => {
  const { state, start } = openStore();
  const [one, other] = [start(), start()];
  state.isDown = true;
  one.arrived();
  await inspect(1, one);
  state.isDown = false;
  await inspect(1, one, other);
  expect(other.report()).toEqual({});
});

it("unbinds a key once, and only after its last worker has stopped", async () => {
  const { state, start } = openStore();
  const [old, next] = [start("a", "b"), start("b", "c")];
  await inspect(20, old, next);
  state.isDown = true;
  await inspect(20, old, next);
  state.isDown = false;
  await inspect(20, next, old);
  await inspect(5, next);
  expect(state.unbound).toEqual([]);
  await inspect(20, next);
  expect(state.unbound).toEqual(["a"]);
});
