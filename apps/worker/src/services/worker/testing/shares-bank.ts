import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { type Broker, createEnvelope, type Envelope } from "@sagascope/core";

/** A call or command. A compensation names the key that it `undoes`. */
interface Request {
  readonly order: string;
  readonly step: string;
  readonly key: string;
  readonly undoes?: string | undefined;
}

/** The provider of `shares-project.ts`. It applies each key once, and keeps its own books. */
export interface SharesBank {
  readonly url: string;
  /** What was applied for an order, oldest first, such as `charge` and `undo charge`. */
  booksOf(order: string): readonly string[];
  /**
   * Keep applying these orders' requests, but withhold the answers to a step until `release`.
   *
   * @returns resolves once an answer is withheld
   */
  hold(step: string, isHeld: (order: string) => boolean): Promise<void>;
  release(): void;
  close(): Promise<void>;
}

/** Serve calls over HTTP, and commands over Kafka. A reply repeats only `subject` and `requestid`, and is keyed by its subject. */
export async function startSharesBank(broker: Broker, topic: string): Promise<SharesBank> {
  const applied = new Map<string, Request>();
  const books = new Map<string, string[]>();
  const holds: { matches(request: Request): boolean; onHeld(): void }[] = [];
  const withheld: (() => void)[] = [];

  const apply = async (request: Request): Promise<void> => {
    const { order, step, key, undoes } = request;
    if (!applied.has(key)) {
      applied.set(key, request);
      const entry = undoes === undefined ? step : `undo ${applied.get(undoes)?.step ?? "nothing"}`;
      books.set(order, [...(books.get(order) ?? []), entry]);
    }
    const hold = holds.find(({ matches }) => matches(request));
    hold?.onHeld();
    if (hold !== undefined) await new Promise<void>((resolve) => withheld.push(resolve));
  };

  const server = createServer((request, response) => {
    json(request)
      .then((body) => apply(body as Request))
      .then(
        () => response.end(),
        () => response.destroy(),
      );
  });
  server.keepAliveTimeout = 0; // closing an idle connection could fail a call that has just reused it
  await once(server.listen(0, "127.0.0.1"), "listening");

  const answer = async ({ subject, data, extensions }: Envelope): Promise<void> => {
    const { requestid, compensates: undoes } = extensions as Record<string, string | undefined>;
    const { order } = applied.get(undoes ?? "") ?? (data as Pick<Request, "order">);
    await apply({ order, step: "charge", key: requestid ?? "", undoes });
    const type = undoes === undefined ? "bank.charged" : "bank.refunded";
    const reply = createEnvelope({ source: "bank", type, subject, extensions: { requestid } });
    await broker.publish(topic, reply);
  };
  const commands = broker.subscribe(`${topic}.bank`, { windowMax: 2_000 });
  const answering = (async () => {
    for await (const { envelope, ack, nack } of commands)
      answer(envelope)
        .then(ack, () => nack())
        .catch(() => undefined); // Kafka delivers the command again
  })();

  const release = (): void => {
    holds.length = 0;
    for (const resolve of withheld.splice(0)) resolve();
  };
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    booksOf: (order) => books.get(order) ?? [],
    hold: (step, isHeld) =>
      new Promise((onHeld) => {
        holds.push({
          matches: (request) => request.step === step && isHeld(request.order),
          onHeld,
        });
      }),
    release,
    async close() {
      release();
      server.close().closeAllConnections();
      await commands.close();
      await answering;
    },
  };
}
