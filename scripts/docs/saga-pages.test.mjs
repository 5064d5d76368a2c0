import { readFileSync } from "node:fs";
import { transformSync } from "esbuild";
import { expect, it } from "vitest";
import { SHOWN_STATUS_TEXTS } from "../../packages/core/src/kernel/display-status.ts";
import { NonRetryableError } from "../../packages/core/src/kernel/retry-errors.ts";
import { defineSaga } from "../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../packages/core/src/sagas/retry-policy.ts";
import { sagaBench } from "../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { fromRoot } from "../steps/paths.mjs";

const HOUR_MS = 3_600_000;
const refusal = new NonRetryableError("declined");
const outage = Object.assign(new Error("no connection"), {
  code: "ECONNREFUSED",
  isAxiosError: true,
});
const lost = Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });

const blockOf = (page, start) =>
  readFileSync(fromRoot(page), "utf8").split(start)[1].split("```")[0];
const diagram = blockOf("docs/reference/statuses.md", "```mermaid");

const ACTIONS = {
  resume: (bench) => bench.act({ kind: "resume" }),
  cancel: (bench) => bench.client.cancel("order", "o-1"),
  replay: (bench) => bench.replay(),
};

/** Run an order whose calls first throw these errors. Its status is read during each call, and whenever it rests. */
async function play(errors, ...actions) {
  const statuses = ["[*]"];
  const read = async () => {
    const state = await bench.client.get("order", "o-1");
    if (state.shownStatus !== statuses.at(-1)) statuses.push(state.shownStatus);
    return state;
  };
  const call = (name) => async () => {
    await read();
    if (errors[name]?.length > 0) throw errors[name].shift();
  };
  const bench = sagaBench(() =>
    defineSaga("order", { defaults: { retry: new RetryPolicy({ maxAttempts: 2 }) } })
      .step("charge", { invoke: call("charge"), compensate: call("refund") })
      .step("ship", { invoke: call("ship"), compensate: async () => {} })
      .machine(),
  );
  await bench.client.start("order", "o-1");
  await bench.advance(HOUR_MS);
  for (const action of actions) {
    await read();
    await ACTIONS[action](bench);
    await bench.advance(HOUR_MS);
  }
  const state = await read();
  return { state, arrows: statuses.slice(1).map((to, at) => `${statuses[at]} --> ${to}`) };
}

it("the diagram of statuses has the console's labels", () => {
  const labels = [...diagram.matchAll(/^ +(\w+): (.+)$/gm)].map(([, id, label]) => [id, label]);
  const drawn = new Set([...diagram.matchAll(/--> (\w+)/g)].map(([, id]) => id));
  expect(labels.sort()).toEqual([...drawn].map((id) => [id, SHOWN_STATUS_TEXTS[id]?.label]).sort());
});

it("the engine takes every arrow of the diagram of statuses", async () => {
  const orders = [
    await play({ charge: [outage, outage] }, "resume"),
    await play({ ship: [refusal] }),
    await play({ ship: [refusal], refund: [refusal] }, "resume"),
    await play({ ship: [outage, outage] }, "cancel"),
    await play({ ship: [lost, lost] }, "cancel", "replay"),
    await play({ ship: [lost, refusal] }, "replay"),
  ];
  expect(orders.flatMap(({ arrows }) => arrows)).toEqual(
    expect.arrayContaining(diagram.match(/\S+ --> \w+/g)),
  );
  expect(orders[1].state).toMatchObject({
    shownStatus: "compensated",
    value: "failed",
    status: "done",
  });
});

it.each([
  ["before the event", false, "cancelled", 1],
  ["after the empty pivot", true, "paused", 0],
])("the final wait, cancelled %s", async (_, isDelivered, shownStatus, restored) => {
  const source = blockOf("docs/how-to/handle-saga-failures.md", 'title="final-wait.ts"');
  const restores = [];
  const coupons = { redeem: async () => 5, restore: async () => restores.push(1) };
  const mail = { send: () => Promise.reject(refusal) };
  const module = {};
  const { code } = transformSync(source, { loader: "ts", format: "cjs" });
  new Function("module", "require", code)(module, () => ({ defineSaga, coupons, mail }));
  const bench = sagaBench(() => module.exports.order);
  await bench.client.start("order", "o-1", {});
  if (isDelivered) await bench.client.send("order", "o-1", { type: "DELIVERED" });
  await bench.advance(HOUR_MS);
  const answer = await bench.client.cancel("order", "o-1").catch(({ reason }) => reason);
  expect(answer).toEqual(isDelivered ? "too_late" : { status: "taken" });
  await bench.advance(HOUR_MS);
  expect(await bench.client.get("order", "o-1")).toMatchObject({ shownStatus });
  expect(restores).toHaveLength(restored);
});
