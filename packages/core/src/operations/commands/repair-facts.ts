import type { Chart } from "../../charts/chart.ts";
import type { LetterEvidence } from "../../dead-letters/evidence.ts";
import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import type { MachineCatalog, MachineLookup } from "../../planner/machines/machine-runtime.ts";
import { type UndoFacts, undoMemberOf } from "../../planner/saga/decide-undo.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { FamilyMember, LateReport, LetterRecord, PastCall } from "../../ports/records.ts";

/** A machine that has routes for a saga's events, and the instance that they reach. */
export interface Consumer {
  readonly machineId: string;
  /** Undefined if the instance's key is not known before the saga runs. */
  readonly subject: string | undefined;
  /** Its chart's names for the saga events that report success. */
  readonly events: readonly string[];
  /** Whether it consumes the saga's completion, or reacts to both its successes and its failures. */
  readonly needsResult: boolean;
}

/** Another machine that consumes an instance's events, or produces events for it. */
export interface Peer extends Pick<Consumer, "machineId" | "subject"> {
  /** The event type that the peer consumes. */
  readonly consumes?: string;
  /** The event that the peer produces, by its name in the instance's chart. */
  readonly produces?: string;
}

/** A member of a command's family. Its `past` has the ledgers of its children. */
export interface Member extends FamilyMember {
  /** Its compiled chart version, or the reason why this worker cannot run it. */
  readonly lookup: MachineLookup;
  /** Its chart, which is known even if this worker cannot run it. */
  readonly chart: Chart | undefined;
  /** Undefined unless it is a saga. Needs none of the saga's code. */
  readonly read: SagaLedger | undefined;
}

/** Everything that a command's checks depend on and that can change. The command's commit fails if any of it has. */
export interface RepairFacts {
  /** The dead letter that the command names. */
  readonly letter: LetterRecord | undefined;
  /** For a job's resolution: the dead letter's evidence, if it has changed since the selection. */
  readonly newEvidence?: LetterEvidence | undefined;
  /** For a resolution that is not bound to a dry run: the dead letter's latest late report. */
  readonly lateReport?: LateReport | undefined;
  /** For a restart: the machines that have routes for the saga's events. */
  readonly consumers: readonly Consumer[];
  /** For a rewind: the machines that exchange events with the instance. */
  readonly peers: readonly Peer[];
  /** The ancestors from the root down, the command's own instance, its descendants, and its consumers or peers. */
  readonly members: readonly Member[];
  member(key: InstanceKey | undefined): Member | undefined;
}

/** A member's service calls and side effects, of any status. */
export function callsOf(member: Member | undefined): readonly PastCall[] {
  return [...(member?.past?.calls ?? []), ...(member?.actions ?? [])];
}

/** The instance whose dead letter this is. */
export function keyOfOwner({ consumer: machineId, subject }: LetterRecord): InstanceKey {
  return { machineId, subject };
}

/** The facts that decide an undo of the command's own instance; undefined if it does not exist. */
export function undoFactsOf(
  machines: MachineCatalog,
  facts: RepairFacts,
  key: InstanceKey,
): UndoFacts | undefined {
  const own = facts.member(key);
  if (own?.instance === undefined) return undefined;
  return {
    ...undoMemberOf(machines, own.instance),
    ledger: own.read?.ledger ?? [],
    calls: own.past?.calls ?? [],
    finishedMsAgo: own.finishedMsAgo ?? 0,
    root: facts.members[0] === own ? undefined : facts.members[0],
    descendant(child) {
      const member = facts.member(child);
      return member?.instance && undoMemberOf(machines, member.instance);
    },
  };
}
