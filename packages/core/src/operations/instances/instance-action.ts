import { DEFAULT_MAX_BYTES, MAX_DATA_DEPTH } from "../../envelope/envelope.ts";
import { SagascopeError } from "../../kernel/errors.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "../../kernel/json.ts";
import { toStoredJson } from "../../kernel/lost-values.ts";
import { ANSWERS, type Answer } from "../../ports/ledger-entry.ts";
import { OperationRefusedError } from "../errors.ts";

/** The actions that an operator can apply to an instance. */
export const INSTANCE_ACTIONS = [
  "send",
  "skip",
  "record",
  "resume",
  "cancel",
  "rewind",
  "migrate",
  "compensate",
  "restart",
  "retry",
  "undo",
] as const;

export type InstanceActionKind = (typeof INSTANCE_ACTIONS)[number];

/** An operator's action on an instance. */
export type InstanceAction =
  /** Send the instance an event, as if from an external producer. */
  | SendAction
  /** Supply the result of the service call that the instance is waiting for. */
  | SkipAction
  /** Record that the effect of a ledger entry was undone by hand. */
  | RecordAction
  /** Retry the work that failed. */
  | ResumeAction
  /** End the backoff of every step and call that waits for its next attempt. */
  | RetryAction
  /** Terminate the instance in its current state, without compensation. */
  | CancelAction
  /** Cancel the instance with compensation. */
  | CompensateAction
  /** Run the compensations of a saga that has completed, or cancel one that is still running. */
  | UndoAction
  /** Restore the instance's snapshot from an earlier step. */
  | RewindAction
  /** Run a failed saga again from its first step. */
  | RestartAction
  /** Move the instance to another version of its chart. */
  | MigrateAction;

interface Guarded {
  /** The revision that the operator saw. The action is refused if the instance has changed since. */
  readonly ifRevision?: number;
}

export interface SendAction extends Guarded {
  readonly kind: "send";
  readonly event: string;
  readonly payload?: JsonValue;
}

export interface SkipAction extends Guarded {
  readonly kind: "skip";
  /** The call's id in the chart; needed only if several calls are pending. */
  readonly call?: string;
  /** The result to use in place of the service's; null by default. */
  readonly output?: JsonValue;
  /** For a compensation: what became of the step's effect. A restart needs it to choose the step's key. */
  readonly answer?: Answer;
}

export interface RecordAction extends Guarded {
  readonly kind: "record";
  /** The ledger entry's key, or its step (`charge`, `pay[2]`) if that names one entry in effect. */
  readonly entry: string;
  readonly answer: "undone";
}

export interface ResumeAction extends Guarded {
  readonly kind: "resume";
  /** The dead letter to resume from; needed only if there are several failures. */
  readonly letterId?: string;
  /** The call to retry, by its id in the chart. */
  readonly call?: string;
  /** Resume from this revision instead of the one just before the failure. */
  readonly revision?: number;
  /** The operator has found that the failed call had no effect. Needed if its idempotency key has expired. */
  readonly answer?: "no-effect";
}

interface RetryAction extends Guarded {
  readonly kind: "retry";
}

export interface CancelAction extends Guarded {
  readonly kind: "cancel";
}

export interface CompensateAction extends Guarded {
  readonly kind: "compensate";
  /** For a saga that is paused at its pivot: declares that the pivot had no effect, so that the saga compensates. */
  readonly abandonPivot?: boolean;
  /** With `abandonPivot`: what became of the pivot's call. Without an answer, the call gets an `unknown_outcome` dead letter. */
  readonly answer?: Answer;
}

export interface UndoAction extends Guarded {
  readonly kind: "undo";
  /** Undo the saga although its `undoWithinMs` has passed. */
  readonly force?: boolean;
}

export interface RewindAction extends Guarded {
  readonly kind: "rewind";
  readonly revision: number;
}

export interface RestartAction extends Guarded {
  readonly kind: "restart";
  /**
   * Steps without a compensation that are safe to run twice. The restart is refused if any other such step may have
   * taken effect.
   */
  readonly repeat?: readonly string[];
  /** Restart although a parent's instance is not known, and so may no longer wait for the saga. */
  readonly force?: boolean;
}

export interface MigrateAction extends Guarded {
  readonly kind: "migrate";
  /** The name of the target version; the current version by default. */
  readonly version?: string;
  /** Maps old state paths to new ones, for states that no longer exist. */
  readonly states?: Readonly<Record<string, string>>;
  /** Migrate even if that could repeat a step or its compensation, or leave a step uncompensated. */
  readonly force?: boolean;
}

/** The fields that each kind of action accepts. */
const FIELDS: Readonly<Record<InstanceActionKind, readonly string[]>> = {
  send: ["event", "payload"],
  skip: ["call", "output", "answer"],
  record: ["entry", "answer"],
  resume: ["letterId", "call", "revision", "answer"],
  cancel: [],
  retry: [],
  compensate: ["abandonPivot", "answer"],
  undo: ["force"],
  rewind: ["revision"],
  restart: ["repeat", "force"],
  migrate: ["version", "states", "force"],
};

/** The maximum length of a name; the same limit as for an envelope attribute. */
const NAME_CHARACTERS_MAX = 1_024;

/**
 * Parse an action from unvalidated JSON: a caller's input, or a row written by another version.
 *
 * @throws {OperationRefusedError} naming the field that is missing, unknown or malformed
 */
