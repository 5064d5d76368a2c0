import { describe } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { openPostgresBackend } from "../simulation/postgres-backend.ts";
import { actionOrderContract } from "./action-order.contract.ts";

describe("the order of actions, on PostgreSQL", () =>
  actionOrderContract(openPostgresBackend, sized(3, 60)));
