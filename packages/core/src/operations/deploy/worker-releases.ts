import { isReleaseBefore, PREVIOUS_RELEASE, RELEASE } from "../../kernel/release.ts";

/** The live workers of one project that run one release of Sagascope. */
export interface WorkerRelease {
  readonly project: string;
  readonly release: string;
  readonly workers: number;
  /** Set if these workers are too old to run beside this release. */
  readonly warning?: string;
}

/** What a live worker has stored about itself. */
export interface ReportedRelease {
  readonly project: string;
  /** Null before 0.6.0. */
  readonly release: string | null;
  /** The release too, unless the application assembled the engine and passed a version of its own. */
  readonly version: string;
}

const BEFORE_RECORDED = /^0\.[1-5]\.\d+$/;

function releaseOf({ release, version }: ReportedRelease): string {
  return release ?? (BEFORE_RECORDED.test(version) ? version : "0.5 or older");
}

/** Count the workers by project and release, in that order. */
export function countReleases(workers: readonly ReportedRelease[]): readonly WorkerRelease[] {
  const counts = new Map<string, { readonly first: ReportedRelease; readonly count: number }>();
  for (const worker of workers) {
    const key = `${worker.project} ${releaseOf(worker)}`;
    counts.set(key, { first: worker, count: (counts.get(key)?.count ?? 0) + 1 });
  }
  return [...counts]
    .sort(([one], [other]) => one.localeCompare(other, "en", { numeric: true }))
    .map(([, { first, count }]) => ({
      project: first.project,
      release: releaseOf(first),
      workers: count,
      ...(isReleaseBefore(releaseOf(first), PREVIOUS_RELEASE) && {
        warning: warningAbout(first, count),
      }),
    }));
}

function warningAbout(worker: ReportedRelease, count: number): string {
  const [who, them] = count === 1 ? ["1 worker", "it"] : [`${count} workers`, "them"];
  return `project '${worker.project}' has ${who} of Sagascope ${releaseOf(worker)}, but no release before ${PREVIOUS_RELEASE} may run beside ${RELEASE}: stop ${them}`;
}
