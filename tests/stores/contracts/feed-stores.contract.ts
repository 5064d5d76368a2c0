import type { FeedContractOptions } from "../../../packages/core/src/testing/fixtures/stores/feed-contract-stores.ts";
import { feedCursorsContract } from "./feed-cursors.contract.ts";
import { feedLeasesContract } from "./feed-leases.contract.ts";
import { feedSourceContract } from "./feed-source.contract.ts";

/** The contracts of all feed store ports. Call it inside a `describe` named after the implementation. */
export function feedStoresContract(options: FeedContractOptions): void {
  feedSourceContract(options);
  feedCursorsContract(options);
  feedLeasesContract(options);
}
