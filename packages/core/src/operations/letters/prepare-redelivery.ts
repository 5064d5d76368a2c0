import type { Redelivery } from "../../brokers/dead-letter-queue.ts";
import { fieldsOf } from "../../dead-letters/configured-failure.ts";
import { markerOf } from "../../dead-letters/replay-marker.ts";
import { unpackMessage } from "../../dead-letters/stored-message.ts";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { unseal } from "../../kernel/seal/seal.ts";
import type { CommandRecord, LetterRecord } from "../../ports/records.ts";
import {
  allowsDestination,
  dropsHeader,
  problemOfLoop,
} from "../../projects/dead-letter-source.ts";
import { ReplayRefusedError } from "../errors.ts";
import type { OpenSource, Planning } from "../operation-dependencies.ts";
import { type EditedMessage, editedMessage, withoutHeaders } from "./edited-message.ts";
import type { EditChange } from "./letter-edit.ts";

/** An imported message that is ready to be sent. */
export interface PreparedRedelivery {
  readonly redelivery: Redelivery;
  /** The message as it was imported. */
  readonly stored: RawMessage;
  /** The masked changes of an edited replay. */
  readonly changes?: readonly EditChange[];
}

/**
 * Decide what the replay or put-back of an imported dead letter sends, and where. Sends nothing.
 *
 * @throws {ReplayRefusedError} or a broker's error, with the reason why it cannot be sent
 */
export async function prepareRedelivery(
  { env, keys, findSource }: Pick<Planning, "env" | "keys" | "findSource">,
  command: CommandRecord,
  letter: LetterRecord,
): Promise<PreparedRedelivery> {
  const open = findSource?.(letter.consumer);
  if (open === undefined)
    refuse(
      `dead-letter source '${letter.consumer}' is no longer declared: declare it again under that name`,
    );
  const { source, queue } = open;
  if (letter.sealed === undefined || keys === undefined)
    refuse("the message cannot be unsealed without SAGASCOPE_SEAL_KEYS: set it on the workers");
  const { origin, message: stored } = unpackMessage(unseal(keys, letter.sealed, letter.id));
  if (origin.broker !== queue.kind)
    refuse(
      `the message came from ${origin.broker}, but the source is now ${queue.kind}: restore the source's former broker, or resolve the dead letter`,
    );
  if (command.kind === "put-back")
    return { stored, redelivery: await planPutBack(open, stored, markerOf(letter)) };

  const isDoubted = origin.failedIn !== undefined && (await queue.doubtsOrigin?.(stored));
  const failedIn = (isDoubted ? undefined : origin.failedIn) ?? (await queue.findOrigin?.(stored));
  const { to, warnings } = destinationOf(open, stored, failedIn);
  const { edit } = command.parameters;
  const edited = edit === undefined ? undefined : editedMessage(stored, edit, env.capture);
  const message = withoutHeaders(edited?.message ?? stored, (name) => dropsHeader(source, name));
  const marker = markerOf(letter, { body: message.body, destination: to });
  const planned = await queue.planReplay(message, to, marker, {
    isEdited: edited?.isBodyEdited,
    original: stored,
  });
  if (edited !== undefined) requireEditSent(edited, stored, planned.message, queue.kind);
  const all = [
    ...warnings,
    ...(edited?.warnings ?? []),
    ...(edited?.isBodyEdited ? [BODY_REWRITTEN] : []),
    ...planned.warnings,
  ];
  return {
    stored,
    redelivery: { ...planned, warnings: all, send: () => planned.send() },
    changes: edited?.changes,
  };
}

const BODY_REWRITTEN =
  "the body is edited: a signature or checksum of the original no longer matches, and a consumer that deduplicates by message id may ignore it";

function planPutBack(
  { source, queue }: OpenSource,
  stored: RawMessage,
  marker: string,
): Promise<Redelivery> {
  if (queue.planPutBack === undefined)
    refuse(`there is nothing to put back: the import ${queue.importEffect}`);
  if (!source.paused)
    refuse(`set 'paused: true' on source '${source.name}', or it is imported again`);
  return queue.planPutBack(stored, marker);
}

/**
 * The destination of an imported message's replay. The source's `destinationFrom` is evaluated at replay time, so that
 * it also applies to messages that were imported before it was configured.
 */
export function destinationOf(
  { source, queue }: OpenSource,
  stored: RawMessage,
  failedIn: string | undefined,
): { readonly to: string; readonly warnings: readonly string[] } {
  const { destinationFrom, replayTo, replayFallback } = source;
  const origin = (destinationFrom && fieldsOf(stored).read(destinationFrom)) ?? failedIn;
  const to = replayTo ?? origin ?? replayFallback;
  if (to === undefined)
    refuse("the message names no destination on this broker: set 'replayFallback' on its source");
  const loop = problemOfLoop(source, queue, to);
  if (loop !== undefined) refuse(loop);
  if (replayTo === undefined && origin !== undefined && !allowsDestination(source, to))
    refuse(
      `'${to}' is not in the allowedDestinations of source '${source.name}': add it there if you trust it, or resolve the dead letter`,
    );
  if (origin === to) return { to, warnings: [] };
  if (origin !== undefined) {
    const warning = `it failed in '${origin}', but 'replayTo' sends it to '${to}' instead; 'replayFallback' would apply only to messages without an origin`;
    return { to, warnings: [warning] };
  }
  const warning = `the message names no origin, so it goes to the source's 'replayFallback'`;
  return { to, warnings: replayTo === undefined ? [warning] : [] };
}

/**
 * Refuse the replay if the message that the adapter would send does not contain the edit. An adapter that retries a job
 * in place may ignore the message that it is given.
 */
function requireEditSent(
  { message, removedHeaders }: EditedMessage,
  stored: RawMessage,
  sent: RawMessage,
  kind: string,
): void {
  const isStored = ({ body }: RawMessage): boolean => Buffer.compare(body, stored.body) === 0;
  if (isStored(sent) && !isStored(message))
    refuse(`${kind} cannot replay an edited body: replay the body unchanged`);
  const kept = sent.rawHeaders.find(([name]) => removedHeaders.includes(name));
  if (kept !== undefined)
    refuse(`${kind} needs the header '${kept[0]}' for a replay: do not remove it`);
}

function refuse(why: string): never {
  throw new ReplayRefusedError(why);
}
