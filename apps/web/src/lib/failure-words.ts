/** Where the sagas of a group failed: `at charge`, `while compensating charge`. */
export function failedWhere(group: { readonly step: string; readonly reason: string }): string {
  return group.reason === "compensation" ? `while compensating ${group.step}` : `at ${group.step}`;
}
