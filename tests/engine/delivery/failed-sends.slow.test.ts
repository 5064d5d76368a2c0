import { describe, expect, it } from "vitest";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { SENDERS, type Sent } from "./senders.ts";

const MINUTE_MS = 60_000;
const TWENTY = Array.from({ length: 20 }, (_, at) => `customer-${at}`);

const answer = (status: number, retryAfter?: string) =>
  new Error(`the CRM answered ${status}`, {
    cause: new Response(null, { status, headers: retryAfter ? { "retry-after": retryAfter } : {} }),
  });

describe.each(SENDERS)("%s", (_name, createSender) => {
  /** The sender, with a destination that throws what `errorOf` returns. */
  function open(errorOf: (message: Sent, now: Date) => unknown) {
    const crm = { isDown: true, requests: 0, received: [] as Sent[] };
    const sender = createSender((message, now) => {
      crm.requests += 1;
      const error = crm.isDown ? errorOf(message, now) : undefined;
      if (error !== undefined) throw error;
      if (!crm.received.some(({ n }) => n === message.n)) crm.received.push(message);
    });
    const expectAllInOrder = async (count: number) => {
      expect([crm.received.length, await sender.deadLetters()]).toEqual([count, 0]);
      for (const { subject } of crm.received) {
        const numbers = crm.received.filter((one) => one.subject === subject).map(({ n }) => n);
        expect(numbers).toEqual(numbers.toSorted((one, other) => one - other));
      }
    };
    return { crm, sender, expectAllInOrder };
  }

  it.each([
    ["503", answer(503)],
    ["429 with Retry-After: 0", answer(429, "0")],
    ["refused connections", Object.assign(new Error("connect"), { code: "ECONNREFUSED" })],
    ["a starting PostgreSQL", Object.assign(new Error("starting up"), { code: "57P03" })],
  ])("waits for 12 minutes of %s, with few requests", async (_what, error) => {
    const { crm, sender, expectAllInOrder } = open(() => error);
    await sender.add(...TWENTY, ...TWENTY);
    await sender.advance(12 * MINUTE_MS);
    expect(crm.requests).toBeLessThanOrEqual(150);
    crm.isDown = false;
    await sender.advance(90_000);
    await expectAllInOrder(40);
  });

  it.each([1, 2, 20])(
    "keeps the order of %i subjects through ten seconds of HTTP 500",
    async (count) => {
      const { crm, sender, expectAllInOrder } = open(() => answer(500));
      await sender.add(...TWENTY.slice(0, count), ...TWENTY.slice(0, count));
      await sender.advance(10_000);
      crm.isDown = false;
      await sender.advance(MINUTE_MS);
      await expectAllInOrder(2 * count);
    },
  );

  it("takes lasting HTTP 500 for an outage once three subjects have got it", async () => {
    const { crm, sender, expectAllInOrder } = open(() => answer(500));
    await sender.add(...TWENTY);
    await sender.advance(15 * MINUTE_MS);
    crm.isDown = false;
    await sender.advance(90_000);
    await expectAllInOrder(20);
  });

  it.each([3, 19])(
    "dead-letters %i messages in a row that get HTTP 500, and delivers the others",
    async (count) => {
      const { crm, sender } = open(({ n }) => (n > 1 && n <= count + 1 ? answer(500) : undefined));
      await sender.add(...TWENTY, ...TWENTY);
      // Once only broken messages are left, other traffic must show that the destination works.
      for (let round = 0; round < 360 && (await sender.deadLetters()) < count; round += 1)
        await sender.add("other").then(() => sender.advance(10_000));
      const received = crm.received.filter(({ n }) => n <= 40);
      expect([received.length, await sender.deadLetters()]).toEqual([40 - count, count]);
    },
  );

  it.each<[string, (now: Date) => string]>([
    ["seconds", () => "60"],
    ["a date", (now) => new Date(now.getTime() + 61_000).toUTCString()],
  ])("obeys Retry-After on the error's cause, given as %s", async (_what, headerAt) => {
    const { crm, sender, expectAllInOrder } = open((_message, now) => answer(429, headerAt(now)));
    await sender.add("customer-1");
    await sender.advance(58_000);
    expect(crm.requests).toBe(1);
    crm.isDown = false;
    await sender.advance(5_000);
    await expectAllInOrder(1);
  });

  it("dead-letters a message at once for NonRetryableError", async () => {
    const error = new NonRetryableError("no such customer", { cause: answer(503) });
    const { crm, sender } = open(() => error);
    await sender.add("customer-1");
    await sender.advance(5_000);
    expect([crm.requests, await sender.deadLetters()]).toEqual([1, 1]);
  });

  it.each([400, 500])(
    "dead-letters two messages that get %i, and delivers the others",
    async (status) => {
      const { crm, sender } = open(({ n }) => (n === 1 || n === 2 ? answer(status) : undefined));
      await sender.add(...TWENTY);
      await sender.advance(15 * MINUTE_MS);
      expect([crm.received.length, await sender.deadLetters()]).toEqual([18, 2]);
    },
  );

  it("dead-letters a message that gets HTTP 500 after an outage", async () => {
    let status = 503;
    const { crm, sender } = open(({ n }) => (n === 1 ? answer(status) : undefined));
    await sender.add("customer-1", "customer-1");
    await sender.advance(2 * MINUTE_MS);
    status = 500;
    await sender.advance(15 * MINUTE_MS);
    expect([crm.received.length, await sender.deadLetters()]).toEqual([1, 1]);
  });
});
