// A machine's states and transitions, from which both its JSON chart and its XState machine are written.

import { type Company, findAwaitingStep, getMachine, type Machine, type Step } from "./company.ts";
import {
  canBeWithdrawn,
  canFail,
  doneEvent,
  failedEvent,
  findCancellation,
  partnerEvent,
  progressEvent,
  releaseEvent,
  retryEvent,
  shopEvent,
  startEvent,
  WITHDRAWN,
  wiresOf,
} from "./wiring.ts";

export const DEADLINE_MS: number = 30 * 86_400_000;

export interface Move {
  readonly target?: string;
  /** `keep` stores the event's data, `hold` appends it as a row, and `take` takes the next row. */
  readonly action?: "keep" | "hold" | "take";
  readonly guard?: "hasRows";
  readonly publishes?: string | undefined;
}

export interface FlowState {
  readonly on?: Readonly<Record<string, Move>>;
  readonly always?: readonly Move[];
  readonly deadline?: Move;
  readonly invoke?: { readonly src: string; readonly onDone: Move };
  readonly defers?: readonly string[];
  readonly isFinal?: true;
  readonly tags?: readonly string[];
}

/** The states by name. The first is the initial one. */
export type Flow = Readonly<Record<string, FlowState>>;

const FINAL = { isFinal: true } as const;

export function flowOf(company: Company, machine: Machine): Flow {
  if (machine.role === "batch") return batchFlow(machine);
  return machine.role === "shared" ? sharedFlow(company, machine) : linearFlow(company, machine);
}

/** The event that completes a step, if the step is a wait. */
export function findAwaited(company: Company, machine: Machine, step: Step): string | undefined {
  if (step.kind === "outside") return partnerEvent(machine, step);
  return step.kind === "await" ? doneEvent(getMachine(company, step.machineId)) : undefined;
}

function linearFlow(company: Company, machine: Machine): Flow {
  const { steps } = machine;
  const wires = wiresOf(company);
  const after = (stepsDone: number): Move => {
    const event = progressEvent(machine, stepsDone);
    const isPublished = stepsDone === steps.length || wires.some((wire) => wire.event === event);
    const target = steps[stepsDone]?.name ?? "completed";
    return { target, publishes: isPublished ? event : undefined };
  };
  const states = steps.map((step, at): [string, FlowState] => {
    const later = steps.slice(at + 1).flatMap((one) => findAwaited(company, machine, one) ?? []);
    const state = stepState(company, machine, step, after(at + 1));
    return [step.name, { ...state, ...(machine.defers && later.length > 0 && { defers: later }) }];
  });
  return {
    new: { on: { [startEvent(company, machine)]: { ...after(0), action: "keep" } } },
    ...Object.fromEntries(states),
    completed: FINAL,
    ...(canFail(company, machine) && { failed: FINAL }),
    ...(canBeWithdrawn(machine) && { cancelled: { ...FINAL, tags: ["compensated"] } }),
  };
}

function stepState(company: Company, machine: Machine, step: Step, next: Move): FlowState {
  if (step.kind === "call" || step.kind === "child") {
    const isWithdrawable = step.kind === "call" && canBeWithdrawn(machine);
    return {
      invoke: { src: step.name, onDone: next },
      ...(isWithdrawable && { on: { [WITHDRAWN]: { target: "cancelled" } } }),
    };
  }
  const fail = { target: "failed", publishes: failedEvent(machine) };
  const cancellation = findCancellation(company, machine);
  // The cancellation comes first, so that a reader who takes the first event for the expected one is wrong.
  const on: Record<string, Move> = cancellation === undefined ? {} : { [cancellation]: fail };
  if (step.kind === "outside") {
    on[partnerEvent(machine, step)] = next;
    if (machine.loops)
      on[partnerEvent(machine, step, true)] = { target: "new", publishes: retryEvent(machine) };
  } else {
    const part = getMachine(company, step.machineId);
    on[doneEvent(part)] = next;
    if (canFail(company, part)) on[failedEvent(part)] = fail;
    if (part.loops) on[retryEvent(part)] = { publishes: startEvent(company, part) };
  }
  return { on, ...(step.hasDeadline && { deadline: fail }) };
}

/** A shared machine serves one order at a time, and defers the others. */
function sharedFlow(company: Company, machine: Machine): Flow {
  const request = startEvent(company, machine);
  const publishes = findAwaitingStep(company, machine) && doneEvent(machine);
  const [call] = machine.steps;
  const serve: Move = { action: "keep", ...(call ? { target: call.name } : { publishes }) };
  const close = machine.canEnd && { [shopEvent(machine, "Closed")]: { target: "closed" } };
  const holding = machine.releases && {
    [request]: { action: "hold" } as const,
    [releaseEvent(machine)]: { action: "take", publishes } as const,
  };
  return {
    ...(machine.isOpenedOutside && {
      new: { on: { [shopEvent(machine, "Opened")]: { target: "open" } } },
    }),
    open: { on: { [request]: serve, ...close, ...holding } },
    ...(call && {
      [call.name]: {
        invoke: { src: call.name, onDone: { target: "open", publishes } },
        defers: [request],
      },
    }),
    ...(machine.canEnd && { closed: FINAL }),
  };
}

function batchFlow(machine: Machine): Flow {
  const onDone = { target: "checking", action: "take", publishes: doneEvent(machine) } as const;
  return {
    new: { on: { [shopEvent(machine, "Opened")]: { target: "checking", action: "keep" } } },
    checking: { always: [{ guard: "hasRows", target: "read" }, { target: "completed" }] },
    read: { invoke: { src: "read", onDone } },
    completed: FINAL,
  };
}
