// Plays a scenario on a manual clock, and records only what providers and operators can observe.

import { startWorkers } from "../events/worker.ts";
import { PROJECT } from "../simulation/project.ts";
import { CONSOLE } from "../simulation/worker.ts";
import type { Letter } from "../simulation/world.ts";
import { MINUTE, SECOND } from "./faults.ts";
import type { Installation } from "./installation.ts";
import { projectOf, relayedTypesOf } from "./project.ts";
import { createProviders, type Request } from "./providers.ts";
import { machineOf, type Order, type Scenario, targetOf } from "./scenario.ts";
import { SHAPES } from "./shapes.ts";

/** A worker polls once a second. The run does so for this long after any activity, and then skips to the next due work. */
const POLLING_MS = 2 * SECOND;
const SKIP_MAX_MS = MINUTE;
/** How long after the scenario's last event the run may last. It exceeds the longest `Retry-After`. */
const OVERTIME_MS = 80 * MINUTE;
/** How long an operator takes to replay a dead letter, and to try that again. */
const REPLAY_DELAY_MS = 2 * MINUTE;
/** The replays of one dead letter after the scenario's last event. */
const LAST_REPLAYS_MAX = 4;
/** The error of an attempt that succeeded after its step had ended. The operator checks the books, and replays it only if a booking stands. */
const LATE_SUCCESS = "LateSuccess";
const OPERATOR = { project: PROJECT, actor: "operator", reason: "checked", dryRun: false };

export interface SeenLetter extends Pick<Letter, "subject" | "consumer" | "reason"> {
  readonly atMs: number;
  readonly error: string;
  isOpen: boolean;
}

export interface Action {
  readonly order: Order;
  /** `answer` is a replay after the operator has found that the provider has no record of an expired key. */
  readonly kind: "retry" | "replay" | "answer";
  readonly atMs: number;
}

/** The state of a booking's ledger entry, read as an outage or a pause of its provider ends. */
export interface Reading {
  readonly order: Order;
  readonly key: string | undefined;
  readonly state: string;
  readonly atMs: number;
}

export interface Run {
  readonly scenario: Scenario;
  readonly requests: readonly Request[];
  readonly letters: readonly SeenLetter[];
  readonly actions: readonly Action[];
  readonly readings: readonly Reading[];
  /** When a worker died, in a crash or the deploy. */
  readonly crashesMs: readonly number[];
  /** The status of each order at the end, by subject. */
  readonly statuses: ReadonlyMap<string, string | undefined>;
  /** The events that the relay must deliver, in the order of their publication. */
  readonly events: readonly { readonly id: string; readonly subject: string }[];
  readonly loggedErrors: readonly string[];
}

