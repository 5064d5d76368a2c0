import { afterAll, beforeAll, describe } from "vitest";
import { openPostgresFeedContract } from "../../../packages/core/src/testing/fixtures/stores/postgres-feed-contract.ts";
import { feedStoresContract } from "../contracts/feed-stores.contract.ts";

describe("postgresFeedStores", () => {
  let contract: Awaited<ReturnType<typeof openPostgresFeedContract>>;
  beforeAll(async () => {
    contract = await openPostgresFeedContract();
  });
  afterAll(() => contract.close());

  feedStoresContract({ makeStores: () => contract.makeStores() });
});
