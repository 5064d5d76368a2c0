import { isDeadLetterName } from "../infrastructure-names.ts";

/** `retry`: messages wait in it and then return to a service. `error`: it keeps messages that have failed. */
export type QueueRole = "service" | "retry" | "error";

/** What the broker shows of a queue. */
export interface QueueFacts {
  readonly name: string;
  /** Undefined if the consumers could not be counted. */
  readonly consumers?: number | undefined;
  readonly hasTtl: boolean;
  readonly hasDeadLetterExchange: boolean;
  /** Whether other queues' settings, or the headers of its messages, show that it gets failed messages. Undefined if nothing shows either. */
  readonly getsFailures?: boolean | undefined;
}

const DELAY_WORD = / (retry|retries|delay(s|ed)?|wait(ing)?) /;
/** `failed` counts only as the whole name, which is Symfony's, because `payment.failed` is usually a service's queue. */
const ERROR_WORD = / (errors?|parking ?lot|poison) |^ failed $/;

/** Classify a queue by its settings and messages or, if it has no consumer, by a whole word in its name. */
export function roleOfQueue(queue: QueueFacts): QueueRole {
  const { name, consumers, hasTtl, hasDeadLetterExchange, getsFailures } = queue;
  if (consumers) return isDeadLetterName(name) ? "error" : "service";
  const spaced = name.replace(/([a-z])([A-Z])/g, "$1 $2").toLowerCase();
  const words = ` ${spaced.match(/[a-z]+/g)?.join(" ")} `;
  // A queue without a TTL of its own can still delay messages that have an `expiration`.
  if (hasDeadLetterExchange && ((hasTtl && consumers === 0) || DELAY_WORD.test(words)))
    return "retry";
  return isDeadLetterName(name) || (getsFailures ?? ERROR_WORD.test(words)) ? "error" : "service";
}
