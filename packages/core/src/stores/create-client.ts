import type { Client } from "../client/client.ts";
import { createHttpClient, type HttpClientOptions } from "../client/http-client.ts";
import {
  createSharesClient,
  hasDatabases,
  type SharesClientOptions,
} from "../client/shares-client.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import type { Share } from "../kernel/share.ts";
import { HAND_OVER, type HandOver } from "../ports/hand-over.ts";
import {
  createPostgresClient,
  type DatabaseClientOptions,
} from "./postgres/client/postgres-client.ts";

/** Options for connecting either directly to the database, or to the console with an API token. */
export type ClientOptions = DatabaseClientOptions | HttpClientOptions;

interface WorkerClientOptions {
  /**
   * A worker from `startWorker`. The client uses that worker's database, and exchanges starts and results with it in
   * memory where it can.
   */
  readonly worker: { readonly stopped: Promise<void> };
}

type OneClientOptions = ClientOptions | WorkerClientOptions;

/**
 * A client that starts instances, sends them events and awaits their results. Call `close()` when the application stops.
 *
 * With `databases`, each call goes to the share that owns its subject. An entry is a database's URL, or the options of one client.
 *
 * @throws {InvalidConfigError} unless exactly one of `databaseUrl`, `url`, `worker` and `databases` is set
 */
export function createClient(
  options: OneClientOptions | SharesClientOptions<string | OneClientOptions>,
): Client {
  if (!hasDatabases(options)) return createOneClient(options);
  return createSharesClient(options, (database, listed) => {
    if (typeof database !== "string") return createOneClient(database, listed);
    if (/^https?:/i.test(database))
      throw new InvalidConfigError("url", "of a console needs a token: write { url, token }");
    return createOneClient({ databaseUrl: database }, listed);
  });
}

function createOneClient(options: OneClientOptions, listed?: Share): Client {
  const { databaseUrl, url, worker } = Object(options) as Partial<
    DatabaseClientOptions & HttpClientOptions & WorkerClientOptions
  >;
  const handOver = (Object(worker) as { readonly [HAND_OVER]?: HandOver })[HAND_OVER];
  // A `databaseUrl` that differs may name another database, so nothing is handed over then.
  if (handOver && !url && (!databaseUrl || databaseUrl === handOver.databaseUrl))
    return createPostgresClient(handOver, handOver, listed);
  if (databaseUrl && !url)
    return createPostgresClient(options as DatabaseClientOptions, undefined, listed);
  if (url && !databaseUrl) return createHttpClient(options as HttpClientOptions, listed);
  if (worker !== undefined && !handOver)
    throw new InvalidConfigError("worker", "must be the result of `await startWorker(…)`");
  throw new InvalidConfigError(
    "createClient",
    "needs either { databaseUrl } or { url, token }, with a URL that is not empty",
  );
}
