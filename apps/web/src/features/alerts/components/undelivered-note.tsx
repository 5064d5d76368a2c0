import type { UndeliveredNotices } from "@sagascope/core/internal";
import { formatPlural } from "@/lib/format-number.ts";
import { Note } from "@/ui/note.tsx";

export function UndeliveredNote({
  channels,
}: {
  readonly channels: readonly UndeliveredNotices[];
}) {
  if (channels.length === 0) return null;
  return (
    <Note kind="bad" title="Notifications were not delivered.">
      {channels.map(({ channel, count, error }) => (
        <span key={channel} className="mt-1 block wrap-anywhere">
          {formatPlural(count, "notification")} to {channel}: {error}.
        </span>
      ))}
      <span className="mt-1 block">
        Once the cause is fixed, save the channel to retry, and send a test.
      </span>
    </Note>
  );
}