/** @param afterTick - called when the worker has nothing more to do at that time */
export async function play(
  scenario: Scenario,
  installation: Installation,
  afterTick?: (nowMs: number) => Promise<void>,
): Promise<Run> {
  const { backend } = installation;
  const { clock, client } = backend;
  const startMs = clock.now().getTime();
  const nowMs = () => clock.now().getTime() - startMs;
  const providers = createProviders(clock, nowMs);
  const workers = await startWorkers(backend, projectOf(scenario, providers, 0));
  const { gates } = backend.storesOf(CONSOLE);
  const actions: Action[] = [];
  const readings: Reading[] = [];
  const crashesMs: number[] = [];
  const letters: SeenLetter[] = [];
  const open = new Map<string, SeenLetter>();

  const agenda: { readonly atMs: number; run(): Promise<unknown> }[] = [];
  const plan = (atMs: number | undefined, run: () => Promise<unknown>): void => {
    if (atMs === undefined) return;
    agenda.push({ atMs, run });
    agenda.sort((first, second) => first.atMs - second.atMs);
  };
  for (const provider of [...scenario.providers, ...(scenario.relay ? [scenario.relay] : [])]) {
    const target = targetOf(provider);
    for (const { untilMs } of provider.outages) plan(untilMs, async () => undefined);
    for (const { fromMs, untilMs, hasEnd } of provider.pauses) {
      const endsAtMs = hasEnd ? startMs + untilMs : undefined;
      plan(fromMs, () => gates.pause({ target, reason: "maintenance", pausedBy: "ada", endsAtMs }));
      plan(untilMs, async () => hasEnd || gates.resume(target));
    }
  }
  for (const order of scenario.orders) {
    const [machineId, { subject, tenant }] = [machineOf(order), order];
    plan(order.startMs, () => client.start(machineId, subject, { tenant }));
    const mayCompensate = order.fate === "rolledBack" || order.cancelMs !== undefined;
    const { outages, pauses } = order.provider;
    for (const { untilMs } of mayCompensate ? [...outages, ...pauses] : [])
      plan(untilMs, async () => {
        for (const { step, key, state } of (await client.get(machineId, subject))?.ledger ?? [])
          if (step === "book") readings.push({ order, key, state, atMs: nowMs() });
      });
    plan(order.broken?.untilMs, async () => undefined);
    plan(order.cancelMs, async () => {
      if ((await client.get(machineId, subject))?.status === "active")
        await client.cancel(machineId, subject, { waitMs: 0 });
    });
    plan(order.retryMs, () => {
      actions.push({ order, kind: "retry", atMs: nowMs() });
      const [target, action] = [{ machineId, subject }, { kind: "retry" } as const];
      return backend.request({ ...OPERATOR, kind: "instance", target, action });
    });
  }
  plan(scenario.deployMs, () => {
    crashesMs.push(nowMs());
    return workers.deploy(projectOf(scenario, providers, 1));
  });
  const lastEventMs = agenda.at(-1)?.atMs ?? 0;

  /** Every second replay of a step with short keys carries the answer `no-effect`, if that is true. */
  const planReplay = (letterId: string, letter: SeenLetter, count: number, lastCount: number) =>
    plan(nowMs() + REPLAY_DELAY_MS, async () => {
      if (!letter.isOpen || lastCount >= LAST_REPLAYS_MAX) return;
      const order = scenario.orders.find(({ subject }) => subject === letter.subject) as Order;
      if (letter.error.startsWith(LATE_SUCCESS) && providers.hasUndoneAll(order)) {
        await backend.request({ ...OPERATOR, kind: "resolve", target: { letterId } });
        return;
      }
      const last = providers.requests.findLast(
        (one) => one.order === order && one.provider === order.provider,
      );
      const answers =
        count % 2 === 1 &&
        SHAPES[order.shape].keyLifetimeMs !== undefined &&
        !providers.hasApplied(last?.key ?? "");
      actions.push({ order, kind: answers ? "answer" : "replay", atMs: nowMs() });
      await backend.request({
        ...{ ...OPERATOR, kind: "replay", target: { letterId } },
        ...(answers && { answer: "no-effect" }),
      });
      planReplay(letterId, letter, count + 1, lastCount + Number(nowMs() > lastEventMs));
    });

  const readLetters = async (): Promise<void> => {
    const found = await backend.openLetters();
    for (const [id, letter] of open) {
      letter.isOpen = found.some((one) => one.id === id);
      if (!letter.isOpen) open.delete(id);
    }
    for (const { id, subject, consumer, reason, errors } of found) {
      if (open.has(id)) continue;
      const error = `${errors.at(-1)?.code ?? errors.at(-1)?.name}: ${errors.at(-1)?.message}`;
      const letter = { subject, consumer, reason, error, atMs: nowMs(), isOpen: true };
      letters.push(letter);
      open.set(id, letter);
      planReplay(id, letter, 0, 0);
    }
  };

  const crashes = [...scenario.crashes];
  for (let activeMs = 0; nowMs() < lastEventMs + OVERTIME_MS; ) {
    for (; (agenda[0]?.atMs ?? Infinity) <= nowMs(); activeMs = nowMs())
      await agenda.shift()?.run();
    const crash = (crashes[0]?.atMs ?? Infinity) <= nowMs() ? crashes.shift() : undefined;
    if (crash) workers.dieAt(crash.death);
    const [tickMs, requestCount] = [nowMs(), providers.requests.length];
    const wasBusy = await workers.work();
    // Only the replacement of a worker moves the clock.
    if (nowMs() > tickMs) crashesMs.push(tickMs);
    if (wasBusy || providers.requests.length > requestCount) activeMs = nowMs();
    await readLetters();
    await afterTick?.(nowMs());

    const isPolling = nowMs() < activeMs + POLLING_MS;
    const dueTimesMs = isPolling ? [] : await installation.dueTimesMs();
    if (!isPolling && dueTimesMs.length + agenda.length + clock.waitingTimers() === 0) break;
    const dueMs = Math.min(
      ...[...dueTimesMs, clock.nextDueAt()?.getTime() ?? Infinity]
        .map((ms) => ms - startMs)
        .filter((ms) => ms > nowMs()),
      isPolling ? nowMs() : (agenda[0]?.atMs ?? Infinity),
    );
    const nextMs = Math.min(Math.max(dueMs, nowMs() + 1), nowMs() + SKIP_MAX_MS);
    await backend.advance(Math.ceil(nextMs / SECOND) * SECOND - nowMs());
  }

  const statuses = new Map<string, string | undefined>();
  for (const order of scenario.orders) {
    const state = await client.get(machineOf(order), order.subject);
    statuses.set(order.subject, state?.status === "active" ? "active" : state?.shownStatus);
  }
  const types = scenario.relay ? relayedTypesOf(scenario) : [];
  const events = (await backend.events()).filter(({ type }) => types.includes(type));
  const { requests } = providers;
  const loggedErrors = workers.errors;
  return {
    scenario,
    requests,
    letters,
    actions,
    readings,
    crashesMs,
    statuses,
    events,
    loggedErrors,
  };
}
