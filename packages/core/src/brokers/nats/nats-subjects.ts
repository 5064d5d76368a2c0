import type { ConsumerInfo } from "@nats-io/jetstream";
import { BrokerAddressMissingError } from "../errors.ts";
import type { JetStreamConnection } from "./nats-connection.ts";
import { NAME } from "./nats-errors.ts";

/**
 * Matches a subject that has no wildcards and is not a system subject. Publishing to `$JS.API.…` or `$KV.…` would
 * change the server's state.
 */
const PLAIN_SUBJECT = /^[^\s$*>][^\s*>]*$/;

/**
 * Find the stream that stores a subject, and the stream's consumers that receive the subject.
 *
 * @throws {BrokerAddressMissingError} if no stream stores the subject
 */
export async function findStreamOf(
  nats: JetStreamConnection,
  subject: string,
): Promise<{ readonly stream: string; readonly receivers: readonly ConsumerInfo[] }> {
  const what = `a stream for subject '${subject}'`;
  if (!PLAIN_SUBJECT.test(subject)) throw new BrokerAddressMissingError(NAME, what);
  return nats.manage(what, async (manager) => {
    const [stream] = await manager.streams.names(subject).next();
    if (stream === undefined) throw new BrokerAddressMissingError(NAME, what);
    const receivers: ConsumerInfo[] = [];
    for await (const info of manager.consumers.list(stream)) {
      const filters = info.config.filter_subjects ?? [info.config.filter_subject || ">"];
      if (filters.some((filter) => matchesSubject(filter, subject))) receivers.push(info);
    }
    return { stream, receivers };
  });
}

/** Whether a filter, which may contain the wildcards `*` and `>`, matches a subject. */
export function matchesSubject(filter: string, subject: string): boolean {
  const [wanted, tokens] = [filter.split("."), subject.split(".")];
  const fits =
    wanted.at(-1) === ">" ? tokens.length >= wanted.length : tokens.length === wanted.length;
  return (
    fits && wanted.every((token, at) => token === ">" || token === "*" || token === tokens[at])
  );
}
