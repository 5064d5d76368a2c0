import { refuseMistake } from "../kernel/mistakes.ts";
import {
  findRedactionSettingsProblem,
  type RedactionSettings,
} from "../kernel/redaction/redaction-settings.ts";
import { createKeyTest } from "../kernel/redaction/secret-keys.ts";
import { findLifetimeProblem } from "../sagas/key-lifetime.ts";
import { InvalidProjectError } from "./errors.ts";
import { machineIdOf } from "./machine-names.ts";
import type { MachineDefinition, ServicePolicy } from "./project.ts";
import { requireLimits } from "./service-limits.ts";

/** @throws {InvalidProjectError} naming the setting under `field` that is invalid */
export function requireMachineSettings(field: string, settings: Partial<MachineDefinition>): void {
  const { attemptsMax, receiptTtlMs, services = {}, includeSnapshot = true, redaction } = settings;
  requireCount(`${field}.attemptsMax`, attemptsMax);
  requireCount(`${field}.receiptTtlMs`, receiptTtlMs ?? undefined);
  for (const [name, policy] of Object.entries(services)) {
    requireCount(`${field}.services.${name}.attemptsMax`, policy.attemptsMax);
    requireCount(`${field}.services.${name}.timeoutMs`, policy.timeoutMs);
    requireCount(`${field}.services.${name}.concurrency`, policy.concurrency);
    if (typeof (policy.readOnly ?? false) !== "boolean")
      throw new InvalidProjectError(`${field}.services.${name}.readOnly`, "must be true or false");
    const ofLifetime = findLifetimeProblem(policy.keyLifetimeMs);
    if (ofLifetime !== undefined)
      throw new InvalidProjectError(`${field}.services.${name}.keyLifetimeMs`, ofLifetime);
    requireOnePolicy(`${field}.services.${name}`, policy);
    requireLimits(`${field}.services.${name}`, policy);
  }
  if (typeof includeSnapshot !== "boolean")
    throw new InvalidProjectError(`${field}.includeSnapshot`, "must be true or false");
  for (const name of ["afterEnd", "secondStart"] as const) {
    const { [name]: value = "dead_letter" } = settings;
    if (value === "dead_letter" || value === "ignore") continue;
    const problem = `must be 'dead_letter' or 'ignore', got '${String(value)}'`;
    throw new InvalidProjectError(`${field}.${name}`, problem);
  }
  requireRedaction(`${field}.redaction`, redaction);
  for (const [index, version] of (settings.previous ?? []).entries())
    checkPreviousSettings(`${field}.previous[${index}]`, version);
}

/** Checks each setting separately, so that `project check` lists all invalid ones. */
function checkPreviousSettings(field: string, version: MachineDefinition): void {
  for (const [name, value] of Object.entries(version)) {
    try {
      requireMachineSettings(field, { [name]: value });
    } catch (error) {
      if (!(error instanceof InvalidProjectError)) throw error;
      refuseMistake(error);
    }
  }
}

/** @throws {InvalidProjectError} naming the setting under `field` that is invalid */
export function requireRedaction(field: string, settings: RedactionSettings | undefined): void {
  const wrong = settings === undefined ? undefined : findRedactionSettingsProblem(settings);
  if (wrong !== undefined) throw new InvalidProjectError(`${field}${wrong.field}`, wrong.problem);
}

/** @throws {InvalidProjectError} unless the value is absent or a positive integer */
export function requireCount(field: string, value: number | undefined): void {
  if (value === undefined || (Number.isSafeInteger(value) && value >= 1)) return;
  throw new InvalidProjectError(field, `must be an integer of at least 1, got ${value}`);
}

function requireOnePolicy(field: string, { retry, attemptsMax, backoffMs }: ServicePolicy): void {
  if (retry === undefined) return;
  if (retry.maxElapsedMs === undefined)
    requireCount(`${field}.retry.maxAttempts`, retry.maxAttempts);
  if (attemptsMax === undefined && backoffMs === undefined) return;
  throw new InvalidProjectError(field, "takes 'retry', or 'attemptsMax' and 'backoffMs', not both");
}

/**
 * @throws {InvalidProjectError} if a previous version belongs to another machine, or `compatibleWith` is not a list of
 *   versions
 */
export function requireMachineCode(machine: MachineDefinition, index: number): void {
  const { previous = [], compatibleWith = [] } = machine;
  if (!Array.isArray(compatibleWith) || compatibleWith.some((one) => typeof one !== "string")) {
    const problem = 'must be an array of versions, such as ["1"]';
    throw new InvalidProjectError(`machines[${index}].compatibleWith`, problem);
  }
  const id = machineIdOf(machine, index);
  for (const [at, { chart }] of previous.entries()) {
    if ((chart as { readonly id?: unknown } | null)?.id === id) continue;
    throw new InvalidProjectError(`machines[${index}].previous[${at}].chart.id`, `must be '${id}'`);
  }
}

/** A machine's redaction settings: the project's, plus its own and its `redactKeys`. */
export function machineRedactionOf(
  { redaction, redactKeys = [] }: MachineDefinition,
  common: RedactionSettings = {},
): RedactionSettings {
  const settings = redaction === undefined ? common : addRedaction(common, redaction);
  if (redactKeys.length === 0) return settings;
  return { ...settings, extraKeys: [...(settings.extraKeys ?? []), ...redactKeys] };
}

/**
 * A machine masks every name that its project lists, unless its own `allowedKeys` exempts it. It inherits no `mode`,
 * `keys` or `values: false`, each of which would switch off built-in rules that its own settings leave on.
 */
function addRedaction(common: RedactionSettings, own: RedactionSettings): RedactionSettings {
  const namesOf = ({ keys = [], extraKeys = [] }: RedactionSettings) => [...keys, ...extraKeys];
  const isOwnName = createKeyTest({ keys: namesOf(own) });
  const extraKeys = new Set([...namesOf(common), ...(own.extraKeys ?? [])]);
  const inherited = (common.allowedKeys ?? []).filter((key) => !isOwnName(key));
  const allowedKeys = new Set([...inherited, ...(own.allowedKeys ?? [])]);
  const emails = common.emails || (own.emails ?? common.emails);
  return {
    ...own,
    ...(extraKeys.size > 0 && { extraKeys: [...extraKeys] }),
    ...(allowedKeys.size > 0 && { allowedKeys: [...allowedKeys] }),
    ...(common.values && { values: true }),
    ...(emails !== undefined && { emails }),
  };
}
