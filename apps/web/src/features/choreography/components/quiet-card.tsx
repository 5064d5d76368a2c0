import type { QuietOrders } from "@sagascope/core/internal";
import { intakeBehindText, usualText, withTied } from "@sagascope/core/internal/words";
import { useState } from "react";
import { formatAge } from "@/lib/format-duration.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { IconButton } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Chip } from "@/ui/chip.tsx";
import { Link } from "@/ui/link.tsx";
import { Time } from "@/ui/time.tsx";

const ORDERS_SHOWN = 5;

export function countQuiet({ groups }: QuietOrders): number {
  return groups.reduce((sum, { count }) => sum + count, 0);
}

/** The observed orders that have waited much longer than similar ones did, by their last event. */
export function QuietCard(props: { readonly quiet: QuietOrders; readonly onClose: () => void }) {
  const { groups, possible, judged, tooFew, at, since, intakeBehind } = props.quiet;
  return (
    <Card label="Quiet orders" className="flex-none">
      <CardHeader title="Quiet orders" sub="by last event">
        <IconButton glyph="x" label="Close quiet orders" onClick={props.onClose} />
      </CardHeader>
      {groups.map((group) => (
        <Group key={group.orders[0]?.subject} {...group} />
      ))}
      {possible.map((group) => (
        <Group key={group.orders[0]?.subject} {...group} />
      ))}
      <div className="grid gap-1 px-3.5 py-2.5 text-12 text-ink-2 wrap-anywhere">
        {intakeBehind !== undefined && <p>{intakeBehindText(intakeBehind)}</p>}
        {intakeBehind === undefined && judged === 0 && <p>No recent order has been observed.</p>}
        {groups.length + possible.length === 0 && judged > tooFew && (
          <p>No quiet order was found.</p>
        )}
        {tooFew > 0 && judged === tooFew && (
          <p>Too few orders have been observed to tell what usually follows.</p>
        )}
        {at && (
          <p className="text-ink-3">
            Checked {formatPlural(judged, "order")} at <Time at={at} show="clock" />.{" "}
            {since && (
              <>
                Orders without an event stored since <Time at={since} /> are left out.
              </>
            )}
          </p>
        )}
      </div>
    </Card>
  );
}

function Group({ count, usually, orders }: QuietOrders["groups"][number]) {
  const [showsAll, setShowsAll] = useState(false);
  const shown = showsAll ? orders : orders.slice(0, ORDERS_SHOWN);
  const events = withTied(usually.after);
  const service = events.length === 1 && usually.after.service;
  const isQuiet = usually.verdict === "quiet";
  return (
    <div className="grid grid-cols-1 gap-1 border-b border-line px-3.5 py-2.5 text-12">
      <h3 className="flex items-start justify-between gap-2 wrap-anywhere">
        <span>
          <span className="mono font-strong">{events.map(({ event }) => event).join(" and ")}</span>
          {service && ` from ${service}`}
        </span>
        {isQuiet ? (
          <Chip tone="amber">{formatCount(count)}</Chip>
        ) : (
          <Chip>{formatCount(count)} possibly quiet</Chip>
        )}
      </h3>
      <p className="text-ink-2 wrap-anywhere">{usualText({ ...usually, others: undefined })}</p>
      <ul>
        {shown.map(({ subject, waitedMs }) => (
          <li key={subject} className="flex min-h-6 items-center justify-between gap-2">
            <Link
              href={paths.choreography({ subject })}
              className="link mono min-w-0 wrap-anywhere"
            >
              {subject}
            </Link>
            <span className="flex-none text-ink-3">{formatAge(waitedMs)}</span>
          </li>
        ))}
      </ul>
      {shown.length < orders.length ? (
        <button
          type="button"
          className="link min-h-6 justify-self-start"
          onClick={() => setShowsAll(true)}
        >
          Show {formatCount(orders.length - shown.length)} more
        </button>
      ) : (
        count > orders.length && (
          <p className="text-ink-3">and {formatCount(count - orders.length)} more</p>
        )
      )}
    </div>
  );
}
