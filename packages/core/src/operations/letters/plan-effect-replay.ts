import type { CheckName } from "../../dead-letters/check-codes.ts";
import { isCancelling } from "../../instances/cancel-saga.ts";
import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import { sendsKey } from "../../ledger/key-facts.ts";
import type { MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import { endsDeadCall } from "../../planner/saga/end-dead-calls.ts";
import { type PauseRule, pauseRuleOf } from "../../planner/saga/pause-saga.ts";
import { groupRefOf } from "../../ports/item-groups.ts";
import type {
  CommandRecord,
  EffectRecord,
  InstanceRecord,
  LetterRecord,
} from "../../ports/records.ts";
import type { ReplayOrigin, Settlement } from "../../ports/step-commit.ts";
import { callLabel } from "../../sagas/call-labels.ts";
import { refusalCondition } from "../../sagas/saga-graph.ts";
import { callsOf, keyOfOwner, type Member } from "../commands/repair-facts.ts";
import { type ChildRestart, checkRestartOfCall } from "../failures/child-restart.ts";
import {
  type Finding,
  finding,
  pauseFindings,
  repeatedSuccessFindings,
  statusText,
} from "../findings.ts";
import { type Family, parentIn, unawaitedFindings } from "../instances/family.ts";
import { predictEnding } from "../instances/predict-ending.ts";
import { checkedFieldOf, checkKeys, isChecked, repeatByCall } from "../keys/check-keys.ts";
import { contradictionFindings, holdOf } from "../ledger/contradiction-findings.ts";
import type { Planning } from "../operation-dependencies.ts";
import { IN_FLIGHT, type Performed, type Proposal } from "./conclude.ts";
import { laterActionFindings } from "./later-action-findings.ts";
import type { ReplayBranch, ReplayReport } from "./replay-report.ts";

/**
 * Retry a dead-lettered service call that the instance is still waiting for. The idempotency key is kept and the
 * attempt count is reset. The result is unknown until the service responds, so a dry run shows both the success and the
 * failure branch of the chart.
 */
export function planEffectReplay(
  deps: Planning,
  command: CommandRecord,
  letter: LetterRecord,
): Proposal {
  const member = deps.facts.member(keyOfOwner(letter));
  const effect = member?.work.calls.find(({ id }) => id === letter.effectId);
  if (effect?.status === "pending" && effect.commandId === command.id) return IN_FLIGHT;
  const checks = checksOf(
    member,
    effect ?? callsOf(member).find(({ id }) => id === letter.effectId),
  );
  const facts = letter.machineId === undefined ? {} : { machineId: letter.machineId };
  if (!member || !effect || checks.some(({ ok }) => !ok)) return { findings: checks, facts };
  const { instance, lookup } = member;
  if (lookup.kind === "missing")
    return { findings: [...checks, finding("Version", "refusal", lookup.why)], facts };
  const child = instance && checkRestartOfCall(deps, instance, effect);
  const repeat = {
    instance,
    call: effect,
    letter,
    child,
    read: member.read,
    parent: instance && parentIn(deps.facts, instance),
  };
  const keys = [{ ...member, keys: sendsKey(effect.call) ? [effect.idempotencyKey] : [] }];
  const ofKeys = checkKeys(deps.facts, keys, repeatByCall(command));
  const { findings, branches, isMade } = predictRepeat(lookup.runtime, repeat);
  const { kind, src, ref, idempotencyKey } = effect;
  const ofKind =
    kind === "action"
      ? laterActionFindings(member, effect)
      : contradictionFindings(member.read, "refusal");
  const prediction = {
    outcome: "retrying" as const,
    machineVersion: lookup.runtime.version,
    ...(instance && { before: { revision: instance.revision, states: instance.states } }),
    effects: isMade ? [{ kind, src, ref }] : [],
    branches,
  };
  const perform = (report: ReplayReport): Performed => ({
    waits: callAgain(deps.env, command, repeat, report),
    audit: { detail: { idempotencyKey, ...(isChecked(command) && { answer: "no-effect" }) } },
  });
  return {
    findings: [...checks, ...ofKeys, ...findings, ...ofKind],
    facts,
    prepare: () => ({ prediction, perform }),
  };
}

/** A dead-lettered call that a replay or a resume makes again. */
interface RepeatedCall {
  readonly instance: InstanceRecord | undefined;
  readonly call: EffectRecord;
  readonly letter: LetterRecord | undefined;
  readonly child: ChildRestart | undefined;
  readonly parent: Family["parent"];
  readonly read: SagaLedger | undefined;
}

interface RepeatPrediction {
  readonly findings: readonly Finding[];
  readonly branches: readonly ReplayBranch[];
  /** False if the call would end without reaching its service. */
  readonly isMade: boolean;
}

const NOT_MADE =
  "the saga is being cancelled, and a step that it relies on is no longer in effect, so this step ends without a call";

/** What repeating a call can lead to. */
export function predictRepeat(
  runtime: MachineRuntime,
  { instance, call, letter, child, parent, read }: RepeatedCall,
): RepeatPrediction {
  if (holdOf(read, call.id) === "cancelled")
    return {
      findings: [finding("Cancellation", "warning", NOT_MADE)],
      branches: [],
      isMade: false,
    };
  const isUnneeded = instance && endsDeadCall(runtime, instance, groupRefOf(call.ref));
  const ending = isUnneeded && predictEnding(runtime, read, call);
  if (ending) return { findings: [ending.finding], branches: [], isMade: false };
  const own = [...repeatedSuccessFindings(letter, call.src), ...(child?.findings ?? [])];
  const cancelling = cancellingFindings(runtime, instance, call);
  if (cancelling.length > 0)
    return { findings: [...own, ...cancelling], branches: [], isMade: true };
  const pauses = pauseRuleOf(runtime, call, call.call.pausesOnBugs);
  const ofParent = instance?.phase === "running" ? unawaitedFindings(parent) : [];
  const branches = call.kind === "action" ? [] : branchesOf(runtime, call.ref, pauses);
  return {
    findings: [...own, ...pauseFindings(pauses, letter), ...ofParent],
    branches,
    isMade: true,
  };
}

/** The settlement that repeats a call. Its command stays open until the call ends. */
export function callAgain(
  { clock }: Planning["env"],
  command: CommandRecord,
  { call, letter, child }: RepeatedCall,
  progress: object,
  origin?: Pick<ReplayOrigin, "action" | "target">,
): Settlement {
  const { id: commandId, actor, reason } = command;
  const own = { letterId: letter?.id, restartsChildAt: child?.revision, actor, reason };
  const replay = { ...own, ...origin, ...checkedFieldOf(command, clock.now()) };
  return { kind: "effect-again", effectId: call.id, commandId, replay, progress };
}

function checksOf(
  member: Member | undefined,
  effect: { src: string; status: string; kind?: string } | undefined,
): readonly Finding[] {
  const instance = member?.instance;
  const check = (name: CheckName, ok: boolean, fine: string, bad: string): Finding =>
    ok ? finding(name, "fine", fine) : finding(name, "refusal", bad);
  const waits = effect?.status === "dead";
  return [
    check(
      "Service call",
      waits,
      `'${callLabel(effect?.src ?? "")}' has stopped retrying and is still open`,
      effect === undefined
        ? "the service call no longer exists: resolve the dead letter instead"
        : `the service call is ${effect.status}: ${effect.status === "pending" ? "wait for it" : "resolve the dead letter instead"}`,
    ),
    check(
      "Instance",
      effect?.kind === "action" || instance?.status === "active",
      "the instance still waits for it",
      instance === undefined ? "the instance no longer exists" : statusText(instance.status),
    ),
  ];
}

/**
 * A finding if the call is a step of a saga that is being cancelled. Such a saga does not follow its chart's
 * transitions, so the finding replaces them in a report.
 */
function cancellingFindings(
  { compiled, saga }: MachineRuntime,
  instance: InstanceRecord | undefined,
  call: Pick<EffectRecord, "kind" | "ref">,
): readonly Finding[] {
  if (call.kind === "action" || instance?.phase !== "running") return [];
  if (!isCancelling(compiled, instance.snapshot)) return [];
  const detail =
    saga?.pivot?.name === call.ref
      ? "the saga is being cancelled, but this call is its pivot: if it succeeds, the saga goes forward, and while any attempt may have taken effect, it stays paused. If the pivot had no effect, abandon it instead"
      : "the saga is being cancelled, so it compensates once this call has ended. If the call's outcome is unknown, a new dead letter reports it";
  return [finding("Cancellation", "warning", detail)];
}

/** The chart's transitions for when the call succeeds, and for when it fails without pausing its saga. */
export function branchesOf(
  runtime: MachineRuntime,
  ref: string,
  pauses: PauseRule,
): readonly ReplayBranch[] {
  const { graph } = runtime;
  const along = (event: string, when: ReplayBranch["when"]): readonly ReplayBranch[] =>
    graph.transitions
      .filter((transition) => transition.event === event)
      .map((transition) => {
        const targets = graph.states.filter(({ path }) => transition.to.includes(path));
        const { id, from, to, guard, actions } = transition;
        return {
          when,
          states: transition.to.length === 0 ? [transition.from] : transition.to,
          status: targets.some(({ kind, parent }) => kind === "final" && parent === "")
            ? "done"
            : "active",
          transitions: [
            { id, event, from, to, ...(guard === undefined ? {} : { guard }), actions },
          ],
          publications:
            transition.publishes === undefined ? [] : [{ type: transition.publishes.type }],
          effects: targets.flatMap(({ invokes }) =>
            invokes.map((invoke) => ({ kind: "invoke", src: invoke.src, ref: invoke.id })),
          ),
        };
      });
  const canFail = pauses === "never" || pauses === "some-errors";
  return [
    ...along(`done.invoke.${ref}`, "answers"),
    // A step that pauses on any other failure may still survive a refusal.
    ...along(`error.platform.${ref}`, "fails").filter(
      ({ transitions }) => canFail || refusalCondition(transitions[0]?.guard),
    ),
  ];
}
