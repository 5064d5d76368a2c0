import type { NewDeadLetter } from "../dead-letters/letter.ts";
import { keyOfStepCall } from "../planner/saga/saga-calls.ts";
import type { InstanceRecord } from "../ports/records.ts";
import { abandonedCallOf, requestOfLetter } from "../ports/saga-work-keys.ts";
import type { Declarations } from "./declarations.ts";

/** An effect in the outside world. A service applies each idempotency key once. */
export interface Entry {
  readonly name: string;
  readonly key: string;
  /** `repeated`: a compensation that found its effect undone already. */
  readonly status: "applied" | "undone" | "repeated";
  /** Whether the machine received the result of the call that caused this effect. */
  readonly isConfirmed: boolean;
  /** Whether a dead letter reports this effect. */
  readonly isReported: boolean;
  /** Set once the instance has been in a success state that is not final, with this effect in place. */
  readonly hasSucceeded?: true;
}

/** The effects of one instance, oldest first. */
export type Ledger = readonly Entry[];

/** A call that takes effect. */
export interface AppliedCall {
  readonly name: string;
  readonly key: string;
  /** For a saga's compensation, the idempotency key of the step that it undoes. */
  readonly stepKey?: string | undefined;
  readonly isConfirmed: boolean;
}

/**
 * Maximum number of equal entries in a ledger. Two show that something happened twice; without a limit, the search
 * would not terminate on a loop.
 */
const COPIES_MAX = 2;

/** The ledger after a call has taken effect. */
export function applyCall({ undoes }: Declarations, ledger: Ledger, call: AppliedCall): Ledger {
  const { name, key, isConfirmed } = call;
  const known = ledger.find((entry) => entry.key === key);
  if (known !== undefined) return isConfirmed ? update(ledger, known, { isConfirmed }) : ledger;
  const entry = { name, key, isConfirmed, isReported: false };
  const undone = undoes.get(name);
  if (undone !== undefined) return undo(ledger, undone, entry, call.stepKey);
  const rest = ledger.filter((other) => other.name !== name || other.status === "applied");
  return append(rest, { ...entry, status: "applied" });
}

/** Apply a compensation to the ledger. Compensating a call that never took effect changes nothing. */
function undo(
  ledger: Ledger,
  names: readonly string[],
  entry: Omit<Entry, "status">,
  stepKey: string | undefined,
): Ledger {
  const meant = ledger.filter(({ name, key }) => names.includes(name) && (stepKey ?? key) === key);
  const latest = names.flatMap(
    (name) => meant.findLast((one) => one.name === name && one.status === "applied") ?? [],
  );
  if (latest.length === 0)
    return meant.length === 0 ? ledger : append(ledger, { ...entry, status: "repeated" });
  return latest.reduce((all, one) => update(all, one, { status: "undone" }), ledger);
}

/**
 * Mark as reported the effects that `unknown_outcome` dead letters refer to.
 *
 * @param before - the instance before the step that wrote the dead letters
 */
export function reportCalls(
  ledger: Ledger,
  letters: readonly NewDeadLetter[],
  before: InstanceRecord | undefined,
): Ledger {
  const keys = letters.flatMap((letter) => {
    const request = requestOfLetter(letter);
    if (request !== undefined) return request.step;
    const call = abandonedCallOf(letter);
    return call && before ? (keyOfStepCall(before, call.step) ?? call.step) : [];
  });
  if (keys.length === 0) return ledger;
  return ledger.map((entry) => (keys.includes(entry.key) ? { ...entry, isReported: true } : entry));
}

function append(ledger: Ledger, entry: Entry): Ledger {
  const copies = ledger.filter(
    ({ name, status }) => name === entry.name && status === entry.status,
  );
  if (copies.length < COPIES_MAX) return [...ledger, entry];
  const dropped = copies.find(({ isReported }) => isReported) ?? copies.at(-1);
  return [...ledger.filter((other) => other !== dropped), entry];
}

function update(ledger: Ledger, entry: Entry, change: Partial<Entry>): Ledger {
  return ledger.map((other) => (other === entry ? { ...entry, ...change } : other));
}
