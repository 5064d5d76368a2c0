import type { InputStatus } from "./input-status.ts";

const NAMED_MAX = 3;

/** An intake that has never received a message. */
export interface SilentIntake {
  readonly name: string;
  /** When a worker first recorded that, in epoch milliseconds. */
  readonly sinceMs: number;
}

/** The silent intakes among the inputs, as a field to spread into an answer; empty if there are none. */
export function findSilentIntakes(inputs: readonly InputStatus[]): {
  readonly silentIntakes?: readonly SilentIntake[];
} {
  const silentIntakes = inputs.flatMap(({ name, silentSinceMs: sinceMs }) =>
    sinceMs === undefined ? [] : { name, sinceMs },
  );
  return silentIntakes.length === 0 ? {} : { silentIntakes };
}

/** The time is stated, because an intake may have received messages under a release that did not record it. */
export function silenceText(sinceMs: number): string {
  const time = new Date(sinceMs).toISOString().slice(0, 16).replace("T", " ");
  return `received no message since monitoring began at ${time} UTC`;
}

/** Why a subject that a service has sent may have no record; undefined if no intake is silent. */
export function silentIntakesText(intakes: readonly SilentIntake[] = []): string | undefined {
  if (intakes.length === 0) return undefined;
  const rest = intakes.length - NAMED_MAX;
  const names = intakes.slice(0, NAMED_MAX).map(({ name }) => name);
  const named = `${names.join("; ")}${rest > 0 ? ` and ${rest} more` : ""}`;
  const silence = silenceText(Math.max(...intakes.map(({ sinceMs }) => sinceMs)));
  return intakes.length === 1
    ? `The intake from ${named} has ${silence}, so check its address.`
    : `The intakes from ${named} have ${silence}, so check their addresses.`;
}
