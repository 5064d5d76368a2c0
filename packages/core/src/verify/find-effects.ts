import { policyOf } from "../effects/run-call.ts";
import { isCancelling } from "../instances/cancel-saga.ts";
import type { EffectRecord } from "../ports/records.ts";
import { findStep } from "../sagas/saga-model.ts";
import { type Defect, quoted } from "./findings.ts";
import { isForEach } from "./for-each.ts";
import type { Entry } from "./ledger.ts";
import type { Model } from "./model.ts";
import { pivotHint } from "./pivot-hint.ts";
import { refusalHint } from "./refusals.ts";
import { isSettled, isSuccess } from "./resting.ts";
import {
  type Edge,
  hasEnded,
  type Node,
  pathTo,
  pathWithin,
  reachableFrom,
  statesOf,
} from "./search.ts";

const REUSE_HINT =
  "; if the instance began new work after a success, declare that in 'verify.successStates' and 'verify.startStates'";

/**
 * Find effects that are not compensated after a failure, effects that are applied twice, and compensations that get
 * only one attempt.
 */
export function findEffectDefects(model: Model, nodes: readonly Node[]): readonly Defect[] {
  const left = nodes
    .filter((node) => isSettled(model, node))
    .flatMap((node) => leftInPlace(model, node));
  const silent = new Set(left.filter((one) => one.severity === "silent").map(({ name }) => name));
  // All findings of an irreversible step have one message and one fix, so the silent one stands for them.
  const isRepetition = ({ name, severity }: Defect): boolean =>
    model.saga !== undefined &&
    !model.declared.compensable.has(name) &&
    severity !== "silent" &&
    silent.has(name);
  return [
    // Among equally likely paths, show a missing compensation rather than a timeout, which a reader may accept as rare.
    ...left.filter(({ severity, isConfirmed }) => severity === "silent" && isConfirmed),
    ...left.filter((defect) => !isRepetition(defect)),
    ...nodes.flatMap((node) => appliedTwice(model, node)),
    ...[...model.declared.undoes.keys()].flatMap((name) => withoutRetry(model, nodes, name)),
  ];
}

function leftInPlace(model: Model, node: Node): readonly Defect[] {
  const { saga, declared, runtime } = model;
  if (isSuccess(model, node)) return [];
  const { ledger, instance, isReported, calls } = node.world;
  const end = `the ${saga ? "saga" : "instance"} ${hasEnded(node) ? "ends" : "rests"} in ${quoted(statesOf(node))}`;
  const isCancelled = isCancelling(runtime.compiled, instance?.snapshot ?? {});
  return ledger.flatMap((entry): Defect[] => {
    const { name, status, isConfirmed } = entry;
    if (status !== "applied") return [];
    const base = {
      kind: "effect_left" as const,
      name,
      node,
      isConfirmed,
      path: () => pathTo(node),
    };
    const hint =
      (isConfirmed ? refusalHint(model, name) : "") + (entry.hasSucceeded ? REUSE_HINT : "");
    if (declared.compensable.has(name)) {
      const hasDeadUndo = calls.some((call) =>
        declared.undoes.get(declared.nameOf(call) ?? "")?.includes(name),
      );
      const severity = entry.isReported || isReported || hasDeadUndo ? "dead_letter" : "silent";
      const message = `the effect of '${name}' is not compensated although ${end}`;
      return [
        { ...base, severity, message, fix: leftFix(model, entry, severity === "silent") + hint },
      ];
    }
    if (saga !== undefined && (isReported || findStep(saga, name)?.mayRemain)) return [];
    // A step often has no compensation, by design. So this counts as silent only if the effect is
    // confirmed and the instance was not cancelled; otherwise it is a warning.
    const unreported = isConfirmed && !isCancelled ? "silent" : "warning";
    const severity = isReported || entry.isReported ? "dead_letter" : unreported;
    const reason = isConfirmed
      ? "a cancellation may be meant to keep it"
      : "the call's outcome is unknown, so it may have had no effect";
    const message = `'${name}' has no compensation, so its effect remains although ${end}${severity === "warning" ? `; a warning because ${reason}` : ""}`;
    const fix = saga
      ? `give the step a 'compensate' and raise the saga's 'version', because running instances keep their chart${pivotHint(saga, name)}; if it changes nothing, declare it 'readOnly'; if its effect may remain, declare 'compensate: false'`
      : "compensate it on this path and declare that in 'verify.undoes'; if it cannot be undone, retry what fails after it, or end in a state tagged 'dead-letter'; if its effect may remain, accept the finding";
    return [{ ...base, severity, message, fix: fix + hint }];
  });
}

function leftFix(
  { saga }: Model,
  { name, isConfirmed, isReported }: Entry,
  isSilent: boolean,
): string {
  const { child, tolerate, rounds, continueOn } = saga?.calls.get(name) ?? {};
  if (isReported && child) return `handle the dead letters of '${child}', then replay the parent's`;
  // These options exclude `compensateOnFailure`.
  if (isReported && (tolerate || rounds || continueOn))
    return "replay the dead letter to compensate";
  if (saga !== undefined && isReported)
    return "replay the dead letter to compensate, or set 'compensateOnFailure'";
  if (!isSilent) return "resume the instance, or replay the dead letter, once the cause is fixed";
  return isConfirmed
    ? "run its compensation on this path"
    : "a call that times out or is interrupted may take effect: compensate it, or end in a state tagged 'dead-letter'";
}

