import { describe, expect, it } from "vitest";
import { assign, createMachine, fromPromise, setup } from "xstate";
import { chartVersionOf } from "../../projects/chart-version.ts";
import { fromXState } from "../../projects/from-xstate.ts";
import type { MachineDefinition } from "../../projects/project.ts";
import { defineSaga } from "../../sagas/define-saga.ts";
import { RetryPolicy } from "../../sagas/retry-policy.ts";
import { sagaBuilder } from "../../sagas/saga-builder.ts";
import { keyOf } from "../../stores/memory/table.ts";
import { operate } from "../../testing/fixtures/operations/operate-instance.ts";
import { deploy, objections, sent, started } from "../../testing/fixtures/sagas/deploy-machine.ts";

let startUp = 1_700_000_000_000; // simulates Date.now(), which differs in each new process

/** The chart and logic of a billing machine that charges 5 × `factor` on CLOSE. */
function billParts(version: string | undefined, factor: number, open: object = {}) {
  const close = { target: "closed", guard: { type: "isDue", params: { since: startUp++ } } };
  return {
    chart: {
      id: "m",
      ...(version && { version }),
      context: { createdAt: startUp++ },
      initial: "open",
      states: { open: { on: { CLOSE: { ...close, actions: "charge" } }, ...open }, closed: {} },
    },
    logic: { actions: { charge: assign({ charged: 5 * factor }) }, guards: { isDue: () => true } },
  };
}

function billObject(...args: Parameters<typeof billParts>) {
  const { chart, logic } = billParts(...args);
  return createMachine(chart as never, logic as never);
}

const billMachine = (...args: Parameters<typeof billParts>) => fromXState(billObject(...args));

async function charged(first: MachineDefinition, next: MachineDefinition) {
  const engine = await started(first);
  const found = objections(next, engine);
  const { context } = await sent(deploy(next, engine), "CLOSE");
  return { charged: (context as { readonly charged?: number }).charged, ...found };
}

const LONGER = { after: { 60000: "closed" } };

describe.each([
  ["an XState machine", billMachine],
  ["a JSON chart", billParts],
] as const)("definitions listed under 'previous' for %s", (_kind, bill) => {
  it("run the instances of their version, even if the stored chart differs in tags, descriptions or values computed at startup", async () => {
    const edited = bill("1", 1, { tags: ["late"], description: "edited" });
    const next = { ...bill("3", 100), previous: [bill("2", 10), edited] };
    expect(await charged(bill("1", 1), next)).toEqual({ charged: 5 });
  });

  it("run the instances of their version, even if the states were edited after those instances started", async () => {
    const next = { ...bill("2", 100), previous: [bill("1", 1, LONGER)] };
    expect(await charged(bill("1", 1), next)).toEqual({ charged: 5 });
  });

  it("are distinguished from the current definition by their charts when no definition has a version", async () => {
    const next = () => ({ ...bill(undefined, 100, LONGER), previous: [bill(undefined, 1)] });
    expect(await charged(bill(undefined, 1), next())).toEqual({ charged: 5 });
    expect(await charged(bill(undefined, 100, LONGER), next())).toEqual({ charged: 500 });
  });

  it("fail the project check if they are indistinguishable from the current definition", async () => {
    expect(await charged(bill("1", 1), { ...bill("1", 100), previous: [bill("1", 1)] })).toEqual({
      charged: 500,
      risk: expect.stringMatching(/has the same version and chart.*raise 'version'$/),
    });
  });

  it("leave an instance on hold if they cannot run it, instead of passing it to the newer definition", async () => {
    const chart = { id: "m", version: "1" };
    const gutted = bill === billParts ? { chart, logic: {} } : fromXState(createMachine(chart));
    expect(await charged(bill("1", 1), { ...bill("2", 100, LONGER), previous: [gutted] })).toEqual({
      charged: undefined,
      problem: expect.stringContaining("'charge'"),
    });
  });
});

