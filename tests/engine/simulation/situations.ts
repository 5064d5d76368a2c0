import { isHiddenByError, itemsOf } from "./case.ts";
import { restartedCases } from "./oracle.ts";
import type { Run } from "./simulate.ts";
import { enteredWaits, isUneventful, type TimedCase, timedCaseOf } from "./timing-rules.ts";

/** The faults and outcomes that occurred, so that a test can require each of them. */
export function listSituations(run: Run): readonly string[] {
  const cases = run.afterOperator.map((report) => timedCaseOf(run, report));
  return [
    ...run.scenario.outages.map(({ kind }) => kind),
    ...run.requests.flatMap(({ behaviour, timing, isCompensation }) =>
      [behaviour, timing].map((fault) => `${isCompensation ? "compensation" : "step"} ${fault}`),
    ),
    ...run.beforeOperator.flatMap(({ result, letters }) => [
      result,
      ...letters.map(({ reason }) => reason),
    ]),
    ...[...run.restarts.values()].map(({ actual }) => `restart ${actual}`),
    ...run.handOvers.map((outcome) => `hand-over ${outcome}`),
    ...run.retries.map((outcome) => `retry ${outcome}`),
    ...restartedCases(run).flatMap(({ order, context }) => {
      const first = cases.find((one) => one.order === order);
      if (first === undefined) return [];
      return first.entries
        .filter(
          (entry) =>
            isHiddenByError(first, entry) && context.results[entry.step.name]?.id === entry.id,
        )
        .map(() => "hidden effect adopted by a restart");
    }),
    ...run.afterPurge.flatMap(({ letters }, at) => [
      ...letters.map(({ reason }) => `${reason} kept by a purge`),
      ...(letters.length < Number(cases[at]?.letters.length) ? ["purged"] : []),
    ]),
    ...cases.flatMap((one) => [
      ...ledgerSituations(one),
      ...(isUneventful(one) ? ["uneventful order"] : []),
      ...blockSituations(one),
      ...forwardSituations(one),
      ...itemSituations(one),
      ...messageSituations(one),
      ...one.entries
        .filter((entry) => entry.followsCompensation && entry.isUndone)
        .map(() => "compensated again"),
      ...enteredWaits(one).flatMap(({ messages: [first], enteredTick, deadlineTick }) => {
        if (first === undefined) return [];
        if (first.tick < enteredTick) return ["early event"];
        const isUnattended = !one.healthyTicks.some(
          (tick) => (tick - first.tick) * (tick - deadlineTick) <= 0,
        );
        const timing = first.tick < deadlineTick ? "timely event" : "late event";
        return [isUnattended ? `${timing} in an outage` : timing];
      }),
    ]),
  ];
}

function messageSituations({ order, context, entries }: TimedCase): readonly string[] {
  return order.messages.flatMap(({ id, tick, wait = "", isClickedTwice }) => {
    if (context.results[wait]?.id !== id)
      return entries.some((entry) => entry.id === id && entry.isUndone)
        ? "late payment refunded"
        : [];
    if (tick < order.startTick) return "event before its start";
    return isClickedTwice ? "double click" : [];
  });
}

function ledgerSituations({
  order,
  ledger,
  entries,
  context,
  published,
  result,
}: TimedCase): readonly string[] {
  const cancel = order.messages.find(({ kind }) => kind === "cancel");
  const isOvertaken =
    cancel && result === "completed" && published.some(({ tick }) => tick > cancel.tick + 1);
  return [
    ...ledger.map(({ state, declared, isReadOnly }) =>
      [isReadOnly ? "read-only" : "ledger", state, declared ?? []].flat().join(" "),
    ),
    ...(isOvertaken ? ["cancellation too late"] : []),
    ...entries
      .filter(
        ({ followsCompensation, step }) => followsCompensation && step.name in context.results,
      )
      .map(() => "earlier attempt after the compensation"),
  ];
}

function forwardSituations({
  order: { parent },
  context,
  result,
  passedOver,
  requests,
  ledger,
}: TimedCase): readonly string[] {
  const ending = context.cancellation?.step === "completed" ? "undone" : result;
  const sent = requests.filter(({ step, isCompensation }) => step.isRequest && !isCompensation);
  const isAbandoned = requests.some(
    ({ step }) =>
      step.isPivot && ledger.some((row) => row.step === step.name && row.declared === "resolved"),
  );
  return [
    ...(parent ? [`${parent.order.saga.isXState ? "invoked saga" : "child"} ${ending}`] : []),
    ...[...passedOver.values()].map((status) => `continued after ${status}`),
    ...(new Set(sent.map(({ key }) => key)).size < sent.length ? ["request sent again"] : []),
    ...(isAbandoned ? ["pivot abandoned"] : []),
  ];
}

function itemSituations({ order, entries, requests }: TimedCase): readonly string[] {
  const undoneCount = entries.filter(({ step, isUndone }) => step.group && isUndone).length;
  const called = new Set(requests.map(({ step }) => step).filter(({ group }) => group));
  return [
    ...entries
      .filter(({ step }) => step.group)
      .map(({ isUndone }) => (isUndone ? "item compensated" : "item kept")),
    ...(undoneCount > 0 && undoneCount === itemsOf(order.saga).length
      ? ["all items compensated"]
      : []),
    ...(called.size > 0 && called.size < itemsOf(order.saga).length ? ["item not started"] : []),
  ];
}

function blockSituations({ order, entries, context, published }: TimedCase): readonly string[] {
  const requested = entries.filter(({ step }) => step.isRequest);
  const unanswered = requested.filter(({ step }) => !(step.name in context.results));
  const seen = {
    skipped: context.skipped !== undefined,
    slept: published.some(({ type }) => type === `${order.saga.name}.pause.completed`),
    "request kept": requested.some(({ isUndone }) => !isUndone),
    "request compensated": requested.some(({ isUndone }) => isUndone),
    "request unanswered": unanswered.length > 0,
    "late reply": unanswered.some(({ request }) => request?.answer !== undefined),
  };
  return Object.entries(seen).flatMap(([situation, hasOccurred]) => (hasOccurred ? situation : []));
}
