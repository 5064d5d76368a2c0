import type { Service } from "../../../packages/core/src/charts/logic.ts";
import { engineNow } from "../../../packages/core/src/kernel/engine-time.ts";
import { abandonedCallOf, missedEventOf } from "../../../packages/core/src/ports/saga-work-keys.ts";
import type {
  MachineDefinition,
  RelayDefinition,
} from "../../../packages/core/src/projects/project.ts";
import type { RelayPublish } from "../../../packages/core/src/projects/relay-publish.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import type { ChildInput } from "./children.ts";
import { buildInvokingMachine } from "./invoking-machine.ts";
import {
  DEFINED_STEP,
  ITEM_CONCURRENCY,
  KEY_LIFETIME_TICKS,
  LIMITED_CALLS_PER_TICK,
  mayRemain,
  PENDING_TICKS,
  type Saga,
  type Step,
  stepsUpTo,
  TICK_MS,
} from "./scenario.ts";

export const PROJECT = "shop";
const NO_COMPENSATION: object = {
  compensate: undefined,
  compensateRetry: undefined,
  compensateTimeoutMs: undefined,
};

export interface Release {
  readonly version: number;
  /** Whether the release lists its earlier versions under `previous`. If not, their instances are held. */
  readonly listsPrevious: boolean;
  /** Whether its code lacks the steps' lookups, as after a rollback. */
  readonly lacksLookups?: boolean;
}

/** The code of a step's call, or of its lookup or `abort`. */
export type ServiceOf = (step: Step, isCompensation: boolean, part?: "lookup" | "abort") => Service;

/** How a scenario's durations become those of a project. */
export interface Pace {
  readonly tickMs: number;
  /** The timeout of compensations, and of calls for which the scenario sets none. */
  readonly defaultTimeoutMs?: number;
}

/** The sagas of a release, and the relay that delivers their requests. */
export function describeProject(
  sagas: readonly Saga[],
  release: Release,
  serviceOf: ServiceOf,
  publish: RelayPublish,
  pace: Pace = { tickMs: TICK_MS },
) {
  const machines = sagas.map((saga) => ({
    ...buildMachine(saga, release.version, serviceOf, pace),
    previous: Array.from(
      { length: release.listsPrevious ? versionIn(saga, release.version) : 0 },
      (_, version) => buildMachine(saga, version, serviceOf, pace),
    ),
  }));
  return { name: PROJECT, machines, relays: relaysOf(sagas, publish) };
}

/** A saga with `layouts` has one version for each of them. */
function versionIn({ layouts }: Saga, release: number): number {
  return Math.min(release, (layouts?.length ?? Infinity) - 1);
}

/** The relay that delivers the requests of these sagas. */
export function relaysOf(sagas: readonly Saga[], publish: RelayPublish): RelayDefinition[] {
  const requests = sagas.flatMap((saga) => stepsUpTo(saga)).filter(({ isRequest }) => isRequest);
  const types = [...new Set(requests.flatMap(({ name }) => [name, `compensate_${name}`]))];
  return [{ name: "commands", topic: "events", types, publish }];
}

/** The step name for a service name, or for the event type of a call's dead letter. */
export function stepNameOf(service: string): string {
  return service.replace(/^invoke\.|compensate_|_v\d+$/g, "");
}

/** The step or item that a call's dead letter refers to. */
export function stepOfLetter(letter: {
  readonly workKey: string;
  readonly eventType: string;
  readonly callRef?: string | null | undefined;
}): string {
  const known = abandonedCallOf(letter) ?? missedEventOf(letter);
  return known?.step ?? stepNameOf(letter.callRef ?? letter.eventType);
}

/**
 * Build one version of the saga. Each version renames the service of the last call, so that no version can run on the
 * code of another. Without a version, or in a saga with `layouts`, no service is renamed.
 */
