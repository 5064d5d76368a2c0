import { cx } from "@/lib/cx.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { Link } from "@/ui/link.tsx";
import { Time } from "@/ui/time.tsx";
import {
  type Alert,
  alertSubjectPath,
  formatNoticeStatus,
  isFailing,
  signalLabel,
} from "../alert-format.ts";

export function AlertsCard(props: {
  readonly title: string;
  readonly alerts: readonly Alert[];
  readonly leftOut: number;
  readonly empty: string;
  readonly checkedAt?: Date;
  /** Whether enabled rules are being evaluated. If not, an empty list is not shown as good news. */
  readonly isMonitored: boolean;
}) {
  const { title, alerts, leftOut, empty, checkedAt } = props;
  return (
    <Card label={title} className="flex flex-col">
      <CardHeader
        title={title}
        sub={alerts.length > 0 ? `${alerts.length + leftOut}` : undefined}
      />
      {alerts.length === 0 ? (
        <EmptyState
          title={empty}
          checkedAt={props.isMonitored ? checkedAt : undefined}
          because={props.isMonitored ? "empty" : "none"}
          className="min-h-28"
        />
      ) : (
        <ul>
          {alerts.map((alert) => (
            <AlertRow key={alert.id} alert={alert} />
          ))}
        </ul>
      )}
      {leftOut > 0 && (
        <p className="border-t border-line px-3.5 py-2 text-12 text-ink-3">
          {formatPlural(leftOut, "more active alert")} not shown.
        </p>
      )}
    </Card>
  );
}

function AlertRow({ alert }: { readonly alert: Alert }) {
  const { summary, signal, rule, raisedAt, recoveredAt, silentSince, notices } = alert;
  const isOver = recoveredAt !== undefined;
  // An alert about dead letters falls silent as they age, but does not recover while they are open.
  const isRecovering = silentSince !== undefined && signal !== "new-letter";
  return (
    <li className="flex min-h-11 flex-wrap items-center gap-x-3 gap-y-1 border-line px-3.5 py-2 not-last:border-b">
      <Glyph
        name={isOver ? "st-done" : "alert"}
        className={isOver ? "text-green" : "text-red"}
        label={isOver ? "resolved" : "active"}
      />
      <div className="min-w-0 flex-[1_1_16rem]">
        <Link href={alertSubjectPath(alert)} className="font-strong wrap-anywhere hover:underline">
          {summary}
        </Link>
        <div className="text-12 text-ink-3">
          {rule === signalLabel(signal) ? rule : `${signalLabel(signal)}, rule ${rule}`}
        </div>
      </div>
      <ul className="max-w-90 text-12">
        {notices.map((notice) => (
          <li
            key={notice.id}
            className={cx("truncate", isFailing(notice) ? "text-red" : "text-ink-2")}
            title={formatNoticeStatus(notice)}
          >
            {formatNoticeStatus(notice)}
          </li>
        ))}
        {notices.length === 0 && (
          <li className="text-ink-3">no notification: the rule has no channel</li>
        )}
      </ul>
      <span className="ml-auto w-40 text-right text-12 text-ink-3">
        {isOver ? (
          <>
            <Time at={raisedAt} />, for {formatDuration(recoveredAt.getTime() - raisedAt.getTime())}
          </>
        ) : (
          <>
            {isRecovering ? "recovering, raised" : "raised"} <Time at={raisedAt} show="age" />
          </>
        )}
      </span>
    </li>
  );
}
