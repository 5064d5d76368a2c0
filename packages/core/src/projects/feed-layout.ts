import type { BrokerServer } from "../brokers/broker-server.ts";
import type { TopicLayout } from "../brokers/topic-layout.ts";
import type { FeedDefinition, FeedSink } from "./feed.ts";

/** Where a feed's sink writes on a broker, for AsyncAPI documents. */
interface FeedLayout {
  readonly server: BrokerServer | undefined;
  /** With one address per partition. */
  readonly layout: TopicLayout & { readonly encoding?: "custom" };
}

type LayoutOf = (feed: string, partitions: number) => FeedLayout;

const LAYOUT_OF = Symbol.for("sagascope.feedLayout");

/** The sink, with a description of its addresses that does not connect. */
export function withFeedLayout(sink: FeedSink, layoutOf: LayoutOf): FeedSink {
  return Object.assign(sink, { [LAYOUT_OF]: layoutOf });
}

/** Undefined for a webhook, and for a sink that the application wrote. */
export function findFeedLayout({ name, sink, partitions = 1 }: FeedDefinition) {
  return (sink as { readonly [LAYOUT_OF]?: LayoutOf })[LAYOUT_OF]?.(name, partitions);
}
