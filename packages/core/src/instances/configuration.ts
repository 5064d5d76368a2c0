import type { CompiledMachine } from "../charts/compile-chart.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { toJsonValue } from "../kernel/to-json-value.ts";
import type { Configuration, ConfigurationParts, StepPlan } from "./step-plan-types.ts";

/** Configurations a machine is remembered in; beyond that all are forgotten, and learnt anew. */
const CONFIGURATIONS_MAX = 1_000;

/** The cached steps of one machine. Not a `WeakMap` keyed by snapshot, which costs too much garbage collection. */
export interface StepMemory {
  /** Of a snapshot of any origin; undefined where no step has led to it. */
  find(snapshot: JsonValue): Configuration | undefined;
  /** The one configuration of these parts. */
  intern(parts: ConfigurationParts, facts: () => ConfigurationFacts): Configuration;
  /** The step that starts an instance. */
  start?: StepPlan;
}

type ConfigurationFacts = Pick<Configuration, "states" | "tags">;

const memories = new WeakMap<CompiledMachine, StepMemory>();

export function memoryOf(machine: CompiledMachine): StepMemory {
  const known = memories.get(machine);
  if (known !== undefined) return known;
  const memory = createStepMemory();
  memories.set(machine, memory);
  return memory;
}

function createStepMemory(): StepMemory {
  const byKey = new Map<string, Configuration>();
  // Snapshots made here share this part, each configuration's its own: known by it, they need no key. A weak map of all
  // snapshots would cost the collector more than it saves.
  const byChildren = new Map<unknown, Configuration>();

  return {
    find(snapshot) {
      const parts = snapshot as unknown as ConfigurationParts;
      const shared = byChildren.get(parts.children);
      return shared !== undefined && isSame(shared.parts, parts) ? shared : byKey.get(keyOf(parts));
    },
    intern(parts, facts) {
      const key = keyOf(parts);
      const known = byKey.get(key);
      if (known !== undefined) return known;
      if (byKey.size >= CONFIGURATIONS_MAX) {
        byKey.clear();
        byChildren.clear();
      }
      const configuration = { parts: frozenParts(parts), ...facts(), plans: new Map() };
      byKey.set(key, configuration);
      byChildren.set(configuration.parts.children, configuration);
      return configuration;
    },
  };
}

/** The snapshot of an instance that stands here. */
export function snapshotOf({ parts }: Configuration, context: JsonObject): JsonObject {
  const { status, value, children, historyValue, output } = parts;
  const snapshot = { status, value, context, children, historyValue };
  return output === undefined ? snapshot : { ...snapshot, output };
}

function frozenParts(parts: ConfigurationParts): ConfigurationParts {
  const { status, value, children, historyValue, output } = parts;
  const frozen = toJsonValue({ status, value, children, historyValue, output });
  return frozen as unknown as ConfigurationParts;
}

/** A snapshot may have been made from one of ours, with another part put in its place. */
function isSame(one: ConfigurationParts, other: ConfigurationParts): boolean {
  return (
    one.value === other.value &&
    one.historyValue === other.historyValue &&
    one.status === other.status &&
    one.output === other.output
  );
}

function keyOf({ status, value, children, historyValue, output }: ConfigurationParts): string {
  return JSON.stringify([status, value, children, historyValue, output]);
}
