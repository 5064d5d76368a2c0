import type { AlertStore, ClaimedNotice, NoticeOutcome } from "../../../alerts/alert-store.ts";
import { withoutPersonalData } from "../../../alerts/channel-message.ts";
import type { SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import type { Sql } from "../sql.ts";
import { openChannel } from "./channel-secrets.ts";
import { readDeployment, withDeployment } from "./deployment.ts";

const isEarlierThan = (notice: string): string =>
  `e.alert_id = ${notice}.alert_id AND e.channel_id = ${notice}.channel_id AND e.id < ${notice}.id`;

/**
 * Claims the due notifications whose predecessors have ended. The attempt is counted before sending, so a notification
 * that crashes its sender is not retried forever.
 */
const CLAIM = `
  UPDATE sagascope.alert_notice n
  SET attempts = n.attempts + 1, claimed_at = clock_timestamp(), due_at = clock_timestamp() + $2::float8 * interval '1 ms'
  WHERE n.id = ANY (ARRAY(
    SELECT id FROM sagascope.alert_notice d
    WHERE ended_at IS NULL AND due_at <= clock_timestamp() AND id <> ALL ($3::bigint[])
      AND NOT EXISTS (SELECT FROM sagascope.alert_notice e WHERE ${isEarlierThan("d")} AND e.ended_at IS NULL)
    ORDER BY due_at LIMIT $1 FOR UPDATE SKIP LOCKED))
  RETURNING n.id::text AS id, coalesce(n.public_id, n.id)::text AS "publicId", n.channel_id AS "channelId", n.attempts, n.message,
    (SELECT coalesce(json_agg(e.message ORDER BY e.id), '[]') FROM sagascope.alert_notice e
     WHERE n.kind = 'recovered' AND ${isEarlierThan("n")} AND e.attempts > 0) AS earlier`;
const FIND_CHANNELS = `
  SELECT id, settings, sealed FROM sagascope.alert_channel WHERE id = ANY ($1::text[])`;

const END = `
  UPDATE sagascope.alert_notice SET ended_at = clock_timestamp(), outcome = $2, last_error = $3 WHERE id = $1::bigint`;
const RESCHEDULE = `
  UPDATE sagascope.alert_notice SET due_at = clock_timestamp() + $2::float8 * interval '1 ms', last_error = $3
  WHERE id = $1::bigint AND ended_at IS NULL`;

const IS_STALE_TEST = "kind = 'test' AND created_at < now() - interval '2 hours'";
/** Undoes a claim, and keeps the error of any real attempt. Only a test stops waiting for a process that can send it. */
const RELEASE = `
  UPDATE sagascope.alert_notice
  SET attempts = attempts - 1, due_at = clock_timestamp(), last_error = coalesce(CASE WHEN attempts > 1 THEN last_error END, $2),
      ended_at = CASE WHEN ${IS_STALE_TEST} THEN now() END, outcome = CASE WHEN ${IS_STALE_TEST} THEN 'gave up' END
  WHERE id = $1::bigint AND ended_at IS NULL AND attempts > 0`;

type NoticeRow = Omit<ClaimedNotice, "channel" | "problem">;
type ChannelRow = Parameters<typeof openChannel>[1];

/** One process's access to the pending notifications. */
export function createNoticeQueue(
  sql: Sql,
  keys: SealKeyRing | undefined,
): Pick<AlertStore, "claimNotices" | "settleNotice"> {
  /** The notifications that this process has left to others, and until when it does not claim them. */
  const leftUntilMs = new Map<string, number>();

  async function claimNotices(limit: number, hideMs: number): Promise<readonly ClaimedNotice[]> {
    for (const [id, untilMs] of leftUntilMs) if (untilMs <= Date.now()) leftUntilMs.delete(id);
    const values = [limit, hideMs, [...leftUntilMs.keys()]];
    const notices = await sql.query<NoticeRow>("claim notifications", CLAIM, values);
    if (notices.length === 0) return [];
    const ids = notices.map(({ channelId }) => channelId);
    const channels = await sql.query<ChannelRow>("find channels", FIND_CHANNELS, [ids]);
    const deployment = await readDeployment(sql);
    return notices.map((notice) => {
      const row = channels.find(({ id }) => id === notice.channelId);
      const { channel, problem } = row === undefined ? {} : openChannel(keys, row);
      // The channel may have been edited since the notification was stored.
      const message = channel ? withoutPersonalData(notice.message, channel) : notice.message;
      return { ...notice, message: withDeployment(message, deployment), channel, problem };
    });
  }

  async function settleNotice(id: string, outcome: NoticeOutcome): Promise<void> {
    if (outcome.kind !== "again") {
      const error = outcome.kind === "sent" ? null : outcome.error;
      await sql.query("finish notification", END, [id, outcome.kind, error]);
    } else if (outcome.isLeftToOthers) {
      leftUntilMs.set(id, Date.now() + outcome.delayMs);
      await sql.query("release notification", RELEASE, [id, outcome.error]);
    } else {
      await sql.query("postpone notification", RESCHEDULE, [id, outcome.delayMs, outcome.error]);
    }
  }

  return { claimNotices, settleNotice };
}
