/** The seeds that CI judges. `generate.test.ts` checks that together they have every feature and every kind of fault. */
export const SAMPLE_SEEDS: readonly number[] = [4, 11, 48, 62, 208];
