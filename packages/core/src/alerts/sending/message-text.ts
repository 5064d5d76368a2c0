import type { AlertMessage } from "../alert-channel.ts";

const REASONS = { "rule-disabled": "rule disabled", "rule-deleted": "rule deleted" } as const;

/** `[raised] mail: 3 new dead letters (sagas.example.com)`. */
export function headlineOf({ kind, reason, summary, deployment }: AlertMessage): string {
  const status = reason === undefined ? kind : REASONS[reason];
  return oneLine(`[${status}] ${summary}${deployment === undefined ? "" : ` (${deployment})`}`);
}

/** An incident's facts by their labels. A recovery advises no action. */
export function incidentFields({ kind, incident }: AlertMessage): Readonly<Record<string, string>> {
  if (incident === undefined) return {};
  const { saga, parents, step, isCompensation, cause, impact, action } = incident;
  const fields = {
    Saga: parents.length === 0 ? saga : `${saga}, a child of ${parents.join(", ")}`,
    Step: isCompensation && step !== "" ? `undo ${step}` : step,
    Cause: cause,
    Affected: impact,
    Action: kind === "recovered" ? "" : action,
  };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== ""));
}

/** A line for each field that has a value. */
export function fieldLines(
  fields: Readonly<Record<string, string | undefined>>,
): readonly string[] {
  return Object.entries(fields).flatMap(([label, value]) =>
    value === undefined ? [] : `${label}: ${oneLine(value)}`,
  );
}

/** Users' text must not start a line of its own, where it would pass for one of ours. */
export function oneLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " ");
}
