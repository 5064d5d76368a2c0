import { describe, expect, it } from "vitest";
import { z } from "zod";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { JsonValue } from "../../../packages/core/src/kernel/json.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { openShop } from "../pending/shop.ts";
import type { Backend } from "../simulation/worker.ts";

export const CONFLICT = { code: "START_CONFLICT" };

interface Options extends Pick<MachineDefinition, "secondStart"> {
  readonly startEvent?: string | undefined;
}

/** A payout that waits for `APPROVE`. Its schema gives each input another `serial`, and has a transform. */
export async function openPayouts(backend: Backend, { startEvent, ...settings }: Options = {}) {
  const paid: unknown[] = [];
  let serial = 0;
  const input = z.object({
    cents: z.coerce.number(),
    serial: z.number().default(() => ++serial),
  });
  const saga = defineSaga("order", { input, ...(startEvent && { startEvent }) })
    .waitFor("approval", { event: "APPROVE" })
    .step("pay", { invoke: async ({ context }) => void paid.push(context.input.cents) });
  const shop = await openShop(backend, { ...saga.machine(), ...settings });
  return {
    ...shop,
    paid,
    start: (data: JsonValue) => shop.client.start("order", "o-1", data),
    approve: () => shop.client.send("order", "o-1", { type: "APPROVE" }).then(() => shop.pass()),
    async publish(data: JsonValue, id?: string): Promise<void> {
      const type = `xsm.order.${startEvent ?? "sagascope.start"}`;
      const envelope = createEnvelope({ id, type, source: "/billing", subject: "o-1", data });
      await backend.publish("shop.commands", [envelope]);
    },
  };
}

