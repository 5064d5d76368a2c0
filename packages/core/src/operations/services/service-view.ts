/** Something whose calls an operator can pause: a machine's step or service, a named limit, or a relay. */
export interface ServiceView {
  readonly project: string;
  /** The name with its kind, such as `service:booking/hotel`. It is unique in the project. */
  readonly target: string;
  readonly kind: "service" | "limit" | "relay";
  /** What an operator types, such as `booking/hotel`. */
  readonly name: string;
  /** Null for a limit or relay, which belongs to no single machine. */
  readonly machineId: string | null;
  /**
   * A step has the status of its named limit, unless it is paused itself. A relay is `paused` or `not-paused`, because only
   * the workers know whether its destination answers.
   */
  readonly status: "available" | "unavailable" | "paused" | "not-paused";
  /** The name of the limit that `status` comes from, if any. */
  readonly heldByLimit: string | null;
  readonly pause: {
    readonly reason: string;
    readonly pausedBy: string;
    readonly pausedAt: Date;
    readonly endsAt: Date | null;
  } | null;
  /** Set while a gate is closed. With several closed gates, such as one per key, it has the earliest times. */
  readonly outage: { readonly since: Date; readonly nextAttemptAt: Date | null } | null;
  /** The calls that wait because of a pause or outage, or all pending deliveries of a relay. */
  readonly waiting: number;
}

/** A service as an operator names it. */
export interface ServiceName {
  /** A view's `name` or `target`. */
  readonly name: string;
  /** Needed only if several projects have a limit with this name. */
  readonly project?: string | undefined;
}
