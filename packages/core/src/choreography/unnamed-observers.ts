import type { KnownServices } from "../projects/senders.ts";

type Observer = KnownServices["observers"][number];

/**
 * The observers that name no real service, because `init` called them after an exchange, a topic or a routing key: one
 * has the name of its `source`, or several share a `source`.
 *
 * @param services - the names of the receivers and imported documents. If half of a source's observers have one, a user
 *   has named them all.
 */
export function unnamedObservers<One extends Observer>(
  observers: readonly One[],
  services: readonly string[],
): readonly One[] {
  return observers.filter(({ name, topic, source }) => {
    // A path or a URN is the source that the service itself recorded.
    if (!source || /^(\/|urn:service:)/.test(source) || services.includes(name)) return false;
    const sharing = observers.filter((one) => one.topic === topic && one.source === source);
    if (sharing.length > 1)
      return sharing.filter((one) => services.includes(one.name)).length * 2 < sharing.length;
    // `init` replaces special characters, and numbers equal names.
    return [name, name.replace(/-\d+$/, "")].map(bare).includes(bare(source));
  });
}

function bare(name: string): string {
  return name.replace(/[^A-Za-z0-9]/g, "");
}
