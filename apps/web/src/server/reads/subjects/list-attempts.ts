import {
  descendantsOf,
  describeLetters,
  isOfEarlierLife,
  lifeStart,
} from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { type Key, keysQuery } from "../instances/matching-instances.ts";
import { readRedaction } from "../redacted.ts";
import { type Attempt, type StoredAttempt, subjectOf, wordAttempt } from "./attempt-words.ts";

const ATTEMPTS_MAX = 50;
/** No index leads from an instance to a command that took no transition, so this many of the latest are searched. */
const SEARCHED_MAX = 20_000;

interface AttemptsScope {
  /** Further subjects to include. */
  readonly others?: readonly string[];
  /** The machines that have one of the subjects only by chance. */
  readonly namesakes?: readonly Key[] | undefined;
}

/**
 * The real commands that operators gave for a subject's instances, their descendants and their dead letters, latest first.
 */
export async function listAttempts(
  prisma: PrismaClient,
  subject: string,
  { others = [], namesakes = [] }: AttemptsScope = {},
): Promise<readonly Attempt[]> {
  const subjects = [subject, ...others];
  const rows = await prisma.$queryRaw<StoredAttempt[]>`
    WITH namesakes AS (${keysQuery(namesakes)}), family AS MATERIALIZED (
      SELECT machine_id, subject FROM sagascope.instance
      WHERE subject = ANY(${subjects}::text[]) AND (machine_id, subject) NOT IN (TABLE namesakes)
      UNION SELECT d.machine_id, d.subject FROM sagascope.instance i
            CROSS JOIN LATERAL (${Prisma.raw(descendantsOf("i"))}) AS d
            WHERE i.subject = ANY(${subjects}::text[]) AND (i.machine_id, i.subject) NOT IN (TABLE namesakes)
    ), letters AS MATERIALIZED (
      SELECT l.* FROM (SELECT subject FROM family UNION SELECT unnest(${subjects}::text[])) AS f
      CROSS JOIN LATERAL (
        SELECT id, subject, event_type FROM sagascope.dead_letter d
        WHERE subject = f.subject AND (consumer, subject) NOT IN (TABLE namesakes) AND NOT ${Prisma.raw(isOfEarlierLife("d"))} OFFSET 0) AS l
    ), found AS MATERIALIZED (
      SELECT c.id FROM letters l CROSS JOIN LATERAL (
        SELECT id FROM sagascope.operator_command WHERE target ->> 'letterId' = l.id AND NOT dry_run OFFSET 0) AS c
      UNION SELECT h.cause_id FROM family f CROSS JOIN LATERAL (
        SELECT cause_id FROM sagascope.history
        WHERE machine_id = f.machine_id AND subject = f.subject AND cause_kind = 'command'
          AND at >= ${Prisma.raw(lifeStart("f.machine_id", "f.subject"))} OFFSET 0) AS h
      UNION SELECT id FROM (
        SELECT id, target, dry_run FROM sagascope.operator_command
        WHERE requested_at >= (SELECT min(started_at) FROM sagascope.instance WHERE subject = ANY(${subjects}::text[]))
        ORDER BY requested_at DESC LIMIT ${SEARCHED_MAX}) AS latest
      WHERE NOT dry_run AND ((target ->> 'machineId', target ->> 'subject') IN (SELECT * FROM family)) IS TRUE)
    SELECT c.id, c.kind, c.actor, c.reason, c.status, c.target, c.parameters, c.result AS report, c.requested_at AS at,
           (SELECT coalesce(json_agg(n ORDER BY n.at), '[]') FROM (
              SELECT o.at, l.subject, l.event_type AS type, o.errors -> -1 ->> 'message' AS error
              FROM letters l JOIN sagascope.dead_letter_occurrence o ON o.letter_id = l.id
              WHERE o.at > c.requested_at ORDER BY o.at LIMIT ${ATTEMPTS_MAX}) AS n) AS later
    FROM found CROSS JOIN LATERAL (SELECT * FROM sagascope.operator_command WHERE id = found.id LIMIT 1) AS c
    ORDER BY c.requested_at DESC LIMIT ${ATTEMPTS_MAX}`;
  // The engine itself passes a child's repair on to its parent.
  const own = rows.filter(({ parameters }) => parameters.afterChild === undefined);
  if (own.length === 0) return [];
  const [redaction, letters] = await Promise.all([
    readRedaction(prisma),
    describeLetters(
      fromPrisma(prisma),
      own.flatMap(({ target }) => target.letterId ?? []),
    ),
  ]);
  return own.map((row, at) => {
    const letter = letters.find(({ id }) => id === row.target.letterId);
    const redactor = redaction.of(row.report?.machineId ?? row.target.machineId);
    const next = own.slice(0, at).findLast((one) => subjectOf(one) === subjectOf(row));
    return wordAttempt(row, {
      letter,
      subject,
      until: next?.at,
      mask: (text) => redactor.redactText(text),
    });
  });
}
