import type { TopicLayout } from "../topic-layout.ts";

/** The database that a URL or a client's options select, for a layout. It is empty if a client does not show it. */
export function databaseOf(connection: {
  readonly url?: string | undefined;
  readonly client?: object | undefined;
}): Pick<TopicLayout, "database"> {
  const { options } = (connection.client ?? {}) as {
    readonly options?: { readonly database?: unknown; readonly db?: unknown };
  };
  const { url = "" } = connection;
  const inUrl = URL.canParse(url) ? new URL(url).pathname.slice(1) || 0 : undefined;
  const database = String(options === undefined ? inUrl : (options.database ?? options.db ?? 0));
  return /^\d+$/.test(database) ? { database: Number(database) } : {};
}
