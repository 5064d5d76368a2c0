import type { ConsumerInfo } from "@nats-io/jetstream";
import { matchesAddress } from "../address-pattern.ts";
import { BrokerAddressMissingError } from "../errors.ts";
import type { JetStreamConnection } from "./nats-connection.ts";
import { NAME } from "./nats-errors.ts";

/**
 * Matches a subject that has no wildcards and is not a system subject. Publishing to `$JS.API.…` or `$KV.…` would
 * change the server's state.
 */
const PLAIN_SUBJECT = /^[^\s$*>][^\s*>]*$/;

/**
 * Find the stream that captures a subject.
 *
 * @throws {BrokerAddressMissingError} if there is none
 */
export async function findStreamOf(nats: JetStreamConnection, subject: string): Promise<string> {
  const what = `a stream for subject '${subject}'`;
  if (!PLAIN_SUBJECT.test(subject)) throw new BrokerAddressMissingError(NAME, what);
  const [stream] = await nats.manage(what, ({ streams }) => streams.names(subject).next());
  if (stream === undefined) throw new BrokerAddressMissingError(NAME, what);
  return stream;
}

export function listConsumers(
  nats: JetStreamConnection,
  stream: string,
): Promise<readonly ConsumerInfo[]> {
  return nats.manage(`stream '${stream}'`, async ({ consumers }) => {
    const found: ConsumerInfo[] = [];
    for await (const info of consumers.list(stream)) found.push(info);
    return found;
  });
}

/** Lists the consumers, because a replay's permissions do not include `CONSUMER.INFO` on the service's stream. */
export async function findConsumer(
  nats: JetStreamConnection,
  stream: string,
  name: string,
): Promise<ConsumerInfo | undefined> {
  return (await listConsumers(nats, stream)).find((info) => info.name === name);
}

/** Whether a filter, which may contain the wildcards `*` and `>`, matches a subject. */
export function matchesSubject(filter: string, subject: string): boolean {
  return matchesAddress("nats", filter, subject);
}
