import type { ConsumerInfo, StreamInfo } from "@nats-io/jetstream";
import { BrokerAddressMissingError, BrokerDeniedError } from "../errors.ts";
import { sharedRequests } from "../shared-requests.ts";
import type { JetStreamConnection } from "./nats-connection.ts";
import { hasExternalSource, mayMatch, routeOf, type StoredCopy } from "./nats-routes.ts";
import { findStreamOf, listConsumers } from "./nats-subjects.ts";

/** Who gets a message that is published to a subject. */
export interface Audience {
  /** The stream that captures the subject. */
  readonly stream: string;
  readonly receivers: readonly Receiver[];
  /** The streams that may get the message, and whose consumers the account may not list. */
  readonly hidden: readonly string[];
  readonly republished: readonly string[];
  /** False if the account may not list the streams, so that others may take the message too. */
  readonly areStreamsListed: boolean;
}

export interface Receiver {
  readonly info: ConsumerInfo;
  /** False if the subject under which its stream stores the message is unknown. */
  readonly isCertain: boolean;
  /** The last sequence number of its stream. */
  readonly lastSequence: number;
}

/**
 * @param failedIn - the stream of the consumer that failed, which is included if it may get the message by a route that
 *   cannot be seen
 * @throws {BrokerAddressMissingError} if no stream stores the subject
 */
export type AudienceSearch = (subject: string, failedIn: string | undefined) => Promise<Audience>;

export function createAudienceSearch(nats: JetStreamConnection): AudienceSearch {
  const shared = sharedRequests<readonly StreamInfo[] | undefined>(0);
  return async (subject, failedIn) => {
    const stream = await findStreamOf(nats, subject);
    const listed = await shared("streams", () => unlessHidden(listStreams(nats)));
    const known = listed ?? (await findStreams(nats, [stream, failedIn ?? stream]));
    const configs = known.map(({ config }) => config);
    const route = routeOf(configs, stream, subject);
    const copies = [...route.copies];
    const failed = configs.find(({ name }) => name === failedIn);
    const mayBeReached = failed && (listed === undefined || hasExternalSource(failed));
    if (mayBeReached && !copies.some((copy) => copy.stream === failed.name))
      copies.push({ stream: failed.name, subject: undefined });

    const receivers: Receiver[] = [];
    const hidden: string[] = [];
    for (const name of new Set(copies.map((copy) => copy.stream))) {
      const listing = listConsumers(nats, name);
      const consumers = await (name === stream ? listing : unlessHidden(listing));
      if (consumers === undefined) hidden.push(name);
      const lastSequence = known.find(({ config }) => config.name === name)?.state.last_seq ?? 0;
      for (const info of consumers ?? []) {
        const taken = copies.filter((copy) => mayReceive(info, copy));
        const isCertain = taken.some((copy) => copy.subject !== undefined);
        if (taken.length > 0) receivers.push({ info, isCertain, lastSequence });
      }
    }
    const { republished } = route;
    return { stream, receivers, hidden, republished, areStreamsListed: listed !== undefined };
  };
}

/** Say who gets a message again, and what cannot be seen. */
export function audienceWarnings(audience: Audience): readonly string[] {
  const { stream, receivers, hidden, republished, areStreamsListed } = audience;
  const namesOf = (isCertain: boolean) =>
    receivers
      .filter((one) => one.isCertain === isCertain)
      .map(({ info }) =>
        info.stream_name === stream
          ? `'${info.name}'`
          : `'${info.name}' of stream '${info.stream_name}'`,
      );
  const about = (names: readonly string[], sentence: (list: string) => string) =>
    names.length === 0 ? [] : [sentence(names.join(", "))];
  const quoted = (names: readonly string[]) => names.map((name) => `'${name}'`);
  const [including = ""] = about(namesOf(true), (list) => `, including ${list}`);
  return [
    `NATS cannot address one consumer: every subscriber of the subject gets it again${including}; the dry run cannot determine which core NATS subscribers, or other accounts and domains, get it`,
    ...about(quoted(republished), (list) => `it is also republished to ${list}`),
    ...about(
      namesOf(false),
      (list) =>
        `the dry run cannot determine whether it reaches ${list}, because it cannot follow a source or a subject transform`,
    ),
    ...about(
      quoted(hidden),
      (list) =>
        `the dry run cannot determine which consumers of ${list} get it: that needs permission for $JS.API.CONSUMER.LIST.<stream>`,
    ),
    ...(areStreamsListed
      ? []
      : [
          "the dry run cannot determine which other streams take it: that needs permission for $JS.API.STREAM.LIST",
        ]),
  ];
}

function mayReceive({ stream_name, config }: ConsumerInfo, copy: StoredCopy): boolean {
  const filters = config.filter_subjects ?? [config.filter_subject];
  return stream_name === copy.stream && filters.some((filter) => mayMatch(filter, copy.subject));
}

function listStreams(nats: JetStreamConnection): Promise<readonly StreamInfo[]> {
  return nats.manage("the streams", async ({ streams }) => {
    const found: StreamInfo[] = [];
    for await (const info of streams.list()) found.push(info);
    return found;
  });
}

async function findStreams(
  nats: JetStreamConnection,
  names: readonly string[],
): Promise<readonly StreamInfo[]> {
  const found = [...new Set(names)].map((name) => unlessHidden(nats.streamInfo(name)));
  return (await Promise.all(found)).filter((info) => info !== undefined);
}

/** Undefined if the request is denied, or its stream has been deleted. */
function unlessHidden<Result>(request: Promise<Result>): Promise<Result | undefined> {
  return request.catch((error: unknown) => {
    if (error instanceof BrokerDeniedError || error instanceof BrokerAddressMissingError)
      return undefined;
    throw error;
  });
}
