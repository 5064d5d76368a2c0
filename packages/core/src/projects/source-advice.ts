import { plural } from "../kernel/plural.ts";
import { redactErrorText } from "../kernel/redaction/redactor.ts";
import {
  allowsDestination,
  type DeadLetterSourceDefinition,
  openDeadLetterQueue,
} from "./dead-letter-source.ts";
import type { ProjectDefinition } from "./project.ts";

/**
 * Maximum number of origin queues to check. Each check costs round trips, and messages can name any number of origins.
 */
const ORIGINS_MAX = 20;

/** A problem that does not stop a worker now, but will cause failures later. */
export interface SourceAdvice {
  readonly found: string;
  readonly advice: string;
}

/** The database's information about a source. */
export interface SourceFacts {
  /** The queues in which the source's open dead letters originally failed, most frequent first. */
  readonly origins: readonly string[];
  /** The number of workers that are importing from the source; undefined if unknown. */
  readonly importers: number | undefined;
}

/**
 * Check a dead-letter source for competing consumers and missing permissions, without reading or sending any message.
 *
 * @throws a broker error
 */
export async function adviseOnSource(
  project: string,
  source: DeadLetterSourceDefinition,
  { origins, importers }: SourceFacts,
): Promise<{ readonly warnings: readonly SourceAdvice[]; readonly checksPermissions: boolean }> {
  const queue = openDeadLetterQueue(project, source);
  try {
    const { consumers = 0 } = await queue.inspect();
    const others = queue.leavesMessages ? 0 : consumers - (importers ?? 0);
    const destinations = destinationsOf(source, origins).filter(
      (to) => to !== queue.ownDestination,
    );
    const problems = (await queue.checkPermissions?.(destinations)) ?? [];
    const unsure = importers === undefined ? ", which may include Sagascope's own workers" : "";
    const competition = {
      found: `'${queue.name}' has ${plural(others, "other consumer")}${unsure}; importing competes with them, and each message reaches only one`,
      advice: "stop the other consumers, or set 'copy' or 'paused: true' on the source",
    };
    const warnings = [
      ...(others > 0 ? [competition] : []),
      ...problems.map((problem) => ({
        found: redactErrorText(problem).replace(/\p{Cc}/gu, " "),
        advice: "check the account's permissions and the destinations before you import",
      })),
    ];
    return { warnings, checksPermissions: queue.checkPermissions !== undefined };
  } finally {
    await queue.close();
  }
}

function destinationsOf(source: DeadLetterSourceDefinition, origins: readonly string[]): string[] {
  const { replayTo, replayFallback, allowedDestinations = [] } = source;
  if (replayTo !== undefined) return [replayTo];
  return [
    ...new Set([
      ...(replayFallback === undefined ? [] : [replayFallback]),
      ...allowedDestinations.filter((name) => !name.endsWith("*")),
      ...origins.filter((name) => allowsDestination(source, name)).slice(0, ORIGINS_MAX),
    ]),
  ];
}

/** The sources that have open dead letters and that a project no longer declares. */
export function undeclaredSourcesOf(
  { deadLetterSources = [] }: Pick<ProjectDefinition, "deadLetterSources">,
  imports: readonly { readonly name: string; readonly open: number }[],
): readonly (SourceAdvice & { readonly name: string; readonly open: number })[] {
  return imports
    .filter(({ name }) => !deadLetterSources.some((source) => source.name === name))
    .map(({ name, open }) => ({
      name,
      open,
      found: `is no longer declared, so its ${plural(open, "open dead letter")} cannot be replayed or put back`,
      advice: `declare a source named '${name}' until none is open, or resolve them`,
    }));
}
