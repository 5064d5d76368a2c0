import type { Redelivery } from "../../brokers/dead-letter-queue.ts";
import { fieldsOf } from "../../dead-letters/configured-failure.ts";
import { markerOf } from "../../dead-letters/replay-marker.ts";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import type { CommandRecord, LetterRecord } from "../../ports/records.ts";
import type { Settlement } from "../../ports/step-commit.ts";
import {
  allowsDestination,
  dropsHeader,
  problemOfLoop,
} from "../../projects/dead-letter-source.ts";
import { ReplayRefusedError } from "../errors.ts";
import { type Finding, finding } from "../findings.ts";
import type { OpenSource, Planning } from "../operation-dependencies.ts";
import { withoutHeaders } from "./edited-message.ts";
import { type ImportedVersion, importedVersion, sealedVersion } from "./imported-version.ts";
import type { EditChange } from "./letter-edit.ts";
import { choosesVersion, storeVersion } from "./message-version.ts";
import { findObservedKey } from "./observed-key.ts";

/** An imported message that is ready to be sent. */
export interface PreparedRedelivery {
  readonly redelivery: Redelivery;
  /** The message as it was imported. */
  readonly stored: RawMessage;
  /** The masked changes of an edited replay. */
  readonly changes?: readonly EditChange[];
  /** What the replay does with earlier edits, and with changes at the source. */
  readonly findings: readonly Finding[];
  /** What to commit once the message may have been delivered. */
  readonly settlements: readonly Settlement[];
}

/**
 * Decide what the replay or put-back of an imported dead letter sends, and where. Sends nothing.
 *
 * @throws {ReplayRefusedError} or a broker's error, with the reason why it cannot be sent
 */
export async function prepareRedelivery(
  deps: Pick<Planning, "env" | "keys" | "findSource" | "commands" | "project">,
  command: CommandRecord,
  letter: LetterRecord,
): Promise<PreparedRedelivery> {
  const { env, keys, findSource } = deps;
  const open = findSource?.(letter.consumer);
  if (open === undefined)
    refuse(
      `dead-letter source '${letter.consumer}' is no longer declared: declare it again under that name`,
    );
  const { source, queue } = open;
  if (letter.sealed === undefined || keys === undefined)
    refuse("the message cannot be unsealed without SAGASCOPE_SEAL_KEYS: set it on the workers");
  const version = importedVersion(keys, env.capture, command, letter);
  const { origin, original, stored, edited } = version;
  if (origin.broker !== queue.kind)
    refuse(
      `the message came from ${origin.broker}, but the source is now ${queue.kind}: restore the source's former broker, or resolve the dead letter`,
    );
  if (command.kind === "put-back") {
    // The marker names the body that is put back, which in a table is that of the row.
    const plan = ({ body }: RawMessage) => planPutBack(open, stored, markerOf(letter, { body }));
    const redelivery = await plan(stored);
    return {
      stored: original,
      redelivery: hasBody(redelivery.message, stored.body)
        ? redelivery
        : await plan(redelivery.message),
      findings: [],
      settlements: [],
    };
  }

  const refusal = queue.findRefusal?.(original);
  if (refusal !== undefined) refuse(refusal);
  const isDoubted = origin.failedIn !== undefined && (await queue.doubtsOrigin?.(original));
  const failedIn =
    (isDoubted ? undefined : origin.failedIn) ?? (await queue.findOrigin?.(original));
  const { to, warnings } = destinationOf(open, original, failedIn);
  const plan = (chosen: RawMessage, isEdited: boolean): Promise<Redelivery> => {
    // The properties may name the record of the latest failure, which the original does not know.
    const latest = { ...chosen, properties: stored.properties };
    const message = withoutHeaders(latest, (name) => dropsHeader(source, name));
    const marker = markerOf(letter, { body: message.body, destination: to });
    const findRoutingKey = () => findObservedKey(deps, original);
    return queue.planReplay(message, to, marker, { isEdited, original, findRoutingKey });
  };
  const ready = (planned: Redelivery, ...more: readonly string[]) => ({
    stored: original,
    redelivery: {
      ...planned,
      warnings: [...warnings, ...more, ...planned.warnings],
      send: () => planned.send(),
      position: planned.position?.bind(planned),
    },
  });
  const isRewritten = !hasBody(original, version.message.body);
  const planned = await plan(version.message, isRewritten || !hasBody(stored, original.body));
  const { sourceBody: body } = planned;
  const expected = [stored, version.message, ...(hasEditArrived(letter) ? [] : [original])];
  const isChanged = body && !expected.some((one) => hasBody(one, body));
  if (isChanged && !choosesVersion(command)) {
    const message = { ...stored, body };
    const changed = sealedVersion(env.capture, letter, { origin, original, message });
    return {
      ...ready(await plan(message, false)),
      findings: [finding("Message", "warning", `${CHANGED_AT_SOURCE}, and is sent as it is now`)],
      settlements: [storeVersion(letter, changed)],
    };
  }
  requireEditSent(version, planned.message, queue.kind);
  const overwrites = `${CHANGED_AT_SOURCE}, which this replay would undo: replay it as it is now, or force the replay`;
  return {
    ...ready(planned, ...(edited?.warnings ?? []), ...(isRewritten ? [BODY_REWRITTEN] : [])),
    findings: [
      ...version.findings,
      ...(isChanged ? [finding("Message", "forcible", overwrites)] : []),
    ],
    settlements: version.settlements,
    changes: edited?.changes,
  };
}

/** After a send that was not confirmed, the source may still hold the original without any other tool's doing. */
function hasEditArrived({ edit, occurrences, resolution }: LetterRecord): boolean {
  if (edit === undefined) return false;
  return resolution === "replayed" || occurrences > (edit.occurrences ?? occurrences);
}

function hasBody(message: RawMessage, body: Uint8Array): boolean {
  return Buffer.compare(message.body, body) === 0;
}

const CHANGED_AT_SOURCE = "the message was changed at its source after the import";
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
  { message, original, stored, edited }: ImportedVersion,
  sent: RawMessage,
  kind: string,
): void {
  if (!hasBody(sent, message.body) && [original, stored].some((one) => hasBody(sent, one.body)))
    refuse(`${kind} cannot replay an edited body: replay the body unchanged`);
  const kept = sent.rawHeaders.find(([name]) => edited?.removedHeaders.includes(name));
  if (kept !== undefined)
    refuse(`${kind} needs the header '${kept[0]}' for a replay: do not remove it`);
}

function refuse(why: string): never {
  throw new ReplayRefusedError(why);
}
