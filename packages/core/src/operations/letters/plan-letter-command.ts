import { readFirstStart } from "../../dispatcher/batches/read-first-start.ts";
import { mayBeContradicted, withContradiction } from "../../planner/saga/contradicted-step.ts";
import { dedupFor, dedupOf, receiptKeysOf } from "../../planner/work/dedup.ts";
import { type Dedup, decodeForPlan } from "../../planner/work/delivery-work.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { CommandRecord, LetterRecord } from "../../ports/records.ts";
import {
  abandonedCallOf,
  missedEventOf,
  pausedRequestIdOf,
  requestOfLetter,
} from "../../ports/saga-work-keys.ts";
import { instanceKeyOf, MISSING_KEY } from "../../projects/instance-key.ts";
import { checkTarget, roleFindings } from "../commands/check-target.ts";
import { keyOfOwner, undoFactsOf } from "../commands/repair-facts.ts";
import { finding } from "../findings.ts";
import type { CheckedTarget } from "../instances/action-context.ts";
import type { CommandPlan } from "../instances/instance-report.ts";
import { planInstanceCommand } from "../instances/plan-instance-command.ts";
import type { Planning } from "../operation-dependencies.ts";
import { earlierLifeFinding, type ReplayOriginal } from "./check-replay.ts";
import { conclude, type Proposal } from "./conclude.ts";
import { editedOriginal } from "./edited-original.ts";
import { findOriginal } from "./find-original.ts";
import { findLetterCause } from "./letter-cause.ts";
import { checkVersion, REPLAYED_EDITED, withChosenVersion } from "./message-version.ts";
import { findUndeliveredCommand, lateStartFindings } from "./parent-command-letter.ts";
import { planCompensationReplay } from "./plan-compensation-replay.ts";
import { ALREADY_RESOLVED, planDestinationReplay } from "./plan-destination-replay.ts";
import { planEffectReplay } from "./plan-effect-replay.ts";
import { planLookup } from "./plan-lookup.ts";
import { planMissedEventReplay } from "./plan-missed-event-replay.ts";
import { planPausedRequestReplay } from "./plan-paused-request-replay.ts";
import { planEnvelopeReplay } from "./plan-replay.ts";
import { planReplayOnce } from "./plan-replay-once.ts";
import { planRequestReplay } from "./plan-request-replay.ts";
import { planResolution } from "./plan-resolution.ts";
import { hasDestination, type ReplayTarget } from "./replay-destination.ts";
import { equalsEarlierEvent, readReplayReceipt } from "./replay-receipts.ts";

/**
 * Plan a command on a dead letter. Nothing is written.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function planLetterCommand(
  deps: Planning,
  command: CommandRecord,
): Promise<CommandPlan> {
  const letterId = command.target.letterId ?? "";
  const letter = deps.facts.letter;
  const named = letter ?? { id: letterId, subject: "", consumer: "" };
  if (!["replay", "resolve", "put-back", "lookup"].includes(command.kind)) {
    const why = `this worker does not know the command '${command.kind}': upgrade the project's workers`;
    return conclude(deps.env, command, named, refuse(why));
  }
  if (letter === undefined)
    return conclude(deps.env, command, named, refuse(`no dead letter with id '${letterId}'`));
  if (isOvertaken(deps, command, letter))
    return conclude(deps.env, command, letter, ALREADY_RESOLVED);
  const isOutdated = letter.isOfEarlierLife && !hasDestination(letter);
  if (isOutdated && (letter.source !== "envelope" || command.kind !== "replay"))
    return conclude(deps.env, command, letter, {
      findings: [earlierLifeFinding(letter, "refusal")],
    });
  const target = await checkLetterTarget(deps, command, letter);
  const cause =
    command.kind === "replay" ? findLetterCause(deps.facts, command, letter) : undefined;
  if (cause?.kind === "resume") return planInstanceCommand(deps, cause.command, "resume", target);
  if (cause !== undefined) {
    const { consumer: machineId, subject } = cause.letter;
    const hidden = roleFindings(command, [{ machineId, subject }]);
    if (hidden.length > 0) return conclude(deps.env, command, letter, { findings: hidden });
    const ofCause = await planReplay(deps, command, cause.letter);
    const facts = { ...ofCause.facts, cause: { machineId, subject } };
    return conclude(deps.env, command, cause.letter, withTarget({ ...ofCause, facts }, target));
  }
  const proposal =
    command.kind === "resolve"
      ? planResolution(deps.facts, command, letter, findUndeliveredCommand(deps, letter))
      : await planReplay(deps, command, letter);
  return conclude(deps.env, command, letter, withTarget(proposal, target));
}

async function checkLetterTarget(
  deps: Planning,
  command: CommandRecord,
  letter: LetterRecord,
): Promise<CheckedTarget> {
  if (letter.source === "effect" || letter.source === "state")
    return checkTarget(deps, command, keyOfOwner(letter), letter.id);
  const sends = command.kind === "replay" || command.kind === "put-back";
  return sends && !hasDestination(letter) ? checkVersion(deps, command, letter) : { findings: [] };
}

/** A job acts only on open dead letters, so it never replaces an answer that was given after its command was issued. */
function isOvertaken(
  { facts }: Planning,
  { id, parameters }: CommandRecord,
  letter: LetterRecord,
): boolean {
  if (parameters.jobId === undefined || letter.resolvedAt === undefined) return false;
  return !facts.members.some(({ work }) => work.calls.some(({ commandId }) => commandId === id));
}

