import { Time } from "@/ui/time.tsx";

/** Since when a call has been pending, and its deadline. */
export function PendingTimes(props: {
  readonly since: Date | string;
  readonly until: Date | string;
}) {
  return (
    <span>
      Pending at its provider since <Time at={new Date(props.since)} show="clock" />, until{" "}
      <Time at={new Date(props.until)} show="clock" /> at the latest
    </span>
  );
}
