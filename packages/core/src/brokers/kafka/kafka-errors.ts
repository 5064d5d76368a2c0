import { isError } from "../../kernel/realm.ts";
import {
  BrokerDeniedError,
  BrokerNotReadyError,
  BrokerRefusedError,
  BrokerUnavailableError,
} from "../errors.ts";
import type { KafkaError } from "./kafka-client.ts";

/** The broker's name in errors and logs. */
export const NAME = "kafka";

/** The librdkafka (negative) and Kafka protocol error codes that need special handling. */
export const CODES = {
  assign: -175,
  revoke: -174,
  fatal: -150,
  inconsistent: -149,
  localUnknownTopic: -188,
  unsupported: -165,
  unknownTopic: 3,
  tooLarge: 10,
  inconsistentGroupProtocol: 23,
  topicForbidden: 29,
  clusterForbidden: 31,
  topicExists: 36,
  /** Rebalance errors: illegal generation, unknown member id, rebalance in progress, stale member epoch. */
  rebalancing: [22, 25, 27, 113],
  /** Unknown member id, stale member epoch. */
  outdatedMember: [25, 113],
} as const;

/** librdkafka codes that mean an invalid request rather than an unreachable server. */
const LOCAL_REFUSALS: ReadonlySet<number> = new Set([
  CODES.localUnknownTopic,
  -190, // unknown partition
  -186, // invalid argument
  CODES.unsupported,
]);
/** The only error codes that a message causes. The server returns them for every record of its batch. */
const MESSAGE_FAULTS: ReadonlySet<number> = new Set([
  CODES.tooLarge,
  18, // batch larger than a log segment
  87, // invalid record
]);
/** Authentication and authorisation failures, from librdkafka or the server. */
const DENIALS: ReadonlySet<number> = new Set([
  -169, // authentication failure
  CODES.topicForbidden,
  30, // group authorisation failed
  CODES.clusterForbidden,
  58, // SASL authentication failed
]);
/** Server errors that may succeed on retry. */
const TRANSIENT: ReadonlySet<number> = new Set([
  5, // leader not available
  6, // not the leader
  7, // request timed out
  8, // broker not available
  9, // replica not available
  13, // network exception
  14, // coordinator is loading
  15, // coordinator not available
  16, // not the coordinator
  19, // not enough replicas
  20, // not enough replicas after append
  ...CODES.rebalancing,
  41, // not the controller
  45, // out of order sequence number
  46, // duplicate sequence number
  47, // invalid producer epoch
  56, // storage error
  59, // unknown producer id: the server lost its state
]);
/** Whether a retry of the same request may succeed. */
export function isTransient({ code }: Pick<KafkaError, "code">): boolean {
  if (code > 0) return TRANSIENT.has(code);
  return !LOCAL_REFUSALS.has(code) && code !== CODES.fatal;
}

/** Whether the server refused a batch because of its contents. */
export function isBatchRefusal(error: unknown): boolean {
  return hasCode(error, ...MESSAGE_FAULTS);
}

/** Convert a Kafka client error to the common broker errors. */
export function classifyKafkaError(error: unknown): unknown {
  if (!isError(error) || "fault" in error) return error;
  const { code } = error as { readonly code?: unknown };
  const problem = error.message;
  // Exclude a timeout's `DOMException`: it has a numeric `code`, but that is not a Kafka code.
  if (typeof code !== "number" || error instanceof DOMException) {
    return new BrokerUnavailableError(NAME, problem, { cause: error });
  }
  if (DENIALS.has(code)) return new BrokerDeniedError(NAME, problem, { cause: error });
  if (MESSAGE_FAULTS.has(code)) return new BrokerRefusedError(NAME, problem, { cause: error });
  const isRefusal = code > 0 ? !isTransient({ code }) : LOCAL_REFUSALS.has(code);
  return isRefusal
    ? new BrokerNotReadyError(NAME, problem, { cause: error })
    : new BrokerUnavailableError(NAME, problem, { cause: error });
}

export function hasCode(error: unknown, ...codes: readonly number[]): boolean {
  const { code } = (error ?? {}) as { readonly code?: unknown };
  return typeof code === "number" && codes.includes(code);
}
