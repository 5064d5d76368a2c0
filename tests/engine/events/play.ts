// Plays a scenario, and records only what users can observe.

import type { Client } from "../../../packages/core/src/client/client.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type {
  CommandState,
  LetterState,
} from "../../../packages/core/src/ports/engine-inspection.ts";
import { PROJECT } from "../simulation/project.ts";
import type { Installation } from "./installation.ts";
import { CANCEL, OPEN, START } from "./machines.ts";
import {
  dataOf,
  fieldsOf,
  projectOf,
  resultOf,
  routedTypeOf,
  type Services,
  TOPIC,
} from "./project.ts";
import { CHANGED_DATA, type Event, labelOf, type Order, type Scenario } from "./scenario.ts";
import { startWorkers } from "./worker.ts";

const WAIT_MS = 20_000;

/** What a sender or an operator is told. A start that is stored counts as `pending`, and a routed event has no answer. */
export type Answer = "taken" | "pending" | "refused";

export type Action =
  | { readonly kind: "send"; readonly event: Event; readonly waits: boolean }
  | { readonly kind: "replay" | "resolve"; readonly label: string; readonly reason: string };

export interface View {
  /** A chart's state, or a saga's step or end. Absent without an instance. */
  readonly state?: string | undefined;
  /** The data of the start that created the instance. */
  readonly input?: string | undefined;
  /** The events that the actions of a chart, or the waits of a saga, have received, and a chart's timers. */
  readonly used: readonly string[];
  /** The events that the compensations of waits have received, sorted. */
  readonly refunds: readonly string[];
  readonly isCalling: boolean;
  /** The open dead letters, sorted by the labels of their events. */
  readonly letters: readonly { readonly label: string; readonly reason: string }[];
  readonly shownStatus?: string | undefined;
}

/** One tick of one order. The worker catches up, then the call finishes, and then the action happens. */
export interface Moment {
  readonly atMs: number;
  readonly isOutage?: boolean | undefined;
  readonly finishesCall?: boolean;
  readonly action?: Action | undefined;
  readonly answer?: Answer | undefined;
  readonly view?: View | undefined;
}

export interface History {
  readonly order: Order;
  readonly moments: readonly Moment[];
  /** The events of the plain actions, in the order in which these took effect. */
  readonly acted: readonly string[];
  /** The labels of all dead letters, including resolved ones. */
  readonly everReported: readonly string[];
}

