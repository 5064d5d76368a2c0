import { whyTooLate } from "../instances/cancel-saga.ts";
import { findPausedRequest } from "../planner/saga/paused-request.ts";
import { type Defect, quoted } from "./findings.ts";
import type { Model } from "./model.ts";
import { isRefused } from "./refusals.ts";
import { isIdle, isSettled, isSuccess, isTerminal } from "./resting.ts";
import { type Node, pathTo, pathWithin, reachableFrom, statesOf } from "./search.ts";

/**
 * Find waits without a timeout, compensations without an effect, and successes after a compensation. All are warnings,
 * because each can be intended: a hold, for example, is also released after a success.
 */
export function findRisks(model: Model, nodes: readonly Node[]): readonly Defect[] {
  const waits = nodes.flatMap((node) => waitWithoutTimeout(model, node));
  // A saga compensates only steps that ran, and never completes afterwards.
  if (model.saga !== undefined) return waits;
  return [
    ...nodes.flatMap((node) => successAfterCompensation(model, node)),
    ...[...model.declared.undoes.keys()].flatMap((name) => withoutEffect(model, nodes, name)),
    ...waits,
  ];
}

function waitWithoutTimeout(model: Model, node: Node): readonly Defect[] {
  const { saga, declared } = model;
  const { world, edges } = node;
  if (edges === undefined || !isIdle(node)) return [];
  if (world.isReported || world.calls.some(({ isDead }) => isDead)) return [];
  const { instance } = world;
  // A paused request has a dead letter, and after the pivot all effects are meant to remain.
  if (
    saga &&
    instance &&
    (findPausedRequest(model.runtime, instance) || whyTooLate(saga, instance.snapshot))
  )
    return [];
  // A timer that only repeats, such as a reminder, does not end the wait.
  if (edges.some(({ timer, to }) => timer !== undefined && to !== node)) return [];
  const standing = world.ledger.filter(
    ({ name, status, isConfirmed, isReported }) =>
      status === "applied" &&
      !isReported &&
      (declared.compensable.has(name) || (saga === undefined && isConfirmed)),
  );
  if (standing.length === 0 || isSettled(model, node) || isTerminal(model, node)) return [];
  const ofRounds = saga?.steps.find(({ state }) => statesOf(node).includes(state))?.betweenRoundsOf;
  const timeout = ofRounds ? `step '${ofRounds}' a 'between.timeoutMs'` : "the step a 'timeoutMs'";
  const names = quoted([...new Set(standing.map(({ name }) => name))]);
  return [
    {
      kind: "wait_without_timeout",
      name: statesOf(node).join("+"),
      severity: "warning",
      message: `${quoted(statesOf(node))} waits without a timeout while the effect of ${names} remains`,
      fix: saga
        ? `give ${timeout} and raise the saga's 'version'`
        : "add an 'after' transition to a compensation or to a state tagged 'dead-letter'; if the work is over here, list the state in 'verify.successStates' or 'verify.restingStates'",
      path: () => pathTo(node),
    },
  ];
}

function successAfterCompensation(model: Model, node: Node): readonly Defect[] {
  if (!isSuccess(model, node) || !isSettled(model, node)) return [];
  const { ledger } = node.world;
  return ledger
    .filter(({ status, hasSucceeded }) => status === "undone" && !hasSucceeded)
    .filter(({ name }) => !ledger.some((one) => one.name === name && one.status === "applied"))
    .map(({ name }) => ({
      kind: "success_after_compensation",
      name,
      severity: "warning",
      message: `the instance succeeds in ${quoted(statesOf(node))} although '${name}' was compensated`,
      fix: "end this path in a failure state; if the state is one, tag it 'compensated' and leave it out of 'verify.successStates'; if the effect is temporary, such as a lock, accept the finding",
      path: () => pathTo(node),
    }));
}

/**
 * A compensation of a call that never started, or whose result was a refusal. A call that failed does not count: the
 * same `onError` handles its timeout, which needs the compensation.
 */
function withoutEffect(model: Model, nodes: readonly Node[], name: string): readonly Defect[] {
  const { declared } = model;
  const undone = declared.undoes.get(name) ?? [];
  const runs = ({ world }: Node, names: readonly string[]) =>
    world.calls.some((call) => names.includes(declared.nameOf(call) ?? ""));
  const hasNoEffect = (node: Node) =>
    !runs(node, undone) && !node.world.ledger.some((one) => undone.includes(one.name));
  const refusals = nodes
    .flatMap(({ edges = [] }) => edges)
    .filter(({ stimulus }) => stimulus.kind === "call" && stimulus.result === "success")
    .filter(({ call }) => call !== undefined && undone.includes(declared.nameOf(call) ?? ""))
    .filter((edge) => hasNoEffect(edge.to) && isRefused(model, edge.call, edge));
  const reached = reachableFrom([...nodes.slice(0, 1), ...refusals.map(({ to }) => to)], ({ to }) =>
    hasNoEffect(to),
  );
  const node = [...reached.keys()].find((one) => runs(one, [name]));
  if (node === undefined) return [];
  const tail = pathWithin(reached, node);
  const refusal = refusals.find(({ to }) => to === (tail[0]?.from ?? node));
  return [
    {
      kind: "compensation_without_effect",
      name,
      severity: "warning",
      message: `compensation '${name}' runs although ${quoted(undone)} ${refusal ? "was refused" : "never ran"}`,
      fix: "skip the compensation on this path; if it does nothing then, accept the finding",
      path: () => (refusal ? [...pathTo(refusal.from), refusal, ...tail] : tail),
    },
  ];
}
