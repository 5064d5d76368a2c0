import { deadLetterAdapterOfUrl } from "../brokers/dead-letter-adapter-of-url.ts";
import type {
  CopySetting,
  DeadLetterAdapter,
  DeadLetterQueue,
} from "../brokers/dead-letter-queue.ts";
import { type MessageField, problemOfField } from "../brokers/message-field.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import { InvalidProjectError } from "./errors.ts";

/** Another service's dead-letter queue, whose messages are imported as dead letters. Give `url` and `queue`, or `adapter`. */
export interface DeadLetterSourceDefinition {
  /** Shown as the consumer of its dead letters, and needed to replay them: do not rename it while any are open. */
  readonly name: string;
  /** `amqp://`, `sqs://<region>`, `kafka://`, `nats://`, or `redis://` for BullMQ. */
  readonly url?: string | undefined;
  /** The dead-letter queue or topic, the NATS stream of advisories, or the BullMQ queue. */
  readonly queue?: string;
  /** For an outbox table, or for client settings that a URL cannot hold. */
  readonly adapter?: DeadLetterAdapter;
  /** Where the business key is; default a CloudEvent's subject, or the key of a Kafka record, SQS group or outbox row. */
  readonly subjectFrom?: MessageField;
  /** Put before the subject: `order-` turns the id 42 into `order-42`. */
  readonly subjectPrefix?: string;
  /** Default: the broker's or framework's own. */
  readonly correlationIdFrom?: MessageField;
  /** Default: the broker's or framework's own. */
  readonly typeFrom?: MessageField;
  /** Replay to this queue, topic or subject instead of the one that a message names. */
  readonly replayTo?: string;
  /** The destinations that a message may name; a trailing `*` matches any rest. Default: any on the same broker. */
  readonly allowedDestinations?: readonly string[];
  /** Remove nothing from the service's queue. A broker that cannot do this is refused. */
  readonly copy?: CopySetting | false;
  /** Start the worker even if the queue does not exist, and keep checking for it. */
  readonly optional?: boolean;
  /** Stop importing. Replays still work, and messages can be put back. */
  readonly paused?: boolean;
}

const FIELDS = ["subjectFrom", "correlationIdFrom", "typeFrom"] as const;
const TEXTS = ["queue", "subjectPrefix", "replayTo"] as const;
const SETTINGS: readonly string[] = [
  ...["name", "url", "adapter", "allowedDestinations", "copy", "optional", "paused"],
  ...TEXTS,
  ...FIELDS,
];

/** A source's queue. It connects on first use; the caller closes it. */
export function openDeadLetterQueue(
  project: string,
  source: DeadLetterSourceDefinition,
): DeadLetterQueue {
  return adapterOf(source)(`sagascope.${project}.${source.name}`, {
    copy: source.copy || undefined,
  });
}

function adapterOf({ adapter, url = "", queue = "" }: DeadLetterSourceDefinition) {
  return adapter ?? deadLetterAdapterOfUrl(url, queue);
}

/** Whether a source's allow-list admits a destination that a message names. */
export function allowsDestination(source: DeadLetterSourceDefinition, name: string): boolean {
  const matches = (allowed: string) =>
    allowed.endsWith("*") ? name.startsWith(allowed.slice(0, -1)) : name === allowed;
  return source.allowedDestinations?.some(matches) ?? true;
}

/** Why a replay to this destination would loop; undefined if it would not. */
export function problemOfLoop(
  source: DeadLetterSourceDefinition,
  queue: DeadLetterQueue,
  destination: string | undefined,
): string | undefined {
  return destination === undefined || destination !== queue.ownDestination
    ? undefined
    : `'${destination}' is the dead-letter queue of source '${source.name}', so a replay would be imported again`;
}

/** @throws {InvalidProjectError} naming the setting that cannot be used */
export function requireDeadLetterSources(sources: readonly DeadLetterSourceDefinition[]): void {
  for (const [index, source] of sources.entries()) {
    const wrong = problemOfSettings(source) ?? problemOfQueue(source, sources.slice(0, index));
    if (wrong !== undefined)
      throw new InvalidProjectError(`deadLetterSources[${index}].${wrong[0]}`, wrong[1]);
  }
}

type Problem = readonly [setting: string, problem: string] | undefined;

function problemOfSettings(source: DeadLetterSourceDefinition): Problem {
  const { allowedDestinations: allowed = [], paused = false } = source;
  // A misspelt `paused` or `allowedDestinations` would otherwise switch a safeguard off.
  const unknown = Object.keys(source).find((name) => !SETTINGS.includes(name));
  if (unknown !== undefined) return [unknown, `is not a setting; use ${SETTINGS.join(", ")}`];
  const isText = (value: unknown) => typeof value === "string" && value !== "";
  const text = TEXTS.find((name) => source[name] !== undefined && !isText(source[name]));
  if (text !== undefined) return [text, "must be a non-empty string"];
  if (!Array.isArray(allowed) || !allowed.every(isText))
    return ["allowedDestinations", "must be a list of names"];
  if (typeof paused !== "boolean") return ["paused", "must be true or false"];
  for (const name of FIELDS) {
    const problem = problemOfField(source[name]);
    if (problem !== undefined) return [name, problem];
  }
  return undefined;
}

function problemOfQueue(
  source: DeadLetterSourceDefinition,
  earlier: readonly DeadLetterSourceDefinition[],
): Problem {
  const { adapter, url, queue } = source;
  if (adapter !== undefined) {
    if (typeof adapter !== "function") return ["adapter", "must be a function"];
    return (url ?? queue) === undefined ? undefined : ["adapter", "excludes 'url' and 'queue'"];
  }
  if (!url) return ["url", "is not set; if it comes from an environment variable, set that"];
  if (queue === undefined) return ["queue", "is required with 'url'"];
  const twin = earlier.find((other) => other.url === url && other.queue === queue);
  if (twin !== undefined) return ["queue", `'${queue}' is already imported by '${twin.name}'`];
  try {
    adapterOf(source);
    return undefined;
  } catch (error) {
    if (!(error instanceof InvalidConfigError)) throw error;
    return [error.setting, error.message.slice(error.setting.length + 1)];
  }
}
