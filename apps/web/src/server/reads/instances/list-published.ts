import type { PrismaClient } from "@sagascope/database";
import type { OwnSteps } from "./own-steps.ts";

export interface PublishedView {
  readonly id: string;
  readonly type: string;
}

const PUBLISHED_MAX = 500;

/** A step's published events, and the number omitted. */
export interface PublishedOfStep {
  readonly published: readonly PublishedView[];
  readonly more: number;
}

/** An instance's published events by revision. Only the newest `PUBLISHED_MAX` are listed. */
export async function listPublished(
  prisma: PrismaClient,
  { at, ...key }: OwnSteps,
  revisions: { readonly from: number; readonly to: number },
): Promise<ReadonlyMap<number, PublishedOfStep>> {
  const where = {
    ...key,
    recordedAt: at,
    direction: "published",
    revision: { gte: revisions.from, lte: revisions.to },
  };
  const events = await prisma.event.findMany({
    where,
    select: { id: true, type: true, revision: true },
    orderBy: { seq: "desc" },
    take: PUBLISHED_MAX + 1,
  });
  const byStep = groupBySteps(events.slice(0, PUBLISHED_MAX).reverse());
  if (events.length <= PUBLISHED_MAX) {
    return new Map([...byStep].map(([revision, published]) => [revision, { published, more: 0 }]));
  }
  const counts = await prisma.event.groupBy({ by: ["revision"], where, _count: { _all: true } });
  return new Map(
    counts.flatMap(({ revision, _count }) => {
      if (revision === null) return [];
      const published = byStep.get(revision) ?? [];
      return [[revision, { published, more: _count._all - published.length }] as const];
    }),
  );
}

function groupBySteps(
  events: readonly (PublishedView & { readonly revision: number | null })[],
): ReadonlyMap<number, readonly PublishedView[]> {
  const byStep = new Map<number, PublishedView[]>();
  for (const { id, type, revision } of events) {
    if (revision === null) continue;
    byStep.set(revision, [...(byStep.get(revision) ?? []), { id, type }]);
  }
  return byStep;
}
