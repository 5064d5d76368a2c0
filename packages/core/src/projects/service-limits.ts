import { createHash } from "node:crypto";
import { unawaited } from "../kernel/ignoring-rejections.ts";
import { copyOfContext, ownCopy } from "../kernel/own-copy.ts";
import { isPromise } from "../kernel/realm.ts";
import { describeThrown } from "../kernel/thrown.ts";
import { InvalidProjectError } from "./errors.ts";
import { LimitKeyError } from "./limit-key-error.ts";
import { machineIdOf } from "./machine-names.ts";
import { hasLimits, versionsOf } from "./machine-versions.ts";
import type { CallRate, KeyLimits, MachineDefinition, ServicePolicy } from "./project.ts";

/** A service whose calls wait until its limits admit them, across all workers. */
export interface ServiceLimit {
  /** Set for a named limit, whose `machineId` is `<project>/*` and whose `src` is its name. */
  readonly isShared?: true;
  readonly machineId: string;
  readonly src: string;
  /** The maximum number of concurrent calls; Infinity if the service declares only `rate` or `perKey`. */
  readonly concurrency: number;
  readonly rate?: CallRate | undefined;
  readonly perKey?: KeyLimits | undefined;
}

type KeyArguments = Omit<Parameters<KeyLimits["key"]>[0], "subject"> & {
  readonly forEach?: { readonly index: number };
};

const DIGEST_LENGTH = 16;
const WINDOW_MAX_MS = 366 * 86_400_000;

/** The limits that any version of these machines declares, one for each service or name. */
export function serviceLimitsOf(machines: readonly MachineDefinition[]): readonly ServiceLimit[] {
  const limits = machines
    .flatMap(versionsOf)
    .flatMap((version) =>
      Object.keys(version.services ?? {}).flatMap((src) => serviceLimitOf(version, src) ?? []),
    );
  return limits.filter(
    (limit) =>
      limit ===
      limits.find(({ machineId, src }) => machineId === limit.machineId && src === limit.src),
  );
}

/** The limits of one service, or undefined if it has none. */
export function serviceLimitOf(machine: MachineDefinition, src: string): ServiceLimit | undefined {
  const policy = machine.services?.[src];
  if (policy === undefined || !hasLimits(policy)) return undefined;
  const { concurrency, rate, perKey, limitName, limitProject } = policy;
  return {
    machineId: machineIdOf(machine),
    src,
    concurrency: concurrency ?? Infinity,
    rate,
    perKey,
    ...(limitName && { machineId: `${limitProject}/*`, src: limitName, isShared: true }),
  };
}

/**
 * The range in which all of a service's queue names sort, from `first` (inclusive) to `end`. Adding or removing
 * `perKey` changes the range, so calls stored before that change can be recognized. `first` is also the queue for calls
 * without a key.
 */
export function queueRangeOf({ machineId, src, perKey }: ServiceLimit): {
  readonly first: string;
  readonly end: string;
} {
  const first = digestOf([machineId, src, perKey !== undefined]);
  return { first, end: `${first}~` };
}

/** The queue in which a call waits. A key is user data, so only its digest is stored. */
export function queueOf(limit: ServiceLimit, subject: string, call: KeyArguments): string {
  const { first } = queueRangeOf(limit);
  if (limit.perKey === undefined) return first;
  try {
    return first + digestOf([first, limitKeyOf(limit, subject, call)]);
  } catch {
    return first; // The key function failed. Let the step commit anyway; the call fails with the same error when it is admitted.
  }
}

/** @throws {LimitKeyError} if the key function throws or returns no key */
export function limitKeyOf(
  { src, perKey }: ServiceLimit,
  subject: string,
  { context, event, input, params, forEach, index = forEach?.index }: KeyArguments,
): string | undefined {
  if (perKey === undefined) return undefined;
  let key: unknown;
  try {
    const ownInput = ownCopy(input);
    key = perKey.key({
      subject,
      context: copyOfContext(context),
      event: ownCopy(event && { ...event }, 1),
      input: ownInput,
      params,
      ...(index !== undefined && { item: ownInput, index }),
    });
  } catch (cause) {
    throw new LimitKeyError(src, `threw: ${describeThrown(cause).message}`, { cause });
  }
  if (typeof key === "string" || Number.isFinite(key)) return String(key);
  const found = isPromise(unawaited(key))
    ? "a promise"
    : key instanceof Object
      ? "an object"
      : String(key);
  throw new LimitKeyError(src, `returned ${found} instead of a string or number`);
}

/** @throws {InvalidProjectError} if `rate` or `perKey` is malformed */
export function requireLimits(field: string, { rate, perKey }: ServicePolicy): void {
  requireRate(`${field}.rate`, rate);
  if (perKey === undefined) return;
  if (typeof perKey?.key !== "function") {
    throw new InvalidProjectError(
      `${field}.perKey.key`,
      "must be a function that returns the call's key",
    );
  }
  const unknown = Object.keys(perKey).find(
    (name) => !["key", "concurrency", "rate"].includes(name),
  );
  if (unknown !== undefined) {
    throw new InvalidProjectError(
      `${field}.perKey`,
      `takes 'key', 'concurrency' and 'rate', not '${unknown}'`,
    );
  }
  if (perKey.concurrency !== undefined)
    requireUpTo(`${field}.perKey.concurrency`, perKey.concurrency);
  requireRate(`${field}.perKey.rate`, perKey.rate);
}

function requireRate(field: string, rate: CallRate | undefined): void {
  if (rate === undefined) return;
  if (typeof rate !== "object" || rate === null) {
    throw new InvalidProjectError(field, `must be { limit, perMs }, got ${String(rate)}`);
  }
  requireUpTo(`${field}.limit`, rate.limit);
  requireUpTo(`${field}.perMs`, rate.perMs, WINDOW_MAX_MS);
}

function requireUpTo(field: string, value: number, max = Number.MAX_SAFE_INTEGER): void {
  if (Number.isInteger(value) && value >= 1 && value <= max) return;
  const bound = value > max ? `at most ${max}` : "at least 1";
  throw new InvalidProjectError(field, `must be an integer of ${bound}, got ${value}`);
}

function digestOf(parts: readonly unknown[]): string {
  return createHash("sha256").update(JSON.stringify(parts)).digest("hex").slice(0, DIGEST_LENGTH);
}
