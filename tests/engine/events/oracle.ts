// Compares an order's history with the model, and a machine's without ids with XState.

import { createActor, SimulatedClock } from "xstate";
import { advance } from "./advance.ts";
import { START } from "./machines.ts";
import { type Choose, copyOf, emptyModel, type Model } from "./model.ts";
import { compare, type History, type Moment, type View } from "./play.ts";
import { fieldsOf, xstateMachineOf } from "./project.ts";
import { labelOf } from "./scenario.ts";

export interface Verdict {
  /** The first violation, with the chart and the history that led to it. */
  readonly violation?: string;
  readonly situations: readonly string[];
}

export function judge(history: History): Verdict {
  const { order, moments } = history;
  const fail = (problem: string, count = moments.length): Verdict => ({
    violation: describeFailure(history, count, problem),
    situations: [],
  });
  let models = [emptyModel()];
  for (const [at, moment] of moments.entries()) {
    const outcomes = models.flatMap((model) =>
      everyOutcome((choose) => {
        const copy = copyOf(model);
        advance(order.machine, copy, moment, choose);
        return copy;
      }),
    );
    const differences = outcomes.map((model) => differencesOf(model, moment));
    const fitting = outcomes.filter((_model, index) => differences[index]?.length === 0);
    if (fitting.length === 0) {
      const [closest = []] = differences.sort((first, second) => first.length - second.length);
      return fail(closest.join("; "), at + 1);
    }
    const keyOf = (model: Model) => JSON.stringify({ ...model, situations: [] });
    models =
      fitting.length === 1
        ? fitting
        : [...new Map(fitting.map((one) => [keyOf(one), one])).values()];
  }
  const problem = findRepeatedLetter(history, models) ?? findActionOutOfOrder(history);
  const inXState = runInXState(history);
  const { state, used } = moments.at(-1)?.view ?? {};
  if (problem) return fail(problem);
  if (inXState && JSON.stringify(inXState) !== JSON.stringify({ state, used }))
    return fail(`XState ends with ${JSON.stringify(inXState)}`);
  return { situations: [...(models[0]?.situations ?? []), ...(inXState ? ["as in XState"] : [])] };
}

/** Run a function once for each sequence of choices that it can make. */
function everyOutcome<Outcome>(run: (choose: Choose) => Outcome): Outcome[] {
  const outcomes: Outcome[] = [];
  const pending: boolean[][] = [[]];
  for (const choices of pending) {
    const asked: string[] = [];
    const choose: Choose = (exemption, variant) => {
      const question = `${exemption} ${variant}`;
      if (!asked.includes(question)) asked.push(question);
      if (asked.length > choices.length) {
        pending.push([...choices, true]);
        choices.push(false);
      }
      return choices[asked.indexOf(question)] === true;
    };
    outcomes.push(run(choose));
  }
  return outcomes;
}

function differencesOf(model: Model, { answer, view }: Moment): string[] {
  const differences = model.answers.includes(answer)
    ? []
    : [`the answer is ${answer}, not ${model.answers.join(" or ")}`];
  if (view === undefined) return differences;
  const open = model.received
    .filter(({ isOpen }) => isOpen)
    .map(({ event, reasons = [] }) => ({ label: labelOf(event), reasons }))
    .sort((first, second) => compare(first.label, second.label));
  const expected: Omit<View, "letters"> = {
    state: model.path.at(-1),
    input: model.input,
    used: model.used,
    refunds: model.refunds.toSorted(),
    isCalling: model.callSinceMs !== undefined,
  };
  const differ = (name: string, actual: unknown, wanted: unknown): void => {
    const [seen, right] = [JSON.stringify(actual), JSON.stringify(wanted)];
    if (seen !== right) differences.push(`${name} is ${seen}, not ${right}`);
  };
  for (const [name, wanted] of Object.entries(expected)) differ(name, Object(view)[name], wanted);
  const labelsOf = (letters: readonly { label: string }[]) => letters.map(({ label }) => label);
  differ("letters", labelsOf(view.letters), labelsOf(open));
  for (const { label, reason } of view.letters) {
    const reasons = open.flatMap((one) => (one.label === label ? one.reasons : []));
    if (reasons.length > 0 && !reasons.includes(reason))
      differences.push(`the reason of ${label} is ${reason}, not ${reasons.join(" or ")}`);
  }
  const holdsMoney = open.some(({ reasons }) => reasons[0] === "unknown_outcome");
  if (holdsMoney && (view.shownStatus === "compensated" || view.shownStatus === "cancelled"))
    differences.push(`the status is ${view.shownStatus}, although a late payment is not refunded`);
  return differences;
}

