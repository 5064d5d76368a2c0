const COMPENSATION = ["compensate", "compensateRetry", "compensateTimeoutMs"];
const OPTIONS = {
  step: ["invoke", "timeoutMs", "retry", "keyPerAttempt", ...COMPENSATION, "compensateOnFailure"],
  wait: ["event", "rejectEvent", "timeoutMs", ...COMPENSATION],
};

/** A warning for each option that a step does not have. The types refuse these, but earlier releases accepted them at run time. */
export function unknownOptionsOf(
  saga: string,
  kind: keyof typeof OPTIONS,
  step: string,
  options: object,
): string[] {
  const known = OPTIONS[kind];
  return Object.keys(options)
    .filter((option) => !known.includes(option))
    .map(
      (option) =>
        `step '${step}' of saga '${saga}' has the unknown option '${option}'; its options are ${known.join(", ")}`,
    );
}
