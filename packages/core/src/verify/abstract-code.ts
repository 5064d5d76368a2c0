import { builtinTypeOf, isBuiltinAction } from "../charts/builtin-actions.ts";
import { isVouchedPure } from "../charts/pure-logic.ts";
import type { GuardChoices } from "./guard-choices.ts";
import { isData, isUnknown, observe, settle, UNKNOWN, unknownValue } from "./unknown-data.ts";

/** The delay of a timer whose real delay depends on unknown data. */
export const UNKNOWN_DELAY_MS = 987_654_321;

type Code = (args: object, params?: unknown) => unknown;
type Fields = Record<string, unknown>;

/** Wraps the code that runs inside a step, so that it copes with unknown data. Anything that is not such code is returned as it is. */
export interface CodeAbstraction {
  guard(guard: unknown, name: string): unknown;
  action(action: unknown): unknown;
  delay(delay: unknown): unknown;
  /** For a function that computes an input, an output or parameters. */
  value(value: unknown): unknown;
  /** For the function that computes the initial context. */
  context(context: unknown): unknown;
}

/** @param remembersGuards - a guard keeps its answer in later steps, while the context fields that it read stay the same */
export function abstractCode(choices: GuardChoices, remembersGuards: boolean): CodeAbstraction {
  const guardIds = new Map<unknown, number>();

  function guard(given: unknown, name: string): unknown {
    if (typeof given !== "function") return withParams(given);
    if ("check" in given) {
      const { guards } = given as { readonly guards?: readonly unknown[] };
      if (guards === undefined) return given;
      return copyOf(given, { guards: guards.map((part, at) => guard(part, `${name}[${at}]`)) });
    }
    const id = guardIds.get(given) ?? guardIds.size;
    guardIds.set(given, id);
    return (args: object, params: unknown) => {
      const seen = observe(given as Code, args, params);
      if (seen.unknown === "none") return seen.result;
      const lasts = remembersGuards && !seen.hasReadEvent && !seen.hasReadTime;
      const label = typeof params === "string" ? `${name}(${params})` : name;
      return choices.decide(`${id} ${JSON.stringify(params)}`, label, {
        fields: seen.fields,
        lasts,
      });
    };
  }

  function action(given: unknown): unknown {
    if (!isBuiltinAction(given)) return withParams(given);
    const parts = given as unknown as Fields;
    const type = builtinTypeOf(given);
    if (type === "xstate.assign")
      return copyOf(given, { assignment: assignment(given.assignment) });
    if (type === "xstate.enqueueActions")
      return copyOf(given, { collect: collect(given.collect as Code) });
    return copyOf(given, {
      event: event(parts.event, type !== "xstate.emit"),
      delay: delay(parts.delay),
      input: value(parts.input),
      value: value(parts.value),
      id: name(parts.id),
      to: name(parts.to),
    });
  }

  function assignment(given: unknown): unknown {
    if (isVouchedPure(given)) return given;
    return (args: { readonly context: Fields }, params: unknown) => {
      const change =
        typeof given === "function"
          ? computedChange(given as Code, args, params)
          : mapValues(given as Fields, (part) =>
              typeof part === "function" ? computedValue(part as Code, args, params) : settle(part),
            );
      choices.assigned(Object.keys(change).filter((key) => change[key] !== args.context[key]));
      return change;
    };
  }

  /** A branch inside `enqueueActions` cannot be forced, unless it asks `check`. */
  function collect(given: Code): Code {
    return (args, params) => {
      const { enqueue, check } = args as { enqueue: (action: unknown) => void; check: Code };
      const methods = mapValues({ ...enqueue }, (method, key) => (...parts: unknown[]) => {
        const [first, second, ...rest] = parts.map((part) => settle(part));
        const send = method as (...parts: unknown[]) => void;
        if (key === "assign") return send(assignment(first));
        if (key === "sendTo") return send(name(first), event(second, true), ...rest);
        const isEvent = ["raise", "sendParent", "emit"].includes(key);
        return send(isEvent ? event(first, key !== "emit") : first, second, ...rest);
      });
      const wrapped = {
        ...args,
        enqueue: Object.assign((one: unknown) => enqueue(action(settle(one))), methods),
        check: (one: unknown) => check(guard(one, "check") as object),
      };
      if (observe(given, wrapped, params).unknown !== "none") {
        choices.bounds.add(
          "an enqueueActions() reads unknown data, and only one of its branches was followed; use check() or a guard",
        );
      }
    };
  }

  function event(given: unknown, isInternal: boolean): unknown {
    const note = (sent: unknown) => {
      if (isInternal && isData(sent)) choices.internalEvents.add(String(sent.type));
      return sent;
    };
    if (typeof given !== "function") return note(given);
    return (args: { readonly event: unknown }, params: unknown) => {
      const { result, unknown } = observe(given as Code, args, params);
      // A forwarded event still comes from outside.
      if (result === args.event) return result;
      if (unknown !== "used") return note(result);
      const type = isData(result) ? result.type : undefined;
      if (typeof type === "string" && !isUnknown(type)) return note({ type, ...unknownValue() });
      throw new TypeError("the type of an event depends on unknown data");
    };
  }

  /** The id of an actor or timer, or an actor reference. */
  function name(given: unknown): unknown {
    if (typeof given !== "function") return given;
    return (args: object, params: unknown) => {
      const { result, unknown } = observe(given as Code, args, params);
      if (unknown === "none") return result;
      choices.bounds.add("the id of an actor or timer depends on unknown data");
      return isUnknown(result) || result === undefined ? "unknown" : result;
    };
  }

  function delay(given: unknown): unknown {
    if (typeof given !== "function") return given;
    return (args: object, params: unknown) => {
      const { result, unknown } = observe(given as Code, args, params);
      return unknown === "none" ? result : UNKNOWN_DELAY_MS;
    };
  }

  function value(given: unknown): unknown {
    if (typeof given !== "function") return given;
    return (args: object, params: unknown) => computedValue(given as Code, args, params);
  }

  function withParams(given: unknown): unknown {
    return isData(given) && "params" in given ? { ...given, params: value(given.params) } : given;
  }

  /** Literals beside the fields that come from the input are kept, unless the function computes with the input. */
  function context(given: unknown): unknown {
    if (typeof given !== "function") return given;
    return (args: object) => {
      const { result, unknown } = observe(given as Code, args, undefined);
      if (!isData(result)) return unknownValue();
      return unknown === "used" ? mapValues(result, forget) : result;
    };
  }

  return { guard, action, delay, value, context };
}

