import { causeOf } from "../../dead-letters/cause.ts";
import { errorChainText } from "../../dead-letters/error-chain.ts";
import { normaliseMessage } from "../../dead-letters/normalise-message.ts";
import { statusCodesOf } from "../../dead-letters/status-codes.ts";
import type { StepFailure } from "./step-failure.ts";

const TITLE_CHARACTERS_MAX = 200;

/** The group that a failed saga belongs to, with that saga's own error. */
export interface GroupedFailure extends Pick<StepFailure, "step" | "reason"> {
  /**
   * Equal for failures with the same machine, step and reason whose errors would be grouped together as dead letters.
   */
  readonly fingerprint: string;
  /** The error text including its causes, with secrets masked. */
  readonly error: string;
}

/** Assign a saga's failure to a group. */
export function groupFailure(
  machineId: string,
  { step, reason, type, message, causes = [] }: StepFailure,
  mask: (text: string) => string,
): GroupedFailure {
  const chain = [{ name: type, message }, ...causes];
  const [first = { name: type, message: "" }, ...rest] = chain.map((one) => ({
    name: one.name,
    message: mask(one.message),
  }));
  const error = { ...first, causes: rest };
  const { fingerprint } = causeOf({ consumer: machineId, reason, eventType: step, error });
  return { fingerprint, step, reason, error: errorChainText(error, (text) => text) };
}

/** What the errors of a group share: one of them without ids, quoted values and numbers, but with status codes. */
export function failurePattern({
  reason,
  error,
}: Pick<GroupedFailure, "reason" | "error">): string {
  if (reason === "timeout") return "timed out";
  const codes = error.split(": ").flatMap((part) => statusCodesOf(part));
  const spelled = (code: string) =>
    code.replace(/\d/g, (digit) => "ABCDEFGHIJ"[Number(digit)] ?? "");
  // Normalisation removes digits, so status codes are temporarily encoded as alphabetic characters.
  const hidden = codes.reduce(
    (text, code) => text.replace(new RegExp(`\\b${code}\\b`, "g"), `\uE000${spelled(code)}\uE000`),
    error,
  );
  const title = codes.reduce(
    (text, code) => text.replaceAll(`\uE000${spelled(code)}\uE000`, code),
    normaliseMessage(hidden),
  );
  return [...title].slice(0, TITLE_CHARACTERS_MAX).join("");
}
