import { countAudit, findAuditRows, maskAuditEntry } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type { Shown } from "../redacted.ts";
import type { AuditFilter } from "./audit-filter.ts";
import { nameActions } from "./name-actions.ts";

export interface AuditRow {
  readonly seq: string;
  readonly at: Date;
  readonly actor: string;
  readonly action: string;
  /** The action in the words of its button, such as `Undo charge`. */
  readonly actionName?: string;
  readonly target: string;
  /** The target's email address, if the target is a user who still exists. */
  readonly targetEmail?: string;
  readonly reason: string | null;
  readonly outcome: string;
  readonly detail: Shown;
  readonly hash: string;
}

export interface AuditPage {
  readonly rows: readonly AuditRow[];
  /** The cursor for the next page; undefined on the last page. */
  readonly nextCursor: string | undefined;
  /** The number of matches, capped at `countMax`. */
  readonly count: number;
  readonly countMax: number;
}

const COUNT_MAX = 10_000; // an exact count above this is not worth its cost

/** List audit entries before the cursor, newest first. */
export async function listAudit(
  prisma: PrismaClient,
  filter: AuditFilter,
  page: { readonly cursor: string | undefined; readonly limit: number },
): Promise<AuditPage> {
  const [sql, search] = [fromPrisma(prisma), { ...filter, text: filter.q }];
  const [rows, count] = await Promise.all([
    findAuditRows(sql, search, { beforeSeq: page.cursor, limit: page.limit + 1 }),
    countAudit(sql, search, COUNT_MAX),
  ]);
  const kept = rows.slice(0, page.limit);
  const [emails, names] = await Promise.all([
    emailsByTarget(prisma, kept),
    nameActions(
      prisma,
      kept.map((row) => ({ ...row, detail: JSON.parse(row.detail) })),
    ),
  ]);
  return {
    rows: kept.map(({ prevHash: _previous, ...row }) => ({
      ...row,
      ...maskAuditEntry(row),
      at: new Date(row.at),
      actionName: names.get(row.seq),
      targetEmail: emails.get(row.target),
    })),
    nextCursor: rows.length > page.limit ? kept.at(-1)?.seq : undefined,
    count,
    countMax: COUNT_MAX,
  };
}

async function emailsByTarget(
  prisma: PrismaClient,
  rows: readonly { readonly target: string }[],
): Promise<ReadonlyMap<string, string>> {
  const ids = rows.flatMap(({ target }) => /^user:(.+)$/.exec(target)?.[1] ?? []);
  if (ids.length === 0) return new Map();
  const users = await prisma.user.findMany({
    where: { id: { in: ids } },
    select: { id: true, email: true },
  });
  return new Map(users.map(({ id, email }) => [`user:${id}`, email]));
}

/** The values that the audit log can be filtered by. */
export interface AuditFacets {
  readonly actors: readonly string[];
  /** Whether `actors` is truncated. */
  readonly moreActors: boolean;
  readonly actions: readonly string[];
  readonly moreActions: boolean;
}

const FACETS_MAX = 100;

/** The distinct actors and actions, sorted by name and capped at `FACETS_MAX`. */
export async function listAuditFacets(prisma: PrismaClient): Promise<AuditFacets> {
  const [actors, actions] = await Promise.all([
    prisma.audit.groupBy({ by: ["actor"], orderBy: { actor: "asc" }, take: FACETS_MAX + 1 }),
    prisma.audit.groupBy({ by: ["action"], orderBy: { action: "asc" }, take: FACETS_MAX + 1 }),
  ]);
  return {
    actors: actors.slice(0, FACETS_MAX).map(({ actor }) => actor),
    moreActors: actors.length > FACETS_MAX,
    actions: actions.slice(0, FACETS_MAX).map(({ action }) => action),
    moreActions: actions.length > FACETS_MAX,
  };
}
