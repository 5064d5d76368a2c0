import type { Message } from "@aws-sdk/client-sqs";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import type { Arrival, BrokerSource, Inflow } from "../broker-driver.ts";
import { createCountedEnd } from "../counted-end.ts";
import { BrokerDeniedError, BrokerNotReadyError } from "../errors.ts";
import { createPullSource, type PullSource } from "../pull-source.ts";
import type { SqsParts } from "./sqs-connection.ts";
import { createDeleter, repeated } from "./sqs-delete.ts";
import { NAME } from "./sqs-errors.ts";
import { LONG_POLL_S, PER_REQUEST, receiveMessages } from "./sqs-receive.ts";

export interface SqsSourceParts {
  readonly use: <Result>(act: (parts: SqsParts) => Promise<Result>) => Promise<Result>;
  readonly url: () => Promise<string>;
  readonly leaseMs: number;
  readonly timeoutMs: number;
}

/** How long a poll waits while the queue is busy. After one that finds nothing, the source switches to long polls. */
const WAIT_S = 1;
/** How long after a stop a failed delete or release is still repeated; less than a worker's default time to stop. */
const STOPPING_MS = 7_000;
/** How long the queue's messages are not counted after that was denied. */
const DENIED_MS = 600_000;
const COUNTS = ["ApproximateNumberOfMessages", "ApproximateNumberOfMessagesNotVisible"] as const;

/**
 * Receives a queue's messages. A nacked message stays in the local buffer, invisible to other consumers. Making it
 * visible would let later messages of its subject, received along with it, be dispatched ahead of it.
 */
export function createSqsSource(inflow: Inflow, parts: SqsSourceParts): BrokerSource {
  const { use, leaseMs, timeoutMs } = parts;
  const visibleS = Math.ceil(leaseMs / 1_000);
  let isIdle = false;
  /** Whether the last poll got fewer messages than it asked for. */
  let isDrained = false;
  let taken = 0;
  let deniedAtMs = Number.NEGATIVE_INFINITY;
  let stoppedAtMs = Number.POSITIVE_INFINITY;
  const receipts = new Map<Arrival, string>();
  const groups = new WeakMap<Arrival, string | undefined>();
  const renewedAtMs = new WeakMap<Arrival, number>();
  const limit = () => ({ abortSignal: AbortSignal.timeout(timeoutMs + WAIT_S * 1_000) });
  const deleteMessage = createDeleter(parts);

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
    // An unsettled message would block its group for the rest of its lease, so settling is repeated for that long.
    const mayRepeat = (): boolean =>
      performance.now() <
      Math.min((renewedAtMs.get(arrival) ?? 0) + leaseMs, stoppedAtMs + STOPPING_MS);
    const arrival: Arrival = {
      body: bodyOf(message),
      headers: headersOf(message),
      details: () => detailsOf(message),
      redeliveries,
      async ack() {
        receipts.delete(arrival);
        await deleteMessage(receipt, mayRepeat);
      },
      async requeue() {
        redeliveries += 1;
        return { kind: "kept", redeliveries };
      },
      async release() {
        receipts.delete(arrival);
        await repeated(() => makeVisible(receipt), mayRepeat);
      },
    };
    receipts.set(arrival, receipt);
    groups.set(arrival, Attributes.MessageGroupId);
    renewedAtMs.set(arrival, performance.now());
    return arrival;
  };

  /** Release messages in reverse order, so that no message becomes visible before its successors are released too. */
  const releaseAll = async (arrivals: readonly Arrival[]): Promise<void> => {
    for (const arrival of arrivals) receipts.delete(arrival);
    for (const arrival of [...arrivals].reverse()) await arrival.release(false);
  };

  const pull: PullSource["pull"] = async (room, signal, hurry) => {
    const request = {
      url: await parts.url(),
      max: Math.min(PER_REQUEST, room),
      timeoutMs,
      visibleS,
    };
    if (signal.aborted) return [];
    const waitS = isIdle && receipts.size === 0 && !hurry?.aborted ? LONG_POLL_S : WAIT_S;
    isIdle = false;
    const received = await receiveMessages(use, { ...request, waitS }).catch((error: unknown) => {
      isDrained = false;
      throw error;
    });
    const arrivals = received.map(toArrival);
    taken += arrivals.length;
    isIdle = arrivals.length === 0;
    isDrained = arrivals.length < request.max;
    // A consumer that has only stopped fetching still has room, and settles what the last poll received.
    if (!signal.aborted || inflow.room() > 0) return arrivals;
    await releaseAll(arrivals);
    return [];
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
    const startedMs = performance.now();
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
    for (const arrival of arrivals) renewedAtMs.set(arrival, startedMs);
  };

  /** The number of visible and hidden messages; 0 if the account may not count them. */
  const count = async (): Promise<number> => {
    if (performance.now() - deniedAtMs < DENIED_MS) return 0;
    const request = { QueueUrl: await parts.url(), AttributeNames: [...COUNTS] };
    try {
      const { Attributes = {} } = await use(({ sdk, client }) =>
        client.send(new sdk.GetQueueAttributesCommand(request), limit()),
      );
      return COUNTS.reduce((sum, name) => sum + Number(Attributes[name] ?? 0), 0);
    } catch (error) {
      if (!(error instanceof BrokerDeniedError)) throw error;
      deniedAtMs = performance.now();
      return 0;
    }
  };

  const source = createPullSource(inflow, {
    leaseMs,
    pull,
    renew,
    idleMs: 0,
    close: async () => undefined,
  });
  return {
    ...source,
    isReleaseFailure: true, // every receive counts towards a redrive policy's `maxReceiveCount`
    async markEnd() {
      const isPassed = createCountedEnd();
      return async (notePosition) => {
        // The counts can trail the queue by a minute, so the last poll must agree that it is empty.
        const length = (await count()) || (isDrained ? 0 : Infinity);
        return isPassed(length, taken, notePosition);
      };
    },
    pause() {
      stoppedAtMs = Math.min(stoppedAtMs, performance.now());
      return source.pause();
    },
  };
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
