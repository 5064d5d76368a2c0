// The ways to declare the step `book`, and what the manual promises for each.
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { MINUTE, SECOND } from "./faults.ts";

interface Shape {
  readonly kind: "step" | "forEach" | "xstate";
  /** Whether the call waits out an outage. A compensation always does. */
  readonly waits: boolean;
  /** The options of the step, or the settings of the XState service. */
  readonly options?: object;
  /** Its attempts, if it does not retry for ten minutes. A call that waits uses none for an outage. */
  readonly attempts?: number;
  /** Whether the order goes on without the booking after the last attempt. */
  readonly goesOn?: boolean;
  /** Whether the order stops for an operator if the provider declines it. */
  readonly stopsOnRefusal?: boolean;
  readonly isReadOnly?: boolean;
  /** Set if the provider forgets its keys, and the step declares that. */
  readonly keyLifetimeMs?: number;
  readonly hasLookup?: boolean;
  readonly isPivot?: boolean;
  /** Whether each tenant has its own limit, and so its own gate. */
  readonly isPerTenant?: boolean;
}

export const OWN_BACKOFF_MS = 5 * SECOND;
const OWN_ATTEMPTS = 4;
const retry = new RetryPolicy({
  maxAttempts: OWN_ATTEMPTS,
  baseMs: OWN_BACKOFF_MS,
  maxMs: OWN_BACKOFF_MS,
  jitter: "none",
});

const WAITING = { kind: "step", waits: true } as const;
const HASTY = { kind: "step", waits: false } as const;

const ALL = {
  plain: WAITING,
  rounds: { ...WAITING, options: { rounds: 2 } },
  optional: { ...WAITING, options: { continueOn: "refusal" } },
  pausing: { ...WAITING, options: { pauseOn: "any-error" }, stopsOnRefusal: true },
  shortKeys: { ...WAITING, keyLifetimeMs: 6 * MINUTE },
  lookedUp: { ...WAITING, hasLookup: true },
  perTenant: { ...WAITING, isPerTenant: true },
  items: { kind: "forEach", waits: true },
  machine: { kind: "xstate", waits: true, attempts: 5, stopsOnRefusal: true },
  ownRetry: { ...HASTY, options: { retry }, attempts: OWN_ATTEMPTS },
  compensating: { ...HASTY, options: { pauseOn: "programming-error" } },
  choosing: { ...HASTY, options: { pauseOn: () => false } },
  bestEffort: { ...HASTY, options: { continueOn: "any-error" }, goesOn: true, isReadOnly: true },
  tolerant: { kind: "forEach", waits: false, options: { tolerate: { share: 1 } }, goesOn: true },
  machineWithOnError: {
    kind: "xstate",
    waits: false,
    options: { readOnly: true },
    attempts: 1,
    goesOn: true,
    isReadOnly: true,
  },
  machineWithPolicy: {
    kind: "xstate",
    waits: false,
    options: { retry },
    attempts: OWN_ATTEMPTS,
    stopsOnRefusal: true,
  },
} as const satisfies Record<string, Shape>;

export type ShapeName = keyof typeof ALL | "pivot";
export const SHAPES: Readonly<Record<ShapeName, Shape>> = {
  ...ALL,
  pivot: { ...WAITING, isPivot: true },
};
/** The shapes of random scenarios. `pivot` is left out, because only a cancellation distinguishes it from a plain step. */
export const SHAPE_NAMES = Object.keys(ALL) as ShapeName[];

/** The items of each `forEach`. Two run at a time. */
export const ITEMS: readonly string[] = ["single", "double", "suite"];
