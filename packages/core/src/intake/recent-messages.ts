import type { RecentMessages } from "../ports/intake-store.ts";

/** How long a channel's messages are kept once another has taken over. A half-open connection holds its messages back for a while. */
const REPLACED_CHANNEL_MS = 30 * 60 * 1000;

/** One delivery of a message whose event may have got a new id. */
export interface Sighting {
  readonly digest: string;
  readonly eventId: string;
  readonly isRedelivery: boolean;
  /** Undefined if the broker has no channels; all its deliveries then share one list. */
  readonly channelId: string | undefined;
  /** How many of the channel's messages can be unacknowledged. */
  readonly prefetch: number;
}

export type Verdict =
  | { readonly kind: "new" }
  /** It was stored under the same event id. */
  | { readonly kind: "stored" }
  /** It is the stored event `eventId` again, or another message with equal content. */
  | { readonly kind: "suspect"; readonly eventId: string };

/**
 * Judge deliveries by the last `prefetch` messages that were stored from each channel, which include all whose
 * acknowledgement may be lost. A channel never redelivers what it has acknowledged, and one stored message explains only
 * one redelivery.
 */
export function judgeSightings(
  stored: RecentMessages | undefined,
  sightings: readonly Sighting[],
  nowMs: number,
): { readonly recent: RecentMessages; readonly verdicts: readonly Verdict[] } {
  const channels = new Map(
    Object.entries(stored ?? {}).map(([id, { messages, replacedAtMs = nowMs }]) => [
      id,
      { messages: [...messages], replacedAtMs: replacedAtMs as number | undefined },
    ]),
  );
  const takeEqual = ({ digest, eventId, channelId }: Sighting): Verdict => {
    const equal = [...channels].flatMap(([id, { messages }]) =>
      messages.flatMap((message) => (message[0] === digest ? [{ id, messages, message }] : [])),
    );
    const found =
      equal.find(({ message }) => message[1] === eventId) ??
      equal.find(({ id }) => id !== channelId);
    if (found === undefined) return { kind: "new" };
    const { messages, message } = found;
    messages.splice(messages.indexOf(message), 1);
    return message[1] === eventId ? { kind: "stored" } : { kind: "suspect", eventId: message[1] };
  };
  const verdicts = sightings.map((sighting): Verdict => {
    const { digest, eventId, channelId = "", prefetch } = sighting;
    const verdict: Verdict = sighting.isRedelivery ? takeEqual(sighting) : { kind: "new" };
    const messages = [...(channels.get(channelId)?.messages ?? []), [digest, eventId] as const];
    channels.set(channelId, { messages: messages.slice(-prefetch), replacedAtMs: undefined });
    return verdict;
  });
  const kept = [...channels].filter(
    ([, { messages, replacedAtMs = nowMs }]) =>
      messages.length > 0 && nowMs - replacedAtMs < REPLACED_CHANNEL_MS,
  );
  return { recent: Object.fromEntries(kept), verdicts };
}
