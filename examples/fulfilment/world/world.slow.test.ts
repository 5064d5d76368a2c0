import { describe, expect, it } from "vitest";
import { DECLINED_CARD, GOOD_CARDS, ISSUER_DOWN_CARD, ISSUER_DOWN_MS } from "./special-values.ts";
import { createWorld, type World } from "./world.ts";

const paidWith = (number: string) => ({ order: "order-42", card: { number } });
const GOOD = paidWith(GOOD_CARDS[0]);

/** The simulation's responses to 100 card captures. */
const captureResponses = (world: World) =>
  Array.from({ length: 100 }, (_, index) => world.call("card/captures", `key-${index}`, GOOD));

const stillWorld = (seed = 1, calm = true) => createWorld(seed, calm, () => 0);

describe("the demo's simulated external services", () => {
  it("respond identically to the same calls for the same seed, regardless of call order", () => {
    const one = stillWorld(7, false);
    const other = stillWorld(7, false);
    other.call("mail/messages", "something else first", { order: "order-1" });
    expect(captureResponses(one)).toEqual(captureResponses(other));
    expect(captureResponses(stillWorld(8, false))).not.toEqual(captureResponses(one));
  });

  it("perform the work once per idempotency key, and repeat the response", () => {
    const world = stillWorld();
    const answers = [1, 2, 3].map(() => world.call("card/captures", "key", GOOD));
    expect(new Set(answers.map(({ body }) => JSON.stringify(body))).size).toBe(1);
    expect(world.calls()).toEqual([
      {
        operation: "card/captures",
        key: "key",
        order: "order-42",
        requests: 3,
        carriedOut: 1,
        lastStatus: 200,
      },
    ]);
  });

  it("list the calls made for a given order", () => {
    const world = stillWorld();
    world.call("card/captures", "a", GOOD);
    world.call("carrier/labels", "b", { order: "order-43" });
    expect(world.calls("order-43").map(({ key }) => key)).toEqual(["b"]);
  });

  it("respond with 503 and do no work while set to down, and succeed after recovering", () => {
    const world = stillWorld();
    world.change({ card: { down: true } });
    expect(world.call("card/captures", "key", GOOD).status).toBe(503);
    expect(world.call("carrier/labels", "label", GOOD).status).toBe(200);
    expect(world.calls("order-42")[0]).toMatchObject({ requests: 1, carriedOut: 0 });
    world.change({ card: { down: false } });
    expect(world.call("card/captures", "key", GOOD).status).toBe(200);
  });

  it("randomly respond with 503 or delay a response, without repeating the work for a retry", () => {
    const world = stillWorld();
    world.change({ card: { failRate: 0.5, hangRate: 0.5, hangMs: 99_000 } });
    const answers = captureResponses(world);
    expect(answers.filter(({ status }) => status === 503).length).toBeGreaterThan(25);
    const hanging = answers.findIndex(({ afterMs }) => afterMs === 99_000);
    expect(answers[hanging]?.status).toBe(200);
    const repeat = world.call("card/captures", `key-${hanging}`, GOOD);
    expect(repeat).toMatchObject({ status: 200, body: answers[hanging]?.body });
    expect(repeat.afterMs).toBeLessThan(99_000);
  });

  it("always decline the DECLINED_CARD test number, and other cards at the configured rate", () => {
    const world = stillWorld();
    expect(world.call("card/captures", "a", paidWith(DECLINED_CARD)).status).toBe(402);
    expect(world.call("card/captures", "b", GOOD).status).toBe(200);
    world.change({ card: { declineRate: 1 } });
    expect(world.call("card/captures", "c", GOOD).status).toBe(402);
  });

  it("respond with 503 for the ISSUER_DOWN_CARD test number until a minute has passed", () => {
    let nowMs = 0;
    const world = createWorld(1, true, () => nowMs);
    expect(world.call("card/captures", "key", paidWith(ISSUER_DOWN_CARD)).status).toBe(503);
    nowMs = ISSUER_DOWN_MS - 1;
    expect(world.call("card/captures", "key", paidWith(ISSUER_DOWN_CARD)).status).toBe(503);
    nowMs = ISSUER_DOWN_MS;
    expect(world.call("card/captures", "key", paidWith(ISSUER_DOWN_CARD)).status).toBe(200);
  });

  it("reject calls without an idempotency key, and unknown operations", () => {
    expect(stillWorld().call("card/captures", "", GOOD).status).toBe(400);
    expect(stillWorld().call("card/toString", "key", GOOD).status).toBe(404);
    expect(stillWorld().call("constructor", "key", GOOD).status).toBe(404);
  });

  it.each([
    [{ bank: {} }, "'bank' is not one of card, warehouse, carrier, mail"],
    [{ card: { dwn: true } }, /^'card\.dwn' is not one of down,/],
    [{ card: { down: "yes" } }, "card.down must be true or false"],
    [{ card: { failRate: 2 } }, "card.failRate must be a number from 0 to 1"],
    [[], "conditions must be an object"],
  ])("reject the invalid settings change %j and keep their current settings", (change, problem) => {
    const world = stillWorld();
    const before = world.conditions();
    expect(() => world.change(change)).toThrow(problem);
    expect(world.conditions()).toBe(before);
  });
});
