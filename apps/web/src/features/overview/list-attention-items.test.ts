import { describe, expect, it } from "vitest";
import { listAttentionItems } from "./list-attention-items.ts";
import type { Overview } from "./overview.ts";

const AT = new Date(Date.UTC(2026, 7, 21, 12));
const overview = (over: Partial<Overview>) =>
  ({
    at: AT,
    workersAlive: 1,
    queue: { waiting: 0, oldestMs: null },
    unresolved: { outcomeUnknown: 0, unknownInOtherStatus: 0, failed: 0 },
    held: [],
    inputs: [],
    causes: [],
    causeCount: 0,
    stuckGroups: [],
    overdueByMachine: [],
    ...over,
  }) as unknown as Overview;
const stuck = (count: number): Overview["stuckGroups"][number] => ({
  machineId: "payment",
  chartId: 1,
  states: ["steps.capturing"],
  stateLabels: ["capturing"],
  gaveUp: true,
  count,
  oldestAt: AT,
});
const HELD: Overview["held"][number] = {
  machineId: "rental",
  chartId: 1,
  why: "its logic is missing",
  example: "r-3",
  count: 7,
  isLowerBound: false,
};
const cause = (title: string) =>
  ({ title, consumer: "loan", letters: 1, lately: 1 }) as Overview["causes"][number];
const lateWork = (kind: Overview["lateWork"][number]["kind"], name: string) => ({
  project: "shop",
  kind,
  name,
  oldestSeconds: 120,
});
const read = (over: Partial<Overview>) =>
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
    [1, "1 instance of payment is stuck in capturing: a service call failed permanently"],
    [2, "2 instances of payment are stuck in capturing: a service call failed permanently"],
  ])("describes %d stuck instances", (count, words) => {
    expect(read({ stuckGroups: [stuck(count)] })).toEqual([words]);
  });

  it("links a warning about pending deliveries to the outbox section", () => {
    const queue = { waiting: 3, oldestMs: 60_000 } as Overview["queue"];
    expect(listAttentionItems(overview({ queue })).map(({ action }) => action)).toEqual([
      { label: "Outbox", href: "/pipes#outbox" },
    ]);
  });

  it("lists instances that are held for missing code before the backlog that they cause, and links to one of them", () => {
    const queue = { waiting: 4, oldestMs: 60_000 } as Overview["queue"];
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

  it("lists every cause that was read, and counts the others", () => {
    const causes = [..."abcd"].map(cause);
    const lines = causes.map(({ title }) => `${title} in loan: 1 dead letter`);
    expect(read({ causes, causeCount: 4 })).toEqual(lines);
    expect(read({ causes, causeCount: 6 })).toEqual([...lines, "2 more causes of dead letters"]);
  });

  it("counts the stuck instances of the groups that it does not list", () => {
    const lines = read({
      stuckGroups: [1, 2, 3, 4].map(stuck),
      stuck: { count: 15, oldestAt: AT },
    });
    expect(lines.slice(3)).toEqual(["9 more instances are stuck"]);
  });

  it.each([
    [1, ["dead", "overdue", "retrying", "waiting"]],
    [0, ["failed", "dead", "retrying", "waiting"]],
  ])("lists failures before warnings, with %d live workers", (workersAlive, states) => {
    const items = listAttentionItems(
      overview({
        workersAlive,
        approvalsPending: 1,
        causes: [cause("refund failed")],
        causeCount: 1,
        queue: { waiting: 3, oldestMs: 60_000 } as Overview["queue"],
        retrying: {
          groups: [{ step: "fund", count: 25, attempt: 2 }],
        } as unknown as Overview["retrying"],
      }),
    );
    expect(items.map(({ state }) => state)).toEqual(states);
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

  it("does not repeat late work that another item reports", () => {
    const items = listAttentionItems(
      overview({
        lateWork: [
          lateWork("delivery", "order"),
          lateWork("timer", "order"),
          lateWork("call", "pay"),
        ],
        queue: { waiting: 3, oldestMs: 120_000 } as Overview["queue"],
        overdueByMachine: [{ machineId: "order", count: 1, byMs: 120_000 }],
      }),
    );
    expect(items.map(({ key }) => key)).toEqual(["queue", "late call", "overdue order"]);
  });

  it("lists unknown outcomes, failures and stuck instances before unused events", () => {
    expect(
      read({
        causes: [
          { ...cause("unused"), reasons: ["unused_event"] },
          { ...cause("refused"), reasons: ["max_attempts"] },
        ],
        stuckGroups: [stuck(1)],
        unresolved: { outcomeUnknown: 0, unknownInOtherStatus: 1, unknownCalls: 1, failed: 0 },
      }),
    ).toEqual([
      "1 call has an unknown outcome, and may still be in effect",
      "refused in loan: 1 dead letter",
      expect.stringContaining("is stuck"),
      "unused in loan: 1 dead letter",
    ]);
  });

  it("ranks a current outage above chronic failures, and those above single and old dead letters", () => {
    const ago = (hours: number) => new Date(AT.getTime() - hours * 3_600_000);
    const failed = (step: string, count: number, hours: number) =>
      ({ fingerprint: step, step, count, firstAt: ago(hours), lastAt: AT }) as never;
    const items = listAttentionItems(
      overview({
        causes: [
          { ...cause(""), fingerprint: "old", letters: 30, firstAt: ago(99), lastAt: ago(98) },
          { ...cause(""), fingerprint: "single", firstAt: AT, lastAt: AT },
        ],
        largeFailures: [failed("chronic", 2_000, 168), failed("outage", 200, 0.2)],
        workersAlive: 0,
      }),
    );
    expect(items.map(({ key }) => key)).toEqual([
      "workers",
      "failure outage",
      "failure chronic",
      "single",
      "old",
    ]);
  });

  it("describes overdue instances", () => {
    const late = { machineId: "order", count: 1, byMs: 60_000 };
    expect(read({ overdueByMachine: [late] })).toEqual([
      "1 instance of order is past due by up to 1 min",
    ]);
  });
});
