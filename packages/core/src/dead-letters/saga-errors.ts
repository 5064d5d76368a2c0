// The names of the errors that the engine itself records in a saga's dead letters. Stored dead letters contain them.

/** Appended to the dead letter of a failed compensation when the service later confirms that it did succeed. */
export const LATE_COMPENSATION = "LateCompensation";

/** A late success of a call whose effect an operator had already undone by hand. */
export const LATE_SUCCESS_AFTER_UNDO = "LateSuccessAfterUndo";

/** Whether an unknown outcome's error is the engine's report, and not what a replayed compensation threw. */
export function isOutcomeReport(errorName: string | undefined): boolean {
  return ["UnknownOutcome", "LateSuccess", LATE_SUCCESS_AFTER_UNDO, "Rejected"].includes(
    errorName ?? "",
  );
}