function appliedTwice(model: Model, node: Node): readonly Defect[] {
  const { saga, declared } = model;
  const { ledger } = node.world;
  // Judge a saga only once it has ended: it dead-letters the first attempt when the second one starts, and may still
  // compensate the second.
  if (saga !== undefined && !hasEnded(node)) return [];
  return ledger.flatMap(({ name, status }, at): Defect[] => {
    const copies = ledger
      .slice(0, at + 1)
      .filter((one) => one.name === name && one.status === "applied");
    const isTwice = status === "repeated" || (status === "applied" && copies.length > 1);
    const step = saga?.calls.get(name);
    if (!isTwice || (step !== undefined && isForEach(model, step))) return [];
    const isReported = status === "applied" && copies.slice(0, -1).every((one) => one.isReported);
    const what = declared.undoes.has(name) ? `compensation '${name}'` : `'${name}'`;
    return [
      {
        kind: "effect_twice",
        name,
        node,
        path: () => pathTo(node),
        severity: isReported ? "dead_letter" : "silent",
        message: `${what} takes effect twice, with different idempotency keys`,
        fix: twiceFix(model, copies[0]),
      },
    ];
  });
}

function twiceFix(model: Model, first: Entry | undefined): string {
  if (model.saga !== undefined) return "remove 'keyPerAttempt', so that the attempts share one key";
  return first?.isConfirmed
    ? `the first call succeeded, so continue after it instead of entering its state again${refusalHint(model, first.name)}${REUSE_HINT}`
    : "entering a state again makes a new key: retry with 'attemptsMax' in the machine's 'services' instead, and pass the call's 'idempotencyKey' to the provider; accept the finding only if every way back to this call, not just the one shown, passes the same key of your own";
}

function withoutRetry(model: Model, nodes: readonly Node[], name: string): readonly Defect[] {
  const { declared, env, runtime, saga } = model;
  const undone = declared.undoes.get(name) ?? [];
  // A child's own steps retry their compensations.
  if (undone.some((step) => saga?.calls.get(step)?.child)) return [];
  const isUndo = (call: Edge["call"]) => call !== undefined && declared.nameOf(call) === name;
  const failures = nodes
    .filter(({ world }) =>
      world.ledger.some((one) => one.status === "applied" && undone.includes(one.name)),
    )
    .flatMap(({ edges = [] }) => edges)
    .filter(
      ({ call, stimulus }) =>
        isUndo(call) && stimulus.kind === "call" && stimulus.result === "failure",
    );
  const [first] = failures;
  if (first?.call === undefined) return [];
  const effect = { ...first.call, machineId: runtime.machineId, chartId: runtime.chartId };
  if (policyOf(env, effect as EffectRecord).attemptsMax > 1) return [];
  // Once the call starts again, later compensations and dead letters belong to its new effect.
  const isSameWork = ({ from, to }: Edge): boolean =>
    to.world.calls
      .filter((call) => undone.includes(declared.nameOf(call) ?? ""))
      .every(({ ref }) => from.world.calls.some((call) => call.ref === ref));
  const sameWorkAfter = (edges: readonly Edge[]) =>
    reachableFrom(
      edges.filter(isSameWork).map(({ to }) => to),
      isSameWork,
    );
  const after = sameWorkAfter(failures);
  const isRetried = [...after.keys()].some(
    ({ world, edges }) =>
      edges === undefined || world.calls.some((call) => isUndo(call) && !call.isDead),
  );
  if (isRetried) return [];
  const following = sameWorkAfter([first]);
  const isReported = ({ world }: Node) =>
    world.isReported || world.calls.some(({ isDead }) => isDead);
  const endOf = (reached: readonly Node[]): Node | undefined =>
    reached.find((node) => isSettled(model, node) && !isReported(node)) ?? reached.find(isReported);
  const end = endOf([...following.keys()]) ?? first.to;
  const pathOver: Defect["pathOver"] = (follows) => {
    const before = reachableFrom(nodes.slice(0, 1), follows);
    for (const failure of failures.filter((edge) => before.has(edge.from) && follows(edge))) {
      const rest = reachableFrom([failure.to], (edge) => isSameWork(edge) && follows(edge));
      const last = endOf([...rest.keys()]) ?? failure.to;
      if (!isReported(last))
        return [...pathWithin(before, failure.from), failure, ...pathWithin(rest, last)];
    }
    return undefined;
  };
  return [
    {
      kind: "compensation_without_retry",
      name,
      severity: isReported(end) ? "dead_letter" : "silent",
      message: `compensation '${name}' is attempted only once`,
      fix: saga
        ? "give the step a 'compensateRetry'"
        : `set 'attemptsMax' for '${first.call.src}' in the machine's 'services', and pass the call's 'idempotencyKey' to the provider`,
      path: () => [...pathTo(first.from), first, ...pathWithin(following, end)],
      pathOver,
    },
  ];
}
