// A repair applies to the facts that its operator saw, and to nothing that the operator's role hides.

import { isLateReport } from "../../dead-letters/saga-errors.ts";
import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import {
  awaitsOperator,
  DISPOSITIONS,
  dispositionOf,
  mostSerious,
} from "../../ledger/ledger-standing.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { ChildLedger, LedgerEntry } from "../../ports/ledger-entry.ts";
import type { CommandRecord, Seen } from "../../ports/records.ts";
import { type Finding, finding } from "../findings.ts";
import type { CheckedTarget } from "../instances/action-context.ts";
import type { Planning } from "../operation-dependencies.ts";
import { type Repairing, seenOf, targetsOf } from "./seen-facts.ts";

/**
 * Check the conditions of a command's target.
 *
 * @param key - the instance that the command names, or that of its dead letter
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function checkTarget(
  deps: Planning,
  command: CommandRecord,
  key: InstanceKey,
  repair: Repairing,
): Promise<CheckedTarget> {
  const { target, dryRun, parameters } = command;
  const isShown = dryRun && parameters.jobId === undefined;
  if (!isShown && (target.seen ?? target.machines) === undefined) return { findings: [] };
  const read = deps.facts.member(key)?.read;
  const now = read && seenOf(read, repair);
  const { seen } = target;
  const isSame = !seen || (seen.state === now?.state && (seen.entry ?? now.entry) === now.entry);
  // An answer about a step covers the steps of its child.
  const answered = read && parameters.answer !== undefined ? targetsOf(read, repair) : [];
  return {
    findings: [
      ...roleFindings(command, childrenOf(answered)),
      ...(isSame ? [] : [finding("Target", "refusal", await describeChange(deps, read, seen))]),
    ],
    seen: isShown ? now : undefined,
  };
}

/** A refusal if the command would act on one of these descendants, and the operator's role does not include it. */
export function roleFindings(
  { target: { machines } }: CommandRecord,
  descendants: readonly InstanceKey[],
): readonly Finding[] {
  const ids = new Set(descendants.map(({ machineId }) => machineId));
  const hidden = [...ids].filter((id) => machines?.includes(id) === false).join("' and '");
  const why = `this would act on a child saga that your role cannot see: ask an operator whose role includes the machine '${hidden}'`;
  return hidden === "" ? [] : [finding("Role", "refusal", why)];
}

function childrenOf(entries: readonly LedgerEntry[]): readonly ChildLedger[] {
  return entries.flatMap(({ child }) => (child ? [child, ...childrenOf(child.ledger)] : []));
}

async function describeChange(
  { commands }: Planning,
  read: SagaLedger | undefined,
  seen: Seen,
): Promise<string> {
  const advice = "look at the saga again";
  if (read === undefined) return "the saga that this action was offered for does not exist";
  const entries = read.ledger.filter(
    ({ key, step, isSuperseded }) =>
      seen.entry === undefined || key === seen.entry || (step === seen.entry && !isSuperseded),
  );
  const owner = childrenOf(read.ledger).find(({ ledger }) =>
    ledger.some(({ key }) => key === seen.entry),
  );
  if (owner !== undefined && seen.entry !== undefined)
    return `'${seen.entry}' is an entry of the child saga ${owner.machineId}/${owner.subject}: name that saga instead`;
  const actions = await commands.listLastActions([read.instance, ...childrenOf(entries)]);
  const last = actions.find(({ isFollowUp }) => !isFollowUp);
  const letters = entries.filter(awaitsOperator).map(({ deadLetterId }) => deadLetterId);
  const isReported = read.records.letters.some(
    ({ id, errorName }) => letters.includes(id) && isLateReport(errorName),
  );
  const causes = [
    isReported && "its service has reported an outcome since",
    last && `the last action was '${last.action}', by ${last.actor} at ${last.at}`,
  ].filter(Boolean);
  const who = causes.join(", and ") || "no operator has acted on it";
  return `${changeText(entries, seen)} (${who}): ${advice}`;
}

function changeText(entries: readonly LedgerEntry[], { entry: name, state }: Seen): string {
  const since = "since this action was offered";
  const entry = mostSerious(entries);
  if (name === undefined) return `the saga has changed ${since}`;
  if (entry === undefined) return `'${name}' is not in the saga's ledger`;
  const index = entries.length === 1 && entry.item !== undefined ? `[${entry.item}]` : "";
  const step = `step '${entry.step}${index}'`;
  const now = DISPOSITIONS[dispositionOf(entry)].label;
  const was = Object.entries(DISPOSITIONS).find(([one]) => state.startsWith(`${one}.`))?.[1].label;
  return was === undefined || was === now
    ? `${step} has changed ${since}, and is ${now}`
    : `${step} was ${was} when this action was offered, and is now ${now}`;
}
