import type { TopicLayout } from "../topic-layout.ts";
import type { RedisClient } from "./redis-connection.ts";

/** The layout of some streams, given the keys that are sent to the client. */
export type RedisLayoutOf = (keys: readonly string[]) => TopicLayout;

/** Describes streams with what a URL or a client's options add: the database, and the `keyPrefix` of `ioredis`. */
export function redisLayout(connection: {
  readonly url?: string | undefined;
  readonly client?: RedisClient | undefined;
}): RedisLayoutOf {
  const { url = "", client = {} } = connection;
  const { options } = client as {
    readonly options?: { readonly database?: unknown; readonly db?: unknown; keyPrefix?: unknown };
  };
  const inUrl = URL.canParse(url) ? new URL(url).pathname.slice(1) || 0 : undefined;
  const database = String(options === undefined ? inUrl : (options.database ?? options.db ?? 0));
  const clientPrefix = "call" in client ? String(options?.keyPrefix ?? "") : "";
  return (keys) => ({
    protocol: "redis",
    addresses: keys.map((key) => `${clientPrefix}${key}`),
    ...(/^\d+$/.test(database) && { database: Number(database) }),
    ...(clientPrefix !== "" && { clientPrefix }),
  });
}