describe("raising the version without listing the old definition under 'previous'", () => {
  const REMEDY = `list the old definition (with version '1') under 'previous', or set compatibleWith: ["1"]`;

  it("puts the instances of an XState machine with unchanged states on hold until the old definition is deployed again", async () => {
    const first = await started(billMachine("1", 1));
    const raised = billMachine("2", 100);
    expect(objections(raised, first)).toEqual({ problem: expect.stringContaining(REMEDY) });
    const held = deploy(raised, first);
    expect(await sent(held, "CLOSE")).toMatchObject({ value: "open" });

    const both = deploy(fromXState(billObject("2", 100), { previous: [billObject("1", 1)] }), held);
    await both.runUntilQuiet();
    expect(await both.client.get("m", "s")).toMatchObject({ context: { charged: 5 } });
  });

  it("does not run an old instance on another version's definition that is listed under 'previous'", async () => {
    const next = { ...billMachine("3", 100), previous: [billMachine("2", 10, LONGER)] };
    expect(await charged(billMachine("1", 1), next)).toMatchObject({ charged: undefined });
  });

  it.each([
    ["a JSON chart", billParts("1", 1), billParts("2", 100)],
    ["an XState machine with other states", billMachine("1", 1), billMachine("2", 100, LONGER)],
  ])("holds the instances of %s, and fails the project check", async (_kind, first, next) => {
    expect(await charged(first, next)).toEqual({
      charged: undefined,
      problem: expect.stringContaining(`version 2 may not be meant for it: ${REMEDY}`),
    });
  });

  it.each([billParts, billMachine])(
    "is accepted if compatibleWith lists the old version",
    async (bill) => {
      const compatible = { ...bill("2", 100), compatibleWith: ["1"] };
      expect(await charged(bill("1", 1), compatible)).toEqual({ charged: 500 });
      const later = { ...bill("3", 1000), previous: [compatible] };
      expect(await charged(bill("1", 1), later)).toEqual({ charged: 500 });
    },
  );

  it("rejects a compatibleWith that is not a list of versions", () => {
    expect(() => deploy({ ...billParts("2", 1), compatibleWith: "1" as never })).toThrow(
      "machines[0].compatibleWith",
    );
  });
});

describe("a machine whose version was raised before Sagascope itself was upgraded", () => {
  async function upgraded(first: MachineDefinition, current: MachineDefinition) {
    const engine = await started(first);
    const chartAtUpgrade = chartVersionOf(current.chart).chart;
    for (const row of engine.database.charts.rows())
      engine.database.charts.put(keyOf(row.id), { ...row, chartAtUpgrade });
    return engine;
  }

  it("keeps running old instances on the definition that was current at the upgrade, and passes the project check with a warning", async () => {
    const engine = await upgraded(billMachine("1", 1), billMachine("2", 100));
    const current = billMachine("2", 100);
    expect(objections(current, engine)).toEqual({
      warning: expect.stringContaining("was current before Sagascope was upgraded"),
    });
    expect(await sent(deploy(current, engine), "CLOSE")).toMatchObject({
      context: { charged: 500 },
    });
  });

  it("runs old instances after a further version raise only if 'previous' lists the definition that was current at the upgrade", async () => {
    const engine = await upgraded(billMachine("1", 1), billMachine("2", 100));
    const next = billMachine("3", 1000);
    expect(objections(next, engine)).toHaveProperty("problem");
    const listed = deploy({ ...next, previous: [billMachine("2", 100)] }, engine);
    expect(await sent(listed, "CLOSE")).toMatchObject({ context: { charged: 500 } });
  });

  it("does not backfill a context field that its instances already lacked before the upgrade", async () => {
    const flow = (version: string, context: object) => ({
      chart: { id: "m", version, context, on: { GO: { actions: "note" } } },
      logic: { actions: { note: assign({ noted: true }) } },
    });
    const engine = await upgraded(flow("1", {}), flow("2", { isNew: true }));
    const next = deploy(flow("2", { isNew: true, tries: 0 }), engine);
    expect((await sent(next, "GO")).context).toEqual({ noted: true, tries: 0 });
  });
});

describe("deploying a changed saga definition", () => {
  function saga(version: string, steps: string, ledger: string[] = []) {
    const builder = defineSaga("m", { version });
    for (const step of steps.split(" ")) {
      if (step === "approval") builder.waitFor(step, { event: "APPROVE" });
      else builder.step(step, { invoke: async () => void ledger.push(`${step} ${version}`) });
    }
    return builder.machine();
  }
  const FIRST = "reserve approval charge mail";

  it.each([
    ["reserve tax approval charge mail", "step 'charge' may read the result of 'tax'"],
    ["reserve approval mail charge", "step 'charge' may read the result of 'mail'"],
  ])(
    "puts old instances on hold if a remaining step might read a result that they never produced: %s",
    async (steps, why) => {
      const ledger: string[] = [];
      const first = await started(saga("1", FIRST, ledger));
      const next = saga("2", steps, ledger);
      expect(objections(next, first)).toEqual({ problem: expect.stringContaining(why) });
      const held = deploy(next, first);
      await sent(held, "APPROVE");
      await held.advance(60_000);
      expect([ledger, await held.openLetters()]).toEqual([["reserve 1"], []]);

      await deploy({ ...next, previous: [saga("1", FIRST, ledger)] }, held).client.result("m", "s");
      expect(ledger).toEqual(["reserve 1", "charge 1", "mail 1"]);
    },
  );

  it("fails the project check for a step inserted before others under the same version, but accepts an appended step", async () => {
    const first = await started(saga("1", FIRST));
    expect(objections(saga("1", `tax ${FIRST}`), first)).toEqual({
      problem: expect.stringMatching(/may read the result of 'tax'.*raise 'version'/),
    });
    expect(objections(saga("1", `${FIRST} survey`), first)).toEqual({});
  });

  it("only warns about an inserted step if compatibleWith lists the old version", async () => {
    const next = { ...saga("2", `tax ${FIRST}`), compatibleWith: ["1"] };
    expect(objections(next, await started(saga("1", FIRST)))).toEqual({
      warning: expect.stringMatching(/may read the result of 'tax'.*works without it/),
    });
  });

  it.each([
    ["compensate", { compensate: async () => undefined }],
    ["readOnly", { readOnly: true }],
    ["when", { when: () => false }],
    ["retry", { retry: new RetryPolicy({ maxAttempts: 3 }) }],
  ])(
    "warns that adding the %s option to a step does not affect running instances",
    async (name, option) => {
      const paying = (options: object) =>
        sagaBuilder("m")
          .waitFor("approval", { event: "APPROVE" })
          .step("pay", { invoke: async () => undefined, ...options })
          .step("mail", { invoke: async () => undefined })
          .machine();
      expect(objections(paying(option), await started(paying({})))).toEqual({
        warning: expect.stringContaining(`run without '${name}' of step 'pay':`),
      });
      expect(objections(paying(option), await started(paying(option)))).toEqual({});
    },
  );
});

