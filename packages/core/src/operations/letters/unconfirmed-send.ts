import { fieldAt, matches } from "../../kernel/outcomes/failure.ts";
import { isRejection } from "../../kernel/unknown-outcome.ts";
import type { CommandStore } from "../../ports/engine-store.ts";
import type { LetterRecord } from "../../ports/records.ts";
import { type Finding, finding } from "../findings.ts";
import type { Performed } from "./conclude.ts";

/**
 * Whether an error proves that the destination does not have the message. "Denied" and "not ready" alone do not:
 * RabbitMQ fails every unconfirmed publish when it denies one, and delivers a blocked publish after its alarm ends.
 */
export function wasNotDelivered(error: unknown): boolean {
  return (
    matches(fieldAt(error, "code"), /^BROKER_(REFUSED|ADDRESS_MISSING)$/) || isRejection(error)
  );
}

/** The result of a send that may have arrived. Its dead letter stays open. */
export function unconfirmedSend(problem: string): Performed["failure"] {
  const message = `sending was not confirmed (${problem}). The message may have arrived, so check the destination before you send it again`;
  return { outcome: "unknown", error: { name: "SendNotConfirmed", message } };
}

/** A warning if the last send of a message was not confirmed. `letters` are that message's dead letters. */
export async function unconfirmedSendFindings(
  commands: Pick<CommandStore, "isLastSendUnconfirmed">,
  letters: readonly LetterRecord[],
): Promise<readonly Finding[]> {
  if (!(await commands.isLastSendUnconfirmed(letters.map(({ id }) => id)))) return [];
  const detail =
    "an earlier send was not confirmed and may have arrived, so sending again may deliver a duplicate";
  return [finding("Earlier send", "warning", detail)];
}
