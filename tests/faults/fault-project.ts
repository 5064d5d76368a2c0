// The project that the fault test's workers run. It uses every feature at once, because they share one dispatcher.
import { appendFileSync } from "node:fs";
import { env, pid } from "node:process";
import { defineProject, defineSaga, durableCall, fromXState } from "@sagascope/core";
import { assign, createMachine, fromCallback, sendParent, sendTo, setup } from "xstate";
import {
  openCalmPool,
  outboxBrokerOn,
} from "../../packages/core/src/testing/fixtures/outbox/test-outbox-broker.ts";
import { type Behaviour, isWriteCall, readAnswer } from "../engine/simulation/behaviours.ts";
import { describeProject, PROJECT } from "../engine/simulation/project.ts";
import { createDice, withDescendants } from "../engine/simulation/scenario.ts";
import { defineBooking } from "./booking-saga.ts";
import { planFaults, REAL_TICK_MS, SCHEDULE_SECONDS, STOCKTAKE_SECONDS } from "./plan.ts";
import type { Posts } from "./services.ts";

const { seed, faults, version, socketFile } = JSON.parse(env.TEST_FAULT_PROJECT ?? "");
const { sagas, families } = planFaults(seed, faults);
/** Only a few, because workers poll each limited service separately. */
const LIMITED_SERVICES: Readonly<Record<string, readonly string[]>> = {
  saga0: ["payouts", "compensate_payouts"],
  giftCard: ["charge"],
};
const LIMITS = { concurrency: 2, rate: { limit: 4, perMs: 500 } };

async function post<Path extends keyof Posts>(
  path: Path,
  body: Posts[Path],
  signal?: AbortSignal,
): Promise<string> {
  const request = { method: "POST", body: JSON.stringify(body), signal };
  return (await fetch(`${env.TEST_SERVICES_URL}/${path}/${pid}`, request)).text();
}

const shop = describeProject(
  [...sagas, ...families.flatMap((root) => withDescendants(root, version))],
  { version, listsPrevious: true },
  (step, isCompensation) =>
    async ({ subject, idempotencyKey, stepIdempotencyKey, attempt, context, signal, ...rest }) => {
      const { round, received } = rest as { round?: number; received?: unknown };
      const call = {
        subject,
        idempotencyKey,
        stepIdempotencyKey,
        attempt,
        context,
        round,
        received,
      };
      const obeysSignal = createDice(seed, subject, step.name).chance(0.5);
      const behaviour = await post(
        "call",
        { step: step.name, isCompensation, call },
        obeysSignal ? signal : undefined,
      );
      return readAnswer(behaviour as Behaviour, idempotencyKey, isWriteCall(step, isCompensation));
    },
  async ({ envelope, signal }) => void (await post("command", envelope, signal)),
  { tickMs: REAL_TICK_MS, defaultTimeoutMs: 6 * REAL_TICK_MS },
);

/** Passes each number through a child machine, and then to a callback actor and an action. */
const session = setup({
  actions: {
    async save({ context, event, self }) {
      if (event.n % 10 === 0 && durableCall(self)?.attempt === 1) throw new Error("deadlock");
      appendFileSync(socketFile, `${context.name}/saved ${event.n}\n`);
    },
  },
  actors: {
    echo: createMachine({
      on: { SAY: { actions: sendParent(({ event }) => ({ ...event, type: "ECHO" })) } },
    }),
    // The write is synchronous, so the file has the order in which the actors of all workers received their events.
    socket: fromCallback<{ type: string; n: number }, string>(({ input, receive }) =>
      receive(({ n }) => appendFileSync(socketFile, `${input} ${n}\n`)),
    ),
  },
}).createMachine({
  id: "session",
  context: ({ input }) => ({ name: (input as { name: string }).name, echoed: [] as number[] }),
  invoke: [
    { id: "echo", src: "echo" },
    { id: "socket", src: "socket", input: ({ context }) => context.name },
  ],
  on: {
    SAY: { actions: sendTo("echo", ({ event }) => event) },
    ECHO: {
      actions: [
        assign({ echoed: ({ context, event }) => [...context.echoed, event.n] }),
        sendTo("socket", ({ event }) => event),
        "save",
      ],
    },
  },
});

const closing = defineSaga<{ scheduledFor: string }>("closing")
  .step("close", {
    timeoutMs: 3_600_000,
    invoke: ({ context, idempotencyKey: key }) => post("closing", { ...context.input, key }),
  })
  .machine();

/** No run ends, so the occurrences wait for the first deploy, which changes the cron, the time zone and the overlap. */
const stocktake = {
  chart: {
    id: "stocktake",
    context: { input: null },
    initial: "counting",
    states: { counting: { on: { COUNTED: "done" } }, done: { type: "final" } },
  },
};
const stocktakeTimes =
  version === 0
    ? ({ cron: `*/${STOCKTAKE_SECONDS} * * * * *`, overlap: "wait" } as const)
    : { cron: "0 3 1 1 *", timeZone: "Asia/Kolkata" };

const brokerPool = openCalmPool({ connectionString: env.DATABASE_URL, max: 2 });
const brokerOptions = { leaseMs: 3_000, pollMs: 500 };

export default defineProject({
  name: PROJECT,
  machines: [
    ...shop.machines.map((machine, at) => {
      const limited = LIMITED_SERVICES[sagas[at]?.name ?? ""] ?? [];
      const limits = limited.map((name) => [name, { ...machine.services?.[name], ...LIMITS }]);
      return { ...machine, services: { ...machine.services, ...Object.fromEntries(limits) } };
    }),
    fromXState(session),
    defineBooking((request) => post("booking", request)),
    closing,
    stocktake,
  ],
  schedules: [
    { name: "closing", cron: `*/${SCHEDULE_SECONDS} * * * * *`, machine: "closing", missed: "all" },
    { name: "stocktake", machine: "stocktake", missed: "all", ...stocktakeTimes },
  ],
  intakes: [
    {
      broker: outboxBrokerOn(brokerPool, brokerOptions),
      from: "inbound",
      topic: `${PROJECT}.commands`,
    },
  ],
  relays: [
    ...shop.relays,
    {
      name: "crm",
      topic: "events",
      timeoutMs: 60_000,
      publish: async ({ envelope, signal }) =>
        void (await post("relay", [JSON.parse(envelope).id], signal)),
    },
  ],
  feeds: [
    {
      name: "search",
      startAt: "earliest",
      topic: "events",
      partitions: 2,
      leaseMs: 3_000,
      sink: async (batch, { signal }) =>
        void (await post(
          "feed",
          batch.map(({ id }) => id),
          signal,
        )),
    },
  ],
});
