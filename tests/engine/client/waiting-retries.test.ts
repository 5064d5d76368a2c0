import { expect, it } from "vitest";
import { defineSaga } from "../../../packages/core/src/index.ts";
import { memoryGateStore } from "../../../packages/core/src/stores/memory/effects/memory-gate-store.ts";
import { sagaBench } from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";

const HOUR_MS = 3_600_000;

function openShop(invoke: () => Promise<unknown>) {
  const order = defineSaga("order").step("charge", { invoke, compensate: invoke }).machine();
  return { ...sagaBench(() => order), order };
}

it("get and watch say that an order waits for an outage, until the service answers", async () => {
  let isDown = true;
  const { client, order, advance, clock } = openShop(async () => {
    if (isDown) throw Object.assign(new Error("busy"), { status: 429 });
  });
  await client.start(order, "o-1", {});
  await advance(HOUR_MS);
  const waitingFor = { kind: "outage", service: "order/charge", until: expect.any(String) };
  const retries = [{ step: "charge", isCompensation: false, waitingFor }];
  const state = await client.get(order, "o-1");
  expect(state).toMatchObject({ shownStatus: "retrying", retries });
  const leftMs = Date.parse(state?.retries?.[0]?.waitingFor.until ?? "") - clock.now().getTime();
  expect(leftMs).toBeGreaterThanOrEqual(0);
  expect(leftMs).toBeLessThanOrEqual(60_000);

  isDown = false;
  const seen = [];
  for await (const progress of client.watch(order, "o-1")) seen.push(progress);
  expect(seen[0]?.retries).toEqual(retries);
  expect(seen.at(-1)).toEqual({
    ...{ status: "done", shownStatus: "completed" },
    steps: [{ name: "charge", status: "succeeded" }],
  });
});

it("an unsent call of a paused service is retrying, and the client learns neither who paused it nor why", async () => {
  const { client, order, advance, clock, database } = openShop(async () => {});
  const endsAtMs = clock.now().getTime() + HOUR_MS;
  const pause = { target: "service:order/charge", pausedBy: "ada", reason: "audit", endsAtMs };
  await memoryGateStore(database, "shop").pause(pause);
  await advance(2_000);
  await client.start(order, "o-1", {});
  await advance(2_000);
  const until = new Date(endsAtMs).toISOString();
  const { shownStatus, retries } = (await client.get(order, "o-1")) ?? {};
  expect([shownStatus, retries]).toEqual([
    "retrying",
    [
      {
        step: "charge",
        isCompensation: false,
        waitingFor: { kind: "pause", service: "order/charge", until },
      },
    ],
  ]);
});
