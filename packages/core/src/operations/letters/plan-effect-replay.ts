import type { CheckName } from "../../dead-letters/check-codes.ts";
import { isCancelling } from "../../instances/cancel-saga.ts";
import type { MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../../planner/plan-environment.ts";
import { type PauseRule, pauseRuleOf } from "../../planner/saga/pause-saga.ts";
import type {
  CommandRecord,
  EffectRecord,
  InstanceRecord,
  LetterRecord,
  OpenCall,
} from "../../ports/records.ts";
import type { Settlement } from "../../ports/step-commit.ts";
import { callLabel } from "../../sagas/call-labels.ts";
import type { ChildRestart } from "../failures/child-restart.ts";
import {
  type Finding,
  finding,
  pauseFindings,
  repeatedSuccessFindings,
  statusText,
} from "../findings.ts";
import { type Family, unawaitedFindings } from "../instances/family.ts";
import { checkedFieldOf } from "../keys/check-keys.ts";
import { IN_FLIGHT, type Performed, type Proposal } from "./conclude.ts";
import type { ReplayBranch, ReplayReport } from "./replay-report.ts";

/** A dead-lettered service call, with everything loaded to plan its replay. */
export interface EffectReplay {
  readonly command: CommandRecord;
  readonly letter: LetterRecord;
  readonly effect: OpenCall | undefined;
  /** Of the call, even if it has ended. */
  readonly status: string | undefined;
  readonly instance: InstanceRecord | undefined;
  readonly parent?: Family["parent"];
  readonly child?: ChildRestart | undefined;
  /** The result of `checkKeys`. */
  readonly ofKeys?: readonly Finding[];
}

/**
 * Retry a dead-lettered service call that the instance is still waiting for. The idempotency key is kept and the
 * attempt count is reset. The result is unknown until the service responds, so a dry run shows both the success and the
 * failure branch of the chart.
 */
export function planEffectReplay(env: PlanEnvironment, replay: EffectReplay): Proposal {
  const { command, letter, effect, instance } = replay;
  if (effect?.status === "pending" && effect.commandId === command.id) return IN_FLIGHT;
  const checks = checksOf(replay);
  const facts = letter.machineId === undefined ? {} : { machineId: letter.machineId };
  if (effect === undefined || checks.some(({ ok }) => !ok)) return { findings: checks, facts };
  const lookup =
    instance === undefined
      ? env.machines.current(effect.machineId)
      : env.machines.version(effect.machineId, instance.chartId);
  if (lookup.kind === "missing")
    return { findings: [...checks, finding("Version", "refusal", lookup.why)], facts };
  const cancelling = cancellingFindings(lookup.runtime, instance, effect);
  const pauses = pauseRuleOf(lookup.runtime, effect, effect.call.pausesOnBugs);
  const prediction = {
    outcome: "retrying" as const,
    machineVersion: lookup.runtime.version,
    ...(instance === undefined
      ? {}
      : { before: { revision: instance.revision, states: instance.states } }),
    effects: [{ kind: effect.kind, src: effect.src, ref: effect.ref }],
    branches:
      effect.kind === "action" || cancelling.length > 0
        ? []
        : branchesOf(lookup.runtime, effect.ref, pauses),
  };
  return {
    findings: [
      ...checks,
      ...repeatedSuccessFindings(letter, effect.src),
      ...(replay.ofKeys ?? []),
      ...(replay.child?.findings ?? []),
      ...(cancelling.length > 0 ? [] : pauseFindings(pauses, letter)),
      ...(cancelling.length > 0 ? cancelling : unawaitedFindings(replay.parent)),
    ],
    facts,
    prepare: () => ({ prediction, perform: (report) => callAgain(env, replay, effect, report) }),
  };
}

function callAgain(
  { clock }: PlanEnvironment,
  { command, letter, child }: EffectReplay,
  effect: EffectRecord,
  report: ReplayReport,
): Performed {
  const checked = checkedFieldOf(command, clock.now());
  const again: Settlement = {
    kind: "effect-again",
    effectId: effect.id,
    commandId: command.id,
    replay: {
      letterId: letter.id,
      restartsChildAt: child?.revision,
      ...checked,
      actor: command.actor,
      ...(command.reason === undefined ? {} : { reason: command.reason }),
    },
    progress: report,
  };
  const detail = { idempotencyKey: effect.idempotencyKey, ...(checked && { answer: "no-effect" }) };
  return { waits: again, audit: { detail } };
}

function checksOf({ effect, status, instance }: EffectReplay): readonly Finding[] {
  const check = (name: CheckName, ok: boolean, fine: string, bad: string): Finding =>
    ok ? finding(name, "fine", fine) : finding(name, "refusal", bad);
  const waits = effect?.status === "dead";
  return [
    check(
      "Service call",
      waits,
      `'${callLabel(effect?.src ?? "")}' has stopped retrying and is still open`,
      status === undefined
        ? "the service call no longer exists: resolve the dead letter instead"
        : `the service call is ${status}: ${status === "pending" ? "wait for it" : "resolve the dead letter instead"}`,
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
export function cancellingFindings(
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
    ...(canFail ? along(`error.platform.${ref}`, "fails") : []),
  ];
}
