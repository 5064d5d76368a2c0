import { createHash } from "node:crypto";
import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { SagascopeError } from "../../kernel/errors.ts";
import type { GateOutcome } from "../../kernel/next-gate.ts";
import { isProgrammingError } from "../../kernel/unknown-outcome.ts";
import type { EffectRecord } from "../../ports/records.ts";
import type { CallGate } from "./gate-of-call.ts";

export const ANSWER: GateOutcome = { kind: "answer" };

/** What a failed attempt says about its service; undefined if nothing. Only calls that would wait at a gate can close it. */
export function gateOutcomeOf(
  { machineId, subject }: EffectRecord,
  { waitsOutOutage }: CallGate,
  { isOutage, isServerError, refusal }: ErrorRecord,
  error: unknown,
): GateOutcome | undefined {
  if (!isOutage && !isServerError) {
    const mayBeUnsent = error instanceof SagascopeError || isProgrammingError(error);
    return mayBeUnsent && refusal !== "definite" ? undefined : ANSWER;
  }
  if (!waitsOutOutage) return undefined;
  // Two bytes are enough to distinguish a few instances, and too few to identify a customer.
  const instanceId = createHash("sha256")
    .update(`${machineId}/${subject}`)
    .digest("hex")
    .slice(0, 4);
  return { kind: isOutage ? "outage" : "server-error", instanceId };
}
