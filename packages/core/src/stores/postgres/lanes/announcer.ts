import type { StepCommit } from "../../../ports/step-commit.ts";
import { createChangeHint } from "../commit/change-hint.ts";
import type { Sql } from "../sql.ts";

/** Between two announcements: often enough for people and for other workers, seldom enough to cost nothing. */
const QUIET_MS = 20;
/** The same, when an instance has ended: a caller of `client.result` may be waiting for it. */
const RESULT_QUIET_MS = 2;

const ANNOUNCE = `
  SELECT CASE WHEN $2::text IS NOT NULL THEN pg_notify('sagascope_change', $2) END IS NULL AS silent,
         (SELECT count(pg_notify('sagascope_work', p)) FROM unnest($1::text[]) p) AS woken,
         (SELECT count(pg_notify('sagascope_feed', t)) FROM unnest($3::text[]) t) AS fed`;

/**
 * Tells screens and other workers what was committed, after the fact and many commits at a time: a notification inside the
 * commit would make commits wait for each other, since the server orders them. Announcements are hints; polling stays behind
 * them.
 */
export interface Announcer {
  /** @param topics - that feeds read */
  announce(
    commits: readonly StepCommit[],
    projects: readonly string[],
    topics: readonly string[],
  ): void;
  /** Settles when everything has been said. */
  flush(): Promise<void>;
}

/** @param relaxed - announcements need not wait for the disk */
export function createAnnouncer(relaxed: Sql): Announcer {
  let changed = createChangeHint();
  const projects = new Set<string>();
  const topics = new Set<string>();
  let sending: Promise<void> | undefined;
  let timer: NodeJS.Timeout | undefined;
  let timerAtMs = 0;
  let sentAtMs = Number.NEGATIVE_INFINITY;
  let pendingSinceMs = 0;
  let hasResult = false;

  const isSilent = () => changed.isEmpty() && projects.size + topics.size === 0;

  const send = async (): Promise<void> => {
    if (isSilent()) return;
    const hint = changed.isEmpty() ? null : changed.text();
    const woken = [...projects];
    const fed = [...topics];
    changed = createChangeHint();
    projects.clear();
    topics.clear();
    hasResult = false;
    // Nobody is told again: whoever needs to know looks by itself before long.
    const values = [woken, hint, fed];
    await relaxed.query("announce changes", ANNOUNCE, values).catch(() => undefined);
  };

  /** Screens can wait for the steps that follow at once; workers, feeds and clients wait only for the quiet period to end. */
  const findDueAtMs = (): number => {
    if (hasResult) return sentAtMs + RESULT_QUIET_MS;
    const isAwaited = projects.size + topics.size > 0;
    return (isAwaited ? sentAtMs : Math.max(sentAtMs, pendingSinceMs)) + QUIET_MS;
  };

  /** Send what is due, or set the timer for it. While an announcement is in flight, its end does this. */
  const schedule = (): void => {
    if (sending !== undefined || isSilent()) return;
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
    if (isSilent()) return;
    sending = send().finally(() => {
      sending = undefined;
      sentAtMs = performance.now();
      schedule();
    });
  };

  return {
    announce(done, woken, fed) {
      if (isSilent()) pendingSinceMs = performance.now();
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
