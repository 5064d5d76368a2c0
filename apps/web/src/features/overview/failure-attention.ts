import { failedWhere } from "@/lib/failure-words.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import type { AttentionItem } from "./attention-item.ts";
import type { Overview } from "./overview.ts";

const GROUPS_MAX = 3;

/** Attention items for the groups of failed sagas whose failure rate rose within the last hour. */
export function failureAttentionItems({ risenFailures = [] }: Overview): AttentionItem[] {
  return risenFailures.slice(0, GROUPS_MAX).map((group) => ({
    key: `failure ${group.fingerprint}`,
    state: "failed",
    what: `${formatPlural(group.count, `${group.machineId} saga`)} failed ${failedWhere(group)}`,
    detail: `in the last hour, more than usual: ${group.title}`,
    since: group.lastAt,
    action: {
      label: "Open group",
      href: paths.failedSagas({ machine: group.machineId, ended: "1h" }),
    },
  }));
}