export async function play(
  { machines, orders, ticks }: Scenario,
  installation: Installation,
): Promise<readonly History[]> {
  const { backend } = installation;
  const startMs = backend.clock.now().getTime();
  const services = createServices(orders);
  const workers = await startWorkers(backend, projectOf(machines, services, 0));
  const client = installation.connect(workers.work);
  const moments = new Map(orders.map((order) => [order, [] as Moment[]]));
  const readLetters = async () => {
    const all = await installation.letters();
    return ({ subject }: Order, isOpenOnly = true) =>
      all
        .filter((one) => one.subject === subject && !(isOpenOnly && one.resolution))
        .map((one) => ({ id: one.id, label: labelOfLetter(one), reason: one.reason }))
        .sort((first, second) => compare(first.label, second.label));
  };

  const act = async (order: Order, at: number, lettersOf: LettersOf) => {
    const move = order.moves.get(at);
    if (move?.kind === "send" && move.event.data === CHANGED_DATA) {
      // With any other reason, the id may have no receipt to differ from.
      const labels = lettersOf(order, false)
        .filter(({ reason }) => reason !== "unused_event")
        .map(({ label }) => label);
      if (labels.some((label) => label.endsWith(`#${move.event.id}`))) return undefined;
    }
    if (move?.kind === "send") {
      const answer = await send(order, move);
      // A client stops waiting if no worker holds a lease, as between a crash and the takeover.
      const hasStopped = ticks[at]?.death !== undefined && answer === "pending";
      return { action: { ...move, waits: move.waits && !hasStopped }, answer };
    }
    // The replay of a conflicting start, or of an id with other data, has rules of its own.
    const letters = lettersOf(order).filter(
      ({ reason }) => move?.kind === "resolve" || !CONFLICTS.test(reason),
    );
    const letter = move && letters[move.position % letters.length];
    if (move === undefined || letter === undefined) return undefined;
    const commandId = await backend.request({
      ...{ project: PROJECT, actor: "operator", reason: "checked", dryRun: false },
      kind: move.kind,
      // A deploy may have changed the version since the dead letter was written.
      force: move.kind === "replay",
      target: { letterId: letter.id },
    });
    return { action: { kind: move.kind, label: letter.label, reason: letter.reason }, commandId };
  };
  type LettersOf = Awaited<ReturnType<typeof readLetters>>;

  const send = async (order: Order, { event, waits }: Action & { kind: "send" }) => {
    if (!event.isRouted) return sendByClient(client, order, event, waits ? WAIT_MS : 0);
    const { id, type } = event;
    const { subject, machine } = order;
    const envelope = { id, subject, type: routedTypeOf(machine, type), source: "/shop" };
    await backend.publish(TOPIC, [createEnvelope({ ...envelope, data: payloadOf(order, event) })]);
    return undefined;
  };

  for (const [at, { atMs, isOutage, isCheckpoint, death, deploys }] of ticks.entries()) {
    await backend.advance(startMs + atMs - backend.clock.now().getTime());
    if (deploys) await workers.deploy(projectOf(machines, services, 1));
    if (!isOutage) await workers.work();
    const finishing = isOutage ? [] : orders.filter((order) => services.finishCall(order, at));
    if (finishing.length > 0) await workers.work();

    const lettersBefore = await readLetters();
    if (death) workers.dieAt(death);
    const acting = Promise.all(orders.map((order) => act(order, at, lettersBefore)));
    if (!isOutage) await workUntil(acting, workers.work, installation.pause);
    const acts = await acting;

    const lettersOf = await readLetters();
    const observe = async (order: Order, index: number): Promise<void> => {
      const { action, answer, commandId } = { ...acts[index] } as Moment & { commandId?: string };
      const finishesCall = finishing.includes(order);
      const isObserved = !isOutage && (isCheckpoint || finishesCall || action !== undefined);
      const command = commandId === undefined ? undefined : await backend.findCommand(commandId);
      moments.get(order)?.push({
        ...{ atMs, isOutage, finishesCall, action },
        answer: command ? answerOfCommand(command) : answer,
        view: isObserved
          ? {
              ...(await readInstance(client, order)),
              ...services.viewOf(order),
              letters: lettersOf(order).map(({ label, reason }) => ({ label, reason })),
            }
          : undefined,
      });
    };
    await Promise.all(orders.map(observe));
  }
  if (workers.errors.length > 0) throw new Error(`a worker logged ${workers.errors[0]}`);
  const lettersOf = await readLetters();
  return orders.map((order) => ({
    order,
    moments: moments.get(order) ?? [],
    acted: services.actedOf(order),
    everReported: lettersOf(order, false).map(({ label }) => label),
  }));
}

const CONFLICTS = /^(start_conflict|idempotency_mismatch)$/;

export function compare(first: string, second: string): number {
  return Number(first > second) - Number(first < second);
}

/** Keep the worker running until the senders have their answers, and their events are handled. */
async function workUntil(
  sending: Promise<unknown>,
  work: () => Promise<unknown>,
  pause: () => Promise<unknown>,
): Promise<void> {
  let isSent = false;
  const sent = Promise.allSettled([sending]).then(() => (isSent = true));
  for (let isLast = false; !isLast; await work()) {
    await Promise.race([sent, pause()]);
    isLast = isSent;
  }
}

/** An instance learns its subject from its start, to pass it to its actions. */
function payloadOf({ subject }: Order, { type, data }: Event): Record<string, string> {
  return type === START || type === OPEN ? { ...fieldsOf(data), subject } : fieldsOf(data);
}

