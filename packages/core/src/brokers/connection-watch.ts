import { findLogRedactor, type Logger, redactingLogger, silentLogger } from "../kernel/logger.ts";
import { isError } from "../kernel/realm.ts";
import { redactErrorText } from "../kernel/redaction/redactor.ts";
import type { BrokerHealth } from "./broker.ts";
import type { ExpiredMessages } from "./broker-driver.ts";
import { isOutage } from "./errors.ts";

/** Tracks whether the broker is reachable and accepts operations, and reports changes. */
export interface ConnectionWatch {
  health(): Pick<BrokerHealth, "healthy" | "problem">;
  /** The error that keeps a topic from being consumed, if there is one. Its text is not masked. */
  problemOf(topic: string): unknown;
  /** Set the logger, unless the broker was created with one or a logger has already been set. */
  logTo(logger: Logger): void;
  /** Track a component that succeeds or fails independently, optionally for one topic. */
  part(topic?: string): WatchedPart;
  /** Like `part`, for a fetch loop. Its outage remains the topic's problem until it fetches again, even if a ping works. */
  reader(topic: string): WatchedPart;
  /** Log messages that the broker deleted before they were read. */
  expired(topic: string, loss: ExpiredMessages): void;
}

/** Receives the outcome of each of a component's calls. */
export interface WatchedPart {
  worked(): void;
  /**
   * Report a failed call. An outage affects the connection, which all parts share. Any other error applies to this part
   * only, until its next success.
   */
  failed(error: unknown): void;
  /** Stop tracking the part and clear its error. */
  end(): void;
}

/** Each hook is called once per state change. An error thrown by a hook is logged and otherwise ignored. */
export interface ConnectionHooks {
  /** Called when a call first fails to reach the broker. */
  readonly onDisconnect?: (error: unknown) => void;
  /** Called when a call first reaches the broker after an outage. */
  readonly onReconnect?: () => void;
  /**
   * Called when a topic cannot be consumed for a non-transient reason, such as a missing package, missing permissions
   * or incompatible settings. The broker keeps retrying.
   */
  readonly onRefused?: (error: unknown) => void;
}

interface Refusal {
  readonly topic: string | undefined;
  readonly name: string;
  readonly problem: string;
  readonly error?: unknown;
}

/**
 * Create a connection watch. For an outage it logs only the error's class, since the message may contain a URL with
 * credentials. For a rejection it logs the redacted message.
 */
export function createConnectionWatch(
  broker: string,
  hooks: ConnectionHooks,
  given?: Logger,
): ConnectionWatch {
  let logger = given && redactingLogger(given);
  let outage: string | undefined;
  let outageError: unknown;
  const refusals = new Map<WatchedPart, Refusal>();
  const failedReaders = new Map<WatchedPart, { readonly topic: string; readonly error: unknown }>();

  const log = () => logger ?? silentLogger;
  const call = (hook: () => void) => {
    try {
      hook();
    } catch (error) {
      log().warn("a broker connection hook threw", { broker, error: errorName(error) });
    }
  };
  const noteReachable = (): void => {
    if (outage === undefined) return;
    outage = undefined;
    log().info("a broker can be reached again", { broker });
    call(() => hooks.onReconnect?.());
  };
  const noteOutage = (error: unknown): void => {
    outageError = error;
    if (outage !== undefined) return;
    outage = errorName(error);
    log().warn("a broker cannot be reached", { broker, error: outage });
    call(() => hooks.onDisconnect?.(error));
  };

  const watch: ConnectionWatch = {
    health() {
      const [refusal] = refusals.values();
      const problem = outage === undefined ? refusal?.problem : `cannot be reached: ${outage}`;
      return problem === undefined ? { healthy: true } : { healthy: false, problem };
    },
    problemOf: (topic) =>
      outage === undefined
        ? [...refusals.values(), ...failedReaders.values()].find((one) => one.topic === topic)
            ?.error
        : outageError,
    logTo(handed) {
      // The engine's logger brings the project's rules, which also apply to the broker's own logger.
      if (given !== undefined) logger = redactingLogger(given, findLogRedactor(handed));
      logger ??= redactingLogger(handed);
    },
    part(topic) {
      const isOfTopic = (refusal: Refusal) => refusal.topic === topic;
      const part: WatchedPart = {
        worked() {
          noteReachable();
          if (!refusals.delete(part) || [...refusals.values()].some(isOfTopic)) return;
          log().info("a broker accepts previously refused operations again", { broker, topic });
        },
        failed(error) {
          if (isOutage(error)) return noteOutage(error);
          const refusal = { ...refusalOf(error), topic };
          const isKnown = [...refusals.values()].some(
            (other) => isOfTopic(other) && other.name === refusal.name,
          );
          refusals.set(part, { ...refusal, error });
          if (isKnown) return; // report once: all shards of a topic fail together, possibly with different messages
          log().error("a broker refused an operation", { broker, ...refusal });
          call(() => hooks.onRefused?.(error));
        },
        end: () => void refusals.delete(part),
      };
      return part;
    },
    reader(topic) {
      const part = watch.part(topic);
      return {
        worked() {
          failedReaders.delete(part);
          part.worked();
        },
        failed(error) {
          failedReaders.set(part, { topic, error });
          part.failed(error);
        },
        end() {
          failedReaders.delete(part);
          part.end();
        },
      };
    },
    expired: (topic, loss) => logLoss(log(), { broker, topic }, loss),
  };
  return watch;
}

export function logLoss(logger: Logger, about: object, loss: ExpiredMessages): void {
  if (loss.isPossible) logger.warn("messages may have been lost", { ...about, where: loss.where });
  else logger.error("messages expired before they were read", { ...about, ...loss });
}

function refusalOf(error: unknown): Omit<Refusal, "topic"> {
  const { name, message } = isError(error) ? error : new Error(String(error));
  return { name, problem: redactErrorText(message) };
}

function errorName(error: unknown): string {
  const { cause } = (error ?? {}) as { readonly cause?: unknown };
  const reported = isError(cause) ? cause : error;
  return isError(reported) ? reported.name : typeof reported;
}
