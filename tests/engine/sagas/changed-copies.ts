// A saga whose every function sorts and shortens the stored lists that it receives.
import { expect } from "vitest";
import type { Client } from "../../../packages/core/src/client/client.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";

type Lists = { list: number[] };
type Call = { context: { input: Lists; results: { make?: Lists } } };

const PLACES = [
  ...["invoke", "limit key", "when", "parallel when", "parallel", "items", "item", "child input"],
  ...["durationMs", "until", "timeoutMs", "data", "compensate", "onFailure"],
];

/** @param length - a result of 64 values or more is held as text */
export function changingOrder(length: number) {
  const lists = (): Lists => ({ list: Array.from({ length }, (_, at) => length - at) });
  const seen = new Map<string, Set<string>>(PLACES.map((place) => [place, new Set()]));
  const change = (place: string, { context }: Call, ...more: (Lists | undefined)[]): number => {
    for (const { list } of [context.input, context.results.make, ...more] as Lists[]) {
      seen.get(place)?.add(list.join());
      list.sort((one, other) => one - other).pop();
    }
    return 1;
  };
  const invokeAs = (place: string) => async (call: Call) => change(place, call);
  const whenAs = (place: string) => (call: Call) => change(place, call) > 0;
  const branch = { invoke: invokeAs("parallel"), when: whenAs("parallel when"), readOnly: true };
  const child = defineSaga("child")
    .step("a", { invoke: async () => 1, readOnly: true })
    .machine();
  const order = defineSaga<Lists>("order")
    .step("make", {
      invoke: async () => lists(),
      compensate: async (call) => change("compensate", call, call.result),
    })
    .step("use", {
      invoke: invokeAs("invoke"),
      when: whenAs("when"),
      limit: { perKey: { key: (call) => change("limit key", call), concurrency: 1 } },
      readOnly: true,
    })
    .parallel("both", { one: branch, other: branch })
    .forEach("each", {
      items: (call) => (change("items", call) > 0 ? [lists(), lists()] : []),
      invoke: async (call) => change("item", call, call.item),
      readOnly: true,
    })
    .step("nested", { invoke: child, input: (call) => change("child input", call), readOnly: true })
    .sleep("nap", { durationMs: (call) => change("durationMs", call) })
    .sleep("wake", { until: (call) => change("until", call) })
    .waitFor("go", {
      event: "GO",
      timeoutMs: (call) => change("timeoutMs", call),
      onTimeout: "continue",
    })
    .request("ask", {
      ...{ service: "bank", command: "hold", success: "held", timeoutMs: 1, readOnly: true },
      data: (call) => ({ count: change("data", call) }),
    })
    .onFailure(invokeAs("onFailure"))
    .machine();
  const project = defineProject({ name: "shop", machines: [order, child] });

  /** The request times out, so the saga compensates. */
  async function expectUnchanged(client: Client): Promise<void> {
    await client.start(order, "o-1", lists());
    await expect(client.result(order, "o-1")).rejects.toMatchObject({ reason: "failed" });
    await expect.poll(() => seen.get("onFailure")?.size).toBeGreaterThan(0);
    const original = new Set([lists().list.join()]);
    expect(seen).toEqual(new Map(PLACES.map((place) => [place, original])));
    const { context } = (await client.get(order, "o-1")) ?? {};
    expect([context?.input, context?.results.make]).toEqual([lists(), lists()]);
  }
  return { project, expectUnchanged };
}
