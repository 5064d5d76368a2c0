import type { LetterStanding } from "../../../dead-letters/advise.ts";
import { type CauseGroup, NAMED_CAUSES_MAX } from "../../../operations/failures/fold-causes.ts";
import type { Finding, ShareRead } from "../../../operations/incidents/incident.ts";
import { titleOf } from "../../../operations/incidents/incident-title.ts";
import { COMPENSATION_PREFIX } from "../../../sagas/saga-names.ts";
import { hasCause, LETTER_SCOPE } from "../dead-letters/cause-sql.ts";
import { type DescribedLetter, describeLetters } from "../dead-letters/describe-letters.ts";
import { readStandings } from "../dead-letters/read-standings.ts";
import type { Sql } from "../sql.ts";
import { countLetterGroups, type LetterCause, type Sampled } from "./count-letter-groups.ts";

const GROUPS_MAX = 100;
/** The most dead letters that a search without an index of its own reads. */
const SCAN_MAX = 100;
/** How many dead-lettered envelopes per cause are sampled to determine the cause's standing. */
const EVENTS_MAX = 50;
/** The largest group for which `earlierEvents` is computed. At most `EVENTS_MAX` dead letters are compared across all groups. */
const COMPARED_MAX = 5;
const CLOSEST_FIRST: readonly LetterStanding["kind"][] = ["ready", "later", "missing", "past"];

/** `CASE` hides conditions that the planner would take for selective. It would then sort the whole cause instead of reading one row. */
const members = (order: string, limit: number | string): string => `
  SELECT id, captured_at, errors FROM sagascope.dead_letter
  WHERE fingerprint = c.fingerprint AND resolved_at IS NULL
    AND CASE WHEN consumer = c.machine AND reason = c.reason THEN ${LETTER_SCOPE} = c.scope END
  ORDER BY captured_at ${order} LIMIT ${limit}`;

/**
 * The newest and the oldest dead letter of each cause, and a recent one whose call may have taken effect.
 * With a constant limit above the average size of a cause, the planner would sort a large cause too.
 */
const SAMPLE = `
  SELECT s.* FROM unnest($1::text[], $2::text[], $3::text[], $4::text[]) WITH ORDINALITY AS c (fingerprint, machine, reason, scope, n),
  LATERAL (
    SELECT coalesce(json_agg(id), '[]') AS ids, coalesce(json_agg(captured_at), '[]') AS times,
           ARRAY(SELECT id FROM (${members("DESC", `(SELECT CASE WHEN c.scope = 'envelope:' THEN ${EVENTS_MAX} ELSE 0 END)`)}) events) AS "recentIds" FROM (
      (${members("DESC", 1)}) UNION ALL (${members("ASC", 1)}) UNION ALL
      (SELECT * FROM (${members("DESC", `(SELECT ${SCAN_MAX})`)}) recent
       WHERE c.reason = 'paused' AND errors::jsonb @> '[{"outcomeUnknown":true}]' LIMIT 1)) found) s
  ORDER BY c.n`;

/** When a fold's first and last dead letter were captured, unless many others of its machine come before them. */
const FOLD_TIMES = `SELECT to_json(captured_at) AS at FROM (${["ASC", "DESC"]
  .map(
    (order) => `(
  SELECT captured_at FROM (
    SELECT * FROM sagascope.dead_letter WHERE consumer = $1 AND resolved_at IS NULL ORDER BY captured_at ${order} LIMIT ${SCAN_MAX}) l
  WHERE reason = $2 AND ${hasCause("$3")} LIMIT 1)`,
  )
  .join(" UNION ALL ")}) ends`;

