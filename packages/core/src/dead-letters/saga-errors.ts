// The names of the errors that the engine itself records in a saga's dead letters. Stored dead letters contain them.

/** Appended to the dead letter of a failed compensation when the service later confirms that it did succeed. */
export const LATE_COMPENSATION = "LateCompensation";

/** Whether an unknown outcome's error is the engine's report, and not what a replayed compensation threw. */
export function isOutcomeReport(errorName: string | undefined): boolean {
  return errorName === "UnknownOutcome" || errorName === "LateSuccess" || errorName === "Rejected";
}
