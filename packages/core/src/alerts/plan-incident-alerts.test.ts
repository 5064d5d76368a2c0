import { expect, it } from "vitest";
import type { Incident } from "../operations/incidents/incident.ts";
import type { AlertRule, OpenAlert } from "./alert-rule.ts";
import type { EngineFacts } from "./engine-facts.ts";
import { type IncidentReading, incidentReading, problemReadings } from "./incident-reading.ts";
import { planIncidentAlerts } from "./plan-incident-alerts.ts";
import { serviceProblems } from "./service-problems.ts";

const MINUTE_MS = 60_000;
const KINDS: Record<string, object> = {
  retrying: { kind: "retrying" },
  compensated: { kind: "compensated" },
  lasting: { kind: "retrying", isOutage: true },
};

/** @param counts - by the reason of its dead letters, or one of `KINDS` */
function row(
  cause: string,
  counts: Record<string, number>,
  { step = "charge", parents = [] as string[][] } = {},
): IncidentReading {
  const parts = Object.entries(counts).map(([reason, count]) => ({
    ...{ kind: "letters", count, project: "shop", work: { reason } },
    ...KINDS[reason],
  }));
  const incident = { id: `${step} ${cause}`, consumer: "order", name: step, error: cause };
  return incidentReading({
    ...incident,
    parts,
    parents,
    isCompensation: false,
  } as unknown as Incident);
}

/** Returns a function that evaluates the rule at a minute, and returns the notifications. A new alert has no prefix. */
function watch(threshold = 1, stored: readonly object[] = []) {
  const rule = { id: "r", signal: "incident", threshold, channels: ["c"] } as unknown as AlertRule;
  const open = new Map((stored as OpenAlert[]).map((alert) => [alert.id, alert]));
  const silentSince = new Map<string, number>();
  return (minute: number, ...rows: IncidentReading[]): string[] => {
    const alerts = [...open.values()].map((alert) => {
      const since = silentSince.get(alert.id);
      return { ...alert, silentMs: since === undefined ? since : (minute - since) * MINUTE_MS };
    });
    return planIncidentAlerts(rule, rows, alerts, minute * MINUTE_MS).flatMap((change) => {
      const id = change.kind === "raise" ? change.subject : change.id;
      expect(open.has(id)).toBe(change.kind !== "raise");
      if (change.kind === "silence") silentSince.set(id, minute);
      else silentSince.delete(id);
      open.set(id, JSON.parse(JSON.stringify({ ...open.get(id), ...change, id })));
      if (change.kind === "raise") return change.rule.channels.length > 0 ? change.summary : [];
      if (change.kind === "update")
        return change.notifies ? `${change.isPage ? "page" : "again"} ${change.summary}` : [];
      return change.kind === "recover" && open.delete(id) ? `ended ${id}` : [];
    });
  };
}

it("notifies once, pages again when the severity rises, and notifies at the end", () => {
  const at = watch();
  expect(at(0, row("503", { retrying: 5 }))).toEqual(["order › charge: 5 retrying: 503"]);
  expect(at(1, row("503", { retrying: 900 }))).toEqual([]);
  expect(at(2, row("503", { retrying: 9, paused: 1 }))).toEqual([
    "page order › charge: 1 paused, 9 retrying: 503",
  ]);
  expect(at(3, row("503", { paused: 90, unknown_outcome: 1 }))).toEqual([
    "page order › charge: 1 unknown outcome, 90 paused: 503",
  ]);
  for (const minute of [100, 200]) expect(at(minute, row("503", { paused: 90 }))).toEqual([]);
  expect([at(201), at(202)]).toEqual([[], ["ended order/charge 503"]]);
});

it("has one alert for a place, with its causes in the text, however they change", () => {
  const at = watch();
  const paused = (cause: string, count = 1): IncidentReading => row(cause, { paused: count });
  expect(at(0, paused("a"), paused("b", 2))).toEqual(["order › charge: 3 paused: b; a"]);
  for (const [minute, cause] of ["many", "c", "d"].entries())
    expect(at(minute + 1, paused(cause, 3))).toEqual([]);
});

it.each([
  [[["basket", "checkout"]], "basket › checkout › order › charge"],
  [[[]], "order › charge"],
  [[["checkout"], []], "order › charge"],
  [[["checkout"], ["renewal"]], "order › charge"],
])("names the place of a saga with the parents %j as %s", (parents, place) => {
  expect(watch()(0, row("503", { paused: 2 }, { parents }))).toEqual([`${place}: 2 paused: 503`]);
});

