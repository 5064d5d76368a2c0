import { expect, it } from "vitest";
import type { DueWork } from "./due-work.ts";
import type { EngineFacts } from "./engine-facts.ts";
import { listEngineProblems } from "./engine-problems.ts";
import { problemReadings } from "./incident-reading.ts";

const SERVED = { project: "shop", alive: 1, silentSeconds: 0, servedSeconds: 9_000 };
const HEALTHY = {
  ...{ projects: [SERVED], dueWork: [], failingOutputs: [], stalled: [], stalledByHeld: [] },
  ...{
    held: [],
    inputs: [],
    stuckGroups: [],
    overdueByMachine: [],
    refusedSteps: [],
    uncompensatedSteps: [],
  },
};
const down = (silentSeconds: number) => ({ projects: [{ ...SERVED, alive: 0, silentSeconds }] });
const cron = (silentSeconds: number, ...runPausesSeconds: number[]) => ({
  projects: [{ ...SERVED, alive: 0, silentSeconds, runPausesSeconds }],
});
const MISSED = "Project shop has missed a run: its work is waiting";
const due = (kind: DueWork["kind"], oldestSeconds: number, name = "order") => ({
  dueWork: [{ project: "shop", kind, name, oldestSeconds }],
});
const STALLED = { stalled: [{ project: "shop", subjects: 2, oldestSeconds: 90 }] };
const HELD = { held: [{ machineId: "order", chartId: 1, why: "its logic is missing", count: 7 }] };
const OVERDUE = { overdueByMachine: [{ machineId: "order", count: 1, byMs: 3_600_000 }] };
const FAILING = { failingOutputs: [{ project: "shop", kind: "feed", name: "bus" }] };
const source = (more: object) => ({
  inputs: [
    {
      project: "shop",
      kind: "source",
      name: "billing",
      state: "reading",
      failingMs: null,
      workers: { reading: 1, failing: 0 },
      ...more,
    },
  ],
});
const hotel = (more: object) => ({
  awaitedServices: [
    {
      project: "shop",
      target: "service:booking/hotel",
      count: 20,
      seconds: 3_600,
      steps: [],
      ...more,
    },
  ],
});
const stuck = (count: number, more: object = {}) => ({
  ...{ machineId: "payment", states: ["capturing"], gaveUp: true, oldestAt: new Date() },
  ...{ count, unreported: count, ...more },
});

