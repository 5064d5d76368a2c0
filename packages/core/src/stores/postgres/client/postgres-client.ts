import type { Client } from "../../../client/client.ts";
import type { SagaReading } from "../../../client/client-store.ts";
import { handingStartsOver } from "../../../client/local-worker.ts";
import { notifiedSettling, type Subscribe } from "../../../client/notified-settling.ts";
import { sampleProgress } from "../../../client/sample-progress.ts";
import { createStoreClient, requireAwaitedKey } from "../../../client/store-client.ts";
import { changesOf, type ProgressSample } from "../../../client/watching.ts";
import { maskKeptErrors } from "../../../instances/actors/error-masks.ts";
import { silentLogger } from "../../../kernel/logger.ts";
import type { Share } from "../../../kernel/share.ts";
import type { DatabasePassword } from "../../../ports/database-password.ts";
import type { HandOver } from "../../../ports/hand-over.ts";
import { openCheckedPool } from "../connections/open-pool.ts";
import { PLANS_BY_KEY } from "../engine-pools.ts";
import { listenOn } from "../listen-on.ts";
import { fromPgPrepared, type Sql } from "../sql.ts";
import { CHANGE_CHANNEL } from "../workers/channels.ts";
import { checkingSchema } from "./checking-schema.ts";
import { postgresClientStore } from "./postgres-client-store.ts";

const APPLICATION = "sagascope-client";

/** Connection settings for the database client. */
export interface DatabaseClientOptions {
  /** The URL of the PostgreSQL database that the workers use. */
  readonly databaseUrl: string;
  /**
   * Used for notifications if `databaseUrl` points to a pooler in transaction mode. Without it, `result` polls every
   * second.
   */
  readonly directDatabaseUrl?: string;
  /** The database's password, or a function that returns it for each new connection. */
  readonly password?: DatabasePassword | undefined;
}

/** A {@link Client} with its own connections, which it opens when it first needs them. */
export function createPostgresClient(
  { databaseUrl, directDatabaseUrl, password }: DatabaseClientOptions,
  handOver?: HandOver,
  listed?: Share,
): Client {
  const pool = openCheckedPool(databaseUrl, {
    name: APPLICATION,
    max: 6,
    settings: PLANS_BY_KEY,
    password,
  });
  let closing: Promise<void> | undefined;
  const sql = fromPgPrepared(pool);
  const store = checkingSchema(postgresClientStore(sql, listed), sql, databaseUrl);
  const client = createStoreClient(
    handOver ? handingStartsOver(store, () => (closing ? undefined : handOver.takeStart)) : store,
    notifiedSettling(store, instanceChanges(directDatabaseUrl ?? databaseUrl, password), handOver),
  );
  return { ...client, close: () => (closing ??= client.close().then(() => pool.end())) };
}

/** A {@link Client} on connections that the caller owns. */
export function clientOn(sql: Sql, subscribe: Subscribe): Client {
  const store = postgresClientStore(sql);
  return createStoreClient(store, notifiedSettling(store, subscribe));
}

/** Like {@link clientOn}, but masks the errors stored in snapshots, for callers who may see only masked data. */
export function displayClientOn(sql: Sql, subscribe: Subscribe): Client {
  const plain = postgresClientStore(sql);
  const store: typeof plain = {
    ...plain,
    read: async (keys) =>
      (await plain.read(keys)).map(({ instance, ...reading }) => ({
        ...reading,
        instance: instance && masked(instance),
      })),
    async readState(key) {
      const state = await plain.readState(key);
      return state && { ...state, instance: masked(state.instance) };
    },
  };
  return createStoreClient(store, notifiedSettling(store, subscribe));
}

/**
 * Checks a machine and a subject, and returns the changes of their instance with its life.
 *
 * @param life - that of the caller's last sample, if it continues an earlier watch
 */
export type FollowProgress = (
  machineId: string,
  subject: string,
  life: string | undefined,
) => Promise<(signal: AbortSignal) => AsyncGenerator<ProgressSample, void>>;

/** What a console needs to serve `Client.watch`, on connections that it owns. */
export function followProgressOn(sql: Sql, subscribe: Subscribe): FollowProgress {
  const store = postgresClientStore(sql);
  const settling = notifiedSettling(store, subscribe);
  return async (machineId, subject, life) => {
    const key = await requireAwaitedKey(store, machineId, subject);
    return (signal) => changesOf(sampleProgress(settling, key, signal, life));
  };
}

function masked(instance: SagaReading["instance"]): SagaReading["instance"] {
  return { ...instance, snapshot: maskKeptErrors(instance.snapshot) };
}

function instanceChanges(
  connectionString: string,
  password: DatabasePassword | undefined,
): Subscribe {
  return (onChange) =>
    listenOn({
      connectionString,
      password,
      channels: [CHANGE_CHANNEL],
      logger: silentLogger,
      name: APPLICATION,
      onListening: () => onChange(),
      onNotification: ({ payload = "" }) => onChange(namesIn(payload)),
    });
}

/**
 * The instances that a change notification names, or undefined if any instance may have changed. That includes a new
 * dead letter, whose notification does not name its instance.
 */
function namesIn(payload: string): readonly string[] | undefined {
  try {
    const { i = [], more, d } = JSON.parse(payload) as { i?: string[]; more?: 1; d?: 1 };
    return more || d ? undefined : i;
  } catch {
    return undefined;
  }
}
