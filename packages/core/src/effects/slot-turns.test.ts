import { expect, it } from "vitest";
import { createSlotTurns } from "./slot-turns.ts";

it("keeps slots that are freed during a pass for the source that went without", async () => {
  const limits = ["payout", "bill"].map((src) => ({ machineId: "shop", src, concurrency: 9 }));
  const served: string[] = [];
  let free = 0;
  let freedMeanwhile = 0;
  const turns = createSlotTurns({
    limits,
    freeSlots: () => free,
    roomOf: () => free,
    onRelease: () => undefined,
    onServed: () => undefined,
  });
  const serve = (waiting: readonly string[]) =>
    turns.serve({
      async limited({ src }, slots) {
        if (!waiting.includes(src)) return 0;
        served.push(...Array<string>(slots).fill(src));
        free -= slots;
        return slots;
      },
      async unlimited() {
        free += freedMeanwhile;
        freedMeanwhile = 0;
        return 0;
      },
    });
  free = 1;
  await serve(["bill"]);
  freedMeanwhile = 2;
  await serve(["payout", "bill"]);
  await serve(["payout", "bill"]);
  expect(served).toEqual(["bill", "payout", "bill"]);
});
