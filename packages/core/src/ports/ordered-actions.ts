import { LOG_ACTION, RECEIVE_ACTION } from "../instances/actors/actor-call.ts";
import type { PastCall } from "./records.ts";

type NamedCall = Pick<PastCall, "ref" | "src">;

/** The earliest pending action of an instance, which is the only one that may run. */
export interface NextAction {
  readonly machineId: string;
  readonly subject: string;
  readonly id: string;
  readonly token: string;
  /** The time until it may be attempted; 0 if it is due or running. */
  readonly dueInMs: number;
}

/**
 * Whether a call is a side-effect action of a chart, and so runs in its instance's order. Only these have the ref
 * `<action>#<n>`, unlike the lookups and replayed compensations that are stored with the same kind. A message to a
 * callback has the order of that callback instead.
 */
export function isOrderedAction(call: NamedCall & { readonly kind: string }): boolean {
  const { kind, ref, src } = call;
  return kind === "action" && src !== RECEIVE_ACTION && ref.replace(/#\d+$/, "") === src;
}

/**
 * The later actions whose effects a replay of `action` could overwrite. The pending ones count too, because they may run
 * before the replay commits.
 *
 * @param actions - the calls of the kind `action` that its instance has, of any status
 */
export function listLaterActions<Call extends NamedCall & Pick<PastCall, "id">>(
  action: Call,
  actions: readonly Call[],
): readonly Call[] {
  const isWrite = ({ ref, src }: Call) =>
    src !== LOG_ACTION && isOrderedAction({ kind: "action", ref, src });
  if (!isWrite(action)) return [];
  return actions.filter((other) => BigInt(other.id) > BigInt(action.id) && isWrite(other));
}