export function parseInstanceAction(kind: InstanceActionKind, source: unknown): InstanceAction {
  const fields = checkedFields(kind, source);
  const optional = <Key extends string, Value>(
    key: Key,
    read: (kind: string, key: Key, value: unknown) => Value,
  ) =>
    fields[key] === undefined
      ? {}
      : ({ [key]: read(kind, key, fields[key]) } as Record<Key, Value>);
  const guarded = optional("ifRevision", readRevision);
  switch (kind) {
    case "send":
      return {
        kind,
        event: readName(kind, "event", fields.event),
        ...optional("payload", readJson),
        ...guarded,
      };
    case "skip":
      return {
        kind,
        ...optional("call", readName),
        ...optional("output", readJson),
        ...optional("answer", readAnswer),
        ...guarded,
      };
    case "record":
      if (fields.answer !== "undone")
        throw new OperationRefusedError(`${kind}: answer must be 'undone'`);
      return { kind, entry: readName(kind, "entry", fields.entry), answer: "undone", ...guarded };
    case "resume":
      return {
        kind,
        ...optional("letterId", readName),
        ...optional("call", readName),
        ...optional("revision", readRevision),
        ...optional("answer", readNoEffect),
        ...guarded,
      };
    case "retry":
    case "cancel":
      return { kind, ...guarded };
    case "compensate":
      if (fields.answer !== undefined && fields.abandonPivot !== true)
        throw new OperationRefusedError(`${kind}: only an abandoned pivot takes an answer`);
      return {
        kind,
        ...optional("abandonPivot", readFlag),
        ...optional("answer", readAnswer),
        ...guarded,
      };
    case "undo":
      return { kind, ...optional("force", readFlag), ...guarded };
    case "rewind":
      return { kind, revision: readRevision(kind, "revision", fields.revision), ...guarded };
    case "restart":
      return { kind, ...optional("repeat", readNames), ...optional("force", readFlag), ...guarded };
    case "migrate":
      return {
        kind,
        ...optional("version", readName),
        ...optional("states", readMapping),
        ...optional("force", readFlag),
        ...guarded,
      };
  }
}

/** An action's stored parameters: every field except `kind`. */
export function parametersOf({ kind: _kind, ...parameters }: InstanceAction): JsonObject {
  return parameters;
}

/**
 * Validate the name of an instance, call or event.
 *
 * @throws {OperationRefusedError} if it is blank, too long, or contains control characters
 */
export function readName(kind: string, field: string, value: unknown): string {
  const isName =
    typeof value === "string" &&
    value.trim() !== "" &&
    value.length <= NAME_CHARACTERS_MAX &&
    !/\p{Cc}/u.test(value);
  if (isName) return value;
  throw new OperationRefusedError(
    `${kind}: ${field} must be text of 1 to ${NAME_CHARACTERS_MAX} characters`,
  );
}

/** @throws {OperationRefusedError} unless the value is an {@link Answer} */
export function readAnswer(kind: string, field: string, value: unknown): Answer {
  const answer = ANSWERS.find((one) => one === value);
  if (answer !== undefined) return answer;
  throw new OperationRefusedError(`${kind}: ${field} must be one of '${ANSWERS.join("', '")}'`);
}

/** @throws {OperationRefusedError} unless the value is the one answer with which a call is repeated */
export function readNoEffect(kind: string, field: string, value: unknown): "no-effect" {
  if (value === "no-effect") return value;
  throw new OperationRefusedError(
    `${kind}: ${field} can only be 'no-effect'; a call that took effect is not repeated`,
  );
}

function checkedFields(
  kind: InstanceActionKind,
  source: unknown,
): Readonly<Record<string, unknown>> {
  if (!isJsonObject(source)) throw new OperationRefusedError(`${kind}: must be an object`);
  const known = new Set([...FIELDS[kind], "ifRevision"]);
  const unknown = Object.keys(source).find((field) => !known.has(field));
  if (unknown !== undefined) {
    throw new OperationRefusedError(`${kind}: there is no field '${unknown}'`);
  }
  return source;
}

function readFlag(kind: string, field: string, value: unknown): boolean {
  if (typeof value === "boolean") return value;
  throw new OperationRefusedError(`${kind}: ${field} must be true or false`);
}

function readNames(kind: string, field: string, value: unknown): readonly string[] {
  if (!Array.isArray(value)) throw new OperationRefusedError(`${kind}: ${field} must be an array`);
  return value.map((name) => readName(kind, field, name));
}

function readRevision(kind: string, field: string, value: unknown): number {
  if (Number.isInteger(value) && (value as number) >= 1) return value as number;
  throw new OperationRefusedError(`${kind}: ${field} must be an integer of at least 1`);
}

function readJson(kind: string, field: string, value: unknown): JsonValue {
  try {
    const json = toStoredJson(value, "operator's request", MAX_DATA_DEPTH);
    if (Buffer.byteLength(JSON.stringify(json)) <= DEFAULT_MAX_BYTES) return json;
  } catch (error) {
    if (!(error instanceof SagascopeError)) throw error;
    throw new OperationRefusedError(`${kind}: ${field}: ${error.message}`, { cause: error });
  }
  throw new OperationRefusedError(`${kind}: ${field} is larger than ${DEFAULT_MAX_BYTES} bytes`);
}

function readMapping(
  kind: string,
  field: string,
  value: unknown,
): Readonly<Record<string, string>> {
  if (!isJsonObject(value)) throw new OperationRefusedError(`${kind}: ${field} must be an object`);
  const entries = Object.entries(value).map(([from, to]) => [
    readName(kind, field, from),
    readName(kind, field, to),
  ]);
  return Object.fromEntries(entries) as Readonly<Record<string, string>>;
}
