import { describe, expect, it } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { familyContract } from "./families/family.contract.ts";
import { buildFamilyScenario } from "./families/family-scenario.ts";
import { recordingOperator } from "./families/operators.ts";
import { simulateAnyOperator, simulateBothForms } from "./families/simulate-families.ts";
import { listSituations } from "./families/situations.ts";
import { openMemoryBackend } from "./memory-backend.ts";

describe("random families in memory", () => {
  familyContract({ scenarios: sized(10, 2_000), families: 1 }, openMemoryBackend);

  it.each([
    ["a late refund follows a late charge that was undone by hand", 1_651],
    ["the key of a second refund expires after the first has succeeded late", 1_295],
    ["an answer overtakes a resume while its charge is queued", 1_798_749_632],
    ["an answer is passed on to another step than the operator checked", 1_798_750_161],
    [
      "the abandoned pivot of a pivot child took effect, and the advice is to keep it",
      1_798_765_823,
    ],
    ["an operator has chosen to keep the abandoned pivot of a pivot child", 1_798_766_411],
    ["a late success crosses a resolution without an answer", 1_798_815_843],
    ["a replay's refund lands after that of the restarted saga", 1_798_817_543],
    ["no answer is true of a child, so its dead letter is resolved without one", 1_798_817_565],
    ["no answer is true of a child, so its compensation is skipped without one", 1_798_878_780],
    ["a machine's resume completes its saga on a stored result", 1_798_877_522],
    ["a machine's resume fails its saga again at a lookup, without a request", 1_798_964_482],
  ])("the books and the advice are right if %s", async (_, seed) => {
    const scenario = buildFamilyScenario(seed, 1, { forgetsKeys: true });
    expect((await simulateAnyOperator(scenario, await openMemoryBackend())).violations).toEqual([]);
  });

  it.each([
    ["a replay that warned of it", 1_798_878_400],
    ["a restart that has paused at the expired key", 1_798_877_168],
  ])("reports a queued refund that outlasts %s, and the saga settles", async (_, seed) => {
    const scenario = buildFamilyScenario(seed, 1, { forgetsKeys: true });
    expect((await simulateAnyOperator(scenario, await openMemoryBackend())).violations).toEqual([]);
  });

  it("the books and the advice are right if operators also undo steps by hand", async () => {
    const first = Number(process.env.SAGASCOPE_TEST_SEED ?? 1);
    const occurred: string[] = [];
    for (let seed = first; seed < first + sized(3, 300); seed += 1) {
      const scenario = buildFamilyScenario(seed, 1);
      const run = await simulateAnyOperator(scenario, await openMemoryBackend(), recordingOperator);
      expect.soft(run.violations, `seed ${seed}`).toEqual([]);
      occurred.push(...listSituations(run));
    }
    const required = ["record at the root", ...sized([], ["record below"])];
    expect(required.filter((one) => !occurred.includes(one))).toEqual([]);
  }, 3_600_000);

  it("allows an assumed effect in a child whose retry a failed sibling has cancelled", async () => {
    const run = await simulateBothForms(buildFamilyScenario(1_798_797_020, 1), openMemoryBackend);
    expect(run.violations).toEqual([]);
  });
});
