import { afterEach, describe } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { familyContract } from "./families/family.contract.ts";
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
  const sample = { seed: 6, situations: ["machine resumed", "stale action"] };
  familyContract({ scenarios: sized(1, 5), families: sized(3, 10), sample }, openBackend);
});
