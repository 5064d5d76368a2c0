import type { Pool } from "pg";

/** Says something on a channel once what was sent before is committed. A hint: it may be lost, and polling stays behind it. */
export type Notify = (channel: string, payload: string) => void;

/** In a statement that notifies: commits that do wait for each other, so this one does not wait for the disk. */
const WITHOUT_DISK = "set_config('synchronous_commit', 'off', true)";

const SEND = `
  SELECT ${WITHOUT_DISK}, count(pg_notify(n.channel, n.payload))
  FROM unnest($1::text[], $2::text[]) AS n (channel, payload)`;

/** Between two sendings: what comes meanwhile goes together. Whoever listens is awake by then anyway. */
const PAUSE_MS = 2;
/** While sendings follow each other without a gap, the pause doubles up to this, so that workers read and commit larger batches. */
const PAUSE_MAX_MS = 8;

/**
 * After a commit that notified by itself, the pool makes no such commit for so many times as long as that one took. They stand in one
 * line in the server: a pool is in it for a tenth of its time at most, and the longer the line, the less often.
 */
const REST_FACTOR = 9;

/** Says things on channels for a pool. */
export interface PoolNotifier {
  readonly notify: Notify;
  /**
   * Make a commit that notifies by itself, if nothing is being said and the last such commit is long enough ago.
   *
   * @returns undefined if it was not begun
   */
  ifQuiet<Result>(commit: () => Promise<Result>): Promise<Result> | undefined;
}

const notifiers = new WeakMap<Pool, PoolNotifier>();

/** The one notifier of a pool, however often the pool is bound: an application that binds it for each request still sends few. */
export function notifierOf(pool: Pool): PoolNotifier {
  const notifier = notifiers.get(pool) ?? createPoolNotifier(pool);
  notifiers.set(pool, notifier);
  return notifier;
}

/**
 * Notifications in transactions of their own: inside a commit they would make all commits of the database wait for one
 * another, disk and all, since the server orders them. What comes in one turn, or while one is on its way, goes together, each
 * different thing once.
 */
function createPoolNotifier(pool: Pool): PoolNotifier {
  let waiting = new Map<string, readonly [channel: string, payload: string]>();
  let isBusy = false;
  let quietAtMs = 0;

  const send = async (): Promise<void> => {
    for (let pauseMs = PAUSE_MS; waiting.size > 0; pauseMs = Math.min(pauseMs * 2, PAUSE_MAX_MS)) {
      const sent = [...waiting.values()];
      waiting = new Map();
      const values = [sent.map(([channel]) => channel), sent.map(([, payload]) => payload)];
      await pool.query(SEND, values).catch(() => undefined);
      await pause(pauseMs);
    }
    isBusy = false;
  };

  return {
    notify(channel, payload) {
      waiting.set(`${channel}\0${payload}`, [channel, payload]);
      if (isBusy) return;
      isBusy = true;
      queueMicrotask(() => void send());
    },
    ifQuiet(commit) {
      const startedAtMs = performance.now();
      if (isBusy || startedAtMs < quietAtMs) return undefined;
      quietAtMs = Number.POSITIVE_INFINITY;
      return commit().finally(() => {
        const nowMs = performance.now();
        quietAtMs = nowMs + REST_FACTOR * (nowMs - startedAtMs);
      });
    },
  };
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms).unref());
}
