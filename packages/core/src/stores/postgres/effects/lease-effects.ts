import { NOW } from "../now.ts";
import { withDeath } from "../worker-died.ts";

/** The worker that claims calls: parameters $1 to $3 of a claim are its id, lease time and project. */
export interface EffectOwner {
  readonly project: string;
  readonly workerId: string;
  readonly effectLeaseMs: number;
}

/**
 * An attempt is counted when it starts. An expired lease means that its worker died. The interrupted attempt is counted
 * only if the call was running alone, so that no call loses an attempt to a crash caused by another.
 */
export const LEASE = `
  UPDATE sagascope.effect e
  SET leased_by = $1, token = e.token + 1, started_at = clock_timestamp(),
      attempts = e.attempts + CASE WHEN e.leased_by IS NULL OR e.alone THEN 1 ELSE 0 END,
      deaths = e.deaths + CASE WHEN e.leased_by IS NULL THEN 0 ELSE 1 END,
      errors = CASE WHEN e.alone THEN ${withDeath("e", "call", "e.attempts")} ELSE e.errors END, alone = false,
      leased_until = clock_timestamp() + $2::double precision * interval '1 millisecond'`;

/** Claims order by the index alone: with a tie-breaker, a plan made for an empty table sorts the whole backlog. */
export const CLAIMABLE = `
  project = $3 AND status = 'pending' AND due_at <= ${NOW} AND (leased_until IS NULL OR leased_until <= clock_timestamp())`;
