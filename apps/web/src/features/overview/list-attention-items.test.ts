import { describe, expect, it } from "vitest";
import { listAttentionItems } from "./list-attention-items.ts";
import { listRows } from "./list-rows.ts";
import type { Situation } from "./overview.ts";

const AT = new Date(Date.UTC(2026, 7, 21, 12));
const overview = (over: Partial<Situation>) =>
  ({
    at: AT,
    workersAlive: 1,
    queue: { waiting: 0, oldestMs: null },
    held: [],
    inputs: [],
    stalled: [],
    unlisted: 0,
    incidents: [],
    jobs: [],
    stuckGroups: [],
    overdueByMachine: [],
    ...over,
  }) as unknown as Situation;
const stuck = (count: number): Situation["stuckGroups"][number] => ({
  machineId: "payment",
  chartId: 1,
  states: ["steps.capturing"],
  stateLabels: ["capturing"],
  gaveUp: true,
  count,
  unreported: count,
  oldestAt: AT,
});
const HELD: Situation["held"][number] = {
  machineId: "rental",
  chartId: 1,
  why: "its logic is missing",
  example: "r-3",
  count: 7,
  isLowerBound: false,
};
const lateWork = (kind: Situation["lateWork"][number]["kind"], name: string) => ({
  project: "shop",
  kind,
  name,
  oldestSeconds: 120,
});
const read = (over: Partial<Situation>) =>
  listAttentionItems(overview(over)).map(({ what, detail }) => `${what} ${detail}`);

describe("listAttentionItems", () => {
  it("is empty when nothing is wrong", () => {
    expect(read({})).toEqual([]);
  });

  it("warns that no worker is alive even when there is no backlog", () => {
    expect(read({ workersAlive: 0 })).toEqual([
      "No live worker: events and timers are not processed",
    ]);
  });

  it.each([
    [1, "1 instance of payment is stuck in capturing: a call is no longer retried"],
    [2, "2 instances of payment are stuck in capturing: a call is no longer retried"],
  ])("describes %d stuck instances", (count, words) => {
    expect(read({ stuckGroups: [stuck(count)] })).toEqual([words]);
  });

  it("links a warning about pending deliveries to the outbox section", () => {
    const queue = { waiting: 3, oldestMs: 60_000 } as Situation["queue"];
    expect(listAttentionItems(overview({ queue })).map(({ action }) => action)).toEqual([
      { label: "Outbox", href: "/pipes#outbox" },
    ]);
  });

  it("lists instances that are held for missing code before the backlog that they cause, and links to one of them", () => {
    const queue = { waiting: 4, oldestMs: 60_000 } as Situation["queue"];
    expect(read({ held: [HELD], queue })).toEqual([
      "7 instances of rental are held because its logic is missing",
      "4 envelopes are pending: the oldest has not been picked up, possibly because its instance is held",
    ]);
    expect(listAttentionItems(overview({ held: [HELD] }))[0]?.action.href).toBe(
      "/instances/rental/r-3",
    );
  });

  it.each([
    [{ count: 1 }, "1 instance of rental is held"],
    [{ count: 10_000, isLowerBound: true }, "At least 10,000 instances of rental are held"],
  ])("gives the number of held instances and why they are held, for %o", (over, words) => {
    expect(read({ held: [{ ...HELD, ...over }] })).toEqual([
      `${words} because its logic is missing`,
    ]);
  });

  it("leaves stuck instances to the incidents of their dead letters", () => {
    expect(read({ stuckGroups: [{ ...stuck(200), unreported: 0 }] })).toEqual([]);
  });

  it("counts the stuck instances of all versions in a state, as the list that it links to does", () => {
    const items = listAttentionItems(
      overview({ stuckGroups: [stuck(2), { ...stuck(3), chartId: 2 }] }),
    );
    expect(items).toMatchObject([
      {
        what: "5 instances of payment",
        action: { href: "/instances?is=stuck&machine=payment&state=steps.capturing" },
      },
    ]);
  });

  it("says that causes are missing from the list", () => {
    expect(read({ unlisted: 2 })).toEqual(["Smaller causes of dead letters are not listed here"]);
  });

  it("reports stalled work while a worker is alive", () => {
    expect(read({ stalled: [{ project: "shop", subjects: 2, oldestSeconds: 90 }] })).toEqual([
      expect.stringMatching(/^Work is stalled in project shop: no worker is processing 2 subjects/),
    ]);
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
        workersAlive: 0,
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

  it("lists late work by kind, and active alerts", () => {
    const feeds = [..."abcde"].map((name) => lateWork("feed", name));
    expect(
      read({ lateWork: [...feeds, lateWork("limited-call", "pay/charge")], activeAlertCount: 5 }),
    ).toEqual([
      "Events of feed a, b, c and 2 more have waited up to 2 min",
      "Calls behind the limit of pay/charge have waited up to 2 min",
      "5 alerts are active",
    ]);
  });

  it("lists undelivered notifications, and an approved request until it runs", () => {
    const undelivered = [{ channel: "pager", count: 2, since: new Date(), error: "answered 503" }];
    expect(read({ undelivered, approvalsUnused: 1 })).toEqual([
      "2 notifications to pager were not delivered: answered 503",
      "1 approved request has not been started by its requester",
    ]);
  });

  it("does not repeat late work that another item reports", () => {
    const items = listAttentionItems(
      overview({
        lateWork: [
          lateWork("delivery", "order"),
          lateWork("timer", "order"),
          lateWork("call", "pay"),
        ],
        queue: { waiting: 3, oldestMs: 120_000 } as Situation["queue"],
        overdueByMachine: [{ machineId: "order", count: 1, byMs: 120_000 }],
      }),
    );
    expect(items.map(({ key }) => key)).toEqual(["queue", "late call", "overdue order"]);
  });

  it("describes overdue instances", () => {
    const late = { machineId: "order", count: 1, byMs: 60_000 };
    expect(read({ overdueByMachine: [late] })).toEqual([
      "1 instance of order is past due by up to 1 min",
    ]);
  });
});