it.each<[string, object[], string[]]>([
  ["nothing is wrong", [source({}), source({ state: "paused" }), due("timer", 59)], []],
  [
    "parked calls that no worker releases",
    [down(600), hotel({})],
    [
      "no-worker: Project shop has no live worker: its work is waiting",
      "none: booking › hotel is available again · 20 waiting",
    ],
  ],
  [
    "a paused service without a worker",
    [down(600), hotel({ pause: { pausedBy: "ada", reason: "maintenance" }, outage: {} })],
    [
      "delayed: No live worker: events and timers are not processed",
      "none: booking › hotel is paused by ada (maintenance) · 20 waiting",
    ],
  ],
  ["timers that wait briefly for an intake", [source({ timersHeldMs: 59_000 })], []],
  [
    "timers that wait for a long backlog",
    [source({ timersHeldMs: 300_000 })],
    ["delayed: Intake billing is behind, so the timers of its machines wait"],
  ],
  [
    "timers that wait for an intake without progress",
    [source({ timersHeldMs: 2_000, isStalled: true })],
    ["stalled: Intake billing makes no progress, so the timers that its events could prevent wait"],
  ],
  [
    "timers that stopped waiting for an intake that has recovered since",
    [source({ timersFiredAgoMs: 600_000 })],
    [
      "stalled: Intake billing stayed behind, so timers stopped waiting and fired ahead of its backlog",
    ],
  ],
  ["timers that stopped waiting an hour ago", [source({ timersFiredAgoMs: 3_600_000 })], []],
  [
    "a restart",
    [down(19), due("delivery", 19)],
    ["none: Project shop has no live worker: its work is waiting"],
  ],
  [
    "no worker, with all that follows from it",
    [down(90), due("timer", 90), STALLED, OVERDUE, source({ state: "no-worker" })],
    ["no-worker: Project shop has no live worker: its work is waiting"],
  ],
  [
    "no worker just after the database has returned",
    [down(90), due("timer", 90), { watchedSeconds: 5 }],
    ["none: Project shop has no live worker: its work is waiting"],
  ],
  [
    "no worker and no work",
    [down(90)],
    ["delayed: No live worker: events and timers are not processed"],
  ],
  ["a cron job without work", [cron(899)], []],
  ["work that waits for a cron job", [cron(899), due("timer", 890), STALLED, OVERDUE], []],
  ["a cron job that has stopped", [cron(900, 60), due("timer", 890)], [`no-worker: ${MISSED}`]],
  ["an hourly job that is late", [cron(7_199, 3_600), due("timer", 7_000)], []],
  [
    "an hourly job that has stopped",
    [cron(7_200, 3_600), due("timer", 60)],
    [`no-worker: ${MISSED}`],
  ],
  [
    "a cron job that stops again after an outage",
    [cron(900, 60, 86_400, 60), due("timer", 890)],
    [`no-worker: ${MISSED}`],
  ],
  ["a run that is started on demand", [cron(86_400), due("delivery", 2)], [`none: ${MISSED}`]],
  [
    "an old backlog that a cron job leaves behind",
    [cron(30), due("delivery", 930), STALLED],
    ["stalled: Envelopes for order are late"],
  ],
  [
    "a source that a cron job cannot read",
    [cron(30), due("delivery", 10), source({ state: "no-worker" })],
    ["no-worker: Project shop has no live worker: its sources and intakes are not read"],
  ],
  ["a retired project", [{ projects: [SERVED, { ...SERVED, project: "old", alive: 0 }] }], []],
  [
    "stalled work",
    [STALLED, due("call", 90)],
    ["stalled: Project shop is stalled: no worker is processing 2 subjects"],
  ],
  [
    "the backlog of a worker that has just returned",
    [{ projects: [{ ...SERVED, servedSeconds: 5 }] }, due("delivery", 3_600)],
    ["none: Envelopes for order are late"],
  ],
  ["a backlog", [due("delivery", 600)], ["delayed: Envelopes for order are late"]],
  ["an old backlog", [due("delivery", 900)], ["stalled: Envelopes for order are late"]],
  [
    "a limited call",
    [due("limited-call", 8_000, "pay/charge")],
    ["delayed: Calls behind the limit of pay/charge are late"],
  ],
  ["a feed that catches up", [due("feed", 900, "bus")], ["delayed: Events of feed bus are late"]],
  [
    "a failing feed",
    [due("feed", 300, "bus"), FAILING],
    ["stalled: Events of feed bus are late, because the destination fails"],
  ],
  [
    "a relay's brief outage on an idle worker",
    [due("relay", 90, "bus"), STALLED],
    ["delayed: Events of relay bus are late"],
  ],
  [
    "a relay's long outage",
    [due("relay", 300, "bus"), STALLED],
    ["stalled: Events of relay bus are late"],
  ],
  [
    "a deploy",
    [HELD, due("delivery", 120)],
    ["delayed: 7 instances of order are held because its logic is missing"],
  ],
  [
    "a failed deploy",
    [HELD, due("delivery", 300)],
    ["held: 7 instances of order are held because its logic is missing"],
  ],
  ["an exceeded time budget", [OVERDUE], ["delayed: 1 instance of order is overdue"]],
  ["old timers", [OVERDUE, due("timer", 900)], ["stalled: 1 instance of order is overdue"]],
  ["a broker's restart", [source({ failingMs: 59_000 })], ["none: Source billing cannot be read"]],
  [
    "a broker's outage",
    [source({ failingMs: 300_000 })],
    ["unreadable: Source billing cannot be read"],
  ],
  [
    "a loss",
    [source({ expired: 40, expiredAgoMs: 86_000_000 })],
    ["lost-messages: Source billing has lost 40 messages, which the broker deleted unread"],
  ],
  [
    "a possible loss",
    [source({ mayHaveLost: true, expiredAgoMs: 1_000 })],
    [
      "none: Source billing may have lost messages, because its queue was full or had expired, or its exchange was deleted; the worker's log says which",
    ],
  ],
  ["yesterday's loss", [source({ expired: 40, expiredAgoMs: 86_400_000 })], []],
  [
    "one failing worker",
    [source({ workers: { reading: 1, failing: 1 } })],
    ["none: Source billing fails on some workers"],
  ],
  [
    "an intake that never finds a subject",
    [source({ kind: "intake", withoutSubject: 12 })],
    [
      "none: Intake billing has found no subject in any of its last 12 messages: check its subjectFrom",
    ],
  ],
  [
    "instances that have just entered an overdue state, which explain no late timer",
    [
      { overdueByMachine: [{ machineId: "order", state: "picking.late", count: 2, byMs: 1 }] },
      due("timer", 90),
    ],
    [
      "delayed: Timers of order are late",
      "overdue: 2 instances of order are overdue in picking.late",
    ],
  ],
  [
    "stuck instances that have dead letters",
    [{ stuckGroups: [stuck(200, { unreported: 0 })] }],
    [],
  ],
  [
    "stuck instances of two versions",
    [{ stuckGroups: [stuck(2), stuck(3)] }],
    ["stopped: 5 instances of payment are stuck in capturing: a call is no longer retried"],
  ],
])("lists %s", (_name, parts, expected) => {
  const problems = listEngineProblems(Object.assign({}, HEALTHY, ...parts) as EngineFacts);
  const listed = problems.filter(({ explainedBy }) => !explainedBy);
  expect(
    listed.map(({ harm = "none", label, name, detail }) =>
      [`${harm}:`, label, name, detail].filter(Boolean).join(" "),
    ),
  ).toEqual(expected);
});

it.each([
  [90, "delayed"],
  [3_600, "unavailable"],
])("the alert of an outage of %i s names the provider, and links to Incidents", (seconds, harm) => {
  const facts = { ...HEALTHY, ...hotel({ outage: {}, seconds }) } as unknown as EngineFacts;
  expect(listEngineProblems(facts).flatMap(problemReadings)).toMatchObject([
    { facts: { harm, action: expect.stringMatching(/^Check the provider/), path: "/" } },
  ]);
});
