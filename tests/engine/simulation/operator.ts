import { LATE_COMPENSATION } from "../../../packages/core/src/dead-letters/saga-errors.ts";
import type { InstanceAction } from "../../../packages/core/src/operations/instances/instance-action.ts";
import { descendsFrom } from "./children.ts";
import { PROJECT, stepOfLetter } from "./project.ts";
import { isIrreversible, type Order, stepsOf } from "./scenario.ts";
import { type Letter, type Report, readReports, sendMessage, type World } from "./world.ts";

/**
 * The most passes over the dead letters. An order needs one pass for each consecutive unstorable result, failed
 * compensation or unknown outcome, and on a busy machine a repair can time out.
 */
const PASSES_MAX = 20;
export const COMMAND = {
  project: PROJECT,
  actor: "operator",
  reason: "checked with the provider",
  dryRun: false,
};

/** The reports after each phase of the operator's work. Each list is in the order of the orders. */
export interface Reports {
  /** Once the workers have no work left. */
  readonly beforeOperator: readonly Report[];
  /** After the operator has worked through the dead letters. */
  readonly afterOperator: readonly Report[];
  /** After a purge of all dead letters, including open ones. */
  readonly afterPurge: readonly Report[];
  /** After an attempt to restart every failed saga. */
  readonly afterRestart: readonly Report[];
  /** By subject: the outcome of a restart's dry run before the purge, and of the real restart after it. */
  readonly restarts: ReadonlyMap<string, { readonly predicted: string; readonly actual: string }>;
}

/** Waits until neither the workers nor the providers have work left. */
export type Settle = () => Promise<void>;

/** Once the faults have stopped: work through the dead letters, purge them, and restart the failed sagas. */
export async function repair(world: World, settle: Settle): Promise<Reports> {
  await settle();
  const beforeOperator = await readReports(world);
  world.providers.recover();
  await clearLetters(world, settle);
  const afterOperator = await readReports(world);
  const failed = afterOperator
    .filter(({ result, order }) => result === "failed" && order.parent === undefined)
    .map(({ order }) => order);
  const predicted = await restart(world, failed, settle, true);
  await world.backend.purgeLetters();
  const afterPurge = await readReports(world);
  const actual = await restart(world, failed, settle, false);
  for (const order of failed) await payAgain(world, order);
  await settle();
  await clearLetters(world, settle);
  const restarts = new Map(
    failed.map(({ subject }, at) => [
      subject,
      { predicted: `${predicted[at]}`, actual: `${actual[at]}` },
    ]),
  );
  return {
    beforeOperator,
    afterOperator,
    afterPurge,
    afterRestart: await readReports(world),
    restarts,
  };
}

export async function clearLetters(world: World, settle: Settle): Promise<void> {
  for (
    let pass = 0;
    pass < PASSES_MAX && (await playOperator(world, world.orders, true));
    pass += 1
  )
    await settle();
}

/**
 * Act on the dead letters of these orders' service calls.
 *
 * @param isAtRest - whether no request is in flight, so that the providers' books are final
 * @returns whether there were any to act on
 */
export async function playOperator(
  world: World,
  orders: readonly Order[],
  isAtRest = false,
): Promise<boolean> {
  const tasks = (await world.backend.openLetters()).flatMap((letter) => {
    const order = orders.find(({ subject }) => subject === letter.subject);
    return order !== undefined && needsAction(order, letter) ? { order, letter } : [];
  });
  for (const { order, letter } of tasks) {
    // Children come first. While the faults go on, the operator is hasty and ignores that.
    if (isAtRest && tasks.some((other) => descendsFrom(other.order, order))) continue;
    const commandId =
      isAtRest && (await shouldAbandonPivot(world, order, letter))
        ? await act(world, order, { kind: "compensate", abandonPivot: true })
        : await handleLetter(world, order, letter);
    world.lastCommandIds.set(letter.id, commandId);
  }
  return tasks.length > 0;
}

/** Whether a saga is paused at a pivot that had no effect, and that the operator cannot or will not repeat. */
async function shouldAbandonPivot(
  { backend, providers }: World,
  order: Order,
  letter: Letter,
): Promise<boolean> {
  const step = stepsOf(order.saga).find(({ name }) => name === stepOfLetter(letter));
  if (letter.reason !== "paused" || !step?.isPivot) return false;
  const state = await backend.client.get(order.saga.name, order.subject);
  const key = state?.ledger?.findLast((row) => row.step === step.name)?.key ?? "";
  if (step.child) return (await backend.client.get(step.child.name, key))?.value === "failed";
  return order.operator === "dismisses" && !providers.hasAccepted(key);
}

/** Request Retry now for these orders, whatever they are doing. The oracle checks that no deadline moves and no effect repeats. */
export async function retryNow(world: World, orders: readonly Order[]): Promise<readonly string[]> {
  const commandIds: string[] = [];
  for (const order of orders) {
    const state = await world.backend.client.get(order.saga.name, order.subject);
    if (state?.status === "active") commandIds.push(await act(world, order, { kind: "retry" }));
  }
  return commandIds;
}

export function needsAction(order: Order, { source, reason }: Letter): boolean {
  return reason === "unknown_outcome" ? order.operator !== "neglects" : source !== "envelope";
}