describe("changed guard parameters in a new deployment", () => {
  const refund = (limit: number, more: object = {}) =>
    fromXState(
      setup({
        guards: { isUnder: ({ event }, params: { limit: number }) => event.amount < params.limit },
      }).createMachine({
        id: "m",
        initial: "new",
        ...more,
        states: {
          new: {
            on: {
              ASK: [
                { guard: { type: "isUnder", params: { limit } }, target: "approved" },
                { target: "review" },
              ],
            },
          },
          approved: {},
          review: {},
        },
      }),
    );

  it.each([{}, { entry: () => undefined }])(
    "apply to running instances (extra machine config: %o)",
    async (more) => {
      const lowered = deploy(refund(100, more), await started(refund(10_000, more)));
      expect(await sent(lowered, "ASK", { amount: 500 })).toMatchObject({ value: "review" });
    },
  );

  it("do not apply to running instances when the states change too", async () => {
    const lowered = deploy(refund(100, { on: { RESET: ".new" } }), await started(refund(10_000)));
    expect(await sent(lowered, "ASK", { amount: 500 })).toMatchObject({ value: "approved" });
  });
});

describe("a context field added in a new deployment", () => {
  const count = assign({ tries: ({ context }) => context.tries + 1 });
  const chart = (context: unknown, version = "1") =>
    ({ id: "m", version, context, on: { TRY: { actions: "count" } } }) as never;
  const json = (context: object, version?: string) => ({
    chart: chart(context, version),
    logic: { actions: { count } },
  });
  const object = (context: unknown, version?: string) =>
    createMachine(chart(context, version), { actions: { count } } as never);
  const xstate = (context: unknown, version?: string) => fromXState(object(context, version));

  it.each([json, xstate])(
    "is set to its initial value once in running instances, even if it is nested",
    async (job) => {
      const first = await started(job({ limits: { max: 3 } }));
      const next = deploy(job({ tries: 0, limits: { max: 9, min: 1 } }), first);
      await sent(next, "TRY");
      expect((await sent(next, "TRY")).context).toEqual({ tries: 2, limits: { max: 3, min: 1 } });
    },
  );

  it.each([json, xstate])("gets its initial value in a migration", async (job) => {
    const next = deploy(job({ tries: 0 }, "2"), await started(job({})));
    expect((await operate(next, "m", "s", { kind: "migrate" })).warnings).toEqual([]);
    expect((await sent(next, "TRY")).context).toEqual({ tries: 1 });
  });

  it("is named in a migration's warning if a function computes the context", async () => {
    const first = await started(xstate(() => ({ cents: 1 })));
    const next = deploy(
      xstate(() => ({ cents: 1, tries: 0 }), "2"),
      first,
    );
    expect((await operate(next, "m", "s", { kind: "migrate" })).warnings).toEqual([
      expect.stringContaining("the instance will lack 'tries'"),
    ]);
  });

  it("keeps a non-JSON type such as Date, even in a child machine", async () => {
    const years: unknown[] = [];
    const parent = (context: object) => {
      const entry = (args: { context: { since?: Date } }) =>
        void years.push(args.context.since?.getUTCFullYear());
      const child = createMachine({
        id: "child",
        context,
        initial: "a",
        states: { a: { after: { 1000: "b" } }, b: { entry } },
      } as never);
      return fromXState(
        setup({ actors: { child } }).createMachine({ id: "m", invoke: { src: "child" } }),
      );
    };
    await deploy(parent({ since: new Date(0) }), await started(parent({}))).advance(1000);
    expect(years).toEqual([1970]);
  });

  it("fails the project check if a function computes the context", async () => {
    const first = await started(xstate(() => ({ amount: 1 })));
    expect(
      objections(
        xstate(() => ({ amount: 2 })),
        first,
      ),
    ).toEqual({});
    expect(
      objections(
        xstate(() => ({ amount: 1, tries: 0 })),
        first,
      ),
    ).toEqual({
      risk: expect.stringContaining("lack a field which its context function now sets"),
    });
  });
});

