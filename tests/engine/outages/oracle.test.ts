// Each rule must catch its fault, also next to the case that it exempts. The records here are written, not played.
import { expect, it } from "vitest";
import { times } from "../simulation/scenario.ts";
import { FAULTS, type Fault, SECOND, TIMEOUT_MS } from "./faults.ts";
import { findViolations } from "./oracle.ts";
import type { Action, Run } from "./play.ts";
import type { Request } from "./providers.ts";
import { type Order, type Provider, plainOrder } from "./scenario.ts";
import type { ShapeName } from "./shapes.ts";

/** A request: its second, the number of its order, its fault, and any other fields. By default it is a `book`. */
type Line = readonly [second: number, order: number, fault?: Fault, rest?: Partial<Request>];

interface Story {
  readonly lines: readonly Line[];
  readonly shape?: ShapeName;
  /** By number. An order starts with its first request, unless it says otherwise. */
  readonly orders?: Readonly<Record<number, Partial<Order>>>;
  readonly outage?: readonly [from: number, until: number];
  readonly pause?: readonly [from: number, until: number];
  readonly crash?: number;
  /** The following concern order 0. */
  readonly action?: readonly [second: number, kind: Action["kind"]];
  readonly letter?: readonly [second: number, reason: string, isOpen?: boolean];
  readonly reading?: readonly [second: number, state: string];
  readonly status?: string;
  readonly events?: readonly string[];
}

function runOf({
  lines,
  shape = "plain",
  outage,
  pause,
  crash,
  action,
  letter,
  reading,
  ...story
}: Story): Run {
  const spanOf = ([from, until]: readonly [number, number]) => ({
    fromMs: from * SECOND,
    untilMs: until * SECOND,
  });
  const provider: Provider = {
    ...{ name: "hotel", shapes: [shape] },
    outages: outage ? [{ ...spanOf(outage), fault: "http503" }] : [],
    pauses: pause ? [{ ...spanOf(pause), hasEnd: false }] : [],
  };
  const sorted = lines.toSorted(([first], [second]) => first - second);
  const orders = times(Math.max(...lines.map(([, at]) => at)) + 1, (at) => ({
    ...plainOrder(provider, at, (sorted.find((line) => line[1] === at)?.[0] ?? 0) * SECOND),
    ...story.orders?.[at],
  }));
  const order = orders[0] as Order;
  const { subject } = order;
  const requests = sorted.map(([second, at, fault, rest]): Request => {
    const { path = "book" } = rest ?? {};
    const atMs = second * SECOND;
    return {
      ...{ order: orders[at] as Order, path, key: `${path}-${at}`, atMs, fault },
      provider: path === "confirm" || path === "release" ? undefined : provider,
      endMs: fault && !FAULTS[fault].error ? atMs + TIMEOUT_MS : atMs,
      ...{ isApplied: fault === undefined, isDeclined: false, ...rest },
    };
  });
  const [second = 0, reason = "", isOpen = false] = letter ?? [];
  return {
    scenario: { providers: [provider], orders, crashes: [] },
    requests,
    letters: letter
      ? [{ subject, consumer: "hotel", reason, error: "", atMs: second * SECOND, isOpen }]
      : [],
    actions: action ? [{ order, kind: action[1], atMs: action[0] * SECOND }] : [],
    readings: reading
      ? [{ order, key: "book-0", state: reading[1], atMs: reading[0] * SECOND }]
      : [],
    crashesMs: crash === undefined ? [] : [crash * SECOND],
    statuses: new Map([[subject, story.status]]),
    events: (story.events ?? []).map((id) => ({ id, subject })),
    loggedErrors: [],
  };
}

const failing = (fault: Fault, count: number, interval: number, order = 0, from = 0): Line[] =>
  times(count, (at) => [from + at * interval, order, fault]);
/** Further orders, each of which is answered. */
const healthy = (count: number, interval: number): Line[] =>
  times(count, (at) => [25 + at * interval, at + 1]);
const event = (second: number, key: string): Line => [second, 0, undefined, { path: "event", key }];

const CLOSING: Line[] = [
  ...times(3, (at): Line => [0, at, "http503"]),
  ...failing("http503", 6, 60, 0, 3),
];
const BUSY: Line[] = [
  [0, 0, "retryAfterOnCause"],
  [30, 0],
];
const BOOKED: Line[] = [
  [0, 0],
  [0, 0, undefined, { path: "confirm", bookings: ["book-0"] }],
];
const CANCELLED = { 0: { cancelMs: 10 * SECOND } };
const BROKEN = { 0: { broken: { fault: "http503", untilMs: Infinity } } } as const;
const RELEASE = { path: "release" } as const;
const UNDO = { path: "undo", bookings: ["book-0"] } as const;
const backlog = (interval: number): Line[] => [
  ...times(20, (at): Line => [0, at, "http503"]),
  [3, 0, "http503"],
  ...times(20, (at): Line => [100 + at * interval, at]),
];

