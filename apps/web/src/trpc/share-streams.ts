/** Over HTTP/1.1, all tabs share six connections to a host. This leaves two for requests. */
const STREAMS_MAX = 4;

/** Whether a tab may open its stream. A `crowded` tab is visible, but more recently used ones hold all streams. */
export type StreamAccess = "allowed" | "hidden" | "crowded";

/** What a tab tells the others when it is shown, focused or hidden. */
interface Claim {
  readonly tab: number;
  /** When the tab was shown or focused. Absent if it needs no stream. */
  readonly atMs?: number;
}

/**
 * Gives the streams to the most recently used visible tabs. Call the returned function whenever this tab is shown,
 * focused or hidden. Without a channel, every visible tab gets a stream.
 */
export function shareStreams(
  channel: Pick<BroadcastChannel, "postMessage" | "onmessage"> | undefined,
  onAccess: (access: StreamAccess) => void,
): (isVisible: boolean) => void {
  const tab = Math.random();
  const others = new Map<number, number>();
  let own: Claim = { tab };

  function access({ atMs }: Claim): StreamAccess {
    if (atMs === undefined) return "hidden";
    const newer = [...others].filter(([other, otherMs]) => (otherMs - atMs || other - tab) > 0);
    return newer.length < STREAMS_MAX ? "allowed" : "crowded";
  }

  if (channel) {
    channel.onmessage = ({ data }: MessageEvent<Claim>): void => {
      if (data.atMs === undefined) others.delete(data.tab);
      else others.set(data.tab, data.atMs);
      onAccess(access(own));
    };
  }
  return (isVisible) => {
    own = { tab, atMs: isVisible ? Date.now() : undefined };
    channel?.postMessage(own);
    onAccess(access(own));
  };
}

/** Reports this tab's access, at once and on each change. Returns a function that stops it. */
export function watchStreamAccess(onAccess: (access: StreamAccess) => void): () => void {
  const [page] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  // Web Locks would be simpler, but a page that is served over plain HTTP has none.
  const channel = page?.nextHopProtocol.startsWith("http/1")
    ? new BroadcastChannel("sagascope-streams")
    : undefined;
  const claim = shareStreams(channel, onAccess);
  const update = (event?: Event): void =>
    claim(document.visibilityState === "visible" && event?.type !== "pagehide");
  const types = ["visibilitychange", "focus", "pageshow", "pagehide"];
  for (const type of types) window.addEventListener(type, update);
  update();
  return () => {
    for (const type of types) window.removeEventListener(type, update);
    claim(false);
    channel?.close();
  };
}
