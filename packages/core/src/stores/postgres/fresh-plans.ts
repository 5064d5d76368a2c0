import type { PoolClient } from "pg";
import { hasSharedSession } from "./connections/configured-client.ts";

/** A new connection's plans are first discarded after this long. The interval then doubles, up to `LONGEST_MS`. */
const FIRST_MS = 250;
const LONGEST_MS = 60_000;
/**
 * The busy time that a session needs before its plans are discarded. Replanning a step's statements takes about as long
 * as running them ten times, and a plan that has become slow shows up as busy time, so a mostly idle session keeps its
 * plans.
 */
const BUSY_MIN_MS = 200;

interface Age {
  /** Time in use since the plans were last discarded. */
  busyMs: number;
  nextMs: number;
  stepMs: number;
}
const ages = new WeakMap<PoolClient, Age>();

/**
 * Discard a session's cached plans periodically. A plan made while a table was nearly empty scans all of it, which
 * becomes slow as the table grows. The server replans only when the table is next analysed, at best a minute later.
 */
export async function keepPlansFresh(client: PoolClient, nowMs = performance.now()): Promise<void> {
  if (hasSharedSession(client.connection)) return;
  const age = ages.get(client) ?? { busyMs: 0, nextMs: nowMs + FIRST_MS, stepMs: FIRST_MS };
  ages.set(client, age);
  if (nowMs < age.nextMs || age.busyMs < BUSY_MIN_MS) return;
  age.busyMs = 0;
  age.stepMs = Math.min(age.stepMs * 2, LONGEST_MS);
  age.nextMs = nowMs + age.stepMs;
  await client.query("DISCARD PLANS");
}

/** Count time that a session was in use, for {@link keepPlansFresh}. */
export function noteBusy(client: PoolClient, ms: number): void {
  const age = ages.get(client);
  if (age !== undefined) age.busyMs += ms;
}
