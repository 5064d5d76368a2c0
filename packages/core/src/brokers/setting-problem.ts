/**
 * The `cause` of a connection error that a setting explains. Unlike a client's own messages, its texts never hold a
 * secret, so `doctor` prints them.
 */
export class SettingProblem extends Error {
  /** Callers check this rather than the class, because an adapter may come from another copy of the package. */
  readonly code = "SETTING_PROBLEM";
  readonly advice: string;

  constructor(found: string, advice: string) {
    super(found);
    this.advice = advice;
  }
}
