import {
  type SendFacts,
  type SendStatus,
  sendStatusOf,
} from "../../../dead-letters/send-status.ts";
import type { Sql } from "../sql.ts";
import { listInputs } from "../workers/list-inputs.ts";

const CAUGHT_UP = `SELECT project, name, caught_up_at AS "caughtUpAt", clock_timestamp() AS now FROM sagascope.letter_source`;

/**
 * A condition on `dead_letter l`: it was resolved as covered by the replay of another dead letter with the same
 * message, and that replay has failed. Only the dead letter that was actually sent reopens in that case.
 */
export const COVERING_REPLAY_FAILED = `(l.resolution = 'covered' AND EXISTS (
  SELECT FROM sagascope.dead_letter r
  WHERE r.message_key = l.message_key AND r.source = 'external' AND r.project = l.project AND r.id <> l.id
    AND (r.occurrences > r.sent_occurrence AND r.resolved_at IS NULL OR r.occurrences > 1 AND r.last_seen_at > l.sent_at)))`;

/** An expression on `operator_command c`: 1 if it sent a message to a destination that had no consumer, else 0. */
export const WITHOUT_CONSUMER = `((c.result -> 'delivery' ->> 'consumers' = '0') IS TRUE)::int`;

/**
 * Lists when imported dead letters were sent. It falls back to `resolved_at`, because an earlier release recorded a
 * replay only as the resolution.
 */
const SENDS = `
  SELECT id, project, consumer, coalesce(sent_at, resolved_at) AS "sentAt",
         (occurrences > sent_occurrence OR ${COVERING_REPLAY_FAILED}) IS TRUE AS "hasFailedAgain",
         coalesce((SELECT ${WITHOUT_CONSUMER} FROM sagascope.operator_command c WHERE c.id = l.sent_command_id), 0) AS "withoutConsumer"
  FROM sagascope.dead_letter l WHERE id = ANY ($1::text[]) AND (sent_at IS NOT NULL OR resolution = 'replayed')`;

/** A replay, with the names of its sources. */
export interface Send extends Omit<SendFacts, "sources" | "now"> {
  readonly project: string;
  readonly sources: readonly string[];
}

/**
 * Read the status of all sources once.
 *
 * @returns a function that derives a replay's status from it
 */
export async function readSendJudge(sql: Sql): Promise<(send: Send) => SendStatus> {
  type Row = { project: string; name: string; caughtUpAt: Date | null; now: Date };
  const rows = await sql.query<Row>("list when sources caught up", CAUGHT_UP);
  const inputs = (await listInputs(sql)).filter(({ kind }) => kind === "source");
  return ({ project, sources, ...send }) =>
    sendStatusOf({
      ...send,
      now: rows[0]?.now ?? send.sentAt,
      sources: sources.map((name) => {
        const isIt = (one: { project: string; name: string }) =>
          one.project === project && one.name === name;
        return {
          name,
          state: inputs.find(isIt)?.state,
          caughtUpAt: rows.find(isIt)?.caughtUpAt ?? null,
        };
      }),
    });
}

/** The dead letters, with `replay` on each imported one that was sent. */
export async function withSendStatus<
  Letter extends { readonly id: string; readonly source: string },
>(
  sql: Sql,
  letters: readonly Letter[],
): Promise<readonly (Letter & { readonly replay?: SendStatus })[]> {
  const ids = letters.filter(({ source }) => source === "external").map(({ id }) => id);
  if (ids.length === 0) return letters;
  // Read the sources' status before the dead letters, so that the dead letters include everything that the sources had
  // imported by then.
  const judge = await readSendJudge(sql);
  type Row = Omit<Send, "sources"> & { readonly id: string; readonly consumer: string };
  const sends = await sql.query<Row>("list sent dead letters", SENDS, [ids]);
  const byId = new Map(
    sends.map((send) => [send.id, judge({ ...send, sources: [send.consumer] })]),
  );
  return letters.map((letter) =>
    byId.has(letter.id) ? { ...letter, replay: byId.get(letter.id) } : letter,
  );
}
