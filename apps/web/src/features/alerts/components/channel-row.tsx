import { useQuery } from "@tanstack/react-query";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";
import { Chip } from "@/ui/chip.tsx";
import { type Channel, formatNoticeStatus, isFailing } from "../alert-format.ts";

const POLL_INTERVAL_MS = 1_000;

export function ChannelRow(props: {
  readonly channel: Channel;
  readonly onEdit: (channel: Channel) => void;
}) {
  const { channel, onEdit } = props;
  const trpc = useTRPC();
  const test = useMutation(trpc.alerts.testChannel.mutationOptions());
  const notice = useQuery(
    trpc.alerts.notice.queryOptions(
      { id: test.data?.noticeId ?? "0" },
      {
        enabled: test.data !== undefined,
        refetchInterval: (query) => (query.state.data?.endedAt ? false : POLL_INTERVAL_MS),
      },
    ),
  );
  return (
    <li className="flex min-h-12 flex-wrap items-center gap-3 border-line px-3.5 py-2 not-last:border-b">
      <div className="min-w-0 flex-1">
        <b className="font-strong">{channel.name}</b> <Chip>{channel.kind}</Chip>{" "}
        <span className="text-12 text-ink-2">{describeFilter(channel)}</span>
        <div className="mono truncate text-12 text-ink-3">{describeDestination(channel)}</div>
        {channel.problem !== undefined && (
          <div className="text-12 text-red">The console cannot send to it: {channel.problem}.</div>
        )}
      </div>
      <span role="status" className="max-w-90 text-12 text-ink-2">
        {test.isError && <span className="text-red">{messageOf(test.error)}</span>}
        {notice.data && (
          <span className={isFailing(notice.data) ? "text-red" : undefined}>
            {formatNoticeStatus(notice.data)}
          </span>
        )}
      </span>
      <Button size="sm" disabled={test.isPending} onClick={() => test.mutate({ id: channel.id })}>
        Send a test
      </Button>
      <Button
        size="sm"
        onClick={() => onEdit(channel)}
        aria-label={`Change channel ${channel.name}`}
      >
        Change
      </Button>
    </li>
  );
}

function describeDestination({ kind, settings }: Channel): string {
  if (kind === "webhook") return String(settings.url);
  if (kind === "pagerduty") return String(settings.url ?? "events.pagerduty.com");
  if (kind === "slack") return "its address is a secret";
  return `${String(settings.host)}:${String(settings.port)} to ${String(settings.to)}`;
}

function describeFilter({ settings: { minSeverity, omitsErrors } }: Channel): string {
  return [
    minSeverity === "error" && "errors and critical",
    minSeverity === "critical" && "only critical",
    omitsErrors === true && "omits error messages",
  ]
    .filter(Boolean)
    .join(", ");
}
