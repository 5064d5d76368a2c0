import type { EffectRecord } from "../../ports/records.ts";
import type { EffectCall, EffectWrite } from "../../ports/step-commit.ts";
import { LOOKUP_PREFIX } from "../../sagas/saga-names.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import { withQueue } from "../queue-call.ts";

/**
 * A call that runs the lookup of another, with that call's arguments and under its limit.
 *
 * @param id - makes its ref unique
 */
export function lookupCallOf(
  runtime: MachineRuntime,
  { subject, ref, revision, src, call, idempotencyKey, causeEventId, causeDepth }: EffectRecord,
  id: string,
  asks: Omit<NonNullable<EffectCall["asks"]>, "ref" | "revision">,
): EffectWrite {
  const { input, context, progress, priority } = call;
  const event = asks.followUp ? call.event : { type: "operator.lookup" };
  const forEach = call.forEach && { ...call.forEach, context: undefined };
  return withQueue(runtime, subject, {
    revision,
    ref: LOOKUP_PREFIX + id,
    kind: "action",
    src,
    chartId: runtime.chartId,
    call: {
      event,
      input,
      context,
      forEach,
      progress,
      ...(priority && { priority }),
      asks: { ...asks, ref, revision },
    },
    idempotencyKey,
    causeEventId,
    causeDepth,
  });
}
