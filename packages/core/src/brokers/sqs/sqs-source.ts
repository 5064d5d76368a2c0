import type { Message } from "@aws-sdk/client-sqs";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import type { Arrival, BrokerSource, Inflow } from "../broker-driver.ts";
import { BrokerDeniedError, BrokerNotReadyError } from "../errors.ts";
import { createPullSource, type PullSource } from "../pull-source.ts";
import type { SqsParts } from "./sqs-connection.ts";
import { NAME } from "./sqs-errors.ts";
import { LONG_POLL_S, receiveMessages } from "./sqs-receive.ts";

export interface SqsSourceParts {
  readonly use: <Result>(act: (parts: SqsParts) => Promise<Result>) => Promise<Result>;
  readonly url: () => Promise<string>;
  readonly leaseMs: number;
  readonly timeoutMs: number;
}

/** SQS's limit on the messages in one receive or batch request. */
const PER_REQUEST = 10;
/**
 * How long a poll waits while the queue is busy. Such a short poll is never aborted. After one that finds nothing, the
 * source switches to long polls.
 */
const WAIT_S = 1;
/** The visibility timeout of a long poll, which limits how long an aborted poll can hide a message. */
const LONG_POLL_VISIBLE_S = 5;

/**
 * Receives a queue's messages. A nacked message stays in the local buffer, invisible to other consumers. Making it
 * visible would let later messages of its subject, received along with it, be dispatched ahead of it.
 */
