import type { Client, InstanceState } from "../../client/client.ts";
import type { NoResultError } from "../../client/errors.ts";
import type { CommandRequest } from "../../operations/command-request.ts";
import type { LetterState, RecordedEvent } from "../../ports/engine-inspection.ts";
import type { Entry, Providers, Request } from "./providers.ts";
import type { Order } from "./scenario.ts";

export type Letter = Pick<
  LetterState,
  "id" | "consumer" | "subject" | "source" | "reason" | "eventType" | "envelopeId"
> & { readonly workKey: string; readonly callRef?: string | null | undefined };

/** What applications and operators can see of Sagascope, and do with it. */
export interface Access {
  /** A client whose `result` does not wait. */
  readonly client: Client;
  openLetters(): Promise<readonly Letter[]>;
  events(): Promise<readonly RecordedEvent[]>;
  request(command: CommandRequest): Promise<unknown>;
}

/** Everything outside the workers. The simulation and the fault test share it. */
export interface World {
  readonly orders: readonly Order[];
  readonly backend: Access;
  readonly providers: Providers;
}

/** What Sagascope reports about an order, and the order's ledger entries at that time. */
export interface Report {
  readonly order: Order;
  readonly state: InstanceState | undefined;
  /** `completed` if `client.result` resolves, otherwise the reason of its error. */
  readonly result: string;
  readonly letters: readonly Letter[];
  readonly entries: readonly Entry[];
  readonly requests: readonly Request[];
}

/** Send what an order's customer sends in this tick. */
export async function playCustomer(
  { backend: { client }, providers }: World,
  order: Order,
  tick: number,
): Promise<void> {
  const { saga, subject } = order;
  if (order.startTick === tick) await client.start(saga.name, subject, { skips: order.skips });
  for (const { kind, wait, id } of order.messages.filter((message) => message.tick === tick)) {
    const step = saga.stages.find(({ name }) => name === wait)?.steps[0];
    if (kind === "paid" && step !== undefined) providers.receivePayment(order, step, id);
    if (kind === "cancel") await client.cancel(saga.name, subject, { id });
    else await client.send(saga.name, subject, { type: `${wait}_${kind}`, id }, { id });
  }
}

export async function readReports({
  orders,
  backend,
  providers,
}: World): Promise<readonly Report[]> {
  const [letters, entries] = [await backend.openLetters(), providers.entries()];
  const read = async (order: Order): Promise<Report> => ({
    order,
    state: await backend.client.get(order.saga.name, order.subject),
    result: await backend.client.result(order.saga.name, order.subject).then(
      () => "completed",
      (error: NoResultError) => error.reason,
    ),
    letters: letters.filter(({ subject }) => subject === order.subject),
    entries: entries.filter((entry) => entry.order === order),
    requests: providers.requests.filter((request) => request.order === order),
  });
  return Promise.all(orders.map(read));
}
