import type { LedgerEntry } from "../../../packages/core/src/ports/ledger-entry.ts";
import type { SagaContext } from "../../../packages/core/src/sagas/saga-types.ts";
import { BEHAVIOURS } from "./behaviours.ts";
import type { Entry, Request } from "./providers.ts";
import { type Order, type Saga, type Step, stepsOf } from "./scenario.ts";
import type { Report } from "./world.ts";

/** The evidence about one order: what Sagascope reports, and what the providers saw. */
export interface Case extends Report {
  readonly ledger: readonly LedgerEntry[];
  readonly context: SagaContext<unknown, Record<string, { readonly id: string } | undefined>>;
  /** How the tolerated items, timed-out waits, `continueOn` steps and unneeded fallbacks ended, by name. `context` has no results for them. */
  readonly passedOver: ReadonlyMap<string, string>;
}

/** A rule checks one order, and yields a description of each violation. */
export type Rule<Evidence = Case> = (one: Evidence) => Iterable<string>;

/** Each returned line starts with the name of the violated rule. */
export function applyRules<Evidence extends Case>(
  rules: readonly Rule<Evidence>[],
  cases: readonly Evidence[],
  when: string,
): readonly string[] {
  return cases.flatMap((one) =>
    rules.flatMap((rule) =>
      [...rule(one)].map((what) => `${rule.name}: ${one.order.subject}, ${when}: ${what}`),
    ),
  );
}

export function caseOf(report: Report): Case {
  const context = { results: {}, ...(report.state?.context as object) } as Case["context"];
  const flat = withItemsAsSteps(report.order.saga, context);
  const results = { ...flat.results };
  const passedOver = new Map<string, string>();
  for (const { name, tolerate, continuesOnTimeout } of stepsOf(report.order.saga)) {
    if (!(name in results && (tolerate || continuesOnTimeout))) continue;
    const { event, data, status = event, result = data } = Object(results[name]);
    results[name] = result;
    if (result !== undefined) continue;
    delete results[name];
    passedOver.set(name, status);
  }
  const { continued = [] } = context as { readonly continued?: readonly string[] };
  for (const { name, continueOn, fallbackOf } of stepsOf(report.order.saga)) {
    if (continueOn && continued.includes(name)) passedOver.set(name, "continued");
    if (fallbackOf && fallbackOf in results) passedOver.set(name, "unneeded");
  }
  return {
    ...report,
    passedOver,
    ledger: report.state?.ledger ?? [],
    context: { ...flat, results },
  };
}

/**
 * The saga's events, split into runs. Resuming a parent runs its failed child again. The new run starts at the next
 * outcome of a step, because a replay can still publish `.compensated` for a run that has failed.
 */
export function eventsByRun({ order, events, resumeCount }: Report): readonly Report["events"][] {
  const starts = [0];
  let hasFailed = false;
  for (const [at, { type }] of events.entries()) {
    if (type === `xsm.${order.saga.name}.transition.failed`) hasFailed = true;
    else if (hasFailed && /\.(completed|failed|skipped)$/.test(type)) {
      if (starts.length <= resumeCount) starts.push(at);
      hasFailed = false;
    }
  }
  return starts.map((start, at) => events.slice(start, starts[at + 1]));
}

/** Whether a worker is known to have received the answer in time to record it. */
export function isReceived({ answer, caller, tick }: Request): boolean {
  if (answer === undefined || caller.isRemote) return false;
  return (
    answer.tick !== caller.endTick ||
    (caller.hasStoredLateSuccesses === true && answer.isLate && answer.tick > tick)
  );
}

/**
 * Whether the request took effect after its compensation ran, and no worker learned of that in time to record it. No
 * engine could report such an effect.
 */
export function isUnknowable({ followsCompensation, request }: Entry): boolean {
  return (
    followsCompensation && !(request && isReceived(request) && request.answer?.error === undefined)
  );
}

/**
 * Whether an effect, or its compensation, was followed only by errors that the saga assumes to mean "no effect": the
 * answer to an unseen resend, and a plain error unless the saga distrusts those.
 */
export function isHiddenByError(
  { order, requests }: Pick<Case, "order" | "requests">,
  { id, step }: Entry,
  ofCompensation = false,
): boolean {
  const effective = requests
    .filter((one) => (ofCompensation ? one.isCompensation && one.step === step : one.key === id))
    .filter(({ behaviour }) => BEHAVIOURS[behaviour].takesEffect);
  const trustsErrors = !distrustsErrors(order) && !step.isPivot;
  const misleads = ({ behaviour }: Request) =>
    behaviour === "resendsUnseen" || (behaviour === "failsAfterEffect" && trustsErrors);
  const isHidden = ofCompensation ? effective.some(misleads) : effective.every(misleads);
  return effective.length > 0 && isHidden && !step.isRequest;
}

/** A child inherits this from its parent. */
export function distrustsErrors({ saga, parent }: Order): boolean {
  if (saga.isXState) return false;
  return saga.distrustsErrors === true || (parent !== undefined && distrustsErrors(parent.order));
}

/** Whether the ledger says that an operator took responsibility for the effect. */
export function isDismissed(one: Case, entry: Entry): boolean {
  const { id, step, request } = entry;
  // The row of a payment that its wait has missed does not name it. An operator resolves all of a wait's, or none.
  const isMissed = request === undefined && one.context.results[step.name]?.id !== id;
  const missed = one.ledger.filter((row) => isMissed && row.isMissed && row.step === step.name);
  if (missed.length > 0) return missed.every((row) => row.declared === "resolved");
  const declared = rowOf(one, entry)?.declared;
  return declared === "resolved" || declared === "undone";
}

/** The row of Sagascope's ledger for an entry of the providers' books. A payment's row has no key. */
export function rowOf({ ledger, context }: Case, { id, step }: Entry): LedgerEntry | undefined {
  return ledger.find(
    (row) => nameOfRow(row) === step.name && (row.key ?? context.results[row.step]?.id) === id,
  );
}

export function nameOfRow({ step, item }: Pick<LedgerEntry, "step" | "item">): string {
  return item === undefined ? step : `${step}[${item}]`;
}

export function itemsOf({ stages }: Saga): readonly Step[] {
  return stages.flatMap(({ kind, steps }) => (kind === "forEach" ? steps : []));
}

/** The saga's context, rewritten so that each `forEach` item appears as a step of its own. */
function withItemsAsSteps(saga: Saga, context: Case["context"]): Case["context"] {
  const items = itemsOf(saga);
  const results = items.flatMap(({ name, group = "" }, at) => {
    const all = context.results[group] as unknown as readonly unknown[] | undefined;
    return all === undefined ? [] : [[name, all[at]]];
  });
  const compensated = context.compensated?.flatMap((name) =>
    name === items[0]?.group ? items.map((item) => item.name).reverse() : name,
  );
  return {
    ...context,
    results: { ...context.results, ...Object.fromEntries(results) },
    compensated,
  };
}

export function isSaga({ order }: Report): boolean {
  return !order.saga.isXState;
}

/** Whether a saga has failed because a descendant's compensation has, which has the family's only dead letter. */
export function hasFailedBelow({ state, children }: Report): boolean {
  const hasLetter = (child: Report): boolean =>
    child.letters.some(({ reason }) => reason === "dead_letter_state") || hasFailedBelow(child);
  return state?.value === "compensationFailed" && children.some(hasLetter);
}

/** Whether a running saga has a running child. The dead letter that blocks both is then the child's. */
export function awaitsChild({ state, children }: Report): boolean {
  return state?.status === "active" && children.some((child) => child.state?.status === "active");
}
