import { expect, it } from "vitest";
import { type SourceWatch, sendStatusOf } from "./send-status.ts";

const at = (seconds: number) => new Date(1_800_000_000_000 + seconds * 1_000);

it.each<[string, SourceWatch["state"], number, string, string | null]>([
  ["the source was drained after the wait", "reading", 119, "Not seen again in 1 min", null],
  ["the source is behind", "reading", 40, "Sent", "source 'billing' is behind"],
  ["the source is paused", "paused", 119, "Sent", "source 'billing' is paused"],
  ["no worker imports it", "no-worker", 119, "Sent", "source 'billing' has no worker"],
  ["the broker is unreachable", "failing", 119, "Sent", "source 'billing' cannot be read"],
  ["the source was removed", undefined, 119, "Sent", "source 'billing' is no longer declared"],
])(
  "sendStatusOf reports whether a replayed message has stayed out of the dead-letter queue for long enough when %s",
  (_what, state, caughtUp, label, unwatched) => {
    const facts = {
      sentAt: at(0),
      now: at(120),
      sources: [{ name: "billing", state, caughtUpAt: at(caughtUp) }],
    };

    expect(sendStatusOf({ ...facts, hasFailedAgain: false })).toMatchObject({ label, unwatched });
    expect(sendStatusOf({ ...facts, hasFailedAgain: false, waitMs: 120_000 }).state).toBe("sent");
    expect(sendStatusOf({ ...facts, hasFailedAgain: true }).state).toBe("failed-again");
  },
);
