import { parseChart } from "../../charts/parse-chart.ts";
import { UNDO_EVENT } from "../../envelope/event-names.ts";
import { sagaLedgerOf } from "../../ledger/entries/saga-ledger.ts";
import { versionOf } from "../../planner/machines/machine-runtime.ts";
import { laneKey } from "../../planner/work/work.ts";
import { awaitedChildOf } from "../../ports/child-calls.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import { parentKeyOf } from "../../ports/family-members.ts";
import type { CommandRecord, FamilyMember, LetterRecord } from "../../ports/records.ts";
import type { MemberKey } from "../../ports/step-commit.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import { consumersOfRestart, keyOfConsumer } from "../failures/restart-consumers.ts";
import { peersOfRewind } from "../instances/rewind-peers.ts";
import { isOfFailedStep } from "../letters/lost-timeouts.ts";
import { parentCommandIn } from "../letters/parent-command-letter.ts";
import type { OperationDependencies } from "../operation-dependencies.ts";
import { loadLateReport, newEvidenceOf } from "./late-report.ts";
import { keyOfOwner, type Member, type RepairFacts } from "./repair-facts.ts";

type Members = readonly FamilyMember[];

/** The `callKey` of a restart's consumer or a rewind's peer. No call has this key, so only its instance is read. */
const CONSUMER = "";

/**
 * Read a command's facts, with one read for each level of its family.
 *
 * @param planned - if the command is planned again: its dead letter, as the first plan read it
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function loadFacts(
  deps: OperationDependencies,
  command: CommandRecord,
  planned?: LetterRecord,
): Promise<RepairFacts> {
  const { kind, target, parameters } = command;
  const { letterId, machineId, subject } = target;
  const { jobId } = parameters;
  const letter = letterId === undefined ? undefined : await deps.commands.findLetter(letterId);
  const [key, parent] =
    machineId !== undefined && subject !== undefined
      ? [{ machineId, subject }]
      : familyOfLetter(deps, letter, kind);
  const [own] = await readMembers(deps, key ? [key] : []);
  const consumers =
    kind === "restart" && own?.instance ? await consumersOfRestart(deps, own.instance) : [];
  const peers = kind === "rewind" && own?.instance ? await peersOfRewind(deps, own.instance) : [];
  const related = [...consumers, ...peers].flatMap((one) => keyOfConsumer(one) ?? []);
  const stored = [
    ...(await readAncestors(deps, own?.instance ? parentKeyOf(own.instance) : parent)),
    ...(await withDescendants(deps, own ? [own] : [])),
    ...(await readMembers(deps, [
      ...new Map(related.map((one) => [laneKey(one), { ...one, callKey: CONSUMER }])).values(),
    ])),
  ];
  const byKey = new Map<string, Member>();
  const member = (of: InstanceKey | undefined) => of && byKey.get(laneKey(of));
  // Children first, because a ledger contains those of its children.
  for (const one of stored.toReversed())
    byKey.set(laneKey(one), await withLedger(deps, one, member));
  // Read after the members, whose versions cover the same rows, so that any later evidence makes the commit conflict.
  const ofJob =
    kind === "resolve" && typeof jobId === "string" && letter?.reason === "unknown_outcome"
      ? await deps.commands.findNewEvidence(jobId, letter.id)
      : undefined;
  const lateReport = await loadLateReport(deps, command, letter, planned);
  const newEvidence = jobId === undefined ? undefined : (ofJob ?? newEvidenceOf(lateReport));
  const members = stored.flatMap((one) => member(one) ?? []);
  return { letter, newEvidence, lateReport, consumers, peers, members, member };
}

/**
 * The instance that a dead letter is about and, for a child that may never have started, its parent. An event has neither,
 * unless it is an undo, or its resolution may set a saga's timeout again.
 */
function familyOfLetter(
  { keys, env }: OperationDependencies,
  letter: LetterRecord | undefined,
  kind: string,
): readonly [own?: InstanceKey, parent?: MemberKey] {
  if (letter === undefined) return [];
  if (letter.source === "effect" || letter.source === "state") return [keyOfOwner(letter)];
  if (kind === "replay" && letter.eventType === UNDO_EVENT) return [keyOfOwner(letter)];
  const command = parentCommandIn(letter, keys);
  if (command) return [keyOfOwner(letter), command.parentKey];
  if (kind !== "resolve" || !isOfFailedStep(letter)) return [];
  const lookup = versionOf(env.machines, { machineId: letter.consumer });
  return lookup.kind === "found" && lookup.runtime.saga ? [keyOfOwner(letter)] : [];
}

async function readAncestors(
  deps: OperationDependencies,
  key: MemberKey | undefined,
): Promise<Members> {
  const [parent] = await readMembers(deps, key ? [key] : []);
  if (parent === undefined) return [];
  return [...(await readAncestors(deps, parent.instance && parentKeyOf(parent.instance))), parent];
}

async function withDescendants(deps: OperationDependencies, level: Members): Promise<Members> {
  if (level.length === 0) return [];
  return [...level, ...(await withDescendants(deps, await readMembers(deps, childrenOf(level))))];
}

function childrenOf(parents: Members): readonly InstanceKey[] {
  const keys = parents.flatMap(({ past, work }) => [
    ...(past?.calls.flatMap(({ child }) => child ?? []) ?? []),
    ...work.calls.flatMap(({ call }) => awaitedChildOf(call.progress) ?? []),
  ]);
  return [...new Map(keys.map((key) => [laneKey(key), key])).values()];
}

async function readMembers(
  deps: OperationDependencies,
  keys: readonly MemberKey[],
): Promise<Members> {
  if (keys.length === 0) return [];
  const members = await deps.lanes.findMembers(keys);
  // A consumer may belong to another project, whose charts the catalog would report as missing.
  const own = members.filter(
    ({ machineId, callKey }) =>
      callKey !== CONSUMER || deps.env.machines.current(machineId).kind === "found",
  );
  await deps.prepareCharts([...new Set(own.flatMap(({ instance }) => instance?.chartId ?? []))]);
  return members;
}

async function withLedger(
  { env, charts }: OperationDependencies,
  stored: FamilyMember,
  member: RepairFacts["member"],
): Promise<Member> {
  const { machineId, instance, callKey } = stored;
  const lookup = versionOf(env.machines, { machineId, chartId: instance?.chartId });
  const record =
    lookup.kind === "missing" && instance && (await charts.findChart(instance.chartId));
  const chart =
    lookup.kind === "found"
      ? lookup.runtime.compiled.chart
      : record
        ? parseChart(record.chart)
        : undefined;
  if (!instance || !stored.past || callKey !== undefined)
    return { ...stored, lookup, chart, read: undefined };
  const children = childrenOf([stored]).flatMap((key) => {
    const { instance: child, read } = member(key) ?? {};
    return child && read ? { ...key, phase: child.phase, ledger: read.ledger } : [];
  });
  const past = { ...stored.past, children: new Map(children.map((one) => [one.subject, one])) };
  const saga = lookup.kind === "found" ? lookup.runtime.saga : chart && sagaModelOf(chart);
  return { ...stored, lookup, chart, past, read: saga && sagaLedgerOf(saga, instance, past) };
}
