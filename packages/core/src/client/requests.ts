import { durableIdOf } from "../charts/xstate/durable-id.ts";
import { isReservedEventName, START_EVENT } from "../envelope/event-names.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { findPriorityProblem } from "../kernel/priority.ts";
import { NotDurableError, storeValue } from "../kernel/stored-value.ts";
import { fieldsOf, findUnknownOption } from "../kernel/unknown-options.ts";
import type { MachineRef } from "../projects/machine-types.ts";
import type { MachineDefinition } from "../projects/project.ts";
import { parseWith } from "../schemas/standard-schema.ts";
import type {
  CancelOptions,
  ResultOptions,
  SendOptions,
  StartOptions,
  WakeOptions,
  WatchOptions,
} from "./client.ts";
import { InvalidInputError } from "./errors.ts";

export const DEFAULT_RESULT_TIMEOUT_MS = 30_000;
export const DEFAULT_CANCEL_WAIT_MS = 5_000;

const WRITE_OPTIONS = { transaction: true, correlationId: true } as const;
const SEND_OPTIONS = { ...WRITE_OPTIONS, id: true, waitMs: true } as const;
const WAIT_OPTIONS = fieldsOf<ResultOptions>({ timeoutMs: true, signal: true });
const OPTIONS = {
  start: fieldsOf<StartOptions>({ ...WRITE_OPTIONS, priority: true }),
  send: fieldsOf<SendOptions>(SEND_OPTIONS),
  cancel: fieldsOf<CancelOptions>({ ...SEND_OPTIONS, reason: true }),
  undo: fieldsOf<CancelOptions>({ ...SEND_OPTIONS, reason: true }),
  wake: fieldsOf<WakeOptions>({ key: true }),
  result: WAIT_OPTIONS,
  step: WAIT_OPTIONS,
  watch: fieldsOf<WatchOptions>({ signal: true }),
};

/** @throws {InvalidConfigError} unless `options` is absent, or an object with only the method's options */
export function requireOptions(method: keyof typeof OPTIONS, options: object | undefined): void {
  if (options === undefined) return;
  if (typeof options !== "object" || options === null)
    throw new InvalidConfigError("options", `of ${method} must be an object`);
  const found = findUnknownOption(options, OPTIONS[method]);
  if (found)
    throw new InvalidConfigError(found.option, `is not an option of ${method}; ${found.advice}`);
  const problem = findPriorityProblem((options as StartOptions).priority);
  if (problem !== undefined) throw new InvalidConfigError("priority", problem);
}

/** The machine id of any kind of `MachineRef`. */
export function idOfMachine(machine: MachineRef): string {
  if (typeof machine === "string") return machine;
  if (typeof machine === "object" && machine !== null) {
    if ("chart" in machine) {
      // Not `machineIdOf`, which would add a project's checks to the bundle of the HTTP client.
      const id = (machine.chart as { readonly id?: unknown } | null)?.id;
      if (typeof id === "string") return id;
    } else if (typeof machine.id === "string") return durableIdOf(machine);
  }
  throw new InvalidConfigError(
    "machine",
    "must be an XState machine, a machine definition or an id",
  );
}

/** @throws {InvalidConfigError} unless `subject` is a non-blank string */
export function requireSubject(subject: unknown): void {
  if (typeof subject === "string" && subject.trim() !== "") return;
  throw new InvalidConfigError("subject", "must be a string that is not blank");
}

/** @throws {InvalidConfigError} if `timeoutMs` is negative or not a number */
export function requireTimeout(timeoutMs: number, setting = "timeoutMs"): void {
  if (typeof timeoutMs === "number" && timeoutMs >= 0) return;
  throw new InvalidConfigError(setting, `must be at least 0, got ${timeoutMs}`);
}

/** Like {@link requireTimeout}, for the optional `waitMs` of `send` and `cancel`. */
export function requireWait(waitMs: number | undefined): void {
  if (waitMs !== undefined) requireTimeout(waitMs, "waitMs");
}

/**
 * An input as the JSON that the machine will receive.
 *
 * @throws {InvalidInputError} naming the part that JSON would not preserve, such as a Date
 */
export function inputJson(input: unknown): JsonValue | undefined {
  return jsonOf("input", input);
}

/**
 * Like {@link inputJson}, and check it against the saga's schema if the caller has the saga. The input is sent as given,
 * because the worker runs the schema itself.
 *
 * @throws {InvalidInputError} naming the field that the schema refuses
 */
export function startInputJson(machine: MachineRef, input: unknown): JsonValue | undefined {
  const json = inputJson(input);
  const schema = (machine as Partial<MachineDefinition> | null)?.logic?.inputSchema;
  const refuse = (field: string, problem: string): Error => new InvalidInputError(field, problem);
  if (schema !== undefined) parseWith(schema, json, "input", refuse, () => null);
  return json;
}

/** Like {@link inputJson}, for an event, which is split into its type and its other fields. */
export function eventJson(event: unknown): { readonly type: string; readonly data: JsonObject } {
  const { type, ...data } = Object(jsonOf("event", event)) as JsonObject;
  if (typeof type !== "string" || type.trim() === "")
    throw new InvalidConfigError(
      "event",
      'must be an object with a type, such as { type: "APPROVE" }',
    );
  if (type === START_EVENT || isReservedEventName(type))
    throw new InvalidConfigError(
      "event.type",
      `${JSON.stringify(type)} is reserved for the engine`,
    );
  return { type, data };
}

/** @throws {InvalidConfigError} unless the key of a hint is absent or a string */
export function requireHintKey(key: unknown): void {
  if (key !== undefined && typeof key !== "string")
    throw new InvalidConfigError("key", "must be a string");
}

/** @throws {InvalidConfigError} unless the reason is absent or a string */
export function cancelJson(reason: unknown): JsonObject {
  if (reason === undefined) return {};
  if (typeof reason === "string") return { reason };
  throw new InvalidConfigError("reason", "must be a string");
}

function jsonOf(name: string, value: unknown): JsonValue | undefined {
  try {
    const { json, revive } = storeValue({ [name]: value }, { owner: "the request" });
    const [path, kind] = revive.find(([, found]) => found !== "undefined") ?? [];
    if (path === undefined) return (json as JsonObject)[name];
    const found = kind === "number" ? "a number that is not finite" : `of type ${kind}`;
    throw new InvalidInputError(
      path.join("."),
      `is ${found}, which is not JSON; send it as a string`,
    );
  } catch (error) {
    if (!(error instanceof NotDurableError)) throw error;
    throw new InvalidInputError(name, `must be JSON: ${error.message}`);
  }
}
