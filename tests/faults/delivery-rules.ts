// The guarantees of everything but the sagas: the relay, the feed, the intake, the schedule and the XState machine.
import { readFileSync } from "node:fs";
import type { World } from "../engine/simulation/world.ts";
import type { Deployment } from "./deployment.ts";
import { SCHEDULE_SECONDS, STOCKTAKE_SECONDS } from "./plan.ts";
import { awaitProgress } from "./progress.ts";
import type { Services } from "./services.ts";
import { SESSIONS } from "./traffic.ts";

/** Require the relay and the feed to deliver every published event, in order per subject. Repeats are allowed. */
export async function checkDestinations(
  { backend }: World,
  deployment: Deployment,
  { received }: Services,
): Promise<readonly string[]> {
  const events = (await backend.events()).filter(({ topic }) => topic === "events");
  const violations: string[] = [];
  for (const [name, ids] of Object.entries(received)) {
    await awaitProgress(deployment, async () =>
      events
        .filter(({ id }) => !ids.has(id))
        .map(({ type, subject }) => `${type} of ${subject} at the ${name}`),
    );
    const arrivals = [...ids];
    const latest = new Map<string, number>();
    for (const { id, type, subject } of events) {
      const at = arrivals.indexOf(id);
      if (at < (latest.get(subject) ?? 0))
        violations.push(`${name}: ${subject}, ${type} overtook an earlier event`);
      latest.set(subject, at);
    }
  }
  return violations;
}

/** Require every occurrence in the period to run, under one idempotency key. */
export async function checkSchedule(
  deployment: Deployment,
  { closings }: Services,
  fromMs: number,
  untilMs: number,
): Promise<readonly string[]> {
  const everyMs = SCHEDULE_SECONDS * 1_000;
  const violations: string[] = [];
  for (let dueMs = (Math.ceil(fromMs / everyMs) + 1) * everyMs; dueMs < untilMs; dueMs += everyMs) {
    const run = `the run for ${new Date(dueMs).toISOString()}`;
    const keys = () =>
      closings
        .filter(({ scheduledFor }) => Date.parse(scheduledFor) === dueMs)
        .map(({ key }) => key);
    await awaitProgress(deployment, async () => (keys().length === 0 ? [run] : []));
    if (new Set(keys()).size > 1) violations.push(`schedule: ${run} had the keys ${keys()}`);
  }
  return violations;
}

/** Require every occurrence that was due when a deploy changed its schedule to run, in the former time zone. */
export async function checkChangedSchedule(
  { backend }: World,
  fromMs: number,
  deployedAtMs: number,
): Promise<readonly string[]> {
  const everyMs = STOCKTAKE_SECONDS * 1_000;
  const violations: string[] = [];
  for (let dueMs = Math.ceil(fromMs / everyMs) * everyMs; dueMs < deployedAtMs; dueMs += everyMs) {
    const subject = `stocktake-${new Date(dueMs).toISOString().replace(".000", "")}`;
    if ((await backend.client.get("stocktake", subject)) === undefined)
      violations.push(`changed schedule: ${subject} never ran`);
  }
  return violations;
}

/**
 * Require each number to reach its machine exactly once and in order. The callback actor and the action must receive
 * them in order too, but a crash or a lost lease may repeat one.
 */
export async function checkSessions(
  { backend }: World,
  { socketFile }: Deployment,
  saidCount: number,
): Promise<readonly string[]> {
  const said = Array.from({ length: saidCount }, (_, n) => n);
  const lines = [...new Set(readFileSync(socketFile, "utf8").split("\n"))].map((line) =>
    line.split(" "),
  );
  const violations: string[] = [];
  for (const name of SESSIONS) {
    const { echoed } = Object((await backend.client.get("session", name))?.context);
    const [callback, action] = [name, `${name}/saved`].map((writer) =>
      lines.filter(([first]) => first === writer).map(([, n]) => n),
    );
    for (const [actor, numbers] of Object.entries({ machine: echoed, callback, action }))
      if (`${numbers}` !== `${said}`)
        violations.push(`${actor}: ${name}, of ${saidCount} numbers it received ${numbers}`);
  }
  return violations;
}

/** Require that faults alone dead-letter nothing but a saga's calls. The oracle judges the orders' dead letters. */
export async function checkOtherLetters({ backend, orders }: World): Promise<readonly string[]> {
  return (await backend.openLetters())
    .filter(
      ({ subject }) =>
        !orders.some(
          (order) => subject.split("/").includes(order.subject) || order.subject === subject,
        ),
    )
    .map(({ subject, reason, eventType }) => `dead letter: ${subject}, ${reason} for ${eventType}`);
}
