/** A fault in the setup of a table or queue that causes no error, for the log and for `doctor`. */
export interface SetupWarning {
  readonly found: string;
  /** How to fix it. */
  readonly advice: string;
}
