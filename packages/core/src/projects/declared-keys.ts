import type { KeyPolicy } from "../charts/logic.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { refuseMistake } from "../kernel/mistakes.ts";
import {
  describeOutlasting,
  outlastsDefaultLifetime,
  servicePolicyId,
} from "../sagas/key-lifetime.ts";
import { BACKOFF_CAP_MS, DEFAULT_BACKOFF_MS, RetryPolicy } from "../sagas/retry-policy.ts";
import { hasSagaLogic, sagaModelOf } from "../sagas/saga-model.ts";
import { chartVersionOf } from "./chart-version.ts";
import { InvalidProjectError } from "./errors.ts";
import { previousOf, versionsOf } from "./machine-versions.ts";
import type { MachineDefinition } from "./project.ts";

/** A {@link KeyPolicy} as data. */
export interface KeyFacts {
  /** Undefined for the default. */
  readonly lifetimeMs?: number | undefined;
  readonly hasLookup?: boolean | undefined;
  /** Set for a service that is declared `readOnly`. */
  readonly isReadOnly?: true;
}

/** By the id of a saga's call, or by {@link servicePolicyId}. */
export type KeyFactsByCall = Readonly<Record<string, KeyFacts>>;

/** The key policies of a machine's code. They are registered, because a chart does not show them. */
export interface DeclaredKeys {
  readonly current: KeyFactsByCall;
  /** Those of the code that is kept under `previous`, by version. */
  readonly previous: Readonly<Record<string, KeyFactsByCall>>;
}

/** JSON has no `Infinity`. */
export const UNLIMITED_LIFETIME_MS = Number.MAX_SAFE_INTEGER;

export function keyFactsOf({ lifetimeMs, lookup }: KeyPolicy): KeyFacts {
  return {
    lifetimeMs: lifetimeMs && Math.min(lifetimeMs, UNLIMITED_LIFETIME_MS),
    hasLookup: lookup !== undefined,
  };
}

const factsByVersion = new WeakMap<MachineDefinition, KeyFactsByCall>();

/** What one version's steps and `services` declare about their keys. */
export function keyFactsByCallOf(version: MachineDefinition): KeyFactsByCall {
  const known = factsByVersion.get(version);
  if (known !== undefined) return known;
  const policies: Record<string, KeyPolicy> = { ...version.logic.keys };
  for (const [src, { readOnly, keyLifetimeMs }] of Object.entries(version.services ?? {})) {
    const lifetimeMs = readOnly ? Infinity : keyLifetimeMs;
    if (lifetimeMs !== undefined) policies[servicePolicyId(src)] = { lifetimeMs };
  }
  const facts = Object.fromEntries(
    Object.entries(policies).map(([id, one]) => [id, keyFactsOf(one)]),
  );
  for (const [src, { readOnly }] of Object.entries(version.services ?? {})) {
    const id = servicePolicyId(src);
    if (readOnly) facts[id] = { ...facts[id], isReadOnly: true };
  }
  factsByVersion.set(version, facts);
  return facts;
}

/** Undefined if no version of the machine declares a key policy. */
export function declaredKeysOf(machine: MachineDefinition): DeclaredKeys | undefined {
  const previous = previousOf(machine);
  const isPlain = (one: MachineDefinition): boolean =>
    Object.keys(keyFactsByCallOf(one)).length === 0;
  if ([machine, ...previous].every(isPlain)) return undefined;
  return {
    current: keyFactsByCallOf(machine),
    previous: Object.fromEntries(
      previous.map((one) => [chartVersionOf(one.chart).version, keyFactsByCallOf(one)]),
    ),
  };
}

/** @throws {InvalidProjectError} if a service's retries can outlast the default lifetime of its keys */
export function requireRetriesWithinLifetime(field: string, machine: MachineDefinition): void {
  for (const version of versionsOf(machine)) {
    const { services = {}, logic } = version;
    for (const src of Object.keys({ ...logic.retries, ...services })) {
      const { retry: given, attemptsMax, backoffMs, timeoutMs } = services[src] ?? {};
      const baseMs = backoffMs ?? DEFAULT_BACKOFF_MS;
      const retry =
        attemptsMax === undefined
          ? (given ?? logic.retries?.[src])
          : new RetryPolicy({ maxAttempts: attemptsMax, baseMs, maxMs: BACKOFF_CAP_MS });
      if (!retry || !outlastsDefaultLifetime(retry, timeoutMs ?? logic.timeouts?.[src])) continue;
      if (hasDefaultLifetime(version, src))
        refuseMistake(
          new InvalidProjectError(
            `${field}.services.${src}`,
            describeOutlasting("keyLifetimeMs", "set readOnly if the service changes nothing"),
          ),
        );
    }
  }
}

/** Whether a service has a call that repeats its key without a declared lifetime or a lookup. */
function hasDefaultLifetime(version: MachineDefinition, src: string): boolean {
  const { chart, logic } = version;
  const declared = keyFactsByCallOf(version);
  if (declared[servicePolicyId(src)] || logic.children?.[src]) return false;
  const saga = hasSagaLogic(logic) ? sagaModelOf(parseChart(chart)) : undefined;
  // The service of a `forEach` has the id of its call as its name.
  const ids = [
    ...[...(saga?.calls.values() ?? [])].map((step) => ({ ref: step.name, src: step.src })),
    ...(saga?.compensations ?? []),
  ].flatMap((call) => (call.src === src || call.ref === src ? call.ref : []));
  return ids.length === 0 || ids.some((id) => !Object.hasOwn(declared, id));
}
