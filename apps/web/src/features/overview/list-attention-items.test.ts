import { listEngineProblems } from "@sagascope/core/internal";
import { describe, expect, it } from "vitest";
import { listAttentionItems } from "./list-attention-items.ts";
import { listRows } from "./list-rows.ts";
import type { Situation } from "./overview.ts";

const AT = new Date(Date.UTC(2026, 7, 21, 12));
const HEALTHY = {
  projects: [{ project: "shop", alive: 1, silentSeconds: 0, servedSeconds: 9_000 }],
  ...{ dueWork: [], failingOutputs: [], stalled: [], stalledByHeld: [], held: [], inputs: [] },
  ...{ stuckGroups: [], overdueByMachine: [], refusedSteps: [], uncompensatedSteps: [] },
};
const overview = (over: object) =>
  ({
    ...{ at: AT, unlisted: 0, incidents: [], jobs: [], ...over },
    problems: listEngineProblems({ ...HEALTHY, ...over }),
  }) as unknown as Situation;
const read = (over: object) =>
  listAttentionItems(overview(over)).map(({ what, detail }) => `${what} ${detail}`);

describe("listAttentionItems", () => {
  it("is empty when nothing is wrong", () => {
    expect(read({})).toEqual([]);
  });

  it("warns that no worker is alive even when there is no backlog", () => {
    expect(read({ projects: [] })).toEqual(["No live worker: events and timers are not processed"]);
  });

  it("names an overdue state and its first subjects", () => {
    const group = { machineId: "order", state: "picking.late", byMs: 1, subjects: ["o-1", "o-2"] };
    expect([2, 5].flatMap((count) => read({ overdueByMachine: [{ ...group, count }] }))).toEqual([
      "2 instances of order are overdue in picking.late",
      "5 instances of order are overdue in picking.late: o-1, o-2 and 3 more",
    ]);
    const [few] = listAttentionItems(overview({ overdueByMachine: [{ ...group, count: 2 }] }));
    expect(few?.orders).toEqual([
      { subject: "o-1", href: "/instances/order/o-1" },
      { subject: "o-2", href: "/instances/order/o-2" },
    ]);
  });

  it("links stuck instances to their list, and held ones to an example", () => {
    const states = { states: ["steps.capturing"], stateLabels: ["capturing"] };
    const items = listAttentionItems(
      overview({
        stuckGroups: [
          { machineId: "payment", ...states, gaveUp: true, count: 1, unreported: 1, oldestAt: AT },
        ],
        held: [
          {
            machineId: "rental",
            why: "its logic is missing",
            example: "r-3",
            count: 10_000,
            isLowerBound: true,
          },
        ],
      }),
    );
    expect(items.map(({ what, detail, action }) => [`${what} ${detail}`, action?.href])).toEqual([
      [
        "At least 10,000 instances of rental are held because its logic is missing",
        "/instances/rental/r-3",
      ],
      [
        "1 instance of payment is stuck in capturing: a call is no longer retried",
        "/instances?attention=stuck&machine=payment&state=steps.capturing",
      ],
    ]);
  });

  it.each([
    ["a", "Source a cannot be read: denied"],
    ["abcde", "Source a, b, c and 2 more cannot be read"],
  ])("reports the unreadable sources %s", (names, words) => {
    const failing = {
      project: "shop",
      kind: "source",
      failingMs: 1,
      lastError: { message: "denied" },
    };
    expect(read({ inputs: [...names].map((name) => ({ ...failing, name })) })).toEqual([words]);
  });

  it("says that causes are missing from the list", () => {
    expect(read({ unlisted: 2 })).toEqual(["Smaller causes of dead letters are not listed here"]);
  });

  it("lists what blocks all work, then paused jobs, incidents and warnings", () => {
    const incident = (id: string) => ({
      id,
      parts: [{ kind: "compensated", filter: { failure: id } }],
    });
    const job = (id: string, state: string, failure: string) => ({
      id,
      state,
      filter: { failure },
    });
    const rows = listRows(
      overview({
        projects: [],
        approvalsPending: 1,
        incidents: [incident("large"), incident("with a paused job")] as never,
        jobs: [
          job("shown in its row", "paused", "with a paused job"),
          job("alone", "paused", "gone"),
          job("busy", "running", "gone"),
        ] as never,
      }),
    );
    expect(rows.map(({ id }) => id)).toEqual([
      "workers",
      "alone",
      "with a paused job",
      "large",
      "approvals",
    ]);
  });

  const HOTEL = { project: "shop", target: "service:booking/hotel", count: 20, seconds: 90 };
  const awaitedServices = [{ ...HOTEL, steps: [], outage: {} }];

  it("links an outage to no list, because none has exactly its orders", () => {
    const items = listAttentionItems(overview({ awaitedServices }));
    expect(items.map(({ what, action }) => [what, action])).toEqual([
      ["booking › hotel", undefined],
    ]);
  });

  it("lists an outage after unknown outcomes, and before other incidents", () => {
    const incidents = [
      { id: "unknown", isHarmful: true, parts: [] },
      { id: "other", isHarmful: false, parts: [] },
    ];
    expect(listRows(overview({ awaitedServices, incidents })).map(({ id }) => id)).toEqual([
      "unknown",
      "service shop service:booking/hotel",
      "other",
    ]);
  });

  it("lists late work by kind with its age, and active alerts", () => {
    const dueWork = [..."abcde"].map((name) => ({
      project: "shop",
      kind: "feed",
      name,
      oldestSeconds: 120,
    }));
    expect(read({ dueWork, activeAlertCount: 5 })).toEqual([
      "Events of feed a, b, c and 2 more are late",
      "5 alerts are active",
    ]);
    expect(listAttentionItems(overview({ dueWork }))[0]?.since).toEqual(
      new Date(AT.getTime() - 120_000),
    );
  });

  it("lists undelivered notifications, and an approved request until it runs", () => {
    const undelivered = [{ channel: "pager", count: 2, since: new Date(), error: "answered 503" }];
    expect(read({ undelivered, approvalsUnused: 1 })).toEqual([
      "2 notifications to pager were not delivered: answered 503",
      "1 approved request has not been started by its requester",
    ]);
  });
});
