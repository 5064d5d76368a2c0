import type { Envelope } from "../envelope/envelope.ts";
import type { DatabasePassword } from "./database-password.ts";
import type { InstanceKey } from "./engine-store.ts";
import type { StepCommit } from "./step-commit.ts";

/** The outcome of handing a start to a worker. Unless it is `started`, the client publishes the start as usual. */
export type HandedStart =
  /** The event was committed together with the instance's first transition. */
  | { readonly kind: "started" }
  /** Nothing was written. */
  | { readonly kind: "declined" }
  /** The commit may have succeeded. */
  | { readonly kind: "unknown"; readonly error: unknown };

export type TakeStart = (key: InstanceKey, envelope: Envelope) => Promise<HandedStart>;

/** Connects a worker with the clients in its process. It outlives the worker's engine, which a failover replaces. */
export interface HandOver {
  readonly databaseUrl: string;
  readonly directDatabaseUrl?: string | undefined;
  readonly password?: DatabasePassword | undefined;
  /** Set by each engine when it starts. An engine that has stopped declines. */
  takeStart?: TakeStart;
  /** Called after each commit of the worker's dispatcher. */
  readonly listeners: Set<(commit: StepCommit) => void>;
}

/** The key of a worker's {@link HandOver}. It is a registered symbol, because a bundler may duplicate this module. */
export const HAND_OVER: unique symbol = Symbol.for("sagascope.handOver.1");
