import { type AnyStateMachine, assign } from "xstate";
import { isBuiltinAction } from "../charts/builtin-actions.ts";
import type { Chart } from "../charts/chart.ts";
import type { LogicArgs, MachineLogic } from "../charts/logic.ts";
import { loadMachine } from "../charts/xstate/load-machine.ts";
import { type LoadedMachine, machinesOf } from "../charts/xstate/loaded-machine.ts";
import { nodesOf } from "../charts/xstate/mark-machine.ts";
import { requestsOf } from "../sagas/chart-requests.ts";
import { CONTINUE_LOGIC } from "../sagas/continue-on.ts";
import { isNamedPauseTest } from "../sagas/error-policies.ts";
import { retryLogic } from "../sagas/retry-logic.ts";
import { RetryPolicy } from "../sagas/retry-policy.ts";
import { ROUND_LOGIC } from "../sagas/rounds.ts";
import { sagaModelOf } from "../sagas/saga-model.ts";
import { attemptField } from "../sagas/saga-names.ts";
import { retryPrefix } from "../sagas/saga-step.ts";
import { abstractCode, type CodeAbstraction } from "./abstract-code.ts";
import type { GuardChoices } from "./guard-choices.ts";
import { mapValues, observe } from "./unknown-data.ts";

/**
 * A copy of a machine's logic for the search, whose guards, assigners and delays accept unknown data.
 *
 * @param sagaChart - the machine's chart, if `sagaBuilder` wrote it
 */
export function abstractLogic(
  logic: MachineLogic,
  choices: GuardChoices,
  sagaChart: Chart | undefined,
): MachineLogic {
  if (logic.xstate !== undefined) return { ...logic, xstate: abstractTree(logic.xstate, choices) };
  const named = namedCode(
    sagaChart ? withFewerRetries(logic, sagaChart) : logic,
    abstractCode(choices, sagaChart ? "saga" : "machine"),
  );
  const ofSaga = sagaChart && {
    ...wakeTimeActions(logic, choices, sagaChart),
    ...commandActions(sagaChart),
  };
  const actions = { ...named.actions, ...ofSaga };
  const steps = Object.fromEntries(
    Object.entries(logic.steps ?? {}).map(([name, step]) => [
      name,
      { ...step, ...pausePolicy(step, `pauseOn of ${name}`, choices) },
    ]),
  );
  return {
    ...logic,
    ...named,
    actions,
    // These read only what the search knows, although it is stored beside unknown data. A guess would make rounds endless.
    ...(sagaChart && {
      guards: { ...named.guards, ...ROUND_LOGIC.guards, ...CONTINUE_LOGIC.guards },
    }),
    steps,
    ...pausePolicy(logic, "pauseOn", choices),
  } as MachineLogic;
}

/**
 * Time stands still in the search, so two attempts represent a retry that is bounded by time. A request is not sent
 * again at all: it would keep its id and its state, so only its last timeout matters.
 */
function withFewerRetries(logic: MachineLogic, chart: Chart): MachineLogic {
  const timed = Object.entries(logic.steps ?? {}).flatMap(([name, { retry }]) => {
    if (retry?.maxElapsedMs === undefined) return [];
    const policy = new RetryPolicy({ maxAttempts: Math.min(retry.maxAttempts, 2) });
    return retryLogic(policy, { prefix: retryPrefix({ name }), counter: attemptField({ name }) });
  });
  const resends = requestsOf(chart).map(({ dataField }) => ({
    [`${dataField}CanResend`]: () => false,
  }));
  return {
    ...logic,
    actions: Object.assign({}, logic.actions, ...timed.map(({ actions }) => actions)),
    guards: Object.assign({}, logic.guards, ...timed.map(({ guards }) => guards), ...resends),
  };
}

/**
 * Replace a custom `pauseOn` policy with a choice that the search explores both ways, because the policy may test
 * anything about an error.
 */
