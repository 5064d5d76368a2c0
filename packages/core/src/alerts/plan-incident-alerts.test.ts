import { expect, it } from "vitest";
import type { Incident } from "../operations/incidents/incident.ts";
import type { AlertRule, OpenAlert } from "./alert-rule.ts";
import { type IncidentReading, incidentReading } from "./incident-reading.ts";
import { planIncidentAlerts } from "./plan-incident-alerts.ts";

const MINUTE_MS = 60_000;

/** @param counts - by the reason of its dead letters, or `retrying` or `compensated` */
function row(
  cause: string,
  counts: Record<string, number>,
  { step = "charge", minute = 0, parents = [] as string[][] } = {},
): IncidentReading {
  const parts = Object.entries(counts).map(([reason, count]) => ({
    ...{ id: `${cause} ${reason}`, count, project: "shop", work: { reason } },
    kind: ["retrying", "compensated"].includes(reason) ? reason : "letters",
    fold: cause === "many" ? {} : undefined,
  }));
  return incidentReading({
    ...{ id: `${step} ${cause}`, consumer: "order", name: step, error: cause, parts, parents },
    ...{ isCompensation: false, firstAt: new Date(0), lastAt: new Date(minute * MINUTE_MS) },
  } as unknown as Incident);
}

/** Returns a function that evaluates the rule at a minute, and returns the notifications. */
function watch(threshold = 1): (minute: number, ...rows: IncidentReading[]) => string[] {
  const rule = { id: "r", signal: "incident", threshold } as AlertRule;
  const open = new Map<string, OpenAlert>();
  return (minute, ...rows) =>
    planIncidentAlerts(rule, rows, [...open.values()], minute * MINUTE_MS).flatMap((change) => {
      const id = change.kind === "raise" ? change.subject : change.id;
      expect(open.has(id)).toBe(change.kind !== "raise");
      const silentMs = change.kind === "silence" ? MINUTE_MS : undefined;
      open.set(id, { ...open.get(id), ...change, id, silentMs } as OpenAlert);
      if (change.kind === "raise") return change.summary;
      if (change.kind === "update") return change.notifies ? `again ${change.summary}` : [];
      return change.kind === "recover" && open.delete(id) ? `ended ${id}` : [];
    });
}

it("notifies once, again when the harm rises, and at the end", () => {
  const at = watch();
  expect(at(0, row("503", { retrying: 5 }))).toEqual(["order › charge: 5 retrying: 503"]);
  expect(at(1, row("503", { retrying: 900 }))).toEqual([]);
  expect(at(2, row("503", { retrying: 9, paused: 1 }))).toEqual([
    "again order › charge: 1 paused, 9 retrying: 503",
  ]);
  expect(at(3, row("503", { paused: 90, unknown_outcome: 1 }))).toEqual([
    "again order › charge: 1 unknown outcome, 90 paused: 503",
  ]);
  for (const minute of [100, 200]) expect(at(minute, row("503", { paused: 90 }))).toEqual([]);
  expect([at(201), at(202)]).toEqual([[], ["ended order/charge 503"]]);
});

it.each([
  [[["basket", "checkout"]], "basket › checkout › order › charge"],
  [[[]], "order › charge"],
  [[["checkout"], []], "order › charge"],
  [[["checkout"], ["renewal"]], "order › charge"],
])("names the place of a saga with the parents %j as %s", (parents, place) => {
  expect(watch()(0, row("503", { paused: 2 }, { parents }))).toEqual([`${place}: 2 paused: 503`]);
});

it("reports tenfold growth, further unknown outcomes and a second outage, but not a steady trickle", () => {
  const notified = (reason: string, counts: Record<number, number>): number[] => {
    const at = watch();
    return Object.keys(counts)
      .map(Number)
      .filter(
        (minute) => at(minute, row("503", { [reason]: counts[minute] ?? 0 }, { minute })).length,
      );
  };
  expect(notified("paused", { 0: 1, 5: 50, 20: 60, 70: 70, 120: 80, 300: 81 })).toEqual([
    0, 20, 300,
  ]);
  expect(notified("unknown_outcome", { 0: 1, 30: 2, 60: 2, 110: 2, 160: 2 })).toEqual([0, 60]);
});

