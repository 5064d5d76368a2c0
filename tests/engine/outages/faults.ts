// The ways in which a provider fails, as its client library reports them.
import { RetryAfterError } from "../../../packages/core/src/kernel/retry-errors.ts";

export const SECOND = 1_000;
export const MINUTE = 60 * SECOND;
/** The default timeout of a call. */
export const TIMEOUT_MS = 30 * SECOND;
export const LATE_ANSWER_MS = 45 * SECOND;

interface Treatment {
  /** `outage` errors and `500` can close a gate, by different rules. */
  readonly kind: "outage" | "500" | "other";
  /** Whether the request never reaches the provider, is turned away, or leaves its caller in doubt. */
  readonly reach: "unsent" | "turnedAway" | "inDoubt";
  readonly takesEffect?: boolean;
  readonly retryAfterMs?: number;
  /** The error that the client throws. Without one, the call times out. */
  readonly error?: (now: Date) => Error;
}

const responseOf = (status: number, retryAfter?: string) =>
  new Response(null, { status, headers: retryAfter ? { "retry-after": retryAfter } : {} });

const answered = (status: number, retryAfter?: string) => () =>
  new Error(`the provider answered ${status}`, { cause: responseOf(status, retryAfter) });

const askedToWait = (status: number, retryAfter: string) =>
  new RetryAfterError("the provider is busy", {
    retryAfter,
    cause: responseOf(status, retryAfter),
  });

const fetchFailed = (code: string, syscall: string) => () =>
  new TypeError("fetch failed", {
    cause: Object.assign(new Error(`${syscall} ${code}`), { code, syscall }),
  });

const TURNED_AWAY = { kind: "outage", reach: "turnedAway" } as const;
const IN_DOUBT = { kind: "outage", reach: "inDoubt" } as const;

const TREATMENTS = {
  refusesConnections: {
    kind: "outage",
    reach: "unsent",
    error: fetchFailed("ECONNREFUSED", "connect"),
  },
  resets: { ...IN_DOUBT, takesEffect: true, error: fetchFailed("ECONNRESET", "read") },
  hangs: IN_DOUBT,
  answersLate: { ...IN_DOUBT, takesEffect: true },
  http429: { ...TURNED_AWAY, error: answered(429) },
  http500: { kind: "500", reach: "inDoubt", error: answered(500) },
  http502: { ...IN_DOUBT, error: answered(502) },
  http503: { ...IN_DOUBT, error: answered(503) },
  http504: { ...IN_DOUBT, takesEffect: true, error: answered(504) },
  retryAfterZero: { ...TURNED_AWAY, retryAfterMs: 0, error: () => askedToWait(429, "0") },
  retryAfterOnCause: { ...TURNED_AWAY, retryAfterMs: 90 * SECOND, error: answered(429, "90") },
  retryAfterDate: {
    ...TURNED_AWAY,
    // The date is rounded down to a second.
    retryAfterMs: 4 * MINUTE - SECOND,
    error: (now) => askedToWait(503, new Date(now.getTime() + 4 * MINUTE).toUTCString()),
  },
  retryAfterHour: {
    ...TURNED_AWAY,
    retryAfterMs: 60 * MINUTE,
    error: () => askedToWait(503, "3600"),
  },
  throwsOther: { kind: "other", reach: "inDoubt", error: () => new Error("no such room type") },
} as const satisfies Record<string, Treatment>;

export type Fault = keyof typeof TREATMENTS;
export const FAULTS: Readonly<Record<Fault, Treatment>> = TREATMENTS;

/** The faults that can affect a whole provider. */
export const OUTAGE_FAULTS = (Object.keys(FAULTS) as Fault[]).filter(
  (fault) => FAULTS[fault].kind !== "other",
);