describe("inline functions that have identical source because one wrapper function created them", () => {
  const ran: string[] = [];
  let isUp = false;
  const call = (name: string) => void ran.push(isUp || name === "mail" ? name : JSON.parse("down"));
  const traced = (work: () => void) => async () => work();
  const byName = (name: string) => async () => call(name);
  const byOptions = (options: { name: string }) => async () => call(options.name);
  // Each factory creates new function objects on every call, as a new process would.
  const WRAPPERS: [string, () => (() => Promise<void>)[]][] = [
    ["a function", () => [traced(() => call("bill")), traced(() => call("mail"))]],
    ["a name", () => ["bill", "mail"].map(byName)],
    ["options", () => ["bill", "mail"].map((name) => byOptions({ name }))],
    ["a wrapper", () => ["bill", "mail"].map((name) => traced(byName(name)))],
    ["a bound argument", () => ["bill", "mail"].map((name) => traced(call.bind(null, name)))],
  ];
  async function interrupted(machine: MachineDefinition) {
    ran.length = 0;
    isUp = false;
    const first = await started(machine);
    isUp = true;
    return first;
  }

  it.each(WRAPPERS)(
    "put running instances on hold if two promise actors that wrap %s are reordered",
    async (_of, make) => {
      const signup = (work: ReturnType<typeof make>) =>
        fromXState(
          createMachine({ id: "m", invoke: work.map((one) => ({ src: fromPromise(one) })) }),
        );
      const first = await interrupted(signup(make()));
      const swapped = signup(make().reverse());
      expect(objections(swapped, first)).toEqual({ problem: expect.stringContaining("has moved") });
      await deploy(swapped, first).advance(60_000);
      expect(ran).toEqual(["mail"]);

      await deploy(signup(make()), first).advance(120_000);
      expect([ran, first.database.charts.rows().length]).toEqual([["mail", "bill"], 2]);
    },
  );

  class Endpoint {
    readonly #name: string;
    constructor(name: string) {
      this.#name = name;
    }
    post(): void {
      call(this.#name);
    }
  }
  const byClient = (name: string) => {
    const client = new Endpoint(name);
    return async () => client.post();
  };
  const byStartUpValue = (name: string) => byName(`${name} ${startUp++}`);
  const invoking = (work: readonly (() => Promise<void>)[]) =>
    fromXState(createMachine({ id: "m", invoke: work.map((one) => ({ src: fromPromise(one) })) }));
  const AMBIGUOUS = { unchecked: expect.stringContaining("cannot be distinguished ('inline@") };

  it.each([byClient, byStartUpValue])(
    "are reported as ambiguous, without holding instances, if they cannot be distinguished",
    async (wrap) => {
      const first = await interrupted(invoking(["bill", "mail"].map(wrap)));
      expect(objections(invoking(["mail", "bill"].map(wrap)), first)).toEqual(AMBIGUOUS);
      const previous = [invoking(["bill", "mail"].map(wrap))];
      const named = fromXState(createMachine({ id: "m", version: "2" }));
      expect(objections({ ...named, previous }, first)).toEqual({});
    },
  );

  it("are reported as ambiguous if two actions in one list cannot be distinguished", async () => {
    const signup = () =>
      fromXState(createMachine({ id: "m", entry: ["bill", "mail"].map(byClient) }));
    expect(objections(signup(), await interrupted(signup()))).toEqual(AMBIGUOUS);
  });

  it.each(WRAPPERS)(
    "pass the project check when promise actors that wrap %s are unchanged",
    async (_of, make) => {
      expect(objections(invoking(make()), await interrupted(invoking(make())))).toEqual({});
    },
  );

  it.each(WRAPPERS)(
    "each run exactly once if two actions that wrap %s are reordered",
    async (_of, make) => {
      const signup = (entry: unknown) => fromXState(createMachine({ id: "m", entry } as never));
      const first = await interrupted(signup(make().reverse()));
      await deploy(signup(make()), first).advance(60_000);
      expect(ran).toEqual(["mail", "bill"]);
    },
  );
});