it("repeats for tenfold growth and further unknown outcomes, and pages after a quiet period", () => {
  const notified = (reason: string, counts: Record<number, number>): string[] => {
    const at = watch();
    return Object.entries(counts).flatMap(([minute, count]) =>
      at(Number(minute), row("503", { [reason]: count })).map(
        (text) => `${minute} ${text.split(" ")[0]}`,
      ),
    );
  };
  expect(notified("paused", { 0: 1, 5: 50, 20: 60, 70: 70, 120: 80, 300: 81 })).toEqual([
    "0 order",
    "20 again",
    "300 page",
  ]);
  const trickle = Object.fromEntries([0, 1, 2, 3, 4, 5, 6, 7].map((n) => [10 * n, 10 + n]));
  expect(notified("unknown_outcome", trickle)).toEqual(["0 order", "60 again"]);
  expect(notified("unknown_outcome", { 0: 1, 20: 1, 21: 2, 22: 51 })).toEqual([
    "0 order",
    "21 page",
  ]);
});

it.each([1, 4, 40])("pages at most eight times for an outage that worsens at %i steps", (steps) => {
  const at = watch();
  const reasons = Array.from({ length: steps }, () => "");
  const sent = ["retrying", "paused", "unknown_outcome"].flatMap((reason, phase) =>
    reasons.slice(0, 25).flatMap((_, n) => {
      reasons.fill(reason, n, n === 24 ? steps : n + 1);
      const rows = reasons.flatMap((one, step) =>
        one ? row("503", { [one]: 1 }, { step: `s${step}` }) : [],
      );
      return at(phase * 3 + n / 10, ...rows);
    }),
  );
  const pages = sent.filter((text) => !text.startsWith("again") && !text.includes(": 1 retrying"));
  expect(pages).toHaveLength(2 * Math.min(steps, 4));
});

it("names each step at which an outage that shares one alert leaves an unknown outcome", () => {
  const at = watch();
  const outage = (unknown: string): IncidentReading[] =>
    [..."abcdefgh"].map((step) =>
      row("503", { paused: 1, unknown_outcome: Number(unknown.includes(step)) }, { step }),
    );
  expect(at(0, ...outage(""))).toEqual([expect.stringContaining("and 7 more places")]);
  expect(at(0, ...outage("c"))).toEqual([expect.stringMatching(/^page order › c: 1 unknown/)]);
  expect(at(0, ...outage("cg"))).toEqual([expect.stringMatching(/^again order › g: 1 unknown/)]);
});

it("lets no old place of a shared alert mute a new outage at another", () => {
  const at = watch();
  const others = [..."abcd"].map((step) => row("lost", { unknown_outcome: 1 }, { step }));
  expect(at(0, ...others, row("503", { retrying: 5 }))).toHaveLength(1);
  expect(at(599, ...others, row("503", { retrying: 9 }))).toEqual([]);
  expect(at(600, ...others, row("503", { paused: 9 }))).toEqual([
    expect.stringMatching(/^page order › charge: 9 paused/),
  ]);
});

it("lets no old unknown outcome mute a new outage at its step", () => {
  const at = watch();
  const old = row("lost", { unknown_outcome: 1 });
  expect(at(0, old)).toHaveLength(1);
  expect(at(20, old, row("503", { lasting: 9 }))).toEqual([
    expect.stringMatching(/^page .*9 retrying/),
  ]);
  for (const minute of [30, 40, 50])
    expect([at(minute, old, row("503", { lasting: minute })), at(minute + 5, old)]).toEqual([
      [],
      [],
    ]);
});

it("gives an error its own alert beside many warnings, and reports a rise inside a shared alert", () => {
  const at = watch();
  const steps = (reasons: string[]) =>
    reasons.map((one, n) => row("503", { [one]: 5 }, { step: `s${n}` }));
  const warnings = ["retrying", "retrying"];
  expect(at(0, ...steps(["paused", "retrying", ...warnings]))).toHaveLength(2);
  expect(at(1, ...steps(["paused", "paused", ...warnings]))).toEqual([
    expect.stringMatching(/^page order › s1/),
  ]);
  expect(at(2, ...steps(["paused", "paused", "paused", "retrying"]))).toEqual([
    expect.stringMatching(/^again order › s2/),
  ]);
});

