import type { Client } from "../client/client.ts";
import { createHttpClient, type HttpClientOptions } from "../client/http-client.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import {
  createPostgresClient,
  type DatabaseClientOptions,
} from "./postgres/client/postgres-client.ts";

/** Options for connecting either directly to the database, or to the console with an API token. */
export type ClientOptions = DatabaseClientOptions | HttpClientOptions;

/**
 * A client that starts instances, sends them events and awaits their results. Call `close()` when the application stops.
 *
 * @throws {InvalidConfigError} unless exactly one of `databaseUrl` and `url` is set
 */
export function createClient(options: ClientOptions): Client {
  const { databaseUrl, url } = Object(options) as Partial<
    DatabaseClientOptions & HttpClientOptions
  >;
  if (databaseUrl && !url) return createPostgresClient(options as DatabaseClientOptions);
  if (url && !databaseUrl) return createHttpClient(options as HttpClientOptions);
  throw new InvalidConfigError(
    "createClient",
    "needs either { databaseUrl } or { url, token }, with a URL that is not empty",
  );
}
