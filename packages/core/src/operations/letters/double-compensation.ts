import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import { leavesOf, standingOf } from "../../ports/ledger-standing.ts";
import type { LetterRecord } from "../../ports/records.ts";
import { type Finding, finding } from "../findings.ts";
import type { OperationDependencies } from "../operation-dependencies.ts";
import { findLetterEntry, whyOwed } from "./letter-entry.ts";

/**
 * Check whether replaying an unknown outcome could undo its step twice, or could not undo it. A replay does not share its
 * key with the saga's own compensation, so a service cannot tell that one repeats the other.
 *
 * @param key - the step's idempotency key or request id
 */
export async function doubleCompensationFindings(
  deps: OperationDependencies,
  letter: LetterRecord,
  key: string,
): Promise<readonly Finding[]> {
  const found = await findLetterEntry(deps, letter, key);
  if (found === undefined) return [];
  const { entry, step, hasResult } = found;
  const owed = whyOwed(found);
  if (owed !== undefined) {
    const detail = `the saga has yet to compensate '${step.name}' itself, so a replay could undo it twice: ${owed}`;
    return [finding("Earlier compensation", "refusal", detail)];
  }
  if (entry.child !== undefined) return childFindings(entry);
  if (entry.state !== "unknown" || entry.compensation === undefined) return [];
  if (entry.compensation.error !== undefined || entry.isPending) return [];
  // If another attempt gave the result, a service that honours the key did nothing for the late one.
  const detail = `'${step.name}' has been compensated once, and a replay compensates it again under another key: unless the service shows that the step is still in effect, resolve the dead letter instead`;
  return [finding("Earlier compensation", hasResult ? "forcible" : "warning", detail)];
}

/** A child that has ended without completing runs no further compensation. */
function childFindings({ child }: LedgerEntry): readonly Finding[] {
  if (child?.phase !== "compensated" && child?.phase !== "cancelled") return [];
  const left = leavesOf(child.ledger).filter(
    ({ entry }) => entry.state !== "declared" && standingOf(entry) !== "cleared",
  );
  if (left.length === 0) return [];
  const steps = [...new Set(left.map(({ entry }) => entry.step))].join("', '");
  const detail = `the child saga '${child.machineId}' has ended and will not compensate '${steps}', so this fails: check that in its service, then resolve the dead letter with an answer`;
  return [finding("Child", "warning", detail)];
}
