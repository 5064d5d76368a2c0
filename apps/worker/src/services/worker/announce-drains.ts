import process from "node:process";
import type { Project, SealKeyRing } from "@sagascope/core";
import { InvalidConfigError } from "@sagascope/core/errors";
import {
  findProjectKeyMismatch,
  openCheckedPool,
  openDeadLetterQueue,
  wrongSealKey,
} from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type { Drain, DrainAnswer, DrainRequest } from "../up/drain-notice.ts";

/** Where the drained messages would be stored, and what would seal them. */
interface Storage {
  readonly databaseUrl: string;
  readonly keys: SealKeyRing | undefined;
}

/**
 * Report the queues that this worker would drain to its parent process (`up` or `dev`), and wait for the answer. The
 * worker must do this because only it loads the project, and under `dev` every reload may add a source.
 *
 * @returns the project, with the sources named in the answer paused
 * @throws {InvalidConfigError} if the seal key is wrong, so that the parent does not advise backing up that key
 */
export async function announceDrains(
  project: Project,
  storage: Storage,
  signal: AbortSignal,
): Promise<Project> {
  const drains = await drainsOf(project);
  if (drains.length === 0 || !process.connected || signal.aborted) return project;
  await requireMatchingKey(project.name, storage);
  const paused = await ask({ drains }, signal);
  return {
    ...project,
    deadLetterSources: project.deadLetterSources?.map((source) =>
      paused.includes(source.name) ? { ...source, paused: true } : source,
    ),
  };
}

/** The refusal of the sources that would move messages into an embedded database without `copy: false`; empty if there is none. */
export async function findImplicitDrains(project: Project): Promise<readonly InvalidConfigError[]> {
  const deadLetterSources = project.deadLetterSources?.filter(({ copy }) => copy === undefined);
  const drains = await drainsOf({ ...project, deadLetterSources });
  if (drains.length === 0) return [];
  const named = drains.map(({ source, place }) => `'${source}' (${place})`).join(", ");
  return [
    new InvalidConfigError(
      "copy",
      `is required for dead-letter source ${named}, because importing would leave the only copy of each message in the embedded database: set 'copy' to import copies where the broker allows it, or 'copy: false' to drain the queue`,
    ),
  ];
}

async function requireMatchingKey(project: string, { databaseUrl, keys }: Storage): Promise<void> {
  if (keys === undefined) return;
  const pool = openCheckedPool(databaseUrl, { max: 1 });
  const mismatch = await findProjectKeyMismatch(fromPg(pool), { project }, keys)
    .catch(() => undefined) // ignore database failures: the engine repeats this check and reports them
    .finally(() => pool.end());
  if (mismatch?.isWrongKey) throw wrongSealKey(mismatch);
}

async function drainsOf({ name, deadLetterSources = [] }: Project): Promise<readonly Drain[]> {
  const drains: Drain[] = [];
  for (const source of deadLetterSources.filter(({ paused }) => !paused)) {
    const queue = openDeadLetterQueue(name, source);
    await queue.close();
    if (queue.leavesMessages) continue;
    const url = source.url !== undefined && URL.canParse(source.url) && new URL(source.url);
    const server = url ? ` on ${url.host}${url.pathname.replace(/^\/$/, "")}` : "";
    const place = `${queue.kind} '${queue.name}'${server}`;
    drains.push({ source: source.name, place, effect: queue.importEffect });
  }
  return drains;
}

function ask(request: DrainRequest, signal: AbortSignal): Promise<readonly string[]> {
  return new Promise((resolve) => {
    const end = (paused: readonly string[]) => {
      process.off("message", onAnswer);
      signal.removeEventListener("abort", onAbort);
      process.channel?.unref();
      resolve(paused);
    };
    const onAnswer = ({ paused }: Partial<DrainAnswer>) => paused && end(paused);
    const onAbort = () => end(request.drains.map(({ source }) => source));
    process.on("message", onAnswer);
    signal.addEventListener("abort", onAbort);
    process.channel?.ref(); // keep the process alive while it waits for the answer
    process.send?.(request);
  });
}
