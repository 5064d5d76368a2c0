import type { QuietOrders } from "@sagascope/core/internal";
import {
  candidatesText,
  newAddressesText,
  packageIn,
  pauseText,
  UNCONFIRMED_TEXT,
  usualText,
  withoutPackage,
  withTied,
} from "@sagascope/core/internal/words";
import { useState } from "react";
import { formatAge } from "@/lib/format-duration.ts";
import { formatCount } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { IconButton } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Chip } from "@/ui/chip.tsx";
import { Link } from "@/ui/link.tsx";
import { Time } from "@/ui/time.tsx";
import { ResolveOrders } from "./resolve-orders.tsx";

const ORDERS_SHOWN = 5;

export function countQuiet({ groups }: Pick<QuietOrders, "groups">): number {
  return groups.reduce((sum, { count }) => sum + count, 0);
}

/** The observed orders that have waited much longer than similar ones did, by their last event. */
export function QuietCard(props: {
  readonly quiet: QuietOrders;
  /** The key of an incident. While it has orders, the card lists only those. */
  readonly stallKey: string | undefined;
  readonly onClose: () => void;
}) {
  const { groups, possible, newAddresses, at } = withoutPackage(
    props.quiet,
    packageIn(props.quiet),
  );
  const all = [...groups, ...possible];
  const ofStall = (key: string | undefined) =>
    all.filter(({ stall }) => stall && stall.key === key);
  const own = ofStall(props.stallKey);
  const notes = [
    pauseText(props.quiet) ?? (all.length === 0 && emptyText(props.quiet)),
    newAddressesText(newAddresses),
  ];
  return (
    <Card label="Quiet orders" className="flex-none">
      <CardHeader
        title="Quiet orders"
        sub={
          own.length > 0
            ? `${formatCount(countQuiet({ groups: own }))} in this incident`
            : "by last event"
        }
      >
        <IconButton glyph="x" label="Close quiet orders" onClick={props.onClose} />
      </CardHeader>
      {(own.length > 0 ? own : all).map((group) => (
        <Group
          key={group.orders[0]?.subject}
          {...group}
          stallCount={countQuiet({ groups: ofStall(group.stall?.key) })}
        />
      ))}
      <div className="grid gap-1 px-3.5 py-2.5 text-12 text-ink-2 wrap-anywhere">
        {notes.map((note) => note && <p key={note}>{note}</p>)}
        {pauseText(props.quiet) === undefined && (
          <p className="text-ink-3">
            Checked the open orders of the last four weeks at <Time at={at} show="clock" />.
          </p>
        )}
      </div>
    </Card>
  );
}

function emptyText({ hasOrders, hasVerdicts }: QuietOrders): string {
  if (!hasOrders) return "No order has been observed.";
  return hasVerdicts
    ? "No quiet order was found."
    : "Too few orders have been observed to tell what usually follows.";
}

function Group(props: QuietOrders["groups"][number] & { readonly stallCount: number }) {
  const { count, usually, receivers, orders, stall, stallCount } = props;
  const [showsAll, setShowsAll] = useState(false);
  const shown = showsAll ? orders : orders.slice(0, ORDERS_SHOWN);
  const events = withTied(usually.after);
  const service = events.length === 1 && usually.after.service;
  const isQuiet = usually.verdict === "quiet" && !usually.isUnconfirmed;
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
          <Chip>
            {formatCount(count)} {stall?.isInQueue ? "waiting" : "possibly quiet"}
          </Chip>
        )}
      </h3>
      {receivers.length > 0 && (
        <p className="wrap-anywhere">
          {receivers.length > 1 ? "The cause may be" : "Sent to"} {candidatesText(receivers)}.
        </p>
      )}
      <p className="text-ink-2 wrap-anywhere">
        {usualText(usually)} {usually.isUnconfirmed && UNCONFIRMED_TEXT}
      </p>
      {stall?.isOvertaken && orders[0] && (
        <ResolveOrders subject={orders[0].subject} count={stallCount} />
      )}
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
