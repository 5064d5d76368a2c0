// Cancelling a saga whose call waits for a paused or unavailable service.
import { describe, expect, it } from "vitest";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { memoryGateStore } from "../../../packages/core/src/stores/memory/effects/memory-gate-store.ts";
import { sagaBench } from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { createProviders, HOUR_MS, lostAnswer, outage, refusal } from "../sagas/forward-shop.ts";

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

  it("goes forward if its lookup finds that it took effect", async () => {
    const shop = await cancelDuringOutage(pivot);
    await shop.recover("applied");
    const reasons = (await shop.openLetters()).map(({ reason }) => reason);
    expect([await shop.status(), reasons]).toEqual(["completed", ["too_late"]]);
  });
});

/** An order whose hotel fails and whose lookup gets 503s, and which was cancelled a quarter of an hour ago. */
async function cancelDuringOutage(options: object = {}, error: Error = bare503) {
  let found: string | Error = bare503;
  const shop = openShop({
    ...options,
    lookup: async () => (found instanceof Error ? Promise.reject(found) : { found, result: {} }),
  });
  shop.errors.set("hotel", error);
  await shop.start();
  await shop.client.cancel("order", "o-1", { waitMs: 0 });
  await shop.advance(15 * MINUTE_MS);
  const recover = (finding: string | Error) => {
    found = finding;
    shop.errors.clear();
    return shop.advance(2 * MINUTE_MS);
  };
  return { ...shop, recover };
}

describe("a cancelled step with a lookup", () => {
  it.each([
    ["applied", lostAnswer, "undone"],
    ["refused", bare503, "refused"],
  ])("waits for its provider, and ends when it is found %s", async (found, error, state) => {
    const shop = await cancelDuringOutage({}, error);
    expect([await shop.status(), await shop.reported()]).toEqual(["retrying", []]);
    await shop.recover(found);
    expect((await shop.ledger())?.map((entry) => entry.state)).toEqual(["undone", state]);
    expect([await shop.status(), await shop.reported()]).toEqual(["cancelled", []]);
    expect([shop.books(), shop.calls]).toEqual([[], ["charge", "hotel"]]);
  });

  it.each([
    [undefined, 23 * HOUR_MS],
    [3 * HOUR_MS, 3 * HOUR_MS],
  ])(
    "had no effect once nothing is found for a lifetime (keyLifetimeMs: %s)",
    async (keyLifetimeMs, waitMs) => {
      const shop = await cancelDuringOutage({ keyLifetimeMs });
      await shop.recover("nothing");
      await shop.advance(waitMs - 3 * MINUTE_MS);
      expect((await shop.ledger())?.map(({ state }) => state)).toEqual(["applied", "unknown"]);
      await shop.advance(3 * MINUTE_MS);
      expect((await shop.ledger())?.map(({ state }) => state)).toEqual(["undone", "refused"]);
      expect([await shop.status(), await shop.reported()]).toEqual(["cancelled", []]);
      expect(shop.calls).toEqual(["charge", "hotel"]);
    },
  );

  it("is compensated if a lagging lookup finds it later", async () => {
    const shop = await cancelDuringOutage({}, lostAnswer);
    await shop.recover("nothing");
    await shop.recover("applied");
    expect([await shop.status(), await shop.reported(), shop.books()]).toEqual([
      "cancelled",
      [],
      [],
    ]);
  });

  it.each([
    ["its lookup keeps throwing", {}, new Error("no such field")],
    ["its lookup may lag for more than a day", { keyLifetimeMs: Infinity }, "nothing"],
  ])("is an unknown outcome if %s", async (_what, options, finding) => {
    const shop = await cancelDuringOutage(options);
    await shop.recover(finding);
    await shop.advance(15 * MINUTE_MS);
    expect((await shop.openLetters()).map(({ reason }) => reason)).toEqual(["unknown_outcome"]);
    expect([shop.books(), shop.calls]).toEqual([[], ["charge", "hotel"]]);
  });

  it("is predicted by the dry run", async () => {
    const shop = openShop({ lookup: () => Promise.reject(bare503) });
    shop.errors.set("hotel", bare503);
    await shop.start();
    await shop.advance(5 * MINUTE_MS);
    const report = JSON.stringify(await shop.act({ kind: "compensate" }, { dryRun: true }));
    expect(report).toContain("compensation starts once its lookup has decided");
    expect(report).not.toContain("is not compensated");
  });
});