/** What an open dead letter reports, and what became of the operator's latest command about it. */
export function describeAttempt({ errors, lastCommand }: Report["letters"][number]): string {
  const error = `${errors.at(-1)?.name}: ${errors.at(-1)?.message}`;
  if (lastCommand === undefined) return `${error}; the operator gave no command`;
  const {
    outcome = lastCommand.status,
    refusals = [],
    warnings = [],
    error: failure,
  } = Object(lastCommand.result);
  const reasons = [...refusals, ...warnings, ...(failure ? [JSON.stringify(failure)] : [])];
  return [`${error}; the operator's last command is '${outcome}'`, ...reasons].join("; ");
}

/** @returns the id of the last command */
async function handleLetter(world: World, order: Order, letter: Letter): Promise<string> {
  const { id: letterId, reason } = letter;
  const name = stepOfLetter(letter);
  const request = (kind: "replay" | "resolve", force = false) =>
    world.backend.request({ ...COMMAND, kind, force, target: { letterId } });
  if (reason === "paused" || letter.errors.at(-1)?.code === "NOT_DURABLE") {
    world.resumes.push({ order, step: name });
    return request("replay");
  }
  if (reason === "unknown_outcome") {
    const step = stepsOf(order.saga).find((one) => one.name === name);
    // A further replay would only be confirmed, and reported, again.
    if (order.operator === "repairs" && isUndoneTwice(world, order, letter))
      return request("resolve");
    // A step that has been compensated once needs force.
    if (step?.compensation !== "none" && order.operator !== "dismisses")
      return request("replay", true);
    world.declarations.push({ order, step: name, declared: "resolved" });
    return request("resolve");
  }
  if (reason === "unstorable_result") {
    const last = world.providers.requests.findLast(
      (one) => one.order === order && one.step.name === name && !one.isCompensation,
    );
    world.declarations.push({ order, step: name, declared: "applied" });
    return act(world, order, { kind: "skip", call: name, output: { id: last?.key ?? null } });
  }
  return resume(world, order, letterId);
}

/** Whether a dead letter reports a second compensation, and the provider confirms that. A false report thus stays open. */
function isUndoneTwice({ providers }: World, order: Order, letter: Letter): boolean {
  if (letter.errors.at(-1)?.name !== LATE_COMPENSATION) return false;
  const keys = providers.requests
    .filter((one) => one.order === order && one.step.name === stepOfLetter(letter))
    .filter(({ isCompensation, key }) => isCompensation && providers.hasAccepted(key))
    .map(({ key }) => key);
  return new Set(keys).size > 1;
}

/** Resume a failed compensation. An operator who dismisses problems skips the first one: at once, or while its provider hangs. */
async function resume(world: World, order: Order, letterId: string): Promise<string> {
  const { providers, declarations } = world;
  const state = await world.backend.client.get(order.saga.name, order.subject);
  const { step: stage, message } = Object(Object(state?.context).error);
  if (stepsOf(order.saga).some(({ name, group = name, child }) => child && group === stage)) {
    const isFinal = /cannot be undone/.test(message);
    if (isFinal) declarations.push({ order, step: stage, declared: "undone" });
    // Without `call`, a second skip that waited for a worker would pass over the next compensation.
    const skip = { kind: "skip", call: `compensate_${stage}` } as const;
    return act(world, order, isFinal ? skip : { kind: "resume", letterId });
  }
  const failed = providers.requests.findLast((one) => one.order === order && one.isCompensation);
  const hasSkipped = declarations.some((one) => one.order === order && one.declared === "undone");
  const skipped = order.operator === "dismisses" && !hasSkipped ? failed?.step : undefined;
  if (skipped === undefined) return act(world, order, { kind: "resume", letterId });
  if (world.orders.indexOf(order) % 2 === 0) {
    providers.hangNextRequest(order);
    await act(world, order, { kind: "resume", letterId });
  }
  declarations.push({ order, step: skipped.name, declared: "undone" });
  return act(world, order, { kind: "skip", call: `compensate_${skipped.name}` });
}

/** @returns the outcome of each order's command */
async function restart(
  world: World,
  orders: readonly Order[],
  settle: Settle,
  dryRun: boolean,
): Promise<readonly string[]> {
  const ids: string[] = [];
  for (const order of orders) {
    const repeat = order.saga.stages
      .flatMap(({ kind, steps }) => (kind === "wait" || kind === "sleep" ? [] : steps))
      .filter(isIrreversible)
      .map(({ name }) => name);
    ids.push(await act(world, order, { kind: "restart", repeat }, dryRun));
  }
  await settle();
  const commands = await Promise.all(ids.map(world.backend.findCommand));
  return commands.map((command) => Object(command?.result).outcome);
}

/** A restarted saga needs its payments again, if it has not timed out waiting for them. */
async function payAgain(world: World, order: Order): Promise<void> {
  const { saga, subject } = order;
  if ((await world.backend.client.get(saga.name, subject))?.status !== "active") return;
  for (const { name: wait } of saga.stages.filter(({ kind }) => kind === "wait"))
    await sendMessage(world, order, {
      kind: "paid",
      wait,
      id: `${subject}-${wait}-again`,
      tick: 0,
    });
}

export function act(
  { backend }: World,
  { saga, subject }: Order,
  action: InstanceAction,
  dryRun = false,
): Promise<string> {
  const target = { machineId: saga.name, subject };
  return backend.request({ ...COMMAND, dryRun, kind: "instance", target, action });
}
