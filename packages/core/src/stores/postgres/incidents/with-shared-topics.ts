import { findSharedTopics } from "../../../choreography/shared-topics.ts";
import type { Finding, Part } from "../../../operations/incidents/incident.ts";
import { listTopicUses } from "../projects/list-topic-uses.ts";
import type { Sql } from "../sql.ts";

/** Add the fix to each group of unrouted events that were meant for another project. */
export async function withSharedTopics(
  sql: Sql,
  findings: readonly Finding[],
): Promise<readonly Finding[]> {
  if (!findings.some(({ part }) => isUnrouted(part))) return findings;
  const shared = findSharedTopics(await listTopicUses(sql));
  return findings.map((finding) => {
    const { part } = finding;
    if (!isUnrouted(part)) return finding;
    const sharedTopic = shared.find(
      ({ project, topics }) =>
        project === part.project &&
        // A fold has many types, and its sample may be any of them.
        (part.fold !== undefined || topics.some(({ types }) => types.includes(part.work.name))),
    );
    return sharedTopic ? { ...finding, part: { ...part, sharedTopic } } : finding;
  });
}

function isUnrouted(part: Part): part is Part & { readonly kind: "letters" } {
  if (part.kind !== "letters") return false;
  return part.work.reason === "unknown_event" && part.work.consumer === part.project;
}
