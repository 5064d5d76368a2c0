/** The live workers of one project that run one release of Sagascope. */
export interface WorkerRelease {
  readonly project: string;
  readonly release: string;
  readonly workers: number;
  /** What these workers would ignore, and what to do about it; absent if they ignore nothing. */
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
      ...(first.release === null && { warning: warningAbout(first, count) }),
    }));
}

function warningAbout(worker: ReportedRelease, count: number): string {
  const release = releaseOf(worker);
  const answers = /^0\.5\.\d/.test(release) ? "a bulk resolution's answer" : "an answer";
  const [who, them] = count === 1 ? ["1 worker", "it"] : [`${count} workers`, "them"];
  return `project '${worker.project}' has ${who} of Sagascope ${release}, which would ignore ${answers}, a key's lifetime, a lookup and --if-state: replace ${them} before you rely on these`;
}
