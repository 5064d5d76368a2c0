/** Globs of test files. */
export interface FileSelection {
  readonly include: string[];
  readonly exclude: string[];
}

/**
 * Narrow globs such as `**\/*.int.test.ts` to a tier. The tiers `slow` and `soak` have the files with that word before the ending, and the
 * quick tier has all others. Without a tier, as when Vitest or Playwright is started directly, every file is selected.
 */
export function selectTier(globs: string[], tier: string | undefined): FileSelection {
  const named = (word: string) => globs.map((glob) => glob.replace(/\*([^*]+)$/, `*.${word}$1`));
  if (tier === undefined) return { include: globs, exclude: [] };
  if (tier === "quick") return { include: globs, exclude: named("{slow,soak}") };
  return { include: named(tier), exclude: [] };
}

/** The tier that `scripts/test.mjs` is running. */
export const TIER: string | undefined = process.env.SAGASCOPE_TEST_TIER;
