import type { ErrorRecord } from "./letter.ts";
import { LOOKUP_REMEDY, lookupRefusedText } from "./saga-errors.ts";

/** What the errors about a lost worker have gained since 0.9.0, which named only a crash. */
const BLOCKED_WORKER: RegExp =
  / or block(?:ed|s) (?:its|their) event loop past the lease|(?<=workers died) or stalled(?= while calling it)/g;

/** The engine's own reworded errors: the text of 0.9.0, and the text that earlier releases stored. */
const REWORDED: readonly (readonly [current: RegExp, former: string])[] = [
  [/guard '[^']*' must be synchronous$/, "a guard must be synchronous"],
  [
    /the saga was cancelled while (service '[^']*') waited for a worker, a limit or its next attempt/,
    "$1 was not called, because the saga was cancelled while the call waited for a worker, a limit or a retry",
  ],
  [/^no route matches type '/, "no route takes type '"],
  [/' was already processed with different content$/, "' was handled before with other content"],
  [
    /^(event '.*') is reserved for the engine and cannot be sent$/,
    "$1 is a name of the engine and cannot be sent",
  ],
  [
    /^the causation chain has (\d+) envelopes, the limit is (\d+)$/,
    "the chain of envelopes is $1 long, at most $2 are followed",
  ],
  [
    /^(\d+) workers crashed while firing this timer in isolation$/,
    "each of $1 workers that fired this timer by itself died",
  ],
  [/every attempt crashed the worker$/, "every try ended the worker"],
  [
    /' crashed its worker: (\d+) workers died while calling it, the last ones in isolation$/,
    "' ended its worker: $1 died while they called it, the last ones doing nothing else",
  ],
  [
    /^the worker crashed while processing this (\w+) in isolation$/,
    "the worker died while it handled this $1 alone",
  ],
  [
    /^feed: the event at position (\d+) crashes workers, even when delivered in isolation$/,
    "feed: workers die of the event at position $1, also when it is handed on alone",
  ],
  [
    /message: delivered (\d+) times, the limit is (\d+)$/,
    "message: handed out $1 times, of which $2 are allowed",
  ],
  [/message: released by its handler$/, "message: handed back by its handler"],
  [
    /(?<!the text) is not JSON: unexpected character or end/,
    " is not JSON: the text is not JSON: unexpected character or end",
  ],
  [/ must not be set together with 'data'$/, " must not stand beside 'data'"],
  [/, an event name reserved for the engine$/, ", a name kept for the engine"],
  [
    / must have a name of 1 to 20 characters from a-z and 0-9$/,
    " must be named in 1 to 20 of a-z and 0-9",
  ],
  [/: the broker denied the operation: /, ": does not allow it: "],
  [/' timed out waiting for its event/, "' did not answer in time"],
  [/': the compensation of step '/, "': step '"],
  [/dead letter (\S+) is open for ('[^']*')/, "$2 is dead letter $1"],
];

/** The generated names that earlier releases used for a saga's calls and states. Any error may quote several. */
const GENERATED_NAMES: readonly (readonly [current: RegExp, former: string])[] = [
  [/service '((?:undo )?[^'\s]+) for each item'/g, "service 'forEach_$1'"],
  [/(service '(?:forEach_)?)undo /g, "$1compensate_"],
  [/(failed: |; )undo (?=\S+\[\d+\]: )/g, "$1compensate_"],
  [/(ended in )'compensation failed'/g, "$1'compensationFailed'"],
];

/** An error as 0.9.0 recorded it, which dropped the reason of a refusal that a lookup had confirmed. */
export function withoutRefusalReason<One extends Pick<ErrorRecord, "message" | "found" | "source">>(
  error: One,
): One {
  return error.found && error.source
    ? { ...error, message: lookupRefusedText(error.source) }
    : error;
}

/** Translate an error message to the wording of 0.9.0, which a project's cause rule may expect. */
export function previousWording(message: string): string {
  return message.replace(BLOCKED_WORKER, "").replace(LOOKUP_REMEDY, "");
}

/**
 * Translate an error message to the wording of earlier releases. Causes are computed from the result, so that rewording
 * an error does not split its group.
 */
export function formerWording(message: string): string {
  const named = GENERATED_NAMES.reduce(
    (text, names) => text.replace(...names),
    previousWording(message),
  );
  const reworded = REWORDED.find(([current]) => current.test(named));
  return reworded ? named.replace(...reworded) : named;
}