it("pages for a missing worker during a wide outage, and reports each further project", () => {
  const at = watch();
  const outage = [..."abcde"].map((step) => row("503", { paused: 1 }, { step }));
  const down = (...names: string[]) =>
    names.flatMap((name) =>
      problemReadings({
        kind: "no-worker",
        key: name,
        place: "workers",
        label: "Project",
        name,
        detail: "is down",
        count: 1,
        harm: "no-worker",
        owners: [],
        link: { label: "", path: "/" },
      }),
    );
  expect(at(0, ...outage)).toHaveLength(1);
  expect(at(0.1, ...outage, ...down("a"))).toEqual(["Project a is down"]);
  expect(at(1, ...outage, ...down("a", "b"))).toEqual([
    "again Project a is down; Project b is down",
  ]);
  expect(at(16, ...outage, ...down("a", "b", "c"))).toEqual([expect.stringMatching(/^page /)]);
});

it("keeps the alert of a flapping provider open until it has been well for 15 minutes", () => {
  const at = watch();
  const down = row("503", { lasting: 4 });
  const sent = [0, 10, 20, 30].flatMap((minute) => [
    at(minute, down),
    at(minute + 2),
    at(minute + 9),
  ]);
  expect(sent.flat()).toEqual(["order › charge: 4 retrying, with no success in 5 minutes: 503"]);
  expect(at(47)).toEqual(["ended order/charge 503"]);
});

it("continues the alerts that 0.8.0 opened for each cause, and ends them together", () => {
  const stored = ["a", "b"].map((id) => ({
    ...{ id, subject: `order/${id}`, value: 1 },
    announced: {
      harms: ["stopped"],
      atMs: 0,
      count: 1,
      rows: [{ id, place: "order › charge", harms: ["stopped"], partIds: [], lastAtMs: 0 }],
    },
  }));
  const at = watch(1, stored);
  const rows = [row("a", { paused: 1 }), row("b", { paused: 1 })];
  expect([at(100, ...rows), at(102, ...rows), at(103), at(104)]).toEqual([
    [],
    [],
    [],
    ["ended a", "ended b"],
  ]);
});

it("leaves a problem to the older rule that sends it to the same channel", () => {
  const served = { ...row("503", { paused: 1 }), servedChannels: ["c"] };
  expect(watch()(0, served)).toEqual([]);
  expect(watch()(0, served, row("502", { paused: 1 }))).toHaveLength(1);
});

it("applies a threshold neither to an unknown outcome nor to the end of an incident", () => {
  const at = watch(10);
  expect(at(0, row("bug", { paused: 9 }))).toEqual([]);
  expect(at(1, row("bug", { paused: 10 }))).toHaveLength(1);
  for (const minute of [2, 3]) expect(at(minute, row("bug", { paused: 1 }))).toEqual([]);
  expect(at(4, row("lost", { unknown_outcome: 1 }, { step: "ship" }))).toHaveLength(1);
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
      ["order › charge: 40 unsuccessful sagas: 503"],
      [],
      [],
    ]);
    expect(at(minute + 31, row("503", { unknown_outcome: 1, compensated: 40 }))).toEqual([
      "page order › charge: 1 unknown outcome, 40 unsuccessful sagas: 503",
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

it("does not cut a long cause inside an e-mail address, whose rest would not be masked", () => {
  expect(row(`${"x ".repeat(143)}zelda.quorn@example.test`, { paused: 1 }).facts.cause).toMatch(
    /x …$/,
  );
});

it("stays open after a dead letter is resolved, while the step's service is still unavailable", () => {
  const service = { project: "shop", target: "service:order/charge", count: 19, steps: [] };
  const facts = { awaitedServices: [{ ...service, outage: {} }] } as unknown as EngineFacts;
  const outage = (harm: "delayed" | "unavailable") =>
    serviceProblems(facts, () => harm).flatMap(problemReadings);
  const at = watch();
  at(1, ...outage("delayed"));
  expect(at(2, ...outage("delayed"), row("503", { unknown_outcome: 1 }))).toEqual([
    expect.stringMatching(/^page /),
  ]);
  for (const minute of [2.5, 3, 4]) expect(at(minute, ...outage("delayed"))).toEqual([]);
  expect(at(5, ...outage("unavailable"))).toEqual([
    "again order › charge is unavailable · 19 waiting",
  ]);
  expect([at(6), at(20), at(21)]).toEqual([[], [], [expect.stringMatching(/^ended /)]]);
});
