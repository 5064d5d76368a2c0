import { expect, it } from "vitest";
import type { Company, Fault, Order } from "./company.ts";
import { describeHearing } from "./describe.ts";
import { judge } from "./judge.ts";
import { tryCompany } from "./trial.ts";

const order = (index: number, customer: number, fault?: Fault): Order => ({
  index,
  customer,
  batch: 0,
  isDirect: true,
  isDeclinedOnce: false,
  isRepeated: false,
  fault,
});

/** Orders arrive in pairs, so order 0 is served before the wallet's call fails for order 2, and order 4 asks after it. */
const company: Company = {
  seed: 0,
  machines: [
    {
      id: "order",
      role: "order",
      isKeyed: true,
      steps: [
        { kind: "await", name: "pay", machineId: "wallet", hasDeadline: false },
        {
          kind: "outside",
          name: "deliver",
          partner: "carrier",
          isKeyed: false,
          hasDeadline: false,
        },
      ],
    },
    {
      id: "wallet",
      role: "shared",
      starter: { machineId: "order", stepsDone: 0 },
      isKeyed: true,
      steps: [{ kind: "call", name: "book" }],
    },
  ],
  orders: [
    order(0, 0, { kind: "withheld", machineId: "order", step: "deliver" }),
    order(1, 1),
    order(2, 0, { kind: "failing", machineId: "wallet", step: "book" }),
    order(3, 1),
    order(4, 0),
  ],
};

it("lets only the order that waits behind a failed call in a shared instance name that call", async () => {
  const hearings = await tryCompany(company, [{ ids: "named", machines: "json" }]);
  expect(hearings.filter(({ findings }) => findings.length > 0).map(describeHearing)).toEqual([]);
  const first = hearings.filter(({ round, ending }) => round === 0 && ending === undefined);
  expect(first.map(({ named, exemption }) => [named?.kind, exemption])).toEqual([
    ["withheld", undefined],
    [undefined, undefined],
    ["failing", undefined],
    [undefined, undefined],
    ["failing", "behind"],
  ]);

  // The same answer is wrong for an order that the wallet has served, and for another customer's.
  const behind = first.filter(({ exemption }) => exemption === "behind");
  for (const { answer } of behind) {
    for (const { truth } of first.slice(0, 2)) {
      const rules = judge(truth, answer).findings.map(({ rule }) => rule);
      expect(rules).toContain("an action belongs to another order");
    }
  }
  const last = hearings.filter(({ round }) => round === 1);
  expect(last.map(({ answer }) => answer.diagnosis?.status)).toEqual(Array(3).fill("finished"));
});

it("does not call a completed order finished while its follower waits in a shared instance", async () => {
  const held: Company = {
    seed: 0,
    machines: [
      { id: "order", role: "order", isKeyed: true, steps: [{ kind: "call", name: "book" }] },
      {
        id: "survey",
        role: "follower",
        starter: { machineId: "order", stepsDone: 1 },
        isKeyed: true,
        steps: [{ kind: "await", name: "reward", machineId: "wallet", hasDeadline: false }],
      },
      {
        id: "wallet",
        role: "shared",
        starter: { machineId: "survey", stepsDone: 0 },
        isKeyed: true,
        steps: [],
        releases: ["withheld"],
      },
    ],
    orders: [order(0, 0), order(1, 0)],
  };
  const hearings = await tryCompany(held, [{ ids: "named", machines: "json" }]);
  expect(hearings.filter(({ findings }) => findings.length > 0).map(describeHearing)).toEqual([]);
  const first = hearings.filter(({ round, ending }) => round === 0 && ending === undefined);
  expect(first.map(({ answer }) => answer.diagnosis?.status)).toEqual(["waiting", "waiting"]);
});
