import type { AnyStateMachine } from "xstate";
import { InvalidChartError } from "../charts/errors.ts";
import { durableIdOf } from "../charts/xstate/durable-id.ts";
import { loadMachine } from "../charts/xstate/load-machine.ts";
import { actorLogicOf } from "../instances/actors/actor-services.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import { type AnyClass, KnownClasses } from "../kernel/stored-class.ts";
import { fieldsOf, findUnknownOption } from "../kernel/unknown-options.ts";
import type { TypedMachine, XStateMachine, XStateTypes } from "./machine-types.ts";
import type { MachineDefinition } from "./project.ts";
import { MACHINE_SETTINGS } from "./unknown-settings.ts";

/** The usual machine settings, plus those that cannot be read from a machine object. */
export interface XStateOptions extends Omit<MachineDefinition, "chart" | "logic" | "previous"> {
  /**
   * The machine's id in Sagascope; defaults to the machine's own id. If set, clients must refer to the machine by this
   * id or by the result of `fromXState`.
   */
  readonly id?: string;
  /** Types of events that `emit` computes with a function, so that AsyncAPI and the choreography can list them. */
  readonly emits?: readonly string[];
  /** Classes whose instances the machine keeps in its context, so that `instanceof` and their methods work after a restart. */
  readonly classes?: readonly AnyClass[];
  /** Earlier versions of the machine that still have running instances. */
  readonly previous?: readonly XStateMachine[];
  /** Receives what `log()` logs, as redacted JSON, after the commit; default `console.log`. */
  readonly logger?: (...values: unknown[]) => void;
}

const OPTIONS = [
  ...fieldsOf<Omit<XStateOptions, keyof MachineDefinition>>({
    id: true,
    emits: true,
    classes: true,
    logger: true,
  }),
  ...MACHINE_SETTINGS,
];

/**
 * Make an XState 5 machine durable without modifying it. Its chart is derived for diagrams, dry runs and AsyncAPI.
 * Guards and assigns run inside the step and must be pure; promises, callbacks and plain actions run after the commit,
 * at least once.
 *
 * @throws {InvalidChartError} with the path of everything that has no implementation or cannot be durable
 */
export function fromXState<Machine extends XStateMachine>(
  machine: Machine,
  options: XStateOptions = {},
): TypedMachine<XStateTypes<Machine>> {
  requireMachine(machine, "");
  requireKnownOptions(options);
  const {
    id = durableIdOf(machine),
    emits,
    classes: listed = [],
    previous = [],
    logger = console.log,
    ...settings
  } = options;
  requireClasses(listed);
  const classes = new KnownClasses(listed);
  const versionOf = (given: XStateMachine) => {
    const version = given as AnyStateMachine;
    const tree = loadMachine(version, { id, emits, classes });
    const { delays } = version.implementations;
    return {
      chart: tree.chart,
      logic: { ...actorLogicOf(tree, logger), delays: delays as never, xstate: tree },
    };
  };
  for (const [at, version] of previous.entries()) requireMachine(version, `previous[${at}]`);
  return {
    ...settings,
    ...versionOf(machine),
    ...(previous.length === 0 ? {} : { previous: previous.map(versionOf) }),
  };
}

function requireMachine(machine: unknown, path: string): void {
  const { implementations, root } = (machine ?? {}) as Partial<AnyStateMachine>;
  if (implementations !== undefined && root !== undefined) return;
  const problem = "fromXState() needs the result of createMachine() of XState 5.1.0 or newer";
  throw new InvalidChartError(undefined, [{ path, problem }]);
}

function requireClasses(classes: unknown): void {
  const isClass = (one: unknown) => typeof one === "function" && one.prototype !== undefined;
  if (Array.isArray(classes) && classes.every(isClass)) return;
  throw new InvalidConfigError("classes", "must be an array of classes, such as [CardDeclined]");
}

function requireKnownOptions(options: XStateOptions): void {
  const found = findUnknownOption(options, OPTIONS);
  if (found !== undefined)
    throw new InvalidConfigError(found.option, `is not an option of fromXState(); ${found.advice}`);
}
