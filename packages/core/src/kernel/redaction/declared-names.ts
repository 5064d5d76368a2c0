import { isSecretWord } from "./secret-keys.ts";

/** The names that machines declare. They label data without describing it: `chargeCard` does not hold a card. */
export interface DeclaredNames {
  /** Saga steps, and the ids of their compensations. */
  readonly steps: readonly string[];
  /** The states whose substates are named after steps. */
  readonly stages: readonly string[];
  /** The context fields that are generated for steps, such as their attempt counters. */
  readonly fields: readonly string[];
  /** Machines and services. */
  readonly others: readonly string[];
}

/** The object that holds a property. */
export interface Holder {
  /** The key under which the object is stored, if any. */
  readonly key: string | undefined;
  readonly entries: readonly (readonly [string, unknown])[];
}

/** Recognizes declared names. */
interface NameTests {
  /** Whether a property's key is a declared name, so that its value is masked only by what the value contains. */
  readonly isLabel: (key: string, value: unknown, holder: Holder) => boolean;
  readonly isDeclared: (name: string) => boolean;
}

/** The fields of a saga's snapshot that hold the engine's own records, by step or by idempotency key. */
const RECORD_FIELDS: readonly unknown[] = ["failures", "stepCalls", "answers", "children"];
/** Captures the step in an idempotency key or a request id. */
const STEP_OF_KEY = /\/([^/]+)(?:\/\d+){1,2}$|^[^:]+:([^:]+):/;
const ISO_TIME = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/;
const STATE_NAME = /^[A-Za-z]+$/;

/** Supplies the names of each chart. Called at most once per redactor, when a key first looks secret. */
export type NameSource = () => readonly DeclaredNames[];

export function createNameTests(read: NameSource): NameTests {
  let sets: ReadonlyMap<string, ReadonlySet<string>> | undefined;
  const is = (kind: keyof DeclaredNames, name = ""): boolean => {
    sets ??= setsOf(read());
    return sets.get(kind)?.has(name) === true;
  };
  return {
    isLabel(key, value, holder) {
      if (RECORD_FIELDS.includes(holder.key) && isStructured(value))
        return is("steps", key) || is("steps", STEP_OF_KEY.exec(key)?.slice(1).join(""));
      // Like a bare result, the bare data that began a round is described only by its step's name.
      if (holder.key === "rounds" && isStructured(value) && "round" in value)
        return is("steps", key) && !("received" in value && isBare(value.received));
      if (is("fields", key) || (is("stages", key) && holder.key === "steps")) return true;
      if (!is("steps", key)) return false;
      if (holder.key === "wakeAt") return typeof value === "string" && ISO_TIME.test(value);
      if (is("stages", holder.key) && typeof value === "string") return STATE_NAME.test(value);
      // Only its step's name says what a bare result is: that of `apiToken` is the token.
      if (isBare(value)) return false;
      if (holder.key === "results") return true;
      // A child's results have no fixed place. A `card` there is more likely a field than a step.
      return !isSecretWord(key) && holder.entries.every(([other]) => is("steps", other));
    },
    isDeclared: (name) => (is("steps", name) || is("others", name)) && !isSecretWord(name),
  };
}

function setsOf(all: readonly DeclaredNames[]): ReadonlyMap<string, ReadonlySet<string>> {
  const kinds = ["steps", "stages", "fields", "others"] as const;
  return new Map(kinds.map((kind) => [kind, new Set(all.flatMap((names) => names[kind]))]));
}

function isStructured(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

/** Whether a result has a text or number that no field name describes. A wrapper such as `{ value }` describes nothing. */
function isBare(value: unknown): boolean {
  if (Array.isArray(value)) return value.flat().some((item) => Array.isArray(item) || isBare(item));
  if (!isStructured(value)) return typeof value === "string" || typeof value === "number";
  return ["value", "data", "result"].some(
    (field) => typeof (value as Record<string, unknown>)[field] === "string",
  );
}
