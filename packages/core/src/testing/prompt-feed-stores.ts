import type { FeedSource, FeedStores } from "../feeds/feed-stores.ts";
import type { FeedLeaseSettings } from "../stores/postgres/feeds/postgres-feed-leases.ts";
import { postgresFeedSource } from "../stores/postgres/feeds/postgres-feed-source.ts";
import { postgresFeedStores } from "../stores/postgres/feeds/postgres-feed-stores.ts";
import type { SqlPool } from "../stores/postgres/sql.ts";
import { eventually } from "./eventually.ts";

/** PostgreSQL feed stores in which one `advance` numbers every committed event, whatever other tests do on the server. */
export function promptFeedStores(pool: SqlPool, settings: FeedLeaseSettings): FeedStores {
  return {
    ...postgresFeedStores(pool, settings),
    source: unblocked(postgresFeedSource(pool, { patienceMs: 0 })),
  };
}

/**
 * A source whose `advance` waits instead of returning `blocked`. Any transaction in the database blocks a new stream until it ends,
 * including the one in which a pool sends its notifications just after `publishEvents` has returned.
 */
export function unblocked(source: FeedSource): FeedSource {
  return {
    ...source,
    advance: (topic) =>
      eventually(`the transactions that block topic '${topic}' to end`, async () => {
        const stream = await source.advance(topic);
        return stream.state !== "blocked" && stream;
      }),
  };
}
