import type { CreatedResource } from "../brokers/created-resource.ts";
import { groupBy } from "../kernel/group-by.ts";
import type { Share } from "../kernel/share.ts";
import { openDeadLetterQueue } from "./dead-letter-source.ts";
import type { Project } from "./define-project.ts";
import { fromName, inputOf } from "./intake.ts";
import { intakesOfShare, projectOfShare } from "./project-of-share.ts";

/** An application's own adapter may name its queue without a command. */
type Creation = Omit<CreatedResource, "deleteCommand"> &
  Partial<CreatedResource> & { readonly owner: string };

/** Notices of the queues, groups and consumers that a project's inputs create at other services' brokers. Does not connect. */
export async function describeCreatedResources(
  project: Project,
  share?: Share,
): Promise<readonly string[]> {
  const creations = intakesOfShare(project, share).flatMap(({ from, ...intake }): Creation[] => {
    if (typeof from === "string") return [];
    const { created } = inputOf(project.name, { ...intake, from });
    return created ? [{ ...created, owner: `the intake from ${fromName({ from })}` }] : [];
  });
  for (const source of projectOfShare(project, share).deadLetterSources ?? []) {
    if (source.paused) continue;
    const queue = openDeadLetterQueue(project.name, source);
    const { copyQueue } = queue;
    const created =
      queue.created ??
      (copyQueue === undefined
        ? undefined
        : { description: `durable queue '${copyQueue}'`, keepsFilling: true });
    if (created) creations.push({ ...created, owner: `dead-letter source '${source.name}'` });
    await queue.close().catch(() => undefined);
  }
  const byCommand = groupBy(
    creations,
    (one) => one.bulk?.command ?? one.deleteCommand ?? one.owner,
  );
  return [...byCommand.values()].flatMap(describe);
}

/** One notice for resources that one command deletes. */
function describe([first, ...others]: readonly Creation[]): readonly string[] {
  if (first === undefined) return [];
  const { owner, description, keepsFilling, deleteCommand, bulk } = first;
  const how = "stop all workers and run";
  if (bulk !== undefined && others.length > 0) {
    const all = new Set([first, ...others].map((one) => one.bulk?.argument));
    return [
      `reading creates ${all.size} ${bulk.plural}. To delete them, ${how}: ${bulk.command} ${[...all].join(" ")}`,
    ];
  }
  const fate = keepsFilling ? ", which keeps filling while Sagascope is stopped" : "";
  const deletion = deleteCommand === undefined ? "" : `. To delete it, ${how}: ${deleteCommand}`;
  return [`${owner} creates the ${description}${fate}${deletion}`];
}
