import type { Sql } from "../sql.ts";
import { selectsFingerprintSql } from "./cause-sql.ts";
import { type CauseTriage, findCauseTriage } from "./cause-triage.ts";

/** A cause's assignee and notes, and how many subjects it affects. */
interface CauseView extends CauseTriage {
  /** Distinct subjects among the newest `lettersLookedAt` open dead letters. */
  readonly subjects: number;
  readonly lettersLookedAt: number;
  /** Whether there are more open dead letters than were scanned. */
  readonly isPart: boolean;
}

const LETTERS_MAX = 10_000;

const COUNT_SUBJECTS = `
  SELECT count(DISTINCT subject)::int AS subjects, count(*)::int AS letters FROM (
    SELECT subject FROM sagascope.dead_letter WHERE ${selectsFingerprintSql("$1")} AND resolved_at IS NULL
    ORDER BY captured_at DESC, id LIMIT $2) newest`;

/** Read a cause's assignee and notes, and count the subjects of its newest open dead letters. */
export async function getCause(sql: Sql, fingerprint: string): Promise<CauseView> {
  const [triage, [counted]] = await Promise.all([
    findCauseTriage(sql, fingerprint),
    sql.query<{ subjects: number; letters: number }>("count subjects of cause", COUNT_SUBJECTS, [
      fingerprint,
      LETTERS_MAX + 1,
    ]),
  ]);
  const { subjects, letters } = counted ?? { subjects: 0, letters: 0 };
  return { ...triage, subjects, lettersLookedAt: letters, isPart: letters > LETTERS_MAX };
}
