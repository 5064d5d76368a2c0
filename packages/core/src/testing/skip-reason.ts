/** The end of a test's title that says why it is skipped; empty if it runs. */
export function skipReason(isMissing: boolean, needed: string): string {
  return isMissing ? ` (skipped: needs ${needed})` : "";
}
