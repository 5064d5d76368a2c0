import type { PrismaClient } from "@sagascope/database";
import { readRedaction } from "../redacted.ts";
import { type LetterError, letterErrors } from "./letter-errors.ts";

/** One occasion on which the work was dead-lettered. */
export interface OccurrenceView {
  readonly number: number;
  readonly at: Date;
  readonly reason: string;
  readonly attempts: number;
  readonly lastError: LetterError | undefined;
}

/** An operator command for the dead letter. */
export interface LetterCommandView {
  readonly id: string;
  readonly kind: string;
  readonly dryRun: boolean;
  readonly force: boolean;
  readonly reason: string | null;
  readonly actor: string;
  readonly status: string;
  readonly outcome: string | null;
  readonly requestedAt: Date;
  readonly finishedAt: Date | null;
}

/** An audit entry for the dead letter. */
export interface LetterAuditView {
  readonly seq: string;
  readonly at: Date;
  readonly actor: string;
  readonly action: string;
  readonly reason: string | null;
  readonly outcome: string;
  readonly commandId: string | null;
}

/** A dead letter's failures, operator commands and audit entries, each sorted newest first. */
export interface LetterHistory {
  readonly occurrences: readonly OccurrenceView[];
  readonly commands: readonly LetterCommandView[];
  readonly audit: readonly LetterAuditView[];
  /** Whether at least one list is truncated. */
  readonly more: boolean;
}

const ROWS_MAX = 100;

export async function listLetterHistory(prisma: PrismaClient, id: string): Promise<LetterHistory> {
  const [redaction, letter, occurrences, commands, audit] = await Promise.all([
    readRedaction(prisma),
    prisma.deadLetter.findUnique({ where: { id }, select: { machineId: true } }),
    prisma.deadLetterOccurrence.findMany({
      where: { letterId: id },
      orderBy: { number: "desc" },
      take: ROWS_MAX + 1,
    }),
    listCommands(prisma, id),
    listAudit(prisma, id),
  ]);
  const redactor = redaction.of(letter?.machineId ?? undefined);
  const withMaskedReason = <Row extends { readonly reason: string | null }>(row: Row): Row => ({
    ...row,
    reason: row.reason && redactor.redactText(row.reason),
  });
  return {
    occurrences: occurrences.slice(0, ROWS_MAX).map(({ errors, letterId: _letter, ...row }) => ({
      ...row,
      lastError: letterErrors(errors, redactor).at(-1),
    })),
    commands: commands.slice(0, ROWS_MAX).map(withMaskedReason),
    audit: audit.slice(0, ROWS_MAX).map(withMaskedReason),
    more: [occurrences, commands, audit].some((rows) => rows.length > ROWS_MAX),
  };
}

function listCommands(prisma: PrismaClient, id: string): Promise<LetterCommandView[]> {
  return prisma.$queryRaw<LetterCommandView[]>`
    SELECT id, kind, dry_run AS "dryRun", force, reason, actor, status, result->>'outcome' AS outcome,
      requested_at AS "requestedAt", finished_at AS "finishedAt"
    FROM sagascope.operator_command
    WHERE target->>'letterId' = ${id}
    ORDER BY requested_at DESC
    LIMIT ${ROWS_MAX + 1}`;
}

function listAudit(prisma: PrismaClient, id: string): Promise<LetterAuditView[]> {
  // The detail of an edit may have NUL, on which JSON operators fail, so replace Unicode escapes.
  return prisma.$queryRaw<LetterAuditView[]>`
    SELECT seq::text, at, actor, action, reason, outcome,
           replace(detail::text, ${"\\u"}, ${"\\/"})::json->>'commandId' AS "commandId"
    FROM sagascope.audit_entry a
    WHERE chain_target = ${`dead letter ${id}`}
    ORDER BY a.seq DESC
    LIMIT ${ROWS_MAX + 1}`;
}
