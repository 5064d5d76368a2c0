import type { Sql } from "../sql.ts";
import { GROUPED_SAMPLE, JOINED_SAMPLE, joinSamples, withFamily } from "./cause-sql.ts";
import {
  type LetterSearch,
  letterCondition,
  letterSums,
  matchingLetters,
  searchValues,
  tallies,
} from "./letter-condition.ts";
import { maskTexts } from "./mask-texts.ts";
import { type CauseSample, titleCauses } from "./title-causes.ts";

const TREND_HOURS = 24;
const NAMES_MAX = 5;
/** Maximum number of causes whose exact times are read. The most recently captured causes are chosen. */
const CANDIDATES_MAX = 500;

/** The dead letters of one cause that match a search. */
export interface LetterGroup {
  readonly fingerprint: string;
  readonly title: string;
  readonly reason: string;
  readonly letters: number;
  /** The number of these dead letters that are open. */
  readonly open: number;
  /** The number of these dead letters that were dead-lettered more than once. */
  readonly cameBack: number;
  /** Whether the dead letters were captured from chart states, in which case there is no envelope to replay. */
  readonly fromState: boolean;
  /** The first few names of the machines, relays and feeds that produced these dead letters. */
  readonly consumers: readonly string[];
  readonly eventTypes: readonly string[];
  readonly firstAt: Date;
  readonly lastAt: Date;
  /** Dead letters captured in each of the last 24 UTC hours, the current hour last. */
  readonly trend: readonly number[];
  readonly assignee: string | null;
  readonly notes: number;
  readonly lastNote: { readonly author: string; readonly note: string } | null;
}

const SPANS = (search: LetterSearch) => `
  SELECT c.fingerprint, ${JOINED_SAMPLE} AS sample, latest.last_seen_at AS "lastAt", first.captured_at AS "firstAt"
  FROM counted c ${joinSamples(letterCondition(search))}`;

const SPANS_OF_MATCHING = (search: LetterSearch) => `
  SELECT fingerprint, ${GROUPED_SAMPLE} AS sample, max(last_seen_at) AS "lastAt",
         min(captured_at) AS "firstAt"
  FROM (${matchingLetters(search)}) matching GROUP BY fingerprint`;

const LIST_GROUPS = (search: LetterSearch) => `
  WITH sums AS MATERIALIZED (${letterSums(search)}
  ), counted AS MATERIALIZED (
    SELECT fingerprint, sum(letters)::int AS letters, coalesce(sum(letters) FILTER (WHERE state = 'open'), 0)::int AS open,
           sum(came_back)::int AS "cameBack", bool_and(source = 'state') AS "fromState", min(reason) AS reason,
           (array_agg(DISTINCT consumer))[1:${NAMES_MAX}] AS consumers,
           (array_agg(DISTINCT event_type))[1:${NAMES_MAX}] AS "eventTypes"
    FROM sums GROUP BY fingerprint ORDER BY max(last_hour) DESC, fingerprint LIMIT ${CANDIDATES_MAX}
  )
  SELECT c.*, s.sample, s."firstAt", s."lastAt", g.assignee, n.notes, n."lastNote"
  FROM counted c JOIN (${search.subject ? SPANS_OF_MATCHING(search) : SPANS(search)}) s USING (fingerprint)
  LEFT JOIN LATERAL (
    SELECT assignee FROM sagascope.letter_group WHERE fingerprint IN ${withFamily("c.fingerprint")}
    ORDER BY assigned_at DESC LIMIT 1) g ON true
  CROSS JOIN LATERAL (
    SELECT count(*)::int AS notes, (array_agg(json_build_object('author', author, 'note', note) ORDER BY at DESC))[1] AS "lastNote"
    FROM sagascope.letter_note WHERE fingerprint IN ${withFamily("c.fingerprint")}) n
  ORDER BY s."lastAt" DESC, fingerprint LIMIT $7`;

const LIST_HOURS = (search: LetterSearch) => `
  SELECT fingerprint, sum(letters)::int AS letters,
         (extract(epoch FROM date_trunc('hour', clock_timestamp(), 'UTC') - hour) / 3600)::int AS "hoursAgo"
  FROM (${search.subject ? `SELECT *, date_trunc('hour', captured_at, 'UTC') AS hour, 1 AS letters FROM (${matchingLetters(search)}) m` : tallies(search)}) tally
  WHERE hour > clock_timestamp() - interval '${TREND_HOURS} hours' AND fingerprint = ANY ($7::text[])
  GROUP BY fingerprint, hour`;

interface HourRow {
  readonly fingerprint: string;
  /** The number of hours before the current one; 0 is the current hour. */
  readonly hoursAgo: number;
  readonly letters: number;
}

/** Group dead letters by cause, most recent first. */
export async function listLetterGroups(
  sql: Sql,
  search: LetterSearch,
  limit: number,
): Promise<readonly LetterGroup[]> {
  const values = searchValues(search);
  const groups = await sql.query<
    Omit<LetterGroup, "trend" | "title"> & { readonly sample: CauseSample }
  >("list dead-letter groups", LIST_GROUPS(search), [...values, limit]);
  if (groups.length === 0) return [];
  const fingerprints = groups.map(({ fingerprint }) => fingerprint);
  const hours = await sql.query<HourRow>("list hourly counts of groups", LIST_HOURS(search), [
    ...values,
    fingerprints,
  ]);
  const notes = await maskTexts(
    sql,
    groups.map(({ lastNote }) => ({ note: lastNote?.note })),
    "note",
  );
  return (await titleCauses(sql, groups)).map((group, at) => ({
    ...group,
    lastNote: group.lastNote && { ...group.lastNote, note: notes[at]?.note ?? "" },
    trend: trendOf(hours.filter(({ fingerprint }) => fingerprint === group.fingerprint)),
  }));
}

function trendOf(hours: readonly HourRow[]): readonly number[] {
  return Array.from({ length: TREND_HOURS }, (_zero, at) => {
    const ago = TREND_HOURS - 1 - at;
    return hours.find(({ hoursAgo }) => hoursAgo === ago)?.letters ?? 0;
  });
}
