interface Position {
  readonly machineId?: string;
  readonly subject: string;
}

interface Candidate {
  readonly machineId: string;
  readonly subject: string;
  readonly status: string;
  readonly updatedAt: Date;
}

/**
 * The instance whose tab the subject page opens. In order of preference: the user's choice, the root cause in the
 * diagnosis, the most recently updated active instance, and the last to finish.
 */
export function chartedInstance<Instance extends Candidate>(
  instances: readonly Instance[],
  causes: readonly (Position & { readonly path?: readonly Position[] })[],
  chosen: string | undefined,
): Instance | undefined {
  // A cause in a child saga is shown at the top of its family.
  const atRoot = causes
    .map((cause) => cause.path?.[0] ?? cause)
    .flatMap((cause) =>
      instances.filter((it) => it.machineId === cause.machineId && it.subject === cause.subject),
    );
  const latestFirst = instances.toSorted((a, b) => b.updatedAt.getTime() - a.updatedAt.getTime());
  return (
    instances.find(({ machineId }) => machineId === chosen) ??
    atRoot[0] ??
    latestFirst.find(({ status }) => status === "active") ??
    latestFirst[0]
  );
}
