import { attemptText } from "@sagascope/core/internal/status";
import { describeFailureGroup, describeRetryGroup } from "@/lib/failure-words.ts";
import { formatAge } from "@/lib/format-duration.ts";
import { paths } from "@/lib/paths.ts";
import { type AttentionItem, weightOf } from "./attention-item.ts";
import type { Overview } from "./overview.ts";

/** A group of retries that is below all of these usually recovers before anyone could act. */
const RETRYING_MIN = { count: 5, attempt: 3, waitMs: 60_000 };

/** Attention items for the groups of step failures that are large, or whose failure rate rose within the last hour. */
export function failureAttentionItems({
  risenFailures = [],
  largeFailures = [],
  at,
}: Overview): AttentionItem[] {
  const others = largeFailures.filter(
    ({ fingerprint }) => !risenFailures.some((one) => one.fingerprint === fingerprint),
  );
  return [
    ...risenFailures.map((group) => ({ group, ended: "1h", span: "hour, more than usual" })),
    ...others.map((group) => ({ group, ended: "7d", span: "7 days" })),
  ].map(({ group, ended, span }) => ({
    key: `failure ${group.fingerprint}`,
    state: "failed",
    what: describeFailureGroup(group),
    detail: `in the last ${span}: ${group.title}`,
    since: group.lastAt,
    weight: weightOf(group.count, at, group),
    action: { label: "Open group", href: paths.failedSagas({ machine: group.machineId, ended }) },
  }));
}

/** Attention items for the groups of retries that are large, repeated or slow. */
export function retryAttentionItems({ retrying, at }: Overview): AttentionItem[] {
  const waitMs = (time = at): number => Math.max(0, time.getTime() - at.getTime());
  return (retrying?.groups ?? [])
    .filter(
      ({ count, attempt, nextAt }) =>
        count >= RETRYING_MIN.count ||
        attempt >= RETRYING_MIN.attempt ||
        waitMs(nextAt) >= RETRYING_MIN.waitMs,
    )
    .map((group) => ({
      key: `retry ${group.fingerprint}`,
      state: "retrying",
      what: `${describeRetryGroup(group)}:`,
      detail: `${group.error}; for ${group.subject}, ${attemptText(group, (time) => `in ${formatAge(waitMs(time))}`)}`,
      since: undefined,
      action: { label: "Open group", href: paths.retrying() },
    }));
}
