import { describe, onTestFinished } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { openPostgresBackend } from "../simulation/postgres-backend.ts";
import { pausedOrderContract } from "./paused-order.contract.ts";

describe("cancelling a paused order, on PostgreSQL", () =>
  pausedOrderContract(
    async () => {
      const backend = await openPostgresBackend();
      onTestFinished(backend.close);
      return backend;
    },
    sized(9, 90),
  ));
