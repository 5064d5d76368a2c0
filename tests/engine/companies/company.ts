// An abstract company: what its machines do, whichever way they are written and whatever their ids look like.

/** A call to a provider. */
interface CallStep {
  readonly kind: "call";
  readonly name: string;
}

/** A wait for a partner's event. With `isKeyed`, the event has the partner's own subject, and is routed by its data. */
export interface OutsideStep {
  readonly kind: "outside";
  readonly name: string;
  readonly partner: string;
  readonly isKeyed: boolean;
  readonly hasDeadline: boolean;
}

/** A wait for the end of another machine, or for the answer of a shared one. */
interface AwaitStep {
  readonly kind: "await";
  readonly name: string;
  readonly machineId: string;
  readonly hasDeadline: boolean;
}

/** A child saga. */
interface ChildStep {
  readonly kind: "child";
  readonly name: string;
  readonly machineId: string;
}

export type Step = CallStep | OutsideStep | AwaitStep | ChildStep;

/**
 * `part`: its starter waits for it. `follower`: nothing waits for it. `shared`: one instance serves all orders of a
 * customer, and its starter may or may not wait for it.
 */
export type Role = "cart" | "batch" | "order" | "part" | "follower" | "shared" | "child";

export interface Machine {
  readonly id: string;
  readonly role: Role;
  /** The machine whose event reaches it first, and how many steps that one has completed by then. */
  readonly starter?: { readonly machineId: string; readonly stepsDone: number } | undefined;
  /** Whether it has a subject of its own, and so is reached by `keyFrom`. Otherwise it has its starter's subject. */
  readonly isKeyed: boolean;
  readonly steps: readonly Step[];
  /** Whether it keeps an event that arrives before the step that waits for it. A saga always does. */
  readonly defers?: boolean;
  /** Whether a cancellation ends its waits: the customer's for an order, and the order's for a part. None is ever sent. */
  readonly isCancellable?: boolean;
  /** Whether its partner can decline, so that it returns to its first state and its starter asks again. */
  readonly loops?: boolean;
  /** For a shared machine: whether it has a final state. */
  readonly canEnd?: boolean;
  /** For a shared machine: whether a partner opens it before its first order. */
  readonly isOpenedOutside?: boolean;
  /**
   * For a shared machine without a call: it holds each request until a partner releases it. The list has the fault of each
   * customer's releases.
   */
  readonly releases?: readonly ("withheld" | "invalid" | undefined)[];
}

/**
 * `withheld`: the partner's event is not sent. `early`: it is sent during an earlier step. `premature`: it is sent before
 * the instance exists, and is dead-lettered. `invalid`: it fails its schema, and is dead-lettered. `failing`: the call
 * fails for good. `retried`: the call fails, and its next attempt is an hour away. `paused-child`: a child's call fails.
 */
export const FAULT_KINDS = [
  "withheld",
  "early",
  "premature",
  "invalid",
  "failing",
  "retried",
  "paused-child",
] as const;

export interface Fault {
  readonly kind: (typeof FAULT_KINDS)[number];
  readonly machineId: string;
  readonly step: string;
}

export interface Order {
  readonly index: number;
  readonly customer: number;
  /** The number of its batch, if the company imports orders. */
  readonly batch: number;
  /** Whether it bypasses the company's cart or batch. */
  readonly isDirect: boolean;
  /** Whether the partner of a looping machine declines once. */
  readonly isDeclinedOnce: boolean;
  /** Whether its partners send their events again once it has stopped or finished. */
  readonly isRepeated: boolean;
  readonly fault: Fault | undefined;
}

export interface Company {
  readonly seed: number;
  /** Each machine follows its starter. */
  readonly machines: readonly Machine[];
  readonly orders: readonly Order[];
}

/** An instance. */
export interface Place {
  readonly machineId: string;
  readonly subject: string;
}

export const ORDER = "order";

export function isSamePlace(one: Place, other: Place): boolean {
  return one.machineId === other.machineId && one.subject === other.subject;
}

export function nameOf({ machineId, subject }: Place): string {
  return `${machineId}/${subject}`;
}

export function getMachine({ machines }: Pick<Company, "machines">, id: string): Machine {
  const machine = machines.find((one) => one.id === id);
  if (machine === undefined) throw new Error(`the company has no machine '${id}'`);
  return machine;
}

export function findStarter(company: Company, { starter }: Machine): Machine | undefined {
  return starter && getMachine(company, starter.machineId);
}

/** The step at which a machine's starter waits for it. */
export function findAwaitingStep(company: Company, machine: Machine): Step | undefined {
  return findStarter(company, machine)?.steps.find(
    (step) => "machineId" in step && step.machineId === machine.id,
  );
}