/** The rule, the fault, a story that the rule allows, and the changes that make it that fault. */
const CASES: readonly (readonly [string, string, Story, Partial<Story>])[] = [
  [
    "noEffectRepeats",
    "a second booking",
    { lines: [[0, 0]] },
    {
      lines: [
        [0, 0],
        [1, 0],
      ],
    },
  ],
  [
    "noEffectRepeats",
    "a second refund",
    { lines: [[0, 0, undefined, UNDO]] },
    {
      lines: [
        [0, 0, undefined, UNDO],
        [1, 0, undefined, { ...UNDO, key: "other" }],
      ],
    },
  ],
  [
    "noExpiredKeyInDoubtIsSent",
    "a lifetime that starts after a 429",
    {
      shape: "shortKeys",
      lines: [
        [0, 0, "refusesConnections"],
        [300, 0, "http503"],
        [400, 0],
      ],
    },
    {
      lines: [
        [0, 0, "http429"],
        [300, 0, "http503"],
        [400, 0],
      ],
    },
  ],
  [
    "noExpiredKeyInDoubtIsSent",
    "a replay without an answer",
    {
      shape: "shortKeys",
      lines: [
        [0, 0, "http503"],
        [400, 0],
      ],
      action: [400, "answer"],
    },
    { action: [400, "replay"] },
  ],
  [
    "ordersEndAsTheBooksSay",
    "a cancelled order that keeps its booking",
    { lines: BOOKED, orders: CANCELLED, status: "completed" },
    { status: "cancelled" },
  ],
  [
    "ordersEndAsTheBooksSay",
    "an order that never ends",
    { lines: BOOKED, status: "completed" },
    { status: "active" },
  ],
  [
    "ordersEndAsTheBooksSay",
    "an expired key without an effect that stays a dead letter",
    {
      shape: "shortKeys",
      lines: [[0, 0, "resets", { isApplied: true }]],
      letter: [400, "paused", true],
      status: "active",
    },
    { lines: [[0, 0, "http503"]] },
  ],
  [
    "deadLettersHaveACause",
    "an outage that uses the ten minutes",
    { lines: [...failing("http503", 21, 30), ...healthy(12, 50)], letter: [600, "paused"] },
    { lines: failing("http503", 21, 30) },
  ],
  [
    "deadLettersHaveACause",
    "a pause that uses the ten minutes",
    { lines: failing("throwsOther", 2, 600), letter: [600, "paused"] },
    { pause: [10, 600] },
  ],
  [
    "deadLettersHaveACause",
    "a 500 that counts at a closed gate",
    { lines: failing("http500", 21, 30), letter: [600, "paused"] },
    { lines: [...failing("http500", 21, 30), [1, 1, "http500"], [2, 2, "http500"]] },
  ],
  [
    "deadLettersHaveACause",
    "an outage that uses an XState service's attempts",
    { shape: "machine", lines: failing("http500", 5, 2), letter: [8, "max_attempts"] },
    { lines: failing("http503", 5, 2) },
  ],
  [
    "deadLettersHaveACause",
    "a policy that loses attempts",
    { shape: "ownRetry", lines: failing("http503", 4, 5), letter: [15, "paused"] },
    { lines: failing("http503", 3, 5) },
  ],
  [
    "deadLettersHaveACause",
    "an unsent key that expires",
    { shape: "shortKeys", lines: [[0, 0, "http503"]], letter: [360, "paused"] },
    { lines: [[0, 0, "refusesConnections"]] },
  ],
  [
    "deadLettersHaveACause",
    "an unknown outcome of an unsent call",
    {
      lines: [[0, 0, "refusesConnections"]],
      orders: CANCELLED,
      crash: 0,
      letter: [10, "unknown_outcome"],
    },
    { crash: 20 },
  ],
  [
    "ledgerStatesMatchTheBooks",
    "a doubt although no compensation has connected",
    {
      lines: [
        [0, 0],
        [1, 0, "http503", UNDO],
      ],
      reading: [60, "unknown"],
    },
    {
      lines: [
        [0, 0],
        [1, 0, "refusesConnections", UNDO],
      ],
    },
  ],
  [
    "ledgerStatesMatchTheBooks",
    "a compensated booking that is still applied",
    {
      lines: [
        [0, 0],
        [30, 0, undefined, UNDO],
      ],
      reading: [20, "applied"],
    },
    { reading: [60, "applied"] },
  ],
  [
    "brokenOrdersPause",
    "a broken order that waits among healthy ones",
    {
      lines: [...failing("http503", 21, 30), ...healthy(18, 50)],
      orders: BROKEN,
      letter: [700, "paused"],
    },
    { letter: [800, "paused"] },
  ],
  [
    "eventsKeepTheirOrder",
    "an event that overtakes another",
    { lines: [event(0, "a"), event(1, "b")], events: ["a", "b"] },
    { events: ["b", "a"] },
  ],
  [
    "retryAfterIsObeyed",
    "an early call after an unrelated crash",
    { lines: BUSY, crash: 0 },
    { crash: 10 },
  ],
  [
    "retryAfterIsObeyed",
    "an early call before Retry now",
    { lines: BUSY, action: [30, "retry"] },
    { action: [31, "retry"] },
  ],
  [
    "pausesHoldEveryCall",
    "a call two seconds into a pause",
    { lines: [[11, 0]], pause: [10, 60] },
    { lines: [[12, 0]] },
  ],
  [
    "pausesHoldEveryCall",
    "a lookup that starts an attempt in a pause",
    {
      shape: "lookedUp",
      lines: [
        [0, 0, "hangs"],
        [30, 0, undefined, { path: "lookup", key: "book-0" }],
      ],
      pause: [10, 60],
    },
    {
      lines: [
        [0, 0, "http503"],
        [30, 0, undefined, { path: "lookup", key: "book-0" }],
      ],
    },
  ],
  [
    "waitingUsesNoAttempts",
    "an attempt without a request or a crash",
    { lines: [[10, 0, undefined, { attempt: 2 }]], crash: 5 },
    { crash: 15 },
  ],
  [
    "closedGatesOnlyProbe",
    "a probe that keeps its own backoff",
    { lines: [...CLOSING, ...failing("http503", 4, 60, 0, 400)] },
    { lines: [...CLOSING, ...failing("http503", 4, 8, 0, 400)] },
  ],
  [
    "closedGatesOnlyProbe",
    "a crash that opens a gate",
    { lines: [...CLOSING, ...failing("http503", 4, 0.5, 0, 400)], crash: 400 },
    { crash: 390 },
  ],
  [
    "closedGatesOnlyProbe",
    "a Retry now that opens a gate",
    { lines: [...CLOSING, ...failing("http503", 4, 4, 0, 400)], action: [400, "retry"] },
    { action: [390, "retry"] },
  ],
  [
    "closedGatesOnlyProbe",
    "a gate that opens between two probes",
    { lines: [...CLOSING, ...failing("http503", 4, 8, 0, 430)] },
    { lines: [...CLOSING, ...failing("http503", 4, 8, 0, 420)] },
  ],
  [
    "gatesOpenGradually",
    "a backlog that starts at once",
    { lines: backlog(0.5) },
    { lines: backlog(0.1) },
  ],
  [
    "noCallStaysParked",
    "a call that waits after the outage",
    {
      lines: [
        [0, 0, "http503"],
        [300, 0],
      ],
      outage: [0, 220],
    },
    { outage: [0, 200] },
  ],
  [
    "noCallStaysParked",
    "a call that waits for more than a broken order's turn",
    {
      lines: [
        [0, 0, "http503"],
        [30, 1, "http503"],
        [140, 0],
      ],
      outage: [0, 1],
    },
    {
      lines: [
        [0, 0, "http503"],
        [30, 1, "http503"],
        [160, 0],
      ],
    },
  ],
  [
    "hastyCallsNeverWait",
    "a policy that waits without a pause",
    { shape: "ownRetry", lines: failing("http503", 2, 60), pause: [2, 60] },
    { pause: [2, 20] },
  ],
  [
    "hastyCallsNeverWait",
    "a fallback that never runs",
    { shape: "bestEffort", lines: failing("http503", 21, 30) },
    { lines: failing("http503", 30, 30) },
  ],
  [
    "healthyCallsNeverWait",
    "a tenant that waits for another's outage",
    {
      shape: "perTenant",
      lines: [
        [0, 0, "http503"],
        [30, 1],
      ],
      orders: { 1: { startMs: 0 } },
    },
    { orders: { 1: { startMs: 0, tenant: "globex" } } },
  ],
  [
    "cancellationEndsTheWait",
    "a probe for a cancelled order",
    {
      lines: [
        [30, 0],
        [30, 0, undefined, RELEASE],
      ],
      orders: CANCELLED,
      crash: 30,
    },
    { crash: 20 },
  ],
  [
    "cancellationEndsTheWait",
    "a cancellation that waits for the gate",
    {
      lines: [
        [0, 0, "hangs"],
        [30, 0, undefined, RELEASE],
      ],
      orders: CANCELLED,
    },
    {
      lines: [
        [0, 0, "http503"],
        [30, 0, undefined, RELEASE],
      ],
    },
  ],
];

it.for(CASES)("%s catches %s", ([rule, , allowed, changes]) => {
  const violationsOf = (story: Story) =>
    findViolations(runOf(story)).filter((violation) => violation.startsWith(rule));
  expect(violationsOf(allowed)).toEqual([]);
  expect(violationsOf({ ...allowed, ...changes })).not.toEqual([]);
});
