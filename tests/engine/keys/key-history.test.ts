import { describe, expect, it } from "vitest";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { onInstance } from "../../../packages/core/src/operations/diagnosis/advice.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { createBank } from "../children/family-shop.ts";
import { CHARGE, startIncident } from "../repairs/incident-shop.ts";
import { HOUR_MS } from "../sagas/forward-shop.ts";
import { createForgetfulProvider, type Fault } from "./forgetful-provider.ts";
import { DAY_MS, type Provider, retryEvery, startKeyShop } from "./key-shop.ts";

const ship = { invoke: () => Promise.reject(new NonRetryableError("no van")) };
const ORDER = { machineId: "order", subject: "o-1" };
const DOWN = new Error("search is down");
const sendsOf = ({ log }: Provider): number => log.filter((one) => one === "send").length;

describe.each([
  [
    "a step",
    (refund: object) =>
      defineSaga("order")
        .step("charge", { invoke: async () => 1, ...refund })
        .step("ship", ship)
        .machine(),
  ],
  [
    "an item",
    (refund: object) =>
      defineSaga("order")
        .forEach("charge", { items: () => ["ada"], invoke: async () => 1, ...refund })
        .step("ship", ship)
        .machine(),
  ],
])("the refund of %s that was accepted, and that its lookup found refused", (_form, order) => {
  const start = () =>
    startKeyShop(["lose acceptance"], ({ invoke, lookup }) =>
      order({ compensate: invoke, compensateLookup: lookup }),
    );

  it.each([undefined, "nothing", DOWN] as const)(
    "is not sent again if the lookup's fault is then %s",
    async (fault) => {
      const { run, provider, summary, kinds } = await start();
      expect(kinds()).toEqual(["skip"]);
      provider.lookupFault = fault;
      const { warnings } = await run(onInstance("resume", ORDER, { kind: "resume" }));
      expect(warnings).toContainEqual(expect.stringContaining("refused 'undo charge' for good"));
      expect(await summary()).toMatchObject({
        state: "compensationFailed",
        entries: ["charge: applied", "ship: refused"],
      });
      expect(sendsOf(provider)).toBe(1);
    },
  );

  it("is not undone by its acceptance, if that arrives late", async () => {
    const { summary } = await startKeyShop([], ({ hang }) =>
      order({
        compensate: hang,
        compensateTimeoutMs: 1_000,
        compensateLookup: async () => ({ found: "refused" }),
      }),
    ).then(async (shop) => {
      await shop.engine.advance(2_000 * HOUR_MS);
      return shop;
    });
    expect((await summary()).entries[0]).toBe("charge: applied");
  });
});

describe("after a rollback to code without the lookup", () => {
  /** Each deploy resumes the paused order. The provider's lookup cannot see what code without it has sent. */
  async function startDeploys(...faults: Fault[]) {
    const clock = simulatedClock();
    const provider = createForgetfulProvider(clock, ...faults);
    provider.lookupFault = "nothing";
    const projectOf = (hasLookup: boolean) => {
      const keys = hasLookup && { lookup: provider.lookup, keyLifetimeMs: HOUR_MS };
      const charge = {
        invoke: provider.invoke,
        pauseOn: "any-error",
        retry: retryEvery(1_000, 1),
        ...keys,
      } as const;
      return defineProject({
        name: "shop",
        machines: [defineSaga("order").step("charge", charge).machine()],
      });
    };
    const first = createMemoryEngine(projectOf(true), { clock });
    const deploy = async (hasLookup: boolean) => {
      const engine = createMemoryEngine(projectOf(hasLookup), { clock, database: first.database });
      const target = { machineId: "order", subject: "o-1" };
      const id = engine.request({
        ...target,
        action: { kind: "resume" },
        dryRun: false,
        reason: "up",
      });
      await engine.advance(DAY_MS);
      return (await engine.inspect.findCommand(id))?.result;
    };
    const begin = async () => {
      await first.client.start("order", "o-1", {});
      await first.advance(60_000);
    };
    return { provider, begin, deploy };
  }

  it.each<Fault>(["turn away", "lose request"])(
    "nothing is not trusted for an expired key, although the first attempt ('%s') had the lookup",
    async (fault) => {
      const { provider, begin, deploy } = await startDeploys(fault, "lose response");
      await begin();
      await deploy(false);
      expect(await deploy(true)).toMatchObject({
        outcome: "dead_lettered",
        warnings: [expect.stringContaining("on code without it")],
      });
      expect(provider.books).toHaveLength(1);
    },
  );

  it("a key that a lookup found refused is still not sent", async () => {
    const { provider, begin, deploy } = await startDeploys("lose acceptance");
    provider.lookupFault = undefined;
    await begin();
    expect(await deploy(false)).toMatchObject({ error: { name: "LookupRefusedError" } });
    expect(sendsOf(provider)).toBe(1);
  });
});

