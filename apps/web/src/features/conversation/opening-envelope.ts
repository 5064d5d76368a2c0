import type { SkeletonPage } from "@/lib/conversation-skeleton.ts";

/**
 * The id of the envelope that a conversation opens on: that of its oldest open dead letter. Without one, it opens on the whole chain.
 *
 * @param letters - oldest first
 */
export function openingEnvelopeOf(
  pages: readonly SkeletonPage[],
  letters: readonly { readonly envelopeId: string | null }[],
): string | undefined {
  const ids = pages.flatMap((page) => page.ids);
  const outside = pages.flatMap(({ outsideCauses = [] }) => outsideCauses.map(({ id }) => id));
  const recorded = new Set<string | null>([...ids, ...outside]);
  return letters.find(({ envelopeId }) => recorded.has(envelopeId))?.envelopeId ?? undefined;
}