function withTarget(proposal: Proposal, { findings, seen }: CheckedTarget): Proposal {
  if (findings.length === 0 && seen === undefined) return proposal;
  const facts = { ...proposal.facts, ...(seen && { seen }) };
  return { ...proposal, facts, findings: [...findings, ...proposal.findings] };
}

function refuse(why: string): Proposal {
  return { findings: [finding("Request", "refusal", why)] };
}

async function planReplay(
  deps: Planning,
  command: CommandRecord,
  letter: LetterRecord,
): Promise<Proposal> {
  if (command.kind === "put-back" && letter.source !== "external")
    return refuse("only an imported dead letter can be put back: replay or resolve this one");
  if (command.kind === "lookup") return planLookup(deps, command, letter);
  if (letter.source !== "effect" && command.parameters.answer !== undefined)
    return refuse(
      "only the replay of a service call takes an answer: replay this one without an answer",
    );
  if (letter.source === "effect") {
    const missed = missedEventOf(letter);
    if (command.parameters.edit !== undefined) {
      return refuse(
        missed
          ? "an event that a wait has missed cannot be edited: replay it unchanged, or undo its effect by hand and resolve it"
          : "a service call has no envelope of its own to edit: replay it unchanged, or skip the call and supply its result",
      );
    }
    if (missed !== undefined) return planMissedEventReplay(deps, command, letter, missed);
    if (pausedRequestIdOf(letter) !== undefined)
      return planPausedRequestReplay(deps, command, letter);
    const request = requestOfLetter(letter);
    if (request !== undefined)
      return planRequestReplay(deps, command, letter, request, await findOriginal(deps, letter));
    const abandoned = abandonedCallOf(letter);
    if (abandoned !== undefined) return planCompensationReplay(deps, command, letter, abandoned);
    return planEffectReplay(deps, command, letter);
  }
  if (letter.source === "external") return planReplayOnce(deps, command, letter);
  if (hasDestination(letter)) {
    const ofEnvelope = letter.reason === "missed_runs" ? "missed runs" : "another share's subject";
    const kind = letter.source === "envelope" ? ofEnvelope : `source '${letter.source}'`;
    const why = `dead letters of ${kind} cannot be edited: replay this one unchanged, or resolve it`;
    return command.parameters.edit === undefined
      ? planDestinationReplay(deps, command, letter)
      : refuse(why);
  }
  const proposal = await planStoredReplay(deps, command, letter);
  const late = lateStartFindings(findUndeliveredCommand(deps, letter));
  return late.length === 0 ? proposal : { ...proposal, findings: [...proposal.findings, ...late] };
}

interface ReplayDependencies
  extends Pick<Planning, "env" | "keys" | "routes" | "project" | "prepareCharts"> {
  readonly lanes: Omit<Planning["lanes"], "findKeyCalls">;
  /** Needed only to replay an undo event. */
  readonly facts?: Planning["facts"];
}

