/** Describe where the sagas of a failure group failed, such as `at charge` or `while compensating charge`. */
export function failedWhere(group: { readonly step: string; readonly reason: string }): string {
  return group.reason === "compensation" ? `while compensating ${group.step}` : `at ${group.step}`;
}
