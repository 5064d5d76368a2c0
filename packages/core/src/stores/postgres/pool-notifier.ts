import type { Pool } from "pg";
import { sleep } from "../../kernel/wait.ts";

/**
 * Send a notification, after the caller's earlier work has committed. Best effort: it may be lost, and polling is the
 * fallback.
 */
export type Notify = (channel: string, payload: string) => void;

/**
 * Makes the notifying transaction commit without waiting for the disk, because the server serializes commits that
 * contain NOTIFY.
 */
const ASYNC_COMMIT = "set_config('synchronous_commit', 'off', true)";

const SEND = `
  SELECT ${ASYNC_COMMIT}, count(pg_notify(n.channel, n.payload))
  FROM unnest($1::text[], $2::text[]) AS n (channel, payload)`;

/**
 * The pause between two sends. Notifications that arrive meanwhile are batched; listeners are already awake by then.
 */
const PAUSE_MS = 2;
/** Under back-to-back sends, the pause doubles up to this, so that workers read and commit larger batches. */
const PAUSE_MAX_MS = 8;

/**
 * After a commit that contained NOTIFY, the pool starts no other such commit for that commit's duration times this
 * factor. The server serializes these commits, so a pool spends at most a tenth of its time in that queue, and joins it
 * less often as the queue grows.
 */
const COOLDOWN_FACTOR = 9;

/** Sends a pool's notifications. */
export interface PoolNotifier {
  readonly notify: Notify;
  /**
   * Run a commit that contains its own NOTIFY, but only if no notification is pending and the cooldown after the last
   * such commit has passed.
   *
   * @returns undefined if the commit was not started
   */
  ifQuiet<Result>(commit: () => Promise<Result>): Promise<Result> | undefined;
}

const notifiers = new WeakMap<Pool, PoolNotifier>();

/**
 * The pool's notifier. It is shared by every `Sql` created from the pool, so an application that calls `fromPg(pool)`
 * per request still gets batching.
 */
export function notifierOf(pool: Pool): PoolNotifier {
  const notifier = notifiers.get(pool) ?? createPoolNotifier(pool);
  notifiers.set(pool, notifier);
  return notifier;
}

/**
 * Create a notifier that sends notifications in separate transactions. The server serializes commits that contain
 * NOTIFY, so notifying inside the publishing transactions would make them wait for each other's disk writes.
 * Notifications from one event loop turn, or queued during a send, are batched and deduplicated.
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
      await sleep(pauseMs, { ref: false });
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
        quietAtMs = nowMs + COOLDOWN_FACTOR * (nowMs - startedAtMs);
      });
    },
  };
}
