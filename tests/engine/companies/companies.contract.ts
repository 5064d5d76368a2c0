import { env, stderr } from "node:process";
import { expect, it } from "vitest";
import { describeHearing } from "./describe.ts";
import { ENDING_KINDS } from "./endings.ts";
import { generateCompany } from "./generate.ts";
import type { Hearing } from "./hearing.ts";
import { tryCompany } from "./trial.ts";

const UNKNOWN_SHARE_MAX = 0.02;
const TIMEOUT_PER_COMPANY_MS = 120_000;

/** The seeds of `SAGASCOPE_TEST_COMPANY_SEEDS`, such as `17`, `1-200` or `3,8-10`. */
function findChosenSeeds(): number[] | undefined {
  return env.SAGASCOPE_TEST_COMPANY_SEEDS?.split(",").flatMap((range) => {
    const [first = 1, last = first] = range.split("-").map(Number);
    return Array.from({ length: last - first + 1 }, (_, at) => first + at);
  });
}

/** Judge the diagnosis on the companies of these seeds, unless the environment chooses others. */
export function companiesContract(usual: readonly number[]): void {
  const seeds = findChosenSeeds() ?? usual;
  it(
    "tells the truth about every order of generated companies",
    async () => {
      const hearings: Hearing[] = [];
      for (const seed of seeds) {
        const heard = await tryCompany(generateCompany(seed));
        hearings.push(...heard);
        // A long run may be stopped before it ends.
        for (const one of heard.filter(isWrong)) stderr.write(`${describeHearing(one)}\n`);
      }
      stderr.write(`${summarize(hearings)}\n`);
      expect(examplesOf(hearings).map(describeHearing).join("\n"), summarize(hearings)).toBe("");
      if (seeds === usual)
        expect(hearings.flatMap(situationsOf)).toEqual(expect.arrayContaining(SITUATIONS));
      const unknown = hearings.filter(({ exemption }) => exemption === "unknown");
      expect(unknown.length).toBeLessThanOrEqual(UNKNOWN_SHARE_MAX * countOrders(hearings));
    },
    seeds.length * TIMEOUT_PER_COMPANY_MS,
  );
}

/** What must occur around the end of some order, so that no rule for endings passes vacuously. */
const SITUATIONS = [
  ...ENDING_KINDS,
  "dead call",
  "cancelled retry",
  "late payment",
  "left waiting",
];

function situationsOf({ ending }: Hearing): string[] {
  if (ending === undefined) return [];
  const { kind, isSaga, payment, waiting } = ending;
  return [
    kind,
    ...(kind === "withdrawn" ? [isSaga ? "cancelled retry" : "dead call"] : []),
    ...(payment ? ["late payment"] : []),
    ...(waiting.length > 0 ? ["left waiting"] : []),
  ];
}

const isWrong = ({ findings }: Hearing): boolean => findings.length > 0;
const countOrders = (hearings: readonly Hearing[]): number =>
  hearings.filter(({ round }) => round === 0).length;

/** The first hearing that breaks each rule. */
function examplesOf(hearings: readonly Hearing[]): Hearing[] {
  const rules = new Set(hearings.flatMap(({ findings }) => findings.map(({ rule }) => rule)));
  const firsts = [...rules].flatMap(
    (rule) => hearings.find(({ findings }) => findings.some((one) => one.rule === rule)) ?? [],
  );
  return [...new Set(firsts)];
}

function summarize(hearings: readonly Hearing[]): string {
  const seedsBy = new Map<string, number[]>();
  for (const { findings, exemption, company } of hearings) {
    const labels = findings.map(({ rule }) => `wrong: ${rule}`);
    for (const label of new Set(exemption ? [...labels, `exempt: ${exemption}`] : labels))
      seedsBy.set(label, [...(seedsBy.get(label) ?? []), company.seed]);
  }
  return [
    `${countOrders(hearings)} orders, ${hearings.length} answers, ${hearings.filter(isWrong).length} wrong`,
    ...[...seedsBy].map(
      ([label, seeds]) => `${seeds.length} ${label} (seeds ${[...new Set(seeds)].slice(0, 5)})`,
    ),
  ].join("\n  ");
}
