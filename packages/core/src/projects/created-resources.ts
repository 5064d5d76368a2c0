import type { CreatedResource } from "../brokers/created-resource.ts";
import type { Share } from "../kernel/share.ts";
import { openDeadLetterQueue } from "./dead-letter-source.ts";
import type { Project } from "./define-project.ts";
import { fromName, inputOf } from "./intake.ts";
import { intakesOfShare, projectOfShare } from "./project-of-share.ts";

/** A sentence for each queue, group or consumer that a project's inputs create at other services' brokers. Does not connect. */
export async function describeCreatedResources(
  project: Project,
  share?: Share,
): Promise<readonly string[]> {
  const lines = intakesOfShare(project, share).flatMap(({ from, ...intake }) =>
    typeof from === "string"
      ? []
      : describe(
          `the intake from ${fromName({ from })}`,
          inputOf(project.name, { ...intake, from }).created,
        ),
  );
  for (const source of projectOfShare(project, share).deadLetterSources ?? []) {
    if (source.paused) continue;
    const queue = openDeadLetterQueue(project.name, source);
    const { copyQueue } = queue;
    const created =
      queue.created ??
      (copyQueue === undefined
        ? undefined
        : { description: `durable queue '${copyQueue}'`, keepsFilling: true });
    lines.push(...describe(`dead-letter source '${source.name}'`, created));
    await queue.close().catch(() => undefined);
  }
  return lines;
}

/** An application's own adapter may name its queue without a command. */
function describe(
  owner: string,
  created: (Omit<CreatedResource, "deleteCommand"> & Partial<CreatedResource>) | undefined,
): string[] {
  if (created === undefined) return [];
  const { description, keepsFilling, deleteCommand } = created;
  const fate = keepsFilling ? "keeps filling" : "remains";
  const how = deleteCommand === undefined ? "" : `: ${deleteCommand}`;
  return [
    `${owner} creates the ${description}, which ${fate} while Sagascope is stopped, until you delete it${how}`,
  ];
}
