import { InvalidProjectError } from "./errors.ts";
import { machineIdOf } from "./machine-names.ts";
import { requireMachineSettings } from "./machine-settings.ts";
import { hasLimits, versionsOf } from "./machine-versions.ts";
import { requireName } from "./names.ts";
import type { MachineDefinition, ServicePolicy } from "./project.ts";
import { hasSameLimits } from "./shared-settings.ts";

/**
 * Move the limits that a saga's steps declare into its `services`, where limits that are already set take precedence,
 * and tie the named ones to the project. A machine with neither kind is returned unchanged.
 *
 * @param inherited - the `services` of the definition that lists this one under `previous`
 * @throws {InvalidProjectError} if a limit is invalid
 */
export function withDeclaredLimits(
  field: string,
  project: string,
  machine: MachineDefinition,
  inherited: Readonly<Record<string, ServicePolicy>> = {},
): MachineDefinition {
  const own = machine.services ?? inherited;
  const services = new Map(Object.entries(own));
  for (const [src, { name, ...limit }] of Object.entries(machine.logic?.limits ?? {})) {
    const policy = { ...limit, limitName: name } as ServicePolicy;
    const unknown = Object.keys(limit).some(
      (key) => !["concurrency", "rate", "perKey"].includes(key),
    );
    if (unknown || (name === undefined && !hasLimits(policy)))
      throw new InvalidProjectError(
        field,
        `needs 'name', 'concurrency', 'rate' or 'perKey' in the limit of '${src}', and takes nothing else`,
      );
    requireMachineSettings(field, { services: { [src]: policy } });
    if (!hasLimits(own[src])) services.set(src, { ...own[src], ...policy });
  }
  for (const [src, policy] of services) {
    if (policy.limitName === undefined) continue;
    const at = `${field}.services.${src}.limitName`;
    requireName(at, policy.limitName);
    services.set(src, { ...policy, limitProject: project });
  }
  const previous = machine.previous?.map((one, at) =>
    withDeclaredLimits(`${field}.previous[${at}]`, project, one, own),
  );
  const isChanged =
    [...services].some(([src, policy]) => policy !== own[src]) ||
    previous?.some((one, at) => one !== machine.previous?.[at]);
  return isChanged
    ? { ...machine, services: Object.fromEntries(services), ...(previous && { previous }) }
    : machine;
}

/** @throws {InvalidProjectError} if two limits share a name, but not their numbers */
export function requireSharedLimits(machines: readonly MachineDefinition[]): void {
  const named = machines.flatMap(versionsOf).flatMap((version) =>
    Object.entries(version.services ?? {})
      .filter(([, { limitName }]) => limitName !== undefined)
      .map(([src, policy]) => ({ policy, owner: `'${src}' of '${machineIdOf(version)}'` })),
  );
  for (const one of named) {
    const first = named.find(({ policy }) => policy.limitName === one.policy.limitName) ?? one;
    if (hasSameLimits(first.policy, one.policy) && !first.policy.perKey === !one.policy.perKey)
      continue;
    throw new InvalidProjectError(
      "machines",
      `declare the limit '${one.policy.limitName}' differently for ${first.owner} and ${one.owner}; only its key function may differ`,
    );
  }
}