/** Plan the replay of the envelope that a dead letter stores. Nothing is written. */
export async function planStoredReplay(
  deps: ReplayDependencies,
  command: CommandRecord,
  letter: LetterRecord,
): Promise<Proposal> {
  const kept = await findOriginal(deps, withChosenVersion(command, letter));
  const target = targetOf(letter, deps);
  const machineId = target.kind === "machine" ? target.machine : letter.consumer;
  const isSecondStart = letter.reason === "start_conflict";
  const edited =
    command.parameters.edit === undefined || kept.kind === "none"
      ? undefined
      : editedOriginal(
          deps.env,
          command,
          withChosenVersion(command, letter),
          kept,
          target,
          isSecondStart
            ? undefined
            : await findSagaCorrelationId(deps, { machineId, subject: letter.subject }),
        );
  if (edited?.kind === "refused") return refuse(edited.why);
  const original =
    edited === undefined || kept.kind === "none" ? kept : { ...kept, text: edited.text };
  // Another project may set the topic's `keyFrom`, which is then unknown here. So an edit may change the subject only if
  // the `keyFrom` known here selects the dead letter's subject from the unedited envelope.
  const mayMove =
    isSecondStart &&
    (edited
      ? selectedSubject(deps, letter, target, kept, true) === letter.subject
      : letter.resolution === REPLAYED_EDITED && !command.target.original);
  const subject = selectedSubject(deps, letter, target, original, mayMove);
  if (subject === undefined && mayMove) return refuse(MISSING_KEY);
  if (subject === undefined || (subject !== letter.subject && !mayMove)) {
    const why =
      "the route's 'keyFrom' does not select this dead letter's instance: publish the event again instead";
    return refuse(why);
  }
  const key = { machineId, subject };
  const edit = edited?.edit;
  const decoded = original.kind === "none" ? undefined : decodeForPlan(original.text);
  const versioned: Dedup =
    decoded === undefined ? { kind: "never" } : dedupOf(deps.env.machines, key, decoded);
  const loaded = await deps.lanes.load([key], receiptKeysOf(versioned));
  const instance = loaded.instance(key);
  await deps.prepareCharts(instance === undefined ? [] : [instance.chartId]);
  const ownDedup = dedupFor(deps.env.machines, versioned, instance);
  const { dedup, receipt } = await readReplayReceipt(deps.lanes, loaded, ownDedup);
  const { keys } = deps;
  const event = target.kind === "machine" ? target.event : undefined;
  const firstStart = await readFirstStart(deps.env, deps.lanes, { instance, decoded, event });
  const undo = deps.facts && undoFactsOf(deps.env.machines, deps.facts, key);
  const stored = {
    instance,
    receipt,
    firstStart,
    undo,
    keyTag: loaded.keyTag(key),
    preStartEvents: loaded.preStartEvents(key),
  };
  const replay = { command, letter, original, decoded, target, subject, ...stored, dedup, keys };
  const ledger = instance && mayBeContradicted(instance) && (await deps.lanes.findLedger(key));
  const letters = ledger ? await deps.lanes.findPastLetters(key) : undefined;
  const env = withContradiction(deps.env, instance, ledger || undefined, letters);
  const isCopy = !receipt && (await equalsEarlierEvent(env, deps.lanes, replay, ownDedup));
  return planEnvelopeReplay(env, { ...replay, isCopy, ...(edit && { edit }) });
}

async function findSagaCorrelationId(
  { env, lanes }: ReplayDependencies,
  key: InstanceKey,
): Promise<string | undefined> {
  const lookup = env.machines.current(key.machineId);
  if (lookup.kind === "missing" || lookup.runtime.saga === undefined) return undefined;
  return (await lanes.load([key], [])).instance(key)?.correlationId;
}

/**
 * The subject of the instance that the envelope is for, which must be that of its dead letter. Only an edited second start
 * may move to another, because it creates its instance, and so overtakes none of that instance's work.
 */
function selectedSubject(
  { routes, project }: ReplayDependencies,
  letter: LetterRecord,
  target: ReplayTarget,
  original: ReplayOriginal,
  mayMove: boolean,
): string | undefined {
  if (target.kind === "none" || original.kind === "none") return letter.subject;
  const keyFrom = routes.find(
    ({ topic, type, machine }) =>
      topic === letter.topic && type === letter.eventType && machine === target.machine,
  )?.keyFrom;
  if (keyFrom !== undefined) return instanceKeyOf(original.text, keyFrom);
  if (!mayMove) return letter.subject;
  const ofTopic = project?.topics.find(({ name }) => name === letter.topic)?.keyFrom;
  return instanceKeyOf(original.text, ofTopic) ?? instanceKeyOf(original.text, "subject");
}

/**
 * A replay goes to the machine that dead-lettered the envelope. An envelope that had no route goes to the machine that
 * its type is now routed to.
 */
function targetOf(letter: LetterRecord, deps: ReplayDependencies): ReplayTarget {
  const routes = deps.routes.filter(
    ({ topic, type }) => topic === letter.topic && type === letter.eventType,
  );
  const own = routes.find(({ machine }) => machine === letter.consumer);
  if (own !== undefined) return { kind: "machine", machine: own.machine, event: own.event };
  if (letter.consumer !== deps.env.project) return { kind: "machine", machine: letter.consumer };
  const [only, ...others] = routes;
  if (only === undefined)
    return {
      kind: "none",
      why: `no machine handles type '${letter.eventType}': deploy a route for it, or resolve the dead letter`,
    };
  if (others.length > 0) {
    const names = routes.map(({ machine }) => `'${machine}'`).join(", ");
    return {
      kind: "none",
      why: `machines ${names} handle type '${letter.eventType}' now: publish it again instead`,
    };
  }
  return { kind: "machine", machine: only.machine, event: only.event };
}
