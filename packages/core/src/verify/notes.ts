import { callLabel } from "./declarations.ts";
import { quoted } from "./findings.ts";
import type { Model } from "./model.ts";
import type { Finding } from "./report.ts";
import { canEnd, isIdle, isSettled, isSuccess, isTerminal } from "./resting.ts";
import { hasEnded, type Node, statesOf } from "./search.ts";

/** What the search of a machine's effects assumed or did not check, and accepted findings that it did not find. */
export function notesOf(
  model: Model,
  nodes: readonly Node[],
  findings: readonly Finding[],
): readonly string[] {
  const stale = Object.keys(model.declared.settings.accept ?? {})
    .filter((id) => !findings.some((finding) => finding.id === id))
    .map((id) => `'verify.accept' lists '${id}', which was not found`);
  if (model.saga !== undefined) return stale;
  return [
    ...stale,
    ...uncheckedCalls(model, nodes),
    ...uncheckedStates(model, nodes),
    ...assumedSuccesses(model, nodes),
  ];
}

function uncheckedCalls({ declared }: Model, nodes: readonly Node[]): readonly string[] {
  const calls = nodes.flatMap(({ world }) => world.calls);
  const unchecked = new Set(calls.filter((call) => !declared.nameOf(call)).map(callLabel));
  if (unchecked.size === 0) return [];
  return [
    `the effects of ${quoted([...unchecked])} were not checked: declare a call that has one in 'verify.undoes' or 'verify.once'`,
  ];
}

function uncheckedStates(model: Model, nodes: readonly Node[]): readonly string[] {
  const isEndless = !canEnd(model.runtime.graph);
  const unchecked = nodes
    .filter(({ world }) =>
      world.ledger.some(
        ({ name, status, isConfirmed }) =>
          status === "applied" && (isConfirmed || model.declared.compensable.has(name)),
      ),
    )
    .filter(({ world }) => !world.calls.some(({ isDead }) => isDead))
    .filter((node) => isIdle(node) && !isSettled(model, node));
  const advice =
    "list the states in which its work is over in 'verify.successStates' or 'verify.restingStates'";
  const hasEffects = nodes.some(({ world }) => world.ledger.length > 0);
  if (isEndless && hasEffects && model.declared.resting.length === 0)
    return [`'effect_left' was not checked, because the machine has no final state: ${advice}`];
  const states = statesIn(
    unchecked.filter(
      (node) => (isEndless && node.world.timers.length === 0) || isTerminal(model, node),
    ),
  );
  if (states.length === 0) return [];
  return [
    `'effect_left' was not checked in ${quoted(states)}, where an instance can stay: ${advice}`,
  ];
}

function assumedSuccesses(model: Model, nodes: readonly Node[]): readonly string[] {
  const { settings, compensable } = model.declared;
  const states = statesIn(nodes.filter((node) => hasEnded(node) && isSuccess(model, node)));
  const hasEffects = compensable.size > 0 || (settings.once ?? []).length > 0;
  if (settings.successStates !== undefined || !hasEffects || states.length < 2) return [];
  return [
    `effects may remain in ${quoted(states)}: if one of them is a failure, set 'verify.successStates'`,
  ];
}

function statesIn(nodes: readonly Node[]): readonly string[] {
  return [...new Set(nodes.flatMap(statesOf))];
}
