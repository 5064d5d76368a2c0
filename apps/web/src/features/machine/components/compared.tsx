import type { ReactNode } from "react";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatCount } from "@/lib/format-number.ts";
import { Link } from "@/ui/link.tsx";
import { type CountFilter, hrefOfCount, type Period, type ReportScope } from "../report.ts";

/** A figure for the chosen period, followed by the previous period's in brackets. */
function Compared(props: { readonly render: (period: Period) => ReactNode }) {
  return (
    <span className="whitespace-nowrap">
      {props.render("current")}{" "}
      <span title="Previous period" className="text-11 font-normal text-ink-3">
        <span className="sr-only">previous period </span>({props.render("previous")})
      </span>
    </span>
  );
}

/** Each count links to its instances. */
export function ComparedCount(props: {
  readonly scope: ReportScope;
  readonly counts: Readonly<Record<Period, number>> | undefined;
  readonly filter: CountFilter;
}) {
  const render = (period: Period): ReactNode => {
    const count = props.counts?.[period] ?? 0;
    if (count === 0) return 0;
    return (
      <Link
        href={hrefOfCount(props.scope, period, props.filter)}
        className="underline decoration-line-control underline-offset-2"
      >
        {formatCount(count)}
      </Link>
    );
  };
  return <Compared render={render} />;
}

export function ComparedDuration(props: { readonly msOf: (period: Period) => number | undefined }) {
  if (props.msOf("current") === undefined && props.msOf("previous") === undefined) return "–";
  const render = (period: Period): string => {
    const ms = props.msOf(period);
    return ms === undefined ? "–" : formatDuration(ms);
  };
  return <Compared render={render} />;
}
