/**
 * Finds messages that a stream removed before a consumer got them. JetStream skips those silently, but the consumer's
 * stream sequence then rises by more than its number of deliveries. It also does so for messages outside the consumer's
 * filter, for those that a newer message of their subject replaced, and for those that a work queue or an interest stream
 * dropped before the consumer existed. Nothing distinguishes these afterwards, so only a gap at the start of a stream
 * with the retention `limits` counts, and only if the consumer takes all of its subjects.
 */
import type { ConsumerConfig, ConsumerInfo, StreamConfig, StreamInfo } from "@nats-io/jetstream";
import type { Inflow } from "../broker-driver.ts";
import { isDenied } from "./nats-errors.ts";

/** How long a stream whose gaps prove nothing is not asked again. A filtered consumer has a gap at most messages. */
const RECHECK_MS = 60_000;

type Position = Pick<ConsumerInfo["delivered"], "stream_seq" | "consumer_seq">;

export interface ExpiryWatch {
  /**
   * Note a consumer's position, and report a loss since the previous one. Never rejects.
   *
   * @param position - that of a message's first delivery; by default the one in `state`
   */
  note(state: ConsumerInfo, position?: Position): Promise<void>;
}

export function createExpiryWatch(
  streamInfo: () => Promise<StreamInfo>,
  onExpired: Inflow["expired"],
): ExpiryWatch {
  let last: (Position & { readonly created: string }) | undefined;
  let recheckAtMs = 0;

  const check = async ({ config }: ConsumerInfo, from: Position, to: Position): Promise<void> => {
    const skipped = to.stream_seq - from.stream_seq - (to.consumer_seq - from.consumer_seq);
    if (skipped <= 0 || performance.now() < recheckAtMs) return;
    if (from.consumer_seq === 0 && config.deliver_policy !== "all") return;
    const stream = await streamInfo().catch((error: unknown) => {
      if (!isDenied(error)) throw error;
      return undefined;
    });
    if (stream === undefined || !takesEverything(config, stream.config)) {
      recheckAtMs = performance.now() + RECHECK_MS;
      return;
    }
    const end = Math.min(stream.state.first_seq - 1, to.stream_seq);
    const messages = Math.min(skipped, end - from.stream_seq);
    if (messages <= 0) return;
    const where = `stream ${stream.config.name}, after sequence ${from.stream_seq}`;
    onExpired?.({ messages, where, isFoundByAll: true });
  };

  return {
    async note(state, position = state.delivered) {
      const from = last?.created === state.created ? last : position;
      if (position.stream_seq < from.stream_seq) return;
      try {
        await check(state, from, position);
        last = { ...position, created: state.created };
      } catch {
        // The previous position is kept, so the next call checks the same gap.
      }
    },
  };
}

function takesEverything(consumer: ConsumerConfig, stream: StreamConfig): boolean {
  if (stream.retention !== "limits" || consumer.deliver_policy === "last_per_subject") return false;
  const filters = consumer.filter_subjects ?? [consumer.filter_subject || ">"];
  if (filters.includes(">")) return true;
  if (stream.mirror || stream.sources?.length || stream.subject_transform) return false;
  return (stream.subjects ?? []).every((subject) => filters.some((one) => covers(one, subject)));
}

/** Whether `filter` matches every subject that `pattern` does. */
function covers(filter: string, pattern: string): boolean {
  const [wanted, tokens] = [filter.split("."), pattern.split(".")];
  for (const [at, token] of tokens.entries()) {
    if (wanted[at] === ">") return true;
    if (token === ">" || (wanted[at] !== "*" && wanted[at] !== token)) return false;
  }
  return wanted.length === tokens.length;
}
