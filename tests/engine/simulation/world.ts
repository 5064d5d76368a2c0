import type { Client, InstanceState } from "../../../packages/core/src/client/client.ts";
import type { NoResultError } from "../../../packages/core/src/client/errors.ts";
import { START_EVENT } from "../../../packages/core/src/envelope/event-names.ts";
import type { CommandRequest } from "../../../packages/core/src/operations/commands/command-request.ts";
import type { SubjectDiagnosis } from "../../../packages/core/src/operations/diagnosis/diagnose.ts";
import type {
  CommandState,
  EngineInspection,
  LetterState,
  RecordedEvent,
} from "../../../packages/core/src/ports/engine-inspection.ts";
import type { LedgerEntry } from "../../../packages/core/src/ports/ledger-entry.ts";
import { findOrder } from "./children.ts";
import type { Entry, Providers, Request } from "./providers.ts";
import type { Message, Order } from "./scenario.ts";

export type Letter = Pick<
  LetterState,
  "id" | "consumer" | "subject" | "source" | "reason" | "eventType" | "envelopeId" | "errors"
> & { readonly workKey: string; readonly callRef?: string | null | undefined };

/** A stored service call, with the priority by which workers claim it. */
export interface StoredCall extends Pick<Order, "subject"> {
  readonly ref: string;
  readonly priority?: Order["priority"] | null;
}

/** What applications and operators can see of Sagascope, and do with it. */
export interface Access extends Pick<EngineInspection, "events" | "findCommand"> {
  /** A client whose `result` does not wait. */
  readonly client: Client;
  openLetters(): Promise<readonly Letter[]>;
  calls(): Promise<readonly StoredCall[]>;
  request(command: CommandRequest): Promise<string>;
  diagnose(subject: string): Promise<SubjectDiagnosis>;
  /** Purge every dead letter that Sagascope allows to be purged. */
  purgeLetters(): Promise<unknown>;
  /** The status of each order, by subject. Only PostgreSQL computes statuses. */
  statuses?(orders: readonly Order[]): Promise<ReadonlyMap<string, string>>;
}

/** A skip or resolution that the operator requested. */
export interface Declaration extends Pick<LedgerEntry, "step" | "declared"> {
  readonly order: Order;
}

/** Everything outside the workers. The simulation and the fault test share it. */
export interface World {
  /** Grows as child sagas start. */
  readonly orders: Order[];
  readonly backend: Access;
  readonly providers: Providers;
  readonly declarations: Declaration[];
  /** The operator's requests to resume a paused step. */
  readonly resumes: { readonly order: Order; readonly step: string }[];
  /** By dead letter id, the id of the operator's latest command about it. */
  readonly lastCommandIds: Map<string, string>;
}

/** What Sagascope reports about an order, and what the providers have recorded at that time. */
export interface Report {
  readonly order: Order;
  readonly state: InstanceState | undefined;
  /** `completed` if `client.result` resolves, otherwise the reason of its error. */
  readonly result: string;
  /** The dead letter that the error of `client.result` names. */
  readonly resultLetterId?: string | undefined;
  readonly status: string | undefined;
  /** The events that the saga published. */
  readonly events: readonly RecordedEvent[];
  readonly calls: readonly StoredCall[];
  readonly declarations: readonly Declaration[];
  /** For a child, how often the operator asked to resume its parent's step. Each request may run it again once. */
  readonly resumeCount: number;
  /** The open dead letters. */
  readonly letters: readonly (Letter & { readonly lastCommand?: CommandState | undefined })[];
  readonly entries: readonly Entry[];
  readonly requests: readonly Request[];
  /** How many lookups the providers have received. */
  readonly lookupCount: number;
  readonly children: readonly Report[];
}

/** Send what an order's customer sends in this tick. */
export async function playCustomer(world: World, order: Order, tick: number): Promise<void> {
  const { saga, subject, skips, priority } = order;
  if (order.startTick === tick)
    await world.backend.client.start(saga.name, subject, { skips, subject }, { priority });
  // A customer who sends anything else also repeats the start, which must change nothing, not even the priority.
  else if (tick > order.startTick && order.messages.some((message) => message.tick === tick))
    await world.backend.client.start(
      saga.name,
      subject,
      { subject, skips },
      { priority: priority === "low" ? "high" : undefined },
    );
  for (const message of order.messages)
    if (message.tick === tick) await sendMessage(world, order, message);
}

/** The cancellations that the client has refused at once, and so has not stored. */
export const refusedMessages = new WeakSet<Message>();

export async function sendMessage(
  { backend: { client }, providers }: World,
  order: Order,
  message: Message,
): Promise<void> {
  const { kind, wait, id, isClickedTwice } = message;
  const { saga, subject } = order;
  const step = saga.stages.find(({ name }) => name === wait)?.steps[0];
  if (kind === "paid" && step !== undefined) providers.receivePayment(order, step, id);
  if (saga.isXState) await client.send(saga.name, subject, { type: "STOP" }, { id });
  else if (kind === "cancel")
    await client.cancel(saga.name, subject, { id, waitMs: 0 }).catch((error) => {
      if (error.code !== "EVENT_REFUSED") throw error;
      refusedMessages.add(message);
    });
  else await client.send(saga.name, subject, { type: `${wait}_${kind}`, id }, { id });
  if (isClickedTwice) await client.send(saga.name, subject, { type: `${wait}_${kind}`, id });
}

/** @param wanted - by default all orders, including the children that have started */
export async function readReports(
  { orders, backend, providers, declarations, resumes, lastCommandIds }: World,
  wanted: readonly Order[] = orders,
): Promise<readonly Report[]> {
  if (wanted.length === 0) return [];
  const [letters, entries] = [await backend.openLetters(), providers.entries()];
  const events = (await backend.events()).filter(({ direction }) => direction === "published");
  for (const { type, subject, envelope } of events)
    if (type === START_EVENT) findOrder(orders, subject, JSON.parse(envelope).data);
  const calls = await backend.calls();
  const statuses = await backend.statuses?.(orders);
  const withCommand = async (letter: Letter): Promise<Report["letters"][number]> => {
    const id = lastCommandIds.get(letter.id);
    return id === undefined ? letter : { ...letter, lastCommand: await backend.findCommand(id) };
  };
  const read = async (order: Order): Promise<Report> => ({
    order,
    state: await backend.client.get(order.saga.name, order.subject),
    ...(await backend.client.result(order.saga.name, order.subject).then(
      () => ({ result: "completed" }),
      (error: NoResultError) => ({ result: error.reason, resultLetterId: error.deadLetterId }),
    )),
    status: statuses?.get(order.subject),
    events: events.filter(({ subject }) => subject === order.subject),
    calls: calls.filter(({ subject }) => subject === order.subject),
    letters: await Promise.all(
      letters.filter(({ subject }) => subject === order.subject).map(withCommand),
    ),
    declarations: declarations.filter((declaration) => declaration.order === order),
    resumeCount: resumes.filter(
      (one) => one.order === order.parent?.order && one.step === order.parent?.step.name,
    ).length,
    entries: entries.filter((entry) => entry.order === order),
    requests: providers.requests.filter((request) => request.order === order),
    lookupCount: providers.lookups.filter((lookup) => lookup.order === order).length,
    children: await Promise.all(orders.filter(({ parent }) => parent?.order === order).map(read)),
  });
  return Promise.all(wanted.map(read));
}
