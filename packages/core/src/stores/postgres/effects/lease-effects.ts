import { NOW } from "../now.ts";
import { isReferringSql } from "../results/referring-text.ts";
import { withDeath } from "../worker-died.ts";
import type { CallRanks } from "./call-ranks.ts";

/** The worker that claims calls. In a claim statement, $1 is its id, $2 its lease duration and $3 its project. */
export interface EffectOwner {
  readonly project: string;
  readonly workerId: string;
  readonly effectLeaseMs: number;
  /** Shared with the worker's commits. */
  readonly ranks?: CallRanks;
}

/**
 * Leases calls and counts their attempt, which happens when the attempt starts. An expired lease means that a worker
 * died. The interrupted attempt is then counted only if the call was running alone, so that no call loses an attempt to
 * a crash caused by another.
 */
export const LEASE = `
  UPDATE sagascope.effect e
  SET leased_by = $1, token = e.token + 1, started_at = clock_timestamp(),
      first_started_at = CASE WHEN e.started_at IS NULL THEN clock_timestamp() ELSE e.first_started_at END,
      attempts = e.attempts + CASE WHEN e.leased_by IS NULL OR e.alone THEN 1 ELSE 0 END,
      deaths = e.deaths + CASE WHEN e.leased_by IS NULL THEN 0 ELSE 1 END,
      errors = CASE WHEN e.alone THEN ${withDeath("e", "call", "e.attempts")} ELSE e.errors END, alone = false,
      gate = NULL, gate_part = NULL, parked_at = NULL,
      leased_until = clock_timestamp() + $2::double precision * interval '1 millisecond'`;

/** The assignments that undo {@link LEASE} for call `e`. A call that was never sent has no `started_at` afterwards. */
export const REVERT_LEASE_SQL = `
  leased_by = NULL, leased_until = NULL, alone = false, attempts = greatest(0, e.attempts - 1),
  started_at = CASE WHEN e.attempts > 1 OR e.deaths > 0 OR e.accepted_at IS NOT NULL OR e.errors::text <> '[]'
                      OR e.progress IS NOT NULL THEN e.started_at END`;

/**
 * The condition for a claimable call. Claims must order by the index columns alone: with a tie-breaker, a plan made for
 * an empty table sorts the whole backlog.
 */
export const CLAIMABLE = `
  project = $3 AND status = 'pending' AND due_at <= ${NOW} AND (leased_until IS NULL OR leased_until <= clock_timestamp())`;

/**
 * An array of the first ids of the query `ids`, up to and including the call with which their JSON reaches `bytesMax`. The
 * recursion measures no call beyond that.
 */
export const callsWithin = (ids: string, bytesMax: string): string => `ARRAY(
  WITH RECURSIVE candidates AS MATERIALIZED (SELECT ARRAY(${ids}) AS ids), taken (n, bytes) AS (
    SELECT 1, 0::bigint
    UNION ALL
    SELECT n + 1, bytes + (
      SELECT octet_length((CASE WHEN ${isReferringSql("m.call")} THEN sagascope.whole(m.call, true) ELSE m.call END)::text)
      FROM sagascope.effect m WHERE m.id = ids[n])
    FROM taken, candidates WHERE n < cardinality(ids) AND bytes < ${bytesMax}::bigint)
  SELECT ids[n] FROM taken, candidates WHERE n <= cardinality(ids) AND bytes < ${bytesMax})`;
