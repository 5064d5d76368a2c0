// Orders whose timers become due while a broker is unreachable, on real workers with a fake clock.
import fc from "fast-check";
import { expect, it, onTestFinished, vi } from "vitest";
import { setup } from "xstate";
import type { Broker } from "../../../packages/core/src/brokers/broker.ts";
import { createBroker } from "../../../packages/core/src/brokers/create-broker.ts";
import { BrokerUnavailableError } from "../../../packages/core/src/brokers/errors.ts";
import {
  createMemoryBrokerServer,
  type MemoryBrokerServer,
  memoryBroker,
  memoryDriver,
} from "../../../packages/core/src/brokers/memory/memory-broker.ts";
import { createPullSource } from "../../../packages/core/src/brokers/pull-source.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { CANCEL_EVENT, START_EVENT } from "../../../packages/core/src/envelope/event-names.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import { sleep } from "../../../packages/core/src/kernel/wait.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import { createEngine } from "../../../packages/core/src/runtime/engine.ts";
import { fromSaga } from "../../../packages/core/src/sagas/child-saga.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createMemoryDatabase } from "../../../packages/core/src/stores/memory/memory-database.ts";
import { memoryEngineStores } from "../../../packages/core/src/stores/memory/memory-engine-stores.ts";
import { insertEvents } from "../../../packages/core/src/stores/memory/outbox/publish-events.ts";
import { registerProject } from "../../../packages/core/src/stores/memory/projects/register-project.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { createDice } from "../simulation/scenario.ts";

/** Every timer has this delay. The times below are seconds since the orders started. */
const DELAY_MS = 40_000;
const OUTAGE_AT = 10;
const IN_TIME_AT = 20;
const TOO_LATE_AT = 60;
/** How long after its cause something may happen, with polling and the takeover of a stopped worker's shards. */
const SLACK = 15;
/** The longest backoff of a connection, and the time that the manual allows producers to reconnect. */
const RECONNECT = 10;
const GRACE = 30;
const READ_PER_SECOND = 5;

const call = { invoke: async () => null, readOnly: true } as const;
const sleeper = (name: string) =>
  defineSaga(name).sleep("trial", { durationMs: DELAY_MS }).step("renew", call).machine();
const collect = defineSaga("collect").waitFor("pay", { event: "paid" }).machine();
const nested = sleeper("nested");
const final = { type: "final" } as const;
const MACHINES = [
  collect,
  nested,
  sleeper("trial"),
  defineSaga("invoice").waitFor("pay", { event: "paid", timeoutMs: DELAY_MS }).machine(),
  defineSaga("booking", { cancelAfterMs: DELAY_MS }).waitFor("pay", { event: "paid" }).machine(),
  defineSaga("plan")
    .step("trial", { invoke: nested, input: () => ({}) })
    .machine(),
  sagaBuilder("flaky")
    .step("send", {
      invoke: "send",
      readOnly: true,
      retry: new RetryPolicy({ maxAttempts: 2, baseMs: DELAY_MS, maxMs: DELAY_MS, jitter: "none" }),
    })
    .waitFor("pay", { event: "paid" })
    .machine({ services: { send: async () => Promise.reject(new Error("not now")) } }),
  {
    chart: {
      id: "regions",
      initial: "open",
      states: {
        open: {
          type: "parallel",
          states: {
            clock: { after: { [DELAY_MS]: "#regions.expired" } },
            payment: { on: { paid: "#regions.settled" } },
          },
        },
        settled: final,
        expired: final,
      },
    },
  },
  {
    chart: {
      id: "cooling",
      initial: "cool",
      states: {
        cool: { after: { [DELAY_MS]: "open" }, on: { paid: {} } },
        open: { on: { paid: "settled" } },
        settled: final,
      },
    },
  },
  fromXState(
    setup({ actors: { collect: fromSaga(collect) } }).createMachine({
      id: "checkout",
      initial: "open",
      states: {
        open: { invoke: { src: "collect", onDone: "settled" }, after: { [DELAY_MS]: "expired" } },
        settled: final,
        expired: final,
      },
    }),
  ),
];