/** An event with an id has no further dead letter, even a resolved one, however often it is delivered. */
function findRepeatedLetter(
  { everReported }: History,
  models: readonly Model[],
): string | undefined {
  const countIn = ({ received }: Model, label: string) =>
    received.filter(({ event, reasons }) => reasons && labelOf(event) === label).length;
  const repeated = everReported.find((label) => {
    const count = everReported.filter((other) => other === label).length;
    return (
      label.includes("#") && models.every((model) => count > Math.max(1, countIn(model, label)))
    );
  });
  return repeated && `${repeated} has too many dead letters`;
}

function findActionOutOfOrder({ order, moments, acted }: History): string | undefined {
  if (order.machine.kind === "saga") return undefined;
  const expected = moments.at(-1)?.view?.used;
  return `${acted}` === `${expected}` ? undefined : `the actions ran as ${acted}, not ${expected}`;
}

/** Where XState's own interpreter ends. Undefined if the order has an id, a replay, or a feature that XState lacks. */
function runInXState({ order, moments }: History): Pick<View, "state" | "used"> | undefined {
  const { machine } = order;
  const states = Object.values(machine.states);
  const isPlain = ({ action, answer }: Moment) =>
    action?.kind === "send"
      ? action.event.id === undefined
      : !(action?.kind === "replay" && answer === "taken");
  if (machine.kind === "saga" || machine.opensByRoute || !moments.every(isPlain)) return undefined;
  if (states.some(({ defers, call }) => defers.length > 0 || call)) return undefined;
  // A delay starts when its transition commits, so only a worker without outages has XState's times.
  const hasTimers = states.some(({ timer }) => timer);
  if (hasTimers && moments.some(({ isOutage }) => isOutage)) return undefined;
  const clock = new SimulatedClock();
  const idle = { call: async () => ({}), act: () => undefined, refund: () => undefined };
  const actor = createActor(xstateMachineOf(machine, idle), { clock, input: {} });
  let isStarted = false;
  for (const { atMs, action } of moments) {
    clock.set(atMs);
    if (action?.kind !== "send") continue;
    const { type, data } = action.event;
    if (type === START && !isStarted) isStarted = actor.start() !== undefined;
    else if (type !== START && isStarted && actor.getSnapshot().status === "active")
      actor.send({ type, ...fieldsOf(data) });
  }
  const { value, context } = actor.getSnapshot();
  return isStarted ? { state: value, used: context.used } : undefined;
}

function describeFailure({ order, moments }: History, count: number, problem: string): string {
  const { states, ...settings } = order.machine;
  const lines = moments.slice(0, count).flatMap((moment, at) => {
    const { atMs, isOutage, finishesCall, action, answer, view } = moment;
    if (!action && !finishesCall && at < count - 1) return [];
    const sent = action?.kind === "send" ? action : undefined;
    const words = [
      `${atMs / 1_000} s`,
      isOutage && "outage",
      finishesCall && "call finishes",
      sent && `${sent.event.isRouted ? "route" : "client"} ${labelOf(sent.event)}`,
      sent?.waits && "waits",
      action && action.kind !== "send" && `${action.kind} ${action.label}`,
      answer,
      view && `in ${view.state} [${view.letters.map(({ label, reason }) => `${label} ${reason}`)}]`,
    ];
    return `  ${words.filter(Boolean).join(", ")}`;
  });
  return [
    `${order.subject}: ${problem}`,
    `  ${JSON.stringify(settings)}`,
    ...Object.entries(states)
      .filter(([, { isFinal }]) => !isFinal)
      .map(([name, state]) => `  ${name}: ${JSON.stringify(state).replaceAll('"', "")}`),
    ...lines,
  ].join("\n");
}
