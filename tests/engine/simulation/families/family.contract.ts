import { env, stderr } from "node:process";
import { expect, it } from "vitest";
import type { Share } from "../../../../packages/core/src/kernel/share.ts";
import { SLICE, sized } from "../../../../packages/core/src/testing/fixtures/soak.ts";
import { withPriorities } from "../priorities.ts";
import type { Backend } from "../worker.ts";
import { buildFamilyScenario } from "./family-scenario.ts";
import type { FamilyRun } from "./operate.ts";
import { simulateAnyOperator, simulateBothForms } from "./simulate-families.ts";
import {
  listSituations,
  OF_ANY_OPERATOR,
  OF_BOTH_FORMS,
  RARE,
  RARE_FAMILIES_MIN,
} from "./situations.ts";

interface Size {
  readonly scenarios: number;
  readonly families: number;
  readonly hasShares?: boolean;
  /** The seed to start from, except in the soak tier. */
  readonly sample?: { readonly seed: number };
}

/**
 * Test random families of sagas against the providers' books. `SAGASCOPE_TEST_FAMILY_SEEDS`, such as `1-2000` or `17`,
 * chooses the scenarios.
 */
export function familyContract(
  { scenarios, families, sample, hasShares }: Size,
  openBackend: () => Promise<Backend>,
): void {
  // Every second scenario runs in a share, where a child's subject is not always the key of its call.
  const shareOfSeed = (seed: number): Share | undefined =>
    hasShares && seed % 2 === 0 ? { index: 2, count: 4 } : undefined;
  const open = async (seed: number) => ({ ...(await openBackend()), share: shareOfSeed(seed) });
  // The seed of a sample was chosen for families from `sagaBuilder`.
  const mixesBuilders = sample === undefined;
  const chosen = env.SAGASCOPE_TEST_FAMILY_SEEDS?.split("-").map(Number);
  const start = Number(env.SAGASCOPE_TEST_SEED ?? sized(sample?.seed ?? 1, Date.now()));
  const startOf = (slice: number): number => start + Math.floor((slice * scenarios) / SLICE.count);
  const [first = start, last = first] = chosen ?? [
    startOf(SLICE.index),
    startOf(SLICE.index + 1) - 1,
  ];
  // Fresh seeds can miss a required situation by chance, so the soak draws further scenarios until it occurs.
  const lastExtra = chosen ? last : last + sized(0, 2 * scenarios);
  const check =
    (required: readonly string[], simulate: (seed: number) => Promise<FamilyRun>) => async () => {
      const occurred = new Set<string>();
      const violations: string[] = [];
      const listMissing = () => required.filter((situation) => !occurred.has(situation));
      for (let seed = first; seed <= (listMissing().length > 0 ? lastExtra : last); seed += 1) {
        const run = await simulate(seed);
        for (const violation of run.violations) {
          violations.push(`seed ${seed}: ${violation}`);
          stderr.write(`${violations.at(-1)}\n`); // a long run may be stopped before it ends
        }
        for (const situation of listSituations(run)) occurred.add(situation);
      }
      expect(violations).toEqual([]);
      expect(listMissing()).toEqual([]);
    };
  const isLarge = (last - first + 1) * families >= 30;
  // The last slice draws further scenarios until the rare situations have occurred too.
  const drawn = SLICE.index === SLICE.count - 1 ? (last - first + 1) * SLICE.count : 0;
  const rare = drawn * families >= RARE_FAMILIES_MIN ? RARE : [];
  const timeoutMs = sized(600_000, 3_600_000) + (last - first) * families * 5_000;

  it(
    "no action that a dry run allows doubles or hides an effect, and following the advice settles every saga",
    check(isLarge ? [...OF_ANY_OPERATOR, ...rare] : [], async (seed) =>
      simulateAnyOperator(
        withPriorities(
          buildFamilyScenario(seed, families, {
            forgetsKeys: true,
            mixesBuilders,
            share: shareOfSeed(seed),
          }),
        ),
        await open(seed),
      ),
    ),
    timeoutMs,
  );
  it(
    "moving steps into children changes nothing in the providers' books",
    check(isLarge ? OF_BOTH_FORMS : [], (seed) =>
      simulateBothForms(buildFamilyScenario(seed, families, { share: shareOfSeed(seed) }), () =>
        open(seed),
      ),
    ),
    timeoutMs,
  );
}
