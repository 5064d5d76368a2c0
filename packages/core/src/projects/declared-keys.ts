import type { KeyPolicy } from "../charts/logic.ts";
import { chartVersionOf } from "./chart-version.ts";
import type { MachineDefinition } from "./project.ts";

/** A {@link KeyPolicy} as data. */
export interface KeyFacts {
  readonly lifetimeMs?: number | undefined;
  readonly hasLookup?: boolean | undefined;
}

type ByCall = Readonly<Record<string, KeyFacts>>;

/** The key policies of a machine's code. They are registered, because a chart does not show them. */
export interface DeclaredKeys {
  readonly current: ByCall;
  /** Those of the code that is kept under `previous`, by version. */
  readonly previous: Readonly<Record<string, ByCall>>;
}

/** JSON has no `Infinity`. */
export function keyFactsOf({ lifetimeMs, lookup }: KeyPolicy = {}): KeyFacts {
  return {
    lifetimeMs: lifetimeMs && Math.min(lifetimeMs, Number.MAX_SAFE_INTEGER),
    hasLookup: lookup !== undefined,
  };
}

/** Undefined if no version of the machine declares a key policy. */
export function declaredKeysOf(machine: MachineDefinition): DeclaredKeys | undefined {
  const { previous = [] } = machine;
  if ([machine, ...previous].every(({ logic }) => logic.keys === undefined)) return undefined;
  const byCall = ({ logic }: Pick<MachineDefinition, "logic">): ByCall =>
    Object.fromEntries(Object.entries(logic.keys ?? {}).map(([id, one]) => [id, keyFactsOf(one)]));
  return {
    current: byCall(machine),
    previous: Object.fromEntries(
      previous.map((one) => [chartVersionOf(one.chart).version, byCall(one)]),
    ),
  };
}
