// Cancelling a saga whose call waits for a paused or unavailable service.
import { describe, expect, it } from "vitest";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { memoryGateStore } from "../../../packages/core/src/stores/memory/effects/memory-gate-store.ts";
import { sagaBench } from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { createProviders, HOUR_MS, outage, refusal } from "../sagas/forward-shop.ts";

const MINUTE_MS = 60_000;
const bare503 = Object.assign(new Error("hotel answered 503"), { status: 503 });

function openShop(hotelOptions: object = {}, chargeOptions: object = {}) {
  const providers = createProviders();
  const bench = sagaBench(() =>
    defineSaga("order", { cancelAfterMs: HOUR_MS })
      .step("charge", { ...providers.undoable("charge"), ...chargeOptions })
      .step("hotel", { ...providers.undoable("hotel"), ...hotelOptions })
      .machine(),
  );
  const pause = async (step: string) => {
    const target = `service:order/${step}`;
    await memoryGateStore(bench.database, "shop").pause({
      target,
      pausedBy: "ada",
      reason: "audit",
    });
    await bench.advance(2_000);
  };
  const start = async () => {
    await bench.client.start("order", "o-1", {});
    await bench.advance(1_000);
  };
  const ledger = async () => (await bench.client.get("order", "o-1"))?.ledger;
  const status = async () => (await bench.client.get("order", "o-1"))?.shownStatus;
  return { ...bench, ...providers, pause, start, ledger, status };
}

it.each(["paused", "unavailable"])(
  "the step's error says that its service was %s",
  async (status) => {
    const shop = openShop();
    if (status === "paused") await shop.pause("hotel");
    else shop.errors.set("hotel", outage);
    await shop.start();
    await shop.advance(HOUR_MS);
    expect((await shop.ledger())?.[1]).toMatchObject({
      error: { message: `the saga was cancelled while service 'hotel' was ${status}` },
    });
    expect(await shop.reported()).toEqual([]);
  },
);

it("a step is applied while its compensation waits for the end of a pause", async () => {
  const shop = openShop();
  await shop.pause("hotel");
  await shop.start();
  await shop.pause("charge");
  await shop.advance(HOUR_MS);
  expect((await shop.ledger())?.[0]).toMatchObject({
    ...{ step: "charge", state: "applied", isPending: true, isUnsent: true },
    compensation: { attempts: 0 },
  });
});

it.each([
  [false, 1],
  [true, 0],
])(
  "after a bare 503, compensateOnFailure: %s leaves %i dead letters",
  async (compensateOnFailure, count) => {
    const shop = openShop({ compensateOnFailure });
    shop.errors.set("hotel", bare503);
    await shop.start();
    await shop.advance(2 * HOUR_MS);
    expect(await shop.reported()).toHaveLength(count);
    expect(shop.books()).toEqual([]);
  },
);

it("a step is applied while its compensation cannot connect, and unknown while an attempt is in flight", async () => {
  const statesInFlight = new Set<string | undefined>();
  const compensate = async (): Promise<never> => {
    statesInFlight.add((await shop.ledger())?.[0]?.state);
    throw outage;
  };
  const shop = openShop({}, { compensate });
  shop.errors.set("hotel", refusal);
  await shop.start();
  await shop.advance(5 * MINUTE_MS);
  expect((await shop.ledger())?.[0]).toMatchObject({ state: "applied", isPending: true });
  expect([...statesInFlight]).toEqual(["unknown"]);
});

describe("a cancelled pivot", () => {
  const pivot = { pivot: true, compensate: undefined };
  const ownRetry = { retry: new RetryPolicy({ maxAttempts: 2 }) };

  it.each([
    ["waits", {}],
    ["has paused", ownRetry],
  ])("that never connected and %s is compensated", async (_what, options) => {
    const shop = openShop({ ...pivot, ...options });
    shop.errors.set("hotel", outage);
    await shop.start();
    await shop.advance(HOUR_MS);
    expect([await shop.status(), await shop.reported(), shop.books()]).toEqual([
      "cancelled",
      [],
      [],
    ]);
  });

  it.each([429, 503])("pauses after one %i among refused connections", async (status) => {
    const shop = openShop(pivot);
    shop.errors.set("hotel", Object.assign(new Error("busy"), { status }));
    await shop.start();
    shop.errors.set("hotel", outage);
    await shop.advance(HOUR_MS);
    expect([await shop.status(), shop.books()]).toEqual(["paused", ["charge"]]);
  });
});

it("a lookup does not prevent the dead letter, but settles it when an operator asks", async () => {
  let isAnswering = false;
  const shop = openShop({
    lookup: async () => (isAnswering ? { found: "refused" } : Promise.reject(bare503)),
  });
  shop.errors.set("hotel", bare503);
  await shop.start();
  await shop.advance(HOUR_MS / 2);
  await shop.client.cancel("order", "o-1", { waitMs: 0 });
  isAnswering = true;
  await shop.advance(HOUR_MS);
  const [letter] = await shop.openLetters();
  expect(letter?.reason).toBe("unknown_outcome");
  shop.request({ kind: "lookup", letterId: letter?.id ?? "", dryRun: false, reason: "it is back" });
  await shop.advance(1_000);
  expect(await shop.reported()).toEqual([]);
});
