import { assign, createEnvelope, defineProject } from "sagascope";
import { describe, expect, it, onTestFinished } from "vitest";
import { createIdMinter } from "../../../packages/core/src/kernel/ids.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import { createOnceRunner } from "../../../packages/core/src/runtime/single-runs/run-once.ts";
import { openMemoryBackend } from "../simulation/memory-backend.ts";
import { openPostgresBackend } from "../simulation/postgres-backend.ts";
import type { Backend } from "../simulation/worker.ts";

const IBAN = "DE89370400440532013000";
const OTHER_IBAN = "GB82WEST12345698765432";

/** A worker without seal keys, whose machine and relay fail on the values in `failing`. */
async function openShop(backend: Backend, hasEvents = true, types = ["moved"]) {
  const failing = new Set<string>();
  const received: string[] = [];
  const take = (value: string): void => {
    if (failing.has(value)) throw new Error("not yet");
    received.push(value);
  };
  const pay = assign(({ event }) => {
    if (failing.has(event.payload.currency)) throw new Error("not yet");
    return { iban: event.payload.iban };
  });
  const publish = async ({ envelope }: { envelope: string }) => take(JSON.parse(envelope).id);
  const project = defineProject({
    name: "shop",
    topics: ["bus", { name: "events", onUnknown: "ignore" }],
    machines: [
      {
        chart: { id: "payout", context: {}, on: { pay: { actions: "pay" } } },
        logic: { actions: { pay } },
        attemptsMax: 1,
      },
    ],
    routes: [{ topic: "bus", type: "pay", machine: "payout" }],
    relays: [{ name: "crm", topic: "events", types, attemptsMax: 1, publish }],
  });
  const charts = await backend.register(project);
  const own = backend.storesOf({
    project: "shop",
    workerId: "w",
    leaseMs: 1e6,
    effectLeaseMs: 1e6,
  });
  const lanes = hasEvents ? own.lanes : { ...own.lanes, findEnvelope: async () => undefined };
  await own.workers.register({ host: "test", pid: 0, version: "0", machines: [] });
  const { clock } = backend;
  const { runUntilQuiet } = createOnceRunner({
    ...{ project, charts, stores: { ...own, lanes }, clock, timers: clock },
    ...{ keys: undefined, logger: silentLogger, newId: createIdMinter({ clock }) },
  });
  return {
    ...{ failing, received },
    async send(topic: string, ...events: readonly Parameters<typeof createEnvelope>[0][]) {
      await backend.publish(
        topic,
        events.map((event) => createEnvelope({ subject: "s-1", ...event })),
      );
      await runUntilQuiet();
    },
    /** Replay the open dead letter of an event, and return the refusals. */
    async replay(eventId: string, options: object = {}): Promise<readonly string[]> {
      const letter = (await backend.openLetters()).find(({ envelopeId }) => envelopeId === eventId);
      const target = { letterId: String(letter?.id) };
      const by = { project: "shop", actor: "operator", reason: "fixed", dryRun: false };
      const id = await backend.request({ ...by, kind: "replay", target, ...options });
      await runUntilQuiet();
      return Object((await backend.findCommand(id))?.result).refusals;
    },
    paidIban: async () => Object((await backend.client.get("payout", "s-1"))?.context).iban,
  };
}

async function openPostgres(): Promise<Backend> {
  const backend = await openPostgresBackend();
  onTestFinished(backend.close);
  return backend;
}

const PAYOUT = { id: "p-1", type: "pay", data: { iban: IBAN, currency: "GBP" } };
const replacing = (path: string, value: string) => ({
  edit: [{ op: "replace", path, value }],
});

describe.each([
  ["in memory", openMemoryBackend],
  ["on PostgreSQL", openPostgres],
])("a replay without seal keys, %s", (_name, openBackend) => {
  it("sends the stored event instead of its masked form", async () => {
    const shop = await openShop(await openBackend());
    shop.failing.add("GBP");
    await shop.send("bus", PAYOUT);
    shop.failing.clear();
    expect(await shop.replay("p-1")).toEqual([]);
    expect(await shop.paidIban()).toBe(IBAN);
  });

  it("sends an edit that has failed once with its unmasked values", async () => {
    const shop = await openShop(await openBackend());
    shop.failing.add("GBP").add("EUR");
    await shop.send("bus", PAYOUT);
    await shop.replay("p-1", replacing("/data/currency", "EUR"));
    expect(await shop.paidIban()).toBeUndefined();
    shop.failing.delete("EUR");
    expect(await shop.replay("p-1")).toEqual([]);
    expect(await shop.paidIban()).toBe(IBAN);
  });

  it("is refused without the stored event, even with force, until an edit replaces every mask", async () => {
    const shop = await openShop(await openBackend(), false);
    shop.failing.add("GBP");
    await shop.send("bus", PAYOUT);
    shop.failing.clear();
    const refused = [expect.stringContaining("a mask is never sent")];
    expect(await shop.replay("p-1", { force: true })).toEqual(refused);
    expect(await shop.replay("p-1", replacing("/data/currency", "EUR"))).toEqual(refused);
    expect(await shop.replay("p-1", replacing("/data/iban", OTHER_IBAN))).toEqual([]);
    expect(await shop.paidIban()).toBe(OTHER_IBAN);
  });

  it.each(["moved", "*"])(
    "needs force once a later event of its subject has reached a relay of '%s'",
    async (type) => {
      const shop = await openShop(await openBackend(), true, [type]);
      shop.failing.add("old");
      await shop.send("events", { id: "old", type: "moved" }, { id: "new", type: "moved" });
      shop.failing.clear();
      expect(await shop.replay("old")).toEqual([expect.stringContaining("later events")]);
      expect(shop.received).toEqual(["new"]);
      expect(await shop.replay("old", { force: true })).toEqual([]);
      expect(shop.received).toEqual(["new", "old"]);
    },
  );

  it("is overtaken by no dead letter, other subject or type that the relay does not take", async () => {
    const shop = await openShop(await openBackend());
    shop.failing.add("first").add("second").add("third");
    await shop.send(
      "events",
      ...["first", "second", "third"].map((id) => ({ id, type: "moved" })),
      { id: "other subject", type: "moved", subject: "s-2" },
      { id: "other type", type: "viewed" },
    );
    shop.failing.clear();
    expect([await shop.replay("first"), await shop.replay("third")]).toEqual([[], []]);
    expect(await shop.replay("second")).toEqual([expect.stringContaining("later events")]);
    expect(shop.received).toEqual(["other subject", "first", "third"]);
  });
});
