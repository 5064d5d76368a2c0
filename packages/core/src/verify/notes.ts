import { namesOf } from "../projects/verify-settings.ts";
import { callLabel } from "./declarations.ts";
import { quoted, stimulusName } from "./findings.ts";
import { growingFields } from "./growing-fields.ts";
import type { Model } from "./model.ts";
import { isRefused } from "./refusals.ts";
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
  if (model.saga !== undefined) return [...stale, ...unreachedCalls(model, nodes)];
  return [
    ...stale,
    ...growth(nodes),
    ...uncheckedCalls(model, nodes),
    ...uncheckedStates(model, nodes),
    ...unreachedCalls(model, nodes),
    ...alwaysRefused(model, nodes),
    ...assumedSuccesses(model, nodes),
    ...assumedReuse(model, nodes),
  ];
}

function growth(nodes: readonly Node[]): readonly string[] {
  const fields = nodes.at(-1)?.edges === undefined ? growingFields(nodes) : [];
  if (fields.length === 0) return [];
  return [
    `${quoted(fields)} kept growing until the search stopped: each value is a new state, so limit it with a guard that compares it with a constant`,
  ];
}

function uncheckedCalls({ declared }: Model, nodes: readonly Node[]): readonly string[] {
  if (declared.settings.once?.length === 0) return [];
  const calls = nodes.flatMap(({ world }) => world.calls);
  // Several services can share an invoke id.
  const checked = new Set(calls.filter((call) => declared.nameOf(call)).map(callLabel));
  const unchecked = new Set(
    calls
      .filter((call) => !declared.nameOf(call))
      .map((call) => (checked.has(callLabel(call)) ? call.src : callLabel(call))),
  );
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

function unreachedCalls(
  { declared, saga, choices }: Model,
  nodes: readonly Node[],
): readonly string[] {
  // A call that had only started when the search stopped does not count. A saga's requests appear only in the ledger.
  const entries = nodes.flatMap(({ world }) => world.ledger);
  const reached = new Set([
    ...nodes.flatMap(({ edges = [] }) => edges.flatMap(({ call }) => (call ? namesOf(call) : []))),
    ...entries.map(({ name }) => name),
  ]);
  // A sound saga may never need a compensation, such as that of its last step.
  const isCovered = (step: string): boolean =>
    choices.bounds.size === 0 ||
    entries.some(({ name, status }) => name === step && status === "undone");
  const unreached = declared.names
    .filter((name) => !reached.has(name))
    .filter((name) => saga === undefined || !declared.undoes.get(name)?.every(isCovered));
  if (unreached.length === 0) return [];
  const subject = unreached.length === 1 ? "it was" : "they were";
  return [`no searched path calls ${quoted(unreached)}, so ${subject} not checked`];
}

function alwaysRefused(model: Model, nodes: readonly Node[]): readonly string[] {
  const { declared } = model;
  const results = nodes
    .flatMap(({ edges = [] }) => edges)
    .filter(({ stimulus }) => stimulus.kind === "call" && stimulus.result === "success");
  return declared.names.flatMap((name) => {
    const own = results.filter(({ call }) => call !== undefined && declared.nameOf(call) === name);
    return own.length > 0 && own.every((edge) => isRefused(model, edge.call, edge))
      ? `a successful '${name}' was not checked, because 'verify.refusalStates' makes each of its results a refusal`
      : [];
  });
}

/** A chart does not show whether a return to a start state begins the next order, or cancels this one without a refund. */
function assumedReuse({ declared }: Model, nodes: readonly Node[]): readonly string[] {
  const hasSucceeded = ({ world }: Node) =>
    world.ledger.some((one) => one.hasSucceeded && one.status === "applied");
  const restarts = nodes
    .filter(hasSucceeded)
    .flatMap(({ edges = [] }) => edges)
    .filter(({ call }) => !declared.undoes.has((call && declared.nameOf(call)) ?? ""))
    .filter(({ entered }) => declared.starts.some((path) => entered.includes(path)));
  return [...new Set(restarts.map(stimulusName))].map(
    (name) =>
      `after a success, the return to a start state that follows ${name} was assumed to begin new work: if it cancels the work instead, a compensation is missing`,
  );
}

function statesIn(nodes: readonly Node[]): readonly string[] {
  return [...new Set(nodes.flatMap(statesOf))];
}
