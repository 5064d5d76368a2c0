import { afterEach, describe, expect, it } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { familyContract } from "./families/family.contract.ts";
import { buildFamilyScenario } from "./families/family-scenario.ts";
import { simulateFailedFirstSteps } from "./families/simulate-families.ts";
import { listSituations } from "./families/situations.ts";
import { openPostgresBackend } from "./postgres-backend.ts";
import { simulationContract } from "./simulation.contract.ts";
import type { Backend } from "./worker.ts";

describe("random sagas on PostgreSQL", () => {
  let close: (() => Promise<void>) | undefined;
  afterEach(() => close?.());

  const openBackend = async (): Promise<Backend> => {
    await close?.();
    const backend = await openPostgresBackend();
    close = () => {
      close = undefined;
      return backend.close();
    };
    return backend;
  };

  simulationContract({ scenarios: sized(1, 2), orders: sized(30, 200) }, openBackend);
  const sample = { seed: 6 };
  familyContract({ scenarios: sized(1, 5), families: sized(3, 10), sample }, openBackend);

  // A random run differs each time, because the providers' faults depend on keys with this database's tag.
  it("a machine's resume runs its failed saga again, and a stale action is safe", async () => {
    const run = await simulateFailedFirstSteps(buildFamilyScenario(67, 1), await openBackend());
    expect(run.violations).toEqual([]);
    expect(listSituations(run)).toEqual(
      expect.arrayContaining(["machine resumed", "stale action"]),
    );
  }, 600_000);
});
