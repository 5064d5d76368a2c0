/**
 * The end of a queue that reports only its length. A reader that has taken as many further messages as the queue held has passed
 * it, even if the queue is never empty. Each later length is tried too, because other consumers may take some.
 *
 * @param length - the queue's current length; infinite if it is unknown
 * @param taken - how many messages the reader has taken in all
 * @param notePosition - see `EndCheck`
 * @returns whether the end at the first call is passed
 */
export type CountedEnd = (
  length: number,
  taken: number,
  notePosition?: (position: number) => void,
) => boolean;

export function createCountedEnd(): CountedEnd {
  let end = Infinity;
  return (length, taken, notePosition) => {
    end = Math.min(end, taken + length);
    if (taken >= end) return true;
    notePosition?.(Number.isFinite(end) ? end - taken : taken);
    return false;
  };
}