/** The event that prevents each machine's timer, and the machine that has the timer if it is another one. */
const ORDERS: Record<
  string,
  { readonly preventedBy?: "paid" | "cancel"; readonly timerOf?: string }
> = {
  invoice: { preventedBy: "paid" },
  booking: { preventedBy: "paid" },
  regions: { preventedBy: "paid" },
  checkout: { preventedBy: "paid" },
  trial: { preventedBy: "cancel" },
  plan: { preventedBy: "cancel", timerOf: "nested" },
  flaky: {},
  cooling: {},
};
const SAGAS = ["invoice", "booking", "trial", "plan", "flaky"];
const PAYEES = ["invoice", "booking", "regions", "collect", "flaky", "cooling"];

/**
 * What the customer does: nothing; sends the event in time, which waits in the broker or in its producer's outbox; or goes
 * around the broker after the deadline, to cancel or to pay.
 */
const DEEDS = ["nothing", "in broker", "in outbox", "cancels late", "pays late"] as const;

it.each(fc.sample(fc.noBias(fc.nat()), sized(3, 100)))(
  "during a broker's outage, exactly the timers that its events could prevent wait, and only cancellations pass them (history %i)",
  async (seed) => {
    vi.useFakeTimers();
    const dice = createDice(seed, "holds");
    const recoveryAt = dice.int(100, 200);
    const isCancelRouted = dice.chance(0.6);
    const restartAt = dice.pick([undefined, dice.int(OUTAGE_AT + 1, recoveryAt)]);
    const backlog = dice.pick([0, 200]);
    const db = createMemoryDatabase({ clock: { now: () => new Date() } });
    const server = createMemoryBrokerServer();
    let isDown = false;

    const envelopeOf = (machine: string, type: string, subject: string) =>
      createEnvelope({ type: `${machine}.${type}`, subject, source: "/test" });
    const post = (...event: Parameters<typeof envelopeOf>) =>
      insertEvents(db, [{ topic: "http", envelope: envelopeOf(...event) }], "received");
    const produce = (...event: Parameters<typeof envelopeOf>) =>
      memoryBroker(server).publish("in", envelopeOf(...event));
    const routesOf = (topic: string, type: string, event: string, machines: readonly string[]) =>
      machines.map((machine) => ({ topic, type: `${machine}.${type}`, machine, event }));

    async function startWorker(workerId: string, isCutOff = false) {
      const broker = connect(server, () => isDown || isCutOff);
      const project = defineProject({
        name: "shop",
        topics: [
          { name: "in", onUnknown: "ignore" },
          "http",
          { name: "events", onUnknown: "ignore" },
        ],
        machines: MACHINES,
        routes: [
          ...routesOf("http", "start", START_EVENT, Object.keys(ORDERS)),
          ...["in", "http"].flatMap((topic) => routesOf(topic, "paid", "paid", PAYEES)),
          ...(isCancelRouted ? ["in", "http"] : ["http"]).flatMap((topic) =>
            routesOf(topic, "cancel", CANCEL_EVENT, SAGAS),
          ),
        ],
        intakes: [{ broker, from: "in" }],
      });
      const leases = { leaseMs: 10_000, effectLeaseMs: 15_000 };
      const engine = createEngine({
        ...{ project, charts: registerProject(db, project), keys: undefined, logger: silentLogger },
        ...{ host: "test", pid: 1, version: "test", limits: { sweepMs: 1_000 } },
        stores: memoryEngineStores(db, { project: "shop", workerId, ...leases }),
      });
      await engine.start();
      return engine;
    }

    const workers = [await startWorker("first")];
    if (dice.chance(0.5)) workers.push(await startWorker("second", dice.chance(0.5)));
    onTestFinished(async () => {
      const stopped = Promise.all(workers.map((worker) => worker.stop()));
      await vi.advanceTimersByTimeAsync(30_000);
      await stopped;
      vi.useRealTimers();
    });
    await vi.advanceTimersByTimeAsync(10_000);

    const orders = Object.entries(ORDERS).flatMap(([machine, { preventedBy, timerOf }]) => {
      const waits = preventedBy === "paid" || (preventedBy === "cancel" && isCancelRouted);
      const isPossible = {
        nothing: true,
        "in broker": waits,
        "in outbox": waits,
        "cancels late": waits && SAGAS.includes(machine),
        "pays late": preventedBy === "paid" && PAYEES.includes(machine),
      };
      return DEEDS.filter((deed) => isPossible[deed]).map((deed) => ({
        ...{ machine, preventedBy, timerOf, waits, deed },
        subject: `${machine}-${deed.replace(" ", "-")}`,
      }));
    });
    const instanceOf = (machine: string, subject: string) =>
      db.instances
        .rows()
        .find((one) => one.machineId === machine && `${one.subject}/`.includes(`${subject}/`));
    const sendInTime = async (deed: string): Promise<void> => {
      for (const { machine, preventedBy = "", subject } of orders.filter(
        (one) => one.deed === deed,
      )) {
        const receiver = machine === "checkout" ? "collect" : machine;
        await produce(receiver, preventedBy, instanceOf(receiver, subject)?.subject ?? "");
      }
    };

    const startMs = Date.now();
    const resentAt = recoveryAt + dice.int(0, 20);
    const releasedAt = recoveryAt + RECONNECT + backlog / READ_PER_SECOND + GRACE;
    for (const { machine, subject } of orders) post(machine, "start", subject);
    for (let second = 0; second < releasedAt + SLACK; second += 1) {
      isDown = second >= OUTAGE_AT && second < recoveryAt;
      if (second === IN_TIME_AT) {
        for (let n = 0; n < backlog; n += 1) await produce("other", "noise", `noise-${n}`);
        await sendInTime("in broker");
      }
      if (second === resentAt) await sendInTime("in outbox");
      for (const { machine, subject, deed } of second === TOO_LATE_AT ? orders : [])
        if (deed.endsWith("late")) post(machine, deed === "pays late" ? "paid" : "cancel", subject);
      if (second === restartAt) {
        void workers[0]?.stop();
        workers.push(await startWorker("replacement"));
      }
      await vi.advanceTimersByTimeAsync(1_000);
    }

    const phaseAt = (atMs: number | undefined, causeAt: number): string => {
      if (atMs === undefined) return "never";
      const second = (atMs - startMs) / 1_000;
      if (second >= recoveryAt) return "after the outage";
      return second >= causeAt && second < causeAt + SLACK ? "at once" : `at ${second} s`;
    };
    const found = orders.map(({ machine, timerOf = machine, subject, deed }) => {
      const own = instanceOf(timerOf, subject);
      const steps = db.history
        .rows()
        .filter((one) => one.machineId === timerOf && one.subject === own?.subject);
      const fired = phaseAt(steps.find((one) => one.causeKind === "timer")?.atMs, DELAY_MS / 1_000);
      const endedAtMs = own?.status === "active" ? undefined : steps.at(-1)?.atMs;
      return [subject, fired, deed === "cancels late" ? phaseAt(endedAtMs, TOO_LATE_AT) : ""];
    });
    expect(found).toEqual(
      orders.map(({ subject, waits, deed }) => {
        if (!waits) return [subject, "at once", ""];
        if (deed === "cancels late") return [subject, "never", "at once"];
        return [subject, deed.startsWith("in") ? "never" : "after the outage", ""];
      }),
    );
  },
);

/** A connection that reads slowly, and fails while `isDown`. */
function connect(server: MemoryBrokerServer, isDown: () => boolean): Broker {
  return createBroker(() => ({
    ...memoryDriver(server),
    open(topic, inflow) {
      const lanes = server.topic(topic);
      return createPullSource(inflow, {
        leaseMs: undefined,
        idleMs: 1_000,
        close: async () => undefined,
        async pull() {
          if (lanes.size() > 0) await sleep(1_000 / READ_PER_SECOND);
          if (isDown()) throw new BrokerUnavailableError("memory", "is down");
          const message = lanes.take(performance.now());
          if (message === undefined) return [];
          const release = async () => lanes.putBack(message.subject, message, 0);
          const ack = async () => lanes.free(message.subject);
          const requeue = () => release().then(() => ({ kind: "returned" }) as const);
          return [{ ...message, redeliveries: 0, ack, requeue, release }];
        },
      });
    },
  }));
}
