import type { StepCommit } from "../../../ports/step-commit.ts";
import { createChangeNotification } from "../commit/change-notification.ts";
import type { Sql } from "../sql.ts";

/**
 * Minimum interval between announcements. Short enough for users and other workers, long enough that the cost is
 * negligible.
 */
const QUIET_MS = 20;
/**
 * The shorter interval that applies after an instance has ended, because a caller of `client.result` may be waiting.
 */
const RESULT_QUIET_MS = 2;

const ANNOUNCE = `
  SELECT CASE WHEN $2::text IS NOT NULL THEN pg_notify('sagascope_change', $2) END IS NULL AS silent,
         (SELECT count(pg_notify('sagascope_work', p)) FROM unnest($1::text[]) p) AS woken,
         (SELECT count(pg_notify('sagascope_feed', t)) FROM unnest($3::text[]) t) AS fed`;

/**
 * Notifies consoles and other workers of commits, afterwards and in batches. NOTIFY inside a commit would make commits
 * wait for each other, because the server serializes them. Announcements are best effort; polling is the fallback.
 */
export interface Announcer {
  /** @param topics - topics with new events that feeds read */
  announce(
    commits: readonly StepCommit[],
    projects: readonly string[],
    topics: readonly string[],
  ): void;
  /** Resolves when all pending announcements have been sent. */
  flush(): Promise<void>;
}

/** @param relaxed - connections with asynchronous commit, because announcements need not be durable */
export function createAnnouncer(relaxed: Sql): Announcer {
  let changed = createChangeNotification();
  const projects = new Set<string>();
  const topics = new Set<string>();
  let sending: Promise<void> | undefined;
  let timer: NodeJS.Timeout | undefined;
  let timerAtMs = 0;
  let sentAtMs = Number.NEGATIVE_INFINITY;
  let pendingSinceMs = 0;
  let hasResult = false;

  const isEmpty = () => changed.isEmpty() && projects.size + topics.size === 0;

  const send = async (): Promise<void> => {
    if (isEmpty()) return;
    const payload = changed.isEmpty() ? null : changed.text();
    const woken = [...projects];
    const fed = [...topics];
    changed = createChangeNotification();
    projects.clear();
    topics.clear();
    hasResult = false;
    // A failed notification is not retried, because every listener also polls.
    const values = [woken, payload, fed];
    await relaxed.query("announce changes", ANNOUNCE, values).catch(() => undefined);
  };

  /**
   * When the next announcement is due. Changes that only the console needs are delayed, to batch them with the steps
   * that follow. Announcements for workers, feeds and clients wait only for the minimum interval to pass.
   */
  const findDueAtMs = (): number => {
    if (hasResult) return sentAtMs + RESULT_QUIET_MS;
    const isAwaited = projects.size + topics.size > 0;
    return (isAwaited ? sentAtMs : Math.max(sentAtMs, pendingSinceMs)) + QUIET_MS;
  };

  /**
   * Send the announcement if it is due, or set a timer for it. If one is in flight, its completion calls this again.
   */
  const schedule = (): void => {
    if (sending !== undefined || isEmpty()) return;
    const dueAtMs = findDueAtMs();
    if (dueAtMs <= performance.now()) run();
    else if (timer === undefined || dueAtMs < timerAtMs) {
      clearTimeout(timer);
      timer = setTimeout(run, Math.ceil(dueAtMs - performance.now())).unref();
      timerAtMs = dueAtMs;
    }
  };

  const run = (): void => {
    clearTimeout(timer);
    timer = undefined;
    if (isEmpty()) return;
    sending = send().finally(() => {
      sending = undefined;
      sentAtMs = performance.now();
      schedule();
    });
  };

  return {
    announce(done, woken, fed) {
      if (isEmpty()) pendingSinceMs = performance.now();
      for (const commit of done) changed.add(commit);
      for (const project of woken) projects.add(project);
      for (const topic of fed) topics.add(topic);
      hasResult ||= done.some(endsInstance);
      schedule();
    },
    async flush() {
      await sending;
      await send();
    },
  };
}

function endsInstance({ instance }: StepCommit): boolean {
  return instance !== undefined && instance.status !== "active";
}