it.each([1, 20, 500])(
  "sends a handful of messages for 500 causes at %i steps, and the unknown charge among them at once",
  (steps) => {
    const at = watch();
    const rows = Array.from({ length: 500 }, (_, n) =>
      row(`cause ${n}`, { paused: 20 }, { step: `step${n % steps}` }),
    );
    const sent = [1, 2, 3, 4, 10, 50, 100, 200, 300, 400, 500].flatMap((count, n) =>
      at(n / 15, ...rows.slice(0, count)),
    );
    expect(at(0.68, ...rows, row("lost", { unknown_outcome: 1 }, { step: "step0" }))).toEqual([
      "order › step0: 1 unknown outcome: lost",
    ]);
    sent.push(...at(2, ...rows));
    expect(sent).toHaveLength(steps === 1 ? 3 : 5);
    expect(at(60, ...rows).filter((text) => text.startsWith("order"))).toEqual([]);
  },
);

it("names each step at which an outage that shares one alert leaves an unknown outcome", () => {
  const at = watch();
  const outage = (unknown: string): IncidentReading[] =>
    [..."abcdefgh"].map((step) =>
      row("503", { paused: 1, unknown_outcome: Number(unknown.includes(step)) }, { step }),
    );
  expect(at(0, ...outage(""))).toEqual([expect.stringContaining("and 7 more incidents")]);
  expect(at(0, ...outage("c"))).toEqual([expect.stringContaining("order › c: 1 unknown outcome")]);
  expect(at(0, ...outage("cg"))).toEqual([expect.stringContaining("order › g: 1 unknown outcome")]);
});

it("neither ends nor repeats an alert when its cause is folded or unfolded", () => {
  const at = watch();
  const paused = (cause: string): IncidentReading => row(cause, { paused: 1 });
  expect(at(0, paused("a"), paused("b"))).toHaveLength(2);
  for (const minute of [1, 2, 3]) expect(at(minute, paused("many"))).toEqual([]);
  for (const minute of [30, 31]) expect(at(minute, paused("b"), paused("z"))).toEqual([]);
  expect([at(32), at(33)]).toEqual([[], ["ended order/charge a", "ended order/charge b"]]);
});

it("applies a threshold neither to an unknown outcome nor to the end of an incident", () => {
  const at = watch(10);
  expect(at(0, row("bug", { paused: 9 }))).toEqual([]);
  expect(at(1, row("bug", { paused: 10 }))).toHaveLength(1);
  for (const minute of [2, 3]) expect(at(minute, row("bug", { paused: 1 }))).toEqual([]);
  expect(at(4, row("lost", { unknown_outcome: 1 }))).toHaveLength(1);
});

it("reports an unknown outcome that follows just after the last one was settled", () => {
  const at = watch();
  const lost = row("lost", { unknown_outcome: 1 });
  expect([at(0, lost), at(0.1), at(0.2, lost)].map(({ length }) => length)).toEqual([1, 0, 1]);
});

it.each([1, 60])(
  "ends an alert once only compensated sagas are left after %i minutes, so that the next unknown outcome pages",
  (minute) => {
    const at = watch();
    const left = row("503", { compensated: 40 });
    expect(at(0, row("503", { unknown_outcome: 2, compensated: 30 }))).toHaveLength(1);
    expect([0, 1, 2, 3, 30].map((later) => at(minute + later, left))).toEqual([
      [],
      ["ended order/charge 503"],
      ["order › charge: 40 sagas compensated: 503"],
      [],
      [],
    ]);
    expect(at(minute + 31, row("503", { unknown_outcome: 1, compensated: 40 }))).toEqual([
      "again order › charge: 1 unknown outcome, 40 sagas compensated: 503",
    ]);
  },
);

it("puts a long cause with control characters on one short line", () => {
  const { cause } = row(`a\0\n\ud800b${"😀".repeat(900)}`, { paused: 1 }).facts;
  expect(cause).toBe(`a b${"😀".repeat(297)}…`);
});

it("does not advise a replay of a call that has succeeded", () => {
  expect(row("cycle", { unstorable_result: 1 }).facts.action).toContain("do not repeat");
});
