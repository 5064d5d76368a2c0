/** The id of the chart that an instance ran on at a revision, or runs on now. The two differ after a migration. */
export function chartIdAt(
  instance: { readonly chartId: number },
  steps: readonly { readonly revision: number; readonly chartId: number }[],
  revision: number | undefined,
): number {
  const chosen = steps.find((step) => step.revision === revision);
  return chosen === undefined || chosen === steps.at(-1) ? instance.chartId : chosen.chartId;
}
