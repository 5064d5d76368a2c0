/** Globs of test files. */
export interface FileSelection {
  readonly include: string[];
  readonly exclude: string[];
}

/**
 * Narrow globs such as `**\/*.int.test.ts` to a tier. The slow tier has the files with `.slow` before that ending, and the quick
 * tier has all others. Without a tier, as when Vitest or Playwright is started directly, every file is selected.
 */
export function selectTier(globs: string[], tier: string | undefined): FileSelection {
  const slow = globs.map((glob) => glob.replace(/\*([^*]+)$/, "*.slow$1"));
  if (tier === "slow") return { include: slow, exclude: [] };
  return { include: globs, exclude: tier === "quick" ? slow : [] };
}

/** The tier that `scripts/test.mjs` is running. */
export const TIER: string | undefined = process.env.SAGASCOPE_TEST_TIER;