export function createSqsSource(inflow: Inflow, parts: SqsSourceParts): BrokerSource {
  const { use, leaseMs, timeoutMs } = parts;
  const visibleS = Math.ceil(leaseMs / 1_000);
  let longPollVisibleS = Math.min(visibleS, LONG_POLL_VISIBLE_S);
  let isIdle = false;
  const receipts = new Map<Arrival, string>();
  const groups = new WeakMap<Arrival, string | undefined>();
  const limit = () => ({ abortSignal: AbortSignal.timeout(timeoutMs + WAIT_S * 1_000) });

  const makeVisible = async (receipt: string): Promise<void> => {
    const QueueUrl = await parts.url();
    await use(({ sdk, client }) =>
      client.send(
        new sdk.ChangeMessageVisibilityCommand({
          QueueUrl,
          ReceiptHandle: receipt,
          VisibilityTimeout: 0,
        }),
        limit(),
      ),
    );
  };

  const toArrival = (message: Message): Arrival => {
    const { ReceiptHandle: receipt = "", Attributes = {} } = message;
    let redeliveries = Math.max(0, Number(Attributes.ApproximateReceiveCount ?? 1) - 1);
    const arrival: Arrival = {
      body: bodyOf(message),
      headers: headersOf(message),
      details: () => detailsOf(message),
      redeliveries,
      async ack() {
        receipts.delete(arrival);
        const QueueUrl = await parts.url();
        await use(({ sdk, client }) =>
          client.send(new sdk.DeleteMessageCommand({ QueueUrl, ReceiptHandle: receipt }), limit()),
        );
      },
      async requeue() {
        redeliveries += 1;
        return { kind: "kept", redeliveries };
      },
      async release() {
        receipts.delete(arrival);
        await makeVisible(receipt);
      },
    };
    receipts.set(arrival, receipt);
    groups.set(arrival, Attributes.MessageGroupId);
    return arrival;
  };

  /** Release messages in reverse order, so that no message becomes visible before its successors are released too. */
  const releaseAll = async (arrivals: readonly Arrival[]): Promise<void> => {
    for (const arrival of arrivals) receipts.delete(arrival);
    for (const arrival of [...arrivals].reverse()) await arrival.release(false);
  };

  /** Turn the short visibility timeout of a long poll into a full lease. */
  const extend = async (arrivals: readonly Arrival[]): Promise<void> => {
    const startedMs = performance.now();
    try {
      await renew(arrivals);
      // Fail if the short visibility timeout has already expired, because another consumer may have received the
      // messages meanwhile.
      if (performance.now() - startedMs > longPollVisibleS * 1_000)
        throw new BrokerNotReadyError(NAME, "lease renewal came too late");
    } catch (error) {
      if (error instanceof BrokerDeniedError) longPollVisibleS = visibleS;
      await releaseAll(arrivals).catch(() => undefined);
      throw error;
    }
  };

  const pull: PullSource["pull"] = async (room, signal, hurry) => {
    const request = { url: await parts.url(), max: Math.min(PER_REQUEST, room), timeoutMs };
    const isLong = isIdle && !hurry?.aborted;
    isIdle = false;
    const messages = await receiveMessages(
      use,
      isLong
        ? { ...request, waitS: LONG_POLL_S, visibleS: longPollVisibleS, interrupt: hurry }
        : { ...request, waitS: WAIT_S, visibleS },
    );
    isIdle = messages.length === 0 && !hurry?.aborted;
    const arrivals = messages.map(toArrival);
    if (signal.aborted) {
      await releaseAll(arrivals);
      return [];
    }
    if (isLong && longPollVisibleS < visibleS && arrivals.length > 0) await extend(arrivals);
    return arrivals;
  };

  /**
   * Mark all held messages of the failed message's group as lost. SQS will redeliver the failed message, so the rest of
   * its group must not be handled ahead of it.
   */
  const loseGroupOf = (failed: Arrival): void => {
    const lost = [...receipts.keys()].filter(
      (arrival) => groups.get(arrival) === groups.get(failed),
    );
    for (const arrival of lost) receipts.delete(arrival);
    inflow.lost(lost);
  };

  const renew = async (arrivals: readonly Arrival[]): Promise<void> => {
    const QueueUrl = await parts.url();
    const entries = arrivals
      .map((arrival, index) => ({
        Id: String(index),
        ReceiptHandle: receipts.get(arrival),
        VisibilityTimeout: visibleS,
      }))
      .filter(({ ReceiptHandle }) => ReceiptHandle !== undefined);
    const codes = new Set<string | undefined>();
    for (let at = 0; at < entries.length; at += PER_REQUEST) {
      const Entries = entries.slice(at, at + PER_REQUEST);
      // Check each entry, because a batch request returns 200 even when some of its entries fail.
      const { Failed = [] } = await use(({ sdk, client }) =>
        client.send(new sdk.ChangeMessageVisibilityBatchCommand({ QueueUrl, Entries }), limit()),
      );
      for (const { Id, Code, SenderFault } of Failed) {
        const arrival = arrivals[Number(Id)];
        if (arrival === undefined || !receipts.has(arrival)) continue; // the message was settled meanwhile
        codes.add(Code);
        if (SenderFault) loseGroupOf(arrival);
      }
    }
    if (codes.size > 0)
      throw new BrokerNotReadyError(NAME, `lease renewal failed: ${[...codes].join(", ")}`);
  };

  return createPullSource(inflow, {
    leaseMs,
    pull,
    renew,
    idleMs: 0,
    close: async () => undefined,
  });
}

function bodyOf({ Body = "", MessageAttributes = {} }: Message): Uint8Array {
  const isBase64 = MessageAttributes.encoding?.StringValue === "base64";
  if (!isBase64) return Buffer.from(Body);
  const decoded = Buffer.from(Body, "base64");
  // Use the decoded body only if it round-trips: decoding skips invalid characters, which would lose part of a body
  // that is wrongly labelled as base64.
  return decoded.toString("base64") === Body.replace(/\s/g, "") ? decoded : Buffer.from(Body);
}

/** The message attributes that are text. */
export function headersOf({ MessageAttributes = {} }: Message): Readonly<Record<string, string>> {
  const entries = Object.entries(MessageAttributes).flatMap(([name, { StringValue }]) =>
    StringValue === undefined || name === "encoding" ? [] : [[name, StringValue] as const],
  );
  return Object.fromEntries(entries);
}

/** The message attributes with their types, and the system attributes. */
export function detailsOf({
  MessageId,
  Attributes,
  MessageAttributes = {},
}: Message): Pick<RawMessage, "rawHeaders" | "properties"> {
  const rawHeaders = Object.entries(MessageAttributes).map(
    ([name, { DataType = "String", StringValue, BinaryValue }]) =>
      [name, { type: DataType, value: StringValue ?? BinaryValue ?? null }] as const,
  );
  return { rawHeaders, properties: { MessageId, ...Attributes } };
}
