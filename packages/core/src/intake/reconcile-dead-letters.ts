import type { KeptState } from "../brokers/dead-letter-queue.ts";
import { watchDestination } from "../kernel/destination-outage.ts";
import type { Logger } from "../kernel/logger.ts";
import { sleep } from "../kernel/wait.ts";
import type { ImportedLetter, LetterClosure } from "../ports/imported-letter-store.ts";
import { findStoredMessage, type KeyedSource } from "./message-keys.ts";

const PAGE = 200;
/**
 * The minimum pause between scans. After a slow scan the pause is longer, so that scanning takes at most 5% of the
 * time.
 */
const PAUSE_MS = 2_000;
const PAUSE_PER_SCAN_MS = 19;
const PAUSE_MAX_MS = 300_000;

const REASONS = {
  retried: "another tool retried it; the dead letter reopens if it fails again",
  removed: "it is no longer in its queue, and there is no record of a retry",
} as const;

/**
 * Resolve a source's dead letters whose messages another tool has retried or removed, until the signal is aborted.
 * Never rejects. It checks every open dead letter, so it also finds changes made while no worker ran.
 */
export async function reconcileDeadLetters(
  source: KeyedSource,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  if (source.queue.findStates === undefined) return;
  const outage = watchDestination(logger, "the check for retried dead letters", {
    source: source.name,
  });
  while (!signal.aborted) {
    let pauseMs = PAUSE_MS;
    try {
      const startedMs = performance.now();
      await reconcileOnce(source, signal);
      outage.worked();
      pauseMs = Math.max(PAUSE_MS, (performance.now() - startedMs) * PAUSE_PER_SCAN_MS);
    } catch (error) {
      if (!signal.aborted) outage.failed(error);
    }
    await sleep(Math.min(pauseMs, PAUSE_MAX_MS), { signal });
  }
}

/**
 * Check all open dead letters once. Dead letters are read before their messages' states, so if a message fails again in
 * between, its occurrence count no longer matches and its dead letter stays open.
 */
async function reconcileOnce(
  { name, queue, keys, store }: KeyedSource,
  signal: AbortSignal,
): Promise<void> {
  for (let afterId: string | undefined = ""; afterId !== undefined && !signal.aborted; ) {
    const page = await store.listOpen({ source: name, afterId, limit: PAGE });
    const own = page.flatMap((letter) => {
      const stored = findStoredMessage(keys, letter);
      // Skip messages from other queues: the source may have been reconfigured since the dead letter was imported.
      const isOwn = stored?.origin.broker === queue.kind && stored.origin.from === queue.name;
      return isOwn ? [{ letter, message: stored.message }] : [];
    });
    const states =
      own.length === 0 ? [] : await queue.findStates?.(own.map(({ message }) => message));
    const closures = own.flatMap(({ letter }, at) => closureOf(letter, states?.[at]));
    if (closures.length > 0) await store.close(closures);
    afterId = page[PAGE - 1]?.id;
  }
}

function closureOf(letter: ImportedLetter, state: KeptState | undefined): readonly LetterClosure[] {
  if (state !== "retried" && state !== "removed") return [];
  const { id, subject, occurrences, consumer } = letter;
  const resolution = `${state} elsewhere`;
  const audit = {
    actor: "sagascope",
    action: "resolve",
    target: `dead letter ${id}`,
    reason: REASONS[state],
    outcome: resolution,
    detail: { source: consumer, subject, occurrences },
  };
  return [{ letterId: id, occurrences, resolution, audit }];
}
