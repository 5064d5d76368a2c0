import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import { keyOutcomeOf } from "../../ledger/key-history.ts";
import { type MachineRuntime, versionOf } from "../../planner/machines/machine-runtime.ts";
import { keyPolicyOf } from "../../planner/saga/key-policy.ts";
import { lookupCallOf } from "../../planner/saga/lookup-call.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { CommandRecord, EffectRecord, LetterRecord, PastCall } from "../../ports/records.ts";
import { abandonedCallOf } from "../../ports/saga-work-keys.ts";
import type { EffectWrite } from "../../ports/step-commit.ts";
import { type Finding, finding } from "../findings.ts";
import type { Planning } from "../operation-dependencies.ts";
import { loadAbandonedCall } from "./abandoned-call.ts";
import { IN_FLIGHT, type Proposal } from "./conclude.ts";
import { letterEntryOf } from "./letter-entry.ts";

const NOT_ASKABLE =
  "only the open dead letter of a saga's paused step, or of a call with an unknown outcome, can be looked up: replay or resolve this one";

/** The key that a lookup of a dead letter asks about. */
export interface Askable {
  readonly entry: LedgerEntry;
  /** The latest call with the key. */
  readonly call: PastCall;
  readonly isPaused: boolean;
}

/** @returns what a lookup of the dead letter would ask about, or the reason why it would settle nothing */
export function findAskable(read: SagaLedger, letterId: string): Askable | string {
  const { records, ledger } = read;
  const letter = records.letters.find(({ id }) => id === letterId);
  if (letter === undefined || letter.resolution !== null) return NOT_ASKABLE;
  const isPaused = abandonedCallOf(letter) === undefined;
  const paused = records.calls.find(
    ({ id, status }) => id === letter.effectId && status === "dead",
  );
  const entry = isPaused
    ? paused && ledger.find(({ key }) => key === paused.idempotencyKey)
    : letterEntryOf(read, letterId)?.entry;
  const calls = records.calls.filter(({ idempotencyKey }) => idempotencyKey === entry?.key);
  const call = calls.at(-1);
  if (entry === undefined || call === undefined) return NOT_ASKABLE;
  if (call.child !== undefined)
    return `step '${entry.step}' runs a child saga: look up the dead letters of that saga`;
  // A success whose result was lost does not count, because the lookup can recover that result.
  if (keyOutcomeOf(calls).hasSucceeded || letter.errorName === LATE_COMPENSATION)
    return `its service has already reported what became of step '${entry.step}': diagnose the saga to see what is left to do`;
  if (!isPaused && entry.isPending)
    return `a call of step '${entry.step}' has not ended: wait for it`;
  return { entry, call, isPaused };
}

/**
 * Ask the provider of a paused step, or of a call with an unknown outcome, what became of its key. The lookup runs as a
 * call of its own, under the step's timeout and limit, and the command waits for it.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function planLookup(
  deps: Planning,
  command: CommandRecord,
  letter: LetterRecord,
): Promise<Proposal> {
  const key = { machineId: letter.consumer, subject: letter.subject };
  const facts = letter.machineId === undefined ? {} : key;
  const refuse = (why: string): Proposal => ({
    findings: [finding("Lookup", "refusal", why)],
    facts,
  });
  if (letter.source !== "effect") return refuse(NOT_ASKABLE);
  const { work, read } = deps.facts.member(key) ?? {};
  if (work?.calls.some(({ commandId }) => commandId === command.id)) return IN_FLIGHT;
  const asked = read === undefined ? NOT_ASKABLE : findAskable(read, letter.id);
  if (typeof asked === "string") return refuse(asked);
  const loaded = await loadCall(deps, letter, asked);
  if (typeof loaded === "string") return refuse(loaded);
  const { runtime, call } = loaded;
  if (keyPolicyOf(runtime, call.ref)?.lookup === undefined)
    return refuse(`step '${asked.entry.step}' declares no lookup: check its provider yourself`);
  return {
    findings: lookupFindings(asked),
    facts,
    prepare: () => ({
      prediction: { outcome: "retrying", machineVersion: runtime.version },
      perform: (progress) => ({
        waits: { kind: "command-waits", commandId: command.id, progress },
        writes: { effects: [lookupCall(runtime, command, letter, call, asked)] },
        audit: { detail: { idempotencyKey: call.idempotencyKey }, outcome: "asked" },
      }),
    }),
  };
}

async function loadCall(
  deps: Planning,
  letter: LetterRecord,
  { call: { id } }: Askable,
): Promise<{ readonly runtime: MachineRuntime; readonly call: EffectRecord } | string> {
  const latest = await deps.commands.findEffect(id);
  if (latest === undefined) return "the service call no longer exists";
  const abandoned = abandonedCallOf(letter);
  if (abandoned !== undefined) {
    const first = await loadAbandonedCall(deps, letter, abandoned);
    if (typeof first === "string") return first;
    const { progress = first.call.call.progress } = latest.call;
    return { ...first, call: { ...first.call, call: { ...first.call.call, progress } } };
  }
  const lookup = versionOf(deps.env.machines, latest);
  return lookup.kind === "missing" ? lookup.why : { runtime: lookup.runtime, call: latest };
}

function lookupFindings({ entry: { step, key }, isPaused }: Askable): readonly Finding[] {
  const outcomes = isPaused
    ? "If it was applied, the saga continues with its result. If it was refused, the step fails"
    : "If it was applied, that is recorded, and the dead letter stays open until you undo or keep the step. If it was refused, the dead letter is resolved";
  const detail = `this asks the provider about '${step}', and does not send the call again. ${outcomes}. Otherwise nothing changes`;
  return [
    finding("Lookup", "fine", detail),
    finding("Original call", "fine", `the step was called with idempotency key '${key}'`),
  ];
}

function lookupCall(
  runtime: MachineRuntime,
  { id: commandId, actor, reason }: CommandRecord,
  letter: LetterRecord,
  call: EffectRecord,
  { call: { id: effectId, attempts, errors }, isPaused }: Askable,
): EffectWrite {
  const { occurrences } = letter;
  const asks = { effectId, attempts, errorCount: errors.length, occurrences, isPaused };
  return {
    ...lookupCallOf(runtime, call, commandId, asks),
    revision: letter.revision ?? call.revision,
    commandId,
    replay: { letterId: letter.id, action: "lookup", actor, ...(reason && { reason }) },
  };
}
