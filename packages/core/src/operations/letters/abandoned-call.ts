import { type MachineRuntime, versionOf } from "../../planner/machines/machine-runtime.ts";
import type { EarlierCall, LetterRecord } from "../../ports/records.ts";
import type { Planning } from "../operation-dependencies.ts";

/**
 * The call whose unknown outcome a dead letter reports, with its context.
 *
 * @returns the call and its code, or the reason why they are unavailable
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function loadAbandonedCall(
  { env, commands, facts }: Planning,
  { consumer: machineId, subject, revision: reported }: LetterRecord,
  { step, revision }: { readonly step: string; readonly revision: number },
): Promise<{ readonly runtime: MachineRuntime; readonly call: EarlierCall } | string> {
  const instance = facts.member({ machineId, subject })?.instance;
  const own = instance && versionOf(env.machines, instance);
  if (own?.kind === "found" && own.runtime.saga === undefined)
    return "only a saga's step can be compensated: check whether the call took effect, correct that in the service if needed, then resolve the dead letter";
  const findCall = async (upTo = revision): Promise<EarlierCall | undefined> =>
    (await commands.findCalls({ machineId, subject }, [step], upTo))[0];
  // A worker of 0.3 puts the number of the call's key in the work key, which can be lower than the call's revision.
  const call = (await findCall()) ?? (await findCall(reported));
  if (call?.chartId === undefined) return "the instance no longer exists";
  const lookup = env.machines.version(machineId, call.chartId);
  if (lookup.kind === "missing") return lookup.why;
  // The store keeps the context with a step's first attempt, and may have dropped it from a later one.
  let first = call;
  while (first.call.earlierAttempts && Object.keys(first.call.context).length === 0) {
    const earlier = await findCall(first.revision - 1);
    if (earlier === undefined) break;
    first = earlier;
  }
  const { context } = first.call;
  return { runtime: lookup.runtime, call: { ...call, call: { ...call.call, context } } };
}