function pausePolicy(
  { pauseOn }: Pick<MachineLogic, "pauseOn">,
  name: string,
  choices: GuardChoices,
): MachineLogic {
  if (pauseOn === undefined || isNamedPauseTest(pauseOn)) return {};
  return { pauseOn: () => choices.decide(name, name, { fields: [], lasts: false }) };
}

/**
 * Replace the actions that compute the data of request commands with ones that assign `{}`. That data does not affect
 * the saga's control flow.
 */
function commandActions(chart: Chart) {
  return Object.fromEntries(
    requestsOf(chart).map(({ dataField }) => [dataField, assign({ [dataField]: {} })]),
  );
}

/**
 * Replace the actions that compute when a `sleep` ends. If the time comes from unknown data, the search explores both a
 * valid date and a failure of the step. After the pivot, the step cannot fail.
 */
function wakeTimeActions({ actions = {} }: MachineLogic, choices: GuardChoices, chart: Chart) {
  const entries = Object.entries(actions).flatMap(([name, action]) => {
    const [, step] = /^(.+)SetWakeTime$/.exec(name) ?? [];
    if (step === undefined || !isBuiltinAction(action)) return [];
    const isAfterPivot = sagaModelOf(chart)?.steps.some(
      (one) => one.name === step && one.isAfterPivot,
    );
    const change = (args: LogicArgs): object => {
      const { result, hasReadData } = observe(action.assignment as () => unknown, args, undefined);
      if (!hasReadData) return result as object;
      if (
        isAfterPivot ||
        choices.decide(name, `${step} has a valid date`, { fields: [], lasts: false })
      )
        return { wakeAt: { ...args.context.wakeAt, [step]: "2001-01-01T00:00:00.000Z" } };
      // Not `INVALID_TIME`, which `pauseOn` turns into a dead letter: unknown data is no evidence of a bug.
      return { error: { step, reason: "error", type: "UnknownDate", message: "no valid date" } };
    };
    return [[name, assign(change)] as const];
  });
  return Object.fromEntries(entries);
}

function namedCode(
  { guards, actions, delays }: Partial<Record<"guards" | "actions" | "delays", object>>,
  code: CodeAbstraction,
) {
  return {
    guards: mapValues({ ...guards }, code.guard),
    actions: mapValues({ ...actions }, code.action),
    delays: mapValues({ ...delays }, code.delay),
  };
}

/**
 * Wrap the code of every machine in an XState actor tree. `loadMachine` makes a private copy of each machine, so its
 * code can be replaced in place.
 */
function abstractTree({ original, chart, classes }: LoadedMachine, choices: GuardChoices) {
  const tree = loadMachine(original, { id: chart.id, classes });
  for (const { machine } of machinesOf(tree)) {
    replaceCode(machine, abstractCode(choices, machine === tree.machine ? "machine" : "child"));
  }
  return tree;
}

function replaceCode(machine: AnyStateMachine, code: CodeAbstraction): void {
  Object.assign(machine.implementations, namedCode(machine.implementations, code));
  Object.assign(machine.config, { context: code.context(machine.config.context) });
  for (const node of nodesOf(machine.root)) {
    Object.assign(node, {
      entry: node.entry.map(code.action),
      exit: node.exit.map(code.action),
      output: code.value(node.output),
    });
    for (const invoke of node.invoke)
      Object.assign(invoke, { input: code.input(invoke.input, invoke.id) });
    if (node.type === "compound")
      Object.assign(node.initial, { actions: node.initial.actions.map(code.action) });
    const groups = [...node.transitions, ["always", node.always ?? []] as const];
    for (const [event, transitions] of groups) {
      for (const [at, transition] of transitions.entries()) {
        const name = `${node.key}: guard ${at + 1} of ${event.replace(/^xstate\./, "")}`;
        const { guard, actions } = transition;
        Object.assign(transition, {
          guard: code.guard(guard, name),
          actions: actions.map(code.action),
        });
      }
    }
  }
}
