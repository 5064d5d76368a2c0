// The sagas that pause, pass a pivot, tolerate failures or run children. Their stages are valid only in their own order.
import {
  buildOrder,
  createDice,
  type Dice,
  type Order,
  type Saga,
  type Scenario,
  type Stage,
  type Step,
  stepsOf,
  TICK_MS,
  withDescendants,
} from "./scenario.ts";

const FINAL = { compensation: "none" } as const;
const PIVOT = { ...FINAL, isPivot: true } as const;
const TIME_BOUNDED = { attempts: Infinity, retryForMs: 1.5 * TICK_MS } as const;

/** Add these sagas to a scenario, with `copies` orders for each one that is not a child. */
export function withForwardSagas(scenario: Scenario, copies: number): Scenario {
  const dice = createDice(scenario.seed, "forward");
  // The descendants of these roots inherit the pause.
  const pausesOnBugs = scenario.seed % 2 === 1;
  const roots = buildSagas(dice).map((saga) => ({ ...saga, pausesOnBugs }));
  const orders = roots.flatMap((saga) =>
    Array.from({ length: copies }, (_, at) => buildForwardOrder(dice, saga, at)),
  );
  const ticks = orders.flatMap(({ messages }) => messages.map(({ tick }) => tick));
  return {
    ...scenario,
    sagas: [...scenario.sagas, ...new Set(roots.flatMap((root) => withDescendants(root)))],
    orders: [...scenario.orders, ...orders],
    lastTick: Math.max(scenario.lastTick, ...ticks),
  };
}

/** By saga, the coincidences that random faults seldom produce. The first orders of each saga get them. */
const SCRIPTS: Readonly<Record<string, readonly Partial<Order>[]>> = {
  delivery: [
    { script: { ship: ["failsAfterEffect", "declines"], email: ["declines"] } },
    { script: { ship: ["hangs", "declines"] }, operator: "dismisses" },
  ],
  transfer: [
    { script: { wire: ["hangsAfterEffect"], advise: ["declines"] } },
    { script: { wire: ["declinesLate"] } },
  ],
  payroll: [{ script: { "wages[1]": ["losesAnswer", "declines"] } }],
  basket: [
    { script: { invoice: ["declines"] } },
    {
      script: { issue: ["hangs", "hangs", "hangs"] },
      startTick: 0,
      messages: [{ kind: "cancel", id: "basket-cancel", tick: 3 }],
    },
  ],
};

function buildForwardOrder(dice: Dice, saga: Saga, at: number): Order {
  const order = buildOrder(dice, `${saga.name}-${at}`, saga);
  const scripted = SCRIPTS[saga.name]?.[at];
  const isParent = stepsOf(saga).some(({ child }) => child);
  const cancel = {
    kind: "cancel",
    id: `${order.subject}-cancel`,
    tick: order.startTick + dice.int(0, 5),
  } as const;
  const payments = order.messages.filter(({ kind }) => kind === "paid");
  return {
    ...order,
    // These sagas make many calls, and would otherwise seldom reach their later steps.
    faultRate: order.faultRate / (isParent ? 2 : 1),
    // A parent cannot finish its compensation while the outcome of a child is unknown.
    operator: isParent && order.operator === "neglects" ? "repairs" : order.operator,
    messages: [...payments, ...(!scripted && dice.chance(0.4) ? [cancel] : [])].sort(
      (first, second) => first.tick - second.tick,
    ),
    ...(scripted && { faultRate: 0, isSlow: false, isWatched: false, ...scripted }),
  };
}

function buildSagas(dice: Dice): readonly Saga[] {
  const stepOf = (name: string, options?: Partial<Step>): Step => ({
    name,
    provider: dice.pick(["bank", "courier"]),
    timeoutMs: (dice.int(1, 2) + 0.5) * TICK_MS,
    attempts: dice.int(2, 3),
    keyPerAttempt: false,
    compensation:
      options?.child || dice.chance(0.7) || options?.tolerate ? "afterSuccess" : "alsoOnFailure",
    compensationAttempts: dice.int(1, 2),
    ...options,
  });
  const single =
    (kind: Stage["kind"]) =>
    (name: string, options?: Partial<Step>): Stage => ({
      kind,
      name,
      steps: [stepOf(name, { isRequest: kind === "request", ...options })],
    });
  const [step, request, wait] = [single("step"), single("request"), single("wait")];
  const parallel = (name: string, ...steps: [Step, Step]): Stage => ({
    kind: "parallel",
    name,
    steps,
  });
  const forEach = (name: string, options: Partial<Step>): Stage => {
    const shared = stepOf(name, { ...options, group: name });
    const item = (at: number): Step => ({ ...shared, name: `${name}[${at}]` });
    return { kind: "forEach", name, steps: [item(0), item(1), item(2)] };
  };
  const saga = (name: string, ...stages: Stage[]): Saga => ({
    name,
    stages,
    distrustsErrors: dice.chance(0.5),
  });
  const pausing = (): Partial<Step> => ({ pauseOn: dice.pick(["retryable-error", "any-error"]) });
  const tolerant = (): Partial<Step> => ({ tolerate: dice.pick([{ count: 1 }, { share: 0.5 }]) });

  const parcel = {
    ...saga("parcel", step("pack", { isLimited: true }), request("label")),
    omitsStepEvents: true,
  };
  const voucher = saga("voucher", step("issue", pausing()));
  const crate = saga("crate", step("fill"), step("inner", { child: parcel }));
  const freight = saga("freight", step("load"), request("depart", PIVOT), step("track", FINAL));
  const notice = saga("notice", step("print", { ...FINAL, pauseOn: "any-error" }));
  return [
    saga(
      "delivery",
      step("charge", { ...pausing(), isLimited: true }),
      step("ship", { ...PIVOT, isLimited: dice.chance(0.5) }),
      parallel("notify", stepOf("email", { ...FINAL, ...TIME_BOUNDED }), stepOf("text", FINAL)),
      wait("tip", { ...FINAL, continuesOnTimeout: true }),
      forEach("points", { ...FINAL, tolerate: dice.pick([undefined, { share: 1 }]) }),
    ),
    saga(
      "transfer",
      request("debit", pausing()),
      request("wire", { ...PIVOT, timeoutMs: 1.5 * TICK_MS }),
      request("advise", { ...FINAL, ...TIME_BOUNDED }),
    ),
    saga(
      "payroll",
      step("fund", TIME_BOUNDED),
      forEach("wages", { ...tolerant(), isLimited: true }),
      wait("topUp", { compensation: "afterSuccess", continuesOnTimeout: true }),
      parallel("close", stepOf("file", pausing()), stepOf("report")),
    ),
    saga(
      "basket",
      parallel("extras", stepOf("gift", { child: voucher }), stepOf("bulk", { child: crate })),
      forEach("parcels", { child: parcel, ...(dice.chance(0.5) && tolerant()) }),
      step("invoice"),
    ),
    saga(
      "export",
      step("charge"),
      step("inland", { child: freight }),
      step("overseas", { ...PIVOT, child: freight }),
      step("announce", { ...FINAL, child: notice }),
    ),
    {
      ...saga(
        "subscription",
        step("january", { child: parcel }),
        step("february", { child: freight }),
      ),
      isXState: true,
    },
  ];
}
