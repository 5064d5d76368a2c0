import type { GroupStart } from "../broker-address.ts";
import type { KafkaSettings } from "./kafka-client.ts";
import { type KafkaUrl, parseKafkaUrl } from "./kafka-url.ts";

/** Reconnect backoff. */
const RECONNECT_MIN_MS = 100;
const RECONNECT_MAX_MS = 1_000;
/**
 * How long a fetch waits at the server for its first message. Other requests on the same connection are blocked
 * meanwhile.
 */
const FETCH_WAIT_MS = 100;
/** How soon a full prefetch queue is checked again. With librdkafka's default, a backlog is fetched once per second. */
const FETCH_QUEUE_BACKOFF_MS = 10;
/** The minimum socket timeout; librdkafka requires at least one second more than `FETCH_WAIT_MS`. */
const SOCKET_MIN_MS = 2_000;
/** Allowance for a message's key, headers and framing. */
const FRAME_BYTES = 65_536;
/** Prefetch limits per consumer. Prefetched messages are fetched again if their partition is reassigned. */
const PREFETCH_KBYTES = 16_384;
const PREFETCH_MESSAGES = 1_000;
/** Limit of the producer's send queue. */
const QUEUE_KBYTES = 65_536;
/** Heartbeats per session timeout. */
const HEARTBEATS_PER_SESSION = 4;
/** How often metadata is refreshed to detect added partitions. */
const REFRESH_MS = 30_000;
/**
 * A consumer that has not polled for this long is considered hung. The source polls far more often, however slow the
 * application is.
 */
const MAX_POLL_MS = 300_000;

/** The properties that supply OAuth tokens. */
const TOKEN_SOURCES = ["oauthbearer_token_refresh_cb", "sasl.oauthbearer.method"];

/** Properties that `connection` cannot change, each with the reason and the values that match the fixed one. */
const FIXED: readonly (readonly [names: RegExp, reason: string, agreeing?: RegExp])[] = [
  [/^(request\.required\.)?acks$/, "publishing always waits for all replicas", /^(all|-1)$/],
  [/^enable\.idempotence$/, "publishing is always idempotent", /^true$/],
  [/^(message|delivery)\.timeout\.ms$/, "set 'timeoutMs' instead"],
  [/^partitioner$/, "keys are always partitioned as by the Java client", /^murmur2(_random)?$/],
  [/^enable\.auto\.(commit|offset\.store)$/, "only settled records are committed", /^false$/],
  [/^enable\.partition\.eof$/, "consumers need it", /^true$/],
  [/^group\.id$/, "the group is named by 'group', or after the dead-letter source"],
  [/^group\.protocol$/, "set 'groupProtocol' instead"],
  [
    /^partition\.assignment\.strategy$/,
    "the assignor is cooperative-sticky, or range with shares",
    /^cooperative-sticky$/,
  ],
];

/** One sentence for each property of `connection` that has no effect. */
export function ignoredProperties(connection: KafkaSettings = {}): readonly string[] {
  return Object.entries(connection).flatMap(([name, value]) =>
    FIXED.filter(([names, , agreeing]) => names.test(name) && !agreeing?.test(String(value))).map(
      ([, reason]) => `Kafka's connection property '${name}' is ignored: ${reason}`,
    ),
  );
}

/** Where `auto.offset.reset` starts a new group, if it is set. */
export function groupStartOf(connection: KafkaSettings = {}): GroupStart | undefined {
  const reset = String(connection["auto.offset.reset"]);
  if (/^(latest|largest|end)$/i.test(reset)) return "latest";
  return /^(earliest|smallest|beginning)$/i.test(reset) ? "earliest" : undefined;
}

/** Settings common to producers and consumers. */
export interface ClientSettings {
  readonly url: string;
  readonly timeoutMs: number;
  readonly connection: KafkaSettings;
}

/**
 * Servers, TLS and credentials from the URL, plus timeouts. `connection` overrides these, but not the `FIXED`
 * properties that delivery guarantees depend on.
 */
export function clientSettings({ url, timeoutMs, connection }: ClientSettings): KafkaSettings {
  const parsed = parseKafkaUrl(url);
  const allowed = Object.entries(connection).filter(
    ([name]) => !FIXED.some(([names]) => names.test(name)),
  );
  return {
    "bootstrap.servers": parsed.hosts.join(),
    ...securitySettings(parsed, connection),
    "allow.auto.create.topics": false, // the server would use its own defaults, and bring back a deleted topic
    "client.id": "sagascope",
    "socket.timeout.ms": Math.max(SOCKET_MIN_MS, timeoutMs),
    "socket.nagle.disable": true,
    "reconnect.backoff.ms": RECONNECT_MIN_MS,
    "reconnect.backoff.max.ms": RECONNECT_MAX_MS,
    log_level: 0, // silence librdkafka's log on standard error; calls and events report the errors
    ...Object.fromEntries(allowed),
  };
}

