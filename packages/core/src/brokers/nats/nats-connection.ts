import type { JetStreamClient, JetStreamManager, StreamInfo } from "@nats-io/jetstream";
import type { MsgHdrs, NatsConnection, NodeConnectionOptions } from "@nats-io/transport-node";
import type { RawHeaders } from "../../envelope/messages/raw-message.ts";
import { loadExtra } from "../../kernel/load-extra.ts";
import { isError } from "../../kernel/realm.ts";
import { errorMessage } from "../../kernel/thrown.ts";
import { BrokerAddressMissingError, BrokerRefusedError } from "../errors.ts";
import { createReconnecting } from "../reconnecting.ts";
import { apiPrefixOf, domainOf } from "./nats-domain.ts";
import { classifyNatsError, isDenied, isNotFound, NAME } from "./nats-errors.ts";

/** An open NATS connection, and its JetStream API. */
export interface NatsParts {
  readonly connection: NatsConnection;
  /** The configured JetStream domain, if any. */
  readonly domain: string | undefined;
  /** @param domain - by default the configured one */
  readonly manager: (domain?: string) => Promise<JetStreamManager>;
  readonly client: () => JetStreamClient;
  /** A unique reply subject, with the connection's `inboxPrefix`. */
  readonly newInbox: () => string;
}

/** A connection that opens on first use. Methods throw the common broker errors. */
export interface JetStreamConnection {
  use<Result>(act: (parts: NatsParts) => Promise<Result>): Promise<Result>;
  /** @param what - names the stream or consumer in a `BrokerAddressMissingError` */
  manage<Result>(
    what: string,
    act: (manager: JetStreamManager, client: JetStreamClient) => Promise<Result>,
    domain?: string,
  ): Promise<Result>;
  /** @throws {BrokerAddressMissingError} if the stream does not exist */
  streamInfo(stream: string, domain?: string): Promise<StreamInfo>;
  /** Resolves once a stream has stored the message, to its sequence number there. */
  publish(subject: string, body: Uint8Array, headers: RawHeaders): Promise<number>;
  close(): Promise<void>;
}

interface Settings {
  readonly url: string;
  readonly domain?: string;
  readonly timeoutMs: number;
  readonly connection?: Partial<NodeConnectionOptions>;
}

export function jetStreamConnection(options: Settings): JetStreamConnection {
  const timeout = options.timeoutMs;
  const domain = domainOf(options);
  const connections = createReconnecting<NatsParts>({
    broker: NAME,
    open: () => connect({ ...options, domain }),
    close: ({ connection }) => connection.close(),
    isAnswer: (error) => !isClosed(error), // the client reconnects automatically and keeps its subscriptions
    isDenied,
  });
  const use: JetStreamConnection["use"] = (act) =>
    connections.use(act).catch((error: unknown) => {
      throw classifyNatsError(error, domain);
    });
  const manage: JetStreamConnection["manage"] = (what, act, inDomain) =>
    use(async ({ manager, client }) => {
      return act(await manager(inDomain), client()).catch((error: unknown) => {
        throw isNotFound(error) ? new BrokerAddressMissingError(NAME, what) : error;
      });
    });
  return {
    use,
    manage,
    streamInfo: (stream, inDomain) =>
      manage(`stream '${stream}'`, ({ streams }) => streams.info(stream), inDomain),
    publish: (subject, body, rawHeaders) =>
      use(async ({ client }) => {
        const headers = (await import("@nats-io/transport-node")).headers();
        for (const [name, value] of rawHeaders) {
          try {
            headers.append(name, String(value));
          } catch (error) {
            throw new BrokerRefusedError(NAME, `header '${name}': ${errorMessage(error)}`);
          }
        }
        return (await client().publish(subject, body, { headers, timeout, retries: 1 })).seq;
      }),
    close: connections.close,
  };
}

/** A message's headers, with every value of a repeated name. */
export function rawHeadersOf(headers: MsgHdrs | undefined): RawHeaders {
  return [...(headers ?? [])].flatMap(([name, values]) =>
    values.map((value) => [name, value] as const),
  );
}

/** A name that JetStream accepts for a stream or consumer; different texts give different names. */
export function natsName(text: string): string {
  return text.replace(/[^A-Za-z0-9_-]/g, (character) => `=${character.charCodeAt(0).toString(16)}`);
}

/** Create a durable consumer, unless the stream has one of that name. */
export function ensureConsumer(
  nats: JetStreamConnection,
  stream: string,
  config: Parameters<JetStreamManager["consumers"]["add"]>[1] & { readonly durable_name: string },
): Promise<unknown> {
  return nats.manage(`stream '${stream}'`, ({ consumers }) =>
    consumers.info(stream, config.durable_name).catch((error: unknown) => {
      if (!isNotFound(error)) throw error;
      const defaults = { ack_policy: "explicit", deliver_policy: "all", max_deliver: -1 } as const;
      return consumers.add(stream, { ...defaults, ...config });
    }),
  );
}

async function connect(options: Settings): Promise<NatsParts> {
  const transport = await loadExtra(
    "@nats-io/transport-node",
    () => import("@nats-io/transport-node"),
  );
  const jetstream = await loadExtra("@nats-io/jetstream", () => import("@nats-io/jetstream"));
  const url = new URL(options.url);
  const open = (login: Partial<NodeConnectionOptions>) =>
    transport.connect({
      servers: url.host,
      ...login,
      ...(url.protocol === "tls:" ? { tls: {} } : {}),
      timeout: options.timeoutMs,
      maxReconnectAttempts: -1,
      reconnectTimeWait: 250,
      pingInterval: 5_000,
      maxPingOut: 2,
      noAsyncTraces: true, // otherwise every publish and ack captures a stack trace in advance
      ...options.connection,
    });
  const api = (domain = options.domain) => ({
    timeout: options.timeoutMs,
    apiPrefix: apiPrefixOf(domain),
  });
  const partsOf = (connection: NatsConnection): NatsParts => ({
    connection,
    domain: options.domain,
    manager: (domain) =>
      jetstream.jetstreamManager(connection, { ...api(domain), checkAPI: false }),
    client: () => jetstream.jetstream(connection, api()),
    newInbox: () => transport.createInbox(options.connection?.inboxPrefix),
  });
  const [user, pass] = [url.username, url.password].map(decodeURIComponent);
  if (!user || pass) return partsOf(await open(user ? { user, pass } : {}));
  // A URL with a name but no password: try the name as a token, as NATS clients do, and then as a user without a
  // password.
  const connection = await open({ token: user }).catch((error: unknown) => {
    if (!isDenied(error)) throw error;
    return open({ user });
  });
  return partsOf(connection);
}

function isClosed(error: unknown): boolean {
  return isError(error) && /Closed|Draining/.test(error.name);
}
