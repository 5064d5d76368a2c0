import { createEnvelope, defineProject } from "sagascope";
import { expect, it } from "vitest";
import type { GateStore } from "../../../packages/core/src/ports/gates.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";

const MINUTE_MS = 60_000;

/** A relay to a CRM, which answers each address with the status that `statusOf` gives. */
function openCrm(statusOf: (address: string) => number) {
  const received: string[] = [];
  async function publish({ envelope }: { readonly envelope: string }): Promise<void> {
    const { address } = JSON.parse(envelope).data;
    const response = new Response(null, { status: statusOf(address) });
    if (!response.ok) throw new Error(`the CRM answered ${response.status}`, { cause: response });
    received.push(address);
  }
  const relays = [{ name: "crm", topic: "events", publish }];
  let gates: GateStore;
  const engine = createMemoryEngine(defineProject({ name: "shop", topics: ["events"], relays }), {
    wrapStores(stores) {
      gates = stores.gates;
      return stores;
    },
  });
  const move = (subject: string, address: string) =>
    engine.publish("events", createEnvelope({ type: "moved", subject, data: { address } }));
  return { engine, received, move, gates: () => gates };
}

it.each([429, 502, 503, 504])(
  "a relay keeps its events, in order, while its destination answers %i",
  async (status) => {
    let isDown = true;
    const { engine, received, move } = openCrm(() => (isDown ? status : 200));
    await move("customer-7", "old");
    await engine.advance(status === 503 ? 15 * MINUTE_MS : MINUTE_MS);
    await move("customer-7", "new");
    isDown = false;
    await engine.advance(MINUTE_MS);
    expect([received, await engine.openLetters()]).toEqual([["old", "new"], []]);
  },
);

it("a relay dead-letters an event that gets 503 for ten minutes while others pass", async () => {
  const { engine, move } = openCrm((address) => (address === "too long" ? 503 : 200));
  await move("customer-7", "too long");
  const openByMinute: number[] = [];
  for (let minute = 0; minute < 11; minute += 1) {
    await move("customer-8", `street ${minute}`);
    await engine.advance(MINUTE_MS);
    openByMinute.push((await engine.openLetters()).length);
  }
  expect(openByMinute).toEqual([...Array(10).fill(0), 1]);
});

it("a paused relay sends nothing, and continues in order when it is resumed", async () => {
  const { engine, received, move, gates } = openCrm((address) => (address === "bad" ? 400 : 200));
  await move("customer-8", "bad");
  await engine.advance(MINUTE_MS);
  const [letter] = await engine.openLetters();

  await gates().pause({ target: "relay:crm", reason: "maintenance", pausedBy: "ada" });
  await move("customer-7", "old");
  await move("customer-7", "new");
  const replay = engine.request({
    kind: "replay",
    letterId: letter?.id ?? "",
    dryRun: false,
    reason: "fixed",
  });
  await engine.advance(MINUTE_MS);
  expect(received).toEqual([]);
  expect(await engine.inspect.deliveries()).toMatchObject([{ attempts: 0 }, { attempts: 0 }]);
  expect(JSON.stringify(await engine.inspect.findCommand(replay))).toContain(
    "is paused; resume it",
  );

  await gates().resume("relay:crm");
  await engine.advance(1_000);
  expect(received).toEqual(["old", "new"]);
});

it("a new event passes three broken ones that have closed the gate", async () => {
  const { engine, received, move } = openCrm((address) => (address === "bad" ? 500 : 200));
  for (const subject of ["a", "b", "c"]) await move(subject, "bad");
  await engine.advance(2 * MINUTE_MS);
  expect(await engine.openLetters()).toEqual([]);
  for (let minute = 1; minute <= 5; minute += 1) {
    await move("customer-7", "good");
    await engine.advance(0);
    expect(received).toHaveLength(minute);
    await engine.advance(MINUTE_MS);
  }
  expect(await engine.openLetters()).toHaveLength(3);
});