export function buildMachine(
  saga: Saga,
  version: number | undefined,
  serviceOf: ServiceOf,
  { tickMs, defaultTimeoutMs }: Pace,
): MachineDefinition {
  const childOf = ({ child }: Step): MachineDefinition =>
    buildMachine(child as Saga, version, serviceOf, { tickMs, defaultTimeoutMs });
  const own = versionIn(saga, version ?? 0);
  if (saga.isXState) return buildInvokingMachine(saga, `${own}.0.0`, childOf, tickMs);
  const timeoutOf = ({ timeoutMs }: Step) => timeoutMs && (timeoutMs / TICK_MS) * tickMs;
  const retryOf = (maxAttempts: number, forMs?: number) =>
    saga.hasDefaultRetries || (maxAttempts === 1 && !saga.isDefined)
      ? undefined
      : new RetryPolicy({
          ...(forMs ? { maxElapsedMs: (forMs / TICK_MS) * tickMs } : { maxAttempts }),
          baseMs: 0.7 * tickMs,
          jitter: "none",
        });
  const options = {
    version: `${own}.0.0`,
    stepEvents: !saga.omitsStepEvents,
    cancelAfterMs: saga.cancelAfterTicks && Math.round((saga.cancelAfterTicks - 0.25) * tickMs),
  };
  const retry = retryOf(DEFINED_STEP.attempts);
  // The default is enough, unless a child saga must inherit it.
  const isParent = (saga.layouts ?? [saga.stages])
    .flat()
    .some(({ steps }) => steps.some(({ child }) => child));
  const distrust = isParent ? "unknown" : undefined;
  const builder = saga.isDefined
    ? defineSaga(saga.name, { ...options, defaults: { retry, compensateRetry: retry } })
    : sagaBuilder(saga.name, {
        ...options,
        unrecognizedErrors: saga.distrustsErrors ? distrust : "assume-no-effect",
        ...(saga.pausesOnBugs ? { pauseOn: "programming-error" } : {}),
      });
  const stages = saga.layouts?.[own] ?? saga.stages;
  const renamed = saga.layouts
    ? undefined
    : stages.findLast(({ kind }) => kind === "step" || kind === "parallel")?.steps[0];
  const services: Record<string, Service> = {};
  const named = (name: string, service: Service): string => {
    services[name] = service;
    return name;
  };
  const compensationOf = (step: Step) =>
    step.compensation === "none"
      ? {}
      : {
          compensate: named(`compensate_${step.name}`, serviceOf(step, true)),
          compensateRetry: retryOf(step.compensationAttempts),
          compensateTimeoutMs: defaultTimeoutMs,
        };
  const limit = {
    name: "gateway",
    rate: { limit: LIMITED_CALLS_PER_TICK, perMs: 0.9 * tickMs },
    perKey: { key: ({ subject }: { subject: string }) => subject, concurrency: 1 },
  };
  const policiesOf = ({ isPivot, pauseOn, tolerate, isLimited, compensation }: Step): object => ({
    ...(isPivot && { pivot: true }),
    ...(pauseOn && !(saga.isDefined && pauseOn === DEFINED_STEP.pauseOn) && { pauseOn }),
    ...(tolerate && { tolerate }),
    ...(isLimited && { limit, ...(compensation !== "none" && { compensateLimit: limit }) }),
  });
  const keysOf = (step: Step): object => ({
    ...(step.keys && { keyLifetimeMs: Math.round(KEY_LIFETIME_TICKS * tickMs) }),
    ...(step.keys === "lookup" && { lookup: serviceOf(step, false, "lookup") }),
    ...(step.keys === "lookup" &&
      step.compensation !== "none" && { compensateLookup: serviceOf(step, true, "lookup") }),
    ...(step.pends && {
      pendingMs: PENDING_TICKS * tickMs,
      abort: serviceOf(step, false, "abort"),
      ...(step.attempts > 1 && { abortAfterMs: 3.5 * tickMs }),
      ...(step.compensation !== "none" && { compensatePendingMs: PENDING_TICKS * tickMs }),
    }),
  });
  const sequelsOf = ({
    name,
    continueOn,
    rounds,
    notify,
    cardWaitMs,
    goesOnWithoutCard,
    pauseMs,
  }: Step): object => ({
    ...(continueOn && { continueOn }),
    ...(rounds && { rounds }),
    ...((notify ?? cardWaitMs ?? pauseMs) && {
      between: {
        ...(notify && { notify: serviceOf(notify, false) }),
        ...(cardWaitMs && { event: `${name}_card`, timeoutMs: (cardWaitMs / TICK_MS) * tickMs }),
        ...(goesOnWithoutCard && { onTimeout: "continue" }),
        ...(pauseMs && { timeoutMs: (pauseMs / TICK_MS) * tickMs }),
      },
    }),
  });
  const childCallOf = (step: Step) => ({
    ...policiesOf(step),
    invoke: childOf(step) as never,
    input: ({
      subject,
      context,
      item = step.name,
    }: {
      subject: string;
      context: { input: unknown };
      item?: string;
    }): ChildInput => ({
      parent: subject,
      step: item,
      above: context.input,
      saga: `${step.child?.name}`,
    }),
  });
  const callOf = (step: Step) => (step.child ? childCallOf(step) : serviceCallOf(step));
  const serviceCallOf = (step: Step) => ({
    ...policiesOf(step),
    ...keysOf(step),
    ...sequelsOf(step),
    invoke: named(
      step === renamed && version !== undefined ? `${step.name}_v${version}` : step.name,
      serviceOf(step, false),
    ),
    timeoutMs: timeoutOf(step) ?? defaultTimeoutMs,
    retry: retryOf(step.attempts, step.retryForMs),
    keyPerAttempt: step.keyPerAttempt,
    readOnly: step.isReadOnly,
    ...conditionOf(step),
    ...compensationOf(step),
    ...declarationOf(step),
    compensateOnFailure: (step.compensation === "alsoOnFailure") as false,
  });
  for (const { kind, name, steps } of stages) {
    const [first] = steps;
    const list = { items: () => steps.map((step) => step.name), concurrency: ITEM_CONCURRENCY };
    if (kind === "step") builder.step(name, callOf(first));
    else if (kind === "parallel") {
      builder.parallel(name, Object.fromEntries(steps.map((step) => [step.name, callOf(step)])));
    } else if (kind === "forEach" && first.child) {
      builder.forEach(name, { ...list, ...childCallOf(first) });
    } else if (kind === "forEach") {
      builder.forEach(name, {
        ...list,
        ...policiesOf(first),
        ...keysOf(first),
        invoke: (call): Promise<unknown> =>
          serviceOf(steps[call.index] as Step, false)(call as never),
        timeoutMs: timeoutOf(first),
        retry: retryOf(first.attempts),
        compensate: (call) => {
          const context = { results: { [call.item]: call.result } };
          return serviceOf(steps[call.index] as Step, true)({ ...call, context } as never);
        },
        compensateRetry: retryOf(first.compensationAttempts),
        compensateTimeoutMs: defaultTimeoutMs,
        ...({ compensateOnFailure: first.compensation === "alsoOnFailure" } as object),
        ...(first.compensation === "none" && NO_COMPENSATION),
        ...declarationOf(first),
      });
    } else if (kind === "request")
      builder.request(name, {
        ...requestOf({ ...first, timeoutMs: timeoutOf(first) }, retryOf),
        ...policiesOf(first),
        ...declarationOf(first),
      });
    else if (kind === "sleep") {
      const durationMs = timeoutOf(first) ?? 0;
      const end =
        first.timeoutMs === 1.5 * TICK_MS
          ? { durationMs }
          : { until: first.until ?? (() => engineNow() + durationMs) };
      builder.sleep(name, { ...end, ...conditionOf(first) });
    } else if (first.continuesOnTimeout) {
      builder.waitFor(name, {
        event: [`${name}_waived`, `${name}_paid`],
        timeoutMs: () => timeoutOf(first) ?? 0,
        onTimeout: "continue",
        ...compensationOf(first),
      });
    } else {
      const events = { event: `${name}_paid`, rejectEvent: `${name}_declined` };
      builder.waitFor(name, {
        ...events,
        ...sequelsOf(first),
        timeoutMs: timeoutOf(first),
        ...compensationOf(first),
        ...conditionOf(first),
      });
    }
  }
  return builder.machine({ services });
}