async function sendByClient(
  client: Client,
  order: Order,
  event: Event,
  waitMs: number,
): Promise<Answer> {
  const [{ subject, machine }, { type, id }] = [order, event];
  const options = { waitMs, ...(id && { id }) };
  try {
    if (type === START) {
      await client.start(machine.name, subject, payloadOf(order, event));
      return "pending";
    }
    const answer = await (type === CANCEL
      ? client.cancel(machine.name, subject, options)
      : client.send(machine.name, subject, { type, ...payloadOf(order, event) }, options));
    return answer.status;
  } catch (error) {
    if (Object(error).code === (type === START ? "START_CONFLICT" : "EVENT_REFUSED"))
      return "refused";
    throw error;
  }
}

/** A replay that fails again counts as refused. */
function answerOfCommand({ status, result }: CommandState): Answer {
  if (status === "done") return /^dead/.test(String(result?.outcome)) ? "refused" : "taken";
  return status === "refused" ? "refused" : "pending";
}

function labelOfLetter({ envelope, envelopeId = "", eventType, subject }: LetterState): string {
  const name = eventType.slice(eventType.lastIndexOf(".") + 1);
  return labelOf({
    type: [START, CANCEL].find((type) => type === `sagascope.${name}`) ?? name,
    data: dataOf(Object(envelope).data),
    id: envelopeId.startsWith(`${subject}-e`) ? envelopeId : undefined,
  });
}

async function readInstance(client: Client, { machine, subject }: Order) {
  const instance = await client.get(machine.name, subject);
  if (instance === undefined) return { used: [] };
  const { value, step, shownStatus } = instance;
  const context = Object(instance.context);
  if (machine.kind !== "saga")
    return { state: String(value), input: dataOf(context.input), used: context.used };
  const used = Object.keys(machine.states)
    .filter((name) => name.startsWith("wait") && name in Object(context.results))
    .flatMap((name) => resultOf(name.slice("wait".length), context.results[name]) ?? []);
  const end = value === "failed" && context.cancellation ? "cancelled" : value;
  const state = typeof end === "string" ? end : (step ?? JSON.stringify(end));
  return { state, input: dataOf(context.input), used, shownStatus };
}

/** Services that keep their own records. Like a provider, they apply each idempotency key once. */
function createServices(orders: readonly Order[]) {
  const calls = new Map<string, { subject: string; result: Promise<object> }>();
  const open = new Map<string, { sinceTick: number; finish(): void }>();
  const refunds = new Map<string, { subject: string; event: string }>();
  const acted = new Map(
    orders.map(({ subject }) => [subject, [] as { key: string; event: string }[]]),
  );
  const flaky = new Set(orders.flatMap((order) => (order.hasFlakyAction ? order.subject : [])));
  let tick = 0;
  const services: Services = {
    call(subject, key) {
      const result =
        calls.get(key)?.result ??
        new Promise<object>((resolve) => {
          open.set(subject, { sinceTick: tick, finish: () => resolve({}) });
        });
      calls.set(key, { subject, result });
      return result;
    },
    act(subject, key, event) {
      if (flaky.delete(subject)) throw new Error("the first attempt fails");
      const list = acted.get(subject);
      // A crash may repeat the latest action, but no earlier one.
      if (list?.at(-1)?.key !== key) list?.push({ key, event });
    },
    refund: (subject, key, event) => void refunds.set(key, { subject, event }),
  };
  return {
    ...services,
    /** @returns whether the order has a call that is due to finish in this tick */
    finishCall({ subject, callTicks }: Order, now: number): boolean {
      tick = now;
      const call = open.get(subject);
      if (call === undefined || now - call.sinceTick < callTicks) return false;
      open.delete(subject);
      call.finish();
      return true;
    },
    viewOf: ({ subject }: Order) => ({
      isCalling: open.has(subject),
      refunds: [...refunds.values()]
        .flatMap((refund) => (refund.subject === subject ? refund.event : []))
        .sort(),
    }),
    actedOf: ({ subject }: Order): readonly string[] =>
      (acted.get(subject) ?? []).map(({ event }) => event),
  };
}
