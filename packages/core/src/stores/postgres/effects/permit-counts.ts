import { NOW } from "../now.ts";

/** SQL for the number of attempts in flight among the permits `p` that match. */
export function countInFlight(where: string): string {
  return `(SELECT count(*) FROM sagascope.call_permit p WHERE ${where} AND p.held_until > ${NOW})`;
}

/** SQL for the number of matching permits `p` that count in a rate window; 0 if `perMs` is NULL. */
export function countInWindow(where: string, perMs: string): string {
  return `(SELECT count(*) FROM sagascope.call_permit p WHERE ${where} AND p.sent_at > ${windowStart(perMs)})`;
}

/** SQL for the time at which a window that ends now began. */
export function windowStart(perMs: string): string {
  return `(SELECT clock_timestamp() - (${perMs})::double precision * interval '1 millisecond')`;
}