function declarationOf(step: Step): object {
  return mayRemain(step) ? { compensate: false } : {};
}

function conditionOf({ name, isConditional, fallbackOf }: Step) {
  if (fallbackOf !== undefined)
    return {
      when: ({ context }: { context: { results: unknown } }) =>
        !(fallbackOf in Object(context.results)),
    };
  const when = ({ context }: { context: { input: unknown } }) =>
    !(context.input as { skips: string[] }).skips.includes(name);
  return isConditional ? { when } : {};
}

function requestOf(
  step: Step,
  retryOf: (attempts: number, forMs?: number) => RetryPolicy | undefined,
) {
  const { name, provider, timeoutMs = 0, compensation } = step;
  const typesOf = (command: string) => ({
    command,
    success: `${command}_ok`,
    failure: `${command}_failed`,
    data: ({ context }: { context: { input: unknown } }) => context.input as object,
  });
  return {
    service: provider,
    timeoutMs,
    ...typesOf(name),
    retry: retryOf(step.attempts, step.retryForMs),
    ...conditionOf(step),
    compensate:
      compensation === "none"
        ? null
        : { ...typesOf(`compensate_${name}`), retry: retryOf(step.compensationAttempts) },
    compensateOnFailure: compensation === "alsoOnFailure",
  };
}
