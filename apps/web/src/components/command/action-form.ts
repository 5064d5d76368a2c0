import type { Answer } from "@sagascope/core";
import { parseExact } from "@sagascope/core/internal/json-text";
import type { RouterInputs } from "@/trpc/react.tsx";
import type { ActionKind } from "./actions.ts";

/** The form's raw values. They are all kept when the user switches to another action. */
export interface ActionForm {
  readonly event: string;
  readonly payload: string;
  /**
   * The failure to resume from: `call:<ref>` or `letter:<id>`. If empty, the engine picks the instance's only failure.
   */
  readonly failure: string;
  readonly call: string;
  readonly output: string;
  /** What became of the step whose compensation is skipped. */
  readonly answer?: Answer | undefined;
  /** The ledger entry to record as undone by hand: its key, or its step. */
  readonly entry: string;
  readonly revision: string;
  readonly version: string;
  /** For a migration, maps old state paths to new ones. An empty value keeps the path. */
  readonly states: Readonly<Record<string, string>>;
  /** Whether a migration, restart or undo overrides the checks that its dry run has failed. */
  readonly force?: boolean;
  /** Steps that a restart may run twice. */
  readonly repeat: readonly string[];
  /** Whether a cancellation declares that the paused pivot had no effect. */
  readonly abandonPivot: boolean;
}

export const EMPTY_FORM: ActionForm = {
  event: "",
  payload: "",
  failure: "",
  call: "",
  output: "",
  entry: "",
  revision: "",
  version: "",
  states: {},
  repeat: [],
  abandonPivot: false,
};

type Common = "machineId" | "subject" | "dryRun" | "reason" | "ifRevision" | "seen";
type Inputs = RouterInputs["operations"];

/** An action's kind and parameters, without the target instance and the other common fields. */
export type ActionParams = {
  readonly [Kind in ActionKind]: { readonly kind: Kind } & Omit<Inputs[Kind], Common>;
}[ActionKind];

/** The parsed form: the action's parameters, or the first missing or invalid field. */
export type ParsedActionForm =
  | { readonly kind: "order"; readonly order: ActionParams }
  | { readonly kind: "incomplete"; readonly field: keyof ActionForm; readonly why: string };

export function readForm(kind: ActionKind, form: ActionForm): ParsedActionForm {
  switch (kind) {
    case "send":
      return readSend(form);
    case "resume":
      return order({ kind, ...failureOf(form.failure) });
    case "skip":
      return readSkip(form);
    case "record":
      return form.entry.trim() === ""
        ? incomplete("entry", "Name the step that you have undone.")
        : order({ kind, entry: form.entry.trim(), answer: "undone" });
    case "compensate":
      return order(
        form.abandonPivot ? { kind, abandonPivot: true, answer: form.answer } : { kind },
      );
    case "retry":
    case "cancel":
      return order({ kind });
    case "undo":
      return order({ kind, ...(form.force && { force: true }) });
    case "restart":
      return order({
        kind,
        ...(form.repeat.length > 0 && { repeat: [...form.repeat] }),
        ...(form.force && { force: true }),
      });
    case "rewind":
      return readRewind(form);
    case "migrate":
      return order({
        kind,
        ...optional("version", form.version),
        ...statesOf(form.states),
        ...(form.force && { force: true }),
      });
  }
}

function order(found: ActionParams): ParsedActionForm {
  return { kind: "order", order: found };
}

function incomplete(field: keyof ActionForm, why: string): ParsedActionForm {
  return { kind: "incomplete", field, why };
}

function readSend({ event, payload }: ActionForm): ParsedActionForm {
  if (event.trim() === "") return incomplete("event", "Choose an event.");
  const json = readJson(payload);
  if (json.kind === "malformed") return incomplete("payload", json.why);
  return order({
    kind: "send",
    event: event.trim(),
    ...(json.value === undefined ? {} : { payload: json.value }),
  });
}

function readSkip({ call, output, answer }: ActionForm): ParsedActionForm {
  const json = readJson(output);
  if (json.kind === "malformed") return incomplete("output", json.why);
  return order({
    kind: "skip",
    ...optional("call", call),
    ...(json.value === undefined ? {} : { output: json.value }),
    ...(answer && { answer }),
  });
}

function readRewind({ revision }: ActionForm): ParsedActionForm {
  const step = Number(revision);
  if (!Number.isInteger(step) || step < 1) return incomplete("revision", "Choose a revision.");
  return order({ kind: "rewind", revision: step });
}

function failureOf(value: string): { readonly letterId?: string; readonly call?: string } {
  const [what, ...rest] = value.split(":");
  const name = rest.join(":");
  if (what === "call") return { call: name };
  return what === "letter" ? { letterId: name } : {};
}

function statesOf(states: ActionForm["states"]): { readonly states?: Record<string, string> } {
  const named = Object.entries(states).filter(([, to]) => to.trim() !== "");
  return named.length === 0 ? {} : { states: Object.fromEntries(named) };
}

function optional<Key extends string>(key: Key, value: string): { readonly [K in Key]?: string } {
  return value.trim() === "" ? {} : ({ [key]: value.trim() } as { readonly [K in Key]?: string });
}

/** Parse typed JSON. Blank text gives `undefined`. */
export function readJson(
  text: string,
):
  | { readonly kind: "json"; readonly value: unknown }
  | { readonly kind: "malformed"; readonly why: string } {
  if (text.trim() === "") return { kind: "json", value: undefined };
  try {
    return { kind: "json", value: parseExact(text) };
  } catch (error) {
    const what = error instanceof Error ? error.message : String(error);
    return { kind: "malformed", why: `This is not valid JSON: ${what}.` };
  }
}
