import type { AlertReading } from "./alert-rule.ts";

/** Work is late once it has been due for this long: enough for a lease to expire and another worker to take over. */
export const LATE_SECONDS = 60;

const ITEMS = {
  delivery: (name) => `an envelope for '${name}'`,
  relay: (name) => `an event of relay '${name}'`,
  timer: (name) => `a timer of '${name}'`,
  call: (name) => `a service call of '${name}'`,
  "limited-call": (name) => `a call of the limited service '${name}'`,
  "scheduled-event": (name) => `a scheduled event on '${name}'`,
  schedule: (name) => `a run of schedule '${name}'`,
  feed: (name) => `an event of feed '${name}'`,
  command: (name) => `an operator command (${name})`,
  job: (name) => `a bulk job (${name})`,
  outbox: (name) => `an outbox message on '${name}'`,
} as const satisfies Record<string, (name: string) => string>;

/** The oldest due item of one machine, relay, service, topic, schedule or feed. */
export interface DueWork {
  /** Empty for work that belongs to no project, such as outbox messages. */
  readonly project: string;
  readonly kind: keyof typeof ITEMS;
  readonly name: string;
  readonly oldestSeconds: number;
}

/** These can wait while the workers are healthy, so each has its own alert, and one cannot hide another. */
const INDEPENDENT_KINDS: readonly DueWork["kind"][] = ["limited-call", "schedule", "feed"];

export function isLateWork({ oldestSeconds }: DueWork): boolean {
  return oldestSeconds >= LATE_SECONDS;
}

/** For example, `shop: an event of feed 'search' has waited 90 s`. */
export function describeDueWork({ project, kind, name, oldestSeconds }: DueWork): string {
  return `${project && `${project}: `}${ITEMS[kind](name)} has waited ${Math.round(oldestSeconds)} s`;
}

/** The reading of the signal `oldest-waiting`. */
export function dueWorkReading(work: DueWork): AlertReading {
  const { project, kind, name, oldestSeconds } = work;
  const hasOwnAlert = project === "" || INDEPENDENT_KINDS.includes(kind);
  return {
    signal: "oldest-waiting",
    subject: hasOwnAlert ? [project, kind, name].filter(Boolean).join("/") : project,
    value: oldestSeconds,
    owners: [project, name, ...(kind === "limited-call" ? name.split("/", 1) : [])],
    summary: describeDueWork(work),
  };
}
