import { expect, it } from "vitest";
import { parseChart } from "../../charts/parse-chart.ts";
import { isLongLived } from "./long-lived.ts";

it.each([
  ["returns to its start", { on: { done: "idle" } }, {}, true],
  ["takes its start event again in another state", { on: { start: "busy" } }, {}, true],
  [
    "can be retried, but can end",
    { on: { retry: "idle", done: "end" } },
    { end: { type: "final" } },
    false,
  ],
  [
    "ends in a state that is not marked as final",
    { on: { retry: "idle", done: "end" } },
    { end: {} },
    false,
  ],
  ["repeats only another event", {}, {}, false],
])("judges a machine that %s", (_, busy, more, expected) => {
  const states = { idle: { on: { start: "busy" } }, busy, ...more };
  const chart = parseChart({ id: "m", initial: "idle", on: { ping: { actions: "log" } }, states });
  expect(isLongLived(chart, "start")).toBe(expected);
});
