import { loadExtra } from "../../kernel/load-extra.ts";

/**
 * The subset of the callback API of `@confluentinc/kafka-javascript` that is used. It is declared here because the
 * package downloads or compiles a C library, so this repository does not install it, even for type checks.
 */
export interface KafkaPackage {
  readonly Producer: new (settings: KafkaSettings, topicSettings?: KafkaSettings) => KafkaProducer;
  readonly KafkaConsumer: new (
    settings: KafkaSettings,
    topicSettings?: KafkaSettings,
  ) => KafkaConsumer;
  readonly AdminClient: { create(settings: KafkaSettings): KafkaAdmin };
  /** The codecs and security features that this build of the client has. */
  readonly features?: readonly string[];
}

/** librdkafka properties and callbacks, by name. */
export type KafkaSettings = Readonly<Record<string, unknown>>;

export interface KafkaPartition {
  readonly topic: string;
  readonly partition: number;
}

export interface KafkaOffset extends KafkaPartition {
  readonly offset: number;
}

export interface KafkaMessage extends KafkaOffset {
  readonly key?: Buffer | string | null;
  readonly value: Buffer | null;
  readonly timestamp?: number;
  readonly headers?: readonly Readonly<Record<string, Buffer | string>>[];
}

/** The error that the client throws or passes to callbacks. */
export interface KafkaError extends Error {
  /** Negative for librdkafka errors; otherwise a Kafka protocol error code. */
  readonly code: number;
}

type Done = (error?: KafkaError | null) => void;
type Answer<Result> = (error: KafkaError | null | undefined, result: Result) => void;

interface KafkaHandle {
  connect(options: { readonly timeout: number; readonly allTopics: boolean }, done: Done): unknown;
  getMetadata(
    options: { readonly topic?: string; readonly allTopics?: boolean; readonly timeout: number },
    answer: Answer<KafkaMetadata>,
  ): unknown;
  on(event: "event.error", hear: (error: KafkaError) => void): unknown;
}

/** A client's log events. They are not part of the public {@link KafkaPackage}, which a user's stand-in may implement. */
export interface KafkaLog {
  on(
    event: "event.log",
    hear: (entry: { readonly message: string; readonly severity?: number }) => void,
  ): unknown;
}

export interface KafkaMetadata {
  readonly brokers?: readonly {
    readonly id: number;
    readonly host: string;
    readonly port: number;
  }[];
  readonly topics: readonly { readonly name: string; readonly partitions: readonly unknown[] }[];
}

export interface KafkaProducer extends KafkaHandle {
  produce(
    topic: string,
    partition: number | null,
    value: Buffer | null,
    key: Buffer | string | null,
    timestamp: null,
    opaque: unknown,
    headers: readonly Readonly<Record<string, Buffer | string>>[],
  ): unknown;
  setPollInBackground(does: boolean): unknown;
  /** Flushes pending messages first, within the timeout. */
  disconnect(timeoutMs: number, done: () => void): unknown;
  on(event: "event.error", hear: (error: KafkaError) => void): unknown;
  on(
    event: "delivery-report",
    hear: (
      error: KafkaError | null | undefined,
      report: { readonly opaque: unknown; readonly partition?: number; readonly offset?: number },
    ) => void,
  ): unknown;
}

export interface KafkaConsumer extends KafkaHandle {
  disconnect(done: () => void): unknown;
  setDefaultConsumeTimeout(ms: number): void;
  subscribe(topics: readonly string[]): unknown;
  consume(max: number, answer: Answer<readonly KafkaMessage[]>): void;
  /** Returns once the request is queued; the result goes to the `offset_commit_cb` setting. */
  commit(offsets: readonly KafkaOffset[]): unknown;
  pause(partitions: readonly KafkaPartition[]): unknown;
  resume(partitions: readonly KafkaPartition[]): unknown;
  incrementalAssign(partitions: readonly KafkaPartition[]): unknown;
  incrementalUnassign(partitions: readonly KafkaPartition[]): unknown;
  /** Whether the group has already reassigned this consumer's partitions. */
  assignmentLost(): boolean;
  queryWatermarkOffsets(
    topic: string,
    partition: number,
    timeoutMs: number,
    answer: Answer<{ readonly lowOffset?: number; readonly highOffset: number }>,
  ): unknown;
  on(event: "event.error", hear: (error: KafkaError) => void): unknown;
  on(event: "partition.eof", hear: (end: KafkaOffset) => void): unknown;
}

/** A consumer's offset calls. They are not part of the public {@link KafkaPackage}, which a user's stand-in may implement. */
export interface KafkaPositions {
  /** A partition without a committed offset has no `offset`, and one that failed is returned as an error. */
  committed(
    partitions: readonly KafkaPartition[],
    timeoutMs: number,
    answer: Answer<readonly (Partial<KafkaOffset> | Error)[]>,
  ): unknown;
  seek(to: KafkaOffset, timeoutMs: number, done: Done): unknown;
}

/** A consumer's calls for an assignor that is not incremental. They are not part of the public {@link KafkaPackage} either. */
export interface KafkaEagerAssignment {
  assign(partitions: readonly KafkaPartition[]): unknown;
  unassign(): unknown;
  unsubscribe(): unknown;
}

export interface KafkaAdmin {
  createTopic(
    topic: {
      readonly topic: string;
      readonly num_partitions: number;
      readonly replication_factor: number;
    },
    timeoutMs: number,
    done: Done,
  ): void;
  disconnect(): void;
}

/** The admin client's queries. They are not part of the public {@link KafkaPackage}, which a user's stand-in may implement. */
export interface KafkaQueries {
  listOffsets(
    partitions: readonly (KafkaPartition & { readonly offset: { readonly timestamp: number } })[],
    options: { readonly timeout: number; readonly isolationLevel: number },
    answer: Answer<KafkaOffsets>,
  ): void;
  describeTopics(
    topics: readonly string[],
    options: { readonly timeout: number; readonly includeAuthorizedOperations: boolean },
    answer: Answer<readonly KafkaDescription[]>,
  ): void;
}

/** One topic, group or partition of an admin response. */
export interface KafkaResult {
  readonly error?: Pick<KafkaError, "code" | "message">;
}

export type KafkaOffsets = readonly (KafkaResult & KafkaPartition & { readonly offset?: number })[];

export interface KafkaDescription extends KafkaResult {
  readonly authorizedOperations?: readonly number[];
}

/** The package name is a variable, so that bundlers and type checks do not need the package. */
const PACKAGE: string = "@confluentinc/kafka-javascript";

/** @throws {MissingExtraError} if the package is not installed */
export async function loadKafka(): Promise<KafkaPackage> {
  const loaded = await loadExtra(
    PACKAGE,
    () => import(/* webpackIgnore: true */ /* turbopackIgnore: true */ /* @vite-ignore */ PACKAGE),
  );
  return (loaded.default ?? loaded) as KafkaPackage;
}

const checked = new WeakSet<KafkaPackage>();

/** Warn, once per process, if the client was compiled without zstd. A build omits it silently if its headers are missing. */
export function warnOfMissingCodec(client: KafkaPackage): void {
  if (checked.has(client)) return;
  checked.add(client);
  if (client.features === undefined || client.features.includes("zstd")) return;
  process.emitWarning(
    `${PACKAGE} was built without zstd, so it cannot read records that are compressed with it: install libzstd-dev, then reinstall the package`,
  );
}
