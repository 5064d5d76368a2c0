import { MARKER_HEADER } from "../brokers/dead-letter-queue.ts";
import type { LetterCapture } from "../dead-letters/capture.ts";
import type { NewDeadLetter } from "../dead-letters/letter.ts";
import {
  digest,
  markedOccurrence,
  workKeyOf,
  workKeyParts,
} from "../dead-letters/replay-marker.ts";
import { packMessage } from "../dead-letters/stored-message.ts";
import type { LaneStore } from "../ports/engine-store.ts";
import type { ImportedLetter } from "../ports/imported-letter-store.ts";
import {
  ensureMessageKeys,
  findStoredMessage,
  type KeyedSource,
  messageKeyOf,
} from "./message-keys.ts";
import { pairWithTwins } from "./pair-copies.ts";

/** A dead-letter source, together with the `LetterCapture` that seals its messages. */
export interface JoiningSource extends KeyedSource {
  readonly capture: LetterCapture;
}

/**
 * Wrap the lane store for a dead-letter import. Before committing, the wrapper matches each new failure with any dead
 * letters that already exist for the same message.
 */
export function joiningLanes(
  lanes: Pick<LaneStore, "commit">,
  source: JoiningSource,
): Pick<LaneStore, "commit"> {
  const { identify, findStates } = source.queue;
  if (identify === undefined && findStates === undefined)
    return keylessLanes(
      lanes,
      source,
      source.queue.replaysLatestRecord ? joinByBody : pairWithTwins,
    );
  const join = identify === undefined ? joinByKey : joinByMarker;
  return {
    async commit(commits) {
      await ensureMessageKeys(source);
      const joined = commits.map(async (commit) => {
        const keyed = commit.deadLetters.map((letter) => ({
          ...letter,
          messageKey: messageKeyOf(source.queue, source.keys, letter),
        }));
        return { ...commit, deadLetters: await join(source, keyed) };
      });
      return lanes.commit(await Promise.all(joined));
    },
  };
}

function keylessLanes(
  lanes: Pick<LaneStore, "commit">,
  source: JoiningSource,
  join: typeof joinByBody,
): Pick<LaneStore, "commit"> {
  return {
    async commit(commits) {
      const joined = commits.map(async (commit) => ({
        ...commit,
        deadLetters: await join(source, commit.deadLetters),
      }));
      return lanes.commit(await Promise.all(joined));
    },
  };
}

/** Let a replay's failure replace the stored message, unless that has another body by now. */
async function joinByBody(
  source: JoiningSource,
  letters: readonly NewDeadLetter[],
): Promise<readonly NewDeadLetter[]> {
  const found = await source.store.listByWorkKeys(
    source.name,
    letters.map(({ workKey }) => workKey),
  );
  return letters.map((letter) => {
    const sent = found.find(({ workKey }) => workKey === letter.workKey);
    if (sent === undefined) return letter;
    const [before, now] = [sent, letter].map(
      (one) => findStoredMessage(source.keys, one)?.message.body,
    );
    return before && now && Buffer.compare(before, now) === 0
      ? replacing(source, sent, letter)
      : letter;
  });
}

/**
 * Match failures to existing dead letters by message key, so that a message that stays in its queue keeps a single dead
 * letter, even if its body has changed.
 */
async function joinByKey(
  source: JoiningSource,
  letters: readonly NewDeadLetter[],
): Promise<readonly NewDeadLetter[]> {
  const known = await source.store.listByMessageKeys(
    letters.flatMap((one) => one.messageKey ?? []),
  );
  return letters.map((letter) => {
    // Release 0.2.0 may have stored several dead letters for one message.
    const own = known.filter(
      ({ consumer, messageKey }) => consumer === source.name && messageKey === letter.messageKey,
    );
    const target = own.find((one) => hasDelivery(one, letter)) ?? own.at(-1);
    return target === undefined ? letter : replacing(source, target, letter);
  });
}

/**
 * Match the failures of a replayed message to the dead letter that was replayed. A replay that reaches every consumer
 * can fail in several of them. The first failure reopens the replayed dead letter. Each further failure gets its own
 * dead letter, so that it is grouped by its own error. All these dead letters share the message key, so that the next
 * replay covers them all.
 */
async function joinByMarker(
  source: JoiningSource,
  letters: readonly NewDeadLetter[],
): Promise<readonly NewDeadLetter[]> {
  const workKeys = letters.flatMap((letter) => [letter.workKey, ownWorkKey(letter)]);
  const found = await source.store.listByWorkKeys(source.name, workKeys);
  const known = new Map(found.map((letter) => [letter.workKey, letter]));
  const reopened = new Set<ImportedLetter>();
  return letters.map((letter) => {
    const sent = known.get(letter.workKey);
    const message = sent && findStoredMessage(source.keys, letter)?.message;
    if (!sent?.messageKey || message === undefined || hasDelivery(sent, letter)) return letter;
    const occurrence = markedOccurrence(message.headers[MARKER_HEADER]) ?? sent.occurrences;
    const workKey = ownWorkKey(letter);
    if (reopened.has(sent) || sent.occurrences > occurrence || known.has(workKey))
      return { ...letter, workKey, messageKey: sent.messageKey };
    reopened.add(sent);
    // An edit's commit stores the edited message, and the late failure of an earlier replay must not replace it.
    const isEdited = sent.edit || digest(message.body) !== workKeyParts(sent.workKey).body;
    return isEdited ? letter : replacing(source, sent, letter);
  });
}

function ownWorkKey({ workKey, delivery }: NewDeadLetter): string {
  return delivery === undefined
    ? workKey
    : workKeyOf({ ...workKeyParts(workKey), failure: delivery.id });
}

function hasDelivery({ deliveryIds }: ImportedLetter, { delivery }: NewDeadLetter): boolean {
  return delivery !== undefined && deliveryIds.includes(delivery.id);
}

/**
 * Turn a failure into a new occurrence of an existing dead letter that also replaces the stored message. The message is
 * sealed again, because a seal is bound to the dead letter's id.
 */
function replacing(
  { keys, capture }: JoiningSource,
  { id, workKey }: ImportedLetter,
  letter: NewDeadLetter,
): NewDeadLetter {
  const stored = findStoredMessage(keys, letter);
  const seal = stored && capture.seal(packMessage(stored.origin, stored.message), id);
  if (stored === undefined || seal === undefined) return { ...letter, workKey };
  const bodyDigest = digest(stored.message.body);
  return { ...letter, id, workKey, sealed: seal.sealed, sealKeyId: seal.keyId, bodyDigest };
}
