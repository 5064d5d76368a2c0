import { IS_SOAK } from "../../packages/core/src/testing/fixtures/soak.ts";
import { LEFT_TO_SOAK } from "./tier-lists.ts";

/** Globs of test files. */
export interface FileSelection {
  readonly include: string[];
  readonly exclude: string[];
}

/**
 * Narrow globs such as `**\/*.int.test.ts` to a tier. The slow tier has the files with `.slow` or `.soak` before that ending and those
 * in `moved`, and the quick tier has all others. Without a tier, as when Vitest or Playwright is started directly, every file is selected.
 */
export function selectTier(
  globs: string[],
  tier: string | undefined,
  moved: readonly string[] = [],
): FileSelection {
  const slow = [...globs.map((glob) => glob.replace(/\*([^*]+)$/, "*.{slow,soak}$1")), ...moved];
  if (tier === "slow") return { include: slow, exclude: [] };
  return { include: globs, exclude: tier === "quick" ? slow : [] };
}

/** The tier that `scripts/test.mjs` is running. */
export const TIER: string | undefined = process.env.SAGASCOPE_TEST_TIER;

/** Whether this is a tier of a CI run, which has a time budget. */
export const IS_BUDGETED: boolean = TIER !== undefined && Boolean(process.env.CI) && !IS_SOAK;

/** Globs of the files that this run leaves to the soak. */
export const FOR_THE_SOAK: readonly string[] = [
  ...(IS_SOAK ? [] : ["**/*.soak.*"]),
  ...(IS_BUDGETED ? LEFT_TO_SOAK : []),
];
