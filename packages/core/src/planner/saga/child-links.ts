import type { ChildCall } from "../../charts/logic.ts";
import type { StepResult } from "../../instances/step-result.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import { ownSubject } from "../../kernel/share.ts";
import { type ParentLink, parentOf } from "../../ports/child-calls.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import type { EffectCall, EffectWrite, EventWrite } from "../../ports/step-commit.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { PlanEnvironment } from "../plan-environment.ts";
import { type CommandCause, childCommand } from "./child-commands.ts";

/** The child sagas that an XState machine is invoking, by the ref of their call. Stored in its snapshot as `sagas`. */
type InvokedSagas = Readonly<
  Record<string, { readonly machineId: string; readonly subject: string }>
>;

/** The child that a service stands for, if any. */
export function findChild({ definition }: MachineRuntime, src: string): ChildCall | undefined {
  const { children } = definition.logic;
  return children !== undefined && Object.hasOwn(children, src) ? children[src] : undefined;
}

/** The `child` of a new call of this service. */
export function childFieldOf(runtime: MachineRuntime, src: string): Pick<EffectCall, "child"> {
  const child = findChild(runtime, src);
  return child === undefined ? {} : { child };
}

/**
 * A child's new snapshot with its parent, which no restart or rewind removes.
 *
 * @param caller - set if a command of the parent caused the step
 */
export function withParent(
  snapshot: JsonValue,
  before: JsonValue | undefined,
  caller: ParentLink | undefined,
): JsonValue {
  const parent = parentOf(before) ?? caller;
  if (parent === undefined) return snapshot;
  const effectIds = [...new Set([...parent.effectIds, ...(caller?.effectIds ?? [])])];
  return { ...(snapshot as JsonObject), parent: { ...parent, effectIds } };
}

/**
 * Record the sagas that an XState machine invokes, and undo those whose state this step leaves. A child that has just
 * completed is undone too, since the machine never receives its result. A parent saga needs none of this, because it
 * waits for its children's calls to end.
 */
export function trackInvokedSagas(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  subject: string,
  instance: InstanceRecord | undefined,
  { snapshot, stoppedEffects }: StepResult,
  effects: readonly EffectWrite[],
  cause: CommandCause & { readonly event: string },
): { readonly snapshot: JsonValue; readonly events: readonly EventWrite[] } {
  const { machineId, saga, definition } = runtime;
  const before = (instance?.snapshot as { readonly sagas?: InvokedSagas } | undefined)?.sagas;
  if (saga !== undefined || (before ?? definition.logic.children) === undefined)
    return { snapshot, events: [] };
  const sagas = new Map(Object.entries(before ?? {}));
  sagas.delete(/^(?:done\.invoke|error\.platform)\.(.+)$/s.exec(cause.event)?.[1] ?? "");
  const events = stoppedEffects.flatMap((ref) => {
    const child = sagas.get(ref);
    sagas.delete(ref);
    const parent = { machineId, subject, ref, effectIds: [] };
    return child ? childCommand(env, child, { action: "undo", parent }, cause) : [];
  });
  for (const { ref, call, idempotencyKey } of effects) {
    if (call.child)
      sagas.set(ref, {
        machineId: call.child.machineId,
        subject: ownSubject(env.share, idempotencyKey),
      });
  }
  return { snapshot: { ...(snapshot as JsonObject), sagas: Object.fromEntries(sagas) }, events };
}
