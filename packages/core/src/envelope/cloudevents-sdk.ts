import { loadExtra } from "../kernel/load-extra.ts";
import type { EnvelopeChecks } from "./build-envelope.ts";
import { DATA_BASE64 } from "./data-bytes.ts";
import { envelopeToJson } from "./encode-envelope.ts";
import type { Envelope } from "./envelope.ts";
import { EnvelopeCorruptError } from "./errors.ts";
import { readEventObject } from "./read-envelope.ts";

const SDK_PACKAGE: string = "cloudevents";

/**
 * The properties of a `cloudevents` package event (`CloudEventV1`), with attributes and extensions at the same level.
 */
export interface SdkEvent {
  readonly specversion: string;
  readonly id: string;
  readonly type: string;
  readonly source: string;
  readonly [attribute: string]: unknown;
}

/** The part of the `cloudevents` package that {@link toSdkCloudEvent} uses. */
export interface CloudEventsSdk {
  readonly CloudEvent: new (event: SdkEvent) => object;
}

/**
 * Convert an event of the `cloudevents` package, or any object of that shape, to an envelope. The package is not
 * required.
 *
 * Reads the event's properties rather than its JSON, in which the package rewrites `time`.
 *
 * @throws {EnvelopeCorruptError} naming the first invalid attribute
 */
export function fromSdkEvent(event: unknown, checks: EnvelopeChecks = {}): Envelope {
  if (typeof event !== "object" || event === null) {
    throw new EnvelopeCorruptError(undefined, "must be a CloudEvent object");
  }
  const properties: Record<string, unknown> = Object.fromEntries(
    Object.entries(event).filter(([, value]) => value !== undefined),
  );
  if (properties[DATA_BASE64]) properties.data = undefined;
  else delete properties[DATA_BASE64];
  return readEventObject(properties, checks);
}

/**
 * The properties to pass to the `cloudevents` package, in `new CloudEvent(properties)` or to its HTTP and Kafka
 * bindings.
 *
 * @throws {EnvelopeCorruptError} if the envelope was built manually and is invalid
 */
export function toSdkEvent(envelope: Envelope): SdkEvent {
  return envelopeToJson(envelope) as unknown as SdkEvent;
}

/**
 * Create an instance of the `cloudevents` package's `CloudEvent`, for callers that check the class.
 *
 * @param load imports the package; pass it to use your own copy
 * @throws {MissingExtraError} naming the command to run, if the package is not installed
 */
export async function toSdkCloudEvent(
  envelope: Envelope,
  load: () => Promise<CloudEventsSdk> = importSdk,
): Promise<object> {
  const { CloudEvent } = await loadExtra(SDK_PACKAGE, load);
  return new CloudEvent(toSdkEvent(envelope));
}

/**
 * Import the optional `cloudevents` package. Its name is in a variable so that neither the type checker nor a bundler
 * tries to resolve it.
 */
function importSdk(): Promise<CloudEventsSdk> {
  return import(/* webpackIgnore: true */ SDK_PACKAGE) as Promise<CloudEventsSdk>;
}
