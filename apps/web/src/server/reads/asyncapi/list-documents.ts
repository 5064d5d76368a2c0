import {
  type DocumentKind,
  listCurrentDocuments,
  listReceivers,
  outlineOf,
  type StoredDocument,
  withObserved,
} from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type pg from "pg";

export interface DocumentRow {
  readonly kind: DocumentKind;
  readonly name: string;
  readonly title: string;
  readonly project: string | null;
  readonly version: string;
  readonly registeredAt: Date;
  readonly versions: number;
  readonly receives: number;
  readonly sends: number;
  /** The machine's open dead letters; for a system, those of all its machines. */
  readonly openLetters: number;
}

/** A service that a project's observers or receivers name, with the event types that they list. */
export interface ObservedService {
  readonly name: string;
  readonly receives: readonly string[];
  readonly sends: readonly string[];
}

const DOCUMENTS_MAX = 500;

/** Every machine, system and imported service that has a document. `more` means that the list is truncated. */
export async function listDocuments({
  prisma,
  pool,
}: {
  readonly prisma: PrismaClient;
  readonly pool: pg.Pool;
}): Promise<{
  readonly rows: readonly DocumentRow[];
  readonly observed: readonly ObservedService[];
  readonly more: boolean;
}> {
  const [versions, letters, documents, observers, receivers] = await Promise.all([
    prisma.asyncapiDocument.groupBy({ by: ["kind", "name"], _count: { _all: true } }),
    prisma.deadLetter.groupBy({
      by: ["project", "consumer"],
      where: { resolvedAt: null },
      _count: { _all: true },
    }),
    listCurrentDocuments(fromPg(pool), { limit: DOCUMENTS_MAX + 1 }),
    prisma.observer.findMany({ select: { name: true, types: true }, take: DOCUMENTS_MAX }),
    listReceivers(fromPg(pool)),
  ]);
  const lettersOf = ({ kind, name }: StoredDocument) =>
    letters
      .filter(({ project, consumer }) =>
        kind === "machine" ? consumer === name : kind === "system" && project === name,
      )
      .reduce((sum, { _count }) => sum + _count._all, 0);
  const shown = await Promise.all(
    documents.slice(0, DOCUMENTS_MAX).map((one) => withObserved(fromPg(pool), one)),
  );
  const rows = shown.map((stored) => {
    const { kind, name, project, version, registeredAt, document } = stored;
    const { title, messages } = outlineOf(document);
    const sends = messages.filter(({ direction }) => direction === "sends").length;
    return {
      kind,
      name,
      title: title || name,
      project,
      version,
      registeredAt,
      versions: versions.find((each) => each.kind === kind && each.name === name)?._count._all ?? 0,
      receives: messages.length - sends,
      sends,
      openLetters: lettersOf(stored),
    };
  });
  const typesOf = (all: typeof observers | typeof receivers, name: string) => [
    ...new Set(all.flatMap((one) => (one.name === name ? one.types : []))),
  ];
  const observed = [...new Set([...observers, ...receivers].map(({ name }) => name))]
    .sort()
    .map((name) => ({ name, receives: typesOf(receivers, name), sends: typesOf(observers, name) }))
    .filter(({ receives, sends }) => receives.length + sends.length > 0);
  return { rows, observed, more: documents.length > DOCUMENTS_MAX };
}
