import { lastSeqOf, type SkeletonPage } from "@/lib/conversation-skeleton.ts";

/**
 * Loads a conversation's skeleton (the envelope fields needed for drawing) incrementally. Later reads fetch only new
 * envelopes.
 */
export interface SkeletonReader {
  /**
   * Returns all pages.
   *
   * @param recorded - the known minimum number of envelopes; nothing is fetched if that many are already loaded
   */
  read(recorded?: number): Promise<readonly SkeletonPage[]>;
}

/** @param fetchPage - fetches the page after a sequence number */
export function createSkeletonReader(
  fetchPage: (after: string) => Promise<SkeletonPage>,
): SkeletonReader {
  let pages: readonly SkeletonPage[] = [];
  let queue: Promise<unknown> = Promise.resolve();

  async function readRemaining(from: readonly SkeletonPage[]): Promise<readonly SkeletonPage[]> {
    const all = [...from];
    for (;;) {
      const page = await fetchPage(lastOf(all));
      if (page.ids.length > 0) all.push(page);
      if (!page.more) return all;
    }
  }

  async function readUntil(recorded = 0): Promise<readonly SkeletonPage[]> {
    if (recorded > 0 && countOf(pages) >= recorded) return pages;
    const had = pages;
    pages = await readRemaining(had);
    // If envelopes are still missing, one was committed late with a sequence number below those already read. Only a
    // full reread finds it.
    if (had.length > 0 && countOf(pages) < recorded) pages = await readRemaining([]);
    return pages;
  }

  return {
    read(recorded) {
      const asked = queue.then(() => readUntil(recorded));
      queue = asked.catch(() => undefined);
      return asked;
    },
  };
}

function lastOf(pages: readonly SkeletonPage[]): string {
  const last = pages.at(-1);
  return last ? lastSeqOf(last) : "0";
}

function countOf(pages: readonly SkeletonPage[]): number {
  return pages.reduce((sum, { ids }) => sum + ids.length, 0);
}
