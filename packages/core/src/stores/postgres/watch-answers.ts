import type { Socket } from "node:net";
import pg from "pg";
import { ConfiguredClient } from "./connections/configured-client.ts";

/** A statement that nothing was heard of for so long is asked after. */
const QUIET_MS = 10_000;
/** The server is out of reach if it does not say within this what its sessions do. */
const PROBE_MS = 5_000;
const LOOKS_A_QUIET_TIME = 5;

/** If the server cannot say what a session is doing, the statement is abandoned after this many quiet periods. */
const UNKNOWN_QUIET_TIMES = 6;

/** A session that is waiting for its client is not working: the rest of the request, or the answer, is lost. */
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

/** What was last seen of a connection. */
interface Seen {
  /** Bytes that had been sent when the server last said that it is ready for more. */
  answeredBytes: number;
  sentBytes: number;
  receivedBytes: number;
  sinceMs: number;
}

/** A client of a pool with what the driver's types leave out. */
type Client = pg.PoolClient & {
  readonly connection: pg.Connection;
  readonly processID: number;
  readonly pooledName?: string;
};

/**
 * Give up connections whose network swallows what is sent: their statements fail as in any outage, instead of waiting for ever. How long
 * a statement takes does not matter, since maintenance may take many minutes: after some time without a word another connection asks
 * the server whether it is still at it, and only if it cannot be reached, or knows of no work, the connection is broken.
 *
 * @returns ends the watch
 */
export function watchAnswers(
  pool: pg.Pool,
  connectionString: string,
  { quietMs = QUIET_MS, probeMs = PROBE_MS }: AnswerPatience = {},
): () => void {
  const watched = new Map<Client, Seen>();
  let isProbing = false;

  pool.on("connect", (connected) => {
    const client = connected as Client;
    const { bytesWritten, bytesRead } = socketOf(client);
    const seen: Seen = {
      answeredBytes: bytesWritten,
      sentBytes: bytesWritten,
      receivedBytes: bytesRead,
      sinceMs: performance.now(),
    };
    watched.set(client, seen);
    // Before the driver, which sends the next statement as soon as it hears this.
    client.connection.prependListener("readyForQuery", () => {
      seen.answeredBytes = socketOf(client).bytesWritten;
    });
  });
  pool.on("remove", (client) => void watched.delete(client as Client));

  const look = (): void => {
    if (pool.ended) return void clearInterval(timer);
    const nowMs = performance.now();
    const quiet = [...watched].filter(([client, seen]) => isQuiet(client, seen, nowMs, quietMs));
    if (quiet.length > 0 && !isProbing) void probe(quiet);
  };
  const probe = async (quiet: readonly (readonly [Client, Seen])[]): Promise<void> => {
    isProbing = true;
    const judge = await askServer(connectionString, probeMs);
    isProbing = false;
    const nowMs = performance.now();
    for (const [client, seen] of quiet) {
      const verdict = judge(client);
      const limitMs = verdict === "unknown" ? quietMs * UNKNOWN_QUIET_TIMES : quietMs;
      if (verdict === "working" || !isQuiet(client, seen, nowMs, limitMs)) continue;
      socketOf(client).destroy(noAnswer(nowMs - seen.sinceMs));
    }
  };
  const timer = setInterval(look, quietMs / LOOKS_A_QUIET_TIME);
  timer.unref();
  return () => clearInterval(timer);
}

function isQuiet(client: Client, seen: Seen, nowMs: number, quietMs: number): boolean {
  const { bytesWritten, bytesRead } = socketOf(client);
  const isWaiting = bytesWritten !== seen.answeredBytes;
  if (!isWaiting || bytesWritten !== seen.sentBytes || bytesRead !== seen.receivedBytes) {
    seen.sentBytes = bytesWritten;
    seen.receivedBytes = bytesRead;
    seen.sinceMs = nowMs;
  }
  return nowMs - seen.sinceMs >= quietMs;
}

async function askServer(
  connectionString: string,
  probeMs: number,
): Promise<(client: Client) => Verdict> {
  let probe: ConfiguredClient | undefined;
  try {
    probe = new ConfiguredClient({
      connectionString,
      connectionTimeoutMillis: probeMs,
      query_timeout: probeMs,
      application_name: "sagascope probe",
    });
    await probe.connect();
    const { rows } = await probe.query<Session>(LIST_SESSIONS);
    const working = rows.filter(({ isWorking, isProbe }) => isWorking && !isProbe);
    const isPooled = probe.pooledName !== undefined;
    return ({ processID, pooledName }) => {
      // A plain `pg` client cannot be identified behind a pooler.
      if (isPooled && pooledName === undefined) return working.length > 0 ? "working" : "unknown";
      const isOwn = ({ pid, name }: Session) =>
        isPooled ? name === pooledName : pid === processID;
      return working.some(isOwn) ? "working" : "lost";
    };
  } catch (error) {
    // A server that refuses the probe, for example at its connection limit, may still be working.
    return () => (error instanceof pg.DatabaseError ? "unknown" : "lost");
  } finally {
    probe?.end().catch(ignore);
  }
}

function socketOf({ connection }: Client): Socket {
  return connection.stream as Socket;
}

/** With the code by which Node says the same of a connection. */
function noAnswer(ms: number): Error {
  const error = new Error(
    `no answer for ${Math.round(ms / 1_000)} s, and the server is not running the statement`,
  );
  return Object.assign(error, { code: "ETIMEDOUT" });
}

function ignore(): void {}
