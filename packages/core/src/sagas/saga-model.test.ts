import { describe, expect, it } from "vitest";
import { chartGraph } from "../charts/graph.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { isJsonObject } from "../kernel/json.ts";
import { callLabel, workLabel } from "./call-labels.ts";
import { RetryPolicy } from "./retry-policy.ts";
import { sagaBuilder } from "./saga-builder.ts";
import { labelsOf, quotedStates } from "./saga-labels.ts";
import { isIrreversible, sagaModelOf } from "./saga-model.ts";

const retry = new RetryPolicy({ maxAttempts: 2 });
const call = async (): Promise<null> => null;
const when = (): boolean => true;

const chart = sagaBuilder("order", { startEvent: "START" })
  .step("charge", { invoke: "bank", compensate: "refund", retry, timeoutMs: 500, when })
  .parallel("book", {
    hotel: { invoke: call, compensate: call, retry },
    car: { invoke: call, when },
  })
  .waitFor("approval", { event: "YES", rejectEvent: "NO", timeoutMs: 900 })
  .sleep("rest", { durationMs: () => 5 })
  .request("reserve", {
    service: "stock",
    command: "stock.reserve",
    success: "stock.reserved",
    failure: "stock.refused",
    timeoutMs: 700,
    compensate: { command: "stock.release" },
  })
  .forEach("pay", { items: () => [1], invoke: call, compensate: call })
  .build();

it("has a label without generated names for every state, call and event of a saga", () => {
  const parsed = parseChart(chart);
  const labels = labelsOf(parsed);
  const { states, transitions } = chartGraph(parsed);
  const texts = [
    ...states.map(({ path }) => labels.state(path)),
    ...states.flatMap(({ invokes }) => invokes.map(({ src }) => labels.call(src))),
    ...transitions
      .filter(({ event }) => !event.startsWith("done.state"))
      .map(({ event }) => labels.event(event)),
  ];
  expect(texts.filter((text) => /_|[a-z][A-Z]|(steps|compensating)\./.test(text))).toEqual([]);
  expect(texts).toEqual(
    expect.arrayContaining(["retry hotel", "undo pay for each item", "refund"]),
  );
  expect(
    ["invoke.compensate_pay", "error.platform.compensate_pay", "invoke.pay"].map(workLabel),
  ).toEqual(["undo pay", "undo pay failed", "pay"]);
  expect(callLabel("compensate_pay")).toBe("undo pay");
  expect(quotedStates(["steps.reserve.waiting"], sagaModelOf(parseChart(chart)))).toBe("'reserve'");
});

it.each([
  ["invoke.pay", "pay"],
  ["action.compensate_pay", "undo pay"],
  ["error.platform.compensate_pay", "undo pay failed"],
  ["after.compensation_payTimeout", "timeout of undo pay"],
  ["order.placed", "order.placed"],
])("shows the dead-letter type %s as %s", (type, label) => {
  expect(workLabel(type)).toBe(label);
});

describe("the model of a saga", () => {
  const model = sagaModelOf(parseChart(chart));

  it("lists every declared step in order", () => {
    expect(model?.startEvent).toBe("START");
    expect(model?.steps).toMatchObject([
      {
        name: "charge",
        kind: "call",
        src: "bank",
        state: "steps.charge",
        retryState: "steps.chargeRetrying",
        choiceState: "steps.chargeIf",
        timer: { ref: "xstate.after.500.order.steps.charge", delayMs: 500 },
        compensation: { src: "refund", state: "compensating.charge" },
      },
      { name: "hotel", kind: "call", group: "book", retryState: "steps.book.hotel.retrying" },
      { name: "car", kind: "call", group: "book", choiceState: "steps.book.car.deciding" },
      {
        name: "approval",
        kind: "wait",
        events: ["YES"],
        rejectEvent: "NO",
        timer: { delayMs: 900 },
      },
      { name: "rest", kind: "sleep" },
      { name: "reserve", kind: "request", timer: { delayMs: 700 } },
      { name: "pay", kind: "forEach" },
    ]);
    expect(model?.compensations.map(({ step }) => step).join()).toBe("pay,reserve,hotel,charge");
    expect(model?.steps.filter(isIrreversible).map(({ name }) => name)).toEqual(["car"]);
  });

  it("does not depend on the key order of the stored chart", () => {
    const reversed = JSON.stringify(chart, (_, value) =>
      isJsonObject(value) ? Object.fromEntries(Object.entries(value).reverse()) : value,
    );
    expect(sagaModelOf(parseChart(JSON.parse(reversed)))).toEqual(model);
  });

  it("is absent for a chart that only shares a saga's state names", () => {
    const steps = { initial: "one", states: { one: { after: { 5: "#own.failed" } } } };
    const own = { id: "own", initial: "steps", states: { steps, failed: { type: "final" } } };
    expect(sagaModelOf(parseChart(own))).toBeUndefined();
  });
});