describe("a lookup that finds a charge", () => {
  async function start(...refundFaults: Fault[]) {
    const refunds = createForgetfulProvider(simulatedClock(), ...refundFaults);
    let lagMs = 0;
    const shop = await startKeyShop(["lose response"], (provider) => {
      provider.lookupFault = DOWN;
      return sagaBuilder("order")
        .step("charge", {
          invoke: provider.invoke,
          timeoutMs: DAY_MS,
          async lookup(call) {
            if (lagMs > 0) await shop.engine.clock.sleep(lagMs);
            return provider.lookup(call);
          },
          compensate: refunds.invoke,
        })
        .machine();
    });
    /** Ask the provider, and let a colleague act before it answers. */
    async function askWhile(act: () => Promise<unknown>): Promise<void> {
      shop.provider.lookupFault = undefined;
      lagMs = 3 * HOUR_MS;
      await shop.run("lookup");
      await act();
      await shop.engine.advance(DAY_MS);
    }
    return { ...shop, refunds, askWhile };
  }

  it("gives a refund whose response was lost no second key", async () => {
    const { run, provider, refunds, summary, diagnose } = await start("lose response");
    await run("replay");
    provider.lookupFault = undefined;
    await run("lookup");
    expect(diagnose().summary).toContain("as its lookup has found, and its compensation failed");
    await run("replay");
    expect(await summary()).toMatchObject({ entries: ["charge: undone"], letters: 0 });
    expect(refunds.books).toHaveLength(1);
  });

  it("gives it a second key once it is confirmed, if the charge was still pending after that refund", async () => {
    const { run, provider, refunds, summary } = await start("lose response");
    await run("replay");
    provider.lookupFault = "pending";
    await run("lookup");
    provider.lookupFault = undefined;
    await run("lookup");
    expect((await run("replay")).warnings).toContainEqual(expect.stringContaining("stays open"));
    expect([refunds.books.length, (await summary()).letters]).toEqual([1, 1]);
    const { warnings } = await run("replay");
    expect(warnings).toContainEqual(expect.stringContaining("under another key"));
    expect(refunds.books.map(({ key }) => key.split("/").at(-2))).toEqual(["unconfirmed", "late"]);
  });

  it.each([
    ["kept", "charge: kept", 0],
    ["undone", "charge: undone-by-hand", 0],
    ["no-effect", "charge: unknown", 1],
  ] as const)("after the answer %s leaves '%s'", async (answer, entry, letters) => {
    const { run, askWhile, summary } = await start();
    await askWhile(() => run("resolve", { answer }));
    expect(await summary()).toMatchObject({ entries: [entry], letters });
  });

  it("does not reopen a dead letter whose replay has refunded it meanwhile", async () => {
    const { run, askWhile, summary } = await start();
    await askWhile(() => run("replay"));
    expect(await summary()).toMatchObject({ entries: ["charge: undone"], letters: 0 });
  });
});

it("an operator's check of an expired key also covers the step's later attempts", async () => {
  const faults: Fault[] = ["lose request", "lose request", "lose request"];
  const { run, summary, provider } = await startKeyShop(faults, ({ invoke }) =>
    defineSaga("order")
      .step("charge", {
        invoke,
        keyLifetimeMs: HOUR_MS,
        retry: retryEvery(1_000),
      })
      .machine(),
  );
  await run("resume");
  expect(await summary()).toMatchObject({ state: "completed", letters: 0 });
  expect(provider.books).toHaveLength(1);
});

describe("the reply to a request that an operator has confirmed", () => {
  const start = (options: object) =>
    startIncident(createBank(), [
      defineSaga("order")
        .request("charge", { ...CHARGE, ...options })
        .machine(),
    ]);

  it("needs no replay if it differs from the operator's", async () => {
    const { run, work, kinds } = await start({ pivot: true, compensate: undefined });
    await run(
      onInstance("send-reply", ORDER, { kind: "send", event: "charged", payload: { id: 1 } }),
    );
    await work();
    expect(kinds()).toEqual(["resolve"]);
  });

  it("is first to be kept again, if the answer was kept", async () => {
    const { run, work, kinds } = await start({});
    await run("resolve", { answer: "kept" });
    await work();
    expect(kinds()).toEqual(["resolve", "replay"]);
  });
});
