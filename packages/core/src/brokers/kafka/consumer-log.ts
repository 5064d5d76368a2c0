/** The id that librdkafka gives a topic before it knows the real one, and on servers without topic ids. */
const NO_TOPIC_ID = /^A+$/;

/** What a consumer reports only in its log. */
export type ConsumerNotice =
  /** The partition no longer has the offset that the consumer asked for. */
  | { readonly kind: "reset"; readonly partition: number; readonly offset: number }
  /** The topic was deleted and created again. librdkafka would go on at its old offsets, if the new topic has them. */
  | { readonly kind: "recreated" }
  /** A group of the `consumer` protocol has accepted this member. An empty assignment causes no rebalance event. */
  | { readonly kind: "admitted" }
  /** A request for the group's offsets has failed. Not every such failure is reported by a poll. */
  | { readonly kind: "offsets-failed" }
  /** The consumer has stopped for good. Its calls say only "Local: Fatal error". */
  | { readonly kind: "fatal"; readonly reason: string };

/** The value of `debug` that makes librdkafka log every notice. It also turns on all log levels. */
export function debugContextsOf(groupProtocol: unknown): string {
  return groupProtocol === "consumer" ? "broker,metadata,cgrp" : "broker,metadata";
}

/** Read a line of librdkafka's log. */
export function readConsumerLog(line: string, topic: string): ConsumerNotice | undefined {
  const [, reason] = /: Fatal error: (.+)/.exec(line) ?? [];
  if (reason !== undefined) return { kind: "fatal", reason };
  if (line.includes("received target assignment")) return { kind: "admitted" };
  if (line.includes("OffsetFetchRequest failed")) return { kind: "offsets-failed" };
  const reset = /(\S+) \[(\d+)\]: offset reset \(at offset (\d+)/.exec(line);
  if (reset?.[1] === topic)
    return { kind: "reset", partition: Number(reset[2]), offset: Number(reset[3]) };
  const [, changed, ...ids] = /Topic (\S+) changed id from (\S+) to (\S+)/.exec(line) ?? [];
  if (changed === topic && !ids.some((id) => NO_TOPIC_ID.test(id))) return { kind: "recreated" };
  return undefined;
}
