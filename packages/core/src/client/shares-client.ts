import { InvalidConfigError } from "../kernel/errors.ts";
import { ForeignSubjectError, SHARES_MAX, type Share, shareOf } from "../kernel/share.ts";
import type { Client } from "./client.ts";
import { createHttpClient, type HttpClientOptions } from "./http-client.ts";
import { wrongShareError } from "./listed-share.ts";
import { requireSubject } from "./requests.ts";
import { stoppable } from "./watching.ts";

/** The options of a client for several databases. */
export interface SharesClientOptions<Database> {
  /** One entry for each share, in order: the first is share 1. */
  readonly databases: readonly Database[];
}

/**
 * A client that calls the console's HTTP API, and needs only `fetch`. Returned data is masked, unless the token has the
 * scope `unmasked`.
 *
 * @throws {InvalidConfigError} unless both `url` and `token` are set, or each of `databases` has them
 */
export function createConsoleClient(
  options: HttpClientOptions | SharesClientOptions<HttpClientOptions>,
): Client {
  return hasDatabases(options)
    ? createSharesClient(options, createHttpClient)
    : createHttpClient(options);
}

export function hasDatabases(options: unknown): options is SharesClientOptions<unknown> {
  return Object(options).databases !== undefined;
}

/**
 * A client that passes each call to the database that owns its subject.
 *
 * @param open - creates the client of one entry, without connecting. It must refuse every call unless its database holds `listed`.
 * @throws {InvalidConfigError} if the list cannot be used
 */
export function createSharesClient<Database>(
  options: SharesClientOptions<Database>,
  open: (database: Database, listed: Share | undefined) => Client,
): Client {
  const databases = checkDatabases(options);
  const count = databases.length;
  const clients = databases.map((database, at) => {
    try {
      // The only database of a list needs no share.
      return open(database, count > 1 ? { index: at + 1, count } : undefined);
    } catch (cause) {
      if (!(cause instanceof InvalidConfigError)) throw cause;
      throw new InvalidConfigError(`databases[${at}]`, `is invalid: ${cause.message}`, { cause });
    }
  });

  /** The client that owns a subject, and a handler of its errors. */
  const ownerOf = (subject: string): [Client, (cause: unknown) => never] => {
    requireSubject(subject);
    const index = shareOf(subject, count);
    const rethrow = (cause: unknown): never => {
      if (!(cause instanceof ForeignSubjectError)) throw cause;
      throw wrongShareError({ index, count }, cause.share, cause);
    };
    return [clients[index - 1] as Client, rethrow];
  };

  const atOwner = async <Result>(
    subject: string,
    call: (client: Client) => Promise<Result>,
  ): Promise<Result> => {
    const [client, rethrow] = ownerOf(subject);
    return call(client).catch(rethrow);
  };

  return {
    start: (machine, subject, ...rest) =>
      atOwner(subject, (client) => client.start(machine, subject, ...rest)),
    send: (machine, subject, event, sending) =>
      atOwner(subject, (client) => client.send(machine, subject, event, sending)),
    cancel: (machine, subject, cancelling) =>
      atOwner(subject, (client) => client.cancel(machine, subject, cancelling)),
    undo: (machine, subject, undoing) =>
      atOwner(subject, (client) => client.undo(machine, subject, undoing)),
    get: (machine, subject) => atOwner(subject, (client) => client.get(machine, subject)),
    result: (machine, subject, waiting) =>
      atOwner(subject, (client) => client.result(machine, subject, waiting)),
    step: (machine, subject, step, waiting) =>
      atOwner(subject, (client) => client.step(machine, subject, step, waiting)),
    watch: (machine, subject, watching) =>
      stoppable(async function* (signal) {
        const [client, rethrow] = ownerOf(subject);
        try {
          yield* client.watch(machine, subject, { ...watching, signal });
        } catch (cause) {
          rethrow(cause);
        }
      }, watching?.signal),
    wake: (machine, subject, hint) =>
      atOwner(subject, (client) => client.wake(machine, subject, hint)),
    close: async () => void (await Promise.all(clients.map((client) => client.close()))),
  };
}

function checkDatabases<Database>(options: SharesClientOptions<Database>): readonly Database[] {
  const { databases } = options;
  if (!Array.isArray(databases) || databases.length < 1 || databases.length > SHARES_MAX)
    throw new InvalidConfigError("databases", `must be a list of 1 to ${SHARES_MAX} databases`);
  const other = ["databaseUrl", "url", "worker"].find((name) => Object(options)[name]);
  if (other !== undefined)
    throw new InvalidConfigError("databases", `cannot be combined with '${other}'`);
  return [...databases];
}
