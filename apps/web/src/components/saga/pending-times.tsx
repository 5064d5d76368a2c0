import type { LastLookup } from "@sagascope/core/internal";
import { lastLookupText } from "@sagascope/core/internal/words";
import { cx } from "@/lib/cx.ts";
import { Time } from "@/ui/time.tsx";

/** Since when a call has been pending, its deadline and its last lookup. */
export function PendingTimes(props: {
  readonly since: Date | string;
  readonly until: Date | string;
  /** Set if the call has no deadline. */
  readonly isFollowed?: boolean | undefined;
  readonly lastLookup?: LastLookup | undefined;
}) {
  const { lastLookup: last } = props;
  return (
    <span>
      Pending at its provider since <Time at={new Date(props.since)} show="clock" />, until{" "}
      {props.isFollowed ? (
        "the provider decides or you terminate the saga that made the call"
      ) : (
        <>
          <Time at={new Date(props.until)} show="clock" /> at the latest
        </>
      )}{" "}
      {last && (
        <span className={cx("block wrap-anywhere", last.misses && "text-red")}>
          The last lookup, at <Time at={new Date(last.at)} show="clock" />, {lastLookupText(last)}
        </span>
      )}
    </span>
  );
}
