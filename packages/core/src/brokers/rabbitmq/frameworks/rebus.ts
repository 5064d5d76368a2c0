import type { RawMessage } from "../../../envelope/messages/raw-message.ts";
import type { Failure } from "../../dead-letter-queue.ts";
import { dotNetError } from "../../dotnet-error.ts";
import { countOf } from "../../raw-headers.ts";

/** Matches the headers that Rebus adds to a failed message. With a high delivery count, it would not try the message again. */
export const REBUS_FAILURE_HEADERS = /^rbs2-(error-details|source-queue|delivery-count)$/;

/** Matches the end of the time that precedes each attempt's exception. The rest of the time depends on the culture. */
const ATTEMPT_START = / [+-]\d\d:\d\d: /;

/** The failure that Rebus recorded when it moved a message to its error queue. */
export function rebusFailure({ headers }: RawMessage): Failure | undefined {
  const { "rbs2-source-queue": origin, "rbs2-error-details": details = "" } = headers;
  if (origin === undefined) return undefined;
  // The details may have been truncated, so take the last attempt that has a whole first line.
  const attempts = details.split(ATTEMPT_START).slice(1);
  const last = attempts.findLast((text) => text.includes("\n")) ?? attempts.at(-1);
  return {
    origin,
    error: { ...dotNetError(last ?? withoutSummary(details)), stack: details || undefined },
    attempts: countOf(/^(?:\S+: )?(\d+) unhandled exceptions/.exec(details)?.[1]),
    type: headers["rbs2-msg-type"]?.split(",")[0],
    messageId: headers["rbs2-msg-id"],
    correlationId: headers["rbs2-corr-id"],
  };
}

/** A message that was dead-lettered without retries has the details `<message>: <exception>`. */
function withoutSummary(details: string): string {
  return details.slice(Math.max(0, details.search(/(?<=^|: )[\w.+]+Exception\b/)));
}