function computedValue(code: Code, args: object, params: unknown): unknown {
  const { result, unknown } = observe(code, args, params);
  return unknown === "used" ? forget(result) : result;
}

/**
 * What a function assigns. If it computes with unknown data, every field that it writes is unknown. If it only copies such data,
 * its numbers stay exact, so that a counter beside a stored error still ends its loop.
 */
function computedChange(code: Code, args: { readonly context: Fields }, params: unknown): Fields {
  const { context } = args;
  const { result, unknown, hasThrown, spread } = observe(code, args, params, true);
  if (unknown === "none") return (result ?? {}) as Fields;
  const isOpen = hasThrown || (isData(result) && UNKNOWN in result && !spread.includes(UNKNOWN));
  const change = isData(result) ? result : {};
  if (isOpen) return { ...mapValues({ ...context, ...change }, forget), ...unknownValue() };
  return mapValues(change, (part, key) => {
    const isSpread = spread.includes(key) && part === context[key];
    if (unknown === "used") return isSpread && typeof part !== "boolean" ? part : forget(part);
    return isSpread || typeof part === "number" ? part : forget(part);
  });
}

/** Actor references stay, because the machine sends events to them. */
function forget(value: unknown, key?: string): unknown {
  const isActor = typeof value === "object" && value !== null && "sessionId" in value;
  return isActor || key === UNKNOWN ? value : unknownValue();
}

/** XState's built-in actions and guards are functions with properties. */
function copyOf(builtin: object, changes: Fields): unknown {
  const own = Object.entries(changes).filter(([key]) => key in builtin);
  return Object.assign(() => undefined, builtin, Object.fromEntries(own));
}

/** An object with the same keys. */
export function mapValues<Value>(
  record: Readonly<Fields> | undefined,
  map: (value: unknown, key: string) => Value,
): Record<string, Value> {
  return Object.fromEntries(Object.entries(record ?? {}).map(([key, one]) => [key, map(one, key)]));
}