/** What becomes of a start whose subject was started before, in either store. */
export function secondStartsContract(open: () => Promise<Backend>): void {
  describe.each([undefined, "START"])("with the startEvent %s", (startEvent) => {
    it("another input is a dead letter, whether the first start is queued, running or done", async () => {
      const shop = await openPayouts(await open(), { startEvent });
      await shop.publish({ cents: 1, id: 1 });
      await shop.publish({ cents: 2, id: 1 });
      await shop.pass();
      await shop.publish({ cents: 1, id: 2 });
      await shop.approve();
      await shop.publish({ cents: "1", id: 1 });
      await shop.pass();
      expect(await shop.letters()).toEqual(Array(3).fill("start_conflict"));
      expect(shop.paid).toEqual([1]);
    });

    it("a start that was dropped as a duplicate is dropped again if it is redelivered with other data", async () => {
      const shop = await openPayouts(await open(), { startEvent });
      await shop.publish({ cents: 1, deliveries: 1 }, "first");
      for (const deliveries of [1, 2]) await shop.publish({ cents: 1, deliveries }, "second");
      await shop.approve();
      expect([await shop.letters(), shop.paid]).toEqual([[], [1]]);
    });

    it("an edit runs a second start once under an unused subject, and leaves the first alone", async () => {
      const backend = await open();
      const shop = await openPayouts(backend, { startEvent });
      await shop.client.start("order", "o-2", { cents: 3 });
      for (const cents of [1, 2]) await shop.publish({ cents });
      await shop.pass();
      const target = { letterId: (await backend.openLetters())[0]?.id ?? "" };
      const replay = async (value?: string, dryRun = false) => {
        const edit =
          value === undefined ? undefined : [{ op: "add", path: "/subject", value } as const];
        const by = { project: "shop", actor: "ada", reason: "a new payout" };
        const id = await backend.request({ ...by, kind: "replay", target, edit, dryRun });
        await shop.pass();
        return (await backend.findCommand(id))?.result;
      };
      for (const subject of ["o-2", ""])
        expect(await replay(subject)).toMatchObject({ outcome: "refused" });
      expect(await replay("o-3", true)).toMatchObject({ outcome: "processed", subject: "o-3" });
      expect(await shop.letters()).toEqual(["start_conflict"]);
      expect(await replay("o-3")).toMatchObject({ outcome: "processed", subject: "o-3" });
      expect(await replay()).toMatchObject({ outcome: "duplicate" });
      expect(await replay("o-4")).toMatchObject({ outcome: "refused" });
      await shop.client.send("order", "o-3", { type: "APPROVE" });
      await shop.pass();
      await shop.approve();
      expect([await shop.letters(), shop.paid]).toEqual([[], [2, 1]]);
    });

    it("the client throws for another input, and calls an equal one already known", async () => {
      const shop = await openPayouts(await open(), { startEvent });
      const input = { cents: 1, big: 1e21, text: "\0\ud83d" };
      expect(await shop.start(input)).toEqual({ alreadyKnown: false });
      for (const next of [shop.pass, shop.approve, shop.pass]) {
        const reordered = { text: input.text, big: input.big, cents: 1 };
        expect(await shop.start(reordered)).toEqual({ alreadyKnown: true });
        await expect(shop.start({ ...input, cents: 2 })).rejects.toMatchObject(CONFLICT);
        await next();
      }
      expect(await shop.letters()).toEqual([]);
      expect(shop.paid).toEqual([1]);
    });

    it("a producer's repeat under a new id stays quiet, and the client compares with its data", async () => {
      const shop = await openPayouts(await open(), { startEvent });
      await shop.publish({ cents: 1 });
      await shop.publish({ cents: 1 });
      await shop.pass();
      expect(await shop.start({ cents: 1 })).toEqual({ alreadyKnown: true });
      await shop.pass();
      expect(await shop.letters()).toEqual([]);
      await expect(shop.start({ cents: 2 })).rejects.toMatchObject(CONFLICT);
    });

    it("a machine can opt out", async () => {
      const shop = await openPayouts(await open(), { startEvent, secondStart: "ignore" });
      for (const cents of [1, 2]) await shop.start({ cents });
      await shop.publish({ cents: 3 });
      await shop.approve();
      expect(await shop.start({ cents: 4 })).toEqual({ alreadyKnown: true });
      await shop.pass();
      expect([await shop.letters(), shop.paid]).toEqual([[], [1]]);
    });
  });

  it("a start that threw never runs, even if the first one then becomes a dead letter", async () => {
    const shop = await openPayouts(await open());
    await shop.start({ cents: "many" });
    await expect(shop.start({ cents: 2 })).rejects.toMatchObject(CONFLICT);
    await shop.pass();
    expect(await shop.client.get("order", "o-1")).toBeUndefined();
    expect(await shop.start({ cents: 3 })).toEqual({ alreadyKnown: false });
    await shop.approve();
    expect([await shop.letters(), shop.paid]).toEqual([["corrupt"], [3]]);
  });

  it("the client compares with a pending start that is behind another event", async () => {
    const shop = await openPayouts(await open());
    await shop.client.send("order", "o-1", { type: "APPROVE" }, { id: "early" });
    const starts = await Promise.allSettled([1, 2].map((cents) => shop.start({ cents })));
    expect(starts).toMatchObject([{ value: { alreadyKnown: false } }, { reason: CONFLICT }]);
  });

  it("a start with the id of the first is a duplicate, even with other data", async () => {
    const shop = await openPayouts(await open());
    for (const cents of [1, 2, 1]) await shop.publish({ cents }, "e-1");
    await shop.pass();
    expect(await shop.letters()).toEqual([]);
    expect(await shop.start({ cents: 1 })).toEqual({ alreadyKnown: true });
  });

  it("a refused start does not count as the first", async () => {
    const shop = await openPayouts(await open());
    for (const data of [{ cents: "many" }, { cents: 1 }, { cents: 1 }]) await shop.publish(data);
    await shop.approve();
    expect([await shop.letters(), shop.paid]).toEqual([["corrupt"], [1]]);
    expect(await shop.onLetter("replay")).toMatchObject({ outcome: "dead_lettered" });
    expect(await shop.letters()).toEqual(["start_conflict"]);
  });

  it("a restarted saga still knows its first input", async () => {
    const invoke = () => Promise.reject(new NonRetryableError("declined"));
    const order = defineSaga("order").step("pay", { invoke });
    const shop = await openShop(await open(), order.machine());
    await shop.start();
    expect(await shop.operate({ kind: "restart" })).toMatchObject({
      outcome: "processed",
      refusals: [],
    });
    await shop.start();
    await expect(shop.client.start("order", "o-1", { cents: 2 })).rejects.toMatchObject(CONFLICT);
  });

  it("a chart that takes its startEvent again gets each one", async () => {
    const states = { open: { on: { TOP_UP: { target: "open" } } } };
    const wallet = {
      chart: { id: "order", initial: "open", states },
      logic: { startEvent: "TOP_UP" },
    };
    const shop = await openShop(await open(), wallet);
    await shop.start();
    await shop.client.send("order", "o-1", { type: "TOP_UP", cents: 2 });
    await shop.pass();
    expect(await shop.letters()).toEqual([]);
  });

  it("the diagnosis describes the order as before and advises resolving, and a dry run warns", async () => {
    const backend = await open();
    const shop = await openPayouts(backend);
    await shop.publish({ cents: 1 });
    await shop.pass();
    const before = (await backend.diagnose("o-1")).diagnosis;
    await shop.publish({ cents: 2 });
    await shop.pass();
    const { diagnosis } = await backend.diagnose("o-1");
    expect(diagnosis?.lead).toEqual(before?.lead);
    expect(diagnosis?.summary).toContain("the subject was already started with another input");
    expect(diagnosis?.causes.flatMap(({ actions }) => actions)).toMatchObject([
      { kind: "resolve" },
    ]);
    expect(await shop.client.get("order", "o-1")).toMatchObject({ shownStatus: "active" });

    const target = { letterId: (await backend.openLetters())[0]?.id ?? "" };
    const by = { project: "shop", actor: "operator", dryRun: true };
    const id = await backend.request({ ...by, kind: "replay", target });
    await shop.pass();
    expect((await backend.findCommand(id))?.result).toMatchObject({
      outcome: "dead_lettered",
      warnings: [expect.stringContaining("a replay starts nothing")],
    });
    await shop.onLetter("resolve");
    await shop.approve();
    expect([await shop.letters(), shop.paid]).toEqual([[], [1]]);
  });
}
