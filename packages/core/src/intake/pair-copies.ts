import type { NewDeadLetter } from "../dead-letters/letter.ts";
import { type Twin, twinEntry } from "../dead-letters/twin.ts";
import type { ImportedLetterStore } from "../ports/imported-letter-store.ts";
import type { LetterRecord } from "../ports/records.ts";

/**
 * Matches the entry in a dead letter's delivery ids that tracks a failure's twin, which is the same failure read from
 * the other queue. The entry starts with `copy` or `original` until the twin arrives, and then with `paired`.
 */
const TWIN_ENTRY = /^(copy|original|paired):(.+)$/;

interface PairingSource {
  readonly name: string;
  readonly store: ImportedLetterStore;
}

type Pairable = NewDeadLetter & { readonly twin: Twin };

/**
 * Pair each failure one-to-one with a stored, unpaired twin. Only the twin's delivery ids change. Idempotent for the
 * same batch.
 *
 * @returns the failures that still have to be stored
 */
export async function pairWithTwins(
  { name, store }: PairingSource,
  letters: readonly NewDeadLetter[],
): Promise<readonly NewDeadLetter[]> {
  const paired = new Set<NewDeadLetter>();
  const pairable = letters.filter((letter): letter is Pairable => letter.twin?.isCertain === true);
  for (let pending = pairable; pending.length > 0; ) {
    const stored = await store.listDeliveryIds({
      source: name,
      messageKeys: pending.map(({ twin }) => twin.content),
      workKeys: pending.flatMap(({ workKey, twin }) => [workKey, twin.markedWorkKey ?? workKey]),
      anyOf: pending.flatMap((letter) => [counterpartOf(letter.twin), receiptOf(letter)]),
    });
    const contended: Pairable[] = [];
    for (const letter of pending) {
      if ([...stored.values()].some((ids) => ids.includes(receiptOf(letter)))) {
        paired.add(letter);
        continue;
      }
      const wanted = counterpartOf(letter.twin);
      const [id, before] = [...stored].find(([, ids]) => ids.includes(wanted)) ?? [];
      if (id === undefined || before === undefined) continue;
      const pair = [`paired:${letter.twin.content}`, receiptOf(letter)];
      const after = before.toSpliced(before.lastIndexOf(wanted), 1, ...pair);
      if (await store.replaceDeliveryIds(id, before, after)) {
        stored.set(id, after);
        paired.add(letter);
      } else contended.push(letter);
    }
    pending = contended;
  }
  return letters.filter((letter) => !paired.has(letter));
}

/**
 * Return a warning if the dead letter's latest failure has no twin, although an equal message was imported from the
 * other queue.
 */
export async function warnOfTwin(
  store: ImportedLetterStore,
  { id, consumer, workKey, messageKey }: LetterRecord,
): Promise<readonly string[]> {
  if (messageKey === undefined) return [];
  const [letter] = await store.listByWorkKeys(consumer, [workKey]);
  const latest = letter?.deliveryIds.find((entry) => TWIN_ENTRY.test(entry));
  const [, side = "paired", content = ""] = TWIN_ENTRY.exec(latest ?? "") ?? [];
  if (side === "paired") return [];
  const equal = await store.listDeliveryIds({
    source: consumer,
    messageKeys: [content],
    workKeys: [workKey],
    anyOf: [counterpartOf({ content, isCopy: side === "copy" }), `paired:${content}`],
  });
  if (equal.size === 0) return [];
  const other = [...equal.keys()].find((found) => found !== id);
  const where = other === undefined ? "this dead letter" : `dead letter ${other}`;
  return [
    `it may already have been replayed: equal messages were imported with and without 'copy', and this may repeat a failure of ${where}`,
  ];
}

function counterpartOf({ content, isCopy }: Pick<Twin, "content" | "isCopy">): string {
  return twinEntry({ content, isCopy: !isCopy });
}

/**
 * The entry that records that a failure has been paired, so that a retried commit does not pair it with a second twin.
 */
function receiptOf({ id }: NewDeadLetter): string {
  return `receipt:${id}`;
}
