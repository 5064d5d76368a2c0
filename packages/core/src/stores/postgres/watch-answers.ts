import type { Socket } from "node:net";
import pg from "pg";
import type { DatabasePassword } from "../../ports/database-password.ts";
import { ConfiguredClient } from "./connections/configured-client.ts";
import { PasswordFunctionError } from "./connections/password.ts";

/** The server is probed after a statement has had no response for this long. */
const QUIET_MS = 10_000;
/** The server counts as unreachable if it does not answer the probe within this time. */
const PROBE_MS = 5_000;
const CHECKS_PER_QUIET_PERIOD = 5;

/** If a session's state cannot be determined, the statement is abandoned after this many quiet periods. */
const UNKNOWN_QUIET_PERIODS = 6;

/**
 * Lists the database's sessions. A session that is waiting for its client does not count as working, because the rest
 * of the request, or the response, was lost.
 */
const LIST_SESSIONS = `
  SELECT pid, application_name AS name, pid = pg_backend_pid() AS "isProbe",
         state NOT LIKE 'idle%' AND coalesce(wait_event, '') NOT IN ('ClientRead', 'ClientWrite') AS "isWorking"
  FROM pg_stat_activity WHERE datname = current_database()`;

interface Session {
  readonly pid: number;
  readonly name: string;
  readonly isProbe: boolean;
  readonly isWorking: boolean | null;
}

type Verdict = "working" | "lost" | "unknown";

/** The timeouts for detecting an unresponsive server. */
export interface AnswerPatience {
  readonly quietMs?: number;
  readonly probeMs?: number;
}

/** A connection's state at the last check. */
interface ConnectionState {
  /** Bytes sent when the server last reported ReadyForQuery. */
  answeredBytes: number;
  sentBytes: number;
  receivedBytes: number;
  sinceMs: number;
}

/** A pool client, with the members that the driver's types omit. */
type Client = pg.PoolClient & {
  readonly connection: pg.Connection;
  readonly processID: number;
  readonly pooledName?: string;
};

/**
 * Destroy connections whose network drops packets, so that their statements fail as in any outage instead of hanging
 * forever. There is no statement time limit, because maintenance may take many minutes. After `quietMs` without a
 * response, a second connection asks the server whether the statement is still running. The silent connection is
 * destroyed only if the server is unreachable or is not running the statement.
 *
 * @returns a function that stops watching
 */
export function watchAnswers(
  pool: pg.Pool,
  connectionString: string,
  { quietMs = QUIET_MS, probeMs = PROBE_MS }: AnswerPatience = {},
): () => void {
  const watched = new Map<Client, ConnectionState>();
  let isProbing = false;

  pool.on("connect", (connected) => {
    const client = connected as Client;
    const { bytesWritten, bytesRead } = socketOf(client);
    const seen: ConnectionState = {
      answeredBytes: bytesWritten,
      sentBytes: bytesWritten,
      receivedBytes: bytesRead,
      sinceMs: performance.now(),
    };
    watched.set(client, seen);
    // Prepended so that it runs before the driver's listener, which sends the next statement immediately.
    client.connection.prependListener("readyForQuery", () => {
      seen.answeredBytes = socketOf(client).bytesWritten;
    });
  });
  pool.on("remove", (client) => void watched.delete(client as Client));

  const check = (): void => {
    if (pool.ended) return void clearInterval(timer);
    const nowMs = performance.now();
    const quiet = [...watched].filter(([client, seen]) => isQuiet(client, seen, nowMs, quietMs));
    if (quiet.length > 0 && !isProbing) void probe(quiet);
  };
  const probe = async (quiet: readonly (readonly [Client, ConnectionState])[]): Promise<void> => {
    isProbing = true;
    const judge = await probeServer(connectionString, pool.options.password, probeMs);
    isProbing = false;
    const nowMs = performance.now();
    for (const [client, seen] of quiet) {
      const verdict = judge(client);
      const limitMs = verdict === "unknown" ? quietMs * UNKNOWN_QUIET_PERIODS : quietMs;
      if (verdict === "working" || !isQuiet(client, seen, nowMs, limitMs)) continue;
      socketOf(client).destroy(timeoutError(nowMs - seen.sinceMs));
    }
  };
  const timer = setInterval(check, quietMs / CHECKS_PER_QUIET_PERIOD);
  timer.unref();
  return () => clearInterval(timer);
}

function isQuiet(client: Client, seen: ConnectionState, nowMs: number, quietMs: number): boolean {
  const { bytesWritten, bytesRead } = socketOf(client);
  const isWaiting = bytesWritten !== seen.answeredBytes;
  if (!isWaiting || bytesWritten !== seen.sentBytes || bytesRead !== seen.receivedBytes) {
    seen.sentBytes = bytesWritten;
    seen.receivedBytes = bytesRead;
    seen.sinceMs = nowMs;
  }
  return nowMs - seen.sinceMs >= quietMs;
}

async function probeServer(
  connectionString: string,
  password: DatabasePassword | undefined,
  probeMs: number,
): Promise<(client: Client) => Verdict> {
  let probe: ConfiguredClient | undefined;
  try {
    probe = new ConfiguredClient({
      connectionString,
      password,
      connectionTimeoutMillis: probeMs,
      query_timeout: probeMs,
      application_name: "sagascope probe",
    });
    await probe.connect();
    const { rows } = await probe.query<Session>(LIST_SESSIONS);
    const working = rows.filter(({ isWorking, isProbe }) => isWorking && !isProbe);
    const isPooled = probe.pooledName !== undefined;
    return ({ processID, pooledName }) => {
      // Behind a pooler, a plain `pg` client's session cannot be identified, so assume that any working session is this
      // client's.
      if (isPooled && pooledName === undefined) return working.length > 0 ? "working" : "unknown";
      const isOwn = ({ pid, name }: Session) =>
        isPooled ? name === pooledName : pid === processID;
      return working.some(isOwn) ? "working" : "lost";
    };
  } catch (error) {
    // A server that refuses the probe, for example at its connection limit, may still be working.
    const isReachable = error instanceof pg.DatabaseError || error instanceof PasswordFunctionError;
    return () => (isReachable ? "unknown" : "lost");
  } finally {
    probe?.end().catch(ignore);
  }
}

function socketOf({ connection }: Client): Socket {
  return connection.stream as Socket;
}

/** Uses `ETIMEDOUT`, Node's code for a connection that timed out. */
function timeoutError(ms: number): Error {
  const error = new Error(
    `no answer for ${Math.round(ms / 1_000)} s, and the server is not running the statement`,
  );
  return Object.assign(error, { code: "ETIMEDOUT" });
}

function ignore(): void {}