/** TLS follows the scheme. SASL is used if there is a user, or a mechanism that needs none. */
function securitySettings(url: KafkaUrl, connection: KafkaSettings): KafkaSettings {
  const { isSecure, username, password } = url;
  const transport = isSecure ? "ssl" : "plaintext";
  const hasUser = username !== "" || connection["sasl.username"] !== undefined;
  const hasToken = TOKEN_SOURCES.some((name) => connection[name] !== undefined);
  const named = connection["sasl.mechanisms"] ?? connection["sasl.mechanism"] ?? url.mechanism;
  const mechanism = named ?? (hasToken && !hasUser ? "OAUTHBEARER" : "PLAIN");
  if (!hasUser && mechanism !== "OAUTHBEARER" && mechanism !== "GSSAPI")
    return { "security.protocol": transport };
  return {
    "security.protocol": `sasl_${transport}`,
    "sasl.mechanism": mechanism,
    ...(username === "" ? {} : { "sasl.username": username, "sasl.password": password }),
  };
}

/**
 * Settings for an idempotent, ordered producer that waits for all in-sync replicas or fails within the timeout
 * [BRK-30]. Keys are partitioned the same way as in Kafka's Java client, so a subject stays ordered whichever client
 * publishes it.
 */
export function producerSettings(settings: ClientSettings, maxBytes: number): KafkaSettings {
  return {
    "linger.ms": 1,
    "queue.buffering.max.kbytes": QUEUE_KBYTES,
    "message.max.bytes": maxBytes + FRAME_BYTES,
    // A server accepts any sequence number from a producer that is new to a partition. With more requests in flight, it
    // could refuse the first batch and store the second.
    "max.in.flight": 1,
    // Report a missing topic as missing, before its records time out.
    "topic.metadata.propagation.max.ms": Math.floor(settings.timeoutMs / 2),
    ...clientSettings(settings),
    "enable.idempotence": true,
    acks: "all",
    "message.timeout.ms": settings.timeoutMs,
    partitioner: "murmur2_random", // only records without a key are spread at random
    dr_cb: true,
  };
}

/** Consumer group settings. */
export interface GroupSettings {
  readonly group: string;
  readonly leaseMs: number;
  readonly protocol: "classic" | "consumer";
  /**
   * Whether each member gets consecutive partitions. A share owns every nth partition, so only ranges divide those evenly.
   * The client has no custom assignors.
   */
  readonly needsRanges?: boolean;
}

/**
 * Settings for a consumer. Auto-commit is off. Rebalancing is incremental, so partitions that do not move keep being
 * consumed, except for ranges with the classic protocol.
 */
export function consumerSettings(
  settings: ClientSettings,
  { group, leaseMs, protocol, needsRanges = false }: GroupSettings,
): KafkaSettings {
  return {
    "fetch.wait.max.ms": FETCH_WAIT_MS,
    "fetch.queue.backoff.ms": FETCH_QUEUE_BACKOFF_MS,
    "queued.max.messages.kbytes": PREFETCH_KBYTES,
    "queued.min.messages": PREFETCH_MESSAGES,
    "auto.offset.reset": "earliest", // a new group, or one whose offsets expired, skips no messages
    ...(protocol === "classic" ? classicGroupSettings(leaseMs, needsRanges) : {}),
    ...(protocol === "consumer" && needsRanges ? { "group.remote.assignor": "range" } : {}),
    "topic.metadata.refresh.interval.ms": REFRESH_MS,
    "max.poll.interval.ms": Math.max(MAX_POLL_MS, leaseMs), // librdkafka rejects a value below the session timeout
    ...clientSettings(settings),
    // The source skips existing records itself, once. librdkafka would also skip after retention or added partitions.
    ...(groupStartOf(settings.connection) === "latest" ? { "auto.offset.reset": "earliest" } : {}),
    "group.id": group,
    "group.protocol": protocol,
    "enable.auto.commit": false,
    "enable.auto.offset.store": false,
    "enable.partition.eof": true,
  };
}

/**
 * Settings for the classic group protocol only. With the `consumer` protocol, the server assigns partitions and owns
 * these settings.
 */
function classicGroupSettings(leaseMs: number, needsRanges: boolean): KafkaSettings {
  return {
    "partition.assignment.strategy": needsRanges ? "range" : "cooperative-sticky",
    "session.timeout.ms": leaseMs,
    "heartbeat.interval.ms": Math.floor(leaseMs / HEARTBEATS_PER_SESSION),
  };
}
