/** Pages of the manual that a release served, and the page and section that now hold their content. */
export const MOVED_PAGES: ReadonlyMap<string, string> = new Map([
  ["how-to/choose-a-broker", "how-to/use-a-broker#choose-a-broker"],
  ["how-to/compare", "how-to/find-instances#compare-instances-or-chart-versions"],
  ["how-to/group-dead-letters", "how-to/handle-an-incident#group-by-cause"],
  ["how-to/read-a-conversation", "how-to/find-instances#trace-a-conversation"],
  ["how-to/replay-dead-letters", "how-to/handle-an-incident#replay-dead-letters"],
  ["how-to/restart-failed-sagas", "how-to/repair-a-saga#restart-a-saga"],
  ["how-to/retry-now", "how-to/repair-a-saga#retry-now"],
  ["reference/console", "how-to/find-instances"],
  ["reference/defaults", "reference/settings#defaults-in-code"],
]);