/** The groups of open dead letters. Counts and evidence cover every member, and texts come from a few of each cause. */
export async function findLetterGroups(
  sql: Sql,
  share: ShareRead,
  groupsMax: number = GROUPS_MAX,
): Promise<{ readonly findings: readonly Finding[]; readonly unlisted: number }> {
  const all = await countLetterGroups(sql, share);
  const isPaused = ({ causes }: (typeof all)[number]): number =>
    Number(causes[0]?.reason === "paused");
  const groups = all
    .sort((one, other) => isPaused(other) - isPaused(one) || other.count - one.count)
    .filter(({ causes }, at) => at < groupsMax || causes.some(mayBeHarmful));
  const named = groups.flatMap(({ causes }) => causes.slice(0, NAMED_CAUSES_MAX));
  const unsampled = named.filter(({ sampled }) => sampled === undefined);
  const columns = (["fingerprint", "machine", "reason", "scope"] as const).map((name) =>
    unsampled.map((cause) => cause[name]),
  );
  const samples = await sql.query<Sampled>("sample open dead letters", SAMPLE, columns);
  const sampleOf = (cause: LetterCause): Sampled =>
    cause.sampled ?? samples[unsampled.indexOf(cause)] ?? { ids: [], times: [] };
  const letters = await describeLetters(
    sql,
    named.flatMap((cause) => sampleOf(cause).ids),
  );
  const lettersOf = (cause: LetterCause): DescribedLetter[] =>
    sampleOf(cause).ids.flatMap((id) => letters.find((one) => one.id === id) ?? []);
  const idsOf = (cause: LetterCause) => sampleOf(cause).ids.concat(sampleOf(cause).recentIds ?? []);
  const small = groups.flatMap(({ count, causes }) => (count <= COMPARED_MAX ? causes : []));
  const compared = [...new Set(small.flatMap(idsOf))].slice(0, EVENTS_MAX);
  const standings = await readStandings(sql, named.flatMap(idsOf), compared);
  const findings: Finding[] = [];
  for (const group of groups) {
    const { machine, reason, sampled } = group.causes[0] ?? {};
    const ends =
      group.isFold && !sampled
        ? await sql.query<{ at: string }>("read times of a fold", FOLD_TIMES, [
            machine,
            reason,
            group.id,
          ])
        : [];
    const times = [
      ...ends.map(({ at }) => at),
      ...group.causes.flatMap((one) => sampleOf(one).times),
    ];
    findings.push(
      ...findingOf(
        group,
        lettersOf,
        [...new Set(group.causes.flatMap(idsOf))].flatMap((id) => standings.get(id) ?? []),
        times.map(Date.parse).sort((a, b) => a - b),
      ),
    );
  }
  return { findings, unlisted: all.length - groups.length };
}

/** Whether it is an unknown outcome, or may be a failed compensation. Its group is then listed beyond the limit. */
function mayBeHarmful({ reason, type }: LetterCause): boolean {
  return (
    reason === "unknown_outcome" ||
    reason === "dead_letter_state" ||
    type?.includes(COMPENSATION_PREFIX) === true
  );
}

/** Empty if the group's dead letters have been resolved meanwhile. */
function findingOf(
  { id: cause, count, causes, isFold }: CauseGroup<LetterCause>,
  lettersOf: (cause: LetterCause) => DescribedLetter[],
  standings: readonly LetterStanding[],
  timesMs: readonly number[],
): Finding[] {
  const named = causes.slice(0, NAMED_CAUSES_MAX).filter((one) => lettersOf(one).length > 0);
  const samples = named.flatMap(lettersOf);
  if (causes[0] === undefined || samples[0] === undefined) return [];
  const { machine, reason, type, scope, project, evidence } = causes[0];
  const { consumer, source, name, step, isMachineCall } = samples[0];
  const lookup = evidence === "not_found" ? "found-nothing" : "open";
  const [standing] = CLOSEST_FIRST.flatMap((kind) => standings.filter((one) => one.kind === kind));
  const isUnchecked = standing?.kind === "past" && standings.length < count;
  const isAlike = standings.every((one) => one.earlierEvents === standing?.earlierEvents);
  const earlierEvents = (isAlike && !isUnchecked && standing?.earlierEvents) || "mixed";
  const listed = named.map((one) => ({
    fingerprint: one.fingerprint,
    count: one.count,
    error: titleOf(lettersOf(one)),
  }));
  // One cause of a relay, a feed or a source may cover many event types, and so may a fold of messages.
  const hasName = type !== null || (!isFold && (source === "envelope" || source === "timer"));
  return [
    {
      ...{ consumer, name: hasName ? name : "", samples, isUrgent: true },
      isCompensation: step?.isCompensation ?? false,
      firstAt: new Date(timesMs[0] ?? 0),
      lastAt: new Date(timesMs.at(-1) ?? 0),
      part: {
        ...{
          kind: "letters",
          count,
          project,
          work: { consumer, source, reason, name, step, isMachineCall },
        },
        id: [project, machine, isFold ? "fold" : cause, reason, scope, evidence].join(" "),
        filter: { machine, cause, reason, type: type ?? undefined, evidence },
        fold: isFold ? { causeCount: causes.length, causes: listed } : undefined,
        standing:
          standing?.kind === "past" && source === "envelope"
            ? { ...standing, earlierEvents }
            : standing && {
                ...standing,
                earlierEvents: isAlike ? standing.earlierEvents : undefined,
              },
        mayDiffer: isUnchecked || standings.some(({ kind }) => kind !== standing?.kind),
        isInDoubt: samples.some(({ isInDoubt }) => isInDoubt),
        hasSucceeded: evidence === "applied" || undefined,
        lookup: samples.some(({ canBeAsked }) => canBeAsked) ? lookup : undefined,
      },
    },
  ];
}
