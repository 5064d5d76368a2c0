import { countInputs, isUnread } from "@/lib/input-words.ts";
import { paths } from "@/lib/paths.ts";
import type { AttentionItem } from "./attention-item.ts";
import type { Situation } from "./overview.ts";

type Input = Situation["inputs"][number];

/**
 * The most sources and intakes listed separately for one problem. More are combined into one line, because a broker
 * outage breaks all of its sources at once.
 */
const LINES_MAX = 3;

/**
 * Attention items for sources and intakes: first those that no worker reads, then those that some workers cannot read,
 * then optional queues that do not exist.
 */
export function inputAttentionItems({ inputs, workersAlive, at }: Situation): AttentionItem[] {
  const action = { label: "Status", href: `${paths.pipes()}#sources` };
  const lines = (
    state: AttentionItem["state"],
    problem: string,
    holds: (input: Input) => boolean,
  ) => {
    const found = inputs.filter(holds);
    const groups = found.length > LINES_MAX ? [found] : found.map((input) => [input]);
    return groups.map((group): AttentionItem => {
      const [first] = group;
      const only = group.length === 1 ? first : undefined;
      const failingMs = Math.max(...group.map((input) => input.failingMs ?? -1));
      const error = only?.state === "no-worker" ? undefined : only?.lastError?.message;
      return {
        key: `${problem} ${first?.project} ${first?.kind} ${first?.name}`,
        state,
        what: only
          ? `${only.kind === "source" ? "Source" : "Intake"} ${only.name}`
          : countInputs(group),
        detail: error === undefined ? problem : `${problem}: ${error}`,
        since: failingMs < 0 ? undefined : new Date(at.getTime() - failingMs),
        action,
      };
    });
  };
  return [
    ...lines("failed", "cannot be read", ({ failingMs }) => failingMs !== null),
    // Skipped if no worker is alive at all, because another attention item already reports that.
    ...lines(
      "failed",
      "without a live worker",
      (one) => one.state === "no-worker" && workersAlive > 0,
    ),
    ...lines(
      "stuck",
      "failing on some workers",
      (one) => one.state === "reading" && one.workers.failing > 0,
    ),
    ...lines(
      "stuck",
      "waiting for an optional queue",
      (one) => one.state === "missing" && !isUnread(one),
    ),
  ];
}
