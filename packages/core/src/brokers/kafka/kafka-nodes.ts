import type { KafkaMetadata, KafkaSettings } from "./kafka-client.ts";

/**
 * The cluster's nodes, as its metadata has named them. A client knows them only while it lives, so without this cache
 * its replacement could not connect while the configured hosts are down.
 */
export interface KafkaNodes {
  /** Cache the nodes of a metadata response. A node that the response omits is kept, because it may only be restarting. */
  note(metadata: KafkaMetadata | undefined): void;
  /** The settings, with the cached nodes added to the bootstrap servers. */
  addTo(settings: KafkaSettings): KafkaSettings;
}

export function createKafkaNodes(): KafkaNodes {
  const addresses = new Map<number, string>();
  return {
    note(metadata) {
      for (const { id, host, port } of metadata?.brokers ?? [])
        addresses.set(id, host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`);
    },
    addTo(settings) {
      const { "metadata.broker.list": alias, "bootstrap.servers": servers, ...others } = settings;
      const all = new Set([...String(alias ?? servers).split(","), ...addresses.values()]);
      return { ...others, "bootstrap.servers": [...all].join() };
    },
  };
}
